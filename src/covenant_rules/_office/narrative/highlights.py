"""What a report that is read aloud says of single units: who did best, and how many targets each met.

A goal's `verdict` says whether it is met, and is None while a figure is missing. An indicator's `direction` is -1 for a
ceiling, instead of 1. An outcome lacks *cases* if it is a rate of nothing, as 0/0 is.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from enum import StrEnum
from fractions import Fraction

from attrs import frozen

from covenant_rules._common.language import say
from covenant_rules._common.stages import is_half_year
from covenant_rules._engine.compiled.covenant import Content, Criterion
from covenant_rules._engine.compiled.printed_numbers import (
    format_figure,
    format_number,
    round_without_crossing,
)
from covenant_rules._engine.compiled.setting_units import AMOUNT_UNITS
from covenant_rules._engine.compiled.titles import title_ends_in_parameter
from covenant_rules._engine.formula.quantity import POINTS, Unit
from covenant_rules._engine.formula.tree import Symbol
from covenant_rules._engine.formula.units_of_measure import states_denomination
from covenant_rules._engine.scoring.scorecard import Scorecard, Status
from covenant_rules._explain.account.outcomes import MET_VERDICTS, GoalVerdict, Outcome
from covenant_rules._explain.account.phrases import figure_title, printed_result
from covenant_rules._office.narrative.overview import (
    MAX_LISTED,
    Overview,
    goals_of,
    is_over_ceiling,
    joined_names,
    verdict_of,
)
from covenant_rules._office.narrative.report_phrases import title_before

# A result that more units share, or most of a bloc, singles out nobody.
MAX_LEADERS = 3


class _Progress(StrEnum):
    """How a target stands, in the order in which a body hears them."""

    MET = "met"
    UNDER_WAY = "under_way"
    WITHIN_LIMIT = "within_limit"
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
        """Return "Best: An Bình (120 % of the plan)." for *cards*, which are best first; "" if none stands out."""
        ranked = [card for card in cards if card.status is not Status.EXCLUDED]
        scored = [card for card in ranked if card.score(criterion.id).points.exact is not None]
        if not scored or not criterion.points:
            return ""  # no points are known yet, or it is only a bonus or a penalty
        # One more than may be named is enough to see whether too many share the lead.
        merits = [self._merit(card, criterion) for card in scored[: MAX_LEADERS + 1]]
        leader_count = merits.count(merits[0])
        if leader_count > min(MAX_LEADERS, len(scored) // 2):
            return ""  # a result that so many share singles out nobody
        leaders, others = scored[:leader_count], scored[leader_count:]
        if len({card.score(criterion.id).points for card in leaders}) > 1:
            return ""  # they have different standards, so no one number tells their lead
        if self.overview.is_under_ceiling_so_far(self.overview.outcomes(leaders[0], criterion)):
            return ""  # the rest of the year may still break the limit
        language = self.overview.language
        names = joined_names([card.title.in_(language) for card in leaders])
        return self._say("leaders", names, self._leading_figure(leaders, others, criterion))

    def targets_met(self) -> str:
        """Return "As to the targets: An Bình met 3/4 targets; …."; "" for a large bloc and at mid-year."""
        standings = self.overview.standings
        cards = [result.card for result in standings if result.card.is_classified]
        if len(cards) > MAX_LISTED or is_half_year(standings.stage):
            return ""
        counts = []
        for card in cards:
            states = list(self._progress_by_criterion(card, standings.covenant.criteria).values())
            if any(state is not _Progress.OPEN for state in states):
                counts.append(self._say("unit_met", card.title, self._count_text(states)))
        return self._say("targets_met", "; ".join(counts)) if counts else ""

    def of_unit(self, card: Scorecard, slots: Sequence[Criterion]) -> str:
        """Return a unit's own targets with their results: "It has met 2/3 targets: …. It has not met 1/3 …."."""
        progress_of = self._progress_by_criterion(card, slots)
        sentences = []
        for progress in _Progress:
            targets = [
                self._slot_text(card, slot)
                for slot in slots
                if progress_of.get(slot.id) is progress
            ]
            if targets:
                # Nobody writes "1/1 targets".
                count_key = "only_target" if len(progress_of) == 1 else "met_of"
                count = self._say(count_key, len(targets), len(progress_of))
                sentences.append(self._say(f"own_{progress}", count, "; ".join(targets)))
        return " ".join(sentences)

    def _say(self, key: str, *values: object) -> str:
        return say(f"overview.{key}", self.overview.language, *values)

    def _count_text(self, states: Sequence[_Progress]) -> str:
        """Return how many targets are met: "2/4 targets (1 still without figures)"."""
        text = self._say("met_of", states.count(_Progress.MET), len(states))
        if _Progress.OPEN in states:
            return self._say("some_open", text, states.count(_Progress.OPEN))
        return text

    def _progress_by_criterion(
        self, card: Scorecard, criteria: Iterable[Criterion]
    ) -> dict[str, _Progress]:
        """Return how each of a unit's targets stands: each slot that it filled, and each criterion with a goal."""
        progress = {}
        for criterion in criteria:
            outcomes = self.overview.outcomes(card, criterion)
            if goals_of(outcomes) or (outcomes and criterion.slot is not None):
                progress[criterion.id] = self._progress(card, criterion, outcomes)
        return progress

    def _progress(
        self, card: Scorecard, criterion: Criterion, outcomes: Sequence[Outcome]
    ) -> _Progress:
        """Return how one target stands.

        A yearly ceiling that holds so far is not met yet,
        and at mid-year nothing is missed yet but a ceiling that is already broken.
        """
        goals = goals_of(outcomes)
        if goals:
            is_met = verdict_of(outcomes) in MET_VERDICTS
            is_open = verdict_of(outcomes) is None
        else:  # a slot without a number is met at full points
            is_met = self.overview.reaches(card, criterion)
            is_open = card.score(criterion.id).points.exact is None
        if self.overview.is_under_ceiling_so_far(outcomes):
            # Nobody works towards a limit. A themed movement has no year whose limit could be named.
            return _Progress.UNDER_WAY if card.filled.themed else _Progress.WITHIN_LIMIT
        if is_met:
            return _Progress.MET
        if is_open:
            return _Progress.OPEN
        if is_half_year(card.stage) and not is_over_ceiling(outcomes):
            return _Progress.UNDER_WAY
        return _Progress.MISSED

    def _goal(self, card: Scorecard, criterion: Criterion) -> Outcome | None:
        """Return the one result that a criterion holds against a target, if it is known."""
        if self.overview.has_entered_points(card, criterion):
            return None  # its result does not explain its points
        goals = goals_of(self.overview.outcomes(card, criterion))
        if len(goals) == 1 and goals[0].verdict is not None and goals[0].has_cases:
            return goals[0]
        return None

    def _merit(self, card: Scorecard, criterion: Criterion) -> tuple[Fraction, bool, Fraction]:
        """Return a key that is higher for the better unit: its points, whether it has a result, and that result."""
        # A newcomer's 39 of 40 are less than the 20 of 20 of somebody who had the criterion for half a year.
        points = self.overview.comparable_points(card, criterion).low or Fraction(0)
        goal = self._goal(card, criterion)
        # The indicators in a slot differ, so only their points can be compared.
        if goal is None or goal.result is None or criterion.slot is not None:
            return points, False, Fraction(0)
        if _is_planned_amount(goal):  # units differ in size, so each is held against its own plan
            return points, True, _excess(goal)
        return points, True, goal.result * goal.indicator.direction

    def _leading_figure(
        self, best: Sequence[Scorecard], rest: Sequence[Scorecard], criterion: Criterion
    ) -> str:
        """Return the number by which the *best* units lead: the share of a plan, a result, or else the points."""
        card = best[0]
        goal = self._goal(card, criterion)
        if goal is None or criterion.slot is not None:
            return self._points(card, criterion)  # the units have no one result to compare
        # An amount such as revenue says little without its plan: "120 % of the plan".
        if _is_planned_amount(goal) or self._is_percent_of_target(card, goal):
            return self._percent_done(card, goal)
        result = self._result(card, goal)
        other_goals = (self._goal(other, criterion) for other in rest)
        if goal.reference is None or not any(
            _is_as_good_with_other_target(goal, other) for other in other_goals
        ):
            return result  # the result alone shows why the unit leads
        # Another unit's result is as good, so the lead needs explaining: "95 %, against its own target of 90 %".
        leading_goals = filter(None, (self._goal(leader, criterion) for leader in best))
        have_common_target = all(other.reference == goal.reference for other in leading_goals)
        if not have_common_target:
            return self._points(card, criterion)
        target = format_figure(goal.reference, goal.indicator.quantity, self.overview.language)
        key = "against_own_target" if goal.indicator.more_is_better else "against_own_ceiling"
        return self._say(key, result, target)

    def _is_percent_of_target(self, card: Scorecard, goal: Outcome) -> bool:
        """Say whether a result is reported as the per cent of its target that was done."""
        return bool(self.overview.phrases(card).completion(goal))

    def _points(self, card: Scorecard, criterion: Criterion) -> str:
        points = self.overview.points(card, criterion).exact
        return "" if points is None else format_figure(points, POINTS, self.overview.language)

    def _percent_done(self, card: Scorecard, goal: Outcome) -> str:
        """Return "120 % of the plan", or of the target. The per cent is of the whole, also if only a share is due."""
        _, due_share = goal.indicator.reference_and_due_share
        percent_due = 100 * due_share
        done = round_without_crossing(percent_due * (1 + _excess(goal)), percent_due)
        key = f"of_{goal.indicator.basis}"
        if self._is_percent_of_target(card, goal) and self.overview.phrases(card).is_of_estimate(
            goal
        ):
            key = "of_estimate"
        return self._say(key, format_number(done, self.overview.language))

    def _result(self, card: Scorecard, outcome: Outcome) -> str:
        """Return a result with its unit of measure. An amount takes it from its title: "120 ha" for "Forest (ha)"."""
        quantity = outcome.indicator.quantity
        value = printed_result(outcome)
        symbol = outcome.indicator.result
        # Only a reported figure has its unit in its title. A computed rate, say, is printed with its own.
        if not isinstance(symbol, Symbol):
            return format_figure(value, quantity, self.overview.language)
        title, figure = self.overview.phrases(card).title_and_figure(symbol, value, quantity)
        is_bare_amount = quantity.unit in AMOUNT_UNITS and figure[-1].isdigit()
        if not is_bare_amount or title_ends_in_parameter(card.filled, symbol.name):
            return figure
        # A unit that cannot be cut out is shown by quoting the title: "120 (revenue in million đồng)".
        names_currency_or_scale = states_denomination(figure_title(card.filled, symbol.name, "vi"))
        may_hold_unit = quantity.unit is Unit.NUMBER and title.endswith(")")
        return f"{figure} ({title})" if names_currency_or_scale or may_hold_unit else figure

    def _slot_text(self, card: Scorecard, slot: Criterion) -> str:
        """Return a unit's own target with its results: "“Files on time” 95 % (target 90 %)".

        To keep it short, only the results with a target are told, or else the rates, and any changes from last year.
        If there is nothing to tell, or each period has its own results, the slot's points stand in.
        """
        outcomes = [] if card.filled.periods else self.overview.outcomes(card, slot)
        main = goals_of(outcomes)
        if not main:
            main = [
                outcome for outcome in outcomes if outcome.indicator.quantity.unit is Unit.PERCENT
            ]
        results = list(self._slot_results(card, main, outcomes)) or [self._points(card, slot)]
        text = ", ".join(results)
        title = card.filled.nodes[slot.id].title.in_(self.overview.language)
        return f"“{title_before(text, title)}” {text}".strip()

    def _beside_target(self, card: Scorecard, goal: Outcome) -> str:
        """Return a result beside its target, as "95 % (target 90 %)" or "120 ha (120 % of the plan)"."""
        if goal.verdict is None:  # no target is known
            return self._result(card, goal)
        indicator = goal.indicator
        # An index, or a rate of completion, is itself a per cent of the plan.
        is_index_to_reach = indicator.is_index and indicator.more_is_better
        if is_index_to_reach or self._is_percent_of_target(card, goal):
            return self._percent_done(card, goal)
        result = self._result(card, goal)
        if _is_planned_amount(goal):
            return f"{result} ({self._percent_done(card, goal)})"
        if goal.verdict is GoalVerdict.JUST_MET and indicator.more_is_better:
            return result  # the target is that same number
        assert goal.reference is not None
        target = format_figure(goal.reference, indicator.quantity, self.overview.language)
        key = "with_target" if indicator.more_is_better else "with_ceiling"
        return self._say(key, result, target)

    def _slot_results(
        self, card: Scorecard, main: Sequence[Outcome], outcomes: Sequence[Outcome]
    ) -> Iterator[str]:
        """Yield the results that follow a slot's title, which are the *main* ones among its *outcomes*.

        Each comes with its change from last year. The changes of the slot's other figures come last.
        """
        language = self.overview.language
        last_year = self.overview.last_year
        phrases = self.overview.phrases(card)
        changes = {
            change.indicator.result: change for change in last_year.changes(card.unit, outcomes)
        }
        for outcome in main:
            if outcome.result is None or not outcome.has_cases:  # missing, or 0 of 0
                continue
            text = self._beside_target(card, outcome)
            share = outcome.indicator.share
            if len(main) == 1:  # the slot's title names it
                yield text
            elif share is not None:  # a rate is named by its part
                part, _ = share
                yield f"{figure_title(card.filled, part.name, language)}: {text}"
            else:
                yield f"{title_before(text, phrases.title_of(outcome))}: {text}"
            if change := changes.pop(outcome.indicator.result, None):
                yield last_year.change_text(change, language)
        # The changes that were not popped above are of figures that have not been named yet.
        for change in changes.values():
            now = self._result(card, change)
            title = title_before(now, phrases.title_of(change))
            yield f"{title}: {now}, {last_year.change_text(change, language)}"


def _is_planned_amount(goal: Outcome) -> bool:
    """Say whether a result means little without its plan, as the revenue of a large district does."""
    is_amount = goal.indicator.quantity.unit in AMOUNT_UNITS
    return is_amount and goal.indicator.more_is_better and (goal.reference or 0) > 0


def _is_as_good_with_other_target(goal: Outcome, other: Outcome | None) -> bool:
    """Say whether an *other* unit has a result that is at least as good, but another target."""
    if other is None or other.result is None or goal.result is None:
        return False
    is_as_good = (other.result - goal.result) * goal.indicator.direction >= 0
    return is_as_good and other.reference != goal.reference


def _excess(goal: Outcome | None) -> Fraction:
    """Return by which share of its target a result is better: 1/5 for 120 against 100; 0 if that is unknown."""
    if goal is None or goal.result is None or not goal.reference:
        return Fraction(0)
    return (goal.result - goal.reference) * goal.indicator.direction / abs(goal.reference)
