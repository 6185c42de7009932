"""The formula of a covenant in the languages of the peers: SQL, which polars reads too, and zen-engine's."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from fractions import Fraction

from attrs import frozen

from covenant_rules._engine.formula.table import Table
from covenant_rules._engine.formula.tree import Apply, Constant, Node, Op, Symbol, arrange

MAX_NESTING = 8  # parsers limit the depth of an expression
NUDGE = Fraction(1, 10**9)  # lifts a float that fell just short of a whole number
COMPARISONS = {Op.AT_LEAST: ">=", Op.MORE: ">"}
CONDITIONS = frozenset({*COMPARISONS, Op.EQUAL, Op.ALL, Op.ANY, Op.NOT})


@frozen
class Language:
    """The patterns in which a peer writes what SQL and zen-engine write differently."""

    number: str
    figure: str
    step: str
    when: str
    least: str
    greatest: str
    equal: str


SQL = Language(
    number="cast({:.15g} as double)",
    figure='"{}"',
    step="{}",
    when="case when {} then {} else {} end",
    least="least({})",
    greatest="greatest({})",
    equal="({} = {})",
)
ZEN = Language(
    number="({:.15g})",
    figure="{}",
    step="$.{}",
    when="({} ? {} : {})",
    least="min([{}])",
    greatest="max([{}])",
    equal="({} == {})",
)


@frozen
class Translation:
    """Named expressions: *stages* that use only earlier ones, and then the *results*."""

    stages: Sequence[Mapping[str, str]]
    results: Mapping[str, str]


def translate(
    roots: Mapping[str, Node], language: Language, columns: Mapping[str, str]
) -> Translation:
    """Return *roots* in a *language*, where each figure has its name among *columns*.

    What is used twice is computed once, as somebody would write it by hand.
    """
    nodes = arrange(roots.values())
    uses = Counter(roots.values())
    for node in nodes:
        if isinstance(node, Apply):
            uses.update(node.args * (2 if node.op in (Op.TABLE, Op.RATIO) else 1))
    writer = _Writer(language, columns)
    stages: dict[int, dict[str, str]] = {}
    stage_of: dict[Node, int] = {}
    nesting: dict[Node, int] = {}
    for number, node in enumerate(nodes):
        args = node.args if isinstance(node, Apply) else ()
        text = writer.write(node)
        stage_of[node] = max((stage_of[arg] for arg in args), default=0)
        nesting[node] = 1 + max((nesting[arg] for arg in args), default=0)
        is_computed = bool(args) or (isinstance(node, Symbol) and bool(node.quantity.names))
        if is_computed and (uses[node] > 1 or nesting[node] > MAX_NESTING):
            stages.setdefault(stage_of[node], {})[f"s{number}"] = text
            text = language.step.format(f"s{number}")
            stage_of[node] += 1
            nesting[node] = 0
        writer.texts[node] = text
    results = {name: writer.value(root) for name, root in roots.items()}
    return Translation([stages[stage] for stage in sorted(stages)], results)


class _Writer:
    """Writes a node whose arguments are among its `texts`."""

    def __init__(self, language: Language, columns: Mapping[str, str]) -> None:
        self.language = language
        self.columns = columns
        self.texts: dict[Node, str] = {}

    def number(self, value: Fraction | int) -> str:
        return self.language.number.format(float(value))

    def value(self, node: Node) -> str:
        if isinstance(node, Apply) and node.op in CONDITIONS:
            return self.language.when.format(self.texts[node], self.number(1), self.number(0))
        return self.texts[node]

    def truth(self, node: Node) -> str:
        if isinstance(node, Apply) and node.op in CONDITIONS:
            return self.texts[node]
        return f"({self.texts[node]} != 0)"

    def write(self, node: Node) -> str:
        if isinstance(node, Constant):
            return self.number(node.value)
        if isinstance(node, Symbol):
            return self._figure(node)
        if node.op in CONDITIONS:
            return self._condition(node)
        return self._operation(node)

    def _figure(self, symbol: Symbol) -> str:
        column = self.language.figure.format(self.columns[symbol.name])
        if not symbol.quantity.names:
            return column
        level = self.number(0)
        for number, name in enumerate(symbol.quantity.names[1:], 1):
            is_named = self.language.equal.format(column, f"'{name}'")
            level = self.language.when.format(is_named, self.number(number), level)
        return level

    def _condition(self, node: Apply) -> str:
        if node.op in (Op.ALL, Op.ANY):
            return _joined("and" if node.op is Op.ALL else "or", [*map(self.truth, node.args)])
        values = [*map(self.value, node.args)]
        if node.op is Op.NOT:
            return self.language.equal.format(values[0], 0)
        if node.op is Op.EQUAL:
            return self.language.equal.format(*values)
        return _joined(COMPARISONS[node.op], values)

    def _operation(self, node: Apply) -> str:
        language = self.language
        values = [*map(self.value, node.args)]
        signs = {Op.ADD: "+", Op.SUBTRACT: "-", Op.MULTIPLY: "*", Op.DIVIDE: "/", Op.LABEL: ""}
        match node.op:
            case op if op in signs:
                return _joined(signs[op], values)
            case Op.MINIMUM | Op.MAXIMUM:
                pattern = language.least if node.op is Op.MINIMUM else language.greatest
                return pattern.format(", ".join(values))
            case Op.WHEN:
                return language.when.format(self.truth(node.args[0]), *values[1:])
            case Op.RATIO:
                is_zero = language.equal.format(values[1], 0)
                return language.when.format(is_zero, values[2], _joined("/", values[:2]))
            case Op.STEPS:
                count = f"floor(({values[0]} - {values[1]}) / {values[2]} + {self.number(NUDGE)})"
                return language.greatest.format(f"{self.number(0)}, {count}")
            case Op.ROUND:
                decimals, mode = node.data
                added = {"half_up": Fraction(1, 2), "down": 0, "floor": 0}[mode] + NUDGE
                scale = self.number(10**decimals)
                return f"(floor({values[0]} * {scale} + {self.number(added)}) / {scale})"
            case Op.TABLE:
                return self._table(node.data, values)
        raise NotImplementedError(node.op)

    def _table(self, table: Table, values: Sequence[str]) -> str:
        points = self.number(table.otherwise or 0)
        for row in reversed(table.rows):
            conditions = []
            for band, value in zip(row.bands, values, strict=True):
                if band.low is not None:
                    sign = ">=" if band.with_low else ">"
                    conditions.append(f"{value} {sign} {self.number(band.low)}")
                if band.high is not None:
                    sign = "<=" if band.with_high else "<"
                    conditions.append(f"{value} {sign} {self.number(band.high)}")
            holds = _joined("and", conditions or ["true"])
            points = self.language.when.format(holds, self.number(row.points), points)
        return points


def _joined(sign: str, texts: Sequence[str]) -> str:
    return f"({f' {sign} '.join(texts)})"
