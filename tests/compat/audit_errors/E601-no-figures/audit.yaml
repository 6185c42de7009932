source: bao-cao.txt
title: {vi: Số liệu công bố, en: Published figures}
figures: []
