"""The ready criteria that the profiles are made of. Each is declared in the file of its subject."""

from covenant_rules_police.crime import clearance_criterion as clearance
from covenant_rules_police.crime import fewer_offences
from covenant_rules_police.people import identity_cards_criterion as identity_cards
from covenant_rules_police.public_order import public_order
from covenant_rules_police.wanted_persons import wanted_criterion as wanted

__all__ = ["clearance", "fewer_offences", "identity_cards", "public_order", "wanted"]
