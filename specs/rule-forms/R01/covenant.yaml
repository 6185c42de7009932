# The standard of 10 is illustrative: the document prints none. The excess multiplies the
# standard: this sheet decides what the printed words leave open.
covenant: R01
edition: "2012"
title:
  vi: "Theo tỷ lệ, không giới hạn trên"
  en: "Proportional, uncapped above"
source: "Bộ Tư pháp, CV 7727/BTP-TĐKT năm 2012 về QĐ 2561/QĐ-BTP [S1]"
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: dense, precision: exact, ties: shared}
when_missing: pending
measures:
  completion: {title: {vi: Mức hoàn thành, en: Completion}, unit: percent, low: 0, high: 300, decimals: 1}
contents:
  - id: "1"
    title: {vi: Nhiệm vụ chuyên môn, en: Professional tasks}
    points: 10
    criteria:
      - id: "1.1"
        title: {vi: Khối lượng và tiến độ và chất lượng, en: Quantity and deadline and quality}
        points: 10
        lines:
          - award: core.proportional
            with: {target: 100, exceed: continue}
            from: {actual: completion}
