"""Evidence: a unit's value for every variable of a covenant's formula, from its report, registration and bloc.

Values are `Interval`s, in which an end of None is unbounded.
`Unknown` is what a covenant makes of a missing figure: the result is pending, zero or not classified.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cached_property, partial, reduce
from itertools import product
from operator import add, neg, pos
from typing import Any

from attrs import evolve

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.memo import Memo, once_per_value, stand_in
from covenant_rules._common.names import name_key
from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.bloc import (
    BELOW_FLOOR,
    BUILT_IN_MEASURES,
    FACT_LIMITS,
    PERIODS_WORKED,
    UNFILLED,
    Bloc,
    Registration,
    Report,
    all_targets,
    fill,
    is_before_merger,
    registration_facts,
    shared_covenant,
)
from covenant_rules._engine.compiled.covenant import (
    Covenant,
    Criterion,
    Line,
    PartOf,
    Source,
    own_measures,
    underlying_measures,
)
from covenant_rules._engine.compiled.roster import WHOLE_SHARE, keeps_its_figures, roster_of
from covenant_rules._engine.compiled.switches import (
    Role,
    formula_in_period,
    id_at_period,
    split_variable_name,
)
from covenant_rules._engine.formula.direction import tight_range
from covenant_rules._engine.formula.interval import NOTHING, End, Interval, maximum, minimum
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._engine.formula.tree import Calculation, Node, Symbol, subtract, symbols
from covenant_rules._engine.model.terms import Unknown
from covenant_rules._engine.scoring.division import Division, Figures, division_of, number_of
from covenant_rules._engine.scoring.entered_points import Amounts
from covenant_rules._engine.scoring.lone_points import lone_rows
from covenant_rules._engine.scoring.participation import (
    criteria_under,
    has_row_for,
    is_read_in,
    participation_of,
)

_ZERO = Interval.of(0, 0)
SWITCH_ON = Interval.of(1, 1)
SWITCH_OFF = _ZERO

MAX_SHARED_ANSWERS = 2**16  # for one bloc at one stage

NOT_POSITIVE = Quantity(Unit.NUMBER, high=0, decimals=None)

# Gives the rank of a unit's value within its bloc; None stands for a unit that is not compared.
Ranks = Callable[[Interval | None], Interval]
# By bloc, kind of aggregate and measure; None where no unit takes part.
Aggregates = dict[tuple[str | None, str, str], Interval | Ranks | None]


class BlocEvidence:
    """What the units of a bloc reported at one stage, and what was computed over all of them so far.

    Attributes:
        reports, registrations: those of each unit.
        answers: those that `UnitEvidence.ask` shares among the units, by question, row and number.
    """

    def __init__(self, bloc: Bloc, stage: str) -> None:
        self.bloc = bloc
        self.stage = stage
        self.reports: Mapping[str, Report] = bloc.at(stage)
        self.registrations = roster_of(bloc).registrations
        self.aggregates: Aggregates = {}
        self.answers: dict[tuple[object, str, tuple[int, int]], Any] = {}
        self._memo = Memo()

    @cached_property
    def _reported_blocs(self) -> Mapping[str, str]:
        """By unit, the bloc that its reports of any stage name, or else the one on which its predecessors agree.

        A unit that was merged from others may have no report of its own, and then inherits their bloc.
        """
        own_blocs: dict[str, str] = {}
        for report in self.bloc.reports:
            if not report.bloc:
                continue
            # The first bloc holds, as last spelt. A frame is still scored if a stage that does not count names another.
            first = own_blocs.setdefault(report.unit, report.bloc)
            if first != report.bloc and name_key(first) == name_key(report.bloc):
                own_blocs[report.unit] = report.bloc
        successors = roster_of(self.bloc).successors
        # By merged unit, the blocs of its predecessors; two spellings of a name count as one.
        former_blocs: dict[str, dict[str, str]] = {}
        for former, name in own_blocs.items():
            for unit in successors.get(former, ()):
                former_blocs.setdefault(unit, {})[name_key(name)] = name
        inherited = {
            unit: min(names.values()) for unit, names in former_blocs.items() if len(names) == 1
        }
        return inherited | own_blocs

    @cached_property
    def bloc_names(self) -> Mapping[str, str]:
        """One spelling of each bloc that shares the covenant, by its `name_key`."""
        registered = roster_of(self.bloc).bloc_names
        if not any(report.bloc for report in self.bloc.reports):
            return registered
        # A registration's spelling wins. Among those of reports, the first in sorted order does.
        reported = sorted(set(self._reported_blocs.values()), reverse=True)
        return {**{name_key(name): name for name in reported}, **registered}

    def bloc_of(self, registration: Registration) -> str | None:
        """Return the bloc within which a unit is ranked and compared; where only one is named, all are in it."""
        spelling_by_key = self.bloc_names
        if len(spelling_by_key) <= 1:
            return next(iter(spelling_by_key.values()), None)
        written = registration.bloc or self._reported_blocs.get(registration.unit)
        # "Khối 1" and "khối 1" have the same key, and so are one bloc.
        return spelling_by_key.get(name_key(written), written) if written else None

    @cached_property
    def members(self) -> Mapping[str | None, list[str]]:
        """The units of each bloc."""
        members: dict[str | None, list[str]] = {}
        for unit, registration in self.registrations.items():
            members.setdefault(self.bloc_of(registration), []).append(unit)
        return members

    def of(self, unit: str) -> UnitEvidence:
        """Return the evidence of a registered unit; one without a report has reported nothing.

        Raises:
            KeyError: no such unit is registered.
        """
        cached = _evidence_by_unit(self)
        if unit not in cached:
            report = self.reports.get(unit) or Report(unit, self.stage)
            # A unit's evidence refers back to its bloc's. It gets a copy, since `self` would make a reference cycle.
            cached[unit] = UnitEvidence(stand_in(self), self.registrations[unit], report)
        return cached[unit]


@once_per_value
def _evidence_by_unit(_bloc_evidence: BlocEvidence) -> dict[str, UnitEvidence]:
    """Return the cache of each unit's evidence. As an attribute, it would be part of the stand-in and form a cycle."""
    return {}


