"""Rules that stand above or below a table. One that reaches no row becomes a criterion."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from attrs import frozen

from covenant_rules.office.drafting.selection import caption_row
from covenant_rules.office.drafting.words import Effect, says
from covenant_rules.office.rule_text.plans import AGAINST_PLAN, TARGET
from covenant_rules.office.rule_text.vocabulary import find
from covenant_rules.office.scoring_tables.table import ScoringTable
from covenant_rules.text.diagnostics import Span

# "Tổng cộng 100 điểm" and "Điểm thưởng 5 điểm" are headings.
_CHANGES_POINTS = (
    r"(?<!tổng )(?<!điểm )\b(trừ|cộng|thưởng)(?: [^\W\d]+){0,3}:? \d[\d.,]* ?(?:điểm|đ\b|%)"
)
_EXCLUDES = r"\bkhông (được )?(bình xét|xét|xếp loại|xếp hạng)\b|\bhạ (một|\d+) bậc\b"
_IN_PROPORTION = r"\b(?:tính|chấm|điểm)(?: \w+){0,2} (?:theo|tương ứng(?: với)?) (?:t[ỷỉ] lệ|%)"
_GIVES_POINTS = (
    rf"{_IN_PROPORTION}|(?:%|\d/\d|\bnửa|\bhết|\btoàn bộ|\bđủ|\btrọn) ?(?:của |số )?điểm\b"
    r"|(?:\b(?:được|đạt|tính|cho|chấm|hưởng|nhân|nhân với|bằng|x)|[×*]) ?(?:số )?điểm (?:tối đa|chuẩn)"
    r"|\b(?:được|tính|cho|chấm|thì|tốt|khá):? \d[\d.,]* điểm(?! trở)|(?<![\d.,])0 điểm"
    r"|\bkhông (?:được |tính |cho |chấm |có )+điểm\b|\bđiểm(?: \w+){0,3} ?="
)
_ADJUSTS = r"\b(?:bị trừ|được cộng|được thưởng)(?: \w+){0,2} điểm\b"
_GOES_ON = (
    r"^(?:[-–+•*]|\w[.)])? ?(?:(?:trường hợp|nếu|đơn vị|thực hiện|không|chưa|cứ|mỗi) ){0,3}"
    r"(?:đạt|hoàn thành|vượt|riêng|điểm ?=|\d+ ?%)"
)


@frozen
class OutsideRule:
    """A paragraph that gives or changes points, limits them or bars a unit; *effects* are those on points."""

    text: str
    effects: tuple[Effect, ...]
    location: Span


def rules_outside(tables: Sequence[ScoringTable]) -> Iterator[OutsideRule]:
    """Yield each rule around *tables* once."""
    headings = [heading.text for heading in map(caption_row, tables) if heading is not None]
    seen = set()
    for table in tables:
        for text in paragraphs_around(table):
            if text in seen:
                continue
            seen.add(text)
            effects = _effects(text)
            is_cap = says("cap", text) and says("cap_of_all", text)
            if text.endswith(tuple(headings)):
                is_cap = False  # the outline reads the limit in the heading of a table
            is_about_points = find(f"{_GIVES_POINTS}|{_ADJUSTS}|{_EXCLUDES}", text)
            if effects or is_cap or is_about_points or says("points_in_words", text):
                yield OutsideRule(text, effects, table.grid.span(1, 1))


def paragraphs_around(table: ScoringTable) -> list[str]:
    """Return the paragraphs above a table, and then those under it."""
    return [" ".join(text.split()) for text in (*table.preamble, *table.grid.below.splitlines())]


def is_rule_of_targets(text: str) -> bool:
    """Say whether *text* tells what meeting or missing a plan earns."""
    if find(AGAINST_PLAN, text):
        return bool(find(_GIVES_POINTS, text))
    return bool(find(TARGET, text) and find(_IN_PROPORTION, text))


def rule_of_targets(paragraphs: Sequence[str]) -> list[str]:
    """Return those *paragraphs* that say how targets are scored; the rule may go on as a list."""
    passages: list[list[str]] = []
    for text in filter(None, paragraphs):
        if passages and find(_GOES_ON, text) and _may_go_on(passages[-1][0]):
            passages[-1].append(text)
        else:
            passages.append([text])
    return [text for texts in passages if is_rule_of_targets("\n".join(texts)) for text in texts]


def _may_go_on(opening: str) -> bool:
    return is_rule_of_targets(opening) or (opening.endswith(":") and bool(find(TARGET, opening)))


def _effects(text: str) -> tuple[Effect, ...]:
    verbs = re.findall(_CHANGES_POINTS, text.casefold())
    effects: list[Effect] = ["penalty" if verb == "trừ" else "bonus" for verb in verbs]
    return tuple(dict.fromkeys(effects))
