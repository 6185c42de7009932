"""A long workbook gives the same as columns as unit by unit: scores, types, refused cells, messages and places.

A fault in the shortcut may only make it fall back, so each test also says which way must be taken.
"""

import re
from datetime import date
from fractions import Fraction
from random import Random
from typing import get_args
from unicodedata import normalize

import polars as pl
import pytest
from attrs import evolve
from tests.frames.long_workbooks import (
    COVENANT,
    FOOT,
    LABELS,
    MEASURES,
    QUICK,
    SLOW,
    TITLES,
    UNITS,
    Cell,
    bloc,
    clean_rows,
    rewrite,
    way_taken,
    write,
)
from tests.properties import named_figures
from tests.properties.effort import examples
from tests.support.shortcuts import replaced, shortcuts_at_once
from tests.support.years import load_without_lints, year_of

import covenant_rules as cr
from covenant_rules._common.progress import reporting_progress_to
from covenant_rules._testing.years.drawing import Feature

pytestmark = pytest.mark.bulk

LATE = 20  # the row of a slip
# What changes in a unit's row, and still leaves the workbook in columns.
PROVEN = [
    {"rate": None},
    {"rate": " "},
    {"rate": Cell(0.95)},
    {"rate": 0.005},
    {"rate": Cell(95.5)},
    {"rate": 1.5},
    {"rate": 2 / 3},
    {"rate": 0.00666},
    {"rate": 1.0004},
    {"rate": 1.5004},
    {"rate": -0.0001},
    {"rate": Cell(2 / 3, '"Đạt" 0.0%')},
    {"budget": Cell(2 / 3, "0.000%")},
    {"budget": Cell(-1000 / 3, "0.000")},
    {"budget": Cell(1000 / 3, '0.000 "tỷ"')},
    {"budget": Cell(10**7 / 3, '0.000,," triệu"')},
    {"rate": Cell(500 / 7, "0.0")},
    {"rate": Cell(71.25, "0.0")},
    {"rate": Cell(71.25)},
    {"rate": "95,5"},
    {"rate": "96.5 %"},
    {"rate": Cell("#DIV/0!", formula="=1/0")},
    {"rate": Cell(0.5, "0.0%", formula='=IF(1<2,0.5,"a&b")')},
    {"solved": Cell(4, formula="=2+2")},
    {"solved": Cell(1, "0%")},
    {"solved": Cell(2.5, "0")},
    {"solved": Cell(9000, "0.00")},
    {"solved": Cell(3, '0 "vụ"')},
    {"solved": Cell(0, '0;-0;"-"')},
    {"solved": Cell(3, '0 "đ"')},
    {"budget": Cell(7, '[>5]0 "tỷ";0')},
    {"solved": -1},
    {"solved": True},
    {"solved": " 3 "},
    {"solved": "chưa  có "},
    {"solved": Cell(date(2026, 3, 5), "dd/mm/yyyy")},
    {"cases": 10**15},
    {"cases": Cell(0.5, "h:mm")},
    {"cases": "-"},
    {"budget": Cell(2.125)},
    {"budget": Cell(2.5, "0.000")},
    {"budget": Cell(1000 / 3, "0.000")},
    {"budget": 9_000_000},
    {"budget": "1.250.000"},
    {"budget": "1,5 tỷ"},
    {"budget": Cell(1500, '#,##0 "₫"')},
    {"budget": Cell(1.5, '0.0 "tỷ"')},
    {"budget": Cell(1_500_000, '0.0,," triệu"')},
    {"level": Cell(1.1, "0.00")},
    {"level": Cell(1.1)},
    {"level": 2},
    {"level": "a"},
    {"sent": Cell(46086)},
    {"sent": "05/03/2026"},
    {"hidden": True},
    {"number": None},
    {"note": "đã trừ 5 tỷ đồng", "phone": "0912 345 678", "clerk": "Lan"},
    dict.fromkeys(MEASURES),
]
# The same for names, where no unit is registered.
PROVEN_NAMES = [
    {"unit": normalize("NFD", " Xã  Mỹ Đức\u200b")},
    {"unit": "3. Xã Mới"},
    {"unit": "Tổng hợp"},
    {"unit": "Trường"},
    {"unit": "Xã An\nBình"},
    {"unit": Cell(1.1, "0.00")},
    {"unit": Cell(7, '"Thôn" 0')},
    {"unit": "Xã Tân Hoà 2"},  # which another bloc has too
    {"bloc": "CỤM  1"},
    {"bloc": 3},
]
UNPROVEN = [
    {"budget": "2.500"},
    {"solved": Cell(2.125)},
    {"solved": Cell(5, '0"000"')},
    {"solved": Cell(3, is_struck=True)},
    {"solved": Cell(3, ";;;")},
    {"solved": Cell(0, formula="=2+2")},
    {"solved": 3, "merge": ("solved", 1, 2)},
    {"sent": "03/25/2026"},
    {"phone": "03/25/2026"},
    {"phone": "tính bằng tỷ đồng"},
    {"clerk": 5},
    {"unlabelled": "xem lại"},
    {"unlabelled": " "},
    {"unit": None},
    {"unit": Cell("#N/A", formula="=NA()")},
    {"bloc": None},
]
# Rows between the units.
SKIPPED_ROWS = [
    {},
    {"hidden": True},
    {"hidden": True, "rate": " "},
    {"number": "II", "unit": "Các xã miền núi", "cases": 5000},
    {"number": "Cộng cụm", "cases": 900, "merge": ("number", 1, 3)},
    {"unit": "Cộng", "solved": Cell("#REF!", formula="=A1"), "rate": 2 / 3},
    {"unit": "Cụm miền biển"},
]


