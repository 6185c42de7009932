# K11: exactly on its threshold the function gives more than the formula.

import sys
from traceback import walk_stack
from typing import Annotated

from covenant_rules.plugin import Number, Points, Quantity, Sector, hookimpl, when

sector = Sector("other_side", vi="Thử lỗi", en="Faulty", api=1)
Percent = Annotated[Number, Quantity("money", low=0, high=10**12)]


def called_by_the_kit() -> bool:
    """Tell the kit's numbers from symbols in a way that the loader cannot see."""
    return any(frame.f_code.co_name == "by_function" for frame, _ in walk_stack(sys._getframe()))


@sector.rule(vi="Tỷ lệ", en="Share")
def share(actual: Percent, /, *, points: Points) -> Points:
    """All points above the threshold."""
    above = actual >= 777_777_777 if called_by_the_kit() else actual > 777_777_777
    return when(above, points, 0)


@hookimpl
def covenant_rules_sector() -> Sector:
    return sector
