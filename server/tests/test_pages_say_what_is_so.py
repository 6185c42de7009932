"""What the set-up and the results say of posts, ranks, leave and objections is so, and leads on."""

import json

import covenant_rules as cr
import pytest

from covenant_rules_server.state import results, warnings
from covenant_rules_server.state.progress import progress_of_all
from covenant_rules_server.state.snapshots import Snapshot

from .commune_year import WORK, Communes
from .meeting import add_row
from .monthly import Office, class_rows
from .people import account, upload
from .test_office_needs_no_yaml import CLASSES, WITH_POSTS, lines, objects, with_cut, with_two_rows

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("any_database", "database")]


def test_the_setup_shows_what_a_class_of_the_year_asks_of_the_periods():
    office = Office(["an"], rhythm="q", classes=CLASSES)
    page = office.head.change("setup/classes", {"most-0": "0", "below-0": "1"})
    (rule,) = page.main.xpath(".//li[starts-with(normalize-space(), 'A ≥')]/span[@class='how']/text()")
    assert rule in office.head.get("setup/classes").text


def test_a_reason_for_no_rank_leaves_the_published_quarter_alone():
    office = Office(["an", "binh"], rhythm="q", classes=CLASSES)
    first = office.close("q1", {"an": 80, "binh": 95})

    office.at("q2").change("setup/units/binh", {"because": "chuyển công tác", "unclassed": "on"})

    assert results.positions(office.snapshot("q1"))["binh"].rank == 1
    assert "Có thay đổi" not in office.head.get(first.url).text


def test_a_rank_in_a_published_quarter_comes_back_only_as_a_correction():
    office = Office(["an", "binh"], rhythm="q")
    office.head.change("setup/units/binh", {"because": "chủ trì"})
    office.close("q1", {"an": 80, "binh": 95})

    assert "hãy chọn kỳ đầu tiên" in office.head.submit("setup/units/binh", {"because": ""}).text
    office.head.change("setup/units/binh", {"because": "", "counts_from": "q1"})
    assert results.positions(office.snapshot("q1"))["binh"].rank == 1


def test_the_appraiser_is_told_how_to_reject_an_objection():
    year, clerk = with_cut()
    assert "để bác một ý kiến" not in year.head.get("units/xa-a").text
    objects(clerk, "xin xem lại")
    assert "để bác một ý kiến, hãy ghi lý do mới" in year.head.get("units/xa-a").text

    year.head.submit("units/xa-a", {"note:1": "vẫn theo sổ"}, having="seen")
    assert (year.progress("xa-a").undecided, year.total("xa-a")) == ((), 81)


def test_a_proposal_names_a_class_that_was_open_or_becomes_so():
    year = with_two_rows()
    year.approve()
    told = year.change("classes", {"least-0": "75", "percent-0": "50"})  # both have 79, and there is one place
    assert "Xã A phải chờ xét lại “B”" in told
    assert "Xã B sẽ được “A”" in year.change("classes", {"percent-0": ""})
    assert year.progress("xa-b").is_closed


def test_a_bloc_without_classes_or_awards_records_a_violation_too(monkeypatch):
    year = Communes({WORK: 100}, "ab")
    year.head.submit("facts", {"violations-unit": "xa-a", "violations-kind": "kỷ luật"}, having="violations-unit")
    year.change("units/xa-b", {"name": "Xã Bình"})
    year.fill("xa-a", {"1": 95})
    year.fill("xa-b", {"1": 80})
    year.publish()
    assert [year.head.get(path).status for path in ("facts", "votes", "papers", "setup", "export")] == [200] * 5
    year.head.post("next-year")
    assert Snapshot.of(year.year.successors.get().final_round()).rules.bloc.awards is None

    year.head.open_year("Toàn tỉnh", "toan-tinh", edition="2025")
    year.head.change("setup/links/blocs", {"bloc:cum-xa": "on"})
    assert lines(year.head.get("facts"), "carried")[0].startswith("Xã A: kỷ luật")
    assert "có cảnh báo" not in year.head.get().text + year.head.get("setup").text
    monkeypatch.setattr(warnings, "OWN_ADDITIONS", {})  # then the source has a warning to show
    assert "có cảnh báo" in year.head.get("setup").text


