"""The comparison of the rule that a criterion's words give with the rule that is applied, by their points."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping
from fractions import Fraction
from typing import Any

from attrs import evolve, frozen

from covenant_rules.compiled.covenant import Covenant, Criterion, Effect
from covenant_rules.compiled.printed_numbers import format_figure
from covenant_rules.compiled.targets import Target, targets_of
from covenant_rules.formula.quantity import Unit
from covenant_rules.formula.tree import Constant, Node, arrange
from covenant_rules.office.rule_review.alone import (
    Answers,
    Question,
    Result,
    Scorer,
    compile_alone,
    scorer_of,
)
from covenant_rules.office.rule_review.edges import (
    allowed,
    capped_answers,
    changed,
    flawless_answers,
    telling_answers,
)
from covenant_rules.office.rule_review.examples import result_text
from covenant_rules.office.rule_review.figures import has_bonus, has_row_of_bonuses
from covenant_rules.office.rule_text.parser import parse_rule_text
from covenant_rules.office.rule_text.reading import single_lines
from covenant_rules.office.rule_text.reading_forms import quotable_title
from covenant_rules.office.rule_text.target_sentence import reading_of_terms
from covenant_rules.office.rule_text.target_terms import TargetTerms, read_terms
from covenant_rules.office.rule_text.typed import (
    MAX_TEXT,
    RULE_ASSUMES,
    is_only_guessed,
    replace_rule,
)
from covenant_rules.text.diagnostics import SpecError
from covenant_rules.text.language import Text, say, word
from covenant_rules.text.names import name_key


@frozen
class Comparison:
    """The outcome of a comparison.

    Attributes:
        difference: an answer for which the two rules differ, in words; None where they agree.
        is_certain: whether the difference rests on no assumption about the words.
        is_complete: whether both ask for the same kinds of answers. A choice says nothing of a threshold.
    """

    difference: Text | None
    is_certain: bool
    is_complete: bool


class _IncomparableError(Exception):
    """The two rules ask for different kinds of figures, so that their points say nothing."""


def compare_with_words(criterion: Criterion, covenant: Covenant) -> Comparison | None:
    """Return how the wording of *criterion* compares with its lines; None where that cannot be computed."""
    wording = criterion.wording or ""
    if say("drafting.amended", "vi", "") in wording:
        return None  # such words state one rule, and then overrule a part of it
    body: dict[str, Any] = {"id": "1", "title": criterion.title.vi, "points": criterion.points}
    around: dict[str, Any] = {"contents": [body]}
    terms = _terms_of(criterion)
    target = _target_of(criterion)
    try:
        if terms is not None and target is not None:
            if not has_bonus(criterion) and has_row_of_bonuses(covenant):
                terms = evolve(terms, bonus=None)
            _write_terms(around, body, terms, target)
            is_assumed = True
        else:
            warnings = replace_rule(around, body, wording)
            is_assumed = any(warning.code == RULE_ASSUMES for warning in warnings)
            if is_assumed and is_only_guessed(body, wording):
                return None
    except SpecError:
        return None
    if is_assumed:
        _adopt_counting_of_steps(body, criterion)
    worded_covenant = compile_alone(body, around["measures"])
    if worded_covenant is None:
        return None
    (worded_criterion,) = worded_covenant.criteria
    worded = scorer_of(worded_criterion, worded_covenant)
    applied = scorer_of(criterion, evolve(covenant, rounding=worded_covenant.rounding))
    if worded is None or applied is None:
        return None
    try:
        difference = _difference(_Side.of(worded), _Side.of(applied))
    except _IncomparableError:
        return None
    # Words without `mỗi` do not say whether points are taken once.
    is_once = any(line.rule.id == "core.if_any" for line in worded_criterion.lines)
    is_certain = not (is_assumed or is_once)
    return Comparison(difference, is_certain, _kinds(worded) == _kinds(applied))


def _terms_of(criterion: Criterion) -> TargetTerms | None:
    wording = criterion.wording or ""
    if not criterion.points or len(wording) > MAX_TEXT:
        return None
    return read_terms(
        criterion.title.vi, parse_rule_text(wording, criterion.points), criterion.points
    )


def _target_of(criterion: Criterion) -> Target | None:
    """Return the target on which the standard points depend, if it is a floor or a ceiling."""
    awards = (line for line in criterion.lines if line.effect is Effect.AWARD)
    targets = (target for line in awards for target in targets_of(line))
    return next((target for target in targets if target.direction), None)


def _write_terms(
    around: dict[str, Any], body: dict[str, Any], terms: TargetTerms, target: Target
) -> None:
    """Write *terms* into *body*. What an office's words leave open is taken from the applied *target*."""
    line = target.line
    misses = {"core.target_met": "nothing", "core.target_ratio": "ratio"}
    unsaid = {"below": misses.get(line.rule.id, "proportion")}
    unit = {Unit.PERCENT: "%", Unit.MONEY: "đồng"}.get(target.quantity.unit, "số")
    better = "higher" if target.direction > 0 else "lower"
    name = f"{quotable_title(terms.title)} ({unit})"
    replace_rule(around, body, reading_of_terms(terms, name, [better], unsaid))
    if target.setting in line.settings:
        body["with"]["target"] = line.settings[target.setting]


