"""The ready criteria that the profiles are made of. Each is declared in the file of its subject."""

from covenant_rules_military.border import border_order_criterion as border_order
from covenant_rules_military.enlistment import enlistment_criterion as enlistment
from covenant_rules_military.enlistment import recruits
from covenant_rules_military.readiness import drills_criterion as drills
from covenant_rules_military.readiness import plans_criterion as plans
from covenant_rules_military.readiness import readiness_criterion as readiness
from covenant_rules_military.sponsorship import sponsored_pupils_criterion as sponsored_pupils
from covenant_rules_military.training import training_criterion as training
from covenant_rules_military.training import training_programme_criterion as training_programme

__all__ = [
    "border_order",
    "drills",
    "enlistment",
    "plans",
    "readiness",
    "recruits",
    "sponsored_pupils",
    "training",
    "training_programme",
]
