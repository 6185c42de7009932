"""Split a *filling*, what a unit wrote for a slot, into its own title and numbers and a pattern that others may share.

Two units with `{use: police.clearance, with: {target: …}}` have one pattern, whatever their targets are.
"""

from __future__ import annotations

import re
from collections.abc import Hashable, Mapping
from typing import Any

from attrs import evolve, fields, frozen

from covenant_rules.compiler.documents.problems import PathKey
from covenant_rules.model import covenant as shapes
from covenant_rules.model.terms import REGISTERED
from covenant_rules.model.values import Scalar
from covenant_rules.text.language import Text

# The sign and a unit such as `%` stay in the pattern, since they may choose the lines.
NUMBER = re.compile(r"(-?)[0-9][-0-9.,]*(.*)")


@frozen
class Pattern:
    """The parts of a written filling.

    Attributes:
        key: equal for fillings that differ only in *title* and *numbers*.
        numbers: the text of each number under a `with`, by its path within the filling.
    """

    key: Hashable
    title: Text | None
    numbers: Mapping[PathKey, str]


def pattern_of(shape: shapes.Filling) -> Pattern:
    """Split a written filling into its pattern's key, its title and its numbers."""
    numbers: dict[PathKey, str] = {}
    title = shape.title
    # A title that only repeats the name under `use`, or the word "indicator", is not the unit's own.
    if title is None or title.vi == (shape.use or "indicator"):
        return Pattern(_key(shape, (), numbers), None, numbers)
    # The key notes that there is a title, but not which, so that units with different titles can share it.
    untitled = _key(evolve(shape, title=None), (), numbers)
    return Pattern(("titled", untitled), title, numbers)


def _key(value: Any, path: PathKey, numbers: dict[PathKey, str]) -> Hashable:
    """Return a hashable copy of *value* in which the numbers of settings are left out, and add those to *numbers*.

    So `{with: {target: 90%}}` and `{with: {target: 85%}}` get the same key. A number elsewhere, as in a table, stays
    in the key, since fillings that differ in it cannot share a formula.
    """
    if isinstance(value, Scalar):
        number = NUMBER.fullmatch(value.text)
        is_setting = path[-2:-1] == ("with",)  # it stands directly under a `with`
        if number is None or not is_setting:
            return value
        numbers[path] = value.text
        return number.groups()  # its sign and its unit

    # Take a container apart into its parts, each under the key or index by which a file writes it.
    parts: list[tuple[str | int, Any]]
    if isinstance(value, dict):
        parts = list(value.items())
    elif isinstance(value, list | tuple):
        parts = list(enumerate(value))
    elif isinstance(value, shapes.Filling | shapes.Line | shapes.Indicator):
        parts = [
            (field.name.rstrip("_"), part)
            for field in fields(type(value))
            if (part := getattr(value, field.name)) is not None
        ]
    else:
        return (value,)
    return type(value), *[(name, _key(part, (*path, name), numbers)) for name, part in parts]


def with_registered(value: Any, path: PathKey) -> Any:
    """Return a filling, or a part of one, with `registered` in place of the number at *path*."""
    if not path:
        return Scalar(REGISTERED)
    name = path[0]
    if isinstance(name, int):
        return [*value[:name], with_registered(value[name], path[1:]), *value[name + 1 :]]
    if isinstance(value, dict):
        return {**value, name: with_registered(value[name], path[1:])}
    if name in ("with", "from"):  # keywords of Python, whose fields end in an underscore
        name += "_"
    return evolve(value, **{name: with_registered(getattr(value, name), path[1:])})
