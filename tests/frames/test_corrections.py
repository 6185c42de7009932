"""Stages that correct each other give the same in columns as unit by unit.

`python -m tests.frames.test_corrections FIRST LAST` runs more seeds.
"""

import sys
from random import Random

import polars as pl
import pytest
from tests.frames.dirty_tables import ONLY_COLUMNS, UNIT_BY_UNIT
from tests.frames.true_years import TARGET, WEIGHTS, as_long, covenant, frame
from tests.support.shortcuts import replaced

import covenant_rules as cr

STAGES = ("self", "review", "final")
UNITS = [("An", "x"), ("Ba", "x"), ("Hòa", "y"), ("An", "y"), ("Ca", "z"), ("Du", "z")]
FIGURES = {"rate": ["50", "77,5", "100%"], "late": ["0", "1", "4"], "done": ["90", "150", "260"]}
DECISIONS = {
    "invalid:rate": ["có", "có", "không"],
    "not_applicable:b": ["có", "có", "không"],
    "waiver:b/2": ["Hội đồng", "Huyện ủy", "không"],
}
SLIPS = [{"rate": "180"}, {"late": "chưa có"}, {"done": "\u200b"}, {TARGET: "75"}, {"unit": None}]


def add_points(rows):
    """Give some rows stated or agreed points, or both. A later rejection would leave the columns, so none stays."""
    dice = Random(len(rows))
    for row in rows:
        row.pop("invalid:rate", None)
        row |= {f"{kind}:a": dice.choice(["20", "31"]) for kind in ("points", "agreed") if dice.random() < 0.2}


def drawn_rows(dice, *, has_both_kinds):
    """Return the rows of up to three stages, of which all but the first are sparse."""
    periods = dice.choice([[{}], [{"period": period} for period in WEIGHTS]])
    is_long = dice.random() < 0.4
    decisions = DECISIONS if is_long or dice.random() < 0.5 else DECISIONS | {"agreed:a": ["33", "12,5"]}
    rows = []
    for stage in sorted(dice.sample(STAGES, dice.choice([1, 2, 2, 3, 3])), key=STAGES.index):
        share = 0.4 if rows else 0.9
        for unit, bloc in dice.sample(UNITS, 4 if rows else 5):
            target = {TARGET: dice.choice(["100", "210"])} if dice.random() < share else {}
            for period in periods:
                row = {"unit": unit, "bloc": bloc, "stage": stage, "note": "Hội nghị", **period, **target}
                row |= {name: dice.choice(cells) for name, cells in FIGURES.items() if dice.random() < share}
                row |= {name: dice.choice(cells) for name, cells in decisions.items() if dice.random() < 0.25}
                rows.append(row)
    for row in dice.sample(rows, dice.choice([0, 1, 2])):
        row.update(dice.choice([*SLIPS, {"unit": row["unit"].upper()}, {"bloc": "z"}]))
    if has_both_kinds:
        add_points(rows)
    if is_long:
        rows = as_long(rows)
    if dice.random() < 0.2:
        at = dice.randrange(len(rows))
        rows.insert(at, rows[at])
    return rows[:: dice.choice([1, -1])]


def outcome(scores, stage):
    counting = STAGES[: STAGES.index(stage) + 1]
    of_stages = [w for w in scores.warnings if w.code == "W656" and w.values["stage"].en in counting]
    refused = {cell.unit for cell in scores.bad}
    return {
        "types": scores.table.schema,
        "rows": scores.table.rows(),
        # A folder names a second bloc or a new name at the first figure of its stage, which may stand in another row.
        "bad": {(cell.unit, cell.found.code, cell.found.code in ("E641", "E546") or cell.row) for cell in scores.bad},
        "nothing to correct": [w.message("en") for w in of_stages],
        "authorities": sorted(
            w.message("en")
            for w in scores.warnings
            if w.code == "W658" and stage == STAGES[-1] and w.values["unit"].en not in refused
        ),
    }


def both_ways(seed):
    dice = Random(seed)
    rows = drawn_rows(dice, has_both_kinds=seed % 3 == 0)
    stages = [stage for stage in STAGES if any(row["stage"] == stage for row in rows)]
    stage = dice.choice([*stages, stages[-1], stages[-1]])
    for way in (ONLY_COLUMNS, UNIT_BY_UNIT):
        with replaced(way):
            scores = cr.score(covenant(periods="period" in rows[0]), frame(rows), stage=stage, ledger=True)
        yield outcome(scores, stage)


@pytest.mark.bulk
@pytest.mark.parametrize("seed", [*range(40), 73, 141, 156])  # absent namesakes, and a newcomer beside blanks
def test_corrections_are_the_same_in_both_ways(seed):
    in_columns, by_unit = both_ways(seed)
    assert in_columns == by_unit


@pytest.mark.parametrize("way", [ONLY_COLUMNS, UNIT_BY_UNIT], ids=["columns", "by unit"])
@pytest.mark.parametrize(
    ("stage", "total", "missing"),
    [
        ("review", 50, []),
        ("appraisal", 66, ["review"]),
        ("council", 66, ["review"]),
        ("Sơ kết", 66, []),
        (None, 66, []),
    ],
)
def test_a_correction_under_a_name_that_corrects_lacks_is_told_and_a_skipped_stage_is_not(way, stage, total, missing):
    """An earns 40 % of its rate, and 30 less 2 for each late report."""
    rows = [
        {"unit": "An", "stage": "self", "rate": 95, "late": 0, "done": 0, TARGET: 100},
        *([{"unit": "An", "stage": stage, "rate": 55}] if stage else []),
        {"unit": "An", "stage": "final", "late": 1},
    ]
    with replaced(way):
        scores = cr.score(covenant(periods=False), frame(rows), stage="final")
    assert scores.table["total"].to_list() == [total]
    assert [w.values["earlier"].en for w in scores.warnings if w.code == "W656"] == missing


