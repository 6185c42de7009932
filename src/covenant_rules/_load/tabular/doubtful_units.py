"""Decide by their figures whether rows and columns with a doubtful label are units or totals.

They are skipped at first. If their figures are not the sums or means of the others, they are taken back here.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence

from attrs import evolve

from covenant_rules._load.tabular.cells import MEASURE, STAGE, TASK, UNIT
from covenant_rules._load.tabular.grid import Grid
from covenant_rules._load.tabular.labels import PERIOD, ROW_NUMBER, is_total
from covenant_rules._load.tabular.layout import Layout, new_unit
from covenant_rules._load.tabular.totals import (
    MAX_COMPARED_ROWS,
    Comparison,
    Label,
    is_sum,
    label_kind,
    summarises,
)
from covenant_rules._load.tabular.vocabulary import Vocabulary


def rows_of_units(
    grid: Grid, layout: Layout, rows: Sequence[int], skipped: Sequence[int], vocabulary: Vocabulary
) -> tuple[set[int], list[int]]:
    """Return those of the *skipped* rows that are reports of a unit, judged against the reports in *rows*.

    The second result has the first row of each label that may be either: an unnumbered one before or after all units
    may be a total that was added wrongly, one among them may sum up those on one side of it, and in a large table
    nothing is compared.
    """
    rows_by_label = defaultdict(list)
    for row in skipped:
        label = grid.merged_text(row, layout.roles[UNIT])
        if label_kind(label) is Label.DOUBTFUL:
            rows_by_label[label].append(row)
    reports: set[int] = set()
    unsettled = []
    for label, label_rows in rows_by_label.items():
        if TASK in layout.roles:
            # In a list of tasks, a row that names a real task is no total.
            tasks = {row: grid.text(row, layout.roles[TASK]) for row in label_rows}
            reports.update(row for row, task in tasks.items() if task and not is_total(task))
            continue
        is_numbered = bool(grid.text(label_rows[0], layout.roles.get(ROW_NUMBER, 0)))
        if _is_too_large(grid):
            is_unsettled = not _lacks_number(label_rows, rows, grid, layout)
        elif _is_summary(label, label_rows, rows, grid, layout, vocabulary):
            is_unsettled = False
        else:
            reports.update(label_rows)
            is_unsettled = not is_numbered and (
                is_outermost(label_rows, rows) or _is_subtotal(label_rows, rows, grid, layout)
            )
        if is_unsettled and _written_figures(grid, layout, label_rows):
            unsettled.append(label_rows[0])
    return reports, unsettled


def is_outermost(places: Sequence[int], others: Sequence[int]) -> bool:
    """Say whether one of some rows or columns stands before or after all *others*, as a summary does."""
    return bool(others) and (places[0] < others[0] or places[-1] > others[-1])


def _is_too_large(grid: Grid) -> bool:
    return grid.is_excerpt or len(grid.values) > MAX_COMPARED_ROWS


def _lacks_number(
    label_rows: Sequence[int], unit_rows: Sequence[int], grid: Grid, layout: Layout
) -> bool:
    """Say whether the units are numbered, and a label's row is not."""
    column = layout.roles.get(ROW_NUMBER)
    if column is None or not unit_rows:
        return False
    return bool(grid.text(unit_rows[0], column)) and not grid.text(label_rows[0], column)


def _is_summary(
    label: str,
    label_rows: Sequence[int],
    unit_rows: Sequence[int],
    grid: Grid,
    layout: Layout,
    vocabulary: Vocabulary,
) -> bool:
    """Say whether the rows with a doubtful *label* sum up the *unit_rows*, and so are no unit themselves."""
    if not unit_rows:
        return False  # There is nothing that it could sum up.
    if _lacks_number(label_rows, unit_rows, grid, layout):
        return True
    label_figures = _written_figures(grid, layout, label_rows)
    if not label_figures:
        # Without figures it is a heading in an office's table, but a unit yet to report in a program's.
        return not layout.header.uses_ids
    if any(len(texts) > 1 for texts in label_figures.values()):
        return True  # A unit gives each figure once, but each group has its subtotal.
    # Compare each of its figures with those of the units. A summary usually stands above or below them all.
    unit_figures = _written_figures(grid, layout, unit_rows)
    comparisons = []
    for (measure, period, stage), (text,) in label_figures.items():
        others = unit_figures.get((measure, period, stage), ())
        comparisons.append(Comparison(text, others, _is_rate(measure, vocabulary)))
    return summarises(label, comparisons, is_outermost=is_outermost(label_rows, unit_rows))


def _is_subtotal(
    label_rows: Sequence[int], unit_rows: Sequence[int], grid: Grid, layout: Layout
) -> bool:
    """Say whether at least half of a label's figures are the sums of the units above it, or of those below it."""
    label_figures = _written_figures(grid, layout, label_rows)
    above = [row for row in unit_rows if row < label_rows[0]]
    below = [row for row in unit_rows if row > label_rows[-1]]
    for side in (above, below):
        figures = _written_figures(grid, layout, side)
        sums = [is_sum(texts[0], figures.get(key, ())) for key, texts in label_figures.items()]
        if any(sums) and sums.count(True) >= sums.count(False):
            return True
    return False


def _written_figures(
    grid: Grid, layout: Layout, rows: Sequence[int]
) -> dict[tuple[str, str, str], list[str]]:
    """Return the written figures of *rows*, by measure, period and stage."""

    def fact(row: int, role: str) -> str:
        return grid.merged_text(row, layout.roles[role]) if role in layout.roles else ""

    texts = defaultdict(list)
    for row in rows:
        for column, figures in layout.figures.items():
            if text := grid.text(row, column):
                measure = figures.measure or fact(row, MEASURE)
                period = figures.period or fact(row, PERIOD)
                stage = figures.stage or fact(row, STAGE)
                texts[measure, period, stage].append(text)
    return texts


def with_columns_of_units(
    grid: Grid, layout: Layout, rows: Sequence[int], vocabulary: Vocabulary
) -> Layout:
    """Return the *layout* of a table with a column for each unit, plus the skipped columns that are units too."""
    units = {column: figures for column, figures in layout.figures.items() if figures.unit}
    added = {}
    for column in layout.skipped:
        # Only a column that is headed like `Tổng hợp`, and is not empty, may be a unit that was taken for a total.
        candidate = new_unit(column, layout.header, vocabulary, Label.DOUBTFUL)
        if candidate is None or not any(grid.text(row, column) for row in rows):
            continue
        # Its peers are the columns whose headers differ only in the unit, and not in period or stage.
        peers = [
            peer
            for peer, figures in units.items()
            if evolve(figures, unit=candidate.unit) == candidate
        ]
        # With nothing to compare it with, it stays skipped.
        if not peers:
            continue
        comparisons = []
        for row in rows:
            others = [grid.text(row, peer) for peer in peers]
            is_rate = _is_rate(grid.text(row, layout.roles[MEASURE]), vocabulary)
            comparisons.append(Comparison(grid.text(row, column), others, is_rate))
        # It is a unit unless its figures are the sums or means of its peers, as in a first or last column of totals.
        is_between_peers = peers[0] < column < peers[-1]
        if not summarises(candidate.unit, comparisons, is_outermost=not is_between_peers):
            added[column] = candidate
    if not added:
        return layout
    skipped = tuple(column for column in layout.skipped if column not in added)
    return evolve(
        layout, figures=dict(sorted({**layout.figures, **added}.items())), skipped=skipped
    )


def _is_rate(name: str, vocabulary: Vocabulary) -> bool:
    return vocabulary.key_for(name) in vocabulary.percentages
