"""The form that lists the *staff* of a superior: those whose results count for a leader, or for a body above units.

That works by a link whose source is the year itself (an *own source*). Its `match` lists the staff of each superior.
"""

from __future__ import annotations

from django import forms
from django.http import Http404
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.units import RegistrationForm
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.closed_periods import periods_from
from covenant_rules_server.state.dated_lists import with_list_changed
from covenant_rules_server.state.preconditions import FAILING_STAFF, counts_staff, leaders_without_staff
from covenant_rules_server.state.rules import as_list
from covenant_rules_server.wording import spoken

STAFF = "cap-duoi"
FAILING = {"from": STAFF, "take": "points", "period": "each", "is": "< 50", "over": "sum"}  # Decree 335, 15.3 a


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
            self.links.setdefault("figures", {})[FAILING_STAFF] = dict(FAILING)
        source = next(iter(rules.own_sources), STAFF)
        # The staff of each superior, as a part of `self.links` that `edit` changes in place.
        self.match = self.links["sources"][source].setdefault("match", {})
        staff = as_list(self.match.get(superior.unit))
        self.others = [other.unit for other in rules.bloc.registrations if other.unit != superior.unit]
        for unit in self.others:
            self.fields[f"staff:{unit}"] = forms.BooleanField(
                label=spoken(rules.titles[unit]), required=False, initial=unit in staff or staff == ["all"]
            )
        self.fields["nobody"] = forms.BooleanField(
            label=_("Không có cấp dưới nào trong danh sách này"),
            required=False,
            initial=self.match.get(superior.unit) == [],
        )

    def edit(self) -> Draft:
        """Write the list."""
        superior = self.registration.unit
        staff = [unit for unit in self.others if self.cleaned_data[f"staff:{unit}"]]
        has_nobody = self.cleaned_data["nobody"]
        is_unanswered = not staff and not has_nobody and superior in leaders_without_staff(self.draft.rules)
        if is_unanswered or (staff and has_nobody):
            raise forms.ValidationError({"nobody": _("Đánh dấu các cấp dưới, hoặc chỉ đánh dấu ô này.")})
        if not self.has_changed():
            return self.draft
        rules = self.draft.rules
        periods = periods_from(rules, self.counts_from)
        match = with_list_changed(self.match, superior, lambda _before: staff, rules, periods)
        if not (staff or has_nobody or any(key.startswith(f"{superior}@") for key in match)):
            del match[superior]
        self.match.clear()
        self.match |= match
        return self.with_parts(links=self.links)
