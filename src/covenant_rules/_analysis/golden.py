"""Golden cases: reports by which other software finds out whether it scores a covenant exactly.

A *turn* is where a value in the formula meets a limit: a band ends, a cap bites, a rounding goes up, a class is
reached. One measure at a time is moved from end to end, to find the neighbouring figures on both sides of each turn.
The *side* is 1 if the value is above the limit, -1 if below, and 0 on it. The *grain* is the distance between
neighbouring figures. A *case* has one report for each unit, and `score` gives its expected points.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from fractions import Fraction
from itertools import pairwise, product, starmap, zip_longest
from math import floor
from typing import NamedTuple

from attrs import evolve, field, frozen

from covenant_rules._common.diagnostics import NumberError
from covenant_rules._common.language import Text, word
from covenant_rules._engine.compiled.bloc import Bloc, Registration, Report
from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.quantity import ANY, Quantity, Unit
from covenant_rules._engine.formula.ranges import range_of
from covenant_rules._engine.formula.rounding import HALF
from covenant_rules._engine.formula.table import Row, Table
from covenant_rules._engine.formula.tree import ZERO, Apply, Constant, Node, Op, Symbol, evaluate
from covenant_rules._engine.scoring.evidence import reported_sources
from covenant_rules._engine.scoring.possible_points import compiled_for
from covenant_rules._engine.scoring.whole import Whole

HALVES = 10  # so many of the numbers between two results of a rounding are looked for
MAX_EVERY_TIE = 20  # units; each case holds them all, so a case for each size of a tie is quadratic
CLOSE = Fraction(1, 10**6)  # doubles that differ by less give the same answer
_ON_THE_LIMIT = 0
_SIDE_NAMES = {_ON_THE_LIMIT: "on", 1: "above", -1: "below"}
Figures = Mapping[str, Fraction]


class Turn(NamedTuple):
    """Where points begin to be counted otherwise: the formula *value* meets the formula *limit*."""

    value: Node
    limit: Node


class _Crossing(NamedTuple):
    """The *figures* of a report that lies on a *turn*, or just on one *side* of it."""

    turn: Turn
    side: int
    figures: Figures


def golden_cases(bloc: Bloc) -> Iterator[tuple[Bloc, Mapping[str, Text]]]:
    """Yield each case as a bloc with its reports, and what each unit's report is about.

    The cases at the turns come first. Then come ties, with more and more units at their best.
    """
    # A covenant that nobody has signed gets three made-up units.
    units = bloc.registrations or tuple(Registration(id_, Text.same(id_)) for id_ in "abc")
    bloc = evolve(bloc, registrations=units, reports=())
    trials = [Trial.of(bloc, registration) for registration in units]
    _share_out_turns(trials)

    # A row is a report with its description. The last two of each unit are its worst and its best.
    rows_by_unit = [list(trial.rows()) for trial in trials]
    best = [rows.pop() for rows in rows_by_unit]
    worst = [rows.pop() for rows in rows_by_unit]
    # The n-th case holds the n-th row of every unit. A unit that has run out of rows repeats its best report.
    cases = [
        [row or best_row for row, best_row in zip(rows, best, strict=True)]
        for rows in zip_longest(*rows_by_unit)
    ]
    # For ties, the first few units give their best report and the rest their worst.
    cases += [best[:size] + worst[size:] for size in _tie_sizes(len(trials))]
    for case in cases:
        reports = tuple(report for report, _ in case)
        yield evolve(bloc, reports=reports), {report.unit: about for report, about in case}


def _tie_sizes(unit_count: int) -> Sequence[int]:
    """Return how many units are at their best in each case of a tie. A large bloc gets only some sizes."""
    if unit_count <= MAX_EVERY_TIE:
        return range(1, unit_count + 1)
    return (1, 2, 3, unit_count // 2, unit_count)


def _share_out_turns(trials: Sequence[Trial]) -> None:
    """Assign each turn to one of the units that have it: the one with the fewest so far."""
    candidates: dict[Turn, list[Trial]] = {}
    for trial in trials:
        for turn in trial.turns:
            candidates.setdefault(turn, []).append(trial)
    for turn, having_turn in candidates.items():
        least_busy = min(having_turn, key=lambda trial: len(trial.assigned))
        least_busy.assigned.append(turn)


def _titled_turns(formula: Whole, class_number: Node) -> dict[Turn, Text]:
    """Return every turn of a covenant's *formula*, with the title of the innermost formula that has it."""
    # From the outside inwards, so that an inner name replaces an outer one.
    titled_formulas = [(word("golden.class"), class_number), (word("ledger.sheet"), formula.total)]
    for id_, inner in reversed(list(formula.nodes.items())):
        titled_formulas.append((Text.same(id_), inner.points))
    for id_, veto in formula.vetoes.items():
        titled_formulas.append((Text.same(id_), Apply(Op.MORE, (veto, ZERO))))
    for id_, line in formula.lines.items():
        titled_formulas.append((Text.same(id_), line))
    return {
        turn: title
        for title, root in titled_formulas
        for inner in tree.arrange([root])
        for turn in _turns_of(inner)
    }


