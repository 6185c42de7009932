"""`examples/ministry.py` rates people as the shipped year does, and refuses what its sums would hide."""

import json
import os
import subprocess
import sys
from datetime import date
from importlib.util import module_from_spec, spec_from_file_location
from pathlib import Path
from shutil import copy

import polars as pl
import pytest
import yaml
from polars import col

import covenant_rules as cr

ROOT = Path(__file__).parents[2]
EXAMPLE = ROOT / "examples/ministry.py"
DECREE = ROOT / "specs/nghi-dinh-335/2026/cong-chuc"
if not DECREE.exists():
    pytest.skip("the example reads the covenant from a clone", allow_module_level=True)

from benchmarks.drawn_provinces import BODIES, CLASSES, MARKS, TABLES, write_province  # noqa: E402
from tests.docs.pages import blocks  # noqa: E402

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def ministry():
    spec = spec_from_file_location("ministry", EXAMPLE)
    module = module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


@pytest.fixture
def province(tmp_path):
    write_province(tmp_path / "province", 50, gaps=0)
    return tmp_path / "province"


def edit(province, table, change):
    path = province / f"{table}.parquet"
    change(pl.read_parquet(path.read_bytes())).write_parquet(path)


def cell(column, value, row=3):
    is_chosen = pl.int_range(pl.len()) == row - 1
    return lambda rows: rows.with_columns(pl.when(is_chosen).then(pl.lit(value)).otherwise(column).alias(column))


def repeat_first(rows):
    return pl.concat([rows.head(1), rows])


def joined_in_utc(zone):
    evening_before = col("joined").cast(pl.Datetime) - pl.duration(hours=7)
    return lambda rows: rows.with_columns(evening_before.dt.replace_time_zone(zone))


def write_as_year(province, folder):
    """Write the same people under the shipped covenant, links and awards."""
    people, staff, months, tasks = (pl.read_parquet(province / f"{name}.parquet") for name in TABLES)
    (folder / "reports").mkdir(parents=True)
    copy(DECREE / "covenant.yaml", folder)
    tasks.write_csv(folder / "reports/tasks.csv")
    months = months.with_columns(pl.when("on_leave").then(True).alias("not_applicable:")).drop("on_leave")
    months.cast(pl.String).unpivot(index=["unit", "period"]).drop_nulls().select(
        "unit",
        measure=col("variable") + "@" + col("period"),
        value=col("value").replace({"true": "yes", "false": "no"}),
        note=pl.when(variable="not_applicable:").then(pl.lit("nghỉ")),
    ).write_csv(folder / "reports/marks.csv")

    units = []
    for unit, joined, leads_from in people.select("unit", "joined", "leads_from").rows():
        post = {"t1": "chuyen-mon"}
        if leads_from:
            post[f"t{leads_from}"] = "lanh-dao"
        units.append({"unit": unit, "title": unit, "post": post, "active": {"from": str(joined)}})
    registrations = {"covenant": "nghi-dinh-335", "units": units}

    awards, links = (yaml.safe_load((DECREE / f"{name}.yaml").read_bytes()) for name in ("awards", "links"))
    groups = {"om-dau-thai-san": col("is_sick"), "dung-dau": col("body").is_not_null()}
    groups |= {name: col("body") == name for name in BODIES}
    groups |= {name: col("group") == name for name in people["group"]}
    awards["facts"]["groups"] = {name: people.filter(belongs)["unit"].to_list() for name, belongs in groups.items()}
    awards["facts"]["violations"] = people.select("unit", kind="violation").drop_nulls().to_dicts()
    del links["groups"], links["sources"]["to-chuc"]  # the tables state the bodies' classes
    links["sources"]["cap-duoi"]["match"] = dict(staff.group_by("leader", maintain_order=True).all().rows())
    for name, document in {"registrations": registrations, "awards": awards, "links": links}.items():
        (folder / f"{name}.yaml").write_text(json.dumps(document), encoding="utf-8")


