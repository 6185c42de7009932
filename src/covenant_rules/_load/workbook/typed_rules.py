"""Rules that an official types in Vietnamese into the cell that says how a row is scored."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import Any

from attrs import frozen

from covenant_rules._common.diagnostics import Diagnostic, Span, SpecError, diagnostic
from covenant_rules._common.semantics import CONFIRMED_RULES, undone
from covenant_rules._load.rule_text.open_rules import TYPED, from_words, stored_reason
from covenant_rules._load.rule_text.shared_rule import split_reading
from covenant_rules._load.rule_text.short_forms import text_around_shared_reference
from covenant_rules._load.rule_text.typed import replace_rule, scored_criteria
from covenant_rules._load.tabular.grid import Box
from covenant_rules._load.workbook.former_readings import check_former_reading

LINES_REPLACED = "W966"
# A choice from the list ends with the id of its rule, such as `core.declining` or `core.declining@1`.
_ENDS_WITH_ID = re.compile(r"(?:.*\s)?[a-z_]\w*\.[a-z_][\w.]*(?:@\S+)?", re.ASCII | re.DOTALL)
# A digit, `điểm` (points), `tỷ lệ` (proportion), `chấm` (to score), a slash, or the end of a figure for information.
_ABOUT_POINTS = re.compile(r"\d|điểm|t[ỷỉ] lệ|chấm|/|: not scored", re.IGNORECASE)
_ENTERED = ("core.graded", "core.levels")  # the rules by which a person gives the points


@frozen
class TypedRule:
    """The words in the row of a *criterion*, or in that of one *line* of it."""

    box: Box
    criterion: dict[str, Any]
    line: dict[str, Any] | None


def is_typed(box: Box) -> bool:
    """Say whether a cell states a rule in words, instead of naming one from the list.

    Such words are `Mỗi lần chậm trừ 1 điểm` (each delay takes 1 point), the fixed sentence of a target, or
    `theo quy tắc chung` (as the shared rule says).
    """
    is_target_sentence = bool(split_reading(box.text))
    if is_target_sentence or text_around_shared_reference(box.text) is not None:
        return True
    # Free words count as a rule if they speak of numbers or points. A choice from the list may do so too, but it
    # ends with the id of its rule.
    has_several_words = box.problem is None and re.search(r"[\s/]", box.text) is not None
    if not (has_several_words and _ABOUT_POINTS.search(box.text)):
        return False
    return not _ENDS_WITH_ID.fullmatch(box.text)


def apply_typed_rules(
    covenant: dict[str, Any],
    rules: Sequence[TypedRule],
    *,
    keeps_words: bool,
    keeps_percents: bool,
    by_clause: bool,
) -> Iterator[Diagnostic]:
    """Give each criterion the lines of its typed rule; yield the errors and warnings.

    With *keeps_words*, the typed text does not replace the criterion's wording.
    With *keeps_percents*, a per cent of the standard points is stored as such, and not in points.
    With *by_clause*, a sentence keeps the rule that it had in an earlier release.
    """
    for rule in rules:
        if rule.line is None:  # a rule in the criterion's own row replaces all of its lines
            yield from replaced_lines(rule.criterion, rule.box.span)
        if by_clause:
            yield from check_former_reading(covenant, rule.criterion, rule.box, rule.line)
        try:
            replacement = replace_rule(
                covenant,
                rule.criterion,
                rule.box.text,
                line=rule.line,
                span=rule.box.span,
                keeps_words=keeps_words,
                keeps_percents=keeps_percents,
                by_clause=by_clause,
            )
        except SpecError as error:
            yield from error.diagnostics
            continue
        yield from replacement.warnings
        review = rule.criterion.get("review", {})
        replacement.leave_open(review)
        if review and not undone(CONFIRMED_RULES):  # it changes the digest
            rule.criterion["review"] = review


def mark_as_once_settled(covenant: dict[str, Any]) -> None:
    """Mark the typed rules of a workbook of 0.26.0 or earlier, which scored them without a confirmation.

    They stay open, like the rows that such a release imported. But they hold up no later year.
    """
    for criterion in scored_criteria(covenant.get("contents")):
        review = criterion.get("review") or {}
        if review.get("open") == stored_reason(from_words()):
            del review["open"]
            review.setdefault("read", TYPED)


def replaced_lines(criterion: dict[str, Any], span: Span) -> Iterator[Diagnostic]:
    """Warn that the cell at *span* replaces the lines of a criterion, unless they only took entered points."""
    lines = criterion.get("lines") or []
    is_entered = len(lines) == 1 and any(name in lines[0].values() for name in _ENTERED)
    if lines and not is_entered:
        yield diagnostic(LINES_REPLACED, span, criterion=criterion.get("id"), count=len(lines))
