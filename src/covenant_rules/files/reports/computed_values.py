"""Checks of the values that a covenant computes from reported ones: ratios, sums, marks of juries."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction

from attrs import frozen

from covenant_rules.compiled.covenant import Covenant, PartOf, Source
from covenant_rules.compiled.switches import Role, in_period, role_of
from covenant_rules.files.reports.locating import Locate, locate_any
from covenant_rules.files.reports.wholes import PART_DOUBTED, PART_REFUSED, explain_excess
from covenant_rules.files.tabular.cells import NOT_APPLICABLE
from covenant_rules.formula import rationals, tree
from covenant_rules.formula.labels import inside_figures
from covenant_rules.formula.quantity import Quantity, Unit
from covenant_rules.formula.rationals import Pair
from covenant_rules.formula.tree import Apply, Node, Op, Symbol, arrange, symbols
from covenant_rules.scoring.evaluation import Formulas
from covenant_rules.scoring.evidence import NOT_POSITIVE, UnitEvidence, excess_of
from covenant_rules.text.diagnostics import Diagnostic, diagnostic
from covenant_rules.text.memo import once_per_value

OFF_STEP = "E158"
LINE_OUT_OF_RANGE = "E521"
NO_JUROR = "E643"
OUT_OF_RANGE = "W650"
PART_OF_NOTHING = "W651"
WHOLE_PERCENT = 100


@frozen
class _Check:
    """A computed value that must keep to limits and a step, or else gets the diagnostic *code*."""

    code: str
    name: str
    node: Node
    quantity: Quantity
    low: Pair | None
    high: Pair | None
    step: Pair | None
    pair: PartOf | None = None
    period: str | None = None


def check_computed_values(evidence: UnitEvidence, locate: Locate) -> Iterator[Diagnostic]:
    """Yield a diagnostic for each value that the figures of one unit make impossible."""
    checks, formulas = checks_of(evidence.covenant)
    if not checks:
        return
    numbers, _ = formulas.compute(evidence)
    for check, place in zip(checks, formulas.calculation.results, strict=True):
        number = numbers[place]
        if number is None:
            continue
        top, bottom = number
        if (
            (check.low and top * check.low[1] < check.low[0] * bottom)
            or (check.high and top * check.high[1] > check.high[0] * bottom)
            or (check.step and rationals.divide((number, check.step))[1] != 1)
        ):
            yield from _explain(check, Fraction(top, bottom), evidence, locate)


def _explain(
    check: _Check, value: Fraction, evidence: UnitEvidence, locate: Locate
) -> Iterator[Diagnostic]:
    if check.pair is not None:
        yield from explain_excess(check.pair, check.period, evidence, locate)
        return
    roles = [role_of(symbol.name) for symbol in symbols(check.node)]
    measures = [key[-1] for _, key in roles]
    is_reported = all(role is None and key[0] in evidence.report.values for role, key in roles)
    code = check.code
    if code in (OFF_STEP, LINE_OUT_OF_RANGE) and not is_reported:
        if check.quantity.range.contains(value) or code == OFF_STEP:
            return  # a mean of marks need not keep their steps
        code = OUT_OF_RANGE
    counts = any(map(evidence.is_compared, measures))
    if not counts and code not in (OFF_STEP, LINE_OUT_OF_RANGE):
        return
    if code == NO_JUROR:
        marks = (*measures, *(measure.partition("@")[0] for measure in measures))
        measures = [f"{NOT_APPLICABLE}:{mark}" for mark in marks]
    quantity = check.quantity
    unit = evidence.registration.unit
    values: dict[str, dict[str, object]] = {
        OFF_STEP: {"value": quantity.text(value), "step": quantity.text(quantity.step or value)},
        LINE_OUT_OF_RANGE: {"line": check.name, "value": value, "range": quantity.range_text},
        OUT_OF_RANGE: {
            "name": check.name,
            "unit": unit,
            "value": value,
            "range": quantity.range_text,
        },
        PART_OF_NOTHING: {"name": check.name, "unit": unit, "value": value},
        NO_JUROR: {"name": check.name, "unit": unit},
    }
    at = locate_any(evidence, measures, locate)
    yield diagnostic(code, at, related=(), suggestion=None, **values[code])


@once_per_value
def checks_of(covenant: Covenant) -> tuple[Sequence[_Check], Formulas]:
    """Return what is to be checked in every period; a value that several lines use is checked once."""
    sources: dict[Source, tuple[str, str]] = {}
    for line in covenant.lines:
        for source in line.sources.values():
            sources.setdefault(source, (LINE_OUT_OF_RANGE, line.id))
    for name, computed in covenant.computed.items():
        sources.setdefault(computed.source, (OUT_OF_RANGE, name))
    for source, (_, name) in list(sources.items()):
        for ratio in source.ratios:
            sources.setdefault(ratio, (OUT_OF_RANGE, name))
    checks = []
    parts_of_nothing = set()  # an award and its bonus differ only in what they make of a whole of 0
    for source, (range_code, name) in sources.items():
        for code, node, quantity in _conditions(source, range_code):
            if code == PART_OF_NOTHING and source.is_capped:
                if node in parts_of_nothing:
                    continue
                parts_of_nothing.add(node)
            bounds = (quantity.low, quantity.high, quantity.step)
            low, high, step = (None if end is None else end.as_integer_ratio() for end in bounds)
            checks += [
                _Check(code, name, in_period(node, period), quantity, low, high, step)
                for period in covenant.period_ids
            ]
    checks += _checks_of_parts(covenant)
    return checks, Formulas(check.node for check in checks)


def _checks_of_parts(covenant: Covenant) -> Iterator[_Check]:
    for pair in covenant.parts:
        code = PART_REFUSED if pair.is_binding else PART_DOUBTED
        for period in covenant.period_ids:
            excess = excess_of(pair, covenant, period)
            yield _Check(
                code, pair.part, excess, NOT_POSITIVE, None, rationals.ZERO, None, pair, period
            )


def _conditions(source: Source, range_code: str) -> Iterator[tuple[str, Node, Quantity]]:
    """Yield the values within *source* that can be impossible, each with the values that it may take."""
    quantity = source.quantity
    if isinstance(source.node, Symbol):  # its own cell was held against its limits
        if quantity.step is not None:
            yield OFF_STEP, source.node, quantity.within(None, None)
        return
    if not source.is_capped:
        yield range_code, source.node, quantity
    is_share = quantity.high is not None and quantity.high <= WHOLE_PERCENT
    of_rules = inside_figures([source.node])  # what a rule divides need not be a part
    for node in arrange([source.node]):
        if not isinstance(node, Apply):
            continue
        if node.op is Op.RATIO and is_share and node not in of_rules:
            part, whole, _ = node.args
            yield PART_OF_NOTHING, tree.when(whole, tree.ZERO, part), NOT_POSITIVE
        elif node.op is Op.ANY and all(map(_is_presence, node.args)):
            yield NO_JUROR, node, Quantity(Unit.NUMBER, low=1)


def _is_presence(node: Node) -> bool:
    return isinstance(node, Symbol) and role_of(node.name)[0] is Role.PRESENT
