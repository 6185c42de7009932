"""A `Decimal` such as `1e999999999` is short in a request, and is refused before its digits are written out."""

from decimal import Decimal
from typing import Annotated

import pytest
from attrs import evolve

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._load.tabular.found_table import MANY_ROWS
from covenant_rules.plugin import Number, Points, Quantity, Sector

FILES = m.Criterion("files", "Files", 60, rule="core.achievement", with_={"target": 100})
LEVEL = m.Criterion("level", "Level", 40, rule="core.levels", with_={"levels": {"1": 0, "2": 40}})
COVENANT = cr.covenant_of("Covenant", [FILES, LEVEL])
ROW = {"unit": "an", "files": 50, "level": 2}
Count = Annotated[Number, Quantity("count", low=0, high=9)]


# These are just beyond the limit, so that a missing guard fails the test and does not hang it.
@pytest.fixture(params=["1e5000", "-1e-5000", "120." + "37" * 2500], ids=["large", "tiny", "long"])
def huge(request):
    return Decimal(request.param)


def error_paths(covenant, **parts):
    return [problem.span.path for problem in cr.check(covenant, **parts) if problem.severity == "error"]


@pytest.mark.parametrize("key", ["files", "level", "agreed:files"])
def test_a_figure_is_refused_at_its_row(huge, key):
    assert error_paths(COVENANT, reports=[ROW, ROW | {"unit": "hoa", key: huge, "note": "x"}]) == [f"[1].{key}"]


@pytest.mark.parametrize("text", ["1e5000", "1e-5000", "1e200", "NaN", "sNaN", "Infinity"])
def test_a_list_that_is_read_by_columns_refuses_it_at_its_row(text):
    rows = [ROW | {"unit": f"u{number}", "files": Decimal(50)} for number in range(MANY_ROWS + 1)]
    rows[7]["files"] = Decimal(text)

    assert error_paths(COVENANT, reports=rows) == ["[7].files"]


@pytest.mark.parametrize("text", ["NaN", "sNaN", "-Infinity"])
def test_a_level_that_is_no_number_is_refused_at_its_row(text):
    assert error_paths(COVENANT, reports=[ROW | {"level": Decimal(text)}]) == ["[0].level"]


@pytest.mark.parametrize("key", ["files", "level"])
def test_one_report_is_refused(huge, key):
    with pytest.raises(cr.CovenantError):
        cr.evaluate(COVENANT, {key: huge})


def test_a_frame_names_the_cell(huge):
    scores = cr.score(cr.load(COVENANT), {"unit": ["an", "hoa"], "files": [Decimal(5), huge], "level": [1, 2]})

    assert [(cell.row, cell.column) for cell in scores.bad] == [(2, "files")]


def test_a_covenant_names_the_place(huge):
    for changes, path in (({"points": huge}, "points"), ({"with_": {"target": huge}}, "with.target")):
        covenant = cr.covenant_of("Covenant", [m.Content("1", "Tasks", 60, [evolve(FILES, **changes)])])

        assert error_paths(covenant) == [f"contents[0].criteria[0].{path}"]


def test_a_whole_number_that_python_cannot_print_is_refused_alike():
    huge = 10**5000
    for key in ("files", "level"):
        test_a_figure_is_refused_at_its_row(huge, key)
        test_one_report_is_refused(huge, key)
    test_a_figure_is_refused_at_its_row(huge, "agreed:files")
    test_a_covenant_names_the_place(huge)
    test_a_frame_names_the_cell(huge)


def test_points_and_limits_do_not_compute_with_it(huge):
    points = cr.evaluate(COVENANT, {"files": 50, "level": 2}).range

    for use in (lambda: points + huge, lambda: Quantity("count", high=huge)):
        with pytest.raises(cr.CovenantError, match="E151"):
            use()


def test_a_rule_cannot_hold_it(huge):
    @Sector("office", vi="Văn phòng", en="Office").rule(vi="Đạt", en="Met")
    def met(done: Count, /, *, points: Points) -> Points:
        return points if done > huge else 0

    with pytest.raises(cr.CovenantError, match="E151"):
        cr.load(cr.covenant_of("Covenant", [m.Criterion("1", "Done", 10, rule=met)]))


@pytest.mark.parametrize(("text", "total"), [("1E+2", 100), ("0E-18", 40), ("0E-5000", 40), ("66." + "6" * 1000, 80)])
def test_the_decimals_of_a_database_are_read(text, total):
    assert cr.score(cr.load(COVENANT, reports=[ROW | {"files": Decimal(text)}]))["an"].decimal == total
