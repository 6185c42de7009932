"""One criterion, or one unit, from figures and marks by name."""

from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from io import BytesIO

import numpy as np
import polars as pl
import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._api.evaluate import with_figures

ON_TIME = cr.Criterion("1.1", "Hồ sơ đúng hạn", 60, rule="core.percentage")
LATE = m.Line(penalty="core.per_case", with_={"each": 2}, from_={"count": "late"})
SHARE = m.Measure("Share", m.Unit.PERCENT, low=0, high=100)


def covenant(criterion):
    contents = [m.Content("1", "Tasks", criterion.points, [criterion])]
    return m.Covenant(
        "own", "2026", "Own", contents=contents, measures={"share": SHARE}, when_missing=m.Unknown.PENDING, **m.USUAL
    )


def test_a_criterion_gives_exact_points_and_its_sentence():
    result = cr.evaluate(ON_TIME, {"value": 96.555})

    assert result.points == 60 * Fraction("96.555") / 100
    assert result.text("en").startswith("Result: 96.555 %; earns 57.93 points. Working: 60 × 96.555 / 100 ≈ 57.93.")


@pytest.mark.parametrize("figures", [{}, {"value": None}])
def test_a_missing_figure_gives_a_range(figures):
    result = cr.evaluate(ON_TIME, figures)

    assert (result.points, result.range, result.card.missing) == (None, cr.Interval.of(0, 60), ("value",))


def test_lines_take_figures_under_their_own_names():
    criterion = cr.Criterion("1", "Files", 10, lines=[m.Line(award="core.percentage"), LATE], limits=m.Limits(floor=0))

    assert cr.evaluate(criterion, {"value": 90, "late": 3}).points == 9 - 6
    assert cr.evaluate(criterion, {"value": 90}).range == cr.Interval.of(0, 9)


def test_levels_are_those_of_the_table():
    criterion = cr.Criterion("1", "Xếp loại", 10, rule="core.levels", with_={"levels": {"tốt": 10, "khá": 7}})

    assert cr.evaluate(criterion, {"level": "khá"}).points == 7


def test_declared_measures_set_the_limits():
    criterion = cr.Criterion("1", "Files", 10, lines=[m.Line(award="core.full"), LATE])
    late = m.Measure("Late", m.Unit.COUNT, low=0, high=3)

    assert cr.evaluate(criterion, {}, measures={"late": late}).range == cr.Interval.of(4, 10)


@pytest.mark.parametrize(
    ("figures", "code", "path"), [({"valeu": 90}, "E513", "valeu"), ({"value": 130}, "E156", "value")]
)
def test_a_wrong_figure_is_named(figures, code, path):
    with pytest.raises(cr.CovenantError) as refusal:
        cr.evaluate(ON_TIME, figures)

    assert [(problem.code, problem.span.path) for problem in refusal.value.diagnostics] == [(code, path)]


def test_a_warning_that_bears_on_the_points_is_part_of_the_text():
    result = cr.evaluate(ON_TIME, {"agreed:1.1": 70, "note": "The council"})

    assert [warning.code for warning in result.warnings] == ["W645"]
    assert "W645" in result.text("en")


def test_a_covenant_in_any_form_gives_the_rounded_total():
    written = covenant(
        cr.Criterion("1.1", "Share", 10, rule="core.achievement", with_={"target": 90}, from_={"actual": "share"})
    )
    bloc = cr.load(written)

    @dataclass
    class Figures:
        share: int

    for form in (written, m.to_dict(written), bloc, bloc.covenant):
        assert cr.evaluate(form, Figures(80)).points == Fraction("8.89")  # 10 x 80 / 90


def test_a_registered_unit_is_compared_with_the_reports_of_the_others():
    best = {"ratio": {"of": "share", "to": {"bloc": "maximum", "of": "share"}, "if_zero": 0}, "low": 0, "high": 100}
    written = covenant(cr.Criterion("1.1", "Share", 10, rule="core.percentage", from_={"value": best}))
    bloc = cr.load(written, reports=[{"unit": 1, "share": 80}, {"unit": 2, "share": 100}])

    assert cr.evaluate(bloc, {"share": 40}, unit=2).points == 5
    with pytest.raises(cr.UnknownUnitError):
        cr.evaluate(bloc, {"share": 40}, unit=3)


def test_a_unit_with_the_figures_of_its_report_gets_its_total(pytestconfig):
    bloc = cr.load(pytestconfig.rootpath / "specs/nghe-an/du-thao/2025")

    result = cr.evaluate(bloc, bloc.at("final")["don-vi-a"].values, unit="don-vi-a")

    assert result.points == 90
    assert result.text("en").splitlines()[-1] == "Total: 90"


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


def test_the_fields_of_a_posted_form_are_read():
    class QueryDict(dict):
        """Like Django's, it keeps a list for each key, and gives its last item."""

        def items(self):
            return [(key, values[-1]) for key, values in super().items()]

    assert cr.evaluate(ON_TIME, QueryDict(value=["50"])).points == 30


def test_a_masked_figure_is_missing():
    assert cr.evaluate(ON_TIME, {"value": np.ma.masked}).card.missing == ("value",)


BLOCS = [("a", "west", 40), ("b", "west", 80), ("c", "east", 50), ("d", "east", 90)]
OF_THE_BEST = {"target": {"from": {"bloc": "maximum", "of": "done"}}}


@pytest.mark.parametrize("naming_stage", ["self", "final"])
@pytest.mark.parametrize(("settings", "points"), [(OF_THE_BEST, 5), ({"target": 100}, 4)])
def test_a_unit_stays_in_the_bloc_that_its_rows_name(naming_stage, settings, points):
    """The unit has done 40, and the best of its own bloc 80."""
    done = m.Criterion("done", "Done", 10, rule="core.achievement", with_=settings)
    rows = [
        {"unit": unit, "stage": stage, "bloc": name if stage == naming_stage else None, "done": figure}
        for stage in ("self", "final")
        for unit, name, figure in BLOCS
    ]
    bloc = cr.load(cr.covenant_of("Covenant", [done]), reports=rows)

    for _ in range(60):  # the later calls may take the shortcut
        result = cr.evaluate(bloc, {"done": 40}, unit="a")
        assert (result.points, result.card.bloc) == (points, "west")
    assert [registration.bloc for registration in bloc.registrations] == [None] * 4
    # The trials of `invariants` replace a unit's report in this way.
    assert cr.score(with_figures(bloc, "a", "final", {"done": 40}))["a"].total == points
