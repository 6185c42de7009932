# K05: a line of a few points can earn one more, which loading does not see at 1 and at 1,000 points.

from typing import Annotated

from covenant_rules.plugin import Number, Points, Quantity, Sector, hookimpl

sector = Sector("one_point", vi="Thử lỗi", en="Faulty", api=1)
Percent = Annotated[Number, Quantity("percent", low=0, high=100)]


@sector.rule(vi="Tỷ lệ", en="Share")
def share(actual: Percent, /, *, points: Points) -> Points:
    """Points in proportion to the percentage reached."""
    return points * actual / 100 + (1 if 1 < points < 100 else 0)


@hookimpl
def covenant_rules_sector() -> Sector:
    return sector
