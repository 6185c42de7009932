"""Figures that one unit of a bloc could report, drawn by Hypothesis, with what they score.

This builds on the prover's terms. A *party* is the units that signed alike, and `party.bloc` has the first of them
alone. Its `Reports` describe all that such a unit can report: the `figures`, their `space` of allowed values with the
conditions among them, and the `formula` of the total. A *link* is a figure that is taken from another year.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cached_property
from math import ceil, floor
from typing import Any

from attrs import evolve, frozen
from hypothesis import strategies as st

from covenant_rules._analysis.proofs.extremes import DOWN, UP
from covenant_rules._analysis.proofs.parties import Party, settled_links
from covenant_rules._analysis.proofs.prover import Prover
from covenant_rules._analysis.proofs.reports import Reports
from covenant_rules._analysis.proofs.space import step_to_try
from covenant_rules._api.evaluate import with_figures
from covenant_rules._common.diagnostics import CovenantError, SpecError, diagnostic
from covenant_rules._engine.compiled.bloc import Bloc, Links
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.switches import Role
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._engine.scoring.score import score_unit
from covenant_rules._engine.scoring.scorecard import Scorecard
from covenant_rules._load.reports_csv import report_value_text

NO_TARGETS = "E598"

Figures = Mapping[str, Fraction]
OPEN_END = 1000  # how far a measure without a limit is drawn
MOST_CHANGES = 4  # to the best or the worst report
WIDEST_DRAW = 100


@st.composite
def whole_numbers(draw: st.DrawFn, first: int, last: int) -> int:
    """Draw a number from *first* to *last* in narrow draws, each of which chooses a part of the range.

    Hypothesis mixes the literals of all imported local modules into `st.integers`, but none under 100.
    One wide draw would therefore change with whatever an earlier test has imported.
    """
    # From 0 to 9,999, the first draw chooses one of a hundred hundreds, and the second a number in it.
    while first < last:
        width = (last - first) // WIDEST_DRAW + 1
        first += width * draw(st.integers(0, (last - first) // width))
        last = min(last, first + width - 1)
    return first


def any_of[T](options: Sequence[T]) -> st.SearchStrategy[T]:
    """Return the strategy of one of *options*, however many they are."""
    return whole_numbers(0, len(options) - 1).map(options.__getitem__)


@frozen(repr=False)
class Reporter:
    """One unit of a bloc. Where its rules look at the others, these keep their reports."""

    bloc: Bloc
    reports: Reports

    @property
    def unit(self) -> str:
        """Its id."""
        return self.reports.party.registration.unit

    @property
    def stage(self) -> str:
        """The stage at which it reports."""
        return self.reports.party.stage

    @property
    def covenant(self) -> Covenant:
        """The covenant as the unit signed it."""
        return self.reports.party.covenant

    @cached_property
    def quantities(self) -> Mapping[str, Quantity]:
        """The values that each figure of the unit's report may take."""
        return {name: symbol.quantity for name, symbol in self.reports.figures.items()}

    @cached_property
    def extremes(self) -> Sequence[Figures]:
        """The worst and the best report that the prover knows; a figure that it leaves open has its plain value."""
        total = self.reports.with_registered_values(self.reports.formula.total)
        plain = self.reports.space.default_values
        reports = []
        for direction in (DOWN, UP):
            figures = self.reports.extremes.of(total, direction).figures
            reports.append({name: figures.get(name, plain[name]) for name in self.quantities})
        return reports

    @cached_property
    def nearest_to_zero(self) -> Figures:
        """Each figure at zero, or as near to it as its measure allows."""
        return {name: _nearest_to_zero(quantity) for name, quantity in self.quantities.items()}

    def values(self, name: str) -> st.SearchStrategy[Fraction]:
        """Return the strategy of one figure: any value that it may take, and often one beside a threshold."""
        grain, first, last = _steps(self.quantities[name])
        anywhere = whole_numbers(first, last).map(lambda step: step * grain)
        return anywhere | any_of(self.notable_values(name))

    def notable_values(self, name: str) -> Sequence[Fraction]:
        """Return the ends of a figure, and the values at and beside its thresholds; plain ones first."""
        return self.reports.space.values_to_try(name, self.reports.formulas_using.get(name, []))

    def as_written(self, figures: Figures) -> dict[str, str]:
        """Return *figures* as a report writes them."""
        return {
            name: report_value_text(value, self.quantities[name]) for name, value in figures.items()
        }

    def trial(self, figures: Figures) -> Trial:
        """Return the trial of exactly these figures.

        Raises:
            CovenantError: the covenant refuses them.
        """
        bloc = with_figures(self.bloc, self.unit, self.stage, self.as_written(figures))
        return Trial(self, figures, bloc)

    def accepted_trial(self, figures: Figures) -> Trial:
        """Return a trial of *figures* as far as the covenant accepts them.

        A figure that it refuses, such as a part above its whole, is set to its allowed value nearest to zero.
        If that is refused too, the figure is left out.
        """
        figures = dict(figures)
        while True:
            try:
                return self.trial(figures)
            except CovenantError as error:
                # The place of an error about a figure is its name.
                paths = {problem.span.path for problem in error.diagnostics if problem.span}
                refused = [name for name in figures if name in paths]
                # The error is about no single figure, so changing one would not help.
                if not refused:
                    raise
            for name in refused:
                if figures[name] == self.nearest_to_zero[name]:
                    del figures[name]
                else:
                    figures[name] = self.nearest_to_zero[name]


