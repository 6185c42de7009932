"""Let people edit in one place a rule that many criteria share, on the worksheet Review.

Many criteria compare a figure with a target in the same way. Their rule stands once, in a *shared row*. The row of each
such criterion, a *member*, says only `theo quy tắc chung` (as the shared rule says). This module turns an edit of a
shared row into the edits that a person could have typed into each member, so that all rows are then applied alike.
A shared row is an *exception* if it holds a variant of the *usual* shared rule for a few criteria.

A member's reading is like `Ask “Forest (ha)”, more is better, summed: RULE`. People may type only a fragment of it (a
*short form*), or choose its *traits* (“more is better, summed”) from a list in the cell of the state. A sentence that
still has blanks is kept as a *proposal*, and is not applied.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from copy import deepcopy

from attrs import define, evolve, field

from covenant_rules._common.diagnostics import Diagnostic, SpecError, diagnostic
from covenant_rules._common.language import Language, say, word
from covenant_rules._common.names import name_key
from covenant_rules._compiler.documents.problems import PathKey
from covenant_rules._engine.compiled.titles import upper_first
from covenant_rules._engine.rules.percent_bonus import percents_in_points
from covenant_rules._load.rule_review.fingerprints import fingerprint, has_same_rule, text_hash
from covenant_rules._load.rule_text.shared_rule import (
    TargetReading,
    fixed_rule,
    refers_to_shared,
    split_reading,
    standard_points,
    target_reading,
)
from covenant_rules._load.rule_text.short_forms import text_around_shared_reference, whole_reading
from covenant_rules._load.rule_text.target_sentence import has_blanks, traits_text
from covenant_rules._load.rule_text.typed import replace_rule
from covenant_rules._load.tabular.grid import Box
from covenant_rules._load.workbook import review as layout
from covenant_rules._load.workbook.renumbering import find_renumbering
from covenant_rules._load.workbook.review import (
    CORRECTION,
    READING,
    REVIEW,
    STATE,
    WORDING,
    Body,
    ReviewRow,
)
from covenant_rules._load.workbook.typed_rules import TypedRule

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
    # Reading the shared rows finds problems that `spread_shared_rules` will report later. So they are dropped here,
    # and *problems* gets only those of the typed rules.
    spreader = _Spreader.of(find_renumbering(rows, covenant).rows, covenant, problems=[])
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
        """Return a spreader that has indexed the criteria of *covenant*, and has read the shared ones of *rows*."""
        # Rows have been flagged as keeping per cents since 0.12.0, so that flag dates the workbook.
        is_recent = layout.keeps_percents(row for row, _ in rows)
        spreader = cls(rows, covenant.get("measures") or {}, problems, is_recent)
        for path, criterion in layout.criteria_with_paths(covenant.get("contents"), ()):
            spreader.criteria[str(criterion.get("id"))] = criterion
            spreader.paths[str(criterion.get("id"))] = path
        for row, _ in rows:
            # Only a shared row has a rule in its key. If somebody has copied it, the first one counts.
            if RULE in row.key and row.key["id"] not in spreader.shared:
                spreader.shared[row.key["id"]] = spreader._read_shared(row)
        return spreader

    def spread(self) -> Iterator[PairedRow]:
        """Yield the rows of criteria, with the edits of shared rows written into them.

        The shared rows themselves are left out, since they have no criterion to be applied to.
        """
        # The shared row of the last member so far; at the top, the first of all. A row may join it.
        shared_above = next(iter(self.shared.values()), None)
        for row, criterion_id in self.rows:
            # A copy of a shared row is passed on like any other row without a criterion.
            is_shared_row = RULE in row.key and self.shared[row.key["id"]].row is row
            if is_shared_row:
                continue
            shared_above = self.shared.get(str(row.key.get(FOLLOWS)), shared_above)
            is_target = FOLLOWS in row.key
            # Once there is a shared row, any row may have been edited to refer to it.
            if criterion_id in self.criteria and (is_target or shared_above is not None):
                yield self._completed(row, self.criteria[criterion_id], shared_above), criterion_id
            else:
                yield row, criterion_id

    def completed_rule(self, rule: TypedRule) -> TypedRule | None:
        """Expand a short form that was typed on the worksheet Criteria into the whole sentence of a target.

        Any other *rule* is returned as it is. The result is None, and an error is added, if the text refers to a
        shared rule that cannot be filled in.
        """
        # Only a whole criterion can be a target, not one of its lines.
        if rule.line is not None or str(rule.criterion.get("id")) not in self.criteria:
            return rule

        # What the text leaves out is taken from the criterion's present rule. That is not done in a workbook from
        # before there were short forms, in which no row has the key `follows`.
        box = rule.box
        present = None
        if any(FOLLOWS in row.key for row, _ in self.rows):
            present = target_reading(rule.criterion, self.measures, None)  # with no proposal
        reading = self._typed_reading(box, present, rule.criterion)
        if reading is None:  # the text is about no target
            return None if self._refuse_bare_reference(box) else rule

        # Put the shared rule itself in place of `theo quy tắc chung` (as the shared rule says).
        if refers_to_shared(reading.rule):
            shared_rule = None
            if shared := self._nearest_shared(rule.criterion):
                shared_rule = self._rule_of(shared, rule.criterion, reading.language)
            if shared_rule is None:
                self.problems.append(diagnostic(NO_RULE_TO_FOLLOW, box.span))
                return None
            reading = evolve(reading, rule=shared_rule)
        if reading == split_reading(box.text):  # the whole sentence was typed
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

    def _refuse_unused(self, box: Box, reason: str) -> None:
        problem = layout.unused_edit(box, reason)
        if problem not in self.problems:
            self.problems.append(problem)

    def _read_shared(self, row: ReviewRow) -> _Shared:
        """Return a shared row with its new rule and its members, and report the edits that cannot be used."""
        # In a shared row, people may only edit the rule and the wording, and confirm or reopen it.
        read_only = (layout.NUMBER, layout.TITLE, layout.POINTS, READING, layout.EXAMPLES)
        for box in filter(None, map(row.edit, read_only)):
            self._refuse_unused(box, "shown_only")
        if row.edit(STATE) and row.choice not in SHARED_CHOICES:
            self._refuse_unused(row.cells[STATE], "state")

        # A new rule that cannot be read is reported once, here, and is not passed on to the members.
        typed = row.edit(CORRECTION)
        shared = _Shared(row, new_rule=typed, is_unreadable=False)
        if typed is not None and fixed_rule(typed.text, "vi") is None:
            self.problems.append(diagnostic(SHARED_RULE_NOT_READ, typed.span))
            shared = _Shared(row, new_rule=None, is_unreadable=True)

        for member, criterion_id in self.rows:
            if criterion_id in self.criteria and member.key.get(FOLLOWS) == row.key["id"]:
                shared.members.append(criterion_id)
                # To replace the shared row's old wording in its members, we need that text. The key has only its
                # hash, but a member may have the same wording.
                wording = _wording(self.criteria[criterion_id])
                if text_hash(wording) == row.key["cells"].get(WORDING):
                    shared.paragraph = wording
        return shared

    def _completed(self, row: ReviewRow, criterion: Body, above: _Shared | None) -> ReviewRow:
        """Return *row* as if a person had typed into it all that a shared row, a short form or a choice stands for.

        That is the whole sentence of its rule, and the wording and state of the shared row that it follows.
        *above* is the shared row of the last member up to this row.
        """
        row = _with_whole_words(row, criterion)

        # Start from the sentence that was typed into this row, or else from the one that the criterion has.
        typed = _typed_rule(row)
        present = target_reading(criterion, self.measures, row.key[REVIEW].get("proposed"))
        reading = present if typed is None else self._typed_reading(typed, present, criterion)
        if reading is None and typed is not None and self._refuse_bare_reference(typed):
            # The cell was refused with an error. Hide the edit, so that it is not reported again.
            return _with_proposal(row, proposal="")
        if reading is None or row.choice == "entered":  # it is no target, or stops being one
            return self._with_shared_words(row, criterion, followed=None)

        # Add what was chosen from the list, such as “more is better”, and then what the shared row gives.
        if traits := _chosen_traits(row):
            reading = evolve(reading, traits=traits_text(traits, reading.language))
        shared = self._followed(row, criterion, reading, above)
        row = self._with_shared_words(row, criterion, shared)
        if shared is not None:
            # A typed text only refers to the shared rule here, so that rule is filled in.
            if typed or self._needs_rule_again(row, criterion, shared):
                rule = self._rule_of(shared, criterion, reading.language)
                reading = evolve(reading, rule=rule or reading.rule)
            if not has_blanks(reading.text):  # an unfinished sentence cannot be confirmed
                row = _with_shared_state(row, criterion, shared)

        # A row that asks for nothing new gets no correction, so its rule stays exactly as it is.
        is_unchanged = reading == present and not (typed or traits)
        return row if is_unchanged else self._with_reading(row, reading, shared)

    def _typed_reading(
        self, box: Box, present: TargetReading | None, criterion: Body
    ) -> TargetReading | None:
        """Return the whole sentence of a target for what was typed into *box*; None if that is about no target.

        What a short form leaves out, such as the question, is taken from the criterion's *present* sentence.
        """
        # An older workbook stores “10 % of the standard points” as a number of points, and so needs those points.
        points = None if self.is_recent else standard_points(criterion)
        reading = whole_reading(box.text, present, points)

        # A target may have further lines, such as a penalty, which a short form does not show. If it adds a line
        # for another cause, the writer may yet mean to replace one of them, so warn that they stay.
        has_further_lines = criterion.get("indicator") and criterion.get("lines")
        if reading and present and has_further_lines:
            is_short_form = split_reading(box.text) is None
            if is_short_form and self._adds_line(evolve(present, rest=reading.rest), criterion):
                name = criterion.get("id")
                self.problems.append(diagnostic(FURTHER_RULES_STAY, box.span, criterion=name))
        return reading

    def _adds_line(self, reading: TargetReading, criterion: Body) -> bool:
        """Say whether *criterion* would have more lines under *reading*, which is tried on a copy."""
        copy = deepcopy(dict(criterion))
        with suppress(SpecError):  # it is reported when the rule is applied
            replace_rule(
                {"measures": deepcopy(self.measures)}, copy, reading.text, keeps_words=True
            )
        return len(copy.get("lines", ())) > len(criterion["lines"])

    def _followed(
        self, row: ReviewRow, criterion: Body, reading: TargetReading, above: _Shared | None
    ) -> _Shared | None:
        """Return the shared row that a row follows after its edits; None if it has a rule of its own."""
        as_written = self.shared.get(str(row.key.get(FOLLOWS)))
        typed = _typed_rule(row)
        if typed is None:
            # It stays where it was, unless somebody has emptied its cell for corrections.
            was_emptied = row.edit(CORRECTION) is not None
            return None if was_emptied else as_written
        if not refers_to_shared(reading.rule):  # a rule of its own was typed
            return None

        # Somebody has typed “as the shared rule says”, which does not tell which one.
        if not row.key.get(FOLLOWS):
            # The row followed none before. In an older workbook, it joins that of the member *above* it.
            return self._nearest_shared(criterion) if self.is_recent else above
        if as_written is not None and as_written.is_exception and criterion.get("indicator"):
            # The row followed an exception, so typing those words asks for the usual rule instead.
            return self._nearest_shared(criterion)
        if not self.is_recent and len(self.shared) > 1 and refers_to_shared(typed.text):
            # The writer may want to leave an exception here too, but an older workbook does not mark which shared
            # rows are exceptions. So warn that the row stays where it was.
            self._refuse_unused(typed, "old_exception")
        return as_written

    def _usual_rules(self) -> list[_Shared]:
        return [shared for shared in self.shared.values() if not shared.is_exception]

    def _nearest_shared(self, criterion: Body) -> _Shared | None:
        """Return the shared row that “as the shared rule says” most likely means for *criterion*; never an exception.

        That is the row which it follows already, or else that of the most similar criterion which follows one. Having
        the same wording counts most, then the same heading, then standing higher up, then being few rows away.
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
        # Confirming the shared row accepts its rule, and so does choosing a direction in the member's row.
        if self.is_recent and (shared.row.choice == "confirmed" or _chosen_traits(row)):
            return True
        # The lines are the same, so only the standard points can make this fingerprint differ.
        return not has_same_rule(fingerprint(criterion), row.key["shown"])

    def _rule_of(self, shared: _Shared, criterion: Body, language: Language) -> str | None:
        """Return the text of a shared rule for one *criterion*, or None if it cannot be read.

        The question is how to store a bonus such as “10 % of the standard points”: as that per cent, or as the points
        that it comes to. Whoever wrote the workbook may have shown it as a per cent only because the points of all
        members happened to fit one. So a member that has it in points keeps it so, until a person types or confirms
        the shared rule. An older workbook always stores points.
        """
        points = standard_points(criterion)
        settings = criterion.get("with")
        has_percent_already = isinstance(settings, dict) and percents_in_points(settings, points)
        is_member = criterion.get("indicator") and str(criterion.get("id")) in shared.members
        is_accepted = shared.new_rule or shared.row.choice == "confirmed"
        keeps_percents = self.is_recent and (is_accepted or has_percent_already or not is_member)
        points_to_convert_with = None if keeps_percents else points
        return fixed_rule(shared.rule, language, points_to_convert_with)

    def _with_shared_words(
        self, row: ReviewRow, criterion: Body, followed: _Shared | None
    ) -> ReviewRow:
        """Pass an edit of a shared row's wording on to *row*, and return that.

        The criterion's wording may quote the shared paragraph among words of its own, so only the quotation is
        replaced. *followed* is the shared row whose rule the row follows, if any.
        """
        if row.edit(WORDING):  # an edit in the row itself wins
            return row
        wording = _wording(criterion)
        sources = [] if followed is None else [followed]
        if followed is None or followed.is_exception:  # its wording may still quote a usual rule
            sources += self._usual_rules()
        for shared in sources:
            new_words = shared.row.edit(WORDING)
            if new_words is None:
                continue
            # A member without wording takes the new words whole, as does every member in an older workbook.
            if shared is followed and (not wording or not self.is_recent):
                return _as_if_typed(row, WORDING, new_words)
            if reworded := _reworded(wording, shared.paragraph, new_words):
                if self.is_recent:
                    return _as_if_typed(row, WORDING, reworded)
                # An older workbook must load as it did, so a row that only quotes the paragraph keeps it.
                self._refuse_unused(new_words, "old_paragraph")
        return row

    def _with_reading(
        self, row: ReviewRow, reading: TargetReading, shared: _Shared | None
    ) -> ReviewRow:
        """Return *row* as if the sentence *reading* had been typed into it as its new rule.

        A sentence that is not finished cannot be applied. It is kept as the row's proposal instead, so that the
        person's work is not lost.
        """
        typed = _typed_rule(row)
        sentence = Box(reading.text, row.span if typed is None else typed.span)
        if refers_to_shared(reading.rule):  # no shared rule could be filled in
            if shared is None:
                self._refuse_unused(sentence, "no_shared_rule")
            elif not shared.is_unreadable:  # an unreadable one has its own error
                self._refuse_unused(shared.row.cells.get(CORRECTION, sentence), "no_shared_rule")
            return _with_proposal(row, reading.text)
        if typed is None and has_blanks(reading.text):  # such as a direction that nobody chose
            if row.edit(STATE):
                self._refuse_unused(row.cells[STATE], "blanks")
            return _with_proposal(row, reading.text)

        # Choosing a direction such as “more is better” confirms the row, though nobody chose that state itself.
        if _chosen_traits(row):
            confirmed = Box(say("rule_review.state_confirmed", "vi"), row.span)
            row = evolve(_as_if_typed(row, STATE, confirmed), is_implied=True)
        if shared is not None:  # so that all its members are reported in one message
            row = evolve(row, shared_rule=shared.row.key["id"])
        if typed is not None and reading == split_reading(typed.text):
            return row  # the whole sentence was typed
        # The sentence replaces the short form in its own cell, or else the row would seem to state two rules.
        is_in_reading = typed is not None and typed is row.cells.get(READING)
        return _as_if_typed(row, READING if is_in_reading else CORRECTION, sentence)


