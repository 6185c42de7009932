"""Shows a unit the arithmetic behind its points, where a reader could not see it at once.

A *working* reads like "Working: 30 × 4,000 / 5,000 = 24". It follows the criterion's sentence, which has already
given the results, so it repeats as little of them as it can.

A line's `rule` is its formula in a form that can be put into words, the `clause`. `rule.figures` says which figure
each symbol in it stands for, and `rule.subject` is the only figure, if there is just one.
A computed figure's `making` says how it is made from its `parts`. `value_at` is None while a figure is missing.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import partial

from covenant_rules._common.language import Language, Text, decimal_places, say
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.computed_figures import computed_figure_lines
from covenant_rules._engine.compiled.covenant import (
    Criterion,
    Effect,
    Group,
    Item,
    Line,
    Source,
    as_operand,
    own_measures,
)
from covenant_rules._engine.compiled.printed_numbers import (
    format_figure,
    format_number,
    format_points,
    has_named_values,
    printed_points,
    round_without_crossing,
)
from covenant_rules._engine.compiled.switches import Role, id_at_period
from covenant_rules._engine.compiled.titles import line_titles, title_with_period
from covenant_rules._engine.compiled.unscored import is_for_information
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import POINTS, Quantity
from covenant_rules._engine.formula.rounding import round_exact
from covenant_rules._engine.formula.tree import Constant, Node, Symbol
from covenant_rules._engine.model.terms import Rounding
from covenant_rules._engine.rules.indicators import TARGET
from covenant_rules._engine.scoring.evidence import SWITCH_ON, UnitEvidence, evidence_of
from covenant_rules._engine.scoring.scorecard import Scorecard
from covenant_rules._explain.account.outcomes import value_at
from covenant_rules._explain.account.terms import points_of_terms, term_heading
from covenant_rules._explain.rules.clauses import (
    Amount,
    Cases,
    Clause,
    CornerCase,
    Each,
    Limit,
    points_of,
)
from covenant_rules._explain.rules.conditions import FigureComparison, condition_holds, value_of
from covenant_rules._explain.rules.equations import Rounded
from covenant_rules._explain.rules.figure_names import (
    FigureNames,
    bloc_figure_name,
    counted_parts,
    walk_computed_measures,
    walk_sources,
)
from covenant_rules._explain.rules.idle_gates import RELATIVE_BONUS
from covenant_rules._explain.rules.indicators import Basis
from covenant_rules._explain.rules.line_clauses import GRADED, LineClause, line_clause_of
from covenant_rules._explain.rules.methods import Method
from covenant_rules._explain.rules.workings import Working

MET_OR_MISSED = 2  # the number of cases of a plain target


def workings_of(
    criterion: Criterion,
    evidence: UnitEvidence,
    period: str | None,
    language: Language,
    counted_line_ids: Collection[str],
) -> Iterator[str]:
    """Yield a working for each computed figure and each line whose points do not go without saying.

    Where such a line is combined with others, the points of these are stated too, so that the result can be checked.
    A line may count only on a condition, such as a bonus only at full points. Unless it is among the
    *counted_line_ids*, that condition follows in brackets, since the unit may not get what the working arrives at.
    """
    covenant = evidence.covenant
    lines = [line for line in criterion.lines if _counts(line, evidence, period)]
    yield from _workings_of_capped_parts(lines, evidence, period, language)
    if covenant.computed:  # these figures go first, since the lines use them
        yield from _workings_of_computed_figures(lines, evidence, period, language)
        yield from _workings_of_sums(lines, evidence, period, language)
    workings = {
        line.id: text
        for line in lines
        if (text := _headed_working(line, criterion, evidence, period, language))
    }
    terms = points_of_terms(criterion, workings, evidence, period)
    for item in _members_first(criterion.items):
        if isinstance(item, Line) and item.id in workings:
            is_counted = item.id in counted_line_ids
            gate = "" if is_counted else Method(criterion, covenant, language).gate(item)
            text = f"{workings[item.id]} ({gate})" if gate else workings[item.id]
            if item.id in terms:
                text = _ending_in(terms[item.id], text, item, evidence, period, language)
            yield text
        elif _changes_the_sum(item, terms):
            heading = term_heading(item, criterion, covenant, language)
            if isinstance(item, Line) and item.title == criterion.title:
                # It goes by its figure, and a penalty for “Plan issued” is one for a no.
                answer = _answer(item, evidence, period, language)
                heading = f"{heading} ({answer})" if answer else heading
            points = _printed_points(criterion.points, covenant.rounding, terms[item.id])
            yield f"{heading}: {format_figure(points, POINTS, language)}"


def _members_first(items: Iterable[Item]) -> Iterator[Item]:
    """Yield all lines in their order, and each group after its members."""
    for item in items:
        if isinstance(item, Group):
            yield from _members_first(item.members)
        yield item


def _changes_the_sum(item: Item, terms: Mapping[str, Fraction]) -> bool:
    """Say whether *item* is among the *terms*, as a line with points or as a group that is not just their sum."""
    if item.id not in terms:
        return False
    if isinstance(item, Group):
        return terms[item.id] != sum(terms.get(member.id, 0) for member in item.members)
    return terms[item.id] != 0


def _answer(line: Line, evidence: UnitEvidence, period: str | None, language: Language) -> str:
    """Return the yes, no or level that is the only figure of *line*, or else ""."""
    rule = line_clause_of(evidence.covenant, line)
    values = _values(rule, evidence, period)
    if rule.subject is None or values is None or not has_named_values(rule.subject.quantity):
        return ""
    return format_figure(values[rule.subject], rule.subject.quantity, language)


def _ending_in(
    points: Fraction,
    working: str,
    line: Line,
    evidence: UnitEvidence,
    period: str | None,
    language: Language,
) -> str:
    """Return "8 × 45 / 100 = 3.6, which counts as 4" if a condition or the covenant's rounding gives other *points*."""
    rounding = evidence.covenant.rounding
    rule = line_clause_of(evidence.covenant, line)
    values = _values(rule, evidence, period)
    if values is None:  # the working only says what the line waits for
        return working
    worked_out = points_of(rule.clause, values)
    if line.round_to is not None:  # the working shows the line's own rounding
        worked_out = line.round_to * round_exact(worked_out / line.round_to, 0, rounding.mode)
    printed = partial(_printed_points, line.points, rounding)
    if printed(worked_out) == printed(points):
        return working
    return say(
        "clauses.term_counts_as", language, working, format_points(printed(points), language)
    )


