"""The steps that lead from the printed points of parts to their printed sum: means, scaling, caps and rounding.

A step is known by its *kind*, such as `combine`, `rescale` or `ceiling`.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from enum import StrEnum
from fractions import Fraction
from functools import reduce
from itertools import pairwise
from operator import add

from covenant_rules._common.language import Language, say
from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.covenant import Content, Covenant, Criterion, Heading
from covenant_rules._engine.compiled.printed_numbers import format_points, printed_points
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.model.caps import CAPS, NO_LIMITS
from covenant_rules._engine.model.terms import Combine, Rounding
from covenant_rules._engine.scoring._shortcuts.generated_code import evaluate_with_generated_code
from covenant_rules._engine.scoring.compiled import compile_covenant
from covenant_rules._engine.scoring.emptied_contents import may_lower_floor
from covenant_rules._engine.scoring.evaluation import Formulas
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._engine.scoring.shared_formula import own_steps, shared_rows
from covenant_rules._engine.scoring.steps import OVERALL, Step
lazy from covenant_rules._engine.scoring.scorecard import Scorecard

ROUNDING = "rounding"
STEP_ORDER = ("combine", "rescale", *CAPS, "not_applicable", "stated_in_period", ROUNDING)


class RowKind(StrEnum):
    """Criteria and their steps add up to a content; contents and the steps of depth 0 to the total."""

    CONTENT = "content"
    SUBTOTAL = "subtotal"
    CRITERION = "criterion"
    STEP = "step"
    TOTAL = "total"


def applies_to_unit(card: Scorecard, node: str) -> bool:
    """Say whether a criterion applies to a unit, or something of a content does."""
    score = card.score(node)
    if score.stated:  # stated points count in spite of an exemption
        return True
    if not score.applies:
        return False
    if score.points.exact != 0 or node not in card.contents:  # it has points, or is a criterion
        return True
    # A content without points may be one whose criteria are all exempt.
    content = next(content for content in card.filled.contents if content.id == node)
    return any(applies_to_unit(card, criterion.id) for criterion in content.criteria)


def printed_subtotal(card: Scorecard, content: Content, heading: Heading) -> Interval:
    """Return the sum of the printed points of the criteria under *heading*."""
    under = (criterion.id for criterion in content.criteria if heading in criterion.headings)
    return reduce(
        add, (printed_points(card.criteria[name].points, card.filled.rounding) for name in under)
    )


def exact_sum(parts: Iterable[Interval]) -> Fraction | None:
    """Return the sum of *parts*, or None where one is a range."""
    total = Fraction(0)
    for part in parts:
        if part.exact is None:
            return None
        total += part.exact
    return total


def balancing_steps(
    parts: Iterable[Interval], steps: Mapping[str, Interval], total: Interval, rounding: Rounding
) -> dict[str, Fraction]:
    """Return the amounts, by kind of step, that make the printed *parts* add up to the printed *total*.

    A reader with a calculator must get the same sum. So each of *steps* is rounded as printed, and what is still
    left over becomes a last step, `rounding`: three parts printed as 3.33 under a total of 10 get 0.01.
    While any points are a range, nothing can be added up, and there are no steps.
    """
    subtotal = exact_sum(printed_points(part, rounding) for part in parts)
    printed_total = printed_points(total, rounding).exact
    if subtotal is None or printed_total is None:
        return {}
    changes = {}
    for kind, points in steps.items():
        change = printed_points(points, rounding).exact
        if change and kind != ROUNDING:  # the covenant's own rounding is part of the remainder
            changes[kind] = change
    remainder = printed_total - subtotal - sum(changes.values())
    if remainder:
        changes[ROUNDING] = remainder
    return changes


def total_adjustment(card: Scorecard) -> Fraction:
    """Return all that stands between the printed contents of a unit and its printed total, as one number."""
    parts = (earned.points for earned in card.contents.values())
    return sum(balancing_steps(parts, {}, card.total, card.filled.rounding).values(), Fraction(0))


def changes_by_step(evidence: UnitEvidence, content: Content | None) -> dict[str, Interval]:
    """Return what each step of a content, or of the whole covenant, changes; cheaper than a ledger.

    The first step is the sum of the parts, and so changes nothing.
    """
    key = OVERALL if content is None else ("node", content.id)
    rows = shared_rows(evidence.shared_covenant, evidence.participation.stated)
    steps, formulas = _running_points(evidence.covenant, rows, key)
    values = evaluate_with_generated_code(formulas, evidence).values()
    changes = {
        step.kind: after - before
        for step, (before, after) in zip(steps[1:], pairwise(values), strict=True)
    }
    own = own_steps(steps[1:], key[1], evidence.participation)
    return {step.kind: changes[step.kind] for step in own}


@once_per_value
def _running_points(
    covenant: Covenant, stated: frozenset[str], key: tuple[str, str]
) -> tuple[tuple[Step, ...], Formulas]:
    """Return the steps under *key*, and the formulas of the points after each."""
    steps = compile_covenant(covenant, stated).formula.steps[key]
    return steps, Formulas(step.points for step in steps)


def step_title(kind: str, node: Covenant | Content | Criterion, language: Language) -> str:
    """Return what a step of *node* does; a cap is named with its number: "above the ceiling, which is 20"."""
    if kind in CAPS:
        cap = format_points(getattr(node.limits, kind), language)
        wording = "sentences.cap"
        if kind == "floor" and isinstance(node, Content) and may_lower_floor(node, Combine.SUM):
            wording = "sentences.lowered_floor"
        return say(wording, language, say(f"caps.{kind}_took", language), cap)
    if kind == "combine" and not isinstance(node, Criterion):
        if node.combine is Combine.BEST_OF and node.limits.on_amounts != NO_LIMITS:
            return say("caps.best_after_caps", language)
        return say(f"sentences.step_{node.combine}", language)
    return say(f"ledger.step_{kind}", language)
