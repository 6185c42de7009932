"""Check the invariants on the bloc-years of a range of seeds.

    python -m tests.properties.campaign 0 10000
    python -m tests.properties.campaign 0 500 --linked
    python -m tests.properties.campaign 512 513 --only ranges_hold --keep failed
    python -m tests.properties.campaign 0 2000 --only computed_counts_as_reported year_equals_longhand

A seed always gives the same year and the same changes, so a range can be split or resumed.
"""

import argparse
import sys
from collections import Counter
from pathlib import Path

from tests.properties import calendar_laws, change_laws, equal_years, period_laws
from tests.properties.invariants import INVARIANTS, Run, options_for
from tests.properties.link_invariants import LINK_INVARIANTS
from tests.support.years import year_of

from covenant_rules._testing.years.strategy import seeded_tape

LAWS = (*equal_years.LAWS, *period_laws.LAWS, *change_laws.LAWS, *calendar_laws.LAWS)
CHECKS = {check.__name__: check for check in (*INVARIANTS, *LINK_INVARIANTS, *LAWS)}
PROGRESS_EVERY = 250
SHOWN_OF_A_KIND = 3


def check_seed(seed, names, without=(), *, linked=False, by_period=False):
    """Yield the name, the year and the error of each invariant that fails on *seed*."""
    if seed % 3:
        without = [*without, "forfeits"]
    for name in names:
        if CHECKS[name] in LAWS:  # it draws its own years, so there is none to keep
            try:
                CHECKS[name](seeded_tape(seed))
            except Exception as error:
                yield name, None, error
            continue
        options = options_for(CHECKS[name])
        options["without"] += without
        year = year_of(seed, linked=linked, by_period=by_period, **options)
        try:
            CHECKS[name](Run(year), seeded_tape(f"{seed}/{name}"))
        except Exception as error:
            yield name, year, error


def main(arguments=None):
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("start", type=int, help="the first seed")
    parser.add_argument("stop", type=int, help="the seed after the last one")
    parser.add_argument("--only", nargs="+", choices=CHECKS)
    parser.add_argument("--without", nargs="+", default=[], help="features that are not drawn")
    parser.add_argument("--linked", action="store_true", help="years that draw on another year")
    parser.add_argument("--by-period", action="store_true", help="years whose periods have classes")
    parser.add_argument("--keep", type=Path, help="a folder for the years that fail")
    options = parser.parse_args(arguments)

    names = options.only or [check.__name__ for check in (LINK_INVARIANTS if options.linked else INVARIANTS)]
    kinds = Counter()
    for seed in range(options.start, options.stop):
        for name, year, error in check_seed(
            seed, names, options.without, linked=options.linked, by_period=options.by_period
        ):
            message = error.text("en") if hasattr(error, "diagnostics") else str(error)
            kind = f"{name}, {type(error).__name__}, {message.partition(':')[0][:60]}"
            kinds[kind] += 1
            if kinds[kind] <= SHOWN_OF_A_KIND:
                print(f"seed {seed}, {name}: {' '.join(message.split())[:300]}", flush=True)
                if options.keep and year:
                    year.write(options.keep / f"{seed}-{name}")
        if (seed + 1) % PROGRESS_EVERY == 0:
            print(f"{kinds.total()} failures so far; resume at {seed + 1}", flush=True)
    for kind, count in sorted(kinds.items()):
        print(f"{count:6} {kind}")
    print(f"{options.stop - options.start} bloc-years, {kinds.total()} failures")
    return 1 if kinds else 0


if __name__ == "__main__":
    sys.exit(main())
