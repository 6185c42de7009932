"""Arrange the flat rows of a scoring table into a tree, as their numbers and bullets suggest.

This is a first outline, which `regrouping` later checks against the printed sums. Rows are placed from the top down.
The *open rows* are the last placed row and those above it, innermost first; the next row goes under one of them, or
under the root. A parent of None means the root.

The label `2.1` *extends* `2`, and `3` *follows* `2`. A top row without a number `is_section`. A *wide* row begins in
the column of numbers, as a merged cell does. A *running* number counts criteria through the whole table, across its
headings. `sign_of` finds “bonuses” or “penalties” in a title.
"""

from __future__ import annotations

from collections.abc import Sequence
from itertools import zip_longest

from attrs import define, field, frozen

from covenant_rules._load.scoring_tables.numbering import Label
from covenant_rules._load.scoring_tables.rows import points_in_title
from covenant_rules._load.scoring_tables.words import says, sign_of
from covenant_rules._office.drafting.items import Item
from covenant_rules._office.drafting.signs import may_head_list

MAX_DEPTH = 12


@frozen
class Total:
    """A row that prints a sum, and the last row above it."""

    item: Item
    after: Item


def outline_by_numbers(items: Sequence[Item]) -> tuple[Item, list[Total]]:
    """Return the root under which all *items* stand, and the totals among them."""
    root = Item(row="")
    placer = _Placer(root, last=root)
    totals = []
    rows = [item for item in items if not item.is_method]
    following = dict(zip_longest(rows, rows[1:]))
    for item in items:
        if item.is_total:
            # It stays out of the tree, since it is not yet known what it is the sum of.
            totals.append(Total(item, after=placer.last))
        elif item.is_method:  # words on how the last row is scored, from another of its cells
            placer.last.add(item)
        else:
            # No row has been placed since the last total, so this one stands directly under it.
            after_total = bool(totals) and totals[-1].after is placer.last
            item.is_section |= placer.begins_section(item, following[item], after_total=after_total)
            # A section may have its points in its title: `XÂY DỰNG ĐẢNG (20 điểm)` (party building, 20 points).
            if item.is_section and not item.has_figure:
                item.points = points_in_title(item.text)
            if after_total and _is_about_the_whole(item):  # it is no part of the last criterion
                placer.last = root.add(item)
            else:
                placer.place(item)
    return root, totals


def _is_about_the_whole(item: Item) -> bool:
    """Say whether a row under a total is a remark on the whole table, with a number or a veto in it.

    An example is `Đơn vị dưới 50 điểm không xếp loại` (a unit under 50 points gets no class).
    """
    is_plain = not (item.has_figure or item.is_numbered or item.is_section or sign_of(item.title))
    is_rule = any(map(str.isdigit, item.text)) or says("unranked", item.text)
    return is_plain and is_rule and not says("cap_of_all", item.text)


def _is_note(item: Item) -> bool:
    """Say whether a row without points is a remark, or only a common cap.

    Those are `Ghi chú: …` (note), and `Tổng điểm trừ không quá 5 điểm` (the penalties total at most 5 points).
    """
    is_remark = says("note", item.text) or says("aside", item.title)
    is_cap = says("cap", item.text) and says("cap_of_all", item.text) and not sign_of(item.title)
    return not item.has_figure and (is_remark or (is_cap and not says("amount", item.text)))


