"""A paragraph that rows share is quoted once for each unit."""

import io
import zipfile

import pytest

import covenant_rules as cr
from covenant_rules._load.reports.form_layout import form_pages

PARAGRAPH = "Các chỉ tiêu được chấm theo mức độ hoàn thành, trên số liệu do hội đồng thẩm định."


def bloc_of(ids):
    criteria = [cr.Criterion(name, f"Việc {name}", 10, rule="core.percentage", wording=PARAGRAPH) for name in ids]
    contents = [cr.Content("I", "Kinh tế", 20, criteria[:2]), cr.Content("II", "Xã hội", 10, criteria[2:])]
    rows = [{"unit": unit, **dict.fromkeys(ids, 90)} for unit in "ab"]
    return cr.load(cr.covenant_of("2026", contents), reports=rows)


@pytest.mark.parametrize(
    ("ids", "reference"), [(["1", "2", "3"], "như mục 1"), (["rung", "thu", "nha"], "như mục “Việc rung”")]
)
def test_later_rows_refer_to_the_first(ids, reference):
    bloc = bloc_of(ids)
    standings = cr.score(bloc)
    rows = [row for page in form_pages(bloc, ["a", "b"], "vi", {}) for row in page.rows]
    forms = [" ".join(row.how for row in rows if row.unit == unit) for unit in "ab"]
    paper = (
        zipfile.ZipFile(io.BytesIO(cr.papers(standings, warnings=[])["giao-uoc.docx"]))
        .read("word/document.xml")
        .decode()
    )

    for text in (standings["a"].ledger.text("vi"), *forms, paper):
        assert (text.count(PARAGRAPH), text.count(reference)) == (1, 2)


@pytest.mark.parametrize("part", ["2", "II"])
def test_a_part_that_is_shown_alone_keeps_the_paragraph(part):
    assert PARAGRAPH in cr.score(bloc_of(["1", "2", "3"]))["a"].ledger.text("vi", part)


@pytest.mark.parametrize(("excuse", "is_named"), [("trừ 0 điểm", True), ("trừ 1 điểm", False)])
def test_a_penalty_names_its_free_levels_if_it_has_several(excuse, is_named):
    levels = f"“Đúng hạn” trừ 0 điểm; “Có lý do” {excuse}; “Chậm” trừ 2 điểm"
    draft = cr.import_table("TT;Nội dung;Điểm\n1;Báo cáo;10".encode()).definition()
    words = cr.rule_in_words(cr.load(cr.apply_wording(draft, "1", f"Hỏi “Hạn nộp”: chọn một mức: {levels}.")), "1")

    assert "Có lý do" in words
    assert ("Đúng hạn: không trừ điểm" in words) == is_named
