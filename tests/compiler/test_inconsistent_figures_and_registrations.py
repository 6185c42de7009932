"""Figures and registrations that do not fit together are named; their sound twins pass in silence."""

import pytest
from tests.engine.scoring.years import (
    COUNT,
    PERCENT,
    TWO_MONTHS,
    covenant,
    criterion,
    merging,
    parts,
    score,
    share,
    with_jury,
    with_posts,
)

import covenant_rules as cr

MERGED = {"a": {"merged_from": ["x", "y"]}}
MONEY = {"title": "Thu", "unit": "money", "low": 0, "high": 9000, "decimals": 3}
SETTLED = {"done": {**COUNT, "merge": "sum"}, "received": {**COUNT, "merge": "sum"}}
RATIO = covenant(criterion(source=share("done", "received")), measures=SETTLED)
COMPUTED = covenant(measures={"rate": PERCENT, **SETTLED, "part": {"title": "Phần", "from": share("done", "received")}})
NESTED = covenant(
    criterion(source={"least": ["rate", share("done", "received")]}), measures={"rate": PERCENT, **SETTLED}
)
CAPPED = criterion(rule="core.proportional", **{"with": {"target": 80, "exceed": "stop"}, "from": {"actual": "rate"}})
BOUNDED = covenant(criterion(registered={"unfilled": "pending", "bounded": True}))
PER_CASE = {"with": {"each": 5}, "from": {"count": "cases"}}


def banded(table):
    return merging("mean", criterion(rule="core.banded", **{"with": {"table": table}}))


def rates(**values):
    return {unit: {"rate": value} for unit, value in values.items()}


def divided(first, second):
    return {unit: {"merged_from": ["y"], "shares": {"y": part}} for unit, part in (("a", first), ("b", second))}


def filled(*lines):
    return {"a": {"slots": {"1.1": {"lines": list(lines)}}}}


