"""A rule's source gives the parts that its author wrote, or else the traced formula serves."""

import ast
import re
from datetime import date
from fractions import Fraction
from random import Random
from textwrap import indent

import pytest
from attrs import evolve
from tests.properties.rule_source import _Exact, function_of

from covenant_rules._common.language import Text
from covenant_rules._engine.formula.structure import equality
from covenant_rules._engine.formula.tree import Apply, Op, arrange, evaluate, symbols
from covenant_rules._engine.rules.rule import Origin, build_rule, written_formula

from .rules_with_parts import BODIES, FIGURES, HEADER, SETTINGS

TWO_PARTS = "return WORTH[grade] + WORTH[former]"


def source_of(body, before=""):
    """Return a module whose rule takes the figures and settings that *body* names."""
    used = re.findall(r"\w+", f"{body} points")
    figures, settings = (
        ", ".join(f"{name}: {kind}" for name, kind in kinds.items() if name in used) for kinds in (FIGURES, SETTINGS)
    )
    return f"{HEADER}{before}\ndef rule({figures}, /, *, {settings}) -> Signed:\n{indent(body, ' ')}\n"


def rule_of(body, before="", *, has_file=True):
    function = function_of(source_of(body, before), has_file=has_file)
    return build_rule("own.rule", function, title=Text.same("Rule"), origin=Origin("own", "1"))


def drawn(parameter, module, dice):
    """Return a value as a formula takes it, and as plain Python does."""
    quantity = parameter.quantity
    if quantity.names:
        rank = dice.randrange(3)
        levels = {"mark": module["Mark"], "stars": module["Stars"]}.get(parameter.name, quantity.names)
        return rank, list(levels)[rank]
    if quantity.unit == "date":
        day = date(2026, 3, dice.choice([1, 2, 3, 5, 20]))
        return day.toordinal(), day
    if quantity.unit == "yes_no":
        answer = dice.random() < 0.5
        return answer, answer
    number = Fraction(dice.choice([0, "49.9", 50, 67, 90, 100] if quantity.unit == "percent" else [0, 1, 2, 3, 9]))
    return number, number


@pytest.mark.parametrize("style", BODIES)
def test_the_parts_are_found_and_give_what_plain_python_does(style):
    rule = rule_of(BODIES[style])
    in_fractions = source_of(BODIES[style]).replace("Decimal(", "Fraction(").replace("float(", "Fraction(")
    plain = function_of(ast.unparse(_Exact().visit(ast.parse(in_fractions))))
    dice = Random(style)
    for _ in range(40):
        words = {p.name: dice.choice(p.choices) for p in rule.parameters if p.choices}
        pairs = {p.name: drawn(p, plain.__globals__, dice) for p in rule.parameters if not p.choices}
        numbers = {name: Fraction(number) for name, (number, _) in pairs.items()}
        figures = [value for name, (_, value) in pairs.items() if name in FIGURES]
        settings = {name: value for name, (_, value) in pairs.items() if name in SETTINGS}
        formula = written_formula(rule, words)
        assert formula is not None
        assert evaluate([formula], numbers) == (plain(*figures, **settings, **words),)


@pytest.mark.parametrize(
    "change",
    ["if {0}:\n t -= {1}", "if {0}:\n t = t - {1}", "t -= {1} if {0} else 0", "if not {0}:\n pass\nelse:\n t -= {1}"],
)
def test_each_part_is_one_choice_in_the_authors_order(change):
    parts = [change.format(name, fine) for name, fine in (("audit", 4), ("late", 2), ("plan", 3))]
    formula = written_formula(rule_of("\n".join(["t = 6", *parts, "return max(t, 0)"])), {})
    choices = [node for node in arrange([formula]) if isinstance(node, Apply) and node.op is Op.WHEN]
    assert [[symbol.name for symbol in symbols(choice)] for choice in choices] == [["audit"], ["late"], ["plan"]]
    assert [{side.value for side in choice.args[1:]} for choice in choices] == [{0, 4}, {0, 2}, {0, 3}]


NOT_FOLLOWED = {
    "a loop that a figure ends": "t = 0\nwhile t < min(late, 3):\n t += 1\nreturn t + one_if(plan)",
    "sorted figures": "return sorted([late, done, due])[1] + one_if(plan)",
    "a list changed under another name": "a = [min(late, 2)]\nb = a\nb.append(plan)\nreturn sum(a)",
    "endless recursion": "def f(n):\n return 0 if n <= 0 else 1 + f(n - 1)\nreturn f(min(late, 2)) + plan",
    "a text that doubles": "s = ''\nfor n in range(30):\n if late > n:\n  s += 'x'\nreturn len(s) + plan",
    "words that double": "t = late\nfor n in range(20):\n if t > 30:\n  t -= 1\nreturn t",
    "a long loop never reached": (
        "t = min(late, 2)\nif late > 50:\n r = range(200)\n t = sum(1 for a in r for b in r for c in r for d in r)\nreturn t"
    ),
}


@pytest.mark.parametrize("kind", NOT_FOLLOWED)
def test_the_traced_formula_serves_for(kind):
    assert written_formula(rule_of(NOT_FOLLOWED[kind]), {}) is None


def test_the_traced_formula_serves_without_a_source_or_a_function():
    assert written_formula(rule_of(TWO_PARTS, has_file=False), {}) is None
    assert written_formula(evolve(rule_of(TWO_PARTS), function=None), {}) is None


def test_a_source_that_has_changed_is_not_followed_even_if_it_means_the_same():
    rule = rule_of(TWO_PARTS)
    function_of(source_of("return WORTH[former] + WORTH[grade]"), has_file=True)
    assert written_formula(rule, {}) is None


def test_a_table_that_has_changed_since_the_trace_is_not_followed():
    rule = rule_of(TWO_PARTS)
    rule.function.__globals__["WORTH"]["fair"] = 1
    assert written_formula(rule, {}) is None


def test_a_proof_that_takes_too_long_is_given_up(monkeypatch):
    monkeypatch.setattr(equality, "MAX_NODES", 5)
    assert written_formula(rule_of(TWO_PARTS), {}) is None


@pytest.mark.parametrize(
    "effect",
    [
        "SEEN.append(1)", "x = SEEN.pop()", "x = SEEN\n x += [1]", "KEPT['a'] = 1", "x = KEPT.setdefault('a', 1)",
        "x = TALLY['a']", "x = note(1)",
        "x = sorted([1, 2], key=note)", "x = print(1)",
    ],
)  # fmt: skip
def test_a_side_that_python_never_takes_has_no_effect(effect, capsys):
    state = "SEEN = [0]\nKEPT = {}\nTALLY = defaultdict(int)\nnote = lambda x: SEEN.append(x)"
    rule = rule_of(f"if late > 50:\n {effect}\nreturn minimum(late, 2) + plan", state)
    written_formula(rule, {})
    module = rule.function.__globals__
    assert (module["SEEN"], module["KEPT"], module["TALLY"]) == ([0], {}, {})
    assert not capsys.readouterr().out
