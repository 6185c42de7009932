"""Formulas run as generated code, once enough units need them to repay the compiling."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from functools import partial
from typing import TYPE_CHECKING

from covenant_rules.compiled.bloc import shared_slots
from covenant_rules.compiled.covenant import Covenant
from covenant_rules.compiled.roster import roster_of
from covenant_rules.formula.open_ranges import point_interval
from covenant_rules.formula.rationals import Pair
from covenant_rules.formula.tree import Node
from covenant_rules.scoring.compiled import Compiled, Totals, compile_covenant
from covenant_rules.scoring.evaluation import MAX_STARTS, Evaluation, Formulas
from covenant_rules.scoring.evidence import UnitEvidence
from covenant_rules.scoring.participation import Participation
from covenant_rules.text.memo import once_per_value
from covenant_rules.text.semantics import undone

if TYPE_CHECKING:
    from covenant_rules.scoring._shortcuts.straight_line import StraightLine

MANY_UNITS = 200  # compiling costs about as much as it saves on so many; measured
FIRST_UNITS = 16  # that show which share of a bloc would gain from it


class GeneratedCode:
    """Formulas compiled to a fast Python function, once enough units with the same exemptions and dates need them."""

    def __init__(self, roots: Callable[[], Sequence[Node]], patience: int = 1) -> None:
        """Compile *roots* no sooner than after *patience* times `FIRST_UNITS` units."""
        self._roots = roots
        self._first_units = patience * FIRST_UNITS
        self._is_allowed = not undone("gap-stays-in-its-period")
        self._asked = 0
        self._complete: Counter[Participation] = Counter()
        self._compiled: dict[Participation, StraightLine | None] = {}

    def numbers(self, evidence: UnitEvidence) -> list[Pair] | None:
        """Return the number of each formula, or None where they must be evaluated in the ordinary way."""
        self._asked += 1
        compiled = self._compiled.get(evidence.participation)
        return None if compiled is None else compiled.numbers(evidence)

    def compiled_for(self, example: UnitEvidence) -> StraightLine | None:
        """Return the function for units like *example*, at once: the caller knows that they are many."""
        participation = example.participation
        if participation not in self._compiled and len(self._compiled) < MAX_STARTS:
            self._compiled[participation] = _compile(self._roots(), example)
        return self._compiled.get(participation)

    def count(self, evidence: UnitEvidence) -> None:
        """Count a unit that was evaluated without a missing figure, and compile once enough like it are expected."""
        participation = evidence.participation
        if participation in self._compiled or len(self._compiled) >= MAX_STARTS:
            return
        if len(self._complete) >= MAX_STARTS:
            self._complete.clear()
        self._complete[participation] += 1
        seen = self._complete[participation]
        if _is_single_report(evidence):
            # A program that has brought some reports in turn mostly goes through its whole bloc.
            first_units = FIRST_UNITS
            units = len(evidence.bloc.registrations)
        else:
            first_units = self._first_units
            units = _units_with_figures(evidence)
        if evidence.registration.slots and seen >= first_units:
            # Units with other indicators have other formulas, and never come here.
            units = min(
                units, roster_of(evidence.bloc).choices[shared_slots(evidence.registration)]
            )
        expected = units * seen // max(self._asked, 1)
        if self._is_allowed and seen >= first_units and max(seen, expected) >= MANY_UNITS:
            self._compiled[participation] = _compile(self._roots(), evidence)


def totals_by_code(evidence: UnitEvidence, otherwise: Callable[[UnitEvidence], Totals]) -> Totals:
    """Return the unit's totals from generated code; while there is none, take them from *otherwise* and count it."""
    compiled = compile_covenant(evidence.shared, evidence.participation.stated)
    sections = compiled.sections
    # Links often ask for each period's total, which lies on the way to the year's.
    last_section = "totals" if evidence.bloc.links.shape is None else "terms"
    totals_code = code_up_to(evidence.shared, compiled, last_section)
    numbers = totals_code.numbers(evidence)
    if numbers is not None:
        values = map(point_interval, numbers[sections["totals"]])
        return compiled.totals(values, terms=numbers[sections["terms"]])

    card_code = _code_of(compiled.points)
    numbers = card_code.numbers(evidence)
    if numbers is None:
        totals = otherwise(evidence)
    else:
        values = map(point_interval, numbers[sections["totals"]])
        totals = compiled.totals(values, Evaluation(compiled.points, evidence, numbers))

    assert totals.evaluation is not None
    results = totals.evaluation.results
    if all(results):
        card_code.count(evidence)
    # A single card is often read whole, so the code of all its points serves for the total too.
    if all(results[sections["totals"]]) and not _is_single_report(evidence):
        totals_code.count(evidence)
    return totals


def evaluate_with_generated_code(formulas: Formulas, evidence: UnitEvidence) -> Evaluation:
    """Return `formulas.evaluate(evidence)`, for formulas that every unit of a large bloc may need."""
    code = _code_of(formulas)
    numbers = code.numbers(evidence)
    if numbers is not None:
        return Evaluation(formulas, evidence, numbers)
    evaluation = formulas.evaluate(evidence)
    if all(evaluation.results):
        code.count(evidence)
    return evaluation


@once_per_value
def _code_of(formulas: Formulas) -> GeneratedCode:
    # It waits longer than that of the totals, which may make it needless.
    return GeneratedCode(partial(tuple, formulas.roots), patience=4)


@once_per_value
def code_up_to(_covenant: Covenant, compiled: Compiled, last_section: str) -> GeneratedCode:
    """Return the code of a card's sections from the first to *last_section*."""
    return GeneratedCode(lambda: compiled.points.roots[: compiled.sections[last_section].stop])


def _is_single_report(evidence: UnitEvidence) -> bool:
    """Say whether only one unit of the bloc has figures, as when a program brings one report at a time."""
    return _units_with_figures(evidence) == 1


def _units_with_figures(evidence: UnitEvidence) -> int:
    return max(len(evidence.every.reports), len(evidence.bloc.links.figures))


def _compile(roots: Sequence[Node], example: UnitEvidence) -> StraightLine | None:
    from covenant_rules.formula.program import UnsupportedFormulaError  # noqa: PLC0415  (small blocs never need these)
    from covenant_rules.scoring._shortcuts.straight_line import StraightLine  # noqa: PLC0415

    try:
        return StraightLine(roots, example)
    except UnsupportedFormulaError:
        return None
