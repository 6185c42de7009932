"""Ordinary dirt keeps a table in columns, and changes nothing that scoring unit by unit would give."""

import re
from decimal import Decimal
from random import Random
from unittest.mock import Mock, patch

import polars as pl
import pytest
from tests.frames.dirty_tables import (
    AS_IF_LARGE,
    AS_IF_TOO_LARGE_FOR_A_FOLDER,
    MEASURES,
    ONLY_COLUMNS,
    UNIT_BY_UNIT,
    all_that_is_read,
    clean_rows,
    covenant,
    dirty_table,
    table_of_periods,
    under_titles,
)
from tests.support.shortcuts import replaced

import covenant_rules as cr
from covenant_rules._frames import batch, scorer


def both_ways(seed, kind):
    rules, frame = table_of_periods(seed) if kind == "periods" else dirty_table(seed, kind)
    for way in (ONLY_COLUMNS, UNIT_BY_UNIT):
        with replaced(way):
            scores = cr.score(rules, frame, ledger=True, decimals=[None, 2][seed % 2])
        yield all_that_is_read(scores)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(5))
@pytest.mark.parametrize("kind", ["titles", "leader", "self-scores", "mean", "periods"])
def test_columns_give_what_the_ordinary_way_gives(kind, seed):
    in_columns, ordinary = both_ways(seed, kind)
    assert in_columns == ordinary


@pytest.mark.parametrize("size", [{}, AS_IF_LARGE], ids=["small", "large"])
@pytest.mark.parametrize("header", [pl.DataFrame, under_titles])
@pytest.mark.parametrize("compared", [None, "maximum", "mean"])
def test_namesakes_in_two_blocs_are_two_units(compared, header, size):
    frame = pl.DataFrame(
        {"unit": ["An", "An", "AN"], "bloc": ["Đông", "Tây", "Nam"], "solved": [1, 3, 4], "received": [5] * 3}
    )
    with replaced(size):
        scores = cr.score(covenant(missing="zero", compared=compared), header(frame))
    assert scores.table.select("unit", "bloc", "total", "rank").rows() == [
        ("An", "Đông", 1, 1),
        ("An", "Tây", 3, 1),
        ("AN", "Nam", 4, 1),
    ]
    assert {warning.values["unit"].vi for warning in scores.warnings if warning.code == "W529"} <= {"An", "AN"}


@pytest.mark.parametrize("size", [{}, AS_IF_LARGE], ids=["small", "large"])
def test_a_unit_that_stands_twice_in_its_bloc_is_still_refused_under_titles(size):
    frame = pl.DataFrame({"unit": ["An", "An", "an"], "bloc": ["Đông", "Tây", "TÂY"], "late": [1, 2, 3]})
    with replaced(size):
        scores = cr.score(covenant(), under_titles(frame))
    assert scores.table["status"].to_list() == ["pending", "refused"]
    assert [(cell.row, cell.unit, cell.found.code) for cell in scores.bad] == [(3, "An", "E511")]


def test_only_impossible_points_are_judged_as_a_report():
    rows = [row | {"late": None, "points:c2": "3"} for row in clean_rows(Random(1), 30)]
    rows[4]["points:c2"] = "6"
    rows[7]["solved"] = "31"
    judge = Mock(wraps=scorer.judge_rows)
    with replaced(ONLY_COLUMNS | {"_frames.scorer.judge_rows": judge}):
        scores = cr.score(covenant(), pl.DataFrame(rows))
    assert {(cell.row, cell.found.code) for cell in scores.bad} == {(5, "E522"), (8, "E521"), (8, "E269")}
    assert [len(call.args[0].table) for call in judge.call_args_list] == [1]


def test_a_blank_bloc_does_not_have_the_table_read_again():
    rows = clean_rows(Random(1), 30)
    rows[20]["bloc"] = None
    by_unit = Mock(wraps=batch.score_by_unit)
    with replaced(AS_IF_LARGE | {"_frames.batch.score_by_unit": by_unit}):
        scores = cr.score(covenant(), pl.DataFrame(rows))
    assert [(cell.row, cell.found.code) for cell in scores.bad] == [(21, "E803")]
    assert by_unit.call_count == 1  # the trial with a few rows


