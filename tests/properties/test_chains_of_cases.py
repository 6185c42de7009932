"""A rule that is a chain of cases is printed with no more cases than it has, and they give its points."""

from fractions import Fraction
from itertools import product
from random import Random

import pytest
from tests.properties.rule_source import function_of

import covenant_rules as cr
from covenant_rules._engine.formula.tree import Calculation, constant, substitute
from covenant_rules._explain.rules.branches import simplify_formula
from covenant_rules.plugin import Sector

HEADER = """\
from typing import Annotated
from covenant_rules.plugin import *
Rate = Annotated[Number, Quantity("percent", low=0, high=100, decimals=1)]
def rule(files: Rate, online: Rate, pleased: Rate, /, *, points: Points) -> Points:
"""
FIGURES = ("files", "online", "pleased")
SHARES = ("1", "3 / Number(4)", "1 / Number(2)")


def drawn_chain(seed, words=("and",)):
    """Return the source of a rule, and the number of its cases."""
    chance = Random(seed)
    cases = []
    for share in SHARES[: chance.choice([2, 2, 3])]:
        figures = chance.sample(FIGURES, chance.choice([2, 3]))
        first, *others = (
            f"{figure} {chance.choice(['>=', '>=', '>', '<'])} {chance.choice([50, 70, 90])}" for figure in figures
        )
        cases.append((first + "".join(f" {chance.choice(words)} {test}" for test in others), share))
    if chance.random() < 0.5:
        body = "    return points * (" + "".join(f"{share} if {test} else " for test, share in cases) + "0)\n"
    else:
        body = "".join(f"    if {test}: return points * {share}\n" for test, share in cases) + "    return 0\n"
    return HEADER + body, len(cases) + 1


def declared(function):
    sector = Sector("office", vi="Văn phòng", en="Office")
    return sector, sector.rule(vi="Quy tắc", en="Rule")(function)


def worded_formula(function):
    rule = cr.Registry.of(declared(function)[0])["office.rule"]
    return simplify_formula(substitute(rule.reading.formula({}), {"points": constant(10)}))


def words_of(source, language="en"):
    measures = {name: cr.Measure(name.title(), "percent", low=0, high=100) for name in FIGURES}
    task = cr.Criterion("1", "Task", 10, rule=declared(function_of(source))[1], from_={name: name for name in FIGURES})
    return cr.rule_in_words(cr.load(cr.covenant_of("Giao ước", [task], measures=measures)), "1", language=language)


@pytest.mark.bulk
@pytest.mark.parametrize("seed", range(30))
def test_the_worded_formula_equals_the_function(seed):
    function = function_of(drawn_chain(seed, ("and", "and", "or"))[0])
    calculation = Calculation.of([worded_formula(function)])
    for values in product(map(Fraction, range(40, 101, 10)), repeat=3):
        assert calculation(dict(zip(FIGURES, values, strict=True))) == (function(*values, points=10),)


@pytest.mark.bulk
@pytest.mark.parametrize("seed", range(30))
def test_no_more_cases_are_printed_than_were_written(seed):
    source, count = drawn_chain(seed)

    assert words_of(source).count(" points") <= count


def test_three_cases_name_each_threshold_once():
    first = "    if files >= 95 and online >= 90 and pleased >= 85: return points\n"
    second = "    if files >= 80 and online >= 70 and pleased >= 60: return points / 2\n"
    words = words_of(HEADER + first + second + "    return 0\n")

    assert [int(word) for word in words.split() if word.isdigit()] == [95, 90, 85, 10, 80, 70, 60, 5, 0]
