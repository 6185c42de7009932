"""The annex of a report: the figures of all units, in a table for each criterion and for each unit's own targets.

An *outcome* is what one line of a criterion measures for one unit: a `result`, the `figures` that it is made of,
and perhaps a `reference` such as a target. Its *goal* is the target or plan that the unit must meet.
"""

from __future__ import annotations

from collections.abc import Sequence

from covenant_rules._common.language import Language, say
from covenant_rules._engine.compiled.covenant import Criterion
from covenant_rules._engine.compiled.printed_numbers import (
    format_figure,
    format_number,
    format_share,
    to_finite_decimal,
)
from covenant_rules._engine.compiled.titles import numbered_title, upper_first
from covenant_rules._engine.compiled.unscored import is_for_information
from covenant_rules._engine.formula.quantity import UNITS_IN_WORDS
from covenant_rules._engine.formula.tree import Node, Symbol
from covenant_rules._engine.scoring.scorecard import Scorecard
from covenant_rules._explain.account.outcomes import Outcome
from covenant_rules._explain.account.phrases import Phrases, figure_title, printed_result
from covenant_rules._explain.results.standings import entered_points_note
from covenant_rules._explain.results.tables import MAX_ACCOUNTS, STATED
from covenant_rules._explain.rules.figure_names import bloc_figure_name
from covenant_rules._explain.rules.indicators import Basis
from covenant_rules._office.docx.tables import TEXT_WIDTH, Row, table
from covenant_rules._office.narrative.overview import HIGHEST_LISTED, Overview, goals_of
from covenant_rules._office.narrative.report_phrases import title_before

NAME_WIDTH = 42
POINTS_WIDTH = 16
FIGURES_WIDTH = TEXT_WIDTH - NAME_WIDTH - POINTS_WIDTH
SLOT_FIGURES_WIDTH = 94
MIN_FIGURE_WIDTH = 16
MAX_FIGURE_WIDTH = 55  # of a column, unless a cell needs more
HEAD_LINES = 3  # to which a head may be wrapped so that names are not
DASH = "—"

Column = tuple[Node, str]  # a figure and a head, which another figure may share


def criterion_table(
    overview: Overview, criterion: Criterion, cards: Sequence[Scorecard], *, has_figures: bool
) -> str:
    """Return a criterion's table: a row for each of *cards*, which are best first, with its figures and points.

    The first unit with figures sets the columns. A unit with other figures gets a sentence across them,
    and so do all units if those columns do not fit the page.
    Comparisons that have no column, as with last year, follow in a second row.
    """
    language = overview.language
    title = numbered_title(criterion.id, criterion.title).in_(language)
    if len(cards) > MAX_ACCOUNTS:  # a large bloc lists only its best few, and says so
        cards = cards[:HIGHEST_LISTED]
        title += "\n" + say("overview.highest_follow", language, HIGHEST_LISTED)
    unit_head = say("standings.unit", language)
    points_head = say("papers.points", language)
    names = [card.title.in_(language) for card in cards]
    points = [_points_cell(overview, card, criterion) for card in cards]
    if any(cell.endswith(STATED) for cell in points):
        title += "\n" + entered_points_note(overview.standings, [criterion.id]).in_(language)
    title = "\n".join([title, *overview.waivers(criterion, cards)])
    if not has_figures:  # only points, as for a mark by judgement
        marks = [Row(cells) for cells in zip(names, points, strict=True)]
        return table([unit_head, points_head], marks, [0, NAME_WIDTH], "lr", caption=title)

    cells_of_units = [_figure_cells(overview, card, criterion) for card in cards]
    columns = list(next(filter(None, cells_of_units), {}))
    heads = [upper_first(head) for _, head in columns]
    fitting = [list(cells.values()) for cells in cells_of_units if list(cells) == columns]
    has_points = set(points) != {DASH}
    room = TEXT_WIDTH - POINTS_WIDTH if has_points else TEXT_WIDTH
    widths = _widths(heads, fitting, room - _name_width(names, heads, fitting, room))
    alignments = "r" * len(columns)
    if not widths:  # no columns, or too wide: one column "Result" holds a sentence for each unit
        columns = []
        heads = [upper_first(say("sentences.result", language))]
        widths = [FIGURES_WIDTH]
        alignments = "l"
    if has_points:
        heads.append(points_head)
        widths.append(POINTS_WIDTH)
        alignments += "r"
    rows = []
    for card, name, cells, earned in zip(cards, names, cells_of_units, points, strict=True):
        fits_columns = columns and list(cells) == columns
        texts = (
            list(cells.values()) if fits_columns else [_sentence(overview, card, criterion, heads)]
        )
        rows.append(Row([name, *texts, earned] if has_points else [name, *texts]))
        if cells and (words := _other_comparisons(overview, card, criterion, " ".join(texts))):
            rows.append(Row(["", words, ""] if has_points else ["", words]))
    return table([unit_head, *heads], rows, [0, *widths], f"l{alignments}", caption=title)


