"""A table is the same table in any order, at any size, and in any format.

The total is the rate, less the late reports, with 5 more for a plan and 1 for each level: `total_of` computes it.
"""

import re
from decimal import Decimal
from fractions import Fraction
from functools import partial
from random import Random
from unittest.mock import patch

import numpy as np
import pandas as pd
import polars as pl
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from tests.frames.calls import SLACK, count_calls

import covenant_rules as cr
from covenant_rules._common.names import name_key
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._frames import batch, tables
from covenant_rules._frames.exact import plan
from covenant_rules._frames.reading import sources, spellings, titles, usual_names
from covenant_rules._load import report_files as readers
from covenant_rules._load.tabular import labels
from covenant_rules._load.tabular.values import parse_value

pytestmark = pytest.mark.bulk

COVENANT = """
covenant: k
edition: "2026"
title: Giao ước
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: competition, precision: rounded, ties: shared}
when_missing: pending
measures:
  rate: {title: Tỷ lệ giải quyết, unit: percent, low: 0, high: 100, decimals: 1}
  late: {title: Báo cáo trễ, unit: count, low: 0, high: 20}
  plan: {title: Có kế hoạch, unit: yes_no}
  level: {title: Mức, unit: level, names: ["0", "1", "2"]}
  budget: {title: Thu ngân sách (triệu đồng), unit: money, low: 0, high: 1000000000000}
contents:
- id: "1"
  title: Nhiệm vụ
  points: 127
  criteria:
  - {id: "1.1", title: Hồ sơ, points: 100, not_applicable: zero, rule: core.proportional, with: {target: 100, exceed: stop}, from: {actual: rate}}
  - {id: "1.2", title: Báo cáo, points: 20, rule: core.declining, with: {each: 1}, from: {count: late}}
  - {id: "1.3", title: Kế hoạch, points: 5, rule: core.yes_no, with: {yes: 5, no: 0}, from: {met: plan}}
  - {id: "1.4", title: Mức, points: 2, rule: core.banded, with: {table: {"0": 0, "1": 1, "2": 2}}, from: {value: level}}
"""
HEADER = "STT,unit,rate,late,plan,level,budget"
THRESHOLDS = [
    (sources, "MANY_ROWS", 0),
    (titles, "MANY_ROWS", 0),
    (batch, "MANY_ROWS", 0),
    (sources, "SMALL_CELLS", 0),
    (batch, "SMALL_CELLS", 0),
    (batch, "MAX_CELLS_HELD", 0),
    (tables, "CHUNK", 3),
    (spellings, "SLICE", 2),
    (plan, "FEW_ROWS", 0),
    (readers, "LARGE_FRAME_ROWS", 0),
    (readers, "LARGE_CSV_BYTES", 0),
]


@pytest.fixture(scope="module")
def bloc():
    return cr.load(COVENANT.encode())


@pytest.fixture(params=["as released", "lowered"])
def thresholds(request, monkeypatch):
    if request.param == "lowered":
        lower_thresholds(monkeypatch)


def lower_thresholds(monkeypatch):
    for module, name, value in THRESHOLDS:
        monkeypatch.setattr(module, name, value)


def registered(units):
    listed = [{"unit": str(unit), "title": f"Xã số {unit}"} for unit in units]
    return cr.load(COVENANT.encode(), registrations={"covenant": "k", "units": listed})


def figures(count, seed=0):
    dice = np.random.default_rng(seed)
    return pd.DataFrame(
        {
            "unit": [f"xa-an-bien-{number}" for number in range(count)],
            "rate": dice.integers(200, 1001, count) / 10,
            "late": dice.integers(0, 21, count),
            "plan": dice.integers(0, 2, count),
            "level": dice.integers(0, 3, count),
        }
    )


def total_of(rate, late, has_plan, level):
    return Fraction(str(rate)) + 20 - late + 5 * has_plan + level


def totals_of(frame):
    return {str(unit): total_of(*row) for unit, *row in frame.itertuples(index=False)}


def totals(table):
    return {
        str(unit): None if total is None else Fraction(total) for unit, total in table.select("unit", "total").rows()
    }


def codes(warnings):
    """Return the codes of the warnings about a table, not about the covenant or an earlier output."""
    return {warning.code for warning in warnings} - {"W301", "W315", "W635"}


def by_batch(bloc, source):
    done = cr.batch(bloc, source, source.with_name("scores.parquet"))
    return pl.read_parquet(done.out), done


