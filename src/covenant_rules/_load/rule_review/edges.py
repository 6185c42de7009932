"""The answers at which the points of a criterion change course: thresholds, first steps and caps.

A figure's *grain* is the smallest difference that can be reported, such as 1 for a count.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from fractions import Fraction
from functools import partial

from covenant_rules._engine.compiled.covenant import Effect
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._engine.formula.table import Table
from covenant_rules._engine.model.terms import NO_MAXIMUM
from covenant_rules._load.rule_review.alone import Answers, Question, Result, Scorer

_FINEST = Fraction(1, 100)
_WIDEST = Fraction(10**9)  # the end of a figure that has none
_STEP_SETTINGS = ("per", "step")
_USUAL_RATES = (100, 90, 50, 0)
_USUAL_COUNTS = (0, 1, 2, 3)


def thresholds_of(scorer: Scorer, question: Question) -> list[Fraction]:
    """Return the figures that an answer is compared with, the highest first."""
    thresholds: set[Fraction | None] = set()
    for line in question.lines:
        for setting in line.rule.settings:
            value = line.bound.get(setting.name)
            if isinstance(value, Table):  # each limit of its bands
                bands = (band for row in value.rows for band in row.bands)
                thresholds.update(limit for band in bands for limit in band.limits)
            elif setting.like:
                # A setting in the figure's own unit, such as a target. A registered one has a sample.
                thresholds.add(line.settings.get(setting.name, scorer.target))
    return sorted((value for value in thresholds if value is not None), reverse=True)


def telling_answers(scorer: Scorer, question: Question) -> list[Fraction]:
    """Return sample answers to *question* with which to try its rule, the most revealing first.

    For a number, those are its thresholds and the values around them.
    """
    low, high = ends_of(question.quantity)
    if question.is_choice:  # every level by its number, the highest first
        return [Fraction(level) for level in range(int(high), int(low) - 1, -1)]
    if question.is_entered:  # all points, none, and half
        most = min(high, *(line.points for line in question.lines))
        if most == NO_MAXIMUM:  # without a limit, “all” and “half” mean nothing
            return reportable([Fraction(0), Fraction(1)], question.quantity)
        return reportable([most, Fraction(0), most / 2], question.quantity)
    answers = reportable(_candidates(scorer, question), question.quantity)
    # A single answer shows no change, so then add the least and the greatest that can be reported.
    return answers if len(answers) > 1 else reportable([*answers, low, high], question.quantity)


def _candidates(scorer: Scorer, question: Question) -> Iterator[Fraction]:
    """Yield each threshold and the figures around it, and then some usual ones; not all can be reported.

    A target of 90 with steps of 5 and a grain of 1 begins with 90, 85, 95, 100, 89 and 91.
    """
    grain = _grain(question.quantity)
    steps = [
        line.settings[name]
        for line in question.lines
        for name in _STEP_SETTINGS
        if name in line.settings
    ]
    has_table = any(
        isinstance(value, Table) for line in question.lines for value in line.bound.values()
    )
    for threshold in thresholds_of(scorer, question):
        yield threshold
        for step in steps:  # the second step shows that each further one counts too
            yield from (threshold - step, threshold + step, threshold + 2 * step)
        if not (has_table or steps) and question.quantity.unit is not Unit.DATE:
            # The points may be in proportion, which shows at a tenth less and a tenth more.
            yield from (threshold * Fraction(9, 10), threshold * Fraction(11, 10))
        # Its nearest neighbours show on which side the threshold itself falls.
        yield from (threshold - grain, threshold + grain)
    is_rate = question.quantity.unit is Unit.PERCENT
    yield from map(Fraction, _USUAL_RATES if is_rate else _USUAL_COUNTS)


def reportable(answers: Iterable[Fraction], quantity: Quantity) -> list[Fraction]:
    """Return those of *answers* that lie within the limits of *quantity* and are multiples of its grain, each once."""
    low, high = ends_of(quantity)
    grain = quantity.grain
    return [
        answer
        for answer in dict.fromkeys(answers)
        if low <= answer <= high and (grain is None or (answer / grain).denominator == 1)
    ]


def ends_of(quantity: Quantity) -> tuple[Fraction, Fraction]:
    """Return the least and the greatest answer; a figure without limits is taken to go from 0 to a billion."""
    values = quantity.range
    low = min(Fraction(0), values.high or Fraction(0)) if values.low is None else values.low
    high = max(_WIDEST, low) if values.high is None else values.high
    return low, high


def _grain(quantity: Quantity) -> Fraction:
    return max(quantity.grain or _FINEST, _FINEST)


def with_answer(answers: Answers, position: int, answer: Fraction) -> Answers:
    """Return *answers* with another one at *position*."""
    return (*answers[:position], answer, *answers[position + 1 :])


def flawless_answers(scorer: Scorer) -> Answers:
    """Return the answers of a unit that earns the standard points, with no penalty and no bonus."""
    candidates = [
        [*telling_answers(scorer, question), *ends_of(question.quantity)]
        for question in scorer.questions
    ]
    # Start from any answers, and replace them one by one with the best.
    answers = tuple(min(possible) for possible in candidates)
    # A floor or a cap hides what one answer does, so each question is judged by its own lines.
    for position, possible in enumerate(candidates):
        best = max(possible, key=partial(_merit, scorer, position, answers))
        answers = with_answer(answers, position, best)
    return answers


def _merit(
    scorer: Scorer, position: int, answers: Answers, answer: Fraction
) -> tuple[Fraction, Fraction]:
    """Return how near one *answer* comes to flawless, as a key to sort by: most standard points, then least bonus."""
    standard = bonus = Fraction(0)
    for line in scorer.questions[position].lines:
        points = scorer.line_points(line, with_answer(answers, position, answer))
        if line.effect is Effect.AWARD:
            standard += min(points, scorer.criterion.points)
        elif line.effect is Effect.BONUS:
            bonus += points
        else:  # a penalty or a veto
            standard -= points
    return standard, -bonus


def capped_answers(scorer: Scorer, position: int, others: Answers) -> list[Fraction]:
    """Return the answers to the question at *position* at which its points hit a cap or a floor.

    Where each case takes 2 of 10 points, that is 5 cases. There is at most one such answer for rising figures, and one
    for falling figures. All other questions keep their answers in *others*.
    """
    question = scorer.questions[position]
    if question.is_choice or question.is_entered:  # only a measured number can run into a cap
        return []
    grain = _grain(question.quantity)
    low, high = ends_of(question.quantity)
    top = int((high - low) / grain)  # answers are counted in grains above the lowest

    def result_at(grains: int) -> Result:
        return scorer.result(with_answer(others, position, low + grains * grain))

    caps = []
    # Go upwards, then downwards. There is a cap if the result at the end is already reached shortly before it:
    # a tenth of the range below the top, or one grain above the bottom.
    for start, end, before_end in ((0, top, top - top // 10), (top, 0, 1)):
        final = result_at(end)
        if final == result_at(start) or final != result_at(before_end):
            continue  # the points never change, or they do so up to the end
        caps.append(low + _first_with_result(final, result_at, start, end) * grain)
    return caps


def _first_with_result(
    result: Result, result_at: Callable[[int], Result], start: int, end: int
) -> int:
    """Return, by bisection, the first number on the way from *start* to *end* that gives *result*, as *end* does."""
    while abs(end - start) > 1:
        middle = (start + end) // 2
        if result_at(middle) == result:
            end = middle
        else:
            start = middle
    return end
