"""The tables of a Word document as grids of the text that a reader sees.

Deleted and moved-away text is left out, and automatic numbers are written out. For fonts see `display`.
"""

from __future__ import annotations

from collections.abc import Iterator
from xml.etree.ElementTree import Element

from attrs import define, evolve, field, frozen

from covenant_rules.files.tabular.grid import Area, Grid, cell_text
from covenant_rules.files.tabular.limits import MEGABYTE
from covenant_rules.office.readers.display import (
    PLAIN,
    Look,
    Remarked,
    Remarks,
    Run,
    Script,
    displayed_text,
    seen_text,
)
from covenant_rules.office.readers.docx_styles import (
    Properties,
    Styles,
    attribute,
    is_on,
    properties,
)
from covenant_rules.office.readers.ooxml import Package, name_of, read_package
from covenant_rules.text.diagnostics import ReportError, Sheet, diagnostic
from covenant_rules.text.names import clean_text

TOO_LARGE = "E903"
MAX_MARKUP = 50 * MEGABYTE  # the limit of workbooks is far above what a document needs
MAX_COLUMNS = 1_000  # Word allows 63 cells in a row; uneven rows make the grid finer
CAPTION_PARAGRAPHS = 30
_UNSEEN = frozenset({"del", "moveFrom", "Fallback", "instrText", "rt"})
_CHARACTERS = {"br": "\n", "cr": "\n", "tab": " ", "noBreakHyphen": "-"}
_FONT = ("strike", "dstrike", "vanish", "vertAlign", "position")
_LEAST_SHIFT = 3  # half points; less only adjusts a line
_HALF_POINTS = {"pt": 2, "pc": 24, "pi": 24, "in": 144, "cm": 144 * 100 / 254, "mm": 144 * 10 / 254}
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
    if sum(part.file_size for part in markup) > MAX_MARKUP:
        raise ReportError(diagnostic(TOO_LARGE, package.whole, limit=MAX_MARKUP // MEGABYTE))
    ((_, document),) = package.linked("", "officeDocument").values()
    reader = _Reader(shown, Styles.read(package, document))
    for _, body in package.elements(document, "body"):
        reader.read_page(body)
    reader.close_last_table()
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


@frozen
class _Context:
    """What the runs of a paragraph share: the font of its style, and the position of its line."""

    font: Properties
    baseline: float


@define
class _Reader:
    """Walks a document once and in order, since automatic numbers depend on all before them."""

    file: str
    styles: Styles
    grids: list[Grid] = field(factory=list)
    paragraphs: list[str] = field(factory=list)
    boxed_tables: set[Element] = field(factory=set)  # in text boxes between the other tables

    def read_page(self, page: Element) -> None:
        for block in _children(page, "p", "tbl"):
            if name_of(block) == "p":
                boxed = list(_children(block, "tbl"))
                self.boxed_tables = set(boxed)
                self.paragraphs += clean_text(seen_text(self._paragraph(block))).splitlines()
                for table in boxed:
                    self._read_table(table)
            elif _is_frame(block):
                self.read_page(block)
            else:
                self._read_table(block)

    def close_last_table(self) -> None:
        """Give the table that was read last the paragraphs that followed it."""
        if self.grids:
            self.grids[-1] = evolve(self.grids[-1], below="\n".join(self.paragraphs))

    def _read_table(self, table: Element) -> None:
        self.close_last_table()
        self.grids.append(self._grid(table))
        self.paragraphs.clear()

    def _grid(self, table: Element) -> Grid:
        values: dict[int, list[str | None]] = {}
        areas: dict[tuple[int, int], Area] = {}
        tops_above: dict[int, int] = {}
        remarks = Remarks()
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
                    value = displayed_text(self._cell(cell))
                    if isinstance(value, Remarked):
                        value = remarks.take(value, number, column)
                    texts[column] = cell_text(value)
                areas[tops[column], column] = (tops[column], column, number, right)
                column = right + 1
            tops_above = tops
            if any(texts.values()):
                values[number] = [texts.get(index) or None for index in range(1, column)]
        position = len(self.grids) + 1
        sheet = Sheet(position, f"Bảng {position}")
        return Grid(
            self.file,
            values,
            sheet,
            merged=tuple(area for area in areas.values() if area[:2] != area[2:]),
            caption="\n".join(self.paragraphs[-CAPTION_PARAGRAPHS:]),
            is_paged=True,
            warnings=remarks.warnings(self.file, sheet),
        )

    def _cell(self, cell: Element) -> list[Run]:
        lines = []
        for block in _children(cell, "p", "tbl"):
            if name_of(block) == "p":
                lines.append(self._paragraph(block))
                continue
            rows = (list(map(self._cell, _children(row, "tc"))) for row in _rows(block))
            lines += [_joined(cells, ": ") for cells in rows]
        return _joined(lines, "\n")

    def _paragraph(self, paragraph: Element) -> list[Run]:
        settings = self.styles.of_paragraph(paragraph)
        font = {name: settings[name] for name in _FONT if name in settings}
        runs = self._inside(paragraph, _Context(font, self._baseline(paragraph, font)))
        text = seen_text(runs).strip()
        mark = {name_of(setting) for setting in paragraph.iterfind("{*}pPr/{*}rPr/*")}
        if not text and (is_on(settings, "vanish") or mark & _UNSEEN):
            return runs
        number = self.styles.next_number(settings)
        if not number:
            return _stripped(runs)
        is_struck = not text and any(run.text.strip() for run in runs)
        return _stripped([Run(f"{number} ", Look(is_struck)), *runs])

    def _baseline(self, paragraph: Element, font: Properties) -> float:
        """Return the position of the line. Documents made from PDF shift whole paragraphs a little."""
        runs = (run for run in _children(paragraph, "r") if (run.findtext("{*}t") or "").strip())
        positions = (_position(self.styles.of_run(run, font)) for run in runs)
        return min(positions, key=abs, default=0)

    def _inside(self, element: Element, context: _Context) -> list[Run]:
        return [run for child in element for run in self._inline(child, context)]

    def _inline(self, element: Element, context: _Context) -> list[Run]:
        name = name_of(element)
        if name in _UNSEEN or name.endswith("Pr"):
            return []
        match name:
            case "t":
                return [Run(element.text or "")]
            case "r":
                return self._run(element, context)
            case "p":  # of a text box
                return [Run("\n"), *self._paragraph(element), Run("\n")]
            case "tbl" if element in self.boxed_tables:
                return []
            case "sym":
                return [Run(_symbol(element))]
            case "f":
                parts = _children(element, "num", "den")
                terms = (seen_text(self._inside(part, context)) for part in parts)
                return [
                    Run(" " + "/".join(term if term.isalnum() else f"({term})" for term in terms))
                ]
            case "sup" | "sub":
                script = Script.RAISED if name == "sup" else Script.LOWERED
                runs = self._inside(element, context)
                return [Run(text, evolve(look, script=script)) for text, look in runs]
            case "d":
                return [Run("("), *self._inside(element, context), Run(")")]
            case "rad":
                return [Run("√("), *self._inside(element, context), Run(")")]
            case "object":  # an equation of old Word is a picture; its place must not close up
                return [Run("[…]")]
        return [Run(_CHARACTERS[name])] if name in _CHARACTERS else self._inside(element, context)

    def _run(self, run: Element, context: _Context) -> list[Run]:
        settings = self.styles.of_run(run, context.font)
        is_left_out = any(is_on(settings, name) for name in ("strike", "dstrike", "vanish"))
        script = Script.named(settings.get("vertAlign"))
        shift = _position(settings) - context.baseline
        if script is Script.BASELINE and abs(shift) >= _LEAST_SHIFT:
            script = Script.RAISED if shift > 0 else Script.LOWERED
        runs = self._inside(run, context)
        if settings.get("rFonts") == "Symbol":
            runs = [Run(text.translate(_SYMBOL_FONT), look) for text, look in runs]
        own = Look(is_left_out, script)
        # What a text box holds has looks of its own.
        return [Run(text, own if look == PLAIN or is_left_out else look) for text, look in runs]


def _position(settings: Properties) -> float:
    """Return how far a run is raised, in half points."""
    written = settings.get("position") or "0"
    number = float(written.rstrip("ptincm"))
    return number * _HALF_POINTS.get(written[-2:], 1)


def _stripped(runs: list[Run]) -> list[Run]:
    """Return the runs of a paragraph without the white space at its ends."""
    seen = [
        index for index, run in enumerate(runs) if run.text.strip() and not run.look.is_left_out
    ]
    stripped = []
    for index, (text, look) in enumerate(runs):
        if look.is_left_out:
            stripped.append(Run(text, look))
        elif seen and seen[0] <= index <= seen[-1]:
            start = text.lstrip() if index == seen[0] else text
            stripped.append(Run(start.rstrip() if index == seen[-1] else start, look))
    return stripped


def _joined(parts: list[list[Run]], separator: str) -> list[Run]:
    """Return *parts* as one text, with a separator between those of which something is seen."""
    runs: list[Run] = []
    is_begun = False
    for part in parts:
        is_seen = bool(seen_text(part).strip())
        if is_seen and is_begun:
            runs.append(Run(separator))
        runs += part
        is_begun |= is_seen
    return runs


def _symbol(element: Element) -> str:
    code = int(attribute(element, "char", "20"), 16)
    font = attribute(element, "font")
    if font == "Symbol":
        return chr(code & 0xFF).translate(_SYMBOL_FONT)
    return _WINGDINGS.get(code & 0xFF, "•") if font == "Wingdings" else "•"
