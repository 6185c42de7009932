covenant: vi-du
source: Quyết định 1/QĐ-UBND
edition: "2026"
title: {vi: Giao ước thi đua, en: Emulation covenant}
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: dense, precision: rounded, ties: shared}
when_missing: pending
measures:
  ho_so: {title: {vi: Hồ sơ đúng hạn, en: Files on time}, unit: number, low: 0, high: 5000, decimals: 3}
contents:
  - id: "1"
    title: {vi: Cải cách hành chính, en: Administrative reform}
    points: 5
    criteria:
      - id: "1.1"
        title: {vi: Giải quyết hồ sơ, en: Settling files}
        points: 5
        not_applicable: full
        rule: core.banded
        with: {table: {">= 90": 5, "80 ..< 90": 3, "< 80": 0}}
        from: {value: ho_so}
