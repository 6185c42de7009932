"""The names by which a data frame or a scenario sets a target that several lines of one criterion share.

A scoring line and its bonus often have one target. It can then be set once, under the id of their criterion.
A line's `bound` holds all its settings. Its `settings` hold only the fixed numbers, not those to be registered.
"""

from __future__ import annotations

from collections.abc import Mapping

from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.covenant import Covenant, Criterion, Line
from covenant_rules._engine.compiled.targets import targets_of
from covenant_rules._engine.formula.tree import Constant, Symbol

Key = tuple[str, str]  # the id of a line or criterion, and the name of a setting


@once_per_value
def setting_names(covenant: Covenant) -> Mapping[Key, tuple[Key, ...]]:
    """Return, for each numeric setting of each line, the (id, setting) pairs that may set it, the line's own first."""
    names = {}
    for criterion in covenant.criteria:
        for line in criterion.lines:
            for setting, bound in line.bound.items():
                if isinstance(bound, Constant | Symbol):  # a number, fixed or to be registered
                    ids = dict.fromkeys([line.id, *_common_ids(criterion, line, setting)])
                    names[line.id, setting] = tuple((name, setting) for name in ids)
    return names


def settings_by_line[Value](covenant: Covenant, given: Mapping[Key, Value]) -> dict[Key, Value]:
    """Return the *given* settings by (line, setting); that of a criterion goes to each line that shares it."""
    if not given:
        return {}
    values = {}
    for key, names in setting_names(covenant).items():
        name = next((name for name in names if name in given), None)
        if name is not None:
            values[key] = given[name]
    return values


def _common_ids(criterion: Criterion, line: Line, setting: str) -> list[str]:
    """Return the ids under which a program may give the *setting* of *line* once, for all lines that share it.

    If the scoring line `1.1/1` and its bonus `1.1/2` have one target, it can be given once under `1.1`. For an
    indicator, it can also be given under either line.
    """
    sharing = [other for other in criterion.lines if _share_setting(line, other, setting)]
    meant = _lines_meant_by_id(criterion, setting)
    # As in registrations, a ready criterion takes a unit's number once, even if its lines read different figures.
    is_registered_for_ready_criterion = criterion.ready is not None and setting not in line.settings
    ids = []
    # Any other criterion's id may be used only if it means just the lines that share this number.
    if is_registered_for_ready_criterion or meant == sharing:
        ids.append(criterion.id)
    # Only the lines of an indicator surely have one target. Hand-written ones may compare a figure with two.
    if line.is_of_indicator and any(target.setting == setting for target in targets_of(line)):
        ids += [other.id for other in sharing]
    return ids


def _lines_meant_by_id(criterion: Criterion, setting: str) -> list[Line]:
    """Return the lines of *criterion* that leave *setting* to units; if none does, all that fix it."""
    with_setting = [line for line in criterion.lines if setting in line.bound]
    return [line for line in with_setting if setting not in line.settings] or with_setting


def _share_setting(line: Line, other: Line, setting: str) -> bool:
    """Say whether two lines have the same measures, and both leave *setting* to units or fix it at one number."""
    if setting not in other.bound:
        return False
    has_same_measures = set(other.measures) == set(line.measures)
    return has_same_measures and other.settings.get(setting) == line.settings.get(setting)
