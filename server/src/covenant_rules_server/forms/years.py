"""The settings of a year, the dates of its rounds, and the filters of its log."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import combinations
from typing import Any

import covenant_rules as cr
from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.fields import DayField, ValueField, choices_of, rated_field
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

    rates_persons = rated_field()

    class Meta:
        model = Year
        fields = ("title", "rates_persons", "peers", "own_form_first", "locks", "audience")

    def __init__(self, data: Any, year: Year, missing_rounds: list[Round.Kind]) -> None:
        super().__init__(data, instance=year)
        # Who sees what is published: the two usual audiences, and the stored one if it is another.
        audiences = dict.fromkeys((Audience.MEMBERS, Audience.SUMMARY, Audience(year.audience)))
        self.fields["audience"] = forms.ChoiceField(
            label=self.fields["audience"].label, choices=[(audience.value, audience.label) for audience in audiences]
        )
        if year.rates_persons:  # nobody sees a colleague's form, whatever these say
            del self.fields["peers"], self.fields["own_form_first"]
        for kind in missing_rounds:
            self.fields[f"add-{kind}"] = forms.BooleanField(label=_("Thêm đợt: {}").format(kind.label), required=False)
        for name, label in OFFICE.items():  # `signer.name` is stored as `office["signer"]["name"]`
            person, _dot, key = name.rpartition(".")
            stored = year.office.get(person, {}) if person else year.office
            self.fields[name] = ValueField(label=label, initial=stored.get(key), max_length=200)
        self.remember_shown_values()

    def clean_title(self) -> str:
        """Refuse the name of another bloc of the same year."""
        title: str = self.cleaned_data["title"]
        others = Year.objects.filter(title=title, edition=self.instance.edition).exclude(pk=self.instance.pk)
        if "title" in self.changed_data and others.exists():
            raise forms.ValidationError(_("Năm này đã có khối cùng tên: mở khối ấy, hoặc đặt tên khác."))
        return title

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
        field_classes = dict.fromkeys(fields, DayField)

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


def check_deadlines(round_forms: list[RoundForm]) -> None:
    """Add an error to each valid form whose new deadline is out of order with that of another round."""
    dated = [
        form for form in round_forms if form.is_valid() and form.instance.due and not form.cleaned_data.get("remove")
    ]
    for earlier, later in combinations(dated, 2):
        # Targets may well be due after the first month is.
        are_unrelated = earlier.instance.kind == Round.Kind.TARGETS and later.instance.period
        changed = [form for form in (later, earlier) if "due" in form.changed_data]
        if changed and not are_unrelated and later.instance.due < earlier.instance.due and not changed[0].errors:
            message = _("Hạn nộp của “{}” không thể trước hạn nộp của “{}”.")
            changed[0].add_error("due", message.format(later.instance, earlier.instance))


class LogFilterForm(forms.Form):
    """Which acts the log shows."""

    kind = forms.ChoiceField(label=_("Việc"), choices=[("", _("Tất cả")), *KINDS.items()], required=False)
    text = ValueField(label=_("Có chữ"), max_length=200)
    first = DayField(label=_("Từ ngày"), required=False)
    last = DayField(label=_("Đến ngày"), required=False)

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
