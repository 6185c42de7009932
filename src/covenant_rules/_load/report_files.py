"""Read the cells of reports from whatever they come in: a table, a form, a filled scoring table, or a folder of these.

A source is a `Path`, or what a program has `Given`: bytes, rows or a frame.
A *long* table has one figure or task in each row; a large one is read by a shortcut, `LongTable`.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence, Sized
from itertools import islice
from pathlib import Path

from attrs import evolve

from covenant_rules._common.diagnostics import CovenantError, Diagnostic, Span, diagnostic
from covenant_rules._common.language import fold_for_search
from covenant_rules._compiler.documents.in_memory import Given
from covenant_rules._compiler.documents.problems import read_data
from covenant_rules._load.readers.formats import (
    PARQUET_MAGIC,
    SUFFIXES,
    USUAL_SUFFIXES,
    is_csv,
    read_grids,
    unknown_format_error,
)
from covenant_rules._load.reports.unread_zeros import SKIPPED_FILE, SKIPPED_FOLDER
from covenant_rules._load.tabular.cells import UNIT, Cell
from covenant_rules._load.tabular.frame_reader import (
    has_columns,
    normalise_frame,
    parquet_table,
    read_arrow,
    read_frame,
    report_table,
)
from covenant_rules._load.tabular.limits import MAX_TEXT_BYTES
from covenant_rules._load.tabular.namesakes import with_namesakes_apart
from covenant_rules._load.tabular.row_objects import is_frame, is_list_of_rows
from covenant_rules._load.tabular.vocabulary import Vocabulary
lazy from covenant_rules._engine.compiled.bloc import Bloc
lazy from covenant_rules._load.forms import filled_forms, form_reader
lazy from covenant_rules._load.forms.scoring_table import read_scoring_tables
lazy from covenant_rules._load.tabular import arrow_blocks, csv_blocks, long_tables
lazy from covenant_rules._load.tabular.grid import Grid
lazy from covenant_rules._load.tabular.rows import file_cells
lazy from covenant_rules._load.tabular.tables import MAX_TITLE_ROWS

EMPTY_FOLDER = "E931"

NAME = "reports"
REPORTS_CSV = f"{NAME}.csv"
# From these sizes on, the rows of a unit are read together.
LARGE_CSV_BYTES = 8000
LARGE_FRAME_ROWS = 2000
_LEFT_BEHIND = ("thumbs.db", "desktop.ini", "_success", "_metadata", "_common_metadata")
_PREFERRED = (".csv", ".xlsx", ".parquet", "")  # no suffix is the folder `reports`
_MARKS_OF_FORMS = ("covenant-rules", "cr:")  # begin their passport, and the names of their columns
_ROWS_WITH_MARKS = 100  # as far down as the reader of forms looks
# Without diacritics: `điểm` (points), `chấm` (to score), `đánh giá` (to assess), `thẩm định` (to appraise).
_WORDS_OF_SCORING = ("diem", "cham", "danh gia", "tham dinh", "point", "score")


def report_files(folder: Path) -> tuple[Path, ...]:
    """Return the reports of a bloc-year's folder: `reports.csv`, of another kind, or a folder `reports`.

    An xls, ods or docx file beside one of the others is taken for the source of that one.
    """
    for suffixes in (_PREFERRED, USUAL_SUFFIXES):
        if paths := tuple(filter(Path.exists, (folder / f"{NAME}{suffix}" for suffix in suffixes))):
            return paths
    return ()


def read_reports(
    path: Path | Given, bloc: Bloc | None, problems: list[Diagnostic], texts: dict[str, str]
) -> Iterator[Cell]:
    """Yield the cells of the reports at *path*, one by one, so that nothing is read behind too many errors.

    Args:
        path: a file, or a folder all of whose files are read together.
        bloc: the covenant and units that the reports are about; without one, the files are only opened.
        problems: where diagnostics are added.
        texts: where the text of a single CSV file in UTF-8 is kept.
    """
    cells = _cells_of_files(path, bloc, problems, texts)
    return cells if bloc is None else with_namesakes_apart(cells, Vocabulary.of(bloc), problems)


def _cells_of_files(
    path: Path | Given, bloc: Bloc | None, problems: list[Diagnostic], texts: dict[str, str]
) -> Iterator[Cell]:
    files = (
        report_files_in(path, problems)
        if isinstance(path, Path) and path.is_dir()
        else _split_into_tables(path)
    )
    for file in files:
        try:
            # One of several files is not the year's whole reports, so its text is not kept.
            yield from _read(file, bloc, problems, texts if len(files) == 1 else {})
        except CovenantError as error:
            problems += error.diagnostics


def _split_into_tables(source: Path | Given) -> list[Path | Given]:
    """Return each table of a program's list of tables, to be read like a folder's files; else *source* alone.

    Such a list holds only the bytes of files, lists of rows, and data frames.
    """
    content: object = source.content if isinstance(source, Given) else None
    if (
        isinstance(content, list | tuple)
        and content
        and all(
            type(table) is bytes or is_list_of_rows(table) or is_frame(table) for table in content
        )
    ):
        return [Given(f"{source}[{position}]", table) for position, table in enumerate(content)]
    return [source]


def report_files_in(folder: Path, problems: list[Diagnostic]) -> list[Path | Given]:
    """Return the files of a folder that may be reports, and warn of the others."""
    files: list[Path | Given] = []
    # This order can break ties, so it must be the same everywhere, while Windows compares paths without case.
    for path in sorted(folder.iterdir(), key=str):
        if _is_hidden(path.name):
            continue
        if path.is_dir():
            problems.append(diagnostic(SKIPPED_FOLDER, Span(str(path), 1, 1), folder=path.name))
        elif path.suffix.lower() not in SUFFIXES:
            kinds = ", ".join(USUAL_SUFFIXES)
            problems.append(
                diagnostic(SKIPPED_FILE, Span(str(path), 1, 1), file=path.name, kinds=kinds)
            )
        elif path.is_file():
            files.append(path)
    if not files:
        problems.append(diagnostic(EMPTY_FOLDER, Span(str(folder), 1, 1), folder=folder))
    return files


def _is_hidden(name: str) -> bool:
    """Say whether a file is left behind by systems and offices, such as Excel's locks or Spark's status files."""
    return name.startswith((".", "~$")) or name.casefold() in _LEFT_BEHIND


def _read(
    path: Path | Given, bloc: Bloc | None, problems: list[Diagnostic], texts: dict[str, str]
) -> Iterable[Cell]:
    """Return the cells of one file or frame, and keep the text of a CSV file in UTF-8 in *texts*.

    A file is tried as a large long table, as a form, as a scoring table, and last as any table of figures.
    """
    file_name = str(path)
    if isinstance(path, Given) and not path.is_text:  # rows or a frame
        return _read_frame(path.content, file_name, bloc, problems)
    if isinstance(path, Path) and path.suffix.lower() not in SUFFIXES:
        raise unknown_format_error(file_name, path.suffix.lower())
    data = path.data if isinstance(path, Given) else read_data(path, file_name)
    if bloc is None:
        read_grids(data, file_name)  # only to raise if the file cannot be opened
        return ()

    # A Parquet file is decoded once, for both the shortcut and the ordinary reader.
    parquet = None
    if data.startswith(PARQUET_MAGIC):
        parquet = report_table(
            parquet_table(data, file_name), file_name, Vocabulary.of(bloc), problems
        )
    # The shortcut for large tables gives None if it does not apply.
    cells = _read_long_file(data, parquet, file_name, bloc, problems)
    if cells is not None:
        if parquet is None and len(data) <= MAX_TEXT_BYTES:
            texts[REPORTS_CSV] = data.decode()
        return cells

    grids = read_grids(data, file_name) if parquet is None else (read_arrow(parquet, file_name),)
    problems += [warning for grid in grids if not grid.hidden for warning in grid.warnings]
    answers = read_form_or_scores(grids, bloc, problems)
    if answers is not None:
        return answers

    # The bloc keeps the text of a CSV file, as of its other files, but only if that is in UTF-8.
    is_csv_file = any(grid.lines for grid in grids)
    if is_csv_file and b"\0" not in data:  # zero bytes show UTF-16
        texts[REPORTS_CSV] = data.decode()
    return _search_tables(grids, file_name, bloc, problems)


def read_form_or_scores(
    grids: Sequence[Grid], bloc: Bloc, problems: list[Diagnostic]
) -> Iterable[Cell] | None:
    """Return the cells of a filled form, or else of scoring tables; None if the *grids* are neither."""
    is_office_file = any(grid.sheet for grid in grids)  # a workbook or a document
    if is_office_file and any(map(_has_mark_of_form, grids)) and filled_forms.is_form(grids):
        return form_reader.read_form(grids, bloc, problems)
    if any(map(_speaks_of_points, grids)):
        return read_scoring_tables(grids, bloc, problems)
    return None


def _search_tables(
    grids: Sequence[Grid], file_name: str, bloc: Bloc, problems: list[Diagnostic]
) -> Iterable[Cell]:
    return file_cells(grids, file_name, Vocabulary.of(bloc), problems)


def frame_cells(
    frame: object, file_name: str, bloc: Bloc, problems: list[Diagnostic]
) -> Iterable[Cell]:
    """Return the cells of a data frame, or of rows that are mappings, which are all reports of a year."""
    cells = _read_frame(frame, file_name, bloc, problems)
    return with_namesakes_apart(cells, Vocabulary.of(bloc), problems)


def _read_frame(
    frame: object, file_name: str, bloc: Bloc | None, problems: list[Diagnostic]
) -> Iterable[Cell]:
    """Return the cells of one frame or list of rows; without a *bloc* it is only opened."""
    if bloc is None:
        read_frame(frame, file_name)
        return ()
    was_frame = is_frame(frame)
    frame = normalise_frame(frame, Vocabulary.of(bloc))
    if has_columns(frame):
        table = report_table(frame, file_name, Vocabulary.of(bloc), problems)
        # A large table with one figure or task in each row has a shortcut, which gives None for any other.
        if len(table) >= LARGE_FRAME_ROWS:
            cells = _read_long_table(table, file_name, bloc, problems, is_file=False)
            if cells is not None:
                return cells
        frame = table
    grid = read_frame(frame, file_name)
    if was_frame:
        grid = evolve(grid, was_frame=True)
    return _search_tables([grid], file_name, bloc, problems)


def _read_long_file(
    data: bytes, table: Sized | None, file_name: str, bloc: Bloc, problems: list[Diagnostic]
) -> Iterable[Cell] | None:
    """Return the cells of a large long table in CSV *data*, or in the *table* of a Parquet file; else None."""
    if table is not None:
        if len(table) < LARGE_FRAME_ROWS:
            return None
        return _read_long_table(table, file_name, bloc, problems, is_file=True)
    if len(data) < LARGE_CSV_BYTES or not is_csv(data, file_name):
        return None
    return _read_long_table(data, file_name, bloc, problems, is_file=True)


def _read_long_table(
    content: object, file_name: str, bloc: Bloc, problems: list[Diagnostic], *, is_file: bool
) -> Iterable[Cell] | None:
    """Return the cells of CSV bytes or an Arrow table with one figure or task in each row; None for any other."""
    try:
        blocks: csv_blocks.CsvBlocks | arrow_blocks.ArrowBlocks
        if isinstance(content, bytes):
            blocks = csv_blocks.CsvBlocks(content, file_name)
        else:
            blocks = arrow_blocks.ArrowBlocks(content, file_name)
        table = long_tables.LongTable(blocks, Vocabulary.of(bloc))
        if is_file and _speaks_of_points(table.head):  # it may be a scoring table
            return None
        return table.cells(problems)
    except csv_blocks.IrregularError:
        return None


def _has_mark_of_form(grid: Grid) -> bool:
    """Say whether a grid may be part of an Excel form. This quick look spares other files the import of its reader."""
    rows = map(grid.filled_texts, islice(grid.values, _ROWS_WITH_MARKS))
    return any(text.startswith(_MARKS_OF_FORMS) for texts in rows for text in texts.values())


def _speaks_of_points(grid: Grid) -> bool:
    """Say whether a grid's top rows have a word for points or scoring, so that it may be a scoring table.

    This quick look spares other tables the slow search for one.
    """
    first_row = next(iter(grid.values.values()), ())
    if UNIT in first_row:  # a program's header
        return False
    rows = islice(grid.values.values(), MAX_TITLE_ROWS)
    words = fold_for_search(
        " ".join(value[:100] for row in rows for value in row[:20] if isinstance(value, str))
    )
    return any(sign in words for sign in _WORDS_OF_SCORING)
