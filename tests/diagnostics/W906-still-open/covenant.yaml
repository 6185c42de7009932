covenant: vi-du
edition: "2026"
title: {vi: Giao ước thi đua, en: Emulation covenant}
source: Quyết định 1/QĐ-UBND
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: dense, precision: rounded, ties: shared}
when_missing: pending
measures:
  cham: {title: {vi: Số báo cáo chậm, en: Late reports}, unit: count, low: 0, high: 100}
contents:
  - id: "1"
    title: {vi: Báo cáo, en: Reports}
    points: 10
    criteria:
      - id: "1.1"
        title: {vi: Gửi báo cáo đúng hạn, en: Reporting on time}
        points: 10
        rule: core.declining
        with: {each: 3}
        from: {count: cham}
        review: {open: Trừ một lần hay mỗi lần}
