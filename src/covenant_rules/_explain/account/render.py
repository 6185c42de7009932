"""Print a unit's ledger as text, Markdown, HTML or plain data.

There are two layouts: a sentence for each criterion, or with *arithmetic* every entry and its steps.
Both are first made into `AccountRow`s, whose two cells are a text and an amount.
*named* is the id of the one content or criterion to print, or None for the whole account.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from typing import Any

from attrs import Attribute, asdict

from covenant_rules._common.language import Language, exact_text, say
from covenant_rules._common.names import UnitKey, key_text
from covenant_rules._engine.compiled.printed_numbers import points_number, points_text
from covenant_rules._engine.compiled.titles import is_made_up
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._engine.scoring.subtotals import subtotals
from covenant_rules._explain.account.absences import absence_sentences
from covenant_rules._explain.account.applying_standards import reduced_standards
from covenant_rules._explain.account.html_table import AccountRow, render_html_table
from covenant_rules._explain.account.mid_year import title_at_stage
from covenant_rules._explain.account.notes import FigureNote, figure_notes
from covenant_rules._explain.account.other_posts import listed_chapters
from covenant_rules._explain.account.sums import RowKind
lazy from covenant_rules._explain.account.ledger import Account, Entry, Figure, Ledger
lazy from covenant_rules._explain.account.means import weights_text
lazy from covenant_rules._explain.account.rows import StatementRow, statement_rows


def _rows(
    ledger: Ledger, language: Language, named: UnitKey | None, *, arithmetic: bool, notes: bool
) -> Iterator[AccountRow]:
    """Yield a sentence for each criterion, or else the arithmetic of every line."""
    if named is not None:
        named = key_text(named)
    if arithmetic:
        yield from _arithmetic_rows(ledger, language, named, with_notes=notes)
        return
    shown_notes = list(figure_notes(ledger)) if notes else []
    for row in statement_rows(ledger, language, named, notes=notes):
        amount = row.amount(language)
        if row.standard and row.points is not None:  # "17.5 of 20 points"
            amount = say("ledger.of", language, amount, points_number(row.standard, language))
        title = _with_id(row.id, row.title)
        if row.kind is RowKind.TOTAL:  # it is always the last line
            yield from (AccountRow((sentence, "")) for sentence in row.sentences)
            yield AccountRow((f"{title}: {amount}", ""), heading=True)
            return
        sentences = _sentences(row, shown_notes, language)
        if row.runs_on:
            amount += f". {next(sentences)}"
        yield AccountRow(
            (f"{title}: {amount}", ""), row.depth, heading=row.kind is not RowKind.STEP
        )
        for sentence in sentences:
            yield AccountRow((sentence, ""), row.depth + 1)


def _with_id(node: str, title: str) -> str:
    """Return a title after its id, such as "1.2 Late reports"; an id that `import` made up is left out."""
    return title if is_made_up(node) else f"{node} {title}".lstrip()


def _sentences(row: StatementRow, notes: Sequence[FigureNote], language: Language) -> Iterator[str]:
    """Yield all that stands under *row*: its sentences, the notes on its figures, and the article that it cites."""
    yield from row.sentences
    yield from _note_sentences(notes, row.id, language)
    if row.source is not None:
        yield say("ledger.rests_on", language, row.source)


def _note_sentences(
    notes: Sequence[FigureNote], criterion: str, language: Language
) -> Iterator[str]:
    for figure in notes:
        if figure.criterion == criterion:
            # On one line, or a note could pass for rows of the account.
            note = " ".join(figure.note.split())
            yield say("ledger.figure_note", language, figure.title.in_(language), note)


def _arithmetic_rows(
    ledger: Ledger, language: Language, named: str | None, *, with_notes: bool
) -> Iterator[AccountRow]:
    """Yield the rows: each content, its criteria with their entries, then what the content changes."""
    reduced = reduced_standards(ledger)
    notes = list(figure_notes(ledger)) if with_notes else []
    for content in listed_chapters(ledger, named):
        yield from _heading(content.account, reduced, language)
        for criterion in content.parts:
            # Any subtotals that begin here come before the criterion's own heading.
            for account in (*criterion.headings, criterion.account):
                yield from _heading(account, reduced, language)
            depth = criterion.account.depth + 1
            for entry in criterion.entries:
                yield from _entry(entry, depth, language)
            for sentence in _note_sentences(notes, criterion.account.id, language):
                yield AccountRow((sentence, ""), depth)
        for entry in content.entries:
            yield from _entry(entry, 1, language)
            yield from _weights(ledger, entry, language)
    if named is None:  # only the whole account ends with the covenant's own steps and the total
        for entry in ledger.rest:  # such as "The whole covenant: rounding"
            text = f"{say('ledger.sheet', language)}: {entry.text.in_(language)}"
            yield AccountRow((text, _amount(entry, language)))
            yield from _weights(ledger, entry, language)
        evidence = evidence_of(ledger.bloc, ledger.card.stage).of(ledger.card.unit)
        for sentence in absence_sentences(evidence, language, notes=with_notes):
            yield AccountRow((sentence, ""))
        total = points_text(ledger.card.total, language)
        yield AccountRow((f"{say('standings.total', language)}: {total}", ""), heading=True)


def _weights(ledger: Ledger, entry: Entry, language: Language) -> Iterator[AccountRow]:
    """Yield the weights behind an entry that takes the mean of a content or of the covenant."""
    if entry.kind != "combine":
        return
    covenant = ledger.card.filled  # with the unit's own rules in its slots
    path = entry.of  # `(content id,)`, or `()` for the whole covenant
    node = next((content for content in covenant.contents if content.id in path), covenant)
    entry_depth = len(path)  # the entries of a content are indented once
    for sentence in weights_text(ledger.card, node, language, change=entry.points):
        yield AccountRow((sentence, ""), depth=entry_depth + 1)


def _heading(
    node: Account, reduced: Mapping[str, Fraction], language: Language
) -> Iterator[AccountRow]:
    """Yield "1.2 Late reports: 17.5 of 20 points", and the cited article; exemptions may have *reduced* the 20."""
    points = points_text(node.points, language)
    standard = reduced.get(node.id, node.standard)
    amount = say("ledger.of", language, points, points_number(standard, language))
    title = _with_id(node.id, node.title.in_(language))
    yield AccountRow((f"{title}: {amount}", ""), node.depth, heading=True)
    if node.source is not None:
        yield AccountRow((say("ledger.rests_on", language, node.source), ""), node.depth + 1)


def _amount(entry: Entry, language: Language) -> str:
    return points_text(entry.points, language, signed=True)


def _entry(entry: Entry, depth: int, language: Language) -> Iterator[AccountRow]:
    yield AccountRow((entry.text.in_(language), _amount(entry, language)), depth)
    if entry.facts:
        yield AccountRow((" · ".join(_fact(fact, language) for fact in entry.facts), ""), depth + 1)
    for step in entry.steps:
        yield AccountRow((step.in_(language), ""), depth + 1)


def _fact(fact: Figure, language: Language) -> str:
    place = f" ({fact.place})" if fact.place else ""
    return f"{fact.title.in_(language)}: {fact.value.in_(language)}{place}"


WIDTH = 80


def _title(ledger: Ledger, language: Language) -> str:
    return title_at_stage(ledger.title, ledger.card.stage).in_(language)


def text(
    ledger: Ledger,
    language: Language,
    criterion: UnitKey | None = None,
    *,
    arithmetic: bool = False,
    notes: bool = False,
) -> str:
    """Return the account as plain text: a sentence for each criterion, or with *arithmetic* every step.

    With *notes*, the note on each figure stands under its criterion, and leave has its reason. Notes may name people.

    >>> import covenant_rules as cr
    >>> ledger = cr.score(cr.load("specs/kien-giang/khoi-1/2017"))["cong-an-tinh"].ledger
    >>> "796/867, or 91.81 %" in ledger.text("en", "1.1")
    True
    """
    card = ledger.card
    lines = [_on_one_line(_title(ledger, language)), _on_one_line(card.title.in_(language)), ""]
    for row in _rows(ledger, language, criterion, arithmetic=arithmetic, notes=notes):
        # An empty line sets off each content, and the total.
        if row.heading and row.depth == 0 and lines[-1]:
            lines.append("")
        label, amount = map(_on_one_line, row.cells)
        line = "    " * row.depth + label
        # Amounts end at the right margin, or two spaces after a longer label.
        gap = max(2, WIDTH - len(line) - len(amount)) if amount else 0
        lines.append(line + " " * gap + amount)
    return "\n".join(lines) + "\n"


def markdown(
    ledger: Ledger,
    language: Language,
    criterion: UnitKey | None = None,
    *,
    arithmetic: bool = False,
    notes: bool = False,
) -> str:
    """Return the account as Markdown: nested lists, amounts in bold."""
    unit = _on_one_line(ledger.card.title.in_(language))
    lines = [f"# {unit}", "", _on_one_line(_title(ledger, language)), ""]
    for row in _rows(ledger, language, criterion, arithmetic=arithmetic, notes=notes):
        label, amount = (_escape_markdown(_on_one_line(cell)) for cell in row.cells)
        if row.heading:
            label = f"**{label}**"
        lines.append(f"{'  ' * row.depth}- {label}" + (f" **{amount}**" if amount else ""))
    return "\n".join(lines) + "\n"


def _on_one_line(words: str) -> str:
    """Return *words* without line breaks, or the lines of a title would pass for rows of the account."""
    return " ".join(words.splitlines())


def _escape_markdown(words: str) -> str:
    return "".join(f"\\{char}" if char in "\\`*_{}[]<>#|" else char for char in words)


def html(
    ledger: Ledger,
    language: Language,
    criterion: UnitKey | None = None,
    *,
    arithmetic: bool = False,
    notes: bool = False,
) -> str:
    """Return the account as an HTML fragment: one table, the total first."""
    caption = f"{ledger.card.title.in_(language)} · {_title(ledger, language)}"
    rows = list(_rows(ledger, language, criterion, arithmetic=arithmetic, notes=notes))
    if criterion is None:  # only the whole account has a total, which is its last row
        total = rows.pop()
        rows.insert(0, total)
    return render_html_table("ledger", caption, rows, language)


def data(
    ledger: Ledger, language: Language | None = None, *, notes: bool = False
) -> dict[str, Any]:
    """Return the account as plain data: the entries alone give every sum again.

    With a *language*, `rows` holds what `text` prints: each row's `kind`, `id`, `depth` and `title`,
    its `points` and `standard` as they are printed, and its `sentences`.

    >>> import covenant_rules as cr
    >>> ledger = cr.score(cr.load("specs/kien-giang/khoi-1/2017"))["cong-an-tinh"].ledger
    >>> ledger.to_dict(language="en")["rows"][-1]["title"]
    'Total'
    """
    card = ledger.card
    sums = {heading: _points_data(points) for heading, points in subtotals(card).items()}
    account: dict[str, Any] = {
        "unit": card.unit,
        "stage": card.stage,
        "status": str(card.status),
        "total": _points_data(card.total),
        "nodes": [
            {
                "id": node.id,
                "standard": exact_text(node.standard),
                "points": _points_data(node.points),
            }
            for node in ledger.nodes
        ],
        **({"subtotals": sums} if sums else {}),
        "entries": [asdict(entry, value_serializer=_field_data) for entry in ledger.entries],
    }
    if notes:
        account["notes"] = [asdict(note) for note in figure_notes(ledger)]
    if language is not None:
        account["rows"] = list(_row_data(ledger, language, notes=notes))
    return account


def _row_data(ledger: Ledger, language: Language, *, notes: bool) -> Iterator[dict[str, Any]]:
    """Yield each printed row of the account as a dict, for a program that lays the account out itself."""
    shown_notes = list(figure_notes(ledger)) if notes else []
    for row in statement_rows(ledger, language, notes=notes):
        yield {
            "kind": str(row.kind),
            "id": row.id,
            "depth": row.depth,
            "title": row.title,
            "points": row.amount(language),
            "standard": points_number(row.standard, language) if row.standard else None,
            "sentences": list(_sentences(row, shown_notes, language)),
        }


def _field_data(_: object, __: Attribute[Any] | None, value: object) -> object:
    """Return a field as JSON holds it; `asdict` goes on into what it returns."""
    if isinstance(value, Interval):
        return _points_data(value)
    return list(value) if isinstance(value, tuple) else value


def _points_data(points: Interval) -> str | list[str | None]:
    """Return an exact number as text, an interval as its two ends."""
    if points.exact is not None:
        return exact_text(points.exact)
    return [None if end is None else exact_text(end) for end in (points.low, points.high)]
