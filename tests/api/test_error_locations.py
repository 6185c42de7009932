"""`Diagnostic.loc` leads from a program's argument to the faulty value, and the message fits that value."""

import pytest
from tests.api.stored_tables import AN, AT_LATE, TABLE, edited, errors_of, places_of

import covenant_rules as cr
from covenant_rules import model as m

COVENANT = cr.covenant_of("Covenant", TABLE)


@pytest.mark.parametrize(
    ("reports", "places"),
    [
        ([AN, AN | {"unit": "hoa", "1.1": "abc", "2.2.1": 11}], {(1, "1.1"), (1, "2.2.1")}),
        ([{"unit": "an", "measure": "2.1", "value": "x"}], {(0, "value")}),
        ([[{"unit": "an", "1.1": 80}], [{"unit": "an", "2.1": "x"}]], {(1, 0, "2.1")}),
    ],
)
def test_a_figure_is_found_by_row_and_key(reports, places):
    assert places_of(TABLE, reports) == {("reports", *place) for place in places}


@pytest.mark.parametrize("period", [{}, {"period": ""}])
def test_a_figure_without_its_period_is_found_in_its_own_row(period):
    rows = [{"unit": "an", "period": "q1", "1.1": 80}, {"unit": "hoa", "1.1": 70, **period}]

    assert places_of(TABLE, rows, periods=m.periods_of(2026, "quarter")) == {("reports", 1, "1.1")}


def test_a_figure_of_a_period_keeps_its_key():
    rows = [{"unit": "an", "1.1@q1": 80, "1.1@q2": -5}]

    assert places_of(TABLE, rows, periods=m.periods_of(2026, "quarter")) == {("reports", 0, "1.1@q2")}


@pytest.mark.parametrize(
    ("call", "place"),
    [
        (lambda: cr.with_frame(cr.load(COVENANT), [AN | {"2.1": "x"}]), ("frame", 0, "2.1")),
        (lambda: cr.evaluate(COVENANT, {"2.1": "x"}), ("figures", "2.1")),
        (lambda: cr.load(COVENANT, registrations=[{"unit": "an"}]), ("registrations", "units", 0, "title")),
        (lambda: cr.load(COVENANT, reports=b"unit,2.1\nan,x"), ()),
        (lambda: cr.load(m.to_yaml(COVENANT).replace("title: Late", "", 1).encode()), ()),
    ],
)
def test_a_place_begins_with_the_argument_and_is_empty_in_a_text(call, place):
    with pytest.raises(cr.CovenantError) as refused:
        call()

    (problem,) = refused.value.diagnostics
    assert problem.loc == place
    assert problem.to_dict()["loc"] == list(place)


@pytest.mark.parametrize(
    ("path", "value", "message"),
    [
        (("points",), "", "this value is empty"),
        (("with", "each"), " ", "this value is empty"),
        (("with", "each"), -1, "-1 is not allowed: it must be 0 or more"),
    ],
)
def test_a_message_fits_what_was_typed(path, value, message):
    (problem,) = errors_of(edited(TABLE, {(*AT_LATE, *path): value}))

    assert problem.message("en") == message


def test_a_figure_with_only_an_upper_limit_is_told_that_limit():
    with pytest.raises(cr.CovenantError, match="7 is not allowed: it must be 5 or less"):
        cr.Quantity("count", high=5).parse("7")
