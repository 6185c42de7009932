"""One indicator for all units: the head states it once, and a unit gives only its level and its result."""

import pytest

from covenant_rules_server.services.editions import draft_of
from covenant_rules_server.state.snapshots import Snapshot

from ..assigned_target import FOREST, PAGE, WORDS, clerk_of, open_cluster, register, report
from ..people import account, upload

pytestmark = pytest.mark.slow
BONUS = {"way": "assigned", "each": "1", "at_most": "5"}


def test_a_clerk_gives_one_level_and_one_result(database):
    head, cluster = open_cluster()
    head.change(PAGE, FOREST | BONUS)
    clerk = clerk_of(cluster)

    page = clerk.get("units/xa-a").text
    register(head, clerk, cluster, "200")

    assert "1 Trồng rừng (ha), tối thiểu" in page
    assert "Kết quả từ mức này trở lên là đạt" in page
    assert head.get("units/xa-a").text.count("Trồng rừng (ha)") == page.count("Trồng rừng (ha)")
    assert [report(clerk, cluster, result) for result in ("150", "206", "300")] == [75, 103, 105]


@pytest.mark.parametrize("left_out", ["counted_in", "better", "adds_up", "below"])
def test_nothing_is_chosen_for_the_head(database, left_out):
    head, _ = open_cluster()

    page = head.submit(PAGE, {name: value for name, value in FOREST.items() if name != left_out})

    assert page.main.xpath(".//p[@class='problem']/@id") == [f"id_{left_out}_error"]


def test_per_cents_are_not_added(database):
    head, _ = open_cluster()

    assert "không cộng lại được" in head.submit(PAGE, FOREST | {"counted_in": "%"}).text


@pytest.mark.parametrize("way", ["proposed", "assigned"])
def test_the_head_fills_the_blanks_of_a_proposal(database, way):
    words = f"{WORDS}; vượt 10% cộng 1 điểm, tối đa 2 điểm"
    head, cluster = open_cluster("Tỷ lệ hộ nghèo", words)
    assert "cần ô này" in head.submit(PAGE, {"way": way}).text

    head.change(PAGE, {"way": way, "counted_in": "%", "better": "lower"})

    draft = draft_of(cluster.year)
    assert not draft.open_rows
    assert {warning.code for warning in draft.rules.bloc.warnings} <= {"W410"}
    assert draft.rules.bloc.covenant.nodes["1"].wording == words
    clerk = clerk_of(cluster)
    register(head, clerk, cluster, "25")
    assert [report(clerk, cluster, result) for result in ("30", "25", "14")] == [80, 100, 101]


def test_a_proposal_keeps_its_other_sentences(database):
    head, cluster = open_cluster(words=f"{WORDS}; mỗi vụ cháy rừng trừ 2 điểm")

    head.change(PAGE, FOREST)

    (criterion,) = draft_of(cluster.year).rules.bloc.covenant.criteria
    assert [line.effect for line in criterion.lines] == ["award", "penalty"]
    assert criterion.limits.floor == 0


def test_the_sentence_of_the_workbook_can_be_typed(database):
    head, cluster = open_cluster()
    words = "Hỏi “Số vụ cháy (vụ)”, càng thấp càng tốt, cộng lại: đạt chỉ tiêu thì đủ điểm, không đạt thì 0 điểm."

    head.change(PAGE, {"wording": words})

    clerk = clerk_of(cluster)
    register(head, clerk, cluster, "3")
    assert [report(clerk, cluster, result) for result in ("3", "4")] == [100, 0]


def test_levels_outlive_a_change_of_the_rule_and_can_be_registered_anew(database):
    head, cluster = open_cluster()
    head.change(PAGE, FOREST)
    clerk = clerk_of(cluster)
    register(head, clerk, cluster, "200")
    assert report(clerk, cluster, "206") == 100

    head.change(PAGE, BONUS)
    assert cluster.total("xa-a") == 103
    head.post("units/xa-a/send-back", {"reason": "giao lại", "revoke": ""})
    head.post("units/xa-a/send-back", {"reason": "giao lại"})
    register(head, clerk, cluster, "412")
    assert cluster.total("xa-a") == 50
    head.change(PAGE, {"way": "assigned", "each": "", "at_most": "", "better": "lower"})
    assert cluster.total("xa-a") == 100


