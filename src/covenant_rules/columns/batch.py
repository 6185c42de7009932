"""Whole tables: a frame of evidence into a frame of scores, or a file of any size into a file.

A plain table, with ids in its header, is scored as columns. Any other goes the way of a folder's reports.
The scores of a large file wait in a folder beside the result until the ranks of their blocs are known; the
result gets its name when it is whole.
"""

from __future__ import annotations

import filecmp
import re
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, nullcontext, suppress
from functools import partial
from pathlib import Path
from shutil import copyfile
from typing import cast

import polars as pl
import pyarrow as pa
from attrs import evolve, frozen

from covenant_rules.columns.by_unit import score_by_unit
from covenant_rules.columns.cells import TOO_FINE, BadCell
from covenant_rules.columns.forks import in_new_process, polars_hangs
from covenant_rules.columns.gaps import MAX_EXAMINED_ROWS
from covenant_rules.columns.joined import folder_with_tasks, joined, lists_tasks
from covenant_rules.columns.layout import STATUS
from covenant_rules.columns.names import UNKNOWN_TARGET, NotPlainError, has_unlike_targets
from covenant_rules.columns.odd_parts import without_odd_parts
from covenant_rules.columns.outcome import UNITS_WITHOUT_ROW, Outcome, Request
from covenant_rules.columns.progress import Watch, as_progress_callback
from covenant_rules.columns.roll import Roll
from covenant_rules.columns.scorer import Scorer
from covenant_rules.columns.sources import (
    MANY_ROWS,
    ROW,
    SKIPPED,
    SMALL_CELLS,
    UNREADABLE,
    FileError,
    Source,
    as_frame,
    as_text,
    kind_of,
    scan,
)
from covenant_rules.columns.tables import Table, has_self_scores, table_of
from covenant_rules.columns.titles import with_ids
from covenant_rules.compiler.documents.in_memory import Given, Readable
from covenant_rules.files.disk import Backups, mode_of, set_mode, temporary_folder
from covenant_rules.files.tabular.cells import STAGE, UNIT
from covenant_rules.files.tabular.formats import SUFFIXES
from covenant_rules.files.tabular.limits import MAX_CELLS
from covenant_rules.files.tabular.mentioned_points import mentions_points
from covenant_rules.files.tabular.row_objects import holds_rows, named_rows
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.text.diagnostics import (
    CovenantError,
    Diagnostic,
    ReportError,
    diagnostic,
    system_reason,
)
from covenant_rules.text.language import SPREADSHEET_TRIGGERS, Language, word

MOST_TOLD = 20
MAX_CELLS_HELD = 2**24  # of scores; further ones wait on the disk
# Columns know only the ids of present units. Where a folder knows the name, its error is the real one.
NAMES_IN_FOLDERS = frozenset({"E510", "E804"})
AFTER_FORK = "W774"
# What is wrong with a figure is as wrong in a folder, so reading it again would save no row.
WRONG_FIGURES = ("E151", "E153", "E154", "E155", "E156", "E157", "E158", "E159", "E160", "E521")


