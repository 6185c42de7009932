"""What a form says an answer is worth is what the library gives for it."""

from fractions import Fraction
from itertools import pairwise
from pathlib import Path

import pytest
from tests.support.folders import load_bloc

import covenant_rules as cr
from covenant_rules._engine.compiled.bloc import fill
from covenant_rules._engine.formula.interval import Interval
from covenant_rules._engine.formula.tree import Constant, evaluate, substitute, symbols
from covenant_rules._explain.rules.linear_pieces import straight_pieces
from covenant_rules._explain.rules.methods import Method

SPECS = Path(__file__).parents[3] / "specs"


def told(tmp_path, line, unit="percent, low: 0, high: 100, decimals: 1", effect="award", points=10):
    """Return in both languages how the one line of a criterion is scored."""
    sheet = f"""
        measures: {{x: {{title: {{vi: Số liệu, en: Figure}}, unit: {unit}}}}}
        contents:
          - id: "1"
            title: {{vi: N, en: N}}
            points: {points}
            criteria: [{{id: "1.1", title: {{vi: C, en: C}}, points: {points}, lines: [{{{effect}: {line}}}]}}]
        """
    bloc = load_bloc(tmp_path, sheet, "units: [{unit: a, title: {vi: A, en: A}}]")
    (criterion,) = bloc.covenant.criteria
    (line,) = criterion.lines
    return [Method(criterion, bloc.covenant, at).line_text(line) for at in ("vi", "en")]


COUNT = "count, low: 0, high: 50"
SAID = {  # the line, its measure and effect, and what a person would say of it
    "core.banded, with: {table: {'>= 95': 10, '80 ..< 95': 6, '< 80': 0}}, from: {value: x}": (
        {}, "từ 95% trở lên: 10 điểm; từ 80% đến dưới 95%: 6 điểm; dưới 80%: 0 điểm",
        "95 % or more: 10 points; 80 % to less than 95 %: 6 points; less than 80 %: 0 points",
    ),
    "core.banded, with: {table: {'0': 10, '1 .. 2': 5, otherwise: 0}}, from: {value: x}": (
        {"unit": COUNT}, "bằng 0: 10 điểm; từ 1 đến 2: 5 điểm; trên 2: 0 điểm",
        "exactly 0: 10 points; 1 to 2: 5 points; more than 2: 0 points",
    ),
    "core.per_case, at_most: 2, with: {each: 0.5}, from: {count: x}": (
        {"unit": COUNT, "effect": "penalty"},
        "mỗi trường hợp trừ 0,5 điểm, tối đa 2 điểm", "minus 0.5 points for each case, at most 2 points",
    ),
    "core.proportional, with: {target: 95, exceed: stop}, from: {actual: x}": (
        {}, "từ 95% trở lên: 10 điểm; dưới 95%: điểm = 10 × kết quả / 95%",
        "95 % or more: 10 points; less than 95 %: points = 10 × result / 95 %",
    ),
    "core.percentage, from: {value: x}": ({}, "điểm = 10 × kết quả / 100%", "points = 10 × result / 100 %"),
    "core.none_allowed, from: {count: x}": (
        {"unit": COUNT}, "bằng 0: 10 điểm; từ 1 trở lên: 0 điểm", "exactly 0: 10 points; 1 or more: 0 points",
    ),
    "core.declining, with: {each: 2}, from: {count: x}": (
        {"unit": COUNT}, "10 điểm, mỗi trường hợp bớt 2 điểm, thấp nhất 0 điểm",
        "10 points, 2 points less for each case, never below 0 points",
    ),
    "core.yes_no, with: {yes: 0, no: 1.5}, from: {met: x}": (
        {"unit": "yes_no", "effect": "penalty"}, "không: trừ 1,5 điểm", "no: minus 1.5 points",
    ),
    "core.exceed_points, with: {target: 80, per: 5, each: 1, better: higher, steps_of: part}, from: {actual: x}": (
        {"effect": "bonus"}, "vượt 80% thì cứ thêm 5 điểm phần trăm cộng 1 điểm, phần lẻ tính theo tỷ lệ",
        "each 5 percentage points above 80 % adds 1 point, a part of a step counting in proportion",
    ),
    "core.exceed_relative, with: {target: 20, per: 3, each: 1, better: lower, steps_of: whole}, from: {actual: x}": (
        {"effect": "bonus"}, "dưới 20% thì cứ giảm đủ 3% của mức đó cộng 1 điểm",
        "each full 3 % of 20 % by which the result stays below it adds 1 point",
    ),
    "core.graded, with: {step: 0.5}, from: {given: x}": (
        {"unit": "points, low: 0, high: 10, decimals: 1"}, "chấm từ 0 đến điểm chuẩn, theo bước 0,5 điểm",
        "the points that were given, from 0 to the standard, in steps of 0.5 points",
    ),
    "core.target_met, with: {target: 1500000000, better: higher}, from: {actual: x}": (  # its title gives the unit
        {"unit": "money, low: 0, high: 9000000000"}, "từ 1.500.000.000 trở lên: 10 điểm; dưới 1.500.000.000: 0 điểm",
        "1,500,000,000 or more: 10 points; less than 1,500,000,000: 0 points",
    ),
    "core.if_any, valid: {from: 2026-07-01}, with: {lose: 2}, from: {count: x}": (
        {"unit": COUNT, "effect": "penalty"}, "từ 1 trở lên: trừ 2 điểm, áp dụng từ ngày 01/07/2026 trở đi",
        "1 or more: minus 2 points, in force on 2026-07-01 or later",
    ),
    "core.full": ({}, "điểm chuẩn 10", "the standard of 10"),
}  # fmt: skip


