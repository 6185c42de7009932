"""Draws years whose units give points for single periods: with subtotals, blanks, leave and decisions.

They are the years of the shared strategy that have periods, so they also have slots, vetoes, jurors and links.
"""

from contextlib import suppress
from itertools import product
from random import Random

from attrs import evolve
from tests.support import small_covenants
from tests.support.years import load_without_lints, year_of

import covenant_rules as cr
from covenant_rules._testing.years.year import report_row

MAX_ATTEMPTS = 500
CHANGES = (0,) * 14 + (-1, 1)


def year_in_points(seed):
    """Return a `BlocYear` that loads. One in four draws on another year, which is in points too."""
    dice = Random(seed)
    for attempt in range(MAX_ATTEMPTS):
        year = year_of(f"{seed} {attempt}", complete=seed % 3 > 0, linked=seed % 4 == 3, largest=2 + seed % 2)
        if "periods" in year.covenant:
            with suppress(cr.CovenantError):  # such as a linked figure that the points put beyond its limits
                return _in_points(year, dice)
    raise AssertionError(f"the seed {seed} gives no year in points")


def _in_points(year, dice):
    year = evolve(year, sources={name: _in_points(source, dice) for name, source in year.sources.items()})
    covenant = load_without_lints(year).covenant
    year = _with_points(year, list(covenant.criteria), dice, share=dice.choice([0.3, 0.9, 1]))
    return _with_points(year, covenant.contents, dice, share=dice.choice([0, 0.3, 0.9]))


def _with_points(year, nodes, dice, share):
    """Give a *share* of the *nodes* points in each period: mostly what they have, and often in place of figures."""
    bloc = load_without_lints(year)
    rows = {(row["unit"], row["measure"]): row for row in year.rows}
    for period in bloc.covenant.period_ids:
        for result, node in product(cr.score(bloc, period=period), nodes):
            unit = result.unit
            place = f"{node.id}@{period}"
            if dice.random() < 0.5:
                for measure in _measures_of(result.card.filled.nodes[node.id]):
                    rows.pop((unit, f"{measure}@{period}"), None)
            has_points = (unit, f"points:{place}") in rows or (unit, f"agreed:{place}") in rows
            if dice.random() < share and not has_points:
                earned = result.card.score(node.id).points
                points = (node.points if earned.low is None else earned.low) + dice.choice(CHANGES)
                measure = f"{'agreed' if dice.random() < 0.1 else 'points'}:{place}"
                rows[unit, measure] = report_row(unit, measure, round(points, 2), "The meeting")
    return _with_contradictions_agreed(evolve(year, rows=list(rows.values())))


def _measures_of(node):
    """Return the figures of a criterion. Those under a subtotal are left as they are."""
    return [measure for line in getattr(node, "lines", ()) for measure in line.measures]


def _with_contradictions_agreed(year):
    """Return the year in which a meeting has agreed the points that the figures contradict, and none collide."""
    while True:
        try:
            load_without_lints(year)
        except cr.CovenantError as error:
            rows = _mended(year.rows, error.diagnostics)
            if rows == year.rows:
                raise
            year = evolve(year, rows=rows)
        else:
            return year


def _mended(rows, errors):
    impossible = {f"points:{error.values['node'].en}" for error in errors if error.code == "E522"}
    colliding = {
        (error.values["unit"].en, text.en)
        for error in errors
        if error.code in ("E508", "E509", "E543", "E583")
        for text in error.values.values()
        if text.en.startswith(("points:", "agreed:"))
    }
    return [
        row | {"measure": row["measure"].replace("points:", "agreed:"), "note": "The meeting"}
        if row["measure"] in impossible
        else row
        for row in rows
        if (row["unit"], row["measure"]) not in colliding
    ]


def year_with_shared_figures(seed):
    """Return a covenant and rows in which two criteria read each figure: the unit's own, a jury's or the bloc's.

    In each month, every criterion has points, figures or neither, whatever the other one has.
    """
    dice = Random(seed)
    units = ["a", "b", "c"]
    months = ["t1", "t2", "t3"]
    percent = {"title": "Rate", "unit": "percent", "low": 0, "high": 100}
    measures = {"rate": percent} | {f"by_{unit}": percent | {"title": unit, "juror": unit} for unit in units}
    sources = ["rate", {"bloc": "mean", "of": "rate"}, {"mean": [f"by_{unit}" for unit in units]}]
    criterion = {"title": "Work", "points": 10, "rule": "core.percentage", "not_applicable": "drop"}
    contents = [
        {
            "id": content,
            "title": "Part",
            "points": 30,
            "criteria": [
                criterion | {"id": f"{content}.{number}", "from": {"value": source}}
                for number, source in enumerate(sources, 1)
            ],
        }
        for content in "12"
    ]
    covenant = small_covenants.covenant(
        [],
        measures,
        when_missing=dice.choice(["pending", "zero"]),
        periods=[{"id": month, "title": month, "weight": dice.randint(1, 2)} for month in months],
        contents=contents,
    )
    rows = []
    for unit, month in product(units, months):
        cells = {name: dice.randint(50, 100) for name in measures if dice.random() < 0.9}
        for content in contents:
            if dice.random() < 0.15:
                cells[f"agreed:{content['id']}"] = dice.randint(20, 30)
                continue
            for part in content["criteria"]:
                cells |= dice.choice([{}, {f"agreed:{part['id']}": 7}, {f"not_applicable:{part['id']}": "yes"}, {}])
        rows += [report_row(unit, f"{name}@{month}", value, "The meeting") for name, value in cells.items()]
    return covenant, rows
