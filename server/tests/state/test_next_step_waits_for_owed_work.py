"""The next thing to do closes nothing that others owe, and leads to a decided year."""

from datetime import date
from fractions import Fraction
from random import Random

import pytest

from covenant_rules_server.models import Figure, Membership, Publication, Round, Signature, Year
from covenant_rules_server.services.acts import Actor
from covenant_rules_server.state import results
from covenant_rules_server.state.debts import awaited_marks
from covenant_rules_server.state.keys import in_period
from covenant_rules_server.state.snapshots import Snapshot

from ..followers import advice, assert_decided, do_next_thing, finish
from ..sample_years import UNITS, awards, covenant, open_sample
from ..slot_years import open_year


def words(person):
    return advice(person)[0]


def everybody(sample):
    return [person for role, person in sample.people.items() if role != "board"]


def give_marks(sample):
    for juror in UNITS:
        sample.people[juror].submit("cross-scores", {f"value:{unit}/mark-{juror}": "30" for unit in UNITS})


@pytest.mark.slow
@pytest.mark.whole_year
def test_a_bloc_that_follows_the_advice_counts_every_jurors_mark(database):
    sample = open_sample("bloc", with_awards=True)
    finish(everybody(sample), Random(1))
    standings = assert_decided(sample.year)
    assert not Figure.objects.filter(stage="final").exclude(value="").exists()
    for unit in UNITS:
        said = {figure.measure: Fraction(figure.value) for figure in Figure.objects.filter(unit=unit, stage="self")}
        rate = said.pop("rate")
        assert (len(said), standings[unit].total) == (2, rate * 60 / 100 + sum(said.values()) / 2)
    assert {words(person) for person in everybody(sample)} == {"Xem kết quả đã công bố"}


@pytest.mark.slow
def test_the_advice_goes_back_for_targets_and_asks_for_what_only_an_award_needs(any_database, database):
    terms = covenant("bloc")
    terms["contents"][1]["criteria"] = [
        {"id": "2.1", "title": "Chỉ tiêu riêng", "points": 40, "registered": {"unfilled": "pending", "bounded": True}}
    ]
    terms["measures"] = {
        "rate": terms["measures"]["rate"],
        "ideas": {"title": "Số sáng kiến", "unit": "count", "low": 0, "high": 9},
    }
    policy = awards("bloc")
    policy["awards"][0]["when"].append({"measure": {"of": "ideas", "is": ">= 1"}})
    year, people = open_year(terms, policy, [Round.Kind.TARGETS])
    Round.objects.filter(kind="final").update(opens=date(2020, 12, 1))  # it is due, and nobody has registered
    targets = year.rounds.get(kind="targets")
    assert advice(people["a"]) == ("Điền và nộp phiếu", f"/rounds/{targets.pk}/units/a")
    do_next_thing(people["a"], Random(1))
    assert advice(people["a"])[1] is None
    finish(list(people.values()), Random(1))
    assert_decided(year)
    assert Figure.objects.filter(measure="ideas", stage="self").count() == 3


@pytest.mark.slow
def test_after_the_last_day_for_marks_the_appraiser_is_sent_to_complete_the_form(database):
    sample = open_sample("bloc")
    appraiser = sample.people["appraiser"]
    sample.people["a"].fill("a", {"rate": "90"}, then="hand-in")
    assert advice(appraiser)[1] is None
    Round.objects.update(disputes_until=date(2020, 12, 1))
    assert words(appraiser) == "Bổ sung hoặc trả lại 1 phiếu còn thiếu số liệu"
    appraiser.fill("a", then="appraise")
    assert advice(sample.people["head"])[1] is None
    do_next_thing(appraiser, Random(1))
    assert words(sample.people["head"]) == "Phê duyệt 1 phiếu"


@pytest.mark.slow
def test_the_head_is_told_whom_to_invite_where_a_wait_would_never_end(database):
    sample = open_sample("bloc")
    head = sample.people["head"]
    give_marks(sample)
    Membership.objects.create(
        member=Membership.objects.get(role="appraiser").member, year=sample.year, role="unit", unit="a"
    )
    sample.people["a"].fill("a", {"rate": "90"}, then="hand-in")
    assert words(head) == "Phê duyệt 1 phiếu"  # nobody may appraise it
    sample.people["b"].submit("units/a", {"value:rate": "no", "note:rate": "sai"}, having="seen")
    assert words(head) == "Mời người thẩm định cho 1 phiếu"
    head.post("units/a/send-back", {"reason": "xem lại"})
    Membership.objects.filter(unit="c").delete()
    assert words(head) == "Gửi lời mời cho các đơn vị"


