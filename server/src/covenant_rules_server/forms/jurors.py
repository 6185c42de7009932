"""The *jurors* of a cross-scored criterion, who follow the list of units. Each has a measure for its *mark*."""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping
from datetime import date
from typing import Any

from attrs import evolve

from covenant_rules_server.forms.drafts import new_id, vietnamese
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.tables import Node, last_day


def new_mark(covenant: Mapping[str, Any], node: Node, juror: str, name: str) -> tuple[str, dict[str, Any]]:
    """Return an id for the mark that a *juror* called *name* gives in the criterion *node*, and whose mark it is."""
    mark = new_id(f"cham {node['id'].replace('.', ' ')} {juror}", covenant["measures"])
    title = f"{vietnamese(node['title'])}: {name} chấm"  # “marked by” that unit
    return mark, {"title": title, "juror": juror}


def with_new_jurors(before: Draft, edited: Draft) -> Draft:
    """Return the *edited* draft in which its new units mark wherever all the units of the draft *before* do.

    A panel of only some units stays as it is, and so does one that the edit has given a newcomer already.
    """
    old_units = {registration.unit for registration in before.rules.bloc.registrations}
    bloc = edited.rules.bloc
    newcomers = [registration for registration in bloc.registrations if registration.unit not in old_units]
    staying = old_units.intersection(registration.unit for registration in bloc.registrations)
    if not newcomers or not staying or not bloc.covenant.jurors:
        return edited
    periods = bloc.covenant.periods
    last_period_begins = (periods[-1].valid.first if periods else None) or date.min
    covenant = edited.rules.definition("covenant")
    measures = covenant.get("measures") or {}
    added: dict[tuple[str, ...], list[str]] = {}  # two lines that share their marks also share the new ones
    for node in _criteria_until(covenant["contents"], last_period_begins):
        for marks in _means_in(node):
            jurors = {measures.get(mark, {}).get("juror") for mark in marks}
            if not staying <= jurors <= old_units:
                continue
            panel = tuple(marks)
            if panel not in added:
                added[panel] = []
                for newcomer in newcomers:
                    mark, keys = new_mark(covenant, node, newcomer.unit, newcomer.title.vi)
                    measures[mark] = measures[panel[-1]] | keys  # with the same limits as the other marks
                    added[panel].append(mark)
            marks.extend(added[panel])
    if not added:  # the covenant keeps its text and comments
        return edited
    return evolve(edited, rules=edited.rules.replace(covenant=covenant))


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
