"""Tracing a rule once for each path through its branches.

The rule is called on symbols, and Python asks one for its truth at every `if`, `and` or `min`. The trace answers.
If the facts of the path allow both answers, that is a *fork*: it answers yes, and keeps the way to no for a later call.
That later call follows a *script*, the decisions up to and including the no, and then decides anew.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextvars import ContextVar
from enum import Enum

from attrs import define, field, frozen

from covenant_rules._common.diagnostics import Diagnostic, FormulaError, Span, diagnostic
from covenant_rules._engine.formula.facts import Facts
from covenant_rules._engine.formula.places import author_place
from covenant_rules._engine.formula.tracer.levels import Spellings
from covenant_rules._engine.formula.tree import ZERO, Node

MAX_PATHS = 1024
MAX_DECISIONS = 200  # on one path; a loop that ends by a figure reaches it

OUTSIDE_A_TRACE = "P171"
TOO_MANY_PATHS = "P160"
TOO_MANY_DECISIONS = "P161"
NOT_REPEATABLE = "P162"


class IntPaths(Enum):
    """Where `int(x)` takes a path for each value; releases before 0.4.0 did so always."""

    NEVER = "never"
    WHERE_FEW = "where_few"  # as of a condition or a level
    ALWAYS = "always"


@frozen
class Decision:
    """A condition that Python asked about, the answer, and what is known after it.

    Attributes:
        is_fork: whether the other answer was possible too.
    """

    condition: Node
    holds: bool
    facts: Facts
    is_fork: bool


@frozen
class Path:
    """One way through a rule, and what the rule returns at its end.

    Attributes:
        script: all its decisions, with those that had only one possible answer.
    """

    forks: tuple[Decision, ...]
    facts: Facts
    result: Node
    script: Sequence[Decision] = ()


@frozen
class NoneTest:
    """A comparison with None in *function*: of a rule's *parameter*, or without one of None itself."""

    parameter: str | None
    function: str
    place: Span | None


class _Stop(BaseException):
    """Ends a call past the rule's own `except Exception`."""


