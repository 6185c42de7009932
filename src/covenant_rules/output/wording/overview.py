"""What a report says of a whole bloc: how many units met each target, and their sums. It judges nothing."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction
from functools import cached_property
from itertools import groupby

from attrs import evolve, frozen

from covenant_rules.account.outcomes import MET_VERDICTS, GoalVerdict, Outcome, outcomes_of
from covenant_rules.account.phrases import Phrases
from covenant_rules.compiled.covenant import Content, Covenant, Criterion, Effect
from covenant_rules.compiled.printed_numbers import (
    format_points,
    printed_points,
    round_without_crossing,
)
from covenant_rules.compiled.setting_units import AMOUNT_UNITS
from covenant_rules.compiled.titles import (
    bare_title,
    bracketed_addition,
    measure_title,
    states_points,
)
from covenant_rules.formula.interval import Interval
from covenant_rules.output.wording.bloc_sums import Addend, Sum, UnitFigures, add_up
from covenant_rules.output.wording.half_year import (
    is_half_year_of_bloc,
    is_open,
    is_progress_review,
    quoted_titles,
)
from covenant_rules.output.wording.last_year import LastYear
from covenant_rules.output.wording.predecessors import Predecessors, predecessors_of
from covenant_rules.output.wording.read_reports import has_reported
from covenant_rules.output.wording.sum_words import SumWords
from covenant_rules.output.wording.typed_targets import measure_of
from covenant_rules.scoring.assessment import assess, standards_of
from covenant_rules.scoring.evidence import UnitEvidence, evidence_of
from covenant_rules.scoring.scorecard import Scorecard, Status
from covenant_rules.scoring.standing import Standings
from covenant_rules.text.language import Language, Text, say
from covenant_rules.text.stages import is_half_year
from covenant_rules.wording.indicators import Basis
from covenant_rules.wording.line_clauses import GRADED

MAX_LISTED = 15  # units whose results are all named
HIGHEST_LISTED = 5  # in a larger bloc
MAX_PERIODS_LISTED = 4  # of more, a unit's line gives the mean
ROUND_SHARES = (90, 75, 60, 50)  # per cent of the standard points


@frozen
class CriterionTexts:
    """The *summary* of a criterion, the *sums* of each period, and the *results* of the units as lines."""

    summary: str
    sums: Sequence[str] = ()
    results: Sequence[str] = ()
    has_figures: bool = True  # whether the results say more than the points
    totals: Sequence[Sum] = ()  # those that it words


@frozen
class Overview:
    """Sentences about the units of *standings*; *previous* are those of the year before.

    A paper about several blocs gives the *predecessors*, since a unit may come from another.
    A movement that *is_running* has not had the time to meet its targets, whatever its stage is called.
    """

    standings: Standings
    language: Language
    previous: Standings | None = None
    predecessors: Predecessors | None = None
    is_running: bool = False

    @property
    def is_interim(self) -> bool:
        """Whether some of the time for the targets is still to come."""
        return self.is_running or is_half_year(self.standings.stage)

    @cached_property
    def is_review(self) -> bool:
        """Whether these are six months of which only the progress is told."""
        return is_progress_review(self.standings)

    @cached_property
    def last_year(self) -> LastYear:
        """The figures with which this year's are compared."""
        predecessors = self.predecessors
        if predecessors is None:
            (predecessors,) = predecessors_of([(self.standings, self.previous)])
        return LastYear(self.standings, self.previous, predecessors)

    def of_content(self, content: Content) -> str:
        """Return how many units reached the standard points, and the points of each."""
        cards = self.taking_part(content)
        sentences = [*self._at_standard(content, cards)]
        if cards:
            sentences += self._exempt(content)
        criteria = [criterion for criterion in content.criteria if criterion.points]
        flawless = sum(
            not card.contents[content.id].stated
            and all(
                self.reaches(card, criterion)
                for criterion in criteria
                if self.applies(card, criterion)
            )
            for card in cards
        )
        if flawless and len(criteria) > 1:
            if all(self.applies(card, criterion) for card in cards for criterion in criteria):
                sentences.append(self._say("all_criteria", flawless, len(cards), len(criteria)))
            else:
                sentences.append(self._say("all_that_apply", flawless, len(cards)))
        if len(cards) > MAX_LISTED:  # else the points of each follow
            sentences += self._distribution(content, cards)
        sentences += self._points_of_units(cards, content)
        if blank := self.without_figures(content):
            sentences.append(self._say("without_figures", quoted_titles(blank)))
        return " ".join(sentences)

    def without_figures(self, content: Content) -> list[Criterion]:
        """Return the criteria of which a review of progress has nothing to tell, so that they share a sentence."""
        if not self.is_review:
            return []
        blank = []
        for criterion in content.criteria:
            cards = self.scored_in(content, criterion)
            if cards and not any(self.has_figures(card, criterion) for card in cards):
                blank.append(criterion)
        return blank

    def has_figures(self, card: Scorecard, criterion: Criterion) -> bool:
        """Say whether the points of a unit in a criterion are known, or any of its results."""
        if not is_open(card, criterion):
            return True
        return any(outcome.result is not None for outcome in self.outcomes(card, criterion))

    def of_criterion(self, content: Content, criterion: Criterion) -> CriterionTexts:
        """Return what holds of the bloc in a criterion, and the results of its units."""
        taking_part = [card for card in self.taking_part(content) if self.applies(card, criterion)]
        cards = [card for card in taking_part if not card.contents[content.id].stated]
        outcomes = {card.unit: self.outcomes(card, criterion) for card in cards}
        sentences = [*self._against_target(cards, list(outcomes.values()))]
        by_points = not _all_have_goals(list(outcomes.values()))
        if by_points and (cards or not taking_part):
            sentences += self._at_standard(criterion, cards)
        if cards:
            sentences += self._exempt(criterion)
        if len(cards) < len(taking_part):
            sentences.append(self._say("stated", len(taking_part) - len(cards)))
        has_goals = any(map(goals_of, outcomes.values()))
        if not has_goals and _reads_as_rules(self.standings.covenant, criterion):
            points = list(self._points_of_units(cards, criterion))
            if not criterion.points:  # only the few that gained or lost are named
                return CriterionTexts(" ".join([*sentences, *points]))
            return CriterionTexts(" ".join(sentences), results=points, has_figures=False)
        totals = self.sums([criterion])
        heading = bare_title(criterion.title.in_(self.language))
        sums = [self.sum_words(total).sentence(heading) for total in totals]
        if not self.standings.covenant.periods:
            sentences += sums
            sums = []
        reporting = [
            card
            for card in cards
            if any(outcome.result is not None for outcome in outcomes[card.unit])
        ]
        results = self._results(_listed(reporting, criterion), criterion, with_points=by_points)
        if len(reporting) > MAX_LISTED:
            results.insert(0, self._say("highest_follow", HIGHEST_LISTED))
        has_figures = bool(self.standings.covenant.periods) or not _is_mark(criterion)
        return CriterionTexts(" ".join(sentences), sums, results, has_figures, totals)

    def as_common_criterion(self, content: Content, criterion: Criterion) -> Criterion:
        """Return a slot that all units fill with the same indicator as an ordinary criterion, else *criterion*."""
        if criterion.slot is None:
            return criterion
        cards = self.scored_in(content, criterion)
        fillings = {self._filling(card, criterion) for card in cards}
        if len(cards) <= 1 or len(fillings) > 1 or None in fillings:
            return criterion
        signed = next(one for one in cards[0].filled.criteria if one.id == criterion.id)
        return evolve(signed, slot=None)

    def _filling(self, card: Scorecard, slot: Criterion) -> tuple[str, frozenset[object]] | None:
        """Return the title of a unit's indicator, with its figures and their directions; None if it has none."""
        figures = set[object]()
        for outcome in self.outcomes(card, slot):
            for figure in outcome.figures:
                measure = measure_of(self.standings, card.unit, figure.name)
                name = figure.name if measure is None else measure.id
                figures.add((name, outcome.indicator.direction))
        if not figures:
            return None
        return card.filled.nodes[slot.id].title.vi.casefold(), frozenset(figures)

    def of_targets(self, content: Content, slots: Sequence[Criterion]) -> dict[str, list[str]]:
        """Return the results of each unit in the *slots* of a content, in the order of rank."""
        results = defaultdict[str, list[str]](list)
        for card in self.taking_part(content):
            for slot in slots:
                if any(outcome.result is not None for outcome in self.outcomes(card, slot)):
                    title = bare_title(card.filled.nodes[slot.id].title.in_(self.language))
                    results[card.unit].append(f"{title}: {self.result(card, slot)}.")
        return results

    def achievements(self, card: Scorecard) -> Iterator[str]:
        """Yield the criteria in which a unit met all its targets."""
        for criterion in card.filled.criteria:
            outcomes = self.outcomes(card, criterion)
            if self.is_under_ceiling_so_far(outcomes):
                continue
            is_own = criterion.slot is not None and bool(outcomes) and not goals_of(outcomes)
            if verdict_of(outcomes) in MET_VERDICTS or (is_own and self.reaches(card, criterion)):
                title = bare_title(criterion.title.in_(self.language))
                result = self.result(card, criterion)
                figure, _, rest = result.partition(": ")
                if addition := bracketed_addition(figure, title):
                    yield f"{title} ({addition}): {rest}."
                else:
                    yield f"{title}: {result}."

    def is_under_ceiling_so_far(self, outcomes: Sequence[Outcome]) -> bool:
        """Say whether a target seems met only because half of the year's cases are still to come."""
        if not self.is_interim or verdict_of(outcomes) not in MET_VERDICTS:
            return False
        return any(map(is_yearly_ceiling, goals_of(outcomes)))

    def _say(self, key: str, *values: object) -> str:
        return say(f"overview.{key}", self.language, *values)

    def evidence(self, unit: str) -> UnitEvidence:
        """Return the figures of a unit."""
        return evidence_of(self.standings.bloc, self.standings.stage).of(unit)

    def taking_part(self, content: Content) -> list[Scorecard]:
        """Return the classified units to which a content applies."""
        cards = (result.card for result in self.standings)
        return [card for card in cards if card.is_classified and self.applies(card, content)]

    def applies(self, card: Scorecard, node: Content | Criterion) -> bool:
        """Say whether a unit is scored in *node*."""
        return standards_of(self.evidence(card.unit))[node.id].applies

    def _comparable(self, card: Scorecard, node: Content | Criterion) -> Interval:
        """Return the points that are held against the declared standard."""
        assessment = assess(card, self.evidence(card.unit), node.id)
        return card.score(node.id).points if assessment is None else assessment.comparable_points

    def reaches(self, card: Scorecard, node: Content | Criterion) -> bool:
        """Say whether a unit surely has the standard points."""
        low = self._comparable(card, node).low
        return low is not None and low >= node.points

    def misses(self, card: Scorecard, node: Content | Criterion) -> bool:
        """Say whether a unit surely lacks the standard points."""
        high = self._comparable(card, node).high
        return high is not None and high < node.points

    def _portion(self, card: Scorecard, node: Content | Criterion) -> Fraction:
        return standards_of(self.evidence(card.unit))[node.id].portion

    def _exempt(self, node: Content | Criterion) -> Iterator[str]:
        """Yield the units that the counts leave out."""
        cards = (result.card for result in self.standings if result.card.is_classified)
        names = [card.title for card in cards if not self.applies(card, node)]
        if 0 < len(names) <= MAX_LISTED:
            yield self._say("exempt", Text.joined("; ", names))

    def points(self, card: Scorecard, node: Content | Criterion) -> Interval:
        """Return the points as tables print them, unless they would seem to reach a mark that they miss."""
        points = card.score(node.id).points
        printed = printed_points(points, card.filled.rounding)
        if points.exact is not None and printed.exact is not None:
            marks = [node.points * self._portion(card, node)]
            if isinstance(node, Content):
                marks += _marks(node)
            if any((points.exact >= mark) != (printed.exact >= mark) for mark in marks):
                return Interval.point(round_without_crossing(points.exact, *marks))
        return printed

    def points_text(self, card: Scorecard, criterion: Criterion) -> str:
        """Return the points of a unit, with its own standard if it is exempt in part."""
        if self.is_review and is_open(card, criterion):  # a range says nothing of progress
            return "—"
        points = format_points(self.points(card, criterion), self.language)
        return self._with_standard(points, self._portion(card, criterion), criterion)

    def _with_standard(self, text: str, portion: Fraction, node: Content | Criterion) -> str:
        """Return *text* with the standard of a unit that is exempt in part."""
        if portion == 1 or not node.points:
            return text
        standard = round_without_crossing(node.points * portion)
        return self._say("own_standard", text, format_points(standard, self.language))

    def _points_of_units(
        self, cards: Sequence[Scorecard], node: Content | Criterion
    ) -> Iterator[str]:
        """Yield the sentence that names the points of the units, the highest first."""
        scored = [card for card in cards if card.score(node.id).points.exact is not None]
        if not node.points:
            scored = [card for card in scored if card.score(node.id).points.exact]
        elif all(card.score(node.id).points.exact == node.points for card in cards):
            return
        listed = _listed(scored, node)
        clauses = []
        groups = groupby(listed, lambda card: (self.points(card, node), self._portion(card, node)))
        for (points, portion), equals in groups:
            names = [card.title.in_(self.language) for card in equals]
            key = "unit_points" if len(names) == 1 else "equal_points"
            shown = points
            if not node.points and points.exact is not None and points.exact < 0:
                key = "lost_points"
                shown = -points
            clause = self._say(key, joined_names(names), format_points(shown, self.language))
            clauses.append(self._with_standard(clause, portion, node))
        if clauses:
            yield self._say(
                "points" if len(listed) == len(scored) else "highest", "; ".join(clauses)
            )

    def _periods(self, card: Scorecard, criterion: Criterion) -> dict[str | None, Criterion]:
        """Return the criterion as the unit signed it, for each period in which evidence decides it."""
        participation = self.evidence(card.unit).participation
        return {
            period: signed
            for period in participation.derived
            for signed in card.filled.criteria
            if signed.id == criterion.id and participation.is_scored_from_evidence(signed, period)
        }

    def outcomes(self, card: Scorecard, criterion: Criterion) -> list[Outcome]:
        """Return the results of a unit in a criterion, for all periods."""
        evidence = self.evidence(card.unit)
        periods = self._periods(card, criterion).items()
        return [
            outcome
            for period, signed in periods
            for outcome in outcomes_of(signed, evidence, period)
        ]

    def phrases(self, card: Scorecard, period: str | None = None) -> Phrases:
        """Return what words the outcomes of a unit."""
        is_mid_year = is_half_year_of_bloc(self.standings)
        return Phrases(self.evidence(card.unit), period, self.language, is_mid_year)

    def result(self, card: Scorecard, criterion: Criterion) -> str:
        """Return the results of a unit in a criterion in words."""
        periods = self._periods(card, criterion)
        if len(periods) > MAX_PERIODS_LISTED:
            return self._say(
                "mean_points", format_points(self.points(card, criterion), self.language)
            )
        results = {
            period: _named_result(self.phrases(card, period), signed)
            for period, signed in periods.items()
        }
        if None in results:
            return results[None]
        return "; ".join(
            f"{period.title.in_(self.language)}: {results[period.id]}"
            for period in card.filled.periods
            if period.id in results
        )

    def _results(
        self, cards: Sequence[Scorecard], criterion: Criterion, *, with_points: bool
    ) -> list[str]:
        """Return a line for each different result, after the units that have it."""
        units = defaultdict[str, list[str]](list)
        for card in cards:
            result = self.result(card, criterion)
            if with_points and self._adds_points(card, criterion):
                key = "earned_in_all" if self.standings.covenant.periods else "earned"
                points = format_points(self.points(card, criterion), self.language)
                result = self._say(key, result, points)
                result = self._with_standard(result, self._portion(card, criterion), criterion)
            title = card.filled.nodes[criterion.id].title
            if title != criterion.title:
                result = f"{title.in_(self.language)}: {result}"
            units[result].append(card.title.in_(self.language))
        if len(units) == 1 and len(cards) == len(self.standings) > 1:
            return [self._say("all_alike", next(iter(units)))]
        mark = ":" if criterion.slot is None else "."
        return [f"{joined_names(names)}{mark} {result}." for result, names in units.items()]

    def _adds_points(self, card: Scorecard, criterion: Criterion) -> bool:
        """Say whether the points of a unit are known, and are not its result already."""
        if not criterion.points or card.score(criterion.id).points.exact is None:
            return False
        return not _is_mark(criterion) and len(self._periods(card, criterion)) <= MAX_PERIODS_LISTED

    def _at_standard(self, node: Content | Criterion, cards: Sequence[Scorecard]) -> Iterator[str]:
        if not cards:
            yield self._say("nobody")
            return
        points = [self._comparable(card, node) for card in cards]
        if node.points:
            reached = sum(self.reaches(card, node) for card in cards)
            missed = sum(self.misses(card, node) for card in cards)
            undecided = len(cards) - reached - missed
            if not reached and isinstance(node, Content) and self.is_review:
                return  # nobody is expected to have a year's points yet
            sentence = self._say(
                "at_standard" if reached else "none_at_standard",
                reached,
                len(cards),
                format_points(node.points, self.language),
            )
        else:
            known = [earned.exact for earned in points if earned.exact is not None]
            undecided = len(cards) - len(known)
            counts = {
                "gained": sum(value > 0 for value in known),
                "lost": sum(value < 0 for value in known),
            }
            moved = [self._say(key, count, len(cards)) for key, count in counts.items() if count]
            sentence = " ".join(moved) or self._say("unmoved")
        if undecided < len(cards):
            yield sentence
        partly_exempt = sum(self._portion(card, node) != 1 for card in cards)
        if partly_exempt and node.points:
            yield self._say("less_applies", partly_exempt, len(cards))
        if undecided and (isinstance(node, Content) or not self._are_late(undecided, cards)):
            yield self._say("undecided", undecided, len(cards))

    def _are_late(self, undecided: int, cards: Sequence[Scorecard]) -> bool:
        """Say whether only units without a report are *undecided*. That is said once for a whole content."""
        pending = (card.unit for card in cards if card.status is Status.PENDING)
        late = sum(not has_reported(self.evidence(unit)) for unit in pending)
        return undecided == late < len(cards)

    def _against_target(
        self, cards: Sequence[Scorecard], units: Sequence[Sequence[Outcome]]
    ) -> Iterator[str]:
        """Yield how many met their targets, unless some unit is scored by something else."""
        if not _all_have_goals(units):
            return
        yield from self.how_many_met(units)
        undecided = sum(verdict_of(outcomes) is None for outcomes in units)
        if undecided and not self._are_late(undecided, cards):
            yield self._say("undecided", undecided, len(units))

    def how_many_met(self, units: Sequence[Sequence[Outcome]]) -> Iterator[str]:
        """Yield how many *units*, each given by its outcomes, met a target; nothing if it is too early."""
        verdicts = [verdict_of(outcomes) for outcomes in units]
        exceeded = verdicts.count(GoalVerdict.EXCEEDED)
        met = exceeded + verdicts.count(GoalVerdict.JUST_MET)
        # Nobody is expected to meet the target of a year in six months.
        is_too_early = not met and self.is_interim and not any(map(is_over_ceiling, units))
        if verdicts.count(None) == len(units) or is_too_early:
            return
        goals = [goal.indicator for outcomes in units for goal in goals_of(outcomes)]
        # "Vượt" says both that a target was bettered and that a limit was broken, so no ceiling gets that word.
        ceilings = [goal for goal in goals if goal.less_is_better]
        are_limits = len(ceilings) == len(goals) and all(
            goal.basis is not Basis.BEFORE for goal in goals
        )
        if any(map(self.is_under_ceiling_so_far, units)):
            key = "within_movement" if self.standings.covenant.themed else "within_so_far"
            yield self._say(key, met, len(units))
        elif are_limits:
            if met:
                yield self._say("within", met, len(units))
            if GoalVerdict.MISSED in verdicts:
                yield self._say("beyond", verdicts.count(GoalVerdict.MISSED), len(units))
        elif not exceeded:
            yield self._say("met" if met else "none_met", met, len(units))
        elif ceilings:
            yield self._say("did_better", met, len(units), exceeded)
        else:
            key = "all_exceeded" if exceeded == met else "exceeded"
            yield self._say(key, met, len(units), exceeded)
        if sum(bool(period.weight) for period in self.standings.covenant.periods) > 1:
            yield self._say("in_every_period")

    def addends(self, criteria: Iterable[Criterion]) -> Iterator[Addend]:
        """Yield what the ranked units give to the sums of *criteria*, period by period."""
        covenant = self.standings.covenant
        wanted = {criterion.id for criterion in criteria}
        outcomes = defaultdict[tuple[str | None, str], list[Outcome]](list)
        for content in covenant.contents:
            for criterion in content.criteria:
                if criterion.id not in wanted:
                    continue
                for card in self.scored_in(content, criterion):
                    if card.status is Status.EXCLUDED:
                        continue
                    evidence = self.evidence(card.unit)
                    for period, signed in self._periods(card, criterion).items():
                        outcomes[period, card.unit] += outcomes_of(signed, evidence, period)
        for period in covenant.period_ids:
            for result in self.standings:
                figures = UnitFigures(self.last_year, result.unit, period)
                yield from figures.addends(outcomes[period, result.unit])

    def scored_in(self, content: Content, criterion: Criterion) -> list[Scorecard]:
        """Return the units whose points in a criterion count."""
        return [
            card
            for card in self.taking_part(content)
            if self.applies(card, criterion) and not card.contents[content.id].stated
        ]

    def sums(self, criteria: Iterable[Criterion]) -> list[Sum]:
        """Return the sums and means of the figures that several units report in *criteria*."""
        return [total for total in add_up(self.addends(criteria)) if len(total.addends) > 1]

    def sum_words(self, total: Sum) -> SumWords:
        """Return the words for a sum of these months."""
        return SumWords(total, self.language, self.is_interim)

    def _distribution(self, content: Content, cards: Sequence[Scorecard]) -> Iterator[str]:
        """Yield how many units reached round shares of the standard; a share that adds nobody is left out."""
        whole = [card for card in cards if self._portion(card, content) == 1]
        ranges = [card.score(content.id).points for card in whole]
        points = [earned.exact for earned in ranges if earned.exact is not None]
        if len(points) < len(whole) or content.points <= 0:
            return
        counts = []
        counted = sum(value >= content.points for value in points)
        for mark in _marks(content):
            reached = sum(value >= mark for value in points)
            if reached > counted:
                least = format_points(mark, self.language)
                counts.append(self._say("from_points", reached, len(whole), least))
            counted = reached
        if counts:
            key = "distribution" if len(whole) == len(cards) else "distribution_of_rest"
            yield self._say(key, "; ".join(counts))


