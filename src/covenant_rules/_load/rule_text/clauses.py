"""One piece of a sentence as a clause: a condition and the points that follow from it.

clause  := condition outcome rider* | outcome rider* ("nếu" | "khi" | …) condition
outcome := [verb] amount | formula | "theo tỷ lệ" | "không tính điểm"
amount  := N "điểm" | part of the standard | the standard
rider   := "/" unit | "cho mỗi" unit | cap | rounding | "toàn tiêu chí"

A condition is any words that say nothing about points. A rate, “mỗi vụ” (each case), is a step if it measures a
distance, “mỗi 5%”, and is *implied* if only the number one suggests it, “vắng 01 buổi” (absent for 1 session).
*standard* is always the criterion's standard points. The readers return None for words that they do not understand.
"""

from __future__ import annotations

import re
from fractions import Fraction
from typing import Literal

from attrs import evolve

from covenant_rules._load.rule_text import vocabulary as words
from covenant_rules._load.rule_text.formulas import read_formula
from covenant_rules._load.rule_text.sentences import blank, outcomes_in
from covenant_rules._load.rule_text.statements import Cap, Clause, Origin, Rate, Share, Sign
from covenant_rules._load.rule_text.thresholds import has_figure, read_threshold
from covenant_rules._load.rule_text.vocabulary import NUMBER, read_number, search_pattern

# Where a formula may begin: after “tính theo công thức:” (by the formula), “Điểm =”, a colon, or at the start.
_FORMULA_START = (
    r"(?:\bthì )?(?:\b(?:tính|chấm) )?(?:\bđiểm )?(?:đánh giá )?(?:được )?(?:tính )?"
    r"(?:(?:theo )?công thức(?: tính)?(?: sau)?:? ?(?:điểm[^=:]{0,100}= ?)?|(?<=điểm )bằng )"
    r"|(?:\bthì )?\b(?:số )?điểm[^=:]{0,100}= ?|[:=] ?|\bthì (?:được |tính |lấy )*|^|(?<=%),? (?:được |tính |lấy )*"
)
_MOVE = rf"(?:{words.ABOVE}|{words.BELOW})"
# “cứ vượt 5%” (for every 5 % above) or “mỗi 10 hộ” (every 10 households).
_STEP = (
    rf"(?:{words.EACH})(?:,? (?:mỗi|{_MOVE}|{words.PLAN}|đi|chậm|trễ|có|được|đủ)){{0,4}}"
    rf" (?P<step>{NUMBER})(?P<percent> ?%| điểm (?:%|phần trăm))?"
)
# What is counted, after an amount: “/lần” (each time) or “ cho mỗi hồ sơ” (for each file).
_UNIT = (
    r"^(?: ?/ ?| (?:cho|đối với|trên|với|của) (?=mỗi |0?1 |một )| (?=mỗi ))"
    r"(?:mỗi )?(?:một |(?P<step>\d[\d.,]*) ?)?(?P<unit>%[^\d()]*|[^\W\d][^\d()]*)"
)
# A condition after its amount: “ nếu nộp chậm” (if sent late).
_CONDITION_AFTER = r"^(?:,? ?(?:nếu|khi|đối với|cho|trong trường hợp)|:) (?P<condition>.+)"
# A verb that takes or adds points, but was not read with the amount, so that the sign would be lost: “nộp chậm bị trừ
# mỗi lần” (if late, subtract each time).
_STRAY_VERB = (
    r"(?:^|[:,] |\b(?:bị|thì|sẽ|được|thể) )(?:trừ|phạt)\b(?! trường hợp| khi| các| những)(?:(?: \w+){0,3}$| bổ sung)"
    r"|(?:: |\bthì )(?:được )?(?:cộng(?! đồng| tác)|thưởng)(?: \w+){0,3}$"
    r"|\b(?:giảm|tăng) dần$"
)
# “ điểm” after a fraction. Not ` điểm tối đa` (of the maximum points).
_BARE_POINTS = (
    r"^ điểm(?! (?:tối đa|chuẩn|quy định|của|(?:cho |ở )?(?:tiêu|mục|nội dung|chỉ tiêu|phần)))"
)
_PUNCTUATION = " .,:;=→>-–"


