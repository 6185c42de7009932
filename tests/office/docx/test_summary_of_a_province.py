"""What a province's summary adds, which stage it takes, and what papers say after six months."""

import re
import shutil
from io import BytesIO
from itertools import permutations

import docx
import openpyxl
import pytest
from attrs import evolve
from tests.office.docx.numbered_tables import Row, numbered_bloc
from tests.office.docx.provinces import RATE, bloc, indicator, prose, report, summary, targets_of

import covenant_rules as cr
from covenant_rules import model
from covenant_rules._common.stages import deciding_stage, stages_in_order
from covenant_rules._office.cli import run

pytestmark = pytest.mark.bulk
EXAMPLE = "specs/kien-giang/tinh/2018-tong-hop"
NORTH = {"An": {}, "Binh": {"jobs": 300}}
SOUTH = {"Cam": {}, "Dong": {}}


def test_the_example_has_the_numbers_of_its_article():
    papers = cr.papers(cr.score(cr.load(EXAMPLE)))
    text = prose(papers["tong-hop.docx"])

    for printed in (
        "50,16%.*14,65%",
        "51,71%.*45,03%",
        "57,75%.*15,35%",
        "19.972.*57,06%.*tăng 3.604",
        "34,52%.*Chỉ tiêu là 35%",
        r"Khen cấp Nhà nước:.* 82\..*Bà mẹ.* 74\..*Cờ.* 8\.",
        "Khen cấp tỉnh.*60%.* 3.304.*55,31%",
        r"nông thôn mới”:.*tập thể.* 8\..*cá nhân.* 81\.",
        "vì người nghèo.* 118.*tập thể.* 56.*cá nhân.* 62",
        "Doanh nghiệp Kiên Giang.* 115",
        "497.*tăng 44",
        "101.*giảm 10",
    ):
        assert re.search(printed, text)
    assert "Cá nhân 1" not in text
    for name in ("tong-hop.docx", "bien-ban-Cụm 1.docx", "to-trinh-Cụm 1.docx"):
        assert re.search("5/9.*60%.*KHÔNG đạt.*2 cụm", prose(papers[name]))


@pytest.mark.parametrize("unlike", [{"titles": {"jobs": "Jobs abroad"}}, {"stage": "half_year"}])
def test_only_like_is_added_to_like(unlike):
    text = summary(bloc("north", NORTH), bloc("south", SOUTH, **unlike))

    assert re.findall(r"Jobs.*? in (\d) units came to (\S+),", text) == [("2", "800"), ("2", "1,000")]


@pytest.mark.parametrize(("target", "named"), [(60, ["60"]), (70, [])])
def test_the_target_of_a_rate_is_named_only_if_all_units_share_it(target, named):
    slots = targets_of(1000) | {"2": indicator("Answers", RATE, "higher", target)}
    south = bloc("south", SOUTH, in_slots=True, registered={"Cam": {"slots": slots}})

    assert re.findall(r"The target is (\d+)", summary(bloc("north", NORTH), south)) == named


def test_no_unit_counts_twice():
    text = summary(bloc("north", NORTH), bloc("north", NORTH), bloc("south", {"An": {}, "Binh": {"jobs": 7}}))

    assert "Jobs in 3 units came to 807," in text
    assert re.search("“An”.*counted once.\n“Binh”.*as 2 units", text)


def test_a_second_copy_of_a_bloc_is_dropped_or_with_other_results_refused():
    first, same, other = (bloc("north", {"An": {}, "Binh": {"jobs": jobs}}) for jobs in (500, 500, 1000))

    assert summary(first, same) == summary(first)
    with pytest.raises(cr.ReportError, match="E537"):
        summary(first, other)


def test_a_unit_without_its_figure_is_named():
    text = summary(bloc("north", {"An": {}, "Binh": {"jobs": None}}), bloc("south", SOUTH))

    assert "Jobs in 3 units came to 1,500," in text
    assert "Figures are missing for: Binh." in text


