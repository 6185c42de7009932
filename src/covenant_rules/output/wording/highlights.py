"""What a report that is read aloud says of single units: who did best, and how many targets each met."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from enum import StrEnum
from fractions import Fraction

from attrs import frozen

from covenant_rules.account.outcomes import MET_VERDICTS, GoalVerdict, Outcome
from covenant_rules.account.phrases import Phrases, figure_title, printed_result
from covenant_rules.compiled.covenant import Content, Criterion
from covenant_rules.compiled.printed_numbers import (
    format_figure,
    format_number,
    round_without_crossing,
)
from covenant_rules.compiled.setting_units import AMOUNT_UNITS
from covenant_rules.compiled.titles import bare_title, names_a_parameter
from covenant_rules.formula.quantity import POINTS, Unit
from covenant_rules.formula.units_of_measure import states_denomination
from covenant_rules.output.wording.overview import (
    MAX_LISTED,
    Overview,
    goals_of,
    is_over_ceiling,
    joined_names,
    verdict_of,
)
from covenant_rules.output.wording.sum_words import title_and_unit
from covenant_rules.scoring.scorecard import Scorecard, Status
from covenant_rules.text.language import say
from covenant_rules.text.stages import is_half_year

# A result that more units share, or most of a bloc, singles out nobody.
MAX_LEADERS = 3


class _Progress(StrEnum):
    """How a target stands, in the order in which a body hears them."""

    MET = "met"
    UNDER_WAY = "under_way"
    MISSED = "missed"
    OPEN = "open"


@frozen
class Highlights:
    """Picks the results of an *overview* that deserve a sentence."""

    overview: Overview

    def best_first(self, content: Content, criterion: Criterion) -> list[Scorecard]:
        """Return the units that are scored in a criterion, by their points and then by their results."""
        cards = self.overview.scored_in(content, criterion)
        return sorted(cards, key=lambda card: self._merit(card, criterion), reverse=True)

    def leaders(self, cards: Sequence[Scorecard], criterion: Criterion) -> str:
        """Return the sentence that names the best of *cards*, which are best first; "" if none stands out."""
        ranked = [card for card in cards if card.status is not Status.EXCLUDED]
        scored = [card for card in ranked if card.score(criterion.id).points.exact is not None]
        if not scored or not criterion.points:
            return ""
        merits = [self._merit(card, criterion) for card in scored[: MAX_LEADERS + 1]]
        count = merits.count(merits[0])
        if count > min(MAX_LEADERS, len(scored) // 2):
            return ""
        if self.overview.is_under_ceiling_so_far(self.overview.outcomes(scored[0], criterion)):
            return ""
        language = self.overview.language
        names = joined_names([card.title.in_(language) for card in scored[:count]])
        return self._say("leaders", names, self._figure(scored[:count], scored[count:], criterion))

    def targets_met(self) -> str:
        """Return the sentence that counts the met targets of each unit in a small bloc, at the year's end."""
        standings = self.overview.standings
        cards = [result.card for result in standings if result.card.is_classified]
        if len(cards) > MAX_LISTED or is_half_year(standings.stage):
            return ""
        counts = []
        for card in cards:
            verdicts = list(self._verdicts(card, standings.covenant.criteria).values())
            if verdicts.count(_Progress.OPEN) < len(verdicts):
                counts.append(self._say("unit_met", card.title, self._count(verdicts)))
        return self._say("targets_met", "; ".join(counts)) if counts else ""

    def of_unit(self, card: Scorecard, slots: Sequence[Criterion]) -> str:
        """Return each of a unit's own targets once, with its result and its change from last year."""
        verdicts = self._verdicts(card, slots)
        sentences = []
        for progress in _Progress:
            own = [self._titled(card, slot) for slot in slots if verdicts.get(slot.id) is progress]
            if own:
                count = self._say("met_of", len(own), len(verdicts))
                sentences.append(self._say(f"own_{progress}", count, "; ".join(own)))
        return " ".join(sentences)

    def _say(self, key: str, *values: object) -> str:
        return say(f"overview.{key}", self.overview.language, *values)

    def _count(self, verdicts: Sequence[_Progress]) -> str:
        text = self._say("met_of", verdicts.count(_Progress.MET), len(verdicts))
        if _Progress.OPEN in verdicts:
            return self._say("some_open", text, verdicts.count(_Progress.OPEN))
        return text

    def _verdicts(self, card: Scorecard, criteria: Iterable[Criterion]) -> dict[str, _Progress]:
        """Return how each slot stands, and each other criterion with a target."""
        verdicts = {}
        for criterion in criteria:
            outcomes = self.overview.outcomes(card, criterion)
            if goals_of(outcomes) or (outcomes and criterion.slot is not None):
                verdicts[criterion.id] = self._progress(card, criterion, outcomes)
        return verdicts

    def _progress(
        self, card: Scorecard, criterion: Criterion, outcomes: Sequence[Outcome]
    ) -> _Progress:
        goals = goals_of(outcomes)
        if goals:
            is_met = verdict_of(outcomes) in MET_VERDICTS
            is_open = verdict_of(outcomes) is None
        else:  # a slot without a number is met at full points
            is_met = self.overview.reaches(card, criterion)
            is_open = card.score(criterion.id).points.exact is None
        if self.overview.is_under_ceiling_so_far(outcomes):
            return _Progress.UNDER_WAY
        if is_met:
            return _Progress.MET
        if is_open:
            return _Progress.OPEN
        if is_half_year(card.stage) and not is_over_ceiling(outcomes):
            return _Progress.UNDER_WAY
        return _Progress.MISSED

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

    def _figure(
        self, best: Sequence[Scorecard], rest: Sequence[Scorecard], criterion: Criterion
    ) -> str:
        """Return the number by which the *best* units lead: the share of a plan, a rate, or else the points."""
        card = best[0]
        goal = self._goal(card, criterion)
        if goal is None or criterion.slot is not None:
            return self._points(card, criterion)
        if _is_planned_amount(goal) or self._phrases(card).completion(goal):
            return self._done(goal)
        result = self._result(card, goal)
        others = (self._goal(other, criterion) for other in rest)
        if goal.reference is None or not any(_leads_by_target(goal, other) for other in others):
            return result
        tied = filter(None, (self._goal(other, criterion) for other in best))
        if any(other.reference != goal.reference for other in tied):
            return self._points(card, criterion)
        target = format_figure(goal.reference, goal.indicator.quantity, self.overview.language)
        key = "against_own_target" if goal.indicator.more_is_better else "against_own_ceiling"
        return self._say(key, result, target)

    def _phrases(self, card: Scorecard) -> Phrases:
        return Phrases(self.overview.evidence(card.unit), None, self.overview.language)

    def _points(self, card: Scorecard, criterion: Criterion) -> str:
        points = self.overview.points(card, criterion).exact
        return "" if points is None else format_figure(points, POINTS, self.overview.language)

    def _done(self, goal: Outcome) -> str:
        _, pace = goal.indicator.reference_and_due_share
        done = round_without_crossing(100 * pace * (1 + _excess(goal)), 100 * pace)
        return self._say(f"of_{goal.indicator.basis}", format_number(done, self.overview.language))

    def _result(self, card: Scorecard, outcome: Outcome) -> str:
        """Return a result with its unit, which for an amount stands in the title of its figure."""
        language = self.overview.language
        quantity = outcome.indicator.quantity
        text = format_figure(printed_result(outcome), quantity, language)
        if quantity.unit not in AMOUNT_UNITS or outcome.indicator.result not in outcome.figures:
            return text
        if any(names_a_parameter(card.filled, figure.name) for figure in outcome.figures):
            return text
        title = Phrases(self.overview.evidence(card.unit), None, "vi").title_of(outcome)
        own_title = self._phrases(card).title_of(outcome)
        _, unit = title_and_unit(own_title, quantity.unit, title, language)
        if unit:
            return f"{text} {unit}"
        if states_denomination(title) or (quantity.unit is Unit.NUMBER and own_title.endswith(")")):
            return f"{text} ({own_title})"
        return text

    def _titled(self, card: Scorecard, slot: Criterion) -> str:
        title = bare_title(card.filled.nodes[slot.id].title.in_(self.overview.language))
        outcomes = [] if card.filled.periods else self.overview.outcomes(card, slot)
        main = goals_of(outcomes)
        if not main:
            main = [
                outcome for outcome in outcomes if outcome.indicator.quantity.unit is Unit.PERCENT
            ]
        results = list(self._results(card, main, outcomes)) or [self._points(card, slot)]
        return f"“{title}” {', '.join(results)}".strip()

    def _beside_target(self, card: Scorecard, goal: Outcome) -> str:
        if goal.verdict is None:
            return self._result(card, goal)
        indicator = goal.indicator
        is_share = indicator.is_index and indicator.more_is_better
        if is_share or self._phrases(card).completion(goal):
            return self._done(goal)
        result = self._result(card, goal)
        if _is_planned_amount(goal):
            return f"{result} ({self._done(goal)})"
        if goal.verdict is GoalVerdict.JUST_MET and indicator.more_is_better:
            return result  # the target is that same number
        assert goal.reference is not None
        target = format_figure(goal.reference, indicator.quantity, self.overview.language)
        return self._say(
            "with_target" if indicator.more_is_better else "with_ceiling", result, target
        )

    def _results(
        self, card: Scorecard, main: Sequence[Outcome], outcomes: Sequence[Outcome]
    ) -> Iterator[str]:
        """Yield the *main* results, each with its change from last year, then the changes of other figures."""
        language = self.overview.language
        last_year = self.overview.last_year
        phrases = self._phrases(card)
        changes = {
            change.indicator.result: change for change in last_year.changes(card.unit, outcomes)
        }
        for outcome in main:
            if outcome.result is None or not outcome.has_cases:
                continue
            text = self._beside_target(card, outcome)
            share = outcome.indicator.share
            if len(main) == 1:
                yield text
            elif share is not None:
                yield f"{figure_title(card.filled, share[0].name, language)}: {text}"
            else:
                yield f"{phrases.title_of(outcome)}: {text}"
            if change := changes.pop(outcome.indicator.result, None):
                yield last_year.change_text(change, language)
        for change in changes.values():
            now = format_figure(printed_result(change), change.indicator.quantity, language)
            yield f"{phrases.title_of(change)}: {now}, {last_year.change_text(change, language)}"


def _is_planned_amount(goal: Outcome) -> bool:
    """Say whether a result means little without its plan, as the revenue of a large district does."""
    is_amount = goal.indicator.quantity.unit in AMOUNT_UNITS
    return is_amount and goal.indicator.more_is_better and (goal.reference or 0) > 0


def _leads_by_target(goal: Outcome, other: Outcome | None) -> bool:
    """Say whether an *other* unit has a result that is at least as good, but another target."""
    if other is None or other.result is None or goal.result is None:
        return False
    is_as_good = (other.result - goal.result) * goal.indicator.direction >= 0
    return is_as_good and other.reference != goal.reference


def _excess(goal: Outcome | None) -> Fraction:
    """Return by which share of its target a result is better; 0 where that cannot be said."""
    if goal is None or goal.result is None or not goal.reference:
        return Fraction(0)
    return (goal.result - goal.reference) * goal.indicator.direction / abs(goal.reference)
