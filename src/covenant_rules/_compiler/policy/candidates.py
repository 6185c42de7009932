"""What the lists of `awards.yaml` alone say of a condition for somebody, before any figure is known."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Container
from typing import NamedTuple

from attrs import field, frozen

from covenant_rules._compiler.policy.context import Context
from covenant_rules._engine.awards.evaluate import expand_named_conditions
from covenant_rules._engine.awards.post_groups import posts_as_groups
from covenant_rules._engine.model.conditions import (
    AllOf,
    AnyOf,
    Condition,
    Marked,
    Measured,
    Not,
    OfUnit,
)
from covenant_rules._engine.model.policy import Policy

# The groups and registrations for awards that name somebody, such as `("group", "leaders")`.
Lists = frozenset[tuple[str, str]]


class Outcome(NamedTuple):
    """What lists alone say of a condition: its *answer*, or else None and the *parts* whose points still matter."""

    answer: bool | None
    parts: frozenset[str] = frozenset()


@frozen
class Candidate:
    """Somebody of whom only the lists are known; one of the `people` also has the candidate of their *unit*.

    *left_out* gives the positions of those operands of an `all` or `any` that are not asked of them.
    """

    policy: Policy = field(eq=False)
    lists: Lists
    unit: Candidate | None = None
    left_out: Callable[[AllOf | AnyOf], Container[int]] = field(default=lambda _: (), eq=False)
    _outcomes: dict[Condition, Outcome] = field(factory=dict, init=False, eq=False)

    def outcome(self, condition: Condition) -> Outcome:
        """Return what is known of *condition*; it is kept, since named conditions may be used many times."""
        if condition not in self._outcomes:
            self._outcomes[condition] = self._evaluate(condition)
        return self._outcomes[condition]

    def _evaluate(self, condition: Condition) -> Outcome:
        match condition:
            case Measured("points" | "percent", _, str(part)):
                return Outcome(None, frozenset({part}))
            case Marked("group" | "registered" as kind, names):
                return Outcome(any((kind, name) in self.lists for name in names))
            case Marked("holds"):  # a named condition
                return self.outcome(expand_named_conditions(self.policy, condition))
            case OfUnit(inner):
                return (self.unit or self).outcome(inner)
            case Not(inner):
                outcome = self.outcome(inner)
                return outcome if outcome.answer is None else Outcome(not outcome.answer)
            case AllOf(operands) | AnyOf(operands):
                # One operand that holds decides `any`, and one that fails decides `all`.
                decisive = isinstance(condition, AnyOf)
                left_out = self.left_out(condition)
                outcomes = [
                    self.outcome(each)
                    for number, each in enumerate(operands)
                    if number not in left_out
                ]
                answers = {outcome.answer for outcome in outcomes}
                if decisive in answers:
                    return Outcome(decisive)
                if None not in answers:
                    return Outcome(not decisive)
                return Outcome(None, frozenset[str]().union(*(each.parts for each in outcomes)))
        return Outcome(None)


def lists_by_member(context: Context) -> defaultdict[str, Lists]:
    """Return the lists that name each unit or person; a linked group counts where the membership is certain."""
    year = context.policy.year
    linked = {
        group: [who for who, member in members.items() if member.value.low]
        for group, members in context.bloc.links.groups.items()
    }
    lists = defaultdict[str, Lists](frozenset)
    for kind, named in (("group", year.groups), ("group", linked), ("registered", year.registered)):
        for name, members in (named or {}).items():
            for who in members:
                lists[who] |= {(kind, name)}
    posts = posts_as_groups(context.policy, context.bloc)
    for unit in context.bloc.registrations:
        lists[unit.unit] |= {("group", post) for post in unit.posts.values() if post in posts}
    return lists
