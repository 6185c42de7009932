"""An immutable dict and an immutable list."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NoReturn, TypeVar

K = TypeVar("K")
V = TypeVar("V")


class FrozenDict(dict[K, V]):
    """A dict that refuses to be changed, so that values may share it; unlike a mapping proxy it pickles.

    >>> FrozenDict(a=1) | {"b": 2}
    {'a': 1, 'b': 2}
    """

    __slots__ = ()

    def _refuse(self, *_: object, **__: object) -> NoReturn:
        raise TypeError(
            "this mapping belongs to a value that does not change; make a dict of it first"
        )

    __setitem__ = __delitem__ = __ior__ = _refuse
    clear = pop = popitem = setdefault = update = _refuse

    def __reduce__(self) -> tuple[Any, ...]:
        """Pickle it as a call of its constructor, since pickle could not add the items one by one."""
        return type(self), (dict(self),)


_EMPTY: FrozenDict[Any, Any] = FrozenDict()


def frozen_dict[K, V](values: Mapping[K, V]) -> FrozenDict[K, V]:
    """Return a frozen copy of *values*. Empty ones share one object, since most mappings of a report are empty."""
    return FrozenDict(values) if values else _EMPTY


class FrozenList(list[V]):
    """A list that refuses to be changed; unlike a tuple it equals the list that it was made of.

    >>> FrozenList([1, 2]) == [1, 2]
    True
    """

    __slots__ = ()

    def _refuse(self, *_: object, **__: object) -> NoReturn:
        raise TypeError(
            "this list belongs to a value that does not change; make a copy of it first"
        )

    __setitem__ = __delitem__ = __iadd__ = __imul__ = _refuse
    append = clear = extend = insert = pop = remove = reverse = sort = _refuse

    def __reduce__(self) -> tuple[Any, ...]:
        """Pickle it as a call of its constructor, since pickle could not add the items one by one."""
        return type(self), (list(self),)