def vetoes_text(bloc: Bloc, card: Scorecard, lines: Iterable[str]) -> Text:
    """Return the veto *lines* that strike the unit of *card*, with its figures."""
    evidence = evidence_of(bloc, card.stage).of(card.unit)
    texts = (Text.each(partial(_veto_text, line, evidence)) for line in lines)
    return Text.joined(", ", dict.fromkeys(texts))


def _veto_text(line_id: str, evidence: UnitEvidence, language: Language) -> str:
    """Return why a veto strikes a unit, for a reader who has not seen the covenant.

    A veto line with a title of its own says that best. Otherwise the criterion's title would not tell what
    happened, so the unit's figures are given, with the case of the rule that they fall in.
    """
    covenant = evidence.covenant
    line = {line.id: line for line in covenant.lines}.get(line_id)
    texts = []
    # A line without a title of its own has that of its criterion.
    if line is not None and any(line.title == criterion.title for criterion in covenant.criteria):
        rule = line_clause_of(covenant, line)
        for period in evidence.participation.counted_periods:
            values = _values(rule, evidence, period)
            if values and value_at(line.formula, evidence, period):  # it strikes in this period
                figures = _figures_text(rule, values, evidence, period, language)
                case = _working(line, evidence, period, language, figures_just_printed=True)
                texts.append(f"{figures} ({case})" if case else figures)
    return "; ".join(texts) or line_titles(covenant, [line_id]).in_(language)


def _figures_text(
    rule: LineClause,
    values: dict[Node, Fraction],
    evidence: UnitEvidence,
    period: str | None,
    language: Language,
) -> str:
    """Return the figures of *rule* with their *values*, such as "“Late reports”: 3"."""
    covenant = evidence.covenant
    names = FigureNames(covenant, language, in_full=False)
    figures = []
    for symbol, source in rule.figures.items():
        value = values[symbol]
        # Endless decimals must be cut, but not so that the figure seems to lie across a limit of the rule.
        if decimal_places(value) is None:
            value = round_without_crossing(value, *rule.limits)
        title = title_with_period(covenant, Text.same(names.name(source)), period or "")
        figure = format_figure(value, symbol.quantity, language)
        figures.append(f"{title.in_(language)}: {figure}")
    return ", ".join(figures)


