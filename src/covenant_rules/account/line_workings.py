"""The workings of a criterion in an account: which of its lines need one, and the unit's figures for them."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from fractions import Fraction
from functools import partial

from covenant_rules.account.outcomes import value_at
from covenant_rules.compiled.bloc import Bloc
from covenant_rules.compiled.computed_figures import computed_figure_lines
from covenant_rules.compiled.covenant import Criterion, Effect, Line, Source
from covenant_rules.compiled.printed_numbers import (
    format_figure,
    format_number,
    has_named_values,
    printed_points,
    round_without_crossing,
)
from covenant_rules.compiled.switches import Role, id_at_period
from covenant_rules.compiled.titles import line_titles, title_with_period
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.quantity import POINTS, Quantity
from covenant_rules.formula.rounding import round_exact
from covenant_rules.formula.tree import Constant, Node, Symbol
from covenant_rules.model.terms import Rounding
from covenant_rules.rules.indicators import TARGET
from covenant_rules.scoring.evidence import ON, UnitEvidence, evidence_of
from covenant_rules.scoring.scorecard import Scorecard
from covenant_rules.text.language import Language, Text, decimal_places, say
from covenant_rules.wording.clauses import Amount, Cases, CornerCase, Each, Limit, points_of
from covenant_rules.wording.conditions import FigureComparison, condition_holds, value_of
from covenant_rules.wording.figure_names import (
    FigureNames,
    bloc_figure_name,
    walk_computed_measures,
)
from covenant_rules.wording.idle_gates import RELATIVE_BONUS
from covenant_rules.wording.indicators import Basis
from covenant_rules.wording.line_clauses import GRADED, LineClause, line_clause_of
from covenant_rules.wording.methods import Method
from covenant_rules.wording.workings import Working

MET_OR_MISSED = 2  # cases


def workings_of(
    criterion: Criterion,
    evidence: UnitEvidence,
    period: str | None,
    language: Language,
    passed: Collection[str],
) -> Iterator[str]:
    """Yield a working for each computed figure and each line whose points do not go without saying.

    The lines that *passed* lose nothing by their `only_if`, which is then left out.
    """
    covenant = evidence.covenant
    lines = [line for line in criterion.lines if _counts(line, evidence, period)]
    if covenant.computed:
        yield from _computed_workings(lines, evidence, period, language)
    for line in lines:
        if text := _headed_working(line, criterion, evidence, period, language):
            gate = "" if line.id in passed else Method(criterion, covenant, language).gate(line)
            yield f"{text} ({gate})" if gate else text


def vetoes_text(bloc: Bloc, card: Scorecard, lines: Iterable[str]) -> Text:
    """Return the veto *lines* that strike the unit of *card*, with its figures."""
    evidence = evidence_of(bloc, card.stage).of(card.unit)
    texts = (Text.each(partial(_veto_text, line, evidence)) for line in lines)
    return Text.joined(", ", dict.fromkeys(texts))


def _veto_text(name: str, evidence: UnitEvidence, language: Language) -> str:
    """Return a veto that strikes: its own title, or else the unit's figures and the case that they fall in."""
    covenant = evidence.covenant
    line = {line.id: line for line in covenant.lines}.get(name)
    texts = []
    if line is not None and any(line.title == criterion.title for criterion in covenant.criteria):
        rule = line_clause_of(covenant, line)
        names = FigureNames(covenant, language, in_full=False)
        for period in evidence.participation.counting:
            values = _values(rule, evidence, period)
            if not values or not value_at(line.formula, evidence, period):
                continue
            figures = []
            for symbol, source in rule.figures.items():
                value = values[symbol]
                if decimal_places(value) is None:
                    value = round_without_crossing(value, *rule.limits)
                title = title_with_period(covenant, Text.same(names.name(source)), period or "")
                figure = format_figure(value, symbol.quantity, language)
                figures.append(f"{title.in_(language)}: {figure}")
            text = ", ".join(figures)
            case = _working(line, evidence, period, language, is_bare=True)
            texts.append(f"{text} ({case})" if case else text)
    return "; ".join(texts) or line_titles(covenant, [name]).in_(language)


