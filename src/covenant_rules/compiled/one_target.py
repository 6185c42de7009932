"""The names by which a data frame or a scenario sets a target that several lines of one criterion share.

A scoring line and its bonus often have one target. It can then be set once, under the id of their criterion.
A line's `bound` holds all its settings. Its `settings` hold only the fixed numbers, not those to be registered.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import TypeVar

from covenant_rules.compiled.covenant import Covenant, Criterion, Line
from covenant_rules.compiled.targets import targets_of
from covenant_rules.formula.tree import Constant, Symbol
from covenant_rules.text.memo import once_per_value

Key = tuple[str, str]  # the id of a line or criterion, and the name of a setting
_Value = TypeVar("_Value")


@once_per_value
def setting_names(covenant: Covenant) -> Mapping[Key, tuple[Key, ...]]:
    """Return, for each numeric setting of each line, the (id, setting) pairs that may set it, the line's own first."""
    names = {}
    for criterion in covenant.criteria:
        for line in criterion.lines:
            for setting, bound in line.bound.items():
                if isinstance(bound, Constant | Symbol):  # a number, fixed or to be registered
                    ids = dict.fromkeys([line.id, *_other_ids(criterion, line, setting)])
                    names[line.id, setting] = tuple((name, setting) for name in ids)
    return names


def settings_by_line(covenant: Covenant, given: Mapping[Key, _Value]) -> dict[Key, _Value]:
    """Return the *given* settings by (line, setting); that of a criterion goes to each line that shares it."""
    if not given:
        return {}
    values = {}
    for key, names in setting_names(covenant).items():
        name = next((name for name in names if name in given), None)
        if name is not None:
            values[key] = given[name]
    return values


def _other_ids(criterion: Criterion, line: Line, setting: str) -> list[str]:
    """Return the ids, besides the line's own, under which a program may give the *setting* of *line*.

    If the scoring line `1.1/1` and its bonus `1.1/2` have one target, it can be given once under `1.1`. For an
    indicator, it can also be given under either line.
    """
    with_setting = [other for other in criterion.lines if setting in other.bound]
    # Those that leave the number to each unit; `settings` holds only fixed numbers.
    registering = [other for other in with_setting if setting not in other.settings]
    # Lines share the setting if they have the same measures, and all register it or all fix it at one number.
    sharing = [
        other
        for other in with_setting
        if set(other.measures) == set(line.measures)
        and other.settings.get(setting) == line.settings.get(setting)
    ]
    ids = []
    # The criterion's id means the lines that leave the setting to units, or if none does, all that have it.
    # It may be used if those are exactly the lines that share it, and for any setting that a ready criterion
    # leaves to units.
    is_unambiguous = sharing == (registering or with_setting)
    is_registered_for_ready_criterion = criterion.ready is not None and line in registering
    if is_unambiguous or is_registered_for_ready_criterion:
        ids.append(criterion.id)
    # Only the lines of an indicator surely have one target. Hand-written ones may compare a figure with two.
    if line.is_of_indicator and any(target.setting == setting for target in targets_of(line)):
        ids += [other.id for other in sharing]
    return ids
