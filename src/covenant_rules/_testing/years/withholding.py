"""A drawn bloc-year at an earlier moment, when some of its input had not come in."""

from __future__ import annotations

from copy import deepcopy

from attrs import evolve

from covenant_rules._testing.samples import Tape
from covenant_rules._testing.years.drawing import REASON
from covenant_rules._testing.years.year import BlocYear, Document, Row, report_row


def withhold(tape: Tape, year: BlocYear) -> BlocYear:
    """Return *year* without some figures, targets, slots, reports and ballots; its linked sources lose some too.

    Exemptions, waivers and agreed points stay: they are decisions, which no range foresees.
    """
    once_in = tape.of((3, 6, 12))
    registrations = deepcopy(year.registrations)
    for unit in registrations["units"]:
        _withhold_registration(tape, unit, once_in)
    silent_units = {unit["unit"] for unit in registrations["units"] if tape.one_in(3 * once_in)}
    rows = _withhold_figures(tape, year, silent_units, once_in)
    tasks = [task for task in year.tasks if task["unit"] not in silent_units]

    awards = year.awards
    if awards is not None and tape.one_in(3):  # nobody has voted yet
        awards = awards | {"facts": awards["facts"] | {"ballots": {}}}
    sources = {name: withhold(tape, source) for name, source in year.sources.items()}
    return evolve(
        year, sources=sources, registrations=registrations, rows=rows, tasks=tasks, awards=awards
    )


def _withhold_figures(
    tape: Tape, year: BlocYear, silent_units: set[str], once_in: int
) -> list[Row]:
    """Return the rows of *year* without the figures of *silent_units* and some others; a few that stay are rejected."""
    rows: list[Row] = []
    for row in year.rows:
        is_special_row = ":" in row["measure"]  # such as `waiver:1.1/2`
        if is_special_row:
            rows.append(row)
        elif row["unit"] not in silent_units and not tape.one_in(once_in):
            rows.append(row)
            is_declared = row["measure"].partition("@")[0] in year.covenant["measures"]
            if is_declared and tape.one_in(3 * once_in):
                rejection = report_row(row["unit"], f"invalid:{row['measure']}", "yes", REASON)
                rows.append(row | rejection)  # at the same stage, if the row has one
    return rows


def _withhold_registration(tape: Tape, unit: Document, once_in: int) -> None:
    """Delete from *unit*, each now and then, its day of signing, slots and targets; a slot's targets go with it."""
    if tape.one_in(once_in):
        del unit["signed"]
    unfilled = [slot for slot in unit.get("slots", ()) if tape.one_in(once_in)]
    for slot in unfilled:
        del unit["slots"][slot]
    for line in list(unit.get("targets", ())):
        criterion = line.replace("-", "/").partition("/")[0]  # `1.1` of `1.1/2` or `1.1-2`
        if criterion in unfilled or tape.one_in(once_in):
            del unit["targets"][line]
