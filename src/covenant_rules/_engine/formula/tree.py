"""The tree of a formula: constants, symbols and operators; how it is built, and its exact value."""

from __future__ import annotations

from collections.abc import (
    Callable,
    Hashable,
    Iterable,
    Iterator,
    Mapping,
    MutableMapping,
    Sequence,
)
from enum import StrEnum
from fractions import Fraction
from functools import cached_property
from operator import is_not, itemgetter
from typing import TYPE_CHECKING, Any

from attrs import asdict, define, frozen

from covenant_rules._common.diagnostics import Span
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._engine.formula import rationals
from covenant_rules._engine.formula.quantity import ANY, Quantity, bounds_of_quantity
from covenant_rules._engine.formula.rationals import Bounds, Pair
from covenant_rules._engine.formula.rounding import RoundingMode, logarithm, root


class Op(StrEnum):
    """The operators. `data` in brackets is what an operator needs beside its arguments."""

    ADD = "add"
    SUBTRACT = "subtract"
    MULTIPLY = "multiply"
    DIVIDE = "divide"  # the divisor is proved not to be zero
    RATIO = "ratio"  # a, b, value when b is zero
    MINIMUM = "minimum"
    MAXIMUM = "maximum"
    AT_LEAST = "at_least"  # a >= b
    MORE = "more"  # a > b
    EQUAL = "equal"
    ALL = "all"
    ANY = "any"
    NOT = "not"
    WHEN = "when"  # condition, then, otherwise
    STEPS = "steps"  # value, over, step: whole steps above a threshold, never negative
    ROUND = "round"  # [decimals, mode]
    ROOT = "root"  # [degree, decimals]
    LOGARITHM = "logarithm"  # [decimals]
    TABLE = "table"  # [Table, or the name of the setting that will hold it]
    LABEL = "label"  # [name]: a named step, the value unchanged

    __hash__ = str.__hash__  # every fold looks operators up


CONDITIONS = (Op.AT_LEAST, Op.MORE, Op.EQUAL, Op.ALL, Op.ANY, Op.NOT)  # their value is 1 or 0
COMPARING = (Op.AT_LEAST, Op.MORE, Op.EQUAL, Op.MINIMUM, Op.MAXIMUM)  # numbers of one kind


class _Facts:
    """The base of all nodes, with what is worked out once about each. That is neither compared nor pickled.

    Formulas share their nodes and hash them, so nobody may change a node's fields. The classes are not frozen only
    because a frozen node takes much longer to build.

    Attributes:
        bounds: the node's range; for an operator None until `bounds.py` has needed it.
    """

    if not TYPE_CHECKING:  # mypy does not see that an attrs class inherits slots
        __slots__ = ("_equal_token", "_hash", "_order", "_symbols", "bounds")
    _order: Order
    _symbols: tuple[Symbol, ...]
    _equal_token: object  # shared by operators that were found equal
    _hash: int
    bounds: Bounds | None

    def __getstate__(self) -> dict[str, object]:
        return asdict(self, recurse=False)  # type: ignore[arg-type]

    def __setstate__(self, state: Mapping[str, object]) -> None:
        type(self).__init__(self, **state)


@define(init=False, eq=False, getstate_setstate=False)
class Constant(_Facts):
    """A number that the formula fixes; the *quantity* of a setting says how people read it."""

    value: Fraction
    quantity: Quantity = ANY

    def __init__(self, value: Fraction, quantity: Quantity = ANY) -> None:
        pair = value.as_integer_ratio()  # a fraction is slow to hash and to compare
        self.value = value
        self.quantity = quantity
        self.bounds = (pair, pair)
        self._hash = hash(pair)

    def __hash__(self) -> int:
        return self._hash

    def __eq__(self, other: object) -> bool:
        """Compare the numbers alone."""
        return type(other) is Constant and self.bounds == other.bounds


@define(init=False, getstate_setstate=False)
class Symbol(_Facts):
    """A number that is known later: a piece of evidence, a setting, a target, a switch.

    Attributes:
        name: what to look up in the values that a fold is given.
        quantity: which values it may take; the proofs rely on it.
    """

    name: str
    quantity: Quantity = ANY

    def __init__(self, name: str, quantity: Quantity = ANY) -> None:
        self.name = name
        self.quantity = quantity
        self.bounds = bounds_of_quantity(quantity)
        self._hash = hash(name)

    def __hash__(self) -> int:
        return self._hash


