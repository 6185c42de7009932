"""K01 to K15 and K20: the checks of the conformance kit for one rule, each a function that yields its failures.

`rule.reading` has what tracing found. A `Call` is a drawn sample of evidence and settings, which either the function
or the formula can evaluate.

Most checks stop at the first sample that fails. Each is run for every rule, so that the closing line can say how many
ran; what concerns the whole sector is looked up once.
"""

from __future__ import annotations

import doctest
import re
import unicodedata
from collections.abc import Callable, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cache
from math import lcm
from typing import Any, get_args

import numpy as np
from attrs import evolve, frozen

from covenant_rules._analysis.proofs.best_values import Best, best_values
from covenant_rules._analysis.proofs.claims import SIGNS, wholes_in
from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._common.language import Language, Text, exact_text, word
from covenant_rules._engine.formula.curves import Dip, find_dip
from covenant_rules._engine.formula.direction import Direction, direction
from covenant_rules._engine.formula.lowering import Shape, lower_to_program
from covenant_rules._engine.formula.program import UnsupportedFormulaError
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.reading import ParameterKind, Yield
from covenant_rules._engine.formula.table import Table
from covenant_rules._engine.formula.tracer.levels import NEVER_FOUND
from covenant_rules._engine.formula.tracer.slips import (
    HIDDEN_BAND,
    INEXACT_CONSTANT,
    REVERSED_CLAMP,
)
from covenant_rules._engine.formula.tree import (
    Apply,
    Constant,
    Node,
    Symbol,
    arrange,
    evaluate,
    symbols,
)
from covenant_rules._engine.formula.units_of_measure import title_scale
from covenant_rules._engine.formula.words import readable_value, workings_of
from covenant_rules._engine.rules.editions import edition_name
from covenant_rules._engine.rules.registry import CORE
from covenant_rules._engine.rules.rule import (
    POINTS_SETTING,
    Better,
    Rule,
    build_rule,
    fits_declared_result,
)
from covenant_rules._engine.rules.sector import IDENTIFIER
from covenant_rules._frames.exact.program import ColumnProgram
from covenant_rules._testing.fresh_processes import (
    fingerprints_beside_broken_plugin,
    fingerprints_in_fresh_processes,
    forbidden_imports,
)
from covenant_rules._testing.published import Publication
from covenant_rules._testing.samples import (
    Call,
    exact_value_text,
    least_points,
    quantity_of,
    samples,
)
from covenant_rules._testing.schemas import disagreements
from covenant_rules._testing.subject import SectorUnderTest

Failures = Iterator[str]


@frozen
class Check:
    """A check with its code, such as `K07`. *run* takes the sector, and the rule or other thing to check."""

    code: str
    run: Callable[[SectorUnderTest, Any], Failures]

    @property
    def title(self) -> Text:
        """What a reader calls it."""
        return word(f"commands.check_{self.code}")


@cache
def _samples(rule: Rule) -> tuple[Call, ...]:
    return tuple(samples(rule))


def _tracing_warnings(rule: Rule, *codes: str) -> Failures:
    for warning in rule.reading.warnings:
        if warning.code in codes:
            yield f"{warning.message('en')}: {warning.help('en')}"


def identity(tested: SectorUnderTest, rule: Rule) -> Failures:
    """Check that the sector's id equals its name and all ids are plain, NFC and of the sector."""
    if tested.author.id != tested.name:
        yield f"the sector is called `{tested.author.id}`, its entry point `{tested.name}`"
    sector, _, name = rule.id.partition(".")
    if sector != tested.author.id or not IDENTIFIER.fullmatch(name):
        yield f"`{rule.id}` is not an id of sector `{tested.author.id}`"
    if unicodedata.normalize("NFC", rule.id) != rule.id:
        yield f"`{rule.id}` is not in NFC"


# "TODO: title", or no word at all, such as "...".
_PLACEHOLDER = re.compile(r"\b(todo|fixme|xxx|tbd|lorem|placeholder)\b|^\W*$", re.IGNORECASE)


