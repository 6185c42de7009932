"""The columns of registered targets on the worksheet of units, such as "Chỉ tiêu 1.2"."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from attrs import frozen

from covenant_rules.model.terms import REGISTERED, Combine
from covenant_rules.office.covenant_xlsx.cell_syntax import choice_words
from covenant_rules.text.language import Text, fold_for_search, word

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
    """Say whether *text* heads a column of targets."""
    return re.match(r"(chi tieu|target)\b", fold_for_search(text), re.IGNORECASE) is not None


def target_columns(contents: object, *, has_indicators: bool = True) -> Iterator[TargetColumn]:
    """Yield the columns that the values of `contents` ask for; they may still be malformed.

    Without *has_indicators*, an indicator that has further lines gets none, as up to release 0.9.0.
    """
    earlier: dict[str, Values] = {}
    for written in _criteria(contents):
        name = str(written.get("id"))
        criterion = {**earlier.get(str(written.get("like")), {}), **written}
        earlier[name] = criterion
        lines = defaultdict(list)
        bodies = dict(_lines(criterion, name, has_indicators=has_indicators))
        for line_id, line in bodies.items():
            for setting, value in _mapping(line.get("with")).items():
                if value == REGISTERED:
                    evidence = str(list(_mapping(line.get("from")).values()))
                    lines[setting, evidence].append(line_id)
        settings = [setting for setting, _ in lines]
        for (setting, _), ids in lines.items():
            header = word("worksheets.target").filled(
                name if settings.count(setting) == 1 else ids[0]
            )
            if len(set(settings)) > 1:
                header = Text.same("{}, {}").filled(
                    header, choice_words("with").get(setting, setting)
                )
            # There, `from` only renames the measures of another criterion.
            is_borrowed = "use" in criterion or ("like" in written and "from" in criterion)
            # An indicator's own lines take the first numbers, so such an id may be one of those.
            is_shifted = "indicator" in criterion and ids[0].startswith(f"{name}/")
            yield TargetColumn(
                header,
                criterion.get("title", criterion.get("use")),
                setting,
                tuple(ids),
                criterion=name,
                figure=None if is_borrowed or is_shifted else _figure(bodies[ids[0]]),
                is_indicator="indicator" in bodies[ids[0]],
                made_lines=_made_lines(criterion, name) if settings == ["target"] else (),
            )


def _made_lines(criterion: Values, name: str) -> tuple[str, ...]:
    """Return the ids of the award of an indicator and of its bonus, where units register their target."""
    settings = _mapping(criterion.get("with"))
    if "indicator" not in criterion or settings.get("target") != REGISTERED:
        return ()
    return (f"{name}/1", f"{name}/2") if "each" in settings else (f"{name}/1",)


def _figure(line: Values) -> str | None:
    sources = list(_mapping(line.get("from")).values())
    if "indicator" in line:
        sources = [_mapping(line["indicator"]).get("figure")]
    return sources[0] if len(sources) == 1 and isinstance(sources[0], str) else None


def take_target(unit: dict[str, Any], column: TargetColumn) -> Any:
    """Take out of a registration what *column* can hold; lines with different targets keep them."""
    targets = unit.get("targets") or {}
    lines = column.lines
    if any(line in targets for line in column.made_lines):
        lines = column.made_lines  # a line's own target outweighs that of its criterion
    value, *others = (targets.get(line, {}).get(column.setting) for line in lines)
    if value is None or any(other != value for other in others):
        return None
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
    """Yield each line with the id that the loader gives it."""
    if "lines" not in criterion or (has_indicators and "indicator" in criterion):
        yield name, criterion
    for number, line in enumerate(_items(criterion.get("lines")), start=1):
        line_id = str(line.get("id", f"{name}/{number}"))
        yield from _with_members(line_id, line)


def _with_members(line_id: str, line: Values) -> Iterator[tuple[str, Values]]:
    yield line_id, line
    members = (member for combine in Combine for member in _items(line.get(combine)))
    for position, member in enumerate(members, start=1):
        yield from _with_members(str(member.get("id", f"{line_id}.{position}")), member)
