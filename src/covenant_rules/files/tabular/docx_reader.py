"""The tables of a Word document as grids of the text that a reader sees.

Struck, hidden, deleted and moved-away text is left out. Automatic numbers are written out. Raised
digits stay raised, so that the mark of a note never joins the number before it.
"""

from __future__ import annotations

from collections.abc import Iterator
from xml.etree.ElementTree import Element

from attrs import define, field

from covenant_rules.files.tabular.docx_styles import Styles, attribute, is_on, properties
from covenant_rules.files.tabular.grid import Area, Grid
from covenant_rules.files.tabular.limits import MEGABYTE
from covenant_rules.files.tabular.ooxml import Package, name_of, read_package
from covenant_rules.text.diagnostics import ReportError, Sheet, diagnostic
from covenant_rules.text.names import clean_text

TOO_LARGE = "E903"
MAX_MARKUP = 50  # megabytes; the limit of workbooks is far above what a document needs
MAX_COLUMNS = 1_000  # Word allows 63 cells in a row; uneven rows make the grid finer
CAPTION_PARAGRAPHS = 30
_UNSEEN = frozenset({"del", "moveFrom", "Fallback", "instrText", "rt"})
_CHARACTERS = {"br": "\n", "cr": "\n", "tab": " ", "noBreakHyphen": "-"}
_RAISED = str.maketrans("0123456789()", "⁰¹²³⁴⁵⁶⁷⁸⁹⁽⁾")
_LOWERED = str.maketrans("0123456789", "₀₁₂₃₄₅₆₇₈₉")
_SYMBOL_FONT = str.maketrans("\xa3\xb3\xb4\xb7\xb8\xb9", "≤≥×•÷≠")
_WINGDINGS = {0xFC: "✓", 0xFB: "✗", 0xFE: "☑", 0xFD: "☒", 0xA8: "☐", 0x6F: "☐"}


def read_document(data: bytes, shown: str) -> tuple[Grid, ...]:
    """Return the tables of a docx file in their order; *shown* is its name in diagnostics.

    Raises:
        ReportError: the file is damaged, protected or too large.
    """
    return read_package(data, shown, lambda package: _read_tables(package, shown))


def _read_tables(package: Package, shown: str) -> tuple[Grid, ...]:
    markup = (
        part for part in package.archive.infolist() if part.filename.endswith((".xml", ".rels"))
    )
    if sum(part.file_size for part in markup) > MAX_MARKUP * MEGABYTE:
        raise ReportError(diagnostic(TOO_LARGE, package.whole, limit=MAX_MARKUP))
    ((_, document),) = package.linked("", "officeDocument").values()
    reader = _Reader(shown, Styles.read(package, document))
    for _, body in package.elements(document, "body"):
        reader.read_page(body)
    return tuple(reader.grids)


def _children(parent: Element, *names: str) -> Iterator[Element]:
    """Yield the children with these names, also from inside content controls and insertions."""
    for child in parent:
        if name_of(child) in names:
            yield child
        elif name_of(child) not in _UNSEEN:
            yield from _children(child, *names)


def _rows(table: Element) -> list[Element]:
    return [row for row in _children(table, "tr") if "del" not in properties(row, "trPr")]


def _is_frame(table: Element) -> bool:
    """Say whether a table only lays out a page that holds other tables, as pasted web pages do."""
    one_column = all(len([*_children(row, "tc")]) == 1 for row in _rows(table))
    return one_column and table.find(".//{*}tbl") is not None


