"""The words of a review, for every format."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction

from attrs import evolve

from covenant_rules.analysis.review import (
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
)
from covenant_rules.compiled.bloc import fill
from covenant_rules.compiled.covenant import Covenant
from covenant_rules.compiled.printed_numbers import format_figure, format_points, printed_points
from covenant_rules.compiled.titles import (
    content_number,
    item_title,
    line_title,
    line_titles,
    measure_title,
    printed_number,
)
from covenant_rules.formula.interval import Interval
from covenant_rules.model.terms import Rounding
from covenant_rules.output.wording.standings import (
    interval_text,
    node_names,
    signed_difference_text,
)
from covenant_rules.text.language import Text, word
from covenant_rules.text.stages import stage_name

STEP = "step"  # the kind of a row between parts and their sum


def review_text(key: str, *values: object) -> Text:
    """Return the sentence *key* of `review.toml`, filled with *values*."""
    return word(f"review.{key}").filled(*values)


class ReviewWording:
    """Says what one review has to say; *names* are those of its views."""

    def __init__(self, found: Review) -> None:
        self.rounding = found.covenant.rounding
        # Differences are taken between printed points, so that a reader gets the same.
        self.found = build_review(
            found.views, tuple(_printed(unit, self.rounding) for unit in found.units)
        )
        self.registrations = {signed.unit: signed for signed in found.views[0].bloc.registrations}
        self.names = [
            review_text(view.name) if view.name in (EARLIER, LATER) else stage_name(view.name)
            for view in found.views
        ]

    def _covenant(self, unit: UnitReview) -> Covenant:
        return fill(self.found.covenant, self.registrations[unit.unit])

    def rows(
        self, unit: UnitReview, *, with_lines: bool = False
    ) -> Iterator[tuple[int, NodeReview]]:
        """Yield the rows under a unit's total with their depth; the rows under each one add up to it."""
        covenant = self._covenant(unit)
        rows = {(row.kind, row.node): row for row in unit.rows}
        contents = [rows[CONTENT, content.id] for content in covenant.contents]
        for content, content_row in zip(covenant.contents, contents, strict=True):
            yield 0, evolve(content_row, node=content_number(covenant, content.id))
            criteria = [rows[CRITERION, criterion.id] for criterion in content.criteria]
            for criterion, row in zip(content.criteria, criteria, strict=True):
                yield 1, evolve(row, node=printed_number(row.node))
                lines = [rows[LINE, line.id] for line in criterion.lines if (LINE, line.id) in rows]
                if with_lines and len(lines) > 1:
                    for line in lines:
                        yield 2, evolve(line, node="", title=line_title(covenant, line.node))
                    yield from _steps(2, row, lines)
            yield from _steps(1, content_row, criteria)
        yield from _steps(0, unit.rows[0], contents)

    def notes(self, unit: UnitReview) -> Iterator[Text]:
        """Yield what changed in the reports of a unit, what lacks, and what strikes."""
        covenant = self._covenant(unit)
        for name, status, vetoes in zip(self.names, unit.statuses, unit.vetoes, strict=True):
            if status is None:
                yield review_text("no_report", name)
            if vetoes:
                yield review_text("veto", line_titles(covenant, vetoes), name)
        for step in range(len(unit.steps)):
            if None in unit.statuses[step : step + 2]:
                continue
            told: list[tuple[Text, Points]] = []
            for group in unit.groups(step):
                *first, last = (self._change(covenant, change) for change in group)
                told += [(text, None) for text in first]
                by = unit.moved(group[0], step, *group[1:])
                if first and by is not None:
                    told.append((review_text("together", last, len(group), self.delta(by)), None))
                else:
                    told.append((last, by))
            for row in unit.rows:
                unexplained = row.kind == CRITERION and not unit.reasons(row)[step]
                if unexplained and may_have_changed(row.deltas[step]):
                    told.append(
                        (review_text("through", node_names(covenant, [row.node])), row.deltas[step])
                    )
            for text, by in told:
                points = "" if by is None else Text.same(" ({})").filled(self.delta(by))
                yield Text.same("{}: {}{}").filled(self.names[step + 1], text, points)

    def _change(self, covenant: Covenant, change: EntryChange) -> Text:
        """Return what changed, where it counts, and the reason that the report gives."""
        mark, separator, name = change.entry.partition(":")
        if not separator:
            what = measure_title(covenant, mark)
        elif mark == "invalid":
            what = review_text(mark, measure_title(covenant, name))
        else:
            what = review_text(mark, item_title([covenant], name))
        criteria = [criterion.id for criterion in covenant.criteria if criterion.id in change.nodes]
        where = Text.same("")
        if criteria and (not separator or mark == "invalid"):
            where = Text.same("[{}] ").filled(node_names(covenant, criteria))
        ends = [self._value(covenant, change, value) for value in (change.before, change.after)]
        note = f" — {change.note}" if change.note and change.note != change.after else ""
        return Text.same("{}{}: {} → {}{}").filled(where, what, *ends, note)

    def _value(self, covenant: Covenant, change: EntryChange, value: Fraction | str | None) -> Text:
        if not isinstance(value, Fraction):
            return Text.same(value) if value else review_text("none")
        declared = covenant.measures.get(change.entry.partition("@")[0])
        if declared is None:
            return Text.each(lambda at: format_points(value, at))
        return Text.each(lambda at: format_figure(value, declared.quantity, at))

    def points(self, points: Points) -> Text:
        """Return points, or both ends of an interval, with a true minus sign."""
        if points is None:
            return Text.same("—")
        return Text.each(lambda at: interval_text(points, self.rounding, at))

    def cells(self, row: NodeReview) -> Iterator[tuple[Text, Text | None]]:
        """Yield the points of a row in every view, and by how much they moved."""
        for points, delta in zip(row.points, (None, *row.deltas), strict=True):
            yield self.points(points), self.delta(delta) if may_have_changed(delta) else None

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


def _steps(
    depth: int, whole: NodeReview, parts: Sequence[NodeReview]
) -> Iterator[tuple[int, NodeReview]]:
    """Yield what stands between *parts* and their *whole* at each stage, if anything does."""
    steps: list[Points] = []
    for points in zip(whole.points, *(part.points for part in parts), strict=True):
        total, *summands = (value or Interval(None, None) for value in points)
        step = total - sum(summands, Interval.of(0, 0))
        steps.append(None if step.exact is None else step)
    if any(step and step.exact for step in steps):
        yield depth, NodeReview(STEP, "", word("papers.adjusted"), tuple(steps))


def may_have_changed(delta: Points) -> bool:
    """Say whether a difference is there and not surely nothing."""
    return delta is not None and delta != Interval.of(0, 0)
