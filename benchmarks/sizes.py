"""The largest years that the limits are made for, through every step: `python -m benchmarks.sizes`."""

from __future__ import annotations

import csv
from argparse import ArgumentParser
from collections.abc import Iterable, Iterator, Sequence
from itertools import product
from pathlib import Path
from random import Random
from shutil import copy
from tempfile import TemporaryDirectory

import yaml
from xlsxwriter import Workbook

from benchmarks.timing import time_command

ROOT = Path(__file__).parents[1]
DECREE = ROOT / "specs/nghi-dinh-335/2026/cong-chuc"
SEED = 2026
CRITERIA = 100
MONTHS = 12
TASKS_A_MONTH = 10
GROUP_SIZE = 50
COMMANDS = ("check", "score", "awards", "record", "verify")
COVENANT_HEAD = """covenant: cap-xa
edition: "2026"
title: Giao ước đo kích thước
source: minh họa
rounding: {decimals: 2, mode: half_up, at: criterion}
ranking: {method: competition, precision: rounded, ties: shared}
when_missing: pending
"""
AWARDS = """covenant: cap-xa
compare: rounded
classes:
  - {id: tot, title: Tốt, points: ">= 820", otherwise: next,
     quota: {percent: 20, of: ranked, rounding: down, order: points, ties: all, unused: lost}}
  - {id: kha, title: Khá, points: "< 820"}
"""

Row = Sequence[object]


def write_communes(folder: Path, count: int, suffix: str) -> None:
    """Write a year of 100 criteria: each commune has its own targets, and figures with notes in two stages."""
    dice = Random(SEED)  # noqa: S311
    covenant = [COVENANT_HEAD, "measures:"]
    covenant += [
        f"  chi_so_{n}: {{title: Chỉ số {n}, unit: percent, low: 0, high: 100, decimals: 1}}"
        for n in range(CRITERIA)
    ]
    covenant.append(
        f"contents:\n- id: k\n  title: Chỉ tiêu\n  points: {10 * CRITERIA}\n  criteria:"
    )
    covenant += [
        f"  - {{id: c{n}, title: Tiêu chí {n}, points: 10, rule: core.proportional,"
        f" with: {{target: registered, exceed: stop}}, from: {{actual: chi_so_{n}}}}}"
        for n in range(CRITERIA)
    ]
    units = ["covenant: cap-xa", "units:"]
    for unit in range(count):
        units.append(f"- unit: u{unit}\n  title: Xã số {unit}\n  targets:")
        units += [f"    c{n}: {{target: {dice.randint(80, 100)}}}" for n in range(CRITERIA)]
    for name, lines in (("covenant", covenant), ("registrations", units), ("awards", [AWARDS])):
        (folder / f"{name}.yaml").write_text("\n".join(lines) + "\n", encoding="utf-8")
    _write_table(folder / f"reports.{suffix}", _figures(count, dice))


def _figures(communes: int, dice: Random) -> Iterator[Row]:
    yield "unit", "stage", "measure", "value", "note"
    for unit, stage, n in product(range(communes), ("self", "final"), range(CRITERIA)):
        note = f"Báo cáo số {dice.randint(1, 999)}/BC-UBND ngày {dice.randint(1, 30)}/11"
        yield f"u{unit}", stage, f"chi_so_{n}", dice.randint(500, 1000) / 10, note


