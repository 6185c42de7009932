source: bao-cao.txt
title: {vi: Số liệu công bố, en: Published figures}
figures:
  - {id: a, says: đạt 4 điểm, score: {unit: a, points: 4}, expect: implied}
