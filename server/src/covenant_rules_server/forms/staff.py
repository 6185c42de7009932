"""The form that lists the *staff* of a superior: those whose results count for a leader, or for a body above units.

That works by a link whose source is the year itself (an *own source*). Its `match` lists the staff of each superior.
"""

from __future__ import annotations

from django import forms
from django.http import Http404
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import put
from covenant_rules_server.forms.units import RegistrationForm
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.rules import Rules, as_list
from covenant_rules_server.wording import spoken

STAFF = "cap-duoi"
FAILING = {"from": STAFF, "take": "points", "period": "each", "is": "< 50", "over": "sum"}  # Decree 335, 15.3 a


def counts_staff(rules: Rules) -> bool:
    """Say whether a year has one list of staff for each superior, or is one of Decree 335, which can have it."""
    if rules.own_sources:
        return len(rules.own_sources) == 1
    covenant = rules.bloc.covenant
    return covenant.id == "nghi-dinh-335" and bool(covenant.periods) and "failing" in covenant.measures


class StaffForm(RegistrationForm):
    """A box for each other unit."""

    intro = _("Kết quả của cấp dưới được tự động tính vào phiếu của cấp trên.")

    def add_fields(self) -> None:
        """Add a box for each other unit, ticked for the present staff."""
        rules = self.draft.rules
        if not counts_staff(rules):
            raise Http404
        superior = self.registration
        self.title = f"{_('Cấp dưới')}: {spoken(superior.title)}"
        self.links = rules.definition("links")
        if not rules.own_sources:  # a year of Decree 335 gets its link now: it counts the staff below 50 points
            self.links.setdefault("sources", {})[STAFF] = {"path": "."}
            self.links.setdefault("figures", {})["failing"] = dict(FAILING)
        source = next(iter(rules.own_sources), STAFF)
        # The staff of each superior, as a part of `self.links` that `edit` changes in place.
        self.match = self.links["sources"][source].setdefault("match", {})
        staff = as_list(self.match.get(superior.unit))
        self.others = [other.unit for other in rules.bloc.registrations if other.unit != superior.unit]
        for unit in self.others:
            self.fields[f"staff:{unit}"] = forms.BooleanField(
                label=spoken(rules.titles[unit]), required=False, initial=unit in staff or staff == ["all"]
            )

    def edit(self) -> Draft:
        """Write the list."""
        if not self.has_changed():
            return self.draft
        put(self.match, self.registration.unit, [unit for unit in self.others if self.cleaned_data[f"staff:{unit}"]])
        return self.with_parts(links=self.links)