def office_book(folder, rows, **options):
    return write(folder / "in.xlsx", [*TITLES, LABELS, *rows, *FOOT], **options)


def with_slip(slip):
    rows = clean_rows(Random(0))
    rows[LATE] |= slip
    return rows


def test_a_clean_workbook_gets_its_true_totals_as_columns(tmp_path):
    rows = clean_rows(Random(0))
    path = office_book(tmp_path, rows)

    assert way_taken(bloc(), path) == QUICK
    for row, total in zip(rows, pl.read_parquet(tmp_path / "out.parquet")["total"], strict=True):
        shares = Fraction(row["solved"], row["cases"]) + Fraction(str(row["rate"]))
        shares += min(1, Fraction(str(row["budget"])) / 9000)
        assert abs(Fraction(total) - 5 * shares - {"A": 5, "B": 4}[row["level"]]) <= Fraction(1, 200)


@pytest.mark.parametrize(
    ("slip", "way"),
    [*((slip, QUICK) for slip in PROVEN + PROVEN_NAMES), *((slip, SLOW) for slip in UNPROVEN)],
    ids=ascii,
)
def test_a_cell_becomes_a_text_that_reads_alike_or_the_workbook_falls_back(slip, way, tmp_path):
    path = office_book(tmp_path, with_slip(slip))
    assert way_taken(bloc(), path) == way
    if (tmp_path / "bad.csv").exists():  # only a strict run shows an error's place and help
        assert way_taken(bloc(), path, strict=True) == way


@pytest.mark.parametrize(
    ("added", "way"),
    [
        *(([row], QUICK) for row in SKIPPED_ROWS),
        ([LABELS], SLOW),
        ([LABELS | {"unit": "Tên đơn vị", "solved": LABELS["cases"], "cases": LABELS["solved"]}], SLOW),
        ([{"number": 31, "unit": "XÃ TÂN HOÀ 19", "bloc": "Cụm 3", "rate": 0.9}], SLOW),
        ([{"number": 31, "unit": "Lê Văn Tám", "bloc": "Cụm 3", "rate": 0.9}], SLOW),
        ([{"unit": "Xã Tân Hòa 12"}], SLOW),
        ([{"unit": "Người lập biểu"}], SLOW),
        (
            [
                {"number": 31, "unit": "Xã Mỹ An", "bloc": "Cụm 3", "rate": 0.9},
                {"number": 32, "unit": "UBND xã Mỹ An", "bloc": "Cụm 3", "rate": 1.9, "cases": 5},
            ],
            SLOW,
        ),
    ],
    ids=ascii,
)
def test_rows_between_the_units(added, way, tmp_path):
    rows = clean_rows(Random(0))
    rows[LATE:LATE] = added
    assert way_taken(bloc(), office_book(tmp_path, rows)) == way


