"""What the office must have said before a round is published, since results would be wrong without it.

Under Decree 335 that is each leader's staff and the head of the agency. For any year, it is whether a source that was
replaced or withdrawn still counts. What the head has confirmed stands in `Year.confirmed`.
"""

from __future__ import annotations

from collections.abc import Iterator

from django.utils.translation import gettext as _

from covenant_rules_server.models import Publication, Round, Year
from covenant_rules_server.state.answers import FINAL
from covenant_rules_server.state.facts import HEADS, HEADS_BY_CLASS
from covenant_rules_server.state.publications import age_of, publication_in_force, publications_of_periods
from covenant_rules_server.state.rules import Rules, periods_in
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.sources import outdated_sources
from covenant_rules_server.wording import spoken

NO_HEAD = "no-head"
LEADING_POST = "lanh-dao"
FAILING_STAFF = "failing"  # the measure that counts a leader's staff below 50 points


def counts_staff(rules: Rules) -> bool:
    """Say whether a year has one list of staff for each superior, or is one of Decree 335, which can have it."""
    return len(rules.own_sources) == 1 if rules.own_sources else _is_under_decree(rules)


def _is_under_decree(rules: Rules) -> bool:
    covenant = rules.bloc.covenant
    return covenant.id == "nghi-dinh-335" and bool(covenant.periods) and FAILING_STAFF in covenant.measures


def leaders_without_staff(rules: Rules) -> list[str]:
    """Return the leaders under Decree 335 of whom nobody has said who their staff are, or that they have none."""
    if not (_is_under_decree(rules) and counts_staff(rules)):
        return []
    leaders = (person.unit for person in rules.bloc.registrations if LEADING_POST in person.posts.values())
    return [leader for leader in leaders if leader not in rules.superiors and not _is_linked(rules, leader)]


def _is_linked(rules: Rules, leader: str) -> bool:
    """Say whether another year supplies the number of a leader's failing staff."""
    return any(key.partition("@")[0] == FAILING_STAFF for key in rules.bloc.links.figures_of(leader, FINAL))


def lacks_head(snapshot: Snapshot) -> bool:
    """Say whether a year-end has the groups of Decree 335, and nobody has said who heads the agency."""
    if snapshot.round.kind != Round.Kind.FINAL or NO_HEAD in snapshot.round.year.confirmed:
        return False
    rules = snapshot.rules_with_facts
    groups = rules.facts().get("groups") or {}
    is_listed = any(groups.get(name) or name in rules.bloc.links.groups for name in (HEADS, *HEADS_BY_CLASS))
    return HEADS in groups and not is_listed


def unconfirmed_sources(year: Year, rules: Rules) -> dict[str, str]:
    """Return the label of each outdated source, by the key that confirms it until its round is published again."""
    labels = {}
    for round_id, name in outdated_sources(year, rules).items():
        in_force = publication_in_force(Round.objects.get(pk=round_id))
        key = f"source:{name}:{in_force.pk if in_force else 'withdrawn'}"
        if key not in year.confirmed:
            labels[key] = spoken(rules.source_labels[name])
    return labels


def outdated_parts(snapshot: Snapshot) -> list[Round]:
    """Return the months and quarters inside a round whose publications no longer hold."""
    if snapshot.round.kind != Round.Kind.FINAL and not snapshot.periods:
        return []
    outdated = []
    for publication in publications_of_periods(snapshot.round.year):
        is_inside = not snapshot.periods or set(periods_in(snapshot.rules, publication.round.period)) < set(
            snapshot.periods
        )
        if is_inside and age_of(publication):
            outdated.append(publication.round)
    return outdated


def _withdrawn_parts(snapshot: Snapshot) -> list[Round]:
    """Return the months and quarters of a year-end that were published, and for which nothing is in force now."""
    if snapshot.round.kind != Round.Kind.FINAL:
        return []
    rules = snapshot.rules
    in_force = (publication.round.period for publication in publications_of_periods(snapshot.round.year))
    published = {period for name in in_force for period in periods_in(rules, name)}
    parts = snapshot.round.parts.filter(pk__in=Publication.objects.values("round"))
    return [part for part in parts if not published.issuperset(periods_in(rules, part.period))]


def unmet_preconditions(snapshot: Snapshot) -> Iterator[str]:
    """Yield a sentence for each thing that the office has yet to say."""
    rules = snapshot.rules
    if leaders := leaders_without_staff(rules):
        message = _("Chưa ghi cấp dưới của: {}. Ở “Thiết lập”, bấm “Cấp dưới” cạnh tên từng người.")
        yield message.format("; ".join(spoken(rules.titles[leader]) for leader in leaders))
    if outdated := outdated_parts(snapshot):
        message = _("{} có thay đổi sau lần công bố. Hãy công bố lại kỳ ấy trước.")
        yield message.format("; ".join(map(str, outdated)))
    if withdrawn := _withdrawn_parts(snapshot):
        message = _("Kết quả của {} đang bị thu hồi. Hãy công bố lại kỳ ấy trước.")
        yield message.format("; ".join(map(str, withdrawn)))
    if lacks_head(snapshot):
        yield _("Chưa ghi ai là người đứng đầu. Ghi ở “Vi phạm, dữ kiện”, mục “Nhóm”.")
    if sources := unconfirmed_sources(snapshot.round.year, rules):
        message = _("{} đã bị thu hồi hoặc có bản mới. Ở “Kết quả lấy từ nơi khác”, chọn bản mới hoặc giữ bản cũ.")
        yield message.format("; ".join(sources.values()))
