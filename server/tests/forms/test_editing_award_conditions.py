"""Awards and a meeting's facts without YAML. Xã A, B and C have 95, 90 and 45 points."""

import re

import pytest

from covenant_rules_server.models import Publication
from covenant_rules_server.services.editions import draft_of

from ..people import UNITS, Bloc, edit

FLAG_PAGE = "setup/awards/co/edit"


@pytest.fixture
def head(bloc):
    """The head of a year whose leader gets the flag without a ballot; the best of the others is commended."""
    head = bloc.enter("@head")
    head.change(FLAG_PAGE, {"ballot-0:remove": "on"})
    head.change("setup/awards", {"name": "Khen"})
    assert bloc.awards() == {"xa-a": "co", "xa-b": "khen"}
    return head


def conditions(bloc, position):
    return draft_of(bloc.year).rules.policy()["awards"][position]["when"]


def enter(head, section, **row):
    typed = {f"{section}-{column.rstrip('_')}": text for column, text in row.items()}
    return head.submit(f"facts?section={section}", typed, having=f"{section}-unit")


def test_a_condition_is_added_changed_and_removed_in_place(bloc, head):
    before = conditions(bloc, 1)
    for least, commended in (("90", True), ("90,5", False), ("", True)):
        head.change("setup/awards/khen/edit", {"least": least})
        assert bloc.awards() == {"xa-a": "co"} | ({"xa-b": "khen"} if commended else {})
    assert conditions(bloc, 1) == before


def test_an_award_that_is_ordered_by_votes_is_saved_unchanged(database, folder):
    edit(folder / "awards.yaml", "{rank: 1}, {passed: suy-ton}", '{points: ">= 50.0"}')
    by_votes = "at_most: 1, order: votes, ballot: suy-ton, ties: undecided, unused: lost"
    edit(folder / "awards.yaml", "at_most: none", by_votes)
    bloc = Bloc.from_folder(folder)
    head = bloc.enter("@head")

    assert head.get(FLAG_PAGE).form()[1]["least"] == "50"
    assert head.submit(FLAG_PAGE).url.endswith("/setup")


def test_a_proposal_names_who_gains_and_loses_and_keeps_approvals(bloc, head):
    head.approve(*UNITS)
    page = head.submit(FLAG_PAGE, {"least": "96"})
    for sentence in ("Xã A không còn được “Cờ thi đua”", "Xã B không còn được “Khen”", "Xã A sẽ được “Khen”"):
        assert sentence in page.text
    head.submit(page)
    assert bloc.statuses() == ["approved"] * 3


def test_a_higher_award_can_be_added_later(bloc, head):
    head.change("setup/awards", {"name": "Nhì", "before": "khen"})
    assert bloc.awards() == {"xa-a": "co", "xa-b": "nhi", "xa-c": "khen"}


@pytest.mark.parametrize("section", ["withdrawn", "disqualified"])
def test_the_office_says_whether_others_move_up_where_the_rules_do_not(bloc, head, section):
    assert "Đã lưu" not in enter(head, section, unit="xa-a", because="lý do").text
    enter(head, section, unit="xa-a", because="lý do", below="stay")
    assert bloc.awards() == {"xa-b": "khen"}
    head.submit(f"facts?section={section}", {"remove": "0"}, having=f"{section}-unit")
    enter(head, section, unit="xa-a", because="lý do", below="move_up")
    head.change(FLAG_PAGE, {"least": "50"})
    assert bloc.awards() == {"xa-b": "co", "xa-c": "khen"}
    assert f"{section}-below" not in head.get(f"facts?section={section}").content.decode()
    head.approve(*UNITS)
    head.publish()
    assert getattr(head.verified().bloc.awards.year, section)[0].unit == "xa-a"


def test_nothing_is_asked_where_quotas_take_the_next_unit(bloc, head):
    head.change("setup/awards/remove", {"award": "co"})
    enter(head, "withdrawn", unit="xa-a", because="lý do", from_="khen")
    assert bloc.awards() == {"xa-b": "khen"}
    head.change("setup/awards/remove", {"award": "khen"})
    assert bloc.awards() == {}


def test_a_new_award_does_not_answer_for_the_office(head):
    head.change("setup/awards/remove", {"award": "co"})
    head.change("setup/awards", {"name": "Giấy khen"})
    head.change("setup/awards/khen/edit", {"rank": "1"})
    assert "withdrawn-below" in head.get("facts?section=withdrawn").content.decode()


