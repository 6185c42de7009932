"""Asks the solver Z3 whether conditions can hold together, and checks every solution in exact arithmetic.

An answer is figures, or `IMPOSSIBLE`, which is a proof, or `UNKNOWN`. The *effort* limits Z3's work.
A *script* is a question in Z3's language, at one of three precisions: rough, linear or exact. The first two allow
more than the truth. So their "impossible" is still a proof, but their solutions may fail the check.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from enum import Enum
from fractions import Fraction
from typing import Any

from covenant_rules._analysis.proofs.smtlib import (
    Precision,
    Script,
    UnknownOperatorError,
    translate,
)
from covenant_rules._analysis.proofs.sums import replaced
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._engine.formula.tree import (
    Apply,
    Constant,
    Node,
    Op,
    arrange,
    evaluate,
    symbols,
)

# Efforts are in Z3's own units of work, never in seconds: a verdict is the same on a slow machine and on a fast one.
VERDICT_EFFORT = 4_000_000
NARROWING_EFFORT = 800_000
# After so many failures with one effort, a covenant has shown that it is hard, and gets only a share of it.
PATIENCE = 6
SMALL_SHARE = 10
# Z3's two simplex solvers; each decides at once some questions on which the other fails.
ARITHMETIC_ENGINES = (6, 2)
ROUND_DIVISORS = (100, 1000)

Figures = Mapping[str, Fraction]


class NoFigures(Enum):
    """Why a search ended without figures."""

    IMPOSSIBLE = "impossible"  # proved
    UNKNOWN = "unknown"


IMPOSSIBLE, UNKNOWN = NoFigures


class Solver:
    """The solver of one run, with the answers that it gave; *z3* is the module, or None to decide nothing."""

    def __init__(self, z3: Any) -> None:
        self._z3 = z3
        self._answers: dict[tuple[str, int, int], Sequence[Fraction] | NoFigures] = {}
        self._failures = Counter[int]()

    @classmethod
    def installed(cls) -> Solver:
        """Return a solver that uses Z3.

        Raises:
            ModuleNotFoundError: Z3 is not installed.
        """
        import z3  # noqa: PLC0415  (an extra, and heavy)

        return cls(z3)

    @property
    def is_installed(self) -> bool:
        """Whether there is a solver to ask."""
        return self._z3 is not None

    def solve(
        self, conditions: Sequence[Node], effort: int = VERDICT_EFFORT
    ) -> Figures | NoFigures:
        """Return values of the symbols for which all *conditions* hold, or why there are none."""
        if not self.is_installed:
            return UNKNOWN
        # A covenant on which the solver has often given up gets only a share of the effort.
        granted = effort if self._failures[effort] < PATIENCE else effort // SMALL_SHARE
        try:
            answer = self._solve(conditions, granted)
        except UnknownOperatorError:
            return UNKNOWN
        if answer is UNKNOWN:
            self._failures[effort] += 1
        return answer

    def _solve(self, conditions: Sequence[Node], effort: int) -> Figures | NoFigures:
        """Ask from the easiest form of the question to the hardest, until one decides it."""
        # The rough form allows more than the truth, so its "impossible" is a proof but its solution must be checked.
        rough = translate(conditions, Precision.ROUGH)
        values = self._ask_each_engine(rough, effort)
        if isinstance(values, NoFigures):
            return values  # impossible; or unknown, and then a finer form would be harder still
        rough_answer = _checked(rough, values, conditions, fixed={})
        # A solution with round divisors reads better than the rough one, so it is preferred.
        figures = self._solve_with_round_divisors(conditions, effort // 2)
        if figures is not None:
            return figures
        if rough_answer is not UNKNOWN:  # it passed the check
            return rough_answer

        linear = translate(conditions, Precision.LINEAR)
        linear_answer = _checked(
            linear, self._ask_each_engine(linear, effort), conditions, fixed={}
        )
        # The exact form tells more only if unknowns are multiplied or divided.
        if linear_answer is not UNKNOWN or rough.is_linear:
            return linear_answer
        # It is the hardest, and gets only one engine and a share of the effort.
        exact = translate(conditions, Precision.EXACT)
        exact_values = self._answer(exact, effort // SMALL_SHARE, ARITHMETIC_ENGINES[0])
        return _checked(exact, exact_values, conditions, fixed={})

    def _solve_with_round_divisors(self, conditions: Sequence[Node], effort: int) -> Figures | None:
        """Return a solution with the divisors at round values, such as 100, which makes the question mostly linear.

        None proves nothing, since other divisors were not tried.
        """
        for fixed in _round_divisors(conditions):
            simpler = replaced(conditions, {name: Constant(fixed[name]) for name in fixed})
            script = translate([simpler[condition] for condition in conditions], Precision.LINEAR)
            figures = _checked(script, self._ask_each_engine(script, effort), conditions, fixed)
            if not isinstance(figures, NoFigures):
                return figures
        return None

    def _ask_each_engine(self, script: Script, effort: int) -> Sequence[Fraction] | NoFigures:
        """Ask a linear question of each of Z3's engines for arithmetic, until one decides it."""
        for arithmetic in ARITHMETIC_ENGINES:
            values = self._answer(script, effort, arithmetic)
            if values is not UNKNOWN:
                return values
        return UNKNOWN

    def _answer(
        self, script: Script, effort: int, arithmetic: int
    ) -> Sequence[Fraction] | NoFigures:
        key = (script.text, effort, arithmetic)
        if key not in self._answers:
            self._answers[key] = self._ask(script, effort, arithmetic)
        return self._answers[key]

    def _ask(self, script: Script, effort: int, arithmetic: int) -> Sequence[Fraction] | NoFigures:
        """Run Z3 on *script*, and return the value of each of its variables, or why there are none."""
        z3 = self._z3
        # In a context of its own, an answer does not depend on the questions before it.
        context = z3.Context()
        solver = z3.SimpleSolver(ctx=context)  # the tactics of `Solver` give up by the clock
        # With `ctrl_c`, Z3 replaces the program's handler of SIGINT. `rlimit` keeps the wait short.
        solver.set(rlimit=effort, relevancy=0, ctrl_c=False)
        solver.set("arith.solver", arithmetic)
        solver.from_string(script.text)
        verdict = solver.check()
        if verdict == z3.unsat:
            return IMPOSSIBLE
        if verdict != z3.sat:
            return UNKNOWN
        model = solver.model()
        values = []
        # The script calls its variables v0, v1 and so on. A figure with a step is an integer that counts steps.
        for number, symbol in enumerate(script.symbols):
            variable = z3.Real if symbol.quantity.grain is None else z3.Int
            value = model.eval(variable(f"v{number}", context), model_completion=True)
            if z3.is_algebraic_value(value):  # an irrational number, such as a root
                value = value.approx()
            values.append(Fraction(value.as_string()))
        return values


