"""The styles of an xlsx workbook, as far as they change what a cell says."""

from __future__ import annotations

from collections.abc import Mapping
from xml.etree.ElementTree import Element

from attrs import field, frozen

from covenant_rules.office.readers.display import PLAIN, Look, Script
from covenant_rules.office.readers.format_codes import CellStyle, parse_format
from covenant_rules.office.readers.ooxml import Package, name_of

_UNSTYLED = CellStyle()


@frozen
class Styles:
    """The styles of cells by their numbers.

    Attributes:
        affecting_text: those under which a text is not displayed as it is stored.
        conditional: the conditional formats that strike a cell or display another number.
    """

    cells: Mapping[str, CellStyle] = field(factory=dict)
    affecting_text: frozenset[str] = frozenset()
    conditional: frozenset[str] = frozenset()

    @classmethod
    def read(cls, package: Package, part: str) -> Styles:
        """Read the part that holds the styles."""
        from openpyxl.styles.numbers import BUILTIN_FORMATS  # noqa: PLC0415

        codes = {str(number): code for number, code in BUILTIN_FORMATS.items()}
        codes["44"] = '_("$"* #,##0.00_)'  # openpyxl has it without its semicolons
        looks: dict[str, Look] = {}
        uses: list[tuple[str, str]] = []
        conditional = []
        for name, element in package.elements(part, "numFmts", "fonts", "cellXfs", "dxfs"):
            for index, child in enumerate(element):
                if name == "numFmts":
                    codes[child.get("numFmtId", "")] = child.get("formatCode", "")
                elif name == "fonts":
                    looks[str(index)] = look_of(child)
                elif name == "cellXfs":
                    uses.append((child.get("numFmtId", ""), child.get("fontId", "0")))
                elif _changes_meaning(child):
                    conditional.append(str(index))
        cells = {
            str(index): CellStyle(parse_format(codes.get(code, "")), looks.get(font, PLAIN))
            for index, (code, font) in enumerate(uses)
        }
        affecting_text = (number for number, style in cells.items() if style.affects_text)
        return cls(cells, frozenset(affecting_text), frozenset(conditional))

    def of(self, number: str) -> CellStyle:
        """Return the style that a cell names."""
        return self.cells.get(number, _UNSTYLED)


def look_of(font: Element) -> Look:
    """Return the look of the font of a cell or of a run."""
    settings = {name_of(setting): setting.get("val", "true") for setting in font}
    return Look(settings.get("strike") in ("1", "true"), Script.named(settings.get("vertAlign")))


def _changes_meaning(conditional: Element) -> bool:
    if any(look_of(font).is_left_out for font in conditional.iterfind("{*}font")):
        return True
    codes = (code.get("formatCode", "") for code in conditional.iterfind("{*}numFmt"))
    displays = (parse_format(code).display_of(1) for code in codes)
    return any(
        shown.divisor > 1 or shown.after.strip() or not shown.has_digits for shown in displays
    )
