"""Reads what the serialisers of other languages write for nothing: `null` for an unset key, and `[]` for `{}`.

The model says which keys are optional. A required key, an unknown one, and an entry under a name of the user's own,
such as a row of a table, keep their `null`, so that the ordinary checks refuse it.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cache
from types import NoneType
from typing import Annotated, Any, NamedTuple, get_args, get_origin

import attrs

from covenant_rules._common.language import Text
from covenant_rules._compiler.documents.cutting import cut_out
from covenant_rules._compiler.documents.problems import Document, PathKey
from covenant_rules._compiler.policy.structuring import NAMED_CONDITIONS
from covenant_rules._compiler.structuring import fields_by_key
from covenant_rules._engine.model.conditions import Condition
from covenant_rules._engine.model.covenant import Criterion, Filling, Free
from covenant_rules._engine.model.policy import Quota
from covenant_rules._engine.model.values import Plain, Scalar
from covenant_rules._engine.rules.indicators import SETTINGS, TARGET

# YAML also reads a key with nothing after it as null. That is more likely a forgotten value, and stays an error.
_NULL_WORDS = ("null", "~")
# These fields have no default. But a ready criterion brings its title, and `at_most: none` needs no further key.
_NOT_ALWAYS_REQUIRED = {Criterion: ("title",), Quota: ("order", "ties", "unused")}


def without_unset_keys(document: Document, shape: type) -> Document:
    """Return a *document* of the class *shape* without its optional keys that are `null`, and with `{}` for `[]`.

    Its text changes too, so its digest and its record are those of a document that never had these keys.
    """
    if not isinstance(document.value, dict):  # it is refused whatever it holds
        return document
    # A file may call a measure, a level or a post `null`. The word is then a name, and means nothing else.
    if any(path[-1] in _NULL_WORDS for path in document.places.keys):
        return document
    paths = list(_unset_paths(document.value, shape, ()))
    return cut_out(document, paths) if paths else document


def _is_null(value: Plain) -> bool:
    return isinstance(value, Scalar) and not value.quoted and value.text in _NULL_WORDS


def _unset_paths(value: Plain, kind: Any, path: PathKey) -> Iterator[PathKey]:
    """Yield the path of each `null` to leave out and of each `[]` for a mapping, in a *value* of the type *kind*."""
    if isinstance(value, Scalar):
        return
    kind = _bare_type(kind)
    if kind is Free:
        yield from _unset_in_free_form(value, path)
    elif kind == Condition:
        yield from _unset_in_condition(value, path)
    elif get_origin(kind) is tuple and isinstance(value, list):
        for number, item in enumerate(value):
            yield from _unset_paths(item, get_args(kind)[0], (*path, number))
    elif value == [] and (get_origin(kind) in (dict, Mapping) or keys_of(kind)):
        yield path
    elif get_origin(kind) in (dict, Mapping) and isinstance(value, dict):
        for name, entry in value.items():
            yield from _unset_paths(entry, get_args(kind)[1], (*path, name))
    elif isinstance(value, dict):
        yield from _unset_in_shape(value, kind, path)


@cache
def _bare_type(kind: Any) -> Any:
    """Return `T` for `T | None` and for `Annotated[T, ...]`, however they are nested."""
    if get_origin(kind) is Annotated or NoneType in get_args(kind):
        return _bare_type(get_args(kind)[0])
    return kind


class Key(NamedTuple):
    """The type of a key, and whether a file may leave the key out."""

    kind: Any
    is_optional: bool


@cache
def keys_of(kind: Any) -> Mapping[str, Key]:
    """Return the keys of a class of the model; none for any other type, or for a class that is written as one text."""
    if kind is Text:
        return dict.fromkeys(("vi", "en"), Key(str, is_optional=True))
    if not attrs.has(kind) or hasattr(kind, "parse"):
        return {}
    attrs.resolve_types(kind)
    keys = {}
    for key, field in fields_by_key(kind).items():
        has_default = field.default is not attrs.NOTHING
        keys[key] = Key(field.type, has_default or key in _NOT_ALWAYS_REQUIRED.get(kind, ()))
    return keys


def _unset_in_shape(written: dict[str, Plain], shape: type, path: PathKey) -> Iterator[PathKey]:
    """Yield the unset paths in the mapping that is *written* for a class of the model."""
    keys = keys_of(shape)
    for key, value in written.items():
        at = (*path, key)
        if key not in keys:
            continue
        if _is_null(value):
            if keys[key].is_optional:
                yield at
        elif key == "with" and isinstance(value, dict):
            is_indicator_of_slot = shape is Filling and not _has_value(written, "rule")
            yield from _unset_in_settings(value, at, may_await_target=is_indicator_of_slot)
        elif key in ("from", "post") and value == []:
            yield at
        elif key == "from" and isinstance(value, dict):
            yield from _unset_in_free_form(value, at)
        elif key != "post":  # the keys under `post` are periods, which the user names
            yield from _unset_paths(value, keys[key].kind, at)


def _has_value(mapping: Mapping[str, Plain], key: str) -> bool:
    return key in mapping and not _is_null(mapping[key])


def _unset_in_settings(
    settings: dict[str, Plain], path: PathKey, *, may_await_target: bool
) -> Iterator[PathKey]:
    """Yield the unset paths under `with`.

    In a unit's slot, a null target is one that is still awaited, so it stays. A ready criterion may call its target
    otherwise, such as `ceiling`. So any name that is not among the usual `SETTINGS` of indicators may be the target.
    """
    may_await_target = may_await_target and not _has_value(settings, TARGET)
    for name, value in settings.items():
        at = (*path, name)
        if _is_null(value):
            may_be_target = name == TARGET or name not in SETTINGS
            if not (may_await_target and may_be_target):
                yield at
        elif isinstance(value, dict) and list(value) != ["from"]:  # a table of bands or levels
            if "otherwise" in value and _is_null(value["otherwise"]):
                yield (*at, "otherwise")
        else:
            yield from _unset_in_free_form(value, at)


def _unset_in_free_form(value: Plain, path: PathKey) -> Iterator[PathKey]:
    """Yield the unset paths in a source, a tie-breaker or a decision table, which have no classes in the model.

    A source is what a line has under `from`. A program may have one class for all its forms, and so write
    `{mean: [a, b], ratio: null}`.
    """
    if isinstance(value, list):
        for number, item in enumerate(value):
            yield from _unset_in_free_form(item, (*path, number))
    elif isinstance(value, dict):
        for key, inner in value.items():
            is_row_for_any_values = key == "when" and inner == []
            if _is_null(inner) or is_row_for_any_values:
                yield (*path, key)
            elif key != "sum":  # it holds weights, by the user's own measures
                yield from _unset_in_free_form(inner, (*path, key))


def _unset_in_condition(value: Plain, path: PathKey) -> Iterator[PathKey]:
    """Yield the unset paths in a condition, such as `{rank: 1, points: null, class: null}`."""
    if isinstance(value, list):
        for number, item in enumerate(value):
            yield from _unset_in_condition(item, (*path, number))
    elif isinstance(value, dict):
        for key, inner in value.items():
            at = (*path, key)
            # Where a condition needs a name, as in `violation: ~`, even `~` or `null` is read as that name.
            is_only_name = len(value) == 1 and key in NAMED_CONDITIONS
            is_name = is_only_name or at[-2:] == ("earlier", "award")
            if not _is_null(inner):
                yield from _unset_in_condition(inner, at)
            elif not is_name:
                yield at
