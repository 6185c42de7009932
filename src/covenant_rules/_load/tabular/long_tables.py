"""Read a large table with one figure or one task in each row, such as those of a province's officials.

This is a shortcut. An *owner* is what a row writes in its columns of unit, stage and bloc. If all rows of an owner
are plain, they become one `Bundle`. All other rows are *odd*. They go to the ordinary reader, under the same header and
with the numbers of their lines, and so get the usual diagnostics. `IrregularError` hands the whole file to that reader.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import partial
from heapq import merge
from itertools import compress, pairwise, starmap
from operator import attrgetter, ne
from statistics import mode

from attrs import evolve

from covenant_rules._common.diagnostics import Diagnostic, ReportError, Span, diagnostic
from covenant_rules._common.names import name_key
from covenant_rules._load.tabular.arrow_blocks import ArrowBlocks
from covenant_rules._load.tabular.bundlers import (
    FigureBundler,
    NotPlainError,
    TaskBundler,
    UnitRows,
)
from covenant_rules._load.tabular.cells import (
    BLOC,
    MEASURE,
    NOTE,
    STAGE,
    TASK,
    UNIT,
    Bundle,
    Cell,
    Origin,
)
from covenant_rules._load.tabular.csv_blocks import Block, Columns, CsvBlocks, IrregularError
from covenant_rules._load.tabular.csv_reader import TOO_MANY_VALUES
from covenant_rules._load.tabular.figures import figure_cells
from covenant_rules._load.tabular.found_table import Table
from covenant_rules._load.tabular.grid import Grid, cell_text
from covenant_rules._load.tabular.labels import (
    LIST,
    TASK_NUMBERS,
    column_role,
    is_post,
    may_be_no_unit,
)
from covenant_rules._load.tabular.layout import Figures
from covenant_rules._load.tabular.limits import MAX_CELLS, MAX_LINES, MAX_PLAIN_LINES
from covenant_rules._load.tabular.period_checks import dating_columns, has_doubtful_periods
from covenant_rules._load.tabular.row_facts import RowFacts, read_facts
from covenant_rules._load.tabular.rows import file_cells
from covenant_rules._load.tabular.tables import MAX_TITLE_ROWS, find_tables
from covenant_rules._load.tabular.task_lists import task_cells
from covenant_rules._load.tabular.totals import MAX_COMPARED_ROWS, Label, label_kind
from covenant_rules._load.tabular.vocabulary import Vocabulary


class LongTable:
    """The table that such a file or frame begins with.

    Attributes:
        head: its first rows, which tell what kind of table it is.

    Raises:
        IrregularError: it is another kind of table.
        ReportError: it is too large.
    """

    def __init__(self, blocks: CsvBlocks | ArrowBlocks, vocabulary: Vocabulary) -> None:
        """Find the header in the first rows, and prepare to bundle the rows under it."""
        self._start = Span(blocks.file_name, 1, 1)
        self._file = blocks
        self._vocabulary = vocabulary
        # Enough for the most titles that are searched, the header, and a few rows under it.
        self.head = self._file.grid(blocks.first_lines()[: MAX_TITLE_ROWS + 5])
        tables = find_tables(self.head, vocabulary)
        if len(tables) != 1 or not is_long_table(tables[0]):
            raise IrregularError
        if len(self._file) > MAX_PLAIN_LINES:
            raise ReportError(diagnostic(TOO_MANY_VALUES, self._start, limit=MAX_PLAIN_LINES))
        self._table = tables[0]
        roles = self._table.layout.roles
        bundler_class = TaskBundler if TASK in roles else FigureBundler
        self._bundler = bundler_class(self._table, vocabulary)
        self._owner_roles = [role for role in (UNIT, STAGE, BLOC) if role in roles]
        self._header_lines = [line for line in self.head.values if line <= self._table.header_end]
        # Rows may be wider than the header: Excel pads them all with blank cells if one is longer.
        lengths = [len(self.head.values[line]) for line in self._table.rows]
        usual_length = mode(lengths or [0])
        self._width = max(self._table.layout.width, usual_length)
        self._unlabelled_columns = set(range(1, self._width + 1)) - self._table.layout.read_columns

        # These are filled while the blocks are read.
        self._odd_lines: list[int] = []
        self._rows_by_owner: dict[tuple[str, ...], UnitRows] = {}
        self._facts_by_owner: dict[tuple[str, ...], RowFacts] = {}  # if it began as plain
        self._seen_stages: set[object] = set()
        self._identity_by_name: dict[str, tuple[str, ...]] = {}

    def cells(self, problems: list[Diagnostic]) -> Iterator[Cell]:
        """Read the whole file, and return its cells in the order of its rows.

        The rows of most units come as one bundle each. Diagnostics are added to *problems* only as the result is
        iterated, so a caller can still fall back on the ordinary reader if this raises `IrregularError`.
        """
        for block in self._file.blocks(self._width):
            self._take_block(block)
        # Each unit whose rows were all valid becomes one bundle. The rows of any other join the unusual lines.
        origin = self._origin()
        bundles = []
        for owner, owner_rows in self._rows_by_owner.items():
            try:
                bundles.append(self._bundle(owner, owner_rows, origin))
            except NotPlainError:
                self._odd_lines += owner_rows.lines
        self._rows_by_owner.clear()
        limit = min(MAX_LINES, MAX_CELLS // self.head.width)
        if len(self._odd_lines) > limit:  # more than the ordinary reader may hold
            if len(self._file) <= MAX_LINES:  # it may still take the whole file, or says why not
                raise IrregularError
            raise ReportError(diagnostic(TOO_MANY_VALUES, self._start, limit=limit))
        # The ordinary reader gets the unusual lines under the same header, and words their diagnostics.
        grid = evolve(self._grid(self._odd_lines), is_excerpt=True)
        others = file_cells([grid], grid.file, self._vocabulary, problems)
        return merge(bundles, others, key=attrgetter("row"))

    def _take_block(self, block: Block) -> None:
        """Add each row under the header to its owner, or to the odd lines if it has an unusual length."""
        roles = self._table.layout.roles
        header_end = self._table.header_end
        lines, columns, uneven = block
        self._set_aside_uneven(uneven)
        # The first block also holds the titles and the header, which are no reports.
        first_under_header = bisect_right(lines, header_end)
        if first_under_header == len(lines):
            return
        self._give_up_if_namesakes(columns, first_under_header)
        dating = [
            columns[column - 1][first_under_header:] for column in dating_columns(self._table)
        ]
        if has_doubtful_periods(self._table, set(zip(*dating, strict=True)), self._vocabulary):
            raise IrregularError
        owner_columns = [columns[roles[role] - 1] for role in self._owner_roles]
        list_columns = [columns[column - 1] for column in self._bundler.list_columns]
        # A run is neighbouring rows of one owner and, if they are tasks, of one list and period.
        for run in _runs([*owner_columns, *list_columns], first_under_header):
            owner = tuple([column[run.start] for column in owner_columns])
            owner_rows = self._rows_by_owner.get(owner) or self._add_owner(owner)
            owner_rows.lines.extend(lines[run])
            # A value in a column without a label needs a diagnostic, as does any cell that the bundler refuses.
            # After one such cell, all rows of this owner go to the ordinary reader.
            if self._unlabelled_columns and self._fills_unlabelled_column(columns, run):
                owner_rows.is_plain = False
            if owner_rows.is_plain:
                try:
                    self._bundler.add(owner_rows, columns, run, lines[run.start])
                except NotPlainError:
                    owner_rows.is_plain = False

    def _give_up_if_namesakes(self, columns: Columns, first: int) -> None:
        """Give up if a name has two codes or offices in the rows from *first* on, since bundles would join them."""
        layout = self._table.layout
        numbers = [number for number in (layout.code_column, layout.office_column) if number]
        if not numbers:
            return
        texts = [columns[number - 1][first:] for number in (layout.roles[UNIT], *numbers)]
        for name, *facts in set(zip(*texts, strict=True)):
            identity = tuple(facts)
            if name and self._identity_by_name.setdefault(name_key(name), identity) != identity:
                raise IrregularError

    def _fills_unlabelled_column(self, columns: Columns, rows: slice) -> bool:
        """Say whether *rows* have something in a column without a label, which the ordinary reader must see.

        A filled column within the header's width is then no longer watched, since that reader warns of it only once.
        One to the right of the header stays watched, since each row that fills it is refused.
        """
        filled = {
            column
            for column in self._unlabelled_columns
            if cell_text("".join(columns[column - 1][rows]))
        }
        self._unlabelled_columns -= {
            column for column in filled if column < self._table.layout.width
        }
        return bool(filled)

    def _set_aside_uneven(self, rows_by_line: Mapping[int, Sequence[str]]) -> None:
        """Leave rows that are too short or too long to the ordinary reader, unless one heads another table."""
        unit_column = self._table.layout.roles[UNIT]
        for line, row in rows_by_line.items():
            if line > self._table.header_end:
                if len(row) >= unit_column:
                    self._give_up_if_header(cell_text(row[unit_column - 1]))
                self._odd_lines.append(line)

    def _give_up_if_header(self, name: str) -> None:
        """Give up if a *name* in the units' column is a label: another table may begin, with other columns."""
        layout = self._table.layout
        labels = layout.header.labels.get(layout.roles[UNIT], ())
        if column_role(name) or name in labels:
            raise IrregularError

    def _add_owner(self, owner: tuple[str, ...]) -> UnitRows:
        """Begin the rows of a unit, stage and bloc that appear together for the first time, as written in *owner*.

        They may be bundled (`is_plain`) only if the name is surely a unit's, and the ordinary reader would have
        nothing to say of these three cells.
        """
        written: dict[str, object] = dict(zip(self._owner_roles, owner, strict=True))
        is_unit = self._is_surely_unit(cell_text(written[UNIT]))
        # The facts are None if a cell is faulty. The ordinary reader then reports that, so no problem is kept here.
        facts = read_facts(
            self._table, self._table.header_end, written, self._vocabulary, problems=[]
        )
        stage = cell_text(written.get(STAGE))
        # `95,5` may have been split into the value 95 and the stage 5.
        may_be_decimals = stage.isdigit()
        # The first unit of each stage goes to the ordinary reader, which then warns about the whole file.
        is_first_of_stage = stage not in self._seen_stages
        if is_unit:
            self._seen_stages.add(stage)
        owner_rows = self._rows_by_owner[owner] = UnitRows()
        if facts is None or not is_unit or may_be_decimals or is_first_of_stage:
            owner_rows.is_plain = False
        else:
            self._facts_by_owner[owner] = facts
        return owner_rows

    def _is_surely_unit(self, name: str) -> bool:
        """Say whether a *name* needs no closer look; give up on the file if only the whole table can tell."""
        if self._vocabulary.units(name):
            return True
        self._give_up_if_header(name)
        # Only all the figures tell whether `Tổng hợp` is a summary or the department of that name.
        # In a file that is too large to compare them, the ordinary reader refuses it.
        # Likewise, only the rows around `Giám đốc` (director) tell a signature from somebody who has not reported.
        needs_neighbours = label_kind(name) is Label.DOUBTFUL or is_post(name)
        if needs_neighbours and len(self._file) <= MAX_COMPARED_ROWS:
            raise IrregularError
        # A program's table without registered units may name any unit, but not a total or a signer.
        takes_new_units = not self._vocabulary.unit_titles and self._table.layout.header.uses_ids
        return takes_new_units and not may_be_no_unit(name)

    def _origin(self) -> Origin:
        """Return where the table names the units and the measures of its cells, so that diagnostics can point there."""
        roles = self._table.layout.roles
        lists_tasks = self._bundler.lists_tasks
        # The measure of a task is its list. Without a column of lists, the task's own name is pointed at.
        measure_column = roles.get(LIST, roles[TASK]) if lists_tasks else roles[MEASURE]
        return Origin(
            self.head,
            header_row=self._table.header_end,
            unit_column=roles[UNIT],
            measure_column=measure_column,
            lists_tasks=lists_tasks,
        )

    def _bundle(self, owner: tuple[str, ...], owner_rows: UnitRows, origin: Origin) -> Cell:
        """Return one cell with the bundle of all rows of an *owner*, located at the first of them."""
        if not owner_rows.is_plain:
            raise NotPlainError
        # Where the figures stand, and their single cells, are worked out only if somebody asks for them.
        find_positions = self._bundler.finish(owner_rows)
        read_single_cells = partial(self._single_cells, owner_rows.lines)
        bundle = Bundle(
            owner_rows.values, owner_rows.notes, find_positions, owner_rows.lines, read_single_cells
        )
        unit, stage, _period, bloc = self._facts_by_owner.pop(owner)
        return Cell(
            unit,
            stage,
            measure="",  # the bundle has the measure and the note of each figure
            value=bundle,
            note="",
            origin=origin,
            row=owner_rows.lines[0],
            column=self._bundler.column,
            bloc=bloc,
        )

    def _single_cells(self, lines: Sequence[int]) -> Iterable[Cell]:
        """Return the cells of a bundle one by one, by reading its *lines* again in the ordinary way."""
        # The first row under a header may be taken for part of it, so the table is not looked for again.
        table = evolve(self._table, grid=self._grid(lines), rows=list(lines), skipped_rows=[])
        read = task_cells if self._bundler.lists_tasks else figure_cells
        return read(table, self._vocabulary, [])

    def _grid(self, lines: Iterable[int]) -> Grid:
        return self._file.grid([*self._header_lines, *lines])


