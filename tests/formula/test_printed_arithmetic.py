"""A formula that is printed, read as anybody reads arithmetic, has the value that is computed."""

import re
from fractions import Fraction

from hypothesis import assume, example, given
from hypothesis import strategies as st

from covenant_rules.formula.quantity import ANY
from covenant_rules.formula.tree import Apply, Constant, Op, Symbol, evaluate
from covenant_rules.formula.words import describe_formula

VALUES = {"a": Fraction(12), "b": Fraction(5), "c": Fraction(7)}
A, B, C = (Symbol(name, ANY) for name in VALUES)
NUMBERS = [Constant(Fraction(number)) for number in ("2", "-3", "-1", "0.5", "1/3", "-2/7")]
OPERATIONS = st.sampled_from([Op.ADD, Op.SUBTRACT, Op.MULTIPLY, Op.DIVIDE])
FORMULAS = st.recursive(
    st.sampled_from([A, B, C, *NUMBERS]),
    lambda parts: st.builds(Apply, OPERATIONS, st.tuples(parts, parts)),
    max_leaves=6,
)


@given(FORMULAS)
@example(Apply(Op.DIVIDE, (A, Apply(Op.MULTIPLY, (B, C)))))
@example(Apply(Op.DIVIDE, (A, Constant(Fraction(1, 3)))))
def test_printed_arithmetic_has_the_computed_value(formula):
    try:
        (computed,) = evaluate([formula], VALUES)
    except ZeroDivisionError:
        assume(False)
    text = describe_formula(formula, "en").replace("×", "*").replace("−", "-")
    python = re.sub(r"[\d.]+", r"Fraction('\g<0>')", text)

    assert eval(python, {"Fraction": Fraction, **VALUES}) == computed, text
