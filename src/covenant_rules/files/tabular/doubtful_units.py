"""Find the rows and columns of a table whose doubtful label, by its figures, names a unit."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence

from attrs import evolve

from covenant_rules.files.tabular.cells import MEASURE, STAGE, TASK, UNIT
from covenant_rules.files.tabular.grid import Grid
from covenant_rules.files.tabular.labels import PERIOD, ROW_NUMBER, is_total
from covenant_rules.files.tabular.layout import Layout, new_unit
from covenant_rules.files.tabular.totals import (
    MAX_COMPARED_ROWS,
    Comparison,
    Label,
    label_kind,
    summarises,
)
from covenant_rules.files.tabular.vocabulary import Vocabulary


def rows_of_units(
    grid: Grid, layout: Layout, rows: Sequence[int], skipped: Sequence[int], vocabulary: Vocabulary
) -> set[int]:
    """Return those of the *skipped* rows that are reports of a unit, judged against the reports in *rows*."""
    rows_by_label = defaultdict(list)
    for row in skipped:
        label = grid.merged_text(row, layout.roles[UNIT])
        if label_kind(label) is Label.DOUBTFUL:
            rows_by_label[label].append(row)
    reports: set[int] = set()
    for label, own_rows in rows_by_label.items():
        if TASK in layout.roles:
            tasks = {row: grid.text(row, layout.roles[TASK]) for row in own_rows}
            reports.update(row for row, task in tasks.items() if task and not is_total(task))
        elif not _is_summary(label, own_rows, rows, grid, layout, vocabulary):
            reports.update(own_rows)
    return reports


def _is_summary(
    label: str,
    own_rows: Sequence[int],
    rows: Sequence[int],
    grid: Grid,
    layout: Layout,
    vocabulary: Vocabulary,
) -> bool:
    if grid.is_excerpt or len(grid.values) > MAX_COMPARED_ROWS:
        return True
    if not rows:
        return False
    serial = layout.roles.get(ROW_NUMBER)
    if serial and grid.text(rows[0], serial) and not grid.text(own_rows[0], serial):
        return True
    own = _figures_by_subject(grid, layout, own_rows)
    if not own:
        # A program lists a late unit so, while an office writes a heading.
        return not layout.header.uses_ids
    if any(len(texts) > 1 for texts in own.values()):
        return True  # A unit gives each figure once, but each group has its subtotal.
    others = _figures_by_subject(grid, layout, rows)
    comparisons = [
        Comparison(texts[0], others.get(subject, ()), _is_rate(subject[0], vocabulary))
        for subject, texts in own.items()
    ]
    is_outermost = own_rows[0] < rows[0] or own_rows[-1] > rows[-1]
    return summarises(label, comparisons, is_outermost=is_outermost)


def _figures_by_subject(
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
    """Return a *layout* with a column for each unit, joined by the skipped columns that are units too."""
    units = {column: figures for column, figures in layout.figures.items() if figures.unit}
    added = {}
    for column in layout.skipped:
        own = new_unit(column, layout.header, vocabulary, Label.DOUBTFUL)
        if own is None or not any(grid.text(row, column) for row in rows):
            continue
        peers = [peer for peer, figures in units.items() if evolve(figures, unit=own.unit) == own]
        if not peers:
            continue
        comparisons = []
        for row in rows:
            others = [grid.text(row, peer) for peer in peers]
            is_rate = _is_rate(grid.text(row, layout.roles[MEASURE]), vocabulary)
            comparisons.append(Comparison(grid.text(row, column), others, is_rate))
        if not summarises(own.unit, comparisons, is_outermost=not peers[0] < column < peers[-1]):
            added[column] = own
    if not added:
        return layout
    skipped = tuple(column for column in layout.skipped if column not in added)
    return evolve(
        layout, figures=dict(sorted({**layout.figures, **added}.items())), skipped=skipped
    )


def _is_rate(name: str, vocabulary: Vocabulary) -> bool:
    return vocabulary.measure(name) in vocabulary.percentages
