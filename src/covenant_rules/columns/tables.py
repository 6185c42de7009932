"""Tables of evidence in one form: a row for each unit, whatever frame or file they come from."""

from __future__ import annotations

import csv
import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from itertools import chain
from pathlib import Path
from types import NoneType
from typing import Any

import polars as pl
from attrs import frozen

from covenant_rules.columns.cells import BadCell
from covenant_rules.columns.csv_header import (
    DIGITS,
    WHOLE,
    fitted,
    heading,
    named,
    words_after_numbers,
)
from covenant_rules.columns.names import Vocabulary, Word, read_header
from covenant_rules.files.documents.in_memory import scalar_text
from covenant_rules.files.tabular.cells import (
    BLOC,
    DEFAULT_STAGE,
    MEASURE,
    NOTE,
    SELF_SCORE,
    STAGE,
    UNIT,
    VALUE,
)
from covenant_rules.files.tabular.frame_reader import plain, unmixed
from covenant_rules.files.tabular.plausibility import written_alike
from covenant_rules.text.diagnostics import (
    CovenantError,
    Diagnostic,
    ReportError,
    Span,
    diagnostic,
    did_you_mean,
)
from covenant_rules.text.frozen import FrozenDict
from covenant_rules.text.language import normalise

ROW = "#row"  # the row of the frame or file, counted from 0; with the name of a column, that of its cell
CHUNK = 2**16  # rows that are scored at a time
Bad = Mapping[int, tuple[BadCell, ...]]  # refused cells, by the `ROW` of their unit
ENDINGS = {"Parquet": ("parquet", "pq"), "CSV": ("csv",), "Arrow": ("arrow", "ipc", "feather")}
KINDS = FrozenDict({end: kind for kind, ends in ENDINGS.items() for end in ends})
UNREADABLE = (pl.exceptions.PolarsError, pl.exceptions.PanicException, csv.Error, ValueError)
ARROW_FILE = b"ARROW1"  # a stream has no such mark
QUOTED = '"[^"]*"'


@frozen(eq=False)
class Table:
    """A table of evidence in wide form.

    Attributes:
        rows: `ROW`, `unit`, `bloc`, and the columns of *words*.
        heads: the columns of the frame or file, in its order.
        alike: stages that are most likely meant as another one: a row, its stage, and the other.
        file: its name.
        above: the lines of a file above its first row.
        bad: what was refused before any cell was read.
    """

    rows: pl.LazyFrame
    words: Mapping[str, Word]
    heads: tuple[str, ...]
    bad: Bad
    alike: tuple[tuple[int, str, str], ...] = ()
    file: str = "frame"
    above: int = 0

    @property
    def has_blocs(self) -> bool:
        """Whether the evidence names blocs; if not, all rows are in one."""
        return BLOC in self.heads

    def place(self, row: int, column: str) -> Span:
        """Return where a cell stands, by its row, counted from 1, and its column or measure."""
        named = column if column in self.heads else VALUE
        at = self.heads.index(named) if named in self.heads else 0
        return Span(self.file, row + self.above, at + 1)

    def chunks(self) -> Iterator[pl.DataFrame]:
        """Yield the rows in their order, some at a time; no rows are a chunk too."""
        rows = None
        for rows in self.rows.collect_batches(chunk_size=CHUNK, engine="streaming"):
            yield rows
        if rows is None:
            yield self.rows.collect()


def table_of(rows: pl.LazyFrame, bad: Bad, known: Vocabulary, stage: str | None) -> Table:
    """Return *rows*, wide or long, as a table in wide form.

    Args:
        rows: the columns of a frame or file, and under `ROW` the number of each row.
        bad: rows that were refused already.
        known: the names that its columns may have.
        stage: the stage whose rows are taken.

    Raises:
        ReportError: with every column that means nothing; or the stage is not clear.
    """
    own = f"{SELF_SCORE}:"  # which never counts
    names = {n: normalise(n.strip()) for n in rows.collect_schema().names() if n != ROW}
    rows = rows.drop(name for name in names if names[name].startswith(own))
    names = {name: shown for name, shown in names.items() if not shown.startswith(own)}
    words = read_header(list(names.values()), known)
    rows, alike = _at_stage(rows.rename(names), stage)
    if BLOC not in names.values():
        rows = rows.with_columns(pl.lit("-").alias(BLOC))
    if MEASURE in names.values():
        wide, bad = _gathered(rows.collect(), bad, known)
        words = {name: word for name in wide.columns if isinstance(word := known.read(name), Word)}
        rows = wide.lazy()
    return Table(rows, words, tuple(names.values()), bad, alike)


