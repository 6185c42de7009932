"""K01 to K15: the laws that a sector keeps, each a function that returns what breaks it.

Inputs come from the rule's own quantities by construction. A check is run for every rule, so that
the closing line can say how many ran; what concerns the whole sector is looked up once.
"""

from __future__ import annotations

import doctest
import re
import unicodedata
from collections.abc import Callable, Iterator, Mapping
from fractions import Fraction
from functools import cache
from math import lcm
from typing import Any, get_args

import numpy as np
from attrs import evolve, frozen

from covenant_rules.columns.program import ColumnProgram
from covenant_rules.formula.direction import Direction, direction
from covenant_rules.formula.levels import NEVER_FOUND
from covenant_rules.formula.lowering import Shape, lower_to_program
from covenant_rules.formula.program import UnsupportedFormulaError
from covenant_rules.formula.ranges import range_of
from covenant_rules.formula.reading import ParameterKind, Yield
from covenant_rules.formula.slips import HIDDEN_BAND, INEXACT_CONSTANT, REVERSED_CLAMP
from covenant_rules.formula.table import Table
from covenant_rules.formula.tree import Apply, Constant, Node, arrange, evaluate, symbols
from covenant_rules.formula.words import readable_value, steps_of
from covenant_rules.rules.editions import edition_name
from covenant_rules.rules.registry import CORE
from covenant_rules.rules.rule import Better, Rule, build_rule, fits_declared_result
from covenant_rules.rules.sector import IDENTIFIER
from covenant_rules.testing.published import Publication
from covenant_rules.testing.samples import Call, exact_value_text, quantity_of, samples
from covenant_rules.testing.schemas import disagreements
from covenant_rules.testing.subject import Subject, beside_broken, elsewhere, forbidden_imports
from covenant_rules.text.diagnostics import CovenantError
from covenant_rules.text.language import Language, Text, exact_text, word

Failures = Iterator[str]


@frozen
class Check:
    """A law with its code."""

    code: str
    run: Callable[[Subject, Any], Failures]

    @property
    def title(self) -> Text:
        """What a reader calls it."""
        return word(f"commands.check_{self.code}")


@cache
def _samples(rule: Rule) -> tuple[Call, ...]:
    return tuple(samples(rule))


def _warned(rule: Rule, *codes: str) -> Failures:
    for warning in rule.reading.warnings:
        if warning.code in codes:
            yield f"{warning.message('en')}: {warning.help('en')}"


def identity(subject: Subject, rule: Rule) -> Failures:
    """Check that the sector's id equals its name and all ids are plain, NFC and of the sector."""
    if subject.author.id != subject.name:
        yield f"the sector is called `{subject.author.id}`, its entry point `{subject.name}`"
    sector, _, name = rule.id.partition(".")
    if sector != subject.author.id or not IDENTIFIER.fullmatch(name):
        yield f"`{rule.id}` is not an id of sector `{subject.author.id}`"
    if unicodedata.normalize("NFC", rule.id) != rule.id:
        yield f"`{rule.id}` is not in NFC"


_PLACEHOLDER = re.compile(r"\b(todo|fixme|xxx|tbd|lorem|placeholder)\b|^\W*$", re.IGNORECASE)


def words(subject: Subject, rule: Rule) -> Failures:
    """Check that titles exist in both languages, differ, and hold no placeholder."""
    titles = {rule.id: rule.title, subject.author.id: subject.sector.title}
    titles |= {measure.id: measure.title for measure in subject.sector.measures.values()}
    titles |= {profile.id: profile.title for profile in subject.sector.profiles.values()}
    titles |= {f"use: {ready.id}": ready.title for ready in subject.sector.ready.values()}
    for name, title in titles.items():
        for language, text in (("vi", title.vi), ("en", title.en)):
            if _PLACEHOLDER.search(text):
                yield f"the {language} title of `{name}` is `{text}`"
        if title.vi == title.en:
            yield f"`{name}` has the same title in both languages"


def faithful(_: Subject, rule: Rule) -> Failures:
    """Check that calling the author's function on exact numbers equals folding the formula."""
    yield from _warned(rule, INEXACT_CONSTANT, NEVER_FOUND)
    for call in _samples(rule):
        by_function, by_formula = call.by_function(), call.by_formula()
        if by_function != by_formula:
            yield f"{_shown(call)}: the function gives {by_function}, the formula {by_formula}"
            return


def total(_: Subject, rule: Rule) -> Failures:
    """Check that no value in range raises, and that every divisor is proved not to be zero."""
    for call in _samples(rule):
        try:
            range_of(call.formula)
            call.by_formula()
            call.by_function()
        except (Exception, SystemExit) as error:  # noqa: BLE001  (the function is its author's)
            yield f"{_shown(call)}: {type(error).__name__}: {error}"
            return


