"""Vietnamese cues for the outline of a table, each with an example. Rules are read by `../rule_text/`."""

from __future__ import annotations

import re
from fractions import Fraction
from typing import Literal

from attrs import frozen

from covenant_rules._common.frozen import FrozenDict
from covenant_rules._load.rule_text.vocabulary import read_number

# A number such as `2`, `0,5` or `1/2`.
N = r"(?<![\d/])(?<!\d[.,])((?<!\d )[13]/[24](?!\d)|\d{1,9}+(?:[.,]\d{1,6}+)?+)"
# `điểm` (points) after a number, but not in `1/2 điểm chuẩn` (half of the standard points).
_OF_POINTS = r"\s*(?:điểm|đ\b)(?<!/\d điểm(?= (?:chuẩn|của|tối|tiêu|mục|nội)))"
_AT_MOST = r"tối đa|không (?:được )?(?:vượt )?quá|≤"  # at most, no more than
# A number that is no amount of points: `5 ngày` (5 days), `20% tổng số đơn vị` (20 % of the units).
_DAYS_OR_UNITS = r"\d+ ?%? ?(?:tổng )?(?:số )?(?:ngày|đơn vị|tập thể|cá nhân|người)"
# A limit with any other number, later in the same sentence.
_LIMIT_FOLLOWS = rf"[^.;\n]{{0,80}}?(?:{_AT_MOST})[^.;\n\d]{{0,20}}(?!{_DAYS_OR_UNITS})\d"
# After `(chưa tính điểm thưởng)` or `(không kể …)` (not counting bonuses), a limit is that of the other points.
_AFTER_NOT_COUNTING = r"(?<=chưa tính )|(?<=không tính )|(?<=chưa kể )|(?<=không kể )"
_COUNTED = rf"(?!(?:{_AFTER_NOT_COUNTING})điểm \w+\))"
# After the words of a heading, `(tối đa 10 điểm)` (at most 10 points) and `(nếu có)` (if any) name no cause.
_NO_CAUSE = r"(?:[\W\d]|tối đa|không quá|trừ|cộng|điểm|đ|nếu có)*"
# `như sau:` (as follows), or `trong các trường hợp` (in these cases), perhaps before a bracket or `/1 lần` (each time).
_LIST_FOLLOWS = r"(?:(?:.*(?:như|trường hợp))? sau(?: đây)?| trong các trường hợp)(?: ?[(/].*)?\W*"
# `Sinh viên` (students) before `bị trừ điểm` (lose points).
_WHO_LOSES = r"^(?:\w+ ){1,4}(?=(?:bị|được) trừ)"

Effect = Literal["bonus", "penalty"]


@frozen
class Pattern:
    """An expression and a text in which it finds something."""

    expression: str
    example: str

    def search(self, text: str) -> re.Match[str] | None:
        """Return where it first stands in *text*, in small or capital letters."""
        return re.search(self.expression, text, re.IGNORECASE)