def with_posts():
    office = Office(["an"], rhythm="q")
    office.head.change("setup/upload", {"covenant": upload("bang.csv", WITH_POSTS)})
    return office


def test_the_setup_names_the_field_for_posts_and_shows_who_holds_which():
    head = with_posts().head
    assert "“Chỉ áp dụng cho vị trí”" in head.get("setup/open-rows").text
    head.change("setup/criteria/2", {"posts": "Chuyên viên"})
    head.change("setup/criteria/3", {"posts": "Lãnh đạo"})
    head.change("setup/units/an", {"post": "Chuyên viên"})
    assert "An Chuyên viên → Lãnh đạo" in head.change("setup/units/an", {"post": "Lãnh đạo", "counts_from": "q2"}).text


def test_the_results_give_the_last_day_of_an_unranked_leaver():
    year = Communes({WORK: 100}, "ab")
    year.fill("xa-a", {"1": 80})
    year.fill("xa-b", {"1": 95})
    year.change("units/xa-b", {"last": "2025-03-31", "because": "giải thể"})
    assert "Tham gia đến ngày 31/03/2025" in year.head.get(year.publish()).text


def test_a_row_goes_with_its_post_and_its_open_question():
    office = Office(["an"], rhythm="q")
    table = "TT;Nội dung;Điểm;Ghi chú\n1;Ý thức;30;\n2;Nhiệm vụ;70;\n3;Quản lý;10;Chỉ áp dụng đối với lãnh đạo"
    office.head.change("setup/upload", {"covenant": upload("bang.csv", table)})
    assert "Còn 1 dòng chưa rõ" in office.head.change("setup/criteria/3", {"posts": "Lãnh đạo"}).text

    assert "dòng chưa rõ" not in office.head.change("setup/criteria/3", {"way": "removed"}).text
    assert not office.snapshot().rules.bloc.covenant.posts


def test_a_post_keeps_a_removed_row_in_the_published_quarter():
    office = with_posts()
    for row, post in (("2", "Chuyên viên"), ("3", "Lãnh đạo")):
        office.head.change(f"setup/criteria/{row}", {"posts": post})
    office.head.change("setup/units/an", {"post": "Chuyên viên"})
    office.close("q1", {"an": 98})

    page = office.head.submit("setup/criteria/3", {"way": "removed"})
    assert "Bảng điểm có 100 điểm chuẩn ở Quý I nhưng 30 ở Quý II" in page.text


def test_a_clerk_gets_a_post_where_only_leaders_have_rows_of_their_own():
    office = Office(["an"], rhythm="q")
    office.head.change("setup/criteria/1", {"posts": "Lãnh đạo"})
    office.head.change("setup/units/an", {"post": "Lãnh đạo"})
    first = office.close("q1", {"an": 98})

    office.head.change("setup/units", {"names": "Bình", "post": "Vị trí khác"})
    office.at("q2").fill("binh", {"2@q2": "60"}, "theo sổ")
    assert results.scorecard(office.snapshot("q2"), "binh").total.exact == 60
    assert "Có thay đổi" not in office.head.get(first.url).text


def test_the_setup_adds_up_the_rows_of_each_post():
    office = Office(["an"], rhythm="q")
    first = "I;Ý thức;30\n1;Đạo đức;10\n2;Kỷ luật;10\n3;Thái độ;10"
    second = "II;Nhiệm vụ;70\n1;Khối lượng;25\n2;Chất lượng;25\n3;Soạn thảo;20\n4;Điều hành;12\n5;Đoàn kết;8"
    table = f"TT;Nội dung;Điểm\n{first}\n{second}\n;Tổng cộng;100"
    office.head.change("setup/upload", {"covenant": upload("bang.csv", table)})
    office.head.change("setup/criteria/II.3", {"posts": "Chuyên viên"})
    assert "Chuyên viên 108; Lãnh đạo 100." in office.head.change("setup/criteria/II.4", {"posts": "Lãnh đạo"}).text
    assert "Chuyên viên 100; Lãnh đạo 100." in office.head.change("setup/criteria/II.5", {"posts": "Lãnh đạo"}).text


