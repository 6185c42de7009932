"""Find the scores in a filled scoring table that their writer may have meant otherwise than they are read.

The same cells can mean two totals, so these checks change no number. They find the rows that need a written sum.
Take these rows under a criterion of 10 points, with the printed amount and then the score:

    a | Điểm trừ về báo cáo (penalties for reports) | -5 | 3
    - | Nộp chậm (late)                             | -2 | 2
    - | Sai mẫu (wrong form)                        | -1 | 1

All three count, which gives 4. But 3 is also 2 + 1, and as a subtotal it would leave 7. `possible_subtotals` finds it.

    - | Nộp chậm (late)                             |  2 | 2

This row has no minus, so it is read as the level that the unit reached, which gives 2. But no level could earn the 10
points, and as a penalty it would leave 8. `fit_standard` finds that.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from itertools import accumulate, pairwise

from covenant_rules._engine.compiled.covenant import Criterion
from covenant_rules._load.forms.scoring_lists import (
    Scores,
    amounts_in_words,
    kind_of_label,
    most_added,
    prints_plain_amount,
)
from covenant_rules._load.forms.scoring_rows import Node
from covenant_rules._load.scoring_tables.rows import PrintedRow
from covenant_rules._load.scoring_tables.words import PATTERNS, N, number, says, sign_of_heading

_MINUS = ("-", "–", "−")


def possible_subtotals(
    nodes: Sequence[Node], counted: Mapping[Node, Scores]
) -> Iterator[PrintedRow]:
    """Yield each row that looks like a heading, and whose score is the sum of the next scores.

    Those may belong to later criteria without standard points, since bonuses and penalties can be criteria themselves.
    """
    scores: dict[PrintedRow, Fraction] = {}
    for node in nodes:
        if node.item.points or not node.parents:  # no list goes on past this row
            yield from _subtotals_among(scores)
            scores = {}
        scores.update(counted.get(node, {}))
    yield from _subtotals_among(scores)


def _subtotals_among(scores: Scores) -> Iterator[PrintedRow]:
    rows = [row for row in scores if scores[row]]
    sizes = [abs(scores[row]) for row in rows]
    for index, (row, below) in enumerate(pairwise(rows)):
        summed_rows = _count_summed(sizes[index], sizes[index + 1 :])
        if not summed_rows:
            continue
        # Two penalties of 2 in a row are ordinary, if the first prints that amount.
        repeats_by_chance = summed_rows == 1 and _explains_score(row, scores[row])
        if not repeats_by_chance and _looks_like_heading(row, below, scores):
            yield row


def _count_summed(score: Fraction, later: Sequence[Fraction]) -> int:
    """Return how many of the first *later* scores add up to *score*, or 0 if none do.

    >>> _count_summed(3, [2, 1, 5]), _count_summed(4, [2, 1, 5])
    (2, 0)
    """
    for count, total in enumerate(accumulate(later), 1):
        if total >= score:
            return count if total == score else 0
    return 0


def _looks_like_heading(row: PrintedRow, below: PrintedRow, scores: Scores) -> bool:
    """Say whether *row* may head the row *below*: by its label, or since only that one prints its amount."""
    if kind_of_label(row) != kind_of_label(below):
        return True
    has_same_sign = (scores[row] > 0) == (scores[below] > 0)
    # Two parts of 6 and 4 may both have earned 4.
    are_parts = prints_plain_amount(row) and prints_plain_amount(below)
    prints_own_amount = are_parts or _explains_score(row, scores[row])
    return has_same_sign and not prints_own_amount and _explains_score(below, scores[below])


def _explains_score(row: PrintedRow, score: Fraction) -> bool:
    """Say whether *score* is a multiple of an amount in the row's cells or words, as 4 is two cases of `-2`."""
    columns = row.table.columns
    cells = [row.points_text, row.cell(columns.bonus), row.cell(columns.penalty)]
    in_words = re.findall(N, row.text)
    amounts = map(number, cells + in_words)
    return any(score % amount == 0 for amount in amounts if amount)


def printed_signs(row: PrintedRow) -> set[int]:
    """Return 1 if a row prints a bonus, and -1 if a penalty: as `-2`, in such a column, in words or as a heading."""
    columns = row.table.columns
    signs = set()
    if row.points_text.startswith(("+", *_MINUS)):
        signs.add(1 if row.points_text.startswith("+") else -1)
    if bonus := row.cell(columns.bonus):  # one column may hold both kinds
        signs.add(-1 if bonus.startswith(_MINUS) else 1)
    if row.cell(columns.penalty):
        signs.add(-1)
    if heading := sign_of_heading(row.title):
        signs.add(1 if heading == "bonus" else -1)
    words = f"{row.text}\n{row.cell(columns.method)}".casefold()
    for amount in re.finditer(PATTERNS["amount"].expression, words):
        signs.add(-1 if amount["loss"] or amount["sign"] == "-" else 1)
    return signs


def fit_standard(
    own_row: PrintedRow,
    levels: Sequence[PrintedRow],
    scored: Sequence[PrintedRow],
    criterion: Criterion,
) -> bool:
    """Say whether the rows read as *levels* or parts can make up the standard, and the *scored* ones go together."""
    worth = {row: _worth(row, criterion) for row in levels}
    # The best level may stand on the criterion's own row.
    most = _points_by_method(own_row) + sum(worth.values())
    reach_standard = max(most, round(most, 1)) >= criterion.points  # as three times 3.33 do
    # Points for each case have no fixed worth, so such rows cannot exceed the standard.
    amounts = [worth[row] for row in scored if not says("per", row.text)]
    is_one_level = len(scored) == 1
    # A row that prints the whole standard is the best level. Parts must make up the standard without it.
    best_levels = [row for row in levels if row.points == criterion.points]
    most_of_parts = most - sum(worth[row] for row in best_levels)
    parts_reach_standard = max(most_of_parts, round(most_of_parts, 1)) >= criterion.points
    are_parts = parts_reach_standard and all(amounts) and sum(amounts) <= criterion.points
    return reach_standard and (is_one_level or are_parts)


def _worth(row: PrintedRow, criterion: Criterion) -> Fraction:
    """Return the most that a level or part prints; without a number, it may say “điểm tối đa” (full points)."""
    printed = most_added(row, criterion) or _points_by_method(row)
    if not printed and "điểm tối đa" in row.text.casefold():
        return criterion.points
    return printed


def _points_by_method(row: PrintedRow) -> Fraction:
    """Return the points that a row prints in the column on how to score, or in the second column of points."""
    return row.detail or sum(amounts_in_words(row.cell(row.table.columns.method)), Fraction())
