"""Every indicator of the sectors, scored in every shared way, against a calculation from the manual's words."""

import os
import random
from fractions import Fraction
from math import floor

import pytest
from tests.support.one_criterion import covenant_of, points, scored

import covenant_rules as cr
from covenant_rules.rules.indicators import SETTINGS
from covenant_rules.rules.ready import indicator_of, shared_name

pytestmark = pytest.mark.slow

REGISTRY = cr.Registry.discover()
INDICATORS = [ready for ready in REGISTRY.ready_criteria if indicator_of(ready)]
ROUNDS = 20 if os.environ.get("COVENANT_RULES_THOROUGH") else 1
UNITS = "abcdef"
TEN = Fraction(10)


def figure(source, report, of_nothing=None):
    """Return the value of a source, read here and not by the engine."""
    if isinstance(source, str):
        computed = REGISTRY.measure(source).computed
        if not computed:
            return report[source]
        rule = REGISTRY[computed["rule"]]
        evidence = [figure(computed["from"][one.name], report) for one in rule.evidence]
        return rule.function(*evidence, **computed.get("with", {}))
    if "sum" in source:
        return sum(factor * report[name] for name, factor in source["sum"].items())
    ratio = source["ratio"]
    whole = figure(ratio["to"], report)
    if whole == 0:
        return Fraction(ratio["if_zero"] if of_nothing is None else source[of_nothing])
    return min(100 * figure(ratio["of"], report) / whole, Fraction(source["high"]))


def award(result, target, sign, below):
    miss = sign * (target - result)
    if miss <= 0:
        return TEN
    if below == "nothing" or target == 0:
        return Fraction(0)
    return max(TEN - TEN * miss / abs(target), Fraction(0))


def bonus(result, target, sign, way):
    excess = max(sign * (result - target), Fraction(0))
    if way["counted"] == "relative":
        excess = 100 * excess / target
    steps = floor(excess / way["per"]) if way.get("steps_of") == "whole" else excess / way["per"]
    return min(steps * way["each"], way.get("most", steps * way["each"]))


def against_leader(result, target, best):
    if result <= target:
        return max(5 * result / target, Fraction(0))
    return 5 + 5 * (result - target) / (best - target)


def expected(indicator, way, target, reports):
    sign = 1 if indicator.better == "higher" else -1
    results = {unit: figure(indicator.figure, report) for unit, report in reports.items()}
    worst = "low" if sign > 0 else "high"
    achieved = {unit: figure(indicator.figure, report, worst) for unit, report in reports.items()}
    best = sign * max(sign * value for value in achieved.values())
    if way.get("against") == "leader":
        return {unit: against_leader(value, target, best) for unit, value in achieved.items()}
    target = {"best": best, "mean": sum(results.values()) / len(results), None: target}[
        way.get("against")
    ]
    found = {unit: award(value, target, sign, way.get("below")) for unit, value in results.items()}
    if "each" in way:
        full = [unit for unit, earned in found.items() if earned == TEN]
        found |= {unit: TEN + bonus(achieved[unit], target, sign, way) for unit in full}
    return found


