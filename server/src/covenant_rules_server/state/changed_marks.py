"""What a proposal says about the marks that jurors have given. Nothing is saved here."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from django.utils.translation import gettext as _

from covenant_rules_server.models import Year
from covenant_rules_server.state.keys import RETIRED, split_period
from covenant_rules_server.state.misfits import Misfit
from covenant_rules_server.state.publications import keeps_its_edition
from covenant_rules_server.state.renames import Renames
from covenant_rules_server.state.restored_marks import restored_rows
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.sealed_marks import Mark, marking_of
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.wording import points, spoken


def mark_notices(year: Year, new: Rules, renames: Renames, misfits: Sequence[Misfit]) -> Iterator[str]:
    """Yield what a *new* edition does to given marks, for each round and cross-scored criterion."""
    if not new.bloc.covenant.jurors:
        return
    yield from _restored_under_other_points(year, new, renames)
    for round_ in year.rounds.filter(part_of=None):
        snapshot = Snapshot.of(round_)
        if keeps_its_edition(snapshot):  # and so its marks
            continue
        cleared = {(misfit.unit, misfit.key) for misfit in misfits if misfit.round == round_}
        yield from (f"{round_}, {notice}" for notice in _notices_of_round(snapshot, new, renames, cleared))


def _restored_under_other_points(year: Year, new: Rules, renames: Renames) -> Iterator[str]:
    """Yield a notice for each row that got other points while a former unit, whose marks come back, was merged."""
    now = Snapshot.of(year.final_round())
    message = _("“{row}”: điểm chấm chéo của {juror} trở lại nguyên số, dù điểm chuẩn đã đổi từ {old} thành {new}.")
    with_marks = {split_period(new_key)[0] for key, new_key in renames.keys.items() if key.startswith(RETIRED)}
    for row in restored_rows(year, now.version.sheet, now.rules, new, renames):
        before = row.old_criterion
        after = row.new_criterion
        if row.new_name in with_marks and before.points != after.points:
            juror = spoken(new.titles[row.juror])
            yield message.format(
                row=spoken(after.title), juror=juror, old=points(before.points), new=points(after.points)
            )


def _notices_of_round(snapshot: Snapshot, new: Rules, renames: Renames, cleared: set[Mark]) -> Iterator[str]:
    """Yield a notice for the fixed marks that are asked again, and for the marks that stay under other points.

    A mark is asked again if it is *cleared*, or if its row is given up while its juror gets a new one.
    """
    old = snapshot.rules
    jurors = old.bloc.covenant.jurors
    fixed = marking_of(snapshot).fixed
    carried = set(map(renames.key, jurors))
    with_new_rows = {juror for name, juror in new.bloc.covenant.jurors.items() if name not in carried}
    asked_again = defaultdict(list)
    rescaled = defaultdict(list)
    for unit, key in _given_marks(snapshot, jurors):
        juror = jurors[split_period(key)[0]]
        new_key = renames.key(key)
        before = _criterion_of(old, key)
        after = _criterion_of(new, new_key)
        is_replaced = new_key.startswith(RETIRED) and renames.unit(juror) in with_new_rows
        if before is None or renames.unit(unit) not in new.titles:
            continue
        if is_replaced or (renames.unit(unit), new_key) in cleared:
            if key in fixed.get(unit, ()):
                asked_again[spoken(before.title)].append(juror)
        elif after is not None and after.points != before.points:
            rescaled[spoken(after.title), points(before.points), points(after.points)].append(juror)

    message = _(
        "“{row}”: {count} điểm chấm chéo đã chốt của {jurors} sẽ được hỏi lại, dù họ đã xem được điểm của đơn vị khác."
    )
    for row, givers in asked_again.items():
        yield message.format(row=row, count=len(givers), jurors=_names(old, givers))
    message = _(
        "“{row}”: điểm chuẩn đổi từ {old} thành {new}, còn {count} điểm chấm chéo của {jurors} vẫn giữ nguyên số. "
        "Điểm nào đã chốt thì chỉ thường trực sửa được, kèm lý do."
    )
    for (row, old_points, new_points), givers in rescaled.items():
        yield message.format(row=row, old=old_points, new=new_points, count=len(givers), jurors=_names(old, givers))


def _given_marks(snapshot: Snapshot, jurors: Mapping[str, str]) -> Iterator[Mark]:
    if not jurors:
        return
    for unit in snapshot.rules.titles:
        for key, answer in snapshot.answers(unit).own.items():
            if answer.value and split_period(key)[0] in jurors:
                yield unit, key


def _criterion_of(rules: Rules, key: str) -> Any:
    """Return the criterion that counts a mark in the period of its *key*, or None."""
    covenant = rules.bloc.covenant
    measure, period_id = split_period(key)
    days = [period.valid for period in covenant.periods if period.id == period_id]
    in_force = (criterion for criterion in covenant.criteria if all(map(criterion.valid.meets, days)))
    return next(
        (criterion for criterion in in_force if any(measure in line.measures for line in criterion.lines)), None
    )


def _names(rules: Rules, units: Sequence[str]) -> str:
    return ", ".join(spoken(title) for unit, title in rules.titles.items() if unit in units)
