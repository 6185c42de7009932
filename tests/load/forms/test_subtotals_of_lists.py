"""A number beside “Điểm trừ” or “Điểm thưởng” in a filled table counts once, with the sign of those words."""

from itertools import product

import pytest
from tests.office.drafting.tables import as_csv, rows_of
from tests.support.refusals import load_as_read

import covenant_rules as cr
from covenant_rules._common.semantics import undoing

STANDARD = 30
SIGNS = {"Điểm trừ": "-", "Các trường hợp bị trừ điểm:": "-", "Điểm thưởng": "+", "Cộng điểm": "+"}


def table(details, own=""):
    head = f"TT|Nội dung|Điểm chuẩn|Tự chấm\nI|Công tác chung|100|\n1|Báo cáo|{STANDARD}|{own}"
    return rows_of("\n".join([head, *details.split(";"), "2|Dự họp|70|70"]))


def imported(details, **options):
    return cr.import_table(as_csv([row[:3] for row in table(details)]), name="bang.csv", **options)


@pytest.fixture
def score(tmp_path):
    """Return the points of the criterion above *details* and the codes of the table's warnings, or None and errors.

    Whether a written sum is asked for (E939) is the subject of `test_doubtful_scores.py`.
    """

    def points_and_codes(details, own="", draft=None):
        (tmp_path / "a.csv").write_bytes(as_csv(table(details, own)))
        covenant = (draft or imported(details)).definition()
        try:
            bloc = load_as_read(covenant, registry=cr.Registry.of(), reports=tmp_path / "a.csv")
        except cr.CovenantError as error:
            return None, [
                problem.code for problem in error.diagnostics if problem.code[0] == "E" and problem.code != "E939"
            ]
        codes = [warning.code for warning in bloc.warnings if warning.code.startswith(("W95", "E938"))]
        return cr.score(bloc)["a"].total - 70, codes

    return points_and_codes


@pytest.mark.slow
@pytest.mark.parametrize("labels", [("a", "-"), ("-", "-"), ("", "-"), ("1.1", "ab")], ids="".join)
@pytest.mark.parametrize("heading", SIGNS)
def test_every_layout_of_a_list_is_right_or_refused_for_a_bonus_that_the_covenant_lacks(score, heading, labels):
    sign = SIGNS[heading]
    earned = STANDARD + int(f"{sign}4")
    verb = "cộng" if sign == "+" else "trừ"
    heading_label, list_labels = labels
    for cell, amount in product([f"{sign}10", "10", ""], [f"|{sign}{{}}", "|{}", f" {verb} {{}} điểm|", "|"]):
        details = (
            f"{heading_label}|{heading}|{cell}|{{}};"
            f"{list_labels[0]}|Việc này{amount.format(3)}|{{}};{list_labels[-1]}|Việc kia{amount.format(1)}|{{}}"
        )
        draft = imported(details.format("", "", ""))
        lacks_bonus = sign == "+" and draft.highest_total == 100
        for scores, own in product([(4, 3, 1), (4, "", ""), ("", 3, 1)], ["", STANDARD, earned]):
            filled = details.format(*scores)
            assert score(filled, own, draft) == ((None, ["E960"]) if lacks_bonus else (earned, [])), (filled, own)


PENALTIES = "-|Nộp chậm|-3|3;-|Sai mẫu|-1|1"
BONUSES = "-|Sáng kiến|+3|3;-|Mô hình mới|+2|2"


