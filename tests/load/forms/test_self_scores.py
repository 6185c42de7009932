"""Self-scores are held against the evidence, and change nothing."""

from __future__ import annotations

import pytest
from attrs import evolve
from tests.load.forms import person, sheet

import covenant_rules as cr
from covenant_rules._load.loader import inspect_files
from covenant_rules._load.reports_csv import reports_csv
from covenant_rules._load.year_files import Files
from covenant_rules._office.xlsx.form import form

# 95 % on time meets the target of 95: 10 points; 4 late reports take 2: the evidence of 1.1 gives 8.
KNOWN = {"ho_so": 95, "bao_cao_tre": 4, "ke_hoach": "Có", "xep_loai": "kha"}


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return sheet.write(tmp_path_factory.mktemp("bloc"))


def filled(folder, own):
    """Return what is read of a form with the self-scores *own*, by criterion, beside the evidence."""
    bloc = inspect_files(Files.of(folder), person.CORE).bloc
    book = person.opened(form(bloc, unit="so-noi-vu"))
    for key, value in KNOWN.items():
        person.cell(book, key).value = value
    for criterion, points in own.items():
        person.cell(book, f"#{criterion}", person.SELF_SCORE).value = points
    return person.loaded(folder, person.saved(book))


def doubts(found):
    return [one for one in found.diagnostics if one.code in ("W508", "W509")]


def test_a_difference_is_told_once_for_a_unit(folder):
    """9 where the evidence gives 8, and 6 where it gives 3: one warning, at the first cell; equal ones are silent."""
    found = filled(folder, {"1.1": 9, "1.2": 5, "2.1": 6})
    assert found.errors == ()
    (one,) = doubts(found)
    assert (one.code, one.span.within) == ("W509", "Nội dung 1!H9")
    assert one.message("vi") == (
        "Sở Nội vụ tự chấm khác với điểm tính từ số liệu: 1.1 tự chấm 9, số liệu được 8; 2.1 tự chấm 6, số liệu được 3"
    )


def test_equal_and_possible_self_scores_are_silent(folder):
    """8 is what the evidence gives; 2.2 has no evidence yet, and may still give its 4 points."""
    assert doubts(filled(folder, {"1.1": 8, "1.2": 5, "2.1": 3, "2.2": 4})) == []


@pytest.mark.parametrize("typed", ["8,0", "8", 8.0, " 8 "])
def test_a_self_score_is_read_as_people_write_it(folder, typed):
    """A decimal comma in a cell of text is a decimal comma."""
    found = filled(folder, {"1.1": typed})
    assert doubts(found) == []
    assert found.bloc.reports[0].self_scores == {"1.1": 8}


@pytest.mark.parametrize("typed", ["=10-2", "tốt", "khoảng 8"])
def test_a_self_score_that_is_no_number_stops_nothing(folder, typed):
    """It is told at its cell, and the unit is scored by its evidence."""
    found = filled(folder, {"1.1": typed})
    assert found.errors == ()
    assert [(one.code, one.span.within) for one in doubts(found)] == [("W508", "Nội dung 1!H9")]


@pytest.mark.bulk
def test_self_scores_change_no_result(folder):
    """Points, ranks and the receipt of the reports are the same with and without them."""
    with_, without = (filled(folder, own).bloc for own in ({"1.1": 1, "2.1": 0}, {}))
    one, other = cr.score(with_), cr.score(without)
    assert one.to_dict() == other.to_dict()
    assert one["so-noi-vu"].card.criteria["1.1"].points.exact == 8


def test_they_come_back_for_an_appraisal_and_in_records(folder, tmp_path):
    """A form filled in beforehand has them, and so has the CSV that records keep."""
    bloc = filled(folder, {"1.1": 9, "2.1": 3}).bloc
    book = person.opened(form(bloc, prefill="final", stage="appraised"))
    assert person.cell(book, "#1.1", person.SELF_SCORE, "so-noi-vu").value == 9
    (tmp_path / "r.csv").write_text(reports_csv(bloc), encoding="utf-8")
    again = inspect_files(Files.of(folder, reports=tmp_path / "r.csv"), person.CORE)
    assert again.bloc.reports == tuple(evolve(one, places={}) for one in bloc.reports)