def test_an_appraiser_who_would_shut_jurors_out_is_asked_once(database):
    sample = open_sample("bloc")
    appraiser = sample.people["appraiser"]
    sample.people["a"].fill("a", {"rate": "90"}, then="hand-in")
    sample.people["b"].submit("cross-scores", {"value:a/mark-b": "30"})
    asked = appraiser.submit(
        "units/a", {"value:rate": "80", "note:rate": "đếm lại"}, having="seen", to="units/a/appraise"
    )
    assert "Tên-Anh: chờ điểm chấm chéo của Tên-Chi" in asked.text
    assert (Signature.objects.last().kind, Figure.objects.last().value) == ("submit", "80")
    appraiser.submit(asked, having="seen", to="units/a/appraise")
    assert Signature.objects.last().kind == "appraise"


@pytest.mark.slow
def test_the_head_is_asked_once_and_only_about_forms_on_which_others_owe_work(database):
    sample = open_sample("bloc")
    head = sample.people["head"]
    give_marks(sample)
    for unit in "ab":
        sample.people[unit].fill(unit, {"rate": "90"}, then="hand-in")
    sample.people["appraiser"].fill("a", then="appraise")
    asked = head.submit("", {"unit": list(UNITS)}, having="approve")
    debts = [line.text for line in asked.main.xpath(".//div[@role='alert']//li")]
    assert debts == [
        "Tên-Bình: chưa được thẩm định",
        "Tên-Chi: chưa nộp phiếu · còn thiếu số liệu · chưa được thẩm định",
    ]
    approved = Signature.objects.filter(kind="approve").values_list("unit", flat=True)
    assert list(approved.all()) == ["a"]
    assert asked.main.xpath(".//input[@checked]/@value") == ["b", "c"]
    head.submit(asked, {"unit": ["b", "c"]}, having="asked")
    assert list(approved.all()) == list(UNITS)

    assert words(head) == "Trả lại 1 phiếu đã khóa mà chưa xong"
    asked = head.submit("", having="publish")
    read = asked.main.xpath(".//p[@id='described-reports']/text()")
    assert "Còn thiếu số liệu: Tên-Chi." in read
    assert ("Vẫn công bố" in asked.text, Publication.objects.exists()) == (True, False)
    head.submit(asked, having="publish")
    assert words(head) == "Xem kết quả đã công bố"


@pytest.mark.slow
@pytest.mark.parametrize("signature", ["appraise", "approve", None])
def test_the_head_is_asked_about_a_month_with_figures_that_nobody_signed_for(database, signature):
    sample = open_sample("staff", locks=False)
    clerk, appraiser, head = (sample.people[who].at(sample.rounds["t1"]) for who in ("c", "appraiser", "head"))
    clerk.fill("c", {"rate@t1": "90"}, then="hand-in")
    if signature == "appraise":
        appraiser.fill("c", then="appraise")
    elif signature == "approve":
        head.approve("c")
    page = head.at(sample.rounds[""]).submit("", {"unit": "c"}, having="approve")
    questions = page.main.xpath(".//div[@role='alert']//li/text()")
    assert questions == ([] if signature else ["Tên-Chi: số liệu ở phiếu Tháng 1 chưa được thẩm định"])


def test_the_head_is_asked_about_a_figure_for_the_whole_year_only_if_it_counts_in_the_month(database):
    sample = open_sample("staff", locks=False)
    head = sample.people["head"]
    sample.year.rounds.filter(kind="period").delete()
    sample.people["c"].fill("c", {"not_applicable:1.1": "có"}, "mới về")
    head.submit("setup/settings", {"add-period": "on"})
    sample.people["b"].fill("b", {"not_applicable:1.1": "có"}, "mới về")
    head.at(sample.year.rounds.get(period="t1"))
    page = head.submit("", {"unit": ["b", "c"]}, having="approve")
    questions = page.main.xpath(".//div[@role='alert']//li/text()")
    assert questions == ["Tên-Chi: số liệu ở phiếu Tổng kết chưa được thẩm định"]


@pytest.mark.slow
def test_a_class_that_waits_for_a_fact_leads_to_the_facts(any_database, database):
    terms = covenant("staff")
    del terms["periods"]
    waiting = {"id": "cho", "title": "Chờ xếp loại của tổ chức", "pending": True, "when": [{"group": "dung-dau"}]}
    year, people = open_year(
        terms, awards("staff") | {"unclassified": [waiting], "facts": {"groups": {"dung-dau": ["b"]}}}
    )
    for unit in UNITS:
        people["appraiser"].fill(unit, {"rate": "90", "failing": "0"}, "theo sổ")
    people["head"].approve(*UNITS)
    text, url = advice(people["head"])
    assert text == "Xem lại nhóm và dữ kiện của Tên-Bình: Chờ xếp loại của tổ chức"
    people["head"].submit(url, {"remove": "0"})
    people["head"].submit(url, {"no-head": ""}, having="confirm")
    finish(list(people.values()), Random(1))
    assert_decided(year)


