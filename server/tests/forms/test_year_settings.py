"""The settings of a year, and the board's view of the years."""

from covenant_rules_server.models import Year

from ..pages import text_of
from ..people import Bloc, account, edit, upload
from ..publishing import publish


def test_settings_saved_from_an_older_page_keep_what_changed_meanwhile(bloc):
    opens, due = (f"{bloc.round.pk}-{name}" for name in ("opens", "due"))
    bloc.set(**{due: "2026-11-01"})
    head = bloc.enter("@head")
    older = head.get("setup/settings")
    bloc.set(**{"peers": "nothing", "rates_persons": "True", "locks": None, "place": "Xã A", due: "2026-11-20"})
    refused = head.submit(older, {"code": "KX", "title": ""})
    head.submit(refused, {"title": "Khối mới", opens: "2026-11-10"})
    year = Year.objects.get(pk=bloc.year.pk)
    assert (year.title, year.peers, year.rates_persons, year.locks) == ("Khối mới", "nothing", True, False)
    assert year.office == {"place": "Xã A", "code": "KX"}
    assert (str(year.final_round().opens), str(year.final_round().due)) == ("2026-11-10", "2026-11-20")


def test_the_board_stays_on_a_year_until_it_is_published(bloc):
    clerk = account("can-bo", (bloc.year, "unit", "xa-a")).at(bloc.round)
    board = account("ban", (None, "board", ""))
    clerk.fill("xa-a", then="hand-in")
    this_year = clerk.base
    bloc.enter("@head").post("next-year")
    clerk.at(bloc.year.successors.get().final_round()).fill(
        "xa-a", {"rate": "90", "trees": "5", "plan": "có"}, then="hand-in"
    )
    assert board.get("/board").main.xpath(".//tbody//a/@href") == [this_year]
    publish(bloc.enter("@head"), bloc)
    assert board.get("/board").main.xpath(".//tbody//a/@href") == [clerk.base]


def test_a_deadline_or_name_that_cannot_be_meant_is_refused(bloc):
    head = account("ban", (None, "board", ""))
    other = head.open_year("Khối hai", covenant=upload("bang.csv", "TT;Nội dung;Điểm\n1;Dự họp;100"))
    midyear, final = (f"{round_.pk}-due" for round_ in other.year.rounds.all())

    assert "đủ bốn chữ số" in head.submit("setup/settings", {final: "0027-11-20"}).text
    assert "không thể trước" in head.submit("setup/settings", {midyear: "2026-06-20", final: "2026-01-20"}).text
    assert "khối cùng tên" in head.submit("setup/settings", {"title": bloc.year.title}).text
    assert "Đã lưu" in head.submit("setup/settings", {midyear: "2026-06-20", final: "2026-11-20"}).text


def test_papers_and_next_year_get_the_present_name_and_year(database, folder):
    edit(folder / "covenant.yaml", "của khối thử", "của khối thử năm 2026")
    bloc = Bloc.from_folder(folder)
    head = bloc.enter("@head")
    head.post("next-year")
    assert Year.objects.get(edition="2027").title == "Giao ước thi đua của khối thử"

    head.submit("setup/units", {"names": "Xã D"})
    bloc.set(title="Khối Nội chính")
    assert "Khối Nội chính" in text_of(head.get("papers?name=giao-uoc.docx").content)
    head.submit("setup/changes")  # a proposal that waited does not bring the old name back
    assert "khối thử" not in text_of(head.get("papers?name=giao-uoc.docx").content)
