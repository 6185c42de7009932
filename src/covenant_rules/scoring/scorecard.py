"""Scoring: a covenant, a registration and a report give a scorecard; missing evidence an interval."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from enum import StrEnum
from functools import lru_cache
from typing import TYPE_CHECKING

from attrs import define, evolve, field, fields_dict, frozen

from covenant_rules.compiled.bloc import Bloc, Registration, Report, fill
from covenant_rules.compiled.covenant import Covenant, Criterion
from covenant_rules.compiled.switches import Role, role_of
from covenant_rules.compiled.titles import numbered
from covenant_rules.formula.interval import Interval, hull
from covenant_rules.formula.open_ranges import MAX_SHARED_POINTS, point
from covenant_rules.formula.rationals import Pair
from covenant_rules.formula.tree import Calculation, Node
from covenant_rules.scoring.compiled import Compiled, compile_covenant
from covenant_rules.scoring.evaluation import Evaluation, Formulas, Shortcut, values_of
from covenant_rules.scoring.evidence import (
    OFF,
    BlocEvidence,
    UnitEvidence,
    evidence_of,
    known_values,
)
from covenant_rules.scoring.gaps import (
    missing_evidence,
    required_gaps,
    slots_that_may_veto,
    why_unclassified,
)
from covenant_rules.scoring.parts import mean
from covenant_rules.scoring.periods import terms_of
from covenant_rules.scoring.whole import step_symbols, whole
from covenant_rules.text.added_fields import AddedFields
from covenant_rules.text.former import also_accepts, former_scorecard, was_called
from covenant_rules.text.frozen import FrozenDict
from covenant_rules.text.language import Text, environment_language, word
from covenant_rules.text.memo import once_per_value
from covenant_rules.text.progress import tracked
from covenant_rules.text.semantics import undone


class Status(StrEnum):
    """Whether a result is final, waits for figures, is not classified, or is not ranked."""

    FINAL = "final"
    PENDING = "pending"  # evidence is missing: the result is an interval
    NOT_CLASSIFIED = "not_classified"  # the sheet says so of a unit without certain evidence
    EXCLUDED = "excluded"  # scored, but not ranked with the others


KNOWN = (Status.FINAL, Status.EXCLUDED)  # units whose total counts as such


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


class _LazyDetails(AddedFields):
    """Fills in a field of a card when it is first read: ranks need the total alone."""

    __slots__ = ("_details",)

    if not TYPE_CHECKING:

        def __getattr__(self, name: str) -> object:
            if name not in _FIELDS or not hasattr(self, "_details"):
                return super().__getattr__(name)
            value = self._details.field(name)
            object.__setattr__(self, name, value)
            return value


@also_accepts(former_scorecard)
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

    def __repr__(self) -> str:
        """Return unit, stage, and the total or its range."""
        return f"Scorecard({self.unit!r}, {self.stage!r}, {self.status}, total {self.total})"

    @property
    def exact(self) -> Interval:
        """Former name of `unrounded`."""
        was_called("exact", "unrounded")
        return self.unrounded

    @property
    def is_classified(self) -> bool:
        """Whether the covenant lets the unit be classified, whatever evidence it lacks."""
        return self.status is not Status.NOT_CLASSIFIED

    @property
    def points(self) -> Interval:
        """Alias of `unrounded`, so that cards and scores can be treated alike."""
        return self.unrounded

    @property
    def stated(self) -> tuple[str, ...]:
        """The contents and criteria whose points were stated, not derived."""
        details = getattr(self, "_details", None)
        if isinstance(details, _Details) and not details.evidence.report.stated:
            return ()  # without working out every criterion
        scores = {**self.contents, **self.criteria}
        return tuple(node for node, score in scores.items() if score.stated)

    def score(self, node: str) -> Earned:
        """Return the score of a content or criterion.

        Raises:
            KeyError: the covenant has no such node.
        """
        return self.contents[node] if node in self.contents else self.criteria[node]

    @property
    def status_reason(self) -> Text | None:
        """`because` for people: criteria are named by title, not by id.

        >>> import covenant_rules as cr
        >>> card = cr.score(cr.load("specs/tien-giang/moi-truong/mau"))["huyen-c"].card
        >>> card.status_reason.vi
        'thiếu số liệu bắt buộc của “Báo cáo giải trình và phối hợp chấm điểm”'
        """
        blockers = set(self._required_gaps)
        if not blockers:
            return self.because
        titles = (
            Text.same("“{}”").filled(numbered(criterion.id, criterion.title))
            for criterion in self.filled.criteria
            if blockers & {criterion.id, *(line.id for line in criterion.lines)}
        )
        return word("standings.unclassified").filled(Text.joined(", ", titles))

    def _repr_html_(self) -> str:
        """Return the card as a notebook shows it, in the language of the environment."""
        from covenant_rules.account.notebook import scorecard_table  # noqa: PLC0415

        return scorecard_table(self, environment_language())


def score_units(bloc: Bloc, stage: str, /) -> tuple[Scorecard, ...]:
    """Return the scorecard of every registered unit at *stage*, in the order of registration."""
    units = evidence_of(bloc, stage).registrations
    return tuple(scorecard_of(bloc, unit, stage) for unit in tracked(units, "scores"))


def scorecard_of(bloc: Bloc, unit: str, stage: str, *, keep: bool = True) -> Scorecard:
    """Return the scorecard of one registered unit at *stage*; with *keep* the bloc holds it for later calls."""
    evidence = evidence_of(bloc, stage).of(unit)
    cards = _cards_so_far(bloc, stage)
    card = cards.get(unit) or _card(evidence)
    if keep:
        cards[unit] = card
    return card


@once_per_value
def _cards_so_far(_bloc: Bloc, _stage: str) -> dict[str, Scorecard]:
    """Return the cards by unit; links ask for some of them before the bloc is scored."""
    return {}


def reach(bloc: Bloc) -> Interval:
    """Return between which totals the units of a bloc can end, whatever is reported."""
    every = BlocEvidence(evolve(bloc, reports=()), "final")
    sheets: dict[Compiled, dict[object, dict[str, Interval]]] = {}
    for evidence in map(every.of, every.registrations):
        compiled = _with_usual_slots(evidence.covenant)
        several = sheets.setdefault(compiled, {})
        signed = evidence.registration
        alike = (evidence.participation, signed.signed, signed.bloc, *signed.targets.items())
        if alike not in several:
            several[alike] = _known_before_reports(compiled, evidence)
    return hull(
        _reach(one.formula.total, list(several.values())) for one, several in sheets.items()
    )


def _known_before_reports(compiled: Compiled, evidence: UnitEvidence) -> dict[str, Interval]:
    """Return the range of every symbol for a unit that has yet to report, and so has forfeited nothing yet."""
    known = known_values(compiled.covenant, compiled.symbols, evidence)
    for name, value in known.items():
        if role_of(name)[0] is Role.ABSENT:
            known[name] = hull([OFF, value])
    return known


@once_per_value
def _with_usual_slots(covenant: Covenant) -> Compiled:
    if any(criterion.slot and not criterion.items for criterion in covenant.criteria):
        return Compiled(covenant, whole(covenant, usual_slots=True))
    return compile_covenant(covenant, frozenset())


def _reach(total: Node, several: Sequence[Mapping[str, Interval]]) -> Interval:
    """Return between which ends *total* lies for any of *several* units."""
    calculation = Calculation.of([total])

    def range_for(known: Mapping[str, Interval]) -> Interval:
        return values_of((total,), calculation, known)[total]

    first, *others = several
    if not others:
        return range_for(first)
    widest = {name: hull(known[name] for known in several) for name in first}
    found, most = range_for(first), range_for(widest)
    for known in others:
        if found == most:  # as wide as if one unit had the best of all
            break
        found = hull([found, range_for(known)])
    return found


def compiled_for(
    bloc: Bloc, registration: Registration, report: Report, stated: frozenset[str]
) -> tuple[Compiled, dict[str, Interval]]:
    """Return the formula of one unit's sheet, and what is known of all symbols of its steps."""
    compiled = compile_covenant(fill(bloc.covenant, registration), stated)
    evidence = UnitEvidence(evidence_of(bloc, report.stage), registration, report)
    every = dict.fromkeys((*compiled.symbols, *step_symbols(compiled.formula)))
    return compiled, known_values(compiled.covenant, tuple(every), evidence)


