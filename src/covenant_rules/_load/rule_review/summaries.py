"""Sort the rules that wait for a confirmation by what they do, so that one which was read backwards stands out.

“Mỗi lần bị nhắc nhở mất 1 điểm” (each reminder loses 1 point) is easily overlooked among forty rows. Among rows that
all give points for something good, it is not.
"""

from __future__ import annotations

from fractions import Fraction
from typing import Literal

from attrs import frozen

from covenant_rules._common.language import Language, say
from covenant_rules._engine.compiled.covenant import Covenant, Criterion
from covenant_rules._engine.formula.quantity import Unit
from covenant_rules._load.rule_review.alone import Question, Scorer, scorer_of
from covenant_rules._load.rule_review.edges import capped_answers, ends_of
from covenant_rules._load.rule_review.examples import answer_texts, counts_cases, every_step
from covenant_rules._load.rule_review.states import State, Verdict
from covenant_rules._load.rule_text.open_rules import from_words

type Group = Literal["giving", "taking", "scaled"]

GROUPS: tuple[Group, ...] = ("giving", "taking", "scaled")
_FIRST_CASES = (Fraction(0), Fraction(1), Fraction(2))


@frozen
class RuleSummary:
    """What a rule with one question does, briefly enough for one line.

    Attributes:
        group: `giving` if cases or a yes earn points, `taking` if they cost points, and `scaled` for levels, bands
            and proportions.
        heading: what to check in all rules of that group.
        effect: a sentence that says which way the points go.
        examples: answers with their points.
    """

    group: Group
    heading: str
    effect: str
    examples: tuple[str, ...]


def summary_of(
    criterion: Criterion, verdict: Verdict, covenant: Covenant, language: Language
) -> RuleSummary | None:
    """Return the summary of an open rule; None if it is not open, or has more to it than one line can show.

    That is a doubt, a difference from its words, an exemption, or several questions.
    """
    is_only_read = verdict.doubt == from_words() and verdict.difference is None
    if verdict.state is not State.OPEN or not is_only_read or criterion.not_applicable:
        return None
    scorer = scorer_of(criterion, covenant)
    if scorer is None or len(scorer.questions) != 1:
        return None
    (question,) = scorer.questions
    if question.formula is not None:  # it is computed from several figures
        return None

    low, high = ends_of(question.quantity)
    rises = scorer.result((high,)) > scorer.result((low,))
    group: Group = "giving" if rises else "taking"
    if counts_cases(question):
        effect = "more_earns" if rises else _kind_of_penalty(question)
        examples = _case_examples(scorer, language)
    elif question.quantity.unit is Unit.YES_NO:
        effect = "yes_earns" if rises else "yes_costs"
        examples = answer_texts(scorer, [low, high], language)
    else:
        group = "scaled"
        if question.is_choice:
            effect = "level"
        elif rises:
            effect = "higher_earns"
        else:
            effect = "lower_earns"
        examples = answer_texts(scorer, every_step(scorer), language)
    return RuleSummary(
        group,
        heading=say(f"rule_review.group_{group}", language),
        effect=say(f"rule_review.effect_{effect}", language, question.title),
        examples=tuple(examples),
    )


def _kind_of_penalty(question: Question) -> str:
    is_once = all(line.rule.id in ("core.if_any", "core.none_allowed") for line in question.lines)
    return "costs_once" if is_once else "each_costs"


def _case_examples(scorer: Scorer, language: Language) -> list[str]:
    """Return the points at 0, 1 and 2 cases, and at the later count from which they change no more."""
    examples = answer_texts(scorer, _FIRST_CASES, language)
    for count in capped_answers(scorer, 0, (Fraction(0),)):
        if count > _FIRST_CASES[-1]:
            examples += answer_texts(scorer, [count], language, or_more=True)
    return examples
