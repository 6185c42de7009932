covenant: vi-du
edition: "2026"
title: {vi: Giao ước thi đua, en: Emulation covenant}
source: Quyết định số 12/QĐ-UBND
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: dense, precision: rounded, ties: shared}
when_missing: pending
year: {from: 2026-01-01, to: 2026-12-31}
periods:
  - {id: h1, title: Sáu tháng đầu, weight: 1, valid: {from: 2026-01-01, to: 2026-06-30}}
  - {id: h2, title: Sáu tháng cuối, weight: 1, valid: {from: 2026-07-01, to: 2026-12-31}}
measures:
  ho_so: {title: {vi: Hồ sơ đúng hạn, en: Files on time}, unit: percent, low: 0, high: 100, decimals: 1}
  su_co: {title: {vi: Sự cố, en: Incidents}, unit: count, low: 0, high: 50}
contents:
  - id: "1"
    title: {vi: Cải cách hành chính, en: Administrative reform}
    points: 5
    criteria:
      - id: "1.1"
        title: {vi: Giải quyết hồ sơ, en: Settling files}
        points: 5
        lines:
          - award: core.banded
            with: {table: {">= 90": 5, "80 ..< 90": 4, "< 80": 3}}
            from: {value: ho_so}
          - penalty: core.per_case
            at_most: 2
            valid: {to: 2026-06-30}
            with: {each: 0.5}
            from: {count: su_co}
