"""Universal education and literacy of a commune, level by level.

A commune in especially hard conditions (đặc biệt khó khăn) needs less. Each level is a computed figure, so that
lower secondary education can ask for the primary level and for literacy.
"""

from typing import Annotated

from covenant_rules_districts.measures import RATE, YES_NO
from covenant_rules_districts.sector import Rate, YesNo

from covenant_rules.plugin import Measure, Number, Points, Quantity
from covenant_rules_communes.education_levels import LEVELS, Level, decree_20, level_cases, reaches
from covenant_rules_communes.sector import communes

LITERACY_LEVELS = Quantity("level", low=0, high=2, names=LEVELS.names[:3])
Literacy = Annotated[Number, LITERACY_LEVELS]


def _rate(name: str, vi: str, en: str) -> Measure:
    return communes.measure(name, RATE, vi=f"Tỷ lệ {vi}", en=f"Share of {en}")


hardship = communes.measure(
    "hardship",
    YES_NO,
    vi="Xã có điều kiện kinh tế - xã hội đặc biệt khó khăn",
    en="The commune is in especially hard conditions",
)


@communes.rule(
    vi="Phổ cập giáo dục mầm non cho trẻ em 5 tuổi",
    en="Preschool education at five",
    terms={
        "vi": "đạt khi từ 95 % trẻ 5 tuổi đến lớp và từ 85 % hoàn thành chương trình; xã đặc biệt khó khăn là 90 % "
        "và 80 %; chưa đạt thì 0 điểm",
        "en": "met where 95 % of five-year-olds attend and 85 % complete; in an especially hard commune 90 % and 80"
        " %; otherwise 0 points",
    },
)
def preschool(attending: Rate, completed: Rate, hard: YesNo, /, *, points: Points) -> Points:
    """Give the standard where 95 % of five-year-olds attend and 85 % complete; 90 and 80 % in a hard commune."""
    relief = 5 if hard else 0
    if attending >= 95 - relief and completed >= 85 - relief:
        return points
    return Number(0)


_attending = _rate("preschool_attending", "trẻ em 5 tuổi đến lớp", "five-year-olds at preschool")
_completed = _rate(
    "preschool_completed",
    "trẻ em 5 tuổi hoàn thành chương trình mầm non",
    "five-year-olds who completed preschool",
)

preschool_education = communes.criterion(
    "preschool_education",
    vi="Xã đạt chuẩn phổ cập giáo dục mầm non cho trẻ em 5 tuổi",
    en="The commune has universal preschool education at five",
    source=decree_20("khoản 2 Điều 6"),
    lines=[
        {
            "award": preschool,
            "from": {"attending": _attending, "completed": _completed, "hard": hardship},
        }
    ],
    cases=[
        {"figures": {_attending: 95, _completed: 85, hardship: False}, "gives": 10},
        {"figures": {_attending: 90, _completed: 80, hardship: False}, "gives": 0},
        {"figures": {_attending: 90, _completed: 80, hardship: True}, "gives": 10},
    ],
)


@communes.rule(
    vi="Mức độ phổ cập giáo dục tiểu học",
    en="Level of universal primary education",
    terms={
        "vi": "mức độ 1 khi từ 90 % trẻ 6 tuổi vào lớp 1 và từ 80 % hoàn thành tiểu học khi đến 14 tuổi; mức độ 2 "
        "cần thêm 95 % vào lớp 1, 80 % hoàn thành ở tuổi 11 và số còn lại đều đang học; mức độ 3 cần thêm 98 "
        "% vào lớp 1 và 90 % hoàn thành ở tuổi 11; với xã đặc biệt khó khăn, ba tỷ lệ hoàn thành là 70 %, 70 "
        "% và 80 %",
        "en": "level 1 where 90 % enter at six and 80 % complete by fourteen; level 2 also needs 95 % to enter, 80 "
        "% to complete at eleven, and all others at school; level 3 also needs 98 % to enter and 90 % to "
        "complete at eleven; in an especially hard commune the three rates of completion are 70 %, 70 % and "
        "80 %",
    },
)
def primary_level(
    entered: Rate, by_14: Rate, at_11: Rate, rest_at_school: YesNo, hard: YesNo, /
) -> Level:
    """Return the level by entry at six (90, 95, 98 %) and completion (80 % by fourteen; 80, 90 % at eleven).

    Each level needs the one before. A hard commune needs ten points less of completion.
    """
    relief = 10 if hard else 0
    if entered < 90 or by_14 < 80 - relief:  # noqa: PLR2004
        return Number(0)
    if entered < 95 or at_11 < 80 - relief or not rest_at_school:  # noqa: PLR2004
        return Number(1)
    if entered < 98 or at_11 < 90 - relief:  # noqa: PLR2004
        return Number(2)
    return Number(3)


