"""The ready criteria that the profiles are made of. Each is declared in the file of its subject."""

from covenant_rules_courts.court import quashed_criterion as quashed
from covenant_rules_courts.court import settlement_criterion as settlement
from covenant_rules_courts.enforcement import ALL_MONEY
from covenant_rules_courts.enforcement import enforcement_in_time_criterion as enforcement_in_time
from covenant_rules_courts.enforcement import judgments_enforced_criterion as judgments_enforced
from covenant_rules_courts.enforcement import money_recovered_criterion as money_recovered
from covenant_rules_courts.procuracy import no_innocent_prosecuted
from covenant_rules_courts.procuracy import no_overdue_criterion as no_overdue
from covenant_rules_courts.procuracy import prosecution_on_time_criterion as prosecution_on_time
from covenant_rules_courts.procuracy import resolution_criterion as resolution
from covenant_rules_courts.procuracy import right_charges_criterion as right_charges

__all__ = [
    "ALL_MONEY",
    "enforcement_in_time",
    "judgments_enforced",
    "money_recovered",
    "no_innocent_prosecuted",
    "no_overdue",
    "prosecution_on_time",
    "quashed",
    "resolution",
    "right_charges",
    "settlement",
]
