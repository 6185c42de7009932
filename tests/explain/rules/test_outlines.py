"""The Vietnamese words for the usual shapes of a plugin's rule. `properties/test_words.py` checks that words are true."""

import re

import pytest
from tests.support.own_rules import declare, function_of

import covenant_rules as cr
from covenant_rules._explain.rules.lists import nested

TITLES = {
    "due": "Số buổi theo quy định",
    "held": "Số buổi đã họp",
    "late": "Số báo cáo chậm",
    "x": "Tỷ lệ giải ngân",
    "y": "Chất lượng",
    "z": "Hiệu quả",
    "done": "Có kế hoạch",
    "level": "Xếp loại",
}
SHARE = "tỷ lệ “Số buổi đã họp” trên “Số buổi theo quy định”"


def covenant_with(body, effects, **titles):
    figures = [name for name in TITLES if re.search(rf"\b{name}\b", body)]
    before = "from covenant_rules import Text\nFIGURES['y'] = FIGURES['z'] = FIGURES['x']\n"
    before += "".join(
        f"FIGURES[{name!r}] = Annotated[FIGURES.get({name!r}, FIGURES['n']), Text(vi={title!r}, en={title!r})]\n"
        for name, title in (TITLES | titles).items()
    )
    rule, _ = declare(function_of(body, figures, before=before, result="Amount"))
    lines = [cr.model.Line(**{effect: rule}, at_most=10) for effect in effects]
    return cr.covenant_of("Giao ước", [cr.Criterion("t", "Việc", 10, lines=lines)])


def words_of(body, effect="award", **titles):
    return cr.rule_in_words(covenant_with(body, [effect], **titles), "t", language="vi")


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


@pytest.mark.parametrize(
    "title",
    [
        "Số kỳ họp (Báo cáo chậm)",
        "Số liệu sai",
        "Diện tích rừng bị cháy",
        "Số tiền ủng hộ",
        "Số lượng tiền ủng hộ",
        "Số thu ngân sách",
    ],
)
def test_a_title_that_may_not_count_things_stays_whole_and_has_no_cases(title):
    assert f"“{title}”: mỗi đơn vị tính được 2 điểm" in words_of("held + 2 * late", late=title)
    assert "nếu vượt 3 thì cứ thêm 1 đơn vị tính được 2 điểm" in words_of("2 * max(late - 3, 0)", late=title)


@pytest.mark.parametrize(
    "title",
    ["Đúng hạn (late)", "Có kế hoạch hay không", "Có nộp chậm không?", "Đã nộp báo cáo chưa", "Có/không có quy chế"],
)
def test_a_title_that_states_nothing_keeps_its_answer(title):
    assert f"“{title}” là có: trừ" in words_of("late + (2 if done else 0)", "penalty", done=title)
    assert f"“{title}” là không: trừ" in words_of("late + (0 if done else 2)", "penalty", done=title)


@pytest.mark.parametrize(
    "title",
    [
        "Có kế hoạch và báo cáo",
        "Không vi phạm",
        "Cán bộ đạt chuẩn",
        "Tổ chức Hội vững mạnh",
        "Vi phạm được khắc phục",
        "Chấp hành viên đạt chuẩn",
        "Bị can bỏ trốn",
    ],
)
def test_a_title_that_cannot_simply_be_denied_stays_whole(title):
    words = words_of("late + (0 if done else 2)", "penalty", done=title)

    assert f"Không thuộc trường hợp “{title}”: trừ 2 điểm" in words


@pytest.mark.parametrize(
    ("title", "step"),
    [("Warnings", "case from case 4 on"), ("Hectares burnt", "1 unit of measure"), ("Rice given", "1 unit of measure")],
)
def test_only_an_english_plural_of_things_has_cases(title, step):
    covenant = covenant_with("2 * max(late - 3, 0)", ["award"], late=title)

    assert f"2 points for each {step}" in cr.rule_in_words(covenant, "t", language="en")


