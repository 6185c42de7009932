"""Every rule that was read from an office's words is open until a person confirms it.

Even the simplest sentence can be read backwards, and nothing in the reading shows that.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any

from covenant_rules._common.language import Text, word

# Under these, a person enters the points, or nothing is asked.
NO_RULES = frozenset({"core.graded", "core.full"})
# `review.read` of a rule that was typed in words into a workbook of 0.26.0 or earlier.
TYPED = "typed"
# `drafting.points_wait`, as it is stored since 0.27.0: “nothing is scored until this is confirmed”.
POINTS_WAIT = "chưa xác nhận thì chưa chấm được, kể cả với điểm ghi sẵn"
_TYPED_IN_YAML = re.compile(rf"^(?: +review:\n)? +read: {TYPED}\n", re.MULTILINE)


def has_rule(lines: Iterable[Mapping[str, Any]]) -> bool:
    """Say whether one of these written *lines* turns a figure into points.

    >>> has_rule([{"award": "core.full"}, {"penalty": "core.graded"}])
    False
    """
    return any(all(rule not in line.values() for rule in NO_RULES) for line in lines)


def from_words() -> Text:
    """Return the reason why a rule is open in whose reading nothing was assumed."""
    return word("rule_review.from_words")


def stored_reason(reason: Text) -> dict[str, str]:
    """Return *reason* as `review.open` stores it."""
    return {"vi": reason.vi, "en": reason.en}


def reason_of(stored: str | Mapping[str, str] | None) -> Text | None:
    """Return the reason that `review.open` has *stored*, if any."""
    if not stored:
        return None
    if isinstance(stored, str):
        return Text.same(stored)
    return Text(vi=stored.get("vi") or stored["en"], en=stored.get("en") or stored["vi"])


def keep_doubt_of_sum(review: dict[str, Any], earlier: object) -> None:
    """Add to *review* the reason of an *earlier* review of its row, if that held up entered points.

    Another rule in the row does not settle its sign, its heading's cap or the bands beside it.
    """
    stored = earlier.get("open") if isinstance(earlier, Mapping) else None
    old = reason_of(stored) if isinstance(stored, Mapping) else None
    new = reason_of(review.get("open"))
    if old and POINTS_WAIT in old.vi and not (new and POINTS_WAIT in new.vi):
        review["open"] = stored_reason(Text.joined("; ", [new, old]) if new else old)


def without_typed_marks(yaml_text: str) -> str:
    """Return the text of an older workbook as its release read it, since papers and links hold its digest."""
    return _TYPED_IN_YAML.sub("", yaml_text) if TYPED in yaml_text else yaml_text
