"""Blocs of 6 to 12 units that each signed a covenant of their own, of 30 to 60 criteria.

In every second bloc, each unit fills four slots with indicators and targets of its own.
"""

from __future__ import annotations

from copy import deepcopy
from random import Random

import yaml
from attrs import define, field, frozen

from benchmarks.own_targets import SAMPLE
from benchmarks.peers.in_fractions import SHARES

SLOTS = 4
PERCENT = {"unit": "percent", "low": 0, "high": 1000, "decimals": 2}
COUNT = {"unit": "count", "low": 0, "high": 10000}
# Their shares follow the shipped covenants.
KINDS = {"plan": 3, "excess": 1, "rate": 2, "faults": 3, "done": 2, "judged": 3, "bands": 1}
PERCENTS = {"plan": (6000, 12000), "excess": (6000, 13000), "bands": (5500, 11000)}  # in hundredths
INDICATORS = (
    "police.clearance",
    "police.crime_reports",
    "oversight.complaints",
    "courts.criminal_settlement",
    "courts.civil_settlement",
    "courts.cassation_settlement",
    "courts.prosecution_on_time",
    "courts.right_charges",
    "courts.cases_enforced",
    "courts.enforcement_in_time",
)


@frozen
class Rule:
    """A criterion as every engine gets it. *actual* and *whole* name figures, as does the *target* of a slot."""

    id: str
    kind: str
    points: int
    target: float | str
    each: float
    actual: str
    whole: str


@define
class DrawnBloc:
    """One bloc: our arguments of `load`, and the peers' *rules* with their *figures* by unit."""

    arguments: dict = field(factory=dict)
    rules: list[Rule] = field(factory=list)
    figures: dict[str, dict] = field(factory=dict)


def draw_bloc(number: int) -> DrawnBloc:
    """Return the same bloc for the same *number*."""
    seed = f"dicts {number}"
    dice = Random(seed)  # noqa: S311
    slots = SLOTS * (number % 2)
    units = [{"unit": f"don-vi-{n}", "title": f"Đơn vị {n}"} for n in range(dice.randint(6, 12))]
    chosen = {unit["unit"]: dice.sample(INDICATORS, slots) for unit in units}
    reported = {name: {} for name in chosen}
    bloc = DrawnBloc(figures={name: {} for name in chosen})
    for position in range(dice.randint(30, 60)):
        rule = _draw_rule(dice, position, is_slot=position < slots)
        bloc.rules.append(rule)
        for unit in units:
            name = unit["unit"]
            figures = _draw_figures(dice, rule)
            bloc.figures[name] |= figures
            if rule.kind == "slot":
                use = chosen[name][position]
                filling = {"use": use, "with": {"target": figures.pop(rule.target)}}
                unit.setdefault("slots", {})[rule.id] = filling
                figures = dict(zip(SHARES[use], figures.values(), strict=True))
            reported[name] |= figures
    named = {"covenant": f"khoi-{dice.randrange(10**6)}"}
    bloc.arguments = {
        "path": named | _covenant(f"Giao ước {seed}", bloc.rules),
        "registrations": named | {"units": units},
        "awards": yaml.load((SAMPLE / "awards.yaml").read_bytes(), yaml.CSafeLoader) | named,
        "reports": [
            {"unit": unit, "measure": measure, "value": value}
            for unit, figures in reported.items()
            for measure, value in figures.items()
        ],
    }
    return bloc


def with_words(bloc: DrawnBloc) -> dict:
    """Return the arguments of `load` with an office's words beside the rules that offices usually spell out."""
    arguments = deepcopy(bloc.arguments)
    words = {rule.id: _words(rule) for rule in bloc.rules}
    for content in arguments["path"]["contents"]:
        for criterion in content["criteria"]:
            if wording := words[criterion["id"]]:
                criterion["wording"] = wording
    return arguments


def _words(rule: Rule) -> str | None:
    if rule.kind == "faults":
        return f"Mỗi trường hợp vi phạm trừ {_with_comma(rule.each)} điểm."
    if rule.kind == "done":
        return f"Có thực hiện: {rule.points} điểm; không thực hiện: 0 điểm."
    if rule.kind == "judged":
        return "Hội đồng chấm theo hồ sơ."
    if rule.kind == "bands":
        target = _with_comma(rule.target)
        return (
            f"Từ {target}% trở lên: {rule.points} điểm; "
            f"từ 60% đến dưới {target}%: {_with_comma(rule.points / 2)} điểm; dưới 60%: 0 điểm."
        )
    return None


def _with_comma(number: float) -> str:
    return f"{number:g}".replace(".", ",")


