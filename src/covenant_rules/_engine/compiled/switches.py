"""The names of the variables in a covenant's formula.

A measure's variable is named by its id, with its period if any: `late@q1`. Everything else that a report or a
registration decides, such as whether a penalty is waived, is a variable too, so that the covenant stays one formula.
Its name is a *role* and then a *key*, joined by colons: `waived:1.2/1`, `bloc:mean:late`.
"""

from __future__ import annotations

from collections.abc import Container, Iterable
from enum import StrEnum
from functools import lru_cache, partial

from covenant_rules._engine.formula.quantity import SWITCH, Quantity
from covenant_rules._engine.formula.tree import ONE, ZERO, Node, Symbol, rewrite, symbols

# Among the rows of points for which a formula is built, `ID@*` stands for whichever periods a unit has entered.
ANY_PERIOD = "*"
MAX_SPLIT_NAMES = 2**14


class Role(StrEnum):
    """What a variable stands for, when it is not a measure. The comments name the parts of its key."""

    TARGET = "target"  # line, setting: what the unit registered
    APPLIES = "applies"  # criterion or content
    IN_FORCE = "in_force"  # line
    WAIVED = "waived"  # line
    ABSENT = "absent"  # line whose evidence counts as nothing
    STATED = "points"  # criterion or content with entered points, and perhaps an amount in them
    ENTERED = "entered"  # criterion or content in a period: whether that row of points is there
    SILENT = "silent"  # line or criterion in a period: whether an account shows nothing for it
    SLOT = "slot"  # criterion, part: a slot that the unit has not filled
    PRESENT = "present"  # measure: whether the juror who gives this mark has a say
    BLOC = "bloc"  # aggregate, measure

    __hash__ = str.__hash__  # looked up for every switch of every unit


def switch_symbol(role: Role, *key: str, quantity: Quantity = SWITCH) -> Symbol:
    """Return the variable of a formula that stands for *role* and *key*, such as `waived:1.2/1`."""
    return Symbol(":".join((role, *key)), quantity)


def has_points(stated: Container[str], node_id: str, period: str | None) -> Node:
    """Return the condition that a content or criterion has entered points, for the year or for *period*."""
    return ONE if node_id in stated else has_period_row(stated, node_id, period)


def has_period_row(stated: Container[str], node_id: str, period: str | None) -> Node:
    """Return the condition that a unit has the row `ID@PERIOD`. It is a variable if *stated* leaves that open.

    >>> has_period_row({"1.1@t1"}, "1.1", "t1") == ONE
    True
    >>> has_period_row({"1.1@*"}, "1.1", "t1").name
    'entered:1.1@t1'
    """
    row = id_at_period(node_id, period)
    if id_at_period(node_id, ANY_PERIOD) in stated:
        return switch_symbol(Role.ENTERED, row)
    return ONE if row in stated else ZERO


@lru_cache(MAX_SPLIT_NAMES)
def split_variable_name(name: str) -> tuple[Role | None, tuple[str, ...]]:
    """Split a variable's name: `waived:1.2/1` gives `Role.WAIVED` and `("1.2/1",)`; a measure has the role None."""
    if ":" not in name:
        return None, (name,)
    role, *key = name.split(":")
    return Role(role), tuple(key)


def measures_in(*nodes: Node) -> set[str]:
    """Return the measures that *nodes* read; a symbol with a role, such as a registered target, is none."""
    return {
        symbol.name for symbol in symbols(*nodes) if split_variable_name(symbol.name)[0] is None
    }


def aggregated_measures(nodes: Iterable[Node]) -> set[str]:
    """Return the measures, reported or computed, of which *nodes* take an aggregate over the bloc."""
    roles = (split_variable_name(symbol.name) for symbol in symbols(*nodes))
    return {key[1] for role, key in roles if role is Role.BLOC}


def formula_in_period(node: Node, period: str | None) -> Node:
    """Return the formula *node* with each measure `x` renamed to `x@period`; targets stay as they are."""
    return node if period is None else rewrite(node, partial(_symbol_in_period, period))


def _symbol_in_period(period: str, node: Node) -> Node:
    """Return *node* renamed for *period* if it is a measure, its aggregate over the bloc, or a juror's presence."""
    # A scenario's assumed number, such as `?0`, is the same in every period.
    if not isinstance(node, Symbol) or node.name.startswith("?"):
        return node
    role, key = split_variable_name(node.name)
    if role is Role.BLOC:
        aggregate, measure = key[0], id_at_period(key[1], period)
        return switch_symbol(Role.BLOC, aggregate, measure, quantity=node.quantity)
    if role in (None, Role.PRESENT):
        return Symbol(id_at_period(node.name, period), node.quantity)
    return node


def id_at_period(measure: str, period: str | None) -> str:
    """Return the id under which a report gives *measure* for *period*."""
    return measure if period is None else f"{measure}@{period}"
