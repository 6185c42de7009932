"""The keys of `registrations.yaml` for `test_every_key_counts.py`."""

from __future__ import annotations

from functools import partial

from tests.differential import covenant_keys

NOT_DECIDING = covenant_keys.NOT_DECIDING | {"unit.unit", "because", "former_names"}
EXCUSED = {
    **dict.fromkeys(
        ["line.*", "source.*", "measure.*", "indicator.*"],
        "these lie inside a line or a figure, where the same code draws them and the covenant's count covers them",
    ),
    "filling.from: low": "a rate below its `low` is drawn too seldom here; it counts under `criterion.from`",
    "registrations.units: ranked_in_periods": "these draws compare whole years; test_attendance.py has the periods",
    "registrations.units: profile": "the manual does not list what a sector's profile fills in",
}


def draw(seed):
    covenant, registrations, reports = covenant_keys.first_year(seed)
    return registrations, partial(covenant_keys.results, covenant, reports=reports)


def draws():
    return map(draw, covenant_keys.chosen_seeds("registrations"))
