"""A filled table is read by the criteria of its person's post and its period. Expected values are model-labelled."""

from datetime import date

import pytest
from tests.office.drafting.tables import as_csv

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._common.semantics import undoing

HEAD = ("TT", "Nội dung", "Điểm chuẩn", "Tự chấm")
CONDUCT = ("1", "Đạo đức", 30, 28)
DATES = (m.Dates(last=date(2026, 3, 31)), m.Dates(date(2026, 4, 1)))


def by_post(criteria):
    """Return a year in which criterion 2 is a leader's, and Minh is a clerk, who has criterion 3."""
    covenant = cr.covenant_of("Staff", criteria, posts={"leader": ["2"], "clerk": ["3"]})
    return covenant, [m.Registration("minh", "Minh", post="clerk")]


def by_date(criteria):
    """Return a year of quarters."""
    covenant = cr.covenant_of("Staff", criteria, periods=m.periods_of(2026, "quarter"))
    return covenant, [m.Registration("minh", "Minh")]


def whole_contents(year):
    """Return two contents of 100 points, of which Minh has only the first in the second quarter."""
    ended, begun = ({"valid": dates} if year is by_date else {} for dates in DATES)
    return [
        m.Content("I", "Công chức", 100, [m.Criterion("3", "Đạo đức", 100, graded=1, **begun)]),
        m.Content("II", "Lãnh đạo", 100, [m.Criterion("2", "Điều hành", 100, graded=1, **ended)]),
    ]


def alternatives(year, second_title, points=70):
    """Return Conduct, and two criteria of which Minh has only the second in the second quarter."""
    first, second = ({"valid": dates} if year is by_date else {} for dates in DATES)
    return [
        m.Criterion("1", "Đạo đức", 30, graded=1),
        m.Criterion("2", "Điều hành", 70, graded=1, **first),
        m.Criterion("3", second_title, points, graded=1, **second),
    ]


@pytest.fixture(params=[by_post, by_date])
def year(request):
    return request.param


@pytest.fixture
def read(year, tmp_path):
    def read_table(criteria, *rows, first=CONDUCT):
        """Return Minh's total, and the codes of the warnings about his table."""
        covenant, people = year(criteria)
        period = "q2" if year is by_date else None
        caption = [("Họ và tên: Minh",), *([("Kỳ: Quý 2",)] if period else [])]
        (tmp_path / "phieu.csv").write_bytes(as_csv([*caption, HEAD, first, *rows]))
        bloc = cr.load(covenant, registrations=people, reports=tmp_path)
        codes = [warning.code for warning in bloc.warnings if warning.code.startswith("W9")]
        return cr.score(bloc, period=period)["minh"].total, codes

    return read_table


@pytest.mark.parametrize("cell", ["", "Không áp dụng"])
def test_a_row_that_does_not_apply_may_be_empty_or_say_so(year, read, cell):
    rows = [("2", "Điều hành", 70, cell), ("3", "Chuyên môn", 70, 60)]
    assert read(alternatives(year, "Chuyên môn"), *rows) == (28 + 60, [])


def test_the_written_total_is_checked_without_that_row(year, read):
    rows = [("2", "Điều hành", 70, ""), ("3", "Chuyên môn", 70, 60), ("", "Tổng cộng", 100, 98)]
    with pytest.raises(cr.CovenantError, match="E938"):
        read(alternatives(year, "Chuyên môn"), *rows)


def test_the_parts_of_a_heading_make_up_its_standard_without_that_row(year, read):
    conduct, *others = alternatives(year, "Chuyên môn")
    criteria = [conduct, m.Criterion("II", "Nhiệm vụ", 70, criteria=others)]
    rows = [("II", "Nhiệm vụ", 70, ""), ("2", "Điều hành", 70, ""), ("3", "Chuyên môn", 70, 60)]
    assert read(criteria, *rows) == (28 + 60, [])


def test_a_title_of_two_criteria_means_the_one_that_applies(year, read):
    criteria = alternatives(year, "Điều hành")
    row = ("2", "Điều hành", 70, 60)
    assert read(criteria, row) == (28 + 60, [])
    with undoing(["scores-go-to-the-criterion-that-applies"]):
        assert read(criteria, row) == (None, ["W956"])


def test_the_printed_standard_is_held_against_the_criterion_that_applies(year, read):
    rest = {"valid": DATES[1]} if year is by_date else {}
    criteria = [*alternatives(year, "Điều hành", 50), m.Criterion("4", "Học tập", 20, graded=1, **rest)]
    learning = ("3", "Học tập", 20, 15)
    assert read(criteria, ("2", "Điều hành", 50, 45), learning) == (28 + 45 + 15, [])
    with pytest.raises(cr.CovenantError, match="E949"):
        read(criteria, ("2", "Điều hành", 70, 45), learning)


def test_the_total_under_a_content_that_does_not_apply_is_that_of_the_table(year, read):
    own = ("1", "Đạo đức", 100, 90)
    others = [("II", "Lãnh đạo", 100, ""), ("2", "Điều hành", 100, "")]
    assert read(whole_contents(year), *others, ("", "Tổng cộng", 100, 90), first=own) == (90, [])
    with pytest.raises(cr.CovenantError, match=r"E938.* add up to 90"):
        read(whole_contents(year), *others, ("", "Tổng cộng", 100, 80), first=own)


def test_a_content_that_does_not_apply_may_say_so(year, read):
    others = [("II", "Lãnh đạo", 100, "Không áp dụng"), ("2", "Điều hành", 100, "")]
    assert read(whole_contents(year), *others, first=("1", "Đạo đức", 100, 90)) == (90, [])


def test_neither_of_two_rows_with_one_title_is_taken_for_a_third_criterion(tmp_path):
    criteria = [m.Criterion(number, "Nhiệm vụ", 70, graded=1) for number in "123"]
    covenant = cr.covenant_of("Staff", criteria, posts={"leader": ["1"], "deputy": ["2"], "clerk": ["3"]})
    rows = [("Họ và tên: Minh",), HEAD, ("1", "Nhiệm vụ", 70, 10), ("2", "Nhiệm vụ", 70, 60)]
    (tmp_path / "phieu.csv").write_bytes(as_csv(rows))
    bloc = cr.load(covenant, registrations=[m.Registration("minh", "Minh", post="clerk")], reports=tmp_path)
    assert "W956" in [warning.code for warning in bloc.warnings]
    assert cr.score(bloc)["minh"].total is None
