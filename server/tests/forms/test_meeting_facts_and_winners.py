"""The year-end meeting: several people enter its facts at once, and the head sees who wins before publishing."""

from datetime import datetime, time, timedelta

import pytest
from django.utils.timezone import localdate, make_aware

from covenant_rules_server.models import Publication, Round, Signature, Votes
from covenant_rules_server.services.editions import draft_of
from covenant_rules_server.state.facts import TABLES
from covenant_rules_server.state.snapshots import Snapshot

from ..meeting import ELECTION, Meeting, add_row, count, facts_of
from ..people import UNITS, Bloc, account, edit, upload

FLAG = "phieu-co"


@pytest.fixture
def meeting(database):
    return Meeting()


def test_the_winners_stand_above_the_button(meeting):
    assert meeting.listed() == [("Cờ: Còn chờ quyết định.", False), ("Khối trưởng: Còn chờ quyết định.", False)]
    meeting.teller.submit("votes", count(FLAG, a=2, b=3) | count(ELECTION, c=3, d=1))
    assert meeting.listed() == [("Cờ: Xã B.", False), ("Khối trưởng: Xã C.", False)]
    assert "Khối trưởng: Xã C" in meeting.teller.get().text
    assert "Khối trưởng" not in meeting.member("xa", "unit", "xa-c").get().text


@pytest.mark.parametrize(
    ("election", "votes", "line", "stands_out"),
    [
        ({}, {"c": 2, "d": 2}, "Không ai trúng cử.", True),
        ({"seats": "3"}, {"c": 4, "d": 2}, "Xã C. Số ghế còn trống: 2.", True),
        ({"seats": "2"}, {"c": 4, "d": 3}, "Xã C; Xã D.", False),
        ({"passes": ">= 1 %"}, {"c": 2, "d": 2}, "Còn chờ quyết định.", False),
        ({"passes": ">= 1 %", "ties": "all"}, {"c": 2, "d": 2}, "Xã C; Xã D.", False),
    ],
)
def test_an_empty_seat_and_a_lapsed_award_stand_out(database, election, votes, line, stands_out):
    meeting = Meeting(**election)
    meeting.teller.submit("votes", count(FLAG, a=2, b=2) | count(ELECTION, **votes))
    flag, (office, is_marked) = meeting.listed()
    assert flag == ("Cờ: Không ai đạt.", True)
    assert (office.partition(" Nếu bầu lại")[0], is_marked) == (f"Khối trưởng: {line}", stands_out)


def test_the_winners_are_shown_once_the_meeting_has_voted_although_a_unit_is_not_approved(meeting):
    meeting.head.change("setup/units", {"names": "Xã E"})
    assert meeting.listed() == []
    meeting.teller.submit("votes", count(ELECTION, c=3))
    assert meeting.listed()[1] == ("Khối trưởng: Xã C.", False)


def sentences_of(person, unit):
    page = person.get(f"/results/{Publication.objects.last().pk}/units/{unit}")
    return " ".join(line.text for line in page.main.find_class("outcome")) if page.status == 200 else page.status


def test_a_unit_reads_why_it_got_no_more_and_nothing_of_another(meeting):
    meeting.head.submit("setup/settings", {"peers": "nothing"})
    add_row(meeting.head, "violations", unit="xa-a", kind="Nộp <b>chậm</b>")
    meeting.head.submit("votes", count(FLAG, b=4) | count(ELECTION, c=3))
    meeting.head.publish()
    leader = meeting.member("xa-a", "unit", "xa-a")
    winner = meeting.member("xa-b", "unit", "xa-b")

    assert "Nộp <b>chậm</b>" in sentences_of(leader, "xa-a")
    assert sentences_of(winner, "xa-b") == "Được đề nghị tặng: Cờ."
    assert sentences_of(winner, "xa-a") == 403

    publication = Publication.objects.get()
    Publication.objects.update(summary=[row | {"awards": []} for row in publication.summary])  # as before a correction
    assert sentences_of(winner, "xa-b") == ""


@pytest.mark.parametrize(("peers", "names_rival"), [("figures", True), ("nothing", False)])
def test_a_broken_tie_is_told_only_to_those_who_may_read_the_rivals_figures(database, peers, names_rival):
    head = account("truong", (None, "board", ""))
    bloc = head.open_year(
        "Khối", covenant=upload("bang.csv", "TT;Nội dung;Điểm\nI;Một;60\n1;Thu;60\nII;Hai;40\n2;Chi;40")
    )
    head.change("setup/units", {"names": "Xã A\nXã B"})
    head.change("setup/ranking", {"tie-1": "3"})  # the points of the first content
    head.submit("setup/settings", {"peers": peers})
    head.fill("xa-a", {"1": "57", "2": "33"}, "theo sổ")
    head.fill("xa-b", {"1": "50", "2": "40"}, "theo sổ")
    head.approve("xa-a", "xa-b")
    head.publish()
    second = account("xa-b", (bloc.year, "unit", "xa-b"))
    assert ("57" in sentences_of(second, "xa-b"), "57" in sentences_of(head, "xa-b")) == (names_rival, True)


