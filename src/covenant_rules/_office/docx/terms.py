"""The terms of the covenant to sign on vetoes, classes, awards and ballots.

These come from the year's *policy*, which is `awards.yaml`. `PolicyTerms` words each of its sections.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from fractions import Fraction
from itertools import combinations

from attrs import evolve

from covenant_rules._common.language import say, word
from covenant_rules._engine.awards.conclude import rules_in_decision_order
from covenant_rules._engine.compiled.covenant import Effect
from covenant_rules._engine.compiled.titles import upper_first
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.model.conditions import Measured
from covenant_rules._engine.model.policy import Below, Policy, conditions_of
from covenant_rules._engine.model.terms import rounds_total
from covenant_rules._explain.awards.terms import PolicyTerms
from covenant_rules._explain.awards.titled import TitledWording, veto_line_titles
from covenant_rules._load.links.group_names import group_names
from covenant_rules._load.office import Body
from covenant_rules._office.docx.general_terms import day_text, general_terms, total_name
from covenant_rules._office.docx.linked_terms import linked_terms
from covenant_rules._office.docx.period_terms import (
    changed_groups,
    how_terms_count,
    span_of,
    terms_by_entry,
    vetoes_of_a_period,
)
from covenant_rules._office.docx.year import Year


def agreed_terms(year: Year) -> Iterator[str]:
    """Yield a paragraph for each general term, and for each veto, class, award and ballot."""
    yield from general_terms(year)
    yield from linked_terms(year)
    policy = year.standings.bloc.awards
    if policy is not None:
        paragraphs = (". ".join(sentences) for sentences in _policy_terms(year, policy))
        yield from filter(None, paragraphs)
    elif Effect.VETO in year.effects:
        # Without a policy, only the veto lines need a term: a vetoed unit gets no award.
        yield upper_first(
            say("terms.vetoed", year.language, who=word(f"terms.subject_{_kind_of_unit(year)}"))
        )


def _overlap(first: Band, second: Band) -> bool:
    """Say whether some number is in both bands; if so, one is at, between or just beyond their limits."""
    limits = sorted({Fraction(0), *first.limits, *second.limits})
    between = [(low + high) / 2 for low, high in combinations(limits, 2)]
    numbers = (limits[0] - 1, *limits, *between, limits[-1] + 1)
    return any(first.holds(number) and second.holds(number) for number in numbers)


def _kind_of_unit(year: Year) -> str:
    return "civil_servant" if year.body is Body.STAFF else "unit"


def _policy_terms(year: Year, policy: Policy) -> Iterator[Iterable[str]]:
    """Yield the sentences of one paragraph for each section of the policy, so that the signers agree to all of it.

    First comes what holds for all awards, then what bars a unit, then the classes and awards in the order in which
    they are decided. The named conditions, ballots, deadlines and groups that these refer to come last.
    """
    covenant = year.standings.covenant
    titles = veto_line_titles(covenant) | group_names(year.standings.bloc)
    terms = PolicyTerms(
        policy,
        TitledWording(covenant, {}, titles, {}),  # the terms need no names of units or violations
        year.language,
        entrant_noun=_kind_of_unit(year),
        bloc_noun=year.kind if year.bloc else "",
        has_bonus=Effect.BONUS in year.effects,
    )
    yield from _terms_of_periods(year, terms)
    yield _procedure(year, terms)
    yield from map(terms.veto, policy.vetoes)
    if policy.vetoes or Effect.VETO in year.effects:
        yield _effects_of_vetoes(terms)
    yield from map(terms.unclassified, policy.unclassified)
    yield from map(terms.decision, rules_in_decision_order(policy))
    yield from map(terms.share, policy.shares)
    yield from _departures(terms)
    yield from map(terms.definition, policy.conditions)
    yield from map(terms.ballot, policy.ballots)
    for report in policy.due:
        yield [terms.sentence("due", report.title, day_text(report.due, year.language))]
    for group, members in policy.year.groups.items():
        names = [year.names[who] for who in members if who in year.names]
        if names:
            yield [terms.sentence("group", policy.group_title(group), "; ".join(names))]
    yield from changed_groups(terms, year.names)


def _terms_of_periods(year: Year, of_year: PolicyTerms) -> Iterator[Iterable[str]]:
    """Yield the paragraphs on the classes of months or quarters. Each names its periods, to tell it from the year's."""
    for classed in terms_by_entry(of_year.policy):
        policy = classed[0].policy
        terms = evolve(of_year, policy=policy)
        span = span_of(classed, year.standings.covenant.period_ids, year.language)
        has_vetoes = bool(policy.vetoes) or Effect.VETO in year.effects
        paragraphs = [
            [terms.sentence("term_classed"), *_procedure(year, terms)],
            *map(terms.veto, policy.vetoes),
            *([vetoes_of_a_period(terms)] if has_vetoes else []),
            *map(terms.unclassified, policy.unclassified),
            *map(terms.decision, policy.classes),
            *map(terms.definition, policy.conditions),
        ]
        for first, *others in paragraphs:
            yield [terms.sentence("in_terms", span, first), *others]
    yield how_terms_count(of_year)
    if of_year.policy.terms and of_year.policy.decisions:
        yield [of_year.sentence("rules_of_year")]


def _departures(terms: PolicyTerms) -> Iterator[list[str]]:
    """Yield what a withdrawal and a disqualification mean, and whether the units below move up in rank."""
    policy = terms.policy
    for key, those_below in (
        ("withdrawal", policy.withdrawal),
        ("disqualification", policy.disqualification),
    ):
        if those_below is not None:
            effect = f"{key}_move_up" if those_below is Below.MOVE_UP else "nobody_moves_up"
            yield [terms.sentence(key), terms.sentence(effect)]


def _procedure(year: Year, terms: PolicyTerms) -> Iterator[str]:
    """Yield what holds for all classes and awards: which total and rank count, and their order."""
    policy = terms.policy
    covenant = year.standings.covenant
    if policy.decisions and rounds_total(covenant.rounding):  # the rounded or the exact total?
        total = total_name(covenant, year.language, is_rounded=policy.rounded)
        yield terms.sentence("compared", total)
    pairs = combinations(policy.classes, 2)
    if any(_overlap(higher.points, lower.points) for higher, lower in pairs):
        # Some total fits two classes, so say that the higher one is tried first.
        yield terms.sentence("first_class")
    if len(policy.awards) > 1:
        yield terms.sentence("order_of_awards")
    # Whether some condition reads like "rank 3 or better".
    names_last_rank = any(
        isinstance(condition, Measured)
        and condition.what == "rank"
        and condition.band.high is not None
        for condition in conditions_of(policy)
    )
    if names_last_rank:
        # Ranks are not counted again when a better unit fails to qualify, but for the stated exceptions.
        yield terms.sentence("ranks_stay")
        if Below.MOVE_UP in (policy.withdrawal, policy.disqualification):
            yield terms.sentence("ranks_move")


def _effects_of_vetoes(terms: PolicyTerms) -> Iterator[str]:
    """Yield that a veto bars a unit from awards, which class the unit then gets, and that its people are not barred."""
    policy = terms.policy
    yield terms.sentence("vetoed")
    if policy.vetoed is not None:
        is_lowest = policy.vetoed == policy.classes[-1].id
        key = "vetoed_class" if is_lowest else "vetoed_class_at_most"
        yield terms.sentence(key, policy.title(policy.vetoed))
    elif policy.classes:
        yield terms.sentence("vetoed_no_class")
    if any(award.to_people for award in policy.awards):
        yield terms.sentence("vetoed_people")
