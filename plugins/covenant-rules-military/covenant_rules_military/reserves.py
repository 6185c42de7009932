"""The strength of reserve units (đơn vị dự bị động viên)."""

from datetime import date
from typing import Literal

from covenant_rules.plugin import Citation, Measure, Points, Quantity
from covenant_rules_military.base import Count, CountTarget, military
from covenant_rules_military.measures import CASES

LEAST_SPARE = 10  # per cent
MOST_SPARE = 15


@military.rule(vi="Đủ quân số dự bị và dự phòng", en="Full reserve strength, with spares")
def reserve_strength(
    established: CountTarget,
    placed: Count,
    spare: Count,
    /,
    *,
    above: Literal["missed", "met"],
    points: Points,
) -> Points:
    """Give the standard for full strength with 10 to 15 % spare; *above* says what more than 15 % counts as."""
    share = 100 * (spare / established)
    if placed < established or share < LEAST_SPARE:
        return 0
    if above == "missed" and share > MOST_SPARE:
        return 0
    return points


_established = military.measure(
    "reserve_established",
    Quantity("count", low=1, high=1_000_000),
    vi="Quân số biên chế của đơn vị dự bị động viên",
    en="Established strength of the reserve units",
    merge="sum",
)
_placed = military.measure(
    "reserve_placed",
    CASES,
    vi="Số quân nhân dự bị đã xếp vào biên chế",
    en="Reservists placed in posts",
    merge="sum",
)
_spare = military.measure(
    "reserve_spare", CASES, vi="Số quân nhân dự bị dự phòng", en="Spare reservists", merge="sum"
)


def _of_200(placed: int, spare: int) -> dict[Measure, int]:
    return {_established: 200, _placed: placed, _spare: spare}


reserves = military.criterion(
    "reserves",
    vi="Duy trì quân số đơn vị dự bị động viên",
    en="Reserve units kept at strength",
    source=Citation(
        "Luật 53/2019/QH14",
        "khoản 2 Điều 15",
        read="text",
        since=date(2020, 7, 1),
        copied=date(2025, 2, 28),
        binds={"vi": "đơn vị dự bị động viên", "en": "reserve units"},
        fixes={
            "vi": "quân số phải sắp xếp đủ và tỷ lệ dự phòng",
            "en": "the strength to be filled and the spare share",
        },
    ),
    lines=[
        {
            "award": reserve_strength,
            "with": {"above": "$above"},
            "from": {"established": _established, "placed": _placed, "spare": _spare},
        }
    ],
    defaults={"above": "missed"},
    reading={
        "vi": "Dự phòng 10 đến 15 % tính trên quân số biên chế. Chỉ xét người, không xét phương tiện, vũ khí.",
        "en": "The 10 to 15 % spare are of the established strength. People count here, not vehicles or arms.",
    },
    cases=[
        {"figures": _of_200(200, 20), "gives": 10},
        {"figures": _of_200(200, 30), "gives": 10},
        {"figures": _of_200(200, 19), "gives": 0},
        {"figures": _of_200(199, 25), "gives": 0},
        {"figures": _of_200(200, 31), "gives": 0},
        {"figures": _of_200(200, 31), "with": {"above": "met"}, "gives": 10},
    ],
)
