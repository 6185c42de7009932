"""Draft, submitted, appraised, approved; disputes; and rounds with their dates."""

import shutil
from fractions import Fraction

import covenant_rules as cr
import pytest

from covenant_rules_server.models import Evidence, Opinion, Publication

from ..conftest import DECREE, FOLDER
from ..people import UNITS, Bloc, Person, account, edit, upload

PAST = "2001-01-01"
FUTURE = "2999-01-01"


def test_submitting_locks_until_the_form_is_sent_back(bloc):
    clerk = bloc.enter("xa-c")
    appraiser = bloc.enter("@appraiser")
    clerk.fill("xa-c", then="hand-in")
    page = clerk.submit(
        "units/xa-c", {"value:trees": "5000", "note:trees": "bổ sung", "file:rate": upload("a.pdf", "x")}
    )
    assert "Chưa lưu: 5000 · bổ sung" in page.text
    assert (bloc.total("xa-c"), Evidence.objects.count()) == (45, 0)
    appraiser.fill("xa-c", {"rate": "60"}, "đếm lại", then="appraise")
    assert appraiser.post("units/xa-c/send-back", {"reason": " "}).status == 409
    assert bloc.progress("xa-c").status == "appraised"
    appraiser.post("units/xa-c/send-back", {"reason": "thiếu số cây"})
    assert "thiếu số cây" in clerk.get("units/xa-c").text
    clerk.fill("xa-c", {"trees": "5000"}, then="hand-in")
    assert (bloc.total("xa-c"), bloc.progress("xa-c").status) == (70, "submitted")


def test_only_the_head_undoes_an_approval(bloc):
    appraiser = bloc.enter("@appraiser")
    head = bloc.enter("@head")
    bloc.enter("xa-a").fill("xa-a", then="hand-in")
    appraiser.fill("xa-a", then="appraise")
    head.submit("", {"appraised": ""}, having="approve")
    appraiser.fill("xa-a", {"rate": "1"}, "muộn")
    appraiser.post("units/xa-a/send-back", {"reason": "muộn"})
    assert (bloc.statuses(), bloc.total("xa-a")) == (["approved", "draft", "draft"], 95)
    head.post("units/xa-a/send-back", {"reason": "xem lại", "revoke": ""})
    assert bloc.progress("xa-a").status == "submitted"


def test_an_edition_cancels_an_approval_only_where_there_was_one(bloc):
    head = bloc.enter("@head")
    for unit in ("xa-a", "xa-b"):
        bloc.enter(unit).fill(unit, then="hand-in")
        bloc.enter("@appraiser").fill(unit, then="appraise")
    head.approve("xa-a")

    head.change("setup/criteria/1.3", {"way": "crossed"}, {"keys:plan": "~"})

    assert "Hủy phê duyệt: Giao ước được sửa" in head.get("units/xa-a").text
    assert "Phải thẩm định lại: Giao ước được sửa" in head.get("units/xa-b").text
    assert "Hủy phê duyệt" not in head.get("history?unit=xa-b").text
    assert "Giao ước được sửa" in head.get("history?unit=xa-b").text


def test_a_form_that_the_office_filled_in_has_no_self_score_and_awaits_a_new_approval(database):
    head = account("thu-ky", (None, "board", ""))
    bloc = head.open_year("Cụm", covenant=upload("bang.csv", "TT;Nội dung;Điểm\n1;Dự họp;60\n2;Báo cáo;40"))
    head.change("setup/units", {"names": "Xã A\nXã B"})
    head.fill("xa-a", {"1": "55", "2": "40"}, "theo sổ", then="appraise")
    account("can-bo", (bloc.year, "unit", "xa-b")).at(bloc.round).fill("xa-b", {"1": "50"})
    self_scores = head.get().main.xpath(".//td[@data-label='Tự chấm']")
    assert [cell.text_content() for cell in self_scores] == ["", "50 – 90"]

    head.approve("xa-a")
    form = head.post("units/xa-a/send-back", {"reason": "xem lại", "revoke": ""})
    assert "Chờ phê duyệt lại · Hủy phê duyệt: xem lại" in form.text


