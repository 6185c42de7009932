"""What is worked into a finished drawn year: computed figures, wholes, deciding figures and those for information.

A *computed figure* is a measure that a rule works out from others. A *whole* is a measure of which another is a part,
and which that may not exceed. A *deciding figure* earns no points, but breaks a tie or decides an award.
The year's documents are changed in place.
"""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from attrs import evolve

from covenant_rules._engine.formula.quantity import SWITCH, UNITS_IN_WORDS, Quantity, Unit
from covenant_rules._engine.formula.reading import Shape
from covenant_rules._testing import samples
from covenant_rules._testing.years.drawing import Drawing
from covenant_rules._testing.years.lines import draw_number, write_table
from covenant_rules._testing.years.year import BlocYear, Document, report_row

STANDARD = 4  # the most points of an inner figure


def add_figures(drawing: Drawing, year: BlocYear) -> None:
    """Let lines and conditions of *year* take the computed figure `outer` in place of one reported measure.

    `outer` has the same kind of values, and comes from a table over that measure and another computed one, `inner`.
    """
    reported = _reported_measures(drawing, year)
    if not reported:
        return
    name = drawing.tape.of(reported)
    inner, inner_quantity = _draw_inner_figure(drawing, drawing.tape.of(reported))
    columns = {name: drawing.quantities[name], "inner": inner_quantity}
    outer = _draw_table_figure(drawing, columns, like=name)
    # Each is declared before what it is computed from, which the loader must cope with.
    year.covenant["measures"] = {"outer": outer, "inner": inner, **year.covenant["measures"]}
    _replace_measure(year, name, "outer")


def _replace_measure(year: BlocYear, old: str, new: str) -> None:
    """Let the lines, aggregates and conditions of *year* that read the measure *old* read *new*."""
    for document in _documents_in([year.covenant["contents"], year.registrations]):
        evidence = document.get("from")
        if isinstance(evidence, dict):  # a line: {"from": {"actual": "m1"}}
            evidence.update({key: new for key, source in evidence.items() if source == old})
        if "bloc" in document and document.get("of") == old:  # {"bloc": "mean", "of": "m1"}
            document["of"] = new
    for condition in _documents_in(year.awards):
        compared = condition.get("measure")  # {"measure": {"of": "m1@h1", "is": ">= 2"}}
        if isinstance(compared, dict) and compared["of"].partition("@")[0] == old:
            compared["of"] = compared["of"].replace(old, new)


def add_whole(drawing: Drawing, year: BlocYear) -> BlocYear:
    """Return *year* with a new measure `total`, of which a numeric one is a part. No report has a smaller whole."""
    numeric = [
        name
        for name in _reported_measures(drawing, year)
        if drawing.quantities[name].unit not in UNITS_IN_WORDS
    ]
    if not numeric:
        return year
    part = drawing.tape.of(numeric)
    quantity = drawing.quantities[part]
    measures = year.covenant["measures"]
    measures["total"] = measures[part] | {"title": "Tổng số"}
    measures[part] = measures[part] | {"part_of": drawing.tape.of(("total", ["total"]))}
    # Each report of the part gets one of the whole.
    rows = list(year.rows)
    for row in year.rows:
        if row["measure"].partition("@")[0] != part:
            continue
        whole = row | {"measure": row["measure"].replace(part, "total")}  # equal to its part
        # Or it is the highest value, unless those of merged units could add up to more than is allowed.
        if "merge" not in measures[part] and drawing.tape.one_in(2):
            whole["value"] = samples.exact_value_text(quantity.high or Fraction(0), quantity)
        rows.append(whole)
    return evolve(year, rows=rows)


