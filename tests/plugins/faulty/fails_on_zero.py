# K04 K03 K11: called on the number zero, which is in range, the function fails.

import sys
from traceback import walk_stack
from typing import Annotated

from covenant_rules.plugin import Number, Points, Quantity, Sector, hookimpl

sector = Sector("fails_on_zero", vi="Thử lỗi", en="Faulty", api=1)
Percent = Annotated[Number, Quantity("percent", low=0, high=100)]


def called_by_the_kit() -> bool:
    """Tell the kit's numbers from symbols in a way that the loader cannot see."""
    return any(frame.f_code.co_name == "by_function" for frame, _ in walk_stack(sys._getframe()))


@sector.rule(vi="Tỷ lệ", en="Share")
def share(actual: Percent, /, *, points: Points) -> Points:
    """Points in proportion to the percentage reached."""
    if called_by_the_kit() and actual == 0:
        raise ValueError(actual)
    return points * actual / 100


@hookimpl
def covenant_rules_sector() -> Sector:
    return sector
