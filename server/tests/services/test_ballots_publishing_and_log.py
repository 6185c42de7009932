"""Ballots, facts, publishing and the log."""

from io import BytesIO
from zipfile import ZipFile

import covenant_rules as cr
import pytest
from django.db import connection

from covenant_rules_server.models import Figure, Publication, Votes
from covenant_rules_server.state.facts import TABLES

from ..followers import advice
from ..people import UNITS, Bloc, Person, account, edit

SECRET = "ghi chú riêng"


def test_an_untouched_ballot_page_changes_nothing(bloc):
    """Four votes of six present and three written are no majority; of seven they are."""
    head = bloc.enter("@head")
    head.submit("votes")
    assert (bloc.awards(), Votes.objects.count()) == ({}, 0)
    head.submit("votes", {"xa-b:suy-ton": "1"})
    assert bloc.awards() == {}
    head.submit("votes", {"@written:suy-ton": "1"})
    assert bloc.awards() == {"xa-a": "co"}
    assert "3 → 1" in head.get("history?kind=votes").text


def test_the_votes_stand_apart_from_the_turnout(bloc):
    parts = bloc.enter("@head").get("votes").main.findall(".//fieldset")
    assert {part.findtext("legend"): part.xpath(".//input/@name") for part in parts} == {
        "Dự họp và bỏ phiếu": ["@present:suy-ton", "@written:suy-ton", "@spoilt:suy-ton"],
        "Số phiếu bầu cho từng đơn vị, cá nhân": ["xa-a:suy-ton", "xa-b:suy-ton", "xa-c:suy-ton"],
    }


def test_the_note_on_a_ballot_is_kept_as_one_line(bloc):
    head = bloc.enter("@head")
    head.submit("votes", {"@source:suy-ton": "Bầu lần 2;\r\nlần 1 không ai quá nửa"})
    page = head.get("votes")
    assert page.main.findtext(".//textarea").strip() == "Bầu lần 2; lần 1 không ai quá nửa"
    assert "Không có gì thay đổi" in head.submit(page).text
    assert "Bầu lần 2; lần 1" in head.export().read("awards.yaml").decode()


def test_the_login_page_says_what_the_site_is_for(bloc):
    assert "chấm điểm thi đua" in Person().get("/welcome").text


def test_impossible_and_overtaken_counts_stay_on_the_page(bloc):
    head = bloc.enter("@head")
    stale = head.get("votes")
    for present in ("", "x", "70"):
        assert head.submit(stale, {"@present:suy-ton": present}).form()[1]["@present:suy-ton"] == present
    bloc.enter("@appraiser").submit("votes", {"xa-a:suy-ton": "3"})
    page = head.submit(stale, {"xa-a:suy-ton": "5"})
    assert ("vừa ghi" in page.text, bloc.awards()) == (True, {})
    head.submit(page)
    assert bloc.awards() == {"xa-a": "co"}


def test_a_stated_outcome_stays_until_votes_are_counted(database, folder):
    edit(folder / "awards.yaml", "present: 6, written: 3, votes: {xa-a: 4}", "stated: [xa-a]")
    bloc = Bloc.from_folder(folder)
    head = bloc.enter("@head")
    head.submit("votes", {"@source:suy-ton": "Biên bản số 3"})
    assert (bloc.awards(), Votes.objects.count()) == ({"xa-a": "co"}, 1)
    head.submit("votes", {"@present:suy-ton": "9", "xa-a:suy-ton": "2"})
    assert (bloc.awards(), Votes.objects.count()) == ({}, 2)


def test_violations_and_registrations_decide_awards_and_revoke_nothing(database, folder):
    edit(folder / "awards.yaml", "{passed: suy-ton}", "{not: {violation: ky-luat}}, {registered: co}")
    edit(folder / "awards.yaml", "facts:\n", "facts:\n  violations: []\n  registered: {co: []}\n")
    bloc = Bloc.from_folder(folder)
    head = bloc.enter("@head")
    head.approve(*UNITS)
    head.submit("facts?section=registered", {"registered-award": "co", "registered-unit": "xa-a"})
    assert bloc.awards() == {"xa-a": "co"}
    page = head.submit(
        "facts", {"violations-unit": "xa-a", "violations-kind": "Kỷ luật", "violations-note": "QĐ số 5: ai? {x}"}
    )
    assert ("QĐ số 5: ai? {x}" in page.text, bloc.awards()) == (True, {})
    head.submit(page, {"remove": "0"})
    assert (bloc.awards(), bloc.statuses()) == ({"xa-a": "co"}, ["approved"] * 3)
    assert {head.get(f"facts?section={name}").status for name in TABLES} == {200}


def test_every_section_of_facts_has_a_page(folder):
    sections = {field.name for field in cr.load(folder).awards.year.__attrs_attrs__}
    assert sections == {*TABLES, "ballots", "illustrative"}


def test_results_are_for_members_until_the_head_says_otherwise(bloc):
    head = bloc.enter("@head")
    bloc.enter("xa-a").fill("xa-a", {"rate": "99"}, SECRET)
    assert "Chưa công bố được" in head.publish().text
    head.approve(*UNITS)
    url = head.publish().url
    stranger = Person()
    peer = bloc.enter("xa-b")

    def opened(person):
        return [part for part in ("", "/page", "/minutes", "/record") if person.get(url + part).status == 200]

    assert (opened(stranger), len(opened(peer))) == ([], 4)
    assert "khối thử" not in stranger.get("/results").text
    assert head.post(url, {"audience": "everything"}).status == 400
    head.post(url, {"audience": "summary"})
    bloc.set(peers="nothing")
    assert (opened(stranger), opened(peer)) == ([""], [""])
    assert "1 Xã A 99,5" in stranger.get(url).text
    assert SECRET not in stranger.get(url).text
    assert [
        peer.get(path).status
        for path in (f"{url}/units/xa-a", "papers?name=giao-uoc.docx", "papers?name=bien-ban.docx")
    ] == [403, 200, 404]
    assert "Hồ sơ" in peer.get(f"{url}/units/xa-b").text
    bloc.set(rates_persons="True")
    assert (opened(stranger), Publication.objects.get().audience) == ([], "members")
    head.post(url, {"audience": "withdrawn"})
    assert (opened(peer), len(opened(head))) == ([], 4)
    assert peer.get(f"{url}/units/xa-b").status == 403