@once_per_value
def evidence_of(bloc: Bloc, stage: str, /) -> BlocEvidence:
    """Return the figures of all units of *bloc* at *stage*; the result is cached."""
    return BlocEvidence(bloc, stage)


class UnitEvidence:
    """All inputs to one unit's score: its figures, targets, exemptions and linked results.

    Attributes:
        bloc_evidence: the evidence of all units of its bloc.
        shared_covenant: the covenant of all units that chose its indicators; *targets* are its own numbers for that.
        participation: the periods and criteria that count for it.
        figures: its values by measure: what it reported, or else what its predecessors did, unless it was rejected.
        linked: what it takes from other years; those that are settled there are among its figures.
    """

    def __init__(
        self, bloc_evidence: BlocEvidence, registration: Registration, report: Report
    ) -> None:
        """Gather a unit's figures from three sources: its own report, linked years, and the units merged into it."""
        bloc = bloc_evidence.bloc
        stage = bloc_evidence.stage
        self.bloc_evidence = bloc_evidence
        self.bloc = bloc
        self.registration = registration
        self.report = report
        self.shared_covenant = shared_covenant(bloc.covenant, registration)
        self.targets = all_targets(registration)
        self.participation = participation_of(self.shared_covenant, registration, report)
        self.figures = _accepted_figures(report)
        self.linked = bloc.links.figures_of(registration.unit, stage)
        # A unit may take results from other units of this same year, which must then be scored first.
        own_links = bloc.links.own
        if self.linked and own_links is not None and registration.unit in own_links.awaited:
            links, _ = own_links.settle(bloc, stage)
            self.linked = links.figures_of(registration.unit, stage)
        # Linked figures, and then those of predecessors, fill in what the unit did not report itself.
        if self.linked:
            self.linked = {
                # A rejected figure stays missing, even if a link could supply it.
                name: figure
                for name, figure in self.linked.items()
                if name not in report.invalid
            }
            settled = {
                name: figure.value.exact
                for name, figure in self.linked.items()
                if figure.value.exact is not None
            }
            self.figures = {**settled, **self.figures}
        if registration.merged_from:
            rejected = () if undone("merged-figures-can-be-rejected") else report.invalid
            merged = self.merged_figures
            accepted = {name: merged[name] for name in merged if name not in rejected}
            self.figures = {**accepted, **self.figures}

    @cached_property
    def covenant(self) -> Covenant:
        """The covenant with the unit's own slots filled, for accounts and advice."""
        return fill(self.bloc.covenant, self.registration)

    @cached_property
    def facts(self) -> Mapping[str, Interval]:
        """The figures that the library works out for the unit, such as how many slots it has left unfilled.

        Rules may read them, say to deduct points for an incomplete registration. While the unit may still complete
        its registration, they are ranges.
        """
        worked = len(self.participation.worked) if self.shared_covenant.periods else 0
        values = {
            **registration_facts(self.bloc.covenant, self.registration),
            PERIODS_WORKED: Fraction(worked),
        }
        ranges = {name: Interval.point(value) for name, value in values.items()}
        # Old records took the registration as final, and so had no ranges here.
        if undone("unfilled-slot-is-open"):
            return ranges
        # An empty slot was counted as unfilled. But it may yet be filled, unless the covenant gives it zero.
        awaited_slots = [
            criterion
            for criterion in self.participation.open_slots
            if criterion.slot and criterion.slot.unfilled is not Unknown.ZERO
        ]
        if awaited_slots:
            ranges[UNFILLED] -= Interval.of(0, len(awaited_slots))
        # A slot may set a lowest target. While a target of such a slot is still to come, more may be too low.
        for criterion in self.shared_covenant.criteria:
            has_lowest_target = criterion.slot and criterion.slot.floors
            if has_lowest_target and (criterion in awaited_slots or self._lacks_target(criterion)):
                ranges[BELOW_FLOOR] = Interval(values[BELOW_FLOOR], FACT_LIMITS.high)
        return ranges

    def _lacks_target(self, criterion: Criterion) -> bool:
        targets = (
            key for line in criterion.lines for role, key in line.roles if role is Role.TARGET
        )
        return any(target not in self.targets for target in targets)

    @property
    def uncounted_period_suffixes(self) -> tuple[str, ...]:
        """The periods that do not count for the unit, as endings of names such as `@t3`."""
        return self.participation.uncounted_period_suffixes

    @cached_property
    def merged_figures(self) -> Mapping[str, Fraction]:
        """The figures that all its predecessors reported, each combined by its measure's `merge`, such as `sum`."""
        predecessors = self.registration.merged_from
        if any(keeps_its_figures(self.bloc, former, self.registration) for former in predecessors):
            return {}
        reports = [
            _accepted_figures(self.bloc_evidence.reports.get(former)) for former in predecessors
        ]
        shares = [self.registration.shares.get(former, WHOLE_SHARE) for former in predecessors]
        merged = {}
        for name in dict.fromkeys(name for figures in reports for name in figures):
            measure = self.shared_covenant.measures.get(name.partition("@")[0])
            if is_before_merger(name, self.shared_covenant, self.registration):
                continue
            if measure and measure.merge and all(name in figures for figures in reports):
                values = [figures[name] for figures in reports]
                merged[name] = merged_value(measure.merge, values, shares)
        # A figure that a link supplies comes from there instead.
        return {name: value for name, value in merged.items() if name not in self.linked}

    def measure_value(self, measure: str) -> Interval | None:
        """Return the value of a measure, or None where it is missing or was rejected."""
        name = measure.partition("@")[0]  # a built-in figure is the same in every period
        if name in BUILT_IN_MEASURES and name in self.facts:
            return self.facts[name]
        value = self.figures.get(measure)
        if value is None and measure in self.linked:
            # It is undecided in the linked year. That gives a range, and does not count as missing.
            return self.linked[measure].value
        return None if value is None else Interval.point(value)

    def is_excused_juror(self, measure: str, period: str | None) -> bool:
        """Say whether *measure* is the mark of a juror who is absent, or is the unit itself."""
        juror = self.shared_covenant.jurors.get(measure)
        if juror is None:
            return False
        # A report says that a juror is absent by marking the measure as not applicable.
        return juror == self.registration.unit or has_row_for(
            self.report.not_applicable, measure, period
        )

    def treatments(self, line: Line, period: str | None) -> set[Unknown]:
        """Return what the covenant makes of each figure that *line* lacks in *period*; nothing if it lacks none.

        A rejected figure follows the line's `when_invalid` if it has one, and any other its `when_missing`.
        """
        treatments = set()
        for measure in own_measures(line, self.shared_covenant):
            name = id_at_period(measure, period)
            # Most figures are reported. Only built-in and linked ones need the slower look-up.
            has_value = name in self.figures or self.measure_value(name) is not None
            if has_value or self.is_excused_juror(measure, period):
                continue
            if name.endswith(self.uncounted_period_suffixes):
                continue
            is_rejected = name in self.report.invalid
            if is_rejected and line.when_invalid:
                treatments.add(line.when_invalid)
            elif line.when_missing is Unknown.ZERO and self._is_awaited(line, period):
                treatments.add(Unknown.PENDING)
            else:
                treatments.add(line.when_missing)
        return treatments

    def _is_awaited(self, line: Line, period: str | None) -> bool:
        """Say whether *line* lies under points that were set aside, so that nobody was asked for its figure yet."""
        awaited = self.report.awaited
        if not awaited:
            return False
        nodes = [node for node in self.shared_covenant.nodes if has_row_for(awaited, node, period)]
        criteria = criteria_under(self.shared_covenant, nodes).values()
        return any(own.id == line.id for criterion in criteria for own in criterion.lines)

    def counts_in_aggregates(self, measure: str) -> bool:
        """Say whether the unit counts in the aggregates of *measure* over its bloc.

        A unit to which the measure does not apply must neither shift the bloc's mean nor keep the others waiting.
        """
        # Old records compared a unit with all others, even those that took no part.
        if undone("aggregates-of-participants"):
            return True
        name, _, period = measure.partition("@")
        is_of_uncounted_period = measure.endswith(self.uncounted_period_suffixes)
        if is_of_uncounted_period or not self.participation.counted_periods:
            return False
        if not is_read_in(period or None, name, self.shared_covenant):
            return True  # no line uses the measure, so no exemption bears on it
        applying_lines = self.participation.lines_using(name, period or None)
        if not applying_lines:  # some lines use the measure, but none applies to this unit
            return False
        rejected = self.report.invalid.keys() & underlying_measures(measure, self.shared_covenant)
        # In old records, a merged unit may have its predecessors' figure in place of a rejected one.
        still_missing = rejected - self.figures.keys()
        if still_missing:
            # The bloc waits for a new figure only if one of the unit's own lines does.
            return any(
                (line.when_invalid or line.when_missing) is Unknown.PENDING
                for line in applying_lines
            )
        return True

    def of_bloc(self, aggregate: str, measure: str) -> Interval:
        """Return an *aggregate* of a measure over the unit's bloc, such as `mean`; a range while some units lack it.

        It is computed once for the bloc. For a rank, what is cached is a function that ranks any unit's value.
        """
        bloc_evidence = self.bloc_evidence
        bloc = bloc_evidence.bloc_of(self.registration)
        key = (bloc, aggregate, measure)
        if key not in bloc_evidence.aggregates:
            units = map(bloc_evidence.of, bloc_evidence.members.get(bloc, ()))
            values = [
                value_of(measure, unit) for unit in units if unit.counts_in_aggregates(measure)
            ]
            bloc_evidence.aggregates[key] = _AGGREGATE[aggregate](values) if values else None
        result = bloc_evidence.aggregates[key]
        if result is None:  # no unit takes part, so this one is compared with itself
            result = _AGGREGATE[aggregate]([value_of(measure, self)])
        if isinstance(result, Interval):  # such as the mean, which is the same for all units
            return result
        rank_of = result
        if not self.counts_in_aggregates(measure):
            return rank_of(None)  # behind all units that take part
        return rank_of(value_of(measure, self))

    def known_for(self, division: Division) -> Figures:
        """Return the unit's values for the figures and other variables under some entered points."""
        return tuple(known_values(division.inputs, self).values())

    def ask[Answer](self, question: Callable[[UnitEvidence, str], Answer], row: str) -> Answer:
        """Return `question(self, row)`, which may read only the points of that *row* and what lies under them.

        Units that have the same number in a lone row share one answer; see `lone_points.py`.
        """
        if row not in self._lone_rows:
            return question(self, row)
        answers = self.bloc_evidence.answers
        # A fraction hashes slowly, and a pair of integers does not.
        cell = (question, row, self.report.stated[row].as_integer_ratio())
        answer: Answer | None = answers.get(cell)
        if answer is None:
            answer = question(self, row)
            if len(answers) < MAX_SHARED_ANSWERS:
                answers[cell] = answer
        return answer

    @cached_property
    def _lone_rows(self) -> frozenset[str]:
        # A link may narrow a figure that the unit lacks, and filled slots give it a covenant of its own.
        if self.linked or self.registration.slots:
            return frozenset()
        return lone_rows(self.participation, self.report, self.figures)

    def _entered_value(self, row: str, amount: str | None = None) -> Interval:
        """Return the points of a *row*, or an *amount* in them. A shared formula also has rows that the unit lacks."""
        if amount is not None:
            return Interval.point(self.amount_in(row, amount))
        stated = self.report.stated
        return Interval.point(stated[row]) if row in stated else _ZERO

    def amount_in(self, key: str, name: str) -> Fraction:
        """Return one amount, such as the `bonus`, in the points that are entered for `ID@PERIOD`; 0 without any."""
        if key not in self._amounts:
            stated = self.report.stated
            if key not in stated and key.partition("@")[0] not in stated:
                return NOTHING
            self._amounts[key] = self.ask(UnitEvidence._divided, key)
        return number_of(getattr(self._amounts[key], name))

    def _divided(self, key: str) -> Amounts:
        division = division_of(self.shared_covenant, self.participation.stated, key)
        return division.amounts(self.report.stated[division.row], self.known_for(division))

    @cached_property
    def _amounts(self) -> dict[str, Amounts]:
        return {}

    def symbol_value(self, role: Role | None, key: tuple[str, ...]) -> Interval | None:
        """Return the unit's value or range for one variable of the formula, or None if it is missing."""
        is_on = _SWITCHES.get(role)
        if is_on is not None:  # a yes or no, such as `waived:LINE@PERIOD`
            name, _, period = key[0].partition("@")
            return SWITCH_ON if is_on(self, name, period or None) else SWITCH_OFF
        if role is None:  # a measure
            return self.measure_value(key[0])
        if role is Role.TARGET:  # `target:LINE:SETTING`
            target = self.targets.get((key[0], key[1]))
            return None if target is None else Interval.point(target)
        if role is Role.STATED:  # `points:ID`, or an amount in them, such as `points:ID:bonus`
            return self._entered_value(*key)
        if role is Role.BLOC:  # `bloc:AGGREGATE:MEASURE`
            return self.of_bloc(key[0], key[1])
        return None  # the points of an unfilled slot are never known


