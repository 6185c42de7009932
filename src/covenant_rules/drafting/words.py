"""What the rows of scoring tables say: each pattern with an example, so that the next one is easy to add."""

from __future__ import annotations

import re
from collections.abc import Iterator
from fractions import Fraction
from typing import Literal

from attrs import evolve, frozen

from covenant_rules.files.tabular.scoring_tables.printed import parse_figure
from covenant_rules.text.frozen import FrozenDict

PARTS = re.compile(r"[;\n]|(?<=điểm)\.\s")
N = r"(?<![\d/])(?<!\d[.,])((?<!\d )[13]/[24](?!\d)|\d{1,9}+(?:[.,]\d{1,6}+)?+)"
_OF_POINTS = (
    r"\s*(?:điểm|đ\b)(?<!/\d điểm(?= (?:chuẩn|của|tối|tiêu|mục|nội)))"  # not `1/2 điểm chuẩn`
)
# What may follow an amount without changing its meaning.
CAP_AFTER = (
    r"(?:,? \(?(?:nhưng )?(?:trừ |cộng )?(?:tối đa(?: không quá)?|không (?:vượt )?quá)"
    rf" {N} ?(?:điểm|đ)\)?)?\.?"
)
_THOUSANDS = re.compile(r"\d{1,3}[.,]\d{3}")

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
        "amount": Pattern(
            rf"(?:(?<!bài )(?<!phòng )(?<!không )(?<!không bị )\b(?P<loss>trừ)"
            rf"|(?<!tổng )(?<!khen )(?<!giải )(?<!công )\b(?:cộng|thưởng)"
            rf"|(?<![\w%])(?<!\d )(?P<sign>\+|-(?=\d)|(?<=: )-|(?<=\()-))"
            rf"(?: thêm| đi| ngay)?:?\s*\(?\s*{N}{_OF_POINTS}",
            "mỗi trường hợp trừ 0,5 điểm",
        ),
        "cap": Pattern(
            rf"(?:không (?:vượt )?quá|tối đa)(?: là| không quá| trừ| cộng)?\s*{N}{_OF_POINTS}",
            "điểm trừ không quá 2 điểm",
        ),
        "up_to": Pattern(r"tối đa|không quá|\bđến\b", "-10 điểm (tối đa)"),
        "each": Pattern(
            r"\bmỗi\b|\bcứ\b|(?:\d\s*(?:điểm|đ)|(?:^|\n)[-+–]? ?[\d.,]+)\s*/\s*(?:0?1\s)?\s*[^\W\d]"
            r"|(?<!tháng )(?<!ngày )(?<!\d[/.,])\b(?:01|1|một)"
            r"\s+(?!trong|đến|cửa|cách|phần|số|điểm|hàng|năm|tháng)[^\W\d]",
            "không tham gia 01 phong trào",
        ),
        "cap_of_all": Pattern(
            r"(?:tổng (?:số )?)?điểm (?P<of>trừ(?:, cộng)?|cộng(?:, trừ)?|thưởng)\b"
            r"(?:[^.;(]{0,40}?(?:mục|đối với) (?P<where>[a-z]?[\d.]*\d\b|[a-z]\b))?",
            "Ghi chú: Tổng điểm trừ của mục a1 không quá 1,5 điểm",
        ),
        "worth": Pattern(
            rf"^(?P<what>.+?)\s*(?:[:=(,]|\b(?:được|chấm|tính|cho))\s*(?:được |chấm |cho )?{N}{_OF_POINTS}\)?\.?$",
            "đạt từ 80% đến dưới 90%: 4 điểm",
        ),
        "steps": Pattern(
            rf"(?:trên|vượt) {N}\s*%.{{0,80}}?\bcứ (?:tăng|vượt)(?: thêm)? {N}\s*%",
            "đạt trên 92% được + 0,1 điểm (cứ tăng 1% được cộng 0,1 điểm)",
        ),
        "falls": Pattern(r"\bcứ (?:giảm|thiếu|hụt|thấp hơn)\b", "đạt 100%: 10 điểm; cứ giảm 1% trừ 0,5 điểm"),
        "beyond": Pattern(
            r"(?:không (?:vượt )?quá|tối đa)(?: trừ| cộng)? \d|\b(?:cứ|mỗi)(?: \w+)? (?:0?[2-9]|[1-9]\d+|\d[.,]\d+)\b"
            r"|điểm ?/ ?(?:0?[2-9]|[1-9]\d)",
            "cứ 02 vụ trừ 1 điểm, không quá 3 lần",
        ),
        "choice": Pattern(
            r"\b(?:một|0?1) trong\b|\bchỉ (?:chọn|tính|lấy)\b|\bmức cao nhất",
            "cộng điểm đối với 01 trong 02 trường hợp sau",
        ),
        "if_full": Pattern(r"đạt (?:đủ )?điểm chuẩn", "trường hợp đạt điểm chuẩn mục này thì cộng điểm"),
        "unranked": Pattern(r"không (?:được )?(?:xếp loại|xếp hạng|xét thi đua)", "(không xếp loại)"),
        "judged": Pattern(
            r"\b(?:hội đồng|tổ thẩm định|khối)\b.{0,40}?\b(?:chấm|cho điểm|bình xét)",
            "Hội đồng chấm từ 0 đến 5 điểm",
        ),
        "share": Pattern(
            r"(?:^|\b(?:chấm|tính|cho)(?: điểm)? )theo t[ỷỉ] lệ\b", "Chấm điểm theo tỷ lệ hoàn thành"
        ),
        "adjustments": Pattern(
            r"^(?:(?:các|phần|mục|nội dung|tiêu chí|trường hợp|hành vi|lỗi|vi phạm|bị|được|tính) ){0,5}"
            r"(?:điểm (?:thưởng|cộng(?! đồng)|khuyến khích|ưu tiên|trừ|phạt)"
            r"|(?:trừ|cộng|thưởng) điểm|(?:thưởng|phạt)$)"
            r"|\(điểm (?:thưởng|cộng|trừ)\)$",
            "Các trường hợp bị trừ điểm",
        ),
        "figure": Pattern(
            rf"{N}{_OF_POINTS}|: ?{N}\.?(?:$|\n)|không (?:được |cho |tính |có |đánh giá chấm )điểm(?! dưới)"
            r"|trừ (?:hết|toàn bộ|một nửa|\d|\[)|\d ?% (?:số )?điểm|\d/\d (?:số )?điểm",
            "không ban hành: 0",
        ),
        "formula": Pattern(r"(?<![<>])=|×|công thức|\d ?%? ?[x*] ?\d|\bnhân với", "Điểm = tỷ lệ x 15"),
        "rate": Pattern(r"\b(?:mỗi|cứ)\b", "mỗi mô hình được 2 điểm"),
        "level": Pattern(
            r"^(?:đạt |có )?(?:từ|dưới|trên|[<>≥≤]) ?\d|\btrở (?:lên|xuống)\b|^mức\b|\bgiải (?:nhất|nhì|ba|khuyến)"
            r"|(?:^|\b(?:loại|đạt|hoàn thành) )(?:xuất sắc|giỏi|tốt|khá|trung bình|yếu|kém)\b|^hoàn thành nhiệm vụ$",
            "xếp loại khá",
        ),
        "exempt": Pattern(
            r"không (?:đánh giá|áp dụng) (?:chấm điểm )?(?:nội dung|tiêu chí|mục)"
            r"|không áp dụng (?:đối )?(?:với|cho) (?:các |những )?"
            r"(?:đơn vị|cơ quan|trường(?! hợp)|xã|phường|huyện|sở|phòng|khối|cụm)\b",
            "không đánh giá nội dung này"
        ),
        "rest": Pattern(r"^(?:các )?(?:(?:trường hợp|đơn vị) )?còn lại$", "các trường hợp còn lại"),
        "conditions": Pattern(r"%[^(]{0,80}?\b(?:nhưng|hoặc|đồng thời|và không|và có)\b", "đạt 90% nhưng nộp chậm"),
        "overall": Pattern(r"= ?[(\[]* ?\w{1,3}\)? ?\+ ?\(?\w{1,3}\b", "Điểm đánh giá = (a+b+c)/3"),
        "note": Pattern(r"^\(?(?:ghi chú|lưu ý|chú ý)\b", "Ghi chú: chấm vào tháng 12"),
        "aside": Pattern(
            r"theo dõi, kiểm tra|^\(?(?:ghi chú|căn cứ|tài liệu|hồ sơ) (?:chấm|kiểm chứng|minh chứng)|không trừ điểm",
            "(Văn phòng Sở theo dõi, kiểm tra, đánh giá tiêu chuẩn 2)",
        ),
    }
)  # fmt: skip

