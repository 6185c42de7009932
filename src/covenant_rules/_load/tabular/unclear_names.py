"""Find the names of figures whose month has a second reading: a scale of marks, or a month of last year.

A name that states its year has neither, so that is the way out of both.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.scoring.period_names import YEAR
from covenant_rules._load.tabular.layout import Layout
from covenant_rules._load.tabular.other_months import SCALE, has_diacritics
from covenant_rules._load.tabular.vocabulary import Vocabulary

_MONTH_WITHOUT_TONE = re.compile(r"\bthang \d", re.IGNORECASE)


def unclear_names(
    keys: Mapping[str, str], own_period: str, vocabulary: Vocabulary, *, has_other_period: bool
) -> list[str]:
    """Return those names of a table's figures that may not mean the period which was read in them.

    *keys* has what each name was read as, such as `diem@t12`. *own_period* is the table's, or "".
    """
    periods = {name: key.partition("@")[2] for name, key in keys.items()}
    unclear = {
        *_possible_scales(keys, vocabulary, has_other_period=has_other_period),
        *_possibly_of_last_year(periods, own_period, vocabulary),
    }
    return [
        name
        for name in keys
        if name in unclear and periods[name] != own_period and not re.search(f"@|{YEAR}", name)
    ]


def _possible_scales(
    keys: Mapping[str, str], vocabulary: Vocabulary, *, has_other_period: bool
) -> Iterator[str]:
    """Yield names such as `KPI (thang 10)`, unless the table spells another month without its tone too.

    Without brackets, `Diem thang 10` is in doubt only where the table gives a period in another place.
    """
    # Among words with diacritics, a scale was not read as a month in the first place.
    toneless = {
        name: key
        for name, key in keys.items()
        if "@" in key and _MONTH_WITHOUT_TONE.search(name) and not has_diacritics(name)
    }
    if len({key.partition("@")[2] for key in toneless.values()}) > 1:
        return
    for name, key in toneless.items():
        measure = vocabulary.measures.get(key)
        is_mark = measure is not None and measure.quantity.unit in (Unit.POINTS, Unit.NUMBER)
        scale = SCALE.search(name)
        if scale is None or not (has_other_period or f"({scale[0]})" in name):
            continue
        # In `KPI (thang 10) T3`, the period was read from other words than the scale.
        if is_mark and vocabulary.period(scale[0]) == key.partition("@")[2]:
            yield name


def _possibly_of_last_year(
    periods: Mapping[str, str], own_period: str, vocabulary: Vocabulary
) -> Iterator[str]:
    """Yield the names of the year's last period, in a table of an earlier one that lacks some between the two.

    January's table may show December for comparison. A table of all twelve months has no such gap.
    """
    # A figure without a period of its own has the table's.
    in_table = {period or own_period for period in periods.values()}
    if not own_period or own_period not in in_table:
        return
    ids = vocabulary.covenant.period_ids
    if not in_table.issuperset(ids[ids.index(own_period) :]):
        yield from (name for name, period in periods.items() if period == ids[-1])


def keys_of_columns(layout: Layout) -> dict[str, str]:
    """Return what the name of each column of figures was read as, such as `{"Điểm tháng 3": "diem@t3"}`."""
    keys = {}
    for column, figures in layout.figures.items():
        measure, _, period = figures.measure.partition("@")
        keys[name_of_column(layout, column)] = id_at_period(
            measure, period or figures.period or None
        )
    return keys


def name_of_column(layout: Layout, column: int) -> str:
    """Return the labels of a column as one name."""
    return " ".join(layout.header.labels.get(column, ()))
