"""A policy whose best class has a quota."""

from __future__ import annotations

DECREE = """
vetoed: none
classes:
  - id: xuat-sac
    title: {vi: Xuất sắc, en: Excellent}
    points: ">= 90"
    otherwise: next
    quota: {percent: 20, of: BASE, counted: COUNTED, rounding: down, order: points, ties: none, unused: lost, exception: {percent: 25}}
  - {id: tot, title: {vi: Tốt, en: Good}, points: "70 ..< 90"}
  - {id: con-lai, title: {vi: Còn lại, en: Rest}, points: "< 70"}
"""