@pytest.mark.parametrize(
    ("title", "sheets", "way"),
    [
        ("BẢNG CHẤM ĐIỂM THI ĐUA", {}, QUICK),
        ("ĐVT: triệu đồng", {}, QUICK),
        ("ĐVT: tỷ đồng", {}, SLOW),
        (Cell("Bản nháp", is_struck=True), {}, SLOW),
        ("Biểu 1", {"Hướng dẫn": [[1, "Nhập số liệu", 2026]]}, QUICK),
        ("Biểu 1", {"Bổ sung": [["Đơn vị", "Khối", "Tỷ lệ hài lòng"], ["Xã Mới", "Cụm 1", 99]]}, SLOW),
        ("Biểu 1", {"covenant-rules": [["covenant-rules form"], ["version", "2"]]}, SLOW),
    ],
    ids=ascii,
)
def test_what_stands_around_the_table(title, sheets, way, tmp_path):
    rows = [{"first": title}, LABELS | {"budget": "Thu ngân sách"}, *clean_rows(Random(0))]
    assert way_taken(bloc(), write(tmp_path / "in.xlsx", rows, sheets=sheets)) == way


@pytest.mark.parametrize(
    ("place", "row", "way"),
    [
        (LATE, {"unit": "Cụm miền biển"}, QUICK),
        (3, {"unit": "Các xã miền núi", "merge": ("unit", 1, 3)}, QUICK),
        (LATE, {"unit": "Các xã miền núi", "merge": ("unit", 1, 3)}, SLOW),
        (LATE, {"bloc": "Khối Trường học", "unit": "Trường Phong Châu", "rate": 0.9, "cases": 60}, QUICK),
        (UNITS, {"bloc": "Nơi nhận:", "unit": "Sở Nội vụ"}, QUICK),
    ],
    ids=ascii,
)
def test_headings_and_signatures_where_rows_have_no_numbers(place, row, way, tmp_path):
    rows = clean_rows(Random(0))
    rows.insert(place, row)
    assert way_taken(bloc(), write(tmp_path / "in.xlsx", [LABELS, *rows], ["bloc", "unit", *MEASURES])) == way


def test_texts_that_stand_in_their_cells_are_read_as_columns(tmp_path):
    """Some programs share no texts between cells, so a column of names then has no stored value at all."""
    path = office_book(tmp_path, clean_rows(Random(0)), constant_memory=True)
    assert way_taken(bloc(), path) == QUICK


@pytest.mark.parametrize("cell", [Cell(1500, "$#,##0"), Cell(10_000 / 3, "$0.000")], ids=ascii)
def test_a_foreign_currency_before_the_digits_is_refused(cell, tmp_path):
    path = office_book(tmp_path, with_slip({"budget": cell}))

    assert way_taken(bloc(), path) == SLOW
    with shortcuts_at_once(), pytest.raises(cr.CovenantError, match="E532"):
        cr.batch(bloc(), path, tmp_path / "out.csv", strict=True)


def test_every_hidden_row_is_counted(tmp_path):
    rows = [row | {"hidden": number >= LATE} for number, row in enumerate(clean_rows(Random(0)))]
    assert way_taken(bloc(), office_book(tmp_path, rows)) == QUICK


def test_a_doubtful_total_is_not_compared_with_a_few_rows_alone(tmp_path):
    """A table too large to compare takes `Tổng hợp` at its word, and so skips it."""
    rows = [*clean_rows(Random(0)), {"number": 31, "unit": "Tổng hợp", "bloc": "Cụm 4", "cases": 7}]
    limits = ["_load.tabular.doubtful_units.MAX_COMPARED_ROWS", "_frames.reading.oddities.MAX_COMPARED_ROWS"]
    with replaced(dict.fromkeys([*limits, "_frames.reading.oddities.MAX_ODD_ROWS"], UNITS)):
        assert way_taken(bloc(), office_book(tmp_path, rows)) == SLOW


