"""Form fields that read what was typed with the library, as it reads files.

A cleaned value is a text in the spelling that is stored, such as `1200.5`. A *quantity* gives its unit of measure, its
limits and its decimals. Vietnamese writes `1.200,5` where English writes `1,200.5`, so a number with exactly three
digits after its only mark is ambiguous. On a Vietnamese page, these fields read it the Vietnamese way where it fits.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import date
from typing import Any

import covenant_rules as cr
from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.advice import explain, explain_cause
from covenant_rules_server.state.reports import MAX_NOTE
from covenant_rules_server.wording import language, spoken, written

COUNT = cr.Quantity("count", low=0, high=1_000_000)
AMOUNT = cr.Quantity("number", low=0, high=1_000_000, decimals=None)
PERCENT = cr.Quantity("percent", low=0, high=100, decimals=None)
THOUSANDS = re.compile(r"(-?[1-9][0-9]{0,2})\.([0-9]{3})([^0-9]*)")  # `1.200`, perhaps with a unit after it
THREE_DECIMALS = re.compile(r"(-?[1-9][0-9]{0,2}),([0-9]{3})([^0-9]*)")  # `95,125`, likewise
READ_AS_DECIMAL = "W164"
FIRST_YEAR = 1900
GROUP = 3  # digits between two separators of thousands


class ValueField(forms.CharField):
    """A value of a *quantity* in the spelling that is stored, or free text without invisible characters."""

    def __init__(self, quantity: cr.Quantity | None = None, *, unit_hint: str = "", **options: Any) -> None:
        super().__init__(**{"required": False, "max_length": MAX_NOTE, **options})
        self.quantity = quantity
        self.unit_hint = unit_hint
        self.warning = ""  # about how the last value was read

    def to_python(self, value: Any) -> str:
        """Return the value as it is stored, or raise what the library says against it."""
        text = (super().to_python(value) or "").replace("\r\n", "\n")
        self.run_validators(text)
        try:
            number = self._as_thousands(text) or cr.read_value(text, self.quantity, title=self.unit_hint)
        except cr.CovenantError as error:
            if number := self._as_decimal(text):  # the library refuses `95,125` as ambiguous
                return number
            raise forms.ValidationError(explain(error.diagnostics)) from error
        # A reported `0,75%` keeps its sign, without which it may be 75 %. A setting such as a quota needs none.
        return number.removesuffix("%") if self.quantity is PERCENT else number

    def _as_decimal(self, text: str) -> str:
        """Return `95,125` as a decimal on a Vietnamese page, if the quantity has three decimals; else nothing.

        It also sets `warning`, which tells the user how the number was read.
        """
        match = THREE_DECIMALS.fullmatch(text)
        if not match or not self.quantity or language() != "vi" or (self.quantity.decimals or 0) < GROUP:
            return ""
        whole, decimals, unit = match.groups()
        try:  # with a fourth decimal, as in `95,1250`, it cannot be thousands
            number = cr.read_value(f"{whole},{decimals}0{unit}", self.quantity, title=self.unit_hint)
        except cr.CovenantError:
            return ""
        values = {"value": cr.Text.same(text), "grouped": cr.Text.same(f"{whole}{decimals}{unit}")}
        self.warning = explain_cause(cr.Diagnostic(READ_AS_DECIMAL, values=values), {})
        return number

    def _as_thousands(self, text: str) -> str:
        """Return `1.200` as 1200 on a Vietnamese page, for a count or an amount; else nothing."""
        match = THOUSANDS.fullmatch(text)
        quantity = self.quantity
        if not match or not quantity or language() != "vi" or not _may_have_thousands(quantity):
            return ""
        if text == str(self.initial):  # a stored decimal is shown with its point, and an untouched field sends it back
            return ""
        thousands, rest, unit = match.groups()
        digits = thousands + rest
        try:
            number = cr.read_value(digits + unit, quantity, title=self.unit_hint)
        except cr.CovenantError:  # 1200 does not fit the quantity, so leave the text to the usual reading
            return ""
        # The library converted a unit, as in `1.200 tỷ` (billion) for a field in đồng. There 1.2 is the likelier sense.
        if number != digits:
            return ""
        if quantity.decimals == GROUP:  # three decimals would be valid too, so say how it was read
            message = _("“{}” được đọc là {}. Nếu đó là số thập phân, hãy viết bằng dấu phẩy.")
            self.warning = message.format(text, digits + unit)
        return digits

    def prepare_value(self, value: Any) -> Any:
        """Show a number with the reader's decimal mark."""
        return written(str(value)) if self.quantity and value else value


class TargetField(ValueField):
    """A target. It keeps a typed per cent sign, by which the library knows that an unusual per cent is meant."""

    def to_python(self, value: Any) -> str:
        """Return the value, with its sign."""
        number = super().to_python(value)
        is_rate = self.quantity is not None and self.quantity.unit == "percent"
        return f"{number.removesuffix('%')}%" if is_rate and _has_percent_sign(value) else number


class StepField(ValueField):
    """The step or an amount of a bonus: a number, or a per cent with its sign."""

    def to_python(self, value: Any) -> str:
        """Return the value; a stored one, which may name its unit, stays as it is."""
        if value and value == self.prepare_value(self.initial):  # the field was not touched
            return str(self.initial)
        if _has_percent_sign(value):
            return TargetField(PERCENT).to_python(value)
        return super().to_python(value)


def _may_have_thousands(quantity: cr.Quantity) -> bool:
    """Say whether a quantity is a count or an amount with at most three decimals, and not a rate, points or a level."""
    if quantity.unit in ("percent", "percentage_point", "points", "level"):
        return False
    if quantity.decimals is None:  # any number of decimals
        return quantity.unit == "count"
    return quantity.decimals <= GROUP


def _has_percent_sign(value: Any) -> bool:
    return str(value).rstrip().endswith("%")


class DayInput(forms.DateInput):
    """The browser's own picker of dates."""

    input_type = "date"

    def __init__(self) -> None:
        super().__init__(format="%Y-%m-%d")


class DayField(forms.DateField):
    """A day. A browser's picker turns a typed `27` into the year 0027, so that is refused."""

    widget = DayInput

    def validate(self, value: date | None) -> None:
        """Refuse a year that cannot be meant."""
        super().validate(value)
        if value and value.year < FIRST_YEAR:
            raise forms.ValidationError(_("Xem lại năm của ngày này: ghi đủ bốn chữ số, ví dụ 2027."))


def choices_of(titles: Mapping[Any, cr.Text], blank: object = "") -> list[tuple[str, Any]]:
    """Return the options of a list that starts with no choice."""
    return [("", blank), *((name, spoken(title)) for name, title in titles.items())]


def keeping_choice(label: Any, choices: Mapping[str, Any], stored: str | None) -> forms.ChoiceField:
    """Return a choice field that starts with the *stored* value and offers it, so that an untouched save keeps it."""
    stored = stored or ""
    options = {**choices, stored: choices.get(stored, stored)}
    return forms.ChoiceField(label=label, choices=options, initial=stored, required="" not in options)


def rated_field() -> forms.Field:
    """Return the choice between rating units and rating persons, which starts unanswered."""
    choices = {
        "": "",
        "False": _("Các đơn vị: xem được số liệu của nhau"),
        "True": _("Các cá nhân: mỗi người chỉ thấy kết quả của mình"),
    }
    widget = forms.Select({"required": True}, choices=choices.items())
    return forms.NullBooleanField(label=_("Năm này chấm điểm"), widget=widget, required=False)
