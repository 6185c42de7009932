"""Proofs of covenants that compare with the bloc or forfeit a figure, against blocs that are scored."""

from fractions import Fraction

import pytest
from tests.support.small_covenants import COUNT, SHARE, banded, covenant, criterion, percentage, proportional

import covenant_rules as cr

LADDER = {"<= 3": 10, "4 .. 6": 8, "7 .. 9": 6, ">= 10": 2}
BY_RANK = covenant([criterion(10, banded({"bloc": "rank_highest_first", "of": "n"}, LADDER))], {"n": COUNT})
TWELVE = [{"unit": f"u{number}", "n": number} for number in range(12)]


def signed(count, **more):
    units = [{"unit": f"u{number}", "title": f"Unit {number}", **more} for number in range(count)]
    return {"covenant": "own", "units": units}


def against(kind, exceed="stop"):
    return proportional("n", {"from": {"bloc": kind, "of": "n"}}, exceed)


def rows(*cells):
    return [{"unit": unit, "measure": measure, "value": value, "note": "decided"} for unit, measure, value in cells]


def verdicts(proof, question, *, with_marks=False):
    return {
        one.verdict
        for one in proof.answers
        if (one.question, one.with_marks) == (question, with_marks) and not one.is_stated
    }


@pytest.mark.parametrize("reports", [None, TWELVE[:2]], ids=["nobody", "two have reported"])
def test_without_registrations_a_rank_has_no_last_place(reports):
    bloc = cr.load(BY_RANK, reports=reports)

    proof = cr.prove(bloc, total=(8, 10))

    assert cr.score(cr.load(BY_RANK, reports=TWELVE))["u0"].total == proof.totals.low == 2
    assert verdicts(proof, "at_least") == {"undecided"}
    assert verdicts(cr.prove(bloc, total=(2, 10)), "at_least") == {"proved"}
    assert "for a bloc of any size" in proof.text("en")


@pytest.mark.parametrize(("count", "least"), [(3, 10), (4, 8), (9, 6), (10, 2)])
def test_a_signed_bloc_has_a_last_place(count, least):
    proof = cr.prove(cr.load(BY_RANK, registrations=signed(count), reports=TWELVE[:2]))

    assert proof.totals.low == least
    assert "any size" not in proof.text("en")


def test_blocs_that_only_reports_name_do_not_limit_a_rank():
    halves = [row | {"bloc": "AB"[row["n"] % 2]} for row in TWELVE]

    assert cr.prove(cr.load(BY_RANK, registrations=signed(12), reports=halves)).totals.low == 2


def test_without_registrations_a_mean_may_be_that_of_any_number_of_units():
    definition = covenant([criterion(10, against("mean", "continue"))], {"n": COUNT | {"low": 1}})
    reports = [{"unit": f"u{number}", "n": 1 if number else 20} for number in range(12)]

    proof = cr.prove(definition, total=(0, 50))

    # 10 points times 20 / (31 / 12)
    assert cr.score(cr.load(definition, reports=reports))["u0"].total == Fraction("77.42")
    assert "proved" not in verdicts(proof, "at_most")
    assert "in a bloc of 5 units" in proof.text("en")


def test_the_other_units_of_a_witness_bring_about_the_mean_that_it_needs():
    """Only a mean of 7 with an own figure of 10 gives the points, so the two other units must share 11."""
    measures = {"n": {**SHARE, "high": 20}}
    table = [{"when": {"own": "10", "mean": "7"}, "points": 5}, {"otherwise": 0}]
    line = {
        "award": "core.decision",
        "with": {"rows": table},
        "from": {"own": "n", "mean": {"bloc": "mean", "of": "n"}},
    }

    proof = cr.prove(cr.load(covenant([criterion(5, line)], measures), registrations=signed(3)))

    (greatest,) = (one for one in proof.answers if one.question == "greatest")
    assert (greatest.verdict, greatest.bound) == ("proved", 5)
    assert greatest.witnesses[0].others == {"n": Fraction("5.5")}


FROM_HALF = banded("x", {">= 50": 5, "< 50": 2})
BOTH = {"x": SHARE, "n": COUNT}
SUMMED = BOTH | {"sum": {"title": "Sum", "from": {"sum": {"n": 1, "m": 1}}}, "m": COUNT}


