"""The annotations of a rule, as they were when the rule was declared.

Python evaluates an annotation, and the value of a `type` statement, only when somebody first asks for it. By then the
variable of a loop has moved on, and every rule that the loop declared would get the levels of its last round.
So declaring a rule evaluates them at once. If they name something that is defined further down, they wait, with a
*snapshot* of the names that have a value already. What an earlier run of the module has left over counts as no value.
An *evaluator* is a function that Python compiles from annotations or from a `type` statement.
"""

from __future__ import annotations

import inspect
from annotationlib import Format, call_annotate_function
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from types import CellType, FunctionType, SimpleNamespace
from typing import (
    Annotated,
    Any,
    Literal,
    NewType,
    TypeAliasType,
    get_args,
    get_origin,
    get_type_hints,
)

from attrs import frozen

from covenant_rules._common.semantics import undone
from covenant_rules._engine.formula.leftovers import left_over_names
from covenant_rules._engine.formula.quantity import Quantity

# The correction before which annotations were evaluated when the rule was first read, and an alias could hide a type.
KEPT_ANNOTATIONS = "rule-keeps-its-annotations"


@frozen
class Like:
    """Gives a setting the same quantity as the evidence parameter named *evidence*.

    >>> from typing import Annotated
    >>> from covenant_rules.plugin import Like, Number
    >>> Target = Annotated[Number, Like("actual")]
    """

    evidence: str


def keep_annotations(function: Callable[..., object]) -> None:
    """Give a rule that is being declared the annotations that it has now, for good."""
    annotate = getattr(function, "__annotate__", None)
    # There is no evaluator if a program has assigned the annotations, or if the rule was declared before.
    if isinstance(function, FunctionType) and isinstance(annotate, FunctionType):
        function.__annotate__ = _KeptAnnotations(annotate, _as_of_now(function, annotate))


def annotations_of(function: Callable[..., object]) -> dict[str, Any]:
    """Return the annotations of a rule as values, with the value of `type Count = …` in place of `Count`."""
    if not undone(KEPT_ANNOTATIONS):
        return _evaluated(function.__annotations__, _module_names(function), snapshots={})
    kept = getattr(function, "__annotate__", None)
    original = kept.original if isinstance(kept, _KeptAnnotations) else None
    written = original(Format.VALUE) if original else function.__annotations__
    hints = _without_texts(written, _module_names(function))
    return {parameter: _formerly_without_alias(hint) for parameter, hint in hints.items()}


@frozen(eq=False)
class _KeptAnnotations:
    """The `__annotate__` of a declared rule. Python, and whatever pickles the rule, get its annotations from it."""

    original: FunctionType
    as_declared: Callable[[], dict[str, Any]]

    def __call__(self, requested: Format, /) -> dict[str, Any]:
        if requested == Format.VALUE:
            return self.as_declared()
        return call_annotate_function(self.original, requested)  # for a tool such as `help`


@frozen(eq=False)
class _Snapshot:
    """The globals and the outer variables of an evaluator at some moment."""

    module_names: dict[str, Any]
    cells: tuple[CellType, ...]


type _Snapshots = Mapping[FunctionType, _Snapshot]


def _as_of_now(function: FunctionType, annotate: FunctionType) -> Callable[[], dict[str, Any]]:
    """Return a function that gives the annotations of *function*, whatever is assigned to their names later."""
    module_names = _module_names(function)
    left_over = left_over_names(function, module_names)
    present_names = _without(left_over, module_names) | _local_names(function)
    written = None
    # A name may be defined further down. Any other fault comes again, and is reported, when the rule is read.
    with suppress(Exception):
        if not _names_any(annotate, left_over):
            written = function.__annotations__
            evaluators = _evaluators(annotate) if left_over else ()
            if not any(_names_any(evaluator, left_over) for evaluator in evaluators):
                return _evaluated(written, present_names, snapshots={}).copy

    # `Format.FORWARDREF` is no help here: it would pass its placeholders into `Quantity(high=LIMIT)` and `Text(…)`.
    snapshots = _take_snapshots(annotate, left_over)

    def evaluate_later() -> dict[str, Any]:
        annotations = written or _run(annotate, snapshots)
        return _evaluated(annotations, module_names | present_names, snapshots)

    return evaluate_later


def _names_any(evaluator: FunctionType, names: set[str]) -> bool:
    return not names.isdisjoint(evaluator.__code__.co_names)


def _without(left_over: set[str], module_names: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in module_names.copy().items() if name not in left_over}


def _module_names(function: Callable[..., object]) -> dict[str, Any]:
    return getattr(inspect.unwrap(function), "__globals__", {})


def _local_names(function: FunctionType) -> dict[str, Any]:
    """Return the variables of the running function that has defined *function*, which a quoted annotation may name."""
    code = getattr(inspect.unwrap(function), "__code__", function.__code__)
    frame = inspect.currentframe() if "<locals>" in code.co_qualname else None
    while frame is not None:
        if any(constant is code for constant in frame.f_code.co_consts):
            return dict(frame.f_locals)
        frame = frame.f_back
    return {}


