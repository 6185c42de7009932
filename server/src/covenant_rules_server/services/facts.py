"""Record ballots, violations and other facts that decide awards.

Facts stand in *sections*, such as `violations`. Each save adds a `Votes` act with all sections that were entered.
A page posts the *version* that it showed, so that its edit can be merged with what others have saved since.
"""

from __future__ import annotations

from typing import Any

from django.utils.translation import gettext as _

from covenant_rules_server.errors import RefusedError
from covenant_rules_server.models import Round, Votes
from covenant_rules_server.services.acts import Actor, writing
from covenant_rules_server.services.figures import overtaken
from covenant_rules_server.state.differences import compare, titles_of
from covenant_rules_server.state.overlaps import OverlapError, merge_section
from covenant_rules_server.state.rules import MOVING_KEYS
from covenant_rules_server.state.snapshots import Snapshot, Version


def record_facts(actor: Actor, round_: Round, seen: Version, name: str, section: Any, *, below: str = "") -> bool:
    """Save the edit of one section of the facts if the library takes it, and say whether that changed anything.

    *section* is the edited one of the page that showed *seen*. What others have saved since then stays.
    For units that withdraw or are disqualified, *below* says whether the others move up.
    """
    with writing(round_.year):
        now = Snapshot.of(round_)
        shown = now.rules_as_seen(seen).facts().get(name)
        saved = now.rules_with_facts.facts().get(name)
        if _are_equal(shown, section):  # nothing was edited
            if not _are_equal(saved, shown):
                # Whoever goes back to an older page and saves it may mean to restore it.
                raise RefusedError(_("Nội dung đã thay đổi từ lúc mở trang. Muốn đổi lại thì nhập lại rồi bấm Lưu."))
            return False
        if seen.sheet < now.version.sheet:  # the texts have a new edition
            raise RefusedError(_("Giao ước vừa được sửa. Xin mở lại trang."))
        merged = _merge_with_later_saves(now, seen, name, shown, section, below)
        if _are_equal(saved, merged):
            return False

        latest = Votes.objects.filter(pk=now.version.votes).first()
        facts = {**(latest.facts if latest else {}), name: merged}
        if below:
            facts[MOVING_KEYS[name]] = below
        checked_rules = now.rules.with_facts(facts)  # this raises if the library refuses them
        titles = titles_of(now.rules_with_facts) | titles_of(checked_rules)
        differences = compare(saved, merged, f"awards.facts.{name}", titles)
        summary = "\n".join(f"{change.place}: {change.old} → {change.new}" for change in differences)
        Votes.objects.create(**actor.stamp(), year=round_.year, facts=facts, summary=summary)
    return True


def _are_equal(section: Any, other: Any) -> bool:
    """Say whether two sections are equal, where a missing one is the same as an empty one."""
    return bool((section or None) == (other or None))


def _merge_with_later_saves(now: Snapshot, seen: Version, name: str, shown: Any, edited: Any, below: str) -> Any:
    """Return the *edited* section merged with the latest save, or refuse it and name the save that it conflicts with.

    Each save since *seen* is tried in turn, to find the first one from which the conflict has lasted.
    """
    merged = edited
    conflicts: list[Votes] = []
    for act in Votes.objects.filter(year=now.round.year, pk__gt=seen.votes):
        rules_then = now.rules_as_seen(now.version._replace(votes=act.pk))
        try:
            merged = merge_section(name, shown, edited, rules_then.facts().get(name))
        except OverlapError:
            conflicts.append(act)
            continue
        disagrees_on_moving_up = below and rules_then.policy().get(MOVING_KEYS[name], below) != below
        if disagrees_on_moving_up:
            conflicts.append(act)
        else:
            conflicts.clear()  # what stood in the way was corrected since
    if conflicts:
        raise RefusedError(overtaken(conflicts[0], conflicts[0].summary))
    return merged
