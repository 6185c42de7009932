"""Gather the words of a criterion from its row and the rows under it, as one wording and as parsed statements.

A `Requirement` is a statement that is only listed for a person.
"""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from attrs import evolve

from covenant_rules._common.language import number_text
from covenant_rules._load.rule_text.clauses import read_rate
from covenant_rules._load.rule_text.composer import only_states_standard_points
from covenant_rules._load.rule_text.parser import Parser, parse_rule_text
from covenant_rules._load.rule_text.statements import (
    Cap,
    Clause,
    Origin,
    Requirement,
    Sign,
    Statement,
    Unread,
)
from covenant_rules._load.rule_text.thresholds import read_threshold
from covenant_rules._load.scoring_tables.words import says
from covenant_rules._office.drafting.items import Item

MAX_WORDING = 30_000  # a cell of a workbook holds little more
_DEPTHS = {"+": 3, "-": 2}  # how far each bullet indents its line


def wording_of(item: Item) -> str:
    """Return all that the table says under and beside the title of *item*."""
    rest = item.text.removeprefix(item.title).strip()
    lines = [rest, _with_figures("", item, points=None), *map(printed_words, _below(item))]
    text = "\n".join(filter(None, lines))
    return text if len(text) <= MAX_WORDING else f"{text[:MAX_WORDING]}…"


def printed_words(row: Item) -> str:
    """Return a row as one passage: its number, its text, and what its cells print."""
    text = f"{row.label.number or row.label.bullet} {row.text}".strip()
    return _with_figures(text, row, row.limit if row.points is None else row.points)


def _with_figures(text: str, row: Item, points: Fraction | None) -> str:
    """Return *text* with a row's cells in brackets after its first line: `Dự họp [5 điểm; trừ 1]` (5, less 1)."""
    figures = [] if points is None else [f"{number_text(points, 'vi')} điểm"]
    for effect, cell in row.adjustment_cells:
        verb = "cộng" if effect == "bonus" else "trừ"  # add, subtract
        is_bare_number = cell[0].isdigit()
        figures.append(f"{verb} {cell}" if is_bare_number else cell)
    if row.unread_points:
        figures.append(row.unread_points)
    if not figures:
        return text
    title, newline, rest = text.partition("\n")
    return f"{title} [{'; '.join(figures)}]{newline}{rest}".strip()


def _below(item: Item) -> Iterator[Item]:
    for child in item.children:
        yield from child.walk()


def has_cells(row: Item) -> bool:
    """Say whether a row, or one under it, prints a bonus or a penalty instead of standard points."""
    return row.points is None and any(inner.adjustment_cells for inner in row.walk())


def statements_of(item: Item, standard: Fraction, name: str) -> list[Statement]:
    """Return what the words of the criterion *name*, of *standard* points, say.

    Rows that only print a bonus or a penalty in a cell are left out, since `PrintedAmounts` reads those.
    """
    parser = Parser(standard)
    if item.worth or not item.adjustment_cells:
        parser.read(item.text, Origin(item.row, name, is_title=not item.is_method, is_beside=True))
    for child in item.children:
        _read_row(parser, child, is_limited=item.limit is not None)
    return parser.statements


def _read_row(parser: Parser, row: Item, *, is_limited: bool) -> None:
    """Add to *parser* what a row under a criterion states, and then what the rows under that state.

    *is_limited* says that the criterion is itself a bonus or penalty with a printed limit. Its rows are then read as
    its levels, and not as further bonuses or penalties.
    """
    if has_cells(row):  # it prints a bonus or penalty in a cell, which is read elsewhere
        return
    # Words on scoring may stand beside a title, in another cell of the same printed row.
    is_beside = row.is_method and row.parent is not None and row.parent.row == row.row
    origin = Origin(row.row, row.label.id, is_beside=is_beside)
    points = row.limit if row.points is None else row.points
    if points is None:  # words alone, such as `Mỗi lần chậm trừ 1 điểm` (each delay takes 1 point)
        parser.read(row.text, origin, depth=_DEPTHS.get(row.label.bullet, 0))
    elif row.sign and not is_limited:  # under `Điểm trừ` (penalty points) within a criterion
        parser.statements += _adjustment(row, row.sign, points, parser.standard)
    elif row.scored_children:  # points that are divided further make no rule
        parser.statements.append(Unread(printed_words(row), origin))
    else:  # a level, such as `Loại tốt` (good) beside 5
        parser.statements += _level(row, points, parser.standard, origin)
    for child in row.children:
        _read_row(parser, child, is_limited=is_limited)


def _adjustment(row: Item, sign: Sign, points: Fraction, standard: Fraction) -> list[Statement]:
    """Return the statements of a row in a list such as `Điểm trừ` (penalty points) within a criterion.

    The row prints *points* in the column of points, and its words may or may not repeat that amount.
    """
    origin = Origin(row.row, row.label.id, row.title)
    statements = parse_rule_text(row.text, standard, evolve(origin, is_title=True))
    if any(child.limit for child in row.children):  # it heads other amounts, and caps their sum
        return [*statements, Cap(row.title, origin, points, sign, is_total=True)]
    in_words = [statement for statement in statements if isinstance(statement, Clause)]
    others = [statement for statement in statements if not isinstance(statement, Clause)]
    if any(clause.points != points or clause.sign not in (None, sign) for clause in in_words):
        # The words say another amount than the cell. They count, and the row is listed for a person.
        return [*statements, Requirement(printed_words(row), origin)]

    # Words and cell agree, so they make one clause. The words may add “each”, as in `Mỗi lần vắng` (each absence).
    rate = in_words[0].rate if in_words else read_rate(row.text)
    choice = None
    # Under `một trong các trường hợp sau` (one of the following cases), only one of the rows counts.
    if row.parent and says("choice", row.parent.text):
        choice = Origin(row.parent.row, "", row.parent.title)
    # Where nothing says how the points are given, they are the most that a person may enter.
    is_entered = not (rate or in_words or choice)
    clause = Clause(
        row.title, origin, row.title, points, sign, rate=rate, is_entered=is_entered, choice=choice
    )
    return [*others, clause]


def _level(row: Item, points: Fraction, standard: Fraction, origin: Origin) -> list[Statement]:
    """Return the statements of a row under a criterion that prints *points* of its own, such as a level."""
    # Parse its words, but drop a clause that only repeats the printed points.
    statements = [
        evolve(statement, origin=origin)
        for statement in parse_rule_text(row.text, standard, evolve(origin, is_title=True))
        if not (isinstance(statement, Clause) and only_states_standard_points(statement, points))
    ]
    awards = [
        clause for clause in statements if isinstance(clause, Clause) and clause.sign != "penalty"
    ]
    if not awards:
        # The words give no points themselves. So the title is the condition for the printed ones, as
        # `Đạt từ 90% trở lên` (reaches 90 % or more) beside a 5.
        before_basis, _, _ = row.title.partition("Căn cứ")  # “Based on …” only names the evidence
        level = Clause(
            row.title,
            evolve(origin, title=row.title),
            row.title,
            points,
            threshold=read_threshold(before_basis),
            is_verbless=True,
        )
        return [level, *statements]
    first = awards[0]
    if len(awards) == 1 and first.rate and not first.at_most and first.points < points:
        # The words say “1 point for each model” and the row prints 5, which is the cap.
        statements[statements.index(first)] = evolve(first, at_most=points)
    elif any(clause.points > points for clause in awards):  # the words give more than the row has
        statements.append(Unread(printed_words(row), origin))
    return statements
