"""The formulas of the two ends give what the range fold gives; a table reaches only points that can be given."""

from fractions import Fraction
from itertools import product
from random import Random

import pytest
from tests.support import trees

from covenant_rules._engine.formula.direction import needs_trial, tight_range
from covenant_rules._engine.formula.ends import (
    HIGH_END_SUFFIX,
    LOW_END_SUFFIX,
    UNBOUNDED_SUFFIX,
    UNDECIDED,
    end_formulas,
)
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.ranges import range_of, ranges
from covenant_rules._engine.formula.table import Band, Row, Table
from covenant_rules._engine.formula.tree import Op, arrange, evaluate, symbols
from covenant_rules._testing.samples import Tape

pytestmark = pytest.mark.bulk


def reports_with_gaps(count):
    """Yield random formulas, each with what a report says of its symbols."""
    dice = Random(29)
    for _ in range(count):
        root = trees.formula(Tape(lambda _: dice.randbytes(96)), open_ends=True)
        known = {}
        for symbol in symbols(root):
            value = dice.choice(symbol.quantity.probes([Fraction(0), Fraction(3)]))
            known[symbol.name] = dice.choice([symbol.quantity.range, Interval.point(value)])
        yield root, known


@pytest.mark.slow
def test_end_formulas_equal_the_range_fold(count=1000):
    compared = 0
    for root, known in reports_with_gaps(count):
        formulas = end_formulas({"x": root}, ranges([root]), known)
        inputs = {}
        for name, limit in known.items():
            for side, end in ((LOW_END_SUFFIX, limit.low), (HIGH_END_SUFFIX, limit.high)):
                inputs[name + side] = Fraction(7) if end is None else end
                inputs[name + side + UNBOUNDED_SUFFIX] = Fraction(end is None)
        values = dict(zip(formulas, evaluate([*formulas.values()], inputs), strict=True))
        if not values[UNDECIDED]:
            ends = [None if values.get(end + UNBOUNDED_SUFFIX) else values[end] for end in ("x<", "x>")]
            assert Interval(*ends) == range_of(root, known), (root, known)
            compared += 1
    assert compared > count * 0.7


def test_only_the_named_symbols_narrow_a_range(count=1000):
    for root, known in reports_with_gaps(count):
        if tight_range(root, known) != range_of(root, known):
            missing = {name for name, limit in known.items() if limit.exact is None}
            is_folded = any(getattr(node, "op", None) in (Op.ROOT, Op.LOGARITHM) for node in arrange([root]))
            assert is_folded or missing & needs_trial([root], ranges([root])), (root, known)


def test_a_table_reaches_exactly_the_points_of_the_values_in_range():
    dice = Random(26)
    bands = [Band(), *(Band.parse(text, Fraction) for text in ("> 1", "<= 2", "1 ..< 3", "2", ">= 3", "0 <.. 2"))]
    for _ in range(100):
        rows = tuple(Row(tuple(dice.choices(bands, k=2)), Fraction(points)) for points in range(1, 5))
        table = Table(("a", "b"), rows, Fraction(0))
        ends = [sorted(dice.choices(range(5), k=2)) for _ in table.columns]
        halves = [[Fraction(n, 2) for n in range(2 * low, 2 * high + 1)] for low, high in ends]
        given = {table.points(values) for values in product(*halves)}
        assert set(table.reach([Interval.of(*pair) for pair in ends])) == given
