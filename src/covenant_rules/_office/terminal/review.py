"""A review for the terminal: the points of several stages side by side within 80 columns, and why they differ.

A *view* is one column: a stage, or one of two files of reports. A unit's first row is its total.
*Inflation* is by how much the units' own scores exceed those of the last stage, in the total and in each criterion.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

lazy from rich.console import Console

from covenant_rules._analysis.review import CRITERION, Inflation, NodeReview, Review, UnitReview
from covenant_rules._common.language import Language, Text, word
from covenant_rules._engine.compiled.titles import numbered_title
from covenant_rules._office.narrative.review import ReviewWording, may_have_changed, review_text
lazy from covenant_rules._office.terminal.printing import print_lines, print_table

MAX_NAMED = 3


def print_review(console: Console, review: Review, language: Language, unit: str | None) -> None:
    """Print a review to *console*: the whole bloc with what moved, or one *unit* with every row."""
    wording = ReviewWording(review)
    printed = wording.printed_review  # with its points rounded as printed
    views = Text.joined(" – ", wording.names)
    title = Text.same("{} · {}").filled(review.covenant.title, review_text("review", views))
    print_lines(console, language, title)

    # The whole bloc begins with all totals, and with how far the units scored themselves too high.
    if unit is None:
        heads, totals = _totals_table(wording)
        print_table(console, language, heads, totals, number_columns=len(heads) - 1)
    if unit is None and printed.inflation:
        heads = [review_text(name) for name in ("item", "mean", "largest", "unit", "owner")]
        title = review_text("inflation", wording.names[-1])
        print_table(
            console, language, heads, _inflation_rows(wording), number_columns=2, title=title
        )

    # Then a table for the one unit that was asked for, or for each unit if there are stages to compare.
    heads = [review_text("item"), *wording.names, review_text("owner")]
    if unit is not None:
        with_own_table = [reviewed for reviewed in printed.units if reviewed.unit == unit]
    else:
        with_own_table = list(printed.units) if len(review.views) > 1 else []
    for reviewed in with_own_table:
        rows = list(_rows(wording, reviewed, in_full=unit is not None))
        print_lines(console, language, reviewed.title, style="bold")
        if rows:
            print_table(console, language, heads, rows, number_columns=len(review.views))
        else:
            print_lines(console, language, review_text("same"))  # "No points changed."
        for note in wording.notes(reviewed):
            print_lines(console, language, Text.same("- {}").filled(note))
    if any(view.bloc.illustrative for view in review.views):
        print_lines(console, language, word("standings.illustrative"))


def _totals_table(wording: ReviewWording) -> tuple[list[Text], list[list[Text]]]:
    """Return the heads and the rows of each unit's total in every view, with its inflation if the review has that."""
    review = wording.printed_review
    heads = [review_text("unit"), *wording.names]
    if review.inflation:
        heads.append(review_text("above"))
    rows = []
    for unit in review.units:
        row = [unit.title, *_cells(wording, unit.rows[0])]
        if review.inflation:
            row.append(wording.excess(unit))
        rows.append(row)
    return heads, rows


def _inflation_rows(wording: ReviewWording) -> Iterator[list[Text | str]]:
    """Yield the mean and the largest inflation of the total, and of each criterion in which some unit's score moved."""
    titles = {unit.unit: unit.title for unit in wording.printed_review.units}
    for inflation in wording.printed_review.inflation:
        is_total = not inflation.node
        if is_total or any(map(may_have_changed, inflation.units.values())):
            yield [
                review_text("total")
                if is_total
                else numbered_title(inflation.node, inflation.title),
                wording.delta(inflation.mean),
                wording.delta(inflation.largest),
                _most_inflated(inflation, titles),
                inflation.owner or "",
            ]


def _most_inflated(inflation: Inflation, titles: Mapping[str, Text]) -> Text:
    """Return the names of the units with the largest inflation; if these are all or many, only that."""
    units = inflation.most
    if len(units) == len(inflation.units) > 1:
        return review_text("all_units")
    if len(units) > MAX_NAMED:
        return word("page.several").filled(len(units))
    return Text.joined("; ", (titles[unit] for unit in units))


def _rows(
    wording: ReviewWording, unit: UnitReview, *, in_full: bool
) -> Iterator[Iterable[Text | str]]:
    """Yield the rows of one unit that moved, or *in_full* all of them with their lines."""
    total = unit.rows[0]
    if in_full or total.moves:
        yield [review_text("total"), *_cells(wording, total), ""]
    for depth, row in wording.rows(unit, with_lines=in_full):
        if in_full or row.moves:
            name = Text.same("{}{}").filled("· " * depth, numbered_title(row.node, row.title))
            # The owner is who answers for a criterion, so only its row names one.
            owner = row.owner if row.kind == CRITERION else None
            yield [name, *_cells(wording, row), owner or ""]


def _cells(wording: ReviewWording, row: NodeReview) -> Iterator[Text]:
    """Yield a row's points in each view, above their change in brackets if there is one."""
    for points, delta in wording.cells(row):
        yield points if delta is None else Text.same("{}\n({})").filled(points, delta)
