"""A province from its blocs, and a year from the one before. The small bloc has 95, 90 and 45 of 100."""

import covenant_rules as cr
import pytest

from covenant_rules_server.models import Publication, Year
from covenant_rules_server.state.snapshots import Snapshot

from ..monthly import class_rows
from ..people import Bloc, account, edit, upload
from ..publishing import publish, score_bloc, totals

pytestmark = pytest.mark.slow


@pytest.fixture
def board(database):
    return account("ban", (None, "board", ""))


def test_a_province_ranks_the_units_of_its_blocs(board, tmp_path):
    first = score_bloc(board, "Khối 1", 100, {"Văn phòng": 80, "Sở A": 75})
    score_bloc(board, "Khối 2", 1000, {"Văn phòng": 702.25, "Sở B": 600})
    province = board.open_year("Toàn tỉnh", starter="toan-tinh")
    board.change("setup/links/blocs", {"bloc:khoi-1": "on"})
    board.change("setup/links/blocs", {"bloc:khoi-2": "on"})
    assert {title: float(total) for title, total in totals(board).items()} == {
        "Văn phòng": 80,
        "Sở A": 75,
        "Văn phòng (Khối 2 năm 2026)": 70.225,
        "Sở B": 60,
    }
    board.change("setup/awards", {"name": "Cờ", "places": "", "group": "dan-dau"})
    assert province.awards() == {"van-phong": "co", "van-phong-khoi-2": "co"}
    assert "đến từ một khối khác" in board.submit("setup/units/so-a", {"remove": "on"}).text
    publish(board, province)
    leaders = board.get("/board").text
    assert "1. Văn phòng (80,00)" in leaders
    assert "1. Văn phòng (80,0000)" in leaders, "the province rounds to four decimals"
    assert board.get("/board?paper=1").status == 200
    board.export().extractall(tmp_path / "export")
    assert cr.score(cr.load(tmp_path / "export"))["so-b"].total == 60

    assert "bản mới hơn" not in board.get("setup").text
    board.at(first.round).post("units/so-a/send-back", {"reason": "cộng nhầm"})
    board.fill("so-a", {"points:1": "85"}, "cộng lại")
    number = publish(board, first)
    assert "bản mới hơn" in board.at(province.round).get("setup").text
    board.change("setup/links", {"source:khoi-1": number})
    assert province.awards().keys() == {"so-a", "van-phong-khoi-2"}
    board.change("setup/links/blocs", {"bloc:khoi-2": None}, {"units:so-b": "~", "units:van-phong-khoi-2": "~"})
    assert totals(board) == {"Sở A": 85, "Văn phòng": 80}
    assert "nối lại" in board.post("next-year").text
    assert Year.objects.get(edition="2027").rounds.count() == 1


def test_last_years_figures_and_awards_go_by_name(bloc, board, folder):
    head = bloc.enter("@head")
    head.submit("votes", {"xa-a:suy-ton": "5"})
    page = f"setup/links/new?source={publish(head, bloc)}"
    edit(folder / "covenant.yaml", "2026", "2027")
    year = board.open_year(
        "Khối mới", edition="2027", covenant=upload("covenant.yaml", (folder / "covenant.yaml").read_bytes())
    )
    board.change("setup/units", {"names": "Xã Á\nXã A\nPhường C"})  # the first gets last year's id of the second
    assert [name for name in board.get(page).form()[1] if name.startswith("match:")] == ["match:xa-a", "match:phuong-c"]
    for wrong in (
        {},
        {"take": "points:"},
        {"take": "points:", "into": "groups:"},
        {"take": "figure:trees", "into": "figures:rate"},
    ):
        assert board.submit(page, wrong).main.find_class("error")
    board.change(page, {"earlier": "on", "take": "figure:rate", "into": "figures:rate", "match:phuong-c": "xa-c"})
    for unit in ("xa-a", "xa-a-2", "phuong-c"):
        board.fill(unit, {"trees": "1", "plan": "không"}, "theo sổ")
    assert totals(board) == {"Xã A": 45 + 10, "Phường C": 35 + 10, "Xã Á": None}
    board.change("setup/awards", {"name": "Bằng khen", "places": "", "earlier": "co"})
    assert year.awards() == {"xa-a-2": "bang-khen"}

    board.submit("facts?section=groups", {"groups-new_group": "Miền núi", "groups-unit": "xa-a"})
    board.change(page, {"take": "first:", "into": "groups:"})
    assert Snapshot.of(year.round).rules_with_facts.facts()["groups"] == {"xep-hang-nhat": [], "Miền núi": ["xa-a"]}
    assert year.total("phuong-c") == 45
    board.change("setup/links", {"figures:rate": "on"})
    assert year.total("phuong-c") is None


def test_no_link_opens_what_is_private(bloc, folder):
    page = f"setup/links/new?source={publish(bloc.enter('@head'), bloc)}"
    edit(folder / "covenant.yaml", "2026", "2027")
    other = Bloc.from_folder(folder)
    both = account("kiem-nhiem", (bloc.year, "head", ""), (other.year, "head", "")).at(other.round)
    assert [person.get(page).status for person in (other.enter("@head"), both)] == [404, 200]
    bloc.set(rates_persons="True")
    assert both.get(page).status == 404
    other.set(rates_persons="True")
    assert both.get(page).status == 200


