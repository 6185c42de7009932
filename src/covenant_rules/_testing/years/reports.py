"""Random reports: figures, task lists, and the special rows for what an appraisal or a meeting decided."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from fractions import Fraction

from covenant_rules._common.language import decimal_places
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._engine.scoring.agreeable_points import LEEWAY
from covenant_rules._testing.samples import exact_value_text
from covenant_rules._testing.years.covenant import nodes_of
from covenant_rules._testing.years.drawing import DIVIDED_UNIT, REASON, Drawing
from covenant_rules._testing.years.year import Document, Row, report_row


def draw_reports(
    drawing: Drawing, covenant: Document, units: Sequence[Document]
) -> tuple[list[Row], list[Row]]:
    """Return all that *units* can report: the rows of a long table, and those of the task lists."""
    rows: list[Row] = []
    tasks: list[Row] = []
    for unit in units:
        name = unit["unit"]
        worked, absences = _draw_periods_worked(drawing, covenant, unit)
        rows += absences
        if not worked:
            continue
        decisions = _without_collisions(
            list(_draw_decisions(drawing, covenant, name, worked)), covenant
        )
        rows += decisions
        # A graded criterion is reported under its own id, and stated points take the place of that figure.
        stated = {row["measure"].removeprefix("points:") for row in decisions}
        for period in worked:
            for measure in drawing.quantities:
                if stated.isdisjoint({measure, id_at_period(measure, period)}):
                    rows += _draw_figure(drawing, unit, measure, period)
            if "tasks" in covenant:
                tasks += _draw_tasks(drawing, name, period)
    # Both successors of a divided unit bring its figures, which must stand only once.
    distinct_rows = {(row["unit"], row["measure"]): row for row in rows}
    return list(distinct_rows.values()), tasks


def _draw_periods_worked(
    drawing: Drawing, covenant: Document, unit: Document
) -> tuple[list[str | None], list[Row]]:
    """Return the periods for which *unit* reports, and a row for each in which it existed but was away."""
    if "periods" not in covenant:
        return [None], []
    worked: list[str | None] = []
    absences = []
    for period in covenant["periods"]:
        if not existed(unit, period):
            continue
        if "valid" in period and drawing.tape.one_in(6):  # only a period with dates allows that
            key = f"not_applicable:@{period['id']}"
            absences.append(report_row(unit["unit"], key, "yes", REASON))
        else:
            worked.append(period["id"])
    return worked, absences


def existed(unit: Document, period: Document) -> bool:
    """Say whether *unit* existed on a day of *period*."""
    if "valid" not in period:
        return True
    days = period["valid"]
    active = days | unit.get("active", {})  # an end that the unit leaves open is the period's
    return bool(active["from"] <= days["to"] and days["from"] <= active["to"])


def _draw_decisions(
    drawing: Drawing, covenant: Document, unit: str, worked: Sequence[str | None]
) -> Iterator[Row]:
    """Yield some special rows of a unit, each for the whole year or for one of the periods that it *worked*.

    A content or criterion gets at most one: an exemption, agreed points, stated points or a self-score.
    Some penalties and vetoes get a waiver.
    """
    tape = drawing.tape
    periods = [None, *worked] if drawing.uses("leave") else [None]
    for node in nodes_of(covenant):
        name = id_at_period(node["id"], tape.of(periods))
        if "not_applicable" in node and tape.one_in(3):
            yield report_row(unit, f"not_applicable:{name}", "yes", REASON)
        elif "valid" in node:  # points outside its dates would be refused
            continue
        elif tape.one_in(12):
            most = LEEWAY * node["points"]
            points = min(max(tape.number(-1, 5), -most), most)
            if "@" in name or len(worked) == 1 or _weighs_periods_alike(covenant, node):
                yield report_row(unit, f"agreed:{name}", Fraction(points), REASON)
        elif _takes_any_stated_points(node) and tape.one_in(3):
            yield report_row(unit, f"points:{name}", str(tape.below(int(node["points"]) + 1)))
        elif "graded" in node and tape.one_in(8):
            yield report_row(unit, f"self_score:{node['id']}", node["points"])
    for line in drawing.subset(drawing.penalties, once_in=5):
        yield report_row(unit, f"waiver:{id_at_period(line, tape.of(periods))}", "Hội đồng", REASON)


def _weighs_periods_alike(covenant: Document, node: Document) -> bool:
    """Say whether the points of *node* count alike in every period, so that any number for the year is accepted."""
    around = [content for content in covenant["contents"] if node in nodes_of(content)]
    for level in (covenant, *around):
        if "limits" in level or level.get("combine", "sum") != "sum":
            return False
    if around and covenant["rounding"]["at"] == "content":
        return False
    return not any("rescale" in each.get("not_applicable", "") for each in nodes_of(covenant))


def _without_collisions(decisions: Sequence[Row], covenant: Document) -> list[Row]:
    """Return a unit's *decisions* without the points that would be refused beside another of them, or for its post."""
    # The id of a line begins with that of its criterion, as `1.2/3` and `1.2-3` do.
    subjects = [re.split("[@/-]", row["measure"].partition(":")[2])[0] for row in decisions]
    of_posts = {node for nodes in covenant.get("posts", {}).values() for node in nodes}
    related = {}
    for content in covenant["contents"]:
        criteria = {criterion["id"] for criterion in nodes_of(content)}
        related[content["id"]] = criteria
        related |= {criterion: {content["id"]} for criterion in criteria}
    kept = []
    for row, subject in zip(decisions, subjects, strict=True):
        if row["measure"].startswith(("agreed:", "points:")):
            others = list(subjects)
            others.remove(subject)
            if not {subject, *related[subject]}.isdisjoint([*others, *of_posts]):
                continue
        kept.append(row)
    return kept


