"""Covenants and columns for the differential tests, drawn from a seed: small sheets, hard values."""

from __future__ import annotations

import random
from fractions import Fraction
from math import ceil, floor, lcm

import polars as pl
from attrs import evolve, frozen
from tests.support import trees
from tests.support.years import plain_bloc

from covenant_rules._engine.compiled.bloc import fill
from covenant_rules._engine.compiled.covenant import Group
from covenant_rules._engine.compiled.switches import Role, split_variable_name
from covenant_rules._engine.formula.direction import tight_ranges
from covenant_rules._engine.formula.ends import HIGH_END_SUFFIX, LOW_END_SUFFIX
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.table import Table
from covenant_rules._engine.formula.tree import Apply, Constant, Symbol, arrange, evaluate, substitute
from covenant_rules._frames.exact import plan as columns
from covenant_rules._frames.exact.inputs import Inputs
from covenant_rules._frames.exact.plan import Plan, plan
from covenant_rules._testing.samples import Tape

BEYOND = (2**31 + 1, 2**53 - 1, 2**53 + 1, 2**62 - 1, 2**63, 2**70 + 1)
KINDS = ("plain", "plain", "plain", "algebra", "algebra", "wide", "outside", "missing", "missing")


@frozen(eq=False)
class Case:
    """A covenant ready to run, its columns, and what the reference says of every row."""

    seed: int
    kind: str
    made: Plan
    known: Inputs
    rows: int
    low: dict  # by result: the exact numbers
    high: dict