# The code, the year for a value, a value that is wrong, and one that is sound.
CASES = [
    ("E430", lambda post: (with_posts(), {}, {"a": {"post": post}}), "boss", "leader"),
    ("E431", lambda period: (with_posts(), {}, {"a": {"post": {period: "clerk"}}}), "t9", "t1"),
    ("E515", lambda node: (with_posts() | {"posts": {"clerk": [node]}}, {"a": {}}), "9", "1.1"),
    ("E432", lambda unit: (covenant(), {}, {"a": {"merged_from": ["y"], "shares": {unit: 40}}}), "z", "y"),
    ("E433", lambda part: (covenant(), {}, divided(40, part)), 61, 60),
    ("E433", lambda part: (covenant(), {}, divided(40, part)), 0, 30),
    ("E434", lambda unit: (merging("sum"), rates(x=10, y=20), {**MERGED, "b": {"merged_from": [unit]}}), "y", "z"),
    ("E435", lambda keys: (covenant(), {}, {"a": {"bloc": "I"}, "b": {"bloc": "II"}, "c": keys}), {}, {"bloc": "I"}),
    ("E436", lambda juror: (with_jury("mean", juror, True), {"a": {}}), "b", "a"),
    ("E437", lambda juror: (covenant(measures={"rate": {**PERCENT, "juror": juror}}), {"a": {}}), True, False),
    ("E438", lambda part: (covenant(), {}, {"a": {"merged_from": ["y"], "shares": {"y": part}}}), 1, 100),
    *(
        (
            "E439",
            lambda lines: (BOUNDED, {}, filled({"award": "core.full"}, *lines)),
            [{effect: "core.per_case", **PER_CASE}],
            [],
        )
        for effect in ("bonus", "penalty", "veto")
    ),
    ("E439", lambda cap: (BOUNDED, {}, filled({"award": "core.per_case", "at_most": cap, **PER_CASE})), 101, 100),
    ("E440", lambda stage: (covenant(corrects={"final": stage}), {"a": {}}), "Final", "self"),
    ("W656", lambda stage: (covenant(corrects={stage: "self"}), rates(a=90)), "final", "review"),
    ("E641", lambda bloc: (covenant(), {"a": {"rate": 9, "bloc": bloc}}, {"a": {"bloc": "Bắc"}}), "Nam", "bắc"),
    (
        "E642",
        lambda bloc: (covenant(), {"a": {"rate": 9, "bloc": "I"}, "b": {"rate": 9, "bloc": bloc}, "c": {}}),
        "II",
        "I",
    ),
    ("E643", lambda juror: (with_jury("mean", juror, True), {"a": {"not_applicable:m1": "có"}}), "a", True),
    ("E644", lambda way: (merging(way), rates(x=90, y=81), MERGED), "sum", "mean"),
    ("E644", lambda rate: (banded({"0": 100, ">= 1": 0}), rates(x=0, y=rate), MERGED), 1, 2),
    ("E544", lambda points: (covenant(), {"a": {"rate": 80, "agreed:1.1": points}}), 950, 95),
    ("W645", lambda points: (covenant(), {"a": {"rate": 80, "agreed:1.1": points}}), 150, 95),
    ("W645", lambda points: (covenant(periods=TWO_MONTHS), {"a": {"agreed:1": points}}), 101, 100),
    ("E522", lambda points: (covenant(periods=TWO_MONTHS), {"a": {"rate@t1": 80, "points:1.1@t1": points}}), 85, 80),
    (
        "W646",
        lambda key: (covenant(periods=TWO_MONTHS), {"a": {key: 9, "not_applicable:@t1": "có"}}),
        "rate@t1",
        "rate@t2",
    ),
    ("W647", lambda mark: (with_jury("mean", "a", True), {"a": {mark: 90}}), "m0", "m1"),
    ("W648", lambda mark: (with_posts(), {"a": {f"not_applicable:{mark}": "có"}}), "1.2@t1", "1.2"),
    ("E509", lambda node: (with_posts(), {"a": {f"agreed:{node}": 90}}, {"a": {"post": "clerk"}}), "1.2", "1.1"),
    ("E650", lambda done: (COMPUTED, {"a": {"done": done, "received": 30}}), 40, 30),
    ("W650", lambda done: (RATIO, {unit: {"done": done, "received": 30} for unit in "xy"}, MERGED), 40, 30),
    ("E650", lambda done: (NESTED, {"a": {"done": done, "received": 30, "rate": 50}}), 40, 30),
    ("E651", lambda done: (RATIO, {"a": {"done": done, "received": 0}}), 5, 0),
    ("W652", lambda rate: (merging("sum", CAPPED), rates(x=90, y=rate), MERGED), 11, 10),
    ("W653", lambda rate: (banded({"0": 100, "1": 50, "otherwise": 75}), rates(x=0, y=rate), MERGED), 1, 2),
    ("W654", lambda unit: (covenant(criterion(graded=1)), {unit: {"1.1": 90}}, MERGED), "x", "a"),
    ("W655", lambda rate: (covenant(), rates(a=1, b=95, c=rate)), 90, 20),
    ("W655", lambda rate: (covenant(CAPPED, measures={"rate": MONEY}), rates(a=rate, b=1900, c=1800)), "2.5", "150"),
]


def findings(sheet, *year):
    """Return the diagnostics of a year, but for lints of the covenant."""
    diagnostics = cr.check(sheet, **parts(*year))
    return [problem for problem in diagnostics if not problem.code.startswith(("W2", "W3", "W42"))]


@pytest.mark.parametrize(
    ("code", "year", "wrong", "sound"), CASES, ids=[f"{case[0]}-{n}" for n, case in enumerate(CASES)]
)
def test_what_does_not_fit_is_named_with_its_location(code, year, wrong, sound):
    problems = findings(*year(wrong))
    assert [problem.code for problem in problems] == [code]
    assert problems[0].span is not None
    assert code in str(problems[0].to_dict())
    assert findings(*year(sound)) == []


@pytest.mark.parametrize("period", ["q1", "t2..t1", "t1..t9"])
def test_an_unknown_period_is_refused(period):
    with pytest.raises(cr.CovenantError) as caught:
        score(covenant(periods=TWO_MONTHS), {"a": {}}, period=period)
    assert caught.value.diagnostics[0].code == "E640"
