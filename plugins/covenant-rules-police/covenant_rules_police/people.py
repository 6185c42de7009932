"""Population data: identity cards, and the place of the province in national lists."""

from __future__ import annotations

from typing import Annotated

from covenant_rules.plugin import Number, Points, Quantity
from covenant_rules_police.base import Below, Share, ShareTarget, police, reached

Place = Annotated[Number, Quantity("number", low=1)]


@police.rule(
    vi="Cấp căn cước công dân cho công dân đủ điều kiện",
    en="Identity cards issued to eligible citizens",
    better="higher",
)
def identity_cards(
    issued: Share, /, *, target: ShareTarget, below: Below, points: Points
) -> Points:
    """Give the standard where the share of eligible citizens with a card reaches the target.

    Both in per cent, so at a target of 100 it cannot be passed.
    Source: Thi đua Khối Nội chính Nam Định (23/02/2024), "hoàn thành cấp căn cước công dân gắn chíp cho 100% công dân
    đủ điều kiện".
    """
    return points * reached(issued, target, below)


@police.rule(
    vi="Thứ hạng toàn quốc theo đánh giá của cấp trên",
    en="Place in a national list kept by others",
    better="lower",
    wording={
        "vi": "xếp thứ {place} toàn quốc (chỉ tiêu từ thứ {within} trở lên)",
        "en": "place {place} in the nation (the target is place {within} or better)",
    },
)
def national_rank(place: Place, /, *, within: Place, points: Points) -> Points:
    """Give the standard to a place in the national list not worse than *within*, else nothing.

    "Một trong 2 đơn vị đứng đầu" is `within: 2`: which of the two places it was need not be known.
    Source: Thi đua Khối Nội chính Nam Định (23/02/2024), "xếp thứ nhất toàn quốc về chỉ tiêu kích hoạt tài khoản định
    danh điện tử", "một trong 2 đơn vị đứng đầu toàn quốc về tiến độ".
    """
    if place <= within:
        return points
    return 0
