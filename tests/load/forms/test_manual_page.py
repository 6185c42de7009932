"""The pages about forms are true: their commands are run, and what they say is typed is typed."""

from __future__ import annotations

import pytest
from tests.docs.pages import DOCS, ROOT, Reader, blocks, type_in

import covenant_rules as cr
from covenant_rules._common.language import words
from covenant_rules._office.cli import run


@pytest.mark.slow
@pytest.mark.parametrize("name", ["forms.md", "vi/bieu-mau.md"])
def test_the_pages_about_forms_are_true(tmp_path, monkeypatch, name):
    """Forms are made, and tables are read, as the page shows, in its language."""
    (tmp_path / "work").mkdir()
    monkeypatch.chdir(tmp_path / "work")
    reader = Reader.in_(tmp_path / "work", tmp_path)
    done = []
    for block in blocks(DOCS / name):
        reader.follow(block)
        done.append(block.language)
    assert done == ["bash", "yaml"] + ["csv", "console"] * 3


@pytest.mark.slow
def test_a_filled_form_is_cited_by_cell_and_its_self_score_compared(tmp_path, capsys):
    year = str(ROOT / "specs/kien-giang/khoi-1/2017-illustration")
    form = tmp_path / "cong-an-tinh.xlsx"
    cr.write_form(cr.load(year), form, unit="cong-an-tinh", language="en")
    type_in(form, "Content 1!F10 = 796\nContent 1!F11 = 867\nContent 1!H9 = 126.8")

    assert (
        run(
            [
                "explain",
                year,
                "cong-an-tinh",
                "--criterion",
                "1.1",
                "--arithmetic",
                "--reports",
                str(form),
                "--lang",
                "en",
            ]
        )
        == 0
    )
    printed = " ".join("".join(capsys.readouterr()).split())
    assert "1.1 Clearance rate: 125 of 110 points" in printed
    assert "796 (cong-an-tinh.xlsx:Content 1!F10)" in printed
    assert "1.1 self-scored 126.8, computed 125" in printed


@pytest.mark.parametrize(("name", "language"), [("forms.md", "en"), ("vi/bieu-mau.md", "vi")])
def test_the_pages_name_every_stage(name, language):
    """The page lists the ids of the catalogue, and what papers call them."""
    page = (DOCS / name).read_text(encoding="utf-8")
    for key, text in words("standings").items():
        if key.startswith("stage_"):
            (row,) = (
                line for line in page.splitlines() if f"`{key.removeprefix('stage_')}`" in line and line[0] == "|"
            )
            assert text.in_(language) in row
