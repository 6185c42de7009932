"""Checks of what several cells say together, once every cell has been read."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from covenant_rules.compiled.bloc import Bloc, Report
from covenant_rules.compiled.covenant import Content, Covenant
from covenant_rules.compiled.roster import roster_of
from covenant_rules.compiled.switches import id_at_period
from covenant_rules.files.reports.computed_values import check_computed_values
from covenant_rules.files.reports.failed_checks import faultless_units, may_fail
from covenant_rules.files.reports.far_results import check_far_results
from covenant_rules.files.reports.locating import Locate, keys_of
from covenant_rules.files.reports.mergers import check_merged_values, check_predecessors
from covenant_rules.files.reports.outliers import find_outliers
from covenant_rules.files.tabular.cells import AGREED, NOT_APPLICABLE, STATED
from covenant_rules.model.terms import Stage
from covenant_rules.scoring.evidence import UnitEvidence, evidence_of
from covenant_rules.scoring.participation import is_marked
from covenant_rules.scoring.possible_points import limits_of_evidence, limits_of_node
from covenant_rules.text.diagnostics import Diagnostic, Severity, Span, diagnostic
from covenant_rules.text.language import Text
from covenant_rules.text.names import name_key

IMPOSSIBLE_POINTS = "E522"
TWO_BLOCS = "E641"
NO_BLOC = "E642"
AGREED_BEYOND_RANGE = "W645"
IDLE_FIGURES = "W646"
EXCUSED_MARK = "W647"
NO_POST = "W648"
POINTS_AND_EXEMPTION = "W649"
UNROUNDED_POINTS = "W665"
CONTRADICTS_SOURCE = "E469"
MAX_UNITS_NAMED = 10


def check_reports(bloc: Bloc, locate: Locate, problems: list[Diagnostic]) -> None:
    """Add to *problems* what is impossible, unlikely or without effect in the reports of *bloc*."""
    problems.extend(_findings(bloc, locate))


def _findings(bloc: Bloc, locate: Locate) -> Iterator[Diagnostic]:
    roster = roster_of(bloc)
    faultless = {stage: faultless_units(bloc, stage) for stage in bloc.stages}
    reporting = {
        (unit, report.stage): None
        for report in bloc.reports
        for unit in (report.unit, *roster.successors.get(report.unit, ()))
        if unit in roster.registrations and unit not in faultless[report.stage]
    }
    units = [evidence_of(bloc, stage).of(unit) for unit, stage in reporting]
    merged = [problem for unit in units for problem in check_merged_values(unit, locate)]
    yield from merged
    if any(problem.severity is Severity.ERROR for problem in merged):
        return  # formulas have no value there
    for evidence in units:
        if may_fail(evidence):
            yield from check_computed_values(evidence, locate)
            yield from check_far_results(evidence, locate)
        yield from _check_participation(evidence, locate)
        yield from _check_stated(evidence, locate)
        yield from _check_linked(evidence, locate)
    if bloc.links.own is not None:
        for stage in bloc.stages:
            yield from bloc.links.own.settle(bloc, stage)[1]
    yield from _check_blocs(bloc, locate)
    yield from check_predecessors(bloc, locate)
    yield from find_outliers(bloc, locate)


def _check_linked(evidence: UnitEvidence, locate: Locate) -> Iterator[Diagnostic]:
    """Refuse a typed figure that another year gives otherwise, or has not settled."""
    report = evidence.report
    for measure, figure in evidence.linked.items():
        if measure in report.values and report.values[measure] != figure.value.exact:
            cell = locate(report.unit, report.stage, measure)
            yield diagnostic(
                CONTRADICTS_SOURCE, cell, measure=measure, unit=report.unit, origin=figure.origin
            )


def _first_cell(report: Report, locate: Locate) -> Span | None:
    return next((locate(report.unit, report.stage, key) for key in keys_of(report)), None)


def _check_stated(evidence: UnitEvidence, locate: Locate) -> Iterator[Diagnostic]:
    """Hold stated points against the evidence beside them, and agreed points against the covenant."""
    report = evidence.report
    if evidence.idle and not evidence.participation.counting:
        return  # no period counts, so every range is 0..0; the points are named as unused
    exempt = evidence.participation.exempt
    for mark, points in report.stated.items():
        if mark in report.agreed:
            key = f"{AGREED}:{mark}"
            code = AGREED_BEYOND_RANGE
            limits = limits_of_node(evidence, mark)
        else:
            key = f"{STATED}:{mark}"
            code = IMPOSSIBLE_POINTS
            limits = limits_of_evidence(evidence, mark)
        node, _, period = mark.partition("@")
        periods = [period] if period else evidence.participation.counting
        if not limits.contains(points):
            at = locate(report.unit, report.stage, key)
            yield diagnostic(code, at, node=mark, value=points, range=limits)
        elif any(is_marked(exempt, node, within) for within in periods):
            at = locate(report.unit, report.stage, key)
            yield diagnostic(POINTS_AND_EXEMPTION, at, node=mark, unit=report.unit)
        if _escapes_rounding(points, node, evidence.shared):
            at = locate(report.unit, report.stage, key)
            decimals = evidence.shared.rounding.decimals
            yield diagnostic(UNROUNDED_POINTS, at, node=mark, unit=report.unit, decimals=decimals)


def _escapes_rounding(points: Fraction, node: str, covenant: Covenant) -> bool:
    """Say whether stated *points* keep digits that earned points lose, up to the total that ranks compare."""
    rounding = covenant.rounding
    if rounding.at is Stage.TOTAL or 10**rounding.decimals % points.denominator == 0:
        return False
    if rounding.and_total and covenant.ranking.rounded:
        return False
    return rounding.at is not Stage.CONTENT or isinstance(covenant.nodes[node], Content)


def _check_participation(evidence: UnitEvidence, locate: Locate) -> Iterator[Diagnostic]:
    """Name what a unit reports for periods and jurors that do not count, and a post that is not stated."""
    report = evidence.report
    covenant = evidence.shared
    if idle := evidence.idle:
        unused = [key for key in keys_of(report) if key.endswith(idle)]
        unused = [key for key in unused if not key.startswith(f"{NOT_APPLICABLE}:")]
        marks = {key[key.index("@") :] for key in unused}
        if report.stated and not evidence.participation.counting:
            unused += [key for key in keys_of(report) if key.partition(":")[0] in (STATED, AGREED)]
            marks = set(idle)
        if unused:
            titles = [period.title for period in covenant.periods if period.mark in marks]
            at = locate(report.unit, report.stage, unused[0])
            periods = Text.joined(", ", titles)
            yield diagnostic(IDLE_FIGURES, at, unit=report.unit, measure=unused[0], periods=periods)
    for measure in covenant.jurors:
        for period in evidence.participation.counting:
            name = id_at_period(measure, period)
            if name in report.values and evidence.is_excused(measure, period):
                at = locate(report.unit, report.stage, name)
                yield diagnostic(EXCUSED_MARK, at, measure=name, unit=report.unit)
    if evidence.participation.lacks_post:
        posts = "; ".join(f"{post} ({', '.join(nodes)})" for post, nodes in covenant.posts.items())
        yield diagnostic(NO_POST, _first_cell(report, locate), unit=report.unit, posts=posts)


def _check_blocs(bloc: Bloc, locate: Locate) -> Iterator[Diagnostic]:
    """Where several blocs share the covenant, every unit must be in exactly one."""
    roster = roster_of(bloc)
    naming = [report for report in bloc.reports if report.bloc]
    if not naming:
        return
    first_names: dict[str, str] = {}
    for report in naming:
        name = report.bloc or ""
        registration = roster.registrations.get(report.unit)
        registered = registration.bloc if registration else None
        first = first_names.setdefault(report.unit, registered or name)
        if name_key(first) != name_key(name):
            at = _first_cell(report, locate)
            yield diagnostic(TWO_BLOCS, at, unit=report.unit, first=first, second=name)
    every = evidence_of(bloc, naming[0].stage)
    if len(every.bloc_names) > 1:
        lacking = [
            unit for unit in roster.without_bloc if not every.bloc_of(roster.registrations[unit])
        ]
        if lacking:
            units = ", ".join(lacking[:MAX_UNITS_NAMED])
            yield diagnostic(
                NO_BLOC, _first_cell(naming[0], locate), units=units, count=len(lacking)
            )
