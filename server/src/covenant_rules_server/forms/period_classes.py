"""The classes of each month or quarter on the page of classes, and the year's conditions that count them.

A *term* is a month or quarter with classes. Each *entry* under `periods` in the policy has the rules of some terms.
The page shows the entry of the last term. An edit becomes a further entry, so that earlier terms keep their rules.
"""

from __future__ import annotations

from copy import deepcopy
from typing import Any

import covenant_rules as cr
from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.class_table import ClassRow, ClassTable, require, set_fallbacks
from covenant_rules_server.forms.drafts import DraftForm, put, vietnamese
from covenant_rules_server.forms.fields import COUNT, ValueField, choices_of
from covenant_rules_server.models import Year
from covenant_rules_server.services.editions import entered_facts
from covenant_rules_server.state.closed_periods import periods_from
from covenant_rules_server.state.facts import violation_kinds
from covenant_rules_server.state.rules import Rules, as_list, periods_in
from covenant_rules_server.wording import spoken

QUARTERS = ("q1", "q2", "q3", "q4")
BY_QUARTER = "quarter"


class PeriodClasses:
    """Adds to a *form* the fields for the classes of periods, and writes them into its *policy*."""

    def __init__(self, form: DraftForm, policy: dict[str, Any]) -> None:
        self.form = form
        self.policy = policy
        self.rules = form.draft.rules
        # Where months and their quarter both have classes, the year counts the quarter.
        inner = {month.periods for term in self.rules.terms for month in term.policy.terms}
        self.counted = [term for term in self.rules.terms if term.periods not in inner]
        last = self.counted[-1] if self.counted else None
        self.entry = deepcopy(policy["periods"][last.entry]) if last else {}
        self.table = ClassTable(form, self.entry, last.policy.classes if last else (), prefix="period-")
        self.rhythm = BY_QUARTER if last and len(last.periods) > 1 else ""
        self.shown_conditions: dict[int, dict[str, Any]] = {}
        entered = entered_facts(Year.objects.get(sheet=form.draft.sheet))
        self.violations = list((self.rules.facts() | entered).get("violations") or [])

    def settings(self) -> dict[str, forms.Field]:
        """Return the choice between months and quarters, and the offer to copy the year's classes."""
        fields: dict[str, forms.Field] = {}
        if _has_quarters_of_months(self.rules):
            choices = {"": _("Từng tháng"), BY_QUARTER: _("Từng quý")}
            fields["rhythm"] = forms.ChoiceField(
                label=_("Xếp loại"), choices=choices, initial=self.rhythm, required=False
            )
        hint = ""
        if self.counted:
            hint = _("Hiện xếp loại, và tính cho điều kiện của cả năm: {}.").format(
                "; ".join(spoken(term.title) for term in self.counted)
            )
        fields["copy"] = forms.BooleanField(
            label=_("Dùng các loại của cả năm cho từng kỳ"), required=False, help_text=hint
        )
        return fields

    def violation_fields(self) -> dict[str, forms.Field]:
        """Return a choice of the period for each violation that has none. A period's rule on violations needs it."""
        choices = choices_of({period.id: period.title for period in self.rules.bloc.covenant.periods})
        return {
            f"violation-{position}": forms.ChoiceField(
                label=f"{spoken(self.rules.names.get(row['unit'], row['unit']))}: {row['kind']}",
                choices=choices,
                required=False,
            )
            for position, row in enumerate(self.violations)
            if not row.get("period")
        }

    def condition_fields(self, position: int, row: ClassRow) -> dict[str, forms.Field]:
        """Return the fields “At most [0] periods below [B]” of a *row* of the year. A class is chosen by its row."""
        choices = {"": ""}
        for place, of_period in enumerate(self.table.rows):
            choices[str(place)] = vietnamese(of_period.entry.get("title") or str(_("Loại thứ {}")).format(place + 1))
        most, below = "", ""
        ids = [of_period.entry["id"] for of_period in self.table.stored]
        for condition in row.entry.get("when") or []:
            if shown := _shown_as(condition, ids):
                most, below = shown
                self.shown_conditions[position] = condition
        return {
            f"most-{position}": ValueField(COUNT, label=_("Số kỳ tối đa"), initial=most),
            f"below-{position}": forms.ChoiceField(
                label=_("bị xếp dưới loại"), choices=choices, initial=below, required=False
            ),
        }

    def write(self, year: ClassTable, year_rows: list[ClassRow]) -> None:
        """Write the classes of the periods, and then the conditions on them into the rows of the *year*."""
        typed = self.form.cleaned_data
        rows = self.table.rows
        if typed["copy"]:
            self.entry["classes"] = [_for_a_period(row.entry) for row in year_rows]
            rows = year.rows
        else:
            self.table.write()
        is_changed = typed["copy"] or self.table.has_changed or "rhythm" in self.form.changed_data
        if is_changed:
            set_fallbacks(self.entry)
            self._write_entries()
            self._write_violations()
        for position, row in enumerate(year.rows):
            is_edited = not {f"most-{position}", f"below-{position}"}.isdisjoint(self.form.changed_data)
            if row.entry and (is_edited or (is_changed and position in self.shown_conditions)):
                require(row.entry, self.shown_conditions.get(position), is_required=False)
                if condition := self._typed_condition(position, rows):
                    require(row.entry, condition, is_required=True)

    def _write_entries(self) -> None:
        """Give the edited rules to the terms from the chosen period on. The earlier ones keep theirs."""
        later = set(periods_from(self.rules, self.form.counts_from))
        if not later:
            raise forms.ValidationError(
                {"counts_from": _("Mọi kỳ đã được công bố. Muốn đổi xếp loại của kỳ, hãy chọn kỳ cần đính chính.")}
            )
        kept = [term for term in self.rules.terms if term not in self.counted or later.isdisjoint(term.periods)]
        entries = []
        for number, entry in enumerate(self.policy.get("periods") or []):
            if names := [term.name for term in kept if term.entry == number]:
                entries.append(entry | {"of": names})
        is_by_quarter = self.form.cleaned_data.get("rhythm") == BY_QUARTER
        all_names = QUARTERS if is_by_quarter else [period.id for period in self.rules.bloc.covenant.periods]
        names = [name for name in all_names if not later.isdisjoint(periods_in(self.rules, name))]
        if self.entry.get("classes"):
            entries.append(self.entry | {"of": names})
        put(self.policy, "periods", entries)

    def _write_violations(self) -> None:
        """Write the period that was chosen for each violation. It must be known if the periods' rules test any."""
        is_tested = any(violation_kinds(self.entry))
        rows = []
        for position, row in enumerate(self.violations):
            period = row.get("period") or self.form.cleaned_data[f"violation-{position}"]
            if is_tested and not period:
                raise forms.ValidationError({f"violation-{position}": _("Xin chọn một mục.")})
            rows.append(row | {"period": period} if period else row)
        if rows != self.violations:
            self.policy["facts"] = {**self.policy.get("facts", {}), "violations": rows}

    def _typed_condition(self, position: int, rows: list[ClassRow]) -> dict[str, Any] | None:
        """Return the condition of a row of the year, such as `{"periods": {"class": "< b", "count": "<= 0"}}`."""
        most, below = (self.form.cleaned_data[f"{name}-{position}"] for name in ("most", "below"))
        if not most and not below:
            return None
        ids = [entry["id"] for entry in self.entry.get("classes") or []]
        chosen = rows[int(below)].entry.get("id") if below and int(below) < len(rows) else None
        if not most or chosen not in ids[:-1]:
            message = _("Ghi số kỳ, và chọn một loại của kỳ mà dưới nó còn loại khác; hoặc để trống cả hai ô.")
            raise forms.ValidationError({f"below-{position}": message})
        return {"periods": {"class": f"< {chosen}", "count": f"<= {most}"}}


