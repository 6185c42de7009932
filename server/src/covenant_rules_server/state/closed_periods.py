"""A published month or quarter is *closed*: a change of the set-up or of the facts leaves its results as they are.

So a change *counts from* some period, by default the one after the last that is published. Choosing an earlier one
makes the change a *correction*.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import covenant_rules as cr
from attrs import evolve, frozen
from django.utils.translation import gettext as _

from covenant_rules_server.errors import RefusedError
from covenant_rules_server.models import Round, Year
from covenant_rules_server.state import results
from covenant_rules_server.state.answers import Answers
from covenant_rules_server.state.differences import NOTHING
from covenant_rules_server.state.progress import present_in
from covenant_rules_server.state.publications import publication_in_force, publications_of_periods
from covenant_rules_server.state.renames import Renames
from covenant_rules_server.state.rules import Rules, periods_in, policy_of
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.wording import points, spoken

MAX_NAMED = 10
YEAR_END = "@"  # counts from after the last period; no id of a period has this sign


@frozen
class Correction:
    """A published result that a change would replace. *periods* are those of its round."""

    round: Round
    periods: tuple[str, ...]
    name: str
    old: str
    new: str

    def __str__(self) -> str:
        return f"{self.round}, {self.name}: {self.old} → {self.new}"


def first_open_period(year: Year, rules: Rules) -> str:
    """Return the period after the last published one, `YEAR_END` after the last, or nothing without periods."""
    ids = [period.id for period in rules.bloc.covenant.periods]
    closed = {
        period for published in publications_of_periods(year) for period in periods_in(rules, published.round.period)
    }
    first_open = max((ids.index(period) + 1 for period in closed), default=0)
    return [*ids, YEAR_END][first_open] if ids else ""


def periods_from(rules: Rules, counts_from: str) -> tuple[str, ...]:
    """Return the ids of the periods for which a change counts; none from the `YEAR_END`."""
    ids = tuple(period.id for period in rules.bloc.covenant.periods)
    return ids[ids.index(counts_from) :] if counts_from in ids else ()


def later_start(rules: Rules, counts_from: str) -> Any:
    """Return the period that a change counts from, unless it is the first or has no dates to write."""
    later = rules.bloc.covenant.periods[1:]
    return next((period for period in later if period.id == counts_from and period.valid.first), None)


def refuse_corrections(corrections: Sequence[Correction]) -> None:
    """Refuse a change that would correct published results, which the head has not chosen to do."""
    if corrections:
        lines = [str(correction) for correction in corrections[:MAX_NAMED]]
        more = [f"(+{len(corrections) - MAX_NAMED})"] if len(corrections) > MAX_NAMED else []
        cause = _("Chưa lưu, vì kết quả đã công bố sẽ thay đổi. Muốn vậy, người công bố kết quả phải chọn đính chính.")
        raise RefusedError("\n".join([cause, *lines, *more]))


def corrections_of(
    before: Snapshot, new: Rules, scored: cr.Standings, kept: Mapping[str, Answers], renames: Renames
) -> Iterator[Correction]:
    """Yield what a change does to a published round: whose total or class moves, and who loses figures.

    The *new* rules have *scored* the figures that they *kept*, which are by the new ids of the units.
    """
    old_results = _results_of(before.rules_with_facts, before.periods, results.standings(before))
    new_results = _results_of(new, before.periods, scored)
    published = _published_results(before.round)
    for unit, title in before.rules.titles.items():
        old = old_results.get(unit)
        now = new_results.pop(renames.unit(unit), None)
        # A total that was still open, as for want of a target, was not published.
        was_open = old == NOTHING and now is not None
        lost = _count_figures(before.answers(unit)) - _count_figures(kept.get(renames.unit(unit)))
        quoted = published.get(unit, old)  # its figures may have been corrected since
        if now not in (old, quoted) and not was_open:
            yield Correction(before.round, before.periods, spoken(title), quoted or NOTHING, now or NOTHING)
        elif lost > 0:
            yield Correction(before.round, before.periods, spoken(title), _("{} số liệu").format(lost), NOTHING)
    for unit, now in new_results.items():  # those who join the round
        yield Correction(before.round, before.periods, spoken(new.titles[unit]), NOTHING, now)


def corrections_by_facts(now: Snapshot, new: Rules) -> Iterator[Correction]:
    """Yield what the *new* facts do to the published months and quarters. They clear no figure."""
    for publication in publications_of_periods(now.round.year):
        before = Snapshot.of(publication.round)
        # Facts reach a period only through its own rules.
        if _without_digest(before.policy) != _without_digest(policy_of(new, before.periods)):
            kept = {unit: before.answers(unit) for unit in before.rules.titles}
            bloc, stage = results.decided_bloc(before.round, new, results.read_all(before.rules, kept.__getitem__))
            scored = cr.score(bloc, stage=stage, period=before.round.period)
            yield from corrections_of(before, new, scored, kept, Renames())


def _without_digest(policy: Any) -> Any:
    """Return the rules and facts of a period without the digest of the whole file, which any edit changes."""
    return policy and evolve(policy, digest="", terms=())


def _results_of(rules: Rules, periods: tuple[str, ...], scored: cr.Standings) -> dict[str, str]:
    """Return the total and the class of each unit that the *periods* count for, such as “98 · A”."""
    conclusions = results.decide(scored)
    classes = conclusions.classes
    present = set(present_in(rules, periods))
    by_unit = {}
    for result in results.listed(scored):
        if result.unit in present:
            class_id = classes[result.unit]
            titles = [spoken(conclusions.policy.title(class_id))] if class_id else []
            by_unit[result.unit] = " · ".join([NOTHING if result.total is None else points(result.total), *titles])
    return by_unit


def _published_results(round_: Round) -> dict[str, str]:
    """Return the total and the class that the publication of a round gives each unit, if it gives a total."""
    publication = publication_in_force(round_)
    if publication is None:
        return {}
    by_unit = {}
    for row in results.summary_of(publication):
        if row["total"]:
            titles = [spoken(row["class_title"])] if row["class_title"] else []
            by_unit[row["unit"]] = " · ".join([points(row["total"]), *titles])
    return by_unit


def _count_figures(answers: Answers | None) -> int:
    if answers is None:
        return 0
    return sum(bool(answer.value) for answer in (*answers.own.values(), *answers.decided.values()))