def _class_number(bloc: Bloc, formula: Whole) -> Node:
    """Return the formula of the class by points: 0 for the first class, 1 for the next, and -1 for none."""
    if bloc.awards is None:
        return ZERO
    total = formula.total if bloc.awards.rounded else formula.overall.points
    classes = enumerate(bloc.awards.classes)
    rows = tuple(Row((rule.points,), Fraction(number)) for number, rule in classes)
    return Apply(Op.TABLE, (total,), Table(("total",), rows, Fraction(-1)))


def _ends(limits: Interval) -> tuple[Fraction, Fraction]:
    """Return the low and the high end of a range, with 0 for one that is open."""
    return limits.low or Fraction(0), limits.high or Fraction(0)


def _turns_of(formula: Node) -> Iterator[Turn]:
    """Yield the places at which one operator of a formula changes its behaviour, each as a value and its limit.

    `rate >= 90` and `min(rate, 90)` both turn where `rate` meets 90. The operator's arguments are not looked into.
    """
    match formula:
        case Symbol(quantity=Quantity(unit=Unit.YES_NO)):
            # "No" is on the limit, and "yes" above it.
            yield Turn(formula, ZERO)
        case Apply(Op.AT_LEAST | Op.MORE | Op.EQUAL | Op.MINIMUM | Op.MAXIMUM, args):
            yield from starmap(Turn, pairwise(args))
        case Apply(Op.STEPS, (value, threshold, step)):  # where the first step is complete
            yield Turn(value, tree.add(threshold, step))
        case Apply(Op.TABLE, args, Table() as table):
            for row in table.rows:
                for value, band in zip(args, row.bands, strict=True):
                    yield from (Turn(value, Constant(limit)) for limit in band.limits)
        case Apply(Op.ROUND, (value,), (int() as decimals, _)):
            # A rounding turns at every half, such as 87.45 for one decimal. A few are taken, spread over its range.
            low, high = _ends(range_of(value))
            for index in range(HALVES):
                sample = low + (high - low) * index / HALVES
                half = (floor(sample * 10**decimals) + HALF) / 10**decimals
                yield Turn(value, Constant(half))


def _figures_beside(
    turn: tree.Calculation, measure: str, low: Fraction, high: Fraction, grain: Fraction
) -> Iterator[tuple[Fraction, int]]:
    """Bisect from *low* to *high*, and yield the neighbouring figures whose sides differ, each with its side.

    *turn* computes the value and the limit. For `late >= 3` they are 2 (below), 3 (on), 3 again, and 4 (above).
    """

    def side_at(figure: Fraction) -> int:
        value, limit = turn({measure: figure})
        return (value > limit) - (value < limit)

    low_side, high_side = side_at(low), side_at(high)
    if low_side == high_side:  # both ends are on one side, so no turn is looked for between them
        return
    middle = low + (high - low) // (2 * grain) * grain  # rounded down to a reportable figure
    if middle == low:  # they are neighbours
        yield low, low_side
        yield high, high_side
    else:
        yield from _figures_beside(turn, measure, low, middle, grain)
        yield from _figures_beside(turn, measure, middle, high, grain)


