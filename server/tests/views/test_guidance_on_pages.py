"""What leads people through a year: the next step, the review, and forms and advice without YAML."""

import re
from gettext import GNUTranslations
from pathlib import Path

import covenant_rules as cr
import pytest

import covenant_rules_server
from covenant_rules_server.advice import explain
from covenant_rules_server.errors import RefusedError
from covenant_rules_server.models import Membership, Publication, Sheet, Signature
from covenant_rules_server.state import results
from covenant_rules_server.state.keys import Key, Prefix
from covenant_rules_server.state.rounds_due import due_round
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.storage import backups

from ..conftest import SMALL
from ..people import UNITS, Bloc, Person, account, edit, upload, word_table
from ..sample_years import open_sample


def next_step(person):
    return " ".join(person.get("/years").main.find_class("next")[0].find_class("actions")[0].text_content().split())


@pytest.mark.parametrize(
    ("text", "key"),
    [
        ("points:1@t12", Key(Prefix.POINTS, "1", period="t12")),
        ("not_applicable:@t5", Key(Prefix.NOT_APPLICABLE, "", period="t5")),
        ("slot:1.3:way", Key(Prefix.SLOT, "1.3", "way")),
        ("police.solved_cases", Key(Prefix.MEASURE, "police.solved_cases")),
    ],
)
def test_a_key_is_taken_apart_and_put_together(text, key):
    assert (Key.parse(text), str(key), Key.parse(f"~7~{text}")) == (key, text, key)


@pytest.mark.slow
def test_each_role_is_told_the_next_thing(database):
    sample = open_sample("bloc")
    clerk, appraiser, head = (sample.people[who] for who in ("a", "appraiser", "head"))
    assert [next_step(who) for who in (clerk, head)] == ["Điền và nộp phiếu", "Đang chờ 3 đơn vị nộp phiếu."]
    assert next_step(sample.people["board"]) == "Xem các khối đã làm đến đâu"
    clerk.fill("a", {"rate": "90"}, then="hand-in")
    assert next_step(clerk) == "Chấm chéo cho 2 đơn vị"
    assert (
        next_step(appraiser)
        == "Đang chờ 2 đơn vị nộp phiếu. Phiếu đã nộp đang chờ điểm chấm chéo của Tên-Bình; Tên-Chi."
    )
    for juror in "abc":
        sample.people[juror].submit("cross-scores", {f"value:{unit}/mark-{juror}": "30" for unit in "abc"})
    assert [next_step(who) for who in (appraiser, head)] == [
        "Thẩm định 1 phiếu",
        "Đang chờ 2 đơn vị nộp phiếu. Đang chờ thẩm định 1 phiếu.",
    ]
    assert "Đã trả lại phiếu" in appraiser.post("units/a/send-back", {"reason": "thiếu"}).text
    assert next_step(clerk) == "Sửa phiếu bị trả lại"
    appraiser.fill("a", then="appraise")
    assert next_step(head) == "Phê duyệt 1 phiếu"
    for unit in "bc":
        appraiser.fill(unit, {"rate": "50"}, "theo sổ")
    head.approve("a", "b", "c")
    assert next_step(head) == "Xem lại rồi công bố kết quả"
    assert "Khối đã công bố0 / 1 Phiếu đã nộp3 / 3" in sample.people["board"].get("/board").text
    assert "3 trong 3 đã nộp" in sample.people["board"].get("/board").text
    head.publish()
    assert {next_step(who) for who in (clerk, appraiser, head)} == {"Xem kết quả đã công bố"}