def _kinds(scorer: Scorer) -> Counter[tuple[bool, bool, frozenset[Node]]]:
    """Count the questions by what their points do not show: their kind, and the weights of a computed figure."""
    kinds: Counter[tuple[bool, bool, frozenset[Node]]] = Counter()
    for question in scorer.questions:
        nodes = arrange([question.formula]) if question.formula is not None else ()
        weights = frozenset(node for node in nodes if isinstance(node, Constant))
        kinds[question.is_choice, question.quantity.unit is Unit.PERCENT, weights] += 1
    return kinds


def _adopt_counting_of_steps(body: dict[str, Any], criterion: Criterion) -> None:
    """Count parts of a step where the applied rule does: an office's words do not decide that.

    Nor do they decide whether the excess over the target of a rate is counted in percentage points.
    """
    if any(line.bound.get("steps_of") == "part" for line in criterion.lines):
        for line in (body, *single_lines(body)):
            if "steps_of" in line.get("with", ()):
                line["with"]["steps_of"] = "part"
    is_relative = any(line.rule.id == "core.exceed_relative" for line in criterion.lines)
    if is_relative and "each" in body.get("with", ()):
        body["with"]["counted"] = "relative"


@frozen
class _Side:
    """One of the two rules, with the answers of a flawless unit."""

    scorer: Scorer
    flawless: Answers

    @classmethod
    def of(cls, scorer: Scorer) -> _Side:
        return cls(scorer, flawless_answers(scorer))

    @property
    def asked(self) -> dict[int, Question]:
        """The questions by position, without standard points that a person enters: words need not name those."""
        return {
            position: question
            for position, question in enumerate(self.scorer.questions)
            if not (question.is_entered and question.lines[0].effect is Effect.AWARD)
        }

    def result(self, answers: Mapping[int, Fraction]) -> Result:
        """Return the result of a unit that is flawless but for *answers*."""
        given = self.flawless
        for position, answer in answers.items():
            given = changed(given, position, answer)
        result = self.scorer.result(given)
        if self.scorer.criterion.points and result.points < 0:
            return evolve(result, points=Fraction(0))  # few words say whether there is a floor
        return result

    def answers(self, position: int) -> list[Fraction]:
        return [
            *telling_answers(self.scorer, self.scorer.questions[position]),
            *capped_answers(self.scorer, position, self.flawless),
        ]


@frozen
class _Pair:
    """A question of the words and one of the applied rule, with answers that mean the same to both."""

    worded: int
    applied: int
    answers: tuple[tuple[Fraction, Fraction], ...]


def _difference(worded: _Side, applied: _Side) -> Text | None:
    questions = applied.scorer.questions
    if questions and all(question.is_entered for question in questions) and worded.asked:
        raise _IncomparableError  # a person applies the words
    exemption = worded.scorer.criterion.not_applicable
    if exemption not in (None, applied.scorer.criterion.not_applicable):
        return word("rule_review.exemption_differs")
    if len(worded.asked) != len(applied.asked):
        lines = applied.scorer.criterion.lines
        if any(len(line.sources) > 1 or not line.rule.id.startswith("core.") for line in lines):
            raise _IncomparableError  # such a rule may compute the words' figure from several
        return word("rule_review.questions_differ").filled(len(worded.asked), len(applied.asked))
    pairs = _pairs(worded, applied)
    if isinstance(pairs, Text):
        return pairs
    # Shared caps show only when all answers are bad, or all are good.
    for choose, key in ((min, "at_worst"), (max, "at_best")):
        by_words = {}
        by_rule = {}
        for pair in pairs:
            rated = [(worded.result({pair.worded: both[0]}), both) for both in pair.answers]
            _, (by_words[pair.worded], by_rule[pair.applied]) = choose(rated)
        results = (worded.result(by_words), applied.result(by_rule))
        if results[0] != results[1]:
            return _told(word(f"rule_review.{key}"), *results)
    return None