def test_a_superior_follows_the_units_under_it(database, folder):
    """Xã D has the mean rate of Xã A (90) and Xã B (80)."""
    edit(folder / "registrations.yaml", "units:\n", "units:\n  - {unit: xa-d, title: Xã D}\n")
    links = "sources: {duoi: {path: ., match: {xa-d: [xa-a, xa-b]}}}\nfigures: {rate: {from: duoi, take: figure, of: rate, over: mean}}"
    (folder / "links.yaml").write_text(links, "utf-8")
    bloc = Bloc.from_folder(folder)
    head, superior = map(bloc.enter, ("@head", "xa-d"))
    superior.fill("xa-d", {"trees": "1", "plan": "không"})
    assert bloc.total("xa-d") == 42.5 + 10
    bloc.enter("xa-b").fill("xa-b", {"rate": "70"})
    for unit in ("xa-a", "xa-b", "xa-c"):  # drafts would count as missing
        bloc.enter(unit).fill(unit, then="hand-in")
    assert superior.client.post(f"{superior.base}units/xa-d/points", {"value:plan": "có"}).json()["total"] == "60"
    head.change("setup/links")
    head.change("setup/units/xa-b", {"remove": "on"}, {"units:xa-b": "~"})
    assert (bloc.total("xa-d"), totals(head)["Xã D"]) == (55, 55)
    head.post("next-year")
    assert Snapshot.of(Year.objects.get(edition="2027").final_round()).rules.superiors == {"xa-d"}


def test_a_province_does_not_rank_whom_the_bloc_did_not(board):
    def ranks():
        return {result.unit: result.position.rank for result in board.at(province.round).verified()}

    score_bloc(board, "Khối 1", 100, {"Văn phòng": 70})
    second = score_bloc(board, "Khối 2", 100, {"Văn phòng": 85, "Sở A": 80, "Sở B": 60})
    for unit in ("van-phong", "so-a"):
        board.change(f"setup/units/{unit}", {"because": "mới lập"})
    publish(board, second)
    province = board.open_year("Toàn tỉnh", starter="toan-tinh")
    board.change("setup/links/blocs", {"bloc:khoi-1": "on", "bloc:khoi-2": "on"})
    assert ranks() == {"van-phong": 1, "so-b": 2, "so-a": None, "van-phong-khoi-2": None}

    board.change("setup/units/van-phong-khoi-2", {"because": ""})  # the board's own decision lasts
    board.at(second.round).change("setup/units/so-a", {"because": ""})
    board.change("setup/units/so-b", {"because": "giải thể"})
    number = publish(board, second)
    board.at(province.round).change("setup/links", {"source:khoi-2": number})
    assert ranks() == {"van-phong-khoi-2": 1, "so-a": 2, "van-phong": 3, "so-b": None}
    board.change("setup/links/blocs", {"bloc:khoi-2": None})
    assert ranks() == {"van-phong": 1}


def test_a_province_is_told_of_a_withdrawn_or_replaced_result(board):
    def is_warned():
        return "Khối 1" in board.at(province.round).get().text.partition("đã bị thu hồi hoặc có bản mới")[2]

    first = score_bloc(board, "Khối 1", 100, {"Sở A": 75})
    province = board.open_year("Toàn tỉnh", starter="toan-tinh")
    board.change("setup/links/blocs", {"bloc:khoi-1": "on"})
    assert not is_warned()
    board.at(first.round).post("units/so-a/send-back", {"reason": "cộng nhầm"})
    board.fill("so-a", {"points:1": "85"}, "cộng lại")
    number = publish(board, first)
    assert is_warned()
    board.change("setup/links", {"source:khoi-1": number})
    assert not is_warned()
    board.submit(f"/results/{number}", {"audience": "withdrawn"})
    assert is_warned()


def test_the_classes_of_staff_count_at_the_year_end_only(database, folder):
    """Xã A gets the 10 points of its plan while Xã B is good."""
    classes = '[{id: tot, title: Tốt, points: ">= 50", when: [{not: {violation: any}}], otherwise: kem}, {id: kem, title: Kém, points: "< 50"}]'
    (folder / "awards.yaml").write_text(
        f"covenant: khoi-thu\ncompare: rounded\nvetoed: none\nclasses: {classes}\nfacts: {{violations: []}}", "utf-8"
    )
    (folder / "links.yaml").write_text(
        "sources: {duoi: {path: ., match: {xa-a: xa-b}}}\nfigures: {plan: {from: duoi, take: class, of: tot}}", "utf-8"
    )
    (folder / "reports.csv").write_text("unit,rate,trees,plan\nxa-a,90,1500,\nxa-b,80,1500,yes", "utf-8")
    bloc = Bloc.from_folder(folder)
    head = bloc.enter("@head")
    assert bloc.total("xa-a") == 95
    head.submit("facts", {"violations-unit": "xa-b", "violations-kind": "Kỷ luật"})
    assert (bloc.total("xa-a"), totals(head)["Xã A"]) == (85, 85)
    bloc.set(**{"add-midyear": "on"})
    bloc.round = bloc.year.rounds.get(kind="midyear")
    bloc.enter("xa-a").fill("xa-a", {"rate": "40", "trees": "1", "plan": "có"})
    assert (bloc.total("xa-a"), totals(head.at(bloc.round))["Xã A"]) == (40, 40)


