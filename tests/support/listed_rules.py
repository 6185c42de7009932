"""Rules whose words take several lines. They are model-written."""

from typing import Annotated

import covenant_rules as cr
from covenant_rules.plugin import Points, Quantity, Sector

sector = Sector("listed", vi="Nhiều dòng", en="Several lines", api=1)
COUNT = Quantity("count", low=0, high=100)
RATE = Quantity("percent", low=0, high=100, decimals=1)
Held = Annotated[int, COUNT, cr.Text(vi="Số kỳ họp đã tổ chức", en="Sittings")]
Late = Annotated[int, COUNT, cr.Text(vi="Số báo cáo gửi chậm", en="Late reports")]
Present = Annotated[float, RATE, cr.Text(vi="Tỷ lệ đại biểu dự họp", en="Attendance")]
Online = Annotated[bool, cr.Text(vi="Có truyền hình trực tiếp", en="Broadcast")]
Area = Annotated[
    str,
    Quantity("level", names=("miền núi", "hải đảo", "nông thôn", "thị trấn", "đô thị")),
    cr.Text(vi="Vùng", en="Area"),
]


@sector.rule(vi="Kỳ họp", en="Sittings")
def sittings(held: Held, present: Present, online: Online, late: Late, /) -> Points:
    if held < 2:
        return 0
    earned = 8 if present >= 90 else 5 if present >= 70 else 0
    if online:
        earned += 2
    return max(earned - late, 0)


@sector.rule(vi="Kỳ họp theo vùng", en="Sittings by area")
def by_area(area: Area, held: Held, present: Present, late: Late, /) -> Points:
    for step, name in enumerate(("miền núi", "hải đảo", "nông thôn", "thị trấn", "đô thị")):
        if area == name:
            attendance = 5 if present >= 80 + step else 3 if present >= 60 + step else 0
            return max(attendance + min(held * (3 - step / 2), 5) - late * (1 + step), 0)
    return 0


def bloc_of(rule, **figures):
    """Return a bloc whose one unit, `a`, has these *figures* in the criterion `c`."""
    covenant = cr.covenant_of("Giao ước", [cr.Criterion("c", "Kỳ họp", 10, rule=rule)])
    return cr.load(covenant, reports=[{"unit": "a", **{f"c_{name}": value for name, value in figures.items()}}])
