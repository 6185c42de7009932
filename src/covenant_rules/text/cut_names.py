"""The names that earlier releases gave the levels of a typed rule. Stored reports still answer with them."""

from __future__ import annotations

import re
from collections.abc import Sequence

# Those releases took these words for the verb of the amount, and left them out of the name.
_VERBS = "được|bị|tính|chấm|cho|đạt|hưởng|nhận|ghi|là|bằng|tương ứng(?: với)?|tương đương|điểm"


def level_by_former_spelling(written: str, names: Sequence[str]) -> str | None:
    """Return the one level that was offered as *written*, exactly as a form spelled it.

    >>> level_by_former_spelling("Được công", ["Được công nhận", "Không được công nhận"])
    'Được công nhận'
    >>> level_by_former_spelling("Loại", ["Loại đạt", "Loại tốt"]) is None
    True
    """
    name, colon, amount = written.partition(": ")
    if colon and name in names and re.fullmatch(rf"(?i)(?:(?:{_VERBS}) ?)+", name):
        # Where nothing else was left of the name, it was the whole clause: `Đạt: 5 điểm`.
        return name if re.fullmatch(r"[\d.,]+ ?(?:điểm|đ)?", amount) else None
    longer = [name for name in names if name.startswith(f"{written} ")]
    if len(longer) == 1 and re.fullmatch(rf"(?i)(?: (?:{_VERBS}))+", longer[0][len(written) :]):
        return longer[0]
    return None
