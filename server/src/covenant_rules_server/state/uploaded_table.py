"""How the last uploaded table was read, which tells what the head has made of its rows since.

An edition stores that under `uploaded`: `rows` has the fields of each `TableRow`, and `open_rows` the import's
questions. An edition of 0.27.0 or before has neither, so there the earlier editions of the bloc stand in.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from typing import Any

import covenant_rules as cr
from attrs import asdict, frozen

from covenant_rules_server.models import Sheet, Year
from covenant_rules_server.state.rules import Rules, as_compared, stored_rules
from covenant_rules_server.state.table_pairs import with_id
from covenant_rules_server.state.tables import Node, outline, with_measures

NOT_OF_RULE = ("id", "title", "points", "wording", "review", "valid")


@frozen
class TableRow:
    """A criterion in a form that does not depend on its number: its *rule* holds its measures in place of their ids."""

    id: str
    title: str
    points: str
    words: str
    rule: Mapping[str, Any]

    @property
    def has_points(self) -> bool:
        """Whether it has standard points, which a bonus lacks."""
        return self.points != "0"

    def is_like(self, other: TableRow) -> bool:
        """Say whether two rows differ in their numbers at most."""
        return asdict(self) | {"id": ""} == asdict(other) | {"id": ""}


@frozen
class LastTable:
    """The *rows* of the last table by the ids of the criteria that they are now, and the *open_rows* that it had."""

    rows: Mapping[str, TableRow]
    open_rows: Sequence[Mapping[str, Any]]


def words_of(node: Mapping[str, Any]) -> str:
    """Return the wording of a criterion, to compare it without case, spacing or a final stop."""
    return " ".join(str(node.get("wording") or "").casefold().rstrip(". ").split())


def table_rows(rules: Rules) -> dict[str, TableRow]:
    """Return the rows of a covenant by their ids. A ready criterion, which states no points, has none."""
    covenant = rules.definition("covenant")  # loading gives each number one spelling
    measures = covenant.get("measures") or {}

    def spelled_out(name: str) -> str:
        if name not in measures:
            return name
        return json.dumps(as_compared(with_measures(measures[name], spelled_out)), ensure_ascii=False, sort_keys=True)

    def row_of(node: Node) -> TableRow:
        rule = {key: value for key, value in with_id(node, "").items() if key not in NOT_OF_RULE}
        title = node.get("title", "")
        return TableRow(
            id=node["id"],
            title=title.get("vi") or title["en"] if isinstance(title, dict) else title,
            points=str(Fraction(node["points"])),
            words=words_of(node),
            rule=as_compared(with_measures(rule, spelled_out)),
        )

    nodes = (node for node, _siblings in outline(covenant["contents"]))
    return {node["id"]: row_of(node) for node in nodes if "criteria" not in node and "points" in node}


def as_uploaded(table: Rules, open_rows: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """Return what an edition stores of a table that was just imported."""
    return {"rows": [asdict(row) for row in table_rows(table).values()], "open_rows": list(open_rows)}


def without_row(uploaded: Mapping[str, Any], name: str) -> Mapping[str, Any]:
    """Return what is stored of a table without the row whose number the head gives to a new criterion."""
    return uploaded and {**uploaded, "rows": [row for row in uploaded["rows"] if row["id"] != name]}


def last_table_of(year: Year, uploaded: Mapping[str, Any], present: Mapping[str, TableRow]) -> LastTable:
    """Return the table that was *uploaded* last, paired with the *present* rows. An added row has none."""
    if not uploaded:
        return _from_editions(year, present)
    rows = {row["id"]: TableRow(**row) for row in uploaded["rows"]}
    pairs = cr.pair_by_title(_descriptions(present), _descriptions(rows))
    # A row that only keeps its number has got another title from the head.
    pairs |= {name: name for name in (present.keys() - pairs) & (rows.keys() - pairs.values())}
    return LastTable({name: rows[then] for name, then in pairs.items()}, uploaded["open_rows"])


def _descriptions(rows: Mapping[str, TableRow]) -> dict[str, list[tuple[str, ...]]]:
    return {name: [(row.title,), (row.title, name)] for name, row in rows.items()}


def _from_editions(year: Year, present: Mapping[str, TableRow]) -> LastTable:
    """Return each *present* row as it first stood with its title and words, and all questions that were ever open."""
    rows: dict[str, TableRow] = {}
    open_rows = []
    for bloc_year, sheet in _editions(year):
        open_rows += sheet.open_rows
        if len(rows) == len(present):
            continue
        try:
            earlier = table_rows(stored_rules(bloc_year.cache_key, sheet.pk, 0)).values()
        except cr.CovenantError:  # it may need a plugin that is gone
            continue
        for name in present.keys() - rows:
            row = present[name]
            if alike := [other for other in earlier if (other.title, other.words) == (row.title, row.words)]:
                rows[name] = next((namesake for namesake in alike if namesake.is_like(row)), alike[0])
    return LastTable(rows, open_rows)


def _editions(year: Year) -> Iterator[tuple[Year, Sheet]]:
    """Yield the editions of a year in their order, after those of the years from which it was copied."""
    if year.previous:
        yield from _editions(year.previous)
    for sheet in Sheet.objects.filter(year=year).only("open_rows"):
        yield year, sheet
