"""The criteria of content 1 that cluster no. 1 names, ready to fill the slots of a sheet in their order.

Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018) counts 22 criteria and names these eleven. Targets that it does not
print are `registered`: each district gives its own. Our reading: one bonus point for each 10 % of the plan.
"""

from covenant_rules_districts import criteria
from covenant_rules_districts.sector import districts

districts.profile(
    "district",
    vi="Huyện, các tiêu chí đã nêu tên",
    en="District, criteria named",
    slots=[
        criteria.budget_revenue.filling(each=1),
        criteria.disbursement.filling(target=80),
        criteria.dropout.filling(
            primary_at_most="registered", lower_secondary_at_most="registered"
        ),
        criteria.new_countryside.filling(target="registered"),
        criteria.poverty_reduction.filling(target="registered", each=1),
        criteria.jobs.filling(each=1),
        criteria.cultural_hamlets.filling(target="registered", each=1),
        criteria.health_insurance.filling(target="registered", each=1),
        criteria.traffic.filling(),
        criteria.defence.filling(),
        criteria.security.filling(),
    ],
)
