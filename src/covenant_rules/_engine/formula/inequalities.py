"""Polynomial inequalities, and a test that some of them cannot hold together.

Every product of variables counts as a variable of its own. So "no solution" is a proof, and "may have one" is not.
Variables are numbered. A *monomial* is a product of them, such as `(0, 1)`, and `()` is the constant term.
Two inequalities are *parallel* if they differ only in their constant and by a positive factor.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction
from itertools import product
from math import gcd, lcm

from attrs import frozen

Monomial = tuple[int, ...]  # the numbers of its variables, in order; empty for the constant term
Polynomial = Mapping[Monomial, Fraction]

MAX_INEQUALITIES = 120  # elimination can square their number at each step


def add(left: Polynomial, right: Polynomial, factor: Fraction | int = 1) -> Polynomial:
    """Return *left* + *factor* × *right*."""
    terms = dict(left)
    for monomial, coefficient in right.items():
        terms[monomial] = terms.get(monomial, 0) + factor * coefficient
    return {monomial: coefficient for monomial, coefficient in terms.items() if coefficient}


def negate(polynomial: Polynomial) -> Polynomial:
    """Return *polynomial* with the opposite sign."""
    return {monomial: -coefficient for monomial, coefficient in polynomial.items()}


def multiply(left: Polynomial, right: Polynomial) -> Polynomial:
    """Return the product."""
    result: Polynomial = {}
    for factor, coefficient in left.items():
        shifted = {tuple(sorted(factor + monomial)): value for monomial, value in right.items()}
        result = add(result, shifted, coefficient)
    return result


def cofactor(monomial: Monomial, divisor: Monomial) -> Monomial | None:
    """Return what is left of *monomial* without *divisor*, or None where that is no factor of it."""
    rest = Counter(monomial)
    rest.subtract(divisor)
    if any(count < 0 for count in rest.values()):
        return None
    return tuple(sorted(rest.elements()))


def variables_of(polynomial: Polynomial) -> set[int]:
    """Return the variables that occur in *polynomial*."""
    return {variable for monomial in polynomial for variable in monomial}


@frozen(eq=False)
class Inequality:
    """Says that a polynomial is at least zero, or above zero if *strict*.

    Its coefficients are whole and share no factor, since integers are many times faster than fractions.

    Attributes:
        slope: its terms without the constant, divided by *scale*; parallel inequalities share it.
    """

    terms: Mapping[Monomial, int]
    constant: int
    strict: bool
    scale: int
    slope: frozenset[tuple[Monomial, int]]
    variables: frozenset[int]

    @classmethod
    def of(cls, polynomial: Polynomial, *, strict: bool = False) -> Inequality:
        """Return the inequality that *polynomial* is at least zero, or above it."""
        common = lcm(*(value.denominator for value in polynomial.values()))
        terms = {
            m: value.numerator * common // value.denominator for m, value in polynomial.items()
        }
        constant = terms.pop((), 0)
        return cls.reduced(terms, constant, strict=strict)

    @classmethod
    def reduced(cls, terms: Mapping[Monomial, int], constant: int, *, strict: bool) -> Inequality:
        """Return the inequality with whole *terms* and *constant*."""
        common = gcd(constant, *terms.values()) or 1
        terms = {monomial: value // common for monomial, value in terms.items() if value}
        scale = gcd(*terms.values()) or 1
        slope = frozenset((monomial, value // scale) for monomial, value in terms.items())
        return cls(terms, constant // common, strict, scale, slope, frozenset().union(*terms))

    def times(self, factor: Monomial) -> Inequality:
        """Return what follows where *factor* is not negative."""
        terms = {tuple(sorted(factor + monomial)): value for monomial, value in self.terms.items()}
        return Inequality.reduced({**terms, factor: self.constant}, 0, strict=False)

    def on_whole_numbers(self) -> Inequality:
        """Return the strongest form for variables that are whole: `2x > 1` becomes `x >= 1`."""
        constant = self.constant - 1 if self.strict else self.constant
        return Inequality.reduced(dict(self.slope), constant // self.scale, strict=False)

    def is_stronger_than(self, parallel: Inequality) -> bool:
        """Say whether it allows less than another of the same slope."""
        slack = self.constant * parallel.scale - parallel.constant * self.scale
        return slack < 0 or (slack == 0 and self.strict)


def connected(inequalities: Sequence[Inequality], variables: Iterable[int]) -> list[Inequality]:
    """Return the inequalities that bear on *variables*, directly or through one another; the nearest come first."""
    reached = set(variables)
    chosen: list[Inequality] = []
    while touching := [fact for fact in inequalities if not reached.isdisjoint(fact.variables)]:
        inequalities = [fact for fact in inequalities if reached.isdisjoint(fact.variables)]
        chosen += sorted(touching, key=lambda fact: len(fact.variables - reached))
        reached = reached.union(*(fact.variables for fact in touching))
    return chosen


def eliminate(
    inequalities: Sequence[Inequality], keep: Monomial = ()
) -> Sequence[Inequality] | None:
    """Return what follows for the variable *keep* alone, or None where there is no solution.

    This is Fourier-Motzkin elimination: each round removes the variable that gives the fewest new inequalities.
    Where the system grows too large, it gives up and returns no inequalities.
    """
    while True:
        strongest = strongest_of(inequalities)
        if strongest is None:
            return None
        # How many lower and upper bounds each variable has; every pair gives a new inequality.
        lower: Counter[Monomial] = Counter()
        upper: Counter[Monomial] = Counter()
        for inequality in strongest:
            for monomial, coefficient in inequality.terms.items():
                if monomial != keep:
                    counts = lower if coefficient > 0 else upper
                    counts[monomial] += 1
        # Every variable but *keep* is gone.
        if not lower and not upper:
            return strongest
        cheapest = min([*lower, *upper], key=lambda monomial: lower[monomial] * upper[monomial])
        if len(strongest) + lower[cheapest] * upper[cheapest] > MAX_INEQUALITIES:
            return ()
        inequalities = _without(strongest, cheapest)


def _without(inequalities: Sequence[Inequality], variable: Monomial) -> list[Inequality]:
    """Eliminate *variable*: add each of its lower bounds to each upper one, scaled so that it cancels."""
    lower = [fact for fact in inequalities if fact.terms.get(variable, 0) > 0]
    upper = [fact for fact in inequalities if fact.terms.get(variable, 0) < 0]
    remaining = [fact for fact in inequalities if variable not in fact.terms]
    for low, high in product(lower, upper):
        low_factor = -high.terms[variable]
        high_factor = low.terms[variable]
        terms = {monomial: low_factor * value for monomial, value in low.terms.items()}
        for monomial, value in high.terms.items():
            terms[monomial] = terms.get(monomial, 0) + high_factor * value
        constant = low_factor * low.constant + high_factor * high.constant
        remaining.append(Inequality.reduced(terms, constant, strict=low.strict or high.strict))
    return remaining


def strongest_of(inequalities: Sequence[Inequality]) -> list[Inequality] | None:
    """Return the strongest of each set of parallel inequalities; None where one is plainly false."""
    strongest: dict[object, Inequality] = {}
    for inequality in inequalities:
        # Without variables it is either false, as `-1 >= 0`, or true and of no use.
        if not inequality.terms:
            if inequality.constant < 0 or (inequality.constant == 0 and inequality.strict):
                return None
            continue
        parallel = strongest.get(inequality.slope)
        if parallel is None or inequality.is_stronger_than(parallel):
            strongest[inequality.slope] = inequality
    return list(strongest.values())
