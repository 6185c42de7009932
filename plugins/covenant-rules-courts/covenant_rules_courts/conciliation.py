"""Conciliation and dialogue at court (hòa giải, đối thoại)."""

from datetime import date

from covenant_rules.plugin import Citation, percent_of
from covenant_rules_courts import _released_lines, sources
from covenant_rules_courts.base import courts
from covenant_rules_courts.measures import CASES

assigned = courts.measure(
    "conciliation_assigned",
    CASES,
    vi="Số vụ, việc được giao hòa giải, đối thoại",
    en="Cases assigned for conciliation",
    merge="sum",
)
conciliated = courts.measure(
    "conciliated",
    CASES,
    vi="Số vụ, việc hòa giải, đối thoại thành",
    en="Cases conciliated",
    merge="sum",
    part_of=assigned,
)
_share = percent_of(conciliated, assigned, if_zero=0)

mediator = courts.criterion(
    "mediator",
    vi="Hòa giải viên hòa giải, đối thoại thành từ 70 %",
    en="A mediator conciliated at least 70 %",
    source=Citation(
        "Thông tư 04/2020/TT-TANDTC",
        "khoản 1 Điều 18",
        read="text",
        since=date(2021, 1, 1),
        copied=date(2025, 2, 28),
        binds={"vi": "hòa giải viên tại tòa án", "en": "mediators at courts"},
        fixes={
            "vi": "mức 70 % để được tặng Giấy khen",
            "en": "the 70 % for a certificate of merit",
        },
    ),
    indicator={"figure": _share, "better": "higher", "target": 70},
    reading={
        "vi": "70 % là mức để một Hòa giải viên được tặng Giấy khen, không phải chỉ tiêu của Tòa án.",
        "en": "70 % earns one mediator a certificate. It is no target for a court.",
    },
    cases=[
        {"figures": {"conciliation_assigned": 40, "conciliated": 28}, "gives": 10},
        {"figures": {"conciliation_assigned": 40, "conciliated": 27}, "gives": 0},
    ],
)

conciliation = courts.criterion(
    "conciliation",
    vi="Tỷ lệ hòa giải, đối thoại thành",
    en="Share of cases conciliated",
    source=sources.NAM_DINH_2023,
    indicator={"figure": _share, "better": "higher", "below": "proportion"},
    cases=[
        {
            "figures": {"conciliation_assigned": 40, "conciliated": 18},
            "with": {"target": 60},
            "gives": "7.5",
        }
    ],
    **_released_lines.in_proportion(_share),
)

# No criterion needs this, but programs may import it.
RATE = {"actual": _share}
