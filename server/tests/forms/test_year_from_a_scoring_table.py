"""From a Word table to a year, and on to the next, in the browser alone."""

import subprocess
import sys

import covenant_rules as cr
import pytest

from covenant_rules_server.models import Audience, Figure, Year
from covenant_rules_server.state.renames import doubts
from covenant_rules_server.state.snapshots import Snapshot

from ..conftest import DECREE, SMALL
from ..people import UNITS, Bloc, account, edit, upload, word_table

SCORES = {"1.1": "35,5", "1.2": "30", "2.1": "15", "2.2": "9,5"}


@pytest.fixture
def secretary(database):
    person = account("thu-ky", (None, "admin", ""))
    person.submit(
        "/years/new", {"title": "Cụm 1", "edition": "2026", "covenant": upload("Bảng điểm.docx", word_table())}
    )
    person.bloc = Bloc(Year.objects.get())
    person.at(person.bloc.round).submit(
        "setup/units", {"names": "1.\tXã Tân Thạnh\r\n\r\n2) Xã Tân Thành\r\n\uf02d Phường 3"}
    )
    return person


def hand_in_table(secretary, unit, scores):
    page = secretary.post(f"units/{unit}/upload", {"report": upload("Tự chấm (1).docx", word_table(scores))})
    secretary.fill(unit, page=page)


def test_pasted_units_are_scored_from_their_filled_tables(secretary):
    titles = Snapshot.of(secretary.bloc.round).rules.titles
    assert {unit: title.vi for unit, title in titles.items()} == {
        "xa-tan-thanh": "Xã Tân Thạnh",
        "xa-tan-thanh-2": "Xã Tân Thành",
        "phuong-3": "Phường 3",
    }
    assert "có hai lần" in secretary.submit("setup/units", {"names": "phường 3"}).text
    assert "có hai lần" in secretary.submit("setup/units", {"names": "Xã Tân Hòa\nXã Tân Hoà"}).text
    hand_in_table(secretary, "phuong-3", SCORES)
    typed = {"name": "Phường Ba", "because": "mới lập", "first": "2026-03-01"}
    secretary.change("setup/units/phuong-3", typed, {"units:phuong-3": "phuong-3"})
    result = secretary.verified()["phuong-3"]
    assert (result.title.vi, result.total, result.status) == ("Phường Ba", 90, "excluded")


@pytest.mark.parametrize(
    ("typed", "answer", "points"),
    [
        ({"way": "entered"}, "7,25", "7,25"),
        ({"way": "yes_no", "points": "12"}, "có", "12"),
        ({"way": "percent"}, "85", "8,5"),
        ({"way": "declining", "each": "1,5"}, "2", "7"),
        ({"way": "bonus", "each": "2", "at_most": "5", "points": "0"}, "3", "5"),
        ({"way": "rising", "each": "4"}, "0", "0"),
        ({"way": "rising", "each": "4"}, "3", "10"),
        ({"way": "penalty", "each": "2"}, "3", "4"),
    ],
)
def test_ways_to_settle_a_criterion(secretary, typed, answer, points):
    assert "Đã lưu" in secretary.submit("setup/criteria/2.2", typed).text
    (line,) = Snapshot.of(secretary.bloc.round).rules.bloc.covenant.nodes["2.2"].items[-1:]
    assert f"Chế độ báo cáo {points} /" in secretary.fill("phuong-3", {line.measures[0]: answer}, "theo sổ").text


def test_a_bonus_gives_no_standard_points_for_nothing(secretary):
    assert secretary.submit("setup/criteria/2.2", {"way": "bonus", "each": "1", "at_most": "10"}).main.xpath(
        ".//*[@id='id_points_error']"
    )


def test_an_edit_over_an_unseen_one_is_refused(secretary):
    stale = secretary.get("setup/criteria/2.1")
    assert "Chế độ báo cáo" not in secretary.submit("setup/criteria/2.2", {"way": "removed"}).text
    assert "vừa được sửa" in secretary.submit(stale, {"points": "30"}).text


def test_a_renumbered_table_moves_figures_by_their_titles(secretary):
    hand_in_table(secretary, "phuong-3", SCORES | {"1.1": "25"})
    page = secretary.submit("setup/upload", {"covenant": upload("moi.docx", word_table(first=[("Giảm nghèo", 10)]))})
    secretary.submit(page)
    criteria = secretary.verified()["phuong-3"].card.criteria
    assert [criteria[name].points.exact for name in ("1.1", "1.2", "1.3")] == [None, 25, 30]


def test_a_count_of_cases_does_not_become_points_with_a_new_table(secretary):
    secretary.change("setup/criteria/2.2", {"way": "declining", "each": "1,5"})
    (cases,) = Snapshot.of(secretary.bloc.round).rules.bloc.covenant.nodes["2.2"].items[-1].measures
    secretary.fill("phuong-3", {cases: "2"}, "theo sổ")

    secretary.change("setup/upload", {"covenant": upload("moi.docx", word_table(first=[("Giảm nghèo", 10)]))})

    assert secretary.verified()["phuong-3"].card.criteria["2.2"].points.exact == 10 - 2 * 1.5


