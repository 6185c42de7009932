"""Each key that decides a result counts in some drawn year, in every place where it may stand.

If a new key fails here, teach it to the generator and the independent calculation, or excuse it with a reason.
After any change to the generator of covenants, run `python -m tests.differential.choose_seeds`.
"""

from __future__ import annotations

from fnmatch import filter as matching
from importlib import import_module

import pytest
from tests.differential.key_places import Schema, counted_pairs, unexcused

pytestmark = pytest.mark.slow

# Each module has `draws()`, `NOT_DECIDING` and `EXCUSED`, which gives each pattern of pairs its reason.
DRAWN_BY = {
    "covenant": "tests.differential.covenant_keys",
    "registrations": "tests.differential.registration_keys",
    "awards": "tests.properties.award_keys",
    "links": "tests.properties.link_keys",
}


@pytest.mark.parametrize("name", DRAWN_BY)
def test_every_key_counts_in_every_place(name):
    keys = import_module(DRAWN_BY[name])
    schema = Schema(name, keys.NOT_DECIDING)
    pairs = schema.pairs()
    assert [pattern for pattern in keys.EXCUSED if not matching(pairs, pattern)] == []
    wanted = unexcused(pairs, keys.EXCUSED)

    forgotten = sorted(wanted - counted_pairs(schema, keys.draws(), wanted))
    assert not forgotten, "\n".join([f"{len(forgotten)} of {len(wanted)} pairs never count:", *forgotten])
