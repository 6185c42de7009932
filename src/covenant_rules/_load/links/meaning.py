"""Checks what a linked number means: of which year it is, in which unit of measure, and out of how many points.

A *baseline* is last year's figure of a measure, such as `revenue_before`.
A *multiplier* is the "triệu" (million) or "tỷ" (billion) in a title such as "Thu (triệu đồng)".
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from fractions import Fraction

from covenant_rules._common.language import exact_text
from covenant_rules._common.semantics import undone
from covenant_rules._common.stages import is_half_year, year_end_stages
from covenant_rules._compiler.documents.problems import PathKey, Problems
from covenant_rules._engine.compiled.baselines import BASELINE_SUFFIX, has_own_time_span
from covenant_rules._engine.compiled.bloc import Bloc, all_measures_of
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.links import Extract, ResultColumn, column_key
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import Measure, Unit, declared_title
from covenant_rules._engine.formula.units_of_measure import money_unit, title_scale
from covenant_rules._engine.model.links import Link, Links, Over, Take
from covenant_rules._load.links.structuring import EACH_PERIOD, LAST_YEAR, YEAR, links_of

OTHER_YEAR = "W491"
UNCLEAR_UNIT = "W492"
OTHER_UNIT = "E492"
OTHER_SCALES = "E493"
WHOLE_YEAR_AT_MID_YEAR = "E498"
WHOLE_YEAR_AT_ANY_STAGE = "W498"

MAY_HAVE_MULTIPLIER = (Unit.MONEY, Unit.COUNT, Unit.NUMBER, Unit.ANY)
# Units of measure that only a title can state, and that are never converted.
_OTHER_UNIT = re.compile(r"\b(tấn|tạ|kg|ha|km[2²]?|m[2²3³]?|lít|usd|eur)\)$", re.IGNORECASE)


def year_of(first_year: int | None, edition: str) -> int | None:
    """Return the year in which a covenant begins; where it states no dates, the one in its edition."""
    if first_year is not None:
        return first_year
    match = re.search(YEAR, edition)
    return int(match[0]) if match else None


def _own_year(covenant: Covenant) -> int | None:
    first_day = covenant.year.first
    return year_of(None if first_day is None else first_day.year, covenant.edition)


def is_earlier_year(extract: Extract, covenant: Covenant) -> bool:
    """Say whether a source is known to be of a year before that of *covenant*."""
    year = year_of(extract.year, extract.edition)
    own_year = _own_year(covenant)
    return year is not None and own_year is not None and year < own_year


def check_years(
    covenant: Covenant,
    shape: Links,
    extracts: Mapping[str, Extract],
    movements: set[str],
    problems: Problems,
) -> None:
    """Warn of each source that is of another year than its use suggests.

    The *movements* are campaigns that run during this year, so it does not matter in which year they began.
    """
    own_year = _own_year(covenant)
    if own_year is None:
        return
    years = {name: year_of(extract.year, extract.edition) for name, extract in extracts.items()}
    for movement in movements:
        years[movement] = None

    for name, year in _expected_years(shape, years, own_year).items():
        if years[name] not in (None, year):
            path = ("sources", name)
            problems.add(OTHER_YEAR, path, key=True, source=name, year=years[name], wanted=year)


def _expected_years(shape: Links, years: Mapping[str, int | None], own_year: int) -> dict[str, int]:
    """Return the year that its use suggests for each source, where it suggests one.

    *years* are the sources' actual years, or None. Each later expectation replaces an earlier one.
    """
    # No source should lie in the future.
    expected = {name: own_year for name, year in years.items() if year and year > own_year}
    for (_, name), link in links_of(shape):
        known_years = [year for source in link.from_ if (year := years[source]) is not None]
        combines_several_units = link.over is not None  # as `over: sum` does
        # A measure such as `revenue_before` should come from last year.
        if _is_baseline(str(name), link):
            expected |= dict.fromkeys(link.from_, own_year - 1)
        elif not combines_several_units and known_years:
            # Each unit takes one result, and all are compared, so the sources should be of one year.
            expected |= dict.fromkeys(link.from_, min(own_year, max(known_years)))
    # The blocs whose units take part here are of this year, unless the file itself lists them as earlier years.
    member_blocs = shape.units
    expected |= {name: own_year for name in member_blocs if name not in shape.earlier}
    # The source `last-year` should be what its name says.
    if LAST_YEAR in years:
        expected[LAST_YEAR] = own_year - 1
    return expected


def _is_baseline(name: str, link: Link) -> bool:
    """Say whether *link* gives a measure `x_before` the figure `x`; periods, as in `x@h1`, do not matter."""
    baselines = [figure.partition("@")[0] + BASELINE_SUFFIX for figure in link.of]
    return link.take is Take.FIGURE and baselines == [name.partition("@")[0]]


def whole_year_links(bloc: Bloc, shape: Links) -> Iterator[str]:
    """Yield the measures that take an earlier year's final figure at every stage, and so at mid-year too."""
    covenant = bloc.covenant
    for name, link in shape.figures.items():
        gives_yes_or_no = link.is_ is not None  # by a band, such as `is: ">= 90"`
        takes_plain_figure = link.take is Take.FIGURE and not gives_yes_or_no
        is_limited_in_time = bool(link.stages or link.period)
        # A link with `stages` or `period` says itself which time it is for.
        if not takes_plain_figure or is_limited_in_time:
            continue
        # Unless this year reports the same figure, the old one is no baseline.
        source_measure = link.of[0]  # such as `revenue`, where *name* is `revenue_before`
        is_reported_again = source_measure != name and source_measure in covenant.measures
        if not is_reported_again or has_own_time_span(covenant, name):
            continue
        for source in bloc.links.extracts.keys() & link.from_:
            extract = bloc.links.extracts[source]
            is_earlier = source == LAST_YEAR or is_earlier_year(extract, covenant)
            if is_earlier and not is_half_year(extract.stage):
                yield name
                break


