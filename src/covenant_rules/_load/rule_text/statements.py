"""What the sentences of a rule say, as data."""

from __future__ import annotations

from fractions import Fraction
from typing import Literal, TypeAlias

from attrs import frozen

from covenant_rules._common.language import Text, number_text, word
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.model.terms import NO_MAXIMUM, NotApplicable

Sign = Literal["bonus", "penalty"]
MAX_QUOTED = 90


@frozen
class Origin:
    """Where words stand.

    Attributes:
        row: the row of a table; empty for a typed rule.
        name: the id that a measure about these words should have, if it is free.
        title: the title of such a measure, where it must be that of the row.
        is_title: whether the words name the criterion, so that they need not state a rule.
        is_beside: whether they stand in the row of the criterion, and so have no score of their own.
    """

    row: str = ""
    name: str = ""
    title: str = ""
    is_title: bool = False
    is_beside: bool = False


@frozen
class Threshold:
    """The values of one figure for which a condition holds, and the other *words* of the condition."""

    band: Band
    unit: str
    words: str


@frozen
class Rate:
    """An amount is given for each case, or for each *step* of a figure.

    Attributes:
        unit: what is counted, where the words name it after a slash; `%` for steps of per cents.
        direction: on which side of a target the steps lie, if the words say so.
        is_implied: whether only a number says so, as in `vắng 01 buổi`.
    """

    step: Fraction = Fraction(1)
    unit: str = ""
    direction: Literal["above", "below", ""] = ""
    is_implied: bool = False

    @property
    def is_step(self) -> bool:
        """Whether it measures a distance, and does not count cases."""
        return self.unit == "%" or self.step != 1


@frozen
class Share:
    """Points in proportion to a share.

    Attributes:
        parts: the name of each numerator, with the points that it gives when it is the whole.
        whole: the name of the denominator; empty where the share is named as such.
        target: the per cent at which all points are reached.
        of_level: whether the points are those of the band that the share is in.
    """

    parts: tuple[tuple[str, Fraction], ...]
    whole: str = ""
    target: Fraction = Fraction(100)
    of_level: bool = False


@frozen(eq=False)
class Clause:
    """A condition and the points that follow from it. Two clauses in the same words are still two.

    Attributes:
        points: the amount; of a share, the most that it gives.
        sign: whether the words add or take the amount; None where they only give it.
        lead: the words above it that say what it is about.
        opens: whether it is the first clause of its sentence.
        line: the number of its line among those of the criterion.
        depth: how far its line is indented by its bullet.
        is_verbless: whether the points only stand beside the words, without a verb.
        is_for_all: whether its zero is that of the whole criterion.
        is_entered: whether a person enters an amount, up to *points*.
        only_if_full: whether it counts only for a unit that has the full standard points.
        choice: what it shares with the clauses of which only one counts.
        list_of: the row directly above its own, in a table.
        has_total_cap: whether its own cap may be meant for other clauses too, as one that says “tổng” (total) may.
        shared_cap: the cap that limits it together with other clauses of its sentence.
    """

    text: str
    origin: Origin
    condition: str
    points: Fraction
    sign: Sign | None = None
    threshold: Threshold | None = None
    rate: Rate | None = None
    share: Share | None = None
    at_most: Fraction | None = None
    round_to: Fraction | None = None
    lead: str = ""
    opens: bool = True
    line: int = 0
    depth: int = 0
    is_verbless: bool = False
    is_for_all: bool = False
    is_entered: bool = False
    is_veto: bool = False
    only_if_full: bool = False
    choice: Origin | None = None
    list_of: Origin | None = None
    has_total_cap: bool = False
    shared_cap: Cap | None = None

    @property
    def most(self) -> Fraction:
        """The most that it gives or takes; `NO_MAXIMUM` for an amount for each case that has no cap."""
        return (self.at_most or NO_MAXIMUM) if self.rate else self.points


@frozen
class Cap:
    """The most that several clauses give or take together; *section* is the number that it names.

    A cap that clauses of its sentence share *is_certain* if its words or its place leave no other reading.
    """

    text: str
    origin: Origin
    points: Fraction
    sign: Sign | None = None
    section: str = ""
    is_total: bool = False
    is_certain: bool = False


@frozen
class Exemption:
    """The criterion may not apply to a unit; *treatment* is None where the words do not say what follows."""

    text: str
    origin: Origin
    treatment: NotApplicable | None


@frozen
class Definition:
    """What a letter of a formula stands for."""

    text: str
    origin: Origin
    name: str


@frozen
class Judgement:
    """Words that leave the points to people."""

    text: str
    origin: Origin


@frozen
class Requirement:
    """Words with a figure that say nothing about points. They are listed, and hinder no rule."""

    text: str
    origin: Origin


@frozen
class Unread:
    """Words about points, or a condition, that the grammar does not cover."""

    text: str
    origin: Origin


Statement: TypeAlias = Clause | Cap | Exemption | Definition | Judgement | Requirement | Unread


@frozen
class Note:
    """Something that a person should look at; *key* names its words in the catalogue `drafting`."""

    origin: Origin
    key: str
    values: tuple[object, ...] = ()

    @property
    def reason(self) -> Text:
        """The note in words."""
        return word(f"drafting.{self.key}").filled(*map(_quotable, self.values))


class NotUnderstoodError(Exception):
    """No rule can be made from a text, for the reason that *note* gives."""

    def __init__(self, origin: Origin, key: str, *values: object) -> None:
        super().__init__(key)
        self.note = Note(origin, key, values)


def _quotable(value: object) -> object:
    """Return a value as a note prints it: a number in both languages, and a long text without its middle."""
    if isinstance(value, Fraction):
        return Text(vi=number_text(value, "vi"), en=number_text(value, "en"))
    if isinstance(value, str) and len(value) > MAX_QUOTED:
        half = MAX_QUOTED // 2
        return f"{value[:half].rstrip()} … {value[-half:].lstrip()}"
    return value
