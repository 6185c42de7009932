"""Reports from whatever file they come in: CSV, Parquet, a workbook in long form, forms, or a folder of these."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain
from pathlib import Path, PurePath
from typing import TYPE_CHECKING

from covenant_rules.files.documents.in_memory import Given
from covenant_rules.files.documents.problems import decoded, read_data
from covenant_rules.files.tabular.cells import UNIT, Box, Cell
from covenant_rules.files.tabular.csv_reader import from_csv
from covenant_rules.files.tabular.frame_reader import from_frame, from_parquet
from covenant_rules.files.tabular.rows import from_rows
from covenant_rules.text.diagnostics import CovenantError, Diagnostic, ReportError, Span, diagnostic
from covenant_rules.text.language import Text

if TYPE_CHECKING:
    from covenant_rules.files.tabular.xlsx_reader import Grid
    from covenant_rules.sheet.bloc import Bloc

TEXTS = (".csv", ".tsv", ".txt", "")
WORKBOOKS = (".xlsx", ".xlsm", ".xls")  # the last is refused with a way to mend it
PARQUET = ".parquet"
SIGNS = {b"PK\3\4": ".xlsx", b"\xd0\xcf\x11\xe0": ".xls", b"PAR1": PARQUET}  # how files begin
KINDS = (".csv", ".xlsx", PARQUET)
NAME = "reports"
TABLE = f"{NAME}.csv"
LARGEST_TEXT = 20_000_000  # bytes: 5,000 units with a hundred measures, one a line


def report_files(folder: Path) -> tuple[Path, ...]:
    """Return the reports of a bloc-year's folder: `reports.csv`, of another kind, or a folder `reports`."""
    found = [folder / f"{NAME}{kind}" for kind in KINDS] + [folder / NAME]
    return tuple(path for path in found if path.exists())


def read_reports(
    path: Path | Given, bloc: Bloc | None, found: list[Diagnostic], texts: dict[str, str]
) -> Iterator[Cell]:
    """Yield the cells of the reports at *path*, one by one, so that nothing is read behind too many errors.

    Args:
        path: a file, or a folder all of whose files are read together.
        bloc: the sheet that forms are held against; None where it could not be read.
        found: where diagnostics are added.
        texts: where the text of a single file is kept, if it is one of text.
    """
    if isinstance(path, Given):
        return _cells(path, bloc, found, texts)
    files = _inside(path, found) if path.is_dir() else [path]
    if len(files) == 1:
        return _cells(files[0], bloc, found, texts)
    return _once(chain.from_iterable(_cells(file, bloc, found, {}) for file in files), bloc, found)


def _cells(
    path: Path | Given, bloc: Bloc | None, found: list[Diagnostic], texts: dict[str, str]
) -> Iterator[Cell]:
    try:
        yield from _read(path, bloc, found, texts)
    except CovenantError as error:
        found += error.diagnostics


def _inside(folder: Path, found: list[Diagnostic]) -> list[Path]:
    """Return the files of a folder without what programs hide in it; say what is not read, or missing."""
    shown = [path for path in sorted(folder.iterdir()) if not _is_hidden(path.name)]
    inner = [path for path in shown if path.is_dir()]
    found += [diagnostic("W903", Span(str(path), 1, 1), folder=path.name) for path in inner]
    files = [path for path in shown if path.is_file()]
    if not files:
        found.append(diagnostic("E931", Span(str(folder), 1, 1), folder=folder))
    return files


def _is_hidden(name: str) -> bool:
    """Say whether a file is one that systems and offices leave behind, such as Excel's locks."""
    return name.startswith((".", "~$")) or name.casefold() in ("thumbs.db", "desktop.ini")


