"""A first outline, as the numbers of the rows suggest it. `arithmetic` holds it to the sums."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import zip_longest

from attrs import define, field, frozen

from covenant_rules.office.drafting.items import Item
from covenant_rules.office.drafting.words import says, sign_of
from covenant_rules.office.scoring_tables.numbering import Label
from covenant_rules.office.scoring_tables.rows import points_in_title

MAX_DEPTH = 12


@frozen
class Total:
    """A row that prints a sum, and the last row above it."""

    item: Item
    after: Item


def outline_by_numbers(items: Sequence[Item]) -> tuple[Item, list[Total]]:
    """Return the root under which all *items* stand, and the totals among them."""
    root = Item("")
    placer = _Placer(root, root)
    totals = []
    rows = [item for item in items if not item.is_how]
    following = dict(zip_longest(rows, rows[1:]))
    for item in items:
        if item.is_total:
            totals.append(Total(item, placer.last))
        elif item.is_how:
            placer.last.add(item)
        else:
            after_total = bool(totals) and totals[-1].after is placer.last
            item.is_section |= placer.begins_section(item, following[item], after_total=after_total)
            if item.is_section and not item.has_figure:
                item.points = points_in_title(item.text)
            if after_total and _is_about_the_whole(item):
                placer.last = root.add(item)
            else:
                placer.place(item)
    return root, totals


def _is_about_the_whole(item: Item) -> bool:
    """Say whether a row under a total is a remark with a figure or an exclusion, which no criterion above it owns."""
    is_plain = not (item.has_figure or item.label.parts or item.is_section or sign_of(item.title))
    is_rule = any(map(str.isdigit, item.text)) or says("unranked", item.text)
    return is_plain and is_rule and not says("cap_of_all", item.text)


def _is_note(item: Item) -> bool:
    is_remark = says("note", item.text) or says("aside", item.title)
    is_cap = says("cap", item.text) and says("cap_of_all", item.text) and not sign_of(item.title)
    return not item.has_figure and (is_remark or (is_cap and not says("amount", item.text)))


@define
class _Placer:
    """Puts each row under one of the rows that are still open above it."""

    root: Item
    last: Item
    rules: set[Item] = field(factory=set)  # rows that give or take points themselves

    def place(self, item: Item) -> None:
        open_rows = self.last.ancestry()[-MAX_DEPTH:]
        if item.label.parts:  # no heading stands under a criterion of a running list
            last_running = max((i for i, row in enumerate(open_rows) if row.is_running), default=-1)
            if not _is_part_of_running(item, open_rows):
                open_rows = open_rows[last_running + 1 :]
        if item.is_running:
            parent = next((row for row in open_rows if row.label.parts or row.is_section), None)
        elif item.is_section:
            parent = None
        elif item.group_level:
            parent = _above_group(item, open_rows)
        else:
            # A row never leaves the group beside it, nor the heading above its table.
            group = next((row for row in open_rows if _encloses(row, item)), None)
            inside = open_rows[: open_rows.index(group)] if group else open_rows
            find = self._above_numbered if item.label.parts else self._above_unnumbered
            parent = find(item, inside) or group
        self.last = (parent or self.root).add(item)
        if item.points is None and (item.cells or says("amount", item.title)):
            self.rules.add(item)

    def begins_section(self, item: Item, following: Item | None, *, after_total: bool) -> bool:
        if item.label.parts or item.label.bullet or item.group_level or _is_note(item):
            return False
        if item.title.partition("(")[0].isupper() and " " in item.title:
            return True
        if after_total and sign_of(item.title):
            return True
        if following is None or says("figure", item.text.partition("(")[0]) or item.cells:
            return False
        if item.is_wide and not following.is_wide and not self.last.is_wide:
            return not any(row.is_wide and row.label.parts for row in self.last.ancestry())
        if self._is_bare_heading(item, following):
            return True
        if not following.label.parts:
            return False
        if self.last is self.root:
            return True
        # The list of the section before begins again, or goes on after that section is full.
        top = self.last.ancestry()[-1]
        if top.is_section and top.items and top.items[0].label.style == following.label.style:
            return following.label.is_first or (bool(item.points) and top.points == top.parts_sum)
        return bool(sign_of(item.title)) and following.label.parts == ("1",)

    def _is_bare_heading(self, item: Item, following: Item) -> bool:
        """Say whether a row of words alone opens a section, in a table that begins with such a row."""
        is_title = item.title[0].isupper() and not says("amount", item.text)
        if item.has_figure or not is_title or not following.points or following.is_total:
            return False
        if self.last is self.root:
            return True
        first = self.root.items[0]
        if not (first.is_section and first.items) or first.points or first.label.parts:
            return False
        opening = first.items[0].label
        is_alike = (opening.style, opening.bullet) == (
            following.label.style,
            following.label.bullet,
        )
        return is_alike and not (first.is_wide or first.title.isupper())

    def _above_numbered(self, item: Item, open_rows: Sequence[Item]) -> Item | None:
        label = item.label
        for row in open_rows:
            if label.extends(row.label):
                # A penalty belongs to the unnumbered criterion directly above it.
                previous = row.items[-1] if row.items else row
                is_criterion = previous.points and not (previous.label.parts or previous.is_how)
                return previous if is_criterion and item.effect and item.points is None else row
            if label.follows(row.label) and label.word == row.label.word:
                return row.under
        if sibling := _sibling(label, open_rows):
            return sibling.under
        if not label.is_first:
            for row in open_rows:
                if label.follows(row.label, any_case=True):
                    return row.under
            continues_top = any(label.follows(row.label) for row in self.root.items[-3:])
            is_in_section = self.last.is_section or self.last.label.style in ("I", "A")
            is_major = label.word or label.style in ("I", "A")
            if continues_top or (is_major and not is_in_section):
                return None
        return next((row for row in open_rows if row.label.parts or row.is_section), None)

    def _above_unnumbered(self, item: Item, open_rows: Sequence[Item]) -> Item | None:
        is_note = _is_note(item)
        for row in open_rows:
            if row.label.parts or row.is_section:
                is_top = row.under is self.root
                if (row.worth or is_top) if is_note else row not in self.rules:
                    return row
            elif not is_note and row not in self.rules and _introduces(row, item):
                return row
        return None


def _is_part_of_running(item: Item, open_rows: Sequence[Item]) -> bool:
    """Say whether a row is the `3a` of the running number 3, and not the next heading after `3.a`."""
    if item.is_running:
        return False
    running = next((row for row in open_rows if row.is_running), None)
    if running is None or not item.label.extends(running.label):
        return False
    return not any(item.label.follows(row.label) for row in running.ancestry())


def _sibling(label: Label, open_rows: Sequence[Item]) -> Item | None:
    """Return the row that is numbered in the same style; for `3.1` without a row 3, the row 2."""
    prefix = Label(".".join(label.parts[:-1]))
    alike = (
        row for row in open_rows if (label.style, label.word) == (row.label.style, row.label.word)
    )
    before = (row for row in open_rows if prefix.follows(row.label))
    return next(alike, None) or next(before, None)


def _encloses(row: Item, item: Item) -> bool:
    return bool(row.group_level and not item.is_wide) or bool(row.is_section and row.label.parts)


def _above_group(group: Item, open_rows: Sequence[Item]) -> Item | None:
    for row in open_rows:
        if row.group_level == group.group_level:
            return row.under
    outer = (row for row in open_rows if row.group_level < group.group_level)
    return next((row for row in outer if row.group_level or not row.points or not row.items), None)


def _introduces(row: Item, item: Item) -> bool:
    """Say whether an unnumbered row opens the list that *item* is in: `-` holds `+`."""
    order = ("", "*", "-", "+")
    if order.index(item.label.bullet) <= order.index(row.label.bullet):
        return False
    return bool(row.points or row.text.endswith(":") or sign_of(row.title) or item.points)
