"""Changes to one key of a year, and the covenant to sign that they give."""

from __future__ import annotations

import re
from copy import deepcopy
from datetime import date, timedelta
from fractions import Fraction

from attrs import evolve

from covenant_rules._office.docx.covenant import write_covenant
from covenant_rules._office.docx.year import Year
from covenant_rules._office.papers import _blocs

REMOVED = object()
# The words that may stand for each other.
CHOICES = (
    ("half_up", "half_even", "down", "floor", "ceiling"),
    ("total", "content", "criterion", "line"),
    ("pending", "zero", "not_classified"),
    ("full", "zero", "drop", "rescale", "rescale_sheet"),
    ("sum", "mean", "best_of"),
    ("sum", "mean", "minimum", "maximum", "median"),
    ("rank_highest_first", "rank_lowest_first"),
    ("dense", "competition"),
    ("rounded", "exact"),
    ("bonus", "penalty"),
    ("higher", "lower"),
    ("whole", "part"),
    ("stay", "move_up"),
    ("rank", "points", "listed"),
    ("all", "none", "undecided"),
    ("group", "unit", "all"),
    ("units", "ranked", "candidates", "staff", "number 4", "group north", "registered flag"),
    ("before", "after"),
    ("next", "none", "fair", "poor"),
    ("lost", "letter"),
    ("criteria", "contents"),
    ("members", "present", "present_and_written", "valid"),
    ("secret", "open"),
    ("report", "cut"),
    ("any", "ky-luat"),
    ("any", "grave"),
    ("good", "fair", "poor"),
    ("clerk", "head"),
    ("vote", "poll"),
    ("points", "percent", "rank"),
    ("people", "leaders", "non_leaders"),
)
# Names change no result, and the facts of the year are not known when the paper is signed.
UNCHANGED = ("covenant", "edition", "id", "title", "source", "wording", "review", "owner", "facts", "bloc")


def other_values(value, measures=()):
    """Yield what could stand in place of *value*; *measures* has the unit of each measure by its id."""
    if isinstance(value, bool):
        yield not value
    elif isinstance(value, int | Fraction):
        yield from (value + 1, value - 1, value * 2 + 25)
    elif isinstance(value, str) and re.fullmatch(r"\d{4}-\d\d-\d\d", value):
        yield from (str(date.fromisoformat(value) + timedelta(days)) for days in (-200, -5, 5, 200))
    elif isinstance(value, str) and value.startswith(("<", ">")):
        yield value.replace("=", "") if "=" in value else f"{value[0]}={value[1:]}"
        yield value.translate(str.maketrans("<>", "><"))
        yield re.sub(r"\d+", lambda number: str(int(number[0]) + 1), value, count=1)
    elif isinstance(value, str) and value in measures:
        yield from (other for other in measures if other != value and measures[other] == measures[value])
    elif isinstance(value, str):
        yield from dict.fromkeys(word for words in CHOICES if value in words for word in words if word != value)


def changes(node, path, measures=()):
    """Yield the path of every key under *node*, with each of its other values."""
    children = node.items() if isinstance(node, dict) else enumerate(node) if isinstance(node, list) else ()
    for key, value in children:
        is_source_of_bloc = key == "bloc" and path[0] == "covenant"
        if key in UNCHANGED and not is_source_of_bloc:
            continue
        # The strategy sums the task lists itself, by these keys.
        if path != ("registrations", "units") and "tasks" not in (*path, key):
            yield (*path, key), REMOVED
        yield from (((*path, key), other) for other in other_values(value, measures))
        yield from changes(value, (*path, key), measures)


def units_of_measures(year):
    covenant = year.load().covenant
    quantities = {name: measure.quantity for name, measure in covenant.measures.items()}
    quantities |= {name: figure.source.quantity for name, figure in covenant.computed.items()}
    return {name: quantities[name].unit for name in year.covenant.get("measures", ()) if name in quantities}


def all_changes(year):
    measures = units_of_measures(year)
    for part in ("covenant", "awards", "registrations", "links"):
        yield from changes(getattr(year, part), (part,), measures)


def changed(year, path, value):
    document = deepcopy(getattr(year, path[0]))
    node = document
    for key in path[1:-1]:
        node = node[key]
    if value is REMOVED:
        del node[path[-1]]
    else:
        node[path[-1]] = value
    return evolve(year, **{path[0]: document})


class Unprinted(Year):
    """Returns the fields of a paper instead of a Word file, without the digest, which any change alters."""

    def write(self, template, **values):
        return {name: value for name, value in values.items() if name != "receipt"}


def paper(standings, language):
    blocs = _blocs(Year(standings, language))
    return [write_covenant(Unprinted(bloc.standings, language, bloc=bloc.bloc, whole=bloc.whole)) for bloc in blocs]
