"""A shortcut to the total and the contents, for a program that sends figures under the same names again and again.

Which figures a unit gives decides its status and most diagnostics. Their values decide only its points, the conditions
of `failed_checks`, and whether a per cent looks like a fraction. So after many sound reports with the same names, these
are compiled. As for large tables, that only picks out suspect figures: the ordinary checks then judge them.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Hashable, Iterable, Mapping, Sequence
from contextlib import suppress
from functools import partial

from attrs import evolve, field, frozen

from covenant_rules.compiled.bloc import Bloc, all_targets, facts, shared_slots
from covenant_rules.compiled.covenant import Covenant
from covenant_rules.compiled.roster import roster_of
from covenant_rules.compiled.switches import Role, split_variable_name
from covenant_rules.compiler.thresholds import fraction_scale_warnings
from covenant_rules.files.reports.by_id import FIGURES
from covenant_rules.files.reports.failed_checks import failure_conditions
from covenant_rules.files.tabular.vocabulary import Vocabulary, exact_figure
from covenant_rules.formula import rationals, tree
from covenant_rules.formula.quantity import Unit
from covenant_rules.formula.rationals import Pair
from covenant_rules.formula.tree import Apply, Calculation, Constant, Node, Op, Symbol
from covenant_rules.scoring._shortcuts.computed_card import computed_card
from covenant_rules.scoring.compiled import compile_covenant
from covenant_rules.scoring.evidence import UnitEvidence
from covenant_rules.scoring.scorecard import Scorecard, Status
from covenant_rules.text.diagnostics import Span
from covenant_rules.text.language import word
from covenant_rules.text.memo import MAX_RESULTS, once_per_value

MANY_CALLS = 40  # compiling costs about as much as so many ordinary calls; measured

# From the targets and the figures to the numbers of `computed_card`, and last whether a check fails.
# An open number is None.
Function = Callable[[Iterable[Pair], Iterable[object]], Sequence[Pair | None] | None]


@frozen(eq=False)
class _Compiled:
    function: Function
    targets: Sequence[tuple[str, ...]]
    status: Status
    applies: Mapping[str, bool]


@frozen(eq=False)
class Shortcuts:
    """The shortcuts of one unit, by the names of its figures. Units that differ only in their targets share them.

    Threads may lose a count or compile twice, which changes no result.
    """

    _targets: Mapping[tuple[str, ...], Pair]
    _counts: dict[tuple[str, ...], int] = field(factory=dict)
    _compiled: dict[tuple[str, ...], _Compiled | None] = field(factory=dict)

    def card(
        self, figures: Mapping[str, object], score: Callable[[], Scorecard]
    ) -> Scorecard | None:
        """Return the card of *figures*, or None where they must go the ordinary way, which *score* takes."""
        compiled = self._compiled.get(tuple(figures))
        if compiled is None:
            return None
        targets = map(self._targets.__getitem__, compiled.targets)
        results = compiled.function(targets, figures.values())
        if results is None or results[-1] != rationals.ZERO:
            return None
        return computed_card(results[:-1], compiled.status, compiled.applies, score)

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


def shortcuts_of(bloc: Bloc, unit: str, stage: str) -> Shortcuts | None:
    """Return the shortcuts of a unit; None if it is not registered, or other reports may count."""
    registration = roster_of(bloc).registrations.get(unit)
    if registration is None or bloc.reports or bloc.links.own is not None:
        return None
    targets: Mapping[tuple[str, ...], Pair] = {
        key: target.as_integer_ratio() for key, target in all_targets(registration).items()
    }
    if unit in bloc.links.figures or unit in bloc.covenant.jurors.values():
        return Shortcuts(targets)  # no other unit is like it
    title = word("standings.unit")
    nameless = evolve(
        registration, unit="", title=title, bloc=None, signed=None, slots={}, targets={}
    )
    kind = (
        nameless,
        shared_slots(registration),
        frozenset(targets),
        # A late day of signing and a target below its floor count through these.
        tuple(facts(bloc.covenant, registration).items()),
        stage,
    )
    return evolve(_shared_shortcuts(bloc.covenant, kind), targets=targets)


@once_per_value
def _shared_shortcuts(_covenant: Covenant, _kind_of_unit: Hashable) -> Shortcuts:
    return Shortcuts({})


def _compile(keys: Sequence[str], example: UnitEvidence, status: Status) -> _Compiled | None:
    """Return the shortcut for reports with the figures *keys*; None for a title, a mark or a linked figure."""
    vocabulary = Vocabulary.of(example.bloc)
    if not set(keys) <= vocabulary.measures.keys() - example.linked.keys():
        return None
    compiled = compile_covenant(example.shared, frozenset())
    contents = compiled.points.roots[compiled.sections["contents"]]
    formula = compiled.formula
    numbers = [formula.total, formula.overall.points, *contents]
    conditions = failure_conditions(example.shared).values()
    roots = _of_arguments_alone([*numbers, *conditions], example)
    if roots is None:
        return None
    failures = roots[len(numbers) :]
    figures = [Symbol(key, vocabulary.measures[key].quantity) for key in keys]
    targets = [symbol for symbol in tree.symbols(*roots) if _is_signed(symbol, example)]
    given = _names([*figures, *targets])
    # What needs a missing figure is never checked, and what no argument moves is as in the example.
    unchecked = _always_open(failures, given)
    failures = [node for node in failures if node not in unchecked and _names([node]) & given]
    readers = [partial(_read, key, vocabulary) for key in keys]
    function = _function(roots[: len(numbers)], failures, [*figures, *targets], readers)
    exempt = example.participation.exempt_throughout
    applies = {content: content not in exempt for content in compiled.node_ids["contents"]}
    return _Compiled(
        function, [split_variable_name(target.name)[1] for target in targets], status, applies
    )


def _is_signed(symbol: Symbol, example: UnitEvidence) -> bool:
    """Say whether *symbol* is a target that the unit has registered."""
    role, key = split_variable_name(symbol.name)
    return role is Role.TARGET and example.symbol_value(role, key) is not None


def _of_arguments_alone(roots: Sequence[Node], example: UnitEvidence) -> list[Node] | None:
    """Return *roots* with facts, linked figures and switches in place; None if they compare with the bloc."""
    nodes = tree.arrange(roots)
    known = {}
    for node in nodes:
        if isinstance(node, Symbol) and node.name not in example.report.values:
            role, key = split_variable_name(node.name)
            if role is Role.BLOC:
                return None
            value = example.symbol_value(role, key) or node.quantity.range
            if value.exact is not None and not _is_signed(node, example):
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
    points: Sequence[Node],
    failures: Sequence[Node],
    inputs: Sequence[Symbol],
    readers: Sequence[Callable[[object], Pair | None]],
) -> Function:
    """Return straight-line code or, where a figure is missing or a root is taken, a walk of the formulas."""
    from covenant_rules.formula.program import UnsupportedFormulaError  # noqa: PLC0415  (a few calls never need these)
    from covenant_rules.formula.straight_line import compile_formulas  # noqa: PLC0415

    positions = {symbol.name: position for position, symbol in enumerate(inputs)}
    if _names([*points, *failures]) <= positions.keys():
        with suppress(UnsupportedFormulaError):
            return compile_formulas([*points, tree.any_of(*failures)], inputs, {}, readers)

    calculation = Calculation.of([*points, *failures])
    given = [(place, positions[name]) for place, name in calculation.symbols if name in positions]
    read = compile_formulas(inputs, inputs, {}, readers)

    def walk(targets: Iterable[Pair], cells: Iterable[object]) -> list[Pair | None] | None:
        pairs = read(targets, cells)
        if pairs is None:
            return None
        numbers = list(calculation.start)
        for place, position in given:
            numbers[place] = pairs[position]
        calculation.run(numbers, has_gaps=len(given) < len(calculation.symbols))
        results = [numbers[place] for place in calculation.results]
        is_total_open = None in results[:2]
        if is_total_open or rationals.ONE in results[len(points) :]:
            return None
        return [*results[: len(points)], rationals.ZERO]

    return walk


def _read(key: str, vocabulary: Vocabulary, value: object) -> Pair | None:
    """Return the exact value of a figure, or None where it is invalid or doubtful."""
    number = exact_figure(key, value, vocabulary)
    if number is None:
        return None
    top, bottom = number.as_integer_ratio()
    if 0 < top < bottom:
        quantity = vocabulary.measures[key].quantity
        share = (number, "", Span(FIGURES, 1, 1))
        if quantity.unit is Unit.PERCENT and any(
            fraction_scale_warnings(key, quantity.high, [share], ())
        ):
            return None
    return top, bottom