def _applies(evidence: UnitEvidence, node: str, period: str | None) -> bool:
    """Say whether a content or criterion applies in *period*; without a *node*, whether the period counts."""
    if not node:
        return period in evidence.participation.counted_periods
    return not has_row_for(evidence.participation.exempt, node, period)


def _in_force(evidence: UnitEvidence, line: str, period: str | None) -> bool:
    return evidence.participation.in_force_by_name[id_at_period(line, period)]


def _absent(evidence: UnitEvidence, line: str, period: str | None) -> bool:
    """Say whether *line* gives 0 in *period*, because it lacks a figure and the covenant says `zero` of that."""
    # In old records, a gap in one period emptied the line in all periods.
    periods = (
        evidence.shared_covenant.period_ids if undone("gap-stays-in-its-period") else (period,)
    )
    scored_line = evidence.participation.lines[line]
    return any(Unknown.ZERO in evidence.treatments(scored_line, each) for each in periods)


_SWITCHES: Mapping[Role | None, Callable[[UnitEvidence, str, str | None], bool]] = FrozenDict(
    {
        Role.APPLIES: _applies,
        Role.IN_FORCE: _in_force,
        Role.ABSENT: _absent,
        Role.WAIVED: lambda evidence, line, period: has_row_for(
            evidence.report.waivers, line, period
        ),
        Role.ENTERED: lambda evidence, node, period: (
            id_at_period(node, period) in evidence.report.stated
        ),
        Role.PRESENT: lambda evidence, measure, period: (
            not evidence.is_excused_juror(measure, period)
        ),
    }
)


