"""How 0.27.0 combined a figure over the periods. Only the replay of its records comes here.

That release left out the periods in which no line asked for the figure. Today the dates of a criterion decide only
its points, and a figure that a condition names counts in every period that the unit worked.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.covenant import Covenant, underlying_measures
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.model.terms import OVER_THE_YEAR
from covenant_rules._engine.scoring.participation import periods_unread


def periods_left_out(covenant: Covenant, measure: str) -> frozenset[str]:
    """Return the periods in which a figure did not count. Where its lines held in no period, it counted in all."""
    unread = periods_unread(covenant, measure)
    return unread if len(unread) < len(covenant.periods) else frozenset()


def periods_combined(
    way: str, measure: str, periods: Sequence[str | None], covenant: Covenant
) -> Sequence[str | None]:
    """Return those of *periods* whose figures a condition combined in some *way*, such as `sum` or `mean`.

    A sum of no periods was 0. No other way has such a value, so there the condition itself asked for the figures.
    """
    unread = periods_left_out(covenant, measure)
    in_force = [period for period in periods if period not in unread]
    return in_force if in_force or way == "sum" else periods


def figures_asked_out_of_force(bloc: Bloc, periods: Sequence[str | None]) -> Iterator[str]:
    """Yield the figures that conditions asked of a unit in whose *periods* no line did, as of a newcomer."""
    covenant = bloc.covenant
    for name in bloc.awards.measures if bloc.awards else ():
        measure, _, way = name.partition(OVER_THE_YEAR)
        if way:
            for period in periods_combined(way, measure, periods, covenant):
                if period in periods_left_out(covenant, measure):
                    yield from underlying_measures(id_at_period(measure, period), covenant)
