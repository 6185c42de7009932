"""What forms and accounts say of rules that an author wrote with branches."""

import re
from typing import Annotated

import pytest
from tests.support.own_rules import declare, function_of
from tests.support.small_covenants import COUNT, SHARE, covenant, criterion

import covenant_rules as cr
from covenant_rules._explain.rules.methods import Method
from covenant_rules._testing import checks
from covenant_rules.plugin import Number, Points, Quantity, Sector

DANGERS = ("low", "high")
Share = Annotated[Number, Quantity("percent", low=0, high=100, decimals=1)]
Allowed = Annotated[Number, Quantity("number", low=0.5, high=100, decimals=1)]
Danger = Annotated[str, Quantity("level", names=DANGERS)]
forest = Sector("forest", vi="Rừng", en="Forest", api=1)


@forest.rule(vi="Trong mức cho phép", en="Within the allowance")
def within(area: Share, danger: Danger, /, *, allowed: Allowed, points: Points) -> Points:
    return points if area <= allowed * {"low": 1, "high": 1.3}[danger] else 0


@forest.rule(vi="Diện tích cháy", en="Burnt area")
def burnt(area: Share, danger: Danger, /, *, allowed: Allowed, points: Points) -> Points:
    allowed = allowed * {"low": 1, "high": 1.3}[danger]
    return points * (1 - min(0.7 * (max(0, area - allowed) / allowed), 0.9))


def bloc_of(rule):
    line = {"award": rule, "with": {"allowed": 10}, "from": {"area": "x", "danger": "y"}}
    measures = {"x": SHARE, "y": {"title": "Danger", "unit": "level", "names": list(DANGERS)}}
    return cr.load(
        covenant([criterion(10, line)], measures),
        reports=[{"unit": "a", "x": 17, "y": "high"}],
        registry=cr.Registry.of(forest),
    )


@pytest.mark.parametrize("rule", ["forest.within", "forest.burnt"])
def test_the_value_that_earns_the_standard_points_is_named(rule):
    account = cr.evaluate(bloc_of(rule), {"x": 17, "y": "high"}).text("en")

    assert "It would earn 10 points if rate fell to 13 %" in account


def test_a_factor_of_a_rule_is_not_tried_as_a_level():
    rule = cr.Registry.of(forest)["forest.burnt"]

    assert list(checks.edges(None, rule)) == []


def test_a_form_calls_levels_by_their_names():
    page, _ = cr.questions(bloc_of("forest.burnt"), "a", language="en")

    assert any("is low:" in text and "is high:" in text for row in page.rows for text in row.texts)


@pytest.mark.parametrize(("effect", "names_zero"), [("award", True), ("bonus", False)])
def test_a_form_names_a_row_without_points_only_for_an_award(effect, names_zero):
    rows = [
        {"when": {"a": ">= 7", "b": ">= 8"}, "points": 2},
        {"when": {"a": ">= 13", "b": "< 8"}, "points": 0},
        {"when": {}, "points": 0},
    ]
    line = {effect: "core.decision", "with": {"rows": rows}, "from": {"a": "a", "b": "b"}}
    bloc = cr.load(covenant([criterion(2, line)], {"a": COUNT, "b": COUNT}))
    (item,) = bloc.covenant.criteria

    text = Method(item, bloc.covenant, "en").listed()

    assert "7" in text
    assert ("13" in text) is names_zero


def words_of(body, *figures):
    function, _ = declare(function_of(body, figures))
    zone = cr.Measure("Zone", "level", names=("kém", "khá", "tốt"))
    task = cr.Criterion("t", "Task", 10, rule=function, from_={name: name for name in figures})
    return cr.rule_in_words(cr.covenant_of("Covenant", [task], measures={"level": zone}), "t", language="en")


@pytest.mark.parametrize("first", ["", "if n > 3:\n    return 0\n"])
@pytest.mark.parametrize("limits", [(15, 20, 28), (28, 15, 20), (20, 28, 20)])
def test_each_limit_stands_beside_its_own_zones(first, limits):
    by_zone = dict(zip(("kém", "khá", "tốt"), limits, strict=True))
    body = f"{first}top = {by_zone}[level]\nif x <= top:\n    return 10\nreturn 5 if x <= top + 3 else 0"

    words = words_of(body, "x", "n", "level").lower()

    beside = re.findall(r"(kém|khá|tốt):.*\n.* (\d+) % or less: 10 points", words)
    assert {zone: int(limit) for zone, limit in beside} == by_zone


@pytest.mark.parametrize(("test", "can_be_zero"), [("x >= n", False), ("x > n", True)])
def test_a_divisor_of_zero_is_named_only_where_it_can_occur(test, can_be_zero):
    words = words_of(f"10 if {test} else ratio(10 * x, n, if_zero=3)", "x", "n")

    assert ("where the divisor is 0" in words) is can_be_zero
