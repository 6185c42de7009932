source: bao-cao.txt
title: {vi: Số liệu công bố, en: Published figures}
figures:
  - {id: a, says: giảm cả 3 tiêu chí, all_of: {of: 3, test: giảm, values: [-10, -14, -12]}, expect: exact}
