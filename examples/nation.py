"""Score each agency of a folder to its classes: python nation.py FOLDER OUT.csv."""

import csv
import sys
from collections.abc import Iterable
from concurrent.futures import ProcessPoolExecutor
from io import TextIOWrapper
from pathlib import Path
from typing import NamedTuple

import covenant_rules as cr

COLUMNS = ("agency", "unit", "status", "total", "class")


class Part(NamedTuple):
    """The rows of one agency and its warnings, or no rows and its error."""

    agency: str
    rows: list[tuple[object, ...]]
    messages: list[str]


def score_agency(folder: Path) -> Part:
    """Return plain rows, so that the agency's figures can be freed."""
    try:
        bloc = cr.load(folder)
        standings = cr.score(bloc)
        classes = cr.conclude(standings).classes
    except (cr.CovenantError, OSError) as error:
        return Part(folder.name, [], [str(error)])
    rows: list[tuple[object, ...]] = []
    for row in standings.to_rows():
        unit = row["unit"]
        rows.append((folder.name, unit, row["status"], row["total"], classes.get(unit)))
    return Part(folder.name, rows, [str(warning) for warning in bloc.warnings])


def write_table(parts: Iterable[Part], count: int, out: Path) -> list[str]:
    """Write each part as it arrives, and return the agencies that gave no rows."""
    faulty = []
    with out.open("w", encoding="utf-8", newline="") as file:
        table = csv.writer(file)
        table.writerow(COLUMNS)
        for number, part in enumerate(parts, 1):
            table.writerows(part.rows)
            progress = f"{number}/{count} {part.agency}: {len(part.rows)} scored"
            print(progress, *part.messages, sep="\n", flush=True)
            if not part.rows:
                faulty.append(part.agency)
    return faulty


if __name__ == "__main__":
    # Windows gives a redirected log its code page, which lacks Vietnamese letters.
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, TextIOWrapper):
            stream.reconfigure(encoding="utf-8")
    nation, out = map(Path, sys.argv[1:])
    folders = sorted(path for path in nation.iterdir() if path.is_dir())
    with ProcessPoolExecutor() as pool:
        faulty = write_table(pool.map(score_agency, folders), len(folders), out)
    if faulty:
        sys.exit(f"Not scored: {', '.join(faulty)}")