@frozen(repr=False)
class Trial:
    """Some figures of one unit, and the bloc in which they are its report."""

    reporter: Reporter
    figures: Figures
    bloc: Bloc

    def __repr__(self) -> str:
        """Return the unit and what sets its figures apart, which is all that a failure has to print."""
        defaults = self.reporter.nearest_to_zero
        changed = {name: value for name, value in self.figures.items() if value != defaults[name]}
        fragments = [f"unit {self.reporter.unit!r} reports {self.reporter.as_written(changed)}"]
        absent = [name for name in defaults if name not in self.figures]
        if absent:
            fragments.append(f"leaves out {absent}")
        if len(changed) < len(self.figures):
            fragments.append("and has every other figure at 0, or as near to it as is allowed")
        return ", ".join(fragments)

    def _repr_pretty_(self, printer: Any, _cycle: bool) -> None:  # noqa: FBT001
        """Keep Hypothesis from printing every field, with the whole covenant."""
        printer.text(repr(self))

    @cached_property
    def card(self) -> Scorecard:
        """What the unit scores."""
        return score_unit(self.bloc, self.reporter.unit, stage=self.reporter.stage)

    @property
    def is_contradictory(self) -> bool:
        """Whether the reader warns that the figures contradict each other, as of a part above its whole."""
        space = self.reporter.reports.space
        reported = self.figures.keys()
        for condition in space.conditions_on(reported):
            has_all_figures = reported >= set(space.names_in(condition))
            if has_all_figures and not space.value(condition, self.figures):
                return True
        return False


def reporters_of(prover: Prover, parties: Sequence[Party]) -> list[Reporter]:
    """Return one unit of each of *parties*."""
    reporters = []
    for party in parties:
        reports = prover.reports(party)
        # A rule may look at the other units: at an aggregate such as the bloc's mean, or at their marks as jurors.
        needs_others = party.units and (reports.aggregates or party.covenant.jurors)
        bloc = _among_others(party, prover.bloc) if needs_others else party.bloc
        reporters.append(Reporter(bloc, reports))
    return reporters


def _among_others(party: Party, bloc: Bloc) -> Bloc:
    """Return the bloc in which to try reports of a unit whose rules look at the others, as the bloc's mean does.

    The others keep their reports, and the unit under test gets the registration of *party*. Figures that come from
    other years are fixed at their values, and the awards are dropped, since trials only look at points.
    """
    evidence = evidence_of(bloc, party.stage)
    unit = party.registration.unit
    linked_figures = {
        other.unit: settled_links(evidence.of(other.unit)) for other in bloc.registrations
    }
    linked_figures[unit] = dict(party.bloc.links.figures.get(unit, {}))
    registrations = (
        party.registration if other.unit == unit else other for other in bloc.registrations
    )
    links = Links(figures={name: figures for name, figures in linked_figures.items() if figures})
    return evolve(bloc, registrations=tuple(registrations), links=links, awards=None)


def require_targets(reporters: list[Reporter]) -> None:
    """Refuse units that all lack a target: no report of theirs has a total yet.

    Raises:
        SpecError: no unit registered all its targets.
    """
    lacking = []  # for each unit
    for reporter in reporters:
        registered = reporter.reports.party.registration.targets
        roles = [role for line in reporter.covenant.lines for role in line.roles]
        targets = [key for role, key in roles if role is Role.TARGET]  # each a line and its setting
        lacking.append([".".join(key) for key in targets if key not in registered])
    if all(lacking):
        raise SpecError(diagnostic(NO_TARGETS, targets=", ".join(lacking[0])))


def extreme_trials(reporters: list[Reporter]) -> Iterator[Trial]:
    """Yield the worst and the best report of each unit."""
    for reporter in reporters:
        yield from map(reporter.accepted_trial, reporter.extremes)


@st.composite
def trials(draw: st.DrawFn, reporters: list[Reporter]) -> Trial:
    """Draw a unit and a whole report that the covenant accepts: one near its worst or its best, or any."""
    reporter = draw(any_of(reporters))
    names = list(reporter.quantities)
    start = draw(st.sampled_from([*reporter.extremes, {}]))
    if start:  # only a few figures of an extreme report are drawn anew
        names = draw(st.lists(any_of(names), max_size=MOST_CHANGES, unique=True))
    changes = {name: draw(reporter.values(name)) for name in names}
    return reporter.accepted_trial({**start, **changes})


def _steps(quantity: Quantity) -> tuple[Fraction, int, int]:
    """Return the step in which a quantity is tried, and its least and greatest value as multiples of it."""
    grain = step_to_try(quantity)
    low = quantity.range.low
    high = quantity.range.high
    if low is None:
        low = (high or Fraction(0)) - OPEN_END
    if high is None:
        high = low + 2 * OPEN_END
    return grain, ceil(low / grain), floor(high / grain)


def _nearest_to_zero(quantity: Quantity) -> Fraction:
    grain, first, last = _steps(quantity)
    return grain * min(max(0, first), last)
