"""Assumptions: the numbers of a covenant, a registration or a report that scenarios change, and their checks.

Such a number is a symbol of the formula. So a covenant is read once, and each scenario is a handful of values.

An assumption has a `kind`, the id `where` it applies, perhaps the `name` of a setting, target or cap, and `values`.
In a table, a *band* is the points of the row that holds the value `at`, and a *threshold* is the limit `at` between
two rows. A *fault* is what is wrong with an assumption: the field at fault, such as `values`, and a diagnostic.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from enum import StrEnum
from fractions import Fraction
from functools import partial
from math import isfinite
from typing import Any, cast

from attrs import evolve, field, frozen
from attrs.converters import optional

from covenant_rules._analysis.thresholds import as_choices, first_bad_move, limits_of
from covenant_rules._common.diagnostics import (
    CovenantError,
    Diagnostic,
    NumberError,
    SpecError,
    diagnostic,
    did_you_mean,
)
from covenant_rules._common.names import key_text, unit_id
from covenant_rules._compiler.covenant.bloc_figures import is_leaders_rate
from covenant_rules._engine.compiled.bloc import Bloc, fill, unknown_unit_error
from covenant_rules._engine.compiled.covenant import (
    Content,
    Covenant,
    Criterion,
    Effect,
    Group,
    Line,
)
from covenant_rules._engine.compiled.no_work import line_formula
from covenant_rules._engine.compiled.one_target import setting_names, settings_by_line
from covenant_rules._engine.compiled.posts import Posts, parts_of_post, surplus_of
from covenant_rules._engine.compiled.switches import Role, id_at_period, split_variable_name
from covenant_rules._engine.compiled.targets import targets_of
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.computed_numbers import meant_fraction, round_to_float_precision
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import ANY, Exact, Quantity, Unit, to_exact_number
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.table import Table
from covenant_rules._engine.formula.tree import (
    Apply,
    Constant,
    Node,
    Symbol,
    arrange,
    rewrite,
    symbols,
)
from covenant_rules._engine.model.caps import CAPS
from covenant_rules._engine.model.terms import Combine
from covenant_rules._engine.rules.indicators import LEADER_RULE
from covenant_rules._engine.rules.percent_bonus import MOST_SETTING
from covenant_rules._engine.rules.rule import (
    POINTS_SETTING,
    fits_declared_result,
    needs_enough_points,
)

MOST_VALUES = 100_000  # of one assumption
NO_SUCH_LIMIT = "E850"
BROKEN_TABLE = "E839"


class Assumed(StrEnum):
    """What an assumption is about."""

    SETTING = "setting"  # a number under `with:` of a line
    STANDARD = "standard"  # the points of a content or criterion, and of lines that have the same
    BAND = "band"  # the points of the row of a table
    THRESHOLD = "threshold"  # a limit between rows of a table
    CAP = "cap"  # one of the limits of a content or criterion
    WEIGHT = "weight"  # a factor on a content or criterion; its weight where nodes are averaged
    TARGET = "target"  # what a unit registered, or every unit
    EVIDENCE = "evidence"  # what a unit reported

    @classmethod
    def _missing_(cls, value: object) -> None:
        raise ValueError(f"there is no assumption {value!r}; the kinds are: {', '.join(cls)}")


def _number(value: Exact | float) -> Fraction:
    """Return *value* as an exact number; a float loses its noise, as a figure in a report does."""
    if isinstance(value, float) and isfinite(value):
        return meant_fraction(round_to_float_precision(Fraction(value)))
    return to_exact_number(value)


def _exact(values: Iterable[Exact | float]) -> tuple[Fraction, ...]:
    return tuple(dict.fromkeys(map(_number, values)))


@frozen
class Assumption:
    """A number that scenarios vary, with the values that it may take.

    Attributes:
        where: the id of the line, content, criterion or measure.
        name: which setting, target or cap; empty where *where* says it all.
        at: for a band a value that it holds, for a threshold its present value.
        unit: whose evidence or target; None for the target of every unit that has it.

    >>> import covenant_rules as cr
    >>> cr.Assumption("weight", "1", ["0.9", 1]).values
    (Fraction(9, 10), Fraction(1, 1))
    """

    kind: Assumed = field(converter=Assumed)
    where: str = field(converter=key_text)
    values: tuple[Fraction, ...] = field(converter=_exact)
    name: str = ""
    at: Fraction | None = field(default=None, converter=optional(_number))
    unit: str | None = field(default=None, converter=optional(unit_id))

    def __repr__(self) -> str:
        """Return what is assumed, and of how many values."""
        return f"Assumption({self.title!r}, {len(self.values)} values)"

    @property
    def title(self) -> str:
        """A short name, the same for the same number: the head of its column in tables."""
        at = "" if self.at is None else str(self.at)
        fragments = (str(self.kind), self.unit or "", self.where, self.name, at)
        return " ".join(fragment for fragment in fragments if fragment)

    @property
    def range(self) -> Interval:
        """The least and the greatest value."""
        return Interval(min(self.values), max(self.values))


@frozen
class Draws:
    """Random scenarios: in each of *count*, every assumption takes one of its values at random.

    The draws come from `random.Random(seed)` and nothing else, so a seed always gives the same ones.

    >>> import covenant_rules as cr
    >>> cr.Draws(1000, seed=2026)
    Draws(count=1000, seed=2026)
    """

    count: int
    seed: int


def steps(low: Exact | float, high: Exact | float, step: Exact | float = 1) -> tuple[Fraction, ...]:
    """Return the values from *low* to *high* in equal steps.

    Raises:
        SpecError: there is no such value (E840), or there are too many (E844).

    >>> steps(1, 2, "0.5")
    (Fraction(1, 1), Fraction(3, 2), Fraction(2, 1))
    """
    first, last, width = map(_number, (low, high, step))
    if width <= 0 or last < first:
        raise SpecError(diagnostic("E840", low=first, high=last, step=width))
    count = int((last - first) / width) + 1
    if count > MOST_VALUES:
        raise SpecError(diagnostic("E844", count=count, limit=MOST_VALUES))
    return tuple(first + number * width for number in range(count))


# The covenant with a symbol for each number that scenarios change

AssumedSymbols = Mapping[Assumption, Symbol]
_FIELDS = {Assumed.STANDARD: "points", Assumed.WEIGHT: "weight"}


def assumed_symbols(assumptions: Sequence[Assumption]) -> dict[Assumption, Symbol]:
    """Return a symbol for each assumption about the covenant, but none for a unit's target or figure."""
    return {
        assumption: symbol_of(number, assumption)
        for number, assumption in enumerate(assumptions)
        if assumption.kind not in (Assumed.TARGET, Assumed.EVIDENCE)
    }


