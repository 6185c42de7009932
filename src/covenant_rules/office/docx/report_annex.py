"""The annex of a report: the figures of all units, in a table for each criterion and for each unit's own targets.

An *outcome* is what one line of a criterion measures for one unit: a `result`, the `figures` that it is made of,
and perhaps a `reference` such as a target.
"""

from __future__ import annotations

from collections.abc import Sequence

from covenant_rules.account.outcomes import Outcome
from covenant_rules.account.phrases import Phrases, figure_title, printed_result
from covenant_rules.compiled.covenant import Criterion
from covenant_rules.compiled.printed_numbers import format_figure
from covenant_rules.compiled.titles import numbered_title, upper_first
from covenant_rules.formula.tree import Node
from covenant_rules.office.docx.tables import TEXT_WIDTH, Row, table
from covenant_rules.output.wording.overview import HIGHEST_LISTED, Overview
from covenant_rules.output.wording.report_phrases import title_before
from covenant_rules.output.wording.tables import MAX_ACCOUNTS
from covenant_rules.scoring.scorecard import Scorecard
from covenant_rules.text.language import say
from covenant_rules.wording.indicators import Basis

NAME_WIDTH = 42
POINTS_WIDTH = 16
FIGURES_WIDTH = TEXT_WIDTH - NAME_WIDTH - POINTS_WIDTH
MIN_FIGURE_WIDTH = 16

Column = tuple[Node, str]  # a figure and its title, which another figure may share


def criterion_table(
    overview: Overview, criterion: Criterion, cards: Sequence[Scorecard], *, has_figures: bool
) -> str:
    """Return a criterion's table: a row for each of *cards*, which are best first, with its figures and points.

    The first unit with figures sets the columns. A unit with other figures gets a sentence across them,
    and so do all units if those columns do not fit the page.
    """
    language = overview.language
    title = numbered_title(criterion.id, criterion.title).in_(language)
    if len(cards) > MAX_ACCOUNTS:  # a large bloc lists only its best few, and says so
        cards = cards[:HIGHEST_LISTED]
        title += "\n" + say("overview.highest_follow", language, HIGHEST_LISTED)
    unit_head = say("standings.unit", language)
    points_head = say("papers.points", language)
    if not has_figures:  # only points, as for a mark by judgement
        marks = [
            Row([card.title.in_(language), overview.points_text(card, criterion)]) for card in cards
        ]
        return table([unit_head, points_head], marks, [0, NAME_WIDTH], "lr", caption=title)

    cells_of_units = [_figure_cells(overview, card, criterion) for card in cards]
    columns, widths = _columns_and_widths(cells_of_units)
    heads = [upper_first(head) for _, head in columns]
    if not widths:  # no columns, or too wide: one column "Result" holds a sentence for each unit
        columns = []
        heads = [upper_first(say("sentences.result", language))]
        widths = [FIGURES_WIDTH]
    rows = []
    for card, cells in zip(cards, cells_of_units, strict=True):
        fits_columns = columns and list(cells) == columns
        texts = list(cells.values()) if fits_columns else [_sentence(overview, card, criterion)]
        rows.append(Row([card.title.in_(language), *texts, overview.points_text(card, criterion)]))
    return table(
        [unit_head, *heads, points_head],
        rows,
        widths=[0, *widths, POINTS_WIDTH],
        alignments="l" * (len(heads) + 1) + "r",
        caption=title,
    )


def unit_table(overview: Overview, card: Scorecard, slots: Sequence[Criterion]) -> str:
    """Return a row for each of a unit's own targets."""
    language = overview.language
    rows = []
    for slot in slots:
        title = numbered_title(slot.id, card.filled.nodes[slot.id].title).in_(language)
        result = upper_first(overview.result(card, slot)) or "—"
        rows.append(Row([title_before(result, title), result, overview.points_text(card, slot)]))
    keys = ("papers.head_target", "sentences.result", "papers.points")
    heads = [upper_first(say(key, language)) for key in keys]
    return table(heads, rows, [55, 0, POINTS_WIDTH], "llr", caption=card.title.in_(language))


def _sentence(overview: Overview, card: Scorecard, criterion: Criterion) -> str:
    """Return the results of a unit whose figures fit no columns, or are not all known."""
    result = overview.result(card, criterion) or "—"
    title = card.filled.nodes[criterion.id].title
    if title != criterion.title:  # a slot that the unit named itself
        return f"{title_before(result, title.in_(overview.language))}: {result}"
    return upper_first(result)


