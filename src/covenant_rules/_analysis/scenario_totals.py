"""Computes the totals of a bloc's units in one scenario after another.

Units that signed alike share one formula, which is cut in two. Its fixed subformulas `#0`, `#1`… are the same in every
scenario, and are computed once for each unit. So a scenario costs only the few operations above them, the *rest*.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cached_property

from attrs import evolve, frozen

from covenant_rules._analysis.assumptions import (
    Assumed,
    Assumption,
    assumed_symbols,
    factors,
    symbol_of,
    symbolic,
)
from covenant_rules._engine.compiled.bloc import (
    BELOW_FLOOR,
    Bloc,
    Filling,
    Registration,
    Report,
    fill,
)
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.one_target import Key, settings_by_line
from covenant_rules._engine.compiled.switches import Role, split_variable_name
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.open_ranges import point_interval
from covenant_rules._engine.formula.rationals import Pair
from covenant_rules._engine.formula.tree import Apply, Calculation, Constant, Node, Op, Symbol
from covenant_rules._engine.scoring._shortcuts.generated_code import evaluate_with_generated_code
from covenant_rules._engine.scoring.cards import score_units
from covenant_rules._engine.scoring.division import division_of, divisions_among
from covenant_rules._engine.scoring.entered_points import divided_nodes
from covenant_rules._engine.scoring.evaluation import Formulas, values_of
from covenant_rules._engine.scoring.evidence import (
    BlocEvidence,
    UnitEvidence,
    evidence_of,
    known_values,
)
from covenant_rules._engine.scoring.scorecard import Scorecard, Status
from covenant_rules._engine.scoring.whole import build_whole_formula

# The unrounded total, the rounded one, the one that ranks compare, and the tie-breakers: all exact, or all ranges.
Totals = tuple[Pair, ...] | tuple[Interval, ...]
COMPARED = 2  # the index in `Totals` from which they decide ranks
_FIXED = "#"  # before the number of a fixed subformula; no measure has such a name
_ASSUMED = "?"


def as_intervals(totals: Totals) -> list[Interval]:
    """Return the numbers of *totals* as a card holds them."""
    return [total if isinstance(total, Interval) else point_interval(total) for total in totals]


@frozen(eq=False)
class _SplitFormulas:
    """The formulas of `Totals`, cut in two, for units that signed alike and whose figures scenarios change alike.

    Attributes:
        roots: the uncut formulas.
        changing_symbols: the symbols of figures and targets that scenarios change.
        fixed: the largest subformulas that they do not change.
        rest: the formulas over those subformulas.
    """

    roots: tuple[Node, ...]
    changing_symbols: frozenset[str]
    fixed: Formulas
    rest: Calculation

    @classmethod
    def of(cls, roots: tuple[Node, ...], changing: frozenset[str]) -> _SplitFormulas:
        """Cut *roots* into the subformulas that no scenario changes, and the rest, so that only that is redone.

        `a + b + c * ?0` becomes `#0 * ?0 + #1`, where `c` and `a + b` are fixed. Scenarios change the symbols of
        assumptions, such as `?0`, and those named in *changing*.
        """
        varying: dict[Node, Node] = {}  # each formula that scenarios change, as it is in the rest
        fixed_symbols: dict[Node, Symbol] = {}

        def stand_in(formula: Node) -> Node:
            """Return what *formula* is in the rest; a fixed subformula gets its symbol when it is first met."""
            if formula in varying:
                return varying[formula]
            if isinstance(formula, Constant):
                return formula
            return fixed_symbols.setdefault(formula, Symbol(f"{_FIXED}{len(fixed_symbols)}"))

        for formula in tree.arrange(roots):  # arguments come before their operator
            if isinstance(formula, Symbol):
                if formula.name in changing or formula.name.startswith(_ASSUMED):
                    varying[formula] = formula
            elif isinstance(formula, Apply) and any(arg in varying for arg in formula.args):
                args = formula.args
                if formula.op is Op.ADD:  # all fixed terms of a sum become one subformula
                    fixed_sum = tree.add(*(arg for arg in args if arg not in varying))
                    args = (*(arg for arg in args if arg in varying), fixed_sum)
                varying[formula] = Apply(formula.op, tuple(map(stand_in, args)), formula.data)
        rest = Calculation.of([stand_in(root) for root in roots])
        return cls(roots, changing, Formulas(fixed_symbols), rest)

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

    def __init__(self, card: Scorecard, evidence: UnitEvidence, split: _SplitFormulas) -> None:
        self.card = card
        self.evidence = evidence
        self.split = split
        # The numbers from which every scenario starts: the constants, and this unit's fixed subformulas.
        self.numbers = list(split.rest.start)
        fixed_values = evaluate_with_generated_code(split.fixed, evidence).results
        for index, value in enumerate(fixed_values):
            self.numbers[split.places[f"{_FIXED}{index}"]] = value
        # What scenarios change may be unknown too, such as the bloc's mean while another unit has not reported.
        self.may_have_gaps = bool(split.changing_symbols) or None in fixed_values

    def totals(self, values: Sequence[Pair], bloc_evidence: BlocEvidence) -> Totals:
        """Return the totals in one scenario, as ranges if a missing figure leaves any of them open.

        *values* are those of the assumptions, and *bloc_evidence* has the figures and targets that they assume.
        """
        split = self.split
        numbers = self.numbers.copy()  # with the fixed subformulas in place
        for place, number in split.assumed:
            numbers[place] = values[number]
        # Figures and targets that the scenario changes are read from its evidence. An unknown one stays None.
        for name in split.changing_symbols:
            value = bloc_evidence.of(self.card.unit).symbol_value(*split_variable_name(name))
            if value is not None and value.exact is not None:
                numbers[split.places[name]] = value.exact.as_integer_ratio()
        split.rest.run(numbers, has_gaps=self.may_have_gaps)
        totals = tuple([numbers[place] for place in split.rest.results])
        if self.may_have_gaps and None in totals:
            return self._ranges(values, bloc_evidence)
        return totals  # type: ignore[return-value]

    def _ranges(self, values: Sequence[Pair], bloc_evidence: BlocEvidence) -> tuple[Interval, ...]:
        """Return the range of each total in a scenario in which figures are missing."""
        calculation = self._open_calculation
        symbols = [formula for formula in calculation.nodes if isinstance(formula, Symbol)]
        known = known_values(symbols, bloc_evidence.of(self.card.unit))
        known |= {
            f"{_ASSUMED}{number}": point_interval(value) for number, value in enumerate(values)
        }
        ranges = values_of(self.formulas, calculation, known)
        return tuple(ranges[root] for root in self.formulas)

    @cached_property
    def formulas(self) -> tuple[Node, ...]:
        """The totals as formulas of what scenarios change, and of what nobody reported."""
        order = self.split.order
        symbols = [formula for formula in order if isinstance(formula, Symbol)]
        known = {
            name: value.exact
            for name, value in known_values(symbols, self.evidence).items()
            if value.exact is not None and name not in self.split.changing_symbols
        }
        filled_in: dict[Node, Node] = {}
        tree.put_in(order, known, filled_in)
        return tuple(filled_in[root] for root in self.split.roots)

    @cached_property
    def _open_calculation(self) -> Calculation:
        return Calculation.of(self.formulas)


class ScenarioTotals:
    """The ranked *units* of a bloc at one stage, ready to be scored under *assumptions*."""

    def __init__(self, bloc: Bloc, assumptions: Sequence[Assumption], stage: str) -> None:
        self._bloc = bloc
        self._stage = stage
        self._assumptions = assumptions
        # Assumptions about the covenant become symbols. Those about figures and targets change the units' inputs.
        self._symbols = assumed_symbols(assumptions)
        self._unit_assumptions = [
            assumption for assumption in assumptions if assumption not in self._symbols
        ]
        self._roots: dict[tuple[object, ...], tuple[Node, ...]] = {}
        self._splits: dict[tuple[object, ...], _SplitFormulas] = {}
        self._targets = {
            registration.unit: self._assumed_targets(registration)
            for registration in bloc.registrations
        }
        # A unit with an assumed target needs its own copy of the slots that it filled like other units.
        if any(self._targets.values()):
            registrations = (
                _unshared(registration) if self._targets[registration.unit] else registration
                for registration in bloc.registrations
            )
            self._bloc = evolve(bloc, registrations=tuple(registrations))

        # One scenario is scored in full. That gives the subformulas which are the same in all scenarios,
        # and tells which units are ranked.
        first_scenario = self._assuming([assumption.values[0] for assumption in assumptions])
        evidence = evidence_of(first_scenario, stage)
        self.units = [
            _Unit(card, evidence.of(card.unit), self._split_formulas(evidence.of(card.unit)))
            for card in score_units(first_scenario, stage)
            if card.status in (Status.FINAL, Status.PENDING)
        ]

    def of(self, values: Sequence[Fraction]) -> list[Totals]:
        """Return the totals of each unit, given a value of each assumption."""
        evidence = evidence_of(self._assuming(values), self._stage)
        pairs = [value.as_integer_ratio() for value in values]
        return [unit.totals(pairs, evidence) for unit in self.units]

    def _assumed_targets(self, registration: Registration) -> dict[Key, int]:
        """Return for each target of a unit's lines the number of the assumption that changes it."""
        numbers = {
            (assumption.where, assumption.name): number
            for number, assumption in enumerate(self._assumptions)
            if assumption.kind is Assumed.TARGET and assumption.unit in (None, registration.unit)
        }
        return settings_by_line(fill(self._bloc.covenant, registration), numbers) if numbers else {}

    def _split_formulas(self, evidence: UnitEvidence) -> _SplitFormulas:
        """Return the formulas of one unit's totals, cut into what is fixed and what scenarios change.

        Building and cutting them is slow, so both results are kept for other units. The formulas depend on the signed
        covenant, the stated points and the assumed targets. The cut depends also on which inputs vary for the unit.
        """
        targets = self._targets.get(evidence.registration.unit, {})
        stated = frozenset(evidence.report.stated)
        varying_inputs = frozenset(self._varying_inputs(evidence.registration))
        # Entered points are divided anew in each scenario: by a formula, or else by that scenario's evidence.
        settled = []
        shared = evidence.shared_covenant
        for division in divisions_among(shared, stated, divided_nodes(shared)):
            if division.settled(evidence.known_for(division)):
                settled.append(division.key)
            elif any(_rests_on(symbol.name, varying_inputs) for symbol in division.symbols):
                varying_inputs |= {division.key}
        roots_key = (id(evidence.covenant), stated, tuple(targets.items()), *settled)
        split_key = (*roots_key, varying_inputs)
        if split_key not in self._splits:
            if roots_key not in self._roots:
                self._roots[roots_key] = self._build_roots(
                    evidence.covenant, stated, targets, settled
                )
            roots = self._roots[roots_key]
            names = (symbol.name for symbol in tree.symbols(*roots))
            changing = frozenset(name for name in names if _rests_on(name, varying_inputs))
            self._splits[split_key] = _SplitFormulas.of(roots, changing)
        return self._splits[split_key]

    def _build_roots(
        self,
        covenant: Covenant,
        stated: frozenset[str],
        targets: Mapping[Key, int],
        settled: Sequence[str],
    ) -> tuple[Node, ...]:
        """Return the formulas of the unrounded total, the printed one, the one that ranks compare, and tie-breakers.

        Assumed numbers are symbols in them. *targets* has, for each assumed target of a unit, its assumption's index.
        *settled* has the keys of the entered points under which no figure is missing.
        """
        assumed = dict(self._symbols)  # those of the covenant; the unit's targets are added
        for (line, setting), index in targets.items():
            # The key only says which number is meant, so it needs no values.
            target = Assumption(Assumed.TARGET, line, values=(), name=setting)
            assumed[target] = symbol_of(index, self._assumptions[index])
        with_symbols = symbolic(covenant, assumed)
        formula = build_whole_formula(with_symbols, stated, factors(covenant, self._symbols))
        # Ranks compare the printed total or the unrounded one, perhaps rounded to decimals of their own.
        ranking = covenant.ranking
        compared = formula.total if ranking.rounded else formula.overall.points
        if ranking.decimals is not None:
            compared = tree.rounded(compared, ranking.decimals, covenant.rounding.mode)
        roots = (formula.overall.points, formula.total, compared, *formula.ties)
        for key in settled:  # a content comes before the criteria that its formulas rest on
            division = division_of(with_symbols, stated, key)
            amounts = division.formulas(division.entered)
            roots = tuple(tree.substitute(root, amounts) for root in roots)
        return roots

    def _varying_inputs(self, registration: Registration) -> Iterator[str]:
        """Yield what may differ between scenarios for one unit, as parts of the names of symbols.

        `late` stands for that figure, `1.1/1` for `target:1.1/1:…`, and `bloc:` for every number over the bloc.
        `BELOW_FLOOR` names the built-in figure that counts the targets registered below their floor.
        """
        for assumption in self._unit_assumptions:
            yield f"{Role.BLOC}:"  # any unit's figure may move the bloc's mean and the like
            if assumption.unit in (None, registration.unit, *registration.merged_from):
                yield assumption.where
                if assumption.kind is Assumed.TARGET:
                    yield BELOW_FLOOR  # the assumed value may lie on the other side of the floor

    def _assuming(self, values: Sequence[Fraction]) -> Bloc:
        """Return the bloc with one scenario's figures in its reports, and its targets in the registrations.

        *values* has one value for each assumption. Those about the covenant are symbols in formulas, and not used here.
        """
        bloc = self._bloc
        if not self._unit_assumptions:
            return bloc
        stage = self._stage
        reports = {(report.unit, report.stage): report for report in bloc.reports}
        registrations = {registration.unit: registration for registration in bloc.registrations}
        for assumption, value in zip(self._assumptions, values, strict=True):
            unit = assumption.unit
            where = assumption.where
            if assumption.kind is Assumed.EVIDENCE and unit is not None:
                report = reports.get((unit, stage), Report(unit, stage))
                # An assumed figure counts even if the real one was rejected.
                invalid = {key: why for key, why in report.invalid.items() if key != where}
                figures = {**report.values, where: value}
                reports[unit, stage] = evolve(report, values=figures, invalid=invalid)
        # An assumed target is a symbol in its line's formula already. But the check against the least allowed target,
        # and the figures over the bloc, read it from the registration.
        for unit, assumption_numbers in self._targets.items():
            if assumption_numbers:
                assumed = {key: values[number] for key, number in assumption_numbers.items()}
                targets = {**registrations[unit].targets, **assumed}
                registrations[unit] = evolve(registrations[unit], targets=targets)
        return evolve(
            bloc, reports=tuple(reports.values()), registrations=tuple(registrations.values())
        )


def _unshared(registration: Registration) -> Registration:
    """Return *registration* with fillings that share no formula with those of other units.

    A shared filling is scored with the targets in its `arguments`, and so would ignore an assumed target.
    The copies have no `arguments`, and are scored from their own lines.
    """
    slots = {
        slot: Filling(filling.items, filling.title, filling.combine, filling.ready)
        for slot, filling in registration.slots.items()
    }
    return evolve(registration, slots=slots)


def _rests_on(symbol: str, inputs: frozenset[str]) -> bool:
    """Say whether *symbol* depends on one of *inputs*: ids of measures or lines, or a whole role such as `bloc:`."""
    role, key = split_variable_name(symbol)
    if role is None and key[0].partition("@")[0] == BELOW_FLOOR:  # in whatever period
        return BELOW_FLOOR in inputs
    return f"{role}:" in inputs or not inputs.isdisjoint(key)
