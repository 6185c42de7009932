"""Decide which columns say who a row is. Files, frames, `batch` and Spark all ask here.

A row's *name* stands in one column, or in two: a family name and then a given name. A *code* such as `CB01` tells
*namesakes* apart. An *office* beside a person's name does not, since the person may have moved.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from itertools import islice, pairwise

from attrs import evolve

from covenant_rules._common.language import fold_for_search
from covenant_rules._common.names import clean_name, name_key
from covenant_rules._common.semantics import undone
from covenant_rules._load.tabular.cells import UNIT
from covenant_rules._load.tabular.grid import Grid, cell_text
from covenant_rules._load.tabular.labels import PERSON, STAFF, column_role, is_ditto
from covenant_rules._load.tabular.vocabulary import Vocabulary

_WHOLE_NAME = "Họ và tên"
# `Họ`, `Họ đệm`, `Họ và tên lót`; and `Tên` (given name).
_FAMILY_NAME = re.compile(r"ho(,? (va )?(ten |chu )?(dem|lot))?")
_GIVEN_NAME = "ten"
_NO_LABEL = re.compile(r"|Unnamed: \d+")  # pandas names a blank header so
_CODE = re.compile(r"(ma( so)?|so hieu)( (?P<whose>.+))?")  # `Mã CB`, `Mã số cán bộ`, `Mã xã`
_RUN = re.compile(r"[0-9]+|[^\W0-9_]+")  # of digits, or of letters
_SEARCHED_ROWS = 70  # the titles, the header and a sample under it
_SEARCHED_COLUMNS = 8


def name_column[Column](labels: Mapping[Column, str]) -> Column | None:
    """Return the column that names each row's unit, by its label alone.

    People come before their offices, and names before codes.

    >>> name_column({1: "Đơn vị", 2: "Họ tên giáo viên"}), name_column({1: "Mã đơn vị", 2: "Xã"})
    (2, 2)
    """

    def precedence(column: Column) -> tuple[bool, bool, bool]:
        label = labels[column]
        return label != UNIT, label.lower().startswith("mã"), column_role(label) != PERSON

    columns = [column for column, label in labels.items() if column_role(label) in (UNIT, PERSON)]
    return min(columns, key=precedence, default=None)


def code_column(
    labels: Mapping[int, str], name_label: str, *, has_row_per_unit: bool
) -> int | None:
    """Return the column with the codes of those who are named under *name_label*.

    A bare `Mã` (code) counts only where a unit has one row. Elsewhere it may be the code of a measure or a task.
    """
    role = column_role(name_label)
    for column, label in labels.items():
        if match := _CODE.fullmatch(_bare(label)):
            whose = match["whose"]
            if whose is None:
                is_theirs = has_row_per_unit
            elif role == PERSON:
                is_theirs = re.fullmatch(STAFF, whose) is not None
            else:
                is_theirs = column_role(whose) == role
            if is_theirs:
                return column
    return None


def office_column(labels: Mapping[int, str], name_label: str) -> int | None:
    """Return the column that says where the people work who are named under *name_label*."""
    if column_role(name_label) != PERSON:
        return None
    return name_column({n: label for n, label in labels.items() if column_role(label) == UNIT})


def family_name_column(grid: Grid, vocabulary: Vocabulary) -> int | None:
    """Return the column of family names, if the given names follow in a column of their own.

    They stand under `Tên`, or are single words under the blank or merged right half of `Họ và tên`.
    """
    if UNIT in grid.keys or undone("people-are-told-apart"):
        return None
    rows = list(islice(grid.values, _SEARCHED_ROWS))
    is_frame = 0 in grid.values
    for index, row in enumerate(rows[:1] if is_frame else rows):
        texts = [grid.text(row, column) for column in range(1, _SEARCHED_COLUMNS + 1)]
        if UNIT in texts:  # a program's header
            return None
        for column, (left, right) in enumerate(pairwise(texts), 1):
            if _are_labels_of_halves(left, right):
                return column
            is_wide_label = _NO_LABEL.fullmatch(right) and column_role(left) == PERSON
            if is_wide_label and _holds_given_names(grid, rows[index + 1 :], column + 1):
                return None if _has_whole_names(grid, column, vocabulary) else column
    return None


def _has_whole_names(grid: Grid, column: int, vocabulary: Vocabulary) -> bool:
    """Say whether more names in *column* are registered alone than with the next word, such as `Nữ` (female)."""
    if not vocabulary.unit_titles:
        return False
    as_they_stand = 0
    joined = 0
    for row in islice(grid.values, _SEARCHED_ROWS):
        name, word = grid.text(row, column), grid.text(row, column + 1)
        if name and word:
            as_they_stand += bool(vocabulary.units(name))
            joined += bool(vocabulary.units(f"{name} {word}"))
    return as_they_stand > joined


def _are_labels_of_halves(left: str, right: str) -> bool:
    if len(right) > len(_GIVEN_NAME) or _bare(right) != _GIVEN_NAME:
        return False
    return bool(_FAMILY_NAME.fullmatch(_bare(left))) or column_role(left) == PERSON


def _holds_given_names(grid: Grid, rows: Iterable[int], column: int) -> bool:
    """Say whether most names have a capitalised word after them in *column*; a total or a signer has none."""
    words = [grid.text(row, column) for row in rows if grid.text(row, column - 1)]
    filled = [word for word in words if word]
    given_names = [word for word in filled if word.isalpha() and word[0].isupper()]
    return 2 * len(given_names) > len(filled)


def with_whole_names(grid: Grid, column: int | None) -> Grid:
    """Return *grid* with each given name moved behind the family name in *column*, if there is such a column."""
    if column is None:
        return grid
    values: dict[int, Sequence[object]] = {}
    is_under_other_header = False
    for row, cells in grid.values.items():
        family, given = grid.text(row, column), grid.text(row, column + 1)
        name = f"{family} {given}".strip()
        if _are_labels_of_halves(family, given):
            # Under a wide `Họ và tên`, the two labels are only a second row of the header.
            name = "" if column_role(grid.text(row - 1, column)) == PERSON else _WHOLE_NAME
            is_under_other_header = False
        elif column_role(family):
            name = family
            is_under_other_header = not _NO_LABEL.fullmatch(given)
        # A title above the table, such as `Đơn vị:` beside `Sở Nội vụ`, keeps its cells.
        is_title = family.endswith(":")
        if given and not (is_under_other_header or is_title):
            values[row] = [*cells[: column - 1], name, "", *cells[column + 1 :]]
        else:
            values[row] = cells
    return evolve(grid, values=values)


def identity_key(text: str) -> str:
    """Return what all spellings of a code or an office share; empty for a dash or a ditto mark, which name none.

    Excel drops the zeros before a code that it takes for a number.

    >>> [identity_key(text) for text in ("CB01", "cb-1", "00123", "-", "nt")]
    ['cb 1', 'cb 1', '123', '', '']
    """
    if is_ditto(text):
        return ""
    return " ".join(run.lstrip("0") or "0" for run in _RUN.findall(name_key(text)))


def name_with_code(name: str, code: object) -> str:
    """Return the name under which a namesake is scored.

    >>> name_with_code("Nguyễn Văn An", "CB01")
    'Nguyễn Văn An (CB01)'
    """
    return f"{name} ({cell_text(code)})"


def _bare(label: str) -> str:
    return fold_for_search(clean_name(label))