def _computed_workings(
    lines: Sequence[Line], evidence: UnitEvidence, period: str | None, language: Language
) -> Iterator[str]:
    """Yield how rules compute the figures of *lines*, and each sum that has weights or is not shown."""
    covenant = evidence.covenant
    for line in reversed(list(computed_figure_lines(lines, covenant))):
        figure = covenant.computed[line.id]
        text = _working(line, evidence, period, language, gives=figure.source.quantity)
        if text:
            yield f"{say('clauses.working_value', language, figure.title)}: {text}"
    sources = [source for line in lines for source in line.sources.values()]
    shown = {source.clamped for source in sources}
    for figure in walk_computed_measures(sources, covenant):
        making = figure.source.making
        if making is None or making.kind != "sum":
            continue
        if set(making.numbers) == {1} and figure.source.clamped in shown:
            continue
        parts = [value_at(part.clamped, evidence, period) for part in making.parts]
        known = [part for part in parts if part is not None]
        value = value_at(figure.source.node, evidence, period)
        if value is None or len(known) < len(parts):
            continue
        names = FigureNames(covenant, language, in_full=False)
        terms = [
            f"{names.name(source)} ({format_number(part, language, exactly=True)})"
            for source, part in zip(making.parts, known, strict=True)
        ]
        heading = say("clauses.working_value", language, figure.title)
        total = format_number(value, language, exactly=True)
        yield f"{heading}: {names.weighted(terms, making.numbers)} = {total}"


def _counts(line: Line, evidence: UnitEvidence, period: str | None) -> bool:
    is_waived = evidence.symbol_value(Role.WAIVED, (id_at_period(line.id, period),)) == ON
    return evidence.participation.in_force(line.valid) and not is_waived


def _headed_working(
    line: Line, criterion: Criterion, evidence: UnitEvidence, period: str | None, language: Language
) -> str:
    """Return a working after its effect; the figure is named only to tell the line from others."""
    covenant = evidence.covenant
    others = [other for other in criterion.lines if other is not line and other.sources]
    has_twin = any(other.effect is line.effect for other in others)
    is_alone = all(set(other.measures) <= set(line.measures) for other in others)
    text = _working(line, evidence, period, language, is_result=has_twin or is_alone)
    if not text:
        return ""
    heading = say(f"clauses.working_{line.effect}", language)
    if has_twin:
        rule = line_clause_of(covenant, line)
        if rule.subject is not None:
            name = FigureNames(covenant, language, in_full=False).name(rule.figures[rule.subject])
            heading = say("clauses.working_of", language, heading, name)
    return f"{heading}: {text}"


def _told_figures(rule: LineClause, evidence: UnitEvidence, period: str | None) -> Iterator[Symbol]:
    """Yield the figures of *rule* that the sentence of its criterion gives as they count."""
    results = [indicator.result for indicator in rule.indicators]
    for symbol, source in rule.figures.items():
        if source.node not in results:
            continue
        counted = rule.nodes[symbol]
        if counted is source.node or value_at(counted, evidence, period) == value_at(
            source.node, evidence, period
        ):
            yield symbol


def _values(
    rule: LineClause, evidence: UnitEvidence, period: str | None
) -> dict[Node, Fraction] | None:
    """Return the unit's value for each symbol of *rule*; None while one is open, or lies outside its limits."""
    values: dict[Node, Fraction] = {}
    for symbol, node in rule.nodes.items():
        value = value_at(node, evidence, period)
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
    is_result: bool = False,
    is_bare: bool = False,
) -> str:
    """Return the working of *line*. If *is_result*, its one figure is called so; a bare one follows its figures."""
    covenant = evidence.covenant
    rule = line_clause_of(covenant, line)
    values = _values(rule, evidence, period)
    if values is None and value_at(line.formula, evidence, period) is None:
        return "; ".join(_awaited(rule, evidence, period, language))
    if not values or _goes_without_saying(line, rule, values):
        return ""
    if (
        line.rule.id == RELATIVE_BONUS
        and line.effect is Effect.BONUS
        and line.settings.get(TARGET) == 0
    ):
        return say("clauses.zero_target_no_bonus", language)
    names = {
        symbol: _name(source, evidence, period, language) for symbol, source in rule.figures.items()
    }
    told = list(rule.figures if is_bare else _told_figures(rule, evidence, period))
    if rule.subject is not None and is_bare:
        del names[rule.subject]
    elif rule.subject is not None and is_result and rule.subject in told:
        names[rule.subject] = say("clauses.result", language)
    divisions = [
        symbol
        for symbol, source in rule.figures.items()
        if names.get(symbol) == _division(source, evidence, period, language)
        and values[symbol] == value_at(source.node, evidence, period)
    ]
    working = partial(
        Working, rule, names, values, line.effect, language, told=told, divisions=divisions
    )
    rounded = (
        partial(_printed, line.points, covenant.rounding)
        if gives is None
        else round_without_crossing
    )
    if line.round_to is None:
        return working(rounded, gives).text()
    mode = covenant.rounding.mode
    points = points_of(rule.clause, values)
    multiple = line.round_to * round_exact(points / line.round_to, 0, mode)
    # Neither may the points seem to lie on the step, nor half way to the next.
    edges = [multiple + line.round_to * halves / 2 for halves in range(-2, 3)]
    text = working(lambda exact: round_without_crossing(exact, *edges)).text()
    if multiple == points:
        return text
    step = format_figure(line.round_to, POINTS, language)
    rounding = say(
        "clauses.rounded", language, say(f"choices.rounding.mode.{mode}", language), step
    )
    return say("clauses.gives", language, f"{text}; {rounding}", format_number(multiple, language))


