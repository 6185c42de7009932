"""Labels of `covenant.xlsx` may be reworded, but a stored workbook keeps its meaning."""

import openpyxl
import pytest
from tests.support.office import COVENANT

import covenant_rules as cr
from covenant_rules._common.language import words
from covenant_rules._load.workbook.cell_syntax import ids_to_words, words_to_ids
from covenant_rules._office.cli import run


@pytest.mark.parametrize(
    ("key", "stored", "meaning"),
    [
        ("when", {"it is not that": {"has a violation": "any of"}}, {"not": {"violation": "any"}}),
        (
            "more",
            {"votes in writing": "is not so", "the manner": "in secret"},
            {"written": "false", "manner": "secret"},
        ),
        ("with", {"above the target": "stop there"}, {"exceed": "stop"}),
        ("when_missing", "wait for it", "pending"),
        ("when_missing", "no points", "zero"),
        ("when_missing", "tính 0 điểm", "zero"),
        ("when_missing", "không cộng, không trừ", "zero"),
    ],
)
def test_a_former_label_is_read_but_not_written(key, stored, meaning):
    awards = key in ("when", "more")
    written = ids_to_words(meaning, key, "en", awards=awards)

    assert words_to_ids(stored, key, awards=awards) == meaning
    assert words_to_ids(written, key, awards=awards) == meaning
    assert written != stored


def test_no_choice_has_a_comma_at_which_excel_would_split_its_list():
    assert [key for key, said in words("choices").items() if "," in said.vi + said.en] == []


def test_an_id_that_resembles_a_keyword_is_kept():
    assert words_to_ids({"in group": "IS"}, "when", awards=True) == {"group": "IS"}


# The workbook names a correcting stage in words.


@pytest.mark.slow
@pytest.mark.parametrize(
    ("typed", "corrects", "rewritten"),
    [
        ("the council corrects the final figures", {"council": "final"}, "Hội đồng sửa số liệu tổng kết"),
        ("standing_body: final", {"standing_body": "final"}, "Cơ quan thường trực sửa số liệu tổng kết"),
        ("Thẩm định", {"appraised": "final"}, "appraised: final"),
        ("head: self", {"head": "self"}, "head: self"),
    ],
)
def test_a_correction_is_read_and_written_again(tmp_path, typed, corrects, rewritten):
    (tmp_path / "covenant.yaml").write_text(COVENANT, "utf-8")
    path = tmp_path / "year/covenant.xlsx"
    path.parent.mkdir()
    assert run(["sheet", str(tmp_path), "--out", str(path), "--lang", "vi"]) == 0
    book = openpyxl.load_workbook(path)
    (offered,) = (one for one in book["Quy định chung"].data_validations.dataValidation if "B31" in one)
    assert "Hội đồng sửa số liệu tổng kết" in offered.formula1
    book["Quy định chung"]["B31"] = typed
    book.save(path)
    assert run(["sheet", str(path.parent), "--out", str(path), "--replace", "--lang", "vi"]) == 0
    assert openpyxl.load_workbook(path)["Quy định chung"]["B31"].value == rewritten
    assert cr.load(path.parent).covenant.corrects == corrects