def _draw_rule(dice: Random, position: int, *, is_slot: bool) -> Rule:
    points = dice.randint(5, 40)
    target = dice.randint(140, 195) / 2
    each = dice.randint(1, 8) / 4
    actual = f"a{position}_{dice.randrange(1000)}"
    whole = f"b{position}_{dice.randrange(1000)}"
    if is_slot:
        return Rule(f"c{position}", "slot", points, f"t{position}", each, actual, whole)
    kind = dice.choice([kind for kind, share in KINDS.items() for _ in range(share)])
    return Rule(f"c{position}", kind, points, target, each, actual, whole)


def _draw_figures(dice: Random, rule: Rule) -> dict:
    if rule.kind in PERCENTS:
        return {rule.actual: dice.randint(*PERCENTS[rule.kind]) / 100}
    if rule.kind == "faults":
        return {rule.actual: dice.randint(0, 4)}
    if rule.kind == "done":
        return {rule.actual: int(dice.random() < 0.8)}
    if rule.kind == "judged":
        return {rule.actual: dice.randint(rule.points, 2 * rule.points) / 2}
    whole = dice.randint(400, 2000)
    figures = {rule.actual: whole * dice.randint(70, 100) // 100, rule.whole: whole}
    if rule.kind == "slot":
        figures[rule.target] = dice.randint(150, 190) / 2
    return figures


def _covenant(title: str, rules: list[Rule]) -> dict:
    measures = {}
    criteria = []
    for rule in rules:
        for name, measure in _measures(rule).items():
            measures[name] = {"title": f"Kết quả thực hiện {name}", **measure}
        heading = {"id": rule.id, "title": f"Tiêu chí thi đua {rule.actual}", "points": rule.points}
        criteria.append(heading | _scoring(rule))
    contents = []
    for number, part in enumerate((criteria[:-14], criteria[-14:-7], criteria[-7:]), 1):
        points = sum(criterion["points"] for criterion in part)
        contents.append(
            {"id": str(number), "title": f"Nội dung {number}", "points": points, "criteria": part}
        )
    return {
        "edition": "2026",
        "title": title,
        "source": "Mẫu",
        "when_missing": "pending",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "measures": measures,
        "contents": contents,
    }


def _measures(rule: Rule) -> dict:
    if rule.kind in PERCENTS:
        return {rule.actual: PERCENT}
    by_kind = {
        "rate": {rule.actual: COUNT | {"part_of": rule.whole}, rule.whole: COUNT},
        "faults": {rule.actual: COUNT},
        "done": {rule.actual: {"unit": "yes_no"}},
        "judged": {rule.actual: {"unit": "points", "low": 0, "high": rule.points, "decimals": 1}},
        "slot": {},
    }
    return by_kind[rule.kind]


def _scoring(rule: Rule) -> dict:
    """Return the keys of a criterion that say how it is scored."""
    points = rule.points
    target = rule.target
    actual = rule.actual
    plan = {"with": {"target": target, "exceed": "stop"}, "from": {"actual": actual}}
    bonus = {
        "bonus": "core.exceed_relative",
        "only_if": "full",
        "with": {
            "target": target,
            "per": 10,
            "each": rule.each,
            "better": "higher",
            "steps_of": "part",
        },
        "from": {"actual": actual},
    }
    penalty = {
        "penalty": "core.per_case",
        "at_most": points,
        "with": {"each": rule.each},
        "from": {"count": actual},
    }
    share = {"ratio": {"of": actual, "to": rule.whole, "if_zero": 100}, "low": 0, "high": 100}
    table = {f">= {target}": points, f"60 ..< {target}": points / 2, "< 60": 0}
    slot = {
        "unfilled": "pending",
        "bounded": True,
        "with": {"below": "proportion", "each": 1, "per": 2},
    }
    by_kind = {
        "plan": {"rule": "core.proportional", **plan},
        "excess": {
            "limits": {"bonus": 3},
            "lines": [{"award": "core.proportional", **plan}, bonus],
        },
        "rate": {"rule": "core.achievement", "with": {"target": target}, "from": {"actual": share}},
        "faults": {"lines": [{"award": "core.full"}, penalty]},
        "done": {"rule": "core.yes_no", "with": {"yes": points, "no": 0}, "from": {"met": actual}},
        "judged": {"rule": "core.graded", "with": {"step": 0.5}, "from": {"given": actual}},
        "bands": {"rule": "core.banded", "with": {"table": table}, "from": {"value": actual}},
        "slot": {"limits": {"bonus": 2}, "registered": slot},
    }
    return by_kind[rule.kind]
