"""The saved figures that a new edition keeps, and the *misfits* that it cannot keep. Nothing is saved here."""

from __future__ import annotations

from collections.abc import Container, Iterator, Mapping

import covenant_rules as cr
from attrs import frozen
from django.utils.translation import gettext as _

from covenant_rules_server.advice import explain
from covenant_rules_server.models import Round
from covenant_rules_server.state import results
from covenant_rules_server.state.answers import FINAL, SELF, Answer, Answers
from covenant_rules_server.state.keys import Key
from covenant_rules_server.state.meanings import indicators
from covenant_rules_server.state.questions import key_title, reserved_keys
from covenant_rules_server.state.renames import Renames
from covenant_rules_server.state.reports import InvalidFiguresError, stored_reading
from covenant_rules_server.state.restored_marks import with_restored_marks
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.warnings import of_group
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

    def reason_for_unit(self, rules: Rules) -> str:
        """Return why the form goes back. The full *reason* may quote the value, which for a mark may be sealed."""
        row = key_title(rules, self.key)
        if Key.parse(self.key).stem in rules.bloc.covenant.jurors:
            return _("Điểm chấm chéo ở “{}” đã bị xóa, và sẽ được ghi lại.").format(row)
        if self.stage == FINAL:
            return _("Số của thẩm định ở “{}” đã bị xóa, và thẩm định sẽ ghi lại.").format(row)
        return f"“{row}”: {self.reason}"


def carry_answers_over(
    snapshot: Snapshot, new: Rules, round_rules: Rules, renames: Renames
) -> tuple[dict[str, Answers], list[Misfit]]:
    """Return each unit's saved answers as the new edition would keep them, and the figures that it would clear.

    A figure is cleared if only jurors may enter it from now on, if the indicator that it was for is replaced,
    or if the new rules refuse its value.
    """
    round_ = snapshot.round
    old = snapshot.rules
    answers = {unit: Answers(unit, own={}, decided={}) for unit in new.titles}  # units that the edition adds have none
    answers |= {renames.unit(unit): renames.answers(snapshot.answers(unit)) for unit in old.titles}
    answers = with_restored_marks(snapshot, answers, renames)
    newly_reserved = reserved_keys(new) - set(map(renames.key, reserved_keys(old)))
    old_registrations = {renames.unit(unit): registration for unit, registration in old.registrations.items()}
    set_aside = {
        (renames.unit(stated.unit), stated.stage, renames.key(stated.key))
        for registration in old.bloc.registrations
        for stated in stored_reading(old, results.group_of(snapshot, registration.unit)).set_aside
    }
    misfits = []
    for registration in new.bloc.registrations:
        unit = registration.unit
        misfits += _clear_reserved(round_, newly_reserved, answers, unit)
        misfits += _clear_replaced(round_, old_registrations.get(unit, registration), registration, answers)
        misfits += _clear_refused(round_, round_rules, unit, answers, set_aside)
    return answers, misfits


def new_warnings(snapshot: Snapshot, rules: Rules, answers: Mapping[str, Answers]) -> Iterator[str]:
    """Yield what the new *rules* say against saved figures that they keep, such as that one no longer counts."""
    units = (registration.unit for registration in snapshot.rules.bloc.registrations)
    groups = (results.group_of(snapshot, unit) for unit in units)
    known = {warning.message("vi") for group in groups for warning in _objections(snapshot.rules, group)}
    for registration in rules.bloc.registrations:
        group = tuple(answers[member] for member in rules.scored_together(registration.unit))
        warnings = (warning for warning in _objections(rules, group) if warning.message("vi") not in known)
        yield from explain(warnings, names=rules.names).splitlines()


def _objections(rules: Rules, group: tuple[Answers, ...]) -> list[cr.Diagnostic]:
    return [*stored_reading(rules, group).refusals, *of_group(rules, group)]


def _clear_reserved(round_: Round, reserved: frozenset[str], answers: dict[str, Answers], unit: str) -> list[Misfit]:
    """Clear in *answers*, and return, what a unit entered for criteria that its jurors decide from now on."""
    reason = _("Mục này do người chấm chéo hoặc thường trực ghi.")
    misfits = [
        Misfit(round_, unit, SELF, key, answer.value, reason)
        for key, answer in answers[unit].own.items()
        if reserved and answer.value and Key.parse(key).stem in reserved
    ]
    if misfits:
        answers[unit] = answers[unit].updated(SELF, {misfit.key: Answer() for misfit in misfits})
    return misfits


def _clear_replaced(
    round_: Round, old: cr.Registration, new: cr.Registration, answers: dict[str, Answers]
) -> list[Misfit]:
    """Clear in *answers*, and return, the results of targets in whose place a unit registers something else.

    If its own target "Forest planted" becomes "Roads built", the measure stays, but the hectares in it are no roads.
    """
    old_titles = indicators(old)
    new_titles = indicators(new)
    replaced = {name for name in old_titles.keys() & new_titles.keys() if old_titles[name].vi != new_titles[name].vi}
    if not replaced:
        return []
    message = _("{} đã ghi kết quả cho chỉ tiêu “{}”, không phải cho “{}”.")
    misfits = []
    for stage in (SELF, FINAL):
        for key, answer in answers[new.unit].at(stage).items():
            measure = Key.parse(key).stem
            if answer.value and measure in replaced:
                reason = message.format(spoken(new.title), spoken(old_titles[measure]), spoken(new_titles[measure]))
                misfits.append(Misfit(round_, new.unit, stage, key, answer.value, reason))
                answers[new.unit] = answers[new.unit].updated(stage, {key: Answer()})
    return misfits


def _clear_refused(
    round_: Round, rules: Rules, unit: str, answers: dict[str, Answers], set_aside: Container[tuple[str, str, str]]
) -> list[Misfit]:
    """Clear in *answers*, and return, the figures that the rules refuse of a unit and of those merged into it.

    The figures are read again after each clearing, until the library takes the rest. Stated points that were
    *set_aside* before the edition stay as they are; each is named by its unit, stage and key.
    """
    misfits: list[Misfit] = []
    while True:
        group = tuple(answers[member] for member in rules.scored_together(unit))
        refused = _refused_figures(round_, rules, group, set_aside)
        if not refused:
            return misfits
        for misfit in refused:
            answers[misfit.unit] = answers[misfit.unit].updated(misfit.stage, {misfit.key: Answer()})
        misfits += refused


def _refused_figures(
    round_: Round, rules: Rules, group: tuple[Answers, ...], set_aside: Container[tuple[str, str, str]]
) -> list[Misfit]:
    """Return each figure of a *group* that its author could not save under these rules."""

    def misfit(member: Answers, stage: str, key: str, reasons: list[cr.Diagnostic]) -> Misfit:
        return Misfit(round_, member.unit, stage, key, member.at(stage)[key].value, explain(reasons, names=rules.names))

    try:
        reading = stored_reading(rules, group)
    except InvalidFiguresError as error:
        refused = [
            misfit(member, error.stage, key, error.by_key[key])
            for member in group
            for key, answer in member.at(error.stage).items()
            if key in error.by_key and answer.value
        ]
        if not refused:  # the error stands at no figure that could be cleared
            raise
        return refused
    return [
        misfit(member, stage, key, [reason])
        for member in group
        for stage in (SELF, FINAL)
        for key, reason in reading.contradictions(member, stage).items()
        if (member.unit, stage, key) not in set_aside
    ]