@define
class Trace:
    """The calls of one rule on symbols.

    Attributes:
        is_literal: whether the function itself is traced, as before 0.4.0, and not its copy with exact decimals.
        start: what is known before any condition.
        known_paths: those of another trace, if this one is only to see whether the rule takes them again.
        faults: what refuses the rule, but lets the trace go on to find more of its kind.
        hazards: what the rule did that a symbol may answer otherwise than a number would.
        suspicions: what is mostly harmless, such as a figure in a log; many samples decide.
        warnings: what is hardly meant, and what is refused only where a covenant uses the rule.
        has_decisions: whether Python ever asked for the truth of a figure.
        has_int_paths: whether a conversion took paths that `IntPaths.NEVER` would spare.
        numpy_place: where NumPy was last given a figure in the present call.
    """

    place: Span
    spellings: Spellings = field(factory=Spellings)
    int_paths: IntPaths = IntPaths.WHERE_FEW
    is_literal: bool = False
    start: Facts = field(factory=Facts)
    known_paths: Sequence[Path] = field(default=(), kw_only=True)
    paths: list[Path] = field(factory=list)
    faults: list[Diagnostic] = field(factory=list)
    hazards: list[Diagnostic] = field(factory=list)
    suspicions: list[Diagnostic] = field(factory=list)
    warnings: list[Diagnostic] = field(factory=list)
    none_tests: list[NoneTest] = field(factory=list)
    has_decisions: bool = False
    has_int_paths: bool = False
    numpy_place: Span | None = None
    _waiting: list[Sequence[Decision]] = field(factory=list, init=False)
    _script: Sequence[Decision] = field(default=(), init=False)
    _decisions: list[Decision] = field(factory=list, init=False)
    _failure: Diagnostic | None = field(default=None, init=False)

    @property
    def facts(self) -> Facts:
        """What is known at this point of the present call."""
        return self._decisions[-1].facts if self._decisions else self.start

    def proves_not_negative(self, node: Node) -> bool:
        """Say whether *node* is known to be 0 or more at this point of the present call."""
        low = self.facts.range_of(node).low
        return (low is not None and low >= 0) or self.facts.proves_at_least(node, ZERO)

    def explore(self, call: Callable[[], Node]) -> None:
        """Repeat *call* until it has taken every path.

        Raises:
            FormulaError: there are too many paths, or the same answers led another way.
        """
        self._waiting += [path.script for path in reversed(self.known_paths)] or [()]
        token = _CURRENT.set(self)
        try:
            while self._waiting:
                self._follow(self._waiting.pop(), call)
        finally:
            _CURRENT.reset(token)

    def _follow(self, script: Sequence[Decision], call: Callable[[], Node]) -> None:
        """Run *call* once, starting with the decisions of *script*, and add its path."""
        self._script = script
        self._decisions = []
        self.numpy_place = None
        try:
            result = call()
        except _Stop, Exception:
            # The rule's own error passes on. A failure of the trace is raised below instead.
            if self._failure is None:
                raise
        # The same answers must lead to the same questions. A call that skipped some depends on more than its figures.
        ended_early = len(self._decisions) < len(script)
        if self._failure is None and ended_early:
            self._failure = diagnostic(NOT_REPEATABLE, self.place)
        if self._failure is not None:
            raise FormulaError(self._failure)
        forks = tuple(decision for decision in self._decisions if decision.is_fork)
        self.paths.append(Path(forks, self.facts, result, tuple(self._decisions)))

    def decide(self, condition: Node) -> bool:
        """Return the truth of *condition* on the path that is being followed."""
        self.has_decisions = True
        if len(self._decisions) < len(self._script):
            decision = self._script[len(self._decisions)]
            if decision.condition != condition:
                raise self._stop(diagnostic(NOT_REPEATABLE, author_place()))
        else:
            decision = self._new_decision(condition)
        self._decisions.append(decision)
        return decision.holds

    def _new_decision(self, condition: Node) -> Decision:
        """Decide *condition*: as earlier on this path, or as the facts force it, or else by a fork."""
        if len(self._decisions) == MAX_DECISIONS:
            raise self._stop(diagnostic(TOO_MANY_DECISIONS, author_place(), most=MAX_DECISIONS))
        for earlier in self._decisions:
            if earlier.condition == condition:
                return Decision(condition, earlier.holds, self.facts, is_fork=False)
        if_true = self.facts.given(condition, holds=True)
        if if_true is None:
            return Decision(condition, holds=False, facts=self.facts, is_fork=False)
        if_false = self.facts.given(condition, holds=False)
        if if_false is None:
            return Decision(condition, holds=True, facts=self.facts, is_fork=False)
        # Both answers are possible. This call goes on with yes, and a later one with no, unless the finished, the
        # waiting and the present path reach the limit.
        if len(self.paths) + len(self._waiting) + 1 == MAX_PATHS:
            raise self._stop(diagnostic(TOO_MANY_PATHS, author_place(), most=MAX_PATHS))
        other = Decision(condition, holds=False, facts=if_false, is_fork=True)
        self._waiting.append((*self._decisions, other))
        return Decision(condition, holds=True, facts=if_true, is_fork=True)

    def _stop(self, failure: Diagnostic) -> _Stop:
        self._failure = self._failure or failure
        return _Stop()


_CURRENT: ContextVar[Trace | None] = ContextVar("trace", default=None)


def current_trace() -> Trace | None:
    """Return the trace that is calling a rule in this thread, if any."""
    return _CURRENT.get()


def required_trace() -> Trace:
    """Return the trace that is calling a rule in this thread.

    Raises:
        FormulaError: there is none, so a symbol was kept beyond its call or passed to another thread.
    """
    trace = _CURRENT.get()
    if trace is None:
        raise FormulaError(diagnostic(OUTSIDE_A_TRACE, author_place()))
    return trace
