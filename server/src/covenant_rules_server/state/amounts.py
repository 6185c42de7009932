"""What a typed unit of measure means for an indicator: the kind of its figure, and its decimals."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

import covenant_rules as cr

USUAL_DECIMALS = 2
# The library reads this sentence as it does in a workbook, so a unit of measure means the same in both.
# A typed name is never put into it, since it may hold any sign.
SENTENCE = "Hỏi “x ({unit})”, càng cao càng tốt: {rule}"
ALL_OR_NOTHING = "đạt chỉ tiêu thì đủ điểm, không đạt thì 0 điểm."


def apply_target(covenant: Mapping[str, Any], criterion: str, unit: str, rule: str) -> dict[str, Any]:
    """Return *covenant* with a criterion that scores a target in this *unit* of measure by this *rule*."""
    return cr.apply_wording(covenant, criterion, SENTENCE.format(unit=bare_unit(unit), rule=rule))


def bare_unit(unit: str) -> str:
    """Return a unit of measure without a remark in brackets and without reserved signs: "ha" for "ha (lúa)"."""
    first, *_remarks = re.split(r"[(\[]", unit)
    return " ".join(re.sub(r'[“”"?)\]]', " ", first).split()) or "số"


def decimals_of(unit: str) -> int:
    """Return how many decimals a figure in this unit of measure has: three for tỷ đồng, ha and km, else two."""
    # The library decides that, so it is asked to put a target in this unit into a covenant of one row.
    sample_covenant = {"contents": [{"id": "1", "points": 1}]}
    try:
        (measure,) = apply_target(sample_covenant, "1", unit, ALL_OR_NOTHING)["measures"].values()
    except cr.CovenantError:
        return USUAL_DECIMALS
    return int(measure.get("decimals", USUAL_DECIMALS))
