"""Standings as flat rows of plain values, which pandas, polars and web frameworks take as they are."""

from __future__ import annotations

from decimal import Decimal
from fractions import Fraction
from typing import Any

from covenant_rules._engine.compiled.printed_numbers import printed_points
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.scoring.scorecard import Scorecard
from covenant_rules._engine.scoring.total import printed_decimal


def card_row(card: Scorecard, rank: int | None, *, with_contents: bool = True) -> dict[str, Any]:
    """Return the row of one unit, with its points as decimals; one that is not classified has none.

    While figures are missing, its `total` is None, and `low` and `high` are the ends of its range.
    """
    rounding = card.filled.rounding
    # The ends of a range are rounded outwards here, so the rounding of all points below leaves them as they are.
    ends = printed_points(card.total, rounding)
    points = {"total": card.total, "low": _as_points(ends.low), "high": _as_points(ends.high)}
    if with_contents:
        for content, earned in card.contents.items():
            points[f"content_{content}"] = earned.points
    decimals: dict[str, Decimal | None] = dict.fromkeys(points)
    if card.is_classified:  # otherwise the same columns stay, all None
        decimals = {name: printed_decimal(value, rounding) for name, value in points.items()}
    return {
        "unit": card.unit,
        "title": card.title.vi,
        "bloc": card.bloc,
        "status": str(card.status),
        "rank": rank,
        **decimals,
    }


def _as_points(value: Fraction | None) -> Interval:
    return Interval(value, value)
