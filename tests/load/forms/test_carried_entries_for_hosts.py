"""A host can read a form that went out before the covenant was edited."""

from io import BytesIO

import openpyxl
import pytest

import covenant_rules as cr

from .person import cell


def bloc_of(*titles, edition="2026"):
    rows = [f"{number};{title};20;Mỗi trường hợp trừ 1 điểm" for number, title in enumerate(titles, 1)]
    covenant = cr.import_table("\n".join(["TT;Nội dung;Điểm;Cách chấm", *rows]).encode()).definition()
    covenant["edition"] = edition
    units = [{"unit": "xa-a", "title": "Xã A"}]
    return cr.load(covenant, registrations={"covenant": covenant["covenant"], "units": units})


@pytest.mark.slow
def test_answers_follow_their_questions_only_on_request(tmp_path):
    cr.write_form(bloc_of("Giờ giấc", "Báo cáo", "Hội họp"), tmp_path / "form.xlsx", unit="xa-a")
    book = openpyxl.load_workbook(tmp_path / "form.xlsx")
    for key, cases in {"1-1": 7, "2-1": 8, "3-1": "nhiều"}.items():
        cell(book, key).value = cases
    filled = BytesIO()
    book.save(filled)
    edited = bloc_of("Báo cáo", "Hội họp")

    entries = cr.read_entries(edited, filled.getvalue(), carry=True)

    assert [(row["measure"], row["value"]) for row in entries.figures] == [("1-1", "8")]
    gone, refused = (one.message("vi") for one in entries.warnings if one.code == "W940")
    assert "Giờ giấc" in gone
    assert "nhiều" in refused
    with pytest.raises(cr.CovenantError, match="E907"):
        cr.read_entries(edited, filled.getvalue())
    with pytest.raises(cr.CovenantError):
        cr.read_entries(edited, filled.getvalue()[:900], carry=True)
    with pytest.raises(cr.CovenantError, match="E907"):
        cr.read_entries(bloc_of("Báo cáo", "Hội họp", edition="2027"), filled.getvalue(), carry=True)
