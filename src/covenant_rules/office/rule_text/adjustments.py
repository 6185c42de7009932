"""The lines that add points to the standard, or take them from it."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from fractions import Fraction
from itertools import groupby
from typing import Any

from attrs import evolve

from covenant_rules.formula.table import Band
from covenant_rules.office.rule_text.awards import percent_quantity
from covenant_rules.office.rule_text.naming import name_of
from covenant_rules.office.rule_text.statements import Clause, NotUnderstoodError, Origin
from covenant_rules.office.rule_text.steps import step_line
from covenant_rules.office.rule_text.vocabulary import ORDINAL, RANK, SUM_LEVEL, search_pattern
from covenant_rules.office.rule_text.writer import Writer, WrittenLine, case_title, count_title

ONE_CASE = Band(Fraction(1), Fraction(1))
_BEFORE_FIGURE = r"(?:\b(?:đạt|có|từ|trên|dưới|đến|quá) |[<>≥≤]=? ?)*\d"


def adjustment_lines(writer: Writer, clauses: Sequence[Clause]) -> Iterator[WrittenLine]:
    """Yield a line for each bonus or penalty; those of which only one counts share a line."""
    for choice, grouped in groupby(clauses, lambda clause: clause.choice):
        group = list(grouped)
        if choice is None:
            for run in _runs(group):
                yield from _run_lines(writer, run)
        elif len({clause.sign for clause in group}) > 1:
            writer.note(choice, "not_understood")
            yield from adjustment_lines(writer, [evolve(clause, choice=None) for clause in group])
        elif not _is_one_list(group):
            members = [line.body for run in _runs(group) for line in _run_lines(writer, run)]
            yield WrittenLine({"best_of": members}, tuple(group))
        else:
            line = writer.choice(str(group[0].sign), group, choice.name, choice.title)
            yield _written(line, group)


def _is_one_list(clauses: Sequence[Clause]) -> bool:
    if any(clause.is_entered or clause.at_most or clause.is_veto for clause in clauses):
        return False
    return len({clause.list_of for clause in clauses}) == 1


def _runs(clauses: Sequence[Clause]) -> list[list[Clause]]:
    runs: list[list[Clause]] = []
    for clause in clauses:
        if runs and _continues(runs[-1][-1], clause):
            runs[-1].append(clause)
        else:
            runs.append([clause])
    return runs


def _continues(before: Clause, clause: Clause) -> bool:
    """Say whether two clauses are about the same figure."""
    if before.sign != clause.sign or before.is_entered or clause.is_entered or before.is_veto:
        return False
    if before.lead != clause.lead:
        return False
    if _are_ranks(before, clause):
        return True
    are_sums = _is_sum_level(before) and _is_sum_level(clause)
    if are_sums and _subject(clause) in ("", _subject(before)):
        return True
    if before.threshold is None or (before.rate and not before.rate.is_implied):
        return False
    if clause.rate and not clause.rate.is_implied:
        band = before.threshold.band
        is_rising = clause.rate.unit == "%" and clause.rate.direction == "above"
        return (
            is_rising and before.threshold.unit == "%" and band.high is None and not band.with_low
        )
    if clause.threshold is None or clause.threshold.band == before.threshold.band:
        return False
    if clause.origin.title:  # rows of their own may count different things
        return (clause.threshold.words, clause.list_of) == (before.threshold.words, before.list_of)
    return len({before.threshold.unit, clause.threshold.unit} - {""}) <= 1


def _is_sum_level(clause: Clause) -> bool:
    """Say whether a clause holds once, for a range of money."""
    return not clause.rate and search_pattern(SUM_LEVEL, clause.condition) is not None


def _subject(clause: Clause) -> str:
    """Return the words before the figure of a level, which say what it measures."""
    before = re.split(_BEFORE_FIGURE, clause.condition.casefold(), maxsplit=1)[0]
    return before.strip(" :,")


def _may_add_up(run: Sequence[Clause]) -> bool:
    """Say whether levels of which one is chosen could also be meant to count together."""
    if _are_ranks(*run[:2]) or any(
        search_pattern("trừ (?:thêm|tiếp)", one.text) for one in run[1:]
    ):
        return True
    subjects = sorted(filter(None, map(_subject, run)), key=len)
    return any(subjects[0] not in subject for subject in subjects)


def _are_ranks(before: Clause, clause: Clause) -> bool:
    """Say whether one sentence names bonuses for several ranks of the same honour."""
    if clause.opens or clause.sign != "bonus" or before.rate or clause.rate:
        return False
    return all(search_pattern(RANK, one.condition) for one in (before, clause))


def _run_lines(writer: Writer, run: Sequence[Clause]) -> Iterator[WrittenLine]:
    first = run[0]
    last = run[-1]
    effect = str(first.sign)
    if first.share or first.round_to or first.is_for_all:
        raise NotUnderstoodError(first.origin, "clause", first.text)
    if len(run) == 1:
        if first.points or first.is_veto:
            yield _written(_single_line(writer, first), run)
    elif last.rate and not last.rate.is_implied:
        if len(run) > 2 or first.threshold is None:  # noqa: PLR2004  (a threshold, then its steps)
            raise NotUnderstoodError(last.origin, "clause", last.text)
        measure = writer.declare(
            first.origin.name, first.origin.title or first.text, percent_quantity()
        )
        settings = {
            "over": first.threshold.band.low,
            "first": first.points,
            "step": last.rate.step,
            "each": last.points,
        }
        most = {"at_most": last.at_most} if last.at_most else {}
        line = {effect: "core.stepped", **most, "with": settings, "from": {"value": measure}}
        yield _written(line, run)
    else:
        if _may_add_up(run):
            writer.note(first.origin, "one_level")
        label = first.condition.rpartition(":")[0] if _is_sum_level(first) else ""
        around = first.list_of or Origin(title=first.lead or label)
        yield _written(writer.choice(effect, run, around.name, around.title), run)


def _single_line(writer: Writer, clause: Clause) -> dict[str, Any]:
    effect = str(clause.sign)
    name = clause.origin.name
    title = clause.origin.title or clause.text
    if clause.is_veto:
        source = {"count": writer.count(name, title)}
        return {"veto": "core.if_any", "with": {"lose": 1}, "from": source}
    if clause.is_entered:
        return writer.entered(effect, clause.points, name, title)
    if clause.rate:
        return rate_line(writer, effect, clause)
    if effect == "bonus":
        question = name_of(clause) if clause.origin.is_beside else ""
        source = {"met": writer.declare(name, question or title, {"unit": "yes_no"})}
        return {effect: "core.yes_no", "with": {"yes": clause.points, "no": 0}, "from": source}
    source = {"count": writer.count(name, case_title(clause))}
    return {effect: "core.if_any", "with": {"lose": clause.points}, "from": source}


def rate_line(writer: Writer, effect: str, clause: Clause) -> dict[str, Any]:
    """Return the line for so many points for each case, or for each step from nothing."""
    rate = clause.rate
    assert rate is not None
    name = clause.origin.name
    is_own_words = not clause.origin.title
    if rate.is_step and clause.threshold and not rate.is_implied:
        raise NotUnderstoodError(clause.origin, "clause", clause.text)
    if rate.is_step and not (rate.unit == "%" and rate.direction):
        writer.note(clause.origin, "whole_steps")
        title = clause.origin.title or clause.text
        if rate.unit == "%":
            measure = writer.declare(name, title, percent_quantity())
        else:
            measure = writer.count(name, title, 100 * rate.step)
        return step_line(effect, "core.exceed_points", clause, 0, measure)
    if rate.is_step and is_own_words:
        writer.note(clause.origin, "counted_steps")
    elif search_pattern(ORDINAL, clause.condition) or (
        is_own_words and clause.threshold and clause.threshold.band != ONE_CASE
    ):
        writer.note(clause.origin, "counted_beyond", clause.condition)
    if not clause.points:  # "không gửi: 0 điểm, tối đa 1 điểm" (not sent: 0 points, at most 1)
        raise NotUnderstoodError(clause.origin, "clause", clause.text)
    needed = (clause.at_most or Fraction()) / clause.points
    source = {"count": writer.count(name, count_title(clause, writer.title), needed)}
    most = {"at_most": clause.at_most} if clause.at_most else {}
    return {effect: "core.per_case", **most, "with": {"each": clause.points}, "from": source}


def _written(line: dict[str, Any], clauses: Sequence[Clause]) -> WrittenLine:
    if clauses[0].only_if_full and "veto" not in line:
        effect, *rest = line.items()
        line = dict([effect, ("only_if", "full"), *rest])
    return WrittenLine(line, tuple(clauses))
