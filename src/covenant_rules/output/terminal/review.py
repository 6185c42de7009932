"""A review for readers: stages side by side within 80 columns, and why they differ."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING

from covenant_rules.analysis.review import CRITERION, LINE, TOTAL, NodeReview, Review, UnitReview
from covenant_rules.output.wording.review import Speaker, _say, moved
from covenant_rules.text.language import Language, Text, word

if TYPE_CHECKING:
    from rich.console import Console


def print_review(console: Console, found: Review, language: Language, unit: str | None) -> None:
    """Print a review to *console*: the whole bloc with what moved, or one *unit* with every row."""
    from covenant_rules.output.terminal.printing import print_lines, print_table  # noqa: PLC0415  (the page has no terminal)

    speaker = Speaker(found)
    heads, views = [_say("item"), *speaker.names, _say("owner")], len(found.views)
    names = Text.joined(" – ", speaker.names)
    title = Text.same("{} · {}").filled(found.covenant.title, _say("review", names))
    print_lines(console, language, title)
    if unit is None:
        above = found.inflation[0].units if found.inflation else None
        totals = [
            [one.title, *_cells(speaker, one.rows[0])]
            + ([] if above is None else [speaker.delta(above.get(one.unit))])
            for one in found.units
        ]
        own = [] if above is None else [_say("above")]
        columns = [_say("unit"), *speaker.names, *own]
        print_table(console, language, columns, totals, numbers=len(columns) - 1)
    if unit is None and found.inflation:
        rows = [
            [
                one.node or _say("bloc"),
                speaker.delta(one.mean),
                speaker.delta(one.largest),
                ", ".join(one.most) if len(one.most) < len(one.units) else "…",
                one.owner or "—",
            ]
            for one in found.inflation
            if not one.node or any(map(moved, one.units.values()))
        ]
        columns = [_say(name) for name in ("item", "mean", "largest", "unit", "owner")]
        title = _say("inflation", speaker.names[-1])
        print_table(console, language, columns, rows, numbers=2, title=title)
    for one in found.units:
        if unit == one.unit or (unit is None and views > 1):
            shown = list(_rows(speaker, one, all_of_it=unit is not None))
            print_lines(console, language, one.title, style="bold")
            if shown:
                print_table(console, language, heads, shown, numbers=views)
            else:
                print_lines(console, language, _say("same"))
            print_lines(console, language, *map(Text.same("- {}").filled, speaker.notes(one)))
    if any(view.bloc.illustrative for view in found.views):
        print_lines(console, language, word("standings.illustrative"))


def _rows(speaker: Speaker, unit: UnitReview, *, all_of_it: bool) -> Iterator[Iterable[Text | str]]:
    """Yield the rows of one unit that moved, or all; a line that is all of its criterion is left out."""
    nodes = {row.node for row in unit.rows if row.kind == CRITERION}
    for row in unit.rows:
        if (all_of_it or row.moves) and (row.kind != LINE or row.node not in nodes):
            name = _say("total") if row.kind == TOTAL else row.node
            owner = row.owner if row.kind == CRITERION else None
            yield [name, *_cells(speaker, row), owner or ""]


def _cells(speaker: Speaker, row: NodeReview) -> Iterator[Text]:
    for points, delta in speaker.cells(row):
        yield points if delta is None else Text.same("{}\n({})").filled(points, delta)
