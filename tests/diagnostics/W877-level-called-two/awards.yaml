covenant: vi-du
compare: rounded
awards:
  - id: co
    title: {vi: Cờ thi đua, en: Flag}
    when:
      - measure: {of: muc, is: ">= 2"}
    quota: {at_most: none}