@pytest.mark.slow
def test_a_slot_that_is_filled_lacks_only_its_own_target_and_may_be_filled_anew(any_database, database):
    terms = covenant("bloc")
    terms["contents"][1]["criteria"] = [
        {"id": "2.1", "title": "Chỉ tiêu riêng", "points": 40, "registered": {"unfilled": "pending", "bounded": True}}
    ]
    terms["measures"] = {"rate": terms["measures"]["rate"]}
    line = {
        "id": "lop",
        "award": "core.target_met",
        "with": {"target": "registered", "better": "higher"},
        "from": {"actual": "rate"},
    }
    year, people = open_year(terms, None, [Round.Kind.TARGETS], slots={"2.1": {"title": "Hồ sơ", "lines": [line]}})
    clerk = people["a"].at(year.rounds.get(kind="targets"))
    (due,) = clerk.get("units/a").main.find_class("due")
    typed = {due.get("id"): "90", "slot:2.1:title": "Số lớp", "slot:2.1:target": "4", "slot:2.1:way": "higher"}
    assert "Đã nộp phiếu" in clerk.fill("a", typed, then="hand-in").text


def test_jurors_are_waited_for_where_a_missing_mark_would_count_as_zero(database):
    _, people = open_year(covenant("bloc") | {"when_missing": "zero"}, None)
    people["a"].fill("a", {"rate": "90"}, then="hand-in")
    people["b"].submit("cross-scores", {"value:a/mark-b": "30"})
    assert words(people["appraiser"]).endswith("chờ điểm chấm chéo của Tên-Chi.")
    people["c"].submit("cross-scores", {"value:a/mark-c": "30"})
    assert words(people["appraiser"]) == "Thẩm định 1 phiếu"


def with_own_entry(kind, key, value):
    """Return a year in which `a` has an entry of its own that its form does not offer, as a folder may bring one."""

    def allow_exemption(parts):
        parts["covenant"]["contents"][1]["not_applicable"] = "full"

    sample = open_sample(kind, adapt=allow_exemption)
    add_own_entry(sample, key, value)
    return sample


def add_own_entry(sample, key, value):
    own = {"unit": "a", "stage": "self", "measure": key, "value": value, "note": "tự chấm"}
    Figure.objects.create(**Actor().stamp(), round=sample.rounds[""], **own)


def awaited(sample, period=""):
    return set(awaited_marks(Snapshot.of(sample.rounds[period]), "a"))


OWN_ENTRIES = [("points:2.1", "40"), ("points:2", "40"), ("not_applicable:2.1", "có"), ("not_applicable:2", "có")]


@pytest.mark.slow
@pytest.mark.parametrize(("key", "value"), OWN_ENTRIES)
@pytest.mark.parametrize(("kind", "period"), [("bloc", ""), ("bloc with months", "t1")])
def test_the_head_is_asked_before_a_units_own_entry_is_approved_in_place_of_marks(database, kind, period, key, value):
    sample = with_own_entry(kind, in_period(key, period), value)
    sample.people["a"].at(sample.rounds[period]).fill("a", {in_period("rate", period): "90"}, then="hand-in")
    if key.startswith("not_applicable"):  # no approval is possible until the appraiser has upheld it
        sample.people["appraiser"].at(sample.rounds[period]).fill("a", {in_period(key, period): value}, "giữ nguyên")
    head = sample.people["head"].at(sample.rounds[period])
    asked = head.submit("", {"unit": "a"}, having="approve")
    assert "Tên-Anh: chờ điểm chấm chéo của Tên-Bình; Tên-Chi" in asked.text
    assert not Signature.objects.filter(kind="approve").exists()
    head.submit(asked, {"unit": "a"}, having="asked")
    assert Signature.objects.filter(kind="approve").exists()
    assert awaited(sample, period) == set()  # a signed form waits for nobody


@pytest.mark.slow
@pytest.mark.parametrize(("key", "value"), OWN_ENTRIES)
def test_an_own_entry_for_the_year_awaits_the_marks_of_every_month(database, key, value):
    sample = with_own_entry("bloc with months", key, value)
    assert awaited(sample, "t2") == {"mark-b@t2", "mark-c@t2"}
    assert awaited(sample) == {"mark-b@t1", "mark-c@t1", "mark-b@t2", "mark-c@t2"}


