"""The papers of a year: their figures, their heading, their templates, and the command."""

import gc
import re
import shutil
from functools import cache
from io import BytesIO
from pathlib import Path

import docx
import openpyxl
import pytest
from attrs import evolve
from benchmarks.sizes import write_officials
from tests.office.output.reading import word_tables, word_text, worksheets

import covenant_rules as cr
from covenant_rules._office.cli import run

pytestmark = pytest.mark.slow
SPECS = Path(__file__).parents[3] / "specs"
BLOC = "kien-giang/khoi-1/2017-illustration"
CLUSTER = "kien-giang/cum-1/2017-illustration"
STAFF = "nghi-dinh-335/2026/cong-chuc"
REPORT = "bao-cao-tong-ket.docx"


@cache
def scored(folder):
    return cr.score(cr.load(SPECS / folder))


@cache
def paper(folder, name):
    return word_text(cr.papers(scored(folder))[name])


def revenue(figures, title="Giao ước", criterion="Thu", blocs=None):
    """Return the standings of units that have a revenue and its plan."""
    money = {"unit": "money", "low": 0, "high": 10**6}
    line = {"rule": "districts.budget_revenue", "from": {"collected": "thu", "plan": "giao"}}
    covenant = {
        "covenant": "k", "edition": "1", "title": title, "when_missing": "pending",
        "measures": {"thu": {"title": "Số thu", **money}, "giao": {"title": "Dự toán", **money}},
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "contents": [{"id": "1", "title": "Kinh tế", "points": 100, "criteria": [{"id": "1.1", "title": criterion, "points": 100, **line}]}],
    }  # fmt: skip
    units = [
        {"unit": f"u{n}", "title": name, **({"bloc": blocs[n]} if blocs else {})} for n, name in enumerate(figures)
    ]
    rows = [{"unit": f"u{n}", "thu": done, "giao": plan} for n, (done, plan) in enumerate(figures.values())]
    return cr.score(cr.load(covenant, registrations={"covenant": "k", "units": units}, reports=rows))


# The articles print some of these with one decimal: 91,8 and 16,8; 89; 14.
@pytest.mark.parametrize(
    "figure",
    [
        "Có 6 đơn vị", "4 nội dung, thang điểm 1000", "6 tiêu chí, điểm chuẩn 650, điểm thưởng tối đa 40",
        "6/6 đơn vị đạt điểm chuẩn ở cả 6 tiêu chí", "nhập ngũ: 100%", "75,1%, vượt 5,1 ", "80%, vượt 5 ", "77,4%, vượt 2,4 ",
        "80\n100\n125%", "500.000", "giảm 117 ", "91,81% (796/867)\n+16,81", "43,25% (125/289)\n+13,25",
        "giảm 54 ", "97,55%\n+2,55", "đúng hạn\n95%\n100%\n+5", "đúng tội\n95%\n100%\n+5", "88,97% (887/997)",
        "tăng 67 ", "tăng 109 (14,01%)", "0,39%\n−0,77", ": 681", ": 768", "100% (4.036/4.036 triệu đồng)\n+20",
        "100% (70/70)\n+5", "4 tiêu chí, điểm chuẩn 200. Có 5/6 đơn vị", "7 tiêu chí, điểm chuẩn 100",
        "tổng số: 5.485",  # the article's 5.486 is not the sum of its parts
        "Công an tỉnh Kiên Giang đạt 91,25 điểm; Thanh tra tỉnh đạt 90,75", "978,85", "Cờ thi đua của UBND tỉnh: Công an",
        "UBND tỉnh: Bộ Chỉ huy Quân sự", "Trưởng khối năm 2018: Bộ Chỉ huy Bộ đội Biên phòng", "Phó trưởng khối năm 2018: Viện Kiểm sát",
    ],
)  # fmt: skip
def test_the_report_of_the_bloc_has_the_figures_of_its_article(figure):
    assert figure in paper(BLOC, REPORT)


