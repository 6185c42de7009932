"""A covenant may have a period for each day of a leap year. One with more is refused, and opens to be mended."""

import gzip
from datetime import date, timedelta
from pathlib import Path

import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._office.cli import run

STORED = Path(__file__).parents[1] / "records/history/record-of-370-periods.json.gz"


def daily_year(count):
    days = [date(2028, 1, 1) + timedelta(number) for number in range(count)]
    periods = [m.Period(f"d{number}", f"Day {number}", valid=m.Dates(day, day)) for number, day in enumerate(days)]
    work = m.Criterion("work", "Work", 100, rule="core.percentage")
    return {
        "path": cr.covenant_of("Staff", [work], periods=periods),
        "reports": [{"unit": "an", "period": period.id, "work": 80} for period in periods],
        "awards": m.Awards("covenant", "rounded", classes=[m.ClassRule("passed", "Passed", ">= 0")]),
    }


def test_each_day_of_a_leap_year_may_be_a_period():
    assert cr.score(cr.load(**daily_year(366)))["an"].total == 80


def test_one_more_is_refused_and_the_year_keeps_its_figures_and_awards():
    with pytest.raises(cr.SpecError, match=r"E118.*366") as refusal:
        cr.load(**daily_year(367))
    bloc = refusal.value.bloc

    assert [len(report.values) for report in bloc.reports] == [367]
    assert [rule["id"] for rule in cr.definition(bloc)["awards"]["classes"]] == ["passed"]
    with pytest.raises(cr.CovenantError, match="E118"):
        cr.score(bloc)


@pytest.mark.slow
def test_its_workbook_keeps_the_classes(tmp_path):
    year = daily_year(367)
    (tmp_path / "covenant.yaml").write_text(m.to_yaml(year["path"]), "utf-8")
    (tmp_path / "awards.yaml").write_text(m.to_yaml(year["awards"]), "utf-8")
    (tmp_path / "book").mkdir()

    run(["sheet", str(tmp_path), "--out", str(tmp_path / "book/covenant.xlsx")])

    with pytest.raises(cr.SpecError, match="E118") as refusal:
        cr.load(tmp_path / "book")
    assert [rule["id"] for rule in cr.definition(refusal.value.bloc)["awards"]["classes"]] == ["passed"]


@pytest.mark.slow
def test_a_stored_record_of_more_periods_verifies():
    assert cr.verify(gzip.decompress(STORED.read_bytes())).standings["an"].total == 95
