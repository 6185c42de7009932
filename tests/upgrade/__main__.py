"""The upgrade trial: an earlier release stores years, and today's code must leave them alone.

python -m tests.upgrade --years 300 --ready         drawn years, and all ready definitions
python -m tests.upgrade 3bc47237 --ready police.    another release; only names with that word
python -m tests.upgrade --years 50 --keep FOLDER    keep what the release wrote
python -m tests.upgrade --again FOLDER [WORD ...]   check that once more
"""

import argparse
import gc
import sys
import warnings
from collections import Counter
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.upgrade import routes
from tests.upgrade.after import check_case, check_database, check_refused, check_third_party, check_titles
from tests.upgrade.releases import LAST, RELEASES, NoHistoryError, is_ci
from tests.upgrade.writing import is_named, write_cases, write_database, write_refused, write_third_party, write_titles


def main(arguments=None):
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("release", nargs="?", choices=RELEASES, default=LAST)
    parser.add_argument("--years", type=int, default=0, help="how many years to draw")
    parser.add_argument(
        "--ready", nargs="*", metavar="WORD", help="ready years, named like criterion-police.wanted+slot-bonus"
    )
    parser.add_argument("--one-in", type=int, default=1, help="only this share of the ready years")
    parser.add_argument(
        "--server", action="store_true", help="also databases of the chosen profiles and refused years; since 0.2.0"
    )
    parser.add_argument(
        "--third-party", action="store_true", help="also another author's plugin that builds on ours; since 0.7.0"
    )
    parser.add_argument("--corrected", action="store_true", help="also the years written for the latest corrections")
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--keep", type=Path, metavar="FOLDER")
    parser.add_argument("--again", nargs="+", metavar=("FOLDER", "WORD"))
    options = parser.parse_args(arguments)
    if options.again:
        return _check(Path(options.again[0]), options.again[1:])
    if options.keep and options.keep.exists():
        parser.error(f"{options.keep} is there already; check it with --again, or name a new folder")
    with TemporaryDirectory() as scratch:
        folder = (options.keep or Path(scratch, "cases")).resolve()
        try:
            _write(options, Path(scratch, "code"), folder / options.release)
        except NoHistoryError as error:
            print(error)
            return int(is_ci())
        return _check(folder, [])


def _write(options, code, folder):
    refused = write_cases(
        options.release,
        code,
        folder,
        years=options.years,
        words=options.ready,
        one_in=options.one_in,
        seed=options.seed,
        corrected=options.corrected,
    )
    print(f"{options.release} itself refused: {_counts(Counter(refused.values()))}", flush=True)
    if options.ready is not None:
        write_titles(options.release, code, folder)
    if options.server:
        write_refused(options.release, code, folder)
    if options.server and options.ready is not None:
        write_database(options.release, code, folder)
    if options.third_party:
        write_third_party(options.release, code, folder)


def _check(folder, words):
    cases = [path.parent for path in sorted(folder.rglob(routes.ANSWERS))]
    if words:
        cases = [case for case in cases if is_named(case.name, words)]
    steps = Counter()
    corrections = Counter()
    failed = 0
    for case in cases:
        release = case.parent.name
        outcome = check_case(case, RELEASES[release])
        steps.update(outcome.steps)
        corrections.update(outcome.corrections)
        failed += bool(outcome.failures)
        for step, reason in outcome.failures.items():
            print(f"{release}/{case.name}: {step}: {reason[:240]}", flush=True)
    checks = {
        routes.DATABASE: check_database,
        routes.THIRD_PARTY: check_third_party,
        routes.TITLES: check_titles,
        routes.REFUSED: check_refused,
    }
    for name, check in checks.items():
        if words and name not in words:
            continue
        for data in sorted(folder.resolve().rglob(name)):
            steps[name] += 1
            for failure in check(data):
                failed += 1
                print(f"{data.parent.name}/{data.name}: {failure[:400]}")
    print(f"steps: {_counts(steps)}")
    print(f"years that a correction changes: {_counts(corrections)}")
    print(f"{len(cases)} years, {failed} failed")
    return 1 if failed or not steps else 0


def _counts(counter):
    return ", ".join(f"{name} {count}" for name, count in sorted(counter.items())) or "none"


if __name__ == "__main__":
    warnings.simplefilter("ignore", DeprecationWarning)  # the routes use the names of the first release
    gc.set_threshold(100_000)
    sys.exit(main())
