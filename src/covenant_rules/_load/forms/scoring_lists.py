"""Find the lists of bonuses or penalties among the rows under a criterion of a filled scoring table.

A list stands under a *bare heading* such as “Điểm trừ” (penalties), which names no cause.
"""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Mapping, Sequence
from fractions import Fraction
from itertools import takewhile

from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.covenant import Criterion, Effect
from covenant_rules._load.scoring_tables.rows import PrintedRow
from covenant_rules._load.scoring_tables.words import PATTERNS, number, says, sign_of_heading

Scores = Mapping[PrintedRow, Fraction]  # in the table's order
Lists = Mapping[PrintedRow, list[PrintedRow]]  # by heading


def lists_among(
    details: Sequence[PrintedRow], criterion: Criterion, scores: Scores, own_score: Fraction | None
) -> Iterator[tuple[PrintedRow, list[PrintedRow], Effect]]:
    """Yield each bare heading, the rows of its list, and what their *scores* do to the criterion.

    *own_score* stands in the criterion's own cell.
    """
    signs = {row: sign for row in details if (sign := sign_of_heading(row.title))}
    lists = {
        heading: list(_rows_under(heading, details[:index], details[index + 1 :], criterion))
        for index, heading in enumerate(details)
        if heading in signs
    }
    for heading, sign in signs.items():
        above, below = _parts_around(heading, details, lists)
        optional = _unscored_in_other_lists(heading, lists, scores)
        if (
            _fill_standard(above, below, criterion, optional)
            and not _is_scored_as_list(heading, above, lists[heading], scores, own_score)
            and not undone("part-is-no-penalty")
        ):
            lists[heading] = list(
                takewhile(lambda row: not prints_plain_amount(row), lists[heading])
            )
        listed = lists[heading]
        is_summed = _comes_to(own_score, heading, listed, scores)
        is_award = _earns_standard(heading, listed, criterion, is_summed=is_summed)
        yield heading, listed, Effect.AWARD if is_award else Effect(sign)


def _parts_around(
    heading: PrintedRow, details: Sequence[PrintedRow], lists: Lists
) -> tuple[list[PrintedRow], list[PrintedRow]]:
    """Return the rows above and below *heading* that print a plain amount, except those of an earlier list."""
    index = details.index(heading)
    plain = {row for row in details if prints_plain_amount(row) and row not in lists}
    in_earlier_lists = {row for earlier in details[:index] for row in lists.get(earlier, ())}
    above = [row for row in details[:index] if row in plain and row not in in_earlier_lists]
    return above, [row for row in details[index + 1 :] if row in plain]


def _unscored_in_other_lists(heading: PrintedRow, lists: Lists, scores: Scores) -> set[PrintedRow]:
    others = (row for other in lists if other is not heading for row in lists[other])
    return {row for row in others if not scores.get(row)}


def _fill_standard(
    above: Sequence[PrintedRow],
    below: Sequence[PrintedRow],
    criterion: Criterion,
    optional: Container[PrintedRow],
) -> bool:
    """Say whether the amounts around a heading make up the standard, as 6 and 4 make up 10.

    The *optional* rows may be further parts, or the real list of a later heading.
    """
    rows = [*above, *below]
    with_all = sum(row.points or 0 for row in rows)
    without_optional = sum(row.points or 0 for row in rows if row not in optional)
    return criterion.points in (with_all, without_optional)


def _is_scored_as_list(
    heading: PrintedRow,
    above: Sequence[PrintedRow],
    listed: Sequence[PrintedRow],
    scores: Scores,
    own_score: Fraction | None,
) -> bool:
    """Say whether the scores show that their writer saw a list under *heading*, and no further parts."""
    # Further parts need a scored one above, with their kind of label. Unscored amounts may be bonuses or penalties.
    kinds_above = {kind_of_label(row) for row in above if row in scores}
    if not listed or kind_of_label(listed[0]) not in kinds_above:
        return True
    earned = sum(scores.get(row, 0) for row in above)
    subtotal = sum(abs(scores.get(row, Fraction())) for row in listed)
    has_subtotal = scores.get(heading) in (subtotal, -subtotal)
    is_taken_off = own_score in (earned, earned - subtotal)  # before or after the penalties
    return subtotal > 0 and (has_subtotal or is_taken_off)