def check_stages(bloc: Bloc, shape: Links, problems: Problems) -> None:
    """Refuse links that compare the reports of six months with twelve."""
    # Without any reports yet, a mid-year stage may still come, which is worth a warning.
    if bloc.stages and not any(map(is_half_year, bloc.stages)):
        return
    for name in whole_year_links(bloc, shape):
        problems.add(
            WHOLE_YEAR_AT_MID_YEAR if bloc.stages else WHOLE_YEAR_AT_ANY_STAGE,
            ("figures", name),
            key=True,
            measure=name,
            stages=", ".join(year_end_stages(bloc.stages)),
        )


def conversion_factor(source_title: str, measure: Measure) -> Fraction:
    """Return what turns a figure under *source_title* into one of *measure*; 1 unless both state a multiplier.

    >>> from covenant_rules._engine.formula.quantity import Quantity
    >>> from covenant_rules._common.language import Text
    >>> revenue = Measure("thu", Text.same("Thu (triệu đồng)"), Quantity("money"))
    >>> conversion_factor("Thu (tỷ đồng)", revenue), conversion_factor("Thu", revenue)
    (Fraction(1000, 1), Fraction(1, 1))
    """
    # Old records took a linked figure as it stood.
    if undone("linked-multiplier-converted"):
        return Fraction(1)
    if measure.quantity.unit not in MAY_HAVE_MULTIPLIER or has_unclear_unit(source_title, measure):
        return Fraction(1)
    return Fraction(title_scale(source_title), title_scale(declared_title(measure).vi))


def factor_into_dong(extract: Extract, column: ResultColumn, measure: Measure) -> int:
    """Return the multiplier of a *column* such as "Thu (triệu đồng)", for money whose title states no unit; else 1.

    Such money is in đồng, as it is for a typed `4,5 tỷ`. But if some amount of the source would then break the
    measure's limits, its title may only have left the multiplier out.
    """
    is_plain_money = measure.quantity.unit is Unit.MONEY and not _states_unit(
        declared_title(measure).vi
    )
    # Old records took the figure as it stood.
    if not is_plain_money or not money_unit(column.title.vi) or undone("linked-money-is-in-dong"):
        return 1
    scale = title_scale(column.title.vi)
    # Each period has its own column, and all must be read alike.
    columns = (other for other in extract.columns.values() if other.title == column.title)
    known = (
        value for other in columns for value in other.values.values() if value.low == value.high
    )
    fits = all(
        (value * Interval.point(Fraction(scale))).within(measure.quantity.range) for value in known
    )
    return scale if fits else 1


def has_unclear_unit(source_title: str, measure: Measure) -> bool:
    """Say whether a source may count in another unit than *measure*, and no factor follows from their titles.

    That is so for "(tấn)" (tonnes) against "(ha)", and for "(tỷ đồng)" against a title without a unit.
    """
    if measure.quantity.unit not in MAY_HAVE_MULTIPLIER:
        return False
    if _states_other_unit(source_title, measure):
        return True
    titles = (source_title, declared_title(measure).vi)
    has_same_multiplier = title_scale(source_title) == title_scale(declared_title(measure).vi)
    return not has_same_multiplier and not all(map(_states_unit, titles))


