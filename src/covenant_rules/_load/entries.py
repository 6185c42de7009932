"""Turn what was typed or uploaded into rows of text, in the one spelling that a program can store and give back."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from fractions import Fraction
from os import PathLike
from pathlib import Path

from attrs import frozen

from covenant_rules._common.arguments import refuse_text_as_reports
from covenant_rules._common.diagnostics import (
    Diagnostic,
    Findings,
    NumberError,
    SpecError,
    diagnostic,
    errors_among,
)
from covenant_rules._common.names import NameIndex, clean_text
from covenant_rules._common.refusals import errors_at, refused_reports
from covenant_rules._common.stages import stage_key
from covenant_rules._compiler.documents.in_memory import Given
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS, Quantity, unambiguous_text
from covenant_rules._engine.formula.typed_numbers import (
    TWO_READINGS,
    has_percent_sign,
    with_sign_if_small,
)
from covenant_rules._load.report_files import read_reports, report_files
from covenant_rules._load.reports.absent_zeros import without_other_units
from covenant_rules._load.reports.builder import attach_reports
from covenant_rules._load.reports.form_layout import NO, Kind, answers_by_key, kind_of_key
from covenant_rules._load.reports.locating import special_keys
from covenant_rules._load.reports_csv import report_value_text
from covenant_rules._load.tabular.cells import Cell, expand_bundles
from covenant_rules._load.tabular.labels import TASK_NUMBERS
from covenant_rules._load.tabular.task_lists import SUMS, Task, total_rows
from covenant_rules._load.tabular.values import may_be_thousands, parse_value
from covenant_rules._load.tabular.vocabulary import Vocabulary
lazy from covenant_rules._load.carrying import carry_reports


@frozen
class Entries:
    """Reports as rows of text, with ids for all names. `with_frame` takes either kind of row.

    Attributes:
        figures: rows with `unit`, `stage`, `measure`, `value` and `note`, without the sums of *tasks*.
            A special row that is withdrawn has the value `không`.
        tasks: rows with `unit`, `stage`, `list`, `period`, `task` and the five numbers of a task.
        warnings: the warnings from reading.

    >>> import covenant_rules as cr
    >>> bloc = cr.load("specs/nghe-an/du-thao/2025")
    >>> cr.read_entries(bloc).figures[0]["unit"]
    'don-vi-a'
    """

    figures: tuple[dict[str, str], ...]
    tasks: tuple[dict[str, str], ...] = ()
    warnings: tuple[Diagnostic, ...] = ()


def read_value(text: str, quantity: Quantity | None = None, *, title: str = "") -> str:
    """Normalise a typed value, so that it means the same in any file.

    Args:
        text: a number, date, yes or no, or level; without a *quantity*, free text such as a note.
        quantity: the values that the field takes.
        title: the title of the measure, which may say that it is counted in millions.

    Raises:
        CovenantError: the value is invalid or ambiguous.

    >>> import covenant_rules as cr
    >>> cr.read_value("95,5%", cr.Quantity("percent", decimals=1))
    '95.5'
    >>> cr.read_value("0,75%", cr.Quantity("percent", decimals=2))  # a bare 0.75 may mean 75 %
    '0.75%'
    """
    text = clean_text(text)
    if quantity is None or not text:
        return text
    value = parse_value(text, quantity, title=title)
    # `2.500` may also be 2500, and here no other number tells which decimal mark its writer uses.
    grouped = value
    if may_be_thousands(text) and "." in text:
        with suppress(NumberError):
            grouped = parse_value(text, quantity, title=title, decimal_mark=",")
    if grouped != value:
        raise NumberError(
            diagnostic(TWO_READINGS, value=text, grouped=grouped, decimal=unambiguous_text(value))
        )
    spelling = _spell(value, quantity)
    # A bare 0.75 stays bare, so that a report can still refuse it.
    return with_sign_if_small(spelling, value, quantity) if has_percent_sign(text) else spelling


def read_entries(
    bloc: Bloc,
    reports: PathLike[str] | bytes | None = None,
    *,
    name: str = "reports",
    carry: bool = False,
    skip_refused: bool = False,
) -> Entries:
    r"""Read a form, a table of figures or tasks, or a filled scoring table into rows to store.

    Args:
        bloc: the covenant with its registered units.
        reports: the bytes of a file, or the `Path` of a file, a folder of files or a bloc-year. By default the
            reports that *bloc* has, in which lists of tasks are already sums.
        name: what bytes are called in diagnostics. Like a file name, it may say whose table it is.
        carry: whether to read an Excel form that an edit of the covenant has outdated, as `form --prefill` does.
            Show the warnings to a person: W940 names each answer that is left out, and W941 each to check.
            A form of another `edition`, such as last year's, is still refused.
        skip_refused: whether to leave out a refused report of a stage that does not decide, such as a self-score
            with a wrong sum beside its appraisal. Its error is then among the warnings; show it to a person.

    Raises:
        CovenantError: with every invalid cell.

    >>> import covenant_rules as cr
    >>> bloc = cr.load("specs/kien-giang/khoi-1/2017-illustration")
    >>> (row,) = cr.read_entries(bloc, "Đơn vị;directive_05\nThanh tra tỉnh;47,5".encode()).figures
    >>> row["unit"], row["value"]
    ('thanh-tra-tinh', '47.5')
    """
    if reports is None:
        return Entries(tuple(_figure_rows(bloc)))
    refuse_text_as_reports(reports)
    source: Path | Given = Given(name, reports) if isinstance(reports, bytes) else Path(reports)
    if isinstance(source, Path) and source.is_dir():
        # The folder of a bloc-year has its reports inside; any other is itself a folder of reports.
        source = next(iter(report_files(source)), source)
    problems = Findings()
    cells = list(expand_bundles(read_reports(source, bloc, problems, {})))
    filled = attach_reports(bloc, cells, problems)
    if carry and errors_among(problems):  # try it again as an outdated form
        problems = Findings()
        filled, cells = carry_reports(bloc, source, problems)
    # Stored rows no longer show their doubt, so the refusals of all stages count.
    errors = errors_among(problems)
    if errors and (not skip_refused or errors_at(errors, filled.deciding_stage)):
        raise SpecError(errors)
    refused = refused_reports(errors)

    def accepted(rows: Iterable[dict[str, str]]) -> tuple[dict[str, str], ...]:
        return tuple(row for row in rows if (row["unit"], row["stage"]) not in refused)

    units = {report.unit for report in filled.reports}
    tasks = accepted(_task_rows(filled, (cell for cell in cells if cell.origin.lists_tasks)))
    figures = _without_task_sums(accepted(_figure_rows(filled, with_every_no=True)), tasks)
    return Entries(figures, tasks, without_other_units(problems, units))


def _without_task_sums(
    figures: Iterable[dict[str, str]], tasks: Iterable[dict[str, str]]
) -> tuple[dict[str, str], ...]:
    """Return the rows of *figures* except the sums of *tasks*, which would else be reported twice."""
    sums = set()
    for task in tasks:
        for sum_name in SUMS:
            key = id_at_period(f"{task['list']}.{sum_name}", task["period"] or None)
            sums.add((task["unit"], task["stage"], key))
    return tuple(row for row in figures if (row["unit"], row["stage"], row["measure"]) not in sums)


def _spell(value: Fraction | str | None, quantity: Quantity | None) -> str:
    """Return a value as text that has only one reading: a date, a level's name, `có` or `không`, or a number."""
    is_in_words = quantity is not None and quantity.unit in UNITS_IN_WORDS
    return report_value_text(value, quantity if is_in_words else None)


