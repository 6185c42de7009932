"""Find who meets a condition of a class or an award: surely, possibly while figures are missing, or not at all.

A fact's `value.low` says that it surely holds, and `value.high` that it may. Nothing is guessed.
A `Held` condition asks for an award of earlier years.
The answer is a `Truth`. Its *grounds* are the facts on which it rests for each entrant.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from collections.abc import Set as AbstractSet
from enum import StrEnum
from functools import partial

from attrs import field, frozen

from covenant_rules._common.semantics import undone
from covenant_rules._engine.awards.entrants import (
    is_unit_level_condition,
    personal_veto,
    without_exempt_nodes,
)
from covenant_rules._engine.awards.facts import Fact, Facts
from covenant_rules._engine.awards.violations import violation_key
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.model.conditions import (
    ANY,
    AllOf,
    AnyOf,
    Condition,
    Held,
    Marked,
    Measured,
    Not,
    OfUnit,
)
from covenant_rules._engine.model.policy import (
    ALL,
    NEXT,
    AwardRule,
    ClassRule,
    Policy,
    earlier_awards_meant,
)


class State(StrEnum):
    """Whether a condition or an award is given, refused or still undecided for a unit or person."""

    GIVEN = "given"
    REFUSED = "refused"
    OPEN = "open"


@frozen
class Truth:
    """The units or people who meet a condition, surely or possibly.

    Attributes:
        sure: those of whom it holds.
        possible: these, and those of whom it still may.
        grounds: returns the facts by which it holds of somebody, or for want of which it does not.
    """

    sure: AbstractSet[str]
    possible: AbstractSet[str]
    grounds: Callable[[str], tuple[Fact, ...]]

    def state(self, who: str) -> State:
        """Return whether the condition holds of *who*."""
        if who in self.sure:
            return State.GIVEN
        return State.OPEN if who in self.possible else State.REFUSED


@frozen
class Evaluator:
    """Evaluates each condition once, for all units or all people.

    It may keep its answers because a condition is asked only after all that it looks at is decided.
    """

    facts: Facts
    _truths: dict[tuple[Condition, str, bool], Truth] = field(factory=dict, init=False)

    def truth(self, condition: Condition, award: str = "", *, people: bool = False) -> Truth:
        """Return which units, or which *people*, meet *condition*; ranks are counted after withdrawals from *award*."""
        key = (condition, award, people)
        truth = self._truths.get(key)
        if truth is None:
            truth = self._evaluate(condition, award, people=people)
            self._truths[key] = truth
        return truth

    def _evaluate(self, condition: Condition, award: str, *, people: bool) -> Truth:
        """Return who surely meets *condition* and who still may, among all units or all *people*.

        *award* is the one being decided, and matters only for ranks, which may move up after a withdrawal from it.
        A veto is the same for all awards, and so is evaluated without it.
        """
        facts = self.facts
        everybody = frozenset(facts.entrants(people=people))
        if people and is_unit_level_condition(condition):
            condition = OfUnit(condition)  # a person's points or class are those of their unit
        match condition:
            case Measured():
                return _who_is_in_band(facts, condition, award, everybody)
            case Marked("holds"):  # a condition that the policy defines under a name
                definition = expand_named_conditions(facts.policy, condition)
                award = "" if undone("named-rank-moves-up") else award
                return self.truth(definition, award, people=people)
            case Marked("veto"):
                definition = veto_condition(facts.policy, condition, people=people)
                return _with_grounds_only_for_vetoed(self.truth(definition, people=people))
            case Marked():
                return _who_has_fact(facts, condition, everybody)
            case Held():
                return _who_held_award(facts, condition, everybody)
            case Not(inner):
                return _negated(self.truth(inner, award, people=people), everybody)
            case OfUnit(inner):
                return _as_their_unit(facts, self.truth(inner, award), everybody)
            case AllOf(operands) | AnyOf(operands):
                truths = [self.truth(operand, award, people=people) for operand in operands]
                return _joined(truths, everybody, needs_all=isinstance(condition, AllOf))


def _joined(operands: Sequence[Truth], everybody: frozenset[str], *, needs_all: bool) -> Truth:
    """Return who meets all of some conditions, or else any; the grounds come from those that decided the result."""
    # Without any condition, everybody meets all of them, and nobody meets any.
    nobody = frozenset[str]()
    join = everybody.intersection if needs_all else nobody.union
    sure = join(*(operand.sure for operand in operands))
    possible = join(*(operand.possible for operand in operands))
    # `grounds` asks a throwaway copy for the state. If it referred to the returned `Truth`, which holds it,
    # that reference cycle would keep the whole year in memory.
    state = Truth(sure, possible, lambda _: ()).state

    def grounds(who: str) -> tuple[Fact, ...]:
        deciding = (operand for operand in operands if operand.state(who) is state(who))
        return tuple(dict.fromkeys(fact for operand in deciding for fact in operand.grounds(who)))

    return Truth(sure, possible, grounds)


def outside(band: Band) -> tuple[Band, ...]:
    """Return the bands of all numbers that are not in *band*."""
    below = Band(high=band.low, with_high=not band.with_low)
    above = Band(low=band.high, with_low=not band.with_high)
    return tuple(side for side in (below, above) if side.limits)


def _with_grounds_only_for_vetoed(veto: Truth) -> Truth:
    """Return *veto* without grounds for those who cannot be vetoed, since it is then no reason for anything."""
    return Truth(
        veto.sure, veto.possible, lambda who: veto.grounds(who) if who in veto.possible else ()
    )


def _negated(truth: Truth, everybody: AbstractSet[str]) -> Truth:
    """Return the negation: it is sure where the condition is impossible, and possible where that is not sure."""
    return Truth(everybody - truth.possible, everybody - truth.sure, truth.grounds)


def _as_their_unit(facts: Facts, of_units: Truth, everybody: AbstractSet[str]) -> Truth:
    """Give each person the answer of their unit, and its grounds."""
    sure = {who for who in everybody if facts.units[who] in of_units.sure}
    possible = {who for who in everybody if facts.units[who] in of_units.possible}
    return Truth(sure, possible, lambda who: of_units.grounds(facts.units[who]))


def _who_is_in_band(
    facts: Facts, condition: Measured, award: str, everybody: AbstractSet[str]
) -> Truth:
    """Return whose number lies in the band of *condition*; a range that reaches beyond it is only possible."""
    if (condition, award) not in facts.in_band:
        values = facts.column(condition, award)
        meeting = frozenset(who for who, value in values.items() if condition.band.meets(value))
        with_range = [who for who in meeting if values[who].exact is None]
        may_miss = {
            who
            for beyond in outside(condition.band)
            for who in with_range
            if beyond.meets(values[who])
        }
        facts.in_band[condition, award] = (meeting - may_miss, meeting)
    sure, possible = facts.in_band[condition, award]
    return Truth(sure & everybody, possible & everybody, partial(facts.measured, condition, award))


def _who_has_fact(facts: Facts, condition: Marked, everybody: AbstractSet[str]) -> Truth:
    """Return who has a fact that *condition* names, such as a violation or a class."""
    # Offices spell one kind of violation in several ways; other names are ids.
    normalize: Callable[[str], str] = violation_key if condition.what == "violation" else str
    names = set(map(normalize, condition.names))

    def matching_facts(who: str) -> list[Fact]:
        stored = facts.stored_facts(who, condition.what)
        return [fact for fact in stored if ANY in condition.names or normalize(fact.name) in names]

    def grounds(who: str) -> tuple[Fact, ...]:
        if who in sure:  # show the facts that prove it
            return tuple(fact for fact in matching_facts(who) if fact.value.low)
        if condition.what == "class":  # show the class that they have instead
            return facts.stored_facts(who, "class")
        return tuple(matching_facts(who))

    on_record = facts.recorded.get(condition.what, {}).keys() & everybody
    matching = [fact for who in on_record for fact in matching_facts(who)]
    sure = {fact.who for fact in matching if fact.value.low}
    possible = {fact.who for fact in matching if fact.value.high}
    return Truth(sure, possible, grounds)


def _who_held_award(facts: Facts, condition: Held, everybody: AbstractSet[str]) -> Truth:
    """Return who had an award often enough in the years before this one, such as twice in the last three.

    Each earlier award is a fact `earlier`, whose value is its year. If a linked year has not decided the award yet,
    the fact is `earlier_open`, and makes the condition only possible.
    """
    first_day = facts.standings.covenant.year.first
    assert first_day is not None  # loading refuses this condition without dates (E889)
    years = set(range(first_day.year - condition.years, first_day.year))
    awards = earlier_awards_meant(facts.policy, condition.award)
    needed = condition.years if condition.every else condition.times
    sure = set()
    possible = set()
    grounds = {}
    on_record = {*facts.recorded.get("earlier", {}), *facts.recorded.get("earlier_open", {})}
    for who in on_record & everybody:
        in_any_year = tuple(
            fact for fact in facts.stored_facts(who, "earlier") if fact.name in awards
        )
        recent = tuple(fact for fact in in_any_year if fact.value.low in years)
        undecided = tuple(
            fact
            for fact in facts.stored_facts(who, "earlier_open")
            if fact.name in awards and fact.value.low in years
        )
        # Years are counted, not facts, so that an award that is on record twice counts once.
        if len({fact.value.low for fact in recent}) >= needed:
            sure.add(who)
        if len({fact.value.low for fact in recent + undecided}) >= needed:
            possible.add(who)
        # Somebody who falls short is also shown the awards that lie outside those years.
        grounds[who] = recent if who in sure else in_any_year + undecided
    return Truth(sure, possible, lambda who: grounds.get(who, ()))


def expand_named_conditions(policy: Policy, reference: Marked) -> Condition:
    """Return the definition of the named conditions (`holds`) or the vetoes that *reference* names.

    A name that the policy does not define is a veto line of the covenant, and is tested by the fact `struck`.
    """
    rules = policy.conditions if reference.what == "holds" else policy.vetoes
    definitions: dict[str, Condition] = {rule.id: AllOf(rule.when) for rule in rules}
    # `any` is every veto line of the covenant, and everything that the policy defines.
    names = (ANY, *definitions) if ANY in reference.names else reference.names
    return AnyOf(tuple(definitions.get(name, Marked("struck", (name,))) for name in names))


def veto_condition(policy: Policy, veto: Marked, *, people: bool) -> Condition:
    """Return the condition under which a *veto* strikes a unit, or a person."""
    condition = expand_named_conditions(policy, veto)
    # What a veto says about units must strike no person. Old records applied the whole veto to people.
    if people and not undone("conditions-on-people"):
        condition = personal_veto(policy, condition)
    # Nor may it strike a unit for a node from which that is exempt. Old records made no such exception.
    if undone("standard-that-applies"):
        return condition
    return without_exempt_nodes(policy, condition)


VETOED = Marked("veto", (ANY,))
DECIDED = Marked("decided", (ANY,))


def class_veto(policy: Policy) -> Condition:
    """Return the condition that a veto decides a unit's class, which it may lower and never raise.

    Under `vetoed: good`, a vetoed unit that has earned no more than Good keeps its own class.
    """
    ids = [rule.id for rule in policy.classes]
    has_lower_class = policy.vetoed in ids[:-1]
    if not has_lower_class or undone("merit-decides-awards"):
        return VETOED
    position = ids.index(policy.vetoed or "")
    earns_no_more = []
    for number, rule in enumerate(policy.classes):
        has_higher_points = [Measured("points", each.points) for each in policy.classes[:number]]
        starts_here = AllOf((Measured("points", rule.points), Not(AnyOf(has_higher_points))))
        earns_no_more.append(AllOf((starts_here, _earns_at_most(policy, number, position))))
    return AllOf((VETOED, Not(AnyOf(earns_no_more))))


def _earns_at_most(policy: Policy, start: int, position: int) -> Condition:
    """Return the condition that a unit, considered for the class at *start*, gets none above *position*."""
    always, never = AllOf(()), AnyOf(())
    rule = policy.classes[start]
    if start >= position:
        return always
    misses_conditions = Not(AllOf(rule.asks))
    if rule.otherwise == NEXT:
        return AllOf((misses_conditions, _earns_at_most(policy, start + 1, position)))
    # A class that `otherwise` names is given outright.
    lands_above = any(each.id == rule.otherwise for each in policy.classes[:position])
    return never if lands_above else misses_conditions


def entry_condition(policy: Policy, rule: ClassRule) -> Condition:
    """Return the condition for being considered for a class: by points, by a decision, or by moving down to it."""
    moved_down = Marked("fallen", (rule.id,))
    return AnyOf((direct_entry_condition(policy, rule), moved_down))


def direct_entry_condition(policy: Policy, rule: ClassRule) -> Condition:
    """Return the condition that a unit's points, or a decision, lead to a class."""
    higher_classes = policy.classes[: policy.classes.index(rule)]
    has_higher_points = (Measured("points", higher.points) for higher in higher_classes)
    # Points lead to this class only if the unit may have a class, is not vetoed, and has no higher class's points.
    excluded = AnyOf((Marked("unclassified", (ANY,)), class_veto(policy), *has_higher_points))
    directly: Condition = AllOf((Measured("points", rule.points), Not(excluded)))
    if policy.year.decided:  # where a meeting decided a unit's class, its points do not count
        directly = AnyOf((AllOf((directly, Not(DECIDED))), Marked("decided", (rule.id,))))
    return directly


def candidate_condition(policy: Policy, rule: ClassRule | AwardRule) -> Condition:
    """Return the whole condition that a candidate for a class or an award must meet, apart from its quota."""
    if isinstance(rule, ClassRule):
        conditions = rule.asks  # those besides its points
        if policy.year.decided:  # a meeting's decision on a unit's class overrides them
            conditions = (AnyOf((DECIDED, AllOf(conditions))),)
        return AllOf((entry_condition(policy, rule), *conditions))
    proposed = (Marked("proposed", (rule.id,)),) if rule.to_people else ()
    return AllOf((*proposed, *award_conditions(rule)))


def award_conditions(award: AwardRule) -> tuple[Condition, ...]:
    """Return all that an award asks of a candidate, apart from its quota and from being proposed."""
    barred = Marked("barred", (ALL, award.id))  # from all awards or this one, as by a withdrawal
    return (Not(barred), Not(VETOED), *award.when)
