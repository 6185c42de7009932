"""The ranking on paper: tables that fit the page, their notes, and a chart."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from fractions import Fraction
from typing import NamedTuple

lazy from markupsafe import Markup

from covenant_rules._common.language import Language, say
from covenant_rules._engine.compiled.printed_numbers import format_points
from covenant_rules._engine.compiled.table_standards import contents_in_force
from covenant_rules._engine.compiled.titles import content_number
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._explain.account.sums import ROUNDING, RowKind
from covenant_rules._explain.results.standings import MAX_NOTED, standings_notes, total_text
from covenant_rules._explain.results.tables import (
    INCLUDED_IN_TOTAL,
    PointsTable,
    Series,
    content_table,
    ranking_table,
    standings_by_bloc,
)
from covenant_rules._load.office import Body
from covenant_rules._office.docx.tables import TEXT_WIDTH, Row, bar_chart, table
from covenant_rules._office.docx.year import Year

RESCALE = "rescale"
RANK_WIDTH = 13
MIN_NAME_WIDTH = 34
NAME_WIDTH = 76
MAX_BARS = 20
MAX_RANGE = 8  # characters of a range on one line


class _Column(NamedTuple):
    """A series as text, with the least width that it needs."""

    width: int
    head: str
    cells: list[str]


def ranking_values(year: Year, more_notes: Iterable[str] = ()) -> dict[str, object]:
    """Return `rankings`, each a caption and a table, and the `notes` under them."""
    rankings = []
    for name, standings in standings_by_bloc(year.standings).items():
        for number, markup in enumerate(_tables(year, standings)):
            rankings.append({"caption": year.say("continued") if number else name, "table": markup})
    points = ranking_table(year.standings)
    remarks = [*_column_notes(year, points), *_rescaled_contents(year)]
    remarks += [
        note.in_(year.language)
        for note in (
            *points.sign_notes(),
            *standings_notes(year.standings, of_people=year.body is Body.STAFF),
        )
    ]
    return {"rankings": rankings, "notes": [*remarks, *more_notes]}


def _column_notes(year: Year, points: PointsTable) -> Iterator[str]:
    """Yield what each column holds, and which of them add up to the total."""
    language = year.language
    # A content's column has only a short head, so a note gives its title and standard points.
    contents = [series for series in points.series if series.kind == RowKind.CONTENT]
    for series in contents:
        standard = format_points(series.standard or Fraction(0), language)
        yield year.say("content_note", series.head, series.title, standard)
    operations = [series for series in points.series if series.step]
    if operations:  # "The total is the sum of the columns from “…” to “…”"
        yield year.say("adds_up", contents[0].head, operations[-1].title)
    for series in operations:
        # Rounding and scaling have notes of their own; all other operations share one.
        kind = series.step if series.step in (ROUNDING, RESCALE) else "step"
        yield year.say(f"column_{kind}", series.title)
    # Bonus and penalty are shown for information, and must not be added again.
    included = [
        series.title.in_(language) for series in points.series if series.kind == INCLUDED_IN_TOTAL
    ]
    if included:
        yield year.say("included", "”, “".join(included))


def _rescaled_contents(year: Year) -> Iterator[str]:
    """Yield a note for each unit whose points in a content were scaled up for an exemption; no column shows that."""
    standings = year.standings
    if len(standings) > MAX_NOTED:  # too many units for a note on each
        return
    for content in contents_in_force(standings.covenant):
        number = content_number(standings.covenant, content.id)
        for series in content_table(standings, content).series:
            for result, cell in zip(standings, series.cells, strict=True):
                if series.step == RESCALE and cell.points is not None:
                    amount = format_points(cell.points, year.language)
                    yield year.say("content_rescaled", result.title, number, amount)


def chart(year: Year) -> str:
    """Return the totals of the first units as bars; nothing while ranks are open."""
    rounding = year.standings.covenant.rounding
    bars = [
        (year.names[result.unit], result.total, total_text(result.card, rounding, year.language))
        for result in year.standings
        if result.rank is not None and result.total is not None
    ]
    return bar_chart(bars[:MAX_BARS]) if bars else ""


def _tables(year: Year, standings: Standings) -> Iterator[Markup]:
    """Yield the ranking; columns that do not fit go on in another table, again after the rank and the name."""
    language = year.language
    points = ranking_table(standings)
    groups = _groups_that_fit([_column(points, series, language) for series in points.series])
    name_head = year.say("staff_name" if year.body is Body.STAFF else "unit")
    for group in groups:
        widths, heads, columns = zip(*group, strict=True)
        # What the names do not need is shared among the columns of points.
        spare = max(0, TEXT_WIDTH - RANK_WIDTH - NAME_WIDTH - sum(widths)) // len(widths)
        rows = [
            Row([result.position.shown, year.names[result.unit], *cells])
            for result, *cells in zip(standings, *columns, strict=True)
        ]
        yield table(
            [say("standings.rank", language), name_head, *heads],
            rows,
            widths=[RANK_WIDTH, 0, *(width + spare for width in widths)],
            alignments="cl" + "r" * len(group),
        )


def _groups_that_fit(columns: list[_Column]) -> list[list[_Column]]:
    """Deal the columns of points into groups, each of which fits the page beside the ranks and names."""
    room = TEXT_WIDTH - RANK_WIDTH - MIN_NAME_WIDTH
    groups: list[list[_Column]] = [[]]
    for column in columns:
        if sum(earlier.width for earlier in groups[-1]) + column.width > room:
            groups.append([])
        groups[-1].append(column)
    return groups


def _column(points: PointsTable, series: Series, language: Language) -> _Column:
    """Return a series as a column in which no number and no word is broken; a long range takes two lines."""
    cells = [
        text if len(text) <= MAX_RANGE else text.replace("–", "–\n")
        for text in points.texts(series, language)
    ]
    head = (series.head if series.kind == RowKind.CONTENT else series.title).in_(language)
    if series.standard is not None:
        head += f" ({format_points(series.standard, language)})"
    digits = max((len(piece) for text in cells for piece in text.split()), default=0)
    letters = max(map(len, head.split()))
    # A digit takes 2 mm, a bold letter of the head 7/3 mm, and the margins 3 mm.
    width = min(max(2 * digits, 7 * letters // 3) + 3, 60)
    return _Column(width, head, cells)
