"""The settings of a year, the dates of its rounds, and the filters of its log."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import covenant_rules as cr
from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.fields import DayInput, ValueField, choices_of
from covenant_rules_server.models import Audience, Round, Year
from covenant_rules_server.state.log import KINDS

# What the papers say of the office. A name with a dot is nested in `Year.office`: `{"signer": {"name": ...}}`.
OFFICE = {
    "parent": _("Cơ quan cấp trên"),
    "name": _("Cơ quan ban hành văn bản"),
    "code": _("Chữ viết tắt trong số văn bản"),
    "place": _("Địa danh"),
    "recipient": _("Nơi nhận tờ trình"),
    "signer.title": _("Chức vụ người ký"),
    "signer.name": _("Họ tên người ký"),
    "secretary.title": _("Chức vụ thư ký"),
    "secretary.name": _("Họ tên thư ký"),
}


class ChangesOnlyForm(forms.ModelForm):  # type: ignore[type-arg]
    """Takes only what was changed on its page, so that an older tab undoes nothing that was saved meanwhile."""

    def remember_shown_values(self) -> None:
        """Have the page send back what each field showed at first."""
        for field in self.fields.values():
            field.show_hidden_initial = True

    def clean(self) -> None:
        """Give each untouched field the value that is stored now."""
        for name in self.cleaned_data.keys() - self.changed_data:
            self.cleaned_data[name] = self[name].initial


class YearForm(ChangesOnlyForm):
    """Who sees what, which rounds to add, and what the papers say of the office."""

    class Meta:
        model = Year
        fields = ("title", "peers", "rates_persons", "locks", "audience")

    def __init__(self, data: Any, year: Year, missing_rounds: list[Round.Kind]) -> None:
        super().__init__(data, instance=year)
        # Who sees what is published: the two usual audiences, and the stored one if it is another.
        audiences = dict.fromkeys((Audience.MEMBERS, Audience.SUMMARY, Audience(year.audience)))
        self.fields["audience"] = forms.ChoiceField(
            label=self.fields["audience"].label, choices=[(audience.value, audience.label) for audience in audiences]
        )
        for kind in missing_rounds:
            self.fields[f"add-{kind}"] = forms.BooleanField(label=_("Thêm đợt: {}").format(kind.label), required=False)
        for name, label in OFFICE.items():  # `signer.name` is stored as `office["signer"]["name"]`
            person, _dot, key = name.rpartition(".")
            stored = year.office.get(person, {}) if person else year.office
            self.fields[name] = ValueField(label=label, initial=stored.get(key), max_length=200)
        self.remember_shown_values()

    def new_rounds(self) -> list[str]:
        """Return the kinds of rounds to add."""
        return [kind for kind in Round.Kind if self.cleaned_data.get(f"add-{kind}")]

    def changed_year(self) -> Year:
        """Return the year with the typed settings, not yet saved. `signer.name` goes to `office["signer"]["name"]`."""
        year: Year = self.save(commit=False)
        year.office = {}
        for name in OFFICE:
            person, _dot, key = name.rpartition(".")
            if text := self.cleaned_data[name]:
                branch = year.office.setdefault(person, {}) if person else year.office
                branch[key] = text
        return year


class RoundForm(ChangesOnlyForm):
    """The dates of a round."""

    class Meta:
        model = Round
        fields = ("opens", "due", "disputes_until")
        widgets = {name: DayInput() for name in fields}

    def __init__(self, data: Any, **options: Any) -> None:
        super().__init__(data, **options)
        if self.instance.is_removable and not self.instance.period:  # the round of a month or quarter stays
            self.fields["remove"] = forms.BooleanField(label=_("Bỏ đợt này"), required=False)
        self.remember_shown_values()

    def clean(self) -> None:
        """Refuse dates that are out of order."""
        super().clean()
        days = [day for day in map(self.cleaned_data.get, self.Meta.fields) if day]
        if days != sorted(days):
            raise forms.ValidationError(_("Ngày mở, hạn nộp và hạn cho ý kiến phải theo thứ tự."))


class LogFilterForm(forms.Form):
    """Which acts the log shows."""

    kind = forms.ChoiceField(label=_("Việc"), choices=[("", _("Tất cả")), *KINDS.items()], required=False)
    text = ValueField(label=_("Có chữ"), max_length=200)
    first = forms.DateField(label=_("Từ ngày"), widget=DayInput(), required=False)
    last = forms.DateField(label=_("Đến ngày"), widget=DayInput(), required=False)

    def __init__(self, data: Any, units: Mapping[str, cr.Text]) -> None:
        super().__init__(data)
        if units:
            choices = choices_of(units, _("Tất cả"))
            self.fields["unit"] = forms.ChoiceField(label=_("Đơn vị"), choices=choices, required=False)


def changes_of(form: forms.BaseForm) -> str:
    """Return what a valid form changed, for the log: “LABEL: new value” for each field, with choices in words."""
    fragments = []
    for name in form.changed_data:
        field = form.fields[name]
        words = {True: _("có"), False: _("không"), None: "—", **dict(getattr(field, "choices", ()))}
        value = form.cleaned_data[name]
        fragments.append(f"{field.label}: {words.get(value, value)}")
    return "; ".join(fragments)
