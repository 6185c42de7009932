"""The border guard's own ground: crime fought, order kept."""

from covenant_rules.plugin import Points
from covenant_rules_military import _released_lines, sources
from covenant_rules_military.base import Below, Count, CountTarget, military, reached
from covenant_rules_military.measures import CASES

border_incidents = military.measure(
    "border_incidents",
    CASES,
    vi="Số vụ gây mất trật tự trên địa bàn biên giới",
    en="Incidents in the border area",
    merge="sum",
)
border_order_criterion = military.criterion(
    "border_order",
    vi="Giữ vững trật tự địa bàn biên giới",
    en="Order in the border area",
    source=sources.NAM_DINH_2023,
    indicator={"figure": border_incidents, "better": "lower", "target": 0},
    cases=[{"figures": {"border_incidents": 2}, "gives": 0}],
    **_released_lines.BORDER_ORDER,
)

military.measure(
    "border_cases",
    CASES,
    vi="Số vụ tội phạm đã đấu tranh, xử lý",
    en="Cases of crime handled",
    merge="sum",
)


@military.rule(
    vi="Đấu tranh với các loại tội phạm ở khu vực biên giới",
    en="Crime fought in the border area",
    better="higher",
)
def border_crime(handled: Count, /, *, target: CountTarget, below: Below, points: Points) -> Points:
    """Give the standard where as many cases of crime were handled as registered; counts of cases.

    Source: Thi đua Khối Nội chính Nam Định (23/02/2024), "đẩy mạnh công tác đấu tranh với các loại tội phạm"; no
    figures.
    """
    return points * reached(handled, target, below)


@military.rule(
    vi="Giữ vững trật tự an toàn xã hội trên địa bàn biên giới",
    en="Order kept in the border area",
    better="lower",
)
def border_order(incidents: Count, /, *, points: Points) -> Points:
    """Give the standard where nothing broke the order of the border area, else nothing.

    Source: Thi đua Khối Nội chính Nam Định (23/02/2024), "giữ vững trật tự an toàn xã hội trên địa bàn".
    """
    if incidents == 0:
        return points
    return 0
