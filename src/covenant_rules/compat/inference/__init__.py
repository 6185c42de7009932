"""`covenant_rules.inference` of release 666de8e8: rules over facts. It knows facts, not formulas."""

from __future__ import annotations

from covenant_rules.compat.inference.checks import check
from covenant_rules.compat.inference.errors import InferenceDisagreement
from covenant_rules.compat.inference.explain import Ground, Reason, why
from covenant_rules.compat.inference.facts import Fact, FactNo, Finding
from covenant_rules.compat.inference.language import (
    Field,
    Join,
    Kind,
    Or,
    Pattern,
    Program,
    Rule,
    Test,
    Then,
)
from covenant_rules.compat.inference.misses import Barred, Failed, Miss, Missing, near_misses
from covenant_rules.compat.inference.session import Session, open_session

__all__ = [
    "Barred",
    "Fact",
    "FactNo",
    "Failed",
    "Field",
    "Finding",
    "Ground",
    "InferenceDisagreement",
    "Join",
    "Kind",
    "Miss",
    "Missing",
    "Or",
    "Pattern",
    "Program",
    "Reason",
    "Rule",
    "Session",
    "Test",
    "Then",
    "check",
    "near_misses",
    "open_session",
    "why",
]
