"""Find the rules in the Vietnamese paragraphs above or below a table. One that reaches no row becomes a criterion."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from attrs import frozen

from covenant_rules._common.diagnostics import Span
from covenant_rules._load.rule_text.plans import AGAINST_PLAN, PERCENT_OF_PLAN, TARGET
from covenant_rules._load.rule_text.vocabulary import search_pattern
from covenant_rules._load.scoring_tables.words import Effect, says
from covenant_rules._office.drafting.loose_caps import capped_effects
from covenant_rules._office.drafting.selection import Candidate, captions

MIN_SENTENCE_WORDS = 5
# `nộp chậm trừ 1 điểm` (a late report takes 1 point).
# `Tổng cộng 100 điểm` (total) and `Điểm thưởng 5 điểm` (bonus points) are headings.
_CHANGES_POINTS = (
    r"(?<!tổng )(?<!điểm )\b(trừ|cộng|thưởng)(?: [^\W\d]+){0,3}:? \d[\d.,]* ?(?:điểm|đ\b|%)"
)
# `không xét thi đua` (not considered for awards), `hạ một bậc` (one class lower)
_EXCLUDES = r"\bkhông (được )?(bình xét|xét|xếp loại|xếp hạng)\b|\bhạ (một|\d+) bậc\b"
# `tính điểm theo tỷ lệ` (scored in proportion)
_IN_PROPORTION = r"\b(?:tính|chấm|điểm)(?: \w+){0,2} (?:theo|tương ứng(?: với)?) (?:t[ỷỉ] lệ|%)"
# In proportion, or `đủ điểm` (full points), `được điểm tối đa` (gets the most), `được 5 điểm` (gets 5 points),
# `không có điểm` (no points) or `Điểm = …` (a formula).
_GIVES_POINTS = (
    rf"{_IN_PROPORTION}|(?:%|\d/\d|\bnửa|\bhết|\btoàn bộ|\bđủ|\btrọn) ?(?:của |số )?điểm\b"
    r"|(?:\b(?:được|đạt|tính|cho|chấm|hưởng|nhân|nhân với|bằng|x)|[×*]) ?(?:số )?điểm (?:tối đa|chuẩn)"
    r"|\b(?:được|tính|cho|chấm|thì|tốt|khá):? \d[\d.,]* điểm(?! trở)|(?<![\d.,])0 điểm"
    r"|\bkhông (?:được |tính |cho |chấm |có )+điểm\b|\bđiểm(?: \w+){0,3} ?="
)
# `điểm` as points, and not in `thời điểm` (moment), `địa điểm` (place), `bảng điểm` (scoring table) and the like.
_POINTS = r"(?<!thời )(?<!địa )(?<!trọng )(?<!thí )(?<!kiểm )(?<!bảng )\bđiểm\b"
# Here the word names the table, the work of scoring, a total, a heading's points or a blank, or means something else.
# `thang điểm` (scale), `(20 điểm)`, `Tổng điểm: 100` (total), `I. Nhiệm vụ 60 điểm` (tasks), `Điểm tự chấm: ......`
_NO_RULE = (
    r"\b(?:chấm|thang|khung|biểu|phiếu|đặc|quan|ưu|khuyết) điểm\b|\([^()\d]*[\d.,]+ điểm\)"
    r"|\btổng(?: số| cộng)?(?: điểm)?(?: chuẩn| tối đa)?(?: là)?:? [\d.,]+(?: điểm)?\W*$"
    r"|^[\dIVX]+[.)] [^\d,;.]*[\d.,]+ điểm$|^[^:]*: ?[.…]{4}"
)
# `nhân với` (multiplied by), `chia cho` (divided by), or a sign of arithmetic
_FORMULA = r"\b(?:nhân với|chia cho|bằng t[ỷỉ] lệ|x)\b|[×*=]"
# `nhân với hệ số` (multiplied by a factor), `bị trừ` (loses), `được cộng` (gains)
_COMPUTES = r"\b(?:nhân với|chia cho|t[ỷỉ] lệ|phần trăm|hệ số|bị trừ|được cộng|được thưởng)\b"
_MET_OR_MISSED = r"\b(?:đạt|hoàn thành|vượt)\b"  # meets, completes, exceeds
# `cứ vượt 5%` (for each 5 % above)
_STEP = r"\b(?:mỗi|cứ)(?: [^\W\d]+){0,4} \d[\d.,]* ?%"
# The start of a further case: `- Không đạt …` (a miss), `Riêng …` (except for), `Đối với chỉ tiêu …` (for the target)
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


def rules_outside(candidate: Candidate) -> Iterator[OutsideRule]:
    """Yield each paragraph above or below a table that states a rule."""
    headings = _headings(candidate)
    for text, location in paragraphs_around(candidate).items():
        effects = _effects(text)  # `nộp chậm trừ 1 điểm` (a late report takes 1 point)
        # `Tổng điểm trừ không quá 5 điểm` (the penalties total at most 5 points)
        is_cap = bool(capped_effects(text)) or (says("cap", text) and says("cap_of_all", text))
        if text.endswith(headings):
            is_cap = False  # the outline reads the limit in the heading of a table
        if effects or is_cap or _is_about_points(text):
            yield OutsideRule(text, effects, location)


def mentions_of_points(candidate: Candidate) -> dict[str, Span]:
    """Return every sentence around a table that speaks of points, since no list of words finds all rules."""
    headings = _headings(candidate)
    mentions: dict[str, Span] = {}
    for text, location in paragraphs_around(candidate).items():
        is_short = len(text.split()) < MIN_SENTENCE_WORDS
        is_heading = text.endswith(headings) and not text.endswith(".")
        if text.isupper() or is_short or is_heading:
            continue  # a title, and no sentence
        # Phrases that state no rule, such as `thang điểm` (scale), are removed before looking for “points”.
        if search_pattern(_POINTS, re.sub(_NO_RULE, "", text, flags=re.IGNORECASE)):
            mentions[text] = location
    return mentions


def _headings(candidate: Candidate) -> tuple[str, ...]:
    return tuple(heading.text for heading in captions(candidate.tables) if heading is not None)


def paragraphs_around(candidate: Candidate) -> dict[str, Span]:
    """Return the paragraphs above and under a table with their places; each once, even between two of its parts."""
    paragraphs: dict[str, Span] = {}
    for table in candidate.tables:
        start = table.grid.span(1, 1)
        lines = [(line, start) for line in table.preamble]
        for note in candidate.notes:
            if note.table is table:
                location = table.grid.span(note.number, table.columns.text)
                lines += [(line, location) for line in note.text.splitlines()]
        lines += [(line, start) for line in table.grid.below.splitlines()]
        for line, location in lines:
            paragraphs.setdefault(" ".join(line.split()), location)
    return paragraphs


def _is_about_points(text: str) -> bool:
    """Say whether a paragraph gives points, computes them, or bars a unit; a title in capitals computes nothing."""
    if search_pattern(f"{_GIVES_POINTS}|{_EXCLUDES}", text) or says("points_in_words", text):
        return True
    return (
        bool(search_pattern(_POINTS, text) and search_pattern(_COMPUTES, text))
        and not text.isupper()
    )


def is_rule_of_targets(text: str) -> bool:
    """Say whether *text* tells what meeting or missing a plan earns.

    These say “meeting the target earns full points” and “points = result / plan × standard points”:

    >>> is_rule_of_targets("Đạt chỉ tiêu được đủ điểm")
    True
    >>> is_rule_of_targets("Điểm = kết quả / kế hoạch × điểm chuẩn")
    True
    """
    is_formula = search_pattern(_POINTS, text) and search_pattern(_FORMULA, text)
    if is_formula and search_pattern(PERCENT_OF_PLAN, text):
        return True
    # Any other such rule must say what is earned, as `đủ điểm` (full points) or `theo tỷ lệ` (in proportion) do.
    if not search_pattern(_GIVES_POINTS, text):
        return False
    if search_pattern(AGAINST_PLAN, text):  # `so với kế hoạch` (compared with the plan)
        return True
    # If it only names a target, it must also speak of meeting it, or of a proportion.
    names_outcome = search_pattern(rf"{_IN_PROPORTION}|{_MET_OR_MISSED}", text)
    is_qualitative = search_pattern("định tính", text)  # a “qualitative” target has no figure
    return bool(search_pattern(TARGET, text) and names_outcome and not is_qualitative)


def rule_of_targets(paragraphs: Sequence[str]) -> list[str]:
    """Return those *paragraphs* that say how targets are scored; the rule may go on as a list.

    Where there is such a rule, any paragraph about steps above or below a target belongs to it.
    """
    passages: list[list[str]] = []  # each an opening paragraph with those that continue it
    for text in filter(None, paragraphs):
        if passages and _continues(opening=passages[-1][0], text=text):
            passages[-1].append(text)
        else:
            passages.append([text])
    # A passage is judged whole, since its lead may name the targets and only its items the points.
    rule = []
    for passage in passages:
        if is_rule_of_targets("\n".join(passage)):
            rule += passage
    return [text for text in paragraphs if text in rule or (rule and _is_about_steps(text))]


def _continues(opening: str, text: str) -> bool:
    """Say whether *text* is a further case of a rule of targets, or of a lead such as `Đối với các chỉ tiêu:`."""
    # A colon at the end, `đối với` (for), or `cách tính` (how it is computed).
    introduces = search_pattern(r":$|\bđối với\b|\bcách (?:tính|chấm)", opening)
    is_lead = introduces and search_pattern(TARGET, opening)
    return bool(search_pattern(_GOES_ON, text) and (is_lead or is_rule_of_targets(opening)))


def _is_about_steps(text: str) -> bool:
    """Say whether *text* is like `Cứ vượt chỉ tiêu 5% cộng 1 điểm` (each 5 % above the target adds 1 point)."""
    return bool(_effects(text) and search_pattern(TARGET, text) and search_pattern(_STEP, text))


def _effects(text: str) -> tuple[Effect, ...]:
    """Return `penalty` if *text* takes points (`trừ`), and `bonus` if it adds some, in the order of its words."""
    verbs = re.findall(_CHANGES_POINTS, text.casefold())
    effects: list[Effect] = ["penalty" if verb == "trừ" else "bonus" for verb in verbs]
    return tuple(dict.fromkeys(effects))
