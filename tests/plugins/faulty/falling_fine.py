# K20: nine complaints cost 4.5 points, and ten cost only 2.

from typing import Annotated

from covenant_rules.plugin import Number, Points, Quantity, Sector, hookimpl

sector = Sector("falling_fine", vi="Thử lỗi", en="Faulty", api=1)
Percent = Annotated[Number, Quantity("percent", low=0, high=100)]
Count = Annotated[Number, Quantity("count", low=0, high=1000)]


@sector.rule(vi="Chất lượng", en="Quality", better="higher")
def share(actual: Percent, complaints: Count, /, *, points: Points) -> Points:
    """Points in proportion to the share, less a fine for complaints."""
    fine = 0.5 * complaints if complaints < 10 else 2
    return max(points * actual / 100 - fine, 0)


@hookimpl
def covenant_rules_sector() -> Sector:
    return sector
