"""Rules are drawn from the grammar, worded in varied ways and places, and imported.

The points that they must give are computed here from the drawn numbers, never from the words.
"""

from __future__ import annotations

import os
import re
from fractions import Fraction
from itertools import product

import pytest
from attrs import frozen
from hypothesis import given, settings
from hypothesis import strategies as st
from tests.load.rule_text.worded import PLACES, imported, is_listed, totals
from tests.office.drafting.tables import as_csv

import covenant_rules as cr
from covenant_rules._common.language import fold_for_search

EXAMPLES = 2_000 if os.environ.get("COVENANT_RULES_THOROUGH") else 80
GIVES = ("{}: {} điểm", "{} được {} điểm", "{} thì điểm đánh giá là {}", "{}: {}đ", "{} ({} điểm)", "{}: chấm {} điểm")
TAKES = (
    "Mỗi {} trừ {} điểm",
    "Cứ 01 {} bị trừ {}đ",
    "Trừ {1} điểm/{0}",
    "Trừ {1} điểm cho mỗi {0}",
    "Mỗi {}: -{} điểm",
)
EARNS = ("Mỗi {} được {} điểm", "{1} điểm/1 {0}", "Mỗi {} cộng {}đ")
CAPS = (
    ", tối đa {} điểm",
    "; không quá {} điểm",
    " (trừ tối đa {} điểm)",
    ", nhưng tổng điểm trừ không vượt quá {} điểm",
)
SHARES = ("tỷ lệ x {}", "điểm = tỷ lệ × điểm tối đa", "tính theo tỷ lệ", "(số đạt/tổng số) * {}")
LEVELS = ("đầy đủ, đúng hạn", "đầy đủ nhưng chậm", "còn thiếu nội dung", "không thực hiện")


@frozen
class Rule:
    """The clauses of a rule of so many standard *points*, and what each list of answers gives."""

    points: Fraction
    clauses: list[str]
    probes: dict[tuple[object, ...], Fraction]
    is_in_order: bool = False


def said(number: Fraction) -> str:
    return f"{float(number):g}".replace(".", ",")


def falling(draw, points: Fraction, count: int) -> list[Fraction]:
    quarters = st.integers(0, int(points * 4) - 1)
    lower = draw(st.lists(quarters, min_size=count - 1, max_size=count - 1, unique=True))
    return [points, *(Fraction(number, 4) for number in sorted(lower, reverse=True))]


@st.composite
def bands(draw, points):
    limits = sorted(draw(st.lists(st.integers(5, 98), min_size=1, max_size=3, unique=True)), reverse=True)
    given_points = falling(draw, points, len(limits) + 1)
    top = draw(st.sampled_from(("từ {}% trở lên", "đạt ≥ {}%", "đạt {}% trở lên", "ít nhất {}%")))
    middle = draw(st.sampled_from(("từ {}% đến dưới {}%", "đạt từ {} - dưới {}%", "{}% ≤ tỷ lệ < {}%", "≥ {}%")))
    bottom = draw(st.sampled_from(("dưới {}%", "< {}%", "chưa đạt {}%", "còn lại")))
    conditions = [top.format(limits[0]), *map(middle.format, limits[1:], limits), bottom.format(limits[-1])]
    gives = draw(st.sampled_from(GIVES))
    probes = {}
    for index, limit in enumerate(limits):
        probes[Fraction(limit),] = given_points[index]
        probes[limit - Fraction(1, 100),] = given_points[index + 1]
    return Rule(points, [*map(gives.format, conditions, map(said, given_points))], probes)


@st.composite
def levels(draw, points):
    names = LEVELS[: draw(st.integers(2, 4))]
    given_points = falling(draw, points, len(names))
    gives = draw(st.sampled_from(GIVES))
    probes = {(name,): value for name, value in zip(names, given_points, strict=True)}
    return Rule(points, [*map(gives.format, names, map(said, given_points))], probes)


@st.composite
def parts(draw, points):
    first = falling(draw, points, 2)[1] or points / 2
    gives = draw(st.sampled_from(GIVES))
    clauses = [gives.format("có kế hoạch", said(first)), gives.format("đã gửi báo cáo", said(points - first))]
    answers = product((False, True), repeat=2)
    return Rule(points, clauses, {(a, b): a * first + b * (points - first) for a, b in answers}, is_in_order=True)