def test_a_list_inside_a_group_gets_deeper_markers():
    assert nested("a:\n+ b:\n  • c\nHere d", 1) == "a:\n  • b:\n    ◦ c\n  Here d"


@pytest.mark.parametrize("body", ["(x + y + z) / 3", "(x + y) / 7", "x / 3 if done else 0"])
def test_a_small_divisor_of_rates_is_no_per_cent(body):
    words = words_of(body)

    assert re.search("/ [37](?!%)", words)
    assert "theo số phần trăm" in words


def test_two_fixed_amounts_before_steps_are_one():
    assert (
        "Trên 80%: được 4,5 điểm; cứ thêm đủ 2 điểm phần trăm được thêm 0,5 điểm, tổng cộng tối đa 6 điểm"
    ) in words_of("4 + min(0.5 + 0.5 * ((x - 80) // 2), 2) if x > 80 else 0")


def test_each_condition_under_a_factor_has_its_points():
    assert words_of("0.5 * sum([held > 2, x >= 50])").splitlines()[1:] == [
        "+ “Số buổi đã họp” trên 2: 0,5 điểm; không quá 2: 0 điểm",
        "+ “Tỷ lệ giải ngân” từ 50% trở lên: 0,5 điểm; dưới 50%: 0 điểm",
    ]


@pytest.mark.parametrize("title", ["Đóng đoàn phí", "Chấp hành nội quy", "Tuân thủ quy trình", "Tổ chức hội nghị"])
def test_a_duty_is_denied_by_its_verb(title):
    assert f"Không {title.lower()}: trừ" in words_of("late + (0 if done else 2)", "penalty", done=title)


def test_pass_or_fail_is_one_line_that_repeats_no_condition():
    assert words_of("10 if done and (x >= 90 or late == 0) else 0") == (
        "Có kế hoạch và (“Tỷ lệ giải ngân” từ 90% trở lên hoặc “Số báo cáo chậm” bằng 0): 10 điểm; "
        "trường hợp khác: 0 điểm"
    )


@pytest.mark.parametrize("start", ["due", "3"])
def test_a_step_is_called_what_its_title_counts(start):
    words = words_of(f"2 * max(held - {start}, 0)", held="Số cây đã trồng")

    assert "cứ thêm 1 cây đã trồng được 2 điểm" in words


@pytest.mark.parametrize("effect", ["award", "bonus"])
def test_one_rate_for_a_total_stays_a_formula(effect):
    assert " = 0,5 × (a + b), tối đa 2 điểm" in words_of("min(0.5 * (held + late), 2)", effect)


def test_the_cap_of_a_sum_does_not_seem_to_bind_other_lines():
    covenant = covenant_with("min(held + 2 * late, 4)", ["award", "bonus"])

    assert "(phần này tối đa 4 điểm)" in cr.rule_in_words(covenant, "t", language="vi")


def test_a_sum_in_a_share_has_brackets_only_where_nothing_ends_it():
    assert "Tỷ lệ tổng “" in words_of("10 if ratio(held + late, due, if_zero=0) > 0.5 else 0")
    assert "trên tổng “" in words_of("10 if ratio(held, due + late, if_zero=0) > 0.5 else 0")
    assert "trên tổng (“" in words_of("10 if due and held / (due + late) > 0.5 else 0")


def test_a_rate_held_between_nothing_and_all_keeps_its_bands():
    words = words_of("10 * clamp(clamp(100 * ratio(held, due, if_zero=1), 0, 100) / 100, 0, 1)")

    assert "từ 100% trở lên: 10 điểm; dưới 100%: " in words


def account_of(body, effect="award", **figures):
    report = {"unit": "a"} | {f"t_{name}": value for name, value in figures.items()}
    return cr.score(cr.load(covenant_with(body, [effect]), reports=[report]))["a"].ledger.text("vi")


def test_the_working_of_a_difference_does_not_compare_its_figures_first():
    assert "Cách tính: (7 − 4 − 1) × 2 = 4." in account_of("2 * max(held - due - 1, 0)", held=7, due=4)