PATTERNS = FrozenDict(
    {
        # Points that are added or taken: “each case takes 0.5 points”.
        "amount": Pattern(
            rf"(?:(?<!bài )(?<!phòng )(?<!không )(?<!không bị )\b(?P<loss>trừ)"
            rf"|(?<!tổng )(?<!khen )(?<!giải )(?<!công )\b(?:cộng|thưởng)"
            rf"|(?<![\w%])(?<!\d )(?P<sign>\+|-(?=\d)|(?<=: )-|(?<=\()-))"
            rf"(?: thêm| đi| ngay)?:?\s*\(?\s*{N}{_OF_POINTS}",
            "mỗi trường hợp trừ 0,5 điểm",
        ),
        # A limit with its points: “the penalty is no more than 2 points”.
        "cap": Pattern(
            rf"(?:không (?:vượt )?quá|tối đa)(?: là| không quá| trừ| cộng)?\s*{N}{_OF_POINTS}",
            "điểm trừ không quá 2 điểm",
        ),
        # Any word for a limit: “-10 points (at most)”.
        "up_to": Pattern(r"tối đa|không quá|\bđến\b", "-10 điểm (tối đa)"),
        # Words for an upper limit, whatever follows them: “no more than five points”.
        "at_most": Pattern(_AT_MOST, "không quá năm điểm"),
        # A factor: “Political tasks (factor 2)”.
        "factor": Pattern(r"hệ số:? \d", "Nhiệm vụ chính trị (hệ số 2)"),
        # An amount for each case: “-1 point each time”.
        "per": Pattern(r"\d\s*(?:điểm|đ)?\s*/\s*(?:0?1\s)?\s*[^\W\d]|\bmỗi\b", "-1 điểm/lần"),
        # All bonuses or penalties together: “Note: the penalties of part a1 total no more than 1.5 points”.
        "cap_of_all": Pattern(
            r"(?:tổng (?:số )?)?điểm (?P<of>trừ(?:, cộng)?|cộng(?:, trừ)?|thưởng)\b"
            r"(?:[^.;(]{0,40}?(?:mục|đối với) (?P<where>[a-z]?[\d.]*\d\b|[a-z]\b))?",
            "Ghi chú: Tổng điểm trừ của mục a1 không quá 1,5 điểm",
        ),
        # Bonuses or penalties and then their limit, in points or not: “bonuses total no more than 5 %”.
        "cap_of_bonuses": Pattern(
            rf"{_COUNTED}điểm (?:thưởng|cộng(?! đồng)|trừ, cộng)\b{_LIMIT_FOLLOWS}",
            "tổng điểm thưởng không quá 5%",
        ),
        "cap_of_penalties": Pattern(
            rf"{_COUNTED}điểm (?:cộng, )?trừ\b{_LIMIT_FOLLOWS}", "điểm trừ tối đa là 10"
        ),
        # “reaching 90 % or more”
        "threshold": Pattern(
            r"\d ?%|(?:ít nhất|tối thiểu|[≥≤]) ?\d|\d[^.;:]{0,60}\btrở (?:lên|xuống)", "đạt từ 90% trở lên"
        ),
        # Only one of several counts: “points are added for one of the following two cases”.
        "choice": Pattern(
            r"\b(?:một|0?1) trong\b|\bchỉ (?:chọn|tính|lấy)\b|\bmức cao nhất",
            "cộng điểm đối với 01 trong 02 trường hợp sau",
        ),
        # “where the standard points of this part are reached, points are added”
        "if_full": Pattern(r"đạt (?:đủ )?điểm chuẩn", "trường hợp đạt điểm chuẩn mục này thì cộng điểm"),
        # A veto: “(not classified)”.
        "unranked": Pattern(r"không (?:được )?(?:xếp loại|xếp hạng|xét thi đua)", "(không xếp loại)"),
        # “Not scored” as a phrase of its own, and not as in `nộp chậm thì không tính điểm` (if late, no points).
        # A colon stands for that `thì`, unless it follows `ghi chú` or `lưu ý` (note).
        "unscored": Pattern(
            r"(?:^|[\n(\[,;.–-] ?|(?:ghi chú|lưu ý): ?)không (?:tính|chấm) điểm(?: thi đua)? ?(?:$|[\n)\],;.])",
            "chỉ để theo dõi, không tính điểm",
        ),
        # “If”, “when” or “in case”, at the start of a sentence.
        "condition": Pattern(r"(?:^|[\n(;.–-] ?)(?:nếu|khi|trường hợp)\b", "nếu nộp chậm"),
        # “Average”, of a mean life span, but also of a pupil's grade.
        "average": Pattern(r"trung bình|bình quân", "tuổi thọ trung bình"),
        # Some units are left out: “not assessed for communes”.
        "not_for_all": Pattern(
            r"\b(?:không|chỉ) (?:phải )?(?:áp dụng|đánh giá|chấm)(?: điểm)? (?:đối với|với|cho) "
            r"(?!(?:các |những )?trường hợp|[^.;)\n]*\d ?%)"  # these say which cases count
            r"|\bcấp \w+ không (?:phải )?(?:áp dụng|đánh giá|chấm)(?: điểm)?(?=[.)\n]|$)",
            "không đánh giá đối với cấp xã",
        ),
        # A number that is spelt out: “a late report loses two points”.
        "points_in_words": Pattern(
            r"\b(?:trừ|cộng|thưởng) (?:một|hai|ba|bốn|năm|sáu|bảy|tám|chín|mười) điểm\b",
            "nộp chậm bị trừ hai điểm",
        ),
        # The title of a section of bonuses or penalties: “Cases that lose points”.
        "adjustments": Pattern(
            r"^(?:(?:các|phần|mục|nội dung|tiêu chí|trường hợp|hành vi|lỗi|vi phạm|bị|được|tính) ){0,5}"
            r"(?:điểm (?:thưởng|cộng(?! đồng)|khuyến khích|ưu tiên|trừ|phạt)"
            r"|(?:trừ|cộng|thưởng) điểm|(?:thưởng|phạt)$)"
            r"|\(điểm (?:thưởng|cộng|trừ)\)$",
            "Các trường hợp bị trừ điểm",
        ),
        # A title that may head bonuses or penalties, in other words than those above: “Points that are taken”.
        "may_adjust": Pattern(
            r"^[^(]*(?:điểm (?:bị |được )?(?:trừ|phạt|thưởng|cộng(?! đồng))|(?:trừ|cộng) điểm)\b"
            r"|^(?:các )?(?:tiêu chí|nội dung|phần|khoản) (?:bị )?trừ\W*$",
            "Điểm bị trừ",
        ),
        # Any statement of points: “not issued: 0”.
        "figure": Pattern(
            rf"{N}{_OF_POINTS}|: ?{N}\.?(?:$|\n)|không (?:được |cho |tính |có |đánh giá chấm )điểm(?! dưới)"
            r"|trừ (?:hết|toàn bộ|một nửa|\d|\[)|\d ?% (?:số )?điểm|\d/\d (?:số )?điểm",
            "không ban hành: 0",
        ),
        # “Note: scored in December”
        "note": Pattern(r"^\(?(?:ghi chú|lưu ý|chú ý)\b", "Ghi chú: chấm vào tháng 12"),
        # Who checks a row, or by what: “(The department's office monitors, checks and assesses standard 2)”.
        "aside": Pattern(
            r"theo dõi, kiểm tra|^\(?(?:ghi chú|căn cứ|tài liệu|hồ sơ) (?:chấm|kiểm chứng|minh chứng)|không trừ điểm",
            "(Văn phòng Sở theo dõi, kiểm tra, đánh giá tiêu chuẩn 2)",
        ),
    }
)  # fmt: skip


