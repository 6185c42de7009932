"""Figures that meet the targets of a covenant, and figures that miss them. The earlier release runs this."""

from contextlib import suppress
from datetime import date
from decimal import Decimal
from fractions import Fraction
from functools import cache

import pyarrow as pa
from attrs import evolve

import covenant_rules as cr

USUAL = 100
# Zero comes last, so that a target is met by work where it can be, and not by having none.
FACTORS = ("1.1", "0.9", "0.75", "2", "0.5", "0.02", "0")
# A part above its whole, or a rate or mark beyond its limit: earlier releases warned of what 0.25.0 refuses.
IMPOSSIBLE = {"W270", "W650", "W651", "W657"}


def rows_for(bloc, worked, dice):
    """Return reports at two stages: at `self` all units do well, and at `final` they do anything."""
    alone = evolve(bloc, registrations=bloc.registrations[:1])
    asked = _card(alone).missing
    quantities = {name: _quantities()[name] for name in asked if name in _quantities()}
    starts = [_start(quantities, figures) for figures in worked or [{}]]
    choices = {name: _choices(quantity, starts[0][name]) for name, quantity in quantities.items()}
    met = _climb(alone, starts[0], choices, 1)
    mixed = [_climb(alone, starts[0], choices, -1), dice.choice(starts)]
    while len(mixed) < len(bloc.registrations):
        mixed.append(_varied(alone, met, choices, dice))
    rows = []
    for registration, own in zip(bloc.registrations, mixed, strict=True):
        rows += _rows(registration.unit, "self", met)
        rows += _rows(registration.unit, "final", own)
    return rows


@cache
def _quantities():
    sectors = cr.Registry.discover().sectors.values()
    return {name: measure.quantity for sector in sectors for name, measure in sector.measures.items()}


def _rows(unit, stage, figures):
    typed = {name: _typed(value, _quantities()[name]) for name, value in figures.items()}
    return [
        {"unit": unit, "stage": stage, "measure": name, "value": value, "note": ""} for name, value in typed.items()
    ]


def _start(quantities, worked):
    figures = {}
    for name, quantity in quantities.items():
        value = Fraction(USUAL)
        with suppress(KeyError, ValueError):  # a level or an answer, of which all are tried
            value = Fraction(str(worked[name]))
        figures[name] = _within(value, quantity)
    return figures


def _choices(quantity, start):
    if quantity.names:
        return [quantity.range.low + level for level in range(len(quantity.names))]
    near = [start + 1, start - 1, *(start * Fraction(factor) for factor in FACTORS)]
    return list(dict.fromkeys(_within(value, quantity) for value in near))


def _within(value, quantity):
    value = round(value, min(quantity.decimals or 0, 2))
    if quantity.range.low is not None:
        value = max(value, quantity.range.low)
    if quantity.range.high is not None:
        value = min(value, quantity.range.high)
    return value


def _climb(bloc, figures, choices, direction):
    """Change one figure after another, keeping what moves the standard points in *direction*."""
    best = _earned(bloc, figures)
    for name, values in choices.items():
        for value in values:
            trial = figures | {name: value}
            earned = _earned(bloc, trial)
            if earned is not None and (best is None or direction * earned > direction * best):
                best = earned
                figures = trial
    return figures


def _varied(bloc, figures, choices, dice):
    for name, values in choices.items():
        trial = figures | {name: dice.choice(values)}
        if dice.random() < 0.7 and _earned(bloc, trial) is not None:
            figures = trial
    return figures


def _earned(bloc, figures):
    """Return the points without any bonus; None where the figures are refused or decide nothing."""
    try:
        if figures:  # the first release takes a frame, but no rows
            bloc = cr.with_frame(bloc, pa.Table.from_pylist(_rows(bloc.registrations[0].unit, "final", figures)))
        card = _card(bloc)
    except cr.CovenantError:
        return None
    if card.total.exact is None or any(warning.code in IMPOSSIBLE for warning in bloc.warnings):
        return None
    return sum(score.points.low - score.bonus.low for score in card.criteria.values())


def _card(bloc):
    return cr.score(bloc)[bloc.registrations[0].unit].card


def _typed(value, quantity):
    if quantity.names:
        return quantity.names[int(value - quantity.range.low)]
    if quantity.unit == "date":
        return date.fromordinal(int(value)).isoformat()
    return str(Decimal(value.numerator) / value.denominator)