@pytest.mark.parametrize(("members", "is_warned"), [("3", True), ("9", False)])
def test_a_unit_that_joins_questions_the_ballots_of_units_only(head, members, is_warned):
    head.change(FLAG_PAGE, {"passes": "> 50 %", "order": "rank", "members": members})
    page = head.submit("setup/units", {"names": "Xã D"})
    assert ("khối nay có 4 đơn vị" in page.text) is is_warned
    head.submit(page)
    votes = head.get("votes")
    assert "Số đơn vị của khối hiện nay: 4" in votes.text
    assert FLAG_PAGE in votes.content.decode()


def test_a_lapsed_flag_is_questioned_until_it_passes_on(bloc, head):
    warning = "Không đơn vị nào được “Cờ thi đua”, dù Xã B"
    head.change(FLAG_PAGE, {"clean_record": "on"})
    assert warning in enter(head, "violations", unit="xa-a", kind="Báo cáo chậm").text
    assert warning in head.get().text
    assert warning not in bloc.enter("xa-c").get().text
    head.approve(*UNITS)
    head.publish()
    assert Publication.objects.exists()
    head.change(FLAG_PAGE, {"rank": "", "places": "1"})
    assert bloc.awards() == {"xa-b": "co", "xa-a": "khen"}
    assert warning not in head.get().text
    head.change(FLAG_PAGE, {"clean_record": None})
    assert "Báo cáo chậm" in head.get("facts").text  # a province may still ask for it


def test_this_class_or_better_keeps_its_meaning_when_a_class_is_added(bloc, head):
    head.change("setup/classes", {"name-0": "Tốt", "least-0": "80", "name-1": "Khá", "least-1": "60", "name-2": "Kém"})
    head.change(FLAG_PAGE, {"rank": "", "class": "loai-tot", "places": "1"})
    head.change("setup/classes", {"name-3": "Xuất sắc", "least-3": "93"})
    assert bloc.awards()["xa-a"] == "co"

    head.change(FLAG_PAGE, {"class": "loai-kha"})
    (classes,) = (condition["class"] for condition in conditions(bloc, 0) if "class" in condition)
    assert classes == ">= loai-kha"


def test_a_chosen_class_replaces_a_stored_list_that_skips_the_best_one(bloc, head):
    head.change("setup/classes", {"name-0": "Tốt", "least-0": "93", "name-1": "Khá", "least-1": "60", "name-2": "Kém"})
    head.change(FLAG_PAGE, {"rank": "", "class": "loai-kha", "places": "1"})
    written = head.get("setup/texts").form()[1]["awards"]
    head.change("setup/texts", {"awards": re.sub(">= loai-kha", "loai-kha", written)})
    assert bloc.awards()["xa-b"] == "co"

    head.change(FLAG_PAGE, {"class": "loai-kha"})
    assert bloc.awards()["xa-a"] == "co"


@pytest.mark.parametrize(
    ("page", "typed", "refusal"),
    [
        ("setup/units/xa-b", {"name": "xã a"}, "có hai lần"),
        ("setup/awards", {"name": "Cờ thi đua"}, "có hai lần"),
        ("setup/classes", {"name-0": "Tốt", "least-0": "80", "name-1": "Tốt"}, "có hai lần"),
        ("setup/classes", {"name-0": "Tốt", "least-0": "900", "name-1": "Kém"}, "cao nhất là 100"),
    ],
)
def test_an_evident_mistake_is_refused(bloc, page, typed, refusal):
    assert refusal in bloc.enter("@head").submit(page, typed).text
    assert not draft_of(bloc.year).proposal


def test_a_stored_list_of_the_best_classes_admits_a_new_best_class(database, folder):
    classes = 'classes: [{id: tot, title: Tốt, points: ">= 80"}, {id: kem, title: Kém, points: "< 80"}]\nawards:'
    edit(folder / "awards.yaml", "awards:", classes)
    edit(folder / "awards.yaml", "{rank: 1}, {passed: suy-ton}", "{class: [tot]}")
    bloc = Bloc.from_folder(folder)
    head = bloc.enter("@head")
    assert head.get(FLAG_PAGE).form()[1]["class"] == "tot"

    head.change("setup/classes", {"name-2": "Xuất sắc", "least-2": "95"})

    assert bloc.awards() == {"xa-a": "co", "xa-b": "co"}
