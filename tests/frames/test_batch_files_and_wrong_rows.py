"""Batches: files of every kind in and out, wrong rows beside, nothing half-written, memory flat."""

import csv
import os
import random
import signal
import subprocess
import sys
import textwrap
from decimal import Decimal
from errno import EACCES
from fractions import Fraction
from functools import cache
from pathlib import Path

import pyarrow as pa
import pyarrow.csv as pacsv
import pyarrow.parquet as pq
import pytest

import covenant_rules as cr
from covenant_rules._common.atomic_write import WriteError, check_writable
from covenant_rules._common.diagnostics import FileError, ReportError
from covenant_rules._common.language import Text
from covenant_rules._engine.compiled.bloc import Bloc, Registration, Report
from covenant_rules._frames import batch, tables
from covenant_rules._frames.reading import sources
from covenant_rules._office.cli import run

from .frames import SHEET, expected, got, long_of, number, sheet

KINDS = ("parquet", "csv", "arrow")


@pytest.fixture(scope="module")
def covenant(tmp_path_factory):
    return sheet(tmp_path_factory.mktemp("sheet") / "s")


MOST = 1500


@cache
def everyone():
    """Return made-up evidence of units, some of it missing; the first of them are always the same."""
    made = random.Random(7)
    found = []
    for n in range(MOST):
        received = made.randrange(1000)
        values = {
            "rate": Fraction(made.randrange(1001), 10),
            "received": Fraction(received),
            "solved": Fraction(made.randrange(received + 1)),
            "late": Fraction(made.randrange(30)),
        }
        if made.random() < 0.05:
            del values[made.choice(sorted(values))]
        found.append(Report(f"u{n}", "final", values))
    return found


def reports(count):
    """Return the evidence of the first *count* units."""
    return everyone()[:count]


def evidence(made, size=6):
    """Return reports as a table, in blocs of *size*."""
    names = ("rate", "solved", "received", "late")
    columns = {"unit": [r.unit for r in made], "bloc": [f"b{n // size}" for n in range(len(made))]}
    for name in names:
        cells = [None if (v := r.values.get(name)) is None else Decimal(str(float(v))) for r in made]
        columns[name] = pa.array(cells, pa.decimal128(18, 1 if name == "rate" else 0))
    return pa.table(columns)


@cache
def of_bloc(covenant, first, last):
    """Return what the exact fold says of some units as a bloc by themselves."""
    own = tuple(everyone()[first:last])
    signed = tuple(Registration(r.unit, Text.same(r.unit)) for r in own)
    return expected(Bloc(covenant, signed, own))


def wanted(covenant, made, size=6):
    """Return what the exact fold says of each bloc by itself."""
    count = len(made)
    found = {}
    for first in range(0, count, size):
        found |= of_bloc(covenant, first, min(first + size, count))
    return found


def write(path, table):
    if path.suffix == ".parquet":
        pq.write_table(table, path, row_group_size=700)
    elif path.suffix == ".csv":
        pacsv.write_csv(table.cast(pa.schema([(n, pa.string()) for n in table.column_names])), path)
    else:
        with pa.OSFile(str(path), "wb") as file, pa.ipc.new_file(file, table.schema) as writer:
            writer.write_table(table, max_chunksize=900)
    return path


def read(path):
    if path.suffix == ".parquet":
        return pq.read_table(path)
    if path.suffix == ".arrow":
        with pa.OSFile(str(path), "rb") as file:
            return pa.ipc.open_file(file).read_all()
    column_types = dict.fromkeys(pacsv.read_csv(path).column_names, pa.string())
    text = pacsv.ConvertOptions(column_types=column_types, strings_can_be_null=True, null_values=[""])
    table = pacsv.read_csv(path, convert_options=text)
    ranks = {"rank": pa.int32(), "rank_best": pa.int32(), "rank_worst": pa.int32()}
    return table.cast(pa.schema([(n, ranks.get(n, pa.string())) for n in table.column_names]))


def rows_of(path):
    found = got(read(path))
    for row in found.values():
        row.pop("bloc", None)
    return found


def only(wanted, names):
    return {unit: {k: v for k, v in row.items() if k in names} for unit, row in wanted.items()}


@pytest.fixture(autouse=True)
def small(monkeypatch):
    """Score a few hundred rows at a time, so that a small file is read in many chunks."""
    monkeypatch.setattr(tables, "CHUNK", 300)