def _shown_as(condition: dict[str, Any], ids: list[str]) -> tuple[str, str] | None:
    """Return the values of the fields that state a *condition* on the classes *ids*; None if they cannot."""
    counting = condition.get("periods")
    if not isinstance(counting, dict) or counting.keys() != {"class", "count"}:
        return None
    lower = {name.replace(" ", "") for name in as_list(counting["class"])}
    band = str(counting["count"]).replace(" ", "")
    most = band.removeprefix("<=")
    is_limit = band == "0" or (band.startswith("<=") and most.isdecimal())
    for place, name in enumerate(ids):
        if is_limit and lower in ({f"<{name}"}, set(ids[place + 1 :])):  # a range, or a list of just those classes
            return most, str(place)
    return None


def _for_a_period(entry: dict[str, Any]) -> dict[str, Any]:
    """Return a copy of a class of the year, without its conditions on the periods."""
    copy = deepcopy(entry)
    put(copy, "when", [condition for condition in copy.get("when") or [] if "periods" not in condition])
    return copy


def _has_quarters_of_months(rules: Rules) -> bool:
    try:
        return all(len(periods_in(rules, quarter)) > 1 for quarter in QUARTERS)
    except cr.CovenantError:  # the periods do not fill the quarters of a calendar year
        return False
