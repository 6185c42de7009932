"""Points, ranks and awards of a round. A unit is scored anew only when figures that bear on it change."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator
from typing import Any

import covenant_rules as cr
from attrs import evolve
from covenant_rules.types import Language

from covenant_rules_server.models import Audience, Publication, Round, Year
from covenant_rules_server.state.answers import FINAL, Answers
from covenant_rules_server.state.caching import MAX_UNITS, MAX_YEARS, cached
from covenant_rules_server.state.reports import join_reports, stored_reports
from covenant_rules_server.state.rules import (
    HALF_YEAR,
    Rules,
    as_list,
    bloc_of_period,
    recorded_standings,
    without_awards,
)
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.stated_points import Overruled, without_impossible_points
from covenant_rules_server.wording import both_languages, points

IN_SEVERAL_GROUPS = "W670"


def group_of(snapshot: Snapshot, unit: str) -> tuple[Answers, ...]:
    """Return the figures that make one result with those of *unit*."""
    return tuple(map(snapshot.answers, snapshot.rules.scored_together(unit)))


def scorecard(snapshot: Snapshot, unit: str, stage: str = FINAL) -> cr.Scorecard:
    """Return the points of a unit, or of the one into which it was merged."""
    if snapshot.rules.depends_on_others(unit):
        return _standings_at(snapshot, stage)[snapshot.rules.registrations[unit].unit].card
    group = group_of(snapshot, unit)
    is_decided = any(answers.decided for answers in group)
    return _scorecard(snapshot.rules, snapshot.round.period, group, stage if is_decided else FINAL)


def trial_scorecard(snapshot: Snapshot, unit: str, stage: str, reports: cr.Bloc) -> cr.Scorecard:
    """Return the points that unsaved *reports* of a unit would give."""
    rules = snapshot.rules
    together = rules.scored_together(unit)
    bloc = bloc_of_period(rules, snapshot.round.period)
    if rules.depends_on_others(unit):
        saved = _all_reports(snapshot)
        others = evolve(saved, reports=[report for report in saved.reports if report.unit not in together])
        whole = _with_facts(join_reports(rules.bloc, [reports, others]), snapshot)
        whole, _overruled = without_impossible_points(rules, whole)
        bloc = _with_facts(join_reports(bloc, [whole]), snapshot)
    else:
        bloc = evolve(join_reports(bloc, [reports]), links=rules.reading_bloc.links)
    return cr.score_unit(scorable(bloc, stage), together[0], stage=stage)


def node_points(card: cr.Scorecard) -> dict[str, str]:
    """Return the points of each content and criterion, for a reader."""
    return {node: points(earned.points) for node, earned in {**card.contents, **card.criteria}.items()}


@cached(MAX_YEARS)
def positions(snapshot: Snapshot) -> dict[str, cr.Position]:
    """Return the place of each registered unit."""
    bloc = snapshot.rules.bloc
    cards = [scorecard(snapshot, registration.unit) for registration in bloc.registrations]
    return {position.unit: position for position in cr.rank(cards, bloc.covenant)}


def read_all(rules: Rules, answers_of: Callable[[str], Answers]) -> cr.Bloc:
    """Return the bloc with the reports of all its units, as far as they can count together."""
    bloc, _overruled = without_impossible_points(rules, _joined_reports(rules, answers_of))
    return bloc


def overruled_points(snapshot: Snapshot) -> list[Overruled]:
    """Return the stated points that do not count, because the figures of other units contradict them."""
    if snapshot.round.kind == Round.Kind.TARGETS or not (snapshot.rules.compares_units or snapshot.rules.superiors):
        return []
    _bloc, overruled = _reconciled_reports(snapshot)
    return overruled


def decided_bloc(round_: Round, rules: Rules, reports: cr.Bloc) -> tuple[cr.Bloc, str]:
    """Return the bloc-year that a round decides on, and at which stage. Only the year-end gives awards."""
    if round_.kind != Round.Kind.FINAL:
        rules = without_awards(rules)
    bloc = scorable(join_reports(rules.bloc, [reports]), FINAL)
    # The figures were typed into forms, so an account has no file and line to cite for them.
    bloc = evolve(bloc, reports=[evolve(report, places={}) for report in bloc.reports])
    # Read back from a record, self-scores would be inherited where the appraiser cleared them, or be held
    # against the linked figures of the year-end.
    if bloc.covenant.corrects or (bloc.links.figures and round_.kind == Round.Kind.MIDYEAR):
        bloc = evolve(bloc, reports=bloc.at(FINAL).values())
    if round_.kind == Round.Kind.MIDYEAR:
        renamed = [evolve(report, stage=HALF_YEAR) if report.stage == FINAL else report for report in bloc.reports]
        return evolve(bloc, reports=renamed), HALF_YEAR
    return bloc, FINAL


def current_bloc(snapshot: Snapshot) -> tuple[cr.Bloc, str]:
    """Return `decided_bloc` of a snapshot."""
    return decided_bloc(snapshot.round, snapshot.rules_with_facts, _all_reports(snapshot))


@cached(16)
def standings(snapshot: Snapshot) -> cr.Standings:
    """Return the results that would be published."""
    bloc, stage = current_bloc(snapshot)
    return cr.score(bloc, stage=stage, period=snapshot.round.period or None)


def with_officers(snapshot: Snapshot, scored: cr.Standings) -> cr.Standings:
    """Return *scored* for a report or minutes. June gives no awards, but its papers name the head and the deputy."""
    rules = snapshot.rules_with_facts
    policy = rules.policy()
    if snapshot.round.kind != Round.Kind.MIDYEAR or not policy.get("elections") or rules.bloc.covenant.themed:
        return scored
    # An election's conditions may name classes and awards, which are left out here.
    offices = {election["id"]: {**election, "when": []} for election in policy["elections"]}
    earlier = [held for held in as_list(rules.facts().get("earlier")) if held["award"] in offices]
    kept: dict[str, Any] = {key: policy[key] for key in ("covenant", "compare", "ballots") if key in policy}
    kept |= {"elections": list(offices.values()), "facts": {"earlier": earlier}}
    awards = without_awards(rules).replace(awards=kept).bloc.awards
    links = evolve(scored.bloc.links, earlier=rules.bloc.links.earlier)
    return evolve(scored, bloc=evolve(scored.bloc, awards=awards, links=links))


@cached(MAX_YEARS)
def described_reports(snapshot: Snapshot, language: Language) -> str:
    """Return what `check` would show of the figures that are about to be published."""
    return cr.describe_reports(standings(snapshot), language=language)


@cached(MAX_YEARS)
def classes(snapshot: Snapshot) -> dict[str, cr.Text]:
    """Return the title of each class that is decided, by unit."""
    policy = snapshot.rules.bloc.awards
    if snapshot.round.kind != Round.Kind.FINAL or not policy or not policy.classes:
        return {}
    return {unit: policy.title(name) for unit, name in cr.conclude(standings(snapshot)).classes.items() if name}


def undecided(conclusions: cr.Conclusions, *sorts: str) -> dict[str, list[cr.Text]]:
    """Return the titles of the classes or awards that are still open, by whom they concern."""
    titles = defaultdict(list)
    for verdict in conclusions.verdicts:
        if verdict.state == "open" and verdict.sort in sorts:
            titles[verdict.who].append(conclusions.policy.title(verdict.name))
    return dict(titles)


@cached(MAX_YEARS)
def open_decisions(snapshot: Snapshot) -> list[cr.Text]:
    """Return the classes and awards that a publication would leave open."""
    if snapshot.round.kind != Round.Kind.FINAL or not snapshot.rules.bloc.awards:
        return []
    by_unit = undecided(cr.conclude(standings(snapshot)), "class", "award")
    return list(dict.fromkeys(title for titles in by_unit.values() for title in titles))


@cached(MAX_YEARS)
def shows_ranks(snapshot: Snapshot) -> bool:
    """Say whether a round's page has ranks. Like the papers, it has none in a review of progress."""
    return snapshot.round.kind != Round.Kind.MIDYEAR or not cr.is_progress_review(standings(snapshot))


