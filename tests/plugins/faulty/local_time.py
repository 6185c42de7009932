# K08: a weight is the year in which the module was imported.

import time
from typing import Annotated

from covenant_rules.plugin import Number, Points, Quantity, Sector, hookimpl

sector = Sector("local_time", vi="Thử lỗi", en="Faulty", api=1)
Percent = Annotated[Number, Quantity("percent", low=0, high=100)]
YEAR = time.localtime().tm_year


@sector.rule(vi="Tỷ lệ", en="Share")
def share(actual: Percent, /, *, points: Points) -> Points:
    """Points in proportion to the percentage reached."""
    return points * actual / 100 * 2000 / YEAR


@hookimpl
def covenant_rules_sector() -> Sector:
    return sector