def limited(_: Subject, rule: Rule) -> Failures:
    """Check that the limits the rule promises are proved, and hold on samples."""
    for call in _samples(rule):
        proved, points = range_of(call.formula), call.by_formula()
        if not proved.contains(points):
            yield f"{_shown(call)}: {exact_text(points)} is outside the proved {proved}"
            return
        tables = any(isinstance(value, Table) for value in call.settings.values())
        if not tables and not fits_declared_result(rule.reading.promise, proved, call.standard):
            yield f"{_shown(call)}: only {proved} is proved, the standard is {call.standard}"
            return


_HUGE = Fraction(2**61 - 1)


def columnar(_: Subject, rule: Rule) -> Failures:
    """Check that columns equal the exact fold row for row, beyond 64 bits too."""
    for call in _samples(rule)[:12]:
        formula = call.formula
        rows = [call.evidence, {n: v * _HUGE for n, v in call.evidence.items()}]
        kept = [(row, value) for row in rows if (value := _safely(formula, row)) is not None]
        columns, shapes = {}, {}
        for name in (symbol.name for symbol in symbols(formula)):
            scale = lcm(*(row[name].denominator for row, _ in kept))
            columns[name] = np.array([int(row[name] * scale) for row, _ in kept], object)
            shapes[name] = Shape((min(columns[name]), max(columns[name])), scale)
        try:
            program = lower_to_program({"points": formula}, shapes)
        except UnsupportedFormulaError:  # beyond its quantity a divisor may be zero
            continue
        if program.beyond:
            continue
        tops, bottoms = ColumnProgram(program).run(columns, len(kept))[0]["points"]
        found = list(
            map(Fraction, np.asarray(tops).tolist(), np.broadcast_to(bottoms, len(kept)).tolist())
        )
        if found != [value for _, value in kept]:
            yield f"{_shown(call)}: columns give {found}, the exact fold {[v for _, v in kept]}"
            return


def _safely(formula: Node, row: Mapping[str, Fraction]) -> Fraction | None:
    """Return the exact value, or None where a value beyond its quantity has none."""
    try:
        return evaluate([formula], row)[0]
    except (CovenantError, ArithmeticError):
        return None


def may_move_either_way(rule: Rule) -> bool:
    """Say whether *rule* returns an `Amount`, which is a gain as a bonus and a loss as a penalty."""
    return rule.reading.promise is Yield.NOT_NEGATIVE


def directed(_: Subject, rule: Rule) -> Failures:
    """Check that `better` is proved by the direction of the formula, or else holds on samples."""
    if rule.better is None or not rule.evidence:
        return
    wanted = 1 if rule.better is Better.HIGHER else -1
    against = _move_against(rule, wanted)
    if against is None:
        return
    if not may_move_either_way(rule):
        yield f'`better="{rule.better}"` is not true: {against}'
    elif (along := _move_against(rule, -wanted)) is not None:
        yield f"`better` needs a result that moves one way: {against}, but {along}"


def _move_against(rule: Rule, wanted: int) -> str | None:
    """Return a sample on which more of the first evidence moves the result against the sign *wanted*, if any."""
    for call in _samples(rule):
        name = next(iter(call.evidence), None)
        if name is None:
            return None
        moves = direction(call.formula, name)
        if moves in (Direction.STEADY, Direction.RISING if wanted > 0 else Direction.FALLING):
            continue
        quantity, now = quantity_of(rule, name), call.evidence[name]
        limits, grain = quantity.range, quantity.grain or Fraction(1, 4)
        apart = (grain, Fraction(1), Fraction(10))
        beside = {now + step for step in apart if (step / grain).denominator == 1}
        ends = {end for end in (limits.low, limits.high) if end is not None}
        for other in sorted(beside | ends):
            if other == now or not limits.contains(other):
                continue
            moved = evaluate([call.formula], dict(call.evidence) | {name: other})[0]
            change = (moved - call.by_formula()) * (1 if other > now else -1)
            if change * wanted < 0:
                before = f"{_shown(call)} gives {exact_text(call.by_formula())}"
                return f"{before}, and with {name}={exact_value_text(other, quantity)} {exact_text(moved)}"
    return None


def pure(subject: Subject, rule: Rule) -> Failures:
    """Check that reading again, elsewhere and otherwise seeded, gives the same fingerprint."""
    if rule.function is not None:
        again = build_rule(
            rule.id, rule.function, title=rule.title, origin=rule.origin, better=rule.better
        )
        if evolve(again, edition=rule.edition).fingerprint != rule.fingerprint:
            yield "two readings in one process differ"
        if again.parameters != rule.parameters:
            yield "two readings have different parameters"
    name = edition_name(rule)
    for seed, marks in elsewhere(subject.name).items():
        if marks.get(name) != rule.fingerprint:
            yield f"a fresh process ({seed}) reads {marks.get(name)}"


