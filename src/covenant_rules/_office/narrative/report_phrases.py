"""A unit's results as a report words them: "Forest: 120 ha, above the target of 100 by 20 (20 %)".

An account names a figure as its form does, "Forest (ha): 120". A report is read aloud, so the unit of measure
follows the number, and leaves the title.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from fractions import Fraction

from covenant_rules._common.language import Language, say
from covenant_rules._common.names import name_key
from covenant_rules._engine.compiled.printed_numbers import format_figure
from covenant_rules._engine.compiled.setting_units import AMOUNT_UNITS
from covenant_rules._engine.compiled.titles import (
    bare_title,
    bracketed_addition,
    title_ends_in_parameter,
)
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._engine.formula.tree import Symbol
from covenant_rules._engine.formula.units_of_measure import last_brackets
from covenant_rules._explain.account.phrases import Phrases, figure_title, lower_first
from covenant_rules._explain.rules.conditions import PERCENT
from covenant_rules._office.narrative.sum_words import title_and_unit
from covenant_rules._office.narrative.typed_targets import TYPED_PREFIX, as_registered


class ReportPhrases(Phrases):
    """Words the outcomes of one unit in one period, for a place where the criterion's title precedes them."""

    def _title(self, symbol: Symbol) -> str:
        return self._title_in(symbol, self.language)

    def _title_in(self, symbol: Symbol, language: Language) -> str:
        """Return the title of a figure inside a sentence; that of a target typed on the server is the unit's own."""
        covenant = self.evidence.covenant
        if symbol.name.startswith(TYPED_PREFIX) and symbol.name in covenant.measures:
            measure = as_registered(covenant.measures[symbol.name], self.evidence.registration)
            return lower_first(bare_title(measure.title.in_(language)))
        return figure_title(covenant, symbol.name, language)

    def title_and_figure(
        self, symbol: Symbol, value: Fraction, quantity: Quantity
    ) -> tuple[str, str]:
        """Return the title and the value of a reported figure, such as `("forest", "120 ha")`."""
        title, figure = super().title_and_figure(symbol, value, quantity)
        if title_ends_in_parameter(self.evidence.covenant, symbol.name):
            return title, figure  # "Forest (actual)" ends in a rule's parameter, and in no unit
        if quantity.unit in AMOUNT_UNITS:  # any other number, such as a rate, has its unit already
            # Whether brackets hold a unit is judged by the Vietnamese title too, in either language.
            vietnamese = self._title_in(symbol, "vi")
            _, unit = title_and_unit(title, quantity.unit, vietnamese, self.language)
            # A target that was typed on the server may be a plain number although it is a rate.
            if unit == "%":
                figure = format_figure(value, PERCENT, self.language)
            elif unit:
                figure = f"{figure} {unit}"
        return title_before(figure, title), figure

    def with_bare_blank(self, result: str, figure: Symbol, printed_titles: Iterable[str]) -> str:
        """Return *result* with "not reported" for "forest (ha): not reported", if "Forest" is printed beside it."""
        title = self._title(figure)
        is_repeated = any(
            name_key(bare_title(printed)) == name_key(title) or bracketed_addition(title, printed)
            for printed in printed_titles
        )
        if not is_repeated:
            return result
        return result.replace(
            self._say("missing", title), say("overview.not_reported", self.language)
        )

    def stands_after_title(self, *, brief: bool) -> bool:  # noqa: ARG002  (also a result in full does)
        """Say that the criterion's title stands just before its results."""
        return True


def title_before(result: str, title: str) -> str:
    """Return a *title* without the unit of measure in its brackets, if the *result* says that after a number.

    >>> title_before("120 ha", "Forest (ha):"), title_before("no", "Forest (ha)")
    ('Forest', 'Forest (ha)')
    """
    title = bare_title(title)
    unit = last_brackets(title)
    if unit and re.search(rf"\d ?{re.escape(unit)}(?!\w)", result):
        return title[: title.rindex(unit)].rstrip("([ ") or title
    return title
