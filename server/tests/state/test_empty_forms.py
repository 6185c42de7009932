"""Nobody hands in or appraises a year-end form that asks nothing."""

import pytest

from covenant_rules_server.models import Publication
from covenant_rules_server.state.progress import progress_of_all

from ..decree import month_of_work, open_agency
from ..monthly import Office, class_rows
from ..people import ANSWERS, account, upload

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("any_database", "database")]

TOTALS = {"an": 90, "binh": 80, "chi": 70}


def statuses(office):
    return [progress.status for progress in progress_of_all(office.snapshot()).values()]


def published_quarters(count=4):
    office = Office(TOTALS, rhythm="q")
    for quarter in range(1, count + 1):
        office.close(f"q{quarter}", TOTALS)
    return office


def test_the_head_approves_the_year_end_with_one_press_once_all_periods_are_published():
    office = published_quarters(3)
    person = account("an", (office.year, "unit", "an")).at(office.round())
    assert statuses(office) == ["draft"] * 3

    office.close("q4", TOTALS)
    assert "Hiện bạn không có việc gì phải làm" in person.get().text
    assert "không cần nộp" in person.get("units/an").text
    assert "Phê duyệt 3 phiếu" in office.at().get().text
    office.head.submit("", {"appraised": ""}, having="approve")
    office.head.publish()
    assert {unit: total for unit, (total, _class) in office.published().items()} == TOTALS


def test_an_own_entry_or_sending_it_back_makes_it_an_ordinary_form():
    office = published_quarters()
    people = {unit: account(unit, (office.year, "unit", unit)).at(office.round()) for unit in ("an", "binh")}
    assert "Đã lưu 1 mục" in people["an"].fill("an", {"self_score:1": "30"}).text
    office.at().submit("units/binh", {"reason": "xem lại"}, having="send-back")
    assert statuses(office) == ["draft", "draft", "appraised"]

    for unit, person in people.items():
        person.hand_in(unit)
    assert statuses(office) == ["submitted", "submitted", "appraised"]


def test_a_withdrawn_period_is_waited_for_again():
    office = published_quarters()
    office.head.post(f"/results/{Publication.objects.last().pk}", {"audience": "withdrawn"})

    assert statuses(office) == ["draft"] * 3


def test_months_count_as_published_within_their_quarters():
    office = Office(["an"], classes=class_rows() | {"rhythm": "quarter"})
    for month in range(1, 13):
        office.fill(f"t{month}", {"an": 90})
        office.approve(f"t{month}")
    for quarter in office.year.rounds.filter(period__startswith="q"):
        assert "/results/" in office.head.at(quarter).publish().url

    assert statuses(office) == ["appraised"]


def test_under_the_decree_a_short_year_needs_no_form_and_the_page_says_who_gets_no_class():
    head, agency = open_agency(leaders="")
    for person in ("an", "binh"):
        head.change(f"setup/units/{person}", {"first": "2025-12-01"})
    head.post("setup/confirm", {"no-head": ""})
    head.at(agency.year.rounds.get(period="t12"))
    for person in ("an", "binh"):
        head.submit(f"units/{person}", month_of_work(12, 10), having="seen")
    head.approve("an", "binh")
    head.publish()
    assert agency.statuses() == ["appraised"] * 2  # nobody was there in the months that are not published

    head.at(agency.round).submit("", {"appraised": ""}, having="approve")
    page = head.submit("", having="publish")
    assert "Chưa công bố, vì những tên nêu trên sẽ không có xếp loại" in page.text
    (link,) = page.main.xpath(".//section[@id='publish']//a[contains(., 'ốm đau, thai sản')]/@href")
    assert link.endswith("facts?section=groups")


def test_the_units_of_a_province_are_neither_invited_nor_waited_for():
    board = account("ban", (None, "board", ""))
    board.open_year("Khối một", covenant=upload("bang.csv", "TT;Nội dung;Điểm\n1;Nhiệm vụ;100"))
    board.change("setup/units", {"names": "An\nBinh"})
    for unit, total in (("an", "90"), ("binh", "80")):
        board.fill(unit, {"1": total})
    board.approve("an", "binh")
    board.publish()
    page = board.submit("/years/new?starter=toan-tinh", {"title": "Toàn tỉnh", "edition": ANSWERS["edition"]})
    board.base = page.url.partition("setup")[0]
    board.change("setup/links/blocs", {"bloc:khoi-mot": "on"})

    assert board.get().main.xpath(".//div[@class='next']//a/text()") == ["Phê duyệt 2 phiếu"]


def test_the_front_page_leads_a_person_to_their_latest_result_or_its_correction():
    office = published_quarters(2)
    person = account("an", (office.year, "unit", "an"))

    def offered():
        (link,) = person.get("/years").main.xpath(".//p[contains(@class, 'latest')]/a")
        return link.text.split(",")[0], link.get("href")

    assert offered()[0] == "Kết quả mới công bố: Quý II"
    office.correct("q1", "an", 95)
    correction = office.close("q1")
    assert offered() == ("Kết quả mới công bố: Quý I", correction.url)
