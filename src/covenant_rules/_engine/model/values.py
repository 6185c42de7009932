"""The values of a document, as they were written."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from fractions import Fraction
from math import isfinite
from numbers import Integral
from typing import Any

from attrs import frozen

from covenant_rules._common.language import normalise
from covenant_rules._common.names import clean_text, key_text
from covenant_rules._engine.formula.computed_numbers import is_huge_decimal
from covenant_rules._engine.formula.quantity import (
    denoised_decimal,
    shortest_decimal,
    to_exact_number,
    unambiguous_text,
)


@frozen
class Scalar:
    """One value as it was written; *quoted* says whether it stood in quotes or in a block."""

    text: str
    quoted: bool = False

    @property
    def is_null(self) -> bool:
        """Whether nothing was written."""
        return not self.quoted and self.text in ("", "~", "null")


Plain = Scalar | list["Plain"] | dict[str, "Plain"]


def python_values(value: Plain) -> Any:
    """Return *value* as dicts, lists, text and None."""
    if isinstance(value, Scalar):
        return None if value.is_null else value.text
    if isinstance(value, list):
        return [python_values(member) for member in value]
    if isinstance(value, dict):
        return {key: python_values(member) for key, member in value.items()}
    return value


def scalar_text(value: str | Integral | float | Decimal | Fraction | date | None) -> str:
    """Return a plain value as a file writes it."""
    match value:
        case None:
            return "null"
        case bool():
            return str(value).lower()
        case str():
            value = str.__str__(value)  # libyaml takes no subclass, such as a member of an enum
            value.encode()  # raises for a lone surrogate, which means that the text was cut
            # Only a text with unprintable characters needs the fuller cleaning.
            return normalise(value) if value.replace("\n", "").isprintable() else clean_text(value)
        case int():
            return key_text(value)
        case Fraction(denominator=1):
            return key_text(value.numerator)
        case date():
            return value.isoformat().removesuffix("T00:00:00")  # a database gives days with a time
        case float() | Decimal() if not isfinite(value) or is_huge_decimal(value):
            return str(value)  # refused as no number
        case float():  # 0.1 stands for that decimal, not for its binary approximation
            return unambiguous_text(Fraction(shortest_decimal(value)))
        case Decimal():
            value = denoised_decimal(value)
    return unambiguous_text(to_exact_number(value))
