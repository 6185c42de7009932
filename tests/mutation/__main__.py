"""Change the source in small ways and see whether a test notices: `python -m tests.mutation _engine.awards.quotas`.

One process collects the tests. Every change is tried in a fork of it, where the changed code stands in for the
original's, and the tests that reach the changed lines run, the likeliest first, until one fails. What was judged is
kept in `.mutation/`; a change that was noticed is not tried again unless `--again` is given. See tests/README.md.
"""

import argparse
import json
import re
import sys
import tomllib
from collections import Counter
from functools import cache
from pathlib import Path
from random import Random

import pytest
from tests.mutation.changes import SOURCE, changes_of, name_of
from tests.mutation.judge import KEPT, LOOPED, LOST, NOTICED, SURVIVED, UNREACHED, Judge, diff_of

# Each part of the library, with the tests that are about it.
TESTS = {
    "_engine.scoring": ("tests/engine/scoring", "tests/engine/compiled", "tests/compiler"),
    "_explain.rules": ("tests/explain/rules", "tests/explain/account"),
    "_explain.advice": ("tests/explain/advice",),
    "_explain.account": ("tests/explain/account",),
    "_engine.awards": ("tests/engine/awards",),
    "_explain.awards": ("tests/engine/awards", "tests/office/docx"),
    "_engine.formula": ("tests/engine/formula",),
    "_engine.formula.tracer": ("tests/engine/formula",),
    "_engine.model": (
        "tests/engine/model",
        "tests/engine/compiled",
        "tests/compiler",
        "tests/engine/scoring",
        "tests/engine/awards",
    ),
    "_engine.compiled": ("tests/engine/compiled", "tests/compiler", "tests/engine/scoring", "tests/engine/awards"),
    "_records": ("tests/records",),
}
REASONS = Path(__file__).with_name("equivalent")  # a folder, a file for each part of the library
TOKEN = re.compile(r"\w+|[-+*/%<>=!&|^~]+|\S")
OPERATOR = re.compile(r"\d+|[-+*/%<>!&|^~]+=?|==|and|or|not")


def main() -> int:
    """Run the command."""
    parser = argparse.ArgumentParser(prog="python -m tests.mutation", description=__doc__)
    parser.add_argument(
        "modules", nargs="*", default=list(TESTS), help="such as _engine.scoring or _engine.awards.quotas"
    )
    parser.add_argument("--budget", type=float, default=5, help="seconds of tests for one change (default: 5)")
    parser.add_argument("--only", default="", help="only changes whose name holds this, such as standing:rank")
    parser.add_argument("--again", action="store_true", help="try what was noticed already, too")
    parser.add_argument("--workers", type=int, default=2, help="changes tried at once (default: 2)")
    parser.add_argument("--tests", nargs="*", help="folders and files of tests (default: those about the modules)")
    parser.add_argument("--markers", default="not external", help="which of these tests, as for pytest -m")
    parser.add_argument("--one-in", type=int, default=1, help="try a random sample, one change in so many")
    parser.add_argument("--seed", type=int, default=0, help="of the sample (default: 0)")
    parser.add_argument(
        "--draw", type=int, help="run nothing; print so many changes of the sample, to be made in the source"
    )
    parser.add_argument("--operators", action="store_true", help="with --draw: only changes of one operator or number")
    parser.add_argument("--show", action="store_true", help="run nothing; print what was not noticed and has no reason")
    parser.add_argument("--table", action="store_true", help="run nothing; print the figures")
    options = parser.parse_args()
    paths = [path for name in options.modules for path in _paths(name)]
    for path in paths:
        if not path.exists():
            parser.error(f"there is no module {name_of(path)}")
    tests = options.tests or [folder for name in options.modules for folder in _tests_about(name)]
    if options.draw:
        for change in draw(paths, options.draw, options.one_in, options.seed, operators=options.operators):
            print(f"{change.name}, line {change.first}\n{diff_of(change)}")
        return 0
    if options.show:
        return _show(paths, options.only)
    if not options.table:
        KEPT.mkdir(exist_ok=True)
        off = [
            word
            for plugin in ("randomly", "cacheprovider", "xdist", "cov", "benchmark")
            for word in ("-p", f"no:{plugin}")
        ]
        arguments = [
            "-q",
            "-s",
            *off,
            "-o",
            "tmp_path_retention_policy=none",
            "-m",
            options.markers,
            *dict.fromkeys(tests),
        ]
        code = pytest.main(arguments, plugins=[Judge(paths, options)])
        if code != pytest.ExitCode.OK:
            return int(code)
    return _table(options.modules)