@define
class _Reader:
    """Walks a document once and in order, since automatic numbers depend on all before them."""

    file: str
    styles: Styles
    grids: list[Grid] = field(factory=list)
    paragraphs: list[str] = field(factory=list)

    def read_page(self, page: Element) -> None:
        for block in _children(page, "p", "tbl"):
            if name_of(block) == "p":
                self.paragraphs += clean_text(self._paragraph(block)).splitlines()
            elif _is_frame(block):
                self.read_page(block)
            else:
                self.grids.append(self._grid(block))
                self.paragraphs.clear()

    def _grid(self, table: Element) -> Grid:
        values: dict[int, list[str | None]] = {}
        areas: dict[tuple[int, int], Area] = {}
        tops_above: dict[int, int] = {}
        for number, row in enumerate(_rows(table), 1):
            texts: dict[int, str] = {}
            tops: dict[int, int] = {}
            column = 1 + max(0, int(properties(row, "trPr").get("gridBefore") or 0))
            for cell in _children(row, "tc"):
                settings = properties(cell, "tcPr")
                right = column + max(1, int(settings.get("gridSpan") or 1)) - 1
                if right > MAX_COLUMNS:
                    raise ValueError(right)  # reported as a damaged file
                if settings.get("vMerge", "restart") != "restart" and column in tops_above:
                    tops[column] = tops_above[column]
                else:
                    tops[column] = number
                    texts[column] = self._cell(cell)
                areas[tops[column], column] = (tops[column], column, number, right)
                column = right + 1
            tops_above = tops
            if any(texts.values()):
                values[number] = [texts.get(index) or None for index in range(1, column)]
        position = len(self.grids) + 1
        return Grid(
            self.file,
            values,
            Sheet(position, f"Bảng {position}"),
            merged=tuple(area for area in areas.values() if area[:2] != area[2:]),
            caption="\n".join(self.paragraphs[-CAPTION_PARAGRAPHS:]),
            is_paged=True,
        )

    def _cell(self, cell: Element) -> str:
        lines = []
        for block in _children(cell, "p", "tbl"):
            if name_of(block) == "p":
                lines.append(self._paragraph(block))
                continue
            for row in _rows(block):
                texts = map(self._cell, _children(row, "tc"))
                lines.append(": ".join(filter(None, texts)))
        return clean_text("\n".join(filter(None, lines)))

    def _paragraph(self, paragraph: Element) -> str:
        settings = self.styles.inherit(properties(paragraph, "pPr"), "pStyle")
        text = self._inside(paragraph)
        mark = {name_of(setting) for setting in paragraph.iterfind("{*}pPr/{*}rPr/*")}
        if is_on(settings, "vanish") or (not text and mark & _UNSEEN):
            return ""
        return f"{self.styles.next_number(settings)} {text}".strip()

    def _inside(self, element: Element) -> str:
        return "".join(map(self._inline, element))

    def _inline(self, element: Element) -> str:
        name = name_of(element)
        if name in _UNSEEN or name.endswith("Pr"):
            return ""
        match name:
            case "t":
                return element.text or ""
            case "r":
                return self._run(element)
            case "p":  # of a text box
                return f"\n{self._paragraph(element)}\n"
            case "sym":
                return _symbol(element)
            case "f":
                terms = map(self._inside, _children(element, "num", "den"))
                return " " + "/".join(term if term.isalnum() else f"({term})" for term in terms)
            case "sup" | "sub":
                return self._inside(element).translate(_RAISED if name == "sup" else _LOWERED)
            case "d":
                return f"({self._inside(element)})"
            case "rad":
                return f"√({self._inside(element)})"
            case "object":  # an equation of old Word is a picture; its place must not close up
                return "[…]"
        return _CHARACTERS.get(name) or self._inside(element)

    def _run(self, run: Element) -> str:
        settings = self.styles.inherit(properties(run, "rPr"), "rStyle")
        if any(is_on(settings, name) for name in ("strike", "dstrike", "vanish")):
            return ""
        text = self._inside(run)
        if settings.get("rFonts") == "Symbol":
            text = text.translate(_SYMBOL_FONT)
        shift = {"superscript": _RAISED, "subscript": _LOWERED}.get(settings.get("vertAlign", ""))
        return text.translate(shift) if shift else text


def _symbol(element: Element) -> str:
    code = int(attribute(element, "char", "20"), 16)
    font = attribute(element, "font")
    if font == "Symbol":
        return chr(code & 0xFF).translate(_SYMBOL_FONT)
    return _WINGDINGS.get(code & 0xFF, "•") if font == "Wingdings" else "•"
