"""The head is stated in a first year and elected for the next, and no former signer signs for a new one."""

import re

import pytest
from covenant_rules._engine.awards.officers import officers

from covenant_rules_server.models import Publication, Year
from covenant_rules_server.state import results
from covenant_rules_server.state.snapshots import Snapshot

from ..meeting import ELECTION, POINTS, Meeting, add_row, count
from ..pages import text_of

OFFICE = {"place": "Tân An", "signer": {"title": "Chủ tịch", "name": "Người ký"}, "secretary": {"name": "Thư ký"}}
WITHOUT_NAMES = {"place": "Tân An", "signer": {"title": "Chủ tịch"}, "secretary": {}}


def standings_of(year):
    return results.standings(Snapshot.of(year.final_round()))


@pytest.mark.parametrize(
    ("present", "elected", "is_copied"), [("a", "a", True), ("a", None, True), ("a", "b", False), (None, "a", False)]
)
def test_the_signers_stay_only_with_the_same_head(database, present, elected, is_copied):
    meeting = Meeting()
    year = meeting.bloc.year
    Year.objects.filter(pk=year.pk).update(office=OFFICE)
    if present:
        add_row(meeting.head, "earlier", unit=f"xa-{present}", award="khoi-truong", year=str(int(year.edition) - 1))
        assert officers(standings_of(year).bloc) == {"khoi-truong": {f"xa-{present}"}}
    if elected:
        meeting.head.submit("votes", count(ELECTION, **{elected: 4}))
    page = meeting.head.post("next-year")
    successor = year.successors.get()
    assert successor.office == (OFFICE if is_copied else WITHOUT_NAMES)
    assert Year.objects.get(pk=year.pk).office == OFFICE
    assert ("được để trống" in page.text) != is_copied
    links = page.main.getparent().xpath(".//*[@role='status']//a/@href")
    assert [link.rpartition("/")[2] for link in links] == ([] if is_copied else ["members"])
    assert officers(standings_of(successor).bloc) == {"khoi-truong": {f"xa-{elected}"} if elected else set()}


@pytest.mark.parametrize("figures", [{"1": "40"}, {}])
def test_the_papers_of_june_name_the_head_and_nothing_of_decembers_meeting(database, figures):
    meeting = Meeting()
    year = meeting.bloc.year
    head = meeting.head
    add_row(head, "earlier", unit="xa-a", award="khoi-truong", year=str(int(year.edition) - 1))
    head.submit("votes", count(ELECTION, b=4))
    head.at(year.rounds.get(kind="midyear"))
    if figures:
        for unit in POINTS:
            head.fill(unit, figures, "theo sổ")
    assert "to-trinh" not in head.get("papers").content.decode()
    papers = [head.get(f"papers?name={name}.docx&pressed=1").content for name in ("bao-cao-so-ket", "bien-ban")]
    if figures:
        head.approve(*POINTS)
        head.publish()
        papers.append(bytes(Publication.objects.get().minutes))
    for text in map(text_of, papers):
        assert re.findall(r"Khối trưởng[^.]*\.", text) == ["Khối trưởng: Xã A."]
        assert "Cờ" not in text


def test_an_election_leads_to_the_roles_also_without_signers(database):
    meeting = Meeting()
    meeting.head.submit("votes", count(ELECTION, b=4))
    (link,) = meeting.head.post("next-year").main.getparent().xpath(".//*[@role='status']//a/@href")
    assert "2027" in meeting.head.get(link).content.decode()
    assert "Ai có vai trò gì" in meeting.head.get(link).text


def test_junes_report_names_who_registered(database):
    meeting = Meeting()
    add_row(meeting.head, "registered", unit="xa-b", award="co")
    meeting.head.at(meeting.bloc.year.rounds.get(kind="midyear"))
    report = text_of(meeting.head.get("papers?name=bao-cao-so-ket.docx&pressed=1").content)
    assert "Có 1/4 đơn vị đăng ký “Cờ”: Xã B." in report
    assert "Giao ước thi đua Khối năm 2026" in report


def test_every_round_gives_the_same_covenant_with_its_head_and_awards(database):
    meeting = Meeting()
    meeting.head.submit("votes", count(ELECTION, b=4))
    meeting.head.post("next-year")
    rounds = meeting.bloc.year.successors.get().rounds.all()
    texts = []
    for round_ in rounds:
        covenant = meeting.head.at(round_).get("papers?name=giao-uoc.docx&pressed=1")
        texts.append(text_of(covenant.content))
    assert len(texts) > len(set(texts)) == 1
    assert "Khối trưởng: Xã B." in texts[0]
    assert "“Cờ”" in texts[0]
