"""The short forms of a target's sentence: only its rule, or the words that stand for the shared rule."""

from __future__ import annotations

import re
from fractions import Fraction

from attrs import evolve

from covenant_rules.office.rule_text.shared_rule import (
    MAX_RULE,
    TargetReading,
    fixed_rule,
    refers_to_shared,
    split_reading,
)
from covenant_rules.text.language import say, word
from covenant_rules.text.semantics import undone

_BEFORE_REFERENCE = r'(?:^|(?<=[.;] )|(?<=\n))[“"]?(?:(?:tính|chấm|áp dụng)(?: điểm)? )?'
_AFTER_REFERENCE = r' *([.;,:”"\n]+|[-–+]|(?:và|and) |(?=\())?\s*'
# After a semicolon, words about the target are a mistyped bonus, and no further question.
_END_OF_RULE = r"(?i)\.\s|\n|;(?![^.;]*(?:%|chỉ tiêu|vượt|target))"


def whole_reading(
    text: str, present: TargetReading | None, points: Fraction | None
) -> TargetReading | None:
    """Return the target that a cell states, or None for another kind of rule.

    A short form takes all else from the *present* reading, and adds the cell's other sentences to it.
    With *points*, its per cents are worked out.
    """
    whole = split_reading(text)
    if whole is not None:
        added = text_around_shared_reference(whole.rule)
        if not added:
            return whole
        return _with_rule(whole, say("reading.target_shared", whole.language), added)
    if present is None:
        return None
    reference = say("reading.target_shared", present.language)
    if refers_to_shared(text):
        return evolve(present, rule=reference)
    if rule := fixed_rule(text, present.language, points):
        return evolve(present, rule=rule)
    if undone("short-form-keeps-target"):
        return None
    if (added := text_around_shared_reference(text)) is not None:
        return _with_rule(present, reference, added)
    # The bonus may be a sentence of its own, so the longest rule is tried first.
    for end in reversed(list(re.finditer(_END_OF_RULE, text[:MAX_RULE]))):
        if rule := fixed_rule(text[: end.start()], present.language, points):
            return _with_rule(present, rule, text[end.end() :].strip())
    return None


def text_around_shared_reference(text: str) -> str | None:
    """Return the sentences around the words for the shared rule, or None if *text* lacks those.

    >>> text_around_shared_reference("Theo quy tắc chung. Mỗi vụ trừ 2 điểm.")
    'Mỗi vụ trừ 2 điểm.'
    >>> text_around_shared_reference("Theo quy tắc chung của tỉnh, mỗi vụ trừ 2 điểm.") is None
    True
    """
    words = word("reading.target_shared")
    text = re.sub(r"[^\S\n]+", " ", text)
    pattern = f"{_BEFORE_REFERENCE}(?:{words.vi}|{words.en}){_AFTER_REFERENCE}"
    found = re.search(pattern, text, re.IGNORECASE)
    if found is None:
        return None
    after = text[found.end() :]
    # Review shows the words without a full stop, so a capital letter ends them too.
    if after and found[1] is None and not after[0].isupper():
        return None
    after = re.sub(r"^\(([^()]*)\)\.?$", r"\1", after)
    return f"{text[: found.start()]}{after}".strip("; \n")


def _with_rule(reading: TargetReading, rule: str, added: str) -> TargetReading:
    return evolve(reading, rule=rule, rest=f"{reading.rest}\n{added}".rstrip())
