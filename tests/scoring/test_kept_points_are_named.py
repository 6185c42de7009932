"""W658 names the stated points that a correction keeps only where it concerns them, in folders and frames alike."""

import re
from itertools import product
from random import Random

import polars as pl
import pytest
from tests.columns.dirty_tables import ONLY_COLUMNS
from tests.properties.effort import never_few
from tests.support import small_covenants
from tests.support.shortcuts import replaced

import covenant_rules as cr

CONTENTS = {"1": ["1.1", "1.2"], "2": ["2.1", "2.2"]}
CRITERIA = [*CONTENTS["1"], *CONTENTS["2"]]
MONTHS = ("t1", "t2")
LATE = {"id": "late", "penalty": "core.per_case", "with": {"each": 1}, "from": {"count": "late"}}
RULES = {node: {"graded": 1} for node in CRITERIA} | {"1.1": {"lines": [{"award": "core.full"}, LATE]}}
COVENANT = small_covenants.covenant(
    [],
    {"late": {"title": "Late", "unit": "count", "low": 0, "high": 10, "merge": "sum"}},
    corrects={"final": "self"},
    periods=[{"id": month, "title": month, "weight": 1} for month in MONTHS],
    contents=[
        small_covenants.content(content, [{"points": 10} | RULES[node] for node in criteria])
        for content, criteria in CONTENTS.items()
    ],
)
MONTHLY = [f"points:{node}@{month}" for node, month in product(CRITERIA, MONTHS)]


def rows_of(unit, stage, keys):
    """Return rows that never contradict each other: 8 points for a criterion, 16 for a content, and two late files."""

    def value(key):
        kind, node, _ = parts_of(key)
        return {"": "2", "waiver": "Council"}.get(kind, "16" if node in CONTENTS else "8")

    return [{"unit": unit, "stage": stage, "measure": key, "value": value(key), "note": "Meeting"} for key in keys]


def parts_of(key):
    return re.fullmatch(r"(?:(\w+):)?([^@]+)@?(.*)", key).groups("")


def named(result):
    return {
        warning.values["unit"].en: set(re.findall(r"`(.+?)`", warning.values["rows"].en))
        for warning in result.warnings
        if warning.code == "W658"
    }


def must_be_named(kept, corrections):
    kind, node, month = parts_of(kept)
    if kind != "points":
        return True
    at_that_time = [parts for parts in map(parts_of, corrections) if not month or parts[2] in ("", month)]
    for other_kind, other, other_month in at_that_time:
        filled = [parts for parts in at_that_time if parts[1] in CRITERIA and parts[2] == other_month]
        if other_kind not in ("points", "agreed") or other in (node, *CONTENTS.get(node, ())) or len(filled) > 2:
            return True
    return False


def drawn_keys(dice, share):
    rows = [f"{node}{mark}" for node, mark in product([*CRITERIA, *CONTENTS], ["", "@t1", "@t2"])]
    keys = [f"points:{row}" for row in rows] + ["late@t1", "late@t2"]
    return [key for key in keys if dice.random() < share] or [dice.choice(keys)]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(never_few(200)))
def test_kept_points_are_named_where_a_correction_concerns_them(seed):
    dice = Random(seed)
    rows, expected = [], {}
    for unit in "abcdef":
        earlier, corrections = drawn_keys(dice, 0.7), drawn_keys(dice, dice.choice([0, 0.1, 0.4]))
        rows += rows_of(unit, "self", earlier) + rows_of(unit, "final", corrections)
        kept = [key for key in earlier if key.startswith("points:") and key not in corrections]
        if to_name := {key for key in kept if must_be_named(key, corrections)}:
            expected[unit] = to_name

    assert named(cr.load(COVENANT, reports=rows)) == expected
    with replaced(ONLY_COLUMNS):
        assert named(cr.score(cr.load(COVENANT), pl.DataFrame(rows))) == expected


def test_one_corrected_cell_names_only_the_kept_decisions():
    earlier = [*MONTHLY[1:-1], "agreed:2.2@t2", "late@t1", "waiver:late@t1"]
    rows = rows_of("a", "self", earlier) + rows_of("a", "final", ["agreed:1.2@t2"])

    assert named(cr.load(COVENANT, reports=rows)) == {"a": {"agreed:2.2@t2", "waiver:late@t1"}}


def test_a_corrected_figure_of_a_predecessor_concerns_the_points_of_the_merged_unit():
    units = {"covenant": COVENANT["covenant"], "units": [{"unit": "new", "title": "New", "merged_from": ["x", "y"]}]}
    rows = rows_of("new", "self", ["points:1.1@t1", "points:1.1@t2"]) + rows_of("new", "final", ["points:2.1@t2"])
    rows += rows_of("x", "self", ["late@t1"]) + rows_of("x", "final", ["late@t1"])

    assert named(cr.load(COVENANT, registrations=units, reports=rows)) == {"new": {"points:1.1@t1"}}
