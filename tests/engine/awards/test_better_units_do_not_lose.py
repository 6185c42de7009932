"""A better unit loses no class, rank or award to a worse one."""

from datetime import date, timedelta

import polars as pl
import pytest
from tests.engine.awards.blocs import concluded, given

import covenant_rules as cr
from covenant_rules import model as m

# A unit's figures are its rate of files (90 points), its ideas (1 each, up to 10) and its late reports (1 each).
TIED = {"a": (100, 8, 0), "b": (100, 3, 3), "c": (80, 0, 0)}  # 108, 100 and 82 before a ceiling
ABOVE = {"a": (100, 2, 0), "b": (100, 0, 2), "c": (80, 0, 0)}  # 102, 98 and 82
CEILING = {"ceiling": 100}
ONE_PLACE = {"at_most": 1, "order": "rank", "ties": "undecided", "unused": "lost"}


def covenant(ties=(), whole=None, content=None, ideas=None, apart=None):
    """Return a covenant of 100 points; with the limits *apart* its bonuses form a content of their own."""
    fine = {"penalty": "core.per_case", "with": {"each": 1}, "from": {"count": "late"}}
    bonus = {"bonus": "core.per_case", "with": {"each": 1}, "at_most": 10, "from": {"count": "ideas"}}
    files = {"id": "1.1", "title": "Hồ sơ", "points": 90, "rule": "core.percentage", "from": {"value": "rate"}}
    lines = [{"award": "core.full"}, fine]
    reports = {"id": "2.1", "title": "Báo cáo", "points": 10, "limits": {"floor": 0}, "lines": lines}
    bonuses = {"id": "2.2", "title": "Sáng kiến", "points": 0, "limits": ideas or {}, "lines": [bonus]}
    contents = [
        {"id": "1", "title": "Nhiệm vụ", "points": 90, "criteria": [files]},
        {"id": "2", "title": "Phong trào", "points": 10, "limits": content or {}, "criteria": [reports]},
    ]
    if apart is None:
        contents[1]["criteria"].append(bonuses)
    else:
        contents.append({"id": "3", "title": "Thưởng", "points": 0, "limits": apart, "criteria": [bonuses]})
    return {
        "covenant": "cum",
        "edition": "2026",
        "title": "Cụm",
        "source": "made up",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared", "tie_breakers": list(ties)},
        "when_missing": "pending",
        "limits": whole or {},
        "measures": {
            "rate": {"title": "Đúng hạn", "unit": "percent", "low": 0, "high": 100},
            "ideas": {"title": "Sáng kiến", "unit": "count", "low": 0, "high": 50},
            "late": {"title": "Trễ", "unit": "count", "low": 0, "high": 50},
        },
        "contents": contents,
    }


def policy(top=">= 90", *conditions, **more):
    """Return three classes, and an award for each of the *conditions*."""
    bands = {"xs": top, "tot": "70 ..< 90", "kem": "< 70"}
    return {
        "covenant": "cum",
        "compare": "rounded",
        "classes": [{"id": name, "title": name, "points": band} for name, band in bands.items()],
        "awards": [
            {"id": f"giai-{number}", "title": f"Giải {number}", "when": [condition], "quota": ONE_PLACE}
            for number, condition in enumerate(conditions, 1)
        ],
        **more,
    }


def rows(figures):
    return [{"unit": unit, "rate": rate, "ideas": ideas, "late": late} for unit, (rate, ideas, late) in figures.items()]


def scored(written, figures, awards=None):
    return cr.score(cr.load(written, reports=rows(figures), awards=awards))


@pytest.mark.parametrize("top", ["90 .. 100", "90 .. 101", ">= 90"])
def test_a_total_above_the_standard_has_the_best_class(top):
    standings = scored(covenant(), ABOVE, policy(top))
    assert cr.conclude(standings).classes == {"a": "xs", "b": "xs", "c": "tot"}
    assert "W874" not in [warning.code for warning in standings.bloc.warnings]


def test_classes_that_end_below_the_standard_are_questioned():
    assert "W874" in [problem.code for problem in cr.check(covenant(), awards=policy("90 .. 99"))]


def test_a_total_below_zero_has_the_lowest_class():
    written, awards = covenant(), policy()
    del written["contents"][1]["criteria"][0]["limits"]
    awards["classes"][-1]["points"] = "0 ..< 70"
    standings = scored(written, {"a": (0, 0, 12)}, awards)
    assert (standings["a"].total, cr.conclude(standings).classes["a"]) == (-2, "kem")


CLOSED = {"points": "90 .. 100"}
NAMED = {"conditions": [{"id": "gioi", "title": "Giỏi", "when": [CLOSED]}]}


