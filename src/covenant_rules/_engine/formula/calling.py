"""Lets a unit test call a declared rule directly, and get the result that the engine would compute.

The call runs a *copy* of the function in which decimals are exact. Its arguments are converted as the engine has
them: a number to a `Written` (an exact fraction), a yes/no to a bool, and a level to its number or name.
A `Reader` traces a rule, and thereby learns which of those two the rule uses.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import suppress
from datetime import date
from enum import Enum
from fractions import Fraction
from functools import cached_property, wraps
from typing import Any, cast

from attrs import evolve

from covenant_rules._common.diagnostics import CovenantError, FormulaError
from covenant_rules._engine.formula.quantity import Quantity, Unit
from covenant_rules._engine.formula.reading import (
    EVERY,
    Parameter,
    ParameterKind,
    Reader,
    literal_reading,
    read,
    settings_with_zero,
    signature_of,
    with_positive_settings,
)
from covenant_rules._engine.formula.tracer.called_rules import as_called
from covenant_rules._engine.formula.tracer.copying import Copier, as_declared, is_of_the_library
from covenant_rules._engine.formula.tracer.days import day_type_of
from covenant_rules._engine.formula.tracer.expression import Expression
from covenant_rules._engine.formula.tracer.faithful import faithful_trace
from covenant_rules._engine.formula.tracer.levels import Level, no_such_level, number_of_level
from covenant_rules._engine.formula.tracer.real_levels import FlexibleLevel, RealLevels
from covenant_rules._engine.formula.tracer.written import Written, as_written


def as_meant[**P, R](function: Callable[P, R]) -> Callable[P, R]:
    """Return a function that runs *function* with exact decimals, and with levels and answers as the engine has them.

    >>> from covenant_rules.plugin import Points
    >>> names = {"Points": Points, "__name__": "office"}
    >>> exec("def most(*, points: Points) -> Points: return points * 0.9", names)
    >>> as_meant(names["most"])(points=1)
    Fraction(9, 10)
    """
    is_unwrapped_function = hasattr(function, "__code__") and as_declared(function) is function
    # Only a plain function can be copied, and it needs wrapping once. Our own rules hold no floats.
    if not is_unwrapped_function or is_of_the_library(function):
        return function
    caller = _Caller(function)

    @wraps(function)
    def declared(*args: P.args, **kwargs: P.kwargs) -> R:
        return cast("R", caller.call(args, kwargs))

    return declared


class _Caller:
    """Calls one rule. Its copy is made anew each time, so that a test may patch what the rule names."""

    def __init__(self, function: Callable[..., object]) -> None:
        self._function = function
        self._readers: dict[tuple[tuple[str, str], ...], Reader] = {}

    def __reduce__(self) -> tuple[Any, ...]:
        """Leave out what was learnt; Spark sends the rules of a script to its workers by value."""
        return _Caller, (self._function,)

    def call(self, args: tuple[object, ...], kwargs: Mapping[str, Any]) -> object:
        """Convert the arguments, run the exact copy of the rule, and return its result as a plain Python value."""
        if any(isinstance(value, Expression) for value in (*args, *kwargs.values())):
            return as_called(self._function)(*args, **kwargs)  # another rule is being traced
        reader = self._reader(kwargs)
        copier = Copier(self._function)
        # A rule that was compiled again from its source divides integers exactly, so they can stay.
        keeps_ints = self._function.__code__ in copier.rewritten
        figures, settings = _converted_arguments(args, kwargs, reader, keeps_ints=keeps_ints)
        try:
            return _plain(copier.function(*figures, **settings))
        except Exception:
            if not self._loads_only_without_copy:
                raise
            # The copy fails if the rule hands a library a fraction where it needs a float, for example. The engine
            # then uses the function itself, and so does this call.
            return self._function(*args, **kwargs)
        finally:
            copier.write_back()  # the globals that the copy has assigned

    def _reader(self, kwargs: Mapping[str, Any]) -> Reader:
        """Return the reader for the choices in *kwargs*, which knows how the rule spells its levels."""
        parameters, result = self._signature
        choices = (p for p in parameters if p.kind is ParameterKind.CHOICE)
        chosen = {choice.name: kwargs.get(choice.name, choice.default) for choice in choices}
        key = tuple(chosen.items())
        if key not in self._readers:
            # `second_proof` skips more of the branches that no figures can reach. An error in such a branch would
            # end the trace of a sound rule before it has met all its levels.
            reader = Reader(self._function, parameters, chosen, result, second_proof=True)
            # Only levels have names, so a rule without any need not be traced.
            if any(parameter.quantity.names for parameter in parameters):
                reader = _faithful_reader(reader)
            self._readers[key] = reader
        return self._readers[key]

    @cached_property
    def _signature(self) -> tuple[tuple[Parameter, ...], Quantity | None]:
        """The rule's parameters, and the quantity of its result if it declares one.

        A faulty signature counts as empty, so that the function can still be called. Loading the rule reports it.
        """
        try:
            parameters, _, result = signature_of(self._function)
        except CovenantError:
            return (), None
        return parameters, result

    @cached_property
    def _loads_only_without_copy(self) -> bool:
        """Whether the engine uses the author's own function, because tracing its exact copy ends in an error.

        For example, the rule may call a library that needs a float, which in the copy has become a fraction.
        """
        try:
            read(self._function)  # this traces the copy
        except CovenantError as refusal:
            # Trace the function itself. None means that it cannot be loaded either.
            return literal_reading(self._function, refusal) is not None
        return False


def _faithful_reader(reader: Reader) -> Reader:
    """Return the reader that gives the rule its levels as the engine does. Loading the rule says what is wrong."""
    # A setting that divides may end the first trace before it has met the levels.
    positive = with_positive_settings(reader.parameters, settings_with_zero(reader.parameters))
    for attempt in (reader, evolve(reader, parameters=positive)):
        with suppress(CovenantError):
            return faithful_trace(attempt).reader
    # The rule does not load, but its author may call it to find out why.
    real_levels = RealLevels(reader.level_types(), key_types=reader.spellings.key_types())
    return evolve(reader, real_levels=real_levels)


def _converted_arguments(
    args: tuple[object, ...], kwargs: Mapping[str, Any], reader: Reader, *, keeps_ints: bool
) -> tuple[list[object], dict[str, object]]:
    """Return the figures and the settings of a call, each converted for its parameter.

    With *keeps_ints*, an `int` that stands for a plain number is passed as it is.
    """

    def convert(value: object, parameter: Parameter | None) -> object:
        converted = _argument(value, parameter, reader)
        is_plain_number = type(converted) is Written and day_type_of(converted) is None
        return value if keeps_ints and type(value) is int and is_plain_number else converted

    evidence = [p for p in reader.parameters if p.kind is ParameterKind.EVIDENCE]
    variadic = next((p for p in reader.parameters if p.kind is ParameterKind.EVERY_EVIDENCE), None)
    figures = []
    for position, value in enumerate(args):
        # Arguments beyond the named evidence belong to `*values`, if the rule has that.
        parameter = evidence[position] if position < len(evidence) else variadic
        figures.append(convert(value, parameter))
    by_name = {parameter.name: parameter for parameter in reader.parameters}
    settings = {name: convert(value, by_name.get(name)) for name, value in kwargs.items()}
    return figures, settings


def _argument(value: object, parameter: Parameter | None, reader: Reader) -> object:
    """Return what the rule gets for *value*, which may be a float, a day, an answer or the name of a level."""
    if parameter is None or parameter.kind in (ParameterKind.CHOICE, ParameterKind.TABLE):
        # It declares no quantity by which to read the value.
        return as_written(value)
    quantity = parameter.quantity
    number = number_of_level(value, quantity.names)
    if number is not None:
        value = number
    elif quantity.names and isinstance(value, str | Enum) and not isinstance(value, int):
        # A word that names no level. The member of an `IntEnum` passes, since it is a number too.
        raise FormulaError(no_such_level(value, quantity.names, None))
    elif isinstance(value, date) and (quantity.unit is Unit.DATE or parameter.like):
        # A setting that is `like` some evidence has that evidence's unit, which may be a date.
        value = value.toordinal()
    elif isinstance(value, str) and quantity.unit in (Unit.YES_NO, Unit.DATE):
        value = quantity.read(value)
    value = as_written(value)
    if not isinstance(value, int | Fraction):
        return value
    # The reader knows how the rule uses each parameter: a level by name, for example. It calls a variadic parameter,
    # as in `def rule(*values)`, `EVERY`.
    is_variadic = parameter.kind is ParameterKind.EVERY_EVIDENCE
    name = EVERY if is_variadic else parameter.name
    return reader.figure(name, quantity, Fraction(value))


def _plain(result: object) -> object:
    """Return a level as a `str` and an exact number as a `Fraction`, so that no class of the tracer escapes."""
    if isinstance(result, FlexibleLevel):
        return result.real
    if isinstance(result, Level):
        return str(result)
    result = as_written(result)
    return Fraction(result) if isinstance(result, Written) else result
