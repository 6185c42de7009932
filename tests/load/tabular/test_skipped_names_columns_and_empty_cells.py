"""Every unit and figure that comes in is used as meant, or named."""

from collections import Counter
from fractions import Fraction

import polars as pl
import pytest
from tests.load.tabular.clusters import FIGURES, GRADED, RATE, load

import covenant_rules as cr
from covenant_rules import model as m

# Real communes whose names hold the words of a header, with or without the same diacritics.
LIKE_HEADERS = [
    "An Hội Đông",
    "Bà Điểm",
    "Bình Chuẩn",
    "Điềm He",
    "Phát Diệm",
    "Phú Trạch",
    "Tân Trụ",
    "Thống Nhất",
    "Trừ Văn Thố",
]


def points(names, **more):
    header = ["STT", "Tiêu chí", "Điểm chuẩn", *names]
    return load(GRADED, header, [1, "Tài chính", 60, 58, 54, 50], [2, "Một cửa", 40, 39, 36, 33], **more)


def figures(names, **more):
    rows = (["Hồ sơ đúng hạn", 50, 40, 30], ["Thu ngân sách", 30, 20, 10])
    return load(FIGURES, ["Chỉ tiêu", *names], *rows, **more)


def totals(bloc, stage=None):
    return sorted((result.total for result in cr.score(bloc, stage=stage)), reverse=True)


def told(warnings):
    return " ".join(warning.message("en") for warning in warnings if warning.affects_results)


@pytest.mark.bulk
@pytest.mark.parametrize("is_registered", [False, True])
@pytest.mark.parametrize("name", LIKE_HEADERS)
def test_a_name_like_a_header_is_a_unit(name, is_registered):
    for names in ([name, "An Bình", "Tân Hòa"], ["Xã An Bình", "Xã Tân Hòa", f"Xã {name}"]):
        units = names if is_registered else ()

        assert totals(points(names, units=units)) == [97, 90, 83]
        assert totals(figures(names, units=units)) == [42, 32, 22]


@pytest.mark.bulk
@pytest.mark.parametrize("name", LIKE_HEADERS)
def test_a_name_in_capitals_is_named_where_it_is_not_scored(name):
    names = [name.upper(), "AN BÌNH", "TÂN HÒA"]
    if name == "Tân Trụ":  # its accent tells it from “trừ”
        assert totals(points(names)) == [97, 90, 83]
    elif name == "Trừ Văn Thố":  # it may head a column of penalties
        with pytest.raises(cr.SpecError, match=f"(?s)E953.*{name.upper()}.*register"):
            points(names)
    else:
        assert name.upper() in told(points(names).warnings)

    assert totals(points(names, units=names)) == [97, 90, 83]


def test_a_skipped_column_of_figures_is_named_although_it_is_headed_like_a_signer():
    bloc = figures(["An Bình", "Tân Hòa", "Đại Điền"], units=["An Bình", "Tân Hòa"])

    assert "Đại Điền" in told(bloc.warnings)


@pytest.mark.parametrize(
    "header",
    [
        ["Tiêu Chí", "Điểm Chuẩn", "Tự Chấm", "Thống Nhất", "Chủ Tịch"],
        ["Tiêu chí", "Thang Điểm", "Tự Chấm", "Thống Nhất", "Chủ Tịch"],
    ],
)
def test_capitalised_stages_stay_stages(header):
    rows = ([1, "Tài chính", 60, 58, 50], [2, "Một cửa", 40, 39, 35])
    bloc = load(GRADED, ["Đơn vị: Xã An Bình"], ["STT", *header], *rows)

    assert (totals(bloc, "self"), totals(bloc, "agreed")) == ([97], [85])


@pytest.mark.parametrize("standard", ["Thang Điểm", "Điểm Tối Đa", "Điểm Chuẩn"])
def test_capitalised_standard_points_are_no_unit(standard):
    header = ["STT", "Tiêu chí", standard, "Phú Trạch", "An Bình"]
    bloc = load(GRADED, header, [1, "Tài chính", 60, 58, 54], [2, "Một cửa", 40, 39, 36])

    assert totals(bloc) == [97, 90]


@pytest.mark.parametrize("column", [{1: 50, 2: 80}, Counter({1: 50, 2: 80}), {50, 80}, "90", b"90"], ids=repr)
def test_a_column_that_is_no_list_is_refused(column):
    columns = {"unit": [1, 2], "rate": column, "revenue": [10, 20]}

    with pytest.raises(cr.CovenantError, match=r"E801.*`rate`.*to_dict"):
        cr.load(FIGURES, reports=columns)
    if not isinstance(column, str | bytes):
        with pytest.raises(cr.CovenantError, match=r"E801.*`rate`.*to_dict"):
            cr.score(cr.load(FIGURES), columns)


def test_the_keys_and_values_of_a_dict_are_columns():
    rates = {"an": 50, "binh": 80}
    columns = {"unit": rates.keys(), "rate": rates.values(), "revenue": (10, 20)}

    assert totals(cr.load(FIGURES, reports=columns)) == [56, Fraction(34)]


