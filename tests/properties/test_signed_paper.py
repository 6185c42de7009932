"""The signed paper decides the result: a change of one key that changes a result changes the paper."""

from __future__ import annotations

import re
from copy import deepcopy
from datetime import date, timedelta
from fractions import Fraction
from random import Random

import pytest
from attrs import evolve
from tests.properties.effort import examples

import covenant_rules as cr
from covenant_rules.office.docx import general_terms
from covenant_rules.office.docx.covenant import write_covenant
from covenant_rules.office.docx.year import Year
from covenant_rules.office.papers import _blocs
from covenant_rules.rules.registry import Registry
from covenant_rules.testing.years.strategy import draw_year, seeded_tape

pytestmark = pytest.mark.slow

REMOVED = object()
CHANGES_OF_A_YEAR = 6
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
LINE_KEYS = ("lines", "with", "from", "rule", "round_to", "graded")


def other_values(value):
    """Yield what could stand in place of *value*."""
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
    elif isinstance(value, str):
        yield from dict.fromkeys(word for words in CHOICES if value in words for word in words if word != value)


def changes(node, path):
    """Yield the path of every key under *node*, with each of its other values."""
    children = node.items() if isinstance(node, dict) else enumerate(node) if isinstance(node, list) else ()
    for key, value in children:
        is_source_of_bloc = key == "bloc" and path[0] == "covenant"
        if key in UNCHANGED and not is_source_of_bloc:
            continue
        # The strategy sums the task lists itself, by these keys.
        if path != ("registrations", "units") and "tasks" not in (*path, key):
            yield (*path, key), REMOVED
        yield from (((*path, key), other) for other in other_values(value))
        yield from changes(value, (*path, key))


def all_changes(year):
    for part in ("covenant", "awards", "registrations", "links"):
        yield from changes(getattr(year, part), (part,))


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


def results(standings):
    """Return totals, ranks and decisions. The ends of a range are no result."""
    units = {result.unit: (result.total, result.rank, result.card.is_classified) for result in standings}
    verdicts = cr.conclude(standings).verdicts
    return units, {(verdict.name, verdict.who, verdict.state) for verdict in verdicts if verdict.state != "refused"}


class Unprinted(Year):
    """Returns the fields of a paper instead of a Word file, without the digest, which any change alters."""

    def write(self, template, **values):
        return {name: value for name, value in values.items() if name != "receipt"}


def paper(standings, language):
    blocs = _blocs(Year(standings, language))
    return [write_covenant(Unprinted(bloc.standings, language, bloc=bloc.bloc, whole=bloc.whole)) for bloc in blocs]


def is_of_a_line(path):
    """Say whether the table of criteria has to word this key."""
    if path[0] in ("awards", "links") or {"when_missing", "when_invalid", "periods", "year", "active"} & {*path}:
        return False
    return any(key in LINE_KEYS for key in path)


def silent_changes(seed, is_tried, most=CHANGES_OF_A_YEAR):
    """Return how many changes of a drawn year changed a result, and those of them that left the paper as it was."""
    year = draw_year(seeded_tape(seed), Registry.of(), complete=seed % 3 > 0, linked=seed % 7 == 6)
    language = ("vi", "en")[seed % 2]
    standings = cr.score(year.load())
    tried = [change for change in all_changes(year) if is_tried(change[0])]
    before = results(standings)
    signed = paper(standings, language)
    deciding = 0
    silent = []
    for path, value in Random(seed).sample(tried, min(most, len(tried))):
        try:
            other = cr.score(changed(year, path, value).load())
        except cr.CovenantError:
            continue
        if results(other) != before:
            deciding += 1
            if paper(other, language) == signed:
                silent.append((seed, path, "removed" if value is REMOVED else value))
    return deciding, silent


@pytest.mark.parametrize("of_lines", [False, True], ids=["general", "lines"])
def test_a_key_that_changes_a_result_changes_the_paper(of_lines):
    found = [silent_changes(seed, lambda path: is_of_a_line(path) is of_lines) for seed in range(examples(200))]

    assert [change for _, silent in found for change in silent] == []
    assert sum(deciding for deciding, _ in found) >= len(found) // 6


def test_a_paper_that_leaves_out_missing_figures_is_found(monkeypatch):
    monkeypatch.setattr(general_terms._GeneralTerms, "gaps", lambda _: iter(()))

    assert any(silent_changes(seed, lambda path: "when_missing" in path)[1] for seed in range(0, 60, 3))
