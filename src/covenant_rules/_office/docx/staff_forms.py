"""Forms 01 and 02 of Decree 335/2025, Appendix II: a civil servant's months, and their year.

Here a unit is one civil servant. The covenant's first content holds what the decree calls common criteria, and the
others hold the results of the person's tasks. A tab in a field prints a dotted line to fill in by hand.
The tables of points are made for this one person, so each series has a single cell.
"""

from __future__ import annotations

from collections import defaultdict
from fractions import Fraction

from attrs import evolve
lazy from markupsafe import Markup

from covenant_rules._common.language import say
from covenant_rules._common.memo import once_per_value
from covenant_rules._common.stages import SELF
from covenant_rules._engine.awards.decided_terms import classes_by_term
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.printed_numbers import (
    format_number,
    format_points,
    printed_points,
)
from covenant_rules._engine.compiled.table_standards import contents_in_force
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.scoring.cards import scorecard_of
from covenant_rules._engine.scoring.evidence import evidence_of
from covenant_rules._engine.scoring.report_checks import withheld_units
from covenant_rules._engine.scoring.standing import Position, Result, Standings
from covenant_rules._engine.scoring.term_blocs import bloc_for_term
from covenant_rules._explain.account.sums import RowKind, exact_sum
from covenant_rules._explain.results.tables import content_table, ranking_table
from covenant_rules._office.docx.tables import Row, table
from covenant_rules._office.docx.year import Year
from covenant_rules._office.narrative.letterhead import text_or


def write_form_01(year: Year, unit: str) -> bytes:
    """Return form 01 for each period that a person worked, or a single one if only part of the year is scored."""
    bloc = year.standings.bloc
    language = year.language
    worked = evidence_of(bloc, year.standings.stage).of(unit).participation.counted_periods
    periods = [period for period in bloc.covenant.periods if period.id in worked]
    if year.is_partial or not periods:
        # Its title spans the periods that are scored, which are those with a weight: "January – June".
        titles = [period.title.in_(language) for period in bloc.covenant.periods if period.weight]
        span = " – ".join(dict.fromkeys(titles[:1] + titles[-1:]))
        forms = [_period_form(year, bloc, unit, span)]
    else:
        forms = [
            _period_form(year, _in_period(bloc, period.id), unit, period.title.in_(language))
            for period in periods
        ]
    return year.write("mau-01", forms=forms, **_person(year, unit))


def write_form_02(year: Year, unit: str) -> bytes:
    """Return form 02: the points of each month, their mean, and the classes, with the person's own marked."""
    rows = _month_rows(year, unit)
    heads = [year.say(key) for key in ("month", "month_total", "note")]
    policy = year.standings.bloc.awards
    classes = [
        {"title": rule.title.in_(year.language), "given": rule.id == year.classes[unit]}
        for rule in (policy.classes if policy else ())
    ]
    if not classes:  # the decree's own classes are printed, to be marked by hand
        titles = year.say("decree_classes").split("; ")
        classes = [{"title": title, "given": False} for title in titles]
    return year.write(
        "mau-02",
        months=table(heads, rows, widths=[58, 42, 0], alignments="ccl"),
        classes=classes,
        reasons=year.own_reasons(unit, is_personal=True),
        **_person(year, unit),
    )


def _month_rows(year: Year, unit: str) -> list[Row]:
    """Return a row with the points and a note for each month, and one for the year's mean."""
    language = year.language
    card = year.standings[unit].card
    periods = card.filled.periods
    report = evidence_of(year.standings.bloc, card.stage).of(unit).report
    is_weighted = len({period.weight for period in periods}) > 1
    # A quarter's class stands beside its last month.
    classes = defaultdict[str, list[str]](list)
    for term, name in classes_by_term(year.standings.bloc, card.stage, unit):
        title = term.class_title(name).in_(language)
        is_one_row = len(term.periods) == 1
        classes[term.periods[-1]].append(
            title if is_one_row else f"{term.title.in_(language)}: {title}"
        )
    rows = []
    # The mean is also worked out from the printed points, to see whether a reader would get the same.
    weighted_points = []
    weights = Fraction(0)
    for period in periods:
        points = card.periods.get(period.id)
        if points is None:  # the month does not count, and the report may say why
            note = report.not_applicable.get(period.mark, year.say("not_counted"))
        elif points.exact is None:
            note = say("standings.status_pending", language)
        else:
            weight = format_number(period.weight, language, exactly=True)
            notes = [year.say("weight", weight)] if is_weighted else []
            note = "; ".join([*notes, *classes[period.id]])
            printed = printed_points(points, card.filled.rounding)
            weighted_points.append(printed * Interval.point(period.weight))
            weights += period.weight
        rows.append(Row([period.title.in_(language), _points_text(year, points), note]))
    total = _points_text(year, card.total if card.is_classified else None)
    note = ""
    if weights and card.is_classified and total:
        note = year.say("mean_of", len(weighted_points))
        mean_of_printed = Interval.point((exact_sum(weighted_points) or 0) / weights)
        if total != _points_text(year, mean_of_printed):  # a reader's calculator would disagree
            note += year.say("before_rounding")
    return [*rows, Row([year.say("year_mean"), total, note], bold=True)]