@pytest.mark.parametrize(
    ("criterion", "figures"),
    [
        (
            "1.1",
            [
                "5/5 đơn vị đạt và vượt",
                "Gò Quao: Đạt 150,8% kế hoạch, vượt 50,8%",
                "Vĩnh Thuận.*vượt 44%",
                "U Minh Thượng.*vượt 39,74%",
            ],
        ),
        ("1.2", ["4/5 đơn vị đạt", "Đơn vị: .*Chỉ tiêu.*\n.*: 80%: "]),
        ("1.3", ["5/5 đơn vị đạt"]),
        ("1.5", ["4/5 đơn vị đạt và vượt"]),
        (
            "1.6",
            ["5/5 đơn vị đạt và vượt", "Vĩnh Thuận.*vượt 107,4%", "U Minh Thượng.*vượt 98,9%", "An Minh.*vượt 88,2%"],
        ),
        ("1.7", ["4/5 đơn vị đạt", "U Minh Thượng.*vượt 23,4%", "An Minh.*vượt 7,69%"]),
        (
            "1.8",
            ["3/5 đơn vị đạt", "An Minh: Đạt 121,39% chỉ tiêu", "An Biên: Đạt 110,45%", "U Minh Thượng: Đạt 100,7%"],
        ),
        ("1.9", ["2/5 đơn vị đạt", "Dẫn đầu: Huyện An Biên, Huyện Gò Quao "]),
        ("2.3", ["2/5 đơn vị đạt", "An Minh: 7", "Vĩnh Thuận: 7"]),
    ],
)
def test_the_report_of_the_cluster_has_the_figures_of_its_article(criterion, figures):
    _, *parts = re.split(r"^(\d\.\d+)\. ", paper(CLUSTER, REPORT), flags=re.MULTILINE)
    section = parts[parts.index(criterion) + 1]
    (table,) = [table for table in cluster_tables() if table[0][0].startswith(f"{criterion}. ")]
    section += "\n".join(map(": ".join, table))
    assert [figure for figure in figures if not re.search(figure, section)] == []


@cache
def cluster_tables():
    return word_tables(cr.papers(scored(CLUSTER))[REPORT])


def test_the_report_of_the_cluster_begins_with_the_result_of_its_article():
    opening = paper(CLUSTER, REPORT).partition("III. ")[0]
    figures = ["892,50", "884,80", "Trưởng cụm năm 2018: Huyện An Biên", "Phó trưởng cụm năm 2018: Huyện Vĩnh Thuận"]
    assert [figure for figure in figures if figure not in opening] == []


def test_indices_on_a_fixed_base_are_not_added():
    """The cluster's revenue is known only in per cent of each plan."""
    assert "Tính chung 5 đơn vị, thu ngân sách" not in paper(CLUSTER, REPORT)


def test_sums_against_plan_and_last_year():
    now = revenue({"A": (1500, 1000), "B": (900, 1000), "C": (500, 500), "D": (None, 700)})
    data = cr.papers(now, previous=revenue({"A": (1200, 1000), "B": (800, 1000)}))[REPORT]
    text = word_text(data)
    assert "Có 2/4 đơn vị đạt chỉ tiêu, trong đó 1 đơn vị vượt. Có 1/4 đơn vị chưa đủ số liệu" in text
    assert "bình quân mỗi đơn vị là 966,67 đồng, đạt 116% kế hoạch (833,33 đồng), vượt 16%;" in text
    assert "2 đơn vị có số liệu cả hai năm: bình quân 1.200 đồng, tăng 200 đồng (20%)" in text
    (row,) = [row for table in word_tables(data) for row in table if row[0] == "B" and len(row) == 6]
    assert [row[2], row[4], row[5]] == ["80,00", "90,00", "+10,00"]


def test_a_linked_year_before_is_compared_without_asking():
    tables = word_tables(cr.papers(scored("kien-giang/cum-1/2018-illustration"))[REPORT])
    assert ["Huyện An Biên", "1", "892,50"] in [row[:3] for table in tables for row in table]


def test_the_summary_of_a_province_has_its_own_awards_too():
    text = paper("kien-giang/hoi-dong/2017-illustration", "tong-hop.docx")
    assert re.search("hội đồng đề nghị:\\n- .*: Công an tỉnh", text)
    assert "796/867" in paper("kien-giang/hoi-dong/2017-illustration", "to-trinh.docx")
    assert "giao-uoc.docx" not in cr.papers(scored("kien-giang/hoi-dong/2017-illustration"))


