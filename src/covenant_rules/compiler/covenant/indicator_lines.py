"""Changes to the lines of an indicator that depend on its figure, its slot or the rules at hand.

`Ready` holds those lines as plain data: its `definition`, and under `optional["each"]` the bonus for exceeding the
target, which gives `each` points `per` step. `with_indicator_lines` builds them, but cannot make these changes:
the fingerprints of plugins' profiles hold its lines.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from attrs import evolve

from covenant_rules.compiled.setting_units import RATE_UNITS
from covenant_rules.compiler.covenant.figures import measures_in
from covenant_rules.compiler.covenant.measures import compile_source
from covenant_rules.compiler.documents.problems import PathKey, Problems
from covenant_rules.formula.quantity import UNITS_IN_WORDS
from covenant_rules.formula.typed_numbers import has_percent_sign
from covenant_rules.model import covenant as shapes
from covenant_rules.model.values import Plain, Scalar
from covenant_rules.rules.indicators import (
    AGAINST_LEADER,
    EACH,
    EXCESS_RULE,
    RELATIVE_EXCESS_RULE,
    TARGET,
    Indicator,
)
from covenant_rules.rules.ready import Ready
from covenant_rules.text.frozen import FrozenDict
from covenant_rules.text.semantics import undone

if TYPE_CHECKING:
    from covenant_rules.compiler.covenant.lines import LineScope

RELATIVE_FROM_ZERO = "core.exceed_relative@2"


def with_bonus_rule(
    ready: Ready, figure: Plain, settings: Mapping[str, Plain], scope: LineScope
) -> Ready:
    """Return *ready* with the right rule for a bonus that counts the excess in per cent of the target.

    That is so if its rule says so, or if `per: 1%` is set for a figure that is no rate. The second edition of that
    rule is taken, since it allows a target of 0.
    """
    bonus = ready.optional.get(EACH, {})
    is_relative = bonus.get("bonus") == RELATIVE_EXCESS_RULE
    if bonus.get("bonus") == EXCESS_RULE and has_percent_sign(_text(settings.get("per"))):
        is_relative = _is_amount(figure, scope)
    if not is_relative:
        return ready
    optional = dict(ready.optional)
    core = scope.registry.sector("core")
    if core is not None and RELATIVE_FROM_ZERO in core.editions:
        optional[EACH] = {**bonus, "bonus": RELATIVE_FROM_ZERO}
    elif (_text(settings.get(TARGET)) or str(ready.defaults.get(TARGET))) == "0":
        # A record of 0.6.0 holds only the first edition, and gave such a ceiling no line of bonus.
        del optional[EACH]
    return evolve(ready, optional=FrozenDict(optional))


def with_one_award(
    filling: shapes.Filling, indicator: Indicator, slot: str, path: PathKey, scope: LineScope
) -> shapes.Filling:
    """Return *filling* without the other scoring lines that would share the points of a *slot* with its indicator."""
    lines = filling.lines or ()
    if sum(line.award is not None for line in lines) == 1 or undone("slot-scores-one-indicator"):
        return filling
    # Lines keep their ids and measures stay known, so that targets and reports still load.
    kept: list[shapes.Line] = []
    for number, line in enumerate(lines):
        if number == indicator.line or line.award is None:
            # Diagnostics about its settings point to the unit's `with`.
            scope.problems.places.aliases[*path, "lines", len(kept), "with"] = (*path, "with")
            kept.append(evolve(line, id=line.id or f"{slot}/{number + 1}"))
        else:
            for name in measures_in(list((line.from_ or {}).values())):
                if scope.knows(name):
                    scope.source(name, path)  # this adds a sector's measure to the covenant
    return evolve(filling, lines=kept, combine=None)


def with_plain_leader(ready: Ready, indicator: Indicator) -> Ready:
    """Return *ready* with the indicator's declared figure in its scoring line, if that compares with the leader."""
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