def symbol_of(number: int, assumption: Assumption) -> Symbol:
    """Return the symbol of the assumption with this *number*; no measure can have its name."""
    return Symbol(f"?{number}", _any_of(assumption.range))


def _any_of(values: Interval) -> Quantity:
    return Quantity(Unit.ANY, low=values.low, high=values.high, decimals=None)


def symbolic(covenant: Covenant, assumed: AssumedSymbols) -> Covenant:
    """Return *covenant* with symbols in place of the *assumed* numbers.

    What the covenant does not have is left out: another unit may have filled its slots with it.
    """
    assumed = _with_settings_by_line(covenant, assumed)
    contents = []
    for content in covenant.contents:
        criteria = tuple(_symbolic_criterion(criterion, assumed) for criterion in content.criteria)
        updates = _assumed_fields(content, assumed)
        if covenant.posts and surplus_of(content) and content.combine is Combine.SUM:
            updates["surplus"] = _symbolic_surplus(criteria, covenant.posts)
        contents.append(evolve(content, criteria=criteria, **updates))
    return evolve(covenant, contents=tuple(contents))


def _symbolic_surplus(criteria: Sequence[Criterion], posts: Posts) -> tree.Node:
    """Return a content's surplus as a formula, since a scenario may give one post more points than another."""

    def added(parts: Sequence[Criterion]) -> tree.Node:
        return tree.add(*(tree.amount(criterion.points) for criterion in parts))

    of_fullest = tree.maximum(*(added(parts_of_post(criteria, post, posts)) for post in posts))
    return tree.subtract(added(criteria), of_fullest)


