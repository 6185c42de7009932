"""The terms of a sum, a mean or a best of lines: once one has a working, a reader needs all to arrive at the points.

A criterion has up to three sets of terms: what it earns, its bonus and its penalty. A group may be another.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from fractions import Fraction

from covenant_rules._common.language import Language, say
from covenant_rules._engine.compiled.covenant import (
    Covenant,
    Criterion,
    Effect,
    Group,
    Item,
    Line,
    groups_of,
    lines_of,
)
from covenant_rules._engine.compiled.titles import line_title
from covenant_rules._engine.scoring.evidence import UnitEvidence
from covenant_rules._engine.scoring.period_builder import item_formula
from covenant_rules._explain.account.outcomes import value_at
from covenant_rules._explain.rules.arithmetic import listed
from covenant_rules._explain.rules.figure_names import FigureNames
from covenant_rules._explain.rules.line_clauses import line_clause_of


def points_of_terms(
    criterion: Criterion,
    worked_line_ids: Collection[str],
    evidence: UnitEvidence,
    period: str | None,
) -> dict[str, Fraction]:
    """Return by id what each line and group counts, in those sets that have a working. Open points are left out."""
    points_by_id = {}
    for effect in (Effect.AWARD, Effect.BONUS, Effect.PENALTY):
        items = [item for item in criterion.items if item.effect is effect]
        for term in _terms(items, worked_line_ids):
            formula = item_formula(term, criterion, evidence.covenant.rounding, period)
            points = value_at(formula, evidence, period=None)  # the formula names its period
            if points is not None:
                points_by_id[term.id] = points
    return points_by_id


def _terms(items: Sequence[Item], worked_line_ids: Collection[str]) -> Iterator[Item]:
    if not any(line.id in worked_line_ids for line in lines_of(items)):
        return
    if len(items) > 1:
        yield from lines_of(items)
        yield from groups_of(items)
        return
    for item in items:
        if isinstance(item, Group):  # a lone group's own points stand in the criterion's sentence
            yield from _terms(item.members, worked_line_ids)


def term_heading(term: Item, criterion: Criterion, covenant: Covenant, language: Language) -> str:
    """Return "Working for “Plan issued”", "Bonus for “Models” and “Prizes” together", or "Fixed part"."""
    heading = say(f"clauses.working_{term.effect}", language)
    if isinstance(term, Group):
        names = []
        for line in lines_of(term.members):
            by_position = f"“{line_title(covenant, line.id).in_(language)}”"
            names += _names(line, criterion, covenant, language) or [by_position]
        members = listed(list(dict.fromkeys(names)), language)
        return say("clauses.working_of_group", language, heading, members)
    if names := _names(term, criterion, covenant, language):
        return say("clauses.working_of", language, heading, listed(names, language))
    return say(f"clauses.fixed_{term.effect}", language)


def _names(line: Line, criterion: Criterion, covenant: Covenant, language: Language) -> list[str]:
    """Return the title of a line if it has its own, and else the names of its figures."""
    if line.title != criterion.title:
        return [f"“{line.title.in_(language)}”"]
    rule = line_clause_of(covenant, line)
    figures = list(rule.figures) if rule.subject is None else [rule.subject]
    names = FigureNames(covenant, language, in_full=False)
    return [names.name(rule.figures[figure]) for figure in figures]
