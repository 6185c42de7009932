"""Concluding: classes and awards in their order, each by its conditions and then by its quota."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from html import escape
from typing import Any

from attrs import evolve, frozen

from covenant_rules.awards.durable import agree
from covenant_rules.awards.evaluate import (
    VALUES,
    VETOED,
    State,
    considered,
    evaluate,
    meaning,
    required,
)
from covenant_rules.awards.facts import NO, Fact, Facts
from covenant_rules.awards.quotas import Placed, Quotas
from covenant_rules.awards.reasons import ShareFound, Verdict, check_shares, verdict
from covenant_rules.awards.words import said
from covenant_rules.scoring.standing import Standings
from covenant_rules.sheet.conditions import ANY, Condition, Marked, inside
from covenant_rules.sheet.policy import NEXT, AwardRule, ClassRule, Policy
from covenant_rules.text.arguments import expect
from covenant_rules.text.language import environment_language


@frozen
class Award:
    """An award, an office or a class that somebody gets, and the facts that it rests on."""

    name: str
    unit: str
    because: tuple[Fact, ...]


@frozen
class Conflict:
    """More are registered for an award than its quota has places; at most *places* can have it."""

    award: str
    registered: tuple[str, ...]
    places: int


@frozen
class Conclusions:
    """What follows for a bloc-year: every decision about every unit and person, with its reasons.

    Attributes:
        verdicts: in the order of the decisions, then of the standings.
    """

    policy: Policy
    standings: Standings
    verdicts: tuple[Verdict, ...]
    conflicts: tuple[Conflict, ...] = ()
    shares: tuple[ShareFound, ...] = ()

    def __repr__(self) -> str:
        """Return how many awards are given, and how many decisions there are."""
        return f"Conclusions({len(self.awards)} awards, {len(self.verdicts)} decisions)"

    def to_dict(self) -> dict[str, Any]:
        """Return the document that `covenant-rules awards --format json` prints, as plain data."""
        from covenant_rules.output.data.standings import conclusions_data  # noqa: PLC0415  (only where it is asked for)

        return conclusions_data(self)

    def _repr_html_(self) -> str:
        """Return all conclusions as a notebook shows them, in the language of the environment."""
        from covenant_rules.output.wording.awards import lines  # noqa: PLC0415

        language = environment_language()
        told = escape("\n".join(lines(self, language)))
        return f'<pre class="conclusions" lang="{language}">{told}</pre>'

    @property
    def awards(self) -> tuple[Award, ...]:
        """The awards and offices that are given."""
        return tuple(
            Award(one.name, one.who, one.facts) for one in self.verdicts
            if one.sort == "award" and one.state is State.GIVEN
        )  # fmt: skip

    @property
    def classes(self) -> Mapping[str, str | None]:
        """The class of every unit; None where it has none, or where it is not decided."""
        found: dict[str, str | None] = {result.card.unit: None for result in self.standings}
        found |= {
            one.who: one.name for one in self.verdicts
            if one.sort == "class" and one.state is State.GIVEN
        }  # fmt: skip
        return found

    def of(self, who: str) -> tuple[str, ...]:
        """Return the ids of the awards and offices that *who* gets."""
        return tuple(award.name for award in self.awards if award.unit == who)

    def verdict(self, name: str, who: str) -> Verdict:
        """Return what was decided on the award or class *name* for *who*.

        Raises:
            KeyError: nothing was decided of that kind.
        """
        return {(one.name, one.who): one for one in self.verdicts}[name, who]


def conclude(standings: Standings, policy: Policy | None = None) -> Conclusions:
    """Return what follows from *standings* under *policy*, by default the policy of the bloc.

    What is not known yet leaves decisions open. Where the extra `durable` is installed, durable-rules names
    the candidates too.

    Raises:
        InferenceError: durable-rules names others, so nothing is concluded.
    """
    expect(standings, Standings, "standings")
    chosen = policy or standings.bloc.awards
    if chosen is None:
        return Conclusions(Policy(standings.covenant.id, rounded=True), standings, ())
    facts = Facts.of(chosen, standings)
    quotas = Quotas(facts, _uncut(facts))
    rules, placed = in_order(chosen), dict[tuple[Decided, str], Placed]()
    for rule in rules:
        for one in _decide(facts, rule, quotas):
            placed[(rule.sort, rule.id), one.who] = one
    found = [
        verdict(facts, rule, who, placed.get(((rule.sort, rule.id), who)))
        for rule in rules
        for who in _subjects(facts, rule)
        if facts.units[who] == who or who in (chosen.year.proposed or {}).get(rule.id, ())
    ]
    verdicts, shares = check_shares(chosen, found)
    return Conclusions(chosen, standings, verdicts, tuple(_conflicts(quotas)), shares)


def _uncut(facts: Facts) -> Facts:
    """Return the facts as they would be if no class had a quota, where some quota counts them."""
    policy = facts.policy
    quotas = [one.quota for one in policy.decisions if one.quota is not None]
    if not any(one.of is not None and one.of.kind == "class" for one in quotas):
        return facts
    classes = tuple(evolve(one, quota=None) for one in policy.classes)
    uncut = Facts.of(evolve(policy, classes=classes), facts.standings)
    for rule in in_order(uncut.policy):
        if isinstance(rule, ClassRule):
            _decide(uncut, rule, Quotas(uncut, uncut))
    return uncut


Decided = tuple[str, str]
"""`class` or `award`, and its id."""


def in_order(policy: Policy) -> tuple[ClassRule | AwardRule, ...]:
    """Return classes and awards so that each comes after those that it looks at.

    The loader refused circles (E872); of a policy made by hand the first of a circle goes first.
    """
    left = {(rule.sort, rule.id): rule for rule in policy.decisions}
    needs = {key: _needs(policy, rule) - {key} for key, rule in left.items()}
    done = []
    while left:
        ready = next((key for key in left if not needs[key] & left.keys()), next(iter(left)))
        done.append(left.pop(ready))
    return tuple(done)


def _needs(policy: Policy, rule: ClassRule | AwardRule) -> set[Decided]:
    """Return the classes and awards that are decided before this one."""
    found = set(_asked(policy, (required(policy, rule),)))
    if isinstance(rule, ClassRule):
        return found | {("class", one.id) for one in policy.classes[: policy.classes.index(rule)]}
    if rule.quota is not None:
        base = rule.quota.of
        if base is not None and base.kind in ("class", "award"):
            found |= {(base.kind, name) for name in base.names}
        found |= {("class", name) for name in rule.quota.by_class}
    donors = (one.id for one in policy.awards if one.quota and one.quota.unused == rule.id)
    return found | {("award", name) for name in donors}


def _asked(policy: Policy, when: Iterable[Condition]) -> Iterator[Decided]:
    for one in (part for condition in when for part in inside(condition)):
        match one:
            case Marked("class" | "award" as what, names):
                every = [award.id for award in policy.awards] if ANY in names else names
                yield from ((what, name) for name in every)
            case Marked("holds" | "veto"):
                yield from _asked(policy, [meaning(policy, one)])


def _subjects(facts: Facts, rule: ClassRule | AwardRule) -> list[str]:
    """Return whom a class or an award is about: all units, or all people."""
    people = isinstance(rule, AwardRule) and rule.to_people
    return [who for who, unit in facts.units.items() if (who != unit) == people]


def _decide(facts: Facts, rule: ClassRule | AwardRule, quotas: Quotas) -> tuple[Placed, ...]:
    """Decide a class or an award, and put what was decided on record for those that look at it."""
    award = "" if isinstance(rule, ClassRule) else rule.id
    asked = required(facts.policy, rule)
    states = {who: evaluate(facts, asked, who, award).state for who in _subjects(facts, rule)}
    agree(facts, rule, asked, states)
    placed = quotas.place(rule, states)
    now = {one.who: one.state for one in placed}
    found = [_result(facts, rule.sort, rule.id, who, state) for who, state in now.items()]
    if isinstance(rule, ClassRule):
        found += _moved(facts, rule, now)
    facts.add(one for one in found if one.value != NO)
    return placed


def _moved(facts: Facts, rule: ClassRule, now: Mapping[str, State]) -> Iterator[Fact]:
    """Yield who falls from one class to another, and whom a veto puts into this one."""
    policy, entering = facts.policy, considered(facts.policy, rule)
    below = policy.below(rule)
    for who in _subjects(facts, rule):
        entered, placed = evaluate(facts, entering, who).state, now.get(who, State.REFUSED)
        if below is not None and placed is not State.GIVEN:
            what = "fallen" if rule.otherwise == NEXT else "class"
            state = State.OPEN if placed is State.OPEN and entered is State.GIVEN else entered
            yield _result(facts, what, below, who, state)
        if policy.vetoed == rule.id:
            yield _result(facts, "class", rule.id, who, evaluate(facts, VETOED, who).state)


def _result(facts: Facts, what: str, name: str, who: str, state: State) -> Fact:
    """Return that a class or an award was decided."""
    return Fact(who, what, name, VALUES[state], said(f"has_{what}", facts.policy.title(name)))


def _conflicts(quotas: Quotas) -> Iterator[Conflict]:
    """Yield the awards for which more are registered than there are places."""
    policy = quotas.facts.policy
    for one in policy.awards:
        registered = (policy.year.registered or {}).get(one.id, ())
        if one.quota is None or one.to_people or not registered or one.quota.within is not None:
            continue
        most = quotas.most(one)
        if most is not None and len(registered) > most:
            yield Conflict(one.id, registered, most)
