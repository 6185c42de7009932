"""The lines that one unit signed, made of shared lines and its own title and numbers."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from fractions import Fraction

from attrs import evolve

from covenant_rules.compiled.covenant import Group, Item, Line
from covenant_rules.formula.tree import Constant, Node, Symbol, substitute
from covenant_rules.text.language import Text

# It stands in shared lines for the title that each unit gave. No file can hold this character.
OWN_TITLE = Text.same("\0")


def own_items(
    shared: Iterable[Item], arguments: Mapping[tuple[str, str], Fraction], title: Text | None
) -> tuple[Item, ...]:
    """Return the *shared* lines and groups as if they had been compiled with *arguments* and *title*."""
    items = []
    for item in shared:
        own: Item
        if isinstance(item, Group):
            own = evolve(item, members=own_items(item.members, arguments, title))
        else:
            own = _own_line(item, arguments)
        if title is not None and own.title == OWN_TITLE:
            own = evolve(own, title=title)
        items.append(own)
    return tuple(items)


def _own_line(line: Line, arguments: Mapping[tuple[str, str], Fraction]) -> Line:
    bound = dict(line.bound)
    settings = {}
    constants: dict[str, Node] = {}
    for name, node in line.bound.items():
        if isinstance(node, Symbol) and (line.id, name) in arguments:
            settings[name] = arguments[line.id, name]
            constants[node.name] = Constant(settings[name], node.quantity)
            bound[name] = constants[node.name]
        elif name in line.settings:
            settings[name] = line.settings[name]
    return evolve(
        line,
        formula=substitute(line.formula, constants),
        settings=settings,
        bound=bound,
        made_of=(line.rule, line.sources, settings, bound, line.points),
    )
