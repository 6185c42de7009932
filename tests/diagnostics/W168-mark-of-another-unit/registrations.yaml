covenant: vi-du
units:
  - unit: so-tai-chinh
    title: {vi: Sở Tài chính, en: Department of Finance}
  - unit: so-noi-vu
    title: {vi: Sở Nội vụ, en: Department of Home Affairs}
