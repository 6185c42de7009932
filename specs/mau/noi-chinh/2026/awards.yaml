# Khen thưởng mẫu. A sample: a flag for the first, a commendation for the second.
covenant: khoi-noi-chinh
source: Giao ước mẫu
compare: rounded

awards:
  - id: flag
    title: {vi: Cờ thi đua của UBND tỉnh, en: Emulation flag of the provincial People's Committee}
    when:
      - rank: 1
    quota: {at_most: 1, order: rank, ties: undecided, unused: lost}
  - id: commendation
    title: {vi: Bằng khen của Chủ tịch UBND tỉnh, en: Commendation by the chairman of the provincial People's Committee}
    when:
      - rank: "<= 2"
      - not: {award: flag}
    quota: {at_most: 1, order: rank, ties: undecided, unused: lost}
