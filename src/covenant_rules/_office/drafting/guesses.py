"""Checks on whether the rule that was read from a criterion's words is only a guess."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction

from attrs import evolve

from covenant_rules._engine.model.terms import NO_MAXIMUM
from covenant_rules._load.rule_text.scales import rises_and_falls, values_around
from covenant_rules._load.rule_text.sentences import figures_about_points
from covenant_rules._load.rule_text.statements import Cap, Clause, Note, Origin, Statement
from covenant_rules._load.rule_text.thresholds import comparison_in, per_cents_in
from covenant_rules._load.rule_text.unused import (
    clauses_with_unused_figures,
    unused_point_notes,
    unused_word_notes,
)
from covenant_rules._load.rule_text.writer import Writer
from covenant_rules._load.scoring_tables.words import PATTERNS, says
from covenant_rules._office.drafting.items import Item


def left_unused(
    item: Item, writer: Writer, statements: Sequence[Statement], earlier_notes: Sequence[Note]
) -> list[Note]:
    """Return a note for each sign that the lines of *writer* miss a part of the rule in the rows of *item*.

    The signs are words and numbers that the lines do not use, and conditions that were only listed for a person
    although they hold a comparison, a per cent or points.
    """
    rows = list(item.walk())
    text = "\n".join(row.text for row in rows)
    # Points are accounted for if a statement has them, a row prints them, or a note quotes them.
    known = {statement.points for statement in statements if isinstance(statement, Cap | Clause)}
    known |= {points for row in rows for points in (row.points, row.limit) if points}
    for note in (*earlier_notes, *writer.notes):
        known |= {figure for figure in figures_about_points(_quoted(note)) if figure is not None}
    return [
        *unused_word_notes(writer, text),
        *unused_point_notes(writer, text, Origin(item.row), known),
        *(note for note in writer.notes if note.key == "requirement" and _has_terms(_quoted(note))),
    ]


def unused_in_cells(writer: Writer, printed: Sequence[Clause]) -> list[Note]:
    """Return the notes on those bonuses and penalties that rows print in cells of their own."""
    origins = {clause.origin for clause in printed if not clause.is_entered}
    return [note for note in unused_word_notes(writer, "") if note.origin in origins]


def lone_bands(writer: Writer) -> Iterator[Note]:
    """Yield a note for each band such as “80 to 90 %” that is asked as met or not, although a unit may pass it."""
    for line in writer.lines:
        is_choice = any(rule in line.body.values() for rule in ("core.yes_no", "core.levels"))
        if is_choice and (uncovered := values_around(line.clauses)):
            yield Note(line.clauses[0].origin, "gap", (uncovered,))


def disordered_bands(writer: Writer) -> Iterator[Note]:
    """Yield a note for bands whose points rise and fall; as levels they are sorted, which hides that."""
    for line in writer.lines:
        if "core.levels" in line.body.values() and rises_and_falls(line.clauses, writer.title):
            yield Note(line.clauses[0].origin, "rise_and_fall")


def caps_above_total(item: Item, writer: Writer) -> Iterator[Note]:
    """Yield a note for each line whose cap exceeds that of its whole criterion, which may be for another line alone."""
    for line in writer.lines:
        own_cap = line.body.get("at_most")
        for sign in ("bonus", "penalty"):
            total = writer.limits.get(sign)
            if sign in line.members[0] and own_cap and total and own_cap > total:
                yield Note(Origin(item.row), "cap_above_total", (own_cap, total))


def unread_exemptions(item: Item, writer: Writer) -> list[Note]:
    """Return a note for each row that leaves some units out, in words that the grammar passes over.

    An example is `không đánh giá đối với cấp xã` (not assessed for communes). The grammar also reads the rules that
    are typed in stored workbooks, so teaching it such words would change their points.
    """
    # An exemption is applied or noted already.
    if writer.not_applicable or any(note.key == "exempt" for note in writer.notes):
        return []
    return [Note(Origin(row.row), "exempt") for row in item.walk() if says("not_for_all", row.text)]


def points_in_words(item: Item) -> list[str]:
    """Return points that a row spells out, as `trừ hai điểm` (takes two points); in a title the grammar skips them."""
    match = PATTERNS["points_in_words"].search(item.text)
    return [match[0]] if match else []


def _quoted(note: Note) -> str:
    return "\n".join(value for value in note.values if isinstance(value, str))


def _has_terms(text: str) -> bool:
    """Say whether *text* has something that a rule would use: a comparison, a per cent, or points."""
    return bool(comparison_in(text) or per_cents_in(text) or figures_about_points(text))


def entered_instead(guess: Writer, statements: Sequence[Statement]) -> dict[Statement, Clause]:
    """Return a safe replacement for each bonus or penalty among *statements* that *guess* has misread.

    A clause is misread if its words have a number that its line does not use. A person enters its replacement.
    """
    # The lines hold copies of the clauses, so those are found by their row, words and sign.
    misread = {
        (clause.origin.row, clause.text, clause.sign)
        for clause in clauses_with_unused_figures(guess)
        if clause.sign
    }
    return {
        clause: _as_entered(clause, guess)
        for clause in statements
        if isinstance(clause, Clause) and (clause.origin.row, clause.text, clause.sign) in misread
    }


def _as_entered(clause: Clause, guess: Writer) -> Clause:
    """Return a bonus or penalty without its rule: a person enters up to the most that its words may mean."""
    return evolve(
        clause,
        is_entered=True,
        points=_most_of(clause, guess) or NO_MAXIMUM,
        rate=None,
        threshold=None,
        at_most=None,
    )


def _most_of(clause: Clause, guess: Writer) -> Fraction | None:
    """Return the most that the words of a bonus or penalty may mean, if anything limits them."""
    if comparison_in(clause.condition) and not clause.rate:  # given once, if a threshold is passed
        return clause.points
    # For each case: its own cap, that of its kind in the criterion, or for a penalty the standard points.
    most = clause.at_most or guess.limits.get(str(clause.sign))
    return most or (guess.points if clause.sign == "penalty" else None)
