"""The profile fills the slots of a sheet, and scores a commune that took the place of two."""

from fractions import Fraction
from pathlib import Path

import covenant_rules as cr
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._load.loader import check

SHEET = """\
covenant: khoi-xa
edition: "2026"
title: {vi: Khối thi đua cấp xã, en: Bloc of communes}
source: minh họa
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: competition, precision: rounded, ties: shared}
when_missing: pending
contents:
  - id: "1"
    title: {vi: Nhiệm vụ được giao, en: Tasks}
    points: 90
    criteria:
"""
SLOT = """\
      - id: "1.{number}"
        title: {{vi: Tiêu chí {number}, en: Criterion {number}}}
        points: 10
        registered: {{unfilled: pending}}
"""
UNITS = """\
covenant: khoi-xa
units:
  - unit: xa
    title: {vi: Xã, en: Commune}
    profile: commune
    active: {from: 2025-07-01}
    merged_from: [xa-cu, thi-tran-cu]
    targets:
      "1.3/1": {target: 80}
      "1.5/1": {target: 2}
      "1.6/1": {target: 5500}
      "1.7/1": {target: 40}
      "1.8/1": {target: 95}
"""
REPORTED = {
    "tasks_assigned": 50, "tasks_done": 50, "tasks_late": 10,
    "files_settled": 4000, "files_in_time": 3900, "files_online": 3000,
    "petitions_received": 40, "petitions_settled": 38, "digital_initiatives": 1,
    "budget_collected": 5800, "budget_second_half_before": 2600,
    "households_poor_before": 120, "households_poor": 90,
    "population": 20000, "insured": 19200,
    "accidents": 3, "accidents_before": 5, "deaths": 0, "deaths_before": 0, "injuries": 4, "injuries_before": 4,
}  # fmt: skip
# Model-calculated, 10 points each.
POINTS = {
    "1.1": 10,  # all done, 20 % late
    "1.2": Fraction("9.75"),  # 97.5 % in time
    "1.3": Fraction(75, 8),  # 75 % online, 80 wanted
    "1.4": Fraction("9.5"),  # 38 of 40
    "1.5": 5,  # one of two
    "1.6": 10
    + Fraction("1.6"),  # 5800 against 1500 + 900 of the two before the merger, and 2600: 16 % more
    "1.7": Fraction("7.5"),  # 30 households of 40
    "1.8": 10,  # 96 %, 95 wanted
    "1.9": 0,  # as many injured as before
}


def test_a_merged_commune_is_scored_by_the_profile(tmp_path: Path) -> None:
    """Nothing is left to mend, and each criterion gives the points that a hand finds."""
    slots = "".join(SLOT.format(number=number) for number in range(1, 10))
    tmp_path.joinpath("covenant.yaml").write_text(SHEET + slots, encoding="utf-8")
    tmp_path.joinpath("registrations.yaml").write_text(UNITS, encoding="utf-8")
    rows = [f"xa,communes.{name},{value}" for name, value in REPORTED.items()]
    rows += [
        f"{unit},communes.budget_first_half_before,{value}"
        for unit, value in (("xa-cu", 1500), ("thi-tran-cu", 900))
    ]
    tmp_path.joinpath("reports.csv").write_text(
        "\n".join(["unit,measure,value", *rows]), encoding="utf-8"
    )
    assert [str(found) for found in check(tmp_path, registry=Registry.discover())] == []
    card = cr.score(cr.load(tmp_path))["xa"].card
    assert {name: node.points.exact for name, node in card.criteria.items()} == POINTS
