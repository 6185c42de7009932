"""The *jurors* of a cross-scored criterion, who follow the list of units. Each has a measure for its *mark*."""

from __future__ import annotations

from collections.abc import Collection, Container, Iterator, Mapping
from datetime import date
from typing import Any

from covenant_rules_server.forms.drafts import new_id, vietnamese
from covenant_rules_server.state.tables import Node, last_day


def new_mark(covenant: Mapping[str, Any], node: Node, juror: str, name: str) -> tuple[str, dict[str, Any]]:
    """Return an id for the mark that a *juror* called *name* gives in the criterion *node*, and whose mark it is."""
    mark = new_id(f"cham {node['id'].replace('.', ' ')} {juror}", covenant["measures"])
    title = f"{vietnamese(node['title'])}: {name} chấm"  # “marked by” that unit
    return mark, {"title": title, "juror": juror}


def with_jurors(
    covenant: dict[str, Any], units: Collection[str], newcomers: Mapping[str, str], until: date
) -> dict[str, Any]:
    """Return the covenant in which the *newcomers*, given with their names, mark wherever all other *units* do.

    A panel of only some units stays as it is, and so does a criterion that ends before the day *until*.
    """
    measures = covenant.get("measures") or {}
    added: dict[tuple[str, ...], list[str]] = {}  # two lines that share their marks also share the new ones
    for node in _criteria_until(covenant["contents"], until):
        for marks in _means_in(node):
            jurors = {measures.get(mark, {}).get("juror") for mark in marks}
            if not units or jurors != set(units):
                continue
            panel = tuple(marks)
            if panel not in added:
                added[panel] = []
                for unit, name in newcomers.items():
                    mark, keys = new_mark(covenant, node, unit, name)
                    measures[mark] = measures[panel[-1]] | keys  # with the same limits as the other marks
                    added[panel].append(mark)
            marks.extend(added[panel])
    return covenant


def without_jurors(covenant: dict[str, Any], removed: Container[str]) -> dict[str, Any]:
    """Return a covenant without the marks that the *removed* units gave, so that the mean is taken of the others."""
    measures = covenant.get("measures") or {}
    marks = [name for name, measure in measures.items() if measure.get("juror") in removed]
    for name in marks:
        del measures[name]

    def strip(value: Any, *, is_source: bool) -> Any:
        """Copy *value* without those marks in any list under a key `from`, such as `{"actual": {"mean": [...]}}`."""
        if isinstance(value, dict):
            return {key: strip(member, is_source=is_source or key == "from") for key, member in value.items()}
        if isinstance(value, list):
            return [strip(member, is_source=is_source) for member in value if not (is_source and member in marks)]
        return value

    return dict(strip(covenant, is_source=False))


def _criteria_until(nodes: list[Node], day: date) -> Iterator[Node]:
    """Yield the written criteria, without their headings, that do not end before *day*."""
    for node in nodes:
        if last_day(node) < day:
            continue
        if node.get("criteria"):
            yield from _criteria_until(node["criteria"], day)
        else:
            yield node


def _means_in(value: Any) -> Iterator[list[str]]:
    """Yield each list of measures of which a written rule takes the mean, as in `{"given": {"mean": ["a", "b"]}}`."""
    match value:
        case {"mean": list(names)} if all(isinstance(name, str) for name in names):
            yield names
        case dict():
            for member in value.values():
                yield from _means_in(member)
        case list():
            for member in value:
                yield from _means_in(member)
