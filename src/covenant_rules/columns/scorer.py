"""Check and score a table as columns, a chunk of rows at a time.

A *chunk* has its cells as they were written. Its *numbers* are the same rows as numerators over their *scales*, beside
what each unit registered; `AT` is a row's position in the chunk. A *finding* is such a position, a column, and an
error or warning. An error *refuses* its row, which then gets no score.

The *roll* is the table of registrations, and a *form* is the covenant with one choice of indicators in its slots.
A *part* is the rows of a chunk that share one formula. A *situation* is what follows from a registration and its
*marks*, such as waivers, whatever the figures. *Aggregates* are values of a whole bloc, such as a mean.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import compress, islice

import numpy as np
import polars as pl
from attrs import evolve

from covenant_rules.columns.aggregates import Aggregates
from covenant_rules.columns.arrays import Ints, Mask
from covenant_rules.columns.cells import BadCell, Wrong, read_cells
from covenant_rules.columns.checks import judge_rows, suspect_rows
from covenant_rules.columns.evidence import AT, Evidence
from covenant_rules.columns.gaps import absent_zero_rows, split_unit_rows
from covenant_rules.columns.layout import EXACT, TOTAL, VETO, layout_of
from covenant_rules.columns.names import MARKS, Kind, NotPlainError, Word
from covenant_rules.columns.outcome import Request, warn_of_absent_units
from covenant_rules.columns.plan import Plan, plan
from covenant_rules.columns.plausibility import (
    ScaleSample,
    may_be_misscaled,
    percent_target_warnings,
)
from covenant_rules.columns.ranking import GROUP, NO_GROUP, RANKED
from covenant_rules.columns.roll import FORM, ID, MEMBER, PEER, SIGNED, Roll, roll_of
from covenant_rules.columns.situations import Situation
from covenant_rules.columns.sources import ROW
from covenant_rules.columns.tables import Table
from covenant_rules.compiled.roster import roster_of
from covenant_rules.compiled.switches import Role, split_variable_name
from covenant_rules.files.tabular.cells import BLOC, UNIT
from covenant_rules.text.diagnostics import Diagnostic, Severity, Span, diagnostic

UNKNOWN_UNIT = "E510"
SECOND_ROW = "E511"
BLANK_NAME = "E803"
MERGED_UNIT = "E804"
MORE_WARNINGS = "W772"
MAX_WARNED_ROWS = 100
MAX_LISTED = 400  # characters of the list of registered units


class Scorer:
    """A covenant and those who signed it, ready for one table.

    Raises:
        NotPlainError: the covenant needs what only the scoring of single units can do.
    """

    def __init__(self, request: Request, table: Table) -> None:
        """Fix the columns of the scores, and prepare what `scored` carries from one chunk of rows to the next."""
        self.roll = request.roll
        self.table = table
        known = self.roll.known.words
        # On Spark, the columns of other partitions decide the types of this one too.
        words = {name: known[name] for name in request.names_elsewhere & known.keys()}
        self.layout = layout_of(
            self.roll,
            {**words, **table.words},
            lines=request.lines,
            fractions=request.fractions,
            decimals=request.decimals,
            estimates=request.decimals is not None,
        )
        self.bad: list[BadCell] = []
        registrations = self.roll.bloc.registrations
        if any(request.year.jurors.values()) and not registrations:
            raise NotPlainError  # the id of a unit decides which marks count
        # Reports are checked against the whole year, even if `roll` scores only one period.
        self._year = roll_of(request.year, registrations)
        # The values of a whole bloc that rules read, such as its mean. `scored` computes them into `_of_blocs`.
        plans = [plan(form, frozenset()) for form in self._year.forms]
        needed = {symbol.name: symbol for own in plans for symbol in own.symbols()}
        self._aggregates = [
            symbol for name, symbol in needed.items() if split_variable_name(name)[0] is Role.BLOC
        ]
        self._of_blocs: Aggregates | None = None
        # Some warnings need the whole table, such as that of a 0.95 among per cents, or of a unit without a row. What
        # they need is gathered here, as are the counts of warnings that are too many to list.
        self._samples = [
            ScaleSample(name, word.quantity)
            for name, word in table.words.items()
            if word.kind is Kind.MEASURE and may_be_misscaled(word.quantity)
        ]
        self._warnings = list(table.warnings)
        self._warned_rows = 0
        self._unnamed_gaps = 0
        self._has_row = np.zeros(len(self.roll.members), bool)

    def scored(self) -> Iterator[pl.DataFrame]:
        """Yield the scores of all rows, in their order; refused cells are added to `bad`."""
        if self._aggregates:  # these take a first pass, since a bloc's units may lie in any chunk
            covenant = self._year.bloc.covenant
            self._of_blocs = Aggregates(self._aggregates, covenant, self._compared_parts())
        for chunk in self.table.chunks():
            # Turn the cells into numbers, and check them and the names of the units.
            numbers, scales, findings = self._read_with_blocs(chunk)
            self._add_to_samples(chunk, numbers, scales)
            findings += self._misplaced(numbers)
            gap_warnings: list[Wrong] = []
            if not self.roll.bloc.registrations:
                gap_warnings += split_unit_rows(numbers, self.table.words)
            # Check each row against its own covenant; a part is the rows that share one.
            parts = self._parts(numbers, scales, self._year)
            for part in parts:
                findings += self._foreign_cells(part)
                findings += self._inconsistent(part)
                findings += percent_target_warnings(part, chunk)
            # An error refuses its row. Only the other rows are warned of empty cells, and scored.
            is_refused = self._record_findings(chunk, findings)
            gap_warnings += self._absent_zeros(parts, is_refused)
            self._warn_of_gaps(chunk, gap_warnings, is_refused)
            if self.roll is not self._year:  # one period is scored alone, by a formula of its own
                parts = self._parts(numbers, scales, self.roll)
            rows = self._score(numbers, parts, is_refused)
            yield rows.hstack([chunk[UNIT], chunk[BLOC], numbers[GROUP]])

    def exact(self, is_wanted: Mask) -> pl.DataFrame:
        """Score some rows again, and return both ends of the results that were only estimated, as exact text.

        The ranking asks for this where rounded totals or tie-breakers look equal. *is_wanted* has an entry for each
        row of the whole table, which is read once more, since its numbers were not kept.
        """
        places = dict.fromkeys(self.layout.estimated)  # None for the places means text
        results = []
        start = 0
        for chunk in self.table.chunks():
            wanted = chunk.filter(is_wanted[start : start + len(chunk)])
            start += len(chunk)
            if wanted.is_empty():
                continue
            numbers, scales, _ = self._read_with_blocs(wanted)
            ends = []
            for part in self._parts(numbers, scales, self.roll):
                part_plan = _plan_of(part)
                known = part.known(part_plan.symbols(places))
                ends.append(part_plan.run(known, places).hstack([part.table[AT]]))
            # The parts have mixed up the rows, so their order is restored.
            results.append(pl.concat(ends, how="diagonal").sort(AT))
        return pl.concat(results, how="diagonal")

    def warnings(self) -> Iterator[Diagnostic]:
        """Yield the warnings about the rows that were scored, how many more there are, and the units without a row."""
        yield from self._warnings
        count = max(0, self._warned_rows - MAX_WARNED_ROWS) + self._unnamed_gaps
        if count:
            yield diagnostic(MORE_WARNINGS, Span(self.table.file, 1, 1), count=count)
        for sample in self._samples:
            yield from sample.warnings(self._year.bloc)
        if self.roll.bloc.registrations:
            absent = self.roll.table[ID].filter(~self._has_row)
            yield from warn_of_absent_units(self.roll, absent, self.table.file)

    def _compared_parts(self) -> Iterator[Evidence]:
        """Yield all units with the figures that blocs are compared by, and the marks that say who takes part.

        This is the first pass over the table, for values such as a bloc's mean. Other figures and targets are not
        read, which saves time, and wrong cells are left for the second pass to report.
        """
        # The key of `bloc:mean:revenue` is ("mean", "revenue").
        keys = [split_variable_name(symbol.name)[1] for symbol in self._aggregates]
        measures = {measure for _, measure in keys}
        words = {
            name: word
            for name, word in self.table.words.items()
            if name in measures or word.kind not in (Kind.MEASURE, Kind.TARGET)
        }
        for chunk in self.table.chunks():
            numbers, scales, _ = self._read(chunk, words)
            yield from self._split(numbers, scales, self._year)

    def _read_with_blocs(
        self, chunk: pl.DataFrame
    ) -> tuple[pl.DataFrame, Mapping[str, int], list[Wrong]]:
        """Return all cells of *chunk* like `_read`, beside the aggregates of each row's bloc."""
        numbers, scales, findings = self._read(chunk, self.table.words)
        if self._of_blocs is None:
            return numbers, scales, findings
        of_rows = numbers.select(GROUP).join(
            self._of_blocs.blocs, on=GROUP, how="left", maintain_order="left"
        )
        return numbers.hstack(of_rows.drop(GROUP)), {**scales, **self._of_blocs.scales}, findings

    def _read(
        self, chunk: pl.DataFrame, words: Mapping[str, Word]
    ) -> tuple[pl.DataFrame, Mapping[str, int], list[Wrong]]:
        """Return the columns *words* of *chunk* as numbers, with each unit's bloc and registration in front.

        Also return the denominator of each column, and the errors and warnings of the cells.
        """
        cells = read_cells(chunk, words, lambda: self.table.decimal_mark)
        heads = pl.DataFrame({AT: np.arange(len(chunk)), GROUP: self.table.blocs_of(chunk)})
        units = chunk[UNIT].cast(pl.String).fill_null("")
        if self.roll.bloc.registrations:
            heads = heads.hstack(self.roll.signed_by(units))
        else:  # nobody registered, so one blank registration serves every unit
            signed = self.roll.table.drop(ID).row(0, named=True)
            heads = heads.with_columns(units.str.strip_chars().alias(ID), **signed)
        numbers = heads.hstack(cells.numbers.get_columns())
        if Kind.RANKED in self.table.words:  # a no in this column takes a unit out of the ranking
            numbers = numbers.with_columns(pl.col(SIGNED) & (pl.col(Kind.RANKED).fill_null(1) != 0))
        return numbers, {**self.roll.scales, **cells.scales}, cells.wrong

    def _parts(
        self, numbers: pl.DataFrame, scales: Mapping[str, int], roll: Roll
    ) -> list[Evidence]:
        """Return the parts of a chunk, with the aggregates that differ by unit, such as its rank by a measure."""
        parts = self._split(numbers, scales, roll)
        if self._of_blocs is None:
            return list(parts)
        return [self._of_blocs.with_own(part) for part in parts]

    def _split(
        self, numbers: pl.DataFrame, scales: Mapping[str, int], roll: Roll
    ) -> Iterator[Evidence]:
        """Split the rows of a chunk into groups that can each be scored by one formula.

        Rows need different formulas if their units chose different indicators (`FORM`), or if they state the points
        of different criteria. Within a group, each row also gets its *situation*, which says what applies to it. That
        is worked out once for all rows with like registrations (`PEER`) and the same waivers, exemptions and
        rejections.
        """
        words = self.table.words
        stated_columns = [name for name, word in words.items() if word.kind is Kind.STATED]
        yes_no_columns = [name for name, word in words.items() if word.kind in MARKS]
        if not (stated_columns or yes_no_columns) and numbers[PEER].eq_missing(0).all():
            # The usual case: one part, with one situation.
            situation_of: Ints = np.zeros(len(numbers), np.int64)
            yield Evidence(
                roll.forms[0], numbers, scales, roll.same, [roll.situation(0)], situation_of
            )
            return
        # For each special column, whether a row uses it: any stated number does, even 0, and otherwise only a yes.
        is_set = [pl.col(name).is_not_null() for name in stated_columns]
        is_set += [pl.col(name).fill_null(0) != 0 for name in yes_no_columns]
        # A unit that nobody registered has no form, and is in no part.
        keys = numbers.select(AT, FORM, PEER, *is_set).drop_nulls(FORM)
        for (form, *_), rows in keys.partition_by(FORM, *stated_columns, as_dict=True).items():
            situations, situation_of = _situations(rows, [*stated_columns, *yes_no_columns], roll)
            table = numbers if len(rows) == len(numbers) else numbers[rows[AT]]
            yield Evidence(roll.forms[form], table, scales, roll.same, situations, situation_of)

    def _add_to_samples(
        self, chunk: pl.DataFrame, numbers: pl.DataFrame, scales: Mapping[str, int]
    ) -> None:
        """Keep enough figures of a chunk to find those in another scale, such as 0.95 for 95 %."""

        def owner(at: int, column: str) -> tuple[str, Span]:
            return numbers[ID][at], self.table.place(_row_of(chunk, at, column), column)

        for sample in self._samples:
            sample.add(numbers[sample.name], scales[sample.name], chunk[sample.name], owner)

    def _misplaced(self, numbers: pl.DataFrame) -> Iterator[Wrong]:
        """Yield an error for each row without a unit or a bloc, each second row of a unit, and each unknown unit.

        It also notes in `_has_row` which registered units were seen.
        """
        for column, is_blank in ((UNIT, numbers[ID] == ""), (BLOC, numbers[GROUP] == NO_GROUP)):
            for at in np.flatnonzero(is_blank.to_numpy()).tolist():
                yield at, column, diagnostic(BLANK_NAME, column=column)
        if not self.roll.bloc.registrations:
            return
        # Tick off the units of this chunk. If that adds fewer ticks than there are rows, some unit is repeated.
        is_registered = numbers[MEMBER].is_not_null()
        members = numbers[MEMBER].drop_nulls()
        count_before = np.count_nonzero(self._has_row)
        had_row = self._has_row[members.to_numpy()]
        self._has_row[members.to_numpy()] = True
        newly_seen = np.count_nonzero(self._has_row) - count_before
        if newly_seen < len(members):  # some unit had a row already, in this chunk or before
            is_second = had_row | ~members.is_first_distinct().to_numpy()
            for at in is_registered.arg_true().filter(is_second):
                yield at, UNIT, diagnostic(SECOND_ROW, unit=numbers[ID][at], measure=UNIT)
        if len(members) < len(numbers):
            yield from self._unregistered(numbers.filter(~is_registered & (numbers[ID] != "")))

    def _unregistered(self, numbers: pl.DataFrame) -> Iterator[Wrong]:
        """Yield an error for each of these rows: its unit was merged into another, or is not known at all."""
        roster = roster_of(self.roll.bloc)
        units = ", ".join(islice(roster.registrations, MAX_LISTED))[:MAX_LISTED]
        for at, unit in numbers.select(AT, ID).iter_rows():
            if unit in roster.successors:
                yield at, UNIT, diagnostic(MERGED_UNIT, unit=unit, into=roster.successors[unit][0])
            else:
                yield at, UNIT, diagnostic(UNKNOWN_UNIT, unit=unit[:80], units=units)

    def _foreign_cells(self, part: Evidence) -> Iterator[Wrong]:
        """Yield an error for each filled cell whose column is only for units with other indicators in their slots."""
        # If all units chose the same indicators, the header was checked for all of them already.
        if len(self.roll.forms) == 1 or part.table.is_empty():
            return
        own = self.roll.own[part.table[FORM][0]]
        for name, word in self.table.words.items():
            meaning = own.read(name)
            if isinstance(meaning, Diagnostic):
                # A no under a waiver, exemption or rejection says nothing, and so does no harm.
                is_filled = pl.col(name) != 0 if word.kind in MARKS else pl.col(name).is_not_null()
                yield from ((at, name, meaning) for at in part.table.filter(is_filled)[AT])

    def _inconsistent(self, part: Evidence) -> Iterator[Wrong]:
        """Yield what contradicts itself in a row: every error, and the warnings of the first rows.

        Judging a row is slow. So of the rows that can only get a warning, those after the first few are just counted.
        """
        to_judge, may_warn = suspect_rows(part)
        warned = np.flatnonzero(may_warn & ~to_judge)
        room = max(0, MAX_WARNED_ROWS - self._warned_rows)
        to_judge[warned[:room]] = True
        self._warned_rows += len(warned)
        if to_judge.any():
            yield from judge_rows(
                part.filter(to_judge), self._year, self.table.words, self._aggregates
            )

    def _absent_zeros(self, parts: Iterable[Evidence], is_refused: Mask) -> list[Wrong]:
        """Return warnings for the first blanks that earn nothing where 0 would be best; count the rows with more."""
        warnings: list[Wrong] = []
        for part in parts:
            accepted = part
            if is_refused.any():
                accepted = part.filter(~is_refused[part.table[AT].to_numpy()])
            named, unnamed_count = absent_zero_rows(accepted, self._year)
            warnings += named
            self._unnamed_gaps += unnamed_count
        return warnings

    def _record_findings(self, chunk: pl.DataFrame, findings: Sequence[Wrong]) -> Mask:
        """Store the errors among *findings* in `bad` and the rest as warnings; return the refused rows.

        A finding knows only its position in *chunk* and its column. Here it gets its place in the file, the value as
        it was written, and its unit.
        """
        is_refused = np.zeros(len(chunk), bool)
        if not findings and not self.table.bad:
            return is_refused
        units = chunk[UNIT].cast(pl.String).replace("", None)
        earlier_cells: list[BadCell] = []
        if self.table.bad:  # rows that were refused before any cell was read
            is_refused |= chunk[ROW].is_in(list(self.table.bad)).to_numpy()
            for at in np.flatnonzero(is_refused).tolist():
                of_row = self.table.bad[chunk[ROW][at]]
                earlier_cells += [evolve(cell, unit=units[at]) for cell in of_row]
        # Names of units that already have an error from an earlier reading are not refused a second time.
        refused_names = {
            cell.unit for cell in earlier_cells if cell.column == UNIT and cell.found.span
        }
        cells = []
        # Agreed points were renamed to be scored as stated ones; messages use the table's own heading.
        headings = {name: word.heading for name, word in self.table.words.items() if word.is_agreed}
        chunk = chunk.rename(headings)
        for at, name, problem in sorted(findings, key=lambda finding: finding[:2]):
            if name == UNIT and units[at] in refused_names:
                continue
            column = headings.get(name, name)
            value = chunk[column][at] if column in chunk else None
            cells.append(BadCell(_row_of(chunk, at, column), column, value, problem, units[at]))
            is_refused[at] |= problem.severity is Severity.ERROR
        self._store_problems([*earlier_cells, *cells])
        return is_refused

    def _store_problems(self, cells: Iterable[BadCell]) -> None:
        """Give the problem of each cell its place in the file; keep errors in `bad`, and the rest as warnings."""
        for cell in cells:
            span = cell.found.span or self.table.place(cell.row, cell.column)
            located = evolve(cell.found, span=span)
            if located.severity is Severity.ERROR:
                self.bad.append(evolve(cell, found=located))
            else:
                self._warnings.append(located)

    def _warn_of_gaps(self, chunk: pl.DataFrame, gaps: Sequence[Wrong], is_refused: Mask) -> None:
        for at, column, warning in gaps:
            if not is_refused[at]:  # a refused cell only looks empty
                span = self.table.place(_row_of(chunk, at, column), column)
                self._warnings.append(evolve(warning, span=span))

    def _score(
        self, numbers: pl.DataFrame, parts: Iterable[Evidence], is_refused: Mask
    ) -> pl.DataFrame:
        """Return a row of scores for each row of a chunk, in its order; that of a refused unit is empty."""
        accepted = (part.filter(~is_refused[part.table[AT].to_numpy()]) for part in parts)
        scores = [self._score_part(part) for part in accepted if len(part.table)]
        # A single part with all rows is in order already.
        if len(scores) == 1 and not is_refused.any():
            return scores[0].drop(AT)
        # Nothing is known of a refused unit, but its bloc counts it.
        refused = numbers.filter(is_refused).select(
            AT, pl.col(SIGNED).fill_null(value=True).alias(RANKED)
        )
        # The empty frame supplies all columns, even if every row was refused.
        empty = pl.DataFrame(schema=self.layout.schema)
        return pl.concat([empty, *scores, refused], how="diagonal").sort(AT).drop(AT)

    def _score_part(self, part: Evidence) -> pl.DataFrame:
        """Return the scores of rows that share one formula, each with its position in the chunk."""
        part_plan = _plan_of(part)
        # The wanted results that this part has, each with its number of decimals.
        places = {
            name: decimals
            for name, decimals in self.layout.places.items()
            if name in part_plan.results
        }
        # Totals are given as ranges while a figure is missing. The other points are then just null.
        if_settled = places.keys() - {TOTAL, EXACT}
        # A veto is 1 or 0, and so has no decimals.
        places |= {name: 0 for name in part_plan.results if name.startswith(VETO)}
        known = part.known(part_plan.symbols(places))
        ends = part_plan.run(known, places, if_settled, self.layout.roundings)
        rows = self.layout.rows(ends, pl.Series(part.unclassified()), part.table[SIGNED])
        return rows.hstack([part.table[AT]])