@pytest.mark.parametrize(
    ("awards", "winner"),
    [
        (policy(">= 90", CLOSED), "a"),
        (policy(">= 90", {"holds": "gioi"}, **NAMED), "a"),
        (policy(">= 90", {"points": {"of": "2", "is": "8 .. 10"}}), "a"),
        (policy(">= 90", {"percent": {"of": "2", "is": "80 .. 100"}}), "a"),
        # These are meant for weaker units.
        (policy(">= 90", CLOSED, {"points": "> 100"}), "b"),
        (policy(">= 90", {"holds": "gioi"}, {"points": "> 100"}, **NAMED), "b"),
        (policy(">= 90", {"points": "70 ..< 100"}), "b"),
        (policy(">= 90", {"points": "<= 100"}), "b"),
        (policy(">= 90", {"points": "70 ..< 90"}), "c"),
    ],
)
def test_an_award_that_ends_at_the_standard_takes_higher_totals_too(awards, winner):
    assert given(cr.conclude(scored(covenant(), ABOVE, awards)), "giai-1") == [winner]


@pytest.mark.parametrize(
    "written",
    [
        covenant(["bonus"]),
        covenant(["bonus"], CEILING),
        covenant(["bonus"], content={"ceiling": 10}),
        covenant([{"bonus": "2"}], content={"ceiling": 10}),
        covenant([{"points": "1"}, "bonus"], CEILING),
        covenant(["bonus"], {"net": {"high": 0}}),
        covenant(["bonus"], CEILING, apart={}),
        covenant(["penalty"], CEILING),
    ],
)
def test_no_ceiling_turns_a_tie_round(written):
    assert [result.rank for result in map(scored(written, TIED).__getitem__, "abc")] == [1, 2, 3]
    table = cr.score(cr.load(written), pl.DataFrame(rows(TIED))).table
    assert table.sort("unit")["rank"].to_list() == [1, 2, 3]


def test_no_floor_turns_a_tie_round():
    standings = scored(covenant(["penalty"]), {"a": (100, 0, 30), "b": (100, 0, 11)})
    assert [(result.unit, result.total, result.rank) for result in standings] == [("b", 90, 1), ("a", 90, 2)]


@pytest.mark.parametrize("caps", [{"whole": {"bonus": 3}}, {"apart": {"ceiling": 3}}, {"apart": {"net": {"high": 3}}}])
def test_a_plain_cap_on_the_bonus_holds_in_a_tie(caps):
    standings = scored(covenant(["bonus"], **caps), {"a": (100, 8, 0), "b": (100, 3, 0)})
    assert [result.rank for result in standings] == [1, 1]


LADDER = """
classes:
  - {id: top, title: Top, points: ">= 90", floors: {criteria: 85}, otherwise: next}
  - {id: good, title: Good, points: "70 ..< 90", floors: {criteria: 60}, otherwise: next}
  - {id: fair, title: Fair, points: "50 ..< 70"}
  - {id: poor, title: Poor, points: "< 50"}
"""
UNITS = {"a": 95, "b": (60, 31), "c": 80, "d": (60, 12), "e": 60, "f": 45}


@pytest.mark.parametrize("limit", ["top", "good", "fair", "poor"])
def test_a_veto_gives_the_lower_of_its_class_and_the_earned_one(limit):
    order = ["poor", "fair", "good", "top"]
    earned = {"a": "top", "b": "good", "c": "good", "d": "fair", "e": "fair", "f": "poor"}
    conclusions = concluded(UNITS, f"vetoed: {limit}{LADDER}", **dict.fromkeys(UNITS, 1))
    assert conclusions.classes == {unit: min(own, limit, key=order.index) for unit, own in earned.items()}
    assert not any(verdict.blockers for verdict in conclusions.verdicts if verdict.state == "given")


def test_a_quota_counts_only_those_who_get_the_class_below():
    """With two places, c would move down and miss Good, and 2 would be more than the 1 who has it."""
    awards = """
vetoed: none
classes:
  - id: top
    title: Top
    points: ">= 90"
    otherwise: next
    quota: {percent: 100, of: class good, counted: after, rounding: down, order: points, ties: none, unused: lost}
  - {id: good, title: Good, points: "70 ..< 90", floors: {criteria: 78}, otherwise: next}
  - {id: rest, title: Rest, points: "< 70"}
"""
    classes = concluded({"a": 99, "b": 95, "c": (60, 31), "d": 80}, awards).classes
    assert classes == {"a": "top", "b": "good", "c": "rest", "d": "good"}


@pytest.mark.parametrize(("days_short", "winners"), [(0, 168), (1, 0)])
def test_six_months_from_any_day_are_six_months(days_short, winners):
    starts = [date(2026, month, day) for month in range(1, 7) for day in range(1, 29)]
    spans = [m.Dates(start, start.replace(month=start.month + 6) - timedelta(1 + days_short)) for start in starts]
    people = [m.Registration(f"p{number}", f"P{number}", active=span) for number, span in enumerate(spans)]
    year = m.Dates(date(2026, 1, 1), date(2026, 12, 31))
    written = cr.covenant_of("Staff", [m.Criterion("a", "Work", 100, graded=1)], year=year)
    awards = m.Awards(compare="rounded", awards=[m.AwardRule("six", "Six", [m.Measured("months", ">= 6")], None)])
    reports = [{"unit": person.unit, "a": 80} for person in people]
    bloc = cr.load(written, registrations=people, reports=reports, awards=awards)
    assert len(cr.conclude(cr.score(bloc)).awards) == winners
