"""The board's summary of the blocs, at mid-year and against the same months of last year."""

import shutil
from io import BytesIO
from zipfile import ZipFile

import pytest

from covenant_rules_server.models import Year

from ..people import Bloc, account, edit, upload

pytestmark = pytest.mark.slow
UNITS = ("xa-a", "xa-b", "xa-c")


def paper_text(person, path):
    return ZipFile(BytesIO(person.get(path).content)).read("word/document.xml").decode()


def publish_round(bloc, kind, head, trees):
    bloc.round = bloc.year.rounds.get(kind=kind)
    for unit in UNITS:
        bloc.enter(unit).fill(unit, {"rate": "40", "trees": trees, "plan": "có"}, then="hand-in")
    head.at(bloc.round).approve(*UNITS)
    head.publish()


def test_the_board_gets_the_mid_year_summary_against_the_same_months(bloc):
    head = bloc.enter("@head")
    bloc.set(**{"add-midyear": "on"})
    publish_round(bloc, "midyear", head, "200")
    head.at(bloc.year.final_round()).approve(*UNITS)
    head.publish()
    head.post("next-year")
    publish_round(Bloc(Year.objects.get(edition="2027")), "midyear", head, "250")
    board = account("ban", (None, "board", ""))

    text = paper_text(board, "/board?edition=2027&paper=midyear")

    assert "của 3 đơn vị là 750; tăng 150 (25%) so với cùng kỳ năm trước (600)" in text
    assert len(board.get("/board?edition=2026").main.xpath(".//a[contains(@href, 'paper=')]")) == 2


def take_the_bloc(board):
    (choice,) = board.get("setup/links/blocs").main.xpath(".//input[starts-with(@name, 'bloc:')]/@name")
    board.change("setup/links/blocs", {choice: "on"})


def test_a_province_compares_with_last_year_only_for_those_who_may_read_it(bloc):
    head = bloc.enter("@head")
    head.approve(*UNITS)
    head.publish()
    board = account("ban", (None, "board", ""))
    province = board.open_year("Toàn tỉnh", starter="toan-tinh")
    take_the_bloc(board)
    board.change("setup/awards", {"name": "Cờ", "places": "", "group": "dan-dau"})
    board.approve(*UNITS)
    board.publish()
    head.post("next-year")
    publish_round(Bloc(bloc.year.successors.get()), "final", head, "250")
    board.at(province.round).post("next-year")
    year = province.year.successors.get()
    take_the_bloc(board.at(year.final_round()))
    newcomer = account("tham-dinh", (year, "appraiser", "")).at(year.final_round())

    assert "của 3 đơn vị là 750." in paper_text(newcomer, "papers?name=tong-hop.docx")
    assert "của 3 đơn vị là 750; giảm" in paper_text(board, "papers?name=tong-hop.docx")


def test_the_summary_has_a_running_movement_and_names_an_unpublished_bloc(bloc, folder, tmp_path):
    def other(name, *changes):
        copy = shutil.copytree(folder, tmp_path / name)
        for file in copy.glob("*.yaml"):
            file.write_text(file.read_text("utf-8").replace("khoi-thu", name), "utf-8")
        for old, new in [("Giao ước thi đua của khối thử", name), *changes]:
            edit(copy / "covenant.yaml", old, new)
        return Bloc.from_folder(copy)

    since_2024 = [('edition: "2026"', 'edition: "2024"\nthemed: true'), ("2026-01-01", "2024-01-01")]
    other("late")
    other("ended", *since_2024, ("2026-12-31", "2025-12-31"))
    for published in (bloc, other("running", *since_2024)):
        head = published.enter("@head")
        head.approve(*UNITS)
        head.publish()

    text = paper_text(account("ban", (None, "board", "")), "/board?edition=2026&paper=1")

    of_blocs, of_movements = text.split("THEO CHUYÊN ĐỀ")
    assert "chưa tính trong báo cáo này: late." in of_blocs
    assert "running" in of_movements
    assert "running" not in of_blocs
    assert "6 đơn vị" not in text


def test_a_bloc_of_quarters_is_not_called_unpublished_at_mid_year(bloc):
    bloc.set(**{"add-midyear": "on"})
    publish_round(bloc, "midyear", bloc.enter("@head"), "200")
    board = account("ban", (None, "board", ""))
    board.open_year("Khối quý", covenant=upload("bang.csv", "TT;Nội dung;Điểm\n1;Dự họp;100"), rhythm="q")

    assert "Khối quý" not in paper_text(board, "/board?paper=midyear")
    assert "Khối quý chấm theo tháng, quý" in board.get("/board?paper=midyear&pressed=1").text
