"""The values of a document, as they were written."""

from __future__ import annotations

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