def on_every_route(bloc, frame, folder, *, csv_index=True):
    """Return the totals and the codes of the warnings, by route."""
    frame.to_parquet(folder / "in.parquet")
    # Nothing in a CSV file tells a key from a figure, or an index from the column that it repeats.
    keys = [name for name in frame.index.names if name == "id" or name in frame.columns]
    has_other_levels = len(keys) < frame.index.nlevels
    (frame.droplevel(keys) if has_other_levels else frame).to_csv(
        folder / "in.csv", index=csv_index and has_other_levels
    )
    scores = cr.score(bloc, frame)
    results = {"score": (totals(scores.table), scores.warnings)}
    blocs = {"with_frame": cr.with_frame(bloc, frame)}
    signed = cr.definition(bloc).get("registrations")
    for name in ("in.parquet", "in.csv"):
        table, done = by_batch(bloc, folder / name)
        results[f"batch {name}"] = (totals(table), done.warnings)
        blocs[f"load {name}"] = cr.load(COVENANT.encode(), registrations=signed, reports=folder / name)
    for route, loaded in blocs.items():
        results[route] = ({result.unit: result.total for result in cr.score(loaded)}, loaded.warnings)
    return {route: (own, codes(warnings)) for route, (own, warnings) in results.items()}


# 1. Sorting, filtering, joining or re-indexing a frame changes no unit's total.

RESHAPINGS = {
    "sorted": lambda frame: frame.sort_values(["late", "rate"]),
    "filtered and put together": lambda frame: pd.concat([frame[frame.late > 7], frame[frame.late <= 7]]),
    "merged": lambda frame: frame[["rate", "unit"]].merge(
        frame.drop(columns="rate").sample(frac=1, random_state=1), on="unit"
    ),
    "joined": lambda frame: frame.set_index("unit")[["rate"]].join(frame.set_index("unit").drop(columns="rate")),
    "numbered anew": lambda frame: frame.sort_values("rate").reset_index(),
    "by a figure": lambda frame: frame.set_index("late"),
    "by a key": lambda frame: frame.sort_values("rate").rename_axis("id"),
    "by an even key": lambda frame: frame.rename_axis("id"),
    "by key and unit": lambda frame: frame.rename_axis("id").set_index("unit", append=True),
    "by the unit, which stays": lambda frame: frame.set_index("unit", drop=False),
    "by two unnamed levels": lambda frame: pd.concat([frame[:2], frame[2:]], keys=["a", "b"]),
}


@pytest.mark.usefixtures("thresholds")
@pytest.mark.parametrize("reshaping", RESHAPINGS)
def test_reshaping_a_frame_changes_no_total(bloc, reshaping, tmp_path):
    frame = figures(7, seed=len(reshaping))

    for route, (found, _) in on_every_route(bloc, RESHAPINGS[reshaping](frame), tmp_path).items():
        assert (route, found) == (route, totals_of(frame))


@pytest.mark.usefixtures("thresholds")
def test_codes_in_an_evenly_spaced_index_name_the_units(bloc, tmp_path):
    frame = figures(4).assign(unit=range(10, 18, 2))
    indexed = frame.drop(columns="unit").set_axis(pd.RangeIndex(10, 18, 2, name="unit"))

    for route, (found, _) in on_every_route(bloc, indexed, tmp_path).items():
        assert (route, found) == (route, totals_of(frame))


@pytest.mark.slow
def test_a_sorted_frame_of_a_real_size_keeps_its_totals(bloc, tmp_path):
    frame = figures(2100)

    for route, (found, _) in on_every_route(bloc, frame.sort_values("rate"), tmp_path).items():
        assert (route, found) == (route, totals_of(frame))


# 2. Adding plain rows removes no diagnostic, and changes no verdict on an odd row.

# Lines under the table, the warning that they must get, and the status of each unit that they add.
ODD_LINES = {
    "total": (",Tổng cộng,99,9,1,1,9", "W614", {}),
    "total in capitals and decomposed": (",TO\u0302\u0309NG  CO\u0323\u0302NG ,99,9,1,1,9", "W614", {}),
    "total beside the names": ("Cộng,,99,9,1,1,9", "W614", {}),
    "subtotal": ("II,Cụm 2,99,9,1,1,9\n1,Xã Mới,50,0,1,1,9", "W614", {"Xã Mới": "final"}),
    "signature": (",Người lập biểu,,,,,\n,Lê Văn An,,,,,", None, {}),
    "post with figures": ("9,Giám đốc,50,0,1,1,9", None, {"Giám đốc": "final"}),
    "header again": (f"{HEADER}\n1,Xã Mới,50,0,1,1,9", None, {"Xã Mới": "final"}),
    "blank row": (",,,,,,", None, {}),
    "short row": ("9,Xã Mới,50", None, {"Xã Mới": "refused"}),
    "wrong figure": ("9,Xã Mới,150,0,1,1,9", None, {"Xã Mới": "refused"}),
    "unit without figures": ("9,Xã Mới,,,,,", None, {"Xã Mới": "pending"}),
}


