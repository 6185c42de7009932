"""Turn one line of a covenant into clauses.

In a clause, each figure and each setting that is no fixed number is a `Symbol`. `figures` maps that to its `Source`,
the formula over measures, and is filled as the symbols are made. `line.bound` holds the line's settings, and
`targets` those that a unit registered, by (line, setting).
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from fractions import Fraction
from functools import cached_property

from attrs import evolve, frozen

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.covenant import Covenant, Effect, Line, Source
from covenant_rules._engine.compiled.setting_units import printed_quantity
from covenant_rules._engine.compiled.switches import Role, split_variable_name, switch_symbol
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.decimals import decimals_of
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.reading import Parameter
from covenant_rules._engine.formula.table import Table
from covenant_rules._engine.formula.tree import (
    ONE,
    ZERO,
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    symbols,
)
from covenant_rules._engine.model.terms import NO_MAXIMUM
from covenant_rules._engine.rules.indicators import LEADER_RULE, TARGET
from covenant_rules._engine.rules.rule import POINTS_SETTING, bind_rule, written_formula
from covenant_rules._explain.rules.branches import clause_of_rule, simplify_formula
from covenant_rules._explain.rules.clauses import (
    NOTHING,
    SUBTOTAL,
    Cases,
    Clause,
    CornerCase,
    Each,
    Limit,
    clauses_in,
    points_of,
)
from covenant_rules._explain.rules.conditions import FigureComparison, InBand, simple_parts
from covenant_rules._explain.rules.core_clauses import (
    CORE_CLAUSES,
    bonus_without_work,
    leader_without_work,
)
from covenant_rules._explain.rules.guarded_quotients import with_guards_used
from covenant_rules._explain.rules.indicators import Indicator, indicators_of
from covenant_rules._explain.rules.outlines import can_be_outlined, outline_of
from covenant_rules._explain.rules.shares import with_shares_named
from covenant_rules._explain.rules.tidying import with_plain_quotients

GRADED = "core.graded"
Targets = Mapping[tuple[str, str], Fraction]
NO_TARGETS: Targets = FrozenDict({})


@frozen
class LineClause:
    """The rule of a line with its settings and its cap; of a veto it is above zero where the line is.

    Attributes:
        figures: what each symbol of the clause stands for.
        subject: the one figure that the rule is about, if there is one.
        is_of_core_rule: whether the clause was written out for a core rule, so that its numbers have their units.
        line: None for a rule that no covenant applies.
        has_outline: whether `outlines.py` found the clause, which may then need several lines.
    """

    clause: Clause
    figures: Mapping[Symbol, Source]
    subject: Symbol | None
    is_of_core_rule: bool
    line: Line | None = None
    has_outline: bool = False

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
    def gives_nothing_if_whole_is_zero(self) -> bool:
        """Whether the subject is a share, such as solved of received cases, that surely earns nothing at 0 of 0."""
        ratio = self.subject_source.making if self.subject_source else None  # how it is computed
        if self.subject is None or ratio is None or ratio.kind != "ratio" or not ratio.numbers:
            return False
        if_zero = ratio.numbers[0]  # what the covenant counts 0 of 0 as
        # A target may be unknown. What earns nothing against the easiest one earns nothing against any.
        easiest = _easiest_target(self.clause) if self.is_of_core_rule else {}
        known = {**easiest, self.subject: if_zero}
        has_unknown_figure = len(known) != len(self.figures)
        return not has_unknown_figure and points_of(self.clause, known) == 0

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
        """The comparisons that decide the points, such as `rate >= 90`, but not those of corner cases."""
        # As arithmetic, "2 points for each case above 3" shows its comparison `cases > 3`.
        clauses = [
            clause.as_arithmetic if isinstance(clause, Each) else clause
            for clause in clauses_in(self.clause)
        ]
        cases = (case for clause in clauses if isinstance(clause, Cases) for case in clause.cases)
        tests = (test for case in cases for test in simple_parts(case.condition))
        return [test for test in tests if SUBTOTAL not in symbols(*test.operands)]

    @cached_property
    def limits(self) -> tuple[Fraction, ...]:
        """The numbers that it compares figures with."""
        bands = (part.band for part in self.comparisons if isinstance(part, InBand))
        return tuple({limit for band in bands for limit in band.limits})


def line_clause(
    line: Line, targets: Targets = NO_TARGETS, *, is_target_told: bool = False
) -> LineClause:
    """Return the clauses of *line*, with those of its *targets* in place that a unit registered.

    With *is_target_told*, the paper prints the target elsewhere, so the words only call it "the target".
    """
    # Each figure, and each setting that is no fixed number, gets a symbol and is added to `inputs`.
    inputs: dict[Symbol, Source] = {}
    evidence = {name: _add_figure(name, source, inputs) for name, source in line.sources.items()}
    settings = _settings(line, targets, inputs)
    if is_target_told:
        settings[TARGET] = _as_registered_target(line, settings[TARGET], inputs)

    # A core rule has clauses written by hand. Those of any other are worked out from its formula.
    core_clause = _handwritten_clause(line)
    has_outline = False
    if core_clause is None:
        outlined = _formula_to_outline(line, evidence, settings)
        has_outline = outlined is not None
        formula = outlined or _simple_formula(line, evidence, settings)
        formula = with_shares_named(formula, inputs, settings, is_for_outline=has_outline)
        # Keep only the figures that the simplified formula still uses.
        figures = {symbol: inputs[symbol] for symbol in symbols(formula)}
        measured = [symbol for symbol in figures if symbol.name not in settings]
        if has_outline:
            capped = tree.at_most(formula, line.at_most)
            clause = outline_of(capped, may_subtract=line.effect is not Effect.PENALTY)
        else:
            clause = clause_of_rule(formula)
    else:
        figures = inputs
        measured = list(dict.fromkeys(evidence.values()))
        if line.rule.takes_every_evidence:  # a table of decisions, with a figure for each column
            clause = core_clause(*settings.values(), **evidence)
        else:
            clause = core_clause(**evidence, **settings)

    if line.work:  # figures such as the cases received, all 0 for a unit that had nothing to do
        work = [_add_figure(f"work{n}", amount, figures) for n, amount in enumerate(line.work)]
        clause = _with_case_of_no_work(line, clause, work, measured[0], settings)
    return LineClause(
        clause if has_outline else _with_cap_of_line(line, clause),
        FrozenDict(figures),
        subject=measured[0] if len(measured) == 1 else None,
        is_of_core_rule=core_clause is not None,
        line=line,
        has_outline=has_outline,
    )


def _formula_to_outline(
    line: Line, evidence: Mapping[str, Node], settings: Mapping[str, Node | Table | str]
) -> Node | None:
    """Return the formula of a line's rule with its author's parts; None if the rule gets no outline."""
    gives_points = line.effect is not Effect.VETO and line.rule.reading.result is None
    # One figure against a registered target has the sentences of the core rules.
    has_open_setting = any(isinstance(value, Symbol) for value in settings.values())
    if not gives_points or (has_open_setting and len(set(evidence.values())) <= 1):
        return None
    written = written_formula(line.rule, settings)
    traced = line.rule.reading.formula(settings)
    if written is not None and not set(symbols(written)) <= set(symbols(traced)):
        written = None  # it asks for a figure that decides nothing, and that no account has
    bound = bind_rule(line.rule, evidence, settings, written)
    formula = simplify_formula(bound, is_as_written=written is not None)
    return with_guards_used(with_plain_quotients(formula)) if can_be_outlined(formula) else None


def _handwritten_clause(line: Line) -> Callable[..., Clause] | None:
    """Return the function that states the clauses of a line's rule; None if they must come from its formula."""
    if line.effect is Effect.VETO and not _is_table(line):
        return None  # the handwritten words speak of points, but a veto only strikes or not
    return CORE_CLAUSES.get(line.rule.id)


