"""The terms of a target in an office's words: full points for meeting it, what a miss earns, and a bonus.

“Đạt chỉ tiêu: đủ điểm; không đạt thì tính theo tỷ lệ; cứ vượt 5% cộng 1 điểm” (target met: full points; missed: in
proportion; 1 more for every 5 % above) has all three. A miss earns `nothing`, its `proportion` (result / target), or
the `ratio` (target / result), which suits a *ceiling*: a target to stay under.

Each `_take` function adds a statement to the terms, and returns False if it does not fit, which discards them all.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from fractions import Fraction

from attrs import define, evolve, field

from covenant_rules._load.rule_text.composer import only_states_standard_points
from covenant_rules._load.rule_text.naming import name_of
from covenant_rules._load.rule_text.plans import AGAINST_PLAN, PERCENT_OF_PLAN, TARGET
from covenant_rules._load.rule_text.scales import FULL_PERCENT
from covenant_rules._load.rule_text.statements import Cap, Clause, Requirement, Statement, Unread
from covenant_rules._load.rule_text.thresholds import has_figure
from covenant_rules._load.rule_text.vocabulary import SHARE_WORD, search_pattern

# An optional start such as “nếu đơn vị ” (if the unit).
_IF = r"(?:(?:nếu|khi|trường hợp|đơn vị|xã|phường|kết quả|thực hiện|giảm|tăng|còn) ){0,3}"
# “chỉ tiêu tỉnh giao” (the target set by the province). A few words may say who assigned it, but none may add a
# condition.
_NAMED = rf"{TARGET}(?: (?!và\b|nhưng\b|nếu\b|hoặc\b|không\b|điểm\b|trước\b)\w+){{0,7}}"
# “kế hoạch được giao” (the assigned plan), and nothing else.
_THE_PLAN = rf"^(?:(?:tổng )?số |mức )?{_NAMED}$"
# “kết quả thực hiện” (the result achieved), and nothing else.
_THE_RESULT = r"^(?:số |mức )?(?:kết quả|thực hiện|thực tế|TH)(?: thực hiện| thực tế| đạt được)?$"
# What is met or missed, which may be unsaid: “ 100% chỉ tiêu” (100 % of the target).
_OBJECT = rf"(?: (?:từ |đủ |được |mức )?100 ?%)?(?:(?: so với| của| mức| được| đủ)? {_NAMED})?"
# “vượt mức” (exceeds) or “thấp hơn” (is below).
_BEYOND = r"(?:vượt(?: quá| mức)?|cao hơn|thấp hơn|tốt hơn|trên|dưới)"
# “đạt” (reaches) or “giữ vững” (maintains).
_REACHED = r"(?:đạt|hoàn thành|bằng|bảo đảm|đảm bảo|giữ(?: vững| được)?|duy trì)"
# “Đạt và vượt chỉ tiêu” (meets or passes the target) or “không vượt quá định mức” (stays within the norm).
_MET = (
    rf"^{_IF}(?:{_REACHED}(?:(?: và| hoặc|,)(?: hoàn thành)? {_BEYOND})?|{_BEYOND} hoặc {_REACHED}"
    rf"|không (?:để )?(?:{_BEYOND}|quá)|(?:nằm )?trong giới hạn|từ){_OBJECT}"
    r"(?: trở (?:lên|xuống))?$"
)
# “chưa hoàn thành” (has not completed).
_SHORT = rf"(?:không|chưa) {_REACHED}|(?:đạt |hoàn thành )?(?:dưới|thấp hơn)"
# “vượt quá” (exceeds).
_OVER = r"(?:để )?vượt(?: quá)?(?: mức)?|cao hơn|trên"
# “không đạt chỉ tiêu” (misses the target), or with the group `over`, for a ceiling, “cao hơn định mức” (above the
# norm).
_MISSED = rf"{_IF}(?:(?:{_SHORT}|(?P<over>{_OVER})){_OBJECT}|còn lại|ngược lại)"
# Words that may follow `in proportion`, such as “thực hiện” (achieved).
_OF_THE_RESULT = (
    r"%|phần trăm|tương ứng|hoàn thành|thực hiện|đạt|được|kết quả|so|với|của|trên|không|chưa"
    r"|thiếu|hụt|vượt|mức|thực tế"
)
# “tính theo tỷ lệ hoàn thành” (by the rate of completion), or “đạt bao nhiêu % thì được bấy nhiêu % số điểm” (so many
# per cent earn as many per cent of the points).
_IN_PROPORTION = (
    r"(?:(?:thì|sẽ|bị|được|số|điểm|tính|chấm|cho|trừ|giảm|quy đổi|tương ứng) ){0,6}"
    rf"(?:theo|tương ứng(?: với)?) (?:t[ỷỉ] lệ|%|phần trăm)(?:[ /]{{1,3}}(?:{_OF_THE_RESULT})){{0,8}}"
    rf"(?:[ /]{{1,3}}{_NAMED})?"
    rf"|(?:đạt|hoàn thành) bao nhiêu (?:%|phần trăm)(?: {TARGET})?[\w ]{{0,20}} bấy nhiêu (?:%|phần trăm)[\w ]{{0,20}}"
)
# “không đạt thì tính theo tỷ lệ” (a miss is scored in proportion).
_PROPORTIONAL_MISS = rf"^(?:{_MISSED}[:,]? )?(?:{_IN_PROPORTION})$"
# “cứ vượt 5% chỉ tiêu” (for every 5 % above the target), and no other condition.
_STEP = (
    rf"^{_IF}(?:(?:cứ|mỗi|thêm|đủ|vượt|mức|tăng|giảm|cao hơn|thấp hơn|tốt hơn|so với|của|thì"
    rf"|\d{{1,3}}(?:[.,]\d{{1,2}})? ?%|{TARGET}|được|giao|đăng k[ýí])[ ,:]*){{2,14}}$"
)
_PARTIAL = ("proportion", "ratio")
# “tỷ lệ hoàn thành” (rate of completion).
_COMPLETION = r"\bt[ỷỉ] lệ (?:% |phần trăm )?hoàn thành"
# “đăng ký” (registered) or “chỉ tiêu được giao” (the assigned target).
_GIVEN_LEVEL = r"đăng k[ýí]|chỉ tiêu(?: \w+){0,3} (?:giao|phân bổ)"
# A target that is a number, such as “dự toán” (budget). Not `kế hoạch` (plan) alone.
_LEVEL_OF_EACH_UNIT = r"chỉ tiêu|mục tiêu|dự toán|định mức|\bgiao\b|đăng k[ýí]|phân bổ"


@define
class TargetTerms:
    """What a criterion's words say of its target.

    Attributes:
        met: the words that give the standard points for meeting the target, if there are any.
        missed: the words about a miss, if there are any.
        below: what a miss earns, as the setting of that name; None where the words do not say.
        bonus: the clause that adds points for each step beyond the target.
        others: the bonuses and penalties that are about something else.
        may_be_ceiling: whether the words punish a result above the target, or reward one below it.
    """

    title: str
    met: str = ""
    missed: str = ""
    below: str | None = None
    bonus: Clause | None = None
    others: list[Clause] = field(factory=list)
    may_be_ceiling: bool = False

    @property
    def is_percent_of_plan(self) -> bool:
        """Whether the words score the per cent of a plan, which a unit can report as such."""
        words = f"{self.title}\n{self.met}\n{self.missed}"
        is_named = search_pattern(PERCENT_OF_PLAN, words) or search_pattern(
            _COMPLETION, self.missed
        )
        # Under a ceiling, a higher per cent of the plan is worse.
        return bool(is_named) and not self.may_be_ceiling

    @property
    def is_assigned(self) -> bool:
        """Whether each unit has a level of its own to meet, so that it should register one."""
        words = f"{self.met}\n{self.missed}"
        if not self.is_percent_of_plan:
            # “Hoàn thành kế hoạch: 5 điểm” (completes the plan) may be about a plan of work, which has no level.
            has_level = search_pattern(_LEVEL_OF_EACH_UNIT, f"{self.title}\n{words}")
            return bool(has_level or self.below in _PARTIAL or self.bonus)
        # The words score a per cent of the plan, which units could report as such. They still register a target if
        # the words say that it is assigned or registered, or if the criterion is a rate: its target is seldom 100 %,
        # and may be a ceiling.
        is_rate = search_pattern(SHARE_WORD, self.title) and not search_pattern(TARGET, self.title)
        return bool(
            is_rate
            or search_pattern(_GIVEN_LEVEL, words)
            or search_pattern("chỉ tiêu|giao", self.met)
        )


def read_terms(title: str, statements: Sequence[Statement], points: Fraction) -> TargetTerms | None:
    """Return the terms of a target, if they are all that *statements* say of the standard *points*.

    >>> from covenant_rules._load.rule_text.parser import parse_rule_text
    >>> words = "Đạt chỉ tiêu được giao: đủ điểm; không đạt thì tính theo tỷ lệ"
    >>> terms = read_terms("Tỷ lệ hộ nghèo", parse_rule_text(words, Fraction(10)), Fraction(10))
    >>> terms.below, terms.is_assigned, terms.is_percent_of_plan
    ('proportion', True, False)
    """
    terms = TargetTerms(title)
    for statement in statements:
        is_title = isinstance(statement, Clause) and only_states_standard_points(statement, points)
        if not (is_title or _take(terms, statement, points)):
            return None
    # Some words must give the standard points: for meeting the target, or in proportion to it.
    has_award = bool(terms.met) or terms.below in _PARTIAL
    if not has_award or (terms.others and terms.below is None):
        return None  # the other penalties may be what a miss costs
    words = f"{title}\n{terms.met}\n{terms.missed}"
    # They must also name a plan or target, as a formula of `ratio` always does.
    return terms if terms.below == "ratio" or search_pattern(AGAINST_PLAN, words) else None


def _take(terms: TargetTerms, statement: Statement, points: Fraction) -> bool:
    """Record in *terms* what a statement says of the target: a cap, a bonus, what a miss earns, or that it is met.

    Return False if it says anything else, since the rule is then no plain target. *points* are the standard points.
    """
    if isinstance(statement, Cap):
        return _take_cap(terms, statement)
    if isinstance(statement, Clause) and statement.sign:
        return _take_adjustment(terms, statement)
    if not isinstance(statement, Clause | Unread | Requirement):
        return False
    # “Không đạt thì tính theo tỷ lệ” (a miss is scored in proportion), whether or not the parser read it.
    if missed := search_pattern(_PROPORTIONAL_MISS, statement.text):
        return _take_miss(terms, "proportion", statement.text, missed)
    # The other terms are plain clauses. The terms have no place for a rounding or a cap on the standard points.
    if not isinstance(statement, Clause) or statement.round_to or statement.at_most:
        return False
    condition = name_of(statement)
    missed = search_pattern(rf"^(?:{_MISSED})?$", condition)  # no condition at all will do too
    if statement.share:  # “Không đạt: kết quả/chỉ tiêu x 10” (missed: result / target × 10)
        below = _way_of_formula(statement, points)
        return below is not None and _take_miss(terms, below, statement.text, missed)
    if not statement.points:  # “Không đạt: 0 điểm”
        return bool(missed) and _take_miss(terms, "nothing", condition, missed)
    # What is left must be the one clause for meeting the target, with no figure but 100 %.
    if terms.met or statement.points != points or not search_pattern(_MET, condition):
        return False
    terms.met = condition
    return not has_figure(re.sub("100 ?%", "", terms.met))


def _way_of_formula(formula: Clause, points: Fraction) -> str | None:
    """Return `proportion` for the result divided by the plan, `ratio` for the reverse, and else None."""
    share = formula.share
    if share is None or len(share.parts) > 1:
        return None
    # Both ways give exactly the standard points at 100 % of the target.
    if formula.points != points or share.target != FULL_PERCENT:
        return None
    numerator, _ = share.parts[0]
    denominator = share.whole
    if not denominator:  # “tỷ lệ hoàn thành kế hoạch x 10” (per cent of the plan × 10)
        return "proportion" if search_pattern(PERCENT_OF_PLAN, numerator) else None
    if search_pattern(_THE_PLAN, denominator):  # “kết quả/chỉ tiêu x 10” (result / target × 10)
        return "proportion"
    # “chỉ tiêu/kết quả x 10” (target / result × 10), for a target to stay under.
    if search_pattern(_THE_PLAN, numerator) and search_pattern(_THE_RESULT, denominator):
        return "ratio"
    return None


def _take_miss(terms: TargetTerms, below: str, words: str, missed: re.Match[str] | None) -> bool:
    """Record what a miss earns, if nothing has said so yet and *missed* matched the words for a miss."""
    if terms.below is not None or missed is None:
        return False
    terms.below = below
    terms.missed = words
    terms.may_be_ceiling |= bool(missed["over"]) or below == "ratio"
    return True


def _take_adjustment(terms: TargetTerms, clause: Clause) -> bool:
    """Record a bonus or penalty in *terms*, and say whether it fits a plain target.

    One that names a per cent is about the target. It fits only as the single bonus for steps beyond it: “cứ vượt 5%
    cộng 1 điểm” (add 1 for every 5 % above). Any other is kept in its own words, and fits only if it stands under no
    heading, since those words would lack the heading.
    """
    if not search_pattern("%|phần trăm", clause.condition):
        terms.others.append(clause)
        return not clause.lead
    is_step = search_pattern(_STEP, clause.condition) and clause.condition.count("%") == 1
    if terms.bonus or clause.sign != "bonus" or not is_step:
        return False
    terms.bonus = clause
    # A bonus for “giảm” (a fall) or “thấp hơn” (lower) suggests a ceiling.
    terms.may_be_ceiling |= search_pattern("giảm|thấp hơn", clause.condition) is not None
    return bool(step_of(clause))


def _take_cap(terms: TargetTerms, cap: Cap) -> bool:
    """Put a cap on the target's bonus, if that has none and the cap can be meant for nothing else."""
    bonus = terms.bonus
    if bonus is None or bonus.at_most or terms.others or cap.sign != "bonus" or cap.section:
        return False
    terms.bonus = evolve(bonus, at_most=cap.points)
    return True


def step_of(bonus: Clause) -> Fraction:
    """Return the per cent for each of which a bonus is given. The parser sees no step in “vượt 10%” (10 % above)."""
    number = re.findall(r"(\d+(?:[.,]\d+)?) ?%", bonus.condition)[0]
    return Fraction(number.replace(",", "."))