@pytest.mark.parametrize("line", SAID)
def test_a_line_is_told_as_people_say_it(tmp_path, line):
    """Bands have their points, cases their price and its cap, shares their full score, in both languages."""
    given, *expected = SAID[line]
    assert told(tmp_path, line, **given) == expected


@pytest.mark.bulk
def test_limits_are_told_as_people_say_them():
    """The sheet of Tiền Giang takes at most 1.5 points in a1, and nets what d2 gives and takes within 7."""
    covenant = cr.load(SPECS / "tien-giang/moi-truong/mau").covenant
    found = {one.id: [*Method(one, covenant, "vi").limits()] for one in covenant.criteria}
    assert found["a1"] == ["trừ tối đa 1,5 điểm"]
    assert found["d2"] == ["thưởng và trừ bù nhau, cao nhất 7 điểm", "thưởng và trừ bù nhau, thấp nhất −7 điểm"]


def test_a_plugins_rule_is_told_by_its_branches_and_its_shares():
    """All tasks are done and few are late; growth is a share of the year before, and no formula nests."""
    year = cr.load(SPECS / "an-giang/cap-xa/2026-illustration")
    rows = [row for page in cr.questions(year, "an-bien") for row in page.rows]
    assert next(row.how for row in rows if row.number == "1.1") == (
        "“Số nhiệm vụ đã hoàn thành” bằng hoặc cao hơn “Số nhiệm vụ được giao” và "
        "(tỷ lệ “Số nhiệm vụ chậm tiến độ” trên “Số nhiệm vụ được giao” không quá 20% hoặc "
        "“Số nhiệm vụ chậm tiến độ” bằng 0): 16 điểm; trường hợp khác: 0 điểm"
    )
    assert (
        next(row.how for row in rows if row.number == "1.6")
        .splitlines()[0]
        .endswith(
            "trên 0%: điểm cộng = số phần trăm / 10; mọi trường hợp cộng tối đa 5 điểm; cả phần này chỉ tính khi cả tiêu chí đủ điểm chuẩn"
        )
    )


@pytest.mark.slow
@pytest.mark.parametrize("bloc", ["rule-forms", "kien-giang", "tien-giang"])
def test_every_answer_has_one_worth_and_it_is_the_score(bloc):
    """At, beside and between all limits the pieces give what the formula gives; no answer is in two of them."""
    seen = set()
    for path in (SPECS / bloc).rglob("covenant.yaml"):
        year = cr.load(path.parent)
        for unit in year.registrations:
            signed = {f"target:{k}:{s}": Constant(v) for (k, s), v in unit.targets.items()}
            seen |= {substitute(line.formula, signed) for line in fill(year.covenant, unit).lines}
    held = 0
    for formula in seen:
        if len(symbols(formula)) != 1:
            continue
        (figure,) = symbols(formula)
        pieces = straight_pieces(formula, figure)
        if not pieces:
            continue
        limits = figure.quantity.range
        ends = {end for piece in pieces for end in piece.band.limits} | {Fraction(7)}
        ends |= {end for end in (limits.low, limits.high) if end is not None}
        tried = {*ends, *((a + b) / 2 for a, b in pairwise(sorted(ends)))}
        grain = figure.quantity.grain
        for answer in tried:
            if not limits.contains(answer) or (grain and answer % grain):
                continue
            (piece,) = (one for one in pieces if one.band.meets(Interval.point(answer)))
            assert piece.points_at(answer) == evaluate([formula], {figure.name: answer})[0], formula
            held += 1
    assert held > 40
