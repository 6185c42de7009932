"""Adds up one figure of a source over some of its periods, for a link with `over: sum` and `period: q1..q4`."""

from __future__ import annotations

from collections.abc import Iterable

from covenant_rules._common.diagnostics import ReportError, SpecError, diagnostic
from covenant_rules._common.language import word
from covenant_rules._common.semantics import NAMED_FIGURE, undone
from covenant_rules._compiler.covenant.tables import check_asked
from covenant_rules._compiler.documents.problems import PathKey, Problems
from covenant_rules._engine.awards.facts import NO
from covenant_rules._engine.awards.numbers import figures_by_period
from covenant_rules._engine.compiled.bloc import BUILT_IN_MEASURES, Bloc, tie_and_award_figures
from covenant_rules._engine.compiled.covenant import Covenant, Effect
from covenant_rules._engine.compiled.links import column_key
from covenant_rules._engine.compiled.posts import parts_of_other_posts
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import Measure, Unit
from covenant_rules._engine.model.links import Link, Links, Over, Take
from covenant_rules._engine.model.terms import Unknown
from covenant_rules._engine.scoring.evidence import UnitEvidence, evidence_of
from covenant_rules._engine.scoring.participation import has_row_for, is_read_in, periods_unread
from covenant_rules._engine.scoring.period_names import term_written
from covenant_rules._engine.scoring.periods import Term
from covenant_rules._engine.scoring.replayed_conditions import periods_left_out
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._load.links.awaited import is_awaited
from covenant_rules._load.links.structuring import THIS_YEAR, links_of

MISFITTING_KEY = "E460"


def summed_term(link: Link, covenant: Covenant) -> Term | None:
    """Return the periods of a source with this *covenant* whose figures *link* adds up; None if it takes one result.

    Raises:
        ReportError: the link names a range that the covenant lacks.
    """
    term = term_of_sum(link, covenant)
    is_one_figure = term is not None and len(term.periods) == 1 and ".." not in str(link.period)
    return None if is_one_figure else term


def term_of_sum(link: Link, covenant: Covenant) -> Term | None:
    """Return the periods that a *link* with `over: sum` names for a figure, even if that is a single one."""
    adds_figures = link.take is Take.FIGURE and link.over is Over.SUM and link.is_ is None
    if not adds_figures or link.period is None or "@" in link.of[0]:
        return None
    if ".." in link.period:
        return term_written(covenant, link.period)
    try:
        return term_written(covenant, link.period)
    except ReportError:  # it is reported with the figure, like any other unknown period
        return None


def combines_figures(link: Link) -> bool:
    """Say whether *link* has `over` and takes a figure of some periods, so that it waits for everybody's."""
    return (
        link.take is Take.FIGURE
        and link.over is not None
        and bool(link.period or "@" in link.of[0])
    )


def check_combined_periods(
    measure: str, periods: Iterable[str | None], source: Bloc, path: PathKey, problems: Problems
) -> None:
    """Refuse to combine the figures of *periods* in which *source* does not ask for them."""
    unasked = periods_unasked(measure, source).intersection(periods)
    check_asked(measure, source.covenant, unasked, path, problems)


def periods_unasked(measure: str, source: Bloc) -> frozenset[str]:
    """Return the periods in which neither a line, nor a condition or tie-breaker of *source* asks for *measure*."""
    named = tie_and_award_figures(source)
    unread = periods_unread(source.covenant, measure)
    return frozenset(period for period in unread if id_at_period(measure, period) not in named)


def may_add_units(link: Link, shape: Links) -> bool:
    """Say whether *link* may give some unit the results of several."""
    return len(link.from_) > 1 or any(shape.sources[source].match for source in link.from_)


def default_would_hide_cases(link: Link, shape: Links, source: str) -> bool:
    """Say whether a unit of *source* without the sum that *link* takes would get a `default` in place of its cases."""
    # Within one year, no unit takes its own sum: the default is for those without staff.
    if shape.sources[source].path in THIS_YEAR or undone("default-hides-no-case"):
        return False
    # Links that take the same sum share its column.
    return any(
        other.default is not None and column_key(other) == column_key(link)
        for _, other in links_of(shape)
        if source in other.from_
    )


def sums_by_unit(
    standings: Standings, measure: Measure, term: Term, *, is_combined: bool, has_default: bool
) -> dict[str, Interval]:
    """Return each unit's sum of *measure* over those periods of *term* that count for it.

    A unit has no sum if none counts, or if one was scored without a figure that could hide a case. Where the sums of
    several units are added (*is_combined*), that figure is awaited instead, since the unit would be left out. So it
    is where the link *has_default*, which would stand for the cases of all the other periods too.

    Raises:
        SpecError: the figures of *measure* cannot be added.
    """
    # A built-in figure, such as the number of periods worked, is of the whole year in every period.
    if measure.quantity.unit in (Unit.DATE, Unit.LEVEL) or measure.id in BUILT_IN_MEASURES:
        raise SpecError(diagnostic(MISFITTING_KEY, name="over", remedy=word("links.fix_sum")))
    bloc_evidence = evidence_of(standings.bloc, standings.stage)
    sums = {}
    for result in standings:
        evidence = bloc_evidence.of(result.unit)
        addends = [
            _addend(
                measure.id,
                period,
                figure,
                evidence,
                is_combined=is_combined,
                has_default=has_default,
            )
            for period, figure in figures_by_period(measure.id, evidence).items()
            if period in term.periods
        ]
        known = [addend for addend in addends if addend is not None]
        if known and len(known) == len(addends):
            sums[result.unit] = sum(known, NO)
    return sums


def _addend(
    measure: str,
    period: str | None,
    figure: Interval,
    evidence: UnitEvidence,
    *,
    is_combined: bool,
    has_default: bool,
) -> Interval | None:
    """Return what the *figure* of one period adds to a sum; None if it is lacking for good."""
    if undone(NAMED_FIGURE):
        if period in periods_left_out(evidence.shared_covenant, measure):
            return NO
    elif period in periods_unread(evidence.shared_covenant, measure):
        # No line reads it then, so a condition or a tie-breaker of the source asks for it, or the link is refused.
        return NO if _is_exempt_from_readers(measure, period, evidence) else figure
    lines = evidence.participation.lines_using(measure, period) or []
    if not lines and is_read_in(period, measure, evidence.shared_covenant):
        return NO  # the unit is exempt, whatever it reported
    if figure.exact is not None or is_awaited(measure, period, evidence, is_combined=False):
        return figure
    # A blank bonus or penalty counted as none in its period, and so did a line that did not apply.
    if all(line.effect is not Effect.AWARD and line.when_missing is Unknown.ZERO for line in lines):
        return NO
    is_open = is_combined and is_awaited(measure, period, evidence, is_combined=True)
    return figure if is_open or has_default else None


def _is_exempt_from_readers(measure: str, period: str | None, evidence: UnitEvidence) -> bool:
    """Say whether a unit's post or report exempts it from all criteria that read *measure*, whatever their dates."""
    covenant = evidence.shared_covenant
    of_other_posts = parts_of_other_posts(covenant, evidence.registration.posts.get(period, ""))
    readers = [
        criterion.id
        for criterion in covenant.criteria
        if any(measure in line.measures for line in criterion.lines)
    ]
    return bool(readers) and all(
        reader in of_other_posts or has_row_for(evidence.report.not_applicable, reader, period)
        for reader in readers
    )
