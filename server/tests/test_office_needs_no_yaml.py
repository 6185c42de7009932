"""Posts, leavers and violations are set on the pages, and each page says what is so."""

import json
from datetime import date, timedelta

import lxml.html
import pytest
from django.utils.timezone import localdate

from covenant_rules_server.models import Round, Signature, Year
from covenant_rules_server.state import results
from covenant_rules_server.state.caching import clear_caches
from covenant_rules_server.state.progress import late_units, progress_of_all
from covenant_rules_server.state.snapshots import Snapshot

from .commune_year import WORK, Communes
from .monthly import Office, class_rows
from .pages import text_of
from .people import account, upload

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("any_database", "database")]
WITH_POSTS = "TT;Nội dung;Điểm\n1;Ý thức;30\n2;Việc chuyên môn;70\n3;Việc quản lý;70"
CLASSES = class_rows(percent="") | class_rows("", percent="")


def lines(page, name):
    return [" ".join(line.text_content().split()) for line in page.main.xpath(f".//ul[@id='{name}']/li")]


def test_posts_are_made_held_and_ended_on_the_pages():
    office = Office(["an", "binh"], rhythm="q")
    head = office.head
    head.change("setup/upload", {"covenant": upload("bang.csv", WITH_POSTS)})
    head.change("setup/criteria/2", {"posts": "chuyên viên; Chuyên  viên"})
    assert "chưa có vị trí" in head.change("setup/criteria/3", {"posts": "Lãnh đạo"}).text
    head.change("setup/units/an", {"post": "Chuyên viên"})
    assert "chưa có vị trí" not in head.change("setup/units/binh", {"post": "Lãnh đạo"}).text
    office.fill("q1", {"an": 98})
    office.close("q1", {"binh": 97}, keys=("1", "3"))
    head.change("setup/units/an", {"post": "Lãnh đạo"})
    office.close("q2", {"an": 91, "binh": 90}, keys=("1", "3"))

    assert office.snapshot().rules.bloc.covenant.scale == 100
    assert office.published("q1") == {"an": (98, None), "binh": (97, None)}
    assert office.published("q2") == {"an": (91, None), "binh": (90, None)}


def test_a_mistyped_post_goes_with_its_last_row_unless_somebody_holds_it():
    office = Office(["an"], rhythm="q")
    office.head.change("setup/criteria/2", {"posts": "Lãnh đao"})
    office.head.change("setup/criteria/2", {"posts": "Lãnh đạo"})
    assert list(office.snapshot().rules.bloc.covenant.posts) == ["Lãnh đạo"]
    office.head.change("setup/units/an", {"post": "Lãnh đạo"})
    office.head.change("setup/criteria/2", {"posts": ""})
    assert dict(office.snapshot().rules.bloc.covenant.posts) == {"Lãnh đạo": ()}


def test_the_links_of_the_warning_leave_a_leaver_without_rank_and_class():
    office = Office(["an", "binh"], rhythm="q", classes=CLASSES)
    first = office.close("q1", {"an": 80, "binh": 95})
    assert "đến 31/03/2025" in office.at("q2").change("setup/units/binh", {"remove": "on"}).text
    office.head.change("setup/classes", {"period-least-0": "85"})
    intro = office.at("q1").get("setup/classes").text.partition("(Quý I)")[2]
    assert ["90" in words for words in intro.partition("cả năm")[0].split("(Quý II – Quý IV)")] == [True, False]
    for quarter in ("q2", "q3", "q4"):
        office.fill(quarter, {"an": 80})
        assert "có số liệu: 1 trên 1" in office.approve(quarter).text
        last = office.at(quarter).publish()
    (about,) = lxml.html.fromstring(office.head.get(f"{last.url}/page").content.decode()).xpath("//header/p[1]")
    assert "Quý IV" in about.text_content()
    assert "2 đơn vị" not in about.text_content()

    office.head.post(last.url, {"audience": "withdrawn"})
    assert "Kết quả của Quý IV đang bị thu hồi" in office.approve().text
    office.head.post(last.url, {"audience": "members"})

    office.at().change("setup/units/binh", {"because": "đã chuyển công tác", "unclassed": "on"})
    assert "Đã thôi tham gia" not in office.approve().text
    office.at().publish()
    assert office.published() == {"an": (80, "B"), "binh": (95, None)}
    assert "Có thay đổi" not in office.head.get(first.url).text
    assert "Xin rút" not in office.head.get("facts").text

    office.head.change("setup/units/an", {"unclassed": None})
    assert office.today()["binh"] == (95, "A")


