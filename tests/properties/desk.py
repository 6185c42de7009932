"""A small sector that tests build anew with other details."""

from typing import Annotated

import covenant_rules as cr
from covenant_rules.plugin import Citation, Number, Points, Quantity, Sector

PERCENT = Quantity("percent", low=0, high=100)


def desk(divisor=100, words="Share", rate="Rate"):
    sector = Sector("desk", vi="Một cửa", en="Front desk", api=1)

    @sector.rule(vi=words, en=words, better="higher")
    def part(value: Annotated[Number, PERCENT], /, *, points: Points) -> Points:
        """A share of the points."""
        return points * value / divisor

    sector.measure("files", Quantity("count", low=0), vi="Hồ sơ", en="Files")
    sector.measure("rate", PERCENT, vi=rate, en=rate)
    sector.measure("other", PERCENT, vi="Khác", en="Other")
    source = Citation("Quy chế", read="text")
    for name in ("rate", "other"):
        indicator = {"figure": f"desk.{name}", "better": "higher"}
        sector.criterion(f"by_{name}", vi=name, en=name, source=source, indicator=indicator)
    return cr.Registry.of(sector)
