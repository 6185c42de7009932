"""Gives the formula that a rule's source spells, where it is proved equal to the traced one."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial

from covenant_rules._engine.formula.reading import Reading, call_on_symbols, level_annotations
from covenant_rules._engine.formula.structure.equality import are_proved_equal
from covenant_rules._engine.formula.structure.merging import on_each_side
from covenant_rules._engine.formula.structure.operators import rank_if_level
from covenant_rules._engine.formula.structure.statements import Interpreter, UnforkedTrace
from covenant_rules._engine.formula.tracer.copying import as_declared
from covenant_rules._engine.formula.tracer.expression import node_of, ranges_for_sample_points
from covenant_rules._engine.formula.tracer.narrowing import without_narrowing
from covenant_rules._engine.formula.tracer.paths import IntPaths
from covenant_rules._engine.formula.tracer.real_levels import members_of
from covenant_rules._engine.formula.tracer.tracing import check_tables
from covenant_rules._engine.formula.tree import Node, expanded_size

# Words repeat a part wherever it is used, so each `if total > 5: total -= 1` doubles them.
MAX_PRINTED_NODES = 2000


def proved_formula(
    function: Callable[..., object], reading: Reading, words: Mapping[str, str]
) -> Node | None:
    """Return the formula of *function* as it is written; *words* has the value of each setting that is a choice.

    None means that the traced formula serves: the source is missing, not understood, or not proved to mean the same.
    """
    try:
        formula = interpreted_formula(function, reading, words)
        if expanded_size(formula) > MAX_PRINTED_NODES:
            return None
        # Both sides of a choice are computed. These raise if one may divide by zero, or miss the rows of a table.
        ranges_for_sample_points(formula)
        check_tables(formula)
        traced = without_narrowing(reading.formula(words))
        return formula if are_proved_equal(traced, formula) else None
    except Exception:  # noqa: BLE001  (an author's code may raise anything on a side that Python never takes)
        return None


def interpreted_formula(
    function: Callable[..., object], reading: Reading, words: Mapping[str, str]
) -> Node:
    """Return the formula that the source of *function* seems to spell, without any proof."""
    function = as_declared(function)
    members = {
        parameter.name: members_of(annotation, parameter.quantity.names)
        for parameter, annotation in level_annotations(function, reading.parameters)
    }
    trace = UnforkedTrace(reading.place, int_paths=IntPaths.NEVER)
    interpreted = partial(Interpreter(trace, members).call, function)
    result_levels = reading.result.names if reading.result else ()

    def formula() -> Node:
        result = call_on_symbols(interpreted, reading.parameters, words)
        return node_of(on_each_side(rank_if_level, result, result_levels))

    trace.explore(formula)
    return trace.paths[0].result
