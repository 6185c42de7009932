"""An independent reading of the manual: a plain scorer that shares nothing with the library.

It takes the files of a bloc-year as they are written, with every scalar as text, and calculates with fractions.
Its steps are `shorthands`, `changes`, `reported`, `figures` with `rule_formulas`, `scorecards` with `caps`,
and `standings`.
`python -m tests.differential.independent 20000` compares it with the library on random bloc-years.
A second number is the first seed.
"""

from __future__ import annotations

import sys
from collections import defaultdict

from tests.differential.changes import table_in, with_dates_of_mergers
from tests.differential.figures import Figures
from tests.differential.reported import Report, final_values
from tests.differential.rule_formulas import RULES, rounded, within
from tests.differential.shorthands import written_out
from tests.differential.standings import Unit, assign_ranks

__all__ = ["RULES", "rounded", "score", "within"]


def score(covenant, registrations, reports, term=None):
    """Return the units of a year, scored and ranked; or those of a *term*, which is a list of periods' ids."""
    scored = [period for period in covenant.get("periods", [{}]) if term is None or period["id"] in term]
    registrations = registrations | {"units": with_dates_of_mergers(registrations["units"], covenant, scored[-1])}
    values = final_values(covenant, reports.rows, registrations["units"])
    blocs = defaultdict(list)
    for registration in registrations["units"]:
        blocs[registration.get("bloc")].append(registration)

    units = []
    for members in blocs.values():
        sheets = [written_out(covenant, registrations, registration) for registration in members]
        periods = []
        for period in scored:
            compared = []
            for sheet, registration in zip(sheets, members, strict=True):
                compared.append(
                    Figures(Report(table_in(period, sheet), registration, period, values, reports), compared)
                )
            periods.append(compared)
        bloc = [Unit(sheet, figures) for sheet, *figures in zip(sheets, *periods, strict=True)]
        assign_ranks(bloc, covenant["ranking"]["method"])
        units += bloc
    return units


if __name__ == "__main__":
    from tests.properties.independent_comparison import YEARS, compare

    first = int(sys.argv[2]) if len(sys.argv) > 2 else 0
    counts, differences = compare(range(first, first + int(sys.argv[1]) // YEARS))
    print(*differences, *(f"{count} {name}" for name, count in counts.items()), sep="\n")
    print(len(differences), "differences")
    sys.exit(bool(differences))
