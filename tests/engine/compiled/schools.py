"""A sector of schools whose figures are computed by rules, and a covenant that uses it."""

from __future__ import annotations

from typing import Annotated, Any

import covenant_rules as cr
from covenant_rules.plugin import Number, Quantity, Sector

LEVELS = Quantity("level", names=("chưa đạt", "mức 1", "mức 2"))
PUPILS = Quantity("count", low=0, high=1000)
Level = Annotated[Number, LEVELS]
Count = Annotated[Number, PUPILS]
Share = Annotated[Number, Quantity("percent", low=0, high=100, decimals=None)]
Percent = Annotated[Number, Quantity("percent", low=0, decimals=None)]
school = Sector("school", vi="Trường học", en="Schools", api=1)


@school.rule(vi="Tỷ lệ", en="Share")
def share(part: Count, whole: Count, /) -> Percent:
    return 100 * part / whole if whole > 0 else Number(0)


@school.rule(vi="Mức", en="Level")
def level(rate: Share, /, *, first: Share) -> Level:
    if rate >= 95:
        return Number(2)
    return Number(1) if rate >= first else Number(0)


@school.rule(vi="Đạt chuẩn", en="Standard met")
def is_met(reached: Level, dropouts: Count, /) -> bool:
    return reached >= 1 and dropouts <= 2


pupils = school.measure("pupils", PUPILS, vi="Học sinh", en="Pupils")
passed = school.measure("passed", PUPILS, vi="Lên lớp", en="Passed", part_of=pupils)
pass_rate = school.measure(
    "pass_rate",
    Quantity("percent", low=0, high=100),
    vi="Tỷ lệ lên lớp",
    en="Pass rate",
    rule=share,
    from_={"part": passed, "whole": pupils},
)
school.measure(
    "reached", LEVELS, vi="Mức đạt", en="Level reached", rule=level, from_={"rate": pass_rate}, with_={"first": 80}
)
REGISTRY = cr.Registry.of(school)
COUNT = {"unit": "count", "low": 0, "high": 1000}
# Each is written before what it is computed from.
MEASURES: dict[str, Any] = {
    "met": {"title": "Standard", "rule": "school.is_met", "from": {"reached": "school.reached", "dropouts": "left"}},
    "size": {
        "title": "Size",
        "unit": "level",
        "names": ["small", "large"],
        "rule": "core.banded",
        "with": {"table": {"< 100": "small", "otherwise": "large"}},
        "from": {"value": "school.pupils"},
    },
    "left": {"title": "Dropouts", **COUNT, "part_of": "school.pupils"},
}
CRITERIA = [
    {
        "rule": "core.levels",
        "with": {"levels": {"chưa đạt": 0, "mức 1": 6, "mức 2": 10}},
        "from": {"level": "school.reached"},
    },
    {"rule": "core.yes_no", "with": {"yes": 10, "no": 1}, "from": {"met": "met"}},
    {"rule": "core.levels", "with": {"levels": {"small": 3, "large": 10}}, "from": {"level": "size"}},
]


def covenant(measures: dict[str, Any] = MEASURES, criteria: list[Any] = CRITERIA) -> dict[str, Any]:
    scored = [{"id": f"1.{n}", "title": f"Item {n}", "points": 10, **one} for n, one in enumerate(criteria, 1)]
    return {
        "covenant": "khoi",
        "edition": "2026",
        "title": "Giao ước",
        "source": "made up",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "measures": measures,
        "contents": [{"id": "1", "title": "Nhiệm vụ", "points": 10 * len(scored), "criteria": scored}],
    }
