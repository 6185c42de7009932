"""The ids by which a program asks for a content, a heading or a criterion."""

from __future__ import annotations

from covenant_rules._common.diagnostics import UnknownIdError, unknown_name_diagnostic
from covenant_rules._engine.compiled.covenant import Content, Covenant

UNKNOWN_NODE = "E515"


def ids_in(content: Content) -> list[str]:
    """Return the id of *content*, and then those of its headings and criteria in their order."""
    ids = [content.id]
    for new_headings, criterion in content.outline():
        ids += [heading.id for heading in new_headings]
        ids.append(criterion.id)
    return ids


def node_ids(covenant: Covenant) -> list[str]:
    """Return the ids of all contents, headings and criteria in their order."""
    return [node for content in covenant.contents for node in ids_in(content)]


def unknown_node_error(node: str, known: list[str]) -> UnknownIdError:
    """Return the error for a *node* that is not among the *known* ids."""
    return UnknownIdError(unknown_name_diagnostic(UNKNOWN_NODE, None, node=node, nodes=known))


def require_node(covenant: Covenant, node: str) -> None:
    """Refuse an id that no content, heading or criterion of *covenant* has."""
    if node not in covenant.nodes and node not in node_ids(covenant):
        raise unknown_node_error(node, node_ids(covenant))
