"""The forms that edit what a year takes from other years or blocs: keep, update or end it.

They edit `self.links`, and `self.records` holds the records of its `sources`. Links stand under `figures` or `groups`,
and `earlier` lists the sources that count as past years.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from attrs import evolve
from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import DraftForm
from covenant_rules_server.forms.member_units import MemberUnits
from covenant_rules_server.models import Publication, Year
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.preconditions import unconfirmed_sources
from covenant_rules_server.state.rules import as_list, recorded_standings, used_sources
from covenant_rules_server.state.sources import newer_publications, publication_title, record_text
from covenant_rules_server.state.unranked import follow_blocs
from covenant_rules_server.wording import spoken

LINK_SECTIONS = ("figures", "groups")


class LinkingForm(DraftForm):
    """Edits the links of *year*, which may draw on *publications*."""

    def __init__(self, data: Any, files: Any, draft: Draft, year: Year, publications: dict[str, Publication]) -> None:
        self.year = year
        self.publications = publications
        self.links = draft.rules.definition("links") or {"sources": {}}
        self.records = dict(draft.rules.sources)
        super().__init__(data, files, draft)

    def use_publication(self, name: str, publication: Publication) -> dict[str, Any]:
        """Make *publication* the source called *name*, and return that source's entry in the links.

        The entry keeps how units are matched and merged. Its path, stage or hash described the old source, and goes.
        """
        recorded_standings(bytes(publication.record))  # refuses one that does not verify
        before = self.links["sources"].get(name) or {}
        entry = {key: before[key] for key in ("match", "mergers") if key in before}
        self.links["sources"][name] = entry
        self.records[name] = record_text(publication)
        return entry

    def with_links(self, **parts: Any) -> Draft:
        """Return the draft with the edited links and other *parts*, without the sources that nothing uses."""
        rules = self.draft.rules
        used = used_sources(self.links)
        self.links["sources"] = used
        parts["links"] = {section: content for section, content in self.links.items() if content}
        # A linked bloc's new publication may have dropped a unit, or changed whether one is ranked.
        registrations = parts.get("registrations", rules.definition("registrations"))
        parts["registrations"] = follow_blocs(rules, registrations, self.links, self.records)
        # A part with the same values is not written again, so that it keeps its text and comments.
        changed = {name: part for name, part in parts.items() if part != rules.definition(name)}
        records = {name: record for name, record in self.records.items() if name in used}
        return evolve(self.draft, rules=rules.edited(rules.texts | changed, records))


class LinksForm(LinkingForm):
    """A list for each source, to exchange it, and a box for each thing that is taken, to end it.

    The fields are named `source:NAME`, `earlier:NAME`, `figures:MEASURE` and `groups:GROUP`.
    """

    title = _("Kết quả lấy từ nơi khác")
    template = "links.html"

    def add_fields(self) -> None:
        """Add a list for each source, to exchange it for another publication, and a box to end each use of one.

        Under a list, a hint says if its source has been published again.
        """
        rules = self.draft.rules
        self.has_sources = bool(self.links["sources"])  # a refused edit leaves `links` without those that it ended
        self.offered = {number: publication_title(published) for number, published in self.publications.items()}
        self.unconfirmed = unconfirmed_sources(self.year, rules)
        newer = newer_publications(self.year, rules, self.publications)
        for name, label in rules.source_labels.items():
            self.fields[f"source:{name}"] = forms.ChoiceField(
                label=spoken(label),
                choices={"": _("Giữ nguyên"), **self.offered},
                required=False,
                help_text=_("Đã có bản mới hơn: {}").format(publication_title(newer[name])) if name in newer else "",
            )
        boxes = {name: forms.BooleanField(label=label, required=False) for name, label in self._uses()}
        self.add_section(_("Đánh dấu mục nào không lấy nữa"), boxes)

    def edit(self) -> Draft:
        """Exchange the chosen sources, and end the marked links."""
        for field in self.changed_data:
            section, _colon, name = field.partition(":")
            if section == "source":  # another publication was chosen for it
                self.use_publication(name, self.publications[self.cleaned_data[field]])
            elif section == "earlier":  # it no longer counts as a past year
                self.links[section] = [source for source in as_list(self.links[section]) if source != name]
            else:  # a figure or a group is no longer taken
                del self.links[section][name]
        if any(f"source:{name}" in self.changed_data for name in as_list(self.links.get("units"))):
            units = MemberUnits(self.year, self.draft.rules, self.links, self.records)
            return self.with_links(**units.parts(self.draft.rules.definition("awards"), joining={}))
        return self.with_links() if self.has_changed() else self.draft

    def _uses(self) -> Iterator[tuple[str, str]]:
        """Yield the field name and the label, “WHAT ← SOURCE”, of each thing that the year takes from a source."""
        rules = self.draft.rules
        bloc = rules.bloc
        labels = {name: spoken(label) for name, label in self.draft.rules.source_labels.items()}
        labels |= dict.fromkeys(self.draft.rules.own_sources, self.year.title)  # a year may be its own source
        for name in as_list(self.links.get("earlier")):
            earlier = _("Khen thưởng các năm trước")  # `makemessages` does not look into f-strings
            yield f"earlier:{name}", f"{earlier} ← {labels[name]}"
        for section in LINK_SECTIONS:
            for name, link in (self.links.get(section) or {}).items():
                measure, _at, period = name.partition("@")  # `rate@q1` is a figure of one period
                title = (
                    rules.group_title(name) if section == "groups" else spoken(bloc.covenant.measures[measure].title)
                )
                origins = "; ".join(labels[source] for source in as_list(link["from"]))
                when = spoken(self.draft.rules.names.get(period, period))
                yield f"{section}:{name}", f"{title} {when} ← {origins}"


def all_links(links: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield the links of figures and of groups."""
    for section in LINK_SECTIONS:
        yield from (links.get(section) or {}).values()
