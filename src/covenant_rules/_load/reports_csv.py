"""The reports of a bloc as CSV in long form, with one row for each figure. A record holds them so."""

from __future__ import annotations

import csv
import re
from fractions import Fraction
from io import StringIO

from covenant_rules._common.language import exact_text
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.formula.quantity import (
    PLAIN_DECIMALS,
    Quantity,
    Unit,
    day_text,
    unambiguous_text,
)
from covenant_rules._engine.formula.typed_numbers import with_sign_if_small
from covenant_rules._load.reports.form_layout import NO, YES, answers_by_key
from covenant_rules._load.tabular.cells import BLOC, MEASURE, NOTE, STAGE, UNIT, VALUE
from covenant_rules._load.tabular.csv_reader import DIGITS_PATTERN
from covenant_rules._load.tabular.values import may_be_thousands


def reports_csv(bloc: Bloc) -> str:
    """Return the reports of *bloc* as CSV in long form, which loads to the same reports."""
    stream = StringIO()
    notes = (note for report in bloc.reports for note in report.notes.values())
    # With commas, the value 3 and the note "5" would be written as 3,5, which is a Vietnamese decimal number.
    delimiter = ";" if any(re.match(DIGITS_PATTERN, note) for note in notes) else ","
    writer = csv.writer(stream, delimiter=delimiter, lineterminator="\n")
    has_blocs = any(report.bloc for report in bloc.reports)
    writer.writerow([UNIT, STAGE, MEASURE, VALUE, NOTE, *([BLOC] if has_blocs else [])])
    for report in bloc.reports:
        answers = answers_by_key(report, bloc)
        if not answers:  # an empty report still needs a row, so it gets one without a value
            first_measure = next(iter(bloc.covenant.measures), "")
            answers = {first_measure: (None, "")}
        for key, (value, note) in answers.items():
            measure_id, _, _period = key.partition("@")
            measure = bloc.covenant.measures.get(measure_id)  # None for a special row
            quantity = None if measure is None else measure.quantity
            text = report_value_text(value, quantity)
            # A per cent that is not in doubt came as text with its sign. The name of a level may end in one too.
            if isinstance(value, Fraction) and quantity and quantity.unit is Unit.PERCENT:
                text = text.removesuffix("%")
            row = [report.unit, report.stage, key, text, note]
            writer.writerow([*row, report.bloc] if has_blocs else row)
    return stream.getvalue()


def report_value_text(value: Fraction | str | None, quantity: Quantity | None) -> str:
    """Return a value as a report writes it, so that it is read back the same. Stated points have no *quantity*."""
    if not isinstance(value, Fraction):
        return value or ""
    if quantity is None:
        return unambiguous_text(value)
    match quantity.unit:
        case Unit.DATE:
            return day_text(value)
        case Unit.LEVEL:
            return quantity.names[int(value)]
        case Unit.YES_NO:
            return YES if value else NO
    # "2.125" could be read as thousands, and a long decimal as a float's noise. So a value is written plainly
    # only if its measure declares its decimals and it has few. Others get a safe form, such as "2.1250".
    has_many_decimals = 10**PLAIN_DECIMALS % value.denominator != 0
    text = exact_text(value)
    if quantity.decimals is None or has_many_decimals or may_be_thousands(text):
        text = unambiguous_text(value)
    return with_sign_if_small(text, value, quantity)
