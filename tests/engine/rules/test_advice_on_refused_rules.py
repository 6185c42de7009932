"""Each refusal of a rule's body has an advice that, followed literally, gives the meant value."""

from fractions import Fraction

import pytest
from tests.support.own_rules import declare, function_of

import covenant_rules as cr
from covenant_rules._engine.formula.tracer import paths

# The code, the refused body, the words of the advice, the body that follows them, a figure and its points.
ADVICE = [
    ("P103", "10 / x", "a / b if b != 0 else 0", "10 / x if x != 0 else 0", {"x": 4}, "2.5"),
    ("P120", "x * math.pi", "3.14159265359", "x * 3.14159265359", {"x": 1}, "3.14159265359"),
    ("P120", "x * ODD", "Fraction(a, b)", "x * Fraction(1234567, 7654321)", {"x": 1}, "1234567/7654321"),
    ("P122", "math.sqrt(x)", "root(x, 2, decimals=9)", None, {"x": 2}, "1.414213562"),
    ("P122", "x ** 0.5", "root(x, 2, decimals=9)", None, {"x": 2}, "1.414213562"),
    ("P122", "float('%.2f' % x)", "round(x, 2)", None, {"x": "2.6740"}, "2.67"),
    ("P122", "x ** 1.5", "root(x ** 3, 2, decimals=9)", None, {"x": 4}, 8),
    ("P122", "math.log(x)", "logarithm(x, decimals=9)", None, {"x": 2}, "0.693147181"),
    ("P122", "math.log1p(x)", "logarithm(1 + x, decimals=9)", None, {"x": 1}, "0.693147181"),
    ("P122", "math.log2(x)", "round(logarithm(x, decimals=15) / logarithm(2, decimals=15), 9)", None, {"x": 8}, 3),
    ("P122", "math.log10(x)", "round(logarithm(x, decimals=15) / logarithm(10, decimals=15), 9)", None, {"x": 100}, 2),
    ("P122", "range(60)[n]", "[int(x)]", "range(60)[int(n)]", {"n": 7}, 7),
    ("P122", "sum(range(n))", "range(int(x))", "sum(range(int(n)))", {"n": 4}, 6),
    ("P122", "when(~(x < 1), 2, 0)", "not a", "when(not x < 1, 2, 0)", {"x": 1}, 2),
    ("P122", "done ^ (x > 1)", "bool(a) != bool(b)", "bool(done) != bool(x > 1)", {"done": True, "x": 0}, 1),
    ("P122", "1 if n & x else 0", "a and b", "1 if n and x else 0", {"n": 1, "x": 2}, 1),
    ("P122", "sum(x)", "for x in (a, b)", "sum(v for v in (x, 1))", {"x": 2}, 3),
    ("P123", "x * '0.5'", "Fraction", "x * Fraction('0.5')", {"x": 2}, 1),
    (
        "P125",
        "if n <= 2:\n    return 1\nif n >= 3:\n    return 2",
        "end the function with a `return`",
        "if n <= 2:\n    return 1\nreturn 2",
        {"n": 3},
        2,
    ),
    ("P161", "1 if 3 * x in range(300) else 0", "a <= x < b", "1 if 0 <= 3 * x < 300 else 0", {"x": 5}, 1),
    ("P163", "x if type(x) in (int, float) and x > 1 else 0", "remove the test", "x if x > 1 else 0", {"x": 5}, 5),
    ("P164", "1 if x > 5 or n is 1 * x else 0", "x == y", "1 if x > 5 or n == x else 0", {"x": 2, "n": 2}, 1),
    ("P165", "1 if done == 'yes' else 0", "if x:", "1 if done else 0", {"done": True}, 1),
    ("P166", "dict.fromkeys(range(51), 2)[n]", "table[int(x)]", "dict.fromkeys(range(51), 2)[int(n)]", {"n": 3}, 2),
    ("P172", "1 if level == 'tôt' else 0", "tốt", "1 if level == 'tốt' else 0", {"level": "tốt"}, 1),
    ("P172", "{'tốt': 2, 'kha': 1}.get(level, 0)", "khá", "{'tốt': 2, 'khá': 1}.get(level, 0)", {"level": "khá"}, 1),
    ("P173", "level >= 'khá'", 'in ("khá", "tốt")', 'level in ("khá", "tốt")', {"level": "kém"}, 0),
    ("P174", "{'1': 5}.get(str(n), 0)", "x == 5", "5 if n == 1 else 0", {"n": 1}, 5),
    ("P174", "5 if f'{n} vụ' == '37 vụ' else 0", "x == 5", "5 if n == 37 else 0", {"n": 37}, 5),
    ("P174", "label(f'{x} điểm', x)", "a fixed name", "label('điểm', x)", {"x": 5}, 5),
    ("P175", "minimum(x, math.inf)", "10**18", "minimum(x, 10**18)", {"x": 5}, 5),
    ("P176", "2**n", "bands(x, table)", "bands(n, {0: 1, 1: 2, 'otherwise': 4})", {"n": 1}, 2),
    ("P178", "Box(x).value", "`x` for `float(x)`", "x", {"x": 5}, 5),
]
BEFORE = """\
ODD = 1234567 / 7654321

class Box:
    def __init__(self, value):
        self.value = float(value)
"""


def refusal_of(body, figures=("x",), **more):
    with pytest.raises(cr.CovenantError) as caught:
        declare(function_of(body, figures, before=BEFORE, **more))
    return caught.value.diagnostics