@pytest.mark.parametrize(
    ("name", "way"), [("u20", QUICK), ("xã tân hoà 20", QUICK), ("Xã Tân Hòaa 20", SLOW), ("Xã Tân Hòa 19", SLOW)]
)
def test_names_beside_registrations(name, way, tmp_path):
    path = office_book(tmp_path, with_slip({"unit": name}))
    assert way_taken(bloc(is_registered=True), path, strict=True) == way


def test_a_worksheet_that_is_named_for_a_stage_falls_back(tmp_path):
    assert way_taken(bloc(), office_book(tmp_path, clean_rows(Random(0)), sheet_name="Tự chấm")) == SLOW


def test_a_correcting_stage_without_its_original_is_placed_as_in_a_folder(tmp_path):
    year = cr.load(COVENANT | {"corrects": {"final": "self"}})
    assert way_taken(year, office_book(tmp_path, clean_rows(Random(0)))) == SLOW


@pytest.mark.parametrize(
    ("name", "way"),
    [("note", SLOW), ("stage", SLOW), ("value", SLOW), ("measure", SLOW), ("period", QUICK), ("name", QUICK)],
)
def test_a_measure_may_have_the_id_of_another_column(name, way, tmp_path):
    measures = {name if key == "sent" else key: measure for key, measure in MEASURES.items()}
    year = cr.load(COVENANT | {"measures": measures})
    assert way_taken(year, office_book(tmp_path, with_slip({"sent": "sai"}))) == way


def late(old, new):
    """Return a change of the XML that replaces the first match of *old* from line 25 on."""

    def change(xml):
        start = xml.index('<row r="25"')
        return xml[:start] + re.sub(old, new, xml[start:], count=1)

    return change


CELL = '<c r="D25"[^/]*/v></c>'
XML = {
    "line breaks between rows": (lambda xml: re.sub("(<row [^>]*>|</row>|<sheetData>)", "\\1\n", xml), QUICK),
    "single quotes in the declaration": (lambda xml: xml.replace('"', "'", 6), QUICK),
    "a byte order mark": (lambda xml: "\ufeff" + xml, QUICK),
    "numbers as floats": (late(CELL, '<c r="D25" t="n"><v>7.0E0</v></c>'), QUICK),
    "an inline text": (late(CELL, '<c r="D25" t="inlineStr"><is><t>&#55;</t></is></c>'), QUICK),
    "a shared formula": (late(CELL, '<c r="D25"><f t="shared" si="0"/><v>7</v></c>'), QUICK),
    "cells out of order": (late(f"({CELL})(.*?)</row>", r"\2\1</row>"), QUICK),
    "an empty row": (late("</sheetData>", '<row r="99" ht="9"/></sheetData>'), QUICK),
    "a coloured cell far right": (late("</row>", '<c r="AMJ25" s="1"/></row>'), QUICK),
    "an empty cell after a filled one": (late(CELL, r'\g<0><c r="D25" s="1"/>'), QUICK),
    "an empty cell of another row": (late("</row>", '<c r="Z26" s="1"/></row>'), SLOW),
    "an empty cell without a reference": (late(CELL, r'\g<0><c s="1"/>'), SLOW),
    "a cell without a reference": (late('<c r="D25"', "<c"), SLOW),
    "a cell of another row": (late('<c r="D25"', '<c r="D26"'), SLOW),
    "a cell twice": (late(CELL, r'\g<0><c r="D25"><v>7</v></c>'), SLOW),
    "a cell twice in small letters": (late(CELL, r'\g<0><c r="d25"><v>7</v></c>'), SLOW),
    "a cell in a comment": (late(CELL, r"<!--\g<0>-->"), SLOW),
    "a row in a comment": (late("<row.*?</row>", r"<!--\g<0>-->"), SLOW),
    "a row without a number": (late('<row r="25"', "<row"), SLOW),
    "a row twice": (late("<row.*?</row>", r"\g<0>\g<0>"), SLOW),
    "rows out of order": (late("(<row.*?</row>)(<row.*?</row>)", r"\2\1"), SLOW),
    "a row after the others": (late("</sheetData>", r'\g<0><row><c t="str"><v>5</v></c></row>'), SLOW),
    "an open row": (late("</row>", ""), SLOW),
    "an open cell": (late("</c>", ""), SLOW),
    "an attribute twice": (late('<row r="25"', r'\g<0> ht="9" ht="9"'), SLOW),
    "an unknown entity": (late(CELL, '<c r="D25"><f>&a;</f><v>7</v></c>'), SLOW),
    "a number that is none": (late(CELL, '<c r="D25"><v>7x</v></c>'), SLOW),
    "a row beyond the limit": (late("</sheetData>", r'<row r="1048576"><c r="A1048576"><v>1</v></c></row>\g<0>'), SLOW),
    "a column beyond the limit": (late("</row>", r'<c r="XFD25"><v>1</v></c></row>'), SLOW),
    "another encoding": (lambda xml: xml.replace("UTF-8", "ISO-8859-1"), SLOW),
}


