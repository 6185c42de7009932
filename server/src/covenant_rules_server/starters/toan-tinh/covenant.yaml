# Ranks the units of several blocs by their result there. Four decimals keep 986.25 and 986.26 of 1,000 apart.
covenant: toan-tinh
edition: "2026"
title: Toàn tỉnh
rounding: {decimals: 4, mode: half_up, at: total}
ranking: {method: competition, precision: rounded, ties: shared}
when_missing: pending
measures:
  ket-qua: {title: {vi: "Kết quả ở khối, cụm", en: Result in the bloc}, unit: number, low: 0, high: 100000, decimals: 4}
contents:
  - id: "1"
    title: {vi: Kết quả thi đua, en: Result of the year}
    points: 100
    criteria:
      - id: "1.1"
        title: {vi: "Kết quả ở khối, cụm", en: Result in the bloc}
        points: 100
        rule: core.proportional
        with: {target: 100, exceed: continue}
        from: {actual: ket-qua}
