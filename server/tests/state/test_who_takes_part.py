"""Everybody who was there in a period is accounted for, and nobody else has a form in it."""

import pytest

from covenant_rules_server.models import Figure
from covenant_rules_server.state.progress import Status, progress_of_all

from ..monthly import CHANGED, Office, class_rows
from ..pages import text_of
from ..people import account

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("any_database", "database")]


def test_somebody_on_leave_is_in_the_results_and_the_minutes_and_has_a_paper():
    office = Office(["an", "binh", "chi"], classes=class_rows(percent=""))
    person = account("binh", (office.year, "unit", "binh"))
    office.at("t1").fill("binh", {"not_applicable:@t1": "có"}, "nghỉ thai sản")
    office.fill("t1", {"an": 95, "chi": 75})
    assert "Sẽ không có xếp loại" not in office.approve("t1").text
    summary = office.at("t1").submit("", having="publish")

    assert "Binh — Nghỉ cả kỳ, không đánh giá" in person.get(summary.url).text
    minutes = text_of(office.head.get(f"{summary.url}/minutes").content)
    assert "Binh: không xếp loại, vì nghỉ cả kỳ" in minutes
    assert "không có kỳ hay tiêu chí" not in minutes
    assert "Họ và tên: Binh" in text_of(person.get(f"{summary.url}/units/binh/paper").content)
    assert "Họ và tên: Chi" in text_of(office.head.get(f"{summary.url}/units/chi/paper").content)


def test_a_newcomer_has_no_form_in_an_earlier_month():
    office = Office(["an"])
    summary = office.close("t1", {"an": 90})
    office.at("t2").change("setup/units", {"names": "Binh"})
    newcomer = account("binh", (office.year, "unit", "binh")).at(office.round("t1"))
    refusal = newcomer.post("units/binh", {"seen": str(office.snapshot("t1").version), "value:1@t1": "10"})

    assert "Binh không tham gia kỳ “Tháng 1”" in refusal.text
    assert CHANGED not in office.head.get(summary.url).text
    assert "Phiếu của mình" not in newcomer.get().text
    assert "Tháng 1:" not in newcomer.at(office.round()).get("units/binh").text
    assert "Đã lưu 1 mục" in newcomer.at(office.round("t2")).fill("binh", {"1@t2": "10"}).text


def test_figures_from_before_somebodys_first_day_can_still_be_cleared():
    office = Office(["an", "binh"])
    office.at("t1").fill("binh", {"1@t1": "10"})
    office.head.change("setup/units/binh", {"first": "2025-02-01"})
    office.at("t1").fill("binh", {"1@t1": ""}, "chưa đến nhận việc")

    assert Figure.objects.filter(unit="binh").last().value == ""
    assert office.head.get("units/binh").status == 409


def year_with_leaver():
    """Binh is the best in the first quarter, and leaves. The year-end is approved."""
    office = Office(["an", "binh"], rhythm="q", classes=class_rows(percent="") | class_rows("", percent=""))
    first = office.close("q1", {"an": 80, "binh": 95})
    office.at("q2").change("setup/units/binh", {"remove": "on"})
    for quarter in ("q2", "q3", "q4"):
        office.close(quarter, {"an": 80})
    office.approve()
    return office, first


def test_a_leaver_keeps_rank_and_class_and_is_named_with_the_last_day():
    office, _first = year_with_leaver()
    (line,) = office.at().get().main.get_element_by_id("leavers")
    assert "Binh: Tham gia đến ngày 31/03/2025" in line.text_content()
    summary = office.head.publish()

    assert "1 Binh 95,00 A Tham gia đến ngày 31/03/2025" in summary.text
    for document in ("minutes", "page"):
        assert "Binh (đến ngày 31/03/2025)" in text_of(office.head.get(f"{summary.url}/{document}").content)


def test_a_leaver_is_left_unranked_in_the_year_and_keeps_the_published_quarter():
    office, first = year_with_leaver()
    link, _to_leave_unclassed = office.at().get().main.xpath(".//ul[@id='leavers']//a/@href")
    office.head.change(link.partition("#")[0], {"because": "đã chuyển công tác"})
    (line,) = office.approve().main.get_element_by_id("leavers")
    assert "Vẫn được xếp hạng" not in line.text_content()
    assert "Xếp loại: A." in line.text_content()
    summary = office.at().publish()

    assert "1 An 80,00 B" in summary.text
    assert "— Binh 95,00" in summary.text
    assert office.today("q1") == office.published("q1") == {"an": (80, "B"), "binh": (95, "A")}
    assert CHANGED not in office.head.get(first.url).text


def test_another_table_leaves_the_approved_leave_alone():
    office = Office(["an", "binh"])
    office.at("t1").fill("binh", {"not_applicable:@t1": "có"}, "nghỉ thai sản")
    office.fill("t1", {"an": 95})
    office.approve("t1")
    review = office.at("t1").submit("setup/criteria/2", {"points": "80"})

    assert "Tháng 1, Binh" not in review.text
    office.head.change(review)
    progress = progress_of_all(office.snapshot("t1"))
    assert progress["binh"].status == Status.APPROVED


def test_leave_that_the_appraiser_refused_is_not_told_of_in_the_next_year():
    office = Office(["an"], rhythm="q", classes=class_rows("", percent=""))
    person = account("an", (office.year, "unit", "an")).at(office.round("q1"))
    person.fill("an", {"1@q1": "30", "2@q1": "60", "not_applicable:@q1": "có"}, "nghỉ ốm", then="hand-in")
    office.at("q1").fill("an", {"not_applicable:@q1": ""}, "chỉ nghỉ ba ngày")
    office.close("q1")
    for period in ("q2", "q3", "q4"):
        office.close(period, {"an": 90})
    office.close("")
    next_year = office.at().submit("setup", having="next-year")

    assert office.published("q1")["an"][0] == 90
    assert "không được đánh giá" not in next_year.text
