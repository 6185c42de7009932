"""A second computation of the candidates for classes and awards, by durable-rules (the extra `durable`).

Each unit or person becomes a flat fact of integers, which say on which side of each limit it lies. The result of
one condition is a field of the next fact. Only that part of durable-rules was measured to be right, so its joins,
its negation and its host, whose timers never end, are not used. No text of a user reaches it.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from fractions import Fraction
from importlib import import_module
from typing import TYPE_CHECKING, Any

from attrs import evolve, field, frozen

from covenant_rules.awards.evaluate import Evaluator, expand_named_conditions, outside, striking
from covenant_rules.awards.subjects import is_unit_level_condition
from covenant_rules.formula.table import Band
from covenant_rules.model.conditions import AllOf, AnyOf, Condition, Marked, Measured, Not, OfUnit
from covenant_rules.model.policy import AwardRule, ClassRule
from covenant_rules.text.diagnostics import InferenceError, diagnostic

if TYPE_CHECKING:
    from covenant_rules.formula.interval import Interval

MODULE = "durable_rules_engine"
MOST = 50  # of the rules that one fact fires at once the engine bears 64
KEPT, BROKEN = 0, -1
Column = Sequence[int]
"""For each unit, or each person, whether something is kept; below zero it is not."""


def installed() -> bool:
    """Say whether durable-rules can be imported."""
    try:
        import_module(MODULE)
    except ImportError:
        return False
    return True


@frozen
class Chain:
    """Evaluates conditions with durable-rules, as a check of `Evaluator`; an undecided condition counts as met."""

    evaluator: Evaluator
    _columns: dict[tuple[Condition, str, bool, bool], Column] = field(factory=dict, init=False)

    def agree(self, rule: ClassRule | AwardRule, asked: Condition) -> None:
        """Check that durable-rules and the evaluator find the same candidates for the condition *asked*.

        Raises:
            InferenceError: the evaluator names others, so nothing may be concluded.
        """
        award = "" if isinstance(rule, ClassRule) else rule.id
        people = isinstance(rule, AwardRule) and rule.to_people
        kept = self.kept(asked, award, people=people, holds=True)
        subjects = self.evaluator.facts.subjects(people=people)
        named = {who for who, by in zip(subjects, kept, strict=True) if by >= KEPT}
        read = self.evaluator.truth(asked, award, people=people).possible
        if named != read:
            durable, direct = (", ".join(sorted(one)) or "—" for one in (named, read))
            told = diagnostic("E869", name=rule.title, durable=durable, direct=direct)
            raise InferenceError(told)

    def kept(self, asked: Condition, award: str, *, people: bool, holds: bool) -> Column:
        """Return a number for each unit or person: at least 0 if *asked* may hold, or without *holds* may fail."""
        key = (asked, award, people, holds)
        if key not in self._columns:
            self._columns[key] = self._infer(asked, award, people=people, holds=holds)
        return self._columns[key]

    def _infer(self, asked: Condition, award: str, *, people: bool, holds: bool) -> Column:
        facts = self.evaluator.facts
        subjects = facts.subjects(people=people)
        if people and is_unit_level_condition(asked):
            asked = OfUnit(asked)
        match asked:
            case Not(inner):
                return self.kept(inner, award, people=people, holds=not holds)
            case OfUnit(inner):
                kept = self.kept(inner, award, people=False, holds=holds)
                by_unit = dict(zip(facts.subjects(people=False), kept, strict=True))
                return [by_unit[facts.units[who]] for who in subjects]
            case Marked("holds"):
                return self.kept(
                    expand_named_conditions(facts.policy, asked), "", people=people, holds=holds
                )
            case Marked("veto"):
                strikes = striking(facts.policy, asked, people=people)
                return self.kept(strikes, "", people=people, holds=holds)
            case AllOf(parts) | AnyOf(parts):
                columns = [self.kept(part, award, people=people, holds=holds) for part in parts]
                return _concluded(columns, len(subjects), every=isinstance(asked, AllOf) is holds)
            case Measured(_, band):
                values = facts.column(asked, award)
                without_number = BROKEN if holds else KEPT  # it is outside all limits
                columns = [
                    [
                        _by(values[who], limit) if who in values else without_number
                        for who in subjects
                    ]
                    for part in ((band,) if holds else outside(band))
                    for limit in (evolve(part, high=None), evolve(part, low=None))
                    if limit.limits
                ]
                return _concluded(columns, len(subjects), every=holds)
        recorded = self.evaluator.truth(asked, award, people=people)
        if holds:
            return [KEPT if who in recorded.possible else BROKEN for who in subjects]
        return [BROKEN if who in recorded.sure else KEPT for who in subjects]


def _concluded(columns: Sequence[Column], count: int, *, every: bool) -> Column:
    """Combine *columns* of conditions in durable-rules, by "and" if *every* is true and else by "or"."""
    if not columns:
        return [KEPT if every else BROKEN] * count
    if len(columns) == 1:
        return columns[0]
    if len(columns) > MOST:
        groups = [columns[n : n + MOST] for n in range(0, len(columns), MOST)]
        return _concluded(
            [_concluded(group, count, every=every) for group in groups], count, every=every
        )
    tests = [{"$gte": {f"f{n}": KEPT}} for n in range(len(columns))]
    rows = list(zip(*columns, strict=True))
    distinct = list(dict.fromkeys(rows))  # subjects that are alike share one fact
    facts = [{f"f{n}": by for n, by in enumerate(row)} for row in distinct]
    fired = _fired([tests] if every else [[test] for test in tests], facts)
    results = {row: KEPT if n in fired else BROKEN for n, row in enumerate(distinct)}
    return [results[row] for row in rows]


def _by(value: Interval, limit: Band) -> int:
    """Return at least 0 if some number in the range *value* meets the one-sided *limit*, and else less."""
    if limit.low is not None:
        upper = value.high
        lower: Fraction | None = limit.low
        closed = limit.with_low
    else:
        upper = limit.high
        lower = value.low
        closed = limit.with_high
    if upper is None or lower is None:
        return KEPT
    gap = upper.numerator * lower.denominator - lower.numerator * upper.denominator
    return (gap > 0) - (gap < 0) - (not closed)


def _fired(rules: Sequence[Sequence[Any]], facts: Sequence[Mapping[str, int]]) -> set[int]:
    """Return the numbers of the *facts* that fire one of *rules*, each a list of tests.

    The C module is driven without its host. An event opens the session, since one in which nothing fired
    cannot be deleted; and whatever fires is fetched at once.
    """
    engine = import_module(MODULE)
    given: dict[str, Any] = {
        f"r{n}": {"$and": [{"kind": 1}, *tests]} for n, tests in enumerate(rules)
    }
    given["open"] = {"$open": 1}
    definition: dict[str, Any] = {name: {"all": [{"m": tests}]} for name, tests in given.items()}
    handle = engine.create_ruleset("awards", json.dumps(definition))
    told = {"id": "0", "sid": "0", "$open": 1}
    _, state = engine.assert_event(handle, json.dumps(told))
    found = _fetched(engine, handle, state)
    try:
        for number, fact in enumerate(facts, start=1):
            told = {"id": str(number), "sid": "0", "kind": 1, **fact}
            _, state = engine.assert_fact(handle, json.dumps(told))
            found |= _fetched(engine, handle, state)
    finally:
        engine.delete_state(handle, "0")
        engine.delete_ruleset(handle)
    return {number - 1 for number in found}


def _fetched(engine: Any, handle: int, state: int) -> set[int]:
    found, started = set(), engine.start_action_for_state(handle, state)
    fired = started[1] if started else None
    while fired:
        ((matched,),) = (one.values() for one in json.loads(fired).values())
        found.add(int(matched["id"]))
        fired = engine.complete_and_start_action(handle, state)
    return found