def test_without_locks_a_change_needs_a_reason_and_is_marked(bloc):
    bloc.set(locks=None)
    clerk = bloc.enter("xa-c")
    head = bloc.enter("@head")
    clerk.fill("xa-c", then="hand-in")
    bloc.enter("@appraiser").fill("xa-c", then="appraise")
    assert "Ghi lý do" in clerk.fill("xa-c", {"trees": "5000"}).text
    clerk.fill("xa-c", {"trees": "5000"}, "bổ sung")
    assert "Phải thẩm định lại: Người của xa-c" in head.get().text
    head.approve("xa-c")
    clerk.fill("xa-c", {"trees": "6000"}, "cộng nhầm")
    assert "Phê duyệt không còn hiệu lực" in head.get().text
    assert bloc.progress("xa-c").status == "submitted"


def test_nobody_signs_what_they_did_not_see(bloc):
    bloc.set(locks=None)
    clerk, appraiser, head = map(bloc.enter, ("xa-a", "@appraiser", "@head"))
    form = appraiser.get("units/xa-a")
    overview = head.get()
    clerk.fill("xa-a", {"rate": "100"})
    assert "vừa có thay đổi" in appraiser.fill("xa-a", page=form, then="appraise").text
    head.submit(overview, {"unit": ["xa-a", "xa-b"]}, having="approve")
    head.post("approve", {"unit": "xa-c", "seen": "0." + overview.form("approve")[1]["seen"].partition(".")[2]})
    assert bloc.statuses() == ["draft", "approved", "draft"]
    head.post("approve", {"unit": "xa-a", "seen": overview.form("approve")[1]["seen"] + "9999"})
    clerk.fill("xa-a", {"rate": "99"}, "sau đó")
    assert bloc.progress("xa-a").changed


def test_a_dispute_is_open_until_the_appraiser_decides(bloc):
    bloc.set(own_form_first=None)
    bloc.enter("xa-a").fill("xa-a", then="hand-in")
    peer = bloc.enter("xa-b")
    assert "ghi lý do" in peer.fill("xa-a", {"rate": "no"}).text
    page = peer.fill("xa-a", {"rate": ""}, "báo cáo ghi số khác")
    assert not Opinion.objects.exists()
    peer.fill("xa-a", {"rate": "no"}, page=page)
    assert Opinion.objects.get().reason == "báo cáo ghi số khác"
    assert "còn số liệu phải xem lại" in bloc.enter("@head").approve("xa-a").text
    bloc.enter("@appraiser").fill("xa-a", {"rate": "80"}, "theo sổ", then="appraise")
    assert "hết thời gian" in peer.fill("xa-a", {"rate": "no"}, "vẫn cao").text
    assert (bloc.progress("xa-a").undecided, bloc.total("xa-a"), bloc.total("xa-a", "self")) == ((), 90, 95)


def test_a_correction_does_not_end_a_dispute_but_agreement_does(bloc):
    bloc.set(locks=None, own_form_first=None)
    clerk, peer = map(bloc.enter, ("xa-a", "xa-b"))
    clerk.fill("xa-a", then="hand-in")
    stale = peer.fill("xa-a", {"rate": "no"}, "cao")
    clerk.fill("xa-a", {"rate": "85"}, "sửa")
    page = peer.fill("xa-a", {"rate": "yes"}, page=stale)
    assert bloc.progress("xa-a").undecided == ("rate",)
    peer.fill("xa-a", page=page)
    assert bloc.progress("xa-a").undecided == ()


def test_dates_open_a_round_mark_the_late_and_end_disputes(bloc):
    opens, due, disputes = (f"{bloc.round.pk}-{name}" for name in ("opens", "due", "disputes_until"))
    assert "theo thứ tự" in bloc.enter("@head").submit("setup/settings", {opens: FUTURE, due: PAST}).text
    bloc.set(**{opens: FUTURE})
    bloc.enter("xa-a").fill("xa-a", then="hand-in")
    assert bloc.progress("xa-a").status == "draft"
    bloc.set(**{opens: "", due: PAST, disputes: PAST})
    bloc.enter("xa-a").fill("xa-a", then="hand-in")
    assert "Tổng kết (2): Xã B, Xã C" in account("ban", (None, "board", "")).get("/board").text
    bloc.enter("xa-b").fill("xa-a", {"rate": "no"}, "muộn")
    assert not Opinion.objects.exists()


