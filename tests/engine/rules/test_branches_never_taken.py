"""A branch that only a direct call can take gets a warning, and a refused type gets advice that works."""

import dataclasses
import enum
import re
from datetime import date, datetime
from typing import Annotated, Literal

import pytest
from tests.support.own_rules import declare, function_of

from covenant_rules import plugin
from covenant_rules._common.diagnostics import CovenantError
from covenant_rules.plugin import Number, Points, Quantity

Rate = Annotated[Number, Quantity("percent", low=0, high=100)]
HELPER = "def capped(value, most=None):\n    return value if most is None else min(value, most)"


class Way(enum.StrEnum):
    UP = "up"
    DOWN = "down"


@dataclasses.dataclass
class Marks:
    own: int


def warnings_of(function):
    _, rule = declare(function)
    return [(warning.code, warning.values["name"].en) for warning in rule.reading.warnings]


@pytest.mark.parametrize(
    ("body", "names"),
    [
        ("x if n is None else x + n", ["n"]),
        ("x + n if None is not n else x", ["n"]),
        ("x if n == None else x + n", ["n"]),
        ("0 if None in (x, n) else x + n", ["x", "n"]),
        ("match n:\n    case None:\n        return x\nreturn x + n", ["n"]),
        ("0 if level is None else int(level == 'tốt')", ["level"]),
        ("assert x is not None and n is not None\nreturn x + n", []),
        ("if x is None or n is None:\n    raise ValueError('missing')\nreturn x + n", []),
        ("if x is None:\n    raise TypeError\nelif n is None:\n    return x\nreturn x + n", ["n"]),
        ("assert x != None and None is not n\nreturn x + n", []),
        ("if None in (x, n):\n    raise ValueError\nreturn x + n", []),
        ("if x == None:\n    why = 'missing'\n    raise ValueError(why)\nreturn x + n", []),
        ("if x is None:\n    if n:\n        return n\n    raise ValueError\nreturn x + n", ["x"]),
        ("capped(x, n)", ["n"]),
        ("capped(x) + capped(n, 5)", []),
        ("best = None\nfor one in (x, n):\n    if best is None or one > best:\n        best = one\nreturn best", []),
        ("match {'tốt': 1}.get(level):\n    case None:\n        return x\nreturn n", []),
    ],
)
def test_a_figure_is_never_none(body, names):
    function = function_of(body, ("x", "n", "level"), before=HELPER)

    assert warnings_of(function) == [("W350", name) for name in names]


def test_a_setting_is_never_none_but_may_fill_an_optional_argument():
    def capped(value, most=None):
        return value if most is None else min(value, most)

    def rule(rate: Rate, /, *, target: Rate, points: Points) -> Points:
        return points if target is None or rate >= target else capped(rate, points)

    assert warnings_of(rule) == [("W350", "target")]


@pytest.mark.parametrize(
    ("is_up", "expected"),
    [
        (lambda way: way is Way.UP, [("W351", "way")]),
        (lambda way: way == "upp", [("W351", "way")]),
        (lambda way: way == Way.UP, []),
    ],
)
def test_a_choice_that_changes_nothing_is_named(is_up, expected):
    def rule(rate: Rate, /, *, way: Literal["up", "down"], part: Literal["all", "half"], points: Points) -> Points:
        share = rate if is_up(way) else 100 - rate
        return points * share / (100 if part == "all" else 200)

    assert warnings_of(rule) == expected


@pytest.mark.parametrize(
    ("parameter", "annotation", "words"),
    [
        ("rate", int, '"count", low=0'),
        ("rate", float, "decimals=2"),
        ("rate", datetime, 'Quantity("date")'),
        ("rate", Way, 'names=("up", "down")'),
        ("rate", Literal["up", "down"], 'names=("up", "down")'),
        ("rate", list[int], "each of its numbers"),
        ("rate", Marks, "each of its numbers"),
        ("rate", Rate | None, "never gets `None`"),
        ("setting", Way, 'Literal["up", "down"]'),
        ("setting", list[tuple[int, int]], "TableOver"),
        ("setting", dict[int, int], "TableOver"),
    ],
)
def test_the_advice_fits_the_type_and_works(parameter, annotation, words):
    def rule_with(annotation):
        def rule(rate: Rate, /, *, setting: Rate, points: Points) -> Points:
            return points

        rule.__annotations__[parameter] = annotation
        return rule

    with pytest.raises(CovenantError, match="P129") as caught:
        warnings_of(rule_with(annotation))

    advice = caught.value.diagnostics[0].help("en")
    assert words in advice
    advised = re.search(r"`((?:Annotated|Literal|bool).*?)`", advice)[1]
    assert warnings_of(rule_with(eval(advised, vars(plugin) | globals() | {"date": date}))) == []
