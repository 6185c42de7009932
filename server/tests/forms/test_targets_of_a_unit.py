"""A unit's page of targets."""

import pytest
from django.utils.translation import override

from covenant_rules_server.models import Figure, Round
from covenant_rules_server.state.ready_indicators import ready_indicators

from ..pages import text_of
from ..people import account
from ..slot_years import WORDS, register, set_rule, year_with_slots

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    "signed",
    [{"profile": "police"}, {"slots": {"2.1": {"use": "police.clearance", "with": {"target": 75, "each": 1}}}}],
)
def test_a_ready_target_is_shown_and_changed_by_its_number(database, signed):
    head, clerk, end = year_with_slots(**signed)
    page = clerk.get("units/a")
    assert "mức 75 %" in page.text
    assert page.text.count(WORDS) == 1

    register(head, clerk, target="80%")

    assert "khám phá án 11 / 8" in clerk.at(end).fill("a", {"police.solved_cases": "83", "police.offences": "100"}).text


def test_an_own_target_is_counted_in_its_unit(database):
    head, clerk, end = year_with_slots()

    register(head, clerk, title="Thu", unit="triệu đồng", way="proportional", target="4000 triệu")

    assert "Thu (triệu đồng) 6 / 8" in clerk.at(end).fill("a", {"ket-qua-2.1": "3000"}).text


@pytest.mark.parametrize(
    ("row", "figures", "points"),
    [
        ({"use": "police.clearance", "target": "80%"}, {"police.solved_cases": "84", "police.offences": "100"}, "13"),
        ({"title": "Thu", "unit": "triệu đồng", "way": "higher", "target": "4000"}, {"ket-qua-2.1": "4036"}, "8,9"),
        ({"title": "Thanh tra", "way": "higher", "target": "10"}, {"ket-qua-2.1": "11"}, "16"),
        ({"title": "Hòa giải", "unit": "%", "way": "higher", "target": "80%"}, {"ket-qua-2.1": "60%"}, "6"),
        ({"title": "Tai nạn", "way": "lower", "target": "20"}, {"ket-qua-2.1": "25"}, "6"),
    ],
)
def test_the_rule_of_the_head_scores_every_kind_of_target(database, row, figures, points):
    head, clerk, end = year_with_slots()
    set_rule(head)

    register(head, clerk, **row)

    page = clerk.at(end).fill("a", figures)
    assert f" {points} / 8" in page.text
    assert "chỉ tiêu 2.1" not in page.text


def test_a_later_rule_replaces_the_bonus_that_a_unit_chose(database):
    head, clerk, end = year_with_slots()
    register(head, clerk, title="Tuần tra", way="higher", target="200", bonus="3")

    set_rule(head)

    assert "Tuần tra 9 / 8" in clerk.at(end).fill("a", {"ket-qua-2.1": "202"}).text


def test_a_unit_cannot_add_a_bonus_to_the_rule(database):
    head, clerk, _ = year_with_slots(profile="police")
    set_rule(head)

    assert "khối đã quy định" in clerk.fill("a", {"slot:2.1:target": "80", "slot:2.1:bonus": "5"}, then="hand-in").text
    register(head, clerk, bonus="")
    assert "mức 80 %" in clerk.get("units/a").text


def test_the_open_target_of_a_profile_is_asked_once(database):
    head, clerk, end = year_with_slots(profile="court")
    set_rule(head)
    assert "value:target:" not in clerk.get("units/a").content.decode()

    register(head, clerk, target="80%")

    assert " 13 / 8" in clerk.at(end).fill("a", {"courts.settled": "84", "courts.accepted": "100"}).text


def test_a_result_goes_by_the_name_of_its_target_without_a_rule(database):
    head, clerk, end = year_with_slots()
    register(head, clerk, title="Tuần tra", unit="lượt", way="higher", target="200")

    assert "chỉ tiêu 2.1" not in clerk.at(end).fill("a", {"ket-qua-2.1": "202"}).text
    assert "Tuần tra (lượt) 202" in clerk.at(end).get("units/a/review").text


def test_errors_and_the_review_say_which_row_they_mean(database):
    _, clerk, _ = year_with_slots()

    page = clerk.fill("a", {"slot:2.2:target": "1,200", "slot:2.3:target": "7"})

    assert "2.2 Chỉ tiêu riêng: Mức đăng ký" in page.text
    review = clerk.get("units/a/review").text
    assert "2.3 Chỉ tiêu riêng: Mức đăng ký 7" in review
    assert "2.4 Chỉ tiêu riêng: Tên chỉ tiêu" in review


def test_a_ready_indicator_without_a_number_asks_for_one(database):
    head, clerk, _ = year_with_slots(profile="court")
    set_rule(head)

    assert "Tòa án thụ lý”, tối thiểu. Hãy ghi mức đăng ký." in clerk.get("units/a").text


def test_ready_indicators_are_listed_under_their_sectors(database):
    head, clerk, _ = year_with_slots()
    set_rule(head)

    police = clerk.get("units/a").content.decode().partition('<optgroup label="Công an">')[2]

    assert '"police.clearance">Tỷ lệ điều tra' in police.partition("</optgroup>")[0]


def test_a_ready_set_that_the_rule_cannot_score_says_what_to_choose(database):
    head, _, _ = year_with_slots()
    head.change("setup/criteria/2.5", {"below": "proportion", "each": "1"})

    assert "chọn từng chỉ tiêu có sẵn" in head.submit("setup/units/a", {"profile": "police.police"}).text


CLEARANCE = "Số vụ đã điều tra, khám phá, tính bằng %"


