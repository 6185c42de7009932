"""A figure for information is asked for and added up on every route, and costs nothing."""

import re

import lxml.html
import openpyxl
import polars as pl
import pytest
from attrs import evolve
from tests.office.docx.provinces import prose, report, summary

import covenant_rules as cr
from covenant_rules import model
from covenant_rules._explain.rules.quotations import Quotations
from covenant_rules._office.cli import run
from covenant_rules._office.html.page import render_page
from covenant_rules._office.narrative.pooling import Pooling, pooling_of

PLAN = cr.Criterion("plan", "Plan", 100, rule="core.percentage")
FLAGS = cr.Criterion("flags", "Flags", 0, indicator=model.Indicator("flags", "higher"))
ROWS = [
    {"unit": "a", "plan": 90, "flags": 12},
    {"unit": "b", "plan": 80, "flags": 3},
    {"unit": "c", "plan": 95, "flags": None},
]
TABLE = "STT;Tiêu chí;ĐVT;Điểm\n1;Nhiệm vụ;;60\n2;Phong trào;;40\n3;Khách du lịch;lượt;\n"
SENTENCE = "Hỏi “Khách du lịch (lượt)”, cộng lại: không tính điểm"


def load(criteria=(PLAN, FLAGS), rows=ROWS, **terms):
    terms.setdefault("measures", {"flags": model.Measure("Flags", "count", low=0, high=99)})
    return cr.load(cr.covenant_of("Covenant", criteria, edition="2026", source="Rules", **terms), reports=rows)


def asked(bloc, unit="a"):
    return {row.key: row for page in cr.questions(bloc, unit) for row in page.rows if row.kind == "measure"}


@pytest.mark.parametrize("combine", ["sum", "mean", "best_of"])
@pytest.mark.parametrize("when_missing", ["pending", "zero", "not_classified"])
def test_a_blank_costs_nothing_in_rows_or_in_a_frame(when_missing, combine):
    bloc = load(when_missing=when_missing, combine=combine)

    assert not bloc.warnings
    assert [(result.total, result.rank) for result in cr.score(bloc)] == [(95, 1), (90, 2), (80, 3)]
    for frame in (pl.DataFrame(ROWS), pl.DataFrame(ROWS).drop("flags")):
        scored = cr.score(bloc.covenant, frame)
        assert not scored.warnings
        assert scored.table.sort("unit").select("total", "rank", "status").rows() == [
            (90, 2, "final"),
            (80, 3, "final"),
            (95, 1, "final"),
        ]


def test_a_content_with_only_such_a_figure_left_is_still_made_up_for():
    forest = evolve(PLAN, id="forest", points=50, not_applicable="rescale")
    contents = [model.Content("1", "Work", 100, [PLAN]), model.Content("2", "Land", 50, [forest, FLAGS])]
    rows = [ROWS[0] | {"not_applicable:forest": "yes", "note": "no forest"}]

    assert cr.score(load(contents, rows))["a"].total == 90 * 150 / 100


def year_with_an_unscored_content():
    bonus = model.Line(bonus="core.per_case", with_={"each": 1}, at_most=9)
    contents = [
        model.Content("1", "Work", 100, [PLAN]),
        model.Content("2", "Honours", 0, [FLAGS]),
        model.Content("3", "Extras", 0, [cr.Criterion("ideas", "Ideas", 0, lines=[bonus])]),
    ]
    return cr.score(load(contents, [row | {"ideas": 7} for row in ROWS]))


@pytest.mark.slow
def test_the_proposal_gives_no_points_for_an_unscored_content():
    text = prose(cr.papers(year_with_an_unscored_content(), language="en")["to-trinh.docx"])

    assert "Extras: 7" in text
    assert "Honours: 0" not in text


@pytest.mark.slow
def test_the_page_has_no_legend_or_gap_for_an_unscored_content():
    page = lxml.html.fromstring(render_page(year_with_an_unscored_content(), "en"))

    for section in ("standings", "spread"):
        text = page.get_element_by_id(section).text_content()
        assert re.findall("Work|Honours|Extras", text) == ["Work", "Extras"]
    assert page.xpath("//ul[@class='key']/li/span[1]/@class") == ["chip c0", "chip c2"]
    assert page.xpath("(//div[@class='bar'])[1]//rect/@class") == ["c0", "c2"]


def test_units_that_send_nothing_else_do_not_turn_june_into_a_review():
    rows = [ROWS[0], {"unit": "b", "flags": 1}, {"unit": "c", "flags": 2}]

    assert not cr.is_progress_review(cr.score(load(rows=[row | {"stage": "half_year"} for row in rows])))


