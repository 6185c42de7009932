"""A bonus or penalty with a printed maximum is read like standard points that are added or taken."""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction
from typing import Any

from attrs import evolve

from covenant_rules.office.rule_text.composer import compose_lines, only_states_standard_points
from covenant_rules.office.rule_text.statements import (
    Cap,
    Clause,
    Exemption,
    NotUnderstoodError,
    Sign,
    Statement,
)
from covenant_rules.office.rule_text.writer import Body, Writer, WrittenLine

_TAKE_POINTS = ("core.full", "core.graded", "core.percentage", "core.proportional")


def compose_limited(
    writer: Writer, statements: Sequence[Statement], sign: Sign, most: Fraction
) -> None:
    """Write the lines of a criterion that has no standard points, and adds or takes at *most* so many.

    Raises:
        NotUnderstoodError: a statement was not read, or says something else than the heading.
    """
    kept: list[Statement] = []
    for one in statements:
        if isinstance(one, Clause | Cap) and one.sign not in (None, sign) and one.points:
            raise NotUnderstoodError(one.origin, "clause", one.text)
        if isinstance(one, Cap) and one.points != most:
            raise NotUnderstoodError(one.origin, "clause", one.text)
        if isinstance(one, Exemption):
            writer.note(one.origin, "exempt")
        elif not (
            isinstance(one, Cap)
            or (isinstance(one, Clause) and only_states_standard_points(one, most))
        ):
            kept.append(one)
    clauses = [one for one in kept if isinstance(one, Clause)]
    if len(clauses) == 1 and clauses[0].points == most and not clauses[0].share:
        compose_lines(
            writer, [evolve(one, sign=sign) if isinstance(one, Clause) else one for one in kept]
        )
        if clauses[0].rate:
            writer.limits[sign] = most
            writer.note(clauses[0].origin, "rate", most)
        return
    earned = Writer(writer.id, writer.title, most, writer.taken)
    compose_lines(
        earned, [evolve(one, sign="bonus") if isinstance(one, Clause) else one for one in kept]
    )
    writer.lines = [WrittenLine(_as(sign, line.body, most), line.clauses) for line in earned.lines]
    writer.measures = earned.measures
    writer.notes += earned.notes


def _as(sign: Sign, line: Body, most: Fraction) -> dict[str, Any]:
    """Return an award as a bonus or penalty."""
    written: dict[str, Any] = {}
    for key, value in line.items():
        if key in ("best_of", "sum"):
            written[key] = [_as(sign, member, most) for member in value]
        elif key != "award":
            written[key] = value
        elif value in _TAKE_POINTS:
            written |= {sign: value, "points": most}
        else:
            written[sign] = value
    return written
