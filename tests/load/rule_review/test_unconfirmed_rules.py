"""A rule that nobody has confirmed turns no figure into points on any route, and blocks nothing else."""

import shutil
from pathlib import Path

import openpyxl
import polars as pl
import pytest
from tests.load.rule_text.worded import confirmed
from tests.office.drafting.tables import as_csv
from tests.office.output.reading import word_text

import covenant_rules as cr
from covenant_rules._load.rule_text.typed import scored_criteria
from covenant_rules._office.cli import run

from .review_worksheet import Workbook

# Release 0.25.0 imported `TABLE` as these, and called both rows settled.
STORED = Path(__file__).parent / "stored/several-lines-0.25.0.xlsx"
RECORD = Path(__file__).parents[2] / "records/history/corrections/unconfirmed-rule-decides-nothing.json"
CAP_UNDER_LIST = "- Mỗi lần chậm trừ 1 điểm\n- Không có báo cáo trừ 2 điểm\n(Trừ tối đa 4 điểm)"
HEAD = ["STT", "Tiêu chí", "Điểm chuẩn", "Cách chấm"]
TABLE = [HEAD, ["1", "Chế độ báo cáo", "10", CAP_UNDER_LIST], ["2", "Dự họp", "20", "Mỗi lần vắng trừ 2 điểm"]]
FIGURES = {"1-1": 4, "1-2": 2, "2-1": 1}
AS_READ = (10 - 4 * 1 - min(4, 2 * 2)) + (20 - 2)  # the cap reaches only the second clause
TYPED_TOTAL = (10 - 4 * 1) + (20 - 1 * 2) + (10 - 2 * 2)
ENTERED = {"points:1": 7, "2-1": 1}


def imported(*further_rows):
    """Import `TABLE`, and confirm its second row."""
    return confirmed(cr.import_table(as_csv([*TABLE, *further_rows])).definition(), "2")


def rows(figures):
    return [{"unit": "a", **figures}]


def by_score(covenant, figures, _folder):
    return cr.score(cr.load(covenant, reports=rows(figures)))["a"].total


def by_score_unit(covenant, figures, _folder):
    return cr.score_unit(cr.load(covenant, reports=rows(figures)), "a").total.exact


def by_evaluate(covenant, figures, _folder):
    return cr.evaluate(cr.load(covenant).covenant, figures).points


def by_frame(covenant, figures, _folder):
    return pl.DataFrame(cr.score(cr.load(covenant), pl.DataFrame(rows(figures))))["total"][0]


def by_long_frame(covenant, figures, _folder):
    long = [{"unit": "a", "measure": name, "value": value} for name, value in figures.items()]
    return pl.DataFrame(cr.score(cr.load(covenant), pl.DataFrame(long)))["total"][0]


def by_bytes(covenant, figures, _folder):
    return pl.DataFrame(cr.score(cr.load(covenant), pl.DataFrame(rows(figures)).write_csv().encode()))["total"][0]


def by_batch(covenant, figures, folder):
    pl.DataFrame(rows(figures)).write_parquet(folder / "in.parquet")
    cr.batch(cr.load(covenant), folder / "in.parquet", folder / "out.parquet")
    return pl.read_parquet(folder / "out.parquet")["total"][0]


def by_record(covenant, figures, _folder):
    return cr.verify(cr.record(cr.load(covenant, reports=rows(figures)))).standings["a"].total


ROUTES = [by_score, by_score_unit, by_evaluate, by_frame, by_long_frame, by_bytes, by_batch, by_record]


@pytest.mark.parametrize("route", ROUTES)
def test_figures_are_refused_until_the_rule_is_confirmed(route, tmp_path):
    with pytest.raises(cr.SpecError, match=r"E984.*\(1\): 1\n"):
        route(imported(), FIGURES, tmp_path)
    assert route(confirmed(imported()), FIGURES, tmp_path) == AS_READ


@pytest.mark.parametrize("route", ROUTES)
def test_an_open_row_blocks_nothing_where_its_points_are_entered_or_it_has_no_figure(route, tmp_path):
    assert route(imported(), ENTERED, tmp_path) == 7 + 18
    assert route(imported(), {"2-1": 1}, tmp_path) is None


