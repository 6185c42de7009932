"""Time public calls beside other tools, and compare their results."""

from __future__ import annotations

import sys
from argparse import ArgumentParser
from collections.abc import Sequence
from importlib.util import find_spec
from pathlib import Path
from tempfile import TemporaryDirectory

from benchmarks import report
from benchmarks.comparisons import GROUPS, ON_THE_PAGE
from benchmarks.workloads import ROOT

NEEDED_TO_WRITE = ("matplotlib", "pyspark", "zen")


def main(arguments: Sequence[str] | None = None) -> None:
    """Print the tables; each single measurement goes to the standard error as it is made."""
    parser = ArgumentParser(prog="python -m benchmarks", description=__doc__)
    parser.add_argument(
        "--only", nargs="+", choices=GROUPS, default=ON_THE_PAGE, help="the groups to run"
    )
    parser.add_argument("--scale", type=float, default=1, help="a factor for all sizes")
    parser.add_argument(
        "--write",
        action="store_true",
        help="rewrite the tables and the chart of docs/benchmarks.md",
    )
    options = parser.parse_args(arguments)
    absent = [package for package in NEEDED_TO_WRITE if not find_spec(package)]
    if options.write and absent:
        parser.error(f"the page would lack figures without {', '.join(absent)}")
    measurements = []
    for name in options.only:
        with TemporaryDirectory() as folder:
            for measurement in GROUPS[name](Path(folder), options.scale):
                measurements.append(measurement)
                print(report.table_row(measurement), file=sys.stderr)  # noqa: T201
    print(report.tables(measurements), report.describe_machine(), sep="\n\n")  # noqa: T201
    if options.write:
        report.update_page(ROOT / "docs/benchmarks.md", measurements)
        report.draw_chart(ROOT / "docs/benchmarks.svg", measurements)


if __name__ == "__main__":
    main()
