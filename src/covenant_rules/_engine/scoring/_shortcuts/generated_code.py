"""Formulas run as one generated Python function, once enough units need them to repay the compiling.

Such a function serves units with one *participation*, which means the same exemptions and dates, and only those that
are *complete*: no figure is missing. Until it exists, units are scored in the ordinary way and counted.
A card's formulas come in *sections*, of which `totals` is the first and `terms`, the periods' totals, the second.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from functools import partial

from covenant_rules._common.memo import once_per_value
from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.bloc import shared_slots
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.roster import roster_of
from covenant_rules._engine.formula.open_ranges import point_interval
from covenant_rules._engine.formula.rationals import Pair
from covenant_rules._engine.formula.tree import Node
from covenant_rules._engine.scoring.compiled import Compiled, Totals
from covenant_rules._engine.scoring.evaluation import MAX_PARTICIPATIONS, Evaluation, Formulas
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._engine.scoring.participation import Participation
from covenant_rules._engine.scoring.shared_formula import compile_shared
lazy from covenant_rules._engine.formula.program import UnsupportedFormulaError
lazy from covenant_rules._engine.scoring._shortcuts.straight_line import StraightLine

MANY_UNITS = 200  # compiling costs about as much as it saves on so many; measured
FIRST_UNITS = 16  # the sample that shows which share of a bloc would gain from it


class GeneratedCode:
    """Formulas compiled to a fast Python function, once enough units with the same exemptions and dates need them."""

    def __init__(self, roots: Callable[[], Sequence[Node]], patience: int = 1) -> None:
        """Compile *roots* no sooner than after *patience* times `FIRST_UNITS` units."""
        self._roots = roots
        self._sample_size = patience * FIRST_UNITS
        # While an old record is replayed, a missing figure empties its line in all periods. Generated code cannot.
        self._may_compile = not undone("gap-stays-in-its-period")
        self._units_seen = 0
        self._complete_unit_counts: Counter[Participation] = Counter()
        self._compiled: dict[Participation, StraightLine | None] = {}

    def numbers(self, evidence: UnitEvidence) -> list[Pair] | None:
        """Return the number of each formula, or None where they must be evaluated in the ordinary way."""
        self._units_seen += 1
        compiled = self._compiled.get(evidence.participation)
        return None if compiled is None else compiled.numbers(evidence)

    def is_compiled_for(self, evidence: UnitEvidence) -> bool:
        """Say whether there is a function for units like this one."""
        return self._compiled.get(evidence.participation) is not None

    def compiled_for(self, example: UnitEvidence) -> StraightLine | None:
        """Return the function for units like *example*, at once: the caller knows that they are many."""
        participation = example.participation
        if participation not in self._compiled and len(self._compiled) < MAX_PARTICIPATIONS:
            self._compiled[participation] = _compile(self._roots(), example)
        return self._compiled.get(participation)

    def count(self, evidence: UnitEvidence) -> None:
        """Note that a complete unit was scored in the ordinary way, and compile the formulas once that would pay."""
        participation = evidence.participation
        # Both tables are bounded, so that a bloc in which every unit differs cannot fill the memory.
        if participation in self._compiled or len(self._compiled) >= MAX_PARTICIPATIONS:
            return
        if len(self._complete_unit_counts) >= MAX_PARTICIPATIONS:
            self._complete_unit_counts.clear()
        self._complete_unit_counts[participation] += 1
        if self._may_compile and self._expects_many_like(evidence):
            self._compiled[participation] = _compile(self._roots(), evidence)

    def _expects_many_like(self, evidence: UnitEvidence) -> bool:
        """Say whether the units so far suggest that the bloc has `MANY_UNITS` complete ones of this participation."""
        if _is_single_report(evidence):
            # Only this unit has figures, as when a program scores one report in each call. After the smallest
            # sample of such calls, it will likely go through all registered units.
            sample_size = FIRST_UNITS
            units_in_all = len(evidence.bloc.registrations)
        else:
            sample_size = self._sample_size
            units_in_all = _units_with_figures(evidence)
        alike_so_far = self._complete_unit_counts[evidence.participation]
        if alike_so_far < sample_size:
            return False
        if evidence.registration.slots:
            # Units that chose other indicators have other formulas, and never come here.
            indicators = shared_slots(evidence.registration)
            units_with_same_indicators = roster_of(evidence.bloc).choices[indicators]
            units_in_all = min(units_in_all, units_with_same_indicators)
        # Expect the same share of all to be like this one as among those seen so far.
        expected = units_in_all * alike_so_far // max(self._units_seen, 1)
        return max(alike_so_far, expected) >= MANY_UNITS


def totals_by_code(evidence: UnitEvidence, otherwise: Callable[[UnitEvidence], Totals]) -> Totals:
    """Return the unit's totals by the quickest way that exists so far.

    That is the code for the totals alone, else the code for the whole card, else *otherwise*, the ordinary way.
    Generated code is made only once enough units have needed it, so each unit that lacks it is counted here.
    """
    compiled = compile_shared(evidence.shared_covenant, evidence.participation.stated)
    sections = compiled.sections
    # Links often ask for each period's total, which lies on the way to the year's.
    has_links = evidence.bloc.links.shape is not None
    last_section = "terms" if has_links else "totals"
    totals_code = code_up_to(evidence.shared_covenant, compiled, last_section)
    numbers = totals_code.numbers(evidence)
    if numbers is not None:
        values = map(point_interval, numbers[sections["totals"]])
        terms = numbers[sections["terms"]]  # empty if the code stops at the totals
        return compiled.totals(values, terms=terms)

    # There is no code for the totals alone, or it cannot serve this unit.
    card_code = _code_of(compiled.points)  # `points` holds the formulas of all sections
    numbers = card_code.numbers(evidence)
    if numbers is None:
        totals = otherwise(evidence)
    else:
        values = map(point_interval, numbers[sections["totals"]])
        totals = compiled.totals(values, evaluation=Evaluation(compiled.points, evidence, numbers))

    # Count the unit towards compiling each code for which it is complete. `all` tests that, since a missing figure
    # leaves a result None, and zero is the pair (0, 1).
    assert totals.evaluation is not None
    results = totals.evaluation.results
    # Code for the totals alone pays only where many reports are scored together. A single card is often read whole.
    if all(results[sections["totals"]]) and not _is_single_report(evidence):
        totals_code.count(evidence)
    # Over many small blocs both fall due at the same unit, and the first may make the second needless.
    if all(results) and not totals_code.is_compiled_for(evidence):
        card_code.count(evidence)
    return totals


def evaluate_with_generated_code(formulas: Formulas, evidence: UnitEvidence) -> Evaluation:
    """Return `formulas.evaluate(evidence)`, for formulas that every unit of a large bloc may need."""
    code = _code_of(formulas)
    numbers = code.numbers(evidence)
    if numbers is not None:
        return Evaluation(formulas, evidence, numbers)
    evaluation = formulas.evaluate(evidence)
    is_complete = all(evaluation.results)  # only None is false, since zero is the pair (0, 1)
    if is_complete:
        code.count(evidence)  # enough such units make it compile the formulas
    return evaluation


@once_per_value
def _code_of(formulas: Formulas) -> GeneratedCode:
    # It waits for more units than the code of the totals does, which may make it needless.
    return GeneratedCode(partial(tuple, formulas.roots), patience=4)


@once_per_value
def code_up_to(_covenant: Covenant, compiled: Compiled, last_section: str) -> GeneratedCode:
    """Return the code of a card's sections from the first to *last_section*."""
    return GeneratedCode(lambda: compiled.points.roots[: compiled.sections[last_section].stop])


def _is_single_report(evidence: UnitEvidence) -> bool:
    """Say whether only one unit of the bloc has figures, as when a program brings one report at a time."""
    return _units_with_figures(evidence) == 1


def _units_with_figures(evidence: UnitEvidence) -> int:
    """Estimate how many units of the bloc have figures, from their reports or from linked years."""
    return max(len(evidence.bloc_evidence.reports), len(evidence.bloc.links.figures))


def _compile(roots: Sequence[Node], example: UnitEvidence) -> StraightLine | None:
    try:
        return StraightLine(roots, example)
    except UnsupportedFormulaError:
        return None
