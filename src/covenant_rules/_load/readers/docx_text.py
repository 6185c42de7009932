"""The text that a reader sees in a cell or a paragraph of a Word document.

Deleted and moved-away text is dropped, and automatic numbers are written out.
"""

from __future__ import annotations

from collections.abc import Iterator
from xml.etree.ElementTree import Element

from attrs import define, evolve, field, frozen

from covenant_rules._load.readers.display import PLAIN, Look, Run, Script, seen_text
from covenant_rules._load.readers.docx_styles import (
    Properties,
    Styles,
    attribute,
    is_on,
    properties,
)
from covenant_rules._load.readers.ooxml import name_of

# Deleted and moved text, the second copy of a drawing, the code of a field, and hints on pronunciation.
_UNSEEN = frozenset({"del", "moveFrom", "Fallback", "instrText", "rt"})
_CHARACTERS = {"br": "\n", "cr": "\n", "tab": " ", "noBreakHyphen": "-"}
_FONT = ("strike", "dstrike", "vanish", "vertAlign", "position")
_LEAST_SHIFT = 3  # half points; less only adjusts a line
_HALF_POINTS = {"pt": 2, "pc": 24, "pi": 24, "in": 144, "cm": 144 * 100 / 254, "mm": 144 * 10 / 254}
_SYMBOL_FONT = str.maketrans("\xa3\xb3\xb4\xb7\xb8\xb9", "≤≥×•÷≠")
_WINGDINGS = {0xFC: "✓", 0xFB: "✗", 0xFE: "☑", 0xFD: "☒", 0xA8: "☐", 0x6F: "☐"}


def children(parent: Element, *names: str) -> Iterator[Element]:
    """Yield the children with these names, also from inside content controls and insertions."""
    for child in parent:
        if name_of(child) in names:
            yield child
        elif name_of(child) not in _UNSEEN:
            yield from children(child, *names)


def rows_of(table: Element) -> list[Element]:
    """Return the rows of a table, without those that a tracked change deletes."""
    return [row for row in children(table, "tr") if "del" not in properties(row, "trPr")]


@frozen
class _Context:
    """What the runs of a paragraph share: the font of its style, and the position of its line."""

    font: Properties
    baseline: float


