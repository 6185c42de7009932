"""Where the numbering of a table gives sums that do not hold, search for the outline in which all of them do.

Rows of 10, 6, 4, 5, 3, 2 points under a total of 15 are two headings: 10 = 6 + 4, and 5 = 3 + 2.
The rows keep their order. A *tree* is a row with the following rows that the search puts under it, and a *forest*
is a run of trees that are siblings. Of several outlines that add up, the one with the highest *score* wins.
A label's *style* is its kind of number, such as `1.1` or `I`.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction
from itertools import pairwise

from attrs import define, field, frozen

from covenant_rules._office.drafting.arithmetic import (
    has_standard_points,
    is_proved,
    reads_as_levels,
)
from covenant_rules._office.drafting.items import Item
from covenant_rules._office.drafting.outline import MAX_DEPTH

MAX_ITERATIONS = 200_000  # of the search, for one table; beyond them the numbering stands as it is
_SCORE_PER_SUBTREE = 2
_SCORE_OF_ONLY_SUBTREE = -1  # one row that equals its heading proves nothing, and may be a sibling
_SCORE_OF_NEXT_NUMBER = 4
_SCORE_OF_UNLIKE_SIBLING = -4


@frozen
class _Tree:
    item: Item
    subtrees: tuple[_Tree, ...] = ()
    score: int = 0
    depth: int = 0


@frozen
class _Forest:
    trees: tuple[_Tree, ...] = ()
    score: int = 0
    style: str = ""  # of its numbered rows


@define
class Regrouper:
    """Repairs outlines. It counts the *iterations* of all searches, and keeps the first row of each *regrouped* run."""

    iterations: int = 0
    regrouped: list[Item] = field(factory=list)

    def repair(self, item: Item) -> bool:
        """Move the rows under *item* between headings until the printed sums hold; say whether they now do.

        The deepest headings are repaired first. Where no arrangement adds up, the rows of *item* stay as they are.
        """
        unproved = [child for child in item.children if not self.repair(child)]
        if _sum_holds(item) and not unproved and not _may_hide_sections(item):
            return True
        # First leave alone the branches whose sums hold. Only if that fails, take those apart too.
        return self._regroup(item, is_thorough=False) or self._regroup(item, is_thorough=True)

    def _regroup(self, item: Item, *, is_thorough: bool) -> bool:
        """Arrange the movable rows under *item* so that they add up to its points; say whether that was possible."""
        rows = list(_movable_rows(item, is_thorough=is_thorough))
        forest = self._search([row for row in rows if has_standard_points(row)], item.points)
        if forest is None or _only_hides_rows(forest):
            return False
        former_parents = [row.parent for row in rows]
        _rebuild(item, forest.trees, rows)
        # If any row has moved, remember the place, so that a person is asked to check it.
        if former_parents != [row.parent for row in rows]:
            self.regrouped.append(forest.trees[0].item)
        return True

    def _search(self, rows: Sequence[Item], total: Fraction | None) -> _Forest | None:
        """Return the best forest of all *rows* that adds up to *total*, or None."""
        trees = self._possible_trees(rows)
        if total is None:  # without a total, every section has to prove itself by several subtrees
            trees = [
                {end: tree for end, tree in by_end.items() if len(tree.subtrees) > 1}
                for by_end in trees
            ]
        for end, forest in self._forests(trees, 0, total):
            # All rows must be used. Without a total, a single section over all of them would show nothing.
            if end == len(rows) and (total or len(forest.trees) > 1):
                return forest
        return None

    def _possible_trees(self, rows: Sequence[Item]) -> list[dict[int, _Tree]]:
        """Return all ways in which each row could be the heading of the rows that follow it.

        `trees[start][end]` is the best tree with `rows[start]` over the rest of `rows[start:end]`. For rows of 10, 6
        and 4 points, `trees[0]` is `{1: the 10 alone, 3: the 10 over 6 and 4}`. The table is filled from the last row
        upwards, since the subtrees of a tree are trees of later rows.
        """
        movable = set(rows)
        trees: list[dict[int, _Tree]] = [{} for _ in rows]
        for start in reversed(range(len(rows))):
            row = rows[start]
            trees[start][start + 1] = _Tree(row)  # any row can stand alone
            # A row that keeps components of its own, such as `2.1` under `2`, takes no further ones.
            is_complete = not movable.issuperset(row.scored_children)
            if start + 1 == len(rows) or is_complete or not _may_head(row, rows[start + 1]):
                continue

            # The following rows may be its levels, as 5, 3, 0 under a 5.
            if levels := _levels_after(rows, start):
                end = start + 1 + len(levels)
                trees[start][end] = _Tree(row, levels, score=len(levels), depth=1)
            # Or they may be components that add up to its points.
            for end, subtrees in self._forests(trees, start + 1, row.worth):
                if tree := _tree_over(row, subtrees):
                    trees[start][end] = tree
        return trees

    def _forests(
        self, trees: Sequence[dict[int, _Tree]], start: int, total: Fraction | None
    ) -> Iterator[tuple[int, _Forest]]:
        """Yield the ways to line up sibling trees, from the row *start* on, so that their points add up to *total*.

        `trees[start][end]` covers the rows from `start` to before `end`. Each result is the position after the last
        row used, with the best-scoring forest that ends there. Without a *total*, any sum will do.
        """
        # Dynamic programming: forests that end at the same row with the same sum can go on in the same ways, so only
        # the best is kept. It stands under the position of the next row, and then under the sum reached.
        pending = {start: {Fraction(): _Forest()}}
        while pending and self.iterations < MAX_ITERATIONS:
            position = min(pending)
            for reached, forest in pending.pop(position).items():
                if forest.trees and total in (None, reached):
                    yield position, forest
                if position == len(trees):  # no rows are left to add
                    continue
                for end, tree in trees[position].items():  # each tree that could come next
                    self.iterations += 1
                    # Without a total, the sum does not matter and stays 0.
                    new_sum = reached if total is None else reached + tree.item.worth
                    if new_sum <= (total or 0) and _fits_style(forest, tree):
                        _offer_extension(pending.setdefault(end, {}), new_sum, forest, tree)


def _sum_holds(item: Item) -> bool:
    """Say whether *item* agrees with its rows; those of a criterion may be levels, but sections must add up."""
    is_root = item.parent is None
    return item.worth == item.sum_below if is_root else is_proved(item)


def _may_hide_sections(item: Item) -> bool:
    """Say whether *item* is a flat table without a total, which has no sum that could fail, but may have sections."""
    is_root = item.parent is None
    is_flat = not any(row.scored_children for row in item.children)
    return is_root and item.points is None and is_flat


def _tree_over(heading: Item, subtrees: _Forest) -> _Tree | None:
    """Return the tree of *heading* over *subtrees* that add up to its points; None if it cannot head them."""
    depth = 1 + max(tree.depth for tree in subtrees.trees)
    # A row with a mere `-` is no heading of numbered rows.
    is_bullet_over_numbers = heading.label.bullet and not heading.is_numbered and subtrees.style
    if depth >= MAX_DEPTH or is_bullet_over_numbers:
        return None
    # The more subtrees add up, the less likely that is by chance.
    count = len(subtrees.trees)
    score = _SCORE_PER_SUBTREE * count if count > 1 else _SCORE_OF_ONLY_SUBTREE
    return _Tree(heading, subtrees.trees, subtrees.score + score, depth)


def _fits_style(forest: _Forest, tree: _Tree) -> bool:
    """Say whether *tree* keeps the numbers of *forest* in one style: `II` cannot stand beside `1`."""
    style = tree.item.label.style
    return not style or forest.style in ("", style)


def _offer_extension(
    best_by_sum: dict[Fraction, _Forest], new_sum: Fraction, forest: _Forest, tree: _Tree
) -> None:
    """Store *forest* with *tree* as its next sibling under *new_sum*, unless one that scores as well is there."""
    score = forest.score + tree.score + _sibling_score(forest, tree)
    if new_sum not in best_by_sum or best_by_sum[new_sum].score < score:
        style = tree.item.label.style or forest.style
        best_by_sum[new_sum] = _Forest((*forest.trees, tree), score, style)


def _only_hides_rows(forest: _Forest) -> bool:
    """Say whether a sum was reached merely by putting rows under their equals in one list."""
    nested = [tree for tree in forest.trees if tree.subtrees]
    return bool(nested) and all(map(_is_chain, nested))


def _is_chain(tree: _Tree) -> bool:
    """Say whether each row of a tree has at most one subtree, and that has the same label, such as `-` under `-`."""
    return len(tree.subtrees) <= 1 and all(
        subtree.item.label == tree.item.label and _is_chain(subtree) for subtree in tree.subtrees
    )


def _sibling_score(forest: _Forest, tree: _Tree) -> int:
    """Return the score of *tree* as the next sibling in *forest*: `3` after `2` gains, `5` or a bullet loses."""
    if not forest.trees:
        return 0
    before = forest.trees[-1].item.label
    label = tree.item.label
    if label.segments or before.segments:  # at least one is numbered
        return _SCORE_OF_NEXT_NUMBER if label.follows(before) else _SCORE_OF_UNLIKE_SIBLING
    return 0 if label.bullet == before.bullet else _SCORE_OF_UNLIKE_SIBLING


def _movable_rows(item: Item, *, is_thorough: bool) -> Iterator[Item]:
    """Yield the rows under *item* that the search may move. What a number such as `2.1` places stays there.

    The rows under a child whose sums all hold stay too, unless the search *is_thorough*.
    """
    for child in item.children:
        if child.is_method:  # words on how a row is scored stay with that row
            continue
        yield child
        components = child.scored_children
        are_fixed = all(row.is_method or row.label.extends(child.label) for row in components)
        # A child without printed points has no sum that its rows could fail.
        if child.points is None or are_fixed:
            continue
        if is_thorough or not all(map(is_proved, child.walk())):
            yield from _movable_rows(child, is_thorough=is_thorough)


def _may_head(row: Item, following: Item) -> bool:
    """Say whether the *following* row may be the first component of *row*, judging by their labels."""
    if not row.points:
        return False
    if row.is_numbered and following.is_numbered:  # `a)` may begin a list under `2`, but `3` not
        return following.label.is_first or following.parent is row
    return not (row.label.bullet and following.is_numbered)


def _levels_after(rows: Sequence[Item], start: int) -> tuple[_Tree, ...]:
    """Return the rows after *start* that are its levels: alike, and falling from its points, as 5, 3, 0 after 5."""
    first = rows[start + 1]
    if first.worth != rows[start].worth:  # the best level must earn all the points
        return ()
    options = [first]
    for before, row in pairwise(rows[start + 1 : start + MAX_DEPTH]):
        is_alike = (row.label.style, row.label.bullet) == (first.label.style, first.label.bullet)
        if row.worth >= before.worth or not is_alike:
            break
        options.append(row)
    # Falling points may be chance, so the rows must also read like levels. A heading without words lets us ask that.
    is_choice = len(options) > 1 and reads_as_levels(Item(row="", children=options))
    return tuple(map(_Tree, options)) if is_choice else ()


def _rebuild(item: Item, trees: Sequence[_Tree], rows: Sequence[Item]) -> None:
    """Hang *rows* under *item* as the *trees* of the search have them; a row without points keeps its parent."""
    # Start from today's parents, and overwrite that of each row in the trees.
    parents = {row: row.parent or item for row in rows}
    pending = [(item, tree) for tree in trees]
    while pending:
        parent, tree = pending.pop()
        parents[tree.item] = parent
        pending += [(tree.item, subtree) for subtree in tree.subtrees]
    # All rows are taken off first, and then added in the order of the table.
    for row in (item, *rows):
        row.children = [child for child in row.children if child not in parents]
    for row in rows:
        parents[row].add(row)
