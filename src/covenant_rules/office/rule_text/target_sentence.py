"""The sentence of a reading that states one indicator for all units, with a target that each registers.

It says what is measured and in which unit, whether more or less is better, whether the figures add up,
what a miss earns, and the bonus. It stands for the key `indicator` with `target: registered`.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from attrs import frozen

from covenant_rules.formula.quantity import Unit
from covenant_rules.formula.units_of_measure import (
    counted_kind,
    last_brackets,
    multiplier_of,
    with_unit,
)
from covenant_rules.model.terms import REGISTERED
from covenant_rules.office.rule_text.questions import HIGHEST, USUAL_HIGHEST, stated_unit_of
from covenant_rules.office.rule_text.reading_forms import (
    NoSentenceError,
    match,
    number_of,
    quotable,
    show_number,
    show_points,
    typed_amount,
    typed_number,
)
from covenant_rules.office.rule_text.retyped_lines import split_riders
from covenant_rules.office.rule_text.statements import NotUnderstoodError, Origin
from covenant_rules.office.rule_text.target_terms import TargetTerms, step_of
from covenant_rules.office.rule_text.writer import Body
from covenant_rules.rules.indicators import EACH, OF_THE_BONUS, TARGET, with_usual
from covenant_rules.text.language import Language, say

_DIRECTIONS = ("higher", "lower")
_MERGES = ("sum", "mean")
_MISSES = ("nothing", "proportion")
_PERCENT = ("%", "phần trăm", "per cent")
_NO_FIGURES = (Unit.POINTS, Unit.LEVEL, Unit.YES_NO, Unit.DATE)


@frozen
class StatedTarget:
    """What the sentence says. *name* is the question with its unit in brackets; *merge* may be unsaid."""

    name: str
    better: str
    merge: str | None
    settings: Mapping[str, Any]


def question_name(measure: Body) -> str | None:
    """Return a measure as the sentence names it, or None where it is not a figure that units report."""
    if measure.get("unit") in (None, *_NO_FIGURES):
        return None
    title = quotable(measure.get("title"))
    return with_unit(title, "%") if measure["unit"] == Unit.PERCENT else title


def sentence_of(criterion: Body, measures: Body, language: Language) -> str:
    """Return the sentence of a criterion that has an `indicator`.

    Raises:
        NoSentenceError: the criterion has a setting or a figure that the sentence cannot state.
    """
    indicator = criterion["indicator"]
    settings = dict(criterion.get("with") or {})
    figure = indicator.get("figure") if isinstance(indicator, Mapping) else None
    if not isinstance(figure, str) or settings.pop(TARGET, None) != REGISTERED:
        raise NoSentenceError
    measure = measures.get(figure) or {}
    name = question_name(measure)
    is_known = settings.keys() <= {"below", *OF_THE_BONUS} and REGISTERED not in settings.values()
    if name is None or not is_known or indicator.get("better") not in _DIRECTIONS:
        raise NoSentenceError
    traits = [indicator["better"]]
    if measure.get("merge") in _MERGES:
        traits.append(measure["merge"])
    return _sentence(name, traits, with_usual(settings), language)


def proposal_of(terms: TargetTerms) -> str:
    """Return the reading of *terms*, with a blank for each thing that only a person can say."""
    title, unit = stated_unit_of(quotable(terms.title))
    traits = ["blank_better"] if unit in _PERCENT else ["blank_better", "blank_merge"]
    name = f"{title} ({unit or say('reading.target_blank_unit', 'vi')})"
    return reading_of_terms(terms, name, traits, {})


def has_blanks(proposal: str) -> bool:
    """Say whether a proposal must be edited before it can be applied."""
    return say("reading.target_blank_better", "vi") in proposal


def reading_of_terms(
    terms: TargetTerms, name: str, traits: Sequence[str], unsaid: Mapping[str, str]
) -> str:
    """Return *terms* as a Vietnamese reading. *unsaid* has settings for what their words leave open."""
    settings: dict[str, Any] = {"below": "nothing", "steps_of": "whole", **unsaid}
    if terms.below:
        settings["below"] = terms.below
    if bonus := terms.bonus:
        settings |= {EACH: bonus.points, "per": f"{step_of(bonus)}%", "most": bonus.at_most}
    rows = [_sentence(name, traits, settings, "vi"), *(clause.text for clause in terms.others)]
    if any(clause.sign == "penalty" for clause in terms.others):
        rows.append(say("reading.limit_floor", "vi", points=show_points(number_of(0), "vi")))
    return "\n".join(f"{row[0].upper()}{row[1:]}." for row in rows)


def _sentence(name: str, traits: Sequence[str], settings: Body, language: Language) -> str:
    if settings["below"] not in _MISSES:
        raise NoSentenceError
    text = say(
        "reading.target",
        language,
        name=f"“{name}”",
        traits=", ".join(say(f"reading.target_{trait}", language) for trait in traits),
        miss=say(f"reading.target_{settings['below']}", language),
    )
    return f"{text}; {_bonus(settings, language)}" if EACH in settings else text


def _bonus(settings: Body, language: Language) -> str:
    per = str(settings["per"])
    step = show_number(number_of(per.rstrip("% ")), language)
    each = say("reading.bonus", language, points=show_points(number_of(settings[EACH]), language))
    if settings.get("counted") == "relative":
        text = say("reading.target_relative", language, share=f"{step}%", each=each)
    else:
        sign = "%" if per.endswith("%") else ""
        text = say("reading.target_excess", language, per=f"{step}{sign}", each=each)
    if settings["steps_of"] == "part":
        text = say("reading.with_parts", language, rest=text)
    if settings.get("most") is not None:
        most = show_points(number_of(settings["most"]), language)
        text = say("reading.with_at_most", language, rest=text, points=most)
    return text


def read_target(text: str, quotations: Sequence[str], language: Language) -> StatedTarget | None:
    """Return what *text* states, or None if it is another sentence. Its quotations stand as their numbers.

    Raises:
        NotUnderstoodError: a blank of the proposal is not filled, or the unit's place holds other words.
        NoSentenceError: it begins as this sentence, and does not go on so.
    """
    gaps = match("target_start", text, language)
    # Without a direction, earlier releases gave such a sentence to the grammar.
    if gaps is None or say("reading.target_direction", language) not in gaps["traits"].casefold():
        return None
    rule, _, bonus = text.partition(";")
    gaps = match("target", rule.strip(), language)
    if gaps is None:
        raise NoSentenceError
    name = quotations[int(gaps["name"].strip("“”"))]
    traits = [trait.strip(" :") for trait in gaps["traits"].split(",")]
    if traits[0].startswith("(") and traits[0].endswith(")"):
        name = f"{name} {traits.pop(0)}"
    if "?" in last_brackets(name):
        raise NotUnderstoodError(Origin(), "target_unit", name)
    better = _chosen(traits, _DIRECTIONS, language)
    if better is None:
        raise NotUnderstoodError(Origin(), "target_better")
    merge = _chosen(traits, _MERGES, language)
    if traits:
        raise NotUnderstoodError(Origin(), "target_merge", traits[0])
    below = _chosen([gaps["miss"].strip()], _MISSES, language)
    if below is None:
        raise NoSentenceError
    settings = {TARGET: REGISTERED, "below": below}
    return StatedTarget(name, better, merge, settings | _read_bonus(bonus.strip(), language))


def _chosen(phrases: list[str], keys: Sequence[str], language: Language) -> str | None:
    """Take the first of *phrases* that is the words of one of *keys* out of them, and return that key."""
    for phrase in phrases:
        for key in keys:
            if match(f"target_{key}", phrase, language) is not None:
                phrases.remove(phrase)
                return key
    return None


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


def new_measure(name: str) -> dict[str, Any]:
    """Return the measure for a question that ends with its unit in brackets.

    Raises:
        NotUnderstoodError: it has no unit.

    >>> measure = new_measure("Thu ngân sách (triệu đồng)")
    >>> measure["unit"], measure["decimals"]
    ('money', 2)
    """
    unit = last_brackets(name)
    if not unit:
        raise NotUnderstoodError(Origin(), "target_unit", name)
    title = name
    amount, per_head, _ = unit.partition("/")
    kind = counted_kind(amount.strip()) or Unit.NUMBER
    if unit.casefold() in _PERCENT:
        title = name.rpartition("(")[0].strip() or name
        kind = Unit.PERCENT
    elif per_head and kind is Unit.COUNT:
        kind = Unit.NUMBER  # such as 2,5 `lần/người`
    is_whole = kind in (Unit.COUNT, Unit.MONEY) and multiplier_of(amount) == 1
    measure = {
        "title": title,
        "unit": str(kind),
        "low": 0,
        "high": HIGHEST.get(kind, USUAL_HIGHEST),
    }
    return measure if is_whole else {**measure, "decimals": 2}
