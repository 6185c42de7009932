"""A small covenant, and its reports as offices lay them out, spell them and save them."""

import csv
import unicodedata
from datetime import date, timedelta
from decimal import Decimal
from io import BytesIO, StringIO
from xml.sax.saxutils import escape
from zipfile import ZipFile

import xlsxwriter

COVENANT = """\
covenant: cum-xa
edition: "2026"
title: Giao ước thi đua cụm xã
source: Quyết định 1
year: {from: 2026-01-01, to: 2026-12-31}
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: competition, precision: rounded, ties: shared}
when_missing: pending
measures:
  ho_so: {title: Tỷ lệ hồ sơ đúng hạn, unit: percent, low: 0, high: 100, decimals: 2}
  thu: {title: Thu ngân sách (đồng), unit: money, low: 0, high: 100000000000}
  vu: {title: Số vụ khiếu nại, unit: count, low: 0, high: 5000}
  ngay: {title: Ngày gửi kế hoạch, unit: date, low: 2026-01-01, high: 2026-12-31}
  quy_che: {title: Ban hành quy chế, unit: yes_no}
  van_hoa: {title: Danh hiệu văn hóa, unit: level, names: [Chưa đạt, Đạt văn hóa, Tiêu biểu]}
contents:
  - id: "1"
    title: Nhiệm vụ chính trị
    points: 100
    criteria:
      - {id: "1.1", title: Giải quyết hồ sơ, points: 40, rule: core.percentage, from: {value: ho_so}, when_invalid: zero}
      - {id: "1.2", title: Ngân sách, points: 20, rule: core.proportional, with: {target: 2000000000, exceed: stop}, from: {actual: thu}}
      - {id: "1.3", title: Khiếu nại, points: 10, rule: core.declining, with: {each: 0.5}, from: {count: vu}}
      - {id: "1.4", title: Kế hoạch, points: 10, rule: core.banded, with: {table: {"<= 2026-03-15": 10, "> 2026-03-15": 5}}, from: {value: ngay}}
      - {id: "1.5", title: Quy chế, points: 10, rule: core.yes_no, with: {"yes": 10, "no": 0}, from: {met: quy_che}}
      - {id: "1.6", title: Văn hóa, points: 10, rule: core.levels, with: {levels: {Tiêu biểu: 10, Đạt văn hóa: 7, Chưa đạt: 0}}, from: {level: van_hoa}}
"""
HALF_YEARS = "periods: [{id: h1, title: 6 tháng đầu, weight: 1}, {id: h2, title: 6 tháng cuối, weight: 1}]\n"
TASKS = "tasks: {work: {title: Nhiệm vụ, each_fault: 25, none_assigned: 0}}\n"
UNITS = {"a": "Xã Tân Thạnh", "b": "Xã Tân Thành", "c": "Xã Cộng Hòa", "d": "Phường Phú Mỹ"}
REGISTRATIONS = "covenant: cum-xa\nunits:\n" + "".join(
    f"- {{unit: {unit}, title: {title}}}\n" for unit, title in UNITS.items()
)
MEASURES = {
    "ho_so": "Tỷ lệ hồ sơ đúng hạn",
    "thu": "Thu ngân sách (đồng)",
    "vu": "Số vụ khiếu nại",
    "ngay": "Ngày gửi kế hoạch",
    "quy_che": "Ban hành quy chế",
    "van_hoa": "Danh hiệu văn hóa",
}


def draw_figures(random):
    """Return figures by unit and measure, with gaps, and now and then a rate under 1 %."""
    figures = {}
    for unit in UNITS:
        figures[unit] = {
            "ho_so": Decimal(random.choice([45, *random.sample(range(8000, 10000), 7)])) / 100,
            "thu": random.randrange(10, 300) * 10**7,
            "vu": random.randrange(30),
            "ngay": date(2026, 1, 1) + timedelta(random.randrange(150)),
            "quy_che": random.choice(["có", "không"]),
            "van_hoa": random.choice(["Chưa đạt", "Đạt văn hóa", "Tiêu biểu"]),
        }
        if random.random() < 0.2:
            figures[unit][random.choice(list(MEASURES))] = None
    return figures


