covenant: tasks
edition: "2026"
title:
  vi: "Danh mục nhiệm vụ có hệ số"
  en: "A list of tasks with coefficients"
source: "Nghị định 335/2025/NĐ-CP, Điều 14 và Điều 16"
scale: 70
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: dense, precision: exact, ties: shared}
when_missing: pending
tasks:
  work: {title: {vi: Nhiệm vụ, en: Tasks}, each_fault: 25, none_assigned: 0}
contents:
  - id: "2"
    title: {vi: Kết quả thực hiện nhiệm vụ, en: Results}
    points: 70
    criteria:
      - id: results
        title: {vi: Kết quả thực hiện nhiệm vụ, en: Results}
        points: 70
        combine: mean
        lines:
          - {award: core.proportional, with: {target: 100, exceed: stop}, from: {actual: work.quantity}}
          - {award: core.proportional, with: {target: 100, exceed: stop}, from: {actual: work.quality}}
          - {award: core.proportional, with: {target: 100, exceed: stop}, from: {actual: work.progress}}