@pytest.mark.slow
def test_a_year_opens_on_the_round_that_is_due(database):
    head = account("thu-ky", (None, "admin", ""))
    bloc = head.open_year("Khối", covenant=upload("covenant.yaml", (SMALL / "covenant.yaml").read_bytes()))
    assert next_step(head) == "Ghi danh sách đơn vị"
    head.change("setup/units", {"names": "Xã A"})
    assert next_step(head) == "Gửi lời mời cho các đơn vị"
    for opened, kind in (("2026-12-01T00:00Z", "final"), ("2026-02-01T00:00Z", "midyear")):
        Sheet.objects.update(at=opened)
        assert due_round(bloc.year).kind == kind
    head.change("setup/criteria/1.3", {"way": "registered"})
    targets = due_round(bloc.year)
    head.at(targets).fill(
        "xa-a", {"slot:1.3:title": "Số lớp", "slot:1.3:target": "4", "slot:1.3:way": "higher"}, "đã ký"
    )
    head.approve("xa-a")
    assert (targets.kind, due_round(bloc.year).kind) == ("targets", "midyear")


def test_a_review_says_what_is_missing_before_a_form_is_locked(database):
    clerk = open_sample("bloc").people["a"]
    review = clerk.submit("units/a", having="seen", to="units/a/hand-in")
    assert "Còn thiếu 1 mục" in review.text  # the marks of the jurors are not the unit's to give
    assert review.main.xpath(".//div[@class='summary']//a/@href") == [f"{clerk.base}units/a#rate"]
    wrong = clerk.fill("a", {"rate": "nhiều"})
    assert wrong.main.xpath(".//div[@role='alert']//a/@href") == ["#rate"]
    complete = clerk.submit(wrong, {"value:rate": "90"}, having="seen", to="units/a/hand-in")
    assert "không thiếu mục nào" in complete.text
    assert "vừa có thay đổi" in clerk.submit(review).text
    assert not Signature.objects.exists()
    assert "Đã nộp phiếu" in clerk.submit(complete).text


def test_a_juror_is_shown_the_highest_mark(database):
    page = open_sample("bloc").people["a"].get("cross-scores")
    assert page.text.count("Điểm a (điểm) · tối đa 40") == 2


def test_a_form_says_whose_figures_it_awaits(database):
    people = open_sample("bloc").people
    clerk = people["a"]
    assert "còn thiếu 1 số liệu · chờ điểm chấm chéo của Tên-Bình; Tên-Chi" in clerk.get("units/a").text
    people["b"].submit("cross-scores", {"value:a/mark-b": "30"})
    clerk.fill("a", {"rate": "90"})
    for path in ("", "units/a", "units/a/review"):
        text = clerk.get(path).text
        assert "chờ điểm chấm chéo của Tên-Chi" in text, path
        assert not re.search(r"còn thiếu \d", text), path
    people["c"].submit("cross-scores", {"value:a/mark-c": "30"})
    assert "chờ điểm" not in clerk.get("units/a").text


def test_a_leader_is_not_said_to_lack_what_the_staff_owe(database):
    staff = open_sample("staff")
    leader = staff.people["a"].at(staff.rounds["t1"])
    text = leader.fill("a", {"rate@t1": "90"}).text
    assert "chờ kết quả của cấp dưới" in text
    assert not re.search(r"còn thiếu \d", text)


def test_facts_offer_only_those_for_whom_they_count_and_the_log_names_them(database, folder):
    awards = """awards:
  - {id: khen, title: Giấy khen, to: people, when: [], quota: {at_most: none}}
"""
    edit(folder / "awards.yaml", "awards:\n", awards)
    edit(folder / "awards.yaml", "facts:\n", "facts:\n  people: []\n  proposed: {khen: []}\n  groups: {dan-dau: []}\n")
    head = Bloc.from_folder(folder).enter("@head")

    def offered(section, column):
        return head.get(f"facts?section={section}").main.xpath(f".//select[@name='{section}-{column}']/option/@value")[
            1:
        ]

    def add(section, **row):
        return head.submit(
            f"facts?section={section}",
            {f"{section}-{column}": text for column, text in row.items()},
            having=f"{section}-unit",
        )

    add("people", title="Lê An", unit="xa-a")
    add("people", title="Lê Bình", unit="xa-a")
    assert offered("people", "unit") == list(UNITS)
    assert offered("violations", "unit") == [*UNITS, "le-an", "le-binh"]
    assert (offered("proposed", "award"), offered("proposed", "unit")) == (["khen"], ["le-an", "le-binh"])
    assert "Đã lưu" not in add("proposed", award="khen", unit="xa-a").text
    assert "Giấy khenLê An" in add("proposed", award="khen", unit="le-an").text
    add("groups", group="dan-dau", unit="le-an")
    head.post("facts?section=people", head.get("facts?section=people").form("people-unit")[1] | {"remove": "1"})
    log = head.get("history").text
    assert (log.count("Cá nhân › Lê Bình"), log.count("→ Lê An")) == (2, 2)
    assert not re.findall("le-an|le-binh|dan-dau", log)


