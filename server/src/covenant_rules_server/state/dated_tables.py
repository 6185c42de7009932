"""Let an edit of the table count from a later period, so that the earlier ones keep their forms and results.

A criterion that gets other points or another rule ends, and a *copy* with the edit begins. The copy takes over the
figures of the later periods. A criterion that is removed only ends, and one that is added begins. Corrected wording
holds all year.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date, timedelta
from string import ascii_lowercase
from typing import Any

from attrs import frozen
from django.utils.translation import gettext as _

from covenant_rules_server.errors import RefusedError
from covenant_rules_server.state.keys import Key, Prefix, split_period
from covenant_rules_server.state.meanings import meanings, partners
from covenant_rules_server.state.rules import Rules, as_compared, as_list
from covenant_rules_server.state.tables import Node, exact_totals, first_day, last_day, outline, update_totals
from covenant_rules_server.state.targets import open_targets
from covenant_rules_server.wording import spoken

# These keys of a criterion, a line or a measure give no points.
WORDS = ("title", "owner", "source", "wording", "review", "documents", "valid", "merge")
ROWS_OF_CRITERION = (Prefix.POINTS, Prefix.AGREED, Prefix.NOT_APPLICABLE)
ROWS_OF_MEASURE = (Prefix.MEASURE, Prefix.INVALID)


@frozen
class DatedTable:
    """The *rules* with the dated criteria.

    Attributes:
        successors: the row that takes over the later figures of each row that ends, or None if they are given up.
    """

    rules: Rules
    successors: Mapping[str, str | None]


def is_renumbered(old: Rules, new: Rules) -> bool:
    """Say whether some criterion has another id now, so that the ids cannot tell what an edit changed."""
    pairs = partners(meanings(old), meanings(new))
    return any(key != pairs.get(key, key) for key in (f"{Prefix.POINTS}:{name}" for name in old.bloc.covenant.nodes))


def table_from(day: date, old: Rules, new: Rules) -> DatedTable:
    """Return the *new* rules with the *old* table until the eve of *day*, and their own from then on."""
    if old.texts["covenant"] == new.texts["covenant"] or is_renumbered(old, new):
        return DatedTable(new, {})
    dating = _Dating(day, old, new)
    covenant = dating.covenant
    exact = exact_totals(covenant) | (exact_totals(dating.old_covenant) - dating.new_ids)
    covenant["contents"] = list(dating.merged(dating.old_covenant["contents"], covenant["contents"]))
    if covenant == new.definition("covenant"):  # only words have changed
        return DatedTable(new, {})
    update_totals(covenant, exact)
    rules = new.replace(covenant=covenant)
    return DatedTable(rules, dating.successors_in(rules))


class _Dating:
    """Writes the dates and the copies into `covenant`, which begins as the new one."""

    def __init__(self, day: date, old: Rules, new: Rules) -> None:
        self.day = day
        self.old = old
        self.new = new
        self.old_covenant = old.definition("covenant")
        self.covenant = new.definition("covenant")
        self.old_measures = self.old_covenant.get("measures") or {}
        self.new_measures = new.definition("covenant").get("measures") or {}
        self.new_ids = {node["id"] for node, _siblings in outline(self.covenant["contents"])}
        old_nodes = (node for node, _siblings in outline(self.old_covenant["contents"]))
        self.old_criteria = {node["id"]: node for node in old_nodes if "criteria" not in node}
        self.copies: dict[str, str | None] = {}  # by the id of each criterion that ends
        self.measure_copies: dict[str, str] = {}
        covenants = (old.bloc.covenant, new.bloc.covenant)
        self.taken = {
            name for each in covenants for name in (*each.nodes, *each.measures, *(line.id for line in each.lines))
        }

    def merged(self, old_nodes: list[Node], new_nodes: list[Node]) -> Iterator[Node]:
        """Yield the nodes of one level of the dated table: the new ones, and the removed ones in their old places."""
        before = {node["id"]: node for node in old_nodes}
        after = {node["id"]: node for node in new_nodes}
        names = list(after)
        for position, name in enumerate(before):
            if name not in self.new_ids:
                names.insert(position, name)
        for name in names:
            old, new = before.get(name), after.get(name)
            node = new or before[name]
            if "criteria" not in node:
                yield from self._criteria(self.old_criteria.get(name), new)
            elif criteria := list(self.merged((old or {}).get("criteria", []), (new or {}).get("criteria", []))):
                yield node | {"criteria": criteria}

    def _criteria(self, old: Node | None, new: Node | None) -> Iterator[Node]:
        """Yield what stands for one criterion: it is added, stays as edited, ends, or ends and gets a copy."""
        if old is None:
            if new is not None:
                yield new if "valid" in new else new | {"valid": {"from": self.day}}
            return
        runs_across_the_day = first_day(old) < self.day <= last_day(old)
        if not runs_across_the_day or (
            new and self._rule(old, self.old, self.old_measures) == self._rule(new, self.new, self.new_measures)
        ):
            if new is not None:
                yield new
            return
        self._refuse_targets(old)
        self.copies[old["id"]] = None
        copy = new and self._copy(new)
        self._keep_old(old)
        yield old | {"valid": (old.get("valid") or {}) | {"to": self.day - timedelta(days=1)}}
        if copy:
            yield copy

    def _rule(self, node: Node, rules: Rules, declared: Mapping[str, Any]) -> Any:
        """Return all that decides the points of a criterion: its own keys, and those of its measures."""
        measures = {name: declared.get(name) for name in _measures_of(rules, node["id"])}
        return as_compared(_without_words([node, *measures.values()]))

    def _refuse_targets(self, node: Node) -> None:
        """Refuse a criterion whose targets or linked figures a copy would lack."""
        covenant = self.old.bloc.covenant
        criterion: Any = covenant.nodes[node["id"]]
        lines = {line.id for line in criterion.lines}
        has_targets = any(
            target.line in lines for unit in self.old.bloc.registrations[:1] for target in open_targets(covenant, unit)
        )
        linked = {split_period(key)[0] for key in self.old.definition("links").get("figures") or {}}
        loses_link = any(map(self._is_changed, linked.intersection(_measures_of(self.old, node["id"]))))
        if criterion.slot or has_targets or loses_link:
            message = _("“{}” có chỉ tiêu đăng ký hoặc số liệu lấy từ nơi khác, nên chỉ sửa được cho cả năm.")
            raise RefusedError(message.format(spoken(criterion.title)))

    def _is_changed(self, measure: str) -> bool:
        old, new = (as_compared(_without_words(each.get(measure))) for each in (self.old_measures, self.new_measures))
        return bool(old != new)

    def _copy(self, node: Node) -> Node:
        """Return an edited criterion under a new id, with new ids for its lines and its changed measures."""
        name = self.copies[node["id"]] = self._free_id(node["id"])
        for measure in _measures_of(self.new, node["id"]):
            if measure in self.old_measures and self._is_changed(measure):
                if measure not in self.measure_copies:
                    self.measure_copies[measure] = name if measure == node["id"] else self._free_id(measure)
                self.covenant["measures"][self.measure_copies[measure]] = self.new_measures[measure]
        for post, own in (self.covenant.get("posts") or {}).items():
            if node["id"] in as_list(own):
                self.covenant["posts"][post] = [*as_list(own), name]
        copy: Node = {key: self._renamed(value, key) for key, value in node.items() if key != "id"}
        return {"id": name, **copy, "valid": (node.get("valid") or {}) | {"from": self.day}}

    def _renamed(self, value: Any, key: str) -> Any:
        """Return a *value* of a copy with the new ids. Once under the *key* `from`, any text may name a measure."""
        if isinstance(value, dict):
            return {name: self._renamed(inner, key if key == "from" else name) for name, inner in value.items()}
        if isinstance(value, list):
            return [self._renamed(inner, key) for inner in value]
        if key == "id":  # of a line
            return self._free_id(value)
        return self.measure_copies.get(value, value) if key == "from" else value

    def _keep_old(self, node: Node) -> None:
        """Give a criterion that ends its measures and its posts back, as they were before the edit."""
        for measure in _measures_of(self.old, node["id"]):
            if measure in self.old_measures and self._is_changed(measure):
                self.covenant.setdefault("measures", {})[measure] = self.old_measures[measure]
        posts = self.covenant.get("posts") or {}
        for post, own in (self.old_covenant.get("posts") or {}).items():
            if node["id"] in as_list(own) and post in posts and node["id"] not in as_list(posts[post]):
                posts[post] = [*as_list(posts[post]), node["id"]]

    def _free_id(self, name: str) -> str:
        """Return an id that is not taken, and take it: `2b` for `2`, and then `2c` for `2b`."""
        stem = name[:-1] if name[-1] in ascii_lowercase and name[:-1] in self.taken else name
        free = next(stem + letter for letter in ascii_lowercase[1:] if stem + letter not in self.taken)
        self.taken.add(free)
        return free

    def successors_in(self, rules: Rules) -> dict[str, str | None]:
        """Return the row of the dated *rules* that takes over from each row that ends, by keys without a period."""
        # A figure is taken over only if it still means the same: points must not become a count of cases.
        same = partners(meanings(self.old), meanings(self.new))
        still_read = {
            measure
            for criterion in rules.bloc.covenant.criteria
            if not criterion.valid.last or criterion.valid.last >= self.day
            for measure in _measures_of(rules, criterion.id)
        }
        successors: dict[str, str | None] = {}
        for name, copy in self.copies.items():
            successors |= _rows(ROWS_OF_CRITERION, name, copy)
            for measure in set(_measures_of(self.old, name)) - still_read:
                # A measure that its criterion implies has the id of that criterion.
                new_measure = self.measure_copies.get(measure, copy if measure == name else None)
                is_kept = same.get(measure) == measure and new_measure in still_read
                successors |= _rows(ROWS_OF_MEASURE, measure, new_measure if is_kept else None)
            old_lines, new_lines = _lines_of(self.old, name), _lines_of(rules, copy) if copy else []
            for position, line in enumerate(old_lines):
                waiver = f"{Prefix.WAIVER}:{line.id}"
                is_kept = same.get(waiver) == waiver and len(old_lines) == len(new_lines)
                successors |= _rows((Prefix.WAIVER,), line.id, new_lines[position].id if is_kept else None)
        return successors


def _rows(prefixes: tuple[Prefix, ...], old: str, new: str | None) -> dict[str, str | None]:
    return {str(Key(prefix, old)): new and str(Key(prefix, new)) for prefix in prefixes}


def _lines_of(rules: Rules, name: str) -> list[Any]:
    criterion: Any = rules.bloc.covenant.nodes[name]
    return list(criterion.lines)


def _measures_of(rules: Rules, name: str) -> list[str]:
    return list(dict.fromkeys(measure for line in _lines_of(rules, name) for measure in line.measures))


def _without_words(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _without_words(inner) for key, inner in value.items() if key not in WORDS}
    return [_without_words(inner) for inner in value] if isinstance(value, list) else value
