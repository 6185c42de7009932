"""A target in words, for whoever types one: its figure, unit, direction and period.

A `Target` binds one figure (`source`), a `share` of a part and a whole, or some other formula (`figure`).
Its *direction* is 1 where more is better, -1 where less is, and 0 where the rule does not show it.
"""

from __future__ import annotations

from functools import partial

from attrs import frozen

from covenant_rules._common.language import Language, Text, say
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.targets import Target
from covenant_rules._engine.compiled.titles import bare_title, measure_title, upper_first
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._engine.formula.units_of_measure import split_unit, states_denomination
from covenant_rules._engine.formula.words import describe_formula
from covenant_rules._explain.rules.figure_names import FigureNames

_BETTER = {1: "higher", -1: "lower"}
# The keys are the direction, and whether the target itself is a miss.
_BOUNDS = {(1, False): "at_least", (-1, False): "at_most", (1, True): "above", (-1, True): "below"}


@frozen
class TargetDescription:
    """The meaning of the number that is given for a *setting* of a *line*.

    Attributes:
        figure: the name of the figure that it binds, which also states a scale such as millions.
        better: `higher`, `lower`, or None where the rule does not show it.
        text: all of this as a label.

    >>> import covenant_rules as cr
    >>> from covenant_rules_police.criteria import clearance
    >>> cr.describe_targets(clearance)[0].better
    'higher'
    """

    line: str
    setting: str
    figure: Text
    quantity: Quantity
    better: str | None
    text: Text


def describe_target(target: Target, covenant: Covenant) -> TargetDescription:
    """Return the description of a target of *covenant*, or of one of its slots."""
    return TargetDescription(
        target.line.id,
        target.setting,
        figure=Text.each(partial(_figure_name, target, covenant)),
        quantity=target.quantity,
        better=_BETTER.get(target.direction),
        text=Text.each(partial(_label, target, covenant)),
    )


def _label(target: Target, covenant: Covenant, language: Language) -> str:
    text = _figure_with_unit(target, covenant, language)
    if target.direction:
        text = say(f"targets.{_BOUNDS[target.direction, target.is_strict]}", language, text)
    if covenant.periods:
        text = say("targets.in_each_period", language, text)
    return upper_first(text)


def _figure_name(target: Target, covenant: Covenant, language: Language) -> str:
    names = FigureNames(covenant, language, in_full=False)
    if target.source is not None:
        return names.title(target.source) or names.name(target.source)
    if target.share is not None:
        return say("clauses.ratio", language, *map(names.name, target.share))
    if target.figure is not None:
        return describe_formula(target.figure, language, partial(measure_title, covenant))
    return bare_title(target.line.title.in_(language))


def _figure_with_unit(target: Target, covenant: Covenant, language: Language) -> str:
    """Return the figure that a target binds, with the unit to type it in, unless its name says that already."""
    if target.share is not None:
        part, whole = target.share
        names = FigureNames(covenant, language, in_full=False)
        # A scale such as "(million VND)" would invite an amount where a per cent is wanted.
        part_title, _ = split_unit(names.title(part))
        whole_title, _ = split_unit(names.title(whole))
        part_name = part_title or names.name(part)
        whole_name = f"“{whole_title}”" if whole_title else names.name(whole)
        return say("targets.share", language, part_name, whole_name)
    name = _figure_name(target, covenant, language)
    quantity = target.quantity
    if quantity.unit is Unit.PERCENT and target.is_difference:
        quantity = Quantity(Unit.PERCENTAGE_POINT)
    if quantity.names:  # a level: list those to choose from
        return say("targets.level", language, name, ", ".join(quantity.names))
    _, unit_in_name = split_unit(name)
    # The name is enough if it states the unit or the scale, or if there is no unit to state.
    has_scale = quantity.unit is Unit.MONEY and states_denomination(name)
    has_no_unit = quantity.unit in (Unit.ANY, Unit.NUMBER, Unit.DATE, Unit.YES_NO)
    if has_scale or has_no_unit or unit_in_name:
        return name
    if quantity.unit is Unit.COUNT:
        return say("targets.count", language, name)
    return say("targets.in_unit", language, name, quantity.name.in_(language))
