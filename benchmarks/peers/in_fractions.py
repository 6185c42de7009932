"""Scripts in plain fractions for the two years of `benchmarks.own_targets`. They check and explain nothing."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from fractions import Fraction
from math import floor

# Each body's indicators, with the part and the whole of each.
BODIES = {
    "cong-an": {
        "police.clearance": ("police.solved_cases", "police.offences"),
        "police.serious_clearance": ("police.serious_solved", "police.serious_offences"),
        "police.crime_reports": ("police.crime_reports_resolved", "police.crime_reports"),
    },
    "toa-an": {
        "courts.criminal_settlement": ("courts.criminal_settled", "courts.criminal_accepted"),
        "courts.civil_settlement": ("courts.civil_settled", "courts.civil_accepted"),
        "courts.cassation_settlement": ("courts.cassation_settled", "courts.cassation_accepted"),
    },
    "kiem-sat": {
        "courts.resolution": ("courts.cases_resolved", "courts.cases"),
        "courts.prosecution_on_time": ("courts.prosecutions_in_time", "courts.prosecutions"),
        "courts.right_charges": ("courts.accused_rightly", "courts.accused"),
    },
    "thi-hanh-an": {
        "courts.cases_enforced": ("courts.enforcement_finished", "courts.enforceable"),
        "courts.money_enforced": ("courts.money_recovered", "courts.money_enforceable"),
        "courts.enforcement_in_time": ("courts.decided_in_time", "courts.judgments"),
    },
}
OF_EVERY_BODY = {"oversight.complaints": ("oversight.complaints_resolved", "oversight.complaints_received")}
SHARES = {use: share for own in (*BODIES.values(), OF_EVERY_BODY) for use, share in own.items()}
PARTY_POINTS = {"hoàn thành xuất sắc": 40, "hoàn thành tốt": 35, "hoàn thành": 25}

Points = tuple[Fraction, Fraction]  # the unrounded total, and the tie-breaker
Results = dict[str, tuple[Fraction, int, bool]]  # the total, the rank, and whether the unit has the flag


def _exact(number: float) -> Fraction:
    return Fraction(str(number))


def _against_target(points: int, result: Fraction, signed: Mapping, most: int) -> Fraction:
    target = _exact(signed["target"])
    if result < target:
        return points * result / target
    return points + min(most, (result - target) / _exact(signed.get("per", 1)))


def points_of_body(unit: Mapping, figures: Mapping) -> Points:
    """Score a body under the sample covenant of the internal-affairs bloc."""
    tasks = Fraction(0)
    for filling in unit["slots"].values():
        part, whole = SHARES[filling["use"]]
        tasks += _against_target(175, Fraction(100 * figures[part], figures[whole]), filling["with"], 10)
    total = tasks + sum(_exact(figures[mark]) for mark in ("2.1", "2.2", "3.1"))
    total += PARTY_POINTS[figures["party_class"]]
    total += max(0, 50 - 5 * figures["disciplined"])
    total += min(50, _exact(figures["new_members"]) / 2)
    total += min(30, 10 * figures["models"])
    total += max(0, 30 - 5 * figures["late_reports"])
    return total, tasks


def points_of_commune(unit: Mapping, figures: Mapping) -> Points:
    """Score a commune, whose covenant breaks no tie."""
    total = Fraction(0)
    for name, signed in unit["targets"].items():
        total += _against_target(100, _exact(figures[f"rate_{name}"]), signed, 5)
    return total, Fraction(0)


def results(units: Sequence[Mapping], rows: Sequence[Mapping], score: Callable[[Mapping, Mapping], Points]) -> Results:
    """Rank the *units* of each bloc by their *rows*; a shared first place leaves the flag undecided."""
    figures = defaultdict(dict)
    for row in rows:
        figures[row["unit"]][row["measure"]] = row["value"]
    blocs = defaultdict(dict)
    for unit in units:
        total, tie_breaker = score(unit, figures[unit["unit"]])
        blocs[unit["bloc"]][unit["unit"]] = (floor(100 * total + Fraction(1, 2)), tie_breaker)
    ranked = {}
    for bloc in blocs.values():
        order = sorted(bloc.values(), reverse=True)
        for name, points in bloc.items():
            rank = 1 + order.index(points)
            ranked[name] = (Fraction(points[0], 100), rank, rank == 1 and order.count(points) == 1)
    return ranked
