"""The board's summary of the blocs, at mid-year and against the same months of last year."""

from io import BytesIO
from zipfile import ZipFile

import pytest

from covenant_rules_server.models import Year

from .people import Bloc, account

pytestmark = pytest.mark.slow
UNITS = ("xa-a", "xa-b", "xa-c")


def publish_mid_year(bloc, head, trees):
    bloc.round = bloc.year.rounds.get(kind="midyear")
    for unit in UNITS:
        bloc.enter(unit).fill(unit, {"rate": "40", "trees": trees, "plan": "có"}, then="hand-in")
    head.at(bloc.round).approve(*UNITS)
    head.publish()


def test_the_board_gets_the_mid_year_summary_against_the_same_months(bloc):
    head = bloc.enter("@head")
    bloc.set(**{"add-midyear": "on"})
    publish_mid_year(bloc, head, "200")
    head.at(bloc.year.final_round()).approve(*UNITS)
    head.publish()
    head.post("next-year")
    publish_mid_year(Bloc(Year.objects.get(edition="2027")), head, "250")
    board = account("ban", (None, "board", ""))

    paper = board.get("/board?edition=2027&paper=midyear").content

    text = ZipFile(BytesIO(paper)).read("word/document.xml").decode()
    assert "(3 đơn vị): 750; tăng 150 (25%) so với cùng kỳ năm trước (600)" in text
    assert len(board.get("/board?edition=2026").main.xpath(".//a[contains(@href, 'paper=')]")) == 2


def test_a_province_gets_its_summary(bloc):
    head = bloc.enter("@head")
    head.approve(*UNITS)
    head.publish()
    board = account("ban", (None, "board", ""))
    board.open_year("Toàn tỉnh", starter="toan-tinh")
    (choice,) = board.get("setup/links/blocs").main.xpath(".//input[starts-with(@name, 'bloc:')]/@name")
    board.change("setup/links/blocs", {choice: "on"})

    paper = board.get("papers?name=tong-hop.docx").content

    assert "(3 đơn vị): " in ZipFile(BytesIO(paper)).read("word/document.xml").decode()
