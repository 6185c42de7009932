"""The rule of a slot in words, for whatever indicator a unit registers."""

from __future__ import annotations

from covenant_rules.compiled.covenant import Criterion
from covenant_rules.formula.amounts import compound_amount
from covenant_rules.formula.typed_numbers import has_percent_sign
from covenant_rules.model.terms import REGISTERED
from covenant_rules.rules.indicators import CHOICES, EACH, TARGET, with_usual
from covenant_rules.text.language import Language, number_text, say
from covenant_rules.wording.figure_methods import figure_texts
from covenant_rules.wording.methods import Method


def slot_rule_texts(criterion: Criterion, language: Language) -> list[str]:
    """Return the sentences of a slot's rule; none where *criterion* states none."""
    if criterion.slot is None or criterion.slot.with_ is None:
        return []
    rule = with_usual(criterion.slot.with_)

    def setting(name: str) -> str:
        if name == "counted" and rule[name] == "points" and has_percent_sign(rule["per"]):
            return say("slots.counted_per_cent", language)
        if name == "counted" and rule[name] == "points" and " " in rule["per"]:
            return ""  # The step names its own unit.
        if name in CHOICES:
            return say(f"slots.{name}_{rule[name]}", language)
        if rule[name] == REGISTERED:
            return say("slots.registered_per" if name == "per" else "slots.registered", language)
        if compound_amount(rule[name]):
            return rule[name]
        number = rule[name].removesuffix("%").strip()
        return number.replace(".", ",") if language == "vi" else number

    texts = [say("slots.met", language), setting("below")]
    if rule.get(TARGET, REGISTERED) != REGISTERED:
        texts.insert(0, say("slots.target", language, setting(TARGET)))
    if EACH in rule:
        parts = map(setting, ("per", "counted", EACH, "steps_of"))
        texts.append(say("slots.bonus", language, *parts))
    if "most" in rule:
        texts.append(say("slots.most", language, setting("most")))
    return texts


def indicator_text(method: Method) -> str:
    """Return what a unit's filling adds to its slot's rule; nothing where its method must be told in full."""
    criterion = method.criterion
    language = method.language
    rule = criterion.slot.with_ if criterion.slot else None
    if rule is None or not criterion.items:
        return ""
    own = [name for name, text in rule.items() if text == REGISTERED and name != TARGET]
    lines = list(criterion.lines)
    has_other_lines = len(lines) != (2 if EACH in rule else 1)
    if has_other_lines or not set(own) <= {EACH, "per"}:
        return ""
    award = lines[0]
    bonus = lines[-1]
    measured, _ = method.without_subject()
    direction = say(f"choices.slot.better.{award.bound['better']}", language)
    texts = ["; ".join(filter(None, (measured, direction))) + "."]
    makings = figure_texts(award.sources.values(), method.covenant, language)
    texts += [making.removesuffix(".") + "." for making in makings]
    if award.sources != bonus.sources or bonus.work:
        texts.append(say("slots.no_work", language))
    for name in own:
        value = method.targets.get((bonus.id, name), bonus.settings.get(name))
        number = "………" if value is None else number_text(value, language)
        texts.append(f"{say(f'worksheets.slot.{name}', language)} {number}.")
    return " ".join(texts)