def _at_stage(
    rows: pl.LazyFrame, stage: str | None
) -> tuple[pl.LazyFrame, tuple[tuple[int, str, str], ...]]:
    """Return the rows of one stage without that column, and the stages that are written like another."""
    if STAGE not in rows.collect_schema().names():
        return rows, ()
    own = pl.col(STAGE).cast(pl.String).str.strip_chars()
    own = pl.when(own != "").then(own).otherwise(pl.lit(DEFAULT_STAGE))
    stages = rows.select(own.unique(maintain_order=True)).collect().to_series().to_list()
    if stage is None and len(stages) > 1:
        raise ReportError(diagnostic("E540", stages=", ".join(stages)))
    if stage is not None and stages and stage not in stages:
        raise ReportError(diagnostic("E541", stage=stage, stages=", ".join(stages)))
    alike = []
    for one, near in written_alike(stages):
        said, before = (_said(rows.filter(own == name)) for name in (one, near))
        if said.join(before, on=[UNIT, MEASURE], how="semi").collect().is_empty():
            first = rows.filter(own == one).select(pl.col(ROW).first()).collect().item()
            alike.append((first, one, near))
    return (rows if stage is None else rows.filter(own == stage)).drop(STAGE), tuple(alike)


def _said(rows: pl.LazyFrame) -> pl.LazyFrame:
    """Return of which units and measures *rows* say something."""
    text = rows.drop(ROW, STAGE, NOTE, BLOC, strict=False).cast(pl.String)
    if MEASURE not in text.collect_schema().names():
        text = text.unpivot(index=UNIT, variable_name=MEASURE, value_name=VALUE)
    return text.filter(pl.col(VALUE).str.strip_chars() != "").select(UNIT, MEASURE)


def _gathered(rows: pl.DataFrame, before: Bad, known: Vocabulary) -> tuple[pl.DataFrame, Bad]:
    """Return the units of a long table in the order in which they first appear, and what is wrong."""
    first = "#first"  # the row in which a unit first appears stands for it
    measure = pl.col(MEASURE).cast(pl.String).fill_null("").str.strip_chars().str.normalize("NFC")
    rows = rows.with_columns(measure, pl.col(ROW).first().over(UNIT, BLOC).alias(first))
    is_own = measure.str.starts_with(f"{SELF_SCORE}:")  # which never counts
    filled = rows.filter(~is_own & (pl.col(VALUE).cast(pl.String).str.strip_chars() != ""))
    meanings = {name: known.read(name) for name in filled[MEASURE].unique()}
    strange = {name: why for name, why in meanings.items() if isinstance(why, Diagnostic)}
    is_strange = pl.col(MEASURE).is_in(list(strange))
    once = pl.struct(first, MEASURE).is_first_distinct()
    bad = {row: list(before[row]) for row in before}
    for unit, row in rows.filter(pl.col(ROW).is_in(list(before))).select(first, ROW).iter_rows():
        bad.setdefault(unit, []).extend(bad.pop(row) if row != unit else ())
    for unit, row, name in filled.filter(is_strange).select(first, ROW, MEASURE).iter_rows():
        bad.setdefault(unit, []).append(BadCell(row + 1, MEASURE, name, strange[name]))
    filled = filled.filter(~is_strange)
    again = filled.filter(~once).select(first, ROW, MEASURE, UNIT)
    for unit, row, name, shown in again.iter_rows():
        twice = diagnostic("E511", unit=shown, measure=name)
        bad.setdefault(unit, []).append(BadCell(row + 1, name, None, twice))
    cells = filled.filter(once).pivot(MEASURE, index=first, values=[VALUE, ROW], separator=":")
    cells = cells.rename(lambda name: name.removeprefix(f"{VALUE}:"))
    heads = rows.filter(pl.col(ROW) == pl.col(first)).select(ROW, UNIT, BLOC)
    wide = heads.join(cells, left_on=ROW, right_on=first, how="left", maintain_order="left")
    return wide, {unit: tuple(found) for unit, found in bad.items()}


# Where rows come from


def as_frame(frame: object) -> pl.DataFrame:
    """Return a frame of any library, rows that are mappings, or a mapping of columns, as a frame of polars.

    Raises:
        ReportError: it is no frame.
    """
    try:
        frame = unmixed(frame)
        if isinstance(frame, Sequence) and all(isinstance(row, Mapping) for row in frame):
            names = dict.fromkeys(chain.from_iterable(frame))
            frame = {name: [row.get(name) for row in frame] for name in names}
        given: Any = frame
        if isinstance(frame, Mapping):
            given = {str(name): _of_one_kind(cells) for name, cells in frame.items()}
        rows = pl.DataFrame(given)
    except (*UNREADABLE, TypeError) as error:
        raise ReportError(diagnostic("E801", reason=f"{error}"[:300])) from error
    for name, kind in rows.schema.items():
        if kind == pl.Object:
            raise ReportError(diagnostic("E801", reason=name))
    return rows


