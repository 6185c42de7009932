"""Population data: identity cards, and the place of the province in national lists."""

from typing import Annotated

from covenant_rules.plugin import Number, Points, Quantity, percent_of
from covenant_rules_police import _released_lines, sources
from covenant_rules_police.base import Below, Share, ShareTarget, police, reached
from covenant_rules_police.measures import CITIZENS, PLACE

Place = Annotated[Number, Quantity("number", low=1)]

eligible_citizens = police.measure(
    "eligible_citizens",
    CITIZENS,
    vi="Số công dân đủ điều kiện cấp căn cước",
    en="Citizens eligible for a card",
    merge="sum",
)
# Cards are counted in another register, and may outnumber the eligible citizens. The rate then counts as 100 %.
cards_issued = police.measure(
    "cards_issued",
    CITIZENS,
    vi="Số công dân đã được cấp căn cước",
    en="Citizens with a card",
    merge="sum",
)
identity_cards_criterion = police.criterion(
    "identity_cards",
    vi="Cấp căn cước công dân",
    en="Identity cards",
    source=sources.NAM_DINH_2023,
    indicator={
        "figure": percent_of(cards_issued, eligible_citizens, if_zero=100),
        "better": "higher",
    },
    cases=[
        {
            "figures": {"cards_issued": 999, "eligible_citizens": 1000},
            "with": {"target": 100},
            "gives": 0,
        },
        {
            "figures": {"cards_issued": 1000, "eligible_citizens": 1000},
            "with": {"target": 100},
            "gives": 10,
        },
    ],
    **_released_lines.IDENTITY_CARDS,
)

police.measure(
    "electronic_identity_rank",
    PLACE,
    vi="Thứ hạng toàn quốc về kích hoạt định danh điện tử",
    en="Place in electronic identity",
)
police.measure(
    "population_data_rank",
    PLACE,
    vi="Thứ hạng toàn quốc về dữ liệu dân cư, căn cước",
    en="Place in population data",
)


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
