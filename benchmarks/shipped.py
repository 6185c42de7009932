"""The calls of the README on every shipped family, each beside peers that compute the same formula."""

from __future__ import annotations

import gc
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from importlib.util import find_spec
from pathlib import Path
from typing import Any

import numpy as np
import polars as pl

import covenant_rules as cr
from benchmarks.families import FAMILIES, Family
from benchmarks.peers.in_floats import DuckDBQuery, PolarsQuery
from benchmarks.peers.translation import SQL, ZEN, translate
from benchmarks.timing import Comparison, middle_of, rounds_for, scaled, time_once, verdict
from benchmarks.workloads import SEED

COMMUNES = 3321
LARGE = 30_000
CALLS = 100
BLOCS = (30, 300)
TOLERANCE = 1e-6
ZEN_ENGINE = "zen-engine"

Totals = pl.DataFrame  # with the columns `unit` and `total`
Work = Callable[[], object]


def families(folder: Path, scale: float) -> Iterator[Comparison]:
    """Every call on every family."""
    for name in FAMILIES:
        family = Family(name)
        gc.freeze()  # each measurement begins with a collection, which need not visit all this again
        if find_spec("zen"):
            yield from _single_units(family, scale)
        yield from _tables(family, folder, scale)
    gc.unfreeze()


def criterion(_: Path, scale: float) -> Iterator[Comparison]:
    """The first example of the README: one ready criterion of the police."""
    if not find_spec("zen"):
        return
    from benchmarks.peers.with_zen import decision_of  # noqa: PLC0415  (an optional peer)

    rule = cr.Registry.discover().ready("police.clearance")
    decision = decision_of({"total": "100 * solved_cases / offences >= 75 ? 30 : 0"})
    count = scaled(10 * CALLS, scale)
    rows = [{"solved_cases": 500 + row % 367, "offences": 867} for row in range(count)]

    def measure() -> Comparison:
        seconds, ours = time_once(
            lambda: [
                cr.evaluate(rule, row, points=30, settings={"target": 75}).points for row in rows
            ]
        )
        zen_seconds, theirs = time_once(
            lambda: [decision.evaluate(row)["result"]["total"] for row in rows]
        )
        results = _compare(_numbered(ours), _numbered(theirs))
        call = "`evaluate` of one criterion"
        return Comparison(call, seconds / count, ZEN_ENGINE, zen_seconds / count, results)

    yield middle_of(measure, rounds_for(scale))


def _single_units(family: Family, scale: float) -> Iterator[Comparison]:
    from benchmarks.peers.with_zen import decision_of  # noqa: PLC0415  (an optional peer)

    keys = {symbol.name: f"f{number}" for number, symbol in enumerate(family.symbols)}
    zen = translate(family.formulas, ZEN, keys)
    steps = {name: text for stage in zen.stages for name, text in stage.items()}
    results = {f"r{number}": text for number, text in enumerate(zen.results.values())}
    decision = decision_of(steps | results)
    total = list(results)[-1]

    def by_zen(frame: pl.DataFrame) -> Work:
        rows = frame.rename(keys).drop("unit").to_dicts()
        return lambda: [decision.evaluate(row)["result"][total] for row in rows]

    count = scaled(CALLS, scale)
    figures = family.figures(2 * count)
    unit = figures["unit"][0]
    rules = family.rules([unit])
    for frame, kind in zip(figures.iter_slices(count), ("first", "next"), strict=True):
        call = f"`evaluate`, the {kind} {count} units"
        ours = partial(_evaluate, rules, unit, frame.drop("unit").to_dicts())
        yield from _beside(call, family, ours, {ZEN_ENGINE: by_zen(frame)}, _numbered)
    for size in BLOCS:
        frame = family.figures(scaled(size, scale))
        call = f"`score(load(…))`, {len(frame)} units as dicts"
        ours = partial(_load_and_score, *family.definition(frame["unit"]), frame.to_dicts())
        yield from _beside(call, family, ours, {ZEN_ENGINE: by_zen(frame)}, _numbered)