# A band in words, and as a sheet writes it; the first that fits counts.
_FROM, _TO = rf"{N}\s*%?", rf"{N}\s*%"
BANDS = (
    (Pattern(rf"từ {_FROM} đến dưới {_TO}", "từ 80% đến dưới 90%"), "{} ..< {}"),
    (Pattern(rf"trên {_FROM} đến dưới {_TO}", "trên 80 đến dưới 90%"), "{} <..< {}"),
    (Pattern(rf"trên {_FROM} đến {_TO}", "trên 80% đến 90%"), "{} <.. {}"),
    (Pattern(rf"từ {_FROM} đến {_TO}", "từ 80% đến 89%"), "{} .. {}"),
    (Pattern(rf"trên {_TO} trở lên", "trên 90% trở lên"), "> {}"),
    (Pattern(rf"(?:từ )?{_TO} trở lên", "đạt từ 90% trở lên"), ">= {}"),
    (Pattern(rf"(?:≥|>=) ?{_TO}", "≥ 90%"), ">= {}"),
    (Pattern(rf"(?:≤|<=) ?{_TO}", "≤ 5%"), "<= {}"),
    (Pattern(rf"(?:từ )?{_TO} trở xuống", "từ 5% trở xuống"), "<= {}"),
    (Pattern(rf"(?:dưới |< ?){_TO}", "dưới 70%"), "< {}"),
    (Pattern(rf"(?:trên |vượt |> ?){_TO}", "đạt trên 98%"), "> {}"),
    (Pattern(_TO, "đạt 100%"), "{}"),
)


