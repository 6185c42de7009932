covenant: vi-du
units:
  - unit: so-tai-chinh
    title: {vi: Sở Tài chính, en: Department of Finance}
