"""What Excel lets into the cells of a form, and what it says beside them.

A *validation* is the options of xlsxwriter's `data_validation`. The passport holds the entries of long drop-down lists.
"""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any

from attrs import define, evolve, field
lazy from xlsxwriter.worksheet import Worksheet

from covenant_rules._common.diagnostics import column_letters
from covenant_rules._common.language import Language, exact_text, key_for_count, say
from covenant_rules._engine.compiled.printed_numbers import MAX_DECIMALS, printed_ends
from covenant_rules._engine.formula.quantity import (
    UNBOUNDED_FIGURE,
    UNPRINTED_UNITS,
    Quantity,
    Unit,
)
from covenant_rules._engine.formula.units_of_measure import split_unit, states_denomination
from covenant_rules._engine.model.terms import NO_MAXIMUM
from covenant_rules._load.forms.filled_forms import PASSPORT
from covenant_rules._load.reports.form_layout import (
    CHOICES,
    NO,
    Kind,
    Row,
    choice_word,
    without_hints,
)
from covenant_rules._office.xlsx.writer import clean_text

FIRST_LIST_COLUMN = 20  # of the passport, counted from 0
LONGEST_TITLE, LONGEST_MESSAGE = 32, 255  # what Excel shows beside a cell
FIRST_DAY = date(1900, 3, 1)  # Excel counts a 29 February 1900 that never was

Validation = Mapping[str, Any]


@define
class Validations:
    """The validations of one form. *level_lists* has the place in the passport of each list of levels."""

    language: Language
    level_lists: dict[tuple[str, ...], str] = field(factory=dict)

    def for_row(self, row: Row, cell: str) -> Validation | None:
        """Return the validation of the *cell*, such as `F7`, that takes the value of *row*; None if it needs none."""
        quantity = row.quantity
        if row.kind in CHOICES:  # an exemption or a rejection, which has one fixed word
            choice = choice_word(row.kind).in_(self.language)
            advice = self._say("filling_choose_or_no", choice)
            return self._drop_down([choice, self._say("no")], advice)
        if quantity is None:  # any text, such as the authority of a waiver
            return None
        if quantity.unit is Unit.YES_NO:
            return self._drop_down([self._say("yes"), self._say("no")], self._say("filling_choose"))
        if quantity.unit is Unit.LEVEL:
            return self._drop_down(self._register_list(quantity.names), self._say("filling_choose"))
        # Stated or agreed points may also be withdrawn, by typing a no.
        if row.kind is Kind.POINTS:
            return self._points_or_no(quantity, cell)
        # Any other value is a date or a number, and its limits are shown beside the cell.
        title = without_hints(row.title, self.language)
        messages = self._messages(_limits_in_words(quantity, self.language, title))
        if quantity.unit is Unit.DATE:
            return _date_validation(quantity, messages)
        return _number_validation(quantity, cell, messages)

    def write_level_lists(self, passport: Worksheet) -> None:
        """Write the names of levels where the drop-downs refer to them."""
        for column, names in enumerate(self.level_lists, start=FIRST_LIST_COLUMN):
            for row, name in enumerate(names):
                passport.write_string(row, column, name)

    def _say(self, key: str, *values: object) -> str:
        return clean_text(say(f"papers.{key}", self.language, *values))

    def _drop_down(self, source: list[str] | str, advice: str) -> Validation:
        return {"validate": "list", "source": source, **self._messages(advice)}

    def _points_or_no(self, quantity: Quantity, cell: str) -> Validation:
        """Return the validation of stated or agreed points, which a no withdraws."""
        is_points = _number_condition(quantity, cell)
        # Excel evaluates every argument of OR, and rounding a text is an error.
        formula = f'=IF(ISNUMBER({cell}),{is_points},OR({cell}="no",{cell}="{NO}"))'
        advice = self._say("filling_or_no", _limits_in_words(quantity, self.language))
        return {"validate": "custom", "value": formula, **self._messages(advice)}

    def _messages(self, advice: str) -> Validation:
        """Return the options that show *advice* beside a cell, and again when a value is refused."""
        message = advice[:LONGEST_MESSAGE]
        title = self._say("filling_wrong")[:LONGEST_TITLE]
        return {"input_message": message, "error_title": title, "error_message": message}

    def _register_list(self, names: tuple[str, ...]) -> str:
        """Reserve a column of the passport for the *names* of levels; return it as the source of a drop-down."""
        if names not in self.level_lists:
            column = column_letters(FIRST_LIST_COLUMN + len(self.level_lists) + 1)
            self.level_lists[names] = f"='{PASSPORT}'!${column}$1:${column}${len(names)}"
        return self.level_lists[names]


