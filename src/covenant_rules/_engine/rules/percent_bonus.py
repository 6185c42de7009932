"""The amounts of an indicator's bonus, which may be per cents of the criterion's standard points."""

from __future__ import annotations

import re
from collections.abc import Mapping
from fractions import Fraction
from typing import Any

from covenant_rules._engine.rules.indicators import EACH_SETTING

MOST_SETTING = "most"
AMOUNT_SETTINGS = (EACH_SETTING, MOST_SETTING)


def percent_of(amount: object) -> Fraction | None:
    """Return the number of an *amount* such as `2.5%`, or None if it is no per cent."""
    written = re.fullmatch(r"(\d{1,30}(?:[.,]\d{1,30}|/[1-9]\d{0,30})?) ?%", str(amount))
    return None if written is None else Fraction(written[1].replace(",", "."))


def percents_in_points(settings: Mapping[str, Any], points: Fraction) -> dict[str, Fraction]:
    """Return the points of each amount that *settings* give as a per cent.

    >>> percents_in_points({"per": "5%", "each": "2%", "most": 3}, Fraction(40))
    {'each': Fraction(4, 5)}
    """
    amounts = {}
    for name in AMOUNT_SETTINGS:
        percent = percent_of(settings.get(name))
        if percent is not None:
            amounts[name] = points * percent / 100
    return amounts