def unit_table(overview: Overview, card: Scorecard, slots: Sequence[Criterion]) -> str:
    """Return a row for each of a unit's own targets: in columns where it fits them, and else as a sentence."""
    language = overview.language
    cells_of_slots = [_slot_cells(overview, card, slot) for slot in slots]
    keys = ("papers.head_target", "sentences.result", "papers.annex_against_target")
    heads = [upper_first(say(key, language)) for key in keys]
    widths = _widths(heads, list(filter(None, cells_of_slots)), SLOT_FIGURES_WIDTH)
    rows = []
    for slot, cells in zip(slots, cells_of_slots, strict=True):
        texts = (
            cells
            if cells and widths
            else [upper_first(overview.result_in_table(card, slot)) or DASH]
        )
        title = numbered_title(slot.id, card.filled.nodes[slot.id].title).in_(language)
        title = title_before(" ".join(texts), title)
        rows.append(Row([title, *texts, _points_cell(overview, card, slot)]))
    caption = card.title.in_(language)
    if entered := [
        slot.id for slot in slots if _points_cell(overview, card, slot).endswith(STATED)
    ]:
        caption += "\n" + entered_points_note(overview.standings, entered).in_(language)
    points_head = say("papers.points", language)
    if not widths:  # only sentences, under the target's title and "Result"
        widths = [0, SLOT_FIGURES_WIDTH, POINTS_WIDTH]
        return table([*heads[:2], points_head], rows, widths, "llr", caption=caption)
    heads = [say("papers.annex_indicator", language), *heads, points_head]
    return table(heads, rows, [0, *widths, POINTS_WIDTH], "lrrrr", caption=caption)


def _points_cell(overview: Overview, card: Scorecard, criterion: Criterion) -> str:
    """Return a unit's points, marked if they were entered, or a dash.

    In June, 10 accidents of a yearly 16 have earned no bonus yet.
    """
    goals_in_review = goals_of(overview.outcomes(card, criterion)) if overview.is_review else []
    if is_for_information(criterion) or any(goal.is_yearly_ceiling for goal in goals_in_review):
        return DASH
    mark = STATED if overview.has_entered_points(card, criterion) else ""
    return overview.points_text(card, criterion) + mark


def _slot_cells(overview: Overview, card: Scorecard, slot: Criterion) -> list[str]:
    """Return the goal, the result and their comparison, if a slot has just one figure or one share."""
    language = overview.language
    phrases = overview.phrases(card)
    outcomes = overview.outcomes(card, slot)
    outcome = _plain_goal(outcomes, language)
    if not outcome or len(outcomes) > 1 or card.filled.periods or _needs_sentence(outcome, phrases):
        return []
    indicator = outcome.indicator
    result = printed_result(outcome)
    if isinstance(indicator.result, Symbol):  # "120 ha"
        _, text = phrases.title_and_figure(indicator.result, result, indicator.quantity)
    elif indicator.share:  # "96.3 % (26/27)"
        part, whole = indicator.share
        value = outcome.figures[whole]
        assert value is not None
        _, with_unit = phrases.title_and_figure(whole, value, whole.quantity)
        counts = f"{_figure_text(outcome, part, language)}/{with_unit}"
        text = f"{format_figure(result, indicator.quantity, language)} ({counts})"
    else:
        return []
    return [_goal_text(outcome, language), text, _against_goal(outcome, language)]


