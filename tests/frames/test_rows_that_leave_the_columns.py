"""One odd row costs one row: these tests count the rows that are not scored as columns."""

from collections import Counter
from random import Random
from typing import get_args

import polars as pl
import pytest
from attrs import evolve
from tests.frames.communes import COVENANT, load
from tests.frames.dirty_tables import AS_IF_LARGE
from tests.frames.frames import expected, got, same
from tests.support.shortcuts import replaced
from tests.support.small_covenants import COUNT, SHARE, covenant, criterion, percentage
from tests.support.years import load_without_lints, year_of

import covenant_rules as cr
from covenant_rules._common.language import fold_for_search
from covenant_rules._frames import batch
from covenant_rules._frames.exact import plan
from covenant_rules._frames.reading.spellings import bare_names
from covenant_rules._frames.reading.usual_names import doubtful_names
from covenant_rules._load.tabular.labels import _HEADERS, column_role, label_pattern
from covenant_rules._testing.years.drawing import Feature

pytestmark = pytest.mark.bulk

ROWS = 300
UNITS = [{"unit": f"u{number}", "title": f"Xã số {number}"} for number in range(ROWS)]


@pytest.fixture
def slow_rows(monkeypatch):
    """Count the rows that are scored unit by unit, and those that the exact fold evaluates."""
    counts = Counter()
    by_unit = batch.score_by_unit
    folded = plan.Plan._run_row_by_row

    def counting_by_unit(*args):
        outcome = by_unit(*args)
        counts["by unit"] += len(outcome.rows.collect())
        return outcome

    def counting_folded(self, known, *others):
        counts["folded"] += len(known.table)
        return folded(self, known, *others)

    monkeypatch.setattr(batch, "score_by_unit", counting_by_unit)
    monkeypatch.setattr(plan.Plan, "_run_row_by_row", counting_folded)
    monkeypatch.setattr(plan, "FEW_ROWS", 0)
    return counts


def rates():
    return [{"unit": unit["unit"], "rate": str(20 + number % 80)} for number, unit in enumerate(UNITS)]


def renamed(name):
    return lambda rows: [*rows[:5], rows[5] | {"unit": name}, *rows[6:]]


ODDITIES = {
    "misspelt unit": renamed("nobody"),
    "unit by its title": renamed("xã số 5"),
    "extra column": lambda rows: [{"Điện thoại": "0912"} | row for row in rows],
    "total": lambda rows: [*rows, {"unit": "Tổng cộng", "rate": "99"}],
    "signature": lambda rows: [*rows, {"unit": "Người lập biểu", "rate": None}],
    "wrong figure": lambda rows: [*rows[:-1], rows[-1] | {"rate": "180"}],
    "title above the units": lambda rows: [{"Đơn vị": row["unit"], "rate": row["rate"]} for row in rows],
}


@pytest.mark.parametrize("units", [UNITS, None], ids=["registered", "unregistered"])
@pytest.mark.parametrize("oddity", ODDITIES)
def test_an_odd_part_is_read_as_a_folder_reads_it_and_costs_only_its_row(oddity, units, slow_rows, tmp_path):
    change = ODDITIES[oddity]
    frame = pl.DataFrame(change(rates()))
    bloc = load(units)
    frame.write_csv(tmp_path / "in.csv")
    scores = cr.score(bloc, frame)
    done = cr.batch(bloc, tmp_path / "in.csv", tmp_path / "out.parquet")
    assert slow_rows.total() <= 2

    by_unit = cr.score(bloc, frame.write_csv().encode())
    assert slow_rows["by unit"] >= ROWS
    assert scores.table.rows() == pl.read_parquet(done.out).rows() == by_unit.table.rows()
    assert [(cell.row, cell.found.code) for cell in scores.bad] == [(cell.row, cell.found.code) for cell in by_unit.bad]
    assert [(w.code, w.span.line, w.message("en")) for w in done.warnings] == [
        (w.code, w.span.line, w.message("en")) for w in by_unit.warnings
    ]


@pytest.mark.parametrize("first", ["Đơn vị", "unit"])
@pytest.mark.parametrize("second", ["Tên đơn vị", " TÊN CƠ QUAN, ĐƠN VỊ (xã)", "Don vi", "Xã/phường", "Họ và tên"])
def test_the_rows_below_a_second_header_of_a_long_csv_file_are_read_under_it(first, second, tmp_path):
    lines = [f"{first},rate,budget", "Xã Một,91,11", "Xã Hai,92,12", "Xã Ba,93,13", "Xã Tư,94,14"]
    lines += [f"{second.replace(',', '')},budget,rate", "Xã Năm,15,95"]
    (tmp_path / "in.csv").write_text("\n".join(lines), encoding="utf-8")

    with replaced(AS_IF_LARGE):
        done = cr.batch(load(None), tmp_path / "in.csv", tmp_path / "out.parquet")

    assert pl.read_parquet(done.out)["total"].to_list() == [91, 92, 93, 94, 95]


def test_every_label_of_a_column_is_a_doubtful_name():
    labels = "|".join([*_HEADERS, *_HEADERS.values()]).split("|")
    ways = (str, str.upper, fold_for_search, "{} (nếu có)".format, "{}:".format, lambda text: text.replace("ỳ", "ì"))
    names = pl.Series([way(label) for label in labels for way in ways if column_role(way(label))])

    with replaced(AS_IF_LARGE):
        assert doubtful_names(names.append(pl.Series(["Xã An Bình"]))).to_list() == names[:-1].to_list()
    assert bare_names(names[:-1]).str.contains(label_pattern()).all()


