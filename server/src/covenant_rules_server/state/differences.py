"""How two editions of a year's texts (covenant, registrations, awards, links) differ, value by value.

The texts are compared as plain dicts and lists. The library has a label for the dotted *path* of a value without any
ids, such as `awards.facts.violations`. A *place* is the same path for a reader, in titles.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from itertools import groupby
from typing import Any

import covenant_rules as cr
from attrs import frozen
from django.utils.translation import gettext as _

from covenant_rules_server.state.rules import PARTS, THIS_YEAR, Rules, as_compared
from covenant_rules_server.wording import label, level_title, split_range, spoken, with_quotes

NOTHING = "—"
PROSE_KEYS = ("title", "note", "because", "source", "kind", "authority", "documents")


@frozen
class Difference:
    """A value that was added, removed or changed."""

    place: str
    old: str
    new: str


def differences(old: Rules, new: Rules) -> Iterator[Difference]:
    """Yield all that differs, but for comments, layout and the values of targets."""
    titles = titles_of(old) | titles_of(new)
    for part in PARTS:
        yield from compare(_comparable(old, part), _comparable(new, part), part, titles, (part_title(part),))
    yield from compare(_sources(old), _sources(new), "links", titles, (part_title("links"),))


def _comparable(rules: Rules, part: str) -> Any:
    """Return a part without the values of targets, which may be written in two ways and are listed on their own."""
    definition = rules.definition(part)
    definition.pop("covenant", None)  # the id that ties the parts together tells a reader nothing
    if part == "registrations":
        for entry in definition.get("units") or []:
            entry.pop("targets", None)
    return as_compared(definition)


def part_title(part: str) -> str:
    """Return the name of one of the texts of a year."""
    return _("Giao ước") if part == "covenant" else label(part)


def titles_of(rules: Rules) -> dict[str, str]:
    """Return the title to print for each id in the texts, but for ids such as `1.2`, which may as well be numbers."""
    titles: dict[str, str] = {}
    if policy := rules.bloc.awards:
        titles |= {report.id: spoken(report.title) for report in policy.due}
        titles |= {share.id: spoken(share.title) for share in policy.shares}
    titles |= rules.post_titles()
    fillings = (filling for registration in rules.bloc.registrations for filling in registration.slots.values())
    titles |= {line.rule.id: spoken(line.rule.title) for filling in fillings for line in filling.lines}
    if len(rules.own_sources) == 1:  # a link of the year to itself: "subordinates", in "this very year"
        titles |= dict.fromkeys(rules.own_sources, _("Cấp dưới"))
        titles |= dict.fromkeys(THIS_YEAR, _("chính năm này"))
    titles |= {name: spoken(title) for name, title in rules.names.items()}
    return {name: title for name, title in titles.items() if not name[:1].isdigit()}


def compare(
    old: Any, new: Any, path: str, titles: Mapping[str, str], place: tuple[str, ...] = ()
) -> Iterator[Difference]:
    """Yield each difference between two plain values, going down through their dicts and lists.

    The members of lists are matched by their ids, so that an inserted one does not make all later ones differ.
    """
    if old == new:
        return
    place = place or (label(path),)
    place_text = " › ".join(title for title, _repeats in groupby(place))
    # A list that is missing on one side counts as empty, so that each member gets a line of its own.
    old_members = _members_by_id([] if old is None and isinstance(new, list) else old)
    new_members = _members_by_id([] if new is None and isinstance(old, list) else new)

    if old_members is None or new_members is None:  # single values, or lists whose members cannot be matched
        yield _difference_of_values(place_text, old, new, path, titles)
        return

    for name in old_members | new_members:
        if isinstance(old or new, dict):  # a dict's key may extend the path; the id of a list's member does not
            inner_path, title = _descend(path, name, titles)
        else:
            inner_path = path
            title = titles.get(name, name)
        yield from compare(old_members.get(name), new_members.get(name), inner_path, titles, (*place, title))

    if isinstance(old, list) and _is_reordered(old_members, new_members):
        yield Difference(
            place_text, describe(list(old_members), path, titles), describe(list(new_members), path, titles)
        )


def _difference_of_values(place: str, old: Any, new: Any, path: str, titles: Mapping[str, str]) -> Difference:
    """Describe two unequal values with titles for their ids, or with the ids if the titles hide the difference."""
    old_text, new_text = describe(old, path, titles), describe(new, path, titles)
    if old_text == new_text:
        return Difference(place, describe(old, path), describe(new, path))
    return Difference(place, old_text, new_text)


def _is_reordered(old_members: Mapping[str, Any], new_members: Mapping[str, Any]) -> bool:
    """Return whether the members that both sides have stand in another order."""
    old_order = [name for name in old_members if name in new_members]
    new_order = [name for name in new_members if name in old_members]
    return old_order != new_order


def describe(value: Any, path: str = "", titles: Mapping[str, str] | None = None) -> str:
    """Return a plain value under *path* on one line; with *titles*, its ids and choices in words."""
    if value is None:
        return NOTHING
    if isinstance(value, list):
        return " | ".join(describe(member, path, titles) for member in value)
    if isinstance(value, dict):
        return _describe_mapping(value, path, titles)
    if titles is None or path.rpartition(".")[2] in PROSE_KEYS:  # free text stays, even if it reads like an id
        return str(value)
    if path.endswith(".stages"):  # a plugin names these by ids
        return level_title(str(value))
    choice = cr.label(path, str(value))
    sign, name = split_range(str(value))
    return spoken(choice) if choice else with_quotes(sign + titles.get(name, name))


def _describe_mapping(mapping: dict[str, Any], path: str, titles: Mapping[str, str] | None) -> str:
    """Return a mapping as "label: value; label: value", without its own id."""
    if "vi" in mapping:  # a text in both languages
        return with_quotes(spoken(mapping))
    omitted_keys = ["id"]
    if titles is not None and "title" in mapping:  # a person's name stands for their id
        omitted_keys.append("person")
    fragments = []
    for name, member in mapping.items():
        if name not in omitted_keys:
            inner_path, title = _descend(path, name, titles or {})
            fragments.append(f"{title}: {describe(member, inner_path, titles)}")
    return "; ".join(fragments)


def _descend(path: str, name: str, titles: Mapping[str, str]) -> tuple[str, str]:
    """Return the path and the title of a member of a mapping. An id adds nothing to the path."""
    inner_path = f"{path}.{name}"
    if "@" in name:  # a list for some periods, such as `lan@t1..t6`
        stem, span = name.split("@", 1)
        periods = " – ".join(titles.get(period, period) for period in span.split(".."))
        return path, f"{titles.get(stem, stem)} ({periods})"
    is_id = name in titles or "." in name or cr.label(inner_path) is None
    if is_id:
        return path, titles.get(name, name)
    return inner_path, label(inner_path)


def _sources(rules: Rules) -> dict[str, str]:
    """Return the label of each linked record with the end of its hash, so that a replaced record differs."""
    return {name: f"{spoken(source.label)} ({source.hash[-8:]})" for name, source in rules.bloc.links.extracts.items()}


def _members_by_id(value: Any) -> dict[str, Any] | None:
    """Return a dict as it is, and a list of dicts by their ids or positions; None for other values or repeated ids."""
    if isinstance(value, dict):
        return value
    if not isinstance(value, list) or not all(isinstance(member, dict) for member in value):
        return None
    by_id = {_id_of(member) or str(place): member for place, member in enumerate(value, 1)}
    return by_id if len(by_id) == len(value) else None


def _id_of(member: dict[str, Any]) -> str | None:
    return member.get("id") or member.get("person") or member.get("unit")
