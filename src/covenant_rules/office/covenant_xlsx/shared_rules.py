"""The rows of Review that hold one rule for many targets, and the directions that targets choose from a list.

Both become the edits that a person could have typed into each row, so a row is still applied in only one way.

A target's *reading* is a fixed sentence: `Ask “Forest (ha)”, more is better, summed: RULE`. Its *traits* are the
direction and whether figures add up; they may be chosen in the cell of the state. In place of the RULE, a row may say
`theo quy tắc chung` (as the shared rule says). It then *follows* a *shared row*, of which it is a *member*.
A shared row is an *exception* if its members depart from the *usual* shared rule. A *short form* gives only a part of
the reading, and a *proposal* is a reading that is not applied yet, for example while it has blanks.

`row.key` describes a row as it was written, and `row.edit(column)` is its cell (a `Box`) if somebody has changed it.
The *yellow cell* is the column CORRECTION. A criterion's *wording* is the office's own words for its rule.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence

from attrs import define, evolve, field

from covenant_rules.compiled.titles import upper_first
from covenant_rules.compiler.documents.problems import PathKey
from covenant_rules.files.tabular.grid import Box
from covenant_rules.office.covenant_xlsx import review as layout
from covenant_rules.office.covenant_xlsx.renumbering import find_renumbering
from covenant_rules.office.covenant_xlsx.review import (
    CORRECTION,
    READING,
    REVIEW,
    STATE,
    WORDING,
    Body,
    ReviewRow,
)
from covenant_rules.office.covenant_xlsx.typed_rules import TypedRule
from covenant_rules.office.rule_review.fingerprints import fingerprint, has_same_rule, text_hash
from covenant_rules.office.rule_text.shared_rule import (
    TargetReading,
    fixed_rule,
    refers_to_shared,
    split_reading,
    standard_points,
    target_reading,
)
from covenant_rules.office.rule_text.short_forms import text_around_shared_reference, whole_reading
from covenant_rules.office.rule_text.target_sentence import has_blanks, traits_text
from covenant_rules.rules.percent_bonus import percents_in_points
from covenant_rules.text.diagnostics import Diagnostic, diagnostic
from covenant_rules.text.language import Language, say, word
from covenant_rules.text.names import name_key

SHARED_RULE_NOT_READ = "E989"
NO_RULE_TO_FOLLOW = "E990"
NO_QUESTION = "E991"
FURTHER_RULES_STAY = "W992"

RULE = "rule"  # in the key of a shared row: its rule as it was written
EXCEPTION = "exception"  # in the key of a shared row: whether its criteria depart from another one
FOLLOWS = "follows"  # in the key of a target's row: the id of its shared row, or empty
SHARED_CHOICES = ("confirmed", "open")
TRAITS_OF_RATES = (("higher",), ("lower",))
TRAITS_OF_AMOUNTS = (("higher", "sum"), ("higher", "mean"), ("lower", "sum"), ("lower", "mean"))

PairedRow = tuple[ReviewRow, str | None]  # with the id that its criterion has now, if it has one


def shared_key(name: str, cells: Mapping[str, str], *, is_exception: bool) -> str:
    """Return the hidden key of a shared row; *name* is no id of a criterion."""
    hashes = {column: text_hash(text) for column, text in cells.items()}
    key = {"id": name, "shown": "", "lines": "", "cells": hashes, REVIEW: {}}
    return json.dumps({**key, RULE: cells[CORRECTION], EXCEPTION: is_exception}, ensure_ascii=False)


def traits_label(traits: Sequence[str], language: Language) -> str:
    """Return traits as a choice, such as `More is better - summed`; a comma would end it in Excel's list."""
    return upper_first(traits_text(traits, language).replace(", ", " - "))


def spread_shared_rules(
    rows: Sequence[PairedRow], covenant: Body, problems: list[Diagnostic]
) -> list[PairedRow]:
    """Return the rows of criteria with the edits that shared rows and chosen directions stand for."""
    return list(_Spreader.of(rows, covenant, problems).spread())


def complete_typed_rules(
    rules: Sequence[TypedRule],
    rows: Sequence[ReviewRow],
    covenant: Body,
    problems: list[Diagnostic],
) -> list[TypedRule]:
    """Return the *rules* of the worksheet Criteria, with the whole sentence for each short form."""
    if not rules:
        return []
    # What is wrong with the shared rows is reported when they are spread, so it is dropped here.
    spreader = _Spreader.of(find_renumbering(rows, covenant).rows, covenant, [])
    spreader.problems = problems
    return list(filter(None, map(spreader.completed_rule, rules)))


