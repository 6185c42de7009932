"""A sum in words: how many units it covers, and how it stands to its plan and to last year."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from attrs import frozen

from covenant_rules.account.phrases import format_change, format_plan
from covenant_rules.compiled.printed_numbers import format_number, format_share, rounded_beside
from covenant_rules.formula.quantity import Quantity, Unit
from covenant_rules.formula.units_of_measure import states_denomination
from covenant_rules.output.wording.bloc_sums import Against, Sum
from covenant_rules.output.wording.last_year import format_rate_change
from covenant_rules.text.language import Language, say


def implied_currency(unit: Unit, title: str, language: Language) -> str:
    """Return what follows money whose *title* states no unit: forms ask for it in đồng."""
    if unit is Unit.MONEY and not states_denomination(title):
        return f" {Quantity(unit).name.in_(language)}"
    return ""


@frozen
class SumWords:
    """Words one sum."""

    total: Sum
    language: Language
    is_mid_year: bool

    @property
    def title(self) -> str:
        """What was added, as it stands inside a sentence."""
        subject = self.total.subject
        if subject.whole is None or self.total.reference <= 0:
            return subject.figure.title.in_(self.language)
        return say("sentences.part_of", self.language, subject.figure.title, subject.whole.title)

    @property
    def result(self) -> str:
        """The sum with all its comparisons."""
        return "; ".join([self._value(self.total) + self._goal(), *self._changes()])

    def sentence(self, heading: str) -> str:
        """Return the sentence of a report, which does not repeat the *heading* above it."""
        count = len(self.total.addends)
        if self.title.lower() == heading.lower():
            return say("overview.bare_sum", self.language, count, self.result)
        return say("overview.sum", self.language, count, self.title, self.result)

    def _value(self, total: Sum) -> str:
        language = self.language
        text = format_number(total.value, language)
        if total.subject.against is Against.WHOLE and total.reference > 0:
            counts = f"{text}/{format_number(total.reference, language)}{self._currency}"
            share = format_share(total.value, total.reference, language)
            return say("sentences.equals", language, counts, share)
        return text + self._currency

    @property
    def _currency(self) -> str:
        figure = self.total.subject.figure
        return implied_currency(figure.unit, figure.title.vi, self.language)

    def _goal(self) -> str:
        language = self.language
        total = self.total
        subject = total.subject
        if subject.against is Against.WHOLE or total.reference <= 0:
            return ""
        reference = format_number(total.reference, language)
        if subject.against is Against.CEILING:
            # Less than such a goal is no shortfall, so the two sums only stand side by side.
            return say("overview.with_ceiling", language, "", reference)
        if self.is_mid_year and subject.pace == 1:
            # After six months, the rest of a year's plan is no shortfall either.
            done = rounded_beside(100 * total.value / total.reference, Fraction(100))
            text = say("sentences.of_plan", language, format_number(done, language))
            return f", {text} ({reference})"
        return f", {format_plan(total.value, total.reference, subject.pace, language)}"

    def _changes(self) -> Iterator[str]:
        language = self.language
        for now, before in self.total.comparisons():
            if now.subject.against is not Against.WHOLE:
                quantity = Quantity(now.subject.figure.unit)
                text = format_change(
                    now.value, before.value, quantity, language, since=before.since
                )
            elif now.reference > 0 and before.whole > 0:
                rate = 100 * now.value / now.reference
                rate_before = 100 * before.value / before.whole
                text = format_rate_change(rate, rate_before, language, before.since)
            else:
                continue
            if len(now.addends) < len(self.total.addends):
                text = say("overview.last_year", language, len(now.addends), self._value(now), text)
            yield text
