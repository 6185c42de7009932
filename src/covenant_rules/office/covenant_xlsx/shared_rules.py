"""The rows of Review that hold one rule for many targets, and the directions that those choose from a list.

Both become the edits that a person could have typed into each row, so a row is still applied in only one way.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence

from attrs import define, evolve, field

from covenant_rules.compiled.titles import upper_first
from covenant_rules.files.tabular.grid import Box
from covenant_rules.office.covenant_xlsx import review as layout
from covenant_rules.office.covenant_xlsx.review import (
    CORRECTION,
    READING,
    REVIEW,
    STATE,
    WORDING,
    Body,
    ReviewRow,
)
from covenant_rules.office.rule_review.fingerprints import fingerprint, has_same_rule, text_hash
from covenant_rules.office.rule_text.scales import ALL
from covenant_rules.office.rule_text.shared_rule import (
    TargetReading,
    refers_to_shared,
    rule_in_points,
    split_reading,
    standard_points,
    target_reading,
)
from covenant_rules.office.rule_text.target_sentence import has_blanks, traits_text
from covenant_rules.office.rule_text.typed import scored_criteria
from covenant_rules.text.diagnostics import Diagnostic, diagnostic
from covenant_rules.text.language import Language, say, word
from covenant_rules.text.names import name_key

SHARED_RULE_NOT_READ = "E989"

RULE = "rule"  # in the key of a shared row: its rule as it was written
FOLLOWS = "follows"  # in the key of a target's row: the id of its shared row, or empty
SHARED_CHOICES = ("confirmed", "open")
TRAITS_OF_RATES = (("higher",), ("lower",))
TRAITS_OF_AMOUNTS = (("higher", "sum"), ("higher", "mean"), ("lower", "sum"), ("lower", "mean"))

PairedRow = tuple[ReviewRow, str | None]


def shared_key(name: str, cells: Mapping[str, str]) -> str:
    """Return the hidden key of a shared row; *name* is no id of a criterion."""
    hashes = {column: text_hash(text) for column, text in cells.items()}
    key = {"id": name, "shown": "", "lines": "", "cells": hashes, REVIEW: {}}
    return json.dumps({**key, RULE: cells[CORRECTION]}, ensure_ascii=False)


def traits_label(traits: Sequence[str], language: Language) -> str:
    """Return a direction and a sum as a choice; a comma would end it in Excel's list."""
    return upper_first(traits_text(traits, language).replace(", ", " - "))


def spread_shared_rules(
    rows: Sequence[PairedRow], covenant: Body, problems: list[Diagnostic]
) -> list[PairedRow]:
    """Return the rows of criteria with the edits that shared rows and chosen directions stand for."""
    return list(_Spreader(covenant, problems).spread(rows))


@define
class _Shared:
    """A shared row, and the cell of its *new_rule* if somebody has typed one that can be read."""

    row: ReviewRow
    new_rule: Box | None
    is_unreadable: bool

    @property
    def rule(self) -> str:
        return str(self.row.key[RULE]) if self.new_rule is None else self.new_rule.text


@define
class _Spreader:
    covenant: Body
    problems: list[Diagnostic]
    shared: dict[str, _Shared] = field(factory=dict)

    def spread(self, rows: Sequence[PairedRow]) -> Iterator[PairedRow]:
        for row, _ in rows:
            if RULE in row.key and row.key["id"] not in self.shared:
                self.shared[row.key["id"]] = self._read_shared(row)
        scored = scored_criteria(self.covenant.get("contents"))
        criteria = {str(criterion.get("id")): criterion for criterion in scored}
        above = next(iter(self.shared.values()), None)
        for row, name in rows:
            if RULE in row.key and self.shared[row.key["id"]].row is row:
                continue
            above = self.shared.get(str(row.key.get(FOLLOWS)), above)
            if name in criteria and (FOLLOWS in row.key or above is not None):
                yield self._completed(row, criteria[name], above), name
            else:
                yield row, name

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
        if typed is not None and rule_in_points(typed.text, ALL, "vi") is None:
            self.problems.append(diagnostic(SHARED_RULE_NOT_READ, typed.span))
            return _Shared(row, None, is_unreadable=True)
        return _Shared(row, typed, is_unreadable=False)

    def _completed(self, row: ReviewRow, criterion: Body, above: _Shared | None) -> ReviewRow:
        """Return *row* with its whole sentence. One that joins a shared rule takes that of the rows *above*."""
        row = _with_whole_words(row, criterion)
        typed = _typed(row)
        measures = self.covenant.get("measures") or {}
        present = target_reading(criterion, measures, row.key[REVIEW].get("proposed"))
        reading = present if typed is None else _typed_reading(typed.text, present, criterion)
        if reading is None or row.choice == "entered":
            return row
        if traits := _chosen_traits(row):
            reading = evolve(reading, traits=traits_text(traits, reading.language))
        shared = self._followed(row, reading, above)
        if shared is not None:
            if typed or shared.new_rule or _has_only_other_points(row, criterion):
                rule = rule_in_points(shared.rule, standard_points(criterion), reading.language)
                reading = evolve(reading, rule=rule or reading.rule)
            row = _with_shared_edits(row, shared.row, is_waiting=has_blanks(reading.text))
        if reading == present and not (typed or traits):
            return row
        return self._with_reading(row, reading, shared)

    def _followed(
        self, row: ReviewRow, reading: TargetReading, above: _Shared | None
    ) -> _Shared | None:
        """Return the shared rule of a row, unless its yellow cell no longer refers to one."""
        own = self.shared.get(str(row.key.get(FOLLOWS)))
        if _typed(row) is None:
            return None if row.edit(CORRECTION) else own
        if not refers_to_shared(reading.rule):
            return None
        return own if row.key.get(FOLLOWS) else above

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
            whole = box.text.replace(words, str(criterion.get("wording") or ""))
            return _edited(row, WORDING, Box(whole, box.span))
    return row


def _typed_reading(
    text: str, present: TargetReading | None, criterion: Body
) -> TargetReading | None:
    """Return the target in a row's own cell, which holds the whole sentence or only its rule."""
    if present is None:
        return split_reading(text)
    if refers_to_shared(text):
        return evolve(present, rule=say("reading.target_shared", present.language))
    rule = rule_in_points(text, standard_points(criterion), present.language)
    return split_reading(text) if rule is None else evolve(present, rule=rule)


def _chosen_traits(row: ReviewRow) -> Sequence[str]:
    box = row.edit(STATE)
    if box is None:
        return ()
    chosen = name_key(box.text.replace(",", " -").replace("–", "-"))
    for traits in (*TRAITS_OF_RATES, *TRAITS_OF_AMOUNTS):
        if chosen in (name_key(traits_label(traits, "vi")), name_key(traits_label(traits, "en"))):
            return traits
    return ()


def _has_only_other_points(row: ReviewRow, criterion: Body) -> bool:
    """Say whether the standard points were changed, which a bonus in per cent of them must follow."""
    has_same_lines = has_same_rule(layout.lines_fingerprint(criterion), row.key["lines"])
    return has_same_lines and not has_same_rule(fingerprint(criterion), row.key["shown"])


def _with_shared_edits(row: ReviewRow, shared: ReviewRow, *, is_waiting: bool) -> ReviewRow:
    """Return *row* with the new words and state of its *shared* row, unless it has its own."""
    if shared.edit(WORDING) and not row.edit(WORDING):
        row = _edited(row, WORDING, shared.cells[WORDING])
    if shared.choice in SHARED_CHOICES and not (is_waiting or row.edit(STATE)):
        row = _edited(row, STATE, shared.cells[STATE])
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
