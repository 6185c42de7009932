"""Figures that units take from other units of the same year, such as a leader from their staff.

They follow the reports, so they are computed when a stage is scored. Each starts as the whole range of its
measure, and narrows as the units that it depends on get their results.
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
    with_own_ids,
    with_unit_ids,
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
    """Return *bloc* with the figures that it takes from itself, still open."""
    shape = own_part(shape)
    if not shape.figures:
        return bloc
    nobody = _standings(bloc, FINAL, ())
    undecided = Conclusions(bloc.awards or Policy(bloc.covenant.id, rounded=True), nobody, ())
    extracts = _extracts(nobody, undecided, shape, problems)
    shape = with_own_ids(with_unit_ids(shape, extracts), bloc, extracts)
    if not has_errors(problems):
        check_names(bloc, shape, extracts, problems)
    if has_errors(problems):
        return bloc
    unknown = {name: _with_open_results(extract) for name, extract in extracts.items()}
    builder = LinkBuilder(bloc, shape, unknown, problems)
    givers = _givers(builder.counterparts, problems)
    figures = {unit: dict(values) for unit, values in bloc.links.figures.items()}
    awaited = {}
    for unit, values in builder.figures().items():
        if any(matches.get(unit) for matches in builder.counterparts.values()):
            awaited[unit] = {
                key: evolve(figure, value=_range_of(bloc, key)) for key, figure in values.items()
            }
        figures.setdefault(unit, {}).update(awaited.get(unit, values))
    own = OwnResults(shape, givers, awaited, bloc.covenant.periods, bloc.awards, problems.places)
    return evolve(bloc, links=evolve(bloc.links, figures=FrozenDict(figures), own=own))


def _range_of(bloc: Bloc, key: str) -> Interval:
    return bloc.covenant.measures[key.partition("@")[0]].quantity.range


def _with_open_results(extract: Extract) -> Extract:
    values = dict.fromkeys(extract.units, Interval(None, None))
    columns = {key: evolve(column, values=values) for key, column in extract.columns.items()}
    return evolve(extract, columns=columns)


def _givers(
    counterparts: Mapping[str, Mapping[str, Collection[str]]], problems: Problems
) -> frozenset[str]:
    """Return the units whose results others take; nobody may depend on themselves."""
    givers: set[str] = set()
    for source, matches in counterparts.items():
        givers.update(*matches.values())
        try:
            TopologicalSorter(matches).prepare()
        except CycleError as error:
            cycle = error.args[1][::-1]
            path = ("sources", source, "match", cycle[0])
            problems.add(CYCLE_OF_UNITS, path, cycle=" → ".join(cycle))
    return frozenset(givers)


@once_per_value
def _settle(bloc: Bloc, stage: str, own: OwnResults) -> tuple[Links, list[Diagnostic]]:
    links = evolve(bloc.links, own=None)
    year = evolve(_whole_year(bloc, own), links=links)
    units = [registration.unit for registration in bloc.registrations]
    if not own.givers <= set(units) or _has_impossible_figures(year, stage):
        return links, []
    scored = units if takes_own_decisions(own.shape) else own.givers
    # Cards of the bloc itself serve again when it is scored.
    home = bloc if year.covenant is bloc.covenant else year
    independent = {
        unit: scorecard_of(home, unit, stage)
        for unit in scored
        if unit not in own.awaited and not compares_units(evidence_of(home, stage).of(unit).shared)
    }
    if len(independent) < len(scored):
        ahead = _with_first_level(year, stage, own, independent)
        links, errors = _run_rounds(bloc, ahead, stage, own, scored, independent)
        if not errors:  # else plain rounds find the first figure that does not fit
            return links, []
    return _run_rounds(bloc, year, stage, own, scored, independent)


def _run_rounds(
    bloc: Bloc,
    year: Bloc,
    stage: str,
    own: OwnResults,
    scored: Collection[str],
    independent: Mapping[str, Scorecard],
) -> tuple[Links, list[Diagnostic]]:
    """Narrow the links of *year* until they stand; the *independent* cards are the same in every round."""
    links = year.links
    for _ in own.awaited:  # each round settles at least one more level of superiors
        problems = Problems(own.places, [])
        cards = [independent.get(unit) or scorecard_of(year, unit, stage) for unit in scored]
        standings = _standings(year, stage, cards)
        conclusions = None
        if takes_own_decisions(own.shape):
            conclusions = conclude(standings, bloc.awards or own.policy)
        extracts = _extracts(standings, conclusions, own.shape, problems)
        if has_errors(problems):
            return links, problems.found
        computed = LinkBuilder(year, own.shape, extracts, problems).figures()
        if has_errors(problems):
            return links, problems.found
        links = evolve(links, figures=_replaced(bloc.links.figures, own.awaited, computed))
        values = (figure.value for figures in computed.values() for figure in figures.values())
        is_settled = all(value.exact is not None for value in values)
        if not undone("linked-sum-is-not-cut"):
            # A range that was cut to its measure's limit is one number too, before its givers have theirs.
            totals = (card.total for card in cards if card.unit in own.givers)
            is_settled = is_settled and all(total.exact is not None for total in totals)
        if links == year.links or is_settled:
            break
        year = evolve(year, links=links)
    return links, []


def _with_first_level(
    year: Bloc, stage: str, own: OwnResults, settled: Mapping[str, Scorecard]
) -> Bloc:
    """Return *year* with the figures that follow from the *settled* cards, if one more round then ends it.

    The first round would give the same, after scoring their takers with open ranges, which is slow.
    """
    takes = {link.take for link in own.shape.figures.values()}
    if not takes <= {shapes.Take.POINTS, shapes.Take.PERCENT}:
        return year  # ranks and decisions depend on everybody
    problems = Problems(own.places, [])
    extracts = _extracts(_standings(year, stage, list(settled.values())), None, own.shape, problems)
    if has_errors(problems):
        return year  # the first round reports them
    builder = LinkBuilder(year, own.shape, extracts, problems)
    known = dict(builder.figures())
    for matches in builder.counterparts.values():
        for unit, givers in matches.items():
            if not settled.keys() >= set(givers):
                known.pop(unit, None)
    if has_errors(problems) or not own.givers <= {*settled, *known}:
        return year
    figures = _replaced(year.links.figures, known, known)
    return evolve(year, links=evolve(year.links, figures=figures))


def _whole_year(bloc: Bloc, own: OwnResults) -> Bloc:
    """Return *bloc* with all periods counting, where a link looks beyond the period of its figure."""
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
    return Standings(bloc, stage, rank_cards(bloc, cards), Receipt("", "", "", {}))


def _extracts(
    standings: Standings, conclusions: Conclusions | None, shape: shapes.Links, problems: Problems
) -> dict[str, Extract]:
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


def _replaced(figures: Figures, awaited: Figures, computed: Figures) -> Figures:
    """Return *figures* with the *awaited* ones as computed; one that nobody has a result for is missing."""
    replaced = {unit: dict(values) for unit, values in figures.items()}
    for unit, values in replaced.items():
        for key in values.keys() & awaited.get(unit, {}).keys():
            if key in computed.get(unit, {}):
                values[key] = evolve(computed[unit][key], stages=values[key].stages)
            else:
                del values[key]
    return FrozenDict(replaced)
