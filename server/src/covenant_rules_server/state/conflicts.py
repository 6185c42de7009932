"""Nobody's entry blocks another's: points that were merely stated give way to figures that contradict them."""

from __future__ import annotations

from collections.abc import Mapping

import covenant_rules as cr
from attrs import frozen

from covenant_rules_server.state import results
from covenant_rules_server.state.answers import SELF, Answer, Answers
from covenant_rules_server.state.keys import Key, Mark, period_of
from covenant_rules_server.state.questions import reserved_keys
from covenant_rules_server.state.reports import InvalidFiguresError, read_reports, try_changes
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.stated_points import IMPOSSIBLE_POINTS


@frozen
class Trial:
    """What saving some changes would come to.

    Attributes:
        reports: the reports of the round with the changes that can be saved.
        problems: why each other change cannot.
        displaced: the stage and key of the stated points that give way.
    """

    reports: cr.Bloc
    problems: dict[str, str]
    displaced: list[tuple[str, str]]


def try_entry(
    snapshot: Snapshot, unit: str, stage: str, changes: Mapping[str, Answer], *, as_juror: bool = False
) -> Trial:
    """Try changes in their round, and those of a month in the year-end too, which must stay readable."""
    forms = [snapshot]
    if snapshot.round.part_of:
        forms.insert(0, snapshot.of_round(snapshot.round.part_of))
    displaced = _own_points(snapshot, unit) if as_juror else []
    problems: dict[str, str] = {}
    for form in forms:
        remaining = {key: answer for key, answer in changes.items() if key not in problems}
        while remaining and (more := _contradicted(form, unit, stage, remaining, displaced)):
            # A writer who contradicts their own points on the same form is told so, and corrects one of the two.
            more = [entry for entry in more if as_juror or not _is_own(snapshot, form.answers(unit), stage, *entry)]
            if not more:
                break
            displaced += more
        reports, refused = try_changes(form.rules, _group(form, unit, displaced), unit, stage, remaining)
        problems |= refused
    return Trial(reports, problems, displaced if changes.keys() - problems.keys() else [])


def _own_points(snapshot: Snapshot, unit: str) -> list[tuple[str, str]]:
    """Return the points that a unit gave itself for what jurors decide, as earlier versions let it."""
    stated = []
    for key, answer in snapshot.answers(unit).own.items():
        parsed = Key.parse(key)
        is_here = parsed.period == snapshot.round.period or not snapshot.round.parts.exists()
        if answer.value and parsed.mark == Mark.POINTS and parsed.subject in reserved_keys(snapshot.rules) and is_here:
            stated.append((SELF, key))
    return stated


def _group(form: Snapshot, unit: str, displaced: list[tuple[str, str]]) -> tuple[Answers, ...]:
    own = form.answers(unit)
    for stage, key in displaced:
        if form.round.period in ("", period_of(key)):  # what is cleared of the whole year reaches no month
            own = own.updated(stage, {key: Answer()})
    return tuple(own if answers.unit == unit else answers for answers in results.group_of(form, unit))


def _contradicted(
    form: Snapshot, unit: str, stage: str, changes: Mapping[str, Answer], displaced: list[tuple[str, str]]
) -> list[tuple[str, str]]:
    """Return the saved points of a unit that the changes make impossible."""
    saved = form.answers(unit)
    if not any(Key.parse(key).mark == Mark.POINTS for key in (*saved.own, *saved.decided)):
        return []
    possible = {
        key: answer for key, answer in changes.items() if Key.parse(key).mark != Mark.POINTS or not answer.value
    }
    group = []
    for answers in _group(form, unit, displaced):
        if answers.unit == unit:
            group.append(answers.updated(stage, possible))
        else:
            group.append(answers)
    try:
        read_reports(form.rules, tuple(group))
    except InvalidFiguresError as error:
        return [
            (error.stage, key)
            for key, diagnostics in error.by_key.items()
            if diagnostics[0].code == IMPOSSIBLE_POINTS
            and key in saved.at(error.stage)
            and (error.stage, key) not in displaced
            and (key not in changes or error.stage != stage)
        ]
    return []


def _is_own(snapshot: Snapshot, saved: Answers, writer: str, stage: str, key: str) -> bool:
    """Say whether the writer entered these points, on the form that they are filling in."""
    if snapshot.round.period not in ("", period_of(key)):
        return False
    author = stage if key in saved.decided else SELF
    return writer == stage == author
