"""A scorecard from numbers that generated code has computed, for repeated calls of `evaluate`.

The numbers are the total, the unrounded total, and then points, bonus and penalty of each content in turn. Each is a
`Pair` of numerator and denominator, or None if it was not computed. Any other field needs the ordinary scoring.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import ClassVar

from attrs import define

from covenant_rules.formula.open_ranges import point_interval
from covenant_rules.formula.rationals import Pair
from covenant_rules.scoring.lazy_card import exact_earned
from covenant_rules.scoring.scorecard import Scorecard, Status
from covenant_rules.text.by_id import FrozenById


@define(eq=False)
class _ComputedDetails:
    """The lazy fields of a scorecard: total and contents come from *numbers*, and all others from calling *score*."""

    numbers: Sequence[Pair | None]
    applies: Mapping[str, bool]
    score: Callable[[], Scorecard]
    _ordinary: Scorecard | None = None
    has_stated_points: ClassVar[bool] = False

    @property
    def ordinary(self) -> Scorecard:
        if self._ordinary is None:
            self._ordinary = self.score()
        return self._ordinary

    def field(self, name: str) -> object:
        """Compute the field *name* of the card."""
        # The numbers are the total, the unrounded total, and then points, bonus and penalty of each content in turn.
        numbers = self.numbers
        if name == "unrounded":
            return point_interval(numbers[1])
        if name != "contents" or not all(numbers):
            return getattr(self.ordinary, name)
        points, bonuses, penalties = numbers[2::3], numbers[3::3], numbers[4::3]
        earned = map(exact_earned, points, bonuses, penalties, self.applies.values())
        return FrozenById(zip(self.applies, earned))  # noqa: B905  (the keyword is slow)


def computed_card(
    numbers: Sequence[Pair | None],
    status: Status,
    applies: Mapping[str, bool],
    score: Callable[[], Scorecard],
) -> Scorecard:
    """Return the card of a unit without stated points, from numbers that are computed already.

    Args:
        numbers: the total first, and then the others in the order that this module describes.
        status: that of the card.
        applies: whether each content applies to the unit, by id.
        score: gives the same card in the ordinary way; it is called when another field is first read.
    """
    # This is `lazy_card` without its keywords and its loop, which cost as much as a small formula.
    card = object.__new__(Scorecard)
    put = object.__setattr__.__get__(card)
    put("_details", _ComputedDetails(numbers, applies, score))
    put("status", status)
    put("total", point_interval(numbers[0]))
    return card
