"""Bands that `import` adds up are questioned. The tables are made up."""

import pytest
from tests.office.drafting.tables import as_csv

import covenant_rules as cr

BANDS = [("Thu nhập đạt ≥ 60,0", 40), ("Thu nhập đạt từ 50,0 đến 59,9", 25), ("Thu nhập đạt từ 40,0 đến 49,9", 15)]


def imported(rows, points="", total=""):
    head = [
        ("Nội dung", "Mức điểm"),
        ("1. Kinh tế", total),
        ("- Có kế hoạch năm", 10),
        ("- Thu nhập bình quân:", points),
    ]
    draft = cr.import_table(as_csv([[text, str(figure)] for text, figure in (*head, *rows)]))
    questioned = [row.row for row in draft.rows if any("exclude each other" in one.en for one in row.questions)]
    return draft.perfect_total, questioned


@pytest.mark.parametrize("bullet", ["", "- ", "+ "])
def test_bands_under_a_row_without_points_are_questioned(bullet):
    assert imported([(bullet + text, points) for text, points in BANDS]) == (90, ["5"])


def test_the_advice_makes_them_levels():
    assert imported([(f"+ {text}", points) for text, points in BANDS], points=40) == (50, [])


def test_the_doubt_counts_a_last_band_that_took_the_next_row_for_its_part():
    rows = [("Nội dung", "Mức điểm"), ("1. Kinh tế", ""), ("- Thu nhập bình quân:", ""), *BANDS, ("- Có sổ sách", 15)]
    draft = cr.import_table(as_csv(rows))
    doubts = [question.en for row in draft.rows for question in row.questions]
    assert doubts[0].startswith("the 3 rows from this one")


def test_a_printed_sum_decides():
    assert imported(BANDS, total=90) == (90, [])


def test_rows_with_other_words_are_added_up_in_silence():
    assert imported([("Thu nhập đạt ≥ 60,0", 40), ("Sản lượng đạt ≥ 50,0", 25)]) == (75, [])


def test_a_first_band_with_parts_does_not_hide_the_others():
    best, *others = BANDS
    rows = [best, ("+ Nửa đầu năm", 20), ("+ Nửa cuối năm", 20), *others]
    assert imported(rows) == (90, ["8"])
