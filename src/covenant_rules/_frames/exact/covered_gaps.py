"""Missing figures that lie under entered points, and so cannot change a result of a mixed group.

Its formula has `when(entered:1.1@t3, POINTS, WHAT THE FIGURES EARN)`. Columns compute both branches, so a blank in the
second could send a row the slow way for nothing.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

import polars as pl
from attrs import evolve

from covenant_rules._engine.compiled.switches import Role, split_variable_name
from covenant_rules._engine.formula.tree import Apply, Node, Op, Symbol, arrange
from covenant_rules._frames.exact.inputs import Inputs


def covering_switches(roots: Sequence[Node]) -> dict[Symbol, frozenset[str]]:
    """Return by figure or target the switches `entered:…`, each of which keeps it out of all *roots* while it is on."""
    # From the results downwards, each formula keeps the switches that stand above it on every way to it.
    above: dict[Node, frozenset[str]] = dict.fromkeys(roots, frozenset())
    for formula in reversed(arrange(roots)):
        if not isinstance(formula, Apply):
            continue
        switches_by_argument = [above[formula]] * len(formula.args)
        condition = formula.args[0]
        if formula.op is Op.WHEN and _has_role(condition, Role.ENTERED):
            assert isinstance(condition, Symbol)
            switches_by_argument[-1] |= {condition.name}  # the branch for a blank
        for argument, switches in zip(formula.args, switches_by_argument, strict=True):
            above[argument] = above.get(argument, switches) & switches
    return {
        symbol: switches
        for symbol, switches in above.items()
        if switches and isinstance(symbol, Symbol) and _has_role(symbol, None, Role.TARGET)
    }


def _has_role(formula: Node, *roles: Role | None) -> bool:
    return isinstance(formula, Symbol) and split_variable_name(formula.name)[0] in roles


def with_covered_gaps_filled(inputs: Inputs, switches: Mapping[Symbol, frozenset[str]]) -> Inputs:
    """Return *inputs* with any allowed value for each missing symbol, in the rows where one of its *switches* is on."""
    columns = []
    for symbol, names in switches.items():
        varying = names - inputs.constants.keys()
        if varying and symbol.name not in inputs.constants:
            value = inputs.lowest(symbol)
            is_covered = pl.any_horizontal(varying)
            columns.append(pl.col(symbol.name).fill_null(pl.when(is_covered).then(value)))
    return evolve(inputs, table=inputs.table.with_columns_seq(columns))
