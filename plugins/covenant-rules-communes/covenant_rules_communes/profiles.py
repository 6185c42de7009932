"""What a commune signs for its tasks, slot by slot; most of it is said with rules of `core`.

The first five are of Nghị định 335/2025/NĐ-CP, Điều 7 khoản 1, which leaves the criteria themselves to each province.
Budget, poverty and health insurance are among those that the commune An Châu (An Giang) named for 2026
(anchau.angiang.gov.vn, node 7399). Traffic is what districts signed. Targets that no text gives are `registered`: each
commune gives its own. Our reading: one bonus point for each 10 % by which revenue grew, five at most.
"""

from covenant_rules_communes import criteria
from covenant_rules_communes.sector import communes

communes.profile(
    "commune",
    vi="Ủy ban nhân dân xã, phường, đặc khu",
    en="People's Committee of a commune, ward or special zone",
    slots=[
        criteria.tasks.filling(),
        criteria.files_in_time.filling(),
        criteria.files_online.filling(target="registered"),
        criteria.petitions.filling(),
        criteria.digital_initiatives.filling(target="registered"),
        criteria.budget_revenue.filling(target="registered", each=1),
        criteria.fewer_poor_households.filling(target="registered"),
        criteria.health_insurance.filling(target="registered"),
        criteria.traffic.filling(),
    ],
)