def words(tested: SectorUnderTest, rule: Rule) -> Failures:
    """Check that titles exist in both languages, differ, and hold no placeholder; a figure's states no scale."""
    titles = {rule.id: rule.title, tested.author.id: tested.sector.title}
    titles |= {measure.id: measure.title for measure in tested.sector.measures.values()}
    titles |= {profile.id: profile.title for profile in tested.sector.profiles.values()}
    titles |= {f"use: {ready.id}": ready.title for ready in tested.sector.ready.values()}
    for name, title in titles.items():
        for language, text in (("vi", title.vi), ("en", title.en)):
            if _PLACEHOLDER.search(text):
                yield f"the {language} title of `{name}` is `{text}`"
        if title.vi == title.en:
            yield f"`{name}` has the same title in both languages"
    for parameter in rule.parameters:
        if parameter.title is not None and title_scale(parameter.title.vi) > 1:
            yield (
                f"the title of `{parameter.name}` states a scale, which a title cannot set, so it is not printed:"
                " leave the scale out, and count money in đồng"
            )


def faithful(_: SectorUnderTest, rule: Rule) -> Failures:
    """Check that the author's function, called on exact numbers, gives what the formula gives."""
    yield from _tracing_warnings(rule, INEXACT_CONSTANT, NEVER_FOUND)
    for call in _samples(rule):
        by_function, by_formula = call.by_function(), call.by_formula()
        if by_function != by_formula:
            yield f"{_call_text(call)}: the function gives {by_function}, the formula {by_formula}"
            return


def total(_: SectorUnderTest, rule: Rule) -> Failures:
    """Check that no value in range raises, and that every divisor is proved not to be zero."""
    for call in _samples(rule):
        try:
            range_of(call.formula)  # raises if a divisor can be zero
            call.by_formula()
            call.by_function()
        except (Exception, SystemExit) as error:  # noqa: BLE001  (the function is its author's)
            yield f"{_call_text(call)}: {type(error).__name__}: {error}"
            return


def limited(_: SectorUnderTest, rule: Rule) -> Failures:
    """Check that the points lie in the range proved for the formula, and that range within what the rule declares.

    A rule declares it by its return type, for example from 0 to the standard points.
    """
    for call in _samples(rule):
        proved, points = range_of(call.formula), call.by_formula()
        if not proved.contains(points):
            yield f"{_call_text(call)}: {exact_text(points)} is outside the proved {proved}"
            return
        if any(isinstance(value, Table) for value in call.settings.values()):
            continue  # a drawn table has any points, whatever the standard is
        if not fits_declared_result(rule.reading.promise, proved, call.standard):
            yield f"{_call_text(call)}: only {proved} is proved, the standard is {call.standard}"
            return


_HUGE = Fraction(2**61 - 1)  # a factor that takes a few small figures beyond 64 bits


def columnar(_: SectorUnderTest, rule: Rule) -> Failures:
    """Check that the evaluator for data frames gives the formula's exact values, for huge figures too."""
    for call in _samples(rule)[:12]:
        formula = call.formula
        huge = {name: value * _HUGE for name, value in call.evidence.items()}
        # Each sample is tried as it is and scaled up; a row for which the formula has no value is left out.
        rows, expected = [], []
        for row in (call.evidence, huge):
            value = _value_or_none(formula, row)
            if value is not None:
                rows.append(row)
                expected.append(value)
        actual = _evaluate_as_columns(formula, rows)
        # None means that columns leave this formula to the exact evaluator, so nothing can differ.
        if actual is not None and actual != expected:
            yield f"{_call_text(call)}: columns give {actual}, the exact fold {expected}"
            return


def _evaluate_as_columns(
    formula: Node, rows: Sequence[Mapping[str, Fraction]]
) -> list[Fraction] | None:
    """Return the value of *formula* for each of *rows* as a data frame gets it; None if columns cannot do it."""
    columns, shapes = {}, {}
    for name in (symbol.name for symbol in symbols(formula)):
        # A column holds whole numbers over one common denominator.
        denominator = lcm(*(row[name].denominator for row in rows))
        columns[name] = np.array([int(row[name] * denominator) for row in rows], object)
        shapes[name] = Shape((min(columns[name]), max(columns[name])), denominator)
    try:
        program = lower_to_program({"points": formula}, shapes)
    except UnsupportedFormulaError:  # beyond its quantity a divisor may be zero
        return None
    if program.needs_fractions:  # it has a function that only the exact evaluator knows
        return None
    results = ColumnProgram(program).run(columns, len(rows))[0]
    numerators, denominators = results["points"]
    denominators = np.broadcast_to(denominators, len(rows))  # all rows may share one
    return list(map(Fraction, np.asarray(numerators).tolist(), denominators.tolist()))


