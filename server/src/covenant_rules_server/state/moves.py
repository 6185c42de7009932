"""How the results of a round differ under a new edition: points and classes (a *move*), ranks and awards."""

from __future__ import annotations

from collections.abc import Iterator

import covenant_rules as cr
from attrs import evolve, frozen

from covenant_rules_server.models import Round
from covenant_rules_server.state import results
from covenant_rules_server.state.answers import FINAL
from covenant_rules_server.state.progress import participants
from covenant_rules_server.state.renames import Renames
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.snapshots import Snapshot


@frozen
class Move:
    """A unit whose result in a round changes; its appraisal or approval is *revoked* if it has one."""

    round: Round
    unit: str
    before: cr.Interval | None
    after: cr.Interval | None
    revoked: bool
    new_class: cr.Text | None = None

    @property
    def is_within_total(self) -> bool:
        """Whether points only shift between rows, so that neither a result nor a signature changes."""
        return self.before is not None and self.before == self.after and not (self.new_class or self.revoked)


@frozen
class RankChange:
    """A unit that gets another rank in a round. It revokes no approval."""

    round: Round
    unit: str
    before: int
    after: int


@frozen
class AwardChange:
    """A unit or person whose verdict on an award, or on the year's class, becomes *state*. It revokes no approval."""

    award: cr.Text
    who: cr.Text
    state: str


def moves_of(
    snapshot: Snapshot, new: Rules, new_standings: cr.Standings, renames: Renames, appraised: set[str]
) -> Iterator[Move]:
    """Yield each unit whose points or class differ between *snapshot* and *new_standings*."""
    # Under refused awards, classes are unknown.
    is_refused = snapshot.rules_with_facts.lacks_awards
    keeps_covenant = new.texts["covenant"] == snapshot.rules.texts["covenant"]
    old_classes = _settled_classes(results.standings(snapshot)) if not is_refused else {}
    new_classes = _settled_classes(new_standings)
    units = participants(snapshot) if snapshot.periods else snapshot.rules.titles
    for unit in units:
        registration = new.registrations.get(renames.unit(unit))
        if registration is None:  # it has left the bloc
            continue
        if registration.unit != renames.unit(unit) and snapshot.round.kind == Round.Kind.FINAL:
            continue  # it is merged into another, whose approval answers for it
        before = results.scorecard(snapshot, unit, FINAL)
        after = new_standings[registration.unit].card
        # A superior's points may follow unknown classes. Its approval holds its total, and lapses if that moves.
        if is_refused and keeps_covenant and unit in snapshot.rules.superiors:
            continue
        is_settled_in_both = before.unit in old_classes and after.unit in new_classes
        changes_class = is_settled_in_both and new_classes[after.unit] != old_classes[before.unit]
        new_class = _class_title(new_standings.bloc, new_classes[after.unit]) if changes_class else None
        if _signed_result(before) != _signed_result(after) or new_class:
            # While a unit is merged into another, the total on its card is its successor's.
            old_total = before.total if before.unit == unit and not before.is_on_leave else None
            new_total = after.total if after.unit == renames.unit(unit) and not after.is_on_leave else None
            move = Move(snapshot.round, renames.unit(unit), old_total, new_total, unit in appraised, new_class)
            # A review of progress has no totals to print.
            yield evolve(move, before=None, after=None) if results.is_progress_review(snapshot) else move


def rank_changes(snapshot: Snapshot, new_standings: cr.Standings, renames: Renames) -> Iterator[RankChange]:
    """Yield each unit whose rank is decided under both editions, and differs."""
    if snapshot.rules_with_facts.lacks_awards:
        return
    old_ranks = {renames.unit(result.unit): result.rank for result in results.standings(snapshot)}
    for result in new_standings:
        before = old_ranks.get(result.unit)
        if before and result.rank and before != result.rank:
            yield RankChange(snapshot.round, result.unit, before, result.rank)


def _class_title(bloc: cr.Bloc, class_id: str | None) -> cr.Text:
    """Return the title of a class, or a dash for a unit that has none."""
    return bloc.awards.title(class_id) if class_id and bloc.awards else cr.Text.same("—")


def award_changes(old: cr.Standings, new: cr.Standings, renames: Renames) -> Iterator[AwardChange]:
    """Yield those who lose an award or must wait for it, and then those who gain one."""
    before = results.decide(old)
    after = results.decide(new)
    new_states = {(verdict.name, verdict.who): verdict.state for verdict in after.verdicts}
    old_awards = set()
    for award in before.awards:
        award_and_winner = (award.name, renames.unit(award.unit))
        old_awards.add(award_and_winner)
        new_state = new_states.get(award_and_winner, "refused")  # without a verdict, they do not get it
        if new_state != "given":
            yield AwardChange(before.policy.title(award.name, "award"), _name(before, award.unit), new_state)
    for award in after.awards:
        if (award.name, award.unit) not in old_awards:
            yield AwardChange(after.policy.title(award.name, "award"), _name(after, award.unit), "given")


def open_class_changes(old: cr.Standings, new: cr.Standings, renames: Renames) -> Iterator[AwardChange]:
    """Yield those whose class was open and gets decided, and the reverse. Any other change of class is a `Move`."""
    old_classes = _settled_classes(old)
    new_classes = _settled_classes(new)
    new_units = {result.unit for result in new}
    for result in old:
        unit = renames.unit(result.unit)
        if result.unit not in old_classes and (decided := new_classes.get(unit)):
            yield AwardChange(_class_title(new.bloc, decided), new[unit].title, "given")
        elif unit in new_units and unit not in new_classes and (reopened := old_classes.get(result.unit)):
            yield AwardChange(_class_title(old.bloc, reopened), new[unit].title, "open")


def _name(conclusions: cr.Conclusions, who: str) -> cr.Text:
    """Return the name of a unit or a person."""
    people = (person.title for person in conclusions.policy.year.people if person.person == who)
    return next(people, None) or conclusions.standings[who].title


def _settled_classes(standings: cr.Standings) -> dict[str, str | None]:
    """Return the class of each unit, or None. One that merely waits, as for a unit that was added, is left out."""
    conclusions = results.decide(standings)
    classes = conclusions.classes
    waiting = results.undecided(conclusions, "class")
    return {result.unit: classes.get(result.unit) for result in standings if result.unit not in waiting}


def _signed_result(card: cr.Scorecard) -> object:
    """Return what an approval vouches for. Ids, order and rows that give no points may change harmlessly."""
    if card.is_on_leave:  # no table gives it points
        return card.status, len(card.vetoes)
    criteria = sorted(str(earned.points) for earned in card.criteria.values() if earned.points.exact != 0)
    return card.total, card.status, len(card.vetoes), criteria