def _runs(columns: Columns, first: int) -> Iterator[slice]:
    """Return the stretches of rows, from the index *first* on, within which none of *columns* changes.

    >>> list(_runs([["an", "an", "ba"]], 0))
    [slice(0, 2, None), slice(2, 3, None)]
    """
    end = len(columns[0])
    edges = {first, end}
    for column in columns:
        changes = map(ne, column[first:], column[first + 1 :])
        edges.update(compress(range(first + 1, end), changes))
    return starmap(slice, pairwise(sorted(edges)))


def is_long_table(table: Table) -> bool:
    """Say whether each row names its unit, and is one task, or one figure under the id of its measure."""
    layout = table.layout
    roles = layout.roles.keys()
    # A repeated or unknown column is an error, which the ordinary reader words.
    if UNIT not in layout.header.names or layout.repeated or layout.unknown:
        return False
    if table.family_name_column:
        return False
    if TASK in roles:
        return roles >= set(TASK_NUMBERS) and MEASURE not in roles
    if not layout.header.uses_ids or MEASURE not in roles:
        return False
    has_other_roles = bool(roles - {UNIT, MEASURE, STAGE, NOTE, BLOC})
    # Neither the caption nor the label of the one column of values may add a period, stage or unit of measure.
    adds_nothing = Figures()
    column_meanings = list(layout.figures.values())
    return (
        not has_other_roles and table.caption == adds_nothing and column_meanings == [adds_nothing]
    )
