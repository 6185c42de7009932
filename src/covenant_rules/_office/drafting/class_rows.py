"""Find the list of classes at the end of a scoring table, which is no part of its last criterion.

In Word the list stands under the table. A worksheet has nothing but rows, so there it looks like a part of it.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import groupby

from covenant_rules._load.rule_text.vocabulary import search_pattern
from covenant_rules._load.scoring_tables.words import says
from covenant_rules._office.drafting.items import Item

# `từ 70 đến dưới 90 điểm` (from 70 to under 90 points), `90 điểm trở lên` (or more), `70 - 89 điểm`
_RANGE_OF_POINTS = r"(?:\b(?:từ|dưới|trên)|[<>≤≥]) ?\d[^:;]*điểm|\d điểm trở|\d ?[–-] ?[\d.,]+ điểm"
# A band that earns points is a rule: `từ 90 điểm trở lên: 5 điểm`.
_EARNS_POINTS = r"(?:điểm|%).*(?:[:(=]|được|thì|đạt|tính) ?(?:[\d.,]+ ?(?:điểm(?! trở| đến)|đ\b)|điểm tối đa|điểm\W*$)"
_HEADING = r"^[^\d]*\b(?:xếp loại|phân loại|xếp hạng)\b[^\d]*$"  # `Xếp loại:` (classes)
_NOTE = r"^\W*(?:ghi chú|lưu ý)\W*$"  # `Ghi chú:` (note)


def class_rows(items: Sequence[Item]) -> list[Item]:
    """Return the rows that list classes, with their heading. They have one, or else follow a total."""
    rows = []
    before: list[Item] = []
    for is_list, group in groupby(items, key=_is_part_of_list):
        run = list(group)
        if is_list and _lists_classes(run, before, after=items[len(before) + len(run) :]):
            rows += run
        before += run
    return rows


def _lists_classes(run: Sequence[Item], before: Sequence[Item], after: Sequence[Item]) -> bool:
    ranges = sum(_is_class(line) for item in run for line in item.text.splitlines())
    is_below_total = any(item.is_total for item in before)
    is_last = not any(item.points for item in after if not item.is_total)
    follows_total = is_below_total and before[-1].is_total
    # Rows above a total, and numbered ones where there is none, may be a criterion that asks for some unit's class.
    may_be_criterion = run[0].is_numbered or any(item.is_total for item in after)
    has_heading = _is_heading(run[0].title) and (is_below_total or not may_be_criterion)
    if has_heading:
        return ranges > 0 and (follows_total or is_last)
    # One range alone may head the rows after it: `Điểm thưởng (từ 1 đến 5 điểm)`.
    return follows_total and ranges > 1


def _is_part_of_list(item: Item) -> bool:
    if item.has_figure or item.is_method or item.is_total or item.group_level:
        return False
    lines = item.text.splitlines()
    return all(
        _is_heading(line) or _is_class(line) or search_pattern(_NOTE, line) for line in lines
    )


def _is_heading(line: str) -> bool:
    return bool(search_pattern(_HEADING, line)) and not says("unranked", line)


def _is_class(line: str) -> bool:
    is_rule = says("amount", line) or says("cap", line) or search_pattern(_EARNS_POINTS, line)
    return bool(search_pattern(_RANGE_OF_POINTS, line)) and not is_rule
