"""A province ranks the units of several blocs by what those published."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import new_id, put, vietnamese
from covenant_rules_server.forms.fields import choices_of
from covenant_rules_server.forms.links import LinkingForm, all_links
from covenant_rules_server.models import Publication
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.facts import LEADERS
from covenant_rules_server.state.rules import as_list, recorded_standings
from covenant_rules_server.state.sources import is_year_end, publication_title, source_rounds
from covenant_rules_server.wording import spoken

BASES = {"percent": _("Phần trăm của tổng điểm chuẩn"), "points": _("Tổng điểm")}


class MemberBlocsForm(LinkingForm):
    """The blocs whose units take part. Their leaders form a group, which an award can ask for."""

    title = _("Xét chung các khối")
    intro = _("Đơn vị của các khối được chọn sẽ có mặt ở đây, với kết quả tổng kết mới nhất mà khối đã công bố.")

    def add_fields(self) -> None:
        """Add a box for each bloc of this year, and ask where their totals go unless that is settled."""
        rules = self.draft.rules
        self.members = as_list(self.links.get("units"))
        names = source_rounds(self.year, rules)
        self.offered: dict[str, Publication] = {}
        for publication in self.publications.values():
            theirs = publication.round.year
            if is_year_end(publication) and theirs.edition == self.year.edition:
                name = names.get(publication.round_id) or new_id(theirs.title, {*self.links["sources"], *self.offered})
                self.offered[name] = publication
        labels = {name: spoken(rules.source_labels[name]) for name in self.members}
        labels |= {name: publication_title(publication) for name, publication in self.offered.items()}
        for name, label in labels.items():
            self.fields[f"bloc:{name}"] = forms.BooleanField(label=label, required=False, initial=name in self.members)
        if not labels:
            self.intro = _("Chưa có khối nào bạn xem được đã công bố kết quả tổng kết của năm này.")
        elif not any(map(self._is_shared, (self.links.get("figures") or {}).values())):
            measures = {name: measure.title for name, measure in rules.bloc.covenant.measures.items()}
            self.fields["take"] = forms.ChoiceField(label=_("So sánh theo"), choices=BASES)
            self.fields["into"] = forms.ChoiceField(
                label=_("Ghi vào đâu ở năm này"),
                choices=choices_of(measures),
                required=False,
                initial=next(iter(measures)) if len(measures) == 1 else "",
            )

    def edit(self) -> Draft:
        """Take the ticked blocs; what was taken from all blocs before is taken from these."""
        typed = self.cleaned_data
        chosen = [field.removeprefix("bloc:") for field in typed if field.startswith("bloc:") and typed[field]]
        if not chosen:
            raise forms.ValidationError(_("Xin chọn một mục."))
        for link in filter(self._is_shared, all_links(self.links)):
            link["from"] = chosen
        self.links["units"] = chosen
        if typed.get("into"):
            link = {"from": chosen, "take": typed["take"], "rounding": "half_up"}
            self.links.setdefault("figures", {})[typed["into"]] = link
        self.links.setdefault("groups", {}).setdefault(LEADERS, {"from": chosen, "take": "rank", "is": "1"})
        for name in chosen:
            if name in self.offered:
                self.use_publication(name, self.offered[name])
        registrations = self._register(chosen)
        return self.with_links(registrations=registrations, awards=self.draft.rules.policy_with_group(LEADERS))

    def _is_shared(self, link: dict[str, Any]) -> bool:
        return set(as_list(link["from"])) == set(self.members)

    def _register(self, chosen: list[str]) -> dict[str, Any]:
        """Return the registrations. A unit whose id another one has gets its own, and its bloc in its name."""
        registrations = self.draft.rules.registrations_with()
        entries = {entry["unit"]: entry for entry in registrations["units"]}
        for name in set(self.members) - set(chosen):
            for unit in self._match(name):
                entries.pop(unit, None)
        taken: set[str] = set()
        for name in chosen:
            source = recorded_standings(self.records[name].encode())
            match = self._match(name)
            renamed = {unit for units in match.values() for unit in as_list(units)}
            for result in source:
                if result.unit in renamed:
                    continue
                own = entries.get(result.unit)
                is_another = own and name not in self.members and vietnamese(own["title"]) != result.title.vi
                if result.unit in taken or is_another:
                    unit = new_id(f"{result.unit} {name}", taken)
                    entries.setdefault(unit, {"unit": unit, "title": f"{result.title.vi} ({source.covenant.title.vi})"})
                    match[unit] = result.unit
                else:
                    taken.add(result.unit)
            taken.update(match)
            put(self.links["sources"][name], "match", match)
        return {**registrations, "units": list(entries.values())} if entries else {}

    def _match(self, source: str) -> dict[str, Any]:
        return dict(self.links["sources"][source].get("match") or {})