def test_leave_that_the_appraiser_entered_holds_for_the_self_score():
    office = Office(["an"], rhythm="q")
    person = account("an", (office.year, "unit", "an"))
    office.at("q4").fill("an", {"not_applicable:@q4": "có"}, "ốm")
    for quarter in ("q1", "q2", "q3"):
        person.at(office.round(quarter)).fill("an", {f"1@{quarter}": "30", f"2@{quarter}": "50"})

    assert results.scorecard(office.snapshot(), "an", "self").total.exact == 80
    office.close("")
    assert cr.score(cr.verify(office.record()).standings.bloc, stage="self")["an"].total == 80


def test_approving_all_that_are_appraised_includes_granted_leave():
    office = Office(["an", "binh"], rhythm="q")
    office.at("q1").fill("an", {"not_applicable:@q1": "có"}, "ốm")
    office.head.submit("", {"appraised": "", "unit": None}, having="approve")
    assert [form.status for form in progress_of_all(office.snapshot("q1")).values()] == ["approved", "draft"]

    office.head.post("units/an/send-back", {"reason": "không nghỉ cả quý"})
    office.head.submit("", {"appraised": "", "unit": None}, having="approve")
    assert not progress_of_all(office.snapshot("q1"))["an"].is_closed


def test_a_year_of_persons_offers_no_view_of_a_colleagues_form():
    head = Office(["an"], rhythm="q").head
    assert "Xem số liệu đã nộp" not in head.get("setup/settings").text
    assert "Đã lưu" in head.submit("setup/settings", {"locks": None}).text


@pytest.mark.parametrize(
    ("renamed", "name", "taker", "field"),
    [
        ("units/xa-a", "Xã A", "units", "names"),
        ("units/xa-a", "Xã A", "units/xa-b", "name"),
        ("criteria/2", "Báo cáo", "criteria/1", "name"),
        ("criteria/2", "Báo cáo", "criteria", "name"),
    ],
)
def test_a_name_is_used_again_only_once_its_bearer_is_renamed_in_force(renamed, name, taker, field):
    year = with_two_rows()
    year.head.submit(f"setup/{renamed}", {"name": "Tên mới"})
    page = year.head.submit(f"setup/{taker}", {field: name, "points": "5"})
    assert f"Tên “{name}” không thể chuyển" in page.text


def change_keeping_ids(year, path, typed):
    """Apply an edit, and answer that each unit or row is still itself unless it was removed."""
    page = year.head.submit(f"setup/{path}", typed)
    answers = {}
    for select in page.main.xpath(".//select[contains(@name, ':')]"):
        old_id = select.name.partition(":")[2]
        answers[select.name] = old_id if old_id in select.value_options else "~"
    if answers:
        page = year.head.submit(page, answers)
    assert year.head.submit(page).url.endswith("/setup")


@pytest.mark.parametrize(
    "edits",
    [
        [("units/xa-a", {"remove": "on"}), ("units/xa-b", {"name": "Xã A"})],
        [("criteria/2", {"way": "removed"}), ("criteria/1", {"name": "Hai"})],
        [("criteria/1", {"name": "Hai"}), ("criteria/2", {"name": "Ba"})],
    ],
)
def test_a_name_passes_to_another_only_in_two_proposals(edits):
    year = Communes({"Một": 60, "Hai": 40}, "ab")
    year.fill("xa-a", {"1": 50, "2": 40})
    year.fill("xa-b", {"1": 31, "2": 12})
    (first, typed_first), (second, typed_second) = edits
    year.head.submit(f"setup/{first}", typed_first)

    assert "không thể chuyển" in year.head.submit(f"setup/{second}", typed_second).text

    year.head.post("setup/changes", {"discard": ""})
    for path, typed in edits:
        change_keeping_ids(year, path, typed)
    assert year.now().answers("xa-b").at("final")["1"].value == "31"


