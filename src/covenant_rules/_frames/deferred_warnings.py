"""Warnings that are built only when they are read, since a large table may have one for every row.

Until then the first stands for them all. So whatever sorts, drops or logs warnings by their code needs no others.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import partial
from itertools import islice

from attrs import asdict, field, frozen

from covenant_rules._common.diagnostics import Diagnostic


@frozen
class _FirstOfMany(Diagnostic):
    """The first of the warnings that `build` yields."""

    build: Callable[[], Iterable[Diagnostic]] = field(kw_only=True, eq=False)

    def __reduce__(self) -> tuple[object, ...]:
        """Pickle the warnings themselves, and not the table from which they are built."""
        return _one_of, (tuple(self.build()),)


def deferred(build: Callable[[], Iterable[Diagnostic]]) -> list[Diagnostic]:
    """Return one warning in place of all that *build* yields, or none. They must have one code, and be in order."""
    return [
        _FirstOfMany(**asdict(first, recurse=False), build=build) for first in islice(build(), 1)
    ]


def _one_of(warnings: tuple[Diagnostic, ...]) -> Diagnostic:
    return deferred(partial(iter, warnings))[0]


def in_full(warnings: Iterable[Diagnostic]) -> tuple[Diagnostic, ...]:
    """Return *warnings* with all those that were deferred."""
    built: list[Diagnostic] = []
    for warning in warnings:
        built += warning.build() if isinstance(warning, _FirstOfMany) else [warning]
    return tuple(built)
