"""The rates for which the National Assembly sets targets: settlement by kind, faulty judgments, enforcement.

Resolution 96/2019/QH14 was not read. The cases use the targets that the press reported for 2025, and a covenant
gives its own.
"""

from covenant_rules.plugin import Citation, Measure, Ready, percent_of
from covenant_rules_courts import _released_lines
from covenant_rules_courts.base import courts
from covenant_rules_courts.enforcement import recovered_money
from covenant_rules_courts.measures import CASES, DONG

COURTS_2025 = Citation("Báo cáo công tác Tòa án năm 2025 trước Quốc hội", read="press")
ENFORCEMENT_2025 = Citation("Kết quả thi hành án dân sự năm 2025", read="press")


def _count(name: str, vi: str, en: str, part_of: Measure | tuple[()] = ()) -> Measure:
    return courts.measure(name, CASES, vi=vi, en=en, merge="sum", part_of=part_of)


def _settlement(kind: str, *, vi: str, en: str, reported_target: int) -> Ready:
    """Declare the rate of settlement of one kind of case, with its two measures."""
    accepted = _count(f"{kind}_accepted", f"Số {vi} thụ lý", f"{en} accepted")
    settled = _count(f"{kind}_settled", f"Số {vi} đã giải quyết", f"{en} settled", accepted)
    return courts.criterion(
        f"{kind}_settlement",
        vi=f"Tỷ lệ giải quyết {vi}",
        en=f"Share of {en.lower()} settled",
        source=COURTS_2025,
        indicator={"figure": percent_of(settled, accepted, if_zero=100), "better": "higher"},
        cases=[
            {
                "figures": {accepted: 100, settled: count},
                "with": {"target": reported_target},
                "gives": points,
            }
            for count, points in ((reported_target, 10), (reported_target - 1, 0))
        ],
        **_released_lines.settlement_of_kind(settled, accepted),
    )


criminal_settlement = _settlement(
    "criminal", vi="vụ án hình sự", en="Criminal cases", reported_target=88
)
civil_settlement = _settlement("civil", vi="vụ, việc dân sự", en="Civil cases", reported_target=78)
cassation_settlement = _settlement(
    "cassation",
    vi="đơn đề nghị giám đốc thẩm, tái thẩm",
    en="Petitions for cassation",
    reported_target=60,
)

_decided = _count(
    "judgments_given", "Số bản án, quyết định đã ban hành", "Judgments and decisions given"
)
_quashed = _count(
    "quashed_subjective",
    "Số bản án, quyết định bị hủy do nguyên nhân chủ quan",
    "Judgments quashed for subjective reasons",
    _decided,
)
_amended = _count(
    "amended_subjective",
    "Số bản án, quyết định bị sửa do nguyên nhân chủ quan",
    "Judgments amended for subjective reasons",
    _decided,
)

quashed_or_amended = courts.criterion(
    "quashed_or_amended",
    vi="Tỷ lệ bản án, quyết định bị hủy, sửa do nguyên nhân chủ quan",
    en="Judgments quashed or amended for subjective reasons",
    source=COURTS_2025,
    indicator={
        "figure": percent_of({"sum": {_quashed: 1, _amended: 1}}, _decided, if_zero=0),
        "better": "lower",
    },
    reading={
        "vi": "Chỉ tiêu ngành tính trên số vụ, việc đã giải quyết: ghi số ấy làm số bản án, quyết định đã ban hành.",
        "en": "The official target is a share of the cases settled: report those as the judgments and decisions given.",
    },
    cases=[
        {
            "figures": {_decided: 1000, _quashed: 6, _amended: 9},
            "with": {"ceiling": "1.5"},
            "gives": 10,
        },
        {
            "figures": {_decided: 1000, _quashed: 6, _amended: 10},
            "with": {"ceiling": "1.5"},
            "gives": 0,
        },
    ],
    **_released_lines.QUASHED_OR_AMENDED,
)

_enforceable = _count("enforceable", "Số việc có điều kiện thi hành", "Cases that can be enforced")
_finished = _count(
    "enforcement_finished", "Số việc đã thi hành xong", "Cases enforced in full", _enforceable
)
_NATION_2025 = {_enforceable: 685_898, _finished: 577_876}  # 84.25 %

cases_enforced = courts.criterion(
    "cases_enforced",
    vi="Tỷ lệ thi hành xong về việc, trong số có điều kiện thi hành",
    en="Cases enforced, of those that can be enforced",
    source=ENFORCEMENT_2025,
    indicator={"figure": percent_of(_finished, _enforceable, if_zero=100), "better": "higher"},
    cases=[
        {"figures": _NATION_2025, "with": {"target": "84.25"}, "gives": 10},
        {"figures": _NATION_2025, "with": {"target": "84.26"}, "gives": 0},
    ],
    **_released_lines.CASES_ENFORCED,
)

_money = courts.measure(
    "money_enforceable",
    DONG,
    vi="Số tiền có điều kiện thi hành",
    en="Money that can be enforced",
    merge="sum",
)

money_enforced = courts.criterion(
    "money_enforced",
    vi="Tỷ lệ thi hành xong về tiền, trong số có điều kiện thi hành",
    en="Money recovered, of that which can be enforced",
    source=ENFORCEMENT_2025,
    indicator={"figure": percent_of(recovered_money, _money, if_zero=100), "better": "higher"},
    cases=[
        {"figures": {"money_recovered": 150, _money: 267}, "with": {"target": "51.9"}, "gives": 10},
        {"figures": {"money_recovered": 138, _money: 267}, "with": {"target": "51.9"}, "gives": 0},
    ],
    **_released_lines.MONEY_ENFORCED,
)
