"""Turn the bonuses and penalties that rows print in cells into clauses; a row's words must agree with its cell.

A clause `is_entered` if a person enters up to that many points.
"""

from __future__ import annotations

from collections.abc import Iterator
from fractions import Fraction

from attrs import define, evolve, field

from covenant_rules._engine.model.terms import NO_MAXIMUM
from covenant_rules._load.rule_text.clauses import read_rate
from covenant_rules._load.rule_text.parser import parse_rule_text
from covenant_rules._load.rule_text.statements import (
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
from covenant_rules._load.rule_text.thresholds import read_threshold
from covenant_rules._load.scoring_tables.words import number, says
from covenant_rules._office.drafting.items import Item
from covenant_rules._office.drafting.rule_text import has_cells


@define
class PrintedAmounts:
    """Reads the cells in and under the row of one *criterion*, whose id is *name*."""

    criterion: Item
    name: str
    notes: list[Note] = field(factory=list)
    caps: list[Cap] = field(factory=list)

    def clauses(self) -> list[Clause]:
        """Return a clause for each amount, in the order of the table; also gather `notes` and `caps`."""
        item = self.criterion
        # Beside standard points, the criterion's own cells are limits, which the caller reads.
        own = [] if item.worth else list(self._clauses_of_cells(item))
        return [*own, *self._clauses_under(item)]

    def _clauses_under(self, item: Item) -> Iterator[Clause]:
        for row in item.children:
            if has_cells(row):
                yield from self._clauses_of_row(row)
            elif row.points is not None:  # a level, which may have amounts under it
                self._check_level(row)
                yield from self._clauses_under(row)

    def _check_level(self, row: Item) -> None:
        """Note a cell beside a level, unless it repeats what that level loses: a penalty of 2 beside 3 of 5 points."""
        for effect, cell in row.adjustment_cells:
            if effect != "penalty" or number(cell) != self.criterion.worth - row.worth:
                self.notes.append(Note(Origin(row.row), "more"))

    def _clauses_of_row(self, row: Item) -> Iterator[Clause]:
        """Yield a clause for each bonus or penalty that *row* prints, and for those of the rows under it.

        Words without a cell beside them become no clauses. They are kept as caps or noted, so that none is lost.
        """
        yield from self._clauses_of_cells(row)
        standard = self.criterion.worth
        # A row without cells is the heading of a list of amounts, and is parsed as one, with a colon. Headings such as
        # “one of the following” and “if the standard points are reached” are applied below, and need no note.
        if not (row.adjustment_cells or says("choice", row.text) or says("if_full", row.text)):
            as_heading = row.text.rstrip(":") + ":"
            self._account_for(parse_rule_text(as_heading, standard, self._origin(row)))
        clauses: list[Clause] = []
        for child in row.children:
            if has_cells(child):
                clauses += self._clauses_of_row(child)
            else:  # a row of mere words in the list
                text = "\n".join(inner.text for inner in child.walk())
                self._account_for(parse_rule_text(text, standard, Origin(child.row)))
        yield from self._under_heading(row, clauses)

    def _account_for(self, statements: list[Statement]) -> None:
        """Keep the caps among words that have no cell of their own, and note the other statements as not applied."""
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
        """Yield *clauses*, each with the conditions that their *heading* states for all of them.

        `Trường hợp đạt điểm chuẩn` (if the standard points are reached) lets them count only at full points.
        `Một trong các trường hợp sau` (one of the following cases) lets only one count.
        `Mỗi trường hợp` (each case) lets each count as often as it happens.
        """
        # A heading that repeats the title of the level with all the points is taken to require that level.
        best_levels = (row for row in self.criterion.children if row.points == self.criterion.worth)
        names_best_level = any(
            row.title.partition(" (")[0].casefold() in heading.text.casefold()
            for row in best_levels
        )
        if clauses and names_best_level:  # that is our assumption, so a person should check it
            self.notes.append(Note(Origin(heading.row), "condition"))
        only_if_full = names_best_level or says("if_full", heading.text)
        is_choice = says("choice", heading.text)
        is_per_case = not is_choice and read_rate(heading.text) is not None
        for clause in clauses:
            yield evolve(
                clause,
                only_if_full=clause.only_if_full or only_if_full,
                choice=self._origin(heading) if is_choice else clause.choice,
                rate=clause.rate or (Rate() if is_per_case else None),
            )

    def _origin(self, row: Item) -> Origin:
        """Return where a row stands, with the id and title for its measure; a nested row's is `HEADING: ROW`.

        The measure keeps the row's words, since filled tables are matched by them.
        """
        title = row.title
        heading = row.parent
        if heading is not None and row is not self.criterion and heading is not self.criterion:
            title = f"{heading.title.rstrip(':')}: {title}"
        return Origin(row.row, self.name if row is self.criterion else row.label.id, title)

    def _clauses_of_cells(self, row: Item) -> Iterator[Clause]:
        """Yield the clauses for the bonus and the penalty that one row prints, read together with its words."""
        if not row.adjustment_cells:
            return
        origin = self._origin(row)
        # The words may repeat the amount, say that it is for each case, or cap it.
        statements = parse_rule_text(row.text, self.criterion.worth, evolve(origin, is_title=True))
        in_words = [clause for clause in statements if isinstance(clause, Clause) and clause.points]
        caps = [cap for cap in statements if isinstance(cap, Cap)]
        cells = [self._with_true_sign(origin, sign, cell) for sign, cell in row.adjustment_cells]
        self._note_words_without_cell(statements, origin, [sign for sign, _ in cells])

        for sign, cell in cells:
            # An amount in the words that says neither “add” nor “take” has the sign of the cell.
            of_this_sign = [
                evolve(clause, origin=origin, sign=sign)
                for clause in in_words
                if clause.sign in (None, sign)
            ]
            clauses = self._clauses_of_cell(row, sign, cell, of_this_sign)
            if len(caps) == len(clauses) == 1 and caps[0].points >= clauses[0].points:
                # `tối đa 3 điểm` (at most 3 points) beside a cell of 1: it is 1 for each case, up to 3.
                cap = caps.pop()
                clauses = [_per_case_up_to(clauses[0], cap.points)]
            heading = self._heading_of_list(row)
            yield from (evolve(clause, list_of=heading) for clause in clauses)
        self.caps += caps  # those that no single clause has taken limit the criterion

    def _heading_of_list(self, row: Item) -> Origin | None:
        """Return the row above *row*, in whose list of amounts it stands; None for the criterion's own row."""
        if row is self.criterion or row.parent is None:
            return None
        return self._origin(row.parent)

    def _note_words_without_cell(
        self, statements: list[Statement], origin: Origin, signs: list[Sign]
    ) -> None:
        """Note what a row's words say beyond its cells, which have these *signs*: a bonus beside a penalty, say."""
        for statement in statements:
            has_other_sign = (
                isinstance(statement, Clause)
                and statement.points
                and statement.sign not in (None, *signs)
            )
            if has_other_sign or isinstance(statement, Unread | Exemption):
                self.notes.append(Note(origin, "requirement", (statement.text,)))

    def _with_true_sign(self, origin: Origin, sign: Sign, cell: str) -> tuple[Sign, str]:
        """Take a negative number for a penalty, in whichever column it stands."""
        if sign == "bonus" and cell.startswith(("-", "–")) and number(cell):
            self.notes.append(Note(origin, "sign"))
            return "penalty", cell
        return sign, cell

    def _clauses_of_cell(
        self, row: Item, sign: Sign, cell: str, in_words: list[Clause]
    ) -> list[Clause]:
        """Return the clauses for one cell, given the amounts of its sign that the row states *in_words*.

        Where the two cannot be reconciled, a note says so, and a person enters the amount.
        """
        origin = self._origin(row)
        points = number(cell)
        printed = Clause(row.title, origin, row.title, points or Fraction(), sign)
        # `không xếp loại` (not classified) in place of a number is a veto.
        if says("unranked", cell):
            return [evolve(printed, is_veto=True)]
        if points and not in_words:  # only the cell has an amount
            if says("up_to", cell):  # `tối đa 10` (at most 10) leaves the amount to a person
                return [evolve(printed, is_entered=True)]
            rate = _rate_of_row(row, cell)
            return [evolve(printed, rate=rate, threshold=read_threshold(row.title))]

        if points and _repeat_amount(in_words, points):  # one rule, named by the row's title
            last = in_words[-1]
            if last.rate and last.rate.is_step:  # steps such as “each 5 %” need their own words
                return in_words
            rate = last.rate or _rate_of_row(row, cell)
            return [evolve(last, text=row.title, condition=row.title, rate=rate)]

        # The words say “1 point for each model” and the cell says 5: the cell is the cap.
        if points and len(in_words) == 1 and _is_capped_by(in_words[0], points):
            return [_per_case_up_to(in_words[0], points)]

        # The words contradict the cell, or the cell holds no single number.
        self.notes.append(Note(origin, "differs", (cell,)))
        most = points or self.criterion.worth or NO_MAXIMUM
        return [evolve(printed, points=most, is_entered=True)]


def _rate_of_row(row: Item, cell: str) -> Rate | None:
    """Return the rate that the words of *row* state, or else its header or *cell*; None if the amount counts once."""
    # The header or the cell itself may say “for each case”, as `-1 điểm/lần` (1 point less each time) does.
    rate_of_cell = Rate() if row.is_per_case or says("per", cell) else None
    return read_rate(row.text) or rate_of_cell


def _repeat_amount(in_words: list[Clause], points: Fraction) -> bool:
    """Say whether a row's words only repeat its cell, as `Nộp chậm trừ 1 điểm` (a late report takes 1 point) does a 1.

    They may do so several times, if all those clauses are for each case, or all count once.
    """
    are_alike = len({clause.rate is None for clause in in_words}) == 1
    return are_alike and {clause.points for clause in in_words} == {points}


def _is_capped_by(clause: Clause, points: Fraction) -> bool:
    """Say whether *points* can be the cap of *clause*: it is a smaller fixed amount, and names no other cap."""
    return not clause.share and clause.points < points and clause.at_most in (None, points)


def _per_case_up_to(clause: Clause, cap: Fraction) -> Clause:
    return evolve(clause, at_most=cap, rate=clause.rate or Rate())
