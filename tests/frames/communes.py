"""A small bloc of communes, for tables of any shape."""

import covenant_rules as cr

# The total is the rate, so every expected value can be read from its table.
COVENANT = """
covenant: k
edition: "2026"
title: Giao ước
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: competition, precision: rounded, ties: shared}
when_missing: pending
measures:
  rate: {title: Tỷ lệ giải quyết, unit: percent, low: 0, high: 100, decimals: 1, merge: mean}
  budget: {title: Thu ngân sách, unit: money, low: 0, high: 100000, decimals: 3}
contents:
- id: "1"
  title: Nhiệm vụ
  points: 100
  criteria:
  - {id: "1.1", title: Hồ sơ, points: 100, not_applicable: zero, rule: core.proportional, with: {target: 100, exceed: stop}, from: {actual: rate}}
"""
UNITS = [{"unit": "a", "title": "Xã An Hòa"}, {"unit": "b", "title": "Xã Bình Minh"}]


def load(units=UNITS, text=COVENANT, **parts):
    return cr.load(text.encode(), registrations=units and {"covenant": "k", "units": units}, **parts)
