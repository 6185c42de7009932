"""Find where a bonus's gate, `only_if: full`, decides nothing and needs no words.

The gate grants the bonus only with the full standard points, but whoever beats a target has the points for meeting it.
An *award* here is a scoring line. `line.bound` holds its settings.
"""

from __future__ import annotations

from attrs import evolve

from covenant_rules._engine.compiled.covenant import Criterion, Effect, Line
from covenant_rules._engine.compiled.switches import Role
from covenant_rules._engine.compiled.targets import setting_value
from covenant_rules._engine.formula.rounding import round_exact
from covenant_rules._engine.model.terms import ALWAYS, Rounding, Stage
from covenant_rules._engine.rules.indicators import RULE_BY_BELOW, TARGET
from covenant_rules._explain.rules.line_clauses import Targets

RELATIVE_BONUS = "core.exceed_relative"
_BONUSES = ("core.exceed_points", RELATIVE_BONUS)


def has_idle_gate(criterion: Criterion, targets: Targets, rounding: Rounding) -> bool:
    """Return whether *criterion* is just an award and a bonus on one target, so that `only_if: full` always holds."""
    match criterion.items:
        case (
            Line(effect=Effect.AWARD) as award,
            Line(effect=Effect.BONUS, only_if="full") as bonus,
        ):
            if bonus.rule.id in _BONUSES and _gives_the_standard(award, criterion, rounding):
                return _have_one_target(award, bonus, targets)
    return False


def _gives_the_standard(award: Line, criterion: Criterion, rounding: Rounding) -> bool:
    """Return whether meeting the target of *award* earns all the standard points."""
    # These are the core rules that give full points for meeting a target, with versions: `core.target_met@1`.
    target_rules = RULE_BY_BELOW.values()
    is_target_rule = any(rule.startswith(f"{award.rule.id}@") for rule in target_rules)
    if not is_target_rule:
        return False
    # A cap, a rounding of its own or limited days in force may keep the line below its points.
    if award.at_most is not None or award.round_to is not None or award.valid != ALWAYS:
        return False
    points = award.points
    # The covenant rounds each line, which may take it below the standard.
    if rounding.at is Stage.LINE:
        points = round_exact(points, rounding.decimals, rounding.mode)
    return points >= criterion.points


def _have_one_figure(award: Line, bonus: Line) -> bool:
    """Say whether both lines read the same figure; the bonus alone may count a ratio's 0 of 0 as the worst value."""
    award_figure = award.sources["actual"]
    bonus_figure = bonus.sources["actual"]
    if award_figure == bonus_figure:
        return True
    # The award may count 0 of 0 as 100 %. So that this earns no bonus, the bonus counts it as the worst value.
    ratio = award_figure.making  # how the covenant computes the figure
    allowed = award_figure.quantity
    worst = allowed.low if award.bound["better"] == "higher" else allowed.high
    if ratio is None or ratio.kind != "ratio" or worst is None:
        return False
    ratio_with_worst_at_zero = evolve(ratio, numbers=(worst,))
    return bonus_figure.quantity == allowed and bonus_figure.making == ratio_with_worst_at_zero


def _have_one_target(award: Line, bonus: Line, targets: Targets) -> bool:
    """Say whether both lines hold the same figure against the same target, in the same direction."""
    if award.bound["better"] != bonus.bound["better"] or not _have_one_figure(award, bonus):
        return False
    award_target = setting_value(award, TARGET, targets)
    bonus_target = setting_value(bonus, TARGET, targets)
    # At least one target is a known number: fixed by the covenant, or registered.
    if award_target is not None or bonus_target is not None:
        return award_target == bonus_target
    if _leaves_target_to_units(award) and _leaves_target_to_units(bonus):
        # Both are still to be registered. An indicator's lines share one target; others have one each.
        return award.is_of_indicator
    return award.bound[TARGET] == bonus.bound[TARGET]  # such as the same reported plan


def _leaves_target_to_units(line: Line) -> bool:
    """Say whether the formula of *line* has a variable for the target that each unit registers."""
    line_and_setting = (line.id, TARGET)
    return (Role.TARGET, line_and_setting) in line.roles
