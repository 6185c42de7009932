source: bao-cao.txt
title: {vi: Số liệu công bố, en: Published figures}
figures:
  - {id: a, says: "796,5/867 vụ đạt 91,8%", ratio: {count: 796.5, base: 867, percent: 91.8}, expect: exact}
