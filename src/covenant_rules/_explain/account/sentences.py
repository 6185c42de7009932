"""The sentence of a criterion in an account: its results, then its points with every cap that applied.

An example is "Late reports: 1; initiatives: 4; earns 17.5 points, a bonus of 5 (at most 5)."

An entry's `kind` is the line's effect, such as `bonus`, or a step, such as a cap or `gate` (an unmet `only_if`).
`Effect.AWARD` is that of a scoring line.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from functools import reduce
from operator import add

from attrs import frozen

from covenant_rules._common.language import Language, key_for_count, say
from covenant_rules._engine.compiled.covenant import (
    Content,
    Covenant,
    Criterion,
    Effect,
    Group,
    Item,
    Line,
    groups_of,
    lines_of,
)
from covenant_rules._engine.compiled.printed_numbers import (
    format_number,
    format_points,
    printed_points,
    round_without_crossing,
)
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.compiled.titles import line_title, upper_first
from covenant_rules._engine.compiled.unscored import is_for_information
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.model.caps import CAPS
from covenant_rules._engine.model.terms import Combine
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._explain.account.advice_sentence import advice_sentence
from covenant_rules._explain.account.entered import entered_row, entered_text
from covenant_rules._explain.account.line_workings import workings_of
from covenant_rules._explain.account.means import (
    FEW_PERIODS,
    has_same_points_throughout,
    mean_working,
)
from covenant_rules._explain.account.other_posts import periods_without
from covenant_rules._explain.account.period_lists import grouped_by_text
from covenant_rules._explain.account.phrases import Phrases, figure_title
from covenant_rules._explain.account.sums import ROUNDING, balancing_steps, step_title
from covenant_rules._explain.rules.line_clauses import GRADED
lazy from covenant_rules._engine.scoring.scorecard import Scorecard
lazy from covenant_rules._explain.account.ledger import Entry
lazy from covenant_rules._explain.advice.requirements import Requirement

MAX_RUN_ON = 40  # characters of a period's results that need no line of their own
MAX_LINE = 100  # the same for the results of all periods
LINE_DEPTH = 3  # content, criterion, line
# These take the place of the rules.
REPLACING_STEPS = ("not_applicable", "stated", "stated_in_period")


@frozen
class Sentences:
    """Words the criteria of one unit.

    Attributes:
        requirements: what would give more points, by the id of the criterion.
        has_headings: whether a heading gives the points of each criterion, so that its sentence need not add up.
    """

    card: Scorecard
    evidence: UnitEvidence
    language: Language
    requirements: Mapping[str, Requirement]
    has_headings: bool = True

    def of(self, criterion: Criterion, entries: Sequence[Entry]) -> str:
        """Return the sentence of *criterion*: its results, its points, any veto, and where linked figures are from.

        It is "" where the heading and the periods below it say all, as for a mark by judgement.
        """
        if self.is_plain_mark(criterion, entries):
            return ""
        clauses = [self._results(criterion), *self._points(criterion, entries)]
        clauses.append(self.short_of_standard(criterion))
        if any(line.id in self.card.vetoes for line in criterion.lines):
            clauses.append(self._say("veto"))
        clauses += dict.fromkeys(self._origins(criterion))
        clauses = list(filter(None, clauses))
        if self.has_headings and self._repeats_the_working(criterion, clauses):
            return ""
        return upper_first("; ".join(clauses)) + "."

    def _repeats_the_working(self, criterion: Criterion, clauses: list[str]) -> bool:
        """Say whether *clauses* are just "mean of 12 periods; earns 9 points", and the working of that mean follows."""
        points = self.card.criteria[criterion.id].points
        count = len(self.evidence.participation.counted_periods)
        bare = [self._say("mean_of_periods", count), self._amount(Effect.AWARD, points)]
        if clauses != bare or points.exact is None:
            return False
        return bool(mean_working(criterion, points.exact, self.evidence, self.language))

    def is_plain_mark(self, criterion: Criterion, entries: Sequence[Entry]) -> bool:
        """Say whether *criterion* is a mark by judgement about which its heading tells all.

        It is the same in each period, no cap or rounding has changed it, and it is not taken from other results.
        """
        kinds = [entry.kind for entry in entries]
        rules = [line.rule.id for line in criterion.lines]
        if not self.has_headings or kinds != [Effect.AWARD] or rules != [GRADED]:
            return False
        points = printed_points(self.card.criteria[criterion.id].points, self.card.filled.rounding)
        periods = self.evidence.participation.counted_periods
        marks = [
            self.evidence.report.values.get(id_at_period(name, period))
            for name in next(criterion.lines).measures
            for period in periods
        ]
        return (
            points.exact is not None
            and marks == [points.exact] * len(periods)
            and not any(self._origins(criterion))
        )

    def short_of_standard(self, node: Content | Criterion) -> str:
        """Return "19.996 before rounding, which is short of the standard" if *node* is printed as 20 of 20; else ""."""
        points = self.card.score(node.id).points
        looks_full = printed_points(points, self.card.filled.rounding).exact == node.points
        if not looks_full or points.exact is None or points.exact >= node.points:
            return ""
        unrounded = format_points(round_without_crossing(points.exact, node.points), self.language)
        return say("clauses.before_rounding", self.language, unrounded)

    def workings(
        self, criterion: Criterion, entries: Sequence[Entry], period: str | None = None
    ) -> Iterator[str]:
        """Yield how the rules of *criterion* gave its points in *period*, or in a year that is scored as one."""
        evidence = self.evidence
        if not evidence.participation.is_scored_from_evidence(criterion, period):
            return
        # What a line's rule gives is an entry with the id of that line. A `gate` entry follows if the line's
        # condition, such as "only at full points", took those points away.
        entry_ids = {entry.id for entry in entries}
        gated_line_ids = {entry.of[-1] for entry in entries if entry.kind == "gate"}
        counted_line_ids = entry_ids - gated_line_ids
        yield from workings_of(criterion, evidence, period, self.language, counted_line_ids)

    def _origins(self, criterion: Criterion) -> Iterator[str]:
        """Yield the origin of each figure of *criterion* that is linked to other results, or that waits for them."""
        for key, figure in self.evidence.linked.items():
            measure = key.partition("@")[0]
            if any(measure in line.measures for line in criterion.lines):
                title = self.card.filled.measures[measure].title.in_(self.language)
                wording = "links.awaited" if figure.value.exact is None else "links.taken"
                yield say(wording, self.language, title, figure.origin.in_(self.language))

    def advice(self, criterion: Criterion) -> Iterator[str]:
        """Yield which figures would earn more, if the unit lacks standard points."""
        requirement = self.requirements.get(criterion.id)
        if self.evidence is not None and requirement is not None:
            yield advice_sentence(criterion, requirement, self.evidence, self.language)

    def by_period(self, node: Content | Criterion, entries: Sequence[Entry]) -> Iterator[str]:
        """Yield the results or the entered points of each period that counts, and their mean.

        Periods with the same results are named together, such as "January – March, June: 0."
        """
        evidence = self.evidence
        if not _has_periods_to_tell(evidence, node):
            return
        counted = evidence.participation.counted_periods
        texts = {period: self._period_text(evidence, node, entries, period) for period in counted}
        texts = {period: text for period, text in texts.items() if text}
        of_all = len(texts) == len(counted)
        results = grouped_by_text(self.card.filled, texts, self.language, of_all=of_all)
        # Short results run on in one line. So do those of many periods, with their mean, if that line stays short.
        joined = "; ".join(results)
        is_brief = len(counted) > FEW_PERIODS and 0 < len(joined) <= MAX_LINE
        runs_on = is_brief or 0 < max(map(len, results), default=0) <= MAX_RUN_ON
        lines = [f"{upper_first(line)}." for line in ([joined] if runs_on else results)]

        # Last, show how the periods' points give those of the year, unless all are alike.
        total = self.card.score(node.id).points.exact
        is_told_once = of_all and len(results) == 1 and has_same_points_throughout(node, evidence)
        if total is not None and len(counted) > 1 and not is_told_once:
            working = mean_working(node, total, evidence, self.language)
            lines = [f"{lines[0]} {working}".rstrip()] if is_brief else [*lines, working]
        yield from lines

    def _period_text(
        self,
        evidence: UnitEvidence,
        node: Content | Criterion,
        entries: Sequence[Entry],
        period: str | None,
    ) -> str:
        """Return what the account says of a node in a period that counts; "" if there is nothing to say."""
        participation = evidence.participation
        row = entered_row(evidence.report, node.id, period)
        entered = entered_text(evidence.report, row, self.language) if row else ""
        if isinstance(node, Content):  # its criteria tell the periods without such points
            return entered
        if participation.is_scored_from_evidence(node, period):
            text = Phrases(evidence, period, self.language).of(node, brief=True)
            return ". ".join([text, *self.workings(node, entries, period)])
        if entered and period not in participation.overridden_by_content.get(node.id, ()):
            return entered
        if not entered and period in periods_without(evidence, node.id):
            return ""
        # It is exempt, or its content is exempt or has points. Any points of its own then do not count.
        applies = any(other.id == node.id for other in participation.applying[period])
        if applies and not participation.is_exempt(node.id, period):
            remark = say("ledger.in_content", self.language)
        else:
            remark = say("ledger.step_not_applicable", self.language)
        return f"{entered}, {remark}" if entered else remark

    def step(
        self, kind: str, node: Covenant | Content | Criterion, entries: Sequence[Entry]
    ) -> str:
        """Return what a step did, with the reason where somebody gave one."""
        # Caps, means and rounding follow from the covenant. Any other step has its words in its entry.
        if kind in CAPS:
            return self._in_each_period(step_title(kind, node, self.language))
        if kind in ("combine", ROUNDING):
            return step_title(kind, node, self.language)
        return next(entry.text for entry in entries if entry.kind == kind).in_(self.language)

    def _say(self, key: str, *values: object) -> str:
        return say(f"sentences.{key}", self.language, *values)

    def _in_each_period(self, cap: str) -> str:
        """Return the words of a *cap*, with "in each period" if there are periods: their mean may lie below it."""
        return self._say("in_each_period", cap) if self.card.filled.periods else cap

    def _format(self, points: Interval) -> str:
        return format_points(printed_points(points, self.card.filled.rounding), self.language)

    def _amount(self, effect: Effect, points: Interval) -> str:
        """Return "earns 8 points", "a bonus of 2" or "a penalty of 1"."""
        key = f"sentences.{effect}"
        printed = printed_points(points, self.card.filled.rounding).exact
        if effect is Effect.AWARD and printed is not None:
            key = key_for_count(key, printed)
        return say(key, self.language, self._format(points))

    def _results(self, criterion: Criterion) -> str:
        """Return the first part of the sentence: the unit's results, or just "mean of 4 periods"."""
        participation = self.evidence.participation
        # These are the ids of the periods that count. A year without periods gives `[None]`.
        periods = list(participation.scored_from_figures)
        if _has_periods_to_tell(self.evidence, criterion):  # they follow the sentence
            return self._say("mean_of_periods", len(periods)) if len(periods) > 1 else ""
        if not participation.is_scored_from_evidence(criterion, None):
            return ""  # the points are stated or the unit is exempt, so it has no results
        return Phrases(self.evidence, period=None, language=self.language).of(criterion)

    def _points(self, criterion: Criterion, entries: Sequence[Entry]) -> Iterator[str]:
        """Yield the second part of the sentence: what the criterion earns, or that its points are still open."""
        score = self.card.criteria[criterion.id]
        step_entries = [entry for entry in entries if len(entry.of) < LINE_DEPTH]
        # Stated points or an exemption, for example, leave no entries of lines.
        has_lines = len(step_entries) < len(entries)
        if has_lines and self._is_told_by_its_periods(criterion, entries):
            # The lines hold only the periods with figures, and would read "earns 34 points, plus 16.67".
            has_lines = False
            yield from self._replacing_steps(criterion, step_entries)
        elif not has_lines:
            yield from (self.step(entry.kind, criterion, step_entries) for entry in step_entries)
        if score.points.exact is None:
            yield self._say("open")
        elif has_lines and is_for_information(criterion):
            yield self._say("unscored")
        elif has_lines:
            yield from self._points_of_lines(criterion, entries, step_entries)
        elif score.points.exact or score.applies:  # an exempt unit is not told "earns 0 points"
            yield self._amount(Effect.AWARD, score.points)

    def _is_told_by_its_periods(self, criterion: Criterion, entries: Sequence[Entry]) -> bool:
        """Say whether *criterion* has points for single periods, and nothing that only the amounts of lines tell.

        That would be a cap, a waiver or a like step in a period with figures.
        """
        # The entry of a rule has its line's id, and is no step.
        step_kinds = {entry.kind for entry in entries if entry.id != entry.of[-1]}
        if "stated_in_period" not in step_kinds:
            return False
        has_other_steps = not step_kinds <= {*REPLACING_STEPS, "absent", ROUNDING}
        return not (has_other_steps and self.evidence.participation.needs_figures(criterion))

    def _replacing_steps(
        self, criterion: Criterion, step_entries: Sequence[Entry]
    ) -> Iterator[str]:
        """Yield what takes the place of the rules in some periods: entered points, and perhaps an exemption."""
        for entry in step_entries:
            if entry.kind in REPLACING_STEPS:
                text = self.step(entry.kind, criterion, [entry])
                yield self._say("in_a_period", text) if entry.kind == "not_applicable" else text

    def _points_of_lines(
        self, criterion: Criterion, entries: Sequence[Entry], step_entries: Sequence[Entry]
    ) -> Iterator[str]:
        """Yield amounts that add up to the printed points: "earns 8 points, a bonus of 3, less 1 (REASON)"."""
        total = self.card.criteria[criterion.id].points
        # First what the lines give: the points earned, the bonus and the penalty.
        amounts, untold_steps = self._amounts_by_effect(criterion, entries, step_entries)
        clauses = [text for _, text in amounts]
        # Then what the criterion's caps and rounding change, so that the printed amounts add up.
        changes = balancing_steps(
            (points for points, _ in amounts), untold_steps, total, self.card.filled.rounding
        )
        for kind, change in changes.items():
            clauses.append(self._change_text(criterion, kind, change, step_entries))
        yield ", ".join(clauses)
        # An exemption, or points stated for a period, are mentioned even if they change nothing.
        for kind in ("not_applicable", "stated_in_period"):
            if kind in untold_steps and kind not in changes:
                yield self.step(kind, criterion, step_entries)
        if len(clauses) > 1 and not self.has_headings:  # no heading gives the sum
            yield self._say("in_all", self._format(total))

    def _change_text(
        self, criterion: Criterion, kind: str, change: Fraction, step_entries: Sequence[Entry]
    ) -> str:
        """Return what one step, such as a cap or the rounding, does to the points: "less 1 (REASON)"."""
        amount = format_points(abs(change), self.language)
        reason = self.step(kind, criterion, step_entries)
        # The cap `penalty` limits the sum of the penalties, and `net_low` what is left of them after the bonuses.
        is_cap_on_penalties = kind in ("penalty", "net_low")
        if is_cap_on_penalties:  # it gives points back: "plus 2 (at most 5 may be taken off)"
            cap = format_points(abs(getattr(criterion.limits, kind)), self.language)
            return self._in_each_period(self._say(f"returned_{kind}", amount, cap))
        return self._say("more" if change > 0 else "less", amount, reason)

    def _amounts_by_effect(
        self, criterion: Criterion, entries: Sequence[Entry], step_entries: Sequence[Entry]
    ) -> tuple[list[tuple[Interval, str]], dict[str, Interval]]:
        """Return the points earned, the bonus and the penalty with their words, and the criterion's steps left to tell.

        For 8 points and a bonus of 7 that the criterion caps at 5, these are
        `[(8, "earns 8 points"), (7, "a bonus of 7")]` and `{"bonus": -2}`. No amount is a range here.
        """
        untold_steps = {entry.kind: entry.points for entry in step_entries}
        combined_effects = _effects_not_simply_added(criterion)
        amounts: list[tuple[Interval, str]] = []
        for effect in (Effect.AWARD, Effect.BONUS, Effect.PENALTY):
            line_entries = _entries_of_lines(criterion, effect, entries)
            if not line_entries:
                continue
            points = reduce(add, (entry.points for entry in line_entries))
            # What changed a single line, such as its own cap, is told in brackets.
            adjustments = [entry for entry in line_entries if entry.kind != effect]
            if self.card.filled.periods:  # the results of each period say where a figure is missing
                adjustments = [entry for entry in adjustments if entry.kind != "absent"]
            remarks = [self._remark(entry, criterion) for entry in adjustments]
            # So is taking the mean or the best of lines (`combine`), if only lines of this effect are combined.
            if combined_effects == {effect} and "combine" in untold_steps:
                points += untold_steps.pop("combine")
                remarks += self._combination(criterion, effect)
            # An amount of 0 is left out, unless it is the first or has a remark.
            if points.exact or remarks or not amounts:
                printed = printed_points(points, self.card.filled.rounding)
                # A penalty's entries are negative, but its words are "a penalty of 2".
                text = self._amount(effect, -printed if effect is Effect.PENALTY else printed)
                if remarks:
                    text += f" ({'; '.join(dict.fromkeys(remarks))})"
                amounts.append((printed, text))
        return amounts, untold_steps

    def _remark(self, entry: Entry, criterion: Criterion) -> str:
        """Return what a step did to one line, such as "at most 5" or "waived (REASON)"."""
        line = next(line for line in criterion.lines if line.id == entry.of[-1])
        if entry.kind == "cap" and line.at_most is not None:
            return self._cap(criterion, [line], line.at_most)
        remark = self.step(entry.kind, criterion, [entry])
        # An unmet condition may concern just "one period or more".
        if entry.kind == "gate" and self.card.filled.periods:
            remark = self._say("in_a_period", remark)
        return self._with_line_titles(criterion, [line], remark)

    def _cap(self, criterion: Criterion, capped: Sequence[Line], cap: Fraction) -> str:
        remark = self._say("at_most", format_points(cap, self.language))
        return self._with_line_titles(criterion, capped, self._in_each_period(remark))

    def _with_line_titles(self, criterion: Criterion, lines: Sequence[Line], remark: str) -> str:
        """Return a *remark*, such as "at most 5", that concerns only these *lines* of a criterion.

        The sentence adds all bonuses into one amount, and so the penalties and the scoring lines. If other lines are
        in that amount, the remark must say which it means: "“Initiatives” alone: at most 5".
        """
        others = [
            line for line in criterion.lines if line.effect is lines[0].effect and line not in lines
        ]
        if not others:
            return remark
        shared = {measure for line in others for measure in line.measures}
        titles = []
        for line in lines:
            # A line without a title of its own goes by its measure, if that tells it from the others.
            if line.title == criterion.title and line.measures and line.measures[0] not in shared:
                titles.append(figure_title(self.card.filled, line.measures[0], self.language))
            else:
                titles.append(line_title(self.card.filled, line.id).in_(self.language))
        return self._say("of_lines", "”, “".join(dict.fromkeys(titles)), remark)

    def _combination(self, criterion: Criterion, effect: Effect) -> Iterator[str]:
        """Yield how lines are combined other than by adding, such as "the best of its parts", and groups' caps."""
        if effect is Effect.AWARD and criterion.combine is not Combine.SUM:
            awards = [item for item in criterion.items if item.effect is Effect.AWARD]
            yield self._combined(criterion.combine, awards)
        for group in groups_of(criterion.items):
            lines = list(lines_of(group.members))
            if group.combine is not Combine.SUM:
                remark = self._combined(group.combine, group.members)
                yield self._with_line_titles(criterion, lines, remark)
            if group.at_most is not None:
                yield self._cap(criterion, lines, group.at_most)

    def _combined(self, combine: Combine, items: Sequence[Item]) -> str:
        """Return how *items* give one amount; a mean names their weights if they differ."""
        weights = [format_number(item.weight, self.language, exactly=True) for item in items]
        if combine is Combine.MEAN and len(set(weights)) > 1:
            return self._say("weighted_mean", " : ".join(weights))
        return self._say(combine)


def _has_periods_to_tell(evidence: UnitEvidence, node: Content | Criterion) -> bool:
    """Say whether *node* has figures or points of its own in some period, or its year's points count only in some."""
    if not evidence.covenant.periods:
        return False
    participation = evidence.participation
    if any(
        id_at_period(node.id, period) in participation.stated
        for period in participation.counted_periods
    ):
        return True
    if isinstance(node, Content):
        return False
    if node.id in participation.stated:
        return node.id in participation.overridden_by_content
    return participation.needs_figures(node)


def _entries_of_lines(
    criterion: Criterion, effect: Effect, entries: Sequence[Entry]
) -> list[Entry]:
    """Return those *entries* that belong to the lines of *criterion* with one *effect*, such as its bonuses."""
    line_ids = {line.id for line in criterion.lines if line.effect is effect}
    return [entry for entry in entries if len(entry.of) == LINE_DEPTH and entry.of[-1] in line_ids]


def _effects_not_simply_added(criterion: Criterion) -> set[Effect]:
    """Return the kinds of lines that are grouped, averaged, or of which the best is taken."""
    effects = {item.effect for item in criterion.items if isinstance(item, Group)}
    if criterion.combine is not Combine.SUM:
        effects.add(Effect.AWARD)
    return effects
