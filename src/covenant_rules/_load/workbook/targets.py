"""The columns of registered targets on the worksheet of units, such as "Chỉ tiêu 1.2" (target 1.2).

A line asks for a target where a setting under `with` has the value `registered`. Its *evidence* is the measures under
`from`. An *indicator* has no written line: the loader makes `1.2/1` for its points and `1.2/2` for its bonus.
The columns are found in plain values that the loader has not checked yet, so any of them may be malformed.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from attrs import frozen

from covenant_rules._common.language import Text, fold_for_search, word
from covenant_rules._engine.model.terms import REGISTERED, Combine
from covenant_rules._load.workbook.cell_words import choice_words

Values = Mapping[str, Any]


@frozen
class TargetColumn:
    """One number that each unit registers: a *setting* of all *lines* that look at the same evidence.

    *figure* is the id of that evidence, where it is a single measure. The server writes the target of an
    indicator under the lines that the loader makes of it, its *made_lines*.
    """

    header: Text
    title: Any
    setting: str
    lines: tuple[str, ...]
    criterion: str
    figure: str | None
    is_indicator: bool
    made_lines: tuple[str, ...] = ()


def is_target_header(text: str) -> bool:
    """Say whether *text* heads a column of targets: it begins with `Chỉ tiêu` or `Target`."""
    return re.match(r"(chi tieu|target)\b", fold_for_search(text), re.IGNORECASE) is not None


def target_columns(contents: object, *, has_indicators: bool = True) -> Iterator[TargetColumn]:
    """Yield the columns that the criteria under *contents* ask for.

    Without *has_indicators*, an indicator that has further lines gets none, as up to release 0.9.0.
    """
    earlier: dict[str, Values] = {}
    for written in _criteria(contents):
        name = str(written.get("id"))
        model = earlier.get(str(written.get("like")), {})  # `like` copies an earlier criterion
        criterion = {**model, **written}
        earlier[name] = criterion
        # In a ready criterion (`use`) or a copy, `from` only renames the measures of the original. It then does not
        # tell which figure a target is for.
        is_borrowed = "use" in criterion or ("like" in written and "from" in criterion)
        lines = dict(_lines(criterion, name, has_indicators=has_indicators))
        yield from _columns_of(criterion, name, lines, is_borrowed=is_borrowed)


def _columns_of(
    criterion: Values, name: str, lines: Mapping[str, Values], *, is_borrowed: bool
) -> Iterator[TargetColumn]:
    """Yield a column for each number that units must register for one criterion, whose id is *name*.

    Lines that read the same measures and leave the same setting open, such as a scoring line and its bonus, share a
    column. If the criterion *is_borrowed* from a sector or from another criterion, the measure is not known here.
    """
    line_ids_by_target = defaultdict(list)
    for line_id, line in lines.items():
        evidence = str(list(_mapping(line.get("from")).values()))
        for setting, value in _mapping(line.get("with")).items():
            if value == REGISTERED:
                line_ids_by_target[setting, evidence].append(line_id)
    settings = [setting for setting, _ in line_ids_by_target]
    for (setting, _), line_ids in line_ids_by_target.items():
        first_id = line_ids[0]
        # The loader numbers the lines that it makes for an indicator first. So `1.2/1` may mean one of those, not
        # the first written line, and we cannot be sure of its measure.
        is_id_ambiguous = "indicator" in criterion and first_id.startswith(f"{name}/")
        yield TargetColumn(
            header=_header(name, first_id, setting, settings),
            title=criterion.get("title", criterion.get("use")),
            setting=setting,
            lines=tuple(line_ids),
            criterion=name,
            figure=None if is_borrowed or is_id_ambiguous else _figure(lines[first_id]),
            is_indicator="indicator" in lines[first_id],
            # Only where this is the criterion's one column can it stand for the indicator's generated lines too.
            made_lines=_made_lines(criterion, name) if settings == ["target"] else (),
        )


def _header(criterion_id: str, line_id: str, setting: str, all_settings: Sequence[str]) -> Text:
    """Return a header such as `Target 1.2`; it names the line or the setting where the criterion has several."""
    number = criterion_id if all_settings.count(setting) == 1 else line_id
    header = word("worksheets.target").filled(number)
    if len(set(all_settings)) > 1:
        header = Text.same("{}, {}").filled(header, choice_words("with").get(setting, setting))
    return header


def _made_lines(criterion: Values, name: str) -> tuple[str, ...]:
    """Return the ids of the award of an indicator and of its bonus, where units register their target."""
    settings = _mapping(criterion.get("with"))
    if "indicator" not in criterion or settings.get("target") != REGISTERED:
        return ()
    has_bonus = "each" in settings
    return (f"{name}/1", f"{name}/2") if has_bonus else (f"{name}/1",)


def _figure(line: Values) -> str | None:
    """Return the id of the one measure that a line or an indicator reads; None if it reads anything else."""
    sources = list(_mapping(line.get("from")).values())
    if "indicator" in line:
        sources = [_mapping(line["indicator"]).get("figure")]
    return sources[0] if len(sources) == 1 and isinstance(sources[0], str) else None


def take_target(unit: dict[str, Any], column: TargetColumn) -> Any:
    """Move the target of *column* out of a unit's registration, and return it to be written into the unit's cell.

    One cell can hold only one value for all of the column's lines. Where they have no target or different ones, the
    registration stays as it is, and the result is None.
    """
    targets = unit.get("targets") or {}
    lines = column.lines
    # An indicator's target may stand under its criterion, `1.2`, or under its generated lines, `1.2/1`. Those win.
    if any(line in targets for line in column.made_lines):
        lines = column.made_lines
    value, *others = (targets.get(line, {}).get(column.setting) for line in lines)
    if value is None or any(other != value for other in others):
        return None
    # Remove it from both places, and leave no empty mapping behind.
    for line in targets.keys() & {*lines, *column.lines}:
        targets[line].pop(column.setting, None)
        if not targets[line]:
            del targets[line]
    if not targets:
        del unit["targets"]
    return value


def _mapping(value: object) -> Values:
    return value if isinstance(value, dict) else {}


def _items(value: object) -> Iterable[Values]:
    return map(_mapping, value) if isinstance(value, list) else ()


def _criteria(nodes: object) -> Iterator[Values]:
    for node in _items(nodes):
        yield from _criteria(node["criteria"]) if "criteria" in node else [node]


def _lines(criterion: Values, name: str, *, has_indicators: bool) -> Iterator[tuple[str, Values]]:
    """Yield each line with the id that the loader gives it, such as `1.2/1`.

    A criterion that holds its rule or its indicator itself counts as a line with its own id.
    """
    if "lines" not in criterion or (has_indicators and "indicator" in criterion):
        yield name, criterion
    for number, line in enumerate(_items(criterion.get("lines")), start=1):
        line_id = str(line.get("id", f"{name}/{number}"))
        yield from _with_members(line_id, line)


def _with_members(line_id: str, line: Values) -> Iterator[tuple[str, Values]]:
    """Yield a line and, if it is a group such as `best_of`, its members, whose ids are like `1.2/1.1`."""
    yield line_id, line
    members = (member for combine in Combine for member in _items(line.get(combine)))
    for position, member in enumerate(members, start=1):
        yield from _with_members(str(member.get("id", f"{line_id}.{position}")), member)