@frozen
class Amount:
    """So many points more or fewer, *each* time or once, *at_most* so many in all."""

    effect: Effect
    points: Fraction
    each: bool = False
    at_most: Fraction | None = None
    text: str = ""


def number(text: str) -> Fraction | None:
    """Return the one number of a cell, such as `+ 0,5` or `100 điểm`; None where it may mean thousands."""
    found = re.findall(N, text.partition("/")[0] if says("each", text) else text)
    alone = len(found) == 1 and not _THOUSANDS.fullmatch(found[0])
    return (Fraction(found[0]) if "/" in found[0] else parse_figure(found[0])) if alone else None


def says(name: str, text: str) -> bool:
    """Return whether the pattern called *name* stands in *text*."""
    return PATTERNS[name].search(text) is not None


def sign_of(title: str) -> Effect | None:
    """Return whether a title opens a section of bonuses or of penalties; None for neither or both."""
    if not says("adjustments", title):
        return None
    words = re.findall(r"\w+", title.casefold().partition("(")[0])[:8]
    if says("adjustments", "(" + title.rpartition("(")[2]) and "(" in title:
        words = re.findall(r"\w+", title.casefold().rpartition("(")[2])
    takes = not {"trừ", "phạt"}.isdisjoint(words)
    gives = not {"thưởng", "cộng", "khích", "tiên"}.isdisjoint(words)
    if takes == gives:
        return None
    return "penalty" if takes else "bonus"


