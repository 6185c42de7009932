"""Fields that read what was typed with the library, as it reads files."""

from __future__ import annotations

import re
from collections.abc import Mapping
from decimal import Decimal
from fractions import Fraction
from typing import Any

import covenant_rules as cr
from django import forms
from django.utils.translation import gettext as _

from covenant_rules_server.advice import explain, explain_cause
from covenant_rules_server.state.reports import MAX_NOTE
from covenant_rules_server.wording import language, spoken, written

COUNT = cr.Quantity("count", low=0, high=1_000_000)
AMOUNT = cr.Quantity("number", low=0, high=1_000_000, decimals=None)
PERCENT = cr.Quantity("percent", low=0, high=100, decimals=None)
THOUSANDS = re.compile(r"(-?[1-9][0-9]{0,2})\.([0-9]{3})([^0-9]*)")
THREE_DECIMALS = re.compile(r"(-?[1-9][0-9]{0,2}),([0-9]{3})([^0-9]*)")
READ_AS_DECIMAL = "W164"
GROUP = 3  # digits between two separators of thousands


class ValueField(forms.CharField):
    """A value of a *quantity* in the spelling that is stored, or free text without invisible characters."""

    def __init__(self, quantity: cr.Quantity | None = None, *, unit_hint: str = "", **options: Any) -> None:
        super().__init__(**{"required": False, "max_length": MAX_NOTE, **options})
        self.quantity = quantity
        self.unit_hint = unit_hint
        self.warning = ""  # about how the last value was read

    def to_python(self, value: Any) -> str:
        """Return the value, or raise what the library says against it."""
        text = (super().to_python(value) or "").replace("\r\n", "\n")
        self.run_validators(text)
        try:
            return self._as_thousands(text) or cr.read_value(text, self.quantity, title=self.unit_hint)
        except cr.CovenantError as error:
            if number := self._as_decimal(text):
                return number
            raise forms.ValidationError(explain(error.diagnostics)) from error

    def _as_decimal(self, text: str) -> str:
        """Return `95,125` as a decimal on a Vietnamese page, if the quantity has three decimals; else nothing."""
        match = THREE_DECIMALS.fullmatch(text)
        if not match or not self.quantity or language() != "vi" or (self.quantity.decimals or 0) < GROUP:
            return ""
        whole, decimals, unit = match.groups()
        try:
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
        # A stored decimal is shown with its point, and an untouched field sends it back.
        if not match or not quantity or language() != "vi" or text == str(self.initial):
            return ""
        is_amount = quantity.unit == "count" if quantity.decimals is None else quantity.decimals <= GROUP
        if not is_amount or quantity.unit in ("percent", "percentage_point", "points", "level"):
            return ""
        digits = match[1] + match[2]
        try:
            number = cr.read_value(digits + match[3], quantity, title=self.unit_hint)
        except cr.CovenantError:
            return ""
        if number != digits:  # in another scale than the field's, as `1.200 tỷ` for đồng, decimals are likely
            return ""
        if quantity.decimals == GROUP:
            message = _("“{}” được đọc là {}. Nếu đó là số thập phân, hãy viết bằng dấu phẩy.")
            self.warning = message.format(text, digits + match[3])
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
        return f"{number}%" if is_rate and _has_percent_sign(value) else number


class StepField(ValueField):
    """The step or an amount of a bonus: a number, or a per cent with its sign."""

    def to_python(self, value: Any) -> str:
        """Return the value; a stored one, which may name its unit, stays as it is."""
        if value and value == self.prepare_value(self.initial):
            return str(self.initial)
        if _has_percent_sign(value):
            return TargetField(PERCENT).to_python(value)
        return super().to_python(value)


def _has_percent_sign(value: Any) -> bool:
    return str(value).rstrip().endswith("%")


class DayInput(forms.DateInput):
    """The browser's own picker of dates."""

    input_type = "date"

    def __init__(self) -> None:
        super().__init__(format="%Y-%m-%d")


def choices_of(titles: Mapping[Any, cr.Text], blank: object = "") -> list[tuple[str, Any]]:
    """Return the options of a list that starts with no choice."""
    return [("", blank), *((name, spoken(title)) for name, title in titles.items())]


def keeping_choice(label: Any, choices: Mapping[str, Any], stored: str | None) -> forms.ChoiceField:
    """Return a list that also offers the *stored* value, so that an untouched save keeps it."""
    stored = stored or ""
    options = {**choices, stored: choices.get(stored, stored)}
    return forms.ChoiceField(label=label, choices=options, initial=stored, required="" not in options)


def stored_number(value: Fraction | None) -> str:
    """Return a decimal number as the texts have it."""
    return "" if value is None else f"{Decimal(value.numerator) / value.denominator:f}"