def read_amount(match: re.Match[str], standard: Fraction) -> Fraction | None:
    """Return the points that a match of `AMOUNT` names, or None where they are not certain."""
    if match["points"]:  # “2 điểm” (2 points)
        return read_number(match["points"])
    # The other amounts are the standard points, “đủ điểm” (full points), or a part, “50% số điểm” (50 % of them).
    if not standard:
        return None
    if match["full"]:
        return standard
    part = match["part"].casefold()
    is_bare = search_pattern(_BARE_POINTS, match.string[match.end("part") :])
    if is_bare and not part.endswith("%") and standard != 1:
        return None  # `1/2 điểm` is half a point to some, and half the standard to others
    if part.endswith("nửa"):  # “một nửa số điểm” (half the points)
        return standard / 2
    share = read_number(part.rstrip(" %"))
    if share is None:
        return None
    points = standard * share / (100 if part.endswith("%") else 1)
    # An amount such as a third of 5 points has no exact decimal, and the words do not say how to round it.
    has_at_most_six_decimals = (points * 10**6).denominator == 1
    return points if has_at_most_six_decimals else None


def read_cap(piece: str, origin: Origin, standard: Fraction) -> tuple[Cap | None, str]:
    """Return the cap in points that *piece* names, and the piece without it.

    “Tổng điểm trừ tối đa 5 điểm” (penalties total at most 5 points) is a cap of 5 with the sign of a penalty.
    """
    for match in re.finditer(words.CAP, piece, re.IGNORECASE):
        # “tối đa 3 lần” (at most 3 times) caps cases, not points.
        points = None if match["cases"] else read_amount(match, standard)
        if points is None:
            continue
        # “trừ” (subtract) makes it a cap on penalties, and “cộng” (add) one on bonuses. With both or neither, it has
        # no sign.
        takes = search_pattern(r"\btrừ\b|-\d", match[0])
        adds = search_pattern(r"\b(?:cộng|thưởng)\b|\+\d", match[0])
        sign: Sign | None = None
        if bool(takes) != bool(adds):
            sign = "penalty" if takes else "bonus"
        # It may name the section that it limits, “của mục II” (of section II), or say “tổng” (total).
        section = match["section"] or match["section_after"] or ""
        is_total = bool(search_pattern(r"\btổng\b", match[0]) or (takes and adds))
        return Cap(piece, origin, points, sign, section, is_total), blank(piece, match)
    return None, piece


def read_clause(piece: str, origin: Origin, standard: Fraction) -> Clause | None:
    """Return the clause that all of *piece* states, or None.

    >>> clause = read_clause("Mỗi vụ trừ 0,5 điểm, tối đa 2 điểm", Origin(), Fraction(5))
    >>> clause.sign, str(clause.points), str(clause.at_most)
    ('penalty', '1/2', '2')
    """
    cap, rest = read_cap(piece, origin, standard)
    # The cap, the rounding and “trừ đến hết điểm” (down to zero) are cut out first, with brackets left empty.
    rounding = search_pattern(words.ROUNDING, rest)
    for rider in (rounding, search_pattern(words.DOWN_TO_ZERO, rest)):
        if rider:
            rest = blank(rest, rider)
    rest = re.sub(r"\([ ,]*\)", "", rest).rstrip(" ,.")
    # What remains is a formula or a fixed amount. If its condition still speaks of points, something was not read.
    clause = _share_clause(rest, origin, standard) or _amount_clause(rest, origin, standard)
    if clause is None or not _is_condition(clause.condition):
        return None
    clause = evolve(clause, text=piece)
    if rounding:
        clause = evolve(clause, round_to=Fraction(1, 10 ** int(rounding["decimals"])))
    if cap is None:
        return clause
    # “Dự họp (tối đa 5 điểm): vắng trừ 1 điểm” (meetings, at most 5 points: absence costs 1) names the standard, and
    # limits nothing.
    if cap.points == standard and not (clause.rate or cap.sign):
        return clause
    return with_cap(clause, cap)