@pytest.mark.parametrize(
    ("details", "points", "codes"),
    [
        (f"a|Điểm trừ|-10|5;{PENALTIES}", 26, ["E938"]),
        (f"a|Điểm trừ|-10|0;{PENALTIES}", 26, []),
        (f"a|ĐIỂM TRỪ (nếu có)|-10|-4;{PENALTIES}", 26, []),
        (f"|Trừ điểm như sau:||4;{PENALTIES}", 26, []),
        (f"|Điểm trừ đối với các trường hợp sau đây:||4;{PENALTIES}", 26, []),
        (f"|Đơn vị bị trừ điểm trong các trường hợp:||-4;{PENALTIES}", 26, []),
        (f"|Đơn vị bị trừ điểm trong các trường hợp/1 lần vi phạm:||4;{PENALTIES}", 26, []),
        (f"1.1|Tiêu chí này được trừ điểm đối với một số trường hợp sau:||-4;{PENALTIES}", 26, []),
        ("a|Điểm trừ|-10|4;-|Nộp chậm|-3|0;-|Sai mẫu|-1|0", 26, []),
        ("a|Điểm trừ|3|3;-|Nộp chậm|3|3;-|Sai mẫu|1|1", 27, []),  # after its cap
        ("a|Điểm trừ|3|4;-|Nộp chậm|3|3;-|Sai mẫu|1|1", 27, []),  # before it
        ("a|Điểm trừ|-3|3;-|Nộp chậm|-3|3;-|Sai mẫu|-1|1", 26, ["E938"]),  # a cap that the covenant lacks
        (f"a|Điểm thưởng||5;{BONUSES};b|Điểm trừ||4;{PENALTIES}", 31, []),
        (f"-|Điểm trừ|-10|2;-|Vắng họp|-2|2;-|Trừ điểm|-10|4;{PENALTIES}", 24, []),
        (f"1.1|Điểm trừ||4;|Các lỗi bị trừ điểm:||4;{PENALTIES}", 26, []),
        (f"1.1|Điểm thưởng||5;{BONUSES};1.2|Điểm trừ||4;a|Về báo cáo||;{PENALTIES}", 31, []),
        (f"a|Điểm trừ|-10|4;{PENALTIES};b|Vắng họp|-2|2", 24, []),
        (f"-|Tốt|30|;-|Khá|20|20;a|Điểm trừ|10|4;{PENALTIES}", 16, []),
        ("|Điểm trừ:||;-|Nộp chậm|2|2;-|Tốt|30|30;-|Khá|20|", 28, []),  # the best level ends the list
    ],
)
def test_a_subtotal_is_compared_with_its_own_list(score, details, points, codes):
    assert score(details) == (points, codes)


@pytest.mark.parametrize("rules", [True, False])
@pytest.mark.parametrize(
    ("details", "points"),
    [
        ("|Trừ điểm nếu nộp chậm|-2|2;-|Sai mẫu|-2|2", 26),
        ("|Nộp chậm bị trừ điểm|-2|2;-|Sai mẫu|-2|2", 26),
        ("|Điểm trừ (nộp chậm)|-2|2;-|Sai mẫu|-2|2", 26),
        ("a|Điểm trừ|-2|2;b|Sai mẫu|-2|2", 26),
        ("-|Điểm trừ|-2|2;-|Sai mẫu|-5|5", 23),
        ("-|Điểm trừ|-2|2;-|Sáng kiến|+2|2", 30),
        ("|Điểm trừ:||;-|Nộp chậm|-2|2;-|Tốt|30|30;-|Khá|20|", 28),
        ("a|Kế hoạch|20|20;b|Điểm thưởng|10|4", 24),
        ("-|Kế hoạch|20|20;|Điểm trừ:||;-|Nộp chậm|-1|1;-|Sơ kết|10|10", 29),
        ("-|Kế hoạch|20|20;*|Điểm trừ||;-|Nộp chậm trừ 1 điểm||;-|Sơ kết|10|8", 28),
        ("|Điểm cộng:||;-|Có kế hoạch cộng 20 điểm||20;-|Có báo cáo cộng 10 điểm||5", 25),
        ("|Điểm cộng:||10;-|Mỗi mô hình cộng 5 điểm||", 10),
    ],
)
def test_rows_that_only_look_like_such_a_list_keep_their_points(score, details, points, rules):
    draft = imported(details, rules=rules)

    assert score(details, draft=draft) == (points, [])
    with undoing(["subtotal-of-a-list-is-no-score"]):
        assert score(details, draft=draft) == (points, [])


@pytest.mark.parametrize(
    ("details", "points"),
    [
        ("-|Kế hoạch|20|20;|Điểm trừ:||;-|Sơ kết|10|10", 30),
        ("-|Kế hoạch|20|15;*|Điểm trừ||-1;-|Sơ kết|10|8", 22),
        ("-|Kế hoạch|20|0;|Điểm trừ:||;-|Sơ kết|10|10", 10),
        ("-|Kế hoạch|10|10;|Điểm trừ:||;-|Sơ kết|10|9;|Điểm trừ:||;-|Tổng kết|10|8", 27),
        ("-|Kế hoạch|20|20;|Điểm trừ:||;-|Sơ kết|10|10;|Điểm thưởng:||;-|Sáng kiến|2|", 30),
    ],
)
def test_a_part_after_a_heading_without_a_list_stays_a_part(score, details, points):
    draft = imported("-|Sáng kiến|+3|;-|Nộp chậm|-3|", rules=False)

    assert score(details, draft=draft) == (points, [])
    with undoing(["part-is-no-penalty"]):
        assert score(details, draft=draft)[0] != points


