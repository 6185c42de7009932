"""Load a year although a source has *failed*: as if the links to it were not there.

A source fails if it no longer verifies, or if a correction has changed a result so that it no longer fits its measure.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

import covenant_rules as cr
from attrs import evolve, frozen
from covenant_rules import model

from covenant_rules_server.wording import both_languages

LAST_YEAR = "last-year"  # the source that `covenant_rules.next_year` names
NOT_INTACT = frozenset({"E701", "E702", "E703", "E704"})  # the record itself is unreadable or was changed
DOES_NOT_FIT = "E463"  # a linked result is too large, too small or too fine for its measure


@frozen
class FailedRecord:
    """A record that has failed. Only names are read from it, and no figure or result."""

    label: cr.Text
    units: Mapping[str, cr.Text]
    reason: cr.Diagnostic

    @classmethod
    def of(cls, name: str, record: str, error: cr.CovenantError) -> FailedRecord:
        """Describe the record of the source *name*, as far as it can still be read."""
        reason = next(problem for problem in error.diagnostics if problem.severity is cr.Severity.ERROR)
        try:
            parts = json.loads(record)["parts"]
            covenant = model.read(model.Covenant, parts["covenant.yaml"]["value"].encode())
            units = {unit["unit"]: cr.Text(**unit["title"]) for unit in parts["results"]["value"]["units"]}
        except cr.CovenantError, AttributeError, LookupError, TypeError, ValueError:
            # It is too damaged to give even its names, but the name of a source was made from its title.
            label = (
                cr.Text(vi="Năm trước", en="Last year") if name == LAST_YEAR else cr.Text.same(name.replace("-", " "))
            )
            return cls(label, units={}, reason=reason)
        return cls(cr.Text.same("{}, {}").filled(covenant.title, covenant.edition), units, reason)


def misfitting_sources(
    error: cr.CovenantError, parts: Mapping[str, Any], records: Mapping[str, str]
) -> dict[str, FailedRecord]:
    """Return the sources to leave out if *error* says that a linked result does not fit its measure; else none.

    The error names no source, so these are all *records* from which the year takes figures.
    """
    misfits = [problem for problem in error.diagnostics if problem.code == DOES_NOT_FIT]
    if not misfits:
        return {}
    links = model.read(model.Links, parts["links"])
    names = {name for link in links.figures.values() for name in link.from_}
    reason = cr.CovenantError(misfits)
    return {name: FailedRecord.of(name, record, reason) for name, record in records.items() if name in names}


def load_without(
    failed: Mapping[str, FailedRecord], parts: Mapping[str, Any], sources: Mapping[str, cr.Standings]
) -> tuple[cr.Bloc, dict[str, model.Link]]:
    """Load the *parts* of a year without the links to its *failed* sources.

    Return the bloc, and the links of the figures that it lacks as a result. The bloc still carries the original texts
    with all links, or the head's next edit would save them without those links.
    """
    links = model.read(model.Links, parts["links"])
    working_links = model.Links(
        sources={name: source for name, source in links.sources.items() if name not in failed},
        units=[name for name in links.units if name not in failed],
        earlier=[name for name in links.earlier if name not in failed],
        figures={name: link for name, link in links.figures.items() if failed.keys().isdisjoint(link.from_)},
        groups={name: link for name, link in links.groups.items() if failed.keys().isdisjoint(link.from_)},
    )
    working_parts = {**parts, "links": working_links if working_links.sources else None}
    original_texts = {"links.yaml": as_text(parts["links"])}
    if working_links.units != links.units:  # a failed record supplied units, which now have to be registered here
        unlinked = load_as_read(parts["covenant"], registrations=parts.get("registrations"))
        working_parts["registrations"] = _with_members(unlinked, links, failed)
        original_texts["registrations.yaml"] = unlinked.texts.get("registrations.yaml", "")
    bloc = load_as_read(working_parts.pop("covenant"), **working_parts, sources=sources)
    suspended_links = {name: link for name, link in links.figures.items() if name not in working_links.figures}
    return evolve(bloc, texts={**bloc.texts, **original_texts}), suspended_links


def load_as_read(covenant: Any, **parts: Any) -> cr.Bloc:
    """Load a year. One that is refused, but could be read, comes with its `refusals`."""
    try:
        return cr.load(covenant, **parts)
    except cr.CovenantError as error:
        bloc: cr.Bloc | None = error.bloc
        if bloc is None:
            raise
        return bloc


def as_text(part: str | bytes | Mapping[str, Any]) -> str:
    """Return the text of a part, which may be given as its values."""
    if isinstance(part, bytes):
        return part.decode()
    return part if isinstance(part, str) else model.to_yaml(part)


def _with_members(signed: cr.Bloc, links: model.Links, failed: Mapping[str, FailedRecord]) -> dict[str, Any] | None:
    """Return a province's written registrations, with an entry added for each unit of its *failed* member blocs.

    These units normally come from the blocs' records. The province's facts may name them, so they must still exist.
    *signed* is the province loaded without any links.
    """
    registrations = cr.definition(signed)["registrations"] or {"covenant": signed.covenant.id, "units": []}
    entries = {entry["unit"]: entry for entry in registrations["units"]}
    for name in links.units:
        if name not in failed:
            continue
        # `match` may give a bloc's unit another id in the province. It is then not added under its id in the bloc.
        renamed = {bloc_ids[0] for bloc_ids in links.sources[name].match.values() if len(bloc_ids) == 1}
        for unit, title in failed[name].units.items():
            if unit not in renamed:
                entries.setdefault(unit, {"unit": unit, "title": both_languages(title)})
    return {**registrations, "units": list(entries.values())} if entries else None