@define
class _Shared:
    """A shared row, and the cell of its *new_rule* if somebody has typed one that can be read."""

    row: ReviewRow
    new_rule: Box | None
    is_unreadable: bool
    members: list[str] = field(factory=list)  # the ids of their criteria
    paragraph: str = ""  # the office's words that the row was written with

    @property
    def rule(self) -> str:
        return str(self.row.key[RULE]) if self.new_rule is None else self.new_rule.text

    @property
    def is_exception(self) -> bool:
        return bool(self.row.key.get(EXCEPTION))


@define
class _Spreader:
    """Passes the edits of shared rows on to their members.

    A workbook that *is_recent* was written by 0.12.0 or later; an older one keeps the meaning that it had.
    *criteria*, their *paths* in the covenant, and the *shared* rows are by id.
    """

    rows: Sequence[PairedRow]
    measures: Body
    problems: list[Diagnostic]
    is_recent: bool
    criteria: dict[str, Body] = field(factory=dict)
    paths: dict[str, PathKey] = field(factory=dict)
    shared: dict[str, _Shared] = field(factory=dict)

    @classmethod
    def of(cls, rows: Sequence[PairedRow], covenant: Body, problems: list[Diagnostic]) -> _Spreader:
        is_recent = layout.keeps_percents(row for row, _ in rows)
        spreader = cls(rows, covenant.get("measures") or {}, problems, is_recent)
        for path, criterion in layout.criteria_with_paths(covenant.get("contents"), ()):
            spreader.criteria[str(criterion.get("id"))] = criterion
            spreader.paths[str(criterion.get("id"))] = path
        for row, _ in rows:
            if RULE in row.key and row.key["id"] not in spreader.shared:
                spreader.shared[row.key["id"]] = spreader._read_shared(row)
        return spreader

    def spread(self) -> Iterator[PairedRow]:
        """Yield all rows but the shared ones, each completed if it is a target or could become one."""
        # The shared rule that the latest member followed; at the top, the first of all.
        above = next(iter(self.shared.values()), None)
        for row, criterion_id in self.rows:
            is_shared_row = RULE in row.key and self.shared[row.key["id"]].row is row  # and no copy
            if is_shared_row:
                continue
            above = self.shared.get(str(row.key.get(FOLLOWS)), above)
            is_target = FOLLOWS in row.key
            if criterion_id in self.criteria and (is_target or above is not None):
                yield self._completed(row, self.criteria[criterion_id], above), criterion_id
            else:
                yield row, criterion_id

    def completed_rule(self, rule: TypedRule) -> TypedRule | None:
        """Return a rule of the worksheet Criteria as a whole sentence, or None with the problem added.

        The rule of a single line, one that is no target's, and one that is whole already stay as they are.
        """
        if rule.line is not None or str(rule.criterion.get("id")) not in self.criteria:
            return rule
        box = rule.box
        present = None
        if any(FOLLOWS in row.key for row, _ in self.rows):  # short forms came with that key
            present = target_reading(rule.criterion, self.measures, None)
        reading = self._typed_reading(box, present, rule.criterion)
        if reading is None:
            return None if self._refuse_bare_reference(box) else rule
        if refers_to_shared(reading.rule):
            shared_rule = None
            if shared := self._nearest_shared(rule.criterion):
                shared_rule = self._rule_of(shared, rule.criterion, reading.language)
            if shared_rule is None:
                self.problems.append(diagnostic(NO_RULE_TO_FOLLOW, box.span))
                return None
            reading = evolve(reading, rule=shared_rule)
        if reading == split_reading(box.text):
            return rule
        return evolve(rule, box=Box(reading.text, box.span))

    def _refuse_bare_reference(self, box: Box) -> bool:
        """Refuse `theo quy tắc chung` in a row that does not say what is measured; say whether it was refused."""
        # A recent workbook also takes the reference with further sentences around it.
        if refers_to_shared(box.text) or (
            self.is_recent and text_around_shared_reference(box.text)
        ):
            self.problems.append(diagnostic(NO_QUESTION, box.span))
            return True
        return False

    def _warn_unused(self, box: Box, reason: str) -> None:
        problem = layout.unused_edit(box, reason)
        if problem not in self.problems:
            self.problems.append(problem)

    def _read_shared(self, row: ReviewRow) -> _Shared:
        """Return a shared row with its new rule and its members, and report the edits that cannot be used."""
        read_only = (layout.NUMBER, layout.TITLE, layout.POINTS, READING, layout.EXAMPLES)
        for box in filter(None, map(row.edit, read_only)):
            self._warn_unused(box, "shown_only")
        if row.edit(STATE) and row.choice not in SHARED_CHOICES:
            self._warn_unused(row.cells[STATE], "state")
        typed = row.edit(CORRECTION)
        shared = _Shared(row, typed, is_unreadable=False)
        if typed is not None and fixed_rule(typed.text, "vi") is None:
            self.problems.append(diagnostic(SHARED_RULE_NOT_READ, typed.span))
            shared = _Shared(row, None, is_unreadable=True)
        for member, criterion_id in self.rows:
            if criterion_id in self.criteria and member.key.get(FOLLOWS) == row.key["id"]:
                shared.members.append(criterion_id)
                # The key has only the hash of the row's former words; a member may still have the text.
                wording = _wording(self.criteria[criterion_id])
                if text_hash(wording) == row.key["cells"].get(WORDING):
                    shared.paragraph = wording
        return shared

    def _completed(self, row: ReviewRow, criterion: Body, above: _Shared | None) -> ReviewRow:
        """Return *row* with its whole sentence, and with the words and state that a shared row gives it."""
        row = _with_whole_words(row, criterion)
        typed = _typed_rule(row)
        present = target_reading(criterion, self.measures, row.key[REVIEW].get("proposed"))
        reading = present if typed is None else self._typed_reading(typed, present, criterion)
        if reading is None and typed is not None and self._refuse_bare_reference(typed):
            return _with_proposal(row, "")  # so that the refused cell is not read again
        if reading is None or row.choice == "entered":  # it is no target, or stops being one
            return self._with_shared_words(row, criterion, None)

        if traits := _chosen_traits(row):
            reading = evolve(reading, traits=traits_text(traits, reading.language))
        shared = self._followed(row, criterion, reading, above)
        row = self._with_shared_words(row, criterion, shared)
        if shared is not None:
            if typed or self._needs_rule_again(row, criterion, shared):
                rule = self._rule_of(shared, criterion, reading.language)
                reading = evolve(reading, rule=rule or reading.rule)
            if not has_blanks(reading.text):  # an unfinished sentence cannot be confirmed
                row = _with_shared_state(row, criterion, shared)
        is_unchanged = reading == present and not (typed or traits)
        return row if is_unchanged else self._with_reading(row, reading, shared)

    def _typed_reading(
        self, box: Box, present: TargetReading | None, criterion: Body
    ) -> TargetReading | None:
        """Return the whole reading for a typed cell, with what a short form leaves out taken from the *present* one.

        It is None if the cell is about no target. A short form that adds points beside existing lines is warned of.
        """
        # With the standard points, a per cent of them is stored in points, as older workbooks had it.
        points = None if self.is_recent else standard_points(criterion)
        reading = whole_reading(box.text, present, points)
        has_further_lines = criterion.get("indicator") and criterion.get("lines")
        if reading and present and has_further_lines:
            # The cell does not show those lines, so a sentence with an amount may be meant to replace one.
            added_sentences = reading.rest.removeprefix(present.rest)
            is_short_form = split_reading(box.text) is None
            if is_short_form and re.search("[1-9]", added_sentences):
                name = criterion.get("id")
                self.problems.append(diagnostic(FURTHER_RULES_STAY, box.span, criterion=name))
        return reading

    def _followed(
        self, row: ReviewRow, criterion: Body, reading: TargetReading, above: _Shared | None
    ) -> _Shared | None:
        """Return the shared row that a row follows after its edits; None if it has a rule of its own."""
        as_written = self.shared.get(str(row.key.get(FOLLOWS)))
        typed = _typed_rule(row)
        if typed is None:
            was_emptied = row.edit(CORRECTION) is not None
            return None if was_emptied else as_written
        if not refers_to_shared(reading.rule):
            return None
        if not row.key.get(FOLLOWS):  # it followed none, and now joins one
            return self._nearest_shared(criterion) if self.is_recent else above
        if as_written is not None and as_written.is_exception and criterion.get("indicator"):
            return self._nearest_shared(criterion)  # it leaves its exception for a usual rule
        if not self.is_recent and len(self.shared) > 1 and refers_to_shared(typed.text):
            # An older workbook does not mark its exceptions, so the row stays with its shared row.
            self._warn_unused(typed, "old_exception")
        return as_written

    def _usual_rules(self) -> list[_Shared]:
        return [shared for shared in self.shared.values() if not shared.is_exception]

    def _nearest_shared(self, criterion: Body) -> _Shared | None:
        """Return the usual shared row that *criterion* is a member of, or else that of the nearest member.

        The same wording counts most, then the same heading, then standing above it, then the number of rows between.
        """
        own_id = str(criterion.get("id"))
        positions = {name: position for position, name in enumerate(self.criteria)}
        by_member = {member: shared for shared in self._usual_rules() for member in shared.members}

        def distance(member: str) -> tuple[bool, bool, bool, int]:
            paragraph = by_member[member].paragraph
            has_other_words = not paragraph or paragraph != _wording(criterion)
            has_other_heading = self.paths[member][:-1] != self.paths[own_id][:-1]
            rows_down = positions[member] - positions[own_id]
            return has_other_words, has_other_heading, rows_down > 0, abs(rows_down)

        if own_id in by_member or not by_member:
            return by_member.get(own_id)
        return by_member[min(by_member, key=distance)]

    def _needs_rule_again(self, row: ReviewRow, criterion: Body, shared: _Shared) -> bool:
        """Say whether the shared rule must be written into a member anew.

        It must if it was changed, if a person has accepted it as it is shown, or if the member has new standard points.
        """
        if shared.new_rule:
            return True
        if not has_same_rule(layout.lines_fingerprint(criterion), row.key["lines"]):
            return False  # its rule was edited on the worksheet Criteria
        if self.is_recent and (shared.row.choice == "confirmed" or _chosen_traits(row)):
            return True
        # The lines are the same, so only the standard points can make this fingerprint differ.
        return not has_same_rule(fingerprint(criterion), row.key["shown"])

    def _rule_of(self, shared: _Shared, criterion: Body, language: Language) -> str | None:
        """Return a shared rule as *criterion* is to store it, or None if it cannot be read.

        A shared row may show a bonus as a per cent of the standard points, which `sheet` only inferred from its
        members. That stays in points until a person states or accepts it, and always in an older workbook.
        """
        points = standard_points(criterion)
        settings = criterion.get("with")
        has_percent = isinstance(settings, dict) and percents_in_points(settings, points)
        is_member = criterion.get("indicator") and str(criterion.get("id")) in shared.members
        is_accepted = shared.new_rule or shared.row.choice == "confirmed"
        keeps_percents = self.is_recent and (is_accepted or has_percent or not is_member)
        return fixed_rule(shared.rule, language, None if keeps_percents else points)

    def _with_shared_words(
        self, row: ReviewRow, criterion: Body, followed: _Shared | None
    ) -> ReviewRow:
        """Return *row* with the edited wording of a shared row, unless its own wording was edited.

        A member without wording takes all of it. Otherwise the new words replace the old ones inside its wording.
        """
        if row.edit(WORDING):
            return row
        wording = _wording(criterion)
        sources = [] if followed is None else [followed]
        if followed is None or followed.is_exception:  # its wording may still quote a usual rule
            sources += self._usual_rules()
        for shared in sources:
            new_words = shared.row.edit(WORDING)
            if new_words is None:
                continue
            # In an older workbook, every member takes all of it, and other rows are only warned of.
            if shared is followed and (not wording or not self.is_recent):
                return _as_if_typed(row, WORDING, new_words)
            if reworded := _reworded(wording, shared.paragraph, new_words):
                if self.is_recent:
                    return _as_if_typed(row, WORDING, reworded)
                self._warn_unused(new_words, "old_paragraph")
        return row

    def _with_reading(
        self, row: ReviewRow, reading: TargetReading, shared: _Shared | None
    ) -> ReviewRow:
        """Return *row* with a new *reading* as its correction, or as its proposal while a part is lacking."""
        typed = _typed_rule(row)
        sentence = Box(reading.text, row.span if typed is None else typed.span)
        if refers_to_shared(reading.rule):  # no shared rule could be filled in
            if shared is None:
                self._warn_unused(sentence, "no_shared_rule")
            elif not shared.is_unreadable:  # an unreadable one has its own error
                self._warn_unused(shared.row.cells.get(CORRECTION, sentence), "no_shared_rule")
            return _with_proposal(row, reading.text)
        if typed is None and has_blanks(reading.text):  # such as a direction that nobody chose
            if row.edit(STATE):
                self._warn_unused(row.cells[STATE], "blanks")
            return _with_proposal(row, reading.text)

        if _chosen_traits(row):  # choosing a direction confirms the row
            confirmed = Box(say("rule_review.state_confirmed", "vi"), row.span)
            row = evolve(_as_if_typed(row, STATE, confirmed), is_implied=True)
        if shared is not None:
            row = evolve(row, shared_rule=shared.row.key["id"])
        if typed is not None and reading == split_reading(typed.text):
            return row  # the whole sentence was typed
        is_in_reading = typed is not None and typed is row.cells.get(READING)
        return _as_if_typed(row, READING if is_in_reading else CORRECTION, sentence)