def limits_of_evidence(evidence: UnitEvidence, mark: str) -> Interval:
    """Return the points that a unit's evidence allows for a node, `NODE` or `NODE@PERIOD`."""
    return Evaluation(_derived_points(evidence.covenant, mark), evidence).values()[0]


def limits_of_node(evidence: UnitEvidence, mark: str) -> Interval:
    """Return the points that a node can have whatever the unit reports, nothing and its standard among them."""
    formulas = _derived_points(evidence.covenant, mark)
    numbers, _ = formulas.compute(evidence, without_figures=True)
    (limits,) = formulas.open_ranges.at(formulas.calculation.results, numbers, {})
    standard = evidence.covenant.nodes[mark.partition("@")[0]].points
    return hull([limits, Interval.of(0, 0), Interval.point(standard)])


@once_per_value
def _derived_points(covenant: Covenant, mark: str) -> Formulas:
    """Return the points that evidence gives a node, in the year or, as `NODE@PERIOD`, in one period."""
    node, _, period = mark.partition("@")
    formula = _with_usual_slots(covenant).formula
    periods = [formula.periods[period]] if period else formula.periods.values()
    points = [part.nodes[node].points for part in periods]
    return Formulas([mean(points, [part.weight for part in periods])])


@lru_cache(MAX_SHARED_POINTS)
def _plainly_earned(points: Pair, bonus: Pair, penalty: Pair, applies: bool = True) -> Earned:  # noqa: FBT001, FBT002
    """Return known points of a node that nobody stated; cards share them."""
    return Earned(point(points), point(bonus), point(penalty), applies=applies)