@pytest.mark.parametrize(
    ("compared", "cells", "cause", "fix"),
    [("mean", {}, "by a computed figure", {}), (None, {"points:c2": "không"}, "withdraws points", {"points:c2": None})],
)
def test_a_table_too_large_for_the_ordinary_way_is_told_the_cause(compared, cells, cause, fix):
    rows = [row | cells for row in clean_rows(Random(1), 12)]
    limits = {"_frames.like_folder.MAX_CELLS": 50, "_load.tabular.frame_reader.MAX_CELLS": 50}
    with replaced(limits | {"_frames.scores.computed_aggregates.MOST_BITS": 0}):
        with pytest.raises(cr.CovenantError) as caught:
            cr.score(covenant(compared=compared), pl.DataFrame(rows))
        assert len(cr.score(covenant(), pl.DataFrame([row | fix for row in rows]))) == 12
    (error,) = caught.value.diagnostics
    assert error.code == "E108"
    assert cause in error.help("en")


HEADER = "STT,Đơn vị,Khối,Đợt,Thu ngân sách,Mức hài lòng,Ghi chú,target:c0.target\n"
ROWS = "".join(f'{n},Xã An {n},Đông,Thẩm định,"{n},250,000",9{n}%,,9000000\n' for n in range(1, 6))
# Each file, and whether it stays in columns.
FILES = {
    "quotes and a stage": (HEADER + ROWS, True),
    "letterhead": ("SỞ TÀI CHÍNH\n\nBÁO CÁO NĂM 2026,,\n" + HEADER + ROWS + ",Cộng,,,5,,,\n,Người lập biểu\n", True),
    "figure above the header": ("Số xã,5\n" + HEADER + ROWS, True),
    "thousands above the header": ("ĐVT: nghìn đồng\n" + HEADER + ROWS, False),
    "another stage": (HEADER + ROWS + "6,Xã Bình,Đông,Tự chấm,1,90,,9000000\n", True),
    "decimals in the note": (HEADER + ROWS + "6,Xã Bình,Đông,Thẩm định,5000000,95,5,9000000\n", False),
    "stray quote": (HEADER + ROWS + '6,Xã Bình,Đông,Thẩm định,5000000,95,ống 5",9000000\n', False),
    "comma between stray quotes": ('Đơn vị,Khối,Báo cáo trễ\nAn,1,1\nBình,1,2\nTổ "1,2",2,1\n', False),
    "lost letter": (HEADER + ROWS.replace("Đông", "Huy?n"), True),
    "blank bloc": (HEADER + ROWS.replace("Đông", "Tây", 1).replace("Đông", "", 1), False),
    "empty points": (HEADER.replace("Ghi chú", "points:c2") + ROWS, True),
    "line breaks": (HEADER + ROWS.replace(",,9000000", ',"a\nb\nc","9000000"', 2).replace("94%", "150"), True),
    "blank name": (HEADER + ROWS + "6,,Đông,Thẩm định,5000000,95,,9000000\n", True),
    "one unit in two rows": (
        HEADER + ROWS + "6,Tân Hòa,Đông,Thẩm định,5000000,,,\n7,UBND xã Tân Hòa,Đông,Thẩm định,,95,,\n",
        True,
    ),
}


def outcome_of_file(path, periods=()):
    try:
        done = cr.batch(covenant(missing="zero", periods=periods), path, path.with_name("out.parquet"))
    except cr.CovenantError as error:
        first = error.diagnostics[0]
        if first.code == "E634":  # a large file is refused from its columns, without the line's text to quote
            return first.span.line, first.message("en")
        return str(error)
    warnings = [(warning.span.line, warning.message("en")) for warning in done.warnings if warning.span]
    return pl.read_parquet(done.out).rows(), warnings, done.bad and done.bad.read_bytes()


@pytest.mark.bulk
@pytest.mark.parametrize("name", FILES)
def test_an_exported_file_is_read_as_in_the_ordinary_way(name, tmp_path):
    text, stays_in_columns = FILES[name]
    path = tmp_path / "in.csv"
    path.write_text(text, encoding="utf-8")
    with replaced(ONLY_COLUMNS if stays_in_columns else AS_IF_LARGE):
        as_if_large = outcome_of_file(path)
    assert as_if_large == outcome_of_file(path)


