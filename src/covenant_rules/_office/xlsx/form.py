"""The form that units fill in: one workbook, a sheet for each content, every row with its hidden id.

A sheet prints a `Page` of `Row`s, and the last holds the special rows, such as exemptions. A row is *asked* if it takes
a value. The first columns are printed; the result, the evidence, the self-score and the note are filled in.
Two hidden columns hold the row's unit and its *key*, which is what a report has as its `measure`. The key of a row
that asks for nothing begins with `REMARK_KEY_PREFIX`.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from fractions import Fraction
from itertools import filterfalse

from attrs import define, evolve
lazy from xlsxwriter.worksheet import Worksheet

from covenant_rules._common.diagnostics import column_letters
from covenant_rules._common.language import Language, say
from covenant_rules._common.stages import corrected_stages, is_six_months, stage_name
from covenant_rules._engine.compiled.bloc import Bloc, fill
from covenant_rules._engine.formula.quantity import STATED_POINTS, Unit, unambiguous_text
from covenant_rules._engine.scoring.report_checks import choose_stage
from covenant_rules._load.forms.filled_forms import (
    ALL_COLUMNS,
    COLUMN_NAME_PREFIX,
    EVIDENCE,
    KEY,
    NOTE,
    OWNER,
    PASSPORT,
    PREFILLED,
    VALUE,
    Passport,
    split_note_and_evidence,
)
from covenant_rules._load.office import BLANK_OFFICE, Body
from covenant_rules._load.reports.form_layout import (
    CHOICES,
    COLUMNS,
    HOW_SCORED_COLUMN,
    NO,
    PRINTED_COLUMN_COUNT,
    REMARK_KEY_PREFIX,
    SELF_SCORE_COLUMN,
    Kind,
    Page,
    Row,
    RuleColumn,
    answers_by_key,
    choice_word,
    has_made_up_number,
    kind_of_key,
    lay_out_pages,
    reporting_unit_name,
    require_reporting_unit,
    special_keys_of_periods,
    task_sums,
    with_rule,
)
from covenant_rules._load.reports.post_rows import OtherPosts
from covenant_rules._load.tabular.cells import DEFAULT_STAGE, SELF_SCORE
from covenant_rules._load.tabular.vocabulary import Vocabulary
from covenant_rules._office.narrative.letterhead import body_of
from covenant_rules._office.xlsx.form_tasks import write_task_sheet
from covenant_rules._office.xlsx.form_validation import Validations
from covenant_rules._office.xlsx.table import split_over_rows
from covenant_rules._office.xlsx.writer import (
    Book,
    as_number,
    clean_text,
    fit_row,
    fits_one_row,
    set_up_page,
)

WIDTHS = (7, 40, 8, 11, 46, 13, 24, 9, 24)
HEAD_ROW = 5
ROOM_TO_SIGN = 8  # rows
SHORT_DIGEST = slice(7, 19)  # the first twelve digits after `sha256:`
VALUE_COLUMN = ALL_COLUMNS.index(VALUE)
EVIDENCE_COLUMN = ALL_COLUMNS.index(EVIDENCE)
NOTE_COLUMN = ALL_COLUMNS.index(NOTE)
OWNER_COLUMN = ALL_COLUMNS.index(OWNER)
KEY_COLUMN = ALL_COLUMNS.index(KEY)

# The style of each column, by the kind of a row that asks for nothing.
_STYLES: Mapping[Kind, Sequence[str]] = {
    Kind.UNIT: ("unit",) * len(COLUMNS),
    Kind.CONTENT: ("band_center", "band", "band_center", *("band",) * 6),
    Kind.CRITERION: ("strong_center", "strong", *("strong_center",) * 2, *("text",) * 5),
    Kind.SECTION: ("strong_center", *("strong",) * 8),
    Kind.REMARK: ("center", "aside", *("text",) * 7),
}
_ASKED_STYLES = ("center", "aside", "center", "center", "text")  # of the printed columns

Answer = tuple[Fraction | str | None, str]  # a value and its note


def form(
    bloc: Bloc,
    *,
    unit: str | None = None,
    stage: str = DEFAULT_STAGE,
    language: Language = "vi",
    prefill: str | None = None,
) -> bytes:
    """Return the form for one unit, or for all units of the bloc, as an xlsx workbook.

    Args:
        bloc: the covenant with its registrations.
        unit: the unit that fills it in; None for a workbook with every unit.
        stage: the stage of which it will be the report.
        language: in which it speaks.
        prefill: a stage whose reports are filled in beforehand, such as `self` for an appraisal.

    Raises:
        ReportError: no such unit is registered, or no report has the stage to fill in.
    """
    return next(build_forms(bloc, [unit], stage, language, prefill))


def build_forms(
    bloc: Bloc, owners: Iterable[str | None], stage: str, language: Language, prefill: str | None
) -> Iterator[bytes]:
    """Yield one Excel form for each of *owners*: a unit's id, or None for one workbook with all units.

    The arguments are those of `form`. Making the forms together saves time, since a rule that they share is worded
    once.
    """
    rules = RuleColumn(bloc, language)
    title = clean_text(bloc.covenant.title.in_(language))
    for owner in owners:
        units = (
            list(Vocabulary.of(bloc).reporters)
            if owner is None
            else [require_reporting_unit(bloc, owner)]
        )
        # With *prefill*, the form starts from what was reported at that stage.
        reports = {} if prefill is None else bloc.at(choose_stage(bloc, prefill))
        prefilled = {unit: answers_by_key(reports[unit], bloc) for unit in units if unit in reports}
        writer = _Writer(
            bloc,
            units,
            stage,
            language,
            prefilled,
            title,
            Book(title),
            rules,
            Validations(language),
        )
        yield writer.write_workbook()


@define
class _Writer:
    """Writes one form for *units*. *prefilled* has the answers to show, by unit and key."""

    bloc: Bloc
    units: Sequence[str]
    stage: str
    language: Language
    prefilled: Mapping[str, Mapping[str, Answer]]
    title: str
    book: Book
    rules: RuleColumn
    validations: Validations

    def write_workbook(self) -> bytes:
        """Write all sheets, and return the file."""
        self.book.taken_names.add(PASSPORT)  # so that no page gets that name
        pages = lay_out_pages(self.bloc, self.units, self.language, self.extra_keys(), self.stage)
        for page in map(self.rules.add_to, pages):  # adds the words on how each row is scored
            rows = _with_long_rules_continued(self.without_task_sums(page.rows))
            self.write_page(evolve(page, rows=tuple(rows)))
        if self.bloc.covenant.tasks:
            write_task_sheet(self.book, self.bloc, self.units, self.language)
        self.write_passport()
        self.book.workbook.worksheets()[0].activate()
        return self.book.to_bytes()

    def extra_keys(self) -> dict[str, tuple[str, ...]]:
        """Return, by unit, further keys that need a row: special rows for one period, and all that is prefilled."""
        registrations = Vocabulary.of(self.bloc).reporters
        keys = {}
        for unit in self.units:
            unit_covenant = fill(self.bloc.covenant, registrations[unit])  # with its slots filled
            other_posts = OtherPosts(unit_covenant, registrations[unit].posts)
            period_keys = filterfalse(other_posts.have_key, special_keys_of_periods(unit_covenant))
            keys[unit] = tuple(dict.fromkeys([*period_keys, *self.prefilled.get(unit, ())]))
        return keys

    def without_task_sums(self, rows: Sequence[Row]) -> Iterator[Row]:
        """Yield *rows* without the figures that are summed from the sheet of tasks, unless they are prefilled.

        Each run of such rows gets one remark that points to that sheet.
        """
        sums = task_sums(self.bloc.covenant)
        pointer = ("", say("files.task_see_sheet", self.language), *[""] * (len(COLUMNS) - 2))
        has_pointer = False
        for row in rows:
            figure = row.key.rpartition(":")[2]  # a remark's key ends with it: `#1.2:work.done`
            is_sum = row.kind in (Kind.MEASURE, Kind.REMARK) and figure in sums
            # `has_pointer` says whether the present run of summed rows has got its remark yet.
            if not is_sum:
                has_pointer = False
                yield row
            elif row.key in self.prefilled.get(row.unit, ()):
                yield row
            elif not has_pointer:
                has_pointer = True
                yield Row(row.unit, f"{REMARK_KEY_PREFIX}tasks:{row.key}", Kind.REMARK, pointer)

    def say(self, key: str, *values: object) -> str:
        return clean_text(say(f"papers.{key}", self.language, *values))

    def write_page(self, page: Page) -> None:
        """Write one sheet, and lock all but its input cells. In print, each unit begins on a new page."""
        sheet = self.book.add_sheet(page.name)
        self.set_up_columns(sheet)
        self.write_titles(sheet, page)
        first = HEAD_ROW + 1
        page_breaks = []
        for row, form_row in enumerate(page.rows, start=first):
            if form_row.kind is Kind.UNIT and row > first:
                page_breaks.append(row)
            self.write_row(sheet, row, form_row)
        end = first + len(page.rows)
        self.write_signatures(sheet, end)
        footer = f"{self.title} · {self.bloc.covenant.digest[SHORT_DIGEST]}"
        set_up_page(sheet, footer=footer, head_row=HEAD_ROW)
        sheet.set_h_pagebreaks(page_breaks)
        # The hidden first row and the hidden columns of ids are not printed.
        sheet.print_area(1, 0, end + ROOM_TO_SIGN, len(COLUMNS) - 1)
        # Excel would flag each printed number such as "1.1" as a number stored as text.
        sheet.ignore_errors({"number_stored_as_text": f"A1:J{end + ROOM_TO_SIGN + 1}"})
        # There is no password, and people may still resize rows and columns.
        sheet.protect("", {"format_columns": True, "format_rows": True})

    def set_up_columns(self, sheet: Worksheet) -> None:
        """Name the columns in a hidden first row, set their widths, and hide those of the unit and the key."""
        for column, name in enumerate(ALL_COLUMNS):
            sheet.write_string(0, column, f"{COLUMN_NAME_PREFIX}{name}", self.book.style("plain"))
        sheet.set_row(0, None, None, {"hidden": True})
        for column, width in enumerate(WIDTHS):
            sheet.set_column(column, column, width)
        sheet.set_column(OWNER_COLUMN, KEY_COLUMN, 12, None, {"hidden": True})

    def write_titles(self, sheet: Worksheet, page: Page) -> None:
        """Write what stands above the table, and its head."""
        subtitle = page.name
        if page.content is not None:
            subtitle = f"{subtitle}: {page.content.title.in_(self.language)}"
        stage = self.say("form_stage", stage_name(self.stage))
        edition = self.say("form_edition", self.bloc.covenant.edition)
        lines = (
            ("title", f"{self.say('form_form')}\n{self.title}"),
            ("subtitle", clean_text(subtitle)),
            ("subtitle", f"{self.addressee()}  ·  {stage}  ·  {edition}"),
            ("hint", self.hint(page)),
        )
        for row, (style, words) in enumerate(lines, start=1):
            self.book.write_merged(sheet, row, WIDTHS, words, style)
            _write_caption_key(sheet, row)
        heads = [self.say(f"head_{column}") for column in COLUMNS]
        for column, words in enumerate(heads):
            sheet.write_string(HEAD_ROW, column, words, self.book.style("head"))
        fit_row(sheet, HEAD_ROW, heads, WIDTHS)
        _write_caption_key(sheet, HEAD_ROW)

    def addressee(self) -> str:
        """Return the words for who fills the form in: the unit's name, or the bloc with its number of units."""
        if len(self.units) != 1:
            return self.say("form_bloc", len(self.units))
        (unit,) = self.units
        registration = Vocabulary.of(self.bloc).reporters[unit]
        return self.say("form_unit", reporting_unit_name(unit, registration, self.language))

    def hint(self, page: Page) -> str:
        """Return the advice on how to fill in a page."""
        usual = self.say("form_hint")
        if is_six_months(self.stage, themed=self.bloc.covenant.themed):
            usual = f"{self.say('form_six_months')} {usual}"
        is_last_page = page.content is None
        if not is_last_page:
            return usual
        # A correction keeps the special rows of the stage before it, so the form says how to withdraw one.
        if earlier := corrected_stages(self.stage, self.bloc.covenant.corrects):
            return f"{self.say('form_withdraws', stage_name(earlier[0]))} {usual}"
        return f"{self.say('form_seldom')} {usual}"

    def write_row(self, sheet: Worksheet, row: int, form_row: Row) -> None:
        """Write one row of the table: its printed texts, its hidden ids, and its cells to fill in."""
        texts = tuple(map(clean_text, form_row.texts))
        if has_made_up_number(form_row):  # such as `muc-1`, which `import` gave to a section
            texts = ("", *texts[1:])
        # A row that asks for a value gets its last columns below, as cells to fill in. Any other row is text
        # throughout.
        printed = texts[:PRINTED_COLUMN_COUNT] if form_row.is_asked else texts
        styles = _ASKED_STYLES if form_row.is_asked else _STYLES[form_row.kind]
        for column, (words, style) in enumerate(zip(printed, styles, strict=True)):
            sheet.write_string(row, column, words, self.book.style(style))
        # By these two hidden cells the row is recognised when the form comes back.
        sheet.write_string(row, OWNER_COLUMN, form_row.unit)
        sheet.write_string(row, KEY_COLUMN, form_row.key)
        input_texts = self.write_inputs(sheet, row, form_row) if form_row.is_asked else ()
        if form_row.kind is Kind.CRITERION:  # its own row takes the unit's self-score
            key = f"{SELF_SCORE}:{form_row.key.removeprefix(REMARK_KEY_PREFIX)}"
            self_score = evolve(form_row, key=key, quantity=STATED_POINTS)
            self.write_value(sheet, row, SELF_SCORE_COLUMN, self_score)
        fit_row(sheet, row, (*texts[:PRINTED_COLUMN_COUNT], *input_texts), WIDTHS)

    def write_inputs(self, sheet: Worksheet, row: int, form_row: Row) -> tuple[str, ...]:
        """Write the cells of result, evidence, self-score and note; return their texts, which set the row's height."""
        value, note_and_evidence = self.write_value(sheet, row, VALUE_COLUMN, form_row)
        note, evidence = split_note_and_evidence(note_and_evidence)
        unlocked = self.book.style("fill_text")
        locked = self.book.style("text")  # only a criterion takes a self-score
        sheet.write_string(row, EVIDENCE_COLUMN, clean_text(evidence), unlocked)
        sheet.write_string(row, SELF_SCORE_COLUMN, "", locked)
        sheet.write_string(row, NOTE_COLUMN, clean_text(note), unlocked)
        return (value if isinstance(value, str) else "", evidence, "", note)

    def write_value(self, sheet: Worksheet, row: int, column: int, form_row: Row) -> Answer:
        """Write the cell of a result or a self-score, with its validation; return its prefilled value and note."""
        value, note = self.prefilled.get(form_row.unit, {}).get(form_row.key, (None, ""))
        is_date = form_row.quantity is not None and form_row.quantity.unit is Unit.DATE
        style = self.book.style("fill_date" if is_date and not isinstance(value, str) else "fill")
        if form_row.quantity is not None and form_row.quantity.unit is Unit.LEVEL:
            # Only in a cell of text does Excel leave a level such as `50%` or `1-2` as it is.
            style = self.book.style("fill", "@")
        if value is None:
            sheet.write_blank(row, column, None, style)
        elif is_date and isinstance(value, Fraction):  # a report holds a date as its ordinal
            sheet.write_datetime(row, column, date.fromordinal(int(value)), style)
        else:
            typed = self.as_typed(value, form_row)
            write = sheet.write_string if isinstance(typed, str) else sheet.write_number
            write(row, column, typed, style)
        # The validation refers to the cell by its name, such as `F7`, which counts from 1.
        validation = self.validations.for_row(form_row, f"{column_letters(column + 1)}{row + 1}")
        if validation is not None:
            sheet.data_validation(row, column, row, column, validation)
        return value, note

    def as_typed(self, value: Fraction | str, form_row: Row) -> str | float:
        """Return a prefilled value as a person would type it: a word of a list, a number, else a text."""
        if value == NO:  # a special row that was withdrawn
            return self.say("no")
        if isinstance(value, str):
            if form_row.kind in CHOICES:  # an exemption or a rejection, which has one fixed word
                return choice_word(form_row.kind).in_(self.language)
            return clean_text(value)
        quantity = form_row.quantity
        if quantity is not None and quantity.unit is Unit.YES_NO:
            return self.say("yes" if value else "no")
        if quantity is not None and quantity.unit is Unit.LEVEL:
            return clean_text(quantity.names[int(value)])
        number = as_number(value)  # None where no cell holds it exactly, as for 1/3
        return unambiguous_text(value) if number is None else number

    def write_signatures(self, sheet: Worksheet, end: int) -> None:
        """Write the places to sign below the row *end*: who made the form on the left, the leader on the right."""
        lines = (
            ("subtitle", "", self.say("form_dots")),  # the place and the date
            ("sign", self.say("form_made"), self.signer_title()),
            ("subtitle", self.say("form_signed"), self.say("form_sealed")),
        )
        right_widths = WIDTHS[EVIDENCE_COLUMN:]
        for row, (style, left, right) in enumerate(lines, start=end + 1):
            self.book.write_merged(sheet, row, right_widths, right, style, EVIDENCE_COLUMN)
            sheet.write_string(row, 1, left, self.book.style(style))
            _write_caption_key(sheet, row)

    def signer_title(self) -> str:
        """Return who signs: the unit's head, or for several units the chair of their bloc or cluster."""
        if len(self.units) <= 1:
            return self.say("form_head")
        is_cluster = body_of(BLANK_OFFICE, self.bloc.covenant) is Body.CLUSTER
        return self.say("form_cluster_chair" if is_cluster else "form_chair")

    def write_passport(self) -> None:
        """Write the hidden sheet by which the form is known when it comes back, with the lists of levels."""
        sheet = self.book.workbook.add_worksheet(PASSPORT)
        sheet.very_hidden()
        covenant = self.bloc.covenant
        passport = Passport(
            covenant.id, covenant.edition, covenant.digest, self.stage, self.language
        )
        for row, texts in enumerate([*passport.lines(), *self.prefilled_decisions()]):
            for column, words in enumerate(texts):
                sheet.write_string(row, column, clean_text(words))
        self.validations.write_level_lists(sheet)
        sheet.protect()

    def prefilled_decisions(self) -> Iterator[list[str]]:
        """Yield a line of the passport for each special row that is filled in, so that clearing it can be told."""
        for unit, answers in self.prefilled.items():
            for key, (value, _) in answers.items():
                if kind_of_key(key) is not Kind.MEASURE and value not in (None, NO):
                    yield [PREFILLED, f"{unit} {key}"]


def _with_long_rules_continued(rows: Iterable[Row]) -> Iterator[Row]:
    """Yield *rows*; a rule that Excel's highest row would cut off goes on in remarks under its row."""
    width = WIDTHS[HOW_SCORED_COLUMN]
    for row in rows:
        first, *rest = split_over_rows(row.how, width)
        # The words of a waiver are compared when the form comes back, so they stay whole.
        if not rest or fits_one_row(row.how, width) or row.kind is Kind.WAIVER:
            yield row
            continue
        yield with_rule(row, first)
        for number, words in enumerate(rest, start=1):
            key = f"{REMARK_KEY_PREFIX}continued-{number}:{row.key}"
            yield with_rule(Row(row.unit, key, Kind.REMARK, ("",) * len(COLUMNS)), words)


def _write_caption_key(sheet: Worksheet, row: int) -> None:
    """Give a row above or under the table a key of its own, so that the reader does not take it for an inserted one."""
    sheet.write_string(row, KEY_COLUMN, f"{REMARK_KEY_PREFIX}{sheet.get_name()}:{row}")
