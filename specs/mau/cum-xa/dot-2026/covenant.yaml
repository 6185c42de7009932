# ILLUSTRATION (minh họa): a joint drive of three communes. All of it is made up. Its points count in ../2026.
covenant: dot-duong-lang
edition: "2026"
title: {vi: 60 ngày làm đường và trồng cây (minh họa), en: Sixty days for roads and trees (illustrative)}
source: Kế hoạch mẫu
themed: true
year: {from: 2026-03-01, to: 2026-04-29}
scale: 100
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: competition, precision: rounded, ties: shared}
when_missing: pending
measures:
  roads: {title: {vi: Đường bê tông làm mới (km), en: New concrete roads (km)}, unit: number, low: 0, high: 1000, decimals: 1, merge: sum}
  trees: {title: {vi: Số cây trồng mới, en: Trees planted}, unit: count, low: 0, high: 1000000}
contents:
  - id: "1"
    title: {vi: Kết quả của đợt, en: Results of the drive}
    points: 100
    criteria:
      - id: "1.1"
        title: {vi: Làm đường, en: Roads}
        points: 60
        indicator: {figure: roads, better: higher}
        with: {target: 2, below: proportion}
      - id: "1.2"
        title: {vi: Trồng cây, en: Trees}
        points: 40
        indicator: {figure: trees, better: higher}
        with: {target: 1000, below: proportion}