def _workings_of_capped_parts(
    lines: Sequence[Line], evidence: UnitEvidence, period: str | None, language: Language
) -> Iterator[str]:
    """Yield "“Rate”: 150 %, which counts as 100 %" for each part of a mean or the like that has passed its cap."""
    covenant = evidence.covenant
    sources = [
        source for line in lines for source in line_clause_of(covenant, line).figures.values()
    ]
    parts = [part for source in walk_sources(sources, covenant) for part in counted_parts(source)]
    for part in dict.fromkeys(part for part in parts if part.is_capped):
        value = value_at(part.node, evidence, period)
        counted = value_at(part.clamped, evidence, period)
        if value is None or counted is None or value == counted:
            continue
        name = FigureNames(covenant, language, in_full=False).name(part)
        in_full = format_figure(round_without_crossing(value, counted), part.quantity, language)
        cap = format_figure(counted, part.quantity, language)
        yield say("clauses.term_counts_as", language, f"{name}: {in_full}", cap)


def _workings_of_computed_figures(
    lines: Sequence[Line], evidence: UnitEvidence, period: str | None, language: Language
) -> Iterator[str]:
    """Yield "Working of “TITLE”: …" for each figure of *lines* that a rule computes."""
    covenant = evidence.covenant
    # Innermost first, so that each figure is worked out before another uses it.
    for line in reversed(list(computed_figure_lines(lines, covenant))):
        figure = covenant.computed[line.id]
        text = _working(line, evidence, period, language, gives=figure.source.quantity)
        if text:
            yield f"{say('clauses.working_value', language, figure.title)}: {text}"


def _workings_of_sums(
    lines: Sequence[Line], evidence: UnitEvidence, period: str | None, language: Language
) -> Iterator[str]:
    """Yield "Working of “Cases”: “Minor” (3) + 2 × “Serious” (1) = 5" for each computed sum behind *lines*."""
    covenant = evidence.covenant
    sources = [source for line in lines for source in line.sources.values()]
    used_directly = {source.clamped for source in sources}
    for figure in walk_computed_measures(sources, covenant):
        making = figure.source.making
        if making is None or making.kind != "sum":
            continue
        weights = making.numbers
        is_unweighted = set(weights) == {1}
        if is_unweighted and figure.source.clamped in used_directly:
            continue  # the criterion's sentence already shows such a sum with its parts
        parts = [
            value_at(as_operand(part), evidence, period) for part in counted_parts(figure.source)
        ]
        known = [part for part in parts if part is not None]
        value = value_at(figure.source.node, evidence, period)
        if value is None or len(known) < len(parts):
            continue  # a figure is missing, so there is nothing to add up yet
        names = FigureNames(covenant, language, in_full=False)
        terms = [
            f"{names.name(source)} ({format_number(part, language, exactly=True)})"
            for source, part in zip(making.parts, known, strict=True)
        ]
        heading = say("clauses.working_value", language, figure.title)
        total = format_number(value, language, exactly=True)
        yield f"{heading}: {names.weighted(terms, weights)} = {total}"


def _counts(line: Line, evidence: UnitEvidence, period: str | None) -> bool:
    """Say whether a line is in force while the unit exists, and is not waived for it."""
    is_waived = evidence.symbol_value(Role.WAIVED, (id_at_period(line.id, period),)) == SWITCH_ON
    return evidence.participation.in_force(line.valid, period) and not is_waived


def _headed_working(
    line: Line, criterion: Criterion, evidence: UnitEvidence, period: str | None, language: Language
) -> str:
    """Return a working after "Working:", "Bonus:" or "Penalty:"; among several bonuses, "Bonus for “FIGURE”:"."""
    covenant = evidence.covenant
    # The criterion's other lines that use figures, with which this one could be confused.
    others = [other for other in criterion.lines if other is not line and other.sources]
    shares_its_effect = any(other.effect is line.effect for other in others)
    has_all_measures = all(set(other.measures) <= set(line.measures) for other in others)
    # The working may call its figure just "the result" if that is clear:
    # the heading will name the figure, or the other lines use no other.
    may_say_result = shares_its_effect or has_all_measures
    text = _working(line, evidence, period, language, may_say_result=may_say_result)
    if not text:
        return ""
    heading = say(f"clauses.working_{line.effect}", language)
    if shares_its_effect:  # two lines would both be headed "Bonus:", so each names its figure
        rule = line_clause_of(covenant, line)
        if rule.subject is not None:
            name = FigureNames(covenant, language, in_full=False).name(rule.figures[rule.subject])
            heading = say("clauses.working_of", language, heading, name)
    return f"{heading}: {text}"


