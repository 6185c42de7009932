"""The verdict on each unit or person for a class or an award, with its reasons.

`Reason(phrase, state, facts, remedy)` is one requirement: its words, whether it is met (`GIVEN`), missed (`REFUSED`)
or still `OPEN`, the facts behind that, and what would change it.

A *share rule* demands that enough of the people awarded are not leaders, and may *cut* leaders to reach that.
The *truth* of a condition holds the entrants who are `sure` to meet it, and the `possible` ones.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextvars import Context
from functools import partial

from attrs import evolve, field, frozen

from covenant_rules._common.deferred import DeferredField, defer_field
from covenant_rules._common.reprs import brief_repr
from covenant_rules._common.semantics import undone
from covenant_rules._engine.awards.evaluate import (
    VETOED,
    Evaluator,
    State,
    class_veto,
    entry_condition,
)
from covenant_rules._engine.awards.facts import Fact
from covenant_rules._engine.awards.phrases import Fragment, phrase, plain_text
from covenant_rules._engine.awards.words import condition_phrase
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.model.conditions import Condition, Marked, Measured
from covenant_rules._engine.model.policy import (
    ALL,
    AwardRule,
    ClassRule,
    Missed,
    Order,
    Policy,
    ShareRule,
)
lazy from covenant_rules._common.language import Text
lazy from covenant_rules._engine.awards.selection import Placed

POINTS_ABOVE = phrase("points_above")  # "the total belongs to a higher class"


def _optional_text(fragment: Fragment | None) -> Text | None:
    return None if fragment is None else plain_text(fragment)


@frozen
class Reason:
    """One requirement of a class or award: whether it is met, the facts behind that, and what would change it."""

    phrase: Fragment = field(eq=plain_text)
    state: State
    facts: tuple[Fact, ...] = ()
    remedy: Fragment | None = field(default=None, eq=_optional_text)

    @property
    def says(self) -> Text:
        """What is asked for, in words."""
        return plain_text(self.phrase)

    @property
    def change(self) -> Text | None:
        """What would change it, in words."""
        return _optional_text(self.remedy)


@frozen
class Verdict(DeferredField):
    """What was decided about one unit or person, with every reason.

    *sort* is `class` or `award`. Reasons of an award that is given are all met; one that is refused has
    its blockers among them, and one that is open what is not known yet.
    """

    sort: str
    name: str
    who: str
    state: State
    reasons: tuple[Reason, ...]
    source: str | None = None

    __repr__ = brief_repr

    @property
    def facts(self) -> tuple[Fact, ...]:
        """The facts that it rests on, each once."""
        return tuple(dict.fromkeys(fact for reason in self.reasons for fact in reason.facts))

    @property
    def blockers(self) -> tuple[Reason, ...]:
        """The reasons that are not met."""
        return tuple(reason for reason in self.reasons if reason.state is State.REFUSED)


@frozen
class Decision:
    """The outcome of one class or award, from which each unit's verdict and reasons are made.

    Attributes:
        placed: what the quota made of each candidate.
        context: the one in which it was decided, which holds the semantics of a replayed record.
    """

    evaluator: Evaluator
    rule: ClassRule | AwardRule
    placed: Mapping[str, Placed]
    context: Context

    def verdicts(self) -> Iterator[Verdict]:
        """Yield the verdict on every unit, or on every person who is proposed."""
        rule = self.rule
        facts = self.evaluator.facts
        entrants = facts.entrants(people=self._to_people)
        if self._to_people:
            proposed = set((facts.policy.year.proposed or {}).get(rule.id, ()))
            entrants = [who for who in entrants if who in proposed]
        states = {who: placed.state for who, placed in self.placed.items()}
        if isinstance(rule, ClassRule):
            # A class has more members than its quota placed: a veto, or missing a higher class, may put a unit here.
            members = self.evaluator.truth(Marked("class", (rule.id,)))
            states = {who: members.state(who) for who in members.possible}
        source = rule.source or facts.policy.source
        explain = self._reasons
        for who in entrants:
            state = states.get(who, State.REFUSED)  # whoever is no candidate is refused
            verdict = Verdict(rule.sort, rule.id, who, state, reasons=(), source=source)
            # Wording the reasons costs far more than deciding, so it is put off until they are first read.
            defer_field(verdict, "reasons", partial(explain, who, state))
            yield verdict

    @property
    def _to_people(self) -> bool:
        return isinstance(self.rule, AwardRule) and self.rule.to_people

    def _reasons(self, who: str, state: State) -> tuple[Reason, ...]:
        """Compute the reasons of a verdict, in the context in which it was decided."""
        run = self.context.copy().run
        if isinstance(self.rule, ClassRule):
            return run(tuple, self._class_reasons(self.rule, who, state))
        return run(tuple, self._award_reasons(self.rule, who))

    def _class_reasons(self, rule: ClassRule, who: str, state: State) -> Iterator[Reason]:
        """Yield the reasons why a unit has a class, misses it, or is still undecided, as *state* says.

        Usually these are its total, the class's other conditions, and the quota. They do not apply where a meeting
        decided the unit's class, or where the unit comes down into this one without being considered for it.
        """
        facts = self.evaluator.facts
        if decisions := facts.stored_facts(who, "decided"):
            # A meeting decided the unit's class, so only that and the quota count.
            decision = decisions[0]
            # The decision supports this class if it made the unit a candidate, or the unit may end up here.
            leads_here = who in self.placed or state is not State.REFUSED
            remedy = None if leads_here else phrase("stands")  # "nothing, while this stands"
            yield Reason(decision.phrase, State.GIVEN if leads_here else state, (decision,), remedy)
            if state is State.OPEN and who not in self.placed:
                # The decided class is still open, and puts those who miss its quota into this one.
                yield Reason(phrase("moved_down"), State.OPEN)
            yield from self._quota_reason(who)
            return
        # The class for vetoed units may still be open for one, while it may get no class at all.
        lowered = self.evaluator.truth(class_veto(facts.policy))
        is_due_to_veto = (
            state is State.OPEN and facts.policy.vetoed == rule.id and who in lowered.sure
        )
        # A unit whose class the veto does not lower is told of it only under the best class.
        if who in lowered.possible or (rule is facts.policy.classes[0] and state is State.REFUSED):
            yield from self._veto_reason(who, has_class=state is State.GIVEN or is_due_to_veto)
        yield from _bar_reasons(facts.stored_facts(who, "unclassified"))

        total_facts = facts.measured(Measured("points", rule.points), award="", who=who)
        # A unit is considered for the class if its total leads to it, or if it moves down from a higher class.
        considered = self.evaluator.truth(entry_condition(facts.policy, rule)).state(who)
        if is_due_to_veto or (state is State.GIVEN and considered is State.REFUSED):
            # A veto or a missed higher class put it here, whatever its total and this class's conditions say.
            yield Reason(phrase("put_down"), State.GIVEN, total_facts)
            return
        if state is State.OPEN and considered is State.REFUSED:
            # A veto or a higher class is still open, and may put the unit into this class.
            may_be_vetoed = who in lowered.possible
            key = "put_down" if may_be_vetoed and facts.policy.vetoed == rule.id else "moved_down"
            yield Reason(phrase(key), State.OPEN, total_facts)
            return
        yield self._points_reason(rule, who, considered, total_facts)
        if considered is not State.REFUSED:
            # The other conditions and the quota matter only for a unit that is, or may be, considered.
            yield from (self._condition_reason(condition, who, award="") for condition in rule.asks)
            yield from self._quota_reason(who)

    def _points_reason(
        self, rule: ClassRule, who: str, considered: State, total_facts: tuple[Fact, ...]
    ) -> Reason:
        """Return the reason that tells how a unit's total stands to a class.

        There are three cases: the unit comes down from a higher class that it missed, its total belongs to a higher
        class, or the total is simply held against this class's limits. *considered* is `GIVEN` if the unit is
        examined for this class, `REFUSED` if it is not, and else `OPEN`. It is mostly the state of the reason too.
        """
        truth = self.evaluator.truth
        facts = self.evaluator.facts
        total_in_range = Measured("points", rule.points)
        in_range = truth(total_in_range).state(who)
        # The fact `fallen` is recorded for those whom a higher class passes on to this one.
        moved_down = truth(Marked("fallen", (rule.id,)))
        can_only_come_from_above = who in moved_down.possible and in_range is State.REFUSED
        if who in moved_down.sure or can_only_come_from_above:
            # "has the points of a higher class and missed it, so is considered for this one"
            return Reason(phrase("moved_down"), considered, total_facts)
        higher_classes = facts.policy.classes[: facts.policy.classes.index(rule)]
        if any(who in truth(Measured("points", higher.points)).sure for higher in higher_classes):
            return Reason(POINTS_ABOVE, considered, total_facts)
        # Usually the total decides whether the unit is considered. But a veto or a bar keeps it out whatever its total
        # is, and has a reason of its own, so then this reason judges the total alone.
        is_vetoed = who in truth(class_veto(facts.policy)).possible
        is_barred = is_vetoed or facts.stored_facts(who, "unclassified")
        state = in_range if is_barred else considered
        requirement = condition_phrase(facts.policy, total_in_range)
        remedy = None if state is State.GIVEN else requirement
        return Reason(requirement, state, total_facts, remedy)

    def _award_reasons(self, rule: AwardRule, who: str) -> Iterator[Reason]:
        """Yield the reasons for an award: vetoes and bars, the proposal, conditions, a meeting's choice, the quota."""
        facts = self.evaluator.facts
        yield from self._veto_reason(who, has_class=False)
        bars = facts.stored_facts(who, "barred")
        yield from _bar_reasons([bar for bar in bars if bar.name in (ALL, rule.id)])
        if rule.to_people:
            proposed = (
                fact for fact in facts.stored_facts(who, "proposed") if fact.name == rule.id
            )
            yield Reason(phrase("was_proposed"), State.GIVEN, tuple(proposed))
        yield from (self._condition_reason(condition, who, rule.id) for condition in rule.when)
        # A meeting's choice is named only if it led to a place.
        if who in self.placed and self.placed[who].state is State.GIVEN:
            for choice in facts.decisions_for(who, rule):
                yield Reason(choice.phrase, State.GIVEN, (choice,))
        yield from self._quota_reason(who)

    def _veto_reason(self, who: str, *, has_class: bool) -> Iterator[Reason]:
        """Yield a reason if *who* is or may be vetoed; with *has_class*, the veto is why they are in this class."""
        vetoed = self.evaluator.truth(VETOED, people=self._to_people)
        if who not in vetoed.possible:
            return
        if has_class:
            yield Reason(phrase("vetoed"), State.GIVEN, vetoed.grounds(who))
            return
        requirement = phrase("not_vetoed")
        state = State.REFUSED if who in vetoed.sure else State.OPEN
        yield Reason(requirement, state, vetoed.grounds(who), remedy=requirement)

    def _condition_reason(self, condition: Condition, who: str, award: str) -> Reason:
        truth = self.evaluator.truth(condition, award, people=self._to_people)
        requirement = condition_phrase(self.evaluator.facts.policy, condition)
        remedy = None if who in truth.sure else phrase("needed", requirement)
        return Reason(requirement, truth.state(who), truth.grounds(who), remedy)

    def _quota_reason(self, who: str) -> Iterator[Reason]:
        """Yield what the quota made of a candidate, such as "within the quota of 2"; nothing for anybody else."""
        placed = self.placed.get(who)
        if placed is None:
            return
        explanation, remedy = placed.explain()
        if placed.state is State.GIVEN:
            yield Reason(explanation, placed.state)
            return
        if explanation.key == "awards.full" and self._to_people:
            # "The quota is used up" has other words for people in Vietnamese.
            explanation = phrase("full_people", *explanation.values)
        # Whoever has no sure place is also shown their own rank, total or votes, and what would get them one.
        yield Reason(explanation, placed.state, self._order_facts(who), remedy)

    def _order_facts(self, who: str) -> tuple[Fact, ...]:
        """Return the rank, total or votes by which the quota puts *who* in order."""
        quota = self.rule.quota
        facts = self.evaluator.facts
        if quota is None or quota.order is Order.LISTED:  # no number decides the order
            return ()
        if quota.order is Order.VOTES:
            ballot_results = facts.stored_facts(who, "passed")  # each reads like "6 of 9 votes"
            return tuple(result for result in ballot_results if result.name == quota.ballot)
        # `measured` gives the number that a condition tests, so ask it about "any rank" or "any points".
        any_rank_or_points = Measured(str(quota.order), Band())
        unit = facts.units[who]  # a person goes by the number of their unit
        return facts.measured(any_rank_or_points, award="", who=unit)