def check(covenant, made, path, out, **options):
    done = cr.batch(covenant, path, out, ledger=True, decimals=None, **options)
    rows = rows_of(out)
    assert rows == only(wanted(covenant, made), set(next(iter(rows.values()))))
    assert (done.scored, done.refused, done.bad) == (len(made), 0, None)
    assert sorted(p.name for p in out.parent.iterdir()) == sorted({path.name, out.name})


@pytest.mark.bulk
@pytest.mark.parametrize(("kind", "other"), [("parquet", "csv"), ("csv", "arrow"), ("arrow", "parquet")])
def test_every_kind_of_file_is_read_and_written(covenant, tmp_path, kind, other):
    """Points, ranks and lines from and to Parquet, CSV and Arrow are those of the exact fold, bloc by bloc."""
    made = reports(MOST)
    check(covenant, made, write(tmp_path / f"in.{kind}", evidence(made)), tmp_path / f"out.{other}")


@pytest.mark.bulk
def test_long_files_are_gathered_whatever_their_order(covenant, tmp_path):
    """A long file whose rows are shuffled gives what the wide one gives."""
    made = reports(400)
    table = evidence(made)
    text = table.cast(pa.schema([(n, pa.string()) for n in table.column_names]))
    long = long_of(text.drop_columns(["bloc"])).drop_columns(["note"])
    order = list(range(len(long)))
    random.Random(3).shuffle(order)
    shuffled = long.take(pa.array(order))
    blocs = {row["unit"]: row["bloc"] for row in text.to_pylist()}
    shuffled = shuffled.append_column("bloc", pa.array([blocs[u] for u in shuffled.column("unit").to_pylist()]))
    check(covenant, made, write(tmp_path / "in.csv", shuffled), tmp_path / "out.parquet")


def test_the_list_of_a_long_file_decides_between_equals(tmp_path):
    """`ties: listed` takes the order in which units first appear, though their rows are scattered."""
    listed = "{method: ordinal, precision: rounded, ties: listed}"
    ranked = SHEET.replace(
        next(line for line in SHEET.splitlines() if line.startswith("ranking:")), f"ranking: {listed}"
    )
    covenant = sheet(tmp_path / "sheet", ranked)
    units = [f"u{n}" for n in random.Random(4).sample(range(600), 600)]
    rows = [{"unit": u, "bloc": f"b{int(u[1:]) % 7}", "measure": m, "value": v}
            for m, v in (("rate", "45"), ("solved", "5"), ("received", "9"), ("late", "1")) for u in units]  # fmt: skip
    cr.batch(covenant, write(tmp_path / "in.parquet", pa.Table.from_pylist(rows)), tmp_path / "out.parquet")
    found = {row["unit"]: row["rank"] for row in pq.read_table(tmp_path / "out.parquet").to_pylist()}
    for n in range(7):
        own = [u for u in units if int(u[1:]) % 7 == n]
        assert [found[u] for u in own] == list(range(1, len(own) + 1))


@pytest.mark.slow
def test_rows_lie_in_the_order_of_the_file(covenant, tmp_path):
    """The result has the units of the evidence in its order, blocs scattered over it."""
    made = reports(MOST)
    table = evidence(made).take(pa.array([(n * 7) % MOST for n in range(MOST)]))
    cr.batch(covenant, write(tmp_path / "in.parquet", table), tmp_path / "out.parquet", decimals=None)
    assert read(tmp_path / "out.parquet").column("unit").to_pylist() == table.column("unit").to_pylist()
    names = set(next(iter(rows_of(tmp_path / "out.parquet").values())))
    assert rows_of(tmp_path / "out.parquet") == only(wanted(covenant, made), names)


def spoilt(made, every=100):
    """Return reports as text of which one in *every* has a wrong cell, and what is wrong where."""
    table = evidence(made)
    columns = {name: table.column(name).cast(pa.string()).to_pylist() for name in table.column_names}
    faults = (
        ("rate", "100.5", "E156"),
        ("rate", "12.34", "E157"),
        ("late", "hai", "E151"),
        ("late", "1,5", "E157"),
        ("solved", "2.000", "E160"),
    )
    told = []
    for n, row in enumerate(range(50, len(made), every)):
        column, value, code = faults[n % len(faults)]
        columns[column][row] = value
        told.append((row + 1, column, value, code))
    return pa.table({name: pa.array(cells, pa.string()) for name, cells in columns.items()}), told


