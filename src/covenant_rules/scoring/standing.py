"""Standings: ranks as the sheet declares them, with shared ranks named as such."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from decimal import Decimal
from fractions import Fraction
from functools import cached_property, partial
from itertools import groupby
from math import ceil, floor, inf
from operator import itemgetter
from typing import TYPE_CHECKING, Any

from attrs import evolve, field, frozen

from covenant_rules.compiled.bloc import Bloc, digest, is_checked, unknown_unit
from covenant_rules.compiled.covenant import Covenant, Ranking, rules_of
from covenant_rules.compiled.roster import roster_of
from covenant_rules.compiled.switches import at_period
from covenant_rules.formula.interval import Interval
from covenant_rules.formula.quantity import Quantity
from covenant_rules.formula.rationals import Pair
from covenant_rules.formula.rounding import round_exact
from covenant_rules.model.terms import Method
from covenant_rules.scoring.periods import for_period
from covenant_rules.scoring.scorecard import Scorecard, Status, score_units, scorecard_of
from covenant_rules.scoring.total import formattable, printed_decimal
from covenant_rules.text.added_fields import DeferredField, defer
from covenant_rules.text.diagnostics import (
    Diagnostic,
    NumberError,
    ReportError,
    Span,
    UnknownUnitError,
    diagnostic,
    did_you_mean,
)
from covenant_rules.text.former import also_accepts, former_position, was_called
from covenant_rules.text.language import Text, environment_language
from covenant_rules.text.memo import once_per_value
from covenant_rules.text.names import UnitKey, unit_id
from covenant_rules.text.semantics import undone
from covenant_rules.text.stages import FINAL, stage_key
from covenant_rules.version import engine

if TYPE_CHECKING:
    from covenant_rules.account.ledger import Ledger

LISTED = "listed"


@also_accepts(former_position)
@frozen
class Position:
    """The place of one unit.

    Attributes:
        rank: the place, or None while it is not decided, or where the unit is not ranked.
        best, worst: the places that are still possible.
        tied: the units that share the rank, this one among them: the same tuple for all of them.
        broken_by: the tie-breaker that separated the unit from another with the same total.

    >>> import covenant_rules as cr
    >>> bloc = cr.load("specs/nghe-an/du-thao/2025")
    >>> position = cr.score(bloc)["don-vi-b"].position
    >>> position.rank, position.best, position.worst
    (1, 1, 1)
    """

    unit: str
    rank: int | None
    best: int | None = None
    worst: int | None = None
    tied: tuple[str, ...] = field(default=(), repr=lambda units: str(len(units)))
    broken_by: str | None = None

    @property
    def tied_with(self) -> tuple[str, ...]:
        """The other units that share the rank."""
        return tuple(unit for unit in self.tied if unit != self.unit)

    @property
    def shown(self) -> str:
        """The place for a reader: `1`, `2=` where it is shared, `3–5` while it is open, else `—`."""
        if self.rank is not None:
            return f"{self.rank}{'=' if self.tied else ''}"
        if self.best is None:
            return "—"
        return f"({self.best})" if self.best == self.worst else f"{self.best}–{self.worst}"


@frozen
class Receipt(DeferredField):
    """What a result was computed from: engine, sheet, reports, and the fingerprint of every rule."""

    engine: str
    covenant: str
    reports: str
    rules: Mapping[str, str]


@frozen
class Result:
    """The rank and total of one unit, with its scorecard and its account.

    >>> import covenant_rules as cr
    >>> bloc = cr.load("specs/nghe-an/du-thao/2025")
    >>> result = cr.score(bloc)["don-vi-a"]
    >>> result.unit, result.total
    ('don-vi-a', Fraction(90, 1))
    """

    card: Scorecard
    position: Position
    bloc: Bloc = field(repr=False, eq=False)

    def __repr__(self) -> str:
        """Return place, unit and total."""
        return f"Result({self.position.shown} {self.card.unit!r}, total {self.card.total})"

    @property
    def standing(self) -> Position:
        """Former name of `position`."""
        was_called("standing", "position")
        return self.position

    @property
    def unit(self) -> str:
        """The id of the unit."""
        return self.card.unit

    @property
    def title(self) -> Text:
        """The name of the unit."""
        return self.card.title

    @property
    def rank(self) -> int | None:
        """The place, or None while it is not decided, or where the unit is not ranked."""
        return self.position.rank

    @property
    def total(self) -> Fraction | None:
        """The total as the covenant rounds it, or None while evidence is missing; then `card.total` is its range.

        A unit that is not classified has none.
        """
        return formattable(self.card.total.exact) if self.card.is_classified else None

    @property
    def decimal(self) -> Decimal | None:
        """`total` with the covenant's decimals, for a database, a template or a JSON response.

        >>> import covenant_rules as cr
        >>> cr.score(cr.load("specs/nghe-an/du-thao/2025"))["don-vi-a"].decimal
        Decimal('90.00')
        """
        if not self.card.is_classified:
            return None
        return printed_decimal(self.card.total, self.card.filled.rounding)

    @property
    def status(self) -> Status:
        """Whether the result is final."""
        return self.card.status

    @property
    def ledger(self) -> Ledger:
        """Every point of the unit accounted for."""
        from covenant_rules.account.ledger import explain  # noqa: PLC0415  (ranks need no reasons)

        return explain(self.bloc, self.card)


@frozen
class Standings:
    """The results of a bloc at one stage, best first; units without a rank come last, as they are listed.

    >>> import covenant_rules as cr
    >>> bloc = cr.load("specs/nghe-an/du-thao/2025")
    >>> standings = cr.score(bloc)
    >>> len(standings), standings["don-vi-b"].rank
    (7, 1)
    """

    bloc: Bloc
    stage: str
    results: tuple[Result, ...]
    receipt: Receipt = field(repr=False)

    def __repr__(self) -> str:
        """Return the stage and the first three places."""
        first = [f"{one.position.shown} {one.card.unit}" for one in self.results[:3]]
        more = ["…"] if len(self) > len(first) else []
        return f"Standings({self.stage!r}, {', '.join([*first, *more])})"

    def __iter__(self) -> Iterator[Result]:
        return iter(self.results)

    def __len__(self) -> int:
        return len(self.results)

    def __contains__(self, unit: object) -> bool:
        """Say whether a unit is registered, by its id."""
        return self.get(unit) is not None  # type: ignore[arg-type]

    def __getitem__(self, unit: UnitKey) -> Result:
        """Return the result of *unit*.

        Raises:
            UnknownUnitError: no such unit is registered; the message names the one that is meant. It is a `KeyError`.
        """
        found = self.get(unit)
        if found is None:
            raise UnknownUnitError(unknown_unit(str(unit), {one.unit: one.title for one in self}))
        return found

    def get(self, unit: UnitKey) -> Result | None:
        """Return the result of *unit*, or None where no such unit is registered."""
        return self._units.get(unit_id(unit))

    @cached_property
    def _units(self) -> Mapping[str, Result]:
        return {result.unit: result for result in self.results}

    def to_dict(self) -> dict[str, Any]:
        """Return the document that `covenant-rules score --format json` prints, as plain data."""
        from covenant_rules.output.presentation import standings_data  # noqa: PLC0415  (only where it is asked for)

        return standings_data(self)

    def to_rows(self) -> list[dict[str, Any]]:
        """Return one flat dict for each unit, for a data frame or a response. Points are decimals as printed.

        The keys are `unit`, `title`, `bloc`, `status`, `rank`, `total`, `low`, `high`, and `content_ID` for each
        content. What is still open is None.

        >>> import covenant_rules as cr
        >>> first = cr.score(cr.load("specs/nghe-an/du-thao/2025")).to_rows()[0]
        >>> first["unit"], first["rank"]
        ('don-vi-b', 1)
        """
        from covenant_rules.output.presentation import card_row  # noqa: PLC0415

        return [card_row(result.card, result.rank) for result in self]

    def to_json(self) -> str:
        """Return the document that `covenant-rules score --format json` prints."""
        from covenant_rules.output.presentation import json_text  # noqa: PLC0415

        return json_text(self)

    @property
    def covenant(self) -> Covenant:
        """The covenant of the bloc."""
        return self.bloc.covenant

    def _repr_html_(self) -> str:
        """Return the standings as a notebook shows them, in the language of the environment."""
        from covenant_rules.output.presentation import standings_table  # noqa: PLC0415

        return standings_table(self, environment_language())


def choose_stage(bloc: Bloc, stage: str | None) -> str:
    """Return the stage to score: the named one, else the only one, else `final`.

    Raises:
        ReportError: no report has the stage, or there are several and none is `final`.
    """
    return choose_among(bloc.stages, stage)


def choose_among(stages: Sequence[str], stage: str | None) -> str:
    """Return the one of *stages* to score; see `choose_stage`."""
    if (stage or FINAL) not in stages:
        for known in stages:
            if stage_key(known) == stage_key(stage or FINAL):
                return known
    if stage is None:
        if len(stages) == 1:
            return stages[0]
        if "final" in stages or not stages:
            return "final"
        raise ReportError(diagnostic("E540", stages=", ".join(stages)))
    if stages and stage not in stages:
        near = did_you_mean(stage, stages)
        raise ReportError(
            diagnostic("E541", stage=stage, stages=", ".join(stages), suggestion=near)
        )
    return stage


def score(bloc: Bloc, *, stage: str | None = None, period: str | None = None) -> Standings:
    """Score every unit of *bloc* and rank them. Exact and pure.

    Args:
        bloc: the sheet with its registrations and reports.
        stage: which reports to take; see `choose_stage`.
        period: a part of the year to score alone; see `for_period`. Classes and awards are of the year only.

    Raises:
        ReportError: the stage has no reports, or is not clear; or a report that a program changed has a value
            beyond the limits of its measure.
    """
    chosen = _sound(bloc, stage)
    if period is not None:
        bloc = evolve(bloc, covenant=for_period(bloc.covenant, period), awards=None)
    cards = score_units(bloc, chosen)
    sheets = {id(card.filled): card.filled for card in cards}  # most units sign the same
    rules = {rule.id: rule.fingerprint for one in sheets.values() for rule in rules_of(one)}
    receipt = Receipt(engine(), bloc.covenant.digest, "", dict(sorted(rules.items())))
    defer(receipt, "reports", partial(digest, bloc.at(chosen).values()))
    return Standings(bloc, chosen, ranked(bloc, cards), receipt)


def score_unit(bloc: Bloc, unit: UnitKey, *, stage: str | None = None) -> Scorecard:
    """Score the report of one unit of *bloc* alone: its points, without a rank. `evaluate` takes new figures.

    Args:
        bloc: the covenant with its registrations and reports; others count where the covenant compares with them.
        unit: the id of the unit.
        stage: which reports to take; as in `score`.

    Raises:
        ReportError: as `score` does.
        UnknownUnitError: no such unit is registered.

    >>> import covenant_rules as cr
    >>> bloc = cr.load("specs/kien-giang/khoi-1/2017-illustration")
    >>> str(cr.score_unit(bloc, "cong-an-tinh").total.exact)
    '3945/4'
    """
    chosen = _sound(bloc, stage)
    unit = unit_id(unit)
    if unit not in roster_of(bloc).registrations:
        units = {one.unit: one.title for one in bloc.registrations}
        raise UnknownUnitError(unknown_unit(str(unit), units))
    # A card refers to its bloc. Kept there, those of a server's requests would wait for the collector.
    return scorecard_of(bloc, unit, chosen, keep=False)


@once_per_value
def _sound(bloc: Bloc, stage: str | None) -> str:
    """Return the stage to score, whose reports must be ones that a file could have."""
    chosen = choose_stage(bloc, stage)
    wrong = [*_beyond_limits(bloc, chosen)]
    if wrong:
        raise ReportError(wrong)
    return chosen


def _beyond_limits(bloc: Bloc, stage: str) -> Iterator[Diagnostic]:
    """Yield what no file could say, but a program put into a report: formulas hold within the limits only."""
    limits = _whole_limits(bloc.covenant)
    for unit, report in bloc.at(stage).items():
        if is_checked(report, bloc.covenant):
            continue
        for name, value in report.values.items():
            if name not in limits:
                continue
            low, high, quantity = limits[name]
            top, bottom = value.as_integer_ratio()
            if (low is None or low * bottom <= top) and (high is None or top <= high * bottom):
                continue
            if not quantity.range.contains(value):
                place = Span("reports", 1, 1, path=f"{unit}.{name}")
                try:
                    quantity.check(value)
                except NumberError as error:
                    yield from (evolve(found, span=place) for found in error.diagnostics)


@once_per_value
def _whole_limits(covenant: Covenant) -> dict[str, tuple[int | None, int | None, Quantity]]:
    """Return whole numbers within the limits of each measure, since they are quick to compare with."""
    limits = {}
    for name, measure in covenant.measures.items():
        allowed = measure.quantity.range
        low = None if allowed.low is None else ceil(allowed.low)
        high = None if allowed.high is None else floor(allowed.high)
        for period in (None, *covenant.period_ids):
            limits[at_period(name, period)] = (low, high, measure.quantity)
    return limits


def ranked(bloc: Bloc, cards: Sequence[Scorecard]) -> tuple[Result, ...]:
    """Return *cards* with their places, bloc by bloc and best first."""
    places = zip(cards, rank(cards, bloc.covenant), strict=True)
    results = [Result(card, place, bloc) for card, place in places]
    results.sort(key=lambda result: (result.card.bloc or "", result.rank is None, result.rank or 0))
    return tuple(results)


def rank(cards: Sequence[Scorecard], covenant: Covenant) -> tuple[Position, ...]:
    """Return the position of every card within its bloc, in their order.

    While something that decides a place is missing, only the places still possible are given.

    >>> import covenant_rules as cr
    >>> bloc = cr.load("specs/nghe-an/du-thao/2025")
    >>> cards = [cr.score_unit(bloc, unit) for unit in ("don-vi-a", "don-vi-b")]
    >>> [position.rank for position in cr.rank(cards, bloc.covenant)]
    [2, 1]
    """
    blocs: dict[str | None, list[Scorecard]] = {}
    for card in cards:
        if card.status in (Status.FINAL, Status.PENDING):
            blocs.setdefault(card.bloc, []).append(card)
    places: dict[str, Position] = {}
    for members in blocs.values():
        places |= _places(members, covenant)
    return tuple(places.get(card.unit) or Position(card.unit, None) for card in cards)


def _places(ranked: Sequence[Scorecard], covenant: Covenant) -> dict[str, Position]:
    """Return the positions of the ranked units of one bloc."""
    totals = [compared_total(card, covenant) for card in ranked]
    has_breakers = any(card.ties for card in ranked)
    having = Counter(total.exact for total in totals if has_breakers)
    keys = []
    for card, total in zip(ranked, totals, strict=True):
        ties = card.ties
        # Where nobody has the same total there is no tie to break, whatever a breaker may be.
        if ties and having[total.exact] <= 1 and not undone("unknown-tie-breaker-needs-a-tie"):
            ties = (Interval.of(0, 0),) * len(ties)
        numbers = (value.exact for value in (total, *ties))
        keys.append([number.as_integer_ratio() for number in numbers if number is not None])
    units = [card.unit for card in ranked]
    if all(len(key) == 1 + len(card.ties) for card, key in zip(ranked, keys, strict=True)):
        places = decided_places(units, zip(*keys, strict=True), covenant.ranking)
        return {unit: Position(unit, *place) for unit, place in places.items()}
    return _possible(ranked, totals, covenant.ranking)


def compared_total(card: Scorecard, covenant: Covenant) -> Interval:
    """Return the total as ranks compare it."""
    found = card.total if covenant.ranking.rounded else card.unrounded
    decimals, mode = covenant.ranking.decimals, covenant.rounding.mode
    if decimals is None:
        return found
    ends = (found.low, found.high)
    return Interval(*(None if e is None else round_exact(e, decimals, mode) for e in ends))


Key = tuple[int, ...]  # sorts like the total and the tie-breakers; higher is better
Place = tuple[int | None, int | None, int | None, tuple[str, ...], str | None]  # as in `Position`


def decided_places(
    units: Sequence[str], columns: Iterable[Sequence[Pair]], ranking: Ranking
) -> dict[str, Place]:
    """Return the place of each unit of one bloc; *columns* hold their exact totals, and each tie-breaker."""
    keys = zip(*map(_ordered_alike, columns), strict=True)
    having: dict[Key, list[str]] = {}  # units that nothing parts keep the order of registration
    for unit, key in zip(units, keys, strict=True):
        having.setdefault(key, []).append(unit)
    places: dict[str, Place] = {}
    ahead = 0
    number = 0
    for _, group in groupby(sorted(having, reverse=True), key=itemgetter(0)):
        same_total = list(group)
        for key in same_total:
            equal = having[key]
            number += 1
            place = number if ranking.method is Method.DENSE else ahead + 1
            ahead += len(equal)
            broken_by = _broken_by(key, same_total, ranking) if len(same_total) > 1 else None
            if len(equal) == 1:
                places[equal[0]] = (place, place, place, (), broken_by)
            elif ranking.listed_last:
                for own, unit in enumerate(equal, start=place):
                    places[unit] = (own, own, own, (), LISTED)
            else:
                places.update(dict.fromkeys(equal, (place, place, place, tuple(equal), broken_by)))
    return places


def _ordered_alike(numbers: Sequence[Pair]) -> list[int]:
    """Return integers that compare exactly as *numbers* do, and many times faster than fractions."""
    # Two different fractions lie at least one over the product of their denominators apart.
    shift = 2 * max(map(itemgetter(1), numbers)).bit_length()
    return [(top << shift) // bottom for top, bottom in numbers]


def _broken_by(key: Key, same_total: Sequence[Key], ranking: Ranking) -> str | None:
    """Return the first tie-breaker that parts *key* from another unit with the same total.

    The first and the last of these, in order, have least in common with *key*.
    """
    for number, breaker in enumerate(ranking.tie_breakers, start=1):
        if not same_total[0][number] == key[number] == same_total[-1][number]:
            return breaker.name
    return None


_End = tuple[Fraction | float, ...]  # a key at its worst or best; only an open end is a float


def _ends(total: Interval, breakers: Sequence[Fraction | int | None]) -> tuple[_End, _End]:
    """Return the worst and the best key of a unit; a tie-breaker that is not known may be anything."""
    low = tuple(-inf if number is None else number for number in (total.low, *breakers))
    high = tuple(inf if number is None else number for number in (total.high, *breakers))
    return low, high


def _above(ordered: Sequence[_End], end: _End) -> int:
    return len(ordered) - bisect_right(ordered, end)


def _possible(
    cards: Sequence[Scorecard], totals: Sequence[Interval], ranking: Ranking
) -> dict[str, Position]:
    """Return the places that units may still take, whatever the missing evidence will be."""
    by_totals_alone = undone("late-unit-reopens-no-rank")
    ends = []
    for number, (card, total) in enumerate(zip(cards, totals, strict=True)):
        breakers: list[Fraction | int | None] = [tie.exact for tie in card.ties]
        if ranking.listed_last:
            breakers.append(-number)
        ends.append(_ends(total, () if by_totals_alone else breakers))
    lows = sorted(low for low, _ in ends)
    highs = sorted(high for _, high in ends)
    finished = sorted({low for low, high in ends if low == high})
    open_highs = sorted(high for low, high in ends if low != high)
    finished_totals = sorted({low[:1] for low, high in ends if low[0] == high[0]})
    places: dict[str, Position] = {}
    for card, (low, high) in zip(cards, ends, strict=True):
        ahead = _above(lows, high)
        maybe_ahead = _above(highs, low)
        if ranking.method is Method.DENSE:
            # Each finished key above a unit takes one place; open ones may all tie, or all differ.
            ahead = min(ahead, 1)
            if not undone("finished-totals-take-places"):
                ahead = max(ahead, _above(finished, high), _above(finished_totals, high[:1]))
            maybe_ahead = _above(finished, low) + _above(open_highs, low)
        if low != high:  # its own best key was counted
            maybe_ahead -= 1
        if by_totals_alone:
            maybe_ahead = len(cards) - bisect_left(highs, low) - 1
        places[card.unit] = Position(card.unit, None, 1 + ahead, 1 + maybe_ahead)
    return places
