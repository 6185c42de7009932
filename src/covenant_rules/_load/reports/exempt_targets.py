"""Drop the warning that a unit registered no target, where all its reports exempt it from that criterion."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from covenant_rules._common.diagnostic_order import MISSING_TARGET
from covenant_rules._common.diagnostics import Diagnostic
from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.bloc import Bloc, Report, shared_covenant
from covenant_rules._engine.compiled.roster import roster_of
from covenant_rules._engine.scoring.participation import has_row_for
lazy from covenant_rules._compiler.covenant.registrations import missing_targets

Exemptions = dict[str, set[str]]  # the ids of criteria and of their lines, by unit


def without_needless_targets(problems: Sequence[Diagnostic], bloc: Bloc) -> list[Diagnostic]:
    """Return *problems* without the warnings of missing targets that the reports of *bloc* make needless."""
    if all(problem.code != MISSING_TARGET for problem in problems):
        return list(problems)
    exemptions = _exemptions(bloc)
    return [problem for problem in problems if not _is_needless(problem, exemptions)]


@once_per_value  # a service asks with each request, and its bloc may have thousands of units
def hidden_target_warnings(bloc: Bloc) -> Sequence[Diagnostic]:
    """Return the warnings of missing targets that the exemptions in *bloc* hide; other reports may bring them back."""
    exemptions = _exemptions(bloc)
    units = [unit for unit in bloc.registrations if exemptions.get(unit.unit)]
    warnings = (warning for unit in units for warning in missing_targets(bloc.covenant, unit))
    return [warning for warning in warnings if _is_needless(warning, exemptions)]


def _is_needless(problem: Diagnostic, exemptions: Exemptions) -> bool:
    if problem.code != MISSING_TARGET:
        return False
    return problem.values["line"].en in exemptions.get(problem.values["unit"].en, ())


def _exemptions(bloc: Bloc) -> Exemptions:
    """Return for each unit the criteria and lines from which it is exempt at every stage that it reports."""
    exemptions: Exemptions = {}
    for report in bloc.reports:
        ids = set(_exempt_ids(report, bloc))
        exemptions[report.unit] = ids & exemptions.get(report.unit, ids)
    return exemptions


def _exempt_ids(report: Report, bloc: Bloc) -> Iterator[str]:
    """Yield the criteria, and their lines, from which *report* exempts its unit in every period."""
    registration = roster_of(bloc).registrations.get(report.unit)
    if registration is None or not report.not_applicable:
        return
    covenant = shared_covenant(bloc.covenant, registration)

    def is_exempt(node: str) -> bool:
        return all(
            has_row_for(report.not_applicable, node, period) for period in covenant.period_ids
        )

    for content in covenant.contents:
        for criterion in content.criteria:
            if is_exempt(content.id) or is_exempt(criterion.id):
                yield criterion.id
                yield from (line.id for line in criterion.lines)