def draw(seed, rows):
    """Return the case of a seed."""
    dice = random.Random(seed)
    tape = Tape(lambda _: dice.randbytes(96))
    kind = KINDS[seed % len(KINDS)]
    bloc = plain_bloc(tape, 1, 1 + (seed % 8 == 0), complete=True)
    covenant = fill(bloc.covenant, bloc.registrations[0])
    stated = frozenset(key for key in covenant.nodes if dice.random() < 0.05)
    if kind == "algebra" or (kind == "missing" and seed % 2):
        covenant = with_lines(covenant, lambda line: evolve(line, formula=tree(tape, dice)))
    if kind == "wide":
        factor = dice.choice(BEYOND[:-1])
        covenant = with_lines(covenant, lambda line: evolve(line, formula=widened(line.formula, factor)))
    made = plan(covenant, stated)
    nodes = list(dict.fromkeys(made.results.values()))
    order = arrange(nodes)
    symbols = {symbol.name: symbol for symbol in made.symbols()}
    pools = {name: pool(symbol, order) for name, symbol in symbols.items()}
    if kind == "missing":
        return missing(dice, (seed, kind, made), pools, max(4, rows // 25))
    drawn = {name: values(dice, symbols[name], own, rows) for name, own in pools.items()}
    order_rows = [dict(zip(drawn, row, strict=True)) for row in zip(*drawn.values(), strict=True)] or [{}]
    if kind == "outside":
        order_rows = [outside(dice, row) for row in order_rows]
    kept, found = [], []
    for row in order_rows:
        try:
            found.append(dict(zip(nodes, evaluate(nodes, row), strict=True)))
        except ValueError, ArithmeticError:  # beyond what the sheet proves there may be no value
            continue
        kept.append(row)
    known = known_of({name: [Interval.point(row[name]) for row in kept] for name in pools}, len(kept))
    low = {name: [row[node] for row in found] for name, node in made.results.items()}
    return Case(seed, kind, made, known, len(kept), low, low)


def with_lines(covenant, change):
    """Return *covenant* with every line changed."""

    def item(one):
        return evolve(one, members=tuple(map(change, one.members))) if isinstance(one, Group) else change(one)

    def criterion(one):
        return evolve(one, items=tuple(map(item, one.items)))

    contents = tuple(evolve(c, criteria=tuple(map(criterion, c.criteria))) for c in covenant.contents)
    return evolve(covenant, contents=contents)


def tree(tape, dice):
    """Return a formula over the whole algebra, of two of six measures."""
    found = trees.formula(tape, open_ends=False)
    names = {s.name: f"{s.name}{dice.randrange(3)}" for s in arrange_symbols(found)}
    # One name must have one quantity: it is told by the quantity too.
    named = {
        s.name: Symbol(f"{names[s.name]}_{abs(hash(repr(s.quantity))) % 10**9}", s.quantity)
        for s in arrange_symbols(found)
    }
    return substitute(found, named)


def arrange_symbols(node):
    return [n for n in arrange([node]) if isinstance(n, Symbol)]


def widened(formula, factor):
    """Return *formula* over measures whose limits are *factor* times as wide."""
    changed = {}
    for symbol in arrange_symbols(formula):
        low, high = symbol.quantity.low, symbol.quantity.high
        if split_variable_name(symbol.name)[0] in (None, Role.TARGET) and high is not None and high > 1:
            low = low if low is None or low >= 0 else low * factor
            changed[symbol.name] = Symbol(symbol.name, evolve(symbol.quantity, low=low, high=high * factor))
    return substitute(formula, changed)


def pool(symbol, order):
    """Return values of *symbol* that decide something: limits, thresholds, and their neighbours."""
    quantity = symbol.quantity
    grain = quantity.grain or Fraction(1, 12)
    numbers = {Fraction(0), Fraction(1)}
    for node in order:
        if isinstance(node, Constant):
            numbers.add(node.value)
        if isinstance(node, Apply) and isinstance(node.data, Table):
            numbers |= {limit for row in node.data.rows for band in row.bands for limit in band.limits}
    numbers |= {end for end in (quantity.low, quantity.high) if end is not None}
    numbers |= {end / 3 for end in (quantity.high,) if end is not None}
    near = {x + step for x in numbers for step in (-grain, 0, grain / 2, grain)}
    on_grain = {floor(x / grain) * grain for x in near} | {ceil(x / grain) * grain for x in near}
    return sorted(x for x in on_grain if quantity.range.contains(x)) or [quantity.low]


def values(dice, symbol, own, rows):
    """Return values that the quantity of *symbol* allows, most of which decide something."""
    quantity = symbol.quantity
    grain = quantity.grain or Fraction(1, 12)
    low = Fraction(-12) if quantity.low is None else quantity.low
    high = low + 24 if quantity.high is None else quantity.high
    first, last = ceil(low / grain), floor(high / grain)
    others = [grain * dice.randint(first, last) if first <= last else low for _ in range(24)]
    return dice.choices([*own * (1 + 48 // len(own)), *others], k=rows)


def outside(dice, row):
    """Return a row in which some values are far beyond their limits, or off their grain."""
    return {
        name: found
        if dice.random() < 0.5 or split_variable_name(name)[0] not in (None, Role.TARGET, Role.STATED)
        else dice.choice((found * dice.choice(BEYOND), found + Fraction(1, 7), -found, Fraction(dice.choice(BEYOND))))
        for name, found in row.items()
    }


def known_of(ranges, rows, quantities=None):
    """Return as columns what is known of symbols: a number, or the two ends between which it lies."""
    table, scales, same = {"#at": range(rows)}, {}, {}
    for name, found in ranges.items():
        exact = [one.exact for one in found]
        if len(set(exact)) == 1 and exact[0] is not None and len(name) % 2:  # not always: either is right
            same[name] = exact[0]
            continue
        ends = [end for one in found for end in (one.low, one.high) if end is not None]
        scale = scales[name] = lcm(*(end.denominator for end in ends))
        every = {"": exact}
        if quantities and any(
            one not in (quantities[name], one.point(one.low)) for one in found if one.low is not None
        ):
            every |= {LOW_END_SUFFIX: [one.low for one in found], HIGH_END_SUFFIX: [one.high for one in found]}
        for mark, numbers in every.items():
            table[name + mark] = pl.Series([None if x is None else int(x * scale) for x in numbers], dtype=pl.Int128)
    return Inputs(pl.DataFrame(table), scales, same)


def missing(dice, head, pools, rows):
    """Return a case in which evidence is missing, or an aggregate is known between two ends only."""
    made = head[-1]
    known, quantities = {}, {symbol.name: symbol.quantity.range for symbol in made.symbols()}
    often = dice.choice((0.05, 0.3))
    for symbol in made.symbols():
        name, role = symbol.name, split_variable_name(symbol.name)[0]
        drawn = values(dice, symbol, pools[name], rows)
        if role is Role.BLOC:
            others = values(dice, symbol, pools[name], rows)
            ends = [sorted((a, b if dice.random() < 0.5 else a)) for a, b in zip(drawn, others, strict=True)]
            known[name] = [Interval(*end) for end in ends]
            continue
        gone = [role in (None, Role.TARGET, Role.SLOT) and dice.random() < often for _ in range(rows)]
        known[name] = [quantities[name] if g else Interval.point(v) for v, g in zip(drawn, gone, strict=True)]
    nodes = list(dict.fromkeys(made.results.values()))
    found = [tight_ranges(nodes, {name: own[row] for name, own in known.items()}) for row in range(rows)]
    low = {name: [row[node].low for row in found] for name, node in made.results.items()}
    high = {name: [row[node].high for row in found] for name, node in made.results.items()}
    return Case(*head, known_of(known, rows, quantities), rows, low, high)


def ends_of(results, known):
    """Return the least and greatest values of formulas by name, run as columns, never folded at once."""
    before = columns.FEW_ROWS
    columns.FEW_ROWS = 0
    try:
        found = Plan(dict(results)).run(known, dict.fromkeys(results))
    finally:
        columns.FEW_ROWS = before
    exact = {name: [None if text is None else Fraction(text) for text in found[name]] for name in found.columns}
    return {name: (exact[name], exact[name + HIGH_END_SUFFIX]) for name in results}


def differences(case):
    """Return where the results of a plan are not `==` those of the reference."""
    wrong = []
    for name, found in ends_of(case.made.results, case.known).items():
        for got, own in zip(found, (case.low[name], case.high[name]), strict=True):
            if got != own:
                row = next(n for n in range(case.rows) if got[n] != own[n])
                wrong.append((case.seed, case.kind, name, row, got[row], own[row]))
    return wrong
