"""Next year's table, where criteria had dates: it is that of the last period."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from fractions import Fraction
from typing import Any

from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.dated_criteria import (
    changes_its_table,
    parts_out_of_force,
    table_of,
)
from covenant_rules._engine.compiled.posts import parts_of_post, subtotals
from covenant_rules._engine.formula.quantity import unambiguous_text
from covenant_rules._load.next_values import Values

# These hold prose or numbers, or define an id and do not refer to one.
_KEYS_WITHOUT_REFERENCES = ("id", "title", "points", "wording", "documents", "source", "graded")


def with_last_table(parts: Mapping[str, Any], covenant: Covenant) -> Values:
    """Return the written covenant among the *parts* of a year, with the criteria and points of its last period.

    A criterion that has ended stays, with its dates, if something else names it, such as a copy or a condition.
    It then counts in no period, and loading says so.
    """
    written: Values = parts["covenant"]
    if not changes_its_table(covenant):
        return written
    last_period = covenant.period_ids[-1]
    table = table_of(covenant, last_period)
    points = {content.id: content.points for content in table.contents}
    criteria = list(table.criteria)
    for own in [parts_of_post(criteria, post, table.posts) for post in table.posts] or [criteria]:
        for heading, subtotal in subtotals(own).items():
            points[heading] = max(subtotal, points.get(heading, subtotal))
    ended = parts_out_of_force(covenant, last_period)
    unnamed = ended - set(_references_in(parts, ended))

    def in_last_table(nodes: list[Values]) -> Iterator[Values]:
        for node in nodes:
            if "criteria" in node:  # a content or a heading
                if inside := list(in_last_table(node["criteria"])):
                    own_points = unambiguous_text(points.get(node["id"], Fraction(0)))
                    yield node | {"points": own_points, "criteria": inside}
            elif node["id"] not in unnamed:
                # Beside an ended criterion that stays, the dates tell which others took its place.
                yield {key: node[key] for key in node if key != "valid" or ended != unnamed}

    return written | {"contents": list(in_last_table(written["contents"]))}


def _references_in(value: Any, ended: frozenset[str]) -> Iterator[str]:
    """Yield the keys and texts in *value* that may name a criterion; an *ended* one's own figures do not count."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, list):
        for inner in value:
            yield from _references_in(inner, ended)
    elif isinstance(value, dict):
        for key, inner in value.items():
            is_own_figure = key in ("from", "lines") and value.get("id") in ended
            is_plain = key in _KEYS_WITHOUT_REFERENCES and not isinstance(inner, dict)
            if key != "measures" and not is_own_figure and not is_plain:
                yield key
                yield from _references_in(inner, ended)