def with_cap(clause: Clause, cap: Cap) -> Clause | None:
    """Return *clause* under its own cap, or None if the cap cannot be its own.

    An amount below its cap can only be one for each case: “Nộp chậm trừ 1 điểm, tối đa 3 điểm” (late: subtract 1
    point, at most 3).
    """
    # A clause has one cap at most, and a cap on penalties cannot limit points that are given, nor the reverse.
    has_other_sign = cap.sign and cap.sign != (clause.sign or "bonus")
    if clause.at_most is not None or has_other_sign:
        return None
    if clause.share:  # a formula's cap may only repeat the most that it gives
        return clause if cap.points == clause.points else None
    if cap.points < clause.points:  # the amount alone would already break the cap
        return None
    if cap.points == clause.points and not clause.rate:  # the cap only repeats the amount
        return clause
    # Only an amount that is repeated needs a cap, so “for each” is now certain.
    rate = evolve(clause.rate or Rate(), is_implied=False)
    if clause.rate and clause.rate.is_implied and rate.is_step:
        clause = evolve(clause, threshold=None)  # the figure of “vượt 1%” (1 % above) is the step
    return evolve(clause, rate=rate, at_most=cap.points, has_total_cap=cap.is_total)


def read_rate(condition: str) -> Rate | None:
    """Return how a condition says `for each`, if it does."""
    # “cứ vượt 5%” (for every 5 % above).
    step = search_pattern(_STEP, condition)
    if step:
        # A size that cannot be read becomes 0, which marks the step as not understood.
        size = read_number(step["step"], may_group=not step["percent"]) or Fraction()
        unit = "%" if step["percent"] else ""
        return Rate(size, unit, _direction(condition))
    # “mỗi vụ” (each case).
    if search_pattern(words.EACH, condition):
        return Rate()
    # “vượt 1%” (1 % above), which may mean each per cent.
    if search_pattern(rf"{_MOVE} 0?1 ?%(?! trở)", condition):
        return Rate(unit="%", direction=_direction(condition), is_implied=True)
    # “vắng 01 buổi” (absent for 1 session). The 1 in a range of money counts no case.
    if search_pattern(words.ONE, re.sub(words.SUM_LEVEL, "", condition, flags=re.IGNORECASE)):
        return Rate(is_implied=True)
    return None


def _direction(condition: str) -> Literal["above", "below", ""]:
    """Return on which side of a target the steps lie; empty if the words name both or neither."""
    is_below = search_pattern(rf"{words.BELOW}|% dưới \d", condition)
    # In “giảm thêm” (falls further), “thêm” (more) is no rise.
    is_above = search_pattern(words.ABOVE, re.sub(rf"({words.BELOW}) thêm", r"\1", condition))
    if bool(is_above) == bool(is_below):
        return ""
    return "above" if is_above else "below"


def _share_clause(text: str, origin: Origin, standard: Fraction) -> Clause | None:
    """Return the clause of a text that gives points in proportion, in words or by a formula."""
    # “Tính theo tỷ lệ hoàn thành” (by the rate of completion), but not by a rate that is “quy định” (prescribed).
    named = search_pattern(words.IN_PROPORTION, text)
    if named and standard and not search_pattern("quy định", named["name"]):
        share = Share(((f"tỷ lệ{named['name']}", standard),))
        return _with_share(text[: named.start()], share, origin)
    # “Điểm = tỷ lệ giải ngân x 10” (points = rate of disbursement × 10).
    if not search_pattern(words.TIMES, text):
        return None
    starts = list(re.finditer(_FORMULA_START, text, re.IGNORECASE))
    # Try each place where the formula could begin, such as after a colon. The very start of the text is tried last,
    # or a condition before the formula would be taken for a part of its first name.
    for start in sorted(starts, key=lambda match: not match.end()):
        if formula := read_formula(text[start.end() :], standard):
            return _with_share(text[: start.start()], formula, origin)
    return None


def _with_share(before: str, share: Share, origin: Origin) -> Clause:
    """Return the clause of a share. The words *before* it are its condition, but for “Cách tính” (method)."""
    condition = _tidy(re.sub(r"(?i)^cách (?:tính|chấm)(?: điểm)?", "", before))
    points = max(points for _, points in share.parts)
    return Clause("", origin, condition, points, threshold=read_threshold(condition), share=share)


