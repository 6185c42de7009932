"""Find slips that a function and its formula share, so that comparing the two shows nothing."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from covenant_rules.formula.quantity import Quantity, Unit
from covenant_rules.formula.table import Table, coverage
from covenant_rules.formula.tree import Apply, Constant, Node, Op, arrange
from covenant_rules.rules.rule import Rule
from covenant_rules.text.language import exact_text

# No regulation halves a number this often; a float that is no short binary fraction does.
MIN_FLOAT_DENOMINATOR = 2**32


def inexact_constants(rule: Rule) -> Iterator[str]:
    """Yield a failure for each number that was made from a float, as by `Fraction(0.1)`."""
    numbers = {node.value for node in _nodes(rule) if isinstance(node, Constant)}
    for table in _own_tables(rule):
        numbers.update(row.points for row in table.rows)
        numbers.add(table.otherwise or Fraction(0))
    for number in sorted(numbers):
        if number.denominator >= MIN_FLOAT_DENOMINATOR and number.denominator.bit_count() == 1:
            yield f'{number} was made from a float: write `Fraction("{float(number)}")`'


def hidden_bands(rule: Rule) -> Iterator[str]:
    """Yield a failure for each band of the rule's own tables that earlier bands cover."""
    any_number = Quantity(Unit.ANY, decimals=None)
    for table in _own_tables(rule):
        if len(table.columns) != 1:
            continue
        for position in coverage(table, {table.columns[0]: any_number}, in_order=True).idle:
            band = table.rows[position].bands[0].written(exact_text)
            yield f"the band `{band}` never counts, since earlier bands hold its values: put it first"


def reversed_clamps(rule: Rule) -> Iterator[str]:
    """Yield a failure for each `clamp` whose lower limit is above its upper one."""
    for node in _nodes(rule):
        match node:
            case Apply(
                op=Op.MINIMUM,
                args=(Apply(op=Op.MAXIMUM, args=(_, Constant(value=low))), Constant(value=high)),
            ) if low > high:
                yield f"a `clamp` always gives {high}: write `clamp(value, {high}, {low})`"


def _nodes(rule: Rule) -> list[Node]:
    return list(arrange(list(rule.reading.formulas.values())))


def _own_tables(rule: Rule) -> Iterator[Table]:
    for node in _nodes(rule):
        if isinstance(node, Apply) and isinstance(node.data, Table):
            yield node.data
