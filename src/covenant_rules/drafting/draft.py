"""The draft of a bloc-year from the scoring table of a document: contents, criteria, and what is left open."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from fractions import Fraction
from itertools import groupby
from pathlib import Path
from textwrap import shorten

from attrs import define, field, frozen

from covenant_rules.drafting.criteria import Body, Criterion, Line, Question, ask
from covenant_rules.drafting.outline import Item, outline
from covenant_rules.drafting.tables import Table, read_tables, refuse_much
from covenant_rules.drafting.writing import Noted, written
from covenant_rules.files.covenant.builder import MOST_LINES
from covenant_rules.text.diagnostics import ReportError, Span, diagnostic
from covenant_rules.text.language import id_of, number_text, say

# What no table says, so that the bloc has to decide it.
DECIDED: Body = {
    "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
    "ranking": {"method": "dense", "precision": "rounded", "ties": "shared"},
    "when_missing": "pending",
}
EXAMPLES = 2  # units
LONGEST_NAME = 50  # letters of an id, its end
LONGEST_QUOTE = 80  # of a row whose whole words stand with its measure


@frozen
class Draft:
    """The sheet of a bloc-year, and how much of the table it rests on.

    Attributes:
        file: the name of the document.
        body: what `covenant.yaml` says, with remarks.
        rows: how many rows the table has under its head.
        questions: what they leave open, in their order.
        once: rows that take points once, since nothing in them says `each`.
    """

    file: str
    body: Body
    rows: int
    questions: tuple[Question, ...]
    once: tuple[str, ...]

    @property
    def covenant(self) -> str:
        """The text of `covenant.yaml`; its comments are the remarks."""
        return f"{say('drafting.intro', 'vi', self.file)}\n{written(self.body)}"

    @property
    def registrations(self) -> str:
        """The text of `registrations.yaml`, with units to be renamed."""
        units = [
            {"unit": f"don-vi-{n}", "title": say("drafting.unit", "vi", n)}
            for n in range(1, EXAMPLES + 1)
        ]
        return written({"covenant": self.body["covenant"], "units": units})


def draft(path: Path) -> Draft:
    """Read the scoring table of a Word document or a workbook.

    Raises:
        ReportError: the file cannot be read, or no table in it is one for scoring.
    """
    return drafted(read_tables(path), path)


def drafted(tables: Sequence[Table], path: Path) -> Draft:
    """Return the draft from the *tables* of the file *path*.

    Raises:
        ReportError: they are too long, or none is one for scoring.
    """
    if sum(map(len, tables)) > MOST_LINES:
        raise ReportError(diagnostic("E116", Span(path.name, 1, 1), limit=MOST_LINES))
    texts = (text for table in tables for row in table.values() for text in row.values())
    refuse_much(sum(map(len, texts)), Span(path.name, 1, 1))
    top, rows = outline(tables)
    name = id_of(path.stem)[:60] or "bang-diem"
    nodes = [one for one in _nodes(top) if one.id]
    counted = Counter(one.id for one in nodes)
    sheet = _Sheet(path.stem, repeated={one.under for one in nodes if counted[one.id] > 1})
    contents = [*sheet.contents(top)]
    if not contents:
        raise ReportError(diagnostic("E941", Span(path.name, 1, 1)))
    head = {"covenant": name, "edition": "1", "title": path.stem, "source": path.name}
    rest = {"contents": contents, "measures": sheet.measures}
    body = {**head, "scale": top.points, **DECIDED, **rest}
    questions = sorted(sheet.questions, key=lambda one: [*map(int, one.item.row.split(":"))])
    return Draft(path.name, body, rows, tuple(questions), tuple(sheet.once))


@define
class _Sheet:
    """Gathers what the criteria share; what is under *repeated* items is numbered with them."""

    title: str
    measures: dict[str, Body] = field(factory=dict)
    questions: list[Question] = field(factory=list)
    once: list[str] = field(factory=list)
    names: dict[Item, str] = field(factory=dict)
    taken: set[str] = field(factory=set)
    repeated: set[Item | None] = field(factory=set)

    def contents(self, around: Item, notes: Sequence[str] = ()) -> Iterator[Noted]:
        """Yield the contents: the groups that hold a criterion, and what stands in no group."""
        for is_group, found in groupby(around.items, _is_group):
            run = [*found]
            if not is_group:
                name = self.free(f"muc-{run[0].id or len(self.taken)}")
                yield from self.content(name, run[0] if len(run) == 1 else around, run, notes)
            for one in run if is_group else ():
                if any(inner.worth and not _is_group(inner) for inner in one.items):
                    yield from self.content(self.name(one), one, one.items, notes)
                else:
                    yield from self.contents(one, [*notes, _heading(one)])
                notes = ()

    def content(
        self, name: str, item: Item, items: Sequence[Item], notes: Sequence[str]
    ) -> Iterator[Noted]:
        """Yield the content that *items* make, unless they only remark something."""
        limits: dict[str, Fraction] = {}
        criteria = [*self.criteria(items, limits)]
        if criteria:
            total = sum((one.worth for one in items), Fraction())
            points = total if item.points is None or items is not item.items else item.points
            if points != total:
                self.questions.append(ask(item, "sum", points, total))
                notes = [*notes, _open(self.questions[-1])]
            head = {"id": name, "title": item.title if item.under else self.title, "points": points}
            yield Noted({**head, "limits": limits, "criteria": criteria}, notes)

    def criteria(self, items: Sequence[Item], limits: dict[str, Fraction]) -> Iterator[Noted]:
        """Yield the criteria of a content, those of its groups one after another."""
        notes: list[str] = []
        for item in items:
            if _is_group(item):
                first, *others = self.criteria(item.items, limits)
                yield Noted(first.body, [*notes, _heading(item), *first.notes])
                yield from others
                notes = []
                continue
            found = Criterion(item, self.name(item), self.measures).read()
            self.questions += found.questions
            notes += [_open(one) for one in found.questions]
            if found.lines:
                yield Noted(self.criterion(found), notes)
                notes = []
            else:  # a remark, or a limit of the whole content
                limits |= found.limits

    def criterion(self, found: Criterion) -> Body:
        """Return a criterion as a sheet writes it."""
        awards = sum("award" in one.body for one in found.lines)
        return {
            "id": found.id,
            "title": found.item.title,
            "points": found.item.worth,
            "limits": found.limits,
            "combine": "sum" if awards > 1 else None,
            "lines": [self.line(one) for one in found.lines],
        }

    def line(self, line: Line) -> Noted:
        """Return a line with the rows that it was read from."""
        rows = ", ".join(dict.fromkeys(one.row for one in line.items))
        is_once = line.body.get("penalty") == "core.if_any"
        self.once += [rows] * is_once
        if line.question is not None:
            self.questions.append(line.question)
            return Noted(line.body, [_open(line.question)])
        if not line.items:
            return Noted(line.body)
        told = say("drafting.row_once" if is_once else "drafting.row", "vi", rows).capitalize()
        quote = shorten(line.items[0].title, LONGEST_QUOTE, placeholder="…")
        return Noted(line.body, [told if len(line.items) > 1 else f"{told}: {quote}"])

    def name(self, item: Item) -> str:
        """Return the id of a content or criterion: as the table numbers it, where it does so once."""
        around = item.under
        if around is None:
            return ""
        if item not in self.names:
            name = item.id or f"{self.name(around) or 'muc'}-{around.items.index(item) + 1}"
            if item.id and around in self.repeated:
                name = f"{self.name(around)}.{name}".strip(".")
            self.names[item] = self.free(name)
        return self.names[item]

    def free(self, name: str) -> str:
        """Return *name*, or one like it where it is taken."""
        name = name[-LONGEST_NAME:].lstrip(".-")
        while name in self.taken:
            name = f"{name}-{len(self.taken)}"
        self.taken.add(name)
        return name


def _is_group(item: Item) -> bool:
    """Return whether what stands under *item* are criteria, not ways to reach its points."""
    parts = [one for one in item.items if one.worth]
    if not any(one.id or one.items for one in parts):
        return False
    if len(parts) == 1:
        return item.points is None or bool(parts[0].items)
    return item.points is None or max(one.worth for one in parts) < item.points


def _nodes(item: Item) -> Iterator[Item]:
    """Yield the contents and criteria under *item*."""
    for one in item.items:
        yield one
        if _is_group(one):
            yield from _nodes(one)


def _row(item: Item) -> str:
    return say("drafting.row", "vi", item.row).capitalize()


def _heading(item: Item) -> str:
    title = f"{item.number}. {item.title}".strip(" .:")
    return f"{title}: {number_text(item.worth, 'vi')}"


def _open(question: Question) -> str:
    """Return what is open, with all words of the row."""
    item = question.item
    words = " ".join([item.number, *item.text.split()]).strip()
    return f"{say('drafting.open', 'vi')}: {question.reason.vi}. {_row(item)}: «{words}»"
