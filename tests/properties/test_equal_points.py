"""People who enter equal points share checks and skip settling, and get what each would get without that."""

from functools import partial
from unittest.mock import patch

import pytest
from attrs import Factory, evolve, frozen
from tests.properties.effort import never_few
from tests.properties.equal_points import COUNT, HEAD, PERCENT, SORTS, EqualPoints, per_case, rate, rows_of
from tests.support.shortcuts import shortcuts_off

import covenant_rules as cr
from covenant_rules._common.semantics import undoing
from covenant_rules._engine.scoring import evidence
from covenant_rules._load.reports import consistency, settled_drafts


def outcome(load):
    """Return the refusals, or else the warnings, settled reports and results."""
    try:
        bloc = load()
    except cr.SpecError as error:
        return error.diagnostics
    results = [bloc.warnings, bloc.reports]
    for stage in bloc.stages:
        # A card computes its fields when they are read, which must happen under the switch.
        results += [(evolve(each.card), each.position) for each in cr.score(bloc, stage=stage)]
    return results


def assert_same_in_both_ways(load):
    quick = outcome(load)
    with shortcuts_off():
        assert quick == outcome(load)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(never_few(220)))
def test_equal_points_give_what_they_give_without_shortcuts(seed):
    year = EqualPoints(SORTS[seed // 2 % len(SORTS)], seed)

    assert_same_in_both_ways(year.load)
    year.mend()
    assert_same_in_both_ways(year.load)


HALVES = [
    {"id": "h1", "title": "First half", "weight": 1, "valid": {"from": "2026-01-01", "to": "2026-06-30"}},
    {"id": "h2", "title": "Second half", "weight": 1, "valid": {"from": "2026-07-01", "to": "2026-12-31"}},
]


def small_year(units, rows, *, third=None, **keys):
    """Load a year in halves. A blank `rate` counts as 0, but one that is still to come gives at least 4 points."""
    late = per_case("penalty", "late", id="late", when_invalid="zero")
    criteria = [
        {"id": "work", "lines": [rate("rate") | {"when_missing": "zero"}, late]},
        {"id": "other", "lines": [rate("share") | {"when_missing": "zero"}]},
    ]
    measures = {"rate": PERCENT | {"low": 40, "merge": "mean"}, "share": PERCENT, "late": COUNT}
    if third:
        criteria.append({"id": "third"} | third)
    criteria = [{"title": each["id"], "points": 10, "not_applicable": "rescale"} | each for each in criteria]
    content = {"id": "A", "title": "A", "points": 10 * len(criteria), "limits": {"penalty": 1}, "criteria": criteria}
    covenant = HEAD | {
        "covenant": "staff",
        "rounding": {"decimals": 1, "mode": "half_up", "at": "total"},
        "periods": HALVES,
        "corrects": {"final": "self"},
        "measures": measures | keys.pop("measures", {}),
        "contents": [content],
    }
    return cr.load(covenant | keys, registrations={"covenant": "staff", "units": units}, reports=rows)


@frozen
class Case:
    """Two people enter the same self-scores, and the same `corrections`. All else is only of the person `b`."""

    self_scores: dict
    corrections: dict = Factory(dict)
    beside: dict = Factory(dict)  # further entries beside the self-scores
    later: dict = Factory(dict)  # further entries beside the corrections
    registered: dict = Factory(dict)
    of_predecessors: dict = Factory(dict)
    covenant: dict = Factory(dict)


NEWCOMER = {"active": {"from": "2026-08-15"}}
LEAVER = {"active": {"to": "2026-10-31"}}
FROM_DECEMBER = {"lines": [rate("share") | {"valid": {"from": "2026-12-01"}}]}
UNTIL_JULY = {"lines": [rate("share") | {"valid": {"to": "2026-07-31"}}]}
JURY = {
    "third": {"lines": [rate({"mean": ["first", "second"]})]},
    "measures": dict.fromkeys(["first", "second"], PERCENT | {"juror": True}),
}
SLOT = {"registered": {"unfilled": "pending"}}
WITH_BONUS = {"slots": {"third": {"lines": [rate("share"), per_case("bonus", "late")]}}}
POSTS = {"posts": {"clerk": ["work"], "leader": ["other"]}}
MERGED = {"merged_from": ["x", "y"]}
ALL_EXEMPT = {"not_applicable:work@h1": "yes", "not_applicable:other@h1": "yes"}
WAIVER = {"waiver:late@h1": "yes"}
DIFFERENCES = {
    "a waiver": Case({"points:work@h1": -2}, beside=WAIVER),
    "a later waiver": Case({"points:work@h1": -2}, later=WAIVER),
    "a later rejection": Case({"points:work@h1": -2}, later={"invalid:late@h1": "yes"}),
    "a later figure": Case({"points:work@h1": 8}, later={"rate@h1": 50}),
    "an exemption": Case({"points:work@h2": 8}, beside={"not_applicable:other@h2": "yes"}),
    "an exemption that a figure ends": Case({}, beside={"not_applicable:other@h1": "yes"}, later={"share@h1": 50}),
    "an exemption that is withdrawn": Case(
        {"points:work@h1": 0}, beside={"not_applicable:work@h1": "yes"}, later={"not_applicable:work@h1": "no"}
    ),
    "a period that points make count": Case(
        {"points:third@h2": 8} | ALL_EXEMPT, beside={"agreed:third@h1": 8}, covenant={"third": FROM_DECEMBER}
    ),
    "agreed points": Case({"points:work@h1": 11}, later={"agreed:work@h1": 11}, corrections={"share@h1": 50}),
    "points that were set aside": Case({}, {"points:work@h1": 2}, beside={"points:A@h1": 18}),
    "a period that does not count": Case({"points:work@h1": 2, "points:work@h2": 8}, registered=NEWCOMER),
    "a line that has lapsed": Case({"points:third@h2": 0}, registered=NEWCOMER, covenant={"third": UNTIL_JULY}),
    "a line that begins too late": Case(
        {"points:work@h2": 8, "share@h2": 50}, registered=LEAVER, covenant={"third": FROM_DECEMBER}
    ),
    "a filled slot": Case({"points:third@h1": 12}, registered=WITH_BONUS, covenant={"third": SLOT}),
    "predecessors": Case({"points:work@h1": 8}, registered=MERGED, of_predecessors={"rate@h1": 50}),
    "predecessors at the same stage": Case(
        {}, {"points:work@h1": 8}, registered=MERGED, of_predecessors={"rate@h1": 50}
    ),
    "a post": Case({"points:work@h1": 8}, registered={"post": "leader"}, covenant=POSTS),
    "marks that are owed": Case({"points:third@h1": 8}, later={"share@h1": 50}, covenant=JURY),
}


@pytest.mark.parametrize("order", ["ab", "ba"])
@pytest.mark.parametrize("difference", DIFFERENCES)
def test_nobody_gets_the_answer_of_a_person_who_differs(difference, order):
    assert_same_in_both_ways(two_people(difference, order))


def two_people(difference, order):
    case = DIFFERENCES[difference]
    units = {"a": {"unit": "a", "title": "A"}, "b": {"unit": "b", "title": "B"} | case.registered}
    rows = {
        "a": rows_of("a", "self", case.self_scores) + rows_of("a", "final", case.corrections),
        "b": rows_of("b", "self", case.self_scores | case.beside)
        + rows_of("b", "final", case.corrections | case.later),
    }
    reports = [row for name in order for row in rows[name]]
    reports += [row for name in "xy" for row in rows_of(name, "final", case.of_predecessors)]
    return partial(small_year, [units[name] for name in order], reports, **case.covenant)


def three_people(points):
    units = [{"unit": name, "title": name.upper()} for name in "abc"]
    return small_year(units, [row for name in "abc" for row in rows_of(name, "final", {"points:work@h1": points})])


def calls_of(module, name):
    return patch.object(module, name, wraps=getattr(module, name))


def test_equal_points_are_checked_and_divided_once_and_not_settled():
    with (
        calls_of(consistency, "limits_of_stated") as checks,
        calls_of(evidence, "division_of") as divisions,
        calls_of(settled_drafts, "settle") as settlings,
    ):
        cr.score(three_people(8))
        assert (checks.call_count, divisions.call_count, settlings.call_count) == (1, 1, 0)

        with shortcuts_off():
            cr.score(three_people(8))
        assert (checks.call_count, divisions.call_count, settlings.call_count) == (4, 4, 3)


def test_the_replay_of_an_old_record_shares_no_answer():
    with calls_of(consistency, "limits_of_stated") as checks, undoing(["gap-stays-in-its-period"]):
        three_people(8)

    assert checks.call_count == 3


def test_each_person_is_refused_at_their_own_cell():
    with pytest.raises(cr.SpecError) as refusal:
        three_people(11)

    errors = [(each.code, each.span.path) for each in refusal.value.diagnostics if each.severity == "error"]
    assert errors == [("E522", "[0].value"), ("E522", "[1].value"), ("E522", "[2].value")]