@pytest.mark.slow
@pytest.mark.parametrize("flags", [(12, 3), (0, 0)])
def test_both_papers_add_it_up_and_name_the_blank(flags):
    rows = [row | {"flags": count} for row, count in zip(ROWS, [*flags, None], strict=True)]
    north = cr.score(load(rows=rows))
    south = cr.score(load(rows=[rows[0] | {"unit": "d"}], covenant="south"))

    assert f"For 2 units together: {sum(flags)}. Left blank by 1/3 units: c." in report(north)
    assert f"Flags in 3 units came to {sum(flags) + flags[0]}. Left blank by 1/4 units: c." in summary(north, south)


@pytest.mark.slow
def test_the_covenant_to_sign_does_not_say_that_points_wait_for_it():
    signed = cr.papers(cr.score(load(when_missing="zero")), language="vi")["giao-uoc.docx"]

    assert "Số liệu thiếu" in prose(signed)
    assert "chờ" not in prose(signed)


@pytest.mark.slow
@pytest.mark.parametrize("merge", [None, "sum", "mean"])
@pytest.mark.parametrize(("title", "unit", "sign"), [("Flags", "percent", "%"), ("Flags (‰)", "number", "‰")])
def test_reported_rates_get_their_range_and_are_not_added(title, unit, sign, merge):
    measures = {"flags": model.Measure(title, unit, low=0, high=100, merge=merge)}
    standings = cr.score(load(measures=measures))

    for text in (report(standings), summary(standings)):
        assert re.search(rf"2 units range from 3\s{sign} to 12\s{sign}. Left blank", text)
        assert not re.search("came to|together|mean per unit", text)


@pytest.mark.parametrize("ending", ["(%)", "(%).", "(%o)", "(%/năm)", "(ĐVT: %)", "(phần nghìn)", "(per mille)", "– ‰"])
def test_a_rate_is_known_by_its_title(ending):
    assert pooling_with_title(f"Tỷ suất {ending}") is None


@pytest.mark.parametrize("unit", ["number", "count"])
def test_a_rate_with_its_unit_inside_the_title_is_not_added(unit):
    assert pooling_with_title("Tỷ lệ (%) hộ nghèo", unit) is None


@pytest.mark.parametrize(
    "title",
    [
        "Số xã đạt 100%",
        "Số xã đạt 100 %",
        "Số xã (đạt 100%)",
        "Số xã (chỉ tiêu: 95%)",
        "Số xã đạt 90 phần trăm",
        "Số xã có tỷ lệ (%) tăng (xã)",
        "Thuế suất 5% (triệu đồng)",
        "Quà tặng (phần)",
        "Quà tặng (nghìn phần)",
        "Visits (per centre)",
    ],
)
def test_an_amount_that_only_mentions_a_rate_is_added(title):
    assert pooling_with_title(title) is Pooling.SUM


def test_a_count_with_a_rate_inside_its_title_is_added():
    assert pooling_with_title("Số xã có tỷ lệ (%) hộ nghèo giảm", "count") is Pooling.SUM


def pooling_with_title(title, unit="number"):
    measures = {"flags": model.Measure(title, unit, low=0, high=100, merge="sum")}
    return pooling_of(load(measures=measures).covenant.measures["flags"])


@pytest.mark.slow
@pytest.mark.parametrize(("unit", "paper"), [("count", report), ("percent", report), ("percent", summary)])
def test_the_only_unit_with_a_figure_is_named(unit, paper):
    measures = {"flags": model.Measure("Flags", unit, low=0, high=100)}

    assert "result of a is 12" in paper(cr.score(load(rows=[ROWS[0], ROWS[2]], measures=measures)))


@pytest.mark.slow
def test_a_title_that_reads_like_a_rule_keeps_its_figure():
    measures = {"flags": model.Measure("Số người được cộng 2 điểm", "count", low=0, high=99)}

    assert "came to 15." in report(cr.score(load(measures=measures)))


@pytest.mark.slow
def test_an_undeclared_figure_is_averaged_with_a_warning_since_it_may_be_per_head(caplog):
    assert "7.5. Left blank" in report(cr.score(load(measures={})))
    assert "merge" in caplog.text


def test_no_form_offers_to_state_its_points():
    keys = {row.key for page in cr.questions(load(), "a") for row in page.rows}

    assert keys & {"points:plan", "points:flags"} == {"points:plan"}


def test_a_copy_asks_for_its_own_figure_and_both_last_into_next_year():
    medals = cr.Criterion("medals", "Medals", 0, like="flags")
    bloc = load([PLAN, FLAGS, medals], combine="mean")
    following = cr.load(cr.next_year(bloc)["covenant"], reports=ROWS)

    assert list(asked(bloc)) == list(asked(following)) == ["plan", "flags", "medals"]
    assert "không tính điểm" in asked(following)["medals"].how


