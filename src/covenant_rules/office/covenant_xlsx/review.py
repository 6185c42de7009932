"""The worksheet Review as it is read: corrections, edited words and confirmations go into the criteria.

Each row has a hidden key with hashes of its cells as they were written. So every edit is noticed, and is either
applied or named, and a row that nobody touched changes nothing.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cached_property
from itertools import islice
from typing import Any

from attrs import define, evolve, field, frozen

from covenant_rules.compiled.covenant import Content, Covenant
from covenant_rules.compiler.documents.problems import PathKey
from covenant_rules.files.tabular.grid import Box, Grid
from covenant_rules.files.tabular.tables import MAX_TITLE_ROWS
from covenant_rules.office.rule_review.alone import compile_alone, scorer_of
from covenant_rules.office.rule_review.examples import example_texts
from covenant_rules.office.rule_review.figures import changed_figure, contradicted_target
from covenant_rules.office.rule_review.fingerprints import (
    fingerprint,
    has_same_rule,
    has_same_words,
    text_hash,
)
from covenant_rules.office.rule_review.states import (
    guessed_difference,
    verdict_on,
    words_differ_warning,
)
from covenant_rules.office.rule_text.reading import reading_of, single_lines
from covenant_rules.office.rule_text.target_sentence import has_blanks
from covenant_rules.office.rule_text.typed import (
    RULE_ASSUMES,
    SCORING_KEYS,
    is_only_guessed,
    is_untitled_ready,
    measures_used_by,
    replace_rule,
)
from covenant_rules.text.diagnostics import (
    LONGEST_LIST,
    Diagnostic,
    Span,
    SpecError,
    diagnostic,
    truncated_list,
)
from covenant_rules.text.language import Text, say, word
from covenant_rules.text.names import name_key

NEW_READING = "W907"
EDIT_NOT_USED = "W908"

REVIEW = "review"
NUMBER = "review.number"
TITLE = "review.title"
POINTS = "review.points"
WORDING = "review.wording"
READING = "review.reading"
EXAMPLES = "review.examples"
STATE = "review.state"
CORRECTION = "review.correction"
ROW_KEY = "review.key"
REVIEW_COLUMNS = (NUMBER, TITLE, POINTS, WORDING, READING, EXAMPLES, STATE, CORRECTION, ROW_KEY)
ABOVE = "above"  # in the key of a row
PERCENTS = "percents"  # in the key of a row, since 0.12.0
UNSEEN = "unseen"  # in the key of a row, since 0.13.0
CHOICES = ("confirmed", "open", "proposed", "entered")  # of the cell STATE
MAX_SENTENCES = 200  # whose hashes a key holds

Body = dict[str, Any]


def column_head(column: str) -> Text:
    """Return the words above a column."""
    return word(f"rule_{column}")


def row_key(
    criterion: Mapping[str, Any], cells: Mapping[str, str], above: Mapping[str, str], **more: str
) -> str:
    """Return the hidden key of the row that shows *criterion* in *cells*, with the titles *above* it by id."""
    key = {
        "id": criterion["id"],
        "shown": fingerprint(criterion),
        "lines": lines_fingerprint(criterion),
        "cells": {column: text_hash(text) for column, text in cells.items()},
        ABOVE: {number: text_hash(title) for number, title in above.items()},
        "sentences": [text_hash(row) for row in cells[READING].splitlines()[:MAX_SENTENCES]],
        REVIEW: criterion.get(REVIEW) or {},
        **more,
    }
    return json.dumps(key, ensure_ascii=False)


def lines_fingerprint(criterion: Mapping[str, Any]) -> str:
    """Return a fingerprint of what a correction replaces; the standard points are no part of that."""
    return fingerprint({**criterion, "points": None})


@frozen
class ReviewRow:
    """The cells of one row by column, and its hidden key, which is empty where it was lost.

    Rows that get a new reading from the same *shared_rule* are named in one message.
    A state *is_implied* if it follows from a direction, or from a shared row that does not show this row's terms.
    """

    cells: Mapping[str, Box]
    key: Mapping[str, Any]
    shared_rule: str | None = None
    is_implied: bool = False

    @classmethod
    def of(cls, cells: Mapping[str, Box]) -> ReviewRow:
        """Return the row of *cells*."""
        try:
            key = json.loads(cells[ROW_KEY].text)
            kinds = {"id": str, "shown": str, "lines": str, "cells": dict, REVIEW: dict}
            is_whole = all(isinstance(key[name], kind) for name, kind in kinds.items())
        except (KeyError, TypeError, ValueError, RecursionError):
            is_whole = False
        return cls(cells, key if is_whole else {})

    def edit(self, column: str) -> Box | None:
        """Return the cell of *column* if somebody has changed it."""
        box = self.cells.get(column)
        written = self.key.get("cells", {}).get(column, text_hash(""))
        return None if box is None or text_hash(box.text) == written else box

    @property
    def edits(self) -> list[Box]:
        """All cells that somebody has changed."""
        return list(filter(None, map(self.edit, REVIEW_COLUMNS[:-1])))

    @property
    def choice(self) -> str | None:
        """The state that somebody has chosen."""
        box = self.edit(STATE)
        if box is None:
            return None
        for choice in CHOICES:
            label = word(f"rule_review.state_{choice}")
            if name_key(box.text) in (name_key(label.vi), name_key(label.en)):
                return choice
        return None

    @property
    def span(self) -> Span:
        """The place of the row: the cell of its state."""
        return (self.cells.get(STATE) or next(iter(self.cells.values()))).span


def review_rows(grid: Grid) -> list[ReviewRow] | None:
    """Return the rows of a worksheet if it is the review. Its hidden first row or its heads name the columns."""
    names = {column: column for column in REVIEW_COLUMNS}
    for column in REVIEW_COLUMNS:
        names |= dict.fromkeys((column_head(column).vi, column_head(column).en), column)
    columns: dict[str, int] = {}
    top = 0
    for row in islice(grid.values, MAX_TITLE_ROWS):
        texts = {grid.text(row, column): column for column in grid.filled_columns(row)}
        named = {names[text]: column for text, column in texts.items() if text in names}
        if len(named) >= len(REVIEW_COLUMNS) // 2 and named.keys() & {READING, CORRECTION}:
            columns = named | columns
            top = row
    if not columns:
        return None
    return [
        ReviewRow.of({name: grid.at(row, column) for name, column in columns.items()})
        for row in grid.values
        if row > top
    ]


def keeps_percents(rows: Iterable[ReviewRow]) -> bool:
    """Say whether 0.12.0 or later wrote *rows*. Older ones are read as before, since papers print their digest."""
    return any(PERCENTS in row.key for row in rows)


def unused_edit(box: Box, reason: str) -> Diagnostic:
    """Return the warning that an edit is not used."""
    return diagnostic(EDIT_NOT_USED, box.span, reason=word(f"rule_review.unused_{reason}"))


@define
class Reviewer:
    """Applies the rows of the worksheet to *covenant*; *cells* then lead to where each change was typed."""

    covenant: Body
    cells: dict[PathKey, Span]
    problems: list[Diagnostic] = field(factory=list)
    _changed: dict[str, list[tuple[Body, ReviewRow, Span]]] = field(factory=dict, init=False)
    _confirmed: list[tuple[Body, ReviewRow]] = field(factory=list, init=False)

    def apply(self, rows: Iterable[tuple[ReviewRow, str | None]]) -> None:
        """Apply each row to the criterion whose id stands beside it."""
        criteria = {
            str(criterion.get("id")): (path, criterion)
            for path, criterion in criteria_with_paths(self.covenant.get("contents"), ("contents",))
        }
        for row, name in rows:
            if name in criteria:
                self._apply(row, *criteria.pop(name))
            elif row.edits:
                self._not_used(row.edits[-1], "no_criterion")
        # Only now are all rules known, of which one may pay the bonus of another.
        for criterion, row in self._confirmed:
            self._question_unseen(criterion, row)
        for first, *others in self._changed.values():
            self._show(*first, [str(criterion.get("id")) for criterion, _, _ in others])

    def _not_used(self, box: Box, reason: str) -> None:
        self.problems.append(unused_edit(box, reason))

    def _apply(self, row: ReviewRow, path: PathKey, criterion: Body) -> None:
        review = {**row.key[REVIEW]}
        found = fingerprint(criterion)
        self._take_words(row, path, criterion, is_stale=not has_same_words(found, row.key["shown"]))
        choice = row.choice
        correction = self._correction(row, choice, criterion)
        if correction:
            assumptions = self._correct(correction, row, path, criterion, review)
            if assumptions is None:
                return
            self.problems += assumptions
            is_guess = bool(assumptions) and is_only_guessed(criterion, correction.text)
            if choice == "confirmed" and (is_guess or self._has_other_figures(criterion)):
                choice = None  # whoever typed the correction has not yet seen the doubt
                review.pop("confirmed", None)
                review.setdefault("open", _both(word("rule_review.corrected")))
        proposal = row.cells.get(CORRECTION)
        obstacle = None
        if _has_slot_rule(criterion) and not has_same_rule(found, row.key["shown"]):
            _forget_import(review)
            obstacle = "old_reading"
        elif review.get("proposed") and proposal and proposal.text:
            # It may mean the proposal or the reading, and the two give other points.
            obstacle = "blanks" if has_blanks(str(review["proposed"])) else "proposal_waits"
        if choice == "confirmed" and obstacle:
            self._not_used(row.cells[STATE], obstacle)
            choice = None
        if choice == "open":
            review.pop("confirmed", None)
            review.setdefault("open", _both(word("rule_review.reopened")))
        elif choice is not None:
            # What was changed on another worksheet has not been seen here, so it is not confirmed.
            is_seen = found == row.key["shown"]
            review["confirmed"] = fingerprint(criterion) if is_seen else row.key["shown"]
            if is_seen:
                review.pop("open", None)
                review.pop("proposed", None)
                self._confirmed.append((criterion, row))
        if review:
            criterion[REVIEW] = review
            self.cells[(*path, REVIEW)] = row.span
        if correction or not has_same_rule(found, row.key["shown"]):
            span = row.span if correction is None else correction.span
            rule = row.shared_rule or str(criterion.get("id"))
            self._changed.setdefault(rule, []).append((criterion, row, span))

    def _take_words(
        self, row: ReviewRow, path: PathKey, criterion: Body, *, is_stale: bool
    ) -> None:
        for idle in filter(None, map(row.edit, (NUMBER, POINTS, EXAMPLES))):
            self._not_used(idle, "shown_only")
        for column, key in ((TITLE, "title"), (WORDING, "wording")):
            box = row.edit(column)
            if box is None:
                if column in row.cells and not is_stale:
                    self.cells[(*path, key)] = row.cells[column].span
                continue
            if is_stale:
                self._not_used(box, "words_twice")
                continue
            self.cells[(*path, key)] = box.span
            if key == "title":
                criterion[key] = {**(criterion.get(key) or {}), "vi": box.text}
            elif box.text:
                criterion[key] = box.text
            else:
                criterion.pop(key, None)

    def _correction(self, row: ReviewRow, choice: str | None, criterion: Body) -> Box | None:
        """Return the new rule: that in the cell for it, the edited reading, or the one that a state asks for."""
        typed = [
            box for box in map(row.edit, (CORRECTION, READING)) if box is not None and box.text
        ]
        if choice is None and row.edit(STATE):
            self._not_used(row.cells[STATE], "state")
        elif choice == "proposed" and row.key[REVIEW].get("proposed"):
            typed = typed or [Box(row.key[REVIEW]["proposed"], row.span)]
        elif choice == "proposed":
            self._not_used(row.cells[STATE], "no_proposal")
        elif choice == "entered":
            typed.append(Box(_entered_by_person(criterion), row.span))
        for box in typed[1:]:
            if text_hash(box.text) != text_hash(typed[0].text):
                self._not_used(box, "rule_twice")
        if not typed or text_hash(typed[0].text) == row.key["cells"].get(READING):
            return None
        return typed[0]

    def _correct(
        self, box: Box, row: ReviewRow, path: PathKey, criterion: Body, review: Body
    ) -> list[Diagnostic] | None:
        """Replace the rule of a criterion. Return its assumptions, or None if it cannot be read."""
        if not has_same_rule(lines_fingerprint(criterion), row.key["lines"]):
            self._not_used(Box(None, self.cells[path]), "overruled")
        was_entered = all("core.graded" in line.values() for line in single_lines(criterion))
        if is_untitled_ready(criterion) and TITLE in row.cells:
            criterion["title"] = {"vi": row.cells[TITLE].text}
        try:
            assumptions = replace_rule(
                self.covenant,
                criterion,
                box.text,
                span=box.span,
                keeps_words=True,
                keeps_percents=keeps_percents([row]),
            )
        except SpecError as error:
            self.problems += error.diagnostics
            return None
        review.pop("proposed", None)
        # That a person was to apply the words does not show that they differ from the new rule.
        has_lapsed = was_entered and review.pop("confirmed", None)
        if has_lapsed or "open" in review:  # the doubts were about the old rule
            review["open"] = _both(word("rule_review.corrected"))
        # A plan that is left out is only warned of: `review` is part of the digest on signed papers.
        doubts = [one.values["reason"] for one in assumptions if one.code == RULE_ASSUMES]
        if doubts:
            review["open"] = _both(Text.joined("; ", doubts))
        replaced = [(*path, key) for key in (*SCORING_KEYS, "limits")]
        for place in [place for place in self.cells if place[: len(path) + 1] in replaced]:
            del self.cells[place]
        self.cells |= dict.fromkeys(replaced, box.span)
        return assumptions

    def _has_other_figures(self, criterion: Body) -> bool:
        """Say whether a new rule seems to have replaced a figure of the office's words."""
        alone = self._alone(criterion)
        if alone is None:
            return False
        compiled = next(alone.criteria)
        if changed_figure(compiled) is None:
            return False
        return verdict_on(compiled, criterion, alone).difference is not None

    def _question_unseen(self, criterion: Body, row: ReviewRow) -> None:
        """Take back a new confirmation that would hide a difference which nobody has seen."""
        now = fingerprint(criterion)
        # Whoever confirms the rule that the row shows, or types its words too, has compared the two.
        is_compared = has_same_rule(now, row.key["shown"]) or row.edit(WORDING)
        if (is_compared and not row.is_implied) or row.key[REVIEW].get("confirmed") == now:
            return
        alone = self._alone(criterion)
        if alone is None:
            return
        compiled = next(alone.criteria)
        covenant = evolve(alone, contents=(*alone.contents, *self._contents_with_bonuses))
        is_contradicted = contradicted_target(compiled, covenant) is not None
        if not (is_contradicted or row.is_implied):
            return
        difference = guessed_difference(compiled, covenant)
        if difference is None:
            return
        if UNSEEN in row.key:
            del criterion[REVIEW]["confirmed"]
            if not criterion[REVIEW]:
                del criterion[REVIEW]
        elif is_contradicted and row.is_implied:
            # An older workbook is only warned of: `review` is part of the digest on signed papers.
            warning = words_differ_warning(row.span, compiled.id, now, difference, is_guess=True)
            self.problems.append(warning)

    @cached_property
    def _contents_with_bonuses(self) -> list[Content]:
        """Each criterion with a line of bonus, compiled as a content of its own."""
        contents: list[Content] = []
        for _, criterion in criteria_with_paths(self.covenant.get("contents"), ()):
            has_bonus = any("bonus" in line for line in single_lines(criterion))
            if has_bonus and (alone := self._alone(criterion)):
                contents += alone.contents
        return contents

    def _alone(self, criterion: Body) -> Covenant | None:
        measures = measures_used_by(criterion, self.covenant.get("measures") or {})
        return compile_alone(criterion, measures)

    def _show(self, criterion: Body, row: ReviewRow, span: Span, others: Sequence[str]) -> None:
        """Tell the reading and the examples that the worksheet does not show yet; *others* changed with it."""
        measures = measures_used_by(criterion, self.covenant.get("measures") or {})
        alone = self._alone(criterion)
        scorer = None if alone is None else scorer_of(next(alone.criteria), alone)
        if scorer is None:
            return  # loading names the error, or the rule is a sector's
        whole = Text.each(lambda language: reading_of(criterion, measures, language) or "…")
        reading = _new_sentences(whole, row.key.get("sentences"))
        examples = Text.each(lambda language: "; ".join(example_texts(scorer, language)))
        if others:
            examples = _with_others(examples, others)
        self.problems.append(
            diagnostic(
                NEW_READING, span, criterion=criterion.get("id"), reading=reading, examples=examples
            )
        )