@define
class TextReader:
    """Reads cells and paragraphs. Each must be read once and in order, since that counts the automatic numbers."""

    styles: Styles
    skipped_tables: set[Element] = field(factory=set)  # in text boxes; the caller reads them

    def cell(self, cell: Element) -> list[Run]:
        """Return the text of a cell: a line for each paragraph, and for each row of a table inside it."""
        lines = []
        for block in children(cell, "p", "tbl"):
            if name_of(block) == "p":
                lines.append(self.paragraph(block))
                continue
            for row in rows_of(block):
                inner_cells = [self.cell(inner) for inner in children(row, "tc")]
                lines.append(_joined(inner_cells, ": "))
        return _joined(lines, "\n")

    def paragraph(self, paragraph: Element) -> list[Run]:
        """Return the text of a paragraph after its automatic number or bullet, and count that number."""
        settings = self.styles.of_paragraph(paragraph)
        font = {name: settings[name] for name in _FONT if name in settings}
        runs = self._inside(paragraph, _Context(font, self._baseline(paragraph, font)))
        text = seen_text(runs).strip()
        # An empty paragraph that is hidden, or whose end mark is deleted, takes no number.
        end_mark = {name_of(setting) for setting in paragraph.iterfind("{*}pPr/{*}rPr/*")}
        if not text and (is_on(settings, "vanish") or end_mark & _UNSEEN):
            return runs
        number = self.styles.next_number(settings)
        if not number:
            return _stripped(runs)
        # The number of a paragraph whose words are all struck is left out with them.
        is_struck = not text and any(run.text.strip() for run in runs)
        return _stripped([Run(f"{number} ", Look(is_left_out=is_struck)), *runs])

    def _baseline(self, paragraph: Element, font: Properties) -> float:
        """Return the smallest shift of a paragraph's runs. Documents made from PDF shift whole paragraphs a little."""
        runs = (run for run in children(paragraph, "r") if (run.findtext("{*}t") or "").strip())
        positions = (_position(self.styles.of_run(run, font)) for run in runs)
        return min(positions, key=abs, default=0)

    def _inside(self, element: Element, context: _Context) -> list[Run]:
        return [run for child in element for run in self._inline(child, context)]

    def _fraction_text(self, fraction: Element, context: _Context) -> str:
        """Return a fraction on one line, with brackets around an operand that is more than one word or whole number."""
        operands = children(fraction, "num", "den")
        terms = (seen_text(self._inside(operand, context)) for operand in operands)
        return "/".join(term if term.isalnum() else f"({term})" for term in terms)

    def _inline(self, element: Element, context: _Context) -> list[Run]:
        """Return the text of any element inside a paragraph; an equation is written out on one line."""
        name = name_of(element)
        if name in _UNSEEN or name.endswith("Pr"):  # deleted text and the like, or settings
            return []
        match name:
            case "t":  # text
                return [Run(element.text or "")]
            case "r":  # a run, which has a font
                return self._run(element, context)
            case "p":  # a paragraph of a text box
                return [Run("\n"), *self.paragraph(element), Run("\n")]
            case "tbl" if element in self.skipped_tables:  # it is read as a table of its own
                return []
            case "sym":  # a character of a symbol font
                return [Run(_symbol(element))]
            case "f":  # a fraction, as `a/(b + c)`
                return [Run(" " + self._fraction_text(element, context))]
            case "sup" | "sub":  # an exponent or an index
                script = Script.RAISED if name == "sup" else Script.LOWERED
                runs = self._inside(element, context)
                return [Run(text, evolve(look, script=script)) for text, look in runs]
            case "d":  # brackets
                return [Run("("), *self._inside(element, context), Run(")")]
            case "rad":  # a root
                return [Run("√("), *self._inside(element, context), Run(")")]
            case "object":  # an equation of old Word is a picture; its place must not close up
                return [Run("[…]")]
        return [Run(_CHARACTERS[name])] if name in _CHARACTERS else self._inside(element, context)

    def _run(self, run: Element, context: _Context) -> list[Run]:
        """Return the text of a run with its look: struck or hidden, and raised or lowered."""
        settings = self.styles.of_run(run, context.font)
        is_left_out = any(is_on(settings, name) for name in ("strike", "dstrike", "vanish"))
        script = Script.named(settings.get("vertAlign"))
        # A superscript may also be made by moving the text up.
        shift = _position(settings) - context.baseline
        if script is Script.BASELINE and abs(shift) >= _LEAST_SHIFT:
            script = Script.RAISED if shift > 0 else Script.LOWERED
        runs = self._inside(run, context)
        if settings.get("rFonts") == "Symbol":  # that font shows `£` as `≤`
            runs = [Run(text.translate(_SYMBOL_FONT), look) for text, look in runs]
        own = Look(is_left_out, script)
        # What a text box holds keeps its own looks, unless the whole box is left out.
        return [Run(text, own if look == PLAIN or is_left_out else look) for text, look in runs]


def _position(settings: Properties) -> float:
    """Return how far a run is raised, in half points. Word writes that as `6`, or with a unit as `3pt`."""
    written = settings.get("position") or "0"
    number = float(written.rstrip("ptincm"))
    return number * _HALF_POINTS.get(written[-2:], 1)


def _stripped(runs: list[Run]) -> list[Run]:
    """Return the runs of a paragraph without the white space at its ends. Runs that are left out stay as they are."""
    # White space may fill whole runs, so those before the first visible word and after the last are dropped.
    with_words = [
        index for index, run in enumerate(runs) if run.text.strip() and not run.look.is_left_out
    ]
    stripped = []
    for index, run in enumerate(runs):
        if run.look.is_left_out:
            stripped.append(run)
        elif with_words and with_words[0] <= index <= with_words[-1]:
            text = run.text
            if index == with_words[0]:
                text = text.lstrip()
            if index == with_words[-1]:
                text = text.rstrip()
            stripped.append(Run(text, run.look))
    return stripped


def _joined(fragments: list[list[Run]], separator: str) -> list[Run]:
    """Return *fragments* as one text, with a separator between those of which something is seen."""
    runs: list[Run] = []
    is_begun = False
    for fragment in fragments:
        is_seen = bool(seen_text(fragment).strip())
        if is_seen and is_begun:
            runs.append(Run(separator))
        runs += fragment
        is_begun |= is_seen
    return runs


def _symbol(element: Element) -> str:
    """Return the character that a symbol font shows; one that is not known becomes a bullet."""
    # Word writes the code as `F0FC`, of which the last byte is its place in the font.
    code = int(attribute(element, "char", "20"), 16)
    font = attribute(element, "font")
    if font == "Symbol":
        return chr(code & 0xFF).translate(_SYMBOL_FONT)
    return _WINGDINGS.get(code & 0xFF, "•") if font == "Wingdings" else "•"