def _marks(content: Content) -> list[Fraction]:
    return [content.points * percent / 100 for percent in ROUND_SHARES]


def _named_result(phrases: Phrases, criterion: Criterion) -> str:
    """Return a result in brief, but never as a number that does not say what it measures."""
    brief = phrases.of(criterion, brief=True)
    if brief[:1].isalpha() and "/" not in brief:  # in brief, a fraction does not name its whole
        return brief
    return phrases.of(criterion)


def joined_names(names: Sequence[str]) -> str:
    """Return a list of *names* in which one with a comma does not read as two."""
    return ("; " if any("," in name for name in names) else ", ").join(names)


def _listed(cards: Sequence[Scorecard], node: Content | Criterion) -> list[Scorecard]:
    ordered = sorted(cards, key=lambda card: -(card.score(node.id).points.low or 0))
    return ordered if len(ordered) <= MAX_LISTED else ordered[:HIGHEST_LISTED]


def goals_of(outcomes: Sequence[Outcome]) -> list[Outcome]:
    """Return what must be met for the standard points; only without that, the target of a bonus counts."""
    goals = [outcome for outcome in outcomes if outcome.has_goal]
    required = [goal for goal in goals if goal.line.effect in (Effect.AWARD, Effect.PENALTY)]
    return required or goals


