"""Rows that print a bonus or a penalty in a cell become clauses; their words must agree with the cell."""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from attrs import define, evolve, field

from covenant_rules.model.terms import NO_MAXIMUM
from covenant_rules.office.drafting.items import Item
from covenant_rules.office.drafting.rule_text import has_cells
from covenant_rules.office.drafting.words import number, says
from covenant_rules.office.rule_text.clauses import read_rate
from covenant_rules.office.rule_text.parser import parse_rule_text
from covenant_rules.office.rule_text.statements import (
    Cap,
    Clause,
    Exemption,
    Note,
    Origin,
    Rate,
    Requirement,
    Sign,
    Statement,
    Unread,
)
from covenant_rules.office.rule_text.thresholds import read_threshold


@define
class PrintedAmounts:
    """Reads the cells in and under the row of one *criterion*, whose id is *name*."""

    criterion: Item
    name: str
    notes: list[Note] = field(factory=list)
    caps: list[Cap] = field(factory=list)

    def clauses(self) -> list[Clause]:
        """Return a clause for each amount, in the order of the table."""
        item = self.criterion
        own = [] if item.worth else list(self._cells(item))
        return [*own, *self._under(item)]

    def _under(self, item: Item) -> Iterator[Clause]:
        for row in item.items:
            if has_cells(row):
                yield from self._row(row)
            elif row.points is not None:
                self._check_level(row)
                yield from self._under(row)

    def _check_level(self, row: Item) -> None:
        """Accept the cell beside a level only where it repeats what that level loses."""
        for effect, cell in row.cells:
            if effect != "penalty" or number(cell) != self.criterion.worth - row.worth:
                self.notes.append(Note(Origin(row.row), "more"))

    def _row(self, row: Item) -> Iterator[Clause]:
        yield from self._cells(row)
        if not (row.cells or says("choice", row.text) or says("if_full", row.text)):
            self._account_for(
                parse_rule_text(row.text.rstrip(":") + ":", self.criterion.worth, self._origin(row))
            )
        clauses: list[Clause] = []
        for child in row.items:
            if has_cells(child):
                clauses += self._row(child)
            else:
                text = "\n".join(inner.text for inner in child.walk())
                self._account_for(parse_rule_text(text, self.criterion.worth, Origin(child.row)))
        yield from self._under_heading(row, clauses)

    def _account_for(self, statements: list[Statement]) -> None:
        """Keep the caps among words that have no cell of their own, and list the rest."""
        for statement in statements:
            if isinstance(statement, Cap):
                self.caps.append(statement)
            elif (
                isinstance(statement, Unread | Exemption)
                or (isinstance(statement, Clause) and statement.points)
                or (isinstance(statement, Requirement) and not statement.origin.title)
            ):
                self.notes.append(Note(statement.origin, "requirement", (statement.text,)))

    def _under_heading(self, heading: Item, clauses: list[Clause]) -> Iterator[Clause]:
        """Yield *clauses* with what the row above them says of all."""
        whole = (row for row in self.criterion.items if row.points == self.criterion.worth)
        is_implied = any(
            row.title.partition(" (")[0].casefold() in heading.text.casefold() for row in whole
        )
        if clauses and is_implied:
            self.notes.append(Note(Origin(heading.row), "condition"))
        only_if_full = is_implied or says("if_full", heading.text)
        is_choice = says("choice", heading.text)
        is_each = not is_choice and read_rate(heading.text) is not None
        for clause in clauses:
            yield evolve(
                clause,
                only_if_full=clause.only_if_full or only_if_full,
                choice=self._origin(heading) if is_choice else clause.choice,
                rate=clause.rate or (Rate() if is_each else None),
            )

    def _origin(self, row: Item) -> Origin:
        """Return where a row stands; its measure keeps its words, since filled tables are matched by them."""
        title = row.title
        around = row.under
        if around is not None and row is not self.criterion and around is not self.criterion:
            title = f"{around.title.rstrip(':')}: {title}"
        return Origin(row.row, self.name if row is self.criterion else row.label.id, title)

    def _cells(self, row: Item) -> Iterator[Clause]:
        if not row.cells:
            return
        origin = self._origin(row)
        statements = parse_rule_text(row.text, self.criterion.worth, evolve(origin, is_title=True))
        spoken = [one for one in statements if isinstance(one, Clause) and one.points]
        caps = [one for one in statements if isinstance(one, Cap)]
        cells = [self._by_its_sign(origin, sign, cell) for sign, cell in row.cells]
        signs = dict(cells)
        for statement in statements:
            is_stray = isinstance(statement, Clause) and statement in spoken
            if isinstance(statement, Unread | Exemption) or (
                is_stray and isinstance(statement, Clause) and statement.sign not in (None, *signs)
            ):
                self.notes.append(Note(origin, "requirement", (statement.text,)))
        for sign, cell in cells:
            same = [
                evolve(one, origin=origin, sign=sign) for one in spoken if one.sign in (None, sign)
            ]
            clauses = self._cell(row, sign, cell, same)
            if len(caps) == len(clauses) == 1 and caps[0].points >= clauses[0].points:
                clauses = [
                    evolve(clauses[0], at_most=caps.pop().points, rate=clauses[0].rate or Rate())
                ]
            around = None if row is self.criterion or row.under is None else self._origin(row.under)
            yield from (evolve(clause, list_of=around) for clause in clauses)
        self.caps += caps

    def _by_its_sign(self, origin: Origin, sign: Sign, cell: str) -> tuple[Sign, str]:
        """Take a negative number for a penalty, in whichever column it stands."""
        if sign == "bonus" and cell.startswith(("-", "–")) and number(cell):
            self.notes.append(Note(origin, "sign"))
            return "penalty", cell
        return sign, cell

    def _cell(self, row: Item, sign: Sign, cell: str, spoken: list[Clause]) -> list[Clause]:
        origin = self._origin(row)
        points = number(cell)
        printed = Clause(row.title, origin, row.title, points or Fraction(), sign)
        if says("unranked", cell):
            return [evolve(printed, is_veto=True)]
        if points and not spoken and says("up_to", cell):
            return [evolve(printed, is_entered=True)]
        in_cell = Rate() if row.is_each or says("per", cell) else None
        if points and not spoken:
            rate = read_rate(row.text) or in_cell
            return [evolve(printed, rate=rate, threshold=read_threshold(row.title))]
        is_one_rule = len({clause.rate is None for clause in spoken}) == 1
        if points and is_one_rule and {clause.points for clause in spoken} == {points}:
            if spoken[-1].rate and spoken[-1].rate.is_step:
                return spoken
            rate = spoken[-1].rate or read_rate(row.text) or in_cell
            return [evolve(spoken[-1], text=row.title, condition=row.title, rate=rate)]
        first = spoken[0] if len(spoken) == 1 and not spoken[0].share else None
        if points and first and first.points < points and first.at_most in (None, points):
            return [evolve(first, at_most=points, rate=first.rate or Rate())]
        self.notes.append(Note(origin, "differs", (cell,)))
        most = points or self.criterion.worth or NO_MAXIMUM
        return [evolve(printed, points=most, is_entered=True)]