def test_a_unit_is_proposed_only_where_the_list_gives_the_order(database, folder):
    awards = """awards:
  - {id: khen, title: Giấy khen, to: people, when: [], quota: {at_most: none}}
  - {id: bang, title: Bằng khen, when: [], quota: {at_most: 1, order: listed, ties: undecided, unused: lost}}
"""
    edit(folder / "awards.yaml", "awards:\n", awards)
    edit(folder / "awards.yaml", "facts:\n", "facts:\n  people: []\n  proposed: {}\n")
    bloc = Bloc.from_folder(folder)
    head = bloc.enter("@head")
    assert (
        "chọn một người"
        in head.submit("facts?section=proposed", {"proposed-award": "khen", "proposed-unit": "xa-c"}).text
    )
    head.submit("facts?section=proposed", {"proposed-award": "bang", "proposed-unit": "xa-c"})
    assert bloc.awards()["xa-c"] == "bang"


def test_a_violation_is_suggested_in_words_that_count(database, folder):
    edit(folder / "awards.yaml", "{passed: suy-ton}", "{not: {violation: [ky-luat, suy-thoai, tham-nhung]}}")
    edit(folder / "awards.yaml", "facts:\n", "facts:\n  violations: []\n")
    bloc = Bloc.from_folder(folder)
    head = bloc.enter("@head")
    kinds = head.get("facts").main.xpath(".//datalist/option/@value")
    assert kinds == ["Kỷ luật", "Suy thoái", "Tham nhũng"]
    for kind in kinds:
        assert bloc.awards() == {"xa-a": "co"}
        page = head.submit("facts", {"violations-unit": "xa-a", "violations-kind": kind})
        assert bloc.awards() == {}
        head.submit(page, {"remove": "0"})


def test_a_record_has_one_name():
    catalogue = (Path(covenant_rules_server.__file__).parent / "locale/en/LC_MESSAGES/django.po").read_text("utf-8")
    sentences = re.findall(r'msgid "(.*)"\nmsgstr ".*decision record', catalogue, re.IGNORECASE)
    assert {"hồ sơ kết quả" in sentence.lower() for sentence in sentences} == {True}


@pytest.mark.slow
def test_an_election_and_an_award_to_people_need_no_yaml(bloc):
    head = bloc.enter("@head")
    review = head.submit("setup/elections", {"name": "Khối trưởng"})
    assert not re.search("denominator|manner|quorum|seats|secret|members|khoi-truong", review.text)
    head.submit(review)
    head.change("setup/elections", {"name": "Khối phó", "passes": ">= 1 %"})
    head.change("setup/awards/people", {"name": "Giấy khen", "places": "1", "per_unit": "on", "rank": "1"})
    head.change("setup/elections/khoi-pho", {"manner": "open"})
    for name, unit in (("Lê An", "xa-a"), ("Lê Bình", "xa-a"), ("Lê Chi", "xa-b")):
        head.submit("facts?section=people", {"people-title": name, "people-unit": unit}, having="people-title")
    for person in ("le-binh", "le-an", "le-chi"):
        head.submit(
            "facts?section=proposed", {"proposed-award": "giay-khen", "proposed-unit": person}, having="proposed-unit"
        )
    votes = {"@present:bau-khoi-truong": "3", "xa-b:bau-khoi-truong": "2", "xa-a:bau-khoi-truong": "1"}
    votes |= {"@present:bau-khoi-pho": "3", "xa-b:bau-khoi-pho": "2", "xa-c:bau-khoi-pho": "1"}
    assert "Đã ghi" in head.submit("votes", votes).text

    def decided():
        return {
            (verdict.name, verdict.who)
            for verdict in cr.conclude(results.standings(Snapshot.of(bloc.round))).verdicts
            if verdict.state == "given"
        }

    assert decided() == {("khoi-truong", "xa-b"), ("khoi-pho", "xa-c"), ("giay-khen", "le-binh")}
    head.change("setup/elections/khoi-truong", {"remove": "on"})
    assert decided() == {("khoi-pho", "xa-b"), ("giay-khen", "le-binh")}


