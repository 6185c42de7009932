"""The library's titles, labels and numbers in the language of the request.

Numbers are stored with a decimal point. Vietnamese writes a decimal comma, and a point between thousands.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from decimal import Decimal
from fractions import Fraction
from typing import Literal

import covenant_rules as cr
from django.utils.translation import get_language
from django.utils.translation import gettext_lazy as _

Language = Literal["vi", "en"]
POINTS = cr.Quantity("points", decimals=None)
UNIT_LABELS = {  # the library's labels of which a year that rates persons has its own words
    "đơn vị": _("Đơn vị"),
    "ghép đơn vị": _("Ghép đơn vị"),
    "các đơn vị vi phạm trong năm": _("Các đơn vị vi phạm trong năm"),
    "khi không áp dụng cho đơn vị": _("Khi không áp dụng cho đơn vị"),
}
PREFIX_LABELS = {  # of the special rows of a form
    "points": _("điểm ghi sẵn"),
    "agreed": _("điểm thống nhất"),
    "self_score": _("điểm tự cho"),
    "not_applicable": _("không áp dụng"),
    "invalid": _("bác bỏ"),
    "waiver": _("miễn trừ"),
}
MEASURE = "measure:"  # before the id of a measure, where a criterion has that id too


def language() -> Language:
    """Return the language of this request."""
    return "en" if (get_language() or "").startswith("en") else "vi"


def points(value: Fraction | cr.Interval | str, decimals: int = 0) -> str:
    """Return points for a reader, such as `17,5`, `≈ 8,33` for 25/3, or `82 – 92` while they are still a range.

    Points that are no range are padded with zeros to so many *decimals*, so that 999,00 lines up with 966,27.
    """
    if isinstance(value, str):
        value = Fraction(value)
    if isinstance(value, Fraction):
        exact = POINTS.format(value, language())
        if "/" in exact:  # no decimal holds it
            return f"≈ {points(round(value, 2), decimals)}"
        whole, _mark, digits = exact.partition(_decimal_mark())
        return f"{whole}{_decimal_mark()}{digits.ljust(decimals, '0')}" if decimals else exact
    if value.exact is not None:
        return points(value.exact, decimals)
    return " – ".join("…" if end is None else points(end) for end in (value.low, value.high))


def written(value: str) -> str:
    """Return a stored number with the reader's decimal mark; `1.234` stays, as `1,234` could be thousands."""
    return re.sub(r"^(-?\d+)\.(\d{1,2}|\d{4,})(%?)$", r"\1,\2\3", value) if language() == "vi" else value


def unpadded(number: str) -> str:
    """Return `181,0280` as `181,028`: only a number that is read back needs the zero, to rule out thousands."""
    return re.sub(r"^(-?\d+[.,]\d{3})0(%?)$", r"\1\2", number)


def printed_figure(value: str) -> str:
    """Return a stored number as a report prints it, such as `182.000,5`; any other value stays as it is.

    This is only for reading. A field shows `written`, since `182.000` could be read back as a decimal.
    """
    number = re.fullmatch(r"(-?)(0|[1-9]\d{0,39})(?:\.(\d+))?(%?)", unpadded(value))
    if number is None:
        return value
    sign, whole, decimals, percent = number.groups()
    thousands = f"{int(whole):,}".replace(",", "." if language() == "vi" else ",")
    fraction = f"{_decimal_mark()}{decimals}" if decimals else ""
    return f"{sign}{thousands}{fraction}{percent}"


def grouped(figures: str) -> str:
    """Return figures that the library has worded, such as `182000 đồng; 7,5 %`, with their thousands grouped."""
    leading_number = r"(?:^|(?<=; ))-?\d+(?:[.,]\d+)?(?=$|[ ;])"
    return re.sub(leading_number, lambda number: printed_figure(number[0].replace(",", ".")), figures)


def _decimal_mark() -> str:
    return "," if language() == "vi" else "."


def level_title(name: str) -> str:
    """Return the name of a level or stage in words where it is written as an id, such as `plan_only`."""
    is_id = re.fullmatch("[a-z]{2,}([-_][a-z0-9]+)+", name)
    return re.sub("[-_]", " ", name).capitalize() if is_id else name


def printed_number(node: str) -> str:
    """Return the number of a criterion; nothing where its table printed none, so that the import made an id up."""
    return "" if node.startswith("muc-") else node


def spoken(text: cr.Text | Mapping[str, str] | str) -> str:
    """Return a title in the language of this request."""
    if isinstance(text, cr.Text):
        return text.in_(language())
    return text if isinstance(text, str) else text.get(language()) or next(iter(text.values()))


def label(key: str, choice: str | None = None) -> str:
    """Return the library's label of a key of the texts, or of one of its choices, with a capital."""
    known = cr.label(key, choice)
    rates_persons = (get_language() or "").endswith("-xp")  # such a year says "civil servant" for "unit"
    if known and known.vi.lower() in UNIT_LABELS and rates_persons:
        return str(UNIT_LABELS[known.vi.lower()])
    text = spoken(known or choice or key)
    return f"{text[:1].upper()}{text[1:]}"


def labels(key: str, *choices: str) -> dict[str, str]:
    """Return the labels of some choices of a key, for a list."""
    return {choice: label(key, choice) for choice in choices}


def open_question(question: Mapping[str, str]) -> str:
    """Return what the import asks about a row, with the field of the form in place of the key of the file."""
    text = with_quotes(spoken(question).replace("`not_applicable`", f"“{label('not_applicable')}”"))
    return f"{text[:1].upper()}{text[1:]}."


def split_range(written: str) -> tuple[str, str]:
    """Return the sign and the id in a range of classes: `>= good` gives `">= "` and `"good"`. A mere id has no sign."""
    name = written.lstrip("<>= ")
    return written.removesuffix(name), name


def with_quotes(text: str) -> str:
    """Return words of the library with quotation marks in place of its backticks."""
    return re.sub("`([^`]*)`", r"“\1”", text)


def both_languages(text: cr.Text) -> dict[str, str]:
    """Return a title as JSON keeps it."""
    return {"vi": text.vi, "en": text.en}


def stored_number(value: Fraction | None) -> str:
    """Return a number as a covenant writes it, and nothing for None.

    >>> stored_number(Fraction(5, 2))
    '2.5'
    """
    return "" if value is None else f"{Decimal(value.numerator) / value.denominator:f}"
