"""What the appraiser changes is explained, can be objected to, and stands in the published account."""

import pytest

from covenant_rules_server.models import Figure, Opinion
from covenant_rules_server.state.amendments import amended_keys
from covenant_rules_server.state.progress import progress_of
from covenant_rules_server.state.snapshots import Snapshot

from ..monthly import Office
from ..pages import text_of
from ..people import account, upload
from ..sample_years import UNITS, open_sample

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("any_database", "database")]


def cut_year(**settings):
    """Return a year in which `a` has handed in a rate of 90 %, and the appraiser has made it 60 %."""
    sample = open_sample("bloc", **settings)
    sample.people["a"].fill("a", {"rate": "90"}, then="hand-in")
    sample.people["appraiser"].fill("a", {"rate": "60"}, "thiếu hồ sơ", then="appraise")
    return sample


def progress(sample, period=""):
    return progress_of(Snapshot.of(sample.rounds[period]), "a")


def objection_fields(page):
    return page.main.xpath(".//textarea[starts-with(@name, 'objection:')]/@name")


def test_an_objection_holds_the_approval_until_the_appraiser_answers_it_once():
    sample = cut_year()
    clerk, appraiser, head = (sample.people[name] for name in ("a", "appraiser", "head"))
    form = clerk.get("units/a")
    assert objection_fields(form) == ["objection:rate"]

    assert "Đã lưu 1 mục" in clerk.submit(form, {"objection:rate": "hồ sơ ở sổ trực"}).text
    assert "Không có gì thay đổi" in clerk.submit(form, {"objection:rate": "hồ sơ ở sổ trực"}).text
    assert "còn số liệu phải xem lại" in head.approve("a").text
    assert "hồ sơ ở sổ trực" in appraiser.get("units/a").text

    appraiser.fill("a", {"rate": "60"}, "sổ trực không có")
    assert objection_fields(clerk.get("units/a")) == []
    refusal = clerk.submit("units/a", {"objection:rate": "vẫn không đồng ý"}, having="seen")
    assert "một lần" in refusal.text
    assert "vẫn không đồng ý" in refusal.text
    head.approve("a")
    assert (progress(sample).is_settled, Opinion.objects.count()) == (True, 1)


def test_a_unit_objects_neither_to_its_own_figure_nor_after_the_approval():
    sample = cut_year()
    form = sample.people["a"].get("units/a")
    sample.people["a"].submit(form, {"objection:points:1.1": "không"})
    sample.people["head"].approve("a")
    sample.people["a"].submit(form, {"objection:rate": "muộn rồi"})

    assert (objection_fields(sample.people["a"].get("units/a")), Opinion.objects.count()) == ([], 0)


def test_an_objection_to_a_cut_that_has_changed_since_is_asked_again():
    sample = cut_year()
    form = sample.people["a"].get("units/a")
    sample.people["appraiser"].fill("a", {"rate": "85"}, "đã tìm thấy")
    page = sample.people["a"].submit(form, {"objection:rate": "hồ sơ ở sổ trực"})

    assert "vừa ghi “85 · đã tìm thấy”" in page.text
    assert (page.form("seen")[1]["objection:rate"], Opinion.objects.count()) == ("hồ sơ ở sổ trực", 0)


def test_a_unit_whose_form_is_open_objects_to_a_changed_mark_while_it_saves_a_figure():
    sample = open_sample("bloc", locks=False)
    sample.people["a"].submit("cross-scores", {"value:b/mark-a": "25", "value:c/mark-a": "25"})
    sample.people["b"].submit("cross-scores", {"value:a/mark-b": "28"})
    for unit in ("b", "c"):
        sample.people["appraiser"].fill(unit, then="appraise")
    sample.people["appraiser"].fill("a", {"mark-b": "19"}, "chấm quá cao")
    page = sample.people["a"].submit("units/a", {"value:rate": "90", "objection:mark-b": "28 là đúng"}, having="seen")

    assert ("Đã lưu 2 mục" in page.text, progress(sample).undecided) == (True, ("mark-b",))


