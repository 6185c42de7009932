"""The figures of one unit at both stages: as it reported them, and as the appraiser decided them."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from attrs import frozen

from covenant_rules_server.models import Figure

SELF = Figure.Stage.SELF.value
FINAL = Figure.Stage.FINAL.value


class Answer(NamedTuple):
    """The value and the note in one row of a form. *pk* is the id of its `Figure`, and 0 until that is saved."""

    value: str = ""
    note: str = ""
    pk: int = 0


@frozen(eq=False)
class Answers:
    """The latest figures of a unit, by key: its *own*, and what the appraiser *decided* over them."""

    unit: str
    own: Mapping[str, Answer]
    decided: Mapping[str, Answer]

    def at(self, stage: str) -> Mapping[str, Answer]:
        """Return the answers that count at a stage: the unit's own, and at `FINAL` the appraiser's over them."""
        return self.own if stage == SELF else {**self.own, **self.decided}

    def shown(self, stage: str, key: str) -> Answer:
        """Return what a row of the form starts with; for the appraiser, the unit's value until there is a decision."""
        own = self.own.get(key, Answer())
        return own if stage == SELF else self.decided.get(key, Answer(own.value))

    def latest(self, key: str) -> int:
        """Return the id of the last figure under *key*, or 0."""
        return max(self.own.get(key, Answer()).pk, self.decided.get(key, Answer()).pk)

    def updated(self, stage: str, changes: Mapping[str, Answer]) -> Answers:
        """Return the answers with *changes* made at a stage."""
        if stage == SELF:
            return Answers(self.unit, {**self.own, **changes}, self.decided)
        return Answers(self.unit, self.own, {**self.decided, **changes})
