"""Policies that give classes by points, floors and vetoes."""

from __future__ import annotations

NGHE_AN = """
classes:
  - {id: xuat-sac, title: {vi: Xuất sắc, en: Excellent}, points: ">= 90", floors: {criteria: 85}, otherwise: next}
  - {id: tot, title: {vi: Tốt, en: Good}, points: "80 ..< 90", floors: {criteria: 80}, otherwise: next}
  - {id: hoan-thanh, title: {vi: Hoàn thành, en: Completed}, points: "70 ..< 80", floors: {criteria: 70}, otherwise: next}
  - {id: khong, title: {vi: Không hoàn thành, en: Not completed}, points: "< 70"}
vetoed: khong
"""
DECREE = """
vetoed: khong
classes:
  - {id: xuat-sac, title: {vi: Xuất sắc, en: Excellent}, points: ">= 90"}
  - {id: tot, title: {vi: Tốt, en: Good}, points: "70 ..< 90"}
  - {id: hoan-thanh, title: {vi: Hoàn thành, en: Completed}, points: "50 ..< 70"}
  - {id: khong, title: {vi: Không hoàn thành, en: Not completed}, points: "< 50"}
"""