def test_agreed_points_take_the_place_of_figures_that_an_earlier_stage_reported():
    covenant = {**imported(), "corrects": {"final": "self"}}
    reports = [
        {"unit": "a", "stage": "self", **FIGURES},
        {"unit": "a", "stage": "final", "agreed:1": 7, "note": "Hội nghị"},
    ]
    bloc = cr.load(covenant, reports=reports)
    assert cr.score(bloc, stage="final")["a"].total == 7 + 18
    with pytest.raises(cr.SpecError, match="E984"):
        cr.score(bloc, stage="self")


def test_the_refusal_names_all_open_rows_with_figures_and_no_other():
    covenant = imported(["3", "Kế hoạch", "5", "Nộp chậm trừ 1 điểm"], ["4", "Trực", "5", "Bỏ trực trừ 1 điểm"])
    with pytest.raises(cr.SpecError, match=r"\(2\): 1, 4\n"):
        cr.score(cr.load(covenant, reports=rows({**FIGURES, "4-1": 0})))


@pytest.fixture
def stored(tmp_path):
    """The folder of the stored workbook, with figures."""
    folder = tmp_path / "2026"
    folder.mkdir()
    shutil.copyfile(STORED, folder / "covenant.xlsx")
    pl.DataFrame(rows(FIGURES)).write_csv(folder / "reports.csv")
    return folder


@pytest.mark.slow
def test_commands_that_decide_refuse_and_the_others_mark_the_row(stored, tmp_path, capsys):
    deciding = [["score"], ["explain", "--unit=a"], ["record", "--out", "r.json"], ["papers", "--out", "papers"]]
    others = [
        ["check"],
        ["sheet", "--out", "copy.xlsx"],
        ["form", "--out", "forms"],
        ["next-year", "--edition=2", "--out", "2027"],
    ]
    for name, *options in (*deciding, *others):
        paths = [option if option.startswith("--") else str(tmp_path / option) for option in options]
        status = run([name, str(stored), *paths, "--lang", "en"])
        printed = capsys.readouterr().err
        is_refused = [name, *options] in deciding
        assert (bool(status), "E984" in printed, "W906" in printed) == (is_refused, is_refused, True), printed
    assert Workbook(tmp_path / "copy.xlsx").shown("1")["state"].startswith("To be confirmed")


def test_a_stored_workbook_is_confirmed_in_its_own_cell_and_gives_its_former_points(stored):
    before = cr.load(stored).covenant
    assert before.unconfirmed == ("1", "2")
    assert before.digest == "sha256:5134c87adb82c25bf832e9dd6f91ab6734e487083e7a3cf71b66f2fdd98566cf"

    Workbook(stored / "covenant.xlsx").confirm("1", "2")
    assert cr.score(cr.load(stored))["a"].total == AS_READ


def test_an_edit_of_its_title_does_not_confirm_a_stored_row(stored):
    Workbook(stored / "covenant.xlsx").review("1", title="Báo cáo")
    assert cr.load(stored).covenant.unconfirmed == ("1", "2")


def test_words_that_are_typed_on_the_worksheet_criteria_are_confirmed_on_review(tmp_path):
    workbook = Workbook.imported(tmp_path, [("Báo cáo", "10", "")])
    workbook.criterion("1", rule="Mỗi lần chậm trừ 1 điểm. Không có báo cáo trừ 2 điểm.")
    assert workbook.load().covenant.unconfirmed == ("1",)
    workbook.refresh()
    workbook.review("1", state="Đã xác nhận")
    assert workbook.load().covenant.unconfirmed == ()


@pytest.mark.slow
def test_a_stored_record_prints_as_it_was_decided_but_scores_no_new_figure():
    standings = cr.verify(RECORD.read_bytes()).standings
    assert standings["don-vi-1"].total == AS_READ
    signed = word_text(cr.papers(standings)["giao-uoc.docx"])
    assert "Mỗi lần vắng trừ 2 điểm" in signed
    assert "chưa được xác nhận" not in signed
    with pytest.raises(cr.SpecError, match="E984"):
        cr.evaluate(standings.bloc, FIGURES)


def linked_to(source, **pinned):
    total = cr.Criterion("total", "Last year", 100, rule="core.percentage")
    links = {"sources": {"before": pinned}, "figures": {"total": {"from": "before", "take": "points"}}}
    covenant = cr.covenant_of("Later", [total], covenant="later")
    units = {"covenant": "later", "units": [{"unit": "a", "title": "a"}]}
    return cr.load(covenant, registrations=units, links=links, sources={"before": source})


