"""`covenant_rules.columns.whatif` of release 666de8e8: a function for each kind of assumption."""

from __future__ import annotations

from collections.abc import Iterable
from fractions import Fraction

from attrs import frozen

from covenant_rules.analysis.assumptions import Assumed, Assumption, Draws
from covenant_rules.analysis.whatif import Scenarios, what_if
from covenant_rules.compat.weights.places import Reachable, WeightLimits, reachable_places
from covenant_rules.formula.quantity import Exact, to_exact_number

__all__ = [
    "Assumption", "Draws", "Reachable", "Scenarios", "Steps", "WeightLimits", "band", "cap", "evidence",
    "reachable_places", "setting", "standard", "steps", "target", "threshold", "weight", "what_if",
]  # fmt: skip


@frozen
class Steps:
    """The values from *low* to *high* in equal steps, both ends included where the steps meet them."""

    low: Fraction
    high: Fraction
    step: Fraction

    def __len__(self) -> int:
        """Return how many values there are."""
        return max(0, int((self.high - self.low) / self.step) + 1) if self.step > 0 else 0

    def __getitem__(self, number: int) -> Fraction:
        """Return the value after so many steps."""
        if not 0 <= number < len(self):
            raise IndexError(number)
        return self.low + number * self.step


def steps(low: Exact, high: Exact, step: Exact = 1) -> Steps:
    """Return the values from *low* to *high* in equal steps."""
    return Steps(to_exact_number(low), to_exact_number(high), to_exact_number(step))


def setting(line: str, name: str, values: Iterable[Exact]) -> Assumption:
    """Assume another value of a setting of *line*."""
    return Assumption(Assumed.SETTING, line, values, name)


def standard(node: str, values: Iterable[Exact]) -> Assumption:
    """Assume other standard points of a content or criterion, and of the lines that have the same.

    Lines that state a share of their own keep it.
    """
    return Assumption(Assumed.STANDARD, node, values)


def band(line: str, at: Exact, values: Iterable[Exact]) -> Assumption:
    """Assume other points for the row of the table of *line* that holds the value *at*."""
    return Assumption(Assumed.BAND, line, values, at=at)


def threshold(line: str, at: Exact, values: Iterable[Exact]) -> Assumption:
    """Assume another place of the limit *at* in the table of *line*."""
    return Assumption(Assumed.THRESHOLD, line, values, at=at)


def cap(node: str, name: str, values: Iterable[Exact]) -> Assumption:
    """Assume another cap (`bonus`, `penalty`, `net_low`, …) of a content or criterion."""
    return Assumption(Assumed.CAP, node, values, name)


def weight(node: str, values: Iterable[Exact]) -> Assumption:
    """Assume that a content or criterion counts so many times; in a mean, that it has this weight."""
    return Assumption(Assumed.WEIGHT, node, values)


def target(line: str, name: str, values: Iterable[Exact], *, unit: str | None = None) -> Assumption:
    """Assume another registered target of *unit*, or of every unit."""
    return Assumption(Assumed.TARGET, line, values, name, unit=unit)


def evidence(unit: str, measure: str, values: Iterable[Exact]) -> Assumption:
    """Assume that *unit* had reported another value of *measure*."""
    return Assumption(Assumed.EVIDENCE, measure, values, unit=unit)
