"""`evaluate` takes the marks that a frame takes, and gives its points as a decimal too."""

from decimal import Decimal
from io import BytesIO

import polars as pl
import pytest

import covenant_rules as cr
from covenant_rules import model as m

PERCENT = {"unit": "percent", "low": 0, "high": 100}
CARE = {"id": "1.1", "title": "Care", "points": 40, "rule": "core.percentage", "from": {"value": "care"}}
LINES = [
    {"award": "core.percentage", "from": {"value": "rate"}},
    {"id": "delay", "penalty": "core.per_case", "with": {"each": 3}, "from": {"count": "late"}},
]
CRITERIA = [
    CARE | {"not_applicable": "rescale", "when_invalid": "zero"},
    {"id": "1.2", "title": "Files", "points": 60, "lines": LINES},
]
COVENANT = {
    "covenant": "marks",
    "edition": "2026",
    "title": "Marks",
    "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
    "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
    "when_missing": "pending",
    "measures": {
        "care": {"title": "Share cared for", **PERCENT},
        "rate": {"title": "Share settled", **PERCENT},
        "late": {"title": "Late files", "unit": "count", "low": 0, "high": 9},
    },
    "contents": [{"id": "1", "title": "Tasks", "points": 100, "criteria": CRITERIA}],
}
FIGURES = {"care": 50, "rate": 90, "late": 2}  # 20 + 54 - 6 points


@pytest.mark.parametrize(
    ("marks", "points"),
    [
        ({"not_applicable:1.1": "yes"}, 84),  # 54 of 60 become 90, less the penalty
        ({"not_applicable:1.1": True, "note": "has no clinic"}, 84),
        ({"not_applicable:1.1": "has no clinic"}, 84),
        ({"not_applicable:1.1": "no"}, 68),
        ({"invalid:care": "yes"}, 48),
        ({"waiver:delay": "the council"}, 74),
        ({"agreed:1.2": 61, "note": "the council"}, 81),
        ({"note": "as of March"}, 68),
    ],
)
def test_a_mark_counts_as_in_a_frame(marks, points):
    result = cr.evaluate(COVENANT, FIGURES | marks)
    frame = cr.score(cr.load(COVENANT), pl.DataFrame([{"unit": "a", **FIGURES, **marks}]))

    assert result.points == frame.table["total"][0] == points
    assert [warning.code for warning in result.warnings] == [warning.code for warning in frame.warnings]


def test_the_account_has_the_reason():
    marks = {"not_applicable:1.1": "yes", "note": "has no clinic"}

    assert "has no clinic" in cr.evaluate(COVENANT, FIGURES | marks).text("en")


@pytest.mark.parametrize(("name", "value", "code"), [("agreed:1.2", 61, "E519"), ("not_applicable:1.2", "yes", "E518")])
def test_a_wrong_mark_is_refused_at_its_name(name, value, code):
    note = {} if code == "E519" else {"note": "the council"}
    with pytest.raises(cr.SpecError) as refusal:
        cr.evaluate(COVENANT, note | FIGURES | {name: value})

    assert [(problem.code, problem.span.path) for problem in refusal.value.diagnostics] == [(code, name)]


def test_a_note_alone_gives_no_figure():
    assert cr.evaluate(COVENANT, {"note": "nothing yet"}).range == cr.evaluate(COVENANT, {}).range


def test_a_measure_may_be_called_note():
    criterion = cr.Criterion("1", "Mark", 60, rule="core.percentage", from_={"value": "note"})

    assert cr.evaluate(criterion, {"note": 50}).points == 30


@pytest.mark.parametrize("upload", [bytes, BytesIO])
def test_the_decimal_is_that_of_a_result(upload):
    text = m.to_yaml(COVENANT).encode()
    result = cr.score(cr.load(text, reports=[{"unit": "a", **FIGURES}]))["a"]

    assert str(cr.evaluate(upload(text), FIGURES).decimal) == str(result.decimal) == "68.00"
    assert cr.evaluate(upload(text), {"care": 50}).decimal is None


def test_the_decimal_of_a_criterion_is_rounded():
    criterion = cr.Criterion("1", "Target", 10, rule="core.achievement", with_={"target": 3})

    assert cr.evaluate(criterion, {"actual": 2}).decimal == Decimal("6.67")
