"""The lines of one unit's slot, made from the lines that all units with its indicator share."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from fractions import Fraction

from attrs import evolve

from covenant_rules._common.language import Text
from covenant_rules._engine.compiled.covenant import Group, Item, Line
from covenant_rules._engine.formula.tree import Constant, Node, Symbol, substitute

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
    """Return a shared *line* with the unit's numbers in place of its variables.

    A line holds a setting such as `target` three times: inside its `formula`, as a formula of its own in `bound`, and,
    once it is fixed, as a plain number in `settings`. A unit's target of 80 goes into all three.
    """
    constant_by_variable: dict[str, Node] = {}
    bound = dict(line.bound)
    settings = {}
    for name, variable in line.bound.items():
        if isinstance(variable, Symbol) and (line.id, name) in arguments:
            number = arguments[line.id, name]
            constant = Constant(number, variable.quantity)
            constant_by_variable[variable.name] = constant
            bound[name] = constant
            settings[name] = number
        elif name in line.settings:  # a number that is the same for all units
            settings[name] = line.settings[name]
    return evolve(
        line,
        formula=substitute(line.formula, constant_by_variable),
        settings=settings,
        bound=bound,
        # A line notes what its formula was made of, and refuses a copy with other settings. So renew that note.
        made_of=(line.rule, line.sources, settings, bound, line.points),
    )
