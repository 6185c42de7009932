"""The one rule by which papers put the figures of several units together."""

from __future__ import annotations

import re
from enum import IntEnum, auto

from covenant_rules._engine.compiled.titles import bare_title
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS, Measure, Unit
from covenant_rules._engine.formula.units_of_measure import last_brackets

_NO_AMOUNTS = (Unit.POINTS, *UNITS_IN_WORDS)
_RATE = r"(?:%o?|‰|phần (?:trăm|nghìn|ngàn)|per ?(?:cent|mille))(?!\w)"
# A title that ends as "(‰)", "(%/năm)", "(đơn vị tính: %)" or ", %" does. In "(đạt 100%)" the per cent is no unit.
_ENDS_IN_RATE = re.compile(rf"[(\[:] ?{_RATE}[^()\[\]]*[)\]]$|[^\d ] {_RATE}[)\]]?$", re.IGNORECASE)
# "Tỷ lệ (%) hộ nghèo", unless later brackets give another unit.
_HAS_RATE_INSIDE = re.compile(rf"\({_RATE}\)[^()]*$", re.IGNORECASE)


class Pooling(IntEnum):
    """How figures are put together. Where covenants disagree, the last of these holds."""

    MEAN_BY_DEFAULT = auto()
    SUM = auto()
    MEAN = auto()


def pooling_of(measure: Measure) -> Pooling | None:
    """Return whether a paper adds the units' figures of *measure* or takes their mean; None if it does neither.

    The covenant's `merge`, which says how the figures of merged units combine, goes before any default.
    But a reported rate is never added, and rates, points, dates and levels get no mean.
    """
    quantity = measure.quantity
    if quantity.range.exact is not None:  # the fixed base of an index
        return None
    if _is_rate(measure):
        return None
    if measure.merge == "sum":
        return Pooling.SUM
    unit_in_title = last_brackets(measure.title.vi)
    if quantity.unit in _NO_AMOUNTS:
        return None
    if measure.merge is not None:  # any other way to merge says that the figures do not add up
        return Pooling.MEAN
    if "/" in unit_in_title:  # a count per head, as in "(lần/người/năm)": times a person a year
        return Pooling.MEAN_BY_DEFAULT
    # Only a count surely adds up. Money may be revenue or income per head, and a mean is true of both.
    return Pooling.SUM if quantity.unit is Unit.COUNT else Pooling.MEAN_BY_DEFAULT


def _is_rate(measure: Measure) -> bool:
    """Say whether a figure is in per cent or per mille, by its declared unit or by the one in its title."""
    if measure.quantity.unit in (Unit.PERCENT, Unit.PERCENTAGE_POINT):
        return True
    title = bare_title(measure.title.vi)
    # A count may mention a rate, as in "Số xã có tỷ lệ (%) hộ nghèo giảm" (communes whose rate of poverty fell).
    counts_things = measure.quantity.unit is Unit.COUNT and title.lower().startswith("số ")
    if not counts_things and _HAS_RATE_INSIDE.search(title):
        return True
    return bool(_ENDS_IN_RATE.search(title))


def may_be_rank(measure: Measure) -> bool:
    """Say whether *measure* may be a place in a ranking: a count that cannot be zero, and has no `merge`."""
    quantity = measure.quantity
    return quantity.unit is Unit.COUNT and bool(quantity.low) and measure.merge is None
