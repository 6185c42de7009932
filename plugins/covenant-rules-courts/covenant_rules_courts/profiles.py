"""What a court, a procuracy and an enforcement agency usually sign for content 1, slot by slot.

Targets are those that Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018) implies (95 = 97,55 - 2,55 = 100 - 5; 1,16 =
0,39 + 0,77) and those that Thi đua Khối Nội chính Nam Định (23/02/2024) names (100 per cent, none at all). What no
document prints is `registered`: the unit gives it. One bonus point for each percentage point is ours.

The ceiling of 1,16 % quashed is that of 2017 and stays for the years that signed it. `court_by_kind` is for today's
targets, which count judgments quashed or amended for subjective reasons; each unit registers them.
"""

from covenant_rules_courts import assembly_targets, criteria
from covenant_rules_courts.base import courts

courts.profile(
    "court",
    vi="Tòa án nhân dân tỉnh, với mức án hủy do lỗi chủ quan 1,16 % của năm 2017 "
    "(Tòa án khu vực, từ 01/07/2025: chưa rõ tiêu chí)",
    en="Provincial people's court, with 2017's ceiling of 1.16 % quashed for a subjective fault "
    "(regional courts, since 2025-07-01: criteria unknown)",
    slots=[
        criteria.settlement.filling(target="registered", each=1),
        criteria.quashed.filling(ceiling="1.16", each=1),
        criteria.no_overdue.filling(),
    ],
)

courts.profile(
    "court_by_kind",
    vi="Tòa án nhân dân, chỉ tiêu theo từng loại án",
    en="People's court, with targets by kind of case",
    slots=[
        assembly_targets.criminal_settlement.filling(target="registered"),
        assembly_targets.civil_settlement.filling(target="registered"),
        assembly_targets.cassation_settlement.filling(target="registered"),
        assembly_targets.quashed_or_amended.filling(ceiling="registered"),
        criteria.no_overdue.filling(),
    ],
)

courts.profile(
    "procuracy",
    vi="Viện kiểm sát nhân dân tỉnh (Viện kiểm sát khu vực, từ 01/07/2025: chưa rõ tiêu chí)",
    en="Provincial people's procuracy (regional ones, since 2025-07-01: criteria unknown)",
    slots=[
        criteria.resolution.filling(target=95, each=1),
        criteria.prosecution_on_time.filling(target=95, each=1),
        criteria.right_charges.filling(target=95, each=1),
        criteria.no_overdue.filling(),
        criteria.no_innocent_prosecuted.filling(),
    ],
)

courts.profile(
    "enforcement",
    vi="Thi hành án dân sự tỉnh (đến 30/06/2025: Cục Thi hành án dân sự tỉnh)",
    en="Provincial civil enforcement (until 2025-06-30: a department)",
    slots=[
        criteria.enforcement_in_time.filling(target=100),
        criteria.judgments_enforced.filling(target=100),
        criteria.money_recovered.filling(target="registered"),
    ],
)

courts.profile(
    "enforcement_of_enforceable",
    vi="Thi hành án dân sự, chỉ tiêu trên số có điều kiện thi hành",
    en="Civil enforcement, with targets of what can be enforced",
    slots=[
        criteria.enforcement_in_time.filling(target=100),
        assembly_targets.cases_enforced.filling(target="registered"),
        assembly_targets.money_enforced.filling(target="registered"),
    ],
)
