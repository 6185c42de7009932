"""A filled form as cells of a report: found by its hidden ids, nothing guessed, nothing dropped.

A hidden sheet, the passport of the form, says for which covenant of which edition it was made. Every row is
held against the row that would be printed now. Points must agree; another title or target gets a warning.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import islice

from attrs import define, evolve, field, frozen

from covenant_rules.compiled.bloc import Bloc, Registration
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
    has_made_up_number,
    kind_of,
    pages,
    task_sums,
    without_hints,
)
from covenant_rules.files.tabular.cells import CITED, SELF_SCORE, Cell, Origin, noted
from covenant_rules.files.tabular.grid import Box, Grid
from covenant_rules.files.tabular.headers import is_figure
from covenant_rules.files.tabular.labels import is_total
from covenant_rules.files.tabular.layout import Figures
from covenant_rules.files.tabular.marks import is_clear_answer
from covenant_rules.files.tabular.rows import form_task_cells, skipped_rows
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.formula.units_of_measure import title_scale
from covenant_rules.office.forms import form_v1
from covenant_rules.text.diagnostics import (
    Diagnostic,
    Findings,
    ReportError,
    Sheet,
    Span,
    diagnostic,
)
from covenant_rules.text.language import Language, Text, say, word
from covenant_rules.text.names import name_key

PASSPORT = "covenant-rules"  # the name of the hidden sheet
FORM = "covenant-rules form"
VERSION = "2"

# The first row of every sheet of a form is hidden and names its columns, wherever they are moved.
MARK = "cr:"
OF, KEY = "of", "key"
MARKED = (*COLUMNS, OF, KEY)
VALUE, EVIDENCE, _, NOTE = COLUMNS[PRINTED:]

REWORDED = "W621"
OTHER_TARGET = "W279"
FORM_OF_ANOTHER_UNIT = "E622"

TITLE = COLUMNS.index("title")
TARGET = COLUMNS.index("target")
MAX_ROWS_ABOVE = 100  # the row that names the columns
MOST_NAMED = 12  # differences between editions
_FIELDS = ("version", "covenant", "edition", "digest", "stage", "language")


@frozen
class Passport:
    """What a form says of itself; *digest* is the hash of the covenant and the registrations behind it."""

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


def parted(note: str) -> tuple[str, str]:
    """Return the two columns of a form, note and evidence, for the note of a report."""
    if note.startswith(CITED):
        return "", note.removeprefix(CITED)
    said, _, cited = note.partition(f"\n{CITED}")
    return said, cited


def is_form(grids: Sequence[Grid]) -> bool:
    """Say whether a workbook was made as a form, even where its hidden sheet is gone."""
    return any(_version(grid) is not None or marked_columns(grid) is not None for grid in grids)


def _version(grid: Grid) -> str | None:
    """Return the version of the form that *grid* is the passport of; None where it is none."""
    return grid.text(2, 2) if grid.text(1, 1) == FORM else None


def marked_columns(grid: Grid) -> tuple[int, dict[str, list[int]]] | None:
    """Return the row that names the columns of a form, and where each name stands."""
    for row in islice(grid.values, MAX_ROWS_ABOVE):
        named: dict[str, list[int]] = {}
        for column in grid.filled_columns(row):
            text = grid.text(row, column)
            if text.startswith(MARK):
                named.setdefault(text.removeprefix(MARK), []).append(column)
        if named:
            return row, named
    return None


def read_form(grids: Sequence[Grid], bloc: Bloc, problems: list[Diagnostic]) -> list[Cell]:
    """Return the cells of a filled form; what is wrong inside it is added to *problems*.

    Raises:
        ReportError: it has lost its passport, or is of another version, covenant or edition.
    """
    hidden = next((grid for grid in grids if _version(grid) is not None), None)
    if hidden is None:
        raise ReportError(diagnostic("E909", grids[0].span(1, 1)))
    if _version(hidden) not in ("1", VERSION):
        raise ReportError(diagnostic("E908", hidden.span(2, 2), version=_version(hidden)))
    passport = Passport.of(hidden)
    if passport is None:
        raise ReportError(diagnostic("E909", hidden.span(1, 1)))
    others = [grid for grid in grids if grid is not hidden]
    first = (others or [hidden])[0].span(1, 1)
    if passport.covenant != bloc.covenant.id:
        raise ReportError(
            diagnostic("E906", first, found=passport.covenant, wanted=bloc.covenant.id)
        )
    reader = _Reader(passport, bloc)
    differences = reader.read(others, hidden)
    if passport.digest == bloc.covenant.digest:
        problems += [*reader.problems, *(damage for damage, _ in differences)]
        return reader.cells
    changes = list(dict.fromkeys(text for _, text in differences))
    if passport.edition != bloc.covenant.edition:
        changes.insert(0, word("papers.edition").filled(passport.edition, bloc.covenant.edition))
    if len(changes) > MOST_NAMED:
        changes[MOST_NAMED:] = [word("papers.more").filled(len(changes) - MOST_NAMED)]
    if changes:
        raise ReportError(diagnostic("E907", first, differences=Text.joined("; ", changes)))
    problems += reader.problems
    return reader.cells


Key = tuple[str, str]  # of a row: its unit and the id under which a report knows it


def _name(texts: Sequence[str]) -> str:
    """Return what a reader finds a row by."""
    return " ".join(text for text in texts[:2] if text)[:120]


@frozen
class _FilledRow:
    """A row of a form as it came back."""

    grid: Grid
    origin: Origin
    number: int
    columns: Mapping[str, int]

    def __getitem__(self, name: str) -> Box:
        """Return the cell in a column; a blank one where this version has no such column."""
        return self.grid.at(self.number, self.columns.get(name, 0))

    @property
    def texts(self) -> list[str]:
        return [self.grid.text(self.number, self.columns.get(name, 0)) for name in COLUMNS]


@define
class _Reader:
    """Reads the worksheets of one form, knowing what would be printed on them now."""

    passport: Passport
    bloc: Bloc
    problems: list[Diagnostic] = field(factory=Findings)
    cells: list[Cell] = field(factory=list)
    filled: dict[Key, _FilledRow] = field(factory=dict)
    headings: list[Box] = field(factory=list)
    skipped: list[Box] = field(factory=list)
    reworded: list[tuple[Box, str]] = field(factory=list)
    broken: bool = False

    def read(self, grids: Sequence[Grid], hidden: Grid) -> list[tuple[Diagnostic, Text]]:
        """Take what was filled in, and return where the form is not what would be printed now.

        Each place comes as damage, and as what it says where the form is of another edition.
        """
        loose = []
        for grid in grids:
            if named := marked_columns(grid):
                self._take_page(grid, *named)
            elif grid.values:
                loose.append(grid)
        units = {unit for unit, _ in self.filled}
        if not self.bloc.registrations:
            # Where nobody is registered, a form names its units as any other report does.
            named_units = tuple(
                Registration(unit, Text.same(unit)) for unit in sorted(units) if unit
            )
            self.bloc = evolve(self.bloc, registrations=named_units)
        owner = units.pop() if len(units) == 1 else ""
        for grid in loose:
            self._take_tasks(grid, owner)
        self._check_heading(owner)
        differences = list(self._compare(hidden))
        if self.reworded:
            box, now = self.reworded[0]
            self._problem(REWORDED, box, count=len(self.reworded), text=box.text, now=now)
        if self.skipped:
            self.problems.append(skipped_rows(self.skipped))
        return differences

    def _take_tasks(self, grid: Grid, owner: str) -> None:
        cells = None
        if self.bloc.covenant.tasks:
            defaults = Figures(unit=owner, stage=self.passport.stage)
            cells = form_task_cells(grid, defaults, Vocabulary.of(self.bloc), self.problems)
        if cells is None:
            self._problem("W901", grid.at(1, 1), sheet=grid.sheet and grid.sheet.name)
        else:
            self.cells += cells

    def _check_heading(self, owner: str) -> None:
        """Refuse a neighbour's form with another name typed over it: the hidden ids are still theirs."""
        vocabulary = Vocabulary.of(self.bloc)
        if owner not in vocabulary.unit_titles:
            return
        for box in self.headings:
            name = box.text.partition("·")[0].partition(":")[2].strip()
            if "·" in box.text and vocabulary.unit(name) not in (None, owner):
                self._problem(
                    FORM_OF_ANOTHER_UNIT, box, named=name, owner=vocabulary.unit_titles[owner]
                )
                return

    def _take_page(self, grid: Grid, head: int, marked: Mapping[str, list[int]]) -> None:
        names: Sequence[str] = MARKED
        if self.passport.version != VERSION:
            names = form_v1.COLUMNS
        wrong = [name for name in names if len(marked.get(name, [])) != 1]
        for name in wrong:
            self._problem("E915", grid.at(head, 1), column=name, found=len(marked.get(name, [])))
        if wrong:
            self.broken = True  # whose rows are missing cannot be told
            return
        columns = {name: marked[name][0] for name in names}
        unseen = [grid.at(row, columns[VALUE]) for row in grid.hidden_rows if row != head]
        if unseen := [box for box in unseen if not box.is_blank]:
            self._problem("W904", unseen[0], count=len(unseen))
        rows = [row for row in grid.values if row != head]
        owned = [row for row in rows if grid.text(row, columns[OF])]
        table = range(owned[0], owned[-1] + 1) if owned else range(0)
        origin = Origin(grid, may_agree=True)
        for row in rows:
            self._take_row(_FilledRow(grid, origin, row, columns), is_in_table=row in table)

    def _take_row(self, row: _FilledRow, *, is_in_table: bool) -> None:
        grid = row.grid
        across = grid.filled_columns(row.number)
        if not across:
            return
        key = (row[OF].text, row[KEY].text)
        first = grid.at(row.number, across[0])
        if not key[0] and key[1].startswith(SAYS):
            self.headings.append(first)  # what stands above and under the table belongs to no unit
        elif not any(key):
            may_be_report = is_in_table or is_figure(row[VALUE].value)
            if may_be_report and not is_total(first.text):
                self._problem("E912", first)
            else:
                self.skipped.append(first)
        elif key in self.filled:
            related = (self.filled[key][VALUE].span,)
            self._problem("E911", row[VALUE], related=related, row=_name(row.texts))
        else:
            self.filled[key] = row
            for column in sorted(set(across) - set(row.columns.values())):
                box = grid.at(row.number, column)
                self._problem("E913", box, text=box.text[:40])

    def _problem(self, code: str, box: Box, **values: object) -> None:
        self.problems.append(diagnostic(code, box.span, **values))  # type: ignore[arg-type]

    def _printed(self, hidden: Grid) -> dict[Key, tuple[str, Row]]:
        """Return the rows that the units of the form should have, with the names of their pages."""
        known = Vocabulary.of(self.bloc).reporters
        more = defaultdict[str, list[str]](list)
        for unit, key in self.filled:
            if unit in known:
                more[unit] += [] if key.startswith(SAYS) else [key]
        every = pages(self.bloc, list(more), self.passport.language, more, self.passport.stage)
        rows = {(row.unit, row.key): (page.name, row) for page in every for row in page.rows}
        if self.passport.version == VERSION:
            return rows
        same_covenant = self.passport.digest == self.bloc.covenant.digest
        return form_v1.printed_rows(hidden, rows, same_covenant=same_covenant)

    def _compare(self, hidden: Grid) -> Iterator[tuple[Diagnostic, Text]]:
        printed = self._printed(hidden)
        language = self.passport.language
        titles = {_text_key(row.title, language) for _, row in printed.values()}
        vocabulary = Vocabulary.of(self.bloc)
        worksheets: dict[str, Sheet | None] = {}
        for (unit, key), filled in self.filled.items():
            page, row = printed.get((unit, key), ("", None))
            is_registered = unit in vocabulary.reporters
            if row is None and is_registered and key.startswith(SAYS) and filled[VALUE].is_blank:
                continue  # a remark or heading that is no longer printed
            if row is None or (
                row.extra and not vocabulary.keys(key) and filled.texts[TITLE] != key
            ):
                removed = word("papers.removed").filled(_name(filled.texts))
                text = removed if is_registered else word("papers.gone").filled(unit)
                yield diagnostic("E926", filled[VALUE].span, key=f"{unit} {key}"[:80]), text
                continue
            worksheets[page] = filled.grid.sheet
            yield from self._compare_texts(row, filled, titles)
            if row.is_asked:
                self._asked(unit, key, filled)
            elif row.kind is Kind.CRITERION and not filled[SELF_SCORE].is_blank:
                self._add_cell(
                    unit, f"{SELF_SCORE}:{key.removeprefix(SAYS)}", filled, SELF_SCORE, ""
                )
        if not self.broken:
            yield from self._missing_rows(printed, worksheets, hidden)

    def _compare_texts(
        self, row: Row, filled: _FilledRow, titles: set[str]
    ) -> Iterator[tuple[Diagnostic, Text]]:
        texts = filled.texts
        for index in _changed(row, texts, self.passport.language):
            box = filled[COLUMNS[index]]
            expected = row.texts[index]
            if index == TITLE and self._is_rewording(row, box.text, titles):
                self.reworded.append((box, expected))
                continue
            # A target is shown, not asked for. Another scale of its figure shows in the title.
            # Even for the same covenant, another release may have printed other targets.
            if index == TARGET:
                self._problem(
                    OTHER_TARGET, box, row=_name(texts), old=box.text or "—", new=expected or "—"
                )
                continue
            head = word(f"papers.head_{COLUMNS[index]}")
            text = word("papers.changed").filled(_name(texts), head, box.text, expected)
            code = "E914" if expected else "E913"
            yield diagnostic(code, box.span, text=box.text[:40], was=expected[:80]), text

    def _is_rewording(self, row: Row, title: str, titles: set[str]) -> bool:
        """Say whether *title* can be other words for the same row.

        The title of another row shows that rows were sorted without their hidden ids.
        """
        vocabulary = Vocabulary.of(self.bloc)
        if row.kind is Kind.UNIT:
            was_renamed = self.passport.digest != self.bloc.covenant.digest
            return vocabulary.unit(title) == row.unit or (
                was_renamed and not vocabulary.units(title)
            )
        if not title or _text_key(title, self.passport.language) in titles:
            return False
        title = without_hints(title, self.passport.language)
        expected = without_hints(row.title, self.passport.language)
        same_unit = vocabulary.unit_of_measure(title) == vocabulary.unit_of_measure(expected)
        return same_unit and title_scale(title) == title_scale(expected)

    def _missing_rows(
        self,
        printed: Mapping[Key, tuple[str, Row]],
        worksheets: Mapping[str, Sheet | None],
        hidden: Grid,
    ) -> Iterator[tuple[Diagnostic, Text]]:
        """Yield the figures whose rows are gone.

        Any row of the last page may be absent: it holds the seldom cases, and the figures that the forms of earlier
        releases did not ask for. The unit's result names those as missing.
        """
        sums = task_sums(self.bloc.covenant)
        last_page = say("papers.others", self.passport.language)
        gone = [
            (page, row)
            for key, (page, row) in printed.items()
            if key not in self.filled
            and row.kind is Kind.MEASURE
            and row.key not in sums
            and page != last_page
            # The form may have gone out while the link still gave this figure at every stage.
            and row.key not in self.bloc.links.figures.get(row.unit, ())
        ]
        for page in dict.fromkeys(page for page, _ in gone if page not in worksheets):
            yield (
                diagnostic("E916", hidden.span(1, 1), sheet=page),
                word("papers.added").filled(page),
            )
        for page, row in gone:
            if page in worksheets:
                name = _name(row.texts)
                span = Span(hidden.file, 1, 1, sheet=worksheets[page])
                yield (
                    diagnostic("E910", span, row=name, sheet=page),
                    word("papers.added").filled(name),
                )

    def _add_cell(self, unit: str, key: str, row: _FilledRow, column: str, note: str) -> None:
        value = row[column].value
        self.cells.append(
            Cell(
                unit,
                self.passport.stage,
                key,
                value,
                note,
                row.origin,
                row.number,
                row.columns[column],
            )
        )

    def _asked(self, unit: str, key: str, boxes: _FilledRow) -> None:
        """Take what was filled in on a row."""
        value, kind = boxes[VALUE], kind_of(key)
        filled = (VALUE, EVIDENCE, NOTE)
        problems = [found for name in filled if (found := boxes[name].problem)]
        note = noted(boxes[NOTE].text, boxes[EVIDENCE].text)
        if kind in CHOICES and not value.problem:
            chosen = choice(kind)
            if not is_clear_answer(kind, value.value) or (note and value.is_blank):
                said = chosen.in_(self.passport.language)
                problems.append(diagnostic("E924", value.span, value=value.text[:40], choice=said))
            if value.is_blank:
                self.problems += problems
                return
        if kind is Kind.WAIVER and note and value.is_blank:
            problems.append(diagnostic("E925", value.span, line=key.partition(":")[2]))
        self.problems += problems
        if not problems:
            self._add_cell(unit, key, boxes, VALUE, note)


def _text_key(text: str, language: Language) -> str:
    return name_key(without_hints(text, language))


def _changed(row: Row, texts: Sequence[str], language: Language) -> list[int]:
    """Return the numbers of the columns in which *texts* are not what is printed on *row*.

    How it is scored is told in words that may be other ones tomorrow: what they say has an id of its own.
    """
    ignored = {HOW, SCORED}  # units add up their self-scores beside the headings
    if row.extra or row.kind in (Kind.SECTION, Kind.REMARK):
        ignored.update(range(PRINTED))
    if has_made_up_number(row) and not texts[0]:  # earlier forms print it
        ignored.add(0)
    if row.is_asked:
        ignored.update(range(PRINTED, len(COLUMNS)))
    return [
        index
        for index, (text, expected) in enumerate(zip(texts, row.texts, strict=True))
        if index not in ignored
        and text != expected
        and _text_key(text, language) != _text_key(expected, language)
    ]
