"""The answers on the forms of an earlier edition, as reports under today's covenant. New forms start from them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

from attrs import define, field

from covenant_rules.compiled.bloc import Bloc
from covenant_rules.compiled.pairing import with_further_pairs
from covenant_rules.compiler.documents.in_memory import Given
from covenant_rules.compiler.documents.problems import read_data
from covenant_rules.files.reports.builder import attach_reports
from covenant_rules.files.reports.form_layout import (
    SAYS,
    Kind,
    Row,
    kind_of_key,
    lay_out_pages,
    reporting_unit_name,
)
from covenant_rules.files.reports.readers import read_reports, report_files_in
from covenant_rules.files.tabular.cells import SELF_SCORE, Cell, row_by_row
from covenant_rules.files.tabular.formats import read_grids
from covenant_rules.files.tabular.rows import skipped_rows_warning
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.formula.quantity import Unit
from covenant_rules.office.forms.filled_forms import (
    EVIDENCE,
    NOTE,
    VALUE,
    FilledForm,
    FilledRow,
    is_form,
    open_form,
)
from covenant_rules.office.forms.row_pairs import Outline, pair_reworded_rows, pair_rows
from covenant_rules.text.diagnostics import (
    CovenantError,
    Diagnostic,
    Span,
    diagnostic,
    errors_among,
)
from covenant_rules.text.language import Text, word
from covenant_rules.text.stages import corrected_stages, stage_key

NOT_CARRIED = "W940"
CARRIED_DESPITE_CHANGE = "W941"
IN_TWO_FILES = "E930"


def with_carried_reports(
    bloc: Bloc, path: Path, stage: str, problems: list[Diagnostic]
) -> tuple[Bloc, list[Diagnostic]]:
    """Return *bloc* with the reports at *path*, and a warning for each answer of *stage* that a person must check.

    An answer on an outdated form is left out if its question is gone, or no longer takes it.
    Whatever else is wrong with the reports is added to *problems*.
    """
    cells, carriers = _read_files(bloc, path, problems, of_any_edition=True)
    reported = _take_what_fits(bloc, cells, carriers, problems)
    shown = (stage_key(stage), *corrected_stages(stage, bloc.covenant.corrects))
    to_check: list[Diagnostic] = []
    for carrier in carriers:
        if stage_key(carrier.form.passport.stage) in shown:
            to_check += carrier.warnings()
    return reported, to_check


def carry_reports(
    bloc: Bloc, source: Path | Given, problems: list[Diagnostic]
) -> tuple[Bloc, list[Cell]]:
    """Return *bloc* with the reports in *source*, and their cells. The answers to check are among the *problems*."""
    cells, carriers = _read_files(bloc, source, problems, of_any_edition=False)
    reported = _take_what_fits(bloc, cells, carriers, problems)
    for carrier in carriers:
        cells += carrier.form.cells
        problems += carrier.warnings()
    return reported, cells


def _read_files(
    bloc: Bloc, source: Path | Given, problems: list[Diagnostic], *, of_any_edition: bool
) -> tuple[list[Cell], list[_Carrier]]:
    """Return the cells of the current files, and a carrier for each outdated form."""
    cells: list[Cell] = []
    carriers = []
    files: Sequence[Path | Given] = [source]
    if isinstance(source, Path) and source.is_dir():
        files = report_files_in(source, problems)
    for file in files:
        form = _outdated_form(file, bloc)
        if form and (of_any_edition or form.passport.edition == bloc.covenant.edition):
            carrier = _Carrier(form)
            carrier.carry()
            carriers.append(carrier)
            problems += form.problems
        else:
            cells += row_by_row(read_reports(file, bloc, problems, {}))
    return cells, carriers


def _outdated_form(file: Path | Given, bloc: Bloc) -> FilledForm | None:
    try:
        data = file.data if isinstance(file, Given) else read_data(file, str(file))
        grids = read_grids(data, str(file))
        if not is_form(grids):
            return None
        form = open_form(grids, bloc)
    except CovenantError:
        return None  # reading it as any other report tells why
    if form.is_current:
        return None
    form.problems += [warning for grid in grids if not grid.hidden for warning in grid.warnings]
    if form.skipped:
        form.problems.append(skipped_rows_warning(form.skipped))
    return form


def _take_what_fits(
    bloc: Bloc, cells: Sequence[Cell], carriers: Sequence[_Carrier], problems: list[Diagnostic]
) -> Bloc:
    """Take the reports, again and again without the carried answers that today's covenant refuses."""
    while True:
        found: list[Diagnostic] = []
        carried = [cell for carrier in carriers for cell in carrier.form.cells]
        reported = attach_reports(bloc, [*cells, *carried], found)
        # Which of two files holds is for a person to say.
        refusals = {one.span: one for one in errors_among(found) if one.code != IN_TWO_FILES}
        dropped = sum(carrier.drop(refusals) for carrier in carriers)
        if not dropped:
            problems += found
            return reported


