"""The signal that a table must be scored unit by unit, which any step may raise."""

from __future__ import annotations

from collections.abc import Sequence

from covenant_rules._common.diagnostics import Diagnostic

FEWEST_ROWS = 2_000  # fewer take only about a second unit by unit


class NotPlainError(Exception):
    """The table is not one for columns: it is read like the reports of a folder.

    *problems* are what to say if it cannot be read that way either. *cause* is the key in `unit_by_unit.toml`
    that tells why, if the table is too large for that way.
    """

    def __init__(self, problems: Sequence[Diagnostic] = (), *, cause: str = "layout") -> None:
        super().__init__()
        self.problems = problems
        self.cause = cause