@pytest.mark.parametrize(
    "typed", [{"way": "assigned", "counted_in": "nghìn ha"}, {"way": "entered"}, {"way": "removed"}]
)
def test_a_level_is_not_kept_for_another_figure(database, typed):
    head = account("truong-cum", (None, "board", ""))
    cluster = head.open_year("Cụm xã", covenant=upload("bang.csv", "TT;Nội dung;Điểm\n1;Trồng rừng;60\n2;Báo cáo;40"))
    head.change("setup/units", {"names": "Xã A"})
    head.change(PAGE, FOREST)
    register(head, clerk_of(cluster), cluster, "200")

    page = head.submit(PAGE, typed)
    if "Mục nào được đổi tên" in page.text:
        (field,) = page.main.xpath(".//select")
        page = head.submit(page, {field.name: field.value_options[-1]})
    assert "Đã áp dụng" in head.submit(page).text

    assert not Snapshot.of(cluster.round).rules.registrations["xa-a"].targets


def test_an_untouched_page_changes_nothing(database):
    head, cluster = open_cluster()
    head.change(PAGE, FOREST | BONUS)
    before = draft_of(cluster.year).rules.texts

    head.change(PAGE)
    head.change(PAGE, {"way": "assigned"})

    assert draft_of(cluster.year).rules.texts == before


def test_a_slot_takes_the_rule_that_a_proposal_filled_in(database):
    head, cluster = open_cluster(words=f"{WORDS}; vượt 10% cộng 1 điểm, tối đa 2 điểm")

    head.change(PAGE, {"way": "registered"})

    (content,) = draft_of(cluster.year).rules.definition("covenant")["contents"]
    (slot,) = content["criteria"]
    assert slot["registered"]["with"] == {"below": "proportion", "each": "1", "per": "10%", "steps_of": "whole"}
    assert slot["limits"] == {"bonus": "2"}


@pytest.mark.parametrize("words", [f"{WORDS}.", WORDS.replace("tính theo tỷ lệ", "0 điểm")])
def test_other_words_alone_leave_the_rule_and_its_levels(database, words):
    head, cluster = open_cluster(words=WORDS)
    head.change(PAGE, FOREST)
    clerk = clerk_of(cluster)
    register(head, clerk, cluster, "200")
    report(clerk, cluster, "150")

    assert "Chỉ in lời ấy" in head.submit(PAGE, {"wording": words}).main.get_element_by_id("id_wording_error").text
    head.change(PAGE, {"wording": words, "words_only": "on"})

    assert cluster.total("xa-a") == 75


@pytest.mark.parametrize(
    ("name", "unit"),
    [
        ("Tỷ lệ hộ đạt “Gia đình văn hóa”", "%"),
        ("Bảo hiểm y tế (BHYT)", "%"),
        ("Tăng trưởng", "% (so với 2025)"),
        ("Sản xuất (ước): ‘nông – lâm’; ”khác… {0}?", "tỷ đồng (giá 2010)"),
        ("a) Mô hình", "tổ “dân vận” [mới]"),
    ],
)
def test_a_name_and_a_unit_come_back_as_typed(database, name, unit):
    head, cluster = open_cluster()
    typed = {"indicator": name, "counted_in": unit, "adds_up": "" if "%" in unit else "sum"}

    head.change(PAGE, FOREST | typed)

    assert typed.items() <= head.get(PAGE).form()[1].items()
    clerk = clerk_of(cluster)
    register(head, clerk, cluster, "90")
    assert report(clerk, cluster, "72") == 80


def test_a_content_caps_its_bonus_and_goes_with_its_last_criterion(database):
    head = account("truong-cum", (None, "board", ""))
    table = "TT;Nội dung;Điểm\nI;Kinh tế;60\n1;Trồng rừng;60\nII;Quy định khác;40\n2;Báo cáo;40"
    cluster = head.open_year("Cụm xã", covenant=upload("bang.csv", table))
    head.change("setup/units", {"names": "Xã A"})
    criteria = draft_of(cluster.year).rules.bloc.covenant.criteria
    forest, other = (f"setup/criteria/{criterion.id}" for criterion in criteria)

    head.change(other, {"way": "removed"})
    head.change(forest, FOREST | BONUS)
    head.change("setup/criteria/I", {"bonus": "2"})

    assert "ít nhất một tiêu chí" in head.submit(forest, {"way": "removed"}).text
    assert len(draft_of(cluster.year).rules.bloc.covenant.contents) == 1
    clerk = clerk_of(cluster)
    register(head, clerk, cluster, "200")
    assert report(clerk, cluster, "300") == 62