def test_bac_giang_has_its_mid_year_report():
    text = paper("bac-giang/noi-chinh/2019", "bao-cao-so-ket.docx")
    assert "Sơ kết" in text
    assert text.count("Có 7/7 đơn vị đạt") == 3  # a plan, a theme, a registration
    assert "7/7 đơn vị đăng ký “Cờ thi đua của UBND tỉnh”" in text
    assert "Cờ thi đua của UBND tỉnh:" not in text
    completed = paper("bac-giang/noi-chinh/2019-illustration", "bao-cao-so-ket.docx")
    assert "83,96% (382/455)" in completed
    assert "chưa đủ số liệu" not in completed


@pytest.mark.parametrize("name", ["giao-uoc.docx", REPORT, "bien-ban.docx", "to-trinh.docx"])
def test_a_cluster_is_called_one(name):
    text = paper(CLUSTER, name).lower()
    assert "trưởng cụm" in text
    assert "khối" not in text


def test_the_covenant_has_targets_and_no_results():
    data = cr.papers(scored(BLOC))["giao-uoc.docx"]
    assert ["1.1", "Tỷ lệ điều tra, khám phá án", "75%"] in [row[:3] for row in word_tables(data)[-1]]
    assert data == cr.papers(cr.score(evolve(scored(BLOC).bloc, reports=())))["giao-uoc.docx"]


def test_the_proposal_names_only_what_is_decided():
    assert "Công an tỉnh Kiên Giang: đạt 986,25 điểm, xếp thứ nhất trong 6" in paper(BLOC, "to-trinh.docx")
    assert "796/867" in paper(BLOC, "to-trinh.docx")
    assert "Công an" not in paper("kien-giang/khoi-1/2017", "to-trinh.docx")


def test_the_summary_counts_over_blocs():
    tables = word_tables(cr.papers([scored(BLOC), scored(CLUSTER)])["tong-hop.docx"])
    assert [row[2:] for row in tables[1][1:]] == [
        ["6", "Công an tỉnh Kiên Giang", "986,25/1000"],
        ["5", "Huyện An Biên", "892,50/1000"],
        ["11", "", ""],
    ]
    assert [row[1] for row in tables[2][1:]] == ["2", "2", "4"]


def test_a_summary_takes_no_single_year_before():
    with pytest.raises(cr.ReportError, match="E568"):
        cr.papers([scored(BLOC), scored(CLUSTER)], previous=scored(BLOC))


def test_each_bloc_of_one_covenant_has_its_own_papers():
    files = cr.papers(revenue({"Xã A": (9, 10), "Xã B": (8, 10)}, blocs=["Cụm 1", "Khối 2/3"]))
    text = word_text(files["bien-ban-Cụm 1.docx"])
    assert "Họp cụm thi đua" in text
    assert "Xã B" not in text
    assert {"tong-hop.docx", "bien-ban-Khối 2-3.docx"} <= set(files)


def test_form_01_has_the_rows_of_the_decree_for_each_month_worked():
    data = cr.papers(scored(STAFF))["mau-01-a5.docx"]
    assert re.findall(r"đánh giá: (Tháng \d+) năm 2026", word_text(data)) == ["Tháng 11", "Tháng 12"]
    rows = word_tables(data)[1][2:]
    assert " ".join(row[0] for row in rows) == "I 1 2 II 1 2 3 4 III 1 2 3 4 "
    assert " ".join(row[2] for row in rows) == "10 5 5 10 2,5 2,5 2,5 2,5 10 2,5 2,5 2,5 2,5 30"
    quarter = cr.papers(cr.score(scored(STAFF).bloc, period="q1"))
    assert "Tháng 1 – Tháng 3" in word_text(quarter["mau-01-a1.docx"])
    assert "mau-02-a1.docx" not in quarter


def test_form_02_says_why_the_points_do_not_give_their_class():
    office = {"members": {"ong-hung": {"title": "Chuyên viên", "workplace": "Văn phòng"}}}
    text = word_text(cr.papers(scored(STAFF), office=office)["mau-02-ong-hung.docx"])
    for part in (
        "Năm 2026",
        "chức danh: Chuyên viên",
        "công tác: Văn phòng",
        "96,66",
        "☒ Hoàn thành tốt",
        "nhiều hơn số lượng tối đa",
        "PHƯƠNG ÁN XỬ LÝ",
    ):
        assert part in text
    assert not re.search(r"\ba1\b", text)
    newcomer = paper(STAFF, "mau-02-a5.docx")
    assert "chưa đủ 06 tháng" in newcomer
    assert not re.search("☒|từ 90", newcomer)


