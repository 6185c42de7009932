"""The text that the reader of a cell sees, whatever the format of the file.

Each reader only says how the runs of a text look. What that means is decided here: struck and hidden text is
left out, and raised digits stay raised, so that the sign of a footnote never joins the number before it.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from enum import Enum
from itertools import islice
from typing import NamedTuple

from attrs import define, field, frozen

from covenant_rules._common.diagnostics import Diagnostic, Sheet, Span, diagnostic
from covenant_rules._common.names import clean_name
from covenant_rules._load.tabular.grid import Position

LEFT_OUT = "W626"
READ_AS_SCALED = "W627"
CONDITIONAL_FORMAT = "W628"
MORE_CELLS = "W629"

MAX_NAMED_CELLS = 50  # of one worksheet; the others are counted
_MAX_QUOTED = 40  # characters


class Script(Enum):
    """Where a run stands on its line."""

    BASELINE = "baseline"
    RAISED = "superscript"
    LOWERED = "subscript"

    @classmethod
    def named(cls, name: str | None) -> Script:
        """Return the script that Word and Excel call *name*."""
        return next((script for script in cls if script.value == name), cls.BASELINE)


_SHIFTED_DIGITS = {
    Script.RAISED: str.maketrans("0123456789()", "⁰¹²³⁴⁵⁶⁷⁸⁹⁽⁾"),
    Script.LOWERED: str.maketrans("0123456789", "₀₁₂₃₄₅₆₇₈₉"),
}


@frozen
class Look:
    """What of a font changes the meaning of a text. Bold, size and colour do not."""

    is_left_out: bool = False  # struck through or hidden
    script: Script = Script.BASELINE


PLAIN = Look()
UNSEEN = Look(is_left_out=True)


class Run(NamedTuple):
    """A piece of text in one font."""

    text: str
    look: Look = PLAIN


@frozen
class Remarked:
    """The *value* that a cell displays, where the file holds something else: *stored*.

    *code* is the warning that says so. It quotes *shown*, if that is given, in place of the value.
    """

    value: object
    code: str
    stored: str
    shown: str = ""


def seen_text(runs: Iterable[Run]) -> str:
    """Return the text of the runs that are not left out, with raised and lowered digits as such.

    Where a run that is left out held a space or a line break, one stays, so that the words around it do not join.

    >>> seen_text([Run("8", UNSEEN), Run("9"), Run("2", Look(script=Script.RAISED))])
    '9²'
    """
    pieces: list[str] = []
    gap = ""  # the white space that is owed for what was left out
    for text, look in runs:
        if look.is_left_out:
            if "\n" in text:
                gap = "\n"
            elif " " in text:
                gap = gap or " "
        elif text:
            # A line break that was left out is always put back, and a space only where words would join without it.
            is_already_apart = not pieces or pieces[-1][-1].isspace() or text[0].isspace()
            if gap and pieces and (gap == "\n" or not is_already_apart):
                pieces.append(gap)
            gap = ""
            is_shifted = look.script is not Script.BASELINE
            pieces.append(text.translate(_SHIFTED_DIGITS[look.script]) if is_shifted else text)
    return "".join(pieces)


def displayed_text(runs: Sequence[Run]) -> object:
    """Return the value of a cell of text: None where nothing is seen, `Remarked` where a part is left out."""
    text = seen_text(runs)
    left_out = " ".join(run.text for run in runs if run.look.is_left_out).strip()
    if left_out:
        return Remarked(text.strip() or None, LEFT_OUT, left_out)
    return text or None


def cost_of(runs: Sequence[Run]) -> int:
    """Return as how many cells a formatted text counts towards a file's limit.

    One stored text may stand in a million styles, and is read again for each.
    """
    return 10 * len(runs) + sum(len(run.text) for run in runs) // 10


def displayed_value(value: object, look: Look) -> object:
    """Return the value of a cell that holds no text and has one *look*. A struck number is nothing, with a warning."""
    if not look.is_left_out or value is None:
        return value
    stored = value.stored if isinstance(value, Remarked) else str(value)
    return Remarked(None, LEFT_OUT, stored)


@define
class Remarks:
    """Collects the cells of one table that are not read as they are stored."""

    cells: list[tuple[Position, Remarked]] = field(factory=list)
    count: int = 0

    def take(self, cell: Remarked, row: int, column: int) -> object:
        """Note a cell, and return its value."""
        return self.take_area(cell, range(row, row + 1), range(column, column + 1))

    def take_area(self, cell: Remarked, rows: range, columns: range) -> object:
        """Note a cell that is repeated over an area, and return its value."""
        # One more than are named is kept, as the place of the warning that counts the others.
        room = MAX_NAMED_CELLS + 1 - len(self.cells)
        positions = ((row, column) for row in rows for column in columns)
        self.cells += [(position, cell) for position in islice(positions, room)]
        self.count += len(rows) * len(columns)
        return cell.value

    def warnings(self, file: str, sheet: Sheet) -> tuple[Diagnostic, ...]:
        """Return a warning for each of the first `MAX_NAMED_CELLS` cells, and one that counts the rest.

        `cells` holds at most one cell beyond that limit, and the last warning points to it.
        """
        warnings = []
        for index, (position, cell) in enumerate(self.cells):
            span = Span(file, *position, sheet=sheet)
            if index < MAX_NAMED_CELLS:
                stored = _quoted(cell.stored)
                shown = _quoted(cell.shown or str(cell.value))
                warnings.append(diagnostic(cell.code, span, stored=stored, shown=shown))
            else:
                warnings.append(diagnostic(MORE_CELLS, span, count=self.count - index))
        return tuple(warnings)


def _quoted(text: str) -> str:
    return clean_name(text[:_MAX_QUOTED]) + ("…" if len(text) > _MAX_QUOTED else "")
