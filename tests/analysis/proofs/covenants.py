"""Covenants that tests also prove in a process of their own."""

from tests.support.small_covenants import COUNT, SHARE, banded, covenant, criterion, per_case, percentage

MEASURES = {"x": SHARE, "n": COUNT}
GATED = covenant([criterion(5, percentage("x"), per_case("penalty", "n", 1, only_if="full"))], MEASURES)

XY = {"x": SHARE, "y": SHARE, "n": COUNT}
EXCLUSIVE = [
    criterion(5, banded("x", {">= 60": 5, "otherwise": 0})),
    criterion(5, banded("x", {"< 60": 5, "otherwise": 0})),
]
