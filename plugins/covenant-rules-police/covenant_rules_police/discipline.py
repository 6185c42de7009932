"""Breaches of regulations (điều lệnh) in a unit, and what they do to its emulation title."""

from datetime import date
from typing import Annotated

from covenant_rules.plugin import Citation, Number, Points, Quantity
from covenant_rules_police.base import Count, CountTarget, Share, police
from covenant_rules_police.measures import CASES

# Breaches in per cent of the established staff, from which each sanction applies.
CRITICISM = 5
LOWER_TITLE = 10
NO_TITLE = 20

SANCTIONS = Quantity(
    "level",
    low=0,
    high=3,
    names=("không xét danh hiệu", "hạ một bậc", "phê bình", "không bị xử lý"),
)
Sanction = Annotated[Number, SANCTIONS]


def _circular(article: str) -> Citation:
    return Citation(
        "Thông tư 02/2021/TT-BCA",
        article,
        read="text",
        since=date(2021, 2, 25),
        copied=date(2025, 2, 28),
        binds={"vi": "các đơn vị Công an nhân dân", "en": "units of the people's police"},
        fixes={
            "vi": "các mức 5 %, 10 % và 20 %; tỷ lệ này "
            "chỉ là một trong sáu căn cứ hạ bậc và năm căn cứ không xét danh hiệu",
            "en": "the rates of 5, 10 and 20 %, which are "
            "only one of six grounds for a lower title, and of five for none",
        },
    )


@police.rule(
    vi="Hình thức xử lý đơn vị theo số lượt vi phạm điều lệnh",
    en="A unit's sanction for breaches of regulations",
)
def sanction(breaches: Count, staff: CountTarget, /) -> Sanction:
    """Return the sanction for so many breaches in a year: criticism from 5 %, a lower title from 10, none from 20."""
    rate = 100 * (breaches / staff)
    if rate >= NO_TITLE:
        return Number(0)
    if rate >= LOWER_TITLE:
        return Number(1)
    if rate >= CRITICISM:
        return Number(2)
    return Number(3)


@police.rule(
    vi="Chấp hành điều lệnh",
    en="Regulations kept",
    terms={
        "vi": "số lượt vi phạm so với biên chế: dưới 5 % được đủ điểm; từ 5 % đến dưới 10 % được {criticised} số "
        "điểm; từ 10 % đến dưới 20 % được {lowered} số điểm; từ 20 % trở lên 0 điểm",
        "en": "breaches over the established staff: under 5 % earns all points; from 5 % it earns {criticised} of "
        "them; from 10 % {lowered} of them; from 20 % none",
    },
)
def regulations_kept(
    breaches: Count, staff: CountTarget, /, *, criticised: Share, lowered: Share, points: Points
) -> Points:
    """Give the standard under 5 % of breaches, and nothing from 20 %.

    A unit that is criticised, or whose title is lowered, keeps so many per cent of the standard.
    """
    rate = 100 * (breaches / staff)
    if rate < CRITICISM:
        return points
    if rate < LOWER_TITLE:
        return points * criticised / 100
    if rate < NO_TITLE:
        return points * lowered / 100
    return 0


breaches = police.measure(
    "regulation_breaches",
    CASES,
    vi="Số lượt cán bộ, chiến sĩ vi phạm điều lệnh trong năm",
    en="Breaches of regulations in the year",
    merge="sum",
)
staff = police.measure(
    "established_staff",
    Quantity("count", low=1, high=1_000_000),
    vi="Biên chế của đơn vị",
    en="Established staff",
    merge="sum",
)
FIGURES = {"breaches": breaches, "staff": staff}
unit_sanction = police.measure(
    "sanction",
    SANCTIONS,
    vi="Hình thức xử lý do vi phạm điều lệnh",
    en="Sanction for breaches of regulations",
    rule=sanction,
    from_=FIGURES,
)


def _of_200(count: int) -> dict[str, int]:
    return {"regulation_breaches": count, "established_staff": 200}


regulations = police.criterion(
    "regulations",
    vi="Chấp hành điều lệnh Công an nhân dân",
    en="Police regulations kept",
    source=_circular("điểm d khoản 1, điểm e khoản 2, điểm đ khoản 3 Điều 8"),
    lines=[
        {
            "award": regulations_kept,
            "with": {"criticised": "$criticised", "lowered": "$lowered"},
            "from": FIGURES,
        }
    ],
    defaults={"criticised": 0, "lowered": 0},
    reading={
        "vi": "Thông tư quy định các mức 5, 10 và 20 %, không quy định điểm. Chỉ xét tỷ lệ lượt vi phạm.",
        "en": "The circular sets 5, 10 and 20 % but no points. Only the rate of breaches is looked at.",
    },
    cases=[
        {"figures": _of_200(9), "gives": 10},
        {"figures": _of_200(10), "gives": 0},
        {"figures": _of_200(19), "with": {"criticised": 50}, "gives": 5},
        {"figures": _of_200(20), "with": {"criticised": 50, "lowered": 20}, "gives": 2},
        {"figures": _of_200(40), "with": {"criticised": 50, "lowered": 20}, "gives": 0},
    ],
)

title_not_lowered = police.condition(
    "title_not_lowered",
    vi="Không bị hạ bậc danh hiệu: số lượt vi phạm điều lệnh dưới 10 % biên chế",
    en="Title not lowered: breaches of regulations under 10 % of staff",
    source=_circular("điểm e khoản 2 Điều 8"),
    when=[{"measure": {"of": unit_sanction, "is": ">= 2"}}],
    cases=[{"figures": _of_200(19), "gives": True}, {"figures": _of_200(20), "gives": False}],
)

title_not_barred = police.condition(
    "title_not_barred",
    vi="Được xét danh hiệu: số lượt vi phạm điều lệnh dưới 20 % biên chế",
    en="May have a title: breaches of regulations under 20 % of staff",
    source=_circular("điểm đ khoản 3 Điều 8"),
    when=[{"measure": {"of": unit_sanction, "is": ">= 1"}}],
    cases=[{"figures": _of_200(39), "gives": True}, {"figures": _of_200(40), "gives": False}],
)
