"""Compare the rule that a criterion's words give with the rule that is applied, by the points that both give.

The words are compiled into a second criterion, the *worded* one. Each of the two has *questions*, the figures that it
depends on. They are paired, and both rules are scored for the same answers, while all other answers are *flawless*:
those that earn the standard points. A question *is entered* if its answer is the points themselves.
A target's *terms* are what the words say of meeting it, of a miss (`below`) and of a bonus.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping
from fractions import Fraction
from typing import Any, NamedTuple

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
    capped_answers,
    flawless_answers,
    reportable,
    telling_answers,
    with_answer,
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
    compiled = _compile_words(criterion, covenant)
    if compiled is None:
        return None
    worded_covenant, is_assumed = compiled
    (worded_criterion,) = worded_covenant.criteria
    worded = scorer_of(worded_criterion, worded_covenant)
    applied = scorer_of(criterion, evolve(covenant, rounding=worded_covenant.rounding))
    if worded is None or applied is None:
        return None
    try:
        difference = _difference(_Side.of(worded), _Side.of(applied))
    except _IncomparableError:
        return None
    # Words without `mỗi` (each) do not say whether points are taken once.
    is_once = any(line.rule.id == "core.if_any" for line in worded_criterion.lines)
    is_certain = not (is_assumed or is_once)
    return Comparison(difference, is_certain, is_complete=_kinds(worded) == _kinds(applied))


def _compile_words(criterion: Criterion, covenant: Covenant) -> tuple[Covenant, bool] | None:
    """Return a covenant of the one criterion that the wording gives, and whether that rests on an assumption.

    It is None where the words cannot be read, or their rule would only be a guess.
    """
    wording = criterion.wording or ""
    if say("drafting.amended", "vi", "") in wording:  # `Sửa đổi: …` (amended)
        return None  # such words state one rule, and then overrule a part of it
    body: dict[str, Any] = {"id": "1", "title": criterion.title.vi, "points": criterion.points}
    values: dict[str, Any] = {"contents": [body]}  # of a covenant, which gets the new measures
    terms = _terms_of(criterion)
    target = _target_of(criterion)
    try:
        if terms is not None and target is not None:  # both the words and the rule have a target
            if not has_bonus(criterion) and has_row_of_bonuses(covenant):
                terms = evolve(terms, bonus=None)  # that row may pay the bonus
            _write_terms(values, body, terms, target)
            is_assumed = True
        else:
            warnings = replace_rule(values, body, wording)
            is_assumed = any(warning.code == RULE_ASSUMES for warning in warnings)
            if is_assumed and is_only_guessed(body, wording):
                return None
    except SpecError:
        return None
    if is_assumed:
        _adopt_counting_of_steps(body, criterion)
    worded = compile_alone(body, values["measures"])
    return None if worded is None else (worded, is_assumed)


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
    covenant: dict[str, Any], body: dict[str, Any], terms: TargetTerms, target: Target
) -> None:
    """Write *terms* as the rule of the criterion *body*, by way of the fixed sentence for a target.

    What an office's words leave open is taken from the applied *target*: its unit, direction and number, and a miss.
    """
    line = target.line
    below_by_rule = {"core.target_met": "nothing", "core.target_ratio": "ratio"}
    defaults = {"below": below_by_rule.get(line.rule.id, "proportion")}
    unit = {Unit.PERCENT: "%", Unit.MONEY: "đồng"}.get(target.quantity.unit, "số")  # `số`: number
    better = "higher" if target.direction > 0 else "lower"
    question = f"{quotable_title(terms.title)} ({unit})"
    replace_rule(covenant, body, reading_of_terms(terms, question, [better], defaults))
    if target.setting in line.settings:  # a fixed target, and not one that each unit registers
        body["with"]["target"] = line.settings[target.setting]


def _kinds(scorer: Scorer) -> Counter[tuple[bool, bool, frozenset[Node]]]:
    """Count the questions by what their points do not show.

    That is whether each is a choice, whether it is a per cent, and the constants in its formula if it is computed.
    """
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
    def compared_questions(self) -> dict[int, Question]:
        """The questions by position, without standard points that a person enters: words need not name those."""
        return {
            position: question
            for position, question in enumerate(self.scorer.questions)
            if not (question.is_entered and question.lines[0].effect is Effect.AWARD)
        }

    def result(self, answers: Mapping[int, Fraction]) -> Result:
        """Return the result of a unit that is flawless but for *answers*."""
        all_answers = self.flawless
        for position, answer in answers.items():
            all_answers = with_answer(all_answers, position, answer)
        result = self.scorer.result(all_answers)
        if self.scorer.criterion.points and result.points < 0:
            return evolve(result, points=Fraction(0))  # few words say whether there is a floor
        return result

    def answers(self, position: int) -> list[Fraction]:
        """Return the answers to try for one question: those around its thresholds, and at its caps."""
        return [
            *telling_answers(self.scorer, self.scorer.questions[position]),
            *capped_answers(self.scorer, position, self.flawless),
        ]


class _SameAnswer(NamedTuple):
    """One answer, as each of the two rules takes it; they may number their levels differently."""

    worded: Fraction
    applied: Fraction


@frozen
class _Pair:
    """The positions of a question of the words and of one of the applied rule, with answers that both score alike."""

    worded: int
    applied: int
    answers: tuple[_SameAnswer, ...]


def _difference(worded: _Side, applied: _Side) -> Text | None:
    """Return the first difference in words, or None.

    It may lie in an exemption, in the number of questions, in the points for one answer, or in those for all together.
    """
    questions = applied.scorer.questions
    if (
        questions
        and all(question.is_entered for question in questions)
        and worded.compared_questions
    ):
        raise _IncomparableError  # a person applies the words
    exemption = worded.scorer.criterion.not_applicable
    if exemption not in (None, applied.scorer.criterion.not_applicable):
        return word("rule_review.exemption_differs")
    worded_count, applied_count = len(worded.compared_questions), len(applied.compared_questions)
    if worded_count != applied_count:
        lines = applied.scorer.criterion.lines
        if any(len(line.sources) > 1 or not line.rule.id.startswith("core.") for line in lines):
            raise _IncomparableError  # such a rule may compute the words' figure from several
        return word("rule_review.questions_differ").filled(worded_count, applied_count)
    pairs = _pair_questions(worded, applied)
    if isinstance(pairs, Text):  # some answer is scored differently
        return pairs
    return _difference_at_extremes(worded, applied, pairs)


def _difference_at_extremes(worded: _Side, applied: _Side, pairs: list[_Pair]) -> Text | None:
    """Return how the rules differ when all answers are bad, or all are good. Only there does a shared cap show."""
    for choose, key in ((min, "at_worst"), (max, "at_best")):
        worded_answers = {}
        applied_answers = {}
        for pair in pairs:
            rated = [(worded.result({pair.worded: same.worded}), same) for same in pair.answers]
            _, extreme = choose(rated)
            worded_answers[pair.worded] = extreme.worded
            applied_answers[pair.applied] = extreme.applied
        by_words, by_rule = worded.result(worded_answers), applied.result(applied_answers)
        if by_words != by_rule:
            return _points_differ_text(word(f"rule_review.{key}"), by_words, by_rule)
    return None


def _pair_questions(worded: _Side, applied: _Side) -> list[_Pair] | Text:
    """Pair each question with the one of the most similar title that scores alike; or return a difference in words."""
    pairs = []
    unpaired = applied.compared_questions
    for position, question in worded.compared_questions.items():
        likeness = {other: _likeness(question, unpaired[other]) for other in unpaired}
        nearest = [other for other in unpaired if likeness[other] == max(likeness.values())]
        attempts = [_try_pair(worded, position, applied, other) for other in nearest]
        pair = next((attempt for attempt in attempts if isinstance(attempt, _Pair)), attempts[0])
        if isinstance(pair, Text):  # none of the nearest scores alike
            return pair
        pairs.append(pair)
        del unpaired[pair.applied]
    return pairs


def _likeness(first: Question, second: Question) -> Fraction:
    """Return the share of words that two titles have in common: 1/3 for “late reports” and “late files”."""
    first_words, second_words = (
        set(re.findall(r"[^\W\d]+", question.title.vi.casefold())) for question in (first, second)
    )
    return Fraction(len(first_words & second_words), len(first_words | second_words) or 1)


def _try_pair(
    worded: _Side, worded_position: int, applied: _Side, applied_position: int
) -> _Pair | Text:
    """Return two questions as a pair if each answer earns the same in both; else the difference in words."""
    worded_question = worded.scorer.questions[worded_position]
    applied_question = applied.scorer.questions[applied_position]
    figures = [*worded.answers(worded_position), *applied.answers(applied_position)]
    answers = _same_answers(worded_question, applied_question, figures)
    if answers is None:
        return _try_pair_by_results(worded, worded_position, applied, applied_position)
    for answer in answers:
        by_words = worded.result({worded_position: answer.worded})
        by_rule = applied.result({applied_position: answer.applied})
        if by_words != by_rule:
            case = _answer_text(applied_question, answer.applied)
            return _points_differ_text(case, by_words, by_rule)
    return _Pair(worded_position, applied_position, tuple(answers))


def _same_answers(
    worded: Question, applied: Question, figures: list[Fraction]
) -> list[_SameAnswer] | None:
    """Return answers that mean the same to both questions, or None where only their results can be compared.

    They are yes and no, the levels by their names, or those of *figures* that both questions accept.
    """
    units = {worded.quantity.unit, applied.quantity.unit}
    if units == {Unit.YES_NO} and worded.title.vi == applied.title.vi:
        return [_SameAnswer(answer, answer) for answer in (Fraction(0), Fraction(1))]
    if worded.is_choice or applied.is_choice or worded.is_entered or applied.is_entered:
        worded_levels = list(map(name_key, worded.quantity.names))
        applied_levels = list(map(name_key, applied.quantity.names))
        if not worded_levels or sorted(worded_levels) != sorted(applied_levels):
            return None
        return [
            _SameAnswer(Fraction(level), Fraction(applied_levels.index(name)))
            for level, name in enumerate(worded_levels)
        ]
    if len(units) > 1 and units & {Unit.PERCENT, Unit.DATE}:  # only one of them is a rate or a date
        # A count of cases is no rate, but it may stand for the steps of one.
        has_steps = any(
            "each" in line.settings
            for line in (*worded.lines, *applied.lines)
            if "count" not in line.sources
        )
        if units == {Unit.COUNT, Unit.PERCENT} and not has_steps:
            return None
        raise _IncomparableError
    common = reportable(reportable(figures, worded.quantity), applied.quantity)
    if not common:
        raise _IncomparableError
    return [_SameAnswer(figure, figure) for figure in common]


def _try_pair_by_results(
    worded: _Side, worded_position: int, applied: _Side, applied_position: int
) -> _Pair | Text:
    """Return two unlike questions as a pair if they can give the same results; else one that only one side gives."""
    # An answer for each result.
    by_words = {
        worded.result({worded_position: answer}): answer
        for answer in worded.answers(worded_position)
    }
    by_rule = {
        applied.result({applied_position: answer}): answer
        for answer in applied.answers(applied_position)
    }
    # The grammar adds a level for a unit that is in none; the words do not state it, so the rule need not have it.
    levels = worded.scorer.questions[worded_position].quantity.names
    added_level = say("drafting.none_of_them", "vi")
    by_words = {
        result: answer
        for result, answer in by_words.items()
        if result in by_rule or not (levels and levels[int(answer)] == added_level)
    }
    if by_words.keys() == by_rule.keys():
        answers = (_SameAnswer(by_words[result], by_rule[result]) for result in by_words)
        return _Pair(worded_position, applied_position, tuple(answers))
    if only_by_rule := by_rule.keys() - by_words.keys():
        result = max(only_by_rule)
        case = _answer_text(applied.scorer.questions[applied_position], by_rule[result])
        return word("rule_review.not_in_words").filled(case, result_text(result))
    only_by_words = by_words.keys() - by_rule.keys()
    return word("rule_review.not_applied").filled(result_text(max(only_by_words)))


def _answer_text(question: Question, answer: Fraction) -> Text:
    figure = Text.each(lambda language: format_figure(answer, question.quantity, language))
    return word("rule_review.for_answer").filled(question.title, figure)


def _points_differ_text(case: Text, worded: Result, applied: Result) -> Text:
    return word("rule_review.points_differ").filled(case, result_text(worded), result_text(applied))
