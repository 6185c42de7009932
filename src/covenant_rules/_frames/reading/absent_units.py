"""Await the unregistered units of a table that have rows only at stages which do not count, as a folder does."""

from __future__ import annotations

import polars as pl

from covenant_rules._frames.reading.periods import PERIOD_ID
from covenant_rules._frames.reading.sources import ROW, as_text
from covenant_rules._frames.reading.spellings import NAMESAKE, one_spelling, with_namesakes
from covenant_rules._load.tabular.cells import BLOC, MEASURE, UNIT


def with_rows_for_absent_units(
    rows: pl.LazyFrame, stage_column: str, stage_count: int
) -> pl.LazyFrame:
    """Return *rows* with the first one of each such unit emptied, and moved to the stage to score.

    The stages that count have the numbers below *stage_count* in *stage_column*, and the last of them is scored.
    """
    schema = rows.collect_schema()
    stage = pl.col(stage_column)
    bloc = as_text(BLOC) if BLOC in schema else pl.lit("")
    labels = rows.select(ROW, stage, as_text(UNIT).str.strip_chars(), bloc.alias(BLOC))
    if labels.select((stage < stage_count).all()).collect().item():
        return rows
    firsts = labels.unique([stage_column, UNIT, BLOC], keep="first", maintain_order=True).collect()
    blocs = one_spelling(firsts[BLOC]).replace("", None)
    firsts = firsts.with_columns(one_spelling(firsts[UNIT]), blocs)
    # Each namesake needs its own row, and a row without a bloc stands for none of them.
    firsts = with_namesakes(firsts, name=UNIT, stage=stage_column)
    has_namesakes = pl.col(NAMESAKE).is_not_null().any().over(UNIT)
    firsts = firsts.filter((pl.col(UNIT) != "") & (pl.col(BLOC).is_not_null() | ~has_namesakes))
    is_absent = (stage >= stage_count).all().over(UNIT, NAMESAKE)
    absent = firsts.filter(is_absent).unique([UNIT, NAMESAKE], keep="first")[ROW]
    if absent.is_empty():
        return rows
    stays = ~pl.col(ROW).is_in(absent.implode())
    cells = pl.exclude(ROW, UNIT, BLOC, MEASURE, PERIOD_ID, stage_column)
    scored_stage = pl.lit(stage_count - 1, schema[stage_column])
    return rows.with_columns(
        pl.when(stays).then(cells), pl.when(stays).then(stage).otherwise(scored_stage)
    )
