"""A year, a half-year or a span is the weighted mean of its periods, computed here by hand."""

from fractions import Fraction
from typing import NamedTuple

import pytest
from hypothesis import assume, given
from tests.properties.effort import never_few, seeded
from tests.properties.plain_blocs import covenant_around
from tests.properties.shrinking import shrinking
from tests.properties.small_policies import NO_LIMIT
from tests.support.years import core

import covenant_rules as cr
from covenant_rules._testing.years.year import report_row

pytestmark = pytest.mark.slow

DAYS = {"p1": ("01-01", "03-31"), "p2": ("04-01", "06-30"), "p3": ("07-01", "09-30"), "p4": ("10-01", "12-31")}
SPANS = {None: list(DAYS), "h1": ["p1", "p2"], "h2": ["p3", "p4"], "p2..p4": ["p2", "p3", "p4"], "p3": ["p3"]}
AGREED = 7


class Quarter(NamedTuple):
    """A quarter is `scored` by its cases, has `agreed` points for the content, is `exempt` from it, or is spent on `leave`."""

    weight: int
    cases: int
    kind: str


def without_confirmation(quarter):
    is_confirmed = quarter.kind == "agreed" and quarter.cases == AGREED
    return quarter._replace(kind="scored") if is_confirmed else quarter


def draw_quarters(tape):
    return {
        name: Quarter(1 + tape.below(3), 1 + tape.below(10), tape.of(("scored", "agreed", "exempt", "leave")))
        for name in DAYS
    }


@seeded(never_few(200))
@given(shrinking(draw_quarters))
def test_a_span_is_the_weighted_mean_of_the_periods_worked(quarters):
    """A criterion adds nothing while its content is agreed or exempt; if that is always so, it shows its own.

    Agreed points that only confirm the cases leave the quarter a scored one.
    """
    bloc = load(quarters)
    if any(quarter.kind in ("scored", "exempt") for quarter in quarters.values()):
        quarters = {name: without_confirmation(quarter) for name, quarter in quarters.items()}
    for span, names in SPANS.items():
        result = cr.score(bloc, period=span)["a"]
        card = result.card
        worked = [quarters[name] for name in names if quarters[name].kind != "leave"]
        assert card.is_classified == bool(worked)
        if not worked:
            continue
        weights = sum(quarter.weight for quarter in worked)
        total = sum(
            quarter.weight * {"agreed": AGREED, "exempt": 10}.get(quarter.kind, quarter.cases) for quarter in worked
        )
        shown = [quarter for quarter in worked if quarter.kind == "scored"] or worked
        assert card.unrounded.exact == Fraction(total, weights) + 1
        assert card.criteria["1.1"].points.exact == Fraction(
            sum(quarter.weight * quarter.cases for quarter in shown), weights
        )
        if shown[0].kind == "scored":  # Otherwise one entry may stand for the whole content.
            entries = [entry for entry in result.ledger.to_dict()["entries"] if entry["of"][:2] == ["1", "1.1"]]
            assert sum(Fraction(entry["points"]) for entry in entries) == card.criteria["1.1"].points.exact


@seeded(never_few(200))
@given(shrinking(draw_quarters))
def test_a_criterion_is_judged_by_the_periods_in_which_it_was_scored(quarters):
    """Its share of the standard leaves out the quarters in which its content was agreed or exempt."""
    assume(any(quarter.kind == "scored" for quarter in quarters.values()))
    scored = [quarter for quarter in map(without_confirmation, quarters.values()) if quarter.kind == "scored"]
    mean = Fraction(
        sum(quarter.weight * quarter.cases for quarter in scored), sum(quarter.weight for quarter in scored)
    )
    steps = [
        {
            "id": f"from-{n}",
            "title": f"From {n}",
            "when": [{"percent": {"of": "1.1", "is": f">= {10 * n}"}}],
            "quota": NO_LIMIT,
        }
        for n in range(1, 11)
    ]

    bloc = load(quarters, awards={"covenant": "single", "compare": "exact", "awards": steps})

    assert len(cr.conclude(cr.score(bloc)).of("a")) == int(mean)


def load(quarters, awards=None):
    criterion = {
        "id": "1.1",
        "title": "Cases",
        "points": 10,
        "rule": "core.per_case",
        "with": {"each": 1},
        "from": {"count": "cases"},
    }
    criterion["limits"] = {"floor": 1}  # It must not lift a quarter that does not count.
    covenant = covenant_around(criterion, {"cases": {"title": "Cases", "unit": "count", "low": 0, "high": 10}})
    covenant["contents"][0]["not_applicable"] = "full"
    # With a second content, an exempt quarter still counts as worked.
    covenant["contents"].append(
        {
            "id": "2",
            "title": "Given",
            "points": 1,
            "criteria": [{"id": "2.1", "title": "Given", "points": 1, "rule": "core.full"}],
        }
    )
    covenant["periods"] = []
    rows = []
    for name, quarter in quarters.items():
        first, last = DAYS[name]
        valid = {"from": f"2026-{first}", "to": f"2026-{last}"}
        covenant["periods"].append({"id": name, "title": name, "weight": quarter.weight, "valid": valid})
        if quarter.kind == "leave":
            rows.append(report_row("a", f"not_applicable:@{name}", "yes", "On leave"))
        else:
            rows.append(report_row("a", f"cases@{name}", str(quarter.cases)))
        if quarter.kind == "agreed":
            rows.append(report_row("a", f"agreed:1@{name}", str(AGREED), "By the meeting"))
        if quarter.kind == "exempt":
            rows.append(report_row("a", f"not_applicable:1@{name}", "yes", "No such work"))
    return cr.load(covenant, reports=rows, awards=awards, registry=core())
