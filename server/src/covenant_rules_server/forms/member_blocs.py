"""The form in which a province chooses the blocs whose units it ranks together, by what those blocs published.

Each member bloc is a source in `self.links`, and is listed there under `units`.
"""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import new_id
from covenant_rules_server.forms.fields import choices_of
from covenant_rules_server.forms.links import LinkingForm, all_links
from covenant_rules_server.forms.member_units import MemberUnits
from covenant_rules_server.models import Publication
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.group_titles import LEADERS, LEADERS_TITLE
from covenant_rules_server.state.rules import as_list
from covenant_rules_server.state.sources import is_year_end, publication_title, source_rounds
from covenant_rules_server.wording import spoken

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
        joining = {name: self.offered[name].round.year for name in chosen if name not in self.members}
        units = MemberUnits(self.year, self.draft.rules, self.links, self.records)
        return self.with_links(**units.parts(self.draft.rules.policy_with_group(LEADERS, LEADERS_TITLE), joining))

    def _is_from_all_members(self, link: dict[str, Any]) -> bool:
        return set(as_list(link["from"])) == set(self.members)
