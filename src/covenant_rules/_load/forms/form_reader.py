"""Read a filled Excel form into the cells of a report. Rows are found by hidden ids, so nothing is guessed or dropped.

Each row is compared with the *expected* row, which would be printed now. Points must agree; another title or target
gets a warning. A difference is damage on a current form; on an outdated one it is a change, which refuses the form.
An expected row is `extra` if the covenant does not ask for it, and it is only laid out because the form has its key.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from typing import NamedTuple

from attrs import define, field

from covenant_rules._common.diagnostics import (
    LONGEST_LIST,
    Diagnostic,
    ReportError,
    Sheet,
    Span,
    diagnostic,
    truncated_list,
)
from covenant_rules._common.language import Language, Text, number_text, say, word
from covenant_rules._common.names import name_key
from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.bloc import Bloc, fill
from covenant_rules._engine.compiled.posts import surplus_of
from covenant_rules._engine.compiled.roster import roster_of
from covenant_rules._engine.formula.quantity import declared_title
from covenant_rules._engine.formula.units_of_measure import title_scale
from covenant_rules._load.forms import form_v1
from covenant_rules._load.forms.filled_forms import (
    KEY,
    NUMBER,
    OUTSIDE_INPUT_CELLS,
    POINTS,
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
from covenant_rules._load.forms.row_pairs import Outline, pair_rows
from covenant_rules._load.reports.form_layout import (
    COLUMNS,
    HOW_SCORED_COLUMN,
    PRINTED_COLUMN_COUNT,
    REMARK_KEY_PREFIX,
    SELF_SCORE_COLUMN,
    Kind,
    Row,
    has_made_up_number,
    lay_out_pages,
    task_sums,
    without_hints,
)
from covenant_rules._load.reports.post_rows import OtherPosts
from covenant_rules._load.tabular.cells import Cell
from covenant_rules._load.tabular.grid import Box, Grid
from covenant_rules._load.tabular.rows import skipped_rows_warning
from covenant_rules._load.tabular.vocabulary import Vocabulary

REWORDED = "W621"
OTHER_TARGET = "W279"
OTHER_EDITION = "E907"
ROW_REMOVED = "E910"
PRINTED_TEXT_CHANGED = "E914"
PAGE_REMOVED = "E916"
ROW_OF_ANOTHER_FORM = "E926"

ExpectedRows = Mapping[Key, tuple[str, Row]]  # each row after the name of its page


class _Difference(NamedTuple):
    """A place where a form is not as expected: as an error of a current form, and in words for an outdated one."""

    damage: Diagnostic
    change: Text


class _HeadingChange(NamedTuple):
    """A heading above a row of an outdated form that has another title today."""

    key: str
    new_key: str  # under which the row is read
    heading: str  # its key on the form
    new_title: str


def read_form(grids: Sequence[Grid], bloc: Bloc, problems: list[Diagnostic]) -> list[Cell]:
    """Return the cells of a filled form; what is wrong inside it is added to *problems*.

    Raises:
        ReportError: it has lost its passport, or is of another version, covenant or edition.
    """
    form = open_form(grids, bloc)
    reader = _Reader(form, _expected_rows(form), form.passport.language)
    if form.is_current:
        # The covenant has not changed, so any difference from the expected rows was made on the form, and is an error.
        differences = reader.read()
        problems += [*form.problems, *(difference.damage for difference in differences)]
        return form.cells

    # An outdated form is still accepted if none of the covenant's changes concerns it.
    changes = reader.follow_edits()
    changes += [difference.change for difference in reader.read()]
    # A form for several units shows the same change once for each.
    changes = list(dict.fromkeys(changes))
    passport = form.passport
    if passport.edition != bloc.covenant.edition:
        changes.insert(0, word("papers.edition").filled(passport.edition, bloc.covenant.edition))
    if changes:
        listed = truncated_list(changes, "; ", word("papers.more"), LONGEST_LIST)
        # The help says how to make new forms that start from these answers.
        remedy = word("papers.prefill_stage").filled(passport.stage, passport.stage)
        raise ReportError(
            diagnostic(OTHER_EDITION, form.start, differences=listed, own_help=remedy)
        )
    problems += form.problems
    return form.cells


def _expected_rows(form: FilledForm) -> ExpectedRows:
    """Return the rows that would be printed now for the units of *form*, with one for each key that it asks for.

    The returned form is compared with these. Each comes with the name of its page, under its unit and key.
    """
    passport = form.passport
    reporters = Vocabulary.of(form.bloc).reporters
    asked_keys: dict[str, list[str]] = {}
    for unit, key in form.rows:
        # A unit that has left gets no expected rows, so that its rows show up as unknown.
        if unit in reporters:
            asked_keys.setdefault(unit, [])
            if not key.startswith(REMARK_KEY_PREFIX):
                asked_keys[unit].append(key)
    units = list(asked_keys)
    pages = lay_out_pages(
        form.bloc,
        units,
        passport.language,
        asked_keys,
        passport.stage,
        with_all_posts=_units_with_rows_of_other_posts(form),
    )
    rows = {(row.unit, row.key): (page.name, row) for page in pages for row in page.rows}
    if passport.version == VERSION:
        return rows
    # A form of version 1 was worded otherwise, and keeps in its hidden sheet what it printed.
    return form_v1.printed_rows(form.passport_sheet, rows, same_covenant=form.is_current)


def _units_with_rows_of_other_posts(form: FilledForm) -> set[str]:
    """Return the people whose pages have the rows of all posts, as forms did up to 0.24.0.

    The last page does not tell, since it has a row for whatever a prefilled report says.
    """
    if not form.bloc.covenant.posts:
        return set()
    reporters = Vocabulary.of(form.bloc).reporters
    units = set()
    on_last_page = set()
    for unit, key in form.rows:
        if key == f"{REMARK_KEY_PREFIX}unit:":  # the first row there
            on_last_page.add(unit)
        if unit in on_last_page or unit in units or unit not in reporters:
            continue
        other_posts = _other_posts(form.bloc, unit)
        is_heading = key.startswith(REMARK_KEY_PREFIX)
        if other_posts.have_part(key[1:]) if is_heading else other_posts.have_key(key):
            units.add(unit)
    return units


def _other_posts(bloc: Bloc, unit: str) -> OtherPosts:
    registration = Vocabulary.of(bloc).reporters[unit]
    return OtherPosts(fill(bloc.covenant, registration), registration.posts)


def _new_ids(
    form: FilledForm, expected: Mapping[Key, Row], outlines: Mapping[str, tuple[Outline, Outline]]
) -> dict[Key, Key]:
    """Return today's id for each question of an outdated form whose id has changed.

    A rule that is typed anew in the covenant's workbook gives its questions new ids, which another
    criterion may just have given up. *outlines* has the form's outline and today's, by unit.
    """
    has_same_order = [key for key in form.rows if key in expected] == list(expected)
    # Older records took the hidden ids as they were, and so does their replay. Nor is there anything to follow if the
    # form has all of today's ids in today's order.
    if undone("renumbering-is-followed") or has_same_order:
        return {}
    # Pair the rows by their titles, and keep those questions whose partner has another id.
    new_ids = {}
    for unit, (old, new) in outlines.items():
        for key, new_key in pair_rows(old, new, under_any_heading=True).items():
            if (
                key != new_key
                and not key.startswith(REMARK_KEY_PREFIX)
                and (unit, new_key) in expected
            ):
                new_ids[unit, key] = (unit, new_key)
    # Two rows must not end up with one id. So a move to the id of a row that stays is cancelled. The cancelled row then
    # stays too and may block a third, so this repeats until nothing collides.
    while True:
        staying = form.rows.keys() - new_ids.keys()
        if staying.isdisjoint(new_ids.values()):
            return new_ids
        new_ids = {old_id: new_id for old_id, new_id in new_ids.items() if new_id not in staying}


@define
class _Reader:
    """Reads the rows of one form, and adds its cells and problems to *form*.

    *reworded* collects each cell that only has other words, with today's; they get one warning together.
    """

    form: FilledForm
    expected: ExpectedRows
    language: Language
    reworded: list[tuple[Box, str]] = field(factory=list)

    def follow_edits(self) -> list[Text]:
        """Re-key `form.rows` with today's ids, so that each answer on an outdated form stays with its question.

        Return a description of each changed heading that would still put answers in the wrong place. Any such change
        refuses the form.
        """
        form = self.form
        # An `extra` row is not asked for today, so no old row may move to it.
        expected = {key: row for key, (_, row) in self.expected.items() if not row.extra}
        old = Outline.by_unit(form.rows, self.language)
        new = Outline.by_unit(expected, self.language)
        outlines = {unit: (old[unit], new[unit]) for unit in new}
        new_ids = _new_ids(form, expected, outlines)
        old_ids_are_still_used = new_ids.keys() <= expected.keys()
        if old_ids_are_still_used:  # so the form could also be read by its ids, with other results
            self._warn_of_moved_answers(new_ids)
        form.rows = {new_ids.get(key, key): row for key, row in form.rows.items()}
        changes: list[Text] = []
        # Older records did not compare headings, so their replay leaves this check out.
        if not undone("answers-keep-their-heading"):
            for unit in new:
                changes += self._compare_headings(unit, old[unit], new[unit], new_ids)
        return changes

    def _warn_of_moved_answers(self, new_ids: Mapping[Key, Key]) -> None:
        """Warn once, at the first of them, if any rows that get *new_ids* have been answered."""
        form = self.form
        answered = [key for key in new_ids if form.rows[key].text(VALUE)]
        if answered:
            first = answered[0]
            box = form.rows[first][KEY]
            _, new_key = new_ids[first]
            form.add_problem(REWORDED, box, count=len(answered), text=box.text, now=new_key)

    def _compare_headings(
        self, unit: str, old: Outline, new: Outline, new_ids: Mapping[Key, Key]
    ) -> Iterator[Text]:
        """Yield each heading that would get the answers of another, and note those that are only reworded.

        If "Schools" and "Clinics" swap places and each has a row "New buildings", the ids alone would give
        the answer for schools to the clinics.
        """
        changes = _heading_changes(unit, old, new, new_ids)
        if not changes:
            return
        partners = pair_rows(old, new)  # today's key of each row, going by titles
        reworded = {}
        for key, new_key, heading, new_title in changes:
            heading_row = self.form.rows[unit, heading]
            # Today's row can get its answer by the hidden id or by the titles. Where both give the same, no harm is
            # done.
            answer_by_id = self._answer(unit, new_key)
            answer_by_title = self._answer(unit, partners.get(key, new_key))
            if answer_by_id != answer_by_title:
                # The figures would count under the wrong heading.
                column = word("papers.head_title")
                yield word("papers.changed").filled(
                    row_name(heading_row.texts), column, old.title(heading), new_title
                )
            elif heading not in partners or key not in partners:  # the old words are gone
                reworded[heading] = (heading_row["title"], new_title)
        self.reworded += reworded.values()

    def _answer(self, unit: str, key: str) -> list[str]:
        """Return what was filled in on a row, without the sums that units put beside headings."""
        filled = self.form.rows.get((unit, key))
        _, row = self.expected.get((unit, key), ("", None))
        if filled is None or row is None or row.kind is Kind.SECTION:
            return []
        return [text for text in filled.texts[PRINTED_COLUMN_COUNT:] if text]

    def read(self) -> list[_Difference]:
        """Take what was filled in, add the warnings, and return where the form is not as expected."""
        differences = list(self._read_rows())
        if self.reworded:
            # One warning counts all reworded cells, and shows the first.
            box, new_text = self.reworded[0]
            count = len(self.reworded)
            self.form.add_problem(REWORDED, box, count=count, text=box.text, now=new_text)
        if self.form.skipped:
            self.form.problems.append(skipped_rows_warning(self.form.skipped))
        return differences

    @cached_property
    def _expected_titles(self) -> set[str]:
        return {_text_key(row.title, self.language) for _, row in self.expected.values()}

    def _read_rows(self) -> Iterator[_Difference]:
        """Take the answer or self-score of each row, and yield how it differs; then yield the missing rows."""
        form = self.form
        vocabulary = Vocabulary.of(form.bloc)
        worksheets: dict[str, Sheet | None] = {}  # of each page that the form still has
        for (unit, key), filled in form.rows.items():
            page, row = self.expected.get((unit, key), ("", None))
            is_registered = unit in vocabulary.reporters
            # First the rows that today's covenant does not have. One that asked for nothing can be passed over.
            if (
                row is None
                and is_registered
                and key.startswith(REMARK_KEY_PREFIX)
                and filled.is_blank(VALUE)
            ):
                continue  # a remark or heading that is no longer printed
            if row is None or _is_no_longer_asked(row, filled, vocabulary):
                yield _unknown_row(unit, key, filled, is_registered=is_registered)
                continue
            worksheets[page] = filled.grid.sheet
            yield from self._compare_texts(row, filled)
            # Only an edit of the covenant can have put another penalty in the place of the waived one.
            if row.kind is Kind.WAIVER and not form.is_current:
                self._check_waiver(row, filled)
            if row.is_asked:
                form.take_answer(unit, key, filled)
            elif row.kind is Kind.CRITERION:
                form.take_self_score(unit, key.removeprefix(REMARK_KEY_PREFIX), filled)
        # A page with damaged columns was not read at all, so each of its rows would seem to be missing.
        if not form.has_unread_page:
            yield from self._missing_rows(worksheets)

    def _check_waiver(self, row: Row, filled: FilledRow) -> None:
        """Note as reworded a filled waiver whose line now counts something else.

        Its key, such as `waiver:1.1/2`, names the line only by its position. The column on scoring says what it counts.
        """
        counted = filled[COLUMNS[HOW_SCORED_COLUMN]]
        if filled.text(VALUE) and counted.text and name_key(counted.text) != name_key(row.how):
            self.reworded.append((counted, row.how))

    def _compare_texts(self, row: Row, filled: FilledRow) -> Iterator[_Difference]:
        """Yield a difference for each printed cell of the returned row *filled* that is not as on the expected *row*.

        A title in other words, or another target, does not change what the answer means, and only gets a warning.
        """
        texts = filled.texts
        is_renumbered = filled.text(KEY) != row.key  # by `follow_edits`
        # A row that has moved is known to print another number, so that is not compared. Unanswered, it does not matter
        # at all.
        if is_renumbered:
            if filled.is_blank(VALUE):
                return
            texts = (row.number, *texts[1:])
        for index in _changed_columns(row, texts, self.language):
            box = filled[COLUMNS[index]]
            expected = row.texts[index]
            if index == TITLE and self._has_declared_title(row, box.text):
                continue
            if index == POINTS and self._are_points_of_all_posts(row, box.text):
                continue
            if index == TITLE and self._is_rewording(row, box.text):
                self.reworded.append((box, expected))
            elif index == TARGET:
                self._warn_of_other_target(row, box, row_name(texts))
            else:
                column = word(f"papers.head_{COLUMNS[index]}")
                change = word("papers.changed").filled(row_name(texts), column, box.text, expected)
                # Where nothing was printed, somebody has typed into a cell that is not for input.
                code = PRINTED_TEXT_CHANGED if expected else OUTSIDE_INPUT_CELLS
                damage = diagnostic(code, box.span, text=box.text[:40], was=expected[:80])
                yield _Difference(damage, change)

    def _warn_of_other_target(self, row: Row, box: Box, name: str) -> None:
        """Warn that *box* shows another target than *row*, which is no error: a target is shown, not asked for.

        Another scale of its figure shows in the title. Even for the same covenant, another release may have
        printed other targets.
        """
        roster = roster_of(self.form.bloc)
        if row.unit in roster.successors and row.unit not in roster.registrations:
            return  # a merged unit's form has its own targets, not its successor's
        if not row.target and box.text.partition(" ")[0] == "0":
            return  # up to 0.27.0, forms showed the 0 at which steps begin, which never was a target
        self.form.add_problem(
            OTHER_TARGET, box, row=name, old=box.text or "—", new=row.target or "—"
        )

    def _are_points_of_all_posts(self, row: Row, text: str) -> bool:
        """Say whether *text* adds up all posts of the content on *row*, as earlier forms did for bare criteria."""
        covenant = self.form.bloc.covenant
        content, *others = covenant.contents
        if others or row.number != content.id:
            return False
        return text == number_text(content.points + surplus_of(content), self.language)

    def _has_declared_title(self, row: Row, title: str) -> bool:
        """Say whether *title* is what *row* printed before a rule gave its figure a title."""
        measure = self.form.bloc.covenant.measures.get(row.key.partition("@")[0])
        if measure is None:
            return False
        language = self.language
        declared = declared_title(measure).in_(language)
        former = row.title.replace(measure.title.in_(language), declared, 1)
        return _text_key(title, language) == _text_key(former, language)

    def _is_rewording(self, row: Row, title: str) -> bool:
        """Say whether the *title* on the form can be other words for the expected *row*.

        "Thu (tỷ đồng)", revenue in billions, cannot stand for "Thu (triệu đồng)", in millions.
        """
        vocabulary = Vocabulary.of(self.form.bloc)
        if row.kind is Kind.UNIT:  # the row with the unit's name
            # Any spelling of the same unit's name will do.
            if vocabulary.unit(title) == row.unit:
                return True
            # Since the form was made, the unit may have given up a name that is now nobody's.
            return not self.form.is_current and not vocabulary.units(title)
        # The title of another row shows that rows were sorted without their hidden ids.
        if not title or _text_key(title, self.language) in self._expected_titles:
            return False
        # Other words are harmless as long as the figure is still counted in the same unit and scale.
        title = without_hints(title, self.language)
        expected = without_hints(row.title, self.language)
        same_unit = vocabulary.unit_of_measure(title) == vocabulary.unit_of_measure(expected)
        return same_unit and title_scale(title) == title_scale(expected)

    def _missing_rows(self, worksheets: Mapping[str, Sheet | None]) -> Iterator[_Difference]:
        """Yield a difference for each expected figure whose row the form lacks; a whole missing page counts only once.

        *worksheets* has the pages that the form still has, by name. Rows of the last page are never required: it holds
        the special rows, and figures that the forms of earlier releases did not ask for. The unit's result names those
        as missing.
        """
        form = self.form
        # These figures are added up from the sheet of tasks, so they need no row.
        sums = task_sums(form.bloc.covenant)
        last_page = say("papers.others", self.language)
        missing = [
            (page, row)
            for key, (page, row) in self.expected.items()
            if key not in form.rows
            and row.kind is Kind.MEASURE
            and row.key not in sums
            and page != last_page
            and not _other_posts(form.bloc, row.unit).have_key(row.key)
            # The form may have gone out while the link still gave this figure at every stage.
            and row.key not in form.bloc.links.figures.get(row.unit, ())
        ]
        # Each gap is worded in two ways. On a current form, the unit has deleted it; on an outdated one, the covenant
        # has added it since.
        for page in dict.fromkeys(page for page, _ in missing if page not in worksheets):
            damage = diagnostic(PAGE_REMOVED, form.passport_sheet.span(1, 1), sheet=page)
            yield _Difference(damage, word("papers.added").filled(page))
        for page, row in missing:
            if page in worksheets:
                name = row_name(row.texts)
                span = Span(form.passport_sheet.file, 1, 1, sheet=worksheets[page])
                damage = diagnostic(ROW_REMOVED, span, row=name, sheet=page)
                yield _Difference(damage, word("papers.added").filled(name))


def _heading_changes(
    unit: str, old: Outline, new: Outline, new_ids: Mapping[Key, Key]
) -> list[_HeadingChange]:
    """Return, for each row of the form, the headings above it whose titles differ from those above today's row."""
    changes = []
    for key in old.texts:
        _, new_key = new_ids.get((unit, key), (unit, key))
        for heading, new_heading in zip(old.headings(key), new.headings(new_key), strict=False):
            new_title = new.title(new_heading)
            if name_key(old.title(heading)) != name_key(new_title):
                changes.append(_HeadingChange(key, new_key, heading, new_title))
    return changes


