"""A themed movement is opened, linked and carried on; figures are said to add up."""

from pathlib import Path

import pytest

from covenant_rules_server.models import Year
from covenant_rules_server.state.ready_indicators import ready_indicators
from covenant_rules_server.state.snapshots import Snapshot

from .people import account, upload
from .test_links import publish
from .test_targets import register, set_rule, year_with_slots

pytestmark = pytest.mark.slow
YEAR = Path(__file__).parents[2] / "specs/mau/cum-xa/2026/covenant.yaml"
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
    assert [round_.kind for round_ in drive.round.year.rounds.all()] == ["final"]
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
