"""The short forms that a person may type in place of a target's whole sentence.

That sentence has a question, a direction and a rule. A short form is only the rule, or the *reference* “theo quy tắc
chung” (by the shared rule). Further sentences may follow either.
"""

from __future__ import annotations

import re
from fractions import Fraction

from attrs import evolve

from covenant_rules._common.language import say, word
from covenant_rules._common.semantics import undone
from covenant_rules._load.rule_text.shared_rule import (
    MAX_RULE,
    TargetReading,
    fixed_rule,
    refers_to_shared,
    split_reading,
)

# The start of a sentence, perhaps with a verb such as “tính điểm ” (score).
_BEFORE_REFERENCE = r'(?:^|(?<=[.;] )|(?<=\n))[“"]?(?:(?:tính|chấm|áp dụng)(?: điểm)? )?'
# Its group is what ends the reference: punctuation, a bullet, “và ” (and), or an opening bracket.
_AFTER_REFERENCE = r' *([.;,:”"\n]+|[-–+]|(?:và|and) |(?=\())?\s*'
# After a semicolon, words about the target are a mistyped bonus, and no further question.
_END_OF_RULE = r"(?i)\.\s|\n|;(?![^.;]*(?:%|chỉ tiêu|vượt|target))"


def whole_reading(
    text: str, present: TargetReading | None, points: Fraction | None
) -> TargetReading | None:
    """Return the whole sentence of the target that a person has typed in a cell, or None for another kind of rule.

    To save typing, *text* may be only the rule, or “theo quy tắc chung” (by the shared rule). The question and its
    direction then come from the criterion's *present* sentence. With *points*, amounts in per cent become points.
    """
    whole = split_reading(text)
    # The cell has the whole sentence. Words that follow a reference in it become a sentence of their own.
    if whole is not None:
        added = text_around_shared_reference(whole.rule)
        if not added:
            return whole
        return _with_rule(whole, say("reading.target_shared", whole.language), added)
    if present is None:  # there is no sentence from which a short form could be completed
        return None
    reference = say("reading.target_shared", present.language)
    # The cell holds nothing but “by the shared rule”, or nothing but a rule.
    if refers_to_shared(text):
        return evolve(present, rule=reference)
    if rule := fixed_rule(text, present.language, points):
        return evolve(present, rule=rule)
    # Where the behaviour of earlier releases is asked for, stop here: they knew no short form with further sentences.
    if undone("short-form-keeps-target"):
        return None
    # “Theo quy tắc chung. Mỗi vụ trừ 2 điểm.” (By the shared rule. Less 2 points for each case.)
    if (added := text_around_shared_reference(text)) is not None:
        return _with_rule(present, reference, added)
    # A rule, and then other sentences. Its bonus may be a sentence of its own, so the longest rule is tried first.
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
    reference = re.search(pattern, text, re.IGNORECASE)
    if reference is None:
        return None
    after = text[reference.end() :]
    # Review shows the words without a full stop, so a capital letter ends them too.
    has_punctuation = reference[1] is not None
    if after and not has_punctuation and not after[0].isupper():
        return None
    after = re.sub(r"^\(([^()]*)\)\.?$", r"\1", after)  # without brackets around all of it
    return f"{text[: reference.start()]}{after}".strip("; \n")


def _with_rule(reading: TargetReading, rule: str, added: str) -> TargetReading:
    return evolve(reading, rule=rule, rest=f"{reading.rest}\n{added}".rstrip())
