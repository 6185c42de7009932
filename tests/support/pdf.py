"""Small PDFs with ruled tables. Every letter is 6 points wide, and a table of letters gives its Unicode."""

from __future__ import annotations

from collections.abc import Sequence
from textwrap import wrap

LETTER = 6
LINE = 14
Rows = Sequence[Sequence[str]]


def document(
    *pages: Rows | None,
    widths: Sequence[int] = (40, 300, 80),
    title: str = "",
    stamps: Sequence[tuple[str, str]] = (),
    drawing: str = "",
    rotate: int = 0,
) -> bytes:
    """Return a PDF with one table on each page; a page of None is a picture.

    In a cell, `~` stands around struck letters, and `^` before a text that is written upwards.
    The first page also shows *drawing*, and each of the *stamps*: a text and its matrix.
    """
    text = "".join(cell for page in pages for row in page or () for cell in row)
    text += "".join(words for words, _ in stamps)
    codes = {letter: code for code, letter in enumerate(sorted({*text, *title, " "}), 40)}
    pairs = "".join(f"<{code:02X}> <{ord(letter):04X}>\n" for letter, code in codes.items())
    kids = " ".join(f"{5 + 2 * number} 0 R" for number in range(len(pages)))
    objects = [
        "<< /Type /Catalog /Pages 2 0 R >>",
        f"<< /Type /Pages /Kids [{kids}] /Count {len(pages)} >>",
        (
            "<< /Type /Font /Subtype /Type1 /BaseFont /Plain /ToUnicode 4 0 R "
            f"/FirstChar 0 /LastChar 255 /Widths [{'600 ' * 256}] "
            "/FontDescriptor << /FontName /Plain /FontBBox [0 0 600 1000] >> >>"
        ),
        _stream(f"begincmap {len(codes)} beginbfchar\n{pairs}endbfchar endcmap"),
    ]
    for number, rows in enumerate(pages):
        objects.append(
            f"<< /Type /Page /Parent 2 0 R /MediaBox [0 0 595 842] /Rotate {rotate} "
            f"/Resources << /Font << /F 3 0 R >> >> /Contents {6 + 2 * number} 0 R >>"
        )
        if rows is None:
            objects.append(_stream("q 595 0 0 842 0 0 cm BI /W 1 /H 1 /BPC 8 /CS /G ID a EI Q"))
        else:
            above = _text(str(number + 1) if number else title, 200, 810, codes)
            content = above + _table(rows, widths, codes)
            if number == 0:
                content += "".join(_placed(words, matrix, codes) for words, matrix in stamps)
                content += drawing
            objects.append(_stream(content))
    body = "%PDF-1.4\n"
    index = f"xref\n0 {len(objects) + 1}\n0000000000 65535 f \n"
    for number, content in enumerate(objects, 1):
        index += f"{len(body):010d} 00000 n \n"
        body += f"{number} 0 obj\n{content}\nendobj\n"
    trailer = f"trailer\n<< /Size {len(objects) + 1} /Root 1 0 R >>\nstartxref\n{len(body)}\n%%EOF\n"
    return (body + index + trailer).encode()


def _stream(content: str) -> str:
    return f"<< /Length {len(content)} >>\nstream\n{content}\nendstream"


def _text(text: str, x: int, y: int, codes: dict[str, int]) -> str:
    letters = "".join(f"{codes.get(letter, codes[' ']):02X}" for letter in text)
    return f"BT /F 10 Tf {x} {y} Td <{letters}> Tj ET\n"


def _placed(text: str, matrix: str, codes: dict[str, int]) -> str:
    return f"q {matrix} cm {_text(text, 0, 0, codes)}Q\n"


def _line(text: str, x: int, y: int, codes: dict[str, int]) -> str:
    if text.startswith("^"):
        return _placed(text[1:], f"0 1 -1 0 {x + LINE} {y - 8}", codes)
    content = _text(text.replace("~", ""), x, y, codes)
    for index, part in enumerate(text.split("~")):
        if index % 2:
            content += f"{x} {y + 3} {LETTER * len(part)} 0.5 re f\n"
        x += LETTER * len(part)
    return content


def _table(rows: Rows, widths: Sequence[int], codes: dict[str, int]) -> str:
    content = ""
    top = 790
    for row in rows:
        cells = [
            [line for paragraph in text.splitlines() for line in wrap(paragraph, width // LETTER - 2)]
            for text, width in zip(row, widths, strict=True)
        ]
        height = LINE * max(map(len, cells)) + 8
        left = 50
        for lines, width in zip(cells, widths, strict=True):
            content += f"{left} {top - height} {width} {height} re S\n"
            for number, line in enumerate(lines, 1):
                content += _line(line, left + LETTER, top - LINE * number, codes)
            left += width
        top -= height
    return content
