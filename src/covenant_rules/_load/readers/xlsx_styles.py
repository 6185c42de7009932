"""The styles of an xlsx workbook, as far as they change what a cell says."""

from __future__ import annotations

from collections.abc import Mapping
from xml.etree.ElementTree import Element

from attrs import field, frozen

from covenant_rules._common.diagnostics import importing_extra
from covenant_rules._load.readers.display import PLAIN, Look, Script
from covenant_rules._load.readers.format_codes import CellStyle, parse_format
from covenant_rules._load.readers.ooxml import Package, name_of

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
        """Read the part that holds the styles. A cell's style names a number format and a font, each by its id."""
        with importing_extra("office"):
            from xlrd.formatting import std_format_strings  # noqa: PLC0415  (quicker to import than openpyxl)

        format_codes = {str(number): code for number, code in std_format_strings.items()}
        format_codes["44"] = '_("$"* #,##0.00_)'  # one section, as every release has read it
        looks: dict[str, Look] = {}
        format_and_font_ids: list[tuple[str, str]] = []
        conditional = []
        for name, element in package.elements(part, "numFmts", "fonts", "cellXfs", "dxfs"):
            for index, child in enumerate(element):
                if name == "numFmts":  # the workbook's own number formats
                    format_codes[child.get("numFmtId", "")] = child.get("formatCode", "")
                elif name == "fonts":
                    looks[str(index)] = look_of(child)
                elif name == "cellXfs":  # the styles of cells
                    format_and_font_ids.append(
                        (child.get("numFmtId", ""), child.get("fontId", "0"))
                    )
                elif _changes_meaning(child):  # of `dxfs`, the conditional formats
                    conditional.append(str(index))
        cells = {
            str(index): CellStyle(
                parse_format(format_codes.get(format_id, "")), looks.get(font_id, PLAIN)
            )
            for index, (format_id, font_id) in enumerate(format_and_font_ids)
        }
        affecting_text = (number for number, style in cells.items() if style.affects_text)
        return cls(cells, frozenset(affecting_text), frozenset(conditional))

    def of(self, number: str) -> CellStyle:
        """Return the style that a cell names."""
        return self.cells.get(number, _UNSTYLED)


def look_of(font: Element) -> Look:
    """Return the look of the font of a cell or of a run."""
    # A switch without a value, such as `<strike/>`, is on.
    settings = {name_of(setting): setting.get("val", "true") for setting in font}
    return Look(settings.get("strike") in ("1", "true"), Script.named(settings.get("vertAlign")))


def _changes_meaning(conditional: Element) -> bool:
    """Say whether a conditional format strikes a cell, or scales its number, adds a unit, or hides its digits."""
    if any(look_of(font).is_left_out for font in conditional.iterfind("{*}font")):
        return True
    codes = (code.get("formatCode", "") for code in conditional.iterfind("{*}numFmt"))
    displays = (parse_format(code).display_of(1) for code in codes)
    return any(
        display.divisor > 1 or display.after.strip() or not display.has_digits
        for display in displays
    )
