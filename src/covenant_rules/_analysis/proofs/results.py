"""What `prove` returns: an answer to each question, with the reports that show it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from enum import StrEnum
from fractions import Fraction
from typing import TypeAlias

from attrs import field, frozen

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._engine.rules.rule import Better

Reported: TypeAlias = Fraction | bool | date | str


class Verdict(StrEnum):
    """Whether a claim holds for every report, fails for some, or neither could be shown."""

    PROVED = "proved"
    REFUTED = "refuted"
    UNDECIDED = "undecided"


class Question(StrEnum):
    """What is claimed."""

    GREATEST = "greatest"  # no report gets more than the witness
    LEAST = "least"
    AT_MOST = "at_most"  # the total keeps to the limit
    AT_LEAST = "at_least"
    WITHOUT_BONUS = "without_bonus"  # so does the total before any bonus
    BETTER = "better"  # doing better in the figure never lowers the criterion, or the total
    FULL_POINTS = "full_points"  # the criterion's standard points can be earned
    CLASS = "class"  # so can the points of the class


@frozen
class Witness:
    """A report with the *points* that the exact engine gives it in the part that is asked about.

    Attributes:
        figures: as `evaluate` takes them; for one criterion, only those that bear on it.
        marks: what else the report says, such as `not_applicable:2.1`, `waiver:late` or `missing:files`.
        supposed: what the unit has not registered yet: targets, the points of slots, and facts.
        others: the figures of every other unit, where the covenant compares with them.
    """

    points: Fraction
    figures: Mapping[str, Reported] = field(hash=False)
    marks: tuple[str, ...] = ()
    supposed: Mapping[str, Fraction] = field(factory=FrozenDict, hash=False)
    others: Mapping[str, Reported] = field(factory=FrozenDict, hash=False)


@frozen(kw_only=True)
class Answer:
    """The verdict on one question.

    Attributes:
        units: those for whom it holds; none where nobody has signed the covenant.
        subject: the criterion or the class; None for the total.
        figure, better: the figure that improves, and which way.
        limit: the limit of the total, or the standard points of the criterion.
        is_stated: whether the covenant states that limit, rather than the caller.
        with_marks: whether reports with exemptions, waivers and missing figures are meant too.
        bound: a proved limit to the points, for an extreme and for what is out of reach.
        witnesses: the report that shows it; where doing better loses, the worse report and then the better one.
        ended_by: for a proved extreme, the figures with a limit beyond which the total would go on, and that limit.
    """

    question: Question
    verdict: Verdict = Verdict.UNDECIDED
    units: tuple[str, ...] = ()
    subject: str | None = None
    figure: str | None = None
    better: Better | None = None
    limit: Fraction | None = None
    is_stated: bool = False
    with_marks: bool = False
    bound: Fraction | None = None
    witnesses: tuple[Witness, ...] = ()
    ended_by: Mapping[str, Fraction] = field(factory=FrozenDict, hash=False)
