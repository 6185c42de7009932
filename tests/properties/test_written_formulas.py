"""The formula as written is used only where it equals the plain function, and its clauses give the function's points."""

from fractions import Fraction

import pytest
from tests.properties.rule_covenants import covenant_of, row_of

import covenant_rules as cr
from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._engine.formula.reading import read
from covenant_rules._engine.formula.structure.equality import are_proved_equal
from covenant_rules._engine.formula.structure.parts import interpreted_formula, proved_formula
from covenant_rules._engine.formula.tracer.narrowing import without_narrowing
from covenant_rules._engine.formula.tree import Apply, Calculation, Constant, Op, arrange, rewrite
from covenant_rules._explain.rules.clauses import points_of
from covenant_rules._explain.rules.line_clauses import line_clause
from covenant_rules.plugin import Sector

from .rule_source import EVIDENCE, HEADER, SETTINGS, Writer, draw, function_of

STATEMENTS = (
    "if C:\n    total += D", "if C:\n    total -= K", "if C:\n    total *= 0.5", "if C:\n    return 0",
    "if F >= 50:\n    total += 2\nelif F >= 10:\n    total += 1\nelse:\n    total -= 1",
    "if C:\n    total += 1\n    if C:\n        return 1\n    total += 2",
    "for v in (F, F):\n    if v < K:\n        continue\n    if v > 50:\n        break\n    total += D",
    "match NAME:\n    case 'good':\n        total += 2\n    case 'fair' if hard:\n        total += 1",
    "total += {'poor': 0, 'fair': D, 'good': K}[NAME]", "total += stepped(F)", "total = min(total, K)",
    "if due > 0:\n    total += min(done / due, 1)", "if total > K:\n    total = K", "total += max(2 - 0.5 * done, 0)",
)  # fmt: skip
MISTAKEN = {Op.AT_LEAST: Op.MORE, Op.MORE: Op.AT_LEAST, Op.MINIMUM: Op.MAXIMUM, Op.ALL: Op.ANY}


class Parts(Writer):
    """Writes a rule that adds up two to four parts."""

    def _text(self):
        self.doubt, self.by_name, self.has_file = 0, True, True
        parts = [self.expand(self.dice.choice(STATEMENTS), 0) for _ in range(self.dice.randint(2, 4))]
        lines = "\n".join(["total = 1", *parts, "return min(max(total, 0), points)"]).splitlines()
        return HEADER.replace("RESULT", "Points") + "".join(f"    {line}\n" for line in lines)


def assert_equals_the_plain_function(formula, writer):
    meant, calculation = writer.meant(), Calculation.of([formula])
    for _ in range(100):
        figures, settings = draw(writer.dice, EVIDENCE), draw(writer.dice, SETTINGS)
        assert calculation(figures | settings) == (meant(*figures.values(), **settings),), writer.source()


@pytest.mark.parametrize(("kind", "least"), [(Writer, 28), (Parts, 36)])
def test_what_is_proved_equals_the_plain_function(kind, least):
    proved = 0
    for writer in map(kind, range(40)):
        function = function_of(writer.source(), has_file=True)
        try:
            reading = read(function)
        except CovenantError:
            continue
        if formula := proved_formula(function, reading, {}):
            assert_equals_the_plain_function(formula, writer)
            proved += 1
    assert proved >= least


def with_one_mistake(formula):
    """Yield *formula* with each of its numbers, comparisons and limits changed in turn."""
    for old in arrange([formula]):
        if isinstance(old, Constant):
            new = Constant(old.value + Fraction(1, 10))
        elif isinstance(old, Apply) and old.op in MISTAKEN:
            new = Apply(MISTAKEN[old.op], old.args)
        else:
            continue
        yield rewrite(formula, lambda node, old=old, new=new: new if node == old else node)


def test_a_formula_with_a_mistake_is_proved_only_if_that_changes_nothing():
    refused = 0
    for writer in map(Parts, range(12)):
        function = writer.function()
        reading = read(function)
        traced = without_narrowing(reading.formula({}))
        for changed in with_one_mistake(interpreted_formula(function, reading, {})):
            if are_proved_equal(traced, changed):
                assert_equals_the_plain_function(changed, writer)
            else:
                refused += 1
    assert refused >= 50


def test_the_clauses_give_the_points_of_the_function():
    compared = 0
    for writer in map(Parts, range(20)):
        sector = Sector("own", vi="Riêng", en="Own", api=1)
        covenant = covenant_of(sector.rule(vi="Quy tắc", en="Rule")(writer.function()))
        units = {f"unit-{number}": draw(writer.dice, EVIDENCE) for number in range(8)}
        rows = [row_of(unit, figures) for unit, figures in units.items()]
        bloc = cr.load(covenant, reports=rows, registry=cr.Registry.of(sector))
        rule = line_clause(next(iter(bloc.covenant.lines)))
        if any(symbol.name not in EVIDENCE for symbol in rule.figures):  # a share has become a figure of its own
            continue
        meant = writer.meant()
        for figures in units.values():
            known = {symbol: figures[symbol.name] for symbol in rule.figures}
            assert points_of(rule.clause, known) == meant(*figures.values(), target=50, points=10), writer.source()
        compared += 1
    assert compared >= 10
