"""The ways in which statements end, and how those of two branches are joined in the author's order."""

from __future__ import annotations

import ast
from collections.abc import Callable, Sequence
from typing import Any

from attrs import evolve, frozen

from covenant_rules._engine.formula.structure.evaluation import Scope
from covenant_rules._engine.formula.structure.merging import (
    Item,
    all_hold,
    chosen,
    first_that_holds,
    opposite,
)
from covenant_rules._engine.formula.tree import ONE, ZERO, Node


@frozen(eq=False)
class Exit:
    """A `return`, `break` or `continue`, which is taken if its *test* holds and no earlier exit was.

    Attributes:
        value: what is returned; for the other two kinds, the scope at that point.
    """

    test: Node
    kind: type[ast.stmt]
    value: Any


@frozen(eq=False)
class Flow:
    """The *exits* of some statements, and the *scope* at their end, which is None if that is never reached."""

    exits: Sequence[Exit]
    scope: Scope | None

    def followed_by(self, later: Flow) -> Flow:
        """Return the flow of these statements and *later* ones."""
        return Flow((*self.exits, *later.exits), later.scope)


Side = Callable[[Scope], Flow]


def branched(test: Node, run_then: Side, run_otherwise: Side, scope: Scope) -> Flow:
    """Return the flow of an if-else. A side is not run if the test is known to rule it out."""
    if test in (ONE, ZERO):
        return run_then(scope) if test == ONE else run_otherwise(scope)
    then, otherwise = run_then(scope), run_otherwise(scope)
    for holds, side, other in ((test, then, otherwise), (opposite(test), otherwise, then)):
        kinds = {exit_.kind for exit_ in side.exits}
        if side.scope is None and not kinds:  # a guard, which only raises
            return other
        if side.scope is None and len(kinds) == 1:
            # A side that always returns, say, becomes one exit, so that its inner `if`s stay nested as written.
            kind = kinds.pop()
            value = returned_value(side) if kind is ast.Return else _scope_after(side.exits, scope)
            return Flow((Exit(holds, kind, value), *other.exits), other.scope)
    exits = [evolve(exit_, test=all_hold(test, exit_.test)) for exit_ in then.exits]
    exits += [evolve(exit_, test=all_hold(opposite(test), exit_.test)) for exit_ in otherwise.exits]
    return Flow(exits, _merged(test, then.scope, otherwise.scope, scope))


def returned_value(flow: Flow) -> Any:
    """Return the result of statements that always end in a `return`.

    An `if … elif …` that covers all cases seems here to return None after them, so that last exit is left out.
    """
    cases = [Item(exit_.test, exit_.value) for exit_ in flow.exits]
    if len(cases) > 1 and cases[-1].value is None:
        cases.pop()
    return first_that_holds(cases)


def rejoined(flow: Flow, kind: type[ast.stmt], before: Scope) -> Flow:
    """Return *flow* with its exits of *kind* merged into its final scope; *before* is the scope at its start.

    A `continue` arrives at the end of the loop's body, and a `break` at the end of the loop. Other exits remain,
    but are taken only if no earlier exit of *kind* was.
    """
    joining: list[Exit] = []
    leaving = []
    for exit_ in flow.exits:
        if exit_.kind is kind:
            joining.append(exit_)
        else:
            not_taken = (opposite(earlier.test) for earlier in joining)
            leaving.append(evolve(exit_, test=all_hold(*not_taken, exit_.test)))
    if flow.scope is not None:
        joining.append(Exit(ONE, kind, flow.scope))
    return Flow(leaving, _scope_after(joining, before))


def _scope_after(exits: Sequence[Exit], before: Scope) -> Scope | None:
    """Return the variables where *exits* meet. The last is taken if no other is."""
    scope = None
    for exit_ in reversed(exits):
        scope = _merged(exit_.test, exit_.value, scope, before)
    return scope


def _merged(test: Node, then: Scope | None, otherwise: Scope | None, before: Scope) -> Scope | None:
    """Return the variables after a choice; one that only one side has set keeps that value."""
    if then is None or otherwise is None:
        return otherwise if then is None else then
    merged = otherwise.copy()
    for name, value in then.maps[0].items():
        other_value = otherwise.maps[0].get(name, value)
        merged[name] = chosen(test, value, other_value, before.maps[0].get(name))
    return merged
