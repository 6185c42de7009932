"""Old names and arguments of today's classes, so that programs and pickles of earlier releases keep working.

A *translator*, such as `former_position`, gets the arguments of a constructor's call. It changes the keywords in
place, and returns the positional arguments that remain. Old names may warn, and are never removed.
"""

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
    """Warn that *former* is now called *name*; the warning points at the line that used the old name."""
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

        # An old pickle holds its fields under the old names, which are translated like keywords.
        def translated_restore(self: object, state: Keywords) -> None:
            translate((), state)
            restore(self, state)

        # The advertised signature must accept old calls too: any further arguments, and no required keyword.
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


def _refuse_model_arguments(
    name: str, args: Arguments, keywords: Keywords, model_keywords: set[str]
) -> None:
    """Raise TypeError if the loaded class *name*, such as `cr.Covenant`, is called as if it were `model.Covenant`.

    That shows in a keyword that only the model takes, or in an argument that is an object of the model.
    """
    values = [*args, *keywords.values()]
    # A list, such as the contents, is judged by its first item.
    first_items = [value[0] for value in values if isinstance(value, (list, tuple)) and value]
    modules = {kind.__module__ for kind in set(map(type, values + first_items))}
    has_model_object = "covenant_rules.model.covenant" in modules
    if has_model_object or model_keywords & keywords.keys():
        raise TypeError(
            f"`covenant_rules.{name}` is what `load` returns; to write one, use `covenant_rules.model.{name}`"
        )


def former_covenant(args: Arguments, keywords: Keywords) -> Arguments:
    """Translate an old call of `Covenant`, whose last positional argument was the digest, after the measures."""
    _refuse_model_arguments("Covenant", args, keywords, {"covenant", "when_missing"})
    if len(args) == _SHARED_OF_COVENANT + 1 and isinstance(args[-1], str):
        keywords["digest"] = args[-1]
        return args[:-1]
    return args


def compiled_registration(args: Arguments, keywords: Keywords) -> Arguments:
    """Refuse a call of `cr.Registration` with keywords that only `model.Registration` takes."""
    model_keywords = {"because", "post", "profile"}
    if not model_keywords.isdisjoint(keywords):
        _refuse_model_arguments("Registration", (), dict.fromkeys(keywords), model_keywords)
    return args


def former_position(args: Arguments, keywords: Keywords) -> Arguments:
    """Translate the old keyword `tied_with` of `Position` into `tied`, which also holds the unit itself."""
    if "tied_with" in keywords:
        others = keywords.pop("tied_with")
        unit = args[0] if args else keywords.get("unit")
        keywords["tied"] = (unit, *others) if others else ()
    return args


def former_sentence_arguments(args: Arguments, keywords: Keywords) -> Arguments:
    """Translate the old keywords of facts and reasons; their finished sentences serve as today's phrases."""
    if "says" in keywords:
        keywords["phrase"] = keywords.pop("says")
    if "change" in keywords:
        keywords["remedy"] = keywords.pop("change")
    return args


def former_scorecard(args: Arguments, keywords: Keywords) -> Arguments:
    """Translate an old call of `Scorecard`: its keyword `exact`, and its order of positional arguments."""
    if "exact" in keywords:
        keywords["unrounded"] = keywords.pop("exact")
    further_args = args[_SHARED_OF_SCORECARD:]
    # Today's call always gives `filled` as a keyword.
    if "filled" in keywords and _fits_todays_scorecard(further_args):
        return args
    old_order = ("vetoes", "open_vetoes", "missing", "because", "filled")
    keywords.update(zip(old_order, further_args, strict=False))
    keywords.setdefault("filled", None)
    return args[:_SHARED_OF_SCORECARD]


def _fits_todays_scorecard(further_args: Arguments) -> bool:
    """Say whether the arguments after the shared ones have the types of today's order, which starts with `ties`."""
    arguments = dict(zip(("ties", "vetoes", "open_vetoes", "missing"), further_args, strict=False))
    if any(isinstance(tie, str) for tie in arguments.get("ties", ())):
        return False  # these are the vetoes of an old call
    return isinstance(arguments.get("missing", ()), tuple | list)