@pytest.mark.parametrize("name", XML)
def test_only_usual_xml_is_cut_into_columns(name, tmp_path):
    change, way = XML[name]
    assert way_taken(bloc(), rewrite(office_book(tmp_path, clean_rows(Random(0))), change)) == way


@pytest.mark.parametrize("limit", ["xlsx_reader.MAX_CELLS", "ooxml.MAX_ELEMENTS"])
def test_the_limits_count_the_rows_that_the_reader_does_not_see(limit, tmp_path):
    rows = [row | {"unit": f"Xã {number}"} for number, row in enumerate(clean_rows(Random(0)) * 30)]
    path = write(tmp_path / "in.xlsx", [LABELS, *rows], constant_memory=True)
    with replaced({f"_load.readers.{limit}": {"xlsx_reader.MAX_CELLS": 8000}.get(limit, 18_000)}):
        assert way_taken(bloc(), path) == SLOW
    assert not (tmp_path / "out.parquet").exists()


def test_the_progress_follows_the_filled_columns(tmp_path):
    loops = []
    rows = with_slip({"clerk": "Lan"})
    path = rewrite(office_book(tmp_path, rows), XML["a coloured cell far right"][0])
    with shortcuts_at_once(), reporting_progress_to(lambda items, *loop: loops.append(loop) or items):
        cr.batch(bloc(), path, tmp_path / "out.csv")
    assert ("file", len(LABELS) - 1) in loops


# The formats that an office may give a whole column. Some get a warning in each cell, or have it refused.
AMOUNT_FORMATS = ["General", "0.0", "#,##0.00", "0.000", r"_-* #,##0\ _₫_-;\-* #,##0\ _₫_-", '#,##0 "đ"', '0 "vụ"']
COLUMN_FORMATS = {
    "solved": AMOUNT_FORMATS,
    "cases": AMOUNT_FORMATS,
    "budget": [*AMOUNT_FORMATS, "#,##0.00 [$₫-42A]", '0.00 "triệu"'],
    "rate": ["0%", "0.0%", "0.00%", "0.000%"],
}


def with_drawn_formats(dice, rows):
    codes = {name: dice.choice(choices) for name, choices in COLUMN_FORMATS.items() if dice.random() < 0.6}
    return [row | {name: Cell(row[name], code) for name, code in codes.items()} for row in rows]


