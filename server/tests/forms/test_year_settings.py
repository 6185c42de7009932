"""The settings of a year, and the board's view of the years."""

from covenant_rules_server.models import Year

from ..people import account


def test_settings_saved_from_an_older_page_keep_what_changed_meanwhile(bloc):
    opens, due = (f"{bloc.round.pk}-{name}" for name in ("opens", "due"))
    bloc.set(**{due: "2026-11-01"})
    head = bloc.enter("@head")
    older = head.get("setup/settings")
    bloc.set(**{"peers": "nothing", "rates_persons": "on", "locks": None, "place": "Xã A", due: "2026-11-20"})
    refused = head.submit(older, {"code": "KX", "title": ""})
    head.submit(refused, {"title": "Khối mới", opens: "2026-11-10"})
    year = Year.objects.get(pk=bloc.year.pk)
    assert (year.title, year.peers, year.rates_persons, year.locks) == ("Khối mới", "nothing", True, False)
    assert year.office == {"place": "Xã A", "code": "KX"}
    assert (str(year.final_round().opens), str(year.final_round().due)) == ("2026-11-10", "2026-11-20")


def test_the_board_opens_on_the_latest_year_in_which_a_form_was_handed_in(bloc):
    clerk = account("can-bo", (bloc.year, "unit", "xa-a")).at(bloc.round)
    board = account("ban", (None, "board", ""))
    clerk.fill("xa-a", then="hand-in")
    bloc.enter("@head").post("next-year")
    assert board.get("/board").main.xpath(".//tbody//a/@href") == [clerk.base]
    clerk.at(bloc.year.successors.get().final_round()).fill(
        "xa-a", {"rate": "90", "trees": "5", "plan": "có"}, then="hand-in"
    )
    assert board.get("/board").main.xpath(".//tbody//a/@href") == [clerk.base]
