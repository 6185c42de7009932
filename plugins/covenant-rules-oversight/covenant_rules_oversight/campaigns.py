"""Campaigns that the articles name: for the poor, for enterprises, sport, office culture, advanced rural communes.

No article prints a target for them, so each is a count against the covenant's.
"""

from covenant_rules.plugin import Citation, Quantity, Ready
from covenant_rules_oversight import sources
from covenant_rules_oversight.sector import oversight

HALF_YEAR_2018 = Citation("Thi đua 6 tháng của Kiên Giang (18/07/2018)", read="press")
COUNT = Quantity("count", low=0, high=1_000_000)


def _counted(name: str, source: Citation, case: tuple[int, int, str], *, vi: str, en: str) -> Ready:
    """Declare a count against a target; *case* is a count, a target, and what they give of 10 points."""
    count = oversight.measure(name, COUNT, vi=f"Số {vi}", en=f"Number of {en}", merge="sum")
    return oversight.criterion(
        name,
        vi=vi[0].upper() + vi[1:],
        en=en[0].upper() + en[1:],
        source=source,
        lines=[
            {"award": "core.achievement", "with": {"target": "$target"}, "from": {"actual": count}}
        ],
        cases=[{"figures": {count: case[0]}, "with": {"target": case[1]}, "gives": case[2]}],
    )


# The counts 118 and 115 are printed; all targets of the cases are made up.
for_the_poor = _counted(
    "for_the_poor",
    HALF_YEAR_2018,
    (118, 200, "5.9"),
    vi="tập thể, cá nhân được khen trong phong trào “Chung tay vì người nghèo”",
    en="collectives and people commended in the campaign for the poor",
)
enterprises_commended = _counted(
    "enterprises_commended",
    HALF_YEAR_2018,
    (115, 125, "9.2"),
    vi="doanh nghiệp, doanh nhân được khen thưởng",
    en="enterprises and entrepreneurs commended",
)
sports_events = _counted(
    "sports_events",
    HALF_YEAR_2018,
    (3, 4, "7.5"),
    vi="sự kiện thể dục, thể thao đã tổ chức",
    en="sports events held",
)
office_culture = _counted(
    "office_culture",
    sources.NAM_DINH_2023,
    (9, 10, "9"),
    vi="đơn vị thực hiện tốt văn hóa công sở",
    en="offices that keep a good office culture",
)
advanced_rural_communes = _counted(
    "advanced_rural_communes",
    sources.NAM_DINH_2023,
    (6, 5, "10"),
    vi="xã đạt chuẩn nông thôn mới nâng cao, kiểu mẫu",
    en="advanced or model new rural communes",
)