def _amount_clause(text: str, origin: Origin, standard: Fraction) -> Clause | None:
    """Return the clause of a text with exactly one amount, such as “Nộp chậm trừ 1 điểm” (late: less 1 point)."""
    outcomes = outcomes_in(text)
    # “Đúng hạn được điểm tối đa (5 điểm)” (on time earns full points, 5) states one amount twice.
    if outcomes[1:] and outcomes[0]["full"] and _repeats_standard(outcomes[1], standard):
        text = blank(text, outcomes.pop(1))
    if len(outcomes) != 1:  # with several amounts, it is not known which condition each has
        return None
    (outcome,) = outcomes
    points = _points(outcome, standard)
    if points is None:
        return None
    condition = _tidy(text[: outcome.start()])
    clause = Clause(
        text="",  # `read_clause` fills it in
        origin=origin,
        condition=condition,
        points=points,
        sign=_sign(outcome),
        rate=read_rate(condition),
        # No verb goes with the amount, as in “Có sổ: 2 điểm” (has a register: 2 points).
        is_verbless=not (outcome["take"] or outcome["add"] or outcome["give"] or outcome["zero"]),
    )
    tail = text[outcome.end() :]
    # “Dự họp (đạt 2 điểm chuẩn)” (meetings, 2 standard points) only names the standard, despite its verb.
    if points == standard and tail.startswith(" chuẩn"):
        clause = evolve(clause, is_verbless=True)
        tail = tail.removeprefix(" chuẩn")
    # The words after the amount, such as “/lần” (each time), must be understood too.
    complete = _with_riders(clause, tail)
    if complete is None or (complete.rate and not complete.rate.step):
        return None  # a step is 0 also where its number could not be read
    # The 5 % of “cứ vượt 5%” (for every 5 % above) is the size of a step, and must not pass for a threshold.
    return evolve(complete, threshold=read_threshold(without_steps(complete.condition)))


def without_steps(condition: str) -> str:
    """Return a condition without the words that say how large a step is."""
    return re.sub(_STEP, " ", condition, flags=re.IGNORECASE)


def _repeats_standard(outcome: re.Match[str], standard: Fraction) -> bool:
    """Say whether it is the bracket of `điểm tối đa (5 điểm)`."""
    return outcome[0].startswith("(") and _points(outcome, standard) == standard


def _points(outcome: re.Match[str], standard: Fraction) -> Fraction | None:
    if outcome["zero"]:
        return Fraction()
    if outcome["bare"]:
        return read_number(outcome["bare"])
    return read_amount(outcome, standard)


def _sign(outcome: re.Match[str]) -> Sign | None:
    """Return whether an outcome takes or adds. “Không trừ điểm” (loses no points) is a penalty of 0."""
    if outcome["take"] or outcome["minus"] or outcome["spared"]:
        return "penalty"
    return "bonus" if outcome["add"] or outcome["plus"] else None


def _with_riders(clause: Clause, tail: str) -> Clause | None:
    """Return *clause* completed by the *tail*, the words after its amount; None if some of them are not understood.

    Each kind of ending that is known is read and cut off the tail in turn, until nothing that matters is left.
    """
    # A cap on the number of cases is set aside first. It can be applied only once it is known what is counted.
    case_cap = search_pattern(words.CAP, tail)
    if case_cap:
        tail = blank(tail, case_cap).rstrip(" ,()")
    # “Nộp chậm trừ 1 điểm/lần” (late: subtract 1 point each time).
    if unit := search_pattern(_UNIT, tail):
        name = unit["unit"].strip(_PUNCTUATION)
        if search_pattern(words.ABOUT_POINTS, name):  # more of the rule, and no thing to count
            return None
        clause = _with_rate_per(clause, name, unit["step"] or "1")
        tail = tail[unit.end() :]
    # “Mỗi lần vắng trừ 1 điểm, tối đa 3 lần” (1 point for each absence, at most 3 times).
    if case_cap:
        capped = _with_case_cap(clause, case_cap)
        if capped is None:
            return None
        clause = capped
    # “Không nộp: 0 điểm toàn tiêu chí” (not sent: 0 points for the whole criterion).
    if for_all := search_pattern(rf"^ {words.FOR_ALL}", tail):
        if clause.points:  # only a zero is understood for the whole criterion
            return None
        clause = evolve(clause, is_for_all=True)
        tail = tail[for_all.end() :]
    # “… của tiêu chí này” (of this criterion) adds nothing.
    tail = re.sub(rf"(?i)^{words.THIS_ROW}", "", tail)
    # “Trừ 1 điểm nếu nộp chậm” (subtract 1 point if late).
    if after := search_pattern(_CONDITION_AFTER, tail):
        condition = _tidy(f"{clause.condition} {after['condition']}")
        return evolve(clause, condition=condition, rate=clause.rate or read_rate(condition))
    return clause if _has_only_harmless_remarks(tail) else None