def test_the_mid_year_has_its_own_figures_and_no_awards(bloc):
    bloc.set(**{"add-midyear": "on"})
    bloc.set(**{f"{bloc.year.current_round().pk}-remove": "on"})
    assert bloc.year.current_round() == bloc.round
    bloc.set(**{"add-midyear": "on"})
    bloc.round = bloc.year.current_round()
    head = bloc.enter("@head")
    bloc.enter("xa-a").fill("xa-a", {"rate": "40", "trees": "5", "plan": "có"}, then="hand-in")
    head.approve(*UNITS)
    head.publish()
    standings = cr.verify(Publication.objects.get().record).standings
    assert (standings.stage, standings["xa-a"].total, standings.bloc.awards) == ("half-year", 40, None)
    assert "Báo cáo sơ kết" in head.get("papers").text
    bloc.round = bloc.year.current_round()
    assert (bloc.total("xa-a"), bloc.statuses()) == (95, ["draft"] * 3)


def test_targets_count_once_they_are_approved(database, folder):
    edit(folder / "covenant.yaml", "target: 100", "target: registered")
    bloc = Bloc.from_folder(folder)
    assert "Còn chỉ tiêu chưa được phê duyệt" in bloc.enter("xa-c").get("units/xa-c").text
    bloc.set(**{"add-targets": "on"})
    targets = bloc.year.current_round()
    neighbour = bloc.enter("xa-b").at(targets)
    open_form = neighbour.get("units/xa-b")
    bloc.enter("xa-c").at(targets).fill("xa-c", {"target:a:target": "87,5"}, then="hand-in")
    assert bloc.total("xa-c") is None
    bloc.enter("@head").at(targets).approve("xa-c")
    assert bloc.total("xa-c") == 40 + 10
    neighbour.fill("xa-b", {"target:a:target": "80"}, page=open_form)
    bloc.enter("@appraiser").at(targets).fill("xa-b", {"target:a:target": "100"}, "thấp hơn năm trước", then="appraise")
    bloc.enter("@head").at(targets).approve("xa-b")
    assert Bloc.from_folder(folder).total("xa-b") == 90  # a restart keeps them
    bloc.round = targets
    assert bloc.statuses() == ["draft", "approved", "approved"]


@pytest.mark.slow
def test_a_unit_fills_a_slot_of_the_bloc_of_2017(database):
    bloc = Bloc.from_folder(FOLDER.with_name("2017"))
    bloc.set(**{"add-targets": "on"})
    targets = bloc.year.rounds.get(kind="targets")
    court = bloc.enter("toa-an").at(targets)
    assert "ghi đủ" in court.fill("toa-an", {"slot:1.5:title": "Án quá hạn (vụ)"}, then="hand-in").text
    court.fill("toa-an", {"slot:1.5:target": "10", "slot:1.5:way": "lower", "slot:1.5:bonus": "2"}, then="hand-in")
    bloc.enter("@head").at(targets).approve("toa-an")
    assert "Án quá hạn (vụ) 116 / 110" in court.at(bloc.round).fill("toa-an", {"ket-qua-1.5": "7"}).text


