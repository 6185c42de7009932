"""Rules that stand above or below a table. One that reaches no row becomes a criterion."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from attrs import frozen

from covenant_rules.office.drafting.selection import captions
from covenant_rules.office.drafting.words import Effect, says
from covenant_rules.office.rule_text.plans import AGAINST_PLAN, PERCENT_OF_PLAN, TARGET
from covenant_rules.office.rule_text.vocabulary import search_pattern
from covenant_rules.office.scoring_tables.table import ScoringTable
from covenant_rules.text.diagnostics import Span

MIN_SENTENCE_WORDS = 5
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
_POINTS = r"(?<!thời )(?<!địa )(?<!trọng )(?<!thí )(?<!kiểm )(?<!bảng )\bđiểm\b"
# Here the word names the table, the work of scoring, a total, a heading's points or a blank, or means something else.
_NO_RULE = (
    r"\b(?:chấm|thang|khung|biểu|phiếu|đặc|quan|ưu|khuyết) điểm\b|\([^()\d]*[\d.,]+ điểm\)"
    r"|\btổng(?: số| cộng)?(?: điểm)?(?: chuẩn| tối đa)?(?: là)?:? [\d.,]+(?: điểm)?\W*$"
    r"|^[\dIVX]+[.)] [^\d,;.]*[\d.,]+ điểm$|^[^:]*: ?[.…]{4}"
)
_FORMULA = r"\b(?:nhân với|chia cho|bằng t[ỷỉ] lệ|x)\b|[×*=]"
_COMPUTES = r"\b(?:nhân với|chia cho|t[ỷỉ] lệ|phần trăm|hệ số|bị trừ|được cộng|được thưởng)\b"
_MET_OR_MISSED = r"\b(?:đạt|hoàn thành|vượt)\b"
_STEP = r"\b(?:mỗi|cứ)(?: [^\W\d]+){0,4} \d[\d.,]* ?%"
_GOES_ON = (
    r"^(?:[-–+•*]|\w[.)])? ?(?:(?:trường hợp|nếu|đơn vị|thực hiện|không|chưa|cứ|mỗi) ){0,3}"
    r"(?:đạt|hoàn thành|vượt|riêng|(?:đối )?với (?:các )?chỉ tiêu(?! định tính)|điểm ?=|\d+ ?%)"
)


@frozen
class OutsideRule:
    """A paragraph that gives or changes points, limits them or bars a unit; *effects* are those on points."""

    text: str
    effects: tuple[Effect, ...]
    location: Span


def rules_outside(tables: Sequence[ScoringTable]) -> Iterator[OutsideRule]:
    """Yield each rule around *tables* once."""
    headings = [heading.text for heading in captions(tables) if heading is not None]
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
            if effects or is_cap or _is_about_points(text):
                yield OutsideRule(text, effects, table.grid.span(1, 1))


def mentions_of_points(tables: Sequence[ScoringTable]) -> dict[str, Span]:
    """Return every sentence around *tables* that speaks of points, since no list of words finds all rules."""
    headings = tuple(heading.text for heading in captions(tables) if heading is not None)
    mentions: dict[str, Span] = {}
    for table in tables:
        for text in paragraphs_around(table):
            is_short = len(text.split()) < MIN_SENTENCE_WORDS
            is_heading = text.endswith(headings) and not text.endswith(".")
            if text.isupper() or is_short or is_heading:
                continue
            if search_pattern(_POINTS, re.sub(_NO_RULE, "", text, flags=re.IGNORECASE)):
                mentions.setdefault(text, table.grid.span(1, 1))
    return mentions


def paragraphs_around(table: ScoringTable) -> list[str]:
    """Return the paragraphs above a table, and then those under it."""
    return [" ".join(text.split()) for text in (*table.preamble, *table.grid.below.splitlines())]


def _is_about_points(text: str) -> bool:
    if search_pattern(f"{_GIVES_POINTS}|{_EXCLUDES}", text) or says("points_in_words", text):
        return True
    return (
        bool(search_pattern(_POINTS, text) and search_pattern(_COMPUTES, text))
        and not text.isupper()
    )


def is_rule_of_targets(text: str) -> bool:
    """Say whether *text* tells what meeting or missing a plan earns."""
    if (
        search_pattern(PERCENT_OF_PLAN, text)
        and search_pattern(_POINTS, text)
        and search_pattern(_FORMULA, text)
    ):
        return True
    if not search_pattern(_GIVES_POINTS, text):
        return False
    is_met_or_missed = search_pattern(TARGET, text) and search_pattern(
        rf"{_IN_PROPORTION}|{_MET_OR_MISSED}", text
    )
    return bool(
        search_pattern(AGAINST_PLAN, text)
        or (is_met_or_missed and not search_pattern("định tính", text))
    )


def rule_of_targets(paragraphs: Sequence[str]) -> list[str]:
    """Return those *paragraphs* that say how targets are scored; the rule may go on as a list."""
    passages: list[list[str]] = []
    for text in filter(None, paragraphs):
        if passages and _goes_on(passages[-1][0], text):
            passages[-1].append(text)
        else:
            passages.append([text])
    rule = [text for texts in passages if is_rule_of_targets("\n".join(texts)) for text in texts]
    return [text for text in paragraphs if text in rule or (rule and _is_about_steps(text))]


def _goes_on(opening: str, text: str) -> bool:
    is_lead = search_pattern(TARGET, opening) and search_pattern(
        r":$|\bđối với\b|\bcách (?:tính|chấm)", opening
    )
    return bool(search_pattern(_GOES_ON, text) and (is_lead or is_rule_of_targets(opening)))


def _is_about_steps(text: str) -> bool:
    return bool(_effects(text) and search_pattern(TARGET, text) and search_pattern(_STEP, text))


def _effects(text: str) -> tuple[Effect, ...]:
    verbs = re.findall(_CHANGES_POINTS, text.casefold())
    effects: list[Effect] = ["penalty" if verb == "trừ" else "bonus" for verb in verbs]
    return tuple(dict.fromkeys(effects))