def verdicts(bloc, folder, count, odd_lines, header=HEADER):
    """Return the warnings of a file with *count* plain rows, and the status of its other units."""
    plain = [f"{number + 1},xa-an-bien-{number},{50 + number % 50},{number % 9},1,2,7" for number in range(count)]
    if not header.startswith("STT"):
        plain = [line.partition(",")[2] for line in plain]
    (folder / "in.csv").write_text("\n".join([header, *plain, odd_lines, ""]), encoding="utf-8")
    table, done = by_batch(bloc, folder / "in.csv")
    is_plain = pl.col("unit").str.starts_with("xa-an-bien")
    assert table.filter(is_plain)["total"].to_list() == [
        total_of(50 + number % 50, number % 9, 1, 2) for number in range(count)
    ]
    return codes(done.warnings), dict(table.filter(~is_plain).select("unit", "status").rows())


@pytest.mark.parametrize("oddity", ODD_LINES)
def test_plain_rows_change_no_verdict_on_an_odd_one(bloc, oddity, tmp_path, monkeypatch):
    lines, warning, statuses = ODD_LINES[oddity]
    warnings = {warning} - {None}
    for count in (3, 250):
        assert verdicts(bloc, tmp_path, count, lines) == (warnings, statuses)

    lower_thresholds(monkeypatch)
    monkeypatch.setattr(batch, "score_by_unit", None)
    assert verdicts(bloc, tmp_path, 7, lines) == (warnings, statuses)


@pytest.mark.parametrize(("figures", "status"), [(",,,,", "refused"), (",,Có,,", "pending")])
def test_a_name_with_a_colon_is_a_note_only_if_alone(bloc, figures, status, tmp_path, monkeypatch):
    header = "unit,rate,late,plan,level,budget"
    lines = "\n".join([f"Thời điểm: cuối năm,{figures}", *(f"xa-{number},50,0,1,1,9" for number in range(30))])
    short = verdicts(bloc, tmp_path, 3, lines, header)
    assert (short[0], short[1]["Thời điểm: cuối năm"]) == (set(), status)

    lower_thresholds(monkeypatch)
    monkeypatch.setattr(batch, "score_by_unit", None)
    assert verdicts(bloc, tmp_path, 7, lines, header) == short


@pytest.mark.slow
def test_odd_rows_among_the_officials_of_a_province_are_found(bloc, tmp_path):
    lines = "Xã Hòa,50,0,1,1,9\nxã Hoà,50,0,1,1,9\nnt,50,0,1,1,9\nTổng cộng,99,9,1,1,9\nNgười lập biểu,,,,,"
    expected = ({"W614"}, {"Xã Hòa": "refused", "nt": "refused"})

    for count in (3, 50_100):
        assert verdicts(bloc, tmp_path, count, lines, HEADER.removeprefix("STT,")) == expected


@pytest.mark.parametrize("count", [3, 300])
def test_a_unit_of_money_in_a_skipped_column_is_found_in_any_row(bloc, count):
    last = [None] * (count - 1)
    frame = figures(count).assign(budget=[*last, 7], Khác=[*["xong"] * (count - 1), "tính bằng tỷ đồng"])

    with pytest.raises(cr.CovenantError, match="E533"):
        cr.score(bloc, frame)


PIECES = [
    "Hòa",
    "hoà",
    "HO\u0300A",
    "Hóa",
    "Kỳ",
    "kì",
    "Đa",
    "Ða",
    "da",
    "1",
    "17",
    "７",
    " ",
    "\xa0",
    "\t",
    "\n",
    "\u200b",
    "\0",
    "-",
    "–",
    ".",
    ":",
    "'",
    "’",
]
LABELS = [
    "Tổng",
    "cộng",
    "CỘNG",
    "Bình quân",
    "toàn tỉnh",
    "Người lập",
    "Giám đốc",
    "TM.",
    "Ghi chú",
    "nt",
    "như trên",
    "I.",
    "(1)",
    "công ty",
    "“",
]