@pytest.mark.parametrize("last", [Decimal("2.5"), Decimal("2.25"), Decimal("2.255"), "2,5", True])
def test_objects_of_pandas_are_read_as_in_a_list(last):
    pandas = pytest.importorskip("pandas")
    columns = {"unit": list("abcd"), "rate": [Decimal("1.5"), None, Decimal(1), last], "target:c4.target": [5] * 4}
    frame = pandas.DataFrame(columns)
    texts = columns | {"rate": ["1.5", None, "1", str(last)]}
    with replaced(AS_IF_LARGE):
        assert cr.score(covenant(), frame).table.equals(cr.score(covenant(), texts).table)
    assert frame["rate"].dtype == object


def test_points_in_place_of_rates_are_still_refused():
    frame = pl.DataFrame({"unit": list("abc"), "rate": [4, 5, 3], "self_score:c4": [4, 5, 3], "Tổng điểm": [4, 5, 3]})
    with (
        patch.dict(MEASURES["rate"], title="Tiêu chí 4"),
        replaced(AS_IF_LARGE),
        pytest.raises(cr.CovenantError, match="E526"),
    ):
        cr.score(covenant(), frame)


def test_a_table_without_rows_has_no_scores():
    """Spark finds the types of the results that way."""
    frame = pl.DataFrame(clean_rows(Random(1), 1)).clear()
    assert len(cr.score(covenant(), frame)) == 0


def test_a_stage_that_a_titled_table_lacks_is_still_refused():
    frame = under_titles(pl.DataFrame({"unit": ["TP. Rạch Giá", "An"], "late": [1, 2]}))
    with replaced(AS_IF_LARGE), pytest.raises(cr.CovenantError, match="E541"):
        cr.score(covenant(), frame, stage="self")


@pytest.mark.parametrize("period", ["q1", "q9", None], ids=["twice", "unknown", "blank"])
def test_a_wrong_period_is_refused_as_in_a_small_table(period, tmp_path):
    path = tmp_path / "in.csv"
    pl.DataFrame({"unit": list("aabb"), "period": ["q1", "q2", "q1", period], "late": range(4)}).write_csv(path)
    with replaced(AS_IF_LARGE):
        as_if_large = outcome_of_file(path, periods=(1, 2))
    assert as_if_large == outcome_of_file(path, periods=(1, 2))
    assert re.search(r"E\d{3}", str(as_if_large))


@pytest.mark.slow
@pytest.mark.parametrize("seed", [0, 3])
def test_a_file_with_periods_stays_in_columns(seed, tmp_path):
    path = tmp_path / "in.csv"
    table_of_periods(seed)[1].write_csv(path)
    with replaced(ONLY_COLUMNS):
        as_if_large = outcome_of_file(path, periods=(1, 2, 3))
    assert as_if_large == outcome_of_file(path, periods=(1, 2, 3))


@pytest.mark.parametrize("change", [{"unit": ["a", None, None]}, {"measure": ["late", "late", "self_score:zz"]}])
def test_each_wrong_row_beside_a_period_is_named(change):
    frame = {"unit": list("abb"), "period": ["q1", "q1", "q2"], "measure": ["late"] * 3, "value": [1, 2, 3]} | change
    with replaced(AS_IF_LARGE):
        scores = cr.score(covenant(periods=(1, 2)), frame)
    assert [cell.row for cell in scores.bad] == ([2, 3] if "unit" in change else [3])


@pytest.mark.parametrize("size", [{}, AS_IF_TOO_LARGE_FOR_A_FOLDER], ids=["small", "huge"])
@pytest.mark.parametrize("layout", ["wide", "long", "long with period"])
@pytest.mark.parametrize(
    "blocs",
    [["x", None, "x", "x"], ["", "x", "x", " "], [7, None, None, 7], pl.Series(["x", None] * 2, dtype=pl.Categorical)],
)
def test_a_unit_keeps_all_figures_if_one_of_its_rows_names_the_bloc(blocs, layout, size):
    layouts = {
        "wide": {"period": ["q1", "q2"] * 2, "late": [1, 2, 3, 4]},
        "long": {"measure": ["late@q1", "late@q2"] * 2, "value": [1, 2, 3, 4]},
        "long with period": {"period": ["q1", "q2"] * 2, "measure": "late", "value": [1, 2, 3, 4]},
    }
    frame = pl.DataFrame({"unit": list("aabb"), "bloc": blocs} | layouts[layout])
    with replaced(size):
        scores = cr.score(covenant(missing="zero", periods=(1, 2)), frame)
    # A late report costs half a point of 5, and the year is the mean of both quarters.
    assert scores.table.select("unit", "total", "rank").rows() == [("a", Decimal("4.25"), 1), ("b", Decimal("3.25"), 2)]
    assert scores.bad == ()


