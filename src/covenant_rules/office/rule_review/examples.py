"""Two to four examples of a rule, computed by the engine at the answers where its points change."""

from __future__ import annotations

from collections.abc import Sequence
from fractions import Fraction
from textwrap import shorten

from attrs import frozen

from covenant_rules.compiled.printed_numbers import format_figure, format_points
from covenant_rules.formula.quantity import Unit
from covenant_rules.formula.tree import Apply, Op, Symbol, arrange, evaluate, symbols
from covenant_rules.office.rule_review.alone import Answers, Question, Result, Scorer
from covenant_rules.office.rule_review.edges import (
    capped_answers,
    changed,
    ends_of,
    flawless_answers,
    telling_answers,
    thresholds_of,
)
from covenant_rules.text.language import Language, Text, say, word

MAX_EXAMPLES = 4
MAX_ANSWER = 28  # letters of the name of a level; the reading beside it has it whole
_COUNT_CASES = ("core.per_case", "core.if_any", "core.declining", "core.none_allowed")


@frozen
class Example:
    """Answers and their result. *label* names the case; a question alone has its *position*."""

    answers: Answers
    result: Result
    label: str
    position: int = 0


def examples_of(scorer: Scorer) -> list[Example]:
    """Return the examples of a criterion."""
    flawless = flawless_answers(scorer)
    if len(flawless) == 1:
        return _of_one_question(scorer, flawless)
    first = Example(flawless, scorer.result(flawless), "flawless")
    if not flawless:
        return [first]
    singles = []
    worst = flawless
    for position in range(len(flawless)):
        variants = _variants(scorer, position, flawless)
        singles += [one for one in variants if one.result != first.result][:1]
        worst = changed(worst, position, min(variants, key=_result).answers[position])
    last = Example(worst, scorer.result(worst), "worst")
    if last.result in (first.result, *map(_result, singles)) or not _is_worst(scorer, last):
        return [first, *singles[: MAX_EXAMPLES - 1]]
    # A bonus is the one thing that neither the first nor the last example shows.
    bonuses = [one for one in singles if one.result > first.result]
    chosen = list(dict.fromkeys([*bonuses[:1], *singles]))[: MAX_EXAMPLES - 2]
    return [first, *sorted(chosen, key=lambda one: one.position), last]


def _is_worst(scorer: Scorer, example: Example) -> bool:
    """Say whether no answer makes it worse; without a cap, each further case does."""
    return all(
        scorer.result(changed(example.answers, position, end)) >= example.result
        for position, question in enumerate(scorer.questions)
        for end in ends_of(question.quantity)
    )


def _result(example: Example) -> Result:
    return example.result


def _variants(scorer: Scorer, position: int, start: Answers) -> list[Example]:
    """Return the examples in which one answer is changed, the most telling first."""
    answers = telling_answers(scorer, scorer.questions[position])
    answers[2:2] = capped_answers(scorer, position, start)
    cases = (changed(start, position, answer) for answer in dict.fromkeys(answers))
    return [Example(case, scorer.result(case), "alone", position) for case in cases]


def _of_one_question(scorer: Scorer, flawless: Answers) -> list[Example]:
    variants = _variants(scorer, 0, flawless)
    (question,) = scorer.questions
    distinct: dict[Result, Example] = {}
    for example in variants:
        distinct.setdefault(example.result, example)
    chosen = list(distinct.values())
    if len(chosen) > MAX_EXAMPLES:
        ends = [max(chosen, key=_result), min(chosen, key=_result)]
        chosen = list(dict.fromkeys([*ends, *chosen]))
    # With room to spare, show that a threshold belongs to its band, or that a second case takes no more.
    spare = thresholds_of(scorer, question) if not question.is_choice else []
    if question.quantity.unit is Unit.COUNT:
        spare.append(Fraction(2))
    chosen += [one for one in variants if one.answers[0] in spare and one not in chosen]
    if len(chosen) == 1:
        chosen = variants[:2]
    chosen = sorted(chosen[:MAX_EXAMPLES], key=lambda one: one.answers)
    return (
        chosen[::-1] if chosen[-1].result > chosen[0].result and not question.is_bonus else chosen
    )


