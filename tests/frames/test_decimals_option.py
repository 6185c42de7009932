"""`decimals=` rounds what decides nothing, and changes nothing else.

`python -m tests.frames.test_decimals_option FIRST LAST` runs more seeds.
"""

import sys
from decimal import Decimal
from fractions import Fraction
from random import Random

import polars as pl
import pytest
from attrs import evolve
from tests.frames.frames import SHEET, got, rows_of, sheet
from tests.support.shortcuts import replaced
from tests.support.years import year_of

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._engine.formula.rounding import RoundingMode, round_exact
from covenant_rules._engine.model.terms import rounds_total
from covenant_rules._frames import tables
from covenant_rules._frames.exact import plan
from covenant_rules._frames.scores import layout
from covenant_rules._office.cli import run

SHOWN = ("bonus", "penalty", "points:", "line:")


def assert_only_rounded(signed, frame, decimals, **options):
    """Hold the scores with *decimals* against the exact ones, and return them."""
    with replaced({"_frames.scores.layout._needed_places": lambda *_: ({}, set())}):  # nothing is estimated
        exact = cr.score(signed, frame, ledger=True, decimals=None, **options)
    short = cr.score(signed, frame, ledger=True, decimals=decimals, **options)
    assert (short.bad, short.warnings) == (exact.bad, exact.warnings)
    assert short.table.columns == exact.table.columns
    covenant = getattr(signed, "covenant", signed)
    mode = covenant.rounding.mode
    shown = {name: decimals for name in exact.table.columns if name.startswith(SHOWN)}
    if not rounds_total(covenant.rounding):
        shown |= dict.fromkeys(["total", "low", "high"], 6)
    assert short.table.drop(*shown).rows() == exact.table.drop(*shown).rows()
    for name, places in shown.items():
        assert short.table.schema[name] == pl.Decimal(38, places)
        expected = [None if cell is None else round_exact(Fraction(cell), places, mode) for cell in exact.table[name]]
        assert short.table[name].to_list() == expected, name
    return short


def compare(seed):
    year = year_of(seed)
    if not year.reports:
        return
    signed = evolve(year.load(), reports=(), warnings=())
    rows = rows_of(year, signed, seed)
    if seed % 3 == 0:
        rows[0] = rows[0] | {"value": "-123456789012"}
    try:
        cr.score(signed, pl.DataFrame(rows))
    except cr.CovenantError:  # a row that others need was dropped
        return
    assert_only_rounded(signed, pl.DataFrame(rows), seed % 4)


def estimate_coarsely(patch):
    """Estimate every result that decides ranks, and so coarsely that many units are near ties."""
    patch(plan, "FEW_ROWS", 0)
    patch(layout, "MAX_INT64", 0)
    patch(layout, "ESTIMATE", (0, RoundingMode.HALF_UP))


@pytest.mark.bulk
@pytest.mark.parametrize("seed", range(12))
def test_drawn_years_are_only_rounded(seed, monkeypatch):
    estimate_coarsely(monkeypatch.setattr)
    compare(seed)


def revenue(ranking, mode="half_up"):
    """Return a covenant of three sums of money, each against the unit's own plan."""
    money = {"unit": "money", "low": 0, "high": 10**13}
    measures = {f"{name}{n}": {"title": f"Tiền {name}{n}", **money} for name in ("got", "plan") for n in range(3)}
    criteria = [
        {
            "id": f"c{n}", "title": f"Thu {n}", "points": 10, "rule": "core.proportional", "with": {"target": 100, "exceed": "stop"},
            "from": {"actual": {"ratio": {"of": f"got{n}", "to": f"plan{n}", "if_zero": 100}, "low": 0, "high": 100_000}},
            "not_applicable": "full",
        }
        for n in range(3)
    ]  # fmt: skip
    return cr.load({
        "covenant": "thu", "edition": "2026", "title": "Thu", "when_missing": "pending", "measures": measures,
        "contents": [{"id": "k", "title": "Thu ngân sách", "points": 30, "criteria": criteria}],
        "rounding": {"decimals": 2, "mode": mode, "at": "total"}, "ranking": {"method": "competition", "ties": "shared", **ranking},
    }).covenant  # fmt: skip


@pytest.mark.bulk
@pytest.mark.parametrize(("ranking", "mode"), [
    ({"precision": "exact"}, "half_up"),
    ({"precision": "exact", "method": "dense", "tie_breakers": [{"points": "k"}]}, "ceiling"),
    ({"precision": "rounded", "tie_breakers": [{"points": "k"}]}, "half_even"),
    ({"precision": 3}, "down"),
])  # fmt: skip
def test_near_ties_keep_their_exact_order_across_chunks(ranking, mode, monkeypatch):
    """Totals differ from the 12th decimal on, or not at all. One bloc has gaps, and one a refused cell."""
    monkeypatch.setattr(tables, "CHUNK", 70)
    dice = Random(1)
    rows = []
    for number in range(200):
        row = {"unit": f"u{number}", "bloc": f"b{number % 4}", "not_applicable:c1": dice.random() < 0.1}
        for n in range(3):
            row[f"plan{n}"] = 10**13 - dice.randrange(4)
            row[f"got{n}"] = 10**13 // dice.choice([3, 3, 3, 1])
        if number % 20 == 0:
            row["got2"] = None
        if number % 40 == 1:  # a range that is narrower than any estimate
            row["plan2"] = None
            row["got2"] = 0
        rows.append(row)
    rows[6]["got0"] = -1
    scores = assert_only_rounded(revenue(ranking, mode), pl.DataFrame(rows), 2)
    assert len(scores.bad) == 1
    assert scores.table["rank"].count() >= 50


