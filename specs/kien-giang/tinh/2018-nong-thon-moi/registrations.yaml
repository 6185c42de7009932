# ILLUSTRATION (minh họa): the made-up districts of ../2018-tong-hop.
covenant: kien-giang-nong-thon-moi
units:
  - {unit: huyen-a, title: {vi: Huyện A, en: District A}}
  - {unit: huyen-b, title: {vi: Huyện B, en: District B}}
  - {unit: huyen-c, title: {vi: Huyện C, en: District C}}
  - {unit: huyen-d, title: {vi: Huyện D, en: District D}}
