"""Changes to the lines of an indicator that depend on its figure, its slot or the rules at hand.

`Ready` holds those lines as plain data: its `definition`, and under `optional["each"]` the bonus for exceeding the
target, which gives `each` points `per` step. `with_indicator_lines` builds them, but cannot make these changes:
the fingerprints of plugins' profiles hold its lines.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from attrs import evolve

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.semantics import undone
from covenant_rules._compiler.covenant.figures import measure_source, measures_in
from covenant_rules._compiler.covenant.measures import compile_source
from covenant_rules._compiler.documents.problems import PathKey, Problems
from covenant_rules._engine.compiled.setting_units import RATE_UNITS
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS
from covenant_rules._engine.formula.typed_numbers import has_percent_sign
from covenant_rules._engine.model import covenant as shapes
from covenant_rules._engine.model.values import Plain, Scalar
from covenant_rules._engine.rules.indicators import (
    AGAINST_LEADER,
    EACH_SETTING,
    EXCESS_RULE,
    RELATIVE_EXCESS_RULE,
    TARGET,
    Indicator,
)
from covenant_rules._engine.rules.ready import Ready
lazy from covenant_rules._compiler.covenant.scope import LineScope

RELATIVE_FROM_ZERO = "core.exceed_relative@2"


def with_bonus_rule(
    ready: Ready, figure: Plain, settings: Mapping[str, Plain], scope: LineScope
) -> Ready:
    """Return *ready* with the right rule for a bonus that counts the excess in per cent of the target.

    A bonus counts in that way if it names the relative rule, or if its step is a percentage (`per: 1%`) although the
    figure is an amount, such as revenue. It then gets the second edition of that rule, which allows a target of 0.
    Any other bonus is left as it is.
    """
    bonus = ready.optional.get(EACH_SETTING, {})
    is_relative = bonus.get("bonus") == RELATIVE_EXCESS_RULE
    if bonus.get("bonus") == EXCESS_RULE and has_percent_sign(_text(settings.get("per"))):
        is_relative = _is_amount(figure, scope)
    if not is_relative:
        return ready
    optional = dict(ready.optional)
    core = scope.registry.sector("core")
    if core is not None and RELATIVE_FROM_ZERO in core.editions:
        optional[EACH_SETTING] = {**bonus, "bonus": RELATIVE_FROM_ZERO}
    elif (_text(settings.get(TARGET)) or str(ready.defaults.get(TARGET))) == "0":
        # The second edition is missing when a record of 0.6.0 is replayed. That release gave no bonus
        # where the target, written or by default, was 0.
        del optional[EACH_SETTING]
    return evolve(ready, optional=FrozenDict(optional))


def with_one_award(
    filling: shapes.Filling, indicator: Indicator, slot: str, path: PathKey, scope: LineScope
) -> shapes.Filling:
    """Return *filling* with the indicator's line as its only scoring line; bonuses, penalties and vetoes stay.

    A ready criterion may divide its points among several scoring lines. But a *slot* with one rule for all units
    gives all its points for the indicator.
    """
    lines = filling.lines or ()
    # When an old record is replayed, the other scoring lines stay, as they did then.
    if sum(line.award is not None for line in lines) == 1 or undone("slot-scores-one-indicator"):
        return filling
    kept: list[shapes.Line] = []
    for number, line in enumerate(lines):
        if number == indicator.line or line.award is None:
            # Diagnostics about its settings point to the unit's `with`.
            scope.problems.places.aliases[*path, "lines", len(kept), "with"] = (*path, "with")
            # The line keeps the id of its former position, so that targets for it still load.
            kept.append(evolve(line, id=line.id or f"{slot}/{number + 1}"))
        else:
            # The line is dropped, but its measures stay known, so that reports of them still load.
            for name in measures_in(list((line.from_ or {}).values())):
                if scope.knows(name):
                    # This adds a sector's measure to the covenant.
                    measure_source(name, path, scope)
    return evolve(filling, lines=kept, combine=None)


def with_declared_figure(ready: Ready, indicator: Indicator) -> Ready:
    """Return *ready* with the indicator's figure as declared, in a scoring line that compares with the bloc's leader.

    That line was built to count 0 of 0 as the worst value, so a court without cases would miss its target. With the
    declared figure, such as 100 % for no cases, it meets it. `line_formula` later keeps it from exceeding it.
    """
    lines: list[Any] = list(ready.definition["lines"])
    line = lines[indicator.line]
    if line.get("award") != AGAINST_LEADER:
        return ready
    lines[indicator.line] = {**line, "from": {"actual": indicator.figure}}
    return evolve(ready, definition=FrozenDict({**ready.definition, "lines": lines}))


def _text(value: Plain | None) -> str:
    return value.text if isinstance(value, Scalar) else ""


def _is_amount(figure: Plain, scope: LineScope) -> bool:
    """Say whether *figure* is a number but no rate. Its problems are reported when its lines are compiled."""
    quiet = evolve(scope, problems=Problems(scope.problems.places), ratios=[], failed=set())
    source = compile_source(figure, (), quiet)
    return source is not None and source.quantity.unit not in (*RATE_UNITS, *UNITS_IN_WORDS)