@pytest.mark.slow
def test_an_own_entry_for_one_month_awaits_no_marks_of_another(database):
    sample = with_own_entry("bloc with months", "points:2.1@t1", "40")
    sample.people["appraiser"].at(sample.rounds["t2"]).fill("a", {"points:2.1@t2": "30"}, "theo biên bản")
    assert awaited(sample) == {"mark-b@t1", "mark-c@t1"}


@pytest.mark.slow
def test_marks_are_awaited_where_own_exemptions_leave_nothing_of_a_month(database):
    sample = with_own_entry("bloc with months", "not_applicable:2.1@t1", "có")
    sample.people["a"].at(sample.rounds["t1"]).fill("a", {"not_applicable:1.1@t1": "có"}, "mới về")
    assert not results.scorecard(Snapshot.of(sample.rounds["t1"]), "a").is_classified
    assert awaited(sample, "t1") == {"mark-b@t1", "mark-c@t1"}


@pytest.mark.slow
@pytest.mark.parametrize("decision", ["points:2.1", "agreed:2.1"])
def test_no_marks_are_awaited_once_others_have_decided_in_place_of_the_units_own_points(database, decision):
    sample = with_own_entry("bloc", "points:2.1", "40")
    sample.people["appraiser"].fill("a", {decision: "32"}, "theo biên bản")
    assert awaited(sample) == set()


@pytest.mark.slow
def test_the_awaited_marks_replace_a_units_own_points(database):
    sample = with_own_entry("bloc", "points:2.1", "40")
    sample.people["a"].fill("a", {"rate": "90"}, then="hand-in")
    assert words(sample.people["appraiser"]).endswith("chờ điểm chấm chéo của Tên-Bình; Tên-Chi.")
    give_marks(sample)
    assert words(sample.people["appraiser"]) == "Thẩm định 1 phiếu"
    assert results.scorecard(Snapshot.of(sample.rounds[""]), "a").total.exact == 54 + 30


def end_the_marking(sample, how):
    if how == "no locks":
        Year.objects.update(locks=False)
    else:
        for round_ in sample.rounds.values():
            round_.disputes_until = date(2020, 1, 1)
            round_.save()


def is_asked_about_own_entry(sample, period=""):
    head = sample.people["head"].at(sample.rounds[period])
    return "do đơn vị tự ghi" in head.submit("", {"unit": "a"}, having="approve").text


@pytest.mark.slow
@pytest.mark.parametrize("how", ["no locks", "last day"])
@pytest.mark.parametrize(("key", "value"), OWN_ENTRIES[::3])
@pytest.mark.parametrize(
    ("kind", "entered_for", "approved"),
    [
        ("bloc", "", ""),
        ("bloc with months", "t1", "t1"),
        ("bloc with months", "t1", ""),
        ("bloc with months", "", "t2"),
    ],
)
def test_the_head_is_asked_about_an_own_entry_also_where_no_mark_is_awaited(
    database, kind, entered_for, approved, key, value, how
):
    sample = with_own_entry(kind, in_period(key, entered_for), value)
    end_the_marking(sample, how)
    assert is_asked_about_own_entry(sample, approved)
    assert not Signature.objects.filter(kind="approve").exists()
    if how == "last day":
        assert awaited(sample, approved) == set()


@pytest.mark.slow
def test_the_head_is_asked_about_an_own_exemption_that_sets_given_marks_aside(database):
    sample = with_own_entry("bloc", "not_applicable:2.1", "có")
    give_marks(sample)
    assert results.scorecard(Snapshot.of(sample.rounds[""]), "a").criteria["2.1"].points == 30  # the later marks count

    add_own_entry(sample, "not_applicable:2.1", "có")
    assert is_asked_about_own_entry(sample)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("own_points", "decided"),
    [
        ("40", {"mark-b": "30", "mark-c": "30"}),  # the marks contradict them
        ("30", {"mark-b": "30", "mark-c": "30"}),  # the marks give the same
        ("30", {"mark-b": "30", "not_applicable:mark-c": "có"}),  # and one juror is absent
        ("40", {"points:2.1": ""}),
        ("40", {"points:2.1": "32"}),
        ("40", {"agreed:2.1": "40"}),
        ("40", {"agreed:2": "32"}),
    ],
)
def test_nobody_is_asked_about_own_points_that_do_not_decide(database, own_points, decided):
    sample = with_own_entry("bloc", "points:2.1", own_points)
    end_the_marking(sample, "last day")
    assert "Đã lưu" in sample.people["appraiser"].fill("a", {"rate": "90", **decided}, "theo biên bản").text
    assert not is_asked_about_own_entry(sample)


@pytest.mark.slow
def test_nobody_is_asked_about_the_own_points_of_another_month(database):
    sample = with_own_entry("bloc with months", "points:2.1@t1", "40")
    end_the_marking(sample, "no locks")
    assert not is_asked_about_own_entry(sample, "t2")