def test_a_second_year_is_published_on_a_replaced_source_only_once_the_head_has_chosen(bloc):
    head = bloc.enter("@head")
    publish(head, bloc)
    head.post("next-year")
    second = Bloc(bloc.year.successors.get())

    def correct_first_year(votes):
        head.at(bloc.round).submit("votes", {"xa-a:suy-ton": votes})
        return head.publish().url.rpartition("/")[2]

    correct_first_year("7")
    head.at(second.round).approve("xa-a", "xa-b", "xa-c")
    assert "có bản mới" in head.publish().text
    key = head.get("setup/links").main.xpath(".//button[@name='source']/@value")
    head.submit("setup/links", {"source": key}, to="setup/confirm")
    assert head.publish().url.startswith("/results/")

    newest = correct_first_year("8")
    assert not head.at(second.round).publish().url.startswith("/results/")
    head.change("setup/links", {"source:last-year": newest})
    assert head.publish().url.startswith("/results/")


def test_a_second_year_is_not_published_on_a_withdrawn_source_unasked(bloc):
    head = bloc.enter("@head")
    publish(head, bloc)
    head.post("next-year")
    head.post(f"/results/{Publication.objects.get().pk}", {"audience": "withdrawn"})

    head.at(bloc.year.successors.get().final_round()).approve("xa-a", "xa-b", "xa-c")
    assert "đã bị thu hồi" in head.publish().text
    assert Publication.objects.count() == 1


def second_year_with_an_award_for_last_years_b(board):
    """Return the year after one in which An had the class A, Bình B and Chi C."""
    first = board.open_year("Khối", covenant=upload("bang.csv", "TT;Nội dung;Điểm\n1;Nhiệm vụ;100"))
    board.change("setup/units", {"names": "An\nBình\nChi"})
    board.change("setup/classes", class_rows("", percent=""))
    for unit, points in {"an": "95", "binh": "80", "chi": "60"}.items():
        board.fill(unit, {"1": points}, "theo sổ")
    number = publish(board, first)
    board.post("next-year")
    second = Bloc(first.year.successors.get())
    board.at(second.round).change(f"setup/links/new?source={number}", {"earlier": "on"})
    board.change("setup/awards", {"name": "Khen", "places": "", "earlier": "loai-b"})
    for unit in ("an", "binh", "chi"):
        board.fill(unit, {"1": "75"}, "theo sổ")
    return second


def test_a_better_class_of_last_year_counts_too(board):
    second = second_year_with_an_award_for_last_years_b(board)

    assert second.awards() == {"an": "khen", "binh": "khen"}
    assert board.get("setup/awards/khen/edit").form()[1]["earlier"] == "loai-b"


def test_a_refused_removal_of_the_only_link_says_why(board):
    second_year_with_an_award_for_last_years_b(board)
    page = board.get("setup/links")
    boxes = page.main.xpath(".//input[@type='checkbox']/@name")

    page = board.submit(page, dict.fromkeys(boxes, "on"))

    assert page.main.xpath(".//*[@role='alert']")
    assert page.main.xpath(".//input[@type='checkbox']/@name") == boxes


@pytest.fixture
def province(board):
    """A province whose only bloc has recorded a violation of its leader."""
    bloc = score_bloc(board, "Khối 1", 100, {"Văn phòng": 80, "Sở A": 75})
    board.change("setup/awards", {"name": "Giấy khen", "clean_record": "on"})
    board.submit("facts", {"violations-unit": "van-phong", "violations-kind": "Kỷ luật"})
    publish(board, bloc)
    province = board.open_year("Toàn tỉnh", starter="toan-tinh")
    board.change("setup/links/blocs", {"bloc:khoi-1": "on"})
    return province


def test_a_provinces_new_award_passes_over_a_violation_in_a_bloc(board, province):
    board.change("setup/awards", {"name": "Cờ"})

    assert province.awards() == {"so-a": "co"}
    page = board.get("facts").text
    assert "Vi phạm (1)" in page
    assert "Văn phòng: Kỷ luật · “Khối 1" in page
    assert "dù có vi phạm" not in board.get().text


def test_a_province_is_warned_of_a_winner_with_a_violation(board, province):
    board.change("setup/awards", {"name": "Cờ", "clean_record": None})

    assert province.awards() == {"van-phong": "co"}
    assert "Văn phòng sẽ được “Cờ”, dù có vi phạm “Kỷ luật” đã ghi ở “Khối 1" in board.get().text


def test_the_board_counts_the_units_of_a_province_once(board, province):
    assert "Khối đã công bố1 / 1 Phiếu đã nộp2 / 2" in board.get("/board").text
