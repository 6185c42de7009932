"""Writes formulas in SMT-LIB, the language of solvers, in which `(ite c a b)` is `a if c else b`.

The text holds only numbers and numbered names. So no word of a covenant reaches the solver, and criteria of the
same shape ask the same question.

Solvers are quick at linear questions. So a factor with only a few possible values, its *cases*, is multiplied case by
case. What is still too hard becomes a *free value*: a new unknown, of which little more than its range is stated.
A *switch* is a variable that is 0 or 1.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from enum import Enum
from fractions import Fraction
from itertools import combinations, product
from math import ceil, floor, prod

from attrs import frozen

from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.ranges import ranges
from covenant_rules._engine.formula.rounding import RoundingMode
from covenant_rules._engine.formula.table import Band, Table
from covenant_rules._engine.formula.tree import Apply, Constant, Node, Op, Symbol, arrange, compute

MOST_CASES = 130  # a factor with so few values is multiplied case by case, which stays linear
MOST_COMPARED = 24  # roundings, quotients or roots of one kind whose order is stated pair by pair

_COMPARISONS = {Op.AT_LEAST: ">=", Op.MORE: ">", Op.EQUAL: "="}
_CONNECTIVES = {Op.ALL: "and true", Op.ANY: "or false", Op.NOT: "not"}
_ROUNDING_ERRORS = {
    RoundingMode.FLOOR: Band(Fraction(-1), Fraction(0), with_low=False),
    RoundingMode.CEILING: Band(Fraction(0), Fraction(1), with_high=False),
    RoundingMode.DOWN: Band(Fraction(-1), Fraction(1), with_low=False, with_high=False),
    RoundingMode.HALF_UP: Band(Fraction(-1, 2), Fraction(1, 2)),
    RoundingMode.HALF_EVEN: Band(Fraction(-1, 2), Fraction(1, 2)),
}


class UnknownOperatorError(Exception):
    """A formula has an operator without a translation; nothing is proved about it."""


class Precision(Enum):
    """How much of the arithmetic a solver is told."""

    ROUGH = "rough"  # as `LINEAR`, and a rounded number is a free value within a step of the unrounded one
    LINEAR = "linear"  # a product or a quotient of unknowns is a free value within its range
    EXACT = "exact"


@frozen
class Script:
    """A question for a solver.

    Attributes:
        symbols: the symbol of each of the variables `v0`, `v1` and so on. One with a grain counts grains.
        is_linear: whether no product or quotient of two unknowns occurs.
    """

    text: str
    symbols: tuple[Symbol, ...]
    is_linear: bool


def translate(conditions: Sequence[Node], precision: Precision = Precision.EXACT) -> Script:
    """Return the question whether all *conditions* can hold together.

    What is a free value at this *precision* makes more possible than is in truth: "no" remains a proof, but "yes"
    must be checked. A root or a logarithm is always a free value within its range.

    Raises:
        UnknownOperatorError: an operator has no translation.
    """
    writer = _Writer(conditions, precision)
    for node in arrange(conditions):
        writer.define(node)
    writer.state_orders()
    for condition in conditions:
        writer.require(writer.truth(condition))
    return Script("\n".join(writer.lines), tuple(writer.symbols), writer.is_linear)


def _literal(value: Fraction | int) -> str:
    """Return a number as a term.

    >>> _literal(Fraction(-3, 2))
    '(- (/ 3.0 2.0))'
    """
    numerator, denominator = value.as_integer_ratio()
    size = f"{abs(numerator)}.0" if denominator == 1 else f"(/ {abs(numerator)}.0 {denominator}.0)"
    return f"(- {size})" if numerator < 0 else size


def _floor(value: str) -> str:
    return f"(to_real (to_int {value}))"


def _whole_number(value: str, mode: RoundingMode) -> str:
    """Return the term for *value* rounded to a whole number; the language has only the floor to build it from."""
    negated = f"(- {value})"
    half_more = f"(+ {value} 0.5)"
    match mode:
        case RoundingMode.FLOOR:
            return _floor(value)
        case RoundingMode.CEILING:
            return f"(- {_floor(negated)})"
        case RoundingMode.DOWN:  # towards zero
            return f"(ite (>= {value} 0.0) {_floor(value)} (- {_floor(negated)}))"
        case RoundingMode.HALF_UP:  # a half goes away from zero
            below_zero = f"(- {_floor(f'(- 0.5 {value})')})"
            return f"(ite (>= {value} 0.0) {_floor(half_more)} {below_zero})"
        case RoundingMode.HALF_EVEN:  # a half goes up, and one back if that gives an odd number
            above = _floor(half_more)
            is_odd_tie = f"(and (= {above} {half_more}) (= (mod (to_int {half_more}) 2) 1))"
            return f"(ite {is_odd_tie} (- {above} 1.0) {above})"
    raise UnknownOperatorError(mode)


def _possible_sums(terms: Iterable[Sequence[Fraction]]) -> set[Fraction] | None:
    """Return each sum that takes one of the possible values of every term; None if there are too many."""
    sums = {Fraction(0)}
    for values in terms:  # term by term, since many combinations have the same sum
        sums = {before + value for before in sums for value in values}
        if len(sums) > MOST_CASES:
            return None
    return sums


def _in_band(value: str, band: Band) -> str:
    tests = ["true"]
    if band.low is not None:
        tests.append(f"({'>=' if band.with_low else '>'} {value} {_literal(band.low)})")
    if band.high is not None:
        tests.append(f"({'<=' if band.with_high else '<'} {value} {_literal(band.high)})")
    return f"(and {' '.join(tests)})"


class _Writer:
    """Writes one definition for each node, its arguments first, into `lines`.

    Attributes:
        numbers: the term for the value of each node.
        truths: for a node that is a condition, also its term as true or false.
        cases: all values of a node, if they are few.
        switches: the nodes that are a switch or its negation.
        ordered: roundings, roots, logarithms and quotients, in groups that apply the same function.
    """

    def __init__(self, roots: Sequence[Node], precision: Precision) -> None:
        self.roots = roots
        self.precision = precision
        self.lines: list[str] = []
        self.symbols: list[Symbol] = []
        self.is_linear = True
        self.numbers: dict[Node, str] = {}
        self.truths: dict[Node, str] = {}
        self.cases: dict[Node, Sequence[Fraction]] = {}
        self.switches: set[Node] = set()
        self.ordered: dict[object, list[Apply]] = {}
        self._limits: Mapping[Node, Interval] | None = None

    def require(self, condition: str) -> None:
        self.lines.append(f"(assert {condition})")

    def truth(self, node: Node) -> str:
        """Return the condition that *node* is not zero."""
        return self.truths.get(node) or f"(not (= {self.numbers[node]} 0.0))"

    def define(self, node: Node) -> None:
        """Translate *node*, whose arguments are translated already, and store its term in `numbers`.

        Its possible values are noted in `cases` if they are few, so that a product with it can stay linear.
        """
        if isinstance(node, Constant):
            self.numbers[node] = _literal(node.value)
            self.cases[node] = [node.value]
        elif isinstance(node, Symbol):
            self.numbers[node] = self._variable(node)
        elif node.op is Op.NOT and node.args[0] in self.switches:  # 1 - switch stays linear
            self.numbers[node] = f"(- 1.0 {self.numbers[node.args[0]]})"
            self.cases[node] = self.cases[node.args[0]]
            self.switches.add(node)
        elif node.op in _COMPARISONS:
            left, right = (self.numbers[arg] for arg in node.args)
            self._define_condition(node, f"({_COMPARISONS[node.op]} {left} {right})")
        elif node.op in _CONNECTIVES:
            operands = " ".join(map(self.truth, node.args))
            self._define_condition(node, f"({_CONNECTIVES[node.op]} {operands})")
        else:
            self.numbers[node] = self._declare_name(self._operator(node))
            self._note_cases(node)

    def _declare_name(self, term: str, sort: str = "Real") -> str:
        """Define a new name for *term*, and return it."""
        name = f"n{len(self.lines)}"
        self.lines.append(f"(define-fun {name} () {sort} {term})")
        return name

    def _define_condition(self, node: Apply, condition: str) -> None:
        self.truths[node] = self._declare_name(condition, "Bool")
        self.numbers[node] = f"(ite {self.truths[node]} 1.0 0.0)"
        self.cases[node] = [Fraction(0), Fraction(1)]

    def _variable(self, symbol: Symbol) -> str:
        """Declare a variable within the limits of *symbol*, and return the term for its value.

        With a grain it is an integer that counts grains: at a grain of 0.1, the variable is 925 for 92.5.
        """
        name = f"v{len(self.symbols)}"
        self.symbols.append(symbol)
        limits = symbol.quantity.range
        grain = symbol.quantity.grain
        if grain is None:
            self.lines.append(f"(declare-const {name} Real)")
            self.require(_in_band(name, Band(limits.low, limits.high)))
            return name
        first = None if limits.low is None else Fraction(ceil(limits.low / grain))
        last = None if limits.high is None else Fraction(floor(limits.high / grain))
        self.lines.append(f"(declare-const {name} Int)")
        self.require(_in_band(f"(to_real {name})", Band(first, last)))
        if first is not None and last == first + 1:  # it has only two values
            self.cases[symbol] = [first * grain, (first + 1) * grain]
            if first == 0 and grain == 1:  # and they are 0 and 1
                self.switches.add(symbol)
        return f"(* {_literal(grain)} (to_real {name}))"

    def _operator(self, node: Apply) -> str:  # noqa: C901  (one case for each operator)
        """Return the term for an arithmetic operator, after writing the declarations that it needs."""
        args = [self.numbers[arg] for arg in node.args]  # their terms, as text
        match node.op:
            case Op.LABEL:  # it only names its argument
                return args[0]
            case Op.ADD:
                return f"(+ 0.0 {' '.join(args)})"
            case Op.SUBTRACT:
                return f"(- {args[0]} {args[1]})"
            case Op.MULTIPLY:
                return self._product(node)
            case Op.DIVIDE:
                return self._quotient(args[0], node.args[1], value_of=node)
            case Op.RATIO:  # a division that gives its third argument where the divisor is 0
                quotient = self._quotient(args[0], node.args[1], value_of=node)
                return f"(ite (= {args[1]} 0.0) {args[2]} {quotient})"
            case Op.MINIMUM | Op.MAXIMUM:
                return self._extreme(args, "<=" if node.op is Op.MINIMUM else ">=")
            case Op.WHEN:
                return self._choice(node)
            case Op.STEPS:  # max(floor((value - threshold) / step), 0)
                excess = f"(- {args[0]} {args[1]})"
                count = self._quotient(excess, node.args[2])
                return self._extreme(
                    [self._rounded_to_whole(count, RoundingMode.FLOOR), "0.0"], ">="
                )
            # Roundings, roots and logarithms are noted in `ordered`, so that the solver is later told that
            # a greater argument never gives a smaller result.
            case Op.ROUND if isinstance(node.data, tuple):
                self.ordered.setdefault((node.op, node.data), []).append(node)
                decimals, mode = node.data
                scale = _literal(Fraction(10) ** decimals)
                scaled = self._declare_name(f"(* {scale} {args[0]})")
                return self._require_in_range(
                    node, f"(/ {self._rounded_to_whole(scaled, mode)} {scale})"
                )
            case Op.ROOT | Op.LOGARITHM:  # too hard to state exactly, so only the range is stated
                self.ordered.setdefault((node.op, node.data), []).append(node)
                return self._free_value(node)
            case Op.TABLE if isinstance(node.data, Table):
                return self._table(node.data, args)
        raise UnknownOperatorError(node.op)

    def _rounded_to_whole(self, value: str, mode: RoundingMode) -> str:
        """Return the term for *value* rounded to a whole number; at rough precision, a free value as near to it."""
        if self.precision is not Precision.ROUGH:
            return self._declare_name(_whole_number(value, mode))
        whole = self._free_value(like=None)
        self.require(_in_band(f"(- {whole} {value})", _ROUNDING_ERRORS[mode]))
        return whole

    def _choice(self, node: Apply) -> str:
        """Return the term for an if-then-else."""
        condition, then, otherwise = node.args
        choice = f"(ite {self.truth(condition)} {self.numbers[then]} {self.numbers[otherwise]})"
        if condition not in self.switches:
            return choice
        # Bounds that are linear in a switch spare the solver from trying all combinations of switches.
        # If the choice is 3..5 with the switch on and 0..1 with it off, then `3 * switch <= choice <= 1 + 4 * switch`.
        choice = self._declare_name(choice)
        switch = self.numbers[condition]
        on = self._range_of(then)
        off = self._range_of(otherwise)
        for comparison, if_on, if_off in ((">=", on.low, off.low), ("<=", on.high, off.high)):
            if if_on is not None and if_off is not None:
                bound = f"(+ {_literal(if_off)} (* {_literal(if_on - if_off)} {switch}))"
                self.require(f"({comparison} {choice} {bound})")
        return choice

    def _extreme(self, args: Sequence[str], comparison: str) -> str:
        best = args[0]
        for other in args[1:]:
            best = self._declare_name(f"(ite ({comparison} {best} {other}) {best} {other})")
        return best

    def _table(self, table: Table, args: Sequence[str]) -> str:
        """Return the term for the points of the first row whose bands hold *args*."""
        # The nested if-then-else is built from the inside, where no row holds. Without a default, that is anything.
        default = table.otherwise
        points = self._free_value(like=None) if default is None else _literal(default)
        for row in reversed(table.rows):
            holds = " ".join(map(_in_band, args, row.bands))
            points = self._declare_name(f"(ite (and true {holds}) {_literal(row.points)} {points})")
        return points

    def _product(self, node: Apply) -> str:
        """Return the term for a product, written so that it stays linear if at most one factor has many values.

        If `a` can only be 0 or 2, then `a * x` is written as "2 * x if a is 2, else 0 * x".
        """
        unknowns = [arg for arg in node.args if arg not in self.cases]
        term = f"(* 1.0 {' '.join(self.numbers[arg] for arg in unknowns)})" if unknowns else "1.0"
        if len(unknowns) > 1:
            self.is_linear = False
            if self.precision is not Precision.EXACT:  # only the product's range is stated
                return self._free_value(node)
        for factor in node.args:
            if factor in self.cases:
                multipliers = {value: value for value in self.cases[factor]}
                term = self._by_cases(factor, self._declare_name(term), multipliers)
        return term

    def _quotient(self, part: str, whole: Node, *, value_of: Apply | None = None) -> str:
        """Return the term for *part* / *whole*, which means nothing where *whole* is zero.

        *whole* is a node, so that its cases can be looked up. *value_of* is the operator whose value this is; None
        for a division inside another operator.
        """
        if whole in self.cases:
            # The divisor has only a few values, so multiplying by the reciprocal of each stays linear.
            reciprocals = {value: 1 / value if value else value for value in self.cases[whole]}
            return self._by_cases(whole, part, reciprocals)

        # Else the quotient becomes a new unknown, and facts about it are stated.
        self.is_linear = False
        if value_of is not None:  # it will be stated that quotients by one divisor keep their order
            self.ordered.setdefault(whole, []).append(value_of)
        divisor = self.numbers[whole]
        quotient = self._free_value(like=value_of)
        if self.precision is Precision.EXACT:  # quotient × divisor = part
            self.require(f"(or (= {divisor} 0.0) (= (* {quotient} {divisor}) {part}))")
        # For a positive divisor, `quotient <= 100` is the same as `part <= 100 × divisor`, which is linear.
        # That is stated for 0, 1 and 100, so even a rough question knows that a part within its whole is at most 100 %.
        for limit in map(_literal, (0, 1, 100)):
            for comparison in ("<=", ">="):
                of_quotient = f"({comparison} {quotient} {limit})"
                of_part = f"({comparison} {part} (* {limit} {divisor}))"
                self.require(f"(=> (> {divisor} 0.0) (= {of_quotient} {of_part}))")
        return quotient

    def _by_cases(self, chooser: Node, value: str, factors: Mapping[Fraction, Fraction]) -> str:
        """Return *value* times the factor for the value that *chooser* has."""
        first, *others = factors
        result = f"(* {_literal(factors[first])} {value})"
        for case in others:
            is_case = f"(= {self.numbers[chooser]} {_literal(case)})"
            result = self._declare_name(
                f"(ite {is_case} (* {_literal(factors[case])} {value}) {result})"
            )
        return result

    def _free_value(self, like: Node | None) -> str:
        """Declare a new unknown and return its name. It keeps to the range of the node *like*, if there is one."""
        name = f"f{len(self.lines)}"
        self.lines.append(f"(declare-const {name} Real)")
        return name if like is None else self._require_in_range(like, name)

    def _require_in_range(self, node: Node, value: str) -> str:
        limits = self._range_of(node)
        self.require(_in_band(value, Band(limits.low, limits.high)))
        return value

    def _range_of(self, node: Node) -> Interval:
        if self._limits is None:
            self._limits = ranges(self.roots)
        return self._limits[node]

    def _note_cases(self, node: Apply) -> None:
        """Store all possible values of *node* in `cases`, if they can be listed and are few.

        A product or a quotient with such a node can then be written case by case, which the solver finds much easier.
        """
        values = self._possible_values(node)
        if values is None:
            return
        distinct = sorted(set(values))
        if len(distinct) <= MOST_CASES:
            self.cases[node] = distinct

    def _possible_values(self, node: Apply) -> Iterable[Fraction] | None:
        """Return the values that *node* can take, perhaps with repeats; None if they cannot be listed."""
        if isinstance(node.data, Table) and node.data.otherwise is not None:
            # A table gives the points of one of its rows, whatever its inputs are.
            return [*(row.points for row in node.data.rows), node.data.otherwise]
        inputs = node.args[1:] if node.op is Op.WHEN else node.args  # of a choice, its branches
        if not all(arg in self.cases for arg in inputs):  # some input has too many values
            return None
        cases = [self.cases[arg] for arg in inputs]
        if node.op is Op.WHEN:
            return [value for branch in cases for value in branch]
        if node.op is Op.ADD:
            return _possible_sums(cases)
        if node.op in (Op.SUBTRACT, Op.MULTIPLY, Op.RATIO, Op.MINIMUM, Op.MAXIMUM, Op.LABEL):
            if prod(map(len, cases)) > MOST_CASES:
                return None
            return [compute(node.op, args, node.data) for args in product(*cases)]
        return None  # the values of other operators are not listed

    def state_orders(self) -> None:
        """State that roundings, roots, logarithms and quotients by one divisor keep the order of their arguments.

        From `a <= b` follows `f(a) <= f(b)`, which the solver cannot see where these are free values.
        """
        for alike in self.ordered.values():
            for first, second in combinations(alike[:MOST_COMPARED], 2):
                left = self.numbers[first.args[0]]
                right = self.numbers[second.args[0]]
                if first.op in (Op.ROOT, Op.ROUND):
                    provided = "true"
                elif first.op is Op.LOGARITHM:  # of equal or of positive numbers
                    provided = f"(or (= {left} {right}) (and (> {left} 0.0) (> {right} 0.0)))"
                else:  # a quotient, by a positive divisor
                    provided = f"(> {self.numbers[first.args[1]]} 0.0)"
                for comparison in ("<=", ">="):
                    follows = f"({comparison} {self.numbers[first]} {self.numbers[second]})"
                    self.require(f"(=> (and {provided} ({comparison} {left} {right})) {follows})")
