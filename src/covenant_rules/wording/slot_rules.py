"""The rule of a slot in words, for whatever indicator a unit registers."""

from __future__ import annotations

from covenant_rules.compiled.covenant import Criterion
from covenant_rules.model.terms import REGISTERED
from covenant_rules.rules.indicators import CHOICES, EACH, TARGET, with_usual
from covenant_rules.text.language import Language, say


def slot_rule_texts(criterion: Criterion, language: Language) -> list[str]:
    """Return the sentences of a slot's rule; none where *criterion* states none."""
    if criterion.slot is None or criterion.slot.with_ is None:
        return []
    rule = with_usual(criterion.slot.with_)

    def setting(name: str) -> str:
        if name in CHOICES:
            return say(f"slots.{name}_{rule[name]}", language)
        if rule[name] == REGISTERED:
            return say("slots.registered", language)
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
