"""The tutorial for officials is true: from a Word table to signed minutes, without a line of YAML."""

import re

import docx
import pytest

from covenant_rules._office.cli import run

from .official import do, steps
from .pages import DOCS, Reader
from .sample_table import ROWS, SAMPLE

pytestmark = pytest.mark.slow


def follow(name, folder):
    (folder / "site").mkdir()
    reader = Reader.in_(folder, folder / "site")
    for step in steps(name):
        if isinstance(step, tuple):
            do(folder, *step)
        else:
            reader.follow(step)


@pytest.mark.parametrize("name", ["one-year.md", "vi/mot-nam-thi-dua.md"])
def test_the_year_of_an_official_is_true(name, tmp_path):
    """Whoever types and runs what the page shows sees what it prints, and has the minutes at the end."""
    follow(name, tmp_path)
    text = "\n".join(one.text for one in docx.Document(str(tmp_path / "bien-ban.docx")).paragraphs)
    assert "Xã An Bình" in text
    assert re.search("(Head of the bloc|Trưởng khối)[^\n]*: Xã Phú Lâm", text)
    assert "```yaml" not in (DOCS / name).read_text(encoding="utf-8").casefold()


@pytest.mark.parametrize("name", ["targets.md", "vi/chi-tieu.md"])
def test_the_page_of_targets_is_true(name, tmp_path):
    follow(name, tmp_path)
    assert run(["papers", str(tmp_path / "cum"), "--only", "bao-cao-tong-ket", "--out", str(tmp_path / "van-ban")]) == 0
    report = docx.Document(str(tmp_path / "van-ban/bao-cao-tong-ket.docx"))
    assert "235" in "\n".join(one.text for one in report.paragraphs)


def test_the_sample_table_is_that_of_its_script():
    (table,) = docx.Document(str(SAMPLE)).tables
    assert [[cell.text for cell in row.cells] for row in table.rows] == ROWS