def test_two_tellers_of_different_ballots_are_asked_nothing(meeting):
    page = meeting.head.get("votes")
    meeting.teller.submit("votes", count(FLAG, a=4))
    add_row(meeting.teller, "violations", unit="xa-d", kind="Nộp chậm")
    assert "Đã ghi" in meeting.head.submit(page, count(ELECTION, c=3)).text
    assert meeting.votes() == {FLAG: {"xa-a": "4"}, ELECTION: {"xa-c": "3"}}
    assert len(facts_of(meeting.bloc)["violations"]) == 1


@pytest.mark.parametrize("obstacle", ["no number", "too many present", "new edition"])
def test_a_refused_page_comes_back_with_the_other_tellers_count(meeting, obstacle):
    page = meeting.head.get("votes")
    meeting.teller.submit("votes", count(FLAG, a=4))
    present = {"no number": "x", "too many present": "70"}.get(obstacle, "4")
    if obstacle == "new edition":
        meeting.head.change("setup/awards", {"name": "Giấy khen"})
    refused = meeting.head.submit(page, count(ELECTION, c=3) | {f"@present:{ELECTION}": present})
    assert meeting.votes() == {FLAG: {"xa-a": "4"}}
    meeting.head.submit(refused, {f"@present:{ELECTION}": "4"})
    assert meeting.votes() == {FLAG: {"xa-a": "4"}, ELECTION: {"xa-c": "3"}}


def test_a_second_count_of_one_ballot_replaces_the_first_only_after_showing_it(meeting):
    page = meeting.head.get("votes")
    meeting.teller.submit("votes", count(FLAG, a=4) | count(ELECTION, c=3))
    add_row(meeting.head, "violations", unit="xa-d", kind="Nộp chậm")
    assert "Không có gì thay đổi" in meeting.head.submit(page, count(FLAG, a=4)).text

    asked = meeting.head.submit(page, count(FLAG, b=3))

    assert "(kiem-phieu) vừa ghi" in asked.text
    assert [hint.text for hint in asked.main.find_class("how") if "vừa ghi" in hint.text] == ["Người khác vừa ghi: 4"]
    assert meeting.votes()[FLAG] == {"xa-a": "4"}
    meeting.head.submit(asked)
    assert meeting.votes() == {FLAG: {"xa-b": "3"}, ELECTION: {"xa-c": "3"}}


def test_a_count_that_was_cleared_does_not_come_back(meeting):
    meeting.teller.submit("votes", count(FLAG, a=4))
    page = meeting.head.get("votes")
    meeting.teller.submit("votes", dict.fromkeys(count(FLAG, a=4), ""))
    meeting.head.submit(page, count(ELECTION, c=3))
    assert meeting.votes() == {ELECTION: {"xa-c": "3"}}


def test_rows_are_added_and_removed_as_their_page_showed_them(meeting):
    add_row(meeting.head, "violations", unit="xa-a", kind="Một")
    page = add_row(meeting.head, "violations", unit="xa-b", kind="Hai")
    meeting.teller.submit(page, {"remove": "0"})
    add_row(meeting.teller, "violations", unit="xa-c", kind="Ba")

    add_row(meeting.head, "violations", page, unit="xa-d", kind="Bốn")
    meeting.head.submit(page, {"remove": "1"})
    meeting.head.submit(page, {"remove": "0"})

    assert [row["kind"] for row in facts_of(meeting.bloc)["violations"]] == ["Ba", "Bốn"]


def test_an_older_page_that_is_saved_as_it_was_is_not_passed_over_in_silence(meeting):
    meeting.head.submit("votes", count(FLAG, a=3))
    page = meeting.head.get("votes")
    meeting.head.submit(page, count(FLAG, a=4))
    asked = meeting.head.submit(page)
    assert "nhập lại rồi bấm Lưu" in asked.text
    assert meeting.votes() == {FLAG: {"xa-a": "4"}}
    meeting.head.submit(asked, count(FLAG, a=3))
    assert meeting.votes() == {FLAG: {"xa-a": "3"}}

    page = add_row(meeting.head, "violations", unit="xa-a", kind="Một")
    meeting.head.submit(page, {"remove": "0"})
    asked = add_row(meeting.head, "violations", page, unit="xa-a", kind="Một")
    add_row(meeting.head, "violations", asked)
    assert [row["kind"] for row in facts_of(meeting.bloc)["violations"]] == ["Một"]


