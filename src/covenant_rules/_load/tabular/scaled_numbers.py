"""Numbers whose format shows them in thousands or millions, and the choice between their two readings."""

from __future__ import annotations

from fractions import Fraction

from attrs import evolve, field, frozen

from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._engine.formula.units_of_measure import (
    money_unit,
    multiplier_of,
    title_scale,
    unit_affects_value,
)
from covenant_rules._load.tabular.grid import CellNumber


@frozen
class AbbreviatedNumber(CellNumber):
    """A stored number such as 1500000, which is *displayed* as `1.5M`."""

    displayed: CellNumber = field(kw_only=True)


@frozen
class ScaledNumber(CellNumber):
    """A number with two readings: a cell may store 1500000 and show `1.5 triệu` (million).

    The fields of `CellNumber` are the reading for a caller that knows no measure.

    Attributes:
        stored: the number that the file holds.
        scaled: the number that the format shows, with the word after it, if there is one.
    """

    stored: CellNumber = field(kw_only=True)
    scaled: CellNumber = field(kw_only=True)

    @property
    def is_one_amount(self) -> bool:
        """Whether both readings are one amount, as are 1500000 and `1.5 triệu`."""
        amount = Fraction(self.scaled.shown) * multiplier_of(self.scaled.unit)
        return amount == Fraction(self.stored.shown)

    def reading(self, stated_unit: str, quantity: Quantity, title: str) -> CellNumber:
        """Return the reading that counts for the measure with this *title*, under a header that states *stated_unit*.

        The scaled one counts where thousands or millions are asked for: by the header's unit, or without one by
        the title. It also counts where the format names its scale, and the measure has a unit to convert that into.
        """
        if not unit_affects_value(stated_unit, quantity, title):
            stated_unit = ""
        scale = multiplier_of(stated_unit) if stated_unit else title_scale(title)
        if scale > 1:
            return self.scaled
        # The title may still have a scale here, if the header overruled it with a unit that has none.
        has_known_unit = quantity.unit is Unit.MONEY or money_unit(title) or title_scale(title) > 1
        if has_known_unit and multiplier_of(self.scaled.unit) > 1:
            return self.scaled
        # A scale before the digits belongs to the scaled ones.
        return evolve(self.stored, label="") if multiplier_of(self.label) > 1 else self.stored