def _figures_in_sentence(
    rule: LineClause, evidence: UnitEvidence, period: str | None
) -> Iterator[Symbol]:
    """Yield the figures of *rule* whose values the criterion's sentence has given, so a working need not repeat them.

    A figure that a cap changes is not among them: the sentence may say 120 where the rule counts only 100.
    """
    results = [indicator.result for indicator in rule.indicators]
    for symbol, source in rule.figures.items():
        if source.node in results and not _is_changed_by_cap(rule, symbol, evidence, period):
            yield symbol


def _is_changed_by_cap(
    rule: LineClause, figure: Symbol, evidence: UnitEvidence, period: str | None
) -> bool:
    capped = rule.nodes[figure]
    uncapped = rule.figures[figure].node
    if capped is uncapped:
        return False
    return value_at(capped, evidence, period) != value_at(uncapped, evidence, period)


def _values(
    rule: LineClause, evidence: UnitEvidence, period: str | None
) -> dict[Node, Fraction] | None:
    """Return the unit's value for each symbol of *rule*; None while one is open, or lies outside its limits."""
    values: dict[Node, Fraction] = {}
    for symbol, formula in rule.nodes.items():
        value = value_at(formula, evidence, period)
        # The figures of merged units may add up to more than the cases of a rule provide for.
        if value is None or not symbol.quantity.range.contains(value):
            return None
        values[symbol] = value
    return values


def _working(
    line: Line,
    evidence: UnitEvidence,
    period: str | None,
    language: Language,
    *,
    gives: Quantity | None = None,
    may_say_result: bool = False,
    figures_just_printed: bool = False,
) -> str:
    """Return how *line* gives the unit its points, such as "30 × 4,000 / 5,000 = 24"; "" if that needs no telling.

    For a line that computes a figure rather than points, *gives* is the kind of that figure.
    The line's only figure is "the result" with *may_say_result*, and goes unnamed with *figures_just_printed*.
    """
    covenant = evidence.covenant
    rule = line_clause_of(covenant, line)
    values = _values(rule, evidence, period)
    if values is None:  # a figure is missing, or outside its limits
        if _lacks_own_figure(line, evidence, period):  # the criterion's sentence has said so
            return ""
        is_open = value_at(line.formula, evidence, period) is None
        # Of open points, all that can be told is which figures of the bloc they wait for.
        return "; ".join(_awaited_bloc_figures(rule, evidence, period, language)) if is_open else ""
    if not rule.figures or is_for_information(line) or _goes_without_saying(line, rule, values):
        return ""
    is_bonus_per_cent_of_target = line.rule.id == RELATIVE_BONUS and line.effect is Effect.BONUS
    if is_bonus_per_cent_of_target and line.settings.get(TARGET) == 0:
        # No excess can be counted in per cent of 0, so words replace the arithmetic.
        return say("clauses.zero_target_no_bonus", language)

    names, printed = _names_and_printed_figures(
        rule,
        evidence,
        period,
        language,
        may_say_result=may_say_result,
        figures_just_printed=figures_just_printed,
    )
    divisions = list(_shares_named_by_division(rule, names, evidence, period, language))

    # All that is left to choose is how the working rounds the number that it arrives at.
    working = partial(
        Working, rule, names, values, line.effect, language, printed=printed, divisions=divisions
    )
    if line.round_to is not None:  # the line rounds its own points, as to halves
        points = points_of(rule.clause, values)
        return _working_with_rounding(working, points, line.round_to, covenant.rounding, language)
    if gives is not None:  # a figure, to which the covenant's rounding of points does not apply
        return working(rounded=round_without_crossing, gives=gives).text()
    return working(rounded=partial(_printed_points, line.points, covenant.rounding)).text()


