"""A year with refused input opens to be mended, and gives no results until then."""

from datetime import date

import polars as pl
import pytest
from attrs import evolve
from tests.support.diagnostic_cases import CASES
from tests.support.refusals import opened

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._common import refusals
from covenant_rules._common.diagnostics import MAX_PROBLEMS, Findings, catalogue, diagnostic
from covenant_rules._compiler.structuring import REVERSED_DATES
from covenant_rules._office.cli import run
from covenant_rules._records.texts import load_texts

ROWS = [{"unit": "a", "c": 90}, {"unit": "b", "c": 80}]
RATE = m.Criterion("c", "Files on time", 100, rule="core.percentage")


def reversed_year():
    return cr.covenant_of("Covenant of 2026", [RATE], year=m.Dates(date(2026, 12, 31), date(2026, 1, 1)))


@pytest.fixture
def refused():
    with pytest.raises(cr.SpecError, match=REVERSED_DATES) as caught:
        cr.load(reversed_year(), reports=ROWS)
    return caught.value.bloc


def test_the_error_carries_the_year_as_it_was_read(refused):
    assert refused.at("final")["b"].values == {"c": 80}
    assert [refusal.code for refusal in refused.refusals] == [REVERSED_DATES]

    covenant = cr.definition(refused)["covenant"] | {"year": {"from": "2026-01-01", "to": "2026-12-31"}}
    assert cr.score(cr.load(covenant, reports=ROWS))["b"].total == 80


def test_a_year_that_could_not_be_read_is_not_carried():
    with pytest.raises(cr.SpecError) as caught:
        cr.load(reversed_year(), reports=[{"unit": "a", "c": "many"}])
    assert caught.value.bloc is None


@pytest.mark.parametrize(
    "result_of",
    [
        cr.score,
        cr.record,
        lambda bloc: cr.score_unit(bloc, "a"),
        lambda bloc: cr.evaluate(bloc, {"c": 50}, unit="a"),
        lambda bloc: cr.score(bloc, pl.DataFrame(ROWS)),
        lambda bloc: cr.score(cr.with_frame(bloc, ROWS)),
    ],
    ids=["score", "record", "score_unit", "evaluate", "frame", "with_frame"],
)
def test_a_refused_year_has_no_results(refused, result_of):
    with pytest.raises(cr.SpecError, match=REVERSED_DATES):
        result_of(refused)


def test_a_year_that_links_to_a_refused_one_opens_too():
    deduction = m.Criterion("c", "Faults", 100, rule="core.if_any", with_={"lose": 100})
    refused = opened(cr.load, cr.covenant_of("Bloc", [deduction]), reports=ROWS)
    links = m.Links(
        sources={"s": m.Source()}, units=["s"], figures={"c": m.Link(from_="s", take="points", rounding="half_up")}
    )
    with pytest.raises(cr.SpecError, match="E307") as caught:
        cr.load(cr.covenant_of("Province", [RATE]), links=links, sources={"s": refused})

    assert len(caught.value.bloc.registrations) == len(ROWS)
    with pytest.raises(cr.SpecError, match="E307"):
        cr.score(caught.value.bloc)


def test_many_refusals_do_not_end_the_reading():
    assert len(Findings([diagnostic(REVERSED_DATES)] * 2 * MAX_PROBLEMS)) == 2 * MAX_PROBLEMS


def test_the_texts_of_a_record_pass_only_the_refusals_of_readers(refused, monkeypatch):
    with pytest.raises(cr.SpecError, match=REVERSED_DATES):
        load_texts(refused.texts, cr.Registry.of())

    monkeypatch.setattr(refusals, "template_of", lambda code: evolve(catalogue()[code], holds_in_records=False))
    assert load_texts(refused.texts, cr.Registry.of()).refusals == ()
    assert REVERSED_DATES in [problem.code for problem in cr.check(reversed_year())]


@pytest.mark.parametrize(("command", "out"), [("sheet", "covenant.xlsx"), ("next-year", "2027")])
def test_commands_without_results_open_the_year_and_say_what_to_mend(command, out, tmp_path, capsys):
    folder = CASES["E300-year-reversed"].write(tmp_path)

    assert run([command, str(folder), "--out", str(tmp_path / out)]) == 0
    assert REVERSED_DATES in capsys.readouterr().err
    assert (tmp_path / out).exists()
    assert run(["score", str(folder)]) == 1


def with_dates(place, dates):
    """Return the parts of a year that has *dates* in one *place*."""

    def at(name, otherwise=None):
        return dates if name == place else otherwise or m.Dates()

    fine = m.Line(penalty="core.per_case", with_={"each": 2}, from_={"count": "late"}, at_most=20, valid=at("line"))
    criterion = m.Criterion("c", "Files", 100, lines=[m.Line(award="core.full"), fine])
    whole_year = m.Dates(date(2026, 1, 1), date(2026, 12, 31))
    periods = [m.Period("h1", "First half", valid=dates)] if place == "period" else []
    units = [m.Registration("a", "A", active=at("unit")), m.Registration("b", "B")]
    return {
        "path": cr.covenant_of("Covenant", [criterion], year=at("year", whole_year), periods=periods),
        "registrations": m.Registrations("covenant", units),
        "reports": [{"unit": unit, "late@h1" if periods else "late": 3} for unit in "ab"],
    }


@pytest.mark.parametrize("place", ["year", "line", "unit", "period"])
def test_any_dates_that_end_before_they_begin_are_refused_once(place):
    march, september = date(2026, 3, 1), date(2026, 9, 1)
    assert not cr.load(**with_dates(place, m.Dates(march, march))).refusals

    stored = opened(cr.load, **with_dates(place, m.Dates(september, march)))
    assert [refusal.code for refusal in stored.refusals] == [REVERSED_DATES]
    assert "W314" not in [warning.code for warning in stored.warnings]
    assert m.read(m.Registrations, stored).units[0].unit == "a"
