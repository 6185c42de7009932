"""Build the outline of a scoring table, and find out which printed sum belongs to what.

A *section* is a row directly under the root. A row such as `Tổng cộng` (total) is the *subtotal* of a section, or a
*grand total* of the whole table.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from fractions import Fraction

from attrs import frozen

from covenant_rules._load.scoring_tables.printed import match_points, section_of_total_row
from covenant_rules._load.scoring_tables.words import sign_of
from covenant_rules._office.drafting.arithmetic import (
    attach_rules,
    is_group,
    is_proved,
    settle_choices,
)
from covenant_rules._office.drafting.items import Item, Question, question_about
from covenant_rules._office.drafting.loose_caps import lift_closing_caps
from covenant_rules._office.drafting.outline import Total, outline_by_numbers
from covenant_rules._office.drafting.regrouping import Regrouper
from covenant_rules._office.drafting.signs import (
    question_possible_caps,
    sign_adjustments,
    sign_mixed_sections,
)

# `Cộng I + II`, `Tổng mục I và II` (sum of parts I and II)
_SEVERAL_SECTIONS = r"[+,]|\b(và|đến)\b"


@frozen
class Outline:
    """The rows of a table as a tree.

    Attributes:
        total: the row that prints the total of the whole table.
    """

    root: Item
    total: Item | None
    questions: tuple[Question, ...]

    @property
    def is_proved(self) -> bool:
        """Whether all sums hold as the rows are numbered."""
        root = self.root
        sums_hold = root.worth == root.sum_below and all(map(is_proved, root.walk()))
        return sums_hold and not self.questions

    @property
    def has_proof(self) -> bool:
        """Whether some printed sum is that of several rows under it."""
        sums = (item for item in self.root.walk() if item.points and len(item.scored_children) > 1)
        return any(item.points == item.sum_below for item in sums)


def build_outline(items: Sequence[Item], regrouper: Regrouper) -> Outline:
    """Arrange the rows of a table by their numbers and their sums. This changes the *items*."""
    root, totals = outline_by_numbers(items)

    # Tell the subtotals from the grand totals. For now, the largest of those is the points of the whole.
    # Only a cell that begins with a digit is questioned: a formula that Excel did not save is no fault of the table.
    unread = [total.item for total in totals if total.item.unread_points[:1].isdigit()]
    questions = [question_about(item, "unread", item.unread_points) for item in unread]
    with_points = [total for total in totals if total.item.points]
    grand_totals = _place_subtotals(root, with_points, questions)
    printed_sums = {total.item.worth for total in grand_totals}
    root.points = max(printed_sums, default=None)

    # Take out of the sums what does not add up: levels, bonuses, penalties, and rows below the total. The levels of
    # the top rows are settled only after the bonuses are out, since they are judged by the sum of the whole.
    for section in root.children:
        settle_choices(section)
    sign_mixed_sections(root, questions)
    sign_adjustments(root, printed_sums)
    question_possible_caps(root, questions)
    settle_choices(root)
    _cut_after_total(root, grand_totals)

    # Now fix the standard points of the whole.
    total = _whole_total(root, [total.item for total in grand_totals])
    if total is not None:
        root.points = _without_bonus(total.worth, root)

    # Where sums still fail, move rows between headings, and ask a person to check each such place.
    regrouper.regrouped.clear()  # it may have served another table
    regrouper.repair(root)
    for section in root.children:
        _bound_rates(section)
    attach_rules(root)
    lift_closing_caps(root)
    questions += [question_about(item, "regrouped") for item in dict.fromkeys(regrouper.regrouped)]
    return Outline(root, _remove_title_row(root, total), tuple(questions))


def _without_bonus(printed_total: Fraction, root: Item) -> Fraction:
    """Return the standard points that a total stands for: 105 over rows of 100 and a bonus of 5 means 100."""
    bonus = sum(section.limit or 0 for section in root.children if section.sign == "bonus")
    includes_bonus = printed_total == root.sum_below + bonus
    return root.sum_below if includes_bonus else printed_total


def _bound_rates(heading: Item) -> None:
    """Give standard points to each criterion under *heading* that prints only `2 điểm/lần` (2 points each time).

    It prints no maximum of its own, so it may earn up to the points of *heading*, which cap all its rows together.
    If the other rows already add up to those points, there is no room for it, and it gets none.
    """
    if not heading.points or not is_group(heading):
        return
    is_full = heading.points == heading.sum_below
    for row in heading.children:
        if row.points == heading.points:  # a subheading with all the points shares that cap
            _bound_rates(row)
        elif row.is_numbered and _is_rate(row) and not is_full:
            row.points = heading.points


def _is_rate(row: Item) -> bool:
    """Say whether all that a row prints is points for each case, without a plus or minus, as `2 điểm/lần`."""
    figure, slash, unit = row.unread_points.partition("/")
    printed = match_points(figure + slash + unit[:2])
    is_plain_rate = bool(printed and printed["each"] and not printed["sign"])
    return is_plain_rate and not (row.sign or row.points)


def _whole_total(root: Item, totals: Sequence[Item]) -> Item | None:
    """Return the largest total, or the one before bonuses where the table prints both."""
    has_bonus = any(row.sign == "bonus" or row.bonus for row in root.walk())
    standard = root.sum_below
    return max(
        totals, key=lambda row: (has_bonus and row.worth == standard, row.worth), default=None
    )


def _place_subtotals(root: Item, totals: Sequence[Total], questions: list[Question]) -> list[Total]:
    """Give each subtotal to its heading, or question it if that prints other points. Return the grand totals."""
    standard_sections = [row for row in root.children if row.worth and not sign_of(row.title)]
    grand_totals = []
    closed: set[Item] = set()  # the headings that have had their subtotal
    for total in totals:
        heading = _heading_summed_by(total, root, standard_sections, closed)
        if heading is None:
            grand_totals.append(total)
            continue
        closed.add(heading)
        sum_row = total.item
        if heading.points is None:
            heading.points = sum_row.worth
        elif heading.points != sum_row.worth:
            questions.append(question_about(sum_row, "sum", sum_row.worth, heading.points))
    return grand_totals


def _heading_summed_by(
    total: Total, root: Item, standard_sections: Sequence[Item], closed: set[Item]
) -> Item | None:
    """Return the heading whose subtotal *total* is, or None if it is a grand total.

    It can only be one above it that is not yet *closed* by a subtotal. Among several that fit, the outermost takes it.
    """
    sum_row = total.item
    # Innermost first, so the last of each list below is the outermost.
    headings = [row for row in total.after.ancestry() if row.children and row not in closed]
    # It may name its heading, as `Cộng mục II` (sum of part II) does.
    named = [row for row in headings if row.label.number == section_of_total_row(sum_row.title)]
    if named:
        return named[-1]

    if not headings or headings[-1].parent is not root:  # no section above it lacks a subtotal
        return None
    section = headings[-1]
    with_equal_points = [row for row in headings if row.worth == sum_row.worth]
    if not _looks_like_subtotal(
        sum_row, section, standard_sections, closed, equals_a_heading=bool(with_equal_points)
    ):
        return None
    return with_equal_points[-1] if with_equal_points else section


def _looks_like_subtotal(
    sum_row: Item,
    section: Item,
    standard_sections: Sequence[Item],
    closed: set[Item],
    *,
    equals_a_heading: bool,
) -> bool:
    """Say whether a sum after the rows of *section* is too small, or comes too early, to be the grand total.

    *standard_sections* are all sections with standard points, and *closed* the headings that had a subtotal before.
    """
    # After a section of bonuses or penalties, a sum that is less than the standard points is that section's own.
    if sign_of(section.title):
        return sum_row.worth < sum(row.worth for row in standard_sections)
    if re.search(_SEVERAL_SECTIONS, sum_row.title):  # `Cộng I + II` (sum of I and II)
        return False
    # More sections follow, and the sum is too small to cover even two, or is just that of a heading above it.
    is_below_first_two = sum_row.worth < sum(row.worth for row in standard_sections[:2])
    is_before_last_section = section in standard_sections[:-1]
    if is_before_last_section and (is_below_first_two or equals_a_heading):
        return True
    # Earlier sections had their subtotals, and this sum does not include them.
    return bool(closed) and sum_row.worth < sum(row.worth for row in closed) + section.worth


def _cut_after_total(root: Item, totals: Sequence[Total]) -> None:
    """Remove from the outline the rows with points below the grand total, if the rows above already reach it.

    Such rows are no criteria. They are, for example, a table of classes: `Loại tốt` (good) beside 90.
    """
    for total in totals:
        if total.after is root or total.item.worth != root.points:
            continue  # it stands above all rows, or is not the largest total
        surplus = _scored_branches_below(total.item, root)
        # A row under a heading that prints its own points has not raised the sum of the root.
        in_root_sum = [
            row for row in surplus if all(above.points is None for above in row.ancestry()[1:])
        ]
        if root.sum_below - sum(row.worth for row in in_root_sum) == root.points:
            for row in surplus:
                (row.parent or root).children.remove(row)
        return  # only the first such total counts


def _scored_branches_below(sum_row: Item, root: Item) -> list[Item]:
    """Return the rows with points that are printed below *sum_row*, but not those that hang under another such row."""
    later = [row for row in root.walk() if row.position > sum_row.position]
    outermost = [row for row in later if row.parent and row.parent.position < sum_row.position]
    return [row for row in outermost if row.worth]


def _remove_title_row(root: Item, total: Item | None) -> Item | None:
    """Remove a row that is only the title of the whole table, so that the sections under it become the top rows.

    Return the row that prints the total of the table: *total*, or else that title if it has points, as
    `BẢNG ĐIỂM THI ĐUA` (scoring table of the emulation) beside 100.
    """
    # Such a title is the only top row with points, and has no number.
    sections = root.scored_children
    if len(sections) != 1 or sections[0].is_numbered or not sections[0].is_section:
        return total
    title = sections[0]
    # It stands over several sections that have rows of their own. Otherwise it is a real section.
    inner_sections = title.scored_children
    if len(inner_sections) <= 1 or not all(section.scored_children for section in inner_sections):
        return total

    index = root.children.index(title)
    root.children[index : index + 1] = title.children
    for section in title.children:
        section.parent = root
    title.is_total = True
    root.points = root.points or title.points
    return total or (title if title.points else None)