@define(init=False, eq=False, getstate_setstate=False)
class Apply(_Facts):
    """An operator applied to arguments; *place* is where an author wrote it."""

    op: Op
    args: tuple[Node, ...]
    data: Hashable = None
    place: Span | None = None

    def __init__(
        self, op: Op, args: tuple[Node, ...], data: Hashable = None, place: Span | None = None
    ) -> None:
        self.op = op
        self.args = args
        self.data = data
        self.place = place
        self.bounds = None
        # A table is slow to hash, and nodes seldom differ in their data alone.
        self._hash = hash((op, args))

    def __hash__(self) -> int:
        return self._hash

    def __eq__(self, other: object) -> bool:
        return type(other) is Apply and self._hash == other._hash and _are_equal(self, other)


Node = Constant | Symbol | Apply

ZERO = Constant(Fraction(0))
ONE = Constant(Fraction(1))


def keep_bounds(node: Apply, bounds: Bounds) -> None:
    """Store the range of an operator on its node."""
    node.bounds = bounds


def _are_equal(first: Apply, second: Apply) -> bool:
    """Compare shared parts once; the median of twenty marks reaches each of them on thousands of paths."""
    pairs = [(first, second)]
    seen = set()
    for one, other in pairs:  # the list grows as arguments are found
        token = getattr(one, "_equal_token", None)
        if token is not None and token is getattr(other, "_equal_token", None):
            continue
        if one.op != other.op or one.data != other.data or len(one.args) != len(other.args):
            return False
        for left, right in zip(one.args, other.args, strict=True):
            if left is right or (id(left), id(right)) in seen:
                continue
            if type(left) is Apply and type(right) is Apply:
                seen.add((id(left), id(right)))
                pairs.append((left, right))
            elif left != right:
                return False
    for one, other in pairs:
        token = getattr(one, "_equal_token", None) or object()
        one._equal_token = token  # noqa: SLF001
        other._equal_token = token  # noqa: SLF001
    return True


@define  # a frozen one takes three times as long to build
class Order:
    """Every node under some formulas once, arguments before the operators that use them.

    Attributes:
        arguments: for each node, the places of its arguments among the *nodes*.
        roots: the places of the formulas.
    """

    nodes: tuple[Node, ...]
    arguments: Sequence[tuple[int, ...]]
    roots: Sequence[int]


def working_order(roots: Iterable[Node]) -> Order:
    """Return the nodes under *roots* in an order in which they can be worked out. A single formula keeps it."""
    match roots:
        case [Apply() as root]:
            below = getattr(root, "_order", None)
            if below is None:
                # With the root itself, that would be a cycle.
                below = _ordered(root.args)
                root._order = below  # noqa: SLF001
            arguments = (*below.arguments, tuple(below.roots))
            return Order((*below.nodes, root), arguments, [len(below.nodes)])
    return _ordered(tuple(roots))


def _ordered(roots: Sequence[Node]) -> Order:
    """Number the nodes under *roots*. Equal nodes have arguments at equal places, so no tree is compared."""
    nodes: list[Node] = []
    arguments: list[tuple[int, ...]] = []
    by_value: dict[Hashable, int] = {}
    by_identity: dict[int, int] = {}
    # The operators whose arguments are being numbered, each with its siblings and their places so far.
    above: list[tuple[Apply, Iterator[Node], list[int]]] = []
    waiting = iter(roots)
    places: list[int] = []
    while True:
        for node in waiting:
            place = by_identity.get(id(node))
            if place is None and type(node) is Apply:
                above.append((node, waiting, places))
                waiting = iter(node.args)
                places = []
                break
            if place is None:
                place = by_value.setdefault(
                    node if type(node) is Symbol else node.bounds, len(nodes)
                )
                if place == len(nodes):
                    nodes.append(node)
                    arguments.append(())
            places.append(place)
        else:
            if not above:
                return Order(tuple(nodes), arguments, places)
            args = tuple(places)
            done, waiting, places = above.pop()
            # Data such as a table is slow to hash, while the node knows its hash.
            place = by_value.setdefault((done.op, args) if done.data is None else done, len(nodes))
            if place == len(nodes):
                nodes.append(done)
                arguments.append(args)
            by_identity[id(done)] = place
            places.append(place)


def arrange(roots: Iterable[Node]) -> tuple[Node, ...]:
    """Return every node under *roots* once, arguments before the operators that use them."""
    return working_order(roots).nodes


def expanded_size(formula: Node) -> int:
    """Return the size of *formula*, in which a shared part counts each time that it is used."""
    sizes: dict[Node, int] = {}
    for node in arrange([formula]):
        args = node.args if isinstance(node, Apply) else ()
        sizes[node] = 1 + sum(sizes[arg] for arg in args)
    return sizes[formula]


