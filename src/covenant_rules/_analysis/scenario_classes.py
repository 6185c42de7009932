"""The class that a scenario's total gives a unit, where nothing but the total can decide it.

Awards are not decided in each scenario. So a class is named only if no quota, floor, condition, veto or decision could
change it. A fact such as a violation is the same in all scenarios, and is looked up once.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from collections.abc import Set as AbstractSet

from covenant_rules._analysis.assumptions import Assumed, Assumption
from covenant_rules._engine.awards.evaluate import VETOED, Evaluator, expand_named_conditions
from covenant_rules._engine.awards.facts import Facts
from covenant_rules._engine.compiled.covenant import Effect
from covenant_rules._engine.compiled.switches import Role, split_variable_name
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.formula.tree import Node, symbols
from covenant_rules._engine.model.conditions import (
    ANY,
    AllOf,
    AnyOf,
    Condition,
    Marked,
    Measured,
    Not,
    OfUnit,
)
from covenant_rules._engine.model.policy import Policy
from covenant_rules._engine.scoring.scorecard import Scorecard
from covenant_rules._engine.scoring.standing import Standings


class ScenarioClasses:
    """Names the classes of a year's units under some *assumptions*."""

    def __init__(
        self, policy: Policy, standings: Standings, assumptions: Sequence[Assumption]
    ) -> None:
        self._policy = policy
        self._standings = standings
        self._assumptions = assumptions
        self._evaluator = Evaluator(Facts.of(policy, standings))
        self._units = frozenset(result.unit for result in standings)
        self._keepers = dict(self._keepers_by_class())

    def of(self, card: Scorecard) -> str | None:
        """Return the class for the total of *card*, or None if the unit may get another."""
        points = card.total if self._policy.rounded else card.unrounded
        class_id = self._class_by_points(points)
        return class_id if class_id and card.unit in self._keepers[class_id] else None

    def _class_by_points(self, points: Interval) -> str | None:
        """Return the first class whose band holds the points, None while they may be in several."""
        for rule in self._policy.classes:  # the best first
            if rule.points.meets(points):
                is_certain = rule.points.covers(Band(points.low, points.high))
                return rule.id if is_certain else None
        return None

    def _keepers_by_class(self) -> Iterator[tuple[str, AbstractSet[str]]]:
        """Yield each class with the units that surely get it whenever they have its points."""
        policy = self._policy
        cases = (AllOf(case.when) for case in policy.unclassified)
        classified = self._always(Not(AnyOf((Marked("unclassified", (ANY,)), *cases))))
        unvetoed = self._always(Not(VETOED))
        veto_lowers_class = True
        for rule in policy.classes:
            if rule.id == policy.vetoed:  # a veto leaves this class and the lower ones alone
                veto_lowers_class = False
            keepers = classified & self._always(AllOf(rule.asks))
            if veto_lowers_class:
                keepers &= unvetoed
            moved = {
                each.unit for each in policy.year.decided if each.class_ not in (None, rule.id)
            }
            yield rule.id, (keepers - moved if rule.quota is None else frozenset())

    def _always(self, condition: Condition, *, holds: bool = True) -> AbstractSet[str]:
        """Return the units for which *condition* holds in every scenario, or without *holds* in none."""
        match condition:
            case Not(inner):
                return self._always(inner, holds=not holds)
            case OfUnit(inner):
                return self._always(inner, holds=holds)
            case Marked("holds" | "veto"):
                return self._always(expand_named_conditions(self._policy, condition), holds=holds)
            case AllOf(operands) | AnyOf(operands):
                units = [self._always(operand, holds=holds) for operand in operands]
                # `all` fails if one operand does, and `any` fails only if all do.
                needs_all = isinstance(condition, AllOf) == holds
                return self._units.intersection(*units) if needs_all else set().union(*units)
        unmoved = self._units - self._moved_by_scenarios(condition)
        if not unmoved:
            return unmoved
        return unmoved & self._evaluator.truth(condition if holds else Not(condition)).sure

    def _moved_by_scenarios(self, test: Condition) -> AbstractSet[str]:
        """Return the units for which a scenario may change the answer to a single *test*."""
        match test:
            case Measured("measure", _, str(name)):
                computed = self._standings.covenant.computed.get(name.partition("@")[0])
                return self._with_assumed_figures([computed.source.node] if computed else [])
            case Measured("months"):
                return set()
            case Measured() | Marked("class" | "award"):
                return self._units
            case Marked("struck"):
                return {
                    result.unit for result in self._standings if self._may_move_veto(result.card)
                }
        return set()

    def _may_move_veto(self, card: Scorecard) -> bool:
        """Say whether an assumption is about a veto line of a unit, or about what such a line reads."""
        veto_lines = [line for line in card.filled.lines if line.effect is Effect.VETO]
        if not veto_lines:
            return False
        # `only_if` looks at the points of other lines, which any assumption may move.
        if any(line.only_if for line in veto_lines):
            return True
        if card.unit in self._with_assumed_figures(line.formula for line in veto_lines):
            return True
        ids = {line.id for line in veto_lines}
        return any(
            assumption.where in ids
            or (assumption.kind is Assumed.TARGET and assumption.unit in (None, card.unit))
            for assumption in self._assumptions
        )

    def _with_assumed_figures(self, formulas: Iterable[Node]) -> AbstractSet[str]:
        """Return the units with an assumed figure; all units if *formulas* pass it on, as the bloc's mean does."""
        units = {
            assumption.unit
            for assumption in self._assumptions
            if assumption.kind is Assumed.EVIDENCE and assumption.unit
        }
        roles = {split_variable_name(symbol.name)[0] for symbol in symbols(*formulas)}
        return self._units if units and Role.BLOC in roles else units