def schema(_: Subject, rule: Rule) -> Failures:
    """Check that the JSON Schema of the settings accepts exactly what the loader accepts."""
    for call in _samples(rule)[:8]:
        for found in disagreements(call):
            yield found
            return


def explained(_: Subject, rule: Rule) -> Failures:
    """Check that both languages tell every piece of evidence, and end with the points."""
    known = {symbol.name for symbol in symbols(*rule.reading.formulas.values())}
    for parameter in rule.evidence:
        if parameter.kind is ParameterKind.EVIDENCE and parameter.name not in known:
            yield f"`{parameter.name}` is asked for, but no formula uses it"
    for call in _samples(rule)[:8]:
        for language in get_args(Language):
            steps = steps_of(call.formula, call.evidence, language)
            text = "\n".join(step.text for step in steps)
            used = {symbol.name for symbol in symbols(call.formula)}
            for name, value in call.evidence.items():
                told = readable_value(value, quantity_of(rule, name), language)
                if name in used and told not in text:
                    yield f"{_shown(call)}: `{name}` is not told in {language}"
                    return
            if steps[-1].value != call.by_formula():
                yield f"{_shown(call)}: the last step is not the points"
                return


MOST_EDGES = 12


def edges(_: Subject, rule: Rule) -> Failures:
    """Check that on and beside each threshold the function and the formula are on the same side."""
    yield from _warned(rule, HIDDEN_BAND, REVERSED_CLAMP)
    for call in _samples(rule)[:12]:
        for name in call.evidence:
            for value in _near(call, rule, name):
                beside = evolve(call, evidence=dict(call.evidence) | {name: value})
                exact = _safely(beside.formula, beside.evidence)
                if exact is not None and beside.by_function() != exact:
                    yield f"{_shown(beside)}: function and formula differ at the edge"
                    return


def _near(call: Call, rule: Rule, name: str) -> Iterator[Fraction]:
    quantity = quantity_of(rule, name)
    grain = quantity.grain or Fraction(1, 1000)
    limits: set[Fraction] = set()
    for node in arrange([call.formula]):  # settings are in place, beside the author's own numbers
        if isinstance(node, Constant):
            limits.add(node.value)
        elif isinstance(node, Apply) and isinstance(node.data, Table):
            limits |= {x for row in node.data.rows for band in row.bands for x in band.limits}
    for limit in sorted(x for x in limits if quantity.range.contains(x))[:MOST_EDGES]:
        # A constant may be a factor, such as 0.7, which no level or count can be.
        edge = limit if quantity.grain is None else limit // grain * grain
        for near in (edge - grain, edge, edge + grain):
            if quantity.range.contains(near):
                yield near


def documented(subject: Subject, rule: Rule) -> Failures:
    """Check that the rule has a docstring and that the examples in it run."""
    if not rule.doc:
        yield "the rule has no docstring"
    parser, runner = doctest.DocTestParser(), doctest.DocTestRunner(verbose=False)
    test = parser.get_doctest(rule.doc, dict(vars(subject.module)), rule.id, None, 0)
    said: list[str] = []
    if runner.run(test, out=said.append).failed:
        yield "an example of the docstring fails:\n" + "".join(said)


def light(subject: Subject, _: Rule) -> Failures:
    """Check that importing the plugin loads nothing heavy and nothing of a network."""
    found = forbidden_imports(subject.name)
    if found:
        yield f"importing `{subject.module.__name__}` loads {', '.join(found)}"


def isolated(subject: Subject, rule: Rule) -> Failures:
    """Check that a broken neighbour changes nothing."""
    name = edition_name(rule)
    alone, beside = beside_broken(subject.name)
    if name not in beside or beside[name] != alone.get(name):
        yield "beside a broken plugin the rule reads differently"


def stable(subject: Subject, rule: Rule) -> Failures:
    """Check that the rule is the committed one."""
    if subject.name != CORE:
        yield from Publication(subject).faults([edition_name(rule)])


def _shown(call: Call) -> str:
    def shown(name: str, value: Fraction | Table | str) -> str:
        if isinstance(value, Fraction):
            return f"{name}={exact_value_text(value, quantity_of(call.rule, name))}"
        return f"{name}={value}"

    evidence, settings = (
        ", ".join(map(shown, x, x.values())) for x in (call.evidence, call.settings)
    )
    return f"{call.rule.id}({evidence}; {settings})"[:400]


LAWS = (
    identity, words, faithful, total, limited, columnar, directed, pure, schema, explained, edges,
    documented, light, isolated, stable,
)  # fmt: skip
CHECKS = tuple(Check(f"K{number:02}", law) for number, law in enumerate(LAWS, start=1))
