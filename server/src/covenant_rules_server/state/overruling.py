"""Whether agreed points and upheld waivers still have their grounds.

Both *overrule* what a criterion or content would earn. Their *grounds* are what that part earns without them, and its
standard points. If either differs from when the act was decided, the appraiser has to decide it again. Nothing is
stored for this: both moments are scored by today's software.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from datetime import datetime
from fractions import Fraction
from typing import Any

import covenant_rules as cr
from attrs import evolve, frozen
from django.utils.translation import gettext as _

from covenant_rules_server.models import Figure, Publication, Signature
from covenant_rules_server.state import results
from covenant_rules_server.state.answers import FINAL, Answer, Answers
from covenant_rules_server.state.caching import MAX_UNITS, cached
from covenant_rules_server.state.keys import Key, Prefix, period_of
from covenant_rules_server.state.published_review import published_since
from covenant_rules_server.state.questions import key_title
from covenant_rules_server.state.reports import read_reports
from covenant_rules_server.state.rules import Rules, bloc_of_period, periods_in
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.wording import points

AGREED = f"{Prefix.AGREED}:"
WAIVER = f"{Prefix.WAIVER}:"


@frozen
class Grounds:
    """What a part *earns* without the act that overrules it, and what it is *worth*."""

    earns: cr.Interval
    worth: Fraction

    def __str__(self) -> str:
        return f"{points(self.earns)} / {points(self.worth)}"


@frozen
class Reopened:
    """An act whose grounds were others when it was *settled*; None if those can no longer be worked out."""

    key: str
    settled: Grounds | None
    now: Grounds

    def describe(self, rules: Rules) -> str:
        """Return what has changed, and what to do about it."""
        agreed = _("Điểm do hội nghị thống nhất ở “{title}” phải được quyết định lại.")
        waiver = _("Việc miễn trừ ở “{title}” phải được quyết định lại.")
        change = _(
            "Không có nó, mục ấy trước được {settled} điểm, nay được {now}. "
            "Thường trực sửa hoặc xóa nó, hoặc ghi lý do mới để giữ."
        )
        act = waiver if self.key.startswith(WAIVER) else agreed
        return f"{act} {change}".format(title=key_title(rules, self.key), settled=self.settled or "?", now=self.now)


@cached(MAX_UNITS)
def overruling_keys(answers: Answers) -> tuple[str, ...]:
    """Return the keys of a unit's agreed points and waivers.

    Agreed points stand among the unit's own figures if they came from a folder with one stage.
    """
    acts = {key: answer for key, answer in answers.at(FINAL).items() if key.startswith((AGREED, WAIVER))}
    # A waiver that the unit has entered anew is undecided anyway.
    return tuple(key for key, act in acts.items() if act.value and act.pk == answers.latest(key))


def is_on_form(snapshot: Snapshot, key: str) -> bool:
    """Say whether a row is entered in this round. The year-end has those of the months that have no rounds."""
    if snapshot.round.period:
        return period_of(key) == snapshot.round.period
    return period_of(key) not in snapshot.month_rounds


def reopened_acts(snapshot: Snapshot, unit: str) -> Iterator[Reopened]:
    """Yield the acts on a unit's form, and on those of its months, whose grounds have changed.

    Of a change that lies only in drafts or marks which the reader may not see, nothing is told.
    """
    for key in overruling_keys(snapshot.answers(unit)):
        if snapshot.round.period in ("", period_of(key)):
            form = snapshot if is_on_form(snapshot, key) else snapshot.of_round(snapshot.month_rounds[period_of(key)])
            if _reopened(form.whole, unit, key) and (visible := _reopened(form, unit, key)):
                yield visible


@cached(MAX_UNITS)
def _reopened(form: Snapshot, unit: str, key: str) -> Reopened | None:
    if _is_untouched_since(_when_entered(form, unit, key), form, unit, key):
        return None
    now = grounds_in(form, unit, key)
    if now is None:
        return None
    reopened = None
    for grounds in settled_grounds(form, unit, key):
        if grounds == now:
            return None
        reopened = Reopened(key, grounds, now)
    return reopened


def settled_grounds(form: Snapshot, unit: str, key: str) -> Iterator[Grounds | None]:
    """Yield the grounds on which an act was decided, and then those on which it was last approved or published.

    An earlier release approved and published without asking, and that stands for a decision. Until then, a waiver
    that a unit gave itself has no grounds to lose.
    """
    answers = form.answers(unit)
    if key in answers.decided or key.startswith(AGREED):
        yield _grounds_then(form, _when_entered(form, unit, key), unit, key)
    signed = _last_signed(form, unit)
    if signed and signed.version.figure >= answers.latest(key):
        yield _grounds_then(form, signed, unit, key)


def _when_entered(form: Snapshot, unit: str, key: str) -> Snapshot:
    return form.at(_time_of(form.cache_key, form.answers(unit).latest(key)))


@cached(MAX_UNITS)
def _time_of(_cache_key: str, figure: int) -> datetime:
    return Figure.objects.values_list("at", flat=True).get(pk=figure)


def _is_untouched_since(then: Snapshot, now: Snapshot, unit: str, key: str) -> bool:
    """Say, without scoring, that neither the rules nor any figure which the part may read is new."""
    if then.version.sheet != now.version.sheet or _reads_others(now.rules, unit, key):
        return False
    return all(answers.last_id <= then.version.figure for answers in results.group_of(now, unit))


def _last_signed(form: Snapshot, unit: str) -> Snapshot | None:
    """Return the form as it was when it, its quarter or its year was last approved or published."""
    holder = form.round.part_of or form.round
    covering = [part for part in holder.parts.all() if form.round.period in periods_in(form.rules, part.period)]
    rounds = [holder, *covering]
    approvals = Signature.objects.filter(round__in=rounds, unit=form.stored_unit(unit), kind=Signature.Kind.APPROVE)
    approved = approvals.values_list("at", flat=True).last()
    published = Publication.objects.filter(round__in=rounds).values_list("at", flat=True).last()
    if published:  # a review that is merely published again keeps the edition of the first time
        published = published_since(holder, until=published) or published
    last = max(filter(None, (approved, published)), default=None)
    return form.at(last) if last else None


def _grounds_then(now: Snapshot, then: Snapshot, unit: str, key: str) -> Grounds | None:
    """Return the grounds at an earlier moment, at which the unit and the row may have had other ids."""
    unit_then = then.renames.earlier_unit(now.stored_unit(unit))
    key_then = then.renames.earlier_key(now.renames.stored_key(key))
    try:
        return grounds_in(then, unit_then, key_then)
    except cr.CovenantError:  # that edition may need a plugin that is gone
        return None


@cached(MAX_UNITS)
def grounds_in(form: Snapshot, unit: str, key: str) -> Grounds | None:
    """Return the `grounds_of` an act on a stored form."""
    return grounds_of(form.rules, form.rules_with_facts, form.answers, unit, key)


def grounds_of(
    rules: Rules, with_facts: Rules, answers_of: Callable[[str], Answers], unit: str, key: str
) -> Grounds | None:
    """Return the grounds of the act under *key*, or None where it gives no points, as for somebody on leave."""
    if unit not in rules.titles or unit in rules.successors or not (criteria := _criteria_under(rules, unit, key)):
        return None
    if _reads_others(rules, unit, key):
        card = _card_among_others(rules, with_facts, answers_of, unit, key)
    else:
        card = _card_alone(rules, tuple(map(answers_of, rules.scored_together(unit))), key)
    on_card = [criterion for criterion in criteria if criterion.id in card.criteria]
    counting = [criterion for criterion in on_card if card.criteria[criterion.id].applies]
    if not counting or card.is_on_leave:
        return None
    name = Key.parse(key).name
    is_content = key.startswith(AGREED) and name in card.contents
    earned = card.contents[name] if is_content else card.criteria[criteria[0].id]
    return Grounds(earned.points, sum((criterion.points for criterion in counting), Fraction()))


@cached(MAX_UNITS)
def _card_alone(rules: Rules, group: tuple[Answers, ...], key: str) -> cr.Scorecard:
    """Return the points of the first unit of a *group* without the act under *key*."""
    own, *predecessors = group
    reading = read_reports(rules, (own.updated(FINAL, {key: Answer()}), *predecessors))
    return results.score_alone(rules, period_of(key), own.unit, reading.bloc)


def _card_among_others(
    rules: Rules, with_facts: Rules, answers_of: Callable[[str], Answers], unit: str, key: str
) -> cr.Scorecard:
    """Return the points of a unit without the act under *key*, beside the figures of all others."""
    without_act = answers_of(unit).updated(FINAL, {key: Answer()})
    reports = results.read_all(rules, lambda other: without_act if other == unit else answers_of(other)).reports
    bloc = evolve(bloc_of_period(rules, period_of(key)), reports=reports)
    if rules.superiors and not period_of(key):  # points may follow the classes of staff, and so the entered facts
        bloc = evolve(bloc, awards=with_facts.bloc.awards)
    return cr.score_unit(results.scorable(bloc, FINAL), unit, stage=FINAL)


def _criteria_under(rules: Rules, unit: str, key: str) -> Sequence[Any]:
    """Return the criteria that an act overrules: all of a content, or one. A waiver names a line of its criterion."""
    row = Key.parse(key)
    covenant = rules.bloc.covenant
    if row.prefix == Prefix.WAIVER:
        return [
            criterion
            for criterion in covenant.criteria
            if any(line.id == row.name for line in _lines(rules, unit, criterion))
        ]
    node = covenant.nodes.get(row.name)
    return getattr(node, "criteria", [node]) if node else []


def _lines(rules: Rules, unit: str, criterion: Any) -> Iterator[Any]:
    yield from rules.registrations[unit].slots.get(criterion.id, criterion).lines


def _reads_others(rules: Rules, unit: str, key: str) -> bool:
    """Say whether the part may follow other units' figures: a mean of the bloc, or the results of a leader's staff."""
    if not rules.depends_on_others(unit):
        return False
    lines = [line for criterion in _criteria_under(rules, unit, key) for line in _lines(rules, unit, criterion)]
    indirect = {*(name.partition("@")[0] for name in rules.staff_measures), *rules.bloc.covenant.computed}
    return any(not indirect.isdisjoint(line.measures) or "bloc" in dict(line.roles) for line in lines)
