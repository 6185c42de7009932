"""What communes report; money in millions of đồng."""

from covenant_rules_districts.measures import FEW, PEOPLE
from covenant_rules_districts.sector import districts

from covenant_rules.plugin import Quantity
from covenant_rules_communes.sector import communes

# What growth is measured by may not be zero.
BASE = Quantity("money", low=1, high=1_000_000_000, decimals=3)

# The whole that each part cannot exceed. A plan is no whole: it may be exceeded. Nor is the population
# one for the insured, who are counted in another register.
_WHOLES = {
    "tasks_done": "tasks_assigned",
    "tasks_late": "tasks_assigned",
    "tasks_beyond": "tasks_done",
    "files_in_time": "files_settled",
    "files_online": "files_settled",
    "petitions_settled": "petitions_received",
}

# Nghị định 335/2025/NĐ-CP, Điều 7 khoản 1: tasks (b), files and how many of them online (g), petitions (h), and
# initiatives of digital work (đ). Poor households are those of the yearly review.
_COUNTED = {
    "tasks_assigned": (FEW, "Số nhiệm vụ được giao", "Tasks assigned"),
    "tasks_done": (FEW, "Số nhiệm vụ đã hoàn thành", "Tasks done"),
    "tasks_late": (FEW, "Số nhiệm vụ chậm tiến độ", "Tasks late"),
    "tasks_beyond": (FEW, "Số nhiệm vụ vượt mức yêu cầu", "Tasks done beyond what was asked"),
    "files_settled": (PEOPLE, "Số hồ sơ đã giải quyết", "Files settled"),
    "files_in_time": (PEOPLE, "Số hồ sơ giải quyết đúng hạn", "Files settled in time"),
    "files_online": (PEOPLE, "Số hồ sơ xử lý trực tuyến", "Files handled online"),
    "petitions_received": (FEW, "Số đơn thư, kiến nghị đã nhận", "Petitions received"),
    "petitions_settled": (FEW, "Số đơn thư, kiến nghị đã giải quyết", "Petitions settled"),
    "digital_initiatives": (
        Quantity("count", low=0, high=100),
        "Số sáng kiến chuyển đổi số đã áp dụng",
        "Initiatives of digital work in use",
    ),
    "households_poor": (PEOPLE, "Số hộ nghèo", "Poor households"),
    "households_poor_before": (PEOPLE, "Số hộ nghèo đầu năm", "Poor households at the start"),
    "budget_first_half_before": (
        BASE,
        "Thu ngân sách 6 tháng đầu năm trước (triệu đồng)",
        "Budget of the first half of the year before (million VND)",
    ),
    "budget_second_half_before": (
        BASE,
        "Thu ngân sách 6 tháng cuối năm trước (triệu đồng)",
        "Budget of the second half of the year before (million VND)",
    ),
}
for _name, (_quantity, _vi, _en) in _COUNTED.items():
    communes.measure(_name, _quantity, vi=_vi, en=_en, merge="sum", part_of=_WHOLES.get(_name, ()))

# What districts reported in the same words.
_SHARED = (
    "budget_collected", "population", "insured", "capital_disbursed", "capital_allocated", "jobs_found", "jobs_plan",
    "accidents", "accidents_before", "deaths", "deaths_before", "injuries", "injuries_before",
)  # fmt: skip
for _one in districts.measures:
    _name = _one.id.removeprefix("districts.")
    if _name in _SHARED:
        communes.measure(
            _name,
            _one.quantity,
            vi=_one.title.vi,
            en=_one.title.en,
            merge=_one.merge,
            part_of=_WHOLES.get(_name, ()),
        )