def _typed_rule(row: ReviewRow) -> Box | None:
    """Return the cell in which somebody has typed the rule of this one row."""
    return next((box for box in map(row.edit, (CORRECTION, READING)) if box and box.text), None)


def _with_whole_words(row: ReviewRow, criterion: Body) -> ReviewRow:
    """Return *row* with the criterion's real wording in place of the note “(See the row SHARED RULE …)”.

    A member's cell shows that note instead of its wording. If somebody adds words around it, the note itself must not
    be stored as the wording.
    """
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
    fragments = re.split(rf"(?<!\w){re.escape(paragraph)}(?!\w)", wording)
    if not paragraph or len(fragments) == 1:
        return None
    return Box(new.text.join(fragments).strip(), new.span)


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
    """Return *row* confirmed or reopened along with its *shared* row. A state chosen in the row itself wins."""
    if row.edit(STATE):
        return row
    if shared.new_rule and shared.row.edit(WORDING) and not row.edit(WORDING):
        # The shared rule and its wording were both changed, but this row keeps its old wording. That may no longer
        # fit the rule, so the row is reopened.
        return _as_if_typed(row, STATE, Box(say("rule_review.state_open", "vi"), row.span))
    if shared.row.choice in SHARED_CHOICES:
        # Whoever chose the state looked at the shared row. That showed this criterion's words and rule only if it
        # has the same wording and nothing was edited. Otherwise the state is marked as implied, to be checked later.
        is_edited = shared.new_rule or shared.row.edit(WORDING) or row.edits
        is_shown = not is_edited and _wording(criterion) == shared.paragraph
        return evolve(_as_if_typed(row, STATE, shared.row.cells[STATE]), is_implied=not is_shown)
    return row


def _as_if_typed(row: ReviewRow, column: str, box: Box) -> ReviewRow:
    """Return *row* with *box* in *column*. The key loses that cell's hash, so any text counts as an edit."""
    key = {**row.key, "cells": {**row.key["cells"], column: None}}
    return evolve(row, cells={**row.cells, column: box}, key=key)


def _with_proposal(row: ReviewRow, proposal: str) -> ReviewRow:
    """Return *row* with an unfinished rule stored as its *proposal*, and its edits of rule and state not applied."""
    columns = row.cells.keys() & {CORRECTION, READING, STATE}
    # With these hashes in the key, the cells count as unedited.
    hashes = {column: text_hash(row.cells[column].text) for column in columns}
    review = {**row.key[REVIEW], "proposed": proposal}
    return evolve(row, key={**row.key, "cells": {**row.key["cells"], **hashes}, REVIEW: review})