def _bar_reasons(bars: Sequence[Fact]) -> Iterator[Reason]:
    """Yield a reason for each fact that bars somebody, such as a withdrawal, or that still may."""
    for bar in bars:
        state = State.REFUSED if bar.value.low else State.OPEN
        yield Reason(bar.phrase, state, (bar,), phrase("stands"))


@frozen
class ShareFound:
    """The share of non-leaders among the people awarded, *part* of *whole*, and whether it meets its rule."""

    rule: ShareRule
    part: int
    whole: int
    state: State


def check_shares(
    policy: Policy, verdicts: Sequence[Verdict]
) -> tuple[tuple[Verdict, ...], tuple[ShareFound, ...]]:
    """Check the required shares of non-leaders; return the verdicts, after any cut of leaders, and the shares."""
    verdicts = tuple(verdicts)
    shares = []
    leaders: set[str] = {person.person for person in policy.year.people if person.leader}
    for rule in policy.shares:
        if rule.missed is Missed.CUT:
            cut = _leaders_to_cut(rule, _counted_verdicts(policy, verdicts), leaders)
            verdicts = tuple(_after_cut(rule, verdict, cut) for verdict in verdicts)
        if undone("share-goes-by-people"):  # old records counted a share before later cuts
            shares.append(_share(rule, verdicts, leaders))
    if not undone("share-goes-by-people"):
        shares = [
            _share(rule, _counted_verdicts(policy, verdicts), leaders) for rule in policy.shares
        ]
    return verdicts, tuple(shares)


