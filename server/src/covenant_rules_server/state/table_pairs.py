"""Which criterion or measure of the table in force is which of an edited table.

Offices renumber their rows, so titles decide. A *version* is one of the criteria that stand for a row during the year.
An uploaded table has no dates, so all versions of a row are paired with its one new criterion.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date, timedelta
from typing import Any

import covenant_rules as cr

from covenant_rules_server.state.rules import Rules, as_list
from covenant_rules_server.state.tables import Node, first_day, last_day, outline, with_measures


class Table:
    """The written table of some *rules*, with its nodes and measures by id. `covenant` is a copy to change."""

    def __init__(self, rules: Rules) -> None:
        self.rules = rules
        self.covenant = rules.definition("covenant")
        self.nodes = {node["id"]: node for node, _siblings in outline(self.covenant["contents"])}
        self.criteria = {name: node for name, node in self.nodes.items() if "criteria" not in node}
        self.headings = {name: node for name, node in self.nodes.items() if "criteria" in node}  # and contents
        self.parents = {inner["id"]: name for name, node in self.headings.items() for inner in node["criteria"]}
        self.measures: dict[str, Any] = dict(self.covenant.get("measures") or {})

    def title(self, name: str) -> str:
        """Return the title of a node, or nothing for the covenant, which stands above the contents."""
        if not name:
            return ""
        written = self.nodes[name]  # a ready criterion may have its title from its sector
        return _title_of(written) if "title" in written else self.rules.bloc.covenant.nodes[name].title.vi

    def lines(self, criterion: str) -> list[Any]:
        """Return the loaded lines of a criterion."""
        loaded: Any = self.rules.bloc.covenant.nodes[criterion]
        return list(loaded.lines)

    def asked(self, criterion: str) -> list[str]:
        """Return the ids of the measures that a form asks for under a criterion."""
        return list(dict.fromkeys(measure for line in self.lines(criterion) for measure in line.measures))

    def read(self, criterion: str) -> list[str]:
        """Return the ids of the declared measures that a criterion reads, and of those that these are made of."""
        names: list[str] = []

        def note(name: str) -> str:
            if name in self.measures and name not in names:
                names.append(name)
                with_measures(self.measures[name], note)
            return name

        with_measures(self.written_out(criterion), note)
        return names

    def posts(self, name: str) -> set[str]:
        """Return the posts that list a node as their own."""
        return {post for post, own in (self.covenant.get("posts") or {}).items() if name in as_list(own)}

    def written_out(self, criterion: str) -> Node:
        """Return a criterion that has the rule of its original in place of `like`, so that it can outlast that."""
        node = self.criteria[criterion]
        if "like" not in node:
            return node
        own_measures = node.get("from") or {}
        original = with_measures(self.written_out(node["like"]), lambda name: own_measures.get(name, name))
        not_copied = {"wording", "documents", "review", "valid"}
        if "rule" in node or "lines" in node:
            not_copied |= {"use", "indicator"}
        copied = {key: value for key, value in with_id(original, criterion).items() if key not in not_copied}
        return copied | {key: value for key, value in node.items() if key not in ("like", "from")}


def with_id(node: Node, name: str, line_ids: Mapping[str, str] | None = None) -> Node:
    """Return a criterion under another id, whose lines have the new *line_ids* in place of their written ones.

    A line that depends on another follows it: `only_if: 2/1` becomes `only_if: 2a/1`.
    """
    prefix = f"{node['id']}/"

    def renamed(value: Any, key: str = "") -> Any:
        if isinstance(value, dict):
            return {inner_key: renamed(inner, inner_key) for inner_key, inner in value.items()}
        if isinstance(value, list):
            return [renamed(inner) for inner in value]
        if key == "only_if" and value.startswith(prefix):
            return f"{name}/{value.removeprefix(prefix)}"
        return (line_ids or {}).get(value, value) if key in ("id", "only_if") else value

    return {key: renamed(value) for key, value in node.items()} | {"id": name}


def pair_nodes(old: Table, new: Table, day: date) -> dict[str, str]:
    """Return the new id of each old content, heading and criterion that the table from *day* on still has.

    A row that only keeps its place is taken to be reworded, and the head is asked about its figures.
    """
    pairs = pair_by_title(old, old.headings, new, new.headings)
    pairs |= {name: name for name in (old.headings.keys() - pairs) & (new.headings.keys() - pairs.values())}

    # Versions share their title, so each is looked for in the tables of one of its own days.
    eve = day - timedelta(days=1)
    own_days = {name: max(first_day(node), min(last_day(node), eve)) for name, node in old.criteria.items()}
    for own_day in set(own_days.values()):
        old_ids, new_ids = _in_force(old, own_day), _in_force(new, own_day)
        on_that_day = pair_by_title(old, old_ids, new, new_ids)
        for name in (set(old_ids) - on_that_day.keys()) & (set(new_ids) - set(on_that_day.values())):
            # The number of a row that has ended may since have gone to another row.
            if last_day(old.criteria[name]) >= min(day, last_day(new.criteria[name])):
                on_that_day[name] = name
        pairs |= {name: on_that_day[name] for name in on_that_day if own_days[name] == own_day}
    return pairs


def _in_force(table: Table, day: date) -> list[str]:
    return [name for name, node in table.criteria.items() if first_day(node) <= day <= last_day(node)]


def pair_by_title(old: Table, old_ids: Iterable[str], new: Table, new_ids: Iterable[str]) -> dict[str, str]:
    """Pair nodes by their titles. Namesakes are told apart by the title above them, and then by their ids."""

    def descriptions(table: Table, name: str) -> list[tuple[str, ...]]:
        title, above = table.title(name), table.title(table.parents.get(name, ""))
        return [(title,), (title, above), (title, above, name)]

    return cr.pair_by_title(
        {name: descriptions(old, name) for name in old_ids}, {name: descriptions(new, name) for name in new_ids}
    )


def pair_measures(old: Table, new: Table, criteria: Mapping[str, str]) -> dict[str, str]:
    """Return the new id of each declared measure that the new table still has; *criteria* are the paired ones."""
    pairs: dict[str, str] = {}
    for before, after in criteria.items():
        old_ids, new_ids = old.read(before), new.read(after)
        own = cr.pair_by_title(_measure_titles(old, old_ids), _measure_titles(new, new_ids))
        for old_id, new_id in zip(old_ids, new_ids, strict=False):
            keeps_its_place = old_id == new_id or (old_id, new_id) == (before, after)
            if keeps_its_place and old_id not in own and new_id not in own.values():  # it is reworded
                own[old_id] = new_id
        pairs = own | pairs
    for name in (old.measures.keys() - pairs) & (new.measures.keys() - pairs.values()):
        # An imported table numbers the measures of row 2 as `2` and `2-2`, whatever they count.
        is_row_number = name in old.nodes or name.rpartition("-")[0] in old.nodes
        if not is_row_number and old.measures[name] == new.measures[name]:
            pairs[name] = name
    return pairs


def _measure_titles(table: Table, names: Iterable[str]) -> dict[str, list[tuple[str, ...]]]:
    """Describe measures by their titles, and to tell namesakes apart, also by their turn."""
    descriptions = {}
    titles: list[str] = []
    for name in names:
        titles.append(_title_of(table.measures[name]))
        descriptions[name] = [(titles[-1],), (titles[-1], str(titles.count(titles[-1])))]
    return descriptions


def _title_of(written: Mapping[str, Any]) -> str:
    title = written["title"]
    return str(title.get("vi") or title["en"] if isinstance(title, dict) else title)
