"""Which targets have the same rule, and their readings in fragments, so that one can be replaced.

A criterion *waits* while its rule is only “theo quy tắc chung” (by the shared rule). Its *paragraph* is its `wording`,
the office's own text.

A covenant does not store that criteria share a rule: they do while their stated settings are equal.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Hashable, Iterator, Mapping, Sequence
from contextlib import suppress
from fractions import Fraction

from attrs import evolve, frozen

from covenant_rules._common.language import Language, say
from covenant_rules._engine.rules.percent_bonus import percents_in_points
from covenant_rules._load.rule_text.plans import below_choices_in
from covenant_rules._load.rule_text.reading import reading_of
from covenant_rules._load.rule_text.reading_forms import NoSentenceError, number_of
from covenant_rules._load.rule_text.stated_bonuses import stated_bonuses
from covenant_rules._load.rule_text.target_rule import read_rule, rule_text
from covenant_rules._load.rule_text.writer import Body

_LANGUAGES: tuple[Language, ...] = ("vi", "en")
MAX_RULE = 1_000  # this bounds the time of the patterns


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
    """A rule that some criteria have, or wait for.

    Attributes:
        text: its words, which are empty until somebody states it.
        members: the positions of its criteria.
        paragraph: the office's words that most of them have.
        is_exception: whether they depart from another rule, which is then "the shared rule" to them.
    """

    text: str
    members: Sequence[int]
    paragraph: str
    is_exception: bool = False


def split_reading(text: str) -> TargetReading | None:
    """Return the fragments of a reading that begins with the sentence of a target; it may have blanks.

    >>> split_reading("Hỏi “Rừng (ha)”, càng cao/thấp càng tốt: theo quy tắc chung.").traits
    'càng cao/thấp càng tốt'
    """
    for language in _LANGUAGES:
        opening = say("reading.target_rule", language, miss="").partition(",")[0]
        # The rule runs from its fixed opening to the full stop.
        rule = rf"(?:{opening}|{say('reading.target_shared', language)})(?:[^.\n]|\.\d)*"
        # The verb, the quoted name, and perhaps a unit in brackets after it.
        question = r'[^“"\n]{1,20}(?:“[^”]*”|"[^"]*")(?: \([^()]*\))?'
        # The four groups are the question, its direction and sum, the rule, and any further sentences.
        pattern = rf"({question})[ ,:]++([^“\n]{{1,200}}?)[ ,:]++({rule})(.*)"
        if match := re.fullmatch(pattern, text, re.IGNORECASE | re.DOTALL):
            return TargetReading(match[1], match[2], match[3], match[4], language)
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


def fixed_rule(rule: str, language: Language, points: Fraction | None = None) -> str | None:
    """Return a rule in either language as a reading words it; None for other words.

    With *points*, its per cents of them are worked out.
    """
    if len(rule) > MAX_RULE:
        return None
    for typed_in in _LANGUAGES:
        with suppress(NoSentenceError):
            settings = read_rule(_one_sentence(rule), typed_in)
            if points is not None:
                settings |= percents_in_points(settings, points)
            return rule_text(settings, language)
    return None


def _one_sentence(rule: str) -> str:
    """Return a typed rule as one sentence, without quotation marks around it; its bonus may have been a second one."""
    return " ".join(rule.split()).strip(' .…“”"').replace(". ", "; ")


def standard_points(criterion: Body) -> Fraction:
    """Return the points of a written criterion, or 0 where they are no number; loading names that."""
    try:
        return number_of(criterion.get("points"))
    except NoSentenceError:
        return Fraction()


def find_shared_rules(
    criteria: Sequence[Body],
    readings: Sequence[TargetReading | None],
    headings: Sequence[Hashable],
    language: Language,
) -> list[SharedRule]:
    """Group the *criteria* that score their targets alike, so that an office can edit each such rule in one place.

    *readings* has the target's sentence of each criterion, if any, and *headings* the heading or content above it.
    Criteria that only say “by the shared rule” still wait for one. They are grouped by the office's own wording, and
    come last, as rules with an empty text.
    """
    wordings = [str(criterion.get("wording") or "") for criterion in criteria]
    waiting_by_paragraph: dict[str, list[int]] = {}
    targets = {}  # by position: each criterion with the settings that its reading states
    for position, reading in enumerate(readings):
        if reading is None or not standard_points(criteria[position]):
            continue
        if refers_to_shared(reading.rule):
            waiting_by_paragraph.setdefault(wordings[position], []).append(position)
            continue
        with suppress(NoSentenceError):  # a rule in other words than the fixed ones joins no group
            settings = read_rule(reading.rule, reading.language)
            targets[position] = {**criteria[position], "with": settings}

    members_by_text = _positions_by_rule_text(targets, language)
    rules = [
        SharedRule(text, members, _commonest([wordings[member] for member in members]))
        for text, members in members_by_text.items()
    ]
    unstated = [
        SharedRule("", members, paragraph) for paragraph, members in waiting_by_paragraph.items()
    ]
    return [*_with_exceptions(rules, headings, language), *unstated]


def _positions_by_rule_text(
    targets: Mapping[int, Body], language: Language
) -> dict[str, list[int]]:
    """Word the rule of each criterion in *targets*, and return the positions of those that have each wording.

    Bonuses of 1 point in 50 and 0.6 in 30 are one rule, if both were stated as 2 %.
    """
    positions_by_text: dict[str, list[int]] = {}
    for position, amounts in zip(targets, stated_bonuses(targets.values()), strict=True):
        text = rule_text(targets[position]["with"] | amounts, language)
        positions_by_text.setdefault(text, []).append(position)
    return positions_by_text


def _commonest(wordings: Sequence[str]) -> str:
    """Return the most frequent wording that is not empty; of equally frequent ones, the shortest."""
    counts = Counter(filter(None, wordings))
    return max(counts, key=lambda wording: (counts[wording], -len(wording)), default="")


def _with_exceptions(
    rules: Sequence[SharedRule], headings: Sequence[Hashable], language: Language
) -> Iterator[SharedRule]:
    """Yield the rules that are shown as shared, each marked if it is an exception to another.

    Say ten criteria have the same paragraph of the office's words, and two of them were given another rule. That of
    the eight is then the usual rule, and that of the two an exception. A rule is an exception too if a commoner one is
    used under all its headings.
    """

    def headings_of(rule: SharedRule) -> set[Hashable]:
        return {headings[member] for member in rule.members}

    usual = _usual_rules(rules, language)
    paragraphs_with_exceptions = {rule.paragraph for rule in rules if rule not in usual}
    for rule in rules:
        commoner = [other for other in usual if len(other.members) > len(rule.members)]
        is_outnumbered = any(headings_of(rule) <= headings_of(other) for other in commoner)
        is_exception = rule not in usual or is_outnumbered
        # The rule of a single criterion is shown only where others are exceptions to it.
        has_exceptions = rule.paragraph in paragraphs_with_exceptions and not is_exception
        if len(rule.members) > 1 or has_exceptions:
            yield evolve(rule, is_exception=is_exception)


def _usual_rules(rules: Sequence[SharedRule], language: Language) -> list[SharedRule]:
    """Return the one rule that stands for each paragraph of the office's words, and the rules without a paragraph.

    A paragraph belongs to a rule that scores a missed target as it says, and among those to the commonest.
    """

    def fits_words(rule: SharedRule) -> bool:
        return read_rule(rule.text, language)["below"] in below_choices_in(rule.paragraph)

    best_first = sorted(rules, key=lambda rule: (not fits_words(rule), -len(rule.members)))
    owners: dict[str, SharedRule] = {}
    for rule in best_first:
        owners.setdefault(rule.paragraph, rule)
    return [rule for rule in rules if not rule.paragraph or owners[rule.paragraph] is rule]
