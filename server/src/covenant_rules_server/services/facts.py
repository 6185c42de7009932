"""Record ballots, violations and other facts that decide awards."""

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
        before = now.rules_with_facts.facts().get(name)
        if (shown or None) == (section or None):
            if (before or None) != (shown or None):
                # Whoever goes back to an older page and saves it may mean to restore it.
                raise RefusedError(_("Nội dung đã thay đổi từ lúc mở trang. Muốn đổi lại thì nhập lại rồi bấm Lưu."))
            return False
        if seen.sheet < now.version.sheet:
            raise RefusedError(_("Giao ước vừa được sửa. Xin mở lại trang."))
        merged = section
        conflicts: list[Votes] = []
        for act in Votes.objects.filter(year=round_.year, pk__gt=seen.votes):
            saved = now.rules_as_seen(now.version._replace(votes=act.pk))
            try:
                merged = merge_section(name, shown, section, saved.facts().get(name))
            except OverlapError:
                conflicts.append(act)
                continue
            if below and saved.policy().get(MOVING_KEYS[name], below) != below:
                conflicts.append(act)
            else:
                conflicts.clear()  # what stood in the way was corrected since
        if conflicts:
            raise RefusedError(overtaken(conflicts[0], conflicts[0].summary))
        if (before or None) == (merged or None):
            return False
        latest = Votes.objects.filter(pk=now.version.votes).first()
        facts = {**(latest.facts if latest else {}), name: merged}
        if below:
            facts[MOVING_KEYS[name]] = below
        titles = titles_of(now.rules_with_facts) | titles_of(now.rules.with_facts(facts))
        differences = compare(before, merged, f"awards.facts.{name}", titles)
        changes = (f"{change.place}: {change.old} → {change.new}" for change in differences)
        Votes.objects.create(**actor.stamp(), year=round_.year, facts=facts, summary="\n".join(changes))
    return True