def write_officials(folder: Path, count: int, suffix: str, first: int = 0) -> None:
    """Write a year under Decree 335: each official has ten marks and ten tasks in each month."""
    dice = Random(SEED + first)  # noqa: S311
    names = [f"u{number}" for number in range(first, first + count)]
    copy(DECREE / "covenant.yaml", folder)
    units = [{"unit": name, "title": f"Công chức {name}", "post": "chuyen-mon"} for name in names]
    registrations = {"covenant": "nghi-dinh-335", "units": units}
    awards = yaml.safe_load((DECREE / "awards.yaml").read_bytes())
    groups = {group: [] for group in awards["facts"]["groups"]}
    for start in range(0, count, GROUP_SIZE):
        groups[f"phong-{start}"] = names[start : start + GROUP_SIZE]
    awards["facts"]["groups"] = groups
    for name, document in (("registrations", registrations), ("awards", awards)):
        text = yaml.safe_dump(document, allow_unicode=True, sort_keys=False)
        (folder / f"{name}.yaml").write_text(text, encoding="utf-8")
    (folder / "reports").mkdir()
    _write_table(folder / f"reports/marks.{suffix}", _marks(names, dice))
    _write_table(folder / f"reports/tasks.{suffix}", _tasks(names, dice))


def _marks(officials: Sequence[str], dice: Random) -> Iterator[Row]:
    """Yield the marks of one month of the shipped example for all officials and months, some a little lower."""
    with (DECREE / "reports/tieu-chi-chung.csv").open(encoding="utf-8") as file:
        rows = list(csv.DictReader(file))
    sample = [row for row in rows if row["unit"] == "ong-hung" and row["measure"].endswith("@t1")]
    yield "unit", "measure", "value"
    for official, month, row in product(officials, range(1, MONTHS + 1), sample):
        measure = row["measure"].replace("@t1", f"@t{month}")
        yield official, measure, max(0, float(row["value"]) - dice.randint(0, 1) / 4)


def _tasks(officials: Sequence[str], dice: Random) -> Iterator[Row]:
    yield "unit", "period", "task", "coefficient", "assigned", "done", "defects", "late"
    for official, month, task in product(officials, range(1, MONTHS + 1), range(TASKS_A_MONTH)):
        assigned = dice.randint(5, 40)
        yield (
            official,
            f"t{month}",
            f"Giải quyết hồ sơ loại {task}",
            dice.randint(1, 6) / 2,
            assigned,
            assigned - dice.randint(0, 2),
            dice.randint(0, 2),
            dice.randint(0, 2),
        )


def _write_table(path: Path, rows: Iterable[Row]) -> None:
    if path.suffix == ".csv":
        with path.open("w", encoding="utf-8", newline="") as file:
            csv.writer(file).writerows(rows)
        return
    with Workbook(path) as workbook:
        worksheet = workbook.add_worksheet()
        for number, row in enumerate(rows):
            worksheet.write_row(number, 0, row)


YEARS = {
    "communes-csv": (write_communes, 3321, "csv"),
    "communes-xlsx": (write_communes, 3321, "xlsx"),
    "officials-csv": (write_officials, 5000, "csv"),
    "province-csv": (write_officials, 50_000, "csv"),
}
TOO_LARGE_TO_RECORD = ("province-csv",)


def main(arguments: Sequence[str] | None = None) -> None:
    """Print the seconds and megabytes of each command; one that fails ends the run."""
    parser = ArgumentParser(prog="python -m benchmarks.sizes", description=__doc__)
    parser.add_argument("--only", nargs="+", choices=YEARS, default=YEARS, help="the years to run")
    parser.add_argument("--commands", nargs="+", choices=COMMANDS, default=COMMANDS)
    parser.add_argument("--scale", type=float, default=1, help="a factor for the number of units")
    options = parser.parse_args(arguments)
    for name in options.only:
        write_year, count, suffix = YEARS[name]
        with TemporaryDirectory() as temporary:
            folder = Path(temporary)
            write_year(folder, max(2, round(count * options.scale)), suffix)
            record = folder / "record.json"
            operands = {"record": [folder, "--out", record], "verify": [record]}
            for command in options.commands:
                if name in TOO_LARGE_TO_RECORD and command in operands:
                    continue
                words = [command, *operands.get(command, [folder])]
                seconds, megabytes = time_command(words, ROOT)
                print(f"{name} {command}: {seconds:.1f} s, {megabytes:.0f} MB", flush=True)  # noqa: T201


if __name__ == "__main__":
    main()
