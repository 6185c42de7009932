"""The answers at which the points of a criterion change course: thresholds, first steps and caps."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from fractions import Fraction

from covenant_rules.compiled.covenant import Effect
from covenant_rules.formula.quantity import Quantity, Unit
from covenant_rules.formula.table import Table
from covenant_rules.model.terms import NO_MAXIMUM
from covenant_rules.office.rule_review.alone import Answers, Question, Result, Scorer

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
            if isinstance(value, Table):
                bands = (band for row in value.rows for band in row.bands)
                thresholds.update(limit for band in bands for limit in band.limits)
            elif setting.like:
                thresholds.add(line.settings.get(setting.name, scorer.target))
    return sorted((value for value in thresholds if value is not None), reverse=True)


def telling_answers(scorer: Scorer, question: Question) -> list[Fraction]:
    """Return possible answers to *question*, the most telling first."""
    low, high = ends_of(question.quantity)
    if question.is_choice:
        return [Fraction(level) for level in range(int(high), int(low) - 1, -1)]
    if question.is_entered:
        most = min(high, *(line.points for line in question.lines))
        if most == NO_MAXIMUM:
            return allowed(map(Fraction, _USUAL_COUNTS[:2]), question.quantity)
        return allowed([most, Fraction(0), most / 2], question.quantity)
    answers = allowed(_candidates(scorer, question), question.quantity)
    return answers if len(answers) > 1 else allowed([*answers, low, high], question.quantity)


def _candidates(scorer: Scorer, question: Question) -> Iterator[Fraction]:
    grain = _grain(question.quantity)
    thresholds = thresholds_of(scorer, question)
    steps = [
        line.settings[name]
        for line in question.lines
        for name in _STEP_SETTINGS
        if name in line.settings
    ]
    has_table = any(isinstance(v, Table) for line in question.lines for v in line.bound.values())
    for threshold in thresholds:
        yield threshold
        for step in steps:
            yield from (threshold - step, threshold + step, threshold + 2 * step)
        if not (has_table or steps) and question.quantity.unit is not Unit.DATE:
            yield from (threshold * Fraction(9, 10), threshold * Fraction(11, 10))
        yield from (threshold - grain, threshold + grain)
    is_rate = question.quantity.unit is Unit.PERCENT
    yield from map(Fraction, _USUAL_RATES if is_rate else _USUAL_COUNTS)


def allowed(answers: Iterable[Fraction], quantity: Quantity) -> list[Fraction]:
    """Return those of *answers* that can be reported, each once."""
    low, high = ends_of(quantity)
    grain = quantity.grain
    return [
        answer
        for answer in dict.fromkeys(answers)
        if low <= answer <= high and (grain is None or (answer / grain).denominator == 1)
    ]


def ends_of(quantity: Quantity) -> tuple[Fraction, Fraction]:
    """Return the least and the greatest answer."""
    values = quantity.range
    low = min(Fraction(0), values.high or Fraction(0)) if values.low is None else values.low
    high = max(_WIDEST, low) if values.high is None else values.high
    return low, high


def _grain(quantity: Quantity) -> Fraction:
    return max(quantity.grain or _FINEST, _FINEST)


def changed(answers: Answers, position: int, answer: Fraction) -> Answers:
    """Return *answers* with another one at *position*."""
    return (*answers[:position], answer, *answers[position + 1 :])


def flawless_answers(scorer: Scorer) -> Answers:
    """Return the answers of a unit that earns the standard points, with no penalty and no bonus."""
    questions = scorer.questions
    choices = [
        [*telling_answers(scorer, question), *ends_of(question.quantity)] for question in questions
    ]
    answers = tuple(min(choice) for choice in choices)
    # A floor or a cap hides what one answer does, so each question is judged by its own lines.
    for position, choice in enumerate(choices):
        rated = [(_merit(scorer, position, answers, answer), answer) for answer in choice]
        best = max(merit for merit, _ in rated)
        answer = next(answer for merit, answer in rated if merit == best)
        answers = changed(answers, position, answer)
    return answers


def _merit(
    scorer: Scorer, position: int, answers: Answers, answer: Fraction
) -> tuple[Fraction, Fraction]:
    standard = bonus = Fraction(0)
    for line in scorer.questions[position].lines:
        points = scorer.line_points(line, changed(answers, position, answer))
        if line.effect is Effect.AWARD:
            standard += min(points, scorer.criterion.points)
        elif line.effect is Effect.BONUS:
            bonus += points
        else:
            standard -= points
    return standard, -bonus


def capped_answers(scorer: Scorer, position: int, others: Answers) -> list[Fraction]:
    """Return, towards each end of a figure, the answer beyond which the points change no more."""
    question = scorer.questions[position]
    if question.is_choice or question.is_entered:
        return []
    grain = _grain(question.quantity)
    low, high = ends_of(question.quantity)
    count = int((high - low) / grain)

    def result(steps: int) -> Result:
        return scorer.result(changed(others, position, low + steps * grain))

    caps = []
    for near, far, nearly in ((0, count, count - count // 10), (count, 0, 1)):
        last = result(far)
        if last == result(near) or last != result(nearly):
            continue  # the points never change, or they do so up to the end
        while abs(far - near) > 1:
            middle = (near + far) // 2
            if result(middle) == last:
                far = middle  # noqa: PLW2901
            else:
                near = middle  # noqa: PLW2901
        caps.append(low + far * grain)
    return caps
