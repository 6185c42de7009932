"""Cells: one reported value with its place, whatever file it came from.

CSV text is read exactly. A data frame arrives through the Arrow PyCapsule interface, a Parquet file
as such a frame; floats, also those of a workbook, are taken only where the decimal that they stand
for fits the measure.
"""

from __future__ import annotations

import re
from datetime import date, datetime, time
from decimal import Decimal
from fractions import Fraction
from numbers import Integral

from attrs import field, frozen

from covenant_rules.files.documents.problems import visible
from covenant_rules.files.tabular.grid import Box, CellNumber  # noqa: F401
from covenant_rules.formula.quantity import IN_WORDS, SWITCH, Quantity, Unit
from covenant_rules.text.diagnostics import NumberError, Span, diagnostic
from covenant_rules.text.language import Text, unmarked, word

UNIT, STAGE, MEASURE, VALUE, NOTE = "unit", "stage", "measure", "value", "note"
TASK = "task"  # a table with this column lists tasks
BLOC = "bloc"
# What a report says of a criterion, a line or a measure, beside its values.
STATED, WAIVER, NOT_APPLICABLE, INVALID = "points", "waiver", "not_applicable", "invalid"
SELF_SCORE = (
    "self_score"  # the points that a unit gives itself: held against its evidence, never counted
)
AGREED = "agreed"  # points that a meeting agreed on, whatever the sheet gives
MARKS = (STATED, AGREED, WAIVER, NOT_APPLICABLE, INVALID, SELF_SCORE)
LONG = (UNIT, MEASURE, VALUE)
OPTIONAL = (STAGE, NOTE, BLOC)
DEFAULT_STAGE = "final"
LARGEST_CELL = 10_000
MOST_STAGES = 60  # a year has as many weeks; each is compared with all others
MOST_ROWS, MOST_COLUMNS = 1_000_000, 16_384  # about as many as Excel has
MOST_CELLS = 2_000_000  # of a table, blank ones too: 5,000 units with eighty measures, one a row


@frozen
class Cell:
    """One value that a unit reports at a stage.

    *at* is where it stands, *named* where its measure is named, *who* where its unit is. A list of tasks
    has a cell for each of them.
    """

    unit: str
    stage: str
    measure: str
    value: object
    note: str = field(converter=visible)
    at: Span
    named: Span
    who: Span
    is_task: bool = False

    @property
    def has_own_row(self) -> bool:
        """Whether its row says nothing else, so that the note speaks of it alone."""
        return self.named.line == self.at.line and self.named.column != self.at.column


def plain_value(value: object, quantity: Quantity) -> object:
    """Return what a cell holds for *quantity*: what a spreadsheet shows in per cent, by its number.

    Raises:
        NumberError: a date or a per cent stands where another unit is asked, or a time of day with it.
    """
    if isinstance(value, datetime):
        if value.time() != time():
            raise NumberError(diagnostic("E921", value=value))
        value = value.date()
    if isinstance(value, CellNumber):
        if value.percent and quantity.unit is not Unit.PERCENT:
            raise NumberError(diagnostic("E922", value=value, unit=quantity.name))
        return value.shown if quantity.unit in IN_WORDS else Fraction(value.shown)
    is_level = quantity.unit is Unit.LEVEL and not isinstance(value, bool)
    if is_level and isinstance(value, Integral | float | Decimal):
        return f"{Decimal(str(value)).normalize():f}"  # the level called 1, not the second one
    if isinstance(value, date) and quantity.unit is not Unit.DATE:
        shown = Text(vi=f"{value:%d/%m/%Y}", en=value.isoformat())
        raise NumberError(diagnostic("E920", value=shown, unit=quantity.name))
    return value


_NOT = ("", "khong", "khong co", "chua", "chua co", "none", "n", "k", "ko")  # without marks
_DENIES = re.compile(r"(khong|chua|ko|no|not)\b")


def says_yes(value: object) -> bool:
    """Say whether what stands under a mark such as `not_applicable:ID` makes it hold.

    `yes`, `có`, true and 1 do, and so does a word that says by whom or why; nothing, a dash, `no`,
    `không`, `chưa`, false and 0 do not, with or without their marks.

    Raises:
        NumberError: another number stands there, or words that begin with a no and go on.
    """
    if value is None or not str(value).strip():
        return False
    value = value.shown if isinstance(value, CellNumber) else value
    try:
        return SWITCH.accept(value) == 1
    except NumberError:
        if re.fullmatch(r"[+-]?[0-9.,]+", str(value).strip()):
            raise
        said = unmarked(str(value)).strip(" .-–")
        chosen = [word(f"papers.choice_{mark}") for mark in (NOT_APPLICABLE, INVALID)]  # in forms
        if said in {unmarked(text) for one in chosen for text in (one.vi, one.en)}:
            return True
        if said not in _NOT and _DENIES.match(said):
            raise  # `không thuộc diện` and `không được chấp nhận` mean opposite things
        return said not in _NOT
