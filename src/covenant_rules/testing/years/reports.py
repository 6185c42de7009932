"""Random reports: figures, task lists, and what an appraisal or a meeting decided about them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction

from covenant_rules.compiled.switches import id_at_period
from covenant_rules.formula.quantity import Quantity
from covenant_rules.testing.samples import exact_value_text
from covenant_rules.testing.years.covenant import nodes_of
from covenant_rules.testing.years.drawing import DIVIDED_UNIT, REASON, Drawing
from covenant_rules.testing.years.year import Document, Row, report_row
from covenant_rules.text.language import decimal_places


def draw_reports(
    drawing: Drawing, covenant: Document, units: Sequence[Document]
) -> tuple[list[Row], list[Row]]:
    """Return all that *units* can report: the rows of a long table, and those of the task lists."""
    rows: list[Row] = []
    tasks: list[Row] = []
    for unit in units:
        name = unit["unit"]
        worked: list[str | None] = [] if "periods" in covenant else [None]
        for period in covenant.get("periods", ()):
            if not existed(unit, period):
                continue
            if "valid" in period and drawing.tape.chance(6):
                rows.append(report_row(name, f"not_applicable:@{period['id']}", "yes", REASON))
            else:
                worked.append(period["id"])
        if not worked:
            continue
        decisions = list(_draw_decisions(drawing, covenant, name, worked))
        rows += decisions
        stated = {row["measure"].removeprefix("points:") for row in decisions}
        for period_id in worked:
            for measure in drawing.quantities:
                if stated.isdisjoint({measure, id_at_period(measure, period_id)}):
                    rows += _draw_figure(drawing, unit, measure, period_id)
            if "tasks" in covenant:
                tasks += _draw_tasks(drawing, name, period_id)
    # Both successors of a divided unit bring its figures.
    return list({(row["unit"], row["measure"]): row for row in rows}.values()), tasks


def existed(unit: Document, period: Document) -> bool:
    """Say whether *unit* existed on a day of *period*."""
    if "valid" not in period:
        return True
    days = period["valid"]
    active = days | unit.get("active", {})
    return bool(active["from"] <= days["to"] and days["from"] <= active["to"])


def _draw_decisions(
    drawing: Drawing, covenant: Document, unit: str, worked: Sequence[str | None]
) -> Iterator[Row]:
    tape = drawing.tape
    periods = [None, *worked] if drawing.uses("leave") else [None]
    for node in nodes_of(covenant):
        name = id_at_period(node["id"], tape.of(periods))
        if "not_applicable" in node and tape.chance(3):
            yield report_row(unit, f"not_applicable:{name}", "yes", REASON)
        elif tape.chance(12):
            yield report_row(unit, f"agreed:{name}", tape.number(-1, 5), REASON)
        elif _is_plain_mark(node) and tape.chance(3):
            yield report_row(unit, f"points:{name}", str(tape.below(int(node["points"]) + 1)))
        elif "graded" in node and tape.chance(8):
            yield report_row(unit, f"self_score:{node['id']}", node["points"])
    for line in drawing.subset(drawing.penalties, 5):
        yield report_row(unit, f"waiver:{id_at_period(line, tape.of(periods))}", "Hội đồng", REASON)


def _is_plain_mark(node: Document) -> bool:
    """Say whether any whole number up to the standard is possible here, as stated points must be."""
    return (
        "graded" in node
        and node.keys().isdisjoint({"limits", "not_applicable"})
        and "when_missing" in node
    )


def _draw_figure(drawing: Drawing, unit: Document, measure: str, period: str | None) -> list[Row]:
    quantity = drawing.quantities[measure]
    key = id_at_period(measure, period)
    declaration = drawing.measures.get(measure, {})
    if declaration.get("juror") == unit["unit"]:
        return []
    if declaration.get("juror") is True and drawing.tape.chance(3):
        return [report_row(unit["unit"], f"not_applicable:{key}", "yes", REASON)]
    value = drawing.tape.value(quantity)
    if decimal_places(value) is None:
        value = quantity.low or Fraction(0)
    values = {unit["unit"]: value}
    merge = declaration.get("merge")
    if merge and "merged_from" in unit:
        other = drawing.tape.value(quantity)
        share = Fraction(unit.get("shares", {}).get(DIVIDED_UNIT, 100), 100)
        if share < 1:  # the same figure for both successors
            other = min((quantity.low or Fraction(0)) + 2, quantity.high or Fraction(0))
        if _can_merge(value + share * other, 1 + share, merge, quantity):
            values = dict(zip(unit["merged_from"], (value, other), strict=True))
    return [
        report_row(name, key, exact_value_text(figure, quantity)) for name, figure in values.items()
    ]


def _can_merge(total: Fraction, weight: Fraction, merge: str, quantity: Quantity) -> bool:
    """Say whether figures of this weighted *total* come to a value that their measure allows."""
    if merge not in ("sum", "mean"):
        return True
    merged = total if merge == "sum" else total / weight
    return quantity.range.contains(merged) and merged % (quantity.grain or 1) == 0


def _draw_tasks(drawing: Drawing, unit: str, period: str | None) -> Iterator[Row]:
    tape = drawing.tape
    for number in range(1 + tape.below(2)):
        assigned = tape.below(5)
        done = tape.below(assigned + 1)
        task = {
            "unit": unit,
            "task": f"Việc {number + 1}",
            "coefficient": tape.of(("1", "2", "0.5")),
            "assigned": str(assigned),
            "done": str(done),
            "defects": str(tape.below(done + 1)),
            "late": str(tape.below(done + 1)),
        }
        if period is not None:
            task["period"] = period
        yield task