def test_a_count_that_keeps_its_id_and_title_but_not_its_unit_is_asked_about(bloc):
    old = Snapshot.of(bloc.round).rules
    parts = cr.definition(old.bloc)
    reported = set(Figure.objects.values_list("measure", flat=True))
    name, measure = next(
        (name, one)
        for name, one in parts["covenant"]["measures"].items()
        if one["unit"] == "count" and name in reported
    )
    measure["unit"] = "number"

    (doubt,) = doubts(bloc.year, old, old.replace(covenant=parts["covenant"]))

    assert (doubt.old, doubt.moved_to, list(doubt.candidates)) == (name, "", [name])


def test_a_later_covenant_with_task_lists_makes_the_year_one_of_persons(database):
    head = account("thu-ky", (None, "admin", ""))
    head.open_year("Cụm 1", covenant=upload("Bảng điểm.docx", word_table()))
    Year.objects.update(audience=Audience.SUMMARY)
    assert Year.objects.get().shares_figures

    head.at(Bloc(Year.objects.get()).round).change(
        "setup/upload", {"covenant": upload("covenant.yaml", (DECREE / "covenant.yaml").read_text("utf-8"))}
    )

    year = Year.objects.get()
    assert (year.rates_persons, year.shares_figures, year.audience) == (True, False, Audience.MEMBERS)


def test_open_rows_stay_until_they_are_settled(secretary):
    table = "TT;Nội dung;Điểm\n1;Dự họp;4\n2;Gửi báo cáo;6\n;Tổng cộng;12"
    assert "dòng chưa rõ" in secretary.submit("setup/upload", {"covenant": upload("bang.csv", table)}).text
    page = secretary.change("setup/open-rows", {"scale": "10", "row-0": "on", "row-1": "on"})
    assert "Tổng điểm chuẩn: 10." in page.text
    assert "dòng chưa rõ" not in page.text


def test_awards_go_down_the_ranks(secretary):
    secretary.submit("setup/awards", {"name": "Cờ", "passes": ">= 2/3", "order": "rank", "clean_record": "on"})
    secretary.submit("setup/awards", {"name": "Bằng khen", "places": "2", "least": "80,5"})
    for unit, points in (("phuong-3", "40"), ("xa-tan-thanh", "26"), ("xa-tan-thanh-2", "25")):
        hand_in_table(secretary, unit, SCORES | {"1.1": points})
    secretary.submit("votes", {"@present:phieu-co": "3", "phuong-3:phieu-co": "2"})
    assert secretary.bloc.awards() == {"phuong-3": "co", "xa-tan-thanh": "bang-khen"}
    secretary.submit(secretary.submit("setup/awards/remove", {"award": "co"}))
    assert secretary.bloc.awards() == {"phuong-3": "bang-khen", "xa-tan-thanh": "bang-khen"}


@pytest.mark.parametrize(
    ("name", "content"), [("a.docx", "PK?"), ("a.xlsx", "x"), ("a.pdf", "%PDF-1.4"), ("a.yaml", str(SMALL))]
)
def test_a_file_that_is_no_table_opens_no_year(database, name, content):
    page = account("thu-ky", (None, "admin", "")).submit(
        "/years/new", {"title": "Cụm 1", "covenant": upload(name, content)}
    )
    assert page.main.find_class("error")
    assert (page.form()[1]["title"], Year.objects.count()) == ("Cụm 1", 0)


@pytest.mark.slow
def test_the_workbook_of_a_year_is_taken(database, tmp_path):
    (tmp_path / "bang.docx").write_bytes(word_table())
    subprocess.run(
        [sys.executable, "-m", "covenant_rules", "import", "bang.docx", "--out", "."], cwd=tmp_path, check=True
    )
    workbook = upload("cua khoi.xlsx", (tmp_path / "covenant.xlsx").read_bytes())
    page = account("thu-ky", (None, "admin", "")).submit("/years/new", {"title": "Cụm 1", "covenant": workbook})
    assert "Cộng các nội dung: 100" in page.text
    assert Snapshot.of(Year.objects.get().final_round()).rules.bloc.covenant.id == "bang"


