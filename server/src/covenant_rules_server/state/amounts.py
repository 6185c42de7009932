"""The decimals of an indicator that a unit types, which its unit of measure decides."""

from __future__ import annotations

import re

import covenant_rules as cr

USUAL_DECIMALS = 2
# The library reads this sentence as it does in a workbook, so a unit of measure means the same in both.
SENTENCE = "Hỏi “x ({unit})”, càng cao càng tốt: đạt chỉ tiêu thì đủ điểm, không đạt thì 0 điểm."


def decimals_of(unit: str) -> int:
    """Return three for tỷ đồng, ha and km, and two for any other unit of measure."""
    first_words = re.split(r"[^\w -]", unit)[0].strip()
    alone = {"contents": [{"id": "1", "points": 1}]}
    try:
        (measure,) = cr.apply_wording(alone, "1", SENTENCE.format(unit=first_words))["measures"].values()
    except cr.CovenantError:
        return USUAL_DECIMALS
    return int(measure.get("decimals", USUAL_DECIMALS))
