"""A slot states one rule, and units register only indicators and targets."""

from fractions import Fraction

import docx
import openpyxl
import pytest
from hypothesis import given
from hypothesis import strategies as st
from tests.support.refusals import load_as_read

import covenant_rules as cr
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._office.cli import run
from covenant_rules._office.xlsx.covenant import bloc_workbook

RULE = {"below": "proportion", "each": 1, "counted": "relative"}
POLICE = {"use": "police.clearance", "with": {"target": 75}}
OWN = {"indicator": {"figure": "rate", "better": "higher"}, "with": {"target": 75}}
RATE = {"title": "Rate", "unit": "percent", "low": 0, "high": 100}


def covenant(count=1, **keys):
    criteria = [{"id": f"1.{n + 1}", "title": "Target", "points": "100", **keys} for n in range(count)]
    return {
        "covenant": "k",
        "edition": "2026",
        "title": "K",
        "rounding": {"decimals": "2", "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "contents": [{"id": "1", "title": "Tasks", "points": str(100 * count), "criteria": criteria}],
    }


def load(rule, *fillings, reports=(), count=1, **of_unit):
    slot = {"unfilled": "pending"}
    if rule is not None:
        slot["with"] = rule
    units = [
        {"unit": f"u{n}", "title": f"U{n}", "slots": {f"1.{count}": filling}, **of_unit}
        for n, filling in enumerate(fillings)
    ]
    signed = {"covenant": "k", "units": units, "measures": {"rate": RATE}}
    sheet = covenant(count, registered=slot, wording="Theo chỉ tiêu")
    return cr.load(sheet, registrations=signed, reports=list(reports))


@given(
    target=st.integers(1, 100),
    result=st.integers(0, 100),
    rule=st.fixed_dictionaries(
        {"each": st.integers(1, 3)},
        optional={"below": st.just("proportion"), "counted": st.just("relative"), "per": st.integers(1, 5)},
    ),
)
def test_the_same_target_and_result_earn_the_same_in_every_body(target, result, rule):
    bodies = (POLICE, {"use": "courts.civil_settlement"}, OWN)
    reports = [
        {"unit": "u0", "police.solved_cases": result, "police.offences": 100},
        {"unit": "u1", "courts.civil_settled": result, "courts.civil_accepted": 100},
        {"unit": "u2", "rate": result},
    ]
    bloc = load(rule, *(body | {"with": {"target": target}} for body in bodies), reports=reports)
    share = Fraction(100 * result, target)
    if result < target:
        expected = share if "below" in rule else 0
    else:
        excess = share - 100 if "counted" in rule else result - target
        expected = 100 + excess * Fraction(rule["each"], rule.get("per", 1))
    assert [one.card.score("1.1").points.exact for one in cr.score(bloc)] == [expected] * 3


@pytest.mark.parametrize(
    ("rule", "filling", "code"),
    [
        ({"belov": "nothing"}, POLICE, "E275"),
        ({"per": 2}, POLICE, "E276"),
        ({"below": "registered"}, POLICE, "E276"),
        (RULE, {"indicator": OWN["indicator"]}, "E276"),
        ({"each": 1, "per": 0}, POLICE, "E277"),
        ({"against": "best"}, POLICE, "E382"),
        ({}, POLICE | {"with": {"target": 75, "each": 5}}, "E412"),
        (RULE, {"use": "police.safe_commune"}, "E413"),
        (RULE, {"rule": "core.percentage", "from": {"share": "rate"}}, "E413"),
        (RULE, OWN | {"indicator": {"figure": "rat", "better": "higher"}}, "E230"),
    ],
)
def test_what_breaks_the_rule_is_refused_once(rule, filling, code):
    with pytest.raises(cr.CovenantError) as caught:
        load(rule, filling)
    assert [one.code for one in caught.value.diagnostics if one.code[0] == "E"] == [code]


@pytest.mark.parametrize(("settings", "warns"), [({"target": 9}, False), ({"target": 75, "each": 5}, True)])
def test_a_slot_without_a_rule_warns_of_unequal_scoring(settings, warns):
    bloc = load(None, OWN, OWN | {"with": settings})
    assert ("W414" in [warning.code for warning in bloc.warnings]) == warns


def test_an_own_target_is_registered_once_for_both_lines():
    filling = OWN | {"with": {"target": "registered"}}
    bloc = load(RULE, filling, reports=[{"unit": "u0", "rate": 84}], targets={"1.1": {"target": 80}})
    assert cr.score(bloc)["u0"].total == 105


def test_a_profile_takes_the_rule_also_in_a_record():
    reports = [{"unit": "u0", "courts.civil_settled": 76, "courts.civil_accepted": 100}]
    targets = {"1.2": {"target": 80}}
    bloc = load(RULE, OWN, count=5, reports=reports, profile="court_by_kind", targets=targets)
    standings = cr.verify(cr.record(bloc)).standings
    assert standings["u0"].card.score("1.2").points.exact == 95


def test_a_ceiling_of_none_is_met_without_a_relative_bonus():
    none = {"indicator": {"figure": "rate", "better": "lower"}, "with": {"target": 0}}
    bloc = load(RULE, none, none, reports=[{"unit": "u0", "rate": 0}, {"unit": "u1", "rate": 1}])
    assert [one.total for one in cr.score(bloc)] == [100, 0]


def with_rows(folder, *targets):
    units = [{"unit": "a", "title": "Công an"}, {"unit": "b", "title": "Thanh tra"}]
    parts = {"covenant.yaml": covenant(graded="1"), "registrations.yaml": {"units": units}}
    path = folder / "covenant.xlsx"
    path.write_bytes(bloc_workbook(parts, Registry.discover(), "vi"))
    book = openpyxl.load_workbook(path)
    book["Cách chấm chỉ tiêu"].append(["1.1", "tính theo tỷ lệ", 1, 1, "phần trăm của chỉ tiêu"])
    for row in targets:
        book["Chỉ tiêu đăng ký"].append(row)
    book.save(path)
    return folder


MONEY = ["Thanh tra", "1.1", "Thu hồi", "đồng", "càng cao càng tốt", 4_000_000_000]


def test_rows_of_the_workbook_make_and_fill_a_slot(tmp_path):
    with_rows(tmp_path, ["Công an", "1.1", "use: police.clearance", None, None, 75], MONEY)
    figures = "unit,measure,value\na,police.solved_cases,78\na,police.offences,100\nb,thu-hoi,4036000000\n"
    (tmp_path / "reports.csv").write_text(figures, encoding="utf-8")
    assert [one.total for one in cr.score(cr.load(tmp_path))] == [104, Fraction("100.9")]


@pytest.mark.parametrize(
    ("row", "code"),
    [
        (["Công an", "1.1", "Tuần tra", "số", None, 5], "E415"),
        (["Công an", "1.1", "Thu hồi", "%", "càng cao càng tốt", 5], "E416"),
        (["Công an", "1.1", "use: police.clearance", None, "càng thấp càng tốt", 5], "E417"),
        (MONEY, "E113"),
    ],
)
def test_a_row_that_cannot_be_taken_is_named(tmp_path, row, code):
    with pytest.raises(cr.CovenantError, match=code):
        cr.load(with_rows(tmp_path, MONEY, row))


def test_what_a_miss_earns_counts_as_unequal_scoring():
    strict = POLICE | {"with": {"target": 75}}
    lenient = POLICE | {"with": {"target": 75, "below": "proportion"}}
    bloc = load(None, strict, lenient)
    assert "W414" in [warning.code for warning in bloc.warnings if warning.affects_results]


@pytest.mark.parametrize(
    ("title", "target", "result", "printed"),
    [
        ("Thu hồi", "4 tỷ", 4_120_000_000, "4.000.000.000 đồng"),
        ("Thu hồi", "1 tỷ 500 triệu đồng", 1_545_000_000, "1.500.000.000 đồng"),
        ("Thu hồi (triệu đồng)", "1,5 tỷ", 1545, "1.500"),
        ("Thu hồi (USD)", 200, 206, "200"),
    ],
)
def test_a_target_of_money_is_read_and_printed_in_its_unit(tmp_path, title, target, result, printed):
    with_rows(tmp_path, ["Thanh tra", "1.1", title, "đồng", "càng cao càng tốt", target])
    figures = f"unit,measure,value\nb,{title},{result}\n"
    (tmp_path / "reports.csv").write_text(figures, encoding="utf-8")
    assert cr.score(cr.load(tmp_path))["b"].total == 103
    command("papers", tmp_path, "--only", "giao-uoc", "--out", tmp_path / "out")
    table = docx.Document(tmp_path / "out" / "giao-uoc.docx").tables[-1]
    assert table.cell(1, 2).text == printed


def command(*words):
    assert run([*map(str, words), "--lang", "vi"]) == 0


def test_a_target_in_another_unit_is_refused_at_its_cell(tmp_path):
    with pytest.raises(cr.CovenantError, match=r"(?s)E162.*!F3"):
        cr.load(with_rows(tmp_path, [*MONEY[:-1], "4 ngày"]))


def test_the_list_of_a_target_offers_only_indicators(tmp_path):
    book = openpyxl.load_workbook(with_rows(tmp_path) / "covenant.xlsx")
    lists = book["Chỉ tiêu đăng ký"].data_validations.dataValidation
    sheet, cells = next(one.formula1 for one in lists if "C3" in one.sqref).split("!")
    offered = [cell.value.split()[-1] for (cell,) in book[sheet.strip("'")][cells]]
    assert "police.clearance" in offered
    assert "police.public_order" not in offered


def test_an_open_target_is_named_once_by_its_slot():
    bloc = load(RULE, OWN | {"with": {"target": "registered"}})
    assert [one.values["line"].en for one in bloc.warnings if one.code == "W410"] == ["1.1"]


@pytest.mark.parametrize(
    ("profile", "count", "refused"),
    [
        ("police", 5, ["1.5"]),
        ("procuracy", 5, ["1.5"]),
        ("border_guard", 5, ["1.1"]),
        ("commune", 9, ["1.1", "1.9"]),
        ("district", 11, ["1.3", "1.9", "1.10", "1.11"]),
    ],
)
def test_a_profile_loads_once_the_named_slots_are_replaced(profile, count, refused):
    with pytest.raises(cr.CovenantError) as caught:
        load(RULE, OWN, count=count, profile=profile, slots={})
    errors = [one for one in caught.value.diagnostics if one.code[0] == "E"]
    assert [one.values["slot"].en for one in errors if one.code == "E418"] == refused
    load(RULE, OWN, count=count, profile=profile, slots=dict.fromkeys(refused, OWN))


def test_an_imported_row_becomes_a_confirmed_slot(tmp_path):
    words = (
        "Hoàn thành chỉ tiêu đăng ký được 110 điểm; không hoàn thành thì tính điểm theo tỷ lệ. "
        "Vượt mỗi 1% chỉ tiêu cộng 1 điểm, tối đa 8 điểm"
    )
    table = tmp_path / "table.csv"
    rows = f'TT,Nội dung,Điểm chuẩn,Cách chấm\n1,Chỉ tiêu,110,"{words}"\n2,Hội họp,10,\n'
    table.write_text(rows, encoding="utf-8")
    path = tmp_path / "year" / "covenant.xlsx"
    command("import", table, "--out", path.parent)

    def warnings_once_confirmed(book):
        book["Soát quy tắc"]["G4"] = "Đã xác nhận"
        book.save(path)
        return {one.code: one for one in load_as_read(path.parent).warnings}

    book = openpyxl.load_workbook(path)
    book["Đơn vị"].append(["Thanh tra"])
    rule = ["1", "tính theo tỷ lệ", 1, 1, "phần trăm của chỉ tiêu", "bước tròn", 8]
    book["Cách chấm chỉ tiêu"].append(rule)
    book["Chỉ tiêu đăng ký"].append(["Thanh tra", "1", *MONEY[2:]])
    early = warnings_once_confirmed(book)
    assert early.keys() == {"W906", "E932"}
    assert "--replace" in early["E932"].values["reason"].en
    command("sheet", path.parent, "--out", path, "--replace")
    assert not warnings_once_confirmed(openpyxl.load_workbook(path))


def reported(folder, header, result):
    (folder / "reports.csv").write_text(f"unit;{header}\nb;{result}\n", encoding="utf-8")
    return cr.score(cr.load(folder))["b"].total


@pytest.mark.parametrize(
    ("title", "unit", "target", "header", "result"),
    [
        ("Thu (tỷ đồng)", "đồng", "4,5", "Thu (tỷ đồng)", "3,6"),
        ("Thu (triệu đồng)", "đồng", 4.5, "Thu (triệu đồng)", "3,6"),
        ("Thu (triệu đồng)", "đồng", 1500, "Thu (triệu đồng)", "1.200"),
        ("Thu", "triệu đồng", 4000, "Thu (tỷ đồng)", "3,2"),
        ("Thu", "Triệu đồng", "4 tỷ", "Thu", 3200),
        ("Tuần tra", "lượt", "1.200", "Tuần tra", 960),
        ("Hỗ trợ", "đồng/em/tháng", "500000 đồng/em/tháng", "Hỗ trợ (đồng/em/tháng)", 400000),
    ],
)
def test_a_row_is_read_in_its_unit_and_scale(tmp_path, title, unit, target, header, result):
    with_rows(tmp_path, ["Thanh tra", "1.1", title, unit, "càng cao càng tốt", target])
    assert reported(tmp_path, header, result) == 80


def test_two_scales_in_a_row_are_refused_at_the_unit(tmp_path):
    with pytest.raises(cr.CovenantError, match=r"(?s)E416.*!D3"):
        cr.load(with_rows(tmp_path, ["Thanh tra", "1.1", "Thu (tỷ đồng)", "triệu đồng", *MONEY[4:]]))


def test_a_title_in_other_letters_is_the_same_measure(tmp_path):
    with_rows(tmp_path, ["Công an", *MONEY[1:]], [*MONEY[:2], "thu  hồi", *MONEY[3:]])
    assert reported(tmp_path, "Thu hồi", "3,2 tỷ") == 80


@pytest.mark.parametrize("keeps_keys", [True, False])
@pytest.mark.parametrize(("worksheet", "first", "count"), [("Cách chấm chỉ tiêu", 2, 1), ("Đơn vị", 2, 6)])
def test_a_worksheet_is_read_without_optional_columns(tmp_path, worksheet, first, count, keeps_keys):
    path = with_rows(tmp_path, MONEY) / "covenant.xlsx"
    book = openpyxl.load_workbook(path)
    book[worksheet].delete_cols(first, count)
    if not keeps_keys:
        book[worksheet].delete_rows(1)
    book.save(path)
    assert reported(tmp_path, "Thu hồi", "4,08 tỷ") == 102


def test_a_corrected_target_keeps_the_returned_form(tmp_path):
    year = tmp_path / "year"
    year.mkdir()
    row = ["Thanh tra", "1.1", "Thu", "triệu đồng", "càng cao càng tốt", 240]
    assert reported(with_rows(year, row), "Thu", 180) == 75
    command("form", year, "--prefill", "final", "--out", tmp_path / "forms")
    form = tmp_path / "forms" / "b.xlsx"
    bloc = cr.load(with_rows(year, [*row[:-1], 200]), reports=form)
    (warning,) = (one for one in bloc.warnings if one.code == "W279")
    assert (warning.values["old"].en, warning.values["new"].en) == ("240", "200")
    assert cr.score(bloc)["b"].total == 90
    with pytest.raises(cr.CovenantError, match="E907"):
        cr.load(with_rows(year, [*row[:3], "tỷ đồng", *row[4:]]), reports=form)


@pytest.mark.parametrize(
    ("rule", "by_rule", "by_target"), [({**RULE, "each": 2}, 12, -14), ({"each": 1}, -3, -5), ({}, -12, 0)]
)
def test_a_changed_rule_is_told_with_what_it_moves(rule, by_rule, by_target):
    reports = [{"unit": "u0", "rate": 84}, {"unit": "u1", "rate": 84}]
    old = load(RULE, OWN, OWN, reports=reports)
    new = load(rule, OWN, OWN | {"with": {"target": 80}}, reports=reports)
    first, *others = cr.compare_editions(old, new).steps
    assert [move.low for move in first.moves.values()] == [by_rule, by_rule]
    assert {difference.about for step in others for difference in step.change} == {"target"}
    assert sum(step.moves["u1"].low for step in others) == by_target


WORDS = "Không đạt tính theo tỷ lệ. Vượt 1% cộng 2 điểm, tối đa 8 điểm."
WORDED = {**RULE, "each": 2, "per": "1%", "most": 8}


@pytest.mark.parametrize(
    ("words", "rule", "differs"),
    [
        (WORDS, WORDED, False),
        (WORDS, {**WORDED, "each": "registered"}, False),
        (WORDS, {**WORDED, "each": 1}, True),
        (WORDS, {**WORDED, "per": 2}, True),
        (WORDS, {**WORDED, "most": 2}, True),
        (WORDS, {**WORDED, "below": "nothing"}, True),
        (WORDS, {"below": "proportion"}, True),
        ("Không hoàn thành thì không được điểm", RULE, True),
        ("Không đạt 0 điểm, vượt thì cộng theo tỷ lệ", {"each": 1}, False),
        ("Đạt được cộng 100 điểm, tối đa 100 điểm", {}, False),
    ],
)
def test_a_rule_is_held_against_the_words_of_its_slot(words, rule, differs):
    bloc = cr.load(covenant(registered={"unfilled": "pending", "with": rule}, wording=words))
    assert ("W905" in [warning.code for warning in bloc.warnings]) == differs