def _evaluated(
    annotations: Mapping[str, Any], names: dict[str, Any], snapshots: _Snapshots
) -> dict[str, Any]:
    """Return *annotations* without texts, which are looked up in *names*, and without aliases."""
    hints = _without_texts(annotations, names)
    return {parameter: _without_alias(hint, snapshots) for parameter, hint in hints.items()}


def _without_texts(annotations: Mapping[str, Any], names: dict[str, Any]) -> dict[str, Any]:
    holder = SimpleNamespace(__annotations__=dict(annotations))
    return get_type_hints(holder, names, include_extras=True)


def _without_alias(hint: Any, snapshots: _Snapshots) -> Any:
    """Return *hint* with the value of `type Count = …` in place of `Count`."""
    inner, *marks = _parts(hint)
    if get_origin(inner) is Literal:  # such as `Literal[Way, "other"]`
        return _with_marks(
            Literal[*(_without_alias(word, snapshots) for word in get_args(inner))], marks
        )
    if isinstance(inner, NewType):
        value = inner.__supertype__
    elif _is_alias(inner):
        value = _value_of_alias(inner, snapshots)
    elif _is_alias(generic := get_origin(inner)):  # such as `Count[int]`
        value = _value_of_alias(generic, snapshots)
        arguments = dict(zip(generic.__type_params__, get_args(inner), strict=True))
        value = value[*(arguments[parameter] for parameter in value.__parameters__)]
    else:
        return hint
    value = _without_alias(value, snapshots)
    # A quantity beside an alias replaces all that the alias says, but for its type.
    return _with_marks(_parts(value)[0] if _has_quantity(marks) else value, marks)


def _formerly_without_alias(hint: Any) -> Any:
    """Return *hint* as it was read before `KEPT_ANNOTATIONS`: beside a quantity, an alias hid its type."""
    inner, *marks = _parts(hint)
    if not _is_alias(inner) or _has_quantity(marks):
        return hint
    return _with_marks(_formerly_without_alias(inner.__value__), marks)


def _parts(hint: Any) -> tuple[Any, ...]:
    """Return the type of *hint*, and then the marks that `Annotated` puts beside it."""
    return get_args(hint) if get_origin(hint) is Annotated else (hint,)


def _with_marks(hint: Any, marks: Sequence[object]) -> Any:
    return Annotated[hint, *marks] if marks else hint


def _has_quantity(marks: Sequence[object]) -> bool:
    return any(type(mark) in (Quantity, Like) for mark in marks)


def _is_alias(value: object) -> bool:
    # `typing_extensions` may have its own class of that name.
    return type(value).__name__ == "TypeAliasType"


def _value_of_alias(alias: Any, snapshots: _Snapshots) -> Any:
    evaluator = _evaluator_of_alias(alias)
    return alias.__value__ if evaluator is None else _run(evaluator, snapshots)


def _evaluator_of_alias(value: object) -> FunctionType | None:
    """Return the evaluator of *value*, if a `type` statement has made it."""
    if type(value) is TypeAliasType and isinstance(value.evaluate_value, FunctionType):
        return value.evaluate_value
    return None


def _evaluators(annotate: FunctionType) -> set[FunctionType]:
    """Return *annotate*, and the evaluator of each alias that it can see."""
    found = set()
    waiting = [annotate]
    while waiting:
        evaluator = waiting.pop()
        if evaluator not in found:
            found.add(evaluator)
            waiting += filter(None, map(_evaluator_of_alias, _visible_values(evaluator)))
    return found


def _take_snapshots(annotate: FunctionType, left_over: set[str]) -> _Snapshots:
    """Return a snapshot for each evaluator of *annotate*, without the names that are *left_over* in its module."""
    snapshots = {}
    for evaluator in _evaluators(annotate):
        omitted = left_over if evaluator.__globals__ is annotate.__globals__ else set()
        cells = tuple(map(_copy_of_cell, evaluator.__closure__ or ()))
        snapshots[evaluator] = _Snapshot(_without(omitted, evaluator.__globals__), cells)
    return snapshots


def _copy_of_cell(cell: CellType) -> CellType:
    try:
        return CellType(cell.cell_contents)
    except ValueError:  # the variable is assigned further down, so the cell itself must show that
        return cell


def _visible_values(evaluator: FunctionType) -> Iterator[object]:
    yield from list(evaluator.__globals__.values())
    for cell in evaluator.__closure__ or ():
        with suppress(ValueError):  # not assigned yet
            yield cell.cell_contents


def _run(evaluator: FunctionType, snapshots: _Snapshots) -> Any:
    """Return the result of *evaluator*; the names in its snapshot, if it has one, have the values of then."""
    if snapshot := snapshots.get(evaluator):
        names = evaluator.__globals__ | snapshot.module_names
        evaluator = FunctionType(evaluator.__code__, names, closure=snapshot.cells)
    return evaluator(Format.VALUE)
