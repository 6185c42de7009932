"""The end of a target's sentence: what a miss earns, and the bonus.

Its words are fixed: “đạt chỉ tiêu thì đủ điểm, không đạt thì 0 điểm; cứ tốt hơn chỉ tiêu đủ 5% thì cộng 1 điểm, tối
đa 3 điểm” (the target earns full points, a miss 0; for each whole 5 % better add 1, at most 3). That states an
indicator's settings `below`, `per`, `each` and `most`.

It names no direction and may give amounts in per cent of the standard points, so many criteria can share it.
"""

from __future__ import annotations

import re
from typing import Any

from covenant_rules._common.language import Language, say
from covenant_rules._engine.rules.indicators import CHOICES, EACH_SETTING
from covenant_rules._engine.rules.percent_bonus import MOST_SETTING, percent_of
from covenant_rules._load.rule_text.reading_forms import (
    NoSentenceError,
    match,
    number_of,
    show_number,
    show_points,
    typed_amount,
    typed_number,
)
from covenant_rules._load.rule_text.retyped_lines import split_riders
from covenant_rules._load.rule_text.writer import Body


def rule_text(settings: Body, language: Language) -> str:
    """Return the words for an indicator's *settings*.

    Raises:
        NoSentenceError: the words cannot state some setting.
    """
    if settings["below"] not in CHOICES["below"]:
        raise NoSentenceError
    miss = say(f"reading.target_{settings['below']}", language)
    text = say("reading.target_rule", language, miss=miss)
    return f"{text}; {_bonus(settings, language)}" if EACH_SETTING in settings else text


def _bonus(settings: Body, language: Language) -> str:
    """Return the words for the bonus: its step and amount, whether parts of a step count, and its cap."""

    def amount(name: str) -> str:
        percent = percent_of(settings[name])
        if percent is None:
            return show_points(number_of(settings[name]), language)
        return f"{show_number(percent, language)}% {say('reading.target_of_points', language)}"

    per = str(settings["per"])
    step = show_number(number_of(per.rstrip("% ")), language)
    each = say("reading.bonus", language, points=amount(EACH_SETTING))
    if settings.get("counted") == "relative":  # the step is a per cent of the target
        text = say("reading.target_relative", language, share=f"{step}%", each=each)
    else:
        sign = "%" if per.endswith("%") else ""
        text = say("reading.target_excess", language, per=f"{step}{sign}", each=each)
    if settings["steps_of"] == "part":
        text = say("reading.with_parts", language, rest=text)
    if settings.get("most") is not None:
        text = say("reading.with_at_most", language, rest=text, points=amount("most"))
    return text


def read_rule(text: str, language: Language) -> dict[str, Any]:
    """Return the settings that *text* states.

    Raises:
        NoSentenceError: it is other words.

    >>> miss = "đạt chỉ tiêu thì đủ điểm, không đạt thì 0 điểm"
    >>> bonus = "cứ tốt hơn chỉ tiêu đủ 5% thì cộng 2% điểm chuẩn"
    >>> read_rule(f"{miss}; {bonus}", "vi")["each"]
    '2%'
    """
    # Both spellings of the word for a rate are in use.
    rule, _, bonus = re.sub("(?i)tỉ lệ", "tỷ lệ", text).partition(";")
    gaps = match("target_rule", rule.strip(), language)
    if gaps is None:
        raise NoSentenceError
    for below in CHOICES["below"]:
        if match(f"target_{below}", gaps["miss"].strip(), language) is not None:
            bonus, percents = _split_percents(bonus.strip(), language)
            return {"below": below, **_read_bonus(bonus, language), **percents}
    raise NoSentenceError


def _split_percents(text: str, language: Language) -> tuple[str, dict[str, str]]:
    """Return a bonus worded in points, as the fixed sentences are, and its amounts that are per cents.

    “cộng 2% điểm chuẩn” (add 2 % of the standard points) becomes “cộng 2 điểm”, and `{"each": "2%"}`.
    """
    percents = {}

    def set_aside(percent: re.Match[str]) -> str:
        number = typed_number(percent[0], language)
        points = show_points(number, language)
        # It is the cap if the text up to here ends with “tối đa …” (at most).
        is_cap = match("with_at_most", text[: percent.start()] + points, language) is not None
        percents[MOST_SETTING if is_cap else EACH_SETTING] = f"{show_number(number, 'en')}%"
        return points

    pattern = rf"(?<= )\d[\d.,/]{{0,30}} ?% {say('reading.target_of_points', language)}"
    return re.sub(pattern, set_aside, text, flags=re.IGNORECASE), percents


def _read_bonus(text: str, language: Language) -> dict[str, Any]:
    """Return the settings of a bonus whose amounts are in points; none for an empty text."""
    if not text:
        return {}
    rule, riders = split_riders(text, language)
    gaps = match("target_relative", rule, language) or match("target_excess", rule, language)
    # Only two endings fit a bonus: its cap, and that a part of a step counts too.
    if gaps is None or not riders.keys() <= {"at_most", "parts"}:
        raise NoSentenceError
    effect, each = typed_amount(gaps[EACH_SETTING], language)
    if effect != "bonus":  # its verb must be “cộng” (add)
        raise NoSentenceError
    settings: dict[str, Any] = {EACH_SETTING: each}
    if "share" in gaps:  # “đủ 5% của chỉ tiêu” (a whole 5 % of the target)
        settings |= {"per": typed_number(gaps["share"], language), "counted": "relative"}
    elif gaps["per"].endswith("%"):  # “đủ 5%”
        settings["per"] = f"{show_number(typed_number(gaps['per'], language), 'en')}%"
    else:  # “đủ 1.000”, in the figure's own unit
        settings["per"] = typed_number(gaps["per"], language, may_group=True)
    settings["steps_of"] = "part" if "parts" in riders else "whole"
    if "at_most" in riders:
        settings["most"] = typed_number(riders["at_most"], language)
    return settings
