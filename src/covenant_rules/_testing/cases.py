"""Cases: worked examples of rules in YAML, read by the loader of covenants and run by pytest.

docs/plugins.md shows a file of cases.

`gives` is exact: a decimal, a fraction, or the level, answer or day that the rule returns.
`printed` is what a document prints, and how it rounds; with
`agrees: false` the document does not follow from its own figures, and the case says so.
"""

from __future__ import annotations

from contextlib import suppress
from fractions import Fraction
from pathlib import Path

from attrs import evolve, frozen

from covenant_rules._common.diagnostics import (
    CovenantError,
    SpecError,
    UnknownRuleError,
    diagnostic,
)
from covenant_rules._common.language import exact_text
from covenant_rules._compiler.covenant.lines import settings_of
from covenant_rules._compiler.covenant.scope import LineScope
from covenant_rules._compiler.documents.problems import Document, PathKey, Problems
from covenant_rules._compiler.documents.yaml_parser import read_yaml
from covenant_rules._compiler.structuring import structure
from covenant_rules._engine.compiled.covenant import Source
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS
from covenant_rules._engine.formula.rounding import RoundingMode, round_exact
from covenant_rules._engine.formula.tree import Symbol, constant, evaluate
from covenant_rules._engine.model.covenant import Free
from covenant_rules._engine.model.values import Scalar
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._engine.rules.rule import POINTS_SETTING, Rule, bind_rule
from covenant_rules._testing.subject import registry_with


@frozen
class PrintedShape:
    """A figure as a document prints it, and how it was rounded."""

    value: Fraction
    decimals: int
    mode: RoundingMode
    agrees: bool = True


@frozen
class CaseShape:
    """One worked example."""

    name: str
    evidence: dict[str, Free]
    gives: str
    says: str | None = None
    source: str | None = None
    points: Fraction = Fraction(1)
    with_: dict[str, Free] | None = None
    printed: PrintedShape | None = None


@frozen
class CasesShape:
    """A file of cases for one rule."""

    rule: str
    cases: tuple[CaseShape, ...]
    source: str | None = None


@frozen
class Case:
    """A case as it is written, its *shape*, with the rule that it is about and its *path* in the *document*."""

    rule: Rule
    shape: CaseShape
    document: Document
    path: PathKey
    registry: Registry

    def failures(self) -> list[str]:
        """Return what is wrong with the case; nothing when rule, figures and document agree.

        Raises:
            SpecError: the case is not written as the rule needs it.
        """
        actual = self._actual()
        failures = []
        if actual != self._expected():
            failures.append(
                f"the rule gives {self._result_text(actual)}, the case says {self.shape.gives}"
            )
        printed = self.shape.printed
        # The case may quote a document's rounded figure, and says whether the rule's result agrees with it.
        if printed is not None:
            rounded = round_exact(actual, printed.decimals, printed.mode)
            does_agree = rounded == printed.value
            if does_agree != printed.agrees:
                claim = "agrees with" if printed.agrees else "differs from"
                failures.append(
                    f"the case says that {exact_text(rounded)} {claim} the printed"
                    f" {exact_text(printed.value)}"
                )
        return failures

    def _expected(self) -> Fraction:
        """Return the value under `gives`: a number such as `7.5` or `1/3`, or else a level, an answer or a day."""
        with suppress(ValueError, ZeroDivisionError):
            return Fraction(self.shape.gives)
        span = self.document.places.of((*self.path, "gives"))
        result_quantity = self.rule.reading.result
        if result_quantity is None:  # the rule gives points, so only a number will do
            raise SpecError(diagnostic("E151", span, value=self.shape.gives))
        try:
            return result_quantity.parse(self.shape.gives)
        except CovenantError as error:
            located = [evolve(problem, span=span) for problem in error.diagnostics]
            raise SpecError(located) from error

    def _result_text(self, value: Fraction) -> str:
        """Return a result for a message. A level reads "2 (good)", since a number under `gives` is its position."""
        result = self.rule.reading.result
        if result is None or result.unit not in UNITS_IN_WORDS:
            return exact_text(value)
        return f"{exact_text(value)} ({result.format(value, 'en')})"

    def _actual(self) -> Fraction:
        """Return what the rule gives for the case's evidence and settings, which are read as those of a covenant."""
        problems = Problems(self.document.places)
        self._require_evidence_names(problems)
        # Parse the figures and then the settings, collecting all mistakes before raising.
        evidence: dict[str, Fraction] = {}
        sources: dict[str, Source] = {}  # they tell the loader the units of the evidence
        for name, value in self.shape.evidence.items():
            quantity = self.rule.quantity_of(name)
            sources[name] = Source(Symbol(name, quantity), quantity)
            text = value.text if isinstance(value, Scalar) else ""  # a list or a mapping is refused
            try:
                evidence[name] = quantity.parse(text)
            except CovenantError as error:
                problems.add_error(error, (*self.path, "evidence", name))
        scope = LineScope(self.registry, problems, {})
        settings = settings_of(self.rule, self.shape.with_ or {}, sources, "case", self.path, scope)
        if problems.diagnostics or settings is None:
            raise SpecError(problems.diagnostics)
        settings[POINTS_SETTING] = constant(self.shape.points)
        arguments = {name: constant(value) for name, value in evidence.items()}
        return evaluate([bind_rule(self.rule, arguments, settings)], {})[0]

    def _require_evidence_names(self, problems: Problems) -> None:
        """Raise a `SpecError` unless the case has just the evidence that the rule asks for."""
        if self.rule.takes_every_evidence:  # as a decision table does, under any names
            return
        names = [parameter.name for parameter in self.rule.evidence]
        if set(self.shape.evidence) != set(names):
            problems.add(
                "E242", (*self.path, "evidence"), rule=self.rule.id, names=", ".join(names)
            )
            raise SpecError(problems.diagnostics)


def read_cases(path: Path) -> tuple[Case, ...]:
    """Return the cases in a file; the sector of its rule may be installed, or be a module at hand.

    Raises:
        SpecError: the file is not as it must be.
        UnknownRuleError: the sector has no such rule.
        ConformanceFailure: there is no such sector, or it cannot be loaded.
    """
    document = read_yaml(path, str(path))
    problems = Problems(document.places)
    shape = structure(document, CasesShape, problems)
    if shape is None:
        raise SpecError(problems.diagnostics)
    sector = shape.rule.partition(".")[0]  # `police` of `police.clearance_rate`
    registry = registry_with(sector)
    try:
        rule = registry[shape.rule]
    except UnknownRuleError as error:
        problems.add_error(error, ("rule",))
        raise UnknownRuleError(problems.diagnostics) from None
    return tuple(
        Case(rule, case, document, ("cases", number), registry)
        for number, case in enumerate(shape.cases)
    )
