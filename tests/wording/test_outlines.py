"""The Vietnamese words for the usual shapes of a plugin's rule. `properties/test_words.py` checks that words are true."""

import re

import pytest
from tests.support.own_rules import declare, function_of

import covenant_rules as cr
from covenant_rules.wording.lists import nested

TITLES = {
    "due": "Số buổi theo quy định",
    "held": "Số buổi đã họp",
    "late": "Số báo cáo chậm",
    "x": "Tỷ lệ giải ngân",
    "done": "Có kế hoạch",
    "level": "Xếp loại",
}
SHARE = "tỷ lệ “Số buổi đã họp” trên “Số buổi theo quy định”"


def words_of(body, effect="award", **titles):
    figures = [name for name in TITLES if re.search(rf"\b{name}\b", body)]
    before = "from covenant_rules import Text\n" + "".join(
        f"FIGURES[{name!r}] = Annotated[FIGURES.get({name!r}, FIGURES['n']), Text(vi={title!r}, en={name!r})]\n"
        for name, title in (TITLES | titles).items()
    )
    rule, _ = declare(function_of(body, figures, before=before, result="Amount"))
    task = cr.Criterion("t", "Việc", 10, lines=[cr.model.Line(**{effect: rule}, at_most=10)])
    return cr.rule_in_words(cr.covenant_of("Giao ước", [task]), "t", language="vi")


@pytest.mark.parametrize(
    "body",
    [
        "10 if due <= held else max(10 - 2 * (due - held), 0)",
        "max(10 - 2 * max(due - held, 0), 0)",
        "max(10 - 2 * (due - min(held, due)), 0)",
    ],
)
def test_a_shortfall_is_about_the_result_however_it_was_written(body):
    assert words_of(body) == (
        "Được 10 điểm; nếu “Số buổi đã họp” thấp hơn “Số buổi theo quy định” thì cứ thiếu 1 buổi bớt 2 điểm, "
        "thấp nhất còn 0 điểm"
    )


@pytest.mark.parametrize("count", ["(100 * share - 40) // 5", "int((share - 0.4) / 0.05)", "steps(share, 0.4, 0.05)"])
def test_steps_on_a_share_are_in_percentage_points(count):
    guard = "if due == 0:\n    return 0\nshare = held / due\n"

    words = words_of(f"{guard}return min(3 + {count}, 8) if 100 * share > 40 else 3")

    assert f"nếu {SHARE} vượt 40% thì cứ thêm đủ 5 điểm phần trăm được thêm 1 điểm" in words


def test_deductions_get_a_line_each_and_are_no_penalty():
    assert words_of("max(10 - min(0.5 * late, 9) - (0 if done else 2), 0)").splitlines() == [
        "Được 10 điểm, bị bớt điểm như sau (thấp nhất còn 0 điểm):",
        "+ Mỗi báo cáo chậm bớt 0,5 điểm, bớt tối đa 9 điểm",
        "+ Không có kế hoạch: bớt 2 điểm",
    ]


def test_the_addends_of_a_penalty_are_penalties():
    assert "+ Mỗi báo cáo chậm trừ 1 điểm" in words_of("late + (0 if done else 2)", "penalty")


def test_bands_stand_under_their_share_after_the_guard():
    body = "if due == 0 or held >= due:\n    return 10\nreturn 8 * held / due if held / due >= 0.7 else 0"

    assert words_of(body).splitlines()[1:] == [
        "+ “Số buổi theo quy định” bằng 0: 10 điểm",
        f"+ “Số buổi theo quy định” từ 1 trở lên: xét {SHARE}:",
        "  • Từ 100% trở lên: 10 điểm",
        "  • Từ 70% đến dưới 100%: tính bằng tỷ lệ này × 8 điểm",
        "  • Dưới 70%: 0 điểm",
    ]


def test_halving_does_not_repeat_the_rule():
    words = words_of("earned = 10 if x >= 90 else 6\nreturn earned if done else earned / 2")

    assert words.count("Từ 90% trở lên") == 1
    assert words.endswith("Nếu không: tính bằng 50% điểm ban đầu")


@pytest.mark.parametrize(
    ("body", "phrase"),
    [
        ("10 if x >= 90 or (done and late == 0) else 0", "\n+ Có kế hoạch và “Số báo cáo chậm” bằng 0: 10"),
        ("5 if 0.5 * late + held > 0 else 10", "“Số báo cáo chậm” từ 1 trở lên hoặc “Số buổi đã họp” từ 1"),
        ("10 if min(held, late) >= 3 else 0", "Xét số thấp nhất trong “Số buổi đã họp” và"),
        ("10 if sum([done, x > 50, late < 2]) >= 2 else 0", "trong 3 điều kiện (có kế hoạch; "),
        ("max(5 if done else 0, 8 if held else 0)", "từ 1 trở lên: 8 điểm\n+ Có kế hoạch: 5 điểm"),
        ("2 + max(held - (4 if done else 6), 0) / 2", "Có kế hoạch: được 2 điểm; từ buổi thứ 5 trở đi"),
        ("max(2 * held - late, 0)", "+ Mỗi buổi đã họp được 2 điểm\n+ Mỗi báo cáo chậm bớt 1 điểm"),
        ("0 if not done or late > 2 else 10", "“Số báo cáo chậm” trên 2 hoặc không có kế hoạch"),
    ],
)  # fmt: skip
def test_a_usual_shape_needs_no_letters(body, phrase):
    words = words_of(body)

    assert phrase in words
    assert "Trong đó" not in words


def test_a_cap_that_cannot_bind_is_left_out():
    assert "tối đa" not in words_of("min((4 if done else 0) + (5 if x > 50 else 0), 9)")


def test_what_has_no_shape_stays_a_formula():
    assert words_of("held * (late + 1)").startswith("Điểm = a × (b + 1), tối đa 10 điểm. Trong đó")


@pytest.mark.parametrize("title", ["Số kỳ họp (Báo cáo chậm)", "Số liệu sai", "Báo cáo chậm"])
def test_a_title_that_may_not_say_what_it_counts_stays_whole(title):
    assert f"“{title}”: mỗi trường hợp được 2 điểm" in words_of("held + 2 * late", late=title)


@pytest.mark.parametrize("title", ["Có kế hoạch và báo cáo", "Không vi phạm", "Cán bộ đạt chuẩn"])
def test_a_title_that_cannot_simply_be_denied_stays_whole(title):
    words = words_of("late + (0 if done else 2)", "penalty", done=title)

    assert f"Không thuộc trường hợp “{title}”: trừ 2 điểm" in words


def test_a_list_inside_a_group_gets_deeper_markers():
    assert nested("a:\n+ b:\n  • c\nHere d", 1) == "a:\n  • b:\n    ◦ c\n  Here d"
