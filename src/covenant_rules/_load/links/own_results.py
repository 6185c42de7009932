"""Figures that units take from other units of the same year, such as a leader from their staff.

The staff are then *givers*, and the leader's figure is *awaited*: it follows the reports, so it is *settled*
(computed) when a stage is scored. It starts as the whole range of its measure. Each *round* scores the units and
narrows the range, since a giver may be a leader too. A unit is *independent* if no round can change its scorecard.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from graphlib import CycleError, TopologicalSorter
from typing import NamedTuple

from attrs import evolve, field, frozen

from covenant_rules._common.diagnostics import Diagnostic, Severity
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.memo import once_per_value
from covenant_rules._common.semantics import undone
from covenant_rules._common.stages import FINAL
from covenant_rules._compiler.documents.problems import Places, Problems
from covenant_rules._engine.awards.conclude import Conclusions, apply_policy
from covenant_rules._engine.compiled.bloc import Bloc, Links
from covenant_rules._engine.compiled.links import Extract, Figures
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.model import links as shapes
from covenant_rules._engine.model.policy import Policy
from covenant_rules._engine.model.terms import Period
from covenant_rules._engine.scoring.cards import scorecard_of
from covenant_rules._engine.scoring.compiled import compares_units
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._engine.scoring.score import rank_cards
from covenant_rules._engine.scoring.scorecard import Scorecard
from covenant_rules._engine.scoring.standing import Receipt, Standings
from covenant_rules._load.links.builder import (
    check_names,
    has_errors,
    takes_own_decisions,
    with_ids_in_match_keys,
    with_ids_in_match_values,
)
from covenant_rules._load.links.checks import check_waiting_terms
from covenant_rules._load.links.extraction import empty_policy, extract_columns, idle_units
from covenant_rules._load.links.linked_values import LinkBuilder
from covenant_rules._load.links.structuring import EACH_PERIOD, own_links
from covenant_rules._load.reports.mergers import check_merged_values

CYCLE_OF_UNITS = "E479"


@frozen(eq=False)
class OwnResults:
    """The links of a year to itself.

    Attributes:
        givers: the units whose results are taken.
        awaited: the figures that follow from them, each as an open range.
        periods, policy: those of the whole year, which a bloc cut to one period has lost.
    """

    shape: shapes.Links
    givers: frozenset[str]
    awaited: Figures
    periods: tuple[Period, ...]
    policy: Policy | None
    places: Places = field(repr=False)

    def settle(self, bloc: Bloc, stage: str) -> tuple[Links, list[Diagnostic]]:
        """Return the links of *bloc* with these figures computed, and why any could not be."""
        return _settle(bloc, stage, self)


def apply_own_links(bloc: Bloc, shape: shapes.Links, problems: Problems) -> Bloc:
    """Return *bloc* with the figures that its units take from each other, each still as an open range."""
    shape = own_links(shape)
    if not shape.figures:
        return bloc
    # Nothing is scored yet, but extracts without results are enough to check the names in the links.
    no_standings = _standings(bloc, FINAL, cards=())
    no_conclusions = Conclusions(bloc.awards or empty_policy(bloc.covenant), no_standings, ())
    extracts = _extracts(no_standings, shape, problems, no_conclusions)
    shape = with_ids_in_match_keys(with_ids_in_match_values(shape, extracts), bloc, extracts)
    if not has_errors(problems):
        check_names(bloc, shape, extracts, problems)
        check_waiting_terms(bloc, shape, problems)
    if has_errors(problems):
        return bloc
    return _with_awaited_figures(bloc, shape, extracts, problems)


def _with_awaited_figures(
    bloc: Bloc, shape: shapes.Links, extracts: Mapping[str, Extract], problems: Problems
) -> Bloc:
    """Return *bloc* with an open range for each figure that a leader awaits, and with the means to settle it."""
    # Run the links on results that are all unknown, to learn which unit will take which figure from whom.
    open_extracts = {name: _with_open_results(extract) for name, extract in extracts.items()}
    builder = LinkBuilder(bloc, shape, open_extracts, problems)
    givers = _givers(builder, problems)
    leaders = {unit for unit, staff in _staff_lists(builder) if staff}
    figures = {unit: dict(values) for unit, values in bloc.links.figures.items()}
    awaited = {}
    for unit, values in builder.figures().items():
        unit_figures = figures.setdefault(unit, {})
        if unit in leaders:
            awaited[unit] = {
                key: evolve(figure, value=_range_of(bloc, key)) for key, figure in values.items()
            }
            unit_figures.update(awaited[unit])
        else:  # it waits for nobody, and has the link's default, or a sum of 0
            unit_figures.update(values)
    own = OwnResults(shape, givers, awaited, bloc.covenant.periods, bloc.awards, problems.places)
    return evolve(bloc, links=evolve(bloc.links, figures=FrozenDict(figures), own=own))


def _staff_lists(builder: LinkBuilder) -> Iterator[tuple[str, Sequence[str]]]:
    """Yield each unit with those whose results it takes, once for each list that it has."""
    for part, _ in builder.by_period:
        for staff_by_unit in part.counterparts.values():
            yield from staff_by_unit.items()


def _range_of(bloc: Bloc, key: str) -> Interval:
    """Return all values that the measure of a *key*, such as `late` or `late@h1`, can take."""
    return bloc.covenant.measures[key.partition("@")[0]].quantity.range


def _with_open_results(extract: Extract) -> Extract:
    """Return *extract* with an unbounded range as every result of every unit."""
    values = dict.fromkeys(extract.units, Interval(None, None))
    columns = {key: evolve(column, values=values) for key, column in extract.columns.items()}
    return evolve(extract, columns=columns)


def _givers(builder: LinkBuilder, problems: Problems) -> frozenset[str]:
    """Return the units whose results others take, and report a cycle in which a unit depends on itself."""
    # Two may lead each other in turn, unless a link takes a result that reaches beyond each period.
    is_by_period = all(link.period == EACH_PERIOD for link in builder.shape.figures.values())
    for source in builder.counterparts:
        tables = [part.counterparts[source] for part, _ in builder.by_period]
        together = [[table] for table in tables] if is_by_period else [tables]
        if cycle := next(filter(None, map(_cycle_in, together)), None):
            path = ("sources", source, "match", cycle[0])
            problems.add(CYCLE_OF_UNITS, path, cycle=" → ".join(cycle))
    return frozenset(giver for _, staff in _staff_lists(builder) for giver in staff)


def _cycle_in(tables: Sequence[Mapping[str, Collection[str]]]) -> list[str]:
    """Return a cycle in these lists of staff, each unit before its giver; none if there is none."""
    order = TopologicalSorter[str]()
    for table in tables:
        for unit, staff in table.items():
            order.add(unit, *staff)
    try:
        order.prepare()
    except CycleError as error:
        return list(reversed(error.args[1]))
    return []


@once_per_value
def _settle(bloc: Bloc, stage: str, own: OwnResults) -> tuple[Links, list[Diagnostic]]:
    """Compute the figures that leaders take from their staff, and return the links of *bloc* with them filled in.

    A leader may be among another's staff, so this takes rounds of scoring. The second result has the errors that
    stopped them.
    """
    links = evolve(bloc.links, own=None)  # or scoring the year would start to settle it again
    # The rounds score a working copy, since a bloc that is scored for one month may need its staff's whole year.
    working = evolve(_with_needed_periods(bloc, own), links=links)
    # Nothing can be computed if a unit whose results are taken is not in this bloc, or some unit cannot be scored.
    units = [registration.unit for registration in bloc.registrations]
    lacks_givers = not own.givers <= set(units)
    if lacks_givers or _has_impossible_figures(working, stage):
        return links, []  # the figures stay open

    # Classes and awards may depend on all units; points need only the givers.
    scored_units = units if takes_own_decisions(own.shape) else own.givers
    # Scorecards are cached with their bloc. If the copy scores alike, use *bloc*, whose cards then serve again later.
    cache_owner = bloc if working.covenant is bloc.covenant else working
    independent = _independent_cards(cache_owner, scored_units, stage, own)
    rounds = _Rounds(own, stage, scored_units, independent, open_figures=links.figures)

    # Some of the units to score depend on others, as a deputy who is both staff and leader does.
    if len(independent) < len(scored_units):
        # To save a round, begin with the figures of the leaders whose whole staff is scored already.
        settled, errors = rounds.run(_with_lowest_leaders(working, stage, own, independent))
        if not errors:
            return settled, []
        # After an error, start again without that shortcut, to find the first figure that does not fit.
    return rounds.run(working)


def _independent_cards(
    bloc: Bloc, units: Collection[str], stage: str, own: OwnResults
) -> dict[str, Scorecard]:
    """Return the scorecards of those *units* that take no figure from others and are not compared with others."""
    cards = {}
    for unit in units:
        if unit in own.awaited or compares_units(evidence_of(bloc, stage).of(unit).shared_covenant):
            continue
        cards[unit] = scorecard_of(bloc, unit, stage)
    return cards


class _Rounds(NamedTuple):
    """What all rounds of one stage share. *open_figures* are the linked figures before any was computed."""

    own: OwnResults
    stage: str
    scored_units: Collection[str]
    independent: Mapping[str, Scorecard]
    open_figures: Figures

    def run(self, bloc: Bloc) -> tuple[Links, list[Diagnostic]]:
        """Score *bloc* and recompute the awaited figures, again and again until they are exact or no longer change.

        The result is its last links, with the errors that stopped the rounds.
        """
        own = self.own
        # Each round settles at least one more leader, so there are at most as many rounds as leaders.
        for _ in range(len(own.awaited)):
            problems = Problems(own.places, [])
            cards = [
                self.independent.get(unit) or scorecard_of(bloc, unit, self.stage)
                for unit in self.scored_units
            ]
            computed = self._figures_of_leaders(bloc, cards, problems)
            if has_errors(problems):
                return bloc.links, problems.diagnostics
            figures = _with_computed(self.open_figures, computed, keys_by_unit=own.awaited)
            links = evolve(bloc.links, figures=figures)
            if _are_exact(computed, cards, own.givers) or links == bloc.links:
                return links, []
            bloc = evolve(bloc, links=links)
        return bloc.links, []

    def _figures_of_leaders(
        self, bloc: Bloc, cards: Sequence[Scorecard], problems: Problems
    ) -> Figures:
        """Return the figures that follow from these *cards*; after an error in *problems* they are not to be used."""
        shape = self.own.shape
        standings = _standings(bloc, self.stage, cards)
        conclusions = None
        if takes_own_decisions(shape):
            # A bloc that was cut to one period has lost the year's rules, so those kept here are used.
            is_of_year = bloc.awards is not None and not bloc.awards.periods
            conclusions = apply_policy(standings, bloc.awards if is_of_year else self.own.policy)
        extracts = _extracts(standings, shape, problems, conclusions)
        if has_errors(problems):
            return {}
        return LinkBuilder(bloc, shape, extracts, problems).figures()


def _are_exact(computed: Figures, cards: Sequence[Scorecard], givers: Collection[str]) -> bool:
    """Say whether the *computed* figures are exact, and so are the totals of the *givers* from which they follow."""
    values = (figure.value for figures in computed.values() for figure in figures.values())
    are_figures_exact = all(value.exact is not None for value in values)
    if undone("linked-sum-is-not-cut"):  # a record from before this fix looked at the figures alone
        return are_figures_exact
    # A range that was cut to its measure's limit looks exact too early, so the totals must be exact as well.
    totals = (card.total for card in cards if card.unit in givers)
    return are_figures_exact and all(total.exact is not None for total in totals)


def _with_lowest_leaders(
    bloc: Bloc, stage: str, own: OwnResults, independent: Mapping[str, Scorecard]
) -> Bloc:
    """Return *bloc* with the figures of the lowest leaders: those whose whole staff has *independent* scorecards.

    This only saves time: the first round would give the same, but after scoring those leaders with unknown figures,
    which is slow. In any but the simple case, *bloc* is returned as it is, and the rounds do all the work.
    """
    takes = {link.take for link in own.shape.figures.values()}
    if not takes <= {shapes.Take.POINTS, shapes.Take.PERCENT}:
        return bloc  # ranks and decisions depend on everybody
    problems = Problems(own.places, [])
    extracts = _extracts(_standings(bloc, stage, list(independent.values())), own.shape, problems)
    if has_errors(problems):
        return bloc  # the first round reports them
    builder = LinkBuilder(bloc, own.shape, extracts, problems)
    of_lowest_leaders = dict(builder.figures())
    for unit, staff in _staff_lists(builder):
        if any(member not in independent for member in staff):
            of_lowest_leaders.pop(unit, None)
    # The simple case: every giver can now be scored for good, so that one round computes all the other figures.
    can_score_all_givers = own.givers <= {*independent, *of_lowest_leaders}
    if has_errors(problems) or not can_score_all_givers:
        return bloc
    figures = _with_computed(bloc.links.figures, of_lowest_leaders, keys_by_unit=of_lowest_leaders)
    return evolve(bloc, links=evolve(bloc.links, figures=figures))


def _with_needed_periods(bloc: Bloc, own: OwnResults) -> Bloc:
    """Return *bloc* with all its periods counting again, if it was cut to some and a link needs the others.

    A cut bloc has the same periods as the whole year, with other weights. A link with `period: each` needs no others.
    """
    covenant = bloc.covenant
    has_same_ids = [period.id for period in own.periods] == list(covenant.period_ids)
    is_cut = has_same_ids and covenant.periods != own.periods
    if is_cut and any(link.period != EACH_PERIOD for link in own.shape.figures.values()):
        return evolve(bloc, covenant=evolve(covenant, periods=own.periods))
    return bloc


def _has_impossible_figures(bloc: Bloc, stage: str) -> bool:
    """Say whether the figures of merged units combine to one that their measure refuses, such as a sum above its limit.

    Such a unit cannot be scored. The loader reports the error.
    """
    evidence = evidence_of(bloc, stage)
    return any(
        problem.severity is Severity.ERROR
        for registration in bloc.registrations
        if registration.merged_from
        for problem in check_merged_values(evidence.of(registration.unit), locate=lambda *_: None)
    )


def _standings(bloc: Bloc, stage: str, cards: Sequence[Scorecard]) -> Standings:
    """Return *cards* as ranked standings. Their receipt is blank, since they only serve to take extracts."""
    return Standings(bloc, stage, rank_cards(bloc, cards), Receipt("", "", "", {}))


def _extracts(
    standings: Standings,
    shape: shapes.Links,
    problems: Problems,
    conclusions: Conclusions | None = None,
) -> dict[str, Extract]:
    """Return an extract of this year's *standings* for each source; no record holds it, so it needs no hash."""
    bloc = standings.bloc
    return {
        name: Extract(
            title=bloc.covenant.title,
            edition=bloc.covenant.edition,
            stage=standings.stage,
            year=None,
            hash="",
            illustrative=False,
            units={registration.unit: registration.title for registration in bloc.registrations},
            columns=extract_columns(standings, conclusions, shape, name, problems),
            history=(),
            idle=idle_units(standings),
        )
        for name in shape.sources
    }


def _with_computed(
    figures: Figures, computed: Figures, keys_by_unit: Mapping[str, Collection[str]]
) -> Figures:
    """Return *figures* in which those under *keys_by_unit* have their *computed* value and origin."""
    replaced = {unit: dict(values) for unit, values in figures.items()}
    for unit, values in replaced.items():
        for key in values.keys() & keys_by_unit.get(unit, ()):
            if key in computed.get(unit, {}):  # it goes on counting at the same stages
                values[key] = evolve(computed[unit][key], stages=values[key].stages)
            else:  # none of the unit's staff has a result, so the figure is missing
                del values[key]
    return FrozenDict(replaced)
