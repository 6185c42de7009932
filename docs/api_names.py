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


def keep_summary_whole(
    _app: Any, kind: str, _name: str, _value: Any, _options: Any, lines: list[str]
) -> None:
    """Give a property an empty type, since napoleon takes all before the first colon for one."""
    if kind in ("property", "attribute") and lines and lines[0]:
        lines[0] = f": {lines[0]}"


def keep_names_together(
    _app: Any, _kind: str, _name: str, _value: Any, _options: Any, lines: list[str]
) -> None:
    """Join the names of a field such as `best, worst`, since Sphinx takes all before a space for a type."""
    for index, line in enumerate(lines):
        lines[index] = re.sub(r"^:ivar [\w, ]+:", lambda field: field[0].replace(", ", "/"), line)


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
    app.connect("autodoc-process-docstring", keep_summary_whole, priority=BEFORE_NAPOLEON)
    app.connect("autodoc-process-docstring", keep_names_together, priority=AFTER_NAPOLEON)
