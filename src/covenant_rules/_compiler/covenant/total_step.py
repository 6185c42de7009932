"""The advice for a covenant whose total can leave the step of its rounding."""

from __future__ import annotations

from covenant_rules._engine.compiled.switches import Role, split_variable_name
from covenant_rules._engine.formula.decimals import decimals_of
from covenant_rules._engine.formula.tree import ZERO, substitute, symbols
from covenant_rules._engine.model.terms import rounds_total
from covenant_rules._engine.scoring.whole import build_whole_formula
lazy from covenant_rules._compiler.documents.problems import Problems
lazy from covenant_rules._engine.compiled.covenant import Covenant

OFF_STEP = "W273"


def check_total_step(covenant: Covenant, problems: Problems) -> None:
    """Warn unless every total is proved to be a multiple of the step of the rounding."""
    if rounds_total(covenant.rounding):
        return
    total = build_whole_formula(covenant, assume_bounded_slots=True).total
    slots = {}  # what units will fill in is not known yet, and so counts as 0
    for symbol in symbols(total):
        role, _ = split_variable_name(symbol.name)
        if role is Role.SLOT:
            slots[symbol.name] = ZERO
    decimals = decimals_of(substitute(total, slots))
    if decimals is None or decimals > covenant.rounding.decimals:
        problems.add(OFF_STEP, ("rounding", "at"), decimals=covenant.rounding.decimals)
