"""What a cap counts of a bonus or a penalty that a floor, a ceiling or `net` has absorbed further down."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from covenant_rules._common.language import Language, say
from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.covenant import Content, Covenant, Criterion, Effect
from covenant_rules._engine.compiled.printed_numbers import format_points, printed_points
from covenant_rules._engine.compiled.titles import numbered_title
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.model.caps import ABSORBING_CAPS
from covenant_rules._engine.scoring._shortcuts.generated_code import evaluate_with_generated_code
from covenant_rules._engine.scoring.compiled import compile_covenant
from covenant_rules._engine.scoring.evaluation import Formulas
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._engine.scoring.scorecard import Scorecard
from covenant_rules._engine.scoring.shared_formula import shared_rows


def counted_amounts(
    card: Scorecard, evidence: UnitEvidence, node: Covenant | Content, language: Language
) -> Iterator[str]:
    """Yield a sentence for each part whose bonus or penalty the cap of *node* counts for less than it shows.

    "The cap counts only what a penalty took off. In 1.1 Files, the penalty of 3 took 1."
    """
    rounding = card.filled.rounding
    step = Fraction(1, 10**rounding.decimals)
    for effect, cap in ((Effect.BONUS, node.limits.bonus), (Effect.PENALTY, node.limits.penalty)):
        if cap is None:
            continue
        for part in _absorbing_parts(node):
            score = card.score(part.id)
            shown = (score.bonus if effect is Effect.BONUS else score.penalty).exact
            counted = _counted(evidence, part.id, effect) if shown else None
            # Rounding alone makes the two differ by less than a step.
            if shown and counted is not None and shown - counted >= step:
                title = numbered_title(part.id, part.title).in_(language)
                amounts = (
                    printed_points(Interval.point(each), rounding) for each in (shown, counted)
                )
                texts = (format_points(amount, language) for amount in amounts)
                yield say(f"caps.{effect}_counted", language, title, *texts)


def _absorbing_parts(node: Covenant | Content) -> list[Content | Criterion]:
    parts = node.nodes.values() if isinstance(node, Covenant) else node.criteria
    return [part for part in parts if any(name in ABSORBING_CAPS for name, _ in part.limits)]


def _counted(evidence: UnitEvidence, node_id: str, effect: Effect) -> Fraction | None:
    """Return by how much the bonus or the penalty changed the points of a part; None while that is open."""
    rows = shared_rows(evidence.shared_covenant, evidence.participation.stated)
    formula = _change_formula(evidence.covenant, rows, node_id, effect)
    (change,) = evaluate_with_generated_code(formula, evidence).values()
    return change.exact


@once_per_value
def _change_formula(
    covenant: Covenant, stated: frozenset[str], node_id: str, effect: Effect
) -> Formulas:
    parts = compile_covenant(covenant, stated).formula.nodes[node_id]
    if effect is Effect.BONUS:
        return Formulas([tree.subtract(parts.points, parts.sides.with_penalty)])
    return Formulas([tree.subtract(parts.sides.with_bonus, parts.points)])
