# ILLUSTRATION (minh họa): one award for the first.
covenant: dot-duong-lang
source: Giao ước mẫu
compare: rounded
awards:
  - id: certificate
    title: {vi: Giấy khen, en: Certificate of merit}
    when: [{rank: 1}]
    quota: {at_most: 1, order: rank, ties: undecided, unused: lost}