def test_only_a_row_that_was_once_called_settled_does_not_hold_up_a_later_year(stored):
    later = cr.score(linked_to(cr.load(stored)))
    assert later["a"].total == AS_READ

    with pytest.raises(cr.SpecError, match="E984") as refusal:
        linked_to(cr.load(imported(), reports=rows(FIGURES)))
    assert refusal.value.bloc is not None  # the later year still opens


@pytest.fixture
def typed_in_an_earlier_release(tmp_path):
    """Release 0.26.0 scored this folder: row 1 was typed on Review, row 2 on Criteria, and row 3 was imported."""
    shutil.copyfile(STORED.with_name("typed-words-0.26.0.xlsx"), tmp_path / "covenant.xlsx")
    (tmp_path / "reports.csv").write_text("unit,1-1,2-1,3-1\na,4,1,2\n", "utf-8")
    return tmp_path


def test_a_rule_that_was_typed_in_an_earlier_release_is_confirmed_and_gives_its_former_points(
    typed_in_an_earlier_release,
):
    with pytest.raises(cr.SpecError, match=r"E984.*\(3\): 1, 2, 3\n"):
        cr.score(cr.load(typed_in_an_earlier_release))

    workbook = Workbook(typed_in_an_earlier_release / "covenant.xlsx")
    workbook.refresh()
    assert workbook.load().covenant.unconfirmed == ("1", "2", "3")
    workbook.confirm("1", "2", "3")
    assert cr.score(cr.load(typed_in_an_earlier_release))["a"].total == TYPED_TOTAL


def test_it_keeps_the_hash_by_which_later_years_and_their_records_know_it(typed_in_an_earlier_release):
    source = cr.load(typed_in_an_earlier_release)
    later = linked_to(source, hash="sha256:43ab2ca860bcb9962f615049571c950e1e8fe064b2cfac20372f289515c72ad4")
    assert cr.score(later)["a"].total == TYPED_TOTAL

    record = STORED.with_name("linked-to-typed-words-0.26.0.json").read_bytes()
    assert cr.verify(record, sources={"before": typed_in_an_earlier_release}).standings["a"].total == TYPED_TOTAL


def test_a_rule_that_is_typed_into_a_new_workbook_holds_up_a_later_year(tmp_path):
    workbook = Workbook.imported(tmp_path, [("Báo cáo", "10", "")])
    workbook.review("1", correction="Mỗi lần chậm trừ 1 điểm")
    with pytest.raises(cr.SpecError, match="E984"):
        linked_to(cr.load(workbook.path, reports=rows({"1-1": 4})))


def with_bands():
    bands = [["Đạt ≥ 8,00", "30"], ["Đạt từ 6,50 đến 7,99", "20"], ["Đạt từ 5,00 đến 6,49", "10"]]
    table = [
        ["Nội dung", "Mức điểm"],
        ["1. Học tập", ""],
        ["- Đi học đầy đủ", "10"],
        ["- Điểm trung bình:", ""],
        *bands,
    ]
    return cr.import_table(as_csv([*table, ["2. Nội quy", ""], ["- Chấp hành nội quy", "60"]])).definition()


def full_points(covenant, prefix="points:"):
    return {f"{prefix}{criterion.id}": int(criterion.points) for criterion in cr.load(covenant).covenant.criteria}


@pytest.mark.parametrize("prefix", ["", "points:"])
@pytest.mark.parametrize("route", ROUTES)
def test_bands_that_may_exclude_each_other_hold_up_entered_points(route, prefix, tmp_path):
    figures = full_points(with_bands(), prefix)
    (first_band,) = cr.load(with_bands()).covenant.unconfirmed
    without_first_band = {name: value for name, value in figures.items() if name != prefix + first_band}

    for entered in (figures, without_first_band):
        with pytest.raises(cr.SpecError, match="E984"):
            route(with_bands(), entered, tmp_path)
    assert route(confirmed(with_bands()), figures, tmp_path) == 10 + 30 + 20 + 10 + 60


def test_such_bands_do_not_hold_up_the_points_of_their_whole_content():
    assert cr.evaluate(cr.load(with_bands()), {"points:1": 40, "points:2": 60}).points == 100


