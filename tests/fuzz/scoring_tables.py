"""A filled scoring table for `import` and `score`, and changes that keep it a table."""

from __future__ import annotations

import io
from collections.abc import Mapping, Sequence
from functools import cache
from random import Random

from tests.fuzz.mutate import hostile_bytes, hostile_text
from tests.support import pdf

TABLE = """\
TT;Nội dung;Điểm chuẩn;Điểm thưởng;Điểm trừ;Cách chấm;Tự chấm;Thẩm định
I;Kinh tế (30 điểm);30;;;;24;22
1;Thu thuế;20;;;;18;16
1.1;Kế hoạch;12;2;;Cứ vượt 1% cộng 0,5 điểm;10;9
1.2;Báo cáo;8;;;Mỗi lần chậm trừ 1 điểm, tối đa 4 điểm;8;7
2;Giải ngân;10;;;;;6
a);Từ 90% trở lên;10;;;;;
b);Dưới 90%;6;;;;6;
;Cộng mục I;30;;;;24;22
II;XÃ HỘI;20;;;;;
-;Dự họp;15;;;;;15
+;Mỗi lần vắng;;;-1;;2;
-;Y tế;5;;;Có: 5 điểm, không: 0 điểm;5;5
;Ghi chú: tổng điểm trừ không quá 5 điểm;;;;;;
III;Điểm trừ;4;;;;;
1;Mất tài sản;4;;;;1;
;Tổng cộng;50;;;;41;42
"""
ODD_CELLS = (
    "",
    "0",
    "1.000",
    "1/0",
    "9" * 30,
    "0,0000001",
    "5-10",
    "1/lần",
    "(không xếp loại)",
    "Xã A",
    "trừ 0 điểm",
    "1" * 9_000,
)


def _rows(text: str) -> list[list[str]]:
    return [line.split(";") for line in text.splitlines()]


@cache
def scoring_tables(name: str) -> Sequence[Mapping[str, bytes]]:
    """Return the table as the file *name*, beside the covenant that it prints."""
    from docx import Document

    from covenant_rules._office.drafting.draft import import_table

    data = TABLE.encode()
    if name.endswith(".docx"):
        document = Document()
        # Only the parts that the reader opens are worth changing.
        for links in (document.part.package.rels, document.part.rels):
            for key, link in [*links.items()]:
                if not link.reltype.endswith(("/officeDocument", "/styles", "/numbering")):
                    del links[key]
        rows = _rows(TABLE)
        table = document.add_table(len(rows), len(rows[0]))
        for row, texts in zip(table.rows, rows, strict=True):
            for cell, text in zip(row.cells, texts, strict=True):
                cell.text = text
        stream = io.BytesIO()
        document.save(stream)
        data = stream.getvalue()
    if name.endswith(".pdf"):
        data = pdf.document(_rows(TABLE)[:9], _rows(TABLE)[9:], widths=(30, 140, *[50] * 3, 110, 40, 40))
    return ({name: data, "bloc/covenant.yaml": import_table(data).covenant.encode()},)


def moved_numbers(seeds: Sequence[bytes], draw: Random) -> bytes:
    """Return a PDF with other digits in some places, so that rules and letters move but it still opens."""
    if draw.randrange(4) == 0:
        return hostile_bytes(seeds, draw)
    data = bytearray(draw.choice(seeds))
    digits = [index for index, byte in enumerate(data) if chr(byte).isdecimal()]
    for index in draw.sample(digits, min(len(digits), draw.choice((1, 10, 100)))):
        data[index] = draw.choice(b"0123456789- ")
    return bytes(data)


def shuffled_cells(seeds: Sequence[bytes], draw: Random) -> bytes:
    """Return the table with some cells replaced, and some rows repeated or left out."""
    if draw.randrange(6) == 0:
        return hostile_text(seeds, draw)
    rows = _rows(TABLE)
    for _ in range(draw.randint(1, 12)):
        row = draw.choice(rows)
        column = draw.randrange(len(row))
        match draw.randrange(6):
            case 0:
                rows.insert(draw.randrange(len(rows)), [*row])
            case 1:
                rows.remove(row)
            case 2:
                row[column] = draw.choice((*ODD_CELLS, *draw.choice(rows)))
            case _:
                row[column] = draw.choice(rows)[column]
    return "\n".join(map(";".join, rows)).encode()
