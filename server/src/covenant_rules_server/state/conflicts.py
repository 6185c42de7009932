"""Try an entry before it is saved, so that nobody's entry blocks another's.

Points that were merely stated give way to figures that contradict them. If a unit stated 10 points and the appraiser
enters figures that allow only 8, the stated points are *displaced*: they are cleared, and the figures are saved.
Such points are named by their stage and key, as in `("self", "points:1.2")`.
"""

from __future__ import annotations

from collections.abc import Mapping

import covenant_rules as cr
from attrs import frozen

from covenant_rules_server.state import results
from covenant_rules_server.state.answers import SELF, Answer, Answers
from covenant_rules_server.state.keys import Key, Prefix, period_of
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
    """Return which *changes* to the form of a unit can be saved, and which stated points they displace.

    The figures of a month count for the year-end too, so they are tried in both rounds.
    """
    rounds = [snapshot]
    if year_end := snapshot.round.part_of:
        rounds.insert(0, snapshot.of_round(year_end))
    # A juror's mark always replaces the points that the unit stated for a cross-scored criterion.
    displaced = _self_stated_juror_points(snapshot, unit) if as_juror else []
    problems: dict[str, str] = {}
    for tried_round in rounds:
        remaining = {key: answer for key, answer in changes.items() if key not in problems}
        # Clear contradicted points and look again, until no more can give way.
        while remaining and (contradicted := _contradicted_points(tried_round, unit, stage, remaining, displaced)):
            # A writer who contradicts their own points on the same form is told so, and corrects one of the two.
            giving_way = [
                (points_stage, key)
                for points_stage, key in contradicted
                if as_juror or not _is_writers_own(snapshot, tried_round.answers(unit), stage, points_stage, key)
            ]
            if not giving_way:
                break
            displaced += giving_way
        # With those points out of the way, the library says which changes it still refuses.
        group = _group_without(tried_round, unit, displaced)
        reports, refused = try_changes(tried_round.rules, group, unit, stage, remaining)
        problems |= refused
    # If nothing is saved, no points need to give way.
    accepted_keys = changes.keys() - problems.keys()
    return Trial(reports, problems, displaced if accepted_keys else [])


def _self_stated_juror_points(snapshot: Snapshot, unit: str) -> list[tuple[str, str]]:
    """Return the points that a unit gave itself for what jurors decide, as earlier versions let it."""
    stated = []
    for key, answer in snapshot.answers(unit).own.items():
        parsed = Key.parse(key)
        # Where months have rounds, a mark on the year-end form leaves the points of those months alone.
        is_of_round = parsed.period == snapshot.round.period or not snapshot.round.parts.exists()
        is_stated_points = answer.value and parsed.prefix == Prefix.POINTS
        if is_stated_points and parsed.stem in reserved_keys(snapshot.rules) and is_of_round:
            stated.append((SELF, key))
    return stated


def _group_without(snapshot: Snapshot, unit: str, displaced: list[tuple[str, str]]) -> tuple[Answers, ...]:
    """Return the answers of a unit with the *displaced* points cleared, among those of units merged with it."""
    cleared = snapshot.answers(unit)
    for stage, key in displaced:
        if snapshot.round.period in ("", period_of(key)):  # what is cleared of the whole year reaches no month
            cleared = cleared.updated(stage, {key: Answer()})
    return tuple(cleared if answers.unit == unit else answers for answers in results.group_of(snapshot, unit))


def _contradicted_points(
    snapshot: Snapshot, unit: str, stage: str, changes: Mapping[str, Answer], displaced: list[tuple[str, str]]
) -> list[tuple[str, str]]:
    """Return the stage and key of the unit's saved stated points that the new figures in *changes* make impossible.

    The library is given the form with those figures and without the points that are *displaced* already.
    Its errors then show which further points cannot stay.
    """
    saved = snapshot.answers(unit)
    has_stated_points = any(Key.parse(key).prefix == Prefix.POINTS for key in (*saved.own, *saved.decided))
    if not has_stated_points:
        return []
    # Points that the changes themselves state are left out, since they displace nothing.
    figure_changes = {
        key: answer for key, answer in changes.items() if Key.parse(key).prefix != Prefix.POINTS or not answer.value
    }
    group = tuple(
        answers.updated(stage, figure_changes) if answers.unit == unit else answers
        for answers in _group_without(snapshot, unit, displaced)
    )
    contradicted = []
    try:
        read_reports(snapshot.rules, group)
    except InvalidFiguresError as error:
        for key, diagnostics in error.by_key.items():
            is_saved_and_impossible = diagnostics[0].code == IMPOSSIBLE_POINTS and key in saved.at(error.stage)
            is_overwritten = key in changes and error.stage == stage  # the writer is replacing these points anyway
            if is_saved_and_impossible and not is_overwritten and (error.stage, key) not in displaced:
                contradicted.append((error.stage, key))
    return contradicted


def _is_writers_own(snapshot: Snapshot, saved: Answers, writer_stage: str, points_stage: str, key: str) -> bool:
    """Say whether whoever writes at *writer_stage* entered these points, on the form that they are filling in."""
    if snapshot.round.period not in ("", period_of(key)):  # they are not on this month's form
        return False
    # Without a decision, the points that count at the final stage are still the unit's.
    author_stage = points_stage if key in saved.decided else SELF
    return writer_stage == points_stage == author_stage
