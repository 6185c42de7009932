"""Find what former units report for their successors. Columns score each row alone, and cannot combine that."""

from __future__ import annotations

import polars as pl

from covenant_rules._engine.compiled.bloc import Bloc, is_before_merger
from covenant_rules._engine.compiled.roster import keeps_its_figures, roster_of
from covenant_rules._frames.not_plain import NotPlainError
from covenant_rules._frames.tables import Table
from covenant_rules._load.tabular.cells import UNIT


def require_no_figures_for_successor(table: Table, bloc: Bloc) -> None:
    """Raise `NotPlainError` if some former unit has a filled cell for the time from its merger on."""
    roster = roster_of(bloc)
    if not roster.successors:
        return
    is_former = pl.col(UNIT).cast(pl.String).is_in(list(roster.successors))
    for row in table.rows.lazy().filter(is_former).collect().iter_rows(named=True):
        former = str(row[UNIT])
        filled = [name for name in table.meanings if row[name] not in (None, "")]
        for unit in roster.successors[former]:
            successor = roster.registrations[unit]
            if keeps_its_figures(bloc, former, successor):
                continue
            if not all(is_before_merger(name, bloc.covenant, successor) for name in filled):
                raise NotPlainError(cause="mergers")