@once_per_value
def _standing_shortcut(_covenant: Covenant, compiled: Compiled, last_section: str) -> Shortcut:
    formulas, sections = compiled.points
    return Shortcut(lambda: formulas.roots[: sections[last_section].stop])


class _Details:
    """Works out the parts of one unit's card."""

    __slots__ = ("_evaluation", "_terms", "compiled", "evidence", "sections")

    def __init__(self, evidence: UnitEvidence) -> None:
        self.evidence = evidence
        self.compiled = compile_covenant(evidence.covenant, evidence.participation.stated)
        self.sections = self.compiled.points[1]
        self._evaluation: Evaluation | None = None
        self._terms: Sequence[Pair | None] = ()

    @property
    def evaluation(self) -> Evaluation:
        if self._evaluation is None:
            self._evaluation = Evaluation(self.compiled.points[0], self.evidence)
        return self._evaluation

    def field(self, name: str) -> object:
        return _DETAILS[name](self)

    def standing(self) -> list[Interval]:
        # Links often ask for each period's total, which lies on the way to the year's.
        last_section = "standing" if self.evidence.bloc.links.shape is None else "terms"
        shortcut = _standing_shortcut(self.evidence.covenant, self.compiled, last_section)
        numbers = shortcut.numbers(self.evidence)
        if numbers is not None:
            self._terms = numbers[self.sections["terms"]]
            return list(map(point, numbers[self.sections["standing"]]))
        if all(self.evaluation.numbers(self.sections["standing"])):
            shortcut.count(self.evidence)
        return self.values("standing")

    def values(self, section: str) -> list[Interval]:
        return self.evaluation.values(self.sections[section])

    def earned(self, section: str) -> Mapping[str, Earned]:
        stated = self.evidence.participation.stated_nodes
        exempt = self.evidence.participation.exempt_throughout
        numbers = self.evaluation.numbers(self.sections[section])
        if all(numbers) and not stated and not exempt:
            earned = map(_plainly_earned, numbers[::3], numbers[1::3], numbers[2::3])
            return FrozenDict(zip(self.compiled.node_ids[section], earned, strict=True))
        values = self.values(section)
        rows = zip(
            self.compiled.node_ids[section], values[::3], values[1::3], values[2::3], strict=True
        )
        return FrozenDict(
            {
                node: Earned(points, bonus, penalty, node in stated, node not in exempt)
                for node, points, bonus, penalty in rows
            }
        )

    def lines(self) -> Mapping[str, Interval]:
        stated = criteria_under(self.compiled.covenant, self.evidence.report.stated)
        silent = {line.id for criterion in stated.values() for line in criterion.lines}
        values = Evaluation(self.compiled.lines, self.evidence).values()
        lines = zip(self.compiled.formula.lines, values, strict=True)
        return FrozenDict({line: points for line, points in lines if line not in silent})

    def periods(self) -> Mapping[str, Interval | None]:
        participation = self.evidence.participation
        assessed = set() if participation.lacks_post else set(participation.counting)
        numbers = self._terms or self.evaluation.numbers(self.sections["terms"])
        ranges: list[Interval] = []
        totals: dict[str, Interval | None] = {}
        for place, (name, term) in enumerate(terms_of(self.compiled.covenant).items()):
            if assessed.isdisjoint(term.periods):
                totals[name] = None
            elif numbers[place] is not None:
                totals[name] = point(numbers[place])
            else:
                ranges = ranges or self.values("terms")
                totals[name] = ranges[place]
        return FrozenDict(totals)


