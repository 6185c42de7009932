"""The values of a document, as they were written."""

from __future__ import annotations

from typing import Any

from attrs import frozen


@frozen
class Scalar:
    """One value as it was written; *quoted* says whether it stood in quotes or in a block."""

    text: str
    quoted: bool = False

    @property
    def is_null(self) -> bool:
        """Whether nothing was written."""
        return not self.quoted and self.text in ("", "~", "null")


Plain = Scalar | list["Plain"] | dict[str, "Plain"]


def python_values(value: Plain) -> Any:
    """Return *value* as dicts, lists, text and None."""
    if isinstance(value, Scalar):
        return None if value.is_null else value.text
    if isinstance(value, list):
        return [python_values(member) for member in value]
    return {key: python_values(member) for key, member in value.items()}
