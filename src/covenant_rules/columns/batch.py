"""Whole tables: a frame of evidence into a frame of scores, or a file of any size into a file.

The scores of a file wait in a folder beside the result until the ranks of their blocs are known; only
then the result is written, and it gets its name when it is whole. In memory are the rows at hand, and
what ranks compare.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from shutil import move
from tempfile import TemporaryDirectory

import polars as pl
from attrs import evolve, frozen

from covenant_rules.columns.cells import BadCell
from covenant_rules.columns.progress import Watch
from covenant_rules.columns.scorer import STATUS, Roll, Scorer
from covenant_rules.columns.tables import (
    ROW,
    UNREADABLE,
    FileError,
    as_frame,
    kind_of,
    scan,
    table_of,
)
from covenant_rules.files.tabular.cells import BLOC
from covenant_rules.sheet.bloc import Registration
from covenant_rules.sheet.covenant import Covenant
from covenant_rules.text.diagnostics import (
    CovenantError,
    Diagnostic,
    ReportError,
    diagnostic,
    system_reason,
)
from covenant_rules.text.language import LIVE, Language, word

MOST_TOLD = 20
# So that nobody who reads the scores alone misses a row.
SETTLED = pl.col(STATUS).fill_null("refused")


@frozen(eq=False)
class ScoredFrame:
    """The scores of a frame, a row for each unit in its order; itself an Arrow frame.

    Attributes:
        table: unit, bloc, status, total, low, high, ranks, bonus, penalty and points of contents.
        bad: the cells that were refused; the units of their rows have the status `refused`, and nothing else.
        warnings: what is doubtful in the others, such as a per cent held as a fraction.
    """

    table: pl.DataFrame
    bad: tuple[BadCell, ...]
    warnings: tuple[Diagnostic, ...]

    def __len__(self) -> int:
        return len(self.table)

    def __repr__(self) -> str:
        """Return how many units there are, and how much was refused."""
        return f"ScoredFrame({len(self)} units, {len(self.bad)} cells refused)"

    def _repr_html_(self) -> str:
        """Return the table as a notebook shows it, under what was refused: its rows may be out of sight."""
        refused = f"<p>{self!r}: see <code>.bad</code></p>" if self.bad else ""
        return refused + self.table._repr_html_()

    def __arrow_c_stream__(self, requested_schema: object = None) -> object:
        """Return the scores as a stream of the Arrow C data interface."""
        return self.table.__arrow_c_stream__(requested_schema)


def score_frame(
    covenant: Covenant,
    frame: object,
    registrations: Sequence[Registration] = (),
    *,
    stage: str | None = None,
    lines: bool = False,
) -> ScoredFrame:
    """Score every row of *frame* and rank the units of each bloc; see `covenant_rules.score`."""
    roll = Roll.of(covenant, registrations)
    rows = as_frame(frame).with_row_index(ROW).lazy()
    scorer = Scorer.of(roll, table_of(rows, {}, roll.known, stage), lines=lines)
    scored = list(scorer.scored())
    units = pl.concat([one.rows for one in scored])
    units = pl.concat([units, scorer.ranked(units)], how="horizontal")
    done = units.with_columns(SETTLED).select(scorer.written)
    bad = tuple(cell for one in scored for cell in one.bad)
    return ScoredFrame(done, bad, tuple(scorer.doubts()))


@frozen
class Batch:
    """What a run did: how many units were scored, how many refused, where they are, and what is doubtful."""

    scored: int
    refused: int
    out: Path
    bad: Path | None
    warnings: tuple[Diagnostic, ...] = ()


def score_file(  # noqa: PLR0913  (each is a decision of the caller)
    covenant: Covenant,
    source: Path,
    target: Path,
    registrations: Sequence[Registration] = (),
    *,
    stage: str | None,
    lines: bool,
    strict: bool,
    side: Path,
    language: Language,
    watch: Watch,
) -> Batch:
    """Score the file *source* into *target*, its refused cells into *side*; see `covenant_rules.batch`."""
    kinds = [kind_of(path) for path in (source, target, side)]
    roll = Roll.of(covenant, registrations)
    with _reading(source):
        for path, others in ((source, (target, side)), (side, (target,))):
            if path.resolve() in [one.resolve() for one in others]:
                raise FileError(diagnostic("E808", file=path))
        if source.is_fifo():  # it would never end
            raise FileError(diagnostic("E101", file=source))
        for path in (target, side):
            if path.exists() and not path.is_file():  # a device would be replaced
                why = word("files.is_folder" if path.is_dir() else "standings.device")
                raise FileError(diagnostic("E560", file=path, reason=why))
        state = _state(source)
        rows, torn, above = scan(source)
        table = table_of(rows, torn, roll.known, stage)
        table = evolve(table, file=str(source), above=above)
        scorer = Scorer.of(roll, table, lines=lines)
        count = scorer.table.rows.select(pl.len()).collect().item()
    with _place(target) as folder:
        parts, bad, read = folder / "parts", [as_table((), language)], 0
        parts.mkdir()
        with _reading(source):
            for number, scored in enumerate(scorer.scored()):
                if strict and scored.bad:
                    first = scored.bad[:MOST_TOLD]
                    raise ReportError(
                        [evolve(x.found, span=table.place(x.row, x.column)) for x in first]
                    )
                scored.rows.write_ipc(parts / f"{number:06}.arrow")
                bad.append(as_table(scored.bad, language))
                read += scored.read
                watch(read, count)
        units = pl.scan_ipc(parts)
        compared = units.select(BLOC, STATUS, pl.col("^#.*$")).collect()
        ranked = pl.concat([units, scorer.ranked(compared).lazy()], how="horizontal")
        refused = count - compared[STATUS].count()
        done = ranked.with_columns(SETTLED).select(scorer.written)
        _write(done, folder / "out", kinds[1])
        _write(pl.concat(bad).lazy(), folder / "bad", kinds[2])
        if _state(source) != state:
            raise FileError(diagnostic("E709", file=source))
        side.unlink(missing_ok=True)  # an older one would speak of another run
        if refused:
            move(folder / "bad", side)
        (folder / "out").replace(target)
    warnings = tuple(scorer.doubts())
    return Batch(count - refused, refused, target, side if refused else None, warnings)


def _state(path: Path) -> tuple[int, ...]:
    """Return what tells a file, which may be too large to be read once more, from a changed one."""
    found = path.stat()
    return found.st_dev, found.st_ino, found.st_size, found.st_mtime_ns


@contextmanager
def _reading(path: Path) -> Iterator[None]:
    """Name the file that cannot be read inside."""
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
def _place(target: Path) -> Iterator[Path]:
    """Yield a folder beside *target*, gone afterwards, and name the file that cannot be written."""
    try:
        with TemporaryDirectory(prefix=f".{target.name}.", dir=target.parent) as folder:
            yield Path(folder)
    except CovenantError:
        raise
    except OSError as error:
        raise FileError(diagnostic("E560", file=target, reason=system_reason(error))) from error


def as_table(bad: Sequence[BadCell], language: Language) -> pl.DataFrame:
    """Return refused cells as a table with the reasons in one language."""
    columns: dict[str, list[object]] = {
        "row": [one.row for one in bad],
        "column": [one.column for one in bad],
        "value": [None if one.value is None else str(one.value) for one in bad],
        "code": [one.found.code for one in bad],
        "reason": [one.found.message(language) for one in bad],
    }
    return pl.DataFrame(columns, dict.fromkeys(columns, pl.String()) | {"row": pl.Int64()})


def _write(rows: pl.LazyFrame, path: Path, kind: str) -> None:
    """Write *rows* to a file of *kind*, a part at a time."""
    match kind:
        case "Parquet":
            rows.sink_parquet(path)
        case "Arrow":
            rows.sink_ipc(path)
        case _:  # no text of the evidence is a formula to a spreadsheet; numbers stay as they are
            for name, each in rows.collect_schema().items():
                if each == pl.String:
                    text = pl.col(name)
                    live = text.str.contains(f"^[{re.escape(LIVE)}]")
                    live &= ~text.str.contains(r"^-?[0-9]+([./][0-9]+)?$")
                    rows = rows.with_columns(
                        pl.when(live).then("'" + text).otherwise(text).alias(name)
                    )
            rows.sink_csv(path)
