"""Two scoring tables as other offices draw them, and the parts that both kinds of file are built of."""

from __future__ import annotations

import csv
import io
from html import escape
from itertools import takewhile, zip_longest
from pathlib import Path

import xlsxwriter
from docx import Document
from docx.enum.section import WD_ORIENT
from openpyxl import Workbook
from tests.support import word

LANDSCAPE = [
    ("Số TT", "Nội dung thi đua", "Điểm tối đa", "Phương pháp chấm điểm", "", "Điểm tự chấm"),
    ("", "", "", "Mức độ thực hiện", "Điểm", ""),
    ("(1)", "(2)", "(3)", "(4)", "(5)", "(6)"),
    ("I", "Thực hiện nhiệm vụ chuyên môn", "60", "", "", ""),
    ("1", "Giải quyết hồ sơ đúng hạn", "30", "Đạt từ 95% trở lên", "30", ""),
    ("", "", "", "Từ 80% đến dưới 95%", "20,5", ""),
    ("", "", "", "Dưới 80%", "0", ""),
    ("2", "Thực hiện chế độ báo cáo", "20", "Mỗi báo cáo gửi chậm trừ 2 điểm; tổng điểm trừ không quá 10 điểm", "", ""),
    ("3", "Ban hành kế hoạch năm", "10", "Có ban hành", "10", ""),
    ("", "", "", "Không ban hành", "0", ""),
    ("II", "Xây dựng cơ quan", "40", "", "", ""),
    ("1", "Tham gia phong trào", "25", "Hội đồng chấm theo mức độ tham gia", "", ""),
    ("2", "Nếp sống văn minh công sở", "15", "", "", ""),
    ("Tổng cộng", "", "100", "", "", ""),
]  # fmt: skip
MERGED = [
    ((0, 3), (0, 4)),
    *(((0, c), (1, c)) for c in (0, 1, 2, 5)),
    ((4, 0), (6, 0)),
    ((4, 1), (6, 1)),
    ((4, 2), (6, 2)),
    ((13, 0), (13, 1)),
]


def landscape(path: Path) -> Path:
    """Write a landscape table with merged heads, after the table that stands above every official letter."""
    document = Document()
    document.sections[0].orientation = WD_ORIENT.LANDSCAPE
    letterhead = document.add_table(1, 2)
    letterhead.cell(0, 0).text, letterhead.cell(0, 1).text = ("UBND TỈNH", "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM")
    document.add_paragraph("BẢNG ĐIỂM THI ĐUA")
    table = document.add_table(len(LANDSCAPE), 6)
    for row, texts in enumerate(LANDSCAPE):
        for column, text in enumerate(texts):
            table.cell(row, column).text = text
    for first, last in MERGED:
        text = table.cell(*first).text
        table.cell(*first).merge(table.cell(*last)).text = text
    document.save(str(path))
    return path


SECTIONS = [
    ("BẢNG CHẤM ĐIỂM CỤM THI ĐUA",),
    ("STT", "Tiêu chí", "Điểm chuẩn", "Điểm cộng", "Điểm trừ", "Cách tính điểm"),
    ("A", "PHÁT TRIỂN KINH TẾ", "=SUM(C4:C5)"),
    (1, "Thu ngân sách", 20, 5, None, "Đạt 100%: 20 điểm\nTừ 90% đến dưới 100%: 15 điểm\nDưới 90%: 0 điểm\nCứ vượt 1% cộng 0,5 điểm, tối đa 5 điểm"),
    (2, "Giải ngân vốn đầu tư", 30, None, None, "Chấm điểm theo tỷ lệ giải ngân"),
    ("B", "VĂN HÓA, XÃ HỘI", 50),
    (1, "An ninh trật tự", 40, None, 4, "Mỗi vụ vi phạm trừ 1,5 điểm"),
    (2, "Gửi báo cáo. Mỗi báo cáo chậm trừ 0,25 điểm.", 10),
    ("C", "ĐIỂM THƯỞNG"),
    (1, "Mô hình được tỉnh công nhận", None, 2),
    (2, "Mỗi sáng kiến được áp dụng", None, 1),
]  # fmt: skip


def sections(path: Path) -> Path:
    """Write a worksheet with sections in letters, numbers that begin anew, and how each is scored in words."""
    book = Workbook()
    sheet = book.active
    for row in SECTIONS:
        sheet.append(row)
    sheet.merge_cells("A1:F1")
    book.save(path)
    return path


def rows_of(drawing: str) -> list[list[str]]:
    """Return the rows of a table drawn with `|` between its cells and `¶` between their lines."""
    return [[cell.strip().replace("¶", "\n") for cell in line.split("|")] for line in drawing.strip().splitlines()]


def as_csv(rows) -> bytes:
    stream = io.StringIO()
    width = max(map(len, rows))
    csv.writer(stream, delimiter=";").writerows([*row, *[""] * (width - len(row))] for row in rows)
    return stream.getvalue().encode()


def as_docx(*blocks) -> bytes:
    """Return a document of paragraphs and tables; a cell `<` is merged with its left, `^` with the one above."""

    def cells(row):
        for index, text in enumerate(row):
            if text != "<":
                span = 1 + len([*takewhile("<".__eq__, map(str, row[index + 1 :]))])
                yield word.cell(escape(str(text)), f'<gridSpan val="{span}"/>' + "<vMerge/>" * (text == "^"))

    body = (
        f"<p>{word.run(block)}</p>" if isinstance(block, str) else word.table(*("".join(cells(row)) for row in block))
        for block in blocks
    )
    return word.document("".join(body))


def as_xlsx(*worksheets, names=()) -> bytes:
    stream = io.BytesIO()
    with xlsxwriter.Workbook(stream, {"in_memory": True}) as book:
        for rows, name in zip_longest(worksheets, names):
            worksheet = book.add_worksheet(name)
            for number, row in enumerate(rows):
                worksheet.write_row(number, 0, row)
    return stream.getvalue()