def _figure_rows(bloc: Bloc, *, with_every_no: bool = False) -> Iterator[dict[str, str]]:
    """Yield a row for each figure and special row in the reports of *bloc*.

    *with_every_no* adds the special rows that a file answered with a no. They may withdraw what only the caller
    has stored.
    """
    for report in bloc.reports:
        answers = answers_by_key(report, bloc)
        # A special row that had a cell, but does not hold, was answered with a no.
        if with_every_no:
            in_force = set(special_keys(report))
            for key in report.places:  # every key that had a cell
                if kind_of_key(key) is not Kind.MEASURE and key not in in_force:
                    answers[key] = (NO, report.notes.get(key, ""))
        for key, (value, note) in answers.items():
            measure = bloc.covenant.measures.get(key.partition("@")[0])
            yield {
                "unit": report.unit,
                "stage": report.stage,
                "measure": key,
                "value": _spell(value, measure.quantity if measure else None),
                "note": note,
            }


def _task_rows(bloc: Bloc, cells: Iterable[Cell]) -> Iterator[dict[str, str]]:
    """Yield a row for each task, list by list, with ids for its names; rows of totals are left out.

    The cell of a task has its list and period as the measure, its numbers as the value, and its name as the note.
    """
    # The cells still have their names as they were typed. Group them by the ids that these mean.
    vocabulary = Vocabulary.of(bloc)
    stages = {stage_key(stage): stage for stage in bloc.stages}
    lists = bloc.covenant.tasks
    index = NameIndex({name: task_list.title for name, task_list in lists.items()})
    by_list: dict[tuple[str, ...], list[Cell]] = {}
    for cell in cells:
        written, _, period = cell.measure.partition("@")
        unit = vocabulary.unit(cell.unit) or cell.unit
        task_list = index.find(written) or next(iter(lists))  # a blank means the only list
        stage = stages[stage_key(cell.stage)]
        by_list.setdefault((unit, stage, task_list, period), []).append(cell)
    # A total can be told only beside the other tasks of its list.
    for (unit, stage, task_list, period), tasks in by_list.items():
        common = {"unit": unit, "stage": stage, "list": task_list, "period": period}
        totals = total_rows(tasks)
        for cell in tasks:
            if cell not in totals:
                yield {**common, "task": cell.note, **_task_numbers(cell.value)}


def _task_numbers(task: object) -> dict[str, str]:
    """Return the five numbers of a task as text; all are blank if it is incomplete, of which a warning tells."""
    if not isinstance(task, Task):
        return dict.fromkeys(TASK_NUMBERS, "")
    numbers = (unambiguous_text(Fraction(number)) for number in task)
    return dict(zip(TASK_NUMBERS, numbers, strict=True))