def _names_and_printed_figures(
    rule: LineClause,
    evidence: UnitEvidence,
    period: str | None,
    language: Language,
    *,
    may_say_result: bool,
    figures_just_printed: bool,
) -> tuple[dict[Symbol, str], list[Symbol]]:
    """Return what a working calls each figure, and the figures whose values the reader has just been given.

    A working follows the criterion's sentence, which gives the results. Only that of a veto follows a list of all its
    figures, which are then *figures_just_printed*.
    """
    names = {
        symbol: _name(source, evidence, period, language) for symbol, source in rule.figures.items()
    }
    only_figure = rule.subject  # None if the rule has several
    if figures_just_printed:
        if only_figure is not None:
            # A working does not repeat a figure that has no name: "“Debts”: 4 (3 or more: vetoed)".
            del names[only_figure]
        return names, list(rule.figures)
    printed = list(_figures_in_sentence(rule, evidence, period))
    if only_figure is not None and may_say_result and only_figure in printed:
        names[only_figure] = say("clauses.result", language)
    return names, printed


def _shares_named_by_division(
    rule: LineClause,
    names: dict[Symbol, str],
    evidence: UnitEvidence,
    period: str | None,
    language: Language,
) -> Iterator[Symbol]:
    """Yield the shares whose name is a division that gives their value, so that "38/858 ≈ 4.43 %" is true."""
    for symbol, source in rule.figures.items():
        division = _share_in_numbers(source, evidence, period, language)
        if names.get(symbol) == division and not _is_changed_by_cap(rule, symbol, evidence, period):
            yield symbol


def _working_with_rounding(
    working: Callable[[Rounded], Working],
    points: Fraction,
    step: Fraction,
    rounding: Rounding,
    language: Language,
) -> str:
    """Return a working of unrounded *points*, followed by "rounded to a multiple of 0.5 points, …, which gives 7"."""
    mode = rounding.mode
    multiple = step * round_exact(points / step, 0, mode)
    # Printing must not move the points onto a step, or half way to the next, or the rounding would look wrong.
    # With steps of 0.5 and a multiple of 7, these edges are 6.5, 6.75, 7, 7.25 and 7.5.
    edges = [multiple + step * halves / 2 for halves in range(-2, 3)]
    text = working(lambda exact: round_without_crossing(exact, *edges)).text()
    if multiple == points:  # rounding changes nothing, so it is not mentioned
        return text
    mode_text = say(f"choices.rounding.mode.{mode}", language)
    remark = say("clauses.rounded", language, mode_text, format_figure(step, POINTS, language))
    return say("clauses.gives", language, f"{text}; {remark}", format_number(multiple, language))


def _lacks_own_figure(line: Line, evidence: UnitEvidence, period: str | None) -> bool:
    """Say whether a figure of the unit itself is missing, such as the one by which *line* ranks it."""
    measures = evidence.covenant.measures
    names = measures.keys() & own_measures(line, evidence.covenant)
    figures = (Symbol(name, measures[name].quantity) for name in names)
    return any(value_at(figure, evidence, period) is None for figure in figures)


def _awaited_bloc_figures(
    rule: LineClause, evidence: UnitEvidence, period: str | None, language: Language
) -> Iterator[str]:
    """Yield "the bloc's mean …: not known yet" for what a line waits for, if the unit has all its own figures."""
    waiting = [
        source
        for source in rule.figures.values()
        if value_at(source.node, evidence, period) is None
    ]
    if all(bloc_figure_name(source.node, language) for source in waiting):
        for source in waiting:
            yield say("sentences.figure_open", language, _name(source, evidence, period, language))


def _name(source: Source, evidence: UnitEvidence, period: str | None, language: Language) -> str:
    """Return the name of a figure; a share without a title goes by its numbers, which the sentence has given."""
    names = FigureNames(evidence.covenant, language, in_full=False)
    return _share_in_numbers(source, evidence, period, language) or names.name(source)


