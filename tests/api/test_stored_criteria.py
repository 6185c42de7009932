"""`covenant_of` takes the dicts that a host stored, and refuses faulty ones with all their errors."""

import copy
import json
from fractions import Fraction
from typing import Annotated

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from tests.api.stored_tables import (
    AN,
    AT_FILES,
    AT_LATE,
    AT_MARK,
    AT_RATE,
    FILES,
    GONE,
    HEADING,
    LATE,
    TABLE,
    edited,
    errors_of,
    places_of,
)

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._compiler.structuring import fields_by_key
from covenant_rules.plugin import Number, Points, Quantity, Sector

Count = Annotated[Number, Quantity("count", low=0, high=999)]
sector = Sector("stored", vi="Thử", en="Trial")


@sector.rule(vi="Trừ ba", en="Three less", better="lower")
def three_less(count: Count, /, *, points: Points) -> Points:
    return max(points - 3 * count, 0)


def texts_of(listed, **terms):
    return dict(cr.load(cr.covenant_of("Covenant", listed, **terms)).texts)


@pytest.mark.parametrize(
    ("stored", "kind"),
    [(TABLE, m.Content), ([HEADING, LATE], m.Criterion), ([FILES | {"criteria": None, "weight": None}], m.Criterion)],
)
def test_dicts_give_the_covenant_of_their_objects(stored, kind):
    terms = {"periods": m.periods_of(2026, "quarter"), "rounding": m.Rounding(1, "down", "period"), "source": "Plan"}

    assert texts_of(stored, **terms) == texts_of([m.read(kind, row) for row in stored], **terms)


def test_a_stored_table_scores():
    bloc = cr.load(cr.covenant_of("Covenant", json.loads(json.dumps(TABLE))), reports=[AN])

    assert cr.score(bloc)["an"].total == Fraction("89.33")


def test_a_stored_measure_limits_its_figure():
    measures = {"1.1": {"title": "On time", "unit": "percent", "low": 0, "high": 100}}

    assert places_of([FILES], [{"unit": "an", "1.1": 950}], measures=measures) == {("reports", 0, "1.1")}


OWN = {"id": "1.1", "title": "Late", "points": 10, "rule": three_less}


@pytest.mark.parametrize(
    "listed",
    [
        [OWN],
        [m.Content("1", "Work", 10, [OWN])],
        [{"id": "1", "title": "Work", "points": 10, "criteria": [m.Criterion("1.1", "Late", 10, rule=three_less)]}],
    ],
)
def test_a_rule_may_be_a_function_wherever_dicts_and_objects_mix(listed):
    assert cr.evaluate(cr.covenant_of("Covenant", listed), {"1.1": 2}).points == 4


@pytest.mark.parametrize(
    "changes",
    [
        {(*AT_LATE, "points"): "abc", (*AT_LATE, "with", "each"): "x"},
        {(*AT_FILES, "points"): "", (*AT_LATE, "title"): ""},
        {(*AT_FILES, "title"): "", (*AT_LATE, "rule"): "core.declinin"},
        {(*AT_RATE, "with", "table", ">= 90.5"): "ten"},
        {(*AT_MARK, "title"): GONE, (*AT_LATE, "with", "each"): GONE},
        {(1, "criteria"): GONE},
        {(*AT_RATE, "points"): "1o"},
        {(*AT_FILES, "id"): "a b", (*AT_LATE, "with", "each"): "1.200"},
        {(*AT_LATE,): None},
        {(0,): "Tasks"},
    ],
)
def test_each_faulty_value_has_an_error_and_no_other_value_has(changes):
    table = edited(TABLE, changes)
    before = copy.deepcopy(table)

    assert places_of(table) == {("covenant", "contents", *path) for path in changes}
    assert table == before


def test_errors_come_in_the_order_of_their_rows():
    paths = [(*AT_FILES, "with", "target"), (*AT_LATE, "points"), (*AT_LATE, "with", "each"), (*AT_MARK, "points")]

    assert [error.loc[2:] for error in errors_of(edited(TABLE, dict.fromkeys(paths, "x")))] == paths


def test_a_faulty_title_hides_no_missing_below():
    indicator = {"indicator": {"figure": "patrols", "better": "higher"}, "with": {"target": 5}}
    table = [LATE | {"title": ""}, {"id": "b", "title": "Patrols", "points": 10, **indicator}]

    assert {place[4:] for place in places_of(table)} == {(0, "title"), (1, "with", "below")}