@once_per_value
def _in_period(bloc: Bloc, period: str) -> Bloc:
    return bloc_for_term(bloc, period)


def _person(year: Year, unit: str) -> dict[str, str]:
    member = year.member(unit)
    return {
        "name": text_or(member.name, year.names[unit], year.language),
        "post": text_or(member.title, "\t", year.language),
        "workplace": text_or(member.workplace or year.office.name, "\t", year.language),
    }


def _points_text(year: Year, points: Interval | None) -> str:
    """Return points, or nothing while they are open: a form is then filled in with a pen."""
    rounding = year.standings.covenant.rounding
    if points is None:
        return "—"
    if points.exact is None:
        return ""
    return format_points(printed_points(points, rounding), year.language, rounding.decimals)


def _alone(year: Year, bloc: Bloc, unit: str, stage: str) -> Standings:
    """Return standings that hold only one person, unranked, so that tables of points can be made for them."""
    result = Result(scorecard_of(bloc, unit, stage), Position(unit, None), bloc)
    return evolve(year.standings, bloc=bloc, stage=stage, results=(result,))


def _period_form(year: Year, bloc: Bloc, unit: str, title: str) -> dict[str, object]:
    """Return the template's fields for one form 01.

    Its table of common criteria is headed as the person's own scores, so it shows those if there are any.
    The sums under it are from the stage that is scored.
    """
    scored = _alone(year, bloc, unit, year.standings.stage)
    has_self_score = unit in evidence_of(bloc, SELF).reports
    zero = Interval.of(0, 0)
    contents = []
    operations = []  # what caps or rounding add to the sum of the contents
    total = None
    for series in ranking_table(scored).series:
        points = series.cells[0].points
        if series.kind == RowKind.CONTENT:
            contents.append(zero if points is None else points)
        elif series.kind == RowKind.STEP:
            operations.append(f"{series.title.in_(year.language)}: {_points_text(year, points)}")
        elif series.kind == RowKind.TOTAL:
            total = points
    common, *results = contents
    in_table = _alone(year, bloc, unit, SELF) if has_self_score else scored
    is_blank = has_self_score and unit in withheld_units(bloc, SELF)
    # A person who is not classified has no total, and then gets dashes for its two parts as well.
    return {
        "period": title,
        "criteria": _common_criteria_table(year, in_table, is_blank=is_blank),
        "self_scored": has_self_score,
        "common": _points_text(year, None if total is None else common) or "\t",
        "results": _points_text(year, None if total is None else sum(results, zero)) or "\t",
        "total": _points_text(year, total) or "\t",
        "steps": "; ".join(operations),
    }


def _common_criteria_table(year: Year, standings: Standings, *, is_blank: bool) -> Markup:
    """Return the table of the first content. Criteria are numbered from 1 under each heading; other rows are bold."""
    language = year.language
    rows = [Row(["(1)", "(2)", "(3)", "(4)"], centred=True)]  # the form numbers its columns
    number = 0
    for series in content_table(standings, contents_in_force(standings.covenant)[0]).series:
        is_criterion = series.kind == RowKind.CRITERION
        if is_criterion:
            number += 1
            label = str(number)
        else:
            number = 0
            label = series.id if series.kind == RowKind.SUBTOTAL else ""
        title = (
            year.say("grand_total") if series.kind == RowKind.TOTAL else series.title.in_(language)
        )
        standard = "" if series.standard is None else format_points(series.standard, language)
        points = "" if is_blank else _points_text(year, series.cells[0].points)
        rows.append(Row([label, title, standard, points], bold=not is_criterion))
    heads = [year.say(key) for key in ("no", "form_criterion", "form_maximum", "form_self")]
    return table(heads, rows, widths=[10, 0, 16, 26], alignments="clcc")
