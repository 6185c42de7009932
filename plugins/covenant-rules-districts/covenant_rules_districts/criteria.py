"""The ready criteria that the profiles are made of. Each is declared in the file of its subject."""

from covenant_rules_districts.countryside import cultural_hamlets_criterion as cultural_hamlets
from covenant_rules_districts.countryside import new_countryside_criterion as new_countryside
from covenant_rules_districts.economy import budget_revenue_criterion as budget_revenue
from covenant_rules_districts.economy import disbursement_criterion as disbursement
from covenant_rules_districts.safety import defence_criterion as defence
from covenant_rules_districts.safety import security_criterion as security
from covenant_rules_districts.safety import traffic_criterion as traffic
from covenant_rules_districts.schools import dropout_criterion as dropout
from covenant_rules_districts.society import health_insurance_criterion as health_insurance
from covenant_rules_districts.society import jobs_criterion as jobs
from covenant_rules_districts.society import poverty_reduction_criterion as poverty_reduction

__all__ = [
    "budget_revenue",
    "cultural_hamlets",
    "defence",
    "disbursement",
    "dropout",
    "health_insurance",
    "jobs",
    "new_countryside",
    "poverty_reduction",
    "security",
    "traffic",
]
