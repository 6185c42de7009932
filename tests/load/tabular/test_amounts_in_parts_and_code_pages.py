"""Amounts in several parts, and files whose characters were changed. The expected values are model-labelled."""

from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st
from tests.support.formatted_tables import COVENANT, MILLIONS

import covenant_rules as cr
from covenant_rules._common.diagnostics import NumberError
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._load.tabular.values import parse_value

DONG = Quantity("money", decimals=0)
MINUTES = Quantity("min", decimals=1)


def read(text, quantity, title=""):
    try:
        return parse_value(text, quantity, title=title)
    except NumberError as error:
        return error.diagnostics[0].code


@pytest.mark.parametrize(
    ("text", "quantity", "expected"),
    [
        ("18 tỷ 500 triệu", DONG, 18_500_000_000),
        ("18 Tỷ, 50 triệu đồng", DONG, 18_050_000_000),
        ("1tỷ200tr", DONG, 1_200_000_000),
        ("2 nghìn tỷ 5 triệu", DONG, 2_000_005_000_000),
        ("1 triệu 500.000 đồng", DONG, 1_500_000),
        ("-1 tỷ 2,5 triệu", DONG, -1_002_500_000),
        ("2 triệu rưỡi", DONG, 2_500_000),
        ("15,000₫", DONG, 15_000),
        ("15.000 đồng", DONG, 15_000),
        ("₫15,000", DONG, 15_000),
        ("VND 1.500.000", DONG, 1_500_000),
        ("1 tỷ 5", DONG, "E151"),
        ("1 tỷ 200 đồng", DONG, "E151"),
        ("1 nghìn 200 tỷ", DONG, "E151"),
        ("1 tỷ 2000 triệu", DONG, "E151"),
        ("1,5 tỷ 200 triệu", DONG, "E151"),
        ("1 tỷ - 500 triệu", DONG, "E151"),
        ("2 tỷ 3 tỷ", DONG, "E151"),
        ("1 tỷ 500 triệu USD", DONG, "E162"),
        ("1,500 tỷ", DONG, "E160"),
        ("1,5E+09", DONG, "E166"),
        ("1 giờ 30 phút", MINUTES, 90),
        ("1h05", MINUTES, 65),
        ("2 giờ", MINUTES, 120),
        ("1 giờ rưỡi", MINUTES, 90),
        ("12 phút 30 giây", MINUTES, Fraction(25, 2)),
        ("1:30:00", MINUTES, 90),
        ("90 phút", Quantity("hour", decimals=1), Fraction(3, 2)),
        ("1 giờ 90 phút", MINUTES, "E151"),
        ("1 ngày 2 giờ", MINUTES, "E151"),
        ("1 giờ 30 phút", DONG, "E162"),
        ("46086", Quantity("date"), "E167"),
    ],
)
def test_an_amount_is_read_only_if_it_has_one_meaning(text, quantity, expected):
    assert read(text, quantity) == expected


@given(st.lists(st.integers(0, 999), min_size=3, max_size=3).filter(any))
def test_the_parts_of_an_amount_add_up_in_the_unit_of_the_measure(groups):
    text = " ".join(f"{group} {word}" for group, word in zip(groups, ("tỷ", "triệu", "nghìn"), strict=True) if group)
    millions = groups[0] * 1000 + groups[1] + Fraction(groups[2], 1000)

    assert read(text, Quantity("money", decimals=3), "Thu (triệu đồng)") == millions


@pytest.mark.parametrize(
    ("written", "pasted", "code"),
    [
        ("\ncovenant:", "```yaml\ncovenant:", "E171"),
        ("scale: 100", "scale:\xa0100", "E170"),
        ("\n  m:", "\n\xa0\xa0m:", "E170"),
        ('  - id: "1"', '  -\xa0id: "1"', "E170"),
        ("half_up, at", "half_up,\xa0at", "E170"),
    ],
)
def test_what_a_paste_left_in_yaml_is_named(written, pasted, code):
    with pytest.raises(cr.CovenantError) as refusal:
        cr.load((COVENANT % MILLIONS).replace(written, pasted).encode())

    assert [problem.code for problem in refusal.value.diagnostics] == [code]
