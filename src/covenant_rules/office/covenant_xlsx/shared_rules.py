"""The rows of Review that hold one rule for many targets, and the directions that those choose from a list.

Both become the edits that a person could have typed into each row, so a row is still applied in only one way.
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

PairedRow = tuple[ReviewRow, str | None]


def shared_key(name: str, cells: Mapping[str, str], *, is_exception: bool) -> str:
    """Return the hidden key of a shared row; *name* is no id of a criterion."""
    hashes = {column: text_hash(text) for column, text in cells.items()}
    key = {"id": name, "shown": "", "lines": "", "cells": hashes, REVIEW: {}}
    return json.dumps({**key, RULE: cells[CORRECTION], EXCEPTION: is_exception}, ensure_ascii=False)


def traits_label(traits: Sequence[str], language: Language) -> str:
    """Return a direction and a sum as a choice; a comma would end it in Excel's list."""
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
    # What is wrong with the shared rows is told when they are spread.
    spreader = _Spreader.of(find_renumbering(rows, covenant).rows, covenant, [])
    spreader.problems = problems
    return list(filter(None, map(spreader.completed_rule, rules)))


@define
class _Shared:
    """A shared row, and the cell of its *new_rule* if somebody has typed one that can be read."""

    row: ReviewRow
    new_rule: Box | None
    is_unreadable: bool
    members: list[str] = field(factory=list)
    paragraph: str = ""  # the office's words that the row was written with

    @property
    def rule(self) -> str:
        return str(self.row.key[RULE]) if self.new_rule is None else self.new_rule.text


