"""`evaluate` by its three ways: the reader of tables, cells made directly, and the compiled shortcut."""

from contextlib import contextmanager
from fractions import Fraction
from random import Random
from unittest.mock import patch

from attrs import evolve

import covenant_rules as cr
from covenant_rules._api import evaluate as evaluation
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS
from covenant_rules._load.reports import repeated_figures
from covenant_rules._load.reports_csv import report_value_text

VARIATIONS = 6


def without_shortcuts():
    return patch.multiple(evaluation, shortcuts_of=lambda *_: None, _prepared_units=lambda *_: {})


@contextmanager
def as_a_table():
    with without_shortcuts(), patch.object(evaluation, "cells_of_figures", lambda *_: None):
        yield


def outcome(bloc, figures, unit):
    try:
        result = cr.evaluate(bloc, figures, unit=unit)
    except cr.CovenantError as error:
        return str(error)
    return (
        result.points,
        result.range,
        result.decimal,
        list(result.card.contents.items()),
        (result.card.status, result.card.total, result.card.unrounded),
        [(warning.span, warning.message("en")) for warning in result.warnings],
    )


def compare_ways(bloc, unit, series):
    """Hold all ways against the reader of tables, and return how often the shortcut answered."""
    with as_a_table():
        expected = [outcome(bloc, figures, unit) for figures in series]
    with without_shortcuts():
        assert [outcome(bloc, figures, unit) for figures in series] == expected, "direct cells differ"
    deferring = patch.object(repeated_figures, "computed_card", wraps=repeated_figures.computed_card)
    with patch.object(repeated_figures, "MANY_CALLS", 1), deferring as shortcut:
        assert [outcome(bloc, figures, unit) for figures in series] == expected, "shortcut differs"
    return shortcut.call_count


def as_a_program_has(value, quantity):
    if quantity.unit in UNITS_IN_WORDS:
        return report_value_text(value, quantity)
    return int(value) if value.denominator == 1 else float(value)


def varied(figures, bloc, random):
    """Return *figures* with one of them at an edge, beyond it, between two steps, or like a fraction."""
    key = random.choice(sorted(figures))
    quantity = bloc.covenant.measures[key.partition("@")[0]].quantity
    ends = [end for end in (quantity.range.low, quantity.range.high) if end is not None]
    choices = [as_a_program_has(end, quantity) for end in ends]
    if quantity.unit not in UNITS_IN_WORDS:
        near = [Fraction(str(figures[key])) + step for step in (-1, 1, Fraction(1, 10), Fraction(1, 1000))]
        choices += [*map(float, near), *(float(end + step) for end in ends for step in (-1, 1)), 0, 0.9, True]
    return figures | {key: random.choice(choices)}


def by_names(run, _folder):
    """Each unit's figures go by name: beside the other reports, and alone with some of them changed."""
    random = Random(0)
    alone = evolve(run.bloc, reports=())
    answered = 0
    for result in run.standings:
        report = run.bloc.at(run.standings.stage).get(result.unit)
        if report is None or not report.values:
            continue
        quantities = {key: run.bloc.covenant.measures[key.partition("@")[0]].quantity for key in report.values}
        if report == cr.Report(report.unit, report.stage, report.values, notes=report.notes):
            exact = {key: report_value_text(value, quantities[key]) for key, value in report.values.items()}
            assert cr.evaluate(run.bloc, exact, unit=result.unit).range == result.card.total, "evaluate differs"
        figures = {key: as_a_program_has(value, quantities[key]) for key, value in report.values.items()}
        series = [figures, figures, *(varied(figures, alone, random) for _ in range(VARIATIONS))]
        answered += compare_ways(alone, result.unit, series)
    return answered
