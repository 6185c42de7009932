"""Find the criteria that are numbered through the whole table, across headings that have numbers of their own.

In a table numbered 1, 1, 2, 2, 3, the first 1 and one of the 2s may be headings, and the others a run of criteria.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from itertools import takewhile

from covenant_rules._office.drafting.items import Item

MIN_RUN = 3


def running_rows(items: Sequence[Item]) -> Iterator[set[str]]:
    """Yield up to two guesses at which rows are numbered through the whole table, each as a set of their names.

    The guesses differ in how they tell a heading from a criterion of the same number. The caller keeps one only if
    the printed sums then hold.
    """
    # Only plain numbers such as `3`: not `3.1`, `III` or `Mục 3` (part 3).
    numbered = [
        item
        for item in items
        if item.label.style == "1" and not (item.label.word or item.is_method)
    ]
    if _are_separate_lists(items, numbered):
        return
    seen = []
    for by_points in (True, False):
        run = _longest_run(numbered, by_points=by_points)
        rows = {item.row for item in (*run, *_inserted(items, run))}
        if len(run) >= MIN_RUN and rows not in seen:
            seen.append(rows)
            yield rows


def _are_separate_lists(items: Sequence[Item], numbered: Sequence[Item]) -> bool:
    """Say whether the *numbered* rows are several lists, each of which counts from 1 under a heading of its own.

    In I, 1, 2, 3, II, 1, 2, 3, 4, 5, the 4 and 5 continue the list under II, and not that under I.
    """
    plain = set(numbered)
    rows = [item for item in items if not item.is_method]
    lists = 0
    last_number = 0
    end_of_previous_list = 0
    for position, item in enumerate(rows):
        if item not in plain:
            continue
        number = int(item.label.segments[0])
        # A list may skip a number. But in I, 1, 2, 3, II, 1, 4, 5, the 4 counts on from the list under I.
        resumes_previous_list = number != last_number + 1 and number == end_of_previous_list + 1
        if number == 1 and (position == 0 or rows[position - 1] not in plain):
            lists += 1
            end_of_previous_list = last_number
        elif number <= last_number or resumes_previous_list:
            return False
        last_number = number
    return lists > 1


def _longest_run(numbered: Sequence[Item], *, by_points: bool) -> list[Item]:
    """Return the rows whose numbers count up 1, 2, 3 through the table, leaving out the headings among them.

    Where the same number comes twice, one of the two rows is a heading. With *by_points*, that is the first if it
    prints no points or at least as many as the second. Otherwise it is the first for the number 1, since the table
    begins with a heading, and the second for any other number.
    """
    run: list[Item] = []
    for item in numbered:
        number = int(item.label.segments[0])
        if number == len(run) + 1:
            run.append(item)
        elif run and number == len(run):  # the last number comes again
            first = run[-1]
            can_hold = first.points is None or first.worth >= item.worth
            first_is_heading = can_hold if by_points else number == 1
            if first_is_heading:
                run[-1] = item
    return run


def _inserted(items: Sequence[Item], run: Sequence[Item]) -> Iterator[Item]:
    """Yield the criteria that were inserted into *run* without renumbering it, such as `3a` between 3 and 4.

    Rows `3a` and `3b` could also be the components of 3, but then their points would add up to its own.
    """
    rows = [item for item in items if item.is_numbered]
    running = set(run)
    for position, item in enumerate(rows):
        if item not in running or item.points is None:
            continue
        lettered = [*takewhile(partial(_is_lettered, item), rows[position + 1 :])]
        if sum(row.worth for row in lettered) != item.points:
            yield from lettered


def _is_lettered(running: Item, row: Item) -> bool:
    """Say whether the number of *row* is that of *running* with one letter added, as `3a` for `3`."""
    return row.label.number[:-1] == running.label.number and row.label.number[-1].isalpha()
