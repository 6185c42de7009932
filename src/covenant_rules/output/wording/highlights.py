"""What a report that is read aloud says of single units: who did best, and how many targets each met."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction

from attrs import frozen

from covenant_rules.account.outcomes import Outcome
from covenant_rules.account.phrases import Phrases, printed_result
from covenant_rules.compiled.covenant import Content, Criterion
from covenant_rules.compiled.printed_numbers import format_figure, format_number, rounded_beside
from covenant_rules.compiled.titles import bare_title, upper_first
from covenant_rules.formula.quantity import POINTS, Unit
from covenant_rules.output.wording.overview import MAX_LISTED, Overview, goals_of, verdict_of
from covenant_rules.scoring.scorecard import Scorecard
from covenant_rules.text.language import say
from covenant_rules.text.stages import is_half_year

# A result that more units share singles out nobody.
MAX_LEADERS = 3


@frozen
class Highlights:
    """Picks the results of an *overview* that deserve a sentence."""

    overview: Overview

    def best_first(self, content: Content, criterion: Criterion) -> list[Scorecard]:
        """Return the units that are scored in a criterion, by their points and then by their results."""
        cards = [
            card
            for card in self.overview.taking_part(content)
            if self.overview.applies(card, criterion) and not card.contents[content.id].stated
        ]
        return sorted(cards, key=lambda card: self._merit(card, criterion), reverse=True)

    def leaders(self, cards: Sequence[Scorecard], criterion: Criterion) -> str:
        """Return the sentence that names the best of *cards*, which are best first; "" if none stands out."""
        scored = [card for card in cards if card.score(criterion.id).points.exact is not None]
        if not scored or not criterion.points:
            return ""
        merits = [self._merit(card, criterion) for card in scored[: MAX_LEADERS + 1]]
        count = merits.count(merits[0])
        if count == len(merits):
            return ""
        language = self.overview.language
        names = ", ".join(card.title.in_(language) for card in scored[:count])
        return self._say("leaders", names, self._figure(scored[0], criterion))

    def targets_met(self) -> str:
        """Return the sentence that counts the met targets of each unit in a small bloc."""
        standings = self.overview.standings
        cards = [result.card for result in standings if result.card.is_classified]
        if len(cards) > MAX_LISTED:
            return ""
        counts = []
        for card in cards:
            verdicts = list(self._verdicts(card, standings.covenant.criteria).values())
            if verdicts.count(None) < len(verdicts):
                counts.append(self._say("unit_met", card.title, self._count(verdicts)))
        return self._say("targets_met", "; ".join(counts)) if counts else ""

    def of_unit(self, card: Scorecard, slots: Sequence[Criterion]) -> str:
        """Return how many of its own targets a unit met, its best one, those missed, and changes from last year."""
        verdicts = self._verdicts(card, slots)
        sentences = [self._say("own_met", self._count(list(verdicts.values())))]
        exceeded = [slot for slot in slots if verdicts.get(slot.id) == 1]
        if exceeded:
            best = max(exceeded, key=lambda slot: _excess(self._goal(card, slot)))
            sentences.append(self._say("own_best", self._titled(card, best)))
        missed = [self._titled(card, slot) for slot in slots if verdicts.get(slot.id) == -1]
        if missed:
            key = "own_under_way" if is_half_year(card.stage) else "own_missed"
            sentences.append(self._say(key, "; ".join(missed)))
        return " ".join([*sentences, *self._changes(card, slots)])

    def _say(self, key: str, *values: object) -> str:
        return say(f"overview.{key}", self.overview.language, *values)

    def _count(self, verdicts: Sequence[int | None]) -> str:
        text = self._say("met_of", verdicts.count(0) + verdicts.count(1), len(verdicts))
        if None in verdicts:
            return self._say("some_open", text, verdicts.count(None))
        return text

    def _verdicts(self, card: Scorecard, criteria: Iterable[Criterion]) -> dict[str, int | None]:
        """Return `verdict_of` each criterion with a target. A slot without a number is met at full points."""
        verdicts = {}
        for criterion in criteria:
            outcomes = self.overview.outcomes(card, criterion)
            if goals_of(outcomes):
                verdicts[criterion.id] = verdict_of(outcomes)
            elif criterion.slot is None or not outcomes:
                continue
            elif self.overview.reaches(card, criterion):
                verdicts[criterion.id] = 0
            else:
                is_open = card.score(criterion.id).points.exact is None
                verdicts[criterion.id] = None if is_open else -1
        return verdicts

    def _goal(self, card: Scorecard, criterion: Criterion) -> Outcome | None:
        """Return the one result that a criterion holds against a target, if it is known."""
        goals = goals_of(self.overview.outcomes(card, criterion))
        if len(goals) == 1 and goals[0].verdict is not None and goals[0].has_cases:
            return goals[0]
        return None

    def _merit(self, card: Scorecard, criterion: Criterion) -> tuple[Fraction, bool, Fraction]:
        points = card.score(criterion.id).points.low or Fraction(0)
        goal = self._goal(card, criterion)
        # The indicators in a slot differ, so only their points can be compared.
        if goal is None or goal.result is None or criterion.slot is not None:
            return points, False, Fraction(0)
        if _is_planned_amount(goal):
            return points, True, _excess(goal)
        return points, True, goal.result * goal.indicator.direction

    def _figure(self, card: Scorecard, criterion: Criterion, *, is_titled: bool = False) -> str:
        """Return the number that tells a result: the share of a plan, a rate, or else the points.

        Where the indicator *is_titled* beside it, a rate comes with its target.
        """
        language = self.overview.language
        goal = self._goal(card, criterion)
        if goal is None or (criterion.slot is not None and not is_titled):
            points = self.overview.points(card, criterion).low or Fraction(0)
            return format_figure(points, POINTS, language)
        phrases = Phrases(self.overview.evidence(card.unit), None, language)
        if _is_planned_amount(goal) or phrases.completion(goal):
            _, pace = goal.indicator.paced
            done = rounded_beside(100 * pace * (1 + _excess(goal)), 100 * pace)
            return self._say(f"of_{goal.indicator.basis}", format_number(done, language))
        result = printed_result(goal)
        figure = format_figure(result, goal.indicator.quantity, language)
        return f"{figure}, {phrases.comparison(goal, result)}" if is_titled else figure

    def _titled(self, card: Scorecard, slot: Criterion) -> str:
        title = bare_title(card.filled.nodes[slot.id].title.in_(self.overview.language))
        return f"“{title}” {self._figure(card, slot, is_titled=True)}"

    def _changes(self, card: Scorecard, slots: Sequence[Criterion]) -> Iterator[str]:
        overview = self.overview
        if card.filled.periods:
            return
        language = overview.language
        phrases = Phrases(overview.evidence(card.unit), None, language)
        outcomes = [outcome for slot in slots for outcome in overview.outcomes(card, slot)]
        for change in overview.last_year.changes(card.unit, outcomes):
            now = format_figure(printed_result(change), change.indicator.quantity, language)
            title = upper_first(phrases.title_of(change))
            yield f"{title}: {now}, {overview.last_year.change_text(change, language)}."


def _is_planned_amount(goal: Outcome) -> bool:
    """Say whether a result means little without its plan, as the revenue of a large district does."""
    is_amount = goal.indicator.quantity.unit in (Unit.COUNT, Unit.MONEY, Unit.NUMBER, Unit.ANY)
    return is_amount and goal.indicator.direction > 0 and (goal.reference or 0) > 0


def _excess(goal: Outcome | None) -> Fraction:
    """Return by which share of its target a result is better; 0 where that cannot be said."""
    if goal is None or goal.result is None or not goal.reference:
        return Fraction(0)
    return (goal.result - goal.reference) * goal.indicator.direction / abs(goal.reference)
