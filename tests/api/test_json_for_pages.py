"""Standings and forms as JSON for a host's own page, with the cells that papers print."""

import copy
import io
import json
import pickle
from datetime import date
from pathlib import Path

import docx
import pytest
from attrs import evolve
from tests.api.stored_tables import AN, AT_LATE, TABLE, edited

import covenant_rules as cr
from covenant_rules import model as m

CLASSES = m.Awards(compare="rounded", classes=[m.ClassRule("a", "Best", ">= 90"), m.ClassRule("b", "Good", "< 90")])


def page_of(standings, language="vi"):
    return json.loads(json.dumps(standings.to_dict(language)))


def fields_of(form):
    return {row["field"]["key"]: row["field"] for row in json.loads(json.dumps(form.to_dict()))["rows"] if row["field"]}


def test_a_language_adds_printed_rows_to_the_exact_document():
    standings = cr.score(cr.load(cr.covenant_of("Covenant", TABLE), reports=[AN], awards=CLASSES))
    page = page_of(standings)
    (row,) = page.pop("rows")
    columns = page.pop("columns")

    assert page == standings.to_dict() | {"notes": []}
    assert (row["rank"], row["class"], row["because"]) == ("1", "Good", None)
    assert [row["points"][key] for key in ("1", "1.1", "2.2", ":total")] == ["53,33", "53,33", "18,50", "89,33"]
    assert [column["key"] for column in columns] == list(row["points"])
    assert {"key": "2.1", "kind": "criterion", "content": "2", "title": "Late", "standard": "20"} in columns


@pytest.mark.slow
def test_a_page_rounds_as_the_minutes_do():
    covenant = cr.covenant_of("Covenant", TABLE, rounding=m.Rounding(2, "down", "total"))
    standings = cr.score(cr.load(covenant, reports=[AN | {"1.1": 85}]))  # 56 2/3 + 36
    points = page_of(standings)["rows"][0]["points"]
    minutes = docx.Document(io.BytesIO(cr.papers(standings, warnings=[])["bien-ban.docx"]))

    assert (points["1"], points[":total"]) == ("56,66", "92,66")
    printed = [{cell.text for cell in row.cells} for table in minutes.tables for row in table.rows]
    assert any({points["1"], points["2"], points[":total"]} <= cells for cells in printed)


def test_a_capped_bonus_and_its_cap_have_columns_of_their_own():
    bonus = m.Line(bonus="core.graded", points=10, with_={"step": 1})
    rows = [m.Criterion("work", "Work", 100, graded=1), m.Criterion("extra", "Extra", 0, lines=[bonus])]
    covenant = cr.covenant_of("Covenant", rows, limits=m.Limits(bonus=3))
    standings = cr.score(cr.load(covenant, reports=[{"unit": "an", "work": 80, "extra": 8}]))
    points = page_of(standings, "en")["rows"][0]["points"]

    assert [points[key] for key in ("A", ":bonus_cap", ":total", ":bonus")] == ["88.00", "−5.00", "83.00", "3.00"]


def test_a_quarter_names_leave_and_lacks_who_had_left():
    covenant = cr.covenant_of("Staff", [m.Criterion("w", "Work", 100, graded=1)], periods=m.periods_of(2026, "quarter"))
    leaver = m.Registration("gone", "Z", active=m.Dates(last=date(2026, 6, 30)))
    people = [m.Registration("here", "X"), m.Registration("away", "Y"), leaver]
    rows = [{"unit": "here", "period": "q3", "w": 80}, {"unit": "away", "not_applicable:@q3": "yes", "note": "Leave"}]
    bloc = cr.load(covenant, registrations=people, reports=rows)

    here, away = page_of(cr.score(bloc, period="q3"), "en")["rows"]
    assert (here["unit"], away["unit"]) == ("here", "away")
    assert "leave" in away["because"]
    assert list(here["points"]) == ["A", ":total", "w"]  # the quarter's own column would repeat the total
    year = {row["unit"]: row["points"] for row in page_of(cr.score(bloc), "en")["rows"]}
    assert (year.keys(), year["here"]["@q3"]) == ({"here", "away", "gone"}, "80.00")