def _columns_and_widths(
    cells_of_units: Sequence[dict[Column, str]],
) -> tuple[list[Column], list[int]]:
    """Return the columns of the first unit that has figures, and widths that suit all units with these columns."""
    first_filled = next(filter(None, cells_of_units), {})
    columns = list(first_filled)
    rows = [list(cells.values()) for cells in cells_of_units if list(cells) == columns]
    texts_by_column = list(zip(*rows, strict=True))
    return columns, _widths(texts_by_column)


def _figure_cells(overview: Overview, card: Scorecard, criterion: Criterion) -> dict[Column, str]:
    """Return a unit's cells in a criterion's table, by column, such as "96.3 %, above the target of 90 % by …".

    There is a column for each reported figure, and one for each result with its comparisons.
    It returns no cells where a sentence is needed instead: periods and slots have no fixed set of columns.
    """
    if card.filled.periods or criterion.slot is not None:
        return {}
    language = overview.language
    phrases = overview.phrases(card)
    outcomes = overview.outcomes(card, criterion)
    if any(_needs_sentence(outcome, phrases) for outcome in outcomes):
        return {}
    cells: dict[Column, list[str]] = {}  # the number, and then its comparisons
    for outcome in outcomes:
        # The figures behind the result, such as 26 and 27.
        for figure, value in outcome.figures.items():
            assert value is not None
            title = figure_title(card.filled, figure.name, language)
            cells.setdefault((figure, title), [format_figure(value, figure.quantity, language)])
        # The result itself, such as 96.3 %. If it is one of those figures, they share the column.
        indicator = outcome.indicator
        result = printed_result(outcome)
        column = (indicator.result, phrases.title_of(outcome))
        cells.setdefault(column, [format_figure(result, indicator.quantity, language)])
        is_change = indicator.basis is Basis.BEFORE and outcome.reference is not None
        if not is_change:  # comparisons with an earlier figure follow below
            cells[column].append(phrases.comparison(outcome, result))

    return _with_changes_from_last_year(overview, card, outcomes, phrases, cells)


def _with_changes_from_last_year(
    overview: Overview,
    card: Scorecard,
    outcomes: Sequence[Outcome],
    phrases: Phrases,
    cells: dict[Column, list[str]],
) -> dict[Column, str]:
    """Return the text in each column of one unit's row, with the change from last year after each result.

    *cells* has the fragments of those texts by column, which is a figure and its head; they are extended in place.
    A change reads "up 20 (25 %) on last year (80)". Since it names last year's figure, that column is dropped.
    """
    language = overview.language
    earlier_figures = set()
    for change in overview.last_year.changes(card.unit, outcomes):
        column = (change.indicator.result, phrases.title_of(change))
        cells[column].append(overview.last_year.change_text(change, language))
        earlier_figures.add(change.indicator.reference)
    return {
        (figure, head): ", ".join(filter(None, fragments))
        for (figure, head), fragments in cells.items()
        if figure not in earlier_figures
    }


def _needs_sentence(outcome: Outcome, phrases: Phrases) -> bool:
    """Say whether bare numbers cannot tell an outcome: one is missing, or would mislead."""
    if outcome.result is None or not outcome.has_cases:  # unknown, or a rate of nothing
        return True
    if outcome.indicator.is_index or phrases.completion(outcome):
        return True  # a bare 121 % of the plan would be read as the rate itself
    return any(value is None for value in outcome.figures.values())


def _widths(columns: Sequence[Sequence[str]]) -> list[int]:
    """Return widths in which no number is broken, wider for longer texts; none if they do not fit."""
    least = []
    for cells in columns:
        longest = max(len(fragment) for cell in cells for fragment in cell.split(" "))
        least.append(max(2 * longest + 3, MIN_FIGURE_WIDTH))  # 2 mm a letter, and the margins
    spare = FIGURES_WIDTH - sum(least)
    if spare < 0:
        return []
    # The spare room is shared by the length of each column's longest cell.
    lengths = [max(map(len, cells)) + 1 for cells in columns]
    return [
        width + spare * length // sum(lengths) for width, length in zip(least, lengths, strict=True)
    ]
