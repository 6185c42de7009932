"""A flaw is found, and shown in round numbers, although its figures have no declared measure."""

from fractions import Fraction
from random import Random

import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules.testing import invariants


def bands(table, figure="x", effect="award"):
    return m.Line(**{effect: "core.banded"}, with_={"table": table}, from_={"value": figure})


def covenant_of(*lines):
    return cr.covenant_of("Giao ước", [m.Criterion("1.1", "Tiêu chí", 10, lines=lines)], source="made up")


def drawn_flaw(seed):
    """Return a covenant in which some better figure earns less."""
    chance = Random(seed)
    scale = chance.choice([0.01, 0.5, 1, 1, 10_000])
    a, b, c, d = (round(n * scale, 2) for n in sorted(chance.sample(range(2, 99), 4)))
    points = chance.choice([(0, 6, 4, 10), (10, 3, 7.5, 0)])
    fine = m.Line(
        penalty="core.per_case", with_={"each": chance.choice([0.05, 0.25, 2])}, from_={"count": "late"}, only_if="full"
    )
    target = {"target": c, "better": chance.choice(["higher", "lower"])}
    rows = [{"when": {"x": f"> {b}", "y": f"> {d}"}, "points": 2}, {"otherwise": 0}]
    flaws = [
        [bands(dict(zip([f"<= {a}", f"{a} <.. {b}", f"{b} <.. {c}", f"> {c}"], points, strict=True)))],
        [bands(dict(zip([f"< {a}", f"{a} ..< {b}", f"{b} ..< {c}", f">= {c}"], points, strict=True)))],
        # A figure in a gap of at most 1 would be refused.
        [bands({f">= {c + 1:.2f}": 10, f"{a} .. {b}": 8, "otherwise": 0})],
        [m.Line(award="core.percentage", from_={"value": "x"}), fine],
        [m.Line(award="core.towards_target", with_=target, from_={"actual": "x"}), fine],
        [
            m.Line(award="core.achievement", with_={"target": d}, from_={"actual": "x"}),
            bands({f"> {b}": 1, "otherwise": 0}, effect="penalty"),
        ],
        [
            m.Line(award="core.towards_target", with_=target | {"target": {"from": "y"}}, from_={"actual": "x"}),
            fine,
            bands({f"> {d}": 1, "otherwise": 0}, "y", "bonus"),
        ],
        [
            bands({f"> {a}": 10, "otherwise": 0}),
            m.Line(penalty="core.decision", with_={"rows": rows}, from_={"x": "x", "y": "y"}),
        ],
    ]
    return covenant_of(*flaws[seed % len(flaws)])


def witnesses_of(covenant):
    loss = next(answer for answer in cr.prove(covenant).refuted if answer.question == "better")
    return [dict(witness.figures) for witness in loss.witnesses]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(16))
def test_a_flaw_is_shown_in_round_numbers(seed):
    covenant = drawn_flaw(seed)
    worse, better = witnesses_of(covenant)

    assert cr.evaluate(covenant, better).card.unrounded.exact < cr.evaluate(covenant, worse).card.unrounded.exact
    assert all(Fraction(value).denominator <= 10_000 for value in (*worse.values(), *better.values()))
    with pytest.raises(AssertionError, match="Refuted"):
        invariants(covenant)("better_never_scores_less")


@pytest.mark.parametrize(
    ("table", "worse", "better"),
    [
        ({"<= 1": 10, "1 <.. 3": 4, "3 <.. 5": 6, "> 5": 0}, "4", "3"),
        ({">= 90": 10, "89 <..< 90": 0, "80 .. 89": 8, "otherwise": 0}, "89", "89.1"),
        ({"<= 5.0001": 4, "5.0001 <.. 5.0004": 3, "> 5.0004": 10}, "5.0001", "5.0002"),
    ],
)
def test_the_witnesses_have_the_fewest_decimals(table, worse, better):
    shown = [Fraction(figures["x"]) for figures in witnesses_of(covenant_of(bands(table)))]
    assert shown == [Fraction(worse), Fraction(better)]
