"""The rows and notes of a review, which shows the points of several stages side by side, for every format.

Each column is a *view*: a stage, or one of two files of reports. A *step* leads from one view to the next,
and a row's *deltas* are by how much its points moved in each step. Points are None in a view without a report.
An *entry* is one row of a unit's report: a figure such as `cases`, or a special row such as `points:1.1`.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction
from itertools import pairwise

from attrs import evolve

from covenant_rules._analysis.review import (
    CONTENT,
    CRITERION,
    EARLIER,
    LATER,
    LINE,
    EntryChange,
    NodeReview,
    Points,
    Review,
    UnitReview,
    build_review,
    difference,
)
from covenant_rules._common.language import Text, word
from covenant_rules._common.stages import SELF, stage_name
from covenant_rules._engine.compiled.bloc import fill
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.printed_numbers import (
    format_figure,
    format_points,
    printed_points,
)
from covenant_rules._engine.compiled.table_standards import contents_in_force
from covenant_rules._engine.compiled.titles import (
    content_number,
    item_title,
    line_title,
    line_titles,
    measure_title,
    printed_number,
)
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.model.terms import Rounding
from covenant_rules._engine.scoring.report_checks import withheld_units
from covenant_rules._explain.results.standings import (
    interval_text,
    node_names,
    signed_difference_text,
)

STEP = "step"  # the kind of a row between parts and their sum


def review_text(key: str, *values: object) -> Text:
    """Return the sentence *key* of `review.toml`, filled with *values*."""
    return word(f"review.{key}").filled(*values)


class ReviewWording:
    """Words one review. *printed_review* has its points as printed, and *names* are those of its views."""

    def __init__(self, review: Review) -> None:
        self.rounding = review.covenant.rounding
        # Differences are taken between printed points, so that a reader gets the same.
        self.printed_review = build_review(
            review.views, tuple(_printed(unit, self.rounding) for unit in review.units)
        )
        self.registrations = {signed.unit: signed for signed in review.views[0].bloc.registrations}
        self.names = [
            review_text(view.name) if view.name in (EARLIER, LATER) else stage_name(view.name)
            for view in review.views
        ]

    def _covenant(self, unit: UnitReview) -> Covenant:
        return fill(self.printed_review.covenant, self.registrations[unit.unit])

    def rows(
        self, unit: UnitReview, *, with_lines: bool = False
    ) -> Iterator[tuple[int, NodeReview]]:
        """Yield a unit's contents, criteria and, if asked, lines, at the depths 0, 1 and 2.

        A row's `node` is the number to print. Where rows do not add up to the one above, an adjustment follows them.
        """
        covenant = self._covenant(unit)
        rows = {(row.kind, row.node): row for row in unit.rows}
        in_force = contents_in_force(covenant)
        contents = [rows[CONTENT, content.id] for content in in_force]
        for content, content_row in zip(in_force, contents, strict=True):
            yield 0, evolve(content_row, node=content_number(covenant, content.id))
            criteria = [rows[CRITERION, criterion.id] for criterion in content.criteria]
            for criterion, row in zip(content.criteria, criteria, strict=True):
                yield 1, evolve(row, node=printed_number(row.node))
                lines = [rows[LINE, line.id] for line in criterion.lines if (LINE, line.id) in rows]
                if with_lines and len(lines) > 1:  # a single line would only repeat its criterion
                    for line in lines:
                        yield 2, evolve(line, node="", title=line_title(covenant, line.node))
                    yield from _adjustment(2, row, lines)
            yield from _adjustment(1, content_row, criteria)
        total_row = unit.rows[0]
        yield from _adjustment(0, total_row, contents)

    def notes(self, unit: UnitReview) -> Iterator[Text]:
        """Yield the notes on a unit: where it has no report or is vetoed, then what changed in each step."""
        covenant = self._covenant(unit)
        views = zip(self.printed_review.views, self.names, unit.statuses, unit.vetoes, strict=True)
        for view, name, status, vetoes in views:
            if unit.unit in withheld_units(view.bloc, view.stage):
                yield review_text("withheld", name)
            elif status is None:
                yield review_text("no_report", name)
            if vetoes:
                yield review_text("veto", line_titles(covenant, vetoes), name)
        for step in range(len(unit.steps)):
            if None in unit.statuses[step : step + 2]:
                continue  # one of the two views has no report
            later_view = self.names[step + 1]
            for text, delta in self._changes_in_step(covenant, unit, step):
                points = "" if delta is None else Text.same(" ({})").filled(self.delta(delta))
                yield Text.same("{}: {}{}").filled(later_view, text, points)

    def _changes_in_step(
        self, covenant: Covenant, unit: UnitReview, step: int
    ) -> Iterator[tuple[Text, Points]]:
        """Yield what changed in a unit's report from one stage to the next, each with the points that it moved.

        The points are None where they are not to be printed after the text.
        """
        open_criteria = {
            row.node
            for row in unit.rows
            if row.kind == CRITERION and _are_ranges(*row.points[step : step + 2])
        }
        # Changes in the same criterion form a group. Their effects cannot be told apart, so the last gives their sum.
        for group in unit.groups(step):
            *others, last = (self._change(covenant, change) for change in group)
            for text in others:
                yield text, None
            first_change, *further_changes = group
            delta = unit.moved(first_change, step, *further_changes)  # by all of them together
            if any(node in open_criteria for change in group for node in change.nodes):
                delta = None
            if others and delta is not None:
                yield review_text("together", last, len(group), self.delta(delta)), None
            else:
                yield last, delta
        # Points may also move without any change in the unit's own report, as when the bloc's mean does.
        for row in unit.rows:
            if row.kind != CRITERION or row.node in open_criteria:
                continue
            if not unit.reasons(row)[step] and may_have_changed(row.deltas[step]):
                # It reads "[criterion 1.1] moved through other units or items"
                yield review_text("through", node_names(covenant, [row.node])), row.deltas[step]

    def _change(self, covenant: Covenant, change: EntryChange) -> Text:
        """Return a changed entry with the report's reason: "[criterion 1] Files on time: 95 % → 90 % — NOTE"."""
        kind, separator, name = change.entry.partition(":")
        is_figure = not separator
        is_rejection = kind == "invalid"
        if is_figure:
            label = measure_title(covenant, change.entry)
        elif is_rejection:
            label = review_text(kind, measure_title(covenant, name))
        else:  # another special row, which names its own content, criterion or line
            label = review_text(kind, item_title([covenant], name))
        # A figure's title does not say where it counts, so its criteria are named first.
        criteria = [criterion.id for criterion in covenant.criteria if criterion.id in change.nodes]
        place = Text.same("")
        if criteria and (is_figure or is_rejection):
            place = Text.same("[{}] ").filled(node_names(covenant, criteria))
        before = self._value(covenant, change, change.before)
        after = self._value(covenant, change, change.after)
        # The value of some special rows is their reason, which is not repeated as a note.
        note = f" — {change.note}" if change.note and change.note != change.after else ""
        return Text.same("{}{}: {} → {}{}").filled(place, label, before, after, note)

    def _value(self, covenant: Covenant, change: EntryChange, value: Fraction | str | None) -> Text:
        """Return the value of an entry: words as they are, a figure with its unit, or else points."""
        if not isinstance(value, Fraction):
            return Text.same(value) if value else review_text("none")
        measure_id, _, _period = change.entry.partition("@")
        measure = covenant.measures.get(measure_id)
        if measure is None:
            return Text.each(lambda language: format_points(value, language))
        return Text.each(lambda language: format_figure(value, measure.quantity, language))

    def points(self, points: Points) -> Text:
        """Return points, or both ends of an interval, with a true minus sign."""
        if points is None:
            return Text.same("—")
        return Text.each(lambda language: interval_text(points, self.rounding, language))

    def cells(self, row: NodeReview) -> Iterator[tuple[Text, Text | None]]:
        """Yield the points of a row in every view, and by how much they moved."""
        yield self.points(row.points[0]), None
        for (before, after), delta in zip(pairwise(row.points), row.deltas, strict=True):
            is_told = may_have_changed(delta) and not _are_ranges(before, after)
            yield self.points(after), self.delta(delta) if is_told else None

    def excess(self, unit: UnitReview) -> Text:
        """Return by how much a unit's self-score exceeds its last total, in a review that has both."""
        names = [view.name for view in self.printed_review.views]
        totals = unit.rows[0].points
        own, last = totals[names.index(SELF)], totals[-1]
        return self.delta(None if _are_ranges(own, last) else difference(own, last))

    def delta(self, points: Points) -> Text:
        """Return a difference with its sign, or both ends of one that is not decided."""
        if points is None:
            return Text.same("—")
        ends = [signed_difference_text(end, self.rounding) for end in (points.low, points.high)]
        return ends[0] if points.exact is not None else review_text("to", *ends)


