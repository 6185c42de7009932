"""A sum or a mean in words: "For 3 units together, revenue came to …", beside its plan and last year's.

The `total` is the sum of one figure over several units. Its `value` is this year's, and its `reference` is the sum of
what the figure stands `against`: the wholes of a rate, the plans or the ceilings. Both are sums even where
the paper prints a mean, since they are divided only for printing.
"""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from attrs import frozen

from covenant_rules._common.language import Language, key_for_count, say
from covenant_rules._engine.compiled.printed_numbers import (
    format_figure,
    format_number,
    format_share,
    round_without_crossing,
)
from covenant_rules._engine.compiled.titles import upper_first
from covenant_rules._engine.formula.quantity import UNPRINTED_UNITS, Quantity, Unit
from covenant_rules._engine.formula.units_of_measure import (
    last_brackets,
    split_unit,
    states_denomination,
)
from covenant_rules._explain.account.phrases import format_change, format_plan, format_progress
from covenant_rules._office.narrative.bloc_sums import Against, Before, Figure, Sum
from covenant_rules._office.narrative.last_year import format_rate_change

MAX_UNIT_WORDS = 3  # longer brackets hold a remark


def title_and_unit(title: str, kind: Unit, vietnamese: str, language: Language) -> tuple[str, str]:
    """Return a figure's *title* without its unit of measure, and the unit that follows its numbers.

    *kind* is the kind of number, such as a count or money, and *vietnamese* is the title in Vietnamese.

    >>> title_and_unit("Forest (ha)", Unit.NUMBER, "Rừng (ha)", "en")
    ('Forest', 'ha')
    >>> title_and_unit("Cases (criminal)", Unit.COUNT, "Số vụ (hình sự)", "en")
    ('Cases (criminal)', '')
    """
    bare, known_unit = split_unit(title)
    is_printed_with_unit = kind not in (*UNPRINTED_UNITS, Unit.COUNT)  # as a per cent is
    if is_printed_with_unit:
        return bare, ""
    if known_unit:
        return bare, known_unit
    bracketed = last_brackets(title)
    if bracketed and _may_be_unit(bracketed, kind, vietnamese):
        return title[: title.rindex(bracketed)].rstrip("([ "), bracketed
    if kind is Unit.MONEY and not states_denomination(vietnamese):
        return title, Quantity(kind).name.in_(language)  # forms ask for it in đồng
    return title, ""


def _may_be_unit(bracketed: str, kind: Unit, vietnamese_title: str) -> bool:
    """Say whether the text in a title's brackets is a unit of measure, although it is no known one."""
    if states_denomination(bracketed):  # a currency or a scale, such as "million đồng"
        return True
    if kind is Unit.MONEY:  # it takes no other unit
        return False
    if kind is Unit.COUNT and vietnamese_title.lower().startswith("số "):
        # "Số vụ (hình sự)", "number of cases (criminal)", has said what it counts.
        # Its brackets are a unit only if they repeat that, as in "Số cây trồng mới (cây)".
        return vietnamese_title.lower().startswith(f"số {last_brackets(vietnamese_title)} ")
    is_abbreviation = bracketed.isupper()
    return not is_abbreviation and len(bracketed.split()) <= MAX_UNIT_WORDS