def _once(cells: Iterable[Cell], bloc: Bloc | None, found: list[Diagnostic]) -> Iterator[Cell]:
    """Yield *cells* without what an earlier file reported; that is told once for a unit and two files."""
    first: dict[tuple[str, str, str], Cell] = {}
    twice: dict[tuple[str, str, str], list[tuple[Cell, Cell]]] = {}  # by unit and the two files
    for cell in cells:
        filled = cell.value not in (None, "") or cell.note
        key = (cell.unit, cell.stage, cell.measure)
        before = first.setdefault(key, cell) if filled else cell
        if before.at.file == cell.at.file:
            yield cell
        else:
            both = (cell.unit, before.at.file, cell.at.file)
            twice.setdefault(both, []).append((before, cell))
    titles = {} if bloc is None else {one.unit: one.title for one in bloc.registrations}
    for (unit, *files), pairs in twice.items():
        (before, cell), names = pairs[0], [PurePath(file).name for file in files]
        found.append(
            diagnostic(
                "E930", cell.at, related=(before.at,), title=titles.get(unit, Text.same(unit)),
                count=len(pairs), first=names[0], file=names[1],
            )
        )  # fmt: skip


def _read(
    path: Path | Given, bloc: Bloc | None, found: list[Diagnostic], texts: dict[str, str]
) -> Iterable[Cell]:
    shown = str(path)
    if isinstance(path, Given) and not path.is_text:
        return from_frame(path.content, shown)
    if isinstance(path, Given):
        data = path.data
        kind = next((kind for sign, kind in SIGNS.items() if data.startswith(sign)), TEXTS[0])
    else:
        kind = path.suffix.lower()
        if kind not in (*TEXTS, *WORKBOOKS, PARQUET):
            kinds = ", ".join(KINDS)
            raise ReportError(diagnostic("E929", Span(shown, 1, 1), kind=kind, kinds=kinds))
        data = read_data(path, shown)
    if kind in WORKBOOKS:
        from covenant_rules.files.reports.form_reader import from_form, is_form  # noqa: PLC0415
        from covenant_rules.files.tabular.xlsx_reader import read_workbook  # noqa: PLC0415

        grids = read_workbook(data, shown)
        if is_form(grids):
            cells, problems = from_form(grids, bloc)
            found += problems
            return cells
        return from_grids(grids, shown, found)
    if kind == PARQUET:
        return from_parquet(data, shown)
    text = decoded(data, shown, LARGEST_TEXT)
    texts[TABLE] = data.decode()
    return from_csv(text, shown, found)


def from_grids(grids: Sequence[Grid], shown: str, problems: list[Diagnostic]) -> Iterator[Cell]:
    """Yield the cells of a workbook whose sheets are tables of reports, long or wide, like a CSV file."""
    filled = [grid for grid in grids if grid.boxes]
    if not any(_heads(grid) for grid in filled if not grid.hidden):
        raise ReportError(diagnostic("E905", Span(shown, 1, 1)))
    for grid in filled:
        if grid.hidden:
            at = Span(shown, 1, 1, sheet=grid.sheet)
            problems.append(diagnostic("W901", at, sheet=grid.sheet.name))
            continue
        unseen = [(row, 1) for row in grid.unseen] + [(1, column) for column in grid.unseen_columns]
        if unseen:
            at = Span(shown, *unseen[0], sheet=grid.sheet)
            problems.append(diagnostic("W904", at, count=len(unseen)))
        yield from from_rows(_rows(grid, problems), problems)


def _heads(grid: Grid) -> bool:
    """Say whether the first row of a sheet names the column of the units."""
    row, columns = next(iter(grid.rows.items()))
    return any(grid.boxes[row, column].text == UNIT for column in columns)


def _rows(grid: Grid, problems: list[Diagnostic]) -> Iterator[list[Box]]:
    """Yield the rows of a sheet under its first; what stands beside them is added to *problems*."""
    across: Sequence[int] = ()
    for row, filled in grid.rows.items():
        across = across or filled
        outside = [column for column in filled if column not in across]
        if outside:
            at, wanted = grid.at(row, outside[0]).span, len(across)
            problems.append(diagnostic("E504", at, found=wanted + len(outside), wanted=wanted))
        else:
            yield [grid.at(row, column) for column in across]