@pytest.mark.parametrize(
    ("details", "points"),
    [
        ("|Điểm trừ:||;-|Nộp chậm|20|;-|Sai mẫu|10|10", 20),
        ("a|Điểm thưởng||;-|Sáng kiến|20|;b|Điểm trừ||;-|Sai mẫu|10|10", 20),
        ("a|Khuyến khích|15|;b|Điểm trừ||;-|Nộp chậm|10|10;-|Sai mẫu|5|", 20),
        ("a|Kế hoạch|20|20;b|Điểm trừ||;-|Nộp chậm|6|6;-|Sai mẫu|4|", 14),
        ("a|Điểm trừ về tiến độ||;-|Nộp chậm|15|;b|Điểm trừ||;-|Sai mẫu|10|10;-|Vắng họp|5|", 20),
        ("a|Điểm thưởng|20|;b|Điểm trừ||;-|Sai mẫu|10|10", 20),
        ("a|Kế hoạch|20|20;b|Điểm thưởng||7;-|Sáng kiến|5|5;-|Mô hình|5|2", 27),
        ("a|Kế hoạch|20|20;|Điểm trừ:||;-|Sai mẫu|10|10;|Điểm thưởng:||;-|Sáng kiến|2|;b|Sơ kết|10|", 10),
    ],
)
def test_a_list_whose_amounts_happen_to_make_up_the_standard_stays_a_list(score, details, points):
    assert score(details, draft=imported("-|Sáng kiến|+3|;-|Nộp chậm|-3|", rules=False))[0] == points


@pytest.mark.parametrize(
    ("details", "own", "outcome"),
    [
        ("|Điểm cộng:||;-|Kế hoạch||16;-|Sơ kết||3", 19, (19, [])),
        ("|Điểm cộng:||;-|Kế hoạch||20;-|Sơ kết||10", 30, (30, [])),
        ("|Điểm cộng:||19;-|Kế hoạch||;-|Sơ kết||", 19, (19, [])),
        ("|Điểm cộng:||;-|Kế hoạch||16;-|Sơ kết||3;|Điểm trừ:||-1", 18, (18, [])),
        ("|Điểm cộng:||;-|Kế hoạch||16;-|Sơ kết||3", "", (None, ["E960"])),  # 19, or 30 and a bonus
        ("|Điểm cộng:||;-|Kế hoạch||16;-|Sơ kết||3", 18, (None, ["E956"])),
        ("|Điểm cộng:||;-|Sáng kiến||3;|Điểm trừ:||;-|Nộp chậm||1", 4, (None, ["E956"])),
        ("|Điểm thưởng:||;-|Sáng kiến||2;-|Mô hình||1", 3, (None, ["E956"])),
        ("-|Kế hoạch|25|25;|Điểm trừ:||;-|Nộp chậm|5|5", 20, (20, [])),  # the own cell shows that 5 is no part
        ("|Điểm trừ:||;-|Nộp chậm||16;-|Sai mẫu||3", 19, (None, ["E956"])),
    ],
)
def test_the_criterions_own_cell_decides_what_a_list_is(score, details, own, outcome):
    assert score(details, own, imported("-|Ghi chú||")) == outcome


@pytest.mark.parametrize(
    ("details", "points"),
    [
        ("-|Kế hoạch|20|15;-|Sơ kết|10|10;|Điểm trừ:||;-|Sai mẫu|2|2", 15 + 10 - 2),
        ("-|Kế hoạch, điểm tối đa|20|15;-|Sơ kết, điểm tối đa|10|8", 15 + 8),
    ],
)
def test_parts_that_make_up_the_standard_are_read_without_a_warning(score, details, points):
    assert score(details, draft=imported("-|Nộp chậm|-3|", rules=False)) == (points, [])


def test_a_sum_of_bonuses_in_the_own_cell_is_refused_where_the_criterion_has_a_bonus(score):
    assert score("|Điểm cộng:||;-|Kế hoạch||3;-|Sơ kết||2", 5, imported(BONUSES)) == (None, ["E956"])


def test_a_heading_with_its_list_in_its_own_cell_heads_no_further_row(tmp_path):
    rows = table("-|Điểm trừ:|-2|2;-|Sai mẫu|-2|2")
    rows[3][1] += "\nNộp chậm trừ 2 điểm"
    (tmp_path / "a.csv").write_bytes(as_csv(rows))
    covenant = cr.import_table(as_csv([row[:3] for row in rows]), name="bang.csv").definition()

    assert cr.score(load_as_read(covenant, reports=tmp_path))["a"].total == 100 - 2 - 2


@pytest.mark.parametrize(
    ("details", "once"),
    [(f"a|Điểm trừ|-10|4;{PENALTIES}", 22), ("a|Điểm thưởng|10|4;-|Sáng kiến|+3|;-|Mô hình|+1|", 4)],
)
def test_a_replay_reads_a_subtotal_as_0_21_0_did(score, details, once):
    with undoing(["subtotal-of-a-list-is-no-score"]):
        assert score(details) == (once, [])
