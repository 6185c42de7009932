"""What the parts of one bloc-year share while they are drawn."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Literal, TypeVar

from attrs import field, frozen

from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._testing.samples import Tape
from covenant_rules._testing.years.year import Document

T = TypeVar("T")

Feature = Literal[
    "awards",
    "blocs",
    "computed",
    "figures",
    "forfeits",
    "juries",
    "leave",
    "mergers",
    "nesting",
    "parts",
    "posts",
    "shorthand",
    "tasks",
]

COVENANT_ID = "sheet"
DIVIDED_UNIT = "divided"  # a former unit that two others have each taken half of
SOURCE = "Quy chế thi đua"
REASON = "theo quyết định của khối"


@frozen
class Drawing:
    """The source of choices, and what the parts drawn so far have declared.

    Attributes:
        without: the features that this year does not use.
        measures: the declaration of every measure, reported or computed.
        quantities: the values that a unit may report, by measure.
        targets: the settings that a unit registers, by line.
        penalties: the lines that can be waived.
    """

    tape: Tape
    registry: Registry
    without: frozenset[Feature]
    measures: dict[str, Document] = field(factory=dict)
    quantities: dict[str, Quantity] = field(factory=dict)
    targets: dict[str, dict[str, Quantity]] = field(factory=dict)
    penalties: list[str] = field(factory=list)

    def uses(self, feature: Feature, once_in: int = 1) -> bool:
        """Say yes once in *once_in* times, unless this year goes without *feature*."""
        return feature not in self.without and self.tape.one_in(once_in)

    def optional(self, *, once_in: int = 3, **options: Sequence[Any]) -> Document:
        """Return each key once in *once_in* times, with one of its options.

        `optional(most=[3, 4])` gives `{}`, `{"most": 3}` or `{"most": 4}`.
        """
        return {
            key: self.tape.of(values)
            for key, values in options.items()
            if self.tape.one_in(once_in)
        }

    def optional_citation(self) -> Document:
        """Return now and then the key `source`, which cites a regulation."""
        return self.optional(once_in=6, source=[SOURCE])

    def subset(self, items: Sequence[T], once_in: int = 2) -> list[T]:
        """Return each of *items* once in *once_in* times, in their order."""
        return [item for item in items if self.tape.one_in(once_in)]

    @property
    def when_missing_options(self) -> tuple[str, ...]:
        """What the covenant may say of a missing or rejected figure; the last two forfeit points or the class."""
        if "forfeits" in self.without:
            return ("pending",)
        return ("pending", "zero", "not_classified")
