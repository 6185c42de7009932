"""Drawn blocs whose units register their own targets."""

import json
from random import Random

COVENANT = """
covenant: own
edition: "2026"
title: Giao ước
year: {from: 2026-01-01, to: 2026-12-31}
rounding: {decimals: 2, mode: half_up, at: STAGE}
ranking: {method: competition, precision: rounded, ties: shared}
when_missing: MISSING
measures:
  rate: {title: Tỷ lệ đúng hạn, unit: percent, low: 0, high: 100, decimals: 1}
  fires: {title: Số vụ cháy, unit: count, low: 0, high: 100}
  late: {title: Số báo cáo chậm, unit: count, low: 0, high: 100}
  revenue: {title: Số thu, unit: money, low: 0, high: 100000000000000}
  grade: {title: Điểm chấm, unit: points, low: 0, high: 100, decimals: 1}
contents:
  - id: k
    title: Nhiệm vụ
    points: 310
    criteria:
      - id: a
        title: Theo tỷ lệ
        points: 100
        limits: {bonus: 10}
        registered:
          {unfilled: pending, bounded: true, floors: {target: 60}, with: {below: proportion, each: 1, per: registered}}
      - id: b
        title: Theo mức vượt
        points: 100
        registered: {unfilled: pending, with: {each: 2, counted: relative, most: 8}}
      - {id: c, title: Tự chọn, points: 100, registered: {unfilled: pending, floors: {target: 50, best: 70}}}
      - id: d
        title: Kỷ luật
        points: 10
        lines:
          - {id: own, award: core.declining, with: {each: 1}, from: {count: late}}
          - {penalty: core.per_case, with: {each: 3}, from: {count: registration.below_floor}}
"""
UNITS = 5
CLEARANCE = {"use": "police.clearance"}
RATE = {"indicator": {"figure": "rate", "better": "higher"}}
FIRES = {"indicator": {"figure": "fires", "better": "lower"}}
REVENUE = {"indicator": {"figure": "revenue", "better": "higher"}}
# A tuple holds the values among which each unit chooses.
TARGET = (0, 40, 55, 62.5, 75, 80.25, 90, 100)
PER = (0.5, 1, 2, 3)
MET = {"award": "core.target_met", "with": {"target": TARGET, "better": "higher"}, "from": {"actual": "rate"}}
SCALED = {"award": "core.scaled", "with": {"worst": TARGET, "best": TARGET}, "from": {"actual": "fires"}}
FILLINGS = {
    "a": [
        CLEARANCE | {"with": {"target": TARGET, "per": PER}},
        RATE | {"title": ("Đúng hạn", "Hồ sơ"), "with": {"target": ("50%", "70%", "95%"), "per": ("1%", "2%")}},
        FIRES | {"with": {"target": TARGET, "per": PER}},
        REVENUE | {"with": {"target": ("4 tỷ", "4,5 tỷ", 9 * 10**13), "per": ("1%", "2%", 10**8)}},
    ],
    "b": [
        CLEARANCE | {"with": {"target": (*TARGET, "registered")}},
        FIRES | {"with": {"target": (0, 0, 20, 70)}},
        RATE | {"with": {"target": (0.75, 75, 80, 90)}},
    ],
    "c": [
        CLEARANCE | {"with": {"target": TARGET[1:], "each": (1, 2)}},
        FIRES | {"with": {"target": TARGET, "each": 1, "most": (3, 5)}},
        {"rule": "core.scaled", "with": SCALED["with"], "from": SCALED["from"]},
        {"rule": "core.graded", "with": {"step": (0.5, 1, 5)}, "from": {"given": "grade"}},
        {"title": ("Tốt nhất", "Cao nhất"), "lines": [{"best_of": [MET, SCALED]}]},
        RATE
        | {
            "with": {"target": TARGET},
            "lines": [{"veto": "core.scaled", "with": SCALED["with"], "from": SCALED["from"]}],
        },
        {"lines": [MET | {"id": "own"}]},
    ],
}


def covenant(stage="total", missing="pending"):
    return COVENANT.replace("STAGE", stage).replace("MISSING", missing).encode()


def chosen(value, dice):
    if isinstance(value, tuple):
        return dice.choice(value)
    if isinstance(value, list):
        return [chosen(part, dice) for part in value]
    if isinstance(value, dict):
        return {key: chosen(part, dice) for key, part in value.items()}
    return value


def registrations(slots, only=None):
    """Return a file with a line for each unit; with *only*, the lines of the others are empty."""
    lines = ["covenant: own", "units:"]
    for unit, own in slots.items():
        written = json.dumps({"unit": unit, "title": unit, "slots": own}, ensure_ascii=False)
        lines.append(f"- {written}" if only in (None, unit) else "")
    return "\n".join(lines).encode()


def drawn(seed):
    """Return a covenant, and the slots and the figures of each unit. The seeds go through all fillings in turn."""
    dice = Random(seed)
    choice = {slot: fillings[seed % len(fillings)] for slot, fillings in FILLINGS.items()}
    slots = {f"u{number}": chosen(choice, dice) for number in range(UNITS)}
    figures = {}
    for unit in slots:
        own = {"rate": dice.randint(300, 1000) / 10, "fires": dice.choice((0, 30, 55, 95)), "revenue": 42 * 10**8}
        if "police" in str(choice):
            own |= {"police.solved_cases": dice.randint(20, 70), "police.offences": 70}
        reported = {name: value for name, value in own.items() if dice.random() < 0.85}
        figures[unit] = reported | {"late": dice.randint(0, 3), "grade": 85}
    return covenant(dice.choice(("line", "criterion", "total")), dice.choice(("pending", "zero"))), slots, figures