def _sentence(
    overview: Overview, card: Scorecard, criterion: Criterion, heads: Sequence[str]
) -> str:
    """Return the results of a unit whose figures fit no columns, or are not all known."""
    result = overview.result_in_table(card, criterion, heads) or DASH
    title = card.filled.nodes[criterion.id].title
    if title != criterion.title:  # a slot that the unit named itself
        return f"{title_before(result, title.in_(overview.language))}: {result}"
    return upper_first(result)


def _figure_cells(overview: Overview, card: Scorecard, criterion: Criterion) -> dict[Column, str]:
    """Return a unit's cells in a criterion's table, by column, such as 26, 27, 90 %, 96.3 % and their difference.

    Each figure and result has a column. A goal stands before its result, and their comparison after it.
    It returns no cells where a sentence is needed instead: periods and slots have no fixed set of columns.
    """
    if card.filled.periods or criterion.slot is not None:
        return {}
    language = overview.language
    phrases = overview.phrases(card)
    outcomes = overview.outcomes(card, criterion)
    if any(_needs_sentence(outcome, phrases) for outcome in outcomes):
        return {}
    numbers: dict[Column, str] = {}
    for outcome in outcomes:
        # The figures behind the result, such as 26 and 27.
        for figure in outcome.figures:
            title = figure_title(card.filled, figure.name, language)
            if figure != outcome.indicator.result:
                numbers.setdefault((figure, title), _figure_text(outcome, figure, language))
        result = format_figure(printed_result(outcome), outcome.indicator.quantity, language)
        numbers.setdefault((outcome.indicator.result, phrases.title_of(outcome)), result)
    goal = _plain_goal(outcomes, language)
    cells = {}
    for (node, title), number in numbers.items():
        if goal and node == goal.indicator.result:
            basis = goal.indicator.basis
            cells[node, say(f"papers.annex_{basis}", language)] = _goal_text(goal, language)
            cells[node, title] = number
            against = say(f"papers.annex_against_{basis}", language)
            cells[node, against] = _against_goal(goal, language)
        else:
            cells[node, title] = number
    return cells


def _other_comparisons(overview: Overview, card: Scorecard, criterion: Criterion, row: str) -> str:
    """Return what a unit's *row* does not tell, such as "Up 20 (25 %) on last year (80)"."""
    language = overview.language
    phrases = overview.phrases(card)
    outcomes = overview.outcomes(card, criterion)
    goal = _plain_goal(outcomes, language)
    comparisons = []
    for outcome in outcomes:
        is_change = outcome.indicator.basis is Basis.BEFORE and outcome.reference is not None
        if outcome is not goal and not is_change:
            comparisons.append((outcome, phrases.comparison(outcome, printed_result(outcome))))
    changes = overview.last_year.changes(card.unit, outcomes)
    comparisons += [(own, overview.last_year.change_text(own, language)) for own in changes]
    needs_titles = len({figure for outcome in outcomes for figure in outcome.figures}) > 1
    texts = [
        f"{phrases.title_of(outcome)}: {text}" if needs_titles else text
        for outcome, text in comparisons
        if text and text not in row
    ]
    return upper_first("; ".join(texts))


def _figure_text(outcome: Outcome, figure: Symbol, language: Language) -> str:
    value = outcome.figures[figure]
    assert value is not None
    return format_figure(value, figure.quantity, language)


