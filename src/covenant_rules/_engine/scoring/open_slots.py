"""A covenant as it stands before any unit has filled its slots.

A slot's `with_` is the rule by which every unit's indicator is scored, as text: `each` is the bonus for each step
beyond the target, and `most` the cap on that bonus.
"""

from __future__ import annotations

from collections.abc import Callable
from fractions import Fraction

from attrs import evolve

from covenant_rules._common.diagnostics import NumberError
from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.covenant import Covenant, Criterion
from covenant_rules._engine.compiled.printed_numbers import UNBOUNDED_POINTS
from covenant_rules._engine.formula.quantity import ANY
from covenant_rules._engine.model.terms import Unknown
from covenant_rules._engine.rules.indicators import EACH_SETTING


@once_per_value
def with_slots_kept_open(covenant: Covenant) -> Covenant:
    """Return *covenant* with every unfilled slot pending instead of forfeited, since a unit may still fill it."""

    def as_pending(criterion: Criterion) -> Criterion:
        if criterion.slot is None or criterion.slot.unfilled is Unknown.PENDING:
            return criterion
        return evolve(criterion, slot=evolve(criterion.slot, unfilled=Unknown.PENDING))

    return _with_criteria(covenant, as_pending)


def with_slot_bonuses(covenant: Covenant) -> Covenant:
    """Return *covenant* with its slots kept open, and with the highest bonus of each slot's rule as its cap.

    Without a cap, the range of possible points would take an unfilled slot to have no bonus.
    """

    def with_bonus_cap(criterion: Criterion) -> Criterion:
        rule = criterion.slot and criterion.slot.with_
        # It is no slot with a rule, or that rule pays no bonus, or it has a cap already.
        if not rule or rule.get(EACH_SETTING, "0") == "0" or criterion.limits.bonus is not None:
            return criterion
        most = _most_bonus(rule.get("most"), covenant.rounding.decimals)
        return evolve(criterion, limits=evolve(criterion.limits, bonus=most))

    return _with_criteria(with_slots_kept_open(covenant), with_bonus_cap)


def _most_bonus(written: str | None, decimals: int) -> Fraction:
    """Return the cap on a slot's bonus from the text of its `most`; without one, a number that stands for no limit."""
    if written is None:
        return Fraction(UNBOUNDED_POINTS)
    try:
        return ANY.read(written)  # a number in any unit
    except NumberError:
        # Each unit registers its own cap, so all that is known is that there can be a bonus. No more is assumed
        # than the least one that rounding keeps: 0.01 at two decimals.
        return Fraction(1, 10**decimals)


def _with_criteria(covenant: Covenant, change: Callable[[Criterion], Criterion]) -> Covenant:
    """Return *covenant* with *change* applied to each criterion; the same object if that changes none."""
    if all(change(criterion) is criterion for criterion in covenant.criteria):
        return covenant
    contents = (
        evolve(content, criteria=tuple(map(change, content.criteria)))
        for content in covenant.contents
    )
    return evolve(covenant, contents=tuple(contents))