def _with_case_of_no_work(
    line: Line, clause: Clause, work: list[Symbol], actual: Node, settings: Mapping[str, object]
) -> Clause:
    """Return *clause* with what a unit gets that had nothing to do, since its figures of *work* are all 0."""
    # Only a bonus has such figures, or the rule that compares a unit with the bloc's leader.
    if line.rule.id != LEADER_RULE:
        return bonus_without_work(clause, work)
    numbers = {name: node for name, node in settings.items() if isinstance(node, Node)}
    return leader_without_work(clause, work, actual, numbers[TARGET], numbers[POINTS_SETTING])


def _with_cap_of_line(line: Line, clause: Clause) -> Clause:
    """Return *clause* with the maximum that the covenant really sets for *line*."""
    if line.rule.id == GRADED and line.points == NO_MAXIMUM and isinstance(clause, Limit):
        clause = clause.clause  # that limit is a placeholder: the office's table has no maximum
    return clause if line.at_most is None else _capped(clause, line.at_most)


def _simple_formula(
    line: Line, evidence: Mapping[str, Node], settings: Mapping[str, Node | Table | str]
) -> Node:
    """Return the formula of a line's rule, simplified for wording; that of a veto is 1 where it strikes, else 0.

    A veto strikes where its rule gives more than 0, however much that is.
    """
    formula = bind_rule(line.rule, evidence, settings)
    if line.effect is Effect.VETO:
        formula = tree.when(tree.apply(Op.MORE, _same_sign(formula), ZERO), ONE, ZERO)
    return simplify_formula(formula)


def line_clause_of(covenant: Covenant, line: Line) -> LineClause:
    """Return the clauses of a line of *covenant*, which are made once for all its units."""
    cache = _clause_cache(covenant)
    # A computed figure may have the id of a line.
    key = (line.id, line.formula)
    if key not in cache:
        cache[key] = line_clause(line)
    return cache[key]


