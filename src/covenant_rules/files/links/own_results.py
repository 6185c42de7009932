"""Figures that units take from other units of the same year, such as a leader from their staff.

The staff are then *givers*, and the leader's figure is *awaited*: it follows the reports, so it is *settled*
(computed) when a stage is scored. It starts as the whole range of its measure. Each *round* scores the units and
narrows the range, since a giver may be a leader too. A unit is *independent* if no round can change its scorecard.

`shape` is the part of `links.yaml` whose source is this year, and an *extract* holds the results that it takes.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from graphlib import CycleError, TopologicalSorter

from attrs import evolve, field, frozen

from covenant_rules.awards.conclude import Conclusions, conclude
from covenant_rules.compiled.bloc import Bloc
from covenant_rules.compiled.links import Extract, Figures, Links
from covenant_rules.compiler.documents.problems import Places, Problems
from covenant_rules.files.links.builder import (
    check_names,
    has_errors,
    takes_own_decisions,
    with_own_unit_ids,
    with_source_unit_ids,
)
from covenant_rules.files.links.extraction import extract_columns, idle_units
from covenant_rules.files.links.linked_values import LinkBuilder
from covenant_rules.files.links.structuring import EACH_PERIOD, own_part
from covenant_rules.files.reports.mergers import check_merged_values
from covenant_rules.formula.interval import Interval
from covenant_rules.model import links as shapes
from covenant_rules.model.policy import Policy
from covenant_rules.model.terms import Period
from covenant_rules.scoring.cards import scorecard_of
from covenant_rules.scoring.compiled import compares_units
from covenant_rules.scoring.evidence import evidence_of
from covenant_rules.scoring.score import rank_cards
from covenant_rules.scoring.scorecard import Scorecard
from covenant_rules.scoring.standing import Receipt, Standings
from covenant_rules.text.diagnostics import Diagnostic, Severity
from covenant_rules.text.frozen import FrozenDict
from covenant_rules.text.memo import once_per_value
from covenant_rules.text.semantics import undone
from covenant_rules.text.stages import FINAL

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
    shape = own_part(shape)
    if not shape.figures:
        return bloc
    # Nothing is scored yet, but extracts without results are enough to check the names in the links.
    no_standings = _standings(bloc, FINAL, ())
    policy = bloc.awards or Policy(bloc.covenant.id, rounded=True)
    extracts = _extracts(no_standings, Conclusions(policy, no_standings, ()), shape, problems)
    shape = with_own_unit_ids(with_source_unit_ids(shape, extracts), bloc, extracts)
    if not has_errors(problems):
        check_names(bloc, shape, extracts, problems)
    if has_errors(problems):
        return bloc

    # Run the links on results that are all unknown, to learn which unit will take which figure from whom.
    open_extracts = {name: _with_open_results(extract) for name, extract in extracts.items()}
    builder = LinkBuilder(bloc, shape, open_extracts, problems)
    givers = _givers(builder.counterparts, problems)
    figures = {unit: dict(values) for unit, values in bloc.links.figures.items()}
    awaited = {}
    for unit, values in builder.figures().items():
        # A unit without givers waits for nobody: it has the link's default, or a sum of 0.
        has_givers = any(givers_of.get(unit) for givers_of in builder.counterparts.values())
        if has_givers:
            awaited[unit] = {
                key: evolve(figure, value=_range_of(bloc, key)) for key, figure in values.items()
            }
        figures.setdefault(unit, {}).update(awaited.get(unit, values))
    own = OwnResults(shape, givers, awaited, bloc.covenant.periods, bloc.awards, problems.places)
    return evolve(bloc, links=evolve(bloc.links, figures=FrozenDict(figures), own=own))


def _range_of(bloc: Bloc, key: str) -> Interval:
    """Return all values that the measure of a *key*, such as `late` or `late@h1`, can take."""
    return bloc.covenant.measures[key.partition("@")[0]].quantity.range


def _with_open_results(extract: Extract) -> Extract:
    """Return *extract* with an unbounded range as every result of every unit."""
    values = dict.fromkeys(extract.units, Interval(None, None))
    columns = {key: evolve(column, values=values) for key, column in extract.columns.items()}
    return evolve(extract, columns=columns)


def _givers(
    counterparts: Mapping[str, Mapping[str, Collection[str]]], problems: Problems
) -> frozenset[str]:
    """Return the units whose results others take, and report a cycle in which a unit depends on itself.

    *counterparts* has, by source and then by unit, the units whose results that one takes.
    """
    givers: set[str] = set()
    for source, matches in counterparts.items():
        givers.update(*matches.values())
        try:
            TopologicalSorter(matches).prepare()
        except CycleError as error:
            cycle = error.args[1][::-1]  # reversed, so that each unit stands before its giver
            path = ("sources", source, "match", cycle[0])
            problems.add(CYCLE_OF_UNITS, path, cycle=" → ".join(cycle))
    return frozenset(givers)


@once_per_value
def _settle(bloc: Bloc, stage: str, own: OwnResults) -> tuple[Links, list[Diagnostic]]:
    """Compute the figures that leaders take from their staff, and return the links of *bloc* with them filled in.

    A leader may be among another's staff, so this takes rounds of scoring. The second result has the errors that
    stopped them.
    """
    links = evolve(bloc.links, own=None)  # or scoring the year would start to settle it again
    year = evolve(_with_whole_year(bloc, own), links=links)
    # Nothing can be computed if a unit whose results are taken is not in this bloc, or some unit cannot be scored.
    units = [registration.unit for registration in bloc.registrations]
    lacks_givers = not own.givers <= set(units)
    if lacks_givers or _has_impossible_figures(year, stage):
        return links, []  # the figures stay open

    # Classes and awards may depend on all units; points need only the givers.
    scored_units = units if takes_own_decisions(own.shape) else own.givers
    # Scorecards are cached with their bloc, so those of *bloc* itself serve again when it is scored.
    card_owner = bloc if year.covenant is bloc.covenant else year
    # Score once those units that take no figure from others and are not compared with others; no round changes them.
    independent = {}
    for unit in scored_units:
        if unit in own.awaited or compares_units(
            evidence_of(card_owner, stage).of(unit).shared_covenant
        ):
            continue
        independent[unit] = scorecard_of(card_owner, unit, stage)

    # Some of the units to score depend on others, as a deputy who is both staff and leader does.
    if len(independent) < len(scored_units):
        # A shortcut saves the first round. After an error, plain rounds find the first figure that does not fit.
        head_start = _with_first_level(year, stage, own, independent)
        links, errors = _run_rounds(bloc, head_start, stage, own, scored_units, independent)
        if not errors:
            return links, []
    return _run_rounds(bloc, year, stage, own, scored_units, independent)


def _run_rounds(
    bloc: Bloc,
    year: Bloc,
    stage: str,
    own: OwnResults,
    scored_units: Collection[str],
    independent: Mapping[str, Scorecard],
) -> tuple[Links, list[Diagnostic]]:
    """Score the units and recompute the awaited figures, until these are exact or no longer change.

    *year* is the working copy of *bloc*. The result is its last links, with the errors that stopped the rounds.
    """
    links = year.links
    for _ in own.awaited:  # each round settles at least one more level of superiors
        problems = Problems(own.places, [])
        # Score the units with the figures known so far, and take from that what the links ask for.
        cards = [independent.get(unit) or scorecard_of(year, unit, stage) for unit in scored_units]
        standings = _standings(year, stage, cards)
        conclusions = None
        if takes_own_decisions(own.shape):
            conclusions = conclude(standings, bloc.awards or own.policy)
        extracts = _extracts(standings, conclusions, own.shape, problems)
        if has_errors(problems):
            return links, problems.diagnostics
        # Compute the leaders' figures from those results.
        computed = LinkBuilder(year, own.shape, extracts, problems).figures()
        if has_errors(problems):
            return links, problems.diagnostics

        links = evolve(links, figures=_with_computed(bloc.links.figures, own.awaited, computed))
        # Stop once all are exact, or the round has changed nothing.
        is_settled = _are_exact(computed, cards, own.givers)
        if links == year.links or is_settled:
            break
        year = evolve(year, links=links)
    return links, []


def _are_exact(computed: Figures, cards: Sequence[Scorecard], givers: Collection[str]) -> bool:
    """Say whether the *computed* figures are exact, and so are the totals of the *givers* from which they follow."""
    values = (figure.value for figures in computed.values() for figure in figures.values())
    are_figures_exact = all(value.exact is not None for value in values)
    if undone("linked-sum-is-not-cut"):  # a record from before this fix looked at the figures alone
        return are_figures_exact
    # A range that was cut to its measure's limit looks exact too early, so the totals must be exact as well.
    totals = (card.total for card in cards if card.unit in givers)
    return are_figures_exact and all(total.exact is not None for total in totals)


def _with_first_level(
    year: Bloc, stage: str, own: OwnResults, settled: Mapping[str, Scorecard]
) -> Bloc:
    """Return *year* with the figures of those leaders whose whole staff has its final, *settled* scorecards.

    This only saves time: the first round would give the same, but after scoring those leaders with unknown figures,
    which is slow. *year* stays as it is unless one more round would then compute all the rest.
    """
    takes = {link.take for link in own.shape.figures.values()}
    if not takes <= {shapes.Take.POINTS, shapes.Take.PERCENT}:
        return year  # ranks and decisions depend on everybody
    problems = Problems(own.places, [])
    extracts = _extracts(_standings(year, stage, list(settled.values())), None, own.shape, problems)
    if has_errors(problems):
        return year  # the first round reports them
    builder = LinkBuilder(year, own.shape, extracts, problems)
    # Keep only the figures of leaders whose whole staff is scored already.
    first_level = dict(builder.figures())
    for givers_of in builder.counterparts.values():
        for unit, givers in givers_of.items():
            if any(giver not in settled for giver in givers):
                first_level.pop(unit, None)
    needs_one_more_round_only = own.givers <= {*settled, *first_level}
    if has_errors(problems) or not needs_one_more_round_only:
        return year
    figures = _with_computed(year.links.figures, awaited=first_level, computed=first_level)
    return evolve(year, links=evolve(year.links, figures=figures))


def _with_whole_year(bloc: Bloc, own: OwnResults) -> Bloc:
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
    """Say whether a merged figure is beyond its measure: the loader reports it, and no formula takes it."""
    evidence = evidence_of(bloc, stage)
    return any(
        problem.severity is Severity.ERROR
        for registration in bloc.registrations
        if registration.merged_from
        for problem in check_merged_values(evidence.of(registration.unit), lambda *_: None)
    )


def _standings(bloc: Bloc, stage: str, cards: Sequence[Scorecard]) -> Standings:
    """Return *cards* as ranked standings. Their receipt is blank, since they only serve to take extracts."""
    return Standings(bloc, stage, rank_cards(bloc, cards), Receipt("", "", "", {}))


def _extracts(
    standings: Standings, conclusions: Conclusions | None, shape: shapes.Links, problems: Problems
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


def _with_computed(figures: Figures, awaited: Figures, computed: Figures) -> Figures:
    """Return *figures* with the *awaited* ones as computed; one that nobody has a result for is missing."""
    replaced = {unit: dict(values) for unit, values in figures.items()}
    for unit, values in replaced.items():
        for key in values.keys() & awaited.get(unit, {}).keys():
            if key in computed.get(unit, {}):
                values[key] = evolve(computed[unit][key], stages=values[key].stages)
            else:
                del values[key]
    return FrozenDict(replaced)
