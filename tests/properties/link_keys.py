"""The drawn `links.yaml` in which `test_every_key_counts.py` looks for each key."""

from functools import partial

from attrs import evolve
from tests.properties.invariants import Run
from tests.properties.link_draws import draw_linking_year
from tests.properties.link_longhand import LEAST, Longhand, sources_of

import covenant_rules as cr
from covenant_rules._testing.years.strategy import seeded_tape

YEARS = 80  # those that `test_a_linked_year_equals_its_longhand` draws
NOT_DECIDING = {"hash", "key"}  # they only refuse a source that is not the expected one
EXCUSED = {
    "links.groups: default": "A group refuses it (E460).",
    "links.groups: rounding": "A group refuses it (E460).",
    "links.groups: stages": "A group refuses it (E460).",
    "links.sources: path": "It says where a source is. `.` is drawn, but no other value fits the same year.",
}


def results_of(year, scored_sources, links):
    year = evolve(year, links=links)
    # Scoring the sources takes longest, and depends only on these keys.
    key = tuple((name, source.get("path"), source.get("stage")) for name, source in links["sources"].items())
    if key not in scored_sources:
        scored_sources[key] = sources_of(year)
    least = Longhand(year, scored_sources[key], LEAST).written_out()
    try:
        return Run(least, stage="final").outcome
    except cr.CovenantError:
        return None


def draws():
    for seed in range(YEARS):
        year = draw_linking_year(seeded_tape(seed))
        yield year.links, partial(results_of, year, {})
