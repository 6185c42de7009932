"""What happened in one year does not count in its copy, and what lasts is kept."""

import pytest

from covenant_rules_server.state import results
from covenant_rules_server.state.facts import groups_of_next_year
from covenant_rules_server.state.snapshots import Snapshot

from ..people import Bloc, account, upload
from ..publishing import publish, score_bloc

pytestmark = pytest.mark.slow


@pytest.fixture
def board(database):
    return account("ban", (None, "board", ""), (None, "admin", ""))


def copy(person, bloc):
    person.at(bloc.round).post("next-year")
    successor = Bloc(bloc.year.successors.get())
    person.at(successor.round)
    return successor


def groups_with_members(bloc):
    groups = Snapshot.of(bloc.round).rules_with_facts.facts()["groups"]
    return {name: members for name, members in groups.items() if members}


def test_a_head_stays_a_head_and_waits_for_the_new_class_of_the_body(board):
    office = board.open_year("Sở A", starter="nghi-dinh-335")
    board.change("setup/units", {"names": "A\nB\nC", "post": "chuyen-mon"})
    groups = {
        "nghiep-vu": ["c"],
        "om-dau-thai-san": ["c"],
        "dung-dau": ["a"],
        "to-chuc-tot": ["b"],
        "to-chuc-hoan-thanh": ["a"],
    }
    for group, (person,) in groups.items():
        board.submit("facts?section=groups", {"groups-group": group, "groups-unit": person})

    assert groups_with_members(copy(board, office)) == {"nghiep-vu": ["c"], "dung-dau": ["a", "b"]}
    assert groups_with_members(office) == groups


def test_groups_of_other_rules_are_kept():
    groups = {"to-chuc-tot": ["a"], "om-dau-thai-san": "b"}
    assert groups_of_next_year(groups) == groups


def test_a_head_may_be_written_without_a_list():
    assert groups_of_next_year({"dung-dau": None, "to-chuc-tot": "an"}) == {"dung-dau": ["an"], "to-chuc-tot": []}


def publish_bloc(board, title, edition, points, unranked=()):
    table = upload("bang.csv", "TT;Nội dung;Điểm\n1;Dự họp;90\n2;Báo cáo;10")
    bloc = board.open_year(title, edition=edition, covenant=table)
    board.change("setup/units", {"names": "\n".join(points)})
    for unit in unranked:
        board.change(f"setup/units/{unit}", {"because": "Theo quy chế"})
    for unit, total in points.items():
        board.fill(unit, {"points:1": str(total), "points:2": "0"}, "theo sổ")
    publish(board, bloc)


def test_a_province_follows_this_years_bloc_in_whom_it_ranks(board):
    """Both blocs have a unit `a`, so the second one's gets another id. The board itself leaves out `d` and `e`."""
    first = {"a": 89, "b": 80, "c": 85, "d": 84, "e": 83}
    second = {"a": 70, "f": 60}
    both_blocs = {"bloc:khoi-1": "on", "bloc:khoi-2": "on"}
    publish_bloc(board, "Khối 1", "2026", first, unranked=["a", "c", "e"])
    publish_bloc(board, "Khối 2", "2026", second, unranked=["a"])
    province = board.open_year("Toàn tỉnh", starter="toan-tinh")
    board.change("setup/links/blocs", both_blocs)
    for unit in ("d", "e"):
        board.change(f"setup/units/{unit}", {"because": "Theo hội đồng"})
    successor = copy(board, province)
    assert [unit.unit for unit in Snapshot.of(successor.round).rules.bloc.registrations if unit.ranked] == ["b", "f"]

    publish_bloc(board, "Khối 1", "2027", first, unranked=["c"])
    publish_bloc(board, "Khối 2", "2027", second)
    board.at(successor.round).change("setup/links/blocs", both_blocs)

    ranks = {result.unit: result.rank for result in results.standings(Snapshot.of(successor.round))}
    assert ranks == {"a": 1, "b": 2, "a-khoi-2": 3, "f": 4, "c": None, "d": None, "e": None}