def test_such_bands_hold_up_a_later_year_unless_an_earlier_release_added_them_up():
    reports = rows(dict.fromkeys(full_points(with_bands()), 10))
    with pytest.raises(cr.SpecError, match="E984"):
        linked_to(cr.load(with_bands(), reports=reports))

    stored = with_bands()
    (doubt,) = (one["review"]["open"] for one in scored_criteria(stored["contents"]) if "review" in one)
    doubt["vi"] = doubt["vi"].partition("; chưa xác nhận thì")[0]  # as 0.26.0 worded it
    with pytest.raises(cr.SpecError, match="E984"):
        cr.score(cr.load(stored, reports=reports))
    assert cr.score(linked_to(cr.load(stored, reports=reports)))["a"].total == 50


def test_examples_show_each_count_alone_and_all_together():
    (text,) = cr.describe_rules(cr.load(imported()), ["1"], language="en").values()
    assert CAP_UNDER_LIST in text
    assert text.partition("Examples:\n")[2].splitlines() == [
        "No fault, no bonus: 10 points",
        "Only (1) “Số lần chậm” is 2: 8 points",
        "Only (1) “Số lần chậm” is 20: 0 points",
        "Only (2) “Số trường hợp: Không có báo cáo” is 2: 6 points",
        "Only (2) “Số trường hợp: Không có báo cáo” is 20: 6 points",
        "At once, (1) is 20, (2) is 20: 0 points",
    ]


def test_a_count_that_earns_points_is_shown_without_the_others():
    table = "TT;Nội dung;Điểm;Cách chấm\n1;Truyền thông;10;Mỗi tin được 1 điểm, mỗi bài được 3 điểm"
    (text,) = cr.describe_rules(cr.load(cr.import_table(table.encode()).definition()), ["1"], language="en").values()

    assert "Only (1) “Số tin” is 2: 2 points" in text
    assert "Only (2) “Số bài” is 2: 6 points" in text


def delete_row_of_second(book):
    review = book.worksheets[-1]
    review.delete_rows(next(row[0].row for row in review if row[0].value == "2"))


def delete_worksheet(book):
    book.remove(book.worksheets[-1])


@pytest.mark.parametrize("delete", [delete_row_of_second, delete_worksheet])
def test_deleting_its_review_confirms_no_rule(tmp_path, delete):
    backwards = ["Kỷ luật", "30", "Mỗi lần bị nhắc nhở mất 1 điểm"]
    workbook = Workbook.imported(tmp_path, [["Dự họp", "20", "Mỗi lần vắng trừ 2 điểm"], backwards])
    workbook.confirm("1")
    workbook.refresh()

    book = openpyxl.load_workbook(workbook.path)
    delete(book)
    book.save(workbook.path)

    assert workbook.load().covenant.unconfirmed == ("2",)
    workbook.refresh()
    assert workbook.load().covenant.unconfirmed == ("2",)
    workbook.confirm("2")
    assert workbook.load().covenant.unconfirmed == ()


def edit_criteria(workbook, edit):
    """Call *edit* with the worksheet Criteria and the first row of criterion 2, which is its last criterion."""
    book = openpyxl.load_workbook(workbook.path)
    sheet = book.worksheets[0]
    edit(sheet, next(row[0].row for row in sheet if row[0].value == "2"))
    book.save(workbook.path)


def clear_visible_cells(sheet, first_row):
    for row in sheet.iter_rows(min_row=first_row):
        for cell in row:
            if sheet.cell(1, cell.column).value != "review":
                cell.value = None


def type_row(sheet, row, *values):
    for column, value in enumerate(values, 1):
        sheet.cell(row, column).value = value


def delete_rows(sheet, first_row):
    sheet.delete_rows(first_row, sheet.max_row)


def type_a_heading_over_it(sheet, first_row):
    clear_visible_cells(sheet, first_row)
    type_row(sheet, first_row, "2", "Phong trào", "Tiêu chí", 20)
    type_row(
        sheet, first_row + 1, "2a", "Văn nghệ", "– Tiêu chí", 20, "A person enters the points, from 0 to 20 points."
    )


def type_a_line_over_it(sheet, first_row):
    clear_visible_cells(sheet, first_row)
    type_row(sheet, first_row, None, None, "Penalty", None, "Mỗi lần muộn trừ 1 điểm")