def test_a_count_that_was_corrected_meanwhile_is_no_conflict(meeting):
    page = meeting.head.get("votes")
    meeting.teller.submit("votes", count(FLAG, a=2))
    meeting.teller.submit("votes", count(FLAG, a=3))
    assert "Không có gì thay đổi" in meeting.head.submit(page, count(FLAG, a=3)).text
    assert meeting.votes() == {FLAG: {"xa-a": "3"}}


def test_a_row_that_the_page_showed_is_no_conflict(meeting):
    page = add_row(meeting.head, "violations", unit="xa-a", kind="Chậm", note="Quý I")
    add_row(meeting.teller, "violations", unit="xa-b", kind="Vắng")
    add_row(meeting.head, "violations", page, unit="xa-a", kind="Chậm", note="Quý II")
    assert [row["unit"] for row in facts_of(meeting.bloc)["violations"]] == ["xa-a", "xa-b", "xa-a"]


def test_one_withdrawal_in_two_peoples_words_is_not_stored_twice_unasked(meeting):
    page = meeting.head.get("facts?section=withdrawn")
    add_row(meeting.teller, "withdrawn", unit="xa-a", because="Xin nhường")
    asked = add_row(meeting.head, "withdrawn", page, unit="xa-a", because="Nhường đơn vị bạn")
    assert "vừa ghi" in asked.text
    assert "mỗi đơn vị một dòng" not in asked.text  # that instruction is for a worksheet's cell
    assert len(facts_of(meeting.bloc)["withdrawn"]) == 1


def test_a_second_value_of_one_row_is_not_taken_unasked(meeting):
    page = meeting.head.get("facts?section=staff")
    add_row(meeting.teller, "staff", unit="xa-a", count="20")
    add_row(meeting.head, "staff", page, unit="xa-b", count="30")
    asked = add_row(meeting.head, "staff", page, unit="xa-a", count="25")
    assert ("vừa ghi" in asked.text, facts_of(meeting.bloc)["staff"]) == (True, {"xa-a": "20", "xa-b": "30"})
    add_row(meeting.head, "staff", asked)
    assert facts_of(meeting.bloc)["staff"] == {"xa-a": "25", "xa-b": "30"}


def test_two_answers_about_moving_up_are_not_mixed_unasked(bloc):
    head = bloc.enter("@head")
    page = head.get("facts?section=withdrawn")
    add_row(head, "withdrawn", page, unit="xa-a", because="Nhường", below="stay")
    assert "vừa ghi" in add_row(head, "withdrawn", page, unit="xa-b", because="Nhường", below="move_up").text
    assert Snapshot.of(bloc.round).rules_with_facts.policy()["withdrawal"] == "stay"


def test_a_version_of_another_year_shows_nothing_of_that_year(bloc, meeting):
    meeting.teller.submit("votes", count(FLAG, d=4))
    foreign = str(Snapshot.of(meeting.bloc.round).version)
    bloc.enter("@head").submit("votes", {"seen": foreign, "xa-b:suy-ton": "1"})
    assert Votes.objects.last().facts["ballots"].keys() == {"suy-ton"}


def test_the_choice_of_everything_names_the_offices_where_there_are_some(bloc, meeting):
    def first_choice(person):
        return person.get("facts?section=withdrawn").main.xpath(".//select[@name='withdrawn-from']/option/text()")[0]

    assert first_choice(bloc.enter("@head")) == "Tất cả"
    assert first_choice(meeting.head) == "Tất cả, kể cả chức danh được bầu"
    page = add_row(meeting.head, "withdrawn", unit="xa-c", because="Nhường")
    assert page.main.xpath(".//tbody//td/text()")[2] == "Tất cả, kể cả chức danh được bầu"


def test_a_withdrawal_that_undoes_an_election_is_told_until_it_names_the_award(meeting):
    add_row(meeting.head, "withdrawn", unit="xa-c", because="Nhường")
    warned = meeting.teller.submit("votes", count(FLAG, a=4) | count(ELECTION, c=4)).main.find_class("warning")
    assert ["Xã C" in notice.text_content() for notice in warned] == [True]
    meeting.head.submit("facts?section=withdrawn", {"remove": "0"})
    add_row(meeting.head, "withdrawn", unit="xa-c", because="Nhường", **{"from": "co"})
    assert (meeting.head.get().main.find_class("warning"), meeting.listed()[1]) == ([], ("Khối trưởng: Xã C.", False))


def test_only_the_tabs_that_are_read_or_filled_are_offered(meeting):
    def tabs(section="violations"):
        links = meeting.head.get(f"facts?section={section}").main.xpath(".//ul[@class='tabs']//a/@href")
        return {link.removeprefix("?section=") for link in links}

    usual = {"violations", "registered", "withdrawn", "disqualified", "groups", "decided", "earlier"}
    assert tabs() == usual
    assert all(tabs(section) == usual | {section} for section in TABLES)
    add_row(meeting.head, "staff", unit="xa-a", count="20")
    meeting.head.change("setup/awards/people", {"name": "Giấy khen"})
    assert tabs() == usual | {"staff", "people", "proposed"}


