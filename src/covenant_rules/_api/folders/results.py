"""What is kept of a scored folder: plain values, which are cheap to send between processes."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from attrs import astuple, field, fields, frozen

from covenant_rules._common.diagnostics import Diagnostic, errors_among
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.language import Text


@frozen
class FolderRow:
    """One unit in the table of many folders. What is still open is None.

    Attributes:
        bloc: the bloc in which the unit is ranked, if its folder names one.
        low, high: the range of the total.
        class_, awards: the ids of what is given.
        undecided_classes, undecided_awards: the ids of what the unit may still get.
        themed: whether the folder is a themed movement.
        edition, covenant_title: those of the folder's covenant, which tell two years of a bloc apart.

    >>> import covenant_rules as cr
    >>> row = next(cr.score_folders("specs/nghe-an/du-thao")).rows[0]
    >>> row.folder, row.unit, row.rank
    ('2025', 'don-vi-b', 1)
    """

    folder: str
    bloc: str | None
    unit: str
    title: str
    stage: str
    status: str
    total: Decimal | None
    low: Decimal | None
    high: Decimal | None
    rank: int | None
    class_: str | None
    awards: tuple[str, ...]
    undecided_classes: tuple[str, ...]
    undecided_awards: tuple[str, ...]
    themed: bool
    edition: str = ""
    covenant_title: str = ""

    def to_dict(self) -> dict[str, Any]:
        """Return the row by the names of the table's columns, in which `class_` is `class`."""
        return dict(zip(COLUMNS, astuple(self, recurse=False), strict=True))


COLUMNS = tuple(column.name.removesuffix("_") for column in fields(FolderRow))


@frozen
class Fingerprint:
    """Hashes of a folder: of its covenant and units, and of their *totals* once somebody has reported."""

    bloc: bytes
    totals: bytes | None


@frozen
class ScoredFolder:
    """The rows of one folder, best first, and its diagnostics. A faulty folder has no rows.

    Attributes:
        folder: its path within the folder that was searched, or as it was listed.
        class_titles, award_titles: the titles of the ids in its rows.
        illustrative: whether some of its figures are noted as made up.

    >>> import covenant_rules as cr
    >>> [scored] = cr.score_folders(["nowhere"])
    >>> scored.rows, scored.errors[0].code
    ((), 'E101')
    """

    folder: str
    rows: tuple[FolderRow, ...]
    diagnostics: tuple[Diagnostic, ...]
    class_titles: Mapping[str, Text] = field(factory=FrozenDict, hash=False, repr=False)
    award_titles: Mapping[str, Text] = field(factory=FrozenDict, hash=False, repr=False)
    illustrative: bool = False
    _fingerprint: Fingerprint | None = field(
        default=None, alias="_fingerprint", kw_only=True, eq=False, repr=False
    )

    @property
    def errors(self) -> tuple[Diagnostic, ...]:
        """The diagnostics that kept the folder from being scored."""
        return errors_among(self.diagnostics)
