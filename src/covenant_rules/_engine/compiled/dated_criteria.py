"""Criteria with dates, by which an office changes its table during the year.

A period's *table* is the covenant with only the criteria whose `valid` meets that period. It is scored as if the others
had never been written, so a change from March on leaves January as it was. A content states the points that it has in
its fullest table, as it does for the fullest post. Loading works out those of each table, in
`_compiler/covenant/tables.py`.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date
from fractions import Fraction
from typing import Protocol

from attrs import evolve

from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.covenant import Content, Covenant, Criterion, averaging_of
from covenant_rules._engine.compiled.posts import share_in_total, sum_of_criteria, surplus_of
from covenant_rules._engine.model.terms import ALWAYS, Combine, Dates


class _Dated(Protocol):
    @property
    def valid(self) -> Dates: ...


def has_dates(criteria: Iterable[_Dated]) -> bool:
    """Say whether any of the written or compiled *criteria* is in force only on some days."""
    return any(criterion.valid != ALWAYS for criterion in criteria)


def in_force_together[Dated: _Dated](criteria: Sequence[Dated]) -> list[list[Dated]]:
    """Return the *criteria* that are in force at first, and those on each day on which one of them begins."""
    days = sorted({date.min, *(criterion.valid.first or date.min for criterion in criteria)})
    return [[each for each in criteria if each.valid.meets(Dates(day, day))] for day in days]


@once_per_value
def changes_its_table(covenant: Covenant) -> bool:
    """Say whether *covenant* has periods, and a criterion with dates."""
    return bool(covenant.periods) and has_dates(covenant.criteria)


def table_of(covenant: Covenant, period: str | None) -> Covenant:
    """Return the covenant as it stands in *period*. If any criterion has dates, that is one without periods."""
    return _table_of(covenant, period) if period and changes_its_table(covenant) else covenant


@once_per_value
def _table_of(covenant: Covenant, period: str | None) -> Covenant:
    days = next(each.valid for each in covenant.periods if each.id == period)
    # The loaded table gives only the standards, since a unit's slots and a scenario change the criteria later.
    loaded = covenant._tables.get(period, covenant)  # noqa: SLF001  (Covenant is public, this is not)
    loaded_contents = {content.id: content for content in loaded.contents}
    contents = []
    for content in covenant.contents:
        standards = loaded_contents.get(content.id, content)
        criteria = tuple(each for each in content.criteria if each.valid.meets(days))
        own = evolve(content, share=share_in_total(standards))
        if has_dates(content.criteria):
            own = evolve(
                own,
                criteria=criteria,
                points=standards.points,
                surplus=surplus_of(standards),
                averaging=averaging_of(standards),
            )
        if criteria:
            contents.append(own)
    return evolve(covenant, contents=tuple(contents), periods=(), averaging=averaging_of(loaded))


@once_per_value
def parts_out_of_force(covenant: Covenant, period: str | None) -> frozenset[str]:
    """Return the ids of the contents and criteria that the table of *period* lacks."""
    return frozenset(covenant.nodes.keys() - table_of(covenant, period).nodes.keys())


def periods_in_force(criterion: Criterion, covenant: Covenant) -> tuple[str | None, ...]:
    """Return the ids of the periods whose tables have *criterion*; a single None where the year is scored as one."""
    if criterion.valid == ALWAYS:
        return covenant.period_ids
    return tuple(period.id for period in covenant.periods if period.valid.meets(criterion.valid))


def dated_parts(covenant: Covenant) -> frozenset[str]:
    """Return the ids of the criteria that have dates, and of the contents that have only such."""
    criteria = {criterion.id for criterion in covenant.criteria if criterion.valid != ALWAYS}
    contents = {
        content.id
        for content in covenant.contents
        if criteria.issuperset(criterion.id for criterion in content.criteria)
    }
    return frozenset(criteria | contents)


def parts_never_in_force(covenant: Covenant, periods: Iterable[str | None]) -> frozenset[str]:
    """Return the ids of the contents and criteria that the tables of all *periods* lack."""
    by_period = [parts_out_of_force(covenant, period) for period in periods]
    return frozenset.intersection(*by_period) if by_period else frozenset()


def scored_tables(covenant: Covenant) -> list[Covenant]:
    """Return the table of each period in the part of the year that is scored; without periods, the covenant itself."""
    tables = [table_of(covenant, period.id) for period in covenant.periods if period.weight]
    return tables or [covenant]


def with_points_of_scored_tables(covenant: Covenant) -> Covenant:
    """Return the covenant of a term, in which each content states the most points that it has during that term."""
    if not changes_its_table(covenant):
        return covenant
    contents = []
    for content in covenant.contents:
        points = [version.points for version in _versions_of(content, covenant)]
        contents.append(evolve(content, points=max(points, default=content.points)))
    return with_surplus_of_tables(evolve(covenant, contents=tuple(contents)))


def with_surplus_of_tables(covenant: Covenant) -> Covenant:
    """Return *covenant* with each content's surplus and share in the total, so that its parts add up as one table's.

    With 70 points until February and 70 from March, a content of 70 has a surplus of 70; see `posts.py`.
    """
    first_table = scored_tables(covenant)[0]
    in_total = {each.id: each.points * share_in_total(each) for each in first_table.contents}
    contents = []
    for content in covenant.contents:
        versions = _versions_of(content, covenant)
        of_all_tables = sum((criterion.points for criterion in content.criteria), Fraction(0))
        surplus = of_all_tables - max(map(sum_of_criteria, versions), default=content.points)
        if content.combine is not Combine.SUM:
            surplus = max(map(surplus_of, versions), default=Fraction(0))
        share = Fraction(content.id in in_total)
        if content.points:
            share = in_total.get(content.id, Fraction(0)) / content.points
        contents.append(evolve(content, surplus=surplus, share=share))
    return evolve(covenant, contents=tuple(contents))


def _versions_of(content: Content, covenant: Covenant) -> list[Content]:
    """Return *content* as it stands in each scored table that has it."""
    tables = scored_tables(covenant)
    return [each for table in tables for each in table.contents if each.id == content.id]
