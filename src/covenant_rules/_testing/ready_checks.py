"""The checks of a ready criterion, condition, quota or scorecard: it is unchanged, and its worked cases hold.

A case is a dict, whose `gives` is what must come out: the points of a criterion, whether a condition holds, or the
number of places that a quota has among `of` units. Each goes through a real covenant, so it tests the wiring as well
as the rules. For conditions and quotas that is `COVENANT`, whose only criterion, `1.1`, takes a grade.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from fractions import Fraction
from typing import Any

from covenant_rules._api.evaluate import evaluate
from covenant_rules._common.diagnostics import CovenantError
from covenant_rules._common.language import exact_text
from covenant_rules._engine.awards.conclude import conclude
from covenant_rules._engine.formula.quantity import to_exact_number
from covenant_rules._engine.rules.definitions import INDICATOR, USE
from covenant_rules._engine.rules.published import PUBLISHED
from covenant_rules._engine.rules.ready import Kind, Ready
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._engine.scoring.score import score
from covenant_rules._load.loader import load
from covenant_rules._testing.checks import Check
from covenant_rules._testing.published import Publication
from covenant_rules._testing.ready_fingerprints import READY
from covenant_rules._testing.subject import SectorUnderTest, registry_with
from covenant_rules._testing.told_checks import advice_is_true, thresholds_are_stated
from covenant_rules._testing.worked_cases import COVENANT, Case, points_of, row_of

CASE_KEYS = ("says", "figures", "with", "points", "of", "gives")


def predates_fingerprints(tested: SectorUnderTest) -> bool:
    """Say whether no ready definition has a committed fingerprint, as in a plugin written for 0.3."""
    return not any(name.startswith((READY, PUBLISHED)) for name in tested.committed)


def unchanged(tested: SectorUnderTest, ready: Ready) -> Iterator[str]:
    """Check that the ready definition is the committed one."""
    if not predates_fingerprints(tested):
        yield from Publication(tested).faults([USE + ready.id, INDICATOR + ready.id])


def worked(tested: SectorUnderTest, ready: Ready) -> Iterator[str]:
    """Check that it has worked cases and gives what each says; a scorecard must load."""
    registry = registry_with(tested.name)
    if ready.kind is Kind.SCORECARD:
        # A whole covenant has no cases. If it does not load, this raises, which fails the check.
        load(ready, registry=registry)
        return
    if not ready.cases:
        yield "it has no worked case; give `cases`, calculated from its source"
    for number, case in enumerate(ready.cases, start=1):
        if "gives" not in case or not set(case) <= set(CASE_KEYS):
            yield f"case {number} must have `gives`, and no keys but {', '.join(CASE_KEYS)}"
            continue
        try:
            result = _RUN_CASE[ready.kind](ready, case, registry)
        except CovenantError as error:
            messages = (problem.message("en") for problem in error.diagnostics)
            yield f"case {number}: {'; '.join(messages)}"
            continue
        expected = case["gives"]
        if ready.kind is not Kind.CONDITION:  # a float counts as it is written: 0.1 is a tenth
            expected = to_exact_number(repr(expected) if isinstance(expected, float) else expected)
        if result is None:
            yield f"case {number} lacks a figure"
        elif result != expected:
            actual = exact_text(result) if isinstance(result, Fraction) else result
            yield f"case {number} gives {actual}, and says {case['gives']}"


def _criterion_points(ready: Ready, case: Case, registry: Registry) -> Fraction | None:
    points = points_of(ready, case)
    figures = case.get("figures", {})
    return evaluate(
        ready, figures, points=points, settings=case.get("with"), registry=registry
    ).points


def _condition_holds(ready: Ready, case: Case, registry: Registry) -> bool | None:
    """Say whether the case's unit gets an award that asks only for the condition; None if that is undecided."""
    awards = _policy_of_one_award([{"holds": ready.id}], {"at_most": "none"})
    rows = [{**row_of(ready, case), "1.1": 1}]
    bloc = load(COVENANT, registry=registry, reports=rows, awards=awards)
    state = conclude(score(bloc)).verdict("award", "unit").state
    return None if state == "open" else state == "given"


def _quota_places(ready: Ready, case: Case, registry: Registry) -> int:
    """Return how many of the case's units get an award under the quota, where all are candidates and none tie."""
    usual = {"of": "units", "order": "rank", "ties": "none", "unused": "lost"}
    defaults = {key: value for key, value in usual.items() if key not in ready.definition}
    awards = _policy_of_one_award([], {**defaults, **case.get("with", {}), "use": ready.id})
    rows = [{"unit": f"unit-{number}", "1.1": number} for number in range(case["of"])]
    bloc = load(COVENANT, registry=registry, reports=rows, awards=awards)
    conclusions = conclude(score(bloc))
    return sum(bool(conclusions.of(registration.unit)) for registration in bloc.registrations)


_RUN_CASE = {
    Kind.CRITERION: _criterion_points,
    Kind.CONDITION: _condition_holds,
    Kind.QUOTA: _quota_places,
}


def _policy_of_one_award(when: list[dict[str, str]], quota: Mapping[str, object]) -> dict[str, Any]:
    award = {"id": "award", "title": "award", "when": when, "quota": quota}
    return {"covenant": "case", "compare": "exact", "awards": [award]}


READY_IS_STABLE = Check("K15", unchanged)
READY_CHECKS = (
    Check("K16", worked),
    Check("K17", advice_is_true),
    Check("K18", thresholds_are_stated),
)