def _is_no_longer_asked(row: Row, filled: FilledRow, vocabulary: Vocabulary) -> bool:
    """Say whether the returned row asks for something that has since been taken out of the covenant.

    Such a row is `extra`, and its key means nothing today. But a row whose title is just its key was already unknown
    when the form was prefilled, so nothing has changed for it.
    """
    return row.extra and not vocabulary.candidate_keys(row.key) and filled.texts[TITLE] != row.key


def _unknown_row(unit: str, key: str, filled: FilledRow, *, is_registered: bool) -> _Difference:
    """Return the difference for a row that is not expected: its question was removed, or its unit has left."""
    if is_registered:
        change = word("papers.removed").filled(row_name(filled.texts))
    else:
        change = word("papers.gone").filled(unit)
    damage = diagnostic(ROW_OF_ANOTHER_FORM, filled[VALUE].span, key=f"{unit} {key}"[:80])
    return _Difference(damage, change)


def _text_key(text: str, language: Language) -> str:
    return name_key(without_hints(text, language))


def _changed_columns(row: Row, texts: Sequence[str], language: Language) -> list[int]:
    """Return the positions at which *texts* differ from those of the expected *row*, by more than spelling."""
    if texts == row.texts:
        return []
    # A later release may word the scoring otherwise, and units add up their self-scores beside the headings.
    ignored = {HOW_SCORED_COLUMN, SELF_SCORE_COLUMN}
    if row.extra or row.kind in (Kind.SECTION, Kind.REMARK):  # any words will do on these
        ignored.update(range(PRINTED_COLUMN_COUNT))
    # Only earlier forms print a number that `import` made up, such as `muc-1`.
    if has_made_up_number(row) and not texts[NUMBER]:
        ignored.add(NUMBER)
    if row.is_asked:  # the cells to fill in
        ignored.update(range(PRINTED_COLUMN_COUNT, len(COLUMNS)))
    return [
        index
        for index, (text, expected) in enumerate(zip(texts, row.texts, strict=True))
        if index not in ignored
        and text != expected
        and _text_key(text, language) != _text_key(expected, language)
    ]
