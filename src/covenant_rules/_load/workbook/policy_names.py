"""Find each name in the plain values of `awards.yaml`, with its *sort*: what it names there, such as a class or a unit.

The same word may be the title of a class, a level of a measure and a kind of violation. Only its key tells which.
A value of the wrong shape stays as it is, for the loader to report.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Annotated, Any, get_args, get_origin

import attrs

from covenant_rules._common.language import Text
from covenant_rules._compiler.structuring import fields_by_key
from covenant_rules._engine.model.conditions import Condition
from covenant_rules._engine.model.policy import Base

Rename = Callable[[str, str], str]  # takes a name and its sort

OTHER = "other"  # the sort of a key, a number or a kind of violation in a condition
CLASS_OF_PERIOD = "class of a period"
# The sorts of which each name is the id of a row about awards.
RULE_SORTS = ("class", CLASS_OF_PERIOD, "award", "earlier", "veto", "condition", "ballot", "report")
_NESTING = ("not", "unit", "any", "all")
# The sort of what a condition names, as in `passed: bau`, or of what the base of a quota names.
_SORT_BY_KIND = {
    "registered": "award",
    "veto": "veto",
    "reported": "report",
    "group": "group",
    "class": "class",
    "award": "award",
    "passed": "ballot",
    "holds": "condition",
}
# The same for a condition with several keys, as in `earlier: {award: co, running: 2}`.
_SORT_BY_KIND_AND_KEY = {
    ("points", "of"): "node",
    ("percent", "of"): "node",
    ("measure", "of"): "measure",
    ("earlier", "award"): "earlier",
    ("periods", "class"): CLASS_OF_PERIOD,
    ("periods", "among"): "period",
}
# The model declares these fields as plain text, since they also take a word such as `none`.
_CLASS_KEYS = ("otherwise", "vetoed")


def level_of(measure: object) -> str:
    """Return the sort of the levels of *measure*, which may have its period, as `mark@q1` has."""
    return f"level of {str(measure).partition('@')[0]}"


def rename_names(value: Any, declared_type: Any, rename: Rename) -> Any:
    """Return *value*, which writes a *declared_type* of the model, with *rename* applied to each name in it.

    >>> from covenant_rules._engine.model.policy import Gone
    >>> rename_names({"unit": "An", "from": "Cờ", "because": "An"}, Gone, lambda name, sort: f"{sort} {name}")
    {'unit': 'person An', 'from': 'from Cờ', 'because': 'An'}
    """
    inner_types = [inner for inner in get_args(declared_type) if inner is not type(None)]
    is_optional = len(inner_types) < len(get_args(declared_type))
    is_stated = getattr(declared_type, "__metadata__", ()) == ("stated",)
    if is_optional or is_stated:  # `T | None` and `Stated[T]` are treated as `T`
        return rename_names(value, inner_types[0], rename)
    if declared_type == Condition:
        return rename_in_condition(value, rename)
    if declared_type is Base:
        return _rename_in_base(value, rename)
    if get_origin(declared_type) is Annotated:  # a name, such as `Annotated[str, "award"]`
        return _rename_texts(value, declared_type.__metadata__[0], rename)
    match value, inner_types:
        case list(), [item_type, *_]:
            return [rename_names(item, item_type, rename) for item in value]
        case dict(), [key_type, item_type] if get_origin(declared_type) is not tuple:
            return {
                rename_names(key, key_type, rename): rename_names(item, item_type, rename)
                for key, item in value.items()
            }
        case dict(), [] if attrs.has(declared_type) and declared_type is not Text:
            return _rename_in_fields(value, declared_type, rename)
    return value


def _rename_in_fields(body: dict[str, Any], shape: type, rename: Rename) -> dict[str, Any]:
    fields = fields_by_key(attrs.resolve_types(shape))
    renamed = dict(body)
    for key in body.keys() & fields.keys():
        if key in _CLASS_KEYS:
            renamed[key] = _rename_texts(body[key], "class", rename)
        else:
            renamed[key] = rename_names(body[key], fields[key].type, rename)
    return renamed


def rename_in_condition(condition: Any, rename: Rename) -> Any:
    """Return a condition, or a list of them, with *rename* applied to each key and text in it.

    >>> rename_in_condition({"not": {"passed": "Bầu"}}, lambda name, sort: "bau" if sort == "ballot" else name)
    {'not': {'passed': 'bau'}}
    """
    if isinstance(condition, list):
        return [rename_in_condition(part, rename) for part in condition]
    if not isinstance(condition, dict):
        return condition
    renamed = {}
    for written_kind, operand in condition.items():
        kind = rename(written_kind, OTHER)
        if kind in _NESTING:
            renamed[kind] = rename_in_condition(operand, rename)
        elif isinstance(operand, dict):
            renamed[kind] = _rename_in_settings(kind, operand, rename)
        else:
            renamed[kind] = _rename_texts(operand, _SORT_BY_KIND.get(kind, OTHER), rename)
    return renamed


def _rename_in_settings(kind: str, settings: dict[str, Any], rename: Rename) -> dict[str, Any]:
    """Return the settings of a condition of some *kind*, such as `{of: late, is: "< 3"}` of `measure`, renamed."""
    renamed = {}
    for written_key, value in settings.items():
        key = rename(written_key, OTHER)
        if (kind, key) == ("measure", "is"):
            sort = level_of(_rename_texts(settings.get("of"), "measure", rename))
        else:
            sort = _SORT_BY_KIND_AND_KEY.get((kind, key), OTHER)
        renamed[key] = _rename_texts(value, sort, rename)
    return renamed


def _rename_in_base(base: Any, rename: Rename) -> Any:
    """Return the base of a quota, which a cell holds as `{"class": "tot, kha"}`, renamed."""
    if not isinstance(base, dict):
        return base
    renamed = dict(base)
    for kind, names in base.items():
        if kind not in _SORT_BY_KIND or not isinstance(names, str):
            continue
        sort = _SORT_BY_KIND[kind]
        renamed[kind] = rename(names, sort)  # one title may have a comma
        parts = [name.strip() for name in names.split(",")]
        renamed_parts = [rename(name, sort) for name in parts]
        if renamed[kind] == names and renamed_parts != parts:
            renamed[kind] = ", ".join(renamed_parts)
    return renamed


def _rename_texts(value: Any, sort: str, rename: Rename) -> Any:
    if isinstance(value, list):
        return [_rename_texts(item, sort, rename) for item in value]
    return rename(value, sort) if isinstance(value, str) else value