def _takes_any_stated_points(node: Document) -> bool:
    """Say whether *node* is a plain graded criterion, which can earn each whole number up to its standard.

    Stated points must be points that some figures would give.
    """
    # Its own `when_missing` is always `pending`. One that it inherits may be `zero`, and without a grade it could then
    # earn nothing but 0.
    stays_open_without_grade = "when_missing" in node
    has_other_terms = "limits" in node or "not_applicable" in node
    return "graded" in node and stays_open_without_grade and not has_other_terms


def _draw_figure(drawing: Drawing, unit: Document, measure: str, period: str | None) -> list[Row]:
    """Return the rows for one figure of *unit*: mostly one, two if those merged into it report apart, or none."""
    quantity = drawing.quantities[measure]
    key = id_at_period(measure, period)
    declaration = drawing.measures.get(measure, {})
    # A mark is given by a juror: the id of a unit, or True for somebody from outside.
    juror = declaration.get("juror")
    if juror == unit["unit"]:  # a unit gives no mark to itself
        return []
    if juror is True and drawing.tape.one_in(3):  # that juror was absent
        return [report_row(unit["unit"], f"not_applicable:{key}", "yes", REASON)]
    value = _draw_value(drawing, quantity)
    values = {unit["unit"]: value}
    merge = declaration.get("merge")  # how the figures of merged units combine, such as `sum`
    if merge and "merged_from" in unit:
        values = _draw_former_figures(drawing, unit, value, merge, quantity) or values
    return [
        report_row(name, key, exact_value_text(figure, quantity)) for name, figure in values.items()
    ]


def _draw_value(drawing: Drawing, quantity: Quantity) -> Fraction:
    """Return a figure that a report can state: not 1/3, which no decimal writes, nor 0.7 or 1 %, as if fractions."""
    value = drawing.tape.value(quantity)
    may_be_fraction = quantity.unit is Unit.PERCENT and Fraction(1, 2) <= value <= 1
    if may_be_fraction or decimal_places(value) is None:
        return quantity.low or Fraction(0)
    return value


def _draw_former_figures(
    drawing: Drawing, unit: Document, first_value: Fraction, merge: str, quantity: Quantity
) -> dict[str, Fraction] | None:
    """Return a figure for each of the two units that merged into *unit*; None if the measure refuses their merger."""
    second_value = _draw_value(drawing, quantity)
    # The second one counts in full, unless it was divided between this unit and another.
    second_share = Fraction(unit.get("shares", {}).get(DIVIDED_UNIT, 100), 100)
    if second_share < 1:
        # Both its successors must bring the same figure, so it is not random, but a little above the lower limit.
        second_value = min((quantity.low or Fraction(0)) + 2, quantity.high or Fraction(0))
    total = first_value + second_share * second_value
    if not _can_merge(total, weight=1 + second_share, merge=merge, quantity=quantity):
        return None
    return dict(zip(unit["merged_from"], (first_value, second_value), strict=True))


def _can_merge(total: Fraction, weight: Fraction, merge: str, quantity: Quantity) -> bool:
    """Say whether figures of this weighted *total* come to a value that their measure allows."""
    if merge not in ("sum", "mean"):  # a maximum or minimum is one of the figures
        return True
    merged = total if merge == "sum" else total / weight
    return quantity.range.contains(merged) and merged % (quantity.grain or 1) == 0


def _draw_tasks(drawing: Drawing, unit: str, period: str | None) -> Iterator[Row]:
    """Yield one or two rows of a task list, in which no more is done than assigned, or faulty than done."""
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