@pytest.mark.parametrize("combine", ["mean", "best_of"])
def test_unequal_points_are_refused_at_the_odd_row(combine):
    (problem,) = errors_of([FILES, LATE, LATE | {"id": "2.2"}], combine=combine)

    assert (problem.code, problem.loc) == ("E281", ("covenant", "contents", 0, "criteria", 0, "points"))
    assert "has 60 points, and another has 20" in problem.message("en")
    assert not errors_of([FILES | {"points": 20}, LATE], combine=combine)


@pytest.mark.parametrize("call", [{"criteria": TABLE, "bonus": 5}, {"criteria": LATE}, {"criteria": [LATE, object()]}])
def test_a_slip_of_the_programmer_stays_a_type_error(call):
    with pytest.raises(TypeError):
        cr.covenant_of("Covenant", **call)


LINES = [
    {"award": "core.full"},
    {"best_of": [{"penalty": "core.per_case", "with": {"each": 1}, "from": {"count": "3.1_faults"}}]},
]
LEVELS = {"rule": "core.levels", "with": {"levels": {"good": 10, "poor": 0}}}
INDICATOR = {
    "indicator": {"figure": "rate", "better": "higher"},
    "with": {"target": {"from": "plan"}, "below": "nothing"},
}
RICH_ROWS = [
    {"id": "3.1", "title": {"vi": "Kỷ luật"}, "points": 10, "lines": LINES, "limits": {"floor": 0}},
    {"id": "3.2", "title": "Copy", "points": 10, "like": "3.1"},
    {"id": "3.3", "title": "Level", "points": 10, **LEVELS},
    {"id": "3.4", "title": "Rate", "points": 10, **INDICATOR},
    {"id": "3.5", "title": "Plan", "points": 10, "rule": "core.yes_no"},
]
STORED = {
    "measures": {"rate": {"title": "Rate", "unit": "percent", "low": 0, "high": 100}},
    "periods": [{"id": "year", "title": "Year", "weight": 1}],
    "posts": {"clerk": ["3.3"]},
    "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
}
KEYS = sorted({key for kind in (m.Criterion, m.Line, m.Measure) for key in fields_by_key(kind)})
ODD_VALUES = [
    None,
    True,
    "",
    "x",
    "1,5",
    -1,
    0,
    1e300,
    float("nan"),
    "3.1",
    "rate",
    "core.full",
    "mean",
    "\0",
    "\ud800",
]
JSON_VALUES = st.recursive(
    st.sampled_from(ODD_VALUES),
    lambda inner: st.lists(inner, max_size=2) | st.dictionaries(st.sampled_from([*KEYS, "", "of"]), inner, max_size=2),
    max_leaves=3,
)


def paths_in(value, path=()):
    if isinstance(value, dict | list):
        for key in value if isinstance(value, dict) else range(len(value)):
            yield (*path, key), value
            yield from paths_in(value[key], (*path, key))


@st.composite
def faulty_arguments(draw):
    """Draw the arguments of `covenant_of`, in which up to three values are replaced, deleted or added."""
    contents = [*TABLE, {"id": "3", "title": "Other", "points": 50, "criteria": RICH_ROWS}]
    arguments = copy.deepcopy({"criteria": draw(st.sampled_from([contents, RICH_ROWS])), **STORED})
    for _ in range(draw(st.integers(1, 3))):
        inner = [(path, holder) for path, holder in paths_in(arguments) if len(path) > 1]
        (*parents, key), holder = draw(st.sampled_from(inner))
        value = draw(JSON_VALUES | st.just(GONE))
        if isinstance(holder, dict) and value is not GONE and draw(st.booleans()):
            key = draw(st.sampled_from(KEYS))
        arguments = edited(arguments, {(*parents, key): value})
    return arguments | {"combine": draw(st.sampled_from([None, "mean", "best_of"]))}


def test_the_table_that_gets_drawn_faults_is_right():
    assert not errors_of(RICH_ROWS, **STORED)


@pytest.mark.slow
@settings(deadline=None)
@given(faulty_arguments())
def test_faulty_dicts_raise_only_errors_that_a_host_can_send(arguments):
    for problem in errors_of(arguments.pop("criteria"), **arguments):
        assert json.loads(json.dumps(problem.to_dict()))["loc"] == list(problem.loc)
