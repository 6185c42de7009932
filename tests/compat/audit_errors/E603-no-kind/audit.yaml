source: bao-cao.txt
title: {vi: Số liệu công bố, en: Published figures}
figures:
  - {id: a, says: "đạt 91,8%", expect: exact}