def _value_or_none(formula: Node, row: Mapping[str, Fraction]) -> Fraction | None:
    """Return the exact value of *formula*, or None where it has none, as for a figure beyond its limits."""
    try:
        return evaluate([formula], row)[0]
    except CovenantError, ArithmeticError:
        return None


def may_move_either_way(rule: Rule) -> bool:
    """Say whether *rule* returns an `Amount`, which is a gain as a bonus and a loss as a penalty."""
    return rule.reading.promise is Yield.NOT_NEGATIVE


def directed(_: SectorUnderTest, rule: Rule) -> Failures:
    """Check that the rule's `better` is true of its first evidence: proved from the formula, or else on samples."""
    if rule.better is None or not rule.evidence:
        return
    sign = 1 if rule.better is Better.HIGHER else -1
    counterexample = _find_counterexample(rule, sign)
    if counterexample is None:
        return
    if not may_move_either_way(rule):
        yield f'`better="{rule.better}"` is not true: {counterexample}'
        return
    # An amount may be a penalty, where better figures give less. So it only fails if it moves both ways.
    opposite = _find_counterexample(rule, -sign)
    if opposite is not None:
        yield f"`better` needs a result that moves one way: {counterexample}, but {opposite}"


def _find_counterexample(rule: Rule, sign: int) -> str | None:
    """Return, in words, a sample on which the result does not follow the first evidence; None if there is none.

    With *sign* 1 the result must never fall as that evidence rises, and with -1 it must never rise.
    """
    allowed = (Direction.STEADY, Direction.RISING if sign > 0 else Direction.FALLING)
    for call in _samples(rule):
        name = next(iter(call.evidence), None)
        # The sample has no evidence to vary.
        if name is None:
            return None
        if direction(call.formula, name) in allowed:  # proved for these settings
            continue
        quantity = quantity_of(rule, name)
        value = call.evidence[name]
        for other in _values_to_compare(value, quantity):
            other_result = evaluate([call.formula], dict(call.evidence) | {name: other})[0]
            result = call.by_formula()
            # How much the result grows from the smaller of the two values to the larger.
            rise = other_result - result if other > value else result - other_result
            if rise * sign < 0:
                return (
                    f"{_call_text(call)} gives {exact_text(result)}, and with"
                    f" {name}={exact_value_text(other, quantity)} {exact_text(other_result)}"
                )
    return None


def _values_to_compare(value: Fraction, quantity: Quantity) -> list[Fraction]:
    """Return other values that *quantity* allows: its two ends, and *value* plus one grain, plus 1 and plus 10."""
    limits = quantity.range
    grain = quantity.grain or Fraction(1, 4)
    steps = (grain, Fraction(1), Fraction(10))
    higher = {value + step for step in steps if step % grain == 0}
    ends = {end for end in (limits.low, limits.high) if end is not None}
    return [other for other in sorted(higher | ends) if other != value and limits.contains(other)]


def fair(tested: SectorUnderTest, rule: Rule) -> Failures:
    """Check that no better value of any figure earns less, unless the author has named the figure as `undirected`."""
    if any(parameter.table is not None for parameter in rule.parameters):
        return  # a drawn table has any points, in any order
    usual = map(_with_usual_standard, _samples(rule))
    # A setting of 0 switches a part of the rule off.
    calls = {call.formula: call for call in usual if 0 not in call.settings.values()}
    for parameter in rule.evidence:
        full_name = f"{rule.id}.{parameter.name}"
        if full_name not in tested.undirected and (loss := _constant_loss(calls, parameter.name)):
            yield f'{loss}; if you mean that, pass `undirected=["{full_name}"]`, or `--undirected {full_name}`'


USUAL_STANDARD = Fraction(10)


