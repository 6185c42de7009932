"""The worksheet of a form on which tasks are listed. It is a plain table, so rows may be added."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import product

from covenant_rules.compiled.bloc import Bloc
from covenant_rules.files.tabular.cells import TASK, UNIT
from covenant_rules.files.tabular.labels import LIST, PERIOD, TASK_NUMBERS
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.office.xlsx.writer import Book, page, text
from covenant_rules.text.language import Language, Text, say

ROWS_FOR_ONE_UNIT = 10  # of each list and period
HEADER_ROW = 1
_WIDTHS = {UNIT: 24, LIST: 20, PERIOD: 14, TASK: 46, **dict.fromkeys(TASK_NUMBERS, 12)}


def write_task_sheet(book: Book, bloc: Bloc, units: Sequence[str], language: Language) -> None:
    """Add the worksheet, with spare rows that name their unit, list and period."""
    covenant = bloc.covenant
    vocabulary = Vocabulary.of(bloc)
    titles = {unit: vocabulary.unit_titles[unit].in_(language) for unit in units}
    # Where two people share a name, only the id tells them apart.
    names = {
        UNIT: [title if vocabulary.unit(title) == unit else unit for unit, title in titles.items()]
    }
    if len(covenant.tasks) > 1:
        names[LIST] = _titles(
            {name: tasks.title for name, tasks in covenant.tasks.items()}, language
        )
    if covenant.periods:
        names[PERIOD] = _titles({period.id: period.title for period in covenant.periods}, language)
    roles = [*names, TASK, *TASK_NUMBERS]
    sheet = book.sheet(say("files.task_sheet", language))
    book.merged(
        sheet, 0, [_WIDTHS[role] for role in roles], say("files.task_hint", language), "hint"
    )
    for column, role in enumerate(roles):
        sheet.set_column(column, column, _WIDTHS[role])
        sheet.write_string(
            HEADER_ROW, column, say(f"files.task_head_{role}", language), book.style("head")
        )
    spare = range(ROWS_FOR_ONE_UNIT if len(units) == 1 else 1)
    rows = (labels for labels in product(*names.values()) for _ in spare)
    for row, labels in enumerate(rows, HEADER_ROW + 1):
        for column, label in enumerate(labels):
            sheet.write_string(row, column, text(label), book.style("text"))
        for column in range(len(labels), len(roles)):
            sheet.write_blank(
                row, column, None, book.style("fill_text" if roles[column] == TASK else "fill")
            )
    page(sheet, footer=text(covenant.title.in_(language)), head_row=HEADER_ROW)


def _titles(titles: dict[str, Text], language: Language) -> list[str]:
    """Return the titles, or the ids where two are the same."""
    shown = [title.in_(language) for title in titles.values()]
    return shown if len(set(shown)) == len(shown) else list(titles)