@frozen(eq=False)
class Trial:
    """Makes the reports of one unit.

    Attributes:
        turns: every turn of its covenant, with the title of the innermost formula that has it.
        answers: what is asked of other software: the total, every line, and the class by points.
        known: the symbols of which the value is known.
        least: the least value of every symbol.
        sources: each figure that a line takes, with the quantity whose limits it must keep.
        assigned: the turns that this unit's reports are to show.
    """

    unit: str
    turns: Mapping[Turn, Text]
    answers: Sequence[Node]
    measures: Mapping[str, Quantity]
    known: set[str]
    least: Figures
    sources: Sequence[tuple[Quantity, tree.Calculation]]
    total: tree.Calculation
    assigned: list[Turn] = field(factory=list)

    @classmethod
    def of(cls, bloc: Bloc, registration: Registration) -> Trial:
        """Return the trial of a registered unit, which starts with every figure at its least."""
        declared = product(bloc.covenant.measures.values(), bloc.covenant.period_ids)
        measures = {
            id_at_period(measure.id, period): measure.quantity for measure, period in declared
        }
        least = {name: quantity.range.low or Fraction(0) for name, quantity in measures.items()}
        # Compiling for a complete report gives the formula, and the range of each of its symbols for this unit.
        report = Report(registration.unit, "final", least)
        compiled, symbol_ranges = compiled_for(bloc, registration, report, frozenset())
        formula = compiled.formula
        class_number = _class_number(bloc, formula)
        sources = reported_sources(compiled.covenant)
        return cls(
            unit=report.unit,
            turns=_titled_turns(formula, class_number),
            answers=(formula.total, *formula.lines.values(), class_number),
            measures={name: measures[name] for name in symbol_ranges if name in measures},
            known={name for name, span in symbol_ranges.items() if span.exact is not None},
            least=least | {name: span.low or Fraction(0) for name, span in symbol_ranges.items()},
            sources=[(source.quantity, tree.Calculation.of([source.node])) for source in sources],
            total=tree.Calculation.of([formula.total]),
        )

    def rows(self) -> Iterator[tuple[Report, Text]]:
        """Yield this unit's test reports, each with a description; the last two are its worst and its best.

        One measure after the other is moved through its range and left at its best end. Then all go back, each to its
        worst end. Wherever that passes a limit assigned to this unit, the figures on and beside it make reports.
        """
        # A turn is passed again and again, but its usual reports are made only amid the first such figures.
        passed: set[Turn] = set()
        shown: set[Turn] = set()  # those passed amid earlier figures, which need no more reports
        shown_failing: set[Turn] = set()  # `_new_rows` adds those at which doubles were caught out
        extremes = []
        figures = self.least
        names = list(self.measures)
        for sign, extreme, order in ((1, "best", names), (-1, "worst", names[::-1])):
            for measure in order:
                crossings = list(self._crossings(figures, measure))
                yield from self._new_rows(crossings, measure, shown, shown_failing)
                passed.update(crossing.turn for crossing in crossings)
                at_end = self._at_end(figures, measure, sign)
                if at_end is not None:
                    figures = at_end
                    shown |= passed
            extremes.append((self._report(figures), word(f"golden.{extreme}")))
        yield from reversed(extremes)

    def _new_rows(
        self,
        crossings: Sequence[_Crossing],
        measure: str,
        shown: set[Turn],
        shown_failing: set[Turn],
    ) -> Iterator[tuple[Report, Text]]:
        """Yield a report with its description for each of *crossings* whose turn is not *shown* yet.

        Some reports catch a program that computes with doubles, and their turns are added to *shown_failing*. A turn
        that is shown already, but has no such report yet, still gets one that lies exactly on its limit.
        The caller keeps *shown* up to date.
        """
        for turn, side, figures in crossings:
            is_new = turn not in shown
            may_be_first_failure = side == _ON_THE_LIMIT and turn not in shown_failing
            if (is_new or may_be_first_failure) and self._fails_in_doubles(figures):
                shown_failing.add(turn)
                about = self._description(turn, side, measure, figures)
                yield self._report(figures), word("golden.doubles").filled(about)
            elif is_new:
                yield self._report(figures), self._description(turn, side, measure, figures)

    def _description(self, turn: Turn, side: int, measure: str, figures: Figures) -> Text:
        """Return which formula turns, at which limit, and by which measure."""
        (limit,) = evaluate([turn.limit], figures)
        limit_text = getattr(turn.value, "quantity", ANY).text(limit)
        return word(f"golden.{_SIDE_NAMES[side]}").filled(self.turns[turn], limit_text, measure)

    def _at_end(self, figures: Figures, measure: str, sign: int) -> Figures | None:
        """Return *figures* with *measure* at the end that earns most, or least for -1; None if neither is allowed."""
        at_ends = [{**figures, measure: end} for end in _ends(self.measures[measure].range)]
        allowed: list[Figures] = [moved for moved in at_ends if self._allows(moved)]
        return max(allowed, key=lambda moved: sign * self.total(moved)[0], default=None)

    def _crossings(self, figures: Figures, measure: str) -> Iterator[_Crossing]:
        """Yield the reports on and beside each assigned turn that is passed if only *measure* changes in *figures*."""
        # Fill in all other figures, so that each turn becomes a formula of this measure alone.
        formulas = tree.arrange(formula for turn in self.assigned for formula in turn)
        other_figures = {name: figures[name] for name in self.known - {measure}}
        filled_in: dict[Node, Node] = {}  # what each node becomes with the other figures in place
        tree.put_in(formulas, other_figures, filled_in)
        low, high = _ends(self.measures[measure].range)
        grain = self.measures[measure].grain or CLOSE  # bisection needs a smallest step to end
        for turn in self.assigned:
            value_and_limit = (filled_in[turn.value], filled_in[turn.limit])
            if {symbol.name for symbol in tree.symbols(*value_and_limit)} != {measure}:
                continue  # it does not depend on this measure, or also on something unknown
            calculation = tree.Calculation.of(value_and_limit)
            neighbours = _figures_beside(calculation, measure, low, high, grain)
            for figure, side in dict.fromkeys(neighbours):
                beside = {**figures, measure: figure}
                if self._allows(beside):
                    yield _Crossing(turn, side, beside)

    def _allows(self, figures: Figures) -> bool:
        """Say whether a report may give *figures* together."""
        with suppress(NumberError):
            for quantity, calculation in self.sources:
                quantity.check(*calculation(figures))
            return True
        return False

    def _report(self, figures: Figures) -> Report:
        return Report(self.unit, "final", {name: figures[name] for name in self.measures})

    def _fails_in_doubles(self, figures: Figures) -> bool:
        """Say whether a program with doubles gives another answer."""
        pairs = zip(evaluate(self.answers, figures), in_doubles(self.answers, figures), strict=True)
        return any(abs(exact - double) > CLOSE for exact, double in pairs)


def in_doubles(roots: Sequence[Node], values: Figures) -> tuple[Fraction, ...]:
    """Return what `evaluate` would if, after every operation, only the nearest double were kept."""
    doubles: dict[Node, Fraction] = {}
    for formula in tree.arrange(roots):
        if isinstance(formula, Apply):
            args = [doubles[arg] for arg in formula.args]
            if formula.op is Op.TABLE:
                # Its limits would be doubles too. So the double of 0.1 must count as just 0.1, as it prints.
                args = [Fraction(repr(float(arg))) for arg in args]
            # A long sum or product is worked out two numbers at a time, and rounded each time.
            while len(args) > 2 and formula.op in (Op.ADD, Op.MULTIPLY):  # noqa: PLR2004
                args[:2] = [Fraction(float(tree.compute(formula.op, args[:2])))]
            value = tree.compute(formula.op, args, formula.data)
        else:
            value = values[formula.name] if isinstance(formula, Symbol) else formula.value
        doubles[formula] = Fraction(float(value))
    return tuple(doubles[root] for root in roots)