def test_a_leaver_who_is_entered_before_leaving_keeps_the_published_quarter():
    office = Office(["an", "binh"], rhythm="q", classes=CLASSES)
    first = office.close("q1", {"an": 80, "binh": 95})

    office.at("q2").change("setup/units/binh", {"last": "2025-06-15", "because": "chuyển công tác", "unclassed": "on"})

    assert results.positions(office.snapshot("q1"))["binh"].rank == 1
    assert "Có thay đổi" not in office.head.get(first.url).text


def test_nobody_waits_for_the_form_of_somebody_on_leave():
    office = Office(["an"], rhythm="q", classes=CLASSES)
    person = account("an", (office.year, "unit", "an")).at(office.round("q1"))
    assert "Ai nghỉ cả kỳ" in office.at("q1").get().text
    page = office.head.fill("an", {"not_applicable:@q1": "có lẽ"}, "ốm")
    assert "“Nghỉ cả kỳ, Quý I” cần ghi rõ" in page.text
    assert "“, Quý I”" not in office.head.fill("an", {"not_applicable:@q1": "có"}, "").text
    office.head.fill("an", {"not_applicable:@q1": "có"}, "ốm")

    assert "Việc tiếp theo · Quý II" in person.get().text
    assert "Phê duyệt 1 phiếu" in office.head.get().text
    page = office.head.submit("", {"unit": "an"}, having="approve")
    assert "?ask" not in page.url
    assert "Nghỉ cả kỳ, không đánh giá" in page.text
    assert "có số liệu: 0 trên 0" in page.text
    published = text_of(office.head.get(f"{office.head.publish().url}/page").content)
    assert "Nghỉ cả kỳ, không đánh giá" in published
    assert ">vì nghỉ cả kỳ" not in published


def test_a_refusal_quotes_the_publication():
    office = Office(["an"], rhythm="q", classes=CLASSES)
    office.close("q1", {"an": 93})
    office.correct("q1", "an", 75)
    page = office.head.submit("setup/classes", {"period-least-1": "80", "counts_from": "q1"})
    assert lines(page, "corrections") == ["Quý I, An: 93 · A → 75 · C"]


def with_cut():
    year = Communes({WORK: 100}, "a")
    clerk = year.clerk("xa-a")
    clerk.hand_in("xa-a", {"value:1": "90"})
    year.fill("xa-a", {"1": 81})
    year.head.post("units/xa-a/appraise", {"seen": str(year.now().version), "asked": ""})
    return year, clerk


def objects(clerk, reason):
    page = clerk.get("units/xa-a")
    names = page.main.xpath(".//textarea[contains(@name, 'objection')]/@name")
    return bool(names) and "Đã lưu" in clerk.submit(page, dict.fromkeys(names, reason), having=names[0]).text


def test_a_unit_is_told_of_each_change_and_objects_once_to_each_value():
    year, clerk = with_cut()
    page = clerk.get()
    assert "Thẩm định đã sửa “Nhiệm vụ” từ 90 thành 81" in page.text
    assert "không có việc gì" not in page.text
    assert [objects(clerk, reason) for reason in ("xin xem lại", "lần nữa")] == [True, False]
    for value, is_new in ((70, True), (70, False), (81, False)):
        year.fill("xa-a", {"1": value})
        assert objects(clerk, f"sao lại {value}") == is_new
    year.publish()
    assert "Thẩm định đã sửa" not in clerk.get().text


@pytest.mark.parametrize(("days", "asks"), [(0, True), (-1, False), (None, False)])
def test_an_approval_asks_only_before_the_last_day_for_opinions(days, asks):
    year, _clerk = with_cut()
    Round.objects.update(disputes_until=None if days is None else localdate() + timedelta(days=days))
    page = year.head.submit("", {"unit": "xa-a"}, having="approve")
    assert ("còn thời hạn nêu ý kiến" in page.text) == asks
    assert year.progress("xa-a").is_closed != asks


def test_a_form_that_came_in_time_is_not_overdue_once_it_is_sent_back():
    year = Communes({WORK: 100}, "ab")
    year.clerk("xa-a").hand_in("xa-a", {"value:1": "90"})
    year.send_back("xa-a")
    Round.objects.update(due=date(2025, 12, 1))
    for day, late in (("2025-12-01", ["xa-b"]), ("2025-12-02", ["xa-a", "xa-b"])):
        Signature.objects.filter(kind="submit").update(at=f"{day}T05:00Z")
        clear_caches()
        year.work_in()
        assert late_units(year.now(), progress_of_all(year.now())) == late


def with_two_rows():
    year = Communes({WORK: 80, "Báo cáo": 20}, "ab")
    year.change("classes", class_rows("", percent=""))
    year.fill("xa-a", {"1": 70, "2": 9})
    year.fill("xa-b", {"1": 74, "2": 5})
    return year


