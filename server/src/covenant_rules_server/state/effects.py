"""What a new edition would do to the figures and results of a year."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

import covenant_rules as cr
from attrs import field, frozen
from django.utils.translation import gettext as _

from covenant_rules_server.advice import explain
from covenant_rules_server.errors import RefusedError
from covenant_rules_server.models import Round, Year
from covenant_rules_server.state import results
from covenant_rules_server.state.answers import FINAL, SELF, Answer, Answers
from covenant_rules_server.state.differences import Difference
from covenant_rules_server.state.keys import Key, Mark
from covenant_rules_server.state.levels import printed_levels
from covenant_rules_server.state.meanings import indicators, meanings
from covenant_rules_server.state.progress import progress_of_all
from covenant_rules_server.state.questions import reserved_keys
from covenant_rules_server.state.renames import Renames
from covenant_rules_server.state.reports import InvalidFiguresError, stored_reports
from covenant_rules_server.state.rules import Rules, rules_of_round
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.wording import spoken


@frozen
class Misfit:
    """A figure that the new edition refuses, under its new ids. It is cleared, and stays in the log."""

    round: Round
    unit: str
    stage: str
    key: str
    value: str
    reason: str


@frozen
class Move:
    """A unit whose result in a round changes; its appraisal or approval is *revoked* if it has one."""

    round: Round
    unit: str
    before: cr.Interval | None
    after: cr.Interval | None
    revoked: bool
    new_class: cr.Text | None = None


@frozen
class AwardChange:
    """A unit or person whose verdict on an award becomes *state*. It revokes no approval."""

    award: cr.Text
    who: cr.Text
    state: str


@frozen
class Effects:
    """All that the head sees before a new edition comes into force."""

    misfits: list[Misfit]
    moves: list[Move]
    awards: list[AwardChange] = field(factory=list)


def level_changes(old: Rules, new: Rules, renames: Renames) -> Iterator[Difference]:
    """Yield each target of a unit that a new edition sets, adjusts or drops."""
    new_keys = renames.between(old, new)
    taken = set(new_keys.values())
    former_ids = {renames.unit(unit): unit for unit in old.registrations}
    for registration in new.bloc.registrations:
        name = spoken(registration.title)
        former = former_ids.get(registration.unit)
        before = printed_levels(old, former) if former else {}
        after = printed_levels(new, registration.unit)
        for key, level in before.items():
            now = after.pop(new_keys.get(key, "" if key in taken else key), "—")
            if now != level:
                yield Difference(f"{name}, {spoken(meanings(old)[key].label)}", level, now)
        for key, level in after.items():
            yield Difference(f"{name}, {spoken(meanings(new)[key].label)}", "—", level)


def effects(year: Year, new: Rules, renames: Renames) -> Effects:
    """Score every round that has begun under both editions."""
    outcome = Effects([], [])
    for round_ in year.rounds.all():
        if round_.period and round_.period not in new.bloc.covenant.period_ids:
            raise RefusedError(_("Kỳ “{}” đã có đợt riêng: giữ mã của kỳ ấy trong giao ước.").format(round_.period))
        snapshot = Snapshot.of(round_)
        appraised = {unit for unit, progress in progress_of_all(snapshot).items() if progress.is_appraised}
        if round_.kind == Round.Kind.TARGETS:
            outcome.moves.extend(_changed_targets(snapshot, new, renames, appraised))
        elif appraised or (snapshot.version.figure and not round_.period):
            _score_round(snapshot, new, renames, appraised, outcome)
    return outcome


def _changed_targets(snapshot: Snapshot, new: Rules, renames: Renames, appraised: set[str]) -> Iterator[Move]:
    has_new_covenant = new.texts["covenant"] != snapshot.rules.texts["covenant"]
    new_keys = renames.between(snapshot.rules, new) if has_new_covenant else {}
    for unit in sorted(appraised):
        before = snapshot.rules.registrations[unit]
        after = new.registrations.get(renames.unit(unit))
        if after and after.unit == renames.unit(unit) and _signed(before, new_keys) != _signed(after, {}):
            yield Move(snapshot.round, after.unit, None, None, revoked=True)


def _signed(registration: cr.Registration, new_keys: Mapping[str, str]) -> object:
    """Return what an approval of targets vouches for; a renumbering does not change that."""
    levels = set()
    for (line_id, setting), level in registration.targets.items():
        key = str(Key(Mark.TARGET, line_id, setting))
        levels.add((new_keys.get(key, key), level))
    lines = (line for filling in registration.slots.values() for line in filling.lines)
    return levels, [(line.rule.id, dict(line.settings)) for line in lines]


def _score_round(snapshot: Snapshot, new: Rules, renames: Renames, appraised: set[str], outcome: Effects) -> None:
    round_ = snapshot.round
    reading = rules_of_round(new, round_.kind)
    answers = {unit: Answers(unit, {}, {}) for unit in new.titles}
    answers |= {renames.unit(unit): renames.answers(snapshot.answers(unit)) for unit in snapshot.rules.titles}
    reserved = reserved_keys(new) - set(map(renames.key, reserved_keys(snapshot.rules)))
    earlier = {renames.unit(unit): signed for unit, signed in snapshot.rules.registrations.items()}
    for registration in new.bloc.registrations:
        misfits = _clear_reserved(round_, reserved, answers, registration.unit)
        misfits += _clear_replaced(round_, earlier.get(registration.unit, registration), registration, answers)
        misfits += _clear_misfits(round_, reading, registration.unit, answers)
        if not round_.period:  # the year-end round holds the figures of periods
            outcome.misfits.extend(misfits)
    bloc, stage = results.decided_bloc(round_, new, results.read_all(reading, answers.__getitem__))
    standings = cr.score(bloc, stage=stage, period=round_.period or None)
    if round_.kind == Round.Kind.FINAL and (snapshot.rules.bloc.awards or bloc.awards):
        outcome.awards.extend(_award_changes(results.standings(snapshot), standings, renames))
    old_classes = _settled_classes(results.standings(snapshot)) if appraised else {}
    new_classes = _settled_classes(standings) if appraised else {}
    for unit in snapshot.rules.titles:
        if registered := new.registrations.get(renames.unit(unit)):
            before = results.scorecard(snapshot, unit, FINAL)
            after = standings[registered.unit].card
            name = new_classes.get(after.unit)
            new_class = None
            if after.unit in new_classes and name != old_classes.get(before.unit, name):
                new_class = bloc.awards.title(name) if name and bloc.awards else cr.Text.same("—")
            if _result(before) != _result(after) or new_class:
                outcome.moves.append(
                    Move(round_, renames.unit(unit), before.total, after.total, unit in appraised, new_class)
                )


def _award_changes(old: cr.Standings, new: cr.Standings, renames: Renames) -> Iterator[AwardChange]:
    """Yield those who lose an award or must wait for it, and then those who gain one."""
    before = cr.conclude(old)
    after = cr.conclude(new)
    states = {(verdict.name, verdict.who): verdict.state for verdict in after.verdicts}
    held = set()
    for award in before.awards:
        key = (award.name, renames.unit(award.unit))
        held.add(key)
        if states.get(key) != "given":
            yield AwardChange(before.policy.title(award.name), _name(before, award.unit), states.get(key, "refused"))
    for award in after.awards:
        if (award.name, award.unit) not in held:
            yield AwardChange(after.policy.title(award.name), _name(after, award.unit), "given")


def _name(conclusions: cr.Conclusions, who: str) -> cr.Text:
    """Return the name of a unit or a person."""
    people = (person.title for person in conclusions.policy.year.people if person.person == who)
    return next(people, None) or conclusions.standings[who].title


def _settled_classes(standings: cr.Standings) -> dict[str, str | None]:
    """Return the class of each unit, or None. One that merely waits, as for a unit that was added, is left out."""
    conclusions = cr.conclude(standings)
    classes = conclusions.classes
    waiting = results.undecided(conclusions, "class")
    return {result.unit: classes.get(result.unit) for result in standings if result.unit not in waiting}


def _result(card: cr.Scorecard) -> object:
    """Return what an approval vouches for. Ids, order and rows that give no points may change harmlessly."""
    criteria = sorted(str(earned.points) for earned in card.criteria.values() if earned.points.exact != 0)
    return card.total, card.status, len(card.vetoes), criteria


def _clear_reserved(round_: Round, reserved: frozenset[str], answers: dict[str, Answers], unit: str) -> list[Misfit]:
    """Clear in *answers* what a unit said of criteria that its jurors decide from now on."""
    reason = _("Mục này do người chấm chéo hoặc thường trực ghi.")
    misfits = [
        Misfit(round_, unit, SELF, key, answer.value, reason)
        for key, answer in answers[unit].own.items()
        if answer.value and Key.parse(key).subject in reserved
    ]
    if misfits:
        answers[unit] = answers[unit].updated(SELF, {misfit.key: Answer() for misfit in misfits})
    return misfits


def _clear_replaced(
    round_: Round, old: cr.Registration, new: cr.Registration, answers: dict[str, Answers]
) -> list[Misfit]:
    """Clear in *answers* the results of targets in whose place a unit registers something else."""
    before = indicators(old)
    after = indicators(new)
    message = _("{} đã ghi kết quả cho chỉ tiêu “{}”, không phải cho “{}”.")
    misfits = []
    for stage in (SELF, FINAL):
        for key, answer in answers[new.unit].at(stage).items():
            measure = Key.parse(key).subject
            if answer.value and measure in before.keys() & after.keys() and before[measure].vi != after[measure].vi:
                reason = message.format(spoken(new.title), spoken(before[measure]), spoken(after[measure]))
                misfits.append(Misfit(round_, new.unit, stage, key, answer.value, reason))
                answers[new.unit] = answers[new.unit].updated(stage, {key: Answer()})
    return misfits


def _clear_misfits(round_: Round, rules: Rules, unit: str, answers: dict[str, Answers]) -> list[Misfit]:
    """Clear in *answers* what the rules refuse of a unit and of those merged into it."""
    group = rules.scored_together(unit)
    misfits: list[Misfit] = []
    while True:
        try:
            stored_reports(rules, tuple(answers[member] for member in group))
        except InvalidFiguresError as error:
            refused = [
                Misfit(round_, member, error.stage, key, answer.value, explain(error.by_key[key], names=rules.names))
                for member in group
                for key, answer in answers[member].at(error.stage).items()
                if key in error.by_key and answer.value
            ]
            if not refused:
                raise
            for misfit in refused:
                answers[misfit.unit] = answers[misfit.unit].updated(misfit.stage, {misfit.key: Answer()})
            misfits += refused
        else:
            return misfits