def test_the_list_has_titles_and_only_the_chosen_indicator_is_described(database):
    head, clerk, _ = year_with_slots()
    set_rule(head)

    assert "tính bằng % của" not in clerk.get("units/a").text
    assert clerk.fill("a", {"slot:2.1:use": "police.clearance"}).text.count(CLEARANCE) == 1


@pytest.mark.parametrize(
    ("row", "is_sound"),
    [
        ({"target": "80"}, True),
        ({"use": "police.wanted", "unit": "%", "way": "higher", "target": "80"}, False),
        ({"title": "Thu"}, False),
    ],
)
def test_the_review_offers_only_what_handing_in_accepts(database, row, is_sound):
    head, clerk, _ = year_with_slots(profile="police")
    set_rule(head)
    clerk.fill("a", {f"slot:2.1:{part}": value for part, value in row.items()})

    review = clerk.get("units/a/review")

    assert bool(review.main.xpath(".//button")) == is_sound
    assert ("không thiếu mục nào" in review.text) == is_sound
    assert (CLEARANCE in review.text) == is_sound
    assert ("Đã nộp phiếu" in clerk.submit(review).text) == is_sound


def test_an_appraiser_gives_one_reason_for_a_row_and_is_led_on(database):
    head, clerk, end = year_with_slots(profile="police")
    set_rule(head)
    clerk.fill("a", {"slot:2.1:title": "Thu", "slot:2.1:way": "higher", "slot:2.1:target": "80"}, then="hand-in")
    appraiser = account("tham-dinh", (end.year, "appraiser", "")).at(end.year.rounds.get(kind="targets"))
    change = {"value:slot:2.1:title": "Thu thuế", "value:slot:2.1:target": "90"}
    assert len(appraiser.get("units/a").main.xpath(".//textarea[contains(@name, '2.1')]")) == 1
    assert "Ghi lý do" in appraiser.submit("units/a", change).text

    page = appraiser.submit("units/a", change | {"reason:2.1": "theo kế hoạch"}, to="units/a/appraise")

    decided = Figure.objects.filter(round__year=end.year, stage="final").values_list("measure", "note")
    assert dict(decided) == {"slot:2.1:title": "theo kế hoạch", "slot:2.1:target": "theo kế hoạch"}
    assert "theo kế hoạch" in page.text
    assert "Việc tiếp theo" in page.text


def test_only_the_mid_year_excel_form_asks_for_the_same_months(database):
    _, clerk, end = year_with_slots(slots={"2.1": {"use": "police.fewer_offences", "with": {"target": 5}}})
    half = Round.objects.create(year=end.year, kind=Round.Kind.MIDYEAR, position=9)

    assert "cùng kỳ" in text_of(clerk.at(half).get("units/a/excel").content)
    assert "cùng kỳ" not in text_of(clerk.at(end).get("units/a/excel").content)


# The page of targets says what a number counts, and doubts one in another unit when it is saved.


@pytest.mark.parametrize("language", ["vi", "en"])
def test_no_two_choices_of_a_sector_have_one_label(language):
    with override(language):
        labels = [(indicator.sector.vi, indicator.label) for indicator in ready_indicators().values()]
    assert len(set(labels)) == len(labels) > 80


@pytest.mark.parametrize(
    ("use", "slip", "sound", "doubt"),
    [("military.drills", "4", "100", "có thể là"), ("police.clearance", "0,75", "0,75%", "được hiểu là")],
)
def test_a_slip_is_doubted_on_saving(database, use, slip, sound, doubt):
    head, clerk, _ = year_with_slots()
    set_rule(head)

    assert f"{doubt} {slip} %" in clerk.fill("a", {"slot:2.1:use": use, "slot:2.1:target": slip}).text
    assert f"{doubt} {slip} %" in clerk.fill("a", {"slot:2.2:title": "Một hàng chưa ghi xong"}).text
    assert doubt not in clerk.fill("a", {"slot:2.1:target": sound}).text


def test_a_target_in_force_is_described_and_held_against_its_result(database):
    head, clerk, end = year_with_slots()
    set_rule(head)
    register(head, clerk, title="Thu", unit="triệu đồng", way="higher", target="4000")

    assert "Đang áp dụng: Thu (triệu đồng), tối thiểu" in clerk.get("units/a").text
    assert "cách rất xa kết quả 3.600.000.000" in clerk.at(end).fill("a", {"ket-qua-2.1": "3600000000"}).text
    assert "cách rất xa" not in clerk.at(end).fill("a", {"ket-qua-2.1": "3600"}).text


def test_a_step_alone_is_changed_for_the_indicator_in_force(database):
    head, clerk, end = year_with_slots()
    set_rule(head)
    written = head.get("setup/texts").form()[1]["covenant"]
    head.change("setup/texts", {"covenant": written.replace("per: 1", "per: registered", 1)})
    register(head, clerk, title="Thanh tra", way="higher", target="10", per="10")
    head.submit("units/a", {"reason": "đổi bước"}, having="reason")

    register(head, clerk, title="", way="", target="", per="20")
    assert " 9 / 8" in clerk.at(end).fill("a", {"ket-qua-2.1": "12"}).text  # 20 % beyond the target is one step


def test_the_office_assigns_a_first_target_without_a_reason(database):
    head, _clerk, end = year_with_slots()
    set_rule(head)
    office = account("thuong-truc", (end.year, "appraiser", "")).at(end.year.rounds.get(kind="targets"))

    assert (
        "Đã lưu 3 mục"
        in office.fill("a", {"slot:2.1:title": "Thu", "slot:2.1:way": "higher", "slot:2.1:target": "5"}).text
    )
    assert "Ghi lý do" in office.fill("a", {"slot:2.1:target": "6"}).text
