source: bao-cao.txt
title: {vi: Số liệu công bố, en: Published figures}
figures:
  - {id: a, says: "giảm 3,5 tỷ đồng", completion: {actual: -3.50, percent: 50}, expect: implied}