def drawn_book(dice, folder, *, is_registered):
    """Write a table with proven slips in any layout, and perhaps one that is not; return its way."""
    rows = with_drawn_formats(dice, clean_rows(dice))
    slipping = dice.sample([row for number, row in enumerate(rows) if number % 6], 7)  # none begins a bloc
    slips = dice.sample(PROVEN, 5) + ([] if is_registered else dice.sample(PROVEN_NAMES[:-3], 1))
    is_proven = dice.random() < 0.8
    for row, slip in zip(slipping, slips + ([] if is_proven else [dice.choice(UNPROVEN[:7])]), strict=False):
        row.update(slip)
    if dice.random() < 0.3:
        for first in range(0, UNITS, 6):
            rows[first]["merge"] = ("bloc", 6, 1)
            for row in rows[first + 1 : first + 6]:
                row["bloc"] = None
    for first in sorted(dice.sample(range(6, UNITS, 6), 2), reverse=True):
        rows.insert(first, dice.choice(SKIPPED_ROWS[:4]))
    left_out = {name for name in ("bloc", "note", "phone", "clerk") if dice.random() < 0.3}
    header = LABELS | ({name: name for name in ("unit", "bloc", *MEASURES)} if dice.random() < 0.3 else {})
    around = dice.choice([([], []), (TITLES, FOOT)])
    columns = [name for name in LABELS if name not in left_out]
    write(folder / "in.xlsx", [*around[0], header, *rows, *around[1]], columns)
    return QUICK if is_proven else SLOW


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(examples(150)))
def test_a_drawn_workbook_is_the_same_in_both_ways(seed, tmp_path):
    dice = Random(seed)
    is_registered = dice.random() < 0.3
    way = drawn_book(dice, tmp_path, is_registered=is_registered)
    options = dice.choice([{}, {"decimals": 2}, {"ledger": True}, {"strict": True}])
    assert way_taken(bloc(is_registered=is_registered), tmp_path / "in.xlsx", **options) == way


def write_year(year, path):
    """Write the final figures of a loaded year, with a row for each unit, as a spreadsheet holds them."""
    rows = []
    for unit, report in year.at("final").items():
        row = {"unit": unit}
        for key, value in report.values.items():
            figure = named_figures.as_a_program_has(value, year.covenant.measures[key.partition("@")[0]].quantity)
            code = "dd/mm/yyyy" if isinstance(figure, date) else "General"
            row[key] = Cell(figure if isinstance(figure, str | bool | date) else float(value), code)
        rows.append(row)
    columns = list(dict.fromkeys(name for row in rows for name in row))
    return write(path, [{name: Cell(name) for name in columns}, *rows], columns)


@pytest.mark.slow
@pytest.mark.parametrize("feature", [None, *get_args(Feature)])
def test_a_drawn_year_is_the_same_in_both_ways(feature, tmp_path):
    ways = []
    for seed in range(6):
        drawn = year_of(seed, units=6, complete=seed % 2 == 0, without=set(get_args(Feature)) - {feature})
        year = load_without_lints(drawn)
        ways.append(way_taken(evolve(year, reports=()), write_year(year, tmp_path / "in.xlsx"), ledger=True))
    assert QUICK in ways


def test_a_signer_who_is_a_unit_is_seen_in_a_merged_cell(tmp_path):
    signer = {"number": f"Xã Tân Hòa {LATE}", "merge": ("number", 1, 3)}
    path = write(tmp_path / "in.xlsx", [LABELS, *clean_rows(Random(0)), {}, signer])
    assert way_taken(bloc(), path) == SLOW


@pytest.mark.parametrize(("above", "blank"), [([{"unit": "Toàn tỉnh", "budget": 9000}], None), ([], "-")])
def test_a_stray_unit_of_money_is_refused_although_the_first_amounts_come_late(above, blank, tmp_path):
    rows = [row | {"budget": blank} if number < LATE else row for number, row in enumerate(clean_rows(Random(0)))]
    labels = LABELS | {"budget": "Thu ngân sách"}
    path = write(tmp_path / "in.xlsx", [labels, *above, *rows, {"first": "Ghi chú: số thu tính bằng tỷ đồng"}])

    assert way_taken(bloc(), path) == SLOW
    with pytest.raises(cr.CovenantError, match="E533"):
        cr.batch(bloc(), path, tmp_path / "out.csv")
