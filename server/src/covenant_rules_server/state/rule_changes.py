"""The rules of classes and awards in words, and what a proposal changes in them and in the table's total."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction
from itertools import groupby
from typing import Any

import covenant_rules as cr
from attrs import evolve
from django.utils.translation import gettext as _

from covenant_rules_server.state.dated_tables import last_table
from covenant_rules_server.state.differences import NOTHING, Difference
from covenant_rules_server.state.out_of_reach import out_of_reach
from covenant_rules_server.state.rules import Rules, policy_of
from covenant_rules_server.wording import language, points, spoken

MAX_NAMED = 10


def in_words(bloc: cr.Bloc, policy: Any, decisions: Sequence[Any]) -> dict[str, str]:
    """Return the rule of each of some *decisions* of a *policy* as one line, by its id."""
    # A criterion with the id of a class would be described in its place.
    names = [rule.id for rule in decisions if rule.id not in bloc.covenant.nodes]
    under_policy = evolve(bloc, awards=policy)
    return {name: " ".join(cr.rule_in_words(under_policy, name, language=language()).splitlines()) for name in names}


def span_of(terms: Sequence[Any]) -> str:
    """Return the title of some months or quarters that follow each other, such as “January – June”."""
    return " – ".join(spoken(term.title) for term in (terms[0], *terms[1:][-1:]))


def rule_changes(old: Rules, new: Rules) -> Iterator[Difference]:
    """Yield the table's total and the rule of each class and award, wherever they differ."""
    if _total(old) != _total(new):
        yield Difference(_("Tổng điểm chuẩn"), _total(old), _total(new))

    def changes_in(term: Any) -> list[Difference]:
        return _changed_rules(old, policy_of(old, term.periods), new, policy_of(new, term.periods))

    terms = {term.periods: term for term in (*old.terms, *new.terms)}
    for changes, alike in groupby(terms.values(), changes_in):
        span = span_of(list(alike))
        yield from (evolve(change, place=f"{span}, {change.place}") for change in changes)
    yield from _changed_rules(old, old.bloc.awards, new, new.bloc.awards)


def _total(rules: Rules) -> str:
    covenant = rules.bloc.covenant
    contents = last_table(rules).bloc.covenant.contents
    return points(covenant.scale or sum((content.points for content in contents), Fraction()))


def _changed_rules(old: Rules, old_policy: Any, new: Rules, new_policy: Any) -> list[Difference]:
    before = in_words(old.bloc, old_policy, old_policy.decisions) if old_policy else {}
    after = in_words(new.bloc, new_policy, new_policy.decisions) if new_policy else {}
    changes = []
    for name in after | before:
        if before.get(name) != after.get(name):
            title = spoken((new_policy if name in after else old_policy).title(name))
            changes.append(Difference(title, before.get(name, NOTHING), after.get(name, NOTHING)))
    return changes


def new_obstacles(old: Rules, new: Rules) -> list[str]:
    """Return a line for what nobody can reach any more, and one for those who now lack a post.

    The *old* rules have the entered facts.
    """
    known = out_of_reach(old, old)
    lines = [line for line in out_of_reach(new, old) if line not in known]
    if (lacking := without_post(new)) and lacking != without_post(old):
        names = [spoken(new.titles[unit]) for unit in lacking[:MAX_NAMED]]
        more = [f"(+{len(lacking) - MAX_NAMED})"] if len(lacking) > MAX_NAMED else []
        message = _("Chưa có vị trí: {}. Ở “Thiết lập”, bấm tên từng người rồi chọn “Vị trí”.")
        lines.append(message.format("; ".join([*names, *more])))
    return lines


def without_post(rules: Rules) -> list[str]:
    """Return those who have no post, although the table has rows for some posts only."""
    bloc = rules.bloc
    return [person.unit for person in bloc.registrations if not person.posts] if bloc.covenant.posts else []
