"""Caps above a rounded level. Expected values are worked out in the comments, and model-labelled."""

from __future__ import annotations

from fractions import Fraction
from typing import Any

import pytest

import covenant_rules as cr

STAGES = ("line", "criterion", "content", "total")


def year(stage: str, thirds: list[tuple[int, int, int]], content: dict[str, Any], **top: Any) -> dict[str, Any]:
    """Return a covenant and a report in which criteria earn so many thirds as award, bonus and penalty."""
    measures = {}
    criteria = []
    row = {"unit": "a"}
    for number, figures in enumerate(thirds, 1):
        lines = []
        for effect, figure in zip(("award", "bonus", "penalty"), figures, strict=True):
            name = f"{effect}{number}"
            measures[name] = {"title": name, "unit": "count", "low": 0, "high": 30}
            row[name] = str(figure)
            settings = {"target": 30, "exceed": "stop"}
            lines.append({effect: "core.proportional", "with": settings, "from": {"actual": name}})
        criteria.append({"id": f"1.{number}", "title": "Tiêu chí", "points": 10, "lines": lines})
    covenant = {
        "covenant": "khoi",
        "edition": "2026",
        "title": "Giao ước",
        "rounding": {"decimals": 2, "mode": "half_up", "at": stage},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "measures": measures,
        "contents": [{"id": "1", "title": "Nhiệm vụ", "points": 10 * len(criteria), "criteria": criteria, **content}],
        **top,
    }
    return {"covenant": covenant, "rows": [row]}


def total(given: dict[str, Any]) -> Fraction | None:
    return cr.score(cr.load(given["covenant"], reports=given["rows"]))["a"].total


@pytest.mark.parametrize("stage", STAGES)
@pytest.mark.parametrize("is_on_top", [False, True])
@pytest.mark.parametrize(
    ("thirds", "limits", "expected"),
    [
        ((30, 10, 0), {"bonus": 2.5}, "12.5"),
        ((10, 10, 0), {"bonus": 2.5}, "5.83"),  # 3.33 + 2.5, though 10/3 + 10/3 rounds up
        ((30, 0, 10), {"penalty": 2.5}, "7.5"),
        ((20, 0, 10), {"penalty": 2.5}, "4.17"),  # 6.67 - 2.5
        ((30, 10, 1), {"bonus": 2.5}, "12.17"),  # 10 - 0.33 + 2.5
        ((30, 1, 10), {"penalty": 2.5}, "7.83"),  # 10 + 0.33 - 2.5
        ((30, 20, 10), {"bonus": 2.5, "penalty": 1}, "11.5"),
        ((30, 20, 1), {"net": {"high": 2.5}}, "12.5"),
        ((30, 1, 20), {"net": {"low": -2.5}}, "7.5"),
    ],
)
def test_a_cap_gives_the_same_total_at_every_level_and_stage(stage, is_on_top, thirds, limits, expected):
    given = year(stage, [thirds], {}, limits=limits) if is_on_top else year(stage, [thirds], {"limits": limits})

    assert total(given) == Fraction(expected)


@pytest.mark.parametrize("stage", STAGES)
def test_a_cap_finer_than_the_step_is_named_or_rounded(stage):
    given = year(stage, [(30, 10, 0)], {}, limits={"bonus": 2.5551})
    assert ("W273" in {problem.code for problem in cr.check(given["covenant"])}) == (stage != "total")

    given["covenant"]["rounding"]["and_total"] = True

    assert total(given) == Fraction("12.56")


def test_a_cap_holds_for_the_rounded_bonus():
    """Three bonuses of 2/3 are 2 exactly, but add 0.67 each to their criteria."""
    assert total(year("criterion", [(30, 2, 0)] * 3, {"limits": {"bonus": 2}})) == 32


def test_a_cap_takes_nothing_where_there_is_no_bonus():
    """20/3 - 1/3 rounds to 6.33, while its parts round to 6.67 and 0.33; 10/3 - 2/3 to 2.67, not 3.33 - 0.67."""
    assert total(year("criterion", [(20, 0, 1), (10, 0, 2)], {"limits": {"bonus": 0, "penalty": 5}})) == 9


@pytest.mark.parametrize("stage", STAGES)
def test_a_mean_of_rounded_points_is_rounded_on_request(stage):
    """(10 + 10 + 0) / 3; without the request `check` says that the total has more decimals."""
    given = year(stage, [(30, 0, 0), (30, 0, 0), (0, 0, 0)], {"combine": "mean"})
    given["covenant"]["contents"][0]["points"] = 10
    is_advised = "W273" in {problem.code for problem in cr.check(given["covenant"])}
    assert is_advised == (stage in ("line", "criterion"))
    assert total(given) == Fraction("20/3" if is_advised else "6.67")

    given["covenant"]["rounding"]["and_total"] = True

    assert total(given) == Fraction("6.67")
    assert "W273" not in {problem.code for problem in cr.check(given["covenant"])}
