"""The lowest and the highest of results that have no sum, such as reported per cents."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction

from attrs import frozen

from covenant_rules._common.language import say
from covenant_rules._engine.compiled.printed_numbers import format_figure
from covenant_rules._engine.formula.tree import Symbol
from covenant_rules._explain.account.outcomes import Outcome
from covenant_rules._explain.account.phrases import Phrases, printed_result


@frozen
class UnitOutcomes:
    """The *outcomes* of one unit, and the *phrases* that word them."""

    phrases: Phrases
    outcomes: Sequence[Outcome]

    @property
    def results(self) -> list[Fraction]:
        """The results that are known, as the annex prints them."""
        return [printed_result(outcome) for outcome in self.outcomes if outcome.result is not None]

    def text_of(self, result: Fraction) -> str:
        """Return a result of this kind with its unit of measure."""
        indicator = self.outcomes[0].indicator
        if isinstance(indicator.result, Symbol):  # its title may hold the unit, such as ‰
            _, text = self.phrases.title_and_figure(indicator.result, result, indicator.quantity)
            return text
        return format_figure(result, indicator.quantity, self.phrases.language)


def range_of_results(units: Sequence[UnitOutcomes]) -> Iterator[str]:
    """Yield "The results of 3 units range from 40 % to 55 %.", over the units that have any. A single one is named."""
    reporting = [unit for unit in units if unit.results]
    if not reporting:
        return
    first = reporting[0]
    language = first.phrases.language
    results = [result for unit in reporting for result in unit.results]
    lowest = first.text_of(min(results))
    highest = first.text_of(max(results))
    if len(reporting) == 1:
        key = "overview.only_result" if lowest == highest else "overview.only_results_between"
        yield say(key, language, first.phrases.evidence.registration.title, lowest, highest)
    else:
        key = "overview.same_rate" if lowest == highest else "overview.rates_between"
        yield say(key, language, len(reporting), lowest, highest)