@given(st.lists(st.lists(st.sampled_from([*PIECES, "村", "乡"]), max_size=3).map("".join), max_size=30))
@settings(max_examples=60, deadline=None)
def test_columns_tell_the_same_names_apart_as_a_folder(names):
    spelt = spellings.one_spelling(pl.Series(names, dtype=pl.String))
    pairs = set(zip(spelt, map(name_key, names), strict=True))

    assert len(pairs) == len(set(spelt)) == len(set(map(name_key, names)))


@pytest.mark.parametrize("last_code", [0x1EFF, 0x10FFFF], ids=["Latin", "any"])
def test_columns_suspect_every_name_that_a_folder_doubts(last_code):
    dice = Random(1)
    names = ["".join(dice.choices([*LABELS, *PIECES, " ", " ", " "], k=dice.randint(1, 3))) for _ in range(4000)]
    names = [name for name in names if ord(max(name)) <= last_code]
    is_suspect = spellings.bare_names(pl.Series(names)).str.contains(f"{labels.NON_UNIT_PATTERN}|{labels.SIGNER}")
    doubted = [name for name in names if labels.is_total(name) or labels.is_signature(name) or labels.is_ditto(name)]

    assert len(doubted) > 300
    assert set(doubted) - set(pl.Series(names).filter(is_suspect)) == set()
    assert all(map(labels.may_be_no_unit, doubted))


USUAL_LETTERS = [chr(code) for code in range(0x2000) if not re.search(usual_names.UNUSUAL, f"a{chr(code)}a")]


@pytest.mark.slow
@given(st.data())
@settings(max_examples=60, deadline=None)
def test_the_tolerant_pattern_finds_every_name_that_the_bare_one_finds(data):
    pattern = f"{labels.NON_UNIT_PATTERN}|{labels.SIGNER}"
    bare = data.draw(st.from_regex(pattern))
    bare_letters = dict(zip(USUAL_LETTERS, spellings.bare_names(pl.Series(USUAL_LETTERS)), strict=True))
    choices = [[own for own in USUAL_LETTERS if bare_letters[own] == letter] or [letter] for letter in bare]
    dice = Random(bare)
    spelt = ["".join(map(dice.choice, choices)) for _ in range(20)]
    mixed = [" ".join(dice.choices([*LABELS, *PIECES], k=dice.randint(1, 3))) for _ in range(50)]
    names = pl.Series([*spelt, *mixed, "Xã Tân Hòa"])
    with patch.object(usual_names, "MANY_NAMES", 0):
        doubtful = set(usual_names.doubtful_names(names))

    assert set(names.filter(spellings.bare_names(names).str.contains(pattern))) <= doubtful
    assert "Xã Tân Hòa" not in doubtful


def test_all_spellings_of_a_usual_name_have_one_skeleton():
    pieces = [*USUAL_LETTERS, *PIECES, ""]
    names = pl.Series([f"H{first}{second}" for first in pieces for second in (*PIECES, *"aàyỳ", "")]).unique()
    names = names.filter(~names.str.contains(usual_names.UNUSUAL))
    keys = [name_key(bare) for bare in spellings.bare_names(names)]

    assert len(set(zip(keys, usual_names.skeletons(names), strict=True))) == len(set(keys)) < len(names)


# 3. A frame, its Parquet file and its CSV file give the same results.

RETYPINGS = {
    "floats": lambda frame: frame.astype({"late": float, "plan": float, "level": float}),
    "single floats": lambda frame: frame.astype({"rate": "float32", "late": "float32"}),
    "nullable": lambda frame: frame.convert_dtypes().astype({"plan": "boolean"}),
    "categories": lambda frame: frame.astype({"unit": "category", "level": "category"}),
    "decimals": lambda frame: frame.assign(rate=[Decimal(str(rate)) for rate in frame.rate]),
    "traces of sums": lambda frame: frame.assign(
        rate=np.nextafter(frame.rate, 0), late=np.nextafter(frame.late + 0.0, frame.late * 2)
    ),
    "marks as floats": lambda frame: frame.assign(**{"not_applicable:1.1": 0.0}),
}


@pytest.mark.usefixtures("thresholds")
@pytest.mark.parametrize("retyping", RETYPINGS)
def test_a_frame_and_its_files_give_the_same_results(bloc, retyping, tmp_path):
    frame = figures(9, seed=len(retyping))

    for route, result in on_every_route(bloc, RETYPINGS[retyping](frame), tmp_path, csv_index=False).items():
        assert (route, result) == (route, (totals_of(frame), set()))