def test_users_text_stays_text():
    name = "<w:p> & {{ 7*7 }} {%p if %} {_{ _x_"
    files = cr.papers(revenue({name: (1, 1)}, title=name), office={"kind": "bloc", "signer": {"name": name}})
    lines = word_text(files["bien-ban.docx"]).splitlines()
    assert f"Giao ước thi đua {name}" in lines
    assert lines.count(name) == 3  # attendance, ranking, signer


@pytest.mark.parametrize(
    ("office", "code"), [({"plase": "Huế"}, "E203"), ({"members": {"toa": {}}}, "E550"), ("nowhere.yaml", "E101")]
)
def test_a_wrong_office_is_refused(office, code):
    with pytest.raises(cr.SpecError, match=code):
        cr.papers(scored(BLOC), office=office)


def with_template(folder, *runs):
    document = docx.Document()
    paragraph = document.add_paragraph()
    for text in runs:
        paragraph.add_run(text)
    document.save(folder / "bien-ban.docx")
    return cr.papers(scored(BLOC), templates=folder)["bien-ban.docx"]


def test_a_field_may_be_split_and_quoted_as_word_does(tmp_path):
    assert word_text(with_template(tmp_path, "{", "{ uni", "ts[0][“total”] }", "}")) == "986,25"


@pytest.mark.parametrize(
    "field",
    ["{{ titel }}", "{{ title.__class__ }}", "{{ title.center(9) }}", "{{ title * 9 }}", "{% include 'a' %}", "{% if title %}",
     "{{ title.title }}", "{{ units.count }}", "{{ units['count'] }}", "{{ attendance }}", "{{ title | safe }}", "{% for a in title %}" * 4 + "{% endfor %}" * 4],
)  # fmt: skip
def test_a_template_can_only_show_loop_and_choose(tmp_path, field):
    with pytest.raises(cr.ReportError, match="E563"):
        with_template(tmp_path, field)


@pytest.mark.parametrize(
    ("name", "code"), [("bienban.docx", "E564"), ("~$en-ban.docx", "E565"), ("bien-ban.docx", "E901")]
)
def test_no_template_is_passed_over(tmp_path, name, code):
    (tmp_path / name).write_text("no Word file")
    with pytest.raises(cr.ReportError, match=code):
        cr.papers(scored(BLOC), templates=tmp_path)["bien-ban.docx"]


def test_the_command_keeps_what_somebody_typed(tmp_path, capsys):
    out = tmp_path / "Van ban 15.12"
    command = ["papers", str(SPECS / CLUSTER), "--out", str(out), "--templates", str(tmp_path), "--only"]
    assert run(["templates", "--out", str(tmp_path)]) == 0
    assert run([*command, "bien-ban"]) == 0
    minutes = out / "bien-ban.docx"
    assert minutes.read_bytes() == cr.papers(scored(CLUSTER), office=SPECS / CLUSTER)["bien-ban.docx"]
    minutes.write_text("typed")
    assert run([*command, "b"]) == 1
    assert [file.read_text() for file in out.iterdir()] == ["typed"]
    assert run([*command, "bien-ban", "--replace"]) == 0
    assert run([*command, "quyet-dinh"]) == 1
    assert re.findall(r"E56\d", capsys.readouterr().err) == ["E567", "E566"]


def test_other_commands_use_the_office(tmp_path):
    folder = str(SPECS / CLUSTER)
    for name in ("a.xlsx", "a.csv"):
        assert run(["score", folder, "--out", str(tmp_path / name)]) == 0
    for name in ("a.docx", "a.html"):
        assert run(["explain", folder, "an-minh", "--out", str(tmp_path / name)]) == 0
    cells = {cell for row in openpyxl.load_workbook(tmp_path / "a.xlsx").active.values for cell in row}
    assert {"CỤM THI ĐUA SỐ 1", "TRƯỞNG CỤM", "NGƯỜI LẬP BIỂU"} <= cells
    assert (tmp_path / "a.csv").read_bytes().startswith(b"unit,")
    assert "CỤM THI ĐUA SỐ 1" in word_text((tmp_path / "a.docx").read_bytes())
    assert "vượt 88,2%" in (tmp_path / "a.html").read_text(encoding="utf-8")


