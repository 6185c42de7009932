"""Which rules that were read from an office's words are settled. A person confirms all others.

No list of doubtful phrases is ever complete, so only the shape of the rule and of its words counts here. The grammar
is not used, since every load of an imported covenant asks this again.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from fractions import Fraction
from typing import Any

from covenant_rules._load.rule_text.statements import Note, Origin

_AMOUNT = re.compile(r"\d\s?(?:điểm|đ)\b", re.IGNORECASE)  # “2 điểm” (2 points)
# Words that end with an amount, or with what it is for: “1 điểm/lần” or “1 điểm cho mỗi hồ sơ” (for each file).
_LAST_AMOUNT = re.compile(
    r"(?:\d\s?(?:điểm|đ)?|điểm(?: tối đa| chuẩn)?)(?: ?/[^,;.()\n]+| cho mỗi [^,;.()\n]+)?[\s.;)\]]*$",
    re.IGNORECASE,
)
# A bracket with more in it than a heading's own “(20 điểm)” (20 points).
_ASIDE = re.compile(r"\((?![\d., ]+(?:điểm|đ)\))", re.IGNORECASE)
_COUNTING_RULES = ("core.per_case", "core.if_any")


def reason_to_confirm(criterion: Mapping[str, Any], headings: Iterable[str] = ()) -> Note | None:
    """Return why a person must confirm the rule of *criterion*; None if nobody need.

    A rule is settled if it asks one question, if a penalty that is taken once takes all the standard points, and if
    a count has no further words, neither in its row nor in the titles of the *headings* above it.

    >>> late = {"penalty": "core.per_case", "with": {"each": 1}, "from": {"count": "late"}}
    >>> criterion = {"points": 10, "lines": [late], "wording": "Mỗi lần chậm trừ 1 điểm"}
    >>> reason_to_confirm(criterion) is None
    True
    >>> reason_to_confirm(criterion, ["Báo cáo (lần đầu chỉ nhắc nhở)"]).key
    'words_in_heading'
    """
    asking = [line for line in _lines(criterion.get("lines")) if "core.full" not in line.values()]
    if all("core.graded" in line.values() for line in asking):  # a person enters all points
        return None
    if any(line.get("from") != asking[0].get("from") for line in asking):
        return Note(Origin(), "several_questions")
    once = (line for line in asking if line.get("penalty") == "core.if_any")
    if not all(_takes_all(line, criterion.get("points") or 0) for line in once):
        return Note(Origin(), "once_or_each")
    if not any(rule in line.values() for line in asking for rule in _COUNTING_RULES):
        return None  # one choice among the office's own levels, one scale, or one proportion
    # The row does not show its heading, so the note quotes that.
    if heading := next(filter(_ASIDE.search, headings), None):
        return Note(Origin(), "words_in_heading", (heading,))
    return Note(Origin(), "further_words") if _has_further_words(criterion) else None


def _lines(entries: Iterable[Mapping[str, Any]] | None) -> Iterator[Mapping[str, Any]]:
    for entry in entries or ():
        members = entry.get("sum") or entry.get("best_of")
        yield from _lines(members) if members else [entry]


def _takes_all(line: Mapping[str, Any], standard: object) -> bool:
    try:
        return Fraction(str((line.get("with") or {}).get("lose"))) == Fraction(str(standard))
    except ValueError:  # somebody has edited it into something other than a plain number
        return False


def _has_further_words(criterion: Mapping[str, Any]) -> bool:
    """Say whether words follow the last amount, or the first amount stands in brackets after other words."""
    words = criterion.get("wording") or ""
    if not _AMOUNT.search(words):  # the rule stands in the title
        title = criterion.get("title") or ""
        words = f"{title.get('vi') if isinstance(title, Mapping) else title}\n{words}"
    before_amount = _AMOUNT.split(words)[0]
    is_in_brackets = before_amount.count("(") > before_amount.count(")")
    return is_in_brackets or not _LAST_AMOUNT.search(words)