_PRIMARY = {
    "entered": _rate(
        "entered_at_6", "trẻ em 6 tuổi vào lớp 1", "six-year-olds who entered grade 1"
    ),
    "by_14": _rate(
        "primary_by_14",
        "trẻ em đến 14 tuổi hoàn thành tiểu học",
        "children up to fourteen who completed primary school",
    ),
    "at_11": _rate(
        "primary_at_11",
        "trẻ em 11 tuổi hoàn thành tiểu học",
        "eleven-year-olds who completed primary school",
    ),
    "rest_at_school": communes.measure(
        "rest_at_school",
        YES_NO,
        vi="Các trẻ em 11 tuổi còn lại đều đang học tiểu học",
        en="All other eleven-year-olds are at primary school",
    ),
    "hard": hardship,
}
primary = communes.measure(
    "primary_level",
    LEVELS,
    vi="Mức độ phổ cập giáo dục tiểu học",
    en="Level of universal primary education",
    rule=primary_level,
    from_=_PRIMARY,
)


def _primary(
    entered: int, by_14: int, at_11: int, *, rest: bool = True, hard: bool = False
) -> dict[Measure, int]:
    return dict(zip(_PRIMARY.values(), (entered, by_14, at_11, rest, hard), strict=True))


primary_education = communes.criterion(
    "primary_education",
    vi="Xã đạt chuẩn phổ cập giáo dục tiểu học",
    en="The commune has universal primary education",
    source=decree_20("khoản 2 Điều 9, khoản 1 Điều 10, khoản 1 Điều 11"),
    lines=[reaches(primary)],
    cases=[
        *level_cases(_primary(98, 80, 90), "mức độ 3"),
        *level_cases(_primary(98, 70, 80, hard=True), "mức độ 3"),
        *level_cases(_primary(95, 80, 80), "mức độ 2"),
        *level_cases(_primary(98, 80, 90, rest=False), "mức độ 1"),
        *level_cases(_primary(98, 79, 90), "chưa đạt"),
    ],
)


@communes.rule(
    vi="Mức độ xóa mù chữ",
    en="Level of literacy",
    terms={
        "vi": "mức độ 2 khi từ 90 % số người trong độ tuổi biết chữ mức độ 2; mức độ 1 khi từ 90 % biết chữ mức độ "
        "1",
        "en": "level 2 where 90 % of the age group are literate at level 2; level 1 where 90 % are literate at "
        "level 1",
    },
)
def literacy_level(first: Rate, second: Rate, /) -> Literacy:
    """Return the highest level of literacy that 90 % of its age group have."""
    if second >= 90:  # noqa: PLR2004
        return Number(2)
    if first >= 90:  # noqa: PLR2004
        return Number(1)
    return Number(0)


_first = _rate(
    "literate_1",
    "người 15-35 tuổi (xã đặc biệt khó khăn: 15-25) biết chữ mức độ 1",
    "people of 15 to 35 (in a hard commune, to 25) literate at level 1",
)
_second = _rate(
    "literate_2",
    "người 15-60 tuổi (xã đặc biệt khó khăn: 15-35) biết chữ mức độ 2",
    "people of 15 to 60 (in a hard commune, to 35) literate at level 2",
)
literate = communes.measure(
    "literacy_level",
    LITERACY_LEVELS,
    vi="Mức độ xóa mù chữ",
    en="Level of literacy",
    rule=literacy_level,
    from_={"first": _first, "second": _second},
)