def cap(text: str) -> Fraction | None:
    """Return the most points that *text* allows."""
    found = PATTERNS["cap"].search(text)
    return found and number(found[1])


def _without_cap(part: str) -> str:
    """Return *part* without the most points that it allows, which are none that a case gives or takes."""
    found = PATTERNS["cap"].search(part)
    return part.replace(found[0], "") if found else part


def amounts(text: str) -> Iterator[Amount]:
    """Yield each amount that *text* names, part by part; a part that only says a cap belongs to the one before."""
    before: Amount | None = None
    for part in PARTS.split(text):
        found = PATTERNS["amount"].search(_without_cap(part))
        points = found and number(found[3])
        if found is not None and points is not None:
            if before is not None:
                yield before
            loss = found["loss"] or found["sign"] == "-"
            each = says("each", part)
            before = Amount("penalty" if loss else "bonus", points, each, cap(part), part.strip())
        elif before is not None and before.at_most is None and "tổng" not in part.casefold():
            before = evolve(before, at_most=cap(part))
    if before is not None:
        yield before


def count_title(clause: str, criterion: str) -> str:
    """Name what is counted for an amount; a clause that says more stays as it is.

    >>> count_title("Vắng 01 buổi trừ 2 điểm", "Dự họp")
    'Số buổi vắng'
    """
    match = re.fullmatch(
        rf"(?P<case>.{{0,120}}?)[:,]? ?(?:thì )?(?:bị |được )?(?:trừ|cộng) {N} ?(?:điểm|đ)"
        rf"(?: ?/ ?(?P<unit>[^\W\d]+(?: [^\W\d]+)??))?{CAP_AFTER}",
        clause.lstrip("-+ "),
        re.IGNORECASE,
    )
    if match is None:
        return clause
    case = match["case"][:1].lower() + match["case"][1:] if match["case"][1:2].islower() else ""
    if says("falls", case) and case.startswith("cứ "):
        return f"{criterion}: số lần {case.removeprefix('cứ ')}"
    counted = re.fullmatch(r"(?:cứ |có )?([^\d,:]*?)\b(?:mỗi(?: một)?|0?1) ([^\d,:%]+)", case)
    if counted and not match["unit"]:
        # A verb reads well only after a short noun.
        is_plain = not counted[1] or counted[2].count(" ") <= 1
        return f"Số {counted[2]} {counted[1]}".strip() if is_plain else clause
    if match["unit"] and not match["case"]:
        return f"{criterion}: số {match['unit']}"
    return f"Số {match['unit']} {case}" if match["unit"] and case and not counted else clause


def has_more(text: str) -> bool:
    """Return whether a part of *text* says more than the amount that `amounts` yields.

    That is a second amount, a limit in cases or per cents, or steps of several cases.
    """
    for part in map(_without_cap, PARTS.split(text)):
        found = PATTERNS["amount"].search(part)
        again = found and PATTERNS["amount"].search(part[found.end() :])
        if found and ((again and number(found[3]) != number(again[3])) or says("beyond", part)):
            return True
    return False


def band(text: str) -> tuple[str, str] | None:
    """Return the one band of per cents in *text*, as a sheet writes it, and the words around it."""
    if "%" not in text or re.search(r"\d/\d|\d[.,]\d{3}|không (?:dưới|trên|vượt)", text):
        return None
    text = re.sub(r"(?<=[\d%]) ?[-–] ?(?=\d|dưới)", " đến ", text)
    for pattern, written in BANDS:
        found = pattern.search(text)
        if found is not None:
            rest = f"{text[: found.start()]}…{text[found.end() :]}".strip(" .")
            limits = [one.replace(",", ".") for one in found.groups()]
            is_one = not re.search(_TO, rest) and sorted(limits, key=Fraction) == limits
            return (written.format(*limits), rest) if is_one else None
    return None
