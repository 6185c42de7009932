"""Training in drill, arms and martial arts (tập huấn điều lệnh, quân sự, võ thuật), for a unit and a person."""

from datetime import date
from fractions import Fraction
from typing import Literal

from covenant_rules.plugin import Citation, Points, Quantity, percent_of
from covenant_rules_police.base import YES_NO, Count, CountTarget, Share, YesNo, police
from covenant_rules_police.measures import CASES

LEAST_ATTENDANCE = 80  # per cent of the time
PRACTICE_NEEDED = {
    "officer": Fraction(2, 3),
    "department_leader": Fraction(1, 2),  # lãnh đạo cấp Cục và tương đương
    "article_3_6": Fraction(1),  # those of khoản 6 Điều 3
}


def _circular(article: str, *, vi: str, en: str) -> Citation:
    """Return an article that binds whom *vi* and *en* name."""
    return Citation(
        "Thông tư 27/2020/TT-BCA",
        article,
        read="text",
        since=date(2020, 5, 7),
        copied=date(2025, 2, 28),
        binds={"vi": vi, "en": en},
        fixes={"vi": "điều kiện đạt yêu cầu", "en": "the conditions for passing"},
    )


officers = police.measure(
    "drill_officers",
    CASES,
    vi="Số cán bộ, chiến sĩ phải tập huấn",
    en="Officers due for drill training",
    merge="sum",
)
officers_passed = police.measure(
    "drill_officers_passed",
    CASES,
    vi="Số cán bộ, chiến sĩ tập huấn đầy đủ và kiểm tra đạt yêu cầu",
    en="Officers who attended in full and passed",
    merge="sum",
    part_of=officers,
)

unit_drill = police.criterion(
    "unit_drill",
    vi="Tập thể đạt yêu cầu tập huấn điều lệnh, quân sự, võ thuật",
    en="The unit passed its drill training",
    source=_circular(
        "điểm b khoản 2 Điều 5",
        vi="tập thể Công an cấp phòng, quận, huyện và tương đương trở xuống",
        en="police collectives of the level of a division or district, and below",
    ),
    indicator={
        "figure": percent_of(officers_passed, officers, if_zero=0),
        "better": "higher",
        "target": 90,
    },
    cases=[
        {"figures": {"drill_officers": 50, "drill_officers_passed": 45}, "gives": 10},
        {"figures": {"drill_officers": 50, "drill_officers_passed": 44}, "gives": 0},
    ],
)


@police.rule(vi="Cá nhân đạt yêu cầu tập huấn", en="A person passed drill training")
def drill_passed(
    every_subject: YesNo,
    attendance: Share,
    theory: YesNo,
    practice_passed: Count,
    practice: CountTarget,
    /,
    *,
    post: Literal["officer", "department_leader", "article_3_6"],
    points: Points,
) -> Points:
    """Give the standard for every subject, 80 % of the time, the theory, and the post's part of the practice."""
    attended = every_subject and attendance >= LEAST_ATTENDANCE
    if attended and theory and practice_passed >= PRACTICE_NEEDED[post] * practice:
        return points
    return 0


_practice = police.measure(
    "drill_practice",
    Quantity("count", low=1, high=100),
    vi="Số nội dung thực hành được kiểm tra",
    en="Practical subjects tested",
)
_PERSON = {
    "every_subject": police.measure(
        "drill_every_subject",
        YES_NO,
        vi="Tham gia đầy đủ các nội dung tập huấn",
        en="Took part in every subject",
    ),
    "attendance": police.measure(
        "drill_attendance",
        Quantity("percent", low=0, high=100, decimals=2),
        vi="Tỷ lệ thời gian tham gia tập huấn",
        en="Share of the time attended",
    ),
    "theory": police.measure(
        "drill_theory", YES_NO, vi="Nội dung lý thuyết đạt yêu cầu", en="Passed the theory"
    ),
    "practice_passed": police.measure(
        "drill_practice_passed",
        Quantity("count", low=0, high=100),
        vi="Số nội dung thực hành đạt yêu cầu",
        en="Practical subjects passed",
        part_of=_practice,
    ),
    "practice": _practice,
}
_JUST_ENOUGH = {
    "drill_every_subject": True,
    "drill_attendance": 80,
    "drill_theory": True,
    "drill_practice": 6,
    "drill_practice_passed": 4,
}
_HALF = {**_JUST_ENOUGH, "drill_practice_passed": 3}

personal_drill = police.criterion(
    "personal_drill",
    vi="Cá nhân đạt yêu cầu tập huấn điều lệnh, quân sự, võ thuật",
    en="The person passed drill training",
    source=_circular(
        "điểm a khoản 2 Điều 5",
        vi="cán bộ, chiến sĩ Công an nhân dân",
        en="officers of the people's police",
    ),
    lines=[{"award": drill_passed, "with": {"post": "$post"}, "from": _PERSON}],
    defaults={"post": "officer"},
    cases=[
        {"figures": _JUST_ENOUGH, "gives": 10},
        {"figures": {**_JUST_ENOUGH, "drill_attendance": "79.9"}, "gives": 0},
        {"figures": {**_JUST_ENOUGH, "drill_theory": False}, "gives": 0},
        {"figures": _HALF, "gives": 0},
        {"figures": _HALF, "with": {"post": "department_leader"}, "gives": 10},
        {"figures": _JUST_ENOUGH, "with": {"post": "article_3_6"}, "gives": 0},
    ],
)
