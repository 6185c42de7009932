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
from covenant_rules_server.state.closed_periods import corrections_by_facts, refuse_corrections
from covenant_rules_server.state.differences import compare, titles_of
from covenant_rules_server.state.facts import without_people
from covenant_rules_server.state.overlaps import OverlapError, merge_section
from covenant_rules_server.state.rules import MOVING_KEYS
from covenant_rules_server.state.snapshots import Snapshot, Version


def record_facts(
    actor: Actor, round_: Round, seen: Version, name: str, section: Any, *, below: str = "", corrects: bool = False
) -> bool:
    """Save the edit of one section of the facts, such as the violations, and say whether that changed anything.

    The page showed the version *seen*, and the user turned its section *name* into *section*. What others have saved
    since then stays. For units that withdraw or are disqualified, *below* says whether those ranked under them move up.
    Facts that change the classes of a published month or quarter are refused, unless the head *corrects* those.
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
        if _are_equal(saved, merged):  # the same edit is saved already
            return False

        # The new act repeats all sections of the latest one, and has a summary of the change for the log.
        latest = Votes.objects.filter(pk=now.version.votes).first()
        edited = {name: merged}
        if name == "people":
            edited |= _taken_along(now, seen, merged)
        facts = {**(latest.facts if latest else {}), **edited}
        if below:
            facts[MOVING_KEYS[name]] = below
        checked_rules = now.rules.with_facts(facts)
        checked_rules.require_no_worse_than(now.rules_with_facts)
        if not corrects:
            refuse_corrections(list(corrections_by_facts(now, checked_rules)))
        titles = titles_of(now.rules_with_facts) | titles_of(checked_rules)
        before = now.rules_with_facts.facts()
        differences = [
            difference
            for key, content in edited.items()
            for difference in compare(before.get(key), content, f"awards.facts.{key}", titles)
        ]
        summary = "\n".join(f"{change.place}: {change.old} → {change.new}" for change in differences)
        Votes.objects.create(**actor.stamp(), year=round_.year, facts=facts, summary=summary)
    return True


def _taken_along(now: Snapshot, seen: Version, people: list[dict[str, Any]]) -> dict[str, Any]:
    """Return the other sections without those who are no longer among the *people*, as the page had announced."""
    facts = now.rules_with_facts.facts()
    removed = {row["person"] for row in facts.get("people") or []} - {row["person"] for row in people}
    sections = without_people(facts, removed)
    if sections.keys() - without_people(now.rules_as_seen(seen).facts(), removed).keys():
        raise RefusedError(_("Nội dung đã thay đổi từ lúc mở trang. Muốn đổi lại thì nhập lại rồi bấm Lưu."))
    return sections


def _are_equal(section: Any, other: Any) -> bool:
    """Say whether two sections are equal, where a missing one is the same as an empty one."""
    return bool((section or None) == (other or None))


def _merge_with_later_saves(now: Snapshot, seen: Version, name: str, shown: Any, edited: Any, below: str) -> Any:
    """Return the user's *edited* section merged with what others have saved since the page was *shown*.

    Only the latest save decides the result, and whether there is a conflict. The earlier ones are tried too, so that
    a refusal can name the person whose save began that conflict. *below* is the user's choice of whether lower units
    move up when one withdraws or is disqualified; another saved choice is a conflict too.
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