def _accepted_figures(report: Report | None) -> Mapping[str, Fraction]:
    """Return the values of *report* that no appraisal rejected."""
    if report is None:
        return {}
    if not report.invalid:
        return report.values
    return {name: value for name, value in report.values.items() if name not in report.invalid}


def merged_value(merge: str, values: Sequence[Fraction], shares: Sequence[Fraction]) -> Fraction:
    """Return the figure of a merged unit from those of its predecessors, and the per cent it took of each."""
    if merge in ("maximum", "minimum"):
        return max(values) if merge == "maximum" else min(values)
    weighted = sum(
        (value * share for value, share in zip(values, shares, strict=True)), Fraction(0)
    )
    # A sum takes its share of each figure. A mean is weighted by the shares.
    return weighted / (WHOLE_SHARE if merge == "sum" else sum(shares))


def _sum(values: Iterable[Interval]) -> Interval:
    return reduce(add, values, _ZERO)


def _median(values: list[Interval]) -> Interval:
    """Return the range of the median: from the median of the lower ends to that of the upper ends."""
    # An unbounded end sorts first among the lower ends, and last among the upper ones.
    lows = sorted((value.low for value in values), key=lambda end: (end is not None, end))
    highs = sorted((value.high for value in values), key=lambda end: (end is None, end))
    return Interval(_middle(lows), _middle(highs))


