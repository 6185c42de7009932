"""Papers say each thing once, cite only law, and name their year."""

import re
from pathlib import Path

import pytest
from attrs import evolve
from tests.office.output.reading import word_text

import covenant_rules as cr
from covenant_rules import model
from covenant_rules._office.docx.account import write_account
from covenant_rules._office.docx.covenant import write_covenant
from covenant_rules._office.docx.report import write_report
from covenant_rules._office.docx.year import Year

BLOC = Path(__file__).parents[3] / "specs/kien-giang/khoi-1/2017-illustration"


def wanted(title="Cụm thi đua số 1", **settings):
    criterion = cr.Criterion("a", "Truy nã", 10, use="police.wanted", with_=settings, limits=model.Limits(bonus=8))
    return cr.load(cr.covenant_of(title, [criterion], edition="2023"))


@pytest.mark.parametrize("settings", [{"target": 30, "each": 1}, {"against": "mean", "each": 1}, {"against": "best"}])
def test_a_share_is_named_once_and_has_one_value_without_cases(settings):
    text = cr.rule_in_words(wanted(**settings), "a")

    assert text.count("truy nã hiện có") == 1
    assert text.count("thì tính là") == 1
    assert ("Mẫu số bằng 0 thì không cộng" in text) == ("each" in settings)


def test_a_bonus_has_its_own_line_and_keeps_to_the_cap():
    words = cr.rule_in_words(wanted(target=30, each=1), "a")

    assert "\n+ Nếu vượt 30% thì cứ thêm 1 điểm phần trăm cộng 1 điểm" in words
    assert "70 điểm" not in words
    assert words.endswith("thưởng tối đa 8 điểm")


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


def shares(*values_at_zero):
    """Return the covenant to sign, with a criterion for each value of 0 of 0."""
    count = {"unit": "count", "low": 0, "high": 50}
    measures = {"done": model.Measure("Xong", **count), "due": model.Measure("Giao", **count)}
    criteria = []
    for number, value in enumerate(values_at_zero, start=1):
        share = {"ratio": {"of": "done", "to": "due", "if_zero": value}, "low": 0, "high": 100}
        criteria.append(cr.Criterion(str(number), "Việc", 10, rule="core.percentage", from_={"value": share}))
    covenant = cr.covenant_of("Giao ước", criteria, measures=measures)
    return word_text(write_covenant(Year(cr.score(cr.load(covenant)), "vi")))


def test_what_most_shares_of_nothing_count_as_stands_once_and_the_others_say_their_own():
    text = shares(100, 100, 0, 100)

    assert text.count("Tỷ lệ có mẫu số bằng 0 tính là 100%, trừ nơi ghi khác") == 1
    assert re.findall(r"mẫu số bằng 0 thì tính là (\d+)%", text) == ["0"]


def test_two_shares_keep_their_value_in_their_cells():
    text = shares(100, 100)

    assert re.findall(r"mẫu số bằng 0 (?:thì )?tính là (\d+)%", text) == ["100", "100"]


@pytest.mark.parametrize(
    ("change", "is_referred_to"),
    [({}, True), ({"target": 81}, False), ({"points": 20}, False), ({"limits": model.Limits(bonus=1)}, False)],
)
def test_a_row_refers_only_to_one_that_is_scored_alike(change, is_referred_to):
    def filling(use, target=80.25, **_):
        return model.Filling(use=use, with_={"target": target, "below": "proportion"})

    first = cr.Criterion("1", "Một", 10, registered=model.Slot("pending"))
    keys = {key: value for key, value in change.items() if key != "target"}
    second = evolve(first, id="2", title="Hai", **keys)
    covenant = cr.covenant_of("Giao ước", [first, second])
    slots = {"1": filling("police.clearance"), "2": filling("police.wanted", **change)}
    units = model.Registrations(covenant.covenant, [model.Registration("a", "A", slots=slots)])

    text = word_text(write_covenant(Year(cr.score(cr.load(covenant, registrations=units)), "vi")))

    assert ("chấm như mục 1" in text.partition("CHỈ TIÊU ĐĂNG KÝ CỦA")[2].lower()) == is_referred_to


def test_slots_without_a_rule_are_not_said_to_be_scored_alike():
    limits = model.Limits(bonus=1, penalty=2, ceiling=11)
    slots = [cr.Criterion(number, "Việc", 10, registered=model.Slot("pending"), limits=limits) for number in "12"]

    text = word_text(write_covenant(Year(cr.score(cr.load(cr.covenant_of("Giao ước", slots))), "vi")))

    assert text.count("Theo Phụ lục II") == 2
    assert "như mục" not in text


def test_an_account_to_sign_begins_with_its_total_and_gives_a_mark_once():
    year = Year(cr.score(cr.load(BLOC)), "vi")

    text = word_text(write_account(year, "bo-chi-huy-quan-su"))

    assert text.index("978,85, xếp thứ 2") < text.index("Tuyển chọn và gọi thanh niên")
    assert text.count("13,85") == 1


def juried(titles):
    """Return the covenant to sign, in which each unit gives the mark of its title in *titles*."""
    marks = {
        f"mark-{number}": model.Measure(title, "points", low=0, high=10, juror=f"u{number}")
        for number, title in enumerate(titles.values())
    }
    settings = {"target": 10, "exceed": "stop"}
    mean = {"actual": {"mean": list(marks)}}
    criterion = cr.Criterion("1", "Trụ sở", 10, rule="core.proportional", with_=settings, from_=mean)
    covenant = cr.covenant_of("Giao ước", [criterion], measures=marks)
    units = [{"unit": f"u{number}", "title": name} for number, name in enumerate(titles)]
    bloc = cr.load(covenant, registrations={"covenant": covenant.covenant, "units": units})
    return word_text(write_covenant(Year(cr.score(bloc), "vi")))


def test_a_jury_names_its_criterion_once_and_every_juror():
    text = juried({name: f"Trụ sở: {name} chấm" for name in ("Xã An", "Xã An Lạc", "Xã Bình")})

    assert "“Trụ sở: Xã An chấm”, “… Xã An Lạc chấm” và “… Xã Bình chấm”" in text
    assert "Giám khảo: Xã An; Xã An Lạc; Xã Bình." in text


@pytest.mark.parametrize("title", ["Trụ sở: Xã An Lạc chấm", "Trụ sở: Xã Anh chấm", "Giúp Xã An: điểm thứ nhất"])
def test_a_mark_whose_title_does_not_name_its_juror_stands_with_that_juror(title):
    text = juried({"Xã An": title, "Xã An Lạc": "Cổng: Xã An Lạc chấm"})

    assert f"“{title}” và “Cổng: Xã An Lạc chấm”" in text
    assert f"Giám khảo: “{title}” của Xã An; Xã An Lạc." in text