@define
class _Carrier:
    """Takes the answers of one outdated form under their new keys, and notes what a person must look at."""

    form: FilledForm
    carried: dict[Span, str] = field(factory=dict)  # each answer as a message names it
    lost: dict[Span, Text] = field(factory=dict)
    changed: dict[Span, Text] = field(factory=dict)

    def carry(self) -> None:
        """Take the answers of all units of the form."""
        passport = self.form.passport
        edition = self.form.bloc.covenant.edition
        if passport.edition != edition:
            self.changed[self.form.start] = word("papers.edition").filled(passport.edition, edition)
        outlines = Outline.by_unit(self.form.rows, passport.language)
        units = {former: self._unit_now(former, old) for former, old in outlines.items()}
        tasks = self.form.cells
        self.form.cells = [cell._replace(unit=units.get(cell.unit) or cell.unit) for cell in tasks]
        for former, old in outlines.items():
            if unit := units[former]:
                self._carry_unit(former, unit, old)

    def drop(self, refusals: Mapping[Span | None, Diagnostic]) -> int:
        """Leave out the answers that were refused, and return how many those are."""
        kept = []
        for cell in self.form.cells:
            if cell.at in refusals and cell.at in self.carried:
                reason = Text.each(refusals[cell.at].message)
                self.lost[cell.at] = word("papers.carried_refused").filled(
                    self.carried[cell.at], reason
                )
                self.changed.pop(cell.at, None)
            else:
                kept.append(cell)
        dropped = len(self.form.cells) - len(kept)
        self.form.cells = kept
        return dropped

    def warnings(self) -> Iterator[Diagnostic]:
        """Yield a warning for each answer that was left out, or needs a second look."""
        for code, texts in ((NOT_CARRIED, self.lost), (CARRIED_DESPITE_CHANGE, self.changed)):
            for at, text in texts.items():
                yield diagnostic(code, at, answer=text)

    def _unit_now(self, former: str, old: Outline) -> str | None:
        """Return the unit that has the printed name, or else the hidden id; None if it has left."""
        vocabulary = Vocabulary.of(self.form.bloc)
        first = next(iter(old.texts))
        at = self.form.rows[former, first]["title"].span
        name = old.unit_name or former
        unit = vocabulary.unit(name) or former
        if unit not in vocabulary.reporters:
            self.lost[at] = word("papers.gone").filled(name)
            return None
        now = reporting_unit_name(unit, vocabulary.reporters[unit], old.language)
        if name != now:
            self.changed[at] = word("papers.carried_reworded").filled(name, now)
        return unit

    def _carry_unit(self, former: str, unit: str, old: Outline) -> None:
        form = self.form
        more = {unit: [key for key in old.texts if not key.startswith(SAYS)]}
        pages = lay_out_pages(form.bloc, [unit], old.language, more, form.passport.stage)
        rows = {row.key: row for page in pages for row in page.rows}
        new = Outline({key: row.texts for key, row in rows.items()}, old.language)
        sure = pair_rows(old, new)
        pairs = with_further_pairs(sure, pair_rows(old, new, under_any_heading=True))
        pairs = pair_reworded_rows(old, new, pairs) | pairs
        for key in old.texts:
            filled = form.rows[former, key]
            at = filled[SELF_SCORE if key in old.places else VALUE].span
            answer = _answer_text(key, filled, old)
            subject = old.subject(key)
            # The figure of a deleted criterion may still be declared, but nothing asks for it.
            if key not in pairs or (old.owners.get(subject) and rows[pairs[subject]].extra):
                if answer:
                    self.lost[at] = Text.same(answer)
                continue
            row = rows[pairs[subject]]
            if key not in old.places:
                form.take_answer(unit, pairs[key], filled)
            elif row.kind is Kind.CRITERION:
                form.take_self_score(unit, row.number, filled)
            if not answer:
                continue
            self.carried[at] = answer
            if key not in sure and old.label(subject) != new.label(row.key):
                reworded = word("papers.carried_reworded")
                self.changed[at] = reworded.filled(old.label(subject), new.label(row.key))
            elif _is_points(key, row) and old.points(subject) != new.points(row.key):
                other_points = word("papers.carried_points")
                self.changed[at] = other_points.filled(
                    answer, old.points(subject), new.points(row.key)
                )


def _answer_text(key: str, row: FilledRow, old: Outline) -> str:
    """Return what was filled in on a row, after its question; empty if nothing was."""
    entries = [row.text(name) for name in (VALUE, EVIDENCE, SELF_SCORE, NOTE) if row.text(name)]
    if not entries:
        return ""
    return f"{old.unit_name}, “{old.label(old.subject(key))}” = {', '.join(entries)}"


def _is_points(key: str, row: Row) -> bool:
    """Say whether an answer gives points that count, out of the standard that its form showed."""
    is_judged = row.quantity is not None and row.quantity.unit is Unit.POINTS
    return is_judged or kind_of_key(key) is Kind.POINTS