def has_open_ranks(snapshot: Snapshot) -> bool:
    """Say whether a round shows ranks, and a unit that is ranked has none yet."""
    is_open = any(position.best and not position.rank for position in positions(snapshot).values())
    return is_open and shows_ranks(snapshot)


def is_incomplete(snapshot: Snapshot) -> bool:
    """Say whether a publication would leave a rank, class or award open."""
    return snapshot.round.kind != Round.Kind.TARGETS and (has_open_ranks(snapshot) or bool(open_decisions(snapshot)))


def awaits_ballots(snapshot: Snapshot) -> bool:
    """Say whether a ballot is not counted yet while some class or award is open."""
    policy = snapshot.rules_with_facts.bloc.awards
    if policy is None or all(ballot.id in policy.year.ballots for ballot in policy.ballots):
        return False
    return bool(open_decisions(snapshot))


@cached(MAX_YEARS)
def awaiting_facts(snapshot: Snapshot) -> list[str]:
    """Return those whose class or award stays open until the office states a fact, or takes one back."""
    if not open_decisions(snapshot):
        return []
    bloc = snapshot.rules_with_facts.bloc
    subjects = [warning.values["who"].vi for warning in bloc.warnings if warning.code == IN_SEVERAL_GROUPS]
    verdicts = (verdict for verdict in cr.conclude(standings(snapshot)).verdicts if verdict.state == "open")
    subjects += [verdict.who for verdict in verdicts if any(map(_is_pending, verdict.facts))]
    return list(dict.fromkeys(subjects))


