"""The rules of `benchmarks.drawn_blocs` for a script, zen-engine and publicodes. Totals are in hundredths."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fractions import Fraction
from math import floor

from attrs import asdict

from benchmarks.drawn_blocs import DrawnBloc, Rule

HALF = "0.5000000001"  # a sum that is not exact may lie just under a half
IN_ZEN = {
    "plan": "{points} * min([{actual} / {target}, 1])",
    "excess": (
        "{points} * min([{actual} / {target}, 1])"
        " + min([3, {each} * max([{actual} - {target}, 0]) / {target} * 10])"
    ),
    "rate": "{points} * min([{rate} / {target}, 1])",
    "faults": "max([0, {points} - {each} * {actual}])",
    "done": "{points} * {actual}",
    "judged": "{actual}",
    "bands": "{actual} >= {target} ? {points} : ({actual} >= 60 ? {points} / 2 : 0)",
    "slot": "{rate} < {target} ? {points} * {rate} / {target} : {points} + min([2, ({rate} - {target}) / 2])",
}


def by_script(bloc: DrawnBloc) -> dict[str, int]:
    """Return the total of each unit, in plain fractions."""
    totals = {}
    for unit, figures in bloc.figures.items():
        total = sum(_points(rule, figures) for rule in bloc.rules)
        totals[unit] = floor(100 * total + Fraction(1, 2))
    return totals


def _points(rule: Rule, figures: Mapping) -> Fraction:
    actual = Fraction(str(figures[rule.actual]))
    if rule.kind == "judged":
        return actual
    if rule.kind == "done":
        return rule.points * actual
    if rule.kind == "faults":
        return max(0, rule.points - Fraction(rule.each) * actual)
    target = Fraction(figures[rule.target] if rule.kind == "slot" else rule.target)
    if rule.whole in figures:
        actual = 100 * actual / figures[rule.whole]
    if actual >= target:
        return rule.points + _bonus(rule, actual - target, target)
    if rule.kind == "bands":
        return Fraction(rule.points, 2) if actual >= 60 else 0
    return rule.points * actual / target


def _bonus(rule: Rule, excess: Fraction, target: Fraction) -> Fraction:
    if rule.kind == "excess":
        return min(3, Fraction(rule.each) * excess / target * 10)
    if rule.kind == "slot":
        return min(2, excess / 2)
    return 0


def for_zen(rules: Sequence[Rule]) -> dict[str, str]:
    """Return the expression of each criterion, and that of the total."""
    values = {rule.id: IN_ZEN[rule.kind].format(rate=_rate(rule), **asdict(rule)) for rule in rules}
    total = " + ".join(f"$.{name}" for name in values)
    return values | {"total": f"floor(({total}) * 100 + {HALF})"}


def for_publicodes(bloc: DrawnBloc) -> dict:
    """Return the request that `with_publicodes.mjs` answers."""
    rules = dict.fromkeys(next(iter(bloc.figures.values())))
    rules |= {rule.id: _in_publicodes(rule) for rule in bloc.rules}
    rules["total"] = {"somme": [rule.id for rule in bloc.rules]}
    return {"rules": rules, "figures": bloc.figures, "half": float(HALF)}


def _in_publicodes(rule: Rule) -> object:
    points = rule.points
    target = rule.target
    actual = _rate(rule) if rule.kind in ("rate", "slot") else rule.actual
    award = {"valeur": f"{points} * {actual} / {target}", "plafond": points}
    excess = f"({actual} - {target})"
    bonus = {"valeur": f"{10 * rule.each} * {excess} / {target}", "plancher": 0, "plafond": 3}
    bands = [
        {"si": f"{actual} >= {target}", "alors": points},
        {"si": f"{actual} >= 60", "alors": points / 2},
        {"sinon": 0},
    ]
    by_kind = {
        "plan": award,
        "excess": {"somme": [award, bonus]},
        "rate": award,
        "faults": {"valeur": f"{points} - {rule.each} * {actual}", "plancher": 0},
        "done": f"{points} * {actual}",
        "judged": actual,
        "bands": {"variations": bands},
        "slot": {"somme": [award, {"valeur": f"{excess} / 2", "plancher": 0, "plafond": 2}]},
    }
    return by_kind[rule.kind]


def _rate(rule: Rule) -> str:
    return f"(100 * {rule.actual} / {rule.whole})"