@pytest.mark.slow
def test_a_month_of_decree_335(database, tmp_path):
    folder = tmp_path / "staff"
    folder.mkdir()
    shutil.copy(DECREE / "covenant.yaml", folder)
    (folder / "registrations.yaml").write_text(
        """covenant: nghi-dinh-335
units:
  - {unit: a, title: Công chức A, post: chuyen-mon}
  - {unit: b, title: Công chức B, post: chuyen-mon}
  - {unit: c, title: Công chức C, post: chuyen-mon, active: {from: 2026-07-01}}
""",
        "utf-8",
    )
    bloc = Bloc.from_folder(folder)
    bloc.set(**{"add-period": "on"})
    bloc.year.rounds.update(opens=None)
    bloc.round = bloc.year.rounds.get(period="t5")
    clerk, colleague, head = map(bloc.enter, ("a", "b", "@head"))
    typed = {f"value:1.{number}@t5": "2" for number in range(1, 11)}
    task = {"task": "=Hộ tịch", "coefficient": "1,5", "assigned": "10", "done": "x", "defects": "4"}
    page = clerk.submit("units/a", typed | {f"{column}:tasks:work@t5:0": text for column, text in task.items()})
    assert "Dòng 1, Đã xong" in page.text
    assert not [name for name in page.form()[1] if "@t4" in name or "work.good" in name or "united" in name]
    clerk.submit(page, {"done:tasks:work@t5:0": "8"})
    assert bloc.total("a") == Fraction("73.67")  # 20 + 70 x (80 % + 70 % + 80 %) / 3
    assert "Không có gì thay đổi" in clerk.fill("a").text
    assert (
        "Đã điền 0 mục"
        in clerk.post("units/a/upload", {"report": upload("a.xlsx", clerk.get("units/a/excel").content)}).text
    )
    clerk.fill("a", then="hand-in")
    assert "ở đợt của kỳ đó" in bloc.enter("a").at(bloc.year.final_round()).fill("a", {"1.1@t5": "5"}).text
    colleague.fill("b", {"not_applicable:@t5": "có"}, "nghỉ ốm", then="hand-in")
    assert "nghỉ ốm" in head.get("units/b").text
    head.approve("a", "b")
    bloc.enter("a").at(bloc.year.rounds.get(period="t6")).fill("a", {"1.1@t6": "5"}, "bản nháp")
    assert bloc.statuses() == ["approved", "approved"]
    published = head.publish().url
    assert "73,67" in clerk.get(published).text
    assert "73,67" in clerk.get(f"{published}/units/a").text
    assert "bản nháp" not in head.get(f"{published}/record").content.decode()
    assert "'=Hộ tịch" in head.export().read("nhiem-vu.csv").decode()

    for path in ("", published, "papers"):
        assert "Công chức B" not in clerk.get(path).text
    assert [clerk.get(f"papers?name=mau-01-{unit}.docx").status for unit in "ab"] == [200, 404]
    assert head.post(published, {"audience": "summary"}).status == 400
    for outsider in (clerk, account("ban", (None, "board", "")).at(bloc.round)):
        assert {
            outsider.get(path).status
            for path in ("units/b", "history", f"{published}/units/b", f"{published}/record", f"{published}/page")
        } == {403}
    assert Person().get(published).status == 403


@pytest.mark.parametrize(
    ("reader", "locks", "criterion", "total"),
    [
        ("xa-a", True, "30 / 50 (tự chấm: 45)", "Tổng 80 (tự chấm: 95)"),
        ("@head", True, "30 / 50 (tự chấm: 45)", "Tổng 80 (tự chấm: 95)"),
        ("xa-a", False, "45 / 50 (sau thẩm định: 30)", "Tổng 95 (sau thẩm định: 80)"),  # its fields hold its claim
    ],
)
def test_after_a_cut_the_points_that_count_stand_beside_the_claim(bloc, reader, locks, criterion, total):
    bloc.set(locks="on" if locks else None)
    bloc.enter("xa-a").fill("xa-a", then="hand-in")
    bloc.enter("@appraiser").fill("xa-a", {"rate": "60"}, "theo sổ", then="appraise")
    bloc.enter("@head").approve("xa-a")
    text = bloc.enter(reader).get("units/xa-a").text
    assert f"Hồ sơ {criterion}" in text
    assert total in text
    assert "Trồng cây 40 / 40 (" not in text


def marks_on(page):
    """Return the marks of each marked row, after checking that the list at the top leads to just those rows."""
    rows = [row for row in page.main.find_class("field") if "marked" in row.classes]
    assert page.main.xpath(".//*[@id='marked']//a/@href") == [f"#{row.get('id')}" for row in rows]
    return {row.get("id"): " ".join(row.find_class("status")[0].getparent().text_content().split()) for row in rows}