def add_deciding_figure(drawing: Drawing, year: BlocYear) -> BlocYear:
    """Return *year* with `spare`, a copy of a reported measure that only a tie-breaker or an award looks at."""
    reported = _reported_measures(drawing, year)
    if not reported:
        return year
    tape = drawing.tape
    original = tape.of(reported)
    quantity = drawing.quantities[original]
    measures = year.covenant["measures"]
    measures["spare"] = measures[original] | {"title": "Số liệu phụ"}
    # The copy stands alone, even if the original is a part of a whole.
    measures["spare"].pop("part_of", None)
    copied_rows = [
        row | {"measure": row["measure"].replace(original, "spare")}
        for row in year.rows
        if row["measure"].partition("@")[0] == original
    ]
    deciding = "spare"
    limit = samples.exact_value_text(tape.value(quantity), quantity)
    if quantity.unit not in UNITS_IN_WORDS and tape.one_in(2):  # the unit's rank by it decides
        deciding = "place"
        limit = "2"
        rank = {"bloc": "rank_lowest_first", "of": "spare"}
        measures[deciding] = {"title": "Thứ hạng theo số liệu phụ", "from": rank}
    # The figure decides a new award, or else breaks ties.
    if year.awards is not None and tape.one_in(2):
        condition = {"measure": {"of": deciding, "over": "maximum", "is": f">= {limit}"}}
        award = {"id": "badge", "title": "Badge", "when": [condition], "quota": {"at_most": "none"}}
        year.awards["awards"].append(award)
    else:
        year.covenant["ranking"]["tie_breakers"].append({tape.of(("highest", "lowest")): deciding})
    return evolve(year, rows=year.rows + copied_rows)


def add_information(year: BlocYear) -> BlocYear:
    """Return *year* with a figure for information, `flags`, in its first content and in a content of its own."""
    covenant = year.covenant
    flags = {"title": "Số cờ", "unit": "count", "low": 0, "high": 99, "merge": "sum"}
    covenant["measures"]["flags"] = flags
    node = {"title": "Cờ thi đua", "points": Fraction(0)}
    indicator = {"figure": "flags", "better": "higher"}
    covenant["contents"][0]["criteria"].append(node | {"id": "1.0", "indicator": indicator})
    copy = node | {"id": "F.1", "like": "1.0"}
    covenant["contents"].append(node | {"id": "F", "criteria": [copy]})
    keys = [f"flags@{period['id']}" for period in covenant.get("periods", ())] or ["flags"]
    # One row of each report that has figures lends its unit and stage.
    reports = {
        (row["unit"], row.get("stage")): row for row in year.rows if ":" not in row["measure"]
    }
    # A merged unit's own figure may not be less than those of its two predecessors together.
    merged = {unit["unit"] for unit in year.registrations["units"] if "merged_from" in unit}
    rows = [
        row | report_row(row["unit"], key, "6" if row["unit"] in merged else "3")
        for row in reports.values()
        for key in keys
    ]
    return evolve(year, rows=year.rows + rows)


def _reported_measures(drawing: Drawing, year: BlocYear) -> list[str]:
    """Return the covenant's measures that every unit reports: neither computed ones nor the marks of jurors."""
    return [
        name
        for name, measure in year.covenant["measures"].items()
        if name in drawing.quantities and "juror" not in measure
    ]


def _draw_inner_figure(drawing: Drawing, name: str) -> tuple[Document, Quantity]:
    """Return a figure computed from the measure *name*, and its quantity: whether a target is met, or some points."""
    quantity = drawing.quantities[name]
    figure: Document = {"title": "Số trung gian"}
    if quantity.unit in UNITS_IN_WORDS or drawing.tape.one_in(2):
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


def _draw_table_figure(drawing: Drawing, columns: dict[str, Quantity], like: str) -> Document:
    """Return a figure that a decision table over *columns* gives, with the values of the measure *like*."""
    quantity = drawing.quantities[like]
    # The table is drawn with 0 points in every row, and each then gets a value in their place.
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
    """Yield every dict in *value*, at any depth."""
    if isinstance(value, dict):
        yield value
        value = list(value.values())
    if isinstance(value, list):
        for item in value:
            yield from _documents_in(item)