@frozen
class SumWords:
    """Words one sum, or the mean that stands for it."""

    total: Sum
    language: Language
    is_mid_year: bool

    @property
    def title(self) -> str:
        """The figure, as it stands inside a sentence."""
        figure = self.total.topic.figure
        title, _ = self._split(figure)
        return title if figure.period is None else f"{title} ({figure.period.in_(self.language)})"

    @property
    def without_title(self) -> str:
        """The sentence without the figure's title: "For 3 units together: 120 ha."."""
        count = len(self.total.addends)
        return say(f"overview.bare_{self._kind}", self.language, count, self._result)

    def under_heading(self, heading: str) -> str:
        """Return the result of a single unit, with its title unless that is the *heading*."""
        if self._repeats(heading):
            return f"{self._result}."
        return say("overview.came_to", self.language, upper_first(self.title), self._result)

    def sentence(self, heading: str) -> str:
        """Return the sentence of a report, which does not repeat the *heading* above it."""
        count = len(self.total.addends)
        if self._repeats(heading):
            return self.without_title
        return say(f"overview.{self._kind}", self.language, count, self.title, self._result)

    def summary_sentence(self) -> str:
        """Return the sentence of a summary, which begins with the figure."""
        count = len(self.total.addends)
        key = key_for_count(f"overview.{self._kind}_of_units", Fraction(count))
        return say(key, self.language, upper_first(self.title), count, self._result)

    @property
    def _kind(self) -> str:
        return "mean" if self.total.is_mean else "sum"

    @property
    def _result(self) -> str:
        return "; ".join([self.value_text() + self._goal_text(), *self._changes()])

    def _repeats(self, heading: str) -> bool:
        """Say whether *heading* is the figure's title, with or without its unit of measure."""
        figure = self.total.topic.figure
        if figure.period is None and heading.lower() == figure.title.in_(self.language).lower():
            return True
        return heading.lower() == self.title.lower()

    def _split(self, figure: Figure) -> tuple[str, str]:
        """Return the title and the unit of measure of a figure; brackets that name a parameter are no unit."""
        title = figure.title
        if figure.ends_in_parameter:
            return title.in_(self.language), ""
        return title_and_unit(title.in_(self.language), figure.unit, title.vi, self.language)

    def _printed(self, added: Fraction) -> Fraction:
        """Return the number to print for the sum *added*: itself, or the rounded mean per unit.

        A mean keeps enough decimals not to look equal to zero, to this year's mean or to the mean plan.
        """
        total = self.total
        if not total.is_mean:
            return added
        count = len(total.addends)
        mean = added / count
        other_sums = {Fraction(0), total.value, total.reference} - {added}
        # The other mean is rounded too, so each must stay on its side of the point halfway between them.
        midpoints = [(mean + other / count) / 2 for other in other_sums]
        return round_without_crossing(mean, *midpoints)

    def _amount_text(self, added: Fraction, figure: Figure | None = None) -> str:
        """Return a sum over these units, or its mean, with the unit of measure."""
        figure = figure or self.total.topic.figure
        number = format_figure(self._printed(added), Quantity(figure.unit), self.language)
        return f"{number} {self._split(figure)[1]}".strip()

    def value_text(self) -> str:
        """Return this year's amount, "120 ha", or its rate, "26/27, or 96.3 % of files", without comparisons."""
        language = self.language
        total = self.total
        whole = total.topic.whole
        part = self._amount_text(total.value)
        if whole is None or total.reference <= 0:  # no rate, or a rate of nothing
            return part
        whole_title, whole_unit = self._split(whole)
        if whole_unit == self._split(total.topic.figure)[1]:
            # The unit is said once, after the whole.
            part = format_number(self._printed(total.value), language)
        share = format_share(total.value, total.reference, language)
        counts = f"{part}/{self._amount_text(total.reference, whole)}"
        return say("overview.rate", language, counts, share, whole_title)

    def _goal_text(self) -> str:
        """Return what follows the amount: " (limit 10)", " (target 10)" or ", reaching 80 % of the plan …"."""
        language = self.language
        total = self.total
        topic = total.topic
        # A rate has named its whole already, and a reference of 0 gives nothing to compare with.
        if topic.against is Against.WHOLE or total.reference <= 0:
            return ""
        reference = self._amount_text(total.reference)
        # Less than a ceiling is no shortfall, so the two sums only stand side by side. So they do where it is not
        # known whether more or less is better.
        if topic.against in (Against.CEILING, Against.GOAL):
            key = "with_ceiling" if topic.against is Against.CEILING else "with_target"
            amount = ""  # the caller has printed it
            return say(f"overview.{key}", language, amount, reference)
        due_share = topic.pace
        if self.is_mid_year and due_share == 1:  # the whole year's plan, so nobody is short yet
            return f", {format_progress(total.value, total.reference, language)} ({reference})"
        plan = format_plan(
            total.value, total.reference, due_share, language, amount=self._amount_text
        )
        return f", {plan}"

    def _changes(self) -> Iterator[str]:
        """Yield how the amount or the rate changed, such as "up 20 (25 %) on last year (80)".

        If only some units have both years' figures, the words say how many, and give their sum of this year.
        """
        for now, before in self.total.with_earlier_sums():
            # `now` is this year's sum over just the units that have last year's figure too.
            words_for_now = SumWords(now, self.language, self.is_mid_year)
            change = words_for_now.change_text(before)
            if change is None:
                continue
            count = len(now.addends)
            if count == len(self.total.addends):
                yield change
            else:
                key = "overview.mean_last_year" if now.is_mean else "overview.last_year"
                yield say(key, self.language, count, words_for_now.value_text(), change)

    def change_text(self, before: Before) -> str | None:
        """Return how the amount or the rate differs from the one *before*; None if either is a rate of nothing."""
        total = self.total
        is_rate = total.topic.against is Against.WHOLE
        if not is_rate:
            return format_change(
                total.value,
                before.value,
                Quantity(total.topic.figure.unit),
                self.language,
                since=before.since,
                amount=self._amount_text,
            )
        whole = total.reference
        if whole <= 0 or before.whole <= 0:
            return None
        rate = 100 * total.value / whole
        rate_before = 100 * before.value / before.whole
        return format_rate_change(rate, rate_before, self.language, before.since)
