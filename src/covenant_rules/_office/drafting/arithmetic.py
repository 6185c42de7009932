"""What the points in an outline say about a heading's rows: whether they are components that add up, or levels.

Levels exclude each other, as `Tốt` (good) 5 and `Khá` (fair) 3 do under a row of 5 points. They form a *choice*.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction
from itertools import pairwise

from covenant_rules._load.rule_text.thresholds import read_threshold
from covenant_rules._load.rule_text.vocabulary import LEVEL, search_pattern
from covenant_rules._load.scoring_tables.words import says
from covenant_rules._office.drafting.items import Item


def choice_runs(options: Sequence[Item], points: Fraction) -> list[list[Item]]:
    """Split the rows under a heading of these *points* into sets of levels, of each of which a unit gets one.

    Under 5 points, rows of 5, 3, 0 are one set. Rows of 3, 1, 2, 0 are two, whose best levels add up: 3 + 2 = 5.
    The result is empty if the rows cannot be read as levels.
    """
    # A level has no rows with points under it, and no amount for each case such as `1/lần`.
    if not options or any(
        option.scored_children or "/" in option.unread_points for option in options
    ):
        return []

    if max(option.worth for option in options) == points:  # the best row has all the points
        return [] if _are_criteria_under_wrong_sum(options, points) else [list(options)]

    # Otherwise there may be several sets, each of which falls from its best level.
    runs = _falling_runs(options)
    best_levels_add_up = sum(run[0].worth for run in runs) == points
    return runs if best_levels_add_up and all(len(run) > 1 for run in runs) else []


def _are_criteria_under_wrong_sum(rows: Sequence[Item], points: Fraction) -> bool:
    """Say whether *rows* are criteria and no levels, although one of them has all the *points* of their heading."""
    if all(row.is_numbered and _states_points(row) for row in rows):  # each has its own rule
        return True
    numbered_with_all_points = [row for row in rows if row.worth == points and row.is_numbered]
    return len(numbered_with_all_points) > 1 and not are_levels(rows)


def _falling_runs(options: Sequence[Item]) -> list[list[Item]]:
    """Split rows wherever their points stop falling: 3, 1, 2, 0 into 3, 1 and 2, 0."""
    runs: list[list[Item]] = []
    previous = None
    for option in options:
        if previous is None or option.worth >= previous.worth:
            runs.append([])
        runs[-1].append(option)
        previous = option
    return runs


def _states_points(row: Item) -> bool:
    """Say whether a row has a rule under its title, as a criterion does and a level does not."""
    _, _, under_title = row.text.partition("\n")
    methods = [child.text for child in row.children if child.is_method]
    return any(says("figure", text) for text in (under_title, *methods))


def are_levels(options: Sequence[Item]) -> bool:
    """Say whether rows exclude each other: one of them is a method, has zero points, or is worded as a level."""
    return any(option.is_method or not option.worth or _is_level(option) for option in options)


def _is_level(option: Item) -> bool:
    """Say whether a title is a grade such as `Loại tốt` (good), or a band such as `Từ 80% đến 90%` (80 to 90 %)."""
    threshold = read_threshold(option.title)
    return bool(search_pattern(LEVEL, option.title) or (threshold and threshold.unit == "%"))


def is_proved(item: Item) -> bool:
    """Say whether the rows directly under *item* agree with its points: they add up to them, or are its levels."""
    components = item.scored_children
    if not components or item.worth == item.sum_below:
        return True
    return bool(choice_runs(components, item.worth)) or _has_lower_levels(item)


def _has_lower_levels(item: Item) -> bool:
    """Say whether *item* is itself the best level, and the rows under it fall from there to zero, as 5, then 3, 0."""
    levels = item.scored_children
    points = [item.worth, *(level.worth for level in levels)]
    falls_to_zero = all(higher > lower for higher, lower in pairwise(points)) and points[-1] == 0
    are_plain = not any(level.is_numbered or level.scored_children for level in levels)
    return falls_to_zero and are_plain and item.worth != item.sum_below


def is_group(item: Item) -> bool:
    """Say whether *item* is a heading whose rows are criteria of their own.

    Otherwise it is one criterion, and the rows under it are its levels or rules.
    """
    is_top = len(item.ancestry()) == 1
    rows = [child for child in item.children if not child.is_method]
    if not item.worth:
        return _is_group_without_points(item, rows, is_top=is_top)
    components = [child for child in item.scored_children if child.worth]
    if not components or any(row.is_method for row in components):
        return False  # its points are not divided, or only by the words on how it is scored
    if len(item.scored_children) == 1 and not components[0].scored_children:
        # A single row with points may only describe its heading, so it needs a number.
        return components[0].is_numbered and (is_top or len(rows) == 1)
    if choice_runs(item.scored_children, item.worth) or _has_lower_levels(item):
        return False  # its rows are levels, such as good 5, fair 3, poor 0
    # Rows that do not add up are still criteria, under a wrong sum, if they are numbered or stand in a top section.
    return is_top or item.worth == item.sum_below or any(row.is_numbered for row in components)


def _is_group_without_points(item: Item, rows: Sequence[Item], *, is_top: bool) -> bool:
    """Say whether the *rows* under an *item* that has no standard points are criteria of their own."""
    # Below the top sections, only a list of bonuses or penalties that prints no limit can be such a heading.
    is_unlimited_list = item.sign is not None and item.limit is None
    if not (is_top or is_unlimited_list):
        return False
    has_criteria = any(row.is_numbered or row.limit for row in rows)
    # A list that says `một trong các trường hợp sau` (one of the following cases) is a single rule.
    return has_criteria and not says("choice", item.text)


def nodes_under(item: Item) -> Iterator[Item]:
    """Yield the contents, headings and criteria under *item*."""
    for child in item.children:
        yield child
        if is_group(child):
            yield from nodes_under(child)


def settle_choices(item: Item) -> None:
    """Find the headings under *item* that print no points and whose rows are levels; give them their best level's.

    Any other such heading is worth the sum of its rows. So rows of 5, 3 and 1 may make it worth 9, or 5 as levels.
    We take the interpretation with which the points of *item* add up. If none does, the words of the rows decide.
    """
    for child in item.children:
        settle_choices(child)
    may_have_levels = [
        child for child in item.children if child.points is None and _is_monotonic(child)
    ]
    worded_as_levels = [child for child in may_have_levels if reads_as_levels(child)]

    def sum_with_levels(headings: list[Item]) -> Fraction:
        """Return the sum under *item* if each of *headings* counts only its best row."""
        return item.sum_below - sum(heading.worth - _best_points(heading) for heading in headings)

    # Which headings have levels: those whose words say so, none, or all that may.
    attempts: list[list[Item]] = [worded_as_levels, [], may_have_levels]
    fitting = (headings for headings in attempts if sum_with_levels(headings) == item.points)
    for heading in next(fitting, worded_as_levels):
        heading.points = _best_points(heading)


def _best_points(item: Item) -> Fraction:
    return max(child.worth for child in item.children)


def _is_monotonic(item: Item) -> bool:
    """Say whether *item* has several rows, none with components of its own, whose points strictly rise or fall."""
    options = item.scored_children
    points = [option.worth for option in options]
    is_ordered = sorted(set(points)) in (points, points[::-1])
    return len(options) > 1 and is_ordered and not any(option.scored_children for option in options)


def reads_as_levels(item: Item) -> bool:
    """Say whether the rows under *item* are levels: it says “one of”, one has zero points, or all are worded so."""
    options = item.scored_children
    if says("choice", item.text) or not all(option.worth for option in options):
        return True
    return all(_is_level(option) for option in options)


def has_standard_points(row: Item) -> bool:
    """Say whether a row prints standard points, be it zero, or has rows with some under it."""
    return row.points is not None or bool(row.worth)


def attach_rules(root: Item) -> None:
    """Move each unnumbered row without points under the unnumbered criterion directly above it.

    So `Mỗi lần chậm trừ 1 điểm` (each delay takes 1 point) becomes the rule of the row before it, not its sibling.
    """
    criterion = (
        None  # the last unnumbered row with points, while only rows of words have followed it
    )
    for row in sorted(root.walk(), key=lambda item: item.position):
        parent = row.parent
        if row.is_method or parent is None:
            continue  # words in another cell of a row, and the root, are no rows of the table
        if row.is_numbered or row.is_section or has_standard_points(row):
            # A numbered row needs no help: the outline has put the rows after it under it already.
            criterion = row if row.worth and not row.is_numbered else None
        elif criterion is not None and _takes_rule(criterion, row, parent):
            parent.children.remove(row)
            criterion.add(row)


def _takes_rule(criterion: Item, rule: Item, rule_parent: Item) -> bool:
    """Say whether a row of words belongs to *criterion*; a note, or a row among bonuses or penalties, does not."""
    heading = criterion.parent
    if heading is None or rule.sign or says("note", rule.text) or says("aside", rule.text):
        return False
    if rule.unread_points and rule.label.bullet == criterion.label.bullet:
        return False  # it looks like the row above, and has points of its own
    # The row may only move down its own branch of the outline, from the root or from a heading above the criterion.
    hangs_higher_up = rule_parent.parent is None or rule_parent in heading.ancestry()
    is_criterion = heading.parent is None or is_group(heading)  # and not a level of its heading
    return hangs_higher_up and is_criterion
