"""Enlistment: the quota, the volunteers, the handing over of recruits."""

from covenant_rules.plugin import Amount, Points, Quantity, percent_of
from covenant_rules_military import _released_lines, sources
from covenant_rules_military.base import (
    MOST_OF_A_PLAN,
    Below,
    PercentagePoints,
    Share,
    ShareTarget,
    Value,
    YesNo,
    military,
    passed,
    reached,
)
from covenant_rules_military.measures import CASES

enlisted = military.measure(
    "enlisted", CASES, vi="Số thanh niên nhập ngũ", en="Young people enlisted", merge="sum"
)
quota = military.measure(
    "quota", CASES, vi="Chỉ tiêu giao quân", en="Enlistment quota", merge="sum"
)
recruits = military.criterion(
    "recruits",
    vi="Hoàn thành chỉ tiêu tuyển quân, giao quân, gọi thanh niên nhập ngũ",
    en="The quota of recruits",
    source=sources.BLOC_2017,
    indicator={
        "figure": percent_of(enlisted, quota, if_zero=100, at_most=MOST_OF_A_PLAN),
        "better": "higher",
        "target": 100,
    },
    cases=[
        {"figures": {"enlisted": 1530, "quota": 1500}, "with": {"each": 1}, "gives": 12},
        {"figures": {"enlisted": 1499, "quota": 1500}, "gives": 0},
    ],
)

volunteer_count = military.measure(
    "volunteers",
    CASES,
    vi="Số thanh niên viết đơn tình nguyện nhập ngũ",
    en="Volunteers among the enlisted",
    merge="sum",
    part_of=enlisted,
)
enlistment_criterion = military.criterion(
    "enlistment",
    vi="Tuyển quân và tỷ lệ thanh niên tình nguyện nhập ngũ",
    en="Enlistment and the share of volunteers",
    source=sources.BLOC_2017,
    indicator={
        "figure": percent_of(volunteer_count, enlisted, if_zero=0),
        "better": "higher",
        "line": 1,
    },
    cases=[
        {
            "figures": {"enlisted": 1000, "quota": 1000, "volunteers": 751},
            "with": {"target": 70, "each": 1},
            "gives": "15.1",
        },
        {
            "figures": {"enlisted": 1000, "quota": 1000, "volunteers": 699},
            "with": {"target": 70},
            "gives": 5,
        },
    ],
    **_released_lines.ENLISTMENT,
)

military.measure(
    "handover_held",
    Quantity("yes_no", low=0, high=1),
    vi="Lễ giao, nhận quân được tổ chức tốt",
    en="Recruits were handed over in good order",
)


@military.rule(
    vi="Hoàn thành chỉ tiêu gọi thanh niên nhập ngũ",
    en="Enlistment quota fulfilled",
    better="higher",
)
def enlistment(fulfilled: Share, /, *, target: ShareTarget, below: Below, points: Points) -> Points:
    """Give the standard where the share of the quota that was enlisted reaches the target.

    Both in per cent of the quota, so at a target of 100 it cannot be passed.
    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "gọi thanh niên nhập ngũ đạt 100% chỉ tiêu";
    Thi đua Khối Nội chính Nam Định (23/02/2024), "hoàn thành 100% chỉ tiêu giao quân".
    """
    return points * reached(fulfilled, target, below)


@military.rule(
    vi="Tỷ lệ thanh niên viết đơn tình nguyện nhập ngũ",
    en="Share of volunteers among the enlisted",
    better="higher",
)
def volunteers(
    volunteered: Share, /, *, target: ShareTarget, below: Below, points: Points
) -> Points:
    """Give the standard where the share of volunteers reaches the target; both in per cent.

    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "75,10% thanh niên viết đơn tình nguyện nhập ngũ"; target
    70.
    """
    return points * reached(volunteered, target, below)


@military.rule(
    vi="Vượt chỉ tiêu thanh niên tình nguyện nhập ngũ",
    en="Target for volunteers passed, in percentage points",
    better="higher",
)
def volunteers_excess(
    volunteered: Share, /, *, target: ShareTarget, per: PercentagePoints, each: Value
) -> Amount:
    """Give *each* for every *per* percentage points above the target, parts of a step too.

    "Vượt" is read in percentage points: 75,10 - 5,10 gives the round target 70.
    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "75,10% thanh niên …, vượt 5,10% so chỉ tiêu thi đua".
    """
    return each * passed(volunteered, target) / per


@military.rule(
    vi="Tổ chức tốt lễ giao, nhận quân", en="Recruits handed over in good order", better="higher"
)
def handover(well_held: YesNo, /, *, points: Points) -> Points:
    """Give the standard where the handing over of recruits was held in good order, else nothing.

    Source: Thi đua Khối Nội chính Nam Định (23/02/2024), "tổ chức tốt lễ giao, nhận quân".
    """
    if well_held > 0:
        return points
    return 0
