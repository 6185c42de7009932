"""Keeps a drawn year from testing a mark whose criterion or line has dates, which is refused.

It draws nothing, so that each seed keeps the rest of its year.
"""

from __future__ import annotations

from collections.abc import Iterator

from covenant_rules._testing.years.year import Document


def replace_tests_of_dated_marks(covenant: Document, policy: Document) -> None:
    """Let each condition of *policy* on such a mark test the total instead; *policy* is changed in place."""
    dated = str([part for part in _documents_in(covenant["contents"]) if "valid" in part])
    marks = {
        name
        for name, measure in covenant["measures"].items()
        if measure.get("unit") == "points" and repr(name) in dated
    }
    for condition in list(_documents_in(policy)):
        if "measure" in condition and condition["measure"]["of"].partition("@")[0] in marks:
            del condition["measure"]
            condition["points"] = ">= 2"


def _documents_in(value: object) -> Iterator[Document]:
    """Yield every dict in *value*, at any depth."""
    if isinstance(value, dict):
        yield value
        value = list(value.values())
    if isinstance(value, list):
        for item in value:
            yield from _documents_in(item)