def _counted_verdicts(policy: Policy, verdicts: Sequence[Verdict]) -> Sequence[Verdict]:
    """Return the verdicts on people, in the order of the list `people`."""
    if undone("share-goes-by-people"):  # old records went award by award, and counted units too
        return verdicts
    positions: dict[str, int] = {
        person.person: position for position, person in enumerate(policy.year.people)
    }
    on_people = (verdict for verdict in verdicts if verdict.who in positions)
    return sorted(on_people, key=lambda verdict: positions[verdict.who])


def _people_in_state(rule: ShareRule, verdicts: Sequence[Verdict], state: State) -> list[str]:
    """Return the person of each verdict in *state* on an award that *rule* covers."""
    return [
        verdict.who for verdict in verdicts if verdict.name in rule.of and verdict.state is state
    ]


def _share(rule: ShareRule, verdicts: Sequence[Verdict], leaders: set[str]) -> ShareFound:
    """Return the share of non-leaders among the people awarded; each person counts once."""
    awarded = set(_people_in_state(rule, verdicts, State.GIVEN))
    undecided = set(_people_in_state(rule, verdicts, State.OPEN)) - awarded
    part = len(awarded - leaders)
    whole = len(awarded)
    # At worst only the undecided leaders are awarded too, and at best only the undecided others.
    more_leaders = len(undecided & leaders)
    more_others = len(undecided - leaders)
    if rule.non_leaders.met(part, whole + more_leaders):
        state = State.GIVEN
    elif rule.non_leaders.met(part + more_others, whole + more_others):
        state = State.OPEN
    else:
        state = State.REFUSED
    return ShareFound(rule, part, whole, state)


