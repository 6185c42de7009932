"""What the army's titles ask of training, and their quotas, under the law of 2003, which lapsed at the end of 2023.

The article that was read does not say how a share is rounded, so the award does, and names the base under `of`.
"""

from datetime import date

from covenant_rules.plugin import Citation, Ready, percent_of
from covenant_rules_military.base import military
from covenant_rules_military.measures import CASES
from covenant_rules_military.training import training


def _circular(clause: str) -> Citation:
    article = f"{clause} Điều 12 (theo Luật năm 2003)"
    return Citation(
        "Thông tư 151/2018/TT-BQP",
        article,
        read="text",
        until=date(2023, 12, 31),
        binds={"vi": "Quân đội nhân dân", "en": "the people's army"},
        successor=Citation("Thông tư 118/2023/TT-BQP", read="press"),
    )


subjects = military.measure(
    "subjects_tested", CASES, vi="Số nội dung thi, kiểm tra", en="Subjects tested", merge="sum"
)
passed = military.measure(
    "subjects_passed",
    CASES,
    vi="Số nội dung kiểm tra đạt yêu cầu trở lên",
    en="Subjects passed",
    merge="sum",
    part_of=subjects,
)
good = military.measure(
    "subjects_good",
    CASES,
    vi="Số nội dung kiểm tra đạt khá, giỏi",
    en="Subjects passed well or very well",
    merge="sum",
    part_of=passed,
)
SHARES = {
    "passing": percent_of(passed, subjects, if_zero=0),
    "good": percent_of(good, subjects, if_zero=0),
}

soldier_training = military.criterion(
    "soldier_training",
    vi="Kết quả kiểm tra huấn luyện của quân nhân",
    en="A soldier's training, by test subjects",
    source=_circular("điểm a khoản 4"),
    lines=[{"award": training, "with": {"target": 75}, "from": SHARES}],
    cases=[
        {"figures": {subjects: 8, passed: 8, good: 6}, "gives": 10},
        {"figures": {subjects: 10, passed: 10, good: 7}, "gives": 0},
        {"figures": {subjects: 50, passed: 50, good: 37}, "gives": 0},
        {"figures": {subjects: 8, passed: 7, good: 7}, "gives": 0},
    ],
)

unit_training = military.criterion(
    "unit_training",
    vi="Kết quả kiểm tra huấn luyện của đơn vị",
    en="A unit's training, by test subjects",
    source=_circular("điểm a khoản 9"),
    lines=[{"award": training, "with": {"target": 70}, "from": SHARES}],
    cases=[
        {"figures": {subjects: 10, passed: 10, good: 7}, "gives": 10},
        {"figures": {subjects: 9, passed: 9, good: 6}, "gives": 0},
    ],
)


def _quota(name: str, percent: int, clause: str, *, vi: str, en: str, of_20: int) -> Ready:
    case = {"of": 20, "with": {"rounding": "floor"}, "gives": of_20}
    source = _circular(clause)
    return military.quota(
        name, vi=vi, en=en, source=source, limit={"percent": percent}, cases=[case]
    )


fighters = _quota(
    "fighters",
    10,
    "điểm b khoản 3",
    vi="Chiến sĩ thi đua cơ sở: 10 % quân số",
    en="Grassroots fighters: 10 % of strength",
    of_20=2,
)
advanced_soldiers = _quota(
    "advanced_soldiers",
    40,
    "điểm a khoản 4",
    vi="Chiến sĩ tiên tiến: 40 % quân số",
    en="Advanced soldiers: 40 % of strength",
    of_20=8,
)
government_flags = _quota(
    "government_flags",
    20,
    "điểm b khoản 5",
    vi="Cờ của Chính phủ: 20 % số tập thể đạt tiêu chuẩn Cờ của Bộ",
    en="The Government's flags: 20 % of those fit for the Ministry's",
    of_20=4,
)
command_flags = _quota(
    "command_flags",
    20,
    "điểm b khoản 7",
    vi="Cờ của đơn vị trực thuộc Bộ: 20 % số đầu mối",
    en="A command's flags: 20 % of eligible units",
    of_20=4,
)
victorious_units = _quota(
    "victorious_units",
    20,
    "điểm a khoản 8",
    vi="Đơn vị Quyết thắng: 20 % số đầu mối",
    en="Quyết thắng units: 20 % of eligible units",
    of_20=4,
)
advanced_units = _quota(
    "advanced_units",
    30,
    "điểm a khoản 9",
    vi="Đơn vị tiên tiến: 30 % số đầu mối",
    en="Advanced units: 30 % of eligible units",
    of_20=6,
)
