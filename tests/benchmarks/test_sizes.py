"""The years of the named sizes, with few units."""

import pytest
from benchmarks.sizes import CRITERIA, TOO_LARGE_TO_RECORD, YEARS, write_communes

import covenant_rules as cr
from covenant_rules._load.reports.form_layout import form_pages
from covenant_rules._load.reports_csv import reports_csv
from covenant_rules._load.tabular.limits import MAX_LINES
from covenant_rules._office.cli import run

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("name", [name for name in YEARS if name not in TOO_LARGE_TO_RECORD])
def test_a_year_is_complete_and_two_stages_of_it_fit_a_record(name, tmp_path):
    write_year, full_size, suffix = YEARS[name]
    write_year(tmp_path, 2, suffix)
    bloc = cr.load(tmp_path)
    lines_of_a_report = reports_csv(bloc).count("\n") // len(bloc.reports)

    assert [result.card.status for result in cr.score(bloc)] == ["final", "final"]
    assert 2 * full_size * lines_of_a_report < MAX_LINES


def test_a_common_form_words_the_targets_of_each_unit(tmp_path):
    write_communes(tmp_path, 2, "csv")
    bloc = cr.load(tmp_path)
    common, _ = form_pages(bloc, ["u0", "u1"], "en", {})
    own, _ = cr.questions(bloc, "u1", language="en")

    assert sum(bool(row.how) for row in own.rows) >= CRITERIA
    assert tuple(row for row in common.rows if row.unit == "u1") == own.rows


def test_reports_that_a_command_leaves_aside_are_not_called_misnamed(tmp_path, capsys):
    write_communes(tmp_path, 2, "csv")
    (tmp_path / "covenant.yaml").write_text("covenant: cap-xa", encoding="utf-8")

    assert run(["form", str(tmp_path), "--out", str(tmp_path / "form.xlsx")]) == 1
    assert "W506" not in capsys.readouterr().err
