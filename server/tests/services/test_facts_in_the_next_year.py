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
