"""The one rule text of a criterion, gathered from wherever the table puts it."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from attrs import evolve

from covenant_rules.office.drafting.items import Item
from covenant_rules.office.drafting.words import says
from covenant_rules.office.rule_text.clauses import read_rate
from covenant_rules.office.rule_text.composer import only_states_standard_points
from covenant_rules.office.rule_text.parser import Parser, parse_rule_text
from covenant_rules.office.rule_text.statements import (
    Cap,
    Clause,
    Origin,
    Requirement,
    Sign,
    Statement,
    Unread,
)
from covenant_rules.office.rule_text.thresholds import read_threshold
from covenant_rules.text.language import number_text

MAX_WORDING = 30_000  # a cell of a workbook holds little more
_DEPTHS = {"+": 3, "-": 2}


def wording_of(item: Item) -> str:
    """Return all that the table says under and beside the title of *item*."""
    rest = item.text.removeprefix(item.title).strip()
    lines = [rest, _with_figures("", item, None), *map(printed_words, _below(item))]
    text = "\n".join(filter(None, lines))
    return text if len(text) <= MAX_WORDING else f"{text[:MAX_WORDING]}…"


def printed_words(row: Item) -> str:
    """Return a row as one passage: its number, its text, and what its cells print."""
    text = f"{row.label.number or row.label.bullet} {row.text}".strip()
    return _with_figures(text, row, row.limit if row.points is None else row.points)


def _with_figures(text: str, row: Item, points: Fraction | None) -> str:
    figures = [] if points is None else [f"{number_text(points, 'vi')} điểm"]
    for effect, cell in row.cells:
        verb = "cộng" if effect == "bonus" else "trừ"
        is_bare = cell[0].isdigit()
        figures.append(f"{verb} {cell}" if is_bare else cell)
    if row.unread:
        figures.append(row.unread)
    title, newline, rest = text.partition("\n")
    if not figures:
        return text
    return f"{title} [{'; '.join(figures)}]{newline}{rest}".strip()


def _below(item: Item) -> Iterator[Item]:
    for child in item.items:
        yield from child.walk()


def has_cells(row: Item) -> bool:
    """Say whether a row, or one under it, prints a bonus or a penalty instead of standard points."""
    return row.points is None and any(inner.cells for inner in row.walk())


def statements_of(item: Item, standard: Fraction, name: str) -> list[Statement]:
    """Return what the words of a criterion say; rows with a bonus or penalty cell are left out."""
    parser = Parser(standard)
    if item.worth or not item.cells:
        parser.read(item.text, Origin(item.row, name, is_title=not item.is_how, is_beside=True))
    for child in item.items:
        _read_row(parser, child, is_limited=item.limit is not None)
    return parser.statements


def _read_row(parser: Parser, row: Item, *, is_limited: bool) -> None:
    if has_cells(row):
        return
    is_beside = row.is_how and row.under is not None and row.under.row == row.row
    origin = Origin(row.row, row.label.id, is_beside=is_beside)
    points = row.limit if row.points is None else row.points
    if points is None:
        parser.read(row.text, origin, depth=_DEPTHS.get(row.label.bullet, 0))
    elif row.sign and not is_limited:
        parser.statements += _adjustment(row, row.sign, points, parser.standard)
    elif row.scoring:
        parser.statements.append(Unread(printed_words(row), origin))
    else:
        parser.statements += _level(row, points, parser.standard, origin)
    for child in row.items:
        _read_row(parser, child, is_limited=is_limited)


def _adjustment(row: Item, sign: Sign, points: Fraction, standard: Fraction) -> list[Statement]:
    """Return the statements of a row under a criterion that prints *points* as a bonus or penalty."""
    origin = Origin(row.row, row.label.id, row.title)
    statements = parse_rule_text(row.text, standard, evolve(origin, is_title=True))
    if any(child.limit for child in row.items):
        return [*statements, Cap(row.title, origin, points, sign, is_total=True)]
    others = [one for one in statements if not isinstance(one, Clause)]
    spoken = [one for one in statements if isinstance(one, Clause)]
    if any(clause.points != points or clause.sign not in (None, sign) for clause in spoken):
        return [*statements, Requirement(printed_words(row), origin)]
    rate = spoken[0].rate if spoken else read_rate(row.text)
    around = row.under
    choice = (
        Origin(around.row, "", around.title) if around and says("choice", around.text) else None
    )
    is_entered = not (rate or spoken or choice)
    return [
        *others,
        Clause(
            row.title,
            origin,
            row.title,
            points,
            sign,
            rate=rate,
            is_entered=is_entered,
            choice=choice,
        ),
    ]


def _level(row: Item, points: Fraction, standard: Fraction, origin: Origin) -> list[Statement]:
    """Return the statements of a row that prints the points of its own condition."""
    statements = [
        statement
        for statement in parse_rule_text(row.text, standard, evolve(origin, is_title=True))
        if not (isinstance(statement, Clause) and only_states_standard_points(statement, points))
    ]
    statements = [evolve(statement, origin=origin) for statement in statements]
    given = [one for one in statements if isinstance(one, Clause) and one.sign != "penalty"]
    if len(given) == 1 and given[0].rate and not given[0].at_most and given[0].points < points:
        statements[statements.index(given[0])] = evolve(given[0], at_most=points)
    elif any(clause.points > points for clause in given):
        statements.append(Unread(printed_words(row), origin))
    if given:
        return statements
    clause = Clause(
        row.title,
        evolve(origin, title=row.title),
        row.title,
        points,
        threshold=read_threshold(row.title.partition("Căn cứ")[0]),
        is_label=True,
    )
    return [clause, *statements]
