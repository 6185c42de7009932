"""Namesakes in a large table: columns put each one's code behind its name, as the readers of a folder do."""

from __future__ import annotations

import polars as pl

from covenant_rules._common.names import clean_name
from covenant_rules._frames.not_plain import NotPlainError
from covenant_rules._frames.reading.sources import ROW, as_text
from covenant_rules._frames.reading.spellings import one_spelling
from covenant_rules._load.tabular.cells import UNIT
from covenant_rules._load.tabular.identity import identity_key, name_with_code
from covenant_rules._load.tabular.layout import Layout

NAME, CODE, OFFICE = "name", "code", "office"


def with_codes_of_namesakes(
    rows: pl.DataFrame | pl.LazyFrame, header: list[str], layout: Layout, *, are_registered: bool
) -> pl.DataFrame | pl.LazyFrame:
    """Return *rows* with the code behind each name that has several.

    Raises:
        NotPlainError: a name may be that of two people, which the readers of a folder must judge.
    """
    if not (layout.code_column or layout.office_column):
        return rows
    unit_column = header[layout.roles[UNIT] - 1]
    numbers = {NAME: layout.roles[UNIT], CODE: layout.code_column, OFFICE: layout.office_column}
    texts = {key: as_text(header[n - 1]) if n else pl.lit("") for key, n in numbers.items()}
    written = rows.lazy().select(ROW, **texts).collect()
    people = written.with_columns(one_spelling(written[NAME]))
    people = people.filter(pl.col(NAME).is_duplicated() & (pl.col(NAME) != ""))
    if people.is_empty():
        return rows
    people = people.with_columns(one_spelling(people[CODE]), one_spelling(people[OFFICE]))

    def has_several(column: str) -> pl.Expr:
        return pl.col(column).filter(pl.col(column) != "").n_unique().over(NAME) > 1

    lacks_code = (pl.col(CODE) == "").any().over(NAME)
    is_unclear = lacks_code & (has_several(CODE) | has_several(OFFICE))
    namesakes = people.filter(has_several(CODE))
    if people.select(is_unclear.any()).item() or (are_registered and len(namesakes)):
        raise NotPlainError(cause="namesakes")
    if namesakes.is_empty():
        return rows
    codes = namesakes[CODE].unique()
    if len(set(map(identity_key, codes)) - {""}) < len(codes):  # such as `01` beside `1`, or a dash
        raise NotPlainError(cause="namesakes")
    pairs = written.join(namesakes, on=ROW, how="semi").select(ROW, NAME, CODE).iter_rows()
    names = {row: name_with_code(clean_name(name), code) for row, name, code in pairs}
    as_written = pl.col(unit_column).cast(pl.String)
    return rows.with_columns(
        pl.col(ROW).replace_strict(names, default=as_written).alias(unit_column)
    )
