"""Tables of figures in one form: a row for each unit, whatever frame or file they come from.

That form is *wide*, with a column for each measure. A *long* table has the measure's name under `measure` and its
figure under `value`, and is pivoted here. *heads* are the names in the header, and *words* their meanings.
`ROW` numbers the rows of the source from 0; a *bad* one is refused. A *finding* is a row, a column and a diagnostic.
`NotPlainError` leaves a table to the *readers of a folder*, the slower code by which `load` reads reports.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property

import numpy as np
import polars as pl
from attrs import evolve, frozen

from covenant_rules.columns.arrays import Ints, Mask
from covenant_rules.columns.cells import THREE_DIGITS, BadCell, Wrong
from covenant_rules.columns.names import MARKS, Kind, NotPlainError, Vocabulary, Word, read_header
from covenant_rules.columns.outcome import warn_of_absent_units
from covenant_rules.columns.ranking import NO_GROUP, BlocNumbers
from covenant_rules.columns.roll import ID, Roll
from covenant_rules.columns.sources import (
    ROW,
    SERIAL,
    SKIPPED,
    Bad,
    Part,
    Source,
    as_text,
    chunks_of,
)
from covenant_rules.columns.spellings import one_spelling
from covenant_rules.files.reports.corrected_stages import NOTHING_TO_CORRECT
from covenant_rules.files.reports.mark_reader import REPORTED_TWICE
from covenant_rules.files.tabular.cells import (
    AGREED,
    BLOC,
    DEFAULT_STAGE,
    MEASURE,
    NOTE,
    SELF_SCORE,
    STAGE,
    STATED,
    UNIT,
    VALUE,
)
from covenant_rules.files.tabular.date_order import MONTH_FIRST
from covenant_rules.files.tabular.frame_columns import check_single_floats
from covenant_rules.files.tabular.plausibility import similarly_spelt_stages
from covenant_rules.files.tabular.row_facts import BLANK_STAGE
from covenant_rules.files.tabular.rows import NO_ROWS
from covenant_rules.files.tabular.values import shown_decimal_mark
from covenant_rules.formula.quantity import Unit
from covenant_rules.scoring.report_checks import choose_stage_among
from covenant_rules.text.diagnostics import Diagnostic, Span, diagnostic
from covenant_rules.text.language import normalise
from covenant_rules.text.stages import corrected_stages, stage_key

SIMILAR_STAGES = "W502"
REPEATED_UNIT = "W771"
CHUNK = 2**17  # rows that are scored at a time


@frozen(eq=False)
class Table:
    """A table of evidence in wide form.

    Attributes:
        rows: `ROW`, `unit`, `bloc`, and the columns of *words*.
        heads: the columns of the frame or file, in its order.
        bad: what was refused before any cell was read.
        has_blocs: whether the rows or their registrations name blocs; if not, all are in one.
    """

    source: Source
    rows: pl.DataFrame | pl.LazyFrame
    words: Mapping[str, Word]
    heads: tuple[str, ...]
    bad: Bad
    has_blocs: bool
    warnings: Sequence[Diagnostic]

    @property
    def file(self) -> str:
        """The name that diagnostics show."""
        return self.source.file

    def place(self, row: int, column: str) -> Span:
        """Return where a cell stands, by its row, counted from 1, and its column or measure."""
        # A table that was joined from several files has a part for each.
        part = self.source.part_of(row - 1) or Part(0, self.file, self.source.above, self.heads)
        # A long table has no column for a measure.
        named = column if column in part.heads else VALUE
        at = part.heads.index(named) if named in part.heads else 0
        return Span(part.file, row - part.start + part.above, at + 1)

    def chunks(self) -> Iterator[pl.DataFrame]:
        """Yield the rows in their order, some at a time."""
        return chunks_of(self.rows, CHUNK)

    def blocs_of(self, rows: pl.DataFrame) -> Ints:
        """Return the number of the bloc of each of some *rows*."""
        return self._blocs.of(rows[BLOC]) if self.has_blocs else np.full(len(rows), NO_GROUP + 1)

    @cached_property
    def names(self) -> pl.DataFrame:
        """The `ROW`, `unit` and `bloc` of all rows, which are held whole even of a large file."""
        return self.rows.lazy().select(ROW, as_text(UNIT), BLOC).collect()

    @cached_property
    def _blocs(self) -> BlocNumbers:
        return BlocNumbers(self.names[BLOC])

    @cached_property
    def decimal_mark(self) -> str | None:
        """The decimal mark of the figures of all stages, where they agree on one.

        Raises:
            NotPlainError: they come from several files, each of which has its own.
        """
        if self.source.parts:
            raise NotPlainError
        rows = self.source.rows.lazy()
        if MEASURE not in self.heads:  # make the text columns of a wide table long
            texts = pl.selectors.string() & pl.selectors.by_name(*self.words)
            rows = rows.select(texts).unpivot(variable_name=MEASURE, value_name=VALUE)
        text = pl.col(VALUE)
        # Only the size of a number like `2.500` can tell its mark. Of all others one of each shape is enough,
        # so that few are parsed: `95,5` and `87,3` are both `11,1`.
        depends_on_size = text.str.contains(THREE_DIGITS)
        # The further decimals of a computed rate tell no more.
        short = text.str.replace("^(-?[0-9]{1,9}[.,][0-9]{4})[0-9]{1,24}$", "$1")
        shape = pl.when(depends_on_size).then(text).otherwise(short.str.replace_all("[2-9]", "1"))
        spellings = rows.filter(text.str.contains("[.,]")).select(MEASURE, shape).unique()
        # The table has a mark only if all figures that show one show the same.
        marks = {
            shown_decimal_mark(text, self.words[name].quantity)
            for name, text in spellings.collect().iter_rows()
            if name in self.words and self.words[name].kind is Kind.MEASURE
        } - {None}
        return marks.pop() if len(marks) == 1 else None


def table_of(source: Source, roll: Roll, stage: str | None) -> Table:
    """Return the rows of one stage as a table with a row for each unit and a column for each measure.

    That is the one form which the scorer reads. A long table, which has a row for each unit and measure, is pivoted.
    The cells stay as they were written.

    Raises:
        NotPlainError: it has more than ids and figures.
        ReportError: the stage is not clear.
    """
    if not roll.fits:  # the registered targets need more than 128 bits
        raise NotPlainError
    # Find what each column means, and drop those that are not scored, such as serial numbers.
    names = {name: normalise(name.strip()) for name in source.header}
    heads = tuple(names.values())
    words = _words_of(heads, roll.known)
    unread = pl.selectors.starts_with(SERIAL, SKIPPED)
    source = evolve(source, rows=source.rows.rename(names).drop(unread))
    source = _agreed_as_stated(_without_cells_of_bad_rows(source), words)
    if _may_be_month_first(source, roll):
        raise NotPlainError  # the readers of a folder compare its dates to tell day from month

    # Keep one stage, and make it wide.
    rows, findings = _at_stage(source.rows.lazy(), stage, roll.bloc.covenant.corrects)
    warnings = [*source.warnings, *_lost_digits(source, heads)]
    # Without registrations, only the rows of other stages can show that a unit is missing from this one.
    if STAGE in heads and not roll.bloc.registrations:
        warnings += warn_of_absent_units(roll, _units_left_out(source, rows), source.file)
    rows = _with_blocs(rows, roll)
    bad = source.bad
    wide: pl.DataFrame | pl.LazyFrame = rows
    if MEASURE in heads:
        wide, bad = _pivot(rows.collect(), source, roll.known)
        words = {name: roll.known.words[name] for name in wide.columns if name in roll.known.words}
    elif isinstance(source.rows, pl.DataFrame):  # what was in memory stays there
        wide = rows.collect()

    # A warning about the table as a whole stands at its first unit.
    if not source.count:
        findings.append((0, UNIT, diagnostic(NO_ROWS)))
    elif STAGE not in heads and (warning := _nothing_to_correct(stage or DEFAULT_STAGE, roll)):
        findings.append((0, UNIT, warning))
    has_blocs = BLOC in heads or not roll.blocs.is_empty()
    table = Table(source, wide, words, heads, bad, has_blocs, warnings)
    if not roll.bloc.registrations:
        # With registrations, the scorer refuses a unit's second row. Without, two units may share a name.
        findings += _repeated_units(table)
    # Only the finished table can give each finding its place in the file. It holds the list `warnings` itself, so
    # what is added here reaches it. Findings count rows from 0, and places from 1.
    warnings += (evolve(why, span=table.place(row + 1, column)) for row, column, why in findings)
    return table


def _without_cells_of_bad_rows(source: Source) -> Source:
    """Empty the rows that do not fit the header, except for units and blocs, which mostly stand in front."""
    # The refused rows of joined tables are tasks, which do fit their header.
    if not source.bad or source.parts:
        return source
    is_whole = ~pl.col(ROW).is_in(list(source.bad))
    cells = pl.when(is_whole).then(pl.exclude(ROW, UNIT, BLOC))
    return evolve(source, rows=source.rows.with_columns(cells))


def _lost_digits(source: Source, heads: Sequence[str]) -> Iterator[Diagnostic]:
    """Yield the warnings about columns of 32-bit floats, which keep only about seven digits."""
    for name, kind in source.rows.collect_schema().items():
        if kind == pl.Float32:
            start = Span(source.file, 1, heads.index(name) + 1 if name in heads else 1)
            yield from check_single_floats(source.column(pl.col(name)).to_arrow(), name, start)


def _units_left_out(source: Source, kept: pl.LazyFrame) -> pl.Series:
    """Return the units of *source* that have none of the *kept* rows.

    These reported at other stages only. Two spellings of a name count as one unit.
    """
    rows = source.rows.lazy().select(ROW, as_text(UNIT)).collect()
    is_kept = rows[ROW].is_in(kept.select(ROW).collect()[ROW].implode())
    if is_kept.all():
        return rows[UNIT].clear()
    units = one_spelling(rows[UNIT].str.strip_chars())
    is_absent = ~units.is_in(units.filter(is_kept).implode()) & (units != "")
    return units.filter(is_absent).unique(maintain_order=True)


def _words_of(heads: Sequence[str], known: Vocabulary) -> dict[str, Word]:
    """Return the meaning of the columns that count; self-scores, row numbers and skipped columns do not.

    Agreed points are scored as stated ones, so their word stands under `points:ID`, with `is_agreed` set.
    """
    stated = {
        name: STATED + name.removeprefix(AGREED) for name in heads if name.startswith(f"{AGREED}:")
    }
    counting = [
        stated.get(name, name)
        for name in heads
        if not name.startswith((f"{SELF_SCORE}:", SERIAL, SKIPPED))
    ]
    words = read_header(counting, known)
    return words | {name: evolve(words[name], is_agreed=True) for name in stated.values()}


def _agreed_as_stated(source: Source, words: Mapping[str, Word]) -> Source:
    """Return *source* with its columns of agreed points renamed to those of stated points, as *words* has them.

    Raises:
        NotPlainError: some lack the note that says who agreed.
    """
    names = {word.heading: name for name, word in words.items() if word.is_agreed}
    if not names:
        return source
    if NOTE not in source.rows.collect_schema():
        raise NotPlainError
    has_points = pl.any_horizontal(pl.col(*names).cast(pl.String).fill_null("") != "")
    has_note = pl.col(NOTE).cast(pl.String).fill_null("").str.contains(r"\w")
    if source.rows.lazy().select((has_points & ~has_note).any()).collect().item():
        raise NotPlainError
    return evolve(source, rows=source.rows.rename(names))


def has_self_scores(table: Table) -> bool:
    """Say whether units give themselves points, which columns pass over."""
    prefix = f"{SELF_SCORE}:"
    if MEASURE in table.heads:
        return bool(table.source.column(as_text(MEASURE).str.starts_with(prefix).any()).item())
    return any(name.startswith(prefix) for name in table.heads)


def _may_be_month_first(source: Source, roll: Roll) -> bool:
    """Say whether the covenant has dates, and some cell looks like a date with its month before its day."""
    measures = roll.bloc.covenant.measures.values()
    if all(measure.quantity.unit is not Unit.DATE for measure in measures):
        return False
    texts = pl.selectors.string().exclude(UNIT, STAGE, NOTE, BLOC)
    matches = source.rows.lazy().select(texts.str.contains(MONTH_FIRST.pattern).any())
    return any(column.any() for column in matches.collect())


def _with_blocs(rows: pl.LazyFrame, roll: Roll) -> pl.LazyFrame:
    """Return *rows* with a column `bloc`: their own, that of their registrations, or else "-" for all."""
    registered = roll.blocs
    if BLOC in rows.collect_schema():
        if len(registered):
            raise NotPlainError  # the readers of a folder check that the two agree
        return rows
    if registered.is_empty():
        return rows.with_columns(pl.lit("-").alias(BLOC))
    blocs = (
        pl.col(UNIT).cast(pl.String).replace_strict(registered[ID], registered[BLOC], default=None)
    )
    return rows.with_columns(blocs.alias(BLOC))


def _repeated_units(table: Table) -> Iterator[Wrong]:
    """Warn of the first unit that has two rows in its bloc.

    This is for tables without registrations, where two rows may also be two units of one name, so it is no error.

    Raises:
        NotPlainError: a long table spells a unit in two ways.
    """
    rows = table.names
    names = one_spelling(rows[UNIT])
    hashes = np.sort(names.hash().to_numpy())  # ten times sooner than texts are counted
    if (hashes[1:] != hashes[:-1]).all():  # no name stands twice, in any bloc
        return
    keys = pl.DataFrame({UNIT: names, BLOC: table.blocs_of(rows)})
    is_repeated = ~pl.struct(UNIT, BLOC).is_first_distinct() & (pl.col(UNIT) != "")
    repeated = rows.filter(keys.select(is_repeated).to_series())
    if repeated.is_empty():
        return
    if MEASURE in table.heads:
        raise NotPlainError
    row, unit, _ = repeated.row(0)
    yield row, UNIT, diagnostic(REPEATED_UNIT, unit=unit, count=len(repeated))


def pick_stage(stages: Sequence[str], wanted: str | None, corrects: Mapping[str, str]) -> str:
    """Return the stage to score: the wanted one in any spelling, or else the deciding one.

    Raises:
        ReportError: no row has it.
    """
    spellings: dict[str, str] = {}
    for stage in stages:
        spellings.setdefault(stage_key(stage), stage)
    return choose_stage_among(list(spellings.values()), wanted, corrects)


def _nothing_to_correct(stage: str, roll: Roll) -> Diagnostic | None:
    """Return a warning if *stage* only corrects an earlier one, which a table without stages cannot have."""
    earlier = corrected_stages(stage, roll.bloc.covenant.corrects)
    if not earlier:
        return None
    return diagnostic(NOTHING_TO_CORRECT, stage=stage, earlier=earlier[0])


def _share_a_figure(rows: pl.LazyFrame, other_rows: pl.LazyFrame) -> bool:
    """Say whether some unit reports the same measure in both."""
    shared = _filled_cells(rows).join(_filled_cells(other_rows), on=[UNIT, MEASURE], how="semi")
    return not shared.collect().is_empty()


def _at_stage(
    rows: pl.LazyFrame, wanted: str | None, corrects: Mapping[str, str]
) -> tuple[pl.LazyFrame, list[Wrong]]:
    """Return the rows of one stage without that column, and warnings about the stages.

    A blank stage is the default one. It gets a warning beside other stages, as does one that seems to be a typo.
    """
    if STAGE not in rows.collect_schema():
        return rows, []
    written = pl.col(STAGE).cast(pl.String).str.strip_chars().fill_null("")
    grouped = rows.group_by(written, maintain_order=True).agg(pl.col(ROW).first())
    # Note where each spelling of a stage first stands, for the warnings, and group the spellings of one stage.
    first_rows: dict[str, int] = dict(grouped.collect().iter_rows())
    spellings_by_key: dict[str, list[str]] = {}
    for spelling in first_rows:
        spellings_by_key.setdefault(stage_key(spelling or DEFAULT_STAGE), []).append(spelling)
    stages = [spellings[0] or DEFAULT_STAGE for spellings in spellings_by_key.values()]

    def rows_of(stage: str) -> pl.LazyFrame:
        return rows.filter(written.is_in(spellings_by_key.get(stage_key(stage), [""])))

    warnings = []
    others = [stage for stage in stages if stage_key(stage) != DEFAULT_STAGE]
    if others and "" in first_rows:
        warnings.append((first_rows[""], STAGE, diagnostic(BLANK_STAGE, stage=others[0])))
    for stage, near in similarly_spelt_stages(stages):
        # If no unit has the same measure under both, they are likely one stage.
        if not _share_a_figure(rows_of(stage), rows_of(near)):
            first_spelling = spellings_by_key[stage_key(stage)][0]
            row = first_rows[first_spelling]
            warnings.append((row, STAGE, diagnostic(SIMILAR_STAGES, stage=stage, near=near)))
    return rows_of(pick_stage(stages, wanted, corrects)).drop(STAGE), warnings


def _filled_cells(rows: pl.LazyFrame) -> pl.LazyFrame:
    """Return the unit and the measure of each filled cell of a wide or long table."""
    text = rows.drop(ROW, STAGE, NOTE, BLOC, strict=False).cast(pl.String)
    if MEASURE not in text.collect_schema().names():
        text = text.unpivot(index=UNIT, variable_name=MEASURE, value_name=VALUE)
    return text.filter(pl.col(VALUE).str.strip_chars() != "").select(UNIT, MEASURE)


def _pivot(rows: pl.DataFrame, source: Source, known: Vocabulary) -> tuple[pl.DataFrame, Bad]:
    """Return a long table in wide form, its units in the order in which they first appear, and its refused cells.

    A row is refused if its measure is unknown, or if its unit has that figure already.

    Raises:
        NotPlainError: the readers of a folder have more to say.
    """
    # Units and measures are numbered; `unit_of` and `name_of` have the numbers of each row.
    is_first, unit_of = _units_of(rows)
    heads = rows.select(ROW, UNIT, BLOC).filter(is_first)
    names, name_of = _measures_of(rows)
    is_filled = _counting_rows(rows, names, name_of)
    used = pl.Series(name_of[is_filled]).unique(maintain_order=True)
    meanings = {number: known.read(names[number]) for number in used}
    unknown = {number: why for number, why in meanings.items() if isinstance(why, Diagnostic)}

    refusals = _earlier_refusals(rows, source)
    is_unknown = is_filled & np.isin(name_of, list(unknown))
    for at in np.flatnonzero(is_unknown).tolist():
        number = int(name_of[at])
        cell = BadCell(rows[ROW][at] + 1, MEASURE, names[number], unknown[number])
        refusals.append((at, (cell,)))

    is_accepted = is_filled & ~is_unknown
    measures = [number for number in used if number not in unknown]
    positions, repeats = _first_positions(
        is_accepted, name_of, unit_of, measures, name_count=len(names), unit_count=len(heads)
    )
    for first, at in repeats:
        cell = _reported_twice(rows, source, names[int(name_of[at])], first, at)
        refusals.append((at, (cell,)))

    columns = _wide_columns(rows, positions, [names[number] for number in measures])
    return heads.hstack(columns), _refusals_by_unit(refusals, heads[ROW], unit_of)


def _earlier_refusals(rows: pl.DataFrame, source: Source) -> list[tuple[int, tuple[BadCell, ...]]]:
    """Return the position of each of *rows* that was refused when *source* was read, with its refused cells."""
    # Several rows may have one `ROW`, and only the first gets its cells.
    unclaimed = dict(source.bad)
    positions = rows[ROW].is_in(list(source.bad)).arg_true()
    return [(at, unclaimed.pop(rows[ROW][at], ())) for at in positions]


def _first_positions(
    is_accepted: Mask,
    name_of: Ints,
    unit_of: Ints,
    measures: Sequence[int],
    *,
    name_count: int,
    unit_count: int,
) -> tuple[Ints, list[tuple[int, int]]]:
    """Return which accepted row of a long table fills each cell of the wide one, and the rows that repeat a cell.

    *name_of* and *unit_of* number the measure and the unit of each row. `positions[m, u]` is the first row that gives
    `measures[m]` of unit u, or the number of rows if none does. A repeat is a pair of that row and a later one.
    """
    accepted = np.flatnonzero(is_accepted).astype(np.uint32)
    column_of = np.zeros(name_count, np.uint32)
    column_of[measures] = np.arange(len(measures))
    cells = (column_of[name_of[accepted]], unit_of[accepted])
    positions = np.full((len(measures), unit_count), len(is_accepted), np.uint32)
    np.minimum.at(positions, cells, accepted)
    first_rows = positions[cells]
    is_repeat = first_rows != accepted
    repeats = zip(first_rows[is_repeat].tolist(), accepted[is_repeat].tolist(), strict=True)
    return positions, list(repeats)


def _reported_twice(
    rows: pl.DataFrame, source: Source, measure: str, first: int, at: int
) -> BadCell:
    """Return the refused cell of the row *at*, which gives the figure that the row *first* gave already."""
    if source.part_of(rows[ROW][first]) is not source.part_of(rows[ROW][at]):
        raise NotPlainError  # they are in different files, and the readers of a folder name both
    error = diagnostic(REPORTED_TWICE, unit=rows[UNIT][at], measure=measure)
    return BadCell(rows[ROW][at] + 1, measure, rows[VALUE][at], error)


def _refusals_by_unit(
    refusals: Sequence[tuple[int, tuple[BadCell, ...]]], first_rows: pl.Series, unit_of: Ints
) -> Bad:
    """Gather the refused cells of a long table under the first row of their unit, which is its row in the wide one."""
    by_row: dict[int, list[BadCell]] = {}
    for at, cells in refusals:
        by_row.setdefault(first_rows[int(unit_of[at])], []).extend(cells)
    return {row: tuple(cells) for row, cells in by_row.items()}


def _counting_rows(rows: pl.DataFrame, names: pl.Series, name_of: Ints) -> Mask:
    """Return the rows of a long table that have a value and are no self-score; *name_of* indexes *names* by row.

    Raises:
        NotPlainError: a waiver, exemption or rejection has a reason in its note, but neither yes nor no.
    """
    is_blank = rows.select(as_text(VALUE).str.strip_chars() == "").to_series().to_numpy()
    if NOTE in rows:
        is_mark = names.str.contains(f"^({'|'.join(MARKS)}):").to_numpy()[name_of]
        has_note = rows.select(as_text(NOTE) != "").to_series().to_numpy()
        if (is_mark & is_blank & has_note).any():
            raise NotPlainError
    is_self_score = names.str.starts_with(f"{SELF_SCORE}:").to_numpy()[name_of]
    counts: Mask = ~is_blank & ~is_self_score
    return counts


def _wide_columns(rows: pl.DataFrame, positions: Ints, measures: Sequence[str]) -> list[pl.Series]:
    """Return two columns for each of *measures*: its values, and under `#row:MEASURE` the rows that they came from.

    `positions[m, u]` is where the long table has measure m of unit u, or `len(rows)` if nowhere.
    """
    long = rows.select(VALUE, ROW)
    # A last row of nulls serves the empty cells.
    long = pl.concat([long, long.clear(1)], rechunk=True)
    values, lines = (column.gather(positions.ravel()) for column in long)
    _, unit_count = positions.shape
    columns = []
    for index, measure in enumerate(measures):
        start = index * unit_count
        columns.append(values.slice(start, unit_count).alias(measure))
        columns.append(lines.slice(start, unit_count).alias(f"{ROW}:{measure}"))
    return columns


def _units_of(rows: pl.DataFrame) -> tuple[Mask, Ints]:
    """Return the rows of a long table in which a unit first appears, and the number of each row's unit.

    >>> is_first, unit_of = _units_of(pl.DataFrame({UNIT: ["b", "b", "a", "b"], BLOC: "-"}))
    >>> is_first.tolist(), unit_of.tolist()
    ([True, False, True, False], [0, 0, 1, 0])
    """
    # The rows of a unit mostly follow each other, so only the first of each run is looked up.
    changes = [pl.col(name).ne_missing(pl.col(name).shift()) for name in (UNIT, BLOC)]
    starts_run = rows.select(pl.any_horizontal(changes)).to_series().to_numpy(writable=True)
    starts_run[:1] = True
    starts = np.flatnonzero(starts_run)
    # A unit is known by the row in which it first appears. Numbering those rows numbers the units, and each run's
    # number is then repeated for all its rows.
    runs = rows.select(UNIT, BLOC).filter(starts_run).with_columns(pl.Series(ROW, starts))
    first_rows = runs.select(pl.col(ROW).first().over(UNIT, BLOC)).to_series().to_numpy()
    firsts, unit_of_run = np.unique(first_rows, return_inverse=True)
    is_first = np.zeros(len(rows), bool)
    is_first[firsts] = True
    return is_first, np.repeat(unit_of_run.astype(np.uint32), np.diff(starts, append=len(rows)))


def _measures_of(rows: pl.DataFrame) -> tuple[pl.Series, Ints]:
    """Return the distinct names of measures in a long table, and the number of each row's."""
    written = rows.select(as_text(MEASURE)).to_series()
    spellings = written.unique()
    cleaned = spellings.str.strip_chars().str.normalize("NFC")
    names = cleaned.unique()
    # A cast to an enum gives each text its index: from a row to its spelling, and from that to its name.
    numbers = cleaned.cast(pl.Enum(names)).to_physical().to_numpy()
    return names, numbers[written.cast(pl.Enum(spellings)).to_physical().to_numpy()]
