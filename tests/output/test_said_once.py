"""Papers say each thing once, cite only law, and name their year."""

from pathlib import Path

import pytest
from tests.output.reading import word_text

import covenant_rules as cr
from covenant_rules import model
from covenant_rules.output.docx.covenant import write_covenant
from covenant_rules.output.docx.report import write_report
from covenant_rules.output.docx.year import Year

BLOC = Path(__file__).parents[2] / "specs/kien-giang/khoi-1/2017-illustration"


def wanted(title="Cụm thi đua số 1", **settings):
    criterion = cr.Criterion("a", "Truy nã", 10, use="police.wanted", with_=settings, limits=model.Limits(bonus=8))
    return cr.load(cr.covenant_of(title, [criterion], edition="2023"))


@pytest.mark.parametrize("settings", [{"target": 30, "each": 1}, {"against": "mean", "each": 1}, {"against": "best"}])
def test_a_share_is_named_once_and_has_one_value_without_cases(settings):
    text = cr.rule_in_words(wanted(**settings), "a")

    assert text.count("truy nã hiện có") == 1
    assert text.count("thì tính là") == 1
    assert ("mẫu số bằng 0 thì không cộng" in text) == ("each" in settings)


def test_a_bonus_has_its_own_line_and_keeps_to_the_cap():
    assert "\n+ Từ 100% trở lên: cộng 8 điểm;" in cr.rule_in_words(wanted(target=30, each=1), "a")


def test_the_covenant_of_a_cluster_names_its_year_and_no_bloc_or_newspaper():
    text = word_text(write_covenant(Year(cr.score(wanted(against="mean")), "vi")))

    assert "Cụm thi đua số 1 năm 2023" in text
    assert "khối" not in text.lower()
    assert "Căn cứ" not in text


def test_a_common_condition_stands_once_and_the_report_begins_with_the_result():
    year = Year(cr.score(cr.load(BLOC)), "vi")

    report = word_text(write_report(year))

    assert word_text(write_covenant(year)).count("chỉ tính khi cả tiêu chí đủ điểm chuẩn") == 1
    assert report.index("Cờ thi đua của UBND tỉnh:") < report.index("Nội dung 1.")
    assert "Chỉ tiêu định lượng thứ nhất" not in report