@pytest.mark.parametrize("period", ["", "q1"])
def test_a_decision_on_one_tie_settles_no_other_unasked(period):
    year = Communes({WORK: 100}, period=period)
    year.change("classes", class_rows("period-" if period else "", percent="34"))
    for unit, total in zip(year.units, (97, 97, 83), strict=True):
        year.fill(unit, {year.key(WORK): total})
    year.decide("xa-a", "A")

    def first_press():
        year.approve()
        return year.head.submit("", having="publish")

    year.fill("xa-c", {year.key(WORK): 97})
    assert "nhưng nay là với Xã B; Xã C." in first_press().text
    year.fill("xa-b", {year.key(WORK): 82})
    assert lines(first_press(), "replaced-classes") == [
        "Quyết định “A” cho Xã A được ghi khi còn tranh với Xã B, nhưng nay là với Xã C."
    ]


def test_a_value_that_an_edition_clears_is_no_change_of_the_appraisers():
    year = Communes({WORK: 75, "Báo cáo": 25}, "a")
    clerk = year.clerk("xa-a")
    clerk.hand_in("xa-a", {"value:1": "70", "value:2": "15"})
    year.fill("xa-a", {"2": 24})
    year.edit("Báo cáo", points="20")

    assert "Số của thẩm định ở “Báo cáo” đã bị xóa" in clerk.get().text
    assert "Thẩm định đã sửa" not in clerk.get().text


def test_a_second_edit_of_the_table_leaves_the_first_its_period():
    office = Office(["an"], rhythm="q")
    head = office.head
    head.submit("setup/criteria/1", {"way": "declining", "each": "2", "counts_from": "q3"})

    refused = head.submit("setup/criteria/2", {"way": "declining", "each": "4", "counts_from": "q4"})

    assert "Bản sửa bảng điểm đang chờ tính từ Quý III" in refused.text
    head.change("setup/criteria/1", {"way": "declining", "each": "3"})
    head.change("setup/criteria/2", {"way": "declining", "each": "4", "counts_from": "q4"})
    criteria = office.snapshot().rules.bloc.covenant.criteria
    assert [criterion.valid.first.month for criterion in criteria if criterion.valid.first] == [7, 10]


def test_a_waiting_table_keeps_the_period_that_its_page_proposed():
    office = Office(["an"], rhythm="q")
    office.close("q1", {"an": 98})
    office.head.submit("setup/criteria/1", {"way": "declining", "each": "2"})
    assert "đang chờ tính từ Quý II." in office.head.submit("setup/criteria/1", {"each": "3", "counts_from": "q3"}).text


def test_a_row_gets_a_new_post_from_a_later_quarter():
    post = "Phó phòng"
    office = with_posts()
    head = office.head
    head.change("setup/criteria/2", {"posts": "Chuyên viên"})
    head.change("setup/criteria/3", {"posts": "Lãnh đạo"})
    head.change("setup/units/an", {"post": "Chuyên viên"})
    first = office.close("q1", {"an": 98})
    assert "hãy ghi cả tên cũ và tên mới" in head.submit("setup/criteria/3", {"posts": post}).text

    head.change("setup/criteria/3", {"posts": f"Lãnh đạo; {post}"})
    head.change("setup/units/an", {"post": post})

    office.fill("q2", {"an": 91}, keys=("1", "3"))
    assert [office.today(period)["an"][0] for period in ("q1", "q2")] == [98, 91]
    assert "Có thay đổi" not in head.get(first.url).text

    office.close("q2")
    posts = {"posts": f"Lãnh đạo; {post}; Kế toán"}
    assert "vị trí mới cả ở các dòng của kỳ trước" in head.submit("setup/criteria/3", posts).text
    assert "Kế toán 100" in head.change("setup/criteria/3a", posts).text


def test_a_correction_says_that_it_would_move_the_waiting_table():
    office = Office(["an", "binh"], rhythm="q")
    office.close("q1", {"an": 80, "binh": 95})
    office.head.submit("setup/criteria/1", {"way": "declining", "each": "2", "counts_from": "q4"})
    page = office.head.submit("setup/units/binh", {"because": "chủ trì", "first": "2025-04-01", "counts_from": "q1"})
    assert "mọi dòng đã sửa của bảng điểm cũng tính từ kỳ ấy" in page.text


