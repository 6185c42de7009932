"""Small workbooks as offices write them, scored as if they were long, and also unit by unit."""

import traceback
from datetime import date
from functools import cache
from typing import NamedTuple
from zipfile import ZipFile

import polars as pl
import xlsxwriter
from tests.frames.dirty_tables import AS_IF_LARGE
from tests.support.shortcuts import OFF, replaced, shortcuts_at_once

import covenant_rules as cr
from covenant_rules._frames import batch

QUICK, SLOW = "as columns", "unit by unit"
SWITCH = "_frames.workbooks.sheet_xml.FEWEST_ROWS"
UNITS = 30
HEAD_ROWS = 10  # so that all slips lie beyond the head
COUNT = {"unit": "count", "low": 0, "high": 100_000}
MEASURES = {
    "solved": {"title": "Số vụ đã giải quyết", **COUNT, "part_of": "cases"},
    "cases": {"title": "Số vụ thụ lý", **COUNT},
    "rate": {"title": "Tỷ lệ hài lòng", "unit": "percent", "low": 0, "high": 100, "decimals": 1},
    "budget": {"title": "Thu ngân sách (triệu đồng)", "unit": "money", "low": 0, "high": 10**7, "decimals": 3},
    "level": {"title": "Mức số hóa", "unit": "level", "names": ["1.1", "1.10", "B", "A"]},
    "sent": {"title": "Ngày gửi", "unit": "date", "low": "2026-01-01", "high": "2026-12-31"},
}
SOLVED = {"ratio": {"of": "solved", "to": "cases", "if_zero": 100}, "low": 0, "high": 100}
RULES = [
    {"rule": "core.percentage", "from": {"value": SOLVED}},
    {"rule": "core.percentage", "from": {"value": "rate"}},
    {"rule": "core.towards_target", "with": {"target": 9000, "better": "higher"}, "from": {"actual": "budget"}},
    {"rule": "core.levels", "with": {"levels": {"1.1": 0, "1.10": 2, "B": 4, "A": 5}}, "from": {"level": "level"}},
]
CRITERIA = [{"id": f"c{n}", "title": f"Tiêu chí {n}", "points": 5, **rule} for n, rule in enumerate(RULES)]
COVENANT = {
    "covenant": "books",
    "edition": "2026",
    "title": "Giao ước",
    "when_missing": "pending",
    "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
    "ranking": {"method": "dense", "precision": "exact", "ties": "shared"},
    "measures": MEASURES,
    "contents": [{"id": "k", "title": "Nội dung", "points": 20, "criteria": CRITERIA}],
}
LABELS = {
    "number": "STT",
    "unit": "Đơn vị",
    "bloc": "Khối",
    **{name: measure["title"] for name, measure in MEASURES.items()},
    "note": "Ghi chú",
    "phone": "Điện thoại",
    "clerk": "Người lập",
    "unlabelled": None,
}
FORMATS = {"cases": "#,##0", "rate": "0.0%", "budget": "#,##0.00", "sent": "dd/mm/yyyy"}
TITLES = [{"first": "ỦY BAN NHÂN DÂN TỈNH"}, {}, {"first": "BẢNG SỐ LIỆU NĂM 2026"}]
FOOT = [{"unit": "Tổng cộng", "budget": 2.125}, {}, {"unit": "Người lập biểu"}, {"unit": "Lê Văn Tám"}]


class Cell(NamedTuple):
    """A value in a format; with a *formula*, its saved result."""

    value: object
    code: str = "General"
    formula: str = ""
    is_struck: bool = False


@cache
def bloc(*, is_registered=False):
    units = [{"unit": f"u{number}", "title": f"Xã Tân Hòa {number}"} for number in range(UNITS)]
    return cr.load(COVENANT, registrations={"covenant": "books", "units": units} if is_registered else None)


