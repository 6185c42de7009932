"""Typed values, uploads and definitions as a program stores them, and the way back."""

from pathlib import Path

import pytest

import covenant_rules as cr

SPECS = Path(__file__).parents[2] / "specs"
FINE = cr.Quantity("number", low=-5000, high=5000, decimals=3)


@pytest.mark.parametrize(
    ("typed", "quantity", "stored"),
    [
        ("95,5%", cr.Quantity("percent", decimals=1), "95.5"),
        ("95,125", cr.Quantity("percent", low=0, high=100, decimals=3), "95.1250"),
        ("95.125", cr.Quantity("percent", low=0, high=100, decimals=3), "95.1250"),
        ("-2,5", FINE, "-2.5"),
        ("1.234,567", FINE, "1234.5670"),
        ("1.150", cr.Quantity("count"), "1150"),
        ("31/12/2026", cr.Quantity("date"), "2026-12-31"),
        ("yes", cr.Quantity("yes_no"), "có"),
        ("kha", cr.Quantity("level", names=("kha", "tot")), "kha"),
        (" ", FINE, ""),
        ("\uf02d Ba\u0301o\u200b cáo\r\nsố 12 ", None, "- Báo cáo\nsố 12"),
    ],
)
def test_a_typed_value_gets_one_spelling(typed, quantity, stored):
    assert cr.read_value(typed, quantity) == stored
    assert cr.read_value(stored, quantity) == stored


@pytest.mark.parametrize("typed", ["1.234", "-1.234", "1,234"])
def test_a_typed_value_with_two_readings_is_refused(typed):
    with pytest.raises(cr.CovenantError, match="1234"):
        cr.read_value(typed, FINE)


def test_an_upload_keeps_its_tasks():
    bloc = cr.load(SPECS / "nghi-dinh-335/2026/cong-chuc", reports=[])
    table = "unit;period;task;coefficient;assigned;done;defects;late\nba-mai;t1;Tiếp dân;1,5;4;3;1;0\nba-mai;t2;Họp;1;2;;0;0"
    entries = cr.read_entries(bloc, table.encode())
    assert entries.figures == ()
    assert [(row["task"], row["coefficient"]) for row in entries.tasks] == [("Tiếp dân", "1.5"), ("Họp", "")]
    assert "W507" in [warning.code for warning in entries.warnings]
    sums = cr.read_entries(cr.with_frame(bloc, entries.tasks)).figures
    assert {row["measure"]: row["value"] for row in sums}["work.good@t1"] == "4.1250"  # 1.5 x (3 - 0.25)
    with pytest.raises(cr.CovenantError, match=r"thang-1\.csv"):
        cr.read_entries(bloc, table.replace("1,5", "x").encode(), name="thang-1.csv")


@pytest.mark.bulk
@pytest.mark.parametrize("name", ["2017", "2017-illustration"])
def test_definition_and_entries_give_the_same_results(name):
    folder = SPECS / "kien-giang/khoi-1" / name
    bloc = cr.load(folder)
    parts = cr.definition(bloc)
    again = cr.load(parts.pop("covenant"), **parts, reports=cr.read_entries(bloc, folder).figures)
    assert cr.score(again).to_dict()["units"] == cr.score(bloc).to_dict()["units"]


def test_complete_questions_have_leave_and_agreed_points():
    bloc = cr.load(SPECS / "nghi-dinh-335/2026/cong-chuc", reports=[])
    rows = {row.key: row for row in cr.questions(bloc, "ba-mai", complete=True)[-1].rows if row.extra}
    assert rows["not_applicable:@t5"].title == "Tháng 5"
    assert {"agreed:1.1", "agreed:1.1@t5", "not_applicable:2.1@t5"} <= rows.keys()
    assert not any(row.extra for row in cr.questions(bloc, "ba-mai")[-1].rows)


def test_several_uploads_are_read_together():
    folder = SPECS / "kien-giang/khoi-1/2017"
    tables = [b"unit,directive_05\ntoa-an,40", b"unit,measure,value\ntoa-an,resolutions_deployed,30"]
    (report,) = cr.load(folder, reports=tables).reports
    assert report.values == {"directive_05": 40, "resolutions_deployed": 30}
    with pytest.raises(cr.CovenantError, match=r"reports\[1\]"):
        cr.load(folder, reports=[tables[0], b"unit,directive_05\ncong-an-tinh,x"])
