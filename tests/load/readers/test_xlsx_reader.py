"""An ordinary workbook is read rightly without the imports that take long: openpyxl, and the reader of forms."""

from unittest.mock import patch

import openpyxl
import pytest
from openpyxl.styles.numbers import BUILTIN_FORMATS
from openpyxl.utils import get_column_letter
from tests.support.imports import loaded_by

import covenant_rules as cr
from covenant_rules._load.forms.filled_forms import COLUMN_NAME_PREFIX, MAX_ROWS_ABOVE, PASSPORT_TITLE
from covenant_rules._load.readers import ooxml
from covenant_rules._load.readers.format_codes import parse_format
from covenant_rules._load.readers.ooxml import read_package
from covenant_rules._load.readers.xlsx_reader import Workbook, _area, _column_number
from covenant_rules._load.readers.xlsx_styles import Styles
from covenant_rules._load.report_files import _has_mark_of_form
from covenant_rules._load.tabular.grid import Grid


def test_columns_have_the_numbers_that_openpyxl_gives_them():
    numbers = range(1, 16_385)
    assert [_column_number(get_column_letter(number)) for number in numbers] == list(numbers)


@pytest.mark.parametrize(
    ("reference", "area"),
    [("B2:AC15", (2, 2, 15, 29)), ("$B$2:$C$5", (2, 2, 5, 3)), ("C7", (7, 3, 7, 3)), ("B:C", (1, 2, 1_048_576, 3))],
)
def test_areas(reference, area):
    assert _area(reference) == area


def test_built_in_formats_mean_what_openpyxl_says(tmp_path):
    codes = [code for number, code in BUILTIN_FORMATS.items() if number != 44]  # which it has without semicolons
    book = openpyxl.Workbook()
    for row, code in enumerate(codes, 1):
        book.active.cell(row, 1, 1).number_format = code
    book.save(tmp_path / "in.xlsx")

    data = (tmp_path / "in.xlsx").read_bytes()
    styles = read_package(data, "in.xlsx", lambda package: Styles.read(package, "xl/styles.xml"))

    assert [style.number_format for style in styles.cells.values()] == list(map(parse_format, codes))


@pytest.mark.slow
def test_a_workbook_without_dates_is_read_without_openpyxl(tmp_path):
    book = openpyxl.Workbook()
    book.active.append(["BẢNG SỐ LIỆU", None, 95.5])
    book.active.merge_cells("A1:B1")
    book.save(tmp_path / "in.xlsx")

    importing = "from covenant_rules._load.readers.xlsx_reader import read_workbook"
    loaded = loaded_by(f"{importing}; read_workbook(open({str(tmp_path / 'in.xlsx')!r}, 'rb').read(), 'in.xlsx')")

    assert "openpyxl" not in loaded


@pytest.mark.parametrize("mark", [PASSPORT_TITLE, f"{COLUMN_NAME_PREFIX}value"])
def test_the_quick_look_for_a_form_sees_as_far_as_its_reader(mark):
    titles = {row: ["Biểu 1"] for row in range(1, MAX_ROWS_ABOVE)}
    assert _has_mark_of_form(Grid("in.xlsx", titles | {MAX_ROWS_ABOVE: [None, mark]}))
    assert not _has_mark_of_form(Grid("in.xlsx", titles))


def read_rows(tmp_path, last_row):
    """Return the filled rows of a worksheet that has three of them, and *last_row* in the last row that Excel has."""
    book = openpyxl.Workbook()
    for number in range(3):
        book.active.append([number])
    book.active.cell(1_048_576, 2, last_row).number_format = "0.0"
    book.save(tmp_path / "in.xlsx")
    (grid,) = read_package((tmp_path / "in.xlsx").read_bytes(), "in.xlsx", lambda package: [*Workbook(package).grids()])
    return list(grid.values)


@pytest.mark.parametrize(("last_row", "most_cells", "code", "rows_read"), [(5, 99, "E904", 1), (None, 2, "E611", 0)])
def test_a_worksheet_past_a_limit_is_refused_before_its_rows_are_read(
    tmp_path, monkeypatch, last_row, most_cells, code, rows_read
):
    monkeypatch.setattr(ooxml, "MAX_CELLS", most_cells)
    with patch.object(Workbook, "_row", autospec=True, side_effect=Workbook._row) as read_row:
        with pytest.raises(cr.CovenantError, match=code):
            read_rows(tmp_path, last_row)
        assert read_row.call_count == rows_read


@pytest.mark.parametrize("last_row", [None, ""])
def test_a_last_row_that_is_only_formatted_is_no_fault(tmp_path, last_row):
    assert read_rows(tmp_path, last_row) == [1, 2, 3]