def clean_rows(dice):
    return [
        {
            "number": number + 1,
            "unit": f"Xã Tân Hòa {number}",
            "bloc": f"Cụm {number // 6}",
            "solved": dice.randint(0, 50),
            "cases": dice.randint(50, 3000),
            "rate": dice.randint(900, 1000) / 1000,
            "budget": dice.randint(100_000, 1_200_000) / 100,
            "level": dice.choice("AB"),
            "sent": date(2026, 3, dice.randint(1, 28)),
        }
        for number in range(UNITS)
    ]


def write(path, rows, columns=tuple(LABELS), sheets=None, sheet_name="Số liệu", **options):
    """Write *rows* of cells by column. A row may be `hidden`, and `merge` a column with so many rows and columns."""
    with xlsxwriter.Workbook(path, options) as book:
        sheet = book.add_worksheet(sheet_name)
        style = cache(lambda code, is_struck: book.add_format({"num_format": code, "font_strikeout": is_struck}))
        places = {"first": 0} | {name: place for place, name in enumerate(columns)}
        for line, row in enumerate(rows):
            name, height, width = row.get("merge", (None, 1, 1))
            if name in places:
                sheet.merge_range(line, places[name], line + height - 1, places[name] + width - 1, None)
            if row.get("hidden"):
                sheet.set_row(line, options={"hidden": True})
            for name, value in row.items():
                if name not in places or value is None:
                    continue
                cell = value if isinstance(value, Cell) else Cell(value, FORMATS.get(name, "General"))
                if cell.formula:
                    sheet.write_formula(line, places[name], cell.formula, style(cell.code, False), cell.value)
                else:
                    sheet.write(line, places[name], cell.value, style(cell.code, cell.is_struck))
        for title, others in (sheets or {}).items():
            other = book.add_worksheet(title)
            for line, row in enumerate(others):
                other.write_row(line, 0, row)
    return path


def rewrite(path, change):
    """Replace the XML of the first worksheet by what *change* makes of it."""
    with ZipFile(path) as archive:
        parts = {name: archive.read(name) for name in archive.namelist()}
    xml = parts["xl/worksheets/sheet1.xml"].decode()
    assert change(xml) != xml
    parts["xl/worksheets/sheet1.xml"] = change(xml).encode()
    with ZipFile(path, "w") as archive:
        for name, data in parts.items():
            archive.writestr(name, data)
    return path


def _worded(problems):
    return [
        (problem.code, problem.span, problem.related, problem.suggestion, problem.message("vi"), problem.message("en"))
        for problem in problems
    ]


def _outcome(year, path, options):
    try:
        done = cr.batch(year, path, path.with_name("out.parquet"), bad=path.with_name("bad.csv"), **options)
    except cr.CovenantError as error:
        return {"errors": _worded(error.diagnostics)}
    scores = pl.read_parquet(done.out)
    return {
        "types": scores.schema,
        "scores": scores.rows(),
        "refused": done.bad and done.bad.read_text(encoding="utf-8").splitlines(),
        "warnings": _worded(done.warnings),
    }


def way_taken(year, path, **options):
    """Assert that `batch` gives the same with the shortcut and without it, and return which way it took with it."""
    lowered = AS_IF_LARGE | {"_frames.workbooks.sheet_xml.HEAD_ROWS": HEAD_ROWS}
    ways = []
    score_workbook = batch._score_workbook

    def watched(*arguments):
        try:
            outcome = score_workbook(*arguments)
        except Exception:
            if ways:
                traceback.print_exc()  # pytest then shows why it fell back
            ways.append(SLOW)
            raise
        ways.append(QUICK)
        return outcome

    with replaced({"_frames.batch._score_workbook": watched}):
        with replaced({SWITCH: OFF[SWITCH]}):
            ordinary = _outcome(year, path, options)
        assert ways == [SLOW]
        with shortcuts_at_once(), replaced(lowered):
            assert _outcome(year, path, options) == ordinary
    return ways[1]
