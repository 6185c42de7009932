source: bao-cao.txt
title: {vi: Số liệu công bố, en: Published figures}
figures:
  - {id: a, says: "796/867 vụ đạt 91,8%", ratio: {count: 796, base: 867, percent: 91.8}, expect: exact}
  - {id: a, says: "70/70 đơn đạt 100%", ratio: {count: 70, base: 70, percent: 100}, expect: exact}
