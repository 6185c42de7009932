"""The definition of a loaded bloc-year as plain values, to change and load again."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from covenant_rules._common.arguments import require_type
from covenant_rules._common.language import Text
from covenant_rules._compiler.documents.yaml_parser import MAX_UNIT_VALUES, parse_yaml
from covenant_rules._compiler.policy.names import plain_with_ids
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.model.values import python_values
lazy from covenant_rules._load.next_table import with_last_table

PARTS = ("covenant", "registrations", "awards")


def definition(bloc: Bloc, *, last_table: bool = False) -> dict[str, Any]:
    """Return `covenant`, `registrations` and `awards` as new dicts that `load` takes; None for a part it lacks.

    Numbers and dates are text, as they were written; facts have ids in place of names.
    A year that draws on others has `links` too.
    If the table changes during the year, *last_table* gives that of the last period alone, without its dates.
    The dates stay only if an ended criterion must stay too, because another is `like` it or a rule names it alone.

    >>> import covenant_rules as cr
    >>> parts = cr.definition(cr.load("specs/kien-giang/khoi-1/2017"))
    >>> parts["covenant"]["edition"] = "2018"
    >>> cr.load(parts["covenant"], registrations=parts["registrations"]).covenant.edition
    '2018'
    """
    require_type(bloc, Bloc, "bloc")
    parts: dict[str, Any] = dict.fromkeys(PARTS)
    for part in (*PARTS, "links"):
        if text := bloc.texts.get(f"{part}.yaml"):
            parts[part] = python_values(
                parse_yaml(text.removeprefix("\ufeff"), part, limit=MAX_UNIT_VALUES).value
            )
    if parts["awards"] is not None:
        parts["awards"] = plain_with_ids(parts["awards"], bloc)
    if parts["covenant"] is not None:
        titles = {criterion.id: criterion.title for criterion in bloc.covenant.criteria}
        _add_titles(parts["covenant"]["contents"], titles)
    return with_last_table(parts, bloc.covenant) if last_table else parts


def _add_titles(nodes: list[dict[str, Any]], titles: Mapping[str, Text]) -> None:
    """Write the missing *titles* into *nodes* and the criteria inside them.

    A file may leave out the title of a ready criterion, but programs rely on finding one.
    """
    for node in nodes:
        if "title" not in node and node["id"] in titles:
            title = titles[node["id"]]
            node["title"] = {"vi": title.vi, "en": title.en}
        _add_titles(node.get("criteria") or [], titles)
