"""Split a filling into its own title and numbers, and a pattern that others may share.

Two units with `{use: police.clearance, with: {target: …}}` have one pattern, whatever their targets are.
"""

from __future__ import annotations

import re
from collections.abc import Hashable, Mapping
from typing import Any

from attrs import evolve, fields, frozen

from covenant_rules._common.language import Text
from covenant_rules._compiler.covenant.ready import OWN_INDICATOR
from covenant_rules._compiler.documents.problems import PathKey
from covenant_rules._engine.model import covenant as shapes
from covenant_rules._engine.model.terms import REGISTERED
from covenant_rules._engine.model.values import Scalar

# The sign and a unit such as `%` stay in the pattern, since they may choose the lines.
NUMBER = re.compile(r"(-?)[0-9][-0-9.,]*(.*)")


@frozen
class SplitFilling:
    """A written filling, taken apart.

    Attributes:
        pattern: equal for fillings that differ only in *title* and *numbers*.
        numbers: the text of each number under a `with`, by its path within the filling.
    """

    pattern: Hashable
    title: Text | None
    numbers: Mapping[PathKey, str]


def split_filling(shape: shapes.Filling) -> SplitFilling:
    """Split a written filling into its pattern, its title and its numbers."""
    numbers: dict[PathKey, str] = {}
    # The compiler takes a title that only repeats the id of the ready criterion or own indicator for no title.
    ready_id = shape.use or OWN_INDICATOR
    if shape.title is None or shape.title.vi == ready_id:
        pattern = _extract_numbers(shape, path=(), into=numbers)
        return SplitFilling(pattern, title=None, numbers=numbers)
    # The pattern notes that there is a title, but not which, so that units with different titles can share it.
    untitled = _extract_numbers(evolve(shape, title=None), path=(), into=numbers)
    return SplitFilling(("titled", untitled), shape.title, numbers)


def _extract_numbers(value: Any, path: PathKey, into: dict[PathKey, str]) -> Hashable:
    """Put the numbers of the settings in *value* *into* a dict, and return a hashable copy of all the rest.

    So `{with: {target: 90%}}` and `{with: {target: 85%}}` give equal results. A number elsewhere, as in a table, stays
    in the copy, since fillings that differ in it cannot share a formula.
    """
    if isinstance(value, Scalar):
        number = NUMBER.fullmatch(value.text)
        is_setting = path[-2:-1] == ("with",)  # it stands directly under a `with`
        if number is None or not is_setting:
            return value
        into[path] = value.text
        return number.groups()  # its sign and its unit

    # Take a container apart into its children, each under the key or index by which a file writes it.
    children: list[tuple[str | int, Any]]
    if isinstance(value, dict):
        children = list(value.items())
    elif isinstance(value, list | tuple):
        children = list(enumerate(value))
    elif isinstance(value, shapes.Filling | shapes.Line | shapes.Indicator):
        children = [
            (field.name.rstrip("_"), child)
            for field in fields(type(value))
            if (child := getattr(value, field.name)) is not None
        ]
    else:
        return (value,)
    copies = [(name, _extract_numbers(child, (*path, name), into)) for name, child in children]
    return type(value), *copies


def with_registered(value: Any, path: PathKey) -> Any:
    """Return a filling, or a value in one, with `registered` in place of the number at *path*."""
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
