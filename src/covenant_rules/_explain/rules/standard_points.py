"""Points in terms of a criterion's standard points, so that rows with different points can share one rule."""

from __future__ import annotations

from fractions import Fraction

from attrs import field, frozen

from covenant_rules._common.language import Language, decimal_places, say
from covenant_rules._engine.compiled.covenant import Effect
from covenant_rules._engine.compiled.printed_numbers import format_figure
from covenant_rules._explain.rules.conditions import PERCENT


@frozen
class Standard:
    """The standard *points* of a row, to be called by name; *with_shares*, a bonus is a per cent of them."""

    points: Fraction
    with_shares: bool = field(default=False, kw_only=True)

    def name(self, points: Fraction, effect: Effect, language: Language) -> str:
        """Return *points* as "the standard points" or "5 % of the standard points"; "" where they stay a number."""
        if not points or not self.points:
            return ""
        if effect is Effect.AWARD and points == self.points:
            return say("clauses.all_standard_points", language)
        share = 100 * points / self.points
        if effect is Effect.BONUS and self.with_shares and decimal_places(share) is not None:
            per_cent = format_figure(share, PERCENT, language, exactly=True)
            return say("clauses.of_standard_points", language, per_cent)
        return ""


IN_NUMBERS = Standard(Fraction(0))