def _checked(
    script: Script,
    values: Sequence[Fraction] | NoFigures,
    conditions: Sequence[Node],
    fixed: Figures,
) -> Figures | NoFigures:
    """Return the solver's *values* as figures, together with the *fixed* ones, after checking them exactly.

    The solver may have answered a simplified question, so the result is `UNKNOWN` if they fail the real *conditions*.
    """
    if isinstance(values, NoFigures):
        return values
    figures = dict(fixed)
    for symbol, value in zip(script.symbols, values, strict=True):
        # The solver counts in the figure's steps: at a step of 0.1, its 925 is 92.5.
        figures[symbol.name] = value * (symbol.quantity.grain or 1)
    for symbol in symbols(*conditions):
        if symbol.name not in figures:
            # Putting in the *fixed* figures simplified it away, as a factor of 0 does. So any allowed value will do.
            figures[symbol.name] = nearest_allowed(symbol.quantity, 0)
        if not symbol.quantity.range.contains(figures[symbol.name]):
            return UNKNOWN
    return figures if all(evaluate(conditions, figures)) else UNKNOWN


def nearest_allowed(quantity: Quantity, wanted: int) -> Fraction:
    """Return an allowed value of *quantity* that is at or near *wanted*."""
    return min(quantity.probes([Fraction(wanted)]), key=lambda value: abs(value - wanted))


def _round_divisors(conditions: Sequence[Node]) -> Iterator[Figures]:
    """Yield three sets of values to try for the divisors in *conditions*: near 100, near 1,000, and the greatest.

    Dividing by a constant is far easier for the solver than dividing by an unknown.
    """
    operators = (node for node in arrange(conditions) if isinstance(node, Apply))
    divisors = symbols(*(node.args[1] for node in operators if node.op in (Op.DIVIDE, Op.RATIO)))
    if not divisors:
        return
    for wanted in ROUND_DIVISORS:
        yield {symbol.name: nearest_allowed(symbol.quantity, wanted) for symbol in divisors}
    # `probes` gives, in rising order, the allowed values around a number and at the ends of the range.
    largest = Fraction(ROUND_DIVISORS[-1])
    yield {symbol.name: symbol.quantity.probes([largest])[-1] for symbol in divisors}
