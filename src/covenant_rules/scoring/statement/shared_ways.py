"""Words for the rules that are worded by hand: the ways from an indicator to points, and an author's own terms."""

from __future__ import annotations

from collections.abc import Callable
from fractions import Fraction
from string import Formatter

from covenant_rules.compiled.covenant import Line
from covenant_rules.compiled.switches import Role, role_of
from covenant_rules.formula.quantity import Quantity, Unit
from covenant_rules.formula.tree import Node, Symbol
from covenant_rules.rules.indicators import LEADER_RULE
from covenant_rules.scoring.statement.numbers import format_figure, format_number, rounded_beside
from covenant_rules.text.language import Language, say

PERCENT = Quantity(Unit.PERCENT, decimals=None)
FULL = Fraction(100)
NAMED_AGGREGATES = ("maximum", "minimum", "mean", "median")

ValueOf = Callable[[Node], Fraction | None]


def is_against_leader(line: Line) -> bool:
    """Say whether *line* scores by the own target and the leader's excess."""
    return line.rule.id == LEADER_RULE


def bloc_name(reference: Node | None, language: Language) -> str:
    """Return what a target is called that is a figure of the bloc, such as its mean; nothing for another."""
    if not isinstance(reference, Symbol):
        return ""
    role, key = role_of(reference.name)
    if role is not Role.BLOC or key[0] not in NAMED_AGGREGATES:
        return ""
    return say(f"needs.bloc_{key[0]}", language)


def terms_text(line: Line, value_of: ValueOf, language: Language) -> str:
    """Return how *line* scores in the words of its rule's author; nothing without them, or without a setting."""
    if line.rule.terms is None:
        return ""
    terms = line.rule.terms.in_(language)
    named = {name for _, name, _, _ in Formatter().parse(terms) if name}
    settings = {}
    for setting in line.rule.settings:
        bound = line.bound.get(setting.name)
        if isinstance(bound, str):
            settings[setting.name] = bound
        elif isinstance(bound, Node) and (value := value_of(bound)) is not None:
            quantity = line.sources.get(setting.like or "", setting).quantity
            settings[setting.name] = format_figure(value, quantity, language)
    return terms.format_map(settings) if named <= settings.keys() else ""


def leader_text(line: Line, value_of: ValueOf, language: Language) -> str:
    """Return how a result compares with its target and with the leader, and the arithmetic of its points."""
    source = line.sources["actual"]
    settings = (line.bound[name] for name in ("target", "best_rate", "best_result"))
    actual = value_of(source.clamped)
    target, best_rate, best_result = (
        value_of(node) if isinstance(node, Node) else None for node in settings
    )
    if actual is None:
        return ""
    if target is None:
        return say("sentences.no_reference", language, say("sentences.target", language))

    def figure(value: Fraction) -> str:
        return format_figure(value, source.quantity, language)

    def number(value: Fraction) -> str:
        return format_number(rounded_beside(value, FULL), language)

    if target <= 0:
        if best_result is None:
            return say("needs.leader_open", language)
        if best_result <= 0:
            return say("needs.nobody_without_target", language)
        points = number(line.points)
        return say(
            "needs.without_target",
            language,
            figure(best_result),
            points,
            number(actual),
            number(best_result),
        )
    rate = FULL * actual / target
    half = number(line.points / 2)
    reached = say("needs.of_target", language, number(rate), figure(target))
    if rate < FULL:
        gap = figure(target - actual)
        if source.quantity.unit is Unit.PERCENT:
            gap = format_figure(target - actual, Quantity(Unit.PERCENTAGE_POINT), language)
        return say(
            "needs.under_target", language, reached, gap, half, number(max(rate, Fraction(0)))
        )
    if best_rate is None:
        return f"{reached}; {say('needs.leader_open', language)}"
    if best_rate <= FULL:
        return say("needs.nobody_over_target", language, reached, half)
    excesses = (number(rate - FULL), number(best_rate - FULL))
    return say("needs.over_target", language, reached, half, *excesses)