@define
class _Spreader:
    """The shared rows of a workbook. One that *is_recent* was written by 0.12.0 or later."""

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
        above = next(iter(self.shared.values()), None)
        for row, name in self.rows:
            if RULE in row.key and self.shared[row.key["id"]].row is row:
                continue
            above = self.shared.get(str(row.key.get(FOLLOWS)), above)
            if name in self.criteria and (FOLLOWS in row.key or above is not None):
                yield self._completed(row, self.criteria[name], above), name
            else:
                yield row, name

    def completed_rule(self, rule: TypedRule) -> TypedRule | None:
        """Return a rule of the worksheet Criteria as a whole sentence, or None with the problem added."""
        if rule.line is not None or str(rule.criterion.get("id")) not in self.criteria:
            return rule
        box = rule.box
        present = None
        if any(FOLLOWS in row.key for row, _ in self.rows):  # short forms came with that key
            present = target_reading(rule.criterion, self.measures, None)
        reading = self._typed_reading(box, present, rule.criterion)
        if reading is None:
            return None if self._lacks_question(box) else rule
        if refers_to_shared(reading.rule):
            shared = self._meant_for(rule.criterion)
            text = (
                None if shared is None else self._rule_of(shared, rule.criterion, reading.language)
            )
            if text is None:
                self.problems.append(diagnostic(NO_RULE_TO_FOLLOW, box.span))
                return None
            reading = evolve(reading, rule=text)
        if reading == split_reading(box.text):
            return rule
        return evolve(rule, box=Box(reading.text, box.span))

    def _lacks_question(self, box: Box) -> bool:
        """Refuse a reference to the shared rule in a row that is no target, and say whether it is one."""
        if refers_to_shared(box.text) or (
            self.is_recent and text_around_shared_reference(box.text)
        ):
            self.problems.append(diagnostic(NO_QUESTION, box.span))
            return True
        return False

    def _not_used(self, box: Box, reason: str) -> None:
        problem = layout.unused_edit(box, reason)
        if problem not in self.problems:
            self.problems.append(problem)

    def _read_shared(self, row: ReviewRow) -> _Shared:
        idle = (layout.NUMBER, layout.TITLE, layout.POINTS, READING, layout.EXAMPLES)
        for box in filter(None, map(row.edit, idle)):
            self._not_used(box, "shown_only")
        if row.edit(STATE) and row.choice not in SHARED_CHOICES:
            self._not_used(row.cells[STATE], "state")
        typed = row.edit(CORRECTION)
        shared = _Shared(row, typed, is_unreadable=False)
        if typed is not None and fixed_rule(typed.text, "vi") is None:
            self.problems.append(diagnostic(SHARED_RULE_NOT_READ, typed.span))
            shared = _Shared(row, None, is_unreadable=True)
        for member, name in self.rows:
            if name in self.criteria and member.key.get(FOLLOWS) == row.key["id"]:
                shared.members.append(name)
                wording = _wording(self.criteria[name])
                if text_hash(wording) == row.key["cells"].get(WORDING):
                    shared.paragraph = wording
        return shared

    def _completed(self, row: ReviewRow, criterion: Body, above: _Shared | None) -> ReviewRow:
        """Return *row* with its whole sentence, and with the words and state that a shared row gives it."""
        row = _with_whole_words(row, criterion)
        typed = _typed(row)
        present = target_reading(criterion, self.measures, row.key[REVIEW].get("proposed"))
        reading = present if typed is None else self._typed_reading(typed, present, criterion)
        if reading is None and typed is not None and self._lacks_question(typed):
            return _with_proposal(row, "")
        if reading is None or row.choice == "entered":
            return self._with_shared_words(row, criterion, None)
        if traits := _chosen_traits(row):
            reading = evolve(reading, traits=traits_text(traits, reading.language))
        shared = self._followed(row, criterion, reading, above)
        row = self._with_shared_words(row, criterion, shared)
        if shared is not None:
            if typed or self._needs_rule_again(row, criterion, shared):
                rule = self._rule_of(shared, criterion, reading.language)
                reading = evolve(reading, rule=rule or reading.rule)
            if not has_blanks(reading.text):
                row = _with_shared_state(row, criterion, shared)
        if reading == present and not (typed or traits):
            return row
        return self._with_reading(row, reading, shared)

    def _typed_reading(
        self, box: Box, present: TargetReading | None, criterion: Body
    ) -> TargetReading | None:
        points = None if self.is_recent else standard_points(criterion)
        reading = whole_reading(box.text, present, points)
        if reading and present and criterion.get("indicator") and criterion.get("lines"):
            # The cell does not show those lines, so a sentence with an amount may be meant to replace one.
            has_amount = re.search("[1-9]", reading.rest.removeprefix(present.rest))
            if has_amount and split_reading(box.text) is None:
                name = criterion.get("id")
                self.problems.append(diagnostic(FURTHER_RULES_STAY, box.span, criterion=name))
        return reading

    def _followed(
        self, row: ReviewRow, criterion: Body, reading: TargetReading, above: _Shared | None
    ) -> _Shared | None:
        """Return the shared rule of a row, unless its yellow cell no longer refers to one."""
        own = self.shared.get(str(row.key.get(FOLLOWS)))
        typed = _typed(row)
        if typed is None:
            return None if row.edit(CORRECTION) else own
        if not refers_to_shared(reading.rule):
            return None
        if not row.key.get(FOLLOWS):
            return self._meant_for(criterion) if self.is_recent else above
        if own is not None and own.row.key.get(EXCEPTION) and criterion.get("indicator"):
            return self._meant_for(criterion)
        if not self.is_recent and len(self.shared) > 1 and refers_to_shared(typed.text):
            self._not_used(typed, "old_exception")
        return own

    def _usual_rules(self) -> list[_Shared]:
        return [shared for shared in self.shared.values() if not shared.row.key.get(EXCEPTION)]

    def _meant_for(self, criterion: Body) -> _Shared | None:
        """Return the shared rule of the nearest target, preferring the same words, the same heading, and above."""
        own = str(criterion.get("id"))
        positions = {name: position for position, name in enumerate(self.criteria)}
        rules = {member: shared for shared in self._usual_rules() for member in shared.members}

        def distance(member: str) -> tuple[bool, bool, bool, int]:
            paragraph = rules[member].paragraph
            has_other_words = not paragraph or paragraph != _wording(criterion)
            has_other_heading = self.paths[member][:-1] != self.paths[own][:-1]
            rows_down = positions[member] - positions[own]
            return has_other_words, has_other_heading, rows_down > 0, abs(rows_down)

        if own in rules or not rules:
            return rules.get(own)
        return rules[min(rules, key=distance)]

    def _needs_rule_again(self, row: ReviewRow, criterion: Body, shared: _Shared) -> bool:
        """Say whether a member has a new rule or new points, or a person has accepted the rule as it is shown."""
        if shared.new_rule:
            return True
        if not has_same_rule(layout.lines_fingerprint(criterion), row.key["lines"]):
            return False  # its rule was edited on the worksheet Criteria
        if self.is_recent and (shared.row.choice == "confirmed" or _chosen_traits(row)):
            return True
        return not has_same_rule(fingerprint(criterion), row.key["shown"])

    def _rule_of(self, shared: _Shared, criterion: Body, language: Language) -> str | None:
        """Return a shared rule as *criterion* is to store it. A per cent that we only guessed stays in points."""
        points = standard_points(criterion)
        settings = criterion.get("with")
        has_percent = isinstance(settings, dict) and percents_in_points(settings, points)
        joins = not criterion.get("indicator") or str(criterion.get("id")) not in shared.members
        is_stated = shared.new_rule or shared.row.choice == "confirmed" or has_percent or joins
        return fixed_rule(shared.rule, language, None if self.is_recent and is_stated else points)

    def _with_shared_words(
        self, row: ReviewRow, criterion: Body, followed: _Shared | None
    ) -> ReviewRow:
        """Return *row* with the new words of a shared row, if it had the old ones, or follows it and had none."""
        if row.edit(WORDING):
            return row
        wording = _wording(criterion)
        sources = [] if followed is None else [followed]
        if followed is None or followed.row.key.get(EXCEPTION):
            sources += self._usual_rules()
        for shared in sources:
            box = shared.row.edit(WORDING)
            if box is None:
                continue
            if shared is followed and not (wording and self.is_recent):
                return _edited(row, WORDING, box)
            if words := _reworded(wording, shared.paragraph, box):
                if self.is_recent:
                    return _edited(row, WORDING, words)
                self._not_used(box, "old_paragraph")
        return row

    def _with_reading(
        self, row: ReviewRow, reading: TargetReading, shared: _Shared | None
    ) -> ReviewRow:
        """Return *row* with a new *reading* as its correction, or as its proposal while a part is lacking."""
        typed = _typed(row)
        sentence = Box(reading.text, row.span if typed is None else typed.span)
        if refers_to_shared(reading.rule):
            if shared is None:
                self._not_used(sentence, "no_shared_rule")
            elif not shared.is_unreadable:
                self._not_used(shared.row.cells.get(CORRECTION, sentence), "no_shared_rule")
            return _with_proposal(row, reading.text)
        if typed is None and has_blanks(reading.text):
            if row.edit(STATE):
                self._not_used(row.cells[STATE], "blanks")
            return _with_proposal(row, reading.text)
        if _chosen_traits(row):
            row = _edited(row, STATE, Box(say("rule_review.state_confirmed", "vi"), row.span))
            row = evolve(row, is_implied=True)
        if shared is not None:
            row = evolve(row, shared_rule=shared.row.key["id"])
        if typed is not None and reading == split_reading(typed.text):
            return row
        is_in_reading = typed is not None and typed is row.cells.get(READING)
        return _edited(row, READING if is_in_reading else CORRECTION, sentence)