def _typed_rule(row: ReviewRow) -> Box | None:
    """Return the cell in which somebody has typed the rule of this one row."""
    return next((box for box in map(row.edit, (CORRECTION, READING)) if box and box.text), None)


def _with_whole_words(row: ReviewRow, criterion: Body) -> ReviewRow:
    """Return *row* with the criterion's wording in place of “(See the row SHARED RULE …)” in an edited cell."""
    edited = row.edit(WORDING)
    if edited is None:
        return row
    reference = word("rule_review.shared_words")
    for words in (reference.vi, reference.en):
        if words in edited.text:
            whole = edited.text.replace(words, _wording(criterion))
            return _as_if_typed(row, WORDING, Box(whole, edited.span))
    return row


def _wording(criterion: Body) -> str:
    return str(criterion.get("wording") or "")


def _reworded(wording: str, paragraph: str, new: Box) -> Box | None:
    """Return *wording* with the *new* words in place of *paragraph*; None if it does not contain that.

    Only whole words count: `Điều 12` (article 12) does not contain `Điều 1`.
    """
    parts = re.split(rf"(?<!\w){re.escape(paragraph)}(?!\w)", wording)
    if not paragraph or len(parts) == 1:
        return None
    return Box(new.text.join(parts).strip(), new.span)


def _chosen_traits(row: ReviewRow) -> Sequence[str]:
    """Return the traits that were chosen as a row's state, or none.

    `Càng cao càng tốt - cộng lại` (more is better - summed) gives `("higher", "sum")`, also with a comma.
    """
    box = row.edit(STATE)
    if box is None:
        return ()
    chosen = name_key(box.text.replace(",", " -").replace("–", "-"))
    for traits in (*TRAITS_OF_RATES, *TRAITS_OF_AMOUNTS):
        if chosen in (name_key(traits_label(traits, "vi")), name_key(traits_label(traits, "en"))):
            return traits
    return ()