def test_the_account_shows_a_jurors_mark_beside_the_appraisers_as_they_were_published():
    sample = open_sample("bloc")
    people = sample.people
    for juror in UNITS:
        people[juror].submit("cross-scores", {f"value:{unit}/mark-{juror}": "28" for unit in UNITS if unit != juror})
    for unit in UNITS:
        people["appraiser"].fill(unit, {"rate": "50"})
    people["appraiser"].fill("a", {"mark-b": "19"}, "chấm quá cao")
    people["head"].approve(*UNITS)
    summary = people["head"].publish()
    people["head"].submit("units/a", {"reason": "xem lại"}, having="send-back")
    people["appraiser"].fill("a", {"mark-b": "5"}, "sửa sau")

    lines = people["a"].get(f"{summary.url}/units/a").main.xpath(".//p[@class='amendment']/text()")
    assert lines == ["Thẩm định đã sửa “Điểm b” từ 28 thành 19 (chấm quá cao)."]


def test_a_persons_word_account_has_the_cut_and_is_not_given_once_it_is_replaced():
    office = Office(["an", "binh"])
    person = account("an", (office.year, "unit", "an")).at(office.round("t1"))
    person.fill("an", {"1@t1": "30", "2@t1": "65"}, then="hand-in")
    first = office.close("t1", {"an": 90, "binh": 80})

    cut = "từ 65 thành 60 (theo sổ 90)"
    assert cut in text_of(person.get(f"{first.url}/units/an/paper").content)
    assert cut in text_of(office.at("t1").get("papers?name=giai-trinh-an.docx&asked=1").content)
    assert "Thẩm định đã sửa" not in text_of(office.head.get(f"{first.url}/units/binh/paper").content)

    office.correct("t1", "an", 95)
    second = office.close("t1")
    replaced = person.get(f"{first.url}/units/an/paper")
    assert "Đã có bản mới hơn" in replaced.text
    assert "Tải bản Word" not in replaced.text
    assert "Thẩm định đã sửa" not in text_of(person.get(f"{second.url}/units/an/paper").content)


def test_the_year_lists_just_the_changes_that_its_months_list():
    office = Office(["an"])
    person = account("an", (office.year, "unit", "an")).at(office.round("t1"))
    person.fill("an", {"2@t1": "65"}, then="hand-in")
    office.fill("t1", {"an": 90})
    office.fill("t2", {"an": 80})  # the office types in the whole form

    assert amended_keys(office.snapshot("t1"), "an") == ["1@t1", "2@t1"]
    assert amended_keys(office.snapshot("t2"), "an") == []
    assert amended_keys(office.snapshot(), "an") == ["1@t1", "2@t1"]


def test_only_an_entry_that_corrects_nobody_needs_no_reason():
    people = open_sample("points").people
    people["b"].submit("cross-scores", {"value:a/mark-b": "28"})
    people["c"].fill("c", {"rate": "90"})

    def is_saved(unit, values):
        count = Figure.objects.count()
        people["appraiser"].fill(unit, values)
        return Figure.objects.count() > count

    assert is_saved("a", {"rate": "50"})
    assert is_saved("a", {"late": "1"})
    assert not is_saved("a", {"rate": "40"})  # the appraiser's own entry
    assert not is_saved("a", {"mark-b": "19"})
    assert not is_saved("c", {"late": "1"})  # the unit left it empty


def test_a_units_own_exemption_waits_for_the_appraiser_but_its_leave_does_not():
    sample = open_sample("bloc with months")
    sample.people["a"].at(sample.rounds["t1"]).fill("a", {"not_applicable:1.1@t1": "có"}, "không có hồ sơ")
    sample.people["a"].at(sample.rounds["t2"]).fill("a", {"not_applicable:@t2": "có"}, "tạm nghỉ")
    assert [progress(sample, month).undecided for month in ("t1", "t2")] == [("not_applicable:1.1@t1",), ()]

    sample.people["appraiser"].at(sample.rounds["t1"]).fill("a", {"not_applicable:1.1@t1": "có"}, "đúng vậy")
    assert progress(sample, "t1").is_approvable


@pytest.mark.parametrize("locks", [True, False])
def test_an_answer_that_is_only_a_file_is_marked_for_the_appraiser(locks):
    sample = cut_year(locks=locks)
    clerk = sample.people["a"]
    appraiser = sample.people["appraiser"]
    if locks:
        appraiser.submit("units/a", {"reason": "xin giải trình"}, having="send-back")
    clerk.submit("units/a", {"file:rate": upload("so-truc.txt", "sổ trực")}, having="seen")
    if locks:
        clerk.hand_in("a")

    page = appraiser.get("units/a")
    assert "Phải xem lại" in page.main.get_element_by_id("rate").text_content()
    assert progress(sample).status == "submitted"
    appraiser.fill("a", then="appraise")
    assert (progress(sample).status, progress(sample).to_review) == ("appraised", set())