@pytest.mark.parametrize(("rule", "settings"), [("core.none_allowed", {}), ("core.declining", {"each": 2})])
def test_every_unit_that_loses_points_for_an_empty_cell_is_named_or_counted(rule, settings):
    faults = cr.Criterion("faults", "Vi phạm", 40, rule=rule, with_=settings)
    covenant = cr.covenant_of("Cụm", [RATE, faults], source="Mẫu", when_missing="zero")
    silent = [f"xa-{letter}" for letter in "abcdefghijklmn"]
    rows = [{"unit": unit, "rate": 80, "faults": None} for unit in silent]
    rows.append({"unit": "xa-z", "rate": 80, "faults": 1})

    def named(warnings):
        return [one.values["unit"].vi for one in warnings if one.code == "W529"]

    assert named(cr.load(covenant, reports=rows).warnings) == silent
    of_frame = cr.score(cr.load(covenant), pl.DataFrame(rows)).warnings
    assert named(of_frame) == silent[:10]
    assert "4 more rows" in told(of_frame)


TRAFFIC = ("accidents", "deaths", "injuries", "accidents_before", "deaths_before", "injuries_before")


@pytest.mark.parametrize("in_slot", [False, True])
@pytest.mark.parametrize("missing", TRAFFIC)
def test_an_empty_cell_is_named_under_a_rule_of_several_figures_and_in_a_slot(missing, in_slot):
    pytest.importorskip("covenant_rules_districts")
    scoring = {"rule": "districts.traffic", "with": {"none_left": "met"}, "from": {name: name for name in TRAFFIC}}
    traffic = {"id": "traffic", "title": "Giao thông", "points": 10}
    unit = {"unit": "an", "title": "Xã An"}
    if in_slot:
        traffic["registered"] = {"unfilled": "zero"}
        unit["slots"] = {"traffic": {"title": "Giảm tai nạn", **scoring}}
    else:
        traffic |= scoring
    covenant = {
        "covenant": "cum",
        "edition": "2026",
        "title": "Cụm",
        "when_missing": "zero",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "measures": {name: {"title": name, "unit": "count", "low": 0, "high": 999} for name in TRAFFIC},
        "contents": [{"id": "1", "title": "An toàn", "points": 10, "criteria": [traffic]}],
    }
    units = {"covenant": "cum", "units": [unit]}
    rows = [{"unit": "an", **dict.fromkeys(TRAFFIC, 5), missing: None}]
    # Only this year's figures are the better the lower they are.
    expected = [] if missing.endswith("_before") else [missing]

    def named(warnings):
        return [warning.values["measure"].vi for warning in warnings if warning.code == "W529"]

    assert named(cr.load(covenant, registrations=units, reports=rows).warnings) == expected
    assert named(cr.score(cr.load(covenant, registrations=units), pl.DataFrame(rows)).warnings) == expected


@pytest.mark.parametrize(
    ("use", "title_in_0_8"),
    [
        ("military.recruits", "Hoàn thành chỉ tiêu tuyển quân, giao quân"),
        ("military.enlistment", "Tuyển chọn và gọi thanh niên nhập ngũ"),
    ],
)
def test_a_stored_table_names_a_criterion_by_its_former_title(use, title_in_0_8):
    settings = {"target": 100, "below": "proportion"}
    covenant = m.to_dict(GRADED)
    ready = {"id": "quan-su", "use": use, "points": 40, "with": settings}
    covenant["contents"][0]["criteria"][1] = ready
    header = ["TT", "Nội dung", "Điểm chuẩn", "Điểm tự chấm"]
    rows = (["-", "Tài chính", 60, ""], ["-", title_in_0_8, 40, 36])
    [result] = cr.score(load(covenant, ["Đơn vị: Xã An Bình"], header, *rows))

    assert [earned.points.exact for earned in result.card.criteria.values()] == [None, 36]


def test_a_unit_whose_numbers_are_no_points_is_named():
    header = ["STT", "Tiêu chí", "Điểm chuẩn", "An Bình", "Tân Hòa", "Long Hưng"]
    rows = ([1, "Tài chính", 60, 58, "5.45E+01", 50], [2, "Một cửa", 40, 39, "3.60E+01", 33])

    assert "Tân Hòa" in told(load(GRADED, header, *rows).warnings)


@pytest.mark.parametrize("header", ["unit", "Đơn vị"])
def test_a_dict_gives_its_keys_as_units_beside_lists_only(header):
    rates = {"an": 50, "binh": 80}
    columns = {header: rates, "rate": [50, 80], "revenue": [10, 20]}

    assert totals(cr.load(FIGURES, reports=columns)) == [56, 34]
    assert pl.DataFrame(cr.score(cr.load(FIGURES), columns))["unit"].sort().to_list() == ["an", "binh"]
    with pytest.raises(cr.CovenantError, match="E801"):
        cr.load(FIGURES, reports=columns | {"rate": rates})
