"""Draws years in which entered rows collide: points, waivers, exemptions and leave, all about one content."""

import json
from contextlib import suppress
from fractions import Fraction
from functools import partial

from tests.properties.written_years import Year, parts_of

import covenant_rules as cr

FIGURES = {"rate": (100, 100, 90, 60), "late": (0, 1, 2, 4), "ideas": (0, 0, 1, 3)}
LIMITS = [{}, {}, {}, {"floor": 0}, {"penalty": 3}, {"bonus": 2}]
PENALTY_CAPS = [{"penalty": 1}, {"penalty": 3}, {"net": {"low": -1}}, {"net": {"low": -2}}]
EXEMPTIONS = ("full", "zero", "drop", "rescale")
KINDS = ("agreed", "agreed", "agreed", "points", "points", "waiver", "not_applicable", "leave")
CUTS_AND_RAISES = (0, 0, -1, -3, 1)


# A row's `measure` is like `agreed:1.1@t2`. Its kind is `agreed`, its place `1.1@t2`, and its name `1.1`.


def kind_of(row):
    return row["measure"].rpartition(":")[0]


def place_of(row):
    return row["measure"].rpartition(":")[2]


def name_of(row):
    return place_of(row).partition("@")[0]


def period_of(row):
    return row["measure"].partition("@")[2]


def lines_in(year, part):
    """Return the lines of a written criterion, or of all criteria in a content."""
    nodes = year.bloc.covenant.nodes
    return [line for criterion in part.get("criteria", [part]) for line in nodes[criterion["id"]].lines]


def plain_year(dice):
    """Return a year of one unit, with two contents of two criteria, all its figures, and no decision yet."""
    measures = {}
    contents = [_content(name, measures, dice) for name in "12"]
    months = range(1, 1 + dice.choice([0, 2, 2, 3]))
    covenant = {
        "covenant": "plain",
        "edition": "2026",
        "title": "Covenant",
        "year": {"from": "2026-01-01", "to": "2026-12-31"},
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "dense", "precision": "rounded", "ties": "shared"},
        "when_missing": dice.choice(["pending", "pending", "zero"]),
        "measures": measures,
        "contents": contents,
    }
    if months:
        covenant["periods"] = list(map(_period, months))
    rows = [
        {"unit": "a", "stage": "final", "measure": name + ending, "value": dice.choice(FIGURES[name[:-2]]), "note": ""}
        for name in measures
        for ending in [f"@t{month}" for month in months] or [""]
    ]
    return Year(covenant, {}, rows, partial(cr.with_frame, cr.load(json.dumps(covenant).encode())))


def _period(month):
    days = {"from": f"2026-0{month}-01", "to": f"2026-0{month}-28"}
    return {"id": f"t{month}", "title": f"Month {month}", "weight": 1, "valid": days}


def _content(name, measures, dice):
    criteria = [_criterion(f"{name}.{number}", measures, dice) for number in (1, 2)]
    terms = {"limits": dice.choice(LIMITS), "not_applicable": dice.choice(EXEMPTIONS)}
    return {"id": name, "title": "Content", "points": 20, "criteria": criteria} | terms


def _criterion(name, measures, dice):
    """Return a criterion with a rate, a penalty and a bonus, whose figures are added to *measures*."""
    rate, late, ideas = (figure + name.replace(".", "") for figure in FIGURES)
    for measure, unit, high in ((rate, "percent", 100), (late, "count", 9), (ideas, "count", 3)):
        measures[measure] = {"title": "Figure", "unit": unit, "low": 0, "high": high, "decimals": 0}
    lines = [
        {"id": rate, "award": "core.percentage", "from": {"value": rate}},
        {"id": late, "penalty": "core.per_case", "with": {"each": 1}, "from": {"count": late}},
        {"id": ideas, "bonus": "core.per_case", "with": {"each": 1}, "from": {"count": ideas}},
    ]
    terms = {"limits": dice.choice(LIMITS), "not_applicable": dice.choice([*EXEMPTIONS, "rescale_sheet"])}
    return {"id": name, "title": "Criterion", "points": 10, "lines": lines} | terms


def with_colliding_rows(year, unit, dice):
    """Enter some rows about one content in turn, each for the year, for one period, or for every period."""
    covenant, _ = year.signed_by(unit)
    content = dice.choice(covenant["contents"])
    periods = [period["id"] for period in covenant.get("periods", [])]
    for _ in range(dice.randint(2, 5)):
        part = dice.choice([content, content, content["criteria"][0], *content["criteria"][:2]])
        kind = dice.choice(KINDS)
        times = [""]
        if periods:
            one_period = [dice.choice(periods)]
            times = dice.choice([times, times, one_period, one_period, periods])
        for period in times:
            with suppress(cr.CovenantError):  # such as stated points that contradict the figures
                year = _with_row(year, unit, kind, part, period, dice)
    return year


def _with_row(year, unit, kind, part, period, dice):
    """Return the year with one more row. Points confirm, cut or raise what the part has by then."""
    lines = lines_in(year, part)
    rows = year.rows
    name = part["id"]
    value = "yes"
    if kind == "leave":
        kind = "not_applicable"
        name = ""
    elif kind == "waiver":
        name = next((line.id for line in lines if line.effect == "penalty"), "")
        value = "The council"
    elif kind in ("agreed", "points"):
        standings = year.by_period[period] if period else year.standings
        earned = standings[unit].card.score(name).points.exact
        value = (Fraction(part["points"]) if earned is None else earned) + dice.choice(CUTS_AND_RAISES)
        if kind == "points" and dice.random() < 0.7:  # they stand in place of the figures
            figures = {measure for line in lines for measure in line.measures}
            rows = [row for row in rows if not _is_among(row, unit, figures, period)]
    measure = f"{kind}:{name}@{period}".removesuffix("@")
    row = {"unit": unit, "stage": year.standings.stage, "measure": measure, "value": value, "note": "The meeting"}
    return Year(year.covenant, year.signed, [*rows, row], year.read)


def with_blanks(year, unit, dice):
    """Return the year without one or two figures under the unit's points, as if these were entered before they came."""
    covenant, _ = year.signed_by(unit)
    entered = {name_of(row) for row in year.rows if kind_of(row) in ("agreed", "points")}
    lines = [line for part in parts_of(covenant) if part["id"] in entered for line in lines_in(year, part)]
    figures = sorted({measure for line in lines if line.effect == "award" for measure in line.measures})
    others = sorted({measure for line in lines for measure in line.measures})
    blanks = [dice.choice(names) for names in (figures, others)[: dice.randint(1, 2)] if names]
    rows = [row for row in year.rows if kind_of(row) or not _is_among(row, unit, blanks, "")]
    try:
        return Year(year.covenant, year.signed, rows, year.read)
    except cr.CovenantError:  # such as a table that has no row left
        return year


def _is_among(row, unit, figures, period):
    return row["unit"] == unit and name_of(row) in figures and period in ("", period_of(row))


def with_penalty_cap(year, dice):
    """Return a plain year whose only cap is a low one on penalties, for the covenant or for each content."""
    cap = dice.choice(PENALTY_CAPS)
    covenant_limits, content_limits = dice.choice([(cap, {}), ({}, cap)])
    contents = [
        content | {"limits": content_limits, "criteria": [each | {"limits": {}} for each in content["criteria"]]}
        for content in year.covenant["contents"]
    ]
    covenant = year.covenant | {"limits": covenant_limits, "contents": contents}
    return Year(covenant, {}, year.rows, partial(cr.with_frame, cr.load(json.dumps(covenant).encode())))
