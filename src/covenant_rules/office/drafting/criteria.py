"""The rows of a criterion become its lines. What the grammar does not read is listed, and left to a person."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from contextlib import suppress
from enum import StrEnum
from fractions import Fraction

from attrs import define, evolve, field

from covenant_rules.model.terms import NO_MAXIMUM
from covenant_rules.office.drafting.arithmetic import is_proved
from covenant_rules.office.drafting.guesses import (
    disordered_bands,
    entered_instead,
    left_unused,
    lone_bands,
    points_in_words,
    unread_exemptions,
    unused_in_cells,
)
from covenant_rules.office.drafting.items import Item
from covenant_rules.office.drafting.plans import (
    ask_for_percent_of_plan,
    terms_of,
    write_percent_of_plan,
)
from covenant_rules.office.drafting.printed_amounts import PrintedAmounts
from covenant_rules.office.drafting.rule_text import has_cells, statements_of, wording_of
from covenant_rules.office.drafting.words import PATTERNS, number, says
from covenant_rules.office.rule_text import vocabulary
from covenant_rules.office.rule_text.adjustments import adjustment_lines
from covenant_rules.office.rule_text.composer import compose_lines, only_states_standard_points
from covenant_rules.office.rule_text.limited import compose_limited
from covenant_rules.office.rule_text.plans import PAYING_BY_SIZE
from covenant_rules.office.rule_text.statements import (
    Cap,
    Clause,
    Exemption,
    Judgement,
    Note,
    NotUnderstoodError,
    Origin,
    Rate,
    Requirement,
    Sign,
    Statement,
    Unread,
)
from covenant_rules.office.rule_text.target_sentence import proposal_of
from covenant_rules.office.rule_text.target_terms import TargetTerms
from covenant_rules.office.rule_text.unused import unused_plan, unused_word_notes
from covenant_rules.office.rule_text.writer import NOTHING_ASKED, Writer, WrittenLine
from covenant_rules.office.scoring_tables.numbering import Label
from covenant_rules.text.language import say


class RuleState(StrEnum):
    """What became of the rule of a criterion."""

    READ = "read"
    LEFT = "left"  # to a person
    NONE = "none"  # the table states none


@define
class CriterionReader:
    """Reads *item* and the rows under it; *taken* are the ids of the covenant's measures."""

    item: Item
    id: str
    taken: Collection[str]
    reads_rules: bool
    notes: list[Note] = field(factory=list)
    outer_caps: list[Cap] = field(factory=list)  # of the section in which a mere remark stands
    is_left: bool = False
    proposed: Writer | None = None  # a reading that is not applied, since it leaves words unused
    proposed_target: str | None = None  # a reading whose blanks only a person can fill

    def read(self) -> tuple[Writer, RuleState]:
        """Return the criterion. A rule is applied only when all of its words were read."""
        self._check_figures()
        item = self.item
        writer = self._limited(item.sign, item.limit) if item.sign and item.limit else self._plain()
        writer.notes[:0] = self.notes
        if phrase := self._unused_plan(writer):
            writer.note(Origin(item.row), "unused_plan", phrase)
        if not writer.notes:
            for words in points_in_words(item):
                writer.notes.append(Note(Origin(item.row), "requirement", (words,)))
        writer.notes += lone_bands(writer)
        writer.notes += disordered_bands(writer)
        writer.notes += unread_exemptions(item, writer)
        if writer.notes and not writer.lines and not item.is_how:
            self.is_left = True
            self._write_unapplied(writer)
        if item.rule_source:
            writer.notes.insert(0, Note(Origin(item.row), f"rule_from_{item.rule_source}"))
        members = [member for line in writer.lines for member in line.members]
        # Without its exemption a rule still holds for the other units, but it is not all read.
        if self.is_left or any(note.key == "exempt" for note in writer.notes):
            return writer, RuleState.LEFT
        if all("core.graded" in member.values() for member in members):
            return writer, RuleState.LEFT if writer.notes else RuleState.NONE
        return writer, RuleState.READ

    def entered(self) -> Writer:
        """Return the criterion without any rule."""
        writer = self._writer()
        item = self.item
        effect = "award" if item.worth else item.sign or item.effect or "penalty"
        stated = None if item.is_summed else item.limit
        points = item.worth or stated or NO_MAXIMUM
        writer.lines = [WrittenLine(writer.entered(effect, points, self.id, item.title))]
        return writer

    def _write_unapplied(self, writer: Writer) -> None:
        """Give a row that has no rule a line all the same, so that it is reviewed and printed."""
        item = self.item
        if not item.unread or says("unranked", item.unread):
            writer.lines = [WrittenLine(NOTHING_ASKED)]
            return
        is_loss = item.unread.startswith(("-", "–", "−"))
        is_loss |= (
            vocabulary.search_pattern(r"^trừ\b|\bđiểm trừ\b|\bbị trừ\b", item.unread) is not None
        )
        sign = item.sign or ("penalty" if is_loss else "bonus")
        cap = PATTERNS["cap"].search(item.unread)
        most = number(cap[0]) if cap else None
        writer.lines = [WrittenLine(writer.entered(sign, most or NO_MAXIMUM, self.id, item.title))]

    def _writer(self) -> Writer:
        return Writer(self.id, self.item.title, self.item.worth, self.taken)

    def _note(self, item: Item, key: str, *values: object) -> None:
        self.notes.append(Note(Origin(item.row), key, values))

    def _check_figures(self) -> None:
        item = self.item
        for row in item.walk():
            if row.unread and not row.worth:
                self._note(row, "unread", row.unread)
            elif row.unread:
                self._note(row, "more")
            if row.is_cut:
                self._note(row, "too_long")
        is_stacked = item.worth and item.is_rough and item.points is None
        if is_stacked and not (item.under and item.under.points):
            self._note(item, "stacked", item.worth)
        if item.worth and not is_proved(item):
            self._note(item, "parts", item.worth, item.parts_sum)

    def _statements(self, standard: Fraction) -> list[Statement]:
        item = self.item
        if any(row.is_cut for row in item.walk()):
            self.is_left = True
            return [Judgement("", Origin(item.row))]
        if any(row.is_rough for row in item.walk()) and item.scoring:
            self._note(item, "ranges")
            return [Judgement("", Origin(item.row))]
        return statements_of(item, standard, self.id)

    def _plain(self) -> Writer:
        item = self.item
        amounts = PrintedAmounts(item, self.id)
        printed = amounts.clauses()
        self.notes += amounts.notes
        statements = self._own_caps([*self._statements(item.worth), *amounts.caps], printed)
        statements = self._without_lone_part(statements, printed)
        if item.sign:
            statements = [_signed(statement, item.sign) for statement in statements]
        statements, printed = self._with_own_cells(statements, printed)
        if item.worth and not self.reads_rules:
            self.is_left = bool(self._stated(statements))
            return self._by_hand(statements, printed, holds_levels=False)
        terms = None if printed else terms_of(item, statements)
        listed = len(self.notes)
        writer = self._composed(statements, printed)
        left_out = self._unused_plan(writer)
        if not printed and self._is_shared_target(terms, writer):
            return self._shared_target(terms, listed)
        if terms is not None and (self.is_left or left_out):
            writer = self._of_terms(terms, listed) or writer
        elif left_out and _pays_by_size(writer):
            self.is_left = True
            self._note(item, "unused_plan", left_out)
            writer = self._by_hand(statements, printed, holds_levels=False)
        if terms is not None and terms.is_assigned:
            self._propose_target(terms)
        return writer

    def _is_shared_target(self, terms: TargetTerms | None, writer: Writer) -> bool:
        """Say whether the row waits for the rule that it shares with other targets."""
        item = self.item
        if not item.has_shared_target_rule:
            return False
        is_for_many = item.rule_source in ("heading", "outside")
        if terms is not None:
            return is_for_many or bool(item.unit_of_measure)
        rules = {member.get("award") for line in writer.lines for member in line.members}
        # The sentence of a target has no bands, so those that were read stay.
        return self.is_left or (is_for_many and "core.banded" not in rules)

    def _shared_target(self, terms: TargetTerms | None, listed: int) -> Writer:
        """Propose a target in place of what the grammar made of the words, and of its doubts after *listed*."""
        del self.notes[listed:]
        self.proposed = None
        self.is_left = True
        self._propose_target(terms)
        return self.entered()

    def _unused_plan(self, writer: Writer) -> str | None:
        if self.proposed_target or not writer.lines:
            return None
        return unused_plan(writer, wording_of(self.item), writer.measures)

    def _of_terms(self, terms: TargetTerms, listed: int) -> Writer | None:
        """Return the criterion for *terms* that the grammar misread; its doubts, after the *listed* notes, go."""
        is_written = terms.is_percent_of_plan and not terms.others
        if not (is_written or terms.is_assigned):
            return None
        del self.notes[listed:]
        self.proposed = None
        self.is_left = not is_written
        if not is_written:
            return self.entered()
        writer = self._writer()
        write_percent_of_plan(writer, terms, Origin(self.item.row))
        return writer

    def _propose_target(self, terms: TargetTerms | None) -> None:
        self.proposed_target = proposal_of(self.item.title, self.item.unit_of_measure, terms)
        lacks_unit = say("reading.target_blank_unit", "vi") in self.proposed_target
        self._note(self.item, "target_proposed" if lacks_unit else "target_direction")
        if terms is None:
            self._note(self.item, "target_unread")
            return
        if terms.below is None:
            self._note(self.item, "missed_target")
        if terms.bonus:
            self._note(self.item, "whole_steps")

    def _composed(self, statements: Sequence[Statement], printed: Sequence[Clause]) -> Writer:
        """Return the criterion as the grammar reads it, or with what a person enters in its place."""
        writer = self._writer()
        try:
            compose_lines(writer, statements, printed)
            ask_for_percent_of_plan(writer)
        except NotUnderstoodError as error:
            self._leave(error.note, statements)
            return self._by_hand(statements, printed, holds_levels=True)
        if self._is_guess(writer, statements):
            return self._without_guess(writer, statements, printed)
        if not (printed or self._stated(statements)):
            self._check_title()
        return writer

    def _is_guess(self, writer: Writer, statements: Sequence[Statement]) -> bool:
        """List the words that the lines leave unused. If there are any, the lines are only proposed."""
        unused = left_unused(self.item, writer, statements, self.notes)
        self.notes += unused
        if not unused or not any(line.clauses for line in writer.lines):
            return False
        self.proposed = writer
        self.is_left = True
        self._note(self.item, "proposed")
        return True

    def _without_guess(
        self, guess: Writer, statements: Sequence[Statement], printed: Sequence[Clause]
    ) -> Writer:
        """Return the criterion with the amounts that were read whole; a person enters the others."""
        entered = entered_instead(guess, [*statements, *printed])
        amounts = [entered.get(one, one) for one in printed]
        writer = self._writer()
        with suppress(NotUnderstoodError):
            compose_lines(writer, [entered.get(one, one) for one in statements], amounts)
            ask_for_percent_of_plan(writer)
            clauses = [clause for line in writer.lines for clause in line.clauses]
            # Penalties alone need no lines of their own: they are within the points that are entered.
            says_more = any(not one.is_entered or one.sign == "bonus" for one in clauses)
            if says_more and not left_unused(self.item, writer, statements, self.notes):
                return writer
        return self._by_hand(statements, amounts, holds_levels=True)

    def _stated(self, statements: Sequence[Statement]) -> list[Statement]:
        """Return the statements that are about points, and say more than the standard."""
        return [
            one
            for one in statements
            if isinstance(one, Unread)
            or (isinstance(one, Clause) and not only_states_standard_points(one, self.item.worth))
        ]

    def _check_title(self) -> None:
        """List a criterion without a rule whose title sets a threshold or a rate."""
        item = self.item
        if not item.worth:
            if says("unranked", item.text):
                self._note(item, "not_understood")
            elif item.label.parts and item.points is None and not (self.outer_caps or self.notes):
                self._note(item, "no_points")
        elif any(says("threshold", row.title) for row in (item, *item.scoring)):
            self._note(item, "threshold")
        elif item.is_each:
            self._note(item, "rate", item.worth)

    def _without_lone_part(
        self, statements: list[Statement], printed: Sequence[Clause]
    ) -> list[Statement]:
        """Leave out a single row that only describes what the points are for."""
        stated = self._stated(statements)
        if len(stated) != 1 or any(clause.sign == "penalty" for clause in printed):
            return statements
        (only,) = stated
        is_row = isinstance(only, Clause) and only.origin.title and only.points == self.item.worth
        return [one for one in statements if one is not only] if is_row else statements

    def _own_caps(self, statements: list[Statement], printed: Sequence[Clause]) -> list[Statement]:
        """Return *statements* without the caps of other rows."""
        item = self.item
        is_remark = not (item.worth or item.label.parts or printed or self._stated(statements))
        capped = (item.under or item) if is_remark else item
        kept: list[Statement] = []
        for one in statements:
            if not isinstance(one, Cap):
                kept.append(one)
            elif one.section and Label(one.section).parts != capped.label.parts:
                self.notes.append(Note(one.origin, "elsewhere", (one.section,)))
            elif not (item.worth or printed or self._stated(statements)):
                self.outer_caps.append(one)
            else:
                kept.append(one)
        return kept

    def _with_own_cells(
        self, statements: list[Statement], printed: list[Clause]
    ) -> tuple[list[Statement], list[Clause]]:
        """Read the cells beside the standard points: the most that the rows under it give or take."""
        item = self.item
        origin = Origin(item.row, self.id, item.title)
        signs = {one.sign for one in (*statements, *printed) if isinstance(one, Clause)}
        for sign, cell in item.cells if item.worth else ():
            points = number(cell)
            caps = {one.points for one in statements if isinstance(one, Cap) and one.sign == sign}
            clause = Clause(item.title, origin, item.title, points or item.worth, sign)
            if points and sign in signs and caps <= {points} and not item.is_each:
                statements = [*statements, Cap(cell, origin, points, sign, is_total=True)]
            elif points and item.is_each and sign not in signs:
                most = item.worth if sign == "penalty" else None
                printed = [*printed, evolve(clause, rate=Rate(), at_most=most)]
            else:
                self._note(item, "alone", cell)
                printed = [*printed, evolve(clause, is_entered=True)]
        return statements, printed

    def _leave(self, reason: Note, statements: Sequence[Statement]) -> None:
        """List why the rule is left to a person, and each other clause that was not read."""
        self.is_left = True
        if not (reason.key == "sum_in_words" and any(note.key == "parts" for note in self.notes)):
            self.notes.append(reason)
        unread = (one for one in statements if isinstance(one, Unread))
        self.notes += [Note(one.origin, "clause", (one.text,)) for one in unread]

    def _by_hand(
        self, statements: Sequence[Statement], printed: Sequence[Clause], *, holds_levels: bool
    ) -> Writer:
        """Return the criterion of which a person gives the points, among the stated levels if they are all."""
        signs = {clause.sign for clause in printed}
        kept: list[Statement] = [
            one
            for one in statements
            if isinstance(one, Exemption | Requirement)
            or (isinstance(one, Cap) and one.sign in signs)
        ]
        stated = self._stated(statements)
        if self.reads_rules and (writer := self._with_sound_rows(statements, printed)):
            return writer
        attempts = [(kept, printed), ([], [evolve(one, is_entered=True) for one in printed])]
        if holds_levels and all(map(_is_level_or_remark, stated)):
            levels = [one for one in stated if isinstance(one, Clause)]
            if len(levels) > 1:
                attempts.insert(0, ([*levels, *kept], printed))
        for words, amounts in attempts:
            writer = self._writer()
            try:
                compose_lines(writer, words, amounts, by_hand=True)
            except NotUnderstoodError:
                continue
            if amounts is printed and (entered := entered_instead(writer, printed)):
                self.notes += unused_in_cells(writer, printed)
                sound = [entered.get(one, one) for one in printed]
                return self._by_hand(statements, sound, holds_levels=holds_levels)
            self._enter_spoken(writer, stated)
            return writer
        return self.entered()

    def _with_sound_rows(
        self, statements: Sequence[Statement], printed: Sequence[Clause]
    ) -> Writer | None:
        """Apply the rows of a list of bonuses or penalties that were read whole; each is a rule of its own."""
        unread = {one.origin.row for one in statements if isinstance(one, Unread)}
        has_cap = any(isinstance(one, Cap) for one in statements)
        if self.item.worth or not unread or self.item.row in unread or has_cap:
            return None
        writer = self._writer()
        try:
            compose_lines(
                writer, [one for one in statements if one.origin.row not in unread], printed
            )
        except NotUnderstoodError:
            return None
        if unused_word_notes(writer, "\n".join(row.text for row in self.item.walk())):
            return None
        self._enter_spoken(writer, [one for one in statements if one.origin.row in unread])
        return writer

    def _enter_spoken(self, writer: Writer, stated: Sequence[Statement]) -> None:
        """Let a person enter the bonus or penalty of a row that has no standard points to give it from."""
        if self.item.worth:
            return
        signs = [one.sign or self.item.sign for one in stated if isinstance(one, Clause)]
        for one in stated:
            if isinstance(one, Unread) and (self.item.sign or says("amount", one.text)):
                is_loss = vocabulary.search_pattern(r"\btrừ\b", one.text)
                signs.append(self.item.sign or ("penalty" if is_loss else "bonus"))
        for sign in filter(None, dict.fromkeys(signs)):
            line = writer.entered(sign, NO_MAXIMUM, self.id, self.item.title)
            writer.lines.append(WrittenLine(line))

    def _limited(self, sign: Sign, most: Fraction) -> Writer:
        """Return the row that prints *most* in a section of bonuses or penalties."""
        item = self.item
        statements = self._statements(most)
        for row in item.walk():
            if row.cells and (has_cells(row) or row is item):
                self._note(row, "more")
        stated = [
            one
            for one in statements
            if isinstance(one, Unread)
            or (isinstance(one, Clause) and not only_states_standard_points(one, most))
        ]
        if not stated and (item.is_each or vocabulary.search_pattern(vocabulary.EACH, item.text)):
            return self._each(sign, most, Rate(), statements)
        if len(stated) == 1 and isinstance(only := stated[0], Clause) and only.rate:
            is_plain = not (only.at_most or only.rate.is_step or only.sign not in (None, sign))
            if is_plain and only.points == most and not only.rate.is_implied:
                return self._each(sign, most, only.rate, statements)
        writer = self._writer()
        try:
            compose_limited(writer, statements, sign, most)
            ask_for_percent_of_plan(writer)
        except NotUnderstoodError as error:
            self._leave(error.note, statements)
            return self.entered()
        return self.entered() if self._is_guess(writer, statements) else writer

    def _each(
        self, sign: Sign, points: Fraction, rate: Rate, statements: Sequence[Statement]
    ) -> Writer:
        """Return a row whose points are for each case; a bonus needs a cap for that."""
        item = self.item
        caps = [one.points for one in statements if isinstance(one, Cap)]
        if sign == "bonus" and not (caps or any(row.limit for row in item.ancestry()[1:])):
            self._note(item, "rate", points)
            return self.entered()
        for one in statements:
            if isinstance(one, Requirement | Exemption):
                self.notes.append(Note(one.origin, "requirement", (one.text,)))
        origin = Origin(item.row, self.id, item.title)
        most = min(caps, default=None)
        clause = Clause(item.title, origin, item.title, points, sign, rate=rate, at_most=most)
        writer = self._writer()
        writer.lines = list(adjustment_lines(writer, [clause]))
        if self._is_guess(writer, statements):
            return self._without_guess(writer, [], [clause])
        return writer


def _pays_by_size(writer: Writer) -> bool:
    members = (member for line in writer.lines for member in line.members)
    return any(member.get("award") in PAYING_BY_SIZE for member in members)


def _signed(statement: Statement, sign: Sign) -> Statement:
    if isinstance(statement, Clause) and statement.sign is None:
        return evolve(statement, sign=sign)
    return statement


def _is_level_or_remark(statement: Statement) -> bool:
    """Say whether a statement leaves a unit no points but those of a level."""
    if isinstance(statement, Clause):
        is_counted = statement.rate and not statement.rate.is_implied
        return not (statement.sign or statement.share or is_counted)
    about_points = f"{vocabulary.ABOUT_POINTS}|{vocabulary.POINT_WORD}"
    return not vocabulary.search_pattern(about_points, statement.text)