def _leaders_to_cut(
    rule: ShareRule, verdicts: Sequence[Verdict], leaders: set[str]
) -> dict[str, State]:
    """Return the leaders who lose their award (`REFUSED`), or may (`OPEN`), so that enough are non-leaders.

    The last leaders lose first: the n-th stays if the non-leaders keep their share beside n leaders.
    """
    awarded = _people_in_state(rule, verdicts, State.GIVEN)
    undecided = set(_people_in_state(rule, verdicts, State.OPEN))
    # The non-leaders who are sure of an award, and those who would have one if all open awards were given.
    fewest_others = len(set(awarded) - leaders)
    most_others = len({*awarded, *undecided} - leaders)
    # The awarded leaders queue in the order of the verdicts. One with several awards stands where the last one does.
    last_first = dict.fromkeys(reversed(awarded))
    queue = [who for who in reversed(last_first) if who in leaders]
    if undone("share-cut-stays-open"):  # old records left no leader undecided
        return {
            who: State.REFUSED
            for position, who in enumerate(queue, start=1)
            if not rule.non_leaders.met(most_others, most_others + position)
        }

    # Take the queue A, B, where A is also up for an undecided award, and so is a leader C. At best B is first, since
    # that award sends A to the end. At worst A and C both count as new leaders ahead of B, who is then fourth.
    undecided_leaders = len(undecided & leaders)
    undecided_in_queue = len(undecided.intersection(queue))
    states = {}
    for position, who in enumerate(queue, start=1):
        best_position = max(1, position - undecided_in_queue)
        own_position = len(queue) if who in undecided else position
        worst_position = own_position + undecided_leaders
        if not rule.non_leaders.met(most_others, most_others + best_position):
            states[who] = State.REFUSED
        elif not rule.non_leaders.met(fewest_others, fewest_others + worst_position):
            states[who] = State.OPEN
    return states


def _after_cut(rule: ShareRule, verdict: Verdict, cut: Mapping[str, State]) -> Verdict:
    """Return *verdict*, refused or reopened with one more reason if it gives an award to a leader in *cut*."""
    state = cut.get(verdict.who)
    if state is None or verdict.name not in rule.of or verdict.state is not State.GIVEN:
        return verdict
    explanation = phrase("gives_way" if state is State.REFUSED else "may_give_way", rule.title)
    reason = Reason(explanation, state, remedy=explanation)
    return evolve(verdict, state=state, reasons=(*verdict.reasons, reason))