def test_blocs_of_one_covenant_have_their_own_names(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    covenant = cr.covenant_of("Communes", [cr.Criterion("rate", "Rate", 10, rule="core.percentage")])
    for name in ("north", "south"):
        (tmp_path / name).mkdir()
        (tmp_path / name / "covenant.yaml").write_text(model.to_yaml(covenant), encoding="utf-8")
        (tmp_path / name / "reports.csv").write_text(f"unit,rate\n{name}-1,80\n", encoding="utf-8")
    (tmp_path / "north/office.yaml").write_text("name: Highlands", encoding="utf-8")

    assert run(["papers", "north", "south", "--only", "tong-hop", "--out", "out"]) == 0
    assert re.findall(r"\d\. (\w+) \(đợt", prose((tmp_path / "out/tong-hop.docx").read_bytes())) == [
        "Highlands",
        "south",
    ]


@pytest.mark.slow
def test_a_province_stands_for_its_blocs():
    province = cr.score(cr.load("specs/kien-giang/hoi-dong/2017-illustration"))

    assert summary(province, province.bloc.sources["cum-1"]) == summary(province)


def test_a_years_ceiling_is_not_met_after_six_months():
    units = {"An": {"faults": 14}, "Binh": {"faults": 21}}
    registered = {"An": {"slots": {"1": indicator("Order", "faults", "lower", 20)}}}
    bodies = report(bloc("north", units, stage="half_year", in_slots=True, registered=registered))

    assert "\nAfter six months, 1/2 units are still within" in report(bloc("north", units, stage="half_year"))
    assert re.search("still within the year's limit for [^.]*“Order” 14", bodies)
    assert "not met 1/5 targets: “Order” 21 (limit 20)." in bodies


def test_the_form_asks_for_last_years_figure_that_no_rule_scores():
    year = cr.load(EXAMPLE)

    assert "jobs_before" in [row.key for row in cr.questions(year, "huyen-a")[-1].rows]
    assert "W301" not in [problem.code for problem in cr.check(EXAMPLE)]


def test_the_order_of_reports_decides_nothing():
    year = ["half_year", "self", "cross", "second", "first"]
    corrects = {"first": "second", "second": "cross"}
    for stages in permutations(year):
        assert stages_in_order(stages, corrects) == year
        assert deciding_stage(stages, corrects) == "first"
        assert deciding_stage(stages, {}) is None


def test_folders_are_compared_in_pairs_and_an_error_names_its_folder(tmp_path, capsys):
    other = shutil.copytree(EXAMPLE, tmp_path / "other")
    command = ["papers", str(other), EXAMPLE, "--out", str(tmp_path / "out")]

    assert run([*command, "--previous", EXAMPLE, "--previous", EXAMPLE]) == 0
    assert "34,52% so với số trường học; tăng" in prose((tmp_path / "out/tong-hop.docx").read_bytes())
    capsys.readouterr()
    assert run([*command, "--stage", "final"]) == 1
    assert re.search("(?s)E541.*other", capsys.readouterr().err)


def test_a_long_name_with_an_emoji_fits_a_worksheet():
    standings = bloc("north", NORTH)
    units = [evolve(unit, title=cr.Text.same("🌾" * 40)) for unit in standings.bloc.registrations]
    data = cr.render(cr.score(evolve(standings.bloc, registrations=units)), "xlsx")

    assert sum("🌾" in name for name in openpyxl.load_workbook(BytesIO(data)).sheetnames) == 2


BLOOD = Row("Blood", "People", 10)
MILITIA = Row("Militia", "People", 100)


def labelled_sums(*blocs):
    return re.findall(r"(?m)^(?:- )?(?:(.*): )?People in \d units came to (\d+)", summary(*blocs))


def test_equal_numbers_under_other_headings_stay_apart_and_say_whose_they_are():
    sums = labelled_sums(numbered_bloc("north", [BLOOD]), numbered_bloc("south", [MILITIA]))

    assert sums == [("North – Blood", "21"), ("South – Militia", "201")]


def test_a_label_leaves_out_the_points_of_a_heading():
    north = numbered_bloc("north", [BLOOD._replace(heading="Blood (60 điểm)")])

    assert labelled_sums(north, numbered_bloc("south", [MILITIA]))[0] == ("North – Blood", "21")


def unlike_blocs():
    """All count faults; two count jobs, and the first counts visits instead."""
    west = bloc("west", {"Em": {}, "Giang": {}}, titles={"jobs": "Visits"})
    return [west, bloc("north", NORTH), bloc("south", SOUTH)]


def test_a_result_names_its_blocs_unless_it_is_of_all():
    sums = re.findall(
        r"(?m)^- (?:(.*): )?(Faults|Jobs|Visits) in \d units came to ([\d,]*\d)", summary(*unlike_blocs())
    )

    assert sums == [("", "Faults", "84"), ("North, South", "Jobs", "1,800"), ("West", "Visits", "1,000")]


def test_the_annex_names_blocs_once_above_their_rows(monkeypatch):
    monkeypatch.setattr("covenant_rules._office.docx.summary._words_for_results", lambda *_, **__: 0)
    blocs = [*unlike_blocs(), bloc("east", {"Ha": {}}, titles={"jobs": "Trees"})]
    *_, common, single = docx.Document(BytesIO(cr.papers(blocs, language="en")["tong-hop.docx"])).tables

    assert [row.cells[0].text for row in common.rows][-4:] == ["North, South", "Jobs", "West", "Visits"]
    assert [row.cells[0].text for row in single.rows][1:] == ["East", "Ha"]


def test_a_table_without_headings_fits_one_heading_but_not_two():
    flat = numbered_bloc("west", [BLOOD._replace(value=30)], layout="flat", start=5)
    north = numbered_bloc("north", [BLOOD])
    south = numbered_bloc("south", [MILITIA, BLOOD])

    assert labelled_sums(north, flat) == [("Blood", "82")]
    assert labelled_sums(north, south, flat) == [
        ("North, South – Blood", "42"),
        ("South – Militia", "201"),
        ("West", "61"),
    ]


def test_one_measure_in_other_criteria_is_labelled_with_them():
    rows = [BLOOD._replace(title="Donors"), MILITIA._replace(title="Recruits")]

    assert labelled_sums(numbered_bloc("north", rows, layout="flat")) == [("Donors", "21"), ("Recruits", "201")]


def test_a_row_that_stands_twice_is_added_only_over_the_very_same_table():
    def twice(name, start):
        return numbered_bloc(name, [BLOOD, MILITIA], layout="flat", start=start)

    assert labelled_sums(twice("north", 1), twice("south", 1)) == [("Item 1.1", "42"), ("Item 2.1", "402")]
    assert [total for _, total in labelled_sums(twice("north", 1), twice("south", 2))] == ["21", "201"] * 2


def test_a_unit_in_two_differently_numbered_blocs_counts_once():
    north = numbered_bloc("north", [BLOOD, MILITIA], units=("an", "binh"))
    south = numbered_bloc("south", [MILITIA, BLOOD], units=("an", "cam"))

    assert labelled_sums(north, south) == [("Blood", str(10 + 11 + 11)), ("Militia", str(100 + 101 + 101))]


@pytest.mark.parametrize(("recruits", "donors"), [(100, 10 + 11 + 11), (70, 10 + 11 + 10 + 11)])
def test_a_figure_under_a_reworded_heading_still_tells_whether_namesakes_are_one_unit(recruits, donors):
    north = numbered_bloc("north", [BLOOD, Row("Militia", "Recruits", 100)], units=("office", "binh"))
    south = numbered_bloc("south", [BLOOD, Row("Defence", "Recruits", recruits)], units=("office", "cam"))

    assert labelled_sums(north, south)[0][1] == str(donors)


def test_unrelated_rows_with_one_title_do_not_make_two_units_of_one():
    ideas = Row("Other", "Ideas", 3)
    north = numbered_bloc("north", [ideas, BLOOD], units=("office", "binh"))
    south = numbered_bloc("south", [ideas, MILITIA], units=("office", "cam"), start=5)

    assert labelled_sums(north, south)[0][1] == str(3 + 4 + 4)


def test_a_figure_of_a_reworded_criterion_still_tells_namesakes_apart():
    north = numbered_bloc("north", [BLOOD, Row("Militia", "Recruits", 100)], units=("office", "binh"))
    south = numbered_bloc("south", [BLOOD, Row("Militia", "New recruits", 70)], units=("office", "cam"))

    assert labelled_sums(north, south)[0][1] == str(10 + 11 + 10 + 11)


@pytest.mark.parametrize("row", ["1a", "A1", "II"])
def test_a_figure_that_is_named_after_a_lettered_row_is_matched_by_words(row):
    def bloc_of(title, value):
        figure = f"{row}_count"
        criterion = cr.Criterion(row, title, 10, rule="core.declining", with_={"each": 1}, from_={"count": figure})
        measures = {figure: cr.model.Measure("People", "count", low=0, high=99)}
        reports = [{"unit": f"{title} {number}", figure: value} for number in (1, 2)]
        return cr.score(cr.load(cr.covenant_of(title, [criterion], measures=measures), reports=reports))

    assert [total for _, total in labelled_sums(bloc_of("Late", 1), bloc_of("Absent", 3))] == ["2", "6"]


@pytest.mark.parametrize("part", ["heading", "title"])
@pytest.mark.parametrize(
    ("words", "sums"),
    [
        ("Blood ({} điểm)", ["42"]),
        ("Blood: {} points.", ["42"]),
        ("Blood ({}đ)", ["42"]),
        ("Blood - {} điểm", ["42"]),
        ("Blood (điểm chuẩn: {})", ["42"]),
        ("{}. Blood", ["42"]),
        ("Gifts ({}.000đ)", ["21", "21"]),
        ("Pupils with 10 - {} points", ["21", "21"]),
        ("Blood ({} litres)", ["21", "21"]),
        ("Pupils with {} points", ["21", "21"]),
    ],
)
def test_the_points_that_a_title_states_do_not_split_a_sum(part, words, sums):
    north = numbered_bloc("north", [BLOOD._replace(**{part: words.format(20)})])
    south = numbered_bloc("south", [BLOOD._replace(**{part: words.format(30)})])

    assert [total for _, total in labelled_sums(north, south)] == sums


@pytest.mark.parametrize(("measure", "sums"), [("u5_children", ["222"]), ("1.1_actual", ["21", "201"])])
def test_an_id_with_a_digit_in_its_word_is_no_row_number(measure, sums):
    blocs = numbered_bloc("north", [BLOOD], ids=measure), numbered_bloc("south", [MILITIA], ids=measure)

    assert [total for _, total in labelled_sums(*blocs)] == sums


FUNDS = Row("Housing", "Funds", 10, measure="Funds (VND)")


def lines_on_funds(*blocs):
    return [line.removeprefix("- ") for line in summary(*blocs).splitlines() if "funds" in line.lower()]


@pytest.mark.parametrize("kind", ["count", "target"])
@pytest.mark.parametrize(
    ("title", "sums"),
    [
        ("Funds (VND)", ["42"]),
        ("FUNDS( vnd ).", ["42"]),
        ("Funds [VND]", ["42"]),
        ("Funds (ĐVT: VND)", ["42"]),
        ("Funds (repairs: VND)", ["21", "21"]),
        ("Funds (VND) (20 điểm)", ["42"]),
        ("Funds (repairs)", ["21", "21"]),
        ("Funds (repairs) (VND)", ["21", "21"]),
    ],
)
def test_only_its_own_unit_after_a_title_does_not_split_a_sum(kind, title, sums):
    row = FUNDS._replace(kind=kind)
    text = summary(numbered_bloc("north", [row]), numbered_bloc("south", [row._replace(title=title)]))

    assert re.findall(r"units came to (\d+)", text) == sums


@pytest.mark.parametrize(("brackets", "sums"), [("(sáng kiến)", ["42"]), ("(cấp tỉnh)", ["21", "21"])])
def test_what_a_count_counts_is_its_unit(brackets, sums):
    row = Row("Phong trào", "Sáng kiến được công nhận", 10, measure="Số sáng kiến")
    south = numbered_bloc("south", [row._replace(title=f"{row.title} {brackets}")])

    assert re.findall(r"units came to (\d+)", summary(numbered_bloc("north", [row]), south)) == sums


def test_a_per_cent_sign_after_a_title_does_not_split_its_range():
    north = numbered_bloc("north", [Row("Housing", "Funds", 10, "percent")])
    south = numbered_bloc("south", [Row("Housing", "Funds (%)", 30, "percent")])

    (line,) = lines_on_funds(north, south)
    assert re.search(r"from 10\s% to 31", line)


@pytest.mark.parametrize(("layout", "title"), [("flat", "Funds"), ("contents", "Funds (VND)")])
def test_a_blocs_own_namesake_neither_splits_a_sum_nor_lengthens_its_label(layout, title):
    own = FUNDS._replace(heading="Roads", title="Funds (VND)", value=100)
    north = numbered_bloc("north", [FUNDS._replace(title=title)], layout=layout)

    of_all, of_south = lines_on_funds(north, numbered_bloc("south", [FUNDS, own]))

    assert re.match(r"Housing: Funds.* came to 42", of_all)
    assert re.match(r"South – Roads.* came to 201", of_south)


@pytest.mark.parametrize("layouts", list(permutations(["contents", "headings", "flat"], 2)))
def test_a_total_stands_under_its_heading_in_any_layout(layouts):
    blocs = [numbered_bloc(layout, [BLOOD], layout=layout) for layout in layouts]

    assert labelled_sums(*blocs) == [("Blood", "42")]


def test_a_total_of_different_contents_takes_the_title_of_neither():
    blocs = numbered_bloc("north", [BLOOD], ids="people"), numbered_bloc("south", [MILITIA], ids="people")

    assert labelled_sums(*blocs) == [("", "222")]


@pytest.mark.slow
def test_one_blocs_many_targets_follow_the_figures_of_all_in_short_paragraphs():
    own = [Row("Care", f"Ward {n}", 100, "target", f"Ward {n}") for n in range(120)]

    text = summary(numbered_bloc("north", [*own, FUNDS]), numbered_bloc("south", [FUNDS]))

    first, *others = (line for line in text.splitlines() if "came to" in line)
    assert re.search("Housing: Funds.* came to 42", first)
    assert all("North: " in line for line in others)
    assert max(line.count("came to") for line in others) == 5
    assert "Ward 119" not in text  # so the text was full


def test_periods_and_last_year_are_added_over_other_rows():
    def year(edition, value, starts):
        rows = [BLOOD._replace(value=value)]
        return [numbered_bloc(name, rows, start=start, periods=True, edition=edition) for name, start in starts.items()]

    text = summary(*year(2026, 10, {"north": 1, "south": 2}), previous=year(2025, 7, {"north": 3, "south": 1}))

    sums = re.findall(r"Quarter (\d)\) in 4 units came to (\d+);.*? last year \((\d+)\)", text)
    assert sums == [("1", "42", "30"), ("2", "84", "60")]


def test_a_report_gives_the_range_of_a_rate_in_each_period():
    text = report(numbered_bloc("north", [BLOOD._replace(kind="percent")], periods=True))

    assert re.findall(r"Quarter (\d): .* from (\d+)\s% to (\d+)", text) == [("1", "10", "11"), ("2", "20", "22")]
