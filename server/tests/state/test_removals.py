"""A change of the set-up removes nothing that its page has not named, and undoing a merger brings everything back."""

from random import Random

import pytest

from covenant_rules_server.models import Proposal
from covenant_rules_server.services.editions import draft_of
from covenant_rules_server.state.facts import TABLES
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.target_values import printed_targets

from ..meeting import add_row, facts_of
from ..monthly import class_rows
from ..people import account, upload

TABLE = "TT;Nội dung;Điểm\n1;Trồng rừng;50\n2;Dự họp;30\n3;Báo cáo;20"
NAMES = {"xa-a": "Xã A", "xa-b": "Xã B", "xa-c": "Xã C"}
FOREST = {"way": "assigned", "counted_in": "ha", "better": "higher", "adds_up": "sum", "below": "proportion"}
MERGER = "setup/units/xa-moi/merger"


def open_bloc():
    head = account("truong", (None, "board", ""))
    bloc = head.open_year("Cụm", covenant=upload("bang.csv", TABLE))
    head.change("setup/units", {"names": "Xã A\nXã B\nXã C\nXã Mới"})
    return head, bloc


def busy_bloc():
    """Return a year with targets, figures, people, violations and votes. Each value that was saved is unique."""
    head, bloc = open_bloc()
    head.change("setup/criteria/1", FOREST)
    head.change(
        "setup/awards", {"name": "Cờ", "clean_record": "on", "passes": "> 50 %", "order": "rank", "members": "999"}
    )
    head.change("setup/awards/people", {"name": "Giấy khen"})
    targets = bloc.year.rounds.get(kind="targets")
    (field,) = (name for name in head.at(targets).get("units/xa-a").form("seen")[1] if name.startswith("value:"))
    for number, unit in enumerate(NAMES):
        head.fill(unit, {field.removeprefix("value:"): str(771 + number)})
    head.approve(*NAMES)
    head.at(bloc.round)
    for number, (unit, name) in enumerate(NAMES.items()):
        head.fill(unit, {forest(bloc): str(551 + number), "2": str(21 + number)}, "theo sổ")
        add_row(head, "people", unit=unit, title=f"Người {name}", leader="false")
        add_row(head, "violations", unit=unit, kind=f"lỗi số {number}")
    add_row(head, "proposed", award="giay-khen", unit="nguoi-xa-a")
    head.submit("votes", {"@present:phieu-co": "999", **{f"{unit}:phieu-co": 301 + n for n, unit in enumerate(NAMES)}})
    return head, bloc


def forest(bloc):
    (line,) = draft_of(bloc.year).rules.bloc.covenant.nodes["1"].lines
    (measure,) = line.measures
    return measure


def saved(bloc):
    """Return what the year holds, each with the words by which a page may name it."""
    snapshot = Snapshot.of(bloc.round)
    rules = snapshot.rules_with_facts
    facts = rules.facts()
    things = {}
    for registration in rules.bloc.registrations:
        things |= {("target", value): [value] for value in printed_targets(rules, registration.unit).values()}
    for unit in rules.titles:
        for key, answer in snapshot.answers(unit).at("final").items():
            things["figure", answer.value] = [f"“{rules.titles[unit].vi}”", rules.bloc.covenant.measures[key].title.vi]
    things |= {("person", row["title"]): [row["title"]] for row in facts.get("people", [])}
    things |= {("violation", row["kind"]): [row["kind"]] for row in facts.get("violations") or []}
    things |= {("proposal", row["unit"]): ["Người Xã A"] for row in TABLES["proposed"].rows(facts.get("proposed"))}
    for tally in (facts.get("ballots") or {}).values():
        things |= {("votes", votes): [votes] for votes in tally["votes"].values()}
    return things


def drawn_change(random, bloc):
    """Return a page of the set-up and what to type there. Half of the changes undo others."""
    unit = random.choice(list(NAMES))
    merged = unit in draft_of(bloc.year).rules.successors
    merger = (MERGER, {f"former:{unit}": None if merged else "on"})
    others = [
        (f"setup/units/{unit}", {"remove": "on"}),
        ("setup/units", {"names": NAMES[unit]}),
        ("setup/criteria/1", {"counted_in": random.choice(["ha", "km"])}),
        ("setup/criteria/2", {"way": "removed"}),
        ("setup/upload", {"covenant": upload("bang.csv", random.choice([TABLE, TABLE.replace("Trồng rừng", "Đê")]))}),
        ("setup/awards/remove", {"award": random.choice(["co", "giay-khen"])}),
        ("setup/awards/co/edit", {random.choice(["clean_record", "ballot-0:remove"]): random.choice([None, "on"])}),
    ]
    return merger if random.random() < 0.3 else random.choice(others)


@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(1, 6))])
def test_whatever_was_saved_stays_or_was_named_before(database, seed):
    random = Random(seed)
    head, bloc = busy_bloc()
    for _ in range(7):
        before = saved(bloc)
        address, typed = drawn_change(random, bloc)
        if head.get(address).status == 404:  # an earlier change has removed it
            continue
        page = head.submit(address, typed)
        shown = ""
        if page.url.endswith("/changes"):
            page = head.submit(
                page, {field.name: "~" for field in page.main.xpath(".//select") if not field.value} | {"reviewed": ""}
            )
            shown = " ".join(" ".join(part.text_content().split()) for part in page.main.xpath(".//li | .//label"))
            assert head.submit(page).url.endswith("/setup")

        lost = before.keys() - saved(bloc).keys()
        assert [thing for thing in lost if not any(words in shown for words in before[thing])] == [], (address, typed)


