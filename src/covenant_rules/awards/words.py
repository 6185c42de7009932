"""What a condition asks for, and what somebody has of a measure, as phrases."""

from __future__ import annotations

from collections.abc import Iterable
from fractions import Fraction
from functools import partial
from typing import TYPE_CHECKING

from covenant_rules.awards.phrases import (
    Figure,
    Item,
    Limits,
    Part,
    Phrase,
    Quoted,
    band_text,
    joined,
    phrase,
    plain_text,
)
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.quantity import IN_WORDS, Unit
from covenant_rules.model import conditions
from covenant_rules.text.language import Language, Text, decimal_places, number_text

if TYPE_CHECKING:
    from covenant_rules.formula.quantity import Measure, Quantity
    from covenant_rules.formula.table import Band
    from covenant_rules.model.policy import Policy, Share


def share_text(share: Share, language: Language) -> str:
    """Return a share as a reader writes it: `≥ 90 %`, `> 2/3`."""
    percent = share.least * 100
    exact = decimal_places(percent) is not None
    part = f"{number_text(percent, language)} %" if exact else str(share.least)
    return f"{'>' if share.strict else '≥'} {part}"


def condition_text(policy: Policy, asked: conditions.Condition) -> Text:
    """Return what a condition asks for, in words."""
    return plain_text(condition_phrase(policy, asked))


def condition_phrase(policy: Policy, asked: conditions.Condition) -> Part:
    """Return what a condition asks for."""
    match asked:
        case conditions.Measured(what, band, node):
            if what == "measure":
                return _of_measure(policy.measures[node or ""], band)
            limits = Limits(band, " %" if what in ("percent", "weakest") else "")
            if node is None or what == "weakest":
                return phrase(f"asks_{node or what}", limits)
            return phrase("asks_node", Item(node), limits)
        case conditions.Marked(what, names):
            if conditions.ANY in names:
                return phrase(f"any_{what}")
            return phrase(f"asks_{what}", joined(phrase("or"), _quoted(policy, names)))
        case conditions.Held(award, years, False, times) if times > 1:
            return phrase("times_within", policy.title(award), times, years)
        case conditions.Held(award, years, every):
            return phrase("running" if every else "within", policy.title(award), years)
        case conditions.Not(inner):
            return phrase("not", condition_phrase(policy, inner))
        case conditions.OfUnit(inner):
            return phrase("of_unit", condition_phrase(policy, inner))
        case conditions.AllOf(parts):
            return joined(phrase("and"), (condition_phrase(policy, part) for part in parts))
        case conditions.AnyOf(parts):
            return joined(phrase("or"), (condition_phrase(policy, part) for part in parts))


def _of_measure(measure: Measure, band: Band) -> Phrase:
    """Return the title of a measure and *band* in its unit; an answer or a day stands as it is."""
    quantity = measure.quantity
    if quantity.unit in IN_WORDS and band.low is not None and band.low == band.high:
        return phrase("number", measure.title, quantity.text(band.low))
    if quantity.unit in IN_WORDS and all(map(partial(_has_a_word, quantity), band.limits)):
        return phrase("number", measure.title, Text.each(partial(_in_words, band, quantity)))
    unit = " %" if quantity.unit is Unit.PERCENT else ""
    return phrase("number", measure.title, Limits(band, unit, bare=True))


def _has_a_word(quantity: Quantity, limit: Fraction) -> bool:
    return limit.denominator == 1 and quantity.range.contains(limit)


def _in_words(band: Band, quantity: Quantity, language: Language) -> str:
    return band_text(band, language, show=lambda limit: quantity.text(limit).in_(language))


def figure_phrase(measure: Measure, value: Interval) -> Phrase:
    """Return what somebody has of a measure."""
    if value.exact is None:
        return phrase("number", measure.title, value)
    return phrase("number", measure.title, Figure(value.exact, measure.quantity))


def _quoted(policy: Policy, names: Iterable[str]) -> list[Quoted]:
    """Return *names* with their titles; a ballot also has the share that passes it."""
    quoted = []
    for name in names:
        title = policy.title(name)
        ballot = policy.ballot.get(name)
        if ballot is not None:
            share = Text(vi=share_text(ballot.passes, "vi"), en=share_text(ballot.passes, "en"))
            title = Text.same("{} ({})").filled(title, share)
        quoted.append(Quoted(name, title))
    return quoted
