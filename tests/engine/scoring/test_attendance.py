"""Results and papers account for whoever is on leave, came later, or left."""

import json
from datetime import date
from io import BytesIO

import docx
import pytest
from tests.support.quarters import LEAVE, ONE_PLACE, awards, classes, covenant, ladder, rows

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._office.cli import run


def staff(**minh):
    """Lan is on leave in the second quarter, and Minh leaves after the first."""
    terms = covenant()
    first_quarter = cr.load(terms).covenant.periods[0].valid
    units = [m.Registration("lan", "Lan"), m.Registration("minh", "Minh", active=first_quarter, **minh)]
    reports = rows(lan=[92, LEAVE, 92, 92], minh=[96])
    return cr.load(terms, registrations=units, reports=reports, awards=awards(m.PeriodRules(ladder(ONE_PLACE))))


def words_of(paper):
    return "\n".join(paragraph.text for paragraph in docx.Document(BytesIO(paper)).paragraphs)


def test_a_quarter_lists_whoever_was_there_and_names_leave():
    standings = cr.score(staff(), period="q2")
    papers = cr.papers(standings, office={"kind": "staff"}, language="en")

    assert {result.unit: (result.takes_part, result.card.is_on_leave) for result in standings} == {
        "lan": (True, True),
        "minh": (False, False),
    }
    assert [name for name in papers if name.startswith("giai-trinh")] == ["giai-trinh-lan.docx"]
    assert "Lan: not classified, on leave for the whole period" in words_of(papers["bien-ban.docx"])


def test_the_year_ranks_a_leaver_and_gives_the_last_day():
    standings = cr.score(staff())
    last_day = date(standings.covenant.periods[0].valid.last.year, 3, 31)

    assert [(result.unit, result.rank, result.left_on) for result in standings] == [
        ("minh", 1, last_day),
        ("lan", 2, None),
    ]
    assert f"Minh (until {last_day})" in words_of(cr.papers(standings, language="en")["bien-ban.docx"])
    assert cr.score(staff(), period="q1")["minh"].left_on is None


def test_a_leaver_without_a_rank_in_the_year_may_keep_those_of_the_periods():
    bloc = staff(ranked=False, because="Moved away", ranked_in_periods=True)

    assert [(result.unit, result.rank, result.left_on) for result in cr.score(bloc)] == [
        ("lan", 1, None),
        ("minh", None, None),
    ]
    assert [result.rank for result in cr.score(bloc, period="q1")] == [1, 2]
    assert classes(bloc, "q1") == {"minh": "top", "lan": "good"}
    assert cr.score(staff(ranked=False, because="A guest"), period="q1")["minh"].rank is None
    assert "ranked only in each period" in words_of(cr.papers(cr.score(bloc), language="en")["giao-uoc.docx"])


def test_the_key_survives_a_workbook(tmp_path):
    bloc = staff(ranked=False, because="Moved away", ranked_in_periods=True)
    for name, part in cr.definition(bloc).items():
        (tmp_path / f"{name}.yaml").write_text(json.dumps(part, default=str), "utf-8")
    workbook = tmp_path / "book" / "covenant.xlsx"
    workbook.parent.mkdir()
    assert run(["sheet", str(tmp_path), "--out", str(workbook)]) == 0

    assert [unit.ranked_in_periods for unit in cr.load(workbook).registrations] == [False, True]


def test_the_key_is_refused_for_a_unit_that_is_ranked_anyway():
    with pytest.raises(cr.SpecError, match="E256"):
        staff(ranked_in_periods=True)


def test_an_account_prints_the_callers_remarks_for_that_person_alone():
    papers = cr.papers(cr.score(staff()), office={"kind": "staff"}, remarks={"lan": ["Cut from 95 to 92"]})

    assert ["Cut from 95 to 92" in words_of(papers[f"giai-trinh-{unit}.docx"]) for unit in ("lan", "minh")] == [
        True,
        False,
    ]