def _with_usual_standard(call: Call) -> Call:
    """Return *call* with the standard points of a usual criterion; of one drawn point, any fine would leave nothing."""
    if POINTS_SETTING not in call.settings:
        return call
    standard = max(USUAL_STANDARD, least_points(call.rule))
    return evolve(call, settings={**call.settings, POINTS_SETTING: standard})


def _constant_loss(calls: Mapping[Node, Call], name: str) -> str | None:
    """Return, in words, how a better value of the figure *name* earns less, if it does in every formula of *calls*.

    A loss with only some settings is no flaw of the rule, since drawn settings may put its thresholds out of order.
    """
    losses = []
    for formula, call in calls.items():
        figure = next((symbol for symbol in symbols(formula) if symbol.name == name), None)
        if figure is None or direction(formula, name) is Direction.STEADY:
            continue  # it does not count with these settings
        dip = _dip_in(call.rule, formula, figure)
        if dip is None:
            return None
        lower = evolve(call, evidence={**call.evidence, **dip.background, name: dip.low})
        losses.append(
            f"a better `{name}` earns less: {_call_text(lower)} gives {exact_text(dip.at_low)},"
            f" and with {name}={exact_value_text(dip.high, figure.quantity)} {exact_text(dip.at_high)}"
        )
    return losses[0] if losses else None


def _dip_in(rule: Rule, formula: Node, figure: Symbol) -> Dip | None:
    """Return a place where *formula* moves against the better direction of *figure*, if that has one.

    As in a proof, it is the direction that the rule states, or else that of the end with the best points.
    """
    # A formula that is proved to move one way has no dip, and K07 compares that way with `better`.
    if direction(formula, figure.name) is not Direction.UNKNOWN:
        return None
    is_first = figure.name == rule.evidence[0].name
    if is_first and rule.better is not None and not may_move_either_way(rule):
        return find_dip(formula, figure, SIGNS[rule.better])
    if figure.quantity.unit is Unit.LEVEL or figure.name in wholes_in([formula]):
        return None  # levels may be mere kinds, and a whole is what the result is measured against
    best = best_values(formula, figure, is_first=is_first)
    if best not in (Best.HIGHEST, Best.LOWEST):
        return None
    return find_dip(formula, figure, 1 if best is Best.HIGHEST else -1)


def pure(tested: SectorUnderTest, rule: Rule) -> Failures:
    """Check that tracing the rule again gives the same fingerprint, in this process and in fresh ones."""
    # A function that reads the clock, a random number or the like gives another formula when it is traced again.
    if rule.function is not None:
        again = build_rule(
            rule.id, rule.function, title=rule.title, origin=rule.origin, better=rule.better
        )
        if evolve(again, edition=rule.edition).fingerprint != rule.fingerprint:
            yield "two readings in one process differ"
        if again.parameters != rule.parameters:
            yield "two readings have different parameters"
    name = edition_name(rule)
    for environment, fingerprints in fingerprints_in_fresh_processes(tested.name).items():
        if fingerprints.get(name) != rule.fingerprint:
            yield f"a fresh process ({environment}) reads {fingerprints.get(name)}"


def schema(_: SectorUnderTest, rule: Rule) -> Failures:
    """Check that the JSON Schema of the settings accepts exactly what the loader accepts."""
    for call in _samples(rule)[:8]:
        for disagreement in disagreements(call):
            yield disagreement
            return


def explained(_: SectorUnderTest, rule: Rule) -> Failures:
    """Check that all evidence is used, and that the account of a sample shows it and ends with the points."""
    # A rule has a formula for each combination of its choices.
    used_anywhere = {symbol.name for symbol in symbols(*rule.reading.formulas.values())}
    for parameter in rule.evidence:
        if parameter.kind is ParameterKind.EVIDENCE and parameter.name not in used_anywhere:
            yield f"`{parameter.name}` is asked for, but no formula uses it"
    for call in _samples(rule)[:8]:
        for language in get_args(Language):
            workings = workings_of(call.formula, call.evidence, language)
            account = "\n".join(working.text for working in workings)
            used = {symbol.name for symbol in symbols(call.formula)}
            for name, value in call.evidence.items():
                value_text = readable_value(value, quantity_of(rule, name), language)
                if name in used and value_text not in account:
                    yield f"{_call_text(call)}: `{name}` is not told in {language}"
                    return
            if workings[-1].value != call.by_formula():
                yield f"{_call_text(call)}: the last step is not the points"
                return


