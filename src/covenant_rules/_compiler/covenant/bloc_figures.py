"""Figures of the whole bloc: an *aggregate*, such as the maximum, the mean or a rank, of one figure of all units.

In a unit's formula, an aggregate is a variable that the engine sets.
"""

from __future__ import annotations

from attrs import evolve

from covenant_rules._common.language import Text, word
from covenant_rules._compiler.covenant.figures import measure_source
from covenant_rules._engine.compiled.covenant import Computed, Making, Source
from covenant_rules._engine.compiled.no_work import worst_if_no_work
from covenant_rules._engine.compiled.switches import Role, split_variable_name, switch_symbol
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.tree import Node, Op, Symbol, symbols
from covenant_rules._engine.rules.indicators import LEADER_RULE, LEADER_SETTINGS
lazy from covenant_rules._compiler.covenant.scope import LineScope
lazy from covenant_rules._compiler.documents.problems import PathKey

COMPARED_TWICE = "E274"
COMPARED_IN_A_SLOT = "E382"
UNNAMED = "figure/"  # before a number; no measure of a file can have such an id
HIGHEST_RATE = 10**9  # per cent of a target


def aggregate_of_measure(
    aggregate: str, name: str, path: PathKey, scope: LineScope
) -> Source | None:
    """Return the *aggregate* of a measure over the units, or None with the problem added."""
    measure = measure_source(name, path, scope)
    if measure is None:
        return None
    roles = [split_variable_name(symbol.name)[0] for symbol in symbols(measure.node)]
    if Role.BLOC in roles:  # the measure is itself computed from an aggregate
        scope.problems.add(COMPARED_TWICE, path, measure=scope.computed[name].title)
        return None
    # Work out which values the aggregate can take. A maximum or minimum keeps those of the measure.
    quantity = measure.quantity
    if aggregate == "sum":  # of any number of units: only its sign is known
        low = quantity.low
        high = quantity.high
        quantity = quantity.within(
            low if low is not None and low >= 0 else None,
            high if high is not None and high <= 0 else None,
        )
    if aggregate in ("mean", "median"):  # it may fall between the values that units report
        quantity = evolve(quantity, decimals=None, step=None)
    if aggregate.startswith("rank"):
        quantity = Quantity(Unit.NUMBER, low=1)
    return Source(switch_symbol(Role.BLOC, aggregate, name, quantity=quantity), quantity)


def aggregate_of_figure(
    aggregate: str, figure: Source, path: PathKey, scope: LineScope, title: Text | None = None
) -> Source | None:
    """Return the *aggregate* of a *figure* that has no id: it becomes a computed measure of the covenant."""
    if scope.is_in_slot:  # the other units fill the slot with other figures
        scope.problems.add(COMPARED_IN_A_SLOT, path)
        return None
    number = 1 + sum(name.startswith(UNNAMED) for name in scope.computed)
    new = Computed(f"{UNNAMED}{number}", title or _title_of(figure, scope), figure)
    # A figure that was added before keeps its id.
    same = (
        known
        for known in scope.computed.values()
        if known.id.startswith(UNNAMED) and (known.source, known.title) == (figure, new.title)
    )
    computed = next(same, new)
    scope.computed[computed.id] = computed
    return aggregate_of_measure(aggregate, computed.id, path, scope)


def _title_of(figure: Source, scope: LineScope) -> Text:
    """Return a title for a figure without an id: that of its line, or else one made from its measures' titles."""
    if scope.line_title is not None:
        return scope.line_title
    names = (symbol.name for symbol in symbols(figure.node))
    titles = [scope.measures[name].title for name in names if name in scope.measures]
    return word("ready.figure_of").filled(Text.joined(", ", titles))


def is_left_to_the_bloc(rule_id: str, setting: str) -> bool:
    """Say whether a covenant may leave out a setting, since the bloc gives it."""
    return rule_id == LEADER_RULE and setting in LEADER_SETTINGS


def is_leaders_rate(node: Node) -> bool:
    """Say whether *node* is the `best_rate` that `leader_setting` makes, and none that a file states."""
    return isinstance(node, Symbol) and UNNAMED in node.name and node.quantity.high == HIGHEST_RATE


def leader_setting(
    setting: str, actual: Source, target: object, path: PathKey, scope: LineScope
) -> Node | None:
    """Return a setting that the bloc gives to the rule which compares a unit's *actual* result with the leader's.

    `best_rate` is the highest result in per cent of its *target*, among the units with a target above 0.
    `best_result` is the highest result among the units without such a target, for which no rate can be computed.
    """
    if not isinstance(target, Node):  # the faulty target has its error already
        return None
    # A slot cannot compare units. The first setting gets that error below, and it need not be repeated.
    if scope.is_in_slot and setting != LEADER_SETTINGS[0]:
        return None
    if scope.indicator is not None:  # a unit without work must not lead
        actual = worst_if_no_work(actual, scope.indicator.better)

    # Build each unit's own figure. A unit of the other kind counts as 0 in it.
    has_target = tree.apply(Op.MORE, target, tree.ZERO)
    if setting == "best_rate":
        rate = tree.multiply(tree.constant(100), tree.ratio(actual.clamped, target, tree.ZERO))
        node = tree.when(has_target, rate, tree.ZERO)
        quantity = Quantity(Unit.PERCENT, 0, HIGHEST_RATE, decimals=None)
    else:
        node = tree.when(has_target, tree.ZERO, actual.clamped)
        if range_of(has_target).exact == 1:  # every unit has a target
            return tree.ZERO
        limits = range_of(node)
        quantity = actual.quantity.within(limits.low, limits.high)

    # The setting is the maximum of that figure over the bloc.
    figure = Source(node, quantity, is_capped=True, making=Making(setting, ()))
    title = word(f"ready.{setting}").filled(_title_of(actual, scope))
    best = aggregate_of_figure("maximum", figure, path, scope, title)
    return None if best is None else best.node
