"""The keys of `covenant.yaml` for `test_every_key_counts.py`."""

from __future__ import annotations

import json
from functools import partial
from pathlib import Path

from tests.differential.independent import score
from tests.differential.random_blocs import Writer, as_text
from tests.differential.random_reports import Reporter
from tests.differential.shorthands import GROUPS

CHOSEN_SEEDS = Path(__file__).with_name("chosen_seeds.json")
NOT_DECIDING = {
    # Names and words.
    *("covenant", "edition", "id", "title", "source", "owner", "wording", "documents", "review", "themed"),
    # These only decide what is refused or warned about.
    *("scale", "bounded", "part_of", "measure.decimals", "names"),
}
EXCUSED = {
    "*.criteria: graded": "it is drawn, but its step only decides which points are refused",
    "criterion.criteria: weight": "a heading stands only in a sum, which takes no weights",
    "line.best_of: weight": "only a mean takes weights (E256)",
    "line.sum: weight": "only a mean takes weights (E256)",
    **dict.fromkeys(
        [f"line.{outer}: {inner}" for outer in GROUPS for inner in GROUPS if outer == "sum" or inner != "sum"],
        "the only group inside a group is a sum inside `best_of` or `mean` (E218)",
    ),
    "sheet.ranking: ties": "`method` leaves it only one value",
    "source.of: bloc": "a figure of the bloc cannot stand inside another",
    "source.of: of": "a figure of the bloc cannot stand inside another",
    "source.of: capped": "a figure of the bloc takes a ratio as its limit even without the cap",
    "source.count: *": "it counts answers, and only a measure is an answer",
}


def results(covenant, registrations, reports):
    units = score(covenant, registrations, reports)
    if any(unit.errors for unit in units):
        return "refused"
    return [(unit.total, unit.rank, unit.pending, bool(unit.vetoes)) if unit.is_classified else None for unit in units]


def first_year(seed):
    writer = Writer(seed)
    return as_text(writer.covenant), as_text(writer.registrations), Reporter(writer).draw()


def chosen_seeds(name):
    return json.loads(CHOSEN_SEEDS.read_text(encoding="utf-8"))[name]


def draw(seed):
    covenant, registrations, reports = first_year(seed)
    return covenant, partial(results, registrations=registrations, reports=reports)


def draws():
    return map(draw, chosen_seeds("covenant"))
