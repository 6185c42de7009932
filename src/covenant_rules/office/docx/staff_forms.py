"""Forms 01 and 02 of Decree 335/2025, Appendix II: a civil servant's months, and their year."""

from __future__ import annotations

from fractions import Fraction
from typing import TYPE_CHECKING

from attrs import evolve

from covenant_rules.account.sums import RowKind, exact_sum
from covenant_rules.compiled.bloc import Bloc
from covenant_rules.compiled.printed_numbers import format_points, printed_points
from covenant_rules.formula.interval import Interval
from covenant_rules.office.docx.tables import Row, table
from covenant_rules.office.docx.year import Year
from covenant_rules.output.wording.letterhead import text_or
from covenant_rules.output.wording.tables import content_table, ranking_table
from covenant_rules.scoring.cards import scorecard_of
from covenant_rules.scoring.evidence import evidence_of
from covenant_rules.scoring.periods import covenant_for_period
from covenant_rules.scoring.standing import Position, Result, Standings
from covenant_rules.text.language import say
from covenant_rules.text.memo import once_per_value
from covenant_rules.text.stages import SELF

if TYPE_CHECKING:
    from markupsafe import Markup


def write_form_01(year: Year, unit: str) -> bytes:
    """Return a form for each period worked, or one for the part of the year that is scored."""
    bloc = year.standings.bloc
    language = year.language
    counting = evidence_of(bloc, year.standings.stage).of(unit).participation.counting
    periods = [period for period in bloc.covenant.periods if period.id in counting]
    if year.is_partial or not periods:
        titles = [period.title.in_(language) for period in bloc.covenant.periods if period.weight]
        forms = [
            _period_form(year, bloc, unit, " – ".join(dict.fromkeys(titles[:1] + titles[-1:])))
        ]
    else:
        forms = [
            _period_form(year, _in_period(bloc, period.id), unit, period.title.in_(language))
            for period in periods
        ]
    return year.write("mau-01", forms=forms, **_person(year, unit))


def write_form_02(year: Year, unit: str) -> bytes:
    """Return the points of each month, their mean, and the class."""
    language = year.language
    card = year.standings[unit].card
    periods = card.filled.periods
    report = evidence_of(year.standings.bloc, card.stage).of(unit).report
    is_weighted = len({period.weight for period in periods}) > 1
    rows = []
    weighted = []
    weights = Fraction(0)
    for period in periods:
        points = card.periods.get(period.id)
        if points is None:
            note = report.not_applicable.get(period.mark, year.say("not_counted"))
        elif points.exact is None:
            note = say("standings.status_pending", language)
        else:
            note = year.say("weight", format_points(period.weight, language)) if is_weighted else ""
            weighted.append(
                printed_points(points, card.filled.rounding) * Interval.point(period.weight)
            )
            weights += period.weight
        rows.append(Row([period.title.in_(language), _known(year, points), note]))
    total = _known(year, card.total if card.is_classified else None)
    note = ""
    if weights and card.is_classified and total:
        note = year.say("mean_of", len(weighted))
        if total != _known(year, Interval.point((exact_sum(weighted) or 0) / weights)):
            note += year.say("before_rounding")
    rows.append(Row([year.say("year_mean"), total, note], bold=True))
    policy = year.standings.bloc.awards
    classes = [
        {"title": rule.title.in_(language), "given": rule.id == year.classes[unit]}
        for rule in (policy.classes if policy else ())
    ]
    return year.write(
        "mau-02",
        months=table(
            [year.say(key) for key in ("month", "month_total", "note")], rows, [58, 42, 0], "ccl"
        ),
        classes=classes
        or [{"title": title, "given": False} for title in year.say("decree_classes").split("; ")],
        reasons=year.own_reasons(unit, is_personal=True),
        **_person(year, unit),
    )


@once_per_value
def _in_period(bloc: Bloc, period: str) -> Bloc:
    return evolve(bloc, covenant=covenant_for_period(bloc.covenant, period), awards=None)


def _person(year: Year, unit: str) -> dict[str, str]:
    member = year.member(unit)
    return {
        "name": text_or(member.name, year.names[unit], year.language),
        "post": text_or(member.title, "\t", year.language),
        "workplace": text_or(member.workplace or year.office.name, "\t", year.language),
    }


def _known(year: Year, points: Interval | None) -> str:
    """Return points, or nothing while they are open: a form is then filled in with a pen."""
    rounding = year.standings.covenant.rounding
    if points is None:
        return "—"
    if points.exact is None:
        return ""
    return format_points(printed_points(points, rounding), year.language, rounding.decimals)


def _alone(year: Year, bloc: Bloc, unit: str, stage: str) -> Standings:
    result = Result(scorecard_of(bloc, unit, stage), Position(unit, None), bloc)
    return evolve(year.standings, bloc=bloc, stage=stage, results=(result,))


def _period_form(year: Year, bloc: Bloc, unit: str, title: str) -> dict[str, object]:
    """Return one form 01: the first content holds the common criteria, the others the results."""
    scored = _alone(year, bloc, unit, year.standings.stage)
    has_self_score = unit in evidence_of(bloc, SELF).reports
    series = ranking_table(scored).series
    common, *results = (
        part.cells[0].points or Interval.of(0, 0) for part in series if part.kind == RowKind.CONTENT
    )
    total = next(part.cells[0].points for part in series if part.kind == RowKind.TOTAL)
    steps = [
        f"{part.title.in_(year.language)}: {_known(year, part.cells[0].points)}"
        for part in series
        if part.kind == RowKind.STEP
    ]
    return {
        "period": title,
        "criteria": _criteria(year, _alone(year, bloc, unit, SELF) if has_self_score else scored),
        "self_scored": has_self_score,
        "common": _known(year, common if total else None) or "\t",
        "results": _known(year, sum(results, Interval.of(0, 0)) if total else None) or "\t",
        "total": _known(year, total) or "\t",
        "steps": "; ".join(steps),
    }


def _criteria(year: Year, standings: Standings) -> Markup:
    language = year.language
    rows = []
    number = 0
    for series in content_table(standings, standings.covenant.contents[0]).series:
        number = number + 1 if series.kind == RowKind.CRITERION else 0
        label = series.id if series.kind == RowKind.SUBTOTAL else str(number or "")
        title = (
            year.say("grand_total") if series.kind == RowKind.TOTAL else series.title.in_(language)
        )
        standard = "" if series.standard is None else format_points(series.standard, language)
        rows.append(
            Row([label, title, standard, _known(year, series.cells[0].points)], bold=not number)
        )
    heads = [year.say(key) for key in ("no", "form_criterion", "form_maximum", "form_self")]
    return table(
        heads, [Row(["(1)", "(2)", "(3)", "(4)"], centred=True), *rows], [10, 0, 16, 26], "clcc"
    )
