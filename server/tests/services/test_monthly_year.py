"""Months and quarters are decided like small years, and the year follows from them."""

from datetime import UTC, datetime
from fractions import Fraction
from random import Random

import covenant_rules as cr
import pytest

from covenant_rules_server.models import Publication, Round

from ..followers import advice, assert_decided, finish
from ..monthly import CHANGED, JANUARY, Office, class_rows
from ..pages import text_of
from ..people import account

pytestmark = pytest.mark.usefixtures("database")

TWO = {"an": 95, "binh": 80}
TIED = JANUARY | {"binh": 98}
DECISION = {"decided-unit": "binh", "decided-class": "loai-a", "decided-authority": "Họp", "decided-because": "4/5"}


def person(office, unit):
    return account(unit, (office.year, "unit", unit))


def test_a_month_has_classes_and_a_record_of_its_own():
    office = Office(classes=class_rows())

    page = office.close("t1", JANUARY)

    # A fifth of five people is one place in A.
    assert office.published("t1") == {
        "an": (98, "A"),
        "binh": (94, "B"),
        "chi": (88, "B"),
        "dung": (81, "B"),
        "em": (60, "C"),
    }
    assert "An 98,00 A" in page.text
    minutes = office.head.get(f"{page.url}/minutes")
    assert "bien-ban-t1.docx" in minutes.headers["Content-Disposition"]
    assert "Tháng 1" in text_of(minutes.content)
    assert not [words for words in ("tổng kết", "5 đơn vị") if words in text_of(minutes.content)]


def test_each_record_continues_the_one_before_it_in_the_year():
    office = Office(TWO, classes=class_rows())
    office.close("t1", TWO)
    office.close("t2", TWO)

    assert cr.verify(office.record("t2"), previous=office.record("t1")).standings["an"].total == 95


def test_a_person_gets_the_published_paper_and_no_colleagues():
    office = Office(classes=class_rows())
    page = office.close("t1", JANUARY)
    office.correct("t1", "binh", 75)
    binh = person(office, "binh")

    paper = binh.get(f"{page.url}/units/binh/paper")

    words = text_of(paper.content)
    assert "giai-trinh-binh-t1.docx" in paper.headers["Content-Disposition"]
    assert all(part in words for part in ("Binh", "Tháng 1", "94,00"))
    assert "Dung" not in words
    assert "“A”" in words  # why 94 points are not enough
    assert binh.get(f"{page.url}/units/an/paper").status == 403
    assert "giai-trinh" not in binh.at(office.round("t1")).get("papers").text
    assert "mau-01" not in office.at("t1").get("papers").text


def test_the_step_before_publishing_names_who_has_no_class():
    office = Office(classes=class_rows())
    office.fill("t1", TIED)
    office.at("t1").submit("members", {"role": "appraiser"}, having="role")
    page = office.approve("t1")

    assert "chưa có xếp loại của An; Binh" in advice(office.head)[0]
    assert len(page.main.get_element_by_id("without-class")) == 2

    office.at("t1").submit("facts?section=decided", DECISION)
    office.close("t1")

    assert (office.published("t1")["an"], office.published("t1")["binh"]) == ((98, "B"), (98, "A"))
    assert not office.snapshot().policy.year.decided  # the decision is January's, not the year's


def test_a_violation_counts_in_the_month_in_whose_round_it_was_entered():
    office = Office(TWO, classes=class_rows(percent="") | {"period-clean-0": "on"})
    office.close("t1", TWO)

    office.at("t2").submit("facts", {"violations-unit": "an", "violations-kind": "đi muộn"})
    office.close("t2", TWO)

    assert (office.today("t1")["an"], office.published("t2")["an"]) == ((95, "A"), (95, "B"))


def test_an_old_violation_is_asked_for_its_period_when_a_month_first_tests_it():
    office = Office(TWO, classes=class_rows("", percent="") | {"clean-0": "on"})
    office.at().submit("facts", {"violations-unit": "an", "violations-kind": "đi muộn"})

    assert "Xin chọn một mục" in office.head.submit("setup/classes", {"copy": "on"}).text
    office.head.change("setup/classes", {"copy": "on", "violation-0": "t2"})
    office.fill("t1", TWO)
    office.fill("t2", TWO)

    assert (office.today("t1")["an"], office.today("t2")["an"]) == ((95, "A"), (95, "B"))


def test_a_quarter_waits_for_its_least_advanced_month_and_for_a_corrected_one():
    office = Office(TWO, classes=class_rows(percent="") | {"rhythm": "quarter"})
    assert [round_.period for round_ in office.year.rounds.all()][:5] == ["t1", "t2", "t3", "q1", "t4"]
    office.close("t1", TWO)
    office.close("t2", TWO)

    assert office.at("q1").get("units/an").url == f"/rounds/{office.round('t3').pk}/units/an"
    assert "/results/" not in office.at("q1").publish().url

    office.close("t3", TWO)
    office.correct("t1", "an", 65)
    office.approve("t1")
    assert "Tháng 1 có thay đổi sau lần công bố" in office.at("q1").publish().text

    office.close("t1")
    assert "/results/" in office.at("q1").publish().url
    assert office.published("q1") == {"an": (85, "B"), "binh": (80, "B")}  # (65 + 95 + 95) / 3


