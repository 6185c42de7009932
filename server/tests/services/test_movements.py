"""A themed movement is opened, linked and carried on; figures are said to add up."""

from pathlib import Path

import pytest

from covenant_rules_server.models import Year
from covenant_rules_server.state.ready_indicators import ready_indicators
from covenant_rules_server.state.snapshots import Snapshot

from ..pages import text_of
from ..people import account, upload
from ..publishing import publish
from ..slot_years import register, set_rule, year_with_slots

pytestmark = pytest.mark.slow
YEAR = Path(__file__).parents[3] / "specs/mau/cum-xa/2026/covenant.yaml"
TABLE = "TT;Nội dung;Điểm\n1;Làm đường;60\n2;Trồng cây;40"


@pytest.fixture
def board(database):
    return account("ban", (None, "board", ""))


def covenant_of(round_):
    return Snapshot.of(round_).rules.bloc.covenant


@pytest.mark.parametrize(("last_day", "runs_on"), [("2026-04-29", False), ("2028-12-31", True)])
def test_the_next_year_keeps_only_a_running_movement(board, last_day, runs_on):
    drive = board.open_year("Đợt xuân", covenant=upload("bang.csv", TABLE), first_day="2026-03-01", last_day=last_day)
    assert covenant_of(drive.round).themed
    assert [round_.kind for round_ in drive.round.year.rounds.all()] == (["midyear", "final"] if runs_on else ["final"])
    board.change("setup/units", {"names": "Xã A"})
    board.fill("xa-a", {"points:1": "45", "points:2": "36"}, "theo sổ")
    number = publish(board, drive)
    board.open_year("Cụm xã", covenant=upload("covenant.yaml", YEAR.read_bytes()))
    board.change("setup/units", {"names": "Xã A"})
    board.change(f"setup/links/new?source={number}", {"take": "percent:", "into": "figures:drive"})

    page = board.post("next-year")

    following = Snapshot.of(Year.objects.get(edition="2027").final_round()).rules.bloc
    linked = [figure.value.exact for figure in following.links.figures_of("xa-a", "final").values()]
    assert linked == ([81] if runs_on else [])
    assert ("nối lại" in page.text) != runs_on


def test_the_page_of_a_criterion_says_what_adds_up(board):
    year = board.open_year("Cụm xã", covenant=upload("covenant.yaml", YEAR.read_bytes()))
    board.change("setup/criteria/1.2", {"merge:income": "sum"})
    board.change("setup/criteria/1.1", {"name": "Đường mới"})
    assert [measure.merge for measure in covenant_of(year.round).measures.values()] == ["sum", "sum", None]


def test_the_row_of_a_target_says_that_it_adds_up(database):
    head, clerk, end = year_with_slots()
    set_rule(head)
    register(head, clerk, title="Trồng rừng", unit="ha", way="higher", target="40", merge="sum")
    assert covenant_of(end).measures["ket-qua-2.1"].merge == "sum"


def test_namesakes_in_the_list_name_their_articles():
    indicators = ready_indicators()
    assert indicators["communes.commune_area"].label.endswith("Điều 6)")
    assert indicators["communes.ward_area"].label.endswith("Điều 7)")


def open_movement(board, last_day):
    drive = board.open_year("Nhà ở", covenant=upload("bang.csv", TABLE), first_day="2026-01-01", last_day=last_day)
    board.change("setup/units", {"names": "Xã A"})
    return drive


def report_at(board, bloc, kind, points):
    bloc.round = bloc.year.rounds.get(kind=kind)
    board.at(bloc.round)
    if bloc.progress("xa-a").status == "approved":
        board.post("units/xa-a/send-back", {"reason": "báo cáo lại", "revoke": ""})
    board.fill("xa-a", {"points:1": points, "points:2": "36"}, "theo sổ")
    return publish(board, bloc)


def test_a_later_summary_takes_the_round_that_a_movement_published_last(board):
    movement = open_movement(board, "2030-12-31")
    report_at(board, movement, "midyear", "10")
    report_at(board, movement, "final", "20")
    cluster = board.open_year("Cụm xã", edition="2027", covenant=upload("bang.csv", TABLE))
    board.change("setup/units", {"names": "Xã A"})
    report_at(board, cluster, "midyear", "30")

    def summary():
        return text_of(board.get("/board?edition=2027&paper=midyear").content)

    assert "là của đợt tổng kết của phong trào. Phong trào chưa kết thúc" in summary()
    report_at(board, movement, "midyear", "25")
    assert "là của đợt sơ kết của phong trào" in summary()


@pytest.mark.parametrize(("last_day", "is_told"), [("2030-12-31", True), ("2026-04-29", False)])
def test_copying_a_long_movement_to_next_year_gets_a_warning(board, last_day, is_told):
    open_movement(board, last_day)

    assert ("kéo dài phong trào" in board.post("next-year").text) == is_told


def test_the_board_sees_which_blocs_rest_on_a_corrected_source(board):
    drive = open_movement(board, "2026-04-29")
    number = report_at(board, drive, "final", "45")
    cluster = board.open_year("Cụm xã", covenant=upload("covenant.yaml", YEAR.read_bytes()))
    board.change("setup/units", {"names": "Xã A"})
    board.change(f"setup/links/new?source={number}", {"take": "percent:", "into": "figures:drive"})
    board.fill("xa-a", {"roads": "5", "income": "60"}, "theo sổ")

    def is_told():
        page = "có bản mới: Nhà ở · 2026" in board.get("/board").text
        paper = "thu hồi: Cụm xã (Nhà ở · 2026)." in text_of(board.get("/board?paper=1").content)
        warning = "còn tính theo kết quả cũ" in text_of(board.get("/board?paper=1&pressed=1").content)
        assert page == paper == warning
        return page

    publish(board, cluster)
    assert not is_told()
    newer = report_at(board, drive, "final", "15")
    assert is_told()
    (source,) = board.at(cluster.round).get("setup/links").main.xpath(".//select/@name")
    board.change("setup/links", {source: newer})
    assert is_told(), "its publication is still the old one"
    assert publish(board, cluster).isdecimal()
    assert not is_told()


def test_a_link_to_a_paper_shows_its_warnings_first(board):
    board.open_year("Cụm xã", covenant=upload("covenant.yaml", YEAR.read_bytes()))
    board.change("setup/units", {"names": "Xã A\nXã B"})
    board.change("setup/criteria/1.2", {"merge:income": ""})
    for unit in ("xa-a", "xa-b"):
        board.fill(unit, {"income": "60"}, "theo sổ")

    def follow(page, name):
        (address,) = page.main.xpath(f".//a[contains(@href, '{name}')]/@href")
        return board.get(f"papers{address}")

    page = follow(board.get("papers"), "bao-cao-tong-ket")
    assert "ghi số bình quân mỗi đơn vị" in page.text
    assert follow(page, "bao-cao-tong-ket").content.startswith(b"PK")
    assert board.get("papers?name=bao-cao-tong-ket.docx").content.startswith(b"PK")
    board.change("setup/criteria/1.2", {"merge:income": "mean"})
    assert follow(board.get("papers"), "bao-cao-tong-ket").content.startswith(b"PK")
