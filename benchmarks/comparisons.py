"""Public calls beside their peers. Each function takes an empty folder and a factor for its sizes."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Mapping
from fractions import Fraction
from functools import partial
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path
from shutil import copytree

import polars as pl
import yaml
from attrs import evolve

import covenant_rules as cr
from benchmarks import typical, workloads
from benchmarks.peers import queries, script
from benchmarks.sizes import write_communes, write_officials
from benchmarks.timing import Comparison, middle_of, time_call, time_command, time_once
from covenant_rules import model

COMMUNES = 3321
ROUNDS = 7
ZEN = "zen-engine"
SCRIPT = "`Fraction` script"
EQUAL = "equal"
IN_RANGE = "in range"
NOT_COMPARED = "—"


def _scaled(size: int, scale: float) -> int:
    return max(3, round(size * scale))


def _rounds(scale: float) -> int:
    return max(1, round(ROUNDS * min(scale, 1)))


def _verdict(differing: int, agreement: str = EQUAL) -> str:
    return f"{differing:,} differ" if differing else agreement


def _compare(ours: Mapping, theirs: Mapping) -> str:
    return _verdict(sum(ours.get(unit) != theirs.get(unit) for unit in {*ours, *theirs}))


def _compare_frames(ours: pl.LazyFrame, theirs: pl.LazyFrame) -> str:
    numbers = (pl.col("total", "rank", *queries.CONTENTS).cast(pl.Float64) * 100).round()
    left, right = (rows.select("unit", numbers).collect() for rows in (ours, theirs))
    return _verdict(len(right.join(left, on=left.columns, how="anti")))


def _compare_ranges(with_gaps: pl.DataFrame, full: pl.DataFrame) -> str:
    low, high, full_low, full_high = (
        rows[end].cast(pl.Float64, strict=False)
        for rows in (with_gaps, full)
        for end in ("low", "high")
    )
    is_refused = with_gaps["status"] == "refused"
    return _verdict(((low > full_low) | (high < full_high) | is_refused).sum(), IN_RANGE)


def _engines() -> Iterator[tuple[str, Callable[[script.Rows], script.Totals]]]:
    """Yield the installed peers that score rows."""
    yield SCRIPT, script.totals
    if find_spec("openfisca_core"):
        yield "OpenFisca", import_module("benchmarks.peers.with_openfisca").totals


def _write_yaml(path: Path, values: dict) -> None:
    path.write_text(json.dumps(values, ensure_ascii=False, indent=1), encoding="utf-8")


def _ranked(folder: Path) -> dict[str, tuple[int, int]]:
    return {result.unit: (result.total * 100, result.rank) for result in cr.score(cr.load(folder))}


def single_units(folder: Path, scale: float) -> Iterator[Comparison]:
    """One unit, as a web request brings it, and whole folders, under the typical covenant."""
    if not find_spec("zen"):
        return
    yield middle_of(partial(_one_unit, _scaled(1000, scale)), _rounds(scale))
    for size in (30, 1000):
        figures = typical.figures(_scaled(size, scale))
        signed = yaml.safe_dump(typical.registrations(figures), allow_unicode=True)
        (folder / "registrations.yaml").write_text(signed, encoding="utf-8")
        _write_yaml(folder / "covenant.yaml", typical.covenant())
        figures.drop("bloc", *typical.TARGETS).write_csv(folder / "reports.csv")
        yield middle_of(partial(_one_folder, folder), _rounds(scale))


def _one_folder(folder: Path) -> Comparison:
    seconds, ours = time_once(partial(_ranked, folder))
    zen_seconds, theirs = time_once(partial(_folder_by_zen, folder))
    call = f"folder of {len(ours):,} units"
    return Comparison(call, seconds, ZEN, zen_seconds, _compare(ours, theirs))


def _targets(registrations: dict) -> dict[str, dict]:
    return {unit["unit"]: unit["targets"] for unit in registrations["units"]}


def _one_unit(requests: int) -> Comparison:
    figures = typical.figures(requests)
    signed = typical.registrations(figures)
    bloc = cr.load(typical.covenant(), registrations=signed)
    rows = figures.drop("bloc", *typical.TARGETS).cast(pl.String).to_dicts()
    targets = _targets(signed)

    def ours(row: dict) -> Fraction:
        return cr.score_unit(cr.with_frame(bloc, [row]), row["unit"]).total.exact * 100

    def theirs(row: dict) -> int:
        return typical.with_zen(row, targets[row["unit"]])

    seconds, totals = time_once(lambda: dict(enumerate(map(ours, rows))))
    zen_seconds, zen_totals = time_once(lambda: dict(enumerate(map(theirs, rows))))
    call = f"one unit, mean of the first {requests:,} calls"
    verdict = _compare(totals, zen_totals)
    return Comparison(call, seconds / requests, ZEN, zen_seconds / requests, verdict)


def _folder_by_zen(folder: Path) -> dict[str, tuple[int, int]]:
    targets = _targets(yaml.load((folder / "registrations.yaml").read_bytes(), yaml.CSafeLoader))
    return script.standings(
        folder / "reports.csv",
        lambda rows: {row["unit"]: typical.with_zen(row, targets[row["unit"]]) for row in rows},
    )


def frames(_: Path, scale: float) -> Iterator[Comparison]:
    """First calls on frames under the typical covenant; a covenant that was used before has its plan."""
    cr.score(cr.load(typical.covenant()), typical.figures(30))  # imports are not measured
    for size in (COMMUNES, 30_000, 300_000):
        figures = typical.figures(_scaled(size, scale))
        yield middle_of(partial(_one_frame, figures, is_first=True), _rounds(scale))
        if size == COMMUNES:
            yield middle_of(partial(_one_frame, figures, is_first=False), _rounds(scale))


def _one_frame(figures: pl.DataFrame, *, is_first: bool) -> Comparison:
    bloc = cr.load(typical.covenant())
    if not is_first:
        cr.score(bloc, figures)
    seconds, scores = time_once(partial(cr.score, bloc, figures))
    polars_seconds, expected = time_call(_collected, typical.with_polars, figures)
    totals = (scores.table["total"] * 100).cast(pl.Int64)
    verdict = _verdict((totals != expected["total"]).sum())
    call = f"frame of {len(figures):,}, {'first call' if is_first else 'later calls'}"
    return Comparison(call, seconds, "polars", polars_seconds, verdict)


def _collected(query: Callable[[pl.LazyFrame], pl.LazyFrame], rows: pl.DataFrame) -> pl.DataFrame:
    return query(rows.lazy()).collect()


def officials(folder: Path, scale: float) -> Iterator[Comparison]:
    """A year under Decree 335, beside a script that only reads and sums its two files."""
    count = _scaled(3000, scale)
    write_officials(folder, count, "csv")

    def measure() -> Comparison:
        seconds, _ = time_once(partial(_ranked, folder))
        script_seconds, _ = time_once(partial(script.read_and_sum, folder / "reports"))
        call = f"{count:,} officials with task lists"
        return Comparison(call, seconds, "reading and summing", script_seconds, NOT_COMPARED)

    yield middle_of(measure, _rounds(scale))


def records(folder: Path, scale: float) -> Iterator[Comparison]:
    """The command `record` beside the command `score`."""
    count = _scaled(330, scale)
    write_communes(folder, count, "csv")

    def measure() -> Comparison:
        record = ["record", folder, "--out", folder / "record.json"]
        seconds, _ = time_command(record, workloads.ROOT)
        score_seconds, _ = time_command(["score", folder], workloads.ROOT)
        call = f"command `record`, {count:,} communes"
        return Comparison(call, seconds, "command `score`", score_seconds, NOT_COMPARED)

    yield middle_of(measure, _rounds(scale))


def folders(folder: Path, scale: float) -> Iterator[Comparison]:
    """A folder under the simple covenant, loaded, scored and ranked."""
    count = _scaled(1000, scale)
    reports = folder / "reports.csv"
    _write_yaml(folder / "covenant.yaml", workloads.generated_covenant())
    _write_yaml(folder / "registrations.yaml", workloads.registrations(count))
    workloads.generated_figures(count).drop("bloc").write_csv(reports)
    seconds, ours = time_call(_ranked, folder)
    for peer, totals in _engines():
        peer_seconds, theirs = time_call(script.standings, reports, totals)
        call = f"simple: folder of {count:,} units"
        yield Comparison(call, seconds, peer, peer_seconds, _compare(ours, theirs))


def tables(folder: Path, scale: float) -> Iterator[Comparison]:
    """`batch` from file to file under the simple covenant."""
    count = _scaled(1_000_000, scale)
    figures = workloads.generated_figures(count)

    def batch(source: Path) -> Path:
        bloc = cr.load(workloads.generated_covenant())
        return cr.batch(bloc, source, source.with_stem("ours")).out

    def query(source: Path) -> Path:
        return queries.write(queries.with_polars(queries.scan(source)), source.with_stem("theirs"))

    for kind in ("CSV", "Parquet"):
        call = f"simple: `batch` of {count:,}, {kind}"
        source = queries.write(figures.lazy(), folder / f"figures.{kind.lower()}")
        seconds, ours = time_call(batch, source)
        polars_seconds, theirs = time_call(query, source)
        verdict = _compare_frames(queries.scan(ours), queries.scan(theirs))
        yield Comparison(call, seconds, "polars", polars_seconds, verdict)
    duckdb_seconds, _ = time_call(queries.with_duckdb, source, theirs)
    verdict = _compare_frames(queries.scan(ours), queries.scan(theirs))
    yield Comparison(call, seconds, "DuckDB", duckdb_seconds, verdict)
    expected = pl.read_parquet(ours)
    queries.write(workloads.with_gaps(figures, 0.05).lazy(), source)
    seconds, ours = time_call(batch, source)
    verdict = _compare_ranges(pl.read_parquet(ours), expected)
    yield Comparison(f"{call}, 5 % gaps", seconds, "polars, twice", 2 * polars_seconds, verdict)


def gaps(_: Path, scale: float) -> Iterator[Comparison]:
    """Every real covenant as a frame of 3,321 units, with 30 % of the cells empty."""
    sources = {
        "/".join(path.parts[-3:]).removesuffix("-illustration"): path
        for path in workloads.real_folders()
    }
    by_unit = []
    for name, source in {**sources, "20 decision tables": workloads.decision_covenant()}.items():
        bloc, figures = workloads.enlarged(cr.load(source), _scaled(COMMUNES, scale))
        full_seconds, full = time_call(cr.score, bloc, figures)
        seconds, scores = time_call(cr.score, bloc, workloads.with_gaps(figures, 0.3))
        verdict = _compare_ranges(scores.table, full.table)
        yield Comparison(f"{name}, 30 % gaps", seconds, "no gaps", full_seconds, verdict)
        by_unit.append(_gaps_unit_by_unit(name, bloc, _scaled(500, scale)))
    yield max(by_unit, key=lambda comparison: comparison.ratio)


def _gaps_unit_by_unit(name: str, bloc: cr.Bloc, units: int) -> Comparison:
    bloc, figures = workloads.enlarged(bloc, units)

    def totals(rows: list[dict]) -> dict[str, cr.Interval]:
        fresh = evolve(bloc, covenant=evolve(bloc.covenant))  # which remembers no ranges
        return {result.unit: result.card.total for result in cr.score(cr.with_frame(fresh, rows))}

    full_seconds, full = time_call(totals, figures.to_dicts())
    seconds, ranges = time_call(totals, workloads.with_gaps(figures, 0.3).to_dicts())
    verdict = _verdict(sum(not full[unit].within(ranges[unit]) for unit in full), IN_RANGE)
    return Comparison(
        f"unit by unit, at worst: {name}, 30 % gaps", seconds, "no gaps", full_seconds, verdict
    )


def province(folder: Path, scale: float) -> Iterator[Comparison]:
    """A council that draws on twenty copies of a real cluster, beside these twenty by themselves."""
    specs = workloads.ROOT / "specs/kien-giang"
    cluster = specs / "cum-1/2017-illustration"
    names = [f"cum-{number}" for number in range(_scaled(20, scale))]
    own_units = [registration.unit for registration in cr.load(cluster).registrations]
    parts = cr.definition(cr.load(specs / "hoi-dong/2017-illustration"))
    parts["awards"]["facts"] |= {"people": [], "proposed": {}}
    links = parts["links"]
    links["units"] = names
    links["sources"] = {}
    for link in (*links["figures"].values(), *links["groups"].values()):
        link["from"] = names
    units = []
    for name in names:
        copytree(cluster, folder / name)
        match = {f"{name}.{unit}": unit for unit in own_units}
        links["sources"][name] = {"path": name, "match": match}
        units += [{"unit": unit, "title": unit} for unit in match]
    parts["registrations"] = {"covenant": parts["covenant"]["covenant"], "units": units}
    for part, values in parts.items():
        (folder / f"{part}.yaml").write_text(model.to_yaml(values), encoding="utf-8")

    def conclude(path: Path) -> cr.Conclusions:
        return cr.conclude(cr.score(cr.load(path)))

    parts_seconds, _ = time_call(lambda: [conclude(folder / name) for name in names])
    seconds, _ = time_call(conclude, folder)
    call = f"province of {len(names)} blocs"
    yield Comparison(call, seconds, "its blocs one by one", parts_seconds, NOT_COMPARED)


GROUPS = {
    group.__name__: group
    for group in (single_units, frames, officials, records, folders, tables, gaps, province)
}
ON_THE_PAGE = ("single_units", "frames", "officials", "records")
