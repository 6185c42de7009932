"""The terms of the covenant to sign on the classes of months or quarters, and on how the year counts them."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from covenant_rules._common.language import Language, Text, say
from covenant_rules._engine.model.conditions import InPeriods
from covenant_rules._engine.model.policy import ClassedTerm, Policy, conditions_of, with_terms
from covenant_rules._explain.awards.terms import PolicyTerms


def terms_by_entry(policy: Policy) -> list[list[ClassedTerm]]:
    """Return the terms of each entry of `periods`, which all have the same rules."""
    entries = defaultdict[int, list[ClassedTerm]](list)
    for term in policy.terms:
        entries[term.entry].append(term)
    return [entries[number] for number in sorted(entries)]


def span_of(terms: Sequence[ClassedTerm], periods: Sequence[str | None], language: Language) -> str:
    """Return "each quarter" for *terms* that make up the year's *periods*, and else their titles."""
    kinds = {term.kind for term in terms}
    if len(kinds) == 1 and sum(len(term.periods) for term in terms) == len(periods):
        return say("terms.each_term", language, say(f"awards.term_{kinds.pop()}_one", language))
    return Text.joined(", ", (term.title for term in terms)).in_(language)


def vetoes_of_a_period(terms: PolicyTerms) -> Iterator[str]:
    """Yield which class a veto gives in a period."""
    policy = terms.policy
    if policy.vetoed is None:
        yield terms.sentence("term_vetoed_no_class")
    else:
        is_lowest = policy.vetoed == policy.classes[-1].id
        key = "term_vetoed_class" if is_lowest else "term_vetoed_class_at_most"
        yield terms.sentence(key, policy.title(policy.vetoed))
    if policy.vetoes:  # unlike a veto line of the table, which holds for the year
        yield terms.sentence("term_vetoes_alone")


def how_terms_count(terms: PolicyTerms) -> Iterator[str]:
    """Yield what leave and a period without a class mean, if some condition counts periods."""
    conditions = (each for rules in with_terms(terms.policy) for each in conditions_of(rules))
    if any(isinstance(condition, InPeriods) for condition in conditions):
        yield terms.sentence("terms_counted")


def changed_groups(terms: PolicyTerms, names: Mapping[str, str]) -> Iterator[list[str]]:
    """Yield a sentence for each list that a group has in some periods in place of the year's, and what follows."""
    policy = terms.policy
    titles = defaultdict[tuple[str, tuple[str, ...]], list[Text]](list)
    for term in policy.terms:
        for group, members in term.policy.year.groups.items():
            if members != policy.year.groups.get(group):
                titles[group, tuple(members)].append(term.title)
    for (group, members), periods in titles.items():
        listed = "; ".join(names[who] for who in members if who in names) or "—"
        title = policy.group_title(group)
        yield [terms.sentence("group_in_terms", Text.joined(", ", periods), title, listed)]
    quotas = (rule.quota for rules in with_terms(policy) for rule in rules.decisions)
    if titles and any(quota and quota.within == "group" for quota in quotas):
        yield [terms.sentence("group_of_last_period")]
