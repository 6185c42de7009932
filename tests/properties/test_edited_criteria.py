"""A host that stores its criteria as written can edit them in any way, and each row is scored by its own figures.

A unit answers each question by its title, as a person does. The points are computed here from those answers.
"""

from __future__ import annotations

import json

import pytest
from attrs import evolve
from hypothesis import given
from hypothesis import strategies as st
from tests.properties.effort import examples, seeded

import covenant_rules as cr
from covenant_rules import model as m

FINE = m.Line(penalty="core.per_case", with_={"each": 3})
# The keys of a criterion of 100 points, and what it earns if all its answers are `n`.
KINDS = {
    "cases": ({"rule": "core.declining", "with_": {"each": 2}}, lambda n: 100 - 2 * n),
    "share": ({"rule": "core.percentage"}, lambda n: n),
    "lines": ({"lines": [m.Line(award="core.full"), FINE]}, lambda n: 100 - 3 * n),
    "group": ({"lines": [m.Line(award="core.full"), m.Line(sum=[FINE, FINE])]}, lambda n: 100 - 6 * n),
    "two figures": ({"lines": [m.Line(award="core.percentage"), FINE]}, lambda n: n - 3 * n),
}
ANY_KIND = st.sampled_from(list(KINDS))
EDITS = st.tuples(
    st.sampled_from(["insert", "copy", "replace", "retitle", "move", "remove"]), st.integers(0, 4), ANY_KIND
)


def row(kind, answer):
    return m.Criterion("new", f"Row {answer}", 100, **KINDS[kind][0])


def numbered(criteria):
    return [evolve(criterion, id=f"1.{number}") for number, criterion in enumerate(criteria, 1)]


def through_json(value):
    return m.read(type(value), json.loads(json.dumps(m.to_dict(value))))


def answer_to(title):
    return int(str(title).split()[1])


def points_by_row(covenant):
    pages = cr.questions(cr.load(covenant), "an", language="en")[:-1]
    figures = {field.key: answer_to(field.title) for page in pages for field in page.rows if field.is_asked}
    return [score.points.exact for score in cr.evaluate(covenant, figures).card.criteria.values()]


def kept_by_the_host(criteria):
    """Return the criteria and measures from which the manual starts an edit."""
    return [through_json(criterion) for criterion in criteria], None


@pytest.mark.slow
@seeded(examples(400))
@given(st.lists(ANY_KIND, min_size=1, max_size=3), st.lists(EDITS, min_size=1, max_size=3))
def test_each_row_is_scored_by_its_own_figures_after_any_edits(kinds, edits):
    kind_by_answer = dict(enumerate(kinds, 1))
    table = numbered(row(kind, answer) for answer, kind in kind_by_answer.items())
    for answer, (edit, position, kind) in enumerate(edits, 10):
        table, measures = kept_by_the_host(table)
        place = position % len(table)
        if edit in ("copy", "retitle"):
            new = evolve(table[place], title=f"Row {answer}")
            kind_by_answer[answer] = kind_by_answer[answer_to(table[place].title)]
        else:
            new = row(kind, answer)
            kind_by_answer[answer] = kind
        if edit in ("insert", "copy"):
            table.insert(position, new)
        elif edit in ("replace", "retitle"):
            table[place] = new
        elif edit == "move":
            table.append(table.pop(place))
        elif len(table) > 1:
            del table[place]
        table = numbered(table)

        answers = [answer_to(criterion.title) for criterion in table]
        expected = [KINDS[kind_by_answer[n]][1](n) for n in answers]
        assert points_by_row(cr.covenant_of("Covenant", table, measures=measures)) == expected


@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("is_stored", [False, True])
def test_a_row_inserted_into_a_returned_covenant_is_refused(kind, is_stored):
    old = cr.covenant_of("2026", numbered([row(kind, 1)]))
    if is_stored:
        old = through_json(old)
    table = numbered([row(kind, 2), *old.contents[0].criteria])
    under_heading = [m.Content("I", "Tasks", 200, [m.Criterion("1", "Heading", 200, criteria=table)])]

    for criteria in (table, under_heading):
        with pytest.raises(cr.SpecError, match=r"E280.*`1\.1`.*Row 1.*`1\.2`"):
            cr.covenant_of("2027", criteria, measures=old.measures)


@pytest.mark.parametrize("kind", KINDS)
def test_returned_criteria_may_change_places_and_gain_a_last_row(kind):
    old = cr.covenant_of("2026", numbered([row(kind, 1), row(kind, 2)]))
    table = numbered([*reversed(old.contents[0].criteria), row(kind, 3)])

    assert points_by_row(cr.covenant_of("2027", table, measures=old.measures)) == [*map(KINDS[kind][1], (2, 1, 3))]


def test_a_figure_may_be_shared_on_purpose():
    old = cr.covenant_of("2026", numbered([row("cases", 1)]))
    (kept,) = old.contents[0].criteria
    named = evolve(row("cases", 2), from_={"count": "1.1"})
    declared = {"1.1": m.Measure("Row 1", "count", low=0, high=99)}

    for first, measures in ((named, old.measures), (row("cases", 2), declared), (row("cases", 1), old.measures)):
        assert points_by_row(cr.covenant_of("2027", numbered([first, kept]), measures=measures)) == [98, 98]


def test_a_figure_that_is_first_named_by_an_earlier_row_may_be_shared():
    first = evolve(row("cases", 1), id="1", from_={"count": "2"})
    table = [first, evolve(row("cases", 2), id="2")]
    old = cr.covenant_of("2026", table)

    assert points_by_row(old) == [98, 98]
    assert points_by_row(cr.covenant_of("2027", table, measures=old.measures)) == [98, 98]
