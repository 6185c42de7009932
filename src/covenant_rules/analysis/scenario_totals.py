"""The totals of a bloc's units in one scenario after another.

The formula is built once for each form of the covenant, and cut in two. What no scenario changes is computed once for
each unit, so that a scenario costs only the few steps above it.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cached_property

from attrs import evolve, frozen

from covenant_rules.analysis.assumptions import (
    Assumed,
    Assumption,
    factors,
    named,
    symbol_of,
    symbolic,
)
from covenant_rules.compiled.bloc import BELOW_FLOOR, Bloc, Filling, Registration, Report, fill
from covenant_rules.compiled.covenant import Covenant
from covenant_rules.compiled.one_target import Key, settings_by_line
from covenant_rules.compiled.switches import Role, split_variable_name
from covenant_rules.formula import tree
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.open_ranges import point_interval
from covenant_rules.formula.rationals import Pair
from covenant_rules.formula.tree import Apply, Calculation, Constant, Node, Op, Symbol
from covenant_rules.scoring._shortcuts.generated_code import evaluate_with_generated_code
from covenant_rules.scoring.cards import score_units
from covenant_rules.scoring.evaluation import Formulas, values_of
from covenant_rules.scoring.evidence import BlocEvidence, UnitEvidence, evidence_of, known_values
from covenant_rules.scoring.scorecard import Scorecard, Status
from covenant_rules.scoring.whole import build_whole_formula

# The unrounded total, the rounded one, the one that ranks compare, and the tie-breakers: all exact, or all ranges.
Totals = tuple[Pair, ...] | tuple[Interval, ...]
COMPARED = 2  # from here on they decide places
_FIXED = "#"  # before the number of a fixed part; no measure has such a name
_ASSUMED = "?"


def as_intervals(totals: Totals) -> list[Interval]:
    """Return the numbers of *totals* as a card holds them."""
    return [total if isinstance(total, Interval) else point_interval(total) for total in totals]


@frozen(eq=False)
class _Form:
    """The formulas of `Totals` for the units that signed alike, and whose evidence scenarios change alike.

    Attributes:
        changing: the symbols of evidence and targets that scenarios change.
        fixed: the largest parts of the formulas that they do not change.
        rest: the formulas over those parts.
    """

    roots: tuple[Node, ...]
    changing: frozenset[str]
    fixed: Formulas
    rest: Calculation

    @classmethod
    def of(cls, roots: tuple[Node, ...], changing: frozenset[str]) -> _Form:
        rest: dict[Node, Node] = {}  # of the nodes that scenarios change
        parts: dict[Node, Symbol] = {}

        def cut(node: Node) -> Node:
            if node in rest or isinstance(node, Constant):
                return rest.get(node, node)
            return parts.setdefault(node, Symbol(f"{_FIXED}{len(parts)}"))

        for node in tree.arrange(roots):
            if isinstance(node, Symbol):
                if node.name in changing or node.name.startswith(_ASSUMED):
                    rest[node] = node
            elif isinstance(node, Apply) and any(arg in rest for arg in node.args):
                args = node.args
                if node.op is Op.ADD:
                    steady = tree.add(*(arg for arg in args if arg not in rest))
                    args = (*(arg for arg in args if arg in rest), steady)
                rest[node] = Apply(node.op, tuple(map(cut, args)), node.data)
        calculation = Calculation.of([cut(root) for root in roots])
        return cls(roots, changing, Formulas(parts), calculation)

    @cached_property
    def order(self) -> tuple[Node, ...]:
        return tree.arrange(self.roots)

    @cached_property
    def places(self) -> Mapping[str, int]:
        return {name: place for place, name in self.rest.symbols}

    @cached_property
    def assumed(self) -> Sequence[tuple[int, int]]:
        """The place of each symbol of an assumption, with the number of the assumption."""
        symbols = self.rest.symbols
        return [(place, int(name[1:])) for place, name in symbols if name.startswith(_ASSUMED)]


class _Unit:
    """A ranked unit, with its *card* and *evidence* at the first value of every assumption."""

    def __init__(self, card: Scorecard, evidence: UnitEvidence, form: _Form) -> None:
        self.card = card
        self.evidence = evidence
        self.form = form
        self.numbers = list(form.rest.start)
        fixed = evaluate_with_generated_code(form.fixed, evidence).results
        for number, pair in enumerate(fixed):
            self.numbers[form.places[f"{_FIXED}{number}"]] = pair
        self.has_gaps = bool(form.changing) or None in fixed

    def totals(self, values: Sequence[Pair], every: BlocEvidence) -> Totals:
        """Return the totals with these *values* of the assumptions; *every* has the evidence that they assume."""
        form = self.form
        numbers = self.numbers.copy()
        for place, number in form.assumed:
            numbers[place] = values[number]
        for name in form.changing:
            known = every.of(self.card.unit).symbol_value(*split_variable_name(name))
            if known is not None and known.exact is not None:
                numbers[form.places[name]] = known.exact.as_integer_ratio()
        form.rest.run(numbers, has_gaps=self.has_gaps)
        totals = tuple([numbers[place] for place in form.rest.results])
        if self.has_gaps and None in totals:
            return self._ranges(values, every)
        return totals  # type: ignore[return-value]

    def _ranges(self, values: Sequence[Pair], every: BlocEvidence) -> tuple[Interval, ...]:
        calculation = self._open_calculation
        symbols = [node for node in calculation.nodes if isinstance(node, Symbol)]
        known = known_values(self.card.filled, symbols, every.of(self.card.unit))
        known |= {
            f"{_ASSUMED}{number}": point_interval(value) for number, value in enumerate(values)
        }
        ranges = values_of(self.formulas, calculation, known)
        return tuple(ranges[root] for root in self.formulas)

    @cached_property
    def formulas(self) -> tuple[Node, ...]:
        """The totals as formulas of what scenarios change, and of what nobody reported."""
        order = self.form.order
        symbols = [node for node in order if isinstance(node, Symbol)]
        known = {
            name: value.exact
            for name, value in known_values(self.card.filled, symbols, self.evidence).items()
            if value.exact is not None and name not in self.form.changing
        }
        done: dict[Node, Node] = {}
        tree.put_in(order, known, done)
        return tuple(done[root] for root in self.form.roots)

    @cached_property
    def _open_calculation(self) -> Calculation:
        return Calculation.of(self.formulas)


class ScenarioTotals:
    """The ranked *units* of a bloc at one stage, ready to be scored under *assumptions*."""

    def __init__(self, bloc: Bloc, assumptions: Sequence[Assumption], stage: str) -> None:
        self._bloc = bloc
        self._stage = stage
        self._assumptions = assumptions
        self._given = named(assumptions)
        self._of_units = [assumption for assumption in assumptions if assumption not in self._given]
        self._roots: dict[tuple[object, ...], tuple[Node, ...]] = {}
        self._forms: dict[tuple[object, ...], _Form] = {}
        self._targets = {unit.unit: self._assumed_targets(unit) for unit in bloc.registrations}
        if any(self._targets.values()):
            units = (
                _unshared(unit) if self._targets[unit.unit] else unit for unit in bloc.registrations
            )
            self._bloc = evolve(bloc, registrations=tuple(units))
        first = self._assuming([assumption.values[0] for assumption in assumptions])
        every = evidence_of(first, stage)
        self.units = [
            _Unit(card, every.of(card.unit), self._form(every.of(card.unit)))
            for card in score_units(first, stage)
            if card.status in (Status.FINAL, Status.PENDING)
        ]

    def of(self, values: Sequence[Fraction]) -> list[Totals]:
        """Return the totals of each unit, given a value of each assumption."""
        every = evidence_of(self._assuming(values), self._stage)
        pairs = [value.as_integer_ratio() for value in values]
        return [unit.totals(pairs, every) for unit in self.units]

    def _assumed_targets(self, registration: Registration) -> dict[Key, int]:
        """Return for each target of a unit's lines the number of the assumption that changes it."""
        numbers = {
            (assumption.where, assumption.name): number
            for number, assumption in enumerate(self._assumptions)
            if assumption.kind is Assumed.TARGET and assumption.unit in (None, registration.unit)
        }
        return settings_by_line(fill(self._bloc.covenant, registration), numbers) if numbers else {}

    def _form(self, evidence: UnitEvidence) -> _Form:
        targets = self._targets.get(evidence.registration.unit, {})
        signed = (id(evidence.covenant), frozenset(evidence.report.stated), tuple(targets.items()))
        moved = frozenset(self._moved(evidence.registration))
        if (*signed, moved) not in self._forms:
            if signed not in self._roots:
                self._roots[signed] = self._build(evidence.covenant, signed[1], targets)
            roots = self._roots[signed]
            names = (symbol.name for symbol in tree.symbols(*roots))
            changing = frozenset(name for name in names if _rests_on(name, moved))
            self._forms[*signed, moved] = _Form.of(roots, changing)
        return self._forms[*signed, moved]

    def _build(
        self, covenant: Covenant, stated: frozenset[str], targets: Mapping[Key, int]
    ) -> tuple[Node, ...]:
        given = dict(self._given)
        for (line, setting), number in targets.items():
            target = Assumption(Assumed.TARGET, line, (), setting)
            given[target] = symbol_of(number, self._assumptions[number])
        formula = build_whole_formula(
            symbolic(covenant, given), stated, factors(covenant, self._given)
        )
        ranking = covenant.ranking
        compared = formula.total if ranking.rounded else formula.overall.points
        if ranking.decimals is not None:
            compared = tree.rounded(compared, ranking.decimals, covenant.rounding.mode)
        return (formula.overall.points, formula.total, compared, *formula.ties)

    def _moved(self, registration: Registration) -> Iterator[str]:
        """Yield the measures, lines and roles whose symbols may differ between scenarios for one unit."""
        for assumption in self._of_units:
            yield f"{Role.BLOC}:"
            if assumption.unit in (None, registration.unit, *registration.merged_from):
                yield assumption.where
                if assumption.kind is Assumed.TARGET:
                    yield BELOW_FLOOR

    def _assuming(self, values: Sequence[Fraction]) -> Bloc:
        """Return the bloc as it would be had units reported and registered what is assumed."""
        bloc = self._bloc
        if not self._of_units:
            return bloc
        stage = self._stage
        reports = {(report.unit, report.stage): report for report in bloc.reports}
        registrations = {registration.unit: registration for registration in bloc.registrations}
        for assumption, value in zip(self._assumptions, values, strict=True):
            unit = assumption.unit
            where = assumption.where
            if assumption.kind is Assumed.EVIDENCE and unit is not None:
                report = reports.get((unit, stage), Report(unit, stage))
                invalid = {key: why for key, why in report.invalid.items() if key != where}
                figures = {**report.values, where: value}
                reports[unit, stage] = evolve(report, values=figures, invalid=invalid)
        # Floors and the figures of the bloc read targets from the registrations.
        for name, numbers in self._targets.items():
            if numbers:
                assumed = {key: values[number] for key, number in numbers.items()}
                targets = {**registrations[name].targets, **assumed}
                registrations[name] = evolve(registrations[name], targets=targets)
        return evolve(
            bloc, reports=tuple(reports.values()), registrations=tuple(registrations.values())
        )


def _unshared(registration: Registration) -> Registration:
    """Return *registration* with fillings of its own; the numbers of shared ones would hide assumed targets."""
    slots = {
        slot: Filling(filling.items, filling.title, filling.combine, filling.ready)
        for slot, filling in registration.slots.items()
    }
    return evolve(registration, slots=slots)


def _rests_on(symbol: str, moved: frozenset[str]) -> bool:
    role, key = split_variable_name(symbol)
    if role is None and key[0].partition("@")[0] == BELOW_FLOOR:
        return BELOW_FLOOR in moved
    return f"{role}:" in moved or not moved.isdisjoint(key)