def _printed(unit: UnitReview, rounding: Rounding) -> UnitReview:
    rows = []
    for row in unit.rows:
        points = (
            None if exact is None else printed_points(exact, rounding) for exact in row.points
        )
        rows.append(evolve(row, points=tuple(points)))
    return evolve(unit, rows=tuple(rows))


def _adjustment(
    depth: int, whole: NodeReview, parts: Sequence[NodeReview]
) -> Iterator[tuple[int, NodeReview]]:
    """Yield the row "Means, caps, scaling and rounding", if *parts* do not add up to their *whole* in some view."""
    unknown = Interval(None, None)
    differences: list[Points] = []
    # In each view, take the whole less the sum of its parts; None where any of them is open or absent.
    for in_view in zip(whole.points, *(part.points for part in parts), strict=True):
        total, *summands = (unknown if points is None else points for points in in_view)
        rest = total - sum(summands, Interval.of(0, 0))
        differences.append(None if rest.exact is None else rest)
    if any(map(may_have_changed, differences)):  # some known difference is not 0
        yield depth, NodeReview(STEP, "", word("papers.adjusted"), tuple(differences))


def _are_ranges(first: Points, second: Points) -> bool:
    """Say whether the points of two views are both open, so that their difference is not worth printing.

    It would count the same missing figures twice: from 0–10 to 0–10 would read as “−10 to +10”.
    """
    return all(points is not None and points.exact is None for points in (first, second))


def may_have_changed(delta: Points) -> bool:
    """Say whether a difference is there and not surely nothing."""
    return delta is not None and delta != Interval.of(0, 0)
