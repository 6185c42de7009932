"""The disputes and the attached files of a round, which bear on how far each of its forms is."""

from __future__ import annotations

from collections import defaultdict
from typing import NamedTuple

from covenant_rules_server.models import Evidence, Opinion
from covenant_rules_server.state.caching import MAX_YEARS, cached
from covenant_rules_server.state.renames import LaterRenames
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.snapshots import Snapshot, last_id


class Dispute(NamedTuple):
    """The key and the id of a figure with which a peer, or its own unit, disagrees."""

    key: str
    figure: int


class OtherActs(NamedTuple):
    """What bears on the state of a form besides its figures and signatures: *disputes*, and the attached *files*."""

    disputes: tuple[Dispute, ...] = ()
    files: tuple[Evidence, ...] = ()


def other_acts(snapshot: Snapshot) -> dict[str, OtherActs]:
    """Return the disputes and files of each unit that has any, as they are now."""
    holder = snapshot.round.holder_id
    last_opinion = last_id(Opinion.objects.filter(round=holder))
    last_file = last_id(Evidence.objects.filter(round=holder))
    return _other_acts_until(snapshot.rules, snapshot.renames, holder, last_opinion, last_file)


@cached(MAX_YEARS)
def _other_acts_until(
    rules: Rules, renames: LaterRenames, holder: int, last_opinion: int, last_file: int
) -> dict[str, OtherActs]:
    """Return the disputes and files by unit. *rules* is in the cache's key, since an edition may rename their rows."""
    disputes = _disputes_until(renames, holder, last_opinion)
    files = defaultdict(list)
    for file in Evidence.objects.filter(round=holder, pk__lte=last_file).only("unit", "measure", "person", "at"):
        files[renames.earlier_unit(file.unit)].append(file)
    return {unit: OtherActs(disputes.get(unit, ()), tuple(files.get(unit, ()))) for unit in {*disputes, *files}}


def _disputes_until(renames: LaterRenames, holder: int, until: int) -> dict[str, tuple[Dispute, ...]]:
    """Return, by unit, each figure with which a peer or the unit itself disagreed when it last spoke of that row."""
    opinions = Opinion.objects.filter(round=holder, pk__lte=until)
    rows = opinions.values_list("figure__unit", "figure__measure", "speaker", "figure", "agrees")
    latest = {(unit, key, speaker): (figure, agrees) for unit, key, speaker, figure, agrees in rows}
    by_unit = defaultdict(list)
    for (unit, key, _speaker), (figure, agrees) in latest.items():
        if not agrees:
            by_unit[renames.earlier_unit(unit)].append(Dispute(renames.earlier_key(key), figure))
    return {unit: tuple(disputes) for unit, disputes in by_unit.items()}
