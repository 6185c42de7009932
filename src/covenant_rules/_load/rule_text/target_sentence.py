"""The sentence of a reading that states one indicator for all units, with a target that each registers.

An example is “Hỏi “Trồng rừng (ha)”, càng cao càng tốt, cộng lại: đạt chỉ tiêu thì đủ điểm, không đạt thì 0 điểm” (ask
for forest planted in ha, more is better, summed: the target earns full points, a miss 0). It stands for the key
`indicator` with `target: registered`.
“Hỏi “Số cờ (lá)”, cộng lại: không tính điểm” (summed: not scored) is a figure for information, without settings.

Its *name* is the question with its unit. Its *traits* are the direction, and how the figures are merged. A *proposal*
is such a sentence with *blanks*, which a person must fill in.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from attrs import frozen

from covenant_rules._common.language import Language, say
from covenant_rules._engine.compiled.titles import upper_first
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._engine.formula.units_of_measure import (
    decimals_of_amount,
    last_brackets,
    money_or_count_kind,
    multiplier_of,
    with_unit,
)
from covenant_rules._engine.model.terms import REGISTERED
from covenant_rules._engine.rules.indicators import (
    BONUS_SETTINGS,
    EACH_SETTING,
    TARGET,
    with_default_settings,
)
from covenant_rules._load.rule_text.questions import UPPER_LIMITS, USUAL_HIGHEST, stated_unit_of
from covenant_rules._load.rule_text.reading_forms import (
    NoSentenceError,
    match,
    number_of,
    quotable_title,
    show_points,
)
from covenant_rules._load.rule_text.statements import NotUnderstoodError, Origin
from covenant_rules._load.rule_text.target_rule import read_rule, rule_text
from covenant_rules._load.rule_text.target_terms import TargetTerms, step_of
from covenant_rules._load.rule_text.writer import Body

_DIRECTIONS = ("higher", "lower")
_MERGES = ("sum", "mean")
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
    title = quotable_title(measure.get("title"))
    return with_unit(title, "%") if measure["unit"] == Unit.PERCENT else title


def sentence_of(criterion: Body, measures: Body, language: Language) -> str:
    """Return the sentence of a criterion that has an `indicator`.

    Raises:
        NoSentenceError: the criterion has a setting or a figure that the sentence cannot state.
    """
    indicator = criterion["indicator"]
    settings = dict(criterion.get("with") or {})
    figure = indicator.get("figure") if isinstance(indicator, Mapping) else None
    if not isinstance(figure, str):  # the sentence asks for one measure
        raise NoSentenceError
    measure = measures.get(figure) or {}
    name = question_name(measure)
    if name and not settings and measure.get("merge") in _MERGES:
        return say(f"reading.unscored_{measure['merge']}", language, name=f"“{name}”")
    if settings.pop(TARGET, None) != REGISTERED:  # a target is always one that each unit registers
        raise NoSentenceError
    # Only the target may be registered, and no other setting.
    can_be_stated = (
        settings.keys() <= {"below", *BONUS_SETTINGS} and REGISTERED not in settings.values()
    )
    if name is None or not can_be_stated or indicator.get("better") not in _DIRECTIONS:
        raise NoSentenceError
    traits = [indicator["better"]]
    if measure.get("merge") in _MERGES:
        traits.append(measure["merge"])
    return _sentence(name, traits, rule_text(with_default_settings(settings), language), language)


def proposal_of(title: str, unit: str, terms: TargetTerms | None) -> str:
    """Return the sentence that is proposed for a table's row, with a blank for each thing that only a person can say.

    The blanks are whether more or less is better, how figures are merged, and an unknown unit of measure. *unit* is
    what the table's column of units says. Without *terms* from the row's own words, it refers to a shared rule.
    """
    name, unit = _name_and_unit(title, unit)
    # Nobody is asked whether per cents are summed.
    traits = ["blank_better"] if unit in _PERCENT else ["blank_better", "blank_merge"]
    if terms is None:
        return _sentence(name, traits, say("reading.target_shared", "vi"), "vi") + "."
    return reading_of_terms(terms, name, traits, {})


def unscored_sentence(title: str, unit: str) -> str:
    """Return the sentence that would make a table's row a figure for information."""
    name, unit = _name_and_unit(title, unit)
    key = "reading.unscored_mean" if unit in _PERCENT or "/" in unit else "reading.unscored_sum"
    return say(key, "vi", name=f"“{name}”")


def _name_and_unit(title: str, unit: str) -> tuple[str, str]:
    """Return the name for a table's row, with a blank for an unknown unit of measure; and that unit, or ""."""
    title, in_title = stated_unit_of(quotable_title(title))
    unit = quotable_title(unit) or in_title
    if in_title and in_title.casefold() != unit.casefold():
        unit = ""  # the title and the column disagree, so a person must say
    return with_unit(title, unit or say("reading.target_blank_unit", "vi")), unit


def has_blanks(proposal: str) -> bool:
    """Say whether a proposal must be edited before it can be applied."""
    return any(say(f"reading.target_{key}", "vi") in proposal for key in ("blank_better", "shared"))


