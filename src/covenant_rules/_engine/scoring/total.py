"""A total for programs, as a `Decimal`."""

from __future__ import annotations

from decimal import Decimal

from covenant_rules._common.language import number_text
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.model.terms import Rounding
lazy from covenant_rules._engine.compiled.printed_numbers import printed_points


def printed_decimal(points: Interval, rounding: Rounding) -> Decimal | None:
    """Return *points* as tables print them, or None while they are a range."""
    if points.exact is None:
        return None
    printed = printed_points(points, rounding).exact
    assert printed is not None
    return Decimal(number_text(printed, "en", rounding.decimals))
