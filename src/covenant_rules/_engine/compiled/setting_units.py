"""The unit of measure and the scale in which a setting is typed: those of the figure that it is compared with.

If a figure's title ends in "(triệu đồng)" (million đồng), a target typed as "4,5 tỷ" (4.5 billion) is 4,500.
So a *scale* is passed around as the title that states it. A *step* is a setting such as `per`, by which the excess
over a target is counted. A *computed* number is one that a program or a spreadsheet worked out, such as 1/3.
A line's `sources` are its figures, by the name of the rule's parameter.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fractions import Fraction
from math import inf
from typing import Protocol

from attrs import define, evolve, frozen

from covenant_rules._common.diagnostics import NumberError, diagnostic
from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.covenant import Computed, Line, Source
from covenant_rules._engine.compiled.targets import TargetComparison, target_uses
from covenant_rules._engine.formula.amounts import compound_amount, split_amount
from covenant_rules._engine.formula.computed_numbers import RELIABLE_FLOAT_DIGITS
from covenant_rules._engine.formula.quantity import (
    UNITS_IN_WORDS,
    Measure,
    Quantity,
    Unit,
    declared_title,
    fit_to_quantity,
)
from covenant_rules._engine.formula.reading import Parameter
from covenant_rules._engine.formula.tree import Symbol
from covenant_rules._engine.formula.typed_numbers import (
    OTHER_UNIT_OF_MEASURE,
    has_percent_sign,
    parse_typed_number,
)
from covenant_rules._engine.formula.units_of_measure import states_denomination, title_scale
from covenant_rules._engine.rules.rule import Rule

STEP_IN_PER_CENT = "E278"
RATE_UNITS = (Unit.PERCENT, Unit.PERCENTAGE_POINT)
AMOUNT_UNITS = (Unit.MONEY, Unit.COUNT, Unit.NUMBER, Unit.ANY)


class Figures(Protocol):
    """A covenant, or as much of one as the compiler has read."""

    @property
    def measures(self) -> Mapping[str, Measure]:
        """The reported figures by id."""

    @property
    def computed(self) -> Mapping[str, Computed]:
        """The computed figures by id."""


@frozen
class SettingUnit:
    """The unit of measure of a setting, and the *title* that states its scale, such as "(triệu đồng)", if any.

    *figure* is the quantity of the evidence that a target is held against, if the target has one of its own.
    `rounding_quantity` is that one, or else the setting's *quantity*.
    """

    quantity: Quantity
    title: str | None
    is_step: bool = False
    figure: Quantity | None = None

    @property
    def rounding_quantity(self) -> Quantity:
        """The quantity that a computed number is fitted to, so that an equal result meets it."""
        return self.figure or self.quantity

    @property
    def decimals(self) -> int | None:
        """The decimals to which a computed number is rounded; None where it stays a fraction."""
        quantity = self.rounding_quantity
        return quantity.decimals if _has_float_precision(quantity) else None

    def read(self, text: str, decimal_mark: str | None = None) -> Fraction:
        """Return the number that *text* writes, without checking its limits, or raise NumberError."""
        quantity = self.quantity
        # A step such as `per: 1%` makes sense only where the figure is a rate.
        if self.is_step and has_percent_sign(text):
            if quantity.unit not in RATE_UNITS:
                raise NumberError(diagnostic(STEP_IN_PER_CENT, value=text, unit=quantity.name))
            quantity = evolve(quantity, unit=Unit.PERCENT)
        # An amount such as "4,5 tỷ" cannot be converted while the figure's scale is unknown.
        number, unit = compound_amount(text) or split_amount(text)
        if unit and self.title is None and quantity.unit in AMOUNT_UNITS:
            raise NumberError(
                diagnostic(OTHER_UNIT_OF_MEASURE, value=number, written=unit, unit=quantity.name)
            )
        # A program's `Fraction` arrives as a ratio such as "200/3". It is accepted for a rate, and where either the
        # setting or the figure that it is compared with allows as many decimals as a float has.
        is_computed_ratio = "/" in text and (
            quantity.unit in RATE_UNITS
            or _has_float_precision(quantity)
            or _has_float_precision(self.rounding_quantity)
        )
        # A target may have more decimals than its figure. So lift that limit where the text has only one reading:
        # for such a ratio, and for "1,234" once the comma is known to be the decimal mark.
        if decimal_mark is not None or is_computed_ratio:
            quantity = evolve(quantity, decimals=None)
        value = parse_typed_number(
            text, quantity, self.title or "", decimal_mark=decimal_mark, is_target=True
        )
        return fit_to_quantity(value, self.rounding_quantity)


def _has_float_precision(quantity: Quantity) -> bool:
    return (quantity.decimals or 0) >= RELIABLE_FLOAT_DIGITS


@define
class Setting:
    """The setting *name* of a *rule* in one line; *bound* holds that line's settings."""

    rule: Rule
    name: str
    bound: Mapping[str, object]


