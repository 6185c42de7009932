"""Leave another post's test out of an `all` or `any` that also has a test for the person's own post.

A *test* asks for the points or the percentage of a *part*, a content or criterion, that some post lacks. So
`any: [work >= 80, team >= 80]` asks 80 of a clerk's work and of a leader's team, and so does the same under `all`.
A part that is in force only in some periods is treated alike: whoever is scored in none of them lacks it.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import TypeVar

from attrs import evolve, field, frozen

from covenant_rules._common.semantics import undone
from covenant_rules._engine.awards.entrants import IN_FORCE, POST
from covenant_rules._engine.awards.evaluate import expand_named_conditions
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.dated_criteria import (
    changes_its_table,
    dated_parts,
    parts_out_of_force,
)
from covenant_rules._engine.compiled.posts import lacking_parts
from covenant_rules._engine.model.conditions import (
    AllOf,
    AnyOf,
    Condition,
    Marked,
    Measured,
    Not,
    OfUnit,
)
from covenant_rules._engine.model.policy import AwardRule, ClassRule, Policy, Unclassified

_Rule = TypeVar("_Rule", ClassRule, AwardRule, Unclassified)
Parts = frozenset[str]


def with_tests_of_own_posts(policy: Policy, covenant: Covenant) -> Policy:
    """Return *policy* with each test that some post leaves out made to depend on the person's post."""
    if not (covenant.posts or changes_its_table(covenant)) or undone("each-gets-their-due"):
        return policy
    tests = PostTests.of(policy, covenant)

    def guarded(rules: Sequence[_Rule]) -> tuple[_Rule, ...]:
        return tuple(evolve(rule, when=tests.guarded_operands(AllOf(rule.when))) for rule in rules)

    return evolve(
        policy,
        classes=guarded(policy.classes),
        awards=guarded(policy.awards),
        unclassified=guarded(policy.unclassified),
    )


@frozen(eq=False)
class PostTests:
    """Finds the tests among the conditions of a *policy*. *lacking* has, for each post and table, what it lacks.

    Answers are kept, since named conditions may be used many times.
    """

    policy: Policy
    lacking: Sequence[Parts]
    dated: Parts
    _parts: dict[Condition, Parts] = field(factory=dict, init=False)
    _guarded: dict[Condition, Condition] = field(factory=dict, init=False)

    @classmethod
    def of(cls, policy: Policy, covenant: Covenant) -> PostTests:
        """Return the tests of *policy* under the posts of *covenant*."""
        by_post = [lacking_parts(covenant, [post]) for post in covenant.posts] or [Parts()]
        by_table = {parts_out_of_force(covenant, period) for period in covenant.period_ids}
        lacking = [of_post | of_table for of_post in by_post for of_table in by_table]
        return cls(policy, lacking, dated_parts(covenant))

    def left_out(self, group: AllOf | AnyOf, lacking: Parts) -> set[int]:
        """Return the positions of the operands that are left out for somebody who is *lacking* these parts."""
        tested = [self._parts_of_operand(operand, group) for operand in group.parts]
        has_own_test = any(parts - lacking for parts in tested)
        if not has_own_test:
            return set()
        return {number for number, parts in enumerate(tested) if parts and parts <= lacking}

    def guarded_operands(self, group: AllOf | AnyOf) -> tuple[Condition, ...]:
        """Return the operands of *group*; one that is left out holds in an `all`, and fails in an `any`."""
        left_out = set[int]().union(*(self.left_out(group, parts) for parts in self.lacking))
        operands = []
        for number, written in enumerate(group.parts):
            operand = self._guard_inside(written)
            if number in left_out:
                tested = self._parts_of_operand(written, group)
                has_post = Marked(IN_FORCE if tested & self.dated else POST, sorted(tested))
                is_all = isinstance(group, AllOf)
                operand = AnyOf((Not(has_post), operand)) if is_all else AllOf((has_post, operand))
            operands.append(operand)
        return tuple(operands)

    def _guard_inside(self, condition: Condition) -> Condition:
        match condition:
            case Not(inner) | OfUnit(inner):
                return type(condition)(self._guard_inside(inner))
            case AllOf() | AnyOf():
                return type(condition)(self.guarded_operands(condition))
            case Marked("holds"):
                # A veto may use the same name, and has its own way with exemptions. So the definition stays as it is.
                if condition not in self._guarded:
                    definition = expand_named_conditions(self.policy, condition)
                    guarded = self._guard_inside(definition)
                    self._guarded[condition] = condition if guarded == definition else guarded
                return self._guarded[condition]
        return condition

    def _parts_of_operand(self, operand: Condition, group: AllOf | AnyOf) -> Parts:
        """Return the parts that *operand* tests, if it stands or falls with them.

        In an `any`, that also holds of `all: [team >= 80, points >= 95]`, which is the leaders' way as a whole.
        """
        if isinstance(group, AnyOf):
            if isinstance(operand, Marked) and operand.what == "holds" and len(operand.names) == 1:
                (named,) = (rule for rule in self.policy.conditions if rule.id in operand.names)
                operand = AllOf(named.when)
            if isinstance(operand, AllOf):
                return Parts().union(*map(self._parts_tested, operand.parts))
        return self._parts_tested(operand)

    def _parts_tested(self, condition: Condition) -> Parts:
        """Return the parts that *condition* tests, if it consists of nothing but tests."""
        match condition:
            case Measured("points" | "percent", _, str(part)):
                may_lack = part in self.dated or any(part in parts for parts in self.lacking)
                return Parts({part}) if may_lack else Parts()
            case Not(inner) | OfUnit(inner):
                return self._parts_tested(inner)
            case AllOf(operands) | AnyOf(operands):
                tested = list(map(self._parts_tested, operands))
                return Parts().union(*tested) if all(tested) else Parts()
            case Marked("holds"):
                if condition not in self._parts:
                    definition = expand_named_conditions(self.policy, condition)
                    self._parts[condition] = self._parts_tested(definition)
                return self._parts[condition]
        return Parts()