def number(text: str) -> Fraction | None:
    """Return the one number of a cell; None if it has none or several, or one that may mean thousands.

    >>> number("+ 0,5"), number("2 điểm/1 lần"), number("1.000")
    (Fraction(1, 2), Fraction(2, 1), None)
    """
    if says("per", text):  # in `2 điểm/1 lần` (2 points for 1 time), the 1 is no amount
        text = text.partition("/")[0]
    numbers = re.findall(N, text)
    return read_number(numbers[0]) if len(numbers) == 1 else None


def says(name: str, text: str) -> bool:
    """Return whether the pattern called *name* stands in *text*."""
    return PATTERNS[name].search(text) is not None


def sign_of(title: str) -> Effect | None:
    """Return whether a title opens a section of bonuses or of penalties; None for neither or both.

    These are “Bonus points”, “Discipline (penalty points)” and “Bonus points, penalty points”:

    >>> sign_of("Điểm thưởng"), sign_of("Kỷ luật (điểm trừ)"), sign_of("Điểm thưởng, điểm trừ")
    ('bonus', 'penalty', None)
    """
    if not says("adjustments", title):
        return None
    # Look only at the words that name the section: the last brackets if they do, or else the start of the title.
    # Words further on may describe a rule, and so speak of adding or taking too.
    if "(" in title and says("adjustments", "(" + title.rpartition("(")[2]):
        in_last_brackets = title.casefold().rpartition("(")[2]
        words = re.findall(r"\w+", in_last_brackets)
    else:
        before_brackets = title.casefold().partition("(")[0]
        words = re.findall(r"\w+", before_brackets)[:8]
    takes = not {"trừ", "phạt"}.isdisjoint(words)  # subtract, penalise
    # Reward, add, and the ends of `khuyến khích` (encouragement) and `ưu tiên` (priority).
    gives = not {"thưởng", "cộng", "khích", "tiên"}.isdisjoint(words)
    if takes == gives:
        return None
    return "penalty" if takes else "bonus"


def sign_of_heading(title: str) -> Effect | None:
    """Return what a title announces, if that is only bonuses or only penalties, and it names no cause of its own.

    >>> sign_of_heading("Điểm trừ (tối đa 5 điểm):"), sign_of_heading("Trừ điểm nếu nộp chậm")
    ('penalty', None)
    >>> sign_of_heading("Đơn vị bị trừ điểm như sau:"), sign_of_heading("Nộp chậm bị trừ điểm")
    ('penalty', None)
    """
    opening = f"(?:{PATTERNS['adjustments'].expression})"
    if re.fullmatch(opening + _NO_CAUSE, title.casefold()):
        return sign_of(title)
    words = re.sub(_WHO_LOSES, "", title.casefold())
    return sign_of(words) if re.fullmatch(opening + _LIST_FOLLOWS, words) else None


def is_bare_heading(title: str) -> bool:
    """Say whether a title only announces bonuses or penalties, perhaps with their points.

    >>> is_bare_heading("Điểm thưởng (tối đa 5 điểm)"), is_bare_heading("Điểm thưởng (tối đa 5%)")
    (True, False)
    """
    opening = f"(?:{PATTERNS['adjustments'].expression})"
    return "%" not in title and re.fullmatch(opening + _NO_CAUSE, title.casefold()) is not None


def is_bare_cap(cell: str) -> bool:
    """Say whether a cell only states points, perhaps as the most that is given or taken.

    >>> is_bare_cap("-5 điểm (tối đa)"), is_bare_cap("5%"), is_bare_cap("riêng hội họp 5 điểm")
    (True, False, False)
    """
    return "%" not in cell and re.fullmatch(_NO_CAUSE, cell.casefold()) is not None


def names_both_signs(title: str) -> bool:
    """Say whether a title opens a section of bonuses and penalties alike, as `Điểm thưởng, điểm trừ` does."""
    return says("adjustments", title) and sign_of(title) is None and "trừ" in title.casefold()