@frozen(eq=False)
class ScoredFrame:
    """The scores of a frame, a row for each unit in its order; itself an Arrow frame.

    Attributes:
        table: unit, bloc, status, total, low, high, ranks, bonus, penalty and points of contents.
        bad: the cells that were refused; the units of their rows have the status `refused`, and nothing else.
        warnings: suspect values, such as a percentage written as a fraction.

    >>> import covenant_rules as cr
    >>> bloc = cr.load("specs/nghe-an/du-thao/2025")
    >>> figures = {"unit": ["a"], "c1": [40], "c2": [30], "c3": [20], "c4": [5]}
    >>> int(cr.score(bloc.covenant, figures).table["total"][0])
    95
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


def score_frame(request: Request, frame: object) -> ScoredFrame:
    """Score every row of *frame* and rank the units of each bloc; see `covenant_rules.score`."""
    if isinstance(frame, bytes) or callable(getattr(frame, "read", None)):
        frame = Given("frame", cast("Readable", frame)).data
    elif holds_rows(frame) and not hasattr(frame, "ndim"):  # polars reads arrays of numpy whole
        frame = list(named_rows(frame, "frame"))
    if polars_hangs():
        # A stream cannot be pickled. pandas can, and may hold mixed columns that Arrow refuses.
        is_stream = hasattr(frame, "__arrow_c_stream__") and not hasattr(frame, "iloc")
        scores = in_new_process(
            partial(_score_frame, request, pa.table(frame) if is_stream else frame)
        )
        return evolve(scores, warnings=(*scores.warnings, diagnostic(AFTER_FORK)))
    return _score_frame(request, frame)


def _score_frame(request: Request, frame: object) -> ScoredFrame:
    if isinstance(frame, bytes):
        outcome = score_by_unit(request, Given("frame", frame))
    else:
        rows = as_frame(frame, Vocabulary.of(request.roll.bloc))
        original = Given("frame", frame if isinstance(frame, list | tuple) else rows)
        outcome = _score(request, Source.of(rows), original, as_progress_callback(None), None)
    return ScoredFrame(outcome.ranked().collect(), outcome.bad, outcome.warnings)


def _score(
    request: Request, source: Source, original: Path | Given, watch: Watch, folder: Path | None
) -> Outcome:
    """Score *source* as columns, or its *original* unit by unit where that reads more of it."""
    if request.year.tasks and lists_tasks(source):
        with suppress(NotPlainError):
            return _score_tasks(request, partial(joined, [source]), original, watch, folder)
        if isinstance(original, Path) and original.suffix.lower() != ".csv":
            original = Given(source.file, source.rows.lazy().drop(ROW).collect())
        return score_by_unit(request, original)
    has_corrections = request.year.corrects and STAGE in source.header
    if has_corrections or request.signed.links.figures:
        return score_by_unit(request, original)
    may_hold_points = mentions_points(source.header, Vocabulary.of(request.signed))
    if may_hold_points and source.count <= MAX_EXAMINED_ROWS:
        return score_by_unit(request, original)
    try:
        plain = with_ids(without_odd_parts(source, request.roll), request.signed)
        table = table_of(plain, request.roll, request.stage)
        if has_unlike_targets(table.words, request.roll.own):
            return score_by_unit(request, original)
        outcome = _score_columns(request, table, watch, folder)
    except NotPlainError as refusal:
        # A folder knows no column of targets, so it could not say which one is meant.
        names_target = any(problem.code == UNKNOWN_TARGET for problem in refusal.problems)
        if refusal.problems and (names_target or source.cells > MAX_CELLS):
            raise ReportError(refusal.problems) from None
        return score_by_unit(request, original)
    # A number that is too fine for columns may be valid, which is worth the wait in a larger table too.
    is_too_fine = any(cell.found.code == TOO_FINE for cell in outcome.bad)
    if source.cells > (MAX_CELLS if is_too_fine else SMALL_CELLS):
        return outcome
    return _better_of(request, outcome, table, plain, original)


def _score_tasks(
    request: Request,
    read: Callable[[Roll], Source],
    original: Path | Given,
    watch: Watch,
    folder: Path | None,
) -> Outcome:
    """Score as columns the long table into which *read* sums lists of tasks.

    Raises:
        NotPlainError: the *original* must be scored unit by unit.
    """
    if request.year.corrects or request.signed.links.figures:
        raise NotPlainError
    source = read(request.roll)
    table = table_of(source, request.roll, request.stage)
    outcome = _score_columns(request, table, watch, folder)
    better = _better_of(request, outcome, table, source, original)
    if better.bad is not outcome.bad:
        return better
    bad = []
    for cell in outcome.bad:  # each file counts its own rows
        part = source.part_of(cell.at)
        bad.append(evolve(cell, row=cell.row - part.start) if part else cell)
    return evolve(better, bad=tuple(bad))


def _better_of(
    request: Request, outcome: Outcome, table: Table, plain: Source, original: Path | Given
) -> Outcome:
    """Return the *outcome* of columns, or that of the readers of a folder where they take more of the *original*."""
    if not (has_self_scores(table) or _may_be_saved(request, plain, outcome.bad)):
        return outcome
    try:
        second = score_by_unit(request, original)
    except ReportError as error:
        refusals = {cell.found.code for cell in outcome.bad}
        if refusals & (NAMES_IN_FOLDERS - {problem.code for problem in error.diagnostics}):
            raise
        return outcome
    if not outcome.bad:
        return evolve(outcome, warnings=second.warnings)
    return second if len(second.bad) < len(outcome.bad) else outcome


def _may_be_saved(request: Request, source: Source, bad: Sequence[BadCell]) -> bool:
    """Say whether the readers of a folder may take a refused cell; of many rows they try only its unit's."""
    if source.bad and source.has_stray_quotes:
        return True
    doubted = {cell.at for cell in bad if cell.found.code not in WRONG_FIGURES} - source.bad.keys()
    if not doubted:
        return False
    if source.count < MANY_ROWS:
        return True
    unit = as_text(UNIT).str.strip_chars()
    is_doubted = pl.col(ROW).is_in(list(doubted)).any().over(unit)
    rows = source.rows.lazy().drop(pl.selectors.starts_with(SKIPPED)).filter(is_doubted).collect()
    try:
        alone = score_by_unit(evolve(request, all_registered=False), Given("rows", rows.drop(ROW)))
    except ReportError:
        return True
    refused_again = Counter(rows[ROW][cell.at] for cell in alone.bad)
    return bool(Counter(cell.at for cell in bad if cell.at in doubted) - refused_again)


