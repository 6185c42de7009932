"""Rules as people write them: mypy and pyright accept this file, but for the lines that say otherwise."""

import math
from fractions import Fraction
from typing import Annotated

from covenant_rules.plugin import Amount, Number, Points, Quantity, Sector, Signed, clamp

office = Sector("office", vi="Văn phòng", en="Office", api=1)
Share = Annotated[float, Quantity("percent", low=0, high=100, decimals=2)]
Exact = Annotated[Number, Quantity("percent", low=0, high=100, decimals=2)]
Mark = Annotated[float, Quantity("number", low=0, high=10, decimals=1)]
Conduct = Annotated[str, Quantity("level", names=("yếu", "khá", "tốt"))]
CONDUCT_POINTS = {"tốt": 2.5, "khá": 1}


def _step(value: float) -> float:
    return 1 if value >= 97.5 else 0.5


@office.rule(vi="Một nửa", en="A half")
def halved(share: Exact, /, *, points: Points) -> Points:
    """Return half of the points from 80 %."""
    if share < 80:
        return 0
    return 0.5 * points


@office.rule(vi="Có trần", en="Capped")
def capped(share: Share, /, *, points: Points) -> Points:
    """Return the points in proportion, up to 50 %."""
    return min(share, 50) / 50 * points * _step(share)


@office.rule(vi="Cộng dồn", en="Running total")
def running(share: Share, mark: Mark, conduct: Conduct, leader: bool, /) -> Amount:
    """Return a sum that starts from a plain number."""
    score = 0.0
    score += 0.3 * share + clamp(mark, 0, 7.5) + math.floor(share / 10) + round(share, 1)
    if leader and conduct != "yếu":
        score += CONDUCT_POINTS[conduct]
    return max(0, score)


@office.rule(vi="Xếp loại", en="Class")
def class_of(mark: Mark, /) -> Conduct:
    """Return a level by its name."""
    return "tốt" if mark >= 8 else "yếu"


@office.rule(vi="Phần vượt", en="Excess")
def excess(share: Share, /) -> Share:
    """Return a computed figure."""
    return share - 80 if share > 80 else 0


@office.rule(vi="Đạt", en="Met")
def met(share: Share, /) -> bool:
    """Return an answer."""
    return share / 100 >= 0.9


@office.rule(vi="Như trước", en="As before")
def as_before(share: Exact, /) -> Signed:
    """Return numbers as earlier releases had them written."""
    return share * max(share * Fraction(1, 3), Number(0))


@office.rule(vi="Sai", en="Wrong")
def worded(share: Share, /) -> Signed:
    """Return a text, which is no number."""
    return "ten" if share else 0  # type: ignore[return-value]


Quantity("level", names=["fair", "good"])
capped(90, points=10)
capped(90.5, points=0.5)
halved(Number(90), points=Fraction(10))
capped("ninety", points=10)  # type: ignore[arg-type]
