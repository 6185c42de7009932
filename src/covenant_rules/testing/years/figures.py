"""Figures that a rule computes, parts of wholes and deciding figures, worked into a drawn year."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from attrs import evolve

from covenant_rules.formula.quantity import SWITCH, UNITS_IN_WORDS, Quantity, Unit
from covenant_rules.formula.reading import Shape
from covenant_rules.testing import samples
from covenant_rules.testing.years.drawing import Drawing
from covenant_rules.testing.years.lines import draw_number, write_table
from covenant_rules.testing.years.year import BlocYear, Document

STANDARD = 4


def add_figures(drawing: Drawing, year: BlocYear) -> None:
    """Let lines and conditions of *year* take a computed figure in place of a reported measure."""
    reported = _reported(drawing, year)
    if not reported:
        return
    measures = year.covenant["measures"]
    name = drawing.tape.of(reported)
    inner, quantity = _draw_inner_figure(drawing, drawing.tape.of(reported))
    outer = _draw_table(drawing, {name: drawing.quantities[name], "inner": quantity}, name)
    # Each stands before what it is computed from.
    year.covenant["measures"] = {"outer": outer, "inner": inner, **measures}
    for scored in _documents_in([year.covenant["contents"], year.registrations]):
        evidence = scored.get("from")
        if isinstance(evidence, dict):
            evidence.update({key: "outer" for key, source in evidence.items() if source == name})
        if "bloc" in scored and scored.get("of") == name:
            scored["of"] = "outer"
    for condition in _documents_in(year.awards):
        compared = condition.get("measure")
        if isinstance(compared, dict) and compared["of"].partition("@")[0] == name:
            compared["of"] = compared["of"].replace(name, "outer")


def add_whole(drawing: Drawing, year: BlocYear) -> BlocYear:
    """Return *year* with a measure that is part of a new one, which every report keeps to."""
    parts = [
        name
        for name in _reported(drawing, year)
        if drawing.quantities[name].unit not in UNITS_IN_WORDS
    ]
    if not parts:
        return year
    name = drawing.tape.of(parts)
    quantity = drawing.quantities[name]
    measures = year.covenant["measures"]
    measures["total"] = measures[name] | {"title": "Tổng số"}
    measures[name] = measures[name] | {"part_of": drawing.tape.of(("total", ["total"]))}
    rows = list(year.rows)
    for row in year.rows:
        if row["measure"].partition("@")[0] != name:
            continue
        whole = row | {"measure": row["measure"].replace(name, "total")}
        if "merge" not in measures[name] and drawing.tape.chance(2):
            whole["value"] = samples.exact_value_text(quantity.high or Fraction(0), quantity)
        rows.append(whole)
    return evolve(year, rows=rows)


def add_deciding_figure(drawing: Drawing, year: BlocYear) -> BlocYear:
    """Return *year* with a measure that gives no points: only a tie-breaker or an award looks at it."""
    reported = _reported(drawing, year)
    if not reported:
        return year
    tape = drawing.tape
    model = tape.of(reported)
    quantity = drawing.quantities[model]
    measures = year.covenant["measures"]
    measures["spare"] = measures[model] | {"title": "Số liệu phụ"}
    measures["spare"].pop("part_of", None)
    copied = [row for row in year.rows if row["measure"].partition("@")[0] == model]
    rows = year.rows + [row | {"measure": row["measure"].replace(model, "spare")} for row in copied]
    name = "spare"
    limit = samples.exact_value_text(tape.value(quantity), quantity)
    if quantity.unit not in UNITS_IN_WORDS and tape.chance(2):
        name = "place"
        limit = "2"
        in_the_bloc = {"bloc": "rank_lowest_first", "of": "spare"}
        measures[name] = {"title": "Thứ hạng theo số liệu phụ", "from": in_the_bloc}
    if year.awards is not None and tape.chance(2):
        condition = {"measure": {"of": name, "over": "maximum", "is": f">= {limit}"}}
        award = {"id": "badge", "title": "Badge", "when": [condition], "quota": {"at_most": "none"}}
        year.awards["awards"].append(award)
    else:
        year.covenant["ranking"]["tie_breakers"].append({tape.of(("highest", "lowest")): name})
    return evolve(year, rows=rows)


def _reported(drawing: Drawing, year: BlocYear) -> list[str]:
    return [
        name
        for name, measure in year.covenant["measures"].items()
        if name in drawing.quantities and "juror" not in measure
    ]


def _draw_inner_figure(drawing: Drawing, name: str) -> tuple[Document, Quantity]:
    """Return an answer or some points computed from the measure *name*, and the values that they take."""
    quantity = drawing.quantities[name]
    figure: Document = {"title": "Số trung gian"}
    if quantity.unit in UNITS_IN_WORDS or drawing.tape.chance(2):
        better = drawing.tape.of(("higher", "lower"))
        figure["unit"] = "yes_no"
        figure["rule"] = "core.target_met"
        figure["with"] = {"target": draw_number(drawing, quantity), "better": better}
        figure["from"] = {"actual": name}
        return figure, SWITCH
    figure["rule"] = "core.declining"
    figure["with"] = {"each": drawing.tape.number(0, 2), "points": STANDARD}
    figure["from"] = {"count": name}
    figure |= {"low": 0, "high": STANDARD}
    return figure, Quantity(Unit.POINTS, 0, STANDARD, decimals=None)


def _draw_table(drawing: Drawing, columns: dict[str, Quantity], like: str) -> Document:
    """Return a figure that a decision table over *columns* gives, with the values of the measure *like*."""
    quantity = drawing.quantities[like]
    table = samples.draw_table(drawing.tape, columns, (0, 0), Shape.DECISION)
    rows = []
    for row in write_table(table, Shape.DECISION, columns):
        value = drawing.tape.value(quantity)
        written = (
            samples.exact_value_text(value, quantity) if quantity.unit in UNITS_IN_WORDS else value
        )
        if "when" in row:
            rows.append({"when": row["when"], "value": written})
        else:
            rows.append({"otherwise": written})
    declared = drawing.measures[like]
    return {
        "title": {"vi": "Số theo bảng", "en": "Figure of a table"},
        **{key: declared[key] for key in ("unit", "names", "low", "high") if key in declared},
        "rule": "core.decision",
        "with": {"rows": rows},
        "from": {name: name for name in columns},
    }


def _documents_in(value: object) -> Iterator[Document]:
    if isinstance(value, dict):
        yield value
        value = list(value.values())
    if isinstance(value, list):
        for item in value:
            yield from _documents_in(item)
