"""The request to score a table, and its outcome, whether it is scored as columns or unit by unit."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cached_property
from numbers import Integral

import polars as pl
from attrs import evolve, field, frozen

from covenant_rules._common.arguments import require_type
from covenant_rules._common.diagnostic_order import MISSING_TARGET
from covenant_rules._common.diagnostics import CovenantError, Diagnostic, Span, diagnostic
from covenant_rules._common.names import name_key
from covenant_rules._common.warning_log import log_doubts
from covenant_rules._engine.compiled.bloc import (
    Bloc,
    Registration,
    for_new_figures,
    require_accepted,
)
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.formula.rounding import TABLE_DECIMALS
from covenant_rules._engine.model import covenant as model
from covenant_rules._engine.scoring.period_names import term_written
from covenant_rules._engine.scoring.periods import covenant_for_period
from covenant_rules._engine.scoring.term_blocs import has_rules_for_periods, registrations_for_term
from covenant_rules._frames.reading.cells import BadCell
from covenant_rules._frames.reading.spellings import NO_BLOC_NUMBER, one_spelling
from covenant_rules._frames.reading.unit_registry import UnitRegistry, registry_of
from covenant_rules._frames.scores.layout import STATUS, Layout
from covenant_rules._frames.scores.near_ties import Exact, in_exact_order
from covenant_rules._frames.scores.ranking import BLOC_NUMBER, RANKED, beside_strays, ranks
from covenant_rules._load.loading_phases import NO_UNITS
from covenant_rules._load.recent import load_covenant
from covenant_rules._load.reports.drafts import TWO_BLOCS
from covenant_rules._load.tabular.cells import BLOC, UNIT

UNITS_WITHOUT_ROW = "W770"
WRONG_DECIMALS = "E812"
MAX_UNITS_NAMED = 10
MAX_DECIMALS = 12


def _checked_decimals(decimals: object) -> int | None:
    if decimals is None:
        return None
    if isinstance(decimals, Integral) and not isinstance(decimals, bool):
        places = int(decimals)
        if 0 <= places <= MAX_DECIMALS:
            return places
    raise CovenantError(diagnostic(WRONG_DECIMALS, value=repr(decimals), most=MAX_DECIMALS))


@frozen(eq=False)
class Request:
    """What to score.

    Attributes:
        bloc: the covenant, registrations and links, without reports.
        period: the part of the year that is scored alone.
        lines: whether the points of every line are wanted.
        all_registered: whether registered units without a row are scored and ranked too.
        rates_in_other_partitions: by measure, enough of their per cents to judge the scale of the whole column.
        strict: whether one refused cell ends the run.
        decimals: to how many places contents, lines, bonus and penalty are rounded; None keeps them exact.

    Raises:
        CovenantError: *decimals* is no number of places.
    """

    bloc: Bloc
    stage: str | None = None
    period: str | None = None
    lines: bool = False
    all_registered: bool = False
    strict: bool = False
    decimals: int | None = field(default=TABLE_DECIMALS, converter=_checked_decimals)
    rates_in_other_partitions: Mapping[str, Sequence[Fraction]] = field(factory=dict)

    @property
    def year_covenant(self) -> Covenant:
        """The covenant that reports are held against; that of `registry` may score a part of the year."""
        return self.bloc.covenant

    @cached_property
    def registry(self) -> UnitRegistry:
        """The registrations, with the covenant that scores the year or the wanted *period*."""
        year = self.year_covenant
        if self.period is None:
            return registry_of(year, self.bloc.registrations)
        scored = covenant_for_period(year, term_written(year, self.period).name)
        return registry_of(scored, registrations_for_term(scored, self.bloc.registrations))

    @property
    def scores_absent_units(self) -> bool:
        """Whether a unit needs no row; one with linked figures may have nothing left to report."""
        return self.all_registered or bool(self.bloc.links.figures)


def minimal_bloc(
    covenant: Bloc | Covenant | model.Covenant, registrations: Sequence[Registration]
) -> Bloc:
    """Return as much of a bloc as the scoring of a table needs, and log the warnings that are dropped with the rest."""
    registrations = tuple(registrations)
    if not all(isinstance(registration, Registration) for registration in registrations):
        raise TypeError(
            "`registrations` takes the `registrations` of a loaded bloc; "
            "pass `load(covenant, registrations=…)` in place of the covenant"
        )
    owner_of_warnings = "bloc"
    if isinstance(covenant, model.Covenant):  # as `covenant_of` returns it
        covenant = load_covenant(covenant, None)
        owner_of_warnings = "cr.load(covenant)"
    if isinstance(covenant, Covenant):
        covenant = Bloc(covenant, registrations)
    require_type(covenant, Bloc, "covenant")
    require_accepted(covenant)
    log_doubts(_warnings_for_any_table(covenant), owner_of_warnings)
    covenant = for_new_figures(covenant)
    registrations = registrations or covenant.registrations
    # Figures that are taken from other years must be kept, and so must the rules that bear on a period's total.
    if covenant.links.figures or has_rules_for_periods(covenant):
        return evolve(covenant, registrations=registrations, reports=(), refusals=())
    return Bloc(covenant.covenant, registrations)


def _warnings_for_any_table(bloc: Bloc) -> list[Diagnostic]:
    """Return the warnings of *bloc* that still hold when a table brings its own figures, units and targets."""
    of_own_reports = frozenset(bloc._report_warnings)  # noqa: SLF001
    return [
        warning
        for warning in bloc.warnings
        if warning.code not in (NO_UNITS, MISSING_TARGET) and warning not in of_own_reports
    ]


@frozen(eq=False)
class Outcome:
    """Scores before they are ranked; a unit that was refused has no status.

    Attributes:
        exact: gives the exact results of some rows, where the layout has estimates.
        may_hold_points: whether some rates are as low as points, which only the readers of a folder warn of.
    """

    rows: pl.LazyFrame
    layout: Layout
    has_blocs: bool
    bad: tuple[BadCell, ...]
    warnings: tuple[Diagnostic, ...]
    exact: Exact | None = None
    may_hold_points: bool = False

    def ranked(self) -> pl.LazyFrame:
        """Return the scores as users get them: with ranks, and without the working columns."""
        # Units are ranked by the working columns, whose names begin with `#`.
        compared = self.rows.select("^#.*$").collect()
        # Some totals or tie-breakers were only estimated, so those that look equal are compared exactly.
        if self.exact is not None and self.layout.estimated:
            compared = in_exact_order(compared, self.layout.estimated, self.exact)
        rank_columns = ranks(compared, self.layout.covenant.ranking)
        if self.bad and self.has_blocs:
            rank_columns = beside_strays(rank_columns, self._stray_counts())
        rows = pl.concat([self.rows, rank_columns.lazy()], how="horizontal")
        if self.bad:
            rows = rows.with_columns(pl.col(STATUS).fill_null("refused"))
        return rows.select(*((UNIT, BLOC) if self.has_blocs else (UNIT,)), *self.layout.written)

    def _stray_counts(self) -> pl.Expr:
        """Return for each row how many refused, competing units may be in its bloc without being listed there."""
        is_refused = pl.col(STATUS).is_null()
        refused = self.rows.filter(is_refused).select(UNIT, BLOC, BLOC_NUMBER, RANKED).collect()
        without_bloc = pl.lit(_count_without_bloc(refused))
        claims = _claims_on_other_blocs(self.bad, refused.filter(RANKED))
        if not claims:
            return without_bloc
        blocs = self.rows.select(pl.col(BLOC).cast(pl.String).fill_null("")).collect().to_series()
        by_name = {name: claims[name_key(name)] for name in blocs.unique()}
        return without_bloc + pl.lit(blocs.replace_strict(by_name, return_dtype=pl.Int64))


def _count_without_bloc(refused: pl.DataFrame) -> int:
    """Return how many competing units name no bloc. A row that one of some namesakes owns has refused them."""
    lacks_bloc = pl.col(BLOC_NUMBER) == NO_BLOC_NUMBER
    names = one_spelling(refused[UNIT].cast(pl.String).fill_null(""))
    is_stray = lacks_bloc.all().over(UNIT) & pl.col(RANKED)
    return len(refused.with_columns(names.alias(UNIT)).filter(is_stray))


def _claims_on_other_blocs(bad: Sequence[BadCell], refused: pl.DataFrame) -> Counter[str]:
    """Return by the key of a bloc how many *refused* units name it, but are listed in another."""
    named = {
        (name_key(str(cell.unit)), name_key(cell.found.values[side].en))
        for cell in bad
        if cell.found.code == TWO_BLOCS
        for side in ("first", "second")
    }
    if not named:
        return Counter()
    rows = refused.select(UNIT, BLOC).iter_rows()
    listed = {(name_key(str(unit)), name_key(str(bloc))) for unit, bloc in rows}
    competing = {unit for unit, _ in listed}
    return Counter(bloc for unit, bloc in named - listed if unit in competing)


def warn_of_absent_units(absent: pl.Series, file: str) -> Iterator[Diagnostic]:
    """Name the units that signed but have no row: a folder would wait for them, a table does not."""
    if len(absent):
        units = ", ".join(absent.head(MAX_UNITS_NAMED))
        yield diagnostic(UNITS_WITHOUT_ROW, Span(file, 1, 1), count=len(absent), units=units)
