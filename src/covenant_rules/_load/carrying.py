"""Carry the answers on outdated Excel forms over to today's covenant, so that new forms can start from them.

Rows are paired by their titles, since their keys change with the numbering. An answer is *lost* if its question is gone
or refuses it, and *changed* if it is carried to other words or points. Both get a warning.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

from attrs import define, field

from covenant_rules._common.diagnostics import (
    CovenantError,
    Diagnostic,
    Span,
    diagnostic,
    errors_among,
)
from covenant_rules._common.language import Text, word
from covenant_rules._common.stages import corrected_stages, stage_key
from covenant_rules._compiler.documents.in_memory import Given
from covenant_rules._compiler.documents.problems import read_data
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.pairing import with_further_pairs
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._load.forms.filled_forms import (
    EVIDENCE,
    FORM_OF_ANOTHER_YEAR,
    NOTE,
    VALUE,
    FilledForm,
    FilledRow,
    is_form,
    open_form,
)
from covenant_rules._load.forms.row_pairs import (
    Outline,
    pair_reworded_rows,
    pair_rows,
    reordered_namesakes,
)
from covenant_rules._load.readers.formats import read_grids
from covenant_rules._load.report_files import read_reports, report_files_in
from covenant_rules._load.reports.builder import attach_reports
from covenant_rules._load.reports.form_layout import (
    REMARK_KEY_PREFIX,
    Kind,
    Row,
    kind_of_key,
    lay_out_pages,
    reporting_unit_name,
)
from covenant_rules._load.tabular.cells import SELF_SCORE, Cell, row_by_row
from covenant_rules._load.tabular.rows import skipped_rows_warning
from covenant_rules._load.tabular.vocabulary import Vocabulary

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
    reported = _attach_accepted_answers(bloc, cells, carriers, problems)
    # A correction builds on the stages that it corrects, so their answers need checking too.
    stages = (stage_key(stage), *corrected_stages(stage, bloc.covenant.corrects))
    # Whoever asks to carry the answers over says that they are this year's, so another year is only pointed out.
    to_check = [problem for problem in problems if problem.code == FORM_OF_ANOTHER_YEAR]
    problems[:] = [problem for problem in problems if problem not in to_check]
    for carrier in carriers:
        if stage_key(carrier.form.passport.stage) in stages:
            to_check += carrier.warnings()
    return reported, to_check


def carry_reports(
    bloc: Bloc, source: Path | Given, problems: list[Diagnostic]
) -> tuple[Bloc, list[Cell]]:
    """Return *bloc* with the reports in *source*, and their cells. The answers to check are among the *problems*.

    Only outdated forms of today's edition are carried; one of another edition is refused as usual.
    """
    cells, carriers = _read_files(bloc, source, problems, of_any_edition=False)
    reported = _attach_accepted_answers(bloc, cells, carriers, problems)
    for carrier in carriers:
        cells += carrier.form.cells
        problems += carrier.warnings()
    return reported, cells


def _read_files(
    bloc: Bloc, source: Path | Given, problems: list[Diagnostic], *, of_any_edition: bool
) -> tuple[list[Cell], list[_Carrier]]:
    """Read a file or a folder of reports, and keep the outdated forms apart from all other files.

    Return the cells of the other files, and for each outdated form a `_Carrier` that has matched its answers to today's
    rows. Without *of_any_edition*, a form of another edition is read like any other file, and so refused.
    """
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
    """Open *file* if it is an outdated form; return None for a current form and for any other file."""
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
    # The usual reader of forms will not see this file, so the warnings that it would give are added here.
    form.problems += [warning for grid in grids if not grid.hidden for warning in grid.warnings]
    if form.skipped:
        form.problems.append(skipped_rows_warning(form.skipped))
    return form


def _attach_accepted_answers(
    bloc: Bloc, cells: Sequence[Cell], carriers: Sequence[_Carrier], problems: list[Diagnostic]
) -> Bloc:
    """Return *bloc* with the reports of *cells*, and with those carried answers that today's covenant accepts.

    Refused answers are dropped from their carriers, and the rest is tried again until none is refused.
    """
    while True:
        diagnostics: list[Diagnostic] = []
        carried = [cell for carrier in carriers for cell in carrier.form.cells]
        reported = attach_reports(bloc, [*cells, *carried], diagnostics)
        # Which of two files holds is for a person to say, so that error drops nothing.
        refusals = {
            error.span: error for error in errors_among(diagnostics) if error.code != IN_TWO_FILES
        }
        dropped = sum(carrier.drop(refusals) for carrier in carriers)
        if not dropped:
            problems += diagnostics
            return reported


@define
class _Carrier:
    """Puts the answers of one outdated form into `form.cells` under their new keys, and notes what a person must check.

    Each dict is by the answer's place on the form: *carried* has the answer as a message names it, and *lost* and
    *changed* have the texts of the warnings.
    """

    form: FilledForm
    carried: dict[Span, str] = field(factory=dict)
    lost: dict[Span, Text] = field(factory=dict)
    changed: dict[Span, Text] = field(factory=dict)

    def carry(self) -> None:
        """Fill `form.cells` with the answers of all units of the form, each under the id that its unit has today."""
        passport = self.form.passport
        edition = self.form.bloc.covenant.edition
        if passport.edition != edition:
            self.changed[self.form.start] = word("papers.edition").filled(passport.edition, edition)
        outlines = Outline.by_unit(self.form.rows, passport.language)
        new_ids = {old_id: self._find_unit(old_id, old) for old_id, old in outlines.items()}
        # So far `cells` holds only the rows of the sheet of tasks. They need no pairing, just today's id of their unit.
        tasks = self.form.cells
        self.form.cells = [
            cell._replace(unit=new_ids.get(cell.unit) or cell.unit) for cell in tasks
        ]
        for old_id, old in outlines.items():
            # A unit that has left has no id today, and its answers are not carried.
            if unit := new_ids[old_id]:
                self._carry_unit(old_id, unit, old)

    def drop(self, refusals: Mapping[Span | None, Diagnostic]) -> int:
        """Remove from the form's cells the answers that today's covenant refuses, and return how many those are.

        *refusals* has the error at each refused cell. A removed answer is noted as lost, with that error as the reason.
        """
        kept = []
        for cell in self.form.cells:
            if cell.value_span in refusals and cell.value_span in self.carried:
                reason = Text.each(refusals[cell.value_span].message)
                self.lost[cell.value_span] = word("papers.carried_refused").filled(
                    self.carried[cell.value_span], reason
                )
                # A lost answer needs no second warning that its row has changed.
                self.changed.pop(cell.value_span, None)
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

    def _find_unit(self, old_id: str, old: Outline) -> str | None:
        """Return today's id of a unit on the form, or None if it has left the bloc.

        It is sought by the name that the form prints, and else by its hidden *old_id*. A unit that has left, or has
        another name now, gets a warning.
        """
        vocabulary = Vocabulary.of(self.form.bloc)
        # The warning points at the unit's first row.
        first_key = next(iter(old.texts))
        span = self.form.rows[old_id, first_key]["title"].span
        old_name = old.unit_name or old_id
        unit = vocabulary.unit(old_name) or old_id
        if unit not in vocabulary.reporters:
            self.lost[span] = word("papers.gone").filled(old_name)
            return None
        new_name = reporting_unit_name(unit, vocabulary.reporters[unit], old.language)
        if old_name != new_name:
            self.changed[span] = word("papers.carried_reworded").filled(old_name, new_name)
        return unit

    def _new_rows(self, unit: str, old: Outline) -> dict[str, Row]:
        """Return today's rows of *unit* by key. What only the old form asks for gets an `extra` row."""
        form = self.form
        old_keys = {unit: [key for key in old.texts if not key.startswith(REMARK_KEY_PREFIX)]}
        pages = lay_out_pages(form.bloc, [unit], old.language, old_keys, form.passport.stage)
        rows = {row.key: row for page in pages for row in page.rows}
        # An extra row for the old form's `points:2.1` would make today's heading 2.1 look like a criterion.
        headings = [key for key, row in rows.items() if row.kind is Kind.SECTION]
        points_of_headings = {
            f"{Kind.POINTS}:{key.removeprefix(REMARK_KEY_PREFIX)}" for key in headings
        }
        return {
            key: row for key, row in rows.items() if not (row.extra and key in points_of_headings)
        }

    def _carry_unit(self, old_id: str, unit: str, old: Outline) -> None:
        """Copy the answers of one unit from the old form to the rows that ask the same today.

        An answer whose row is gone is noted as lost. One that is copied is also noted as changed, for a person to
        check, if its row now has other words or other standard points, or may have changed places with a namesake.
        """
        new_rows = self._new_rows(unit, old)
        new = Outline({key: row.texts for key, row in new_rows.items()}, old.language)
        # Both map the key of an old row to that of today's row. `pairs` adds the likely matches to the certain ones.
        certain_pairs = pair_rows(old, new)
        pairs = _with_likely_pairs(certain_pairs, old, new)
        unsure_nodes = reordered_namesakes(old, new, pairs)
        for key in old.texts:
            filled = self.form.rows[old_id, key]
            is_node = key in old.nodes  # such a row takes a self-score, not a result
            span = filled[SELF_SCORE if is_node else VALUE].span
            answer = _answer_text(key, filled, old)
            # An exemption, say, is about its criterion's row. An ordinary row is its own referent.
            referent = old.referent(key)
            is_row_gone = key not in pairs
            # The figure of a deleted criterion may still be declared, but its row is then only an `extra` one, which
            # the covenant does not ask for.
            if is_row_gone or (old.owners.get(referent) and new_rows[pairs[referent]].extra):
                if answer:
                    self.lost[span] = Text.same(answer)
                continue
            new_referent = new_rows[pairs[referent]]
            # Copy what was filled in. A number beside a heading or a content is only a sum, and is not taken.
            if not is_node:
                self.form.take_answer(unit, pairs[key], filled)
            elif new_referent.kind is Kind.CRITERION:
                self.form.take_self_score(unit, new_referent.number, filled)
            if answer:
                self.carried[span] = answer  # for later messages
                is_certain = key in certain_pairs
                change = _change_of_row(key, answer, new_referent, old, new, is_certain=is_certain)
                if change is not None:
                    self.changed[span] = change
                elif old.node_of(referent) in unsure_nodes:
                    self.changed[span] = word("papers.carried_namesake").filled(answer)