def test_the_workbook_keeps_to_the_rules_of_excel():
    title = " ".join(f"từ{n}" for n in range(400))
    data = cr.render(revenue({"Trung tâm Y tế khu vực xã Ea H'leo": (1, 1)}, "80 ngày thi đua", title), "xlsx")
    for sheet in openpyxl.load_workbook(BytesIO(data)):
        assert sheet.oddFooter.left.size == 8
        assert all(row.height < 409 for row in sheet.row_dimensions.values())
    assert " ".join(row[1] for row in worksheets(data)["Nội dung 1"][1:-1]).split() == title.split()


def test_a_large_bloc_has_standings_and_no_accounts():
    standings = revenue({f"Xã {n}": (n, 100) for n in range(200)})
    page = cr.render(standings, "html")
    assert len(page) < 200_000
    assert b"covenant-rules explain" in page
    sheets = worksheets(cr.render(standings, "xlsx"))
    assert list(sheets) == ["Xếp hạng", "Nội dung 1", "Nguồn tính"]
    assert sheets["Nội dung 1"][-2] == ["199", "Xã 1", "1.00", "1.00"]
    report = word_text(cr.papers(standings)[REPORT])
    in_annex = [n for n in range(200) if f"Xã {n}\n100\n{n}\n{n}%" in report]
    assert in_annex == [195, 196, 197, 198, 199]
    *_, chair, signatures = word_tables(cr.papers(standings)["bien-ban.docx"])
    assert chair[0][1].startswith("CHỦ TỌA")
    assert (signatures[0][-1], signatures[-1][1]) == ("Chữ ký", "Xã 199")


def test_half_a_year_is_reported_against_the_whole_plan():
    """The figures are those of the province's article of 18/07/2018."""
    text = paper("kien-giang/tinh/2018-illustration", "bao-cao-so-ket.docx")
    assert "\n19.972\n" in text
    assert "Đạt 57,06% kế hoạch (35.000), vượt 7,06 điểm phần trăm so với tiến độ phải đạt 50%" in text
    assert "Kiên Giang\nTăng 8,52% so với kỳ trước, vượt 0,52 điểm phần trăm" in text
    assert "7.200, đạt 48% kế hoạch (15.000)" in text  # 4.100 of 8.000 and 3.100 of 7.000


def test_the_units_do_not_sign_the_minutes_of_a_council():
    assert "HUYỆN AN BIÊN" in paper(CLUSTER, "bien-ban.docx")
    assert "HUYỆN AN BIÊN" not in paper("kien-giang/hoi-dong/2017-illustration", "bien-ban.docx")


@pytest.mark.parametrize(("words", "may_break"), [(300, False), (900, True)])
def test_a_row_breaks_only_where_no_page_holds_it(words, may_break):
    data = cr.papers(revenue({"A": (1, 1)}, criterion="việc " * words))["giao-uoc.docx"]
    row = docx.Document(BytesIO(data)).tables[-1].rows[-1]
    assert ("cantSplit" not in row._tr.xml) is may_break


def test_a_long_ranking_is_signed_under_its_last_units():
    data = cr.render(revenue({f"Xã {n}": (n, 200) for n in range(110)}), "xlsx")
    sheet = openpyxl.load_workbook(BytesIO(data)).active
    last_page = [row[1] for row in list(sheet.values)[sheet.row_breaks.brk[-1].id :]]
    assert "Xã 4" in last_page
    assert len(last_page) <= 60


def test_the_demo_leaves_a_folder_to_edit_and_keeps_the_edits(tmp_path, capsys):
    folder = tmp_path / "vi-du" / CLUSTER
    folder.mkdir(parents=True)
    (folder / "office.yaml").write_text("name: Cụm 9", encoding="utf-8")
    assert run(["demo", "cum-1", "--out", str(tmp_path / "demo.html")]) == 0
    assert str(folder.relative_to(tmp_path)) in capsys.readouterr().out
    assert "CỤM 9" in word_text(cr.papers(cr.score(cr.load(folder)), office=folder)["bien-ban.docx"])


def test_members_are_found_by_name_and_only_once():
    standings = revenue({"Xã Tân Thành": (1, 1), "Xã Tân Thạnh": (1, 2)})
    members = {"xã Tân Thạnh": {"title": "Chủ tịch"}}
    attendance = word_tables(cr.papers(standings, office={"members": members})["bien-ban.docx"])[1]
    assert [row[2] for row in attendance[1:]] == ["", "Chủ tịch"]
    with pytest.raises(cr.SpecError, match="E569"):
        cr.papers(standings, office={"members": {**members, "u1": {}}})


