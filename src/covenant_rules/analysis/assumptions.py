"""Assumptions: numbers of a covenant, a registration or a report that scenarios change.

What a scenario changes of a covenant stands in its formula as a symbol, all else as a number. So a covenant is
read once for all scenarios, and each of them is a handful of values.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from enum import StrEnum
from fractions import Fraction
from itertools import chain, islice
from typing import Any, cast

from attrs import evolve, field, frozen
from attrs.converters import optional

from covenant_rules.analysis.thresholds import as_choices, first_bad_move, limits_of
from covenant_rules.compiled.bloc import Bloc, fill, unknown_unit_error
from covenant_rules.compiled.covenant import Content, Covenant, Criterion, Effect, Group, Line
from covenant_rules.compiled.no_work import line_formula
from covenant_rules.compiled.one_target import setting_names, settings_by_line
from covenant_rules.compiled.switches import Role, id_at_period, split_variable_name
from covenant_rules.compiled.targets import targets_of
from covenant_rules.formula import tree
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.quantity import ANY, Exact, Quantity, Unit, exact_as_written
from covenant_rules.formula.ranges import range_of
from covenant_rules.formula.table import Table
from covenant_rules.formula.tree import Apply, Constant, Node, Symbol, arrange, rewrite, symbols
from covenant_rules.model.caps import CAPS
from covenant_rules.model.terms import Combine
from covenant_rules.rules.rule import POINTS_SETTING, fits_declared_result, needs_enough_points
from covenant_rules.text.diagnostics import (
    CovenantError,
    Diagnostic,
    NumberError,
    SpecError,
    diagnostic,
    did_you_mean,
)
from covenant_rules.text.names import key_text, unit_id

MOST_VALUES = 100_000  # of one assumption
NO_SUCH_LIMIT = "E850"
BROKEN_TABLE = "E839"


class Assumed(StrEnum):
    """What an assumption is about."""

    SETTING = "setting"  # a number under `with:` of a line
    STANDARD = (
        "standard"  # the standard points of a content or criterion, and of lines that have the same
    )
    BAND = "band"  # the points of the row of a table
    THRESHOLD = "threshold"  # a limit between rows of a table
    CAP = "cap"  # one of the limits of a content or criterion
    WEIGHT = "weight"  # a factor on a content or criterion; its weight where parts are averaged
    TARGET = "target"  # what a unit registered, or every unit
    EVIDENCE = "evidence"  # what a unit reported

    @classmethod
    def _missing_(cls, value: object) -> None:
        raise ValueError(f"there is no assumption {value!r}; the kinds are: {', '.join(cls)}")


def _exact(given: Iterable[Exact | float]) -> tuple[Fraction, ...]:
    return tuple(dict.fromkeys(map(exact_as_written, given)))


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
    at: Fraction | None = field(default=None, converter=optional(exact_as_written))
    unit: str | None = field(default=None, converter=optional(unit_id))

    def __repr__(self) -> str:
        """Return what is assumed, and of how many values."""
        return f"Assumption({self.title!r}, {len(self.values)} values)"

    @property
    def title(self) -> str:
        """A short name, the same for the same number: the head of its column in tables."""
        at = "" if self.at is None else str(self.at)
        parts = (str(self.kind), self.unit or "", self.where, self.name, at)
        return " ".join(part for part in parts if part)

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
    first, last, width = map(exact_as_written, (low, high, step))
    if width <= 0 or last < first:
        raise SpecError(diagnostic("E840", low=first, high=last, step=width))
    count = int((last - first) / width) + 1
    if count > MOST_VALUES:
        raise SpecError(diagnostic("E844", count=count, limit=MOST_VALUES))
    return tuple(first + number * width for number in range(count))


# The covenant with a symbol for each number that scenarios change

Named = Mapping[Assumption, Symbol]
_FIELDS = {Assumed.STANDARD: "points", Assumed.WEIGHT: "weight"}


def named(assumptions: Sequence[Assumption]) -> dict[Assumption, Symbol]:
    """Return the symbol of every assumption on the covenant; no measure can have its name."""
    return {
        one: symbol_of(number, one)
        for number, one in enumerate(assumptions)
        if one.kind not in (Assumed.TARGET, Assumed.EVIDENCE)
    }


def symbol_of(number: int, assumption: Assumption) -> Symbol:
    """Return the symbol of the assumption with this *number*."""
    return Symbol(f"?{number}", _any_of(assumption.range))


def _any_of(values: Interval) -> Quantity:
    return Quantity(Unit.ANY, low=values.low, high=values.high, decimals=None)


def symbolic(covenant: Covenant, given: Named) -> Covenant:
    """Return *covenant* with the symbols of assumptions.

    What the covenant does not have is left out: another unit may have filled its slots with it.
    """
    given = _with_settings_by_line(covenant, given)

    def node(part: Any, **changed: Any) -> Any:
        for one, symbol in given.items():
            if one.where == part.id and one.kind is Assumed.CAP:
                caps = changed.get("limits", part.limits)
                changed["limits"] = evolve(caps, **{one.name: symbol})
            elif one.where == part.id and one.kind in _FIELDS:
                changed[_FIELDS[one.kind]] = symbol
        if isinstance(part, Criterion):
            changed["made_of"] = ()
        return evolve(part, **changed)

    def criterion(part: Criterion) -> Any:
        found = node(part)

        def line(own: Line) -> Line:
            restated = found.points != part.points and own.points == part.points
            return _line(own, given, found.points if restated else None)

        def item(own: Line | Group) -> Line | Group:
            if isinstance(own, Group):
                return evolve(own, members=tuple(map(item, own.members)))
            return line(own)

        return evolve(found, items=tuple(map(item, part.items)))

    contents = (node(c, criteria=tuple(map(criterion, c.criteria))) for c in covenant.contents)
    return evolve(covenant, contents=tuple(contents))


def _with_settings_by_line(covenant: Covenant, given: Named) -> Named:
    """Return *given* with a setting for each line whose fixed number it names, as a setting or a target."""
    kinds = (Assumed.SETTING, Assumed.TARGET)
    numbers = {(one.where, one.name): symbol for one, symbol in given.items() if one.kind in kinds}
    spread = {one: symbol for one, symbol in given.items() if one.kind not in kinds}
    lines = {line.id: line for line in covenant.lines}
    for (line, setting), symbol in settings_by_line(covenant, numbers).items():
        if setting in lines[line].settings or (line, setting) in numbers:
            spread[Assumption(Assumed.SETTING, line, (), setting)] = symbol
    return spread


def factors(covenant: Covenant, given: Named) -> dict[str, Node]:
    """Return the weights of nodes that no mean weighs: how many times their points count."""
    known = {c.id for c in covenant.contents if covenant.combine is Combine.MEAN}
    for content in covenant.contents:
        known |= {c.id for c in content.criteria if content.combine is Combine.MEAN}
    weights = {one.where: s for one, s in given.items() if one.kind is Assumed.WEIGHT}
    return {node: symbol for node, symbol in weights.items() if node not in known}


def _line(line: Line, given: Named, standard_points: Node | None = None) -> Line:
    """Return a line with its symbols; its formula is bound anew, as it was when the covenant was read."""
    own = {one: symbol for one, symbol in given.items() if one.where == line.id}
    if not own and standard_points is None:
        return line
    bound = {**line.bound, **{a.name: s for a, s in own.items() if a.kind is Assumed.SETTING}}
    changed: dict[str, Any] = {"bound": bound, "made_of": ()}
    if standard_points is not None:
        bound[POINTS_SETTING] = changed["points"] = standard_points
    rows = {one.at: symbol for one, symbol in own.items() if one.kind is Assumed.BAND}

    def banded(node: Node) -> Node:
        """Return a table with the points of some of its rows put in from outside."""
        if not isinstance(node, Apply) or not isinstance(node.data, Table):
            return node
        table, found = node.data, cast("Node", node)
        for at, points in rows.items():
            row = None if at is None else table.find([at])
            marked = tuple(evolve(one, points=Fraction(one is row)) for one in table.rows)
            otherwise = None if table.otherwise is None else Fraction(0)
            chosen = evolve(node, data=evolve(table, rows=marked, otherwise=otherwise))
            found = tree.when(chosen, points, found)
        return found

    formula = line_formula(line.rule, line.sources, bound, line.work)
    if rows:
        formula = rewrite(formula, banded)
    return evolve(line, formula=_with_thresholds(formula, own), **changed)


def _with_thresholds(formula: Node, given: Named) -> Node:
    """Return the *formula* of a line with symbols for the limits of its table that scenarios move."""
    moved = {
        assumption.at: symbol
        for assumption, symbol in given.items()
        if assumption.kind is Assumed.THRESHOLD and assumption.at is not None
    }

    def change(node: Node) -> Node:
        if isinstance(node, Apply) and isinstance(node.data, Table) and len(node.args) == 1:
            return as_choices(node.data, node.args[0], moved)
        return node

    return rewrite(formula, change) if moved else formula


# What is wrong with assumptions


def assumption_errors(
    bloc: Bloc, assumptions: Sequence[Assumption]
) -> Iterator[tuple[int, str, Diagnostic]]:
    """Yield the first thing that is wrong with each of *assumptions*: its number, its field, and what."""
    signed = {r.unit: fill(bloc.covenant, r) for r in bloc.registrations}
    titles = {r.unit: r.title for r in bloc.registrations}
    distinct = {id(covenant): covenant for covenant in (bloc.covenant, *signed.values())}
    seen = set[Assumption]()
    for number, one in enumerate(assumptions):
        if not one.values:
            yield number, "values", diagnostic("E841")
        elif one.unit is not None and one.unit not in titles:
            yield number, "unit", unknown_unit_error(one.unit, titles)
        elif evolve(one, values=()) in seen:
            yield number, "of", diagnostic("E842", title=one.title)
        else:
            covenants = list(distinct.values()) if one.unit is None else [signed[one.unit]]
            problems = chain(
                _faults(one, covenants),
                _threshold_faults(one, covenants, assumptions),
                _standard_faults(one, covenants, assumptions),
            )
            for name, told in islice(problems, 1):
                yield number, name, told
        seen.add(evolve(one, values=()))


def _faults(one: Assumption, covenants: Sequence[Covenant]) -> Iterator[tuple[str, Diagnostic]]:
    """Yield what is wrong with an assumption on *covenants*; only the first of it is meant to be read."""
    known: dict[str, dict[str, Quantity]] = defaultdict(dict)
    for covenant in covenants:
        for where, name, limits in _numbers(one.kind, covenant):
            # Each line and unit that has the number must be able to take its values.
            if name not in known[where] or not one.range.within(limits.range):
                known[where][name] = limits
    if one.where not in known:
        near, shown = did_you_mean(one.where, known), ", ".join(known) or "—"
        yield "of", diagnostic("E830", id=one.where, known=shown, suggestion=near)
    names = known[one.where]
    if one.name not in names:
        near, shown = did_you_mean(one.name, names), ", ".join(names)
        yield "name", diagnostic("E831", id=one.where, name=one.name, known=shown, suggestion=near)
    limits = names[one.name]
    if not one.range.within(limits.range):
        yield "values", diagnostic("E833", range=one.range, limits=limits.range_text)
    if one.kind is Assumed.EVIDENCE:
        try:
            for value in one.values:
                limits.check(value)
        except NumberError as error:
            yield "values", error.diagnostics[0]
    if one.kind in (Assumed.SETTING, Assumed.BAND):
        for line in next(filter(None, (_lines_meant(one, covenant) for covenant in covenants))):
            yield from _line_faults(evolve(one, where=line.id), line)


def _lines_meant(assumption: Assumption, covenant: Covenant) -> list[Line]:
    meant = settings_by_line(covenant, {(assumption.where, assumption.name): assumption})
    ids = {assumption.where, *(line for line, _ in meant)}
    return [line for line in covenant.lines if line.id in ids]


def _numbers(kind: Assumed, covenant: Covenant) -> Iterator[tuple[str, str, Quantity]]:
    """Yield the numbers that can be assumed otherwise: where they are, their names and their limits."""
    nodes = covenant.nodes.values()
    match kind:
        case Assumed.EVIDENCE:
            for name, measure in covenant.measures.items():
                for period in covenant.period_ids:
                    yield id_at_period(name, period), "", measure.quantity
        case Assumed.CAP:
            for node in nodes:
                yield from ((node.id, k, _any_of(CAPS[k].allowed)) for k, _ in node.limits)
        case Assumed.WEIGHT:
            above_zero = _any_of(Interval(Fraction(1, 10**6), None))
            yield from ((node.id, "", above_zero) for node in nodes)
        case Assumed.STANDARD:
            own = (node for node in nodes if isinstance(node, Content) or node.items)
            yield from ((node.id, "", _any_of(Interval(Fraction(0), None))) for node in own)
        case _:
            yield from _of_lines(kind, covenant)


def _of_lines(kind: Assumed, covenant: Covenant) -> Iterator[tuple[str, str, Quantity]]:
    names = setting_names(covenant)
    for criterion in covenant.criteria:
        for line in criterion.lines:
            numbers = dict(_of_line(kind, line))
            if kind is Assumed.TARGET and criterion.slot is not None:
                # A unit has registered the number that its filling writes, too.
                for target in targets_of(line):
                    if isinstance(target.node, Constant):
                        numbers[target.setting] = target.node.quantity
            for name, limits in numbers.items():
                for where, _ in names.get((line.id, name), [(line.id, name)]):
                    yield where, name, limits


def _of_line(kind: Assumed, line: Line) -> Iterator[tuple[str, Quantity]]:
    if kind is Assumed.SETTING:
        for setting in line.rule.settings:
            if isinstance(line.bound.get(setting.name), Constant):
                yield setting.name, setting.quantity
    elif kind is Assumed.TARGET:
        for symbol in symbols(line.formula):
            role, key = split_variable_name(symbol.name)
            if role is Role.TARGET:
                yield key[1], symbol.quantity
    elif _table(line) is not None:
        yield "", ANY


def _table(line: Line) -> Table | None:
    """Return the only table of a line, where it has one column."""
    nodes = (node for node in arrange([line.formula]) if isinstance(node, Apply))
    every = {node.data for node in nodes if isinstance(node.data, Table)}
    table = every.pop() if len(every) == 1 else None
    return None if table is None or len(table.columns) > 1 else table


def _line_faults(one: Assumption, line: Line) -> Iterator[tuple[str, Diagnostic]]:
    """Prove a line again, for every value between the ends of an assumption."""
    table = _table(line)
    if one.kind is Assumed.BAND and (table is None or one.at is None or not table.find([one.at])):
        limits = {x for row in (table.rows if table else ()) for x in row.bands[0].limits}
        shown = ", ".join(map(str, sorted(limits)))
        yield "at", diagnostic("E837", id=line.id, at=one.at, limits=shown)
    try:
        found = range_of(_line(line, named([one])).formula)
    except CovenantError:
        yield "values", diagnostic("E834", id=line.id, range=one.range)
        return
    kept = fits_declared_result(line.rule.reading.promise, found, line.points)
    if not kept or (line.effect is not Effect.AWARD and (found.low or 0) < 0):
        yield "values", diagnostic("E835", id=line.id, range=one.range, points=found)


def _standard_faults(
    assumption: Assumption, covenants: Sequence[Covenant], assumptions: Sequence[Assumption]
) -> Iterator[tuple[str, Diagnostic]]:
    """Prove each line with fixed points again, for both ends of its criterion's assumed standard."""
    if assumption.kind is not Assumed.STANDARD:
        return
    settings = [other for other in assumptions if other.kind is Assumed.SETTING and other.values]
    for covenant in covenants:
        for line in _lines_with_fixed_points(assumption.where, covenant):
            own = [evolve(s, where=line.id) for s in settings if line in _lines_meant(s, covenant)]
            for standard in (min(assumption.values), max(assumption.values)):
                try:
                    found = range_of(_line(line, named(own), Constant(standard)).formula)
                except CovenantError:
                    yield "values", diagnostic("E834", id=line.id, range=assumption.range)
                    return
                if not fits_declared_result(line.rule.reading.promise, found, standard):
                    problem = diagnostic("E835", id=line.id, range=assumption.range, points=found)
                    yield "values", problem


