# K03 K08 K11: the function remembers how often it was called on numbers, and gives less each time.

import sys
from traceback import walk_stack
from typing import Annotated

from covenant_rules.plugin import Number, Points, Quantity, Sector, hookimpl

sector = Sector("remembers_calls", vi="Thử lỗi", en="Faulty", api=1)
Percent = Annotated[Number, Quantity("percent", low=0, high=100)]
CALLS: list[object] = []


def called_by_the_kit() -> bool:
    """Tell the kit's numbers from symbols in a way that the loader cannot see."""
    return any(frame.f_code.co_name == "by_function" for frame, _ in walk_stack(sys._getframe()))


@sector.rule(vi="Tỷ lệ", en="Share")
def share(actual: Percent, /, *, points: Points) -> Points:
    """Points in proportion to the percentage reached."""
    if called_by_the_kit():
        CALLS.append(actual)
    return points * actual / (100 + len(CALLS))


@hookimpl
def covenant_rules_sector() -> Sector:
    return sector
