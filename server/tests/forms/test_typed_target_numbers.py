"""Numbers as they are typed on a page, and the rule of a slot beside its words."""

import covenant_rules as cr
import pytest
from django.forms import ValidationError
from django.utils import translation

from covenant_rules_server.forms.fields import TargetField
from covenant_rules_server.models import Round

from ..sample_years import covenant
from ..slot_years import WORDS, open_year, register, set_rule, year_with_slots

MONEY = cr.Quantity("money", low=0, decimals=2)
RATE = cr.Quantity("percent", low=0, decimals=2)


@pytest.mark.parametrize(
    ("text", "quantity", "stored"),
    [
        ("2.000", cr.Quantity("count"), "2000"),
        ("1.200", MONEY, "1200"),
        ("4.000 triệu", MONEY, "4000"),
        ("4,5 tỷ", MONEY, "4500"),
        ("0,5 %", RATE, "0.5%"),
    ],
)
def test_a_vietnamese_page_reads_its_own_spelling(text, quantity, stored):
    with translation.override("vi"):
        assert TargetField(quantity, unit_hint="Thu (triệu đồng)").clean(text) == stored


@pytest.mark.parametrize(
    ("text", "quantity", "language"),
    [
        ("1.200", MONEY, "en"),
        ("1,200", MONEY, "vi"),
        ("1,200", cr.Quantity("number", decimals=3), "en"),
        ("1.200", RATE, "vi"),
        ("1.200 tỷ", MONEY, "vi"),
        ("1.200", cr.Quantity("number", decimals=3), "en"),
    ],
)
def test_what_may_be_a_decimal_is_not_guessed(text, quantity, language):
    with translation.override(language), pytest.raises(ValidationError, match="200"):
        TargetField(quantity).clean(text)


@pytest.mark.slow
def test_no_rule_of_a_slot_is_saved_against_its_words(database):
    head, _, _ = year_with_slots()

    def answer(**typed):
        return head.submit("setup/criteria/2.1", typed).text

    assert "chọn cả cách tính khi chưa đạt" in answer(each="1")
    assert "cách tính không có điểm thưởng" in answer(below="proportion")
    assert "cách tính dùng “không có điểm”" in answer(below="nothing", each="1")
    set_rule(head)
    assert "ghi 2, cách tính dùng 1" in answer(wording=WORDS.replace("cộng 1", "cộng 2"))
    assert "các ô bên dưới vẫn như cũ" in answer(wording="Vượt thì được gấp đôi")
    head.change("setup/criteria/2.1", {"wording": WORDS.replace("cộng 1", "cộng 2"), "words_only": "on"})


@pytest.mark.slow
def test_a_step_of_one_per_cent_is_no_point_for_each_dong(database):
    head, clerk, end = year_with_slots()
    head.change("setup/criteria/2.1", {"below": "proportion", "each": "1", "per": "1%", "counted": "points"})
    register(head, clerk, title="Thu", unit="triệu đồng", way="higher", target="4.000")
    assert " 10 / 8" in clerk.at(end).fill("a", {"ket-qua-2.1": "4.080"}).text


@pytest.mark.slow
def test_billions_are_typed_with_three_decimals(database):
    head, clerk, end = year_with_slots()
    head.change("setup/criteria/2.1", {"below": "proportion", "each": "1", "per": "1%", "counted": "points"})
    register(head, clerk, title="Thu", unit="tỷ đồng", way="higher", target="190,250")
    page = clerk.at(end).fill("a", {"ket-qua-2.1": "95,125"})
    assert " 4 / 8" in page.text
    assert "“95,125” được đọc là số thập phân, không phải 95125" in page.text
    assert page.form("seen")[1]["value:ket-qua-2.1"] == "95,125"
    assert "Không có gì thay đổi" in clerk.fill("a").text
    page = clerk.fill("a", {"ket-qua-2.1": "1.200"})
    assert "“1.200” được đọc là 1200" in page.text
    assert page.form("seen")[1]["value:ket-qua-2.1"] == "1200"


@pytest.mark.slow
def test_the_target_of_a_shared_indicator_is_typed_once(database):
    terms = covenant("bloc")
    settings = {"target": "registered", "each": 1, "per": 1}
    terms["contents"][1]["criteria"] = [{"id": "2.1", "use": "police.clearance", "points": 40, "with": settings}]
    terms["measures"] = {"rate": terms["measures"]["rate"]}
    year, people = open_year(terms, None, [Round.Kind.TARGETS])
    targets = year.rounds.get(kind="targets")
    assert "Đã nộp phiếu" in people["a"].at(targets).fill("a", {"target:2.1/1:target": "80%"}, then="hand-in").text
    people["head"].at(targets).approve("a")
    figures = {"police.solved_cases": "83", "police.offences": "100"}
    assert " 43 / 40" in people["a"].at(year.final_round()).fill("a", figures).text


@pytest.mark.slow
@pytest.mark.parametrize("target", ["registered", 100])
def test_a_new_target_of_a_kept_indicator_is_read_in_its_scale(database, target):
    head, clerk, end = year_with_slots(slots={"2.1": {"use": "communes.budget_revenue", "with": {"target": target}}})
    set_rule(head)
    register(head, clerk, target="4,5 tỷ")
    assert " 6,4 / 8" in clerk.at(end).fill("a", {"communes.budget_collected": "3,6 tỷ"}).text
