"""The fixed sentences of a reading: which rule each one states, and how its gaps are written and read.

They stand in the catalogue `reading`, each under a key: `per_case` is “mỗi trường hợp {each}” (for each case …). An
*amount* is points with the verb of their effect: “trừ 2 điểm” (take 2 points).

These are no wordings of offices. One catalogue entry both prints a line and matches it again, so nothing is guessed.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from fractions import Fraction
from functools import cache
from string import Formatter
from typing import Any

from attrs import field, frozen

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.language import Language, exact_text, key_for_count, say, word
from covenant_rules._load.rule_text.vocabulary import read_number

EFFECTS = ("award", "bonus", "penalty")
GROUPS = ("best_of", "sum")
LIMITS = ("penalty", "bonus", "floor", "ceiling")
EXEMPTIONS = ("full", "zero", "drop", "rescale", "rescale_sheet")
# Keys of a line that say nothing of its points. A retyped line keeps them.
CARRIED_KEYS = ("id", "title", "source", "when_missing", "when_invalid")
USUAL_STEP = Fraction(1, 10_000)


@frozen
class Form:
    """A sentence that states a rule of `core` over one question.

    Attributes:
        evidence: the name under `from` by which the rule takes its measure.
        unit: that of the answer; empty for any figure.
        fixed: the settings that the words of the sentence imply.
    """

    key: str
    rule: str
    evidence: str
    unit: str = ""
    fixed: Mapping[str, str] = field(factory=dict)


_WHOLE_ABOVE = {"better": "higher", "steps_of": "whole"}
_WHOLE_BELOW = {"better": "lower", "steps_of": "whole"}
FORMS = (
    Form("per_case", "core.per_case", "count", "count"),
    Form("per_day", "core.per_day", "days", "day"),
    Form("if_any", "core.if_any", "count", "count"),
    Form("declining", "core.declining", "count", "count"),
    Form("yes_no", "core.yes_no", "met", "yes_no"),
    Form("levels", "core.levels", "level", "level"),
    Form("percentage", "core.percentage", "value", "percent"),
    Form("proportional", "core.proportional", "actual", fixed={"exceed": "stop"}),
    Form("proportional_beyond", "core.proportional", "actual", fixed={"exceed": "continue"}),
    Form("stepped", "core.stepped", "value"),
    Form("higher", "core.exceed_points", "actual", fixed=_WHOLE_ABOVE),
    Form("lower", "core.exceed_points", "actual", fixed=_WHOLE_BELOW),
    Form("higher_relative", "core.exceed_relative", "actual", fixed=_WHOLE_ABOVE),
    Form("lower_relative", "core.exceed_relative", "actual", fixed=_WHOLE_BELOW),
    Form("banded_share", "core.banded_share", "value"),
    Form("banded", "core.banded", "value"),
)
# A gap is named after its setting, except for these.
SETTING_OF_GAP = FrozenDict({"worth": "points", "less": "each", "more": "each", "share": "per"})
AMOUNT_GAPS = ("amount", "worth", "each", "lose", "yes", "no", "first")  # with a verb: `trừ 2 điểm`
POINTS_GAPS = ("points", "less", "more")
FIGURE_GAPS = ("target", "per", "over", "step", "share", "low", "high")
# For each sentence of a band: whether it has its low and its high limit, None where there is no such limit.
BAND_ENDS: Mapping[str, tuple[bool | None, bool | None]] = FrozenDict(
    {
        "band_at_least": (True, None),
        "band_above": (False, None),
        "band_at_most": (None, True),
        "band_below": (None, False),
        "band_from_to": (True, True),
        "band_from_below": (True, False),
        "band_above_to": (False, True),
        "band_above_below": (False, False),
    }
)

_NUMBER = r"-?\d[\d.,/]{0,30}(?<=\d)"
# “0,5 điểm”, or the number alone.
_POINTS = rf"{_NUMBER}(?: ?(?:điểm|đ|points?))?"


class NoSentenceError(Exception):
    """A rule has no fixed sentence, or some words are none."""


def gaps_of(key: str) -> list[str]:
    """Return the names of the gaps of a sentence."""
    return [gap for _, gap, _, _ in Formatter().parse(word(f"reading.{key}").vi) if gap]


def match(key: str, text: str, language: Language) -> dict[str, str] | None:
    """Return what stands in the gaps, if all of *text* is the sentence *key*.

    >>> match("per_case", "Mỗi trường hợp: trừ 0,5 điểm", "vi")
    {'each': 'trừ 0,5 điểm'}
    """
    matched = _pattern(key, language).fullmatch(text)
    return None if matched is None else matched.groupdict()


@cache
def _pattern(key: str, language: Language) -> re.Pattern[str]:
    """Return the pattern of a fixed sentence, with a named group for each gap."""
    fragments = []
    for words, gap, _, _ in Formatter().parse(word(f"reading.{key}").in_(language)):
        # Who edits a sentence may drop or add a comma or a colon.
        fragments.append("[ ,:]+".join(map(re.escape, re.split("[ ,:]+", words))))
        if gap:
            fragments.append(f"(?P<{gap}>{_gap_pattern(gap, language)})")
    return re.compile("".join(fragments), re.IGNORECASE)


def _gap_pattern(gap: str, language: Language) -> str:
    if gap in AMOUNT_GAPS:  # “trừ 2 điểm” (take 2 points); the verb may be missing
        verbs = "|".join(_verb(effect, language) for effect in EFFECTS)
        return rf"(?:(?:{verbs}) )?{_POINTS}"
    if gap in FIGURE_GAPS:  # “90%”, or the words for a registered target
        return rf"{_NUMBER}(?: ?%)?|{say('reading.registered', language)}"
    if gap in POINTS_GAPS:
        return _POINTS
    if gap == "number":
        return _NUMBER
    if gap == "name":  # a quotation, which has been replaced by its number
        return r"“\d+”"
    return ".+"


def _verb(effect: str, language: Language) -> str:
    return say(f"reading.{effect}", language, points="").strip()


def number_of(value: object) -> Fraction:
    """Return the exact number in a setting of a covenant, such as `2`, `"0.5"` or `"1/3"`.

    Raises:
        NoSentenceError: it is something else, such as a date.
    """
    text = str(value)
    if not re.fullmatch(r"-?\d{1,30}(?:\.\d{1,30}|/[1-9]\d{0,30}(?:\.0)?)?", text):
        raise NoSentenceError
    if re.fullmatch(r"-?[1-9]\d{0,2}\.\d{3}", text):
        raise NoSentenceError  # Only its figure shows whether `1.200` means thousands.
    return Fraction(text.removesuffix(".0") if "/" in text else text)


def show_number(number: Fraction, language: Language) -> str:
    """Return a number without separators of thousands."""
    return exact_text(number).replace(".", "," if language == "vi" else ".")


def show_points(number: Fraction, language: Language) -> str:
    """Return a number of points."""
    key = key_for_count("reading.points", number)
    return say(key, language, number=show_number(number, language))


def typed_number(text: str, language: Language, *, may_group: bool = False) -> Fraction:
    """Return the number at the start of *text*. With *may_group*, `1.000` is a thousand in Vietnamese.

    Raises:
        NoSentenceError: it is no number, or has two readings.
    """
    digits = re.match(_NUMBER, text)
    if digits is None:
        raise NoSentenceError
    if language == "vi":
        number = read_number(digits[0], may_group=may_group, decimal_mark=",")
    else:
        number = read_number(digits[0], decimal_mark=".")
    if number is None:
        raise NoSentenceError
    return number


def typed_amount(text: str, language: Language) -> tuple[str | None, Fraction]:
    """Return the effect and the points of `trừ 2 điểm`; the effect is None without a verb."""
    verb, _, rest = text.partition(" ")
    for effect in EFFECTS:
        if verb.casefold() == _verb(effect, language):
            return effect, typed_number(rest, language)
    return None, typed_number(text, language)


def quotable_title(title: Any) -> str:
    """Return the Vietnamese of a title or a name as it stands between quotation marks."""
    if isinstance(title, Mapping):
        title = title.get("vi") or next(iter(title.values()), "")
    return " ".join(re.sub("[“”]", '"', str(title)).split())