def is_yearly_ceiling(goal: Outcome) -> bool:
    """Say whether a goal limits an amount, which grows through the year as a rate does not."""
    indicator = goal.indicator
    _, pace = indicator.reference_and_due_share
    return indicator.less_is_better and indicator.quantity.unit in AMOUNT_UNITS and pace == 1


def is_over_ceiling(outcomes: Sequence[Outcome]) -> bool:
    """Say whether a target is lost, whatever the rest of the year brings."""
    return any(
        is_yearly_ceiling(goal) and goal.verdict is GoalVerdict.MISSED
        for goal in goals_of(outcomes)
    )


def _is_mark(criterion: Criterion) -> bool:
    return [line.rule.id for line in criterion.lines] == [GRADED]


def _all_have_goals(units: Sequence[Sequence[Outcome]]) -> bool:
    return any(units) and all(goals_of(outcomes) for outcomes in units if outcomes)


def _reads_as_rules(covenant: Covenant, criterion: Criterion) -> bool:
    """Say whether the figures of a criterion are titled by their scoring rule, as in imported tables."""
    for line in criterion.lines:
        if line.rule.id == GRADED and line.effect is not Effect.AWARD:
            return True
        for name in line.measures:
            title = measure_title(covenant, name)
            if title != criterion.title and states_points(title.vi):
                return True
    return False


def verdict_of(outcomes: Sequence[Outcome]) -> GoalVerdict | None:
    """Return one verdict on all goals: missed if one is, else None if one is open, else the best of them."""
    verdicts = {outcome.verdict for outcome in goals_of(outcomes)}
    precedence = (GoalVerdict.MISSED, None, GoalVerdict.EXCEEDED, GoalVerdict.JUST_MET)
    return next((verdict for verdict in precedence if verdict in verdicts), None)
