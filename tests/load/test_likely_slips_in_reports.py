"""Ordinary input that could change the winner gets one warning on every route, and its sound twin gets none."""

import polars as pl
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from tests.support.small_covenants import COUNT, SHARE, covenant, criterion, percentage, proportional

import covenant_rules as cr

ON_TIME = "Tỷ lệ hồ sơ đúng hạn"
PLEASED = "Tỷ lệ người dân hài lòng"
RATES = covenant(
    [
        criterion(60, percentage("on_time"), title=ON_TIME),
        criterion(40, percentage("pleased", when_invalid="zero"), title=PLEASED),
    ],
    {"on_time": SHARE | {"title": ON_TIME}, "pleased": SHARE | {"title": PLEASED}},
    when_missing="zero",
)
DECLINING = {"award": "core.declining", "with": {"each": 2}, "from": {"count": "late"}}
LATE = covenant(
    [criterion(60, DECLINING, not_applicable="rescale"), criterion(40, percentage("rate"))],
    {"late": COUNT, "rate": SHARE},
    when_missing="zero",
)
WATCHED = {"W421", "E526", "E527", "W529", "E535"}


def told(warnings):
    return [(warning.code, warning.message("en")) for warning in warnings if warning.code in WATCHED]


def codes(warnings):
    return [code for code, _ in told(warnings)]


def load(sheet, *files):
    return cr.load(sheet, reports=[file.encode() for file in files])


def totals(bloc):
    return {standing.unit: standing.total for standing in cr.score(bloc)}


def refusals_of_frame(sheet, frame):
    try:
        return {cell.found.code for cell in cr.score(cr.load(sheet), frame).bad}
    except cr.CovenantError as error:
        return {problem.code for problem in error.diagnostics}


@pytest.mark.parametrize(
    ("sheet", "table", "expected"),
    [
        (RATES, "unit,on_time,pleased,invalid:pleased\na,90,90,số liệu hợp lệ", ["E535"]),
        (RATES, "unit,on_time,pleased,invalid:pleased\na,90,90,hợp lệ", []),
        (RATES, f"Đơn vị,{ON_TIME} (điểm),{PLEASED} (điểm)\nXã An,57,38", ["E526"]),
        (RATES, f"unit,{ON_TIME},{PLEASED},Tổng điểm\nan,57,38,95", ["E526"]),
        (RATES, f"unit,{ON_TIME},{PLEASED},Tổng điểm\nan,57%,38%,49", []),
        (RATES, f"unit,{ON_TIME},{PLEASED},Tổng điểm\nan,57,38,49\nbinh,61,41,53", []),
        (RATES, f"unit,{ON_TIME},{PLEASED}\nan,57,38", []),
        (RATES | {"when_missing": "pending"}, "unit,points:1.1,pleased\nan,57,38", []),
        (RATES, "unit,agreed:1.1,pleased,note\nan,57,38,council", []),
        *(
            (RATES, f"unit,on_time,pleased\n{name},90,\nXã Tân Hòa,,80", ["E527"])
            for name in ("UBND xã Tân Hòa", "Tân Hòa", "Xa Tan Hoa", "Xã Tân Hòa tỉnh Đồng Tháp")
        ),
        (RATES, "unit,on_time,pleased\nPhường Tân Hòa,90,70\nXã Tân Hòa,,80", []),
        (RATES, "unit,on_time,pleased\nCông an xã An,90,\nCông an xã Bình,,80", []),
        (LATE, "unit,late,rate\na,3,90\nb,,90", ["W529"]),
        (LATE, "unit,late,rate\na,3,90\nb,0,", []),
        (LATE, "unit,late,rate,not_applicable:1.1,note\na,3,90,,\nb,,90,yes,new", []),
        (LATE | {"when_missing": "pending"}, "unit,late,rate\na,3,90\nb,,90", []),
    ],
)
def test_every_route_gives_the_same_diagnostic(sheet, table, expected, tmp_path):
    path = tmp_path / "reports.csv"
    path.write_text(table, "utf-8")
    frame = pl.read_csv(path)
    if expected and expected[0].startswith("E"):
        for reports in (path, frame.to_dicts()):
            with pytest.raises(cr.CovenantError, match=expected[0]):
                cr.load(sheet, reports=reports)
        assert refusals_of_frame(sheet, frame) == set(expected)
        return
    of_file = cr.load(sheet, reports=path).warnings

    assert codes(of_file) == expected
    assert told(cr.load(sheet, reports=frame.to_dicts()).warnings) == told(of_file)
    assert told(cr.read_entries(cr.load(sheet), path).warnings) == told(of_file)
    assert told(cr.score(cr.load(sheet), frame).warnings) == told(of_file)


@pytest.mark.parametrize(("name", "expected"), [("An Binh", ["E527"]), ("An Bình", []), ("Tân Phú", [])])
def test_a_correction_under_another_spelling_is_named(name, expected):
    table = f"unit,stage,on_time\nAn Bình,self,95\nHòa Lợi,self,90\n{name},appraised,80"

    problems = cr.check(RATES | {"corrects": {"appraised": "self"}}, reports=table.encode())
    assert codes(problems) == expected