@once_per_value
def _clause_cache(_covenant: Covenant) -> dict[tuple[str, Node], LineClause]:
    return {}


def _add_figure(name: str, source: Source, figures: dict[Symbol, Source]) -> Symbol:
    """Return the symbol for *source*, and enter it among *figures* unless the same figure is there."""
    for symbol, known in figures.items():
        if known == source:
            return symbol
    quantity = source.quantity
    if quantity.decimals is None:
        # The figure declares no decimals, but its formula may show them: a sum of counts is a whole number.
        quantity = evolve(quantity, decimals=decimals_of(source.clamped))
    symbol = Symbol(name, quantity)
    figures[symbol] = source
    return symbol


def _settings(
    line: Line, targets: Targets, figures: dict[Symbol, Source]
) -> dict[str, Node | Table | str]:
    """Return the settings of *line* as its clauses take them; each that is a symbol is added to *figures*."""
    settings = {
        setting.name: _setting(line, setting, targets, figures) for setting in line.rule.settings
    }
    if line.rule.takes_points:
        settings[POINTS_SETTING] = line.bound[POINTS_SETTING]
    return settings


def _setting(
    line: Line, setting: Parameter, targets: Targets, figures: dict[Symbol, Source]
) -> Node | Table | str:
    """Return a known number with its unit, and any other number as a symbol that is added to *figures*."""
    value = line.bound[setting.name]
    quantity = printed_quantity(line, setting)
    if isinstance(value, Constant):
        return Constant(value.value, quantity)
    if isinstance(value, Symbol):
        _, line_and_setting = split_variable_name(value.name)
        if line_and_setting in targets:  # the unit has registered it
            return Constant(targets[line.id, setting.name], quantity)
        # It is still to be registered, or is a figure such as a plan.
        return _add_figure(setting.name, Source(value, value.quantity), figures)
    if isinstance(value, Node):  # it is computed from figures
        limits = range_of(value)
        computed = evolve(quantity, low=limits.low, high=limits.high, decimals=None, step=None)
        return _add_figure(setting.name, Source(value, computed), figures)
    return value  # a table, or a word such as `higher`


def _as_registered_target(
    line: Line, value: Node | Table | str, figures: dict[Symbol, Source]
) -> Symbol:
    """Return a symbol for the *value* of a line's target, and add it to *figures* as if each unit registered it.

    The words then say "the target" instead of its number, which the paper prints elsewhere.
    """
    if isinstance(value, Constant):  # a fixed 90 becomes a symbol that can only be 90
        symbol = Symbol(TARGET, value.quantity.within(value.value, value.value))
    else:
        assert isinstance(value, Symbol)
        symbol = value
    # The words know a registered target by this variable of the engine.
    variable = switch_symbol(Role.TARGET, line.id, TARGET, quantity=symbol.quantity)
    figures[symbol] = Source(variable, symbol.quantity)
    return symbol


def _easiest_target(clause: Clause) -> dict[Node, Fraction]:
    """Return `{target: value}` with the value that earns most, if *clause* counts steps from an unknown target.

    For a bonus above a target that units register between 50 and 100, that value is 50. Any other clause gives `{}`.
    """
    *_, innermost = clauses_in(clause)
    if not isinstance(innermost, Each) or not isinstance(innermost.threshold, Symbol):
        return {}
    allowed = innermost.threshold.quantity
    easiest = allowed.high if innermost.is_downwards else allowed.low
    return {} if easiest is None else {innermost.threshold: easiest}


def _same_sign(formula: Node) -> Node:
    """Return *formula* without its positive factors and caps, which never decide whether it is above zero."""
    match formula:
        case Apply(Op.MULTIPLY | Op.MINIMUM, (Constant(number), other)):
            return _same_sign(other) if number > 0 else formula
        case Apply(Op.MULTIPLY | Op.MINIMUM, (other, Constant(number))):
            return _same_sign(other) if number > 0 else formula
        case Apply(Op.WHEN, (condition, then, otherwise)):
            return tree.when(condition, _same_sign(then), _same_sign(otherwise))
    return formula


def _is_table(line: Line) -> bool:
    return isinstance(line.formula, Apply) and line.formula.op is Op.TABLE


def _capped(clause: Clause, cap: Fraction) -> Clause:
    """Return *clause* under the line's *cap*, which joins a limit that it has already."""
    if isinstance(clause, CornerCase):
        # The cap holds in the corner too, but "no points" needs none.
        instead = NOTHING if clause.instead == NOTHING else _capped(clause.instead, cap)
        return evolve(clause, clause=_capped(clause.clause, cap), instead=instead)
    if isinstance(clause, Limit) and clause.most is None:
        return evolve(clause, most=Constant(cap))
    if isinstance(clause, Limit) and isinstance(clause.most, Constant):
        return evolve(clause, most=Constant(min(cap, clause.most.value)))
    return Limit(clause, most=Constant(cap))
