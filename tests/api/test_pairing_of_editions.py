"""The things of two editions are paired by their titles, and never by a number alone."""

import pytest

import covenant_rules as cr
from covenant_rules._engine.compiled.pairing import pair_measures


def under(title, heading):
    return [(title, heading), (title,)]


@pytest.mark.parametrize(
    ("old", "new", "pairs"),
    [
        ({1: "a", 2: "b"}, {1: "b", 2: "a"}, {1: 2, 2: 1}),
        ({1: "a"}, {1: "b"}, {}),
        ({1: "Hoà  giải."}, {2: "hòa giải"}, {1: 2}),
        ({1: "a", 2: "a"}, {1: "a", 2: "a"}, {1: 1, 2: 2}),
        ({1: "a", 2: "a"}, {1: "b", 2: "a", 3: "a"}, {}),
        ({1: "a", 2: "a"}, {1: "a"}, {}),
        ({1: under("a", "I"), 2: under("a", "II")}, {1: under("a", "II")}, {2: 1}),
        ({1: under("a", "I")}, {2: under("a", "II")}, {1: 2}),
        ({1: [("a", "I"), ("a", "II")]}, {1: [("a", "I")], 2: [("a", "II")]}, {}),
        ({1: under("a", "I"), 2: under("a", "II")}, {1: under("a", "I"), 2: under("a", "X")}, {1: 1}),
        ({1: under("a", "I"), 2: under("a", "II")}, {1: under("a", "X"), 2: under("a", "Y")}, {}),
        ({1: under("a", "I"), 2: under("a", "I")}, {1: under("a", "X"), 2: under("a", "X")}, {1: 1, 2: 2}),
        ({1: "a", 2: under("a", "I")}, {1: "a", 2: under("a", "I")}, {1: 1, 2: 2}),
        ({1: "a", 2: under("a", "I")}, {2: under("a", "X")}, {}),
    ],
)
def test_only_sure_pairs_are_given(old, new, pairs):
    assert cr.pair_by_title(old, new) == pairs
    assert cr.pair_by_title(new, old) == {partner: key for key, partner in pairs.items()}


def covenant(*titles):
    rows = [f"{n};{title};10;Mỗi trường hợp trừ 1 điểm" for n, title in enumerate(titles, 1)]
    table = "\n".join(["TT;Nội dung;Điểm;Cách chấm", *rows])
    return cr.load(cr.import_table(table.encode()).definition()).covenant


def test_measures_of_one_title_follow_their_criteria():
    old = covenant("Báo cáo", "Dự họp")
    new = covenant("Dự họp", "Bảo mật")
    assert pair_measures(old, new) == {list(old.measures)[1]: next(iter(new.measures))}


def with_indicator(title, unit):
    definition = cr.import_table(f"TT;Nội dung;Điểm\n1;{title};10\n2;Dự họp;10".encode()).definition()
    rule = "càng cao càng tốt: đạt chỉ tiêu thì đủ điểm, không đạt thì 0 điểm"
    return cr.load(cr.apply_wording(definition, "1", f"Hỏi “{title} ({unit})”, {rule}")).covenant


@pytest.mark.parametrize(
    ("before", "now", "unit", "is_same"),
    [
        ("Trồng rừng năm 2026", "Trồng rừng năm 2027", "ha", True),
        ("Trồng rừng", "Trồng rừng năm 2027", "ha", True),
        ("Trồng 800 ha rừng vụ 2025-2026", "Trồng 1.200 ha rừng vụ 2026-2027", "ha", True),
        ("Thu đạt 900 triệu đồng", "Thu đạt 1,1 tỷ đồng", "triệu đồng", True),
        ("Nước sạch từ 95% trở lên", "Nước sạch từ 96,5 % trở lên", "%", True),
        ("Việc làm cho 500 lao động", "Việc làm cho 2000 lao động", "người", True),
        ("Thu 900 triệu đồng", "Thu 1,1 tỷ đồng", "triệu đồng", True),
        ("Lúa 900 tấn", "Lúa 1,2 nghìn tấn", "tấn", True),
        ("Dự án trên 5 tỷ", "Dự án trên 50 tỷ", "dự án", False),
        ("Dự án có vốn tối thiểu 5 tỷ", "Dự án có vốn tối thiểu 50 tỷ", "dự án", False),
        ("Hợp đồng trên 5 tỷ", "Hợp đồng trên 50 tỷ", "hợp đồng", False),
        ("Thôn đạt 80% hộ có nước sạch", "Thôn đạt 100% hộ có nước sạch", "thôn", False),
        ("Trường có trên 50% học sinh khá", "Trường có trên 70% học sinh khá", "trường", False),
        ("Lúa đạt 900 tấn", "Lúa đạt 1,2 nghìn tấn", "tấn", True),
        ("Rừng loại 1", "Rừng loại 2", "ha", False),
        ("Sản phẩm đạt 3 sao", "Sản phẩm đạt 4 sao", "sản phẩm", False),
        ("Trẻ dưới 5 tuổi", "Trẻ dưới 6 tuổi", "người", False),
        ("Vay theo Nghị định 28/2022", "Vay theo Nghị định 28/2024", "hộ", False),
    ],
)
def test_a_title_may_hold_its_year_and_level(before, now, unit, is_same):
    pairs = pair_measures(with_indicator(before, unit), with_indicator(now, unit))
    assert ("1-1" in pairs) == is_same


def test_a_criterion_may_state_other_points_in_its_title():
    def edition(points):
        rate = cr.model.Measure("Tỷ lệ có việc làm", "percent", low=0, high=100)
        title = f"Việc làm ({points} điểm)"
        criterion = cr.Criterion("1", title, points, rule="core.percentage", from_={"value": "1-1"})
        return cr.load(cr.covenant_of("Khối", [criterion], measures={"1-1": rate})).covenant

    assert pair_measures(edition(30), edition(20)) == {"1-1": "1-1"}