_DETAILS: Mapping[str, Callable[[_Details], object]] = {
    "bonus": lambda details: details.values("bonus")[0],
    "penalty": lambda details: details.values("penalty")[0],
    "contents": lambda details: details.earned("contents"),
    "criteria": lambda details: details.earned("criteria"),
    "lines": _Details.lines,
    "periods": _Details.periods,
    "missing": lambda details: missing_evidence(details.compiled, details.evidence),
}
_FIELDS = frozenset(fields_dict(Scorecard))
_SET_AT_ONCE = ("_details", *(_FIELDS - _DETAILS.keys()))


@define(eq=False)
class _ComputedDetails:
    """The parts of a card whose *contents* a shortcut has computed; any other is that of the ordinary card."""

    contents: Sequence[Pair | None]
    applies: Mapping[str, bool]
    score: Callable[[], Scorecard]
    _ordinary: Scorecard | None = None

    @property
    def ordinary(self) -> Scorecard:
        if self._ordinary is None:
            self._ordinary = self.score()
        return self._ordinary

    def field(self, name: str) -> object:
        if name != "contents" or None in self.contents:
            return getattr(self.ordinary, name)
        numbers = self.contents
        earned = map(
            _plainly_earned, numbers[::3], numbers[1::3], numbers[2::3], self.applies.values()
        )
        return FrozenDict(zip(self.applies, earned, strict=True))


def computed_card(
    numbers: Sequence[Pair | None],
    status: Status,
    applies: Mapping[str, bool],
    score: Callable[[], Scorecard],
) -> Scorecard:
    """Return the card of a unit without stated points, from numbers that are computed already.

    Args:
        numbers: the total, the unrounded total, and then points, bonus and penalty of each content in turn.
        status: that of the card.
        applies: whether each content applies to the unit, by id.
        score: gives the same card in the ordinary way; it is called when another field is first read.
    """
    card = object.__new__(Scorecard)
    object.__setattr__(card, "status", status)
    object.__setattr__(card, "total", point(numbers[0]))
    object.__setattr__(card, "unrounded", point(numbers[1]))
    object.__setattr__(card, "_details", _ComputedDetails(numbers[2:], applies, score))
    return card


def _card(evidence: UnitEvidence) -> Scorecard:
    details = _Details(evidence)
    formula = details.compiled.formula
    registration = evidence.registration
    total, unrounded, *others = details.standing()
    vetoes = dict(zip(formula.vetoes, others[len(formula.ties) :], strict=True))
    struck = [line for line, value in vetoes.items() if value.low is not None and value.low > 0]
    undecided = [
        line for line, value in vetoes.items() if value.exact is None and line not in struck
    ]
    if not undone("unfilled-slot-is-open"):
        undecided += slots_that_may_veto(evidence)
    because = why_unclassified(details.compiled, evidence)
    if because is not None:
        status = Status.NOT_CLASSIFIED
    elif not registration.ranked:
        status = Status.EXCLUDED
        because = Text.same(registration.unranked_because or "")
    else:
        status = Status.FINAL if total.exact is not None else Status.PENDING
    fields = {
        "unit": registration.unit,
        "title": registration.title,
        "stage": evidence.report.stage,
        "status": status,
        "total": total,
        "unrounded": unrounded,
        "ties": tuple(others[: len(formula.ties)]),
        "vetoes": tuple(struck),
        "open_vetoes": tuple(undecided),
        "because": because,
        "_required_gaps": () if because is None else required_gaps(details.compiled, evidence),
        "filled": evidence.covenant,
        "bloc": evidence.every.bloc_of(registration),
        "_details": details,
    }
    card = object.__new__(Scorecard)  # the fields of `_DETAILS` stay unset
    for name, value in fields.items():
        object.__setattr__(card, name, value)
    return card


def with_totals(
    card: Scorecard, unrounded: Interval, total: Interval, ties: tuple[Interval, ...]
) -> Scorecard:
    """Return *card* with other totals; unlike `evolve`, that does not work out the points of all its parts."""
    changed = {"unrounded": unrounded, "total": total, "ties": ties}
    copy = object.__new__(Scorecard)
    for name in _SET_AT_ONCE:
        object.__setattr__(copy, name, changed[name] if name in changed else getattr(card, name))
    return copy


def criteria_under(covenant: Covenant, nodes: Iterable[str]) -> dict[str, Criterion]:
    """Return the criteria among *nodes* and in the contents among them, by id."""
    named = set(nodes)
    return {
        criterion.id: criterion
        for content in covenant.contents
        for criterion in content.criteria
        if {content.id, criterion.id} & named
    }
