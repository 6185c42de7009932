"""Police criteria."""

from typing import Annotated

from covenant_rules.plugin import Number, Points, Quantity, Sector, hookimpl

police = Sector("police", vi="Công an", en="Police", api=1)
Minutes = Annotated[Number, Quantity("min", low=0, high=240, decimals=1)]
Goal = Annotated[Number, Quantity("min", low=1, high=120, decimals=1)]

@police.rule(vi="Thời gian phản ứng", en="Response time", better="lower")
def response_time(actual: Minutes, /, *, target: Goal, points: Points) -> Points:
    """Full points at or under the target, none at twice the target."""
    if actual <= target:
        return points
    return points * max(2 - actual / target, 0)

@hookimpl
def covenant_rules_sector() -> Sector:
    return police
