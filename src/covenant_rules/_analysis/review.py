"""Review: the stages of a bloc's year side by side, which points moved between them, and by which entries.

A *view* is one column of a review: the reports of one stage, or one of two files of the same stage. A *step* leads
from one view to the next. An *entry* is one row of a report: a figure such as `cases`, or a special row such as
`points:1.1`, perhaps with `@period`. *Inflation* is by how much a unit's own score exceeds that of the last view.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from functools import reduce
from itertools import pairwise
from operator import add

from attrs import field, frozen

from covenant_rules._common.language import Text
from covenant_rules._common.stages import SELF, is_half_year, stages_in_order
from covenant_rules._engine.compiled.bloc import Bloc, Registration, Report
from covenant_rules._engine.compiled.covenant import (
    Covenant,
    Criterion,
    Effect,
    Line,
    underlying_measures,
)
from covenant_rules._engine.compiled.switches import Role, split_variable_name
from covenant_rules._engine.formula.interval import Interval, maximum
from covenant_rules._engine.formula.tree import symbols
from covenant_rules._engine.scoring.cards import score_units
from covenant_rules._engine.scoring.report_checks import (
    choose_stage,
    matching_stage,
    withheld_units,
)
from covenant_rules._engine.scoring.scorecard import Scorecard, Status

TOTAL, CONTENT, CRITERION, LINE = "total", "content", "criterion", "line"
EARLIER, LATER = "earlier", "later"

Points = Interval | None  # None where a view says nothing: no report, or stated further up
Value = Fraction | str | None


@frozen
class EntryChange:
    """One entry of a report that differs between two reports.

    Attributes:
        reporter: the unit whose report says it; for a merged unit one of its former units.
        entry: as in the column `measure` of the reports, such as `cases` or `points:1.1`.
        before, after: the values; None where the entry is not there.
        note: what the later report says beside it.
        nodes: the contents and criteria for which the entry counts, and *lines* the lines.
    """

    reporter: str
    entry: str
    before: Value
    after: Value
    note: str | None
    nodes: tuple[str, ...]
    lines: tuple[str, ...]

    @property
    def kind(self) -> str:
        """Whether the entry was added, removed or changed."""
        if self.before is None:
            return "added"
        return "removed" if self.after is None else "changed"


@frozen
class NodeReview:
    """The points of one node, or of the whole covenant, in every view; those of a penalty are below zero.

    *owner* is who answers for the criterion.
    """

    kind: str
    node: str
    title: Text
    points: tuple[Points, ...]
    owner: str | None = None

    @property
    def deltas(self) -> tuple[Points, ...]:
        """What each view adds to the one before."""
        return tuple(difference(after, before) for before, after in pairwise(self.points))

    @property
    def moves(self) -> bool:
        """Whether the views differ, or one of them says nothing."""
        return len(set(self.points)) > 1


@frozen
class UnitReview:
    """One unit in every view.

    Attributes:
        statuses: how far its result stands; None where it has no report, or its points are withheld.
        rows: the total as the covenant rounds it, then contents, criteria and lines.
        steps: what changed in its reports from each view to the next.
    """

    unit: str
    title: Text
    statuses: tuple[Status | None, ...]
    vetoes: tuple[tuple[str, ...], ...]
    rows: tuple[NodeReview, ...]
    steps: tuple[tuple[EntryChange, ...], ...]

    def reasons(self, row: NodeReview) -> tuple[tuple[EntryChange, ...], ...]:
        """Return for each step the changes that count for *row*."""
        return tuple(
            tuple(change for change in step if _counts(change, row)) for step in self.steps
        )

    def moved(self, change: EntryChange, step: int, *others: EntryChange) -> Points:
        """Return how many points the unit gained or lost where *change* and any *others* count; None if unknown.

        That is the sum over the criteria that read these entries, from the view number *step* to the next. If no
        criterion tells it, as when a whole content's points are stated, the contents are summed instead.
        Other changes in the same criterion are included, since its points cannot be split among them.
        """
        for kind in (CRITERION, CONTENT):
            rows = [row for row in self.rows if row.kind == kind]
            rows = [row for row in rows if any(_counts(entry, row) for entry in (change, *others))]
            deltas = [delta for row in rows if (delta := row.deltas[step]) is not None]
            if deltas:
                return reduce(add, deltas)
        return None

    def groups(self, step: int) -> list[list[EntryChange]]:
        """Return the changes of a step, grouped where they share a criterion, whose points cannot be split."""
        all_criteria = {row.node for row in self.rows if row.kind == CRITERION}
        changes = self.steps[step]
        # Each group holds the indexes of its changes, and the criteria that they count for.
        groups: list[tuple[list[int], set[str]]] = []
        for index, change in enumerate(changes):
            indexes = [index]
            criteria = all_criteria.intersection(change.nodes)
            overlapping = [(members, ids) for members, ids in groups if ids & criteria]
            for members, ids in overlapping:  # the new group absorbs them
                groups.remove((members, ids))
                indexes += members
                criteria |= ids
            groups.append((sorted(indexes), criteria))
        return [[changes[index] for index in indexes] for indexes, _ in sorted(groups)]


def _counts(change: EntryChange, row: NodeReview) -> bool:
    """Say whether the entry of *change* bears on the points in *row*."""
    if row.kind == TOTAL:
        return True
    return row.node in (change.lines if row.kind == LINE else change.nodes)


@frozen
class View:
    """One column of a review: the reports of *bloc* at *stage*."""

    name: str
    bloc: Bloc
    stage: str

    def accepted_reports(self) -> Mapping[str, Report]:
        """Return the reports by unit, without those whose points a refusal withholds."""
        withheld = withheld_units(self.bloc, self.stage)
        reports = self.bloc.at(self.stage)
        return {unit: report for unit, report in reports.items() if unit not in withheld}


@frozen
class Inflation:
    """The self-score less the last stage: of one criterion, or of the total where *node* is empty.

    Units without a report at either stage are left out.
    """

    node: str
    title: Text
    owner: str | None
    units: Mapping[str, Interval]

    @property
    def mean(self) -> Interval:
        """The mean over the units."""
        return reduce(add, self.units.values()) * Interval.point(Fraction(1, len(self.units)))

    @property
    def largest(self) -> Interval:
        """The largest of any unit."""
        return maximum(self.units.values())

    @property
    def most(self) -> tuple[str, ...]:
        """The units that surely have the largest."""
        largest = self.largest.exact
        if largest is None:  # a missing figure leaves it open
            return ()
        return tuple(unit for unit, inflation in self.units.items() if inflation.low == largest)


@frozen
class Review:
    """All units in all views; *inflation* has the total first, and is empty without a self-score."""

    covenant: Covenant
    views: tuple[View, ...]
    units: tuple[UnitReview, ...]
    inflation: tuple[Inflation, ...]


def review_stages(bloc: Bloc, stages: Sequence[str] | None = None) -> Review:
    """Return the stages of *bloc* side by side, in the order named or else in that of the year.

    Raises:
        ReportError: no report has one of the stages.
    """
    shown = _all_stages(bloc)
    if stages:
        shown = list(dict.fromkeys(choose_stage(bloc, stage) for stage in stages))
    return _compare([View(stage, bloc, stage) for stage in shown])


def _all_stages(bloc: Bloc) -> Sequence[str]:
    return stages_in_order(bloc.stages, bloc.covenant.corrects) or [choose_stage(bloc, None)]


def review_for_stage(bloc: Bloc, stage: str, *, totals_only: bool) -> Review:
    """Return the review that goes with the results of *stage*; with *totals_only*, a unit has one row and no steps."""
    shown = _all_stages(bloc)
    if is_half_year(stage) and tuple(bloc.stages) == (SELF, stage):
        # The server keeps a mid-year round so: these self-scores are of six months, and come first.
        shown = (SELF, stage)
    return _compare([View(name, bloc, name) for name in shown], totals_only=totals_only)


def review_against_earlier(bloc: Bloc, earlier: Bloc, stage: str | None = None) -> Review:
    """Return one stage of *bloc* beside the same stage of *earlier*, the same covenant with other reports.

    Raises:
        ReportError: one of them has no such stage, or which one is meant is not clear.
    """
    chosen = choose_stage(bloc, stage)
    before = View(EARLIER, earlier, matching_stage(earlier, bloc, chosen))
    return _compare([before, View(LATER, bloc, chosen)])


def _compare(views: Sequence[View], *, totals_only: bool = False) -> Review:
    """Score every view, and return the review of all units."""
    cards_by_view = [score_units(view.bloc, view.stage) for view in views]
    reports_by_view = [view.accepted_reports() for view in views]
    units = tuple(
        _unit_review(
            registration,
            [cards[index] for cards in cards_by_view],
            reports_by_view,
            totals_only=totals_only,
        )
        for index, registration in enumerate(views[0].bloc.registrations)
    )
    return build_review(views, units)


def build_review(views: Sequence[View], units: tuple[UnitReview, ...]) -> Review:
    """Return the review that holds *units*, with the inflation that their points give."""
    bloc = views[0].bloc
    names = [view.name for view in views]
    inflation: tuple[Inflation, ...] = ()
    if SELF in names[:-1]:  # there is a self-score, and a later view to compare it with
        inflation = tuple(_inflation(bloc.covenant, units, names.index(SELF)))
    return Review(bloc.covenant, tuple(views), units, inflation)


def _inflation(
    covenant: Covenant, units: Sequence[UnitReview], self_score_view: int
) -> Iterator[Inflation]:
    """Yield the inflation of the total, whose id is empty, and then of each criterion."""
    owners = {criterion.id: criterion.owner for criterion in covenant.criteria}
    titles = {"": covenant.title}  # by the id of each row to look at
    titles |= {criterion.id: criterion.title for criterion in covenant.criteria}
    for node, title in titles.items():
        kind = CRITERION if node else TOTAL
        # Each unit's own score, less its points in the last view; None if either is lacking.
        by_unit = {
            unit.unit: difference(row.points[self_score_view], row.points[-1])
            for unit in units
            for row in unit.rows
            if row.kind == kind and row.node == node
        }
        known = {unit: excess for unit, excess in by_unit.items() if excess is not None}
        if known:
            yield Inflation(node, title, owners.get(node), known)


def _unit_review(
    registration: Registration,
    cards: Sequence[Scorecard],
    reports_by_view: Sequence[Mapping[str, Report]],
    *,
    totals_only: bool,
) -> UnitReview:
    """Return the review of one unit from its card in each view, and the reports of the bloc there."""
    covenant = cards[0].filled  # with this unit's slots filled
    # After a merger, the reports of the former units count for this one.
    reporters = (registration.unit, *registration.merged_from)
    # A view in which neither the unit nor its former units have reported says nothing about it.
    reported_cards = [
        card if any(unit in reports for unit in reporters) else None
        for card, reports in zip(cards, reports_by_view, strict=True)
    ]
    rows = _rows(covenant, reported_cards)
    return UnitReview(
        registration.unit,
        registration.title,
        statuses=tuple(None if card is None else card.status for card in reported_cards),
        vetoes=tuple(() if card is None else card.vetoes for card in reported_cards),
        rows=(next(rows),) if totals_only else tuple(rows),
        steps=() if totals_only else tuple(_steps(covenant, reporters, reports_by_view)),
    )


def _steps(
    covenant: Covenant, reporters: Sequence[str], reports_by_view: Sequence[Mapping[str, Report]]
) -> Iterator[tuple[EntryChange, ...]]:
    """Yield what the *reporters* changed from each view to the next."""
    for earlier, later in pairwise(reports_by_view):
        changes: list[EntryChange] = []
        for unit in reporters:
            empty = Report(unit, stage="")  # against it, all rows show as added or removed
            changes += entry_changes(covenant, earlier.get(unit, empty), later.get(unit, empty))
        yield tuple(changes)


def _rows(covenant: Covenant, cards: Sequence[Scorecard | None]) -> Iterator[NodeReview]:
    """Yield a row for the total, and each content, criterion and line; a card is None for a view without a report."""
    without_total = (None, Status.NOT_CLASSIFIED)
    totals = (
        None if card is None or card.status in without_total else card.total for card in cards
    )
    yield NodeReview(TOTAL, "", covenant.title, tuple(totals))
    for content in covenant.contents:
        points = tuple(None if card is None else card.contents[content.id].points for card in cards)
        yield NodeReview(CONTENT, content.id, content.title, points)
        # Where the points of a content are stated, its criteria count nothing.
        detailed_cards = [
            None if card is None or card.contents[content.id].stated else card for card in cards
        ]
        for criterion in content.criteria:
            yield from _criterion_rows(criterion, detailed_cards)


def _criterion_rows(
    criterion: Criterion, cards: Sequence[Scorecard | None]
) -> Iterator[NodeReview]:
    """Yield the row of a criterion, and one for each line that gives or takes points."""
    points = tuple(None if card is None else card.criteria[criterion.id].points for card in cards)
    yield NodeReview(CRITERION, criterion.id, criterion.title, points, criterion.owner)
    for line in criterion.lines:
        if line.effect is Effect.VETO:
            continue
        amounts = [None if card is None else card.lines.get(line.id) for card in cards]
        if line.effect is Effect.PENALTY:  # a card holds what it takes, but a review shows a loss
            amounts = [None if amount is None else -amount for amount in amounts]
        yield NodeReview(LINE, line.id, line.title, tuple(amounts), criterion.owner)


def entry_changes(covenant: Covenant, earlier: Report, later: Report) -> Iterator[EntryChange]:
    """Yield every entry whose value differs, in the order in which the reports name them.

    Args:
        covenant: the covenant as the unit signed it.
        earlier: the report before.
        later: the report after it, whose notes are given.
    """
    old, new = _entries(earlier), _entries(later)
    scopes = _scopes(covenant)
    for entry in dict.fromkeys((*old, *new)):
        before, after = old.get(entry), new.get(entry)
        if before != after:
            scope = scopes.get(_scope_key(entry), _Scope())
            note = later.notes.get(entry)
            yield EntryChange(
                later.unit, entry, before, after, note, tuple(scope.nodes), tuple(scope.lines)
            )


def _entries(report: Report) -> Mapping[str, Fraction | str]:
    """Return all that a report says, by the name that its column `measure` holds."""
    return {
        **report.values,
        **{f"points:{node}": points for node, points in report.stated.items()},
        **{f"agreed:{node}": decided for node, decided in report.agreed.items()},
        **{f"waiver:{line}": waiver.authority for line, waiver in report.waivers.items()},
        **{f"not_applicable:{node}": reason for node, reason in report.not_applicable.items()},
        **{f"invalid:{measure}": reason for measure, reason in report.invalid.items()},
    }


MEASURE, NODE = "measure", "node"
_KINDS_BY_PREFIX = {"points": NODE, "agreed": NODE, "not_applicable": NODE, "waiver": LINE}


def _scope_key(entry: str) -> tuple[str, str]:
    """Return the kind and the id of what an entry is about.

    >>> _scope_key("points:1.1@h1"), _scope_key("cases")
    (('node', '1.1'), ('measure', 'cases'))
    """
    prefix, _, name = entry.rpartition(":")
    return _KINDS_BY_PREFIX.get(prefix, MEASURE), name.partition("@")[0]


@frozen
class _Scope:
    """The ids of the *nodes* and *lines* for which an entry counts; the dict serves as an ordered set."""

    nodes: dict[str, None] = field(factory=dict)
    lines: list[str] = field(factory=list)


def _scopes(covenant: Covenant) -> Mapping[tuple[str, str], _Scope]:
    """Return which contents, criteria and lines each row of a report can affect, by what that row is about.

    For `("measure", "late")` they are the lines that read `late`, and the criteria and contents around those.
    """
    scopes: dict[tuple[str, str], _Scope] = defaultdict(_Scope)
    for content in covenant.contents:
        scopes[NODE, content.id].nodes[content.id] = None
        for criterion in content.criteria:
            enclosing = dict.fromkeys((content.id, criterion.id))
            scopes[NODE, criterion.id].nodes.update(enclosing)
            for line in criterion.lines:
                measures = [(MEASURE, measure) for measure in _measures_read(line, covenant)]
                for key in ((LINE, line.id), *measures):
                    scopes[key].nodes.update(enclosing)
                    scopes[key].lines.append(line.id)
    return scopes


def _measures_read(line: Line, covenant: Covenant) -> set[str]:
    """Return the measures that *line* reads, directly or through a computed figure or an aggregate over the bloc."""
    roles = (split_variable_name(symbol.name) for symbol in symbols(line.formula))
    names = {key[-1].partition("@")[0] for role, key in roles if role in (None, Role.BLOC)}
    return {measure for name in names for measure in underlying_measures(name, covenant)}


def difference(of: Points, less: Points) -> Points:
    """Return *of* less *less*; None where one of them is not there."""
    return None if of is None or less is None else of - less
