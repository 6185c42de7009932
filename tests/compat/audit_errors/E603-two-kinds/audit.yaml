source: bao-cao.txt
title: {vi: Số liệu công bố, en: Published figures}
figures:
  - id: a
    says: 796/867 vụ đạt 91,8%
    ratio: {count: 796, base: 867, percent: 91.8}
    completion: {actual: 796, plan: 867, percent: 91.8}
    expect: exact
