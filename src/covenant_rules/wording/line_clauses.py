"""The clauses of one line of a covenant, over a symbol for each of its figures."""

from __future__ import annotations

from collections.abc import Mapping
from fractions import Fraction
from functools import cached_property

from attrs import evolve, frozen

from covenant_rules.compiled.covenant import Covenant, Effect, Line, Source
from covenant_rules.compiled.switches import Role, split_variable_name, switch_symbol
from covenant_rules.formula import tree
from covenant_rules.formula.decimals import decimals_of
from covenant_rules.formula.ranges import range_of
from covenant_rules.formula.table import Table
from covenant_rules.formula.tree import ONE, ZERO, Apply, Constant, Node, Op, Symbol, symbols
from covenant_rules.model.terms import NO_MAXIMUM
from covenant_rules.rules.indicators import LEADER_RULE, TARGET
from covenant_rules.rules.rule import POINTS_SETTING, bind_rule
from covenant_rules.text.frozen import FrozenDict
from covenant_rules.text.memo import once_per_value
from covenant_rules.wording.branches import clause_of_rule, simplify_formula
from covenant_rules.wording.clauses import (
    NOTHING,
    Cases,
    Clause,
    CornerCase,
    Each,
    Limit,
    clauses_in,
    points_of,
)
from covenant_rules.wording.conditions import FigureComparison, InBand, simple_parts
from covenant_rules.wording.core_clauses import CORE_CLAUSES, without_work
from covenant_rules.wording.indicators import Indicator, indicators_of
from covenant_rules.wording.shares import with_shares_named

GRADED = "core.graded"
Targets = Mapping[tuple[str, str], Fraction]
NO_TARGETS: Targets = FrozenDict({})


@frozen
class LineClause:
    """The rule of a line with its settings and its cap; of a veto it is above zero where the line is.

    Attributes:
        figures: what each symbol of the clause stands for.
        subject: the one figure that the rule is about, if there is one.
        is_stated: whether the rule stated the clause itself, so that its numbers have their units.
        line: None for a rule that no covenant applies.
    """

    clause: Clause
    figures: Mapping[Symbol, Source]
    subject: Symbol | None
    is_stated: bool
    line: Line | None = None

    @property
    def subject_source(self) -> Source | None:
        """What the subject stands for."""
        return None if self.subject is None else self.figures[self.subject]

    def registered_setting(self, node: Node) -> str:
        """Return the setting that *node* stands for, if each unit registers it; else ""."""
        source = self.figures.get(node) if isinstance(node, Symbol) else None
        if source is None or not isinstance(source.node, Symbol):
            return ""
        role, key = split_variable_name(source.node.name)
        return key[-1] if role is Role.TARGET else ""

    @property
    def needs_cases(self) -> bool:
        """Whether the subject is a share that surely gives no points where its whole is zero."""
        making = self.subject_source.making if self.subject_source else None
        if self.subject is None or making is None or making.kind != "ratio" or not making.numbers:
            return False
        known: dict[Node, Fraction] = {self.subject: making.numbers[0]}
        *_, steps = clauses_in(self.clause)
        if isinstance(steps, Each) and isinstance(steps.start, Symbol):
            # Steps from an open mark give most where that mark is easiest.
            marks = steps.start.quantity
            easiest = marks.high if steps.is_downwards else marks.low
            if easiest is not None:
                known.setdefault(steps.start, easiest)
        return len(known) == len(self.figures) and not points_of(self.clause, known)

    @cached_property
    def indicators(self) -> tuple[Indicator, ...]:
        """What its line measures, and holds that against."""
        return () if self.line is None else indicators_of(self.line, self.figures.values())

    @cached_property
    def nodes(self) -> Mapping[Symbol, Node]:
        """The formula of each figure, as it counts."""
        return {symbol: source.clamped for symbol, source in self.figures.items()}

    @cached_property
    def comparisons(self) -> list[InBand | FigureComparison]:
        """Every comparison of its usual cases, and that of each figure with the start of its steps."""
        clauses = [
            clause.spelt_out if isinstance(clause, Each) else clause
            for clause in clauses_in(self.clause)
        ]
        cases = (case for clause in clauses if isinstance(clause, Cases) for case in clause.cases)
        return [part for case in cases for part in simple_parts(case.condition)]

    @cached_property
    def limits(self) -> tuple[Fraction, ...]:
        """The numbers that it compares figures with."""
        bands = (part.band for part in self.comparisons if isinstance(part, InBand))
        return tuple({limit for band in bands for limit in band.limits})


