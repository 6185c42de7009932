"""Draws wide tables whose rows have their points in different columns.

They are years of the shared strategy, so they have posts, slots, jurors, figures of the bloc, leave and decisions.
Each unit is copied several times, and each copy has other points and other blanks.
"""

from itertools import count, product
from random import Random

import polars as pl
from attrs import evolve
from tests.frames.frames import frame_of
from tests.support.years import load_without_lints, year_of

import covenant_rules as cr
from covenant_rules._common.language import exact_text
from covenant_rules._engine.compiled.switches import id_at_period

COPIES = 5
CHANGES = (0,) * 10 + (-1, 1)


def table_in_points(seed):
    """Return a year without reports, and its table of texts. Three in four have periods."""
    dice = Random(seed)
    year = _year(seed)
    bloc = load_without_lints(year)
    earned = _earned_points(bloc)
    columns = _columns_of_points(bloc.covenant, dice)
    filled = dice.choice([0.5, 0.9, 0.97])
    reported = dice.choice([0, 0.5, 0.9, 1])
    agreed_cells = dice.choice([0, 0.1, 0.5])  # their share in the columns of stated points
    originals = frame_of(bloc).to_pylist()
    units = []
    rows = []
    for copy, (signed, original) in product(range(COPIES), zip(year.registrations["units"], originals, strict=True)):
        name = signed["unit"] + (f"-{copy}" if copy else "")
        units.append(signed | {"unit": name, "title": name})
        row = {"unit": name, "note": "The meeting"}
        row |= {
            key: cell for key, cell in original.items() if ":" not in key and key != "unit" and dice.random() < reported
        }
        # The decisions of another unit meet other posts, dates and figures.
        decided = dice.choice([original, original, *originals])
        row |= {key: cell for key, cell in decided.items() if ":" in key and not key.startswith("points:")}
        for column in columns:
            if dice.random() < filled:
                points = earned[signed["unit"], column.partition(":")[2]] + dice.choice(CHANGES)
                is_agreed = dice.random() < agreed_cells
                row[column.replace("points:", "agreed:") if is_agreed else column] = exact_text(round(points, 2))
        rows.append(row)
    signed = evolve(year, registrations=year.registrations | {"units": units}, rows=[])
    names = dict.fromkeys(name for row in rows for name in row)
    return signed, pl.DataFrame(rows, dict.fromkeys(names, pl.String))


def _year(seed):
    for attempt in count():
        year = year_of(f"{seed} {attempt}", without={"mergers", "tasks", "awards"}, largest=2 + seed % 2)
        if ("periods" in year.covenant) == (seed % 4 > 0):
            return year
    raise AssertionError


def _earned_points(bloc):
    """Return by unit and key what the year's own figures earn at least."""
    earned = {}
    for period in (None, *(period.id for period in bloc.covenant.periods)):
        for result, node in product(cr.score(bloc, period=period), bloc.covenant.nodes.values()):
            low = result.card.score(node.id).points.low
            if low is None:
                low = node.points
            earned[result.unit, id_at_period(node.id, period)] = low
    return earned


def _columns_of_points(covenant, dice):
    """Return some columns of stated or agreed points: mostly for criteria, and for single periods."""
    agreed = dice.choice([0, 0, 0.2, 1])
    for_the_year = dice.choice([0, 0, 0.5]) if covenant.periods else 1
    columns = []
    for nodes, share in ((covenant.criteria, dice.choice([0.5, 1])), (covenant.contents, dice.choice([0, 0.5, 1]))):
        for node in nodes:
            keys = [f"{node.id}@{period.id}" for period in covenant.periods]
            keys += [node.id] * (dice.random() < for_the_year)
            keys = [key for key in keys if dice.random() < share]
            columns += [f"{'agreed' if dice.random() < agreed else 'points'}:{key}" for key in keys]
    return columns


def without_refused_cells(signed, frame):
    """Return *frame* with a blank in place of each refused cell; None if that does not end all errors."""
    for _ in range(4):
        bad = cr.score(signed, frame).bad
        if not bad:
            return frame
        rows = frame.to_dicts()
        for cell in bad:
            if cell.column != "unit":
                rows[cell.row - 1][cell.column] = None
        frame = pl.DataFrame(rows, frame.schema)
    return None