@pytest.mark.parametrize(
    ("criteria", "code"),
    [
        ([evolve(FLAGS, points=5)], "E276"),
        ([FLAGS, cr.Criterion("copy", "Copy", 5, like="flags")], "E276"),
        ([evolve(FLAGS, when_missing="not_classified")], "E256"),
    ],
)
def test_a_forgotten_target_or_an_idle_key_is_refused(criteria, code):
    with pytest.raises(cr.CovenantError, match=code):
        load([PLAN, *criteria])


def test_forgotten_points_are_reported():
    bloc = load([PLAN, evolve(FLAGS, with_={"target": 4})])

    assert "W317" in [warning.code for warning in bloc.warnings]


def test_import_offers_the_sentence_and_does_not_apply_it():
    covenant = cr.import_table(TABLE.encode()).definition()

    assert SENTENCE in str(covenant)
    assert len(cr.load(covenant).covenant.measures) == 2
    assert len(cr.load(cr.apply_wording(covenant, "3", SENTENCE)).covenant.measures) == 3
    with pytest.raises(cr.CovenantError, match="E963"):
        cr.apply_wording(covenant, "2", SENTENCE)


def imported_review(cells, title="Khách du lịch"):
    table = f"STT;Tiêu chí;ĐVT;Điểm;Cách chấm\n1;Nhiệm vụ;;100;\n2;{title};{cells}"
    return cr.import_table(table.encode()).definition()["contents"][0]["criteria"][-1]["review"]


@pytest.mark.parametrize(
    "cells",
    [
        "lượt;;Không tính điểm",
        "lượt;0;Không chấm điểm.",
        "lượt;Không tính điểm;",
        "lượt;;Lưu ý: không tính điểm",
        "lượt;-;Không tính điểm",
    ],
)
def test_import_proposes_the_sentence_for_a_row_marked_not_scored(cells):
    review = imported_review(cells)

    assert review["proposed"] == SENTENCE
    assert review["open"] == imported_review("lượt;;")["open"]


@pytest.mark.parametrize(
    "cells",
    [
        ";;Không tính điểm",
        "lượt;;Nộp chậm thì không tính điểm",
        "lượt;;Nộp chậm: không tính điểm",
        "lượt;;Nếu nộp chậm, không tính điểm",
        "lượt;;- Nếu chậm, không tính điểm",
        "lượt;-1 đến -3;Tự phát hiện, không tính điểm",
        "lượt;5;Không tính điểm",
    ],
)
def test_it_is_not_proposed_without_a_unit_under_a_condition_or_beside_points(cells):
    assert "proposed" not in imported_review(cells)


def test_adding_up_an_average_is_not_proposed():
    assert "proposed" not in imported_review("tuổi;;Không tính điểm", "Tuổi thọ trung bình")


@pytest.mark.parametrize("sentence", [SENTENCE, 'Ask "Khách du lịch (lượt)", averaged: not scored.'])
def test_the_typed_sentence_is_not_quoted_as_a_rule(sentence):
    covenant = cr.apply_wording(cr.import_table(TABLE.encode()).definition(), "3", sentence)
    criterion = cr.load(covenant).covenant.nodes["3"]

    assert Quotations("vi").of(criterion) == []
    covenant["contents"][0]["criteria"][-1]["wording"] = "Không tính điểm"
    assert Quotations("vi").of(cr.load(covenant).covenant.nodes["3"]) == ["Quy định: Không tính điểm"]


@pytest.mark.slow
@pytest.mark.parametrize("sentence", [SENTENCE, 'Ask "Khách du lịch (lượt)", summed: not scored.'])
def test_a_new_row_of_the_workbook_lasts_and_is_on_the_form(tmp_path, monkeypatch, sentence):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "table.csv").write_text(TABLE.partition("3;")[0], encoding="utf-8")
    run(["import", "table.csv", "--out", "cum", "--lang", "en"])
    book = openpyxl.load_workbook("cum/covenant.xlsx")
    criteria = book["Criteria"]
    last = max(cell.row for cell in criteria["C"] if cell.value)
    for cell, typed in zip(criteria[last + 1], ["3", "Du lịch", "Criterion", 0, sentence], strict=False):
        cell.value = typed
    book["Units"]["A3"] = "Xã A"
    book.save("cum/covenant.xlsx")
    typed = cr.load("cum")
    assert run(["sheet", "cum", "--out", "cum/covenant.xlsx", "--replace", "--lang", "vi"]) == 0
    rewritten = cr.load("cum")

    assert not typed.warnings
    assert not rewritten.warnings
    assert asked(typed, "xa-a").keys() == asked(rewritten, "xa-a").keys()
    assert SENTENCE in cells_of("cum/covenant.xlsx")
    cr.write_form(rewritten, "form.xlsx")
    assert "có thể để trống" in cells_of("form.xlsx")


def cells_of(workbook):
    return str([list(sheet.values) for sheet in openpyxl.load_workbook(workbook)])
