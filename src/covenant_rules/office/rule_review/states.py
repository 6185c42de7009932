"""The state of each criterion's review, and the warnings that follow from it."""

from __future__ import annotations

from collections.abc import Mapping
from enum import StrEnum
from typing import Any

from attrs import evolve, frozen

from covenant_rules.compiled.covenant import Covenant, Criterion
from covenant_rules.compiler.documents.problems import Document, PathKey, Problems
from covenant_rules.model.values import python_values
from covenant_rules.office.rule_review.figures import (
    changed_figure,
    contradicted_target,
    has_printed_cells,
    has_rule_in_title,
    left_out_plan,
    outdated_question,
)
from covenant_rules.office.rule_review.fingerprints import fingerprint, has_same_words
from covenant_rules.office.rule_text.plans import PAYING_BY_SIZE
from covenant_rules.text.diagnostics import OWN_HELP, Diagnostic, Span, diagnostic
from covenant_rules.text.language import Text, word

WORDS_DIFFER = "W905"
TO_BE_CONFIRMED = "W906"
MAX_NAMED = 12


class State(StrEnum):
    """How far the rule of a criterion can be trusted."""

    READ = "read"
    OPEN = "open"  # to be confirmed
    CONFIRMED = "confirmed"
    ENTERED = "entered"  # a person enters the points


@frozen
class Verdict:
    """The state of a criterion, how its words differ from its rule, and the doubts that keep it open."""

    state: State
    difference: Text | None = None
    doubt: Text | None = None


def verdict_on(criterion: Criterion, written: Mapping[str, Any], covenant: Covenant) -> Verdict:
    """Return the verdict on a compiled criterion, whose values in the file are *written*."""
    review = written.get("review") or {}
    now = fingerprint(written)
    is_confirmed = review.get("confirmed") == now
    earlier = [review[key] for key in ("read", "confirmed") if review.get(key)]
    doubt = _text(review.get("open"))
    difference = None
    if review.get("read") != now:
        difference, is_proved = _difference(criterion, covenant, is_confirmed=is_confirmed)
        if earlier and not (difference or is_proved or is_confirmed):
            if _has_words(criterion) and any(has_same_words(one, now) for one in earlier):
                difference = word("rule_review.rule_changed")
            else:
                doubt = doubt or word("rule_review.changed")
    # Earlier releases imported such rules as read. A confirmation does not make it right to pay for
    # the size of a bare figure, and a rule that a person wrote is doubted only for that.
    rules = {line.rule.id for line in criterion.lines}
    is_unseen = not (is_confirmed or doubt) and (
        review.get("read") == now or not rules.isdisjoint(PAYING_BY_SIZE)
    )
    if is_unseen or "core.percentage" in rules:
        difference = left_out_plan(criterion, covenant) or difference
    if is_confirmed:
        return Verdict(State.CONFIRMED, difference)
    if difference or doubt:
        return Verdict(State.OPEN, difference, doubt)
    lines = list(criterion.lines)
    is_entered = bool(lines) and all(line.rule.id == "core.graded" for line in lines)
    return Verdict(State.ENTERED if is_entered else State.READ)


def _has_words(criterion: Criterion) -> bool:
    return bool(criterion.wording) or has_rule_in_title(criterion)


def _difference(
    criterion: Criterion, covenant: Covenant, *, is_confirmed: bool
) -> tuple[Text | None, bool]:
    """Return how the words differ from the rule, if they do, and whether they are proved to agree."""
    comparison = None
    if criterion.wording:
        from covenant_rules.office.rule_review.agreement import compare_with_words  # noqa: PLC0415  (the grammar is slow to import)

        comparison = compare_with_words(criterion, covenant)
    if comparison is not None and comparison.difference is None and comparison.is_complete:
        return outdated_question(criterion, covenant), True
    is_whole = not (has_rule_in_title(criterion) or has_printed_cells(criterion.wording or ""))
    # Only where the words leave a choice does a person's confirmation outweigh our reading of them.
    counts = comparison is not None and is_whole and (comparison.is_certain or not is_confirmed)
    if comparison is not None and comparison.difference is not None and counts:
        return comparison.difference, False
    guess = None
    if not is_confirmed:
        guess = changed_figure(criterion) or contradicted_target(criterion, covenant)
    return guess or outdated_question(criterion, covenant), False


