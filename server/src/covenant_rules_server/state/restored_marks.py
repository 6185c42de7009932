"""The marks that a unit gave before it was merged into another come back when that is undone.

The merger gave their rows up, so they are stored under `RETIRED` keys. Undoing it makes new rows for that juror, and
the edition renames the retired keys to those.
"""

from __future__ import annotations

from collections.abc import Mapping

from attrs import evolve

from covenant_rules_server.models import Figure, Sheet, Year
from covenant_rules_server.state.answers import Answer, Answers
from covenant_rules_server.state.keys import RETIRED, Key, period_of, split_period
from covenant_rules_server.state.meanings import meanings
from covenant_rules_server.state.mergers import BeforeMerger
from covenant_rules_server.state.renames import Renames
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.snapshots import Snapshot


def restored_keys(year: Year, sheet: int, old: Rules, new: Rules) -> dict[str, str]:
    """Return the new key of each retired one under which a former unit marked, if the *new* edition releases it."""
    released = old.successors.keys() & (new.titles.keys() - new.successors.keys())
    new_names: dict[str, str] = {}
    for unit in sorted(released):
        if before := BeforeMerger.of(sheet, unit):
            rows = _marks_by_row(new, unit)
            new_names |= {name: rows[row] for row, name in _marks_by_row(before.rules, unit).items() if row in rows}
    if not new_names:
        return {}
    retired: dict[str, str] = {}  # the later of two mergers counts
    for renames in Sheet.objects.filter(year=year, pk__lte=sheet).values_list("renames", flat=True):
        keys = renames.get("keys", {})
        retired = {key: stored for key, stored in retired.items() if stored not in keys}  # it came back before
        retired |= {key: stored for key, stored in keys.items() if stored.startswith(RETIRED)}
    restored = {}
    for old_key, stored in retired.items():
        key = Key.parse(old_key)
        if key.name in new_names and not old_key.startswith(RETIRED):
            restored[stored] = str(evolve(key, name=new_names[key.name]))
    return restored


def _marks_by_row(rules: Rules, juror: str) -> dict[object, str]:
    """Return the measures in which a *juror* marks, by the titles of their criteria and the headings above those."""
    names = (name for name, unit in rules.bloc.covenant.jurors.items() if unit == juror)
    return {(meanings(rules)[name].owners, meanings(rules)[name].place): name for name in names}


def with_restored_marks(snapshot: Snapshot, answers: Mapping[str, Answers], renames: Renames) -> dict[str, Answers]:
    """Return the *answers* of a round under a new edition, with the retired figures that its *renames* bring back."""
    restored = dict(answers)
    if not any(key.startswith(RETIRED) for key in renames.keys):
        return restored
    for figure in Figure.objects.filter(round=snapshot.round.holder_id, measure__startswith=RETIRED):
        unit = renames.unit(figure.unit)
        is_of_round = not snapshot.periods or period_of(figure.measure) in ("", *snapshot.periods)
        if is_of_round and unit in restored and split_period(figure.measure)[0] in renames.keys:
            answer = Answer(figure.value, figure.note, figure.pk, figure.pk)
            restored[unit] = restored[unit].updated(figure.stage, {renames.key(figure.measure): answer})
    return restored