def draw(paths: list[Path], count: int, one_in: int, seed: int, *, operators: bool = False) -> list:
    """Return *count* random changes. A rule is traced on import, so only a change in its source takes effect."""
    sample = [change for path in paths for change in changes_of(path, one_in, seed)]
    if operators:
        sample = [change for change in sample if _is_of_an_operator(change)]
    return Random(seed).sample(sample, min(count, len(sample)))


def _is_of_an_operator(change) -> bool:
    """Say whether only operators or numbers differ. Most other changes, such as a lost argument, raise an error."""
    before, after = (Counter(TOKEN.findall(text)) for text in (change.before, change.after))
    differing = (before - after) + (after - before)
    return bool(differing) and all(map(OPERATOR.fullmatch, differing))


def _tests_about(name: str) -> tuple[str, ...]:
    """Return the folders of tests for a module: those of its part, or else the one that follows its package."""
    for part, folders in TESTS.items():
        if f"{name}.".startswith(f"{part}."):
            return folders
    package = name.partition(".")[0]
    return (f"tests/{package.lstrip('_')}",)


def _paths(name: str) -> list[Path]:
    path = SOURCE / name.replace(".", "/")
    return (
        sorted(p for p in path.glob("*.py") if p.name != "__init__.py") if path.is_dir() else [path.with_suffix(".py")]
    )


def _records(path: Path) -> list[dict]:
    kept = KEPT / f"{name_of(path)}.json"
    return json.loads(kept.read_text(encoding="utf-8")) if kept.exists() else []


def _excused(path: Path, record: dict) -> bool:
    """Say whether it is written why a change cannot be noticed: by its function and the line that it makes, or by its kind."""
    where, made = _where(path, record), _made(record)
    for kind in _reasons():
        if any(one["where"] == where and made in one["lines"] for one in kind.get("changes", ())):
            return True
        if any(re.search(pattern, made) for pattern in kind.get("patterns", ())):
            return True
    return False


@cache
def _reasons() -> list[dict]:
    files = sorted(REASONS.glob("*.toml"))
    return [kind for file in files for kind in tomllib.loads(file.read_text(encoding="utf-8")).get("kind", ())]


def _made(record: dict) -> str:
    return " / ".join(line[1:].strip() for line in record["diff"].splitlines() if line.startswith("+"))


def _where(path: Path, record: dict) -> str:
    return f"{name_of(path)}:{record['where']}"


def _show(paths: list[Path], only: str) -> int:
    """Print what was not noticed: a line of the source, and what became of it in each change."""
    for path in paths:
        before = None
        for record in _records(path):
            verdict = record.get("verdict", "?")
            if verdict in (NOTICED, LOOPED) or only not in record["name"] or _excused(path, record):
                continue
            old = " / ".join(line[1:].strip() for line in record["diff"].splitlines() if line.startswith("-"))
            if (record["where"], old) != before:
                print(f"\n{_where(path, record)}, line {record['line']}\n          {old}")
                before = (record["where"], old)
            print(f"{verdict:9} {_made(record)}")
    return 0


def _table(modules) -> int:
    """Print the figures of each module, and of all: what was noticed of what was judged and can be noticed."""
    whole: Counter[str] = Counter()
    head = ("changes", NOTICED, LOOPED, "equivalent", SURVIVED, UNREACHED, LOST, "not judged")
    print("| module | " + " | ".join(head) + " | score |\n|" + "---|" * (len(head) + 2))
    for module in (*modules, "all"):
        count = whole if module == "all" else Counter()
        for path in _paths(module) if module != "all" else ():
            for record in _records(path):
                verdict = record.get("verdict", "not judged")
                if verdict in (SURVIVED, UNREACHED) and _excused(path, record):
                    verdict = "equivalent"
                count.update(["changes", verdict])
        if module != "all":
            whole += count
        noticed = count[NOTICED] + count[LOOPED]
        judged = count["changes"] - count["equivalent"] - count["not judged"] - count[LOST]
        score = f"{100 * noticed / judged:.1f} %" if judged else "–"
        print(f"| {module} | " + " | ".join(str(count[name]) for name in head) + f" | {score} |")
    return 0


if __name__ == "__main__":
    sys.exit(main())