def _plan_of(part: Evidence) -> Plan:
    """Return the formulas of a part; all its situations state the same points, so the first speaks for them."""
    return plan(part.covenant, part.situations[0].evidence.participation.stated)


def _situations(
    rows: pl.DataFrame, special_columns: Sequence[str], roll: Roll
) -> tuple[list[Situation], Ints]:
    """Return the distinct situations of *rows*, and for each row the index of its own.

    A situation follows from a row's `PEER`, which stands for its registration, and from the *special_columns* that
    it uses, such as a waiver. *rows* has a yes or no for each of those.
    """
    combinations = rows.drop(AT, FORM).unique(maintain_order=True)
    situations = [
        roll.situation(peer, tuple(compress(special_columns, is_used)))
        for peer, *is_used in combinations.iter_rows()
    ]
    numbered = combinations.with_row_index(ROW)
    indexes = rows.join(numbered, on=combinations.columns, maintain_order="left")[ROW]
    return situations, indexes.to_numpy()


def _row_of(chunk: pl.DataFrame, at: int, column: str) -> int:
    """Return the row of the frame or file, counted from 1, in which a cell stands."""
    # A cell that came from a long table has a row of its own.
    own = chunk.get_column(f"{ROW}:{column}", default=chunk[ROW])[at]
    return int(chunk[ROW][at] if own is None else own) + 1