def _score_columns(request: Request, table: Table, watch: Watch, folder: Path | None) -> Outcome:
    scorer = Scorer(request, table)
    total = len(table.rows) if isinstance(table.rows, pl.DataFrame) else table.source.count
    parts = []
    done = 0
    for rows in scorer.scored():
        done += len(rows)
        if folder is None or done * rows.width <= MAX_CELLS_HELD:
            parts.append(rows.lazy())
        else:
            path = folder / f"{len(parts)}.arrow"
            rows.write_ipc(path)
            parts.append(pl.scan_ipc(path, glob=False))
        if request.strict and scorer.bad and table.source.cells > SMALL_CELLS:
            break
        if done < total:
            watch(done, total)
    warnings = tuple(scorer.warnings())
    if request.all_registered and any(warning.code == UNITS_WITHOUT_ROW for warning in warnings):
        raise NotPlainError
    bad = tuple(scorer.bad)
    return Outcome(pl.concat(parts), scorer.layout, table.has_blocs, bad, warnings, scorer.exact)


def _score_path(request: Request, path: Path, watch: Watch, folder: Path) -> Outcome:
    if path.is_dir() and request.year.tasks:
        with suppress(NotPlainError):
            return _score_tasks(request, partial(folder_with_tasks, path), path, watch, folder)
    try:
        source = scan(path, Vocabulary.of(request.roll.bloc))
    except NotPlainError:
        return score_by_unit(request, path)
    original: Path | Given = path
    if (
        path.suffix.lower() not in SUFFIXES and source.cells <= MAX_CELLS
    ):  # a format that no folder has
        original = Given(str(path), source.rows.lazy().drop(ROW).collect())
    return _score(request, source, original, watch, folder)


@frozen
class Batch:
    """The outcome of `batch`: how many units were scored and refused, the files, and any warnings."""

    scored: int
    refused: int
    out: Path
    bad: Path | None
    warnings: tuple[Diagnostic, ...] = ()


def score_file(
    request: Request, source: Path, target: Path, *, side: Path, language: Language, watch: Watch
) -> Batch:
    """Score the file *source* into *target*, its refused cells into *side*; see `covenant_rules.batch`."""
    work = partial(_score_file, request, source, target, side=side, language=language)
    if not polars_hangs():
        return work(watcher=watch)
    summary = in_new_process(work)
    count = summary.scored + summary.refused
    watch(count, count)
    return summary


def _score_file(
    request: Request,
    source: Path,
    target: Path,
    *,
    side: Path,
    language: Language,
    watcher: Watch | None = None,
) -> Batch:
    watch = as_progress_callback(watcher)
    target_kind = kind_of(target)
    side_kind = kind_of(side)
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
    with _place(target) as folder:
        with _reading(source):
            outcome = _score_path(request, source, watch, folder)
        if request.strict and outcome.bad:
            raise ReportError([cell.found for cell in outcome.bad[:MOST_TOLD]])
        count, refused = outcome.rows.select(pl.len(), pl.col(STATUS).null_count()).collect().row(0)
        watch(count, count)
        _write(outcome.ranked(), folder / "out", target_kind)
        if refused:
            _write(as_table(outcome.bad, language).lazy(), folder / "bad", side_kind)
        if _state(source) != state:
            raise FileError(diagnostic("E709", file=source))
        notices = _replace_side(
            side, folder / "bad", is_named=side != default_refused_cells_path(target)
        )
        set_mode(folder / "out", mode_of(target))
        (folder / "out").replace(target)
    warnings = (*outcome.warnings, *notices)
    return Batch(count - refused, refused, target, side if refused else None, warnings)


def default_refused_cells_path(target: Path) -> Path:
    """Return the file of refused cells where none is named."""
    return target.with_suffix(".bad.csv")


def _replace_side(side: Path, new: Path, *, is_named: bool) -> list[Diagnostic]:
    """Put *new*, if any, in the place of *side*, which speaks of another run; keep a file that nobody named."""
    backups = Backups()
    would_be_lost = side.is_file() and not side.is_symlink()
    if would_be_lost and new.exists():
        would_be_lost = not filecmp.cmp(side, new, shallow=False)
    mode = mode_of(side)
    with backups.backing_up(side) if would_be_lost and not is_named else nullcontext():
        if new.exists():
            with temporary_folder(side) as folder:  # it may lie on another disk
                copyfile(new, folder / "bad")
                set_mode(folder / "bad", mode)
                (folder / "bad").replace(side)
        else:
            side.unlink(missing_ok=True)
    return backups.notices()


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
        with temporary_folder(target) as folder:
            yield folder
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
        UNIT: [one.unit for one in bad],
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
                    live = text.str.contains(f"^[{re.escape(SPREADSHEET_TRIGGERS)}]")
                    live &= ~text.str.contains(r"^-?[0-9]+([./][0-9]+)?$")
                    rows = rows.with_columns(
                        pl.when(live).then("'" + text).otherwise(text).alias(name)
                    )
            rows.sink_csv(path)
