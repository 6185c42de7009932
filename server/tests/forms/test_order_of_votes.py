"""The office says whether votes order the candidates, and the page of the count offers only those who can be chosen."""

import pytest

from ..meeting import ELECTION, Meeting, add_row, count

FLAG_PAGE = "setup/awards/co/edit"
MOST_VOTES = "Xã B: được nhiều phiếu nhất nhưng không được tặng"


@pytest.fixture
def meeting(database):
    return Meeting()


def test_a_ballot_needs_an_answer_where_places_are_limited(meeting):
    typed = {"name": "Bằng khen", "passes": "> 50 %"}
    assert "hãy chọn xét ai trước" in meeting.head.submit("setup/awards", typed).text
    meeting.head.change("setup/awards", typed | {"places": ""})
    assert "hãy chọn xét ai trước" in meeting.head.submit("setup/awards/bang-khen/edit", {"places": "2"}).text


def test_the_most_votes_are_told_why_they_lost_until_the_votes_decide(meeting):
    head = meeting.head
    head.submit("votes", count("phieu-co", a=3, b=4))
    assert meeting.bloc.awards() == {"xa-a": "co"}
    assert MOST_VOTES in head.get("votes").text
    assert head.get(FLAG_PAGE).form()[1]["order"] == "rank"

    head.change(FLAG_PAGE, {"order": "votes"})
    assert meeting.bloc.awards() == {"xa-b": "co"}
    assert MOST_VOTES not in head.get("votes").text

    head.change(FLAG_PAGE, {"ballot-0:remove": "on"})
    assert meeting.bloc.awards() == {"xa-a": "co"}


def test_a_ballot_offers_only_those_whom_it_can_choose(meeting):
    head = meeting.head
    head.change("setup/awards/people", {"name": "Giấy khen", "places": "1"})
    head.change("setup/awards/giay-khen/edit", {"passes": "> 50 %", "order": "listed"})
    add_row(head, "people", unit="xa-b", title="Lê Bình")
    page = head.get("votes")

    fields = page.form()[1]
    assert [name for name in fields if name.startswith("le-binh:")] == ["le-binh:phieu-giay-khen"]
    assert [name for name in fields if name.startswith("xa-a:")] == ["xa-a:phieu-co", f"xa-a:{ELECTION}"]
    assert "Lê Bình (Xã B)" in page.text


def test_a_count_asks_at_its_field_how_many_were_present(database):
    page = Meeting().head.submit("votes", {"xa-a:phieu-co": "2"})

    assert "Xin ghi số người dự" in page.main.get_element_by_id("id_@present:phieu-co_error").text