def draw_report(measures, chance):
    """Return figures near each other, so that shares lie around their targets; some are 0, some above their whole."""
    size = chance.choice((3, 20, 100))
    report = {}
    for measure in measures.values():
        limits = measure.quantity.range
        value = Fraction(chance.choice((0, *[chance.randint(size // 2, size) for _ in range(6)])))
        if limits.high < value:
            value = Fraction(chance.randint(int(limits.low), int(limits.high)))
        report[measure.id] = max(value, limits.low)
    return report


def as_typed(value, quantity):
    return quantity.format(value, "en") if quantity.names or quantity.unit == "yes_no" else value


def ways_of(ready, indicator, quantity):
    ways = [{"below": "nothing"}, {"below": "proportion"}, {"against": "best"}, {"against": "mean"}]
    if indicator.is_declared or "each" not in ready.optional:
        ways += [
            {"below": "nothing", "each": 2, "per": 3, "counted": "points", "steps_of": "whole"},
            {"below": "proportion", "each": 1, "per": 4, "counted": "relative", "most": 7},
            {"against": "mean", "below": "nothing", "each": 1, "per": 1, "counted": "points"},
        ]
    if indicator.better == "higher" and not quantity.names:
        ways.append({"against": "leader"})
    return ways


def prepared(ready, chance):
    """Return the quantity of the indicator, a target near the results, and reports as numbers and as typed."""
    covenant = cr.load(covenant_of({"use": ready.id, "with": {"against": "best"}})).covenant
    indicator = indicator_of(ready)
    quantity = list(covenant.lines)[indicator.line].sources["actual"].quantity
    reports = {unit: draw_report(covenant.measures, chance) for unit in UNITS}
    target = Fraction(max(1, min(int(figure(indicator.figure, reports["a"])), 100)))
    typed = {
        unit: {
            name: as_typed(value, covenant.measures[name].quantity)
            for name, value in report.items()
        }
        for unit, report in reports.items()
    }
    return quantity, target, reports, typed


def test_every_criterion_with_a_target_has_an_indicator():
    targets = {"target", "ceiling", "drop"}
    with_target = {ready.id for ready in REGISTRY.ready_criteria if targets & set(ready.settings)}

    assert len(with_target) >= 54
    assert with_target <= {ready.id for ready in INDICATORS}


@pytest.mark.parametrize("ready", INDICATORS, ids=lambda ready: ready.id)
def test_each_way_gives_what_the_manual_says(ready):
    indicator = indicator_of(ready)
    for number in range(ROUNDS):
        quantity, target, reports, typed = prepared(ready, random.Random(f"{ready.id}{number}"))
        ways = ways_of(ready, indicator, quantity)
        criteria = []
        for way in ways:
            has_target = way.get("against") in (None, "leader")
            settings = {**way, **({"target": as_typed(target, quantity)} if has_target else {})}
            criteria.append({"use": ready.id, "with": settings})
        if len(ready.definition["lines"]) > 1:  # its other line is met, and counts for half
            for report in typed.values():
                report["military.quota"] = report["military.enlisted"]

        standings = scored(covenant_of(*criteria), typed)

        for position, way in enumerate(ways, start=1):
            right = expected(indicator, way, target, reports)
            if len(ready.definition["lines"]) > 1:
                awards = expected(
                    indicator, {key: way[key] for key in way.keys() - {"each"}}, target, reports
                )
                right = {unit: right[unit] + (TEN - awards[unit]) / 2 for unit in right}
            assert points(standings, f"1.{position}") == right, way
        for language in ("vi", "en"):
            assert "{" not in standings["a"].ledger.text(language)


@pytest.mark.parametrize(
    "ready",
    [one for one in INDICATORS if one.indicator and one.definition["lines"]],
    ids=lambda ready: ready.id,
)
def test_the_own_lines_and_the_shared_way_agree(ready):
    """A setting that changes nothing, such as a cap out of reach, must not change the points by changing the way."""
    for number in range(ROUNDS):
        _, target, reports, typed = prepared(ready, random.Random(f"own{ready.id}{number}"))
        own = dict.fromkeys(ready.required, target)
        assert {shared_name(ready, name) for name in own} <= set(SETTINGS)
        if "each" in ready.optional:
            own["each"] = 1
        idle = {"most": 10**9} if "each" in own else {"each": 0}
        covenant = covenant_of(
            {"use": ready.id, "with": own}, {"use": ready.id, "with": own | idle}
        )

        standings = scored(covenant, typed)

        # Some own lines give a bonus for no work at all, or for a part above its whole.
        excess = {pair.part: pair.whole for pair in cr.load(covenant).covenant.parts}
        for unit, report in reports.items():
            is_usual = all(report.values()) and all(
                report[part] <= report[whole] for part, whole in excess.items()
            )
            if is_usual or "each" not in own:
                assert points(standings, "1.1")[unit] == points(standings, "1.2")[unit], report
