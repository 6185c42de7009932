"""A session: facts come and go, and what a program concludes from them is asked at any time."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from threading import RLock
from types import MappingProxyType
from typing import Literal, Self

from covenant_rules.compat.inference.checks import checked
from covenant_rules.compat.inference.facts import Blocked, Changes, Fact, FactNo, Finding, Numbering
from covenant_rules.compat.inference.language import Program
from covenant_rules.compat.inference.reference import ReferenceEngine
from covenant_rules.compat.inference.vocabulary import Vocabulary
from covenant_rules.text.diagnostics import InferenceError, diagnostic
from covenant_rules.text.language import word

NO_SUCH_FACT = "E867"
UNUSABLE_SESSION = "E868"
ONE_ENGINE = "W853"


def open_session(
    rules: Program,
    engine: Literal["both", "durable", "reference"] = "both",  # noqa: ARG001  (all gave the same findings)
    *,
    most_facts: int = 20_000,  # noqa: ARG001  (it limited the engine `durable` alone)
) -> Session:
    """Check a program and open a session over it.

    Raises:
        InferenceError: the program is wrong.
    """
    return Session(checked(rules))


class Session:
    """Facts, and what follows from them. One thread at a time is let in; a closed session raises InferenceError."""

    engines = ("reference",)

    def __init__(self, program: Program) -> None:
        self.program = program
        self.because = diagnostic(ONE_ENGINE, engine="reference")
        self._vocabulary = Vocabulary(program)
        self._numbering = Numbering()
        self._facts: dict[FactNo, Fact] = {}
        self._engine = ReferenceEngine(program, self._numbering)
        self._lock = RLock()
        self._closed = False

    def insert(self, kind: str, fields: Mapping[str, int | str]) -> FactNo:
        """Assert a fact and return its number; two facts that say the same are two facts."""
        with self._locked():
            fact = Fact(self._numbering.new(), kind, self._vocabulary.checked(kind, fields))
            self._facts[fact.no] = fact
            self._engine.insert(fact)
            return fact.no

    def remove(self, no: FactNo) -> None:
        """Take an asserted fact back, with all that rested on it."""
        with self._locked():
            if no not in self._facts:
                raise InferenceError(diagnostic(NO_SUCH_FACT, no=no))
            del self._facts[no]
            self._engine.remove(no)

    def findings(self) -> frozenset[Finding]:
        """Return what holds: each rule with each choice of facts for its positive patterns."""
        with self._locked():
            return self._engine.findings()

    def changes(self) -> Changes:
        """Return what began and what ceased to hold since this was asked last; at first, all that holds."""
        with self._locked():
            return self._engine.changes()

    def blockers(self, rule: str) -> Blocked:
        """Return the facts that stop *rule*, for each choice of facts that fits its positive patterns."""
        with self._locked():
            if all(rule != known.name for known in self.program.rules):
                raise KeyError(rule)
            return MappingProxyType(dict(self._engine.conclude().blocked.get(rule, {})))

    def fact(self, no: FactNo) -> Fact:
        """Return a fact, with the findings that derive it if it is derived."""
        with self._locked():
            fact = self._facts.get(no) or self._engine.derived(no)
            if fact is None:
                raise InferenceError(diagnostic(NO_SUCH_FACT, no=no))
            return fact.sealed()

    def facts(self, kind: str | None = None) -> tuple[Fact, ...]:
        """Return all facts, or those of *kind*: asserted ones as they came, then derived ones by content."""
        with self._locked():
            derived = self._engine.conclude().derived.values()
            facts = [*self._facts.values(), *sorted(derived, key=lambda fact: repr(fact.content))]
            return tuple(fact.sealed() for fact in facts if kind in {None, fact.kind})

    def check(self) -> None:
        """Conclude from the present facts; there is no second engine to compare with."""
        self.findings()

    def close(self) -> None:
        """End the session and give back its memory; closing twice is no error."""
        with self._lock:
            self._closed = True
            self._engine.close()
            self._facts.clear()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    @contextmanager
    def _locked(self) -> Iterator[None]:
        with self._lock:
            if self._closed:
                raise InferenceError(diagnostic(UNUSABLE_SESSION, reason=word("compat.closed")))
            yield