def _has_only_harmless_remarks(text: str) -> bool:
    """Say whether all words of *text* stand in brackets, and none of those remarks may change the amount."""
    remarks = re.findall(r"\(([^()]*)\)", text)
    has_other_words = search_pattern(r"\w", re.sub(r"\([^()]*\)", "", text))
    return not has_other_words and not any(map(_may_change_amount, remarks))


def _with_rate_per(clause: Clause, unit: str, step: str) -> Clause:
    """Return *clause* with an amount for each *step* of *unit*, unless its condition already names a step."""
    if clause.rate and clause.rate.is_step:
        return clause
    size = read_number(step, may_group=True) or Fraction()
    direction = _direction(f"{clause.condition} {unit}")
    return evolve(clause, rate=Rate(size, "%" if unit.startswith("%") else unit, direction))


def _with_case_cap(clause: Clause, cap: re.Match[str]) -> Clause | None:
    """Turn “tối đa 3 lần” (at most 3 times) into a cap of three times the amount.

    Return None unless the clause counts such cases: “at most 3 days” is no cap on an amount for each file.
    """
    count = read_number(cap["cases"] or "")
    if not (count and clause.rate) or clause.rate.is_step:
        return None
    after_count = cap[0][cap.end("cases") - cap.start() :]
    noun = after_count.split()[0].casefold()
    # “lần” (times) and “trường hợp” (cases) fit any clause.
    counted_nouns = f"lần trường hợp {clause.condition} {clause.rate.unit}".casefold().split()
    if noun not in counted_nouns:
        return None
    rate = evolve(clause.rate, is_implied=False)
    return evolve(clause, rate=rate, at_most=count * clause.points)


def _may_change_amount(remark: str) -> bool:
    """Say whether words in brackets may change the amount before them."""
    # “không liên quan …” (unrelated to …) and “đồng thời bị trừ điểm tại …” (also loses points at …).
    if search_pattern(r"^không liên quan|^đồng thời bị trừ điểm tại", remark):
        return False  # they point to another row
    return has_figure(remark) or bool(
        search_pattern(f"{words.ABOUT_POINTS}|tối đa|{words.EACH}", remark)
    )


def _is_condition(text: str) -> bool:
    """Say whether *text* can be the condition of a clause, because it says nothing about the criterion's points.

    Otherwise a part of the rule would be lost in it unread. Harmless mentions of points are removed before the test.
    """
    # Words that end with “không” (not), “hoặc” (or) or “từ” (from) run on into the amount.
    if search_pattern(r"\b(?:không|chưa|hoặc|từ|đến)$", text) and search_pattern(r"\s", text):
        return False
    # In “nộp chậm bị trừ mỗi lần” (if late, subtract each time), the verb belongs to the amount.
    if search_pattern(_STRAY_VERB, text):
        return False
    # In “Chỉ số đạt từ 80 điểm trở lên: 5 điểm” (an index of 80 points or more), a score elsewhere is the figure.
    if read_threshold(text) and not search_pattern(", |: ", text):
        text = re.sub(rf"(?i)\d{words.POINTS_UNIT}", "", text)
    # “a = 0”, “không xếp loại” (unclassified) and the label “Điểm trừ:” (penalty) may stand in a condition.
    text = re.sub(
        r"(?i)\b[a-z] ?= ?0\b|không (?:được )?xếp loại|^điểm (?:trừ|cộng|thưởng):", "", text
    )
    return not search_pattern(words.ABOUT_POINTS, text)


def _tidy(condition: str) -> str:
    """Return a condition without punctuation, a title before an open bracket, or a last word like “thì” (then)."""
    before, bracket, inside = condition.rpartition("(")
    if bracket and ")" not in inside:
        condition = inside if search_pattern(r"\w", inside) else before
    condition = re.sub(r"\([ ,]*\)", "", " ".join(condition.split()))
    return re.sub(r"(?i)[ ,]+(?:thì|sẽ|bị|được)$", "", condition.rstrip(_PUNCTUATION)).lstrip(" ,:")
