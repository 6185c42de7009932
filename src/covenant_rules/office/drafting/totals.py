"""Which printed sum belongs to what, and which sections stand outside the total."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from fractions import Fraction

from attrs import frozen

from covenant_rules.office.drafting.arithmetic import (
    Regrouper,
    attach_rules,
    is_group,
    is_proved,
    settle_choices,
)
from covenant_rules.office.drafting.items import Item, Question, ask
from covenant_rules.office.drafting.outline import Total, outline_by_numbers
from covenant_rules.office.drafting.words import Effect, names_both_signs, number, sign_of
from covenant_rules.office.rule_text.parser import parse_rule_text
from covenant_rules.office.rule_text.statements import Cap, Clause, Origin
from covenant_rules.office.scoring_tables.printed import match_points, section_of_total_row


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
        sums_hold = root.worth == root.parts_sum and all(map(is_proved, root.walk()))
        return sums_hold and not self.questions

    @property
    def has_proof(self) -> bool:
        """Whether some printed sum is that of the rows under it."""
        sums = (item for item in self.root.walk() if item.points and len(item.scoring) > 1)
        return any(item.points == item.parts_sum for item in sums)


def build_outline(items: Sequence[Item], regrouper: Regrouper) -> Outline:
    """Arrange the rows of a table by their numbers and their sums."""
    root, totals = outline_by_numbers(items)
    # A formula that Excel did not save is no fault of the table.
    unread = [total.item for total in totals if total.item.unread[:1].isdigit()]
    questions = [ask(item, "unread", item.unread) for item in unread]
    grand_totals = _place_subtotals(
        root, [total for total in totals if total.item.points], questions
    )
    printed = {total.item.worth for total in grand_totals}
    root.points = max(printed, default=None)
    for section in root.items:
        settle_choices(section)
    _sign_mixed_sections(root, questions)
    _mark_adjustments(root, printed)
    settle_choices(root)
    _cut_after_total(root, grand_totals)
    bonus = sum(section.limit or 0 for section in root.items if section.sign == "bonus")
    total = _whole_total(root, [total.item for total in grand_totals])
    if total is not None:
        includes_bonus = total.worth == root.parts_sum + bonus
        root.points = root.parts_sum if includes_bonus else total.worth
    regrouper.regrouped.clear()
    regrouper.repair(root)
    for section in root.items:
        _bound_rates(section)
    attach_rules(root)
    questions += [ask(item, "regrouped") for item in dict.fromkeys(regrouper.regrouped)]
    return Outline(root, _unwrap(root, total), tuple(questions))


def _bound_rates(heading: Item) -> None:
    """Let a criterion that prints `2 điểm/lần` reach the points of its section, which caps them all."""
    if not heading.points or not is_group(heading):
        return
    is_full = heading.points == heading.parts_sum
    for row in heading.items:
        if row.points == heading.points:
            _bound_rates(row)
        elif row.label.parts and _is_rate(row) and not is_full:
            row.points = heading.points


def _is_rate(row: Item) -> bool:
    figure, slash, unit = row.unread.partition("/")
    printed = match_points(figure + slash + unit[:2])
    return bool(printed and printed["each"] and not printed["sign"]) and not (
        row.sign or row.points
    )


def _whole_total(root: Item, totals: Sequence[Item]) -> Item | None:
    """Return the largest total, or the one before bonuses where the table prints both."""
    has_bonus = any(row.sign == "bonus" or row.bonus for row in root.walk())
    standard = root.parts_sum
    return max(
        totals, key=lambda row: (has_bonus and row.worth == standard, row.worth), default=None
    )


def _place_subtotals(root: Item, totals: Sequence[Total], questions: list[Question]) -> list[Total]:
    """Give each subtotal to its section, and return the totals of the whole table."""
    standard = [section for section in root.items if section.worth and not sign_of(section.title)]
    grand_totals = []
    closed: set[Item] = set()
    for total in totals:
        title = total.item.title
        headings = [row for row in total.after.ancestry() if row.items and row not in closed]
        named = [row for row in headings if row.label.number == section_of_total_row(title)]
        equal = [row for row in headings if row.worth == total.item.worth]
        section = headings[-1] if headings and headings[-1].under is root else None
        if section is None:
            is_subtotal = False
        elif sign_of(section.title):
            is_subtotal = total.item.worth < sum(row.worth for row in standard)
        else:
            is_running = re.search(r"[+,]|\b(và|đến)\b", title)
            is_partial = total.item.worth < sum(row.worth for row in standard[:2]) or equal
            is_early = section in standard[:-1] and is_partial
            is_usual = (
                closed and total.item.worth < sum(row.worth for row in closed) + section.worth
            )
            is_subtotal = bool(is_early or is_usual) and not is_running
        if not (named or is_subtotal):
            grand_totals.append(total)
            continue
        owner = (named or equal or headings)[-1]
        closed.add(owner)
        if owner.points is None:
            owner.points = total.item.worth
        elif owner.points != total.item.worth:
            questions.append(ask(total.item, "sum", total.item.worth, owner.points))
    return grand_totals


def _sign_mixed_sections(root: Item, questions: list[Question]) -> None:
    """Under a heading for bonuses and penalties alike, each row has to say which it is."""
    for heading in [item for item in root.walk() if item.items and names_both_signs(item.title)]:
        for row in heading.items:
            if row.is_how or sign_of(row.title) or not row.worth:
                continue
            text = "\n".join(inner.text for inner in row.walk())
            amounts = (
                one for one in parse_rule_text(text, row.worth) if isinstance(one, Clause | Cap)
            )
            signs = {amount.sign for amount in amounts if amount.sign}
            if len(signs) == 1:
                _give_sign(row, signs.pop())
            else:
                questions.append(ask(row, "which_sign"))


def _mark_adjustments(parent: Item, printed: Collection[Fraction | None]) -> None:
    """Turn the points under `Điểm thưởng` or `Điểm trừ` into bonuses or penalties.

    A bonus that the printed sum counts among the standard points stays there: it must not count twice.
    """
    _settle_signs(parent)
    signs = {child: sign_of(child.title) for child in parent.items if not child.is_how}
    standard = sum(child.worth for child, sign in signs.items() if sign is None)
    with_bonus = sum(child.worth for child, sign in signs.items() if sign != "penalty")
    is_counted = with_bonus in printed and standard not in printed
    # A section that has nothing else is earned by the rows under `Điểm cộng`.
    is_only_way = not standard and 0 < (parent.points or 0) <= with_bonus
    for child, sign in signs.items():
        if sign is None or (sign == "bonus" and is_only_way):
            _mark_adjustments(child, [child.points])
        elif sign == "penalty" or not (is_counted and all(map(is_proved, child.walk()))):
            _give_sign(child, sign)


def _settle_signs(parent: Item) -> None:
    """Let the points of *parent* say what a plus, or a missing minus, means in the rows under it."""
    for row in parent.items:
        # `Điểm cộng: +20` above all rows of a section of 20 says how its points are earned.
        if row.items and row.plus and (row.plus, row.worth) == (parent.points, parent.parts_sum):
            _count_as_standard(row)
    if not parent.points or parent.points == parent.parts_sum:
        return
    with_plus = [row for row in parent.walk() if row.plus]
    if (
        parent.parts_sum
        < parent.points
        <= parent.parts_sum + sum(row.plus or 0 for row in with_plus)
    ):
        for row in with_plus:
            _count_as_standard(row)
    losses = [row for row in parent.scoring if not row.items and _names_own_loss(row)]
    if parent.parts_sum - sum(row.worth for row in losses) in (0, parent.points):
        for row in losses:
            _give_sign(row, "penalty")


def _count_as_standard(row: Item) -> None:
    row.points = row.plus
    row.plus = None
    row.bonus = ""


def _names_own_loss(row: Item) -> bool:
    clauses = (one for one in parse_rule_text(row.text, Fraction()) if isinstance(one, Clause))
    spoken = {(clause.sign, clause.points) for clause in clauses if clause.sign}
    return spoken == {("penalty", row.points)} or row.text.rstrip(":").endswith(" trừ")


def _give_sign(item: Item, sign: Effect) -> None:
    item.sign = sign
    item.limit = item.points or _limit_in_title(item, sign)
    item.points = None
    if sign == "penalty" and "/" in item.unread:
        item.penalty = item.unread
        item.unread = ""
    elif sign == "penalty" and item.unread.startswith("-") and item.under:
        # Of several amounts in one cell a person enters those that apply, up to the common cap.
        item.limit = item.under.limit or number(item.under.penalty)
    for child in item.items:
        _give_sign(child, sign_of(child.title) or sign)


def _limit_in_title(heading: Item, sign: Effect) -> Fraction | None:
    """Return the limit that a heading names, as in `Điểm thưởng (tối đa 20 điểm)`."""
    if sign_of(heading.title) is None or not heading.items:
        return heading.points
    statements = parse_rule_text(heading.title, Fraction(), Origin(is_title=True))
    caps = [one.points for one in statements if isinstance(one, Cap) and one.sign in (None, sign)]
    return caps[0] if len(caps) == len(statements) == 1 else heading.points


def _cut_after_total(root: Item, totals: Sequence[Total]) -> None:
    """Remove the standard points below a total that the rows above it reach, such as a table of classes."""
    for total in totals:
        if total.after is root or total.item.worth != root.points:
            continue
        later = [row for row in root.walk() if row.position > total.item.position]
        outermost = [row for row in later if row.under and row.under.position < total.item.position]
        surplus = [row for row in outermost if row.worth]
        counted = [
            row for row in surplus if all(above.points is None for above in row.ancestry()[1:])
        ]
        if root.parts_sum - sum(row.worth for row in counted) != root.points:
            return
        for row in surplus:
            (row.under or root).items.remove(row)
        return


def _unwrap(root: Item, total: Item | None) -> Item | None:
    """Take an unnumbered title above all sections for the total, and return the row of the total."""
    sections = root.scoring
    if len(sections) != 1 or sections[0].label.parts or not sections[0].is_section:
        return total
    title = sections[0]
    if len(title.scoring) <= 1 or not all(section.scoring for section in title.scoring):
        return total
    index = root.items.index(title)
    root.items[index : index + 1] = title.items
    for section in title.items:
        section.under = root
    title.is_total = True
    root.points = root.points or title.points
    return total or (title if title.points else None)
