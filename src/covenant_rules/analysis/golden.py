"""Golden cases: reports by which other software finds out whether it scores a covenant exactly.

One measure at a time is moved from end to end, and neighbouring figures are looked for between which the formula turns:
a band ends, a cap bites, a rounding goes up, a class is reached. What they are worth `score` says.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from fractions import Fraction
from itertools import pairwise, product, zip_longest
from math import floor

from attrs import evolve, field, frozen

from covenant_rules.compiled.bloc import Bloc, Registration, Report
from covenant_rules.compiled.switches import id_at_period
from covenant_rules.formula import tree
from covenant_rules.formula.quantity import ANY, Quantity, Unit
from covenant_rules.formula.ranges import range_of
from covenant_rules.formula.rounding import HALF
from covenant_rules.formula.table import Row, Table
from covenant_rules.formula.tree import ZERO, Apply, Constant, Node, Op, Symbol, evaluate
from covenant_rules.scoring.evidence import reported_sources
from covenant_rules.scoring.possible_points import compiled_for
from covenant_rules.text.diagnostics import NumberError
from covenant_rules.text.language import Text, word

HALVES = 10  # so many of the numbers between two results of a rounding are looked for
MAX_EVERY_TIE = 20  # units; each case holds them all, so a case for each size of a tie is quadratic
CLOSE = Fraction(1, 10**6)  # doubles that differ by less give the same answer
Figures = Mapping[str, Fraction]
Turn = tuple[Node, Node]  # where points begin to be counted otherwise: a value meets a limit


def golden_cases(bloc: Bloc) -> Iterator[tuple[Bloc, Mapping[str, Text]]]:
    """Yield a covenant with reports at its turns, and what they are about; then with more and more equals."""
    units = bloc.registrations or tuple(Registration(one, Text.same(one)) for one in "abc")
    bloc = evolve(bloc, registrations=units, reports=())
    trials = [Trial.of(bloc, one) for one in units]
    takers: dict[Turn, list[list[Turn]]] = {}
    for trial in trials:
        for turn in trial.turns:
            takers.setdefault(turn, []).append(trial.own)
    for turn, able in takers.items():
        min(able, key=len).append(turn)
    found = [[*trial.rows()] for trial in trials]
    best, worst = [rows.pop() for rows in found], [rows.pop() for rows in found]
    cases = [[a or b for a, b in zip(rows, best, strict=True)] for rows in zip_longest(*found)]
    count = len(trials)
    tie_sizes = range(1, count + 1) if count <= MAX_EVERY_TIE else (1, 2, 3, count // 2, count)
    cases += [best[:equals] + worst[equals:] for equals in tie_sizes]
    for case in cases:
        reports = tuple(report for report, _ in case)
        yield evolve(bloc, reports=reports), {report.unit: about for report, about in case}


def _meetings(node: Node) -> Iterator[Turn]:
    """Yield which values meet which limits in one operator."""
    match node:
        case Symbol(quantity=Quantity(unit=Unit.YES_NO)):
            yield node, ZERO
        case Apply(Op.AT_LEAST | Op.MORE | Op.EQUAL | Op.MINIMUM | Op.MAXIMUM, args):
            yield from pairwise(args)
        case Apply(Op.STEPS, (value, over, step)):
            yield value, tree.add(over, step)
        case Apply(Op.TABLE, args, Table() as table):
            for row in table.rows:
                for value, band in zip(args, row.bands, strict=True):
                    yield from ((value, Constant(limit)) for limit in band.limits)
        case Apply(Op.ROUND, (value,), (int() as decimals, _)):
            low, high = (end or ZERO.value for end in (range_of(value).low, range_of(value).high))
            for part in range(HALVES):
                whole = floor((low + (high - low) * part / HALVES) * 10**decimals)
                yield value, Constant((whole + HALF) / 10**decimals)


def _sides(
    turn: tree.Calculation, name: str, *ends: Fraction, grain: Fraction
) -> Iterator[tuple[Fraction, int]]:
    """Yield neighbouring figures of a measure between which the value changes sides, and their sides."""
    found = [(figure, *turn({name: figure})) for figure in ends]
    (low, before), (high, after) = [(figure, (a > b) - (a < b)) for figure, a, b in found]
    middle = low + (high - low) // (2 * grain) * grain
    if before != after and middle == low:
        yield from ((low, before), (high, after))
    elif before != after:
        yield from _sides(turn, name, low, middle, grain=grain)
        yield from _sides(turn, name, middle, high, grain=grain)


@frozen(eq=False)
class Trial:
    """One unit whose figures are tried.

    Attributes:
        turns: every turn of its covenant, with the innermost place that has it; *own* are those to be shown.
        answers: what is asked of other software: the total, every line, and the class by points.
        known: the symbols of which the value is known; *least* has the least value of all.
        sources: what a report is held to.
    """

    unit: str
    turns: Mapping[Turn, Text]
    answers: Sequence[Node]
    measures: Mapping[str, Quantity]
    known: set[str]
    least: Figures
    sources: Sequence[tuple[Quantity, tree.Calculation]]
    total: tree.Calculation
    own: list[Turn] = field(factory=list)

    @classmethod
    def of(cls, bloc: Bloc, registration: Registration) -> Trial:
        """Return the trial of a registered unit."""
        declared = product(bloc.covenant.measures.values(), bloc.covenant.period_ids)
        measures = {id_at_period(one.id, period): one.quantity for one, period in declared}
        least = {name: quantity.range.low or ZERO.value for name, quantity in measures.items()}
        report = Report(registration.unit, "final", least)
        compiled, found = compiled_for(bloc, registration, report, frozenset())
        formula, classes = compiled.formula, tree.add()
        if bloc.awards is not None:
            total = formula.total if bloc.awards.rounded else formula.overall.points
            rows = [Row((one.points,), Fraction(n)) for n, one in enumerate(bloc.awards.classes)]
            classes = Apply(Op.TABLE, (total,), Table(("total",), tuple(rows), Fraction(-1)))
        places = [(word("golden.class"), classes), (word("ledger.sheet"), formula.total)]
        places += [(Text.same(k), parts.points) for k, parts in [*formula.nodes.items()][::-1]]
        places += [(Text.same(k), Apply(Op.MORE, (v, ZERO))) for k, v in formula.vetoes.items()]
        places += [(Text.same(line), node) for line, node in formula.lines.items()]
        sources = reported_sources(compiled.covenant)
        return cls(
            report.unit,
            {t: at for at, root in places for n in tree.arrange([root]) for t in _meetings(n)},
            (formula.total, *formula.lines.values(), classes),
            {name: measures[name] for name in found if name in measures},
            {name for name, value in found.items() if value.exact is not None},
            least | {name: value.low or ZERO.value for name, value in found.items()},
            [(source.quantity, tree.Calculation.of([source.node])) for source in sources],
            tree.Calculation.of([formula.total]),
        )

    def rows(self) -> Iterator[tuple[Report, Text]]:
        """Yield reports beside each turn, and on it where doubles fail; last those for few and for most points."""
        told, slipped, ends, figures = dict[Turn, object](), set[Turn](), [], self.least
        for sign, end in ((1, "best"), (-1, "worst")):  # up in the order of the covenant, and back
            for name, quantity in [*self.measures.items()][::sign]:
                span = [limit or ZERO.value for limit in (quantity.range.low, quantity.range.high)]
                for turn, side, after in self._across(figures, name, span):
                    new = told.setdefault(turn, figures) is figures
                    slips = (new or (side == 0 and turn not in slipped)) and self._slips(after)
                    if new or slips:
                        slipped.update([turn] * slips)
                        where, (limit,) = ("on", "above", "below")[side], evaluate(turn[1:], after)
                        shown = getattr(turn[0], "quantity", ANY).text(limit)
                        about = word(f"golden.{where}").filled(self.turns[turn], shown, name)
                        about = word("golden.doubles").filled(about) if slips else about
                        yield self._report(after), about
                able = [one for x in span if self._allows(one := {**figures, name: x})]
                figures = max(able, key=lambda one: sign * self.total(one)[0], default=figures)
            ends.append((self._report(figures), word(f"golden.{end}")))
        yield from reversed(ends)

    def _across(
        self, figures: Figures, name: str, span: Sequence[Fraction]
    ) -> Iterator[tuple[Turn, int, Figures]]:
        """Yield the turns that a measure passes beside other *figures*, and the reports there with their sides."""
        order, alone = tree.arrange(node for turn in self.own for node in turn), dict[Node, Node]()
        tree.put_in(order, {key: figures[key] for key in self.known - {name}}, alone)
        grain = self.measures[name].grain or CLOSE
        for turn in self.own:
            ends = (alone[turn[0]], alone[turn[1]])
            if {one.name for one in tree.symbols(*ends)} == {name}:  # and all others are known
                found = _sides(tree.Calculation.of(ends), name, *span, grain=grain)
                for figure, side in dict.fromkeys(found):
                    if self._allows(after := {**figures, name: figure}):
                        yield turn, side, after

    def _allows(self, figures: Figures) -> bool:
        """Say whether a report may give *figures* together."""
        with suppress(NumberError):
            for quantity, value in self.sources:
                quantity.check(*value(figures))
            return True
        return False

    def _report(self, figures: Figures) -> Report:
        return Report(self.unit, "final", {name: figures[name] for name in self.measures})

    def _slips(self, figures: Figures) -> bool:
        """Say whether a program with doubles gives another answer."""
        pairs = zip(evaluate(self.answers, figures), in_doubles(self.answers, figures), strict=True)
        return any(abs(exact - found) > CLOSE for exact, found in pairs)


def in_doubles(roots: Sequence[Node], values: Figures) -> tuple[Fraction, ...]:
    """Return what `evaluate` would if, after every operation, only the nearest double were kept."""
    found: dict[Node, Fraction] = {}
    for node in tree.arrange(roots):
        if isinstance(node, Apply):
            args = [found[arg] for arg in node.args]
            if node.op is Op.TABLE:  # its limits are doubles too: decimals of few digits
                args = [Fraction(repr(float(arg))) for arg in args]
            while len(args) > 2 and node.op in (Op.ADD, Op.MULTIPLY):  # noqa: PLR2004  (one by one)
                args[:2] = [Fraction(float(tree.compute(node.op, args[:2])))]
            value = tree.compute(node.op, args, node.data)
        else:
            value = values[node.name] if isinstance(node, Symbol) else node.value
        found[node] = Fraction(float(value))
    return tuple(found[root] for root in roots)