@pytest.mark.slow
def test_the_advice_on_a_floor_can_be_followed(database):
    head = account("thu-ky", (None, "admin", ""))
    bloc = head.open_year("Khối", covenant=upload("bang.docx", word_table()))
    head.change("setup/units", {"names": "Xã A"})
    advice = head.change("setup/criteria/2.2", {"way": "penalty", "each": "4"}).text
    assert ("ghi “Điểm sàn”" in advice, "floor" in advice) == (True, False)
    assert "Điểm sàn" not in head.change("setup/criteria/2.2", {"floor": "0"}).text
    head.fill("xa-a", {"1.1": "40", "1.2": "30", "2.1": "20", "count-2-2": "5"}, "theo sổ")
    assert bloc.total("xa-a") == 90


def test_no_advice_speaks_of_the_files(folder):
    covenant = cr.definition(cr.load(folder))["covenant"]
    covenant["measures"]["idle"] = {"title": "Số thừa", "unit": "count", "low": 0, "high": 9}
    advice = explain(cr.check(covenant), names={"idle": cr.Text.same("Số thừa")})
    assert ("“Số thừa”" in advice, "Thiết lập" in advice, re.findall("idle|from:|yaml", advice)) == (True, True, [])


def test_a_range_is_said_in_plain_numbers(bloc):
    assert "ngoài khoảng có thể 45." in bloc.enter("xa-a").fill("xa-a", {"points:1.1": "50"}).text
    ranges = [
        cr.Diagnostic(
            "E522",
            values={name: cr.Text.same(text) for name, text in {"node": "1", "value": "2", "range": ends}.items()},
        )
        for ends in ("7/15..22/15", "0.675..0.675")
    ]
    assert re.findall(r"có thể (.*?)\. ", explain(ranges)) == ["từ ≈ 0,47 đến ≈ 1,47", "0,675"]


@pytest.mark.slow
def test_a_juror_leaves_with_its_marks(database):
    sample = open_sample("bloc")
    head = sample.people["head"]
    for juror, mark in (("b", "30"), ("c", "10")):
        sample.people[juror].submit("cross-scores", {f"value:a/mark-{juror}": mark})
    head.change("setup/units/c", {"remove": "on"}, {"units:c": "~", "keys:mark-c": "~"})
    assert results.scorecard(Snapshot.of(sample.rounds[""]), "a").contents["2"].points.exact == 30


@pytest.mark.slow
def test_own_points_go_when_a_criterion_becomes_cross_scored(database):
    head = account("thu-ky", (None, "admin", ""))
    bloc = head.open_year("Khối", covenant=upload("bang.docx", word_table()))
    head.change("setup/units", {"names": "Xã A\nXã B"})
    clerk = account("xa-a", (bloc.year, "unit", "xa-a")).at(bloc.round)
    clerk.fill("xa-a", {"points:2.2": "10"})
    head.change("setup/criteria/2.2", {"way": "crossed"})
    filled = clerk.post(
        "units/xa-a/upload", {"report": upload("a.docx", word_table({"1.1": 40, "1.2": 30, "2.1": 20, "2.2": 10}))}
    )
    clerk.submit(filled, having="seen")
    assert (bloc.total("xa-a"), bloc.figure("xa-a", "self_score:2.2").value) == (None, "10")


