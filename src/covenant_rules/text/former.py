"""Former names and arguments of classes that the engine still has. They may warn, and are never removed."""

from __future__ import annotations

from collections.abc import Callable
from functools import wraps
from inspect import Parameter, signature
from typing import Any, TypeVar
from warnings import warn

Class = TypeVar("Class", bound=type)
Arguments = tuple[Any, ...]
Keywords = dict[str, Any]

# How many leading arguments both releases have in common.
_SHARED_OF_COVENANT = 13
_SHARED_OF_SCORECARD = 11


def warn_of_former_name(former: str, name: str) -> None:
    """Warn whoever uses a *former* name of *name*, two calls away."""
    warn(f"`{former}` is now called `{name}`", DeprecationWarning, stacklevel=3)


def accepts_former_arguments(
    translate: Callable[[Arguments, Keywords], Arguments],
) -> Callable[[Class], Class]:
    """Let an attrs class be called and unpickled as in an earlier release, too.

    *translate* updates the keywords in place and returns the positional arguments that remain.
    """

    def decorate(cls: Any) -> Any:
        initialise = cls.__init__
        restore = cls.__setstate__

        @wraps(initialise)
        def translated_init(self: object, *args: Any, **keywords: Any) -> None:
            args = translate(args, keywords)
            initialise(self, *args, **keywords)

        def translated_restore(self: object, state: Keywords) -> None:
            translate((), state)
            restore(self, state)

        parameters = [
            parameter.replace(default=None)
            if parameter.kind is Parameter.KEYWORD_ONLY and parameter.default is Parameter.empty
            else parameter
            for parameter in signature(initialise).parameters.values()
        ]
        parameters.append(Parameter("former_args", Parameter.VAR_POSITIONAL))
        parameters.append(Parameter("former_keywords", Parameter.VAR_KEYWORD))
        parameters.sort(key=lambda parameter: parameter.kind)
        cls.__init__ = translated_init
        cls.__init__.__signature__ = signature(initialise).replace(parameters=parameters)
        cls.__setstate__ = translated_restore
        return cls

    return decorate


def refuse_written(name: str, args: Arguments, keywords: Keywords, own_keys: set[str]) -> None:
    """Raise TypeError where a compiled class is called as its namesake in the model, which alone has *own_keys*."""
    values = [*args, *keywords.values()]
    values += [value[0] for value in values if isinstance(value, (list, tuple)) and value]
    modules = {kind.__module__ for kind in set(map(type, values))}
    has_written_part = "covenant_rules.model.covenant" in modules
    if has_written_part or own_keys & keywords.keys():
        raise TypeError(
            f"`covenant_rules.{name}` is what `load` returns; to write one, use `covenant_rules.model.{name}`"
        )


def former_covenant(args: Arguments, keywords: Keywords) -> Arguments:
    """Translate a call with the digest right after the measures."""
    refuse_written("Covenant", args, keywords, {"covenant", "when_missing"})
    if len(args) == _SHARED_OF_COVENANT + 1 and isinstance(args[-1], str):
        keywords["digest"] = args[-1]
        return args[:-1]
    return args


def compiled_registration(args: Arguments, keywords: Keywords) -> Arguments:
    """Refuse the keys that only a written registration has."""
    own_keys = {"because", "post", "profile"}
    if not own_keys.isdisjoint(keywords):
        refuse_written("Registration", (), dict.fromkeys(keywords), own_keys)
    return args


def former_position(args: Arguments, keywords: Keywords) -> Arguments:
    """Translate `tied_with`, which left out the unit itself."""
    if "tied_with" in keywords:
        others = keywords.pop("tied_with")
        unit = args[0] if args else keywords.get("unit")
        keywords["tied"] = (unit, *others) if others else ()
    return args


def former_sentence_arguments(args: Arguments, keywords: Keywords) -> Arguments:
    """Translate the finished sentences that facts and reasons held; a text is a phrase too."""
    if "says" in keywords:
        keywords["phrase"] = keywords.pop("says")
    if "change" in keywords:
        keywords["remedy"] = keywords.pop("change")
    return args


def former_scorecard(args: Arguments, keywords: Keywords) -> Arguments:
    """Translate `exact`, and a call with the vetoes right after the lines, where the ties stand today."""
    if "exact" in keywords:
        keywords["unrounded"] = keywords.pop("exact")
    rest = args[_SHARED_OF_SCORECARD:]
    former = dict(
        zip(("vetoes", "open_vetoes", "missing", "because", "filled"), rest, strict=False)
    )
    is_former = (
        "filled" not in keywords
        or any(isinstance(veto, str) for veto in former.get("vetoes", ()))
        or not isinstance(former.get("because", ()), tuple | list)
    )
    if not is_former:
        return args
    keywords.update(former)
    keywords.setdefault("filled", None)
    return args[:_SHARED_OF_SCORECARD]