def _of_one_kind(cells: Any) -> Any:
    """Return a list whose cells are of several types as texts: polars makes 1 of yes, and a number of a date."""
    kinds = {*map(type, cells)} - {NoneType} if isinstance(cells, list | tuple) else set()
    if len(kinds) < 2 and all(kind.__module__ == "builtins" for kind in kinds):  # noqa: PLR2004
        return cells
    held = [plain(cell) for cell in cells]
    _, *others = {type(cell) for cell in held} - {NoneType} or {str}
    return [None if cell is None else scalar_text(cell) for cell in held] if others else held


class FileError(CovenantError, OSError):
    """A file of columns cannot be read or written."""


def kind_of(path: Path) -> str:
    """Return the kind of a file by the end of its name.

    Raises:
        FileError: it has none that columns are read from.
    """
    ending = path.suffix.removeprefix(".").lower()
    if ending not in KINDS:
        near = did_you_mean(ending, KINDS)
        kinds = ", ".join(f".{known}" for known in KINDS)
        raise FileError(diagnostic("E805", file=path, kinds=kinds, suggestion=near and f".{near}"))
    return KINDS[ending]


def scan(path: Path) -> tuple[pl.LazyFrame, Bad, int]:
    """Return the rows of a file, numbered under `ROW`.

    Beside them are those of a CSV file that do not fit its header, and how many lines stand above the rows.
    """
    match kind_of(path):
        case "Parquet":
            return pl.scan_parquet(path, glob=False, row_index_name=ROW), {}, 0
        case "Arrow":
            with path.open("rb") as stream:
                if stream.read(len(ARROW_FILE)) != ARROW_FILE:
                    stream.seek(0)
                    return pl.read_ipc_stream(stream).with_row_index(ROW).lazy(), {}, 0
            return pl.scan_ipc(path, glob=False, row_index_name=ROW), {}, 0
    with path.open(encoding="utf-8-sig", newline="") as file:
        skipped, head, delimiter = heading(file)
    if head.endswith("\r"):  # polars would take the file for one line
        raise FileError(diagnostic("E806", file=path, kind="CSV", reason=r"\r without \n"))
    names = named(next(csv.reader([head], delimiter=delimiter), []))
    if twice := [name for name, count in Counter(names).items() if count > 1]:
        raise ReportError([diagnostic("E502", column=name) for name in twice])
    bad = _torn(path, skipped, delimiter, names)
    rows = pl.scan_csv(  # every cell stays the text that it is
        path, separator=delimiter, has_header=False, skip_lines=skipped, row_index_name=ROW, glob=False,
        schema=dict.fromkeys(names, pl.String()), missing_columns="insert", extra_columns="ignore",
    )  # fmt: skip
    for number in words_after_numbers(names, delimiter):
        name, before = names[number], names[number - 1]
        parted = pl.col(name).str.contains(DIGITS) & pl.col(before).str.contains(WHOLE)
        for row, text in rows.filter(parted).select(ROW, name).collect().iter_rows():
            bad[row] = (BadCell(row + 1, name, text, diagnostic("E507", column=name, text=text)),)
    if bad:
        # Nobody knows to which columns their cells belong; units and blocs mostly stand in front.
        whole, rest = ~pl.col(ROW).is_in(list(bad)), [n for n in names if n not in (UNIT, BLOC)]
        rows = rows.with_columns(pl.when(whole).then(name).alias(name) for name in rest)
    return (
        rows.filter(pl.any_horizontal(pl.col(name).is_not_null() for name in names)),
        bad,
        skipped,
    )


def _torn(
    path: Path, skipped: int, delimiter: str, names: list[str]
) -> dict[int, tuple[BadCell, ...]]:
    """Return the rows of a CSV file that have more or fewer cells than its header, which polars does not tell."""
    line, width = pl.col("line"), len(names)
    quotes = line.str.count_matches('"', literal=True).cum_sum() % 2
    goes_on = quotes.shift(1, fill_value=0) == 1  # a cell in quotes goes on from the line before
    cells = line.str.replace_all(QUOTED, "").str.count_matches(delimiter, literal=True) + 1
    doubtful = ((cells != width) & (line != "")) | goes_on | (quotes == 1)
    lines = pl.scan_lines(path, glob=False).slice(skipped)
    rows = lines.select(line, (~goes_on).cum_sum().alias(ROW), doubtful.alias("doubtful"))
    texts = rows.filter("doubtful").group_by(ROW, maintain_order=True).agg(line.str.join("\n"))
    bad: dict[int, tuple[BadCell, ...]] = {}
    for row, text in texts.collect().iter_rows():
        found = len(fitted(re.sub(QUOTED, "_", text).split(delimiter), names))
        if found != width and text.strip(delimiter + " "):
            why = diagnostic("E504", found=found, wanted=width)
            bad[row - 1] = (BadCell(row, UNIT, None, why),)
    return bad