def _date_validation(quantity: Quantity, messages: Validation) -> Validation | None:
    """Return the validation of a date; None if its range is open, or begins before Excel counts days correctly."""
    if quantity.low is None or quantity.high is None:
        return None
    first = date.fromordinal(int(quantity.low))
    last = date.fromordinal(int(quantity.high))
    if first < FIRST_DAY:
        return None
    return {
        "validate": "date",
        "criteria": "between",
        "minimum": first,
        "maximum": last,
        **messages,
    }


def _number_validation(quantity: Quantity, cell: str, messages: Validation) -> Validation:
    condition = _number_condition(quantity, cell)
    if quantity.unit is Unit.PERCENT:  # Excel holds a typed 95% as 0.95
        as_fraction = _number_condition(evolve(quantity, step=None), f"ROUND({cell}*100,9)")
        condition = f"OR({condition},{as_fraction})"
    return {"validate": "custom", "value": f"={condition}", **messages}


def _number_condition(quantity: Quantity, cell: str) -> str:
    """Return Excel's test that *cell* holds a number that *quantity* allows.

    >>> _number_condition(Quantity(Unit.COUNT, 0, 10), "F7")
    'AND(ISNUMBER(F7),F7>=0,F7<=10,ROUND(F7,0)=F7)'
    """
    conditions = [f"ISNUMBER({cell})"]
    if quantity.low is not None:
        conditions.append(f"{cell}>={exact_text(quantity.low)}")
    if quantity.high is not None:
        conditions.append(f"{cell}<={exact_text(quantity.high)}")
    if quantity.decimals is not None:
        conditions.append(f"ROUND({cell},{quantity.decimals})={cell}")
    if quantity.step is not None:  # a whole number of steps, as nearly as Excel's floats can tell
        steps = f"{cell}/({exact_text(quantity.step)})"
        conditions.append(f"ABS({steps}-ROUND({steps},0))<0.000001")
    return f"AND({','.join(conditions)})"


def _limits_in_words(quantity: Quantity, language: Language, title: str = "") -> str:
    """Return in words which values the figure with this *title* may take: its range, unit, decimals and step."""
    # An end that only stands for "no limit" is not mentioned.
    low, high = printed_ends(quantity.range, UNBOUNDED_FIGURE)
    if quantity.unit is Unit.POINTS and high == NO_MAXIMUM:
        high = None
    ends = [quantity.format(end, language) for end in (low, high) if end is not None]
    range_key = _range_key(has_low=low is not None, has_high=high is not None)
    words = say(f"papers.filling_{range_key}", language, *ends)
    if quantity.unit is Unit.DATE:
        return words
    # A title such as "Thu (triệu đồng)", revenue in million đồng, gives the unit of a bare number.
    if states_denomination(title) and quantity.unit in (*UNPRINTED_UNITS, Unit.MONEY):
        _, unit = split_unit(title)
        words = f"{words} {unit}".strip()
    elif ends and quantity.unit not in (Unit.COUNT, Unit.NUMBER):  # the question names those
        words = f"{words} {quantity.name.in_(language)}"
    return ", ".join([words, *_precision_in_words(quantity, language)])


def _range_key(*, has_low: bool, has_high: bool) -> str:
    """Return the key of the words "from 0 to 100", "at least 0", "at most 100", or of those for any value."""
    if has_low:
        return "between" if has_high else "at_least"
    return "at_most" if has_high else "any"


def _precision_in_words(quantity: Quantity, language: Language) -> list[str]:
    """Return a phrase for the decimals and one for the step, each only where it restricts what may be typed."""
    phrases = []
    if quantity.decimals is not None and quantity.decimals < MAX_DECIMALS:
        key = key_for_count("decimals", quantity.decimals) if quantity.decimals else "whole"
        phrases.append(say(f"papers.filling_{key}", language, quantity.decimals))
    if quantity.step is not None:
        step = quantity.format(quantity.step, language)
        phrases.append(say("papers.filling_step", language, step))
    return phrases
