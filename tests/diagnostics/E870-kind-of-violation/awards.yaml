covenant: vi-du
compare: rounded
awards:
  - id: co
    title: {vi: Cờ thi đua, en: Emulation flag}
    when:
      - not: {violation: ky-luat}
    quota: {at_most: 1, order: rank, ties: none, unused: lost}
facts:
  violations: [{unit: so-y-te, kind: ky-luan}]