@pytest.mark.parametrize("confirmed_before", [(), ("2",)])
@pytest.mark.parametrize(
    ("edit", "criteria"),
    [
        (delete_rows, ["1"]),
        (clear_visible_cells, ["1"]),
        (type_a_line_over_it, ["1"]),
        (type_a_heading_over_it, ["1", "2a"]),
    ],
)
def test_the_review_of_a_criterion_goes_with_it(tmp_path, edit, criteria, confirmed_before):
    rows = [["Dự họp", "20", "Mỗi lần vắng trừ 2 điểm"], ["Sáng kiến", "20", "Mỗi sáng kiến được 2 điểm"]]
    workbook = Workbook.imported(tmp_path, rows)
    workbook.confirm(*confirmed_before)
    workbook.criterion("I", points=20 * len(criteria))

    edit_criteria(workbook, edit)

    covenant = workbook.load().covenant
    assert [criterion.id for criterion in covenant.criteria] == criteria
    assert covenant.unconfirmed == ("1",)


def test_a_correction_of_a_deleted_criterion_is_named(tmp_path):
    workbook = Workbook.imported(tmp_path, [row[1:] for row in TABLE[1:]])
    workbook.review("2", correction="Mỗi lần vắng trừ 1 điểm", state="Đã xác nhận")
    workbook.criterion("I", points=10)

    edit_criteria(workbook, delete_rows)

    assert "E932" in workbook.warnings()


@pytest.mark.parametrize("delete", [delete_row_of_second, delete_worksheet])
def test_a_deleted_row_comes_back_with_its_proposal(tmp_path, delete):
    by_plan = ["Trồng rừng", "30", "Đạt chỉ tiêu được giao: đủ điểm; không đạt thì tính theo tỷ lệ"]
    workbook = Workbook.imported(tmp_path, [["Dự họp", "20", "Mỗi lần vắng trừ 2 điểm"], by_plan])
    proposal = workbook.shown("2")["correction"]

    book = openpyxl.load_workbook(workbook.path)
    delete(book)
    book.save(workbook.path)
    workbook.refresh()

    assert "Trồng rừng" in proposal
    assert workbook.shown("2")["correction"] == proposal


def test_an_unfinished_proposal_is_kept_as_it_was_edited(tmp_path):
    by_plan = ["Trồng rừng", "30", "Đạt chỉ tiêu được giao: đủ điểm; không đạt thì tính theo tỷ lệ"]
    workbook = Workbook.imported(tmp_path, [by_plan, ["Trồng lúa", *by_plan[1:]]])

    workbook.review("1", correction="Hỏi “Trồng rừng (ha)”, càng cao càng tốt, cộng lại: theo quy tắc chung.")
    book = openpyxl.load_workbook(workbook.path)
    review = book.worksheets[-1]
    review.delete_rows(review.max_row)  # the shared rule
    book.save(workbook.path)
    workbook.refresh()

    assert "càng cao càng tốt" in workbook.shown("1")["correction"]


@pytest.mark.parametrize(
    "rule",
    [
        "Hỏi “Trồng rừng (ha)”, càng cao càng tốt, cộng lại: đạt chỉ tiêu thì đủ điểm, không đạt thì tính theo tỷ lệ.",
        "Mỗi vụ cháy trừ 5 điểm",
    ],
)
def test_a_rule_typed_on_criteria_ends_the_proposal(tmp_path, rule):
    by_plan = ["Trồng rừng", "30", "Đạt chỉ tiêu được giao: đủ điểm; không đạt thì tính theo tỷ lệ"]
    workbook = Workbook.imported(tmp_path, [["Dự họp", "20", "Mỗi lần vắng trừ 2 điểm"], by_plan])

    workbook.criterion("2", rule=rule)
    workbook.refresh()

    assert not workbook.shown("2")["correction"]
    assert "càng thấp" not in workbook.shown("2")["state"]
    assert workbook.load().covenant.unconfirmed == ("1", "2")
    workbook.confirm("2")
    assert workbook.load().covenant.unconfirmed == ("1",)


def test_another_title_keeps_the_proposal(tmp_path):
    by_plan = ["Trồng rừng", "30", "Đạt chỉ tiêu được giao: đủ điểm; không đạt thì tính theo tỷ lệ"]
    workbook = Workbook.imported(tmp_path, [["Dự họp", "20", "Mỗi lần vắng trừ 2 điểm"], by_plan])

    workbook.criterion("2", **{"title.vi": "Trồng rừng mới"})
    workbook.refresh()

    assert "Trồng rừng" in workbook.shown("2")["correction"]