@pytest.mark.parametrize("shape", [list, as_long], ids=["wide", "long"])
@pytest.mark.parametrize(("earlier", "later"), [("points:a", "agreed:a"), ("agreed:a", "points:a")])
def test_later_points_replace_those_of_the_other_kind(shape, earlier, later):
    """An earns 30 for no late report, beside the points of `a`."""
    unit = {"unit": "An", "bloc": "x", "note": "Hội nghị"}
    rows = [
        unit | {"stage": "self", earlier: "20", "late": "0", "done": "0", TARGET: "100"},
        unit | {"stage": "review", later: "31"},
    ]
    with replaced(ONLY_COLUMNS):
        scores = cr.score(covenant(periods=False), frame(shape(rows)), stage="review")
    assert scores.table["total"].to_list() == [61]


@pytest.mark.parametrize("way", [ONLY_COLUMNS, UNIT_BY_UNIT], ids=["columns", "by unit"])
def test_a_row_of_a_later_stage_moves_no_unit_to_another_bloc(way):
    figures = {"rate": 50, "late": 0, "done": 0, TARGET: 100}
    places = [("An", "x", "self"), ("Ba", "x", "self"), ("An", "y", "review"), ("Ba", "x", "review")]
    rows = [{"unit": unit, "bloc": bloc, "stage": stage, **figures} for unit, bloc, stage in places]
    with replaced(way):
        scores = cr.score(covenant(periods=False), frame(rows), stage="self")
    assert scores.table.select("unit", "bloc").rows() == [("An", "x"), ("Ba", "x")]


@pytest.mark.parametrize("way", [ONLY_COLUMNS, UNIT_BY_UNIT], ids=["columns", "by unit"])
@pytest.mark.parametrize("blocs", ["xyz", (1000, 2000, 3000), (1.0, 2.0, 3.0)])
@pytest.mark.parametrize("is_ranked", [True, False])
def test_neither_bloc_that_a_unit_names_is_ranked_without_it(way, blocs, is_ranked):
    x, y, z = blocs
    figures = {"rate": 50, "late": 0, "done": 0, TARGET: 100}
    places = [("An", x, "self"), ("Ba", x, "self"), ("Ca", y, "self"), ("Du", z, "self"), ("An", y, "final")]
    rows = [
        {"unit": unit, "bloc": bloc, "stage": stage, "ranked": is_ranked or unit != "An", **figures}
        for unit, bloc, stage in places
    ]
    with replaced(way):
        scores = cr.score(covenant(periods=False), pl.DataFrame(rows), stage="final")
    beside_an = (None, 1, 2) if is_ranked else (1, 1, 1)
    assert scores.table.select("rank", "rank_best", "rank_worst").rows()[1:] == [beside_an, beside_an, (1, 1, 1)]


@pytest.mark.parametrize("way", [ONLY_COLUMNS, UNIT_BY_UNIT], ids=["columns", "by unit"])
@pytest.mark.parametrize("shape", [list, as_long], ids=["wide", "long"])
@pytest.mark.parametrize(
    ("last_row", "is_doubtful"),
    [
        *(({"unit": name}, True) for name in ("An Bìn", "A.Bình", "An Bình 2", "Phòng B")),
        ({"unit": "An Bìn", "rate": "", "waiver:b/2": "Hội đồng"}, True),
        ({"unit": "An Bìn", "rate": "", "not_applicable:b": "có"}, True),
        ({"unit": "An Bìn", "not_applicable:b": "không"}, True),
        ({"unit": "An Bìn", "rate": "", "agreed:a": 30}, True),
        ({"unit": "An Bìn", "late": 0}, False),  # it reports late, and gives most figures
        ({"unit": "An Bìn", "rate": "", "points:a": 30, "points:b": 30}, False),
        ({"unit": "An Bìn", "not_applicable:b": "có"}, False),
        ({"unit": "An Bìn", "rate": ""}, False),
    ],
)
def test_a_few_figures_under_a_new_name_may_be_a_correction(way, shape, last_row, is_doubtful):
    figures = {"bloc": "x", "stage": "self", "rate": 50, "late": 0, "done": 0, TARGET: 100}
    rows = [{"unit": unit, **figures} for unit in ("An Bình", "Phòng A")]
    rows.append({"bloc": "x", "stage": "final", "rate": 80, "note": "Hội nghị"} | last_row)
    with replaced(way):
        scores = cr.score(covenant(periods=False), frame(shape(rows)), stage="final")
    refused = {(last_row["unit"], "E546")} if is_doubtful else set()
    assert {(cell.unit, cell.found.code) for cell in scores.bad} == refused


@pytest.mark.parametrize("way", [ONLY_COLUMNS, UNIT_BY_UNIT], ids=["columns", "by unit"])
@pytest.mark.parametrize(("periods", "codes"), [(["h2"], []), (["h1", "h2"], []), (["h1"], ["E546"])])
def test_a_new_name_may_have_joined_during_the_year(way, periods, codes):
    figures = {"rate": 50, "late": 0, "done": 0, TARGET: 100}
    rows = [{"unit": "An", "stage": "self", "period": period, **figures} for period in WEIGHTS]
    rows += [{"unit": "Ba", "stage": "final", "period": period, **figures} for period in periods]
    with replaced(way):
        scores = cr.score(covenant(periods=True), frame(rows), stage="final")
    assert [cell.found.code for cell in scores.bad] == codes


if __name__ == "__main__":
    for seed in range(*map(int, sys.argv[1:])):
        print(seed, end="\r")
        test_corrections_are_the_same_in_both_ways(seed)
