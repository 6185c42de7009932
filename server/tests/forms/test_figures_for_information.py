"""A bloc asks for a figure without points, and goes through June and December with one blank."""

import re

import pytest

from covenant_rules_server.state.snapshots import Snapshot

from ..pages import text_of
from ..people import account
from ..publishing import totals
from ..uploaded_tables import table

ROWS = ("Nhiệm vụ;60;", "Phong trào;40;", "Tiền thu hồi;;")
SENTENCE = "Hỏi “Tiền thu hồi (triệu đồng)”, cộng lại: không tính điểm"
MARKS = {"xa-a": "50", "xa-b": "40", "xa-c": "55"}


def open_bloc():
    head = account("thu-ky", (None, "admin", ""))
    bloc = head.open_year("Khối", covenant=table(*ROWS))
    head.change("setup/units", {"names": "Xã A\nXã B\nXã C"})
    head.change("setup/criteria/3", {"wording": SENTENCE})
    return head, bloc


def measures(bloc):
    return [name for line in Snapshot.of(bloc.round).rules.bloc.covenant.lines for name in line.measures]


@pytest.mark.slow
def test_june_and_december_add_it_up_and_name_the_blank(database):
    head, bloc = open_bloc()
    task, movement, money = measures(bloc)
    clerks = {unit: account(unit, (bloc.year, "unit", unit)) for unit in MARKS}
    stages = [
        (bloc.year.rounds.get(kind="midyear"), "", ("20,5", "3", ""), "23,5"),
        (bloc.round, "30", ("120,5", "33,25", ""), "153,75"),
    ]
    for round_, mark, amounts, total in stages:
        for unit, amount in zip(MARKS, amounts, strict=True):
            figures = {task: MARKS[unit], movement: mark, money: amount}
            assert "Đã nộp phiếu" in clerks[unit].at(round_).fill(unit, figures, then="hand-in").text
        head.at(round_).approve(*MARKS)
        assert "Vẫn công bố" not in head.submit("", {"pressed": ""}, having="publish").text
        name = re.search(r"name=(bao-cao[\w.-]+)", head.get("papers").content.decode())[1]
        report = text_of(head.get(f"papers?name={name}").content)
        assert f"{total} triệu đồng. Có 1/3 đơn vị để trống: Xã C." in report
    assert totals(head) == {"Xã A": 80, "Xã B": 70, "Xã C": 85}


def test_it_keeps_its_measure_when_its_page_is_saved_again(database):
    head, bloc = open_bloc()
    before = measures(bloc)
    head.change("setup/criteria/3", {"title": "Thu hồi sau thanh tra"})

    assert measures(bloc) == before


def test_the_review_before_handing_in_shows_the_blank(database):
    _, bloc = open_bloc()
    clerk = account("xa-a", (bloc.year, "unit", "xa-a")).at(bloc.round)

    assert "Tiền thu hồi (triệu đồng) —" in clerk.get("units/xa-a/review").text