def beside_the_folder(ministry, province):
    """Return the example's results, and the folder's classes, after comparing all totals and ranges."""
    results, warnings = ministry.rate(province)
    write_as_year(province, province / "year")
    standings = cr.score(cr.load(province / "year"))

    scored = results.drop_nulls("low").select("unit", "total", "low", "high")
    assert scored.rows_by_key("unit", unique=True) == {
        own.unit: (own.total, own.card.total.low, own.card.total.high) for own in standings if own.card.is_classified
    }
    assert warnings == []
    return results, dict(cr.conclude(standings).classes)


def test_totals_and_classes_are_those_of_the_same_people_as_a_folder(ministry, tmp_path):
    province = tmp_path / "province"
    write_province(province, 300, gaps=0)
    for agency, body in enumerate([*BODIES, "open"]):
        edit(province, "people", cell("body", body, row=1 + 50 * agency))
    for row, veto in enumerate(yaml.safe_load((DECREE / "awards.yaml").read_bytes())["vetoes"], 2):
        edit(province, "people", cell("violation", veto["id"], row))
    # Six months exactly, a day less, and a day less with sickness; then somebody who joins next year.
    edit(province, "people", cell("is_sick", True, row=8))
    for row, day in {6: date(2026, 7, 1), 7: date(2026, 7, 2), 8: date(2026, 7, 2), 9: date(2027, 1, 1)}.items():
        edit(province, "people", cell("joined", day, row))
        is_early = (col("unit") == f"cc-{row - 1}") & (pl.date(2026, col("period").str.slice(1).cast(int), 28) < day)
        for table in ("months", "tasks"):
            edit(province, table, lambda rows: rows.filter(~is_early))
    # In the last agency, too many are level at the top.
    is_best = col("unit").str.contains(r"cc-2[56]\d")
    top_marks = {name: pl.when(is_best).then(col(name) * 0 + most).otherwise(name) for name, most in MARKS.items()}
    edit(province, "months", lambda rows: rows.with_columns(**top_marks))
    edit(province, "tasks", lambda rows: rows.with_columns(done=pl.when(is_best).then(41).otherwise("done")))
    edit(province, "tasks", lambda rows: rows.with_columns((col("coefficient") + 0.1003).round(4)))

    results, classes = beside_the_folder(ministry, province)

    assert dict(results.select("unit", "class").rows()) == classes
    assert set(classes.values()) == {*CLASSES, None}


def test_gaps_give_the_ranges_of_the_folder(ministry, tmp_path):
    province = tmp_path / "province"
    write_province(province, 150, gaps=0.1)
    edit(province, "tasks", cell("done", None, row=500))
    edit(province, "staff", lambda rows: rows.filter(col("leader") != "cc-20"))

    results, classes = beside_the_folder(ministry, province)

    assert results["total"].null_count() > 10
    # While a group has a gap, the folder also leaves open some classes that no figure can change.
    assert {(unit, name) for unit, name in classes.items() if name} <= set(results.select("unit", "class").rows())


@pytest.mark.parametrize(
    ("table", "change", "message"),
    [
        *((table, repeat_first, f"{table}.parquet:2, .*repeated") for table in TABLES),
        *((table, cell("unit", "ai"), f"{table}.parquet:3, .*'ai'.*Unknown person") for table in TABLES[1:]),
        ("staff", cell("leader", "ai"), "staff.parquet:3, .*Unknown person"),
        ("staff", cell("unit", "cc-0", row=12), "cc-10.*their own staff"),
        ("tasks", cell("late", -1), "tasks.parquet:3, .*late.*not negative"),
        ("tasks", cell("done", 1.5), "whole number"),
        ("tasks", cell("done", float("nan")), "nan.*whole number"),
        ("tasks", cell("coefficient", -1), "Write 0 to 1000"),
        ("tasks", cell("coefficient", 1 / 3), "4 decimals"),
        ("tasks", cell("period", "t13"), "'t13'.*one of these"),
        ("tasks", lambda rows: rows.cast({"done": pl.String}), "done: .*Export"),
        ("months", cell("1.1", 6), "cc-0, t3, 1.1 .*6"),
        ("months", lambda rows: rows.drop("1.10"), "1.10: .*missing"),
        ("people", cell("joined", None), "people.parquet:3, .*empty"),
        ("people", cell("violation", "không"), "violation.*one of these"),
        ("people", cell("body", "tốt"), "body.*one of these"),
        ("people", cell("leads_from", 13), "leads_from.*one of these"),
        ("people", joined_in_utc("UTC"), "joined: .*Export this column as Date"),
        ("people", joined_in_utc(None), "people.parquet, joined: .*as Date"),
    ],
)
def test_a_faulty_table_is_refused(ministry, province, table, change, message):
    edit(province, table, change)

    with pytest.raises(ministry.TableError, match=message):
        ministry.rate(province)


