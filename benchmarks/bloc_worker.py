"""Our side of `benchmarks.own_covenants`, in a process whose memory and garbage are its own.

It answers each line of JSON, the arguments of `load`, with the results and the processor time that they took.
"""

from __future__ import annotations

import json
import re
import sys
from pathlib import Path
from time import process_time

import covenant_rules as cr


def conclude(arguments: dict) -> dict[str, tuple[int, int, bool]]:
    """Return each unit's total in hundredths, its rank, and whether it has the flag."""
    bloc = cr.load(**arguments)
    for warning in bloc.warnings:  # as the manual tells programs to
        if warning.affects_results:
            print(warning, file=sys.stderr)  # noqa: T201
    standings = cr.score(bloc)
    flags = {award.unit for award in cr.conclude(standings).awards if award.name == "flag"}
    return {
        result.unit: (int(result.total * 100), result.rank, result.unit in flags)
        for result in standings
    }


def peak_megabytes() -> float | None:
    """Return the peak memory on Linux; `getrusage` would count that of the parent too."""
    status = Path("/proc/self/status")
    if not status.exists():
        return None
    return int(re.findall(rb"VmHWM:\s*(\d+)", status.read_bytes())[0]) / 1024


def main() -> None:
    """Answer until the input ends."""
    for line in sys.stdin:
        arguments = json.loads(line)
        start = process_time()
        results = conclude(arguments)
        seconds = process_time() - start
        answer = {"seconds": seconds, "results": results, "megabytes": peak_megabytes()}
        print(json.dumps(answer), flush=True)  # noqa: T201


if __name__ == "__main__":
    main()
