"""Wanted persons (đối tượng truy nã) who were caught or persuaded to surrender."""

from covenant_rules.plugin import Amount, Points, percent_of
from covenant_rules_police import _released_lines, sources
from covenant_rules_police.base import (
    Below,
    Count,
    PercentagePoints,
    ShareTarget,
    Value,
    passed,
    police,
    reached,
    share,
)
from covenant_rules_police.measures import CASES

wanted_listed = police.measure(
    "wanted", CASES, vi="Tổng số đối tượng truy nã hiện có", en="Wanted persons", merge="sum"
)
wanted_caught = police.measure(
    "wanted_caught",
    CASES,
    vi="Số đối tượng truy nã đã bắt, vận động",
    en="Wanted persons caught or persuaded",
    merge="sum",
    part_of=wanted_listed,
)
wanted_criterion = police.criterion(
    "wanted",
    vi="Bắt, vận động đối tượng truy nã",
    en="Wanted persons caught",
    source=sources.BLOC_2017,
    indicator={"figure": percent_of(wanted_caught, wanted_listed, if_zero=100), "better": "higher"},
    cases=[
        {"figures": {"wanted_caught": 125, "wanted": 289}, "with": {"target": 30}, "gives": 10},
        {
            "figures": {"wanted_caught": 15, "wanted": 100},
            "with": {"target": 30, "below": "proportion"},
            "gives": 5,
        },
    ],
    **_released_lines.WANTED,
)


@police.rule(
    vi="Tỷ lệ bắt, vận động đối tượng truy nã",
    en="Share of wanted persons caught or persuaded to surrender",
    better="higher",
)
def wanted(
    caught: Count, listed: Count, /, *, target: ShareTarget, below: Below, points: Points
) -> Points:
    """Give the standard where the share of wanted persons caught reaches the target.

    Counts of persons; the target in per cent. With nobody wanted the target is met.
    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "125 đối tượng đạt 43,25%", target 30; of all wanted
    persons only the share is printed, and 289 is the one whole number that gives it.
    """
    return points * reached(share(caught, listed, if_none=100), target, below)


@police.rule(
    vi="Vượt chỉ tiêu bắt, vận động đối tượng truy nã",
    en="Target for wanted persons passed, in percentage points",
    better="higher",
)
def wanted_excess(
    caught: Count, listed: Count, /, *, target: ShareTarget, per: PercentagePoints, each: Value
) -> Amount:
    """Give *each* for every *per* percentage points above the target, parts of a step too.

    "Vượt" is read in percentage points: 43,25 - 13,25 gives the round target 30.
    Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018), "đạt 43,25%, vượt 13,25% so chỉ tiêu kế hoạch".
    """
    return each * passed(share(caught, listed, if_none=0), target) / per