@pytest.mark.parametrize("leads_from", [7, None])
def test_a_leader_who_is_scored_as_staff_is_named_once(ministry, province, leads_from):
    edit(province, "people", cell("leads_from", leads_from, row=1))
    # Exports also give answers for people who lead nobody.
    united = pl.when(unit="cc-1", on_leave=False).then(False).otherwise("united")
    edit(province, "months", lambda rows: rows.with_columns(united=united))

    _, [warning] = ministry.rate(province)

    assert warning.startswith("cc-0: ")
    assert "leads_from" in warning


EXPORTS = {
    "reversed": lambda rows: rows if "joined" in rows else rows.reverse(),
    "further columns": lambda rows: rows.with_columns(total=1, name=pl.lit("Mai")),
    "categories": lambda rows: rows.cast({pl.String: pl.Categorical}),
    "decimals": lambda rows: rows.cast({pl.Float64: pl.Decimal(9, 2)}),
    "unsigned": lambda rows: rows.cast({pl.Int32: pl.UInt8}),
    "floats": lambda rows: rows.cast({pl.Int32: pl.Float32, pl.Int64: pl.Float64}),
    "bits": lambda rows: rows.cast({pl.Boolean: pl.Int8}),
    "local times": lambda rows: rows.with_columns(col(pl.Date).cast(pl.Datetime).dt.replace_time_zone("Asia/Bangkok")),
    "numbered people": lambda rows: rows.with_columns(col("^(unit|leader)$").str.slice(3).cast(int)),
    "padded ids": lambda rows: rows.with_columns(col("^(unit|leader)$").str.pad_end(10)),
}


@pytest.mark.parametrize("export", EXPORTS)
def test_another_export_gives_the_same_results(ministry, province, export):
    before, _ = ministry.rate(province)
    for table in TABLES:
        edit(province, table, EXPORTS[export])

    after, _ = ministry.rate(province)

    assert after.drop("unit").rows() == before.drop("unit").rows()


def test_the_program_names_what_it_left_out_and_rates_the_other_provinces(province):
    faulty = province.with_name("faulty")
    write_province(faulty, 50)
    edit(faulty, "tasks", repeat_first)
    edit(province, "months", cell("on_leave", True))

    as_on_windows = {**os.environ, "PYTHONIOENCODING": "cp1252"}
    command = [sys.executable, EXAMPLE, "faulty", "absent", "province"]
    process = subprocess.run(
        command, cwd=province.parent, env=as_on_windows, capture_output=True, encoding="utf-8", check=False
    )

    assert process.returncode == 1
    assert process.stderr.startswith("faulty: tasks.parquet:2")
    assert process.stderr.endswith("Not rated: faulty, absent\n")
    assert "cc-0, t3: Không tính" in process.stdout
    assert not (faulty / "results.parquet").exists()
    assert pl.read_parquet(province / "results.parquet")["total"].count() == 50


def test_the_guide_makes_a_province_to_try(ministry, tmp_path, monkeypatch):
    (block,) = [block for block in blocks(ROOT / "docs/decree-335.md") if "write_province" in block.text]
    monkeypatch.chdir(tmp_path)
    exec(block.text, {})

    results, warnings = ministry.rate(Path("an-giang"))

    assert (len(results), warnings) == (500, [])
