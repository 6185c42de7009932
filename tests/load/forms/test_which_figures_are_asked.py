"""A form asks for every figure that decides something, and a result names those that are missing."""

from pathlib import Path

import pytest
from tests.support.deciding import HALVES, award, covenant, policy, share

import covenant_rules as cr
from covenant_rules._compiler.documents.in_memory import to_yaml_text
from covenant_rules._office.cli import run

COUNT = {"unit": "count", "low": 0, "high": 100}
UNITS = {"covenant": "k", "units": [{"unit": "an", "title": "An"}, {"unit": "binh", "title": "Binh"}]}
SOURCES = {
    "sum": ({"sum": {"late": 1, "lost": 2}}, ["late", "lost"]),
    "bloc": ({"bloc": "rank_lowest_first", "of": "late"}, ["late"]),
}


def parts_of(source, user, periods):
    tie_breakers = [{"lowest": "made"}] if user == "tie-breaker" else []
    definition = covenant(
        [share("rate", 100)], periods=periods, tie_breakers=tie_breakers, late=COUNT, lost=COUNT, made={"from": source}
    )
    condition = {"measure": {"of": "made", "over": "maximum", "is": "<= 1"}} if user == "award" else {"rank": 1}
    return {"path": definition, "registrations": UNITS, "awards": policy(award("flag", condition))}


def load(parts, **more):
    return cr.load(parts["path"], registrations=parts["registrations"], awards=parts["awards"], **more)


def asked(bloc, unit):
    return [row.key for page in cr.questions(bloc, unit) for row in page.rows if row.kind == "measure"]


@pytest.mark.parametrize("periods", [(), HALVES], ids=["year", "halves"])
@pytest.mark.parametrize("user", ["tie-breaker", "award"])
@pytest.mark.parametrize(("source", "figures"), SOURCES.values(), ids=SOURCES)
def test_the_form_asks_for_what_the_result_misses(source, figures, user, periods):
    marks = [f"@{period['id']}" for period in periods] or [""]
    rates = {f"rate{mark}": 90 for mark in marks}
    bloc = load(parts_of(source, user, periods), reports=[{"unit": "an", **rates}])
    expected = [figure + mark for figure in figures for mark in marks]

    assert asked(bloc, "an") == [*rates, *expected]
    assert sorted(cr.score(bloc)["an"].card.missing) == expected


def test_nothing_is_missed_of_a_period_on_leave():
    rows = [{"unit": "an", "rate@h1": 90, "not_applicable:@h2": "yes", "note": "on long leave"}]
    bloc = load(parts_of(SOURCES["bloc"][0], "tie-breaker", HALVES), reports=rows)

    assert cr.score(bloc)["an"].card.missing == ("late@h1",)


def test_a_figure_that_another_units_slot_compares_is_asked_of_all():
    definition = covenant([{"points": 100, "registered": {"unfilled": "pending"}}])
    compares = {"rule": "core.percentage", "from": {"value": {"bloc": "mean", "of": "care"}}}
    plain = {"rule": "core.percentage", "from": {"value": "rate"}}
    units = [unit | {"slots": {"1.1": slot}} for unit, slot in zip(UNITS["units"], (compares, plain), strict=True)]
    bloc = cr.load(definition, registrations=UNITS | {"units": units}, reports=[{"unit": "binh", "rate": 90}])

    assert asked(bloc, "binh") == ["rate", "care"]
    assert [result.card.missing for result in cr.score(bloc)] == [("bloc:mean:care", "care"), ("care",)]


def test_a_form_that_an_earlier_release_handed_out_is_read():
    """Release 0.4.0 wrote it, without the rows of `late`."""
    form = Path(__file__).with_name("without-deciding-rows.xlsx")
    card = cr.score(load(parts_of(SOURCES["bloc"][0], "tie-breaker", HALVES), reports=form))["an"].card

    assert (card.total.exact, card.missing) == (85, ("late@h1", "late@h2"))


@pytest.mark.parametrize("out", ["forms", "forms.xlsx"])
def test_forms_of_a_year_without_registrations_are_read_back(out, tmp_path, capsys):
    parts = parts_of(SOURCES["sum"][0], "award", ())
    (tmp_path / "covenant.yaml").write_text(to_yaml_text(parts["path"]), encoding="utf-8")
    (tmp_path / "awards.yaml").write_text(to_yaml_text(parts["awards"]), encoding="utf-8")
    (tmp_path / "reports.csv").write_text("unit,rate,late,lost\nXã Đông,90,1,0\n07,80,0,3\n", encoding="utf-8")

    assert run(["form", str(tmp_path), "--out", str(tmp_path / out), "--prefill", "final", "--stage", "final"]) == 0
    standings = cr.score(cr.load(tmp_path, reports=tmp_path / out))

    assert [(result.unit, result.total) for result in standings] == [("Xã Đông", 90), ("07", 80)]
    assert [cr.conclude(standings).of(result.unit) for result in standings] == [("flag",), ()]


# A program asks for a form before any unit is registered or has reported.

COVENANT = Path(__file__).parents[3] / "specs/rule-forms/R01/covenant.yaml"


def test_any_unit_gets_the_questions_of_a_registered_one():
    alone = cr.load(COVENANT.read_bytes())
    units = {"covenant": alone.covenant.id, "units": [{"unit": "xa-moi", "title": "xa-moi"}]}
    registered = cr.load(COVENANT.read_bytes(), registrations=units)

    assert cr.questions(alone, "xa-moi") == cr.questions(registered, "xa-moi")
