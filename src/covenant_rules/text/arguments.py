"""Arguments of the public functions: who passes one value for another is told which is wanted."""

from __future__ import annotations

WHENCE = {
    "Bloc": " (`load` returns one)",
    "Standings": " (`score` returns them)",
    "Registry": " (`Registry.of(sector)` returns one)",
    "Report": " (`with_frame` takes rows)",
}


def expect(value: object, kind: type, name: str) -> None:
    """Refuse an argument that is no *kind*, before it fails somewhere inside.

    Raises:
        TypeError: with what was given, what is wanted, and whence it comes.
    """
    if not isinstance(value, kind):
        wanted = f"{kind.__name__}{WHENCE.get(kind.__name__, '')}"
        raise TypeError(f"`{name}` is of type {type(value).__name__}; wanted is {wanted}")
