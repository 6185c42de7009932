"""Wordings that compare one result with a target. Each is read whole or not at all."""

from __future__ import annotations

import re
from collections.abc import Sequence
from fractions import Fraction

from attrs import frozen

from covenant_rules.drafting.items import Item
from covenant_rules.drafting.words import CAP_AFTER, PARTS, Amount, N, amounts, cap, number

WHOLE_PLAN = Fraction(100)

_PLAN = r"(?:chỉ tiêu|kế hoạch|dự toán)(?: (?:đã )?đăng k[ýí]| (?:được )?giao)?"
_MET = rf"(?:đạt|hoàn thành)(?: (?:từ )?{N} ?%)?(?: {_PLAN})?(?: trở lên)?"
_ABOVE = "vượt|tăng|cao hơn"
_BELOW = "giảm|thiếu|hụt|thấp hơn"
_DIRECTION = rf"(?:{_ABOVE}|{_BELOW})(?: thêm)?(?: {_PLAN})?"
_STEP = (
    rf"(?:(?:cứ|mỗi|{_DIRECTION}),? ){{1,3}}{N} ?%(?: {_DIRECTION})?(?: (?:so với )?{_PLAN})?"
    rf"[:,]?(?: thì)?(?: được| bị)? (?:cộng|thưởng|trừ)(?: thêm)? {N} ?(?:điểm|đ){CAP_AFTER}"
)
_RATIO = (
    rf"(?:điểm ?= ?)?\(?(?:(?:kết quả |số )?thực hiện|kết quả) ?/ ?{_PLAN}\)?"
    rf" ?[x×*] ?(?:{N}(?: điểm)?|điểm chuẩn|điểm tối đa){CAP_AFTER}"
)


@frozen
class Step:
    """An *amount* for every so many *percent* above or below the target."""

    amount: Amount
    percent: Fraction
    is_above: bool


@frozen
class Comparison:
    """How a result is scored against its target.

    Attributes:
        target: in per cent; None where each unit registers its own.
        is_rate: whether the result is itself a percentage.
        steps: what changes the standard points; with none, points are in proportion.
    """

    target: Fraction | None
    is_rate: bool
    steps: tuple[Step, ...]


def comparison_of(item: Item) -> Comparison | None:
    """Return the comparison that the rows under a criterion state, if they state nothing else."""
    if any(row.cells or row.unread or row.is_cut or row.is_rough for row in item.walk()):
        return None
    if not all(row.is_how for row in item.items) or any(amounts(item.text)):
        return None
    clauses = [
        _plain(clause)
        for row in item.items
        if row.points is None
        for clause in PARTS.split(row.text)
    ]
    if not item.scoring:
        wording = ", ".join(clauses)
        ratio = re.fullmatch(_RATIO, wording)
        if ratio is None or cap(wording) not in (None, item.worth):
            return None
        is_standard = not ratio[1] or number(ratio[1]) == item.worth
        return _comparison(item, wording, None, ()) if is_standard else None
    wording = _plain(item.scoring[0].text)
    met = re.fullmatch(_MET, wording)
    steps = _steps(clauses)
    if not (met and steps) or [row.points for row in item.scoring] != [item.worth]:
        return None
    percent = number(met[1] or "")
    is_unclear = met[1] and (percent is None or percent > WHOLE_PLAN)
    return None if is_unclear else _comparison(item, wording, percent, steps)


def _plain(text: str) -> str:
    return " ".join(text.casefold().split()).strip("-+. ")


def _comparison(
    item: Item, wording: str, percent: Fraction | None, steps: tuple[Step, ...]
) -> Comparison:
    is_rate = re.search(r"\bt[ỷỉ] lệ\b|%", item.title.casefold()) is not None
    if percent is not None:
        return Comparison(percent, re.search(_PLAN, wording) is None, steps)
    # The target of a rate is seldom 100 %, and the table does not print it.
    is_registered = is_rate or "đăng k" in wording
    return Comparison(None if is_registered else WHOLE_PLAN, is_rate, steps)


def _steps(clauses: Sequence[str]) -> tuple[Step, ...]:
    """Return a penalty on one side of the target and perhaps a capped bonus on the other, or nothing."""
    steps = []
    for clause in clauses:
        match = re.fullmatch(_STEP, clause)
        percent = match and number(match[1])
        amount = next(amounts(clause), None)
        words = clause.replace("vượt quá", "quá")
        is_above = re.search(_ABOVE, words) is not None
        is_below = re.search(_BELOW, words) is not None
        if not (percent and amount and amount.each) or is_above == is_below:
            return ()
        if amount.effect == "bonus" and not amount.at_most:
            return ()
        steps.append(Step(amount, percent, is_above))
    effects = {step.amount.effect for step in steps}
    sides = {step.is_above for step in steps}
    return tuple(steps) if "penalty" in effects and len(steps) == len(effects) == len(sides) else ()
