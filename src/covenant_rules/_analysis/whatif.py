"""What if: the totals and ranks of a bloc under every combination of assumptions, or under drawn ones.

A scenario is kept as a *pick*: for each assumption, the index of the value that it takes. A unit's `Totals` in a
scenario are its unrounded and its printed total, and then the numbers that ranks compare. They are all exact, or all
ranges where a figure is missing.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cache, cached_property, partial
from itertools import product
from math import prod
from operator import itemgetter
from random import Random
from typing import Any, TypeVar

from attrs import astuple, frozen
lazy import polars as pl

from covenant_rules._analysis.assumptions import Assumption, Draws, assumption_errors, steps
from covenant_rules._analysis.scenario_totals import COMPARED, ScenarioTotals, Totals, as_intervals
from covenant_rules._common.arguments import require_type
from covenant_rules._common.by_id import unknown_id_error
from covenant_rules._common.diagnostics import (
    SpecError,
    UnknownUnitError,
    diagnostic,
    importing_extra,
)
from covenant_rules._common.language import exact_text
from covenant_rules._common.names import UnitKey, unit_id
from covenant_rules._engine.compiled.bloc import Bloc, require_accepted, unknown_unit_error
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.scoring.lazy_card import with_totals
from covenant_rules._engine.scoring.ranking import Place, decided_places, rank
from covenant_rules._engine.scoring.report_checks import choose_stage
from covenant_rules._engine.scoring.score import score
from covenant_rules._engine.scoring.scorecard import Scorecard
from covenant_rules._engine.scoring.standing import Position
lazy from covenant_rules._analysis.scenario_classes import ScenarioClasses

__all__ = ["Assumption", "Draws", "Scenarios", "steps", "what_if"]

MAX_SCENARIOS = 5_000_000
MOST_RESULTS = 50_000_000  # units times scenarios
_Value = TypeVar("_Value")
Pick = tuple[int, ...]  # for each assumption, which of its values a scenario has


@frozen(eq=False)
class Scenarios:
    """The result of `what_if`: the totals and ranks of a bloc in each scenario.

    Any data frame takes it as a table, through the Arrow PyCapsule interface.

    Attributes:
        draws: how scenarios were drawn, or None for all combinations of the values.
        picks: for each scenario, which of its values each assumption has.
        cards, standings: for each ranked unit its card and its place in every scenario. Of a card the
            totals are those of the scenario; the points of its nodes are not.
    """

    bloc: Bloc
    stage: str
    assumptions: tuple[Assumption, ...]
    draws: Draws | None
    picks: tuple[Pick, ...]
    cards: Mapping[str, Sequence[Scorecard]]
    standings: Mapping[str, Sequence[Position]]

    def __len__(self) -> int:
        return len(self.picks)

    def __repr__(self) -> str:
        """Return how much there is; a scenario is told by `values`."""
        return f"Scenarios({self.stage!r}, {len(self)} scenarios, {len(self.cards)} units)"

    @property
    def units(self) -> tuple[str, ...]:
        """The ranked units, in the order of registration."""
        return tuple(self.cards)

    def values(self, scenario: int) -> Mapping[str, Fraction]:
        """Return what a scenario assumes, by the title of the assumption."""
        chosen = zip(self.assumptions, self.picks[scenario], strict=True)
        return {assumption.title: assumption.values[index] for assumption, index in chosen}

    def ranks(self, unit: UnitKey) -> list[int | None]:
        """Return the rank of a unit in every scenario, None where it is not decided.

        Raises:
            UnknownUnitError: no such unit is ranked; it is a `KeyError`.
        """
        return [standing.rank for standing in self._of(unit, self.standings)]

    def total(self, unit: UnitKey, scenario: int) -> Interval:
        """Return the total of a unit in one scenario, as the covenant rounds it."""
        return self._of(unit, self.cards)[scenario].total

    def shares(self, unit: UnitKey) -> Mapping[int | None, Fraction]:
        """Return in what share of the scenarios a unit has each rank; None: not decided."""
        counts = Counter(self.ranks(unit))
        order = sorted(counts, key=lambda rank: (rank is None, rank or 0))
        return {rank: Fraction(counts[rank], len(self)) for rank in order}

    def extremes(self, unit: UnitKey) -> tuple[int, int]:
        """Return the best and the worst place of a unit over all scenarios."""
        positions = self._of(unit, self.standings)
        best = min(position.best or 0 for position in positions)
        worst = max(position.worst or 0 for position in positions)
        return best, worst

    def classes(self, unit: UnitKey) -> list[str | None]:
        """Return the class of a unit in every scenario, where its total decides it.

        It is None where a missing figure, a quota, a floor, a condition, a veto or a decision could change
        the class; `cr.conclude` rules on those. Without classes in `awards.yaml` all are None.

        Raises:
            UnknownUnitError: no such unit is ranked; it is a `KeyError`.
        """
        return [self._class_of(card) for card in self._of(unit, self.cards)]

    def class_shares(self, unit: UnitKey) -> Mapping[str | None, Fraction]:
        """Return in what share of the scenarios a unit has each class, the best first."""
        counts = Counter(self.classes(unit))
        classes = () if self.bloc.awards is None else self.bloc.awards.classes
        order = (*(rule.id for rule in classes), None)
        return {id_: Fraction(counts[id_], len(self)) for id_ in order if counts[id_]}

    def _of(self, unit: UnitKey, by_unit: Mapping[str, Sequence[_Value]]) -> Sequence[_Value]:
        """Return the entry of *unit*, or raise an error that names the ranked units."""
        unit = unit_id(unit)
        if unit not in by_unit:
            titles = {
                registration.unit: registration.title
                for registration in self.bloc.registrations
                if registration.unit in by_unit
            }
            raise UnknownUnitError(unknown_unit_error(unit, titles))
        return by_unit[unit]

    def _class_of(self, card: Scorecard) -> str | None:
        return None if self._classes is None else self._classes.of(card)

    @cached_property
    def _classes(self) -> ScenarioClasses | None:
        policy = self.bloc.awards
        if policy is None or not policy.classes:
            return None
        return ScenarioClasses(policy, score(self.bloc, stage=self.stage), self.assumptions)

    def table(self) -> Any:
        """Return a row for each scenario and ranked unit, as a `polars.DataFrame`.

        It has the values assumed, the rank (null while it is not decided), the places still possible,
        the class and the total. Numbers are decimals where all of a column are, and else text like `1/3`.
        """
        with importing_extra("columns"):
            import polars as pl  # noqa: PLC0415  (only who asks for a table needs it)

        rows = [(scenario, unit) for scenario in range(len(self)) for unit in self.units]
        positions = [self.standings[unit][scenario] for scenario, unit in rows]
        cards = [self.cards[unit][scenario] for scenario, unit in rows]
        totals = [card.total for card in cards]
        columns: dict[str, Any] = {"scenario": [scenario for scenario, _ in rows]}
        for index, assumption in enumerate(self.assumptions):
            values = [assumption.values[self.picks[scenario][index]] for scenario, _ in rows]
            columns[assumption.title] = _exact_column(values)
        columns["unit"] = [unit for _, unit in rows]
        columns["rank"] = pl.Series([position.rank for position in positions], dtype=pl.Int32)
        columns["best"] = pl.Series([position.best for position in positions], dtype=pl.Int32)
        columns["worst"] = pl.Series([position.worst for position in positions], dtype=pl.Int32)
        if self.bloc.awards is not None and self.bloc.awards.classes:
            columns["class"] = [self._class_of(card) for card in cards]
        columns["total_low"] = _exact_column([total.low for total in totals])
        columns["total_high"] = _exact_column([total.high for total in totals])
        return pl.DataFrame(columns)

    def __arrow_c_stream__(self, requested_schema: object = None) -> object:
        """Return the table as an Arrow stream."""
        return self.table().__arrow_c_stream__(requested_schema)


def _exact_column(values: Sequence[Fraction | None]) -> Any:
    """Return exact numbers as a column of decimals, or of text where one of them has no decimal form."""
    texts = pl.Series(
        [None if value is None else exact_text(value) for value in values], dtype=pl.String
    )
    decimals = max((len(text.partition(".")[2]) for text in texts.unique() if text), default=0)
    has_fractions = texts.str.contains("/", literal=True).any()
    return texts if has_fractions else texts.cast(pl.Decimal(38, decimals))


def what_if(
    bloc: Bloc,
    assumptions: Sequence[Assumption],
    *,
    draws: Draws | None = None,
    stage: str | None = None,
) -> Scenarios:
    """Score and rank *bloc* under scenarios. Exact and pure; a seed gives the same draws anywhere.

    Args:
        bloc: the covenant with its registrations and reports.
        assumptions: the numbers that scenarios change.
        draws: how many scenarios are drawn, from which seed; None for every combination of values.
        stage: which reports to take; as in `score`.

    Raises:
        SpecError: with everything that is wrong with the assumptions, or too many scenarios.
        ReportError: the stage has no reports, or is not clear.

    >>> import covenant_rules as cr
    >>> bloc = cr.load("specs/nghe-an/du-thao/2025")
    >>> figure = cr.Assumption("evidence", "c4", [9, 10], unit="don-vi-f")
    >>> cr.what_if(bloc, [figure]).shares("don-vi-b")  # first in every scenario
    {1: Fraction(1, 1)}
    """
    require_type(bloc, Bloc, "bloc")
    for assumption in assumptions:
        require_type(assumption, Assumption, "assumptions[…]")
    if draws is not None:
        require_type(draws, Draws, "draws")
    errors = [error for _index, _field, error in assumption_errors(bloc, assumptions)]
    if errors:
        raise SpecError(errors)
    stage = choose_stage(bloc, stage)
    require_accepted(bloc, stage)
    # Every unit has a result in every scenario, so a larger bloc is allowed fewer scenarios.
    limit = min(MAX_SCENARIOS, MOST_RESULTS // max(1, len(bloc.registrations)))
    picks = _picks(assumptions, draws, limit)
    cards, standings = _score_scenarios(bloc, assumptions, stage, picks)
    return Scenarios(bloc, stage, tuple(assumptions), draws, picks, cards, standings)


def _score_scenarios(
    bloc: Bloc, assumptions: Sequence[Assumption], stage: str, picks: Sequence[Pick]
) -> tuple[Mapping[str, Sequence[Scorecard]], Mapping[str, Sequence[Position]]]:
    """Return each ranked unit's card in every scenario, and its position in every scenario.

    The numbers are computed now, but a unit's cards and positions are built only when they are read.
    """
    scorer = ScenarioTotals(bloc, assumptions, stage)
    first_cards = [unit.card for unit in scorer.units]
    indexes_by_bloc = _indexes_by_bloc(first_cards)
    # Most scenarios repeat the totals or ranks of another one. Keeping one copy of each lets millions fit in memory.
    interned: dict[object, Any] = {}
    totals_by_pick: dict[Pick, Sequence[Totals]] = {}
    places_by_pick: dict[Pick, Sequence[Place]] = {}
    for pick in dict.fromkeys(picks):  # random draws may repeat a scenario, which is scored once
        chosen = zip(assumptions, pick, strict=True)
        totals = scorer.of([assumption.values[index] for assumption, index in chosen])
        # `setdefault(x, x)` gives the copy of x that was stored first.
        totals_by_pick[pick] = list(map(interned.setdefault, totals, totals))
        places = _places(first_cards, totals, indexes_by_bloc, bloc.covenant)
        places_by_pick[pick] = interned.setdefault(places, places)

    def cards_of(unit_index: int) -> list[Scorecard]:
        card_with = cache(partial(_card, first_cards[unit_index]))
        return [card_with(totals_by_pick[pick][unit_index]) for pick in picks]

    def positions_of(unit_index: int) -> list[Position]:
        position_at = cache(partial(Position, first_cards[unit_index].unit))
        return [position_at(*places_by_pick[pick][unit_index]) for pick in picks]

    indexes = {card.unit: index for index, card in enumerate(first_cards)}
    return _ByUnit(indexes, cards_of), _ByUnit(indexes, positions_of)


def _picks(assumptions: Sequence[Assumption], draws: Draws | None, most: int) -> tuple[Pick, ...]:
    """Return the scenarios; without draws the last assumption changes fastest."""
    sizes = [len(assumption.values) for assumption in assumptions]
    count = prod(sizes) if draws is None else draws.count
    if not 1 <= count <= most:
        raise SpecError(diagnostic("E844", count=count, limit=most))
    if draws is None:
        return tuple(product(*map(range, sizes)))
    random = Random(draws.seed)  # noqa: S311  (draws for statistics, named by their seed)
    return tuple(tuple(map(random.randrange, sizes)) for _ in range(count))


def _card(card: Scorecard, totals: Totals) -> Scorecard:
    unrounded, total, _, *ties = as_intervals(totals)
    return with_totals(card, unrounded, total, tuple(ties))


def _indexes_by_bloc(cards: Sequence[Scorecard]) -> Collection[Mapping[str, int]]:
    """Return for each bloc the index of each of its units among *cards*."""
    blocs: dict[str | None, dict[str, int]] = {}
    for index, card in enumerate(cards):
        blocs.setdefault(card.bloc, {})[card.unit] = index
    return blocs.values()


def _places(
    cards: Sequence[Scorecard],
    totals: Sequence[Any],
    blocs: Collection[Mapping[str, int]],
    covenant: Covenant,
) -> tuple[Place, ...]:
    """Return the place of each unit of *cards* in a scenario that gives them these *totals*.

    Each of *blocs* is ranked by itself, and gives the index of each of its units.
    """
    places: dict[str, Place] = {}
    for members in blocs:
        member_totals = [totals[index] for index in members.values()]
        # A unit's totals are all exact or all ranges, so a look at the first of each unit tells.
        has_ranges = Interval in map(type, map(itemgetter(0), member_totals))
        if has_ranges:  # ranks may be undecided, which takes the full ranking of cards
            scored = [_card(cards[index], totals[index]) for index in members.values()]
            for position in rank(scored, covenant):
                unit, *place = astuple(position, recurse=False)
                places[unit] = Place(*place)
        else:  # exact numbers are ranked as columns, without building any card
            # Only the columns from `COMPARED` on decide ranks: the compared total, and then the tie-breakers.
            columns = list(zip(*member_totals, strict=True))[COMPARED:]
            places |= decided_places(list(members), columns, covenant.ranking)
    return tuple([places[card.unit] for card in cards])


class _ByUnit(Mapping[str, _Value]):
    """Makes the objects of a unit from its numbers when they are first read; a large bloc has millions."""

    def __init__(self, positions: Mapping[str, int], make: Callable[[int], _Value]) -> None:
        self._positions = positions
        self._make = cache(make)

    def __getitem__(self, unit: UnitKey) -> _Value:
        if unit not in self:
            raise unknown_id_error(unit, self)
        return self._make(self._positions[unit_id(unit)])

    def __contains__(self, unit: Any) -> bool:
        return unit_id(unit) in self._positions

    def __iter__(self) -> Iterator[str]:
        return iter(self._positions)

    def __len__(self) -> int:
        return len(self._positions)

    def __reduce__(self) -> tuple[Any, ...]:
        return dict, (dict(self),)