def test_next_year_has_the_people_and_dates_and_no_figure(bloc):
    clerk = account("can-bo", (bloc.year, "unit", "xa-a"))
    bloc.set(**{f"{bloc.round.pk}-due": "2028-02-29", "peers": "evidence"})
    head = bloc.enter("@head")
    head.approve(*UNITS)
    head.publish()
    assert [head.post("next-year").status for _ in range(2)] == [200, 409]
    successor = Bloc(Year.objects.get(edition="2027"))
    rules = Snapshot.of(successor.round).rules_with_facts.bloc
    assert (str(successor.round.due), successor.year.peers, rules.covenant.year.first.year) == (
        "2029-02-28",
        "evidence",
        2027,
    )
    assert not rules.awards.year.ballots
    assert not Figure.objects.filter(round__year=successor.year).exists()
    clerk.at(successor.round).fill("xa-a", {"rate": "60", "trees": "1", "plan": "có"})
    assert (bloc.total("xa-a"), head.at(successor.round).verified()["xa-a"].total) == (95, 50)
    assert head.get("papers?name=bao-cao-tong-ket.docx").status == 200


def test_last_year_is_the_baseline_of_the_year_end_only(database, folder):
    edit(
        folder / "covenant.yaml",
        "  plan:",
        "  trees_before: {title: Số cây năm trước, unit: count, low: 0, high: 10000000}\n  plan:",
    )
    edit(folder / "covenant.yaml", "value: trees", "value: trees_before")
    head = Bloc.from_folder(folder).enter("@head")
    head.post("next-year")
    bloc = Bloc(Year.objects.get(edition="2027"))
    bloc.enter("xa-a").fill("xa-a", {"rate": "60", "plan": "có"})
    assert bloc.total("xa-a") == 30 + 40 + 10
    bloc.round = bloc.year.rounds.get(kind="midyear")
    bloc.enter("xa-a").fill("xa-a", {"rate": "60", "plan": "có", "trees_before": "700"})
    assert (bloc.total("xa-a"), head.at(bloc.round).verified()["xa-a"].total) == (50, 50)


def test_columns_are_chosen_on_the_page(secretary):
    table = "Điểm;Nội dung;TT\n4;Dự họp;1\n6;Gửi báo cáo;2"
    assert "--" not in secretary.submit("setup/upload", {"covenant": upload("bang.csv", table), "tables": "2"}).text
    page = secretary.change(
        "setup/upload", {"covenant": upload("bang.csv", table), "text_column": "2", "points_column": "1"}
    )
    assert "Cộng các nội dung: 10." in page.text
    assert page.main.find(".//h3/a").text.strip() == "Các tiêu chí"


@pytest.mark.parametrize("cell", ["", "#DIV/0!", "khoảng 4"])
def test_a_row_without_readable_points_is_not_lost_silently(secretary, cell):
    table = f"TT;Nội dung;Điểm\n1;Dự họp;{cell}\n2;Gửi báo cáo;6\n;Tổng cộng;10"
    assert "dòng chưa rõ" in secretary.change("setup/upload", {"covenant": upload("bang.csv", table)}).text


def test_what_can_be_entered_follows_the_points(secretary):
    secretary.change("setup/criteria/2.1", {"points": "25"})
    secretary.change("setup/criteria/2.2", {"points": "5"})
    page = secretary.fill("phuong-3", {"2.1": "24", "2.2": "6"}, "theo sổ")
    assert ("24 / 25" in page.text, "1 mục chưa lưu được" in page.text) == (True, True)


def test_a_target_keeps_its_unit_of_measure_and_its_criterion_for_one_year(secretary):
    bloc = secretary.bloc
    secretary.change("setup/criteria/1.1", {"way": "registered"})
    secretary.at(bloc.year.rounds.get(kind="targets"))
    secretary.fill(
        "phuong-3",
        {"slot:1.1:title": "Thu (triệu đồng)", "slot:1.1:target": "1200 triệu", "slot:1.1:way": "proportional"},
        "x",
    )
    assert (
        "1.200.000"
        in secretary.fill("xa-tan-thanh", {"slot:1.1:target": "1200000"}, "x").text + secretary.get("history").text
    )
    page = secretary.approve("phuong-3", "xa-tan-thanh", "xa-tan-thanh-2")
    assert all(
        words in page.text for words in ("Thạnh, tiêu chí 1.1: ghi đủ", "Thành chưa ghi chỉ tiêu", "Đã phê duyệt: 1")
    )
    assert "30 / 40" in secretary.at(bloc.round).fill("phuong-3", {"ket-qua-1.1": "900 triệu"}, "x").text
    assert bloc.figure("phuong-3", "ket-qua-1.1").value == "900"
    secretary.change("setup/upload", {"covenant": upload("moi.docx", word_table(first=[("Giảm nghèo", 20)]))})
    assert secretary.verified()["phuong-3"].card.criteria["1.2"].points.exact == 15
    secretary.change("setup/units/xa-tan-thanh", {"because": "mới lập"})
    assert "Vẫn không xếp hạng" in secretary.post("next-year").text
    (line,) = (
        Snapshot.of(Year.objects.get(edition="2027").final_round()).rules.registrations["phuong-3"].slots["1.2"].lines
    )
    assert (line.title.vi, "target" in line.settings) == ("Thu (triệu đồng)", False)
