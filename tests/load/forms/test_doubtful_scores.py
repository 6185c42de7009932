"""A filled table gives the total that its writer meant, or is refused until a written sum confirms it."""

from collections import Counter

import pytest
from tests.load.forms.fillings import draw_filling
from tests.office.drafting.tables import as_csv, rows_of
from tests.support.refusals import load_as_read

import covenant_rules as cr

HEADER = "TT|Nội dung|Điểm chuẩn|Tự chấm"
REST = 90
SUBTOTAL = "a|Điểm trừ về báo cáo|-5|3;-|Nộp chậm|-2|2;-|Sai mẫu|-1|1"
PLAIN_PENALTY = "-|Nộp chậm|2|2"


@pytest.fixture
def load(tmp_path):
    """Import a table without its last column, and load that column as a unit's scores."""

    def load_rows(rows):
        (tmp_path / "a.csv").write_bytes(as_csv(rows))
        covenant = cr.import_table(as_csv([row[:-1] for row in rows]), name="bang.csv").definition()
        return load_as_read(covenant, registry=cr.Registry.of(), reports=tmp_path / "a.csv")

    return load_rows


def table(details, own="", content="", total=""):
    """Return a table whose *details* begin on line 4, under a criterion of 10 points."""
    above = [HEADER, f"I|Công tác chung|10|{content}", f"1|Báo cáo|10|{own}"]
    below = [f"II|Công tác khác|{REST}|", f"1|Dự họp|{REST}|{REST}", f"|Tổng cộng||{total}"]
    return rows_of("\n".join([*above, *details.split(";"), *below]))


def warnings_of(bloc):
    return [warning for warning in bloc.warnings if "a.csv" in str(warning.span)]


def points_and_warned_lines(bloc):
    assert {warning.code for warning in warnings_of(bloc)} <= {"E938", "E939"}
    return cr.score(bloc)["a"].total - REST, [warning.span.line for warning in warnings_of(bloc)]


@pytest.mark.parametrize(
    ("details", "points", "line"),
    [
        (SUBTOTAL, 10 - 3 - 2 - 1, 4),
        ("-|Điểm trừ về báo cáo|-5|3;-|Nộp chậm|-2|2;-|Sai mẫu|-1|1", 10 - 3 - 2 - 1, 4),
        ("a|Điểm trừ về báo cáo|-5|2;-|Nộp chậm|-2|2", 10 - 2 - 2, 4),
        ("a|Điểm trừ về báo cáo|-3|3;-|Nộp chậm|-2|2;-|Sai mẫu|-1|1", 10 - 3 - 2 - 1, 4),
        ("a|Điểm trừ||;-|Nộp chậm||2", 10 - 2, 5),
        ("-|Có sáng kiến cộng 2 điểm||2", 2, 4),
        (PLAIN_PENALTY, 2, 4),
        ("a|Điểm thưởng về thành tích|+6|2;-|Mô hình mới|2|;-|Xong trước hạn|3|", 2, 4),
        ("a|Loại tốt|10|;b|Loại khá|6|6;c|Điểm trừ về báo cáo||;-|Nộp chậm||1", 6 + 1, 7),
        ("a|Loại tốt|10|;b|Loại khá|6|6;c|Điểm trừ về báo cáo||;-|Nộp chậm|5|1", 6 + 1, 7),
        ("-|Loại tốt|10|;-|Loại khá|7|7;-|Điểm trừ về tiến độ||;-|Thiếu hồ sơ|2|2", 7 + 2, 7),
    ],
)
def test_a_doubtful_score_is_refused(load, details, points, line):
    assert points_and_warned_lines(load(table(details))) == (points, [line])


@pytest.mark.parametrize(("details", "points"), [(SUBTOTAL, 4), (PLAIN_PENALTY, 2)])
def test_a_sum_that_agrees_ends_the_refusal(load, details, points):
    for sums in ({"own": points}, {"content": points}, {"total": points + REST}):
        assert points_and_warned_lines(load(table(details, **sums))) == (points, []), sums


@pytest.mark.parametrize(("sums", "lines"), [({"own": 10}, [4]), ({"total": REST}, [4]), ({"content": 7}, [2, 4])])
def test_the_standard_or_another_sum_confirms_nothing(load, sums, lines):
    assert points_and_warned_lines(load(table(SUBTOTAL, **sums))) == (4, lines)