def _assumed_fields(node: Content | Criterion, assumed: AssumedSymbols) -> dict[str, Any]:
    """Return the fields of *node* that get a symbol: its `limits` for a cap, its `points` or its `weight`."""
    updates: dict[str, Any] = {}
    for assumption, symbol in assumed.items():
        if assumption.where != node.id:
            continue
        if assumption.kind is Assumed.CAP:
            # All caps of a node stand in one value, so each is added to those replaced before it.
            limits = updates.get("limits", node.limits)
            updates["limits"] = evolve(limits, **{assumption.name: symbol})
        elif assumption.kind in _FIELDS:
            updates[_FIELDS[assumption.kind]] = symbol
    return updates


def _symbolic_criterion(criterion: Criterion, assumed: AssumedSymbols) -> Criterion:
    """Return *criterion* with symbols in its own fields and in its lines."""
    updates = _assumed_fields(criterion, assumed)

    def symbolic_item(item: Line | Group) -> Line | Group:
        if isinstance(item, Group):
            return evolve(item, members=tuple(map(symbolic_item, item.members)))
        # A line that is worth all of the criterion's points follows them.
        standard_points = updates.get("points") if item.points == criterion.points else None
        return _symbolic_line(item, assumed, standard_points)

    items = criterion.items
    if "points" in updates and criterion.bonus_shares:
        award, bonus, *further = items  # the order in which an own indicator is written out
        assert isinstance(bonus, Line)
        items = (award, _with_shares(bonus, criterion.bonus_shares, updates["points"]), *further)
    items = tuple(map(symbolic_item, items))
    # Emptying `made_of` turns off the check that refuses a copy which was changed after loading.
    return evolve(criterion, items=items, made_of=(), **updates)


def _with_shares(bonus: Line, shares: Mapping[str, Fraction], standard: Symbol) -> Line:
    """Return an indicator's *bonus* with those amounts that are *shares* of the assumed *standard* points."""
    amounts = {
        name: tree.multiply(tree.constant(share), standard) for name, share in shares.items()
    }
    at_most: Any = amounts.pop(MOST_SETTING, bonus.at_most)
    # `_symbolic_line` builds its formula again, since the line has the points of its criterion.
    return evolve(bonus, bound={**bonus.bound, **amounts}, at_most=at_most, made_of=())


def _with_settings_by_line(covenant: Covenant, assumed: AssumedSymbols) -> AssumedSymbols:
    """Return *assumed* with each setting or target restated as a setting of single lines.

    The `target` of criterion `1.1` becomes that of `1.1/1` and of `1.1/2`, if the covenant writes one number in both.
    A line that leaves the number to each unit's registration is changed only by an assumption that names this line.
    """
    symbol_by_setting = {}  # by the id of the line or criterion, and the name of the setting
    restated = {}
    for assumption, symbol in assumed.items():
        if assumption.kind in (Assumed.SETTING, Assumed.TARGET):
            symbol_by_setting[assumption.where, assumption.name] = symbol
        else:
            restated[assumption] = symbol
    written_in_covenant = {line.id: line.settings for line in covenant.lines}
    for (line_id, setting), symbol in settings_by_line(covenant, symbol_by_setting).items():
        is_named_directly = (line_id, setting) in symbol_by_setting
        if setting in written_in_covenant[line_id] or is_named_directly:
            # The key only says which number is meant, so it needs no values.
            restated[Assumption(Assumed.SETTING, line_id, values=(), name=setting)] = symbol
    return restated


def factors(covenant: Covenant, assumed: AssumedSymbols) -> dict[str, Node]:
    """Return, by content or criterion, the assumed weights that multiply its points.

    Those of averaged nodes are left out, since the mean applies them itself.
    """
    averaged = {content.id for content in covenant.contents if covenant.combine is Combine.MEAN}
    for content in covenant.contents:
        if content.combine is Combine.MEAN:
            averaged |= {criterion.id for criterion in content.criteria}
    return {
        assumption.where: symbol
        for assumption, symbol in assumed.items()
        if assumption.kind is Assumed.WEIGHT and assumption.where not in averaged
    }


