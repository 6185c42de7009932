"""The warnings that can affect a result: of a whole round, and of the figures of one unit."""

from __future__ import annotations

from collections.abc import Iterable

import covenant_rules as cr
from attrs import evolve
from django.utils.timezone import localdate

from covenant_rules_server.advice import WARNING_OF_SOURCE
from covenant_rules_server.models import Round
from covenant_rules_server.state import results
from covenant_rules_server.state.answers import FINAL, Answers
from covenant_rules_server.state.caching import MAX_YEARS, cached
from covenant_rules_server.state.group_titles import LEADERS
from covenant_rules_server.state.keys import Key
from covenant_rules_server.state.reports import stored_reading
from covenant_rules_server.state.rules import ONLY_RECORDED, Rules
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.typed_targets import with_targets

OTHER_SCALE = "W655"
TARGET_IN_OTHER_SCALE = ("E319", "E422")
OWN_ADDITIONS = {"W496": LEADERS, "W871": ONLY_RECORDED}  # an unused group, and an unused condition
RECORDED_FIGURES = "reports.csv"  # the part of a record that holds them
SCALED_UNITS = ("percent", "money", "number")
MAX_COMPARED = 100  # units; to compare them, every save makes the next page read their figures again


@cached(MAX_YEARS)
def of_round(snapshot: Snapshot) -> list[cr.Diagnostic]:
    """Return the warnings of the texts, the facts, and the figures that count."""
    rules = snapshot.rules
    of_units = [
        warning for registration in rules.bloc.registrations for warning in of_form(snapshot, registration.unit)
    ]
    of_rules = of_texts(snapshot.rules_with_facts.bloc)
    return _distinct([*of_outcome(snapshot), *of_rules, *of_units, *outliers(snapshot, rules.titles)])


def of_texts(bloc: cr.Bloc) -> list[cr.Diagnostic]:
    """Return the warnings of the texts, without those that call unused what the server has added by itself."""
    return [warning for warning in bloc.warnings if not _is_about_own_addition(warning, bloc)]


def _is_about_own_addition(warning: cr.Diagnostic, bloc: cr.Bloc) -> bool:
    if warning.code == WARNING_OF_SOURCE:  # it stands for all warnings there, of which none may be left
        source = bloc.links.standings.get(warning.values["source"].vi)
        return source is not None and not any(each.affects_results for each in of_texts(source.bloc))
    return OWN_ADDITIONS.get(warning.code) in {value.vi for value in warning.values.values()}


@cached(MAX_YEARS)
def of_outcome(snapshot: Snapshot) -> tuple[cr.Diagnostic, ...]:
    """Return the warnings about the classes and awards that would be published."""
    policy = snapshot.policy
    if policy is None:
        return ()
    # Until some rank or decision is known, this is skipped: units still report then, and each of their saves
    # would make the next page score the whole bloc.
    has_stated_decisions = bool(policy.year.decided)
    if not has_stated_decisions and not any(position.rank for position in results.positions(snapshot).values()):
        return ()
    return results.conclusions_of(snapshot).warnings


def of_form(snapshot: Snapshot, unit: str) -> list[cr.Diagnostic]:
    """Return the warnings that the figures of a unit raise by themselves, with those of units merged with it."""
    if snapshot.round.kind == Round.Kind.TARGETS:
        return _of_targets(snapshot, unit)
    return of_group(snapshot.rules, results.group_of(snapshot, unit))


def of_group(rules: Rules, group: tuple[Answers, ...]) -> list[cr.Diagnostic]:
    """Return the warnings that the figures of units which are scored together raise under *rules*."""
    of_texts = set(map(id, rules.bloc.warnings))  # every unit's bloc repeats them
    bloc = stored_reading(rules, group).bloc
    return _distinct(warning for warning in bloc.warnings if id(warning) not in of_texts)


def of_record(standings: cr.Standings) -> list[cr.Diagnostic]:
    """Return the warnings of recorded results. A figure that the appraiser replaced raises none."""
    bloc = standings.bloc
    all_warnings = [warning for warning in of_texts(bloc) if warning.affects_results]
    of_rules = [warning for warning in all_warnings if not _is_about_figures(warning)]
    if len(of_rules) == len(all_warnings) or len(bloc.stages) == 1:  # none can be about a replaced figure
        return all_warnings
    # Read the figures of the deciding stage again by themselves, to get only their warnings.
    rows = [row for row in cr.read_entries(bloc).figures if row["stage"] == standings.stage]
    if not rows:  # all figures are of other stages, so none of their warnings counts
        return of_rules
    try:
        reread = cr.with_frame(evolve(bloc, reports=(), warnings=()), rows)
    except cr.CovenantError:  # an earlier release may have taken figures that are refused now
        return all_warnings
    return _distinct([*of_rules, *reread.warnings])


def _is_about_figures(warning: cr.Diagnostic) -> bool:
    return warning.span is not None and warning.span.file.endswith(RECORDED_FIGURES)


def outliers(snapshot: Snapshot, units: Iterable[str]) -> list[cr.Diagnostic]:
    """Return the figures among those of *units* that seem to be written in another scale than the rest."""
    if snapshot.round.kind == Round.Kind.TARGETS or len(snapshot.rules.titles) > MAX_COMPARED:
        return []
    return _outliers(snapshot.rules, tuple(map(snapshot.answers, units)))


@cached(MAX_YEARS)
def _outliers(rules: Rules, forms: tuple[Answers, ...]) -> list[cr.Diagnostic]:
    """Let the library read the rates and amounts of all *forms* together, and return its warnings of another scale."""
    covenant = rules.bloc.covenant
    scaled = {name for name, measure in covenant.measures.items() if measure.quantity.unit in SCALED_UNITS}
    rows = [
        {"unit": answers.unit, "measure": key, "value": answer.value}
        for answers in forms
        for key, answer in answers.at(FINAL).items()
        if answer.value and Key.parse(key).stem in scaled
    ]
    try:
        bloc = cr.with_frame(rules.reading_bloc, rows) if rows else rules.bloc
    except cr.CovenantError:  # some figures are right only beside the others of their form
        return []
    return [warning for warning in bloc.warnings if warning.code == OTHER_SCALE]


def _of_targets(snapshot: Snapshot, unit: str) -> list[cr.Diagnostic]:
    """Return the warnings that the targets of a unit would add to those of the texts."""
    if not snapshot.answers(unit).at(FINAL):
        return []
    try:
        registered = with_targets(snapshot.rules, snapshot.answers, {unit: localdate()}, is_draft=True)
    except cr.CovenantError as error:  # handing in refuses them, and says why; a slip is told as soon as it is saved
        return [problem for problem in error.diagnostics if problem.code in TARGET_IN_OTHER_SCALE]
    known = {warning.message("vi") for warning in snapshot.rules.bloc.warnings}
    return _distinct(warning for warning in registered.bloc.warnings if warning.message("vi") not in known)


def _distinct(warnings: Iterable[cr.Diagnostic]) -> list[cr.Diagnostic]:
    return list({warning.message("vi"): warning for warning in warnings if warning.affects_results}.values())