@pytest.mark.parametrize(
    ("definition", "cells", "total"),
    [
        pytest.param(
            covenant([criterion(10, against("maximum"), when_invalid="zero")], {"n": COUNT | {"low": 10}}),
            [("u0", "n", 10), ("u0", "invalid:n", "yes"), ("u1", "n", 20)],
            0,
            id="rejected beside a comparison",
        ),
        pytest.param(
            covenant([criterion(10, against("maximum"), when_missing="zero")], {"n": COUNT | {"low": 10}}),
            [("u1", "n", 20)],
            0,
            id="missing beside a comparison",
        ),
        pytest.param(
            covenant(
                [criterion(5, FROM_HALF, when_missing="zero"), criterion(5, FROM_HALF, not_applicable="drop")], BOTH
            ),
            [("u0", "not_applicable:1.2", "yes")],
            0,
            id="missing where the line that would wait is exempt",
        ),
        pytest.param(
            covenant(
                [
                    criterion(
                        5, banded({"bloc": "maximum", "of": "sum"}, {">= 10": 5, "< 10": 0}), when_invalid="zero"
                    ),
                    criterion(5, banded("m", {">= 10": 0, "< 10": 5})),
                ],
                SUMMED,
            ),
            [("u0", "n", 1), ("u0", "invalid:n", "yes"), ("u0", "m", 20), ("u1", "n", 0), ("u1", "m", 0)],
            0,
            id="rejected and so above the maximum",
        ),
    ],
)
def test_a_mark_takes_a_unit_below_what_complete_reports_get(definition, cells, total):
    standings = cr.score(cr.load(definition, registrations=signed(2), reports=rows(*cells)))

    proof = cr.prove(cr.load(definition, registrations=signed(2)), total=(1, None))

    assert standings["u0"].total == proof.totals.low == total
    assert verdicts(proof, "at_least") == {"proved"}
    assert verdicts(proof, "at_least", with_marks=True) <= {"refuted", "undecided"}
    assert "the total is at least 1, in reports without exemptions" in proof.text("en")


def test_a_rejected_figure_earns_the_points_of_no_rank():
    line = banded({"bloc": "rank_highest_first", "of": "n"}, {"1": 10, "> 1": 3})
    definition = covenant([criterion(10, line, when_invalid="zero")], {"n": COUNT})
    bloc = cr.load(definition, registrations=signed(1), reports=rows(("u0", "n", 5), ("u0", "invalid:n", "yes")))

    assert cr.score(bloc)["u0"].total == cr.prove(bloc).totals.low == 0


def test_what_holds_for_one_post_is_not_proved_of_an_unsigned_covenant():
    items = [criterion(5, FROM_HALF, not_applicable="drop"), criterion(5, percentage("x"), not_applicable="drop")]

    proof = cr.prove(covenant(items, BOTH, posts={"clerk": ["1.1"], "head": ["1.2"]}), total=(2, 5))

    assert verdicts(proof, "at_least") == {"refuted"}
    assert {one.bound for one in proof.answers if one.question == "least"} == {0}


def test_a_slot_that_is_forfeited_if_unfilled_can_still_be_filled_before_anybody_signs():
    slot = {"points": 8, "registered": {"unfilled": "zero"}}
    definition = covenant([criterion(10, {"award": "core.full"}), slot], BOTH)
    filling = {"1.2": {"title": "Own task", "rule": "core.percentage", "from": {"value": "x"}}}
    filled = cr.load(definition, registrations=signed(1, slots=filling), reports=rows(("u0", "x", 100)))

    proof = cr.prove(definition)

    assert proof
    assert cr.score(filled)["u0"].total == proof.totals.high == 18
    assert cr.prove(cr.load(definition, registrations=signed(1))).totals.high == 10


def test_a_unit_of_a_part_of_the_year_is_excepted_until_it_is_registered():
    spring = criterion(5, {"award": "core.full", "valid": {"to": "2026-03-01"}}, not_applicable="zero")
    definition = covenant([criterion(10, percentage("x")), spring], BOTH)
    late = cr.prove(cr.load(definition, registrations=signed(1, active={"from": "2026-08-01"})))

    assert "only a part of the year" in cr.prove(definition).text("en")
    assert "only a part of the year" not in late.text("en")
    assert late.totals.high == 10


def test_a_figure_from_another_year_may_be_rejected():
    definition = covenant([criterion(5, FROM_HALF, when_invalid="zero")], {"x": SHARE})
    source = cr.load(definition | {"edition": "2025"}, registrations=signed(1), reports=rows(("u0", "x", 60)))
    links = {"sources": {"last": {}}, "figures": {"x": {"from": "last", "take": "figure", "of": "x"}}}
    parts = {"registrations": signed(1), "links": links, "sources": {"last": source}}

    rejected = cr.score(cr.load(definition, reports=rows(("u0", "invalid:x", "yes")), **parts))

    assert rejected["u0"].total == 0
    assert cr.prove(cr.load(definition, **parts)).totals == cr.Interval.of(0, 5)
