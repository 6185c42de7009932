"""The names by which a frame or a scenario sets a target that several lines of one criterion share."""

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
                if isinstance(bound, Constant | Symbol):
                    ids = dict.fromkeys([line.id, *_other_ids(criterion, line, setting)])
                    names[line.id, setting] = tuple((name, setting) for name in ids)
    return names


def settings_by_line(covenant: Covenant, given: Mapping[Key, _Value]) -> dict[Key, _Value]:
    """Return the *given* settings by (line, setting); that of a criterion goes to each line that shares it."""
    values = {}
    for key, names in setting_names(covenant).items() if given else ():
        name = next((name for name in names if name in given), None)
        if name is not None:
            values[key] = given[name]
    return values


def _other_ids(criterion: Criterion, line: Line, setting: str) -> list[str]:
    """Return the other ids under which *setting* may be given: the criterion's, and those of lines sharing it."""
    having = [other for other in criterion.lines if setting in other.bound]
    registered = [other for other in having if setting not in other.settings]
    alike = [
        other
        for other in having
        if set(other.measures) == set(line.measures)
        and other.settings.get(setting) == line.settings.get(setting)
    ]
    ids = []
    if alike == (registered or having) or (criterion.ready is not None and line in registered):
        ids.append(criterion.id)
    # Lines that a covenant writes itself may hold one figure against two targets.
    if line.is_of_indicator and any(target.setting == setting for target in targets_of(line)):
        ids += [other.id for other in alike]
    return ids