def test_a_small_long_table_with_a_blank_bloc_still_gives_its_names_as_text():
    frame = {"unit": [1, 1], "bloc": [7, None], "measure": ["late", "absent"], "value": [1, 1]}
    assert cr.score(covenant(), frame).table.select("unit", "bloc").rows() == [("1", "7")]


@pytest.mark.parametrize(
    ("blocs", "last_period", "bad"),
    [(["x", "y", None], "q3", [(2, "E641"), (3, "E803")]), (["x", "x", None], "q1", [(3, "E511")])],
)
def test_a_row_that_may_be_a_namesakes_is_refused_with_its_units(blocs, last_period, bad):
    frame = pl.DataFrame({"unit": "a", "bloc": blocs, "period": ["q1", "q2", last_period], "late": 1})
    with replaced(AS_IF_TOO_LARGE_FOR_A_FOLDER):
        scores = cr.score(covenant(periods=(1, 2, 3)), frame)
    assert [(cell.row, cell.found.code) for cell in scores.bad] == bad
    assert set(scores.table["status"]) == {"refused"}


@pytest.mark.parametrize(
    ("change", "advice"),
    [
        ({"period": ["q1", "q9"]}, "names no period"),
        ({"period": ["q1", None]}, "is blank"),
        ({"unit": ["a", None]}, "its unit"),
        ({"self_score:c2": [4, 4]}, "self-scores"),
    ],
)
def test_a_table_of_periods_too_large_for_a_folder_is_told_the_cause(change, advice):
    frame = {"unit": ["a", "a"], "period": ["q1", "q2"], "late": [1, 2]} | change
    with replaced(AS_IF_TOO_LARGE_FOR_A_FOLDER), pytest.raises(cr.CovenantError) as caught:
        cr.score(covenant(periods=(1, 2)), frame)
    assert advice in caught.value.diagnostics[0].help("en")


def export_with(**columns):
    return pl.DataFrame({"unit": [f"u{number}" for number in range(2000)], "late": 1}).with_columns(**columns)


@pytest.mark.parametrize("route", ["frame", "dicts", "csv", "parquet"])
def test_a_spare_id_is_refused_without_reading_all_rows(route, tmp_path):
    def refusal(frame):
        path = tmp_path / f"in.{route}"
        if route in ("csv", "parquet"):
            getattr(frame, f"write_{route}")(path)
            return outcome_of_file(path)
        with pytest.raises(cr.CovenantError) as caught:
            cr.score(covenant(), frame.to_dicts() if route == "dicts" else frame)
        assert "`bloc`" in caught.value.diagnostics[0].help("en")
        return str(caught.value)

    of_few_rows = refusal(export_with(district=7).head(5))
    with replaced({"_frames.batch.score_by_unit": None}):
        assert refusal(export_with(district=7)) == of_few_rows
    assert "E513" in of_few_rows


@pytest.mark.slow
def test_a_key_that_the_first_dicts_lack_is_not_lacking():
    rows = [{"unit": f"u{number}", "Chỉ tiêu": "late"} for number in range(2000)]
    rows[-1]["value"] = 2
    assert cr.score(covenant(missing="zero"), rows).table["total"][-1] == 4


@pytest.mark.slow
def test_a_title_that_only_a_later_table_shows_to_be_spare_is_not_refused(tmp_path):
    first = export_with(**{"Mức hài lòng cũ": 70})
    second = under_titles(first.select("unit", absent=0, rate=80))
    (tmp_path / "in.csv").write_text(first.write_csv() + "\n" + second.write_csv(), encoding="utf-8")
    assert cr.batch(covenant(), tmp_path / "in.csv", tmp_path / "out.csv").scored == 2000