def symbols(*roots: Node) -> tuple[Symbol, ...]:
    """Return the symbols under *roots*, each once, in order of appearance."""
    if len(roots) != 1 or type(roots[0]) is not Apply:
        return _symbols_under(roots)
    found: tuple[Symbol, ...] | None = getattr(roots[0], "_symbols", None)
    if found is None:
        found = _symbols_under(roots)
        roots[0]._symbols = found  # noqa: SLF001
    return found


def _symbols_under(roots: Sequence[Node]) -> tuple[Symbol, ...]:
    found = []
    seen = set()
    waiting = list(reversed(roots))
    while waiting:
        node = waiting.pop()
        if type(node) is Symbol:
            found.append(node)
        elif type(node) is Apply and id(node) not in seen:
            seen.add(id(node))
            waiting += reversed(node.args)
    return tuple(dict.fromkeys(found))


def rewrite(root: Node, change: Callable[[Node], Node]) -> Node:
    """Return *root* with *change* applied to every node, from the leaves up."""
    order = working_order([root])
    done: list[Node] = []
    for node, places in zip(order.nodes, order.arguments, strict=True):
        built = node
        if type(node) is Apply:
            args = tuple(map(done.__getitem__, places))
            if any(map(is_not, args, node.args)):
                built = Apply(node.op, args, node.data, node.place)
        done.append(change(built))
    return done[-1]


def substitute(root: Node, values: Mapping[str, Node]) -> Node:
    """Return *root* with the symbols named in *values* replaced."""

    def change(node: Node) -> Node:
        return values.get(node.name, node) if isinstance(node, Symbol) else node

    return rewrite(root, change)


Values = Sequence[Fraction]
NO, YES = Fraction(0), Fraction(1)  # the values of a condition, and of an empty sum and product


Operator = Callable[[Sequence[Pair], Any], Pair]
_FALSE = rationals.ZERO
_TRUE = rationals.ONE

_EXACT: Mapping[Op, Operator] = FrozenDict(
    {
        Op.ADD: rationals.add,
        Op.SUBTRACT: rationals.subtract,
        Op.MULTIPLY: rationals.multiply,
        Op.DIVIDE: rationals.divide,
        Op.RATIO: rationals.ratio,
        Op.MINIMUM: rationals.minimum,
        Op.MAXIMUM: rationals.maximum,
        Op.AT_LEAST: rationals.at_least,
        Op.MORE: rationals.more,
        Op.EQUAL: lambda v, _: _TRUE if v[0] == v[1] else _FALSE,
        Op.ALL: lambda v, _: _FALSE if _FALSE in v else _TRUE,
        Op.ANY: lambda v, _: _FALSE if v.count(_FALSE) == len(v) else _TRUE,
        Op.NOT: lambda v, _: _TRUE if v[0] == _FALSE else _FALSE,
        Op.WHEN: lambda v, _: v[2] if v[0] == _FALSE else v[1],
        Op.STEPS: rationals.steps,
        Op.ROUND: rationals.rounded,
        Op.ROOT: lambda v, data: root(Fraction(*v[0]), *data).as_integer_ratio(),
        Op.LOGARITHM: lambda v, data: logarithm(Fraction(*v[0]), data).as_integer_ratio(),
        Op.TABLE: lambda v, table: table._points_of_pairs(v),  # noqa: SLF001  (Table is public, this is not)
        Op.LABEL: lambda v, _: v[0],
    }
)


def compute(op: Op, values: Values, data: Hashable = None) -> Fraction:
    """Return *op* of *values*.

    Raises:
        ZeroDivisionError: a division by zero; a formula that was proved never raises.
    """
    return Fraction(*_EXACT[op]([value.as_integer_ratio() for value in values], data))


_NONE: Mapping[Node, Fraction] = FrozenDict({})


