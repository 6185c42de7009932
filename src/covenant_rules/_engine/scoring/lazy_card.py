"""Scorecards whose fields are computed when first read.

Ranks need only the total, and most programs never read the points of each criterion.

The sections `contents` and `criteria` hold points, bonus and penalty of each node in turn.
A number is None where a missing figure leaves a range; `values` works out such ranges, which is slower.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import lru_cache

from attrs import fields_dict

from covenant_rules._common.by_id import FrozenById
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.open_ranges import MAX_SHARED_POINTS, point_interval
from covenant_rules._engine.formula.rationals import Pair
from covenant_rules._engine.scoring._shortcuts.generated_code import evaluate_with_generated_code
from covenant_rules._engine.scoring.compiled import Compiled, Totals
from covenant_rules._engine.scoring.evaluation import Evaluation
from covenant_rules._engine.scoring.evidence import BlocEvidence, UnitEvidence, evidence_of
from covenant_rules._engine.scoring.gaps import missing_evidence
from covenant_rules._engine.scoring.periods import terms_of
from covenant_rules._engine.scoring.scorecard import Earned, Scorecard
from covenant_rules._engine.scoring.shared_formula import compile_shared
from covenant_rules._engine.scoring.term_blocs import bloc_of_periods


def lazy_card(details: CardDetails, /, **fields: object) -> Scorecard:
    """Return a card with these *fields*, which asks *details* for any other."""
    # Bypass the constructor: it would set every field, and only an unset one reaches `__getattr__`.
    card = object.__new__(Scorecard)
    object.__setattr__(card, "_details", details)
    for name, value in fields.items():
        object.__setattr__(card, name, value)
    return card


class CardDetails:
    """The numbers of one unit's card, each section computed on demand."""

    __slots__ = ("_compiled", "_evaluation", "_evidence", "_terms")

    def __init__(
        self, evidence: UnitEvidence | tuple[BlocEvidence, str], totals: Totals | None
    ) -> None:
        """Take the unit's *evidence*, or that of its bloc with the unit's id if its own is not built yet."""
        self._evidence = evidence
        self._compiled: Compiled | None = None
        self._evaluation = None if totals is None else totals.evaluation
        self._terms = () if totals is None else totals.terms

    @property
    def evidence(self) -> UnitEvidence:
        """All inputs to the unit's score."""
        evidence = self._evidence
        if isinstance(evidence, tuple):
            bloc_evidence, unit = evidence
            evidence = self._evidence = bloc_evidence.of(unit)
        return evidence

    @property
    def compiled(self) -> Compiled:
        """The unit's formula, which a unit with slots may need only for its details."""
        if self._compiled is None:
            evidence = self.evidence
            self._compiled = compile_shared(evidence.shared_covenant, evidence.participation.stated)
        return self._compiled

    @property
    def has_stated_points(self) -> bool:
        """Whether the report gives the points of any content or criterion itself."""
        return bool(self.evidence.report.stated)

    @property
    def evaluation(self) -> Evaluation:
        """All numbers of the card, which a shortcut to the totals may have passed over."""
        if self._evaluation is None:
            self._evaluation = evaluate_with_generated_code(self.compiled.points, self.evidence)
        return self._evaluation

    def field(self, name: str) -> object:
        """Compute the field *name* of the card."""
        return _DETAILS[name](self)

    def values(self, section: str) -> list[Interval]:
        """Return the values of a section of `Compiled.points`."""
        return self.evaluation.values(self.compiled.sections[section])

    def earned(self, section: str) -> Mapping[str, Earned]:
        """Return the scores of the `contents` or the `criteria`, by id."""
        stated = self.evidence.participation.stated_nodes
        exempt = self.evidence.participation.exempt_throughout
        # The list has three numbers for each id in turn: points, bonus and penalty. None means a range.
        numbers = self.evaluation.results[self.compiled.sections[section]]
        are_all_exact = all(numbers)  # only None is false, since zero is the pair (0, 1)
        if are_all_exact and not stated and not exempt:  # the usual case, whose scores are cached
            earned = map(exact_earned, numbers[::3], numbers[1::3], numbers[2::3])
            return FrozenById(zip(self.compiled.node_ids[section], earned, strict=True))
        values = self.values(section)
        rows = zip(
            self.compiled.node_ids[section], values[::3], values[1::3], values[2::3], strict=True
        )
        return FrozenById(
            {
                node: Earned(
                    points, bonus, penalty, stated=node in stated, applies=node not in exempt
                )
                for node, points, bonus, penalty in rows
            }
        )

    def lines(self) -> Mapping[str, Interval]:
        """Return the points of each line that stated points do not replace."""
        values = evaluate_with_generated_code(self.compiled.lines, self.evidence).values()
        return FrozenById(zip(self.compiled.scored_lines, values, strict=True))

    def periods(self) -> Mapping[str, Interval | None]:
        """Return the total of each period, quarter and half-year, or None for one in which the unit is not assessed."""
        evidence = self.evidence
        bloc = bloc_of_periods(evidence.bloc)
        if bloc is not None:  # points for the whole year count in none of them
            own = evidence_of(bloc, evidence.bloc_evidence.stage).of(evidence.registration.unit)
            return CardDetails(own, None).periods()
        participation = evidence.participation
        # A person whose post is unknown is assessed in no period.
        assessed = set() if participation.lacks_post else set(participation.counted_periods)
        # A shortcut may have computed these totals already.
        numbers = self._terms or self.evaluation.results[self.compiled.sections["terms"]]
        ranges: list[Interval] = []
        totals: dict[str, Interval | None] = {}
        for place, (name, term) in enumerate(terms_of(self.compiled.covenant).items()):
            if assessed.isdisjoint(term.periods):
                totals[name] = None
            elif numbers[place] is not None:
                totals[name] = point_interval(numbers[place])
            else:  # a figure is missing; the ranges of all periods are worked out once
                ranges = ranges or self.values("terms")
                totals[name] = ranges[place]
        return FrozenById(totals)


_DETAILS: Mapping[str, Callable[[CardDetails], object]] = {
    "bonus": lambda details: details.values("bonus")[0],
    "penalty": lambda details: details.values("penalty")[0],
    "contents": lambda details: details.earned("contents"),
    "criteria": lambda details: details.earned("criteria"),
    "filled": lambda details: details.evidence.covenant,
    "lines": CardDetails.lines,
    "periods": CardDetails.periods,
    "missing": lambda details: missing_evidence(details.compiled, details.evidence),
}
_SET_AT_ONCE = tuple(fields_dict(Scorecard).keys() - _DETAILS.keys())


def with_totals(
    card: Scorecard, unrounded: Interval, total: Interval, ties: tuple[Interval, ...]
) -> Scorecard:
    """Return *card* with other totals; unlike `evolve`, that does not work out the points of all its nodes."""
    fields = {name: getattr(card, name) for name in _SET_AT_ONCE}
    fields.update(unrounded=unrounded, total=total, ties=ties)
    return lazy_card(card._details, **fields)  # type: ignore[attr-defined]  # noqa: SLF001


@lru_cache(MAX_SHARED_POINTS)
def exact_earned(points: Pair, bonus: Pair, penalty: Pair, applies: bool = True) -> Earned:  # noqa: FBT001, FBT002
    """Return the `Earned` for exact, computed points; it is cached, since many scorecards have the same."""
    return Earned(
        point_interval(points), point_interval(bonus), point_interval(penalty), applies=applies
    )
