"""How a mean treats parts whose standard points differ from its own, so that a perfect unit gets the full points."""

from __future__ import annotations

from collections.abc import Mapping
from fractions import Fraction
from typing import TYPE_CHECKING

from attrs import field, frozen

from covenant_rules._common.frozen import FrozenDict

if TYPE_CHECKING:
    from covenant_rules._engine.compiled.covenant import Content, Covenant


@frozen
class Averaging:
    """The parts of a content or of the total that do not enter its mean with their plain points.

    Attributes:
        outside_divisor: the ids of parts without standard points, such as a row of bonuses.
        factors: by id, what brings a part to the mean's own standard: 14 for a mark out of 5 in a mean of 70.
    """

    outside_divisor: frozenset[str] = frozenset()
    factors: Mapping[str, Fraction] = field(factory=FrozenDict, hash=False)


PLAIN_MEAN = Averaging()


def averaging_of(parent: Content | Covenant) -> Averaging:
    """Return how the mean of a content or of the total treats its parts."""
    return parent._averaging  # noqa: SLF001  (the classes are public, this is not)
