covenant: vi-du
source: Quyết định 1/QĐ-UBND
edition: "2026"
title: {vi: Giao ước thi đua, en: Emulation covenant}
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: dense, precision: rounded, ties: shared}
when_missing: pending
periods:
  - {id: h1, title: Nửa đầu năm, weight: 1}
  - {id: h2, title: Nửa cuối năm, weight: 2}
measures:
  ho_so: {title: {vi: Hồ sơ đúng hạn, en: Files on time}, unit: percent, low: 0, high: 100, decimals: 1}
contents:
  - id: "1"
    title: {vi: Cải cách hành chính, en: Administrative reform}
    points: 5
    criteria:
      - id: "1.1"
        title: {vi: Giải quyết hồ sơ, en: Settling files}
        points: 5
        lines:
          - award: core.full
          - {id: cham, penalty: core.banded, with: {table: {">= 90": 0, "< 90": 2}}, from: {value: ho_so}}