@pytest.mark.parametrize("order", [("khoi-1", "khoi-2"), ("khoi-2", "khoi-1")])
def test_a_province_follows_the_units_that_its_blocs_have_now(board, order):
    """Sở C leaves, Sở B gets another name, and the two offices keep their ids whichever bloc comes first."""
    blocs = {
        "khoi-1": score_bloc(board, "Khối 1", 100, {"Văn phòng": 80, "Sở B": 75, "Sở C": 70}),
        "khoi-2": score_bloc(board, "Khối 2", 100, {"Văn phòng": 60}),
    }
    province = board.open_year("Toàn tỉnh", starter="toan-tinh")
    board.change("setup/links/blocs", {"bloc:khoi-1": "on", "bloc:khoi-2": "on"})
    board.submit("facts?section=groups", {"groups-new_group": "Miền núi", "groups-unit": "so-c"})
    successor = copy(board, province)

    for name in order:
        bloc = copy(board, blocs[name])
        board.at(bloc.round)
        if name == "khoi-1":
            board.change("setup/units/so-c", {"remove": "on"})
            board.change("setup/units/so-b", {"name": "Sở B và D"})
            board.fill("so-b", {"points:1": "50", "points:2": "0"}, "theo sổ")
        board.fill("van-phong", {"points:1": "40" if name == "khoi-1" else "30", "points:2": "0"}, "theo sổ")
        publish(board, bloc)
        page = board.at(successor.round).change("setup/links/blocs", {f"bloc:{name}": "on"})
        assert "““" not in page.text

    standings = results.standings(Snapshot.of(successor.round))
    assert {result.unit: (result.title.vi, result.total, result.rank) for result in standings} == {
        "so-b": ("Sở B và D", 50, 1),
        "van-phong": ("Văn phòng", 40, 2),
        "van-phong-khoi-2": ("Văn phòng (Khối 2 năm 2027)", 30, 3),
    }


def test_a_warning_of_a_bloc_is_not_put_in_the_names_of_the_province(board):
    """Each of the two years calls the one before it `last-year`."""
    bloc = score_bloc(board, "Khối 1", 100, {"Sở A": 80})
    board.change("setup/awards", {"name": "Cờ"})
    publish(board, bloc)
    province = board.open_year("Toàn tỉnh", starter="toan-tinh")
    board.change("setup/links/blocs", {"bloc:khoi-1": "on"})
    board.change("setup/awards", {"name": "Cờ", "group": "dan-dau"})
    successor = copy(board, province)
    bloc = copy(board, bloc)
    board.at(bloc.round).change("setup/units", {"names": "Sở B"})
    for unit, points in (("so-a", "50"), ("so-b", "40")):
        board.fill(unit, {"points:1": points, "points:2": "0"}, "theo sổ")
    publication = board.get(f"/results/{publish(board, bloc)}").text

    page = board.at(successor.round).change("setup/links/blocs", {"bloc:khoi-1": "on"})

    (warning,) = [line for line in page.main.xpath(".//text()") if "Nguồn “Khối 1 năm 2027”" in line][:1]
    assert "Toàn tỉnh" not in warning.partition("Nguồn “Khối 1 năm 2027”")[2].partition("\n")[0]
    assert "Kết quả lấy từ nơi khác" in publication
    assert "trên phiếu của đơn vị" not in publication


def totals_by_id(province):
    return {result.unit: (result.title.vi, result.total) for result in results.standings(Snapshot.of(province.round))}


def two_blocs_and_province(board):
    blocs = {
        "khoi-1": score_bloc(board, "Khối 1", 100, {"Sở A": 80, "Văn phòng": 75}),
        "khoi-2": score_bloc(board, "Khối 2", 100, {"Sở B": 70, "Văn phòng": 60}),
    }
    province = board.open_year("Toàn tỉnh", starter="toan-tinh")
    board.change("setup/links/blocs", dict.fromkeys((f"bloc:{name}" for name in blocs), "on"))
    return blocs, province


