"""Quicker ways to the numbers of `cards.unit_totals`. No result depends on them, so a reader may skip them all.

Start at `quick_totals` below. It tries `slot_numbers.py`, for a unit with rare indicators, and then
`generated_code.py`, which runs the function from `straight_line.py`. `plain_units.py` spares building a unit's
evidence, and `computed_card.py` serves repeated calls of `evaluate`.

A number is a `Pair` of numerator and denominator, or None if it is not known.
"""

from __future__ import annotations

from collections.abc import Callable

from covenant_rules._engine.scoring._shortcuts.generated_code import totals_by_code
from covenant_rules._engine.scoring._shortcuts.slot_numbers import totals_through_slots
from covenant_rules._engine.scoring.compiled import Totals
from covenant_rules._engine.scoring.evidence import UnitEvidence


def quick_totals(evidence: UnitEvidence, *, otherwise: Callable[[UnitEvidence], Totals]) -> Totals:
    """Return a unit's totals by a shortcut, or from *otherwise* if none applies."""
    totals = totals_through_slots(evidence)
    if totals is None:
        totals = totals_by_code(evidence, otherwise)
    return totals