def _symbolic_line(
    line: Line, assumed: AssumedSymbols, standard_points: Node | None = None
) -> Line:
    """Return *line* with a symbol in place of each number that scenarios vary, so that one formula serves them all.

    Such a number is a setting, the points of a table's row, or a limit between rows. *standard_points* replaces the
    line's own points, where those of its criterion are varied.
    """
    of_line = {
        assumption: symbol for assumption, symbol in assumed.items() if assumption.where == line.id
    }
    if not of_line and standard_points is None:
        return line
    bound = dict(line.bound)  # the value of each setting of its rule
    band_points = {}  # the symbol for a row's points, by a value that lies in that row
    for assumption, symbol in of_line.items():
        if assumption.kind is Assumed.SETTING:
            bound[assumption.name] = symbol
        elif assumption.kind is Assumed.BAND:
            band_points[assumption.at] = symbol
    if line.rule.id == LEADER_RULE and bound["target"] is not line.bound["target"]:
        bound |= _leader_settings(line.bound["target"], bound)
    # Emptying `made_of` turns off the check that refuses a copy which was changed after loading.
    updates: dict[str, Any] = {"bound": bound, "made_of": ()}
    if standard_points is not None:  # the line's points are assumed too, and its rule may read them
        bound[POINTS_SETTING] = updates["points"] = standard_points

    formula = line_formula(line.rule, line.sources, bound, line.work)
    if band_points:
        formula = rewrite(formula, partial(_with_band_points, band_points))
    return evolve(line, formula=_with_thresholds(formula, of_line), **updates)


def _leader_settings(written_target: object, bound: Mapping[str, Any]) -> dict[str, Node]:
    """Return the leader's rate and result under the assumed target in *bound*, where the bloc gives them.

    They were compiled from the *written_target*: a best rate of 125 % of 80 is a result of 100, or 200 % of 50.
    """
    rate = bound["best_rate"]
    if not isinstance(written_target, Constant) or not is_leaders_rate(rate):
        return {}
    best = bound["best_result"]  # without a target, the bloc compares results
    if written_target.value > 0:
        best = tree.multiply(rate, tree.constant(written_target.value / 100))
    share_of_target = tree.ratio(best, bound["target"], tree.ZERO)
    settings = {"best_rate": tree.multiply(tree.constant(100), share_of_target)}
    if bound["best_result"] == tree.ZERO:  # nothing needed it, but an assumed target of 0 does
        settings["best_result"] = best
    return settings


def _with_band_points(band_points: Mapping[Fraction | None, Symbol], subformula: Node) -> Node:
    """Return a table lookup in which the points of some rows are symbols; any other *subformula* is returned as it is.

    *band_points* names each such row by a value in it. A table holds only numbers, so the result reads
    "the symbol if the figure is in that row, else the old table". The test is a copy of the table with 1 in that row
    and 0 in all others.
    """
    if not isinstance(subformula, Apply) or not isinstance(subformula.data, Table):
        return subformula
    table = subformula.data
    formula: Node = subformula
    for at, points in band_points.items():
        assumed_row = None if at is None else table.find([at])
        flags = tuple(evolve(row, points=Fraction(row is assumed_row)) for row in table.rows)
        otherwise = None if table.otherwise is None else Fraction(0)
        is_in_row = evolve(subformula, data=evolve(table, rows=flags, otherwise=otherwise))
        formula = tree.when(is_in_row, points, formula)
    return formula


def _with_thresholds(formula: Node, assumed: AssumedSymbols) -> Node:
    """Return the *formula* of a line with symbols for the limits of its table that scenarios move."""
    moved = {
        assumption.at: symbol
        for assumption, symbol in assumed.items()
        if assumption.kind is Assumed.THRESHOLD and assumption.at is not None
    }

    def change(subformula: Node) -> Node:
        if (
            isinstance(subformula, Apply)
            and isinstance(subformula.data, Table)
            and len(subformula.args) == 1
        ):
            return as_choices(subformula.data, subformula.args[0], moved)
        return subformula

    return rewrite(formula, change) if moved else formula