@define
class _Placer:
    """Puts each row under one of the rows that are still open above it."""

    root: Item
    last: Item
    # Rows that state a bonus or a penalty themselves; the unnumbered rows after one do not go under it.
    amount_rows: set[Item] = field(factory=set)

    def place(self, item: Item) -> None:
        """Put *item* under its parent, or under the root, and make it the last row."""
        parent = self._parent_of(item, self._open_rows_for(item))
        self.last = (parent or self.root).add(item)
        has_amount = item.adjustment_cells or says("amount", item.title)
        if item.points is None and has_amount and not may_head_list(item):
            self.amount_rows.add(item)

    def _open_rows_for(self, item: Item) -> list[Item]:
        """Return the open rows. A numbered row closes a criterion with a running number, unless it is a part of it."""
        open_rows = self.last.ancestry()[-MAX_DEPTH:]
        if not item.is_numbered or _is_part_of_running(item, open_rows):
            return open_rows
        running = [index for index, row in enumerate(open_rows) if row.is_running]
        return open_rows[running[-1] + 1 :] if running else open_rows

    def _parent_of(self, item: Item, open_rows: list[Item]) -> Item | None:
        """Return the one of *open_rows* that *item* belongs under; None for the top."""
        # A number that counts through the whole table says nothing of the row's place.
        if item.is_running:
            return _innermost_heading(open_rows)
        if item.is_section:
            return None
        if item.group_level:  # a heading that stands in a column of its own, beside its rows
            return _parent_of_group(item, open_rows)
        # Whatever its number, a row stays under such a heading beside it, and under the caption of its table.
        # So only the open rows inside that are searched.
        enclosing = next((row for row in open_rows if _encloses(row, item)), None)
        inside = open_rows[: open_rows.index(enclosing)] if enclosing else open_rows
        if item.is_numbered:
            return self._parent_of_numbered(item, inside) or enclosing
        return self._parent_of_unnumbered(item, inside) or enclosing

    def begins_section(self, item: Item, following: Item | None, *, after_total: bool) -> bool:
        """Say whether *item* is the title of a top section, although it has no number or bullet to show that.

        The signs are its capitals, its place under a total, a merged cell, and what the *following* row looks like.
        """
        if item.is_numbered or item.label.bullet or item.group_level or _is_note(item):
            return False
        before_brackets, _, _ = item.title.partition("(")
        if before_brackets.isupper() and " " in item.title:  # `XÂY DỰNG ĐẢNG` (party building)
            return True
        if after_total and sign_of(item.title):  # `Điểm thưởng` (bonus points) under the total
            return True
        # A row that states points outside brackets, or prints a bonus or a penalty, is a rule.
        states_points = says("figure", item.text.partition("(")[0]) or item.adjustment_cells
        if following is None or states_points:  # and the last row has nothing to be the title of
            return False
        if item.is_wide and not following.is_wide and not self.last.is_wide:
            # A merged row between ordinary ones is a title. But where the merged title above has a number, this
            # one is something smaller within that section.
            return not any(row.is_wide and row.is_numbered for row in self.last.ancestry())
        if self._is_bare_heading(item, following):
            return True
        return following.is_numbered and self._heads_numbered_list(item, following)

    def _heads_numbered_list(self, item: Item, following: Item) -> bool:
        """Say whether an unnumbered row opens a section, of which the numbered *following* row is the first."""
        if self.last is self.root:  # it is the first row of the table
            return True
        top = self.last.ancestry()[-1]  # the top row under which the table has gone on so far
        if top.is_section and top.children and top.children[0].label.style == following.label.style:
            # That is an unnumbered section too, with rows numbered in the same style. A new one begins if the numbers
            # start again at 1, or if this row has points and the rows so far have used up those of the section.
            is_full = top.points == top.sum_below
            return following.label.is_first or (bool(item.points) and is_full)
        # Otherwise only a title such as `Điểm thưởng` (bonus points) does, above a list that starts at 1.
        return bool(sign_of(item.title)) and following.label.segments == ("1",)

    def _is_bare_heading(self, item: Item, following: Item) -> bool:
        """Say whether a row with neither number nor points is the title of a section, as `Công tác Đảng` (party work).

        Such a row could also be a remark. So it counts only above a row with points, and only in a table whose first
        section has a title just as plain.
        """
        is_title = item.title[0].isupper() and not says("amount", item.text)
        if item.has_figure or not is_title or not following.points or following.is_total:
            return False
        if self.last is self.root:  # it is the first row of the table
            return True
        first = self.root.children[0]
        if not (first.is_section and first.children) or first.points or first.is_numbered:
            return False  # this table marks its sections in another way
        # The rows under both must be labelled alike, and the first heading must not stand out more than this one.
        opening, label = first.children[0].label, following.label
        is_alike = (opening.style, opening.bullet) == (label.style, label.bullet)
        return is_alike and not (first.is_wide or first.title.isupper())

    def _parent_of_numbered(self, item: Item, open_rows: Sequence[Item]) -> Item | None:
        """Return the parent that a row's number suggests, trying the surest signs first; None for the top."""
        label = item.label
        for row in open_rows:
            if label.extends(row.label):  # `2.1` under `2`
                return _parent_within(row, item)
            # `3` is the sibling of `2`, and `Phần 3` (part 3) that of `Phần 2`.
            if label.follows(row.label) and label.word == row.label.word:
                return row.parent
        if sibling := _sibling(label, open_rows):  # numbers were skipped, as with `5` after `2`
            return sibling.parent
        if not label.is_first:  # it does not begin a new list, as `1` or `a` does
            for row in open_rows:
                if label.follows(row.label, any_case=True):  # `C` after `b`
                    return row.parent
            if self._belongs_at_top(label):
                return None
        # It begins a new list, or fits nowhere, so it goes under the nearest heading.
        return _innermost_heading(open_rows)

    def _belongs_at_top(self, label: Label) -> bool:
        """Say whether a number that continues none of the open rows is that of a top row."""
        # It may continue one of the last top rows, which a few stray rows may have followed.
        if any(label.follows(row.label) for row in self.root.children[-3:]):
            return True
        # The number of a major section goes there too, unless it stands directly under the title of another.
        is_major = bool(label.word) or label.style in ("I", "A")  # `Phần 2` (part 2), `II`, `B`
        is_under_major_title = self.last.is_section or self.last.label.style in ("I", "A")
        return is_major and not is_under_major_title

    def _parent_of_unnumbered(self, item: Item, open_rows: Sequence[Item]) -> Item | None:
        """Return the innermost open row that is numbered, a section, or opens the row's list; None for the top."""
        if _is_note(item):  # it is about a heading with standard points, or a whole section
            headings = (row for row in open_rows if row.is_numbered or row.is_section)
            return next((row for row in headings if row.worth or row.parent is self.root), None)
        for row in open_rows:
            if row in self.amount_rows:  # a single bonus or penalty is no heading
                continue
            if row.is_numbered or row.is_section or _introduces(row, item):
                return row
        return None