def test_the_command_warns_of_papers_without_figures(tmp_path, capsys):
    folder = shutil.copytree(SPECS / "bac-giang/noi-chinh/2019", tmp_path / "year")
    command = ["papers", str(folder), "--out", str(tmp_path), "--replace", "--only"]
    assert run([*command, "bien-ban"]) == 0
    (folder / "reports.csv").unlink()
    assert run([*command, "giao-uoc"]) == 0
    assert run([*command, "bien-ban"]) == 0
    assert re.findall(r"W57\d", capsys.readouterr().err) == ["W571", "W570"]


def test_a_proposal_for_several_blocs_gives_each_unit_its_own_rank():
    police = "Công an tỉnh Kiên Giang: đạt 986,25 điểm, xếp thứ nhất trong 6 đơn vị của Khối thi đua số 1"
    text = word_text(cr.papers([scored(BLOC), scored(CLUSTER)])["to-trinh.docx"])
    assert text.index(police) < text.index("Huyện An Biên: đạt 892,50") < text.index("2. Bằng khen")
    assert police in paper("kien-giang/hoi-dong/2017-illustration", "to-trinh.docx")


def test_the_check_code_of_a_province_follows_the_reports_of_its_blocs(tmp_path):
    def footer():
        standings = cr.score(cr.load(tmp_path / "kien-giang/hoi-dong/2017-illustration"))
        return docx.Document(BytesIO(cr.papers(standings)["bien-ban.docx"])).sections[0].footer.paragraphs[0].text

    shutil.copytree(SPECS / "kien-giang", tmp_path / "kien-giang")
    before = footer()
    reports = tmp_path / CLUSTER / "reports.csv"
    reports.write_bytes(reports.read_bytes().replace(b"jobs_found,1882", b"jobs_found,1881"))
    assert footer() != before


def test_the_proposal_gives_the_words_of_a_rule_with_two_comparisons_once():
    assert paper("an-giang/cap-xa/2026-illustration", "to-trinh.docx").count("hoàn thành 58/58 nhiệm vụ") == 1


def test_the_covenant_states_classes_and_awards():
    text = paper("nam-dinh/noi-chinh/2023-illustration", "giao-uoc.docx")
    assert "Xếp loại “Tốt” đối với đơn vị có tổng điểm từ 80 đến dưới 90 điểm." in text
    assert "“Cờ thi đua của UBND tỉnh” cho đơn vị xếp thứ nhất. Số lượng tối đa là 01 đơn vị." in text


def test_an_account_shows_the_factor_of_its_scaling():
    standings = scored("kien-giang/tinh/2018-illustration")
    (result,) = (result for result in standings if result.title.vi == "Khối thi đua số 1")
    assert "(26,69 × 70 / 30 ≈ 62,28): +62,28" in result.ledger.text("vi")  # 17,85 and 8,84 of the 30 points that apply


def test_a_head_is_told_the_class_of_the_body_that_limits_theirs():
    text = paper(STAFF, "mau-02-ba-mai.docx")
    assert re.search("Xã An Bình.*Hoàn thành tốt nhiệm vụ", text)
    assert "to-chuc" not in text


def test_the_minutes_say_why_a_unit_is_classed_under_its_points():
    text = paper("nghi-dinh-335/2026/to-chuc", "bien-ban.docx")
    assert "Yêu cầu: có số liệu “Tỷ lệ nhiệm vụ vượt mức” từ 30% trở lên. Thực tế: 25%" in text
    assert re.search("Chi cục N.*vi phạm “Kết luận sai phạm", text)


@pytest.mark.slow
def test_the_command_frees_each_document(tmp_path):
    def count_documents():
        return sum(type(value) is docx.package.Package for value in gc.get_objects())

    write_officials(tmp_path, 6, "csv")
    gc.collect()
    before = count_documents()
    gc.disable()  # as good as the threshold that commands set
    try:
        assert run(["papers", str(tmp_path), "--only", "mau-02", "--out", str(tmp_path / "papers")]) == 0
        assert count_documents() - before <= 2
    finally:
        gc.enable()