def _share_in_numbers(
    source: Source, evidence: UnitEvidence, period: str | None, language: Language
) -> str:
    """Return a share without a title in numbers, `38/858` or `(30 + 2 × 4) / 858`; "" for any other figure."""
    names = FigureNames(evidence.covenant, language, in_full=False)
    if source.making is None or source.making.kind != "ratio" or names.title(source):
        return ""
    dividend, divisor = counted_parts(source)
    part = value_at(as_operand(dividend), evidence, period)
    whole = value_at(as_operand(divisor), evidence, period)
    if part is None or not whole:  # a figure is missing, or the whole is 0
        return ""
    whole_text = format_number(whole, language)
    # A part that is itself a sum is spelt out, unless a cap may make it less than its terms.
    if dividend.making is not None and dividend.making.kind == "sum" and not dividend.is_capped:
        values = [value_at(as_operand(term), evidence, period) for term in counted_parts(dividend)]
        terms = [
            format_number(value, language, exactly=True)
            for value in values
            if value is not None and value >= 0
        ]
        if len(terms) == len(values):  # all are known, and none has a minus of its own
            return f"({names.weighted(terms, dividend.making.numbers)}) / {whole_text}"
    return f"{format_number(part, language)}/{whole_text}"


def _goes_without_saying(line: Line, rule: LineClause, values: dict[Node, Fraction]) -> bool:
    """Say whether a line needs no working, because a reader sees how its figure gives its points.

    The account prints both anyway. That is enough for a mark by judgement, a perfect result, a penalty that
    costs nothing, a count of no cases, a named level, and a target that is simply met or missed.
    """
    points = points_of(rule.clause, values)
    if line.round_to is not None and points % line.round_to:
        return False  # the line's own rounding changes the points, which must be shown
    clause = _without_unused_limits(rule.clause, points, values)
    figure, *other_figures = rule.figures
    is_mark = line.rule.id == GRADED and isinstance(clause, Amount)
    # The only figure is at an end of its range, such as 100 % on time, or no case at all.
    ends = (figure.quantity.low, figure.quantity.high)
    is_at_an_end = not other_figures and values[figure] in ends
    is_perfect = line.effect is Effect.AWARD and points == line.points and is_at_an_end
    costs_nothing = line.effect in (Effect.PENALTY, Effect.VETO) and points == 0
    if is_mark or is_perfect or costs_nothing:
        return True
    if (
        isinstance(clause, Each)
        and clause.threshold is None
        and not value_of(clause.figure, values)
    ):
        return True  # so much for each case, and there is none
    if not other_figures and has_named_values(figure.quantity):
        return True  # a level, or yes or no
    return _is_fixed_by_one_test(clause, values) and _only_limit_is_target(rule)


def _is_fixed_by_one_test(clause: Clause, values: dict[Node, Fraction]) -> bool:
    """Say whether a rule has just the cases met and missed, and the unit's case gives a fixed number of points.

    "Take 2 for each case above 3" may be such a rule too: up to 3, the points are fixed.
    """
    if isinstance(clause, Each):
        clause = clause.as_arithmetic
    if not isinstance(clause, Cases) or len(clause.cases) > MET_OR_MISSED:
        return False
    applying = next(case.clause for case in clause.cases if condition_holds(case.condition, values))
    return isinstance(applying, Amount) and isinstance(applying.formula, Constant)


def _without_unused_limits(
    clause: Clause, points: Fraction, values: dict[Node, Fraction]
) -> Clause:
    """Return *clause* without the corner cases and limits around it that do not bear on the unit's *points*."""
    while isinstance(clause, CornerCase) and not clause.applies(values):
        clause = clause.clause
    while isinstance(clause, Limit) and points_of(clause.clause, values) == points:
        clause = clause.clause
    return clause


def _only_limit_is_target(rule: LineClause) -> bool:
    """Say whether the one target is all that *rule* compares its figure with.

    The criterion's sentence names that target already. Any other threshold would be news, and needs a working.
    """
    targets = [result.reference for result in rule.indicators if result.basis is Basis.TARGET]
    if len(targets) != 1 or rule.subject is None:
        return False
    # A rule compares with other figures, such as a plan, and with plain numbers, which are its `limits`.
    others = {part.other for part in rule.comparisons if isinstance(part, FigureComparison)}
    compared = {
        rule.figures[other].node if isinstance(other, Symbol) else other for other in others
    }
    return {*compared, *map(Constant, rule.limits)} == set(targets)


def _printed_points(standard: Fraction, rounding: Rounding, points: Fraction) -> Fraction:
    """Return points as the ledger prints them, unless they would then seem to be the standard, or nothing."""
    printed = printed_points(Interval.point(points), rounding).exact
    if printed is None or printed in (standard, 0):
        return round_without_crossing(points, standard, Fraction(0))
    return printed
