"""The words fold: a formula, or one evaluation of it, as arithmetic that a person can follow.

A plugin author writes none of it. Steps are listed from the inside out; the last one is the result.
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

from covenant_rules.formula.labels import figure_label_of
from covenant_rules.formula.quantity import ANY, UNITS_IN_WORDS, Quantity, Unit
from covenant_rules.formula.table import Band, Table
from covenant_rules.formula.tree import (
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
from covenant_rules.text.frozen import FrozenDict
from covenant_rules.text.language import Language, Text, number_text, say, spoken_text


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
    found: dict[Node, str] = {}
    for node in arrange([root]):
        match node:
            case Constant(value, quantity):
                found[node] = quantity.format(value, language)
            case Symbol(name):
                found[node] = name_of(name).in_(language)
            case Apply(op, args, data):
                parts = [
                    _bracketed(found[arg], arg, op, position) for position, arg in enumerate(args)
                ]
                found[node] = _phrase(op, parts, data, language)
    return found[root]


def steps_of(root: Node, values: Mapping[str, Fraction], language: Language) -> tuple[Working, ...]:
    """Return how *root* is computed from *values*, step by step; the last step is its value."""
    steps: list[Working] = []
    last = None
    for last in _computed(arrange([root]), values):
        if isinstance(last.node, Symbol):
            text = f"{last.node.name} = {last.said(language)}"
            steps.append(Working(text, last.value, given=True))
        elif isinstance(last.node, Apply) and not _changes_nothing(last):
            steps.append(Working(_worked(last, language), last.value))
    if last is not None and (not steps or steps[-1].value != last.value):
        # Nothing was computed: the result is a number of the covenant, or one that was looked up.
        steps.append(Working(last.said(language), last.value, given=True))
    return tuple(steps)


class Summary(Text):
    """The name of a step whose inner workings would tell a reader nothing, such as the sorting of marks."""

    __slots__ = ()


def _inside_summaries(order: Sequence[Node]) -> set[Node]:
    summaries = (
        node for node in order if isinstance(node, Apply) and isinstance(node.data, Summary)
    )
    return set(arrange(node.args[0] for node in summaries))


def arithmetic_steps(order: Sequence[Node], values: Mapping[str, Fraction]) -> tuple[Text, ...]:
    """Return what is computed on the way to the last node of *order*, which `arrange` returned."""
    hidden = _inside_summaries(order)
    computed = list(_computed(order, values))
    return tuple(
        Text.each(partial(_worked, known))
        for known in _on_the_path(computed)
        if known.given and known.node not in hidden and not _changes_nothing(known)
    )


def _on_the_path(computed: Sequence[_Known]) -> list[_Known]:
    """Return the steps that the last one rests on; a branch that is not taken explains nothing."""
    needed = {known.node for known in computed[-1:]}
    for known in reversed(computed):
        if known.node in needed and isinstance(known.node, Apply):
            args = known.node.args
            if known.node.op is Op.WHEN:
                args = (args[0], args[1 if known.given[0].value else 2])
            needed.update(args)
    return [known for known in computed if known.node in needed]


def readable_value(value: Fraction, quantity: Quantity, language: Language) -> str:
    """Return *value* as people read it: a day, a level or an answer by its name, else the number."""
    if quantity.unit in UNITS_IN_WORDS:
        return quantity.format(value, language)
    return spoken_text(value, language)


class _Known(NamedTuple):
    """A node with its value, the quantity by which people read it, and what it was computed from."""

    node: Node
    value: Fraction
    quantity: Quantity
    given: Sequence[_Known] = ()

    def said(self, language: Language) -> str:
        """Return the value as people read it."""
        return readable_value(self.value, self.quantity, language)


def _computed(order: Sequence[Node], values: Mapping[str, Fraction]) -> Iterator[_Known]:
    """Yield every node with its value."""
    found: dict[Node, _Known] = {}
    for node in order:
        match node:
            case Constant(value, quantity):
                known = _Known(node, value, quantity)
            case Symbol(name, quantity):
                known = found[node] = _Known(node, values[name], quantity)
            case Apply(op, args, data):
                given = [  # constants of one value are equal, though one may be a level and one a number
                    _Known(arg, arg.value, arg.quantity)
                    if isinstance(arg, Constant)
                    else found[arg]
                    for arg in args
                ]
                value = compute(op, [one.value for one in given], data)
                figure = figure_label_of(node)
                quantity = _read_as(op, given) if figure is None else figure.quantity
                known = found[node] = _Known(node, value, quantity, given)
        yield known


def _read_as(op: Op, given: Sequence[_Known]) -> Quantity:
    """Return the quantity by which the result of *op* is read.

    A day and some days are a day, two days apart are a number.
    """
    chosen = given[1:] if op is Op.WHEN else given
    named = [one.quantity for one in chosen if one.quantity.unit in (Unit.DATE, Unit.LEVEL)]
    match op:
        case Op.MINIMUM | Op.MAXIMUM | Op.WHEN | Op.LABEL if named:
            return named[-1]
        case Op.ADD if any(map(_is_negated_day, given)):
            return ANY
        case Op.ADD | Op.SUBTRACT if len(named) == 1:
            return named[0] if op is Op.ADD or named[0] is given[0].quantity else ANY
    return ANY


def _is_negated_day(known: _Known) -> bool:
    """Say whether *known* is a day times −1, as which a weighted sum takes one day from another."""
    if not isinstance(known.node, Apply) or known.node.op is not Op.MULTIPLY:
        return False
    factor, day = known.given
    return factor.value == -1 and day.quantity.unit is Unit.DATE


def _truth(value: Fraction, language: Language) -> str:
    return say("ledger.holds" if value else "ledger.holds_not", language)


def _changes_nothing(known: _Known) -> bool:
    """Say whether a step is not worth telling: times one or zero, plus nothing, a limit that is not reached."""
    given = [one.value for one in known.given]
    match known.node:
        case Apply(Op.MULTIPLY):
            return not {-1, 0, 1}.isdisjoint(given)
        case Apply(Op.DIVIDE):
            return given[1] == 1
        case Apply(Op.ADD | Op.SUBTRACT):
            return 0 in given[1:]
        case Apply(Op.MINIMUM | Op.MAXIMUM):
            return known.value == given[0]
    return False


def _part(known: _Known, language: Language) -> str:
    """Return an argument in words: a condition as true or false, else as its quantity is read."""
    if isinstance(known.node, Apply) and known.node.op in CONDITIONS:
        return _truth(known.value, language)
    if _is_negated_day(known):
        return f"-{known.given[1].said(language)}"
    return known.said(language).removeprefix("≈ ")


def _worked(known: _Known, language: Language) -> str:
    """Return one operation on numbers, with its result."""
    node, given = known.node, known.given
    assert isinstance(node, Apply)
    if node.op in COMPARING:  # what stands beside a day is a day
        kind = _read_as(Op.MAXIMUM, given)
        given = [
            one if one.quantity.unit in UNITS_IN_WORDS else one._replace(quantity=kind)
            for one in given
        ]
    if node.op is Op.ADD:
        given = sorted(given, key=_is_negated_day)
    parts = [_part(one, language) for one in given]
    result = known.said(language)
    if node.op is Op.WHEN:
        return say(f"ledger.chosen_{'then' if given[0].value else 'otherwise'}", language, result)
    if node.op is Op.LABEL:
        return _phrase(node.op, [result], node.data, language)
    if node.op is Op.TABLE and isinstance(node.data, Table):
        row = node.data.find([one.value for one in given])
        if row is None:
            return say("ledger.in_none", language, ", ".join(parts), result)
        columns = [one.quantity for one in given]
        bands = ", ".join(map(band_text, row.bands, repeat(language), columns))
        return say("ledger.in_band", language, ", ".join(parts), bands, result)
    if node.op is Op.RATIO and given[1].value != 0:
        text = f"{parts[0]} / {parts[1]}"
    else:
        text = _phrase(node.op, parts, node.data, language)
    if node.op in CONDITIONS:
        return f"{text}: {_truth(known.value, language)}"
    relation = result if result.startswith("≈") else f"= {result}"
    return f"{text} {relation}"


def _bracketed(text: str, node: Node, around: Op, position: int) -> str:
    """Return the *text* of *node* as it stands among the arguments of *around*."""
    tight = (Op.MULTIPLY, Op.DIVIDE, Op.RATIO, Op.SUBTRACT)
    loose = (Op.ADD, Op.SUBTRACT, Op.DIVIDE)
    is_divisor = around in (Op.DIVIDE, Op.RATIO) and position == 1
    if is_divisor and isinstance(node, Constant) and "/" in text:
        return f"({text})"
    if not isinstance(node, Apply):
        return text
    if is_divisor and node.op in (Op.MULTIPLY, Op.RATIO):
        return f"({text})"
    if around in _SIGNS and node.op in (Op.WHEN, Op.ROUND, *CONDITIONS):
        return f"({text})"  # words have no precedence
    mixed = {node.op, around} == {Op.ALL, Op.ANY}
    return f"({text})" if mixed or (node.op in loose and around in tight) else text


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


def _phrase(op: Op, parts: Sequence[str], data: Hashable, language: Language) -> str:
    """Return *op* of *parts* by its sign, or by its words in the catalogue."""
    if op in _SIGNS:
        told = f" {_SIGNS[op]} ".join(parts)
        return re.sub(r" \+ -(?:1 × |(?=\d))", " − ", told) if op is Op.ADD else told
    match op, data:
        case Op.LABEL, name:
            called = name.in_(language) if isinstance(name, Text) else name
            return f"{called}: {parts[0]}"
        case Op.ROUND, (decimals, mode):
            return say(
                "ledger.op_round", language, say(f"ledger.{mode}", language), decimals, *parts
            )
        case Op.ROOT, (degree, _):
            return say("ledger.op_root", language, degree, *parts)
        case Op.TABLE, Table(rows=rows):
            shown = "; ".join(
                f"{', '.join(band_text(band, language) for band in row.bands)}:"
                f" {number_text(row.points, language)}"
                for row in rows
            )
            return say("ledger.op_table", language, ", ".join(parts), f"[{shown}]")
        case Op.TABLE, name:
            return say("ledger.op_table_named", language, ", ".join(parts), name)
        case ((Op.ALL | Op.ANY), _):
            return f" {say(f'ledger.op_{op}', language)} ".join(parts)
        case ((Op.MINIMUM | Op.MAXIMUM | Op.NOT), _):
            return f"{say(f'ledger.op_{op}', language)}({'; '.join(parts)})"
    return say(f"ledger.op_{op}", language, *parts)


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
            case Symbol(name, q):
                parts = (q.unit, q.low, q.high, q.decimals, q.step, *map(repr, q.names))
                lines.append(f"? {name} {' '.join(map(str, parts))}")
            case Apply(op, args, data):
                given = "" if data is None else f" [{_data_text(data)}]"
                lines.append(f"{op}{given} {' '.join(str(numbers[arg]) for arg in args)}")
    return "\n".join(lines)


def fingerprint(text: str) -> str:
    """Return the short hash by which a rule's meaning is told apart."""
    return f"fp:{sha256(text.encode()).hexdigest()[:16]}"


def _data_text(data: Hashable) -> str:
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
