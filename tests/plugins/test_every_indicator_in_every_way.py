"""Every indicator of the sectors, scored in every shared way, against a calculation from the manual's words."""

import os
import random
from fractions import Fraction
from itertools import product
from math import floor

import pytest
from tests.support.one_criterion import covenant_of, points
from tests.support.refusals import load_as_read

import covenant_rules as cr
from covenant_rules._engine.rules.indicators import BONUS_SETTINGS, CHOICES
from covenant_rules._engine.rules.ready import common_setting_name, indicator_of, with_indicator_lines

pytestmark = pytest.mark.slow

REGISTRY = cr.Registry.discover()
INDICATORS = [ready for ready in REGISTRY.ready_criteria if indicator_of(ready)]
ROUNDS = 20 if os.environ.get("COVENANT_RULES_THOROUGH") else 1
UNITS = "abcdef"
TEN = Fraction(10)


def scored(covenant, figures):
    """Score also a part above its whole, which a merger or a link may bring, though a unit cannot report it."""
    bloc = load_as_read(covenant, reports=[{"unit": unit, **row} for unit, row in figures.items()])
    assert {problem.code for problem in bloc.warnings if problem.severity == "error"} <= {"E270"}
    return cr.score(bloc)


def figure(source, report, of_nothing=None):
    """Return the value of a source, read here and not by the engine."""
    if isinstance(source, str):
        computed = REGISTRY.measure(source).computed
        if not computed:
            return report[source]
        rule = REGISTRY[computed["rule"]]
        evidence = [figure(computed["from"][one.name], report) for one in rule.evidence]
        if of_nothing and source == "police.offences_fall" and not any(evidence):
            return REGISTRY.measure(source).quantity.low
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
    if below == "ratio":
        return TEN * (result / target) ** sign if min(result, target) > 0 else Fraction(0)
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
        counted = {unit: max(achieved[unit], min(results[unit], target)) for unit in reports}
        return {unit: against_leader(value, target, best) for unit, value in counted.items()}
    target = {"best": best, "mean": sum(results.values()) / len(results), None: target}[way.get("against")]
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


def as_target(value, quantity):
    """Return a target as written; a low per cent needs its sign, or it may be a fraction or an amount."""
    return f"{value}%" if quantity.unit == "percent" else as_typed(value, quantity)


def choices_of(ready, name):
    """Return the choices of a shared setting. A sector's own second line takes `below` too, and knows no `ratio`."""
    return [word for word in CHOICES.get(name, ()) if word != "ratio" or len(ready.definition["lines"]) <= 1]


def ways_of(ready, indicator, quantity):
    ways = [{"below": word} for word in choices_of(ready, "below")] + [{"against": "best"}, {"against": "mean"}]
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
        unit: {name: as_typed(value, covenant.measures[name].quantity) for name, value in report.items()}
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
            settings = {**way, **({"target": as_target(target, quantity)} if has_target else {})}
            criteria.append({"use": ready.id, "with": settings})
        if len(ready.definition["lines"]) > 1:  # its other line is met, and counts for half
            for report in typed.values():
                report["military.quota"] = report["military.enlisted"]

        standings = scored(covenant_of(*criteria), typed)

        for position, way in enumerate(ways, start=1):
            right = expected(indicator, way, target, reports)
            if len(ready.definition["lines"]) > 1:
                awards = expected(indicator, {key: way[key] for key in way.keys() - {"each"}}, target, reports)
                right = {unit: right[unit] + (TEN - awards[unit]) / 2 for unit in right}
            assert points(standings, f"1.{position}") == right, way
        for language in ("vi", "en"):
            assert "{" not in standings["a"].ledger.text(language)


def edge_reports(measures):
    """Return every mixture of a few values, so that each whole is 0 somewhere, and each part above its whole."""
    choices = []
    for measure in measures.values():
        limits = measure.quantity.range
        values = {max(min(Fraction(value), limits.high), limits.low) for value in (0, 3, 4, 10)}
        choices.append([as_typed(value, measure.quantity) for value in sorted(values)])
    mixtures = product(*choices)
    if len(choices) > 4:  # too many to try them all
        chance = random.Random(0)
        mixtures = [[*map(chance.choice, choices)] for _ in range(100)]
    return {f"u{number}": dict(zip(measures, values, strict=True)) for number, values in enumerate(mixtures)}


def own_settings(ready, target):
    """Yield the settings that the criterion's own lines take, with each choice, with a bonus and without."""
    plain = dict.fromkeys(ready.required, target)
    yield plain
    if "each" in ready.optional:
        plain = plain | {"each": 2}
        yield plain
    for name in ready.defaults:
        for word in choices_of(ready, common_setting_name(ready, name)):
            yield plain | {name: word}


def spelled_out(ready, settings):
    """Return *settings* with every default written, and a bonus or a cap that cannot matter."""
    shared = {common_setting_name(ready, name): value for name, value in settings.items()}
    defaults = with_indicator_lines(ready, {}).defaults
    names = ["target", "below"]
    if ready.indicator or "each" not in ready.optional:
        names += BONUS_SETTINGS
        shared = {"each": 0, "most": 10**9} | shared
    return {name: defaults[name] for name in names if name in defaults} | shared


def is_share(indicator):
    return not isinstance(indicator.figure, str) and "ratio" in indicator.figure


def has_a_target(ready):
    """Say whether its own lines compare with a target; the steps of a decree do not."""
    names = {common_setting_name(ready, name) for name in ready.settings}
    return "target" in names or "target" in indicator_of(ready).defaults


@pytest.mark.parametrize("ready", [*filter(has_a_target, INDICATORS)], ids=lambda ready: ready.id)
def test_spelling_out_settings_changes_no_points(ready):
    criterion = {"use": ready.id, "points": ready.points or 10}
    quantity, *_ = prepared(ready, random.Random(0))
    targets = quantity.names[1:] or (3, 35)
    if is_share(indicator_of(ready)):
        targets = [as_target(value, quantity) for value in targets]
    ways = [settings for target in targets for settings in own_settings(ready, target)]
    brief = covenant_of(*(criterion | {"with": way} for way in ways))
    long = covenant_of(*(criterion | {"with": spelled_out(ready, way)} for way in ways))
    reports = edge_reports(cr.load(brief).covenant.measures)

    by_brief = scored(brief, reports)
    by_long = scored(long, reports)

    for number, way in enumerate(ways, start=1):
        assert points(by_brief, f"1.{number}") == points(by_long, f"1.{number}"), way
