"""Serious cases and crime reports. Only the press gives their targets, so the covenant must."""

from covenant_rules.plugin import Citation, percent_of
from covenant_rules_police.base import police
from covenant_rules_police.measures import CASES

DISTRICT_PLAN = Citation("Báo Thái Nguyên (08/06/2021)", read="press")

serious = police.measure(
    "serious_offences",
    CASES,
    vi="Số vụ án rất nghiêm trọng, đặc biệt nghiêm trọng",
    en="Very serious and especially serious cases",
    merge="sum",
)
serious_solved = police.measure(
    "serious_solved",
    CASES,
    vi="Số vụ án rất nghiêm trọng, đặc biệt nghiêm trọng đã khám phá",
    en="Serious cases cleared up",
    merge="sum",
    part_of=serious,
)
serious_clearance = police.criterion(
    "serious_clearance",
    vi="Tỷ lệ khám phá án rất nghiêm trọng, đặc biệt nghiêm trọng",
    en="Very serious and especially serious cases cleared up",
    source=DISTRICT_PLAN,
    indicator={"figure": percent_of(serious_solved, serious, if_zero=100), "better": "higher"},
    cases=[
        {
            "figures": {"serious_offences": 20, "serious_solved": 19},
            "with": {"target": 95},
            "gives": 10,
        },
        {
            "figures": {"serious_offences": 20, "serious_solved": 18},
            "with": {"target": 95},
            "gives": 0,
        },
    ],
)

reports = police.measure(
    "crime_reports",
    CASES,
    vi="Số nguồn tin về tội phạm đã tiếp nhận",
    en="Crime reports received",
    merge="sum",
)
reports_resolved = police.measure(
    "crime_reports_resolved",
    CASES,
    vi="Số nguồn tin về tội phạm đã giải quyết",
    en="Crime reports resolved",
    merge="sum",
    part_of=reports,
)
crime_reports = police.criterion(
    "crime_reports",
    vi="Tỷ lệ giải quyết nguồn tin về tội phạm",
    en="Share of crime reports resolved",
    source=DISTRICT_PLAN,
    indicator={"figure": percent_of(reports_resolved, reports, if_zero=100), "better": "higher"},
    cases=[
        {
            "figures": {"crime_reports": 200, "crime_reports_resolved": 181},
            "with": {"target": 90},
            "gives": 10,
        }
    ],
)

# No criterion needs this, but programs may import it.
TARGET = {"target": "$target", "better": "higher"}
