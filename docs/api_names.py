"""A Sphinx extension for the pages of `api/`: the directive `names`, and mends of what autodoc misreads."""
# ruff: noqa: INP001  (Sphinx imports it from this folder)

from __future__ import annotations

import inspect
import re
from collections import ChainMap
from importlib import import_module
from typing import Any

import attrs
from docutils.nodes import Node
from sphinx.addnodes import pending_xref
from sphinx.util.docutils import SphinxDirective

BEFORE_NAPOLEON = 400
AFTER_NAPOLEON = 600
HIDDEN_COLON = "\N{FULLWIDTH COLON}"
# The private aliases of annotations, in the names that a reader knows.
PLAIN_TYPES = {
    "Items": "Sequence",
    "Some": "Sequence",
    "Id": "str",
    "Condition": "Measured | Marked | Held | Not | AllOf | AnyOf | OfUnit",
    "Part": "str | PathLike | bytes | Readable | Mapping",
    "GivenSource": "Bloc | Standings | bytes | Mapping | str | PathLike",
    "shapes.Covenant": "covenant_rules.model.Covenant",
}
GENERIC_PARAMETER = re.compile(r"(?P<name>\w+): (?:[\w.~]*Iterable\[[\w.~]*\bT\]|[\w.~]*\bT\b)")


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


def show_real_types(
    _app: Any, _kind: str, _name: str, value: Any, _options: Any, signature: str | None, result: Any
) -> tuple[str, Any] | None:
    """Give a parameter its field's type where attrs took the `T` of a converter, and spell out aliases."""
    if not signature:
        return None
    if attrs.has(value):
        declared = ChainMap(*map(inspect.get_annotations, value.__mro__))
        signature = GENERIC_PARAMETER.sub(
            lambda generic: f"{generic['name']}: {declared[generic['name']]}", signature
        )
    return re.sub(r"[\w.]+", lambda name: PLAIN_TYPES.get(name[0], name[0]), signature), result


def link_loaded_classes(_app: Any, page: Node) -> None:
    """Say which class a bare annotation means, where the model has one of the same name."""
    for link in page.findall(pending_xref):
        is_ambiguous = link.get("reftarget") in ("Covenant", "Registration")
        if is_ambiguous and link.get("py:module") != "covenant_rules.model":
            link["reftarget"] = f"covenant_rules.{link['reftarget']}"
        if link.get("reftarget") == "Measure" and link.get("py:module") == "covenant_rules.model":
            link["reftarget"] = "covenant_rules.Measure"


def setup(app: Any) -> None:
    """Register the directive and the mends."""
    app.add_directive("names", Names)
    app.connect("autodoc-process-signature", show_real_types)
    app.connect("doctree-read", link_loaded_classes)
    app.connect("autodoc-process-docstring", hide_colons, priority=BEFORE_NAPOLEON)
    app.connect("autodoc-process-docstring", mend_fields, priority=AFTER_NAPOLEON)
