"""Tell whether cells that were not read hold figures. Letterheads and signatures do not, and need no warning."""

from __future__ import annotations

import re
from collections.abc import Sequence
from contextlib import suppress
from itertools import pairwise

from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._common.language import fold_for_search
from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.formula.amounts import split_amount
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._engine.formula.units_of_measure import is_unit_of_measure
from covenant_rules._load.tabular.grid import BadCell, cell_text
from covenant_rules._load.tabular.headers import is_figure
from covenant_rules._load.tabular.values import parse_value
from covenant_rules._load.tabular.vocabulary import Vocabulary

# Labels whose number is no figure: `Mẫu số` (form no.), `Năm báo cáo:` (year), `Điện thoại` (telephone).
_LETTERHEAD_FIELD = re.compile(
    r"(so|(mau|bieu)( so)?|(nam|ngay|ky)( bao cao| lap)?|(so )?dien thoai|s?dt|fax) ?:?"
)


def holds_figures(row: Sequence[object], vocabulary: Vocabulary) -> bool:
    """Say whether a row has a number, an answer such as `Đạt` (met), or the name of a measure.

    What follows a label of a letterhead, such as `Mẫu số` (form no.), does not count.
    """
    texts = [text for value in row if (text := cell_text(value))]
    if any(isinstance(value, BadCell) and cell_text(value) for value in row):
        return True
    # From the right, where the figures mostly stand: words are slow to rule out.
    return any(
        _is_value(text, vocabulary) and not _LETTERHEAD_FIELD.fullmatch(fold_for_search(previous))
        for text, previous in pairwise([*reversed(texts), ""])
    )


def _is_value(text: str, vocabulary: Vocabulary) -> bool:
    """Say whether a text is a number, an amount such as `5 tỷ`, a measure's name, or a level or yes of some measure."""
    digits, unit_of_measure = split_amount(text)
    if is_figure(text) or (digits and is_unit_of_measure(unit_of_measure)):
        return True
    if vocabulary.candidate_keys(text.partition(":")[0]):
        return True
    for quantity in _quantities_in_words(vocabulary):
        with suppress(CovenantError):
            parse_value(text, quantity)
            return True
    return False


@once_per_value
def _quantities_in_words(vocabulary: Vocabulary) -> set[Quantity]:
    quantities = (measure.quantity for measure in vocabulary.covenant.measures.values())
    return {quantity for quantity in quantities if quantity.unit in (Unit.LEVEL, Unit.YES_NO)}
