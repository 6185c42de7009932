"""How words hold a result against a plan or a target, and whether the questions of a rule do so too.

The grammar does not use these patterns: it also reads the rules that are typed in stored workbooks.
"""

from __future__ import annotations

from collections.abc import Sequence

from covenant_rules.office.rule_text.vocabulary import NUMBER, search_pattern

_ASSIGNED = r"(?:(?:đã |được )?(?:giao|đăng k[ýí]|phân bổ))"
TARGET = (
    r"\b(?:chỉ tiêu|kế hoạch(?! h[óo][aá])|KH|dự toán|định mức|mục tiêu"
    rf"|(?:mức|số|ngưỡng) {_ASSIGNED})\b"
)
# In `đạt chỉ tiêu 95%`, the words state the target themselves.
_UNSTATED = rf"(?! \(?{NUMBER} ?%(?! (?:số )?điểm))"
_OF_A_RESULT = r"%|hoàn thành|thực hiện|đạt|được|kết quả|vượt|mức|giải ngân|của|theo|trên"
_A_PER_CENT = rf"(?:{NUMBER} ?)?%|\bt[ỷỉ] lệ|\bphần trăm|\bmức độ"
PERCENT_OF_PLAN = (
    rf"(?:(?:{_A_PER_CENT})(?: ?(?:{_OF_A_RESULT})){{0,5}}|\bso(?: với)?|/|\bchia(?: cho)?)"
    rf" ?(?:(?:tổng )?số |mức )?{TARGET}{_UNSTATED}|{TARGET}(?: {_ASSIGNED})? ?/"
)
_COMPARED = (
    r"\b(?:đạt|hoàn thành|vượt|quá|hơn|dưới|bằng|thiếu|hụt|bảo đảm|đảm bảo|giới hạn|giữ vững|duy trì)"
    r"(?: (?:được|đủ|mức)){0,2}"
)
AGAINST_PLAN = rf"{PERCENT_OF_PLAN}|{_COMPARED} {TARGET}{_UNSTATED}|\btheo chỉ tiêu {_ASSIGNED}"
# These rules pay for the size of their figure, which is wrong for any figure but a per cent of the plan.
PAYING_BY_SIZE = ("core.percentage", "core.banded_share")
_MISS = r"\b(?:không|chưa) (?:đạt|hoàn thành)(?:(?!vượt|cộng)[^.;\n]){0,60}?"
_MISSES = {
    "proportion": rf"{_MISS}(?:theo t[ỷỉ] lệ|chia (?:cho )?{TARGET})",
    "nothing": rf"{_MISS}(?:không (?:được |tính |có |chấm )+điểm|(?<![\d,])0 điểm)",
}


def below_choices_in(words: str) -> list[str]:
    """Return the choices of `below` that an office's *words* name for a missed target."""
    misses = [way for way, pattern in _MISSES.items() if search_pattern(pattern, words)]
    if "proportion" in misses:
        misses.append("ratio")  # Offices call both formulas `theo tỷ lệ`.
    return misses


def unused_plan_phrase(words: str, rates: Sequence[str], others: Sequence[str]) -> str | None:
    """Return the phrase in which *words* compare with a plan or target, if no question of a rule does.

    Args:
        words: the wording of the rule.
        rates: the titles of the questions that ask for a per cent.
        others: the titles of the other questions, and the names of their levels. They count only without rates.

    >>> unused_plan_phrase("Đạt chỉ tiêu: đủ điểm", ["Tỷ lệ hộ nghèo"], [])
    'Đạt chỉ tiêu'
    >>> unused_plan_phrase("Đạt 100% dự toán: đủ điểm", ["Thu ngân sách so với dự toán"], [])
    """
    phrase = search_pattern(AGAINST_PLAN, words)
    if phrase is None:
        return None
    # `Tỷ lệ hộ nghèo (chỉ tiêu 5)` names a target, and still asks for the bare rate.
    is_any_mention = not rates or search_pattern(PERCENT_OF_PLAN, words)
    naming = TARGET if is_any_mention else PERCENT_OF_PLAN
    if any(search_pattern(naming, title) for title in rates or others):
        return None
    return phrase[0]