def _with_others(examples: Text, others: Sequence[str]) -> Text:
    """Return *examples* and the other criteria as one value, since stored warnings have no further one."""
    lead = word("rule_review.also_changed").filled(examples)
    room = LONGEST_LIST - max(len(lead.vi), len(lead.en))
    numbers = [Text.same(number) for number in others]
    named = truncated_list(numbers, ", ", word("rule_review.more_criteria"), room)
    return Text.joined("", [lead, named])


def _has_slot_rule(criterion: Body) -> bool:
    slot = criterion.get("registered")
    return isinstance(slot, dict) and "with" in slot


def _forget_import(review: Body) -> None:
    """Reopen an imported row without the reading, doubts and proposal of a rule that is gone."""
    review.pop("proposed", None)
    if review.pop("read", None) or "open" in review:
        review["open"] = _both(word("rule_review.corrected"))


def _new_sentences(reading: Text, shown: object) -> Text:
    """Return a reading on one line. A message cuts long values, so of a long one only what was not *shown* before."""
    rows = [
        Text(vi=vi, en=en)
        for vi, en in zip(reading.vi.split("\n"), reading.en.split("\n"), strict=True)
    ]
    if max(len(reading.vi), len(reading.en)) > LONGEST_LIST and isinstance(shown, list):
        new = [
            row for row in rows if text_hash(row.vi) not in shown and text_hash(row.en) not in shown
        ]
        if 0 < len(new) < len(rows):
            rows = [*new, word("rule_review.rest_as_before")]
    return Text.joined(" ", rows)


def _entered_by_person(criterion: Body) -> str:
    """Return the reading of a criterion of which a person enters the points."""
    effects = ["award"]
    if str(criterion.get("points")) == "0":
        keys = {key for line in single_lines(criterion) for key in line}
        effects = [effect for effect in ("bonus", "penalty") if effect in keys] or effects
    return "\n".join(say(f"reading.entered_{effect}", "vi") for effect in effects)


def _both(text: Text) -> dict[str, str]:
    return {"vi": text.vi, "en": text.en}


def criteria_with_paths(nodes: object, path: PathKey) -> Iterator[tuple[PathKey, Body]]:
    """Yield each scored criterion under *nodes* with its path."""
    for position, node in enumerate(nodes if isinstance(nodes, list) else ()):
        if isinstance(node, dict) and "criteria" in node:
            yield from criteria_with_paths(node["criteria"], (*path, position, "criteria"))
        elif isinstance(node, dict):
            yield (*path, position), node