def bad_rows(path):
    return pacsv.read_csv(path, convert_options=pacsv.ConvertOptions(column_types={"value": pa.string()})).to_pylist()


@pytest.mark.bulk
def test_one_wrong_row_in_a_hundred_is_told_and_the_rest_is_scored(covenant, tmp_path):
    """Exactly the wrong rows stand in the side file with code and reason; all others have exact scores."""
    made = reports(MOST)
    table, told = spoilt(made)
    done = cr.batch(covenant, write(tmp_path / "in.csv", table), tmp_path / "out.parquet", language="en", decimals=None)
    assert (done.scored, done.refused) == (MOST - 15, 15)
    bad = bad_rows(tmp_path / "out.bad.csv")
    assert [(row["row"], row["column"], row["value"], row["code"]) for row in bad] == told
    assert "100.5" in bad[0]["reason"]
    lost = {f"u{row - 1}" for row, *_ in told}
    rows = rows_of(tmp_path / "out.parquet")
    assert {unit for unit, row in rows.items() if row["status"] == "refused"} == lost
    rows = {unit: row for unit, row in rows.items() if unit not in lost}
    points = ("unit", "status", "total", "low", "high", "points:1", "points:2")
    assert only(rows, points) == only({u: r for u, r in wanted(covenant, made).items() if u not in lost}, points)
    # Units beside a lost one have no rank yet, and the others have theirs.
    blocs = {int(unit[1:]) // 6 for unit in lost}
    assert {u for u, r in rows.items() if r["rank"] is not None} == {
        u for u, r in wanted(covenant, made).items() if r["rank"] is not None and int(u[1:]) // 6 not in blocs
    }


def test_csv_rows_that_do_not_fit_their_header_are_told(covenant, tmp_path):
    """A row with a cell too many or too few is wrong, others keep their numbers; blank lines, quotes and breaks are no fault."""
    lines = ["", "unit,rate,solved,received,late", *(f"u{n},90,1,1,0" for n in range(900))]
    lines[4] += ",7"  # the third row
    lines[5] = "u3,90"
    lines[6] = '"u, ""4""\nof two lines",90,1,1,0'
    lines[7] = ""
    lines[701] = "u699,900,1,1,0"
    (tmp_path / "in.csv").write_text("\n".join(lines) + "\n", encoding="utf-8", newline="")
    done = cr.batch(covenant, tmp_path / "in.csv", tmp_path / "out.parquet")
    assert [(row["row"], row["code"]) for row in bad_rows(tmp_path / "out.bad.csv")] == [
        (3, "E504"),
        (4, "E504"),
        (700, "E156"),
    ]
    assert (done.scored, done.refused) == (896, 3)
    assert read(tmp_path / "out.parquet").column("unit").to_pylist()[4] == 'u, "4"\nof two lines'


def test_a_decimal_comma_between_the_cells_of_a_long_file_is_told(covenant, tmp_path):
    """`97,9` parts into 97 and a note: the row is wrong in a batch as in a report."""
    (tmp_path / "in.csv").write_text("unit,measure,value,note\na,rate,97,9\nb,rate,97,minh họa\n", encoding="utf-8")
    cr.batch(covenant, tmp_path / "in.csv", tmp_path / "out.parquet")
    assert [(row["row"], row["code"]) for row in bad_rows(tmp_path / "out.bad.csv")] == [(1, "E507")]


@pytest.mark.bulk
def test_strict_leaves_nothing(covenant, tmp_path):
    """With `strict` one wrong cell ends the run: an older result stays, nothing else is left."""
    table, told = spoilt(reports(600))
    path = write(tmp_path / "in.parquet", table)
    (tmp_path / "out.parquet").write_bytes(b"older")
    with pytest.raises(ReportError) as caught:
        cr.batch(covenant, path, tmp_path / "out.parquet", strict=True)
    first = caught.value.diagnostics[0]
    assert (first.code, first.span.line, first.span.file) == (told[0][3], told[0][0], str(path))
    assert (tmp_path / "out.parquet").read_bytes() == b"older"
    assert sorted(p.name for p in tmp_path.iterdir()) == ["in.parquet", "out.parquet"]


@pytest.mark.parametrize("long", [False, True])
def test_one_stage_of_a_file_is_scored(covenant, tmp_path, long):
    """With several stages and none `final`, one must be named, one that the file has; only its rows are scored."""
    head, rows = (
        ("unit,stage,measure,value", "a,self,rate,9\na,second,rate,18\n")
        if long
        else ("unit,stage,rate", "a,self,9\na,second,18\n")
    )
    (tmp_path / "in.csv").write_text(f"{head}\n{rows}", encoding="utf-8")
    for stage, code in ((None, "E540"), ("half", "E541")):
        with pytest.raises(ReportError) as caught:
            cr.batch(covenant, tmp_path / "in.csv", tmp_path / "out.csv", stage=stage)
        assert [found.code for found in caught.value.diagnostics] == [code]
    cr.batch(covenant, tmp_path / "in.csv", tmp_path / "out.csv", stage="Second")
    # Model-calculated: 20 x 18/90 = 4, and the second content is not reported: 0 to 10, less up to 25 for cases.
    assert [(row["unit"], row["low"], row["high"]) for row in rows_of(tmp_path / "out.csv").values()] == [
        ("a", -21, 14)
    ]


def test_an_older_side_file_does_not_outlive_its_run(covenant, tmp_path):
    """A run without wrong rows leaves no side file of an earlier one that would speak of it."""
    (tmp_path / "out.bad.csv").write_text("row\n", encoding="utf-8")
    cr.batch(covenant, write(tmp_path / "in.parquet", evidence(reports(60))), tmp_path / "out.parquet")
    assert not (tmp_path / "out.bad.csv").exists()


def hold_open(held, monkeypatch):
    """Refuse to rename, replace or delete the file *held*, as Windows does while Excel has it open."""

    def guarded(move):
        def move_unless_held(*paths, **options):
            if held in paths:
                raise PermissionError(EACCES, "Permission denied")
            return move(*paths, **options)

        return move_unless_held

    for name in ("rename", "replace", "unlink"):
        monkeypatch.setattr(Path, name, guarded(getattr(Path, name)))


@pytest.mark.parametrize("held", ["out.csv", "out.bad.csv"])
def test_an_open_result_is_named_and_both_results_stay(covenant, tmp_path, monkeypatch, held):
    source = tmp_path / "in.csv"
    source.write_text("unit,rate\na,90\nb,150\n", encoding="utf-8")
    cr.batch(covenant, source, tmp_path / "out.csv")
    source.write_text("unit,rate\na,90\nb,80\n", encoding="utf-8")
    before = {path: path.read_bytes() for path in tmp_path.iterdir()}
    hold_open(tmp_path / held, monkeypatch)
    with pytest.raises(FileError) as caught:
        cr.batch(covenant, source, tmp_path / "out.csv")
    assert held in caught.value.diagnostics[0].message("en")
    assert {path: path.read_bytes() for path in tmp_path.rglob("*.csv")} == before


def test_any_open_output_is_found_before_the_work(tmp_path, monkeypatch):
    out = tmp_path / "out.xlsx"
    out.touch()
    hold_open(out, monkeypatch)
    with pytest.raises(WriteError, match="E560"):
        check_writable(out)


def test_what_a_bloc_compares_is_found_in_one_more_reading(tmp_path):
    """A measure over the bloc is the same from a file, its rows scattered, as model-calculated."""
    from .frames import SHEET

    compared = sheet(tmp_path / "s", SHEET.replace("from: {actual: rate}", "from: {actual: {bloc: maximum, of: rate}}"))
    count = 1200
    table = pa.table({"unit": [f"u{n}" for n in range(count)], "bloc": [f"b{n % 100}" for n in range(count)], "rate": [n % 90 for n in range(count)],
                      "solved": [0] * count, "received": [1] * count, "late": [0] * count})  # fmt: skip
    cr.batch(compared, write(tmp_path / "in.parquet", table), tmp_path / "out.parquet")
    best = {b: max(n % 90 for n in range(b, count, 100)) for b in range(100)}
    totals = [number(cell) for cell in read(tmp_path / "out.parquet").column("total").to_pylist()]
    # Model-calculated: 20 x the maximum / 90, to hundredths half up; the second content gives nothing.
    assert totals == [Fraction((best[n % 100] * 2000 * 2 // 90 + 1) // 2, 100) for n in range(count)]


@pytest.mark.parametrize(
    ("source", "target", "code"),
    [("none.parquet", "o.csv", "E101"), ("in.xlsx", "o.csv", "E101"), ("in.csv", "o.xlsx", "E805"), ("bad.parquet", "o.csv", "E806"),
     ("in.csv", "in.csv", "E808"), ("in.csv", "nowhere/o.csv", "E560"), ("in.csv", "folder.csv", "E560")],
)  # fmt: skip
def test_files_that_cannot_be_used_are_named(covenant, tmp_path, source, target, code):
    """A file that is absent, of no known kind, broken, or read and written at once is an error with its code."""
    (tmp_path / "folder.csv").mkdir()
    (tmp_path / "in.csv").write_text("unit,rate\na,1\n", encoding="utf-8")
    (tmp_path / "bad.parquet").write_bytes(b"PAR1 this is none")
    with pytest.raises(FileError) as caught:
        cr.batch(covenant, tmp_path / source, tmp_path / target)
    assert [found.code for found in caught.value.diagnostics] == [code]
    assert sorted(p.name for p in tmp_path.iterdir()) == ["bad.parquet", "folder.csv", "in.csv"]


def test_wrong_rows_have_a_file_of_their_own(covenant, tmp_path):
    """Scores written over the wrong rows would leave nobody who knows them."""
    (tmp_path / "in.csv").write_text("unit,rate\na,x\n", encoding="utf-8")
    with pytest.raises(FileError, match="E808"):
        cr.batch(covenant, tmp_path / "in.csv", tmp_path / "o.csv", bad=tmp_path / "o.csv")


@pytest.mark.skipif(not hasattr(os, "mkfifo"), reason="pipes of POSIX")
@pytest.mark.parametrize(("source", "target", "code"), [("pipe.csv", "o.csv", "E101"), ("in.csv", "pipe.csv", "E560")])
def test_a_pipe_is_neither_read_nor_replaced(covenant, tmp_path, source, target, code):
    """Evidence is read more than once, so a pipe would never end; and a device stays what it is."""
    (tmp_path / "in.csv").write_text("unit,rate\na,1\n", encoding="utf-8")
    os.mkfifo(tmp_path / "pipe.csv")
    with pytest.raises(FileError, match=code):
        cr.batch(covenant, tmp_path / source, tmp_path / target)
    assert (tmp_path / "pipe.csv").is_fifo()


KILLED = textwrap.dedent("""
    import os, signal, sys
    import covenant_rules as cr
    from covenant_rules._frames import tables
    tables.CHUNK = 50
    cr.batch(cr.load(sys.argv[1]).covenant, sys.argv[2], sys.argv[3], watch=lambda *_: os.kill(os.getpid(), signal.SIGKILL))
""")


@pytest.mark.slow
def test_a_killed_run_leaves_the_older_result(covenant, tmp_path):
    """kill -9 while scoring: the older result stays whole, and a new run is not disturbed by what was left."""
    made = reports(90)
    sheet(tmp_path / "s")
    path, out = write(tmp_path / "in.parquet", evidence(made)), tmp_path / "out.parquet"
    out.write_bytes(b"older")
    done = subprocess.run([sys.executable, "-c", KILLED, str(tmp_path / "s"), str(path), str(out)], check=False)
    assert done.returncode == -signal.SIGKILL
    assert out.read_bytes() == b"older"
    cr.batch(covenant, path, out)
    assert only(rows_of(out), ("unit", "total")) == only(wanted(covenant, made), ("unit", "total"))


# The command


def test_the_command_is_silent_when_piped(covenant, tmp_path, capsys):
    """Without a terminal there is no progress, only the closing line on stderr; exit 0."""
    sheet(tmp_path / "s")
    path = write(tmp_path / "in.parquet", evidence(reports(60)))
    assert run(["batch", str(tmp_path / "s"), "--in", str(path), "--out", str(tmp_path / "o.csv"), "--lang", "en"]) == 0
    printed = capsys.readouterr()
    assert (printed.out, printed.err) == ("", f"Scored 60 units into `{tmp_path / 'o.csv'}`.\n")


def test_the_command_ends_with_one_for_wrong_rows(covenant, tmp_path, capsys):
    """Wrong rows give exit code 1 and the name of the side file; with `--strict` the first is shown."""
    sheet(tmp_path / "s")
    table, _ = spoilt(reports(100))
    words = ["batch", str(tmp_path / "s"), "--in", str(write(tmp_path / "in.parquet", table)), "--lang", "en"]
    assert run([*words, "--out", str(tmp_path / "o.parquet"), "--bad", str(tmp_path / "wrong.parquet")]) == 1
    assert "Invalid rows, not scored: 1" in capsys.readouterr().err
    assert pq.read_table(tmp_path / "wrong.parquet").column("row").to_pylist() == [51]
    assert run([*words, "--out", str(tmp_path / "p.parquet"), "--strict"]) == 1
    assert "error[E156]" in capsys.readouterr().err
    assert not (tmp_path / "p.parquet").exists()
    assert run(["batch", str(tmp_path / "s"), "--out", "x.csv"]) == 2


ROUNDED_TO_EVEN = """
covenant: even
edition: "2026"
title: Làm tròn về số chẵn
rounding: {decimals: 0, mode: half_even, at: criterion}
ranking: {method: dense, precision: rounded, ties: shared}
limits: {floor: 3.7, ceiling: 4.75}
when_missing: pending
periods: [{id: h1, title: h1, weight: 1}, {id: h2, title: h2, weight: 1}]
measures:
  c: {title: c, unit: count, low: 0, high: 8}
  p: {title: p, unit: percent, low: 0, high: 100}
contents:
- id: "1"
  title: "1"
  points: 8
  criteria:
  - id: "1.1"
    title: "1.1"
    points: 2
    lines:
    - {penalty: core.per_case, with: {each: 0.9}, from: {count: c}}
    - {mean: [{award: core.percentage, round_to: 0.25, from: {value: p}}], at_most: 0.3}
  - {id: "1.2", title: "1.2", points: 6, rule: core.percentage, from: {value: p}}
"""


def test_each_rounding_to_even_has_bounds_of_its_own(tmp_path):
    """Halves of a year of 3.7 and 4.75 points are 4.225 together: three decimals, found where every number may lie."""
    bloc = cr.load(ROUNDED_TO_EVEN.encode(), registrations=b"covenant: even\nunits: [{unit: a, title: A}]")
    (tmp_path / "in.csv").write_text("unit,c@h1,p@h1,c@h2,p@h2\na,8,0,0,100\n", encoding="utf-8")
    cr.batch(bloc, tmp_path / "in.csv", tmp_path / "out.csv")
    assert "a,final,4.225" in (tmp_path / "out.csv").read_text(encoding="utf-8")


@pytest.mark.parametrize("delimiter", [",", ";"])
@pytest.mark.parametrize(("space", "odd_name"), [("", "G"), (" ", "G"), ("  ", 'G\n "H"')])
@pytest.mark.parametrize("place", [0, 4])
def test_quoted_cells_of_a_large_file_are_whole_even_after_a_space(
    covenant, tmp_path, monkeypatch, delimiter, space, odd_name, place
):
    monkeypatch.setattr(sources, "SMALL_BYTES", 0)
    monkeypatch.setattr(sources, "SMALL_CELLS", 0)
    monkeypatch.setattr(sources, "BLOCK_BYTES", 40)
    monkeypatch.setattr(batch, "score_by_unit", None)
    names = ["A, B", "A; C", 'D, "E"; "F"', odd_name]
    rows = [["rate", "solved", "received", "late"], *([f"6{n}", "2", "3", "1"] for n in range(4))]
    for row, name in zip(rows, ["unit", *names], strict=True):
        row.insert(place, space + '"' + name.replace('"', '""') + '"')
    rows.insert(3, [""] * 5)
    source = tmp_path / "in.csv"
    source.write_bytes("\r\n".join(map(delimiter.join, rows)).encode())
    with source.open(encoding="utf-8", newline="") as file:
        read = [row for row in csv.DictReader(file, delimiter=delimiter, skipinitialspace=True) if row["unit"]]
    assert cr.batch(covenant, source, tmp_path / "out.parquet").refused == 0
    scores = pq.read_table(tmp_path / "out.parquet")
    assert scores["unit"].to_pylist() == names
    assert scores.to_pylist() == cr.score(covenant, read).table.to_dicts()