# What is wrong with assumptions

Fault = tuple[str, Diagnostic]


def assumption_errors(
    bloc: Bloc, assumptions: Sequence[Assumption]
) -> Iterator[tuple[int, str, Diagnostic]]:
    """Yield the first fault of each of *assumptions*: the assumption's index, the field, and the diagnostic."""
    registrations = bloc.registrations
    filled = {
        registration.unit: fill(bloc.covenant, registration) for registration in registrations
    }
    titles = {registration.unit: registration.title for registration in registrations}
    # Units that filled their slots alike share one covenant, which is checked only once.
    distinct = {id(covenant): covenant for covenant in (bloc.covenant, *filled.values())}
    seen_keys = set[Assumption]()
    for index, assumption in enumerate(assumptions):
        unit = assumption.unit
        key = evolve(assumption, values=())  # which number it varies, whatever the values
        if not assumption.values:
            yield index, "values", diagnostic("E841")
        elif unit is not None and unit not in titles:
            yield index, "unit", unknown_unit_error(unit, titles)
        elif key in seen_keys:  # the same number is assumed twice
            yield index, "of", diagnostic("E842", title=assumption.title)
        else:
            # Without a unit, it is checked against the covenant as each unit has filled its slots.
            covenants = list(distinct.values()) if unit is None else [filled[unit]]
            fault = (
                _own_fault(assumption, covenants)
                or _threshold_fault(assumption, covenants, assumptions)
                or _standard_fault(assumption, covenants, assumptions)
            )
            if fault is not None:
                yield index, *fault
        seen_keys.add(key)


def _own_fault(assumption: Assumption, covenants: Sequence[Covenant]) -> Fault | None:
    """Return the first fault of an assumption taken alone: an unknown id or name, or values that are not allowed."""
    where = assumption.where
    name = assumption.name
    quantities_by_id = _assumable_quantities(assumption, covenants)
    if where not in quantities_by_id:
        suggestion = did_you_mean(where, quantities_by_id)
        ids = ", ".join(quantities_by_id) or "—"
        return "of", diagnostic("E830", id=where, known=ids, suggestion=suggestion)
    quantities = quantities_by_id[where]
    if name not in quantities:
        suggestion = did_you_mean(name, quantities)
        names = ", ".join(quantities)
        return "name", diagnostic("E831", id=where, name=name, known=names, suggestion=suggestion)
    quantity = quantities[name]
    if not assumption.range.within(quantity.range):
        return "values", diagnostic("E833", range=assumption.range, limits=quantity.range_text)
    if assumption.kind is Assumed.EVIDENCE:  # each value must be one that a report could give
        try:
            for value in assumption.values:
                quantity.check(value)
        except NumberError as error:
            return "values", error.diagnostics[0]
    if assumption.kind in (Assumed.SETTING, Assumed.BAND):
        # A new setting or band may break the line's formula. Units that filled a slot differently may lack the line,
        # so it is checked in the first covenant that has it.
        lines_by_covenant = (_lines_meant(assumption, covenant) for covenant in covenants)
        for line in next(filter(None, lines_by_covenant)):
            if fault := _line_fault(evolve(assumption, where=line.id), line):
                return fault
    return None


def _assumable_quantities(
    assumption: Assumption, covenants: Sequence[Covenant]
) -> dict[str, dict[str, Quantity]]:
    """Return, by id and name, the quantity of each number that an assumption of this kind may change.

    Several lines or units may have the same number with different limits, and the assumed values must fit all of them.
    So if they do not fit one, that quantity is returned, for the caller to refuse them.
    """
    quantities: dict[str, dict[str, Quantity]] = defaultdict(dict)
    for covenant in covenants:
        for where, name, quantity in _assumable_numbers(assumption.kind, covenant):
            if name not in quantities[where] or not assumption.range.within(quantity.range):
                quantities[where][name] = quantity
    return quantities