@pytest.mark.parametrize("gaps", [0, 0.05, 0.5])
@pytest.mark.parametrize(
    "way", ["maximum", "minimum", "sum", "mean", "median", "rank_highest_first", "rank_lowest_first"]
)
def test_comparisons_with_the_bloc_stay_in_columns(way, gaps, slow_rows):
    text = COVENANT.replace("actual: rate", f"actual: {{bloc: {way}, of: rate}}")
    bloc = load(None, text)
    dice = Random(way)
    rows = [
        {
            "unit": f"u{number}",
            "bloc": f"b{dice.randrange(12)}",
            "rate": None if dice.random() < gaps else dice.choice([0, 0.5, 7, 7, 12.3, 100]),
            "not_applicable:1.1": dice.random() < 0.2,
            "note": "mới lập",
        }
        for number in range(50)
    ]
    scores = cr.score(bloc, pl.DataFrame(rows), ledger=True, decimals=None)

    assert slow_rows.total() == 0
    assert same(expected(cr.with_frame(bloc, rows)), got(scores))


def test_targets_as_text_keep_the_integers_narrow(monkeypatch):
    bloc = load(None, COVENANT.replace("target: 100", "target: registered"))
    shapes = []
    lower = plan.lower_to_program
    monkeypatch.setattr(
        plan, "lower_to_program", lambda roots, columns, **how: shapes.append(columns) or lower(roots, columns, **how)
    )
    frame = {"unit": range(40), "rate": ["40"] * 40, "target:1.1.target": ["50", "62.5"] * 20}

    assert cr.score(bloc, frame).table["total"].to_list() == [80, 64] * 20
    assert shapes[-1]["target:1.1:target"].scale == 10


def has_former_units(year, bloc):
    return not {row["unit"] for row in year.reports} <= {member.unit for member in bloc.registrations}


@pytest.mark.slow
@pytest.mark.parametrize("feature", [None, *get_args(Feature)])
def test_a_feature_of_the_strategy_leaves_columns_only_where_the_manual_says(feature, slow_rows):
    in_columns = 0
    for seed in range(6):
        year = year_of(seed, without=set(get_args(Feature)) - {feature})
        bloc = load_without_lints(year)
        rows = [row for row in year.reports if not row["measure"].startswith(("agreed:", "self_score:"))]
        if not rows:
            continue
        slow_rows.clear()
        table = cr.score(evolve(bloc, reports=()), pl.DataFrame(rows)).table
        if has_former_units(year, bloc):
            continue
        assert (seed, slow_rows["by unit"]) == (seed, 0)
        # A row that lacks a figure may need its values tried, which the fold does.
        # So may one that was away for a period, although its total is known.
        figures = {row["measure"] for row in rows if ":" not in row["measure"]}
        given = {(row["unit"], row["measure"]) for row in rows}
        incomplete = [
            unit
            for unit, total in table.select("unit", "total").rows()
            if total is None or any((unit, name) not in given for name in figures)
        ]
        assert slow_rows["folded"] <= len(incomplete), seed
        in_columns += 1
    assert in_columns


def late_reports():
    declining = {"award": "core.declining", "with": {"each": 2}, "from": {"count": "late"}}
    return cr.load(
        covenant([criterion(10, declining), criterion(10, percentage("rate"))], {"late": COUNT, "rate": SHARE})
    )


def test_a_column_that_is_wrong_in_every_row_is_tried_only_in_its_first_rows(slow_rows):
    scores = cr.score(late_reports(), pl.DataFrame([row | {"late": "2%"} for row in rates()]))

    assert [(cell.unit, cell.value) for cell in scores.bad] == [(unit["unit"], "2%") for unit in UNITS]
    assert slow_rows["by unit"] <= 200


@pytest.mark.parametrize(
    ("rows", "remedy"),
    [
        ([{"late": 1}, {"late": 2}], "keep one of the rows"),
        ([{"points:1.1": 8, "agreed:1.1": 9, "note": "Hội nghị"}], "fill only one of"),
    ],
    ids=["each row twice", "both kinds of points"],
)
def test_repeated_cells_are_tried_only_in_their_first_rows(rows, remedy, slow_rows):
    frame = pl.DataFrame([{"unit": unit["unit"], "rate": None} | row for row in rows for unit in UNITS])

    scores = cr.score(late_reports(), frame)

    assert [(cell.unit, cell.found.code) for cell in scores.bad] == [(unit["unit"], "E511") for unit in UNITS]
    assert remedy in scores.bad[0].found.help("en")
    assert slow_rows["by unit"] <= 200


def test_a_unit_behind_many_wrong_rows_is_still_saved():
    rows = [row | {"late": "2%", "bloc": f"Cụm {number % 3}"} for number, row in enumerate(rates())]
    rows += [{"unit": "last", "bloc": "Cụm 1", "late": "1"}, {"unit": "last", "rate": "50"}]

    scores = cr.score(late_reports(), pl.DataFrame(rows))

    assert scores.table.filter(unit="last")["total"].to_list() == [10 - 2 + 5]
