"""The form that says which units were merged into one during the year, and how their figures are put together.

The *successor* is the unit that the page is about, and has `self.entry`. Its predecessors, the *former* units, lose
their entries and stand under its `merged_from`, with a `share` if only part of one joined.
"""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import put
from covenant_rules_server.forms.fields import PERCENT, ValueField
from covenant_rules_server.forms.units import RegistrationForm
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.wording import both_languages, labels, spoken

MERGES = ("sum", "mean", "maximum", "minimum")
IN_WORDS = ("yes_no", "level", "date")


class MergerForm(RegistrationForm):
    """The predecessors of one unit. They keep their ids, and so their forms, figures and people."""

    intro = _(
        "Đơn vị cũ giữ phiếu và số liệu của mình nhưng không còn được xếp hạng. "
        "Chỉ tiêu, vi phạm và phiếu bầu của đơn vị cũ được bỏ: nếu cần, ghi lại cho đơn vị mới. "
        "Số nào đơn vị mới tự ghi thì được tính thay cho số gộp."
    )

    def add_fields(self) -> None:
        """Add a row for each other unit, and a list for each measure that can be put together."""
        self.title = _("Sáp nhập vào {}").format(spoken(self.registration.title))
        self._add_former_units()
        self._add_measures()

    def _add_former_units(self) -> None:
        """Add a box and a share for each other unit that is not itself the result of a merger."""
        rules = self.draft.rules
        successor = self.registration
        shares = self.entry.get("shares") or {}
        successors = {unit for unit, entry in self.entries.items() if entry.get("merged_from")}
        self.others = [unit for unit in rules.titles if unit != successor.unit and unit not in successors]
        fields: dict[str, forms.Field] = {}
        for unit in self.others:
            fields[f"former:{unit}"] = forms.BooleanField(
                label=spoken(rules.titles[unit]), required=False, initial=unit in successor.merged_from
            )
            fields[f"share:{unit}"] = ValueField(
                PERCENT, label=_("Phần trăm, nếu chỉ nhập một phần"), initial=shares.get(unit)
            )
        self.add_section(_("Các đơn vị cũ"), fields, layout="pairs")

    def _add_measures(self) -> None:
        """Ask for each measure how the former units' figures make the successor's: as a sum, a mean and so on.

        Only numbers that units report themselves are asked about, so no juror's mark and no computed measure.
        """
        self.covenant = self.draft.rules.definition("covenant")
        declared = {**(self.covenant.get("measures") or {}), **(self.registrations.get("measures") or {})}
        self.measures = {
            f"merge:{name}": measure
            for name, measure in declared.items()
            if "unit" in measure and measure["unit"] not in IN_WORDS and not measure.keys() & {"juror", "rule"}
        }
        self.add_section(
            _("Cách gộp số liệu, chung cho mọi lần sáp nhập của khối"),
            {
                name: forms.ChoiceField(
                    label=spoken(measure["title"]),
                    choices={"": _("Đơn vị mới tự báo cáo"), **labels("merge", *MERGES)},
                    required=False,
                    initial=measure.get("merge"),
                )
                for name, measure in self.measures.items()
            },
        )

    def edit(self) -> Draft:
        """Move the ticked units under their successor, and give the others their own place back."""
        for name, measure in self.measures.items():  # how its figures are put together, such as `sum`
            put(measure, "merge", self.cleaned_data[name])
        are_units_changed = bool(set(self.changed_data) - self.measures.keys())
        units = self._merged_entries() if are_units_changed else self.registrations["units"]
        return self.with_units(units, covenant=self.covenant)

    def _merged_entries(self) -> list[dict[str, Any]]:
        """Return the entries of all units after the merger; a predecessor that was unticked gets its own back."""
        entry = self.entry
        titles = self.draft.rules.titles
        typed = self.cleaned_data
        formers = [unit for unit in self.others if typed[f"former:{unit}"]]
        for unit in self.others:  # refuse a share that was typed beside an unticked unit
            if unit not in formers and typed[f"share:{unit}"] and f"share:{unit}" in self.changed_data:
                raise forms.ValidationError({f"share:{unit}": _("Đánh dấu đơn vị này, hoặc xóa ô này.")})

        # The successor's entry lists its predecessors, with their names, since their own entries go.
        put(entry, "merged_from", formers)
        put(entry, "former_names", {unit: both_languages(titles[unit]) for unit in formers})
        put(entry, "shares", {unit: typed[f"share:{unit}"] for unit in formers if typed[f"share:{unit}"]})
        units = [other for unit, other in self.entries.items() if unit not in formers]

        # An unticked predecessor needs an entry again, unless a part of it still belongs to another successor.
        placed = {unit for other in units for unit in (other["unit"], *(other.get("merged_from") or []))}
        released = [unit for unit in self.registration.merged_from if unit not in placed]
        units += [{"unit": unit, "title": both_languages(titles[unit])} for unit in released]
        return units
