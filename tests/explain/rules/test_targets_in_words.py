"""Targets and levels are worded as an official would write them."""

from fractions import Fraction
from typing import Annotated

import pytest
from attrs import evolve
from tests.office.output.reading import word_text
from tests.support.small_covenants import covenant, criterion

import covenant_rules as cr
from covenant_rules import model
from covenant_rules._office.docx.covenant import write_covenant
from covenant_rules._office.docx.report import write_report
from covenant_rules._office.docx.year import Year
from covenant_rules._office.narrative.overview import Overview
from covenant_rules.plugin import Number, Quantity, Sector

MEASURES = {"x": cr.Measure("Đàn bò", "number", low=0, high=1000, decimals=1)}
BONUS = {"each": 1, "per": 5, "counted": "relative", "steps_of": "whole", "most": 3}
GATE = "only if"
CLASSES = ("third", "second", "first")
Class = Annotated[Number, Quantity("level", names=CLASSES)]
Percent = Annotated[Number, Quantity("percent", low=0, high=100, decimals=0)]


def target(better="higher", number="1", points=30, keys=(), **settings):
    settings = {"target": "registered", "below": "proportion", **settings}
    return cr.Criterion(
        number, "Đàn bò", points, indicator=model.Indicator("x", better=better), with_=settings, **dict(keys)
    )


def bloc(*criteria, result=225, targets=None, measures=MEASURES, **keys):
    written = cr.covenant_of("Giao ước", criteria, measures=measures, **keys)
    units = model.Registrations(written.covenant, [model.Registration("a", "A", targets=targets or {})])
    return cr.load(written, registrations=units, reports=[{"unit": "a", "x": result}])


def words(one, language="en"):
    return cr.rule_in_words(cr.covenant_of("Giao ước", [one], measures=MEASURES), "1", language=language)


def test_a_ceiling_has_its_usual_cases_first_and_its_corner_last():
    assert words(target("lower")) == (
        "At or below the target: 30 points. Above it: points = 30 × (2 − result / target), never below 0 points. "
        "Missing a target of 0 earns nothing."
    )
    assert words(target("lower"), "vi") == (
        "Không quá chỉ tiêu: 30 điểm. Cao hơn: điểm = 30 × (2 − kết quả / chỉ tiêu), thấp nhất 0 điểm. "
        "Chỉ tiêu bằng 0 mà không đạt: 0 điểm."
    )


def test_a_bonus_has_no_idle_condition():
    assert words(target(**BONUS), "vi").splitlines()[1] == (
        "Vượt chỉ tiêu thì cứ thêm đủ 5% chỉ tiêu cộng 1 điểm, tối đa 3 điểm. Chỉ tiêu bằng 0 thì không cộng."
    )


def test_the_condition_of_a_bonus_stays_where_it_decides():
    penalty = model.Line(penalty="core.yes_no", with_={"yes": 2, "no": 0}, from_={"met": "late"})
    measures = {**MEASURES, "late": cr.Measure("Chậm", "yes_no")}
    blocs = [
        bloc(target(**BONUS), targets={"1/1": {"target": 200}, "1/2": {"target": 150}}),
        bloc(target(keys={"lines": [penalty]}, target=200, **BONUS), measures=measures),
        bloc(target(points=Fraction(100, 3), target=200, **BONUS), rounding=model.Rounding(2, "half_up", "line")),
    ]

    for one in blocs:
        assert GATE in cr.rule_in_words(one, "1", unit="a", language="en")


@pytest.mark.parametrize(
    ("one", "registered", "working"),
    [
        (target("lower"), 200, "Working: 30 × (2 − 225 / 200) = 26.25."),
        (target("lower", below="ratio"), 180, "Working: 30 × 180 / 225 = 24."),
        (target("lower"), 0, "Working: the target is exactly 0 and is missed: 0 points."),
        (target(**BONUS), 200, "Bonus: (225 − 200) / 200 × 100 / 5 = 2.5, or 2 full steps;"),
        (target(**BONUS), 0, "Bonus: the target is exactly 0: 0 points."),
        (target(target=0, **BONUS), None, "Bonus: a target of 0 earns no bonus."),
    ],
)
def test_a_working_names_a_corner_only_where_it_applies(one, registered, working):
    targets = {} if registered is None else {"1": {"target": registered}}

    assert working in cr.score(bloc(one, targets=targets))["a"].ledger.text("en")


def test_a_fall_shows_its_division():
    fewer = cr.Criterion(
        "1", "Giảm", 30, use="police.fewer_offences", with_={"target": 9, "below": "proportion", "each": 2}
    )
    report = {"unit": "a", "police.offences_before": 858, "police.offences": 820}

    text = cr.score(cr.load(cr.covenant_of("Giao ước", [fewer]), reports=[report]))["a"].ledger.text("en")

    assert "”: (858 − 820) / 858 ≈ 4.43 %." in text
    assert "Bonus:" not in text


def test_two_registered_numbers_have_two_names():
    scale = cr.Criterion(
        "1",
        "Đàn bò",
        30,
        rule="core.scaled",
        with_={"worst": "registered", "best": "registered"},
        from_={"actual": "x"},
    )

    assert "(result − registered worst) / (registered best − registered worst)" in words(scale)


@pytest.mark.parametrize(
    ("change", "is_told"),
    [({}, True), ({"counted": "points", "per": "5%"}, True), ({"counted": "points"}, False), ({"target": 80}, False)],
)
def test_a_slot_says_where_a_target_of_0_earns_no_bonus(change, is_told):
    slot = cr.Criterion("1", "Việc", 30, registered=model.Slot("pending", with_={**BONUS, **change}))

    assert ("target of 0 earns no bonus" in words(slot)) == is_told


