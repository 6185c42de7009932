"""Proves two formulas equal, by showing that their difference is 0 in every case.

The difference is kept in its normal form, where the parts that both formulas share cancel, and need no cases.
What remains is split at one comparison after another, and `Facts` rules out the cases that cannot occur.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from attrs import define, field

from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.facts import Facts, is_whole
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.formula.structure.normal_forms import NormalForms
from covenant_rules._engine.formula.tree import (
    ONE,
    ZERO,
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    symbols,
)

# A proof is given up by its work and not by the clock, so that a rule has the same words on every machine.
MAX_NODES = 100_000
MAX_FACTS = 4000


def are_proved_equal(first: Node, second: Node) -> bool | None:
    """Say whether two formulas surely have the same value for all figures and settings; None if it takes too long."""
    proof = _Proof()
    difference = tree.rewrite(Apply(Op.SUBTRACT, (first, second)), proof.forms.normal)
    if proof.is_zero(difference, ()):
        return True
    return None if proof.is_exhausted() else False


class _Answer(NamedTuple):
    comparison: Node
    holds: bool


@define
class _Proof:
    """The state of one proof. A *case* is the answers to the comparisons at which it has split so far."""

    forms: NormalForms = field(factory=NormalForms)
    _facts: dict[tuple[_Answer, ...], Facts | None] = field(factory=lambda: {(): Facts()})

    def is_exhausted(self) -> bool:
        """Say whether the proof has done all the work that it may."""
        return self.forms.built > MAX_NODES or len(self._facts) > MAX_FACTS

    def is_zero(self, difference: Node, case: tuple[_Answer, ...]) -> bool:
        """Say whether *difference* is proved to be 0 in this *case*, which is split further as needed."""
        if difference == ZERO:
            return True
        if self.is_exhausted():
            return False
        comparison = self.forms.first_comparison(difference)
        # A level or a yes/no has few values, and each of them decides all comparisons with it at once.
        for symbol in symbols(comparison or difference):
            if values := _few_values(symbol):
                rests = (self.forms.replaced(difference, symbol, value) for value in values)
                return all(self.is_zero(rest, case) for rest in rests)
        if comparison is None:  # the case must be impossible, or itself imply a difference of 0
            facts = self._facts_of(_bearing_on(difference, case))
            return facts is None or _proves_zero(facts, difference)
        related = _bearing_on(comparison, case)
        for holds in (True, False):
            answer = _Answer(comparison, holds)
            if self._facts_of((*related, answer)) is not None:
                rest = self.forms.replaced(difference, comparison, ONE if holds else ZERO)
                if not self.is_zero(rest, (*case, answer)):
                    return False
        return True

    def _facts_of(self, answers: tuple[_Answer, ...]) -> Facts | None:
        """Return what follows from *answers*; None if they contradict each other."""
        if answers not in self._facts:
            earlier = self._facts_of(answers[:-1])
            comparison, holds = answers[-1]
            self._facts[answers] = earlier and earlier.given(comparison, holds=holds)
        return self._facts[answers]


def _few_values(symbol: Symbol) -> list[Constant]:
    """Return all values of a level or a yes/no; none for any other figure."""
    limits = symbol.quantity.range
    is_named = symbol.quantity.names or symbol.quantity.unit is Unit.YES_NO
    if not is_named or not is_whole(symbol) or limits.low is None or limits.high is None:
        return []
    return [tree.constant(value) for value in range(int(limits.low), int(limits.high) + 1)]


def _bearing_on(node: Node, case: Sequence[_Answer]) -> tuple[_Answer, ...]:
    """Return the answers that share a figure with *node*, directly or through each other.

    Ten independent comparisons have 1,024 cases, but thus need only 20 sets of facts.
    """
    figures = set(symbols(node))
    while True:
        related = [answer for answer in case if not figures.isdisjoint(symbols(answer.comparison))]
        reached = figures.union(*(symbols(answer.comparison) for answer in related))
        if reached == figures:
            return tuple(related)
        figures = reached


def _proves_zero(facts: Facts, node: Node) -> bool:
    """Say whether the *facts* rule out both `node > 0` and `node < 0`."""
    for greater, smaller in ((node, ZERO), (ZERO, node)):
        may_exceed = facts.given(Apply(Op.MORE, (greater, smaller)), holds=True) is not None
        if may_exceed and not facts.proves_at_least(smaller, greater):
            return False
    return True