def test_a_proposal_names_the_total_and_what_nobody_can_reach():
    page = with_two_rows().head.submit("setup/criteria/2", {"way": "removed"})
    assert "Không ai đạt được “A”" in page.text
    assert lines(page, "rules") == ["Tổng điểm chuẩn: 100 → 80"]


def test_a_proposal_names_the_rules_that_change_and_no_others():
    page = with_two_rows().head.submit("setup/classes", {"least-0": "85"})
    changes = dict(line.split(": ", 1) for line in lines(page, "rules"))
    assert list(changes) == ["A", "B"]
    assert [("90" in words, "85" in words) for words in changes["A"].split("→")] == [(True, False), (False, True)]


def test_a_proposal_names_new_ranks_and_revokes_nothing_for_them():
    year = with_two_rows()
    year.approve()
    covenant = year.now().rules.definition("covenant")
    covenant["ranking"]["tie_breakers"] = [{"highest": "2"}]
    assert "Xã B: Hạng 1 → 2" in year.change("texts", {"covenant": json.dumps(covenant, ensure_ascii=False)})
    assert year.progress("xa-b").is_closed

    page = year.head.submit("setup/criteria/2", {"way": "removed"})
    assert "Chưa bỏ được “Báo cáo”, vì khi bằng điểm còn xét theo nó" in page.text


def test_a_proposal_names_entered_points_whose_row_is_worth_more():
    told = with_two_rows().edit("Báo cáo", points="40")
    assert "“Báo cáo” đổi từ 20 thành 40 điểm chuẩn, nhưng điểm đã ghi vẫn giữ nguyên: Xã A: 9; Xã B: 5." in told
    assert "79 → 79" not in told


def test_a_moved_namesake_is_neither_removed_nor_added():
    year = Communes({WORK: 100}, "a")
    first, second = "Kinh tế;40\n{}.1;Báo cáo;40", "Xã hội;60\n{}.1;Báo cáo;60"
    tables = [
        f"TT;Nội dung;Điểm\n1;{one.format(1)}\n2;{other.format(2)}" for one, other in ((first, second), (second, first))
    ]
    year.change("upload", {"covenant": upload("bang.csv", tables[0])})
    year.fill("xa-a", {"1.1": 30})
    page = year.head.submit("setup/upload", {"covenant": upload("bang.csv", tables[1])})
    assert page.url.endswith("/changes")
    assert lines(page, "criteria") == []


def test_a_bloc_records_a_violation_for_its_province():
    year = Communes({WORK: 100}, "ab")
    year.change("classes", class_rows("", percent=""))
    typed = {"violations-unit": "xa-a", "violations-kind": "kỷ luật"}
    page = year.head.submit("facts", typed, having="violations-unit")
    assert "chỉ được tính ở nơi lấy kết quả" in page.text
    year.change("classes", {"least-0": "85"})
    year.fill("xa-a", {"1": 95})
    year.fill("xa-b", {"1": 80})
    assert "cấp trên xét" not in year.head.get(year.publish()).text + year.head.get().text + year.head.get("facts").text
    assert year.classes() == {"xa-a": "A", "xa-b": "B"}
    year.head.post("next-year")
    assert "conditions" not in Snapshot.of(year.year.successors.get().final_round()).rules.policy()

    head = year.head
    head.open_year("Toàn tỉnh", "toan-tinh", edition="2025")
    assert "dùng nhóm" not in head.change("setup/links/blocs", {"bloc:cum-xa": "on"}).text
    assert lines(head.get("facts"), "carried")[0].startswith("Xã A: kỷ luật")
    page = head.approve("xa-a", "xa-b")
    assert "Công bố kết quả" in page.text
    assert "0 trên 2" not in page.text
    head.post("next-year")
    assert "Chọn các khối của năm nay" in head.at(Year.objects.latest("pk").final_round()).get().text


def test_next_year_keeps_the_settings():
    year = Communes({WORK: 100}, "a")
    settings = {"peers": "nothing", "own_form_first": False, "locks": False, "audience": "summary"}
    Year.objects.update(**settings)
    year.head.post("next-year")
    assert Year.objects.filter(previous=year.year).values(*settings).get() == settings


def test_a_doubtful_row_links_to_its_criterion():
    year = Communes({WORK: 100}, "a")
    table = "TT;Nội dung;Điểm;Cách chấm\n1;Hồ sơ;100;Tùy mức độ, trừ từ 1 đến 3 điểm, trừ khi có lý do chính đáng"
    year.change("upload", {"covenant": upload("bang.csv", table)})
    (link,) = year.head.get("setup").main.xpath(".//a[.='Xác nhận các dòng chưa rõ']/@href")
    assert year.head.get(link).main.xpath(".//fieldset[not(contains(@class, 'read-rules'))]//a/text()") == [
        "Sửa tiêu chí 1"
    ]
