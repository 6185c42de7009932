"""What the text above a table, or the name of its worksheet or file, says of all its figures."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from pathlib import PurePath

from covenant_rules.files.tabular.cells import UNIT
from covenant_rules.files.tabular.grid import Grid
from covenant_rules.files.tabular.labels import PERSON, column_role
from covenant_rules.files.tabular.layout import Figures
from covenant_rules.files.tabular.unit_headers import is_capitalised
from covenant_rules.files.tabular.vocabulary import Vocabulary
from covenant_rules.formula.units_of_measure import money_unit, stated_unit
from covenant_rules.text.names import clean_name
from covenant_rules.text.semantics import undone
from covenant_rules.text.stages import usual_stage

_UNNAMED_SHEET = re.compile(
    r"(sheet|trang[ _]?(tính)?|bảng|biểu|table|báo cáo|phụ lục|mẫu|kết quả|tổng hợp|data|số liệu)? ?\d*",
    re.IGNORECASE,
)


def read_caption(
    grid: Grid, rows: Sequence[int], vocabulary: Vocabulary, *, has_one_unit: bool = True
) -> Figures:
    """Return the unit, period, stage and unit of money of a table that stands under *rows*."""
    lines = [clean_name(line) for text in _texts(grid, rows) for line in text.splitlines()]
    sheet = grid.sheet.name if grid.sheet else ""
    stem = PurePath(grid.file).stem.replace("_", " ")
    names = [line.rpartition(":")[2].strip() for line in lines]
    periods = set(filter(None, map(vocabulary.period, [*names, sheet, stem])))
    stated_units = (money_unit(line) or stated_unit(line) for line in reversed(lines))
    stated_names = _stated_names(lines)
    stage = usual_stage(sheet) or ""
    if stage and vocabulary.unit(sheet) and not undone("stage-is-no-unit"):
        # One name does not give both the commune and the stage.
        if is_capitalised(sheet) and has_one_unit:
            stage = ""
        elif stated_names:
            sheet = ""
    return Figures(
        unit=_unit(stated_names, lines, sheet, stem, vocabulary),
        is_unit_stated=bool(stated_names),
        period=periods.pop() if len(periods) == 1 else "",
        stage=stage,
        unit_of_measure=next(filter(None, stated_units), ""),
    )


def _texts(grid: Grid, rows: Sequence[int]) -> Iterator[str]:
    yield grid.caption
    for row in rows:
        texts = [grid.text(row, column) for column in grid.filled_columns(row)]
        # A label and its answer may stand in two cells.
        yield "\n".join(texts).replace(":\n", ": ")


def _stated_names(lines: Sequence[str]) -> list[str]:
    """Return the person and the unit that lines such as `Đơn vị: …` name."""
    stated = {}
    for line in lines:
        label, _, answer = line.partition(":")
        name = answer.strip(" .…")
        if name and not (stated_unit(line) or money_unit(name)):
            stated[column_role(label)] = name
    return [stated[role] for role in (PERSON, UNIT) if role in stated]


def _unit(
    names: Sequence[str], lines: Sequence[str], sheet: str, stem: str, vocabulary: Vocabulary
) -> str:
    """Return whose table it is; empty where nothing says so, or two places disagree."""
    if not vocabulary.unit_titles:
        is_unnamed = (
            _UNNAMED_SHEET.fullmatch(sheet) or usual_stage(sheet) or vocabulary.period(sheet)
        )
        return next(iter(names), stem if is_unnamed else sheet)
    if names and not any(map(vocabulary.unit, names)):
        return names[0]
    units = set(filter(None, map(vocabulary.unit, [*(names or lines), sheet, stem])))
    return units.pop() if len(units) == 1 else ""