def test_a_subtotal_under_a_limit_is_no_second_bonus():
    body = "earned = min(held, 3) + 2 * late\nreturn min(earned, 4) if done else earned"

    account = account_of(body, "bonus", held=1, late=2, done=True)

    assert "là có: số điểm vừa tính là 5 điểm, tối đa 4 điểm." in account


def test_an_account_calls_only_the_sum_of_all_counts_the_total():
    assert "Tổng số: 3" in account_of("held + late", held=1, late=2)
    assert "Tổng số" not in account_of("held + late + 0.5 * due", held=1, late=2, due=4)


@pytest.mark.parametrize(
    ("title", "denial"),
    [
        ("Đã niêm yết trước 31/1", "Không niêm yết trước 31/1"),
        ("Đã rà soát thủ tục", "Không rà soát thủ tục"),
        ("Đã niêm yết và báo cáo", "Không thuộc trường hợp “Đã niêm yết và báo cáo”"),
        ("Đã 3 năm liền đạt chuẩn", "Không thuộc trường hợp “Đã 3 năm liền đạt chuẩn”"),
        ("Đã từng đạt giải", "Không thuộc trường hợp “Đã từng đạt giải”"),
    ],
)
def test_any_single_deed_is_denied_by_its_verb(title, denial):
    assert f"+ {denial}: bớt 2 điểm" in words_of("max(10 - late - (0 if done else 2), 0)", done=title)


@pytest.mark.parametrize(
    ("effect", "title", "start"),
    [
        ("bonus", "Số mô hình mới", "Điểm thưởng: mỗi mô hình mới cộng 1 điểm"),
        ("penalty", "Số báo cáo chậm", "Điểm trừ: mỗi báo cáo chậm trừ 1 điểm"),
        ("bonus", "Mô hình mới", "Mô hình mới: mỗi "),
    ],
)
def test_a_bonus_or_a_penalty_names_its_figure_once(effect, title, start):
    assert words_of("min(late, 3)", effect, late=title).startswith(start)


@pytest.mark.parametrize(
    ("due", "held", "noun"),
    [
        ("Số hộ phải nộp", "Số hộ đã nộp", "hộ"),
        ("Tổng số hộ", "Số hộ đã nộp", "hộ"),
        ("Số gia đình", "Số cơ sở đã nộp", "trường hợp"),
        ("Số ha được giao", "Số ha đã trồng", "đơn vị tính"),
        ("Số tiền phải thu", "Số tiền đã thu", "đơn vị tính"),
    ],
)
def test_a_difference_of_counts_has_their_noun(due, held, noun):
    words = words_of("10 - min(0.5 * max(due - held - late, 0), 3)", due=due, held=held)

    assert f"cứ thêm 1 {noun} bớt 0,5 điểm" in words


def test_no_case_subtracts_zero():
    words = words_of("min(max(10 * (held - 0.5 * (late - 2 if done else 0)) / due, 0), 10) if due else 10")

    assert "điểm = " in words
    assert "− 0)" not in words


@pytest.mark.parametrize(
    ("limited", "effect", "phrase"),
    [
        ("min(p, 2)", "penalty", "tính bằng điểm trừ ban đầu, nhưng tối đa 2 điểm"),
        ("min(p / 2, 2)", "penalty", "tính bằng 50% điểm trừ ban đầu, nhưng tối đa 2 điểm"),
        ("max(p, 2)", "bonus", "tính bằng điểm cộng ban đầu, nhưng thấp nhất 2 điểm"),
    ],
)
def test_a_limit_on_the_first_step_is_no_further_amount(limited, effect, phrase):
    assert phrase in words_of(f"p = 0.5 * late + held\nreturn {limited} if done else p", effect)


def test_a_list_that_one_branch_lengthens_has_a_plain_length_in_each_case():
    words = words_of("marks = [x, y]\nif done:\n    marks.append(z)\nreturn sum(marks) / len(marks) / 10")

    assert "(2 + " not in words
    assert "tính không là 0" not in words
