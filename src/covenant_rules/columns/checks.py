"""What several cells of a row say together: computed evidence within its range, stated points possible."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction
from typing import TYPE_CHECKING

from attrs import evolve, frozen

from covenant_rules.columns.evidence import AT
from covenant_rules.columns.plan import Plan
from covenant_rules.columns.results import comparable, exact_column
from covenant_rules.files.tabular.cells import STATED
from covenant_rules.formula import tree
from covenant_rules.formula.ends import MOST
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.ranges import range_of
from covenant_rules.formula.tree import Op, Symbol, substitute, symbols
from covenant_rules.sheet.bloc import FACTS
from covenant_rules.sheet.switches import at_period, role_of
from covenant_rules.text.diagnostics import diagnostic

if TYPE_CHECKING:
    from covenant_rules.columns.cells import Wrong
    from covenant_rules.columns.evidence import Evidence
    from covenant_rules.sheet.covenant import Covenant, Line, Source


@frozen(eq=False)
class Check:
    """A computed source of a line in one period: its value over measures must lie within its limits."""

    line: Line
    source: Source
    measures: tuple[str, ...]
    plan: Plan

    def broken(self, evidence: Evidence) -> Iterator[Wrong]:
        """Yield the rows in which the value lies elsewhere, under the first of its measures."""
        known = evidence.known(self.plan.symbols())
        known = evolve(known, table=known.table.drop_nulls())
        outside = self.plan.run(known, {"outside": 0})["outside"] > 0
        known = evolve(known, table=known.table.filter(outside))
        if outside.any():
            values = self.plan.run(known, {"value": None})["value"]
            for row, value in zip(known.table[AT], values, strict=True):
                allowed = self.source.quantity.range_text
                why = diagnostic("E521", line=self.line.id, value=value, range=allowed)
                yield row, self.measures[0], why


def checks(covenant: Covenant) -> Iterator[Check]:
    """Yield every computed source of *covenant* whose limits are not proved anyway."""
    for line in covenant.lines:
        for source in line.sources.values():
            node, needed = source.node, symbols(source.node)
            computed = not isinstance(node, Symbol) and all(
                role_of(symbol.name)[0] is None and symbol.name not in FACTS for symbol in needed
            )
            if not computed or range_of(node).within(source.quantity.range):
                continue
            for period in covenant.period_ids:
                own = {s.name: evolve(s, name=at_period(s.name, period)) for s in needed}
                value, limits = substitute(node, own), source.quantity.range
                outside = (
                    [tree.apply(Op.MORE, tree.constant(limits.low), value)]
                    if limits.low is not None
                    else []
                )
                if limits.high is not None:
                    outside.append(tree.apply(Op.MORE, value, tree.constant(limits.high)))
                made = Plan({"value": value, "outside": tree.any_of(*outside)})
                yield Check(line, source, tuple(symbol.name for symbol in own.values()), made)


def impossible(made: Plan, evidence: Evidence, stated: frozenset[str]) -> Iterator[Wrong]:
    """Yield the stated points that the sheet and the evidence beside them cannot give.

    *made* is the plan of the sheet without stated points.
    """
    names = {node: f"{STATED}:{node}" for node in stated}
    known = evidence.known(made.symbols(names.values()))
    found = made.run(known, dict.fromkeys(names.values()))
    for node, name in names.items():
        tops = evidence.table[name].to_numpy()
        given = exact_column(tops, evidence.scales[name], None)
        ends = found[name], found[name + MOST]
        value, low, high = comparable([given, *ends])
        outside = (value < low).fill_null(value=False) | (value > high).fill_null(value=False)
        for row in outside.arg_true():
            limits = (None if end[row] is None else Fraction(end[row]) for end in ends)
            why = diagnostic("E522", node=node, value=given[row], range=Interval(*limits))
            yield evidence.table[AT][row], name, why