def guessed_difference(criterion: Criterion, covenant: Covenant) -> Text | None:
    """Return the difference between the words and the rule that a confirmation would end, or None."""
    difference, _ = _difference(criterion, covenant, is_confirmed=False)
    if difference is None:
        return None
    lasting, _ = _difference(criterion, covenant, is_confirmed=True)
    return None if difference == lasting else difference


def words_differ_warning(
    span: Span, criterion_id: str, to_confirm: str, reason: Text, *, is_guess: bool
) -> Diagnostic:
    """Return the warning that a criterion's words give another rule.

    A program confirms the rule with the fingerprint *to_confirm*. The help advises that only for a guess.
    """
    values: dict[str, Any] = {
        "criterion": criterion_id,
        "reason": reason,
        "fingerprint": to_confirm,
    }
    if is_guess and span.sheet is not None:
        values[OWN_HELP] = word("rule_review.confirm_in_cells")
    elif is_guess:
        values[OWN_HELP] = word("rule_review.confirm_in_values").filled(to_confirm)
    return diagnostic(WORDS_DIFFER, span, **values)


def _text(value: str | Mapping[str, str] | None) -> Text | None:
    if not value:
        return None
    if isinstance(value, str):
        return Text.same(value)
    return Text(vi=value.get("vi") or value["en"], en=value.get("en") or value["vi"])


def review_rules(covenant: Covenant, document: Document, problems: Problems) -> Covenant:
    """Warn of words that differ from their rule and of open rows; return *covenant* with a caution on each."""
    reviewed = {}
    open_rows: dict[str, PathKey] = {}
    places = problems.places
    for criterion in covenant.criteria:
        path = places.nodes[criterion.id]
        is_reviewed = (*path, "review") in places.values
        if not (is_reviewed or _has_words(criterion)):
            continue
        written = _written_at(document, path)
        verdict = verdict_on(criterion, written, covenant)
        if _is_read_whole(criterion, written):
            reviewed[criterion.id] = evolve(criterion, is_read_whole=True)
        if verdict.state is State.OPEN and is_reviewed:
            open_rows[criterion.id] = (*path, "review")
            reviewed[criterion.id] = evolve(criterion, caution=word("rule_review.caution_open"))
        if verdict.difference is not None:
            span = places.of(places.part(path, "wording", "title"))
            lasting = verdict_on(criterion, _confirmed(written), covenant).difference
            is_guess = verdict.difference != lasting
            problems.found.append(
                words_differ_warning(
                    span, criterion.id, fingerprint(written), verdict.difference, is_guess=is_guess
                )
            )
            reviewed[criterion.id] = evolve(criterion, caution=word("rule_review.caution_differs"))
    if open_rows:
        named = ", ".join([*open_rows][:MAX_NAMED]) + (", …" if len(open_rows) > MAX_NAMED else "")
        first = next(iter(open_rows.values()))
        problems.add(TO_BE_CONFIRMED, first, count=len(open_rows), criteria=named)
    return _with_criteria(covenant, reviewed) if reviewed else covenant


def _confirmed(written: Mapping[str, Any]) -> dict[str, Any]:
    """Return a criterion's values as they would be after a person's confirmation."""
    review = {**(written.get("review") or {}), "confirmed": fingerprint(written)}
    return {**written, "review": review}


def _is_read_whole(criterion: Criterion, written: Mapping[str, Any]) -> bool:
    """Say whether the lines are still those of an import that left nothing to a person."""
    review = written.get("review") or {}
    if review.get("open") or review.get("read") != fingerprint(written):
        return False
    rules = {line.rule.id for line in criterion.lines} - {"core.full"}
    return (
        bool(rules)
        and "core.graded" not in rules
        and not has_printed_cells(criterion.wording or "")
    )


def _written_at(document: Document, path: PathKey) -> dict[str, Any]:
    value: Any = document.value
    for key in path:
        value = value[key]
    return dict(python_values(value))


def _with_criteria(covenant: Covenant, reviewed: Mapping[str, Criterion]) -> Covenant:
    contents = tuple(
        evolve(content, criteria=tuple(reviewed.get(one.id, one) for one in content.criteria))
        for content in covenant.contents
    )
    return evolve(covenant, contents=contents)