@pytest.mark.parametrize("case", ADVICE, ids=lambda case: case[1])
def test_the_advice_gives_the_meant_value(case, monkeypatch):
    monkeypatch.setattr(paths, "MAX_DECISIONS", 60)  # to reach the limit soon
    code, body, advice, mended, figures, points = case

    (problem,) = refusal_of(body, figures)

    assert problem.code == code
    assert advice in problem.help("en")
    assert declare(function_of(mended or advice, figures))[1].points(*figures.values()) == Fraction(points)


def test_a_word_as_the_result_is_told_to_be_a_level():
    body = "'tốt' if x > 5 else 'kém'"
    problems = refusal_of(body)
    result = 'Annotated[str, Quantity("level", names=(…))]'

    assert [problem.code for problem in problems] == ["P177", "P177"]
    assert result in problems[0].help("en")
    assert declare(function_of(body, result=result.replace("…", "'kém', 'tốt'")))[1].points(6) == 1


def test_too_many_paths_are_split_into_criteria(monkeypatch):
    monkeypatch.setattr(paths, "MAX_PATHS", 16)
    parts = [f"(1 if x % {step} > 1 else 0)" for step in range(2, 13)]

    (problem,) = refusal_of(" + ".join(parts))

    assert "split the function into criteria" in problem.help("en")
    # 7 leaves more than 1 when it is divided by 4, 5 and 8 to 12.
    assert sum(declare(function_of(part))[1].points(7) for part in parts) == 7


def test_all_floats_and_names_are_reported_at_once():
    body = "if level in ('tôt', 'kha'):\n    return 0\nreturn x * math.pi if x > 5 else x * math.e"

    problems = refusal_of(body, ("level", "x"))

    assert [problem.code for problem in problems] == ["P172", "P172", "P120", "P120"]


def test_an_installed_sector_that_is_left_out_is_not_called_not_installed():
    criterion = cr.Criterion("1", "Khám phá", 10, rule="police.clearance")

    with pytest.raises(cr.CovenantError) as caught:
        cr.evaluate(criterion, {}, registry=cr.Registry.of())

    problem = caught.value.diagnostics[0]
    assert "is installed, but left out" in problem.message("en")
    assert "Registry.discover(" in problem.help("en")
    assert cr.Registry.discover()["police.clearance"].id == "police.clearance"


STATE = """\
import itertools, random
ticks = itertools.count()
kept = collections.deque()
calls = []
"""
# The code, the refused body, the words of the advice and the body that follows them, which gives 3 for x=60 and n=1.
ADVICE_ON_STATE = [
    ("P162", "3 if x > 50 + next(ticks) else 0", "no cache, counter", "3 if x > 50 else 0"),
    (
        "P168",
        "calls.append(1)\nreturn 3 * len(calls) if x > 50 else 0",
        "use a local variable",
        "calls = []\ncalls.append(1)\nreturn 3 * len(calls) if x > 50 else 0",
    ),
    (
        "P169",
        "3 if x > 50 and random.random() < 0.5 else 0",
        "take the result as evidence",
        "3 if x > 50 and n == 1 else 0",
    ),
    ("P170", "3 * x.__module__.endswith('written')", "not from types", "3 * n"),
]


@pytest.mark.parametrize("case", ADVICE_ON_STATE, ids=lambda case: case[0])
def test_the_advice_on_state_gives_the_meant_value(case):
    code, body, advice, mended = case

    with pytest.raises(cr.CovenantError) as caught:
        declare(function_of(body, ("x", "n"), before=STATE))

    (problem,) = caught.value.diagnostics
    assert problem.code == code
    assert advice in problem.help("en")
    _, rule = declare(function_of(mended, ("x", "n"), before=STATE))
    assert rule.points(60, 1) == 3


NUMPY = "import numpy as np"


@pytest.mark.parametrize(
    ("body", "points"),
    [
        ("np.clip(x * 0.3, 0.5, 2.7)", {1: "0.5", 3: "0.9", 12: "2.7"}),
        ("np.minimum(x, 10)", {3: "3", 12: "10"}),
        ("np.max([x, 4.1])", {3: "4.1", 12: "12"}),
    ],
)
def test_numpy_may_compare_figures(body, points):
    function, rule = declare(function_of(body, before=NUMPY))

    for figure, expected in points.items():
        assert rule.points(figure) == function(figure) == Fraction(expected)


@pytest.mark.parametrize(
    ("body", "advice", "mended", "points"),
    [
        ("np.where(x > 5, 1, 0)", "a if condition else b", "1 if x > 5 else 0", "1"),
        ("np.round(x, 1)", "round(x, 1)", "round(x, 1)", "6.8"),
        ("np.mean([x, 1])", "(a + b) / 2", "(x + 1) / 2", "3.88"),
        ("np.sqrt(x)", "root(x, 2, decimals=9)", "root(x, 2, decimals=9)", "2.6"),
    ],
)
def test_what_numpy_cannot_compute_is_named_in_the_rule(body, advice, mended, points):
    with pytest.raises(cr.CovenantError) as caught:
        declare(function_of(body, before=NUMPY))

    (problem,) = caught.value.diagnostics
    assert problem.code == "P179"
    assert body in problem.span.text
    assert advice in problem.help("en")
    assert declare(function_of(mended))[1].points("6.76") == Fraction(points)


def test_a_fault_after_numpy_is_not_blamed_on_it():
    body = "capped = np.minimum(x, 10)\nreturn capped + {}['bonus']"

    with pytest.raises(cr.CovenantError) as caught:
        declare(function_of(body, before=NUMPY))

    assert [problem.code for problem in caught.value.diagnostics] == ["P124"]
