"""A shortcut to the total and the contents, for a program that sends figures under the same names again and again.

Which figures a unit gives decides its status and most diagnostics. Their values decide only its points, the conditions
of `failed_checks`, and whether a per cent looks like a fraction. So after many sound reports with the same names, these
are compiled. As for large tables, that only picks out suspect figures: the ordinary checks then judge them.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Hashable, Iterable, Mapping, Sequence
from contextlib import suppress
from math import ceil, floor, gcd
from operator import call
from typing import Any

from attrs import define, evolve, field, frozen

from covenant_rules.compiled.bloc import Bloc
from covenant_rules.compiled.covenant import Covenant
from covenant_rules.compiled.roster import roster_of
from covenant_rules.compiled.switches import Role, role_of
from covenant_rules.compiler.thresholds import held_as_fractions
from covenant_rules.files.reports.by_id import FIGURES, exact_figure
from covenant_rules.files.reports.failed_checks import failure_conditions
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.formula import rationals, tree
from covenant_rules.formula.quantity import IN_WORDS, SURE_DIGITS, Unit
from covenant_rules.formula.rationals import Pair
from covenant_rules.formula.tree import Apply, Calculation, Constant, Node, Op, Symbol
from covenant_rules.scoring.compiled import compile_covenant
from covenant_rules.scoring.evidence import UnitEvidence
from covenant_rules.scoring.lazy_card import computed_card
from covenant_rules.scoring.scorecard import Scorecard, Status
from covenant_rules.text.diagnostics import Span
from covenant_rules.text.language import word
from covenant_rules.text.memo import MAX_RESULTS, once_per_value

MANY_CALLS = 40  # compiling costs about as much as so many ordinary calls; measured
MAX_DECIMALS = 6  # a float with more is read from its digits

Reader = Callable[[object], Pair | None]
# From the figures to the numbers of `computed_card` and the conditions of failure; None for what is open.
Function = Callable[[Sequence[Pair]], Sequence[Pair | None] | None]


@frozen(eq=False)
class _Compiled:
    readers: Sequence[Reader]
    function: Function
    card_numbers: int  # how many of its results come before the conditions of failure
    status: Status
    applies: Mapping[str, bool]


@define(eq=False)
class Shortcuts:
    """The shortcuts of the units that registered alike, by the names of their figures.

    Threads may lose a count or compile twice, which changes no result.
    """

    _counts: dict[tuple[str, ...], int] = field(factory=dict)
    _compiled: dict[tuple[str, ...], _Compiled | None] = field(factory=dict)

    def card(
        self, figures: Mapping[str, object], score: Callable[[], Scorecard]
    ) -> Scorecard | None:
        """Return the card of *figures*, or None where they must go the ordinary way, which *score* takes."""
        compiled = self._compiled.get(tuple(figures))
        if compiled is None:
            return None
        pairs: list[Any] = list(map(call, compiled.readers, figures.values()))
        if None in pairs:
            return None
        results = compiled.function(pairs)
        if results is None:
            return None
        if None in results[:2] or rationals.ONE in results[compiled.card_numbers :]:
            return None
        numbers = results[: compiled.card_numbers]
        return computed_card(numbers, compiled.status, compiled.applies, score)

    def count(
        self, names: tuple[str, ...], keys: Sequence[str], evidence: UnitEvidence, status: Status
    ) -> None:
        """Note that the figures *keys* of *evidence*, given under *names*, got a total and no diagnostic."""
        if names in self._compiled:
            return
        if len(self._counts) >= MAX_RESULTS:
            self._counts.clear()
            self._compiled.clear()
        count = self._counts.get(names, 0) + 1
        self._counts[names] = count
        if count >= MANY_CALLS:
            self._compiled[names] = _compile(keys, evidence, status)


@once_per_value
def shortcuts_of(bloc: Bloc, unit: str, stage: str) -> Shortcuts | None:
    """Return the shortcuts of a unit; None if it is not registered, or other reports may count."""
    registration = roster_of(bloc).registrations.get(unit)
    if registration is None or bloc.reports or bloc.links.own is not None:
        return None
    if unit in bloc.links.figures or unit in bloc.covenant.jurors.values():
        return Shortcuts()  # no other unit is like it
    nameless = evolve(registration, unit="", title=word("standings.unit"))
    # The hash of a registration leaves these out.
    signed = (*registration.slots.values(), *registration.targets.values())
    return _shared_shortcuts(bloc.covenant, (nameless, signed, stage))


@once_per_value
def _shared_shortcuts(_covenant: Covenant, _kind_of_unit: Hashable) -> Shortcuts:
    return Shortcuts()


def _compile(keys: Sequence[str], example: UnitEvidence, status: Status) -> _Compiled | None:
    """Return the shortcut for reports with the figures *keys*; None for a title, a mark or a linked figure."""
    vocabulary = Vocabulary.of(example.bloc)
    given = set(keys)
    if not given <= vocabulary.measures.keys() - example.linked.keys():
        return None
    compiled = compile_covenant(example.covenant, frozenset())
    formulas, sections = compiled.points
    formula = compiled.formula
    numbers = [formula.total, formula.sheet.points, *formulas.roots[sections["contents"]]]
    conditions = failure_conditions(example.covenant).values()
    roots = _of_figures_alone([*numbers, *conditions], example)
    if roots is None:
        return None
    failures = roots[len(numbers) :]
    # What needs a missing figure is never checked, and what no given figure moves is as in the example.
    unchecked = _always_open(failures, given)
    failures = [node for node in failures if node not in unchecked and _names([node]) & given]
    inputs = [Symbol(key, vocabulary.measures[key].quantity) for key in keys]
    readers = [_reader(key, vocabulary) for key in keys]
    function = _function(roots[: len(numbers)], failures, inputs)
    exempt = example.participation.exempt_throughout
    applies = {content: content not in exempt for content in compiled.node_ids["contents"]}
    return _Compiled(readers, function, len(numbers), status, applies)


def _of_figures_alone(roots: Sequence[Node], example: UnitEvidence) -> list[Node] | None:
    """Return *roots* with targets, facts, linked figures and switches in place; None if they compare with the bloc."""
    nodes = tree.arrange(roots)
    known = {}
    for node in nodes:
        if isinstance(node, Symbol) and node.name not in example.report.values:
            role, key = role_of(node.name)
            if role is Role.BLOC:
                return None
            value = example.of_symbol(role, key) or node.quantity.range
            if value.exact is not None:
                known[node.name] = value.exact
    done: dict[Node, Node] = {}
    try:
        tree.put_in(nodes, known, done)
    except ZeroDivisionError:  # in a branch that is never taken
        return None
    return [done[root] for root in roots]


def _always_open(roots: Sequence[Node], given: Container[str]) -> set[Node]:
    """Return the nodes that `Calculation.run` leaves without a number, whatever the *given* figures are."""
    open_nodes: set[Node] = set()
    for node in tree.arrange(roots):
        if isinstance(node, Symbol):
            is_open = node.name not in given
        elif not isinstance(node, Apply):
            is_open = False
        elif node.op is Op.WHEN:
            is_open = node.args[0] in open_nodes or open_nodes.issuperset(node.args[1:])
        elif node.op is Op.MULTIPLY:  # any known factor may be zero, but a constant is not
            is_open = all(arg in open_nodes or isinstance(arg, Constant) for arg in node.args)
        else:
            is_open = not open_nodes.isdisjoint(node.args)
        if is_open:
            open_nodes.add(node)
    return open_nodes


def _names(roots: Iterable[Node]) -> set[str]:
    return {symbol.name for symbol in tree.symbols(*roots)}


def _function(
    points: Sequence[Node], failures: Sequence[Node], inputs: Sequence[Symbol]
) -> Function:
    """Return straight-line code or, where a figure is missing or a root is taken, a walk of the formulas."""
    from covenant_rules.formula.program import BeyondError  # noqa: PLC0415  (a few calls never need these)
    from covenant_rules.formula.straight_line import compile_formulas  # noqa: PLC0415

    positions = {symbol.name: position for position, symbol in enumerate(inputs)}
    if _names([*points, *failures]) <= positions.keys():
        with suppress(BeyondError):
            return compile_formulas([*points, tree.any_of(*failures)], inputs, {})

    calculation = Calculation.of([*points, *failures])
    given = [(place, positions[name]) for place, name in calculation.symbols if name in positions]

    def walk(pairs: Sequence[Pair]) -> list[Pair | None]:
        numbers = list(calculation.start)
        for place, position in given:
            numbers[place] = pairs[position]
        calculation.run(numbers, has_gaps=len(given) < len(calculation.symbols))
        return [numbers[place] for place in calculation.results]

    return walk


def _reader(key: str, vocabulary: Vocabulary) -> Reader:
    """Return a function that gives the exact value of a figure, or None where it is invalid or doubtful."""
    quantity = vocabulary.measures[key].quantity
    is_percent = quantity.unit is Unit.PERCENT

    def read_any(value: object) -> Pair | None:
        number = exact_figure(key, value, vocabulary)
        if number is None:
            return None
        top, bottom = number.as_integer_ratio()
        if is_percent and 0 < top < bottom:
            share = (number, "", Span(FIGURES, 1, 1))
            if any(held_as_fractions(key, quantity.high, [share], ())):
                return None
        return top, bottom

    decimals = MAX_DECIMALS if quantity.decimals is None else min(quantity.decimals, MAX_DECIMALS)
    scale = 10**decimals
    step = 1 if quantity.step is None else (quantity.step * scale).numerator
    if quantity.unit in IN_WORDS:
        return read_any
    sure = 10**SURE_DIGITS // scale - 1
    least = -sure if quantity.low is None else max(-sure, ceil(quantity.low))
    most = sure if quantity.high is None else min(sure, floor(quantity.high))
    if is_percent:
        least = max(least, 1)

    def read_number(value: Any) -> Pair | None:
        # Writing a new number out and parsing it takes ten times as long. Within the sure digits, a float
        # that equals a whole number over the scale stands for just that decimal.
        if type(value) is int and least <= value <= most and not value * scale % step:
            return value, 1
        if type(value) is float and least <= value <= most:
            top = round(value * scale)
            if top / scale == value and not top % step:
                common = gcd(top, scale)
                return top // common, scale // common
        return read_any(value)

    return read_number
