"""A covenant as it stands before any unit has filled its slots."""

from __future__ import annotations

from collections.abc import Callable
from fractions import Fraction

from attrs import evolve

from covenant_rules.compiled.covenant import Covenant, Criterion
from covenant_rules.compiled.printed_numbers import UNBOUNDED_POINTS
from covenant_rules.formula.quantity import ANY
from covenant_rules.model.terms import Unknown
from covenant_rules.rules.indicators import EACH
from covenant_rules.text.diagnostics import NumberError
from covenant_rules.text.memo import once_per_value


@once_per_value
def with_slots_kept_open(covenant: Covenant) -> Covenant:
    """Return *covenant* with no slot forfeited, since whoever signs it may still fill each."""

    def awaited(criterion: Criterion) -> Criterion:
        if criterion.slot is None or criterion.slot.unfilled is Unknown.PENDING:
            return criterion
        return evolve(criterion, slot=evolve(criterion.slot, unfilled=Unknown.PENDING))

    return _with_criteria(covenant, awaited)


def with_slot_bonuses(covenant: Covenant) -> Covenant:
    """Return *covenant* awaiting its slots, with the bonus that each slot's rule pays as that slot's cap.

    Ranges take an unfilled slot without a cap to have no bonus.
    """

    def paying(criterion: Criterion) -> Criterion:
        rule = criterion.slot and criterion.slot.with_
        if not rule or rule.get(EACH, "0") == "0" or criterion.limits.bonus is not None:
            return criterion
        most = _most_bonus(rule.get("most"), covenant.rounding.decimals)
        return evolve(criterion, limits=evolve(criterion.limits, bonus=most))

    return _with_criteria(with_slots_kept_open(covenant), paying)


def _most_bonus(written: str | None, decimals: int) -> Fraction:
    if written is None:
        return Fraction(UNBOUNDED_POINTS)
    try:
        return ANY.read(written)
    except NumberError:  # each unit registers its own cap, which may be as low as this
        return Fraction(1, 10**decimals)


def _with_criteria(covenant: Covenant, change: Callable[[Criterion], Criterion]) -> Covenant:
    if all(change(criterion) is criterion for criterion in covenant.criteria):
        return covenant
    contents = (
        evolve(content, criteria=tuple(map(change, content.criteria)))
        for content in covenant.contents
    )
    return evolve(covenant, contents=tuple(contents))
