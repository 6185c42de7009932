"""The calls of the README on every family, each beside peers that compute the same formula."""

from __future__ import annotations

import gc
from collections.abc import Callable, Iterator, Sequence
from functools import partial
from importlib.util import find_spec
from pathlib import Path
from typing import Any

import polars as pl

import covenant_rules as cr
from benchmarks.families import FAMILIES, Family
from benchmarks.peers.in_floats import DuckDBQuery, PolarsQuery
from benchmarks.peers.translation import SQL, ZEN, translate
from benchmarks.results import compare, numbered
from benchmarks.timing import MAX_ROUNDS, Comparison, Timing, middle, rounds_for, scaled, time_once
from covenant_rules._load.compiled_definition import RECENT_DEFINITIONS

COMMUNES = 3321
CALLS = 100
ACCOUNTS = 3
BLOC = 30

Work = Callable[[], object]
Judge = Callable[[Any, Any], str]  # of our results and those of a peer


def families(_: Path, scale: float) -> Iterator[Comparison | Timing]:
    """Every call on every family."""
    for name in FAMILIES:
        family = Family(name)
        gc.freeze()  # each measurement begins with a collection, which need not visit all this again
        if find_spec("zen"):
            yield from _single_units(family, scale)
        yield from _without_peers(family, scale)
        yield from _tables(family, scale)
    gc.unfreeze()


def criterion(_: Path, _scale: float) -> Iterator[Comparison]:
    """The first example of the README: one ready criterion of the police."""
    if not find_spec("zen"):
        return
    from benchmarks.peers.with_zen import scorers  # noqa: PLC0415  (an optional peer)

    rule = cr.Registry.discover().ready("police.clearance")
    count = 10 * CALLS  # at any scale, or the calls before `evaluate` compiles would weigh more
    rounds = [
        [
            {"solved_cases": 500 + row % 367, "offences": 867 + row // 367}
            for row in range(first, first + count)
        ]
        for first in range(0, count * MAX_ROUNDS, count)
    ]

    def evaluate(rows: Sequence[dict]) -> list[dict]:
        settings = {"target": 75}
        return [
            {"total": cr.evaluate(rule, row, points=30, settings=settings).points} for row in rows
        ]

    zen = scorers({}, {"total": "100 * solved_cases / offences >= 75 ? 30 : 0"})
    peers = {name: _in_turn(scorer, rounds) for name, scorer in zen.items()}
    call = "`evaluate` of one criterion"
    yield from _beside(
        call, "", _in_turn(evaluate, rounds), peers, _compare_rows, len(rounds), count
    )


def _in_turn(score: Callable[[Sequence[dict]], object], rounds: Sequence[Sequence[dict]]) -> Work:
    """Return work that takes the rows of the next round each time, since caches hold the results of earlier rows."""
    return partial(next, map(score, rounds))


def _single_units(family: Family, scale: float) -> Iterator[Comparison]:
    from benchmarks.peers.with_zen import scorers  # noqa: PLC0415  (an optional peer)

    keys = {symbol.name: f"f{number}" for number, symbol in enumerate(family.symbols)}
    translation = translate(family.formulas, ZEN, keys)
    steps = {name: text for stage in translation.stages for name, text in stage.items()}
    results = {f"r{number}": text for number, text in enumerate(translation.results.values())}
    zen = scorers(steps, results)

    count = CALLS  # at any scale, or the later calls would come before `evaluate` compiles
    figures = family.figures((1 + rounds_for(scale)) * count)
    unit = figures["unit"][0]
    rules = family.rules([unit])
    first, *later = figures.drop("unit").iter_slices(count)
    evaluate = partial(_evaluate, rules, unit, names=list(results))
    for frames, kind in (([first], f"first {count} calls"), (later, "later calls")):
        ours = _in_turn(evaluate, [frame.to_dicts() for frame in frames])
        rounds = [frame.rename(keys).to_dicts() for frame in frames]
        peers = {name: _in_turn(scorer, rounds) for name, scorer in zen.items()}
        call = f"`evaluate` of one unit, {kind}"
        yield from _beside(call, family.name, ours, peers, _compare_rows, len(rounds), count)


def _evaluate(rules: cr.Bloc, unit: str, rows: Sequence[dict], names: Sequence[str]) -> list[dict]:
    """Return what the peer returns for each row: its contents and its total, under *names*."""
    results = []
    for row in rows:
        result = cr.evaluate(rules, row, unit=unit)
        contents = [content.points.exact for content in result.card.contents.values()]
        results.append(dict(zip(names, [*contents, result.points], strict=True)))
    return results


def _compare_rows(ours: Sequence[dict], theirs: Sequence[dict]) -> str:
    names = list(ours[0])
    return compare(numbered(ours, names), numbered(theirs, names), names)


def _without_peers(family: Family, scale: float) -> Iterator[Timing]:
    frame = family.figures(scaled(BLOC, scale))
    covenant, signed = family.definition(frame["unit"])
    rows = frame.to_dicts()

    def load_and_score() -> list[object]:
        standings = cr.score(cr.load(covenant, registrations=signed, reports=rows))
        return [result.total for result in standings]

    RECENT_DEFINITIONS.clear()
    for kind in ("a new covenant", "the same covenant again"):
        seconds, _ = time_once(load_and_score)
        yield Timing(f"`score(load(…))` of {len(rows)} units, {kind}", seconds, family.name)

    unit = frame["unit"][0]
    rules = family.rules([unit])
    figures = frame.drop("unit").head(ACCOUNTS).to_dicts()
    seconds, _ = time_once(lambda: [cr.evaluate(rules, row, unit=unit).text() for row in figures])
    yield Timing("the account of one unit", seconds / len(figures), family.name)


def _tables(family: Family, scale: float) -> Iterator[Comparison]:
    sql = translate(family.formulas, SQL, {symbol.name: symbol.name for symbol in family.symbols})
    peers = [PolarsQuery(sql), PolarsQuery(sql, in_memory=True), DuckDBQuery(sql)]
    small = family.figures(scaled(COMMUNES, scale))
    for peer in peers:  # their threads start before they are timed
        peer.score(small.head(1))
    rules = family.rules(small["unit"])
    ours = partial(cr.score, rules, small)
    theirs = {peer.name: partial(peer.score, small) for peer in peers}

    def judge(scores: object, peer_scores: pl.DataFrame) -> str:
        return compare(pl.DataFrame(scores), peer_scores, family.formulas)

    for kind, rounds in (("first call", 1), ("later calls", rounds_for(scale))):
        call = f"`score`, frame of {len(small):,}, {kind}"
        yield from _beside(call, family.name, ours, theirs, judge, rounds)


def _beside(
    call: str,
    family: str,
    ours: Work,
    peers: dict[str, Work],
    judge: Judge,
    rounds: int,
    calls: int = 1,
) -> Iterator[Comparison]:
    """Time our work and then each peer's, *rounds* times; each makes so many *calls*, and the time is that of one."""
    measured: dict[str, list[Comparison]] = {peer: [] for peer in peers}
    for _ in range(rounds):
        seconds, scores = time_once(ours)
        for peer, work in peers.items():
            peer_seconds, theirs = time_once(work)
            results = judge(scores, theirs)
            measured[peer].append(
                Comparison(call, seconds / calls, peer, peer_seconds / calls, results, family)
            )
    yield from map(middle, measured.values())