def _parent_within(heading: Item, item: Item) -> Item:
    """Return the parent of an *item* such as `2.1`, whose number puts it somewhere under the *heading* `2`.

    If it only prints a bonus or penalty, and an unnumbered row with points stands between the two, that row takes it.
    """
    previous = heading.children[-1] if heading.children else heading
    follows_criterion = previous.points and not (previous.is_numbered or previous.is_method)
    is_only_adjustment = item.effect and item.points is None
    return previous if follows_criterion and is_only_adjustment else heading


def _innermost_heading(open_rows: Sequence[Item]) -> Item | None:
    return next((row for row in open_rows if row.is_numbered or row.is_section), None)


def _is_part_of_running(item: Item, open_rows: Sequence[Item]) -> bool:
    """Say whether a numbered row is a part of the open criterion that has a running number, as `3.1` is of 3.

    It is not if its number also follows that of a heading above: under the heading `3.1`, `3.2` is the next heading.
    """
    if item.is_running:
        return False
    running = next((row for row in open_rows if row.is_running), None)
    if running is None or not item.label.extends(running.label):
        return False
    return not any(item.label.follows(row.label) for row in running.ancestry())


def _sibling(label: Label, open_rows: Sequence[Item]) -> Item | None:
    """Return the row that is numbered in the same style; for `3.1` without a row 3, the row 2."""
    prefix = Label(".".join(label.segments[:-1]))
    alike = (
        row for row in open_rows if (label.style, label.word) == (row.label.style, row.label.word)
    )
    before = (row for row in open_rows if prefix.follows(row.label))
    return next(alike, None) or next(before, None)


def _encloses(row: Item, item: Item) -> bool:
    """Say whether *item* must stay under *row*: the group in the column beside it, or its table's numbered heading."""
    is_group_beside = bool(row.group_level) and not item.is_wide
    return is_group_beside or (row.is_section and row.is_numbered)


def _parent_of_group(group: Item, open_rows: Sequence[Item]) -> Item | None:
    """Return the parent of a heading that stands in a column of its own, beside its rows; None for the top.

    A table may have several such columns, and `group_level` counts them from the left; an ordinary row has 0.
    """
    # It is the sibling of the previous heading in its column.
    for row in open_rows:
        if row.group_level == group.group_level:
            return row.parent
    # The first in its column goes under a heading further left, or under an ordinary row. But an ordinary row that
    # has both points and rows of its own is passed over.
    outer = (row for row in open_rows if row.group_level < group.group_level)
    return next(
        (row for row in outer if row.group_level or not row.points or not row.children), None
    )


def _introduces(row: Item, item: Item) -> bool:
    """Say whether an unnumbered row opens the list that *item* is in: `-` holds `+`."""
    order = ("", "*", "-", "+")  # the bullets, from the outermost
    if order.index(item.label.bullet) <= order.index(row.label.bullet):
        return False
    # A lesser bullet is not enough: one of the two needs points, or the row must read like the title of a list.
    return bool(row.points or row.text.endswith(":") or sign_of(row.title) or item.points)
