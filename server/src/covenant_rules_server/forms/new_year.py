"""The forms that open the first year of a bloc: from its own table, or from a *starter*, which comes with the server.

A year's *edition* is its name, such as `2026`. Its *rhythm* says which periods are scored: `q` for quarters, `t` for
months (tháng), or nothing for only a mid-year review and a year-end.
"""

from __future__ import annotations

import re
from datetime import date
from importlib.resources import files
from typing import Any, Literal

import covenant_rules as cr
from covenant_rules import model
from django import forms
from django.utils.timezone import localdate
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.advice import explain
from covenant_rules_server.forms.drafts import new_id
from covenant_rules_server.forms.fields import DayField, ValueField, rated_field
from covenant_rules_server.forms.uploads import TableFields
from covenant_rules_server.models import Year
from covenant_rules_server.services.editions import Draft, dated_title
from covenant_rules_server.state.rules import load_rules
from covenant_rules_server.state.uploaded_table import as_uploaded

PROVINCE = "toan-tinh"
STARTERS = {"nghi-dinh-335": _("Đánh giá công chức theo Nghị định 335"), PROVINCE: _("Xét chung các khối")}
RHYTHMS = {"": _("Sơ kết và tổng kết"), "q": _("Từng quý"), "t": _("Từng tháng")}
PERIODS: dict[str, Literal["quarter", "month"]] = {"q": "quarter", "t": "month"}  # by rhythm


class NewYearForm(forms.Form):
    """The name of a bloc and its year; when valid, it has a `draft`."""

    title = ValueField(label=_("Tên khối, cụm"), required=True, max_length=200)
    edition = ValueField(label=_("Năm"), required=True, max_length=20, initial=lambda: localdate().year)

    def read_draft(self) -> Draft:
        """Return the rules that the year starts with."""
        raise NotImplementedError

    def clean(self) -> None:
        """Refuse a year that exists, as after a double click, and read the rules."""
        if self.errors:
            return
        if Year.objects.filter(title=self.cleaned_data["title"], edition=self.cleaned_data["edition"]).exists():
            raise forms.ValidationError({"title": _("Năm này đã có khối cùng tên: mở khối ấy, hoặc đặt tên khác.")})
        try:
            self.draft = self.read_draft()
        except cr.CovenantError as error:
            raise forms.ValidationError(explain(error.diagnostics, located=True)) from error

    def identity(self, rhythm: str) -> dict[str, Any]:
        """Return the keys of the covenant that this form decides: its name, its dates and its periods."""
        edition = self.cleaned_data["edition"]
        identity: dict[str, Any] = {"edition": edition, "title": dated_title(self.cleaned_data["title"], edition)}
        if re.fullmatch("(19|20)[0-9]{2}", edition):  # a calendar year, so its dates are known
            identity["year"] = {"from": date(int(edition), 1, 1), "to": date(int(edition), 12, 31)}
        elif rhythm:  # months and quarters need dates, which only a year of four digits gives
            raise forms.ValidationError({"edition": _("Chấm theo tháng, quý thì ghi năm bằng bốn chữ số.")})
        if rhythm:
            identity["periods"] = list(map(model.to_dict, model.periods_of(int(edition), PERIODS[rhythm])))
        return identity


class TableYearForm(TableFields, NewYearForm):
    """A year from uploaded files."""

    rhythm = forms.ChoiceField(
        label=_("Các đợt chấm"),
        choices=RHYTHMS,
        required=False,
        help_text=_("Chấm theo tháng, quý thì điểm năm là trung bình các kỳ."),
    )
    rates_persons = rated_field()
    first_day = DayField(label=_("Nếu là thi đua theo chuyên đề: từ ngày"), required=False)
    last_day = DayField(label=_("Nếu là thi đua theo chuyên đề: đến ngày"), required=False)
    field_order = ("title", "edition", "covenant", "rhythm", "rates_persons", "first_day", "last_day")

    def read_draft(self) -> Draft:
        """Return the rules in the uploaded files, with the typed periods, or the dates of a themed movement.

        A movement is a contest on one theme, with dates of its own in place of a calendar year.
        """
        rhythm = self.cleaned_data["rhythm"]
        movement = self._movement()
        identity = {"covenant": new_id(self.cleaned_data["title"]), **self.identity(rhythm)}
        if rhythm:  # the year is then the mean of the totals that its months print
            identity["rounding"] = {"decimals": "2", "mode": "half_up", "at": "period"}
        if movement:
            identity["title"] = self.cleaned_data["title"]  # without the year, since its papers give its dates
        parts, open_rows = self.read_parts(identity)
        rules = load_rules(parts, {})
        is_scoring_table = isinstance(parts["covenant"], dict)  # YAML and workbooks give texts
        uploaded = as_uploaded(rules, open_rows) if is_scoring_table else {}
        if movement:
            rules = rules.replace(covenant=rules.definition("covenant") | movement)
        # Only an imported table took the identity. A YAML file or workbook gets the periods here, if it has none.
        if rhythm and not rules.bloc.covenant.periods:
            if rules.bloc.covenant.themed:  # the calendar's periods would not fit a movement's own dates
                message = _("Phong trào có thời gian riêng; muốn chia kỳ, hãy ghi các kỳ trong tệp giao ước.")
                raise forms.ValidationError({"rhythm": message})
            rules = rules.replace(covenant=rules.definition("covenant") | self.identity(rhythm))
        return Draft(rules, open_rows, uploaded=uploaded)

    def _movement(self) -> dict[str, Any]:
        """Return the keys that make the covenant a themed movement, if its days were typed."""
        first = self.cleaned_data["first_day"]
        last = self.cleaned_data["last_day"]
        if not first and not last:
            return {}
        if not first or not last or last < first:
            raise forms.ValidationError({"last_day": _("Ghi cả hai ngày, ngày kết thúc không trước ngày bắt đầu.")})
        return {"themed": True, "year": {"from": first, "to": last}}


class StarterYearForm(NewYearForm):
    """A year with the rules of one of the `STARTERS`."""

    def __init__(self, data: Any, starter: str) -> None:
        super().__init__(data)
        self.fields["title"].label = _("Tên cơ quan, hội đồng")
        self.folder = files("covenant_rules_server") / "starters" / starter

    def read_draft(self) -> Draft:
        """Give the rules this name and year."""
        rules = load_rules({file.name.removesuffix(".yaml"): file.read_bytes() for file in self.folder.iterdir()}, {})
        # A starter with periods is scored by month.
        identity = self.identity("t" if rules.bloc.covenant.periods else "")
        return Draft(rules.replace(covenant=rules.definition("covenant") | identity), [])
