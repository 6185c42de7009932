"""Criteria that are numbered through the whole table, across headings that have numbers of their own."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import partial
from itertools import takewhile

from covenant_rules.office.drafting.items import Item

MIN_RUN = 3


def running_rows(items: Sequence[Item]) -> Iterator[set[str]]:
    """Yield each set of rows that may be such a run. The sums have to prove one."""
    numbered = [
        item for item in items if item.label.style == "1" and not (item.label.word or item.is_how)
    ]
    seen = []
    for by_points in (True, False):
        run: list[Item] = []
        for item in numbered:
            number = int(item.label.parts[0])
            if number == len(run) + 1:
                run.append(item)
            elif run and number == len(run):
                # Of two rows with one number, one is a heading: the first, if it can hold the other.
                can_hold = run[-1].points is None or run[-1].worth >= item.worth
                is_heading = can_hold if by_points else number == 1
                if is_heading:
                    run[-1] = item
        rows = {item.row for item in (*run, *_inserted(items, run))}
        if len(run) >= MIN_RUN and rows not in seen:
            seen.append(rows)
            yield rows


def _inserted(items: Sequence[Item], run: Sequence[Item]) -> Iterator[Item]:
    """Yield each `3a` that was put in after the running number 3, and is no part of it."""
    rows = [item for item in items if item.label.parts]
    running = set(run)
    for position, item in enumerate(rows):
        if item not in running or item.points is None:
            continue
        lettered = [*takewhile(partial(_is_lettered, item), rows[position + 1 :])]
        if sum(row.worth for row in lettered) != item.points:
            yield from lettered


def _is_lettered(running: Item, row: Item) -> bool:
    return row.label.number[:-1] == running.label.number and row.label.number[-1].isalpha()