def line_clause(
    line: Line, targets: Targets = NO_TARGETS, *, is_target_told: bool = False
) -> LineClause:
    """Return the clauses of *line*, with those of its *targets* in place that a unit registered.

    A target that is told elsewhere, as a number or a plan, is worded as an open one.
    """
    figures: dict[Symbol, Source] = {}
    evidence = {}
    for name, source in line.sources.items():
        evidence[name] = _symbol(name, source, figures)
    results = list(figures)
    settings = _settings(line, targets, figures)
    if is_target_told:
        settings[TARGET] = _as_open_target(line, settings[TARGET], figures)
    state = CORE_CLAUSES.get(line.rule.id)
    if state is None or (line.effect is Effect.VETO and not _is_table(line)):
        formula = bind_rule(line.rule, evidence, settings)
        if line.effect is Effect.VETO:  # it strikes or not, however many points its rule gives
            formula = tree.when(tree.apply(Op.MORE, _same_sign(formula), ZERO), ONE, ZERO)
        formula = with_shares_named(simplify_formula(formula), figures)
        figures = {symbol: figures[symbol] for symbol in symbols(formula)}
        results = [symbol for symbol in figures if symbol.name not in settings]
        clause = clause_of_rule(formula)
        state = None
    elif line.rule.takes_every_evidence:
        clause = state(*settings.values(), **evidence)
    else:
        clause = state(**evidence, **settings)
    if line.work:
        work = [_symbol(f"work{n}", amount, figures) for n, amount in enumerate(line.work)]
        numbers = {name: node for name, node in settings.items() if isinstance(node, Node)}
        leader = numbers if line.rule.id == LEADER_RULE else None
        clause = without_work(clause, work, results[0], leader)
    if line.rule.id == GRADED and line.points == NO_MAXIMUM and isinstance(clause, Limit):
        clause = clause.clause  # it stands where an office's table has no maximum
    if line.at_most is not None:
        clause = _capped(clause, line.at_most)
    subject = results[0] if len(results) == 1 else None
    return LineClause(clause, FrozenDict(figures), subject, is_stated=state is not None, line=line)


def line_clause_of(covenant: Covenant, line: Line) -> LineClause:
    """Return the clauses of a line of *covenant*, which are made once for all its units."""
    made = _made(covenant)
    # A computed figure may have the id of a line.
    key = (line.id, line.formula)
    if key not in made:
        made[key] = line_clause(line)
    return made[key]


@once_per_value
def _made(_covenant: Covenant) -> dict[tuple[str, Node], LineClause]:
    return {}


def _symbol(name: str, source: Source, figures: dict[Symbol, Source]) -> Node:
    """Return the symbol for *source*, and enter it among *figures* unless the same figure is there."""
    for symbol, known in figures.items():
        if known == source:
            return symbol
    quantity = source.quantity
    if quantity.decimals is None:  # a sum of counts has no parts of a case either
        quantity = evolve(quantity, decimals=decimals_of(source.clamped))
    symbol = Symbol(name, quantity)
    figures[symbol] = source
    return symbol


def _settings(
    line: Line, targets: Targets, figures: dict[Symbol, Source]
) -> dict[str, Node | Table | str]:
    settings: dict[str, Node | Table | str] = {}
    for parameter in line.rule.settings:
        bound = line.bound[parameter.name]
        quantity = line.sources.get(parameter.like or "", parameter).quantity
        if isinstance(bound, Symbol) and split_variable_name(bound.name)[1] in targets:
            bound = Constant(targets[line.id, parameter.name])
        if isinstance(bound, Constant):
            bound = Constant(bound.value, quantity)
        elif isinstance(bound, Symbol):
            bound = _symbol(parameter.name, Source(bound, bound.quantity), figures)
        elif isinstance(bound, Node):
            limits = range_of(bound)
            quantity = evolve(quantity, low=limits.low, high=limits.high, decimals=None, step=None)
            bound = _symbol(parameter.name, Source(bound, quantity), figures)
        settings[parameter.name] = bound
    if line.rule.takes_points:
        settings[POINTS_SETTING] = line.bound[POINTS_SETTING]
    return settings


def _as_open_target(
    line: Line, target: Node | Table | str, figures: dict[Symbol, Source]
) -> Symbol:
    """Return a symbol with the values of *target*, entered among *figures* as one that units register."""
    if isinstance(target, Constant):
        target = Symbol(TARGET, target.quantity.within(target.value, target.value))
    assert isinstance(target, Symbol)
    registered = switch_symbol(Role.TARGET, line.id, TARGET, quantity=target.quantity)
    figures[target] = Source(registered, target.quantity)
    return target


def _same_sign(formula: Node) -> Node:
    """Return *formula* without its positive factors and caps, which never decide whether it is above zero."""
    match formula:
        case Apply(
            Op.MULTIPLY | Op.MINIMUM, (Constant(number), other) | (other, Constant(number))
        ) if number > 0:
            return _same_sign(other)
        case Apply(Op.WHEN, (condition, then, otherwise)):
            return tree.when(condition, _same_sign(then), _same_sign(otherwise))
    return formula


def _is_table(line: Line) -> bool:
    return isinstance(line.formula, Apply) and line.formula.op is Op.TABLE


def _capped(clause: Clause, cap: Fraction) -> Clause:
    if isinstance(clause, CornerCase):
        instead = NOTHING if clause.instead == NOTHING else _capped(clause.instead, cap)
        return evolve(clause, clause=_capped(clause.clause, cap), instead=instead)
    if isinstance(clause, Limit) and clause.most is None:
        return evolve(clause, most=Constant(cap))
    if isinstance(clause, Limit) and isinstance(clause.most, Constant):
        return evolve(clause, most=Constant(min(cap, clause.most.value)))
    return Limit(clause, most=Constant(cap))
