"""Rules that nobody has confirmed. Forms and the running board apply them as read, but they decide nothing."""

from __future__ import annotations

from typing import Any

import covenant_rules as cr
from attrs import evolve
from django.utils.translation import gettext as _

from covenant_rules_server.state import results
from covenant_rules_server.state.caching import MAX_YEARS, cached
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.tables import outline
from covenant_rules_server.wording import spoken

NOT_CONFIRMED = "E984"
# The library stores these words in a row whose sign, cap or sum is in doubt: “not even entered points are scored”.
POINTS_WAIT = "chưa xác nhận thì chưa chấm được, kể cả với điểm ghi sẵn"


@cached(MAX_YEARS)
def unconfirmed_with_figures(snapshot: Snapshot) -> list[str]:
    """Return the ids of the criteria whose unconfirmed rule would turn a figure of a round into points."""
    if not snapshot.rules.unconfirmed:
        return []
    bloc, stage = results.current_bloc(snapshot)
    awaiting = evolve(bloc.covenant, unconfirmed=snapshot.rules.unconfirmed)
    try:
        cr.score(evolve(bloc, covenant=awaiting), stage=stage)
    except cr.SpecError as error:
        if not is_about_unconfirmed(error):
            raise
        return error.diagnostics[0].values["criteria"].vi.split(", ")
    return []


def is_about_unconfirmed(error: cr.SpecError) -> bool:
    """Say whether the library refused only because of rules that are still to be confirmed."""
    return all(problem.code == NOT_CONFIRMED for problem in error.diagnostics)


def unconfirmed_notices(snapshot: Snapshot) -> list[str]:
    """Return the sentence that names those criteria and how to confirm them, if there are any."""
    nodes = snapshot.rules.bloc.covenant.nodes
    titles = [spoken(nodes[criterion].title) for criterion in unconfirmed_with_figures(snapshot)]
    if not titles:
        return []
    notice = _(
        "Điểm mới là tạm tính, vì chưa xác nhận cách tính của: {}. "
        "Trưởng khối vào “Thiết lập”, bấm “Xác nhận các dòng chưa rõ”."
    )
    return [notice.format("; ".join(titles))]


def record_as_source(bloc: cr.Bloc, stage: str) -> bytes:
    """Return the record of a year for a later one to link to.

    A row that an earlier release scored does not hold up that later year.
    """
    try:
        return cr.record(bloc, stage=stage)
    except cr.SpecError as error:
        if not is_about_unconfirmed(error):
            raise
    parts = cr.definition(bloc)
    entered = {criterion.id for criterion in bloc.covenant.criteria if _is_entered(criterion)}
    for node, _siblings in outline(parts["covenant"]["contents"]):
        review = node.get("review") or {}
        # Such a release left no question on a rule that it trusted, and held up entered points only where it said so.
        was_scored = node["id"] in entered and POINTS_WAIT not in str(review.get("open"))
        if review.keys() == {"read"} or was_scored:
            node.pop("review", None)
    settled = cr.load(parts.pop("covenant"), **parts, sources=bloc.sources)
    return cr.record(evolve(settled, reports=bloc.reports, illustrative=bloc.illustrative), stage=stage)


def _is_entered(criterion: Any) -> bool:
    lines = list(criterion.lines)
    return bool(lines) and all(line.rule.id == "core.graded" for line in lines)
