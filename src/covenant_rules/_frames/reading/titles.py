"""Titles in the header of a large table, which would otherwise be scored unit by unit.

Columns need ids in the header, such as `unit` for "Đơn vị". The readers of a folder decide what each title means.
`oddities.py` has dropped the rows that are no units.
"""

from __future__ import annotations

import polars as pl
from attrs import evolve

from covenant_rules._common.names import clean_name
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.quantity import declared_title
from covenant_rules._engine.formula.units_of_measure import conversion_factor
from covenant_rules._frames.reading.clean_names import UNTIDY
from covenant_rules._frames.reading.sources import MANY_ROWS, SERIAL, Source, as_text
from covenant_rules._frames.reading.spellings import one_spelling
from covenant_rules._load.tabular.cells import BLOC, MEASURE, NOTE, STAGE, UNIT
from covenant_rules._load.tabular.headers import Header
from covenant_rules._load.tabular.labels import PERIOD, PERSON, ROW_NUMBER, column_role, stage_id
from covenant_rules._load.tabular.layout import layout_of
from covenant_rules._load.tabular.vocabulary import Vocabulary

# How a list number, a heading or the numbering of columns may begin.
NO_BARE_NAME = r"(?i)^(\W|$|[a-z]$|\w{1,4}[.)/]|[ivx]+(\W|$)|(khối|cụm|nhóm|biểu|bảng|phụ lục) )|:"


def with_ids(source: Source, bloc: Bloc) -> Source:
    """Return *source* with ids in its header in place of titles, such as `unit` for "Đơn vị", where that is safe.

    Otherwise *source* is returned unchanged, and its titles later send it to the slow readers of a folder.
    """
    if source.count < MANY_ROWS and UNIT not in source.header:  # it is scored sooner unit by unit
        return source
    vocabulary = Vocabulary.of(bloc)
    if all(
        name in (UNIT, BLOC) or name.startswith("target:") or name in vocabulary.measures
        for name in source.header
    ):
        return source  # it has only ids
    ids = _ids_of(source.header, vocabulary)
    # There is nothing to rename, or the header needs more than renaming.
    if not ids:
        return source
    rows = source.rows.rename(ids).with_columns(pl.col(UNIT).cast(pl.String))
    if STAGE in rows.collect_schema() and UNIT not in source.header:  # `Tự chấm` is `self`
        stages = rows.lazy().select(as_text(STAGE).unique()).collect().to_series()
        rows = rows.with_columns(as_text(STAGE).replace({name: stage_id(name) for name in stages}))
    for title, name in ids.items():
        if name == PERIOD and PERIOD not in bloc.covenant.measures:
            # only the title `Tháng` (month) tells what `3` means
            texts = source.column(as_text(title).unique())
            periods = {
                text: vocabulary.period_of_cell(text, title) or text
                for text in texts
                if text.strip()
            }
            rows = rows.with_columns(as_text(PERIOD).replace(periods))
    titled = evolve(source, rows=rows)
    needs_more = NOTE in ids.values() or STAGE in titled.header
    is_titled = UNIT not in source.header
    if not needs_more and _are_plain(titled.column(as_text(UNIT)), vocabulary, is_titled=is_titled):
        return titled
    return source if source.count < MANY_ROWS else evolve(titled, like_folder=True)


def _ids_of(names: list[str], vocabulary: Vocabulary) -> dict[str, str]:
    """Return the id for each title among the column *names*, or nothing if renaming alone would not do.

    It does only for a table with one column of units, a column for each measure, and no two titles that
    mean the same.
    """
    columns = dict(enumerate(names, 1))
    unit_columns = [
        column
        for column, name in columns.items()
        if column_role(name) in (UNIT, PERSON) and vocabulary.key_for(name) is None
    ]
    if len(unit_columns) != 1 or any(column_role(name) == MEASURE for name in names):
        return {}
    ids = _ids_by_column(columns, unit_columns[0], vocabulary)
    has_duplicates = len(set(ids.values())) < len(ids)
    if has_duplicates:
        return {}
    return {name: ids[column] for column, name in columns.items() if name != ids[column]}


def _ids_by_column(
    columns: dict[int, str], unit_column: int, vocabulary: Vocabulary
) -> dict[int, str]:
    """Return the titles of the numbered *columns*, with ids for those that the readers of a folder recognise.

    A column whose figures would need converting, as from thousands to millions, keeps its title.
    """
    # Let those readers lay out a header of this one row.
    labels = {column: (clean_name(name),) for column, name in columns.items()}
    header_rows = (0,)
    column_by_role = {UNIT: unit_column}
    has_ids = UNIT in columns.values()
    layout = layout_of(Header(header_rows, labels, column_by_role, has_ids), vocabulary)
    ids = dict(columns)
    for role, name in (
        (UNIT, UNIT),
        (BLOC, BLOC),
        (ROW_NUMBER, SERIAL),
        (NOTE, NOTE),
        (STAGE, STAGE),
    ):
        if role in layout.roles:
            ids[layout.roles[role]] = name
    any_period = None
    if PERIOD in layout.roles and PERIOD not in vocabulary.covenant.measures:
        ids[layout.roles[PERIOD]] = PERIOD
        any_period = vocabulary.covenant.period_ids[0]
    for column, figures in layout.figures.items():
        if any_period and (figures.period or figures.stage):  # its title says more than an id would
            continue
        measure = vocabulary.measures.get(id_at_period(figures.measure, any_period))
        if (
            measure
            and conversion_factor(
                figures.unit_of_measure, measure.quantity, declared_title(measure).vi
            )
            == 1
        ):
            ids[column] = figures.measure
    return ids


def _are_plain(units: pl.Series, vocabulary: Vocabulary, *, is_titled: bool) -> bool:
    """Say whether each name stands once, and a folder would take it as it is written."""
    if vocabulary.unit_titles:
        return units.is_in(list(vocabulary.unit_titles)).all() and units.is_unique().all()
    if is_titled and (units.str.contains(NO_BARE_NAME) | units.str.contains(UNTIDY)).any():
        return False
    return one_spelling(units).is_unique().all()
