"""The sections of `facts` in the rules of awards, each as a table of rows."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

import covenant_rules as cr
from attrs import frozen
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.state.rules import Rules

Row = dict[str, Any]


@frozen
class FactTable:
    """A section. Its first *depth* columns are keys of nested mappings; with none it is a list of rows.

    Under the keys stands the last column: one value or, if *listed*, a list of them.
    """

    title: object
    columns: tuple[str, ...]
    depth: int = 0
    listed: bool = False

    def rows(self, section: Any) -> list[Row]:
        """Return the rows of a section as the texts have it."""
        if not self.depth:
            return list(section or [])
        paths: list[tuple[Any, ...]] = [(section,)]
        for _level in range(self.depth):
            paths = [(*path[:-1], *entry) for path in paths for entry in (path[-1] or {}).items()]
        if self.listed:
            paths = [(*path[:-1], value) for path in paths for value in _as_list(path[-1])]
        return [dict(zip(self.columns, path, strict=True)) for path in paths]

    def section(self, rows: list[Row], before: Any) -> Any:
        """Return *rows* as the texts have them. A group that loses its last member stays, as rules name it."""
        if not self.depth:
            return rows
        section: dict[str, Any] = {}
        if self.listed or self.depth > 1:
            section = {name: [] if self.listed else {} for name in before or {}}
        for row in rows:
            *outer, key, value = (row[column] for column in self.columns)
            branch = section.setdefault(outer[0], {}) if outer else section
            branch[key] = [*branch.get(key, []), value] if self.listed else value
        return section


TABLES = {
    "violations": FactTable(_("Vi phạm"), ("unit", "kind", "note", "source")),
    "registered": FactTable(_("Đăng ký danh hiệu"), ("award", "unit"), 1, listed=True),
    "withdrawn": FactTable(_("Xin rút"), ("unit", "because", "from", "source")),
    "disqualified": FactTable(_("Không được xét"), ("unit", "because", "from", "source")),
    "reports": FactTable(_("Ngày nhận báo cáo"), ("report", "unit", "day"), 2),
    "earlier": FactTable(_("Khen thưởng các năm trước"), ("unit", "award", "year", "source")),
    "groups": FactTable(_("Nhóm"), ("group", "unit"), 1, listed=True),
    "staff": FactTable(_("Số người"), ("unit", "count"), 1),
    "people": FactTable(_("Cá nhân được xét"), ("person", "title", "unit", "leader")),
    "proposed": FactTable(_("Đề nghị khen thưởng cá nhân"), ("award", "unit"), 1, listed=True),
    "exceptions": FactTable(_("Quyết định nâng tỷ lệ"), ("quota", "at_most", "percent", "authority", "because")),
}


def candidates(rules: Rules) -> dict[str, cr.Text]:
    """Return the units and people of whom facts can be stated."""
    people = rules.bloc.awards.year.people if rules.bloc.awards else ()
    return rules.titles | {person.person: person.title for person in people}


def rename_units(facts: Mapping[str, Any], rename: Callable[[str], str | None]) -> dict[str, Any]:
    """Return facts with the new ids of units, and without those for which *rename* has none."""
    renamed = dict(facts)
    for name, table in TABLES.items():
        if name in facts and "unit" in table.columns:
            rows = [{**row, "unit": rename(row["unit"])} for row in table.rows(facts[name]) if rename(row["unit"])]
            renamed[name] = table.section(rows, facts[name])
    if "ballots" in facts:
        renamed["ballots"] = {ballot: dict(count) for ballot, count in facts["ballots"].items()}
        for count in renamed["ballots"].values():
            if count.get("votes"):
                count["votes"] = {rename(unit): votes for unit, votes in count["votes"].items() if rename(unit)}
            if count.get("stated"):
                count["stated"] = [rename(unit) for unit in _as_list(count["stated"]) if rename(unit)]
    return renamed


def _as_list(value: Any) -> list[Any]:
    return [value] if isinstance(value, str) else list(value or [])
