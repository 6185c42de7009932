source: bao-cao.txt
title: {vi: Số liệu công bố, en: Published figures}
figures:
  - {id: a, says: ngày 31/01/2018, date: {day: 2018-01-31, from: 2018-02-02, to: 2018-01-01}, expect: exact}