def _with_shared_state(row: ReviewRow, criterion: Body, shared: _Shared) -> ReviewRow:
    """Return *row* with the new state of its *shared* row, unless it has its own."""
    if row.edit(STATE):
        return row
    if shared.new_rule and shared.row.edit(WORDING) and not row.edit(WORDING):
        # The new rule needed new words, and this row keeps others.
        return _as_if_typed(row, STATE, Box(say("rule_review.state_open", "vi"), row.span))
    if shared.row.choice in SHARED_CHOICES:
        # Whoever chose the state has seen this row's terms only if the shared row shows just those.
        is_edited = shared.new_rule or shared.row.edit(WORDING) or row.edits
        is_shown = not is_edited and _wording(criterion) == shared.paragraph
        return evolve(_as_if_typed(row, STATE, shared.row.cells[STATE]), is_implied=not is_shown)
    return row


def _as_if_typed(row: ReviewRow, column: str, box: Box) -> ReviewRow:
    """Return *row* with *box* in *column*. The key loses that cell's hash, so any text counts as an edit."""
    key = {**row.key, "cells": {**row.key["cells"], column: None}}
    return evolve(row, cells={**row.cells, column: box}, key=key)


def _with_proposal(row: ReviewRow, proposal: str) -> ReviewRow:
    """Return *row* without its edits of the rule, which its *proposal* keeps until nothing is lacking."""
    columns = row.cells.keys() & {CORRECTION, READING, STATE}
    # With these hashes in the key, the cells count as unedited.
    hashes = {column: text_hash(row.cells[column].text) for column in columns}
    review = {**row.key[REVIEW], "proposed": proposal}
    return evolve(row, key={**row.key, "cells": {**row.key["cells"], **hashes}, REVIEW: review})
