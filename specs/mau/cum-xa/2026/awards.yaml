# ILLUSTRATION (minh họa): one award for the first.
covenant: cum-xa
source: Giao ước mẫu
compare: rounded
awards:
  - id: flag
    title: {vi: Cờ thi đua, en: Emulation flag}
    when: [{rank: 1}]
    quota: {at_most: 1, order: rank, ties: undecided, unused: lost}
