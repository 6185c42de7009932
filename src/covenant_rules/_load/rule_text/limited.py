"""The rule of a bonus or penalty for which the table prints a maximum, as under “Điểm thưởng (tối đa 5 điểm)”.

That means bonus, at most 5 points. Its words are composed as if the maximum were standard points, so that they must add
up to it. Then each line becomes a bonus or a penalty.
"""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction
from typing import Any

from attrs import evolve

from covenant_rules._load.rule_text.composer import compose_lines, only_states_standard_points
from covenant_rules._load.rule_text.statements import (
    Cap,
    Clause,
    Exemption,
    NotUnderstoodError,
    Sign,
    Statement,
)
from covenant_rules._load.rule_text.writer import Body, Writer, WrittenLine

# These rules pay out the points of their criterion. It has none here, so the line must state them.
_RULES_NEEDING_POINTS = ("core.full", "core.graded", "core.percentage", "core.proportional")


def compose_limited(
    writer: Writer, statements: Sequence[Statement], sign: Sign, most: Fraction
) -> None:
    """Write the lines of a criterion that has no standard points, and adds or takes at *most* so many.

    Raises:
        NotUnderstoodError: a statement was not read, or says something else than the heading.
    """
    kept = _beyond_heading(writer, statements, sign, most)
    clauses = [statement for statement in kept if isinstance(statement, Clause)]
    # One clause that is worth the whole maximum is an ordinary bonus or penalty.
    if len(clauses) == 1 and clauses[0].points == most and not clauses[0].share:
        compose_lines(writer, _with_sign(kept, sign))
        if clauses[0].rate:  # it is for each case, and the first one reaches the maximum
            writer.limits[sign] = most
            writer.note(clauses[0].origin, "rate", most)
        return
    # Otherwise the amounts must add up to the maximum. That check exists for standard points, so they are written
    # into a stand-in criterion worth *most* points, whose lines are then turned into bonuses or penalties.
    as_standard = Writer(
        writer.id, writer.title, most, writer.taken, quotes_cases=writer.quotes_cases
    )
    compose_lines(as_standard, _with_sign(kept, "bonus"))
    writer.lines = [
        WrittenLine(_as_adjustment(line.body, sign, most), line.clauses)
        for line in as_standard.lines
    ]
    writer.measures = as_standard.measures
    writer.notes += as_standard.notes


def _beyond_heading(
    writer: Writer, statements: Sequence[Statement], sign: Sign, most: Fraction
) -> list[Statement]:
    """Return the statements that say more than the heading, such as “Điểm thưởng (tối đa 5 điểm)” (bonus, at most 5).

    One that only repeats the heading's maximum is dropped. One that contradicts it, by the other sign or another cap,
    refuses the rule. An exemption is only noted for a person, since there are no standard points to be exempt from.
    """
    kept: list[Statement] = []
    for statement in statements:
        match statement:
            case Clause() | Cap() if statement.sign not in (None, sign) and statement.points:
                raise NotUnderstoodError(statement.origin, "clause", statement.text)
            case Cap():
                if statement.points != most:
                    raise NotUnderstoodError(statement.origin, "clause", statement.text)
            case Exemption():
                writer.note(statement.origin, "exempt")
            case Clause() if only_states_standard_points(statement, most):
                pass
            case _:
                kept.append(statement)
    return kept


def _with_sign(statements: Sequence[Statement], sign: Sign) -> list[Statement]:
    return [
        evolve(statement, sign=sign) if isinstance(statement, Clause) else statement
        for statement in statements
    ]


def _as_adjustment(line: Body, sign: Sign, most: Fraction) -> dict[str, Any]:
    """Return a line, or a group of lines, with each key `award` replaced by `bonus` or `penalty`."""
    written: dict[str, Any] = {}
    for key, value in line.items():
        if key in ("best_of", "sum"):
            written[key] = [_as_adjustment(member, sign, most) for member in value]
        elif key != "award":
            written[key] = value
        elif value in _RULES_NEEDING_POINTS:
            # This rule pays out its criterion's points, which are 0 here, so the line must state its own.
            written |= {sign: value, "points": most}
        else:
            written[sign] = value
    return written
