"""A review for readers: stages side by side within 80 columns, and why they differ."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import TYPE_CHECKING

from covenant_rules.analysis.review import CRITERION, Inflation, NodeReview, Review, UnitReview
from covenant_rules.compiled.titles import numbered_title
from covenant_rules.output.wording.review import ReviewWording, may_have_changed, review_text
from covenant_rules.text.language import Language, Text, word

if TYPE_CHECKING:
    from rich.console import Console

MAX_NAMED = 3


def print_review(console: Console, found: Review, language: Language, unit: str | None) -> None:
    """Print a review to *console*: the whole bloc with what moved, or one *unit* with every row."""
    from covenant_rules.output.terminal.printing import print_lines, print_table  # noqa: PLC0415  (the page has no terminal)

    speaker = ReviewWording(found)
    found = speaker.found
    titles = {reviewed.unit: reviewed.title for reviewed in found.units}
    heads, views = [review_text("item"), *speaker.names, review_text("owner")], len(found.views)
    names = Text.joined(" – ", speaker.names)
    title = Text.same("{} · {}").filled(found.covenant.title, review_text("review", names))
    print_lines(console, language, title)
    if unit is None:
        above = found.inflation[0].units if found.inflation else None
        totals = [
            [one.title, *_cells(speaker, one.rows[0])]
            + ([] if above is None else [speaker.delta(above.get(one.unit))])
            for one in found.units
        ]
        own = [] if above is None else [review_text("above")]
        columns = [review_text("unit"), *speaker.names, *own]
        print_table(console, language, columns, totals, numbers=len(columns) - 1)
    if unit is None and found.inflation:
        rows: list[list[Text | str]] = [
            [
                numbered_title(one.node, one.title) if one.node else review_text("total"),
                speaker.delta(one.mean),
                speaker.delta(one.largest),
                _most_inflated(one, titles),
                one.owner or "",
            ]
            for one in found.inflation
            if not one.node or any(map(may_have_changed, one.units.values()))
        ]
        columns = [review_text(name) for name in ("item", "mean", "largest", "unit", "owner")]
        title = review_text("inflation", speaker.names[-1])
        print_table(console, language, columns, rows, numbers=2, title=title)
    for one in found.units:
        if unit == one.unit or (unit is None and views > 1):
            shown = list(_rows(speaker, one, all_of_it=unit is not None))
            print_lines(console, language, one.title, style="bold")
            if shown:
                print_table(console, language, heads, shown, numbers=views)
            else:
                print_lines(console, language, review_text("same"))
            print_lines(console, language, *map(Text.same("- {}").filled, speaker.notes(one)))
    if any(view.bloc.illustrative for view in found.views):
        print_lines(console, language, word("standings.illustrative"))


def _most_inflated(inflation: Inflation, titles: Mapping[str, Text]) -> Text:
    units = inflation.most
    if len(units) == len(inflation.units) > 1:
        return review_text("all_units")
    if len(units) > MAX_NAMED:
        return word("page.several").filled(len(units))
    return Text.joined("; ", (titles[unit] for unit in units))


def _rows(
    speaker: ReviewWording, unit: UnitReview, *, all_of_it: bool
) -> Iterator[Iterable[Text | str]]:
    """Yield the rows of one unit that moved, or all of them with their lines."""
    total = unit.rows[0]
    if all_of_it or total.moves:
        yield [review_text("total"), *_cells(speaker, total), ""]
    for depth, row in speaker.rows(unit, with_lines=all_of_it):
        if all_of_it or row.moves:
            name = Text.same("{}{}").filled("· " * depth, numbered_title(row.node, row.title))
            owner = row.owner if row.kind == CRITERION else None
            yield [name, *_cells(speaker, row), owner or ""]


def _cells(speaker: ReviewWording, row: NodeReview) -> Iterator[Text]:
    for points, delta in speaker.cells(row):
        yield points if delta is None else Text.same("{}\n({})").filled(points, delta)
