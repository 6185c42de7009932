"""A Sphinx extension for the pages of `api/`: the directive `names`, and mends of what autodoc misreads."""
# ruff: noqa: INP001  (Sphinx imports it from this folder)

from __future__ import annotations

import inspect
import re
from importlib import import_module
from typing import Any

from docutils.nodes import Node
from sphinx.addnodes import pending_xref
from sphinx.util.docutils import SphinxDirective

BEFORE_NAPOLEON = 400
AFTER_NAPOLEON = 600
HIDDEN_COLON = "\N{FULLWIDTH COLON}"


class Names(SphinxDirective):
    """The documentation of some names of one module, in the order in which they are listed."""

    required_arguments = 1
    has_content = True

    def run(self) -> list[Node]:
        """Hand each name to autodoc."""
        module = import_module(self.arguments[0])
        lines = ["```{eval-rst}", f".. currentmodule:: {module.__name__}"]
        for name in " ".join(self.content).split():
            if inspect.isclass(getattr(module, name)):
                lines += ["", f".. autoclass:: {name}", "   :members:"]
                if hasattr(
                    getattr(module, name), "__members__"
                ):  # The values of an enum have no docstring.
                    lines.append("   :undoc-members:")
            else:
                lines += ["", f".. autofunction:: {name}"]
        return self.parse_text_to_nodes("\n".join([*lines, "```"]))


def hide_colons(
    _app: Any, kind: str, _name: str, _value: Any, _options: Any, lines: list[str]
) -> None:
    """Hide the colons of a property's summary, since napoleon takes all before the first for a type."""
    if kind in ("property", "attribute") and lines:
        lines[0] = lines[0].replace(":", HIDDEN_COLON)


def mend_fields(
    _app: Any, _kind: str, _name: str, _value: Any, _options: Any, lines: list[str]
) -> None:
    """Show the colons again, and join names such as `best, worst`, of which Sphinx takes the first for a type."""
    for index, line in enumerate(lines):
        joined = re.sub(r"^:ivar [\w, ]+:", lambda field: field[0].replace(", ", "/"), line)
        lines[index] = joined.replace(HIDDEN_COLON, ":")


def link_loaded_classes(_app: Any, page: Node) -> None:
    """Say which class a bare annotation means, where the model has one of the same name."""
    for link in page.findall(pending_xref):
        is_ambiguous = link.get("reftarget") in ("Covenant", "Registration")
        if is_ambiguous and link.get("py:module") != "covenant_rules.model":
            link["reftarget"] = f"covenant_rules.{link['reftarget']}"


def setup(app: Any) -> None:
    """Register the directive and the mends."""
    app.add_directive("names", Names)
    app.connect("doctree-read", link_loaded_classes)
    app.connect("autodoc-process-docstring", hide_colons, priority=BEFORE_NAPOLEON)
    app.connect("autodoc-process-docstring", mend_fields, priority=AFTER_NAPOLEON)
