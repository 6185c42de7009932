"""A bloc-year at an earlier moment, when some of its input had not come in."""

from __future__ import annotations

from copy import deepcopy

from attrs import evolve

from covenant_rules.testing.samples import Tape
from covenant_rules.testing.years.drawing import REASON
from covenant_rules.testing.years.year import BlocYear, Document, Row, report_row


def withhold(tape: Tape, year: BlocYear) -> BlocYear:
    """Return *year* without some figures, targets, slots, reports and ballots.

    Exemptions, waivers and agreed points stay: they are decisions, which no range foresees.
    """
    once_in = tape.of((3, 6, 12))
    registrations = deepcopy(year.registrations)
    for unit in registrations["units"]:
        _withhold_registration(tape, unit, once_in)
    silent = {unit["unit"] for unit in registrations["units"] if tape.chance(3 * once_in)}

    rows: list[Row] = []
    for row in year.rows:
        if ":" in row["measure"]:
            rows.append(row)
        elif row["unit"] not in silent and not tape.chance(once_in):
            rows.append(row)
            is_declared = row["measure"].partition("@")[0] in year.covenant["measures"]
            if is_declared and tape.chance(3 * once_in):
                rejection = report_row(row["unit"], f"invalid:{row['measure']}", "yes", REASON)
                rows.append(row | rejection)
    tasks = [task for task in year.tasks if task["unit"] not in silent]

    awards = year.awards
    if awards is not None and tape.chance(3):
        awards = awards | {"facts": awards["facts"] | {"ballots": {}}}
    sources = {name: withhold(tape, source) for name, source in year.sources.items()}
    return evolve(
        year, sources=sources, registrations=registrations, rows=rows, tasks=tasks, awards=awards
    )


def _withhold_registration(tape: Tape, unit: Document, once_in: int) -> None:
    if tape.chance(once_in):
        del unit["signed"]
    unfilled = [slot for slot in unit.get("slots", ()) if tape.chance(once_in)]
    for slot in unfilled:
        del unit["slots"][slot]
    for line in list(unit.get("targets", ())):
        criterion = line.replace("-", "/").partition("/")[0]
        if criterion in unfilled or tape.chance(once_in):
            del unit["targets"][line]