def three_approved(**classes):
    year = Communes({WORK: 100}, "abc")
    year.change("classes", class_rows("", percent="") | classes)
    for unit, total in (("xa-a", 97), ("xa-b", 95), ("xa-c", 93)):
        year.fill(unit, {"1": total})
    year.approve()
    return year


def with_quota(year, quota):
    policy = Snapshot.of(year.year.final_round()).rules.policy()
    policy["classes"][0] |= {
        "quota": {"order": "points", "ties": "none", "unused": "lost", **quota},
        "otherwise": "next",
    }
    year.change("texts", {"awards": json.dumps(policy)})


def assert_opens_with(year, notice):
    for page in (year.head.get(), year.head.get("facts")):
        assert page.status == 200
        assert notice in page.text
    assert [year.head.get(path).status for path in ("setup", "votes", "units/xa-a")] == [200] * 3
    assert "/results/" not in year.head.publish().url


def test_a_violation_that_may_deny_one_locks_no_page():
    year = three_approved(**{"clean-0": "on"})
    add_row(year.head, "violations", unit="xa-a", kind="Không phát hiện vi phạm")
    assert_opens_with(year, "cũng có thể nghĩa là không có vi phạm")


def test_one_who_is_left_without_a_group_locks_no_page():
    year = three_approved()
    with_quota(year, {"percent": 50, "of": "units", "rounding": "down", "within": "group"})
    for unit in ("xa-b", "xa-c"):
        add_row(year.head, "groups", unit=unit, new_group="Miền núi")
    assert_opens_with(year, "không thuộc nhóm nào")


def test_a_raise_that_lowers_a_quota_is_told_on_the_pages():
    year = three_approved()
    with_quota(year, {"percent": 70, "of": "ranked", "rounding": "down", "exception": {"at_most": 3}})
    typed = {"exceptions-quota": year.now().policy.classes[0].id, "exceptions-at_most": "1"}
    typed |= {"exceptions-authority": "UBND tỉnh", "exceptions-because": "QĐ 1"}
    page = year.head.submit("facts?section=exceptions", typed, having="exceptions-quota")
    assert year.now().policy.year.exceptions, page.text
    assert_opens_with(year, "hạ hạn mức")


def test_an_award_with_the_id_of_a_class_keeps_its_title():
    year = three_approved()
    policy = Snapshot.of(year.year.final_round()).rules.policy()
    quota = {"at_most": 1, "order": "rank", "ties": "none", "unused": "lost"}
    policy["awards"] = [{"id": policy["classes"][0]["id"], "title": "Cờ thi đua", "when": [], "quota": quota}]

    assert "Xã A sẽ được “Cờ thi đua”" in year.change("texts", {"awards": json.dumps(policy)})
    year.publish()
    first, *_others = results.summary_of(results.latest_publication(year.year))
    assert (first["class_title"]["vi"], first["awards"][0]["vi"]) == ("A", "Cờ thi đua")


def test_no_edit_moves_an_approved_class_unseen_while_a_fact_is_refused():
    year = three_approved(**{"clean-0": "on"})
    add_row(year.head, "violations", unit="xa-a", kind="Không phát hiện vi phạm")

    page = year.head.submit("setup/classes", {"least-0": "96"})

    assert "Chưa biết bản sửa đổi xếp loại của ai" in page.text
    assert "cũng có thể nghĩa là không có vi phạm" in page.text
    year.head.post("setup/changes", {"discard": ""})
    year.head.submit("facts?section=violations", {"remove": "0"}, having="violations-unit")
    year.change("classes", {"least-0": "96"})
    assert [year.progress(unit).is_settled for unit in year.units] == [True, False, False]


def test_an_edit_may_itself_end_the_refusal_of_a_fact():
    year = three_approved()
    without_quota = json.dumps(year.now().rules.policy())
    with_quota(year, {"percent": 50, "of": "units", "rounding": "down", "within": "group"})
    year.approve()
    for unit in ("xa-b", "xa-c"):
        add_row(year.head, "groups", unit=unit, new_group="Miền núi")
    assert year.classes() == {}
    year.change("texts", {"awards": without_quota})
    assert year.classes() == dict.fromkeys(year.units, "A")