def setting_unit(
    setting: Setting, quantity: Quantity, sources: Mapping[str, Source], figures: Figures
) -> SettingUnit:
    """Return the unit of measure and the scale in which a *setting* is typed, such as millions of đồng for a target.

    *quantity* is what the rule declares for the setting.
    """
    parameters = {parameter.name: parameter for parameter in setting.rule.settings}
    like = parameters[setting.name].like
    if like is not None:  # the rule names the figure whose unit the setting has
        return SettingUnit(quantity, _scale_title(sources[like], figures))

    has_no_unit = quantity.unit in (Unit.ANY, Unit.NUMBER)
    if has_no_unit and (as_step := _unit_of_step(setting, quantity, sources, figures)):
        return as_step
    # Otherwise the setting has the unit that the rule declares, in the scale of the line's figures of that unit.
    title = _scale_title_of_unit(quantity, sources, figures)
    return SettingUnit(quantity, title, figure=_compared_quantity(setting, sources))


def _unit_of_step(
    setting: Setting, quantity: Quantity, sources: Mapping[str, Source], figures: Figures
) -> SettingUnit | None:
    """Return the unit of a step, such as `per` in "1 point per 100 million above the target"; None if it is no step.

    A step has the unit of the figure that is compared with the target. A *comparison* names that figure, and the
    settings that are its steps.
    """
    for target, comparison in _comparisons(setting, sources):
        if setting.name == comparison.relative_step:  # "1 point per 5 % of the target"
            # It is a per cent whatever the figure is, so it needs no `is_step` to check a per cent sign.
            return SettingUnit(evolve(quantity, unit=Unit.PERCENT), title="")
        if setting.name != comparison.step:
            continue
        compared = comparison.unclamped_result
        if isinstance(compared, Symbol):  # it is one of the line's figures
            of_figure = sources[compared.name].quantity
            title = _scale_title(sources[compared.name], figures)
        else:  # the rule computes the figure, in the unit of its target
            of_figure = next(each.quantity for each in setting.rule.settings if each.name == target)
            title = _scale_title_of_unit(of_figure, sources, figures)
        # A step between dates or levels stays a bare number.
        unit = quantity.unit if of_figure.unit in UNITS_IN_WORDS else of_figure.unit
        return SettingUnit(evolve(quantity, unit=unit), title, is_step=True)
    return None


def _comparisons(
    setting: Setting, sources: Mapping[str, Source]
) -> Sequence[tuple[str, TargetComparison]]:
    """Return the name of each target in the line of *setting*, and how a figure is compared with it."""
    return target_uses(setting.rule, setting.bound, frozenset(sources))


def _compared_quantity(setting: Setting, sources: Mapping[str, Source]) -> Quantity | None:
    """Return the quantity of the figure that the target *setting* is compared with; None if the rule computes that.

    A computed target such as 200/3 is fitted to that figure's decimals, so that an equal result meets it.
    """
    # Old records did not fit a target to the decimals of its figure.
    if undone("result-meets-equal-target") or undone("computed-number-is-its-fraction"):
        return None
    quantities = []
    for target, comparison in _comparisons(setting, sources):
        compared = comparison.unclamped_result
        if target == setting.name and isinstance(compared, Symbol):  # one of the line's figures
            quantities.append(sources[compared.name].quantity)
    # Of several figures, take the one with the most decimals: the others could not equal such a target.
    return max(quantities, key=_fineness, default=None)


def _fineness(quantity: Quantity) -> float:
    return inf if quantity.decimals is None else quantity.decimals


def _scale_title_of_unit(
    quantity: Quantity, sources: Mapping[str, Source], figures: Figures
) -> str | None:
    """Return the title that states the scale of all *sources* with the unit of *quantity*, or None."""
    same_unit = [source for source in sources.values() if source.quantity.unit is quantity.unit]
    return _common_scale_title(same_unit, figures)


def _scale_title(figure: Source, figures: Figures) -> str | None:
    """Return the title that states the scale of *figure*, or None if its scale is unknown."""
    # A reported figure has its measure's title.
    if isinstance(figure.node, Symbol) and figure.node.name in figures.measures:
        return declared_title(figures.measures[figure.node.name]).vi
    # A computed figure may state a scale in its own title.
    for computed in figures.computed.values():
        if computed.source == figure and states_denomination(computed.title.vi):
            return computed.title.vi
    # Else it has the scale of its parts, but a rule or a weighted sum may turn đồng into millions.
    making = figure.making
    if making is None or (making.kind == "sum" and set(making.numbers) - {1, -1}):
        return None
    return _common_scale_title(list(making.parts), figures)


def _common_scale_title(sources: list[Source], figures: Figures) -> str | None:
    """Return the first source's title if all *sources* have one scale, and else None."""
    titles = [_scale_title(source, figures) for source in sources]
    scales = {None if title is None else title_scale(title) for title in titles}
    return titles[0] if len(scales) == 1 else None


def printed_quantity(line: Line, setting: Parameter) -> Quantity:
    """Return the quantity in which a setting is printed: that of the figure that it is declared like, or its own."""
    if setting.like is not None and setting.like in line.sources:
        return line.sources[setting.like].quantity
    return setting.quantity
