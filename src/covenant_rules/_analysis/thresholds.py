"""Moves the limits between the rows of a one-column table, for scenarios that assume another threshold.

A table holds only numbers. So one whose limits are symbols is rewritten as a chain of conditions.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fractions import Fraction
from itertools import pairwise

from attrs import evolve

from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._engine.formula.table import Band, Row, Table, coverage
from covenant_rules._engine.formula.tree import Node, Op


def limits_of(table: Table) -> list[Fraction]:
    """Return the limits of all rows, in rising order."""
    return sorted({limit for row in table.rows for limit in row.bands[0].limits})


def as_choices(table: Table, value: Node, moved: Mapping[Fraction, Node]) -> Node:
    """Return the points of *table* for *value* as nested choices, with the *moved* limits in place."""
    rows = list(table.rows)
    # A table without `otherwise` is proved to be complete: what reaches its last row is in it.
    points: Node = tree.constant(rows.pop().points if table.otherwise is None else table.otherwise)
    for row in reversed(rows):
        is_inside = tree.all_of(*band_conditions(row.bands[0], value, moved))
        points = tree.when(is_inside, tree.constant(row.points), points)
    return points


def band_conditions(band: Band, value: Node, moved: Mapping[Fraction, Node]) -> list[Node]:
    """Return a comparison of *value* with each end of *band*; *moved* has the formulas that replace some ends."""
    conditions = []
    if band.low is not None:
        low = moved.get(band.low, tree.constant(band.low))
        conditions.append(tree.apply(Op.AT_LEAST if band.with_low else Op.MORE, value, low))
    if band.high is not None:
        high = moved.get(band.high, tree.constant(band.high))
        conditions.append(tree.apply(Op.AT_LEAST if band.with_high else Op.MORE, high, value))
    return conditions


def first_bad_move(
    table: Table, quantity: Quantity, limit: Fraction, moves: Mapping[Fraction, Sequence[Fraction]]
) -> Fraction | None:
    """Return a new value for the table's *limit* that would break the table, or None if all are safe.

    A limit may not reach a neighbouring one, nor leave a figure in two rows or in none.
    *moves* holds the new values of every limit that scenarios move, by its present value.
    """
    places = moves[limit]
    # It must stay between its neighbours, wherever those are moved.
    for lower, upper in pairwise(limits_of(table)):
        if lower == limit and max(places) >= min([upper, *moves.get(upper, ())]):
            return max(places)
        if upper == limit and min(places) <= max([lower, *moves.get(lower, ())]):
            return min(places)
    # No value may come to lie in two rows, or in none.
    for place in places:
        rows = tuple(_move_limit(row, limit, place) for row in table.rows)
        proof = coverage(evolve(table, rows=rows), {table.columns[0]: quantity})
        if proof.doubled or (proof.uncovered and table.otherwise is None):
            return place
    return None


def _move_limit(row: Row, limit: Fraction, place: Fraction) -> Row:
    (band,) = row.bands
    low = place if band.low == limit else band.low
    high = place if band.high == limit else band.high
    return Row((evolve(band, low=low, high=high),), row.points)
