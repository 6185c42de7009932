"""A filled form as cells of a report: found by its hidden ids, nothing guessed, nothing dropped.

A hidden sheet, the passport of the form, says for which sheet of which edition it was made. Every row is held
against the row that the sheet prints now: what differs was damaged or, in an older edition, has changed.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING

from attrs import define, field, frozen

from covenant_rules.files.reports.form_layout import (
    CHOICES,
    COLUMNS,
    HOW,
    PRINTED,
    SAYS,
    SCORED,
    Kind,
    Row,
    choice,
    kind_of,
    pages,
    reporters,
)
from covenant_rules.files.tabular.cells import SELF_SCORE, Box, Cell
from covenant_rules.text.diagnostics import Diagnostic, Findings, Sheet, Span, diagnostic
from covenant_rules.text.language import Language, Text, normalise, word

if TYPE_CHECKING:
    from covenant_rules.files.tabular.xlsx_reader import Grid
    from covenant_rules.sheet.bloc import Bloc

PASSPORT = "covenant-rules"  # the name of the hidden sheet
FORM = "covenant-rules form"
VERSION = "2"

# The first row of every sheet of a form is hidden and names its columns, wherever they are moved.
MARK = "cr:"
OF, KEY = "of", "key"
MARKED = (*COLUMNS, OF, KEY)
VALUE, EVIDENCE, _, NOTE = COLUMNS[PRINTED:]

CITED = "Căn cứ: "
MOST_NAMED = 12  # differences between editions
_FIELDS = ("version", "covenant", "edition", "digest", "stage", "language")


@frozen
class Passport:
    """What a form says of itself; *digest* is the hash of the sheet and the registrations behind it."""

    covenant: str
    edition: str
    digest: str
    stage: str
    language: Language
    version: str = VERSION

    def lines(self) -> Iterator[list[str]]:
        """Yield the rows of the hidden sheet."""
        yield [FORM]
        for name in _FIELDS:
            yield [name, getattr(self, name)]

    @classmethod
    def of(cls, grid: Grid) -> Passport | None:
        """Return what the hidden sheet says; None where it was damaged."""
        said = {grid.at(row, 1).text: grid.at(row, 2).text for row in range(2, 2 + len(_FIELDS))}
        if set(said) != set(_FIELDS) or said["language"] not in ("vi", "en"):
            return None
        language: Language = "vi" if said.pop("language") == "vi" else "en"
        return cls(**said, language=language)


def noted(note: str, evidence: str) -> str:
    r"""Return the one note of a report for what stands in the two columns of a form.

    >>> noted("số liệu tạm tính", "QĐ 12/QĐ-UBND")
    'số liệu tạm tính\nCăn cứ: QĐ 12/QĐ-UBND'
    """
    return "\n".join(part for part in (note, evidence and f"{CITED}{evidence}") if part)


def parted(note: str) -> tuple[str, str]:
    """Return the two columns of a form, note and evidence, for the note of a report."""
    if note.startswith(CITED):
        return "", note.removeprefix(CITED)
    said, _, cited = note.partition(f"\n{CITED}")
    return said, cited


def is_form(grids: Sequence[Grid]) -> bool:
    """Say whether a workbook was made as a form, even where its hidden sheet is gone."""
    return any(_version(grid) is not None or _columns(grid) is not None for grid in grids)


def _version(grid: Grid) -> str | None:
    """Return the version of the form that *grid* is the passport of; None where it is none."""
    return grid.at(2, 2).text if grid.at(1, 1).text == FORM else None


def _columns(grid: Grid) -> tuple[int, dict[str, list[int]]] | None:
    """Return the row that names the columns of a form, and where each name stands."""
    for row, columns in grid.rows.items():
        named: dict[str, list[int]] = {}
        for column in columns:
            text = grid.boxes[row, column].text
            if text.startswith(MARK):
                named.setdefault(text.removeprefix(MARK), []).append(column)
        if named:
            return row, named
    return None


def from_form(grids: Sequence[Grid], bloc: Bloc | None) -> tuple[list[Cell], list[Diagnostic]]:
    """Return the cells of a filled form and everything that is wrong with it.

    Without a *bloc*, because its sheet could not be read, nothing can be said of the form.
    """
    hidden = next((grid for grid in grids if _version(grid) is not None), None)
    if hidden is None:
        return [], [diagnostic("E909", grids[0].at(1, 1).span)]
    if _version(hidden) != VERSION:
        return [], [diagnostic("E908", hidden.at(2, 2).span, version=_version(hidden))]
    passport = Passport.of(hidden)
    if passport is None:
        return [], [diagnostic("E909", hidden.at(1, 1).span)]
    if bloc is None:
        return [], []
    others = [grid for grid in grids if grid is not hidden]
    first = (others or [hidden])[0].at(1, 1).span
    if passport.covenant != bloc.covenant.id:
        return [], [diagnostic("E906", first, found=passport.covenant, wanted=bloc.covenant.id)]
    reader = _Reader(passport, bloc)
    for grid in others:
        reader.take(grid)
    found = list(reader.compared(hidden))
    if passport.digest == bloc.covenant.digest:
        return reader.cells, [*reader.problems, *(damage for damage, _ in found)]
    if passport.edition != bloc.covenant.edition:
        edition = word("papers.edition").filled(passport.edition, bloc.covenant.edition)
        found.insert(0, (diagnostic("W902", first), edition))
    changes = list(dict.fromkeys(text for _, text in found))
    if not changes:
        return reader.cells, [*reader.problems, diagnostic("W902", first, sheet=PASSPORT)]
    more = [word("papers.more").filled(len(changes) - MOST_NAMED)][: len(changes) > MOST_NAMED]
    shown = Text.joined("; ", [*changes[:MOST_NAMED], *more])
    return [], [diagnostic("E907", first, differences=shown)]


Key = tuple[str, str]  # of a row: its unit and the id under which a report knows it


def _name(texts: Sequence[str]) -> str:
    """Return what a reader finds a row by."""
    return " ".join(text for text in texts[:2] if text)[:120]


@define
class _Reader:
    """Reads the sheets of one form, knowing what the sheet prints on them now."""

    passport: Passport
    bloc: Bloc
    problems: list[Diagnostic] = field(factory=Findings)
    cells: list[Cell] = field(factory=list)
    filled: dict[Key, Mapping[str, Box]] = field(factory=dict)
    broken: bool = False

    def take(self, grid: Grid) -> None:
        """Take the rows of one sheet."""
        named = _columns(grid)
        if named is None:
            if grid.boxes:
                self._problem("W901", grid.at(*min(grid.boxes)), sheet=grid.sheet.name)
            return
        head, found = named
        wrong = [name for name in MARKED if len(found.get(name, [])) != 1]
        for name in wrong:
            self._problem("E915", grid.at(head, 1), column=name, found=len(found.get(name, [])))
        if wrong:
            self.broken = True  # whose rows are missing cannot be told
            return
        columns = {name: found[name][0] for name in MARKED}
        unseen = [grid.at(row, columns[VALUE]) for row in grid.unseen if row != head]
        if unseen := [box for box in unseen if not box.is_blank]:
            self._problem("W904", unseen[0], count=len(unseen))
        for row, across in grid.rows.items():
            boxes = {name: grid.at(row, column) for name, column in columns.items()}
            key = (boxes[OF].text, boxes[KEY].text)
            said = next((box for n in across if not (box := grid.at(row, n)).is_blank), None)
            if row == head or said is None or (not key[0] and key[1].startswith(SAYS)):
                continue  # what stands above and under the table belongs to no unit
            if not any(key):
                self._problem("E912", said)
            elif key in self.filled:
                related, name = (self.filled[key][VALUE].span,), _name(_texts(boxes))
                found_again = diagnostic("E911", boxes[VALUE].span, related=related, row=name)
                self.problems.append(found_again)
            else:
                self.filled[key] = boxes
                outside = (grid.at(row, n) for n in across if n not in columns.values())
                for box in (one for one in outside if not one.is_blank):
                    self._problem("E913", box, text=box.text[:40])

    def _problem(self, code: str, box: Box, **values: object) -> None:
        self.problems.append(diagnostic(code, box.span, **values))  # type: ignore[arg-type]

    @property
    def printed(self) -> dict[Key, tuple[str, Row]]:
        """The rows that the sheet prints now for the units of the form, with the names of their pages."""
        known, more = reporters(self.bloc), defaultdict[str, list[str]](list)
        for unit, key in self.filled:
            if unit in known:
                more[unit] += [] if key.startswith(SAYS) else [key]
        every = pages(self.bloc, list(more), self.passport.language, more)
        return {(row.unit, row.key): (page.name, row) for page in every for row in page.rows}

    def compared(self, hidden: Grid) -> Iterator[tuple[Diagnostic, Text]]:
        """Take what was filled in, and yield where the form is not what the sheet prints now.

        Each place comes as damage, and as what it says where the form is of another edition.
        """
        printed, left, known = self.printed, dict[str, Sheet | None](), reporters(self.bloc)
        for key, boxes in self.filled.items():
            (page, row), texts = printed.get(key, ("", None)), _texts(boxes)
            changed = [] if row is None else _changed(row, texts)
            if row is None or (row.extra and changed):
                removed = word("papers.removed").filled(_name(texts))
                text = removed if key[0] in known else word("papers.gone").filled(key[0])
                yield diagnostic("E926", boxes[VALUE].span, key=" ".join(key)[:80]), text
                continue
            left[page] = boxes[VALUE].span.sheet
            for n in changed:
                was, now, head = row.texts[n], texts[n], word(f"papers.head_{COLUMNS[n]}")
                text = word("papers.changed").filled(_name(texts), head, now, was)
                code, at = "E914" if was else "E913", boxes[COLUMNS[n]].span
                yield diagnostic(code, at, text=now[:40], was=was[:80]), text
            if row.is_asked:
                self._asked(*key, boxes)
            elif row.kind is Kind.CRITERION and not boxes[SELF_SCORE].is_blank:
                # No mistake in it stops anything: it is no evidence.
                said, named = boxes[SELF_SCORE], f"{SELF_SCORE}:{key[1].removeprefix(SAYS)}"
                at, stage = said.span, self.passport.stage
                self.cells.append(Cell(key[0], stage, named, said.value, "", at, at, at))
        gone = [one for key, one in printed.items() if key not in self.filled and not self.broken]
        for page in dict.fromkeys(page for page, _ in gone if page not in left):
            text = word("papers.added").filled(page)
            yield diagnostic("E916", hidden.at(1, 1).span, sheet=page), text
        for page, row in gone:
            if page in left and row.is_asked:
                name, at = _name(row.texts), Span(hidden.file, 1, 1, sheet=left[page])
                text = word("papers.added").filled(name)
                yield diagnostic("E910", at, row=name, sheet=page), text

    def _asked(self, unit: str, key: str, boxes: Mapping[str, Box]) -> None:
        """Take what was filled in on a row."""
        value, kind = boxes[VALUE], kind_of(key)
        filled = (VALUE, EVIDENCE, NOTE)
        problems = [found for name in filled if (found := boxes[name].problem)]
        note = noted(boxes[NOTE].text, boxes[EVIDENCE].text)
        if kind in CHOICES and not value.problem:
            chosen = choice(kind)
            if value.text.casefold() not in ("", chosen.vi, chosen.en) or (note and value.is_blank):
                said = chosen.in_(self.passport.language)
                problems.append(diagnostic("E924", value.span, value=value.text[:40], choice=said))
            if value.is_blank:
                self.problems += problems
                return
        if kind is Kind.WAIVER and note and value.is_blank:
            problems.append(diagnostic("E925", value.span, line=key.partition(":")[2]))
        self.problems += problems
        if not problems:
            stage, span = self.passport.stage, value.span
            self.cells.append(Cell(unit, stage, key, value.value, note, span, span, span))


def _texts(boxes: Mapping[str, Box]) -> list[str]:
    return [boxes[name].text for name in COLUMNS]


def _changed(row: Row, texts: Sequence[str]) -> list[int]:
    """Return the numbers of the columns in which *texts* are not what is printed on *row*.

    How it is scored is told in words that may be other ones tomorrow: what they say has an id of its own.
    """
    columns = {*range(PRINTED if row.is_asked else len(COLUMNS))} - {HOW}
    columns -= {SCORED} if row.kind is Kind.CRITERION else set()
    return [n for n in sorted(columns) if texts[n] != normalise(row.texts[n].strip())]