def test_a_half_year_is_called_provisional():
    awards = evolve(CLASSES, awards=[m.AwardRule("flag", "Flag", [m.Measured("rank", 1)], None)])
    bloc = cr.load(cr.covenant_of("Covenant", TABLE), reports=[AN | {"stage": "half_year"}], awards=awards)
    page = page_of(cr.score(bloc), "en")
    (row,), (note,) = page["rows"], page["notes"]

    assert (row["class"], row["awards"]) == ("Good (half-year, provisional)", ["Flag (half-year, provisional)"])
    assert "provisional" in note.lower()


def test_an_old_record_is_printed_as_it_was_decided():
    record = Path("tests/records/history/corrections/absence-gives-no-linked-result.json").read_bytes()
    page = page_of(cr.verify(record).standings)

    assert page["rows"][0]["awards"] == page["units"][0]["awards"] == ["flag"]


def test_a_year_without_units_has_no_rows():
    assert page_of(cr.score(cr.load(cr.covenant_of("Covenant", TABLE))))["rows"] == []


def test_an_unknown_language_is_refused():
    with pytest.raises(ValueError, match="'vi' or 'en'"):
        cr.score(cr.load(cr.covenant_of("Covenant", TABLE))).to_dict("vn")


@pytest.mark.parametrize("complete", [False, True])
def test_a_form_offers_only_figures_with_their_limits(complete):
    table = edited(TABLE, {(*AT_LATE, "not_applicable"): "full"})
    unread = {"spare": m.Measure("Spare", "count", low=0, high=9)}
    fields = fields_of(cr.questions(cr.load(cr.covenant_of("C", table, measures=unread)), "an", complete=complete))

    assert list(fields) == ["1.1", "2.1", "2.2.1", "2.2.2"]
    assert (fields["2.2.1"]["high"], fields["2.2.1"]["step"], fields["1.1"]["high"]) == ("10", "0.5", None)


@pytest.mark.parametrize(("periods", "key"), [((), "mark"), (m.periods_of(2026, "quarter"), "mark@q2")])
@pytest.mark.parametrize("measures", [{}, {"mark": m.Measure("Mark", "points", low=0, high=100, decimals=1)}])
def test_a_field_has_the_limit_and_the_step_that_all_its_lines_take(periods, key, measures):
    lines = [
        m.Line(award="core.graded", with_={"step": 1}, from_={"given": "mark"}),
        m.Line(bonus="core.graded", with_={"step": 1.5}, from_={"given": "mark"}, points=6),
    ]
    covenant = cr.covenant_of("C", [m.Criterion("1", "Row", 9, lines=lines)], measures=measures, periods=periods)
    field = fields_of(cr.questions(cr.load(covenant), "an"))[key]

    def is_taken(mark):
        return all(each.severity != "error" for each in cr.check(covenant, reports=[{"unit": "an", key: mark}]))

    assert (field["high"], field["step"]) == ("6", "3")
    assert [mark for mark in (1, 1.5, 3, 6, 9) if is_taken(mark)] == [3, 6]


def test_a_form_is_a_tuple_of_pages_that_can_be_copied():
    form = cr.questions(cr.load(cr.covenant_of("Covenant", TABLE)), "an", language="en")

    for other in (pickle.loads(pickle.dumps(form)), copy.copy(form)):
        assert other == tuple(form)
        assert other.to_dict() == form.to_dict()


@pytest.mark.slow
def test_a_remark_finds_a_person_whose_id_is_a_number():
    covenant = cr.covenant_of("Staff", [m.Criterion("work", "Work", 100, graded=1)])
    bloc = cr.load(covenant, registrations=[m.Registration(7, "Lan")], reports=[{"unit": 7, "work": 80}])
    office = {"name": "Office", "kind": "staff"}
    papers = cr.papers(cr.score(bloc), office=office, remarks={7: ["Cut by the appraiser"]}, warnings=[])

    assert "Cut by the appraiser" in docx.Document(io.BytesIO(papers["giai-trinh-7.docx"])).element.xml
