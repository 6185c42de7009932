"""The refusal of a rule that nobody has confirmed, for a table that is scored as columns."""

from __future__ import annotations

import polars as pl

from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.scoring.unconfirmed import (
    AwaitedRule,
    awaited_rules,
    refuse_unconfirmed,
)
from covenant_rules._frames.reading.names import Kind


def require_confirmed_columns(bloc: Bloc, numbers: pl.DataFrame) -> None:
    """Refuse rows of *numbers* in which a rule that nobody has confirmed would turn a figure into points."""
    if bloc.covenant.unconfirmed:
        refuse_unconfirmed(
            bloc, [rule for rule in awaited_rules(bloc) if _is_applied(rule, numbers)]
        )


def _is_applied(rule: AwaitedRule, numbers: pl.DataFrame) -> bool:
    entered = (f"{Kind.STATED}:{node}" for node in rule.entered)
    figures = rule.figures.union(entered).intersection(numbers.columns)
    if not figures:
        return False
    is_applied = pl.any_horizontal(pl.col(name).is_not_null() for name in figures)
    for node in rule.covers:
        if (stated := f"{Kind.STATED}:{node}") in numbers.columns:
            is_applied &= pl.col(stated).is_null()
        if (exempt := f"{Kind.NOT_APPLICABLE}:{node}") in numbers.columns:
            is_applied &= pl.col(exempt).fill_null(0) == 0
    return bool(numbers.select(is_applied.any()).item())