def _pairs(worded: _Side, applied: _Side) -> list[_Pair] | Text:
    """Pair each question with the one of the most similar title that scores alike; or return a difference."""
    pairs = []
    unpaired = applied.asked
    for position, question in worded.asked.items():
        likeness = {other: _likeness(question, unpaired[other]) for other in unpaired}
        nearest = [other for other in unpaired if likeness[other] == max(likeness.values())]
        attempts = [_paired(worded, position, applied, other) for other in nearest]
        pair = next((attempt for attempt in attempts if isinstance(attempt, _Pair)), attempts[0])
        if isinstance(pair, Text):
            return pair
        pairs.append(pair)
        del unpaired[pair.applied]
    return pairs


def _likeness(first: Question, second: Question) -> Fraction:
    ours, theirs = (
        set(re.findall(r"[^\W\d]+", one.title.vi.casefold())) for one in (first, second)
    )
    return Fraction(len(ours & theirs), len(ours | theirs) or 1)


def _paired(worded: _Side, position: int, applied: _Side, other: int) -> _Pair | Text:
    ours = worded.scorer.questions[position]
    theirs = applied.scorer.questions[other]
    answers = _same_answers(ours, theirs, [*worded.answers(position), *applied.answers(other)])
    if answers is None:
        return _paired_by_results(worded, position, applied, other)
    for our_answer, their_answer in answers:
        results = (worded.result({position: our_answer}), applied.result({other: their_answer}))
        if results[0] != results[1]:
            return _told(_answer_text(theirs, their_answer), *results)
    return _Pair(position, other, tuple(answers))


def _same_answers(
    ours: Question, theirs: Question, figures: list[Fraction]
) -> list[tuple[Fraction, Fraction]] | None:
    """Return answers that mean the same to both questions, or None where only their results can be compared."""
    units = {ours.quantity.unit, theirs.quantity.unit}
    if units == {Unit.YES_NO} and ours.title.vi == theirs.title.vi:
        return [(answer, answer) for answer in (Fraction(0), Fraction(1))]
    if ours.is_choice or theirs.is_choice or ours.is_entered or theirs.is_entered:
        our_names, their_names = ([*map(name_key, one.quantity.names)] for one in (ours, theirs))
        if not our_names or sorted(our_names) != sorted(their_names):
            return None
        return [
            (Fraction(level), Fraction(their_names.index(name)))
            for level, name in enumerate(our_names)
        ]
    if len(units) > 1 and units & {Unit.PERCENT, Unit.DATE}:
        # A count of cases is no rate, but it may stand for the steps of one.
        has_steps = any(
            "each" in line.settings
            for line in (*ours.lines, *theirs.lines)
            if "count" not in line.sources
        )
        if units == {Unit.COUNT, Unit.PERCENT} and not has_steps:
            return None
        raise _IncomparableError
    shared = allowed(allowed(figures, ours.quantity), theirs.quantity)
    if not shared:
        raise _IncomparableError
    return [(figure, figure) for figure in shared]


def _paired_by_results(worded: _Side, position: int, applied: _Side, other: int) -> _Pair | Text:
    ours = {worded.result({position: answer}): answer for answer in worded.answers(position)}
    theirs = {applied.result({other: answer}): answer for answer in applied.answers(other)}
    # The grammar adds a level for a unit that is in none; the words do not state it.
    names = worded.scorer.questions[position].quantity.names
    added = say("drafting.none_of_them", "vi")
    ours = {
        result: answer
        for result, answer in ours.items()
        if result in theirs or not (names and names[int(answer)] == added)
    }
    if ours.keys() == theirs.keys():
        return _Pair(position, other, tuple((ours[result], theirs[result]) for result in ours))
    if unworded := theirs.keys() - ours.keys():
        result = max(unworded)
        answer = _answer_text(applied.scorer.questions[other], theirs[result])
        return word("rule_review.not_in_words").filled(answer, result_text(result))
    return word("rule_review.not_applied").filled(result_text(max(ours.keys() - theirs.keys())))


def _answer_text(question: Question, answer: Fraction) -> Text:
    figure = Text.each(lambda language: format_figure(answer, question.quantity, language))
    return word("rule_review.for_answer").filled(question.title, figure)


def _told(case: Text, worded: Result, applied: Result) -> Text:
    return word("rule_review.points_differ").filled(case, result_text(worded), result_text(applied))
