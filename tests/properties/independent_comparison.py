"""Compares the library with the independent scorer on random bloc-years."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

import polars as pl
from tests.differential.independent import Unit, score
from tests.differential.random_blocs import Writer

import covenant_rules as cr

COLUMNS = ("unit", "measure", "value", "note")
IMPOSSIBLE_POINTS = "E522"
YEARS = 8  # reports for each sheet: a sheet takes longer to read than to score


def bloc_years(seed: int, folder: Path) -> Iterator[tuple[Writer, cr.Standings]]:
    """Yield a random sheet with one set of reports after another, and what the library makes of them."""
    writer = Writer(seed)
    for name, text in writer.texts.items():
        (folder / name).write_text(text, encoding="utf-8")
    bloc = cr.load(folder)
    yield writer, cr.score(bloc)
    for _ in range(YEARS - 1):
        writer.report_all()
        frame = pl.DataFrame(writer.rows, schema=dict.fromkeys(COLUMNS, pl.String), orient="row")
        try:
            reported = cr.with_frame(bloc, frame)
        except cr.CovenantError as error:
            if {one.code for one in error.diagnostics} != {IMPOSSIBLE_POINTS}:
                raise
        else:
            yield writer, cr.score(reported)


def differences(writer: Writer, standings: cr.Standings) -> list[str]:
    """Return where the library and the independent scorer disagree."""
    units, ranks = score(writer.texts)
    stated = any(row[1].startswith("points:") for row in writer.rows)
    found = [f"{unit.name} {what}" for unit in units for what in _apart(unit, standings[unit.name].card)]
    if any(unit.pending for unit in units):
        if writer.treatments == ("pending",) and not stated:
            found += _beyond(writer, standings)
        return found
    if stated and "tie_breakers" in writer.sheet["ranking"]:
        return found  # a tie may hang on a criterion in a content whose points were stated
    for unit in units:
        rank, place = ranks.get(unit.name), standings[unit.name].position
        if rank != place.rank:
            found.append(f"{unit.name} rank: {rank} but {place}")
    return found


def _apart(unit: Unit, card: cr.Scorecard) -> Iterator[str]:
    """Yield the numbers of a unit that differ, nothing missing."""
    if unit.pending:
        return
    if not unit.assessed:  # exempt from everything, it has no total
        if card.is_classified:
            yield f"status: not classified but {card.status}"
        return
    pairs = {"total": (unit.total, card.total)}
    for (kind, name), value in unit.got.items():
        pairs[f"{kind} {name}"] = value, getattr(card.score(name) if name else card, kind)
    for what, (ours, theirs) in pairs.items():
        if not ours == theirs.low == theirs.high:
            yield f"{what}: {ours} but {theirs}"
    if unit.vetoed != bool(card.vetoes) and not card.stated:  # under stated points only vetoes still count
        yield f"veto: {unit.vetoed} but {card.vetoes}"


def _beyond(writer: Writer, standings: cr.Standings) -> Iterator[str]:
    """Yield totals and ranks that lie beyond what was announced, once all that was missing is reported."""
    rows = writer.rows
    writer.complete_rows()
    units, ranks = score(writer.texts)
    writer.rows = rows
    for unit in units:
        total, place = standings[unit.name].card.total, standings[unit.name].position
        if unit.pending:  # a slot was never filled
            return
        if not total.contains(unit.total):
            yield f"{unit.name} total: {unit.total} is beyond {total}"
        rank = ranks.get(unit.name)
        if rank is not None and not place.best <= rank <= place.worst:
            yield f"{unit.name} rank: {rank} is beyond {place}"


def compare(seeds: range) -> tuple[int, list[str]]:
    """Return how many bloc-years were compared, and every difference with its seed."""
    number, found = 0, []
    with TemporaryDirectory() as folder:
        for seed in seeds:
            try:
                for writer, standings in bloc_years(seed, Path(folder)):
                    number += 1
                    found += [f"{seed}.{number}: {one}" for one in differences(writer, standings)]
            except cr.CovenantError as error:  # stated points that the sheet cannot give, a line with dates alone
                refused = {one.code for one in error.diagnostics} - {IMPOSSIBLE_POINTS, "E223"}
                found += [f"{seed}: refused, {code}" for code in refused]
    return number, found
