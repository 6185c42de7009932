"""A covenant's formulas, prepared for evaluation once for all units that signed it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from functools import cached_property
from typing import NamedTuple

from attrs import frozen

from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.switches import Role, split_variable_name
from covenant_rules._engine.formula import tree
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.rationals import Pair
from covenant_rules._engine.formula.tree import Symbol
from covenant_rules._engine.scoring.combining import mean
from covenant_rules._engine.scoring.evaluation import Evaluation, Formulas
from covenant_rules._engine.scoring.participation import criteria_under
from covenant_rules._engine.scoring.periods import terms_of
from covenant_rules._engine.scoring.whole import Whole, build_whole_formula, open_symbols, total_of


class Totals(NamedTuple):
    """The numbers of a unit that its rank and its status need.

    Attributes:
        vetoes: the value of each veto line.
        evaluation: all numbers of the unit's card, if they were computed on the way.
        terms: the totals of the periods, if only these were.
    """

    total: Interval
    unrounded: Interval
    tie_breakers: tuple[Interval, ...]
    vetoes: Mapping[str, Interval]
    evaluation: Evaluation | None
    terms: Sequence[Pair | None]


@frozen(eq=False)
class Compiled:
    """The formula of a covenant; each section of it is prepared when the first card needs it."""

    covenant: Covenant
    formula: Whole
    stated: frozenset[str] = frozenset()

    @cached_property
    def symbols(self) -> tuple[Symbol, ...]:
        """Every variable of the formula, such as its measures and targets."""
        return open_symbols(self.formula)

    @cached_property
    def node_ids(self) -> Mapping[str, tuple[str, ...]]:
        """The ids of the `contents` and of the `criteria`."""
        return {
            "contents": tuple(content.id for content in self.covenant.contents),
            "criteria": tuple(criterion.id for criterion in self.covenant.criteria),
        }

    @cached_property
    def points(self) -> Formulas:
        """The formulas of all numbers on a scorecard, section after section."""
        return Formulas(root for roots in self._roots_by_section.values() for root in roots)

    @cached_property
    def sections(self) -> Mapping[str, slice]:
        """The slice of `points` that belongs to each section."""
        slices = {}
        start = 0
        for section, roots in self._roots_by_section.items():
            slices[section] = slice(start, start + len(roots))
            start += len(roots)
        return slices

    @cached_property
    def _roots_by_section(self) -> Mapping[str, Sequence[tree.Node]]:
        """The formulas of each section; `contents` and `criteria` have points, bonus and penalty of each in turn."""
        formula = self.formula
        sections = {
            "totals": [
                formula.total,
                formula.overall.points,
                *formula.ties,
                *formula.vetoes.values(),
            ],
            "terms": self._terms(),
            "bonus": [formula.overall.bonus],
            "penalty": [formula.overall.penalty],
        }
        for section, ids in self.node_ids.items():
            sections[section] = _numbers_of(formula, ids)
        return sections

    def totals(
        self,
        values: Iterable[Interval],
        evaluation: Evaluation | None = None,
        terms: Sequence[Pair | None] = (),
    ) -> Totals:
        """Return the *values* of the section `totals` by name: total, unrounded total, tie-breakers, then vetoes."""
        remaining = iter(values)
        total = next(remaining)
        unrounded = next(remaining)
        tie_breakers = tuple([next(remaining) for _ in self.formula.ties])
        vetoes = dict(zip(self.formula.vetoes, remaining, strict=True))
        return Totals(total, unrounded, tie_breakers, vetoes, evaluation, terms)

    @cached_property
    def lines(self) -> Formulas:
        """The points of the `scored_lines`."""
        return Formulas(self.formula.lines[line] for line in self.scored_lines)

    @cached_property
    def scored_lines(self) -> Sequence[str]:
        """The ids of the lines that stated points do not replace. The others may have a figure between two bands."""
        stated = criteria_under(self.covenant, self.stated)
        replaced = {line.id for criterion in stated.values() for line in criterion.lines}
        return [line for line in self.formula.lines if line not in replaced]

    @cached_property
    def without_bonus(self) -> Formulas:
        """The total, rounded and unrounded, if no bonus line gave anything."""
        formula = build_whole_formula(self.covenant, self.stated, without_bonus=True)
        return Formulas([formula.total, formula.overall.points])

    def _terms(self) -> list[tree.Node]:
        """Return the total of every period, quarter and half-year, rounded as that of the year is."""
        totals = []
        for term in terms_of(self.covenant).values():
            periods = [self.formula.periods[period] for period in term.periods]
            total = mean(
                [period.points for period in periods], [period.weight for period in periods]
            )
            totals.append(total_of(total, self.covenant))
        return totals


def _numbers_of(formula: Whole, node_ids: Iterable[str]) -> list[tree.Node]:
    """Return the formulas for points, bonus and penalty of each content or criterion in turn."""
    parts = [formula.nodes[node] for node in node_ids]
    return [number for part in parts for number in (part.points, part.bonus, part.penalty)]


@once_per_value
def compile_covenant(covenant: Covenant, stated: frozenset[str], /) -> Compiled:
    """Return *covenant* as one formula, in which the contents and criteria in *stated* take stated points."""
    return Compiled(covenant, build_whole_formula(covenant, stated), stated)


@once_per_value
def compares_units(covenant: Covenant) -> bool:
    """Say whether a unit's card under *covenant* depends on the figures of other units."""
    symbols = compile_covenant(covenant, frozenset()).symbols
    roles_and_keys = (split_variable_name(symbol.name) for symbol in symbols)
    return any(role is Role.BLOC for role, _key in roles_and_keys)  # such as `bloc:mean:late`
