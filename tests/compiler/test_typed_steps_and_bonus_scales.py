"""A step is known from the formula of any rule, and bonuses are told as they count."""

import re
from pathlib import Path
from typing import Annotated, Literal

import pytest
import yaml

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules.plugin import Number, Points, Quantity, Sector

Amount = Annotated[Number, Quantity("any", low=0, high=10**6, decimals=None)]
Positive = Annotated[Number, Quantity("any", low=1, high=10**6, decimals=None)]
desk = Sector("desk", vi="Một cửa", en="Front desk", api=1)


@desk.rule(vi="Vượt", en="Beyond")
def beyond(
    done: Amount, /, *, plan: Positive, stride: Positive, counted: Literal["amount", "share"] = "amount", points: Points
) -> Points:
    """A point for each stride beyond the plan."""
    excess = max(done - plan, 0)
    if counted == "share":
        excess = excess / plan * 100
    return min(excess / stride, points)


def points_of(unit, done, **settings):
    title = "Thu (triệu đồng)" if unit == "money" else "Tỷ lệ"
    criterion = cr.Criterion("x", "Thu", 100, rule=beyond, with_=settings)
    covenant = cr.covenant_of("Giao ước", [criterion], measures={"x": cr.Measure(title, unit, low=0, high=10**6)})
    return cr.evaluate(covenant, {"x": done}).points


def test_a_step_is_typed_like_its_figure_or_as_the_choice_says():
    assert points_of("money", 7000, plan=4000, stride="1 tỷ") == 3
    assert points_of("percent", 86, plan=80, stride="2%") == 3
    assert points_of("money", 7000, plan=4000, stride="5%", counted="share") == 15


@pytest.mark.parametrize(
    ("stride", "counted", "code"), [("5%", "amount", "E278"), ("1 tỷ", "share", "E162"), ("1 tỷ", "shar", "E216")]
)
def test_a_step_of_the_other_choice_is_refused(stride, counted, code):
    with pytest.raises(cr.SpecError, match=code):
        points_of("money", 7000, plan=4000, stride=stride, counted=counted)


def with_slot():
    slot = m.Slot("pending", with_={"each": 1, "counted": "relative"})
    return m.to_dict(
        cr.covenant_of("Giao ước", [cr.Criterion("1", "Chỉ tiêu", 100, registered=slot, limits=m.Limits(bonus=10))])
    )


@pytest.mark.parametrize(
    ("scale", "messages"), [(100, []), (110, []), (120, ["the contents add up to 100 (bonus 10), the scale says 120"])]
)
def test_the_scale_may_hold_the_bonuses_of_criteria(scale, messages):
    problems = cr.check(with_slot() | {"scale": scale})

    assert [problem.message("en") for problem in problems if problem.code == "W303"] == messages


def test_the_sum_of_the_manual_fills_a_slot_and_promises_no_bonus():
    page = (Path(__file__).parents[2] / "docs/targets.md").read_text(encoding="utf-8")
    filling = yaml.safe_load(re.search(r"add up its figures: `(.*?)`", page)[1])
    units = [{"unit": name, "title": name, "slots": {"1": filling}} for name in "ab"]
    rows = [{"unit": name, "courts.stayed": 0, "courts.acquitted": count} for count, name in enumerate("ab")]

    bloc = cr.load(with_slot(), registrations={"covenant": "covenant", "units": units}, reports=rows)

    assert [result.total for result in cr.score(bloc)] == [100, 0]
    words = cr.rule_in_words(bloc, "1", unit="a")
    assert "Không có điểm thưởng" in words
    assert "chỉ tính khi" not in words