def _comes_to(
    own_score: Fraction | None, heading: PrintedRow, listed: Sequence[PrintedRow], scores: Scores
) -> bool:
    """Say whether a list, or else its heading, holds all that is earned, and the scores add up to *own_score*."""
    earning = {row for row, score in scores.items() if score > 0}
    return own_score == sum(scores.values()) and (earning <= set(listed) or earning == {heading})


def _rows_under(
    heading: PrintedRow,
    earlier: Sequence[PrintedRow],
    later: Sequence[PrintedRow],
    criterion: Criterion,
) -> Iterator[PrintedRow]:
    """Yield the *later* rows, until one is labelled like the heading or like an *earlier* row around it."""
    if not later or says("amount", heading.text.removeprefix(heading.title)):
        return  # it has no list, or has it in its own cell
    # A kind of label is around the heading if it began before the heading's own: "1.1" is around "b)". The "a)" of
    # an earlier list is not around "1.2".
    kinds = [kind_of_label(row) for row in (*earlier, heading)]
    outer_kinds = set(kinds[: kinds.index(kinds[-1]) + 1]) - {kind_of_label(later[0])}
    # In a list that prints `-1` or has its amounts in words, a plain `4` is the next part of the criterion.
    has_plain_amounts = prints_plain_amount(later[0])
    for row in later:
        if prints_plain_amount(row) and not has_plain_amounts:
            return
        is_best_level = row.points == criterion.points and not heading.label.segments
        if is_best_level or kind_of_label(row) in outer_kinds or _is_neighbour(row, heading):
            return
        yield row


def prints_plain_amount(row: PrintedRow) -> bool:
    """Say whether a row's cell of points has a number without a sign."""
    return bool(row.points) and row.points_text[:1].isdigit()


def _is_neighbour(row: PrintedRow, heading: PrintedRow) -> bool:
    """Say whether *row* stands beside the heading, as "b)" does beside "a)".

    A heading and its list may have the same dash, or no label. Then it is the next heading, or an amount too large.
    """
    if kind_of_label(row) != kind_of_label(heading):
        return False
    is_too_large = heading.points and row.points and abs(row.points) > abs(heading.points)
    return bool(row.label.segments or sign_of_heading(row.title) or is_too_large)


def kind_of_label(row: PrintedRow) -> str:
    """Return a row's style of numbering or its bullet, which "a)" and "b)" share."""
    return row.label.style or row.label.bullet


def has_bonus(criterion: Criterion) -> bool:
    """Say whether the covenant gives a criterion a line for a bonus."""
    return any(line.effect is Effect.BONUS for line in criterion.lines)


def _earns_standard(
    heading: PrintedRow, listed: Sequence[PrintedRow], criterion: Criterion, *, is_summed: bool
) -> bool:
    """Say whether a list under “Điểm cộng” (added points) is how the standard points are earned, and no bonus.

    It is if the criterion has no bonus, and the printed amounts can reach its standard, or the list *is_summed* in
    the criterion's own cell.
    """
    if has_bonus(criterion) or "cộng" not in heading.title.casefold():
        return False
    most = heading.points or sum(most_added(row, criterion) for row in (heading, *listed))
    return is_summed or most >= criterion.points


def most_added(row: PrintedRow, criterion: Criterion) -> Fraction:
    """Return the points in a row's cell or words; an amount for each case can make up the whole standard."""
    if says("per", row.text):
        return criterion.points
    return row.points or sum(amounts_in_words(row.text), Fraction())


def amounts_in_words(text: str) -> list[Fraction]:
    """Return the points that a text names, such as 2 for “Nộp chậm trừ 2 điểm” (late: less 2 points)."""
    amounts = re.finditer(PATTERNS["figure"].expression, text)
    return list(filter(None, (number(amount[0]) for amount in amounts)))
