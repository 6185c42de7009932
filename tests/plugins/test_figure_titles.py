"""A rule titles its own figures. The title is only printed, so a signed year stays as it is."""

from typing import Annotated

import openpyxl
import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._engine.compiled.titles import title_ends_in_parameter
from covenant_rules.plugin import Number, Points, Quantity, Sector

Count = Annotated[Number, Quantity("count", low=0, high=9)]
Money = Annotated[Number, Quantity("money", low=0, high=10**12)]
LATE = cr.Text(vi="Số báo cáo chậm", en="Late reports")
MISSING = cr.Text(vi="Số báo cáo không gửi", en="Missing reports")
PAID = cr.Text(vi="Số đã thu", en="Collected")


def release(late=None, missing=None, paid=None):
    """Return a registry with one release of a plugin, whose figures have these titles, if any."""
    sector = Sector("office", vi="Văn phòng", en="Office", api=1)
    Late = Annotated[Count, late]
    Missing = Annotated[Count, missing]
    Paid = Annotated[Money, paid]

    @sector.rule(vi="Báo cáo", en="Reports")
    def reports(late: Late, missing: Missing, /, *, points: Points) -> Points:
        return max(points - late - 2 * missing, 0)

    @sector.rule(vi="Thu", en="Revenue")
    def revenue(paid: Paid, /, *, points: Points) -> Points:
        return points if paid >= 4500 else 0

    return cr.Registry.of(sector)


BEFORE = release()
AFTER = release(LATE, MISSING, PAID)
REPORTS = m.Criterion("c", "Báo cáo", 10, rule="office.reports")


def load(registry, *criteria, rows=(), **terms):
    covenant = cr.covenant_of("Giao ước", criteria or [REPORTS], registry=registry, **terms)
    return cr.load(covenant, registrations=[{"unit": "a", "title": "A"}], reports=list(rows), registry=registry)


def titles(bloc):
    return {name: measure.title.vi for name, measure in bloc.covenant.measures.items()}


def test_a_title_is_printed_and_enters_no_digest():
    before, after = load(BEFORE), load(AFTER)

    assert titles(before) == {"c_late": "Báo cáo (late)", "c_missing": "Báo cáo (missing)"}
    assert titles(after) == {"c_late": LATE.vi, "c_missing": MISSING.vi}
    assert LATE.en.lower() in cr.rule_in_words(after, "c", language="en").lower()
    assert after.covenant.digest == before.covenant.digest
    assert AFTER["office.reports"].fingerprint == BEFORE["office.reports"].fingerprint


@pytest.mark.parametrize("header", ["c_late", "Báo cáo (late)", LATE.vi, LATE.en])
def test_either_title_names_the_column_also_in_a_record(tmp_path, header):
    reports = tmp_path / "reports.csv"
    reports.write_text(f"unit,{header},c_missing\na,1,2\n", encoding="utf-8")
    bloc = cr.load(cr.covenant_of("Giao ước", [REPORTS], registry=AFTER), reports=reports, registry=AFTER)

    assert cr.score(bloc)["a"].total == 10 - 1 - 4
    assert cr.verify(cr.record(bloc, registry=AFTER), registry=cr.Registry.of()).standings["a"].total == 5


def test_a_form_that_went_out_before_the_titles_is_read_without_a_warning(tmp_path):
    form = tmp_path / "a.xlsx"
    cr.write_form(load(BEFORE, rows=[{"unit": "a", "c_late": 1, "c_missing": 2}]), form, unit="a", prefill="final")
    cells = [cell for sheet in openpyxl.load_workbook(form) for row in sheet.values for cell in row]
    covenant = cr.covenant_of("Giao ước", [REPORTS], registry=AFTER)

    bloc = cr.load(covenant, registrations=[{"unit": "a", "title": "A"}], reports=form, registry=AFTER)

    assert "Báo cáo (late)" in cells
    assert not [warning for warning in bloc.warnings if form.name in str(warning.span)]
    assert cr.score(bloc)["a"].total == 5


def test_a_year_from_before_the_titles_verifies_and_can_be_recorded_again():
    signed = load(BEFORE, rows=[{"unit": "a", "c_late": 1, "c_missing": 2}])

    assert cr.verify(cr.record(signed, registry=BEFORE), registry=AFTER).warnings == ()
    assert cr.verify(cr.record(signed, registry=AFTER), registry=AFTER).standings["a"].total == 5


@pytest.mark.parametrize("scoring", [{"rule": "office.reports"}, {"like": "c"}])
def test_two_criteria_with_one_rule_stay_distinct_on_a_form(scoring):
    bloc = load(AFTER, REPORTS, m.Criterion("d", "Thống kê", 10, **scoring))

    asked = [row.title for page in cr.questions(bloc, "a") for row in page.rows if row.kind == "measure"]

    assert asked == [f"{criterion} ({title.vi})" for criterion in ("Báo cáo", "Thống kê") for title in (LATE, MISSING)]


def test_a_report_takes_no_title_in_brackets_for_a_unit_of_measure():
    bloc = load(AFTER, REPORTS, m.Criterion("d", "Thống kê", 10, like="c"))
    alone = load(release(cr.Text.same("Báo cáo chậm (văn bản)"), MISSING))

    assert title_ends_in_parameter(bloc.covenant, "d_late")
    assert not title_ends_in_parameter(alone.covenant, "c_late")


def test_figures_with_one_title_keep_their_names():
    assert titles(load(release(LATE, LATE))) == titles(load(BEFORE))


def test_an_answer_needs_only_its_title():
    sector = Sector("office", vi="Văn phòng", en="Office", api=1)

    @sector.rule(vi="Báo cáo", en="Reports")
    def reports(late: Annotated[bool, LATE], /, *, points: Points) -> Points:
        return 0 if late else points

    bloc = load(cr.Registry.of(sector), rows=[{"unit": "a", "c": "không"}])

    assert titles(bloc) == {"c": LATE.vi}
    assert cr.score(bloc)["a"].total == 10


def test_a_covenants_own_measure_wins():
    own = {"c_late": m.Measure("Trễ hạn", "count", low=0, high=9)}

    assert titles(load(AFTER, measures=own)) == {"c_late": "Trễ hạn", "c_missing": MISSING.vi}


@pytest.mark.parametrize(
    ("criterion", "figure", "printed", "points"),
    [
        ("Thu", "Số đã thu", "Số đã thu", 10),
        ("Thu (tỷ đồng)", "Số đã thu", "Thu (tỷ đồng)", 0),
        ("Thu", "Số đã thu (tỷ đồng)", "Thu", 10),
    ],
)
def test_a_title_never_changes_the_scale_of_an_amount(criterion, figure, printed, points):
    revenue = m.Criterion("c", criterion, 10, rule="office.revenue")

    bloc = load(release(paid=cr.Text.same(figure)), revenue, rows=[{"unit": "a", "c": "5 tỷ"}])

    assert titles(bloc) == {"c": printed}
    assert cr.score(bloc)["a"].total == points
