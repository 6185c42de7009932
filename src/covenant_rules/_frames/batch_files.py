"""The files of `batch`: check their paths, write the scores and the refused cells, and word what fails.

The refused cells are listed in a *side* file.
"""

from __future__ import annotations

import filecmp
import re
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, nullcontext
from pathlib import Path
from shutil import copyfile

import polars as pl

from covenant_rules._common.diagnostics import (
    CovenantError,
    Diagnostic,
    FileError,
    diagnostic,
    system_reason,
)
from covenant_rules._common.disk import Backups, check_not_open, mode_of, set_mode, temporary_folder
from covenant_rules._common.language import SPREADSHEET_TRIGGERS, Language, word
from covenant_rules._frames.reading.cells import BadCell
from covenant_rules._frames.reading.sources import UNREADABLE, kind_of
from covenant_rules._frames.scores.layout import STATUS
from covenant_rules._load.tabular.cells import UNIT


def check_paths(source: Path, target: Path, side: Path) -> None:
    """Raise a `FileError` if two of the paths are one file, the input is a pipe, or an output cannot be replaced."""
    for path, others in ((source, (target, side)), (side, (target,))):
        if path.resolve() in [other.resolve() for other in others]:
            raise FileError(diagnostic("E808", file=path))
    if source.is_fifo():  # it would never end
        raise FileError(diagnostic("E101", file=source))
    for path in (target, side):
        if path.exists() and not path.is_file():  # a device would be replaced
            reason = word("files.is_folder" if path.is_dir() else "standings.device")
            raise FileError(diagnostic("E560", file=path, reason=reason))
        try:
            check_not_open(path)
        except OSError as error:
            raise FileError(diagnostic("E560", file=path, reason=system_reason(error))) from error


def default_refused_cells_path(target: Path) -> Path:
    """Return the file of refused cells where none is named."""
    return target.with_suffix(".bad.csv")


def replace_side(side: Path, new: Path, *, is_named: bool) -> list[Diagnostic]:
    """Replace the side file of an earlier run by *new*, or delete it if this run wrote none.

    Unless the caller chose that path (*is_named*), a file with other content is backed up first.
    Return the notices of such backups.
    """
    backups = Backups()
    # Nothing is lost by replacing a link, whose target stays, or a file with the same content.
    would_be_lost = side.is_file() and not side.is_symlink()
    if would_be_lost and new.exists():
        would_be_lost = not filecmp.cmp(side, new, shallow=False)
    mode = mode_of(side)
    with backups.backing_up(side) if would_be_lost and not is_named else nullcontext():
        if new.exists():
            # Only a rename replaces a file atomically, and *new* may lie on another disk, so it is copied over
            # first.
            with temporary_folder(side) as folder:
                copyfile(new, folder / "bad")
                set_mode(folder / "bad", mode)
                (folder / "bad").replace(side)
        else:
            side.unlink(missing_ok=True)
    return backups.notices()


def file_state(path: Path) -> tuple[int, ...]:
    """Return a file's identity, size and time, which show a change without reading it once more."""
    stat = path.stat()
    return stat.st_dev, stat.st_ino, stat.st_size, stat.st_mtime_ns


@contextmanager
def while_reading(path: Path) -> Iterator[None]:
    """Turn a failure to read inside the block into a `FileError` that names *path*."""
    try:
        yield
    except CovenantError:
        raise
    except OSError as error:
        raise FileError(diagnostic("E101", file=path)) from error
    except UNREADABLE as error:
        reason = str(error)[:300]
        raise FileError(diagnostic("E806", file=path, kind=kind_of(path), reason=reason)) from error


@contextmanager
def folder_beside(target: Path) -> Iterator[Path]:
    """Yield a temporary folder beside *target*, and turn a failure to write into a `FileError` that names it."""
    try:
        with temporary_folder(target) as folder:
            yield folder
    except CovenantError:
        raise
    except OSError as error:
        raise FileError(diagnostic("E560", file=target, reason=system_reason(error))) from error


def as_table(bad: Sequence[BadCell], language: Language) -> pl.DataFrame:
    """Return refused cells as a table with the reasons in one language."""
    columns: dict[str, list[object]] = {
        "row": [cell.row for cell in bad],
        "column": [cell.column for cell in bad],
        "value": [None if cell.value is None else str(cell.value) for cell in bad],
        "code": [cell.found.code for cell in bad],
        "reason": list(_reasons(bad, language)),
        UNIT: [cell.unit for cell in bad],
    }
    return pl.DataFrame(columns, dict.fromkeys(columns, pl.String()) | {"row": pl.Int64()})


def _reasons(bad: Sequence[BadCell], language: Language) -> Iterator[str]:
    """Yield the message of each cell. The errors of equal cells share one object of values, and are worded once."""
    messages: dict[tuple[str, int], str] = {}
    for cell in bad:
        error = (cell.found.code, id(cell.found.values))
        if error not in messages:
            messages[error] = cell.found.message(language)
        yield messages[error]


def write_rows(rows: pl.LazyFrame, path: Path, kind: str) -> None:
    """Write *rows* to a file of *kind*, a chunk at a time."""
    match kind:
        case "Parquet":
            rows.sink_parquet(path, compression_level=1)
        case "Arrow":
            rows.sink_ipc(path)
        case _:
            _escape_formulas(rows).sink_csv(path)


def _escape_formulas(rows: pl.LazyFrame) -> pl.LazyFrame:
    """Put `'` before each text that a spreadsheet would run, such as `=A1`; numbers such as `-25/3` stay."""
    texts = pl.selectors.string().exclude(STATUS)
    return rows.with_columns(texts.map_batches(_escaped, pl.String, is_elementwise=True))


def _escaped(texts: pl.Series) -> pl.Series:
    is_formula = texts.str.contains(f"^[{re.escape(SPREADSHEET_TRIGGERS)}]")
    if not is_formula.any():
        return texts
    is_formula &= ~texts.str.contains(r"^-?[0-9]+([./][0-9]+)?$")
    return ("'" + texts).zip_with(is_formula.fill_null(value=False), texts)