@pytest.mark.parametrize(("late", "expected"), [({"work": 90}, []), ({"staff": 5, "prize": True}, ["E546"])])
def test_a_late_unit_needs_no_figure_that_may_stay_blank(late, expected):
    prize = cr.Line(bonus="core.yes_no", with_={"yes": 2, "no": 0})
    criteria = [
        cr.Criterion("work", "Work", 100, graded=1),
        cr.Criterion("staff", "Staff", 0, indicator=cr.model.Indicator("staff", "higher")),
        cr.Criterion("prize", "Prize", 0, lines=[prize], when_missing="zero"),
    ]
    sheet = cr.covenant_of("Bloc", criteria, corrects={"final": "self"})
    rows = [
        {"unit": "An Bình", "stage": "self", "work": 80, "staff": 5, "prize": False},
        {"unit": "Mỹ Tho", "stage": "final"} | late,
    ]

    assert [each.code for each in cr.check(sheet, reports=rows) if each.severity == "error"] == expected
    assert [cell.found.code for cell in cr.score(cr.load(sheet), pl.DataFrame(rows)).bad] == expected


def test_a_correction_under_a_misspelt_name_is_refused_until_both_are_registered():
    sheet = RATES | {"corrects": {"appraised": "self"}}
    table = "unit,stage,on_time,pleased\nAn Bình,self,100,100\nAn Bìn,appraised,50,".encode()
    with pytest.raises(cr.CovenantError, match="E546") as refusal:
        cr.load(sheet, reports=table)
    assert len(refusal.value.bloc.registrations) == 2

    units = [cr.model.Registration("binh", "An Bình"), cr.model.Registration("bin", "An Bìn")]
    assert totals(cr.load(sheet, registrations=units, reports=table))["binh"] == 100


def test_a_late_unit_whose_name_has_other_accents_is_scored():
    table = "unit,stage,on_time\nTân Thạnh,self,100\nTân Thành,appraised,50"
    bloc = cr.load(RATES | {"corrects": {"appraised": "self"}}, reports=table.encode())

    assert [(result.unit, result.total) for result in cr.score(bloc)] == [("Tân Thạnh", 60), ("Tân Thành", 30)]


def test_a_unit_without_a_row_is_named_only_where_all_reports_are_seen():
    units = {"covenant": "own", "units": [{"unit": name, "title": name} for name in "ab"]}
    table = b"unit,late\na,3"
    bloc = cr.load(LATE, registrations=units, reports=table)

    assert codes(bloc.warnings) == ["W529"]
    assert codes(cr.read_entries(bloc, table).warnings) == []
    assert codes(cr.with_frame(bloc, [{"unit": name, "late": 0} for name in "ab"]).warnings) == []
    assert codes(cr.evaluate(bloc, {"late": 0}, unit="b").warnings) == []
    for figures in ({}, {"rate": 90}):
        assert told(cr.evaluate(bloc, figures, unit="b").warnings) == told(bloc.warnings)


def test_evaluate_refuses_to_compare_with_nobody():
    best = {"from": {"bloc": "maximum", "of": "rate"}}
    line = {"award": "core.achievement", "with": {"target": best}, "from": {"actual": "rate"}}
    sheet = covenant([criterion(100, line)], {"rate": SHARE})
    bloc = load(sheet, "unit,rate\na,20\nb,80")

    for source in (sheet, bloc):
        with pytest.raises(cr.ReportError, match="E538"):
            cr.evaluate(source, {"rate": 20})
    assert codes(cr.evaluate(bloc, {"rate": 20}, unit="a").warnings) == []


FILES = [
    f"Đơn vị,{ON_TIME},Tỷ lệ (%)\nXã An,90,1.200\nXã Bình,50,3",
    f"Đơn vị,{PLEASED},Tỷ lệ (%)\nXã An,80,7",
    f"Chỉ tiêu,Xã Cao\n{ON_TIME},10\nTỷ lệ người dân chưa hài lòng,80",
    f"Chỉ tiêu,Xã Cao\n{PLEASED},20",
]


@settings(max_examples=12, deadline=None)
@given(st.permutations(FILES))
def test_spare_names_are_skipped_in_any_order_of_files(files):
    bloc = load(RATES, *files)

    assert totals(bloc) == {"Xã An": 54 + 32, "Xã Bình": 30, "Xã Cao": 6 + 8}
    assert [warning.code for warning in bloc.warnings].count("W614") == 3


@pytest.mark.parametrize(
    "files",
    [
        (f"Đơn vị,{ON_TIME},{PLEASED[:-1]}\nXã An,90,1.200", FILES[3]),
        ("unit,on_time,pleasd\nXã Cao,1,2", FILES[3]),
        (f"Đơn vị,stage,{ON_TIME},{PLEASED[:-1]}\nXã Cao,self,90,20", FILES[3]),
    ],
    ids=["other-unit", "id", "other-stage"],
)
def test_a_misspelling_stays_an_error(files):
    with pytest.raises(cr.CovenantError, match="E513"):
        load(RATES, *files)


def test_a_dash_hides_no_header():
    assert totals(load(RATES, f"Điều cần biết,Xã An\nDân số,-\n{ON_TIME},50")) == {"Xã An": 30}


@pytest.mark.parametrize(
    ("figure", "expected"), [(52_000, []), (5_000, []), (0, []), (520, ["W421"]), (52_000_000, ["W421"])]
)
def test_a_slip_of_scale_is_named_and_a_weak_unit_is_not(figure, expected):
    revenue = {"title": "Revenue", "unit": "money", "low": 0, "high": 10**9}
    sheet = covenant([criterion(100, proportional("revenue", 60_000))], {"revenue": revenue})
    table = f"unit,revenue\na,{figure}\nb,40000\nc,61000\nd,75000"

    assert codes(cr.check(sheet, reports=table.encode())) == expected
