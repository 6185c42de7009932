"""Second copies of a bloc among many folders, such as `cum-1 - Copy` or a province unpacked twice.

A folder's *fingerprint* is two hashes: one of its `bloc`, which is the covenant and the units, and one of its `totals`.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from hashlib import blake2b
from pathlib import PurePosixPath

from attrs import evolve

from covenant_rules._api.folders.results import Fingerprint, FolderRow, ScoredFolder
from covenant_rules._common.diagnostics import diagnostic
from covenant_rules._engine.scoring.standing import Standings

SECOND_COPY = "W596"


def fingerprint(standings: Standings, rows: Iterable[FolderRow]) -> Fingerprint:
    """Return the hashes by which a copy of these standings is recognised."""
    covenant = standings.covenant
    ordered = sorted(rows, key=lambda row: row.unit)
    # A themed covenant is for one campaign, which a bloc may hold twice in a year. Its dates tell the two apart.
    dates = covenant.year if covenant.themed else None
    units = [(row.unit, row.title) for row in ordered]
    bloc = _hash(covenant.id, covenant.edition, dates, units)
    reports = standings.bloc.at(standings.stage).values()
    if not any(report.values or report.stated for report in reports):
        # Before anybody has reported, all signers of one model covenant have the same totals.
        return Fingerprint(bloc, totals=None)
    return Fingerprint(bloc, totals=_hash([(row.low, row.high) for row in ordered]))


def warn_of_copies(folders: Iterable[ScoredFolder]) -> Iterator[ScoredFolder]:
    """Yield *folders*, with a warning for each that repeats the bloc of an earlier one.

    Provinces may sign one model covenant for units of the same names. So a folder counts as a copy
    only if it lies beside or in the earlier one, or has the same totals.
    """
    # Each folder is noted under up to three keys, which all begin with the hash of its covenant and units: with its
    # parent folder, with its totals, and with its own path. A later folder that has one of these keys is a copy.
    earlier: dict[tuple[bytes, PurePosixPath | bytes], str] = {}
    for scored in folders:
        hashes = scored._fingerprint  # noqa: SLF001  (it is private to this package)
        if hashes is None:  # it has no rows
            yield scored
            continue
        path = PurePosixPath(scored.folder)
        keys: list[tuple[bytes, PurePosixPath | bytes]] = [(hashes.bloc, path.parent)]
        if hashes.totals is not None:
            keys.append((hashes.bloc, hashes.totals))
        first = next((earlier[key] for key in keys if key in earlier), None)
        # Its own path is noted too, so that a later folder inside it finds it as its parent.
        for key in (*keys, (hashes.bloc, path)):
            earlier.setdefault(key, scored.folder)
        if first is None:
            yield scored
        else:
            warning = diagnostic(SECOND_COPY, folder=scored.folder, first=first)
            yield evolve(scored, diagnostics=(*scored.diagnostics, warning))


def _hash(*values: object) -> bytes:
    return blake2b(ascii(values).encode(), digest_size=16).digest()
