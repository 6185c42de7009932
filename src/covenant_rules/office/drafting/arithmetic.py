"""Prove an outline by the table's own sums: parts add up to their heading, or fall from it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction
from itertools import pairwise

from attrs import define, field, frozen

from covenant_rules.office.drafting.items import Item
from covenant_rules.office.drafting.outline import MAX_DEPTH
from covenant_rules.office.drafting.words import says
from covenant_rules.office.rule_text.thresholds import read_threshold
from covenant_rules.office.rule_text.vocabulary import LEVEL, search_pattern

MAX_STEPS = 200_000  # of the search, for one table; beyond them the numbering stands as it is


def choice_runs(options: Sequence[Item], points: Fraction) -> list[list[Item]]:
    """Return the choices among *options*: one that reaches *points*, or several that add up to them."""
    if not options or any(option.scoring or "/" in option.unread for option in options):
        return []
    if max(option.worth for option in options) == points:
        # Several numbered rows with all the points are criteria under a wrong sum.
        full = [option for option in options if option.worth == points and option.label.parts]
        has_own_rules = all(option.label.parts and _states_points(option) for option in options)
        is_choice = not has_own_rules and (len(full) <= 1 or are_levels(options))
        return [[*options]] if is_choice else []
    runs: list[list[Item]] = []
    for option in options:  # each choice begins with its best
        if not runs or option.worth >= runs[-1][-1].worth:
            runs.append([])
        runs[-1].append(option)
    adds_up = sum(run[0].worth for run in runs) == points
    return runs if adds_up and all(len(run) > 1 for run in runs) else []


def _states_points(row: Item) -> bool:
    """Say whether a row has a rule under its title, as a criterion does and a level does not."""
    below = [row.text.partition("\n")[2], *(child.text for child in row.items if child.is_how)]
    return any(says("figure", text) for text in below)


def are_levels(options: Sequence[Item]) -> bool:
    """Say whether rows show, by their words or a zero, that exactly one of them holds."""
    return any(option.is_how or not option.worth or _is_level(option) for option in options)


def _is_level(option: Item) -> bool:
    threshold = read_threshold(option.title)
    return bool(search_pattern(LEVEL, option.title) or (threshold and threshold.unit == "%"))


def is_proved(item: Item) -> bool:
    """Say whether the rows directly under *item* agree with its points."""
    parts = item.scoring
    if not parts or item.worth == item.parts_sum:
        return True
    return bool(choice_runs(parts, item.worth)) or _has_lower_levels(item)


def _has_lower_levels(item: Item) -> bool:
    """Say whether *item* is itself the best level, and the rows under it fall from there to zero."""
    levels = item.scoring
    points = [item.worth, *(level.worth for level in levels)]
    falls = all(higher > lower for higher, lower in pairwise(points)) and not points[-1]
    is_plain = not any(level.label.parts or level.scoring for level in levels)
    return falls and is_plain and item.worth != item.parts_sum


def is_group(item: Item) -> bool:
    """Say whether the rows under *item* are criteria, and not ways to reach its points."""
    is_top = len(item.ancestry()) == 1
    rows = [child for child in item.items if not child.is_how]
    if not item.worth:
        is_list = is_top or (item.sign is not None and item.limit is None)
        has_criteria = any(child.label.parts or child.limit for child in rows)
        return is_list and has_criteria and not says("choice", item.text)
    parts = [child for child in item.scoring if child.worth]
    if not parts or any(part.is_how for part in parts):
        return False
    if len(item.scoring) == 1 and not parts[0].scoring:
        return bool(parts[0].label.parts) and (is_top or len(rows) == 1)
    if choice_runs(item.scoring, item.worth) or _has_lower_levels(item):
        return False
    return is_top or item.worth == item.parts_sum or any(part.label.parts for part in parts)


def nodes_under(item: Item) -> Iterator[Item]:
    """Yield the contents, headings and criteria under *item*."""
    for child in item.items:
        yield child
        if is_group(child):
            yield from nodes_under(child)


def settle_choices(item: Item) -> None:
    """Give a heading without points those of its best level, where its rows are levels."""
    for child in item.items:
        settle_choices(child)
    undecided = [child for child in item.items if child.points is None and _is_monotonic(child)]
    by_words = [child for child in undecided if _reads_as_levels(child)]
    # The sum above them decides; where it cannot, their words do.
    readings: list[list[Item]] = [by_words, [], undecided]
    fitting = (
        choices
        for choices in readings
        if item.parts_sum - sum(child.worth - _best(child) for child in choices) == item.points
    )
    for child in next(fitting, by_words):
        child.points = _best(child)


def _best(item: Item) -> Fraction:
    return max(child.worth for child in item.items)


def _is_monotonic(item: Item) -> bool:
    options = item.scoring
    points = [option.worth for option in options]
    is_ordered = sorted(set(points)) in (points, points[::-1])
    return len(options) > 1 and is_ordered and not any(option.scoring for option in options)


def _reads_as_levels(item: Item) -> bool:
    options = item.scoring
    if says("choice", item.text) or not all(option.worth for option in options):
        return True
    return all(_is_level(option) for option in options)


@frozen
class _Tree:
    """A row with the rows that the search puts under it; *proved* is the weight of its sums."""

    item: Item
    parts: tuple[_Tree, ...] = ()
    proved: int = 0
    depth: int = 0


@frozen
class _Forest:
    trees: tuple[_Tree, ...] = ()
    proved: int = 0
    style: str = ""  # of its numbered rows


@define
class Regrouper:
    """Where the numbering gives sums that do not hold, finds the outline in which all of them do."""

    steps: int = 0
    regrouped: list[Item] = field(factory=list)

    def repair(self, item: Item) -> bool:
        """Regroup the rows under *item* where that is needed; say whether all its sums hold."""
        unproved = [child for child in item.items if not self.repair(child)]
        is_root = item.under is None
        holds = item.worth == item.parts_sum if is_root else is_proved(item)
        is_bare_list = (
            is_root and item.points is None and not any(row.scoring for row in item.items)
        )
        if holds and not unproved and not is_bare_list:
            return True
        for is_thorough in (False, True):
            rows = [*_loose_rows(item, is_thorough=is_thorough)]
            forest = self._search([row for row in rows if _counts(row)], item.points)
            if forest is not None and not _only_hides_rows(forest):
                parents = [row.under for row in rows]
                _rebuild(item, forest.trees, rows)
                if parents != [row.under for row in rows]:
                    self.regrouped.append(forest.trees[0].item)
                return True
        return False

    def _search(self, rows: Sequence[Item], total: Fraction | None) -> _Forest | None:
        loose = set(rows)
        trees: list[dict[int, _Tree]] = [{} for _ in rows]  # by first row, then by end
        for start in reversed(range(len(rows))):
            row = rows[start]
            trees[start][start + 1] = _Tree(row)
            if start + 1 == len(rows) or not loose.issuperset(row.scoring):
                continue
            if not _may_hold(row, rows[start + 1]):
                continue
            if levels := _levels(rows, start):
                trees[start][start + 1 + len(levels)] = _Tree(row, levels, len(levels), 1)
            for end, forest in self._forests(trees, start + 1, row.worth):
                depth = 1 + max(tree.depth for tree in forest.trees)
                is_upside_down = row.label.bullet and not row.label.parts and forest.style
                if depth < MAX_DEPTH and not is_upside_down:
                    # One part that equals its heading proves nothing, and may be its sibling.
                    weight = 2 * len(forest.trees) if len(forest.trees) > 1 else -1
                    trees[start][end] = _Tree(row, forest.trees, forest.proved + weight, depth)
        if total is None:  # without a total, every section has to prove itself
            trees = [
                {end: tree for end, tree in by_end.items() if len(tree.parts) > 1}
                for by_end in trees
            ]
        complete = (forest for end, forest in self._forests(trees, 0, total) if end == len(rows))
        return next((forest for forest in complete if total or len(forest.trees) > 1), None)

    def _forests(
        self, trees: Sequence[dict[int, _Tree]], start: int, total: Fraction | None
    ) -> Iterator[tuple[int, _Forest]]:
        """Yield the best run of siblings from *start* that adds up to *total*, for each end."""
        pending = {start: {Fraction(): _Forest()}}
        while pending and self.steps < MAX_STEPS:
            position = min(pending)
            for reached, forest in pending.pop(position).items():
                if forest.trees and total in (None, reached):
                    yield position, forest
                if position == len(trees):
                    continue
                for end, tree in trees[position].items():
                    self.steps += 1
                    style = tree.item.label.style or forest.style
                    new_sum = reached if total is None else reached + tree.item.worth
                    if new_sum > (total or 0) or forest.style not in ("", style):
                        continue
                    proved = forest.proved + tree.proved + _continuity(forest, tree)
                    rivals = pending.setdefault(end, {})
                    if new_sum not in rivals or rivals[new_sum].proved < proved:
                        rivals[new_sum] = _Forest((*forest.trees, tree), proved, style)


def _only_hides_rows(forest: _Forest) -> bool:
    """Say whether a sum was reached merely by putting rows under their equals in one list."""
    nested = [tree for tree in forest.trees if tree.parts]
    return bool(nested) and all(map(_is_chain, nested))


def _is_chain(tree: _Tree) -> bool:
    return len(tree.parts) <= 1 and all(
        part.item.label == tree.item.label and _is_chain(part) for part in tree.parts
    )


def _continuity(forest: _Forest, tree: _Tree) -> int:
    """Reward siblings whose numbers follow each other, and avoid those that look different."""
    if not forest.trees:
        return 0
    before = forest.trees[-1].item.label
    label = tree.item.label
    if label.parts or before.parts:
        return 4 if label.follows(before) else -4
    return 0 if label.bullet == before.bullet else -4


def _counts(row: Item) -> bool:
    return row.points is not None or bool(row.worth)


def _loose_rows(item: Item, *, is_thorough: bool) -> Iterator[Item]:
    """Yield the rows that the search may move. What a number such as `2.1` places stays there."""
    for child in item.items:
        if child.is_how:
            continue
        yield child
        parts = child.scoring
        is_fixed = all(part.is_how or part.label.extends(child.label) for part in parts)
        if child.points is None or is_fixed:
            continue
        if is_thorough or not all(map(is_proved, child.walk())):
            yield from _loose_rows(child, is_thorough=is_thorough)


def _may_hold(row: Item, first: Item) -> bool:
    if not row.points:
        return False
    if row.label.parts and first.label.parts:
        return first.label.is_first or first.under is row
    return not (row.label.bullet and first.label.parts)


def _levels(rows: Sequence[Item], start: int) -> tuple[_Tree, ...]:
    """Return the rows after *start* that fall from its points, where they read as levels."""
    first = rows[start + 1]
    if first.worth != rows[start].worth:
        return ()
    options = [first]
    for before, row in pairwise(rows[start + 1 : start + MAX_DEPTH]):
        is_alike = (row.label.style, row.label.bullet) == (first.label.style, first.label.bullet)
        if row.worth >= before.worth or not is_alike:
            break
        options.append(row)
    is_choice = len(options) > 1 and _reads_as_levels(Item("", items=options))
    return tuple(map(_Tree, options)) if is_choice else ()


def _rebuild(item: Item, trees: Sequence[_Tree], rows: Sequence[Item]) -> None:
    """Hang *rows* under *item* as the search found; a row without points keeps its parent."""
    parents = {row: row.under or item for row in rows}
    pending = [(item, tree) for tree in trees]
    while pending:
        parent, tree = pending.pop()
        parents[tree.item] = parent
        pending += [(tree.item, part) for part in tree.parts]
    for row in (item, *rows):
        row.items = [child for child in row.items if child not in parents]
    for row in rows:
        parents[row].add(row)


def attach_rules(root: Item) -> None:
    """Move each unnumbered row without points under the unnumbered criterion directly above it."""
    previous = None
    for row in sorted(root.walk(), key=lambda item: item.position):
        parent = row.under
        if row.is_how or parent is None:
            continue
        if row.label.parts or row.is_section or _counts(row):
            previous = row if row.worth and not row.label.parts else None
        elif previous is not None and _takes_rule(previous, row, parent):
            parent.items.remove(row)
            previous.add(row)


def _takes_rule(criterion: Item, rule: Item, parent: Item) -> bool:
    above = criterion.under
    if above is None or rule.sign or says("note", rule.text) or says("aside", rule.text):
        return False
    if rule.unread and rule.label.bullet == criterion.label.bullet:
        return False  # it looks like the row above, and has points of its own
    is_outside = parent.under is None or parent in above.ancestry()
    return is_outside and (above.under is None or is_group(above))
