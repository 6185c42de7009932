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

from covenant_rules.compiled.covenant import Source
from covenant_rules.compiler.covenant.lines import LineScope, settings_of
from covenant_rules.compiler.documents.problems import Document, PathKey, Problems
from covenant_rules.compiler.documents.yaml_parser import read_yaml
from covenant_rules.compiler.structuring import structure
from covenant_rules.formula.quantity import UNITS_IN_WORDS
from covenant_rules.formula.rounding import RoundingMode, round_exact
from covenant_rules.formula.tree import Symbol, constant, evaluate
from covenant_rules.model.covenant import Free
from covenant_rules.model.values import Scalar
from covenant_rules.rules.registry import Registry
from covenant_rules.rules.rule import POINTS_SETTING, Rule, bind_rule
from covenant_rules.testing.subject import registry_with
from covenant_rules.text.diagnostics import CovenantError, SpecError, UnknownRuleError, diagnostic
from covenant_rules.text.language import exact_text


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
    """A case with the rule that it is about and the place where it stands."""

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
        points = self._points()
        wanted = self._wanted()
        found = []
        if points != wanted:
            found.append(f"the rule gives {self._shown(points)}, the case says {self.shape.gives}")
        printed = self.shape.printed
        if printed is not None:
            rounded = round_exact(points, printed.decimals, printed.mode)
            if (rounded == printed.value) != printed.agrees:
                agrees = "agrees with" if printed.agrees else "differs from"
                found.append(
                    f"the case says that {exact_text(rounded)} {agrees} the printed"
                    f" {exact_text(printed.value)}"
                )
        return found

    def _wanted(self) -> Fraction:
        with suppress(ValueError, ZeroDivisionError):
            return Fraction(self.shape.gives)
        span = self.document.places.of((*self.path, "gives"))
        result = self.rule.reading.result
        if result is None:
            raise SpecError(diagnostic("E151", span, value=self.shape.gives))
        try:
            return result.parse(self.shape.gives)
        except CovenantError as error:
            raise SpecError([evolve(one, span=span) for one in error.diagnostics]) from error

    def _shown(self, value: Fraction) -> str:
        """Return what the rule gives; a level with its position, which is what a number under `gives` means."""
        result = self.rule.reading.result
        if result is None or result.unit not in UNITS_IN_WORDS:
            return exact_text(value)
        return f"{exact_text(value)} ({result.format(value, 'en')})"

    def _points(self) -> Fraction:
        problems = Problems(self.document.places)
        scope = LineScope(self.registry, problems, {})
        evidence: dict[str, Fraction] = {}
        sources: dict[str, Source] = {}
        names = list(self.shape.evidence)
        wanted = names if self.rule.takes_every_evidence else [p.name for p in self.rule.evidence]
        if set(names) != set(wanted):
            problems.add(
                "E242", (*self.path, "evidence"), rule=self.rule.id, names=", ".join(wanted)
            )
            raise SpecError(problems.found)
        for name, value in self.shape.evidence.items():
            quantity = self.rule.quantity_of(name)
            sources[name] = Source(Symbol(name, quantity), quantity)
            text = value.text if isinstance(value, Scalar) else ""
            try:
                evidence[name] = quantity.parse(text)
            except CovenantError as error:
                problems.take(error, (*self.path, "evidence", name))
        settings = settings_of(self.rule, self.shape.with_ or {}, sources, "case", self.path, scope)
        if problems.found or settings is None:
            raise SpecError(problems.found)
        settings[POINTS_SETTING] = constant(self.shape.points)
        nodes = {name: constant(value) for name, value in evidence.items()}
        return evaluate([bind_rule(self.rule, nodes, settings)], {})[0]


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
        raise SpecError(problems.found)
    registry = registry_with(shape.rule.partition(".")[0])
    try:
        rule = registry[shape.rule]
    except UnknownRuleError as error:
        problems.take(error, ("rule",))
        raise UnknownRuleError(problems.found) from None
    return tuple(
        Case(rule, case, document, ("cases", number), registry)
        for number, case in enumerate(shape.cases)
    )
