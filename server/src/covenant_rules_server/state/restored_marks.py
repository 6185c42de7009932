"""The marks that a unit gave before it was merged into another come back when that is undone.

The merger gave their rows up, so they are stored under `RETIRED` keys. Undoing it makes new rows for that juror, and
the edition renames the retired keys to those.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from attrs import evolve, frozen

from covenant_rules_server.models import Figure, Sheet, Year
from covenant_rules_server.state.answers import Answer, Answers
from covenant_rules_server.state.keys import RETIRED, Key, period_of, split_period
from covenant_rules_server.state.mergers import BeforeMerger
from covenant_rules_server.state.renames import Renames
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.snapshots import Snapshot


@frozen
class RestoredRow:
    """The measure in which a *juror* marked in a criterion before its merger, and the one in which it does again."""

    juror: str
    old_name: str
    new_name: str
    old_criterion: Any
    new_criterion: Any


def restored_rows(year: Year, sheet: int, old: Rules, new: Rules, renames: Renames) -> Iterator[RestoredRow]:
    """Yield the rows of the former units that the *new* edition releases.

    A criterion may have another title or number by now, so it is recognised by the other jurors' measures.
    """
    released = old.successors.keys() & (new.titles.keys() - new.successors.keys())
    for unit in sorted(released):
        before = BeforeMerger.of(sheet, unit)
        if before is None:
            continue
        editions = Sheet.objects.filter(year=year, pk__gt=before.sheet, pk__lte=sheet)
        since = [*(Renames(**stored) for stored in editions.values_list("renames", flat=True)), renames]
        for old_name, old_criterion, old_marks in _rows_of(before.rules, unit):
            marks = old_marks
            for later in since:
                marks = set(map(later.key, marks))
            for new_name, new_criterion, new_marks in _rows_of(new, unit):
                if marks & (new_marks - {new_name}):
                    yield RestoredRow(unit, old_name, new_name, old_criterion, new_criterion)


def restored_keys(year: Year, sheet: int, rows: Iterable[RestoredRow]) -> dict[str, str]:
    """Return the new key of each retired one under which a former unit marked in some *rows*."""
    new_names = {row.old_name: row.new_name for row in rows}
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


def _rows_of(rules: Rules, juror: str) -> Iterator[tuple[str, Any, set[str]]]:
    """Yield each measure in which a *juror* marks, with its criterion and the measures of all jurors there."""
    covenant = rules.bloc.covenant
    for criterion in covenant.criteria:
        for line in criterion.lines:
            marks = covenant.jurors.keys() & set(line.measures)
            yield from ((name, criterion, marks) for name in marks if covenant.jurors[name] == juror)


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