def score(board, points):
    for unit, total in points.items():
        board.fill(unit, {"points:1": str(total), "points:2": "0"}, "theo sổ")


@pytest.mark.parametrize("page", ["setup/links", "setup/links/blocs"])
def test_a_unit_keeps_its_id_when_its_blocs_publish_again(board, page):
    """The first bloc gets a Sở B of its own, and the second loses its office. The id carries the province's facts."""
    blocs, province = two_blocs_and_province(board)
    board.at(blocs["khoi-1"].round).change("setup/units", {"names": "Sở B"})
    score(board, {"so-b": 40})
    chosen = {"source:khoi-1": publish(board, blocs["khoi-1"])}
    board.at(blocs["khoi-2"].round).change("setup/units/van-phong", {"remove": "on"}, {"units:van-phong": "~"})
    chosen["source:khoi-2"] = publish(board, blocs["khoi-2"])

    board.at(province.round).change(page, chosen if page == "setup/links" else {})

    assert totals_by_id(province) == {
        "so-a": ("Sở A", 80),
        "van-phong": ("Văn phòng", 75),
        "so-b": ("Sở B", 70),
        "so-b-khoi-1": ("Sở B (Khối 1 năm 2026)", 40),
    }


@pytest.mark.parametrize("is_ticked_early", [False, True])
@pytest.mark.parametrize("has_moved", [False, True])
def test_a_namesake_does_not_inherit_last_years_id(board, is_ticked_early, has_moved):
    """The first bloc gets a Sở B. It is last year's only if that one has left the second bloc."""
    blocs, province = two_blocs_and_province(board)
    successor = copy(board, province)
    first, second = copy(board, blocs["khoi-1"]), copy(board, blocs["khoi-2"])
    if has_moved:
        board.change("setup/units/so-b", {"remove": "on"})
    score(board, {"van-phong": 20} if has_moved else {"van-phong": 20, "so-b": 10})
    board.at(first.round).change("setup/units", {"names": "Sở B"})
    score(board, {"so-a": 50, "van-phong": 45, "so-b": 40})
    publish(board, first)
    if is_ticked_early:
        board.at(successor.round).change("setup/links/blocs", {"bloc:khoi-1": "on"})
    publish(board.at(second.round), second)

    board.at(successor.round).change("setup/links/blocs", {"bloc:khoi-1": "on", "bloc:khoi-2": "on"})

    namesakes = {"so-b": ("Sở B", 10), "so-b-khoi-1": ("Sở B (Khối 1 năm 2027)", 40)}
    assert totals_by_id(successor) == {
        "so-a": ("Sở A", 50),
        "van-phong": ("Văn phòng", 45),
        "van-phong-khoi-2": ("Văn phòng (Khối 2 năm 2027)", 20),
        **({"so-b": ("Sở B", 40)} if has_moved else namesakes),
    }


@pytest.mark.parametrize("page", ["setup/links", "setup/links/blocs"])
def test_a_province_shows_a_name_that_its_bloc_has_corrected(board, page):
    blocs, province = two_blocs_and_province(board)
    successor = copy(board, province)
    copies = [copy(board, bloc) for bloc in blocs.values()]
    for bloc, unit in zip(copies, ("so-a", "so-b"), strict=True):
        score(board.at(bloc.round), {unit: 50, "van-phong": 40})
        publish(board, bloc)
    board.at(successor.round).change("setup/links/blocs", {"bloc:khoi-1": "on", "bloc:khoi-2": "on"})
    board.at(copies[1].round).change("setup/units/so-b", {"name": "Sở B và D"}, {"units:so-b": "so-b"})
    chosen = {"source:khoi-2": publish(board, copies[1])}

    board.at(successor.round).change(page, chosen if page == "setup/links" else {})

    assert totals_by_id(successor)["so-b"] == ("Sở B và D", 50)