def _middle(ends: Sequence[End]) -> End:
    """Return the median of the sorted *ends*, or None if it is unbounded."""
    below, above = ends[(len(ends) - 1) // 2], ends[len(ends) // 2]
    return None if below is None or above is None else (below + above) / 2


def _ranks(as_merit: Callable[[Interval], Interval], values: list[Interval]) -> Ranks:
    """Return a function that ranks one of *values* among them: 1 plus the number of better ones.

    *as_merit* leaves a value as it is where higher is better, and negates it where lower is.
    While some values are ranges, a rank runs from the best to the worst that is possible.
    """
    merits = [as_merit(value) for value in values]
    lows = sorted(merit.low for merit in merits if merit.low is not None)
    highs = sorted(merit.high for merit in merits if merit.high is not None)

    def rank(value: Interval | None) -> Interval:
        if value is None:  # a unit that is not compared ranks behind all that are
            return Interval.of(len(merits) + 1, len(merits) + 1)
        own = as_merit(value)
        # Another unit is surely better if its least value is above this one's greatest, and never better if its
        # greatest is at most this one's least.
        surely_better = 0 if own.high is None else len(lows) - bisect_right(lows, own.high)
        never_better = 0 if own.low is None else bisect_right(highs, own.low)
        possibly_better = len(merits) - never_better
        if own.exact is None:  # its own range was counted among those
            possibly_better -= 1
        return Interval.of(1 + surely_better, 1 + possibly_better)

    return rank


_MERGE: Mapping[str, Callable[[list[Interval]], Interval]] = FrozenDict(
    {
        "maximum": maximum,
        "minimum": minimum,
        "sum": _sum,
        "mean": lambda values: _sum(values) * Interval.point(Fraction(1, len(values))),
    }
)
_AGGREGATE: Mapping[str, Callable[[list[Interval]], Interval | Ranks]] = FrozenDict(
    {
        **_MERGE,
        "median": _median,
        "rank_highest_first": partial(_ranks, pos),
        "rank_lowest_first": partial(_ranks, neg),
    }
)
MERGES, AGGREGATES = tuple(_MERGE), tuple(_AGGREGATE)


def aggregate_with(aggregate: str, own: Interval, others: Iterable[Interval]) -> Interval:
    """Return an aggregate of the bloc, such as the mean or a rank, from a unit's *own* value and the *others*."""
    value_or_ranks = _AGGREGATE[aggregate]([own, *others])
    return value_or_ranks if isinstance(value_or_ranks, Interval) else value_or_ranks(own)


def known_values(symbols: Sequence[Symbol], evidence: UnitEvidence) -> dict[str, Interval]:
    """Return the value of every symbol of one unit, or the range that it may still take."""
    values = {}
    for symbol in symbols:
        value = evidence.symbol_value(*split_variable_name(symbol.name))
        values[symbol.name] = symbol.quantity.range if value is None else value
    return values


def value_of(measure: str, evidence: UnitEvidence) -> Interval:
    """Return a unit's reported or computed figure; a missing one is the whole range that its measure allows."""
    covenant = evidence.bloc.covenant
    name, _, period = measure.partition("@")
    if name not in covenant.computed:
        # Only the library's own measures, such as `registration.days_late`, are not declared.
        declared = covenant.measures.get(name)
        limits = FACT_LIMITS if declared is None else declared.quantity.range
        value = evidence.measure_value(measure)
        return limits if value is None else value
    # A computed figure is exact if all its inputs are, and else a range.
    formula, variables, calculate = _computed_figure(covenant, name, period or None)
    known = known_values(variables, evidence)
    exact = {symbol: value.exact for symbol, value in known.items() if value.exact is not None}
    if len(exact) == len(known):
        (figure,) = calculate(exact)
        return Interval.point(figure)
    return tight_range(formula, known)


@once_per_value
def _computed_figure(
    covenant: Covenant, name: str, period: str | None
) -> tuple[Node, tuple[Symbol, ...], Calculation]:
    """Return the formula of the computed figure *name* in *period*, its variables, and its calculation."""
    formula = formula_in_period(covenant.computed[name].source.clamped, period)
    return formula, symbols(formula), Calculation.of([formula])


def reported_sources(covenant: Covenant) -> Iterator[Source]:
    """Yield the formulas that a unit's own figures must keep within limits, once for each period.

    These are the inputs of lines that depend on nothing but the report, such as a rate of two counts. And where the
    covenant enforces that one figure is part of another, it is the part minus the whole, which must not be above 0.
    """
    for line, period in product(covenant.lines, covenant.period_ids):
        for source in line.sources.values():
            if _uses_only_measures(source.node):
                yield evolve(source, node=formula_in_period(source.node, period))
    for pair, period in product(covenant.parts, covenant.period_ids):
        excess = excess_over_whole(pair, covenant, period)
        if pair.is_binding and _uses_only_measures(excess):
            yield Source(excess, NOT_POSITIVE)


def _uses_only_measures(formula: Node) -> bool:
    roles_and_keys = (split_variable_name(symbol.name) for symbol in symbols(formula))
    return all(role is None for role, _key in roles_and_keys)


def excess_over_whole(pair: PartOf, covenant: Covenant, period: str | None) -> Node:
    """Return by how much a part exceeds its whole in *period*."""
    excess = subtract(_formula_of(pair.part, covenant), _formula_of(pair.whole, covenant))
    return formula_in_period(excess, period)


def _formula_of(name: str, covenant: Covenant) -> Node:
    if name in covenant.computed:
        return covenant.computed[name].source.clamped
    return Symbol(name, covenant.measures[name].quantity)


def measures_of(line: Line, covenant: Covenant) -> list[str]:
    """Return the measures that *line* needs, in every period."""
    return [
        id_at_period(measure, period) for period in covenant.period_ids for measure in line.measures
    ]


def has_reported(evidence: UnitEvidence) -> bool:
    """Say whether a unit has sent any figure or points."""
    return bool(evidence.report.values or evidence.report.stated or evidence.merged_figures)
