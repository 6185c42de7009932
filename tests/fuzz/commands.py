"""Random bloc-years through the commands that an office uses.

    python -m tests.fuzz.commands 20000 [FIRST]

Nothing ends as a defect, and the commands agree: what `check` finds right is scored and nothing else is; `batch` gives the
results of `score`, `explain` adds up to them, and `verify` finds a record as it was. Each new fault is told with the number
of its bloc-year and the smallest one that shows it.
"""

from __future__ import annotations

import csv
import gc
import json
import re
import sys
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import ExitStack, redirect_stderr, redirect_stdout
from fractions import Fraction
from functools import cache
from io import StringIO
from pathlib import Path
from tempfile import TemporaryDirectory
from traceback import extract_tb
from typing import Any
from unittest.mock import patch

from tests.fuzz.years import Year, draw

from covenant_rules import _load as files
from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._compiler.covenant import lints
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._load.loader import inspect_files
from covenant_rules._office import cli
from covenant_rules._office.cli.batch import batch_command
from covenant_rules._office.cli.check import check_command
from covenant_rules._office.cli.explain import explain_command
from covenant_rules._office.cli.record import record_command, verify_command
from covenant_rules._office.cli.score import score_command
from covenant_rules._office.cli.screen import show

SHRINKING = 60  # seconds of processor time for a smaller bloc-year


def run(command: Callable[..., int], *arguments: object, **options: object) -> tuple[int, str, str]:
    """Call a command; return its exit code and what it wrote to stdout and to stderr. A defect escapes."""
    out, said = StringIO(), StringIO()
    with redirect_stdout(out), redirect_stderr(said):
        try:
            code = command(*arguments, lang="en", **options)
        except CovenantError as error:
            show(error.diagnostics, "en")
            code = 1
    return code, out.getvalue(), said.getvalue()


def faults(year: Year, folder: Path, ends: Counter[str]) -> Iterator[str]:
    """Yield where the commands disagree on *year*; count in *ends* whether it is scored, or why not."""
    for old in folder.iterdir():
        old.unlink()
    for name, tree in year.items():  # JSON is YAML
        text = "".join(",".join(row) + "\n" for row in tree) if name.endswith(".csv") else json.dumps(tree)
        (folder / name).write_text(text, encoding="utf-8")
    once = cache(lambda files: inspect_files(files, Registry.discover()))  # all commands read the same files alike
    with ExitStack() as patches:
        for module in (files.loader, cli.blocs, cli.score):
            patches.enter_context(patch.object(module, "inspect_files", lambda read, *_, **__: once(read)))
        wrong, _, said = run(check_command, folder)
        ends.update(set(re.findall(r"error\[(\w+)\]", said)) or ["scored"])
        patches.enter_context(patch.object(lints, "check_covenant", lambda *_: None))  # `check` has told them
        yield from _scored(folder, wrong)


def _scored(folder: Path, wrong: int) -> Iterator[str]:
    record, scores = folder / "record.json", folder / "scores.csv"
    codes = [run(record_command, folder, out=record)[0]]
    code, out, _ = run(score_command, folder, format="json")
    if {wrong} != {code, *codes}:
        yield f"check ends with {wrong}, score with {code}, record with {codes[0]}"
    if wrong or code or codes[0]:
        return
    units = {one["unit"]: one for one in json.loads(out)["units"]}
    code, _, said = run(verify_command, record)
    if code:
        yield f"verify: {said}"
    unit, own = next(iter(units.items()))
    code, out, said = run(explain_command, folder, unit, format="json")
    steps = [] if code else [one["points"] for one in json.loads(out)["entries"]]
    exact = own["total"] and all(isinstance(one, str) for one in steps)  # a total may be sure where its parts are open
    if code or (exact and sum(map(Fraction, steps)) != Fraction(own["total"])):
        yield f"explain: {said or f'the entries of {unit} do not add up to its total'}"
    code, _, said = run(batch_command, folder, in_=folder / "reports.csv", out=scores, stage="final")
    if code:
        if "E807" not in said:  # aggregates of a bloc that are not computed from tables
            yield f"batch: {said}"
        return
    with scores.open(encoding="utf-8") as file:
        rows = [*csv.DictReader(file)]
        ranks = ("rank", "rank_best", "rank_worst") if len(rows) == len(units) else ()  # it ranks those with a row
        for row in rows:
            for key in ("status", "total", "low", "high", *ranks):
                ours, theirs = ("" if one is None else str(one) for one in (units[row["unit"]][key], row[key]))
                if ours != theirs and (key == "status" or not ours or not theirs or Fraction(ours) != Fraction(theirs)):
                    yield f"batch: {key} of {row['unit']} is {theirs or 'none'}, for score {ours or 'none'}"


def told(year: Year, folder: Path, ends: Counter[str]) -> str:
    """Return the first thing that is wrong with what the commands say of *year*; nothing if all is well."""
    try:
        return next(faults(year, folder, ends), "")
    except Exception as error:
        place = extract_tb(error.__traceback__)[-1]
        return f"E599 {type(error).__name__} in {Path(place.filename).name}:{place.lineno}: {error}"


def smaller(year: Year, shows: Callable[[Year], bool]) -> Year:
    """Return *year* without what can go while it still *shows* its fault."""
    end, again = time.process_time() + SHRINKING, True
    while again:
        again = False
        for path in sorted(_paths(year), key=len):
            shorter = json.loads(json.dumps(year))
            inner = shorter
            try:
                for step in path[:-1]:
                    inner = inner[step]
                del inner[path[-1]]
            except KeyError, IndexError:  # gone with something else
                continue
            if time.process_time() > end:
                return year
            if shows(shorter):
                year, again = shorter, True
    return year


def _paths(tree: Any) -> Iterator[tuple[Any, ...]]:
    """Yield the way to every part of *tree*, the last ones first."""
    for step in reversed(list(tree) if isinstance(tree, dict) else range(len(tree)) if isinstance(tree, list) else ()):
        yield (step,)
        yield from ((step, *rest) for rest in _paths(tree[step]))


def gist(fault: str) -> str:
    """Return what two findings of one fault have in common."""
    return re.sub(r"\b(u\d|[\d./]+|none)\b", "#", fault)[:90]


def main(years: int = 200, first: int = 0) -> int:
    """Run *years* bloc-years, tell what is wrong, and return whether anything is."""
    gc.set_threshold(100_000)  # as the commands have it
    registry, ends, known, wrong = Registry.discover(), Counter[str](), set[str](), 0
    with TemporaryDirectory() as name, patch.object(Registry, "discover", lambda **_: registry):
        folder = Path(name)
        for done, number in enumerate(range(first, first + years), start=1):
            year = draw(number)
            if fault := told(year, folder, ends):
                wrong += 1
                print(f"{number}: {fault}", flush=True)
                if (kind := gist(fault)) not in known:
                    known.add(kind)
                    print(json.dumps(smaller(year, lambda one: gist(told(one, folder, Counter())) == kind)), flush=True)
            if done % 100 == 0 or done == years:
                print(
                    f"{done} bloc-years, {wrong} with a fault, {time.process_time():.0f} s; {dict(ends.most_common())}",
                    flush=True,
                )
    return int(wrong > 0)


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