def test_a_content_that_is_open_stays_empty_although_its_ends_round_alike(tmp_path):
    covenant = sheet(tmp_path, SHEET.replace("each: 0.5", "each: 0.001"))
    for count in (1, 40):  # folded, and as columns
        frame = {
            "unit": [f"u{n}" for n in range(count)],
            "rate": [60] * count,
            "solved": [1] * count,
            "received": [1] * count,
        }
        row = got(cr.score(covenant, frame, decimals=0))["u0"]
        assert (row["points:1"], row["points:2"], row["penalty"]) == (13, None, None)


def test_the_command_writes_rounded_contents(tmp_path):
    sheet(tmp_path)
    (tmp_path / "in.csv").write_text("unit,rate,solved,received,late\na,60,2,3,1\n", encoding="utf-8")
    assert (
        run(
            [
                "batch",
                str(tmp_path),
                "--in",
                str(tmp_path / "in.csv"),
                "--out",
                str(tmp_path / "out.parquet"),
                "--decimals",
                "1",
            ]
        )
        == 0
    )
    scores = pl.read_parquet(tmp_path / "out.parquet")
    assert scores.select("total", "points:1", "points:2").row(0) == (Decimal("19.50"), Decimal("13.3"), Decimal("6.2"))


def output(target, at="criterion"):
    """Return a covenant of 70 points for reaching *target*, which rounds *at* that level."""
    criterion = m.Criterion("output", "Output", 70, rule="core.achievement", with_={"target": target})
    return cr.covenant_of("Output", [criterion], rounding=m.Rounding(2, "half_up", at))


@pytest.mark.parametrize("at", ["criterion", "total"])
@pytest.mark.parametrize("options", [{}, {"decimals": 2}, {"decimals": None}], ids=str)
def test_no_table_changes_the_types_of_the_scores(at, options):
    frames = [
        {"unit": ["a"], "output": [90]},
        {"unit": ["a", "b"], "output": [60, None], "points:output": [None, "100/3"]},
        {"unit": ["a"], "measure": ["points:output"], "value": [5]},
        b"unit,output\na,45\n",  # which is scored unit by unit
    ]

    schemas = [cr.score(output(90, at), frame, ledger=True, **options).table.schema for frame in frames]

    assert schemas == schemas[:1] * len(frames)
    assert (schemas[0]["points:A"] == pl.String) == (options == {"decimals": None})


@pytest.mark.parametrize("copies", [1, 40], ids=["row by row", "as columns"])
def test_totals_that_look_equal_in_six_decimals_keep_their_ranks(copies):
    points = ["100/3", "33.3333333"] * copies
    frame = {"unit": [f"u{number}" for number in range(len(points))], "points:output": points}

    table = cr.score(output(90), frame).table

    assert table.select("total", "rank").head(2).rows() == [
        (Decimal("33.333333"), 1),
        (Decimal("33.333333"), copies + 1),
    ]


@pytest.mark.parametrize("form", [pl.DataFrame, lambda rows: pl.DataFrame(rows).write_csv().encode()])
def test_a_total_whose_ends_round_alike_is_pending(form):
    criteria = [m.Criterion(name, "Work", 10, graded=1) for name in "ab"]
    periods = [m.Period("h1", "First", 10**9), m.Period("h2", "Second", 1)]
    covenant = cr.covenant_of("Marks", criteria, periods=periods, rounding=m.Rounding(2, "half_up", "criterion"))
    rows = [{"unit": f"u{number}", "a@h1": 5, "b@h1": 5, "a@h2": 5} for number in range(40)]

    table = cr.score(covenant, form(rows)).table

    assert table.select("status", "total", "low", "high").unique().rows() == [("pending", None, 10, 10)]


@pytest.mark.parametrize(("options", "content"), [([], "46.666667"), (["--decimals", "exact"], "140/3")])
def test_the_command_writes_numbers_unless_fractions_are_asked_for(tmp_path, options, content):
    (tmp_path / "covenant.yaml").write_text(m.to_yaml(output(90, "total")), encoding="utf-8")
    (tmp_path / "in.csv").write_text("unit,output\na,60\n", encoding="utf-8")
    files = ["--in", str(tmp_path / "in.csv"), "--out", str(tmp_path / "out.csv")]

    assert run(["batch", str(tmp_path), *files, *options]) == 0
    assert pl.read_csv(tmp_path / "out.csv", infer_schema=False)["points:A"].to_list() == [content]


def test_a_spreadsheet_can_add_the_csv_of_standings():
    standings = cr.score(cr.load(output(90, "total"), reports=[{"unit": "a", "output": 60}]))

    assert pl.read_csv(cr.render(standings, "csv"))["content_A"].to_list() == [46.666667]


@pytest.mark.parametrize("decimals", [-1, 13, 1.5, "2", True])
def test_other_decimals_are_refused(tmp_path, decimals):
    with pytest.raises(cr.CovenantError, match="E812"):
        cr.score(sheet(tmp_path), {"unit": ["a"]}, decimals=decimals)


def test_standings_are_not_rounded():
    with pytest.raises(TypeError, match="`decimals` rounds the columns of a frame"):
        cr.score(cr.load("specs/nghe-an/du-thao/2025"), decimals=2)


if __name__ == "__main__":
    estimate_coarsely(setattr)
    for seed in range(*map(int, sys.argv[1:])):
        print(seed, end="\r")
        compare(seed)
