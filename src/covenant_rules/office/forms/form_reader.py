"""A filled form as cells of a report: found by its hidden ids, nothing guessed, nothing dropped.

Every row is held against the row that would be printed now. Points must agree; another title or target gets a warning.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property

from attrs import define, field

from covenant_rules.compiled.bloc import Bloc
from covenant_rules.compiled.roster import roster_of
from covenant_rules.files.reports.form_layout import (
    COLUMNS,
    HOW_SCORED_COLUMN,
    PRINTED_COLUMN_COUNT,
    SAYS,
    SELF_SCORE_COLUMN,
    Kind,
    Row,
    has_made_up_number,
    lay_out_pages,
    task_sums,
    without_hints,
)
from covenant_rules.files.tabular.cells import Cell
from covenant_rules.files.tabular.grid import Box, Grid
from covenant_rules.files.tabular.rows import skipped_rows_warning
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.formula.units_of_measure import title_scale
from covenant_rules.office.forms import form_v1
from covenant_rules.office.forms.filled_forms import (
    KEY,
    TARGET,
    TITLE,
    VALUE,
    VERSION,
    FilledForm,
    FilledRow,
    Key,
    open_form,
    row_name,
)
from covenant_rules.office.forms.row_pairs import Outline, pair_rows
from covenant_rules.text.diagnostics import (
    LONGEST_LIST,
    Diagnostic,
    ReportError,
    Sheet,
    Span,
    diagnostic,
    truncated_list,
)
from covenant_rules.text.language import Language, Text, say, word
from covenant_rules.text.names import name_key
from covenant_rules.text.semantics import undone

REWORDED = "W621"
OTHER_TARGET = "W279"
OTHER_EDITION = "E907"

Printed = Mapping[Key, tuple[str, Row]]  # each row with the name of its page


def read_form(grids: Sequence[Grid], bloc: Bloc, problems: list[Diagnostic]) -> list[Cell]:
    """Return the cells of a filled form; what is wrong inside it is added to *problems*.

    Raises:
        ReportError: it has lost its passport, or is of another version, covenant or edition.
    """
    form = open_form(grids, bloc)
    printed = _printed_rows(form)
    reader = _Reader(form, printed, form.passport.language)
    changes = []
    if not form.is_current:
        changes = reader.follow_edits()
    differences = reader.read()
    if form.is_current:
        problems += [*form.problems, *(damage for damage, _ in differences)]
        return form.cells
    changes = list(dict.fromkeys([*changes, *(text for _, text in differences)]))
    if form.passport.edition != bloc.covenant.edition:
        changes.insert(
            0, word("papers.edition").filled(form.passport.edition, bloc.covenant.edition)
        )
    if changes:
        named = truncated_list(changes, "; ", word("papers.more"), LONGEST_LIST)
        remedy = word("papers.prefill_stage").filled(form.passport.stage, form.passport.stage)
        raise ReportError(diagnostic(OTHER_EDITION, form.start, differences=named, own_help=remedy))
    problems += form.problems
    return form.cells


def _printed_rows(form: FilledForm) -> Printed:
    """Return the rows that the units of the form should have."""
    passport = form.passport
    known = Vocabulary.of(form.bloc).reporters
    more = defaultdict[str, list[str]](list)
    for unit, key in form.rows:
        if unit in known:
            more[unit] += [] if key.startswith(SAYS) else [key]
    pages = lay_out_pages(form.bloc, list(more), passport.language, more, passport.stage)
    rows = {(row.unit, row.key): (page.name, row) for page in pages for row in page.rows}
    if passport.version == VERSION:
        return rows
    return form_v1.printed_rows(form.hidden, rows, same_covenant=form.is_current)


def _new_ids(
    form: FilledForm, now: Mapping[Key, Row], outlines: Mapping[str, tuple[Outline, Outline]]
) -> dict[Key, Key]:
    """Return the rows that ask for something under another id now; none takes the id of a row that stays.

    A rule that is typed anew in the covenant's workbook gives its questions new ids, which another
    criterion may just have given up.
    """
    if undone("renumbering-is-followed") or [key for key in form.rows if key in now] == list(now):
        return {}
    new_ids = {}
    for unit, (old, new) in outlines.items():
        for key, partner in pair_rows(old, new, under_any_heading=True).items():
            if key != partner and not key.startswith(SAYS) and (unit, partner) in now:
                new_ids[unit, key] = (unit, partner)
    while True:
        staying = form.rows.keys() - new_ids.keys()
        if staying.isdisjoint(new_ids.values()):
            return new_ids
        new_ids = {key: partner for key, partner in new_ids.items() if partner not in staying}


@define
class _Reader:
    """Reads the rows of one form, knowing what would be printed on them now."""

    form: FilledForm
    printed: Printed
    language: Language
    reworded: list[tuple[Box, str]] = field(factory=list)

    def follow_edits(self) -> list[Text]:
        """Give the rows of an outdated form today's ids, and return the changes of headings that refuse it."""
        form = self.form
        now = {key: row for key, (_, row) in self.printed.items() if not row.extra}
        old = Outline.by_unit(form.rows, self.language)
        new = Outline.by_unit(now, self.language)
        outlines = {unit: (old[unit], new[unit]) for unit in new}
        new_ids = _new_ids(form, now, outlines)
        answered = [key for key in new_ids if form.rows[key].text(VALUE)]
        if answered and new_ids.keys() <= now.keys():
            # Such a form could also be read by its ids, with other results.
            box = form.rows[answered[0]][KEY]
            _, new_id = new_ids[answered[0]]
            form.add_problem(REWORDED, box, count=len(answered), text=box.text, now=new_id)
        form.rows = {new_ids.get(key, key): row for key, row in form.rows.items()}
        changes: list[Text] = []
        if not undone("answers-keep-their-heading"):
            for unit in new:
                changes += self._compare_headings(unit, old[unit], new[unit], new_ids)
        return changes

    def _compare_headings(
        self, unit: str, old: Outline, new: Outline, new_ids: Mapping[Key, Key]
    ) -> Iterator[Text]:
        """Yield each heading that would get the answers of another, and note those that are only reworded."""
        changed = []
        for key in old.texts:
            _, read_as = new_ids.get((unit, key), (unit, key))
            for heading, present in zip(old.headings(key), new.headings(read_as), strict=False):
                if name_key(old.title(heading)) != name_key(new.title(present)):
                    changed.append((key, read_as, heading, new.title(present)))
        if not changed:
            return
        partners = pair_rows(old, new)
        reworded = {}
        for key, read_as, heading, title in changed:
            row = self.form.rows[unit, heading]
            if self._answer(unit, read_as) != self._answer(unit, partners.get(key, read_as)):
                head = word("papers.head_title")
                yield word("papers.changed").filled(
                    row_name(row.texts), head, old.title(heading), title
                )
            elif heading not in partners or key not in partners:
                reworded[heading] = (row["title"], title)
        self.reworded += reworded.values()

    def _answer(self, unit: str, key: str) -> list[str]:
        """Return what was filled in on a row, without the sums that units put beside headings."""
        filled = self.form.rows.get((unit, key))
        _, row = self.printed.get((unit, key), ("", None))
        if filled is None or row is None or row.kind is Kind.SECTION:
            return []
        return [text for text in filled.texts[PRINTED_COLUMN_COUNT:] if text]

    def read(self) -> list[tuple[Diagnostic, Text]]:
        """Take what was filled in, and return where the form is not what would be printed now.

        Each place comes as damage, and as what it says where the form is of another edition.
        """
        differences = list(self._compare())
        if self.reworded:
            box, now = self.reworded[0]
            self.form.add_problem(REWORDED, box, count=len(self.reworded), text=box.text, now=now)
        if self.form.skipped:
            self.form.problems.append(skipped_rows_warning(self.form.skipped))
        return differences

    @cached_property
    def _titles(self) -> set[str]:
        return {_text_key(row.title, self.language) for _, row in self.printed.values()}

    def _compare(self) -> Iterator[tuple[Diagnostic, Text]]:
        form = self.form
        vocabulary = Vocabulary.of(form.bloc)
        worksheets: dict[str, Sheet | None] = {}
        for (unit, key), filled in form.rows.items():
            page, row = self.printed.get((unit, key), ("", None))
            is_registered = unit in vocabulary.reporters
            if row is None and is_registered and key.startswith(SAYS) and filled.is_blank(VALUE):
                continue  # a remark or heading that is no longer printed
            if row is None or (
                row.extra and not vocabulary.keys(key) and filled.texts[TITLE] != key
            ):
                removed = word("papers.removed").filled(row_name(filled.texts))
                text = removed if is_registered else word("papers.gone").filled(unit)
                yield diagnostic("E926", filled[VALUE].span, key=f"{unit} {key}"[:80]), text
                continue
            worksheets[page] = filled.grid.sheet
            yield from self._compare_texts(row, filled)
            if row.kind is Kind.WAIVER and not form.is_current:
                self._check_waiver(row, filled)
            if row.is_asked:
                form.take_answer(unit, key, filled)
            elif row.kind is Kind.CRITERION:
                form.take_self_score(unit, key.removeprefix(SAYS), filled)
        if not form.broken:
            yield from self._missing_rows(worksheets)

    def _check_waiver(self, row: Row, filled: FilledRow) -> None:
        """Note a waiver whose line now counts something else: lines are known by their place."""
        counted = filled[COLUMNS[HOW_SCORED_COLUMN]]
        if filled.text(VALUE) and counted.text and name_key(counted.text) != name_key(row.how):
            self.reworded.append((counted, row.how))

    def _compare_texts(self, row: Row, filled: FilledRow) -> Iterator[tuple[Diagnostic, Text]]:
        texts = filled.texts
        if filled.text(KEY) != row.key:  # it has followed its question to a new number
            if filled.is_blank(VALUE):
                return
            texts = (row.number, *texts[1:])
        for index in _changed(row, texts, self.language):
            box = filled[COLUMNS[index]]
            expected = row.texts[index]
            if index == TITLE and self._is_rewording(row, box.text):
                self.reworded.append((box, expected))
                continue
            # A target is shown, not asked for. Another scale of its figure shows in the title.
            # Even for the same covenant, another release may have printed other targets.
            if index == TARGET:
                roster = roster_of(self.form.bloc)
                if row.unit in roster.successors and row.unit not in roster.registrations:
                    continue  # a merged unit's form has its own targets, not its successor's
                self.form.add_problem(
                    OTHER_TARGET, box, row=row_name(texts), old=box.text or "—", new=expected or "—"
                )
                continue
            head = word(f"papers.head_{COLUMNS[index]}")
            text = word("papers.changed").filled(row_name(texts), head, box.text, expected)
            code = "E914" if expected else "E913"
            yield diagnostic(code, box.span, text=box.text[:40], was=expected[:80]), text

    def _is_rewording(self, row: Row, title: str) -> bool:
        """Say whether *title* can be other words for the same row.

        The title of another row shows that rows were sorted without their hidden ids.
        """
        vocabulary = Vocabulary.of(self.form.bloc)
        if row.kind is Kind.UNIT:
            was_renamed = not self.form.is_current
            return vocabulary.unit(title) == row.unit or (
                was_renamed and not vocabulary.units(title)
            )
        if not title or _text_key(title, self.language) in self._titles:
            return False
        title = without_hints(title, self.language)
        expected = without_hints(row.title, self.language)
        same_unit = vocabulary.unit_of_measure(title) == vocabulary.unit_of_measure(expected)
        return same_unit and title_scale(title) == title_scale(expected)

    def _missing_rows(
        self, worksheets: Mapping[str, Sheet | None]
    ) -> Iterator[tuple[Diagnostic, Text]]:
        """Yield the figures whose rows are gone.

        Any row of the last page may be absent: it holds the seldom cases, and the figures that the forms of earlier
        releases did not ask for. The unit's result names those as missing.
        """
        sums = task_sums(self.form.bloc.covenant)
        last_page = say("papers.others", self.language)
        gone = [
            (page, row)
            for key, (page, row) in self.printed.items()
            if key not in self.form.rows
            and row.kind is Kind.MEASURE
            and row.key not in sums
            and page != last_page
            # The form may have gone out while the link still gave this figure at every stage.
            and row.key not in self.form.bloc.links.figures.get(row.unit, ())
        ]
        for page in dict.fromkeys(page for page, _ in gone if page not in worksheets):
            yield (
                diagnostic("E916", self.form.hidden.span(1, 1), sheet=page),
                word("papers.added").filled(page),
            )
        for page, row in gone:
            if page in worksheets:
                name = row_name(row.texts)
                span = Span(self.form.hidden.file, 1, 1, sheet=worksheets[page])
                yield (
                    diagnostic("E910", span, row=name, sheet=page),
                    word("papers.added").filled(name),
                )


def _text_key(text: str, language: Language) -> str:
    return name_key(without_hints(text, language))


def _changed(row: Row, texts: Sequence[str], language: Language) -> list[int]:
    """Return the numbers of the columns in which *texts* are not what is printed on *row*.

    How it is scored is told in words that may be other ones tomorrow: what they say has an id of its own.
    """
    if texts == row.texts:
        return []
    ignored = {
        HOW_SCORED_COLUMN,
        SELF_SCORE_COLUMN,
    }  # units add up their self-scores beside the headings
    if row.extra or row.kind in (Kind.SECTION, Kind.REMARK):
        ignored.update(range(PRINTED_COLUMN_COUNT))
    if has_made_up_number(row) and not texts[0]:  # earlier forms print it
        ignored.add(0)
    if row.is_asked:
        ignored.update(range(PRINTED_COLUMN_COUNT, len(COLUMNS)))
    return [
        index
        for index, (text, expected) in enumerate(zip(texts, row.texts, strict=True))
        if index not in ignored
        and text != expected
        and _text_key(text, language) != _text_key(expected, language)
    ]