def _with_likely_pairs(certain: Mapping[str, str], old: Outline, new: Outline) -> dict[str, str]:
    """Return the *certain* pairs of keys, and those of rows whose heading or own title was reworded."""
    pairs = with_further_pairs(certain, pair_rows(old, new, under_any_heading=True))
    return pair_reworded_rows(old, new, pairs) | pairs


def _answer_text(key: str, row: FilledRow, old: Outline) -> str:
    """Return an answer as a message names it, such as `An Bình, “Late reports” = 1`; empty if the row has none."""
    entries = [row.text(name) for name in (VALUE, EVIDENCE, SELF_SCORE, NOTE) if row.text(name)]
    if not entries:
        return ""
    return f"{old.unit_name}, “{old.label(old.referent(key))}” = {', '.join(entries)}"


def _change_of_row(
    key: str, answer: str, new_referent: Row, old: Outline, new: Outline, *, is_certain: bool
) -> Text | None:
    """Return why a person should check the *answer* copied from the old row *key*; None if there is no reason.

    *new_referent* is today's row that the answer is about, and *is_certain* says that the two rows surely match.
    """
    old_key = old.referent(key)
    new_key = new_referent.key
    # A row that was only likely to match, and has other words, may ask something else.
    if not is_certain and old.label(old_key) != new.label(new_key):
        return word("papers.carried_reworded").filled(old.label(old_key), new.label(new_key))
    # Points that were given out of other standard points may no longer fit.
    if _is_points(key, new_referent) and old.points(old_key) != new.points(new_key):
        other_points = word("papers.carried_points")
        return other_points.filled(answer, old.points(old_key), new.points(new_key))
    return None


def _is_points(key: str, row: Row) -> bool:
    """Say whether an answer is itself a number of points, and so may not fit once the standard points have changed.

    That is so for a figure in points, such as a grade, and for stated or agreed points such as `points:1.1`.
    """
    is_judged = row.quantity is not None and row.quantity.unit is Unit.POINTS
    return is_judged or kind_of_key(key) is Kind.POINTS