def _evaluate(rules: cr.Bloc, unit: str, rows: Sequence[dict]) -> list[object]:
    return [cr.evaluate(rules, row, unit=unit).points for row in rows]


def _load_and_score(covenant: dict, signed: dict | None, rows: Sequence[dict]) -> list[object]:
    standings = cr.score(cr.load(covenant, registrations=signed, reports=rows))
    return [standings[row["unit"]].total for row in rows]


def _tables(family: Family, folder: Path, scale: float) -> Iterator[Comparison]:
    sql = translate(family.formulas, SQL, {symbol.name: symbol.name for symbol in family.symbols})
    peers = [PolarsQuery(sql), DuckDBQuery(sql)]
    small = family.figures(scaled(COMMUNES, scale))
    for peer in peers:  # their threads start before they are timed
        peer.score(small.head(1))

    def on_frame(rules: cr.Bloc, frame: pl.DataFrame, kind: str) -> Iterator[Comparison]:
        call = f"`score`, frame of {len(frame):,}, {kind}"
        ours = partial(cr.score, rules, frame)
        theirs = {peer.name: partial(peer.score, frame) for peer in peers}
        return _beside(call, family, ours, theirs, partial(_of_whole_rows, frame))

    yield from on_frame(family.rules(small["unit"]), small, "first call")
    large = family.figures(scaled(LARGE, scale))
    rules = family.rules(large["unit"])
    for frame, kind in ((large, "later calls"), (_with_gaps(large), "with gaps")):
        cr.score(rules, frame)  # the covenant keeps its plan
        yield from on_frame(rules, frame, kind)

    source = folder / "figures.csv"
    large.write_csv(source)

    def batch() -> Path:
        return cr.batch(rules, source, folder / "scores.csv").out

    def by_peer(peer: PolarsQuery | DuckDBQuery) -> Path:
        peer.batch(source, folder / f"{peer.name}.csv", large.schema)
        return folder / f"{peer.name}.csv"

    theirs = {peer.name: partial(by_peer, peer) for peer in peers}
    read = partial(pl.read_csv, infer_schema=False)
    yield from _beside(f"`batch`, CSV of {len(large):,}", family, batch, theirs, read)


def _of_whole_rows(frame: pl.DataFrame, scores: object) -> Totals:
    """Return the totals of the rows without a gap; the peers know no ranges."""
    return pl.DataFrame(scores).join(frame.drop_nulls().select("unit"), on="unit", how="semi")


def _with_gaps(frame: pl.DataFrame) -> pl.DataFrame:
    """Return *frame* with one figure missing in every tenth row."""
    figures = frame.columns[1:]
    gaps = np.random.default_rng(SEED).integers(0, 10 * len(figures), len(frame))
    return frame.with_columns(
        pl.when(pl.Series(gaps != number)).then(name).alias(name)
        for number, name in enumerate(figures)
    )


def _beside(
    call: str, family: Family, ours: Work, peers: dict[str, Work], totals: Callable[[Any], Totals]
) -> Iterator[Comparison]:
    """Time our call and then each peer, once: the median is taken over the families."""
    seconds, scores = time_once(ours)
    for peer, work in peers.items():
        peer_seconds, theirs = time_once(work)
        results = _compare(totals(scores), totals(theirs))
        yield Comparison(call, seconds, peer, peer_seconds, results, family.name)


def _numbered(totals: Sequence[object]) -> Totals:
    return pl.DataFrame({"unit": range(len(totals)), "total": list(map(float, totals))})


def _compare(ours: Totals, theirs: Totals) -> str:
    left, right = (rows.select("unit", pl.col("total").cast(pl.Float64)) for rows in (ours, theirs))
    both = left.join(right, on="unit", how="full")
    is_equal = (both["total"] - both["total_right"]).abs() <= TOLERANCE
    return verdict(len(both) - is_equal.sum())
