"""The end of a target's sentence: what a miss earns, and the bonus.

It names no direction and may give amounts in per cent of the standard points, so many criteria can share it.
"""

from __future__ import annotations

import re
from collections.abc import Collection
from fractions import Fraction
from typing import Any

from covenant_rules.office.rule_text.reading_forms import (
    NoSentenceError,
    match,
    number_of,
    show_number,
    show_points,
    typed_amount,
    typed_number,
)
from covenant_rules.office.rule_text.retyped_lines import split_riders
from covenant_rules.office.rule_text.scales import ALL
from covenant_rules.office.rule_text.writer import Body
from covenant_rules.rules.indicators import EACH
from covenant_rules.text.language import Language, say

_MISSES = ("nothing", "proportion", "ratio")


def rule_text(settings: Body, language: Language, shares: Collection[str] = ()) -> str:
    """Return the words for an indicator's *settings*; those named in *shares* are per cents of the points.

    Raises:
        NoSentenceError: the words cannot state some setting.
    """
    if settings["below"] not in _MISSES:
        raise NoSentenceError
    miss = say(f"reading.target_{settings['below']}", language)
    text = say("reading.target_rule", language, miss=miss)
    return f"{text}; {_bonus(settings, language, shares)}" if EACH in settings else text


def _bonus(settings: Body, language: Language, shares: Collection[str]) -> str:
    def amount(name: str) -> str:
        number = number_of(settings[name])
        if name in shares:
            return f"{show_number(number, language)}% {say('reading.target_of_points', language)}"
        return show_points(number, language)

    per = str(settings["per"])
    step = show_number(number_of(per.rstrip("% ")), language)
    each = say("reading.bonus", language, points=amount(EACH))
    if settings.get("counted") == "relative":
        text = say("reading.target_relative", language, share=f"{step}%", each=each)
    else:
        sign = "%" if per.endswith("%") else ""
        text = say("reading.target_excess", language, per=f"{step}{sign}", each=each)
    if settings["steps_of"] == "part":
        text = say("reading.with_parts", language, rest=text)
    if settings.get("most") is not None:
        text = say("reading.with_at_most", language, rest=text, points=amount("most"))
    return text


def read_rule(text: str, points: Fraction, language: Language) -> dict[str, Any]:
    """Return the settings that *text* gives a criterion of so many standard *points*.

    Raises:
        NoSentenceError: it is other words.

    >>> miss = "đạt chỉ tiêu thì đủ điểm, không đạt thì 0 điểm"
    >>> bonus = "cứ tốt hơn chỉ tiêu đủ 5% thì cộng 2% điểm chuẩn"
    >>> read_rule(f"{miss}; {bonus}", Fraction(30), "vi")["each"]
    Fraction(3, 5)
    """
    rule, _, bonus = text.partition(";")
    gaps = match("target_rule", rule.strip(), language)
    if gaps is None:
        raise NoSentenceError
    for below in _MISSES:
        if match(f"target_{below}", gaps["miss"].strip(), language) is not None:
            bonus = _in_points(bonus.strip(), points, language)
            return {"below": below, **_read_bonus(bonus, language)}
    raise NoSentenceError


def _in_points(text: str, points: Fraction, language: Language) -> str:
    def worked_out(share: re.Match[str]) -> str:
        return show_points(typed_number(share[0], language) * points / ALL, language)

    of_points = say("reading.target_of_points", language)
    return re.sub(rf"(?<= )\d[\d.,/]{{0,30}} ?% {of_points}", worked_out, text, flags=re.IGNORECASE)


def _read_bonus(text: str, language: Language) -> dict[str, Any]:
    if not text:
        return {}
    rule, riders = split_riders(text, language)
    gaps = match("target_relative", rule, language) or match("target_excess", rule, language)
    if gaps is None or not riders.keys() <= {"at_most", "parts"}:
        raise NoSentenceError
    effect, each = typed_amount(gaps[EACH], language)
    if effect != "bonus":
        raise NoSentenceError
    settings: dict[str, Any] = {EACH: each}
    if "share" in gaps:
        settings |= {"per": typed_number(gaps["share"], language), "counted": "relative"}
    elif gaps["per"].endswith("%"):
        settings["per"] = f"{show_number(typed_number(gaps['per'], language), 'en')}%"
    else:
        settings["per"] = typed_number(gaps["per"], language, may_group=True)
    settings["steps_of"] = "part" if "parts" in riders else "whole"
    if "at_most" in riders:
        settings["most"] = typed_number(riders["at_most"], language)
    return settings
