"""Put the phrases of awards into words for papers and pages: with titles for ids, and decimals for fractions."""

from __future__ import annotations

from collections.abc import Mapping
from fractions import Fraction

from attrs import evolve, frozen

from covenant_rules._common.language import Language, Text, decimal_places, id_of
from covenant_rules._engine.awards.phrases import (
    Figure,
    Fragment,
    InPeriod,
    Item,
    Joined,
    Phrase,
    Quoted,
    Subjects,
    ViolationKind,
    Wording,
)
from covenant_rules._engine.compiled.covenant import Covenant, Effect
from covenant_rules._engine.compiled.printed_numbers import (
    format_figure,
    format_points,
    printed_ends,
    round_without_crossing,
)
from covenant_rules._engine.compiled.titles import line_titles, numbered_title, printed_number
from covenant_rules._engine.formula.interval import Interval

MAX_TITLED = 3  # nodes in one list; more go by their numbers


@frozen
class TitledWording(Wording):
    """Words phrases for people.

    Attributes:
        limits: the thresholds beside which numbers are read; 89.9967 must not be printed as the 90 that it misses.
        already_named: what the sentence has named already, so that its number stands alone.
        with_titles: whether contents and criteria have their titles beside their numbers.
    """

    covenant: Covenant
    names: Mapping[str, Text]
    quoted_titles: Mapping[str, Text]
    violation_titles: Mapping[str, Text]
    limits: tuple[Fraction, ...] = ()
    already_named: Fragment | None = None
    with_titles: bool = False

    def words(self, fragment: Fragment, language: Language) -> str:
        """Return *fragment* in one language; what needs no title is left to `Wording`."""
        match fragment:
            case Subjects(ids):  # units or people: "An Bình; Hòa Lợi"
                names = (self.names.get(who, Text.same(who)) for who in ids)
                return Text.joined("; ", names).in_(language)
            case Item(node):
                return self._item(node, language)
            case Joined(_, fragments) if self.with_titles and len(fragments) > MAX_TITLED:
                # A long list gives only the numbers.
                return evolve(self, with_titles=False).words(fragment, language)
            case Interval() if fragment.exact is None:  # a range
                return super().words(Interval(*printed_ends(fragment)), language)
            case InPeriod(name):
                periods = self.covenant.periods
                return next(period.title for period in periods if period.id == name).in_(language)
            case Quoted(name, title) if title == Text.same(name) and name in self.quoted_titles:
                # The phrase has only an id, such as that of a veto line, but its title is known here.
                return self.quoted_titles[name].in_(language)
            case ViolationKind(kind):
                return f"“{self.violation_titles.get(kind, Text.same(kind)).in_(language)}”"
            case Phrase():
                return self._phrase_words(fragment, language)
        return super().words(fragment, language)

    def _phrase_words(self, fragment: Phrase, language: Language) -> str:
        """Return a sentence in one language. A few are reworded first, so that they read better on paper."""
        match fragment:
            case Phrase("awards.violation_noted", (ViolationKind(kind), str(note))) if (
                self._note_names_kind(note, kind, language)
            ):
                # "violation “Khiển trách”", instead of the same words twice
                return self.words(Phrase("awards.violation", (f"“{note}”",)), language)
            case Phrase("awards.number", (name, value)) if name == self.already_named:
                return self.words(value, language)  # "3", instead of "Late reports: 3"
            case Phrase("awards.total_exact", (Interval() as total,)) if _is_shortened(total):
                # 269/3 cannot be printed in full, so "(judged before rounding)" replaces "(exact)".
                return self.words(evolve(fragment, key="awards.total_shortened"), language)
            case Phrase(key, (office, int(years))) if key.endswith("elected_within"):
                # In 2026, the last 3 years are "the year-end reviews of 2023 to 2025".
                first_day = self.covenant.year.first
                assert first_day is not None  # loading refuses this without dates (E889)
                span = (str(first_day.year - years), str(first_day.year - 1))
                return self.words(Phrase(key, (office, *span)), language)
        return super().words(fragment, language)

    def _item(self, node: str, language: Language) -> str:
        """Return a content or criterion by its number, or else its title; with `with_titles`, by both."""
        title = self.covenant.nodes[node].title
        if self.with_titles:
            return f"“{numbered_title(node, title).in_(language)}”"
        return printed_number(node) or f"“{title.in_(language)}”"

    def _note_names_kind(self, note: str, kind: str, language: Language) -> bool:
        """Say whether a violation's note is its kind in words, and no veto gives that kind another title.

        A workbook stores the typed words "Khiển trách" (reprimand) as a note beside the kind `khien-trach`.
        """
        title = self.violation_titles.get(kind, Text.same(kind))
        return id_of(note) == kind == id_of(title.in_(language))

    def number(self, value: Fraction, language: Language) -> str:
        """Return points, a share or a rank; endless decimals are rounded, but not onto or across a limit."""
        if decimal_places(value) is None:
            return format_points(round_without_crossing(value, *self.limits), language)
        return super().number(value, language)

    def figure(self, figure: Figure, language: Language) -> str:
        """Return the value of a measure; endless decimals are rounded, but not onto or across a limit."""
        value = figure.value
        if decimal_places(value) is None:
            value = round_without_crossing(value, *self.limits)
        return format_figure(value, figure.quantity, language)


def veto_line_titles(covenant: Covenant) -> dict[str, Text]:
    """Return the title of each veto line by its id."""
    vetoes = (line.id for line in covenant.lines if line.effect is Effect.VETO)
    return {line: line_titles(covenant, [line]) for line in vetoes}


def _is_shortened(value: Interval) -> bool:
    """Say whether an end of *value* has endless decimals, as 1/3 has."""
    return any(end is not None and decimal_places(end) is None for end in (value.low, value.high))