@pytest.mark.parametrize(
    ("details", "points"),
    [
        ("-|Nộp chậm|-2|2;+|Sai mẫu|-2|2", 6),
        ("-|Nộp chậm|-5|2;-|Sai mẫu|-5|2", 6),
        ("a|Điểm trừ||;-|Nộp chậm|2|2", 8),
        ("a|Điểm trừ||3;-|Nộp chậm|-2|;-|Sai mẫu|-1|", 7),
        ("a|Kế hoạch|6|6;b|Sơ kết|4|4;c|Điểm thưởng|+3|3;+|Sáng kiến|+2|2;+|Mô hình|+1|1", 10 + 3),
        ("-|Nộp chậm|-5|2;-|Sáng kiến|+2|2", 10),
        ("-|Nộp chậm|-2|2;-|Sai mẫu|-1|1;-|Vắng họp|-1|1", 6),
        ("-|Kế hoạch|6|4;|Điểm trừ:||;-|Sơ kết|4|4", 8),
        ("-|Kế hoạch|6|5;|Điểm trừ:||;-|Sơ kết|4|", 5),
        ("-|Loại tốt: 10 điểm||;-|Loại khá: 7 điểm||7", 7),
        ("a|Loại tốt|10|;b|Loại khá|6|6;-|Nộp chậm|-2|2", 4),
        ("-|Nộp chậm, mỗi lần trừ 0,5 điểm||1;-|Sai mẫu trừ 1 điểm||1", 8),
        ("-|Mỗi sáng kiến được 2 điểm||4;-|Mỗi mô hình được 1 điểm||3", 7),
        ("-|Kế hoạch|3,33|3;-|Sơ kết|3,33|3;-|Tổng kết|3,33|3", 9),
        ("-|Đạt 100% được điểm tối đa||;-|Đạt từ 70% đến dưới 100%|7|7", 7),
    ],
)
def test_ordinary_scores_are_not_named(load, details, points):
    assert points_and_warned_lines(load(table(details))) == (points, [])


@pytest.mark.parametrize(
    "drawing",
    [
        """
        TT | Nội dung | Điểm tối đa | Mức độ thực hiện    | Điểm | Tự chấm
        1  | Hồ sơ    | 10          | Đạt từ 95% trở lên  | 10   |
           |          |             | Từ 80% đến dưới 95% | 7    | 7
        2  | Dự họp   | 90          |                     |      | 90
        """,
        """
        TT | Nội dung | Điểm chuẩn | Cách chấm                   | Tự chấm
        1  | Hồ sơ    | 10         | Từ 95% trở lên: 10 điểm     |
           |          |            | Từ 80% đến dưới 95%: 7 điểm | 7
        2  | Dự họp   | 90         |                             | 90
        """,
    ],
    ids=["second column of points", "column on how to score"],
)
def test_a_level_whose_points_stand_in_another_column_is_not_named(load, drawing):
    assert points_and_warned_lines(load(rows_of(drawing))) == (7, [])


def test_a_copied_standard_confirms_no_level_and_bonus_that_happen_to_reach_it(load):
    details = "a|Điểm thưởng về thành tích||5;-|Xong trước hạn|+3|3;-|Sáng kiến|+2|2"
    assert points_and_warned_lines(load(table(details, own=10))) == (10, [4])


def test_a_score_is_no_subtotal_of_the_next_criterions_rows(load):
    rows = rows_of(f"{HEADER}\n1|Báo cáo|10|\na|Nộp chậm|-5|2\n2|Dự họp|90|\n-|Vắng họp|-2|2")

    assert points_and_warned_lines(load(rows)) == (10 - 2 - 2, [])


def test_the_refusal_gives_the_points_and_a_fix_that_works(load):
    (warning,) = warnings_of(load(table(SUBTOTAL)))

    assert "gets 4 points" in warning.message("en")
    assert "delete the subtotal" in warning.help("en")
    assert points_and_warned_lines(load(table(SUBTOTAL.replace("-5|3", "-5|")))) == (7, [])
    assert points_and_warned_lines(load(table("-|Nộp chậm|2|", own=8))) == (8, [])


def outcome_of(filling, load):
    try:
        bloc = load([HEADER.split("|"), *filling.rows])
        total = cr.score(bloc)["a"].total  # refused while a heading's cap is not confirmed
    except cr.CovenantError:
        return "named"
    if total == filling.meant:
        return "warned in vain" if warnings_of(bloc) else "right"
    return "named" if warnings_of(bloc) else "wrong in silence"


@pytest.mark.slow
@pytest.mark.parametrize("has_sums", [True, False])
def test_drawn_tables_are_right_or_named(load, has_sums):
    """The same cells can mean two totals, so without a written sum some right ones are asked for it."""
    fillings = [filling for filling in map(draw_filling, range(200)) if filling.has_sums == has_sums]
    outcomes = Counter(outcome_of(filling, load) for filling in fillings)

    assert outcomes["wrong in silence"] == 0, outcomes
    assert outcomes["warned in vain"] <= len(fillings) // (50 if has_sums else 5), outcomes
    assert outcomes["right"] >= len(fillings) * 3 // 5, outcomes


def test_a_minus_under_a_heading_of_penalties_needs_no_sum(load):
    details = "*|Trừ điểm như sau:||;-|Thiếu hồ sơ||-2;-|Nộp chậm||–1"

    assert points_and_warned_lines(load(table(details))) == (10 - 2 - 1, [])


@pytest.mark.parametrize(("total", "lines"), [("98,8", []), ("98,7", []), ("98,9", [8]), ("99", [8])])
def test_a_sum_may_be_rounded_to_one_decimal(load, total, lines):
    bloc = load(table("a|Có kế hoạch|6|5,5;b|Có sơ kết|4|3,25", total=total))

    assert points_and_warned_lines(bloc) == (8.75, lines)


def test_a_rounded_sum_confirms_no_doubtful_row(load):
    assert points_and_warned_lines(load(table("-|Nộp chậm|2|1,75", total="91,8"))) == (1.75, [4])