def test_an_approval_without_a_stored_total_falls_too(database):
    staff = open_sample("staff")
    month = staff.rounds["t1"]
    appraiser, head = (staff.people[who].at(month) for who in ("appraiser", "head"))
    appraiser.fill("b", {"rate@t1": "50", "failing@t1": "0"}, "x")
    appraiser.fill("a", {"rate@t1": "100"}, "x")
    stale = head.get()
    head.approve("a")
    assert Signature.objects.get().total == "100..100"
    Signature.objects.update(total="")
    appraiser.fill("b", {"rate@t1": "10"}, "đếm lại")  # 6 + 40 points, so the leader loses 20
    assert "được duyệt với 100 điểm, nay là 80" in head.get().text
    assert "vừa có thay đổi" in head.submit(stale, {"unit": "a", "asked": ""}, having="approve").text


def test_warnings_stand_on_the_pages_of_results(database, folder):
    edit(folder / "covenant.yaml", "target: 100", "target: 40")  # against 50 % or more, 0.9 is refused
    bloc = Bloc.from_folder(folder)
    head = bloc.enter("@head")
    owner = bloc.enter("xa-a")
    owner.fill("xa-a", {"rate": "0,9"})
    head.approve(*UNITS)
    published = head.publish().url
    for path in ("", "papers", published):
        assert ["có thể ảnh hưởng" in who.get(path).text for who in (head, bloc.enter("xa-b"))] == [True, False], path
    year = {"covenant": (folder / "covenant.yaml").read_text("utf-8"), "reports": "unit,rate\nxa-a,0.9"}
    for path, body in (("/score", year), ("/api/v1/score", year | {"reports": [year["reports"]]})):
        assert [
            warning["code"] for warning in Person().client.post(path, body, "application/json").json()["warnings"]
        ] == ["W503"]
    assert Publication.objects.count() == 1


def test_an_invitation_names_the_account_that_takes_it(bloc):
    (link,) = bloc.enter("@head").submit("members", {"role": "unit:xa-a"}, having="role").secrets().values()
    colleague = account("dong-nghiep")
    page = colleague.get(link)
    assert "Dong-Nghiep (dong-nghiep)" in page.text
    account("nguoi-khac").submit(page, having="account")
    assert not Membership.objects.filter(member__name="nguoi-khac").exists()
    assert "Mật khẩu mới" in colleague.post("/sign-out", {"next": link.removeprefix("http://testserver")}).text


@pytest.mark.slow
def test_a_year_of_persons_speaks_of_no_unit(database):
    staff = open_sample("staff")
    head = staff.people["head"]
    (link,) = head.submit("members", {"role": "unit:a"}, having="role").secrets().values()
    assert "Tên-Anh" in Person().sign_up(link, "anh").text
    assert "anh: Công chức" in head.get("history").text
    assert "khen thưởng cá nhân" not in head.get("setup").text
    assert "đơn vị" not in staff.people["a"].get("cross-scores").text
    for path in (
        "",
        "units/a",
        "members",
        "history",
        "setup",
        "setup/units",
        "setup/units/a",
        "setup/settings",
        "setup/criteria/1.1",
        "/years",
    ):
        text = head.get(path).text.replace("Các đơn vị: xem được số liệu của nhau", "")  # the choice to rate units
        assert not re.findall(".{0,20}(?:đơn vị(?! tính)|trưởng khối).{0,20}", text, re.IGNORECASE), path
    head.post("/language", {"language": "en"})
    assert "Approve the chosen civil servants" in head.get().text
    assert "Publish the results" in head.get().text


@pytest.mark.parametrize("locale", ["vi_XP", "en_XP"])
def test_the_sentences_about_persons_are_still_in_use(locale):
    def sentences(name):
        with (Path(covenant_rules_server.__file__).parent / f"locale/{name}/LC_MESSAGES/django.mo").open("rb") as file:
            return GNUTranslations(file)._catalog.keys()

    assert sentences(locale) <= sentences("en")