@st.composite
def cases(draw, points):
    each = Fraction(draw(st.integers(1, 3)), 4)
    noun = draw(st.sampled_from(("lần", "báo cáo", "vụ việc")))
    if draw(st.booleans()):
        clause = draw(st.sampled_from(EARNS)).format(noun, said(each))
        return Rule(points, [clause], {(count,): min(count * each, points) for count in (0, 1, 3, 99)})
    clause = draw(st.sampled_from(TAKES)).format(noun, said(each))
    cap = draw(st.sampled_from((points, Fraction(1), Fraction(3, 2))))
    if cap < points:
        clause += draw(st.sampled_from(CAPS)).format(said(cap))
    return Rule(points, [clause], {(count,): points - min(count * each, cap) for count in (0, 1, 3, 99)})


@st.composite
def shares(draw, points):
    least = draw(st.integers(10, 90))
    formula = draw(st.sampled_from(SHARES)).format(said(points))
    clauses = [f"từ {least}% trở lên: {formula}", draw(st.sampled_from(GIVES)).format(f"dưới {least}%", 0)]
    return Rule(points, clauses, {(100,): points, (least,): points * least / 100, (least - 1,): Fraction()})


@st.composite
def steps(draw, points):
    target = draw(st.integers(60, 100))
    step = draw(st.integers(1, 5))
    each = draw(st.sampled_from(("cứ giảm {}% trừ 0,5 điểm", "mỗi {}% thiếu bị trừ 0,5đ")))
    clauses = [draw(st.sampled_from(GIVES)).format(f"đạt {target}%", said(points)), each.format(step)]
    probes = {(target - short,): points - Fraction(short // step, 2) for short in (0, step - 1, step, 2 * step)}
    return Rule(points, clauses, probes, is_in_order=True)


@st.composite
def surplus(draw, points):
    step = draw(st.integers(1, 5))
    each = draw(st.sampled_from(("cứ vượt {}% cộng 0,5 điểm", "vượt mỗi {}% được cộng 0,5đ")))
    clauses = [
        draw(st.sampled_from(GIVES)).format("đạt 100% kế hoạch", said(points)),
        each.format(step) + draw(st.sampled_from(CAPS[:2])).format("1,5"),
    ]
    probes: dict[tuple[object, ...], Fraction] = {(99, False): Fraction()}
    for above in (0, step - 1, step, 4 * step):
        probes[100 + above, True] = points + Fraction(min(above // step, 3), 2)
    return Rule(points, clauses, probes, is_in_order=True)


@st.composite
def sums(draw, points):
    least = draw(st.integers(1, 999))
    lower = draw(st.sampled_from(("từ {} triệu đến 1 tỷ", "từ {}tr - 1 tỷ đồng"))).format(least)
    upper = draw(st.sampled_from(("trên 1 tỷ", "từ trên 1 tỷ đồng")))
    takes = draw(st.sampled_from(("{} trừ {} điểm", "{}: -{}đ", "{} thì bị trừ {} điểm")))
    clauses = [takes.format(lower, "0,5"), takes.format(upper, said(points))]
    return Rule(points, clauses, {(lower,): points - Fraction(1, 2), (upper,): Fraction()})


KINDS = (bands, levels, parts, cases, shares, steps, surplus, sums)
STANDARDS = st.integers(4, 60).map(lambda halves: Fraction(halves, 2))
RULES = STANDARDS.flatmap(lambda points: st.one_of(kind(points) for kind in KINDS))


@st.composite
def worded(draw):
    rule = draw(RULES)
    clauses = rule.clauses
    if not rule.is_in_order and draw(st.booleans()):
        clauses = clauses[::-1]
    joint = draw(st.sampled_from(("; ", ". ", "\n", ";\n- ", "\n+ ")))
    if joint != "; ":
        clauses = [clause[0].upper() + clause[1:] for clause in clauses]
    return rule, joint.partition("\n")[2] + joint.join(clauses), draw(st.sampled_from(PLACES))


@pytest.mark.slow
@settings(max_examples=EXAMPLES, deadline=None)
@given(worded())
def test_a_worded_rule_gives_its_points_at_the_thresholds(drawn):
    rule, text, place = drawn
    result = imported(said(rule.points), text, place)

    is_bare_rate = re.fullmatch(r"\W*[\d,]+ điểm/1 [\w ]+", text)
    if place == "notes" and is_bare_rate:
        assert is_listed(result)
        return
    assert [row.rule for row in result.rows if row.rule] == ["read"]
    assert totals(result.definition(), [*rule.probes]) == [*rule.probes.values()]


@pytest.mark.parametrize(
    "text", ["0,75 điểm/1 lần", "0,75đ/vụ việc", "-1 điểm/lần", "2 điểm mỗi lần vắng họp mà không có lý do chính đáng"]
)
@pytest.mark.parametrize(("method", "points"), [("", 3), ("Mỗi lần chậm trừ 1 điểm", 24 - 3)])
def test_a_note_that_is_only_a_rate_is_a_question_about_its_row(text, method, points):
    table = [
        ["TT", "Nội dung", "Điểm", "Cách chấm", "Ghi chú"],
        ["1", "Báo cáo", "24", method, text],
        ["2", "Dự họp", "76", "Mỗi lần vắng trừ 2 điểm", "Theo biên bản"],
    ]
    result = cr.import_table(as_csv(table))

    (questioned,) = (row for row in result.rows if row.questions)
    assert questioned.title == "Báo cáo"
    assert any(text in question.vi for question in questioned.questions)
    assert totals(result.definition(), [[3, 0]]) == [points + 76]  # without a method, the 3 points are typed


@pytest.mark.parametrize("method", ["", "-", "Theo sổ điểm danh", "Mỗi lần chậm trừ 2 điểm"])
def test_a_rate_with_its_verb_counts_once(method):
    table = [["TT", "Nội dung", "Điểm", "Cách chấm", "Ghi chú"], ["1", "Báo cáo", "24", method, "Trừ 2 điểm/lần"]]

    assert totals(cr.import_table(as_csv(table)).definition(), [[3]]) == [24 - 3 * 2]


DAMAGES = {
    "no accents": fold_for_search,
    "a slip": lambda text: text.replace("điểm", "điẻm", 1),
    "a slip in the verb": lambda text: text.replace("rừ", "rù"),
    "a slip in a limit": lambda text: text.replace("dưới", "dứoi").replace("tối đa", "tôi đa"),
    "a letter for a digit": lambda text: text.replace("0", "O", 1),
    "no spaces": lambda text: text.replace(" điểm", "điểm").replace(": ", ":"),
    "capitals": str.upper,
    "no punctuation": lambda text: text.replace(";", "").replace(". ", " "),
}
ADDITIONS = (
    "; riêng xã miền núi nhân hệ số 1,2",
    ". Nếu tái phạm thì hạ một bậc",
    " (xã đảo chỉ cần 50%)",
    "\nNộp sau 3 ngày không được xét",
    ", tùy mức độ có thể trừ đến 2 điểm",
)


@pytest.mark.slow
@settings(max_examples=EXAMPLES, deadline=None)
@given(worded(), st.sampled_from((*DAMAGES, *ADDITIONS)))
def test_a_damaged_rule_is_right_or_listed(drawn, damage):
    rule, text, place = drawn
    damaged = DAMAGES[damage](text) if damage in DAMAGES else text + damage
    result = imported(said(rule.points), damaged, place)

    if not is_listed(result):
        assert damage in DAMAGES
        covenant = result.definition()
        answers = [[_spelled(value, DAMAGES[damage], covenant) for value in values] for values in rule.probes]
        assert totals(covenant, answers) == [*rule.probes.values()]


def _spelled(value, damage, covenant):
    """Return an answer as the draft spells it; misspelt words after a level stay in its name."""
    if not isinstance(value, str):
        return value
    names = [name for measure in covenant["measures"].values() for name in measure.get("names", ())]
    starts = (value.casefold(), damage(value).casefold())
    (name,) = (name for name in names if name.casefold().startswith(starts))
    return name
