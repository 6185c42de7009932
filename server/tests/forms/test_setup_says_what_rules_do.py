"""The pages of the set-up show all that the rules do, and a refusal names what stands in the way."""

import json

import pytest

from ..meeting import ELECTION, Meeting, add_row, count
from ..monthly import JANUARY, Office, class_rows
from ..people import upload

pytestmark = pytest.mark.usefixtures("database")

SECTIONS = "TT;Nội dung;Điểm\nI;Chung;30\n1;Ý thức;30\nII;Riêng;70\n1;Nhiệm vụ;70"


@pytest.fixture
def office():
    return Office(classes=class_rows("", percent="") | class_rows(percent=""))


def rewrite(office, part, change):
    """Edit a part of the year on the page of its full text."""
    written = office.snapshot().rules.definition(part)
    change(written)
    return office.head.change("setup/texts", {part: json.dumps(written, ensure_ascii=False)})


def out_of_reach(office):
    return " ".join(" ".join(office.at().get("setup").main.xpath(".//*[@id='out-of-reach']//text()")).split())


def test_a_class_of_the_year_has_both_a_most_and_a_fewest():
    office = Office(("an", "binh", "chi"), rhythm="q", classes=class_rows("", "80", "") | class_rows(percent=""))
    typed = {"most-0": "0", "below-0": "1", "fewest-0": "2", "from-0": "0"}
    office.head.change("setup/classes", typed)
    assert typed.items() <= office.head.get("setup/classes").form()[1].items()

    # Each has a mean of 85. Bình has only one quarter in A, and Chi has one in C.
    for quarter, totals in enumerate([(90, 94, 95), (90, 82, 95), (80, 82, 95), (80, 82, 55)], 1):
        office.fill(f"q{quarter}", dict(zip(("an", "binh", "chi"), totals, strict=True)))

    assert office.today() == {"an": (85, "A"), "binh": (85, "B"), "chi": (85, "B")}


def test_the_page_of_classes_words_conditions_that_have_no_field(office):
    def add_conditions(awards):
        awards["classes"][0] |= {"when": [{"periods": {"class": "loai-a", "percent": ">= 37"}}], "otherwise": "next"}
        awards["periods"][0]["classes"][0] |= {"when": [{"percent": {"of": "2", "is": ">= 83"}}], "otherwise": "next"}

    rewrite(office, "awards", add_conditions)

    of_periods, of_year = office.head.get("setup/classes").text.split("Đang áp dụng cho cả năm")
    assert "83%" in of_periods
    assert "37%" in of_year


def test_the_lowest_class_may_begin_at_0():
    office = Office(classes=class_rows("", percent="") | {"least-2": "0"})

    assert [entry["points"] for entry in office.snapshot().rules.policy()["classes"]] == [">= 90", "70 ..< 90", "< 70"]


def test_a_proposal_names_a_changed_class_before_anybody_is_appraised():
    office = Office(rhythm="", classes=class_rows("", percent=""))
    for unit, total in JANUARY.items():
        office.head.fill(unit, {"1": "30", "2": str(total - 30)}, "theo sổ")

    page = office.head.submit("setup/classes", {"least-0": "95"})

    assert "Binh · Xếp loại: B" in page.text
    assert "An:" not in page.text


def test_a_group_from_the_page_of_facts_can_get_an_award():
    meeting = Meeting()
    add_row(meeting.head, "groups", new_group="Miền núi", unit="xa-c")
    (option,) = meeting.head.get("setup/awards").main.xpath(".//select[@name='group']/option[. = 'Miền núi']")

    meeting.head.change("setup/awards", {"name": "Giấy khen", "group": option.get("value")})
    meeting.head.submit("votes", count("phieu-co", a=4))

    assert meeting.bloc.awards() == {"xa-a": "co", "xa-c": "giay-khen"}
    assert not meeting.head.get("setup").main.xpath(".//*[@id='out-of-reach']")

    meeting.head.submit("facts?section=groups", {"remove": "0"}, having="seen", to="facts?section=groups")
    assert "“Giấy khen”: nhóm “Miền núi” chưa có ai" in meeting.head.get("setup").text


def test_the_setup_lists_an_award_that_asks_for_more_points_than_there_are(office):
    office.head.change("setup/awards", {"name": "Giấy khen", "least": "100"})
    assert not out_of_reach(office)

    office.head.change("setup/awards", {"name": "Cờ", "least": "900"})
    assert out_of_reach(office) == "Không ai đạt được “Cờ”: mức ấy cần 900 điểm, mà cao nhất chỉ có 100."

    rewrite(office, "awards", lambda awards: awards["awards"][0]["when"].append({"points": {"of": "1", "is": ">= 31"}}))
    assert "“Giấy khen”: mức ấy cần 31 điểm, mà cao nhất chỉ có 30." in out_of_reach(office)


def test_the_setup_lists_classes_above_a_lowered_table(office):
    office.head.change("setup/criteria/2", {"points": "50"})

    line = "Không ai đạt được “A”: mức ấy cần 90 điểm, mà cao nhất chỉ có 80."
    assert out_of_reach(office) == f"{line} Tháng 12: {line}"


def test_the_setup_adds_up_one_table_of_a_year_that_has_two():
    office = Office()
    office.head.change("setup/upload", {"covenant": upload("bang.csv", SECTIONS)})
    other = SECTIONS.replace("30", "40").replace("70", "60")
    page = office.head.submit("setup/upload", {"covenant": upload("bang.csv", other)})

    page = office.head.submit(office.head.submit(page, {"counts_from": "t3"}))

    assert "Cộng các nội dung: 100." in page.text


def test_removing_a_class_names_the_award_that_uses_it(office):
    office.head.change("setup/awards", {"name": "Cờ", "class": "loai-a"})

    page = office.head.submit("setup/classes", {"name-0": ""})

    assert "Chưa bỏ được “A”, vì điều kiện của “Cờ” còn xét theo nó" in page.text


@pytest.mark.parametrize("by_upload", [False, True])
def test_removing_a_content_names_the_tie_breaker_that_uses_it(office, by_upload):
    office.head.change("setup/upload", {"covenant": upload("bang.csv", SECTIONS)})
    office.head.change("setup/ranking", {"tie-1": "3"})

    if by_upload:
        page = office.head.submit("setup/upload", {"covenant": upload("bang.csv", "TT;Nội dung;Điểm\n1;Khác;100")})
    else:
        page = office.head.submit("setup/criteria/I.1", {"way": "removed"})

    assert "Chưa bỏ được “Chung”, vì khi bằng điểm còn xét theo nó" in page.text
    assert "“Làm tròn, xếp hạng”" in page.text


@pytest.mark.parametrize(
    ("typed", "refusal"),
    [
        (count(ELECTION, b=5), "Bầu Khối trưởng, Xã B: “5” phiếu"),
        (count(ELECTION, a=3, b=3), "Bầu Khối trưởng: Các ứng viên có tổng cộng 6 phiếu"),
        ({f"@present:{ELECTION}": "9"}, "Bầu Khối trưởng, Số người dự: “9” phiếu"),
    ],
)
def test_too_many_votes_name_their_ballot_and_row(typed, refusal):
    assert refusal in Meeting().head.submit("votes", typed).text