def _awaited(
    rule: LineClause, evidence: UnitEvidence, period: str | None, language: Language
) -> Iterator[str]:
    """Yield the figures of the bloc that a line waits for, where the unit has all its own."""
    waiting = [
        source
        for source in rule.figures.values()
        if value_at(source.node, evidence, period) is None
    ]
    if all(bloc_figure_name(source.node, language) for source in waiting):
        for source in waiting:
            yield say("sentences.figure_open", language, _name(source, evidence, period, language))


def _name(source: Source, evidence: UnitEvidence, period: str | None, language: Language) -> str:
    """Return the name of a figure; a share without a title goes by its numbers, which were just told."""
    names = FigureNames(evidence.covenant, language, in_full=False)
    return _division(source, evidence, period, language) or names.name(source)


def _division(
    source: Source, evidence: UnitEvidence, period: str | None, language: Language
) -> str:
    """Return a share without a title in numbers, such as `38/858`; "" for any other figure."""
    names = FigureNames(evidence.covenant, language, in_full=False)
    if source.making is None or source.making.kind != "ratio" or names.title(source):
        return ""
    part, whole = (value_at(part.clamped, evidence, period) for part in source.making.parts)
    if part is None or not whole:
        return ""
    divisor = format_number(whole, language)
    dividend = source.making.parts[0]
    if dividend.making is not None and dividend.making.kind == "sum" and not dividend.is_capped:
        values = [value_at(term.clamped, evidence, period) for term in dividend.making.parts]
        terms = [
            format_number(value, language, exactly=True)
            for value in values
            if value is not None and value >= 0
        ]
        if len(terms) == len(values):
            return f"({names.weighted(terms, dividend.making.numbers)}) / {divisor}"
    return f"{format_number(part, language)}/{divisor}"


def _goes_without_saying(line: Line, rule: LineClause, values: dict[Node, Fraction]) -> bool:
    """Return whether figure and points say all: a mark, a level, a target met or missed, all done, or no case."""
    clause = rule.clause
    points = points_of(clause, values)
    if line.round_to is not None and points % line.round_to:
        return False
    while isinstance(clause, CornerCase) and not clause.applies(values):
        clause = clause.clause
    while isinstance(clause, Limit) and points_of(clause.clause, values) == points:
        clause = clause.clause
    if line.rule.id == GRADED and isinstance(clause, Amount):
        return True
    figure, *others = rule.figures
    is_extreme = not others and values[figure] in (figure.quantity.low, figure.quantity.high)
    if line.effect is Effect.AWARD and points == line.points and is_extreme:
        return True
    if line.effect in (Effect.PENALTY, Effect.VETO) and points == 0:
        return True
    if isinstance(clause, Each) and clause.start is None and not value_of(clause.figure, values):
        return True
    if not others and has_named_values(figure.quantity):
        return True
    if isinstance(clause, Each):
        clause = clause.spelt_out
    if not isinstance(clause, Cases) or len(clause.cases) > MET_OR_MISSED:
        return False
    applying = next(case.clause for case in clause.cases if condition_holds(case.condition, values))
    is_fixed = isinstance(applying, Amount) and isinstance(applying.formula, Constant)
    return is_fixed and _only_limit_is_target(rule)


def _only_limit_is_target(rule: LineClause) -> bool:
    """Return whether the results of the account tell all that *rule* compares."""
    targets = [result.reference for result in rule.indicators if result.basis is Basis.TARGET]
    if len(targets) != 1 or rule.subject is None:
        return False
    others = {part.other for part in rule.comparisons if isinstance(part, FigureComparison)}
    compared = {
        rule.figures[other].node if isinstance(other, Symbol) else other for other in others
    }
    return {*compared, *map(Constant, rule.limits)} == set(targets)


def _printed(standard: Fraction, rounding: Rounding, points: Fraction) -> Fraction:
    """Return points as the ledger prints them, unless they would then seem to be the standard, or nothing."""
    printed = printed_points(Interval.point(points), rounding).exact
    if printed is None or printed in (standard, 0):
        return round_without_crossing(points, standard, Fraction(0))
    return printed
