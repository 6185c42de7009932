"""Every core rule gives what its independent formula gives: at each edge, just below it and just above it."""

from fractions import Fraction
from itertools import product

import pytest
from tests.differential.independent import RULES
from tests.properties.plain_blocs import covenant_around
from tests.support.years import core

import covenant_rules as cr

pytestmark = pytest.mark.bulk

POINTS = 6
PENALTY = "if_any"  # the rule that cannot award points
JUST = Fraction(1, 1000)
HALF = Fraction(1, 2)
BETTER = ["higher", "lower"]
STEPS = {"better": BETTER, "steps_of": ["whole", "part"], "each": [3 * HALF]}
BANDS = {"< 2": 1, "2 ..< 4": 2, "4": 5, "4 <.. 7": 3, "> 7": 4}
OPEN_BANDS = {"<= 2": 1, ">= 7": 4, "otherwise": 3}

# Every combination of these settings is tried. They put each edge of a rule on one of `EDGES`.
SETTINGS = {
    "full": {},
    "proportional": {"target": [HALF, 4], "exceed": ["stop", "continue"]},
    "achievement": {"target": [-2, 0, HALF, 4]},
    "reduction": {"target": [HALF, 4]},
    "scaled": {"worst": [-1, 2, 8], "best": [0, 2, 5]},
    "target_met": {"target": [-2, 0, 4], "better": BETTER},
    "towards_target": {"target": [-2, 0, HALF, 4], "better": BETTER},
    "target_ratio": {"target": [-2, 0, HALF, 4], "better": BETTER},
    "against_leader": {"target": [0, HALF, 4], "best_rate": [50, 100, 200], "best_result": [0, HALF, 7]},
    "banded": {"table": [BANDS, OPEN_BANDS]},
    "banded_share": {"table": [BANDS], "target": [5]},
    "per_case": {"each": [3 * HALF]},
    "per_day": {"each": [3 * HALF]},
    "if_any": {"lose": [2]},
    "none_allowed": {},
    "declining": {"each": [3 * HALF]},
    "stepped": {"over": [0, 3], "first": [2], "step": [2], "each": [HALF]},
    "base_and_steps": {"base": [2], "threshold": [3], "step": [HALF, 2], "most": [5], **STEPS},
    "exceed_points": {"target": [0, 3], "per": [HALF, 2], **STEPS},
    "exceed_relative": {"target": [4], "per": [25, 50], **STEPS},
    "exceed_relative@2": {"target": [0, 4], "per": [25, 50], **STEPS},
    "grid": {"table": [{"< 1": {"< 2": 1, ">= 2": 2}, ">= 1": {"> 0": 3}, "otherwise": 4}]},
    "yes_no": {"yes": [5], "no": [-1, 2]},
    "levels": {"levels": [{"none": 1, "some": 2, "full": 5}]},
    "decision": {
        "rows": [
            [{"when": {"a": ">= 1", "b": "< 2"}, "points": 5}, {"when": {"a": "> 0"}, "points": 2}, {"otherwise": 1}]
        ]
    },
    "graded": {"step": [JUST]},
    "percent_deduction": {"each": [0, 25, 30, 100]},
    "percentage": {},
}
EDGES = [HALF * halves for halves in range(-8, 19)] + [100]
EDGES_OF_TWO_FIGURES = [0, 1, 2]

# The measure that a rule reads, by the unit that it asks for.
MEASURES = {
    "any": {"unit": "number", "low": -5, "high": 101, "decimals": 3},
    "percent": {"unit": "percent", "low": 0, "high": 100, "decimals": 3},
    "points": {"unit": "points", "low": 0, "high": POINTS, "decimals": 3},
    "count": {"unit": "count", "low": 0, "high": 8},
    "day": {"unit": "day", "low": 0, "high": 8},
    "yes_no": {"unit": "yes_no"},
    "level": {"unit": "level", "names": ["none", "some", "full"]},
}


@pytest.mark.parametrize(
    "name", sorted({rule.removeprefix("core.") for rule in core().rules} | RULES.keys() | {"exceed_relative@2"})
)
def test_a_core_rule_follows_its_formula_at_every_edge(name):
    assert name.partition("@")[0] in RULES, "write the rule's formula in tests/differential/rule_formulas.py"
    rule = core()[f"core.{name}"]
    inputs = ["a", "b"] if rule.takes_every_evidence else [parameter.name for parameter in rule.evidence]
    measures = {key: MEASURES[rule.quantity_of(key).unit] for key in inputs}
    edges = EDGES if len(inputs) == 1 else EDGES_OF_TWO_FIGURES
    reports = combinations({key: values_around(edges, measure) for key, measure in measures.items()})

    for settings in combinations(SETTINGS[name]):
        bloc = cr.load(covenant_with(rule, settings, measures), registry=core())
        for figures in reports:
            evidence = figures[inputs[0]] if len(inputs) == 1 else figures
            expected = RULES[name.partition("@")[0]](evidence, as_fractions(settings), Fraction(POINTS))
            result = cr.evaluate(bloc, {f"own_{key}": typed(value, measures[key]) for key, value in figures.items()})
            assert result.card.unrounded.exact == (-expected if name == PENALTY else expected), (settings, figures)


def typed(value, measure):
    """Return a figure as it must be reported: a per cent under 1 needs its sign."""
    return f"{float(value)}%" if measure["unit"] == "percent" and 0 < value < 1 else value


def combinations(options):
    return [dict(zip(options, values, strict=True)) for values in product(*options.values())]


def as_fractions(settings):
    return {key: Fraction(value) if isinstance(value, int) else value for key, value in settings.items()}


def values_around(edges, measure):
    """Return the values of *measure* at and beside *edges*, or all of them if it has few."""
    if measure["unit"] == "yes_no":
        return [False, True]
    if measure["unit"] == "level":
        return measure["names"]
    if "decimals" not in measure:
        return [Fraction(count) for count in range(measure["high"] + 1)]
    values = [edge + side * JUST for edge in edges for side in (-1, 0, 1)]
    return [value for value in values if measure["low"] <= value <= measure["high"]]


def covenant_with(rule, settings, measures):
    sources = {key: f"own_{key}" for key in measures}
    name = f"{rule.id}@{rule.edition}"
    keys = {"with": settings, "from": sources}
    criterion = {"id": "1.1", "title": "Rule"}
    if rule.id == f"core.{PENALTY}":
        criterion |= {"points": 0, "lines": [{"penalty": name, **keys}]}
    else:
        criterion |= {"points": POINTS, "rule": name, **keys}
    return covenant_around(
        criterion, {sources[key]: {"title": f"Own {key}", **measure} for key, measure in measures.items()}
    )