def respell(name, random):
    """Return *name* as somebody else would type it."""
    for usual, other in (("òa", "oà"), ("óa", "oá"), ("ỷ", "ỉ"), ("ỹ", "ĩ"), (" ", "\xa0"), (" ", "  ")):
        if random.random() < 0.3:
            name = name.replace(usual, other)
    name = random.choice([name, name, name.upper(), name.lower(), f" {name} "])
    return unicodedata.normalize(random.choice(["NFC", "NFD"]), name)


def spell(measure, value, random):
    """Return a figure as a typed value, or as text in one of its spellings."""
    if value is None or random.random() < 0.3:
        return value
    if measure == "ho_so":
        return str(value).replace(".", ",") + random.choice(["", "%", " %"] if value > 1 else [""])
    if measure == "thu":
        billions = f"{Decimal(value) / 10**9} tỷ".replace(".", ",")
        return random.choice([f"{value:,}".replace(",", "."), f"{value:,} đ", billions, f"{value // 10**6} triệu đồng"])
    if measure == "vu":
        return random.choice([f"{value} vụ", f"{value:02}"])
    if measure == "ngay":
        pattern = random.choice(["{:02}/{:02}/{}", "{}.{}.{}", "{:02}-{}-{}", "ngày {:02} tháng {} năm {}"])
        return pattern.format(value.day, value.month, value.year)
    return respell(value, random)


def draw_table(figures, random):
    """Return a header and its rows: long, wide, or with the units side by side."""

    def name(key, titles):
        return key if random.random() < 0.2 else respell(titles[key], random)

    def cell(unit, measure):
        return spell(measure, figures[unit][measure], random)

    units = random.sample(list(UNITS), len(UNITS))
    measures = random.sample(list(MEASURES), len(MEASURES))
    unit_header = random.choice(["unit", "Đơn vị", "TÊN XÃ, PHƯỜNG", "Thành viên của cụm"])
    layout = random.choice(["long", "wide", "side by side"])
    if layout == "long":
        header = [unit_header, random.choice(["measure", "Chỉ tiêu"]), random.choice(["value", "Kết quả"])]
        rows = [
            [name(unit, UNITS), name(measure, MEASURES), cell(unit, measure)] for unit in units for measure in measures
        ]
    elif layout == "wide":
        header = [unit_header, *(name(measure, MEASURES) for measure in measures)]
        rows = [[name(unit, UNITS), *(cell(unit, measure) for measure in measures)] for unit in units]
    else:
        header = ["Nội dung", *(name(unit, UNITS) for unit in units)]
        rows = [[name(measure, MEASURES), *(cell(unit, measure) for unit in units)] for measure in measures]
    if random.random() < 0.5:
        return ["STT", *header, "Ghi chú"], [[number, *row, None] for number, row in enumerate(rows, 1)]
    return header, rows


def decorate(header, rows, random):
    """Return the table with some of what stands around it on paper."""

    def sometimes(*lines):
        return list(lines) if random.random() < 0.5 else []

    first = 2 if header[0] == "STT" else 1
    headers = [header]
    if len(header) > 5 and random.random() < 0.4:
        headers = [[*header[:first], "Nhiệm vụ chính trị"], [*[None] * first, *header[first:]]]
    table = [
        *sometimes(
            ["CỤM THI ĐUA SỐ 1", None, "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM"],
            [None, None, "Độc lập - Tự do - Hạnh phúc"],
        ),
        *sometimes(["BẢNG TỔNG HỢP, NĂM 2026"], []),
        *headers,
        *sometimes([f"({number})" for number in range(1, len(header) + 1)]),
        *rows[:2],
        *sometimes(*headers),
        *rows[2:],
        *sometimes(["Tổng cộng", None, 15]),
        *sometimes(
            [],
            [None, None, "Phú Mỹ, ngày 5 tháng 1 năm 2027"],
            ["NGƯỜI LẬP BIỂU", None, "CỤM TRƯỞNG"],
            ["Nguyễn Văn A", None, "Trần Thị B"],
        ),
    ]
    return [[*row, *[None] * (len(header) - len(row))] for row in table]


