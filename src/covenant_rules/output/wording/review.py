"""The words of a review, for every format."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from covenant_rules.analysis.review import (
    CRITERION,
    EARLIER,
    LATER,
    EntryChange,
    NodeReview,
    Points,
    Review,
    UnitReview,
)
from covenant_rules.formula.interval import Interval
from covenant_rules.output.wording.standings import interval_text, signed, stage_name
from covenant_rules.text.language import Text, number_text, word


def _say(key: str, *values: object) -> Text:
    return word(f"review.{key}").filled(*values)


class Speaker:
    """Says what one review has to say; *names* are those of its views."""

    def __init__(self, found: Review) -> None:
        self.found, self.rounding = found, found.covenant.rounding
        self.names = [
            _say(view.name) if view.name in (EARLIER, LATER) else stage_name(view.name)
            for view in found.views
        ]

    def notes(self, unit: UnitReview) -> Iterator[Text]:
        """Yield what changed in the reports of a unit, what lacks, and what strikes."""
        for name, status, vetoes in zip(self.names, unit.statuses, unit.vetoes, strict=True):
            if status is None:
                yield _say("no_report", name)
            if vetoes:
                yield _say("veto", ", ".join(vetoes), name)
        for step, changes in enumerate(unit.steps):
            if None in unit.statuses[step : step + 2]:
                continue
            told = [(self._change(change), unit.moved(change, step)) for change in changes]
            for row in unit.rows:
                unexplained = row.kind == CRITERION and not unit.reasons(row)[step]
                if unexplained and moved(row.deltas[step]):
                    told.append((_say("through", row.node), row.deltas[step]))
            for text, by in told:
                points = "" if by is None else Text.same(" ({})").filled(self.delta(by))
                yield Text.same("{}: {}{}").filled(self.names[step + 1], text, points)

    def _change(self, change: EntryChange) -> Text:
        """Return what changed, where it counts, and the reason that the report gives."""
        mark, separator, name = change.entry.partition(":")
        base, at, period = (name or mark).partition("@")
        declared = self.found.covenant.measures.get(base)
        title = Text.same("{}{}{}").filled(declared.title if declared else base, at, period)
        what = _say(mark, title) if separator else title
        where = f"[{', '.join(change.lines or change.nodes[-1:])}] " if change.nodes else ""
        ends = [self._value(change, value) for value in (change.before, change.after)]
        note = f" — {change.note}" if change.note and change.note != change.after else ""
        return Text.same("{}{}: {} → {}{}").filled(where, what, *ends, note)

    def _value(self, change: EntryChange, value: Fraction | str | None) -> Text:
        if not isinstance(value, Fraction):
            return Text.same(value) if value else _say("none")
        declared = self.found.covenant.measures.get(change.entry.partition("@")[0])
        if declared is None:
            return Text.each(lambda at: number_text(value, at))
        return Text.each(lambda at: declared.quantity.format(value, at))

    def points(self, points: Points) -> Text:
        """Return points, or both ends of an interval, with a true minus sign."""
        if points is None:
            return Text.same("—")
        return Text.each(lambda at: interval_text(points, self.rounding, at).replace("-", "−"))

    def cells(self, row: NodeReview) -> Iterator[tuple[Text, Text | None]]:
        """Yield the points of a row in every view, and by how much they moved."""
        for points, delta in zip(row.points, (None, *row.deltas), strict=True):
            yield self.points(points), self.delta(delta) if moved(delta) else None

    def delta(self, points: Points) -> Text:
        """Return a difference with its sign, or both ends of one that is not decided."""
        if points is None:
            return Text.same("—")
        ends = [signed(end, self.rounding) for end in (points.low, points.high)]
        return ends[0] if points.exact is not None else _say("to", *ends)


def moved(delta: Points) -> bool:
    """Say whether a difference is there and not surely nothing."""
    return delta is not None and delta != Interval.of(0, 0)