def reading_of_terms(
    terms: TargetTerms, name: str, traits: Sequence[str], defaults: Mapping[str, str]
) -> str:
    """Return the *terms* of an office's words as a Vietnamese reading, with *defaults* for what they leave open.

    Other bonuses and penalties follow in the office's own words; a penalty among them gets a floor of 0.
    """
    settings: dict[str, Any] = {"below": "nothing", "steps_of": "whole", **defaults}
    # Offices call both formulas “theo tỷ lệ” (in proportion), so those words do not overrule a default of `ratio`.
    if terms.below and (terms.below, settings["below"]) != ("proportion", "ratio"):
        settings["below"] = terms.below
    if bonus := terms.bonus:
        settings |= {EACH_SETTING: bonus.points, "per": f"{step_of(bonus)}%", "most": bonus.at_most}
    sentence = _sentence(name, traits, rule_text(settings, "vi"), "vi")
    rows = [sentence, *(clause.text for clause in terms.others)]
    if any(clause.sign == "penalty" for clause in terms.others):
        rows.append(say("reading.limit_floor", "vi", points=show_points(number_of(0), "vi")))
    return "\n".join(f"{upper_first(row)}." for row in rows)


def _sentence(name: str, traits: Sequence[str], rule: str, language: Language) -> str:
    words = traits_text(traits, language)
    return say("reading.target", language, name=f"“{name}”", traits=words, rule=rule)


def traits_text(traits: Sequence[str], language: Language) -> str:
    """Return the words for a direction, and for how the figures add up."""
    return ", ".join(say(f"reading.target_{trait}", language) for trait in traits)


def read_target(text: str, quotations: Sequence[str], language: Language) -> StatedTarget | None:
    """Return what *text* states, or None if it is another sentence. Its quotations stand as their numbers.

    Raises:
        NotUnderstoodError: a blank of the proposal is not filled, or the unit's place holds other words.
        NoSentenceError: it begins as this sentence, and does not go on so.
    """
    for way in _MERGES:
        if gaps := match(f"unscored_{way}", text, language):
            return StatedTarget(quotations[int(gaps["name"].strip("“”"))], "higher", way, {})
    gaps = match("target_start", text, language)
    # Without a direction such as “càng cao càng tốt” (more is better), it is no target. Earlier releases read such a
    # sentence as an office's own words, and it keeps that meaning.
    if gaps is None or say("reading.target_direction", language) not in gaps["traits"].casefold():
        return None
    name = quotations[int(gaps["name"].strip("“”"))]
    traits = [trait.strip(" :") for trait in gaps["traits"].split(",")]
    # The unit was typed after the closing quotation mark.
    if traits[0].startswith("(") and traits[0].endswith(")"):
        name = f"{name} {traits.pop(0)}"
    if "?" in last_brackets(name):  # still the blank “đơn vị tính?” (unit?)
        raise NotUnderstoodError(Origin(), "target_unit", name)
    better = _pop_trait(traits, _DIRECTIONS, language)
    if better is None:
        raise NotUnderstoodError(Origin(), "target_better")
    merge = _pop_trait(traits, _MERGES, language)
    if traits:  # something is left that is neither a direction nor a way to merge
        raise NotUnderstoodError(Origin(), "target_merge", traits[0])
    rule = text.partition(gaps["traits"])[2].lstrip(" ,:")
    settings = {TARGET: REGISTERED, **read_rule(rule, language)}
    return StatedTarget(name, better, merge, settings)


def _pop_trait(phrases: list[str], keys: Sequence[str], language: Language) -> str | None:
    """Remove the first of *phrases* that is the words for one of *keys*, and return that key."""
    for phrase in phrases:
        for key in keys:
            if match(f"target_{key}", phrase, language) is not None:
                phrases.remove(phrase)
                return key
    return None


def new_measure(name: str) -> dict[str, Any]:
    """Return the measure for a question that ends with its unit in brackets.

    Raises:
        NotUnderstoodError: it has no unit.

    >>> measure = new_measure("Thu ngân sách (triệu đồng)")
    >>> measure["unit"], measure["decimals"]
    ('money', 2)
    """
    unit = last_brackets(name)
    if not unit or "?" in unit:
        raise NotUnderstoodError(Origin(), "target_unit", name)
    title = name
    # In “triệu đồng/người” (million đồng per person), the words before the slash decide the kind of figure.
    amount, slash, _ = unit.partition("/")
    kind = money_or_count_kind(amount.strip()) or Unit.NUMBER
    if unit.casefold() in _PERCENT:
        # The kind already says “%”, so the title loses its brackets.
        title = name.rpartition("(")[0].strip() or name
        kind = Unit.PERCENT
    elif slash and kind is Unit.COUNT:
        kind = Unit.NUMBER  # a mean such as 2,5 “lần/người” (times per person) has decimals
    # Đồng are whole, but millions of đồng are not.
    is_whole = kind in (Unit.COUNT, Unit.MONEY) and multiplier_of(amount) == 1
    measure = {
        "title": title,
        "unit": str(kind),
        "low": 0,
        "high": UPPER_LIMITS.get(kind, USUAL_HIGHEST),
    }
    return measure if is_whole else {**measure, "decimals": decimals_of_amount(unit)}