def test_a_backup_into_a_forbidden_folder_is_refused_at_once(tmp_path, monkeypatch):
    """Windows says that such a folder is writable, and `tempfile` then tries name after name."""
    attempts = []

    def deny(path, *arguments, **options):
        attempts.append(path)
        raise PermissionError(13, "Access is denied")

    monkeypatch.setattr("os.mkdir", deny)
    with pytest.raises(RefusedError, match="choose a folder"):
        backups.back_up(tmp_path / "backup.sqlite3")
    assert len(attempts) == 1


@pytest.mark.slow
def test_a_rule_typed_in_vietnamese_scores_and_stands_beside_its_field(database):
    head = account("thu-ky", (None, "admin", ""))
    bloc = head.open_year("Khối", covenant=upload("bang.docx", word_table()))
    head.change("setup/units", {"names": "Xã A"})
    assert "Chỉ in lời ấy lên phiếu”" in head.submit("setup/criteria/2.2", {"wording": "Tùy tình hình mà xét"}).text
    head.change("setup/criteria/2.1", {"wording": "Tùy tình hình mà xét", "words_only": "on"})
    head.change("setup/criteria/2.2", {"wording": "Mỗi lần báo cáo trễ trừ 1,5 điểm"})
    form = head.get("units/xa-a")
    assert "Tùy tình hình mà xét" in form.text
    assert "Mỗi lần báo cáo trễ trừ 1,5 điểm" in form.text
    *_, late = (field.name.removeprefix("value:") for field in form.main.xpath(".//section/div/div/input"))
    head.fill("xa-a", {"1.1": "40", "1.2": "30", "2.1": "20", late: "2"}, "theo sổ")
    assert bloc.total("xa-a") == 97


def field(page, key):
    return page.main.get_element_by_id(key)


@pytest.mark.slow
def test_the_field_of_a_waiver_asks_for_the_authority_and_names_what_is_waived(database):
    form = open_sample("points").people["a"].get("units/a")
    (words,) = field(form, "waiver:fine").find_class("how")
    assert "cấp có thẩm quyền, không ghi số" in words.text_content()
    assert words.text_content().endswith("miễn toàn bộ mục này: Số báo cáo trễ")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("key", "label"),
    [("not_applicable:1.2@t1", "không áp dụng"), ("invalid:rate@t1", "bác bỏ"), ("not_applicable:@t1", "có")],
)
def test_a_special_row_is_chosen_and_shown_by_what_it_does(database, key, label):
    sample = open_sample("points with months")
    appraiser, unit = (sample.people[who].at(sample.rounds["t1"]) for who in ("appraiser", "a"))
    options = field(appraiser.get("units/a"), key).findall(".//option")
    assert [(option.get("value"), option.text) for option in options] == [("", None), ("có", label)]

    appraiser.fill("a", {key: "có"}, "theo biên bản", then="appraise")
    sample.people["head"].at(sample.rounds["t1"]).approve("a")
    assert [value.text for value in field(unit.get("units/a"), key).find_class("value")] == [label]


@pytest.mark.slow
def test_a_juror_reads_the_rule_of_a_mark_once(database):
    page = open_sample("bloc").people["a"].get("cross-scores")
    assert [len(field(page, f"{unit}/mark-a").find_class("how")) for unit in "bc"] == [1, 0]


def test_a_condition_on_one_posts_part_gets_advice_for_both_meanings():
    values = {name: cr.Text.same(text) for name, text in {"who": "An", "title": "Lãnh đạo", "node": "2.2"}.items()}
    advice = explain([cr.Diagnostic("E600", values=values)], names={"2.2": values["title"]})
    assert advice.startswith("Vị trí của An không có “Lãnh đạo”, nên")
    assert all(words in advice for words in ("mã của vị trí", "“Toàn văn (YAML)”", "“all: [", "“any: ["))


def test_the_page_of_a_failure_guesses_no_cause(bloc, monkeypatch):
    head = bloc.enter("@head")
    head.client.raise_request_exception = False
    monkeypatch.setattr(results, "positions", None)

    page = head.get()
    assert page.status == 500
    assert "Máy chủ gặp lỗi. Xin báo người quản trị" in page.text
