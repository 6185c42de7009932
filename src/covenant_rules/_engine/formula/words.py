"""Writes a formula, or one evaluation of it, as arithmetic that a person can follow.

A plugin author writes none of it. An evaluation is a list of *terms*, each a node with its value and its operands.
They are listed from the inside out, and the last one is the result. A date is computed as a number of days, and a
level as its rank, but both are shown in words.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Hashable, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import partial
from hashlib import sha256
from itertools import repeat
from typing import NamedTuple

from attrs import frozen

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.language import Language, Text, number_text, say, spoken_text
from covenant_rules._engine.formula.labels import figure_label_of
from covenant_rules._engine.formula.quantity import ANY, UNITS_IN_WORDS, Quantity, Unit
from covenant_rules._engine.formula.table import Band, Table
from covenant_rules._engine.formula.tree import (
    COMPARING,
    CONDITIONS,
    Apply,
    Constant,
    Node,
    Op,
    Symbol,
    arrange,
    compute,
)


@frozen
class Working:
    """One operation of an evaluation: what was computed, in words, and its value.

    *given* marks what was not computed but looked up: the value of a symbol.
    """

    text: str
    value: Fraction
    given: bool = False


def describe_formula(
    root: Node, language: Language, name_of: Callable[[str], Text] = Text.same
) -> str:
    """Return the formula itself in *language*; *name_of* gives what stands for each symbol."""
    texts: dict[Node, str] = {}
    for node in arrange([root]):
        match node:
            case Constant(value, quantity):
                texts[node] = quantity.format(value, language)
            case Symbol(name):
                texts[node] = name_of(name).in_(language)
            case Apply(op, args, data):
                fragments = [
                    _bracketed(texts[arg], arg, op, position) for position, arg in enumerate(args)
                ]
                texts[node] = _phrase(op, fragments, data, language)
    return texts[root]


def workings_of(
    root: Node, values: Mapping[str, Fraction], language: Language
) -> tuple[Working, ...]:
    """Return how *root* is computed from *values*, one operation at a time; the last gives its value."""
    workings: list[Working] = []
    term = None
    for term in _evaluate(arrange([root]), values):
        if isinstance(term.node, Symbol):
            text = f"{term.node.name} = {term.value_text(language)}"
            workings.append(Working(text, term.value, given=True))
        elif isinstance(term.node, Apply) and not _changes_nothing(term):
            workings.append(Working(_term_text(term, language), term.value))
    # `term` is now that of the root.
    if term is not None and (not workings or workings[-1].value != term.value):
        # Nothing was computed: the result is a number of the covenant, or one that was looked up.
        workings.append(Working(term.value_text(language), term.value, given=True))
    return tuple(workings)


class Summary(Text):
    """The name of an operation whose inner workings would tell a reader nothing, such as the sorting of marks."""

    __slots__ = ()


def _inside_summaries(order: Sequence[Node]) -> set[Node]:
    summaries = (
        node for node in order if isinstance(node, Apply) and isinstance(node.data, Summary)
    )
    return set(arrange(node.args[0] for node in summaries))


def arithmetic_steps(order: Sequence[Node], values: Mapping[str, Fraction]) -> tuple[Text, ...]:
    """Return what is computed on the way to the last node of *order*, which `arrange` returned."""
    hidden = _inside_summaries(order)
    terms = list(_evaluate(order, values))
    return tuple(
        Text.each(partial(_term_text, term))
        for term in _on_the_path(terms)
        if term.operands and term.node not in hidden and not _changes_nothing(term)
    )


def _on_the_path(terms: Sequence[_Term]) -> list[_Term]:
    """Return the terms that the last one rests on; a branch that is not taken explains nothing."""
    needed = {term.node for term in terms[-1:]}
    for term in reversed(terms):
        if term.node in needed and isinstance(term.node, Apply):
            args = term.node.args
            if term.node.op is Op.WHEN:
                condition, then, otherwise = args
                holds = term.operands[0].value
                args = (condition, then if holds else otherwise)
            needed.update(args)
    return [term for term in terms if term.node in needed]


def readable_value(value: Fraction, quantity: Quantity, language: Language) -> str:
    """Return *value* as people read it: a day, a level or an answer by its name, else the number."""
    if quantity.unit in UNITS_IN_WORDS:
        return quantity.format(value, language)
    return spoken_text(value, language)


class _Term(NamedTuple):
    """A node with its value, the quantity by which people read it, and what it was computed from."""

    node: Node
    value: Fraction
    quantity: Quantity
    operands: Sequence[_Term] = ()

    def value_text(self, language: Language) -> str:
        """Return the value as people read it."""
        return readable_value(self.value, self.quantity, language)


def _evaluate(order: Sequence[Node], values: Mapping[str, Fraction]) -> Iterator[_Term]:
    """Yield the term of every node in *order*, where arguments come before their operators."""
    terms: dict[Node, _Term] = {}
    for node in order:
        match node:
            case Constant(value, quantity):
                term = _Term(node, value, quantity)
            case Symbol(name, quantity):
                term = terms[node] = _Term(node, values[name], quantity)
            case Apply(op, args, data):
                # Constants are not looked up: those of one value are equal, though one may be a level.
                operands = [
                    _Term(arg, arg.value, arg.quantity) if isinstance(arg, Constant) else terms[arg]
                    for arg in args
                ]
                value = compute(op, [operand.value for operand in operands], data)
                figure = figure_label_of(node)  # a computed figure declares its quantity
                quantity = _result_quantity(op, operands) if figure is None else figure.quantity
                term = terms[node] = _Term(node, value, quantity, operands)
        yield term


def _result_quantity(op: Op, operands: Sequence[_Term]) -> Quantity:
    """Return the date or level as which the result of *op* is shown, or `ANY` for a plain number.

    A choice among dates is a date, and so is a date plus or minus some days. The difference of two is a number.
    """
    candidates = operands[1:] if op is Op.WHEN else operands  # without the condition
    in_words = _dates_and_levels(candidates)
    match op:
        # These return one of their operands.
        case Op.MINIMUM | Op.MAXIMUM | Op.WHEN | Op.LABEL if in_words:
            return in_words[-1]
        # `a + (−1 × b)` is a difference of dates.
        case Op.ADD if any(map(_is_negated_day, operands)):
            return ANY
        case Op.ADD | Op.SUBTRACT if len(in_words) == 1:
            # A date minus days is a date, but a number minus a date is none.
            is_first = in_words[0] is operands[0].quantity
            return in_words[0] if op is Op.ADD or is_first else ANY
    return ANY


def _dates_and_levels(terms: Sequence[_Term]) -> list[Quantity]:
    return [term.quantity for term in terms if term.quantity.unit in (Unit.DATE, Unit.LEVEL)]


def _is_negated_day(term: _Term) -> bool:
    """Say whether *term* is −1 times a date, which is how a weighted sum subtracts one date from another."""
    if not isinstance(term.node, Apply) or term.node.op is not Op.MULTIPLY:
        return False
    factor, day = term.operands
    return factor.value == -1 and day.quantity.unit is Unit.DATE


def _truth(value: Fraction, language: Language) -> str:
    return say("ledger.holds" if value else "ledger.holds_not", language)


def _changes_nothing(term: _Term) -> bool:
    """Say whether a term is not worth telling: times one or zero, plus nothing, a limit that is not reached."""
    values = [operand.value for operand in term.operands]
    match term.node:
        case Apply(Op.MULTIPLY):
            return not {-1, 0, 1}.isdisjoint(values)
        case Apply(Op.DIVIDE):
            return values[1] == 1
        case Apply(Op.ADD | Op.SUBTRACT):
            return 0 in values[1:]
        case Apply(Op.MINIMUM | Op.MAXIMUM):
            return term.value == values[0]
    return False


def _operand_text(term: _Term, language: Language) -> str:
    """Return an operand in words: a condition as true or false, else as its quantity is read."""
    if isinstance(term.node, Apply) and term.node.op in CONDITIONS:
        return _truth(term.value, language)
    if _is_negated_day(term):
        # A sum subtracts a date by adding −1 times it. That is shown as the date after a minus, not as a day number.
        _, day = term.operands
        return f"-{day.value_text(language)}"
    # Only the result of a term is marked as rounded.
    return term.value_text(language).removeprefix("≈ ")


def _term_text(term: _Term, language: Language) -> str:
    """Return one operation on numbers with its result, such as `3 / 2 = 1.5`.

    A choice tells only which branch was taken, a label only its name and value, and a table which row applied. A
    condition ends in whether it holds.
    """
    node = term.node
    assert isinstance(node, Apply)
    operands = _operands_as_shown(node.op, term.operands)
    fragments = [_operand_text(operand, language) for operand in operands]
    result = term.value_text(language)
    if node.op is Op.WHEN:
        branch = "then" if operands[0].value else "otherwise"
        return say(f"ledger.chosen_{branch}", language, result)
    if node.op is Op.LABEL:
        return _phrase(node.op, [result], node.data, language)
    if node.op is Op.TABLE and isinstance(node.data, Table):
        row = node.data.find([operand.value for operand in operands])
        if row is None:
            return say("ledger.in_none", language, ", ".join(fragments), result)
        columns = [operand.quantity for operand in operands]
        bands = ", ".join(map(band_text, row.bands, repeat(language), columns))
        return say("ledger.in_band", language, ", ".join(fragments), bands, result)
    if node.op is Op.RATIO and operands[1].value != 0:
        # its value for a divisor of 0 is not worth telling
        text = f"{fragments[0]} / {fragments[1]}"
    else:
        text = _phrase(node.op, fragments, node.data, language)
    if node.op in CONDITIONS:
        return f"{text}: {_truth(term.value, language)}"
    # A rounded result brings its own sign, as in `2 / 3 ≈ 0.67`.
    relation = result if result.startswith("≈") else f"= {result}"
    return f"{text} {relation}"


def _operands_as_shown(op: Op, operands: Sequence[_Term]) -> Sequence[_Term]:
    """Return *operands* so that a number compared with a date shows as a date, and a subtracted date stands last."""
    if op in COMPARING:
        in_words = _dates_and_levels(operands)
        quantity = in_words[-1] if in_words else ANY
        return [
            term if term.quantity.unit in UNITS_IN_WORDS else term._replace(quantity=quantity)
            for term in operands
        ]
    if op is Op.ADD:
        return sorted(operands, key=_is_negated_day)
    return operands


def _bracketed(text: str, node: Node, around: Op, position: int) -> str:
    """Return the *text* of *node*, in brackets if it needs them as an argument of the operator *around*."""
    # A `loose` operation needs brackets inside a `tight` one, as in `(a + b) × c` or `a − (b − c)`.
    tight = (Op.MULTIPLY, Op.DIVIDE, Op.RATIO, Op.SUBTRACT)
    loose = (Op.ADD, Op.SUBTRACT, Op.DIVIDE)
    is_divisor = around in (Op.DIVIDE, Op.RATIO) and position == 1
    if is_divisor and isinstance(node, Constant) and "/" in text:
        return f"({text})"  # a fraction such as 2/3
    if not isinstance(node, Apply):
        return text
    # As in `a / (b × c)`.
    if is_divisor and node.op in (Op.MULTIPLY, Op.RATIO):
        return f"({text})"
    if around in _SIGNS and node.op in (Op.WHEN, Op.ROUND, *CONDITIONS):
        return f"({text})"  # words have no precedence
    mixes_and_with_or = {node.op, around} == {Op.ALL, Op.ANY}
    return f"({text})" if mixes_and_with_or or (node.op in loose and around in tight) else text


def band_text(band: Band, language: Language, quantity: Quantity = ANY) -> str:
    """Return a band as a reader writes it, its limits as values of *quantity*: `≥ 90`, `80 ..< 90`."""
    written = band.written(lambda limit: quantity.format(limit, language))
    return written.replace(">=", "≥").replace("<=", "≤") or "…"


_SIGNS: Mapping[Op, str] = FrozenDict(
    {
        Op.ADD: "+",
        Op.SUBTRACT: "−",
        Op.MULTIPLY: "×",
        Op.DIVIDE: "/",
        Op.AT_LEAST: "≥",
        Op.MORE: ">",
        Op.EQUAL: "=",
    }
)


def _phrase(op: Op, fragments: Sequence[str], data: Hashable, language: Language) -> str:
    """Return *op* of *fragments* by its sign, or by its words in the catalogue."""
    if op in _SIGNS:
        text = f" {_SIGNS[op]} ".join(fragments)
        # In a sum, `a + -3` becomes `a − 3`, and `a + -1 × b` becomes `a − b`.
        return re.sub(r" \+ -(?:1 × |(?=\d))", " − ", text) if op is Op.ADD else text
    match op, data:
        case Op.LABEL, name:
            label = name.in_(language) if isinstance(name, Text) else name
            return f"{label}: {fragments[0]}"
        case Op.ROUND, (decimals, mode):
            return say(
                "ledger.op_round", language, say(f"ledger.{mode}", language), decimals, *fragments
            )
        case Op.ROOT, (degree, _):
            return say("ledger.op_root", language, degree, *fragments)
        case Op.TABLE, Table(rows=rows):
            shown = "; ".join(
                f"{', '.join(band_text(band, language) for band in row.bands)}:"
                f" {number_text(row.points, language)}"
                for row in rows
            )
            return say("ledger.op_table", language, ", ".join(fragments), f"[{shown}]")
        case Op.TABLE, name:  # a setting, whose table a covenant has yet to give
            return say("ledger.op_table_named", language, ", ".join(fragments), name)
        case ((Op.ALL | Op.ANY), _):
            return f" {say(f'ledger.op_{op}', language)} ".join(fragments)
        case ((Op.MINIMUM | Op.MAXIMUM | Op.NOT), _):
            return f"{say(f'ledger.op_{op}', language)}({'; '.join(fragments)})"
    return say(f"ledger.op_{op}", language, *fragments)


def canonical_text(root: Node) -> str:
    """Return *root* as text, a line for each node, arguments by line number.

    Two formulas have the same text exactly when they are the same tree over the same quantities.
    """
    numbers: dict[Node, int] = {}
    lines: list[str] = []
    for node in arrange([root]):
        numbers[node] = len(lines)
        match node:
            case Constant(value):
                lines.append(f"= {value}")
            case Symbol(name, quantity):
                limits = (quantity.low, quantity.high, quantity.decimals, quantity.step)
                fields = (quantity.unit, *limits, *map(repr, quantity.names))
                lines.append(f"? {name} {' '.join(map(str, fields))}")
            case Apply(op, args, data):
                data_text = "" if data is None else f" [{_data_text(data)}]"
                lines.append(f"{op}{data_text} {' '.join(str(numbers[arg]) for arg in args)}")
    return "\n".join(lines)


def fingerprint(text: str) -> str:
    """Return the short hash by which a rule's meaning is told apart."""
    return f"fp:{sha256(text.encode()).hexdigest()[:16]}"


def _data_text(data: Hashable) -> str:
    """Return an operator's data, such as its table or its decimals, as the text that fingerprints hash."""
    if isinstance(data, Table):
        rows = "; ".join(
            " & ".join(f"{b.low} {b.with_low} {b.high} {b.with_high}" for b in row.bands)
            + f" -> {row.points}"
            for row in data.rows
        )
        return f"{', '.join(data.columns)}: {rows}; else {data.otherwise}"
    if isinstance(data, tuple):
        return ", ".join(str(part) for part in data)
    return str(Fraction(data)) if isinstance(data, int) else repr(data)  # a label may hold anything
