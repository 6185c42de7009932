"""Rivals who keep a candidate from a place, although ranks or another award are still open."""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Mapping
from collections.abc import Set as AbstractSet

from attrs import frozen

from covenant_rules._engine.formula.interval import Interval


@frozen
class Rivals:
    """Sure candidates for an award, of whom up to *leaving* may drop out by winning another award."""

    members: AbstractSet[str]
    leaving: int = 0

    def ahead_of(self, keys: Mapping[str, Interval]) -> dict[str, int]:
        """Return, for those in *keys*, how many of the rivals among them stay ahead in any case.

        A greater key comes first. A rival is surely ahead if its lowest key lies above the other's highest, so those
        without a highest key are left out. The count is below 0 where more rivals may leave than are ahead.
        """
        rival_lows = sorted(
            key.low for who, key in keys.items() if who in self.members and key.low is not None
        )
        return {
            who: len(rival_lows) - bisect_right(rival_lows, key.high) - self.leaving
            for who, key in keys.items()
            if key.high is not None
        }
