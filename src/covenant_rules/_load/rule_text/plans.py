"""How words hold a result against a plan or a target, and whether the questions of a rule do so too.

The grammar does not use these patterns: it also reads the rules that are typed in stored workbooks.
"""

from __future__ import annotations

from collections.abc import Sequence

from covenant_rules._load.rule_text.vocabulary import NUMBER, search_pattern

# “được giao” (assigned) or “đăng ký” (registered).
_ASSIGNED = r"(?:(?:đã |được )?(?:giao|đăng k[ýí]|phân bổ))"
# “chỉ tiêu” (target), “dự toán” (budget) or “mức được giao” (the assigned level). Not `kế hoạch hóa` (planning).
TARGET = (
    r"\b(?:chỉ tiêu|kế hoạch(?! h[óo][aá])|KH|dự toán|định mức|mục tiêu"
    rf"|(?:mức|số|ngưỡng) {_ASSIGNED})\b"
)
# In `đạt chỉ tiêu 95%` (meets the target of 95 %), the words state the target themselves.
_UNSTATED = rf"(?! \(?{NUMBER} ?%(?! (?:số )?điểm))"
# Words between a per cent and its plan, such as “hoàn thành” (completed).
_OF_A_RESULT = r"%|hoàn thành|thực hiện|đạt|được|kết quả|vượt|mức|giải ngân|của|theo|trên"
# “90%” or “tỷ lệ” (rate).
_A_PER_CENT = rf"(?:{NUMBER} ?)?%|\bt[ỷỉ] lệ|\bphần trăm|\bmức độ"
# “tỷ lệ hoàn thành kế hoạch” (rate of completing the plan) or “so với dự toán” (against the budget).
PERCENT_OF_PLAN = (
    rf"(?:(?:{_A_PER_CENT})(?: ?(?:{_OF_A_RESULT})){{0,5}}|\bso(?: với)?|/|\bchia(?: cho)?)"
    rf" ?(?:(?:tổng )?số |mức )?{TARGET}{_UNSTATED}|{TARGET}(?: {_ASSIGNED})? ?/"
)
# “đạt được” (reaches) or “vượt mức” (exceeds).
_COMPARED = (
    r"\b(?:đạt|hoàn thành|vượt|quá|hơn|dưới|bằng|thiếu|hụt|bảo đảm|đảm bảo|giới hạn|giữ vững|duy trì)"
    r"(?: (?:được|đủ|mức)){0,2}"
)
# The same, or any comparison with a target: “đạt chỉ tiêu” (meets the target).
AGAINST_PLAN = rf"{PERCENT_OF_PLAN}|{_COMPARED} {TARGET}{_UNSTATED}|\btheo chỉ tiêu {_ASSIGNED}"
# These rules pay for the size of their figure, which is wrong for any figure but a per cent of the plan.
PAYING_BY_SIZE = ("core.percentage", "core.banded_share")
# “không đạt” (misses), and the words after it as long as they name no bonus.
_MISS = r"\b(?:không|chưa) (?:đạt|hoàn thành)(?:(?!vượt|cộng)[^.;\n]){0,60}?"
# What a miss earns: `không đạt thì tính theo tỷ lệ` (in proportion), or `không đạt: 0 điểm` (nothing).
_MISSES = {
    "proportion": rf"{_MISS}(?:theo t[ỷỉ] lệ|chia (?:cho )?{TARGET})",
    "nothing": rf"{_MISS}(?:không (?:được |tính |có |chấm )+điểm|(?<![\d,])0 điểm)",
}


def below_choices_in(words: str) -> list[str]:
    """Return the choices of the setting `below` that an office's *words* name for a missed target.

    >>> below_choices_in("Không đạt thì tính theo tỷ lệ"), below_choices_in("Không đạt: 0 điểm")
    (['proportion', 'ratio'], ['nothing'])
    """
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
    # “Tỷ lệ hộ nghèo (chỉ tiêu 5)” (poverty rate, target 5) names a target, and still asks for the bare rate.
    # So a rate's title must say `per cent of the plan`, unless the words themselves say so.
    is_mention_enough = not rates or search_pattern(PERCENT_OF_PLAN, words)
    uses_plan = TARGET if is_mention_enough else PERCENT_OF_PLAN
    if any(search_pattern(uses_plan, title) for title in rates or others):
        return None
    return phrase[0]
