"""The shortened names that earlier releases gave the levels of a typed rule, which stored reports still use.

Those releases cut words such as "nhận" (receives) or "đạt" (reaches) from the end of a level's name.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

# Those releases took these words for the verb of the amount, and left them out of the name.
_VERBS = "được|bị|tính|chấm|cho|đạt|hưởng|nhận|ghi|là|bằng|tương ứng(?: với)?|tương đương|điểm"


def level_by_former_spelling(written: str, names: Sequence[str]) -> str | None:
    """Return the one of today's level *names* that an old form offered as *written*, or None.

    >>> level_by_former_spelling("Được công", ["Được công nhận", "Không được công nhận"])
    'Được công nhận'
    >>> level_by_former_spelling("Loại", ["Loại đạt", "Loại tốt"]) is None
    True
    """
    # A name of nothing but such verbs was offered with its points: `Đạt: 5 điểm` (passed: 5 points).
    name, colon, amount = written.partition(": ")
    if colon and name in names and re.fullmatch(rf"(?i)(?:(?:{_VERBS}) ?)+", name):
        is_points = re.fullmatch(r"[\d.,]+ ?(?:điểm|đ)?", amount)
        return name if is_points else None
    # Any other name lost the verbs at its end.
    longer_names = [name for name in names if name.startswith(f"{written} ")]
    if len(longer_names) != 1:
        return None
    ending = longer_names[0].removeprefix(written)
    return longer_names[0] if re.fullmatch(rf"(?i)(?: (?:{_VERBS}))+", ending) else None
