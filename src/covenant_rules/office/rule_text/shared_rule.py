"""Which targets have the same rule, and their readings in parts, so that one part can be replaced.

A covenant does not store that criteria share a rule: they do while the same words state it for each of them.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Sequence
from contextlib import suppress
from fractions import Fraction

from attrs import frozen

from covenant_rules.office.rule_text.reading import reading_of
from covenant_rules.office.rule_text.reading_forms import NoSentenceError, number_of
from covenant_rules.office.rule_text.scales import ALL
from covenant_rules.office.rule_text.target_rule import read_rule, rule_text
from covenant_rules.office.rule_text.vocabulary import find
from covenant_rules.office.rule_text.writer import Body
from covenant_rules.rules.indicators import EACH
from covenant_rules.text.language import Language, say

_LANGUAGES: tuple[Language, ...] = ("vi", "en")
_SHARES = ((), (EACH,), ("most",), (EACH, "most"))
_MAX_RULE = 1_000  # this bounds the time of the patterns


@frozen
class TargetReading:
    """The reading of a target: its question, its direction and sum, its rule, and any further sentences."""

    question: str
    traits: str
    rule: str
    rest: str
    language: Language

    @property
    def text(self) -> str:
        """The whole reading."""
        return f"{self.question}, {self.traits}: {self.rule}{self.rest}"


@frozen
class SharedRule:
    """The words of a rule, which are empty until somebody states it, and the positions of its criteria."""

    text: str
    members: Sequence[int]


def split_reading(text: str) -> TargetReading | None:
    """Return the parts of a reading that begins with the sentence of a target; it may have blanks.

    >>> split_reading("Hỏi “Rừng (ha)”, càng cao/thấp càng tốt: theo quy tắc chung.").traits
    'càng cao/thấp càng tốt'
    """
    for language in _LANGUAGES:
        opening = say("reading.target_rule", language, miss="").partition(",")[0]
        rule = rf"(?:{opening}|{say('reading.target_shared', language)})(?:[^.\n]|\.\d)*"
        question = r'[^“"\n]{1,20}(?:“[^”]*”|"[^"]*")(?: \([^()]*\))?'
        pattern = rf"({question})[ ,:]++([^“\n]{{1,200}}?)[ ,:]++({rule})(.*)"
        if parts := re.fullmatch(pattern, text, re.IGNORECASE | re.DOTALL):
            return TargetReading(parts[1], parts[2], parts[3], parts[4], language)
    return None


def target_reading(criterion: Body, measures: Body, proposal: object) -> TargetReading | None:
    """Return the target that is applied to a criterion, or else the one that is proposed for it."""
    if criterion.get("indicator"):
        return split_reading(reading_of(criterion, measures) or "")
    return split_reading(str(proposal)) if proposal else None


def refers_to_shared(rule: str) -> bool:
    """Say whether *rule* is only the words that stand for a shared rule."""
    words = _one_sentence(rule).casefold()
    return any(words == say("reading.target_shared", language) for language in _LANGUAGES)


def rule_in_points(rule: str, points: Fraction, language: Language) -> str | None:
    """Return a rule in either language as the reading of a row of *points* words it; None for other words."""
    if len(rule) > _MAX_RULE:
        return None
    for typed_in in _LANGUAGES:
        with suppress(NoSentenceError):
            return rule_text(read_rule(_one_sentence(rule), points, typed_in), language)
    return None


def _one_sentence(rule: str) -> str:
    return " ".join(rule.split()).strip(' .…“”"').replace(". ", "; ")


def standard_points(criterion: Body) -> Fraction:
    """Return the points of a written criterion, or 0 where they are no number; loading names that."""
    try:
        return number_of(criterion.get("points"))
    except NoSentenceError:
        return Fraction()


def find_shared_rules(
    criteria: Sequence[Body], readings: Sequence[TargetReading | None], language: Language
) -> list[SharedRule]:
    """Return each rule that several of the *criteria* have, and each that some of them wait for."""
    wordings = [str(criterion.get("wording") or "") for criterion in criteria]
    waiting: dict[str, list[int]] = {}
    spellings: dict[int, list[str]] = {}
    for position, reading in enumerate(readings):
        points = standard_points(criteria[position])
        if reading is None or not points:
            continue
        if refers_to_shared(reading.rule):
            waiting.setdefault(wordings[position], []).append(position)
            continue
        with suppress(NoSentenceError):
            settings = read_rule(reading.rule, points, reading.language)
            spellings[position] = _spellings(settings, points, wordings[position], language)

    in_all = Counter(text for texts in spellings.values() for text in texts)
    by_wording = Counter((wordings[row], text) for row in spellings for text in spellings[row])
    members: dict[str, list[int]] = {}
    for position, texts in spellings.items():
        # 1 point may also be 2 % of this row. The rows with the same words show which was meant.
        support = [(by_wording[wordings[position], text], in_all[text]) for text in texts]
        members.setdefault(texts[support.index(max(support))], []).append(position)
    stated = [SharedRule(text, rows) for text, rows in members.items() if len(rows) > 1]
    return [*stated, *(SharedRule("", rows) for rows in waiting.values())]


def _spellings(settings: Body, points: Fraction, wording: str, language: Language) -> list[str]:
    """Return a rule with its amounts in points and in per cent of them, first in the way of its *wording*."""
    texts = []
    for names in _SHARES:
        shares = {name: settings[name] * ALL / points for name in names if name in settings}
        texts.append(rule_text({**settings, **shares}, language, shares))
    if find(r"(?:cộng|thưởng)(?: thêm)? [\d.,]+ ?%", wording):
        texts.reverse()
    return list(dict.fromkeys(texts))
