"""A unit needs no target for a criterion from which all its reports exempt it."""

from __future__ import annotations

from collections.abc import Sequence

from covenant_rules.compiled.bloc import Bloc, Report
from covenant_rules.compiled.covenant import Covenant
from covenant_rules.compiler.covenant.registrations import MISSING_TARGET, missing_targets
from covenant_rules.scoring.participation import is_marked
from covenant_rules.text.diagnostics import Diagnostic
from covenant_rules.text.memo import once_per_value

Exemptions = dict[str, set[str]]  # criteria by unit


def without_needless_targets(found: Sequence[Diagnostic], bloc: Bloc) -> list[Diagnostic]:
    """Return *found* without the warnings of missing targets that the reports of *bloc* make needless."""
    if all(problem.code != MISSING_TARGET for problem in found):
        return list(found)
    exemptions = _exemptions(bloc)
    return [problem for problem in found if not _is_needless(problem, exemptions)]


@once_per_value  # a service asks with each request, and its bloc may have thousands of units
def needless_targets(bloc: Bloc) -> Sequence[Diagnostic]:
    """Return the warnings that were dropped from *bloc*; under other reports they may hold again."""
    exemptions = _exemptions(bloc)
    units = [unit for unit in bloc.registrations if exemptions.get(unit.unit)]
    warnings = (warning for unit in units for warning in missing_targets(bloc.covenant, unit))
    return [warning for warning in warnings if _is_needless(warning, exemptions)]


def _is_needless(problem: Diagnostic, exemptions: Exemptions) -> bool:
    # The warning in an old pickle names no criterion.
    if problem.code != MISSING_TARGET or "node" not in problem.values:
        return False
    return problem.values["node"].en in exemptions.get(problem.values["unit"].en, ())


def _exemptions(bloc: Bloc) -> Exemptions:
    exemptions: Exemptions = {}
    for report in bloc.reports:
        criteria = _exempt_criteria(report, bloc.covenant) if report.not_applicable else set()
        exemptions[report.unit] = criteria & exemptions.get(report.unit, criteria)
    return exemptions


def _exempt_criteria(report: Report, covenant: Covenant) -> set[str]:
    def is_exempt(node: str) -> bool:
        return all(is_marked(report.not_applicable, node, period) for period in covenant.period_ids)

    return {
        criterion.id
        for content in covenant.contents
        for criterion in content.criteria
        if is_exempt(content.id) or is_exempt(criterion.id)
    }