def _states_other_unit(source_title: str, measure: Measure) -> bool:
    """Say whether a source and *measure* both state their unit, and the two differ by more than a multiplier."""
    titles = (source_title, declared_title(measure).vi)
    return len({"đồng" if money_unit(title) else _other_unit(title) for title in titles} - {""}) > 1


def _other_unit(title: str) -> str:
    """Return the unit other than đồng with which a title ends, such as `m2` for "Diện tích (m²)"; else ""."""
    match = _OTHER_UNIT.search(title)
    return match[1].lower().replace("²", "2").replace("³", "3") if match else ""


def _states_unit(title: str) -> bool:
    return title_scale(title) > 1 or bool(money_unit(title) or _other_unit(title))


def check_columns(
    covenant: Covenant, shape: Links, extracts: Mapping[str, Extract], problems: Problems
) -> None:
    """Report where linked numbers may not be comparable.

    A figure may be in another unit of measure than this year's, and points may be out of 100 in one source and out of
    1,000 in another.
    """
    for path, link in links_of(shape):
        if link.take is Take.FIGURE:
            _check_unit_of_measure(covenant, link, extracts, path, problems)
        elif link.take is Take.POINTS and link.over is not Over.SUM:  # any points may be added up
            columns = {source: _sample_column(extracts[source], link) for source in link.from_}
            scales = _compared_scales(covenant, link, columns, extracts)
            if len(set(scales.values())) > 1:
                listed = ", ".join(f"{name}: {exact_text(scale)}" for name, scale in scales.items())
                problems.add(OTHER_SCALES, (*path, "take"), scales=listed)


def _compared_scales(
    covenant: Covenant,
    link: Link,
    columns: Mapping[str, ResultColumn],
    extracts: Mapping[str, Extract],
) -> dict[str, Fraction]:
    """Return out of how many points each source of *link* scores, and this year too if it is compared with them."""
    scales = {name: column.scale for name, column in columns.items() if column.scale}
    is_earlier = any(is_earlier_year(extracts[name], covenant) for name in scales)
    takes_total = not link.of  # `of` would name one content or criterion
    takes_number = link.is_ is None  # a band such as `is: ">= 90"` would give yes or no
    # Last year's total is compared with this year's.
    if is_earlier and takes_total and takes_number and covenant.scale:
        scales[covenant.edition] = covenant.scale
    return scales


def _sample_column(extract: Extract, link: Link) -> ResultColumn:
    """Return the column of *link*; under `period: each` that of the first period, which stands for all."""
    key = column_key(link)
    if link.period != EACH_PERIOD:
        return extract.columns[key]
    # The key `points::@each` has only a title; the values stand under `points::@h1` and so on.
    prefix = key.removesuffix(EACH_PERIOD)
    period_columns = (
        column
        for name, column in extract.columns.items()
        if name.startswith(prefix) and name != key
    )
    return next(period_columns, extract.columns[key])


def _check_unit_of_measure(
    covenant: Covenant,
    link: Link,
    extracts: Mapping[str, Extract],
    path: PathKey,
    problems: Problems,
) -> None:
    """Refuse a source whose figure is in another unit of measure than this year expects; warn if it only may be."""
    linked_measure = str(path[-1])
    has_band = link.is_ is not None
    # A band, such as `is: ">= 500"`, states no unit. It presumably means that of this year's measure of the same name.
    name = link.of[0] if has_band else linked_measure
    measure = all_measures_of(covenant).get(name.partition("@")[0])
    if measure is None:
        return
    for source in dict.fromkeys(link.from_):
        column = _sample_column(extracts[source], link)
        if not has_band and factor_into_dong(extracts[source], column, measure) != 1:
            continue
        # A figure is compared with a band as it stands, without a change of its multiplier.
        is_unconverted = has_band and conversion_factor(column.title.vi, measure) != 1
        if is_unconverted or has_unclear_unit(column.title.vi, measure):
            is_other = not has_band and _states_other_unit(column.title.vi, measure)
            code = OTHER_UNIT if is_other else UNCLEAR_UNIT
            problems.add(
                code, path, key=True, source=source, there=column.title, here=measure.title
            )
