"""The Hypothesis strategy for whole bloc-years: a covenant, its registrations, reports and awards."""

from __future__ import annotations

from collections.abc import Collection
from functools import partial
from random import Random
from typing import get_args

from hypothesis import strategies as st

from covenant_rules._engine.rules.registry import Registry
from covenant_rules._engine.rules.sector import Sector
from covenant_rules._testing.samples import Tape, tape_strategy
from covenant_rules._testing.years.covenant import draw_covenant
from covenant_rules._testing.years.dated_marks import replace_tests_of_dated_marks
from covenant_rules._testing.years.decisions import without_void_decisions
from covenant_rules._testing.years.drawing import Drawing, Feature
from covenant_rules._testing.years.figures import (
    add_deciding_figure,
    add_figures,
    add_information,
    add_whole,
)
from covenant_rules._testing.years.links import draw_linked_year
from covenant_rules._testing.years.period_rules import add_rules_for_periods
from covenant_rules._testing.years.periods import (
    change_the_staff,
    divide_into_periods,
    is_asked_for,
    with_days_of_mergers,
)
from covenant_rules._testing.years.policy import draw_policy
from covenant_rules._testing.years.registrations import draw_registrations
from covenant_rules._testing.years.reports import draw_reports
from covenant_rules._testing.years.withholding import withhold
from covenant_rules._testing.years.year import BlocYear, Row


def bloc_years(
    *sectors: Sector,
    units: int | None = None,
    complete: bool = True,
    without: Collection[Feature] = (),
    linked: bool = False,
    mid_year: bool = False,
) -> st.SearchStrategy[BlocYear]:
    """Return a Hypothesis strategy for small bloc-years in which all features of the files meet.

    Every year loads without an error. Its numbers are small, so ties and thresholds are met often.

    Args:
        sectors: sectors whose rules and profiles are drawn beside those of `core`.
        units: how many units a year has; by default two to four.
        complete: whether everything is there. Otherwise figures, targets, slots, reports and
            ballots are withheld at random.
        without: features to leave out, such as `awards` or `mergers`.
        linked: whether to return a further year, which takes its evidence from the drawn one.
        mid_year: whether the drawn year has reports of the stage `half_year` beside the final ones.
            Its rows then have a column `stage`.

    Raises:
        ValueError: *without* names no feature, or *units* is below one.

    >>> from hypothesis import given, settings
    >>> import covenant_rules as cr
    >>> @settings(max_examples=3, deadline=None, database=None)
    ... @given(bloc_years(units=2))
    ... def test_every_unit_has_a_result(year):
    ...     assert len(cr.score(year.load())) == 2
    >>> test_every_unit_has_a_result()
    """
    features = get_args(Feature)
    if not set(without) <= set(features):
        raise ValueError(f"`without` is {without!r}; it takes a list of: {', '.join(features)}")
    if units is not None and units < 1:
        raise ValueError(f"`units` is {units}; a bloc has at least one")
    registry = Registry.of(*sectors)
    return tape_strategy(
        partial(
            draw_year,
            registry=registry,
            units=units,
            complete=complete,
            without=without,
            linked=linked,
            mid_year=mid_year,
        )
    )


def draw_year(  # noqa: PLR0913  (the options of `bloc_years`)
    tape: Tape,
    registry: Registry,
    *,
    units: int | None = None,
    complete: bool = True,
    without: Collection[Feature] = (),
    largest: int = 2,
    linked: bool = False,
    mid_year: bool = False,
    by_period: bool = False,
) -> BlocYear:
    """Draw one year of `bloc_years`, of up to *largest* contents of up to *largest* criteria.

    A year that is decided *by_period* has classes for its months, quarters or half-years. Its table, rules, posts,
    groups and units may change meanwhile. Without the feature "awards", it has just the rules that go with those.
    """
    drawing = Drawing(tape, registry, frozenset(without))
    covenant = draw_covenant(drawing, largest)
    if by_period:
        divide_into_periods(drawing, covenant)
    registrations = draw_registrations(drawing, covenant, units or 2 + tape.below(3))
    reporters = registrations["units"]
    if by_period:
        change_the_staff(drawing, covenant, registrations["units"])
        reporters = with_days_of_mergers(covenant, registrations["units"])
    rows, tasks = draw_reports(drawing, covenant, reporters)
    if mid_year:
        # A second, independent set of reports serves as the mid-year review.
        early_rows, early_tasks = draw_reports(drawing, covenant, reporters)
        rows = _at_stage("half_year", early_rows) + _at_stage("final", rows)
        tasks = _at_stage("half_year", early_tasks) + _at_stage("final", tasks)
    awards = None
    if drawing.uses("awards", once_in=1 if by_period else 2):
        awards = draw_policy(drawing, covenant, registrations["units"])
    if by_period:
        rows = [row for row in rows if is_asked_for(row, covenant, reporters)]
        awards = add_rules_for_periods(drawing, covenant, reporters, awards)
    if awards and "periods" in covenant:
        replace_tests_of_dated_marks(covenant, awards)
    year = BlocYear(covenant, registrations, awards, rows, tasks, registry)
    year = _with_rarer_features(drawing, year, linked=linked)
    if linked:
        year = draw_linked_year(tape, year)
    if not complete:
        year = withhold(tape, year)
    # It comes with other rare keys, and has no draw of its own, so that each seed keeps the rest of its year.
    has_rare_keys = "scale" in covenant and covenant["rounding"]["decimals"] == 1
    if has_rare_keys and not linked and not by_period:
        year = add_information(year)
    return without_void_decisions(year)


def _with_rarer_features(drawing: Drawing, year: BlocYear, *, linked: bool) -> BlocYear:
    """Return the finished *year* with perhaps computed figures, a whole, rare keys and a deciding figure."""
    if drawing.uses("figures", once_in=3):
        add_figures(drawing, year)
    if drawing.uses("parts", once_in=4):
        year = add_whole(drawing, year)
    if drawing.uses("shorthand", once_in=4):  # that feature covers rare keys too
        year.covenant["rounding"]["and_total"] = True
        year.covenant["themed"] = True
    # This figure only breaks ties or decides an award. It may be a computed one: a rank in the bloc.
    if not linked and drawing.uses("computed", once_in=2):
        year = add_deciding_figure(drawing, year)
    return year


def _at_stage(stage: str, rows: list[Row]) -> list[Row]:
    return [row | {"stage": stage} for row in rows]


def seeded_tape(seed: int | str) -> Tape:
    """Return a tape whose choices follow from *seed*, for campaigns that run outside Hypothesis."""
    dice = Random(seed)  # noqa: S311  (test data, no secret)
    return Tape(lambda *_, **__: dice.randbytes(96))  # type: ignore[arg-type]