def _is_pending(fact: Any) -> bool:
    return bool(fact.what == "unclassified" and fact.value.exact is None)


def summarise(results: cr.Standings) -> Iterator[dict[str, Any]]:
    """Yield rank, total, class and awards of each unit as plain data, without any figure, note or reason."""
    conclusions = cr.conclude(results)
    decided = conclusions.classes
    waiting = undecided(conclusions, "class", "award")
    awards = defaultdict(list)
    for award in conclusions.awards:
        awards[award.unit].append(both_languages(conclusions.policy.title(award.name)))
    # While a unit is late, no rank is decided and the results stand in the order of registration.
    last = len(results) + 1
    for result in sorted(results, key=lambda one: (one.card.bloc or "", one.rank or one.position.worst or last)):
        name = decided.get(result.unit)
        yield {
            "unit": result.unit,
            "title": both_languages(result.title),
            "bloc": result.card.bloc,
            "rank": result.rank,
            "total": None if result.total is None else str(result.total),
            "class_title": both_languages(conclusions.policy.title(name)) if name else None,
            "awards": awards[result.unit],
            "is_undecided": result.unit in waiting,
            "illustrative": results.bloc.illustrative,
        }


def latest_publication(year: Year, kind: str | None = None) -> Publication | None:
    """Return the result in force of the furthest round of a year, or of its round of one kind."""
    publications = Publication.objects.filter(round__year=year).exclude(audience=Audience.WITHDRAWN)
    if kind:
        publications = publications.filter(round__kind=kind)
    return publications.defer("record", "page", "minutes").order_by("round__position", "pk").last()


def summary_of(publication: Publication) -> list[dict[str, Any]]:
    """Return the summary of a publication."""
    if publication.summary is None:
        return list(summarise(recorded_standings(bytes(publication.record))))
    return list(publication.summary)


def total_decimals(publication: Publication) -> int:
    """Return how many decimals the papers of a publication's year give each total."""
    try:
        return Snapshot.of(publication.round).rules.bloc.covenant.rounding.decimals
    except cr.CovenantError:  # such as a missing plugin, which a publication does not need
        return 0


@cached(MAX_YEARS)
def rescored_summary(snapshot: Snapshot, publication: Publication) -> dict[str, dict[str, Any]]:
    """Return the published result of each unit, if the unchanged round now gives any of them another."""
    try:
        published = {row["unit"]: row for row in summary_of(publication)}
    except cr.CovenantError:  # version 0.1 kept only the record
        return {}
    for row in summarise(standings(snapshot)):
        before = published.get(row["unit"], {})
        if any(row[key] != before.get(key) for key in ("total", "rank", "class_title", "awards")):
            return published
    return {}


def scorable(bloc: cr.Bloc, stage: str) -> cr.Bloc:
    """Return a bloc-year that can be scored at a stage: without reports where nobody has spoken yet."""
    return bloc if stage in bloc.stages else evolve(bloc, reports=(), illustrative=bloc.links.illustrative)


@cached(MAX_UNITS)
def _scorecard(rules: Rules, period: str, group: tuple[Answers, ...], stage: str) -> cr.Scorecard:
    bloc = evolve(
        bloc_of_period(rules, period), reports=stored_reports(rules, group).reports, links=rules.reading_bloc.links
    )
    return cr.score_unit(scorable(bloc, stage), group[0].unit, stage=stage)


def _joined_reports(rules: Rules, answers_of: Callable[[str], Answers]) -> cr.Bloc:
    groups = (rules.scored_together(registration.unit) for registration in rules.bloc.registrations)
    return join_reports(rules.bloc, [stored_reports(rules, tuple(map(answers_of, group))) for group in groups])


def _all_reports(snapshot: Snapshot) -> cr.Bloc:
    if snapshot.round.kind == Round.Kind.TARGETS:
        return snapshot.rules.bloc
    bloc, _overruled = _reconciled_reports(snapshot)
    return bloc


@cached(MAX_YEARS)
def _reconciled_reports(snapshot: Snapshot) -> tuple[cr.Bloc, list[Overruled]]:
    bloc = _with_facts(_joined_reports(snapshot.rules, snapshot.answers), snapshot)
    return without_impossible_points(snapshot.rules, bloc)


@cached(16)
def _standings_at(snapshot: Snapshot, stage: str) -> cr.Standings:
    return cr.score(scorable(_all_reports(snapshot), stage), stage=stage, period=snapshot.round.period or None)


def _with_facts(bloc: cr.Bloc, snapshot: Snapshot) -> cr.Bloc:
    """Add the entered facts where points may follow the classes of other units."""
    if snapshot.rules.superiors and snapshot.round.kind == Round.Kind.FINAL:
        return evolve(bloc, awards=snapshot.rules_with_facts.bloc.awards)
    return bloc
