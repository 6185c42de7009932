source: bao-cao.txt
title: {vi: Số liệu công bố, en: Published figures}
sheet: covenant.yaml
figures:
  - {id: a, says: đạt 4 điểm, score: {unit: a, node: "11", points: 4}, expect: implied}
