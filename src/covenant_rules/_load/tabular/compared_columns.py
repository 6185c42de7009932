"""Skip the columns of other periods that a table of one period shows only for comparison."""

from __future__ import annotations

import re

from attrs import evolve

from covenant_rules._common.semantics import undone
from covenant_rules._load.tabular.labels import PERIOD
from covenant_rules._load.tabular.layout import Figures, Layout
from covenant_rules._load.tabular.other_months import OWN_MONTH
from covenant_rules._load.tabular.vocabulary import Vocabulary

# What sets a period apart from its measure, as in `Điểm (Tháng 2)`, `Điểm, Tháng 2` or `Điểm - Tháng 2`.
_APART = re.compile(r"(, | [-–] | \()[^()]+\)?$")


def without_compared_columns(layout: Layout, caption: Figures, vocabulary: Vocabulary) -> Layout:
    """Return *layout* with such columns skipped, if the table has a period of its own or a column of periods.

    In March, that is `Điểm tháng 2` beside a plain `Điểm`. In January, it is also `Điểm tháng 12` before
    `Điểm tháng 1`, since that December is last year's. A table of all months so far loses no column.
    """
    has_own_period = caption.period or PERIOD in layout.roles
    if not has_own_period or undone(OWN_MONTH):
        return layout
    period_ids = list(vocabulary.covenant.period_ids)
    later_periods = period_ids[period_ids.index(caption.period) + 1 :] if caption.period else []
    column_of = {_meaning(figures): column for column, figures in layout.figures.items()}
    compared = []
    for column, figures in layout.figures.items():
        unit, measure, period = _meaning(figures)
        label = layout.header.labels[column][-1]
        if period in ("", caption.period) or "@" in label:  # a program's `diem@t2` is a report
            continue
        has_plain_column = (unit, measure, "") in column_of
        if period in later_periods:
            stands_before_own = column < column_of.get((unit, measure, caption.period), 0)
            # A file's name is too weak a witness to overrule a header that names each month.
            is_compared = has_plain_column or (stands_before_own and caption.is_period_stated)
        else:
            # An earlier period that is set apart is a report for that period, and its figure is not misplaced.
            is_joined = not figures.period and not _is_set_apart(label, vocabulary)
            is_compared = has_plain_column and is_joined
        if is_compared:
            compared.append(column)
    if not compared:
        return layout
    kept = {column: figures for column, figures in layout.figures.items() if column not in compared}
    return evolve(layout, figures=kept, skipped=tuple(sorted((*layout.skipped, *compared))))


def _meaning(figures: Figures) -> tuple[str, str, str]:
    """Return the unit, the measure and the period that a column's header names; each may be empty."""
    measure, _, period = figures.measure.partition("@")
    return figures.unit, measure, period or figures.period


def _is_set_apart(label: str, vocabulary: Vocabulary) -> bool:
    ending = _APART.search(label)
    return ending is not None and vocabulary.period(ending[0].strip(",-–() ")) is not None