@frozen(eq=False)
class Calculation:
    """Formulas made ready to be computed again and again; every node has a place in a list of numbers.

    Attributes:
        start: the numbers of what is known already, and nothing yet in all other places.
        symbols: the place and the name of every symbol.
        steps: for each operator, in working order, its place, what computes it, what takes its arguments
            from the list, and its data.
        results: the places of the formulas.
        nodes: the node at each place.
    """

    start: Sequence[Pair | None]
    symbols: Sequence[tuple[int, str]]
    steps: Sequence[tuple[int, Operator, Callable[..., Any], Hashable]]
    results: Sequence[int]
    nodes: Sequence[Node]

    @classmethod
    def of(cls, roots: Sequence[Node], known: Mapping[Node, Fraction] = _NONE) -> Calculation:
        """Return the calculation of *roots*, their common parts computed once, those that are *known* never."""
        order = working_order(roots)
        start: list[Pair | None] = [None] * len(order.nodes)
        names = []
        steps = []
        for place, node in enumerate(order.nodes):
            if type(node) is Constant:
                start[place] = node.value.as_integer_ratio()
            elif known and node in known:
                start[place] = known[node].as_integer_ratio()
            elif type(node) is Symbol:
                names.append((place, node.name))
            elif type(node) is Apply:
                steps.append((place, _EXACT[node.op], _getter(order.arguments[place]), node.data))
        return cls(start, names, steps, order.roots, order.nodes)

    @cached_property
    def places(self) -> Mapping[Node, int]:
        """The place of each node."""
        return {node: place for place, node in enumerate(self.nodes)}

    @cached_property
    def arguments(self) -> Mapping[int, Sequence[int]]:
        """The places of the arguments of each operator, by its own place."""
        places = tuple(range(len(self.nodes)))
        return {place: take(places) for place, _, take, _ in self.steps}

    @cached_property
    def choices(self) -> frozenset[int]:
        """The places of the operators `when`."""
        choose = _EXACT[Op.WHEN]
        return frozenset(place for place, operator, _, _ in self.steps if operator is choose)

    def __call__(self, values: Mapping[str, Fraction]) -> tuple[Fraction, ...]:
        """Return the exact value of each formula.

        Raises:
            KeyError: a symbol of the formulas has no value.
        """
        numbers: list[Any] = [*self.start]
        for place, name in self.symbols:
            numbers[place] = values[name].as_integer_ratio()
        self.run(numbers, has_gaps=False)
        return tuple([Fraction(*numbers[place]) for place in self.results])

    def run(self, numbers: list[Pair | None], *, has_gaps: bool) -> None:
        """Fill in *numbers*, a copy of `start` with the symbols in place.

        With *has_gaps* some symbols are None, and so stays all that depends on them: not a branch that is
        not taken, nor a product with zero.
        """
        if not has_gaps:
            for place, operator, take, data in self.steps:
                numbers[place] = operator(take(numbers), data)
            return
        choose = _EXACT[Op.WHEN]
        for place, operator, take, data in self.steps:
            args = take(numbers)
            if all(args) or (operator is choose and args[0]):
                numbers[place] = operator(args, data)
            elif operator is rationals.multiply and rationals.ZERO in args:
                numbers[place] = rationals.ZERO

    def open_under(
        self, places: Iterable[int], numbers: Sequence[Pair | None]
    ) -> list[tuple[int, Sequence[int]]]:
        """Return the open nodes that bear on *places* after a `run`, in working order, with their arguments.

        Of a choice that is made only its branch is an argument.
        """
        needed: dict[int, Sequence[int]] = {}
        waiting = list(places)
        while waiting:
            place = waiting.pop()
            if numbers[place] is None and place not in needed:
                args = self.arguments.get(place, ())
                if place in self.choices and numbers[args[0]]:
                    args = [args[2] if numbers[args[0]] == _FALSE else args[1]]
                needed[place] = args
                waiting += args
        return sorted(needed.items())

    def remaining(self, places: Iterable[int], numbers: Sequence[Pair | None]) -> dict[int, Node]:
        """Return what remains of the formulas at open *places* after a `run`, by place."""
        formulas: dict[int, Node] = {}
        for place, args in self.open_under(places, numbers):
            node = self.nodes[place]
            if isinstance(node, Apply):
                node = _rebuilt(node, [numbers[arg] or formulas[arg] for arg in args])
            formulas[place] = node
        return formulas


def _getter(places: Sequence[int]) -> Callable[..., Any]:
    """Return what takes the numbers at *places* from a list; of one place or none, only a slice gives a sequence."""
    if len(places) > 1:
        return itemgetter(*places)
    if places:
        return itemgetter(slice(places[0], places[0] + 1))
    return itemgetter(slice(0))


def _rebuilt(node: Apply, args: list[Pair | Node]) -> Node:
    """Return an operator with other arguments, of which some are numbers."""
    if node.op is Op.ADD:
        known = rationals.add([arg for arg in args if isinstance(arg, tuple)])
        args = [arg for arg in args if not isinstance(arg, tuple)]
        if known != rationals.ZERO:
            args.append(known)
    nodes = tuple([Constant(Fraction(*arg)) if isinstance(arg, tuple) else arg for arg in args])
    if len(nodes) == 1 and node.op is Op.WHEN:
        return nodes[0]
    return Apply(node.op, nodes, node.data, node.place)


def evaluate(roots: Sequence[Node], values: Mapping[str, Fraction]) -> tuple[Fraction, ...]:
    """Return the exact value of each of *roots*; see `Calculation`."""
    return Calculation.of(roots)(values)


