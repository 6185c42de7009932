"""What a report says of a whole bloc: how many units met each target, and their sums. It judges nothing."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from fractions import Fraction

from attrs import frozen

from covenant_rules.formula.quantity import Unit
from covenant_rules.formula.tree import Node, Symbol
from covenant_rules.scoring.evidence import UnitEvidence, evidence_of
from covenant_rules.scoring.scorecard import Scorecard, Status
from covenant_rules.scoring.standing import Standings
from covenant_rules.scoring.statement.indicators import Basis
from covenant_rules.scoring.statement.numbers import (
    format_number,
    format_points,
    format_share,
    printed_points,
)
from covenant_rules.scoring.statement.outcomes import Outcome, outcomes_of
from covenant_rules.scoring.statement.phrases import (
    Phrases,
    figure_title,
    format_change,
    format_plan,
)
from covenant_rules.scoring.statement.rows import applies
from covenant_rules.sheet.covenant import Content, Criterion, Effect
from covenant_rules.text.language import Language, say

MAX_LISTED = 15  # units whose results are all named
HIGHEST_LISTED = 5  # in a larger bloc


@frozen
class Overview:
    """Sentences about the units of *standings*; *previous* are those of the year before."""

    standings: Standings
    language: Language
    previous: Standings | None = None

    def of_content(self, content: Content) -> str:
        """Return how many units reached the standard points, and the points of each."""
        cards = self._taking_part(content)
        sentences = [*self._at_standard(content, cards)]
        criteria = [criterion for criterion in content.criteria if criterion.points]
        flawless = sum(
            not card.contents[content.id].stated
            and all(_reaches(card, criterion) for criterion in criteria)
            for card in cards
        )
        if flawless and len(criteria) > 1:
            sentences.append(self._say("all_criteria", flawless, len(cards), len(criteria)))
        scored = [card for card in cards if card.contents[content.id].points.exact is not None]
        points = [
            f"{card.title.in_(self.language)} {self._points(card, content)}"
            for card in _listed(scored, content)
        ]
        if points:
            sentences.append(
                self._say("points" if len(points) == len(scored) else "highest", "; ".join(points))
            )
        return " ".join(sentences)

    def of_criterion(self, content: Content, criterion: Criterion) -> tuple[str, list[str]]:
        """Return what holds of the bloc in a criterion, and the results of its units."""
        taking_part = [card for card in self._taking_part(content) if applies(card, criterion.id)]
        cards = [card for card in taking_part if not card.contents[content.id].stated]
        outcomes = {card.unit: self._outcomes(card, criterion) for card in cards}
        sentences = [*self._against_target(list(outcomes.values()))]
        if not sentences and (cards or not taking_part):
            sentences += self._at_standard(criterion, cards)
        if len(cards) < len(taking_part):
            sentences.append(self._say("stated", len(taking_part) - len(cards)))
        if criterion.slot is None:
            sentences += self._sums(
                {
                    card.unit: outcomes[card.unit]
                    for card in cards
                    if card.status is not Status.EXCLUDED
                }
            )
        reporting = [
            card
            for card in cards
            if any(outcome.result is not None for outcome in outcomes[card.unit])
        ]
        if len(reporting) > MAX_LISTED:
            sentences.append(self._say("highest_follow", HIGHEST_LISTED))
        return " ".join(sentences), self._results(_listed(reporting, criterion), criterion)

    def achievements(self, card: Scorecard) -> Iterator[str]:
        """Yield the criteria in which a unit met all its targets."""
        for criterion in card.filled.criteria:
            outcomes = self._outcomes(card, criterion)
            is_own = criterion.slot is not None and bool(outcomes) and not _goals(outcomes)
            if _verdict(outcomes) in (0, 1) or (is_own and _reaches(card, criterion)):
                yield f"{criterion.title.in_(self.language)}: {self._result(card, criterion)}."

    def _say(self, key: str, *values: object) -> str:
        return say(f"overview.{key}", self.language, *values)

    def _evidence(self, unit: str) -> UnitEvidence:
        return evidence_of(self.standings.bloc, self.standings.stage).of(unit)

    def _taking_part(self, content: Content) -> list[Scorecard]:
        cards = (result.card for result in self.standings)
        return [card for card in cards if card.is_classified and applies(card, content.id)]

    def _points(self, card: Scorecard, node: Content | Criterion) -> str:
        return format_points(
            printed_points(card.score(node.id).points, card.filled.rounding), self.language
        )

    def _periods(self, card: Scorecard, criterion: Criterion) -> dict[str | None, Criterion]:
        """Return the criterion as the unit signed it, for each period in which evidence decides it."""
        derived = self._evidence(card.unit).participation.derived
        return {
            period: signed
            for period in derived
            for signed in derived[period]
            if signed.id == criterion.id
        }

    def _outcomes(self, card: Scorecard, criterion: Criterion) -> list[Outcome]:
        evidence = self._evidence(card.unit)
        periods = self._periods(card, criterion).items()
        return [
            outcome
            for period, signed in periods
            for outcome in outcomes_of(signed, evidence, period)
        ]

    def _result(self, card: Scorecard, criterion: Criterion) -> str:
        periods = self._periods(card, criterion)
        if len(periods) > 1:
            return self._say("mean_points", self._points(card, criterion))
        period, signed = periods.popitem()
        return Phrases(self._evidence(card.unit), period, self.language).of(signed, brief=True)

    def _results(self, cards: Sequence[Scorecard], criterion: Criterion) -> list[str]:
        """Return a line for each different result, after the units that have it."""
        units = defaultdict[str, list[str]](list)
        for card in cards:
            result = self._result(card, criterion)
            title = card.filled.nodes[criterion.id].title
            if title != criterion.title:
                result = f"{title.in_(self.language)}: {result}"
            units[result].append(card.title.in_(self.language))
        if len(units) == 1 and len(cards) == len(self.standings) > 1:
            return [self._say("all_alike", len(cards), *units)]
        mark = ":" if criterion.slot is None else "."
        return [f"{', '.join(names)}{mark} {result}." for result, names in units.items()]

    def _at_standard(self, node: Content | Criterion, cards: Sequence[Scorecard]) -> Iterator[str]:
        if not cards:
            yield self._say("nobody")
            return
        points = [card.score(node.id).points for card in cards]
        if node.points:
            reached = sum(_reaches(card, node) for card in cards)
            missed = sum(earned.high is not None and earned.high < node.points for earned in points)
            undecided = len(cards) - reached - missed
            sentence = self._say(
                "at_standard", reached, len(cards), format_points(node.points, self.language)
            )
        else:
            known = [earned.exact for earned in points if earned.exact is not None]
            undecided = len(cards) - len(known)
            sentence = self._say(
                "added", sum(value > 0 for value in known), sum(value < 0 for value in known)
            )
        if undecided < len(cards):
            yield sentence
        if undecided:
            yield self._say("undecided", undecided, len(cards))

    def _against_target(self, units: Sequence[Sequence[Outcome]]) -> Iterator[str]:
        """Yield how many met their targets, unless some unit is scored by something else."""
        if not any(units) or not all(_goals(outcomes) for outcomes in units if outcomes):
            return
        verdicts = [_verdict(outcomes) for outcomes in units]
        exceeded = verdicts.count(1)
        if verdicts.count(None) < len(units):
            met = self._say("met", exceeded + verdicts.count(0), len(units))
            yield self._say("exceeded", met, exceeded, len(units)) if exceeded else f"{met}."
        if None in verdicts:
            yield self._say("undecided", verdicts.count(None), len(units))

    def _is_additive(self, node: Node | None) -> bool:
        """Say whether figures of several units can be added; an index on a fixed base cannot."""
        measure = (
            self.standings.covenant.measures.get(node.name) if isinstance(node, Symbol) else None
        )
        if measure is None or measure.quantity.range.exact is not None:
            return False
        if measure.merge is not None:
            return measure.merge == "sum"
        return measure.quantity.unit in (Unit.COUNT, Unit.MONEY)

    def _sums(self, units: dict[str, list[Outcome]]) -> Iterator[str]:
        """Yield the sums of figures over the units that have both sides of a comparison."""
        if self.standings.covenant.periods:
            return  # a figure of each period may be a flow or a stock
        pairs = defaultdict[
            tuple[Symbol, Basis | None, Node | None], dict[str, tuple[Fraction, Fraction]]
        ](dict)
        for unit, outcomes in units.items():
            for outcome in outcomes:
                indicator = outcome.indicator
                part, whole = indicator.share or (indicator.result, indicator.reference)
                if not isinstance(part, Symbol) or not self._is_additive(part):
                    continue
                basis = None if indicator.share else indicator.basis
                is_own_target = basis is Basis.TARGET and indicator.direction > 0
                reference = (
                    outcome.figures[indicator.share[1]] if indicator.share else outcome.reference
                )
                value = outcome.figures[part]
                if (
                    value is not None
                    and reference is not None
                    and (is_own_target or self._is_additive(whole))
                ):
                    pairs[part, basis, whole][unit] = (value, reference)
        for (measure, basis, _), figures in pairs.items():
            if len(figures) > 1:
                yield self._sum(measure, basis, figures)
                yield from self._change(
                    measure, {unit: value for unit, (value, _) in figures.items()}
                )

    def _sum(
        self, measure: Symbol, basis: Basis | None, figures: dict[str, tuple[Fraction, Fraction]]
    ) -> str:
        language = self.language
        total = sum((value for value, _ in figures.values()), Fraction(0))
        reference = sum((value for _, value in figures.values()), Fraction(0))
        text = format_number(total, language)
        if basis is Basis.BEFORE:
            text += f", {format_change(total, reference, measure.quantity, language)}"
        elif reference > 0 and basis is None:
            counts = f"{text}/{format_number(reference, language)}"
            text = say(
                "sentences.equals", language, counts, format_share(total, reference, language)
            )
        elif reference > 0:
            text += f", {format_plan(total, reference, language)}"
        return self._say(
            "sum", len(figures), figure_title(self.standings.covenant, measure.name, language), text
        )

    def _change(self, measure: Symbol, figures: dict[str, Fraction]) -> Iterator[str]:
        """Yield the change of a sum from last year, over the unmerged units that have the figure in both years."""
        previous = self.previous
        declared = previous.covenant.measures.get(measure.name) if previous else None
        if (
            previous is None
            or declared is None
            or declared.quantity.unit is not measure.quantity.unit
        ):
            return
        evidence = evidence_of(previous.bloc, previous.stage)
        before = {
            unit: evidence.of(unit).figures[measure.name]
            for unit in figures
            if unit in previous
            and not self._evidence(unit).registration.merged_from
            and measure.name in evidence.of(unit).figures
        }
        if before:
            now = sum((figures[unit] for unit in before), Fraction(0))
            change = format_change(
                now, sum(before.values(), Fraction(0)), measure.quantity, self.language
            )
            yield self._say("last_year", len(before), format_number(now, self.language), change)


def _reaches(card: Scorecard, node: Content | Criterion) -> bool:
    low = card.score(node.id).points.low
    return low is not None and low >= node.points


def _listed(cards: Sequence[Scorecard], node: Content | Criterion) -> list[Scorecard]:
    ordered = sorted(cards, key=lambda card: -(card.score(node.id).points.low or 0))
    return ordered if len(ordered) <= MAX_LISTED else ordered[:HIGHEST_LISTED]


def _goals(outcomes: Sequence[Outcome]) -> list[Outcome]:
    """Return the goals of the awards; that of a bonus may lie higher, and is no target to meet."""
    return [
        outcome for outcome in outcomes if outcome.has_goal and outcome.line.effect is Effect.AWARD
    ]


def _verdict(outcomes: Sequence[Outcome]) -> int | None:
    """Return -1 if a goal is missed, None if one is open, 1 if all are met and one exceeded, else 0."""
    verdicts = {outcome.verdict for outcome in _goals(outcomes)}
    return next((verdict for verdict in (-1, None, 1, 0) if verdict in verdicts), None)
