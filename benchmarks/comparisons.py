"""Public calls beside their peers. Each function takes an empty folder and a factor for its sizes."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Callable, Iterator, Mapping
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path
from shutil import copy, copytree, unpack_archive

import polars as pl
from attrs import evolve

import covenant_rules as cr
from benchmarks import workloads
from benchmarks.peers import queries, script
from benchmarks.timing import Comparison, time_call, time_command, time_in_turns
from covenant_rules import model

COMMUNES = 3321
RELEASE = "dc4eef3e"
SCRIPT = "`Fraction` script"
EQUAL = "equal"
IN_RANGE = "in range"
NOT_COMPARED = "—"


def _scaled(size: int, scale: float) -> int:
    return max(3, round(size * scale))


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


def _engines() -> Iterator[tuple[str, Callable[[script.Rows], script.Totals], float | None]]:
    """Yield the installed peers that score rows, each with our target against it."""
    yield SCRIPT, script.totals, 2
    for name, package, module in (
        ("zen-engine", "zen", "zen"),
        ("OpenFisca", "openfisca_core", "openfisca"),
    ):
        if find_spec(package):
            yield name, import_module(f"benchmarks.peers.with_{module}").totals, None


def _write_yaml(path: Path, values: dict) -> None:
    path.write_text(json.dumps(values, ensure_ascii=False, indent=1), encoding="utf-8")


def one_unit(_: Path, scale: float) -> Iterator[Comparison]:
    """One unit with new figures, as a web request brings them."""
    units = _scaled(COMMUNES, scale)
    bloc = cr.load(workloads.generated_covenant(), registrations=workloads.registrations(units))
    requests = _scaled(300, scale)
    figures = workloads.generated_figures(3 * requests).drop("bloc").cast(pl.String)
    figures = figures.with_columns(unit=pl.format("u{}", pl.int_range(pl.len()) % requests))

    def ours(rows: list[dict]) -> script.Totals:
        card = cr.score_unit(cr.with_frame(bloc, rows), rows[0]["unit"])
        return {card.unit: card.total.exact * 100}

    def time_requests(score: Callable) -> tuple[float, dict]:
        rounds = enumerate(
            [part.to_dicts() for part in figures.iter_slices(requests)]
        )  # no figures come twice
        answers = {}

        def serve() -> None:
            number, rows = next(rounds)
            answers[number] = {row["unit"]: score([row]) for row in rows}

        return time_call(serve)[0] / requests, answers[0]

    seconds, totals = time_requests(ours)
    for peer, score, target in _engines():
        peer_seconds, peer_totals = time_requests(score)
        yield Comparison(
            f"one unit of {units:,}",
            seconds,
            peer,
            peer_seconds,
            _compare(totals, peer_totals),
            target,
        )


def folders(folder: Path, scale: float) -> Iterator[Comparison]:
    """A folder loaded, scored and ranked."""
    reports = folder / "reports.csv"

    def score() -> cr.Standings:
        return cr.score(cr.load(folder))

    def ranked() -> dict[str, tuple[int, int]]:
        return {result.unit: (result.total * 100, result.rank) for result in score()}

    units = _scaled(1000, scale)
    call = f"folder of {units:,} units"
    figures = workloads.generated_figures(units).drop("bloc")
    _write_yaml(folder / "covenant.yaml", workloads.generated_covenant())
    _write_yaml(folder / "registrations.yaml", workloads.registrations(units))
    figures.write_csv(reports)
    seconds, ours = time_call(ranked)
    for peer, totals, target in _engines():
        peer_seconds, theirs = time_call(script.standings, reports, totals)
        yield Comparison(call, seconds, peer, peer_seconds, _compare(ours, theirs), target)

    unconcluded = [cr.score(cr.load(folder, awards=workloads.AWARDS)) for _ in range(3)]
    concluding, _ = time_call(lambda: cr.conclude(unconcluded.pop()))
    yield Comparison(
        f"`conclude`, {units:,} units", concluding, "`load` and `score`", seconds, NOT_COMPARED, 0.5
    )

    script_seconds, theirs = time_call(script.standings, reports, script.totals)
    workloads.with_gaps(figures, 0.05).write_csv(reports)
    seconds, ranges = time_call(lambda: {result.unit: result.card.total for result in score()})
    outside = sum(
        not ends.low * 100 <= theirs[unit][0] <= ends.high * 100 for unit, ends in ranges.items()
    )
    verdict = _verdict(outside, IN_RANGE)
    yield Comparison(
        f"{call}, 5 % gaps", seconds, f"{SCRIPT}, twice", 2 * script_seconds, verdict, 2
    )

    officials = _scaled(100, scale)
    _write_yaml(folder / "covenant.yaml", workloads.task_covenant())
    _write_yaml(folder / "registrations.yaml", workloads.registrations(officials))
    workloads.task_list(officials).write_csv(reports)
    seconds, ours = time_call(ranked)
    script_seconds, theirs = time_call(script.standings, reports, script.task_totals)
    yield Comparison(
        f"folder of {officials} task lists",
        seconds,
        SCRIPT,
        script_seconds,
        _compare(ours, theirs),
        2,
    )


def tables(folder: Path, scale: float) -> Iterator[Comparison]:
    """A frame in memory, and `batch` from file to file."""
    units = _scaled(1_000_000, scale)
    figures = workloads.generated_figures(units)

    def batch(source: Path) -> Path:
        return cr.batch(
            cr.load(workloads.generated_covenant()), source, source.with_stem("ours")
        ).out

    def query(source: Path) -> Path:
        return queries.write(queries.with_polars(queries.scan(source)), source.with_stem("theirs"))

    def read_and_write(source: Path) -> None:
        queries.scan(source).collect()
        queries.write(expected.lazy(), source.with_stem("theirs"))

    seconds, scores = time_call(
        lambda: cr.score(cr.load(workloads.generated_covenant()), figures).table
    )
    polars_seconds, expected = time_call(lambda: queries.with_polars(figures.lazy()).collect())
    verdict = _compare_frames(scores.lazy(), expected.lazy())
    yield Comparison(f"frame of {units:,}", seconds, "polars", polars_seconds, verdict, 2)
    for kind in ("CSV", "Parquet"):
        call = f"`batch` of {units:,}, {kind}"
        source = queries.write(figures.lazy(), folder / f"figures.{kind.lower()}")
        seconds, ours = time_call(batch, source)
        polars_seconds, theirs = time_call(query, source)
        verdict = _compare_frames(queries.scan(ours), queries.scan(theirs))
        yield Comparison(call, seconds, "polars", polars_seconds, verdict, 2.5)
        duckdb_seconds, _ = time_call(queries.with_duckdb, source, theirs)
        verdict = _compare_frames(queries.scan(ours), queries.scan(theirs))
        yield Comparison(call, seconds, "DuckDB", duckdb_seconds, verdict)
        yield Comparison(
            call, seconds, "reading and writing", time_call(read_and_write, source)[0], NOT_COMPARED
        )
    queries.write(workloads.with_gaps(figures, 0.05).lazy(), source)
    seconds, ours = time_call(batch, source)
    verdict = _compare_ranges(pl.read_parquet(ours), expected)
    yield Comparison(
        f"{call}, 5 % gaps", seconds, "polars, twice", 2 * polars_seconds, verdict, 2.5
    )

    units = _scaled(COMMUNES, scale)
    queries.write(figures.head(units).lazy(), source)
    bloc = cr.load(workloads.generated_covenant(), registrations=workloads.registrations(units))
    seconds, _ = time_call(cr.batch, bloc, source, ours)
    plain_seconds, _ = time_call(cr.batch, bloc.covenant, source, theirs)
    verdict = _compare_frames(queries.scan(ours), queries.scan(theirs))
    yield Comparison(
        f"`batch` of {units:,} registered", seconds, "unregistered", plain_seconds, verdict, 2.5
    )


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
        yield Comparison(f"{name}, 30 % gaps", seconds, "no gaps", full_seconds, verdict, 3)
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
        f"unit by unit, at worst: {name}, 30 % gaps", seconds, "no gaps", full_seconds, verdict, 3
    )


def commands(folder: Path, scale: float) -> Iterator[Comparison]:
    """Whole commands beside an earlier release, on that release's folders."""
    archive = folder / "release.zip"
    git = ["git", "archive", "-o", archive, RELEASE, "src", "plugins", "specs"]
    subprocess.run(git, cwd=workloads.ROOT, check=True)  # noqa: S603
    unpack_archive(archive, folder)
    ours = workloads.ROOT
    theirs = folder
    for command in ("score", "score --lang en", "score --format json", "check", "check --lang en"):
        words = [*command.split(), folder / "specs/kien-giang/khoi-1/2017"]
        seconds, release_seconds = time_in_turns(words, ours, theirs)
        yield Comparison(
            f"command `{command}`, bloc of 2017",
            seconds,
            RELEASE,
            release_seconds,
            NOT_COMPARED,
            0.8,
        )

    decree = folder / "specs/nghi-dinh-335/2026/cong-chuc"
    many = _scaled(5000, scale)
    few = _scaled(200, scale)
    seconds, megabytes = time_command(
        ["score", _officials(decree, folder / "many", many), "--format", "csv"], ours
    )
    release_seconds, _ = time_command(
        ["score", _officials(decree, folder / "few", few), "--format", "csv"], theirs
    )
    call = f"command `score`, {many:,} officials ({megabytes:.0f} MB)"
    yield Comparison(call, seconds, f"{RELEASE}, {few} officials", release_seconds, NOT_COMPARED, 4)


def _officials(decree: Path, folder: Path, count: int) -> Path:
    """Write a year under Decree 335 in which every official has the marks of one sample, and own tasks."""
    (folder / "reports").mkdir(parents=True)
    copy(decree / "covenant.yaml", folder)
    _write_yaml(folder / "registrations.yaml", workloads.registrations(count, "nghi-dinh-335"))
    sample = pl.read_csv(decree / "reports/tieu-chi-chung.csv", infer_schema=False).filter(
        unit="ong-hung"
    )
    units = pl.select(unit=pl.format("u{}", pl.int_range(count)))
    units.join(sample.drop("unit"), how="cross").write_csv(folder / "reports/marks.csv")
    workloads.task_list(count).write_csv(folder / "reports/tasks.csv")
    return folder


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
    yield Comparison(call, seconds, "its blocs one by one", parts_seconds, NOT_COMPARED, 1.3)


GROUPS = {group.__name__: group for group in (one_unit, folders, tables, gaps, province, commands)}