def _plain_goal(outcomes: Sequence[Outcome], language: Language) -> Outcome | None:
    """Return the only goal, if one number tells it. A date, a level, half a plan and the bloc's mean need words."""
    goals = goals_of(outcomes)
    if len(goals) != 1 or goals[0].reference is None:
        return None
    indicator, reference = goals[0].indicator, goals[0].reference
    _, due_share = indicator.reference_and_due_share
    if due_share != 1 or bloc_figure_name(indicator.reference, language):
        return None
    if indicator.quantity.unit in UNITS_IN_WORDS or to_finite_decimal(reference) != reference:
        return None
    return goals[0]


def _goal_text(goal: Outcome, language: Language) -> str:
    """Return a target such as "600". A ceiling reads "≤ 16", and a target that must be passed "> 90 %"."""
    assert goal.reference is not None
    indicator = goal.indicator
    number = format_figure(goal.reference, indicator.quantity, language)
    if indicator.less_is_better:
        return f"< {number}" if indicator.strict else f"≤ {number}"
    return f"> {number}" if indicator.strict else number


def _against_goal(goal: Outcome, language: Language) -> str:
    """Return an amount in per cent of its target, "117.33 %", or else the difference, "−6"."""
    assert goal.result is not None
    assert goal.reference is not None
    indicator = goal.indicator
    has_per_cent = goal.reference > 0 and goal.result >= 0  # a loss is no per cent of its target
    if goal.is_yearly_amount and indicator.more_is_better and has_per_cent:
        return format_share(goal.result, goal.reference, language)
    gap = printed_result(goal) - goal.reference
    text = ("+" if gap > 0 else "") + format_number(gap, language)
    if indicator.relative and goal.reference > 0:  # the rule counts in per cent of the target
        text += f" ({format_share(abs(goal.result - goal.reference), goal.reference, language)})"
    return text


def _needs_sentence(outcome: Outcome, phrases: Phrases) -> bool:
    """Say whether bare numbers cannot tell an outcome: one is missing, or would mislead."""
    if outcome.result is None or not outcome.has_cases:  # unknown, or a rate of nothing
        return True
    if outcome.indicator.is_index or phrases.completion(outcome):
        return True  # a bare 121 % of the plan would be read as the rate itself
    return any(value is None for value in outcome.figures.values())


def _width_of(text: str) -> int:
    return max(2 * len(text) + 3, MIN_FIGURE_WIDTH)  # 2 mm a letter, and the margins


def _name_width(
    names: Sequence[str], heads: Sequence[str], rows: Sequence[Sequence[str]], room: int
) -> int:
    """Return how much of *room* the units' names get, beside the *heads* and *rows* of their figures."""
    needed = []
    for head, *cells in zip(heads, *rows, strict=True):
        unbroken = max(map(_width_of, [*head.split(" "), *cells]))
        wrapped_head = min(_width_of(head) // HEAD_LINES, MAX_FIGURE_WIDTH)
        needed.append(max(unbroken, wrapped_head))
    # A long name stays on one line as far as the figures can spare the room.
    longest = max(map(_width_of, names))
    width = min(longest, max(NAME_WIDTH, room - sum(needed)))
    # Short names leave more room for the figures, but one number does not take half the page.
    most_for_figures = sum(max(column, MAX_FIGURE_WIDTH) for column in needed)
    return max(width, room - most_for_figures)


def _widths(heads: Sequence[str], rows: Sequence[Sequence[str]], room: int) -> list[int]:
    """Return widths in which no word or number is broken, wider for longer texts; none if they do not fit."""
    columns = list(zip(heads, *rows, strict=True))
    least = [max(map(_width_of, " ".join(cells).split(" "))) for cells in columns]
    spare = room - sum(least)
    if spare < 0 or not rows:
        return []
    # The spare room is shared by the length of each column's longest cell.
    lengths = [max(map(len, cells)) + 1 for cells in columns]
    return [
        width + spare * length // sum(lengths) for width, length in zip(least, lengths, strict=True)
    ]
