"""Fields that were added to a value after a release had pickled it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from attrs import NOTHING, Factory, fields


class AddedFields:
    """Base of attrs classes: a field that an older pickle lacks has its default."""

    __slots__ = ()

    if not TYPE_CHECKING:  # a type checker would accept every misspelt attribute

        def __getattr__(self, name: str) -> object:
            for field in fields(type(self)):
                if field.name == name and field.default is not NOTHING:
                    default = field.default
                    return default.factory() if isinstance(default, Factory) else default
            message = f"{type(self).__name__!r} object has no attribute {name!r}"
            raise AttributeError(message, name=name, obj=self)
