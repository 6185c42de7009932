source: bao-cao.txt
title: {vi: Số liệu công bố, en: Published figures}
figures:
  - {id: a, says: "0/0 vụ đạt 100%", ratio: {count: 0, base: 0, percent: 100}, expect: exact}
