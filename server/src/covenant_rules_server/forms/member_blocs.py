"""The form in which a province chooses the blocs whose units it ranks together, by what those blocs published.

Each member bloc is a source in `self.links`, and is listed there under `units`.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import covenant_rules as cr
from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import new_id, put, vietnamese
from covenant_rules_server.forms.fields import choices_of
from covenant_rules_server.forms.links import LinkingForm, all_links
from covenant_rules_server.models import Publication
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.facts import rename_units
from covenant_rules_server.state.failed_records import LAST_YEAR
from covenant_rules_server.state.group_titles import LEADERS, LEADERS_TITLE
from covenant_rules_server.state.rules import as_list, recorded_standings
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.sources import is_year_end, publication_title, source_rounds
from covenant_rules_server.state.unranked import units_of_bloc
from covenant_rules_server.wording import both_languages, spoken

BASES = {"percent": _("Phần trăm của tổng điểm chuẩn"), "points": _("Tổng điểm")}


class MemberBlocsForm(LinkingForm):
    """The blocs whose units take part. Their leaders form a group, which an award can ask for."""

    title = _("Xét chung các khối")
    intro = _("Đơn vị của các khối được chọn sẽ có mặt ở đây, với kết quả tổng kết mới nhất mà khối đã công bố.")

    def add_fields(self) -> None:
        """Add a box for each bloc of this year, and ask which measure takes their totals unless a link says so."""
        rules = self.draft.rules
        self.members = as_list(self.links.get("units"))
        self.offered = self._year_end_publications()
        # A present member gets a box even if none of its publications is on offer now.
        labels = {name: spoken(rules.source_labels[name]) for name in self.members}
        labels |= {name: publication_title(publication) for name, publication in self.offered.items()}
        for name, label in labels.items():
            self.fields[f"bloc:{name}"] = forms.BooleanField(label=label, required=False, initial=name in self.members)
        if not labels:  # no bloc that the head may read has published its year-end
            self.intro = _("Chưa có khối nào bạn xem được đã công bố kết quả tổng kết của năm này.")
        elif not any(map(self._is_from_all_members, (self.links.get("figures") or {}).values())):
            # No figure comes from all members yet. Ask whether to compare points or per cents, and in which measure.
            measures = {name: measure.title for name, measure in rules.bloc.covenant.measures.items()}
            self.fields["take"] = forms.ChoiceField(label=_("So sánh theo"), choices=BASES)
            self.fields["into"] = forms.ChoiceField(
                label=_("Ghi vào đâu ở năm này"),
                choices=choices_of(measures),
                required=False,
                initial=next(iter(measures)) if len(measures) == 1 else "",
            )

    def _year_end_publications(self) -> dict[str, Publication]:
        """Return the year-end publications of this same year, by the name that each has or would get as a source."""
        source_names = source_rounds(self.year, self.draft.rules)
        publications: dict[str, Publication] = {}
        for publication in self.publications.values():
            their_year = publication.round.year
            if is_year_end(publication) and their_year.edition == self.year.edition:
                name = source_names.get(publication.round_id)
                name = name or new_id(their_year.title, {*self.links["sources"], *publications})
                publications[name] = publication
        return publications

    def edit(self) -> Draft:
        """Make the ticked blocs the members. Each link that drew on all old members now draws on these."""
        typed = self.cleaned_data
        chosen = [field.removeprefix("bloc:") for field in typed if field.startswith("bloc:") and typed[field]]
        if not chosen:
            raise forms.ValidationError(_("Xin chọn một mục."))
        for link in filter(self._is_from_all_members, all_links(self.links)):
            link["from"] = chosen
        self.links["units"] = chosen
        if typed.get("into"):  # the measure that takes each unit's total in its bloc
            link = {"from": chosen, "take": typed["take"], "rounding": "half_up"}
            self.links.setdefault("figures", {})[typed["into"]] = link
        # The units that rank first in their blocs form a group.
        self.links.setdefault("groups", {}).setdefault(LEADERS, {"from": chosen, "take": "rank", "is": "1"})
        for name in chosen:
            if name in self.offered:  # else it is a member already, and keeps the publication that it has
                self.use_publication(name, self.offered[name])
        registrations = self.draft.rules.registrations_with()
        entries = self._register(chosen)
        removed = {entry["unit"] for entry in registrations["units"]} - entries.keys()
        awards = self.draft.rules.policy_with_group(LEADERS, LEADERS_TITLE)
        if removed:
            awards["facts"] = rename_units(awards["facts"], lambda unit: None if unit in removed else unit)
        registrations = {**registrations, "units": list(entries.values())} if entries else {}
        return self.with_links(registrations=registrations, awards=awards)

    def _is_from_all_members(self, link: dict[str, Any]) -> bool:
        return set(as_list(link["from"])) == set(self.members)

    def _register(self, chosen: list[str]) -> dict[str, dict[str, Any]]:
        """Return the entries of the registrations for the *chosen* blocs, and update the `match` of their sources.

        A unit needs no entry, since it comes from its bloc, unless another unit already has its id. Then it gets a
        new id, and its bloc's title after its name. The entries that were copied from last year follow their blocs.
        """
        entries = {entry["unit"]: entry for entry in self.draft.rules.registrations_with()["units"]}
        for name in set(self.members) - set(chosen):  # a bloc that leaves takes such entries with it
            for unit in self._match(name):
                entries.pop(unit, None)

        # The first unit to have an id keeps it, and each later one is renamed.
        taken_ids: set[str] = set()
        last_years_ids: set[str] = set()
        for name in chosen:
            last_year = {} if name in self.members else self._last_years_units(name)
            last_years_ids.update(last_year)
            returning = self._keep_last_years_ids(name, last_year, entries, taken_ids)
            self._rename_clashing_units(name, returning, entries, taken_ids)
        for unit in last_years_ids - taken_ids:  # it has left its bloc, and would leave every rank open
            entries.pop(unit, None)
        return entries

    def _last_years_units(self, name: str) -> dict[str, cr.Registration]:
        """Return how the bloc *name* registered the units that it gave this province last year, by their ids here."""
        province = self.year.previous
        if province is None:
            return {}
        rules = Snapshot.of(province.final_round()).rules
        if bloc := self.offered[name].round.year.previous:  # it may have had another title, and so another name
            name = source_rounds(province, rules).get(bloc.final_round().pk, name)
        links = rules.definition("links")
        if name not in as_list(links.get("units")) or name not in rules.sources:
            return {}
        return units_of_bloc(rules, name, links["sources"][name], rules.sources[name])

    def _keep_last_years_ids(
        self, name: str, last_year: Mapping[str, cr.Registration], entries: dict[str, Any], taken_ids: set[str]
    ) -> set[str]:
        """Give the units that are still in the bloc *name* their *entries*, and with them their earlier awards.

        Return their ids in the bloc. Their ids here are added to *taken_ids*, and to the `match` where they differ.
        """
        standings = recorded_standings(self.records[name].encode())
        titles = {result.unit: result.title for result in standings}
        match = self._match(name)
        returning = set()
        for unit, earlier in last_year.items():
            if unit not in entries or unit in taken_ids or earlier.unit not in titles:
                continue
            returning.add(earlier.unit)
            taken_ids.add(unit)
            if unit != earlier.unit:
                match[unit] = earlier.unit
                self._retitle(entries[unit], _with_bloc(titles[earlier.unit], standings))
            elif titles[unit] != earlier.title:  # else a name that the province gave it stays
                self._retitle(entries[unit], both_languages(titles[unit]))
        put(self.links["sources"][name], "match", match)
        return returning

    def _retitle(self, entry: dict[str, Any], title: object) -> None:
        """Give a unit another title, and confirm in the link to last year that it is still the same."""
        entry["title"] = title
        if LAST_YEAR in self.links["sources"]:
            self.links["sources"][LAST_YEAR]["match"] = {entry["unit"]: entry["unit"]} | self._match(LAST_YEAR)

    def _rename_clashing_units(
        self, name: str, returning: set[str], entries: dict[str, Any], taken_ids: set[str]
    ) -> None:
        """Give a new id to each unit of the bloc *name* whose own is in use, and add all its ids to *taken_ids*.

        A renamed unit is added to the *entries* of the registrations, and to the `match` of the bloc's source.
        The *returning* units have their ids already.
        """
        standings = recorded_standings(self.records[name].encode())
        match = self._match(name)
        already_renamed = {unit for units in match.values() for unit in as_list(units)}  # as by an earlier save
        for result in standings:
            if result.unit in already_renamed or result.unit in returning:
                continue
            # A bloc that is new here may use the id of a registered unit with another name.
            entry = entries.get(result.unit)
            clashes = entry and name not in self.members and vietnamese(entry["title"]) != result.title.vi
            if result.unit in taken_ids or clashes:
                unit = new_id(f"{result.unit} {name}", taken_ids)
                entries.setdefault(unit, {"unit": unit, "title": _with_bloc(result.title, standings)})
                match[unit] = result.unit
            else:
                taken_ids.add(result.unit)
        taken_ids.update(match)
        put(self.links["sources"][name], "match", match)

    def _match(self, source: str) -> dict[str, Any]:
        return dict(self.links["sources"][source].get("match") or {})


def _with_bloc(title: cr.Text, standings: cr.Standings) -> str:
    """Return the name of a unit with that of its bloc after it, to tell it from another of the same name."""
    return f"{title.vi} ({standings.covenant.title.vi})"