@pytest.mark.slow
@pytest.mark.parametrize("then", ["appraise", None])
def test_a_cut_and_all_that_changed_since_are_marked_until_the_next_confirmation(bloc, then):
    clerk, appraiser = bloc.enter("xa-a"), bloc.enter("@appraiser")
    clerk.fill("xa-a", then="hand-in")
    assert marks_on(appraiser.get("units/xa-a")) == {}
    appraiser.fill("xa-a", {"rate": "75", "trees": "1500", "plan": "có"}, "theo sổ", then=then)  # two are upheld
    cut = {"rate": "Thẩm định đã sửa 75"}
    assert marks_on(clerk.get("units/xa-a")) == cut

    clerk = bloc.enter("xa-b")
    clerk.fill("xa-b", then="hand-in")
    appraiser.fill("xa-b", {"rate": "75"}, "theo sổ", then=then)
    for change in ({"trees": "900"}, {"plan": "không"}):
        appraiser.post("units/xa-b/send-back", {"reason": "giải trình"})
        assert marks_on(clerk.get("units/xa-b")) == cut
        clerk.fill("xa-b", change, then="hand-in")
    assert marks_on(appraiser.get("units/xa-b")) == cut | {"trees": "Phải xem lại 900", "plan": "Phải xem lại không"}
    assert marks_on(appraiser.fill("xa-b", then="appraise")) == cut

    file = upload("phieu.csv", "unit,measure,value\nxa-b,trees,7\n")
    assert marks_on(appraiser.post("units/xa-b/upload", {"report": file})) == cut | {"trees": "Phải xem lại 7"}


def test_a_form_that_is_sent_back_from_two_tabs_keeps_both_reasons(bloc):
    clerk, head = bloc.enter("xa-a"), bloc.enter("@head")
    clerk.fill("xa-a", then="hand-in")
    tabs = [head.get("units/xa-a") for _ in range(2)]
    for tab, reason in zip(tabs, ("thiếu sổ", "sai số cây"), strict=True):
        head.submit(tab, {"reason": reason}, having="reason")

    assert "thiếu sổ; sai số cây" in clerk.get("units/xa-a").text


def test_a_button_is_offered_only_where_it_can_act(bloc):
    head = bloc.enter("@head")
    assert "Không có phiếu nào được chọn" in head.approve().text
    head.approve("xa-a")
    offered = ["Trả lại phiếu" in person.get("units/xa-a").text for person in (head, bloc.enter("@appraiser"))]
    assert offered == [True, False]


@pytest.mark.slow
def test_an_appraiser_strikes_a_task_on_the_form_but_a_file_must_name_it(database):
    head = account("lanh-dao", (None, "admin", ""))
    year = head.open_year("Văn phòng", "nghi-dinh-335").year
    head.change("setup/units", {"names": "Lê An", "post": "chuyen-mon"})
    month = year.rounds.get(period="t1")
    clerk = account("le-an", (year, "unit", "le-an")).at(month)
    appraiser = account("tham-dinh", (year, "appraiser", "")).at(month)

    def row(position, name, number):
        task = {"task": name, "coefficient": number and "1", "assigned": number, "done": number}
        task |= dict.fromkeys(("defects", "late"), number and "0")
        return {f"{column}:tasks:work@t1:{position}": text for column, text in task.items()}

    def uploaded(*rows):
        table = "\n".join(["unit,period,task,coefficient,assigned,done,defects,late", *rows])
        return appraiser.post("units/le-an/upload", {"report": upload("sua.csv", table)}).text

    clerk.submit("units/le-an", row(0, "Kế hoạch", "5") | row(1, "Báo cáo", "5"), having="seen")
    cut = "le-an,t1,Kế hoạch,1,5,2,0,0"
    assert "thiếu “Báo cáo”" in uploaded(cut)
    assert "Đã điền 1 mục" in uploaded(cut, "le-an,t1,Báo cáo,1,0,0,0,0")

    appraiser.submit("units/le-an", row(1, "", "") | {"note:tasks:work@t1": "không giao"}, having="seen")

    exported = head.at(month).export().read("nhiem-vu.csv").decode().splitlines()
    assert exported[-2:] == ["le-an,work,t1,Kế hoạch,1,5,5,0,0,final", "le-an,work,t1,Báo cáo,1,0,0,0,0,final"]
