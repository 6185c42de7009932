"""Record ballots, violations and other facts that decide awards."""

from __future__ import annotations

from typing import Any

from django.utils.translation import gettext as _

from covenant_rules_server.errors import RefusedError
from covenant_rules_server.models import Round, Votes
from covenant_rules_server.services.acts import Actor, writing
from covenant_rules_server.services.figures import overtaken
from covenant_rules_server.state.differences import compare, titles_of
from covenant_rules_server.state.rules import MOVING_KEYS
from covenant_rules_server.state.snapshots import Snapshot, Version


def record_facts(actor: Actor, round_: Round, seen: Version, name: str, section: Any, *, below: str = "") -> bool:
    """Replace one section of the facts if the library takes it, and say whether that changed anything.

    For units that withdraw or are disqualified, *below* says whether the others move up.
    """
    with writing(round_.year):
        now = Snapshot.of(round_)
        before = now.rules_with_facts.facts().get(name)
        if (before or None) == (section or None):
            return False
        latest = Votes.objects.filter(pk=now.version.votes).first()
        if latest and latest.pk > seen.votes:
            raise RefusedError(overtaken(latest, latest.summary))
        if seen.sheet < now.version.sheet:
            raise RefusedError(_("Giao ước vừa được sửa. Xin mở lại trang."))
        facts = {**(latest.facts if latest else {}), name: section}
        if below:
            facts[MOVING_KEYS[name]] = below
        titles = titles_of(now.rules_with_facts) | titles_of(now.rules.with_facts(facts))
        differences = compare(before, section, f"awards.facts.{name}", titles)
        changes = (f"{change.place}: {change.old} → {change.new}" for change in differences)
        Votes.objects.create(**actor.stamp(), year=round_.year, facts=facts, summary="\n".join(changes))
    return True