def test_only_what_the_head_saw_is_published(bloc):
    head = bloc.enter("@head")
    overview = head.approve(*UNITS)
    head.publish()
    bloc.enter("@appraiser").submit("votes", {"xa-a:suy-ton": "5"})
    assert "Có thay đổi sau" in head.get("/results").text
    assert "vừa thay đổi" in head.submit(overview, having="publish").text
    assert "Cờ thi đua" in head.publish().text
    first, second = Publication.objects.all()
    assert cr.verify(second.record, previous=first.record).standings["xa-a"].rank == 1


def test_publishing_holds_no_lock_while_it_computes(bloc, monkeypatch):
    head = bloc.enter("@head")
    head.approve(*UNITS)
    render = cr.render

    def meanwhile(*arguments):
        assert len(connection.atomic_blocks) == 1  # that of the test
        bloc.enter("@appraiser").submit("votes", {"xa-a:suy-ton": "5"})
        return render(*arguments)

    monkeypatch.setattr(cr, "render", meanwhile)
    assert "vừa thay đổi" in head.publish().text
    assert not Publication.objects.exists()


@pytest.mark.slow
def test_papers_name_the_office(bloc):
    bloc.set(**{"place": "Nơi <Thử>", "signer.name": "Người Ký"})
    head = bloc.enter("@head")
    head.approve(*UNITS)
    head.publish()
    links = [link.removesuffix("&pressed=1") for link in head.get("papers").main.xpath(".//a/@href")]
    papers = {link: ZipFile(BytesIO(head.get(f"papers{link}").content)) for link in links}
    assert "Nơi &lt;Thử&gt;" in papers["?name=bien-ban.docx"].read("word/document.xml").decode()
    overview = account("ban", (None, "board", "")).get("/board?paper=1").content
    assert "Xã A" in ZipFile(BytesIO(overview)).read("word/document.xml").decode()


def test_the_log_has_pages_and_filters(bloc):
    head = bloc.enter("@head")
    head.approve("xa-b")
    acts = (
        Figure(round=bloc.round, unit="xa-a", stage="self", measure="trees", value=str(n), note=f"lần {n}.")
        for n in range(150)
    )
    Figure.objects.bulk_create(acts)

    def rows(query):
        return [
            " ".join(row.text_content().split()) for row in head.get(f"history?{query}").main.xpath(".//tbody/tr/th")
        ]

    assert len({*rows("unit=xa-a"), *rows("unit=xa-a&page=2")}) == 153
    assert rows("kind=approve") == ["Phê duyệt (Tổng kết) Xã B"]
    assert rows("text=149.&first=2001-01-01") == ["Ghi số liệu (Tổng kết) Xã A, Số cây đã trồng: 149 lần 149."]
    assert rows("last=2001-01-01") == []


def test_the_folder_for_excel_differs_only_by_a_byte_order_mark(bloc):
    head = bloc.enter("@head")
    (link,) = head.get().main.xpath(".//a[contains(., 'Excel')]/@href")
    plain = head.export().read("reports.csv")
    assert plain.startswith(b"unit,")
    assert head.export(f"?{link.partition('?')[2]}").read("reports.csv") == b"\xef\xbb\xbf" + plain
    assert head.get("export?bom=excel").status == 400


@pytest.mark.slow
def test_published_accounts_cite_no_place_for_typed_figures(bloc):
    head = bloc.enter("@head")
    head.approve(*UNITS)
    head.publish()
    page = bytes(Publication.objects.get().page).decode()
    assert "Xã A" in page
    assert "frame:" not in page


def test_an_account_gives_the_total_first(bloc):
    head = bloc.enter("@head")
    head.approve("xa-a", "xa-b", "xa-c")
    head.publish()

    page = head.get(f"/results/{Publication.objects.get().pk}/units/xa-a")

    assert "Diễn giải điểm Xã A · Tổng 95 " in page.text


def test_a_replaced_publication_leads_to_the_one_in_force(bloc):
    head = bloc.enter("@head")
    head.approve("xa-a", "xa-b", "xa-c")
    first, second = head.publish().url, head.publish().url
    assert head.get(first).main.xpath(".//a[.='Đã có bản mới hơn.']/@href") == [second]


def test_a_second_publication_says_what_it_changes(bloc):
    head = bloc.enter("@head")
    head.approve(*UNITS)
    first = head.publish().url
    assert "không có gì thay đổi" in head.submit("", having="publish").text
    assert Publication.objects.count() == 1

    head.submit("votes", {"xa-a:suy-ton": "7"})
    change = "Xã A: 95 · hạng 1 → 95 · hạng 1 · Cờ thi đua"
    assert change in head.get().text
    assert change in head.publish().text
    assert "Đã có bản mới hơn" in head.get(f"{first}/units/xa-a").text

    head.submit("units/xa-b", {"reason": "xem lại"}, having="reason")
    assert advice(head) == ("Đang chờ 1 đơn vị nộp phiếu. Phiếu đã trả lại: Xã B.", None)