def example_texts(scorer: Scorer, language: Language) -> list[str]:
    """Return the examples of a criterion in words, such as `97%: 3 điểm`."""
    texts = _weighted_share_texts(scorer, language)
    if texts:
        return texts
    if scorer.target is not None:
        texts.append(say("rule_review.if_target", language, scorer.target))
    for example in examples_of(scorer):
        if example.label != "alone":
            case = say(f"rule_review.example_{example.label}", language)
        else:
            question = scorer.questions[example.position]
            is_alone = len(scorer.questions) == 1
            answer = example.answers[example.position]
            case = _answer_text(question, answer, language, is_alone=is_alone)
            if not is_alone:
                case = say("rule_review.example_alone", language, example.position + 1, case)
        texts.append(f"{case[:1].upper()}{case[1:]}: {result_text(example.result).in_(language)}")
    return texts


def _weighted_share_texts(scorer: Scorer, language: Language) -> list[str]:
    """Return examples of `(b/a) × 1,5 + (c/a) × 1` by its parts, since their sum means nothing to a reader."""
    question = scorer.questions[0] if len(scorer.questions) == 1 else None
    if question is None or question.formula is None:
        return []
    formula = question.formula
    ratios = [
        node for node in arrange([formula]) if isinstance(node, Apply) and node.op is Op.RATIO
    ]
    if len(ratios) != 1 or len(symbols(formula)) != len(question.measures):
        return []
    part, whole, _ = ratios[0].args
    if isinstance(part, Symbol) or not isinstance(whole, Symbol):
        return []
    parts = [symbol.name for symbol in symbols(part)]
    cases = [(parts[0], 10), (parts[0], 9), *((name, 10) for name in parts[1:])]
    nothing = dict.fromkeys(question.measures, Fraction(0))

    def told(case: str, figures: dict[str, Fraction]) -> str:
        result = scorer.result(evaluate([formula], figures))
        return f"{case}: {result_text(result).in_(language)}"

    titles = [title.in_(language) for title in question.measures.values()]
    texts = []
    for name, count in cases[: MAX_EXAMPLES - 1]:
        title = _shortened(question.measures[name].in_(language), titles)
        figures = {**nothing, whole.name: Fraction(10), name: Fraction(count)}
        texts.append(told(f"“{title}” {count}/10", figures))
    return [*texts, told(say("rule_review.example_no_whole", language), nothing)]


def _answer_text(
    question: Question, answer: Fraction, language: Language, *, is_alone: bool
) -> str:
    figure = format_figure(answer, question.quantity, language)
    if question.quantity.unit is Unit.LEVEL:
        return f"“{_shortened(figure, question.quantity.names)}”"
    if not is_alone:
        return figure
    if question.is_entered:
        return say("rule_review.example_entered", language, format_points(answer, language))
    if all(line.rule.id in _COUNT_CASES for line in question.lines):
        return say(f"rule_review.example_{'case' if answer == 1 else 'cases'}", language, figure)
    return figure


def _shortened(name: str, names: Sequence[str]) -> str:
    """Return the name of a level, without the first words that it shares with another if it is long."""
    if len(name) <= MAX_ANSWER:
        return name
    words = name.split()
    others = [other.split() for other in names if other != name]
    shared = 0
    while shared < len(words) - 1 and any(
        one[: shared + 1] == words[: shared + 1] for one in others
    ):
        shared += 1
    rest = shorten(" ".join(words[shared:]), MAX_ANSWER, placeholder="…")
    return f"… {rest}" if shared else rest


def result_text(result: Result) -> Text:
    """Return the points of *result* in words, with any veto."""
    points = Text.each(lambda language: format_points(result.points, language))
    key = "result_one" if result.points == 1 else "result"
    text = word(f"rule_review.{key}").filled(points)
    return text if result.is_ranked else word("rule_review.vetoed").filled(text)