def _lines_meant(assumption: Assumption, covenant: Covenant) -> list[Line]:
    """Return the line that an assumption names, and those that share the setting with the id that it names."""
    meant = settings_by_line(covenant, {(assumption.where, assumption.name): assumption})
    ids = {assumption.where, *(line for line, _ in meant)}
    return [line for line in covenant.lines if line.id in ids]


def _assumable_numbers(kind: Assumed, covenant: Covenant) -> Iterator[tuple[str, str, Quantity]]:
    """Yield the `where`, the `name` and the allowed values of each number that assumptions of *kind* may change."""
    nodes = covenant.nodes.values()  # contents and criteria
    match kind:
        case Assumed.EVIDENCE:
            for name, measure in covenant.measures.items():
                for period in covenant.period_ids:
                    yield id_at_period(name, period), "", measure.quantity
        case Assumed.CAP:  # only those that the covenant has
            for node in nodes:
                for cap, _value in node.limits:
                    yield node.id, cap, _any_of(CAPS[cap].allowed)
        case Assumed.WEIGHT:
            # It must be positive. An interval includes its ends, so a millionth stands for "above 0".
            above_zero = _any_of(Interval(Fraction(1, 10**6), None))
            yield from ((node.id, "", above_zero) for node in nodes)
        case Assumed.STANDARD:
            for node in nodes:
                if isinstance(node, Content) or node.items:  # an unfilled slot has no items
                    yield node.id, "", _any_of(Interval(Fraction(0), None))
        case _:  # a setting, a target, a band or a threshold
            yield from _numbers_of_lines(kind, covenant)


def _numbers_of_lines(kind: Assumed, covenant: Covenant) -> Iterator[tuple[str, str, Quantity]]:
    """Yield the id, name and quantity of each number of *kind* in the lines, once for each id that may name it."""
    # The setting `("1.1/1", "target")` of a line may also go by its criterion, as `("1.1", "target")`.
    aliases = setting_names(covenant)
    for criterion in covenant.criteria:
        for line in criterion.lines:
            quantities = dict(_numbers_of_line(kind, line))
            if kind is Assumed.TARGET and criterion.slot is not None:
                # A unit that fills a slot writes its own target into the line, as a fixed number.
                for target in targets_of(line):
                    if isinstance(target.node, Constant):
                        quantities[target.setting] = target.node.quantity
            for name, quantity in quantities.items():
                own_key = (line.id, name)
                for where, _same_name in aliases.get(own_key, [own_key]):
                    yield where, name, quantity


def _numbers_of_line(kind: Assumed, line: Line) -> Iterator[tuple[str, Quantity]]:
    """Yield the name and the quantity of each number of *kind* in one line."""
    if kind is Assumed.SETTING:  # those that the covenant fixes
        for setting in line.rule.settings:
            if isinstance(line.bound.get(setting.name), Constant):
                yield setting.name, setting.quantity
    elif kind is Assumed.TARGET:  # those that it leaves open, as symbols `target:LINE:SETTING`
        for symbol in symbols(line.formula):
            role, key = split_variable_name(symbol.name)
            if role is Role.TARGET:
                yield key[1], symbol.quantity
    elif _table(line) is not None:  # a band or a threshold has no name
        yield "", ANY


def _table(line: Line) -> Table | None:
    """Return the only table of a line, where it has one column."""
    operations = (
        operation for operation in arrange([line.formula]) if isinstance(operation, Apply)
    )
    tables = {operation.data for operation in operations if isinstance(operation.data, Table)}
    table = tables.pop() if len(tables) == 1 else None
    return None if table is None or len(table.columns) > 1 else table