def _typed(row: ReviewRow) -> Box | None:
    """Return the cell in which somebody has typed the rule of this one row."""
    return next((box for box in map(row.edit, (CORRECTION, READING)) if box and box.text), None)


def _with_whole_words(row: ReviewRow, criterion: Body) -> ReviewRow:
    """Return *row* with its words in place of the reference to them, where somebody has added to that."""
    box = row.edit(WORDING)
    reference = word("rule_review.shared_words")
    for words in (reference.vi, reference.en):
        if box is not None and words in box.text:
            whole = box.text.replace(words, _wording(criterion))
            return _edited(row, WORDING, Box(whole, box.span))
    return row


def _wording(criterion: Body) -> str:
    return str(criterion.get("wording") or "")


def _reworded(wording: str, paragraph: str, new: Box) -> Box | None:
    """Return *wording* with the *new* words in place of *paragraph*, if it has that; `Điều 12` lacks `Điều 1`."""
    parts = re.split(rf"(?<!\w){re.escape(paragraph)}(?!\w)", wording)
    if not paragraph or len(parts) == 1:
        return None
    return Box(new.text.join(parts).strip(), new.span)


def _chosen_traits(row: ReviewRow) -> Sequence[str]:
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
        return _edited(row, STATE, Box(say("rule_review.state_open", "vi"), row.span))
    if shared.row.choice in SHARED_CHOICES:
        is_edited = shared.new_rule or shared.row.edit(WORDING) or row.edits
        is_shown = not is_edited and _wording(criterion) == shared.paragraph
        return evolve(_edited(row, STATE, shared.row.cells[STATE]), is_implied=not is_shown)
    return row


def _edited(row: ReviewRow, column: str, box: Box) -> ReviewRow:
    """Return *row* as if *box* had been typed into it, also where the cell said so already."""
    key = {**row.key, "cells": {**row.key["cells"], column: None}}
    return evolve(row, cells={**row.cells, column: box}, key=key)


def _with_proposal(row: ReviewRow, proposal: str) -> ReviewRow:
    """Return *row* without its edits of the rule, which its *proposal* keeps until nothing is lacking."""
    columns = row.cells.keys() & {CORRECTION, READING, STATE}
    hashes = {column: text_hash(row.cells[column].text) for column in columns}
    review = {**row.key[REVIEW], "proposed": proposal}
    return evolve(row, key={**row.key, "cells": {**row.key["cells"], **hashes}, REVIEW: review})
