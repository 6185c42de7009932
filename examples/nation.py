"""Score each agency of a folder to a table of your own: python nation.py FOLDER OUT.csv."""

import csv
import sys
from collections.abc import Iterable
from concurrent.futures import ProcessPoolExecutor
from io import TextIOWrapper
from multiprocessing import get_context
from pathlib import Path
from tempfile import TemporaryDirectory

import covenant_rules as cr
from covenant_rules.types import ScoredFolder

COLUMNS = ("agency", "unit", "status", "total", "class", "stage", "rank", "awards")


def score_agency(folder: Path) -> ScoredFolder:
    """Return one part, for a program that hands out the folders itself."""
    return next(cr.score_folders([folder]))


def as_cell(value: object) -> object:
    """Keep a spreadsheet from running a name as a formula."""
    if isinstance(value, str) and value.startswith(tuple("=+-@\t\r")):
        return f"'{value}"
    return value


def write_table(parts: Iterable[ScoredFolder], count: int, out: Path) -> list[str]:
    """Write each part as it arrives, and return the agencies that gave no rows."""
    faulty = []
    with out.open("w", encoding="utf-8", newline="") as file:
        table = csv.writer(file)
        table.writerow(COLUMNS)
        for number, part in enumerate(parts, 1):
            agency = Path(part.folder).name
            for row in part.rows:
                cells = row.to_dict() | {"agency": agency, "awards": " ".join(row.awards)}
                table.writerow(as_cell(cells[column]) for column in COLUMNS)
            progress = f"{number}/{count} {agency}: {len(part.rows)} scored"
            print(progress, *part.diagnostics, sep="\n", flush=True)
            if not part.rows:
                faulty.append(agency)
    return faulty


if __name__ == "__main__":
    # Windows gives a redirected log its code page, which lacks Vietnamese letters.
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, TextIOWrapper):
            stream.reconfigure(encoding="utf-8")
    nation, out = map(Path, sys.argv[1:])
    folders = sorted(path for path in nation.iterdir() if path.is_dir())
    pool = ProcessPoolExecutor(mp_context=get_context("spawn"))
    with pool, TemporaryDirectory(dir=out.parent) as scratch:
        draft = Path(scratch, out.name)
        faulty = write_table(cr.score_folders(folders, executor=pool), len(folders), draft)
        draft.replace(out)
    if faulty:
        sys.exit(f"Not scored: {', '.join(faulty)}")
