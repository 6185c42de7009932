"""The named corrections: every change by which the same input gives another result than in an earlier release.

Each is a table in a TOML file of this folder. `verify` prints its `vi` or `en`. The reference of the manual also prints
its `touched_if` and `details`, if it has them.
"""

from __future__ import annotations

import tomllib
from collections.abc import Callable
from functools import cache
from pathlib import Path

from attrs import frozen

from covenant_rules._common.language import Text


@frozen
class Correction:
    """One change of results.

    Attributes:
        name: what the engine asks `undone` for.
        wrong_in: the versions of the scoring semantics that lack it.
        in_rules: whether it changed the formula that is read from a plugin; the engine then has nothing to undo.
    """

    name: str
    description: Text
    wrong_in: tuple[int, ...]
    in_rules: bool = False


@cache
def all_corrections() -> tuple[Correction, ...]:
    """Return the corrections that the TOML files of this package list."""
    corrections = []
    for path in sorted(Path(__file__).parent.glob("*.toml")):
        for name, entry in tomllib.loads(path.read_text(encoding="utf-8")).items():
            description = Text(vi=entry["vi"], en=entry["en"])
            in_rules = entry.get("in_rules", False)
            wrong_in = tuple(entry["wrong_in"])
            corrections.append(Correction(name, description, wrong_in, in_rules))
    return tuple(corrections)


def corrections_since(semantics: int) -> list[Correction]:
    """Return the corrections of the engine that version *semantics* lacks."""
    return [one for one in all_corrections() if semantics in one.wrong_in and not one.in_rules]


def rule_corrections_since(semantics: int) -> list[Correction]:
    """Return the corrections in the reading of rules that version *semantics* lacks."""
    return [one for one in all_corrections() if semantics in one.wrong_in and one.in_rules]


def decisive_corrections(
    corrections: list[Correction], reproduces: Callable[[list[Correction]], bool]
) -> list[Correction]:
    """Return those of *corrections* that a record depends on, given that undoing them all reproduces it.

    Every question costs a replay and few corrections touch any one record, so they are searched by halves.
    """

    def search(assumed: list[Correction], candidates: list[Correction]) -> list[Correction]:
        if reproduces(assumed):
            return []
        if len(candidates) <= 1:
            return candidates
        middle = len(candidates) // 2
        later = search(assumed + candidates[:middle], candidates[middle:])
        return search(assumed + later, candidates[:middle]) + later

    return search([], corrections)