@pytest.mark.parametrize(
    ("old", "new", "tab"),
    [
        ("facts:\n", "reports: [{id: nam, title: Báo cáo năm, due: 2020-12-01}]\nfacts:\n", "reports"),
        ("{rank: 1}", "{earlier: {award: co, running: 1}}", "earlier"),
        ("at_most: none", "at_most: 1, order: rank, ties: all, unused: lost, exception: {at_most: 2}", "exceptions"),
    ],
)
def test_a_rule_brings_its_tab(database, folder, old, new, tab):
    edit(folder / "awards.yaml", old, new)
    edit(folder / "awards.yaml", "facts:\n", "facts:\n  earlier: []\n  reports: {}\n")
    assert f"?section={tab}" in Bloc.from_folder(folder).enter("@head").get("facts").content.decode()


def test_a_ballot_and_a_share_follow_the_name_that_their_titles_were_made_from(meeting):
    head = meeting.head
    head.submit("votes", count(FLAG, a=4) | count(ELECTION, c=3))
    head.change("setup/awards/people", {"name": "Khen", "non_leaders": "60"})
    head.change("setup/awards/co/edit", {"name": "Cờ (tỉnh) \\1"})
    head.change("setup/elections/khoi-truong", {"name": "Cụm trưởng"})
    head.change("setup/awards/khen/edit", {"name": "Giấy khen"})
    assert head.get("votes").main.xpath(".//h2/text()") == ["Bình xét Cờ (tỉnh) \\1", "Bầu Cụm trưởng"]
    assert draft_of(meeting.bloc.year).rules.policy()["shares"][0]["title"].startswith("Giấy khen: ")
    assert meeting.bloc.awards() == {"xa-a": "co", "xa-c": "khoi-truong"}


@pytest.mark.parametrize(
    ("title", "name", "expected"),
    [
        ("Suy tôn", "Cờ tỉnh", "Suy tôn"),
        ("Suy tôn cờ thi đua", "Cờ tỉnh", "Suy tôn Cờ tỉnh"),
        ("Cờ thi đua", "Cờ", "Cờ"),
        ("Xét Cờ thi đua và Bằng khen", "Cờ tỉnh", "Xét Cờ thi đua và Bằng khen"),
        ("Xét Tặng Cờ thi đua", "Tặng Cờ thi đua", "Xét Tặng Cờ thi đua"),
    ],
)
def test_a_ballot_with_words_of_its_own_keeps_them(database, folder, title, name, expected):
    edit(folder / "awards.yaml", "title: Suy tôn", f"title: {title}")
    head = Bloc.from_folder(folder).enter("@head")
    head.change("setup/awards/co/edit", {"name": name})
    assert head.get("votes").main.xpath(".//h2/text()") == [expected]


def test_a_shared_ballot_keeps_its_title(database, folder):
    edit(folder / "awards.yaml", "title: Suy tôn", "title: Xét Cờ thi đua và Phó Cờ thi đua")
    second = "  - {id: pho, title: Phó Cờ thi đua, when: [{passed: suy-ton}], quota: {at_most: none}}\n"
    edit(folder / "awards.yaml", "\nballots:\n", f"\n{second}ballots:\n")
    head = Bloc.from_folder(folder).enter("@head")
    head.change("setup/awards/co/edit", {"name": "Cờ tỉnh"})
    assert head.get("votes").main.xpath(".//h2/text()") == ["Xét Cờ thi đua và Phó Cờ thi đua"]


def test_a_late_form_stays_marked_and_a_corrected_one_is_not(bloc):
    due = localdate() - timedelta(days=3)
    Round.objects.filter(pk=bloc.round.pk).update(due=due)
    last_minute = make_aware(datetime.combine(due, time(23, 59)))
    steps = [("xa-a", "submit", 0), ("xa-a", "send_back", 60), ("xa-a", "submit", 120), ("xa-b", "submit", 2)]
    version = Snapshot.of(bloc.round).version
    for unit, kind, minutes in steps:
        at = last_minute + timedelta(minutes=minutes)
        Signature.objects.create(
            round=bloc.round, unit=unit, kind=kind, at=at, figure=version.figure, sheet_id=version.sheet
        )
    rows = bloc.enter("@head").approve(*UNITS).main.xpath(".//form[@id='units']//tbody/tr")
    marks = [row.xpath(".//span[@class='open']/text()") for row in rows]
    assert marks == [[], [f"Nộp muộn {due + timedelta(days=1):%d/%m/%Y}"], []]
