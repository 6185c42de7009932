"""Imported bands whose points rise and fall stay open for review."""

import pytest

import covenant_rules as cr

BANDS = "Từ 90% trở lên: {} điểm; từ 80% đến dưới 90%: {} điểm; từ 70% đến dưới 80%: {} điểm; dưới 70%: {} điểm"


@pytest.mark.parametrize(
    ("points", "is_open"),
    [((8, 10, 5, 0), True), ((10, 5, 8, 0), True), ((10, 8, 5, 0), False), ((0, 5, 8, 10), False)],
)
def test_a_typing_mistake_is_not_sorted_out_of_sight(points, is_open):
    table = f'TT,Nội dung,Điểm chuẩn,Cách chấm\n1,Tỷ lệ giải ngân,10,"{BANDS.format(*points)}"\n2,Dự họp,10,'

    definition = cr.import_table(table.encode()).definition()

    assert ("rise and fall" in str(definition)) is is_open
    is_one_line = "1" in cr.describe_rules(cr.load(definition), ["1"], in_groups=True)
    assert is_one_line is not is_open