def constant(value: int | Fraction) -> Constant:
    """Return *value* as a node."""
    return Constant(value if type(value) is Fraction else Fraction(value))


def amount(value: int | Fraction | Node) -> Node:
    """Return a number of a covenant as a node; where a scenario varies the number it is one already."""
    return constant(value) if isinstance(value, int | Fraction) else value


def apply(op: Op, *args: Node, data: Hashable = None) -> Node:
    """Return *op* of *args*, computed at once where all of them are constants."""
    values = []
    for arg in args:
        if not isinstance(arg, Constant):
            return Apply(op, args, data)
        values.append(arg.value)
    return Constant(compute(op, values, data))


def add(*terms: Node) -> Node:
    """Return the sum; constants are gathered and zeros left out."""
    parts: list[Node] = []
    numbers = []
    for term in terms:
        if not isinstance(term, Constant):
            parts.append(term)
        elif term is not ZERO:
            numbers.append(term.value.as_integer_ratio())
    total = rationals.add(numbers) if numbers else rationals.ZERO
    if total != rationals.ZERO:
        parts.append(Constant(Fraction(*total)))
    if len(parts) > 1:
        return Apply(Op.ADD, tuple(parts))
    return parts[0] if parts else ZERO


def subtract(a: Node, b: Node) -> Node:
    """Return *a* - *b*."""
    return a if _is(b, 0) else apply(Op.SUBTRACT, a, b)


def multiply(a: Node, b: Node) -> Node:
    """Return *a* × *b*."""
    if _is(a, 0) or _is(b, 0):
        return ZERO
    if _is(a, 1):
        return b
    return a if _is(b, 1) else apply(Op.MULTIPLY, a, b)


def _is(node: Node, value: int) -> bool:
    return type(node) is Constant and node.bounds == ((value, 1), (value, 1))


def at_most(value: Node, limit: Fraction | None) -> Node:
    """Return *value*, cut off at *limit* where there is one."""
    return value if limit is None else apply(Op.MINIMUM, value, amount(limit))


def when(condition: Node, then: Node, otherwise: Node) -> Node:
    """Return *then* where the condition holds, else *otherwise*."""
    if isinstance(condition, Constant):
        return then if condition.value else otherwise
    return then if then == otherwise else apply(Op.WHEN, condition, then, otherwise)


def ratio(part: Node, whole: Node, if_zero: Node) -> Node:
    """Return *part* / *whole*, or *if_zero* where *whole* is zero."""
    return part if _is(whole, 1) else apply(Op.RATIO, part, whole, if_zero)


def at_least(a: Node, b: Node) -> Node:
    """Return the condition *a* >= *b*."""
    return apply(Op.AT_LEAST, a, b)


def minimum(*values: Node) -> Node:
    """Return the smallest of *values*."""
    return values[0] if len(values) == 1 else apply(Op.MINIMUM, *values)


def maximum(*values: Node) -> Node:
    """Return the greatest of *values*."""
    return values[0] if len(values) == 1 else apply(Op.MAXIMUM, *values)


def all_of(*conditions: Node) -> Node:
    """Return the condition that all hold; those known to hold are left out."""
    parts = [c for c in conditions if not _is(c, 1)]
    return parts[0] if len(parts) == 1 else apply(Op.ALL, *parts)


def any_of(*conditions: Node) -> Node:
    """Return the condition that at least one holds."""
    if any(_is(c, 1) for c in conditions):
        return ONE
    parts = [c for c in conditions if not _is(c, 0)]
    return parts[0] if len(parts) == 1 else apply(Op.ANY, *parts)


def rounded(value: Node, decimals: int, mode: RoundingMode) -> Node:
    """Return *value* rounded."""
    return apply(Op.ROUND, value, data=(decimals, mode))


def put_in(
    nodes: Iterable[Node], values: Mapping[str, Fraction], done: MutableMapping[Node, Node]
) -> None:
    """Enter into *done* what each of *nodes* becomes with the known *values* of symbols in place.

    What they decide is computed or left out. The nodes are in working order, as `arrange` gives them;
    arguments that are not among them are in *done* already.
    """
    build: Mapping[Op, Callable[..., Node]] = {Op.ADD: add, Op.MULTIPLY: multiply, Op.WHEN: when}
    for node in nodes:
        if isinstance(node, Apply):
            args = [done[arg] for arg in node.args]
            own = build.get(node.op)
            done[node] = own(*args) if own else apply(node.op, *args, data=node.data)
        elif isinstance(node, Symbol) and node.name in values:
            done[node] = Constant(values[node.name])
        else:
            done[node] = node