def test_levels_go_by_their_names_and_the_best_comes_first():
    sector = Sector("own", vi="Riêng", en="Own", api=1)

    @sector.rule(vi="Loại", en="Class")
    def grade(files: Percent, online: Percent, before: Class, /) -> Class:
        if files >= 95:
            return "first" if online >= 90 else "second" if online >= 70 else "third"
        if online >= 80:
            return before
        return "second" if files >= 60 and online >= 50 else "third"

    rate = {"unit": "percent", "low": 0, "high": 100, "decimals": 0}
    measures = {name: {"title": name, **rate} for name in ("files", "online")}
    measures["before"] = {"title": "before", "unit": "level", "names": list(CLASSES)}
    measures["grade"] = {"title": "grade", "rule": "own.grade", "from": {name: name for name in measures}}
    line = {
        "award": "core.levels",
        "with": {"levels": {"third": 4, "second": 7, "first": 10}},
        "from": {"level": "grade"},
    }
    loaded = cr.load(covenant([criterion(10, line)], measures), registry=cr.Registry.of(sector))

    levels, making = cr.rule_in_words(loaded, next(loaded.covenant.criteria).id, language="en").splitlines()

    assert levels == "Grade: first: 10 points; second: 7 points; third: 4 points"
    assert all(f": {name}" in making for name in CLASSES)
    assert {"0", "1", "2"}.isdisjoint(word.strip(".,;") for word in making.split())


@pytest.mark.slow
def test_papers_print_a_shared_wording_and_a_title_once():
    wording = "Đạt chỉ tiêu được đủ điểm; không đạt thì tính theo tỷ lệ hoàn thành của từng chỉ tiêu"
    rows = [
        target(better, str(number), 10 * number, {"wording": wording})
        for number, better in enumerate(["higher", "higher", "lower", "lower"], 1)
    ]
    measures = {"x": cr.Measure("Đàn bò (con)", "count", low=0, high=1000)}
    standings = cr.score(bloc(*rows, measures=measures, targets={row.id: {"target": 200} for row in rows}))

    text = word_text(write_covenant(Year(standings, "vi")))

    assert text.count(wording) == 1
    assert "Đơn vị tính: con. Chấm như mục 3." in text
    assert text.count("Đàn bò") == 2 * len(rows)  # once in each appendix
    assert next(Overview(standings, "vi", None).achievements(standings["a"].card)).startswith("Đàn bò: 225 con")


@pytest.mark.slow
def test_the_report_does_not_count_a_section_of_bonuses_as_a_content():
    written = covenant(
        [criterion(10, {"award": "core.full"})], {"x": {"title": "Sáng kiến", "unit": "count", "low": 0, "high": 5}}
    )
    bonus = {
        "id": "9.1",
        "title": "Sáng kiến",
        "points": 0,
        "lines": [{"bonus": "core.per_case", "with": {"each": 1}, "from": {"count": "x"}}],
    }
    written["contents"].append({"id": "9", "title": "Điểm thưởng", "points": 0, "criteria": [bonus]})

    report = write_report(Year(cr.score(cr.load(written, reports=[{"unit": "a", "x": 1}])), "vi"))

    assert "chấm theo 1 nội dung" in word_text(report)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("title", "figure", "unit", "lead"),
    [
        ("Hàng OCOP", "Hàng OCOP (sản phẩm)", "number", "Đơn vị tính: sản phẩm. "),
        ("Hàng “OCOP”", 'Hàng "OCOP" (tấn)', "number", "Đơn vị tính: tấn. "),
        ("Tỷ lệ đạt “OCOP”", 'Tỷ lệ đạt "OCOP"', "percent", ""),
        ("Tỷ lệ OCOP", "Tỷ lệ OCOP (chuẩn mới)", "percent", "Chuẩn mới. "),
    ],
)
def test_a_row_does_not_repeat_its_title(title, figure, unit, lead):
    rows = [evolve(target(number=number), title=title) for number in "12"]
    measures = {"x": cr.Measure(figure, unit, low=0, high=100, decimals=1)}
    standings = cr.score(bloc(*rows, result=9, measures=measures, targets={row.id: {"target": 8} for row in rows}))

    text = word_text(write_covenant(Year(standings, "vi")))

    assert f"{lead}Chấm như mục 1." in text
    assert text.count("OCOP") == 2 * len(rows)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("figures", "best"),
    [
        ([(13, 14), (12, 10)], "A (13 vụ, so với giới hạn riêng là 14)"),
        ([(11, 14), (12, 10)], "A (11 vụ)"),
        ([(13, 14), (13, 15), (12, 10), (12, 10)], "A, B (30 điểm)"),
    ],
)
def test_a_leader_with_a_worse_result_is_shown_with_its_own_target(figures, best):
    measures = {"x": cr.Measure("Tai nạn (vụ)", "count", low=0, high=100)}
    written = cr.covenant_of("Giao ước", [target("lower")], measures=measures)
    units = []
    reports = []
    for unit, (result, limit) in zip("abcd", figures, strict=False):
        units.append(model.Registration(unit, unit.upper(), targets={"1": {"target": limit}}))
        reports.append({"unit": unit, "x": result})
    year = cr.load(written, registrations=model.Registrations(written.covenant, units), reports=reports)

    assert f"Dẫn đầu: {best}." in word_text(write_report(Year(cr.score(year), "vi")))
