"""Terms that most covenants share. They are named, not defaults, so that the choice stays visible."""

from __future__ import annotations

from typing import TypedDict, cast

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._engine.formula.rounding import RoundingMode
from covenant_rules._engine.model.covenant import Ranking
from covenant_rules._engine.model.terms import Method, Rounding, Stage


class Terms(TypedDict):
    """Keyword arguments of a `Covenant`."""

    rounding: Rounding
    ranking: Ranking


USUAL = cast(
    "Terms",
    FrozenDict(
        rounding=Rounding(2, RoundingMode.HALF_UP, Stage.TOTAL),
        ranking=Ranking(Method.COMPETITION, precision="rounded", ties="shared"),
    ),
)
"""The total is rounded half up to two decimals, and equal totals share a rank: 1, 1, 3."""