def as_csv(rows, delimiter=";", encoding="utf-8"):
    stream = StringIO()
    csv.writer(stream, delimiter=delimiter).writerows(rows)
    text = stream.getvalue()
    if encoding == "cp1258":  # it has whole vowels, and the tones apart
        text = "".join(map(_tone_apart, unicodedata.normalize("NFC", text)))
    return text.encode(encoding)


def _tone_apart(letter):
    parts = unicodedata.normalize("NFD", letter)
    tone = "".join(part for part in parts if part in "\u0300\u0301\u0303\u0309\u0323")
    return unicodedata.normalize("NFC", parts.replace(tone, "")) + tone


def as_xlsx(rows, merged=(), name=None):
    """Return a workbook; a tuple is a number format, a value and, after a formula, its saved result."""
    stream = BytesIO()
    with xlsxwriter.Workbook(stream, {"in_memory": True, "default_date_format": "dd/mm/yyyy"}) as book:
        sheet = book.add_worksheet(name)
        for area in merged:
            sheet.merge_range(area, "")
        for number, row in enumerate(rows):
            for column, value in enumerate(row):
                if isinstance(value, tuple):
                    sheet.write(number, column, value[1], book.add_format({"num_format": value[0]}), *value[2:])
                else:
                    sheet.write(number, column, value)
    return stream.getvalue()


def as_ods(rows):
    def cell(value):
        if value is None:
            return "<table-cell/>"
        kind = {str: "string", date: "date"}.get(type(value), "float")
        typed = {"date": f'date-value="{value}"', "float": f'value="{value}"'}.get(kind, "")
        return f'<table-cell value-type="{kind}" {typed}><p>{escape(str(value))}</p></table-cell>'

    body = "".join(f"<table-row>{''.join(map(cell, row))}</table-row>" for row in rows)
    return zipped({"content.xml": f'<table name="Sheet1">{body}</table>'})


def as_docx(rows):
    def cell(value):
        return f"<w:tc><w:p><w:r><w:t>{escape('' if value is None else str(value))}</w:t></w:r></w:p></w:tc>"

    body = "".join(f"<w:tr>{''.join(map(cell, row))}</w:tr>" for row in rows)
    namespace = "http://schemas.openxmlformats.org/wordprocessingml/2006/main"
    return zipped(
        {
            "_rels/.rels": '<Relationships><Relationship Id="r" Type="x/officeDocument" Target="word/document.xml"/></Relationships>',
            "word/_rels/document.xml.rels": "<Relationships/>",
            "word/document.xml": f'<w:document xmlns:w="{namespace}"><w:body><w:tbl>{body}</w:tbl></w:body></w:document>',
        }
    )


def zipped(parts):
    stream = BytesIO()
    with ZipFile(stream, "w") as archive:
        for name, text in parts.items():
            archive.writestr(name, text)
    return stream.getvalue()


def save(rows, random):
    """Return the suffix and the bytes of a file of any format."""
    suffix = random.choice([".csv", ".csv", ".xlsx", ".ods", ".docx"])
    if suffix == ".csv":
        return suffix, as_csv(
            rows, random.choice(",;\t|"), random.choice(["utf-8", "utf-8-sig", "utf-16", "utf-16-le"])
        )
    return suffix, {".xlsx": as_xlsx, ".ods": as_ods, ".docx": as_docx}[suffix](rows)
