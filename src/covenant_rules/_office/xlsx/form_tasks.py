"""The worksheet of a form on which tasks are listed. It is a plain table, so rows may be added."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import compress, product

from covenant_rules._common.language import Language, Text, say
from covenant_rules._engine.compiled.bloc import Bloc, fill
from covenant_rules._load.reports.post_rows import OtherPosts
from covenant_rules._load.tabular.cells import TASK, UNIT
from covenant_rules._load.tabular.labels import LIST, PERIOD, TASK_NUMBERS
from covenant_rules._load.tabular.vocabulary import Vocabulary
from covenant_rules._office.xlsx.writer import Book, clean_text, set_up_page

ROWS_FOR_ONE_UNIT = 10  # of each list and period
HEADER_ROW = 1
_WIDTHS = {UNIT: 24, LIST: 20, PERIOD: 14, TASK: 46, **dict.fromkeys(TASK_NUMBERS, 12)}


def write_task_sheet(book: Book, bloc: Bloc, units: Sequence[str], language: Language) -> None:
    """Add the worksheet, with empty rows to fill in for each combination of unit, list of tasks and period."""
    labels_by_column = _preprinted_labels(bloc, units, language)
    columns = [*labels_by_column, TASK, *TASK_NUMBERS]
    sheet = book.add_sheet(say("files.task_sheet", language))
    widths = [_WIDTHS[name] for name in columns]
    book.write_merged(sheet, 0, widths, say("files.task_hint", language), "hint")
    for column, name in enumerate(columns):
        sheet.set_column(column, column, _WIDTHS[name])
        head = say(f"files.task_head_{name}", language)
        sheet.write_string(HEADER_ROW, column, head, book.style("head"))
    # One unit's form has room for several tasks. A form for all units gives each one row, and more can be added.
    repeats = ROWS_FOR_ONE_UNIT if len(units) == 1 else 1
    combinations = compress(product(*labels_by_column.values()), _are_asked(bloc, units))
    rows = (labels for labels in combinations for _ in range(repeats))
    for row, labels in enumerate(rows, HEADER_ROW + 1):
        # The unit, list and period are printed; the task and its numbers are left to fill in.
        for column, label in enumerate(labels):
            sheet.write_string(row, column, clean_text(label), book.style("text"))
        for column in range(len(labels), len(columns)):
            style = book.style("fill_text" if columns[column] == TASK else "fill")
            sheet.write_blank(row, column, None, style)
    footer = clean_text(bloc.covenant.title.in_(language))
    set_up_page(sheet, footer=footer, head_row=HEADER_ROW)


def _are_asked(bloc: Bloc, units: Sequence[str]) -> Iterator[bool]:
    """Yield for each unit, list and period in turn whether it gets rows: not if only other posts are rated by it."""
    covenant = bloc.covenant
    for unit in units:
        registration = Vocabulary.of(bloc).reporters[unit]
        other_posts = OtherPosts(fill(covenant, registration), registration.posts)
        for name, period in product(covenant.tasks, covenant.period_ids):
            yield not other_posts.have_list(name, period)


def _preprinted_labels(
    bloc: Bloc, units: Sequence[str], language: Language
) -> dict[str, list[str]]:
    """Return the entries of the first columns: the units, the lists of tasks if there are several, and any periods."""
    covenant = bloc.covenant
    vocabulary = Vocabulary.of(bloc)
    titles = {unit: vocabulary.unit_titles[unit].in_(language) for unit in units}
    # Where two people share a name, only the id tells them apart.
    labels = {
        UNIT: [title if vocabulary.unit(title) == unit else unit for unit, title in titles.items()]
    }
    if len(covenant.tasks) > 1:
        list_titles = {name: tasks.title for name, tasks in covenant.tasks.items()}
        labels[LIST] = _titles_or_ids(list_titles, language)
    if covenant.periods:
        period_titles = {period.id: period.title for period in covenant.periods}
        labels[PERIOD] = _titles_or_ids(period_titles, language)
    return labels


def _titles_or_ids(titles_by_id: dict[str, Text], language: Language) -> list[str]:
    """Return the titles, or the ids where two titles are the same."""
    titles = [title.in_(language) for title in titles_by_id.values()]
    return titles if len(set(titles)) == len(titles) else list(titles_by_id)
