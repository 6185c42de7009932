"""The scorecard: the points of one unit. `cards.py` makes it."""

from __future__ import annotations

from collections.abc import Mapping
from enum import StrEnum
from functools import reduce
from operator import add
from typing import TYPE_CHECKING

from attrs import field, fields_dict, frozen

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.language import Text, environment_language, word
from covenant_rules._common.names import UnitKey, key_text
from covenant_rules._engine.compiled.covenant import Covenant, criteria_of
from covenant_rules._engine.compiled.node_ids import node_ids, unknown_node_error
from covenant_rules._engine.compiled.titles import numbered_title
from covenant_rules._engine.formula.interval import Interval
lazy from covenant_rules._explain.account.notebook import scorecard_table


class Status(StrEnum):
    """Whether a result is final, waits for figures, is not classified, or is not ranked."""

    FINAL = "final"
    PENDING = "pending"  # evidence is missing: the result is an interval
    NOT_CLASSIFIED = "not_classified"  # the covenant says so of a unit without certain evidence
    EXCLUDED = "excluded"  # scored, but not ranked with the others


STATUSES_WITH_KNOWN_TOTAL = (Status.FINAL, Status.EXCLUDED)  # units whose total counts as such


@frozen
class Earned:
    """What a content or criterion earned; each number is an interval while evidence is missing.

    *stated* says that a report stated the points, so that they were not derived from evidence.
    """

    points: Interval
    bonus: Interval
    penalty: Interval
    stated: bool = False
    applies: bool = True

    @property
    def status(self) -> Status:
        """Whether the points are known."""
        return Status.PENDING if self.points.exact is None else Status.FINAL


class _LazyDetails:
    """Fills in a field of a card when it is first read: ranks need the total alone."""

    __slots__ = ("_details",)

    if not TYPE_CHECKING:

        def __getattr__(self, name: str) -> object:
            if name not in _FIELDS or not hasattr(self, "_details"):
                return object.__getattribute__(self, name)
            value = self._details.field(name)
            object.__setattr__(self, name, value)
            return value


@frozen
class Scorecard(_LazyDetails):
    """The points of one unit at one stage; each is a range while figures are missing.

    Attributes:
        total: the total as the covenant rounds it.
        unrounded: the total before rounding, which decides ranks where the covenant says so.
        lines: the points of every line that counts, by id.
        ties: what decides between equal totals, in the order of the covenant; more is better.
        vetoes: lines whose veto applies; *open_vetoes* those that still may.
        missing: measures, targets, slots and bloc aggregates that are not known.
        because: why the unit is excluded or not classified.
        filled: the covenant as the unit signed it.
        bloc: the bloc within which it is ranked, where registrations or reports name one.
        periods: the total of each period, and of the quarters `q1` to `q4` and the half-years `h1` and `h2`
            that consist of periods; None where the unit is not assessed in it.

    >>> import covenant_rules as cr
    >>> bloc = cr.load("specs/nghe-an/du-thao/2025")
    >>> cr.score_unit(bloc, "don-vi-a").total.exact
    Fraction(90, 1)
    """

    unit: str
    title: Text
    stage: str
    status: Status
    total: Interval
    unrounded: Interval
    bonus: Interval
    penalty: Interval
    contents: Mapping[str, Earned]
    criteria: Mapping[str, Earned]
    lines: Mapping[str, Interval]
    ties: tuple[Interval, ...] = ()
    vetoes: tuple[str, ...] = ()
    open_vetoes: tuple[str, ...] = ()
    missing: tuple[str, ...] = ()
    because: Text | None = None
    filled: Covenant = field(repr=False, eq=False, kw_only=True)
    bloc: str | None = field(default=None, kw_only=True)
    periods: Mapping[str, Interval | None] = field(factory=FrozenDict, eq=False, kw_only=True)
    _required_gaps: tuple[str, ...] = field(default=(), eq=False, init=False)
    _is_on_leave: bool = field(default=False, eq=False, init=False)

    def __repr__(self) -> str:
        """Return unit, stage, and the total or its range."""
        return f"Scorecard({self.unit!r}, {self.stage!r}, {self.status}, total {self.total})"

    @property
    def is_classified(self) -> bool:
        """Whether the unit may have a total, rank and class; a pending unit may."""
        return self.status is not Status.NOT_CLASSIFIED

    @property
    def points(self) -> Interval:
        """Alias of `unrounded`, so that cards and scores can be treated alike."""
        return self.unrounded

    @property
    def stated(self) -> tuple[str, ...]:
        """The contents and criteria whose points were stated, not derived."""
        details = getattr(self, "_details", None)
        # A card whose fields are computed on demand can say so without working out every criterion.
        if details is not None and not details.has_stated_points:
            return ()
        scores = {**self.contents, **self.criteria}
        return tuple(node for node, score in scores.items() if score.stated)

    def score(self, node: UnitKey) -> Earned:
        """Return the score of a content or criterion; that of a heading is the sum of its criteria.

        Raises:
            KeyError: the covenant has no such node.
        """
        node = key_text(node)
        if node in self.contents:
            return self.contents[node]
        if node in self.criteria:
            return self.criteria[node]
        # It is a heading, or else unknown.
        scores = [self.criteria[criterion.id] for criterion in criteria_of(self.filled, node)]
        if not scores:
            raise unknown_node_error(node, node_ids(self.filled))
        return Earned(
            points=reduce(add, (score.points for score in scores)),
            bonus=reduce(add, (score.bonus for score in scores)),
            penalty=reduce(add, (score.penalty for score in scores)),
            stated=all(score.stated for score in scores),
            applies=any(score.applies for score in scores),
        )

    @property
    def is_on_leave(self) -> bool:
        """Whether the unit is not classified because it was on leave in all of the scored periods.

        >>> import covenant_rules as cr
        >>> cr.score(cr.load("specs/nghe-an/du-thao/2025"))["don-vi-a"].card.is_on_leave
        False
        """
        return self._is_on_leave

    @property
    def status_reason(self) -> Text | None:
        """Why the unit is not ranked or not classified, with criteria named by title.

        >>> import covenant_rules as cr
        >>> card = cr.score(cr.load("specs/tien-giang/moi-truong/mau"))["huyen-c"].card
        >>> card.status_reason.vi
        'thiếu số liệu bắt buộc của “Báo cáo giải trình và phối hợp chấm điểm”'
        """
        if self._is_on_leave:  # records hold `because`, which only says that nothing is assessed
            return word("standings.on_leave")
        # The ids of the lines and slots whose missing figures leave the unit not classified.
        blockers = set(self._required_gaps)
        if not blockers:
            return self.because
        titles = (
            Text.same("“{}”").filled(numbered_title(criterion.id, criterion.title))
            for criterion in self.filled.criteria
            if blockers & {criterion.id, *(line.id for line in criterion.lines)}
        )
        return word("standings.unclassified").filled(Text.joined(", ", titles))

    def _repr_html_(self) -> str:
        """Return the card as a notebook shows it, in the language of the environment."""
        return scorecard_table(self, environment_language())


_FIELDS = frozenset(fields_dict(Scorecard))
