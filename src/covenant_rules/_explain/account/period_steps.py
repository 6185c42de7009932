"""The working of a step that a content or the total takes in each period, such as being raised to its floor."""

from __future__ import annotations

from collections.abc import Mapping
from fractions import Fraction

from covenant_rules._common.language import Language, say
from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.covenant import Content, Covenant
from covenant_rules._engine.compiled.printed_numbers import format_points, printed_points
from covenant_rules._engine.compiled.titles import upper_first
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.scoring._shortcuts.generated_code import evaluate_with_generated_code
from covenant_rules._engine.scoring.compiled import compile_covenant
from covenant_rules._engine.scoring.evaluation import Formulas
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._engine.scoring.shared_formula import shared_rows
from covenant_rules._engine.scoring.steps import OVERALL
from covenant_rules._explain.account.means import mean_over_periods
from covenant_rules._explain.account.period_lists import grouped_by_text


def step_by_period(
    evidence: UnitEvidence,
    node: Covenant | Content,
    kind: str,
    change: Interval,
    language: Language,
) -> str:
    """Return "May: from 44 to 50. Mean of the differences: (6 + 0 × 11) / 12 = 0.5."; *change* is that of the year.

    It is "" in a year without periods, and while the points of some period are open.
    """
    covenant = evidence.covenant
    points = _points_around_step(evidence, node, kind)
    if not points or change.exact is None:
        return ""
    texts = {
        period: say(
            "periods.from_to",
            language,
            _printed(before, covenant, language),
            _printed(after, covenant, language),
        )
        for period, (before, after) in points.items()
        if before != after
    }
    # The row's own sign says in which direction the step goes.
    sign = 1 if change.exact > 0 else -1
    differences = {period: sign * (after - before) for period, (before, after) in points.items()}
    sentence = _listed(covenant, texts, language, of_all=len(texts) == len(points))
    if len(set(differences.values())) == 1:  # their mean needs no working
        return sentence
    working = mean_over_periods(differences, abs(change.exact), covenant, language)
    return f"{sentence} {say('periods.mean_change', language, working)}" if working else sentence


def combination_by_period(
    evidence: UnitEvidence, node: Covenant | Content, result: Interval, language: Language
) -> str:
    """Return the mean or the best of the parts of *node* in each period, and how these give the year's *result*.

    The parts' points for the year do not give it where they differ by period, as after a promotion.
    """
    covenant = evidence.covenant
    around = _points_around_step(evidence, node, "combine")
    points = {period: after for period, (_, after) in around.items()}
    if len(set(points.values())) <= 1 or result.exact is None:
        return ""
    texts = {period: _printed(each, covenant, language) for period, each in points.items()}
    sentence = _listed(covenant, texts, language, of_all=True)
    working = mean_over_periods(points, result.exact, covenant, language)
    return (
        f"{sentence} {say('clauses.working_periods', language, working)}" if working else sentence
    )


def _listed(
    covenant: Covenant, texts: Mapping[str | None, str], language: Language, *, of_all: bool
) -> str:
    return upper_first("; ".join(grouped_by_text(covenant, texts, language, of_all=of_all))) + "."


def _printed(points: Fraction, covenant: Covenant, language: Language) -> str:
    return format_points(printed_points(Interval.point(points), covenant.rounding), language)


def _points_around_step(
    evidence: UnitEvidence, node: Covenant | Content, kind: str
) -> dict[str | None, tuple[Fraction, Fraction]]:
    """Return the points of *node* before and after a step in each period that counts; nothing if any is open."""
    covenant = evidence.covenant
    if not covenant.periods:
        return {}
    key = ("node", node.id) if isinstance(node, Content) else OVERALL
    rows = shared_rows(evidence.shared_covenant, evidence.participation.stated)
    formulas = _formulas_around_step(covenant, rows, key, kind)
    values = evaluate_with_generated_code(formulas, evidence).values()
    points: dict[str | None, tuple[Fraction, Fraction]] = {}
    # Where one period is scored alone, the others have no weight and no formula.
    scored = [period.id for period in covenant.periods if period.weight]
    for period, before, after in zip(scored, values[::2], values[1::2], strict=True):
        if period in evidence.participation.counted_periods:
            if before.exact is None or after.exact is None:
                return {}
            points[period] = (before.exact, after.exact)
    return points


@once_per_value
def _formulas_around_step(
    covenant: Covenant, stated: frozenset[str], key: tuple[str, str], kind: str
) -> Formulas:
    """Return, for each period in turn, the formulas of the points under *key* before and after the step *kind*."""
    formulas = []
    for steps_of_period in compile_covenant(covenant, stated).formula.steps_by_period:
        steps = steps_of_period[key]
        position = [step.kind for step in steps].index(kind)
        formulas += [steps[position - 1].points, steps[position].points]
    return Formulas(formulas)
