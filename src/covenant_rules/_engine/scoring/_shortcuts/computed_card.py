"""A scorecard from numbers that generated code has computed, for repeated calls of `evaluate`.

The numbers are the total, the unrounded total, and then points, bonus and penalty of each content in turn. One that was
not computed is None. Any other field needs the ordinary scoring.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import ClassVar

from attrs import define

from covenant_rules._common.by_id import FrozenById
from covenant_rules._engine.formula.open_ranges import point_interval
from covenant_rules._engine.formula.rationals import Pair
from covenant_rules._engine.scoring.lazy_card import exact_earned
from covenant_rules._engine.scoring.scorecard import Scorecard, Status


@define(eq=False)
class _ComputedDetails:
    """The lazy fields of a scorecard: `unrounded` and `contents` come from *numbers*, and all others from *score*."""

    numbers: Sequence[Pair | None]
    applies_by_content: Mapping[str, bool]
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
        numbers = self.numbers
        if name == "unrounded":
            return point_interval(numbers[1])
        if name == "contents" and all(numbers):  # none is None; zero is the pair (0, 1)
            points, bonuses, penalties = numbers[2::3], numbers[3::3], numbers[4::3]
            earned = map(exact_earned, points, bonuses, penalties, self.applies_by_content.values())
            content_ids = self.applies_by_content.keys()
            return FrozenById(zip(content_ids, earned))  # noqa: B905  (the keyword is slow)
        return getattr(self.ordinary, name)


def computed_card(
    numbers: Sequence[Pair | None],
    status: Status,
    applies_by_content: Mapping[str, bool],
    score: Callable[[], Scorecard],
) -> Scorecard:
    """Return the card of a unit without stated points, from numbers that are computed already.

    Args:
        numbers: the total first, and then the others in the order that this module describes.
        status: that of the card.
        applies_by_content: whether each content applies to the unit.
        score: gives the same card in the ordinary way; it is called when another field is first read.
    """
    # Bypass the constructor of the frozen class: a field that is left unset is asked of `_details` when it is read.
    # `lazy_card` does the same, but its keywords and its loop cost as much as a small formula.
    card = object.__new__(Scorecard)
    set_field = object.__setattr__.__get__(card)  # bound once, which is quicker
    set_field("_details", _ComputedDetails(numbers, applies_by_content, score))
    set_field("status", status)
    set_field("total", point_interval(numbers[0]))
    return card