literacy = communes.criterion(
    "literacy",
    vi="Xã đạt chuẩn xóa mù chữ",
    en="The commune meets the standard of literacy",
    source=decree_20("khoản 1 Điều 20, khoản 1 Điều 21"),
    lines=[reaches(literate)],
    cases=[
        *level_cases({_first: 95, _second: 90}, "mức độ 2", LITERACY_LEVELS.names),
        *level_cases({_first: 90, _second: 89}, "mức độ 1", LITERACY_LEVELS.names),
    ],
)


@communes.rule(
    vi="Mức độ phổ cập giáo dục trung học cơ sở",
    en="Level of universal lower secondary education",
    terms={
        "vi": "phải đạt phổ cập tiểu học và xóa mù chữ mức độ 1; khi đó mức độ 1, 2, 3 cần 80 %, 90 %, 95 % tốt "
        "nghiệp trung học cơ sở, và mức độ 3 cần thêm 80 % học tiếp; với xã đặc biệt khó khăn là 70 %, 80 %, "
        "90 % và 70 %",
        "en": "primary education and literacy must have level 1; then levels 1, 2 and 3 need 80 %, 90 % and 95 % to"
        " have finished lower secondary school, and level 3 also 80 % to study on; in an especially hard "
        "commune 70 %, 80 %, 90 % and 70 %",
    },
)
def lower_secondary_level(
    primary: Level, literacy: Literacy, graduated: Rate, studying: Rate, hard: YesNo, /
) -> Level:
    """Return the level by graduates of 15 to 18 (80, 90, 95 %; in a hard commune 70, 80, 90 %).

    Level 1 needs primary education and literacy of level 1. Level 3 needs 80 % (70 %) to be studying further.
    """
    if primary < 1 or literacy < 1:
        return Number(0)
    first, second, third, further = (70, 80, 90, 70) if hard else (80, 90, 95, 80)
    if graduated < first:
        return Number(0)
    if graduated < second:
        return Number(1)
    if graduated < third or studying < further:
        return Number(2)
    return Number(3)


_graduated = _rate(
    "lower_secondary_graduated",
    "người 15-18 tuổi tốt nghiệp trung học cơ sở",
    "people of 15 to 18 who finished lower secondary school",
)
_studying = _rate(
    "studying_further",
    "người 15-18 tuổi đang học trung học phổ thông, giáo dục thường xuyên hoặc nghề nghiệp",
    "people of 15 to 18 in upper secondary or vocational education",
)
lower_secondary = communes.measure(
    "lower_secondary_level",
    LEVELS,
    vi="Mức độ phổ cập giáo dục trung học cơ sở",
    en="Level of universal lower secondary education",
    rule=lower_secondary_level,
    from_={
        "primary": primary,
        "literacy": literate,
        "graduated": _graduated,
        "studying": _studying,
        "hard": hardship,
    },
)
_GROUNDS = {**_primary(90, 80, 0), _first: 90, _second: 0}

lower_secondary_education = communes.criterion(
    "lower_secondary_education",
    vi="Xã đạt chuẩn phổ cập giáo dục trung học cơ sở",
    en="The commune has universal lower secondary education",
    source=decree_20("khoản 2 Điều 14, khoản 1 Điều 15, khoản 1 Điều 16"),
    lines=[reaches(lower_secondary)],
    cases=[
        *level_cases({**_GROUNDS, _graduated: 95, _studying: 80}, "mức độ 3"),
        *level_cases({**_GROUNDS, _graduated: 90, _studying: 70, hardship: True}, "mức độ 3"),
        *level_cases({**_GROUNDS, _graduated: 95, _studying: 79}, "mức độ 2"),
        *level_cases({**_GROUNDS, _graduated: 80, _studying: 0}, "mức độ 1"),
        *level_cases({**_GROUNDS, _graduated: 95, _studying: 80, _first: 89}, "chưa đạt"),
    ],
)
