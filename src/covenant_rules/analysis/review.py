"""Review: the stages of a bloc-year side by side, what moved between them, and by which evidence.

Two files of reports of one stage are compared in the same way: both are views of one covenant.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from functools import reduce
from itertools import pairwise
from operator import add
from typing import TYPE_CHECKING

from attrs import frozen

from covenant_rules.compiled.bloc import Bloc, Registration, Report
from covenant_rules.compiled.covenant import Covenant, Effect, underlying_measures
from covenant_rules.compiled.switches import Role, split_variable_name
from covenant_rules.formula.interval import Interval, maximum
from covenant_rules.formula.tree import symbols
from covenant_rules.scoring.cards import score_units
from covenant_rules.scoring.report_checks import choose_stage, matching_stage
from covenant_rules.scoring.scorecard import Scorecard, Status
from covenant_rules.text.stages import SELF, is_half_year, stages_in_order

if TYPE_CHECKING:
    from covenant_rules.text.language import Text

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
        statuses: how far its result stands; None where it has no report.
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
        return tuple(tuple(one for one in step if _counts(one, row)) for step in self.steps)

    def moved(self, change: EntryChange, step: int, *others: EntryChange) -> Points:
        """Return by how much the criteria, or else contents, of a change and any *others* moved in their step.

        Changes that count for the same criterion share what moved there.
        """
        for kind in (CRITERION, CONTENT):
            rows = [row for row in self.rows if row.kind == kind]
            rows = [row for row in rows if any(_counts(one, row) for one in (change, *others))]
            known = [delta for row in rows if (delta := row.deltas[step]) is not None]
            if known:
                return reduce(add, known)
        return None

    def groups(self, step: int) -> list[list[EntryChange]]:
        """Return the changes of a step, grouped where they share a criterion, whose points cannot be split."""
        criteria = {row.node for row in self.rows if row.kind == CRITERION}
        changes = self.steps[step]
        groups: list[tuple[list[int], set[str]]] = []
        for number, change in enumerate(changes):
            numbers = [number]
            shared = criteria.intersection(change.nodes)
            for earlier, nodes in [group for group in groups if group[1] & shared]:
                groups.remove((earlier, nodes))
                numbers += earlier
                shared |= nodes
            groups.append((sorted(numbers), shared))
        return [[changes[number] for number in numbers] for numbers, _ in sorted(groups)]


def _counts(change: EntryChange, row: NodeReview) -> bool:
    if row.kind == TOTAL:
        return True
    return row.node in (change.lines if row.kind == LINE else change.nodes)


@frozen
class View:
    """One column of a review: the reports of *bloc* at *stage*."""

    name: str
    bloc: Bloc
    stage: str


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
        top = self.largest.exact
        return tuple(u for u, found in self.units.items() if top is not None and found.low == top)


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
    named = stages_in_order(bloc.stages, bloc.covenant.corrects) or [choose_stage(bloc, None)]
    if stages:
        named = list(dict.fromkeys(choose_stage(bloc, stage) for stage in stages))
    return _compare([View(stage, bloc, stage) for stage in named])


def review_for_stage(bloc: Bloc, stage: str) -> Review:
    """Return the review that goes with the results of *stage*."""
    if is_half_year(stage) and tuple(bloc.stages) == (SELF, stage):
        # The server keeps a mid-year round so: these self-scores are of six months, and come first.
        return review_stages(bloc, bloc.stages)
    return review_stages(bloc)


def review_against_earlier(bloc: Bloc, earlier: Bloc, stage: str | None = None) -> Review:
    """Return one stage of *bloc* beside the same stage of *earlier*, the same covenant with other reports.

    Raises:
        ReportError: one of them has no such stage, or which one is meant is not clear.
    """
    chosen = choose_stage(bloc, stage)
    before = View(EARLIER, earlier, matching_stage(earlier, bloc, chosen))
    return _compare([before, View(LATER, bloc, chosen)])


def _compare(views: Sequence[View]) -> Review:
    cards = [score_units(view.bloc, view.stage) for view in views]
    reports = [view.bloc.at(view.stage) for view in views]
    bloc = views[0].bloc
    units = tuple(
        _unit(registration, [of_view[place] for of_view in cards], reports)
        for place, registration in enumerate(bloc.registrations)
    )
    return build_review(views, units)


def build_review(views: Sequence[View], units: tuple[UnitReview, ...]) -> Review:
    """Return the review that holds *units*, with the inflation that their points give."""
    bloc = views[0].bloc
    names = [view.name for view in views]
    found: tuple[Inflation, ...] = ()
    if SELF in names[:-1]:
        found = tuple(_inflation(bloc.covenant, units, names.index(SELF)))
    return Review(bloc.covenant, tuple(views), units, found)


def _inflation(
    covenant: Covenant, units: Sequence[UnitReview], claimed: int
) -> Iterator[Inflation]:
    owners = {criterion.id: criterion.owner for criterion in covenant.criteria}
    titles = {"": covenant.title, **{c.id: c.title for c in covenant.criteria}}
    for node, title in titles.items():
        pairs = {
            unit.unit: difference(row.points[claimed], row.points[-1])
            for unit in units
            for row in unit.rows
            if (row.kind, row.node) == (CRITERION if node else TOTAL, node)
        }
        known = {unit: found for unit, found in pairs.items() if found is not None}
        if known:
            yield Inflation(node, title, owners.get(node), known)


def _unit(
    signed: Registration, cards: Sequence[Scorecard], reports: Sequence[Mapping[str, Report]]
) -> UnitReview:
    """Return the review of one unit from its cards and the reports of the bloc, one for each view."""
    covenant = cards[0].filled
    reporters = (signed.unit, *signed.merged_from)
    told = [
        card if any(unit in of_view for unit in reporters) else None
        for card, of_view in zip(cards, reports, strict=True)
    ]
    steps = []
    for ends in pairwise(reports):
        pairs = ([of.get(unit, Report(unit, "")) for of in ends] for unit in reporters)
        steps.append(tuple(one for pair in pairs for one in entry_changes(covenant, *pair)))
    return UnitReview(
        signed.unit,
        signed.title,
        tuple(None if card is None else card.status for card in told),
        tuple(() if card is None else card.vetoes for card in told),
        tuple(_rows(covenant, told)),
        tuple(steps),
    )


def _rows(covenant: Covenant, cards: Sequence[Scorecard | None]) -> Iterator[NodeReview]:
    silent = (None, Status.NOT_CLASSIFIED)
    totals = (None if c is None or c.status in silent else c.total for c in cards)
    yield NodeReview(TOTAL, "", covenant.title, tuple(totals))
    for content in covenant.contents:
        found = tuple(None if c is None else c.contents[content.id].points for c in cards)
        yield NodeReview(CONTENT, content.id, content.title, found)
        # Where the points of a content are stated, its criteria count nothing.
        derived = [None if c is None or c.contents[content.id].stated else c for c in cards]
        for one in content.criteria:
            found = tuple(None if c is None else c.criteria[one.id].points for c in derived)
            yield NodeReview(CRITERION, one.id, one.title, found, one.owner)
            for line in one.lines:
                if line.effect is Effect.VETO:
                    continue
                lines = [None if c is None else c.lines.get(line.id) for c in derived]
                if line.effect is Effect.PENALTY:
                    lines = [None if points is None else -points for points in lines]
                yield NodeReview(LINE, line.id, line.title, tuple(lines), one.owner)


def entry_changes(covenant: Covenant, earlier: Report, later: Report) -> Iterator[EntryChange]:
    """Yield every entry whose value differs, in the order in which the reports name them.

    Args:
        covenant: the covenant as the unit signed it.
        earlier: the report before.
        later: the report after it, whose notes are given.
    """
    old, new, places = _entries(earlier), _entries(later), _places(covenant)
    for entry in dict.fromkeys((*old, *new)):
        ends = old.get(entry), new.get(entry)
        if ends[0] != ends[1]:
            mark, _, name = entry.rpartition(":")
            key = (_ABOUT.get(mark, MEASURE), name.partition("@")[0])
            nodes, lines = places.get(key, ({}, []))
            note = later.notes.get(entry)
            yield EntryChange(later.unit, entry, *ends, note, tuple(nodes), tuple(lines))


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
_ABOUT = {
    "points": NODE,
    "agreed": NODE,
    "not_applicable": NODE,
    "waiver": LINE,
}  # by the mark of an entry


def _places(covenant: Covenant) -> Mapping[tuple[str, str], tuple[dict[str, None], list[str]]]:
    """Return for every measure, line and node the nodes and the lines for which an entry about it counts."""
    found: dict[tuple[str, str], tuple[dict[str, None], list[str]]]
    found = defaultdict(lambda: ({}, []))
    for content in covenant.contents:
        found[NODE, content.id][0][content.id] = None
        for criterion in content.criteria:
            around = {content.id: None, criterion.id: None}
            found[NODE, criterion.id][0].update(around)
            for line in criterion.lines:
                # What is taken over the whole bloc counts too.
                roles = (split_variable_name(symbol.name) for symbol in symbols(line.formula))
                named = {k[-1].partition("@")[0] for role, k in roles if role in (None, Role.BLOC)}
                needed = {
                    measure for name in named for measure in underlying_measures(name, covenant)
                }
                for key in ((LINE, line.id), *((MEASURE, measure) for measure in needed)):
                    found[key][0].update(around)
                    found[key][1].append(line.id)
    return found


def difference(of: Points, less: Points) -> Points:
    """Return *of* less *less*; None where one of them is not there."""
    return None if of is None or less is None else of - less