def _lines_with_fixed_points(criterion_id: str, covenant: Covenant) -> list[Line]:
    """Return the lines that share the standard of their criterion, and whose rules do not fit every standard."""
    return [
        line
        for criterion in covenant.criteria
        if criterion.id == criterion_id
        for line in criterion.lines
        if line.points == criterion.points and needs_enough_points(line.rule)
    ]


def _threshold_faults(
    assumption: Assumption, covenants: Sequence[Covenant], assumptions: Sequence[Assumption]
) -> Iterator[tuple[str, Diagnostic]]:
    """Prove a table again for every place of a moved limit; other *assumptions* may move its neighbours."""
    if assumption.kind is not Assumed.THRESHOLD:
        return
    lines = (line for covenant in covenants for line in covenant.lines)
    tables = {
        table: line for line in lines if line.id == assumption.where and (table := _table(line))
    }
    moves = {
        other.at: other.values
        for other in (*assumptions, assumption)
        if (other.kind, other.where) == (assumption.kind, assumption.where) and other.at is not None
    }
    if all(assumption.at not in limits_of(table) for table in tables):
        limits = ", ".join(str(limit) for table in tables for limit in limits_of(table))
        yield "at", diagnostic(NO_SUCH_LIMIT, id=assumption.where, at=assumption.at, limits=limits)
    for table, line in tables.items():
        source = line.sources.get(table.columns[0])
        quantity = ANY if source is None else source.quantity
        place = first_bad_move(table, quantity, cast("Fraction", assumption.at), moves)
        if place is not None:
            limits = ", ".join(map(str, limits_of(table)))
            yield "values", diagnostic(BROKEN_TABLE, id=line.id, value=place, limits=limits)
