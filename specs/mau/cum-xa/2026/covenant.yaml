# ILLUSTRATION (minh họa): the year of three communes, in which the drive ../dot-2026 counts. All of it is made up.
covenant: cum-xa
edition: "2026"
title: {vi: Giao ước thi đua năm 2026 của cụm xã (minh họa), en: Emulation covenant of the communes 2026 (illustrative)}
source: Giao ước mẫu
year: {from: 2026-01-01, to: 2026-12-31}
scale: 100
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: competition, precision: rounded, ties: shared}
when_missing: pending
measures:
  roads: {title: {vi: Đường bê tông làm mới (km), en: New concrete roads (km)}, unit: number, low: 0, high: 1000, decimals: 1, merge: sum}
  income: {title: {vi: Thu nhập bình quân đầu người (triệu đồng), en: Income per head (million đồng)}, unit: money, low: 0, high: 1000}
  drive: {title: {vi: Kết quả đợt thi đua chung, en: Result of the joint drive}, unit: percent, low: 0, high: 100, decimals: 2}
contents:
  - id: "1"
    title: {vi: Nhiệm vụ và phong trào, en: Tasks and movements}
    points: 100
    criteria:
      - id: "1.1"
        title: {vi: Làm đường, en: Roads}
        points: 40
        indicator: {figure: roads, better: higher}
        with: {target: 5, below: proportion}
      - id: "1.2"
        title: {vi: Thu nhập, en: Income}
        points: 40
        indicator: {figure: income, better: higher}
        with: {target: 60, below: proportion}
      - id: "1.3"
        title: {vi: Đợt thi đua chung, en: The joint drive}
        points: 20
        rule: core.percentage
        from: {value: drive}
