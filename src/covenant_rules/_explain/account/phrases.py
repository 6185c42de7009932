"""Puts a unit's results into the words of a report, such as "26/27, or 96.3 %, above the target of 90 % by …".

The first fragment, which gives the result, is the *lead*. A *comparison* with a target, a plan or an earlier figure
may follow. A rule may also have its *own wording*, a sentence by its author into which the figures are filled.

A result whose formula is a `Symbol` is a *bare figure*, just as it was reported.
An *index* is a result against a fixed base such as 100, so that only its per cent means something.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from fractions import Fraction

from attrs import frozen

from covenant_rules._common.language import Language, key_for_count, say
from covenant_rules._common.stages import is_six_months
from covenant_rules._engine.compiled.covenant import Covenant, Criterion, Effect, Line, Source
from covenant_rules._engine.compiled.printed_numbers import (
    format_figure,
    format_number,
    format_share,
    round_without_crossing,
    to_finite_decimal,
)
from covenant_rules._engine.compiled.setting_units import printed_quantity
from covenant_rules._engine.compiled.switches import Role, id_at_period, split_variable_name
from covenant_rules._engine.compiled.titles import bare_title, measure_title, states_points
from covenant_rules._engine.formula.labels import figure_label_of
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS, Quantity, Unit
from covenant_rules._engine.formula.tree import Node, Symbol
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._explain.account.outcomes import (
    MET_VERDICTS,
    GoalVerdict,
    Outcome,
    outcomes_behind,
    outcomes_of,
    value_at,
)
from covenant_rules._explain.rules.conditions import HUNDRED, PERCENT
from covenant_rules._explain.rules.figure_names import FigureNames, bloc_figure_name
from covenant_rules._explain.rules.indicators import Basis, is_sum


def lower_first(title: str) -> str:
    """Return a title as it stands inside a sentence; abbreviations and proper names keep their capitals.

    "Late reports" becomes "late reports", but "GDP growth" and "Hòa Lợi" stay.
    """
    first, _, rest = title.partition(" ")
    is_second_capitalised = rest[:1].isalpha() and rest.partition(" ")[0].istitle()
    # "Số" (number of) and "Điểm" (points) are common nouns, even before a name.
    is_name = is_second_capitalised and first not in ("Số", "Điểm")
    # One accented letter is a word too, as in "Ý kiến" (opinion).
    is_word = first[1:].islower() or (len(first) == 1 and not first.isascii())
    return title[0].lower() + title[1:] if is_word and not is_name else title


def figure_title(covenant: Covenant, name: str, language: Language) -> str:
    """Return the title of a measure, or of an aggregate of the bloc, inside a sentence."""
    # The key of `bloc:mean:late` is ("mean", "late"), and that of `late` is ("late",).
    role, key = split_variable_name(name)
    title = lower_first(bare_title(measure_title(covenant, key[-1]).in_(language)))
    if role is Role.BLOC:
        return say("clauses.bloc_in", language, say(f"clauses.bloc_{key[0]}", language), title)
    return title


def format_gap(
    result: Fraction,
    reference: Fraction,
    quantity: Quantity,
    language: Language,
    *,
    relative: bool = False,
) -> str:
    """Return how far *result* lies from *reference*, with its per cent of the reference: "20 (25 %)" for 100 and 80.

    Dates differ by days and levels by levels, without a per cent. Rates differ by percentage points,
    and get the per cent only if *relative*.
    """
    gap = abs(result - reference)
    if quantity.unit is Unit.DATE:
        return format_figure(gap, Quantity(Unit.DAY), language)
    if quantity.unit in UNITS_IN_WORDS:
        return say(key_for_count("sentences.levels", gap), language, format_number(gap, language))
    text = format_figure(gap, quantity, language)
    if quantity.unit is Unit.PERCENT:
        if reference == HUNDRED.value:  # of 100 %, a percentage point is also one per cent
            return text
        text = format_figure(gap, Quantity(Unit.PERCENTAGE_POINT), language)
        if not relative:
            return text
    # A per cent of zero or of a negative number would mean nothing.
    return f"{text} ({format_share(gap, reference, language)})" if reference > 0 else text


def format_change(
    now: Fraction,
    before: Fraction,
    quantity: Quantity,
    language: Language,
    *,
    is_index: bool = False,
    since: str = "period",
    amount: Callable[[Fraction], str] | None = None,
) -> str:
    """Return how a figure changed *since* the `period` before, last `year`, or its same `months`.

    From 80 to 100 it is "up 20 (25 %) on the previous period (80)", and for an index only the per cent.
    *amount* prints a number with its unit of measure, where *quantity* does not know that.
    """
    then = say(f"sentences.since_{since}", language)
    if now == before:
        return say("sentences.unchanged", language, then)
    key = "sentences.rose" if now > before else "sentences.fell"
    if is_index:
        return say(key, language, format_share(abs(now - before), before, language), then)
    if amount is not None:
        gap = amount(abs(now - before))
        if before > 0:  # a per cent of zero or less would mean nothing
            gap += f" ({format_share(abs(now - before), before, language)})"
        return f"{say(key, language, gap, then)} ({amount(before)})"
    text = say(key, language, format_gap(now, before, quantity, language), then)
    return f"{text} ({format_figure(before, quantity, language)})"


def format_plan(
    result: Fraction,
    due: Fraction,
    pace: Fraction,
    language: Language,
    *,
    is_index: bool = False,
    amount: Callable[[Fraction], str] | None = None,
) -> str:
    """Return how much of a plan is done: "reaching 80 % of the plan (5,000), short of it by 20 %".

    *due* is what had to be done by now, and is above zero. *pace* is its share of the whole plan, such as 1/2
    after half a year; a result is then compared with that pace. *amount* prints the plan with its unit.
    """
    plan = due / pace
    required = 100 * pace
    # 99.996 % must not be printed as the 100 % that are required.
    done = round_without_crossing(100 * result / plan, required)
    text = say("sentences.of_plan", language, format_number(done, language))
    if amount is not None:
        text += f" ({amount(plan)})"
    elif not is_index:  # the plan of an index is just its base, such as 100
        text += f" ({format_number(plan, language)})"
    if pace != 1:  # "…, short of the required pace of 50 % by 10 percentage points"
        name = say("sentences.pace", language)
        goal = say("sentences.goal", language, name, format_figure(required, PERCENT, language))
        if result == due:
            return f"{text}, {say('sentences.met', language, goal)}"
        key = "sentences.exceeded" if result > due else "sentences.short"
        return f"{text}, {say(key, language, format_gap(done, required, PERCENT, language), goal)}"
    # The whole plan is due, and "reaching 100 %" needs no further word.
    if result == due:
        return text
    key = "sentences.over_plan" if result > due else "sentences.under_plan"
    return say(key, language, text, format_number(abs(done - 100), language))


def format_progress(
    result: Fraction, yearly: Fraction, language: Language, basis: Basis = Basis.PLAN
) -> str:
    """Return how much of a year's plan or target is done; after six months the rest is no shortfall.

    >>> format_progress(Fraction(874), Fraction(2000), "en", Basis.TARGET)
    'reaching 43.7 % of the target'
    """
    done = round_without_crossing(100 * result / yearly, HUNDRED.value)
    return say(f"sentences.of_{basis}", language, format_number(done, language))


def printed_result(outcome: Outcome) -> Fraction:
    """Return a known result, rounded so that it stays on its side of every limit."""
    assert outcome.result is not None
    if isinstance(outcome.indicator.result, Symbol):  # a reported figure keeps its decimals
        return to_finite_decimal(outcome.result)
    references = [] if outcome.reference is None else [outcome.reference]
    return round_without_crossing(
        outcome.result, Fraction(0), HUNDRED.value, *outcome.limits, *references
    )


def _printed_reference(outcome: Outcome, result_as_printed: Fraction) -> Fraction:
    """Return a known reference. Endless decimals, as of a mean, are rounded, but not onto a result that differs."""
    assert outcome.reference is not None
    finite = to_finite_decimal(outcome.reference)
    is_rounded = finite != outcome.reference
    if is_rounded and outcome.result not in (None, outcome.reference):
        return round_without_crossing(outcome.reference, result_as_printed)
    return finite


def _is_change_of(outcome: Outcome, comparison: Outcome) -> bool:
    """Say whether *outcome* only repeats the rise or fall that another outcome, the *comparison*, tells.

    A comparison of 100 with last period's 80 reads "up 20 (25 %)". An outcome that is the growth rate of 25 %,
    or the difference of 20, of those same two figures then needs no lead of its own.
    """
    indicator = comparison.indicator
    if indicator.basis is not Basis.BEFORE or comparison.result is None or not comparison.reference:
        return False  # it tells no change from an earlier figure, or one from 0
    if set(outcome.figures) != {indicator.result, indicator.reference} or outcome.indicator.share:
        return False  # the outcome is made of other figures, or is a part of a whole
    gap = abs(comparison.result - comparison.reference)
    is_growth_rate = (
        outcome.indicator.quantity.unit is Unit.PERCENT
        and indicator.quantity.unit is not Unit.PERCENT
    )
    if is_growth_rate:
        gap = 100 * gap / comparison.reference
    return outcome.result == gap


def _adds_to(outcome: Outcome, earlier: Outcome) -> bool:
    """Say whether an outcome only adds a comparison to a figure that *earlier* has given."""
    figure = outcome.indicator.result
    if isinstance(figure, Symbol) and figure == earlier.indicator.result:
        return outcome.line.rule.wording is None  # a rule's own wording is a lead of its own
    return _is_change_of(outcome, earlier)


def _lead_with_same_figure(
    outcome: Outcome, outcomes: Sequence[Outcome], leads: Sequence[str]
) -> str | None:
    """Return the lead that has given the figure of *outcome*, or None; only the first *outcomes* have *leads* yet."""
    worded = zip(outcomes, leads, strict=False)
    return next((lead for earlier, lead in worded if _adds_to(outcome, earlier)), None)


def _lead_with_same_wording(lead: str, earlier_leads: Sequence[str]) -> str:
    """Return an earlier lead that begins with *lead*, as "26 of 27 files, or 96.3 %" may; or else *lead*."""
    return next((earlier for earlier in earlier_leads if earlier.startswith(f"{lead}, ")), lead)


def _is_computed_by_rule(outcome: Outcome) -> bool:
    return figure_label_of(outcome.indicator.result) is not None  # only such a figure has a label


def _without_repeated_figures(
    outcomes: Sequence[Outcome], computed: Sequence[Outcome]
) -> list[Outcome]:
    """Return *outcomes* without the bare figures that an earlier one already lists in its brackets.

    The *computed* outcomes are not counted as earlier ones, since they list no figures in brackets.
    """
    kept = []
    for index, outcome in enumerate(outcomes):
        before = [earlier for earlier in outcomes[:index] if earlier not in computed]
        if not _is_listed(outcome, before):
            kept.append(outcome)
    return kept


def _is_listed(outcome: Outcome, before: Sequence[Outcome]) -> bool:
    """Say whether an outcome is a bare figure, compared with nothing, that an earlier one lists among its parts.

    A sum lists its parts in brackets. A share, a rule's own wording and a bare figure have no such list.
    """
    if outcome.indicator.basis is not None or outcome.line.rule.wording is not None:
        return False
    return any(
        outcome.indicator.result in earlier.figures
        and earlier.indicator.share is None
        and earlier.line.rule.wording is None
        and not isinstance(earlier.indicator.result, Symbol)
        for earlier in before
    )


def _tell_only_an_index(outcomes: Sequence[Outcome]) -> bool:
    """Say whether the outcomes are just an index against its plan, against the period before, or both.

    Its bare number, such as 105, would say nothing. "Reaching 105 % of the plan" is then all that is printed.
    """
    # A growth rate of 5 % beside 105 against 100 tells nothing more, and is ignored.
    indicators = [
        outcome.indicator
        for outcome in outcomes
        if not any(_is_change_of(outcome, other) for other in outcomes)
    ]
    bases = {indicator.basis for indicator in indicators}
    if len(bases) < len(indicators):  # two plans, say, would have to be told apart
        return False
    # Unless its basis is the period before, it is a plan. That is "reached" only where more is better.
    return all(
        indicator.is_index and (indicator.basis is Basis.BEFORE or indicator.more_is_better)
        for indicator in indicators
    )


def _needs_own_title(outcome: Outcome) -> bool:
    """Say whether a result needs more than the criterion's title, which is enough for a scoring line's rate or mark.

    Only a figure's own title says what is counted, or in which unit of money.
    """
    is_rate_or_mark = outcome.indicator.quantity.unit in (Unit.PERCENT, Unit.POINTS)
    has_money = any(symbol.quantity.unit is Unit.MONEY for symbol in outcome.figures)
    return not is_rate_or_mark or has_money or outcome.line.effect is not Effect.AWARD


def _is_amount_to_reach(outcome: Outcome) -> bool:
    """Say whether more is better, and the result is a number rather than a date, a level or a yes."""
    indicator = outcome.indicator
    return indicator.more_is_better and indicator.quantity.unit not in UNITS_IN_WORDS


@frozen
class Phrases:
    """Words the outcomes of one unit in one period.

    After six months, what is left of a year's target is no shortfall, and a yearly ceiling is not met yet.
    """

    evidence: UnitEvidence
    period: str | None
    language: Language

    def of(self, criterion: Criterion, *, brief: bool = False) -> str:
        """Return all results of *criterion*, such as "files: 26, above the target of 20 by 6; late reports: 3".

        *brief* leaves out the titles that a heading above them gives.
        """
        outcomes = outcomes_of(criterion, self.evidence, self.period)
        if brief and len(outcomes) == 1 and (completion := self.completion(outcomes[0])):
            return completion  # "reaching 121 % of the target, …" says it all
        # Several different results need their titles even under a heading.
        always_titled = not brief or len({outcome.indicator.result for outcome in outcomes}) > 1
        # Outcomes such as "late reports: 0" are summed up as "nothing that costs points", unless a penalty struck.
        avoided = self._avoided_penalties(outcomes, criterion)
        others = [outcome for outcome in outcomes if outcome not in avoided]
        texts = self._texts_by_figure(others, criterion, brief=brief, always_titled=always_titled)
        penalties = (line for line in criterion.lines if line.effect is Effect.PENALTY)
        if avoided and all(map(self._gives_nothing, penalties)):
            texts.append(self._say("no_penalty"))
        return "; ".join(texts)

    def _texts_by_figure(
        self, outcomes: list[Outcome], criterion: Criterion, *, brief: bool, always_titled: bool
    ) -> list[str]:
        """Return each figure once, with all its comparisons: "files: 26, above the target of 20 by 6, up 2 …"."""
        behind: list[Outcome] = []
        computed: list[Outcome] = []
        if not brief:
            # A rule may compute a figure from others. What that rule measures is then told too.
            lines = [outcome.line for outcome in outcomes]
            behind = outcomes_behind(lines, self.evidence, self.period)
            computed = list(filter(_is_computed_by_rule, outcomes + behind))
        distinct = _without_repeated_figures(outcomes + behind, computed)
        leads = self._leads(distinct, computed, criterion, brief=brief, always_titled=always_titled)
        parts_by_lead = {lead: [lead] for lead in leads}
        for outcome, lead in zip(distinct, leads, strict=True):
            if outcome.result is not None:
                parts_by_lead[lead].append(self.comparison(outcome, printed_result(outcome)))
        return [", ".join(filter(None, parts)) for parts in parts_by_lead.values()]

    def _leads(
        self,
        outcomes: Sequence[Outcome],
        computed: Sequence[Outcome],
        criterion: Criterion,
        *,
        brief: bool,
        always_titled: bool,
    ) -> list[str]:
        """Return the lead of each outcome, such as "files: 26"; outcomes about one figure get the same.

        *computed* are those whose result a rule computes from other figures. *brief* says that the criterion's
        heading stands just before. Unless *always_titled*, a rate or a mark goes without its title.
        """
        is_only_an_index = _tell_only_an_index(outcomes)
        # The figures that need not be listed again. Those of a computed figure get words of their own.
        shown: set[Node | None] = {symbol for outcome in computed for symbol in outcome.figures}
        leads: list[str] = []
        for outcome in outcomes:
            if outcome.result is None:  # a figure is missing
                leads.append(self._pending_text(outcome, is_computed=outcome in computed))
                continue
            # The bare number of an index says nothing, so its lead is empty.
            lead = "" if is_only_an_index else _lead_with_same_figure(outcome, outcomes, leads)
            if lead is None:
                at_heading = self.stands_after_title(brief=brief) and not leads
                lead = self._new_lead(
                    outcome, criterion, shown, always_titled=always_titled, at_heading=at_heading
                )
            if outcome.line.rule.wording is not None:  # an author's sentence stands only once
                lead = _lead_with_same_wording(lead, leads)
            leads.append(lead)
            shown |= {outcome.indicator.result, outcome.indicator.reference}
        return leads

    def _avoided_penalties(self, outcomes: list[Outcome], criterion: Criterion) -> list[Outcome]:
        """Return the outcomes, such as "late reports: 0", that are too many to be told one by one.

        Tables of offices list dozens of things that would cost points, and mostly none happened.
        A single one is worded like any outcome, and is not returned.
        """
        avoided = [outcome for outcome in outcomes if self._is_avoided_penalty(outcome, criterion)]
        return avoided if len(avoided) > 1 else []

    def completion(self, outcome: Outcome) -> str:
        """Return "reaching 121 % of the target, above it by 21 %" for a figure reported in per cent of its target.

        A bare "121 %" would be read as the rate itself. For any other outcome, this is "".
        """
        indicator = outcome.indicator
        full = HUNDRED.value
        # Such a figure is known by three signs. First, it is reported directly, as a per cent.
        if not isinstance(indicator.result, Symbol) or indicator.quantity.unit is not Unit.PERCENT:
            return ""
        # Second, it is held against 100 %, and may exceed that, as an ordinary rate cannot.
        is_ordinary_rate = indicator.quantity.high == full
        if outcome.result is None or outcome.reference != full or is_ordinary_rate:
            return ""
        # Third, that is a target of "at least 100 %". A strict one would be "more than 100 %".
        if indicator.basis is not Basis.TARGET or not indicator.more_is_better or indicator.strict:
            return ""
        key = "of_estimate" if self.is_of_estimate(outcome) else "of_target"
        text = self._say(key, format_number(outcome.result, self.language))
        # At mid-year, what is left to do is not called a shortfall.
        if outcome.result == full or (self._has_months_left and outcome.result < full):
            return text
        gap = format_number(abs(outcome.result - full), self.language)
        return self._say("over_plan" if outcome.result > full else "under_plan", text, gap)

    def is_of_estimate(self, outcome: Outcome) -> bool:
        """Say whether a figure's title calls its target “dự toán”, the estimate of a budget."""
        figure = outcome.indicator.result
        if not isinstance(figure, Symbol):
            return False
        return "so với dự toán" in measure_title(self.evidence.covenant, figure.name).vi.casefold()

    @property
    def _has_months_left(self) -> bool:
        stage = self.evidence.bloc_evidence.stage
        is_june = is_six_months(stage, themed=self.evidence.covenant.themed)
        return is_june and self.period is None  # a period has a target of its own

    def _so_far(self, outcome: Outcome, reference: Fraction) -> str:
        """Return how a result stands to a goal that the second half of the year will decide; "" for any other.

        It reads "reaching 43.7 % of the target (2,000)" or "still within the year's limit (40)", with the
        printed *reference*. A rate, a broken ceiling and a target that is already reached are judged at once.
        """
        indicator = outcome.indicator
        if not self._has_months_left or outcome.result is None or outcome.reference is None:
            return ""
        # A figure such as the bloc's mean is of six months too.
        is_of_bloc = bloc_figure_name(indicator.reference, self.language) != ""
        is_yearly = outcome.is_yearly_amount and not is_of_bloc
        goal = format_figure(reference, indicator.quantity, self.language)
        is_met = outcome.verdict in MET_VERDICTS
        if is_yearly and outcome.is_yearly_ceiling:
            return self._say("within_so_far", goal) if is_met else ""
        if is_met or not indicator.more_is_better or indicator.basis is None:
            return ""
        if is_yearly and 0 <= outcome.result < outcome.reference:
            progress = format_progress(
                outcome.result, outcome.reference, self.language, indicator.basis
            )
            # The base of an index, such as 100, is not worth naming.
            return progress if indicator.is_index else f"{progress} ({goal})"
        # A loss so far is no per cent of its target, and a rate of completion is one already.
        if is_yearly or self.completion(outcome):
            return self._say("against", self._goal(outcome, reference))
        return ""

    def _gives_nothing(self, line: Line) -> bool:
        return value_at(line.formula, self.evidence, self.period) == 0

    def _is_avoided_penalty(self, outcome: Outcome, criterion: Criterion) -> bool:
        """Say whether an outcome only tells that something which would cost points did not happen.

        That is a reported 0, such as no late reports, which is compared with nothing and which only penalties use.
        A level is never one, since its 0 is a named level like any other.
        """
        figure = outcome.indicator.result
        if outcome.result != 0 or outcome.indicator.basis or not isinstance(figure, Symbol):
            return False
        if outcome.line.effect is not Effect.PENALTY or figure.quantity.unit is Unit.LEVEL:
            return False
        return all(
            line.effect is Effect.PENALTY and self._gives_nothing(line)
            for line in criterion.lines
            if figure.name in line.measures
        )

    def _say(self, key: str, *values: object) -> str:
        return say(f"sentences.{key}", self.language, *values)

    def _title(self, symbol: Symbol) -> str:
        return figure_title(self.evidence.covenant, symbol.name, self.language)

    def title_and_figure(
        self, symbol: Symbol, value: Fraction, quantity: Quantity
    ) -> tuple[str, str]:
        """Return the title and the value of a reported figure, such as `("forest (ha)", "120")`."""
        return self._title(symbol), format_figure(value, quantity, self.language)

    def stands_after_title(self, *, brief: bool) -> bool:
        """Say whether the criterion's title stands just before its results, so that "result:" would add nothing."""
        return brief

    def _figure(self, symbol: Symbol, value: Fraction | None) -> str:
        """Return a figure's title with its value, "late reports: 3", or with the reason why it has none."""
        if value is not None:
            return ": ".join(self.title_and_figure(symbol, value, symbol.quantity))
        name = id_at_period(symbol.name, self.period)
        if name in self.evidence.linked:  # it is taken from other results, which are undecided
            return say("links.open_at_source", self.language, self._title(symbol))
        rejection = self.evidence.report.invalid.get(name)
        if rejection is None:
            return self._say("missing", self._title(symbol))
        return self._say("rejected", self._title(symbol), rejection)

    def _figures(self, outcome: Outcome) -> str:
        figures = [self._figure(symbol, value) for symbol, value in outcome.figures.items()]
        has_commas = any(", " in figure for figure in figures)
        return ("; " if has_commas else ", ").join(figures)

    def _pending_text(self, outcome: Outcome, *, is_computed: bool) -> str:
        """Return the words for a result that is not known yet, with its goal in brackets if it has one."""
        text = self._figures(outcome)
        if is_computed:
            text = self._say("figure_open", self._computed_title(outcome.indicator.result))
        if outcome.reference is None or not outcome.has_goal:
            return text
        return f"{text} ({self._goal(outcome, outcome.reference)})"

    def _goal(self, outcome: Outcome, reference: Fraction) -> str:
        """Return the reference with its name, such as "the target of 90 %"; it may be a figure of the bloc."""
        figure = format_figure(reference, outcome.indicator.quantity, self.language)
        of_bloc = bloc_figure_name(outcome.indicator.reference, self.language)
        if of_bloc:
            return self._say("goal_of_bloc", of_bloc, figure)
        return self._say("goal", self._say(str(outcome.indicator.basis)), figure)

    def _new_lead(
        self,
        outcome: Outcome,
        criterion: Criterion,
        shown: set[Node | None],
        *,
        always_titled: bool,
        at_heading: bool,
    ) -> str:
        """Return a known result with any title that it needs; the sentence has given the *shown* figures already."""
        result = printed_result(outcome)
        if isinstance(outcome.indicator.result, Symbol):  # as it was reported: "late reports: 3"
            title, text = self._bare_figure(outcome, result, criterion, always_titled=always_titled)
        else:
            text = format_figure(result, outcome.indicator.quantity, self.language)
            if share_lead := self._share_lead(outcome, text, always_titled=always_titled):
                return share_lead  # "26/27, or 96.3 %"
            title = self.title_of(outcome)
            if not shown.issuperset(outcome.figures):  # "total: 5 (minor: 3, serious: 2)"
                text += f" ({self._own_wording(outcome.line) or self._figures(outcome)})"
        # Right after the criterion's heading, the title "result" would add nothing.
        repeats_heading = at_heading and title == self._say("result")
        return f"{title}: {text}" if title and not repeats_heading else text

    def _bare_figure(
        self, outcome: Outcome, result: Fraction, criterion: Criterion, *, always_titled: bool
    ) -> tuple[str, str]:
        """Return the title, or "" if none is needed, and the words for a figure as it was reported."""
        symbol = outcome.indicator.result
        assert isinstance(symbol, Symbol)
        quantity = outcome.indicator.quantity
        title, figure = self.title_and_figure(symbol, result, quantity)
        criterion_title = lower_first(bare_title(criterion.title.in_(self.language)))
        if criterion_title in (title, self._title(symbol)):
            title = self._say("result")  # rather than the criterion's title again
        if own_wording := self._own_wording(outcome.line):
            # Lines with the same rule have the same wording. If each has one figure, its title tells them apart.
            shares_its_rule = sum(line.rule is outcome.line.rule for line in criterion.lines) > 1
            needs_title = shares_its_rule and len(outcome.line.sources) == 1
            return (title if needs_title else ""), own_wording
        # After the title "mỗi báo cáo chậm trừ 2 điểm" (2 points off for each late report),
        # a bare 3 could be read as points, so it becomes "3 cases".
        if quantity.unit is Unit.COUNT and states_points(title) and figure[-1].isdigit():
            figure = say(key_for_count("sentences.cases", result), self.language, figure)
        needs_title = always_titled or _needs_own_title(outcome)
        return (title if needs_title else ""), figure

    def _share_lead(self, outcome: Outcome, percent: str, *, always_titled: bool) -> str:
        """Return a lead such as "26/27, or 96.3 %", with any title; "" unless a part and a whole are known.

        It is *always_titled* unless it is the only result under its criterion's heading.
        """
        indicator = outcome.indicator
        if indicator.share is None:
            return ""
        part_symbol, whole_symbol = indicator.share
        part, whole = outcome.figures.get(part_symbol), outcome.figures.get(whole_symbol)
        # Where one figure fills both of a rule's parameters, "plans out of plans: 18/18" would say nothing.
        if part is None or whole is None or part_symbol == whole_symbol:
            return ""
        counts = f"{format_number(part, self.language)}/{format_number(whole, self.language)}"
        title = self._computed_title(indicator.result)  # "" if the covenant gives the share none
        if own_wording := self._own_wording(outcome.line):  # it replaces the title and the counts
            text = own_wording
        elif always_titled:  # "files on time out of files due: 26/27"
            title = title or self._say("part_of", *map(self._title, indicator.share))
            text = f"{title}: {counts}"
        elif _needs_own_title(outcome):  # as for money, even under a heading: "fees paid: 26/27"
            text = f"{title or self._title(part_symbol)}: {counts}"
        else:
            text = counts
        if whole == 0 and not indicator.has_value_if_whole_is_zero:
            return text  # there is no per cent to give
        if whole != 0 and HUNDRED.value * part / whole == outcome.result:
            # Both read "26/27, or 96.3 %" in English, but Vietnamese has a word for an achievement.
            key = "reaches" if indicator.more_is_better else "equals"
        else:  # the result is not the quotient, as in "0/0, counted as 100 %"
            key = "counts_as"
        return self._say(key, text, percent)

    def _kind_title(self, outcome: Outcome) -> str:
        """Return a title for a formula that has none: its kind as the covenant wrote it, such as a mean."""
        result = outcome.indicator.result
        names = FigureNames(self.evidence.covenant, self.language, in_full=False)
        for source in outcome.line.sources.values():
            if source.node == result and source.making is not None:
                return names.kind(source, source.making)
        return self._say("sum" if is_sum(result) else "result")

    def _computed_title(self, formula: Node) -> str:
        """Return the title of the computed measure with this *formula*, or ""; "A: b" becomes "A (b)"."""
        for computed in self.evidence.covenant.computed.values():
            if computed.source.node == formula:
                title, _, aspect = lower_first(computed.title.in_(self.language)).partition(": ")
                return f"{title} ({aspect})" if aspect else title
        return ""

    def _own_wording(self, line: Line) -> str:
        """Return the figures in the words of the rule's author, if it has some and all are known."""
        if line.rule.wording is None:
            return ""
        # The wording has a field for each of the rule's figures, and may have one for each numeric setting.
        sources = dict(line.sources)
        for setting in line.rule.settings:
            formula = line.bound.get(setting.name)
            if isinstance(formula, Node):
                sources[setting.name] = Source(formula, printed_quantity(line, setting))
        figures = {}
        for name, source in sources.items():
            value = value_at(source.node, self.evidence, self.period)
            if value is None:
                return ""
            figures[name] = format_figure(value, source.quantity, self.language)
        return line.rule.wording.in_(self.language).format_map(figures)

    def title_of(self, outcome: Outcome) -> str:
        """Return the name of the figure that is the result of *outcome*."""
        result = outcome.indicator.result
        if isinstance(result, Symbol):
            return self._title(result)
        return self._computed_title(result) or self._kind_title(outcome)

    def comparison(self, outcome: Outcome, printed: Fraction) -> str:
        """Return how the *printed* result stands to its target, its plan or the figure before; "" if it has none.

        The numbers of *outcome* are exact, and "reaching 80 % of …" is worked out from its exact reference.
        """
        indicator = outcome.indicator
        if indicator.basis is None:
            return ""
        if outcome.reference is None:  # "the target is not known"
            name = bloc_figure_name(indicator.reference, self.language)
            return self._say("no_reference", name or self._say(indicator.basis))
        reference = _printed_reference(outcome, printed)
        if not outcome.has_cases:  # no gap is named: "0/0, counted as 100 %, against the target …"
            return self._say("against", self._goal(outcome, reference))
        if indicator.basis is Basis.BEFORE:  # "up 20 (25 %) on the previous period (80)"
            return format_change(
                printed, reference, indicator.quantity, self.language, is_index=indicator.is_index
            )
        if so_far := self._so_far(outcome, reference):
            return so_far
        if indicator.basis is Basis.PLAN and reference > 0 and _is_amount_to_reach(outcome):
            # It reads "reaching 80 % of the plan (5,000), short of it by 20 %".
            _, due_share = indicator.reference_and_due_share
            return format_plan(
                printed, outcome.reference, due_share, self.language, is_index=indicator.is_index
            )
        return self._goal_comparison(outcome, printed, reference)

    def _goal_comparison(self, outcome: Outcome, result: Fraction, reference: Fraction) -> str:
        """Return whether the printed *result* meets the printed *reference*, or how far it lies from it."""
        assert outcome.reference is not None
        indicator = outcome.indicator
        goal = self._goal(outcome, reference)
        if outcome.result == outcome.reference:
            # An equal result misses a goal such as "more than 90 %". Without a verdict it is just "equal to …".
            keys = {GoalVerdict.JUST_MET: "met", GoalVerdict.MISSED: "not_passed", None: "level"}
            return self._say(keys[outcome.verdict], goal)
        if indicator.relative:
            # A gap in per cent of the target decides points, so it is not taken from rounded figures.
            exact_result = outcome.result or Fraction(0)
            gap = format_gap(
                exact_result, outcome.reference, indicator.quantity, self.language, relative=True
            )
        else:
            gap = format_gap(result, reference, indicator.quantity, self.language)
        is_exceeded = outcome.verdict is GoalVerdict.EXCEEDED
        if _is_amount_to_reach(outcome):  # "short of the target of 90 % by 2 percentage points"
            return self._say("exceeded" if is_exceeded else "short", gap, goal)
        # For a ceiling, a date or a level, say on which side the result lies, and then whether that is good.
        if indicator.quantity.unit is Unit.DATE:
            side = "later" if result > reference else "earlier"
        else:
            side = "above" if result > reference else "below"
        text = self._say(side, gap, goal)
        if outcome.verdict is None:  # the rule does not show whether more or less is better
            return text
        return self._say("so_met" if is_exceeded else "so_missed", text)  # "…, which meets it"