def test_a_merger_moves_people_and_its_undoing_restores_everything(database):
    head, bloc = busy_bloc()
    before = saved(bloc).keys(), facts_of(bloc)["people"]

    head.change(MERGER, {"former:xa-a": "on", "former:xa-b": "on"})
    assert [person["unit"] for person in facts_of(bloc)["people"]] == ["xa-moi", "xa-moi", "xa-c"]
    head.change(MERGER, {"former:xa-a": None, "former:xa-b": None})
    assert (saved(bloc).keys(), facts_of(bloc)["people"]) == before


def test_a_successor_shows_the_merged_figures_and_answers_for_its_predecessors(database):
    head, bloc = busy_bloc()
    head.change(MERGER, {"former:xa-a": "on", "former:xa-b": "on"})

    form = head.get("units/xa-moi")
    assert ("Gộp từ các đơn vị cũ: 1.103" in form.text, "thì ghi 0" in form.text) == (True, False)  # 551 + 552
    scores = [score.text_content() for score in head.get("units/xa-a").main.find_class("score")]
    assert {score.partition(":")[0] for score in scores} == {"Điểm chuẩn"}
    assert len(bloc.statuses()) == 2
    head.approve("xa-c", "xa-moi")
    assert "đã được phê duyệt" in head.fill("xa-a", {forest(bloc): "1"}, "sửa").text
    assert head.publish().url.startswith("/results/")


def test_undoing_a_merger_gives_no_former_unit_the_merged_total_as_its_own(database):
    head, _bloc = open_bloc()
    for unit, points in (("xa-a", "41"), ("xa-moi", "47")):
        head.fill(unit, {"1": points, "2": "30", "3": "20"}, "theo sổ")
    head.change(MERGER, {"former:xa-a": "on"})

    assert "Xã A: — → 91" in head.submit(MERGER, {"former:xa-a": None}).text


def test_a_sum_that_the_own_figure_of_the_successor_would_hide_is_refused(bloc):
    head = bloc.enter("@head")
    merger = {"former:xa-b": "on", "merge:trees": "sum"}
    assert "sẽ không được gộp" in head.submit("setup/units/xa-a/merger", merger).text

    bloc.enter("@appraiser").fill("xa-b", {"agreed:1.2": "5"}, "hội nghị")
    review = head.submit("setup/units/xa-a/merger", {"former:xa-b": "on"}).text
    assert ("điểm thống nhất" in review.lower(), "agreed:" in review) == (True, False)


def test_an_upload_lists_the_edits_that_it_undoes_in_a_year_without_figures(database):
    head, bloc = open_bloc()
    head.change("setup/criteria/2", {"points": "35"})
    head.change("setup/criteria/3", {"way": "removed"})

    page = head.submit("setup/upload", {"covenant": upload("bang.csv", TABLE)})
    changed, back = (" ".join(line.text_content().split()) for line in page.main.xpath(".//*[@id='criteria']/li"))
    assert (changed.startswith("Dự họp: 35 điểm"), back.startswith("Báo cáo: — → 20 điểm")) == (True, True)
    assert Snapshot.of(bloc.round).rules.bloc.covenant.nodes["2"].points == 35

    refusal = head.post("next-year")
    assert ("bản sửa giao ước đang chờ" in refusal.text, Proposal.objects.count()) == (True, 1)
    assert not bloc.year.successors.exists()


def test_an_upload_lists_the_settled_rows_that_it_opens_again(database):
    table = "TT;Nội dung;Điểm;Cách chấm\n1;Dự họp;100;Họp đủ được 100 điểm, tùy tình hình mà trừ bớt"
    head = account("truong", (None, "board", ""))
    head.open_year("Cụm", covenant=upload("bang.csv", table))
    head.change("setup/open-rows", {"row-0": "on"})

    page = head.submit("setup/upload", {"covenant": upload("bang.csv", table.replace("tình hình", "mức độ"))})
    assert page.url.endswith("/changes")
    assert "Dự họp: — → dòng chưa rõ" in page.text


def test_a_removed_person_takes_their_proposal_along(database):
    head, bloc = open_bloc()
    head.change("setup/awards/people", {"name": "Giấy khen"})
    for name in ("Lê Thị Bình", "Trần An"):
        add_row(head, "people", unit="xa-a", title=name, leader="false")
    for person in ("le-thi-binh", "tran-an"):
        add_row(head, "proposed", award="giay-khen", unit=person)
    page = head.get("facts?section=people")
    assert "Gỡ luôn những gì đã ghi về người này ở: Đề nghị khen thưởng cá nhân" in page.text

    head.submit(page, {"remove": "0"}, having="seen")

    assert [row["person"] for row in facts_of(bloc)["people"]] == ["tran-an"]
    assert facts_of(bloc)["proposed"] == {"giay-khen": ["tran-an"]}


def test_a_removed_class_takes_the_decision_on_it_along(database):
    head, bloc = open_bloc()
    head.change("setup/classes", class_rows(""))
    add_row(head, "decided", unit="xa-a", authority="Họp", because="bằng điểm", **{"class": "loai-a"})

    page = head.submit("setup/classes", {"name-0": ""})

    assert "Xã A | A | Họp | bằng điểm" in page.text
    head.submit(page)
    assert not facts_of(bloc).get("decided")


def test_reversed_dates_are_refused_at_their_field(database):
    head, _bloc = open_bloc()

    page = head.submit("setup/units/xa-a", {"first": "2026-09-01", "last": "2026-03-01"})

    assert "kết thúc trước đó" in page.main.get_element_by_id("id_last_error").text