def test_the_year_counts_its_quarters_and_is_the_mean_of_their_rounded_totals():
    classes = class_rows("", top="85", percent="") | {"copy": "on", "most-0": "0", "below-0": "1"}
    office = Office(TWO, rhythm="q", classes=classes)
    office.close("q1", {"an": 68, "binh": 86})
    for quarter in ("q2", "q3", "q4"):
        office.close(quarter, {"an": 100, "binh": 86})

    office.close("")

    assert office.published() == {"an": (92, "B"), "binh": (86, "A")}
    assert office.snapshot().rules.bloc.covenant.rounding.at == "period"
    shown = office.head.get("setup/classes").form()[1]
    assert (shown["most-0"], shown["below-0"]) == ("0", "1")


def test_points_on_the_year_end_form_stop_no_year_whose_months_have_no_classes():
    office = Office(TWO, rhythm="q")
    for quarter in ("q1", "q2", "q3", "q4"):
        page = office.close(quarter, TWO)
    office.at().fill("binh", {"agreed:2": "60"}, "hội nghị")

    office.close("")

    assert office.published()["binh"] == (Fraction(90), None)
    assert CHANGED not in office.head.get(page.url).text


def test_an_exemption_for_the_whole_year_cannot_change_a_published_quarter():
    office = Office(TWO, rhythm="q", classes=class_rows(percent=""))
    office.head.change("setup/criteria/2", {"not_applicable": "full"})
    for quarter in ("q1", "q2", "q3", "q4"):
        office.close(quarter, TWO)
    office.at().fill("binh", {"not_applicable:2": "có"}, "đi học")
    office.approve()

    page = office.at().publish()

    assert "/results/" not in page.url
    assert "ghi ở phiếu của từng kỳ" in page.text


def test_a_month_of_a_classed_quarter_stays_the_next_step_when_it_is_over():
    office = Office(TWO, classes=class_rows() | {"rhythm": "quarter"})

    assert advice(person(office, "an"))[1] == f"/rounds/{office.round('t1').pk}/units/an"


def test_the_next_step_follows_the_clock_across_the_end_of_a_month(monkeypatch):
    def set_clock(*moment):
        monkeypatch.setattr("django.utils.timezone.now", lambda: datetime(*moment, tzinfo=UTC))

    set_clock(2025, 1, 31, 16, 59)  # a minute before midnight in Vietnam
    office = Office(TWO, classes=class_rows() | {"rhythm": "quarter"})
    an = person(office, "an")
    page = office.close("t1", TWO)
    assert advice(an) == ("Xem kết quả đã công bố", page.url)

    set_clock(2025, 1, 31, 17, 0)
    assert advice(an)[1] == f"/rounds/{office.round('t2').pk}/units/an"


@pytest.mark.slow
def test_the_next_steps_alone_publish_every_quarter_and_the_year():
    office = Office(TWO, rhythm="q", classes=class_rows("", percent="") | {"copy": "on"})

    finish([office.head, *(person(office, unit) for unit in TWO)], Random(1))

    assert_decided(office.year)
    published = Publication.objects.values_list("round__period", flat=True)
    assert sorted(published) == ["", "q1", "q2", "q3", "q4"]


def test_next_year_has_the_rounds_of_the_quarters():
    office = Office(TWO, classes=class_rows() | {"rhythm": "quarter"})

    office.at().submit("setup", having="next-year")

    assert Round.objects.filter(year__previous=office.year, period__startswith="q").count() == 4


def test_next_year_begins_with_the_classes_that_the_head_set_last():
    office = Office(TWO, rhythm="q", classes=class_rows(percent=""))
    office.close("q1", TWO)
    office.at().change("setup/classes", {"period-least-0": "96"})

    assert "nay áp dụng cho cả: Quý I." in office.at().submit("setup", having="next-year").text

    office.year = office.year.successors.get()
    office.fill("q1", TWO)
    assert office.today("q1") == {"an": (95, "B"), "binh": (80, "B")}


def test_a_unit_that_is_merged_away_has_no_class_in_the_published_year():
    office = Office(TWO, rhythm="q", classes=class_rows("", percent="") | {"copy": "on"})
    office.close("q1", TWO)
    office.at().change("setup/units/binh/merger", {"former:an": "on", "counts_from": "q2"})
    for quarter in ("q2", "q3", "q4"):
        office.close(quarter, {"binh": 80})

    office.close("")

    assert office.published("q1")["an"] == (95, "A")
    assert office.published() == {"an": (95, None), "binh": (80, "B")}


def test_a_low_class_that_is_added_later_counts_as_below():
    classes = class_rows("", percent="", top="80") | {"copy": "on", "most-0": "0", "below-0": "1"}
    office = Office(TWO, rhythm="q", classes=classes)
    office.close("q1", {"an": 100, "binh": 86})

    office.at().change("setup/classes", {"period-least-2": "50", "period-name-3": "D"})
    office.close("q2", {"an": 40, "binh": 86})
    for quarter in ("q3", "q4"):
        office.fill(quarter, {"an": 100, "binh": 86})

    assert office.published("q2")["an"] == (40, "D")
    assert office.today() == {"an": (85, "B"), "binh": (86, "A")}
