"""Type checks of the public functions' arguments, with messages that say what to pass instead."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import wraps

from attrs import evolve

from covenant_rules._common.diagnostics import OWN_HELP, Diagnostic
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.language import Text

_HOW_TO_GET = {
    "Bloc": " (`load` returns one)",
    "Standings": " (`score` returns them; give a frame to `load`, as `reports=frame`)",
    "Registry": " (`Registry.of(sector)` returns one)",
    "Report": " (`with_frame` takes rows)",
    "Line": ' (such as `model.Line(award="core.full")`)',
    "Indicator": ' (such as `model.Indicator("revenue", "higher")`)',
}
READ_BACK_ADVICE = "`model.read(model.Covenant, bloc)` gives a loaded covenant's definition back"


def require_type(value: object, kind: type, name: str) -> None:
    """Refuse the argument *name* unless it is of the type *kind*, before it fails somewhere inside.

    Raises:
        TypeError: with the type that was given, the one that is wanted, and how to get one.
    """
    if isinstance(value, kind):
        return
    # The model and a loaded covenant have classes of the same names, which are easily confused.
    is_loaded = type(value).__module__ == "covenant_rules._engine.compiled.covenant"
    if is_loaded and kind.__module__ == "covenant_rules._engine.model.covenant":
        raise TypeError(f"`{name}` is a loaded {type(value).__name__}; {READ_BACK_ADVICE}")
    wanted = f"{kind.__name__}{_HOW_TO_GET.get(kind.__name__, '')}"
    raise TypeError(f"`{name}` is of type {type(value).__name__}; wanted is {wanted}")


def require_list(values: object, name: str) -> None:
    """Refuse one value or a text in place of a list.

    Raises:
        TypeError: with what was given.
    """
    if not isinstance(values, Iterable) or isinstance(values, str):
        raise TypeError(f"`{name}` is of type {type(values).__name__}; wanted is a list")


def refuse_text_as_reports(reports: object) -> None:
    """Refuse a `str`, which a request could send in place of its rows to have any table of the host read.

    Raises:
        TypeError: with how to give a file, and how to give its text.
    """
    if isinstance(reports, str):
        raise TypeError(
            "`reports` is text; give a file or folder as `pathlib.Path(name)`, "
            "or a file's text as bytes: `text.encode()`"
        )


def with_help(problem: Diagnostic, advice: Text) -> Diagnostic:
    """Return *problem* with *advice* in place of the help of its code."""
    return evolve(problem, values=FrozenDict({**problem.values, OWN_HELP: advice}))


def points_to_the_model[Loaded](cls: type[Loaded]) -> type[Loaded]:
    """Let a loaded class, such as `cr.Covenant`, say so if it is called like its namesake in `model`."""
    initialise: Callable[..., None] = cls.__init__
    name = cls.__name__
    advice = f"`covenant_rules.{name}` is what `load` returns; to write one, use `covenant_rules.model.{name}`"

    @wraps(initialise)
    def checked(self: object, *arguments: object, **keywords: object) -> None:
        try:
            initialise(self, *arguments, **keywords)
        except TypeError as error:
            raise TypeError(advice) from error

    cls.__init__ = checked  # type: ignore[method-assign]
    return cls