def _line_fault(assumption: Assumption, line: Line) -> Fault | None:
    """Return the first fault of an assumed setting or band, by checking *line* again for its whole range of values."""
    table = _table(line)
    at = assumption.at
    if assumption.kind is Assumed.BAND and (table is None or at is None or not table.find([at])):
        # No row holds the value that should name the band.
        limits = ", ".join(map(str, limits_of(table) if table else ()))
        return "at", diagnostic("E837", id=line.id, at=at, limits=limits)
    try:
        points = range_of(_symbolic_line(line, assumed_symbols([assumption])).formula)
    except CovenantError:  # for some value the formula has no result, as when it divides by zero
        return "values", diagnostic("E834", id=line.id, range=assumption.range)
    # A rule promises a range of points, and no bonus or penalty may be negative.
    keeps_promise = fits_declared_result(line.rule.reading.promise, points, line.points)
    is_negative_amount = line.effect is not Effect.AWARD and (points.low or 0) < 0
    if not keeps_promise or is_negative_amount:
        return "values", diagnostic("E835", id=line.id, range=assumption.range, points=points)
    return None


def _standard_fault(
    assumption: Assumption, covenants: Sequence[Covenant], assumptions: Sequence[Assumption]
) -> Fault | None:
    """Return the first fault of assuming other standard points for a criterion.

    Some rules give fixed points, such as a table's, which do not follow the standard: a table that gives 10 points
    does not fit a standard of 8. Each such line is checked at the least and at the greatest assumed standard.
    """
    if assumption.kind is not Assumed.STANDARD:
        return None
    settings = [other for other in assumptions if other.kind is Assumed.SETTING and other.values]
    for covenant in covenants:
        for line in _lines_with_fixed_points(assumption.where, covenant):
            # Other assumptions may vary the settings of this line at the same time.
            symbols = assumed_symbols(
                [
                    evolve(setting, where=line.id)
                    for setting in settings
                    if line in _lines_meant(setting, covenant)
                ]
            )
            for standard in (min(assumption.values), max(assumption.values)):
                try:
                    points = range_of(_symbolic_line(line, symbols, Constant(standard)).formula)
                except CovenantError:  # the formula has no result for some value
                    return "values", diagnostic("E834", id=line.id, range=assumption.range)
                if not fits_declared_result(line.rule.reading.promise, points, standard):
                    problem = diagnostic("E835", id=line.id, range=assumption.range, points=points)
                    return "values", problem
    return None


def _lines_with_fixed_points(criterion_id: str, covenant: Covenant) -> list[Line]:
    """Return the lines that are worth all of a criterion's points, but whose rules give fixed points.

    A rule that always gives 10 points for a yes is one: it would exceed an assumed standard of 8.
    """
    return [
        line
        for criterion in covenant.criteria
        if criterion.id == criterion_id
        for line in criterion.lines
        if line.points == criterion.points and needs_enough_points(line.rule)
    ]


def _threshold_fault(
    assumption: Assumption, covenants: Sequence[Covenant], assumptions: Sequence[Assumption]
) -> Fault | None:
    """Return the fault of an assumed threshold: the table has no such limit, or a new place of it breaks the table.

    Other *assumptions* may move the neighbouring limits at the same time.
    """
    if assumption.kind is not Assumed.THRESHOLD:
        return None
    # Units that filled a slot differently may have different tables under one id.
    lines = (line for covenant in covenants for line in covenant.lines)
    tables = {
        table: line for line in lines if line.id == assumption.where and (table := _table(line))
    }
    moves = {  # the new places of each limit of this table, by its present value
        other.at: other.values
        for other in (*assumptions, assumption)
        if (other.kind, other.where) == (assumption.kind, assumption.where) and other.at is not None
    }
    # The limit to be moved must exist in one of them.
    if all(assumption.at not in limits_of(table) for table in tables):
        limits = ", ".join(str(limit) for table in tables for limit in limits_of(table))
        return "at", diagnostic(NO_SUCH_LIMIT, id=assumption.where, at=assumption.at, limits=limits)
    # No new place may cross a neighbouring limit, or leave a value in two rows or in none.
    for table, line in tables.items():
        source = line.sources.get(table.columns[0])  # the figure that the table looks up
        quantity = ANY if source is None else source.quantity
        place = first_bad_move(table, quantity, cast("Fraction", assumption.at), moves)
        if place is not None:
            limits = ", ".join(map(str, limits_of(table)))
            return "values", diagnostic(BROKEN_TABLE, id=line.id, value=place, limits=limits)
    return None
