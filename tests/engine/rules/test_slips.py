"""What a rule may do but hardly means is named wherever the rule is used."""

import pytest
from tests.support.own_rules import declare, function_of

import covenant_rules as cr

SLIPS = [
    ("1 if x > 100 else 0", {"x": 5}, ["W345"]),
    ("when(x > 100, 1, 0)", {"x": 5}, ["W345"]),
    ("n + 0 * x", {"x": 5, "n": 1}, ["W345"]),
    ("1 if level.upper() == 'tốt' else 0", {"level": "tốt"}, ["W345"]),
    ("done + {'yes': 1}.get(done, 0)", {"done": True}, ["W346"]),
    ("level + {'good': 1}.get(level, 0)", {"level": "tốt"}, ["W346"]),
    ("bands(x, {'>= 30': 0, '>= 50': 1, 'otherwise': 0})", {"x": 5}, ["W347"]),
    ("clamp(x, 1, 0) + x / 100", {"x": 5}, ["W348"]),
    ("x / 100 * Fraction(math.pi)", {"x": 5}, ["W349"]),
    ("n", {"x": 5, "n": 1}, []),  # a figure that is never consulted was left out on purpose
    ("1 if x >= 100 else 0", {"x": 5}, []),
]


@pytest.mark.parametrize(("body", "figures", "codes"), SLIPS, ids=[slip[0] for slip in SLIPS])
def test_a_slip_is_a_warning_of_the_evaluation(body, figures, codes):
    declared, _ = declare(function_of(body, figures))

    evaluation = cr.evaluate(cr.Criterion("1", "Tiêu chí", 100, rule=declared), figures)

    assert [warning.code for warning in evaluation.warnings] == codes


@pytest.mark.bulk
def test_no_shipped_rule_has_a_slip():
    rules = cr.Registry.discover(strict=True).rules

    assert [name for name, rule in rules.items() if rule.reading.warnings] == []