MOST_EDGES = 12


def edges(_: SectorUnderTest, rule: Rule) -> Failures:
    """Check that the function and the formula agree on each threshold, and just beside it."""
    yield from _tracing_warnings(rule, HIDDEN_BAND, REVERSED_CLAMP)
    for sample in _samples(rule)[:12]:
        for name in sample.evidence:
            for value in _values_at_thresholds(sample, rule, name):
                call = evolve(sample, evidence=dict(sample.evidence) | {name: value})
                by_formula = _value_or_none(call.formula, call.evidence)
                if by_formula is not None and call.by_function() != by_formula:
                    yield f"{_call_text(call)}: function and formula differ at the edge"
                    return


def _values_at_thresholds(call: Call, rule: Rule, name: str) -> Iterator[Fraction]:
    """Yield values of the evidence *name* on and beside the numbers in the formula: 4, 5 and 6 for a count and a 5."""
    quantity = quantity_of(rule, name)
    grain = quantity.grain or Fraction(1, 1000)
    numbers: set[Fraction] = set()
    # Its constants are the settings, and the author's own numbers.
    for node in arrange([call.formula]):
        if isinstance(node, Constant):
            numbers.add(node.value)
        elif isinstance(node, Apply) and isinstance(node.data, Table):
            bands = (band for row in node.data.rows for band in row.bands)
            numbers.update(limit for band in bands for limit in band.limits)
    thresholds = sorted(number for number in numbers if quantity.range.contains(number))
    for threshold in thresholds[:MOST_EDGES]:
        # A constant may be a factor, such as 0.7, which no level or count can be.
        edge = threshold if quantity.grain is None else threshold // grain * grain
        for value in (edge - grain, edge, edge + grain):
            if quantity.range.contains(value):
                yield value


def documented(tested: SectorUnderTest, rule: Rule) -> Failures:
    """Check that the rule has a docstring and that the examples in it run."""
    if not rule.doc:
        yield "the rule has no docstring"
    parser, runner = doctest.DocTestParser(), doctest.DocTestRunner(verbose=False)
    test = parser.get_doctest(rule.doc, dict(vars(tested.module)), rule.id, None, 0)
    output: list[str] = []
    if runner.run(test, out=output.append).failed:
        yield "an example of the docstring fails:\n" + "".join(output)


def light(tested: SectorUnderTest, _: Rule) -> Failures:
    """Check that importing the plugin loads nothing heavy and nothing of a network."""
    modules = forbidden_imports(tested.name)
    if modules:
        yield f"importing `{tested.module.__name__}` loads {', '.join(modules)}"


def isolated(tested: SectorUnderTest, rule: Rule) -> Failures:
    """Check that the rule has the same fingerprint when another installed plugin is broken."""
    name = edition_name(rule)
    alone, beside = fingerprints_beside_broken_plugin(tested.name)
    if name not in beside or beside[name] != alone.get(name):
        yield "beside a broken plugin the rule reads differently"


def stable(tested: SectorUnderTest, rule: Rule) -> Failures:
    """Check that a plugin's rule still means what its author committed to `fingerprints.json`."""
    if tested.name != CORE:
        yield from Publication(tested).faults([edition_name(rule)])


def _call_text(call: Call) -> str:
    """Return a sample for a message, its evidence before its settings: `core.declining(count=1; each=2.5)`."""

    def argument(name: str, value: Fraction | Table | str) -> str:
        if isinstance(value, Fraction):
            return f"{name}={exact_value_text(value, quantity_of(call.rule, name))}"
        return f"{name}={value}"

    evidence = ", ".join(argument(name, value) for name, value in call.evidence.items())
    settings = ", ".join(argument(name, value) for name, value in call.settings.items())
    return f"{call.rule.id}({evidence}; {settings})"[:400]


LAWS = (
    identity, words, faithful, total, limited, columnar, directed, pure, schema, explained, edges,
    documented, light, isolated, stable,
)  # fmt: skip
CHECKS = (
    *(Check(f"K{number:02}", law) for number, law in enumerate(LAWS, start=1)),
    Check("K20", fair),
)