@pytest.mark.parametrize("count", [3, 300])
def test_codes_that_became_floats_name_their_units(count, tmp_path):
    frame = figures(count).assign(unit=range(30301, 30301 + count))

    for route, result in on_every_route(
        registered(frame.unit), frame.astype({"unit": float}), tmp_path, csv_index=False
    ).items():
        assert (route, result) == (route, (totals_of(frame), set()))


@pytest.mark.usefixtures("thresholds")
@pytest.mark.parametrize(("budget", "warnings"), [(16_777_215, set()), (123_456_792, {"W775"})])
def test_a_single_float_that_has_lost_digits_is_named(bloc, budget, warnings, tmp_path):
    frame = figures(3).assign(budget=np.array([budget] * 3, "float32"))
    frame.to_parquet(tmp_path / "in.parquet")
    loaded = cr.load(COVENANT.encode(), reports=tmp_path / "in.parquet")

    for result in (
        cr.score(bloc, frame),
        cr.with_frame(bloc, frame),
        by_batch(bloc, tmp_path / "in.parquet")[1],
        loaded,
    ):
        assert codes(result.warnings) == warnings


def test_typed_decimals_are_never_taken_for_the_trace_of_a_sum():
    money = Quantity("money", decimals=2)

    assert parse_value("0.30000000000000004", money) == Fraction("0.3")
    with pytest.raises(cr.CovenantError, match="E157"):
        parse_value("1234567890123.456", money)


def test_an_integer_beyond_64_bits_is_one_refused_cell(bloc):
    frame = figures(2).assign(late=[2**70, 1])

    assert [(cell.row, cell.column) for cell in cr.score(bloc, frame).bad] == [(1, "late")]
    with pytest.raises(cr.CovenantError, match="E156"):
        cr.with_frame(bloc, frame)


def test_a_folder_of_parts_from_spark_is_read(tmp_path):
    frame = figures(4)
    frame[:2].to_parquet(tmp_path / "part-0.parquet")
    frame[2:].to_parquet(tmp_path / "part-1.parquet")
    (tmp_path / "_SUCCESS").touch()

    assert {
        result.unit: result.total for result in cr.score(cr.load(COVENANT.encode(), reports=tmp_path))
    } == totals_of(frame)


# 4. For a sound table, the number of Python calls does not grow with its rows.


def named(frame):
    return frame.with_columns(
        unit=pl.format("Xã Tân {} {}", pl.Series(["Thạnh", "Thành"] * (len(frame) // 2)), pl.int_range(len(frame)) // 2)
    )


SOUND_TABLES = {
    "ids": lambda frame: frame,
    "names": named,
    "blocs": lambda frame: frame.with_columns(bloc=pl.format("Cụm số {}", pl.int_range(len(frame)) // 10)),
    "levels as text": lambda frame: frame.cast(pl.String),
    "a missing column": lambda frame: frame.drop("level"),
    "gaps": lambda frame: frame.with_columns(pl.when(pl.col("late") > 2).then("rate")),
    "titles and an extra column": lambda frame: (
        named(frame).rename({"unit": "Đơn vị", "rate": "Tỷ lệ giải quyết"}).with_columns(Khác=pl.lit("xong"))
    ),
    "stages": lambda frame: pl.concat([frame.with_columns(stage=pl.lit(stage)) for stage in ("self", "final")]),
    "long": lambda frame: frame.unpivot(index="unit", variable_name="measure"),
    "registered": lambda frame: frame.reverse(),
    "registered, by title": lambda frame: frame.with_columns(unit="Xã số " + pl.col("unit")),
}
SIZES = (400, 2400)


@pytest.mark.parametrize("kind", SOUND_TABLES)
def test_python_calls_do_not_grow_with_the_rows(bloc, kind):
    counts = []
    for size in SIZES:
        frame = pl.from_pandas(figures(size))
        rules = registered(frame["unit"]) if kind.startswith("registered") else bloc
        frame = SOUND_TABLES[kind](frame)
        assert not cr.score(rules, frame).bad
        counts.append(count_calls(partial(cr.score, rules, frame)))

    assert counts[1] < counts[0] + SLACK


@pytest.mark.slow
def test_python_calls_for_a_file_of_a_real_size_are_those_for_a_small_one(bloc, tmp_path):
    counts = []
    for size in (400, 60_000):
        named(pl.from_pandas(figures(size))).write_csv(tmp_path / "in.csv")
        counts.append(count_calls(partial(cr.batch, bloc, tmp_path / "in.csv", tmp_path / "out.csv")))

    assert counts[1] < 2 * counts[0] < 60_000
